/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of this room share: one history (or the lists beside one folder's footage) as it
 * was read, and how findings are told. Seen by this room and its tests only.
 */
#pragma once

#include "mhl/book.h"
#include "mhl/check.h"
#include "mhl/write_inside.h"

struct sl_mhl_teller { /* where findings go */
    sl_mhl_each *each;
    void *who;
    const struct sl_pager *pager; /* of the books: nothing is told that came of a lost page */
    struct sl_mhl_counts counts;
};
sl_rc sl_mhl_tell(struct sl_mhl_teller *t, enum sl_mhl_finding what, struct sl_view path,
                  const char *detail, struct sl_err *err);

struct sl_mhl_history {
    struct sl_buf root; /* its folder beneath the card, "" for the card */
    struct sl_mhl_chain chain;
    struct sl_mhl_book book, names, references; /* files; manifests in the chain, by name; manifests
                                                   of histories beneath, by path */
    struct sl_mhl_book renamed;                 /* folders, by the name that they had */
    struct sl_mhl_book contents, structures;    /* the two hashes of folders, as the newest manifest
                                                in the folder ascmhl has them */
    unsigned folder_hashes;                     /* SL_HASH_BIT of those */
    uint32_t newest;                            /* how many manifests in it were read */
    struct sl_mhl_ignore ignore;
    bool chained, whole;
    bool settled, folders_differ; /* all of it is told; something of its folders was, which a newer
                                     generation would be the last word on */
    bool alone;                   /* it has a generation that the history above does not refer to */
};

/* Read what lies at `root`: its chain and manifests, and the lists beside its footage. Findings go
 * to `t`. The caller owns *ret. */
struct sl_mhl_reading_of {
    struct sl_card *card;
    const struct sl_os *os;
    struct sl_mhl_places *places;
    struct sl_pager *pager;
    struct sl_mhl_head head;
    struct sl_digest_set *hashes;
    uint8_t key[SL_SHORT_KEY_BYTES];
    sl_rc (*again)(void *who, struct sl_view path, struct sl_err *err); /* see check.h */
    void *who;
    struct sl_mhl_history **above; /* histories that are open, from the card down */
    size_t above_count;
};
sl_rc sl_mhl_history_read(const struct sl_mhl_reading_of *of, struct sl_view root,
                          struct sl_mhl_teller *t, struct sl_mhl_history **ret, struct sl_err *err);
void sl_mhl_history_free(struct sl_mhl_history *h);

/* Where a classic list's paths are meant from, when that is not its own folder. */
struct sl_mhl_meant {
    struct sl_buf folder; /* its name; empty where it is the list's own */
    bool above;           /* it is the list's own, and the paths begin with its name; else it lies
                             beside the list */
};
/* Fill *ret. No folder is chosen where none fits, or several do and none is called like the list.
 * `encoded` as sl_mhl_manifest_decode() wants it. */
sl_rc sl_mhl_beside(const struct sl_mhl_reading_of *of, struct sl_view list, int fd, bool encoded,
                    struct sl_mhl_meant *ret, struct sl_err *err);
/* A path of the list, beneath its own folder then. */
sl_rc sl_mhl_meant_path(const struct sl_mhl_meant *m, struct sl_view path, struct sl_buf *ret,
                        struct sl_err *err);
SL_OWNED(mhl_history)

/* Classic lists whose paths lead up ("../Clips/a.mov") belong to the folder that those begin in:
 * say so of each place. */
sl_rc sl_mhl_places_climb(const struct sl_mhl_reading_of *of, struct sl_mhl_places *p,
                          struct sl_err *err);
/* A path of a list that lies in `own`, both beneath the history's folder. One that leads out of
 * that begins with ".." still. */
sl_rc sl_mhl_climbed_path(struct sl_view own, struct sl_view path, struct sl_buf *ret,
                          struct sl_err *err);

/* ---- by content, not by name (moved.c) ---- */

struct sl_mhl_moved {
    struct sl_sorted met; /* files on the card */
    size_t met_bytes;
    struct sl_paged lost; /* files that lists name, and that are not there, as they were missed */
    size_t lost_count, lost_bytes;
    struct sl_mhl_map sought; /* their sizes and their contents */
};
struct sl_mhl_moved sl_mhl_moved_new(const struct sl_mhl_reading_of *of);
void sl_mhl_moved_clear(struct sl_mhl_moved *m);
/* A file as it was read; `d` may be empty. */
sl_rc sl_mhl_moved_meet(struct sl_mhl_moved *m, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, struct sl_err *err);
/* One that is missing. *ret false: there is no room to remember it, and it is told at once. */
sl_rc sl_mhl_moved_miss(struct sl_mhl_moved *m, struct sl_view path,
                        const struct sl_mhl_print *print, bool *ret, struct sl_err *err);
/* The walk is over: each that is missing is told, as moved or as missing. */
sl_rc sl_mhl_moved_tell(struct sl_mhl_moved *m, const struct sl_mhl_reading_of *of,
                        struct sl_mhl_teller *t, struct sl_err *err);

struct sl_mhl_check {
    struct sl_mhl_reading_of of;
    struct sl_mhl_teller teller;
    struct sl_mhl_history **open;
    size_t count, room;
    struct sl_mhl_folders folders; /* those that the walk is in, with what is in them */
    struct sl_buf path;            /* of the deepest */
    struct sl_mhl_book closed;     /* folders that cannot be read, beneath the card */
    struct sl_mhl_moved moved;
    bool reads_all;
    uint64_t steps; /* of books that are closed */
};

/* The walk comes to `path` (nothing: to its end) and is not in some histories any more: all that is
 * to be told of them is told, and they stay open until sl_mhl_check_folder() and its like. */
sl_rc sl_mhl_check_settle(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);

/* The open history whose folder is exactly `root`, or NULL. */
struct sl_mhl_history *sl_mhl_history_at(const struct sl_mhl_check *c, struct sl_view root);

/* ---- hashes of folders (compare.c) ---- */

/* The walk comes to `path`: folders that it is not in are closed, and held against the histories
 * that name them. */
sl_rc sl_mhl_folders_come_to(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* It enters this folder, whose history (if it has one) is open. */
sl_rc sl_mhl_folders_enter(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* A file of it, and what was said of it. */
sl_rc sl_mhl_folders_file(struct sl_mhl_check *c, struct sl_view path, const struct sl_digests *d,
                          enum sl_mhl_said said, struct sl_err *err);
/* A folder that cannot be read: hashes of those above it say nothing. */
sl_rc sl_mhl_folders_closed(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);
/* `path` beneath `h` is told as missing: that explains the hashes of all folders above it. */
void sl_mhl_folders_explain(struct sl_mhl_history *h, struct sl_view path);
/* `h`, which the walk has left: folders whose hash is another, unexplained, are told. */
sl_rc sl_mhl_folders_tell(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_err *err);

/* The path of what is at `rest` in the history, beneath the card. */
sl_rc sl_mhl_history_path(const struct sl_mhl_history *h, struct sl_view rest, struct sl_buf *ret,
                          struct sl_err *err);

/* Whether `path` (beneath the card) is the history's folder or beneath it; what of it is. */
bool sl_mhl_history_has(const struct sl_mhl_history *h, struct sl_view path, struct sl_view *rest);

/* Whether a file of this path is a list of hashes. What a Mac writes beside each file on a disk of
 * another's, under the file's name with "._" before it, is none. */
bool sl_mhl_is_list(struct sl_view path);

void sl_mhl_places_sort(struct sl_mhl_places *p);
/* Those of one folder, in the order of their paths; returns how many. */
size_t sl_mhl_places_of(const struct sl_mhl_places *p, struct sl_view root,
                        const struct sl_mhl_place **ret);
/* Whether no other path that the walk meets has the same one spelling as `path`: a list may mean it
 * by any other then. Never one with a backslash in it: that is what it is called. */
sl_rc sl_mhl_places_only(struct sl_mhl_places *p, struct sl_view path, bool *ret,
                         struct sl_err *err);
struct sl_view sl_mhl_place_path(const struct sl_mhl_places *p, const struct sl_mhl_place *one);
