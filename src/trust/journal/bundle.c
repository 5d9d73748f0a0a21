/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the entries of a bundle from those that the key folder remembers (BUNDLE-4).
 */
#include "journal/bundle.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/internal.h"
#include "journal/later_lockers.h"
#include "journal/roles.h"

#define SPACE (SL_BUNDLE_CONTENT_MAX - 64u) /* for entries, behind the head of the set */

/* Returns false if the entries of a later locker are missing. The lockers that it replaces link it
 * to the name that the crew types. */
static bool rank_locker(const struct sl_journal *j, const struct sl_locker_info *locker,
                        uint8_t *ranks)
{
    const struct sl_journal_later *l = sl_journal_later(j, &locker->id);
    const int place = sl_vault_locker_of(j->vault, &locker->id, locker->epoch);

    if (l == NULL)
        return place < 0 || !j->vault->later[place].is;
    const bool replaced = sl_journal_replacement(j, &locker->id) != NULL;
    sl_spare_raise(ranks, l->session, replaced ? RANK_NEEDED : RANK_FIRST);
    for (uint32_t left = l->depth; left > 0 && (l = sl_journal_later(j, &l->said.replaces)) != NULL;
         left--)
        sl_spare_raise(ranks, l->session, RANK_USEFUL);
    return true;
}

static void rank_author_and_keepers(const struct sl_journal *j, const uint8_t *author,
                                    uint8_t *ranks)
{
    for (size_t i = 0; i < j->told->author_count; i++) {
        const struct author *a = &j->told->authors[i];
        if (sl_journal_same_key(a->who.key, author) && sl_journal_makers_word(j, &a->word))
            sl_spare_raise(ranks, a->word.session, RANK_FIRST);
    }
    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        if (e->trust == SL_TRUST_YES && (e->kind == SL_ENTRY_KEEPER || e->kind == SL_ENTRY_MOVED))
            sl_spare_raise(ranks, e->session, e->kind == SL_ENTRY_KEEPER ? RANK_USEFUL : RANK_LAST);
    }
}

/* The disks that survive a raid may have missed a seizure. Their reader would then encrypt to the
 * stolen key again. A kit reads nothing, so its revocation is left out. */
static void rank_seizures(const struct sl_journal *j, uint8_t *ranks)
{
    char alias[SL_ALIAS_MAX + 1];

    for (size_t i = 0; i < j->words.count; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        if (e->trust == SL_TRUST_YES &&
            (e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_BELIEVED) &&
            sl_journal_role_of(j, e->says->to, alias) != SL_ROLE_CAPTURE)
            sl_spare_raise(ranks, e->session, RANK_LAST);
    }
    for (size_t i = 0; i < j->later.count; i++)
        if (j->later.at[i].depth > 0)
            sl_spare_raise(ranks, j->later.at[i].session, RANK_LAST);
}

/* Adds a whole session if it fits. Otherwise it sets *full. */
static sl_rc add_session(const struct sl_journal *j, size_t session, struct sl_entry_set *to,
                         bool *full, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) one = { 0 };
    struct sl_journal_entry e;

    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);) {
        const struct sl_set_entry *copy = sl_spare_of(j, &e);
        if (copy != NULL)
            SL_TRY(sl_entry_set_add(&one, &copy->slip, err));
    }
    if (to->bytes + one.bytes <= SPACE)
        return sl_entry_set_merge(to, &one, err);
    *full = true;
    return SL_OK;
}

static sl_rc write_ranked(const struct sl_journal *j, const uint8_t *ranks,
                          const struct sl_reporter *voice, struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) chosen = { 0 };
    bool full[RANK_FIRST + 1] = { false };

    for (unsigned rank = RANK_FIRST; rank > RANK_NONE; rank--)
        for (size_t i = 0; i < j->session_count; i++)
            if (ranks[i] == rank)
                SL_TRY(add_session(j, i, &chosen, &full[rank], err));
    SL_TRY(sl_journal_sound(j, err));
    if (full[RANK_FIRST] || full[RANK_NEEDED] || full[RANK_USEFUL])
        voice->say(voice->who, SL_SAY_WARNING,
                   _("the entries about people, lockers and keepers are too many to be stored with "
                     "each roll\n"
                     "  to give every keeper all of them, run: safelight repair"));
    return chosen.count > 0 ? sl_entry_set_write(&chosen, out, err) : SL_OK;
}

/* Sets *complete if the bundle covers the author and all lockers. */
static sl_rc make_content(const struct sl_bundle_in *in, const uint8_t *author, struct sl_buf *out,
                          bool *complete, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) entries = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    char alias[SL_ALIAS_MAX + 1];

    sl_remembered_try(in->home, in->vault, in->voice, &entries);
    if (in->unsent != NULL)
        SL_TRY(sl_entry_set_merge(&entries, in->unsent, err));
    SL_TRY(sl_journal_load_set(in->home, in->vault, &entries, &j, err));
    *complete = sl_journal_role_of(j, author, alias) != 0;
    if (!*complete)
        return SL_OK;
    uint8_t *ranks = sl_spare_rank_authority(j, RANK_NEEDED);
    SL_TRY(sl_have(ranks, err));
    rank_author_and_keepers(j, author, ranks);
    rank_seizures(j, ranks);
    for (size_t i = 0; i < in->locker_count; i++)
        *complete &= rank_locker(j, &in->lockers[i], ranks);
    const sl_rc rc = write_ranked(j, ranks, in->voice, out, err);
    free(ranks);
    return rc;
}

sl_rc sl_bundle_content(const struct sl_bundle_in *in, const uint8_t author[SL_SIGN_PUBLIC_BYTES],
                        struct sl_buf *out, struct sl_err *err)
{
    bool complete = false;

    return make_content(in, author, out, &complete, err);
}

static sl_rc make_encrypted(const struct sl_bundle_in *in, const struct sl_sign_key *author,
                            struct sl_buf *out, bool *complete, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX);
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(author, key);
    SL_TRY(make_content(in, key, &content, complete, err));
    return sl_bundle_encrypt(sl_buf_view(&content), &in->vault->care, out, err);
}

sl_rc sl_bundle_give(const struct sl_bundle_in *in, struct sl_vault *machine, struct sl_err *err)
{
    struct sl_bundle_in its = *in;
    bool complete = false;

    its.lockers = machine->lockers;
    its.locker_count = machine->locker_count;
    machine->bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    SL_TRY(make_encrypted(&its, &machine->sign, &machine->bundle, &complete, err));
    if (!complete)
        return sl_fail(err, SL_E_RETRY,
                       _("this key folder lacks journal entries that a kit must store with its "
                         "rolls\n"
                         "  connect more keepers, and run this command again"));
    return SL_OK;
}

sl_rc sl_bundle_own(const struct sl_bundle_in *in, struct sl_buf *out, struct sl_err *err)
{
    bool complete = false;

    if (in->vault->care_identity == NULL)
        return sl_buf_put(out, sl_buf_view(&in->vault->bundle), err);
    SL_TRY(make_encrypted(in, &in->vault->sign, out, &complete, err));
    if (!complete)
        in->voice->say(in->voice->who, SL_SAY_WARNING,
                       _("this key folder lacks the journal entries about its own key or a locker, "
                         "so reading this work may need other keepers too\n"
                         "  when all keepers are connected, run: safelight repair"));
    return SL_OK;
}

bool sl_bundle_attach(struct sl_view *rest, struct sl_entry_in *entry)
{
    struct sl_bundle_piece piece;

    if (!sl_bundle_next(rest, &piece))
        return false;
    entry->sealed_body = piece.body;
    memcpy(entry->body_hash, piece.hash, sizeof piece.hash);
    return true;
}
