/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Answers a seizure: revokes the key, replaces the lockers that it could read, and lists the kits
 * and credentials to replace (LOCKER-1). It keeps no state of its own: each step finds out whether
 * it was done before.
 */
#include "members/seized.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/later_lockers.h"
#include "home/lost_keepers.h"
#include "journal/later_lockers.h"
#include "members/new_locker.h"
#include "members/old_kits.h"
#include "members/revoke.h"

struct seizure {
    struct sl *sl;
    const struct sl_seized *job;
    struct sl_seized_done *done;
    struct sl_vault_open open;
    struct sl_journal *journal;
    struct sl_exposed_lockers exposed; /* in the order of done->lockers */
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
};

static void seizure_clear(struct seizure *s)
{
    sl_exposed_lockers_clear(&s->exposed);
    sl_journal_free(s->journal);
    sl_vault_open_clear(&s->open);
}
#define AUTO_SEIZURE __attribute__((cleanup(seizure_clear))) struct seizure

void sl_seized_done_clear(struct sl_seized_done *done)
{
    free(done->lockers);
    sl_old_key_use_clear(&done->old);
    *done = (struct sl_seized_done){ 0 };
}

static bool could_read(enum sl_seized_role role)
{
    return role == SL_SEIZED_MEMBER || role == SL_SEIZED_FORMER_MAKER;
}

static sl_rc list_lockers(struct seizure *s, const struct sl_production_state *state,
                          struct sl_err *err)
{
    struct sl_seized_done *d = s->done;

    if (!could_read(d->role) && s->job->locker_count + s->job->only_count > 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' holds no locker's key, so no locker needs replacing: run this "
              "without --locker and --only\n"
              "  to replace a locker anyway: safelight locker new --instead-of %s"),
            sl_show(d->alias).text,
            sl_typed(s->job->only_count > 0 ? s->job->only[0] : s->job->lockers[0]).text);
    if (could_read(d->role))
        SL_TRY(sl_exposed_lockers_find(state, s->key, s->job, &s->exposed, err));
    d->lockers = calloc(s->exposed.count + 1, sizeof *d->lockers);
    SL_TRY(sl_have(d->lockers, err));
    for (size_t i = 0; i < s->exposed.count; i++) {
        const struct sl_exposed_locker *e = &s->exposed.at[i];
        struct sl_seized_locker *l = &d->lockers[d->locker_count++];
        (void)snprintf(l->name, sizeof l->name, "%s", sl_journal_locker_name(s->journal, &e->id));
        l->state = e->state;
        l->certain = e->certain;
    }
    return SL_OK;
}

static void list_keepers(const struct sl_production_state *state, struct sl_seized_done *d)
{
    const struct sl_vault *v = state->open->vault;

    for (size_t i = 0; i < v->keeper_count; i++) {
        const char *alias = v->keepers[i].alias;
        if (sl_vault_lost(v, i))
            continue;
        if (sl_keeper_is_dialled(v->keepers[i].url))
            (void)snprintf(d->keepers[d->keeper_count++], sizeof d->keepers[0], "%s", alias);
        if ((state->silent >> i & 1) != 0)
            (void)snprintf(d->silent[d->silent_count++], sizeof d->silent[0], "%s", alias);
    }
}

static sl_rc revoke_key(struct seizure *s, struct sl_err *err)
{
    struct sl_seized_done *d = s->done;
    struct sl_kit_revoked wrote = { 0 };

    if (d->revoked || d->role == SL_SEIZED_FORMER_TRUSTEE || s->job->dry_run)
        return SL_OK;
    SL_TRY(sl_take_back(s->sl, &s->open, s->journal,
                        d->role == SL_SEIZED_KIT ? SL_ROLE_CAPTURE : SL_ROLE_MEMBER, s->job->name,
                        false, s->key, &wrote, err));
    d->revoked = true;
    if (s->exposed.count == 0)
        return SL_OK;
    sl_journal_free(SL_TAKE(s->journal)); /* the next steps must see the revocation */
    return sl_vault_journal(s->sl, &s->open, false, &s->journal, err);
}

/* One replacement serves every exposed locker of a chain. */
static void note_replacement(struct seizure *s, const struct sl_id *family,
                             const struct sl_locker_made *made)
{
    for (size_t i = 0; i < s->exposed.count; i++) {
        struct sl_seized_locker *l = &s->done->lockers[i];
        if (l->state != SL_SEIZED_PLANNED || !sl_id_same(&s->exposed.at[i].family, family))
            continue;
        (void)snprintf(l->replacement, sizeof l->replacement, "%s", made->name);
        (void)snprintf(l->kit_name, sizeof l->kit_name, "%s", made->first);
        l->state = made->ready ? SL_SEIZED_REPLACED : SL_SEIZED_WAITING;
        l->again = made->again;
    }
}

/* Describes the replacement that a real run would keep, if there is one. */
static sl_rc look_for_replacement(const struct seizure *s, const struct sl_id *old,
                                  struct sl_locker_made *ret, struct sl_err *err)
{
    int place = -1;

    SL_TRY(sl_locker_replacement(s->journal, old, &place, err));
    if (place < 0)
        return SL_OK;
    const struct sl_later_locker *l = &s->open.vault->later[place];
    *ret = (struct sl_locker_made){ .again = true, .ready = l->ready };
    (void)snprintf(ret->name, sizeof ret->name, "%s", l->shown);
    (void)snprintf(ret->first, sizeof ret->first, "%s", l->first);
    return SL_OK;
}

static sl_rc replace_one(struct seizure *s, size_t index, struct sl_err *err)
{
    const struct sl_exposed_locker *e = &s->exposed.at[index];
    const char *name = s->done->lockers[index].name;
    struct sl_locker_made made = { 0 };
    struct sl_err why = { 0 };
    sl_rc rc = SL_OK;

    if (s->job->dry_run)
        rc = look_for_replacement(s, &e->id, &made, &why);
    else
        rc = sl_locker_replace(s->sl, &s->open, &s->journal, &e->id, &made, &why);
    if (rc != SL_OK && (rc != SL_E_RETRY || made.name[0] == '\0'))
        return sl_fail_kind(err, sl_fail(err, rc, "%s", why.text), why.kind);
    if (made.name[0] != '\0')
        note_replacement(s, &e->family, &made);
    SL_TRY(sl_old_kits_add(s->journal, name, sl_journal_later_named(s->journal, made.name),
                           &s->done->old, err));
    return SL_OK;
}

/* The newest locker of a chain stands for it, because the replacement must be newer still. */
static bool is_newest_planned(const struct seizure *s, size_t index)
{
    for (size_t i = index + 1; i < s->exposed.count; i++)
        if (s->exposed.at[i].state == SL_SEIZED_PLANNED &&
            sl_id_same(&s->exposed.at[i].family, &s->exposed.at[index].family))
            return false;
    return s->exposed.at[index].state == SL_SEIZED_PLANNED;
}

static sl_rc replace_lockers(struct seizure *s, bool certain, struct sl_err *err)
{
    for (size_t i = 0; i < s->exposed.count; i++)
        if (s->exposed.at[i].certain == certain && is_newest_planned(s, i))
            SL_TRY(replace_one(s, i, err));
    return SL_OK;
}

/* Writes the arguments that repeat this job. Returns false if they do not fit. */
static bool write_arguments(const struct sl_seized *job, char *ret, size_t size)
{
    size_t used = (size_t)snprintf(ret, size, "seized %s", sl_typed(job->name).text);

    for (size_t i = 0; i < job->only_count && used < size; i++)
        used +=
            (size_t)snprintf(ret + used, size - used, " --only %s", sl_typed(job->only[i]).text);
    for (size_t i = 0; i < job->locker_count && used < size; i++)
        used += (size_t)snprintf(ret + used, size - used, " --locker %s",
                                 sl_typed(job->lockers[i]).text);
    return used < size;
}

/* A replacement that waits for keepers does not delay the others, so it is reported last. */
static sl_rc fail_if_waiting(struct seizure *s, struct sl_err *err)
{
    const struct sl_vault *v = s->open.vault;
    char again[120]; /* it must fit into the message */
    const bool fits = write_arguments(s->job, again, sizeof again);

    for (size_t i = 0; i < s->done->locker_count && !s->job->dry_run; i++) {
        const struct sl_seized_locker *l = &s->done->lockers[i];
        if (l->state == SL_SEIZED_WAITING)
            return sl_later_unproved(&s->open, s->journal, sl_vault_locker(v, l->replacement),
                                     fits ? again : NULL, err);
    }
    return SL_OK;
}

sl_rc sl_seized_respond(struct sl *sl, const struct sl_seized *job, struct sl_seized_done *ret,
                        struct sl_err *err)
{
    SL_AUTO_FD alone = { sl_os_of(sl), -1 };
    AUTO_SEIZURE s = { .sl = sl, .job = job, .done = ret };
    SL_AUTO_CLEAR(production_state) state = { 0 };

    *ret = (struct sl_seized_done){ 0 };
    if (job->name == NULL)
        return sl_fail(err, SL_E_USAGE, _("name the person or kit whose key was seized"));
    if (!job->dry_run)
        SL_TRY(sl_locker_work_alone(sl, &job->at, &alone, err));
    /* Any member is told what to do about a trustee or the administrator. */
    SL_TRY(sl_vault_open_as(sl, &job->at, 0, &s.open, err));
    SL_TRY(sl_production_read(sl, &s.open, SL_READ_THOROUGH, &state, err));
    s.journal = SL_TAKE(state.journal);
    ret->trustees = s.open.vault->quorum_bytes > 0;
    SL_TRY(sl_seized_find_key(s.journal, job->name, s.key, ret, err));
    SL_TRY(sl_seized_check_role(ret, err));
    SL_TRY(sl_vault_is_maker(s.open.vault, err));
    SL_TRY(list_lockers(&s, &state, err));
    list_keepers(&state, ret);

    SL_TRY(revoke_key(&s, err));
    /* The table of lockers can fill up, so those that the key certainly reads come first. */
    SL_TRY(replace_lockers(&s, true, err));
    SL_TRY(replace_lockers(&s, false, err));
    return fail_if_waiting(&s, err);
}
