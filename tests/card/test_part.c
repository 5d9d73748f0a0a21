/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What lies beside the folder that somebody named: the rest of the card, or other things on a disk.
 * The scene is a file system of its own where a case wants it.
 */
#include <dirent.h>

#include "fixture.h"

static struct sl_os part_os;
static bool part_apart;                /* the scene is a file system's top */
static uint64_t part_used;             /* FAT: bytes in use */
static const char *part_mount;         /* another file system is mounted there ... */
static bool part_dead;                 /* ... and its server is gone: asking it fails the case */
static int part_list_errno;            /* listing any folder above fails so, or 0 */
static uint64_t (*part_number)(ino_t); /* what a listing gives for an inode */

static const char *part_path(int fd)
{
    static char path[4200];
    char link[40];

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t len = readlink(link, path, sizeof path - 1);
    path[len > 0 ? len : 0] = '\0';
    return path;
}

static bool is_mount(const char *path)
{
    return part_mount != NULL && strstr(path, part_mount) != NULL;
}

/* As the kernel: whoever may cross no mount is refused before the server is asked. */
static int part_open(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    if (is_mount(path) && resolve != 0) {
        errno = EXDEV;
        return -1;
    }
    CHECK(!part_dead || !is_mount(path));
    return sl_os_real()->open(self, dir, path, flags, mode, resolve);
}

static int part_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    CHECK(!part_dead || !is_mount(path));
    return sl_os_real()->fstatat(self, dir, path, ret);
}

static int part_fstat(void *self, int fd, struct stat *ret)
{
    int rc = sl_os_real()->fstat(self, fd, ret);

    if (part_apart && strstr(part_path(fd), scene_root) == NULL)
        ret->st_dev++;
    return rc;
}

static ssize_t part_list(void *self, int fd, struct sl_os_entry *ret, size_t room)
{
    if (part_list_errno != 0) {
        errno = part_list_errno;
        return -1;
    }
    ssize_t count = sl_os_real()->list(self, fd, ret, room);
    for (ssize_t i = 0; i < count && part_number != NULL; i++)
        ret[i].inode = part_number(ret[i].inode);
    return count;
}

static int part_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = sl_os_real()->space(self, fd, ret);

    ret->used_bytes = part_used;
    return rc;
}

static void part_new(void)
{
    scene_new();
    part_os = *sl_os_real();
    part_os.open = part_open;
    part_os.fstat = part_fstat;
    part_os.fstatat = part_fstatat;
    part_os.list = part_list;
    part_os.space = part_space;
    part_apart = true;
    part_used = 0;
    part_mount = NULL;
    part_dead = false;
    part_list_errno = 0;
    part_number = NULL;
}

static void make_folders(const char *path)
{
    const char *const argv[] = { "mkdir", "-p", scene_path(path), NULL };

    scene_must(sl_os_real()->run(NULL, argv, NULL) == 0, path);
}

static struct sl_card_unread rest_of(const char *folder)
{
    const struct sl_card_totals walked = { .allocated_bytes = 5 << 20 };
    SL_AUTO_FREE(card) *card = NULL;

    CHECK_EQ(sl_card_open(&part_os, scene_path(folder), &card, NULL), SL_OK);
    return sl_card_find_unread_data(card, &walked);
}

static bool leaves(const char *folder, enum sl_card_unread_kind kind, const char *name)
{
    struct sl_card_unread rest = rest_of(folder);

    if (rest.kind == kind && strcmp(rest.name, name) == 0)
        return true;
    printf("# %s: %d '%s', not %d '%s'\n", folder, (int)rest.kind, rest.name, (int)kind, name);
    return false;
}

static void part__knows_cards_and_disks(void)
{
    static const struct {
        const char *there[3], *given, *beside; /* "": it is no part of a card */
        bool disk;                             /* all of it lies in a folder on somebody's disk */
    } rows[] = {
        { { "DCIM", "PRIVATE/M4ROOT/CLIP" }, "PRIVATE/M4ROOT", "DCIM", false },
        { { "DCIM", "PRIVATE/M4ROOT/CLIP" }, "PRIVATE/M4ROOT", "DCIM", true },
        { { "DCIM", "PRIVATE/M4ROOT/CLIP" }, "PRIVATE/M4ROOT/CLIP", "DCIM", false },
        { { "DCIM", "PRIVATE/M4ROOT/CLIP" }, "DCIM", "PRIVATE", false },
        { { "DCIM", "PRIVATE/M4ROOT/CLIP" }, ".", "", true },
        { { "dcim", "private/avchd/bdmv" }, "dcim", "private", false }, /* mounted so */
        { { "DCIM/100CANON", "DCIM/101CANON" }, "DCIM/100CANON", "101CANON", false },
        { { "CONTENTS/CLIPS001", "CONTENTS/CLIPS002" }, "CONTENTS/CLIPS001", "CLIPS002", false },
        { { "CONTENTS/CLIPS001", "CONTENTS/CLIPS002" }, "CONTENTS/CLIPS002", "CLIPS001", true },
        { { "CONTENTS/CLIPS001/AA0001", "CONTENTS/CLIPS002" },
          "CONTENTS/CLIPS001/AA0001",
          "CLIPS002",
          false },
        { { "CONTENTS/VIDEO", "CONTENTS/AUDIO" }, "CONTENTS/VIDEO", "AUDIO", false },
        { { "CRM/REEL_0001", "CRM/REEL_0002" }, "CRM/REEL_0001", "REEL_0002", false },
        { { "CRM/REEL_0001", "DCIM" }, "DCIM", "CRM", false },
        { { "VIDEO/HVR", "DCIM" }, "VIDEO", "DCIM", false },
        { { "VIDEO/A001", "VIDEO/A002", "DCIM" }, "VIDEO/A001", "", true },
        { { "PRIVATE/A001", "PRIVATE/A002", "VIDEO" }, "PRIVATE/A001", "", true },
        { { "CONTENTS/A001", "CONTENTS/A002", "CRM" }, "CONTENTS", "", false },
        { { "CRM/A001", "CRM/A002", "CONTENTS" }, "CRM/A002", "", false },
        { { "A001_0512M1.RDM", "A002_0512M1.RDM" }, "A001_0512M1.RDM", "", true },
        { { "A001_0512M1.RDM", "A002_0512M1.RDM" }, "A001_0512M1.RDM", "A002_0512M1.RDM", false },
        { { "A001.RDM/A001_C001.RDC", "A001.RDM/A001_C002.RDC" },
          "A001.RDM/A001_C001.RDC",
          "A001_C002.RDC",
          true },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char path[100];
        part_new();
        for (size_t k = 0; k < 3 && rows[i].there[k] != NULL; k++) {
            (void)snprintf(path, sizeof path, "%s%s", rows[i].disk ? "my/" : "", rows[i].there[k]);
            make_folders(path);
        }
        (void)snprintf(path, sizeof path, "%s%s", rows[i].disk ? "my/" : "", rows[i].given);
        CHECK(leaves(path, rows[i].beside[0] != '\0' ? SL_UNREAD_SIBLING : SL_UNREAD_NONE,
                     rows[i].beside));
        scene_end();
    }
}

/* Recorders: a folder a day. What is empty beside it takes no bytes. */
static void part__counts_bytes_where_no_name_tells(void)
{
    part_new();
    make_folders("18Y12M31");
    make_folders("18Y12M30");
    CHECK(leaves("18Y12M31", SL_UNREAD_NONE, "")); /* not FAT */
    part_used = 6 << 20;
    CHECK(leaves("18Y12M31", SL_UNREAD_NONE, ""));
    part_used = 105 << 20;
    CHECK(leaves("18Y12M31", SL_UNREAD_BYTES_OUTSIDE, ""));
    CHECK_EQ(rest_of("18Y12M31").bytes, 100 << 20);
    CHECK(leaves(".", SL_UNREAD_ORPHAN_BYTES, ""));
    part_used = 6 << 20;
    CHECK(leaves(".", SL_UNREAD_NONE, ""));
    scene_end();
}

static void part__asks_no_other_mount(void)
{
    part_new();
    make_folders("DCIM");
    make_folders("VIDEO/HVR");
    make_folders("AVCHD/BDMV");
    part_mount = "VIDEO";
    part_dead = true;
    CHECK(leaves("DCIM", SL_UNREAD_SIBLING, "AVCHD"));
    scene_must(rmdir(scene_path("AVCHD/BDMV")) == 0, "rmdir");
    CHECK(leaves("DCIM", SL_UNREAD_NONE, ""));
    scene_end();
}

static uint64_t no_number(ino_t number)
{
    (void)number;
    return 0xffffffff;
}

static ino_t part_wrong; /* the folder's own number, given to all */

static uint64_t same_number(ino_t number)
{
    (void)number;
    return part_wrong;
}

/* exfat-fuse and others: the numbers of a listing are not those of fstat. */
static void part__does_without_inode_numbers(void)
{
    struct stat st;

    part_new();
    make_folders("DCIM");
    make_folders("PRIVATE/AVCHD");
    part_number = no_number;
    CHECK(leaves("DCIM", SL_UNREAD_SIBLING, "PRIVATE"));
    CHECK(leaves("PRIVATE", SL_UNREAD_SIBLING, "DCIM"));
    scene_must(stat(scene_path("DCIM"), &st) == 0, "stat");
    part_wrong = st.st_ino;
    part_number = same_number;
    CHECK(leaves("DCIM", SL_UNREAD_SIBLING, "PRIVATE"));
    part_mount = "PRIVATE"; /* what is mounted there is of the same file system: mount --bind */
    part_number = no_number;
    CHECK(leaves("PRIVATE", SL_UNREAD_NONE, ""));
    scene_end();
}

static void part__cannot_be_known_where_listing_fails(void)
{
    part_new();
    make_folders("DCIM");
    part_list_errno = EIO;
    CHECK(leaves("DCIM", SL_UNREAD_UNKNOWN, ""));
    part_list_errno = 0;
    CHECK(leaves("DCIM", SL_UNREAD_NONE, ""));
    scene_end();
}

/* /home on many a server: everybody may pass, nobody may look. */
static void part__passes_folders_that_are_closed(void)
{
    if (geteuid() == 0) {
        check_skip("root may list everything");
        return;
    }
    part_new();
    make_folders("home/anna/A001");
    make_folders("DCIM/closed/A001");
    scene_must(chmod(scene_path("home"), 0311) == 0, "chmod");
    scene_must(chmod(scene_path("DCIM/closed"), 0311) == 0, "chmod");
    CHECK(leaves("home/anna/A001", SL_UNREAD_NONE, ""));
    CHECK(leaves("DCIM/closed/A001", SL_UNREAD_UNKNOWN, ""));
    scene_must(chmod(scene_path("home"), 0755) == 0, "chmod");
    scene_must(chmod(scene_path("DCIM/closed"), 0755) == 0, "chmod");
    scene_end();
}

/* ---- what a person leaves out ---- */

static sl_rc identify_without(const char *const *paths, size_t count, struct sl_card_identity *id,
                              struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;

    SL_TRY(sl_card_open(&part_os, scene_root, &card, err));
    SL_TRY(sl_card_exclude_paths(card, paths, count, err));
    return sl_card_identify(card, NULL, id, err);
}

static void left__is_what_people_write(void)
{
    static const char *const same[] = { "DCIM/BAD",   "DCIM/BAD/",    "./DCIM/BAD",
                                        "DCIM//BAD/", "DCIM/./BAD//", ".//DCIM/BAD/." };
    static const char *const none[] = { "",      ".",          "./",         "/DCIM/BAD",
                                        "../up", "DCIM/../up", "DCIM/BADLY", "DCIM/BAD/x.mov/y" };
    static const char *const nested[] = { "DCIM/BAD/x.mov", "DCIM/BAD", "DCIM/BAD" };
    struct sl_card_identity id;

    part_new();
    make_folders("DCIM/BAD");
    scene_file("DCIM/BAD/x.mov", 9);
    scene_file("DCIM/good.mov", 9);
    for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
        CHECK_EQ(identify_without(&same[i], 1, &id, NULL), SL_OK);
        CHECK(id.totals.skipped == 1 && id.totals.files == 1);
    }
    for (size_t i = 0; i < sizeof none / sizeof *none; i++)
        CHECK_EQ(identify_without(&none[i], 1, &id, NULL), SL_E_MISSING);
    CHECK_EQ(identify_without(nested, 3, &id, NULL), SL_OK);
    scene_end();
}

static int any_case(void *self, int dir, const char *path, struct stat *ret)
{
    return sl_os_real()->fstatat(self, dir, strcasecmp(path, "dcim/bad") == 0 ? "DCIM/BAD" : path,
                                 ret);
}

/* FAT finds `dcim/bad`, and MVI_00~1.MP4; the walk meets neither. */
static void left__says_how_the_card_spells_it(void)
{
    static const char *const lower[] = { "dcim/bad/" }, *const linked[] = { "link/good.mov" };
    struct sl_card_identity id = { .totals.files = 77 };
    struct sl_err err = { 0 };

    part_new();
    make_folders("DCIM/BAD");
    scene_file("DCIM/good.mov", 9);
    scene_must(symlink("DCIM", scene_path("link")) == 0, "symlink");
    part_os.fstatat = any_case;
    CHECK_EQ(identify_without(lower, 1, &id, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "--leave-out 'DCIM/BAD'") != NULL);
    CHECK_EQ(identify_without(linked, 1, &id, &err), SL_E_USAGE);
    CHECK(strstr(err.text, "spell it as the card does") != NULL);
    CHECK_EQ(id.totals.files, 77);
    scene_end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(part__knows_cards_and_disks),
        CASE(part__counts_bytes_where_no_name_tells),
        CASE(part__asks_no_other_mount),
        CASE(part__does_without_inode_numbers),
        CASE(part__cannot_be_known_where_listing_fails),
        CASE(part__passes_folders_that_are_closed),
        CASE(left__is_what_people_write),
        CASE(left__says_how_the_card_spells_it),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
