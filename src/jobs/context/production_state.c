/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the state of a production from the reachable keepers and the key folder.
 */
#include "context/production_state.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "context/mail_copy.h"
#include "journal/later_lockers.h"
#include "journal/remembered.h"

/* ---- looking for changes ---- */

static void say_nothing(void *, enum sl_level, const char *)
{
}

/* Marks the servers as unreachable in the vault's fleet, and returns whether there are any. */
static bool skip_servers(const struct sl_os *os, const struct sl_vault *v)
{
    struct sl_way way;
    bool any = false;

    sl_way_begin(&way, os, v, SL_PATIENCE_GLANCE);
    for (size_t i = 0; i < v->keeper_count; i++) {
        if (!sl_keeper_is_dialled(v->keepers[i].url))
            continue;
        sl_way_heard(&way, i, SL_E_RETRY, NULL);
        any = true;
    }
    sl_way_clear(&way);
    return any;
}

static bool has_waiting_locker(const struct sl_vault *v)
{
    for (int i = 0; i < (int)v->locker_count; i++)
        if (v->later[i].is && !v->later[i].ready && sl_later_may_write(v, i))
            return true;
    return false;
}

static bool has_new_locker(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->later.count; i++) {
        const int place = sl_vault_locker_of(j->vault, &j->later.at[i].said.id, 0);
        if (place < 0 || !sl_later_may_write(j->vault, place))
            return true;
    }
    return false;
}

static bool has_keeper_change(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->words.count; i++)
        if (j->words.at[i].kind == SL_ENTRY_KEEPER || j->words.at[i].kind == SL_ENTRY_MOVED)
            return true;
    return false;
}

/* Loads the control entries without a message. *ret stays NULL if they have a change to apply. */
static sl_rc load_if_unchanged(struct sl *sl, struct sl_vault_open *o, bool local,
                               struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(fleet) *without_servers = NULL;
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_reporter quiet = { o->voice.who, o->voice.stopped, say_nothing, NULL };
    bool skipped = false;

    if (local) {
        SL_TRY(sl_fleet_new(&without_servers, err));
        o->vault->fleet = without_servers;
        skipped = skip_servers(sl_os_of(sl), o->vault);
    }
    const sl_rc rc = sl_journal_load_people(o->home, o->vault, SL_PATIENCE_GLANCE, &quiet, &j, err);
    o->vault->fleet = o->fleet;
    if (rc == SL_OK && !has_new_locker(j) && (skipped || !has_keeper_change(j)))
        *ret = SL_TAKE(j);
    /* If nobody answered, the keepers may have moved. No server is waited for twice. */
    return rc == SL_E_RETRY && !skipped ? SL_OK : rc;
}

static sl_rc load_changes(struct sl *sl, struct sl_vault_open *o, bool local,
                          struct sl_journal **ret, struct sl_err *err)
{
    const bool people = o->people;

    if (!has_waiting_locker(o->vault))
        SL_TRY(load_if_unchanged(sl, o, local, ret, err));
    if (*ret != NULL)
        return SL_OK;
    o->people = true;
    const sl_rc rc = sl_vault_journal_within(sl, o, false, SL_PATIENCE_GLANCE, ret, err);
    o->people = people;
    return rc;
}

/* ---- the state ---- */

static sl_rc load(struct sl *sl, struct sl_vault_open *o, enum sl_reading how,
                  struct sl_journal **ret, struct sl_err *err)
{
    switch (how) {
    case SL_READ_OR_MAIL: return sl_vault_journal_or_mail(sl, o, ret, err);
    case SL_READ_GLANCE: return sl_vault_journal_within(sl, o, false, SL_PATIENCE_GLANCE, ret, err);
    case SL_READ_CHANGES:
    case SL_READ_LOCAL_CHANGES: return load_changes(sl, o, how == SL_READ_LOCAL_CHANGES, ret, err);
    default: return sl_vault_journal(sl, o, how == SL_READ_THOROUGH, ret, err);
    }
}

struct sl_production_state sl_production_state_of(struct sl_vault_open *o, struct sl_journal *j)
{
    struct sl_production_state s = { .open = o, .known = j };
    bool lied = false;

    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        if (j == NULL || i >= j->keeper_count || j->keepers[i].away)
            s.silent |= 1u << i;
        else
            lied |= j->keepers[i].lied > 0;
    }
    s.complete = j != NULL && s.silent == 0 && !lied && j->missing == 0 &&
                 sl_journal_unstored(j) == 0 && !o->met_keepers;
    return s;
}

sl_rc sl_production_read(struct sl *sl, struct sl_vault_open *o, enum sl_reading how,
                         struct sl_production_state *ret, struct sl_err *err)
{
    const bool required = how == SL_READ_KEEPERS || how == SL_READ_THOROUGH;
    struct sl_journal *j = NULL;
    struct sl_err why = { 0 };

    *ret = (struct sl_production_state){ .open = o };
    if (o->vault->care_identity == NULL && !required)
        return SL_OK;
    const sl_rc rc = load(sl, o, how, &j, &why);
    *ret = sl_production_state_of(o, j);
    ret->journal = j;
    if (rc == SL_OK && !required)
        sl_later_complete_own(o, j);
    if (rc == SL_OK)
        return SL_OK;
    ret->unread = why;
    if (!required && rc != SL_E_CANCELLED)
        SL_TRY(sl_journal_load_remembered(o->home, o->vault, &ret->remembered, err));
    ret->known = ret->remembered;
    if (required || rc != SL_E_RETRY)
        return sl_fail_kind(err, sl_fail(err, rc, "%s", why.text), why.kind);
    return SL_OK;
}

void sl_production_state_clear(struct sl_production_state *s)
{
    sl_journal_free(s->journal);
    sl_journal_free(s->remembered);
    *s = (struct sl_production_state){ 0 };
}

/* ---- silent keepers ---- */

struct sl_keeper_names sl_keeper_names_of(const struct sl_vault *v, uint32_t keepers)
{
    struct sl_keeper_names names = { "" };
    size_t used = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        if ((keepers >> i & 1) == 0)
            continue;
        if (used + strlen(v->keepers[i].alias) + sizeof ", '', ..." > sizeof names.text) {
            memcpy(names.text + used, ", ...", sizeof ", ...");
            break;
        }
        used += (size_t)snprintf(names.text + used, sizeof names.text - used, "%s'%s'",
                                 used > 0 ? ", " : "", v->keepers[i].alias);
    }
    return names;
}

/* `seized` succeeds once k + 1 keepers have the new lockers. */
void sl_production_warn_silent(struct sl *sl, const struct sl_production_state *s)
{
    const struct sl_vault *v = s->open->vault;
    const uint32_t silent = s->silent & ~v->lost;

    if ((unsigned)__builtin_popcount(silent) > v->need)
        sl_tell(sl, SL_SAY_WARNING,
                _("this key folder may not know of a recent seizure, because these keepers did "
                  "not answer: %s"),
                sl_keeper_names_of(v, silent).text);
}
