/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's acknowledgement has its answer once, and `acks` also imports the older forms.
 */
#include "api/dishonest_member.h"

/* Returns the number of texts in the acknowledgement of `who`, and their plaintexts. */
static size_t decrypt_texts(struct inside *admin, const char *who, struct sl_buf plain[3])
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto((size_t)3 * SL_ARMOR_TEXT_MAX);
    size_t count = 0;

    CHECK_EQ(sl_file_read(admin->sl, team_paper(admin->c, who, "ack"), "file", &file, NULL), SL_OK);
    for (; count < 3; count++) {
        SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        if (sl_armor_text_extract(SL_ARMOR_TEXT_ANSWER, sl_buf_view(&file), count, &text, NULL) !=
            SL_OK)
            break;
        plain[count] = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        CHECK_EQ(sl_age_decrypt(sl_buf_view(&text), &admin->o.vault->journal_identity, 1,
                                &plain[count], NULL),
                 SL_OK);
    }
    return count;
}

static void append_text(struct sl_buf *file, const struct sl_buf *plain,
                        const struct sl_age_recipient *to, size_t count)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);

    CHECK_EQ(sl_age_encrypt(to, count, sl_buf_view(plain), &text, NULL), SL_OK);
    CHECK_EQ(sl_armor_text_write(SL_ARMOR_TEXT_ANSWER, sl_buf_view(&text), file, NULL), SL_OK);
}

/* The oldest form has only the first of these texts. */
static void write_older_form(struct team *c, const char *who, bool has_three_texts)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto((size_t)3 * SL_ARMOR_TEXT_MAX);
    struct sl_buf plain[3] = { 0 };
    struct sl_age_recipient to[2];
    struct sl_request request;
    struct inside admin;

    inside_enter(&admin, c, "maker");
    CHECK_EQ(decrypt_texts(&admin, who, plain), 2);
    CHECK_EQ(sl_request_read_and_verify(sl_buf_view(&admin.o.vault->test_request), &request, NULL),
             SL_OK);
    CHECK_EQ(sl_age_recipient_parse(sl_view_of(request.recipient), &to[0], NULL), SL_OK);
    to[1] = admin.o.vault->journal_recipient;
    append_text(&file, &plain[0], &to[0], 1);
    if (has_three_texts) {
        append_text(&file, &plain[1], to, 2);
        append_text(&file, &plain[0], &to[1], 1);
    }
    CHECK_EQ(sl_file_write_new(admin.sl, team_paper(c, who, "older"), sl_buf_view(&file), NULL),
             SL_OK);
    for (size_t i = 0; i < 3; i++)
        sl_buf_clear(&plain[i]);
    inside_leave(&admin);
}

static struct sl_ack_imported import(struct team *c, const char *who, const char *extension)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, "maker");
    const char *path = team_paper(c, who, extension);
    struct sl_ack_imported taken = { 0 };

    CHECK_EQ(
        world_finish(&c->w, sl, sl_import_acknowledgements(sl, &at, &path, 1, &taken, &c->w.err)),
        SL_OK);
    return taken;
}

static void acks__imports_every_form(void)
{
    static const char *const TRUSTEES[] = { "t1", "t2", "t3" };
    struct sl_status status;
    struct team c;

    team_new(&c, 2, 3);
    for (size_t i = 0; i < 3; i++) {
        CHECK_EQ(team_accept_as(&c, NULL, TRUSTEES[i], "invite", "ack", NULL), SL_OK);
        if (i < 2)
            write_older_form(&c, TRUSTEES[i], i == 1);
        const struct sl_ack_imported taken = import(&c, TRUSTEES[i], i < 2 ? "older" : "ack");
        CHECK(taken.accepted && !taken.known && taken.signing_key == (i > 0));
    }
    CHECK_EQ(team_status(&c, &status), SL_OK);
    CHECK_EQ(status.accepted, 3);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(acks__imports_every_form) };

    return check_run(cases, sizeof cases / sizeof *cases);
}
