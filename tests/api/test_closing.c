/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A locker that its person closed: what trustees answered before opens nothing any more, nothing
 * but `open` ends it, and what closing cannot reach is said.
 */
#include "api/dishonest_member.h"
#include "base/hex.h"
#include "open_production/sync_journal.h"
#include "trustees/unlock_answers.h"

static bool shut(struct team *c, const char *locker)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct inside ana;

    inside_enter(&ana, c, TEAM_EDITOR);
    inside_must(&ana, sl_production_sync_journal(ana.sl, &ana.o, false, &j, &ana.err), "journal");
    bool is = ana.o.vault->locker_identities[inside_locker(&ana, locker)] == NULL;
    inside_leave(&ana);
    return is;
}

static struct sl_closed_locker closed(struct team *c, const char *locker)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, TEAM_EDITOR);
    struct sl_closed_locker ret;

    CHECK_EQ(world_finish(&c->w, sl, sl_close_locker(sl, &at, locker, &ret, &c->w.err)), SL_OK);
    return ret;
}

static void answer_both(struct team *c)
{
    CHECK_EQ(team_answer(c, NULL, "t1", true), SL_OK);
    CHECK_EQ(team_answer(c, NULL, "t2", true), SL_OK);
}

static void closed__forgets_what_opens_the_answers(void)
{
    struct sl_unlock_result o;
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(team_open(&c, NULL, "the cut", &o), SL_OK);
    answer_both(&c);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked && !shut(&c, "camera"));
    struct sl_closed_locker got = closed(&c, "camera");
    CHECK(got.was_unlocked && got.requests == 1 && !got.unknown);
    CHECK(!got.still_granted && !got.still_answered && !got.still_asked);
    CHECK(shut(&c, "camera"));
    CHECK_EQ(world_count(&c.w, "ana/productions/film/asked", NULL), 0);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_E_USAGE);
    CHECK(world_said(&c.w, "cannot be read here") && world_said(&c.w, "ask again"));
    CHECK_EQ(team_open(&c, NULL, "the new cut", &o), SL_OK);
    CHECK(o.asked && o.yes == 0);
    answer_both(&c);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked);
    team_end(&c);
}

/* Answers to several requests add up, and closing a locker that is shut forgets them all. */
static void closed__forgets_every_request_that_waits(void)
{
    struct sl_unlock again = { .reason = "the new cut", .expires_days = 1, .again = true };
    struct sl_unlock_result o;
    struct team c;

    team_whole(&c, 2, 3);
    CHECK_EQ(team_open(&c, NULL, "the cut", &o), SL_OK);
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_OK);
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR, &again, &o), SL_OK);
    CHECK(o.asked && o.yes == 1);
    team_freeze(&c);
    CHECK_EQ(team_answer(&c, NULL, "t2", true), SL_OK);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked && o.yes == 2);
    team_thaw(&c);
    struct sl_closed_locker got = closed(&c, "camera");
    CHECK(!got.was_unlocked && got.requests == 2 && !got.still_asked);
    CHECK_EQ(team_answer(&c, NULL, "t2", true), SL_OK);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_E_USAGE);
    CHECK(o.yes == 0 && shut(&c, "camera"));
    team_unfreeze(&c);
    team_end(&c);
}

/* Ask as earlier versions did: answers are sealed to the person's own key. */
static void ask_for_good(struct team *c)
{
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct sl_locker_key camera;
    struct sl_request r;
    struct inside ana;
    char id[SL_REQUEST_ID_TEXT] = "";

    inside_enter(&ana, c, TEAM_EDITOR);
    inside_sealed(&ana, "camera", &camera);
    inside_ask(&ana, &camera, &ana.o.vault->sign_key, &r, &bytes);
    struct sl_request_journal_body about = { .locker = r.locker, .epoch = r.locker_epoch };
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_age_recipient to[SL_TRUSTEES_MAX + 1];
    struct sl_entry_content says = { .kind = SL_ENTRY_REQUEST,
                                     .body = sl_buf_view(&bytes),
                                     .recipients = to };
    memcpy(about.request, r.hash, sizeof about.request);
    inside_must(&ana, sl_request_journal_body_write(&about, &care, &ana.err), "care");
    says.journal_body = sl_buf_view(&care);
    for (size_t i = 0; i < ana.o.vault->trustee_count; i++)
        to[says.recipient_count++] = ana.o.vault->trustees[i].recipient;
    sl_age_identity_to_recipient(ana.o.vault->person, &to[says.recipient_count++]);
    inside_say(&ana, &says);
    sl_hex_encode((struct sl_view){ r.hash, sizeof r.hash }, id);
    (void)snprintf(c->request, sizeof c->request, "%.32s", id);
    inside_leave(&ana);
}

static void closed__says_that_answers_to_an_earlier_version_stay(void)
{
    struct sl_unlock_result o;
    struct team c;

    team_whole(&c, 2, 3);
    ask_for_good(&c);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_E_RETRY); /* it waits, as it did */
    struct sl_closed_locker got = closed(&c, "camera");
    CHECK(got.still_asked && !got.still_answered);
    answer_both(&c);
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked);
    got = closed(&c, "camera");
    CHECK(got.was_unlocked && got.still_answered && !got.still_asked);
    CHECK(shut(&c, "camera"));
    CHECK_EQ(team_open(&c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked);
    team_end(&c);
}

/* `sound` is granted to the editor, in the journal and by the invitation. */
static void closed__stays_closed_to_a_grant_until_it_is_opened(void)
{
    struct sl_unlock_result o;
    struct team c;

    team_whole(&c, 2, 3);
    CHECK(!shut(&c, "sound"));
    struct sl_closed_locker got = closed(&c, "sound");
    CHECK(got.was_unlocked && got.still_granted);
    CHECK(shut(&c, "sound"));
    CHECK_EQ(team_accept(&c, NULL, TEAM_EDITOR), SL_OK);
    CHECK(shut(&c, "sound"));
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR, &(struct sl_unlock){ .locker = "sound" }, &o),
             SL_OK);
    CHECK(o.unlocked && !shut(&c, "sound"));
    world_hide(&c.w, 1, true);
    world_hide(&c.w, 2, true);
    CHECK(closed(&c, "sound").unknown);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(closed__forgets_what_opens_the_answers),
        CASE(closed__forgets_every_request_that_waits),
        CASE(closed__says_that_answers_to_an_earlier_version_stay),
        CASE(closed__stays_closed_to_a_grant_until_it_is_opened),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
