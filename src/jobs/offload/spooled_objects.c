/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records which of a roll's shards and entries went into the spool, in this run or an earlier one,
 * and finds out what became of them. A keeper does not count if one of its objects was lost there.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

sl_rc sl_offload_record_spooled(struct offload *o, const struct sl_id *keeper,
                                const struct sl_object *name, struct sl_err *err)
{
    struct spooled_object object = { .keeper = *keeper, .kind = (uint8_t)name->kind };

    memcpy(object.name, name->name, sizeof object.name);
    return sl_buf_put(&o->spooled, (struct sl_view){ (const uint8_t *)&object, sizeof object },
                      err);
}

static sl_rc write_spooled_to_ledger(struct offload *o, struct sl_view list, struct sl_err *err)
{
    const struct spooled_object *spooled = (const struct spooled_object *)list.at;
    size_t count = list.len / sizeof *spooled;
    struct sl_ledger_fact *facts = calloc(count, sizeof *facts);

    SL_TRY(sl_check_alloc(facts, err));
    for (size_t i = 0; i < count; i++)
        facts[i] = (struct sl_ledger_fact){ SL_COPY_SPOOLED, &spooled[i].keeper, SL_SUBJECT_OBJECT,
                                            spooled[i].name };
    sl_rc rc = sl_ledger_record(o->ledger, facts, count, err);
    free(facts);
    return rc;
}

/* The list is copied before it is written, because the upload queues keep adding to it. */
sl_rc sl_offload_save_spooled_list(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) copy = sl_buf_upto(SIZE_MAX / 2);

    sl_mutex_lock(o->mutex);
    struct sl_view unsaved = { o->spooled.at, o->spooled.len - o->spooled_saved };
    if (unsaved.len > 0)
        unsaved.at += o->spooled_saved;
    sl_rc rc = sl_buf_put(&copy, unsaved, err);
    sl_mutex_unlock(o->mutex);
    SL_TRY(rc);
    if (copy.len == 0)
        return SL_OK;
    SL_TRY(write_spooled_to_ledger(o, sl_buf_view(&copy), err));
    o->spooled_saved += copy.len;
    o->state.legacy_spool_count = 0;
    return sl_ledger_refresh(o->ledger, &o->state.ledger_to, err);
}

/* Finds in the ledger which of one session's shards or entries went into the spool. */
static sl_rc load_spooled_of_kind(struct offload *o, const struct sl_name_key *name_key,
                                  enum sl_object_kind kind, uint64_t count, struct sl_err *err)
{
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct sl_keeper_info *info = o->slots[i].info;
        uint8_t shard = kind == SL_OBJECT_SHARD ? info->shard : 0;
        for (uint64_t n = 0; n < count * SL_ATTEMPTS_MAX; n++) {
            enum sl_copy_state state;
            struct sl_object name;
            sl_object_derive_name(name_key, kind, &info->id, n / SL_ATTEMPTS_MAX, shard,
                                  (uint32_t)(n % SL_ATTEMPTS_MAX), &name);
            if (sl_ledger_find_state(o->ledger, SL_STATE_BIT(SL_COPY_SPOOLED), &info->id,
                                     SL_SUBJECT_OBJECT, name.name, &state, NULL) &&
                state == SL_COPY_SPOOLED)
                SL_TRY(sl_offload_record_spooled(o, &info->id, &name, err));
        }
    }
    return SL_OK;
}

/* The key folder stores no list of object names, so they are derived again from the sessions'
 * keys. */
static sl_rc load_spooled_of_all_sessions(struct offload *o, struct sl_err *err)
{
    size_t sessions = sl_state_session_count(&o->state);

    for (size_t i = 0; i < sessions; i++) {
        struct sl_name_key name_key = { NULL };
        uint64_t packs = 0, entries = 0;
        SL_TRY(sl_state_get_session(&o->state, i, &name_key, &packs, &entries, err));
        entries = i + 1 == sessions ? o->state.entries : entries;
        sl_rc rc = load_spooled_of_kind(o, &name_key, SL_OBJECT_SHARD, packs, err);
        if (rc == SL_OK)
            rc = load_spooled_of_kind(o, &name_key, SL_OBJECT_ENTRY, entries, err);
        sl_secret_free(name_key.bytes);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_offload_load_spooled_list(struct offload *o, struct sl_err *err)
{
    const struct sl_ledger_range range = { o->state.ledger_from, o->state.ledger_to };

    /* A state saved by release 0.1 has its own list, which moves to the ledger when the next state
     * is saved. */
    if (o->state.legacy_spool_count > 0) {
        SL_TRY(sl_ledger_refresh(o->ledger, &o->state.ledger_from, err));
        o->state.ledger_to = o->state.ledger_from;
        return sl_state_load_legacy_spool_list(o->state_file, o->state.legacy_spool_count,
                                               &o->spooled, err);
    }
    if (!sl_ledger_has_all_rows(o->ledger, &range))
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("backup-restarted"),
            _("the key folder's record of which data was waiting in the spool is lost"));
    if (range.from != range.to)
        SL_TRY(load_spooled_of_all_sessions(o, err));
    o->spooled_saved = o->spooled.len;
    return SL_OK;
}

static void flag_keeper_if_spooled_copy_bad(struct offload *o, const struct spooled_object *object)
{
    struct sl_object name = { .kind = (enum sl_object_kind)object->kind };

    memcpy(name.name, object->name, sizeof name.name);
    for (size_t i = 0; i < o->slot_count; i++) {
        const struct keeper_slot *s = &o->slots[i];
        uint32_t keeper_bit = 1u << s->queue.keeper_index;
        if (!sl_id_equal(&s->info->id, &object->keeper) ||
            (o->state.held_or_spooled & keeper_bit) == 0)
            continue;
        enum sl_copy_state state = sl_spool_object_state(o->spool, &s->info->id, &name);
        if (state == SL_COPY_MISSING)
            o->state.held_or_spooled &= ~keeper_bit;
        if (state == SL_COPY_CACHED)
            o->state.read_from_cache |= keeper_bit;
        if (state == SL_COPY_ACCEPTED)
            o->spooled_unverified |= keeper_bit;
    }
}

void sl_offload_detect_spool_losses(struct offload *o)
{
    uint32_t number = 0;

    if (sl_ledger_refresh(o->ledger, &number, NULL) != SL_OK)
        o->home_unavailable = true;
    sl_mutex_lock(o->mutex);
    o->spooled_unverified = 0;
    for (size_t i = 0; i < o->spooled.len / sizeof(struct spooled_object) && !o->home_unavailable;
         i++)
        flag_keeper_if_spooled_copy_bad(o, (const struct spooled_object *)o->spooled.at + i);
    sl_mutex_unlock(o->mutex);
}

void sl_offload_warn_if_spool_in_ram(struct offload *o)
{
    sl_mutex_lock(o->mutex);
    const bool first_use = o->spool_grows && !o->spool_examined;
    o->spool_examined |= first_use;
    sl_mutex_unlock(o->mutex);
    if (first_use)
        sl_spool_warn_if_in_memory(o->args->home, o->args->vault, o->args->reporter);
}
