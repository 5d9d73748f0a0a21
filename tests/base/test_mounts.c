/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where disks are plugged in, by the kernel's list. Labels in it are a stranger's.
 */
#include "base/mounts.h"

#include <sys/sysmacros.h>

#include "check.h"
#include "fake/plugged_disks.h"

static struct sl_os os;
static char folder[FOLDER_TEXT], seen[4096];

static void begin(void)
{
    folder_new(NULL, folder);
    os = *sl_os_real();
    plugged_begin(&os, folder);
}

static sl_rc note(void *who, const char *at, struct sl_err *err)
{
    size_t used = strlen(seen);

    (void)err;
    (void)snprintf(seen + used, sizeof seen - used, "%s;", at);
    return who != NULL ? SL_E_CANCELLED : SL_OK;
}

static const char *plugged_in(void *stops)
{
    SL_AUTO_CLEAR(mounts) m = { 0 };

    seen[0] = '\0';
    CHECK_EQ(sl_mounts_read(&os, &m, NULL), SL_OK);
    CHECK_EQ(sl_mounts_each_removable(&m, note, stops, NULL),
             stops != NULL ? SL_E_CANCELLED : SL_OK);
    return seen;
}

static void plugged__are_disks_where_people_plug_them_in(void)
{
    static const struct {
        const char *folder, *type;
        bool is;
    } rows[] = {
        { "/", "ext4", false },
        { "/media/ana/RED", "exfat", true },
        { "/run/media/ana/RED", "btrfs", true },
        { "/mnt", "ext4", true },
        { "/mnt/film", "fuseblk", true },
        { "/mntfilm", "ext4", false },
        { "/media", "tmpfs", false },
        { "/home", "ext4", false },
        { "/mnt/nas", "nfs4", false }, /* it may be away, and would hold up everybody */
        { "/mnt/far", "fuse.sshfs", false },
        { "/media/auto", "autofs", false },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char want[64] = "";
        begin();
        plugged_list(rows[i].folder, rows[i].type);
        if (rows[i].is)
            (void)snprintf(want, sizeof want, "%s;", rows[i].folder);
        CHECK(strcmp(plugged_in(NULL), want) == 0);
        folder_remove(folder);
    }
}

static void plugged__reads_labels_as_the_kernel_writes_them(void)
{
    begin();
    plugged_list("/media/ana/MY\\040DISK\\134\\012", "vfat");
    CHECK(strcmp(plugged_in(NULL), "/media/ana/MY DISK\\\n;") == 0);
    plugged_none();
    plugged_list("/media/ana/\\04", "vfat"); /* no such escape: as it stands */
    plugged_list("/media/ana/\\000x", "vfat");
    CHECK(strcmp(plugged_in(NULL), "/media/ana/\\04;") == 0);
    folder_remove(folder);
}

static void plugged__passes_over_lines_of_another_form(void)
{
    static const char lines[] = "\n \n-\n36 35 8:17 / /media/a rw\n36 35 8:17 / /media/b rw - \n"
                                "36 35 8:17 / /media/c rw a:1 b:2 - ext4 /dev/sdb1 rw";

    begin();
    CHECK_EQ(folder_write(plugged_path(SL_MOUNTS_TABLE_PATH), lines, sizeof lines - 1), 0);
    CHECK(strcmp(plugged_in(NULL), "/media/b;/media/c;") == 0);
    plugged_none();
    CHECK(strcmp(plugged_in(NULL), "") == 0); /* no list: nothing is known */
    folder_remove(folder);
}

static void plugged__ends_with_who_is_shown_them(void)
{
    begin();
    plugged_list("/media/ana/RED", "ext4");
    plugged_list("/media/ana/BLUE", "ext4");
    CHECK(strcmp(plugged_in(&os), "/media/ana/RED;") == 0);
    folder_remove(folder);
}

static void served__is_said_by_the_nearest_mount(void)
{
    static const struct {
        const char *path;
        bool is;
    } rows[] = {
        { "/srv/nas/film", true }, { "/srv/nas", true },    { "/srv/nas/disk/film", false },
        { "/srv/nasal", false },   { "/elsewhere", false },
    };
    SL_AUTO_CLEAR(mounts) m = { 0 };

    begin();
    plugged_list("/", "ext4");
    plugged_list("/srv/nas", "nfs4");
    plugged_list("/srv/nas/disk", "ext4");
    CHECK_EQ(sl_mounts_read(&os, &m, NULL), SL_OK);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        CHECK_EQ(sl_mounts_is_remote_or_fuse(&m, rows[i].path), rows[i].is);
    folder_remove(folder);
}

/* A disk may be mounted twice, or a folder of it alone: whoever looks at one place sees neither. */
static void where__tells_of_all_places_of_one_device(void)
{
    static const struct {
        const char *lines;
        struct {
            unsigned count;
            bool plugged, whole, read_only;
        } is;
    } rows[] = {
        { "36 35 8:17 / /media/a rw - vfat /dev/sdb1 rw\n", { 1, true, true, false } },
        { "36 35 8:17 / /media/a ro,noatime - vfat /dev/sdb1 rw\n", { 1, true, true, true } },
        { "36 35 8:17 / /media/a rw - vfat /dev/sdb1 ro,errors=remount-ro\n",
          { 1, true, true, true } },
        { "36 35 8:17 / /media/a rw - vfat /dev/sdb1 rw,errors=remount-ro\n",
          { 1, true, true, false } },
        { "36 35 8:17 / /boot/efi rw - vfat /dev/sda1 rw\n", { 1, false, true, false } },
        { "36 35 8:17 /DCIM /media/a rw - vfat /dev/sdb1 rw\n", { 1, true, false, false } },
        { "36 35 8:17 / /media/a rw - vfat /dev/sdb1 rw\n"
          "37 35 8:17 / /run/live rw - vfat /dev/sdb1 rw\n"
          "38 35 8:1 / / rw - ext4 /dev/sda1 rw\n",
          { 2, false, true, false } },
        { "38 35 8:177 / /media/a rw - vfat /dev/sdb1 rw\n", { 0, true, true, false } },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_CLEAR(mounts) m = { 0 };
        struct sl_mounts_summary w;
        begin();
        CHECK_EQ(
            folder_write(plugged_path(SL_MOUNTS_TABLE_PATH), rows[i].lines, strlen(rows[i].lines)),
            0);
        CHECK_EQ(sl_mounts_read(&os, &m, NULL), SL_OK);
        sl_mounts_summarise_device(&m, makedev(8, 17), &w);
        CHECK_EQ(w.count, rows[i].is.count);
        CHECK_EQ(w.in_media_folder, rows[i].is.plugged);
        CHECK_EQ(w.root_mounted, rows[i].is.whole);
        CHECK_EQ(w.read_only, rows[i].is.read_only);
        CHECK(strcmp(w.source, w.count > 0 ? "/dev/sdb1" : "") == 0 || i == 4);
        folder_remove(folder);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(plugged__are_disks_where_people_plug_them_in),
        CASE(plugged__reads_labels_as_the_kernel_writes_them),
        CASE(plugged__passes_over_lines_of_another_form),
        CASE(plugged__ends_with_who_is_shown_them),
        CASE(served__is_said_by_the_nearest_mount),
        CASE(where__tells_of_all_places_of_one_device),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
