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

#define LINE_ROOM 49152u /* raw bytes that one manifest line may need, generously */

/* ---- the digest of what was read, for going on after a kill ---- */

static void put_number(struct sl_sha256 *h, uint64_t n)
{
    uint8_t le[8];

    for (unsigned i = 0; i < 8; i++)
        le[i] = (uint8_t)(n >> (8 * i));
    sl_sha256_put(h, (struct sl_view){ le, sizeof le });
}

/* What may change between two runs of one card is not in it: home/state.h, `steady`. */
void sl_digest_card_item(struct sl_sha256 *digest, const struct sl_card_item *item, bool steady,
                         const uint8_t sha256[SL_SHA256_BYTES])
{
    struct sl_card_stamp stamp = item->stamp;

    if (steady && item->of_system)
        return;
    if (steady) {
        stamp.mtime_s = item->type == SL_CARD_FILE ? stamp.mtime_s : 0;
        stamp.mtime_ns = 0;
    }
    put_number(digest, (uint64_t)item->type);
    put_number(digest, item->path_bytes);
    sl_sha256_put(digest, sl_card_path(item));
    put_number(digest, stamp.size);
    put_number(digest, (uint64_t)stamp.mtime_s);
    put_number(digest, stamp.mtime_ns);
    sl_sha256_put(digest, (struct sl_view){ sha256, SL_SHA256_BYTES });
}

void sl_reader_digest_item(const struct offload *o, const uint8_t sha256[SL_SHA256_BYTES])
{
    const struct reader *r = &o->reader;

    if (r->at_made == NULL || !r->at_made->varies)
        sl_digest_card_item(r->digest, r->item, o->state.steady, sha256);
}

void sl_reader_digest_now(const struct sl_sha256 *digest, uint64_t cut,
                          const uint8_t so_far[SL_SHA256_BYTES], uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t whole[SL_SHA256_BYTES], le[8];

    sl_sha256_now(digest, whole);
    for (unsigned i = 0; i < 8; i++)
        le[i] = (uint8_t)(cut >> (8 * i));
    const struct sl_view pieces[] = { { whole, sizeof whole },
                                      { le, sizeof le },
                                      { so_far, SL_SHA256_BYTES } };
    sl_sha256_of_pieces(pieces, 3, ret);
}

/* No footage is lost with these; whole names, as many as there is room for. */
static void skip_of_system(struct offload *o, const char *name)
{
    size_t used = strlen(o->of_system_shown), room = sizeof o->of_system_shown - used;

    if (strlen(name) + sizeof ", " <= room)
        (void)snprintf(o->of_system_shown + used, room, "%s%s", used > 0 ? ", " : "", name);
    o->of_system++;
}

sl_rc sl_reader_skip(struct offload *o, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    bool internal = false;
    char shown[150];

    SL_TRY(sl_lists_closed(o, err));
    if (item->type == SL_CARD_UNREAD)
        return sl_bad_item(o, SL_BAD_NOTHING, err);
    if (item->type == SL_CARD_SYSTEM) {
        skip_of_system(o, sl_plain(sl_card_path(item), shown, sizeof shown));
        return SL_OK;
    }
    if (item->type == SL_CARD_FILLER) /* no footage is in it */
        return SL_OK;
    if (item->type == SL_CARD_LINK)
        SL_TRY(sl_card_link_is_internal(o->card, item, &o->lists.pager, &o->link_targets, &internal,
                                        err));
    if (internal) { /* SAFE-32; a target that proves unreadable withholds the verdict itself */
        if (o->links++ == 0)
            (void)sl_plain(sl_card_path(item), o->first_link, sizeof o->first_link);
        return SL_OK;
    }
    if (o->skipped < SKIPPED_SHOWN)
        (void)snprintf(
            o->skipped_shown[o->skipped], sizeof o->skipped_shown[0], _("'%s' was left out: %s"),
            sl_plain(sl_card_path(item), shown, sizeof shown), sl_card_type_words(item->type));
    o->skipped++;
    return SL_OK;
}

void sl_reader_count(struct reader *r)
{
    r->items++;
    if (r->at_made != NULL || sl_card_skipped(r->item->type))
        return;
    if (r->item->type == SL_CARD_FILE)
        r->files++;
    else
        r->folders++;
    r->bytes += r->item->stamp.size;
}

/* ---- one item ---- */

static void start_line(struct offload *o)
{
    struct reader *r = &o->reader;
    const struct sl_card_item *i = r->item;
    struct sl_manifest_line *l = r->line;

    l->type = i->type == SL_CARD_FILE ? SL_MANIFEST_FILE : SL_MANIFEST_FOLDER;
    l->path_bytes = i->path_bytes;
    memcpy(l->path, i->path, i->path_bytes);
    l->mode = i->mode;
    l->mtime_s = i->stamp.mtime_s;
    l->mtime_ns = i->stamp.mtime_ns;
    l->size = i->type == SL_CARD_FILE ? i->stamp.size : 0;
    l->from = l->until = 0;
    l->extent_count = 0;
    l->made[0] = '\0';
    l->replaces = false;
    l->head = (struct sl_manifest_head){ 0 };
    l->replaced = sl_lists_replace(o);
    if (r->at_made != NULL)
        sl_made_describe(r->at_made, l);
}

/* Note in the manifest's line that `bytes` of the file lie at `offset` of the pack at hand. */
static void extend(struct reader *r, uint64_t offset, uint64_t bytes)
{
    struct sl_manifest_line *l = r->line;
    uint64_t pack = r->flight->pack->head.number;
    struct sl_extent *last = l->extent_count > 0 ? &l->extents[l->extent_count - 1] : NULL;

    if (last != NULL && last->pack == pack && last->offset + last->bytes == offset)
        last->bytes += bytes;
    else
        l->extents[l->extent_count++] =
            (struct sl_extent){ .pack = pack, .offset = offset, .bytes = bytes };
}

/* The file's line, as far as this part holds it. */
static sl_rc finish_line(struct offload *o, struct sl_content_digest *d, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_manifest_line *l = r->line;

    sl_hashing_wait(o, UINT64_MAX);
    sl_content_hash_now(r->hash, d);
    l->until = r->done;
    memcpy(l->sha256, d->sha256, sizeof l->sha256);
    memcpy(l->xxh128, d->xxh128, sizeof l->xxh128);
    for (size_t i = 0; i < l->extent_count; i++)
        if (sl_extent_is_earlier(&l->extents[i]))
            r->plan->entries_bytes += 2 * sizeof l->extents[i].entry;
    return sl_manifest_add(r->manifest, l, err);
}

static sl_rc finish_file(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest d;

    SL_TRY(finish_line(o, &d, err));
    SL_TRY(sl_refer_ends(o, &d, err));
    SL_TRY(sl_lists_file_ends(o, &d, err));
    SL_TRY(sl_reports_item(o, &d, err));
    sl_reader_digest_item(o, d.sha256);
    sl_reading_free(r->reading);
    r->reading = NULL;
    r->in_file = false;
    sl_reader_count(r);
    return SL_OK;
}

static sl_rc begin_file(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (r->at_made == NULL)
        SL_TRY(sl_reading_open(o->card, sl_card_path(r->item), &r->item->stamp, &r->reading, err));
    SL_TRY(sl_lists_file(o, err));
    sl_content_hash_restart(r->hash);
    r->done = 0;
    r->in_file = true;
    sl_refer_file(o);
    start_line(o);
    return SL_OK;
}

sl_rc sl_reader_next(struct offload *o, bool *more, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct reader *r = &o->reader;

    if (!r->card_read) {
        sl_rc rc = sl_card_next(r->walk, r->item, more, err);
        if (rc != SL_OK) /* that is no fault of the file before */
            r->item->type = SL_CARD_UNREAD;
        SL_TRY(rc);
        if (*more)
            return SL_OK;
        r->card_read = true;
        sl_reader_digest_now(r->digest, 0, none, r->card_digest);
        SL_TRY(sl_reports_end(o, err)); /* every text that we made is finished */
        SL_TRY(sl_lists_end(o, err));
    }
    *more = sl_made_next(o);
    return *more || r->compares ? SL_OK : sl_rescue_next(o, more, err);
}

/* Take the next item: folders and left-out things are done with at once. */
static sl_rc next_item(struct offload *o, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct reader *r = &o->reader;
    bool more = false;

    SL_TRY(sl_reader_next(o, &more, err));
    r->walked = !more;
    if (!more)
        return SL_OK;
    if (r->item->type == SL_CARD_FILE)
        return begin_file(o, err);
    sl_reader_digest_item(o, none);
    sl_reader_count(r);
    if (sl_card_skipped(r->item->type))
        return sl_reader_skip(o, err);
    if (r->item->cut_short)
        SL_TRY(sl_bad_item(o, SL_BAD_FOLDER, err));
    SL_TRY(sl_lists_folder(o, err));
    SL_TRY(sl_reports_item(o, NULL, err));
    if (sl_copies_know_folder(o))
        return SL_OK;
    start_line(o);
    return sl_manifest_add(r->manifest, r->line, err);
}

/* Read a piece of the file at hand into the pack at hand; the file's end is seen by the same call
 * that checks that it did not change. */
static sl_rc read_piece(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct iovec slots[SL_PACK_SLOTS_MAX];
    uint64_t left = r->item->stamp.size - r->done, offset = sl_pack_content(r->flight->pack);
    size_t got = 0;

    int count = sl_pack_slots(r->flight->pack, left < READ_AT_ONCE ? left : READ_AT_ONCE, slots);
    SL_TRY(r->at_made != NULL ? sl_made_read(r->at_made, r->done, slots, count, &got, err)
                              : sl_reading_next(r->reading, slots, count, &got, err));
    if (got == 0)
        return SL_OK;
    SL_TRY(sl_hashing_put(o, slots, got, err));
    sl_pack_filled(r->flight->pack, got);
    struct stretch here = { .stamp = r->item->stamp,
                            .made = r->at_made,
                            .file_offset = r->done,
                            .offset = offset,
                            .bytes = got };
    SL_TRY(sl_flight_note(r->flight, sl_card_path(r->item), &here, err));
    extend(r, offset, got);
    r->done += got;
    return SL_OK;
}

/* A file without content (left) is only looked at: it must open, and be what the walk saw. */
static sl_rc read_nothing(struct offload *o, struct sl_err *err)
{
    uint8_t none[1];
    struct iovec slot = { none, sizeof none };
    size_t got = 0;

    return o->reader.at_made != NULL ? SL_OK
                                     : sl_reading_next(o->reader.reading, &slot, 1, &got, err);
}

/* ---- when a part ends ---- */

static bool long_enough(const struct offload *o)
{
    const struct reader *r = &o->reader;
    uint64_t ms = (o->os->monotonic_ns(o->os->self) - r->part_began_ns) / 1000000u;

    return ms >= SL_PART_MS_MAX || r->plan->pack_count >= SL_PART_PACKS_MAX;
}

static bool manifest_is_long(const struct reader *r)
{
    return sl_manifest_raw_bytes(r->manifest) + LINE_ROOM > r->raw_max;
}

/* Compressed, a line takes at least its two hashes: about half of its raw bytes. The hashes of
 * earlier parts' entries stand there again and again, and take next to nothing. */
static bool fills_a_slip(const struct reader *r)
{
    return (sl_manifest_raw_bytes(r->manifest) - r->plan->entries_bytes) / 2 >
           sl_part_manifest_room(r);
}

bool sl_part_is_over(const struct offload *o)
{
    const struct reader *r = &o->reader;
    bool refers = r->plan->listed.earlier_count > 0;

    return ((refers || r->plan->pack_count > 0) && long_enough(o)) ||
           (refers && r->flight == NULL && fills_a_slip(r));
}

/* End the part with the file at hand cut where it stands; it goes on in the next part. */
static sl_rc cut_part(struct offload *o, struct sl_line *line, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest so_far;

    if (r->in_file)
        SL_TRY(finish_line(o, &so_far, err));
    SL_TRY(sl_part_end(o, line, false, err));
    SL_TRY(sl_part_begin(o, err));
    if (r->in_file)
        sl_reader_go_on(o);
    return SL_OK;
}

void sl_reader_go_on(struct offload *o)
{
    start_line(o);
    o->reader.line->from = o->reader.done;
}

/* ---- the stage ---- */

/* Go on until the pack at hand is full, the part over, or the card at its end. */
static sl_rc fill(struct offload *o, struct sl_line *line, bool *passed, struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (!r->in_file) {
        if (manifest_is_long(r) || sl_part_is_over(o) || sl_made_wants_part(o)) {
            *passed = true;
            return cut_part(o, line, err);
        }
        return next_item(o, err);
    }
    if (r->done == r->item->stamp.size) {
        if (r->earlier == NULL)
            SL_TRY(read_nothing(o, err));
        return finish_file(o, err);
    }
    if (r->earlier != NULL) {
        SL_TRY(sl_refer_piece(o, passed, err));
        return *passed ? cut_part(o, line, err) : SL_OK;
    }
    if (r->flight == NULL)
        SL_TRY(sl_part_flight(o, line, err));
    if (sl_pack_room(r->flight->pack) > 0)
        return read_piece(o, err);
    *passed = true;
    if (!sl_made_keeps_part(o) && (long_enough(o) || manifest_is_long(r) || fills_a_slip(r)))
        return cut_part(o, line, err);
    return sl_part_pass(o, line, err);
}

sl_rc sl_offload_read(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct offload *o = job;
    bool passed = false;

    (void)item;
    while (!passed && !o->reader.walked) {
        struct sl_err why = { 0 };
        SL_TRY(sl_reporter_go_on(o->in->voice, err));
        if (fill(o, line, &passed, &why) != SL_OK)
            SL_TRY(sl_bad_file(o, &why, err));
    }
    sl_wipe_stack_deep(); /* of names and pieces: this thread may wait for a keeper now */
    if (!o->reader.walked)
        return SL_OK;
    sl_line_end(line);
    return sl_part_end(o, line, !sl_copies_grow(o), err);
}

sl_rc sl_reader_begin(struct offload *o, struct sl_err *err)
{
    struct reader *r = &o->reader;

    r->item = calloc(1, sizeof *r->item);
    r->line = calloc(1, sizeof *r->line);
    if (r->item == NULL || r->line == NULL)
        return sl_fail_memory(err);
    SL_TRY(sl_content_hash_new(&r->hash, err));
    SL_TRY(sl_sha256_new(&r->digest, err));
    SL_TRY(sl_manifest_writer_new(&r->manifest, err));
    SL_TRY(sl_card_walk_new(o->card, &r->walk, err));
    uint64_t most = sl_pack_content_bytes(o->in->vault->need) / 2;
    r->raw_max = most < sl_offload_manifest_bytes(o) ? (size_t)most : sl_offload_manifest_bytes(o);
    return SL_OK;
}

void sl_offload_close_card(struct offload *o)
{
    sl_reading_free(SL_TAKE(o->reader.reading));
    sl_card_walk_free(SL_TAKE(o->reader.walk));
    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        sl_second_free(SL_TAKE(o->seconds[i]));
    sl_card_free(SL_TAKE(o->card));
}

void sl_reader_clear(struct offload *o)
{
    struct reader *r = &o->reader;

    sl_hashing_end(o);
    sl_lists_stop(o);
    sl_table_clear(&o->link_targets);
    o->link_targets = (struct sl_table){ 0 };
    sl_reports_stop(o);
    sl_made_clear(o);
    sl_bad_clear(o);
    sl_reading_free(r->reading);
    sl_card_walk_free(r->walk);
    sl_content_hash_free(r->hash);
    sl_sha256_free(r->digest);
    sl_manifest_writer_free(r->manifest);
    if (r->item != NULL)
        sl_wipe(r->item, sizeof *r->item);
    if (r->line != NULL)
        sl_wipe(r->line, sizeof *r->line);
    free(r->item);
    free(r->line);
    *r = (struct reader){ 0 };
}
