/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * New trustees in the place of old ones: t1, t2 and t3 hand on to t4, t5 and t6. Who deals falsely
 * is named, a run that dies in the middle is run again, and old shares go once new ones are in
 * force, not before.
 */
#include "api/new_trustees.h"
#include "journal/motions.h"
#include "open_production/sync_journal.h"
#include "quorum/reshare.h"
#include "trustees/motion_handover.h"

#define STRIDE 23u /* calls between two deaths */

static bool has_share(const struct heirs *h, const char *who)
{
    char name[64];

    (void)snprintf(name, sizeof name, "%s/productions/film/share-1.age", who);
    return world_is_there(&h->c.w, name);
}

/* ---- the journey ---- */

/* DEAL-8: one keeper of two may lie, and t2's home has not looked since. */
static void no_share_goes_while_few_keepers_answer(struct heirs *h)
{
    CHECK_EQ(h->c.w.keepers, 2);
    world_hide(&h->c.w, 1, true);
    CHECK_EQ(approve(h, NULL, "t2"), SL_OK);
    CHECK(has_share(h, "t2"));
    world_hide(&h->c.w, 1, false);
    CHECK_EQ(approve(h, NULL, "t2"), SL_OK);
    CHECK(!has_share(h, "t2"));
}

static void heirs__open_what_was_sealed_to_those_before_them(void)
{
    struct sl_motion_shown line;
    struct sl_unlock_result o = { 0 };
    struct heirs h;

    accepted(&h);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_OK);
    CHECK_EQ(order_them(&h, NULL, &line), SL_E_RETRY); /* one has handed over */
    CHECK(strcmp(line.next, "hand-over") == 0 && strcmp(line.waits_for, "t2 t3") == 0);
    CHECK(has_share(&h, "t1")); /* never before */
    CHECK_EQ(approve(&h, NULL, "t3"), SL_OK);
    CHECK_EQ(order_them(&h, NULL, &line), SL_OK);
    CHECK(strcmp(line.next, "done") == 0);

    no_share_goes_while_few_keepers_answer(&h);

    CHECK_EQ(team_open(&h.c, NULL, "the cut", &o), SL_OK);
    CHECK(o.asked && o.need == 2);
    for (unsigned i = 1; i <= 3; i++) {
        CHECK_EQ(team_answer(&h.c, NULL, team_trustee(i), true), SL_E_MISSING);
        CHECK(!has_share(&h, team_trustee(i)));
    }
    CHECK_EQ(team_answer(&h.c, NULL, "t5", true), SL_OK);
    CHECK_EQ(team_open(&h.c, NULL, NULL, &o), SL_E_RETRY);
    CHECK_EQ(team_answer(&h.c, NULL, "t6", true), SL_OK);
    CHECK_EQ(team_open(&h.c, NULL, NULL, &o), SL_OK);
    CHECK(o.unlocked);
    team_end(&h.c);
}

/* DEAL-1, DEAL-6, DEAL-7, ORDER-2: in no other order, which everybody reads. */
static void old_trustees__do_one_thing_after_the_other(void)
{
    struct sl_accepted got = { 0 };
    struct heirs h;

    ordered(&h);
    CHECK_EQ(approve(&h, NULL, "t3"), SL_E_RETRY); /* no dealer */
    CHECK_EQ(approve(&h, NULL, "t1"), SL_OK);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_E_RETRY);
    CHECK_EQ(invite(&h, "t4"), SL_OK);
    CHECK_EQ(team_accept_as(&h.c, NULL, "t4", "invite", NULL, &got), SL_E_RETRY);
    CHECK(got.number == 0 && world_said(&h.c.w, "waiting for t2"));
    CHECK(!has_share(&h, "t4"));
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    CHECK_EQ(claim(&h, NULL, "t4", &got), SL_OK);
    CHECK(got.number == 1 && has_share(&h, "t4"));
    CHECK_EQ(approve(&h, NULL, "t1"), SL_E_RETRY); /* t5 and t6 have not accepted */
    CHECK(world_said(&h.c.w, "t5 t6"));
    team_end(&h.c);
}

/* ---- a maker whom only one of them wants ---- */

/* The editor asks for t7 as maker, and `who` says yes. */
static void want_maker(struct heirs *h, const char *who)
{
    struct sl_motion_shown line;

    team_must(&h->c, team_person(&h->c, NULL, "t7"), "who is to be maker");
    struct sl *sl = world_start(&h->c.w, NULL);
    const struct sl_propose_admin job = { .at = world_at(&h->c.w, TEAM_EDITOR),
                                          .contact = team_paper(&h->c, "t7", "card") };
    CHECK_EQ(world_finish(&h->c.w, sl, sl_propose_admin(sl, &job, &line, &h->c.w.err)), SL_E_RETRY);
    CHECK_EQ(
        team_answer_as(&h->c, NULL, who, &(struct sl_answer_job){ .id = line.id, .yes = true }),
        SL_OK);
}

/* DEAL-7: a yes to a maker binds nobody for ever, but who leaves that one out is told. */
static void trustee__who_wants_another_maker_is_told_before_both_yeses(void)
{
    static const char told[] =
        "you voted for 't7' as administrator, but this motion leaves them out";
    struct sl_motion_shown line;
    struct heirs h = { 0 };

    team_whole(&h.c, 2, 3);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        team_must(&h.c, team_person(&h.c, NULL, team_trustee(i)), "a new trustee");
    want_maker(&h, "t1");
    CHECK_EQ(order_them(&h, "t1,t2", &line), SL_E_RETRY);
    CHECK_EQ(approve(&h, NULL, "t3"), SL_OK);
    CHECK(strstr(h.c.w.heard, told) == NULL);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_OK);
    CHECK(world_said(&h.c.w, told));
    team_end(&h.c);

    accepted(&h);
    want_maker(&h, "t1");
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    CHECK(strstr(h.c.w.heard, told) == NULL);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_OK);
    CHECK(world_said(&h.c.w, told));
    CHECK_EQ(order_them(&h, NULL, &line), SL_OK);
    CHECK(strcmp(line.next, "done") == 0);
    team_end(&h.c);
}

/* ---- and once more ---- */

/* DEAL-8: what was dealt to a card lies at the keepers for ever, so its identity goes, too. */
static bool is_on_card(const struct inside *in, const char *who)
{
    char mine[SL_AGE_RECIPIENT_TEXT];
    struct sl_age_recipient to;
    struct sl_contact_file card;

    inside_must(in, sl_file_read_contact(in->sl, team_paper(in->c, who, "card"), &card, NULL),
                "card");
    sl_age_identity_to_recipient(in->o.vault->person, &to);
    sl_age_recipient_to_text(&to, mine);
    char there[SL_AGE_RECIPIENT_TEXT];
    sl_age_recipient_to_text(&card.contact.recipient, there);
    return strcmp(mine, there) == 0;
}

static void heirs__hand_on_in_their_turn_and_keep_no_key(void)
{
    struct sl_motion_shown line;
    struct inside t4;
    struct heirs h;

    accepted(&h);
    hand_over(&h);
    CHECK_EQ(order_the_next(&h, &line), SL_E_RETRY);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_E_REFUSED); /* not theirs to order any more */
    hand_on_again(&h);

    CHECK_EQ(team_open(&h.c, NULL, "the cut", NULL), SL_OK);
    CHECK(world_is_there(&h.c.w, "t4/identity.txt"));
    CHECK(team_answer(&h.c, NULL, "t4", true) != SL_OK);
    CHECK(!has_share(&h, "t4") && !world_is_there(&h.c.w, "t4/identity.txt"));
    CHECK_EQ(team_answer(&h.c, NULL, "t4", true), SL_E_MISSING);
    inside_enter(&t4, &h.c, "t4");
    CHECK(!is_on_card(&t4, "t4"));
    inside_leave(&t4);
    CHECK(world_is_there(&h.c.w, "t1/identity.txt")); /* a person's, who got no such thing */
    CHECK_EQ(team_answer(&h.c, NULL, "t7", true), SL_OK);
    CHECK_EQ(team_open(&h.c, NULL, NULL, NULL), SL_E_RETRY);
    CHECK_EQ(team_answer(&h.c, NULL, "t8", true), SL_OK);
    CHECK_EQ(team_open(&h.c, NULL, NULL, NULL), SL_OK);
    team_end(&h.c);
}

/* ---- a cheat ---- */

/* t2 deals to t4 another value than was published: sealed and well-formed. */
static void deal_falsely(struct heirs *h)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX), sealed = sl_buf_upto(4096);
    SL_AUTO_FREE(secret) *plain = NULL;
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_motion) *order = NULL;
    struct sl_share share = { 0 };
    struct sl_reshare_dealing one;
    struct inside t2;

    inside_enter(&t2, &h->c, "t2");
    inside_must(&t2, sl_production_sync_journal(t2.sl, &t2.o, false, &j, &t2.err), "journal");
    inside_must(&t2, sl_motions_find_by_prefix(j, h->id, &order, &t2.err), "order");
    const struct sl_motion_text *is = &order->parsed;
    inside_must(&t2, sl_quorum_load_own_share(&t2.o, &share, &t2.err), "share");
    inside_must(&t2, sl_reshare_split_share_into_dealing(is, &t2.quorum, &share, &body, &t2.err),
                "dealing");
    inside_must(&t2, sl_reshare_dealing_read(sl_buf_view(&body), &one, &t2.err), "dealing");
    share.number = 1; /* the dealer's own share, as if it were t4's value */
    share.need = is->need;
    share.count = is->count;
    share.epoch = is->epoch + 1;
    inside_must(&t2, sl_quorum_subshare_write(&share, &plain, &t2.err), "value");
    inside_must(&t2,
                sl_age_encrypt(&is->trustees[0].contact.recipient, 1, sl_secret_expose(plain),
                               &sealed, &t2.err),
                "value");
    CHECK_EQ(sealed.len, one.subshares[0].len);
    memcpy(body.at + (one.subshares[0].at - body.at), sealed.at, sealed.len);
    inside_say(&t2, &(struct sl_entry_content){ .kind = SL_ENTRY_RESHARE,
                                                .journal_body = sl_buf_view(&body) });
    sl_share_clear(&share);
    inside_leave(&t2);
}

static void dealer__who_cheats_one_is_named_and_nothing_is_accepted(void)
{
    struct sl_motion_shown line;
    struct sl_accepted got = { 0 };
    struct heirs h;

    ordered(&h);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_OK);
    deal_falsely(&h);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        CHECK_EQ(invite(&h, team_trustee(i)), SL_OK);
    CHECK_EQ(team_accept_as(&h.c, NULL, "t4", "invite", NULL, &got), SL_E_REFUSED);
    CHECK(world_said(&h.c.w, "'t2' sent invalid data for making the new trustees' shares") &&
          world_said(&h.c.w, "nothing was accepted"));
    CHECK(!has_share(&h, "t4"));
    CHECK_EQ(team_accept(&h.c, NULL, "t5"), SL_OK); /* t5's value is right */
    CHECK_EQ(team_accept(&h.c, NULL, "t6"), SL_OK);
    CHECK_EQ(approve(&h, NULL, "t1"), SL_E_RETRY); /* so the old ones stay */
    CHECK_EQ(team_open(&h.c, NULL, "the cut", NULL), SL_OK);
    CHECK_EQ(team_answer(&h.c, NULL, "t1", true), SL_OK);
    CHECK_EQ(team_answer(&h.c, NULL, "t3", true), SL_OK);
    CHECK_EQ(team_open(&h.c, NULL, NULL, NULL), SL_OK);
    CHECK_EQ(order_them(&h, "t1,t3", &line), SL_E_RETRY); /* what was ordered is shown again */
    CHECK(line.holds);
    team_end(&h.c);
}

/* ---- two at once ---- */

/* What no program does: t1 hands over to those of this order, too. */
static void hand_over_as_well(struct heirs *h)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_FREE(journal_motion) *order = NULL;
    SL_AUTO_CLEAR(motion_handover) handing = { 0 };
    struct sl_share share = { 0 };
    struct inside t1;

    inside_enter(&t1, &h->c, "t1");
    inside_must(&t1, sl_production_sync_journal(t1.sl, &t1.o, false, &j, &t1.err), "journal");
    inside_must(&t1, sl_motions_find_by_prefix(j, h->id, &order, &t1.err), "order");
    inside_must(&t1, sl_motion_handover_load(j, order, NULL, &handing, &t1.err), "look");
    CHECK_EQ(handing.next_step, SL_HANDOVER_STEP_HAND_OVER);
    inside_must(&t1, sl_quorum_load_own_share(&t1.o, &share, &t1.err), "share");
    inside_must(&t1,
                sl_vote_create(&handing.old_quorum->block, &share, &t1.o.vault->sign_key,
                               handing.motion->parsed.hash, &handing.new_quorum.block, &body,
                               &t1.err),
                "a second yes");
    inside_say(&t1, &(struct sl_entry_content){ .kind = SL_ENTRY_VOTE,
                                                .journal_body = sl_buf_view(&body) });
    sl_share_clear(&share);
    inside_leave(&t1);
}

/* DEAL-7 */
static void status__names_who_handed_over_to_two(void)
{
    struct sl_motion_shown line;
    struct sl_status s;
    struct heirs h;
    char first[65];

    accepted(&h);
    (void)snprintf(first, sizeof first, "%s", h.id);
    team_must(&h.c, team_person(&h.c, NULL, "t7"), "another trustee");
    team_must(&h.c, team_person(&h.c, NULL, "t8"), "another one");
    CHECK_EQ(order_the_next(&h, &line), SL_E_RETRY);
    CHECK(approve(&h, NULL, "t1") == SL_OK && approve(&h, NULL, "t2") == SL_OK);
    CHECK_EQ(order_the_next(&h, &line), SL_E_RETRY);
    for (unsigned i = 1; i <= 3; i++)
        if (strstr(line.waits_for, team_trustee(i)) != NULL)
            CHECK_EQ(approve(&h, NULL, team_trustee(i)), SL_OK);
    CHECK(invite(&h, "t7") == SL_OK && invite(&h, "t8") == SL_OK);
    CHECK(team_accept(&h.c, NULL, "t7") == SL_OK && team_accept(&h.c, NULL, "t8") == SL_OK);
    CHECK_EQ(team_answer_as(&h.c, NULL, "t1", &(struct sl_answer_job){ .id = first, .yes = true }),
             SL_OK);
    CHECK_EQ(team_status(&h.c, &s), SL_OK);
    CHECK(s.torn_count == 0 && !s.successors);
    hand_over_as_well(&h);
    CHECK_EQ(team_status(&h.c, &s), SL_OK);
    CHECK(s.torn_count == 1 && strcmp(s.torn[0], "t1") == 0);
    team_end(&h.c);
}

/* ---- killed ---- */

struct attempt {
    struct heirs *h;
    const char *who;
    sl_rc (*run)(struct heirs *h, const struct sl_os *os, const char *who);
    uint64_t at;
};

static void dying(void *who)
{
    static struct world_os os;
    struct attempt *a = who;

    (void)world_os_start(&os);
    os.dies_at = a->at;
    sl_rc rc = a->run(a->h, &os.fault.os, a->who);
    CHECK(rc == SL_OK || rc == SL_E_RETRY); /* it may have died when all was said */
}

/* Run it, dying at ever later calls, until it comes to its end. */
static void dies_and_goes_on(struct heirs *h, const char *who,
                             sl_rc (*run)(struct heirs *h, const struct sl_os *os, const char *who))
{
    unsigned deaths = 0;

    for (uint64_t at = 3;; at += STRIDE) {
        struct attempt a = { h, who, run, at };
        int ended = world_apart(dying, &a);
        CHECK(ended == WORLD_KILLED || ended == 0);
        if (ended != WORLD_KILLED)
            break;
        deaths++;
    }
    CHECK(deaths > 2);
}

static sl_rc accept_one(struct heirs *h, const struct sl_os *os, const char *who)
{
    return team_accept(&h->c, os, who);
}

/* DEAL-2: each run deals, accepts and hands over the same as the one before that died. */
static void runs__that_die_between_two_entries_are_run_again(void)
{
    struct sl_motion_shown line;
    struct sl_accepted got = { 0 };
    struct heirs h;

    ordered(&h);
    dies_and_goes_on(&h, "t1", approve);
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        CHECK_EQ(invite(&h, team_trustee(i)), SL_OK);
    dies_and_goes_on(&h, "t4", accept_one);
    CHECK_EQ(team_verify(&h.c, NULL, "t4"), SL_E_RETRY);
    CHECK_EQ(team_accept(&h.c, NULL, "t5"), SL_OK);
    CHECK_EQ(team_accept(&h.c, NULL, "t6"), SL_OK);
    dies_and_goes_on(&h, "t1", approve);
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    CHECK_EQ(order_them(&h, NULL, &line), SL_OK);
    CHECK_EQ(team_verify(&h.c, NULL, "t4"), SL_OK);
    CHECK_EQ(claim(&h, NULL, "t4", &got), SL_OK); /* the same again, at any time */
    team_end(&h.c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(heirs__open_what_was_sealed_to_those_before_them),
        CASE(trustee__who_wants_another_maker_is_told_before_both_yeses),
        CASE(old_trustees__do_one_thing_after_the_other),
        CASE(heirs__hand_on_in_their_turn_and_keep_no_key),
        CASE(dealer__who_cheats_one_is_named_and_nothing_is_accepted),
        CASE(status__names_who_handed_over_to_two),
        CASE(runs__that_die_between_two_entries_are_run_again),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
