/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * First pipeline stage: walks the card and reads each file once, directly into a pack, hashing it
 * on the way. Each call fills one pack. If a part ends inside a file, the manifest records the
 * offset and the hash of the data before it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

/* This is a generous upper bound on the uncompressed size of one manifest line. */
#define MANIFEST_LINE_MAX 49152u
/* A shorter sleep may be only the jitter of reading two clocks. */
#define SLEEP_MIN_NS      UINT64_C(500000000)

/* ---- counting the card's items, and those that are left out ---- */

/* Records an operating system file that we may not read. Such files hold no footage. All are
 * counted, and as many complete names as fit are saved for a remark. */
static void record_denied_os_file(struct offload *o, const char *name)
{
    size_t used = strlen(o->os_files_shown), capacity = sizeof o->os_files_shown - used;

    if (strlen(name) + sizeof ", " <= capacity)
        (void)snprintf(o->os_files_shown + used, capacity, "%s%s", used > 0 ? ", " : "", name);
    o->os_files_denied++;
}

sl_rc sl_offload_record_skipped_item(struct offload *o, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    bool internal = false;
    char shown[150];

    SL_TRY(sl_offload_mhl_note_if_unreadable(o, err));
    if (item->type == SL_CARD_UNREADABLE)
        return sl_unreadable_add_current_item(o, SL_UNREADABLE_ENTRY, err);
    if (item->type == SL_CARD_OS_DENIED) {
        record_denied_os_file(o, sl_message_escape(sl_card_item_path(item), shown, sizeof shown));
        return SL_OK;
    }
    if (item->type == SL_CARD_FILLER) /* A filler holds only zeros, so no footage is lost. */
        return SL_OK;
    if (item->type == SL_CARD_LINK)
        SL_TRY(sl_card_link_is_internal(o->card, item, &o->mhl.pager, &o->link_targets, &internal,
                                        err));
    /* SAFE-32: a link is harmless if its target is in the roll. If the target turns out to be
     * unreadable, that alone prevents "safe to format". */
    if (internal) {
        if (o->links++ == 0)
            (void)sl_message_escape(sl_card_item_path(item), o->first_link, sizeof o->first_link);
        return SL_OK;
    }
    (void)sl_message_escape(sl_card_item_path(item), shown, sizeof shown);
    if (o->skipped < SKIPPED_SHOWN)
        (void)sl_fail_as(&o->skipped_shown[o->skipped], SL_E_UNSAFE,
                         SL_TAG("file-left-out", .file = shown), _("'%s' was left out: %s"), shown,
                         sl_card_type_text(item->type));
    o->skipped++;
    return SL_OK;
}

void sl_offload_count_item(struct reader *r)
{
    r->items++;
    if (r->generated_item != NULL || sl_card_type_is_skipped(r->item->type))
        return;
    if (r->item->type == SL_CARD_FILE)
        r->files++;
    else
        r->folders++;
    r->bytes += r->item->stamp.size;
}

/* ---- reading one file or folder into the pack and the manifest ---- */

static void start_manifest_line(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_card_item *item = r->item;
    struct sl_manifest_line *l = r->line;

    l->type = item->type == SL_CARD_FILE ? SL_MANIFEST_FILE : SL_MANIFEST_FOLDER;
    l->path_bytes = item->path_bytes;
    memcpy(l->path, item->path, item->path_bytes);
    l->mode = item->mode;
    l->mtime_s = item->stamp.mtime_s;
    l->mtime_ns = item->stamp.mtime_ns;
    l->size = item->type == SL_CARD_FILE ? item->stamp.size : 0;
    l->from = l->until = 0;
    l->extent_count = 0;
    l->pack_bytes = sl_pack_content_bytes(o->args->vault->need);
    l->generated_kind[0] = '\0';
    l->replaces = false;
    l->chain = (struct sl_manifest_chain){ 0 };
    l->replaced = sl_offload_item_is_old_mhl_chain(o);
    if (r->generated_item != NULL)
        sl_generated_fill_manifest_line(r->generated_item, l);
}

/* Adds the file's line to the manifest. The line covers only the range of the file that this part
 * holds. */
static sl_rc finish_manifest_line(struct offload *o, struct sl_content_digest *d,
                                  struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_manifest_line *l = r->line;

    sl_hashing_wait_for_pieces(o, UINT64_MAX);
    sl_content_hash_digest(r->hash, d);
    l->until = r->file_offset;
    memcpy(l->sha256, d->sha256, sizeof l->sha256);
    memcpy(l->xxh128, d->xxh128, sizeof l->xxh128);
    for (size_t i = 0; i < l->extent_count; i++)
        if (sl_extent_is_in_earlier_part(&l->extents[i]))
            r->part->entry_hash_bytes += 2 * sizeof l->extents[i].entry;
    return sl_manifest_add_line(r->manifest, l, err);
}

static sl_rc record_finished_file(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest d;

    SL_TRY(finish_manifest_line(o, &d, err));
    SL_TRY(sl_offload_finish_reused_file(o, &d, err));
    SL_TRY(sl_offload_mhl_visit_file(o, &d, err));
    SL_TRY(sl_reports_add_item(o, &d, err));
    sl_offload_add_current_item_to_digest(o, &d);
    sl_first_read_free(r->first_read);
    r->first_read = NULL;
    r->in_file = false;
    sl_offload_count_item(r);
    return SL_OK;
}

static sl_rc open_next_card_file(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (r->generated_item == NULL)
        SL_TRY(sl_first_read_open(o->card, sl_card_item_path(r->item), &r->item->stamp,
                                  &r->first_read, err));
    SL_TRY(sl_offload_mhl_start_extra_hashes(o, err));
    sl_content_hash_restart(r->hash);
    r->file_offset = 0;
    r->in_file = true;
    sl_offload_look_up_reused_file(o);
    start_manifest_line(o);
    return SL_OK;
}

sl_rc sl_offload_next_item(struct offload *o, bool *more, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct reader *r = &o->reader;

    if (!r->card_done) {
        sl_rc rc = sl_card_walk_next(r->walk, r->item, more, err);
        /* Change the type, so that the caller does not blame the previous file for this failure of
         * the walk. */
        if (rc != SL_OK)
            r->item->type = SL_CARD_UNREADABLE;
        SL_TRY(rc);
        if (*more)
            return SL_OK;
        r->card_done = true;
        sl_offload_get_resume_digest(r->digest, 0, none, r->card_digest);
        /* Finish the report and the checksum manifest now, because they are the next files to be
         * read into the roll. */
        SL_TRY(sl_reports_finish(o, err));
        SL_TRY(sl_offload_mhl_finish(o, err));
    }
    *more = sl_generated_files_select_next(o);
    return *more || r->compare_only ? SL_OK : sl_unreadable_select_next_to_rescue(o, more, err);
}

/* Advances to the next item. A file is opened for reading; a folder or skipped item is handled
 * completely. */
static sl_rc begin_next_card_item(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    bool more = false;

    SL_TRY(sl_offload_next_item(o, &more, err));
    r->all_done = !more;
    if (!more)
        return SL_OK;
    if (r->item->type == SL_CARD_FILE)
        return open_next_card_file(o, err);
    sl_offload_add_current_item_to_digest(o, NULL);
    sl_offload_count_item(r);
    if (sl_card_type_is_skipped(r->item->type))
        return sl_offload_record_skipped_item(o, err);
    if (r->item->listing_failed)
        SL_TRY(sl_unreadable_add_current_item(o, SL_UNREADABLE_FOLDER, err));
    SL_TRY(sl_offload_mhl_visit_folder(o, err));
    SL_TRY(sl_reports_add_item(o, NULL, err));
    if (sl_offload_folder_already_in_roll(o))
        return SL_OK;
    start_manifest_line(o);
    return sl_manifest_add_line(r->manifest, r->line, err);
}

static void add_piece_to_card_hash(struct pack_buffer *buffer, const struct iovec *iovecs,
                                   size_t bytes)
{
    for (size_t i = 0; bytes > 0; i++) {
        const size_t len = iovecs[i].iov_len < bytes ? iovecs[i].iov_len : bytes;
        sl_digest_set_update(buffer->card_hash, (struct sl_view){ iovecs[i].iov_base, len });
        bytes -= len;
    }
}

static sl_rc read_card_timed(struct offload *o, const struct iovec *to, int count, size_t *got,
                             struct sl_err *err)
{
    const struct sl_pace_read timer = sl_pace_begin_card_read(o, o->reader.item->stamp.size);
    const sl_rc rc = sl_first_read_next(o->reader.first_read, to, count, got, err);

    sl_pace_end_card_read(o, timer, SL_PACE_FIRST_READ, *got);
    return rc;
}

/* Reads the next piece of the current file into the current pack. The read that reaches the end
 * also checks that the file has not changed. */
static sl_rc read_piece_into_pack(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct iovec iovecs[SL_PACK_IOVECS_MAX];
    uint64_t left = r->item->stamp.size - r->file_offset,
             offset = sl_pack_used_bytes(r->buffer->pack);
    size_t got = 0;

    int count = sl_pack_get_free_space_iovecs(
        r->buffer->pack, left < READ_PIECE_BYTES ? left : READ_PIECE_BYTES, iovecs);
    SL_TRY(r->generated_item != NULL
               ? sl_generated_file_read(r->generated_item, r->file_offset, iovecs, count, &got, err)
               : read_card_timed(o, iovecs, count, &got, err));
    if (got == 0)
        return SL_OK;
    /* The order matters. Memory that fails before the pack's hash also changes the file's hashes,
     * which the read-back notices. If it fails later, check.c notices. */
    if (r->buffer->card_hash != NULL && r->generated_item == NULL)
        add_piece_to_card_hash(r->buffer, iovecs, got);
    SL_TRY(sl_hashing_submit(o, iovecs, got, err));
    sl_pack_advance_fill_position(r->buffer->pack, got);
    struct pack_range range = { .stamp = r->item->stamp,
                                .generated = r->generated_item,
                                .file_offset = r->file_offset,
                                .offset = offset,
                                .bytes = got };
    SL_TRY(sl_offload_add_pack_range(r->buffer, sl_card_item_path(r->item), &range, err));
    sl_manifest_line_add_extent(
        r->line, &(struct sl_extent){
                     .pack = r->buffer->pack->header.number, .offset = offset, .bytes = got });
    r->file_offset += got;
    sl_offload_count_piece_read(o, got);
    return SL_OK;
}

/* A read at the end of the file returns no data, but checks that the file is still as the walk saw
 * it. This also covers empty files. */
static sl_rc check_file_unchanged(struct offload *o, struct sl_err *err)
{
    uint8_t none[1];
    struct iovec iovec = { none, sizeof none };
    size_t got = 0;

    return o->reader.generated_item != NULL
               ? SL_OK
               : sl_first_read_next(o->reader.first_read, &iovec, 1, &got, err);
}

/* ---- deciding when a part ends ---- */

/* PART-23: hibernation writes the keys of the part's remaining packs to the computer's disk. */
static bool has_slept_during_part(const struct offload *o)
{
    return o->os->suspended_ns(o->os->self) > o->reader.suspended_ns + SLEEP_MIN_NS;
}

static bool is_part_at_limit(const struct offload *o)
{
    const struct reader *r = &o->reader;
    uint64_t ms = (o->os->monotonic_ns(o->os->self) - r->part_start_ns) / 1000000u;
    const size_t max_packs = sl_offload_max_packs(r->part);

    return ms >= SL_PART_MS_MAX || r->part->pack_count >= max_packs ||
           r->part->reused_pack_count >= max_packs || has_slept_during_part(o);
}

static bool is_manifest_full(const struct reader *r)
{
    return sl_manifest_uncompressed_bytes(r->manifest) + MANIFEST_LINE_MAX > r->manifest_raw_max;
}

/* Estimates the compressed manifest at half its raw size, because each line's two hashes do not
 * compress. The entry hashes of reused parts are not counted: they repeat, and compress to almost
 * nothing. */
static bool manifest_exceeds_entry(const struct reader *r)
{
    return (sl_manifest_uncompressed_bytes(r->manifest) - r->part->entry_hash_bytes) / 2 >
           sl_offload_inline_manifest_capacity(r, r->part);
}

bool sl_offload_should_end_part(const struct offload *o)
{
    const struct reader *r = &o->reader;
    bool reuses = r->part->journal_body.earlier_count > 0;

    return ((reuses || r->part->pack_count > 0) && is_part_at_limit(o)) ||
           (reuses && r->buffer == NULL && manifest_exceeds_entry(r));
}

/* Ends the current part and begins the next. A file that is being read is split at its current
 * offset. */
static sl_rc start_next_part(struct offload *o, struct sl_pipeline *pipeline, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest partial;

    if (r->in_file)
        SL_TRY(finish_manifest_line(o, &partial, err));
    SL_TRY(sl_offload_end_part(o, pipeline, false, err));
    SL_TRY(sl_offload_begin_part(o, err));
    if (r->in_file)
        sl_offload_start_split_file_line(o);
    return SL_OK;
}

void sl_offload_start_split_file_line(struct offload *o)
{
    start_manifest_line(o);
    o->reader.line->from = o->reader.file_offset;
}

/* ---- the pipeline stage that reads the card ---- */

/* Does one step of reading. Sets *submitted if a pack went to the next stage, because it was full
 * or its part ended. */
static sl_rc read_card_one_step(struct offload *o, struct sl_pipeline *pipeline, bool *submitted,
                                struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (!r->in_file) {
        if (is_manifest_full(r) || sl_offload_should_end_part(o) ||
            sl_generated_needs_new_part(o)) {
            *submitted = true;
            return start_next_part(o, pipeline, err);
        }
        return begin_next_card_item(o, err);
    }
    if (r->file_offset == r->item->stamp.size) {
        if (r->reused_file == NULL)
            SL_TRY(check_file_unchanged(o, err));
        return record_finished_file(o, err);
    }
    if (r->reused_file != NULL) {
        SL_TRY(sl_offload_add_reused_piece(o, submitted, err));
        return *submitted ? start_next_part(o, pipeline, err) : SL_OK;
    }
    if (r->buffer == NULL)
        SL_TRY(sl_offload_begin_pack(o, pipeline, err));
    if (sl_pack_free_bytes(r->buffer->pack) > 0)
        return read_piece_into_pack(o, err);
    *submitted = true;
    if (!sl_generated_forbids_part_end(o) &&
        (is_part_at_limit(o) || is_manifest_full(r) || manifest_exceeds_entry(r)))
        return start_next_part(o, pipeline, err);
    SL_TRY(sl_early_end_add_possible_end(o, err));
    return sl_offload_push_pack_to_pipeline(o, pipeline, err);
}

sl_rc sl_offload_read_card_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                 struct sl_err *err)
{
    struct offload *o = ctx;
    bool submitted = false;

    (void)item;
    while (!submitted && !o->reader.all_done) {
        struct sl_err cause = { 0 };
        SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
        if (read_card_one_step(o, pipeline, &submitted, &cause) != SL_OK)
            SL_TRY(sl_unreadable_try_skip_file(o, &cause, err));
    }
    /* Leave no file names or footage on the stack, because this thread may now wait for a
     * keeper. */
    sl_wipe_stack_deep();
    if (!o->reader.all_done)
        return SL_OK;
    sl_pipeline_end_input(pipeline);
    return sl_offload_end_part(o, pipeline, !sl_offload_more_proxies_follow(o), err);
}

sl_rc sl_offload_reader_init(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;

    r->item = calloc(1, sizeof *r->item);
    r->line = calloc(1, sizeof *r->line);
    if (r->item == NULL || r->line == NULL)
        return sl_fail_memory(err);
    SL_TRY(sl_content_hash_new(&r->hash, err));
    SL_TRY(sl_sha256_new(&r->digest, err));
    SL_TRY(sl_sha256_new(&r->read_back_digest, err));
    SL_TRY(sl_manifest_writer_new(&r->manifest, err));
    SL_TRY(sl_card_walk_new(o->card, &r->walk, err));
    uint64_t half_pack = sl_pack_content_bytes(o->args->vault->need) / 2;
    r->manifest_raw_max = half_pack < sl_offload_max_manifest_bytes(o)
                              ? (size_t)half_pack
                              : sl_offload_max_manifest_bytes(o);
    return SL_OK;
}

void sl_offload_close_card(struct offload *o)
{
    sl_first_read_free(SL_TAKE(o->reader.first_read));
    sl_card_walk_free(SL_TAKE(o->reader.walk));
    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        sl_second_read_free(SL_TAKE(o->second_reads[i]));
    sl_card_free(SL_TAKE(o->card));
}

void sl_offload_reader_clear(struct offload *o)
{
    struct reader *r = &o->reader;

    sl_hashing_stop_worker(o);
    sl_offload_mhl_reset(o);
    sl_table_clear(&o->link_targets);
    o->link_targets = (struct sl_table){ 0 };
    sl_reports_reset(o);
    sl_generated_files_clear(o);
    sl_unreadable_clear(o);
    sl_first_read_free(r->first_read);
    sl_card_walk_free(r->walk);
    sl_content_hash_free(r->hash);
    sl_sha256_free(r->digest);
    sl_sha256_free(r->read_back_digest);
    sl_manifest_writer_free(r->manifest);
    if (r->item != NULL)
        sl_wipe(r->item, sizeof *r->item);
    if (r->line != NULL)
        sl_wipe(r->line, sizeof *r->line);
    free(r->item);
    free(r->line);
    *r = (struct reader){ 0 };
}
