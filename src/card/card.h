/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A camera card: a folder that is read and never written. Start of the flow: the walk gives what
 * stands on it in a fixed order, identity says whether it is the same card as before, reading.h
 * and second.h read the files' bytes twice.
 *
 * Nothing on the card changes by being read, access times included (O_NOATIME; where the card
 * refuses that, sl_card_remark() says so). Nothing leads out of it: symbolic links are never
 * followed, other file systems mounted beneath it are not entered.
 *
 * How things fail, in the whole room: SL_E_BROKEN when the card is not what it was a moment ago
 * (something changed, grew, shrank or vanished, or its file system contradicts itself),
 * SL_E_SYSTEM when it cannot be read (permissions, a failing reader, memory), SL_E_USAGE when it
 * is past a limit of base/limits.h. Every message names the file, escaped for a terminal.
 */
#pragma once

#include "base/bytes.h"
#include "base/limits.h"
#include "base/os.h"
#include "base/own.h"
#include "base/sorted.h"
#include "crypto/derive.h"

/* Names (and 5 bytes for each) that wait: of the folder being walked and of those
 * above it. About two million names in one folder. */
#define SL_CARD_NAMES_BYTES_MAX (64u << 20)

/* What the two readings of a long file ask the medium for at once. Many small requests cost more
 * than the same bytes in few; with little memory see sl_card_read_less(). */
#define SL_CARD_AT_ONCE     (4u << 20)
#define SL_CARD_AT_ONCE_LOW (512u << 10)

/* An open card. May be shared by threads once open. `os` must outlive it. */
struct sl_card;

/* Open the folder `path` (a link to it is followed, as it is the person's word). The caller owns
 * *ret. SL_E_MISSING where there is nothing, SL_E_USAGE where it is not a folder. */
sl_rc sl_card_open(const struct sl_os *os, const char *path, struct sl_card **ret,
                   struct sl_err *err);
void sl_card_free(struct sl_card *card);
SL_OWNED(card)

/* To be said before anything of it is read: its readings ask for SL_CARD_AT_ONCE_LOW at once. */
void sl_card_read_less(struct sl_card *card);
/* Likewise: where its walks put the names of a large folder. It outlives them. */
void sl_card_put_aside(struct sl_card *card, const struct sl_aside *aside);

/* To be said before anything of it is read: what the medium does not give (a bad sector, a damaged
 * folder) is told of by walks, as SL_CARD_UNREAD or `cut_short`, and ends nothing. */
void sl_card_go_past(struct sl_card *card);

/* To be said once, before the walk begins: these files and folders are not gone into, by the
 * person's own word, for the sake of the others (SL_CARD_LEFT). Paths beneath the card; "./" and
 * slashes too many do no harm. SL_E_MISSING where there is none of that name; where the card spells
 * it otherwise (FAT finds it all the same) sl_card_identify() says so. */
sl_rc sl_card_leave_out(struct sl_card *card, const char *const *paths, size_t count,
                        struct sl_err *err);

/* To be said before anything of it is read: it is no folder, but these files, wherever they lie,
 * each under a name that it is given here. Nothing else of the folder is looked at. Links are
 * followed, as they are the person's word. Borrowed for as long as the card is open. */
struct sl_card_given {
    const char *name; /* one that can stand in a folder */
    const char *path;
};
void sl_card_give(struct sl_card *card, const struct sl_card_given *files, size_t count);

/* The card's folder, to ask the seam about (disk, space). Stays the card's. */
int sl_card_fd(const struct sl_card *card);

/* One sentence for the person when something read so far may have changed an access time (the
 * files are another person's and the card is not mounted noatime or read-only), else NULL. It is
 * a remark, not a warning: no content is touched. */
const char *sl_card_remark(const struct sl_card *card);

/* Open `path` beneath the card for reading: no link followed, no mount crossed, no access time
 * changed where that can be had. Paths up to SL_PATH_MAX (the kernel takes one byte less) go in
 * two steps. `flags` are more open flags (O_DIRECTORY, O_DIRECT). Returns a descriptor, or -1
 * with errno. */
int sl_card_reach(struct sl_card *card, struct sl_view path, int flags);

/* A program of ours begins or ends to read a file of the card, through the page cache. What it has
 * in hand must not make the second reading look like one from memory: that waits for it. */
void sl_card_guest(struct sl_card *card, bool comes);

/* ---- the walk ---- */

enum sl_card_type {
    SL_CARD_FILE,
    SL_CARD_FOLDER,
    /* What is told and left out: */
    SL_CARD_LINK,
    SL_CARD_FIFO,
    SL_CARD_SOCKET,
    SL_CARD_DEVICE,
    SL_CARD_MOUNT,  /* a folder that another file system covers */
    SL_CARD_CLOSED, /* one that we may not read; only where sl_card_walk_pass_closed() was said */
    SL_CARD_LEFT,   /* left out by the person's own word: sl_card_leave_out() */
    SL_CARD_SYSTEM, /* what a system keeps for itself (`of_system`), and we may not read */
    SL_CARD_UNREAD, /* the medium does not give it: a bad sector, a damaged folder */
    SL_CARD_FILLER, /* nothing but zeros: clearing the card was interrupted (filler.c) */
};

/* What tells that a file is still the one that the walk saw. Inode numbers are not part of it:
 * FAT and exFAT draw new ones whenever memory runs short. */
struct sl_card_stamp {
    uint64_t size; /* 0 for all but files */
    int64_t mtime_s;
    uint32_t mtime_ns;
};

struct sl_card_item {
    enum sl_card_type type;
    struct sl_card_stamp stamp;
    uint32_t mode; /* permission bits, 07777 at most */
    uint64_t held; /* bytes of the medium that it takes */
    bool mhl;      /* a file named *.mhl or a folder named ascmhl, in any case */
    /* What a Mac, Windows or Linux puts on any card for itself: .Spotlight-V100, .DS_Store and the
     * like. Never a file of SL_CARD_ASTRAY_LEAST, nor what a person threw away. */
    bool of_system;
    bool cut_short;              /* a folder whose list broke off: more may be in it than is met */
    size_t path_bytes;           /* 1..SL_PATH_MAX */
    char path[SL_PATH_MAX + 1u]; /* beneath the card, any bytes, ended by NUL; "." for the card */
};

struct sl_card_totals {
    uint64_t files, folders; /* the card's own folder is one */
    uint64_t skipped;        /* all that sl_card_skipped() tells of */
    uint64_t bytes;          /* of files */
    uint64_t held;           /* bytes of the medium that all of it takes */
    uint64_t names;          /* everything that was met, whatever it is */
    uint64_t mhl_files;      /* *.mhl */
    uint64_t mhl_folders;    /* ascmhl/ */
    uint64_t fillers;        /* that an interrupted clearing left: film may lie beneath */
};

/* Fewer bytes in use than these are too little for a clip, and nothing is said of them. */
#define SL_CARD_ASTRAY_LEAST (16u << 20)

/* What whoever formats the medium loses besides what was walked: cards are formatted whole, and
 * somebody may have named a folder of one. Asks nothing of other file systems mounted beside it. */
enum sl_card_beside {
    SL_CARD_ALONE,  /* nothing that is known of */
    SL_CARD_NAMED,  /* `name`: it and the folder that was walked are parts of one card */
    SL_CARD_UNSEEN, /* that cannot be known: a folder above it cannot be listed */
    /* `bytes` more are in use, SL_CARD_ASTRAY_LEAST at least (known of FAT and exFAT only): */
    SL_CARD_MORE,   /* beside the folder that was walked */
    SL_CARD_ASTRAY, /* all of the card was walked: a clip that the camera never closed, or a folder
                       with a bad sector, whose names Linux leaves out without a word */
    SL_CARD_BOUND,  /* only a folder of the medium is mounted there */
    SL_CARD_OTHERS, /* `names` more files and folders are beside the folder that was walked (UDF) */
    SL_CARD_HIDES,  /* names with the mark "hidden" are not listed, and there may be some */
};
struct sl_card_rest {
    enum sl_card_beside kind;
    uint64_t bytes, names;
    const char *unhide;              /* the mount option that shows them: SL_CARD_HIDES */
    char device[64];                 /* "/dev/sdb1", or "" */
    char name[SL_NAME_READ_MAX + 1]; /* any bytes */
};
struct sl_card_rest sl_card_rest(const struct sl_card *card, const struct sl_card_totals *walked);

/* Some of it cannot be read: is the card itself gone (pulled out, its reader dead)? A place is read
 * again that could be read when it was identified. */
bool sl_card_is_gone(struct sl_card *card);

/* The kind (struct sl_err) of a failure that is one place's of the medium: the rest may be read. */
#define SL_CARD_BAD_PLACE "card-read"
bool sl_card_is_bad_place(const struct sl_err *err);

/* The folder that holds all of the card, as fstat() tells it: the one that was walked, or the
 * highest above it that holds its DCIM, PRIVATE, CLIP or what else cameras make at the top of a
 * card. -1 with errno where the card is gone. */
int sl_card_top(const struct sl_card *card, struct stat *ret);

/* Does an open folder lie in that of some card? By the same names: it need not be one that is
 * read. True also where that cannot be known. */
bool sl_card_is_around(const struct sl_os *os, int folder);

/* Whether the walk only tells of this and nothing is to be read from it. */
bool sl_card_skipped(enum sl_card_type type);
/* What it is, for a sentence such as "'%s' was left out: %s"; already translated. */
const char *sl_card_type_words(enum sl_card_type type);
struct sl_view sl_card_path(const struct sl_card_item *item); /* borrowed from the item */

/* The walk: depth first, the names of a folder in the order of their bytes, a folder before what
 * is in it, the card itself (".") first. So the same content always comes in the same order,
 * whatever the file system's. Memory: SL_CARD_NAMES_BYTES_MAX and what a path of SL_PATH_MAX may
 * have of folders; one descriptor. The caller owns *ret; `card` must outlive it. */
struct sl_card_walk;
sl_rc sl_card_walk_new(struct sl_card *card, struct sl_card_walk **ret, struct sl_err *err);
void sl_card_walk_free(struct sl_card_walk *walk);
SL_OWNED(card_walk)

/* To be said before the walk begins: a folder that we may not read (lost+found at the top of a
 * disk) is told as SL_CARD_CLOSED and left out. Not for an offload, which wants all of the card. */
void sl_card_walk_pass_closed(struct sl_card_walk *walk);

/* The next item, or *more = false at the end (and ever after). After a failure *ret holds nothing
 * and the walk is only good for being freed. Limits: SL_PATH_MAX, SL_FILE_BYTES_MAX,
 * SL_ROLL_FILES_MAX (items of every type together), SL_CARD_NAMES_BYTES_MAX. A folder that cannot
 * be opened fails the walk, unless it is a system's (SL_CARD_SYSTEM); a file that cannot be opened
 * is met by sl_reading_open(). */
sl_rc sl_card_next(struct sl_card_walk *walk, struct sl_card_item *ret, bool *more,
                   struct sl_err *err);

/* What was walked so far: the totals and the walk hash, which is SHA-256 over, for every item in
 * order: one letter ('f' file, 'd' folder, 'l' link, 'p' fifo, 's' socket, 'b' device, 'm' mount,
 * 'c' closed, 'o' left out, 'y' a system's, 'u' not given, 'z' a filler), path length (u32), path,
 * size (u64), mtime seconds (i64), nanoseconds (u32), integers little-endian. The times of "." and
 * of mounts count as 0: exFAT gives the card's own folder the time at which it was mounted. Modes
 * are left out: on FAT they are the mount's. Either pointer may be NULL. */
void sl_card_walk_now(const struct sl_card_walk *walk, uint8_t hash[SL_SHA256_BYTES],
                      struct sl_card_totals *totals);

/* Walk the whole card for its walk hash and totals alone: the same before and after an offload,
 * or the card changed meanwhile. */
sl_rc sl_card_walk_whole(struct sl_card *card, uint8_t hash[SL_SHA256_BYTES],
                         struct sl_card_totals *totals, struct sl_err *err);

/* ---- what clearing puts on a card (clear/clear.h) ----
 *
 * All of it lies at the card's top, and counts only where the mark does, or number 1 in its place
 * (a moment's work, clear/fill.c). Without that it is somebody's own, whatever is in it. */

#define SL_FILLER_NAME  13u /* "FILL0000.BIN" with NUL: such a name takes least room in a folder */
#define SL_FILLERS_MAX  10000u
#define SL_FILLER_MARK  0u    /* an empty file: this card is being cleared */
#define SL_FILLER_ZEROS 4096u /* the others begin with these */

/* `number` is below SL_FILLERS_MAX. */
void sl_filler_name(uint32_t number, char ret[SL_FILLER_NAME]);
/* Of an empty file that only takes a place in its folder: "00000017". On exFAT a name takes three
 * places, and `more` (up to SL_FILLER_MORE) beyond these. */
#define SL_FILLER_MORE  2u
#define SL_FILLER_PLACE (8u + 15u * SL_FILLER_MORE + 1u)
void sl_filler_place(uint32_t number, unsigned more, char ret[SL_FILLER_PLACE]);

/* ---- identity ---- */

#define SL_CARD_SAMPLED_FILES 16u
#define SL_CARD_SAMPLES       UINT64_C(8)
#define SL_CARD_SAMPLE_BYTES  4096u

struct sl_card_identity {
    uint8_t card[SL_SHA256_BYTES]; /* secret-like: whoever has it has had the whole card */
    uint8_t walk[SL_SHA256_BYTES]; /* the walk hash, to compare with after the offload */
    /* What a roll must remember to be gone on with where these are others: the time of the first
     * file that counts, and a hash over what systems keep there for themselves, or zero. */
    int64_t clock_s;
    uint8_t systems[SL_SHA256_BYTES];
    struct sl_card_totals totals;
};

/* Whoever looks on while a card is walked: `see` is called for every item, in order. */
struct sl_card_seer {
    void (*see)(void *who, const struct sl_card_item *item);
    void *who;
};

/* Identity: what a state for going on is bound to. It is the same on a machine in another time
 * zone, and after a Mac or Windows has left its own files there. SHA-256 over the
 * bytes "safelight card 2" and a NUL; a hash of the walk; and samples.
 *
 * The hash is the walk hash but for three things: "." and everything `of_system` are not in it;
 * only files have times, in whole seconds; the first file has the remainder of its own by 900,
 * every other those from the first one's to its own. (So all times may move by quarters of an
 * hour.)
 *
 * Samples are taken of the SL_CARD_SAMPLED_FILES largest files in it that are not empty (of equal
 * ones, the earlier in the walk; largest first). Each is path length (u32), path, offset (u64),
 * length (u32), the bytes; integers little-endian. A file of at most SL_CARD_SAMPLES *
 * SL_CARD_SAMPLE_BYTES is one sample; of a larger one sample i of 0..7 starts at i * (size -
 * SL_CARD_SAMPLE_BYTES) / 7, rounded down.
 *
 * `seer` (or NULL) looks on, so that the card is walked once for both. SL_E_USAGE where the walk
 * met no file or folder for a path of sl_card_leave_out(). SL_E_SYSTEM where we may not read
 * something: the seer was shown all of it, as SL_CARD_CLOSED. *ret is untouched on failure. */
sl_rc sl_card_identify(struct sl_card *card, const struct sl_card_seer *seer,
                       struct sl_card_identity *ret, struct sl_err *err);

/* Release 0.1 bound its states to everything on the card: "safelight card 1" and a NUL, the walk
 * hash, samples of the largest files. What that was before all times moved by quarters of an hour
 * (26 hours either way), and before systems left their files there: */
#define SL_CARD_FORMERS_MAX ((size_t)2 * (2 * 26 * 4 + 1))
struct sl_card_former {
    uint8_t card[SL_SHA256_BYTES];
    int64_t later_s;      /* for sl_card_see_as() */
    bool without_systems; /* likewise */
};
/* Walks the card once more. `ret` has room for SL_CARD_FORMERS_MAX. */
sl_rc sl_card_formers(struct sl_card *card, struct sl_card_former *ret, size_t *count,
                      struct sl_err *err);

/* From now on the card is seen as it was when a roll of it was begun: all its times are so much
 * later, and where `without_systems`, walks pass over everything `of_system`. To be said while no
 * walk is under way; what walks told before does not hold any more. */
void sl_card_see_as(struct sl_card *card, int64_t later_s, bool without_systems);
