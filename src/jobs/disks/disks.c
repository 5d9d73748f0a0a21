/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists disks that are connected but not mounted, and runs a write test on a disk that is about to
 * become a keeper. cards.c lists the mounted disks.
 */
#include <safelight/plugged.h>

#include <string.h>

#include "base/file_system.h"
#include "base/message.h"
#include "base/mounts.h"
#include "context/context.h"
#include "keeper/keeper.h"

/* ---- plugged in, but not mounted ---- */

static bool is_one_of(const char *type, const char *const *types)
{
    while (*types != NULL && strcmp(type, *types) != 0)
        types++;
    return *types != NULL;
}

/* Only root can read whether an NTFS volume is dirty, so the reason names the likely cause. */
static void give_reason(struct sl_unmounted *u)
{
    static const char *const encrypted[] = { "crypto_LUKS", "BitLocker", NULL };

    if (strcmp(u->file_system, "ntfs") == 0) {
        u->reason_kind = "ntfs";
        u->reason =
            _("the disk is formatted as NTFS, which Linux may refuse if the disk was unplugged "
              "during a write or left hibernated by Windows\n"
              "  open it in the file manager; if that fails, repair it on Windows (chkdsk /f)");
    } else if (is_one_of(u->file_system, encrypted)) {
        u->reason_kind = "encrypted";
        u->reason = _("the disk is encrypted and locked\n"
                      "  unlock it in the file manager");
    } else {
        u->reason_kind = "other";
        u->reason = _("the disk was ejected or never opened, or this system cannot read it\n"
                      "  open it in the file manager");
    }
}

static bool is_mounted(const struct sl_mounts *mounts, const struct sl_os_removable *r)
{
    struct sl_mounts_where where;

    sl_mounts_where(mounts, r->number, &where);
    return where.count > 0 || sl_mounts_has_source(mounts, r->device) ||
           sl_mounts_has_source(mounts, r->disk);
}

sl_rc sl_plugged_unmounted(struct sl *sl, sl_unmounted_each *each, void *who, struct sl_err *err)
{
    /* These are in use without ever appearing in the mount table. */
    static const char *const members[] = { "swap", "zfs_member", "LVM2_member", NULL };
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct sl_os_removable all[SL_OS_VOLUMES_MAX];
    const size_t count = sl_os_of(sl)->removable(sl_os_of(sl)->self, all, SL_OS_VOLUMES_MAX);

    SL_TRY(sl_mounts_read(sl_os_of(sl), &mounts, err));
    for (const struct sl_os_removable *r = all; r < all + count; r++) {
        struct sl_file_system fs;
        if (is_mounted(&mounts, r))
            continue;
        sl_file_system_on(sl_os_of(sl), r->device, &fs);
        if (is_one_of(fs.type, members) || (r->loop && fs.type[0] == '\0'))
            continue;
        struct sl_unmounted one = {
            .device = r->device, .label = fs.label, .file_system = fs.type, .bytes = r->bytes
        };
        give_reason(&one);
        SL_TRY(each(who, &one, err));
    }
    return SL_OK;
}

/* ---- the write test ---- */

sl_rc sl_plugged_test(struct sl *sl, const char *folder, struct sl_err *err)
{
    return sl_note(err, sl_keeper_dir_write_test(sl_os_of(sl), folder, err),
                   _("testing whether '%s' can store footage"), sl_show(folder).text);
}
