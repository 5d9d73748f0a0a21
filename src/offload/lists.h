/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The film trade's lists of hashes (ASC MHL, classic MHL) during an offload, in the one reading
 * that there is: the card is held against those that lie on it, and a generation of our own is
 * written of it. Reading and going on after a kill tell the same things here, so what comes of them
 * does not depend on where a run was killed. A card without lists costs no hash more.
 */
#pragma once

#include "card/card.h"
#include "card/content_hash.h"
#include "card/digests.h"
#include "mhl/check.h"
#include "mhl/write.h"
#include "offload/made.h"
#include "verdict/verdict.h"

#define SL_LISTS_SHOWN 5u /* findings in words; the others are counted */

struct lists {
    struct sl_pager pager;
    /* What one walk has seen, before anything is read. */
    struct sl_mhl_places places;
    struct sl_err seeing; /* rc: what kept the places from being noted */
    uint64_t bytes;       /* of all lists on the card */
    int64_t newest_s;     /* when the newest of them was written */
    bool has_history;     /* a folder ascmhl of the card itself */
    bool in_the_way;      /* a file of that name */
    char chain_path[24];  /* "ascmhl/ascmhl_chain.xml", as it is spelled there; "": none */
    /* Of the reading under way. */
    struct sl_mhl_check *check; /* NULL: there are no lists */
    struct sl_digest_set *hashes;
    unsigned running;        /* SL_HASH_BIT of those that run over the file at hand */
    struct sl_digests ended; /* of the file that was read last */
    struct sl_mhl_counts counts;
    const struct offload *of;    /* whose they are */
    uint64_t deleted, rewritten; /* findings that are excused, and are remarks */
    uint64_t differing;          /* findings that withhold the verdict */
    char shown[SL_LISTS_SHOWN][230];
    /* Our generation. */
    bool writes;
    struct sl_mhl_writer *writer; /* NULL: none is written */
    struct made *manifest, *chain;
    bool extends; /* the card's history: its chain file is replaced by a longer one */
    uint8_t chain_was[SL_SHA256_BYTES];
};

/* For the walk that comes before the reading. */
void sl_lists_see(struct offload *o, const struct sl_card_item *item);
/* The reading begins, from the card's first item (again, where the roll goes on). `writes`: with a
 * generation of our own. */
sl_rc sl_lists_begin(struct offload *o, bool writes, struct sl_err *err);
/* The reader's item is a folder; is a file, of which these bytes come next; was read whole. Items
 * that we made are passed over. */
sl_rc sl_lists_folder(struct offload *o, struct sl_err *err);
/* The reader's item is left out: what a system keeps for itself is not missing from a list. */
sl_rc sl_lists_closed(struct offload *o, struct sl_err *err);
sl_rc sl_lists_file(struct offload *o, struct sl_err *err);
void sl_lists_bytes(struct offload *o, struct sl_view bytes);
sl_rc sl_lists_file_ends(struct offload *o, const struct sl_content_digest *d, struct sl_err *err);
/* Whether the reader's item is the chain file that a longer one of ours replaces. */
bool sl_lists_replace(const struct offload *o);
/* The walk is over: what is missing is told, our generation is whole. */
sl_rc sl_lists_end(struct offload *o, struct sl_err *err);
/* Forget the reading; what the walk has seen stays. */
void sl_lists_stop(struct offload *o);

/* Whether what the person says was deleted (sl_offload_in) is indeed not there. */
sl_rc sl_excused_check(const struct offload *o, struct sl_err *err);
/* A missing file is one of those; the altered file that is being read is the camera's own, no clip,
 * and was written later than every list. */
bool sl_excused_deleted(const struct offload *o, struct sl_view path);
bool sl_excused_rewritten(const struct offload *o, struct sl_view path);
/* An interrupted clearing took it away. */
bool sl_excused_cleared(const struct offload *o, enum sl_mhl_finding what);

/* What they say, for the verdict; and in numbers. */
void sl_lists_tell(const struct offload *o, struct sl_facts *f);
struct sl_verdict_mhl sl_lists_numbers(const struct offload *o);
