/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Somebody offloads a folder of the card, not the card: "safe to format" would cost what lies
 * beside it. And somebody offloads a folder of a disk, where nothing of the kind may be feared.
 * What is a part of what is tried in tests/card/test_part.c.
 */
#include "api/reasons.h"
#include "api/reuse.h"

static void offload__of_a_part_says_what_was_not_read(void)
{
    static const struct {
        const char *there[2], *given, *said; /* NULL: safe to format */
    } rows[] = {
        { { "DCIM/100MSDCF/DSC00001.JPG", "PRIVATE/M4ROOT/CLIP/C0001.MP4" },
          "PRIVATE/M4ROOT",
          "only part of the card, and 'DCIM' was not read: offload the folder that contains both" },
        { { "CONTENTS/CLIPS001/INDEX.MIF", "CONTENTS/CLIPS002/INDEX.MIF" },
          "CONTENTS/CLIPS001",
          "'CLIPS002'" },
        { { "VIDEO/A001/a.mov", "VIDEO/A002/b.mov" }, "VIDEO/A001", NULL },
        { { "PRIVATE/A001/a.mov", "PRIVATE/A002/b.mov" }, "PRIVATE/A001", NULL },
        { { "A001_0512M1.RDM/a.R3D", "A002_0512M1.RDM/b.R3D" }, "A001_0512M1.RDM", NULL },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world w;
        struct sl_verdict v;
        char path[100];
        world_new(&w, 3, 2);
        for (size_t k = 0; k < 2; k++) {
            (void)snprintf(path, sizeof path, "card/%s", rows[i].there[k]);
            world_file(&w, path, (int64_t)k + 1, 5000);
        }
        (void)snprintf(path, sizeof path, "card/%s", rows[i].given);
        w.card = path;
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), rows[i].said != NULL ? SL_E_UNSAFE : SL_OK);
        CHECK(rows[i].said == NULL || has_reason(&v, "beside", rows[i].said));
        world_end(&w);
    }
}

static int fat_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") != NULL)
        ret->used_bytes = 100u << 20;
    return rc;
}

/* A recorder makes a folder a day: no name tells that they are of one card. */
static void offload__of_one_day_of_a_recorder_is_not_safe(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_new(&w, 3, 2);
    world_file(&w, "card/18Y12M31/A101_1.WAV", 1, 5000);
    world_file(&w, "card/18Y12M30/A100_1.WAV", 2, 5000);
    w.card = "card/18Y12M31";
    (void)world_os_start(&os);
    os.fault.os.space = fat_space;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "104.8 MB of data outside"));
    CHECK(has_reason(&v, "beside", "top folder"));
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK); /* no card: other file systems */
    world_end(&w);
}

/* Above the card no folder gives its names. */
static ssize_t failing_list(void *self, int fd, struct sl_os_entry *ret, size_t room)
{
    const char *path = world_os_path(fd);
    size_t len = strlen(path);

    if (len > 5 && strcmp(path + len - 5, "/card") == 0) {
        errno = EIO;
        return -1;
    }
    return world_os_list(self, fd, ret, room);
}

static void offload__is_not_safe_where_the_card_cannot_be_listed(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_new(&w, 3, 2);
    world_file(&w, "card/DCIM/100CANON/MVI_0001.MP4", 1, 5000);
    w.card = "card/DCIM";
    (void)world_os_start(&os);
    os.fault.os.list = failing_list;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "cannot be listed"));
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    world_end(&w);
}

/* FAT finds a name in any letters, and the walk would not: hours later the same sector. */
static int fat_fstatat(void *self, int dir, const char *path, struct stat *ret)
{
    return sl_os_real()->fstatat(self, dir, strcmp(path, "dcim/bad") == 0 ? "DCIM/BAD" : path, ret);
}

static void offload__leaves_out_what_people_write(void)
{
    static const char *const completed[] = { "./DCIM//BAD/" }, *const lower[] = { "dcim/bad" };
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_new(&w, 3, 2);
    world_file(&w, "card/DCIM/BAD/bad.bin", 1, 5000);
    world_file(&w, "card/DCIM/good.bin", 2, 5000);
    (void)world_os_start(&os);
    os.fault.os.fstatat = fat_fstatat;
    struct sl_offload job = world_offload_job(&w);
    job.leave_out = lower;
    job.leave_out_count = 1;
    CHECK_EQ(world_offload_as(&w, &os.fault.os, &job, "A001", &v), SL_E_USAGE);
    CHECK(world_said(&w, "spell it as the card does"));
    CHECK(world_said(&w, "--leave-out 'DCIM/BAD'"));
    CHECK_EQ(world_count(&w, "keepers", "f"), 0);
    job.leave_out = completed;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_UNSAFE);
    CHECK(world_said(&w, "'DCIM/BAD' was left out: you excluded this file or folder"));
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__of_a_part_says_what_was_not_read),
        CASE(offload__of_one_day_of_a_recorder_is_not_safe),
        CASE(offload__is_not_safe_where_the_card_cannot_be_listed),
        CASE(offload__leaves_out_what_people_write),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
