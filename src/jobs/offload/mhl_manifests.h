/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles checksum manifests (ASC MHL, classic MHL) during an offload, without an extra read:
 * checks the card against the manifests on it, and writes a new ASC MHL generation. A normal read
 * and a resumed one make the same calls, so the result does not depend on where a run was
 * interrupted. A card without manifests needs no extra hashes.
 */
#pragma once

#include "card/card.h"
#include "card/content_hash.h"
#include "card/digests.h"
#include "mhl/check.h"
#include "mhl/write.h"
#include "offload/generated_files.h"
#include "verdict/verdict.h"

#define SL_OFFLOAD_MHL_SHOWN 5u /* findings reported in full; the rest are counted */

struct offload_mhl {
    struct sl_pager pager;
    /* Collected by the walk before the card is read. */
    struct sl_mhl_locations locations;
    struct sl_err scan_error; /* the error, if collecting `locations` failed */
    uint64_t bytes;           /* total size of the manifests on the card */
    int64_t newest_s;         /* modification time of the newest manifest */
    bool has_new_clips;       /* a camera's file is in no manifest */
    /* altered index files that are older than the newest manifest, and the first messages */
    uint64_t older_indexes;
    struct sl_err older_shown[SL_OFFLOAD_MHL_SHOWN];
    bool has_history;       /* the card's root has an ascmhl folder */
    bool folder_name_taken; /* the card's root has a file named ascmhl */
    char chain_path[24];    /* "ascmhl/ascmhl_chain.xml" as spelled on the card; "" if absent */
    /* State of the current read. */
    struct sl_mhl_check *check;   /* NULL if the card has no manifests */
    struct sl_err parser_failure; /* why the check ended early, if it did */
    struct sl_digest_set *hashes;
    unsigned extra_hashes;          /* SL_HASH_BIT mask of the extra hashes for the current file */
    struct sl_digests last_digests; /* digests of the last file read */
    struct sl_mhl_counts counts;
    const struct offload *offload; /* the owning offload */
    uint64_t deleted, rewritten;   /* harmless findings, reported as remarks */
    uint64_t differing;            /* findings that prevent "safe to format" */
    struct sl_err shown[SL_OFFLOAD_MHL_SHOWN];
    /* The generation that this offload writes. */
    bool writes_generation;
    struct sl_mhl_writer *writer; /* NULL if none is written */
    struct generated_file *manifest, *chain;
    bool extends_history; /* it extends the card's history, whose chain file is replaced */
    uint8_t old_chain_hash[SL_SHA256_BYTES];
};

/* Call this for each item of the walk that precedes the read. */
void sl_offload_mhl_note_if_manifest(struct offload *o, const struct sl_card_item *item);
/* Call this when reading starts at the card's first item, also when a roll is resumed. If
 * `writes_generation` is set, a new generation is written. */
sl_rc sl_offload_mhl_begin(struct offload *o, bool writes_generation, struct sl_err *err);
/* Call sl_offload_mhl_visit_folder() for a folder. For a file, call
 * sl_offload_mhl_start_extra_hashes(), then sl_offload_mhl_update_extra_hashes() for each piece,
 * then sl_offload_mhl_visit_file(). Generated items are ignored. */
sl_rc sl_offload_mhl_visit_folder(struct offload *o, struct sl_err *err);
/* Call this when the current item is skipped, so that an operating system file is not reported as
 * missing from a manifest. */
sl_rc sl_offload_mhl_note_if_unreadable(struct offload *o, struct sl_err *err);
sl_rc sl_offload_mhl_start_extra_hashes(struct offload *o, struct sl_err *err);
void sl_offload_mhl_update_extra_hashes(struct offload *o, struct sl_view bytes);
sl_rc sl_offload_mhl_visit_file(struct offload *o, const struct sl_content_digest *d,
                                struct sl_err *err);
/* Returns whether the current item is the card's chain file, which our extended chain replaces. */
bool sl_offload_item_is_old_mhl_chain(const struct offload *o);
/* Returns whether the XML parser failed before a generation was begun. The card's chain file is
 * then not replaced, so such a run cannot share a roll with a normal one: the resume digests of its
 * parts have their first bit inverted. */
bool sl_offload_mhl_write_was_skipped(const struct offload *o);
/* Call this at the end of the walk. Reports missing files and completes the new generation. */
sl_rc sl_offload_mhl_finish(struct offload *o, struct sl_err *err);
/* Discards the state of the read, and keeps the results of the first walk. */
void sl_offload_mhl_reset(struct offload *o);
/* Call this when the card is not read again. The counts remain. */
void sl_offload_mhl_free_memory(struct offload *o);

/* Checks that the paths that the user declared as deleted (sl_offload_args) are really absent. */
sl_rc sl_offload_check_deleted_are_gone(const struct offload *o, struct sl_err *err);
/* sl_offload_mhl_is_declared_deleted() returns whether the user declared a missing file as deleted.
 * sl_offload_camera_rewrote_indexes() returns whether the camera itself changed the altered index
 * files (SAFE-31). That is known only when the whole card has been read. */
bool sl_offload_mhl_is_declared_deleted(const struct offload *o, struct sl_view path);
bool sl_offload_camera_rewrote_indexes(const struct offload *o);
/* Returns whether an interrupted clearing explains this finding. */
bool sl_offload_mhl_is_due_to_clearing(const struct offload *o, enum sl_mhl_finding finding);

/* Report the results of the check: as facts for the verdict, and as counts. */
void sl_offload_mhl_add_verdict_facts(const struct offload *o, struct sl_verdict_facts *f);
struct sl_verdict_mhl sl_offload_mhl_get_counts(const struct offload *o);
