/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a tree against all checksum manifests in it, while the caller reads each file once. These
 * are standalone *.mhl files and ASC MHL histories. A history is an "ascmhl" folder with numbered
 * manifests (its generations) and a chain file that lists them; histories may be nested. The calls
 * are, in order:
 *
 *     a walk whose items go to sl_mhl_locations_add_if_manifest(): finds the manifests, reads no
 *     content
 *     sl_mhl_check_new()
 *     a walk in the order of card/card.h, for each item
 *         sl_mhl_check_enter_folder(), or
 *         sl_mhl_check_begin_file_get_hash_kinds(), read the file with those hashes,
 *         sl_mhl_check_file()
 *     sl_mhl_check_finish()
 *
 * A path belongs to the nearest history above it; if that history does not list it, the histories
 * further up are searched. Each finding is counted and passed to a callback at once, and no finding
 * stops the check. Time is linear in the number of files and records. Data that grows with them is
 * spilled to a temporary file if the pager of `locations` has one. It takes up to
 * SL_MHL_INDEX_BYTES_MAX for each open history (those from the root down to the current folder),
 * and as much again for the files on the card, so that missing files can be found by content.
 */
#pragma once

#include "card/card.h"
#include "card/digests.h"
#include "mhl/hash_table.h"
#include "mhl/ignore.h"
#include "mhl/manifest.h"

enum sl_mhl_finding {
    /* findings about files */
    SL_MHL_ALTERED,
    SL_MHL_MISSING,
    SL_MHL_MOVED,      /* absent, but the same content is elsewhere on the card */
    SL_MHL_REWRITTEN,  /* a camera's index that matches one manifest, but not another */
    SL_MHL_NEW,        /* not listed in any manifest */
    SL_MHL_UNCOMPARED, /* listed, but could not be compared with any hash */
    SL_MHL_UNHASHED,   /* listed, but no manifest has a hash of it */
    /* its hash differs with no finding inside it: a record was removed, or a folder added */
    SL_MHL_FOLDER_ALTERED,
    /* findings about histories: `path` is the chain file or the manifest */
    SL_MHL_CHAIN_MISSING,
    SL_MHL_CHAIN_BROKEN,
    SL_MHL_CHAIN_GAP,       /* a generation number is skipped or out of order */
    SL_MHL_CHAIN_DUPLICATE, /* a number or a manifest appears twice */
    SL_MHL_CHAIN_SHORT,     /* it does not extend the chain whose head is known */
    SL_MHL_MANIFEST_MISSING,
    SL_MHL_MANIFEST_CHANGED,   /* its C4 differs from that in the chain or a parent history */
    SL_MHL_MANIFEST_UNCHAINED, /* present, but not in any chain */
    SL_MHL_MANIFEST_BROKEN,    /* malformed, or too large */
    SL_MHL_PATH_UNSAFE,        /* a manifest lists a path outside its folder */
    SL_MHL_FINDING_COUNT,
};

/* Receives one finding. `path` is relative to the card and may contain any bytes. `detail` is a
 * translated explanation, or "". Both are valid only during the call. A failure ends the check with
 * that error. */
typedef sl_rc sl_mhl_finding_fn(void *ctx, enum sl_mhl_finding finding, struct sl_view path,
                                const char *detail, struct sl_err *err);
/* Returns a translated description of a finding, for "'%s': %s". */
const char *sl_mhl_finding_text(enum sl_mhl_finding finding);
/* Returns the stable, untranslated code of a finding: "altered", "chain-gap" and so on. */
const char *sl_mhl_finding_name(enum sl_mhl_finding finding);
bool sl_mhl_finding_is_about_file(enum sl_mhl_finding finding);

/* ---- locations of manifests ---- */

struct sl_mhl_location { /* one manifest, or the "ascmhl" folder itself */
    size_t path_offset, root_offset;
    uint32_t path_bytes, root_bytes; /* an empty root means the card's root */
    bool standalone;                 /* not in an ascmhl folder */
};
struct sl_mhl_locations {
    struct sl_buf bytes;
    struct sl_mhl_location *at;
    size_t count, capacity;
    struct sl_mhl_hash_table names; /* all paths that contain a backslash or non-ASCII bytes */
    struct sl_pager *pager;
    bool sorted;
};
#define SL_MHL_LOCATIONS_BYTES_MAX ((size_t)32 << 20)
/* Returns an empty set of locations. `pager` must outlive it, and is also used by the check. */
struct sl_mhl_locations sl_mhl_locations_make_empty(struct sl_pager *pager);
void sl_mhl_locations_clear(struct sl_mhl_locations *locations);
/* Call this for every item of the walk. Only manifests, their folders and the paths in `names` use
 * memory. */
sl_rc sl_mhl_locations_add_if_manifest(struct sl_mhl_locations *locations,
                                       const struct sl_card_item *item, struct sl_err *err);
/* Walks the whole card to find the manifests, skipping folders that cannot be read. `totals` (may
 * be NULL) receives the card's totals. */
sl_rc sl_mhl_locations_scan_card(struct sl_card *card, struct sl_mhl_locations *ret,
                                 struct sl_card_totals *totals, struct sl_err *err);

/* ---- the check ---- */

enum sl_mhl_file_result {
    SL_MHL_FILE_IGNORED, /* ignored by a pattern, itself a manifest, or there is no history */
    SL_MHL_FILE_MATCHES, /* every hash that could be compared matches */
    SL_MHL_FILE_EXISTS,  /* the manifest requires only that it exists */
    SL_MHL_FILE_ALTERED,
    SL_MHL_FILE_REWRITTEN,
    SL_MHL_FILE_NEW,
    SL_MHL_FILE_UNCOMPARED,
    SL_MHL_FILE_UNHASHED, /* listed without a hash, and not as an existence-only record */
};

/* Returns the action that a new generation records for a file with this result. A file that could
 * not be compared is "failed", not "original", because nothing shows that it is unchanged. */
enum sl_mhl_action sl_mhl_action_for_result(enum sl_mhl_file_result result);

struct sl_mhl_counts {
    /* numbers read; `standalone` counts *.mhl files outside ascmhl folders */
    uint64_t histories, standalone, generations;
    uint64_t matched, existed;
    uint64_t added_later; /* matching files that were first listed after generation 1 */
    /* Folders with hashes in a newest manifest: those that match, and those not compared because a
     * file in them had a finding or was read without that hash. */
    uint64_t folders_matched, folders_uncompared;
    uint64_t found[SL_MHL_FINDING_COUNT];
};

struct sl_mhl_check;
struct sl_mhl_check_args {
    struct sl_card *card;
    struct sl_mhl_locations *locations; /* must outlive the check, which sorts it */
    const struct sl_os *os;             /* source of random bytes */
    sl_mhl_finding_fn *on_finding;      /* may be NULL */
    void *ctx;
    /* The known head of the history in the card's root; head.generations is 0 if it is unknown. */
    struct sl_mhl_chain_head head;
    /* Called repeatedly while a file is read again to see whether it is a missing file under
     * another name. A failure ends the check. May be NULL. */
    sl_rc (*on_reread)(void *ctx, struct sl_view path, struct sl_err *err);
    sl_rc (*check_cancel)(void *ctx, struct sl_err *err); /* see struct sl_xml_parser */
    /* Set this if the caller reads every file anyway, so that extra hashes cost no extra
     * reading. */
    bool reads_all;
};
/* The caller owns *ret. */
sl_rc sl_mhl_check_new(const struct sl_mhl_check_args *args, struct sl_mhl_check **ret,
                       struct sl_err *err);
void sl_mhl_check_free(struct sl_mhl_check *c);
SL_OWNED(mhl_check)

/* Call this for each folder, "." first. Finishes the histories that the walk has left, and reads
 * one that starts here. Returns SL_E_SYSTEM, or SL_E_BROKEN (a manifest changed while it was read),
 * only for problems with the card, the pager or the XML parser. A bad manifest is a finding. */
sl_rc sl_mhl_check_enter_folder(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);

/* Call this for a folder that the walk cannot enter. Files listed inside it are reported as not
 * compared, instead of missing. */
sl_rc sl_mhl_check_note_unreadable_folder(struct sl_mhl_check *c, struct sl_view path,
                                          struct sl_err *err);

/* Returns the hashes (SL_HASH_BIT mask) to compute for this file, or 0 if there is nothing to
 * compare with. */
sl_rc sl_mhl_check_begin_file_get_hash_kinds(struct sl_mhl_check *c, struct sl_view path,
                                             unsigned *ret, struct sl_err *err);
/* Checks a file that has been read. `d` may hold more digests than requested, or fewer if
 * necessary; absent ones are not compared. */
sl_rc sl_mhl_check_file(struct sl_mhl_check *c, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, enum sl_mhl_file_result *result,
                        struct sl_err *err);
/* Call this after the last item. Reports the missing files. */
sl_rc sl_mhl_check_finish(struct sl_mhl_check *c, struct sl_err *err);

const struct sl_mhl_counts *sl_mhl_check_get_counts(const struct sl_mhl_check *c);
/* Returns whether the check passed: there was at least one manifest, and no finding other than
 * SL_MHL_NEW, SL_MHL_MOVED and SL_MHL_REWRITTEN. */
bool sl_mhl_check_has_passed(const struct sl_mhl_check *c);
/* Returns the number of lookups and key comparisons in all indexes. */
uint64_t sl_mhl_check_hash_table_probe_count(const struct sl_mhl_check *c);

/* Gets the history whose folder is exactly `root`, as named by the walk: its chain, its ignore
 * patterns, and whether its chain and manifests are intact (only then may it be extended). Returns
 * false if there is no such history with a chain. The result is valid only while the walk is inside
 * that folder. */
struct sl_mhl_history_view {
    const struct sl_mhl_chain *chain;
    const struct sl_mhl_ignore *ignore;
    bool intact;
};
bool sl_mhl_check_get_history(const struct sl_mhl_check *c, struct sl_view root,
                              struct sl_mhl_history_view *ret);
