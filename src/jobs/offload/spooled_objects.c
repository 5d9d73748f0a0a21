/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records which of a roll's shards and entries went into the spool, in this run or an earlier one,
 * and finds out what became of them. A keeper does not count if one of its objects was lost there.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

sl_rc sl_account_owe(struct offload *o, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err)
{
    struct owed one = { .keeper = *keeper, .kind = (uint8_t)name->kind };

    memcpy(one.name, name->name, sizeof one.name);
    return sl_buf_put(&o->owed, (struct sl_view){ (const uint8_t *)&one, sizeof one }, err);
}

static sl_rc note_waiting(struct offload *o, struct sl_view list, struct sl_err *err)
{
    const struct owed *owed = (const struct owed *)list.at;
    size_t count = list.len / sizeof *owed;
    struct sl_fact *facts = calloc(count, sizeof *facts);

    SL_TRY(sl_have(facts, err));
    for (size_t i = 0; i < count; i++)
        facts[i] =
            (struct sl_fact){ SL_HELD_WAITS, &owed[i].keeper, SL_THING_OBJECT, owed[i].name };
    sl_rc rc = sl_ledger_note(o->ledger, facts, count, err);
    free(facts);
    return rc;
}

/* Lanes go on meanwhile: what is written down is a copy. */
sl_rc sl_account_save_owed(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) now = sl_buf_upto(SIZE_MAX / 2);

    sl_gate_lock(o->gate);
    struct sl_view fresh = { o->owed.at, o->owed.len - o->owed_saved };
    if (fresh.len > 0)
        fresh.at += o->owed_saved;
    sl_rc rc = sl_buf_put(&now, fresh, err);
    sl_gate_unlock(o->gate);
    SL_TRY(rc);
    if (now.len == 0)
        return SL_OK;
    SL_TRY(note_waiting(o, sl_buf_view(&now), err));
    o->owed_saved += now.len;
    o->state.owed = 0;
    return sl_ledger_stands(o->ledger, &o->state.noted_to, err);
}

/* Of what one run gave its keepers, all that went into the spool first. */
static sl_rc recall_kind(struct offload *o, const struct sl_name_key *names,
                         enum sl_object_kind kind, uint64_t count, struct sl_err *err)
{
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct sl_keeper_info *info = o->seats[i].info;
        uint8_t shard = kind == SL_OBJECT_FULL ? info->shard : 0;
        for (uint64_t each = 0; each < count * SL_ATTEMPTS_MAX; each++) {
            enum sl_held held;
            struct sl_object name;
            sl_object_of(names, kind, &info->id, each / SL_ATTEMPTS_MAX, shard,
                         (uint32_t)(each % SL_ATTEMPTS_MAX), &name);
            if (sl_ledger_find(o->ledger, SL_AMONG(SL_HELD_WAITS), &info->id, SL_THING_OBJECT,
                               name.name, &held, NULL) &&
                held == SL_HELD_WAITS)
                SL_TRY(sl_account_owe(o, &info->id, &name, err));
        }
    }
    return SL_OK;
}

/* Names are made again from the sessions' keys: no list of them lies in this home. */
static sl_rc recall_all(struct offload *o, struct sl_err *err)
{
    size_t sessions = sl_state_sessions(&o->state);

    for (size_t i = 0; i < sessions; i++) {
        struct sl_name_key names = { NULL };
        uint64_t packs = 0, entries = 0;
        SL_TRY(sl_state_session(&o->state, i, &names, &packs, &entries, err));
        entries = i + 1 == sessions ? o->state.entries : entries;
        sl_rc rc = recall_kind(o, &names, SL_OBJECT_FULL, packs, err);
        if (rc == SL_OK)
            rc = recall_kind(o, &names, SL_OBJECT_SLIP, entries, err);
        sl_secret_free(names.bytes);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_account_recall(struct offload *o, struct sl_err *err)
{
    const struct sl_ledger_mark mark = { o->state.noted_from, o->state.noted_to };

    if (o->state.owed > 0) { /* of release 0.1: it becomes rows with the next state */
        SL_TRY(sl_ledger_stands(o->ledger, &o->state.noted_from, err));
        o->state.noted_to = o->state.noted_from;
        return sl_state_load_owed(o->place, o->state.owed, &o->owed, err);
    }
    if (!sl_ledger_has_all(o->ledger, &mark))
        return sl_fail(err, SL_E_BROKEN,
                       _("the key folder's record of which data was waiting in the spool is lost"));
    if (mark.from != mark.to)
        SL_TRY(recall_all(o, err));
    o->owed_saved = o->owed.len;
    return SL_OK;
}

static void judge_owed(struct offload *o, const struct owed *one)
{
    struct sl_object name = { .kind = (enum sl_object_kind)one->kind };

    memcpy(name.name, one->name, sizeof name.name);
    for (size_t i = 0; i < o->seat_count; i++) {
        const struct known *s = &o->seats[i];
        uint32_t place = 1u << s->lane.place;
        if (!sl_id_same(&s->info->id, &one->keeper) || (o->state.kept & place) == 0)
            continue;
        enum sl_held held = sl_spool_fate(o->spool, &s->info->id, &name);
        if (held == SL_HELD_LACKS)
            o->state.kept &= ~place;
        if (held == SL_HELD_MEMORY)
            o->state.weak |= place;
        if (held == SL_HELD_TAKEN)
            o->taken |= place;
    }
}

void sl_account_miss(struct offload *o)
{
    uint32_t number = 0;

    if (sl_ledger_stands(o->ledger, &number, NULL) != SL_OK)
        o->homeless = true;
    sl_gate_lock(o->gate);
    o->taken = 0;
    for (size_t i = 0; i < o->owed.len / sizeof(struct owed) && !o->homeless; i++)
        judge_owed(o, (const struct owed *)o->owed.at + i);
    sl_gate_unlock(o->gate);
}

void sl_offload_warn_of_spool(struct offload *o)
{
    sl_gate_lock(o->gate);
    const bool first_use = o->spool_grows && !o->spool_examined;
    o->spool_examined |= first_use;
    sl_gate_unlock(o->gate);
    if (first_use)
        sl_spool_warn_memory(o->in->home, o->in->vault, o->in->voice);
}
