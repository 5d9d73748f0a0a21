/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Restores files from the keepers.
 */
#ifndef SAFELIGHT_RESTORE_H
#define SAFELIGHT_RESTORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/cut.h>
#include <safelight/err.h>
#include <safelight/keeper_report.h>
#include <safelight/key_location.h>

struct sl_restore {
    struct sl_key_location at;
    const char *dest;
    bool dry_run;
    bool one_thread;
    bool revoked; /* include untrusted rolls: see struct sl_revoked_roll */
    /* Lockers, paths, clip names or patterns, as in struct sl_list_job. If they cover a locker or
     * more than one roll, each roll goes into a folder with its name. */
    const char *const *paths;
    size_t path_count;
    /* In place of `paths`: a file that lists them, each followed by a zero byte. */
    const char *paths_file;
    /* Text files (edit lists, XML, projects): restore only the clips that they name. `paths` is
     * then optional. */
    const char *const *used_in;
    size_t used_in_count;
    /* Restore only proxy clips, which are stored as separate rolls. Those of A001 go into the
     * folder A001, each in a folder "Proxy" next to where its original belongs. Arguments may name
     * either roll; without arguments, all proxy clips are restored. */
    bool proxies;
    /* A restore with `used_in` from received parcels notes the originals that have not come, and
     * sl_parcels_receive() asks for them. With this, a dry run does so too. */
    bool ask;
};

struct sl_restored {
    uint64_t files, folders, bytes; /* written, or found intact */
    uint64_t kept_files;            /* of these, already present and correct */
    uint64_t made_files;   /* additional files that Safelight generated from the card (its MHL) */
    uint64_t failed_files; /* could not be rebuilt or written */
    unsigned keeper_count;
    struct sl_keeper_report keepers[32];
    uint64_t elapsed_ms;
    uint64_t free_bytes;    /* at the destination, before the restore */
    uint64_t awaited_files; /* of `failed_files`, those that are not uploaded yet */
};
/* Restore files. SL_OK: every requested byte is correct; keepers that lied are named in *ret and in
 * messages. SL_E_BROKEN: something could not be rebuilt, and the rest was restored.
 *
 * With `used_in`, this fills *report, which the caller clears even after a failure. SL_E_MISSING:
 * video is or may be missing, or a cut yields nothing; the rest was restored. */
sl_rc sl_restore_files(struct sl *sl, const struct sl_restore *job, struct sl_restored *ret,
                       struct sl_cut_report *report, struct sl_err *err);

#endif
