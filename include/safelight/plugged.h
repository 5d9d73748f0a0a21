/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the media connected to this machine, both cards from cameras and recorders and other
 * disks, and the kits and key folders (homes) on them. Include this file in addition to safelight.h
 * if you need it.
 */
#ifndef SAFELIGHT_PLUGGED_H
#define SAFELIGHT_PLUGGED_H

#include <safelight.h>

#define SL_PLUGGED_ROLL 65u /* bytes, NUL included */

struct sl_plugged {
    const char *folder; /* mount point; any bytes, not escaped */
    bool card; /* written by a camera or recorder; the members up to `roll` describe that card */
    char card_type[24]; /* "sony-xavc", "mixed" (docs/reference/cards.md); "" if it is not a card */
    char maker[160];    /* the same, for display */
    uint64_t clips, files, bytes;
    /* A suggested roll name: the card's reel name, or else the date and minute of its newest clip.
     * A number is appended if a card listed earlier has the same name. It is "" if the card has no
     * files. */
    char roll[SL_PLUGGED_ROLL];
    unsigned keepers; /* keeper folders of productions on it; a disk that has any is never a card */
    uint64_t free_bytes; /* free space, if it is writable */
    char disk[160];      /* the underlying physical disks, "sdb"; "": unknown */
    char trouble[480];   /* why it could not be read completely, or "" */
    bool half_cleared;  /* overwriting with zeros was interrupted: footage can still be recovered */
    uint64_t all_bytes; /* its size */
    /* Why its file system is a poor choice for a keeper: a stable code (docs/schema/cards.json) and
     * a message. Both are "" for a card, and if nothing is wrong. */
    const char *warning_kind, *warning;
    /* An offload's warnings about deleted files, placeholders and lost clips, one in each line. */
    const char *notices;
    bool built_in;         /* on the system's disk, or on a bus that does not unplug */
    bool system_disk;      /* on the same physical disk as the running system */
    bool needs_unplugging; /* mounted through FUSE, with a cache that this user cannot empty */
    struct sl_meaning trouble_meaning, warning_meaning;
    const struct sl_meaning *notice_meanings; /* one for each line of `notices` */
    bool own_folders; /* with `card`: its clips are all in folders that no known camera makes */
    /* Without `card`: the clips that were seen on it. Only the user knows whether it is a card, so
     * ask. If there are any, `bytes` and `roll` are set too, but the name may not be unique. */
    uint64_t other_clips;
};
typedef sl_rc sl_plugged_each(void *who, const struct sl_plugged *one, struct sl_err *err);
/* List everything mounted under /media, /run/media and /mnt, except network file systems and RAM
 * disks. This reads only names: it opens no file and writes nothing. An unreadable disk is listed
 * with `trouble` set. */
sl_rc sl_plugged_list(struct sl *sl, sl_plugged_each *each, void *who, struct sl_err *err);

/* The same for one folder, wherever it is. SL_E_MISSING: it does not exist. */
sl_rc sl_plugged_describe(struct sl *sl, const char *folder, sl_plugged_each *each, void *who,
                          struct sl_err *err);

struct sl_unmounted {
    const char *device;      /* "/dev/sdb1" */
    const char *label;       /* any bytes, not escaped; "": none, or unknown */
    const char *file_system; /* "ntfs", "exfat", ...; "": unknown */
    uint64_t bytes;
    const char *reason_kind; /* stable: "ntfs", "encrypted" or "other" */
    const char *reason;      /* the likely cause, and on a second line what to do */
    struct sl_meaning reason_meaning;
};
typedef sl_rc sl_unmounted_each(void *who, const struct sl_unmounted *one, struct sl_err *err);
/* List every volume of a removable disk that is connected but not mounted. */
sl_rc sl_plugged_unmounted(struct sl *sl, sl_unmounted_each *each, void *who, struct sl_err *err);

/* Report the warnings about deleted files and placeholders that `job` would give for `folder`.
 * This reads only names, and needs no key. *trashed: how many deleted files it would store. */
sl_rc sl_offload_preview(struct sl *sl, const struct sl_offload *job, const char *folder,
                         uint64_t *trashed, struct sl_err *err);

/* Test whether a keeper could store footage in `folder`: write one file there, and remove it. */
sl_rc sl_plugged_test(struct sl *sl, const char *folder, struct sl_err *err);

/* sl_plugged_folders() lists only the mount points. It returns at once, because it does not touch
 * the disks. A folder may be listed twice. */
typedef sl_rc sl_plugged_folder(void *who, const char *folder, struct sl_err *err);
sl_rc sl_plugged_folders(struct sl *sl, sl_plugged_folder *each, void *who, struct sl_err *err);

/* sl_kit_find() finds the default kit for an offload. *ret is "" if the home knows a production.
 * Otherwise it is the path of the only *.kit file in the home's folder and in the top folders of
 * connected disks. `card`, the folder to be offloaded (may be NULL), is not searched. SL_E_MISSING:
 * there is no kit. SL_E_USAGE: there are several, and the message names them. */
#define SL_KIT_PATH_BYTES 4097u
sl_rc sl_kit_find(struct sl *sl, const struct sl_home_at *at, const char *card,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err);
/* sl_kit_list_near() lists the path of every such kit file, even if the home knows a production.
 * Finding none is not an error. */
typedef sl_rc sl_kit_each(void *who, const char *path, struct sl_err *err);
sl_rc sl_kit_list_near(struct sl *sl, const struct sl_home_at *at, const char *card,
                       sl_kit_each *each, void *who, struct sl_err *err);
/* Copy the spooled data for one keeper, oldest first, to a disk that someone carries to the
 * keeper's owner. The data goes into `folder`, whose contents the owner copies into the keeper's
 * folder. It stays in the spool until the keeper's copy is verified. The result is also SL_OK if
 * the disk fills up, or if nothing is waiting, in which case nothing is written. */
struct sl_send_disk {
    struct sl_home_at at;
    const char *keeper, *disk; /* the keeper's name; any folder on the disk */
};
struct sl_disk_loaded {
    uint64_t objects, bytes, waiting; /* objects and bytes on the disk; objects that were waiting */
    bool full;
    char folder[4200];       /* on the disk */
    char keepers[4200];      /* destination of its contents, as the keeper's owner types it */
    bool card_lacks_verdict; /* as in struct sl_sent */
};
sl_rc sl_send_to_disk(struct sl *sl, const struct sl_send_disk *job, struct sl_disk_loaded *ret,
                      struct sl_err *err);

/* The disks that were behind, and got rolls from the other connected disks. */
struct sl_updated_disk {
    char name[65];
    unsigned rolls;
    uint64_t bytes;
    bool verified; /* false: only copied; the next guided offload reads the copies back */
};
struct sl_updated {
    unsigned count;
    struct sl_updated_disk disks[32];
};
/* The update at the end of a guided offload. Its failure changes no verdict. */
struct sl_offload_update {
    bool attempted; /* false: no card got a verdict, or the user stopped or gave up */
    struct sl_updated updated;
    struct sl_err outcome; /* SL_OK: it finished. SL_E_CANCELLED: the user stopped it */
    /* As in struct sl_status, when the offload ended. The caller frees the times. */
    bool has_unfinished_times;
    unsigned unfinished;
    int64_t *unfinished_times;
};
struct sl_send {
    struct sl_home_at at;
    /* Another kit file of the same production, which supplies the keepers' addresses; or NULL. A
     * kit never learns that a keeper has moved since the kit was made. */
    const char *newer;
    bool stay;    /* retry unreachable keepers until the spool is empty, or until sl_stop() */
    bool dry_run; /* only report what waits, and what an update would copy */
    struct sl_updated *updated;   /* filled even after a failure; may be NULL */
    struct sl_rotation *rotation; /* the state afterwards (safelight/rotation.h); may be NULL */
    bool disks_only;              /* what waits for a server keeps waiting */
};
/* Upload the spool to the keepers, and update each connected disk that was away during an offload
 * with this key. SL_E_RETRY: something is still waiting. */
sl_rc sl_send_as(struct sl *sl, const struct sl_send *job, struct sl_sent *ret, struct sl_err *err);

/* A production in a home on a connected disk, either in the disk's top folder or one level below.
 * If a home has several copies, only the first is listed. Nothing is unlocked to detect this. */
struct sl_plugged_home {
    const char *path;       /* for --home; any bytes, not escaped */
    const char *production; /* for --production, if that home knows several */
    bool has_passphrase;    /* it does not open without one */
};
typedef sl_rc sl_plugged_home_each(void *who, const struct sl_plugged_home *one,
                                   struct sl_err *err);
sl_rc sl_plugged_homes(struct sl *sl, sl_plugged_home_each *each, void *who, struct sl_err *err);

/* The contents of a home, held in locked memory so that its disk can be unplugged while it is
 * copied. */
struct sl_home_held;
/* Unlock a home and load it. SL_E_REFUSED: it is not the administrator's. The caller frees *ret. */
sl_rc sl_home_hold(struct sl *sl, const struct sl_home_at *at, struct sl_home_held **ret,
                   struct sl_err *err);
void sl_home_held_free(struct sl_home_held *h);
/* Whether losing this home would lose the footage. */
enum sl_only_key sl_home_held_key(const struct sl_home_held *h);
/* Whether a recovery record is stored at its keepers. If so, the recovery phrase on paper can
 * replace a copy of the home. */
bool sl_home_held_way_back(const struct sl_home_held *h);
/* Write a copy with the same passphrase to a new folder on `disk`, named "safelight" if that name
 * is free, and read it back. `ret` receives the folder. A copy that an earlier run wrote there is
 * reused. SL_E_USAGE: the home itself is on that disk. */
sl_rc sl_home_held_copy(struct sl_home_held *h, const char *disk, char ret[SL_KIT_PATH_BYTES],
                        struct sl_err *err);

/* Until sl_end(), remember a passphrase that unlocked a home or was chosen for one, and try it
 * first on the next home. A home and its copy have the same passphrase. */
void sl_keep_passphrase(struct sl *sl);

#endif
