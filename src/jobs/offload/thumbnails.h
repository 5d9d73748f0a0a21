/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts metadata and a thumbnail from every clip on a card (media/preview.h), in a worker thread
 * while the card is being read. It is independent of rolls and reports; callers fetch the results
 * from here.
 *
 * A failure on a clip never fails the offload, and the offload waits only briefly for this work.
 * Thumbnails are kept in encrypted scratch space (home/scratch.h), never on a disk in plaintext.
 */
#pragma once

#include "card/card.h"
#include "media/preview.h"
#include "media/sandbox.h"
#include "offload/offload.h"

enum sl_thumbnail_result {
    SL_THUMBNAIL_LATE, /* the card was fully read before this clip was processed */
    SL_THUMBNAIL_OK,
    SL_THUMBNAIL_AUDIO_ONLY,
    SL_THUMBNAIL_NO_PICTURE,     /* metadata was read, but no picture could be decoded */
    SL_THUMBNAIL_NO_SPACE,       /* no space for another thumbnail */
    SL_THUMBNAIL_UNKNOWN_FORMAT, /* unknown format, by its first bytes; no program was started */
    SL_THUMBNAIL_BROKEN,
    SL_THUMBNAIL_TIMED_OUT,
    SL_THUMBNAIL_UNREADABLE, /* it cannot be read from the card */
    SL_THUMBNAIL_NO_SANDBOX,
    SL_THUMBNAIL_RESULT_COUNT
};

struct sl_thumbnail {
    const char *path; /* path on the card */
    enum sl_thumbnail_result result;
    struct sl_media_info info; /* zeroed if nothing is known */
    uint64_t picture_at;
    size_t picture_bytes;
};

struct sl_thumbnail_list {
    const struct sl_thumbnail *at; /* sorted by path */
    size_t count;
    uint64_t omitted; /* clips omitted because of the memory limit */
    enum sl_media_sandbox_status sandbox;
};

struct sl_thumbnails;

/* `args` and `card` must outlive *ret, which the caller owns. */
sl_rc sl_thumbnails_new(const struct sl_offload_args *args, struct sl_card *card,
                        struct sl_thumbnails **ret, struct sl_err *err);
void sl_thumbnails_free(struct sl_thumbnails *thumbs); /* also stops running work */
SL_OWNED(thumbnails)

/* Call this for each item of the walk that precedes the read. */
void sl_thumbnails_add_if_clip(struct sl_thumbnails *thumbs, const struct sl_card_item *item);
/* Call this after the walk. Starts the work unless it has already started, and reports whether the
 * card has clips. */
sl_rc sl_thumbnails_start(struct sl_thumbnails *thumbs, bool *has_clips, struct sl_err *err);
/* Returns the approximate memory use once the work has started. `thumbs` may be NULL. */
size_t sl_thumbnails_memory_bytes(const struct sl_thumbnails *thumbs);
/* Stops all further reads from the card. Call this when the card has unreadable areas. */
void sl_thumbnails_stop_reading_card(struct sl_thumbnails *thumbs);
/* Call this when the card has been read. The calling thread helps with the remaining clips for a
 * short time, or until all are done if the user asked for that. Afterwards no program is running
 * and the results do not change. */
void sl_thumbnails_finish_by_deadline(struct sl_thumbnails *thumbs);

/* The following functions may be called only after sl_thumbnails_finish_by_deadline(). */
struct sl_thumbnail_list sl_thumbnails_get_list(const struct sl_thumbnails *thumbs);
/* Returns NULL if there is no such clip. */
const struct sl_thumbnail *sl_thumbnails_find(const struct sl_thumbnails *thumbs, const char *path);
sl_rc sl_thumbnails_read_jpeg(const struct sl_thumbnails *thumbs, const struct sl_thumbnail *thumb,
                              uint8_t ret[SL_THUMBNAIL_BYTES_MAX], struct sl_err *err);
