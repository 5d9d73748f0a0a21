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

enum sl_glance_end {
    SL_GLANCE_LATE, /* the card was fully read before this clip was processed */
    SL_GLANCE_PICTURE,
    SL_GLANCE_SOUND,      /* audio only */
    SL_GLANCE_NO_PICTURE, /* metadata was read, but no picture could be decoded */
    SL_GLANCE_NO_ROOM,    /* no space for another thumbnail */
    SL_GLANCE_FOREIGN,    /* unknown format, by its first bytes; no program was started */
    SL_GLANCE_BROKEN,
    SL_GLANCE_HANGS,
    SL_GLANCE_UNREAD, /* it cannot be read from the card */
    SL_GLANCE_NO_CAGE,
    SL_GLANCE_ENDS
};

struct sl_glance {
    const char *path; /* path on the card */
    enum sl_glance_end end;
    struct sl_media_look look; /* zeroed if nothing is known */
    uint64_t picture_at;
    size_t picture_bytes;
};

struct sl_glanced {
    const struct sl_glance *at; /* sorted by path */
    size_t count;
    uint64_t beyond; /* clips omitted because of the memory limit */
    enum sl_cage_trouble cage;
};

struct sl_glances;

/* `in` and `card` must outlive *ret, which the caller owns. */
sl_rc sl_glances_new(const struct sl_offload_in *in, struct sl_card *card, struct sl_glances **ret,
                     struct sl_err *err);
void sl_glances_free(struct sl_glances *g); /* also stops running work */
SL_OWNED(glances)

/* Call this for each item of the walk that precedes the read. */
void sl_glances_see(struct sl_glances *g, const struct sl_card_item *item);
/* Call this after the walk. Starts the work unless it has already started. Sets *any if the card
 * has clips. */
sl_rc sl_glances_begin(struct sl_glances *g, bool *any, struct sl_err *err);
/* Returns the approximate memory use, in bytes, once the work has started. `g` may be NULL. */
size_t sl_glances_memory(const struct sl_glances *g);
/* Stops all further reads from the card. Call this when the card has unreadable areas. */
void sl_glances_spare_card(struct sl_glances *g);
/* Call this when the card has been read. The calling thread helps with the remaining clips for a
 * short time, or until all are done if the user asked for that. Afterwards no program is running
 * and the results do not change. */
void sl_glances_end(struct sl_glances *g);

/* The following functions may be called only after sl_glances_end(). */
struct sl_glanced sl_glances_all(const struct sl_glances *g);
/* NULL if not found */
const struct sl_glance *sl_glances_find(const struct sl_glances *g, const char *path);
sl_rc sl_glances_picture(const struct sl_glances *g, const struct sl_glance *of,
                         uint8_t ret[SL_STILL_BYTES_MAX], struct sl_err *err);
