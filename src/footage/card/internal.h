/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Structures and helpers shared within the card module: opening files on the card, walking it, and
 * reporting failures. Used only by this module and its tests.
 */
#pragma once

#include <stdatomic.h>

#include "card/card.h"

/* Buffer size for a path in a message. Longer paths lose their beginning. */
#define SL_CARD_SHOWN_BYTES 220u

struct sl_card_left { /* a path that the user excluded */
    char *path;       /* normalised to the form that the walk uses */
    atomic_bool met;  /* a walk reached it, or an excluded folder above it */
};

struct sl_card {
    const struct sl_os *os;
    struct sl_fd root;
    size_t at_once;               /* SL_CARD_AT_ONCE, or _LOW */
    const struct sl_aside *aside; /* sl_card_put_aside(), or NULL */
    struct sl_card_left *left;    /* sl_card_leave_out() */
    size_t left_count;
    bool in_memory;                    /* tmpfs: there is no medium behind the cache */
    bool cached_below;                 /* O_DIRECT alone does not reach the disk (base/os.h) */
    bool goes_past;                    /* sl_card_go_past() */
    bool keeps_atime;                  /* the mount changes no access times */
    atomic_bool atime_may_move;        /* O_NOATIME was needed but refused */
    atomic_uint guests;                /* sl_card_guest() */
    char disk[SL_OS_DISK_TEXT];        /* the disk at the time of opening */
    const struct sl_card_given *given; /* sl_card_give(); borrowed */
    size_t given_count;
    char *good; /* a file known to be readable, or NULL (read_errors.c) */
    off_t good_at;
    int64_t later_s;     /* sl_card_see_as() */
    bool passes_systems; /* sl_card_see_as() */
};

/* Returns whether this errno indicates an unreadable area. Devices, drivers and file systems use
 * different codes for that. */
bool sl_card_is_bad(int why);

struct sl_card_folder {     /* a folder that the walk is inside */
    struct sl_sorted names; /* each NUL-terminated */
    size_t count, next;
    size_t held_bytes;               /* bytes counted against the limit on names */
    char name[SL_NAME_READ_MAX + 1]; /* the last name returned */
    bool cut_short;                  /* its listing failed partway */
    bool lost;                       /* it could not be reopened for the remaining names */
    size_t path_bytes;               /* length of its path within the walk's path; 0 for the root */
};

/* The owner of a top-level folder on the card. */
enum sl_card_keeps {
    SL_CARD_KEEPS_NOTHING, /* a camera or a user */
    SL_CARD_KEEPS_ITS_OWN, /* an operating system, and it holds nothing else */
    SL_CARD_KEEPS_MORE,    /* an operating system, but it holds user files or something large */
};

#define SL_CARD_BATCH 128u

struct sl_card_walk {
    struct sl_card *card;
    struct sl_sha256 *hash;
    struct sl_card_totals totals;
    uint64_t items;
    struct sl_card_folder *folders; /* from the root down to the current folder */
    size_t depth, room;
    size_t held_bytes; /* bytes of names in all these folders */
    struct sl_fd here; /* the current folder, or -1 until it is needed */
    bool started, passes_closed;
    bool gathers_closed;       /* report items with permission denied, and continue */
    enum sl_card_keeps within; /* the owner of the current top-level folder */
    size_t path_bytes;
    char path[SL_PATH_MAX + 1u];
    struct sl_os_entry batch[SL_CARD_BATCH];
};

/* Formats `path` for a message: escapes it, and replaces the beginning of a long path with
 * "...". */
const char *sl_card_shown(struct sl_view path, char out[SL_CARD_SHOWN_BYTES]);

/* Opens a file and checks that it is still the one that the walk saw. The caller owns *ret. `errno`
 * is EINVAL if `flags` were refused. */
sl_rc sl_card_open_file(struct sl_card *card, struct sl_view path,
                        const struct sl_card_stamp *stamp, int flags, int *ret, struct sl_err *err);
sl_rc sl_card_still_same(struct sl_card *card, int fd, struct sl_view path,
                         const struct sl_card_stamp *stamp, struct sl_err *err);

struct sl_card_stamp sl_card_stamp_of(const struct sl_card *card, const struct stat *st);

/* Returns whether errno indicates an unreadable area that the walk may skip. Returns false if the
 * card is gone. */
bool sl_card_passes(struct sl_card *card);

/* Retry state for a failed read. A worn area or an unreliable reader may succeed on a later
 * attempt. The pauses between attempts grow. */
struct sl_card_patience {
    uint64_t began_ns;
    unsigned tries;
};
struct sl_card_patience sl_card_patience(const struct sl_card *card);
/* After a failure described by errno, which is preserved, returns whether to try again. Retries are
 * limited in number, and stop early if the failed attempts took long. */
bool sl_card_gives_again(struct sl_card *card, struct sl_card_patience *p);

/* Remembers a readable location for sl_card_is_gone(). No other thread may use it during this
 * call. */
void sl_card_note_good(struct sl_card *card, struct sl_view path, uint64_t at);

/* Reports why `path` could not be read, based on errno. */
sl_rc sl_card_trouble(struct sl_view path, struct sl_err *err);
/* Reports that `path` has changed. */
sl_rc sl_card_changed(struct sl_view path, const char *how, struct sl_err *err);

/* Returns the file of that name from sl_card_give(), or NULL. */
const struct sl_card_given *sl_card_given_at(const struct sl_card *card, struct sl_view name);
/* Does fstatat() on a name in the open folder `dir`. */
int sl_card_stat(const struct sl_card *card, int dir, const char *name, struct stat *ret);

/* Returns whether the user excluded this path. */
bool sl_card_is_left(struct sl_card *card, const char *path);
/* Call this after a complete walk. Returns SL_E_USAGE if one of the excluded paths was not
 * found. */
sl_rc sl_card_left_met(struct sl_card *card, struct sl_err *err);
void sl_card_left_clear(struct sl_card *card);

/* Classifies a top-level folder of the card. If an operating system uses that name, it inspects the
 * content. */
enum sl_card_keeps sl_card_keeps(struct sl_card *card, const char *name);
/* Returns whether a file with this name and size is one that operating systems create in any
 * folder. */
bool sl_card_is_scrap(const char *name, uint64_t size);

/* Returns whether a walked file is a filler of zeros left by clearing. */
bool sl_card_is_filler(struct sl_card *card, const struct sl_card_item *item);

/* sl_card_told() encodes an item for the walk hash, with `later_s` added to its time, and returns
 * the length. */
struct sl_card_told {
    uint8_t bytes[5 + SL_PATH_MAX + 20];
};
size_t sl_card_told(const struct sl_card_item *item, int64_t later_s, struct sl_card_told *ret);

/* Tracks the largest files of a walk, and takes samples of them as card.h specifies. */
struct sl_largest;
sl_rc sl_largest_new(struct sl_largest **ret, struct sl_err *err);
void sl_largest_free(struct sl_largest *l);
SL_OWNED(largest)
void sl_largest_consider(struct sl_largest *l, const struct sl_card_item *item);
/* The caller clears *ret, also after a failure. */
sl_rc sl_largest_samples(struct sl_card *card, const struct sl_largest *l, struct sl_buf *ret,
                         struct sl_err *err);

/* Returns the walk's current path; "." for the root. */
struct sl_view sl_card_here(const struct sl_card_walk *w);
/* Reads the names of the open folder w->here into *f, counting them against
 * SL_CARD_NAMES_BYTES_MAX. *f must be dropped even after a failure. */
sl_rc sl_card_names_read(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err);
void sl_card_names_drop(struct sl_card_walk *w, struct sl_card_folder *f);
/* Sets f->name to the next name in byte order. A next name must exist. */
sl_rc sl_card_names_next(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err);
