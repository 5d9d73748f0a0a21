/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Which entries mark a roll as misread, in a key folder without the roll's locker.
 */
#include "audit/packs.h"
#include "format/misread.h"

static struct packs p;
static struct sl_checked checked;

static bool is_misread_after_mark(struct sl_session_writer *w, const struct sl_misread_mark *mark,
                                  size_t cut)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);

    CHECK_EQ(sl_misread_mark_write(mark, &body, NULL), SL_OK);
    writer_care(&p.writer, w, SL_ENTRY_MISREAD, (struct sl_view){ body.at, body.len - cut },
                WRITER_ALL);
    packs_read(&p);
    return sl_journal_roll_at(p.journal, 0).misread;
}

/* MISREAD-1, MISREAD-3 */
static void mark__counts_only_if_it_is_whole_and_by_the_author_of_that_roll(void)
{
    struct sl_misread_mark mark = { 0 };
    struct sl_sign_key key = { 0 };

    packs_new(&p, SL_VERDICT_ALL);
    struct sl_session_writer *other = writer_author(&p.writer, &key);
    writer_names_author(&p.writer, p.writer.maker, &key, SL_ROLE_CAPTURE);
    writer_opened(&p.writer, other, WRITER_ALL);
    CHECK(!is_misread_after_mark(p.writer.maker, &mark, 0));
    struct sl_roll roll = sl_journal_roll_at(p.journal, 0);
    memcpy(mark.last_part, roll.last_part_hash, sizeof roll.last_part_hash);
    CHECK(!is_misread_after_mark(other, &mark, 0));
    CHECK(!is_misread_after_mark(p.writer.maker, &mark, 1));
    CHECK(is_misread_after_mark(p.writer.maker, &mark, 0));

    const struct sl_audit_args in = packs_in(&p);
    roll = sl_journal_roll_at(p.journal, 0);
    CHECK_EQ(sl_audit_check_roll(&in, &roll, &checked, NULL), SL_E_UNSAFE);
    CHECK(checked.misread && strcmp(checked.verdict.reason_kinds[0], "card-differs") == 0);
    sl_session_writer_free(other);
    sl_secret_free(key.bytes);
    packs_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(mark__counts_only_if_it_is_whole_and_by_the_author_of_that_roll),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
