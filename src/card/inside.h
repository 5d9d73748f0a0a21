/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of this room share: how something beneath the card is opened and what is said
 * when it cannot be. Seen by this room (and its tests) only.
 */
#pragma once

#include <stdatomic.h>

#include "card/card.h"

/* Room for a path in a message: long ones lose their beginning. */
#define SL_CARD_SHOWN_BYTES 220u

struct sl_card_left { /* a path that the person leaves out */
    char *path;       /* as the walk writes it */
    atomic_bool met;  /* a walk came to it, or to a folder above that is left out as well */
};

struct sl_card {
    const struct sl_os *os;
    struct sl_fd root;
    size_t at_once;               /* SL_CARD_AT_ONCE, or _LOW */
    const struct sl_aside *aside; /* sl_card_put_aside(), or NULL */
    struct sl_card_left *left;    /* sl_card_leave_out() */
    size_t left_count;
    bool in_memory;                    /* tmpfs: there is no medium beneath the cache */
    bool cached_below;                 /* O_DIRECT alone does not reach the disk (base/os.h) */
    bool goes_past;                    /* sl_card_go_past() */
    bool keeps_atime;                  /* the mount changes no access times */
    atomic_bool atime_may_move;        /* O_NOATIME was refused where it would have been needed */
    atomic_uint guests;                /* sl_card_guest() */
    char disk[SL_OS_DISK_TEXT];        /* as it was when it was opened */
    const struct sl_card_given *given; /* sl_card_give(); borrowed */
    size_t given_count;
    char *good; /* a file that could be read; NULL: none yet. gone.c */
    off_t good_at;
    int64_t later_s;     /* sl_card_see_as() */
    bool passes_systems; /* likewise */
};

/* Whether this errno is a bad place's: device, driver and file system each have their own. */
bool sl_card_is_bad(int why);

struct sl_card_folder {     /* one that the walk is in */
    struct sl_sorted names; /* each ended by NUL */
    size_t count, next;
    size_t held_bytes;               /* that they count for */
    char name[SL_NAME_READ_MAX + 1]; /* that was met last */
    bool cut_short;                  /* its list broke off */
    bool lost;                       /* it could not be opened again for the names that were left */
    size_t path_bytes;               /* of the walk's path that are this folder's; 0 for the card */
};

/* Whose folder at the card's top is it? */
enum sl_card_keeps {
    SL_CARD_KEEPS_NOTHING, /* a camera's or a person's */
    SL_CARD_KEEPS_ITS_OWN, /* a system's, with nothing else in it */
    SL_CARD_KEEPS_MORE,    /* a system's that holds people's files, or something large */
};

#define SL_CARD_BATCH 128u

struct sl_card_walk {
    struct sl_card *card;
    struct sl_sha256 *hash;
    struct sl_card_totals totals;
    uint64_t items;
    struct sl_card_folder *folders; /* from the card down to where the walk is */
    size_t depth, room;
    size_t held_bytes; /* names of all of them */
    struct sl_fd here; /* the deepest of them, or -1 until it is needed */
    bool started, passes_closed;
    bool gathers_closed;       /* what may not be read is told, and the walk goes on */
    enum sl_card_keeps within; /* which kind of folder at the card's top the walk is in */
    size_t path_bytes;
    char path[SL_PATH_MAX + 1u];
    struct sl_os_entry batch[SL_CARD_BATCH];
};

/* Write `path` for a message: escaped, and "..." for the beginning of a long one. */
const char *sl_card_shown(struct sl_view path, char out[SL_CARD_SHOWN_BYTES]);

/* Open a file and see that it is still the one that the walk saw. *ret is the caller's. `errno`
 * is EINVAL where `flags` were refused. */
sl_rc sl_card_open_file(struct sl_card *card, struct sl_view path,
                        const struct sl_card_stamp *stamp, int flags, int *ret, struct sl_err *err);
sl_rc sl_card_still_same(struct sl_card *card, int fd, struct sl_view path,
                         const struct sl_card_stamp *stamp, struct sl_err *err);

struct sl_card_stamp sl_card_stamp_of(const struct sl_card *card, const struct stat *st);

/* Does errno tell of a bad place that the walk goes past? Not where the card is gone. */
bool sl_card_passes(struct sl_card *card);

/* What the medium does not give at once it may give at a later try: a worn place, a reader that
 * stumbled. Pauses grow between the tries. */
struct sl_card_patience {
    uint64_t began_ns;
    unsigned tries;
};
struct sl_card_patience sl_card_patience(const struct sl_card *card);
/* A try failed by errno, which stays: is it worth another? Not for ever, and not where a dying card
 * thought about it for long. */
bool sl_card_gives_again(struct sl_card *card, struct sl_card_patience *p);

/* Remember a place that can be read, while nobody else asks about it. */
void sl_card_note_good(struct sl_card *card, struct sl_view path, uint64_t at);

/* Say why `path` could not be read, by errno. */
sl_rc sl_card_trouble(struct sl_view path, struct sl_err *err);
/* Say that `path` is not what it was. */
sl_rc sl_card_changed(struct sl_view path, const char *how, struct sl_err *err);

/* The given file of that name; NULL: there is none. */
const struct sl_card_given *sl_card_given_at(const struct sl_card *card, struct sl_view name);
/* fstatat() of a name in the folder that `dir` is open on. */
int sl_card_stat(const struct sl_card *card, int dir, const char *name, struct stat *ret);

/* Whether the walk leaves this path out. */
bool sl_card_is_left(struct sl_card *card, const char *path);
/* After a whole walk: SL_E_USAGE where it did not meet one of the paths to be left out. */
sl_rc sl_card_left_met(struct sl_card *card, struct sl_err *err);
void sl_card_left_clear(struct sl_card *card);

/* Whose a folder of that name at the card's top is: looks into it where the name is a system's. */
enum sl_card_keeps sl_card_keeps(struct sl_card *card, const char *name);
/* Whether a file of that name and size is what systems leave in any folder. */
bool sl_card_is_scrap(const char *name, uint64_t size);

/* Whether a file that the walk met is one of zeros that clearing left. */
bool sl_card_is_filler(struct sl_card *card, const struct sl_card_item *item);

/* What the walk hash takes of an item, its times `later_s` later; returns how many bytes. */
struct sl_card_told {
    uint8_t bytes[5 + SL_PATH_MAX + 20];
};
size_t sl_card_told(const struct sl_card_item *item, int64_t later_s, struct sl_card_told *ret);

/* The largest files that a walk met, and samples of them: card.h says of which bytes. */
struct sl_largest;
sl_rc sl_largest_new(struct sl_largest **ret, struct sl_err *err);
void sl_largest_free(struct sl_largest *l);
SL_OWNED(largest)
void sl_largest_consider(struct sl_largest *l, const struct sl_card_item *item);
/* The caller clears *ret, whatever this returns. */
sl_rc sl_largest_samples(struct sl_card *card, const struct sl_largest *l, struct sl_buf *ret,
                         struct sl_err *err);

/* The path where the walk is; "." for the card. */
struct sl_view sl_card_here(const struct sl_card_walk *w);
/* Fill *f with the names of the folder that w->here is open on; count them against
 * SL_CARD_NAMES_BYTES_MAX. After a failure *f is still to be dropped. */
sl_rc sl_card_names_read(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err);
void sl_card_names_drop(struct sl_card_walk *w, struct sl_card_folder *f);
/* f->name becomes the next by their bytes, of which there is one. */
sl_rc sl_card_names_next(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err);
