/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Worlds in which a film waits for its maker's silence: clocks that jump by fifty years, keepers
 * that are away or rolled back, cut lines, arrests, homes in strange hands. Nothing goes out that
 * not enough people have signed, and no program signs early.
 *
 *     SL_SEED=100001 RUNS=10000000 test_trustees_trustee_vigil     other worlds, and more of them
 */
#include "journal/check_in.h"
#include "journal/internal.h"
#include "signing/release.h"
#include "signing/release_verdict.h"
#include "signing/sample_signers.h"
#include "trustees/trustee_check_in.h"

#define WORLDS   (100000u / CHECK_SPARSE)
#define TRUSTEES 5u
#define NEED     3u
#define WAIT     30u
#define KEEPERS  5u
#define SESSIONS 6u /* of the maker; each goes on for a while */
#define DAY      86400
#define LAST     150 /* day on which a world ends */
#define YEARS_50 ((int64_t)50 * 365)

static uint32_t draw(uint32_t *seed, uint32_t below)
{
    *seed = *seed * 1664525u + 1013904223u;
    return (*seed >> 8) % below;
}

static uint32_t number_from(const char *name, uint32_t otherwise)
{
    const char *text = getenv(name);

    return text != NULL ? (uint32_t)strtoul(text, NULL, 10) : otherwise;
}

/* ---- what trustees see of the journal ---- */

struct sight { /* enough of a journal for who counts silence */
    struct sl_journal journal;
    struct journal_tables told;
};

static const uint8_t maker[SL_SIGN_PUBLIC_BYTES] = { 1 };
static const uint8_t *authors[] = { maker };
static const struct sl_check_in_wait for_maker = { .days = WAIT,
                                                   .author_count = 1,
                                                   .authors = authors };

/* One session of the maker more, whose newest entry has that number. */
static void see_session(struct sight *s, uint64_t number)
{
    struct sl_journal_session one = { .newest = s->journal.entry_count };
    const struct sl_journal_entry newest = { .number = number };

    s->journal.session_count = ++s->journal.entry_count;
    memcpy(one.summary.author, maker, sizeof maker);
    memcpy(one.summary.session, &s->journal.session_count, sizeof s->journal.session_count);
    CHECK(sl_paged_append(&s->told.sessions, &one, sizeof one, NULL) == SL_OK &&
          sl_paged_append(&s->told.entries, &newest, sizeof newest, NULL) == SL_OK);
}

/* `wrote`: how many entries there are, five to a session. `away`: so many keepers. */
static void see(struct sight *s, unsigned wrote, unsigned away)
{
    static const struct sl_vault one_set = { .keeper_count = KEEPERS };

    s->journal.vault = &one_set;
    s->journal.keeper_count = KEEPERS;
    for (unsigned i = 0; i < KEEPERS; i++)
        s->journal.keepers[i].unreachable = i < away;
    s->journal.tables = &s->told;
    s->told.sessions.pager = s->told.entries.pager = &s->told.pager;
    sl_paged_truncate(&s->told.sessions, 0);
    sl_paged_truncate(&s->told.entries, 0);
    s->journal.session_count = s->journal.entry_count = 0;
    for (unsigned i = 0; i < SESSIONS && i * 5 < wrote; i++)
        see_session(s, (wrote - i * 5 < 5 ? wrote - i * 5 : 5) - 1);
}

/* ---- one world ---- */

struct trustee {
    struct sl_check_in_timer silence;
    int64_t off; /* days that their clock is wrong */
    bool jumped; /* ever: then it may be early by a week a look */
    bool captured, signed_it;
    int heard; /* day on which something new was there for the last time */
    unsigned max;
};

struct world {
    struct trustee trustees[TRUSTEES];
    int arrest; /* day; LAST + 1: never */
    unsigned wrote, early;
    uint32_t signers, seed;
};

static void look(struct world *w, struct trustee *t, int day)
{
    struct sl_text_line line = { .requester = "maker", .wait_days = WAIT };
    static struct sight sight;
    unsigned away = draw(&w->seed, 8) == 0 ? KEEPERS - draw(&w->seed, 3) : draw(&w->seed, 2);
    unsigned shown = w->wrote;
    uint32_t looks = t->silence.checks;

    if (draw(&w->seed, 20) == 0) {
        t->off += draw(&w->seed, 2) == 0 ? YEARS_50 : -YEARS_50;
        t->jumped = true;
    }
    if (draw(&w->seed, 6) == 0 && shown > 1) /* rolled back */
        shown -= draw(&w->seed, shown);
    see(&sight, shown, away);
    sl_check_in_timer_update(&t->silence, &sight.journal, &for_maker, (20000 + day + t->off) * DAY);
    if (shown > t->max) {
        t->max = shown;
        t->heard = day;
        CHECK_EQ(sl_check_in_days_inactive(&t->silence), 0);
    }
    unsigned days = sl_check_in_days_inactive(&t->silence);
    if (days > 7 * t->silence.checks || (!t->jumped && (int)days > day - t->heard) ||
        t->silence.checks > looks + 1 || (away * 2 > KEEPERS && t->silence.checks > looks))
        check_that(false, "counted more than there was", __FILE__, __LINE__); /* VIGIL-2 */
    line.silent_days = days;
    line.early = days < WAIT;
    bool knows = day > w->arrest && draw(&w->seed, 30) == 0; /* of the arrest: --now */
    if (sl_trustee_check_in_require_wait_over(&line, knows, NULL) != SL_OK)
        return; /* VIGIL-3 */
    CHECK(knows || days >= WAIT);
    w->early += !knows && day - t->heard < (int)WAIT - 7 ? 1 : 0;
    /* They ask two people who would know. */
    t->signed_it = t->signed_it || day > w->arrest || draw(&w->seed, 50) == 0;
}

static void live(struct world *w)
{
    for (int day = 1; day <= LAST; day++) {
        /* A forced sign of life, or what reached one keeper only, comes after the arrest, too. */
        bool writes = day < w->arrest ? draw(&w->seed, 6) == 0 : draw(&w->seed, 150) == 0;
        w->wrote += writes && w->wrote < SESSIONS * 5 ? 1 : 0;
        for (unsigned i = 0; i < TRUSTEES; i++) {
            struct trustee *t = &w->trustees[i];
            if (t->captured)
                t->signed_it = t->signed_it || day > w->arrest; /* with tools of their own */
            else if (draw(&w->seed, 7) == 0)
                look(w, t, day);
        }
    }
    for (unsigned i = 0; i < TRUSTEES; i++)
        w->signers |= w->trustees[i].signed_it ? 2u << i : 0;
}

/* ---- what goes out ---- */

/* By the real signatures of each group: what a festival is told. */
static void judge_groups(sl_rc verdicts[2u << TRUSTEES])
{
    static const char list[] =
        "# SAFELIGHT RELEASE 1\n# film: The Night\n# cut: final\n# files: 1\n"
        "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff"
        "  night.mp4\n";
    struct speakers s;

    speakers_new(&s, NEED, TRUSTEES);
    speakers_sign(&s, view_text(list));
    for (uint32_t who = 0; who < 2u << TRUSTEES; who += 2) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
        struct sl_release_facts f = { .files = 1 };
        char said[SL_RELEASE_VERDICT_SIZE];
        speakers_show(&s, who);
        CHECK_EQ(
            sl_verify_signed_text(&s.voice, view_text(list), s.shown, &text, &f.signatures, NULL),
            SL_OK);
        verdicts[who] = sl_release_verdict_describe(&f, said);
    }
    speakers_end(&s);
}

static void begin_world(struct world *w, uint32_t number)
{
    memset(w, 0, sizeof *w);
    w->seed = (number - 1) * 2654435761u;
    w->wrote = 1; /* the text itself */
    w->arrest = draw(&w->seed, 3) == 0 ? LAST + 1 : 20 + (int)draw(&w->seed, 60);
    for (unsigned k = draw(&w->seed, NEED); k > 0; k--)
        w->trustees[draw(&w->seed, TRUSTEES)].captured = true;
}

/* VIGIL-1 */
static void film__goes_out_by_enough_people_and_by_nothing_else(void)
{
    uint32_t first = (uint32_t)check_seed(1), runs = number_from("RUNS", WORLDS);
    sl_rc verdicts[2u << TRUSTEES] = { SL_OK };
    unsigned out = 0, early = 0, three_early = 0;
    static struct world w;

    judge_groups(verdicts);
    for (uint32_t i = 0; i < runs && check_failures == 0; i++) {
        begin_world(&w, first + i);
        live(&w);
        bool goes = verdicts[w.signers] == SL_OK;
        if (goes != (__builtin_popcount(w.signers) >= (int)NEED))
            check_that(false, "went out by too few, or was held although enough signed", __FILE__,
                       __LINE__);
        if (check_failures != 0)
            printf("# wrong: SL_SEED=%u RUNS=1 test_trustees_trustee_vigil\n", first + i);
        out += goes ? 1 : 0;
        early += w.early > 0 ? 1 : 0;
        three_early += w.early >= NEED ? 1 : 0;
    }
    printf("#> %u worlds: out in %u, asked a week early in %u, three times in %u\n", runs, out,
           early, three_early);
    CHECK(runs < WORLDS || (out > runs / 10 && out < runs - runs / 10));
    CHECK(runs < WORLDS || early < runs / 20);
}

/* ---- what a home keeps of it ---- */

static void silence__is_read_as_it_was_written(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SL_CHECK_IN_BYTES_MAX), again = sl_buf_upto(1u << 16);
    static struct sl_check_in_timer s[2];
    static struct sight sight;

    see(&sight, 13, 0);
    sl_check_in_timer_update(s, &sight.journal, &for_maker, 20000 * (int64_t)DAY);
    sl_check_in_timer_update(s, &sight.journal, &for_maker, 20003 * (int64_t)DAY);
    CHECK_EQ(sl_check_in_days_inactive(s), 3);
    CHECK_EQ(sl_check_in_timer_write(s, &out, NULL), SL_OK);
    CHECK_EQ(sl_check_in_timer_read(sl_buf_view(&out), &s[1], NULL), SL_OK);
    CHECK_EQ(sl_check_in_timer_write(&s[1], &again, NULL), SL_OK);
    CHECK(again.len == out.len && memcmp(again.at, out.at, out.len) == 0);
    for (size_t len = 0; len < out.len; len++)
        CHECK_EQ(sl_check_in_timer_read(view_of(out.at, len), &s[1], NULL), SL_E_BROKEN);
}

/* Whoever cuts the line for a month has not made anybody silent. */
static void silence__does_not_grow_while_the_line_is_cut(void)
{
    static struct sl_check_in_timer s;
    static struct sight sight;

    for (unsigned day = 0; day <= 30; day++) {
        see(&sight, 13, day > 0 && day < 30 ? 3 : 2); /* of five keepers */
        sl_check_in_timer_update(&s, &sight.journal, &for_maker, (20000 + (int64_t)day) * DAY);
    }
    CHECK_EQ(s.checks, 1);
    CHECK_EQ(sl_check_in_days_inactive(&s), 1);
}

/* Who has more sessions than are kept by name is heard all the same. */
static void silence__ends_with_any_of_many_sessions(void)
{
    const size_t count = SL_CHECK_IN_SESSIONS_MAX + 10;
    static struct sight sight;
    static struct sl_check_in_timer s;
    struct sl_journal *j = &sight.journal;

    see(&sight, 0, 0);
    for (size_t i = 0; i < count; i++)
        see_session(&sight, 0);
    sl_check_in_timer_update(&s, j, &for_maker, DAY);
    sl_check_in_timer_update(&s, j, &for_maker, 5 * (int64_t)DAY);
    CHECK_EQ(sl_check_in_days_inactive(&s), 4);
    see_session(&sight, 0); /* a new one */
    sl_check_in_timer_update(&s, j, &for_maker, 6 * (int64_t)DAY);
    CHECK_EQ(sl_check_in_days_inactive(&s), 0);
    CHECK_EQ(s.resets, 1);
}

/* VIGIL-5: sessions beyond the table are revoked or hidden, as many as the author then writes. */
static void silence__ends_although_other_sessions_vanish(void)
{
    static struct sight sight;
    static struct sl_check_in_timer s;
    struct sl_journal *j = &sight.journal;

    see(&sight, 0, 0);
    for (size_t i = 0; i < SL_CHECK_IN_SESSIONS_MAX + 10; i++)
        see_session(&sight, 0);
    sl_check_in_timer_update(&s, j, &for_maker, DAY);
    struct sl_journal_session junk = sl_journal_session_at(j, j->session_count - 1);
    junk.index = j->session_count - 1;
    junk.newest = SIZE_MAX;
    sl_journal_update_session(j, &junk);
    see_session(&sight, 0);
    sl_check_in_timer_update(&s, j, &for_maker, 5 * (int64_t)DAY);
    CHECK_EQ(sl_check_in_days_inactive(&s), 0);
    sl_check_in_timer_update(&s, j, &for_maker, 7 * (int64_t)DAY);
    CHECK_EQ(sl_check_in_days_inactive(&s), 2);
}

static const struct check_case cases[] = {
    CASE(film__goes_out_by_enough_people_and_by_nothing_else),
    CASE(silence__is_read_as_it_was_written),
    CASE(silence__does_not_grow_while_the_line_is_cut),
    CASE(silence__ends_with_any_of_many_sessions),
    CASE(silence__ends_although_other_sessions_vanish),
};

SPEAKERS_MAIN(cases)
