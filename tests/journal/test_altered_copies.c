/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Anybody who reads the journal can store altered copies of other people's entries. The rolls and
 * statements of a kit stay as the kit wrote them.
 */
#include "journal/forger.h"
#include "journal/internal.h"

#define SESSIONS 8u

struct scene {
    struct cast c;
    struct sl_session_writer *kits[SESSIONS];
    struct sl_journal *before;
};

static void scene_new(struct scene *s)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    const struct sl_session_start_body opened = { .role = SL_ROLE_CAPTURE };

    cast_new(&s->c);
    cast_begin(&s->c);
    CHECK_EQ(sl_session_start_body_write(&opened, &body, NULL), SL_OK);
    for (unsigned i = 0; i < SESSIONS; i++) {
        s->kits[i] = writer_author(&s->c.writer, &s->c.capture);
        forge(&s->c.writer, s->kits[i], SL_ENTRY_OPENED, sl_buf_view(&body), WRITER_ALL);
        cast_writes(&s->c, s->kits[i], SL_ENTRY_PART);
        cast_writes(&s->c, s->kits[i], SL_ENTRY_TESTIMONY);
    }
    s->before = writer_read(&s->c.writer, false);
}

static void is_as_written(const struct scene *s, const struct sl_journal *j)
{
    uint8_t kit[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&s->c.capture, kit);
    CHECK_EQ(j->roll_count, SESSIONS);
    CHECK(j->locked_count == 0 && j->revoked_count == 0 && j->missing == 0);
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        const size_t session = sl_journal_roll_part(j, &roll, 0).session;
        CHECK(roll.complete &&
              sl_journal_same_key(sl_journal_session_at(j, session).summary.author, kit));
        CHECK_EQ(sl_journal_entry_at(j, sl_journal_find_entry(j, session, 2)).trust, SL_TRUST_YES);
    }
}

/* From the keepers, thoroughly or not, and from what a home has remembered. */
static void every_reader_sees_what_was_written(struct scene *s)
{
    SL_AUTO_FREE(home) *home = NULL;

    CHECK_EQ(sl_home_open(sl_os_real(), folder_path(s->c.writer.dir, "home"), true, &home, NULL),
             SL_OK);
    for (unsigned turn = 0; turn < 3; turn++) {
        SL_AUTO_FREE(journal) *j = NULL;
        CHECK_EQ(sl_journal_load_with_home(home, s->c.writer.vault, turn == 2,
                                           SL_TIMEOUT_INTERACTIVE, NULL, &j, NULL),
                 SL_OK);
        if (j != NULL)
            is_as_written(s, j);
    }
    sl_journal_free(s->before);
    for (unsigned i = 0; i < SESSIONS; i++)
        sl_session_writer_free(s->kits[i]);
    cast_end(&s->c);
}

/* SESSION-8: by a member who is still trusted, and by a stranger. */
static void roll__stays_the_kits_when_others_certify_its_session(void)
{
    struct scene s;

    scene_new(&s);
    for (unsigned i = 0; i < SESSIONS; i++)
        for (uint64_t number = 0; number < s.kits[i]->next_number; number++) {
            const struct sl_journal_entry *e = cast_entry(s.before, s.kits[i], number);
            certify_anew(&s.c.writer, s.before, e, &s.c.member, 1);
            certify_anew(&s.c.writer, s.before, e, &s.c.stranger, 2);
        }
    every_reader_sees_what_was_written(&s);
}

/* SESSION-10 */
static void entry__keeps_its_body_beside_copies_with_another(void)
{
    struct scene s;

    scene_new(&s);
    for (unsigned i = 0; i < SESSIONS; i++)
        for (uint64_t number = 1; number < s.kits[i]->next_number; number++)
            swap_body(&s.c.writer, s.before, cast_entry(s.before, s.kits[i], number));
    every_reader_sees_what_was_written(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(roll__stays_the_kits_when_others_certify_its_session),
        CASE(entry__keeps_its_body_beside_copies_with_another),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
