/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Whose statement a trustee is told it is, when another key claims the same session, and when the
 * administrator gives names to mislead.
 */
#include "api/dishonest_member.h"
#include "format/testimony.h"
#include "journal/fixture.h"
#include "lockers/testimony_keys.h"
#include "quorum/locker_text.h"

struct planted {
    struct sl_sign_key session;
    uint8_t author[SL_SIGN_PUBLIC_BYTES], salt[SL_SALT_BYTES];
    struct sl_locker_key key;
};

/* Write the statement in a session that `who` certifies. */
static void write_as(struct team *c, const char *who, const struct planted *p)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_SESSION_BLOCK_MAX);
    SL_AUTO_FREE(session_writer) *w = NULL;
    struct sl_entry_args entry = { .kind = SL_ENTRY_TESTIMONY };
    struct inside in;

    inside_enter(&in, c, who);
    const struct writer writer = { .vault = in.o.vault };
    inside_must(&in, sl_session_writer_new(sl_os_real(), in.o.vault, &w, &in.err), "a session");
    struct sl_session s = { 0 };
    CHECK_EQ(sl_session_read(sl_secret_expose(w->block), w->session.production, w->session.session,
                             &s, NULL),
             SL_OK);
    sl_sign_get_public_key(&p->session, s.session);
    sl_session_certify(&s, &in.o.vault->sign_key);
    w->session = s;
    CHECK_EQ(sl_session_write(&s, &block, NULL), SL_OK);
    sl_secret_free(SL_TAKE(w->block));
    sl_secret_free(SL_TAKE(w->sign_key.bytes));
    CHECK_EQ(sl_secret_copy(sl_buf_view(&block), &w->block, NULL), SL_OK);
    CHECK_EQ(sl_secret_copy(sl_secret_expose(p->session.bytes), &w->sign_key.bytes, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&care, (struct sl_view){ p->salt, sizeof p->salt }, NULL), SL_OK);
    CHECK_EQ(sl_locker_key_write(&p->key, &care, NULL), SL_OK);
    sl_sha256_of(sl_buf_view(&care), entry.journal_body_hash);
    CHECK_EQ(sl_stored_entry_encrypt_body(sl_view_of("freely"), &in.o.vault->journal_recipient, 1,
                                          &body, entry.body_hash, NULL),
             SL_OK);
    entry.journal_body = sl_buf_view(&care);
    entry.encrypted_body = sl_buf_view(&body);
    writer_opened(&writer, w, WRITER_ALL);
    writer_raw(&writer, w, &entry, WRITER_ALL, NULL);
    inside_leave(&in);
}

/* A statement by the editor. `name` NULL: its salt names no author. */
static void prepare(struct team *c, const char *name, struct planted *ret)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    uint8_t session[SL_SIGN_PUBLIC_BYTES];
    struct inside in;
    struct sl_id id;

    *ret = (struct planted){ 0 };
    inside_enter(&in, c, TEAM_EDITOR);
    inside_must(&in, sl_sign_key_new(&ret->session, &in.err), "a session's key");
    inside_must(&in, sl_age_identity_new(&identity, &in.err), "a key");
    sl_sign_get_public_key(&ret->session, session);
    sl_sign_get_public_key(&in.o.vault->sign_key, ret->author);
    sl_testimony_key_id(session, &id);
    inside_must(&in, sl_locker_key_encrypt(&in.quorum, &id, 0, identity, &ret->key, &in.err),
                "sealing");
    if (name != NULL)
        sl_locker_text_make_author_salt(&ret->key, ret->author, name, ret->salt);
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
static struct sl_request_subject shown(struct team *c, struct planted *p)
{
    struct sl_request_subject ret = { 0 };
    char name[SL_TESTIMONY_KEY_NAME_SIZE];

    sl_secret_free(SL_TAKE(p->session.bytes));
    sl_testimony_key_full_name(&p->key.locker, name);
    const struct sl_unlock open = { .locker = name, .reason = "it is mine" };
    CHECK_EQ(team_open_as(c, NULL, "maker", &open, NULL), SL_OK);
    const struct sl_answer_job job = {
        .id = c->request, .yes = true, .confirm_subject = keep, .ctx = &ret
    };
    CHECK_EQ(team_answer_as(c, NULL, "t1", &job), SL_OK);
    CHECK(ret.statement);
    return ret;
}

/* TELL-16, LTEXT-5 */
static void statement__claimed_by_another_key_is_not_shown_as_theirs(void)
{
    struct planted p;
    struct team c;

    team_whole(&c, 2, 3);
    for (int copy_first = 0; copy_first < 2; copy_first++) {
        prepare(&c, TEAM_EDITOR, &p);
        write_as(&c, copy_first ? "maker" : TEAM_EDITOR, &p);
        write_as(&c, copy_first ? TEAM_EDITOR : "maker", &p);
        const struct sl_request_subject s = shown(&c, &p);
        CHECK(strcmp(s.author, TEAM_EDITOR) == 0 && s.name_signed && !s.disputed);
    }
    prepare(&c, NULL, &p);
    write_as(&c, TEAM_EDITOR, &p);
    write_as(&c, "maker", &p);
    const struct sl_request_subject s = shown(&c, &p);
    CHECK(s.disputed && s.author[0] == '\0' && s.author_code[0] == '\0');
    team_end(&c);
}

static void statement__shows_namesakes_and_withholds_a_changed_name(void)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    struct sl_author_body namesake = { .role = SL_ROLE_MEMBER, .alias = TEAM_EDITOR, .key = { 1 } };
    struct planted p;
    struct inside in;
    struct team c;

    team_whole(&c, 2, 3);
    prepare(&c, "before", &p);
    write_as(&c, TEAM_EDITOR, &p);
    struct sl_request_subject s = shown(&c, &p);
    CHECK(s.disputed && s.author[0] == '\0' && s.author_code[0] != '\0' && s.same_name_keys == 0);
    inside_enter(&in, &c, "maker");
    CHECK_EQ(sl_author_body_write(&namesake, &care, NULL), SL_OK);
    inside_say(&in, &(struct sl_entry_content){ .kind = SL_ENTRY_AUTHOR,
                                                .journal_body = sl_buf_view(&care) });
    inside_leave(&in);
    prepare(&c, NULL, &p);
    write_as(&c, TEAM_EDITOR, &p);
    s = shown(&c, &p);
    CHECK(strcmp(s.author, TEAM_EDITOR) == 0 && !s.name_signed && s.same_name_keys == 1);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(statement__claimed_by_another_key_is_not_shown_as_theirs),
        CASE(statement__shows_namesakes_and_withholds_a_changed_name),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
