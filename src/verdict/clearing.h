/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May this card be cleared: may every byte of it be written over? That takes more than "safe to
 * format", for no word of a person's counts here, and whatever is in doubt stays. Whoever asks
 * fills one struct with what it knows, and one function says yes. No I/O. The conditions have
 * numbers: docs/crew/clearing.md.
 */
#pragma once

#include <safelight.h>

/* Why not; in the order in which it is asked. */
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

/* All zero: nothing is known, and nothing may be cleared. */
struct sl_clear_facts {
    /* What the card and its disk say. */
    bool comes_out; /* it was made to be taken out, and is mounted where such things are, once */
    bool fits;      /* FAT or exFAT, by the kernel's own driver */
    bool writable;  /* mounted so */
    bool whole;     /* its top folder, the only partition; all in it are files and folders */
    bool accounted; /* what is in use belongs to these, as far as a clip would need room */
    bool nobodys;   /* no key, nothing sealed, no keeper's folder lies there */
    bool of_camera; /* a camera or recorder wrote it, and nobody else put anything large there */
    uint64_t files; /* but for what an earlier clearing left: */
    bool marked;    /* that was begun and not ended */
    /* What this run knows of the film. Of a card without files there is nothing to know. */
    const struct sl_verdict *said;  /* with the card in the reader; NULL: nothing */
    const struct sl_verdict *again; /* after keepers were asked once more; NULL: they were not */
    bool deleted;                   /* --deleted: that a clip is gone is no damage, by that word */
    bool same;                      /* the card, as it was when it was read */
    bool yes;                       /* a person's, to this card */
};

/* What the card says by itself: SL_CLEAR_MAY, or what no offload would change. */
enum sl_clear_no sl_clear_judge_card(const struct sl_clear_facts *f);
/* The only place that says yes (SL_CLEAR_MAY). */
enum sl_clear_no sl_clear_judge(const struct sl_clear_facts *f);

const char *sl_clear_word(enum sl_clear_no no);  /* stable, for machines */
const char *sl_clear_words(enum sl_clear_no no); /* what is wrong, and what to do; translated */
