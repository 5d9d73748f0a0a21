/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a trustee said and some keepers only have: it is held against no keeper that may never have
 * been given it, and is carried on. One keeper is a folder, one a server.
 */
#include "journal/sample_authors.h"

#include "fake/server.h"

#define FOLDER 1u /* bits of the two */
#define SERVER 2u

static struct server server;

static void begin(struct cast *c)
{
    cast_new(c);
    CHECK(server_start(&server, (const char *const[]){ "tests/keeper/dav_fake.py", NULL }));
    (void)snprintf(c->writer.vault->keepers[1].url, sizeof c->writer.vault->keepers[1].url,
                   "dav://127.0.0.1:%u/good", server_port(&server));
    cast_begin(c);
}

static void end(struct cast *c)
{
    server_stop(&server);
    cast_end(c);
}

static void speaks(struct cast *c, struct sl_sign_key *who, uint32_t to)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_session_writer *w = writer_author(&c->writer, who);

    writer_opened(&c->writer, w, to);
    CHECK_EQ(cast_body(c, SL_ENTRY_ACCEPTED, &body), SL_OK);
    writer_care(&c->writer, w, SL_ENTRY_ACCEPTED, sl_buf_view(&body), to);
    writer_closed(&c->writer, w, to);
    sl_session_writer_free(w);
}

static void accuses(const struct sl_journal *j, uint64_t folder_lacks, uint64_t folder_behind,
                    uint64_t server_lacks, uint64_t server_behind)
{
    CHECK_EQ(j->keepers[0].missing, folder_lacks);
    CHECK_EQ(j->keepers[0].behind, folder_behind);
    CHECK_EQ(j->keepers[1].missing, server_lacks);
    CHECK_EQ(j->keepers[1].behind, server_behind);
}

static void carry__brings_to_each_what_it_was_never_given(void)
{
    struct cast c;

    begin(&c);
    speaks(&c, &c.trustees[0], FOLDER);
    speaks(&c, &c.trustees[1], SERVER);
    {
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
        accuses(j, 0, 3, 0, 3);
        for (size_t i = 0; i < j->entry_count; i++)
            for (size_t k = 0; k < 2; k++)
                if ((sl_journal_entry_at(j, i).behind >> k & 1) != 0)
                    CHECK_EQ(
                        sl_journal_replicate_entry(
                            j, k, (struct sl_journal_entry[]){ sl_journal_entry_at(j, i) }, NULL),
                        SL_OK);
        accuses(j, 0, 0, 0, 0);
    }
    SL_AUTO_FREE(journal) *again = writer_read(&c.writer, true);
    accuses(again, 0, 0, 0, 0);
    for (size_t i = 0; i < again->entry_count; i++)
        CHECK_EQ(sl_journal_entry_at(again, i).held_by, FOLDER | SERVER);
    end(&c);
}

/* The maker writes everywhere, but a server is refilled instead of being blamed (AWAY-4). A
 * stranger's word was never anybody's to hold. */
static void keeper__that_was_given_an_entry_lacks_it(void)
{
    struct cast c;

    begin(&c);
    writer_opened(&c.writer, c.writer.maker, FOLDER);
    writer_opened(&c.writer, c.writer.maker, SERVER);
    speaks(&c, &c.stranger, FOLDER);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
    accuses(j, 1, 0, 0, 1);
    end(&c);
}

/* A key that was taken back still opens the right to add entries. */
static void carry__is_not_for_what_nobody_believes(void)
{
    struct cast c;

    begin(&c);
    cast_takes_back(&c, c.writer.maker, &c.member, NULL, 0);
    speaks(&c, &c.member, FOLDER);
    SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
    accuses(j, 0, 0, 0, 0);
    end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(carry__brings_to_each_what_it_was_never_given),
        CASE(keeper__that_was_given_an_entry_lacks_it),
        CASE(carry__is_not_for_what_nobody_believes),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
