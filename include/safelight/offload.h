/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Backs up cards, and discards unfinished backups.
 */
#ifndef SAFELIGHT_OFFLOAD_H
#define SAFELIGHT_OFFLOAD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/clear.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/progress.h>
#include <safelight/rotation.h>
#include <safelight/send.h>
#include <safelight/shrink.h>
#include <safelight/unplug.h>
#include <safelight/verdict.h>

/* Options for the roll's generation in the ASC MHL history (docs/reference/mhl.md). It names no
 * person, place or machine unless asked to: NULL members are omitted. */
struct sl_mhl_options {
    bool c4; /* write C4 hashes as well as xxh128 */
    const char *hostname, *author, *location, *comment;
};

/* Options for the roll's report (docs/reference/report.md). The report is always stored at the
 * keepers. It names the machine and the card's location only if they are given here: NULL members
 * are omitted. */
struct sl_report_options {
    const char *dir;         /* folder for a local copy, which includes the verdict; NULL: none */
    const char *host, *from; /* the machine's name; the card's location */
    bool pictures;           /* the local copy includes pictures, as the stored report does */
    bool all_clips;          /* wait until every clip has been inspected, however long that takes */
};

/* Reports that card number `which` of a queue has an unfinished offload on this machine, under the
 * name `roll`. To resume that offload, the callback may change the card's roll name in the queue to
 * `roll`. */
typedef sl_rc sl_queue_begun(void *ctx, size_t which, const char *roll, struct sl_err *err);

struct sl_offload {
    struct sl_key_location at;
    const char *locker;         /* NULL: the only one */
    const char *const *without; /* keepers that the user chose to leave out of this run */
    size_t without_count;
    const char *const *leave_out; /* unreadable files and folders of the card to skip */
    size_t leave_out_count;
    /* clips that the card's own lists name but that were deleted on purpose */
    const char *const *deleted;
    size_t deleted_count;
    struct sl_mhl_options mhl;
    struct sl_report_options report;
    bool send_all; /* also upload files that earlier rolls already hold */
    bool dry_run;
    bool one_thread; /* no threads, fixed order (tests, simulator) */
    bool clear;      /* overwrite the card with zeros as soon as its footage is safe */
    /* With `clear`, this asks for confirmation before anything starts, and NULL means yes. Without
     * `clear`, it offers clearing at the end if there is a single card that can be cleared, and
     * NULL means no offer. */
    sl_clear_ask *clear_ask;
    void *clear_ctx;
    bool no_proxy_roll;    /* make no separate roll of proxy clips (rehearsal, tests) */
    bool proxies;          /* create missing proxy clips once the card is stored */
    sl_queue_begun *begun; /* called before anything starts; may be NULL */
    bool remember;         /* remember safe rolls until sl_offload_done() */
    /* the user's own folder: a folder inside it counts as a card only if a camera wrote it; NULL:
     * every folder counts as a card */
    const char *person;
    /* If set, this is a guided offload. It starts with one card, and excludes `clear` and
     * `proxies`. */
    sl_unplug_ask *unplug;
    void *unplug_ctx;
    /* Receives what the verdict takes from the user, before that verdict is given. May be NULL. */
    struct sl_unplugged *unplugged;
    /* Receives a card's slow devices, before its verdict is given. May be NULL. */
    struct sl_slow_devices *slow;
    /* Filled before each card's verdict is reported (rotation.h). May be NULL. */
    struct sl_rotation *rotation;
    /* Asked, with `unplug_ctx`, if only a guided offload can make the card safe, as with NTFS disks
     * on Linux. After a yes it takes the place of `unplug`. */
    sl_unplug_ask *unplug_offer;
    /* After the verdicts, make small proxies. It excludes `clear`. */
    bool shrink;
    struct sl_shrink *shrunk; /* `shrink` needs one for each card (shrink.h) */
    /* If set, a guided offload takes further cards, and reports the verdicts in the order in which
     * the cards return. It gets the queue's `ctx`. `shrunk` must then have SL_UNPLUG_CARDS_MAX
     * elements. */
    sl_card_notify *more_cards;
    bool one_card; /* `more_cards` gets its events, but no further card is taken */
    /* If set, a guided offload updates the connected disks after its last verdict, and stores the
     * result here (send.h). `rotation` is then filled once more. */
    struct sl_offload_update *update;
    /* empty or missing clips, or their folders, that the user does not need (SAFE-36) */
    const char *const *not_needed;
    size_t not_needed_count;
    bool anyway; /* copy the cards although the locker's key may be stolen (NOTICE-4) */
};

struct sl_offload_forget {
    struct sl_key_location at;
    const char *roll;    /* NULL, only with `time`: any name */
    const int64_t *time; /* one of `unfinished_times` of struct sl_status; NULL: any time */
    bool dry_run;
};
/* Discard this machine's state for the unfinished offloads with that name and time, which will not
 * be resumed. The card is not needed. *dropped is their number. SL_E_MISSING: there is none. */
sl_rc sl_offload_forget(struct sl *sl, const struct sl_offload_forget *job, unsigned *dropped,
                        struct sl_err *err);

/* An item in a queue of cards, which are offloaded one after another with one passphrase. */
struct sl_queued {
    const char *card, *roll;
};
/* Called as soon as each card is finished. Its outcome is SL_OK if it is safe to format, and
 * SL_E_UNSAFE if everything possible was done and the verdict says what is missing. *verdict is
 * complete in both cases, and filled as far as possible after other errors. Also called for cards
 * that were not started because of a request to stop. */
typedef sl_rc sl_queue_each(void *ctx, const struct sl_queued *which,
                            const struct sl_verdict *verdict, const struct sl_err *outcome,
                            struct sl_err *err);
/* Offload a queue of cards. If a card or a roll name appears twice, this returns SL_E_USAGE before
 * anything starts. A card that fails does not stop the others. SL_OK: all are safe to format.
 * Otherwise the most serious outcome is returned, in this order: SL_E_CANCELLED, BROKEN, REFUSED,
 * SYSTEM, MISSING, USAGE, RETRY, UNSAFE. */
sl_rc sl_offload_cards(struct sl *sl, const struct sl_offload *job, const struct sl_queued *cards,
                       size_t count, sl_queue_each *each, void *ctx, struct sl_err *err);
/* Call this once the verdicts have been delivered, to discard the state that `remember` kept. If
 * the program is killed before that, the same offload resumes, uploads nothing twice, and repeats
 * the verdicts. This cannot fail: leftover state only makes the next run examine that card again.
 * After a queue ends with SL_E_CANCELLED, the same queue still uploads nothing twice, until another
 * offload is done. */
void sl_offload_done(struct sl *sl);

#endif
