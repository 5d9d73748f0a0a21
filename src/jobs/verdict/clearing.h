/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether a card may be cleared (overwritten with zeros). This is stricter than "safe to
 * format": declarations by the user do not count, and any doubt means no. The caller fills one
 * struct with facts, and one function decides. No I/O. The numbered conditions are in
 * docs/crew/clearing.md.
 */
#pragma once

#include <safelight.h>

/* Reasons for refusing to clear a card, in the order in which they are checked. */
enum sl_clear_no {
    SL_CLEAR_MAY,
    SL_CLEAR_COMPUTER,
    SL_CLEAR_SYSTEM,
    SL_CLEAR_PROTECTED,
    SL_CLEAR_PART,
    SL_CLEAR_ASTRAY,
    SL_CLEAR_OURS,
    SL_CLEAR_EMPTY,
    SL_CLEAR_NO_CARD,
    SL_CLEAR_UNSAFE,
    SL_CLEAR_YOUR_WORD,
    SL_CLEAR_TOO_FEW,
    SL_CLEAR_CHANGED,
    SL_CLEAR_UNASKED,
    SL_CLEAR_NOS,
};

/* A zeroed struct means that nothing is known, so clearing is refused. */
struct sl_clear_facts {
    /* Facts about the card and its device. */
    bool comes_out; /* removable, and mounted once, where removable media are mounted */
    bool fits;      /* FAT or exFAT, mounted by the kernel's driver */
    bool writable;  /* mounted read-write */
    bool whole;     /* the root of the only partition, with only files and folders in it */
    bool accounted; /* files account for the used space, except for less than a clip would need */
    bool nobodys;   /* it holds no key, no encrypted file and no keeper's folder */
    bool of_camera; /* written by a camera or recorder, with no large foreign files */
    uint64_t files; /* not counting files left by an earlier clearing */
    bool marked;    /* an earlier clearing was started and not finished */
    /* What this run knows about the footage. Not used for a card without files. */
    const struct sl_verdict *said; /* the verdict given with the card in the reader; NULL if none */
    /* the verdict after asking the keepers again; NULL if not asked */
    const struct sl_verdict *again;
    bool deleted; /* the user declared missing clips with --deleted */
    bool same;    /* it is the card that was read, and is unchanged */
    bool yes;     /* the user confirmed clearing this card */
};

/* Checks only the facts about the card. Returns SL_CLEAR_MAY, or a reason that no offload would
 * change. */
enum sl_clear_no sl_clear_judge_card(const struct sl_clear_facts *f);
/* Checks all conditions. This is the only function that permits clearing (SL_CLEAR_MAY). */
enum sl_clear_no sl_clear_judge(const struct sl_clear_facts *f);

const char *sl_clear_word(enum sl_clear_no no);  /* stable reason code */
const char *sl_clear_words(enum sl_clear_no no); /* translated explanation and advice */
