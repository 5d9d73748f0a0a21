/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a card may be cleared (overwritten with zeros). This is stricter than "safe to
 * format": declarations by the user do not count, and any doubt means no. The caller fills one
 * struct with facts, and one function decides. No I/O. The numbered conditions are in
 * docs/reference/clearing.md.
 */
#pragma once

#include <safelight.h>

/* Reasons for refusing to clear a card, in the order in which they are checked. */
enum sl_clear_refusal {
    SL_CLEAR_ALLOWED,
    SL_CLEAR_NOT_REMOVABLE,
    SL_CLEAR_NOT_FAT,
    SL_CLEAR_WRITE_PROTECTED,
    SL_CLEAR_NOT_WHOLE_CARD,
    SL_CLEAR_UNACCOUNTED_DATA,
    SL_CLEAR_KEY_OR_KEEPER,
    SL_CLEAR_EMPTY,
    SL_CLEAR_NOT_FROM_CAMERA,
    SL_CLEAR_UNSAFE,
    SL_CLEAR_ONLY_DECLARED,
    SL_CLEAR_TOO_FEW_KEEPERS,
    SL_CLEAR_CHANGED,
    SL_CLEAR_UNCONFIRMED,
    SL_CLEAR_REFUSAL_COUNT,
};

/* A zeroed struct means that nothing is known, so clearing is refused. */
struct sl_clear_facts {
    /* Facts about the card and its device. */
    bool removable;  /* removable, and mounted once, where removable media are mounted */
    bool is_fat;     /* FAT or exFAT, mounted by the kernel's driver */
    bool writable;   /* mounted read-write */
    bool whole_card; /* the root of the only partition, with only files and folders in it */
    bool accounted;  /* files account for the used space, except for less than a clip would need */
    bool no_key_or_keeper; /* it holds no key, no encrypted file and no keeper's folder */
    bool from_camera;      /* written by a camera or recorder, with no large foreign files */
    uint64_t files;        /* not counting files left by an earlier clearing */
    bool marked;           /* an earlier clearing was started and not finished */
    /* What this run knows about the footage. Not used for a card without files. */
    /* the verdict given with the card in the reader; NULL if none */
    const struct sl_verdict *verdict;
    /* the verdict after asking the keepers again; NULL if not asked */
    const struct sl_verdict *recheck;
    bool deleted;   /* the user declared missing clips with --deleted */
    bool same_card; /* it is the card that was read, and is unchanged */
    bool confirmed; /* the user confirmed clearing this card */
};

/* Checks only the facts about the card. Returns SL_CLEAR_ALLOWED, or a reason that no offload would
 * change. */
enum sl_clear_refusal sl_clear_check_card_conditions(const struct sl_clear_facts *f);
/* Checks all conditions. This is the only function that permits clearing (SL_CLEAR_ALLOWED). */
enum sl_clear_refusal sl_clear_check_all_conditions(const struct sl_clear_facts *f);

const char *sl_clear_refusal_code(enum sl_clear_refusal refusal); /* stable reason code */
/* Returns the translated explanation and advice. */
const char *sl_clear_refusal_message(enum sl_clear_refusal refusal);
/* Fails with the refusal's message, kind and reason code. */
sl_rc sl_clear_fail_refused(struct sl_err *err, sl_rc rc, enum sl_clear_refusal refusal);
