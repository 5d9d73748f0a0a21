/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists disks that are connected but not mounted, and runs a write test on a disk that is about to
 * become a keeper. cards.c lists the mounted disks.
 */
#include <safelight.h>

#include <string.h>

#include "base/file_system.h"
#include "base/message.h"
#include "base/mounts.h"
#include "context/context.h"
#include "keeper/keeper.h"

/* ---- Disks that are connected but not mounted ---- */

static bool is_type_in_list(const char *type, const char *const *types)
{
    while (*types != NULL && strcmp(type, *types) != 0)
        types++;
    return *types != NULL;
}

/* Only root can read whether an NTFS volume is dirty, so the reason names the likely cause. */
static void explain_why_unmounted(struct sl_unmounted *disk)
{
    static const char *const encrypted[] = { "crypto_LUKS", "BitLocker", NULL };

    disk->reason_meaning = sl_meaning_of(SL_TAG("disk-not-open"));
    if (strcmp(disk->file_system, "ntfs") == 0) {
        disk->reason_kind = "ntfs";
        disk->reason =
            _("the disk is formatted as NTFS, which Linux may refuse if the disk was unplugged "
              "during a write or left hibernated by Windows\n"
              "  open it in the file manager; if that fails, repair it on Windows (chkdsk /f)");
    } else if (is_type_in_list(disk->file_system, encrypted)) {
        disk->reason_kind = "encrypted";
        disk->reason = _("the disk is encrypted and locked\n"
                         "  unlock it in the file manager");
    } else {
        disk->reason_kind = "other";
        disk->reason = _("the disk was ejected or never opened, or this system cannot read it\n"
                         "  open it in the file manager");
    }
}

static bool is_mounted(const struct sl_mounts *mounts, const struct sl_os_removable *removable)
{
    struct sl_mounts_summary mount_points;

    sl_mounts_summarise_device(mounts, removable->number, &mount_points);
    return mount_points.count > 0 || sl_mounts_has_device(mounts, removable->device) ||
           sl_mounts_has_device(mounts, removable->disk);
}

sl_rc sl_plugged_unmounted(struct sl *sl, sl_unmounted_each *callback, void *ctx,
                           struct sl_err *err)
{
    /* Partitions of these types are in use without ever appearing in the mount table. */
    static const char *const never_mounted[] = { "swap", "zfs_member", "LVM2_member", NULL };
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct sl_os_removable devices[SL_OS_VOLUMES_MAX];
    const size_t count =
        sl_context_os(sl)->removable(sl_context_os(sl)->self, devices, SL_OS_VOLUMES_MAX);

    SL_TRY(sl_mounts_read(sl_context_os(sl), &mounts, err));
    for (const struct sl_os_removable *removable = devices; removable < devices + count;
         removable++) {
        struct sl_file_system fs;
        if (is_mounted(&mounts, removable))
            continue;
        sl_file_system_identify(sl_context_os(sl), removable->device, &fs);
        if (is_type_in_list(fs.type, never_mounted) || (removable->loop && fs.type[0] == '\0'))
            continue;
        struct sl_unmounted disk = { .device = removable->device,
                                     .label = fs.label,
                                     .file_system = fs.type,
                                     .bytes = removable->bytes };
        explain_why_unmounted(&disk);
        SL_TRY(callback(ctx, &disk, err));
    }
    return SL_OK;
}

/* ---- Testing whether a disk can store footage ---- */

sl_rc sl_plugged_test(struct sl *sl, const char *folder, struct sl_err *err)
{
    return sl_note(err, sl_keeper_dir_write_test(sl_context_os(sl), folder, err),
                   _("testing whether '%s' can store footage"), sl_printable(folder).text);
}
