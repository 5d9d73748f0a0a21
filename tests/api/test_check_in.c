/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee and a text that waits for the maker's silence: days pass, the clock jumps, the maker is
 * heard again, a command is killed. Nobody signs a day early who does not mean to.
 */
#include "api/dishonest_member.h"
#include "format/signing_bodies.h"
#include "home/request_notes.h"
#include "journal/entry_copies.h"
#include "open_production/sync_journal.h"
#include "publish/sign_text.h"

#define THE_FILM    ((struct sl_view){ (const uint8_t *)"The film.\n", 10 })
#define THE_FILM_ID "563d776d828edb6a" /* of its SHA-256 */
#define DAY         86400

static int64_t today = 20000;

static int calendar(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = today * DAY };
    return 0;
}

static const struct sl_os *world_with_calendar(void)
{
    static struct world_os disk;
    static struct sl_os os;

    os = *world_os_start(&disk);
    os.clock = calendar;
    return &os;
}

static void ask(struct team *c, const char *who, uint16_t wait_days)
{
    const struct sl_text_body text = { .purpose = SL_TEXT_LETTER,
                                       .wait_days = wait_days,
                                       .text = THE_FILM };
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;

    inside_enter(&in, c, who);
    in.sl->os = world_with_calendar();
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    inside_must(&in, sl_sign_text_send_request(in.sl, &in.o, j, &text, NULL, &in.err), "asking");
    inside_leave(&in);
}

/* The maker's voice, and a text that waits for 30 days of somebody's silence. "earlier" is what the
 * keepers held before it was asked for. */
static void begin_by(struct team *c, const char *who)
{
    struct sl_signers_result got;

    today = 20000;
    team_whole(c, 2, 3);
    struct sl *sl = world_start(&c->w, world_with_calendar());
    const struct sl_signers_job job = { .at = world_at(&c->w, "maker"),
                                        .out = world_path(&c->w, "voice") };
    team_must(c, world_finish(&c->w, sl, sl_signers_export_or_import(sl, &job, &got, &c->w.err)),
              "a voice");
    world_copy(world_path(&c->w, "keepers"), world_path(&c->w, "earlier"));
    ask(c, who, 30);
}

static void begin(struct team *c)
{
    begin_by(c, "maker");
}

static sl_rc sign(struct team *c, const char *who, bool now)
{
    return team_answer_as(c, world_with_calendar(), who,
                          &(struct sl_answer_job){ .id = THE_FILM_ID, .yes = true, .now = now });
}

static sl_rc no_request(void *who, const struct sl_request_line *line,
                        const struct sl_request_subject *, struct sl_err *err)
{
    (void)who;
    (void)line;
    return sl_fail(err, SL_E_BROKEN, "nobody asked for a locker");
}

static sl_rc keep_line(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    (void)err;
    *(struct sl_text_line *)who = *line;
    return SL_OK;
}

static struct sl_text_line look(struct team *c, const char *who)
{
    struct sl *sl = world_start(&c->w, world_with_calendar());
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_text_line line = { 0 };
    const struct sl_request_listing listing = {
        .at = at, .subject = no_request, .text = keep_line, .ctx = &line
    };

    CHECK_EQ(world_finish(&c->w, sl, sl_list_requests(sl, &listing, &c->w.err)), SL_OK);
    line.text = NULL; /* it is gone */
    return line;
}

static void alive(struct team *c, const char *who)
{
    struct sl *sl = world_start(&c->w, world_with_calendar());
    struct sl_key_location at = world_at(&c->w, who);

    team_must(c, world_finish(&c->w, sl, sl_check_in(sl, &at, &c->w.err)), "a sign of life");
}

/* VIGIL-3, VIGIL-4 */
static void trustee__signs_on_the_day_and_not_before(void)
{
    struct team c;

    begin(&c);
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    CHECK(world_said(&c.w,
                     "only after 30 days without a check-in, and this key folder has counted 0"));
    for (unsigned week = 1; week <= 4; week++) {
        today += 7;
        struct sl_text_line line = look(&c, "t1");
        CHECK(line.early && line.wait_days == 30 && line.silent_days == 7 * week);
        CHECK(line.observations == week && line.heard == 0 &&
              line.first_seen == 20000 * (int64_t)DAY);
    }
    today++;
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED); /* 29 */
    CHECK(world_said(&c.w, "this key folder has counted 29"));
    CHECK_EQ(sign(&c, "t2", false), SL_E_REFUSED); /* who has not looked is late */
    CHECK_EQ(sign(&c, "t2", true), SL_OK);         /* and may know more */
    today++;
    CHECK(!look(&c, "t1").early);
    CHECK_EQ(sign(&c, "t1", false), SL_OK);
    team_end(&c);
}

/* VIGIL-2 */
static void silence__ends_with_a_sign_and_no_clock_brings_it(void)
{
    struct team c;

    begin(&c);
    CHECK(look(&c, "t1").early);
    today += (int64_t)50 * 365; /* the clock jumps, and back again */
    CHECK_EQ(look(&c, "t1").silent_days, 7);
    today = 20005;
    CHECK_EQ(look(&c, "t1").silent_days, 7);
    alive(&c, "t2"); /* another's is none of the maker's */
    today += 6;
    CHECK_EQ(look(&c, "t1").silent_days, 13);
    alive(&c, "maker");
    today += 6;
    struct sl_text_line line = look(&c, "t1");
    CHECK(line.silent_days == 0 && line.heard == 1 && line.observations == 0);
    CHECK_EQ(line.first_seen, 20000 * (int64_t)DAY);
    today += 6;
    CHECK_EQ(look(&c, "t1").silent_days, 6);
    team_end(&c);
}

/* VIGIL-1: however long it lasts, whoever looks changes nothing at any keeper. */
static void silence__brings_nothing_but_a_question(void)
{
    struct sl_status status;
    struct inside in;
    struct team c;

    begin(&c);
    for (unsigned i = 1; i <= c.count; i++)
        (void)look(&c, team_trustee(i));
    world_copy(world_path(&c.w, "keepers"), world_path(&c.w, "before"));
    for (unsigned week = 1; week <= 10; week++) {
        today += 7;
        for (unsigned i = 1; i <= c.count; i++)
            CHECK_EQ(look(&c, team_trustee(i)).silent_days, 7 * week);
    }
    CHECK_EQ(team_status(&c, &status), SL_OK);
    CHECK(world_same(&c.w, "keepers", "before"));
    inside_enter(&in, &c, "maker");
    CHECK_EQ(inside_count(&in, SL_ENTRY_SIGNATURE), 0);
    inside_leave(&in);
    team_end(&c);
}

static sl_rc read_text(struct team *c, const char *who)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside in;
    size_t at = 0;

    inside_enter(&in, c, who);
    inside_must(&in, sl_production_sync_journal(in.sl, &in.o, false, &j, &in.err), "journal");
    while (at < j->control.count &&
           (j->control.at[at].kind != SL_ENTRY_TEXT || j->control.at[at].fields->is_signers_file))
        at++;
    world_must(at < j->control.count, "the text");
    sl_rc rc = sl_journal_fetch_body(j, &j->control.at[at], &body, NULL);
    inside_leave(&in);
    return rc;
}

/* Whoever has the maker's home learns that something waits, and not what. */
static void text__opens_in_no_home_but_the_trustees(void)
{
    struct team c;

    begin(&c);
    CHECK_EQ(read_text(&c, "t1"), SL_OK);
    CHECK_EQ(read_text(&c, "maker"), SL_E_REFUSED);
    CHECK_EQ(read_text(&c, TEAM_EDITOR), SL_E_REFUSED);
    team_end(&c);
}

static struct team *here;
static uint64_t dies_at;

#define WRITES                                                                                     \
    (FAULT_BIT(CALL_PWRITEV) | FAULT_BIT(CALL_FSYNC) | FAULT_BIT(CALL_LINKAT) |                    \
     FAULT_BIT(CALL_RENAMEAT) | FAULT_BIT(CALL_UNLINKAT))

static void look_and_die(void *who)
{
    const struct sl_os *os = world_with_calendar();
    struct world_os *disk = os->self;

    (void)who;
    disk->chosen = WRITES;
    disk->dies_at = dies_at;
    struct sl *sl = world_start(&here->w, os);
    struct sl_key_location at = world_at(&here->w, "t1");
    struct sl_text_line line;
    const struct sl_request_listing listing = {
        .at = at, .subject = no_request, .text = keep_line, .ctx = &line
    };
    CHECK_EQ(world_finish(&here->w, sl, sl_list_requests(sl, &listing, &here->w.err)), SL_OK);
}

/* Wherever a look dies, what was counted before stays, and no day counts twice. */
static void silence__survives_every_killed_look(void)
{
    int ended = WORLD_KILLED;
    struct team c;

    begin(&c);
    here = &c;
    CHECK_EQ(look(&c, "t1").silent_days, 0);
    today += 3;
    CHECK_EQ(look(&c, "t1").silent_days, 3);
    today += 2;
    for (dies_at = 1; ended == WORLD_KILLED && dies_at < 200; dies_at++)
        ended = world_apart(look_and_die, NULL);
    CHECK(ended == 0 && dies_at > 3);
    CHECK_EQ(look(&c, "t1").silent_days, 5);
    team_end(&c);
}

/* VOICE-13: asking once more, without a wait, shortens nothing. */
static void wait__is_the_longest_that_was_asked_for(void)
{
    struct team c;

    begin(&c);
    ask(&c, TEAM_EDITOR, 0);
    CHECK_EQ(look(&c, "t1").wait_days, 30);
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    team_end(&c);
}

/* Nor does a longer one take the place of the maker's silence. */
static void wait__is_for_everybody_who_asked_for_one(void)
{
    struct team c;

    begin(&c);
    ask(&c, TEAM_EDITOR, 31);
    CHECK_EQ(look(&c, "t1").wait_days, 31);
    for (unsigned week = 1; week <= 5; week++) {
        today += 7;
        alive(&c, week % 2 == 0 ? TEAM_EDITOR : "maker");
        struct sl_text_line line = look(&c, "t1");
        CHECK(line.silent_days == 0 && line.heard == week);
    }
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    team_end(&c);
}

static void lose_the_entry(const struct team *c)
{
    folder_remove(world_path(&c->w, "keepers"));
    world_copy(world_path(&c->w, "earlier"), world_path(&c->w, "keepers"));
}

static void damage_what_is_known(struct team *c)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct inside in;

    sl_sha256_of(THE_FILM, hash);
    inside_enter(&in, c, "t1");
    inside_must(&in,
                sl_request_note_store(in.o.home, in.o.vault, SL_REQUEST_NOTE_SILENCE, hash,
                                      THE_FILM, &in.err),
                "damage");
    inside_leave(&in);
}

static sl_rc sign_by_hand(struct team *c)
{
    return team_answer_as(c, world_with_calendar(), "t1",
                          &(struct sl_answer_job){ .in = world_path(&c->w, "film.txt"),
                                                   .out = world_path(&c->w, "film.1.sig"),
                                                   .yes = true });
}

/* Keepers that answer and lack the entry hide no wait that this home has seen. */
static void wait__is_known_where_no_keeper_shows_it(void)
{
    struct team c;

    begin(&c);
    world_must(folder_write(world_path(&c.w, "film.txt"), THE_FILM.at, THE_FILM.len) == 0, "film");
    CHECK(look(&c, "t1").early);
    lose_the_entry(&c);
    CHECK_EQ(sign_by_hand(&c), SL_E_REFUSED);
    CHECK(world_said(&c.w, "only after 30 days without a check-in"));
    ask(&c, TEAM_EDITOR, 0); /* who only collects */
    CHECK_EQ(look(&c, "t1").wait_days, 30);
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    ask(&c, TEAM_EDITOR, 7);
    CHECK_EQ(look(&c, "t1").wait_days, 30);
    lose_the_entry(&c);
    damage_what_is_known(&c);
    CHECK_EQ(sign_by_hand(&c), SL_E_REFUSED);
    CHECK(world_said(&c.w, "check-in cannot be read, so counting starts again today"));
    team_end(&c);
}

/* Damage what `in` holds, and did not hold earlier. */
static void damage_new(const char *in, const char *earlier)
{
    char *names[1000], here_it_is[4 * FOLDER_TEXT], before[4 * FOLDER_TEXT];
    size_t count = world_names(in, names, 1000);
    struct stat st;

    for (size_t i = 0; i < count; i++) {
        (void)snprintf(here_it_is, sizeof here_it_is, "%s/%s", in, names[i]);
        (void)snprintf(before, sizeof before, "%s/%s", earlier, names[i]);
        free(names[i]);
        world_must(stat(here_it_is, &st) == 0, "stat");
        if (S_ISDIR(st.st_mode))
            damage_new(here_it_is, before);
        else if (access(before, F_OK) != 0)
            world_must(truncate(here_it_is, 0) == 0 && truncate(here_it_is, st.st_size) == 0,
                       "damage");
    }
}

/* An entry that is known to be there, and cannot be read now, may be the one that waits. */
static void wait__is_feared_where_an_entry_cannot_be_read(void)
{
    struct team c;

    begin(&c);
    CHECK_EQ(read_text(&c, "t1"), SL_OK); /* this home knows the journal, and has shown no text */
    damage_new(world_path(&c.w, "keepers"), world_path(&c.w, "earlier"));
    ask(&c, TEAM_EDITOR, 0);
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    CHECK(world_said(&c.w, "a journal entry that requests this signature cannot be read now"));
    CHECK_EQ(sign(&c, "t1", true), SL_OK);
    team_end(&c);
}

/* VOICE-13: read or not, it holds up nothing that somebody else asks for. */
static void wait_of_a_trustee__is_feared_for_their_own_text_alone(void)
{
    struct team c;

    begin_by(&c, "t2");
    CHECK_EQ(read_text(&c, "t1"), SL_OK);
    damage_new(world_path(&c.w, "keepers"), world_path(&c.w, "earlier"));
    ask(&c, "t2", 0);
    CHECK_EQ(sign(&c, "t1", false), SL_E_REFUSED);
    CHECK(world_said(&c.w, "a journal entry that requests this signature cannot be read now"));
    ask(&c, TEAM_EDITOR, 0);
    CHECK_EQ(sign(&c, "t1", false), SL_OK);
    team_end(&c);
}

/* ---- a film's list ---- */

/* `cut` NULL: go on with the list that lies there. */
static sl_rc make_on(struct team *c, const struct sl_os *os, const char *cut, unsigned if_silent)
{
    struct sl *sl = world_start(&c->w, os);
    const struct sl_release_make job = { .at = world_at(&c->w, "maker"),
                                         .folder = world_path(&c->w, "night"),
                                         .film = cut != NULL ? "Night" : NULL,
                                         .cut = cut,
                                         .if_silent = if_silent };
    static struct sl_release_made made;

    return world_finish(
        &c->w, sl, sl_make_release(sl, &job, &(struct sl_sign_options){ 0 }, &made, &c->w.err));
}

static void make_and_die(void *who)
{
    const struct sl_os *os = world_with_calendar();
    struct world_os *disk = os->self;
    char cut[32];

    (void)who;
    disk->chosen = WRITES;
    disk->dies_at = dies_at;
    (void)snprintf(cut, sizeof cut, "cut %llu", (unsigned long long)dies_at);
    CHECK_EQ(make_on(here, os, cut, 30), SL_E_RETRY);
}

static sl_rc waits(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    (void)err;
    CHECK(line->early && line->wait_days == 30);
    ++*(unsigned *)who;
    return SL_OK;
}

static void look_at_all(struct team *c, unsigned *texts)
{
    struct sl *sl = world_start(&c->w, world_with_calendar());
    struct sl_key_location at = world_at(&c->w, "t1");
    const struct sl_request_listing listing = {
        .at = at, .subject = no_request, .text = waits, .ctx = texts
    };

    CHECK_EQ(world_finish(&c->w, sl, sl_list_requests(sl, &listing, &c->w.err)), SL_OK);
}

/* Wherever asking dies: whoever goes on with the list that lies there asks nobody to sign now. */
static void list__that_waits_is_asked_for_at_once_by_no_later_run(void)
{
    int ended = WORLD_KILLED;
    unsigned texts = 0, went_on = 0;
    struct team c;

    begin(&c);
    here = &c;
    world_file(&c.w, "night/night.mp4", 1, 1000);
    for (dies_at = 1; ended == WORLD_KILLED && dies_at < 500; dies_at++) {
        ended = world_apart(make_and_die, NULL);
        if (unlink(world_path(&c.w, "night/RELEASE.txt.part")) == 0 ||
            !world_is_there(&c.w, "night/RELEASE.txt"))
            continue;
        CHECK_EQ(make_on(&c, world_with_calendar(), NULL, 0), SL_E_RETRY);
        CHECK(unlink(world_path(&c.w, "night/RELEASE.txt")) == 0);
        went_on++;
    }
    CHECK(ended == 0 && went_on > 0);
    look_at_all(&c, &texts);
    CHECK(texts > went_on);
    team_end(&c);
}

/* What waits here for a keeper with room still waits for silence when the same is asked again. */
static void list__lies_there_once_a_keeper_knows_that_it_waits(void)
{
    const struct sl_os *os = world_with_calendar();
    struct world_os *disk = os->self;
    unsigned texts = 0;
    struct team c;

    begin(&c);
    world_file(&c.w, "night/night.mp4", 1, 1000);
    os = world_with_calendar();
    disk->full[0] = "/keepers/";
    CHECK_EQ(make_on(&c, os, "final", 30), SL_E_RETRY);
    CHECK(world_said(&c.w, "this has not reached any keeper yet"));
    CHECK(!world_is_there(&c.w, "night/RELEASE.txt"));
    os = world_with_calendar();
    CHECK_EQ(make_on(&c, os, "final", 30), SL_E_USAGE);
    CHECK(world_said(&c.w, "to collect their signatures, run this without --if-silent"));
    CHECK_EQ(make_on(&c, os, "final", 0), SL_E_RETRY);
    CHECK(world_is_there(&c.w, "night/RELEASE.txt"));
    look_at_all(&c, &texts);
    CHECK_EQ(texts, 2);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(trustee__signs_on_the_day_and_not_before),
        CASE(silence__ends_with_a_sign_and_no_clock_brings_it),
        CASE(silence__brings_nothing_but_a_question),
        CASE(text__opens_in_no_home_but_the_trustees),
        CASE(silence__survives_every_killed_look),
        CASE(wait__is_the_longest_that_was_asked_for),
        CASE(wait__is_for_everybody_who_asked_for_one),
        CASE(wait__is_known_where_no_keeper_shows_it),
        CASE(wait__is_feared_where_an_entry_cannot_be_read),
        CASE(wait_of_a_trustee__is_feared_for_their_own_text_alone),
        CASE(list__that_waits_is_asked_for_at_once_by_no_later_run),
        CASE(list__lies_there_once_a_keeper_knows_that_it_waits),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
