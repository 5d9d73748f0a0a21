/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What an offload knows, as its verdict says it: of each keeper, of the card, and what is true
 * besides. The system says what a case wants of disks and of the time.
 */
#include "home/fixture.h"
#include "offload/internal.h"

#define KEEPERS 5u
#define NEED    2u

static struct sl_os os;           /* the real one, but for: */
static struct sl_os_space space;  /* whatever folder is asked about */
static struct timespec wall_time; /* 2024 or later, unless a case says otherwise */
static struct sl_os_volume volumes[3];
static ssize_t volume_count; /* partitions of the card; -1: that cannot be known */

struct scene {
    struct offload o;
    struct sl_offload_args in;
    struct sl_reuse earlier;
    struct sl_verdict v;
};

static int say_space(void *self, int fd, struct sl_os_space *ret)
{
    (void)self;
    (void)fd;
    *ret = space;
    return 0;
}

static int say_time(void *self, struct timespec *ret)
{
    (void)self;
    *ret = wall_time;
    return 0;
}

static ssize_t say_volumes(void *self, int fd, struct sl_os_volume *ret, size_t room)
{
    (void)self;
    (void)fd;
    CHECK(room >= sizeof volumes / sizeof *volumes);
    memcpy(ret, volumes, sizeof volumes);
    return volume_count;
}

/* A card that was offloaded whole, and that every keeper has proved, each on a disk of its own. */
static void scene_new(struct scene *s)
{
    char path[FOLDER_TEXT + 16];

    os = *sl_os_real();
    os.space = say_space;
    os.clock = say_time;
    os.volumes = say_volumes;
    wall_time.tv_sec = 1800000000;
    space.free_bytes = UINT64_MAX;
    *s = (struct scene){ .in = { .os = &os, .home = home, .vault = vault, .roll = "A001" } };
    s->o.args = &s->in;
    s->o.os = &os;
    CHECK_EQ(sl_mutex_new(&s->o.mutex, NULL), SL_OK);
    s->o.state.complete = true;
    s->o.slot_count = KEEPERS;
    for (unsigned i = 0; i < KEEPERS; i++) {
        s->o.slots[i] = (struct keeper_slot){ .info = &vault->keepers[i], .queue.keeper_index = i };
        s->o.slots[i].copy_state = s->o.slots[i].reused_state = SL_COPY_VERIFIED;
        (void)snprintf(s->o.slots[i].queue.location.disk, SL_OS_DISK_TEXT, "sd%c", 'a' + (char)i);
    }
    (void)snprintf(path, sizeof path, "%s/card", dir);
    (void)mkdir(path, 0700);
    CHECK_EQ(sl_card_open(&os, path, &s->o.card, NULL), SL_OK);
}

static void scene_end(struct scene *s)
{
    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        sl_second_read_free(s->o.second_reads[i]);
    sl_card_free(s->o.card);
    sl_mutex_free(s->o.mutex);
    space = (struct sl_os_space){ 0 };
    volume_count = 0;
}

static bool has_remark(const struct sl_verdict *v, const char *piece)
{
    for (unsigned i = 0; i < v->remark_count; i++)
        if (strstr(v->remarks[i], piece) != NULL)
            return true;
    return false;
}

/* The kind of the reason with these words; "": there is none. */
static const char *kind_of(const struct sl_verdict *v, const char *piece)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strstr(v->reasons[i], piece) != NULL)
            return v->reason_kinds[i];
    return "";
}

static bool is(const char *have, const char *want)
{
    if (strcmp(have, want) != 0)
        printf("# it is '%s', not '%s'\n", have, want);
    return strcmp(have, want) == 0;
}

/* ---- keepers ---- */

/* By their places in the vault, in whatever order they are seated. */
static void proofs__are_told_of_each_keeper_by_its_place(void)
{
    struct scene s;

    scene_new(&s);
    for (unsigned i = 0; i < KEEPERS; i++)
        s.o.slots[i].queue.keeper_index = KEEPERS - 1 - i;
    s.o.card_location = (struct sl_domain_card){ .disk = "sdb", .removable = true };
    s.o.slots[2].copy_state = SL_COPY_UNREACHABLE;
    s.o.slots[3].queue.waiting = 1;
    s.o.slots[4].reused_state = SL_COPY_MISSING;
    struct sl_ledger_roll_record r = sl_offload_make_ledger_record(&s.o);
    CHECK_EQ(r.verified, 1u << 4);
    CHECK_EQ(r.on_card, 1u << 3);
    CHECK_EQ(r.pending, 1u << 1);
    CHECK_EQ(r.failed, 0);
    CHECK_EQ(sl_offload_verified_slots(&s.o), 1u << 0); /* by seats */
    scene_end(&s);
}

static void keeper__that_is_away_is_not_one_that_is_slow(void)
{
    struct scene s;

    scene_new(&s);
    for (unsigned i = 0; i < KEEPERS; i++) {
        s.o.slots[i].queue.waiting = 7;
        s.o.slots[i].queue.state = i % 2 == 0 ? SL_UPLOAD_UNREACHABLE : SL_UPLOAD_BEHIND;
    }
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(!s.v.safe && is(s.v.margin, "copied to this machine, not yet safe"));
    CHECK(is(kind_of(&s.v, "keeper 'k1'"), "keepers-away"));
    CHECK(is(kind_of(&s.v, "keeper 'k2'"), "waits"));
    s.in.without = 1u << 1;
    s.o.choice.members = UINT32_MAX;
    s.o.slots[1] = s.o.slots[--s.o.slot_count];
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(s.v.keepers == KEEPERS - 1 && is(kind_of(&s.v, "keeper 'k2'"), ""));
    CHECK(has_remark(&s.v, "keeper 'k2' was left out, as you requested"));
    scene_end(&s);
}

/* ---- the card ---- */

static void is_unfinished(struct scene *s)
{
    s->o.state.complete = false;
}

static void left_one_out(struct scene *s)
{
    s->o.skipped = 1;
    (void)sl_fail(&s->o.skipped_shown[0], SL_E_UNSAFE, "a link was left out");
}

static void left_many_out(struct scene *s)
{
    s->o.skipped = SKIPPED_SHOWN + 2;
}

static void differs_from_its_lists(struct scene *s)
{
    s->o.mhl.differing = 1;
    (void)sl_fail(&s->o.mhl.shown[0], SL_E_UNSAFE, "C0001 is not as listed");
}

static void has_more_on_its_disk(struct scene *s)
{
    (void)s;
    space.used_bytes = 4000000000;
}

static void is_half_mounted(struct scene *s)
{
    (void)s;
    space.subfolder_mount = true;
    (void)snprintf(space.device, sizeof space.device, "/dev/sdx1");
}

static void hides_files(struct scene *s)
{
    (void)s;
    space.unhide_option = "unhide";
}

static void cannot_say_its_partitions(struct scene *s)
{
    (void)s;
    volume_count = -1;
}

static void lost_its_home(struct scene *s)
{
    s->o.home_unavailable = true;
}

static void has_a_doubtful_locker(struct scene *s)
{
    static const struct sl_err problem = { .rc = SL_E_UNSAFE,
                                           .text = "nobody may be able to open it" };

    s->in.locker_problem = &problem;
}

/* Each alone withholds the verdict, and what is of the card goes into the word for others. */
static void card__is_unsafe_for_each_fact_alone(void)
{
    static const struct {
        void (*spoil)(struct scene *s);
        const char *kind, *piece;
        uint32_t flag;
    } rows[] = {
        { is_unfinished, "unfinished", "its offload did not finish", SL_VERDICT_COMPLETE },
        { left_one_out, "left-out", "a link was left out", SL_VERDICT_NOTHING_SKIPPED },
        { left_many_out, "left-out", "2 more items were left out", SL_VERDICT_NOTHING_SKIPPED },
        { differs_from_its_lists, "lists", "C0001 is not as listed", SL_VERDICT_READS_AGREE },
        { has_more_on_its_disk, "beside", "4.0 GB of data outside this folder",
          SL_VERDICT_NOTHING_SKIPPED },
        { is_half_mounted, "beside", "only one folder of /dev/sdx1 is mounted here",
          SL_VERDICT_NOTHING_SKIPPED },
        { hides_files, "hidden", "mount it with 'udisksctl mount -o unhide -b DEVICE'",
          SL_VERDICT_NOTHING_SKIPPED },
        { cannot_say_its_partitions, "partition", "whether the card has more partitions",
          SL_VERDICT_NOTHING_SKIPPED },
        { lost_its_home, "home-away", "the key folder became unavailable", 0 },
        { has_a_doubtful_locker, "locker", "nobody may be able to open it", 0 },
    };
    struct scene s;

    scene_new(&s);
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(s.v.safe && s.v.verified == KEEPERS);
    CHECK_EQ(sl_offload_verdict_flags(&s.o), SL_VERDICT_ALL);
    scene_end(&s);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        scene_new(&s);
        rows[i].spoil(&s);
        sl_offload_make_verdict(&s.o, &s.v);
        CHECK(!s.v.safe && is(kind_of(&s.v, rows[i].piece), rows[i].kind));
        CHECK_EQ(sl_offload_verdict_flags(&s.o), SL_VERDICT_ALL & ~rows[i].flag);
        scene_end(&s);
    }
}

/* Who formats a card formats all its partitions: film on another one counts, if it can be film. */
static void partition__that_nobody_read_makes_the_card_unsafe(void)
{
    static const struct {
        struct sl_os_volume other;
        struct sl_offload_partition mate; /* another card of this run */
        const char *says;                 /* NULL: it is in nobody's way */
    } rows[] = {
        { .other = { .name = "sdx2", .bytes = 4000000000 },
          .says = "the card has another partition, sdx2 (4.0 GB), which was not read" },
        { .other = { .name = "sdx2", .bytes = 4000000000 },
          .mate = { "sdy1", "B002", true },
          .says = "the card has another partition, sdx2 (4.0 GB), which was not read" },
        { .other = { .name = "sdx2", .bytes = 4000000000 },
          .mate = { "sdx2", "B002", false },
          .says = "the card has another partition, 'B002', which is not safe yet" },
        { .other = { .name = "sdx2", .bytes = 4000000000 }, .mate = { "sdx2", "B002", true } },
        { .other = { .name = "sdx2", .bytes = 200000000, .reserved = true } },
        { .other = { .name = "sdx2", .bytes = 1000000 } },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct scene s;
        scene_new(&s);
        volumes[0] =
            (struct sl_os_volume){ .name = "sdx1", .bytes = 4000000000, .holds_file = true };
        volumes[1] = rows[i].other;
        volume_count = 2;
        s.in.partitions = &rows[i].mate;
        s.in.partition_count = rows[i].mate.roll != NULL ? 1 : 0;
        sl_offload_make_verdict(&s.o, &s.v);
        CHECK_EQ(s.v.safe, rows[i].says == NULL);
        CHECK(s.v.safe || is(kind_of(&s.v, rows[i].says), "partition"));
        /* Only this run knows both, and can say the order for the card. */
        CHECK_EQ(sl_offload_verdict_flags(&s.o) == SL_VERDICT_ALL,
                 s.v.safe && s.in.partition_count == 0);
        scene_end(&s);
    }
}

/* A second reading that came from memory, by the last of those that read. */
static void read_from_memory(struct scene *s)
{
    struct sl_second_read **second = &s->o.second_reads[CHECK_WORKERS];
    struct sl_card_stamp stamp = { .size = 3 };
    char path[FOLDER_TEXT + 16];
    const uint8_t *piece = NULL;
    struct stat st;
    size_t got = 0;

    (void)snprintf(path, sizeof path, "%s/card/clip", dir);
    CHECK_EQ(folder_write(path, "abc", 3), 0);
    CHECK_EQ(stat(path, &st), 0);
    stamp.mtime_s = st.st_mtim.tv_sec;
    stamp.mtime_ns = (uint32_t)st.st_mtim.tv_nsec;
    CHECK_EQ(sl_second_read_new(s->o.card, second, NULL), SL_OK);
    CHECK_EQ(sl_second_read_range(*second, sl_view_of("clip"), &stamp, 0, 3, &piece, &got, NULL),
             SL_OK);
}

/* What helps on one kind of card is no help on another. */
static void cache__is_got_past_in_the_way_of_the_card(void)
{
    static const struct {
        bool by_program;
        const char *disk, *advice;
    } rows[] = {
        { false, "sdx", "losetup --direct-io=on" },
        { true, "sdx", "with --unplug, or mount the card with the kernel's driver" },
        { true, "", "put the card itself into a card reader" },
        { true, "net:nas", "put the card itself into a card reader" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct scene s;
        space.in_memory = true;
        space.fuse = rows[i].by_program;
        scene_new(&s);
        (void)snprintf(s.o.card_location.disk, sizeof s.o.card_location.disk, "%s", rows[i].disk);
        read_from_memory(&s);
        sl_offload_make_verdict(&s.o, &s.v);
        CHECK(!s.v.safe && is(kind_of(&s.v, rows[i].advice), "memory"));
        CHECK_EQ(sl_offload_verdict_flags(&s.o), SL_VERDICT_ALL & ~SL_VERDICT_READS_AGREE);
        scene_end(&s);
    }
}

/* ---- what is true, and no hindrance ---- */

static void remarks__are_made_where_they_are_true(void)
{
    struct scene s;

    scene_new(&s);
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(!has_remark(&s.v, "A001") && !has_remark(&s.v, "clock"));
    CHECK(!has_remark(&s.v, "operating system file") && !has_remark(&s.v, "(null)"));
    s.o.os_files_denied = 1;
    (void)snprintf(s.o.os_files_shown, sizeof s.o.os_files_shown, ".Trashes");
    s.o.camera.remark_count = 1;
    (void)snprintf(s.o.camera.remarks[0], sizeof s.o.camera.remarks[0], "a clip goes on elsewhere");
    s.o.reuse = &s.earlier;
    s.earlier.name_is_taken = true;
    (void)snprintf(s.earlier.other_name, sizeof s.earlier.other_name, "B002");
    wall_time.tv_sec = 1704067200 - 1; /* the last second of 2023 */
    s.o.reports.names_taken = UINT64_MAX;
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(s.v.safe &&
          has_remark(&s.v, "1 operating system file or folder on the card was skipped"));
    CHECK(has_remark(&s.v, "no permission to read it: .Trashes") &&
          has_remark(&s.v, "clock shows a date before"));
    CHECK(is(s.v.remarks[s.v.remark_count - 1], "a clip goes on elsewhere")); /* the card's: last */
    CHECK(has_remark(&s.v, "offloaded before as 'B002'"));
    CHECK(has_remark(&s.v, "the roll has no report"));
    CHECK(has_remark(&s.v, "an earlier roll is also called 'A001'"));
    (void)snprintf(s.o.other_name, sizeof s.o.other_name, "C");
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(has_remark(&s.v, "also started here as 'C'") && !has_remark(&s.v, "'B002'"));
    wall_time.tv_sec++;
    sl_offload_make_verdict(&s.o, &s.v);
    CHECK(!has_remark(&s.v, "clock"));
    scene_end(&s);
}

/* A dry run, with the most keepers that there can be. */
static void dry_run__says_what_each_keeper_would_be_given(void)
{
    struct scene s;

    scene_new(&s);
    s.in.send_all = true;
    for (; s.o.slot_count < SL_KEEPERS_MAX; s.o.slot_count++)
        s.o.slots[s.o.slot_count] = s.o.slots[0];
    sl_offload_make_dry_run_verdict(&s.o, 4000000, &s.v);
    CHECK(!s.v.safe && s.v.verified == 0 && s.v.reason_count == 0);
    CHECK(
        is(s.v.margin, "nothing was offloaded: each of the 32 keepers would receive about 4.0 MB"));
    s.in.send_all = s.o.state.complete = false; /* earlier rolls may hold some of it */
    sl_offload_make_dry_run_verdict(&s.o, 4000000, &s.v);
    CHECK(strstr(s.v.margin, "up to about 4.0 MB") != NULL);
    CHECK(has_remark(&s.v, "files that are already in earlier rolls will not be sent again"));
    scene_end(&s);
}

/* ---- why a run ended ---- */

static void full_disk__is_named_where_nothing_else_is(void)
{
    struct sl_err err = { 0 };
    struct scene s;

    scene_new(&s);
    sl_offload_tag_error_if_disk_full(&s.o, NULL);
    (void)sl_fail(&err, SL_E_SYSTEM, "no room");
    sl_offload_tag_error_if_disk_full(&s.o, &err);
    CHECK(is(err.kind, "")); /* there is room enough */
    space.free_bytes = 1000;
    sl_offload_tag_error_if_disk_full(&s.o, &err);
    CHECK(is(err.kind, "disk-full") && is(err.text, "no room") && err.rc == SL_E_SYSTEM);
    (void)sl_set_error_kind(&err, SL_E_REFUSED, "already-known");
    sl_offload_tag_error_if_disk_full(&s.o, &err);
    CHECK(is(err.kind, "already-known"));
    scene_end(&s);
}

/* BODY-28 */
static void qualification__is_written_only_where_a_check_needs_it(void)
{
    struct sl_qualification q;
    struct scene s;

    scene_new(&s);
    CHECK(!sl_offload_get_verdict_caveats(&s.o, &q));
    s.o.mhl.deleted = 1;
    CHECK(sl_offload_get_verdict_caveats(&s.o, &q));
    CHECK_EQ(q.flags, SL_QUALIFIED_CARD | SL_QUALIFIED_DELETED);
    s.o.mhl.deleted = 0;
    s.in.roll = "A001-proxies";
    CHECK(!sl_offload_get_verdict_caveats(&s.o, &q));
    left_one_out(&s);
    CHECK(sl_offload_get_verdict_caveats(&s.o, &q) && q.flags == SL_QUALIFIED_CARD);
    scene_end(&s);
    for (unsigned tied = 1; tied <= KEEPERS; tied++) {
        struct sl_keeper_info labelled = { .labels = "device=other" };
        scene_new(&s);
        (void)snprintf(s.o.card_location.disk, sizeof s.o.card_location.disk, "sdx");
        for (unsigned i = 0; i < tied; i++) {
            s.o.slots[i].info = &labelled;
            (void)snprintf(s.o.slots[i].queue.location.disk, SL_OS_DISK_TEXT, "sdx");
        }
        const bool needed = KEEPERS - tied >= NEED;
        CHECK_EQ(sl_offload_get_verdict_caveats(&s.o, &q), needed);
        CHECK_EQ(q.declared_separate, needed ? (1u << tied) - 1 : 0);
        scene_end(&s);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(proofs__are_told_of_each_keeper_by_its_place),
        CASE(keeper__that_is_away_is_not_one_that_is_slow),
        CASE(card__is_unsafe_for_each_fact_alone),
        CASE(partition__that_nobody_read_makes_the_card_unsafe),
        CASE(cache__is_got_past_in_the_way_of_the_card),
        CASE(remarks__are_made_where_they_are_true),
        CASE(dry_run__says_what_each_keeper_would_be_given),
        CASE(full_disk__is_named_where_nothing_else_is),
        CASE(qualification__is_written_only_where_a_check_needs_it),
    };

    vault = fake_vault("/d", KEEPERS, NEED);
    return home_run(NULL, cases, sizeof cases / sizeof *cases);
}
