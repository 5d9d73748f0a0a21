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

/* The space for entries in a bundle, after its header. */
#define ENTRIES_BYTES_MAX (SL_BUNDLE_CONTENT_MAX - 64u)

/* Selects for the bundle the session that created this locker, and the sessions of the lockers that
 * it replaces, which link it to the name that the crew types. Returns false if the locker was
 * created after setup and its entries are missing. */
static bool prioritise_locker_for_bundle(const struct sl_journal *j,
                                         const struct sl_locker_info *locker, uint8_t *ranks)
{
    const struct sl_journal_later_locker *l = sl_journal_later_locker_by_id(j, &locker->id);
    const int locker_index = sl_vault_find_locker_by_id(j->vault, &locker->id, locker->epoch);

    if (l == NULL)
        return locker_index < 0 || !j->vault->later[locker_index].is_later;
    const bool replaced = sl_journal_newest_replacement_locker(j, &locker->id) != NULL;
    sl_spare_raise_session_priority(ranks, l->session, replaced ? RANK_NEEDED : RANK_FIRST);
    for (uint32_t left = l->depth;
         left > 0 && (l = sl_journal_later_locker_by_id(j, &l->announced.replaces)) != NULL; left--)
        sl_spare_raise_session_priority(ranks, l->session, RANK_USEFUL);
    return true;
}

static void prioritise_needed_entries(const struct sl_journal *j, const uint8_t *author,
                                      uint8_t *ranks)
{
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (sl_journal_same_key(a->author.key, author) &&
            sl_journal_is_by_valid_admin(j, &a->position))
            sl_spare_raise_session_priority(ranks, a->position.session, RANK_FIRST);
    }
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->trust == SL_TRUST_YES && (e->kind == SL_ENTRY_KEEPER || e->kind == SL_ENTRY_MOVED))
            sl_spare_raise_session_priority(ranks, e->session,
                                            e->kind == SL_ENTRY_KEEPER ? RANK_USEFUL : RANK_LAST);
    }
}

/* Selects the sessions that revoke people and replace lockers. The disks that survive a raid may
 * not have these entries, and their reader would then encrypt to the stolen key again. A kit cannot
 * read footage, so its revocation is left out. */
static void prioritise_seizures_for_bundle(const struct sl_journal *j, uint8_t *ranks)
{
    char alias[SL_ALIAS_MAX + 1];

    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->trust == SL_TRUST_YES &&
            (e->kind == SL_ENTRY_REVOKED || e->kind == SL_ENTRY_TRUSTED ||
             e->kind == SL_ENTRY_DECISION) &&
            sl_journal_role_of(j, e->fields->subject_key, alias) != SL_ROLE_CAPTURE)
            sl_spare_raise_session_priority(ranks, e->session, RANK_LAST);
    }
    for (size_t i = 0; i < j->later_lockers.count; i++)
        if (j->later_lockers.at[i].depth > 0)
            sl_spare_raise_session_priority(ranks, j->later_lockers.at[i].session, RANK_LAST);
}

/* A successor needs every seizure, also of a kit, and the invitations of the revoked keys
 * (DEED-11). The administrators' other sessions follow if they fit. */
static void prioritise_for_successor(const struct sl_journal *j, uint8_t *ranks)
{
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->fields->author.role == SL_ROLE_ADMIN && e->decision != SL_REJECTED)
            sl_spare_raise_session_priority(
                ranks, e->session,
                e->trust == SL_TRUST_YES && sl_spare_is_seizure(e) ? RANK_USEFUL : RANK_LAST);
    }
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (sl_journal_is_by_valid_admin(j, &a->position) &&
            sl_journal_is_key_revoked(j, a->author.key))
            sl_spare_raise_session_priority(ranks, a->position.session, RANK_USEFUL);
    }
}

bool sl_bundle_is_needed_with_vote(const struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (sl_spare_is_seizure(e) && (e->trust == SL_TRUST_YES || e->decision == SL_UNDECIDED) &&
            (sl_session_slot_mask(j->keeper_count) & ~e->held_by) != 0)
            return sl_journal_role_of(j, own_key, alias) != 0;
    }
    return false;
}

/* Adds all of a session's entries to the bundle if they fit. Otherwise it adds none, and sets
 * *full. */
static sl_rc add_session_if_fits(const struct sl_journal *j, size_t session,
                                 struct sl_entry_set *to, bool *full, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) entries = { 0 };
    struct sl_journal_entry e;

    for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, session);
         sl_journal_walk_next(&w, &e);) {
        const struct sl_entry_set_item *copy = sl_spare_find_copy(j, &e);
        if (copy != NULL)
            SL_TRY(sl_entry_set_add(&entries, &copy->stored, err));
    }
    if (to->bytes + entries.bytes <= ENTRIES_BYTES_MAX)
        return sl_entry_set_merge(to, &entries, err);
    *full = true;
    return SL_OK;
}

static sl_rc write_bundle_by_session_priority(const struct sl_journal *j, const uint8_t *ranks,
                                              const struct sl_reporter *reporter,
                                              struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) chosen = { 0 };
    bool full[RANK_FIRST + 1] = { false };

    for (unsigned rank = RANK_FIRST; rank > RANK_NONE; rank--)
        for (size_t i = 0; i < j->session_count; i++)
            if (ranks[i] == rank)
                SL_TRY(add_session_if_fits(j, i, &chosen, &full[rank], err));
    SL_TRY(sl_journal_io_status(j, err));
    if (full[RANK_FIRST] || full[RANK_NEEDED] || full[RANK_USEFUL])
        sl_reporter_warn(
            reporter, SL_TAG("journal-incomplete"),
            _("the entries about people, lockers and keepers are too many to be stored with "
              "each roll\n"
              "  to give every keeper all of them, run: safelight repair"));
    return chosen.count > 0 ? sl_entry_set_write(&chosen, out, err) : SL_OK;
}

/* Appends the unencrypted bundle to *out. Sets *complete if the remembered entries authorise the
 * author and announce all the lockers. */
static sl_rc build_bundle_content(const struct sl_bundle_args *args, const uint8_t *author,
                                  struct sl_buf *out, bool *complete, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) entries = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    char alias[SL_ALIAS_MAX + 1];

    sl_remembered_try_read(args->home, args->vault, args->reporter, &entries);
    if (args->unsent != NULL)
        SL_TRY(sl_entry_set_merge(&entries, args->unsent, err));
    SL_TRY(sl_journal_load_from_set(args->home, args->vault, &entries, &j, err));
    *complete = sl_journal_role_of(j, author, alias) != 0;
    if (!*complete)
        return SL_OK;
    uint8_t *ranks = sl_spare_rank_authority(j, RANK_NEEDED);
    SL_TRY(sl_check_alloc(ranks, err));
    prioritise_needed_entries(j, author, ranks);
    prioritise_seizures_for_bundle(j, ranks);
    if (args->for_vote)
        prioritise_for_successor(j, ranks);
    for (size_t i = 0; i < args->locker_count; i++)
        *complete &= prioritise_locker_for_bundle(j, &args->lockers[i], ranks);
    const sl_rc rc = write_bundle_by_session_priority(j, ranks, args->reporter, out, err);
    free(ranks);
    return rc;
}

sl_rc sl_bundle_append_unencrypted(const struct sl_bundle_args *args,
                                   const uint8_t author[SL_SIGN_PUBLIC_BYTES], struct sl_buf *out,
                                   struct sl_err *err)
{
    bool complete = false;

    return build_bundle_content(args, author, out, &complete, err);
}

static sl_rc build_encrypted_bundle(const struct sl_bundle_args *args,
                                    const struct sl_sign_key *author, struct sl_buf *out,
                                    bool *complete, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX);
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(author, key);
    SL_TRY(build_bundle_content(args, key, &content, complete, err));
    return sl_bundle_encrypt(sl_buf_view(&content), &args->vault->journal_recipient, out, err);
}

sl_rc sl_bundle_make_for_machine(const struct sl_bundle_args *args, struct sl_vault *machine,
                                 struct sl_err *err)
{
    struct sl_bundle_args machine_args = *args;
    bool complete = false;

    machine_args.lockers = machine->lockers;
    machine_args.locker_count = machine->locker_count;
    machine->bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    SL_TRY(build_encrypted_bundle(&machine_args, &machine->sign_key, &machine->bundle, &complete,
                                  err));
    if (!complete)
        return sl_fail(err, SL_E_RETRY,
                       _("this key folder lacks journal entries that a kit must store with its "
                         "rolls\n"
                         "  connect more keepers, and run this command again"));
    return SL_OK;
}

sl_rc sl_bundle_append_encrypted_for_own_key(const struct sl_bundle_args *args, struct sl_buf *out,
                                             struct sl_err *err)
{
    bool complete = false;

    if (args->vault->journal_identity == NULL)
        return sl_buf_put(out, sl_buf_view(&args->vault->bundle), err);
    SL_TRY(build_encrypted_bundle(args, &args->vault->sign_key, out, &complete, err));
    if (!complete)
        sl_reporter_warn(
            args->reporter, SL_TAG("journal-incomplete"),
            _("this key folder lacks the journal entries about its own key or a locker, "
              "so reading this work may need other keepers too\n"
              "  connect an up-to-date keeper, and run: safelight repair"));
    return SL_OK;
}

bool sl_bundle_attach_next_piece(struct sl_view *rest, struct sl_entry_args *entry)
{
    struct sl_bundle_piece piece;

    if (!sl_bundle_next_piece(rest, &piece))
        return false;
    entry->encrypted_body = piece.body;
    memcpy(entry->body_hash, piece.hash, sizeof piece.hash);
    return true;
}
