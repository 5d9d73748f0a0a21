/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Notes where an open part could end, and ends it there when the run cannot go on.
 */
#include "offload/early_end.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "offload/internal.h"

/* The shards on their way get this many waits, of at most 50 ms each, to arrive. */
#define SETTLING_TICKS 40u

struct possible_end {
    struct possible_end *next;
    size_t pack_count;
    struct read_position position;
    struct sl_manifest_writer *lines;   /* of the finished files */
    struct sl_manifest_line split_file; /* lacks its hash, which is in `position` */
};

static void free_first_end(struct pending_part *p)
{
    struct possible_end *end = p->possible_ends;

    p->possible_ends = end->next;
    sl_manifest_writer_free(end->lines);
    sl_wipe(end, sizeof *end);
    free(end);
}

void sl_early_end_free_possible_ends(struct pending_part *p)
{
    while (p->possible_ends != NULL)
        free_first_end(p);
}

void sl_early_end_drop_passed_ends(struct pending_part *p)
{
    while (p->possible_ends != NULL && p->possible_ends->next != NULL &&
           p->possible_ends->next->pack_count <= p->packs_delivered)
        free_first_end(p);
}

sl_rc sl_early_end_add_possible_end(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    SL_AUTO_FREE(manifest_writer) *lines = NULL;

    /* The next run could not continue these files, because it generates other bytes. */
    if (o->args->proxy_run != NULL || (r->generated_item != NULL && r->generated_item->varies))
        return SL_OK;
    SL_TRY(sl_manifest_writer_copy(r->manifest, &lines, err));
    struct possible_end *end = calloc(1, sizeof *end);
    SL_TRY(sl_check_alloc(end, err));
    end->pack_count = r->part->pack_count;
    end->lines = SL_TAKE(lines);
    end->split_file = *r->line;
    sl_offload_get_read_position(o, &end->position);
    sl_mutex_lock(o->mutex);
    struct possible_end **tail = &r->part->possible_ends;
    while (*tail != NULL)
        tail = &(*tail)->next;
    *tail = end;
    sl_mutex_unlock(o->mutex);
    return SL_OK;
}

static bool has_shards_pending(const struct offload *o)
{
    const struct pending_part *p = o->pending_parts;

    while (p != NULL && p->shards_pending == 0)
        p = p->next;
    return p != NULL;
}

/* Returns false if the upload queues themselves have failed. */
static bool let_shards_arrive(struct offload *o)
{
    sl_mutex_lock(o->mutex);
    for (unsigned i = 0; i < SETTLING_TICKS && has_shards_pending(o); i++)
        (void)sl_uploader_wait_one_tick(o->uploader, SL_WAIT_FOR_END, NULL);
    const bool works = sl_uploader_get_error(o->uploader, NULL) == SL_OK;
    sl_mutex_unlock(o->mutex);
    return works;
}

/* Returns the oldest part that has no entry, if a pack of it was delivered. Its first possible end
 * is then the last one that the keepers have reached. The part stays in the list, because uploads
 * still refer to it. */
static struct pending_part *freeze_open_part(struct offload *o)
{
    sl_mutex_lock(o->mutex);
    struct pending_part *p = o->pending_parts;
    if (p != NULL && p->number == o->state.next_part && p->possible_ends != NULL &&
        p->possible_ends->pack_count <= p->packs_delivered)
        p->ends_early = true;
    else
        p = NULL;
    sl_mutex_unlock(o->mutex);
    return p;
}

static sl_rc write_shortened_part(struct offload *o, struct pending_part *p, struct sl_err *err)
{
    struct possible_end *end = p->possible_ends;

    if (end->position.offset > 0) {
        end->split_file.until = end->position.offset;
        memcpy(end->split_file.sha256, end->position.partial_hash, sizeof end->split_file.sha256);
        SL_TRY(sl_manifest_add_line(end->lines, &end->split_file, err));
    }
    SL_TRY(sl_offload_set_part_manifest(p, end->lines, err));
    /* No pack is left for the manifest. The reader ends a part before its manifest outgrows the
     * entry, so only names that do not compress get here. */
    if (p->manifest.len > sl_offload_inline_manifest_capacity(&o->reader, p))
        return SL_OK;
    p->last = false;
    p->pack_count = end->pack_count;
    p->end = end->position;
    return sl_offload_write_part_entry(o, p, err);
}

/* A disk that left a guided offload may have lost the shards that it had not synced. A disk that is
 * only full still has them. */
static bool has_disk_left(struct offload *o)
{
    bool left = false;

    sl_mutex_lock(o->mutex);
    for (size_t i = 0; o->unplug != NULL && i < o->slot_count; i++) {
        const struct sl_upload_status *queue = sl_uploader_queue_status(o->uploader, i);
        left |= queue->state == SL_UPLOAD_UNREACHABLE && queue->first_error.system_error != ENOSPC;
    }
    sl_mutex_unlock(o->mutex);
    return left;
}

void sl_early_end_save_delivered_packs(struct offload *o)
{
    if (!let_shards_arrive(o) || has_disk_left(o) ||
        sl_offload_write_delivered_parts(o, NULL) != SL_OK)
        return;
    struct pending_part *p = freeze_open_part(o);
    if (p == NULL || write_shortened_part(o, p, NULL) == SL_OK)
        (void)sl_offload_await_entries_stored(o, NULL);
}
