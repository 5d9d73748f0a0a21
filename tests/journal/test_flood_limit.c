/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whoever seized a kit floods the journal: what is honest stays, what is too much is counted. And
 * a production of many years has as many sessions as any flood.
 */
#include "journal/flood.h"
#include "journal/untrusted_work.h"

#define OVER  20u
#define FIRST 1u /* keepers */
#define OTHER 2u

/* A roll of the kit's, and its session. */
static struct sl_session_writer *shoot(struct cast *c)
{
    struct sl_session_writer *w = writer_author(&c->writer, &c->capture);

    cast_writes(c, w, SL_ENTRY_OPENED);
    cast_writes(c, w, SL_ENTRY_PART);
    return w;
}

static void all_is_honest(const struct sl_journal *j)
{
    CHECK_EQ(j->missing, 0);
    CHECK_EQ(j->convicted, 0);
    for (size_t i = 0; i < j->keeper_count; i++) {
        CHECK_EQ(j->keepers[i].lied, 0);
        CHECK_EQ(j->keepers[i].missing, 0);
        CHECK_EQ(j->keepers[i].unrecognised, 0);
    }
}

static void limit__a_flood_under_drawn_keys_is_counted_and_left_out(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *w = shoot(&c);
    flood(&c, NULL, SL_UNTRUSTED_SESSIONS_MAX + OVER, FIRST, NULL);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
    all_is_honest(j);
    CHECK_EQ(j->roll_count, 1);
    CHECK_EQ(j->dropped_sessions, OVER);
    CHECK_EQ(j->dropped_entries, OVER);
    CHECK_EQ(j->untrusted, SL_UNTRUSTED_SESSIONS_MAX + OVER);
    CHECK_EQ(j->entry_count, 3 + 2 + SL_UNTRUSTED_SESSIONS_MAX);
    CHECK(strcmp(j->flood_author, "unauthorised keys") == 0);
    CHECK_EQ(cast_belief(j, w, 1), SL_TRUST_YES);
    for (size_t i = 0; i < j->entry_count; i++) { /* each is still found where it lies */
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        struct sl_object name;
        struct sl_view bytes;
        CHECK_EQ(sl_journal_fetch_from_keeper(j, 1, &e, &j->buffers, &name, &bytes, NULL),
                 (e.held_by & OTHER) != 0 ? SL_OK : SL_E_MISSING);
    }
    sl_session_writer_free(w);
    cast_end(&c);
}

/* Of a key that was taken back, and whose list was empty, this stays: what a member has seen, and
 * what the flood did not send to every keeper. */
static void limit__a_flood_pushes_out_nothing_that_others_have_seen(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *listed = shoot(&c), *held = shoot(&c), *seen = NULL;
    struct sl_session_head kept = cast_head(listed), head = { .number = 0 };
    flood(&c, &c.capture, SL_UNTRUSTED_SESSIONS_MAX + OVER, FIRST, NULL);
    seen = writer_author(&c.writer, &c.capture);
    writer_opened(&c.writer, seen, OTHER); /* the last of all, and at one keeper */
    memcpy(head.session, seen->session.session, sizeof head.session);
    memcpy(head.hash, seen->previous, sizeof head.hash);
    struct sl_session_writer *member = writer_author(&c.writer, &c.member);
    CHECK_EQ(sl_session_writer_set_heads(member, &head, 1, NULL), SL_OK);
    cast_writes(&c, member, SL_ENTRY_OPENED);
    cast_takes_back(&c, c.writer.maker, &c.capture, &kept, 1);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, true);
    CHECK_EQ(j->missing, 0);
    CHECK_EQ(j->roll_count, 1);
    CHECK_EQ(cast_belief(j, listed, 1), SL_TRUST_YES);
    CHECK_EQ(cast_belief(j, held, 1), SL_TRUST_REVOKED);
    CHECK_EQ(cast_belief(j, seen, 0), SL_TRUST_REVOKED);
    CHECK_EQ(j->dropped_sessions, OVER + 2); /* for the two that were kept before it */
    CHECK(strcmp(j->flood_author, "'set'") == 0);
    sl_session_writer_free(listed);
    sl_session_writer_free(held);
    sl_session_writer_free(seen);
    sl_session_writer_free(member);
    cast_end(&c);
}

static void decide(struct cast *c, enum sl_decision decision, const uint8_t *entry)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_decision_body d = { .decision = (uint16_t)decision };

    sl_sign_get_public_key(&c->capture, d.key);
    memcpy(d.entry, entry, sizeof d.entry);
    CHECK_EQ(sl_decision_write(&d, &body, NULL), SL_OK);
    writer_care(&c->writer, c->writer.maker, SL_ENTRY_DECISION, sl_buf_view(&body), WRITER_ALL);
}

/* ARREST-1: the testimony is at fewer keepers than the flood, and would be the first to go. */
static void limit__a_flood_displaces_no_accepted_or_undecided_work(void)
{
    SL_AUTO_CLEAR(buf) names = { 0 };
    bool omits_undecided = false;
    struct sl_table order;
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    flood(&c, &c.capture, SL_UNTRUSTED_SESSIONS_MAX + OVER, FIRST | OTHER, NULL);
    struct sl_session_writer *witness = writer_author(&c.writer, &c.capture),
                             *member = writer_author(&c.writer, &c.member);
    writer_opened(&c.writer, witness, OTHER);
    cast_writes(&c, witness, SL_ENTRY_TESTIMONY);
    writer_lose(&c.writer, witness, 1, FIRST);
    cast_writes(&c, member, SL_ENTRY_OPENED);
    cast_writes(&c, member, SL_ENTRY_TESTIMONY);
    cast_takes_back(&c, c.writer.maker, &c.capture, NULL, 0);
    cast_takes_back(&c, c.writer.maker, &c.member, NULL, 0);
    decide(&c, SL_DECISION_ACCEPT, witness->previous);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
    CHECK_EQ(cast_belief(j, witness, 1), SL_TRUST_REVOKED);
    CHECK_EQ(sl_untrusted_work_list_sessions(j, &order, NULL), SL_OK);
    CHECK_EQ(sl_table_get_number(&order, 0), cast_session(j, witness)->index);
    CHECK_EQ(sl_table_get_number(&order, 1), cast_session(j, member)->index);
    CHECK_EQ(sl_untrusted_work_list_excess_names(j, &names, &omits_undecided, NULL), SL_OK);
    CHECK(omits_undecided && names.len > (size_t)SL_UNTRUSTED_SESSIONS_MAX * SL_NAME_BYTES);
    sl_table_clear(&order);
    sl_session_writer_free(witness);
    sl_session_writer_free(member);
    cast_end(&c);
}

/* ARREST-1 */
static void missing__omits_the_rest_of_a_rejected_session(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    struct sl_session_writer *thief = shoot(&c), *member = writer_author(&c.writer, &c.member);
    struct sl_session_head head = cast_head(thief);
    head.number--;
    CHECK_EQ(sl_session_writer_set_heads(member, &head, 1, NULL), SL_OK);
    cast_writes(&c, member, SL_ENTRY_OPENED);
    cast_takes_back(&c, c.writer.maker, &c.capture, NULL, 0);
    writer_lose(&c.writer, thief, 0, FIRST | OTHER);
    SL_AUTO_FREE(journal) *undecided = writer_read(&c.writer, false);
    CHECK_EQ(undecided->missing, 1);
    decide(&c, SL_DECISION_REJECT, head.hash);
    SL_AUTO_FREE(journal) *rejected = writer_read(&c.writer, false);
    CHECK_EQ(rejected->missing, 0);
    sl_session_writer_free(thief);
    sl_session_writer_free(member);
    cast_end(&c);
}

static unsigned count_maps(void)
{
    FILE *maps = fopen("/proc/self/maps", "re");
    unsigned lines = 0;

    for (int c = 0; maps != NULL && (c = getc(maps)) != EOF;)
        lines += c == '\n' ? 1 : 0;
    CHECK(maps != NULL && fclose(maps) == 0);
    return lines;
}

/* The keeper that is read first has all of the kit's sessions, the other says who that is. Linux
 * grants a process some 65,000 maps. */
static void limit__an_author_who_is_named_last_keeps_everything(void)
{
    struct cast c;

    cast_new(&c);
    cast_begin(&c);
    for (uint64_t i = 0; i < 3; i++)
        writer_lose(&c.writer, c.writer.maker, i, FIRST);
    flood(&c, &c.capture, SL_UNTRUSTED_SESSIONS_MAX + OVER, FIRST, NULL);
    unsigned before = count_maps();
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
    CHECK(count_maps() < before + SL_UNTRUSTED_SESSIONS_MAX / 2);
    CHECK_EQ(j->dropped_sessions, 0);
    CHECK_EQ(j->untrusted, 0);
    CHECK_EQ(j->entry_count, 3 + SL_UNTRUSTED_SESSIONS_MAX + OVER);
    cast_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(limit__a_flood_under_drawn_keys_is_counted_and_left_out),
        CASE(limit__a_flood_pushes_out_nothing_that_others_have_seen),
        CASE(limit__a_flood_displaces_no_accepted_or_undecided_work),
        CASE(missing__omits_the_rest_of_a_rejected_session),
        CASE(limit__an_author_who_is_named_last_keeps_everything),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
