/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A key taken back: what the maker lists stays believed, everything else of that key does not, and
 * nobody but the holder of that key loses anything. What it wrote afterwards is shown as rolls of
 * its own, and the maker believes one of them without the others.
 */
#include "journal/decisions.h"
#include "journal/sample_authors.h"

/* A kit with two sessions of three entries: one that the maker has seen, one that came later. */
struct scene {
    struct cast c;
    struct sl_session_writer *seen, *later;
    struct sl_session_head heads[4]; /* heads[n]: of the first n entries of the seen session */
};

static void scene_new(struct scene *s)
{
    cast_new(&s->c);
    cast_begin(&s->c);
    s->seen = writer_author(&s->c.writer, &s->c.capture);
    s->later = writer_author(&s->c.writer, &s->c.capture);
    static const uint32_t kinds[] = { SL_ENTRY_OPENED, SL_ENTRY_PART, SL_ENTRY_CLOSED };
    for (size_t i = 0; i < 3; i++) {
        s->heads[i] = cast_head(s->seen);
        cast_writes(&s->c, s->seen, kinds[i]);
        cast_writes(&s->c, s->later, kinds[i]);
    }
    s->heads[3] = cast_head(s->seen);
}

static void scene_end(struct scene *s)
{
    sl_session_writer_free(s->seen);
    sl_session_writer_free(s->later);
    cast_end(&s->c);
}

/* The first `count` entries of the seen session are believed, and no other of the kit's. */
static void believed_are(const struct scene *s, uint64_t count)
{
    SL_AUTO_FREE(journal) *j = writer_read(&s->c.writer, true);

    for (uint64_t i = 0; i < 3; i++) {
        CHECK_EQ(cast_belief(j, s->seen, i), i < count ? SL_TRUST_YES : SL_TRUST_REVOKED);
        CHECK_EQ(cast_belief(j, s->later, i), SL_TRUST_REVOKED);
    }
    CHECK_EQ(j->roll_count, count > 1 ? 1 : 0);
    CHECK_EQ(j->untrusted, 6 - count);
    CHECK_EQ(j->missing, 0);
    CHECK_EQ(j->convicted, 0);
    CHECK(cast_session(j, s->seen)->revoked && cast_session(j, s->seen)->trusted_below == count);
}

static void revoked__keeps_what_is_listed_and_nothing_else(void)
{
    for (size_t count = 1; count <= 3; count++) {
        struct scene s;
        scene_new(&s);
        cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[count], 1);
        believed_are(&s, count);
        scene_end(&s);
    }
}

/* DEED-9: several entries add up; the largest number counts. */
static void revoked__adds_up_what_several_entries_list(void)
{
    struct scene s;

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[1], 1);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[2], 1);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, NULL, 0);
    believed_are(&s, 3);
    scene_end(&s);
}

/* DEED-12: what is listed is another session's history than the one we hold; told, not believed. */
static void revoked__believes_nothing_of_another_history(void)
{
    struct scene s;

    scene_new(&s);
    s.heads[2].hash[5] ^= 1;
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[2], 1);
    believed_are(&s, 0);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(j->disagreements, 1);
    CHECK(strstr(j->disagreement_text, "entry 1 by 'set'") != NULL);
    scene_end(&s);
}

/* Whoever finds the kit goes on with it: shown, not believed, and a hole in it is nobody's loss. */
static void revoked__lets_the_finder_of_a_kit_change_nothing(void)
{
    struct scene s;

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    struct sl_session_writer *thief = writer_author(&s.c.writer, &s.c.capture);
    struct sl_session_head head = { .number = 77 };
    memset(head.session, 5, sizeof head.session);
    /* of what does not exist */
    CHECK_EQ(sl_session_writer_set_heads(thief, &head, 1, NULL), SL_OK);
    cast_writes(&s.c, thief, SL_ENTRY_OPENED);
    thief->next_number += 1000;
    cast_writes(&s.c, thief, SL_ENTRY_PART);
    s.seen->previous[0] ^= 1; /* and goes on with what was believed, from another past */
    cast_writes(&s.c, s.seen, SL_ENTRY_OPENED);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(cast_belief(j, thief, 0), SL_TRUST_REVOKED);
    CHECK_EQ(cast_belief(j, thief, 1001), SL_TRUST_REVOKED);
    CHECK_EQ(j->gaps, 0);
    CHECK_EQ(j->missing, 0);
    CHECK_EQ(j->roll_count, 1);
    sl_session_writer_free(thief);
    scene_end(&s);
}

/* What the maker lists exists: if keepers hide it, that is seen. */
static void revoked__is_a_witness_to_what_it_lists(void)
{
    struct scene s;

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    writer_lose(&s.c.writer, s.seen, 2, WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(j->missing, 1);
    CHECK(strstr(j->missing_text,
                 "entry 2 by 'set' is missing, although the administrator saw it") != NULL);
    scene_end(&s);
}

static void revoked__takes_nothing_from_other_authors(void)
{
    struct scene s;

    scene_new(&s);
    struct sl_session_writer *member = writer_author(&s.c.writer, &s.c.member);
    cast_writes(&s.c, member, SL_ENTRY_OPENED);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, NULL, 0);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(cast_belief(j, member, 0), SL_TRUST_YES);
    CHECK(!cast_session(j, member)->revoked);
    sl_session_writer_free(member);
    scene_end(&s);
}

/* DEED-11: nobody takes the voice of a trustee, nor the maker's own. */
static void revoked__cannot_be_a_trustee_or_the_maker(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *trustee = writer_author(&c.writer, &c.trustees[0]);
    writer_names_author(&c.writer, c.writer.maker, &c.trustees[0], SL_ROLE_MEMBER);
    cast_takes_back(&c, c.writer.maker, &c.trustees[0], NULL, 0);
    cast_takes_back(&c, c.writer.maker, &c.writer.vault->sign_key, NULL, 0);
    cast_writes(&c, trustee, SL_ENTRY_ANSWER);
    writer_names_author(&c.writer, c.writer.maker, &c.stranger, SL_ROLE_MEMBER);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(cast_belief(j, trustee, 0), SL_TRUST_YES);
    CHECK_EQ(j->untrusted, 0);
    CHECK(!cast_session(j, c.writer.maker)->revoked);
    sl_session_writer_free(trustee);
    cast_end(&c);
}

/* ---- rolls that it wrote afterwards ---- */

static void takes_all_back(struct scene *s)
{
    cast_takes_back(&s->c, s->c.writer.maker, &s->c.capture, NULL, 0);
}

/* What status would name: the maker's word for the roll that ends in this session. */
static void believes(struct scene *s, const struct sl_session_writer *w)
{
    static struct sl_revocation_body deed;
    SL_AUTO_FREE(journal) *j = writer_read(&s->c.writer, true);
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    CHECK_EQ(sl_journal_list_sessions_to_trust(j, cast_entry(j, w, 1), &deed, NULL), SL_OK);
    CHECK_EQ(deed.count, 1);
    CHECK_EQ(sl_trusted_body_write(&deed, &body, NULL), SL_OK);
    writer_care(&s->c.writer, s->c.writer.maker, SL_ENTRY_TRUSTED, sl_buf_view(&body), WRITER_ALL);
}

static void revoked__rolls_are_shown_apart(void)
{
    struct scene s;

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK(j->roll_count == 1 && j->revoked_count == 1);
    CHECK(strcmp(sl_journal_roll_at(j, 0).name, "A001") == 0 && !sl_journal_roll_at(j, 0).revoked);
    CHECK(strcmp(sl_journal_roll_at(j, sl_journal_trusted_roll_count(j)).name, "A001~2") == 0 &&
          sl_journal_roll_at(j, sl_journal_trusted_roll_count(j)).revoked);
    CHECK(sl_journal_roll_at(j, sl_journal_trusted_roll_count(j)).complete &&
          sl_journal_roll_at(j, sl_journal_trusted_roll_count(j)).part_count == 1);
    CHECK(sl_journal_roll_part(j, COPY(sl_journal_roll_at(j, 1)), 0).session ==
          cast_session(j, s.later)->index);
    scene_end(&s);
}

/* A thief's clock says 1980: the roll that was there keeps its name. */
static void revoked__roll_takes_no_other_ones_name(void)
{
    struct scene s;

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    struct sl_session_writer *member = writer_author(&s.c.writer, &s.c.member);
    cast_writes(&s.c, member, SL_ENTRY_OPENED);
    cast_writes(&s.c, member, SL_ENTRY_PART); /* the last of three to be written */
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK(j->roll_count == 2 && j->revoked_count == 1);
    CHECK(strcmp(sl_journal_roll_at(j, sl_journal_trusted_roll_count(j)).name, "A001~3") == 0);
    sl_session_writer_free(member);
    scene_end(&s);
}

/* In a locker that is not open care knows a roll by its sessions: a thief who claims to go on with
 * one, from its very beginning, hides nothing of it. */
static void revoked__session_hides_no_shut_roll(void)
{
    struct scene s;
    struct sl_session_start_body opened = { .role = SL_ROLE_CAPTURE, .resumes = true };
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);

    scene_new(&s);
    cast_takes_back(&s.c, s.c.writer.maker, &s.c.capture, &s.heads[3], 1);
    struct sl_session_writer *thief = writer_author(&s.c.writer, &s.c.capture);
    memcpy(opened.resumed_session, s.seen->session.session, sizeof opened.resumed_session);
    CHECK_EQ(sl_session_start_body_write(&opened, &body, NULL), SL_OK);
    writer_care(&s.c.writer, thief, SL_ENTRY_OPENED, sl_buf_view(&body), WRITER_ALL);
    cast_writes(&s.c, thief, SL_ENTRY_PART);
    for (size_t i = 0; i < s.c.writer.vault->locker_count; i++) {
        sl_age_identity_free(s.c.writer.vault->locker_identities[i]);
        s.c.writer.vault->locker_identities[i] = NULL;
    }
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK(j->roll_count == 0 && j->locked_count == 1 && j->revoked_count == 2);
    CHECK_EQ(j->locked_count > 0 ? sl_journal_roll_at(j, j->roll_count).part_count : 0, 1);
    sl_session_writer_free(thief);
    scene_end(&s);
}

/* DEED-17 */
static void believed__is_one_roll_and_no_other(void)
{
    struct scene s;

    scene_new(&s);
    takes_all_back(&s);
    believes(&s, s.later);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    for (uint64_t i = 0; i < 3; i++) {
        CHECK_EQ(cast_belief(j, s.later, i), SL_TRUST_YES);
        CHECK_EQ(cast_belief(j, s.seen, i), SL_TRUST_REVOKED);
    }
    CHECK(j->roll_count == 1 && j->revoked_count == 1);
    scene_end(&s);
}

static void decides(struct scene *s, struct sl_session_writer *by, enum sl_decision decision)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_decision_body d = { .decision = (uint16_t)decision };

    CHECK_EQ(sl_decision_write(&d, &body, NULL), SL_OK);
    writer_care(&s->c.writer, by, SL_ENTRY_DECISION, sl_buf_view(&body), WRITER_ALL);
}

/* DEED-31, DEED-33 */
static void unknown_key__has_one_roll_trusted_and_the_rest_rejected(void)
{
    struct sl_session_writer *rolls[2];
    struct scene s;

    scene_new(&s);
    for (size_t i = 0; i < 2; i++) {
        rolls[i] = writer_author(&s.c.writer, &s.c.stranger);
        cast_writes(&s.c, rolls[i], SL_ENTRY_OPENED);
        cast_writes(&s.c, rolls[i], SL_ENTRY_PART);
    }
    believes(&s, rolls[0]);
    cast_writes(&s.c, rolls[0], SL_ENTRY_PART);
    for (int by_administrator = 0; by_administrator < 2; by_administrator++) {
        decides(&s, by_administrator ? s.c.writer.maker : rolls[1], SL_DECISION_REJECT_UNKNOWN);
        SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
        CHECK_EQ(cast_belief(j, rolls[0], 1), SL_TRUST_YES);
        CHECK_EQ(cast_belief(j, rolls[0], 2), SL_TRUST_REVOKED);
        CHECK_EQ(cast_belief(j, rolls[1], 1), SL_TRUST_UNKNOWN_AUTHOR);
        CHECK_EQ((int)cast_entry(j, rolls[1], 1)->decision,
                 by_administrator ? SL_REJECTED : SL_UNDECIDED);
    }
    sl_session_writer_free(rolls[0]);
    sl_session_writer_free(rolls[1]);
    scene_end(&s);
}

/* Whoever has the kit, and even the session's own key, adds nothing to what is believed. */
static void believed__is_nothing_that_comes_later(void)
{
    struct scene s;

    scene_new(&s);
    takes_all_back(&s);
    believes(&s, s.later);
    cast_writes(&s.c, s.later, SL_ENTRY_PART);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(cast_belief(j, s.later, 2), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, s.later, 3), SL_TRUST_REVOKED);
    CHECK(j->roll_count == 1 && j->revoked_count == 2);
    scene_end(&s);
}

/* DEED-17: it takes nothing back. */
static void believed__of_a_key_in_use_changes_nothing(void)
{
    struct scene s;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    scene_new(&s);
    CHECK_EQ(cast_believed(&s.c.capture, &s.heads[1], 1, &body), SL_OK);
    writer_care(&s.c.writer, s.c.writer.maker, SL_ENTRY_TRUSTED, sl_buf_view(&body), WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(cast_belief(j, s.seen, 2), SL_TRUST_YES);
    CHECK(!cast_session(j, s.seen)->revoked && j->untrusted == 0 && j->revoked_count == 0);
    scene_end(&s);
}

/* Only the maker's word counts: the kit's own holder believes himself in vain. */
static void believed__is_nothing_by_anybody_elses_word(void)
{
    struct scene s;
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);

    scene_new(&s);
    takes_all_back(&s);
    struct sl_session_writer *member = writer_author(&s.c.writer, &s.c.member);
    CHECK_EQ(cast_believed(&s.c.capture, &s.heads[3], 1, &body), SL_OK);
    writer_care(&s.c.writer, member, SL_ENTRY_TRUSTED, sl_buf_view(&body), WRITER_ALL);
    SL_AUTO_FREE(journal) *j = writer_read(&s.c.writer, true);
    CHECK_EQ(cast_belief(j, member, 0), SL_TRUST_NOT_ALLOWED);
    CHECK_EQ(cast_belief(j, s.seen, 1), SL_TRUST_REVOKED);
    sl_session_writer_free(member);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(revoked__keeps_what_is_listed_and_nothing_else),
        CASE(unknown_key__has_one_roll_trusted_and_the_rest_rejected),
        CASE(revoked__adds_up_what_several_entries_list),
        CASE(revoked__believes_nothing_of_another_history),
        CASE(revoked__lets_the_finder_of_a_kit_change_nothing),
        CASE(revoked__is_a_witness_to_what_it_lists),
        CASE(revoked__takes_nothing_from_other_authors),
        CASE(revoked__cannot_be_a_trustee_or_the_maker),
        CASE(revoked__rolls_are_shown_apart),
        CASE(revoked__roll_takes_no_other_ones_name),
        CASE(revoked__session_hides_no_shut_roll),
        CASE(believed__is_one_roll_and_no_other),
        CASE(believed__is_nothing_that_comes_later),
        CASE(believed__of_a_key_in_use_changes_nothing),
        CASE(believed__is_nothing_by_anybody_elses_word),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
