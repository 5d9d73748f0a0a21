/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Structures shared within the MHL module: a loaded history (or the standalone manifests of one
 * folder), and the reporting of findings. Used only by this module and its tests.
 */
#pragma once

#include "mhl/check.h"
#include "mhl/index.h"
#include "mhl/write_internal.h"

struct sl_mhl_finding_sink { /* the destination of findings */
    sl_mhl_finding_fn *on_finding;
    void *ctx;
    const struct sl_pager *pager; /* the indexes' pager: nothing is reported after it has failed */
    struct sl_mhl_counts counts;
};
sl_rc sl_mhl_report_finding(struct sl_mhl_finding_sink *findings, enum sl_mhl_finding finding,
                            struct sl_view path, const char *detail, struct sl_err *err);

struct sl_mhl_history {
    struct sl_buf root; /* its folder, relative to the card; "" for the root */
    struct sl_mhl_chain chain;
    /* indexes of files; of the chain's manifests, by name; of nested histories' manifests, by
     * path */
    struct sl_mhl_index files, manifest_names, references;
    struct sl_mhl_index folder_renames; /* renamed folders, by old name */
    /* the two folder hashes, from the newest manifest in the ascmhl folder */
    struct sl_mhl_index contents, structures;
    unsigned folder_hashes; /* SL_HASH_BIT mask of the folder hashes */
    uint32_t generations;   /* number of manifests read from the ascmhl folder */
    struct sl_mhl_ignore ignore;
    bool has_chain, intact;
    /* reported: all findings have been reported. folders_differ: a finding concerns a folder, and a
     * new generation would hide it. */
    bool reported, folders_differ;
    bool ahead_of_parent; /* it has a generation that the parent history does not refer to */
};

/* The context for sl_mhl_history_load(), which reads the chain, the manifests and the
 * standalone manifests at `root`. Findings go to `findings`. The caller owns *ret. */
struct sl_mhl_check_env {
    struct sl_card *card;
    const struct sl_os *os;
    struct sl_mhl_locations *locations;
    struct sl_pager *pager;
    struct sl_mhl_chain_head head;
    struct sl_digest_set *hashes;
    struct sl_xml_parser *xml;
    uint8_t key[SL_SIPHASH_KEY_BYTES];
    sl_rc (*on_reread)(void *ctx, struct sl_view path, struct sl_err *err); /* see check.h */
    void *ctx;
    struct sl_mhl_history **parents; /* the open histories, from the root down */
    size_t parent_count;
};
sl_rc sl_mhl_history_load(const struct sl_mhl_check_env *env, struct sl_view root,
                          struct sl_mhl_finding_sink *findings, struct sl_mhl_history **ret,
                          struct sl_err *err);
void sl_mhl_history_free(struct sl_mhl_history *h);

/* The base folder of a classic manifest's paths, if they are not relative to its own folder. */
struct sl_mhl_base_folder {
    /* the base folder's name; empty if paths are relative to the manifest's folder */
    struct sl_buf folder;
    /* true: paths begin with the name of the manifest's own folder; false: the base folder is next
     * to the manifest */
    bool is_path_prefix;
};
/* Finds the base folder and fills *ret. Chooses none if no folder fits, or if several fit and none
 * is named like the manifest. `needs_decoding` says whether to call
 * sl_mhl_manifest_allow_non_utf8(). */
sl_rc sl_mhl_find_base_folder(const struct sl_mhl_check_env *env, struct sl_view manifest, int fd,
                              bool needs_decoding, struct sl_mhl_base_folder *ret,
                              struct sl_err *err);
/* Converts a path from the manifest to one relative to the manifest's own folder. */
sl_rc sl_mhl_rebase_path(const struct sl_mhl_base_folder *base, struct sl_view path,
                         struct sl_buf *ret, struct sl_err *err);
SL_OWNED(mhl_history)

/* Assigns each classic manifest whose paths go upwards ("../Clips/a.mov") to the folder that these
 * paths lead up to. */
sl_rc sl_mhl_raise_roots_for_dot_dot_paths(const struct sl_mhl_check_env *env,
                                           struct sl_mhl_locations *locations, struct sl_err *err);
/* Resolves a path from a manifest that is in `manifest_dir`. That folder and the result are
 * relative to the history's folder. A path that leaves the history's folder still begins with
 * "..". */
sl_rc sl_mhl_resolve_dot_dot_path(struct sl_view manifest_dir, struct sl_view path,
                                  struct sl_buf *ret, struct sl_err *err);

/* ---- finding missing files by content (moved.c) ---- */

struct sl_mhl_moved {
    struct sl_external_sort present; /* files on the card */
    size_t present_bytes;
    struct sl_paged missing; /* listed files that are missing, in the order of discovery */
    size_t missing_count, missing_bytes;
    struct sl_mhl_hash_table lookup; /* sizes and content ids of the missing files */
};
struct sl_mhl_moved sl_mhl_moved_new(const struct sl_mhl_check_env *env);
void sl_mhl_moved_clear(struct sl_mhl_moved *m);
/* Records a file that was read. `d` may be empty. */
sl_rc sl_mhl_moved_add_present(struct sl_mhl_moved *m, struct sl_view path, uint64_t size,
                               const struct sl_digests *d, struct sl_err *err);
/* Records a missing file. Sets *ret to false if there is no space for it; the caller then reports
 * it at once. */
sl_rc sl_mhl_moved_add_missing(struct sl_mhl_moved *m, struct sl_view path,
                               const struct sl_mhl_content_id *content_id, bool *ret,
                               struct sl_err *err);
/* Call this after the walk. Reports each recorded missing file as moved or missing. */
sl_rc sl_mhl_moved_resolve(struct sl_mhl_moved *m, const struct sl_mhl_check_env *env,
                           struct sl_mhl_finding_sink *findings, struct sl_err *err);

struct sl_mhl_check {
    struct sl_mhl_check_env env;
    struct sl_xml_parser xml;
    struct sl_mhl_finding_sink findings;
    struct sl_mhl_history **histories;
    size_t count, capacity;
    /* the folders that the walk is inside, with their children's hashes */
    struct sl_mhl_folders folders;
    struct sl_buf path;             /* path of the deepest open folder */
    struct sl_mhl_index unreadable; /* unreadable folders, relative to the card */
    struct sl_mhl_moved moved;
    bool reads_all;
    uint64_t probes; /* the probes of indexes that are already freed */
};

/* Reports all remaining findings of the histories that the walk leaves on reaching `next_path`
 * (empty at the end of the walk). They stay open until the next sl_mhl_check_enter_folder() or
 * similar call. */
sl_rc sl_mhl_check_report_finished_folders(struct sl_mhl_check *c, struct sl_view next_path,
                                           struct sl_err *err);

/* Returns the open history whose folder is exactly `root`, or NULL. */
struct sl_mhl_history *sl_mhl_find_open_history(const struct sl_mhl_check *c, struct sl_view root);

/* ---- folder hashes (folder_compare.c) ---- */

/* Closes the folders that do not contain `next_path`, and compares them with the histories that
 * list them. */
sl_rc sl_mhl_folders_finish_outside(struct sl_mhl_check *c, struct sl_view next_path,
                                    struct sl_err *err);
/* Enters a folder. Its history, if it has one, must already be open. */
sl_rc sl_mhl_folders_enter(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* Adds a file and its check result to the current folder. */
sl_rc sl_mhl_folders_add_file_to_hash(struct sl_mhl_check *c, struct sl_view path,
                                      const struct sl_digests *d, enum sl_mhl_file_result result,
                                      struct sl_err *err);
/* Records an unreadable folder, which makes the hashes of its parent folders meaningless. */
sl_rc sl_mhl_folders_add_unreadable(struct sl_mhl_check *c, struct sl_view path,
                                    struct sl_err *err);
/* Records that `path` in `h` was reported as missing, which explains a hash mismatch in all its
 * parent folders. */
void sl_mhl_folders_mute_parent_findings(struct sl_mhl_history *h, struct sl_view path);
/* Reports the folders of `h` with an unexplained hash mismatch. Call this after the walk has left
 * `h`. */
sl_rc sl_mhl_folders_report_altered(struct sl_mhl_check *c, struct sl_mhl_history *h,
                                    struct sl_err *err);

/* Converts a path that is relative to the history's folder to one that is relative to the card. */
sl_rc sl_mhl_history_full_path(const struct sl_mhl_history *h, struct sl_view relative,
                               struct sl_buf *ret, struct sl_err *err);

/* Returns whether `path`, relative to the card, is the history's folder or inside it. *relative
 * receives the path relative to that folder. */
bool sl_mhl_history_covers_path(const struct sl_mhl_history *h, struct sl_view path,
                                struct sl_view *relative);

/* Returns whether this path names a checksum manifest. The "._" files that macOS writes next to
 * each file on a foreign file system do not. */
bool sl_mhl_is_manifest_path(struct sl_view path);

void sl_mhl_locations_sort(struct sl_mhl_locations *locations);
/* Gets the manifests of one folder, sorted by path, and returns their number. */
size_t sl_mhl_locations_in_folder(const struct sl_mhl_locations *locations, struct sl_view root,
                                  const struct sl_mhl_location **ret);
/* Sets *ret if no other path on the card has the same normalised spelling as `path`, so that a
 * manifest may refer to it by any spelling. It is never set for a path with a backslash, which is
 * then part of the name. */
sl_rc sl_mhl_is_spelling_unique(struct sl_mhl_locations *locations, struct sl_view path, bool *ret,
                                struct sl_err *err);
struct sl_view sl_mhl_location_path(const struct sl_mhl_locations *locations,
                                    const struct sl_mhl_location *location);
