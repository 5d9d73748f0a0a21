/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clears a card whose footage is safe: deletes its clips and overwrites their space and all free
 * space with zeros, so that no program can recover anything. This is the only module that writes to
 * a card or deletes from one.
 *
 * Each clip is deleted as a whole, by name, so every file that is still listed is intact. An
 * interrupted run therefore needs no saved state: the next offload reads what is left and decides
 * again. An empty marker file in the card's root identifies such a card until clearing finishes
 * (card/filler.c).
 *
 * The caller must have called sl_clear_check_all_conditions() (verdict/clearing.h) immediately
 * before.
 */
#pragma once

#include "base/os.h"
#include "base/reporter.h"
#include "card/camera.h"
#include "crypto/derive.h"
#include "verdict/clearing.h"

struct sl_clear_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    const char *card; /* the card's root folder */
    const char *roll; /* shown in the confirmation; NULL if there is none */
};

struct sl_clear_snapshot {       /* a snapshot of a card */
    struct sl_clear_facts facts; /* only the facts about the card and its device */
    uint64_t medium;             /* from os->medium() */
    uint64_t bytes;              /* capacity */
    /* hash of names, sizes and times, from sl_card_walk_get_summary() */
    uint8_t listing_hash[SL_SHA256_BYTES];
    char device[64]; /* "/dev/sdb1" */
    struct sl_camera_report camera;
};

/* Takes a snapshot of the card: walks it, and opens small files to check whether any is a key.
 * Writes nothing. */
sl_rc sl_clear_inspect_card(const struct sl_clear_args *args, struct sl_clear_snapshot *ret,
                            struct sl_err *err);

/* The user's answer about clearing a card, with the snapshot taken just before the question. */
struct sl_clear_consent {
    enum sl_clear_refusal refusal; /* SL_CLEAR_ALLOWED: confirmed, and the card itself qualifies */
    struct sl_clear_snapshot snapshot;
};
/* Asks the user whether to clear the card described by `snapshot`. If `ask` is NULL, the answer is
 * yes. */
sl_rc sl_clear_ask_user(const struct sl_clear_args *args, const struct sl_clear_snapshot *snapshot,
                        bool offered, sl_clear_ask *ask, void *ctx, bool *confirmed,
                        struct sl_err *err);

/* sl_clear_record_refusal() records why clearing was refused. sl_clear_record_failure() records an
 * error; `modified` says whether the card had already been changed. */
void sl_clear_record_refusal(struct sl_cleared *to, enum sl_clear_refusal refusal);
void sl_clear_record_failure(struct sl_cleared *to, bool modified, const struct sl_err *cause);

/* Returns whether both snapshots are of the same card, with no change in between. */
bool sl_clear_is_same_card(const struct sl_clear_snapshot *one,
                           const struct sl_clear_snapshot *other);

/* Clears the card if it still matches the snapshot `approved`. No process, including the caller,
 * may have a file on the card open, because the card is unmounted and mounted again, perhaps at
 * another place. Stops at the first error, because by then another card may be in the reader. If
 * *modified is set after a failure, footage may remain recoverable from the card until a later
 * run succeeds. */
sl_rc sl_clear_erase_card(const struct sl_clear_args *args,
                          const struct sl_clear_snapshot *approved, bool *modified,
                          struct sl_err *err);
