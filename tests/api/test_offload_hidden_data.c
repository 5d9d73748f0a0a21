/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A card that shows less than it holds: file systems that hide names, partitions that nobody read,
 * a folder of it mounted alone. What formatting destroys has to be read, or the card is not safe.
 */
#include "api/reasons.h"
#include "fake/world.h"

static struct {
    uint64_t names; /* that the file system counts */
    const char *unhide;
    bool bound;
} card;

static struct sl_os_volume volumes[3];
static size_t volume_count;

static int card_space(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") == NULL)
        return rc;
    ret->file_count = card.names;
    ret->unhide_option = card.unhide;
    ret->subfolder_mount = card.bound;
    (void)snprintf(ret->device, sizeof ret->device, "/dev/sdx1");
    return rc;
}

/* The card is a file system of its own. */
static int card_fstat(void *self, int fd, struct stat *ret)
{
    int rc = world_os_fstat(self, fd, ret);

    if (strstr(world_os_path(fd), "/card") != NULL)
        ret->st_dev++;
    return rc;
}

/* The card lies on the first, "card2" on the second. */
static ssize_t card_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    const char *path = world_os_path(fd);
    size_t mine = strstr(path, "/card2") != NULL ? 1 : 0;

    (void)self;
    if (strstr(path, "/card") == NULL)
        return 0;
    for (size_t i = 0; i < volume_count && i < room; i++) {
        ret[i] = volumes[i];
        ret[i].holds_file = i == mine;
    }
    return (ssize_t)volume_count;
}

static void begin(struct world *w, struct world_os *os)
{
    world_new(w, 3, 2);
    world_file(w, "card/CLIP/C0001.MP4", 1, 5000);
    (void)world_os_start(os);
    os->fault.os.space = card_space;
    os->fault.os.volumes = card_volumes;
    os->fault.os.fstat = card_fstat;
    memset(&card, 0, sizeof card);
    volume_count = 0;
}

/* SAFE-21: the card itself, a folder and a clip are three names. */
static void offload__is_not_safe_where_udf_counts_more_than_it_lists(void)
{
    static const struct {
        uint64_t names;
        const char *unhide;
        bool safe;
    } rows[] = {
        { 3, "unhide", true },  { 4, "unhide", false },
        { 2, "unhide", false }, { 0, "unhide", false }, /* it has lost count */
        { 4, NULL, true },      /* nothing is hidden any more: a count that is wrong */
        { 0, "hidden", false }, /* ntfs3, mounted with nohidden */
    };
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin(&w, &os);
        card.names = rows[i].names;
        card.unhide = rows[i].unhide;
        CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), rows[i].safe ? SL_OK : SL_E_UNSAFE);
        CHECK(rows[i].safe || strcmp(v.reason_kinds[0], "hidden") == 0);
        CHECK(rows[i].safe || has_reason(&v, "hidden", "udisksctl mount -o"));
        CHECK(i != 1 || world_said(&w, "udisksctl mount -o unhide -b /dev/sdx1"));
        world_end(&w);
    }
}

/* As FAT's bytes in use do, UDF's count tells of what lies beside a folder of the card. */
static void offload__of_a_folder_sees_what_udf_counts_beside_it(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    begin(&w, &os);
    world_file(&w, "card/DAY2/C0002.MP4", 2, 5000);
    w.card = "card/CLIP";
    card.names = 5000;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "files and folders"));
    card.names = 0;
    card.bound = true;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "beside", "/dev/sdx1"));
    world_end(&w);
}

/* SAFE-22 */
static void offload__is_not_safe_before_every_partition_was_read(void)
{
    static const struct {
        struct sl_os_volume second;
        bool safe;
    } rows[] = {
        { { .name = "sdx2", .bytes = 16u << 20 }, false },
        { { .name = "sdx2", .bytes = (16u << 20) - 512 }, true },
        { { .name = "sdx2", .bytes = 200u << 20, .reserved = true }, true },
    };
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        begin(&w, &os);
        volumes[0] = (struct sl_os_volume){ .name = "sdx1", .bytes = 64u << 20 };
        volumes[1] = rows[i].second;
        volume_count = 2;
        CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), rows[i].safe ? SL_OK : SL_E_UNSAFE);
        CHECK(rows[i].safe || strcmp(v.reason_kinds[0], "partition") == 0);
        CHECK(rows[i].safe || has_reason(&v, "partition", "sdx2 ("));
        world_end(&w);
    }
}

/* ---- both in one run ---- */

struct heard {
    unsigned count;
    bool safe[3];
    char rolls[3][8];
};

static sl_rc hear(void *who, const struct sl_queued *which, const struct sl_verdict *v,
                  const struct sl_err *outcome, struct sl_err *err)
{
    struct heard *h = who;

    (void)err;
    CHECK_EQ(v->safe, outcome->rc == SL_OK);
    h->safe[h->count] = v->safe;
    (void)snprintf(h->rolls[h->count++], sizeof h->rolls[0], "%s", which->roll);
    return SL_OK;
}

static sl_rc offload_both(struct world *w, const struct sl_os *os, struct heard *h)
{
    char one[FOLDER_TEXT * 2], two[FOLDER_TEXT * 2];
    const struct sl_queued cards[] = { { one, "A001" }, { two, "A002" } };
    const struct sl_offload job = world_offload_job(w);
    struct sl *sl = world_start(w, os);

    (void)snprintf(one, sizeof one, "%s", world_path(w, "card"));
    (void)snprintf(two, sizeof two, "%s", world_path(w, "card2"));
    *h = (struct heard){ 0 };
    return world_finish(w, sl, sl_offload_cards(sl, &job, cards, 2, hear, h, &w->err));
}

static void offload__of_both_partitions_gives_them_one_order(void)
{
    static struct world_os os;
    struct world w;
    struct heard h;

    begin(&w, &os);
    world_file(&w, "card2/DCIM/MVI_0001.MP4", 2, 7000);
    volumes[0] = (struct sl_os_volume){ .name = "sdx1", .bytes = 64u << 20 };
    volumes[1] = (struct sl_os_volume){ .name = "sdx2", .bytes = 64u << 20 };
    volumes[2] = (struct sl_os_volume){ .name = "sdx3", .bytes = 64u << 20 };
    volume_count = 3; /* the third was never read */
    CHECK_EQ(offload_both(&w, &os.fault.os, &h), SL_E_UNSAFE);
    CHECK(h.count == 2 && !h.safe[0] && !h.safe[1]);
    volume_count = 2;
    card.unhide = "unhide"; /* the second one hides something: that is in the first one's way */
    card.names = 3;
    world_file(&w, "card2/DCIM/MVI_0002.MP4", 2, 7000);
    CHECK_EQ(offload_both(&w, &os.fault.os, &h), SL_E_UNSAFE);
    CHECK(h.count == 2 && !h.safe[0] && !h.safe[1]);
    card.unhide = NULL;
    CHECK_EQ(offload_both(&w, &os.fault.os, &h), SL_OK);
    CHECK(h.count == 2 && h.safe[0] && h.safe[1] && strcmp(h.rolls[0], "A001") == 0);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__is_not_safe_where_udf_counts_more_than_it_lists),
        CASE(offload__of_a_folder_sees_what_udf_counts_beside_it),
        CASE(offload__is_not_safe_before_every_partition_was_read),
        CASE(offload__of_both_partitions_gives_them_one_order),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
