/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * May the card be formatted? Every condition withheld alone, every state that a keeper can be in,
 * and seeded random facts: "safe" is never said of anything but what
 * docs/reference/safe-to-format.md allows.
 */
#include <string.h>

#include "api/reasons.h"
#include "check.h"
#include "format/setup.h"
#include "verdict/verdict.h"

#define KEEPERS 8u

static struct sl_keeper_info info[KEEPERS];
static struct sl_keeper_location where[KEEPERS];

/* So many keepers, each on a disk of its own; the first `proved` have proved everything. */
static struct sl_verdict_facts facts_of(unsigned need, unsigned keepers, unsigned proved)
{
    struct sl_verdict_facts f = { .need = need, .keeper_count = keepers };

    for (unsigned i = 0; i < keepers; i++) {
        (void)snprintf(info[i].alias, sizeof info[i].alias, "k%u", i + 1);
        info[i].labels[0] = '\0';
        where[i] = (struct sl_keeper_location){ .disk = { 's', 'd', (char)('a' + i) } };
        f.keepers[i].keeper = (struct sl_domain_keeper){ &info[i], &where[i] };
        f.keepers[i].state = i < proved ? SL_COPY_VERIFIED : SL_COPY_UNREACHABLE;
        f.keepers[i].reused_state = SL_COPY_VERIFIED;
    }
    return f;
}

static bool says(char texts[SL_REASON_MAX][SL_REASON_TEXT], unsigned count, const char *piece)
{
    for (unsigned i = 0; i < count; i++)
        if (strstr(texts[i], piece) != NULL)
            return true;
    return false;
}

/* ---- the card and its roll ---- */

static void verdict__is_withheld_by_each_condition_alone(void)
{
    static const struct {
        enum sl_verdict_reason why;
        const char *kind, *piece;
    } rows[] = {
        /* SAFE-1 */ { SL_UNSAFE_CACHED, "memory", "as it was told" },
        /* SAFE-23 */ { SL_UNSAFE_ONLY_KEY, "only-key", "safelight home abroad" },
        /* SAFE-37 */ { SL_UNSAFE_SET_FULL, "set-full", "new set of disks" },
        /* SAFE-23 */ { SL_UNSAFE_KEY_IN_MEMORY, "key-memory", "safelight home abroad" },
        /* SAFE-24 */
        { SL_UNSAFE_QUALIFICATION, "unsaid", "a journal entry of this roll is missing" },
        { SL_UNSAFE_READ_UNCONFIRMED, "reading",
          "may have come from a cache, or that a checksum manifest" },
        /* SAFE-2 */ { SL_UNSAFE_MHL_MISMATCH, "lists", "as it was told" },
        /* SAFE-3 */ { SL_UNSAFE_PACKS_UNCHECKED, "unchecked", "has not checked every pack" },
        /* SAFE-5 */ { SL_UNSAFE_PARTIAL_CARD, "beside", "as it was told" },
        /* SAFE-21 */ { SL_UNSAFE_HIDDEN_DATA, "hidden", "as it was told" },
        /* SAFE-22 */ { SL_UNSAFE_OTHER_PARTITIONS, "partition", "as it was told" },
        /* SAFE-36 */ { SL_UNSAFE_LOST_CLIP, "lost-clip", "as it was told" },
        { SL_UNSAFE_LEFT_OUT, "left-out", "part of the card was left out" },
        /* SAFE-6 */ { SL_UNSAFE_UNFINISHED, "unfinished", "its offload did not finish" },
        { SL_UNSAFE_LACKS_PARTS, "damaged", "a part of the roll is missing" },
        { SL_UNSAFE_DISPUTED, "disputed", "the keepers disagree" },
        /* SAFE-7 */ { SL_UNSAFE_LOCKER, "locker", "as it was told" },
        /* SAFE-8 */ { SL_UNSAFE_OTHER_OFFLOAD, "offered-again", "was started on this machine" },
        { SL_UNSAFE_LATER_ROLL, "offered-again", "as it was told" },
        { SL_UNSAFE_UNSENT_ENTRIES, "offered-again",
          "has journal entries that no reachable keeper has" },
        /* SAFE-16 */ { SL_UNSAFE_REVOKED, "revoked", "a revoked key" },
        { SL_UNSAFE_NO_VERDICT, "unsaid", "has not recorded the result of its checks" },
        /* SAFE-17 */ { SL_UNSAFE_UNFINISHED_HERE, "unfinished", "is unfinished on this machine" },
        { SL_UNSAFE_NO_LOCAL_RECORD, "cannot-prove", "no record of an unfinished offload" },
        /* PAGE-7 */ { SL_UNSAFE_CARD_NOT_PULLED, "card-not-pulled", "was not pulled out" },
        { SL_UNSAFE_CARD_NOT_READ, "card-not-read", "was not put in and read again" },
    };
    static const bool told[SL_UNSAFE_COUNT] = {
        [SL_UNSAFE_CACHED] = true,        [SL_UNSAFE_MHL_MISMATCH] = true,
        [SL_UNSAFE_MHL_UNCHECKED] = true, [SL_UNSAFE_PARTIAL_CARD] = true,
        [SL_UNSAFE_HIDDEN_DATA] = true,   [SL_UNSAFE_OTHER_PARTITIONS] = true,
        [SL_UNSAFE_LOCKER] = true,        [SL_UNSAFE_LATER_ROLL] = true,
        [SL_UNSAFE_LOST_CLIP] = true
    };
    struct sl_verdict_facts good = facts_of(2, 3, 3);
    struct sl_verdict v = { 0 };

    sl_verdict_decide(&good, &v);
    CHECK(v.safe && v.reason_count == 0);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_facts f = good;
        if (told[rows[i].why])
            sl_verdict_set_reason_text(&f, rows[i].why, SL_TAG("part-of-card"), "as it was %s",
                                       "told");
        else
            sl_verdict_flag_unsafe_reason(&f, rows[i].why);
        sl_verdict_decide(&f, &v);
        CHECK(!v.safe && strstr(v.sentence, "do not format") != NULL);
        CHECK_EQ(v.reason_count, 1);
        CHECK(strcmp(v.reason_kinds[0], rows[i].kind) == 0);
        CHECK(strstr(v.reasons[0], rows[i].piece) != NULL);
        CHECK(v.reason_meanings[0].kinds[0][0] != '\0');
    }
}

/* SAFE-15: nothing of it may be lost already. */
static void verdict__is_withheld_where_something_cannot_be_rebuilt(void)
{
    struct sl_verdict_facts f = facts_of(2, 3, 3);
    struct sl_verdict v;

    f.basis = SL_BASIS_CHECK;
    f.lost_packs = 2;
    f.lost_entries = 1;
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && v.reason_count == 2 && strcmp(v.reason_kinds[1], "damaged") == 0);
    CHECK(sl_meaning_has_kind(&v.sentence_meaning, "cannot-rebuild"));
    CHECK(strcmp(v.reasons[0], "2 packs cannot be rebuilt from the reachable keepers") == 0);
    CHECK(strcmp(v.reasons[1], "1 entry cannot be read from any reachable keeper") == 0);
    CHECK(strcmp(v.sentence, "damaged: 2 packs and 1 entry cannot be rebuilt from the reachable "
                             "keepers: do not format this card") == 0);
    f.lost_packs = 1; /* as many as entries */
    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.margin,
                 "damaged: 1 pack and 1 entry cannot be rebuilt from the reachable keepers") == 0);
    f.lost_entries = 0;
    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.margin, "damaged: 1 pack cannot be rebuilt from the reachable keepers") == 0);
}

/* SAFE-4, SAFE-18: what the machine that had the card knows is what others take from its word. */
static void word__says_of_the_card_what_was_known_of_it(void)
{
    for (unsigned why = 0; why < SL_UNSAFE_COUNT; why++) {
        struct sl_verdict_facts knew = { 0 }, hears = { 0 };
        sl_verdict_flag_unsafe_reason(&knew, (enum sl_verdict_reason)why);
        sl_verdict_reasons_from_flags(&hears, sl_verdict_flags_from_facts(&knew));
        bool of_card =
            why != SL_UNSAFE_REVOKED && why != SL_UNSAFE_NO_VERDICT && why < SL_UNSAFE_LACKS_PARTS;
        CHECK_EQ(hears.reasons != 0, of_card);
        CHECK_EQ(sl_verdict_flags_from_facts(&hears), sl_verdict_flags_from_facts(&knew));
    }
    CHECK_EQ(sl_verdict_flags_from_facts(&(struct sl_verdict_facts){ 0 }), SL_VERDICT_ALL);
}

/* What is told beyond all room still withholds, and is counted. */
static void verdict__forgets_no_reason_that_had_no_room(void)
{
    struct sl_verdict_facts f = facts_of(1, 2, 2);
    struct sl_verdict v;

    for (unsigned i = 0; i < SL_VERDICT_MESSAGES_MAX; i++)
        sl_verdict_set_reason_text(&f, SL_REMARK, NULL, "remark %u", i);
    sl_verdict_set_reason_text(&f, SL_UNSAFE_MHL_MISMATCH, NULL, "no room");
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && v.reason_count > 0 && f.message_count == SL_VERDICT_MESSAGES_MAX);
    CHECK(v.remark_count == SL_REASON_MAX &&
          v.more_remarks == SL_VERDICT_MESSAGES_MAX - SL_REASON_MAX);
    f = facts_of(1, 2, 2);
    for (unsigned i = 0; i < 30; i++)
        sl_verdict_set_reason_text(&f, SL_UNSAFE_LEFT_OUT, NULL, "thing %u", i);
    sl_verdict_flag_unsafe_reason(&f, SL_UNSAFE_REVOKED);
    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.reason_kinds[0], "revoked") == 0 && strcmp(v.reasons[1], "thing 0") == 0);
    CHECK(strcmp(v.reasons[SL_REASON_MAX - 1], "and 8 more") == 0);
    CHECK(strcmp(v.reason_meanings[SL_REASON_MAX - 1].values, "0count#8") == 0);
    CHECK(strcmp(v.reason_kinds[SL_REASON_MAX - 1], "more") == 0);
}

/* ---- keepers ---- */

/* SAFE-9, SAFE-10, SAFE-13, SAFE-14: one keeper in each state, beside others that suffice, and
 * beside too few. "Only from memory" is like "away": it does not count, and is in nobody's way. */
static void keeper__counts_only_where_it_has_proved(void)
{
    static const struct {
        enum sl_copy_state held;
        bool away;
        bool hinders; /* also where enough others have proved, whoever can send it again */
        const char *kind, *piece;
    } rows[] = {
        { SL_COPY_CACHED, false, false, "keeper-memory", "'k1' is on a RAM disk" },
        { SL_COPY_ACCEPTED, false, false, "cannot-prove",
          "'k1' accepted the data, but this write-only machine cannot verify" },
        { SL_COPY_SPOOLED, true, false, "keepers-away", "at keeper 'k1' are verified" },
        { SL_COPY_SPOOLED, false, false, "waits", "at keeper 'k1' are verified" },
        { SL_COPY_UNREACHABLE, true, false, "keepers-away", "keeper 'k1' " },
        { SL_COPY_UNREACHABLE, false, false, "unproved", "keeper 'k1' " },
        { SL_COPY_MISSING, false, true, "keeper-lacks", "keeper 'k1' " },
        { SL_COPY_ALTERED, false, true, "keeper-lies", "'k1' holds altered data" },
    };

    for (size_t i = 0; i < 3 * sizeof rows / sizeof *rows; i++) {
        enum sl_verdict_basis speaker = (enum sl_verdict_basis)(i % 3);
        unsigned row = (unsigned)i / 3;
        for (unsigned others = 2; others <= 3; others++) {
            struct sl_verdict_facts f = facts_of(2, others + 1, others + 1);
            struct sl_verdict v;
            f.basis = speaker;
            f.keepers[0].spooled = rows[row].held == SL_COPY_SPOOLED ? 3 : 0;
            f.keepers[0].state =
                rows[row].held == SL_COPY_SPOOLED ? SL_COPY_VERIFIED : rows[row].held;
            f.keepers[0].unreachable = rows[row].away;
            sl_verdict_decide(&f, &v);
            bool safe = others == 3 && !(rows[row].hinders && speaker == SL_BASIS_OFFLOAD);
            CHECK_EQ(v.safe, safe);
            CHECK_EQ(v.verified, others);
            CHECK_EQ(sl_verdict_verified_keepers(&f) & 1, 0);
            CHECK(says(v.remarks, v.remark_count, rows[row].piece) == safe);
            CHECK(says(v.reasons, v.reason_count, rows[row].piece) == !safe);
            CHECK(safe || strcmp(v.reason_kinds[others == 3 ? 0 : 1], rows[row].kind) == 0);
            CHECK(others == 3 || strcmp(v.reason_kinds[0], "too-few") == 0);
        }
    }
}

/* SAFE-9: how many are missing, letter for letter. */
static void too_few__says_how_many_are_needed(void)
{
    struct sl_verdict_facts f = facts_of(3, 5, 0);
    struct sl_verdict v;

    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.reasons[0], "no keeper's copy is verified; 4 keepers on different disks are "
                               "needed, so that one can be lost") == 0);
    f = facts_of(3, 5, 1);
    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.reasons[0], "the copies are verified on only 1 disk; 4 keepers on different "
                               "disks are needed, so that one can be lost") == 0);
    f = facts_of(3, 5, 2);
    sl_verdict_decide(&f, &v);
    CHECK(strcmp(v.reasons[0], "the copies are verified on only 2 different disks; 4 keepers on "
                               "different disks are needed, so that one can be lost") == 0);
}

/* Only who can read the card again is told to. */
static void waits__says_how_to_go_on(void)
{
    struct sl_verdict_facts f = facts_of(2, 3, 3);
    struct sl_verdict v;

    f.keepers[1].spooled = 1;
    sl_verdict_decide(&f, &v);
    CHECK(has_reason(
        &v, "waits",
        "1 object waits in the spool until its copy at keeper 'k2' is verified; when the "
        "keeper works again, repeat this offload, or run: safelight send"));
    f.keepers[1].state = SL_COPY_UNREACHABLE; /* what waits here cannot be there yet: said once */
    sl_verdict_decide(&f, &v);
    CHECK_EQ(v.reason_count, 2);
    CHECK(strcmp(v.reason_kinds[0], "too-few") == 0 && strcmp(v.reason_kinds[1], "waits") == 0);
    f.keepers[1].state = SL_COPY_VERIFIED;
    f.basis = SL_BASIS_CHECK;
    f.kit = true;
    sl_verdict_decide(&f, &v);
    CHECK(has_reason(
        &v, "waits",
        "1 object waits in the spool until its copy at keeper 'k2' is verified; when the "
        "keeper works again, run: safelight send --kit FILE"));
}

/* Nobody heard of what keeper k1 holds: who asked whom, and what helps. */
static void silence__is_told_as_whoever_speaks_knows_it(void)
{
    static const struct {
        enum sl_verdict_basis speaker;
        unsigned others; /* who proved; 3 are enough */
        bool away;
        const char *says;
    } rows[] = {
        { SL_BASIS_OFFLOAD, 2, true,
          "keeper 'k1' did not confirm that it still has the data from an earlier run: run the "
          "same offload again" },
        { SL_BASIS_OFFLOAD, 3, true,
          "keeper 'k1' did not confirm that it still has the data from an earlier run; to verify "
          "it, run: safelight check ROLL" },
        { SL_BASIS_CHECK, 2, true,
          "keeper 'k1' is unreachable, so its copy could not be verified" },
        { SL_BASIS_PAST_RESULTS, 3, false,
          "the copy at keeper 'k1' has not been verified, as far as this machine knows" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_facts f = facts_of(2, rows[i].others + 1, rows[i].others + 1);
        struct sl_verdict v;
        f.basis = rows[i].speaker;
        f.keepers[0].state = SL_COPY_UNREACHABLE;
        f.keepers[0].unreachable = rows[i].away;
        sl_verdict_decide(&f, &v);
        CHECK_EQ(v.safe, rows[i].others == 3);
        CHECK(strcmp(v.safe ? v.remarks[0] : v.reasons[1], rows[i].says) == 0);
    }
}

/* To whoever asked keepers just now. */
static void loss__says_how_much_and_what_to_type(void)
{
    struct sl_verdict_facts f = facts_of(2, 3, 3);
    struct sl_verdict v;

    f.basis = SL_BASIS_CHECK;
    f.keepers[0].state = SL_COPY_MISSING;
    f.keepers[1].state = SL_COPY_ALTERED;
    f.keepers[0].shards = f.keepers[1].shards = 2;
    f.keepers[0].entries = f.keepers[1].entries = 1;
    sl_verdict_decide(&f, &v);
    CHECK(has_reason(
        &v, "keeper-lacks",
        "keeper 'k1' is missing 2 shards and 1 entry; to refill it, run: safelight keeper "
        "fill k1"));
    CHECK(has_reason(&v, "keeper-lies", "keeper 'k2' holds altered data: 2 shards and 1 entry"));
    f.keepers[0].shards = 1;
    sl_verdict_decide(&f, &v);
    CHECK(has_reason(&v, "keeper-lacks", "'k1' is missing 1 shard and 1 entry;") &&
          has_reason(&v, "keeper-lacks", "safelight keeper fill k1"));
}

/* Two that may lie anywhere: that matters to each of them, and to nobody who stands alone. */
static void keepers__on_unknown_disks_are_remarked_on(void)
{
    struct sl_verdict_facts f = facts_of(1, 3, 2);
    struct sl_verdict v;

    where[0].disk[0] = where[1].disk[0] = '\0';
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe &&
          says(v.remarks, v.remark_count, "the disks of 2 keepers cannot be identified"));
    f.keepers[1].state = SL_COPY_UNREACHABLE;
    sl_verdict_decide(&f, &v);
    CHECK(!says(v.remarks, v.remark_count, "cannot be identified"));
}

/* Two words for one disk; the third keeper lies on that disk, and has no word. */
static void keepers__that_share_a_disk_against_a_word_are_remarked_on(void)
{
    static const char *const remarks[] = {
        "not checked: whether 2 keepers really are on the disks that you declared with device=",
        "this machine detects that 2 of these keepers share a disk: if so, losing that disk loses "
        "all of them",
    };
    struct sl_verdict_facts f = facts_of(1, 3, 3);
    struct sl_verdict v;

    (void)snprintf(info[0].labels, sizeof info[0].labels, "device=shelf");
    (void)snprintf(info[1].labels, sizeof info[1].labels, "device=drawer");
    where[1].disk[2] = where[0].disk[2];
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && v.remark_count == 2);
    for (unsigned i = 0; i < 2; i++)
        CHECK(strcmp(v.remarks[i], remarks[i]) == 0);
}

/* What stands behind the last keeper is of nobody. */
static void keepers__are_as_many_as_are_counted(void)
{
    struct sl_verdict_facts f = facts_of(1, 3, 3);
    struct sl_verdict v;

    f.keepers[2].left_out = true;
    f.keeper_count = 2;
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && v.keepers == 2 && v.remark_count == 0);
}

/* SAFE-11, SAFE-12, SAFE-20: where a keeper lies. And who was left out, has yet to prove what an
 * earlier roll holds, or was counted by a home that is gone. */
static void keeper__counts_only_where_it_outlives_the_card(void)
{
    struct sl_verdict_facts good = facts_of(1, 3, 3), f = good;
    struct sl_verdict v;

    f.keepers[0].card_relation = SL_DOMAIN_ON_CARD;
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && v.verified == 2 &&
          says(v.remarks, v.remark_count, "on the same disk as the card"));
    CHECK(!says(v.remarks, v.remark_count, "label")); /* on a disk that stays device= helps */
    f.keepers[1].card_relation = SL_DOMAIN_DECLARED_SEPARATE;
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && says(v.remarks, v.remark_count, "only because you declared (device=)"));
    f.keepers[1].reused_state = SL_COPY_UNREACHABLE;
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && has_reason(&v, "unproved", "earlier rolls"));
    f = good;
    (void)snprintf(where[1].disk, sizeof where[1].disk, "%s", where[0].disk);
    f.keepers[2].left_out = true;
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && v.keepers == 2 && v.verified == 2 && v.may_be_lost == 0);
    CHECK(says(v.remarks, v.remark_count, "left out, as you requested"));
    f = facts_of(1, 3, 3);
    sl_verdict_flag_unsafe_reason(&f, SL_UNSAFE_HOME_UNAVAILABLE);
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && v.verified == 0 && strcmp(v.reason_kinds[0], "home-away") == 0);
}

/* Three keepers, two of them far, one on the disk that the person says: what each adds. */
static void margin__counts_places_and_says_whose_word_it_is(void)
{
    struct sl_verdict_facts f = facts_of(1, 3, 3);
    struct sl_verdict v;

    (void)snprintf(info[0].labels, sizeof info[0].labels, "device=shelf");
    where[1] = (struct sl_keeper_location){ .disk = "net:one.example", .is_remote = true };
    where[2] = (struct sl_keeper_location){ .disk = "net:two.example", .is_remote = true };
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && v.verified == 3 && v.remote == 2 && v.may_be_lost == 2);
    CHECK_EQ(v.remark_count, 1);
    CHECK(
        strcmp(
            v.remarks[0],
            "not checked: whether 1 keeper really is on the disk that you declared with device=") ==
        0);
}

/* Three keepers, two needed to be on different disks: the order says on whose word it rests only
 * where what this machine sees would not do. */
static void margin__rests_on_a_word_only_where_it_is_needed(void)
{
    static const struct {
        const char *disks[3], *words[3];
        bool by_card, cache; /* the first one is on the card's disk; it counts by primarycache= */
        unsigned said;
    } rows[] = {
        { { "sda", "sdb", "sdc" }, { "", "", "" }, false, false, 0 },
        { { "sda", "sdb", "sdb" }, { "device=1", "device=2", "device=3" }, false, false, 0 },
        { { "sda", "sda", "sda" }, { "device=1", "device=2", "device=3" }, false, false, 3 },
        { { "sda", "sda", "sda" }, { "device=1", "device=2", "device=2" }, false, false, 2 },
        { { "sda", "sda", "" }, { "", "", "device=3" }, false, false, 1 },
        { { "sda", "sdb", "sdb" }, { "device=1", "", "" }, true, false, 1 },
        { { "sda", "sdb", "sdb" }, { "", "", "" }, false, true, 1 },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_facts f = facts_of(1, 3, 3);
        struct sl_verdict v;
        for (unsigned k = 0; k < 3; k++) {
            (void)snprintf(info[k].labels, sizeof info[k].labels, "%s", rows[i].words[k]);
            (void)snprintf(where[k].disk, sizeof where[k].disk, "%s", rows[i].disks[k]);
        }
        f.keepers[0].card_relation =
            rows[i].by_card ? SL_DOMAIN_DECLARED_SEPARATE : SL_DOMAIN_SEPARATE;
        where[0].declared_uncached = rows[i].cache;
        sl_verdict_decide(&f, &v);
        CHECK(v.safe);
        CHECK_EQ(v.declared_disks, rows[i].said);
        CHECK_EQ(says(v.remarks, v.remark_count,
                      "ZFS really does not cache the files of 1 keeper in memory"),
                 rows[i].cache);
        sl_verdict_flag_unsafe_reason(&f, SL_UNSAFE_UNFINISHED);
        sl_verdict_decide(&f, &v);
        CHECK_EQ(v.declared_disks, 0);
    }
}

/* ---- who speaks, and the sentence ---- */

/* SAFE-17: the sentence that people act on, letter for letter. */
static void sentence__is_never_to_be_misread(void)
{
    static const struct {
        enum sl_verdict_basis speaker;
        unsigned need, keepers, proved, far;
        bool here;
        const char *says;
    } rows[] = {
        { SL_BASIS_OFFLOAD, 3, 5, 5, 3, false,
          "safe to format: the footage survives the loss of any 2 of the 5 verified keepers; 3 of "
          "these keepers are on other machines" },
        { SL_BASIS_CHECK, 3, 5, 4, 1, false,
          "safe to format: the footage survives the loss of any 1 of the 4 verified keepers; only "
          "1 of the 3 keepers needed to restore is on another machine: one raid here would take "
          "the footage" },
        { SL_BASIS_PAST_RESULTS, 1, 2, 2, 0, false,
          "safe to format: the footage survives the loss of any 1 of the 2 verified keepers; all "
          "copies are on this machine or its disks: one raid here would take them all" },
        { SL_BASIS_OFFLOAD, 3, 5, 2, 0, true,
          "verified at 2 of 5 keepers, not yet safe: do not format this card" },
        { SL_BASIS_OFFLOAD, 3, 5, 0, 0, true,
          "copied to this machine, not yet safe: do not format this card" },
        { SL_BASIS_OFFLOAD, 3, 5, 0, 0, false, "not yet safe: do not format this card" },
        { SL_BASIS_WRITE_ONLY, 1, 3, 3, 0, true,
          "this machine can only encrypt, so it cannot check the backup without the card: do not "
          "format this card" },
        { SL_BASIS_DRY_RUN, 1, 3, 3, 0, true,
          "nothing was offloaded: each of the 3 keepers would receive about 4.0 MB: do not format "
          "this card" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sl_verdict_facts f = facts_of(rows[i].need, rows[i].keepers, rows[i].proved);
        struct sl_verdict v;
        f.basis = rows[i].speaker;
        f.bytes_per_keeper = 4000000;
        for (unsigned k = 0; k < rows[i].keepers; k++) {
            where[k].is_remote = k < rows[i].far;
            f.keepers[k].has_local_copy = rows[i].here;
        }
        sl_verdict_decide(&f, &v);
        CHECK(strcmp(v.sentence, rows[i].says) == 0);
        CHECK(v.safe == (strncmp(v.sentence, "safe to format", 14) == 0));
        CHECK(v.safe == (strstr(v.sentence, "do not format") == NULL));
        CHECK_EQ(v.left_out, rows[i].speaker == SL_BASIS_DRY_RUN);
    }
}

/* What helps is told where something is in the way; and that old words are repeated, as well. */
static void advice__is_given_only_where_it_is_needed(void)
{
    struct sl_verdict_facts f = facts_of(2, 3, 3);
    struct sl_verdict v;

    f.basis = SL_BASIS_PAST_RESULTS;
    sl_verdict_set_reason_text(&f, SL_REMARK_IF_UNSAFE, NULL, "lock the card away");
    sl_verdict_decide(&f, &v);
    CHECK(v.safe && v.remark_count == 0 && v.reason_count == 0);
    f.keepers[0].state = SL_COPY_UNREACHABLE;
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && says(v.remarks, v.remark_count, "lock the card away"));
    CHECK(strcmp(v.reason_kinds[v.reason_count - 1], "repeated") == 0);
    CHECK(says(v.reasons, v.reason_count, "this result is based on earlier verification"));
}

/* "Copied here" is said of a whole roll that is still here, whatever else is in its way. */
static void copy__is_told_of_only_where_all_of_it_is_here(void)
{
    for (unsigned why = 0; why < SL_UNSAFE_COUNT; why++) {
        struct sl_verdict_facts f = facts_of(3, 5, 0);
        struct sl_verdict v;
        for (unsigned k = 0; k < 3; k++)
            f.keepers[k].has_local_copy = true;
        sl_verdict_flag_unsafe_reason(&f, (enum sl_verdict_reason)why);
        sl_verdict_decide(&f, &v);
        CHECK_EQ(strcmp(v.margin, "not yet safe") == 0,
                 why == SL_UNSAFE_UNFINISHED || why == SL_UNSAFE_HOME_UNAVAILABLE);
        CHECK_EQ(strcmp(v.margin, "copied to this machine, not yet safe") == 0,
                 why != SL_UNSAFE_UNFINISHED && why != SL_UNSAFE_HOME_UNAVAILABLE);
    }
}

/* ---- anything at all ---- */

static uint64_t drawn;

static unsigned draw(unsigned below) /* splitmix64 */
{
    uint64_t x = (drawn += UINT64_C(0x9e3779b97f4a7c15));

    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return (unsigned)((x ^ x >> 31) % below);
}

static void verdict__counts_no_keeper_whose_state_was_never_set(void)
{
    struct sl_verdict_facts f = facts_of(1, 2, 2);
    struct sl_verdict v;

    f.keepers[1] = (struct sl_keeper_facts){ .keeper = f.keepers[1].keeper };
    sl_verdict_decide(&f, &v);
    CHECK(!v.safe && v.verified == 1 && v.reason_count > 0);
}

/* Mostly good, so that "safe" is said often enough to be caught. */
static struct sl_verdict_facts any_facts(void)
{
    struct sl_verdict_facts f = facts_of(1 + draw(3), 2 + draw(KEEPERS - 2), KEEPERS);

    f.basis = (enum sl_verdict_basis)(draw(8) == 0 ? draw(5) : draw(3));
    for (unsigned i = 0; i < f.keeper_count; i++) {
        struct sl_keeper_facts *k = &f.keepers[i];
        where[i].disk[2] = (char)('a' + draw(KEEPERS));
        k->state = draw(4) == 0 ? (enum sl_copy_state)draw(SL_COPY_VERIFIED + 1) : SL_COPY_VERIFIED;
        k->reused_state =
            draw(16) == 0 ? (enum sl_copy_state)draw(SL_COPY_VERIFIED + 1) : SL_COPY_VERIFIED;
        k->card_relation = draw(8) == 0 ? (enum sl_domain_overlap)draw(3) : SL_DOMAIN_SEPARATE;
        k->spooled = draw(8) == 0 ? draw(3) : 0;
        k->left_out = draw(16) == 0;
        k->unreachable = draw(2) == 0;
    }
    if (draw(8) == 0)
        sl_verdict_flag_unsafe_reason(&f, (enum sl_verdict_reason)draw(SL_UNSAFE_COUNT));
    if (draw(16) == 0)
        f.lost_packs = draw(2);
    return f;
}

static unsigned disks_that_proved(const struct sl_verdict_facts *f)
{
    uint32_t disks = 0;

    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_keeper_facts *k = &f->keepers[i];
        if (!k->left_out && k->card_relation != SL_DOMAIN_ON_CARD && k->spooled == 0 &&
            k->state == SL_COPY_VERIFIED && k->reused_state == SL_COPY_VERIFIED)
            disks |= 1u << (k->keeper.location->disk[2] - 'a');
    }
    return (unsigned)__builtin_popcount(disks);
}

static void verdict__is_safe_only_with_more_disks_than_suffice(void)
{
    unsigned safe = 0, worlds = 200000 / CHECK_SPARSE;
    const unsigned first = (unsigned)check_seed(1);

    for (unsigned seed = first; seed - first < worlds; seed++) {
        int before = check_failures;
        drawn = seed - 1;
        struct sl_verdict_facts f = any_facts();
        struct sl_verdict v;
        sl_verdict_decide(&f, &v);
        safe += v.safe ? 1 : 0;
        if (v.safe) {
            CHECK(disks_that_proved(&f) > f.need && f.reasons == 0 && f.lost_packs == 0);
            CHECK(f.basis <= SL_BASIS_PAST_RESULTS && v.may_be_lost > 0 && v.reason_count == 0);
            f.keepers[f.keeper_count] = f.keepers[0]; /* one more that has not proved */
            f.keepers[f.keeper_count++].state = (enum sl_copy_state)(
                SL_COPY_UNREACHABLE + draw(SL_COPY_VERIFIED - SL_COPY_UNREACHABLE));
            sl_verdict_decide(&f, &v);
            CHECK(v.safe);
        } else {
            CHECK(v.reason_count > 0 || f.basis == SL_BASIS_DRY_RUN);
            CHECK(strstr(v.sentence, "do not format") != NULL);
        }
        for (unsigned i = 0; i < v.reason_count; i++)
            CHECK(v.reasons[i][0] != '\0' && v.reason_kinds[i][0] != '\0');
        for (unsigned i = 0; i < v.remark_count; i++)
            CHECK(v.remark_meanings[i].kinds[0][0] != '\0');
        if (check_failures != before) {
            printf("# that was seed %u: %s\n", seed, v.sentence);
            return;
        }
    }
    CHECK(safe > worlds / 8 && safe < worlds / 2);
}

/* Something was done to the card after it was called safe. */
static void safe__is_taken_back_with_a_reason(void)
{
    struct sl_verdict_facts f = facts_of(2, 3, 3);
    struct sl_verdict v = { 0 };

    sl_verdict_decide(&f, &v);
    CHECK(v.safe);
    struct sl_err reason = { 0 };
    (void)sl_fail_as(&reason, SL_E_UNSAFE, SL_TAG("card-half-cleared"), "film can be found");
    sl_verdict_override_as_unsafe(&v, "half-cleared", "cleared by half", &reason);
    CHECK(sl_meaning_has_kind(&v.reason_meanings[0], "card-half-cleared"));
    CHECK_EQ(sl_verdict_fail(&reason, SL_E_UNSAFE, &v), SL_E_UNSAFE);
    CHECK(sl_meaning_has_kind(&reason.meaning, "not-safe"));
    CHECK(!v.safe && v.reason_count == 1 && strcmp(v.reason_kinds[0], "half-cleared") == 0);
    CHECK(strcmp(v.sentence, "cleared by half: do not format this card") == 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(verdict__counts_no_keeper_whose_state_was_never_set),
        CASE(verdict__is_withheld_by_each_condition_alone),
        CASE(verdict__is_withheld_where_something_cannot_be_rebuilt),
        CASE(word__says_of_the_card_what_was_known_of_it),
        CASE(verdict__forgets_no_reason_that_had_no_room),
        CASE(keeper__counts_only_where_it_has_proved),
        CASE(too_few__says_how_many_are_needed),
        CASE(waits__says_how_to_go_on),
        CASE(silence__is_told_as_whoever_speaks_knows_it),
        CASE(loss__says_how_much_and_what_to_type),
        CASE(keepers__on_unknown_disks_are_remarked_on),
        CASE(keepers__that_share_a_disk_against_a_word_are_remarked_on),
        CASE(keepers__are_as_many_as_are_counted),
        CASE(keeper__counts_only_where_it_outlives_the_card),
        CASE(margin__counts_places_and_says_whose_word_it_is),
        CASE(margin__rests_on_a_word_only_where_it_is_needed),
        CASE(sentence__is_never_to_be_misread),
        CASE(advice__is_given_only_where_it_is_needed),
        CASE(copy__is_told_of_only_where_all_of_it_is_here),
        CASE(verdict__is_safe_only_with_more_disks_than_suffice),
        CASE(safe__is_taken_back_with_a_reason),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
