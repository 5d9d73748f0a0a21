/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers that formatting the card would empty, whatever their labels say; and keepers that prove
 * only what their file system remembers. No word of offload, check or status may count on them
 * (SAFE-12).
 */
#include "api/reasons.h"
#include "api/reuse.h"

/* Keeper `number` is a folder of the card, under its own name. */
static void keeper_on_card(const struct world *w, unsigned number)
{
    char name[32];

    (void)snprintf(name, sizeof name, "card/k%u", number);
    world_folder(w, name);
    world_must(rmdir(world_keeper(w, number)) == 0 &&
                   symlink(world_path(w, name), world_keeper(w, number)) == 0,
               name);
}

static void found(struct world *w)
{
    CHECK_EQ(world_found(w, NULL), SL_OK);
    CHECK_EQ(world_home(w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
}

/* ---- in the card's folder ---- */

static void nobody__counts_a_keeper_in_the_cards_folder(void)
{
    static const struct {
        const char *clip, *given, *home;
    } rows[] = {
        { "card/DCIM/100CANON/MVI_0001.MP4", "card/DCIM", "on-set" },
        { "card/DCIM/100CANON/MVI_0001.MP4", "card/DCIM/100CANON", "abroad" },
        { "card/PRIVATE/a.mp4", "card/PRIVATE", "on-set" },
        { "card/CLIP/a.mxf", "card/CLIP", "abroad" },
        { "card/XDROOT/Clip/a.mxf", "card/XDROOT", "on-set" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_checked told = { 0 };
        struct sl_verdict v;
        struct world w;
        int before = check_failures;
        world_bare(&w, 3, 1);
        keeper_on_card(&w, 1);
        keeper_on_card(&w, 2);
        found(&w); /* each with a device= of its own */
        world_file(&w, rows[i].clip, 1, 5000);
        w.card = rows[i].given;
        w.home = rows[i].home;
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
        CHECK(world_said(&w, "'k1' does not count: it is on the same disk as the card"));
        CHECK_EQ(v.verified, 1);
        for (unsigned recall = 0; recall < 2; recall++) {
            CHECK_EQ(again_check(&w, "A001", recall != 0, &told), SL_E_UNSAFE);
            CHECK_EQ(told.verdict.verified, 1);
            CHECK(told.keepers[0].on_card && told.keepers[1].on_card && !told.keepers[2].on_card);
        }
        world_must(chmod(world_path(&w, "card"), 0311) == 0, "card"); /* cannot be listed */
        CHECK_EQ(again_check(&w, "A001", false, &told), SL_E_UNSAFE);
        CHECK(told.keepers[0].on_card && told.keepers[1].on_card && !told.keepers[2].on_card);
        world_must(chmod(world_path(&w, "card"), 0755) == 0, "card");
        if (check_failures != before)
            printf("# that was %s, offloaded %s\n", rows[i].given, rows[i].home);
        world_end(&w);
    }
}

/* Left out by name, it does not even change the card that is read. */
static void offload__counts_no_keeper_in_the_folder_that_was_read(void)
{
    static const char *const out[] = { "k1", "k2" };
    struct sl_verdict v;
    struct world w;

    world_bare(&w, 3, 1);
    keeper_on_card(&w, 1);
    keeper_on_card(&w, 2);
    found(&w);
    world_file(&w, "card/day-1/a.wav", 1, 5000);
    struct sl_offload job = world_offload_job(&w);
    job.leave_out = out;
    job.leave_out_count = 2;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.verified, 1);
    world_end(&w);
}

/* ---- on the card's disk ---- */

static bool unplugs;

/* Keeper 3 alone has a disk of its own. */
static int two_disks(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "%s",
                   strstr(world_os_path(fd), "/keepers/3") != NULL ? "sdb" : "sda");
    return 0;
}

static int card_reader(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    ret->removable = unplugs && strstr(world_os_path(fd), "/keepers/3") == NULL;
    return rc;
}

/* On a disk that stays in the machine there may be folders that formatting the card leaves alone,
 * and the person knows. */
static void offload__believes_labels_on_a_disk_that_stays_and_says_so(void)
{
    static struct world_os os;
    struct sl_checked told = { 0 };
    struct sl_verdict v;
    struct world w;

    for (unsigned out = 0; out < 2; out++) {
        world_bare(&w, 3, 1);
        found(&w);
        world_file(&w, "card/day-1/a.wav", 1, 5000);
        (void)world_os_start(&os);
        os.fault.os.disk_names = two_disks;
        os.fault.os.space = card_reader;
        unplugs = out != 0;
        w.home = "abroad";
        CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), unplugs ? SL_E_UNSAFE : SL_OK);
        CHECK(world_said(&w, unplugs ? "'k2' does not count: it is on the same disk as the card"
                                     : "this machine detects 2 keepers on the card's own disk"));
        CHECK(unplugs || world_said(&w, "detects that 2 of these keepers share a disk"));
        CHECK_EQ(v.verified, unplugs ? 1 : 3);
        CHECK_EQ(again_check(&w, "A001", false, &told), unplugs ? SL_E_UNSAFE : SL_OK);
        CHECK_EQ(again_check(&w, "A001", true, &told), unplugs ? SL_E_UNSAFE : SL_OK);
        CHECK_EQ(told.verdict.verified, unplugs ? 1 : 3);
        world_end(&w);
    }
}

/* ---- on ZFS ---- */

static int zfs_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    ret->zfs = ret->has_lower_cache = strstr(world_os_path(fd), "/keepers/") != NULL;
    return rc;
}

static int zfs_forget(void *self, int fd, off_t at, size_t count)
{
    if (strstr(world_os_path(fd), "/keepers/") == NULL)
        return world_os_forget(self, fd, at, count);
    errno = EOPNOTSUPP;
    return -1;
}

static void offload__believes_zfs_only_on_the_persons_word(void)
{
    static struct world_os os;
    struct sl_verdict v;
    struct world w;

    for (unsigned word = 0; word < 2; word++) {
        world_bare(&w, 2, 1);
        w.labels[0] = word != 0 ? ",device=a,primarycache=metadata" : ",device=a";
        w.labels[1] = word != 0 ? ",device=b,primarycache=none" : ",device=b";
        found(&w);
        world_file(&w, "card/CLIP/a.bin", 1, 5000);
        (void)world_os_start(&os);
        os.fault.os.space = zfs_space;
        os.fault.os.drop_cache = zfs_forget;
        CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), word != 0 ? SL_OK : SL_E_UNSAFE);
        CHECK_EQ(v.verified, word != 0 ? 2 : 0);
        CHECK(word != 0 ? world_said(&w, "ZFS really does not cache the files of 2 keepers")
                        : has_reason(&v, "keeper-memory", "'zfs set primarycache=metadata'"));
        world_end(&w);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(nobody__counts_a_keeper_in_the_cards_folder),
        CASE(offload__counts_no_keeper_in_the_folder_that_was_read),
        CASE(offload__believes_labels_on_a_disk_that_stays_and_says_so),
        CASE(offload__believes_zfs_only_on_the_persons_word),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
