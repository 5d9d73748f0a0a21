/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight locker new`: creates a locker after setup. The home records it before the journal
 * does, so a run that was killed is continued and never creates a second one.
 */
#include "members/new_locker.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/entry_writer.h"
#include "context/exposure.h"
#include "context/later_lockers.h"
#include "context/quorum.h"
#include "format/control_bodies.h"
#include "home/later_lockers.h"
#include "journal/later_lockers.h"
#include "journal/roles.h"
#include "members/identity.h"
#include "members/invite.h"
#include "members/trusted_entries.h"
#include "quorum/later_locker.h"

#define NUMBER_ROOM 11u /* "-" and the digits of a replacement's number */

/* ---- names and families ---- */

/* Describes any locker as a later one is described. Returns false if it is unknown. */
static bool describe(const struct sl_journal *j, const struct sl_id *id,
                     struct sl_later_locker *ret)
{
    const struct sl_later_locker *known = sl_later_remembered(j->vault, id);
    const struct sl_journal_later *l = sl_journal_later(j, id);

    if (known != NULL) {
        *ret = *known;
        return true;
    }
    *ret = (struct sl_later_locker){ .said.id = *id,
                                     .family = l != NULL ? l->family : *id,
                                     .depth = l != NULL ? l->depth : 0 };
    const struct sl_journal_later *first = sl_journal_later(j, &ret->family);
    const char *name = first != NULL ? first->said.name : sl_journal_locker_name(j, &ret->family);
    (void)snprintf(ret->first, sizeof ret->first, "%s", name != NULL ? name : "");
    return name != NULL;
}

sl_rc sl_locker_replacement(struct sl_journal *j, const struct sl_id *old, int *ret,
                            struct sl_err *err)
{
    const struct sl_journal_later *successor = NULL;
    struct sl_later_locker was;
    int newest =
        describe(j, old, &was) ? sl_later_newest(j->vault, &was.family, was.depth, false) : -1;

    *ret = -1;
    if (newest < 0)
        return SL_OK;
    SL_TRY(sl_later_prefer_successor(j, false, &newest, err));
    const struct sl_id *id = &j->vault->lockers[newest].id;
    SL_TRY(sl_locker_successor(j, id, &successor, err));
    if (successor == NULL && sl_revoked_reader(j, id) == NULL)
        *ret = newest;
    return SL_OK;
}

static bool is_taken(const struct sl_journal *j, const char *name)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < j->later.count; i++)
        if (strcmp(j->later.at[i].said.name, name) == 0)
            return true;
    for (size_t i = 0; i < v->remembered_count; i++)
        if (strcmp(v->remembered[i].said.name, name) == 0)
            return true;
    return sl_vault_locker(v, name) >= 0;
}

/* camera-2, camera-3 */
static void number_name(const struct sl_journal *j, struct sl_later_locker *l)
{
    size_t len = strnlen(l->first, SL_ALIAS_MAX - NUMBER_ROOM);
    uint32_t number = l->depth;

    while (((uint8_t)l->first[len] & 0xc0) == 0x80)
        len--;
    do
        (void)snprintf(l->said.name, sizeof l->said.name, "%.*s-%u", (int)len, l->first, ++number);
    while (is_taken(j, l->said.name));
}

static sl_rc refuse_name(const char *name, struct sl_err *err)
{
    (void)sl_fail(err, SL_E_REFUSED,
                  _("there is already a locker called '%s'\n"
                    "  choose another name, or replace that locker:\n"
                    "  safelight locker new --instead-of %s"),
                  name, sl_typed(name).text);
    return sl_fail_kind(err, SL_E_REFUSED, "name-taken");
}

/* ---- the key ---- */

/* LOCKER-2. The quorum comes from the journal, as those who open the locker will read it. */
static sl_rc encrypt_to_trustees(const struct sl_vault *v, struct sl_journal *j,
                                 struct sl_locker_name *said, struct sl_buf *sealed,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    const struct sl_journal_entry *setup = sl_believed(j, SL_ENTRY_FOUNDING, NULL);
    struct sl_quorum in_force, at_setup;
    struct sl_sealed_locker key;
    struct sl_founding founding;

    if (setup == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("no keeper returned the journal's first entry, which describes the production"));
    SL_TRY(sl_journal_care(j, setup, &body, err));
    SL_TRY(sl_founding_read(sl_buf_view(&body), &founding, err));
    SL_TRY(sl_quorum_read((struct sl_view){ founding.quorum, founding.quorum_bytes }, v->production,
                          &at_setup, err));
    SL_TRY(sl_vault_quorum(v, &in_force, err));
    SL_TRY(sl_later_locker_make(&in_force, &at_setup, said->name, &key, err));
    said->id = key.locker;
    SL_TRY(sl_age_recipient_read(sl_view_of(key.recipient), &said->recipient, err));
    return sl_locker_write(&key, sealed, err);
}

/* LOCKER-4 */
static sl_rc generate_for_home(const struct sl_vault *v, struct sl_locker_name *said,
                               struct sl_age_identity **ret, struct sl_err *err)
{
    char recipient[SL_AGE_RECIPIENT_TEXT];

    SL_TRY(sl_age_identity_new(ret, err));
    sl_age_identity_recipient(*ret, &said->recipient);
    sl_age_recipient_text(&said->recipient, recipient);
    sl_later_locker_id_of(v->production, NULL, recipient, said->name, &said->id);
    return SL_OK;
}

/* `l` has its name and what it replaces. Saving the record is the step that creates the locker. */
static sl_rc create(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                    struct sl_later_locker l, int *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_CARRIED_MAX);
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_vault *v = o->vault;

    if (sl_vault_is_revoked(v, j))
        return sl_fail(err, SL_E_REFUSED,
                       _("the trustees have appointed a new administrator, who revoked this key "
                         "folder's key: nobody would trust its entries"));
    SL_TRY(v->quorum_bytes > 0 ? encrypt_to_trustees(v, j, &l.said, &sealed, err)
                               : generate_for_home(v, &l.said, &identity, err));
    l.is = l.own = true;
    l.claimed = sl_people_now(sl);
    memcpy(l.shown, l.said.name, sizeof l.shown);
    if (l.depth == 0) {
        l.family = l.said.id;
        memcpy(l.first, l.said.name, sizeof l.first);
    }
    SL_TRY(sl_later_append(v, &l, sl_buf_view(&sealed), ret, err));
    if (identity != NULL)
        SL_TRY(sl_vault_keep_locker(o, *ret, identity, err));
    return sl_later_save(o->home, v, *ret, err);
}

/* ---- the entries (LOCKER-3) ---- */

static sl_rc say_key(struct sl_scribe *b, const struct sl_vault *v, int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
    const struct sl_locker_deed deed = { .purpose = SL_LOCKER_REAL,
                                         .sealed = sl_buf_view(&v->sealed[locker]) };
    struct sl_card_file me = { 0 };

    if (v->quorum_bytes > 0) {
        SL_TRY(sl_locker_deed_write(&deed, &body, err));
        const struct sl_saying says = { .kind = SL_ENTRY_LOCKER, .care = sl_buf_view(&body) };
        return sl_scribe_say(b, &says, err);
    }
    if (v->locker_identities[locker] == NULL)
        return sl_vault_locked(v, v->lockers[locker].alias, err);
    sl_sign_key_public(&v->sign, me.card.sign);
    sl_age_identity_recipient(v->person, &me.card.recipient);
    return sl_invited_say_grant(b, v, locker, &me, err);
}

static sl_rc announce(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                      int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_LOCKER_NAME_BYTES_MAX);
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(sl_locker_name_write(&o->vault->later[locker].said, &body, err));
    const struct sl_saying name = { .kind = SL_ENTRY_LOCKER_NAME, .care = sl_buf_view(&body) };
    SL_TRY(sl_scribe_open(sl, o->home, o->vault, j, false, &b, err));
    SL_TRY(say_key(b, o->vault, locker, err));
    SL_TRY(sl_scribe_say(b, &name, err));
    SL_TRY(sl_scribe_close(b, err));
    return sl_scribe_send(b, err);
}

static sl_rc complete(struct sl *sl, struct sl_vault_open *o, struct sl_journal **j, int locker,
                      struct sl_locker_made *ret, struct sl_err *err)
{
    const struct sl_later_locker *l = &o->vault->later[locker];
    struct sl_later_proof proof;

    SL_TRY(sl_later_prove(o, *j, locker, &proof, err));
    /* Loading the journal has sent whatever an earlier run left in the spool. If a reachable keeper
     * still lacks the entries, they are written again: readers count a repeated locker once. */
    if (!l->ready && proof.unsent) {
        SL_AUTO_FREE(journal) *newer = NULL;
        SL_TRY(announce(sl, o, *j, locker, err));
        SL_TRY(sl_vault_journal(sl, o, false, &newer, err));
        sl_journal_free(*j);
        *j = SL_TAKE(newer);
        SL_TRY(sl_later_prove(o, *j, locker, &proof, err));
    }
    const char *replaced = sl_journal_locker_name(*j, &l->said.replaces);
    (void)snprintf(ret->name, sizeof ret->name, "%s", l->shown);
    (void)snprintf(ret->instead_of, sizeof ret->instead_of, "%s", replaced != NULL ? replaced : "");
    (void)snprintf(ret->first, sizeof ret->first, "%s", l->first);
    ret->trustees = o->vault->quorum_bytes > 0;
    ret->ready = l->ready;
    ret->proved = proof.proved;
    ret->missing = proof.missing;
    ret->keepers = proof.proved + proof.missing;
    if (l->ready && sl_os_of(sl)->proves_nothing)
        sl_tell(sl, SL_SAY_WARNING,
                _("Windows may have read the locker's encrypted key from its cache: eject each "
                  "keeper's disk before you unplug it"));
    return l->ready ? SL_OK : sl_later_unproved(o, *j, locker, NULL, err);
}

/* ---- the two commands ---- */

sl_rc sl_locker_work_alone(struct sl *sl, const struct sl_home_at *at, struct sl_fd *ret,
                           struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);

    if (at->home == NULL)
        return SL_OK;
    *ret =
        (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, at->home, O_RDONLY | O_DIRECTORY, 0, 0) };
    if (ret->fd >= 0 && os->lock(os->self, ret->fd) != 0 && errno == EWOULDBLOCK)
        return sl_fail(err, SL_E_RETRY,
                       _("another command is creating a locker in this key folder\n"
                         "  wait until it has finished, then run this again"));
    return SL_OK;
}

sl_rc sl_locker_replace(struct sl *sl, struct sl_vault_open *o, struct sl_journal **j,
                        const struct sl_id *old, struct sl_locker_made *ret, struct sl_err *err)
{
    struct sl_later_locker was;
    int locker = -1;

    SL_TRY(sl_locker_replacement(*j, old, &locker, err));
    *ret = (struct sl_locker_made){ .again = locker >= 0 };
    if (ret->again)
        return complete(sl, o, j, locker, ret, err);
    if (!describe(*j, old, &was))
        return sl_fail(err, SL_E_MISSING, _("this key folder does not know the requested locker"));
    const int exposed = sl_later_newest(o->vault, &was.family, was.depth, false);
    if (exposed >= 0)
        was = o->vault->later[exposed];
    struct sl_later_locker new = { .said.replaces = was.said.id,
                                   .family = was.family,
                                   .depth = was.depth + 1 };
    /* If another home is further ahead, the new locker goes beside its newest. Behind it, the new
     * one would count as replaced; ahead of it, two homes would replace each other's in turn. */
    const struct sl_journal_later *ahead = sl_journal_replacement(*j, &was.family);
    if (ahead != NULL && ahead->depth > new.depth) {
        new.said.replaces = ahead->said.replaces;
        new.depth = ahead->depth;
    }
    memcpy(new.first, was.first, sizeof new.first);
    number_name(*j, &new);
    SL_TRY(create(sl, o, *j, new, &locker, err));
    return complete(sl, o, j, locker, ret, err);
}

static sl_rc replace_named(struct sl *sl, struct sl_vault_open *o, struct sl_journal **j,
                           const char *name, struct sl_locker_made *ret, struct sl_err *err)
{
    int old = -1;

    SL_TRY(sl_later_take_named(o, *j, name, false, &old, err));
    const struct sl_id id = o->vault->lockers[old].id;
    return sl_locker_replace(sl, o, j, &id, ret, err);
}

static sl_rc check_job(const struct sl_locker_new *job, struct sl_err *err)
{
    if ((job->name == NULL) == (job->instead_of == NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("give either a name for the new locker, or --instead-of LOCKER"));
    if (job->name == NULL)
        return SL_OK;
    if (strncmp(job->name, "text-", strlen("text-")) == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a new locker's name cannot begin with 'text-': such names are reserved "
                         "for testimonies"));
    return strchr(job->name, '~') != NULL ? SL_OK /* it can only be one that waits */
                                          : sl_alias_check(sl_view_of(job->name), _("locker"), err);
}

sl_rc sl_new_locker(struct sl *sl, const struct sl_locker_new *job, struct sl_locker_made *ret,
                    struct sl_err *err)
{
    SL_AUTO_FD alone = { sl_os_of(sl), -1 };
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_later_locker new = { 0 };

    *ret = (struct sl_locker_made){ 0 };
    SL_TRY(check_job(job, err));
    SL_TRY(sl_locker_work_alone(sl, &job->at, &alone, err));
    SL_TRY(sl_vault_open_as(sl, &job->at, SL_ROLE_MAKER, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    if (job->instead_of != NULL)
        return replace_named(sl, &open, &j, job->instead_of, ret, err);

    int locker = sl_vault_locker(open.vault, job->name);
    ret->again =
        locker >= 0 && open.vault->later[locker].is && sl_later_may_write(open.vault, locker);
    if (ret->again)
        return complete(sl, &open, &j, locker, ret, err);
    SL_TRY(sl_alias_check(sl_view_of(job->name), _("locker"), err));
    if (is_taken(j, job->name))
        return refuse_name(job->name, err);
    (void)snprintf(new.said.name, sizeof new.said.name, "%s", job->name);
    SL_TRY(create(sl, &open, j, new, &locker, err));
    return complete(sl, &open, &j, locker, ret, err);
}
