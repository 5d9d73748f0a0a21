/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * "Safe to format" of a roll that refers to earlier ones: what was recorded of old packs is never
 * believed, what keepers have lost is sent anew, and care counts these packs as the roll's own.
 */
#include "api/hostile_author.h"
#include "api/reasons.h"
#include "api/reuse.h"
#include "audit/audit.h"
#include "journal/internal.h"
#include "restore/restore.h"

/* ---- before: what keepers still have of an earlier roll ---- */

/* All that a keeper held after the first roll. */
static void spoil_first(const struct world *w, unsigned keepers, enum again_body deed)
{
    for (unsigned i = 1; i <= keepers; i++)
        again_spoil(w, i, deed);
}

static void first_roll(struct world *w, unsigned keepers, struct sl_verdict *v)
{
    again_new(w, keepers, 2);
    again_offload(w, "A001", v);
    for (unsigned i = 1; i <= keepers; i++)
        again_mark(w, i);
}

static void offload__sends_anew_what_too_few_keepers_have(void)
{
    static const enum again_body deeds[] = { AGAIN_LOSES, AGAIN_ALTERS };

    for (size_t i = 0; i < 2; i++) {
        struct world w;
        struct sl_verdict first, v;
        first_roll(&w, 4, &first);
        spoil_first(&w, 2, deeds[i]); /* two of four are left: it opens, and may lose none */
        again_offload(&w, "A001", &v);
        CHECK_EQ(v.referred_files, 0);
        CHECK_EQ(v.packs, first.packs);
        CHECK_EQ(v.may_be_lost, 2);
        for (unsigned gone = 3; gone <= 4; gone++)
            world_hide(&w, gone, true);
        again_comes_back(&w, "camera/A001~2", "card"); /* from those that lost the first */
        for (unsigned gone = 3; gone <= 4; gone++)
            world_hide(&w, gone, false);
        again_offload(&w, "A001", &v); /* the newest is asked, not the damaged one */
        CHECK_EQ(v.referred_files, 2);
        CHECK_EQ(v.verified, 4);
        world_end(&w);
    }
}

/* One that lies about an old pack is none of those that make it safe. */
static void offload__does_not_count_who_lacks_an_old_pack(void)
{
    struct world w;
    struct sl_verdict v;

    first_roll(&w, 4, &v);
    CHECK_EQ(v.may_be_lost, 2);
    spoil_first(&w, 1, AGAIN_ALTERS);
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 2);
    CHECK_EQ(v.verified, 3);
    CHECK_EQ(v.may_be_lost, 1);
    CHECK(world_said(&w, "in earlier rolls, and that part is not verified at keeper 'k1'"));
    world_hide(&w, 2, true);
    again_comes_back(&w, "camera/A001~2", "card");
    world_end(&w);
}

static void offload__sends_all_while_keepers_are_away(void)
{
    struct world w;
    struct sl_verdict first, v;

    first_roll(&w, 3, &first);
    world_hide(&w, 1, true); /* two are left: no old pack has k + 1 */
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.referred_files, 0);
    CHECK_EQ(v.packs, first.packs);
    world_hide(&w, 1, false);
    again_offload(&w, "A001", &v); /* goes on with that */
    again_comes_back(&w, "camera/A001~2", "card");
    for (unsigned gone = 1; gone <= 3; gone++)
        world_hide(&w, gone, true);
    CHECK(world_offload(&w, NULL, "B001", &v) != SL_OK);
    CHECK(world_said(&w, "cannot search the earlier rolls"));
    world_end(&w);
}

/* A keeper that is left out of this run does not count for it, whatever it has of earlier ones. */
static void offload__does_not_count_who_is_left_out(void)
{
    static const char *const without[] = { "k1" };
    struct world w;
    struct sl_verdict first, v;

    first_roll(&w, 4, &first);
    again_spoil(&w, 2, AGAIN_LOSES); /* of the first roll 1, 3 and 4 have all */
    struct sl_offload job = world_offload_job(&w);
    job.without = without;
    job.without_count = 1;
    CHECK_EQ(world_offload_as(&w, NULL, &job, "A001", &v), SL_OK);
    CHECK_EQ(v.referred_files, 0);
    CHECK_EQ(v.verified, 3);
    world_end(&w);
}

/* A roll whose manifest says that a pack has the card's bytes, with their right hash, while it has
 * others: whoever formats the card after that has lost it. */
static void offload__does_not_believe_an_earlier_manifest(void)
{
    static uint8_t others[2000000], clip[sizeof others];
    struct hostile h;
    struct world w;
    struct sl_verdict v;

    world_new(&w, 3, 2);
    w.home = "abroad";
    world_file(&w, "card/CLIP/C0001.MXF", 1, sizeof clip);
    FILE *f = fopen(world_path(&w, "card/CLIP/C0001.MXF"), "re");
    world_must(f != NULL && fread(clip, 1, sizeof clip, f) == sizeof clip && fclose(f) == 0,
               "clip");
    for (size_t right = 0; right < 2; right++) {
        hostile_begin(&h, &w, 0);
        hostile_pack(&h, right ? clip : others, sizeof clip);
        hostile_text(&h,
                     "{\"path\":\"CLIP/C0001.MXF\",\"type\":\"file\"," HOSTILE_META
                     ",\"size\":%zu,\"sha256\":\"%s\"," HOSTILE_XXH ",\"extents\":[[0,0,%zu]]}\n",
                     sizeof clip, hostile_hash(clip, sizeof clip), sizeof clip);
        hostile_part(&h, "A001", 0, true, false);
        hostile_end(&h);
        again_offload(&w, "B001", &v);
        CHECK_EQ(v.referred_files, right);
        again_comes_back(&w, right ? "camera/B001~2" : "camera/B001", "card");
    }
    world_end(&w);
}

struct lie { /* what a failing reader gives, at its n-th turn */
    unsigned turn, seen;
};

#define LIES_AT 1000007 /* no sample of the card's identity is there */

static void lie(struct world_os *os, const char *path, const struct iovec *to, ssize_t got,
                off_t at)
{
    struct lie *l = os->who;
    size_t skip = LIES_AT - (size_t)at;

    if (strstr(path, "card/CLIP/C0001.MXF") == NULL || at > LIES_AT || at + got <= LIES_AT ||
        ++l->seen != l->turn)
        return;
    for (; skip >= to->iov_len; to++)
        skip -= to->iov_len;
    ((uint8_t *)to->iov_base)[skip] ^= 4;
}

/* Both readings of what is referred to have to agree, as of what is sent. */
static void offload__notices_a_reader_that_lies_about_a_known_clip(void)
{
    for (unsigned turn = 1; turn <= 2; turn++) {
        static struct world_os os;
        struct lie l = { .turn = turn };
        struct world w;
        struct sl_verdict v;
        first_roll(&w, 3, &v);
        const struct sl_os *with = world_os_start(&os);
        os.saw = lie;
        os.who = &l;
        sl_rc rc = world_offload(&w, with, "A001", &v);
        CHECK(l.seen >= turn);
        if (turn == 1) { /* then it is no clip that is known: it is sent */
            CHECK_EQ(rc, SL_OK);
            CHECK_EQ(v.referred_files, 1);
        } else {
            CHECK_EQ(rc, SL_E_BROKEN);
            CHECK(strcmp(w.err.kind, "card-read") == 0 && world_said(&w, "'CLIP/C0001.MXF'"));
            again_offload(&w, "A001", &v);
        }
        again_comes_back(&w, "camera/A001~2", "card");
        world_end(&w);
    }
}

/* ---- afterwards: care, which reads no manifest ---- */

/* PART-15 */
static void check__proves_what_a_roll_refers_to(void)
{
    struct world w;
    struct sl_verdict first, v;
    struct sl_checked c;

    first_roll(&w, 3, &first);
    again_offload(&w, "A001", &v);
    CHECK_EQ(again_check(&w, "A001~2", false, &c), SL_OK);
    CHECK(c.verdict.safe);
    CHECK_EQ(c.packs, 1 + 3);
    CHECK_EQ(c.keepers[0].verified_shards, c.packs);
    CHECK_EQ(again_check(&w, "A001~2", true, &c), SL_OK); /* as status ROLL says it */
    again_spoil(&w, 1, AGAIN_LOSES);
    CHECK_EQ(again_check(&w, "A001~2", false, &c), SL_E_UNSAFE);
    CHECK_EQ(c.keepers[0].missing_shards, 3);
    CHECK_EQ(c.unbuilt, 0);
    CHECK_EQ(again_check(&w, "A001~2", true, &c), SL_E_UNSAFE);
    again_spoil(&w, 2, AGAIN_ALTERS);
    CHECK_EQ(again_check(&w, "A001~2", false, &c), SL_E_BROKEN);
    CHECK_EQ(c.unbuilt, 3);
    CHECK(!c.verdict.safe && has_reason(&c.verdict, "damaged", "3 packs"));
    world_end(&w);
}

/* With no locker's key at all: care knows from the entries which packs belong together. */
static void check__proves_it_without_a_key_that_reads(void)
{
    static struct world_os os;
    static struct sl_checked c;
    struct world w;
    struct insider in;
    struct sl_verdict first, v;
    struct sl_reporter voice = { .ctx = &w, .report = world_report };

    first_roll(&w, 3, &first);
    again_offload(&w, "A001", &v);
    insider_enter(&in, &w);
    for (size_t i = 0; i < in.vault->locker_count; i++) {
        sl_age_identity_free(in.vault->locker_identities[i]);
        in.vault->locker_identities[i] = NULL;
    }
    insider_look(&in);
    CHECK(in.journal->roll_count == 0 && in.journal->locked_count == 2);
    struct sl_audit_args job = { .os = world_os_start(&os),
                                 .reporter = &voice,
                                 .home = in.home,
                                 .vault = in.vault,
                                 .journal = in.journal,
                                 .one_thread = true };
    for (unsigned lost = 0; lost < 2; lost++) {
        for (size_t i = 0; i < 2; i++) {
            CHECK_EQ(sl_audit_check_roll(
                         &job, COPY(sl_journal_roll_at(in.journal, in.journal->roll_count + i)), &c,
                         NULL),
                     lost ? SL_E_UNSAFE : SL_OK);
            CHECK(c.packs == first.packs || c.packs == 1 + 3);
            CHECK(!c.readable);
        }
        if (!lost)
            again_spoil(&w, 2, AGAIN_LOSES);
    }
    insider_end(&in);
    world_end(&w);
}

/* A home that reads refers to what a kit sent. When the kit is taken back later, the new roll
 * stands: the old packs were compared with the card. */
static void restore__needs_no_belief_in_who_sent_it_first(void)
{
    static struct sl_checked c;
    static struct sl_restored r;
    static struct world_os os;
    struct world w;
    struct insider in;
    struct sl_verdict v;
    struct sl_reporter voice = { .ctx = &w, .report = world_report };

    again_new(&w, 3, 2);
    w.home = "on-set";
    again_offload(&w, "A001", &v);
    w.home = "abroad";
    again_offload(&w, "B001", &v);
    CHECK_EQ(v.referred_files, 2);
    insider_enter(&in, &w);
    insider_look(&in);
    struct sl_journal *j = in.journal;
    const struct sl_roll first = sl_journal_roll_at(j, 0), *second = COPY(sl_journal_roll_at(j, 1));
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_journal_entry_at(j, i);
        if (e.session != sl_journal_roll_part(j, &first, 0).session)
            continue;
        e.trust = SL_TRUST_REVOKED;
        e.readable = false;
        sl_journal_update_entry(j, &e);
    }
    struct sl_audit_args care = { .os = world_os_start(&os),
                                  .reporter = &voice,
                                  .home = in.home,
                                  .vault = in.vault,
                                  .journal = j,
                                  .one_thread = true };
    CHECK_EQ(sl_audit_check_roll(&care, second, &c, &w.err), SL_OK);
    CHECK_EQ(c.packs, 1 + 3);
    struct sl_restore_args out = { .os = care.os,
                                   .reporter = &voice,
                                   .vault = in.vault,
                                   .journal = j,
                                   .roll = second,
                                   .dest = world_path(&w, "back") };
    CHECK_EQ(sl_restore_roll(&out, &r, &w.err), SL_OK);
    CHECK(world_same(&w, "card", "back"));
    insider_end(&in);
    world_end(&w);
}

/* As in a long journal with little memory. */
static void roll__is_checked_and_comes_back_with_its_parts_put_aside(void)
{
    static struct sl_checked c;
    static struct sl_restored r;
    struct world w;
    struct insider in;
    struct sl_verdict v;
    struct sl_reporter voice = { .ctx = &w, .report = world_report };

    again_new(&w, 3, 2);
    for (unsigned i = 0; i < 3; i++)
        again_offload(&w, "A001", &v);
    CHECK_EQ(v.referred_files, 2);
    insider_enter(&in, &w);
    sl_home_set_journal_memory_limit(in.home, 0);
    CHECK_EQ(sl_journal_load_with_home(in.home, in.vault, false, SL_TIMEOUT_INTERACTIVE, NULL,
                                       &in.journal, NULL),
             SL_OK);
    for (size_t i = 0; i < 3; i++) {
        static struct world_os os;
        const char back[] = { 'b', (char)('0' + i), '\0' };
        const struct sl_audit_args care = { .os = world_os_start(&os),
                                            .reporter = &voice,
                                            .home = in.home,
                                            .vault = in.vault,
                                            .journal = in.journal };
        const struct sl_restore_args out = { .os = care.os,
                                             .reporter = &voice,
                                             .vault = in.vault,
                                             .journal = in.journal,
                                             .roll = COPY(sl_journal_roll_at(in.journal, i)),
                                             .dest = world_path(&w, back) };
        CHECK_EQ(sl_restore_roll(&out, &r, &w.err), SL_OK);
        CHECK(world_same(&w, "card", back));
        CHECK_EQ(sl_audit_check_roll(&care, out.roll, &c, &w.err), SL_OK);
    }
    insider_end(&in);
    world_end(&w);
}

static void fill__gives_a_new_keeper_what_a_roll_refers_to(void)
{
    static struct sl_checked c;
    char spec[FOLDER_TEXT + 64];
    struct world w;
    struct sl_verdict v;
    struct sl_filled f;

    first_roll(&w, 3, &v);
    again_offload(&w, "A001", &v);
    world_folder(&w, "keepers/4");
    (void)snprintf(spec, sizeof spec, "k4=%s/keepers/4,device=d4", w.dir);
    struct sl_keeper_add job = { .at = world_at(&w, "abroad"), .keeper = spec };
    struct sl *sl = world_start(&w, NULL);
    CHECK_EQ(
        world_finish(&w, sl, sl_keeper_add(sl, &job, &f, &(struct sl_absent_disks){ 0 }, &w.err)),
        SL_OK);
    CHECK_EQ(f.shards, 3 + 1); /* each pack once, whoever refers to it */
    CHECK_EQ(again_check(&w, "A001~2", false, &c), SL_OK);
    CHECK_EQ(c.keepers[3].verified_shards, c.packs);
    CHECK_EQ(c.verdict.may_be_lost, 2);
    world_end(&w);
}

static void status__counts_what_a_roll_refers_to(void)
{
    struct world w;
    struct sl_verdict first, v;
    struct sl_status s;

    first_roll(&w, 3, &first);
    again_offload(&w, "A001", &v);
    again_spoil(&w, 1, AGAIN_LOSES);
    CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
    CHECK_EQ(s.roll_count, 2);
    for (size_t i = 0; i < s.roll_count; i++)
        CHECK_EQ(world_shown.rolls[i].keepers_full, 2);
    world_end(&w);
}

/* ---- a run that is killed ---- */

struct run {
    struct world *w;
    uint64_t dies_at;
    struct world_os os;
};

static void offload_and_die(void *who)
{
    struct run *r = who;
    const struct sl_os *os = world_os_start(&r->os);

    r->os.dies_at = r->dies_at;
    r->os.opening = again_short_parts;
    (void)world_offload(r->w, os, "A001", NULL);
}

/* Parts end all the time: a kill leaves some that refer, and the next run goes on there. Killed
 * when an entry is durable here and not yet with its keepers, it may send a file once more that it
 * could refer to. */
static void offload__goes_on_with_what_it_refers_to(void)
{
    static struct run r;
    struct world w;
    struct sl_verdict first, v;
    unsigned killed = 0, resumed = 0, again = 0;

    first_roll(&w, 3, &first);
    world_freeze(&w);
    for (uint64_t at = 400; at < 100000 && check_failures == 0; at += 331) {
        r = (struct run){ .w = &w, .dies_at = at };
        world_thaw(&w);
        if (world_apart(offload_and_die, &r) != WORLD_KILLED)
            break;
        killed++;
        again_offload(&w, "A001", &v);
        CHECK(v.referred_files == 2 ? v.referred_bytes == AGAIN_CLIP + 13000001
                                    : v.referred_files == 1 && v.resumed_bytes > 0);
        again += v.referred_files == 1 ? 1 : 0;
        resumed += v.resumed_bytes > 0 ? 1 : 0;
        again_comes_back(&w, "camera/A001~2", "card");
        if (check_failures != 0)
            printf("# that was killed at call %ju\n", (uintmax_t)at);
    }
    printf("# killed %u times, went on %u times\n", killed, resumed);
    CHECK(killed > 5 && resumed > 2 && again * 4 < killed);
    world_end(&w);
}

/* Most keepers are away when a roll that refers is gone on with: nothing more is referred to, and
 * nothing of that is held against the roll when they are back. */
static void offload__refers_to_nothing_while_keepers_are_away(void)
{
    static struct run r;
    struct world w;
    struct sl_verdict first, v;
    unsigned resumed = 0;

    first_roll(&w, 3, &first);
    world_freeze(&w);
    for (uint64_t at = 1900; at < 100000 && check_failures == 0; at += 500 * CHECK_SPARSE) {
        r = (struct run){ .w = &w, .dies_at = at };
        world_thaw(&w);
        if (world_apart(offload_and_die, &r) != WORLD_KILLED)
            break;
        for (unsigned gone = 1; gone <= 2; gone++)
            world_hide(&w, gone, true);
        CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
        resumed += v.resumed_bytes > 0 ? 1 : 0;
        for (unsigned gone = 1; gone <= 2; gone++)
            world_hide(&w, gone, false);
        again_offload(&w, "A001", &v);
        again_comes_back(&w, "camera/A001~2", "card");
        if (check_failures != 0)
            printf("# that was killed at call %ju\n", (uintmax_t)at);
    }
    CHECK(resumed > 0);
    world_end(&w);
}

/* What a run referred to was proved to that run: the next one asks for it again. */
static void offload__asks_again_for_what_it_refers_to(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;

    first_roll(&w, 3, &v);
    (void)world_os_start(&os);
    again_astray(&os);
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_E_UNSAFE);
    CHECK(v.referred_files == 2 && v.verified == 3);
    spoil_first(&w, 1, AGAIN_LOSES);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    CHECK_EQ(v.verified, 2);
    CHECK(world_said(&w, "in earlier rolls, and that part is not verified at keeper 'k1'"));
    world_end(&w);
}

/* A card that was killed half-way and is shot on is another card: what was sent is found again. */
static void offload__finds_what_an_unfinished_roll_has_sent(void)
{
    static struct run r;
    struct world w;
    struct sl_verdict v;

    again_new(&w, 3, 2);
    world_freeze(&w);
    r = (struct run){ .w = &w };
    for (r.dies_at = 400;; r.dies_at += 200) {
        world_thaw(&w);
        CHECK_EQ(world_apart(offload_and_die, &r), WORLD_KILLED);
        struct sl_status s;
        CHECK_EQ(world_status(&w, NULL, &s), SL_OK);
        uint64_t parts = s.roll_count > 0 ? world_shown.rolls[0].parts : 0;
        if (parts >= 3 || check_failures != 0) /* two packs do not hold the first clip */
            break;
    }
    world_file(&w, "card/CLIP/C0009.MXF", 9, 2000000);
    again_offload(&w, "A001", &v);
    CHECK_EQ(v.resumed_bytes, 0);
    CHECK(v.referred_files >= 1);
    again_comes_back(&w, "camera/A001~2", "card");
    world_end(&w);
}

/* Whoever asks whether A001 may be formatted cannot know that it was offloaded twice, the second
 * time with a clip more, and that this one has not arrived yet. */
static void check__of_a_name_judges_every_roll_of_it(void)
{
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    first_roll(&w, 4, &v);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    CHECK_EQ(again_check(&w, "camera/A001", true, &c), SL_OK);
    world_file(&w, "card/one-more", 9, 5000);
    world_hide(&w, 1, true);
    world_hide(&w, 2, true);
    CHECK_EQ(world_offload(&w, NULL, "A001", &v), SL_E_UNSAFE);
    world_hide(&w, 1, false);
    world_hide(&w, 2, false);
    for (int recall = 0; recall < 2; recall++) {
        CHECK_EQ(again_check(&w, "A001", recall != 0, &c), SL_E_UNSAFE);
        CHECK_EQ(again_check(&w, "camera/A001", recall != 0, &c), SL_E_UNSAFE);
        CHECK_EQ(again_check(&w, "A001~2", recall != 0, &c), SL_E_UNSAFE);
    }
    CHECK_EQ(again_check(&w, "A001~1", false, &c), SL_OK); /* the first alone */
    CHECK_EQ(again_check(&w, "camera/A001~1", true, &c), SL_OK);
    CHECK_EQ(again_check(&w, "A00", false, &c), SL_E_MISSING);
    CHECK_EQ(world_send(&w, NULL, &(struct sl_sent){ 0 }), SL_OK);
    CHECK_EQ(again_check(&w, "A001", false, &c), SL_OK);
    world_end(&w);
}

/* Of a roll that is not safe, the last whole one of its name is said to be later: neither one whose
 * name only begins so, nor what was offloaded before. */
static void check__names_the_last_offload_of_a_name(void)
{
    static const char *const rolls[] = { "A", "A001", "A001", "A001", "A0010", "B" };
    static const struct {
        const char *roll, *later;
    } asked[] = { { "A", NULL },
                  { "A001~1", "'A001~3' is a later, complete offload" },
                  { "A001~2", "'A001~3' is a later, complete offload" },
                  { "A001~3", NULL },
                  { "A0010", NULL } };
    struct sl_verdict v;
    struct sl_checked c;
    struct world w;

    world_new(&w, 3, 2);
    w.home = "abroad";
    for (size_t i = 0; i < sizeof rolls / sizeof *rolls; i++) {
        world_file(&w, "card/CLIP/C0001.MXF", 10 + (unsigned)i, 70000);
        again_offload(&w, rolls[i], &v);
    }
    again_mark(&w, 1);
    again_spoil(&w, 1, AGAIN_LOSES);
    for (size_t i = 0; i < sizeof asked / sizeof *asked; i++) {
        const char *said = NULL;
        CHECK_EQ(again_check(&w, asked[i].roll, false, &c), SL_E_UNSAFE);
        for (unsigned n = 0; n < c.verdict.remark_count; n++)
            if (strstr(c.verdict.remarks[n], "is a later, complete offload") != NULL)
                said = c.verdict.remarks[n];
        CHECK_EQ(said != NULL, asked[i].later != NULL);
        CHECK(said == NULL || asked[i].later == NULL || strstr(said, asked[i].later) == said);
    }
    world_end(&w);
}

static int card_beside_the_third(void *self, int fd, char ret[SL_OS_DISK_TEXT])
{
    const char *keeper = strstr(world_os_path(fd), "/keepers/");

    (void)self;
    (void)snprintf(ret, SL_OS_DISK_TEXT, "sd%c",
                   keeper != NULL && keeper[9] != '3' ? keeper[9] : 'c');
    return 0;
}

/* What an offload leaves out, because formatting may empty it, nobody counts afterwards. */
static void status__does_not_count_a_keeper_on_the_cards_disk(void)
{
    static struct world_os os;
    struct world w;
    struct sl_verdict v;
    struct sl_checked c;

    world_bare(&w, 3, 1);
    w.labels[0] = w.labels[1] = w.labels[2] = "";
    CHECK_EQ(world_found(&w, NULL), SL_OK);
    w.home = "abroad";
    world_file(&w, "card/a", 1, 5000);
    (void)world_os_start(&os);
    os.fault.os.disk_names = card_beside_the_third;
    CHECK_EQ(world_offload(&w, &os.fault.os, "A001", &v), SL_OK);
    CHECK_EQ(v.may_be_lost, 1);
    (void)again_check(&w, "A001", true, &c); /* nobody knows their disks here */
    CHECK(c.keepers[0].verified && c.keepers[1].verified && !c.keepers[2].verified);
    CHECK_EQ(c.verdict.verified, 2);
    world_end(&w);
}

int main(void)
{
    static const struct check_case cases[] = {
        LONG_CASE(offload__sends_anew_what_too_few_keepers_have),
        CASE(offload__does_not_count_who_lacks_an_old_pack),
        LONG_CASE(offload__sends_all_while_keepers_are_away),
        LONG_CASE(offload__does_not_count_who_is_left_out),
        CASE(offload__does_not_believe_an_earlier_manifest),
        CASE(offload__notices_a_reader_that_lies_about_a_known_clip),
        CASE(check__proves_what_a_roll_refers_to),
        LONG_CASE(check__of_a_name_judges_every_roll_of_it),
        LONG_CASE(check__names_the_last_offload_of_a_name),
        CASE(status__does_not_count_a_keeper_on_the_cards_disk),
        LONG_CASE(check__proves_it_without_a_key_that_reads),
        LONG_CASE(restore__needs_no_belief_in_who_sent_it_first),
        LONG_CASE(roll__is_checked_and_comes_back_with_its_parts_put_aside),
        LONG_CASE(fill__gives_a_new_keeper_what_a_roll_refers_to),
        CASE(status__counts_what_a_roll_refers_to),
        LONG_CASE(offload__goes_on_with_what_it_refers_to),
        LONG_CASE(offload__refers_to_nothing_while_keepers_are_away),
        CASE(offload__asks_again_for_what_it_refers_to),
        LONG_CASE(offload__finds_what_an_unfinished_roll_has_sent),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
