/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The cards and disks that are connected to this machine, and the kits and key folders on them.
 */
#ifndef SAFELIGHT_PLUGGED_H
#define SAFELIGHT_PLUGGED_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/offload.h>

#define SL_PLUGGED_ROLL 65u /* bytes, NUL included */

struct sl_plugged {
    const char *folder; /* mount point; any bytes, not escaped */
    bool card; /* written by a camera or recorder; the members up to `roll` describe that card */
    char card_type[24]; /* "sony-xavc", "mixed" (docs/reference/cards.md); "" if it is not a card */
    char vendor[160];   /* the same, for display */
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
typedef sl_rc sl_plugged_each(void *ctx, const struct sl_plugged *one, struct sl_err *err);
/* List everything mounted under /media, /run/media and /mnt, except network file systems and RAM
 * disks. This reads only names: it opens no file and writes nothing. An unreadable disk is listed
 * with `trouble` set. */
sl_rc sl_plugged_list(struct sl *sl, sl_plugged_each *each, void *ctx, struct sl_err *err);

/* The same for one folder, wherever it is. SL_E_MISSING: it does not exist. */
sl_rc sl_plugged_describe(struct sl *sl, const char *folder, sl_plugged_each *each, void *ctx,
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
typedef sl_rc sl_unmounted_each(void *ctx, const struct sl_unmounted *one, struct sl_err *err);
/* List every volume of a removable disk that is connected but not mounted. */
sl_rc sl_plugged_unmounted(struct sl *sl, sl_unmounted_each *each, void *ctx, struct sl_err *err);

/* Report the warnings about deleted files and placeholders that `job` would give for `folder`.
 * This reads only names, and needs no key. *trashed: how many deleted files it would store. */
sl_rc sl_offload_preview(struct sl *sl, const struct sl_offload *job, const char *folder,
                         uint64_t *trashed, struct sl_err *err);

/* Test whether a keeper could store footage in `folder`: write one file there, and remove it. */
sl_rc sl_plugged_test(struct sl *sl, const char *folder, struct sl_err *err);

/* sl_plugged_folders() lists only the mount points. It returns at once, because it does not touch
 * the disks. A folder may be listed twice. */
typedef sl_rc sl_plugged_folder(void *ctx, const char *folder, struct sl_err *err);
sl_rc sl_plugged_folders(struct sl *sl, sl_plugged_folder *each, void *ctx, struct sl_err *err);

/* sl_kit_find() finds the default kit for an offload. *ret is "" if the key folder knows a
 * production. Otherwise it is the path of the only *.kit file in the key folder's folder and in the
 * top folders of connected disks. `card`, the folder to be offloaded (may be NULL), is not
 * searched. SL_E_MISSING: there is no kit. SL_E_USAGE: there are several, and the message names
 * them. */
#define SL_KIT_PATH_BYTES 4097u
sl_rc sl_kit_find(struct sl *sl, const struct sl_key_location *at, const char *card,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err);
/* sl_kit_list_near() lists the path of every such kit file, even if the key folder knows a
 * production. Finding none is not an error. */
typedef sl_rc sl_kit_each(void *ctx, const char *path, struct sl_err *err);
sl_rc sl_kit_list_near(struct sl *sl, const struct sl_key_location *at, const char *card,
                       sl_kit_each *each, void *ctx, struct sl_err *err);

/* A production in a key folder on a connected disk, either in the disk's top folder or one level
 * below. If a key folder has several copies, only the first is listed. Nothing is unlocked to
 * detect this. */
struct sl_plugged_key_folder {
    const char *path;       /* for --home; any bytes, not escaped */
    const char *production; /* for --production, if that key folder knows several */
    bool has_passphrase;    /* it cannot be unlocked without one */
};
typedef sl_rc sl_plugged_key_folder_each(void *ctx, const struct sl_plugged_key_folder *one,
                                         struct sl_err *err);
sl_rc sl_plugged_key_folders(struct sl *sl, sl_plugged_key_folder_each *each, void *ctx,
                             struct sl_err *err);

#endif
