/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Responds to a seizure: revokes the key, replaces the lockers that it could read, and lists the
 * kits and credentials to replace. It keeps no state of its own: each step finds out
 * whether it was done before.
 */
#include "members/seized.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "home/lost_keepers.h"
#include "journal/later_lockers.h"
#include "journal/news_count.h"
#include "journal/roles.h"
#include "lockers/later_lockers.h"
#include "members/new_locker.h"
#include "members/old_kits.h"
#include "members/revoke.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "open_production/sync_journal.h"

struct seizure {
    struct sl *sl;
    const struct sl_seized *job;
    struct sl_seized_done *result;
    struct sl_production *prod;
    struct sl_journal *journal;
    struct sl_exposed_lockers exposed; /* in the order of result->lockers */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
};

static void seizure_clear(struct seizure *s)
{
    sl_exposed_lockers_clear(&s->exposed);
    sl_journal_free(s->journal);
}
#define AUTO_SEIZURE __attribute__((cleanup(seizure_clear))) struct seizure

void sl_seized_done_clear(struct sl_seized_done *result)
{
    free(result->lockers);
    sl_old_key_use_clear(&result->old);
    *result = (struct sl_seized_done){ 0 };
}

static bool role_can_read_footage(enum sl_seized_role role)
{
    return role == SL_SEIZED_MEMBER || role == SL_SEIZED_FORMER_ADMIN;
}

static sl_rc list_exposed_lockers(struct seizure *s, const struct sl_production_state *state,
                                  struct sl_err *err)
{
    struct sl_seized_done *result = s->result;

    if (!role_can_read_footage(result->role) && s->job->locker_count + s->job->only_count > 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' holds no locker's key, so no locker needs replacing: run this "
              "without --locker and --only\n"
              "  to replace a locker anyway: safelight locker new --instead-of %s"),
            sl_printable(result->alias).text,
            sl_shell_quoted(s->job->only_count > 0 ? s->job->only[0] : s->job->lockers[0]).text);
    if (role_can_read_footage(result->role))
        SL_TRY(sl_seized_find_exposed_lockers(state, s->key, s->job, &s->exposed, err));
    result->lockers = calloc(s->exposed.count + 1, sizeof *result->lockers);
    SL_TRY(sl_check_alloc(result->lockers, err));
    for (size_t i = 0; i < s->exposed.count; i++) {
        const struct sl_exposed_locker *e = &s->exposed.at[i];
        struct sl_seized_locker *l = &result->lockers[result->locker_count++];
        (void)snprintf(l->name, sizeof l->name, "%s", sl_journal_locker_name(s->journal, &e->id));
        l->state = e->state;
        l->certain = e->certain;
    }
    return SL_OK;
}

static void list_remote_or_unreachable_keepers(const struct sl_production_state *state,
                                               struct sl_seized_done *result)
{
    const struct sl_vault *v = state->prod->vault;
    const uint32_t servers = sl_news_count_servers(v);

    result->servers_answered = servers != 0 && (servers & state->unreachable) == 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        const char *alias = v->keepers[i].alias;
        if (sl_vault_keeper_is_lost(v, i))
            continue;
        if (sl_keeper_is_server_url(v->keepers[i].url))
            (void)snprintf(result->keepers[result->keeper_count++], sizeof result->keepers[0], "%s",
                           alias);
        if ((state->unreachable >> i & 1) != 0)
            (void)snprintf(result->silent[result->silent_count++], sizeof result->silent[0], "%s",
                           alias);
    }
}

static sl_rc revoke_seized_key(struct seizure *s, struct sl_err *err)
{
    struct sl_seized_done *result = s->result;
    struct sl_kit_revoked revoked = { 0 };
    const struct sl_key_revoke job = { .name = s->job->name,
                                       .kit = result->role == SL_SEIZED_KIT,
                                       .dry_run = s->job->dry_run,
                                       .question = s->job->question };

    if (result->revoked || result->role == SL_SEIZED_FORMER_TRUSTEE)
        return SL_OK;
    SL_TRY(sl_revoke_by_name(s->sl, s->prod, s->journal, &job, s->key, &revoked, err));
    result->revoked = !job.dry_run;
    if (job.dry_run || s->exposed.count == 0)
        return SL_OK;
    /* Reload the journal, because the next steps must see the revocation. */
    sl_journal_free(SL_TAKE(s->journal));
    return sl_production_sync_journal(s->sl, s->prod, false, &s->journal, err);
}

/* Records the replacement for every exposed locker in the same chain of replacements, since one new
 * locker replaces them all. */
static void mark_locker_chain_replaced(struct seizure *s, const struct sl_id *chain_root,
                                       const struct sl_locker_made *made)
{
    for (size_t i = 0; i < s->exposed.count; i++) {
        struct sl_seized_locker *l = &s->result->lockers[i];
        if (l->state != SL_SEIZED_PLANNED || !sl_id_equal(&s->exposed.at[i].chain_root, chain_root))
            continue;
        (void)snprintf(l->replacement, sizeof l->replacement, "%s", made->name);
        (void)snprintf(l->kit_name, sizeof l->kit_name, "%s", made->first);
        l->state = made->ready ? SL_SEIZED_REPLACED : SL_SEIZED_WAITING;
        l->again = made->again;
    }
}

/* For a dry run: describes the existing replacement that a real run would reuse, if there is
 * one. */
static sl_rc find_existing_replacement(const struct seizure *s, const struct sl_id *old,
                                       struct sl_locker_made *ret, struct sl_err *err)
{
    int locker_index = -1;

    SL_TRY(sl_new_locker_find_reusable_replacement(s->journal, old, &locker_index, err));
    if (locker_index < 0)
        return SL_OK;
    const struct sl_later_locker *l = &s->prod->vault->later[locker_index];
    *ret = (struct sl_locker_made){ .again = true, .ready = l->ready };
    (void)snprintf(ret->name, sizeof ret->name, "%s", l->local_name);
    (void)snprintf(ret->first, sizeof ret->first, "%s", l->root_name);
    return SL_OK;
}

static sl_rc replace_exposed_locker(struct seizure *s, size_t index, struct sl_err *err)
{
    const struct sl_exposed_locker *e = &s->exposed.at[index];
    const char *name = s->result->lockers[index].name;
    struct sl_locker_made made = { 0 };
    struct sl_err cause = { 0 };
    sl_rc rc = SL_OK;

    if (s->job->dry_run)
        rc = find_existing_replacement(s, &e->id, &made, &cause);
    else
        rc = sl_new_locker_replace(s->sl, s->prod, &s->journal, &e->id, &made, &cause);
    if (rc != SL_OK && (rc != SL_E_RETRY || made.name[0] == '\0'))
        return sl_fail_from(err, rc, &cause);
    if (made.name[0] != '\0')
        mark_locker_chain_replaced(s, &e->chain_root, &made);
    SL_TRY(sl_old_kits_collect_for_locker(s->journal, name,
                                          sl_journal_later_locker_by_name(s->journal, made.name),
                                          &s->result->old, err));
    return SL_OK;
}

/* Only the newest exposed locker in a chain of replacements is replaced, because the new locker
 * must come after all of them. */
static bool is_newest_planned_in_chain(const struct seizure *s, size_t index)
{
    for (size_t i = index + 1; i < s->exposed.count; i++)
        if (s->exposed.at[i].state == SL_SEIZED_PLANNED &&
            sl_id_equal(&s->exposed.at[i].chain_root, &s->exposed.at[index].chain_root))
            return false;
    return s->exposed.at[index].state == SL_SEIZED_PLANNED;
}

static sl_rc replace_exposed_lockers(struct seizure *s, bool certainly_exposed, struct sl_err *err)
{
    for (size_t i = 0; i < s->exposed.count; i++)
        if (s->exposed.at[i].certain == certainly_exposed && is_newest_planned_in_chain(s, i))
            SL_TRY(replace_exposed_locker(s, i, err));
    return SL_OK;
}

/* The list of old kits has only trusted ones, but a crew may be using an undecided kit. One warning
 * covers them all, because a thief can add any number. */
static void warn_of_undecided_kits(const struct seizure *s)
{
    const struct sl_journal *j = s->journal;

    for (size_t i = 0; s->exposed.count > 0 && i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        const struct sl_author_body *added =
            e->decision == SL_UNDECIDED ? sl_journal_author_added_by(j, e) : NULL;
        if (added == NULL || added->role != SL_ROLE_CAPTURE)
            continue;
        const struct sl_printable_name name = sl_printable(added->alias);
        s->result->has_unconfirmed_kits = true;
        sl_warn(
            s->sl, SL_TAG("undecided-kits-exposed", .name = name.text),
            _("unconfirmed kits, such as '%s', may still encrypt for the seized key\n"
              "  if your crew uses one, give them a new kit: safelight kit LOCKER... --out FILE"),
            name.text);
        return;
    }
}

/* The table of lockers can fill up, so those that the key certainly reads come first. */
static sl_rc replace_all_exposed_lockers(struct seizure *s, struct sl_err *err)
{
    SL_TRY(replace_exposed_lockers(s, true, err));
    SL_TRY(replace_exposed_lockers(s, false, err));
    warn_of_undecided_kits(s);
    return SL_OK;
}

/* A replacement that no keeper has stored must not delay the other replacements, so this
 * error comes last. */
static sl_rc fail_if_replacement_pending(struct seizure *s, struct sl_err *err)
{
    const struct sl_vault *v = s->prod->vault;

    for (size_t i = 0; i < s->result->locker_count && !s->job->dry_run; i++) {
        const struct sl_seized_locker *l = &s->result->lockers[i];
        if (l->state == SL_SEIZED_WAITING)
            return sl_later_locker_fail_not_ready(v, s->journal,
                                                  sl_vault_find_locker(v, l->replacement), err);
    }
    return SL_OK;
}

sl_rc sl_seized_respond(struct sl *sl, const struct sl_seized *job, struct sl_seized_done *ret,
                        struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    SL_AUTO_FD lock = { sl_context_os(sl), -1 };
    SL_AUTO_CLEAR(production) prod = { 0 };
    AUTO_SEIZURE s = { .sl = sl, .job = job, .result = ret, .prod = &prod };
    SL_AUTO_CLEAR(production_state) state = { 0 };

    *ret = (struct sl_seized_done){ 0 };
    if (job->name == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the person or kit whose key was seized"));
    if (!job->dry_run)
        SL_TRY(sl_new_locker_lock_home(sl, &job->at, &lock, err));
    /* Open the production in any role, so that a member also gets the advice about a seized trustee
     * or administrator. */
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &prod, err));
    SL_TRY(sl_production_state_read(sl, &prod, SL_READ_THOROUGH, &state, err));
    s.journal = SL_TAKE(state.journal);
    ret->trustees = prod.vault->quorum_bytes > 0;
    SL_TRY(sl_seized_find_person(s.journal, job->name, s.key, ret, err));
    SL_TRY(sl_seized_check_revocable(ret, err));
    SL_TRY(sl_production_require_admin(prod.vault, err));
    SL_TRY(list_exposed_lockers(&s, &state, err));
    list_remote_or_unreachable_keepers(&state, ret);

    SL_TRY(revoke_seized_key(&s, err));
    SL_TRY(replace_all_exposed_lockers(&s, err));
    if (ret->again)
        sl_access_copies_warn_of_revocations(sl, prod.home, s.journal);
    return fail_if_replacement_pending(&s, err);
}

sl_rc sl_seized_replace_lockers_of_member(struct sl *sl, struct sl_production *prod,
                                          const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                          struct sl_seized_done *ret, struct sl_err *err)
{
    const struct sl_seized job = { 0 };
    AUTO_SEIZURE s = { .sl = sl, .job = &job, .result = ret, .prod = prod };
    SL_AUTO_CLEAR(production_state) state = { 0 };

    *ret = (struct sl_seized_done){ .role = SL_SEIZED_MEMBER,
                                    .revoked = true,
                                    .trustees = prod->vault->quorum_bytes > 0 };
    memcpy(s.key, key, sizeof s.key);
    SL_TRY(sl_production_state_read(sl, prod, SL_READ_THOROUGH, &state, err));
    s.journal = SL_TAKE(state.journal);
    SL_TRY(list_exposed_lockers(&s, &state, err));
    list_remote_or_unreachable_keepers(&state, ret);
    SL_TRY(replace_all_exposed_lockers(&s, err));
    return fail_if_replacement_pending(&s, err);
}
