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

struct sl_card_exclusion { /* a path that the user excluded */
    char *path;            /* normalised to the form that the walk uses */
    atomic_bool found;     /* a walk reached it, or an excluded folder above it */
};

struct sl_card {
    const struct sl_os *os;
    struct sl_fd root;
    size_t request_bytes;                 /* SL_CARD_REQUEST_BYTES or SL_CARD_REQUEST_BYTES_LOW */
    const struct sl_spill *spill;         /* set by sl_card_set_spill(), or NULL */
    struct sl_card_exclusion *exclusions; /* set by sl_card_exclude_paths() */
    size_t exclusion_count;
    bool in_memory;               /* tmpfs: there is no medium behind the cache */
    bool has_lower_cache;         /* O_DIRECT alone does not reach the disk (base/os.h) */
    bool skips_bad_areas;         /* set by sl_card_allow_bad_areas() */
    bool keeps_atime;             /* the mount changes no access times */
    atomic_bool atime_may_change; /* O_NOATIME was needed but refused */
    atomic_uint other_readers;    /* counted by sl_card_adjust_other_reader_count() */
    char disk[SL_OS_DISK_TEXT];   /* the disk at the time of opening */
    const struct sl_card_listed_file *listed_files; /* set by sl_card_set_file_list(); borrowed */
    size_t listed_count;
    char *readable_path; /* a file known to be readable, or NULL (read_errors.c) */
    off_t readable_offset;
    int64_t time_shift_s; /* set by sl_card_set_listing_options() */
    bool omits_os_files;  /* set by sl_card_set_listing_options() */
};

struct sl_card_folder {            /* a folder that the walk is inside */
    struct sl_external_sort names; /* each NUL-terminated */
    size_t count, next;
    size_t name_bytes;               /* bytes counted against the limit on names */
    char name[SL_NAME_READ_MAX + 1]; /* the last name returned */
    bool listing_failed;             /* its listing failed partway */
    bool reopen_failed;              /* it could not be reopened for the remaining names */
    size_t path_bytes;               /* length of its path within the walk's path; 0 for the root */
};

/* The owner of a top-level folder on the card. */
enum sl_card_folder_owner {
    SL_CARD_OWNER_USER,  /* a camera or a user */
    SL_CARD_OWNER_OS,    /* an operating system, and it holds nothing else */
    SL_CARD_OWNER_MIXED, /* an operating system, but it holds user files or something large */
};

#define SL_CARD_BATCH 128u

struct sl_card_walk {
    struct sl_card *card;
    struct sl_sha256 *hash;
    struct sl_card_totals totals;
    uint64_t items;
    struct sl_card_folder *folders; /* from the root down to the current folder */
    size_t depth, capacity;
    size_t name_bytes;        /* bytes of names in all these folders */
    struct sl_fd current_dir; /* the current folder, or -1 until it is needed */
    bool started, skips_denied;
    bool reports_denied;                 /* report items with permission denied, and continue */
    enum sl_card_folder_owner top_owner; /* the owner of the current top-level folder */
    size_t path_bytes;
    char path[SL_PATH_MAX + 1u];
    struct sl_os_entry batch[SL_CARD_BATCH];
};

/* Formats `path` for a message: escapes it, and replaces the beginning of a long path with
 * "...". */
const char *sl_card_display_path(struct sl_view path, char out[SL_CARD_SHOWN_BYTES]);

/* Opens a file and checks that it is still the one that the walk saw. The caller owns *ret. `errno`
 * is EINVAL if `flags` were refused. */
sl_rc sl_card_open_file(struct sl_card *card, struct sl_view path,
                        const struct sl_card_stamp *stamp, int flags, int *ret, struct sl_err *err);
sl_rc sl_card_check_unchanged(struct sl_card *card, int fd, struct sl_view path,
                              const struct sl_card_stamp *stamp, struct sl_err *err);

struct sl_card_stamp sl_card_stamp_from_stat(const struct sl_card *card, const struct stat *st);

/* Returns whether errno indicates an unreadable area that the walk may skip. Returns false if the
 * card is gone. */
bool sl_card_errno_is_skippable_bad_area(struct sl_card *card);

/* Retry state for a failed read. A worn area or an unreliable reader may succeed on a later
 * attempt. The pauses between attempts grow. */
struct sl_card_retry {
    uint64_t start_ns;
    unsigned tries;
};
struct sl_card_retry sl_card_retry_start(const struct sl_card *card);
/* After a failure described by errno, which is preserved, returns whether to try again, and pauses
 * first if so. Retries are limited in number, and stop early if the failed attempts took long. */
bool sl_card_wait_to_retry(struct sl_card *card, struct sl_card_retry *retry);

/* Remembers a readable location for sl_card_is_gone(). No other thread may use it during this
 * call. */
void sl_card_remember_first_readable_page(struct sl_card *card, struct sl_view path, uint64_t at);

/* Reports why `path` could not be read, based on errno. */
sl_rc sl_card_fail_read(struct sl_view path, struct sl_err *err);
/* Reports that `path` has changed. */
sl_rc sl_card_fail_changed(struct sl_view path, const char *reason, struct sl_err *err);

/* Returns the file of that name from sl_card_set_file_list(), or NULL. */
const struct sl_card_listed_file *sl_card_find_listed_file(const struct sl_card *card,
                                                           struct sl_view name);
/* Opens a folder for listing. Follows no link, crosses no mount, and returns -1 with errno. */
int sl_card_open_subfolder(const struct sl_os *os, int parent, const char *name);
#define STAY_ON_MOUNT (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_XDEV)
/* Lists a folder. Returns 1 once the callback returns true, 0 at the end, or -1 with errno. */
typedef bool sl_card_entry_fn(void *ctx, const struct sl_os_entry *entry);
int sl_card_find_entry(const struct sl_os *os, int parent, const char *path,
                       sl_card_entry_fn *callback, void *ctx);
/* Opens the parent folder, unless this is the top of the file system. */
enum climb_result { CLIMB_OK, CLIMB_AT_TOP, CLIMB_FAILED, CLIMB_DENIED };
enum climb_result sl_card_open_parent(const struct sl_os *os, int fd, struct sl_fd *ret);
/* These recognise the folders of a card; is_card.c has the names. */
bool sl_card_name_matches(const char *pattern, const char *name);
bool sl_card_is_camera_folder(const struct sl_os *os, int parent, const char *name);
bool sl_card_is_generic_folder(const char *name);
/* Does fstatat() on a name in the open folder `dir`. */
int sl_card_stat(const struct sl_card *card, int dir, const char *name, struct stat *ret);

/* Returns whether the user excluded this path. */
bool sl_card_apply_exclusions(struct sl_card *card, const char *path);
/* Call this after a complete walk. Returns SL_E_USAGE if one of the excluded paths was not
 * found. */
sl_rc sl_card_check_exclusions_found(struct sl_card *card, struct sl_err *err);
void sl_card_free_exclusions(struct sl_card *card);

/* Classifies a top-level folder of the card. If an operating system uses that name, it inspects the
 * content. */
enum sl_card_folder_owner sl_card_classify_top_folder(struct sl_card *card, const char *name);
/* Returns whether a file with this name and size is one that operating systems create in any
 * folder. */
bool sl_card_is_os_file(const char *name, uint64_t size);

/* Returns whether a walked file is a filler of zeros left by clearing. */
bool sl_card_is_zero_filler_file(struct sl_card *card, const struct sl_card_item *item);

/* sl_card_encode_item() encodes an item for the walk hash, with `time_shift_s` added to its time,
 * and returns the length. */
struct sl_card_encoded_item {
    uint8_t bytes[5 + SL_PATH_MAX + 20];
};
size_t sl_card_encode_item(const struct sl_card_item *item, int64_t time_shift_s,
                           struct sl_card_encoded_item *ret);

/* Tracks the largest files of a walk, and takes samples of them as card.h specifies. */
struct sl_card_largest;
sl_rc sl_card_largest_new(struct sl_card_largest **ret, struct sl_err *err);
void sl_card_largest_free(struct sl_card_largest *largest);
SL_OWNED(card_largest)
void sl_card_largest_add_if_among_largest(struct sl_card_largest *largest,
                                          const struct sl_card_item *item);
/* The caller clears *ret, also after a failure. */
sl_rc sl_card_largest_read_samples(struct sl_card *card, const struct sl_card_largest *largest,
                                   struct sl_buf *ret, struct sl_err *err);

/* Returns the walk's current path; "." for the root. */
struct sl_view sl_card_walk_path(const struct sl_card_walk *w);
/* Reads the names of the open folder w->current_dir into *f, counting them against
 * SL_CARD_NAMES_BYTES_MAX. *f must be dropped even after a failure. */
sl_rc sl_card_listing_read(struct sl_card_walk *w, struct sl_card_folder *f, struct sl_err *err);
void sl_card_listing_drop(struct sl_card_walk *w, struct sl_card_folder *f);
/* Sets f->name to the next name in byte order. A next name must exist. */
sl_rc sl_card_listing_next_name(struct sl_card_walk *w, struct sl_card_folder *f,
                                struct sl_err *err);
