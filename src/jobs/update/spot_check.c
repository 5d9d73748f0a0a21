/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notices that a disk has lost a roll, or has gained one from the spool or from a member.
 */
#include "update/spot_check.h"

#include <stdlib.h>
#include <string.h>

#include "base/path_probe.h"
#include "format/field_writer.h"
#include "keeper/sets.h"
#include "transfer/spool.h"

/* An interrupted `keeper fill` or `send` leaves its gaps among this many last packs of a roll. */
#define TAIL_PACKS 128u

void sl_open_disks_open(const struct sl_os *os, const struct sl_vault *v, uint32_t wanted,
                        struct sl_open_disks *ret)
{
    *ret = (struct sl_open_disks){ .os = os, .vault = v, .read_errors = ret->read_errors };
    for (size_t i = 0; i < v->keeper_count; i++) {
        if ((wanted >> i & 1) == 0 || sl_keeper_is_server_url(v->keepers[i].url))
            continue;
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_vault_open_keeper(os, v, i, false, &ret->at[i], &cause);
        if (rc == SL_E_SYSTEM && ret->read_errors != NULL)
            ret->read_errors[i] = cause;
        ret->connected |= rc == SL_OK ? 1u << i : 0;
    }
}

void sl_open_disks_clear(struct sl_open_disks *disks)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        sl_keeper_free(SL_TAKE(disks->at[i]));
    disks->connected = 0;
}

bool sl_open_disks_still_has(const struct sl_open_disks *disks, size_t keeper)
{
    SL_AUTO_CLEAR(open_disks) now = { 0 };

    sl_open_disks_open(disks->os, disks->vault, 1u << keeper, &now);
    return now.connected != 0;
}

/* ---- one object ---- */

struct sl_object sl_spot_check_name(enum sl_object_kind kind, const uint8_t name[SL_NAME_BYTES])
{
    struct sl_object object = { .kind = kind };

    memcpy(object.name, name, SL_NAME_BYTES);
    return object;
}

/* An empty file is what a killed browser leaves, and any writer fills it. */
enum sl_presence sl_spot_check_object(const struct sl_open_disks *disks, size_t keeper,
                                      struct sl_object name)
{
    struct sl_err *err = disks->read_errors != NULL ? &disks->read_errors[keeper] : NULL;
    char path[SL_OBJECT_TEXT];
    struct stat st;

    sl_object_name_text(&name, path);
    if (sl_path_stat(disks->os, sl_keeper_folder_fd(disks->at[keeper]), path, &st, err) != SL_OK ||
        st.st_mode == 0 || (st.st_size == 0 && name.kind == SL_OBJECT_SHARD))
        return SL_PRESENCE_MISSING;
    return S_ISREG(st.st_mode) && (uint64_t)st.st_size == sl_object_bytes(name.kind)
               ? SL_PRESENCE_WHOLE
               : SL_PRESENCE_WRONG_SIZE;
}

static bool is_known(const uint8_t name[SL_NAME_BYTES])
{
    return !sl_view_is_all_zero((struct sl_view){ name, SL_NAME_BYTES });
}

static bool lacks(const struct sl_open_disks *disks, size_t keeper, enum sl_object_kind kind,
                  const uint8_t name[SL_NAME_BYTES])
{
    return is_known(name) &&
           sl_spot_check_object(disks, keeper, sl_spot_check_name(kind, name)) != SL_PRESENCE_WHOLE;
}

bool sl_spot_check_bypasses_cache(struct sl_keeper *k, const struct sl_indexed_copy *copy)
{
    const struct sl_object name = sl_spot_check_name(SL_OBJECT_ENTRY, copy->names.entry);
    const size_t len = SL_STORED_ENTRY_BYTES;
    uint8_t *buffer = sl_aligned_alloc(2 * len);
    enum sl_proof proof = SL_PROOF_NONE;

    if (buffer != NULL && sl_keeper_get(k, &name, 0, len, buffer, NULL) == SL_OK)
        (void)sl_keeper_verify(k, &name, &(struct sl_view){ buffer, len }, 1,
                               (struct sl_aligned_memory){ buffer + len, len }, &proof, NULL);
    free(buffer);
    return sl_proof_is_sufficient(proof);
}

bool sl_spot_check_reused_packs(const struct sl_roll_index *index,
                                const struct sl_indexed_roll *roll,
                                const struct sl_open_disks *disks, size_t keeper)
{
    for (const struct sl_indexed_roll *r = index->rolls; roll->reuses_packs && r < roll; r++)
        if (sl_roll_index_counts(r) && sl_holding_is_behind(r->copies[keeper].state))
            return false;
    return !lacks(disks, keeper, SL_OBJECT_SHARD, roll->copies[keeper].names.unlisted);
}

/* ---- one roll at one keeper ---- */

struct check {
    struct sl_home *home;
    struct sl_roll_index *index;
    const struct sl_open_disks *disks;
    struct sl_spool *spool; /* opened when it is first needed */
    struct sl_indexed_roll *roll;
    struct sl_indexed_copy *copy;
    size_t keeper;
};

static bool lacks_shard(const struct check *c, const uint8_t name[SL_NAME_BYTES])
{
    if (!lacks(c->disks, c->keeper, SL_OBJECT_SHARD, name))
        return false;
    memmove(c->copy->names.missing, name, SL_NAME_BYTES);
    return true;
}

/* Looks up the first, the last and one other shard, and the one that no list has. */
static bool fails_probe(const struct check *c)
{
    uint8_t random = 0;

    sl_random_bytes(&random, 1);
    return lacks_shard(c, c->copy->names.probes[SL_ROLL_INDEX_PROBES - 1]) ||
           (c->roll->packs != 1 && lacks_shard(c, c->copy->names.probes[0])) ||
           (c->roll->packs > 2 &&
            lacks_shard(c, c->copy->names.probes[1 + random % (SL_ROLL_INDEX_PROBES - 2)])) ||
           lacks_shard(c, c->copy->names.unlisted);
}

/* A new handle is asked, because the disk may have been pulled. */
static void confirm_loss(const struct check *c)
{
    SL_AUTO_CLEAR(open_disks) now = { 0 };
    const struct sl_object name = sl_spot_check_name(SL_OBJECT_SHARD, c->copy->names.missing);
    bool found = false;

    sl_open_disks_open(c->disks->os, c->disks->vault, 1u << c->keeper, &now);
    if (now.connected == 0 ||
        (sl_keeper_has_object(now.at[c->keeper], &name, &found, NULL) == SL_OK && found) ||
        !sl_open_disks_still_has(&now, c->keeper))
        return;
    c->copy->state =
        sl_spot_check_object(&now, c->keeper, name) == SL_PRESENCE_MISSING || c->copy->is_updatable
            ? SL_HOLDING_LACKING
            : SL_HOLDING_DAMAGED;
}

/* Looks up the last shards and their entries, or all of them if an update here has left gaps. */
static enum sl_holding examine_parts(const struct check *c)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    const uint64_t wanted = c->copy->state == SL_HOLDING_PARTIAL ? UINT64_MAX : TAIL_PACKS;
    uint64_t seen = 0;

    if (sl_roll_index_read_parts(c->index, c->roll, &parts, NULL) != SL_OK)
        return c->copy->state;
    for (size_t p = parts.count, column = 0; p > 0 && seen < wanted; p--) {
        struct sl_packing_list list;
        if (sl_roll_parts_load_list(c->index->lists, &parts.at[p - 1], &list, NULL) != SL_OK ||
            !sl_roll_parts_find_column(&list, &c->disks->vault->keepers[c->keeper].id, &column))
            return SL_HOLDING_UNKNOWN;
        for (size_t i = list.pack_count; i > 0 && seen < wanted; i--, seen++)
            if (lacks_shard(c, list.shards[(i - 1) * list.keeper_count + column].name))
                return SL_HOLDING_LACKING;
        if (lacks(c->disks, c->keeper, SL_OBJECT_ENTRY, list.entry_names[column]))
            return SL_HOLDING_LACKING;
    }
    return SL_HOLDING_COPIED;
}

static void look_for_roll(const struct check *c, bool was_spooled)
{
    struct sl_indexed_copy *copy = c->copy;
    enum sl_holding state = SL_HOLDING_LACKING;

    if (!is_known(copy->names.probes[SL_ROLL_INDEX_PROBES - 1]) && !is_known(copy->names.entry) &&
        !is_known(copy->names.unlisted))
        state = SL_HOLDING_UNKNOWN;
    else if (!lacks_shard(c, copy->names.missing) && !fails_probe(c) &&
             sl_spot_check_reused_packs(c->index, c->roll, c->disks, c->keeper))
        state = examine_parts(c);
    if (state == SL_HOLDING_LACKING && copy->state == SL_HOLDING_PARTIAL)
        return;
    /* An object leaves the spool only after it was read back from its disk. */
    if (state == SL_HOLDING_COPIED && was_spooled && !copy->is_pending && !c->roll->reuses_packs) {
        copy->is_pending = !sl_spot_check_bypasses_cache(c->disks->at[c->keeper], copy);
        state = copy->is_pending ? SL_HOLDING_COPIED : SL_HOLDING_VERIFIED;
    }
    sl_roll_index_set_state(c->disks->os, c->disks->vault, copy, state);
}

static bool is_spooled(struct check *c, enum sl_object_kind kind, const uint8_t name[SL_NAME_BYTES])
{
    const struct sl_object object = sl_spot_check_name(kind, name);

    if (c->spool == NULL && sl_spool_open(c->home, c->disks->vault, &c->spool, NULL) != SL_OK)
        return c->copy->state == SL_HOLDING_SPOOLED;
    return sl_spool_has(c->spool, &c->disks->vault->keepers[c->keeper].id, false, &object);
}

/* A slow server's spool is never empty during a shoot, so the roll's own shards are looked up. The
 * one that is found is asked for first next time. */
static bool waits_in_spool(struct check *c)
{
    SL_AUTO_CLEAR(roll_parts) parts = { 0 };
    const struct sl_id *keeper = &c->disks->vault->keepers[c->keeper].id;
    struct sl_object any;
    size_t waiting = 0;

    if (is_spooled(c, SL_OBJECT_SHARD, c->copy->names.missing))
        return true;
    if (c->spool == NULL)
        return false;
    if (sl_spool_list_names(c->spool, keeper, false, NULL, &any, 1, &waiting, NULL) == SL_OK &&
        waiting == 0)
        return false;
    if (sl_roll_index_read_parts(c->index, c->roll, &parts, NULL) != SL_OK)
        return true;
    for (size_t p = parts.count, column = 0; p > 0; p--) {
        struct sl_packing_list list;
        if (sl_roll_parts_load_list(c->index->lists, &parts.at[p - 1], &list, NULL) != SL_OK ||
            !sl_roll_parts_find_column(&list, keeper, &column))
            return true;
        for (size_t i = list.pack_count; i > 0; i--) {
            memcpy(c->copy->names.missing, list.shards[(i - 1) * list.keeper_count + column].name,
                   SL_NAME_BYTES);
            if (is_spooled(c, SL_OBJECT_SHARD, c->copy->names.missing))
                return true;
        }
        if (is_spooled(c, SL_OBJECT_ENTRY, list.entry_names[column]))
            return true;
    }
    return parts.has_gaps || !parts.is_finished;
}

static void check_copy(struct check *c)
{
    struct sl_indexed_copy *copy = c->copy;
    const bool is_server = sl_keeper_is_server_url(c->disks->vault->keepers[c->keeper].url);
    const bool is_connected = c->disks->at[c->keeper] != NULL;
    const bool was_spooled = copy->state == SL_HOLDING_SPOOLED;

    if (was_spooled && waits_in_spool(c))
        return;
    if (was_spooled)
        copy->state = is_server            ? SL_HOLDING_COPIED
                      : copy->is_updatable ? SL_HOLDING_LACKING
                                           : SL_HOLDING_UNKNOWN;
    if (!is_connected)
        return;
    if (sl_holding_is_whole(copy->state) || copy->state == SL_HOLDING_DAMAGED) {
        if (fails_probe(c))
            confirm_loss(c);
        /* A disk that was pulled just after an update may have lost what was written last. */
        else if (copy->is_updatable &&
                 lacks(c->disks, c->keeper, SL_OBJECT_ENTRY, copy->names.entry))
            copy->state = SL_HOLDING_LACKING;
        return;
    }
    look_for_roll(c, was_spooled);
    /* An interrupted run may have spooled some of the roll. An update must wait for that. */
    if (sl_holding_is_behind(copy->state) && copy->was_given &&
        (copy->is_updatable ? waits_in_spool(c)
                            : is_spooled(c, SL_OBJECT_SHARD, copy->names.missing)))
        copy->state = SL_HOLDING_SPOOLED;
}

void sl_spot_check_rolls(struct sl_home *h, struct sl_roll_index *index,
                         const struct sl_open_disks *disks)
{
    const struct sl_vault *v = index->vault;
    struct check c = { .home = h, .index = index, .disks = disks };

    for (size_t i = 0; i < index->count; i++) {
        c.roll = &index->rolls[i];
        const uint32_t keepers = sl_sets_members(v->keepers, v->keeper_count, c.roll->set);
        for (c.keeper = 0; c.keeper < v->keeper_count; c.keeper++) {
            c.copy = &c.roll->copies[c.keeper];
            if (sl_roll_index_counts(c.roll) && (keepers >> c.keeper & 1) != 0)
                check_copy(&c);
        }
    }
    sl_spool_free(c.spool);
}
