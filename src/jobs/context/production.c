/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a production or kit for a command, loads its journal, applies new grants and other changes
 * from it, and warns about untrusted or missing entries.
 */
#include "context/production.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/append_rights.h"
#include "context/credentials.h"
#include "context/duplicate_names.h"
#include "context/files.h"
#include "context/follow_keepers.h"
#include "context/forward_entries.h"
#include "context/later_lockers.h"
#include "context/mail_copy.h"
#include "context/role_changes.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/keys.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "home/lost_keepers.h"
#include "home/request_notes.h"
#include "home/swap.h"
#include "journal/remembered.h"
#include "journal/roles.h"
#include "journal/rollback_check.h"

#define PATH_ROOM 4096u

/* ---- home and voice ---- */

sl_rc sl_vault_home_path(const struct sl_home_at *at, char *ret, size_t room, struct sl_err *err)
{
    if (at->home == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    int len = snprintf(ret, room, "%s", at->home);
    if (len < 0 || (size_t)len >= room)
        return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
    return SL_OK;
}

static bool stopped(void *who)
{
    return sl_go_on(who, NULL) != SL_OK;
}

static void say(void *who, enum sl_level level, const char *text)
{
    sl_tell(who, level, "%s", text);
}

static void progress(void *who, const struct sl_progress *p)
{
    sl_tell_progress(who, p);
}

struct sl_reporter sl_vault_reporter(struct sl *sl)
{
    return (struct sl_reporter){ sl, stopped, say, progress };
}

void sl_vault_net(struct sl *sl, const struct sl_home_at *at, struct sl_vault *v)
{
    v->net.up_bytes_s = at->up_bytes_s;
    v->net.down_bytes_s = at->down_bytes_s;
    v->net.pace = &v->pace;
    v->net.sleep = &sl->sleep;
    if (!sl->watches_sleep)
        sl_net_sleep_begin(sl_os_of(sl), &sl->sleep);
    sl->watches_sleep = true;
    v->net.connections = at->connections;
    v->net.low_memory = at->low_memory;
    v->net.stopped = stopped;
    v->net.who = sl;
    v->net.quiet = sl_vault_quiet;
    v->net.quiet_who = v;
}

/* ---- opening ---- */

static sl_rc open_kit(struct sl *sl, const struct sl_home_at *at, struct sl_vault_open *ret,
                      struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;

    SL_TRY(sl_file_secret(sl, at->kit, SL_KIT_FILE_MAX, &file, err));
    sl_rc rc =
        sl_kit_read(sl_os_of(sl), sl_secret_expose(file), &at->from, &ret->words, &ret->vault, err);
    if (rc == SL_E_BROKEN) /* a file that people copy about: to be had anew */
        rc = SL_E_USAGE;
    return rc == SL_OK ? SL_OK : sl_note(err, rc, _("reading '%s'"), sl_show(at->kit).text);
}

/* Take up the lockers that were opened or granted here. One that is damaged stays shut, and is
 * said; it can be asked for, or granted, again. */
static void open_drawer(struct sl *sl, struct sl_vault_open *o)
{
    struct sl_vault *v = o->vault;
    struct sl_err why = { 0 };

    if (sl_opened_tidy(o->home, v, o->words, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("cannot remove locker keys from this key folder's production file, where an "
                  "earlier version of Safelight stored them: %s"),
                why.text);
    if (sl_later_load_all(o->home, v, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("this key folder's record of a locker cannot be used, so new footage may go to "
                  "an older locker that it replaced: %s"),
                why.text);
    (void)sl_noted_tidy(o->home, v, NULL); /* a home that cannot be written is read as it is */
    for (size_t i = 0; i < v->locker_count && v->person != NULL; i++) {
        if (v->locker_identities[i] != NULL)
            continue;
        sl_rc rc = sl_opened_load(o->home, v, (int)i, &v->locker_identities[i], &why);
        if (rc != SL_OK && rc != SL_E_MISSING)
            sl_tell(sl, SL_SAY_WARNING,
                    _("the saved key of locker '%s' in this key folder is damaged: %s"),
                    v->lockers[i].alias, why.text);
    }
}

sl_rc sl_vault_keep_locker(struct sl_vault_open *o, int locker,
                           const struct sl_age_identity *identity, struct sl_err *err)
{
    SL_TRY(sl_opened_keep(o->home, o->vault, locker, identity, err));
    if (o->vault->locker_identities[locker] != NULL)
        return SL_OK;
    return sl_opened_load(o->home, o->vault, locker, &o->vault->locker_identities[locker], err);
}

static void warn_of_swap(struct sl *sl)
{
    if (sl->swap_told || !sl_swap_in_the_clear(sl_os_of(sl)))
        return;
    sl->swap_told = true;
    sl_tell(sl, SL_SAY_WARNING,
            _("this machine uses unencrypted swap: data that you work on may be left on its disk\n"
              "  turn off swap (swapoff -a), or encrypt it"));
}

/* With words that opened another production of this home, or those that are asked for. */
static sl_rc open_known(const struct sl_home_at *at, const struct sl_secret *words,
                        struct sl_vault_open *ret, struct sl_err *err)
{
    if (words != NULL && at->production != NULL &&
        sl_home_load_with(ret->home, at->production, words, &ret->vault, NULL) == SL_OK)
        return sl_secret_copy(sl_secret_expose(words), &ret->words, err);
    return sl_home_load(ret->home, at->production, &at->from, &ret->words, &ret->vault, err);
}

sl_rc sl_vault_open(struct sl *sl, const struct sl_home_at *at, struct sl_vault_open *ret,
                    struct sl_err *err)
{
    return sl_vault_open_with(sl, at, NULL, ret, err);
}

sl_rc sl_vault_open_with(struct sl *sl, const struct sl_home_at *at, const struct sl_secret *words,
                         struct sl_vault_open *ret, struct sl_err *err)
{
    char path[PATH_ROOM];

    *ret = (struct sl_vault_open){ .voice = sl_vault_reporter(sl) };
    warn_of_swap(sl);
    SL_TRY(sl_vault_home_path(at, path, sizeof path, err));
    if (at->kit != NULL && at->production != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("use either --kit or --production: a kit belongs to one production"));
    ret->kit = at->kit != NULL;
    SL_TRY(sl_home_open(sl_os_of(sl), path, ret->kit, &ret->home, err));
    if (at->low_memory)
        sl_home_journal_held(ret->home, SL_JOURNAL_HELD_LOW);
    SL_TRY(at->kit != NULL ? open_kit(sl, at, ret, err)
                           : open_known(at, words != NULL ? words : sl->words, ret, err));
    if (!ret->kit)
        sl_words_keep(sl, ret->words);
    SL_TRY(sl_fleet_new(&ret->fleet, err));
    ret->vault->fleet = ret->fleet;
    sl_warn_unlocked(sl);
    ret->low_memory = at->low_memory;
    sl_vault_net(sl, at, ret->vault);
    sl_lost_load(ret->home, ret->vault);
    open_drawer(sl, ret);
    return SL_OK;
}

sl_rc sl_vault_is_maker(const struct sl_vault *v, struct sl_err *err)
{
    if (v->role == SL_ROLE_MAKER)
        return SL_OK;
    if (v->quorum_bytes == 0)
        return sl_fail(
            err, SL_E_REFUSED,
            _("only the administrator of a production can do this\n"
              "  use their key folder, or a copy that they made with: safelight home abroad\n"
              "  if both are lost, kits and key folders on set can still write, and you\n"
              "  can create a new production: safelight init"));
    return sl_fail(
        err, SL_E_REFUSED,
        _("only the administrator of a production can do this\n"
          "  use their key folder, or a copy that they made with: safelight home abroad\n"
          "  if both are lost, kits can still write, and the trustees can unlock lockers for "
          "invited\n"
          "  people (safelight unlock) or appoint a new administrator: safelight motion maker "
          "CONTACT"));
}

/* A member's home learns from the journal that the trustees have appointed it administrator. */
static sl_rc look_for_appointment(struct sl *sl, struct sl_vault_open *o, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err why = { 0 };

    if (o->vault->role != SL_ROLE_MEMBER || o->vault->quorum_bytes == 0)
        return SL_OK;
    sl_rc rc = sl_vault_journal(sl, o, false, &j, &why);
    if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    return SL_OK;
}

sl_rc sl_vault_open_as(struct sl *sl, const struct sl_home_at *at, enum sl_role role,
                       struct sl_vault_open *ret, struct sl_err *err)
{
    SL_TRY(sl_vault_open(sl, at, ret, err));
    if (role == SL_ROLE_MAKER) {
        SL_TRY(look_for_appointment(sl, ret, err));
        SL_TRY(sl_vault_is_maker(ret->vault, err));
    }
    if (role == SL_ROLE_TRUSTEE && ret->vault->role != role)
        return sl_fail(err, SL_E_REFUSED, _("only a trustee can do this"));
    if (ret->vault->person == NULL)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this command needs a person's own key, and this key folder has no personal key: it "
              "is a kit, a key folder on set, or from an older version\n"
              "  run this command with a person's own key folder: --home DIR"));
    return SL_OK;
}

void sl_vault_open_clear(struct sl_vault_open *o)
{
    sl_journal_free(o->journal);
    sl_secret_free(o->words);
    sl_vault_free(o->vault);
    sl_fleet_free(o->fleet);
    sl_home_free(o->home);
    *o = (struct sl_vault_open){ 0 };
}

/* ---- the journal ---- */

/* A grant's key, as far as it is one for this person. */
static sl_rc take_grant(struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_journal_entry *e, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;

    SL_TRY(sl_grant_identity(j, e, &identity, err));
    return sl_vault_keep_locker(o, e->locker, identity, err);
}

/* *taken: lockers that this person could not read a moment ago. */
static sl_rc take_grants(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, bool *taken,
                         struct sl_err *err)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&o->vault->sign, mine);
    for (size_t i = 0; i < j->words.count && o->vault->person != NULL; i++) {
        const struct sl_journal_entry *e = &j->words.at[i];
        struct sl_err why = { 0 };
        if (e->kind != SL_ENTRY_GRANT || e->trust != SL_TRUST_YES || e->locker < 0 ||
            o->vault->locker_identities[e->locker] != NULL ||
            !sl_same(e->says->to, mine, sizeof mine) ||
            sl_opened_is_closed(o->home, o->vault, e->locker))
            continue;
        sl_rc rc = take_grant(o, j, e, &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK)
            sl_tell(sl, SL_SAY_WARNING, _("a grant of locker '%s' cannot be used: %s"),
                    o->vault->lockers[e->locker].alias, why.text);
        *taken |= rc == SL_OK;
    }
    return SL_OK;
}

static void tell_unstored(struct sl *sl, const struct sl_journal *j)
{
    const uint64_t count = sl_journal_unstored(j);

    if (count > 0)
        sl_tell(
            sl, SL_SAY_WARNING,
            N_("%ju journal entry is known to exist, but no reachable keeper returns it: %s",
               "%ju journal entries are known to exist, but no reachable keeper returns them: %s",
               count),
            (uintmax_t)count,
            _("this key folder uses its own copy\n"
              "  to store that copy at the keepers, run: safelight repair"));
}

/* Whatever a verb is about: what keepers hide, and who forges, is said to whoever looks. */
static void tell_oddities(struct sl *sl, const struct sl_journal *j)
{
    if (j->unbelieved > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("%ju journal entry is untrusted and ignored: its author is not authorised to "
                   "write it",
                   "%ju journal entries are untrusted and ignored: their authors are not "
                   "authorised to write them",
                   j->unbelieved),
                (uintmax_t)j->unbelieved);
    if (j->convicted > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("the journal entries of %ju run of Safelight are untrusted: it signed two "
                   "different entries with the same number",
                   "the journal entries of %ju runs of Safelight are untrusted: each signed two "
                   "different entries with the same number",
                   j->convicted),
                (uintmax_t)j->convicted);
    if (j->over_sessions > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("the journal has too many entries: those of %ju run of Safelight are ignored, "
                   "because they exceed the limit per author; the main source is %s",
                   "the journal has too many entries: those of %ju runs of Safelight are ignored, "
                   "because they exceed the limit per author; the main source is %s",
                   j->over_sessions),
                (uintmax_t)j->over_sessions, j->over_text);
    if (j->heads_over > 0)
        sl_tell(sl, SL_SAY_WARNING,
                _("the journal is too large to check that the keepers return every entry: if a "
                  "keeper hides entries, this may go unnoticed"));
    if (j->missing > 0)
        sl_tell(
            sl, SL_SAY_WARNING,
            N_("%ju journal entry is known to exist, but no reachable keeper returns it: %s",
               "%ju journal entries are known to exist, but no reachable keeper returns them: %s",
               j->missing),
            (uintmax_t)j->missing, j->missing_text);
    tell_unstored(sl, j);
    if (j->disagreements > 0)
        sl_tell(sl, SL_SAY_WARNING,
                N_("in %ju case, two authors saw different versions of a journal entry: %s",
                   "in %ju cases, two authors saw different versions of a journal entry: %s",
                   j->disagreements),
                (uintmax_t)j->disagreements, j->disagreement_text);
    if (j->unknown_kinds > 0)
        sl_tell(sl, SL_SAY_INFO,
                N_("%ju journal entry is of a kind that this version of Safelight does not know",
                   "%ju journal entries are of kinds that this version of Safelight does not know",
                   j->unknown_kinds),
                (uintmax_t)j->unknown_kinds);
}

struct loading {
    bool thorough;
    bool or_mail; /* if no keeper is reachable, use the home's copy (mail_copy.h) */
    enum sl_patience patience;
};

static sl_rc ask_keepers(struct sl_vault_open *o, struct loading how, struct sl_journal **ret,
                         struct sl_err *err)
{
    return o->people && !how.thorough
               ? sl_journal_load_people(o->home, o->vault, how.patience, &o->voice, ret, err)
               : sl_journal_load_at(o->home, o->vault, how.thorough, how.patience, &o->voice, ret,
                                    err);
}

static sl_rc load_journal(struct sl *sl, struct sl_vault_open *o, struct loading how,
                          struct sl_journal **ret, struct sl_err *err)
{
    bool found = false;

    const sl_rc rc = ask_keepers(o, how, ret, err);
    if (rc != SL_E_RETRY)
        return rc;
    SL_TRY(sl_keepers_search(sl, o, how.patience, &found, err));
    if (found)
        return ask_keepers(o, how, ret, err);
    if (how.or_mail)
        return sl_mail_fall_back(sl, o, ret, err);
    if (err == NULL || how.patience == SL_PATIENCE_GLANCE)
        return rc;
    const struct sl_err why = *err;
    return SL_FAIL_AS(why.kind, err, rc,
                      _("%s\n"
                        "  if a keeper is in another folder: safelight keeper choose NAME FOLDER"),
                      why.text);
}

static sl_rc load_and_apply(struct sl *sl, struct sl_vault_open *o, struct loading how,
                            struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const enum sl_patience patience = how.patience;
    bool taken = false;

    for (bool changed = true; changed;) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal(sl, o, how, &j, err));
        SL_TRY(sl_keepers_follow(sl, o, j, patience, &changed, err));
    }
    sl_namesakes_tell(sl, j);
    SL_TRY(take_grants(sl, o, j, &taken, err));
    SL_TRY(sl_later_take_granted(sl, o, j, &taken, err));
    SL_TRY(sl_rights_take(sl, o, j, &taken, err));
    sl_office_take(sl, o, j);
    if (taken) { /* parts closed a moment ago can be read now; or keepers take what we say */
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal(sl, o, how, &j, err));
    }
    if (patience != SL_PATIENCE_GLANCE && sl_onward_send(sl, o, j)) {
        sl_journal_free(SL_TAKE(j));
        SL_TRY(load_journal(sl, o, how, &j, err));
        sl_later_update(o, j);
    }
    SL_TRY(sl_journal_recall(j, o->home, &o->voice, err));
    tell_oddities(sl, j);
    SL_TRY(sl_journal_sound(j, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_vault_journal_within(struct sl *sl, struct sl_vault_open *o, bool thorough,
                              enum sl_patience patience, struct sl_journal **ret,
                              struct sl_err *err)
{
    return load_and_apply(sl, o, (struct loading){ thorough, false, patience }, ret, err);
}

static sl_rc load_and_forward(struct sl *sl, struct sl_vault_open *o, struct loading how,
                              struct sl_journal **ret, struct sl_err *err)
{
    SL_TRY(load_and_apply(sl, o, how, ret, err));
    sl_rights_give(sl, o, *ret);
    sl_onward_carry(sl, *ret);
    return SL_OK;
}

sl_rc sl_vault_journal(struct sl *sl, struct sl_vault_open *o, bool thorough,
                       struct sl_journal **ret, struct sl_err *err)
{
    const struct loading how = { .thorough = thorough, .patience = SL_PATIENCE_ANSWER };

    return load_and_forward(sl, o, how, ret, err);
}

sl_rc sl_vault_journal_or_mail(struct sl *sl, struct sl_vault_open *o, struct sl_journal **ret,
                               struct sl_err *err)
{
    const struct loading how = { .or_mail = true, .patience = SL_PATIENCE_ANSWER };

    return load_and_forward(sl, o, how, ret, err);
}

bool sl_vault_is_revoked(const struct sl_vault *v, const struct sl_journal *j)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&v->sign, mine);
    return sl_journal_revoked(j, mine);
}

sl_rc sl_vault_find_locker(const struct sl_vault *v, const char *name, int *ret, struct sl_err *err)
{
    *ret = name != NULL ? sl_vault_locker(v, name) : -1;
    if (*ret >= 0)
        return SL_OK;
    char all[400] = "";
    for (size_t i = 0; i < v->locker_count; i++) {
        size_t used = strlen(all);
        (void)snprintf(all + used, sizeof all - used, " %s", v->lockers[i].alias);
    }
    if (name == NULL)
        return sl_fail(err, SL_E_MISSING, _("no locker was given; the lockers are:%s"), all);
    return sl_fail(err, SL_E_MISSING, _("there is no locker '%s' here; the lockers are:%s"),
                   sl_show(name).text, all);
}

sl_rc sl_vault_find_keeper(const struct sl_vault *v, const char *name, size_t *ret,
                           struct sl_err *err)
{
    char all[400] = "";

    for (size_t i = 0; i < v->keeper_count; i++) {
        size_t used = strlen(all);
        if (strcmp(name, v->keepers[i].alias) == 0) {
            *ret = i;
            return SL_OK;
        }
        (void)snprintf(all + used, sizeof all - used, " %s", v->keepers[i].alias);
    }
    return sl_fail(err, SL_E_MISSING, _("this key folder has no keeper '%s'; the keepers are:%s"),
                   sl_show(name).text, all);
}
