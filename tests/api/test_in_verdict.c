/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * "Safe to format" and its conditions (docs/reference/safe-to-format.md), one row for each that
 * fails: the offload is done, the word is not said, and the reason is.
 */
#include "api/reasons.h"
#include "api/reuse.h"
#include "base/limits.h"
#include "fake/world.h"

static void small_card(struct world *w)
{
    world_file(w, "card/CLIP/a.bin", 1, 300000);
    world_file(w, "card/b", 2, 3);
}

/* ---- one row for each condition ---- */

static void nothing(struct world *w, struct world_os *os)
{
    (void)w;
    (void)os;
}

static void manifest_on_card(struct world *w, struct world_os *os)
{
    (void)os;
    world_file(w, "card/ascmhl/0001_A001.mhl", 3, 100);
}

static void link_on_card(struct world *w, struct world_os *os)
{
    (void)os;
    world_must(symlink("gone", world_path(w, "card/shortcut")) == 0, "link");
}

static void many_links(struct world *w, struct world_os *os)
{
    (void)os;
    for (unsigned i = 0; i < 40; i++) {
        char name[32];
        (void)snprintf(name, sizeof name, "card/l%u", i);
        world_must(symlink("gone", world_path(w, name)) == 0, "link");
    }
}

static void fifo_on_card(struct world *w, struct world_os *os)
{
    (void)os;
    world_must(mkfifo(world_path(w, "card/pipe"), 0600) == 0, "fifo");
}

static void card_in_memory(struct world *w, struct world_os *os)
{
    (void)w;
    os->in_memory = "/card";
}

static void cache_that_sticks(struct world *w, struct world_os *os)
{
    (void)w;
    os->sticky = true;
}

static void keeper_in_memory(struct world *w, struct world_os *os)
{
    (void)w;
    os->in_memory = "keepers/2";
}

/* The disk is not elsewhere: it is there, and cannot be opened. */
static void break_keeper(struct world *w, unsigned number)
{
    world_hide(w, number, true);
    const char *path = world_keeper(w, number);
    CHECK(symlink(path, path) == 0);
}

static void bring_keeper_back(struct world *w, unsigned number)
{
    (void)unlink(world_keeper(w, number));
    world_hide(w, number, false);
}

static void keeper_fails(struct world *w, struct world_os *os)
{
    (void)os;
    break_keeper(w, 4);
}

static void two_away(struct world *w, struct world_os *os)
{
    (void)os;
    world_hide(w, 4, true);
    world_hide(w, 3, true);
}

static void keeper_full(struct world *w, struct world_os *os)
{
    (void)w;
    os->full[0] = "keepers/1";
}

static int in_1980(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 315532800 };
    return 0;
}

static void clock_in_1980(struct world *w, struct world_os *os)
{
    (void)w;
    os->fault.os.clock = in_1980;
}

static void offload__says_safe_only_when_each_condition_holds(void)
{
    static const struct {
        const char *what;
        void (*make)(struct world *w, struct world_os *os);
        const char *reason, *fact; /* NULL: safe */
        unsigned proved;
        const char *remark; /* of what is safe, or NULL */
        bool later;         /* safe once the trouble is over and the same offload ran again */
    } rows[] = {
        { "all is well", nothing, NULL, NULL, 4, NULL, true },
        { "a list of hashes that is damaged", manifest_on_card, "lists", "no chain file", 4, NULL,
          false },
        { "a clock in 1980", clock_in_1980, NULL, NULL, 4, NULL, true },
        { "a link on the card", link_on_card, "left-out", "'shortcut'", 4, NULL, false },
        { "many links", many_links, "left-out", "more items", 4, NULL, false },
        { "a fifo on the card", fifo_on_card, "left-out", "'pipe'", 4, NULL, false },
        { "a card in memory", card_in_memory, "memory", "", 4, NULL, true },
        { "a cache that sticks", cache_that_sticks, "memory", "", 0, NULL, false },
        { "a keeper in memory", keeper_in_memory, NULL, NULL, 3, "'k2' is on a RAM disk", true },
        { "a failing keeper", keeper_fails, NULL, NULL, 3, "at keeper 'k4' are verified", true },
        { "only k have proved", two_away, "too-few", "only 2 different disks", 2, NULL, true },
        { "a full keeper", keeper_full, NULL, NULL, 3, "at keeper 'k1' are verified", true },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        static struct world_os os;
        struct world w;
        struct sl_verdict v;
        int before = check_failures;
        bool waits = rows[i].remark != NULL && rows[i].make != keeper_in_memory;
        world_new(&w, 4, 2);
        small_card(&w);
        const struct sl_os *with = world_os_start(&os);
        rows[i].make(&w, &os);
        CHECK_EQ(world_offload(&w, with, "A001", &v), rows[i].reason == NULL ? SL_OK : SL_E_UNSAFE);
        CHECK(rows[i].reason == NULL || has_reason(&v, rows[i].reason, rows[i].fact));
        CHECK(rows[i].remark == NULL || world_said(&w, rows[i].remark));
        CHECK(rows[i].make != clock_in_1980 || world_said(&w, "clock shows a date before 2024"));
        CHECK((world_count(&w, "on-set", "spool") > 0) >= waits);
        CHECK(rows[i].reason != NULL || v.may_be_lost == rows[i].proved - 2);
        CHECK_EQ(v.verified, rows[i].proved);
        CHECK_EQ(v.need, 2);
        CHECK_EQ(v.keepers, 4);
        CHECK_EQ(v.remote, 0);
        CHECK(strstr(v.sentence,
                     rows[i].reason != NULL ? "do not format"
                     : rows[i].remark != NULL
                         ? "safe to format: the footage survives the loss of any 1 of the 3"
                         : "safe to format: the footage survives the loss of any 2 of the 4") !=
              NULL);
        for (unsigned k = 3; k <= 4; k++)
            if (access(world_path(&w, k == 3 ? "keepers/away-3" : "keepers/away-4"), F_OK) == 0)
                bring_keeper_back(&w, k);
        if (rows[i].reason != NULL)
            CHECK_EQ(world_offload(&w, NULL, "A001", &v), rows[i].later ? SL_OK : SL_E_UNSAFE);
        if (waits) { /* what waits is not forgotten with the roll */
            struct sl_sent sent;
            CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
            CHECK(sent.objects > 0 && sent.waiting == 0);
            CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
        }
        if (check_failures != before)
            printf("# that was with %s: %s\n# %s\n", rows[i].what, w.err.text, w.heard);
        world_end(&w);
    }
}

/* What the assistant's page says of "copied here" must be true: the laptop has it. */
static void offload__says_copied_here_only_of_what_waits_here(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_new(&w, 4, 2);
    small_card(&w);
    (void)world_os_start(&os);
    os.in_memory = "/keepers/";
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(strcmp(v.sentence, "not yet safe: do not format this card") == 0);
    for (unsigned i = 1; i <= 4; i++)
        world_hide(&w, i, true);
    CHECK_EQ(world_offload(&w, NULL, "A002", &v), SL_E_UNSAFE);
    CHECK(strcmp(v.sentence, "copied to this machine, not yet safe: do not format this card") == 0);
    world_end(&w);
}

/* Whoever has the most keepers still hears how many reasons there are, the first one first. */
static void offload__counts_the_reasons_without_room(void)
{
    struct world w;
    struct sl_verdict v;

    world_new(&w, SL_KEEPERS_MAX, 2);
    small_card(&w);
    for (unsigned i = 2; i <= SL_KEEPERS_MAX; i++)
        world_hide(&w, i, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.reason_count, SL_REASON_MAX);
    CHECK(reason_is(&v, 0, "too-few", "only 1 disk"));
    CHECK(reason_is(&v, SL_REASON_MAX - 1, "more", ""));
    CHECK(strcmp(v.reasons[SL_REASON_MAX - 1], "and 9 more") == 0); /* 31 keepers and the first */
    world_end(&w);
}

/* ---- keepers and their disks ---- */

static void offload__counts_two_keepers_of_one_device_once(void)
{
    struct world w;
    struct sl_verdict v;

    world_bare(&w, 3, 2);
    w.labels[1] = ",device=d1"; /* as the first */
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    small_card(&w);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "too-few", "only 2 different disks"));
    CHECK(world_said(&w, "shares a disk"));
    CHECK(world_said(&w, "if they are separate, declare device= for each"));
    CHECK_EQ(v.verified, 3);
    CHECK_EQ(v.may_be_lost, 0);
    world_end(&w);
}

static int one_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT,
                   strstr(world_os_path(fd), "/keepers/") != NULL ? "sda" : "sdb");
    return 0;
}

static int no_disk(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)fd;
    ret[0] = '\0';
    return 0;
}

static int first_is_known(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "%s",
                   strstr(world_os_path(fd), "/keepers/1") != NULL ? "sda" : "");
    return 0;
}

static int by_path(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    const char *path = world_os_path(fd), *keeper = strstr(path, "/keepers/");

    (void)self; /* the third keeper shares the card's disk */
    (void)snprintf(ret, SL_OS_DISK_TEXT, "sd%c",
                   keeper != NULL && keeper[9] != '3' ? keeper[9] : 'c');
    return 0;
}

/* Formatting the card may take a keeper on its disk along. */
static void offload__does_not_count_a_keeper_on_the_cards_disk(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_bare(&w, 3, 1);
    for (unsigned i = 0; i < 3; i++)
        w.labels[i] = "";
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    small_card(&w);
    (void)world_os_start(&os);
    os.fault.os.disk_names = by_path;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_OK);
    CHECK(world_said(&w, "'k3' does not count: it is on the same disk as the card"));
    CHECK_EQ(v.verified, 2);
    CHECK_EQ(v.may_be_lost, 1);
    world_hide(&w, 2, true);
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "too-few", "only 1 disk"));
    world_end(&w);
}

/* Without the person's word the kernel's counts; what nobody knows may all be one. */
static void offload__counts_unlabelled_keepers_by_their_disk(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    world_bare(&w, 3, 1);
    for (unsigned i = 0; i < 3; i++)
        w.labels[i] = "";
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    CHECK_EQ(world_home(&w, NULL, SL_KEY_FOLDER_ON_SET, "on-set"), SL_OK);
    small_card(&w);
    (void)world_os_start(&os);
    os.fault.os.disk_names = one_disk;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "too-few", "only 1 disk"));
    (void)world_os_start(&os);
    os.fault.os.disk_names = no_disk;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A002", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "too-few", "only 1 disk"));
    CHECK(strstr(w.heard, "not checked: whether") == NULL &&
          strstr(w.heard, "you declared") == NULL);
    (void)world_os_start(&os); /* one is known, and the others may lie on it too */
    os.fault.os.disk_names = first_is_known;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A003", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "too-few", "only 1 disk"));
    CHECK(world_said(&w, "declare the disk with device= when you add a keeper"));
    world_end(&w);
}

/* ---- a keeper that alters what it took ---- */

struct altering { /* the first shard ("f/") or slip that this keeper is to prove, once */
    const char *keeper, *kind;
    atomic_bool done;
};

static void alter_before_proof(struct world_os *os, int dir, const char *path, int flags)
{
    struct altering *a = os->who;
    char whole[4300];

    if ((flags & O_DIRECT) == 0 || strncmp(path, a->kind, 2) != 0 ||
        strstr(world_os_path(dir), a->keeper) == NULL || atomic_exchange(&a->done, true))
        return;
    (void)snprintf(whole, sizeof whole, "%s/%s", world_os_path(dir), path);
    int fd = open(whole, O_RDWR | O_CLOEXEC);
    uint8_t byte = 0;
    world_must(fd >= 0 && pread(fd, &byte, 1, 7000) == 1, whole);
    byte ^= 1;
    world_must(pwrite(fd, &byte, 1, 7000) == 1 && close(fd) == 0, whole);
}

/* What it holds under that name is not what was sent, and stays there: the shard goes under the
 * next name and is found there. Said safe, it is so without another keeper. */
static void offload__outdoes_a_keeper_that_altered(const char *kind, bool threads)
{
    static struct world_os os;
    struct altering a = { .keeper = "keepers/2", .kind = kind };
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 2);
    small_card(&w);
    w.threads = threads;
    const struct sl_os *with = world_os_start(&os);
    os.opening = alter_before_proof;
    os.who = &a;
    for (unsigned run = 0; run < 3 && world_offload(&w, with, "A001", &v) != SL_OK;)
        run++;
    CHECK(atomic_load(&a.done));
    CHECK_EQ(w.rc, SL_OK);
    CHECK_EQ(v.verified, 3);
    world_hide(&w, 1, true);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    if (check_failures > 0)
        printf("# %s\n# %s\n", w.err.text, w.heard);
    world_end(&w);
}

static void offload__outdoes_it_in_one_thread(void)
{
    offload__outdoes_a_keeper_that_altered("f/", false);
    offload__outdoes_a_keeper_that_altered("s/", false);
}

static void offload__outdoes_it_with_threads(void)
{
    offload__outdoes_a_keeper_that_altered("f/", true);
    offload__outdoes_a_keeper_that_altered("s/", true);
}

/* ---- keepers left out ---- */

static void offload__without_a_keeper_is_safe_by_the_persons_word(void)
{
    static const char *const one[] = { "k4" }, *const two[] = { "k4", "k1" },
                             *const unknown[] = { "attic" };
    struct world w;
    struct sl_verdict v;

    world_new(&w, 4, 2);
    small_card(&w);
    struct sl_offload job = world_offload_job(&w);
    job.without = one;
    job.without_count = 1;
    world_hide(&w, 4, true);
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_OK);
    world_hide(&w, 4, false);
    CHECK(world_said(&w, "'k4' was left out, as you requested"));
    CHECK_EQ(v.keepers, 3);
    CHECK_EQ(v.may_be_lost, 1);
    job.without = two;
    job.without_count = 2;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_USAGE);
    job.without = unknown;
    job.without_count = 1;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_MISSING);
    world_end(&w);
}

/* ---- what a later run must not forget ---- */

/* A keeper that lies in memory by now has what waited for it: nothing waits any more, and no later
 * run may take that for proof. A check does prove it, once it lies on a disk. */
static void send__proves_nothing_of_what_lies_in_memory(void)
{
    static struct world_os os;
    static struct sl_checked told;
    struct sl_sent sent;
    struct world w;

    world_new(&w, 3, 2);
    small_card(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_E_RETRY); /* still away */
    world_hide(&w, 3, false);
    const struct sl_os *with = world_os_start(&os);
    os.in_memory = "keepers/3";
    CHECK_EQ(world_send(&w, with, &sent), SL_OK);
    CHECK(world_said(&w, "cannot be bypassed"));
    CHECK_EQ(sent.waiting, 0);
    CHECK_EQ(world_count(&w, "on-set", "spool"), 0);
    CHECK_EQ(world_offload(&w, with, "A001", NULL), SL_E_UNSAFE);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    CHECK_EQ(again_check(&w, "A001", false, &told), SL_OK);
    CHECK(told.verdict.safe);
    world_end(&w);
}

/* A spool from which something was lost looks like one that was sent: the roll knows better. What
 * the home's disk altered there is lost as well, and in nobody's way for good. */
static void offload__makes_good_what_the_spool_lost(const char *how, unsigned runs)
{
    struct sl_verdict v;
    struct world w;
    char all[4096];

    world_new(&w, 3, 2);
    small_card(&w);
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    (void)snprintf(all, sizeof all, "find '%s' -path '*/f/*' -type f | %s",
                   world_path(&w, "on-set/productions/film/spool"), how);
    const char *const lose[] = { "sh", "-c", all, NULL };
    world_must(sl_os_real()->run(NULL, lose, NULL) == 0, "find");
    for (unsigned i = 1; i < runs; i++)
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK);
    CHECK(world_said(&w, "starts again from the beginning"));
    CHECK_EQ(v.verified, 3);
    CHECK_EQ(world_count(&w, "on-set", "sent"), 0);
    world_hide(&w, 1, true);
    CHECK(world_restore(&w, NULL, "camera/A001", "back", NULL) == SL_OK ||
          world_restore(&w, NULL, "camera/A001~2", "back", NULL) == SL_OK);
    CHECK(world_same(&w, "card", "back"));
    world_end(&w);
}

static void offload__believes_no_spool_that_lost_something(void)
{
    offload__makes_good_what_the_spool_lost("xargs rm", 1);
}

static void offload__is_not_stuck_with_a_spool_that_was_altered(void)
{
    offload__makes_good_what_the_spool_lost("xargs truncate -s -1", 2);
}

static sl_rc heard(void *who, const struct sl_checked *one, struct sl_err *err)
{
    (void)who;
    (void)one;
    (void)err;
    return SL_OK;
}

/* SAFE-19: nor does a verdict that is repeated count who does not even list what the spool had. */
static void status__counts_no_keeper_that_lists_less(void)
{
    struct world w;
    char all[4096];

    world_new(&w, 3, 2);
    small_card(&w);
    w.home = "abroad";
    world_hide(&w, 3, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", NULL), SL_E_UNSAFE);
    world_hide(&w, 3, false);
    for (unsigned lost = 0; lost < 2; lost++) {
        CHECK_EQ(world_send(&w, NULL, NULL), SL_OK);
        struct sl_check job = { .at = world_at(&w, "abroad"), .roll = "A001", .recall = true };
        struct sl *sl = world_start(&w, NULL);
        CHECK_EQ(world_finish(&w, sl, sl_check_rolls(sl, &job, heard, NULL, &w.err)),
                 lost == 0 ? SL_OK : SL_E_UNSAFE);
        (void)snprintf(all, sizeof all, "find '%s' -path '*/f/*' -type f -delete",
                       world_keeper(&w, 3));
        const char *const lose[] = { "sh", "-c", all, NULL };
        world_must(sl_os_real()->run(NULL, lose, NULL) == 0, "find");
    }
    world_end(&w);
}

/* Neither a keeper nor the spool has room, for everything or for slips: said; made good later. */
static void offload__stops_where_nothing_has_room_and_goes_on(size_t most_bytes)
{
    static struct world_os os;
    struct sl_status s;
    struct sl_sent sent;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 1);
    world_file(&w, "card/CLIP/a.bin", 1, 9000000);
    const struct sl_os *with = world_os_start(&os);
    os.full[0] = "keepers/3";
    os.full[1] = "/spool/";
    os.full_bytes = most_bytes;
    os.jump_ns = WORLD_PART_NS;
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_E_SYSTEM);
    CHECK(world_said(
        &w, "the data for keeper 'k3' can be stored neither at the keeper nor in the spool"));
    CHECK(world_said(&w, "the spool: "));
    CHECK(world_said(&w, "No space left on device"));
    CHECK(world_said(&w, "do not format"));
    break_keeper(&w, 3);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK); /* by the two others */
    CHECK(strstr(w.heard, "starts again") == NULL);
    CHECK(world_said(&w, "at keeper 'k3' are verified"));
    CHECK_EQ(v.verified, 2);
    bring_keeper_back(&w, 3);
    CHECK_EQ(world_send(&w, NULL, &sent), SL_OK);
    CHECK_EQ(world_restore(&w, NULL, "camera/A001", "back", NULL), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
    CHECK_EQ(s.keepers[2].missing_entries, 0);
    CHECK_EQ(s.unfinished, 0);
    world_end(&w);
}

static void offload__stops_where_no_shard_has_room(void)
{
    offload__stops_where_nothing_has_room_and_goes_on(0);
}

static void offload__stops_where_no_slip_has_room(void)
{
    offload__stops_where_nothing_has_room_and_goes_on(
        SL_STORED_ENTRY_BYTES + 48); /* with its hash and its group in the spool */
}

/* A killed run left a keeper out; the one that goes on does not. */
static void offload__does_not_mix_with_and_without(void)
{
    static const char *const one[] = { "k3" };
    struct sl_verdict v;
    struct world w;

    world_new(&w, 4, 2);
    small_card(&w);
    world_hide(&w, 1, true);
    struct sl_offload job = world_offload_job(&w);
    job.without = one;
    job.without_count = 1;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_E_UNSAFE); /* k1 is away */
    world_hide(&w, 1, false);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_OK); /* k3 as well, this time */
    CHECK(world_said(&w, "starts again from the beginning"));
    CHECK_EQ(v.verified, 4);
    world_end(&w);
}

/* A proof that did not get past memory counts against its keeper in every later run of the roll. */
static void offload__remembers_a_weak_proof(void)
{
    static struct world_os os;
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 2);
    small_card(&w);
    const struct sl_os *with = world_os_start(&os);
    os.in_memory = "keepers/3";
    CHECK_EQ(world_offload(&w, with, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "keeper-memory", "'k3'"));
    CHECK(world_said(&w, "losetup --direct-io=on")); /* a way out, where it is no memory */
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK(has_reason(&v, "keeper-memory", "'k3'") &&
          has_reason(&v, "keeper-memory", "earlier run"));
    world_end(&w);
}

/* ---- where nothing is offloaded ---- */

static void offload__dry_run_sends_nothing_and_says_nothing_of_safe(void)
{
    struct sl_verdict v;
    struct world w;

    world_new(&w, 3, 2);
    small_card(&w);
    size_t before = world_count(&w, "keepers", NULL);
    struct sl_offload job = world_offload_job(&w);
    job.dry_run = true;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_OK);
    CHECK(v.left_out);
    CHECK(!v.safe);
    CHECK_EQ(world_count(&w, "keepers", NULL), before);
    CHECK_EQ(world_count(&w, "on-set", "state"), 0);
    world_end(&w);
}

static int room_for_one(void *self, int fd, struct sl_os_space *ret)
{
    int rc = world_os_space(self, fd, ret);

    if (strstr(world_os_path(fd), "keepers/") != NULL)
        ret->total_bytes = ret->free_bytes = SL_SHARD_BYTES * 3 / 2;
    return rc;
}

/* Two boxes that look like one: where the person's word parts them for the verdict, it does so for
 * their room. */
static void offload__takes_the_same_word_for_room_as_for_the_verdict(void)
{
    static struct world_os os;
    struct world w;

    world_new(&w, 3, 2); /* each with device= */
    small_card(&w);
    (void)world_os_start(&os);
    os.fault.os.disk_names = one_disk;
    os.fault.os.space = room_for_one;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", NULL), SL_OK);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(offload__says_safe_only_when_each_condition_holds),
        CASE(offload__says_copied_here_only_of_what_waits_here),
        CASE(offload__counts_the_reasons_without_room),
        CASE(offload__counts_two_keepers_of_one_device_once),
        CASE(offload__counts_unlabelled_keepers_by_their_disk),
        CASE(offload__does_not_count_a_keeper_on_the_cards_disk),
        CASE(offload__outdoes_it_in_one_thread),
        CASE(offload__outdoes_it_with_threads),
        CASE(offload__without_a_keeper_is_safe_by_the_persons_word),
        CASE(send__proves_nothing_of_what_lies_in_memory),
        CASE(offload__believes_no_spool_that_lost_something),
        CASE(offload__is_not_stuck_with_a_spool_that_was_altered),
        CASE(status__counts_no_keeper_that_lists_less),
        CASE(offload__stops_where_no_shard_has_room),
        CASE(offload__stops_where_no_slip_has_room),
        CASE(offload__does_not_mix_with_and_without),
        CASE(offload__remembers_a_weak_proof),
        CASE(offload__dry_run_sends_nothing_and_says_nothing_of_safe),
        CASE(offload__takes_the_same_word_for_room_as_for_the_verdict),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
