/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Brings waiting data to the keepers: from the spool, from other disks, or on a carried disk.
 */
#ifndef SAFELIGHT_SEND_H
#define SAFELIGHT_SEND_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/rotation.h>

struct sl_sent { /* what an upload of the spool did */
    uint64_t objects, bytes, waiting;
    bool card_lacks_verdict; /* an offload with this key has not said "safe to format" yet */
};

/* Copy the spooled data for one keeper, oldest first, to a disk that someone carries to the
 * keeper's owner. The data goes into `folder`, whose contents the owner copies into the keeper's
 * folder. It stays in the spool until the keeper's copy is verified. The result is also SL_OK if
 * the disk fills up, or if nothing is waiting, in which case nothing is written. */
struct sl_send_disk {
    struct sl_key_location at;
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
    struct sl_key_location at;
    /* Another kit file of the same production, which supplies the keepers' addresses; or NULL. A
     * kit never learns that a keeper has moved since the kit was made. */
    const char *newer;
    bool stay;    /* retry unreachable keepers until the spool is empty, or until sl_stop() */
    bool dry_run; /* only report what waits, and what an update would copy */
    struct sl_updated *updated;   /* filled even after a failure; may be NULL */
    struct sl_rotation *rotation; /* the state afterwards (rotation.h); may be NULL */
    bool disks_only;              /* what waits for a server keeps waiting */
};
/* Upload the spool to the keepers, and update each connected disk that was elsewhere during an
 * offload with this key. SL_E_RETRY: something is still waiting. */
sl_rc sl_send_waiting_data(struct sl *sl, const struct sl_send *job, struct sl_sent *ret,
                           struct sl_err *err);

#endif
