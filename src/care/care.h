/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the care key alone can do for a production: check that keepers hold what they should
 * (check.c), and give a keeper that was added what the others have (fill.c). No locker is ever
 * opened: session keys are care's, tags are deterministic, and any k slices make every other.
 */
#pragma once

#include "base/os.h"
#include "base/voice.h"
#include "home/home.h"
#include "journal/load.h"

struct sl_care_in {
    const struct sl_os *os;
    const struct sl_voice *voice;
    struct sl_home *home;
    const struct sl_vault *vault;
    struct sl_journal *journal;
    bool one_thread, low_memory;
    size_t beside;      /* bytes that the caller holds meanwhile: packs have that much less */
    const char *doubt;  /* why perhaps nobody can open a sealed locker; NULL or "": none is known */
    bool key_in_memory; /* this home is the only key, and is in memory (SAFE-23) */
    /* Keepers (by place) that lie in some card's folder, as it looks here and now; NULL: none. */
    uint32_t (*in_cards)(const struct sl_os *os, const struct sl_vault *v);
    uint32_t lacking; /* for sl_care_recall: keepers (by place) that do not list all of the roll */
    char (*again)
        [SL_ROLL_NAME_TEXT]; /* later rolls of the same card that are not safe: their names */
    size_t again_count;
};

/* Ask every keeper for proof of one roll of the journal (a believed one, or else it is not safe),
 * and judge. Writes nothing to any keeper. SL_OK: safe to format. SL_E_UNSAFE: ret->verdict says
 * what is missing. SL_E_BROKEN: something of it cannot be rebuilt from the keepers that answer.
 * *ret is filled in all three cases. */
sl_rc sl_care_check(const struct sl_care_in *in, const struct sl_roll *roll, struct sl_checked *ret,
                    struct sl_err *err);

/* The same without reading any pack: the verdict as it was spoken last, or is due by what keepers
 * have proved since, to this home or to the machine that offloaded. Each still has to prove every
 * entry now. It never says more than sl_care_check() would have when those proofs were given. */
sl_rc sl_care_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                     struct sl_checked *ret, struct sl_err *err);

/* The same for many rolls, one after another, and without asking any keeper: an entry counts where
 * a keeper lists it. The caller owns *ret; `in` outlives it. */
struct sl_glancing;
sl_rc sl_glancing_new(const struct sl_care_in *in, struct sl_glancing **ret, struct sl_err *err);
void sl_glancing_free(struct sl_glancing *g);
SL_OWNED(glancing)
struct sl_care_glanced {
    bool passed;         /* no order to format its card */
    bool kept;           /* it was no card, and nothing is missing */
    unsigned said_disks; /* see struct sl_verdict */
};
/* `lacking`: keepers (by place) that do not list all of it. */
sl_rc sl_care_glance(struct sl_glancing *g, const struct sl_roll *roll, uint32_t lacking,
                     struct sl_care_glanced *ret, struct sl_err *err);

/* Give keeper `place` of the vault its shard of every pack that a believed part names, and every
 * entry of known authors, sealed afresh. What it has already stays and is not sent again, so a run
 * that was killed goes on. Adds to *ret. SL_E_BROKEN: something could not be rebuilt, the rest was
 * given; SL_E_UNSAFE: everything was given, and not all of it is proved; else as the new keeper
 * fails. With `dry_run` nothing is sent and *ret says what would be. */
sl_rc sl_care_fill(const struct sl_care_in *in, size_t place, bool dry_run, struct sl_filled *ret,
                   struct sl_err *err);
