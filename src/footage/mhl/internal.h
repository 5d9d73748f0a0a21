/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Structures shared within the MHL module: a loaded history (or the standalone manifests of one
 * folder), and the reporting of findings. Used only by this module and its tests.
 */
#pragma once

#include "mhl/check.h"
#include "mhl/index.h"
#include "mhl/write_internal.h"

struct sl_mhl_teller { /* the destination of findings */
    sl_mhl_each *each;
    void *who;
    const struct sl_pager *pager; /* the indexes' pager: nothing is reported after it has failed */
    struct sl_mhl_counts counts;
};
sl_rc sl_mhl_tell(struct sl_mhl_teller *t, enum sl_mhl_finding what, struct sl_view path,
                  const char *detail, struct sl_err *err);

struct sl_mhl_history {
    struct sl_buf root; /* its folder, relative to the card; "" for the root */
    struct sl_mhl_chain chain;
    /* indexes of files; of the chain's manifests, by name; of nested histories' manifests, by
     * path */
    struct sl_mhl_book book, names, references;
    struct sl_mhl_book renamed; /* renamed folders, by old name */
    /* the two folder hashes, from the newest manifest in the ascmhl folder */
    struct sl_mhl_book contents, structures;
    unsigned folder_hashes; /* SL_HASH_BIT mask of the folder hashes */
    uint32_t newest;        /* number of manifests read from the ascmhl folder */
    struct sl_mhl_ignore ignore;
    bool chained, whole;
    /* all findings are reported; one of them concerns a folder, and a new generation would hide
     * it */
    bool settled, folders_differ;
    bool alone; /* it has a generation that the parent history does not refer to */
};

/* The context for sl_mhl_history_read(), which reads the chain, the manifests and the standalone
 * manifests at `root`. Findings go to `t`. The caller owns *ret. */
struct sl_mhl_reading_of {
    struct sl_card *card;
    const struct sl_os *os;
    struct sl_mhl_places *places;
    struct sl_pager *pager;
    struct sl_mhl_head head;
    struct sl_digest_set *hashes;
    struct sl_xml_parser *xml;
    uint8_t key[SL_SHORT_KEY_BYTES];
    sl_rc (*again)(void *who, struct sl_view path, struct sl_err *err); /* see check.h */
    void *who;
    struct sl_mhl_history **above; /* the open histories, from the root down */
    size_t above_count;
};
sl_rc sl_mhl_history_read(const struct sl_mhl_reading_of *of, struct sl_view root,
                          struct sl_mhl_teller *t, struct sl_mhl_history **ret, struct sl_err *err);
void sl_mhl_history_free(struct sl_mhl_history *h);

/* The base folder of a classic manifest's paths, if they are not relative to its own folder. */
struct sl_mhl_meant {
    /* the base folder's name; empty if paths are relative to the manifest's folder */
    struct sl_buf folder;
    /* true: paths begin with the name of the manifest's own folder; false: the base folder is next
     * to the manifest */
    bool above;
};
/* Finds the base folder and fills *ret. Chooses none if no folder fits, or if several fit and none
 * is named like the manifest. `encoded` says whether sl_mhl_manifest_decode() is needed. */
sl_rc sl_mhl_beside(const struct sl_mhl_reading_of *of, struct sl_view list, int fd, bool encoded,
                    struct sl_mhl_meant *ret, struct sl_err *err);
/* Converts a path from the manifest to one relative to the manifest's own folder. */
sl_rc sl_mhl_meant_path(const struct sl_mhl_meant *m, struct sl_view path, struct sl_buf *ret,
                        struct sl_err *err);
SL_OWNED(mhl_history)

/* Assigns each classic manifest whose paths go upwards ("../Clips/a.mov") to the folder that these
 * paths lead up to. */
sl_rc sl_mhl_places_climb(const struct sl_mhl_reading_of *of, struct sl_mhl_places *p,
                          struct sl_err *err);
/* Resolves a path from a manifest in the folder `own`. Both `own` and the result are relative to
 * the history's folder. A path that leaves that folder still begins with "..". */
sl_rc sl_mhl_climbed_path(struct sl_view own, struct sl_view path, struct sl_buf *ret,
                          struct sl_err *err);

/* ---- finding missing files by content (moved.c) ---- */

struct sl_mhl_moved {
    struct sl_sorted met; /* files on the card */
    size_t met_bytes;
    struct sl_paged lost; /* listed files that are missing, in the order of discovery */
    size_t lost_count, lost_bytes;
    struct sl_mhl_map sought; /* their sizes and fingerprints */
};
struct sl_mhl_moved sl_mhl_moved_new(const struct sl_mhl_reading_of *of);
void sl_mhl_moved_clear(struct sl_mhl_moved *m);
/* Records a file that was read. `d` may be empty. */
sl_rc sl_mhl_moved_meet(struct sl_mhl_moved *m, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, struct sl_err *err);
/* Records a missing file. Sets *ret to false if there is no space for it; the caller then reports
 * it at once. */
sl_rc sl_mhl_moved_miss(struct sl_mhl_moved *m, struct sl_view path,
                        const struct sl_mhl_print *print, bool *ret, struct sl_err *err);
/* Call this after the walk. Reports each recorded missing file as moved or missing. */
sl_rc sl_mhl_moved_tell(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                        struct sl_mhl_teller *t, struct sl_err *err);

struct sl_mhl_check {
    struct sl_mhl_reading_of of;
    struct sl_xml_parser xml;
    struct sl_mhl_teller teller;
    struct sl_mhl_history **open;
    size_t count, room;
    /* the folders that the walk is inside, with their children's hashes */
    struct sl_mhl_folders folders;
    struct sl_buf path;        /* path of the deepest open folder */
    struct sl_mhl_book closed; /* unreadable folders, relative to the card */
    struct sl_mhl_moved moved;
    bool reads_all;
    uint64_t steps; /* slots probed in indexes that are already freed */
};

/* Reports all remaining findings of the histories that the walk leaves on reaching `path` (empty at
 * the end of the walk). They stay open until the next sl_mhl_check_folder() or similar call. */
sl_rc sl_mhl_check_settle(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);

/* Returns the open history whose folder is exactly `root`, or NULL. */
struct sl_mhl_history *sl_mhl_history_at(const struct sl_mhl_check *c, struct sl_view root);

/* ---- folder hashes (folder_compare.c) ---- */

/* Closes the folders that do not contain `path`, and compares them with the histories that list
 * them. */
sl_rc sl_mhl_folders_come_to(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* Enters a folder. Its history, if it has one, must already be open. */
sl_rc sl_mhl_folders_enter(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* Adds a file and its check result to the current folder. */
sl_rc sl_mhl_folders_file(struct sl_mhl_check *c, struct sl_view path, const struct sl_digests *d,
                          enum sl_mhl_said said, struct sl_err *err);
/* Records an unreadable folder, which makes the hashes of its parent folders meaningless. */
sl_rc sl_mhl_folders_closed(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* Records that `path` in `h` was reported as missing, which explains a hash mismatch in all its
 * parent folders. */
void sl_mhl_folders_explain(struct sl_mhl_history *h, struct sl_view path);
/* Reports the folders of `h` with an unexplained hash mismatch. Call this after the walk has left
 * `h`. */
sl_rc sl_mhl_folders_tell(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_err *err);

/* Converts `rest`, relative to the history's folder, to a path relative to the card. */
sl_rc sl_mhl_history_path(const struct sl_mhl_history *h, struct sl_view rest, struct sl_buf *ret,
                          struct sl_err *err);

/* Returns whether `path`, relative to the card, is the history's folder or inside it. *rest
 * receives the path relative to that folder. */
bool sl_mhl_history_has(const struct sl_mhl_history *h, struct sl_view path, struct sl_view *rest);

/* Returns whether this path names a checksum manifest. The "._" files that macOS writes next to
 * each file on a foreign file system do not. */
bool sl_mhl_is_list(struct sl_view path);

void sl_mhl_places_sort(struct sl_mhl_places *p);
/* Gets the manifests of one folder, sorted by path, and returns their number. */
size_t sl_mhl_places_of(const struct sl_mhl_places *p, struct sl_view root,
                        const struct sl_mhl_place **ret);
/* Sets *ret if no other path on the card has the same normalised spelling as `path`, so that a
 * manifest may refer to it by any spelling. It is never set for a path with a backslash, which is
 * then part of the name. */
sl_rc sl_mhl_places_only(struct sl_mhl_places *p, struct sl_view path, bool *ret,
                         struct sl_err *err);
struct sl_view sl_mhl_place_path(const struct sl_mhl_places *p, const struct sl_mhl_place *one);
