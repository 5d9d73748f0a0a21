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
 * The caller must have called sl_clear_judge() (verdict/clearing.h) immediately before.
 */
#pragma once

#include "base/os.h"
#include "base/reporter.h"
#include "card/camera.h"
#include "crypto/derive.h"
#include "verdict/clearing.h"

struct sl_clear_in {
    const struct sl_os *os;
    const struct sl_reporter *voice;
    const char *card; /* the card's root folder */
    const char *roll; /* shown in the confirmation; NULL if there is none */
};

struct sl_clear_seen {             /* a snapshot of a card */
    struct sl_clear_facts facts;   /* only the facts about the card and its device */
    uint64_t medium;               /* from os->medium() */
    uint64_t bytes;                /* capacity */
    uint8_t walk[SL_SHA256_BYTES]; /* hash of names, sizes and times, from sl_card_walk_now() */
    char device[64];               /* "/dev/sdb1" */
    struct sl_maker_report maker;
};

/* Takes a snapshot of the card: walks it, and opens small files to check whether any is a key.
 * Writes nothing. */
sl_rc sl_clear_look(const struct sl_clear_in *in, struct sl_clear_seen *ret, struct sl_err *err);

/* The user's answer about clearing a card, with the snapshot taken just before the question. */
struct sl_clear_wish {
    enum sl_clear_no no; /* SL_CLEAR_MAY: confirmed, and the card itself qualifies */
    struct sl_clear_seen seen;
};
/* Asks the user whether to clear the card described by `seen`. If `ask` is NULL, the answer is
 * yes. */
sl_rc sl_clear_put(const struct sl_clear_in *in, const struct sl_clear_seen *seen, bool offered,
                   sl_clear_ask *ask, void *who, bool *yes, struct sl_err *err);

/* sl_clear_refuse() records why clearing was refused. sl_clear_failed() records an error; `begun`
 * says whether the card had already been modified. */
void sl_clear_refuse(struct sl_cleared *to, enum sl_clear_no no);
void sl_clear_failed(struct sl_cleared *to, bool begun, const struct sl_err *why);

/* Returns whether both snapshots are of the same card, with no change in between. */
bool sl_clear_is_same(const struct sl_clear_seen *one, const struct sl_clear_seen *other);

/* Clears the card if it still matches the snapshot `judged`. No process, including the caller, may
 * have a file on the card open, because the card is unmounted and mounted again at the same place.
 * Stops at the first error, because by then another card may be in the reader. If *begun is set
 * after a failure, footage may remain recoverable from the card until a later run succeeds. */
sl_rc sl_clear_run(const struct sl_clear_in *in, const struct sl_clear_seen *judged, bool *begun,
                   struct sl_err *err);
