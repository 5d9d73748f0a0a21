/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reuses files that earlier rolls already hold (reuse/reuse.h) instead of packing them again.
 * Each is read a second time, bypassing the cache, to compute the hashes for the manifest and the
 * MHL, and must match the content found in the old packs. The manifest refers to those packs. A
 * keeper counts for this roll only if its copies of all of them are verified.
 */
#include <string.h>

#include "base/message.h"
#include "journal/load.h"
#include "offload/internal.h"

/* ---- finding and verifying reusable files before the card is read ---- */

/* Comparing old packs requires the locker's private key, and verifying them at the keepers requires
 * the journal key. */
bool sl_offload_can_reuse_earlier_rolls(const struct offload *o)
{
    const struct sl_vault *v = o->args->vault;

    return !o->args->send_all && !o->state.complete && v->journal_identity != NULL &&
           v->locker_identities[o->args->locker] != NULL;
}

/* The search has short timeouts, so a dead connection does not delay the card. */
static struct sl_reuse_args make_reuse_args(const struct offload *o)
{
    return (struct sl_reuse_args){ .os = o->os,
                                   .reporter = o->args->reporter,
                                   .home = o->args->home,
                                   .vault = o->args->vault,
                                   .card = o->card,
                                   .locker = o->args->locker,
                                   .name = o->args->roll,
                                   .roll = o->state.roll,
                                   .journal = o->args->journal,
                                   .first_item = o->state.items,
                                   .unverified = o->state.reused_unverified | o->not_reverified |
                                                 ~o->choice.used,
                                   .set = o->choice.set,
                                   .skips_proxy_rolls = o->args->proxies != NULL,
                                   .one_thread = o->args->one_thread,
                                   .low_memory = o->args->low_memory };
}

/* A keeper counts for the verdict only if its copies of the reused packs are verified now. */
static sl_rc reverify_reused_packs(struct offload *o, struct sl_err *err)
{
    const struct sl_reuse_args args = make_reuse_args(o);
    struct sl_err cause = { 0 };
    uint32_t verified = 0;

    sl_rc rc = sl_reuse_reverify_packs_reused_by_roll(&args, o->state.last_part,
                                                      o->state.total_parts, &verified, &cause);
    o->not_reverified = ~verified;
    /* A keeper that was unreachable when the packs were first reused may be back now. */
    o->state.reused_unverified &= ~verified;
    if (rc == SL_E_CANCELLED)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_reporter_warn(
            o->args->reporter, SL_TAG("earlier-files-unverified", .cause = &cause),
            _("cannot verify the files of this card that are stored in earlier rolls: %s"),
            cause.text);
    return SL_OK;
}

sl_rc sl_offload_reverify_reused(struct offload *o, struct sl_err *err)
{
    uint32_t keepers = 0;

    for (size_t i = 0; i < o->slot_count; i++)
        keepers |= 1u << o->slots[i].queue.keeper_index;
    if (o->parts_before == 0 || o->state.reused_bytes == 0 || (o->not_reverified & keepers) == 0)
        return SL_OK;
    return reverify_reused_packs(o, err);
}

static sl_rc prepare_reuse(struct offload *o, struct sl_err *err)
{
    o->reader.reused_files = o->state.reused_files;
    o->reader.reused_bytes = o->state.reused_bytes;
    o->not_reverified = UINT32_MAX; /* No keeper has been asked yet. */
    SL_TRY(sl_offload_reverify_reused(o, err));
    if (o->parts_before == 0 || o->state.reused_bytes == 0)
        o->not_reverified = 0;
    if (!sl_offload_can_reuse_earlier_rolls(o))
        return SL_OK;
    const struct sl_reuse_args args = make_reuse_args(o);
    SL_TRY(sl_reuse_find_files(&args, &o->reuse, err));
    if (o->reuse->file_count > 0 && o->second_reads[CHECK_WORKERS] == NULL)
        SL_TRY(sl_second_read_new(o->card, &o->second_reads[CHECK_WORKERS], err));
    if (o->reader.in_file)
        sl_offload_look_up_reused_file(o);
    return SL_OK;
}

sl_rc sl_offload_find_reusable_files(struct offload *o, struct sl_err *err)
{
    sl_rc rc = prepare_reuse(o, err);

    if (o->args->journal != NULL) /* Free the journal, because the pack buffers need its memory. */
        sl_journal_free(SL_TAKE(*o->args->journal));
    if (o->args->wipe_after_search != NULL && o->args->proxy_run == NULL)
        sl_vault_wipe_reading_keys(o->args->wipe_after_search, -1);
    return rc;
}

size_t sl_offload_reuse_memory_bytes(const struct offload *o)
{
    const struct sl_reuse *reuse = o->reuse;
    size_t extents = 0;

    for (size_t i = 0; reuse != NULL && i < reuse->file_count; i++)
        extents += reuse->files[i].count;
    return reuse == NULL
               ? 0
               : reuse->file_count * sizeof *reuse->files + extents * sizeof *reuse->extents;
}

/* ---- reading one reused file ---- */

void sl_offload_look_up_reused_file(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_reuse *reuse = o->reuse;

    r->reused_file = NULL;
    if (reuse == NULL || r->generated_item != NULL)
        return;
    while (r->next_reused < reuse->file_count && reuse->files[r->next_reused].item < r->items)
        r->next_reused++;
    if (r->next_reused == reuse->file_count)
        return;
    const struct sl_reuse_file *f = &reuse->files[r->next_reused];
    const struct sl_card_stamp *s = &r->item->stamp;
    if (f->item != r->items || f->stamp.size != s->size || f->stamp.mtime_s != s->mtime_s ||
        f->stamp.mtime_ns != s->mtime_ns)
        return;
    r->reused_file = f;
    r->extent = 0;
    r->extent_from = 0;
}

/* Returns the extent that contains the reader's offset in the file. r->extent_from becomes the file
 * offset at which that extent begins. */
static const struct sl_reuse_extent *seek_current_extent(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_reuse_extent *x = &o->reuse->extents[r->reused_file->first];

    while (r->extent_from + x[r->extent].bytes <= r->file_offset)
        r->extent_from += x[r->extent++].bytes;
    return &x[r->extent];
}

/* Records in the part that the next bytes are in this old pack. Returns false if the manifest line
 * or the part cannot take another reference, or if the part should end. */
static bool try_refer_to_old_pack(struct offload *o, const struct sl_extent *x)
{
    struct reader *r = &o->reader;
    const bool continues = sl_manifest_line_continues_with(r->line, x);
    const bool is_same_pack = x->pack == r->last_reused.pack &&
                              memcmp(x->entry, r->last_reused.entry, sizeof x->entry) == 0;

    if (continues && is_same_pack)
        return true;
    if ((!continues && r->line->extent_count == SL_MANIFEST_EXTENTS_MAX) ||
        sl_offload_should_end_part(o) ||
        !sl_part_add_reused_pack(&r->part->journal_body, x->entry, x->pack))
        return false;
    r->part->reused_pack_count += !is_same_pack;
    r->last_reused = *x;
    return true;
}

sl_rc sl_offload_add_reused_piece(struct offload *o, bool *must_end_part, struct sl_err *err)
{
    struct reader *r = &o->reader;
    const struct sl_reuse_extent *source = seek_current_extent(o);
    uint64_t offset_in_extent = r->file_offset - r->extent_from;
    struct sl_extent x = { .pack = source->pack, .offset = source->offset + offset_in_extent };
    const uint8_t *piece = NULL;
    size_t got = 0;

    memcpy(x.entry, o->reuse->parts[source->part], sizeof x.entry);
    *must_end_part = !try_refer_to_old_pack(o, &x);
    if (*must_end_part)
        return SL_OK;
    SL_TRY(sl_second_read_range(o->second_reads[CHECK_WORKERS], sl_card_item_path(r->item),
                                &r->item->stamp, r->file_offset, source->bytes - offset_in_extent,
                                &piece, &got, err));
    sl_content_hash_update(r->hash, (struct sl_view){ piece, got });
    sl_offload_mhl_update_extra_hashes(o, (struct sl_view){ piece, got });
    x.bytes = got;
    sl_manifest_line_add_extent(r->line, &x);
    r->file_offset += got;
    r->reused_bytes += got;
    sl_offload_count_reused_bytes(o, got, false);
    return SL_OK;
}

sl_rc sl_offload_finish_reused_file(struct offload *o, const struct sl_content_digest *d,
                                    struct sl_err *err)
{
    struct reader *r = &o->reader;
    char shown[300];

    if (r->reused_file == NULL)
        return SL_OK;
    if (memcmp(d->sha256, r->reused_file->sha256, sizeof d->sha256) != 0) {
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("card-reads-differ", .code = "card-read"),
            _("two reads of '%s' differ: the card, the card reader or this computer's "
              "memory is faulty\n"
              "  do not format the card; try another reader or computer"),
            sl_message_escape(sl_card_item_path(r->item), shown, sizeof shown));
    }
    sl_second_read_wipe(o->second_reads[CHECK_WORKERS]);
    r->reused_file = NULL;
    r->reused_files++;
    sl_offload_count_reused_bytes(o, 0, true);
    return SL_OK;
}
