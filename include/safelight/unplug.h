/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The steps of a guided offload, in which the user unplugs the cards and each disk, so that what is
 * read afterwards cannot come from a cache (docs/reference/guided-offload.md).
 */
#ifndef SAFELIGHT_UNPLUG_H
#define SAFELIGHT_UNPLUG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/err.h>

#define SL_UNPLUG_CARDS_MAX 24u /* in one guided offload */

enum sl_unplug_step {
    SL_UNPLUG_CONNECT,     /* `keepers` are missing. Yes: look again. No: leave them out */
    SL_UNPLUG_SOURCE,      /* is the folder the top of a card? */
    SL_UNPLUG_ONE_DRIVE,   /* did the card appear as one drive? */
    SL_UNPLUG_BEGIN,       /* start copying to `keepers`? */
    SL_UNPLUG_PULL_CARD,   /* eject the card and pull it out */
    SL_UNPLUG_PULL_DISK,   /* eject and pull the disk of any one of `keepers` */
    SL_UNPLUG_RETURN_DISK, /* plug in the disk of `keepers` again */
    SL_UNPLUG_RETURN_CARD, /* put in any card of `waiting`. No: skip `roll` */
    SL_UNPLUG_EJECT,       /* eject `keepers` once more, after the last write */
    SL_UNPLUG_OFFER,       /* only to `unplug_offer`: make this a guided offload? */
    SL_UNPLUG_NEXT_CARD,   /* put another card in. Yes: the answer names it. No: there is none */
    /* Only after SL_UNPLUG_GONE, once the disks are back: are the cards out, and was each disk's
     * cable pulled? No: the disks are unplugged again. */
    SL_UNPLUG_CLAIM,
};
struct sl_unplug_request {
    enum sl_unplug_step step;
    bool again; /* the user said yes to this step, but the program did not see it happen */
    bool card;  /* false: the source is a phone or a folder */
    const char *const *keepers;
    size_t keeper_count;
    unsigned need;                /* keepers needed to restore */
    uint64_t files, clips, bytes; /* of the card; 0 before it is listed */
    uint64_t bytes_each;          /* about so many go to each keeper */
    const char *roll;             /* of the card that the step is about; or "" */
    const char *const *waiting;   /* rolls whose cards were pulled, and have no verdict yet */
    size_t waiting_count;
    bool more;                    /* SL_UNPLUG_MORE is allowed */
    const struct sl_err *problem; /* why the last answer was refused; or NULL */
};
enum sl_unplug_reply {
    SL_UNPLUG_STOP,   /* give up */
    SL_UNPLUG_NO,     /* no, or skip this step */
    SL_UNPLUG_YES,    /* yes, or done */
    SL_UNPLUG_FOLDER, /* only to SL_UNPLUG_SOURCE: it is not a card, and will be called "kept" */
    SL_UNPLUG_MORE,   /* only to SL_UNPLUG_PULL_CARD: yes, and another card follows */
    /* To SL_UNPLUG_SOURCE or _PULL_CARD: it is a folder on this computer. It is read twice where it
     * is, and will be called "kept". */
    SL_UNPLUG_LOCAL,
    /* To SL_UNPLUG_PULL_CARD or _PULL_DISK: it has disappeared, but the user has not said that it
     * is pulled out. SL_UNPLUG_CLAIM asks that later. Another card may follow. */
    SL_UNPLUG_GONE,
};
enum sl_unplug_shrink { SL_UNPLUG_SHRINK_SAME, SL_UNPLUG_SHRINK_YES, SL_UNPLUG_SHRINK_NO };
struct sl_unplug_answer {
    enum sl_unplug_reply reply;
    char card[1024]; /* to SL_UNPLUG_RETURN_CARD and _NEXT_CARD: the card's path; "": the same */
    /* The remaining members answer SL_UNPLUG_NEXT_CARD. */
    char roll[256];
    char locker[256]; /* "": as for the previous card */
    enum sl_unplug_shrink shrink;
    bool clips_not_needed; /* the user needs none of this card's empty or missing clips */
};
/* Shows one step to the user and waits for the answer. A failure counts as SL_UNPLUG_STOP. */
typedef sl_rc sl_unplug_ask(void *ctx, const struct sl_unplug_request *request,
                            struct sl_unplug_answer *ret, struct sl_err *err);

/* What a verdict takes from the user. Only `clips_not_needed` applies outside a guided offload. It
 * comes beside the verdict, whose `declared_disks` is never 0 if `card` is set. */
struct sl_unplugged {
    bool card;      /* safe only if the user really pulled the card, and it is one drive */
    unsigned disks; /* ... and really pulled this many different disks */
    /* ... and this many disks are what the user declared (device=, primarycache=) */
    unsigned labelled_disks;
    bool copied; /* not safe, but the whole card was copied: only steps are missing */
    /* safe only if the user really does not need the card's empty or missing clips (SAFE-36) */
    bool clips_not_needed;
};

enum sl_card_event {
    /* The card will get a verdict. If it replaces its own failed attempt, `which` is repeated. */
    SL_CARD_ADDED,
    SL_CARD_RELEASED, /* its small proxies are done, so it is no longer in use */
};
struct sl_queued;
/* Reports on card number `which`, from 0, of a guided offload that takes further cards. `card` is
 * valid only during the call. */
typedef void sl_card_notify(void *ctx, enum sl_card_event event, size_t which,
                            const struct sl_queued *card);

#endif
