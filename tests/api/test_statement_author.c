/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whose statement a trustee is told it is, when another key claims the same session, and when the
 * administrator gives names to mislead.
 */
#include "api/dishonest_member.h"
#include "context/testimony_keys.h"
#include "format/testimony.h"
#include "journal/fixture.h"
#include "quorum/locker_text.h"

struct planted {
    struct sl_sign_key session;
    uint8_t author[SL_SIGN_PUBLIC_BYTES], salt[SL_SALT_BYTES];
    struct sl_sealed_locker key;
};

/* Write the statement in a session that `who` certifies. */
static void write_as(struct crew *c, const char *who, const struct planted *p)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES), body = sl_buf_upto(SL_SLIP_BYTES);
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_SESSION_BLOCK_MAX);
    SL_AUTO_FREE(writing) *w = NULL;
    struct sl_entry_in entry = { .kind = SL_ENTRY_TELLING };
    struct inside in;

    inside_enter(&in, c, who);
    const struct pen pen = { .vault = in.o.vault };
    inside_must(&in, sl_writing_new(sl_os_real(), in.o.vault, &w, &in.err), "a session");
    struct sl_session s = { 0 };
    CHECK_EQ(sl_session_read(sl_secret_expose(w->block), w->session.production, w->session.session,
                             &s, NULL),
             SL_OK);
    sl_sign_key_public(&p->session, s.session);
    sl_session_certify(&s, &in.o.vault->sign);
    w->session = s;
    CHECK_EQ(sl_session_write(&s, &block, NULL), SL_OK);
    sl_secret_free(SL_TAKE(w->block));
    sl_secret_free(SL_TAKE(w->sign.bytes));
    CHECK_EQ(sl_secret_copy(sl_buf_view(&block), &w->block, NULL), SL_OK);
    CHECK_EQ(sl_secret_copy(sl_secret_expose(p->session.bytes), &w->sign.bytes, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&care, (struct sl_view){ p->salt, sizeof p->salt }, NULL), SL_OK);
    CHECK_EQ(sl_locker_write(&p->key, &care, NULL), SL_OK);
    sl_sha256_of(sl_buf_view(&care), entry.care_hash);
    CHECK_EQ(sl_body_seal(sl_view_of("freely"), &in.o.vault->care, 1, &body, entry.body_hash, NULL),
             SL_OK);
    entry.care_body = sl_buf_view(&care);
    entry.sealed_body = sl_buf_view(&body);
    pen_opened(&pen, w, PEN_ALL);
    pen_raw(&pen, w, &entry, PEN_ALL, NULL);
    inside_leave(&in);
}

/* A statement by the editor. `name` NULL: its salt names no author. */
static void prepare(struct crew *c, const char *name, struct planted *ret)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    uint8_t session[SL_SIGN_PUBLIC_BYTES];
    struct inside in;
    struct sl_id id;

    *ret = (struct planted){ 0 };
    inside_enter(&in, c, CREW_EDITOR);
    inside_must(&in, sl_sign_key_new(&ret->session, &in.err), "a session's key");
    inside_must(&in, sl_age_identity_new(&identity, &in.err), "a key");
    sl_sign_key_public(&ret->session, session);
    sl_sign_key_public(&in.o.vault->sign, ret->author);
    sl_telling_key_id(session, &id);
    inside_must(&in, sl_locker_seal(&in.quorum, &id, 0, identity, &ret->key, &in.err), "sealing");
    if (name != NULL)
        sl_statement_salt(&ret->key, ret->author, name, ret->salt);
    inside_leave(&in);
}

static sl_rc keep(void *who, const struct sl_request_line *line,
                  const struct sl_request_subject *subject, struct sl_err *err)
{
    (void)line;
    (void)err;
    *(struct sl_request_subject *)who = *subject;
    return SL_OK;
}

/* The administrator asks for it: what a trustee sees before a yes. Frees the session's key. */
static struct sl_request_subject shown(struct crew *c, struct planted *p)
{
    struct sl_request_subject ret = { 0 };
    char name[SL_TEXT_NAME];

    sl_secret_free(SL_TAKE(p->session.bytes));
    sl_texts_whole_name(&p->key.locker, name);
    const struct sl_open open = { .locker = name, .reason = "it is mine" };
    CHECK_EQ(crew_open_as(c, NULL, "maker", &open, NULL), SL_OK);
    const struct sl_answer_job job = {
        .id = c->request, .yes = true, .confirm_subject = keep, .who = &ret
    };
    CHECK_EQ(crew_answer_as(c, NULL, "t1", &job), SL_OK);
    CHECK(ret.statement);
    return ret;
}

/* TELL-16, LTEXT-5 */
static void statement__claimed_by_another_key_is_not_shown_as_theirs(void)
{
    struct planted p;
    struct crew c;

    crew_whole(&c, 2, 3);
    for (int copy_first = 0; copy_first < 2; copy_first++) {
        prepare(&c, CREW_EDITOR, &p);
        write_as(&c, copy_first ? "maker" : CREW_EDITOR, &p);
        write_as(&c, copy_first ? CREW_EDITOR : "maker", &p);
        const struct sl_request_subject s = shown(&c, &p);
        CHECK(strcmp(s.author, CREW_EDITOR) == 0 && s.name_signed && !s.disputed);
    }
    prepare(&c, NULL, &p);
    write_as(&c, CREW_EDITOR, &p);
    write_as(&c, "maker", &p);
    const struct sl_request_subject s = shown(&c, &p);
    CHECK(s.disputed && s.author[0] == '\0' && s.author_words[0] == '\0');
    crew_end(&c);
}

static void statement__shows_namesakes_and_withholds_a_changed_name(void)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_author namesake = { .role = SL_ROLE_MEMBER, .alias = CREW_EDITOR, .key = { 1 } };
    struct planted p;
    struct inside in;
    struct crew c;

    crew_whole(&c, 2, 3);
    prepare(&c, "before", &p);
    write_as(&c, CREW_EDITOR, &p);
    struct sl_request_subject s = shown(&c, &p);
    CHECK(s.disputed && s.author[0] == '\0' && s.author_words[0] != '\0' && s.namesakes == 0);
    inside_enter(&in, &c, "maker");
    CHECK_EQ(sl_author_write(&namesake, &care, NULL), SL_OK);
    inside_say(&in, &(struct sl_saying){ .kind = SL_ENTRY_AUTHOR, .care = sl_buf_view(&care) });
    inside_leave(&in);
    prepare(&c, NULL, &p);
    write_as(&c, CREW_EDITOR, &p);
    s = shown(&c, &p);
    CHECK(strcmp(s.author, CREW_EDITOR) == 0 && !s.name_signed && s.namesakes == 1);
    crew_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(statement__claimed_by_another_key_is_not_shown_as_theirs),
        CASE(statement__shows_namesakes_and_withholds_a_changed_name),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
