/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face: what is plugged into this machine, cards of cameras and recorders and
 * other disks. Include it besides safelight.h: only who looks for cards needs it.
 */
#ifndef SAFELIGHT_PLUGGED_H
#define SAFELIGHT_PLUGGED_H

#include <safelight.h>

#define SL_PLUGGED_ROLL 65u /* bytes, NUL included */

struct sl_plugged {
    const char *folder; /* where it is mounted; any bytes, not escaped */
    bool card; /* a camera or recorder wrote on it; all that follows up to `roll` is of it */
    char card_type[24]; /* "sony-xavc", "mixed" (docs/crew/cards.md); "" where it is no card */
    char maker[160];    /* the same for people */
    uint64_t clips, files, bytes;
    /* What a roll of it may be called: its reel, else day and minute of its newest clip; and a
     * number, where a card that was shown before it has the same. "" where it has no file. */
    char roll[SL_PLUGGED_ROLL];
    unsigned keepers;    /* of productions, whose folders lie on it: never a card */
    uint64_t free_bytes; /* where something could be written */
    char disk[160];      /* the physical disks beneath, "sdb"; "": nobody knows */
    char trouble[480];   /* why it could not be read to the end; "" */
    bool half_cleared;   /* clearing it was interrupted: film can still be found on it */
    uint64_t all_bytes;  /* its size */
    /* Why its file system is a poor choice for a keeper: a stable word (docs/reference/json.md) and a
     * message. Both are "" for a card, and where nothing is wrong. */
    const char *warning_kind, *warning;
};
typedef sl_rc sl_plugged_each(void *who, const struct sl_plugged *one, struct sl_err *err);
/* Show everything that is mounted beneath /media, /run/media and /mnt, but for what other machines
 * serve, and disks in memory. Names are read, no file is opened, nothing is written. A disk that
 * cannot be read is shown with its trouble. */
sl_rc sl_plugged_list(struct sl *sl, sl_plugged_each *each, void *who, struct sl_err *err);

struct sl_unmounted {
    const char *device;      /* "/dev/sdb1" */
    const char *label;       /* any bytes, not escaped; "": none, or unknown */
    const char *file_system; /* "ntfs", "exfat", ...; "": unknown */
    uint64_t bytes;
    const char *reason_kind; /* stable: "ntfs", "encrypted" or "other" */
    const char *reason;      /* the likely cause, and on a second line what to do */
};
typedef sl_rc sl_unmounted_each(void *who, const struct sl_unmounted *one, struct sl_err *err);
/* Show every volume of a removable disk that is plugged in but not mounted. */
sl_rc sl_plugged_unmounted(struct sl *sl, sl_unmounted_each *each, void *who, struct sl_err *err);

/* Test whether a keeper could store footage in `folder`: write one file there, and remove it. */
sl_rc sl_plugged_test(struct sl *sl, const char *folder, struct sl_err *err);

/* The folders alone, at once: nothing that is plugged in is touched. One may be shown twice. */
typedef sl_rc sl_plugged_folder(void *who, const char *folder, struct sl_err *err);
sl_rc sl_plugged_folders(struct sl *sl, sl_plugged_folder *each, void *who, struct sl_err *err);

/* What an offload writes with where nobody says it: *ret is "" where the home knows a production,
 * else the path of the only file *.kit in the home's folder and at the top of what is plugged in,
 * but for `card`, the folder that will be offloaded (NULL: none). SL_E_MISSING: there is none;
 * SL_E_USAGE names several. */
#define SL_KIT_PATH_BYTES 4097u
sl_rc sl_kit_find(struct sl *sl, const struct sl_home_at *at, const char *card,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err);
/* Show the path of every such file, whatever the home knows; none is no failure. */
typedef sl_rc sl_kit_each(void *who, const char *path, struct sl_err *err);
sl_rc sl_kit_list_near(struct sl *sl, const struct sl_home_at *at, const char *card,
                       sl_kit_each *each, void *who, struct sl_err *err);
/* What waits for one keeper goes on a disk that somebody carries to its owner, the longest first:
 * into `folder`, whose content is copied into the keeper's own. It goes on waiting here until the
 * keeper proves it. SL_OK as well where the disk is full before the end, or where nothing waits:
 * then nothing is written. */
struct sl_send_disk {
    struct sl_home_at at;
    const char *keeper, *disk; /* its name; any folder of the disk */
};
struct sl_disk_loaded {
    uint64_t objects, bytes, waiting; /* on it now; objects that waited */
    bool full;
    char folder[4200];  /* on the disk */
    char keepers[4200]; /* where its content goes, as the keeper's owner types it */
};
sl_rc sl_send_to_disk(struct sl *sl, const struct sl_send_disk *job, struct sl_disk_loaded *ret,
                      struct sl_err *err);

/* As sl_send_spool(), to where the keepers are by another kit of the same production, the file
 * `newer` (NULL: none): keepers move, and a kit that was made before never learns it. */
sl_rc sl_send_where(struct sl *sl, const struct sl_home_at *at, const char *newer,
                    struct sl_sent *ret, struct sl_err *err);
/* The same; with `stay` it ends only once nothing waits any more, or when it is stopped: who is
 * away is looked for every few seconds. */
struct sl_send {
    struct sl_home_at at;
    const char *newer;
    bool stay;
};
sl_rc sl_send_as(struct sl *sl, const struct sl_send *job, struct sl_sent *ret, struct sl_err *err);
/* A production in a home that lies at the top of a disk that is plugged in, or in a folder there.
 * Of copies of one home the first is shown; nothing is unlocked to tell. */
struct sl_plugged_home {
    const char *path;       /* for --home; any bytes, not escaped */
    const char *production; /* for --production, where that home knows several */
};
typedef sl_rc sl_plugged_home_each(void *who, const struct sl_plugged_home *one,
                                   struct sl_err *err);
sl_rc sl_plugged_homes(struct sl *sl, sl_plugged_home_each *each, void *who, struct sl_err *err);

/* A home whose disk may be pulled out while it is copied: what it holds, in locked memory. */
struct sl_home_held;
/* Unlock it. SL_E_REFUSED where it is not the maker's. The caller frees *ret. */
sl_rc sl_home_hold(struct sl *sl, const struct sl_home_at *at, struct sl_home_held **ret,
                   struct sl_err *err);
void sl_home_held_free(struct sl_home_held *h);
/* Whether the film is lost with it. */
enum sl_only_key sl_home_held_key(const struct sl_home_held *h);
/* Whether a way back was left at its keepers: then 24 words on paper do instead of a copy. */
bool sl_home_held_way_back(const struct sl_home_held *h);
/* Write a copy under the same passphrase into a new folder of `disk`, "safelight" where that is
 * free, and read it back. ret: that folder. One that an earlier run wrote there is found again.
 * SL_E_USAGE: the home itself lies on that disk. */
sl_rc sl_home_held_copy(struct sl_home_held *h, const char *disk, char ret[SL_KIT_PATH_BYTES],
                        struct sl_err *err);

/* From now on a passphrase that opened a home, or was chosen for one, is tried first on the next,
 * until sl_end(): of one home and its copy it is the same. */
void sl_keep_passphrase(struct sl *sl);

/* As sl_kit_make_one(), into the folder of a home that may not be there yet; without lockers, to
 * every locker there is. */
sl_rc sl_kit_make_here(struct sl *sl, const struct sl_kit_make *job, struct sl_kit_made *ret,
                       struct sl_err *err);

#endif
