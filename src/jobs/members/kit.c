/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates kits and records them in the journal, once the trustees have shown that their shares
 * unlock the test locker. Also revokes the keys of kits, members and administrators.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/chosen_paths.h"
#include "context/credentials.h"
#include "context/duplicate_names.h"
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/quorum.h"
#include "context/recipients.h"
#include "format/control_bodies.h"
#include "home/keys.h"
#include "home/lost_keepers.h"
#include "home/work_factor.h"
#include "journal/bundle.h"
#include "journal/roles.h"
#include "members/home_copies.h"
#include "members/identity.h"
#include "members/resume.h"
#include "members/revoke.h"

#define KIT_ALIAS    "kit" /* inside a kit: it knows no name of a film */
#define MACHINES_MAX 1000u /* that have a kit of one name, with a number behind it */
#define KEYS_BYTES                                                                                 \
    ((size_t)2 * SL_SESSION_KEY_BYTES) /* its state key and the seed of its signing key */

/* ---- making one ---- */

static sl_rc name_kit(const struct sl_kit_make *job, char ret[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    const char *slash = strrchr(job->out, '/');
    const char *name = job->alias != NULL ? job->alias : slash != NULL ? slash + 1 : job->out;
    size_t len = strlen(name);

    if (job->alias == NULL && len > strlen(".kit") && strcmp(name + len - 4, ".kit") == 0)
        len -= strlen(".kit");
    SL_TRY(sl_alias_check((struct sl_view){ (const uint8_t *)name, len }, _("kit"), err));
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%.*s", (int)len, name);
    return SL_OK;
}

/* The kit's own: the two that an earlier run drew, where it came to nothing. */
static sl_rc fill_keys(const struct sl_secret *drawn, struct sl_vault *to, struct sl_err *err)
{
    struct sl_view keys = drawn != NULL ? sl_secret_expose(drawn) : (struct sl_view){ 0 };

    if (keys.len != KEYS_BYTES) {
        SL_TRY(sl_secret_new(SL_SESSION_KEY_BYTES, &to->state.bytes, err));
        return sl_sign_key_new(&to->sign, err);
    }
    struct sl_view sign = { keys.at + SL_SESSION_KEY_BYTES, keys.len - SL_SESSION_KEY_BYTES };
    keys.len = SL_SESSION_KEY_BYTES;
    SL_TRY(sl_secret_copy(keys, &to->state.bytes, err));
    return sl_secret_copy(sign, &to->sign.bytes, err);
}

sl_rc sl_people_on_set(const struct sl_vault *from, const char *alias, const char *const *lockers,
                       size_t count, struct sl_vault *to, struct sl_err *err)
{
    (void)snprintf(to->alias, sizeof to->alias, "%s", alias);
    memcpy(to->production, from->production, sizeof to->production);
    to->role = SL_ROLE_CAPTURE;
    to->need = from->need;
    to->care = from->care;
    for (size_t i = 0; i < from->keeper_count; i++)
        if (!sl_vault_lost(from, i))
            to->keepers[to->keeper_count++] = from->keepers[i];
    if (to->keeper_count <= to->need)
        return sl_fail(err, SL_E_REFUSED,
                       _("too few keepers for a kit: %zu remain, but restoring needs %u, so at "
                         "least %u are required\n"
                         "  add one first: safelight keeper add NAME=PLACE"),
                       to->keeper_count, to->need, to->need + 1u);
    for (size_t i = 0; i < count; i++) {
        int at = -1;
        SL_TRY(sl_vault_find_locker(from, lockers[i], &at, err));
        struct sl_locker_info l = from->lockers[at];
        if (from->later[at].is) /* LOCKER-9: the crew goes on typing the first locker's name */
            memcpy(l.alias, from->later[at].first, sizeof l.alias);
        if (sl_vault_locker(to, l.alias) >= 0)
            return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), l.alias);
        to->lockers[to->locker_count++] = l;
    }
    return sl_access_hand_on(from, to, err);
}

/* Footage must not be sealed to a key that nobody can ever put together. */
static sl_rc accepted(struct sl *sl, const struct sl_vault_open *o, struct sl_journal *j,
                      const struct sl_kit_make *job, struct sl_kit_made *ret, struct sl_err *err)
{
    struct sl_acceptances have;

    if (o->vault->quorum_bytes == 0)
        return SL_OK;
    SL_TRY(sl_vault_acceptances(o->vault, j, &have, err));
    ret->accepted = have.count;
    ret->need = have.quorum.need;
    ret->opened = have.opened;
    if (have.opened)
        return SL_OK;
    if (o->vault->heirs.quorum_bytes > 0) /* all had accepted when the others handed over */
        return job->before_acceptance
                   ? SL_OK
                   : sl_fail(err, SL_E_REFUSED,
                             _("the keepers show that only %u new trustees have accepted, but %u "
                               "are needed to unlock a locker: try again when more keepers answer\n"
                               "  to make the kit anyway, add --before-acceptance"),
                             have.count, have.quorum.need);
    if (have.count >= have.quorum.need) /* nothing to wait for: with or without the flag */
        return sl_fail(
            err, SL_E_REFUSED,
            _("%u trustees have accepted (%u needed), but the test locker does not unlock: the "
              "shares were made incorrectly, and nobody could ever decrypt what a kit encrypts\n"
              "  create the production again, on another machine: safelight init"),
            have.count, have.quorum.need);
    if (!job->before_acceptance)
        return sl_fail(
            err, SL_E_REFUSED,
            _("only %u of the %u trustees needed have accepted and tested their shares: it may "
              "never be possible to decrypt what this kit encrypts\n"
              "  wait until they run: safelight trustee accept; status shows who is missing\n"
              "  to accept this risk and make the kit anyway, add --before-acceptance"),
            have.count, have.quorum.need);
    sl_tell(sl, SL_SAY_WARNING,
            _("only %u of the %u trustees needed have tested their shares: if a share is wrong or "
              "lost, nobody will ever decrypt what this kit encrypts"),
            have.count, have.quorum.need);
    return SL_OK;
}

struct making {
    struct sl *sl;
    const struct sl_kit_make *job;
    struct sl_kit_made *ret;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_begun begun;
    struct sl_vault *kit;
    struct sl_kit_lockers lockers;
};

static void making_clear(struct making *m)
{
    sl_begun_clear(&m->begun);
    sl_vault_free(m->kit);
    sl_journal_free(m->journal);
    sl_vault_open_clear(&m->open);
}
#define AUTO_MAKING __attribute__((cleanup(making_clear))) struct making

/* Every kit of this name for these lockers is one command, wherever it is written. */
static sl_rc look_back(struct making *m, struct sl_err *err)
{
    struct sl_begun *b = &m->begun;

    b->home = m->open.home;
    b->vault = m->open.vault;
    sl_begun_says_text(b, "kit");
    sl_begun_says_text(b, m->ret->alias);
    for (size_t i = 0; i < m->lockers.count; i++)
        sl_begun_says_text(b, m->lockers.names[i]);
    return sl_begun_look(b, err);
}

/* Nobody chose the name of a kit for this machine: others may have one of the same production. One
 * that an earlier run named and did not write is this one. */
static sl_rc name_anew(struct making *m, struct sl_err *err)
{
    char first[SL_ALIAS_MAX + 1];

    (void)snprintf(first, sizeof first, "%s", m->ret->alias);
    for (unsigned i = 2;
         sl_journal_alias_taken(m->journal, m->ret->alias, SL_ROLE_CAPTURE) && i < MACHINES_MAX;
         i++) {
        SL_TRY(look_back(m, err));
        bool begun = m->begun.again;
        sl_begun_clear(&m->begun);
        memset(m->begun.mark, 0, sizeof m->begun.mark);
        m->begun.again = m->begun.ended = false;
        if (begun)
            return SL_OK;
        (void)snprintf(m->ret->alias, sizeof m->ret->alias, "%.*s-%u", (int)SL_ALIAS_MAX - 5, first,
                       i);
    }
    return SL_OK;
}

/* First: a kit that writes and was never named would be believed by nobody. Its keys are kept here
 * until it is written, so that its name stands for a kit that somebody has. */
static sl_rc name_it(struct making *m, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *keys = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char have[SL_ALIAS_MAX + 1];

    sl_sign_key_public(&m->kit->sign, key);
    if (sl_journal_role_of(m->journal, key, have) == SL_ROLE_CAPTURE) {
        const struct sl_bundle_in from = { .home = m->open.home,
                                           .vault = m->open.vault,
                                           .voice = &m->open.voice };
        return sl_bundle_give(&from, m->kit, err);
    }
    SL_TRY(sl_secret_blank(KEYS_BYTES, &keys, err));
    uint8_t *at = sl_secret_fill(keys);
    memcpy(at, sl_secret_expose(m->kit->state.bytes).at, SL_SESSION_KEY_BYTES);
    memcpy(at + SL_SESSION_KEY_BYTES, sl_secret_expose(m->kit->sign.bytes).at,
           SL_SESSION_KEY_BYTES);
    SL_TRY(sl_begun_start(&m->begun, sl_secret_expose(keys), err));
    return sl_scribe_announce(m->sl, &m->open, m->journal, m->kit, m->ret->alias, err);
}

/* Whether the name is free, or this kit's own. */
static sl_rc check_name(const struct making *m, struct sl_err *err)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char have[SL_ALIAS_MAX + 1];

    sl_sign_key_public(&m->kit->sign, key);
    bool named = sl_journal_role_of(m->journal, key, have) == SL_ROLE_CAPTURE &&
                 !sl_journal_revoked(m->journal, key);
    if (named || !sl_journal_alias_taken(m->journal, m->ret->alias, SL_ROLE_CAPTURE))
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("the name '%s' is already in use\n"
                     "  choose another with --name NAME"),
                   m->ret->alias);
}

static sl_rc write_it(struct making *m, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *words = NULL;
    SL_AUTO_FREE(secret) *file = NULL;
    const struct sl_kit_make *job = m->job;

    SL_TRY(sl_people_new_passphrase(m->sl, &job->new_from, job->new_no_passphrase,
                                    _("passphrase of the new kit"), &words, err));
    const unsigned work = sl_work_factor(job->at.low_memory, 0);
    SL_TRY(name_it(m, err));
    SL_TRY(sl_kit_write(m->kit, words, work, &file, err));
    sl_warn_work_factor(m->sl, words, work);
    SL_TRY(sl_begun_paper(&m->begun, sl_secret_expose(file), "", NULL, err));
    return sl_file_write_private(m->sl, job->out, sl_secret_expose(file), err);
}

static sl_rc choose_lockers(struct making *m, struct sl_err *err)
{
    SL_AUTO_CLEAR(production_state) state = { 0 };

    SL_TRY(sl_production_read(m->sl, &m->open, SL_READ_KEEPERS, &state, err));
    m->journal = SL_TAKE(state.journal);
    return sl_locker_targets(m->sl, &state, m->job->lockers, m->job->locker_count, &m->lockers,
                             err);
}

sl_rc sl_people_make_kit(struct sl *sl, const struct sl_kit_make *job, bool every,
                         struct sl_kit_made *ret, struct sl_err *err)
{
    AUTO_MAKING m = { .sl = sl, .job = job, .ret = ret, .begun = { .sl = sl } };
    struct sl_begun *b = &m.begun;
    char none[SL_WORDS_TEXT];
    bool written = false;

    *ret = (struct sl_kit_made){ 0 };
    if (job->out == NULL || (job->locker_count == 0 && !every))
        return sl_fail(
            err, SL_E_USAGE,
            _("name the lockers that the kit may write to, and the file to save the kit in"));
    SL_TRY(name_kit(job, ret->alias, err));
    SL_TRY(sl_begun_place(b, job->out, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, SL_ROLE_MAKER, &m.open, err));
    ret->only_key = sl_copies_key(m.open.home, m.open.vault);
    sl_copies_warn(sl, m.open.home, m.open.vault);
    SL_TRY(choose_lockers(&m, err));
    if (every)
        SL_TRY(name_anew(&m, err));

    /* Did this begin before? */
    SL_TRY(look_back(&m, err));
    SL_TRY(sl_begun_found(b, job->out, &written, none, err));

    /* What it holds: its lockers, and keys of its own. */
    SL_TRY(sl_keepers_must_be_complete(&m.open, err));
    sl_moved_assume(m.open.vault, m.journal);
    SL_TRY(sl_vault_new(&m.kit, err));
    SL_TRY(sl_people_on_set(m.open.vault, KIT_ALIAS, m.lockers.names, m.lockers.count, m.kit, err));
    sl_chosen_paths_replace_on_set(sl, &m.open, m.journal, m.kit);
    SL_TRY(fill_keys(b->keys, m.kit, err));
    sl_access_warn(sl, m.kit);

    /* Whether it may be made, and then its file. */
    SL_TRY(check_name(&m, err));
    SL_TRY(accepted(sl, &m.open, m.journal, job, ret, err));
    if (!written)
        SL_TRY(write_it(&m, err));
    return sl_begun_end(b, err);
}

sl_rc sl_kit_make_one(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                      struct sl_err *err)
{
    return sl_people_make_kit(sl, job, false, ret, err);
}

/* ---- taking one back ---- */

struct revoking {
    struct sl_revoked_deed *deed;
    struct sl_scribe *scribe;
    const struct sl_revoke_most *most; /* or NULL */
};

static int by_session(const void *a, const void *b)
{
    const struct sl_revoked_session *x = a, *y = b;

    return memcmp(x->session, y->session, sizeof x->session);
}

/* DEED-9. Two sessions of one author have the same key if a thief certified it anew (SESSION-8). */
static void sort_each_once(struct sl_revoked_deed *d)
{
    size_t kept = 0;

    qsort(d->sessions, d->count, sizeof d->sessions[0], by_session);
    for (size_t i = 0; i < d->count; i++)
        if (kept == 0 || by_session(&d->sessions[kept - 1], &d->sessions[i]) != 0)
            d->sessions[kept++] = d->sessions[i];
        else if (d->sessions[i].entries > d->sessions[kept - 1].entries)
            d->sessions[kept - 1] = d->sessions[i];
    d->count = kept;
}

static sl_rc say_revoked(struct revoking *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_saying says = { .kind = SL_ENTRY_REVOKED };

    sort_each_once(r->deed);
    SL_TRY(sl_revoked_deed_write(r->deed, &body, err));
    says.care = sl_buf_view(&body);
    r->deed->count = 0;
    return sl_scribe_say(r->scribe, &says, err);
}

/* What is known of the session: believed up to its newest entry without a gap before it. */
static sl_rc note_session(struct revoking *r, const struct sl_journal *j, size_t session,
                          struct sl_kit_revoked *ret, struct sl_err *err)
{
    uint64_t believed = sl_journal_unbroken(j, session);

    for (size_t i = 0; r->most != NULL && i < r->most->count; i++)
        if (r->most->at[i].session == session && believed > r->most->at[i].entries)
            believed = r->most->at[i].entries;
    if (believed == 0)
        return SL_OK;
    struct sl_revoked_session *s = &r->deed->sessions[r->deed->count++];
    memcpy(s->session, sl_session_at(j, session).explained.session, sizeof s->session);
    s->entries = believed;
    struct sl_journal_entry e = sl_entry_at(j, sl_journal_entry(j, session, believed - 1));
    SL_TRY(sl_journal_hash(j, &e, s->hash, err));
    ret->sessions++;
    for (struct sl_session_walk w = sl_session_walk(j, session); sl_session_next(&w, &e);)
        ret->parts += e.kind == SL_ENTRY_PART && e.number < believed ? 1 : 0;
    return r->deed->count == SL_REVOKED_SESSIONS_MAX ? say_revoked(r, err) : SL_OK;
}

static sl_rc revoke(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                    const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct revoking *r,
                    struct sl_kit_revoked *ret, struct sl_err *err)
{
    memcpy(r->deed->key, key, sizeof r->deed->key);
    SL_TRY(sl_scribe_open(sl, o->home, o->vault, j, false, &r->scribe, err));
    for (size_t i = 0; i < j->session_count; i++)
        if (sl_same(sl_session_at(j, i).explained.author, key, SL_SIGN_PUBLIC_BYTES) &&
            sl_session_at(j, i).believed)
            SL_TRY(note_session(r, j, i, ret, err));
    SL_TRY(sl_journal_sound(j, err)); /* a session that is left out here is believed no more */
    if (r->deed->count > 0 || ret->sessions == 0)
        SL_TRY(say_revoked(r, err));
    SL_TRY(sl_scribe_close(r->scribe, err));
    SL_TRY(sl_scribe_send(r->scribe, err));
    return sl_scribe_arrived(r->scribe, err);
}

/* To believe everything afterwards would believe whoever took the key, too. */
static void warn_of_away(struct sl *sl, const struct sl_journal *j, const char *name)
{
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].away && !sl_vault_lost(j->vault, i))
            sl_tell(sl, SL_SAY_WARNING,
                    _("keeper '%s' is unreachable: anything from '%s' that only this keeper has "
                      "will be untrusted\n"
                      "  when it is back, safelight status shows how to trust a single roll"),
                    j->keepers[i].info->alias, name);
}

sl_rc sl_take_back_key(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                       const uint8_t key[SL_SIGN_PUBLIC_BYTES], const struct sl_revoke_most *most,
                       struct sl_kit_revoked *ret, struct sl_err *err)
{
    struct revoking r = { .deed = calloc(1, sizeof *r.deed), .most = most };

    SL_TRY(sl_have(r.deed, err));
    sl_rc rc = revoke(sl, o, j, key, &r, ret, err);
    free(r.deed);
    sl_scribe_free(r.scribe);
    return rc;
}

sl_rc sl_take_back(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, enum sl_role role,
                   const char *name, bool again, uint8_t key[SL_SIGN_PUBLIC_BYTES],
                   struct sl_kit_revoked *ret, struct sl_err *err)
{
    char alias[SL_ALIAS_MAX + 1];

    SL_TRY(sl_namesakes_choose(j, name, role, key, err));
    if (sl_journal_role_of(j, key, alias) == SL_ROLE_MAKER) /* a member whom trustees appointed */
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' was appointed administrator, and only the trustees can replace an "
                         "administrator\n"
                         "  see: safelight help motion"),
                       alias);
    bool revoked = sl_journal_revoked(j, key);
    if (revoked && !again)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' is already revoked\n"
                         "  to trust one roll that was written since then, see: safelight status\n"
                         "  to trust everything written until now, even by a thief, add --again"),
                       name);
    if (!revoked && again)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not revoked yet, and --again is only for a revoked key: run this "
                         "without --again"),
                       name);
    warn_of_away(sl, j, name);
    return sl_take_back_key(sl, o, j, key, NULL, ret, err);
}

sl_rc sl_kit_revoke_one(struct sl *sl, const struct sl_home_at *at, const char *alias, bool again,
                        struct sl_kit_revoked *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    *ret = (struct sl_kit_revoked){ 0 };
    SL_TRY(sl_vault_open_as(sl, at, SL_ROLE_MAKER, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, true, &j, err));
    return sl_take_back(sl, &open, j, SL_ROLE_CAPTURE, alias, again, key, ret, err);
}
