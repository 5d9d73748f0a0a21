/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A glance at every clip of a card (media/glance.h), by a hand of its own while the card is read.
 * It knows nothing of rolls and reports: whoever wants the pictures takes them from here.
 *
 * Nothing that befalls a clip here fails an offload, and the offload waits for it only briefly.
 * Pictures lie in sealed scratch (home/scratch.h), never on a disk in the clear.
 */
#pragma once

#include "card/card.h"
#include "media/cage.h"
#include "media/glance.h"
#include "offload/offload.h"

enum sl_glance_end {
    SL_GLANCE_LATE, /* the card was read before its turn came */
    SL_GLANCE_PICTURE,
    SL_GLANCE_SOUND,      /* it has sound, and no film */
    SL_GLANCE_NO_PICTURE, /* it says what it is, and gives no picture */
    SL_GLANCE_NO_ROOM,    /* for one more picture */
    SL_GLANCE_FOREIGN,    /* by its first bytes: no program was started */
    SL_GLANCE_BROKEN,
    SL_GLANCE_HANGS,
    SL_GLANCE_UNREAD, /* the card does not give it */
    SL_GLANCE_NO_CAGE,
    SL_GLANCE_ENDS
};

struct sl_glance {
    const char *path; /* on the card */
    enum sl_glance_end end;
    struct sl_media_look look; /* all zero where nothing is known */
    uint64_t picture_at;
    size_t picture_bytes;
};

struct sl_glanced {
    const struct sl_glance *at; /* in the order of their paths */
    size_t count;
    uint64_t beyond; /* clips that are not among them: more than memory is given for */
    enum sl_cage_trouble cage;
};

struct sl_glances;

/* `in` and `card` outlive *ret, which the caller owns. */
sl_rc sl_glances_new(const struct sl_offload_in *in, struct sl_card *card, struct sl_glances **ret,
                     struct sl_err *err);
void sl_glances_free(struct sl_glances *g); /* ends what runs */
SL_OWNED(glances)

/* For the walk that comes before the reading. */
void sl_glances_see(struct sl_glances *g, const struct sl_card_item *item);
/* The walk is over: begin, unless that was done. *any: the card has clips. */
sl_rc sl_glances_begin(struct sl_glances *g, bool *any, struct sl_err *err);
/* About so many bytes it takes once it has begun; `g` may be NULL. */
size_t sl_glances_memory(const struct sl_glances *g);
/* The card has places that cannot be read: it is asked for nothing more. */
void sl_glances_spare_card(struct sl_glances *g);
/* The card is read: help with the rest for a moment; with all of it, where the person wants that.
 * Afterwards no program runs, and nothing changes. */
void sl_glances_end(struct sl_glances *g);

/* After the end: */
struct sl_glanced sl_glances_all(const struct sl_glances *g);
const struct sl_glance *sl_glances_find(const struct sl_glances *g, const char *path); /* or NULL */
sl_rc sl_glances_picture(const struct sl_glances *g, const struct sl_glance *of,
                         uint8_t ret[SL_STILL_BYTES_MAX], struct sl_err *err);
