/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One stolen key can neither block nor undo a change of trustees or of the administrator (P3).
 * The stories end in a home that was just restored from the recovery phrase.
 * The short form leaves the floods to tests/journal/test_succession_histories.c.
 */
#include "journal/load.h"

/* The true limit takes 8 GiB of entries to reach. */
#undef SL_AUTHOR_SESSIONS_MAX
#define SL_AUTHOR_SESSIONS_MAX 32u
#include "journal/flood_limit.c" /* NOLINT(bugprone-suspicious-include) */

#include "api/new_trustees.h"
#include "api/recovery_phrase.h"
#include "base/hex.h"
#include "journal/forger.h"
#include "journal/succession.h"
#include "members/revoke.h"
#include "quorum/reshare.h"
#include "sample.h"

#define BACK  "back" /* the editor's new home */
#define THIEF "ed"   /* a member whose home is seized */

/* ---- the thief ---- */

struct thief { /* with the keys of one home */
    struct inside in;
    struct writer writer;
    struct sl_sign_key *key;
    struct sl_journal *j;
};

static void seize(struct thief *t, struct team *c, const char *who)
{
    *t = (struct thief){ 0 };
    inside_enter(&t->in, c, who);
    t->writer.vault = t->in.o.vault;
    t->key = &t->in.o.vault->sign_key;
    t->j = writer_read(&t->writer, false);
}

static void thief_end(struct thief *t)
{
    sl_journal_free(t->j);
    inside_leave(&t->in);
}

/* Copies of the shares and keys of t1 to t`count`, as a backup has them. */
static void back_up(struct team *c, unsigned count, struct trustees *ret)
{
    *ret = (struct trustees){ 0 };
    for (unsigned i = 0; i < count; i++) {
        struct inside in;
        inside_enter(&in, c, team_trustee(i + 1));
        ret->quorum = in.quorum;
        inside_must(&in, sl_quorum_load_own_share(&in.o, &ret->shares[i], &in.err), "share");
        CHECK_EQ(
            sl_secret_copy(sl_secret_expose(in.o.vault->sign_key.bytes), &ret->keys[i].bytes, NULL),
            SL_OK);
        inside_leave(&in);
    }
}

/* The first motion of the journal, and the block that somebody accepted. */
static void find_motion(const struct thief *t, struct sl_motion_text *ret, struct sl_quorum *block)
{
    for (size_t i = 0; i < t->j->control.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_journal_entry *e = &t->j->control.at[i];
        struct sl_vote y;
        CHECK_EQ(sl_journal_read_journal_body(t->j, e, &care, NULL), SL_OK);
        if (e->kind == SL_ENTRY_MOTION)
            CHECK_EQ(sl_motion_text_read(sl_buf_view(&care), ret, NULL), SL_OK);
        if (e->kind == SL_ENTRY_VOTE &&
            sl_vote_read(sl_buf_view(&care), t->writer.vault->production, &y, NULL) == SL_OK &&
            y.is_for_block)
            *block = y.block;
    }
}

static void forge_revocation(struct thief *t, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_FREE(session_writer) *w = writer_author(&t->writer, t->key);
    static struct sl_revocation_body d;

    memcpy(d.key, key, sizeof d.key);
    CHECK_EQ(sl_revocation_body_write(&d, &body, NULL), SL_OK);
    forge(&t->writer, w, SL_ENTRY_REVOKED, sl_buf_view(&body), WRITER_ALL);
}

/* ---- everybody else ---- */

static void let_in(struct team *c, const char *by, const char *who)
{
    struct sl_invited got;

    team_must(c, team_person(c, NULL, who), "a person");
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_invite job = { .at = world_at(&c->w, by),
                                   .contact = team_paper(c, who, "card") };
    CHECK_EQ(world_finish(&c->w, sl, sl_invite_person(sl, &job, &got, &c->w.err)), SL_OK);
    CHECK_EQ(team_accept(c, NULL, who), SL_OK);
}

static void revoke_member(struct team *c, const char *who)
{
    struct thief maker, member;
    struct sl_revoke_args args = { .keys.count = 1 };
    struct sl_revoke_result got;

    seize(&member, c, who);
    sl_sign_get_public_key(member.key, args.keys.at[0]);
    thief_end(&member);
    seize(&maker, c, "maker");
    CHECK_EQ(sl_revoke_keys(maker.in.sl, &maker.in.o, maker.j, &args, &got, NULL), SL_OK);
    thief_end(&maker);
}

static void leave_way_back(struct team *c)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, TEAM_EDITOR);
    struct sl_recovery_record_stored left;

    CHECK_EQ(world_finish(&c->w, sl, sl_store_recovery_record(sl, &at, &left, &c->w.err)), SL_OK);
}

/* The editor is back in the home BACK, with nothing but the recovery phrase and one keeper. */
static void restore_editor(struct team *c)
{
    const struct sl_phrase words = words_of(c, TEAM_EDITOR);
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_person_restore job = { .at = world_at(&c->w, BACK),
                                     .phrase = { .fd = pipe_of(said(&words, 0, "")) },
                                     .keeper = world_keeper(&c->w, 1) };
    struct sl_person_restored come;

    CHECK_EQ(world_finish(&c->w, sl, sl_person_restore(sl, &job, &come, &c->w.err)), SL_OK);
    (void)close(job.phrase.fd);
}

static void ask_and_answer(struct team *c, const char *one, const char *other)
{
    const struct sl_unlock ask = { .reason = "the cut", .expires_days = 30 };

    CHECK_EQ(team_open_as(c, NULL, BACK, &ask, NULL), SL_OK);
    CHECK_EQ(team_answer(c, NULL, one, true), SL_OK);
    CHECK_EQ(team_answer(c, NULL, other, true), SL_OK);
}

static bool is_open(struct team *c)
{
    struct sl_unlock_result o = { 0 };

    return team_open_as(c, NULL, BACK, &(struct sl_unlock){ 0 }, &o) == SL_OK && o.unlocked;
}

static void new_trustees_open_the_film(struct team *c)
{
    restore_editor(c);
    ask_and_answer(c, "t5", "t6");
    CHECK(is_open(c));
}

/* A member is in the film, and t4, t5 and t6 have accepted their shares. */
static void begin(struct heirs *h)
{
    accepted(h);
    leave_way_back(&h->c);
    let_in(&h->c, "maker", THIEF);
}

static void hand_over_and_wipe(struct heirs *h, const char *one, const char *other)
{
    CHECK_EQ(approve(h, NULL, one), SL_OK);
    CHECK_EQ(approve(h, NULL, other), SL_OK);
    for (unsigned i = 1; i <= 3; i++) {
        CHECK_EQ(approve(h, NULL, team_trustee(i)), SL_OK);
        CHECK(world_said(&h->c.w, "your share was erased here"));
    }
}

struct seen { /* in the list of motions */
    unsigned listed, held;
};

static sl_rc note_line(void *who, const struct sl_motion_shown *line, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    s->listed++;
    s->held += line->holds ? 1 : 0;
    return SL_OK;
}

static sl_rc list(struct team *c, const char *who, struct seen *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, who);

    *ret = (struct seen){ 0 };
    return world_finish(&c->w, sl, sl_list_motions(sl, &at, note_line, ret, &c->w.err));
}

static sl_rc propose(struct team *c, const char *by, const char *who, struct sl_motion_shown *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_propose_admin job = { .at = world_at(&c->w, by),
                                          .contact = team_paper(c, who, "card") };

    return world_finish(&c->w, sl, sl_propose_admin(sl, &job, ret, &c->w.err));
}

static sl_rc say_yes(struct team *c, const char *who, const char *id)
{
    return team_answer_as(c, NULL, who, &(struct sl_answer_job){ .id = id, .yes = true });
}

static sl_rc say_yes_to(struct team *c, const char *who, const uint8_t hash[SL_SHA256_BYTES])
{
    char id[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";

    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, id);
    return say_yes(c, who, id);
}

/* Returns how many makers ended. */
static unsigned settle(struct team *c, const char *who)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_settle_former_admins job = { .at = world_at(&c->w, who) };
    struct sl_settled got = { 0 };

    CHECK_EQ(world_finish(&c->w, sl, sl_settle_former_admins(sl, &job, &got, &c->w.err)), SL_OK);
    return got.admins;
}

/* ---- tables that one key could fill ---- */

/* AUTH-1, AUTH-2: before the true motion, and after it. */
static void blocks__that_nobody_approved_stop_no_handover(void)
{
    struct trustees now = { 0 };
    struct thief t;
    struct heirs h;

    dealt(&h);
    leave_way_back(&h.c);
    let_in(&h.c, "maker", THIEF);
    revoke_member(&h.c, THIEF);
    seize(&t, &h.c, THIEF);
    now.quorum = t.in.quorum;
    flood_blocks(&t.writer, t.key, &now, false);
    thief_end(&t);
    for (unsigned i = NEW_FIRST; i <= NEW_LAST; i++)
        CHECK_EQ(team_accept(&h.c, NULL, team_trustee(i)), SL_OK);
    hand_over_and_wipe(&h, "t1", "t2");
    new_trustees_open_the_film(&h.c);
    team_end(&h.c);
}

/* AUTH-4. The keeper that is read first has lost the true entries, and has the floods. */
static void floods__of_the_proposer_and_of_a_trustee_undo_no_handover(void)
{
    struct trustees old;
    struct thief t;
    struct heirs h;

    for (unsigned row = 0; row < 2; row++) {
        begin(&h);
        back_up(&h.c, 1, &old);
        hand_over_and_wipe(&h, "t1", "t2");
        seize(&t, &h.c, TEAM_EDITOR);
        for (size_t i = 0; i < t.j->control.count; i++)
            if (t.j->control.at[i].kind == (row == 0 ? SL_ENTRY_MOTION : SL_ENTRY_VOTE))
                lose_at_first(&t.writer, t.j, &t.j->control.at[i]);
        if (row == 0)
            flood_motions(&t.writer, t.key, &old, 0, FORGED_MOTIONS);
        else
            flood_approvals(&t.writer, &old, FORGED_MOTIONS);
        thief_end(&t);
        new_trustees_open_the_film(&h.c);
        trustees_clear(&old);
        team_end(&h.c);
    }
}

/* AUTH-5: motions for strangers, and for the true maker instead of strangers. */
static void backups__of_replaced_trustees_stop_no_motion(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    static struct sl_motion_text motion;
    uint8_t stranger[SL_SIGN_PUBLIC_BYTES];
    struct sl_motion_shown line;
    struct trustees old;
    struct seen seen;
    struct thief t;
    struct heirs h;

    begin(&h);
    back_up(&h.c, 2, &old);
    hand_over_and_wipe(&h, "t1", "t2");
    seize(&t, &h.c, THIEF);
    flood_motions(&t.writer, &old.keys[0], &old, 2, 2 * SL_MOTIONS_MAX + 1);
    CHECK(list(&h.c, "t4", &seen) == SL_OK && seen.listed == 1);
    SL_AUTO_FREE(session_writer) *w = writer_author(&t.writer, &old.keys[0]);
    for (unsigned i = 0; i <= SL_MOTIONS_MAX; i++) {
        sl_random_bytes(stranger, sizeof stranger);
        maker_motion(&old.quorum, t.writer.vault->admin, stranger, &motion, &text);
        forge(&t.writer, w, SL_ENTRY_MOTION, sl_buf_view(&text), 1);
        forge_approval(&t.writer, w, &old, 1, motion.hash, NULL);
        forge_approval(&t.writer, w, &old, 2, motion.hash, NULL);
    }
    thief_end(&t);
    CHECK_EQ(propose(&h.c, "t4", TEAM_EDITOR, &line), SL_E_RETRY);
    CHECK(say_yes(&h.c, "t4", line.id) == SL_OK && say_yes(&h.c, "t5", line.id) == SL_OK);
    new_trustees_open_the_film(&h.c);
    CHECK_EQ(settle(&h.c, BACK), 1);
    trustees_clear(&old);
    team_end(&h.c);
}

static int long_ago(void *self, struct timespec *ret)
{
    (void)self;
    *ret = (struct timespec){ .tv_sec = 1000 };
    return 0;
}

/* AUTH-5. Nobody has cited the answer of t1 when the thief backdates sessions in its name. */
static void sessions__that_are_backdated_displace_no_answer(void)
{
    struct sl_os backdated = *sl_os_real();
    struct thief t;
    struct team c;

    team_whole(&c, 2, 3);
    leave_way_back(&c);
    restore_editor(&c);
    ask_and_answer(&c, "t2", "t1");
    seize(&t, &c, "t1");
    backdated.clock = long_ago;
    for (unsigned i = 0; i <= 2 * SL_AUTHOR_SESSIONS_MAX; i++) {
        SL_AUTO_FREE(session_writer) *w = writer_author(&t.writer, t.key);
        w->os = &backdated;
        writer_opened(&t.writer, w, WRITER_ALL);
    }
    thief_end(&t);
    CHECK(is_open(&c));
    CHECK(world_said(&c.w, "ignored"));
    team_end(&c);
}

/* AUTH-5 */
static void overflow__is_refused_by_a_trustee_and_fails_a_reader(void)
{
    struct sl_motion_shown line;
    struct trustees now;
    struct seen seen;
    struct thief t;
    struct team c;

    team_whole(&c, 2, 3);
    back_up(&c, 2, &now);
    seize(&t, &c, TEAM_EDITOR);
    flood_motions(&t.writer, t.key, &now, 2, SL_ADMINS_MAX - 1);
    CHECK(list(&c, "t3", &seen) == SL_OK && seen.held == SL_ADMINS_MAX - 1);
    CHECK_EQ(propose(&c, "t3", TEAM_EDITOR, &line), SL_E_RETRY);
    CHECK_EQ(say_yes(&c, "t3", line.id), SL_E_REFUSED);
    CHECK(world_said(&c.w, "this motion could exceed that"));
    flood_motions(&t.writer, t.key, &now, 2, 1);
    CHECK_EQ(list(&c, "t3", &seen), SL_E_BROKEN);
    CHECK(seen.listed == 0 && world_said(&c.w, "cannot determine who is in charge"));
    thief_end(&t);
    trustees_clear(&now);
    team_end(&c);
}

/* ---- who may propose ---- */

/* AUTH-6 */
static void motion__of_a_revoked_or_replaced_key_is_not_put_to_the_trustees(void)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    static struct sl_motion_text motion;
    struct sl_motion_shown line;
    struct trustees old;
    struct seen seen;
    struct thief t;
    struct heirs h;

    begin(&h);
    back_up(&h.c, 1, &old);
    hand_over_and_wipe(&h, "t1", "t2");
    revoke_member(&h.c, THIEF);
    seize(&t, &h.c, THIEF);
    for (unsigned i = 0; i < 2; i++) {
        SL_AUTO_FREE(session_writer) *w = writer_author(&t.writer, i == 0 ? t.key : &old.keys[0]);
        struct sl_quorum now = t.in.quorum;
        now.epoch = 1;
        maker_motion(&now, NULL, t.writer.vault->admin, &motion, &text);
        forge(&t.writer, w, SL_ENTRY_MOTION, sl_buf_view(&text), WRITER_ALL);
        forge_approval(&t.writer, w, &old, 1, motion.hash, NULL);
        CHECK_EQ(say_yes_to(&h.c, "t4", motion.hash), SL_E_MISSING);
    }
    thief_end(&t);
    restore_editor(&h.c);
    CHECK(list(&h.c, BACK, &seen) == SL_OK && seen.listed == 1 && seen.held == 1);
    CHECK_EQ(propose(&h.c, "t1", TEAM_EDITOR, &line), SL_E_REFUSED);
    trustees_clear(&old);
    team_end(&h.c);
}

/* AUTH-6: it was written before the key was revoked, by its owner or by the thief. */
static void motion__whose_proposer_was_revoked_since_comes_with_a_warning(void)
{
    struct sl_motion_shown line;
    struct team c;

    team_whole(&c, 2, 3);
    let_in(&c, "maker", THIEF);
    CHECK_EQ(propose(&c, THIEF, TEAM_EDITOR, &line), SL_E_RETRY);
    revoke_member(&c, THIEF);
    CHECK_EQ(say_yes(&c, "t1", line.id), SL_OK);
    CHECK(world_said(&c.w, "may come from a thief"));
    CHECK_EQ(propose(&c, "t2", TEAM_EDITOR, &line), SL_E_RETRY); /* the same, from a good key */
    CHECK_EQ(say_yes(&c, "t2", line.id), SL_OK);
    CHECK(strstr(c.w.heard, "thief") == NULL);
    CHECK_EQ(settle(&c, TEAM_EDITOR), 1);
    team_end(&c);
}

/* AUTH-8: the thief revokes the successor, a trustee, and the stolen key itself. */
static void administrator__cannot_prevent_being_replaced(void)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct sl_motion_shown line;
    struct thief t;
    struct team c;

    team_whole(&c, 2, 3);
    leave_way_back(&c);
    CHECK_EQ(propose(&c, "t1", TEAM_EDITOR, &line), SL_E_RETRY);
    seize(&t, &c, "maker");
    CHECK(sl_hex_decode(sl_view_of(line.key), key, sizeof key));
    forge_revocation(&t, key);
    forge_revocation(&t, t.in.quorum.keys[0]);
    forge_revocation(&t, t.writer.vault->admin);
    thief_end(&t);
    CHECK_EQ(say_yes(&c, "t1", line.id), SL_OK);
    CHECK(world_said(&c.w, "was revoked"));
    CHECK_EQ(say_yes(&c, "t2", line.id), SL_OK);
    restore_editor(&c);
    CHECK_EQ(settle(&c, BACK), 1);
    let_in(&c, BACK, THIEF);
    team_end(&c);
}

/* ---- a trustee who cheats during the handover ---- */

/* AUTH-2. t2 has handed over, and never does so again, when t1 spoils its dealing. */
static void dealer__who_deals_again_stops_no_handover_that_has_begun(void)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_RESHARE_DEALING_BYTES_MAX);
    static struct sl_motion_text motion;
    struct sl_accepted got = { 0 };
    struct sl_quorum block;
    struct sl_reshare_dealing read;
    struct trustees old;
    struct thief t;
    struct heirs h;

    begin(&h);
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    back_up(&h.c, 1, &old);
    seize(&t, &h.c, "t1");
    find_motion(&t, &motion, &block);
    CHECK_EQ(sl_reshare_split_share_into_dealing(&motion, &old.quorum, &old.shares[0], &body, NULL),
             SL_OK);
    CHECK_EQ(sl_reshare_dealing_read(sl_buf_view(&body), &read, NULL), SL_OK);
    memcpy(body.at + (read.commitments.at - body.at) + SL_POINT_BYTES, block.commitments[1].bytes,
           SL_POINT_BYTES);
    SL_AUTO_FREE(session_writer) *w = writer_author(&t.writer, t.key);
    forge(&t.writer, w, SL_ENTRY_RESHARE, sl_buf_view(&body), WRITER_ALL);
    thief_end(&t);
    CHECK_EQ(approve(&h, NULL, "t3"), SL_OK);
    CHECK_EQ(claim(&h, NULL, "t5", &got), SL_OK);
    new_trustees_open_the_film(&h.c);
    trustees_clear(&old);
    team_end(&h.c);
}

/* AUTH-7. t1 completes the handover at one keeper only, which is lost once shares are wiped. */
static void handover__outlives_the_entry_that_completed_it(void)
{
    static struct sl_motion_text motion;
    struct sl_quorum block;
    struct trustees old;
    struct thief t;
    struct heirs h;

    begin(&h);
    CHECK_EQ(approve(&h, NULL, "t2"), SL_OK);
    back_up(&h.c, 1, &old);
    seize(&t, &h.c, THIEF);
    find_motion(&t, &motion, &block);
    struct sl_sign_key stranger = { 0 };
    SL_AUTO_FREE(session_writer) *w = writer_author(&t.writer, &stranger);
    forge_approval(&t.writer, w, &old, 1, motion.hash, &block);
    CHECK_EQ(approve(&h, NULL, "t3"), SL_OK);
    CHECK(world_said(&h.c.w, "your share was erased here"));
    writer_lose(&t.writer, w, 0, 1);
    thief_end(&t);
    new_trustees_open_the_film(&h.c);
    sl_secret_free(stranger.bytes);
    trustees_clear(&old);
    team_end(&h.c);
}

/* ---- other people's sessions ---- */

/* SESSION-8, SESSION-9: against every motion and approval, and against the own revocation. */
static void sessions__of_others_cannot_be_taken_over(void)
{
    struct sl_motion_shown line;
    struct thief t;
    struct heirs h;

    for (unsigned way = 0; way < 2; way++) {
        begin(&h);
        hand_over_and_wipe(&h, "t1", "t2");
        revoke_member(&h.c, THIEF);
        seize(&t, &h.c, THIEF);
        size_t last = SIZE_MAX;
        for (const struct sl_journal_entry *e = t.j->control.at;
             e < t.j->control.at + t.j->control.count; e++) {
            if (e->kind != SL_ENTRY_VOTE && e->kind != SL_ENTRY_MOTION &&
                e->kind != SL_ENTRY_REVOKED)
                continue;
            for (unsigned i = 0; way == 0 && i < sample_size(8, 2); i++)
                certify_anew(&t.writer, t.j, e, t.key, (uint8_t)i);
            if (way == 1 && e->number == 1 && e->session != last)
                borrow_names(&t.writer, t.j, e, sample_size(16, 4));
            last = e->number == 1 ? e->session : last;
        }
        thief_end(&t);
        new_trustees_open_the_film(&h.c);
        folder_remove(world_path(&h.c.w, THIEF "/productions/film/seen"));
        CHECK_EQ(propose(&h.c, THIEF, TEAM_EDITOR, &line), SL_E_REFUSED);
        team_end(&h.c);
    }
}

/* DEED-9: a member whose sessions share a key can still be revoked, and everybody can write. */
static void member__who_certifies_the_own_session_twice_is_revoked(void)
{
    struct sl_motion_shown line;
    struct thief t;
    struct team c;

    team_whole(&c, 2, 3);
    let_in(&c, "maker", THIEF);
    CHECK_EQ(propose(&c, THIEF, TEAM_EDITOR, &line), SL_E_RETRY);
    seize(&t, &c, THIEF);
    for (size_t i = 0; i < t.j->entry_count; i++)
        if (sl_journal_entry_at(t.j, i).number == 0)
            certify_anew(&t.writer, t.j, COPY(sl_journal_entry_at(t.j, i)), t.key, 1);
    thief_end(&t);
    revoke_member(&c, THIEF);
    CHECK_EQ(say_yes(&c, "t1", line.id), SL_OK);
    CHECK(world_said(&c.w, "may come from a thief"));
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        LONG_CASE(blocks__that_nobody_approved_stop_no_handover),
        LONG_CASE(floods__of_the_proposer_and_of_a_trustee_undo_no_handover),
        LONG_CASE(backups__of_replaced_trustees_stop_no_motion),
        CASE(sessions__that_are_backdated_displace_no_answer),
        CASE(overflow__is_refused_by_a_trustee_and_fails_a_reader),
        CASE(motion__of_a_revoked_or_replaced_key_is_not_put_to_the_trustees),
        CASE(motion__whose_proposer_was_revoked_since_comes_with_a_warning),
        CASE(administrator__cannot_prevent_being_replaced),
        CASE(dealer__who_deals_again_stops_no_handover_that_has_begun),
        CASE(handover__outlives_the_entry_that_completed_it),
        CASE(sessions__of_others_cannot_be_taken_over),
        CASE(member__who_certifies_the_own_session_twice_is_revoked),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
