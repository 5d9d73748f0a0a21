/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Read-only access to a camera card, which is a folder. The walk lists its content in a fixed
 * order, the identity recognises the same card later, and read_first.h and read_second.h read each
 * file's content twice.
 *
 * Reading changes nothing on the card, not even access times (O_NOATIME; sl_card_atime_remark()
 * reports if that is refused). Access never leaves the card: symbolic links are not followed, and
 * file systems mounted inside it are not entered.
 *
 * Errors throughout this module: SL_E_BROKEN if the card changed (a file was modified, grew, shrank
 * or vanished, or the file system is inconsistent), SL_E_SYSTEM if it cannot be read (permissions,
 * a failing reader, memory), and SL_E_USAGE if it exceeds a limit in base/limits.h. Every message
 * names the file, escaped for a terminal.
 */
#pragma once

#include "base/bytes.h"
#include "base/external_sort.h"
#include "base/limits.h"
#include "base/os.h"
#include "base/own.h"
#include "crypto/derive.h"

/* Limit on the pending names (plus 5 bytes each) of the current folder and its ancestors. It allows
 * about two million names in one folder. */
#define SL_CARD_NAMES_BYTES_MAX (64u << 20)

/* Request size for both reads of a large file; a few large requests are cheaper than many small
 * ones. sl_card_use_less_memory() selects the low-memory size. */
#define SL_CARD_REQUEST_BYTES     (4u << 20)
#define SL_CARD_REQUEST_BYTES_LOW (512u << 10)

/* An open card. Once open, it may be shared between threads. `os` must outlive it. */
struct sl_card;

/* Opens the folder `path`. If `path` is a symbolic link it is followed, because the user named it.
 * The caller owns *ret. Returns SL_E_MISSING if it does not exist, and SL_E_USAGE if it is not a
 * folder. */
sl_rc sl_card_open(const struct sl_os *os, const char *path, struct sl_card **ret,
                   struct sl_err *err);
void sl_card_free(struct sl_card *card);
SL_OWNED(card)

/* Reduces the request size to SL_CARD_REQUEST_BYTES_LOW. Call this before anything is read. */
void sl_card_use_less_memory(struct sl_card *card);
/* Sets where walks spill the names of a large folder. Call this before anything is read. `spill`
 * must outlive the walks. */
void sl_card_set_spill(struct sl_card *card, const struct sl_spill *spill);

/* Makes walks report unreadable areas (a bad sector, a damaged folder) as SL_CARD_UNREADABLE or
 * `listing_failed` instead of failing. Call this before anything is read. */
void sl_card_allow_bad_areas(struct sl_card *card);

/* Excludes files and folders that the user named, so that the rest can be saved; walks report them
 * as SL_CARD_EXCLUDED. Call this once, before the walk. Paths are relative to the card; "./" and
 * extra slashes are ignored. Returns SL_E_MISSING if a path does not exist. If the card spells it
 * differently (FAT still finds it), sl_card_identify() reports that. */
sl_rc sl_card_exclude_paths(struct sl_card *card, const char *const *paths, size_t count,
                            struct sl_err *err);

/* Makes the card consist of these files, from any location and under the given names, instead of
 * the folder's content. Call this before anything is read. Symbolic links are followed, because the
 * user named the files. The array is borrowed while the card is open. */
struct sl_card_listed_file {
    const char *name; /* a valid file name, without a folder */
    const char *path;
};
void sl_card_set_file_list(struct sl_card *card, const struct sl_card_listed_file *files,
                           size_t count);

/* Returns the descriptor of the card's folder, for queries to the OS abstraction (disk, space). The
 * card keeps ownership. */
int sl_card_fd(const struct sl_card *card);

/* Returns a sentence for the user if reading may have changed an access time (the files belong to
 * another user, and the card is not mounted noatime or read-only); otherwise NULL. It is a remark,
 * not a warning, because no content changes. */
const char *sl_card_atime_remark(const struct sl_card *card);

/* Opens `path`, relative to the card, for reading. Follows no link, crosses no mount, and preserves
 * the access time if possible. Paths up to SL_PATH_MAX are opened in two steps, because the
 * kernel's limit is one byte less. `flags` are additional open flags (O_DIRECTORY, O_DIRECT).
 * Returns a descriptor, or -1 with errno. */
int sl_card_open_path(struct sl_card *card, struct sl_view path, int flags);

/* Records that one of our child processes starts or stops reading a file of the card through the
 * page cache. The second read waits for it, so that the pages that it holds do not make that read
 * appear cached. */
void sl_card_adjust_other_reader_count(struct sl_card *card, bool increment);

/* ---- the walk ---- */

enum sl_card_type {
    SL_CARD_FILE,
    SL_CARD_FOLDER,
    /* The remaining types are reported but not read: */
    SL_CARD_LINK,
    SL_CARD_FIFO,
    SL_CARD_SOCKET,
    SL_CARD_DEVICE,
    SL_CARD_MOUNT,      /* a mount point of another file system */
    SL_CARD_DENIED,     /* permission denied; only after sl_card_walk_skip_denied() */
    SL_CARD_EXCLUDED,   /* excluded by the user: sl_card_exclude_paths() */
    SL_CARD_OS_DENIED,  /* an operating system's own item (`is_os_file`), permission denied */
    SL_CARD_UNREADABLE, /* unreadable: a bad sector or a damaged folder */
    SL_CARD_FILLER,     /* a file of zeros left by an interrupted clearing (filler.c) */
};

/* Used to check that a file is still the one that the walk saw. It has no inode number, because FAT
 * and exFAT assign new ones whenever memory is short. */
struct sl_card_stamp {
    uint64_t size; /* 0 except for files */
    int64_t mtime_s;
    uint32_t mtime_ns;
};

struct sl_card_item {
    enum sl_card_type type;
    struct sl_card_stamp stamp;
    uint32_t mode;            /* permission bits, 07777 at most */
    uint64_t allocated_bytes; /* bytes allocated on the medium */
    bool is_mhl;              /* a file named *.mhl or a folder named ascmhl, ignoring case */
    /* Set for items that macOS, Windows or Linux creates on any card, such as .Spotlight-V100 and
     * .DS_Store. Never set for a file of SL_CARD_CLIP_BYTES_MIN bytes or more, nor for files that a
     * user moved to the trash. */
    bool is_os_file;
    bool listing_failed; /* a folder whose listing failed partway, so it may hold more */
    size_t path_bytes;   /* 1..SL_PATH_MAX */
    /* relative to the card, any bytes, NUL-terminated; "." for the root */
    char path[SL_PATH_MAX + 1u];
};

struct sl_card_totals {
    uint64_t files, folders;  /* `folders` includes the root */
    uint64_t skipped;         /* items for which sl_card_type_is_skipped() is true */
    uint64_t bytes;           /* total size of the files */
    uint64_t allocated_bytes; /* total bytes allocated on the medium */
    uint64_t names;           /* all items, of any type */
    uint64_t mhl_files;       /* *.mhl */
    uint64_t mhl_folders;     /* ascmhl/ */
    uint64_t fillers;         /* left by an interrupted clearing: footage may be recoverable */
};

/* Less unaccounted space than this is too small for a clip, and is not reported. */
#define SL_CARD_CLIP_BYTES_MIN (16u << 20)

/* What formatting the medium would erase besides the walked files. Cards are formatted as a whole,
 * but the user may have named only one folder. Other file systems mounted next to the folder are
 * never accessed. */
enum sl_card_unread_kind {
    SL_UNREAD_NONE,    /* nothing known */
    SL_UNREAD_SIBLING, /* `name` and the walked folder are parts of one card */
    SL_UNREAD_UNKNOWN, /* unknown, because a parent folder cannot be listed */
    /* In the next two cases, `bytes` more are in use, at least SL_CARD_CLIP_BYTES_MIN (known only
     * on FAT and exFAT): */
    SL_UNREAD_BYTES_OUTSIDE, /* outside the walked folder */
    /* although the whole card was walked: an unfinished clip, or a folder with a bad sector, whose
     * names Linux silently omits */
    SL_UNREAD_ORPHAN_BYTES,
    SL_UNREAD_BIND_MOUNT, /* only one folder of the medium is mounted there */
    /* `names` more files and folders are outside the walked folder (UDF) */
    SL_UNREAD_FILES_OUTSIDE,
    /* the mount does not list files marked "hidden", and there may be some */
    SL_UNREAD_HIDDEN_FILES,
};
struct sl_card_unread {
    enum sl_card_unread_kind kind;
    uint64_t bytes, names;
    const char *unhide_option; /* for SL_UNREAD_HIDDEN_FILES: the mount option that shows them */
    char device[64];           /* "/dev/sdb1", or "" */
    char name[SL_NAME_READ_MAX + 1]; /* any bytes */
};
struct sl_card_unread sl_card_find_unread_data(const struct sl_card *card,
                                               const struct sl_card_totals *walked);

/* Returns whether this errno indicates an unreadable area. Devices, drivers and file systems use
 * different codes for that. */
bool sl_card_is_media_errno(int errnum);

/* After a read error, returns whether the card itself is gone (removed, or its reader failed). It
 * tests this by reading a location that was readable when the card was identified. */
bool sl_card_is_gone(struct sl_card *card);

/* The error kind (struct sl_err) for a failure that affects only one area of the medium; the rest
 * may still be readable. */
#define SL_CARD_BAD_AREA "card-read"
bool sl_card_is_bad_sector_error(const struct sl_err *err);

/* Returns the fstat() of the folder that holds the whole card: the walked folder, or its highest
 * ancestor that contains its DCIM, PRIVATE, CLIP or another top-level camera folder. Returns -1
 * with errno if the card is gone. */
int sl_card_stat_top_folder(const struct sl_card *card, struct stat *ret);

/* Returns whether an open folder is inside any card, not only one being read, judging by the same
 * folder names. Also returns true if that cannot be determined. */
bool sl_card_folder_might_be_on_card(const struct sl_os *os, int folder);

/* Returns whether `name`, which the walked folder has, is one that cameras give to a folder on a
 * card, such as DCIM. This is all that a system can know if it shows nothing above that folder. */
bool sl_card_is_camera_folder_name(const struct sl_card *card, const char *name);

/* Returns whether items of this type are only reported by the walk, and not read. */
bool sl_card_type_is_skipped(enum sl_card_type type);
/* Returns a translated description of the type, for a sentence such as "'%s' was left out: %s". */
const char *sl_card_type_text(enum sl_card_type type);
struct sl_view sl_card_item_path(const struct sl_card_item *item); /* borrowed from the item */

/* A depth-first walk. The root (".") comes first, each folder precedes its content, and names are
 * in byte order, so the same content gives the same order on any file system. It uses one
 * descriptor, and memory for SL_CARD_NAMES_BYTES_MAX plus the folders of a path of SL_PATH_MAX. The
 * caller owns *ret; `card` must outlive it. */
struct sl_card_walk;
sl_rc sl_card_walk_new(struct sl_card *card, struct sl_card_walk **ret, struct sl_err *err);
void sl_card_walk_free(struct sl_card_walk *walk);
SL_OWNED(card_walk)

/* Makes the walk report a folder that we have no permission to read (such as lost+found) as
 * SL_CARD_DENIED and skip it. Call this before the walk begins. An offload does not use it, because
 * it needs the whole card. */
void sl_card_walk_skip_denied(struct sl_card_walk *walk);

/* Returns the next item, or sets *more to false at the end and on every later call. After a
 * failure, *ret is invalid and the walk may only be freed. Limits: SL_PATH_MAX, SL_FILE_BYTES_MAX,
 * SL_ROLL_FILES_MAX (items of all types together) and SL_CARD_NAMES_BYTES_MAX. A folder that cannot
 * be opened fails the walk, unless it belongs to an operating system (SL_CARD_OS_DENIED). A file
 * that cannot be opened is detected by sl_first_read_open(). */
sl_rc sl_card_walk_next(struct sl_card_walk *walk, struct sl_card_item *ret, bool *more,
                        struct sl_err *err);

/* Returns the totals and the walk hash of the items so far. Either pointer may be NULL.
 *
 * The walk hash is SHA-256 over these fields of every item, in order: one letter ('f' file, 'd'
 * folder, 'l' link, 'p' fifo, 's' socket, 'b' device, 'm' mount, 'c' permission denied, 'o' left
 * out, 'y' operating system's, 'u' unreadable, 'z' filler), path length (u32), path, size (u64),
 * mtime seconds (i64) and nanoseconds (u32). Integers are little-endian. The times of "." and of
 * mounts count as 0, because exFAT gives the root the time of mounting. Modes are omitted, because
 * on FAT they come from the mount options. */
void sl_card_walk_get_summary(const struct sl_card_walk *walk, uint8_t hash[SL_SHA256_BYTES],
                              struct sl_card_totals *totals);

/* Walks the whole card only for its walk hash and totals. If they differ before and after an
 * offload, the card changed. */
sl_rc sl_card_hash_listing(struct sl_card *card, uint8_t hash[SL_SHA256_BYTES],
                           struct sl_card_totals *totals, struct sl_err *err);

/* ---- files that clearing creates on a card (clear/clear.h) ----
 *
 * All are in the card's root. They count as fillers only if the marker file exists, or file number
 * 1, which replaces it briefly (clear/overwrite.c). Otherwise they are ordinary files, whatever
 * they contain. */

/* "FILL0000.BIN" with NUL: such a name takes the least directory space */
#define SL_FILLER_NAME_BYTES 13u
#define SL_FILLERS_MAX       10000u
/* the marker: an empty file that shows that clearing is in progress */
#define SL_FILLER_MARKER     0u
#define SL_FILLER_ZEROS      4096u /* the other fillers begin with this many zeros */

/* Writes a filler's name. `number` must be less than SL_FILLERS_MAX. */
void sl_card_filler_name(uint32_t number, char ret[SL_FILLER_NAME_BYTES]);
/* The name of an empty file that only occupies directory slots, such as "00000017". On exFAT it
 * takes three slots, plus `extra_slots` (at most SL_FILLER_EXTRA_SLOTS_MAX). */
#define SL_FILLER_EXTRA_SLOTS_MAX 2u
#define SL_FILLER_SLOT_NAME_BYTES (8u + 15u * SL_FILLER_EXTRA_SLOTS_MAX + 1u)
void sl_card_directory_slot_filler_name(uint32_t number, unsigned extra_slots,
                                        char ret[SL_FILLER_SLOT_NAME_BYTES]);

/* ---- identity ---- */

#define SL_CARD_SAMPLED_FILES 16u
#define SL_CARD_SAMPLES       UINT64_C(8)
#define SL_CARD_SAMPLE_BYTES  4096u

struct sl_card_identity {
    uint8_t card[SL_SHA256_BYTES]; /* treat as a secret: computing it requires the whole card */
    uint8_t walk_hash[SL_SHA256_BYTES]; /* the walk hash, to compare with after the offload */
    /* Values that a roll saves so that it can be resumed if they change: the time of the first file
     * in the identity, and a hash of the operating system files (zero if there are none). */
    int64_t first_mtime_s;
    uint8_t os_files_hash[SL_SHA256_BYTES];
    struct sl_card_totals totals;
};

/* An observer of a walk: `on_item` is called for every item, in order. */
struct sl_card_observer {
    void (*on_item)(void *ctx, const struct sl_card_item *item);
    void *ctx;
};

/* Computes the card's identity, to which the resume state is bound. It is the same on a machine in
 * another time zone, and after macOS or Windows has added its own files. It is SHA-256 over the
 * bytes "safelight card 2" and a NUL, a hash of the walk, and samples.
 *
 * The hash differs from the walk hash in three ways. It omits "." and all `is_os_file` items. Only
 * files have times, in whole seconds. The first file's time is taken modulo 900, and every other
 * time is relative to the first file's, so all times may shift together by multiples of 15 minutes.
 *
 * Samples come from the SL_CARD_SAMPLED_FILES largest non-empty files in that hash, largest first,
 * with ties in walk order. Each sample is: path length (u32), path, offset (u64), length (u32),
 * data. Integers are little-endian. A file of at most SL_CARD_SAMPLES * SL_CARD_SAMPLE_BYTES bytes
 * is one sample. In a larger file, sample i of 0..7 starts at i * (size - SL_CARD_SAMPLE_BYTES) /
 * 7, rounded down.
 *
 * `observer` (may be NULL) observes the same walk, which saves a second one. Returns SL_E_USAGE if
 * the walk did not find a path given to sl_card_exclude_paths(). Returns SL_E_SYSTEM if permission
 * is denied for any item; the observer has then seen all such items as SL_CARD_DENIED. *ret is
 * unchanged on failure. */
sl_rc sl_card_identify(struct sl_card *card, const struct sl_card_observer *observer,
                       struct sl_card_identity *ret, struct sl_err *err);

/* A state saved by release 0.1 is bound to everything on the card: "safelight card 1" and a NUL,
 * the walk hash, and samples of the largest files. The candidates for that identity cover every
 * shift of all times by a multiple of 15 minutes (up to 26 hours either way), with and without
 * operating system files. */
#define SL_CARD_LEGACY_IDS_MAX ((size_t)2 * (2 * 26 * 4 + 1))
struct sl_card_legacy_id {
    uint8_t card[SL_SHA256_BYTES];
    int64_t time_shift_s;  /* for sl_card_set_listing_options() */
    bool without_os_files; /* for sl_card_set_listing_options() */
};
/* Computes the candidates with one more walk. `ret` must have space for SL_CARD_LEGACY_IDS_MAX of
 * them. */
sl_rc sl_card_compute_legacy_ids(struct sl_card *card, struct sl_card_legacy_id *ret, size_t *count,
                                 struct sl_err *err);

/* Presents the card as it was when a roll was started: adds `time_shift_s` to all times, and with
 * `without_os_files` makes walks omit all `is_os_file` items. Call this only while no walk is in
 * progress. It invalidates the results of earlier walks. */
void sl_card_set_listing_options(struct sl_card *card, int64_t time_shift_s, bool without_os_files);
