/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The LOCKER text of a request: whoever writes it cannot present one key under another's name.
 */
#include "fixture.h"
#include "format/testimony.h"
#include "quorum/locker_text.h"

enum { HERON = 0x71, IBIS = 0x72, SESSION = 0x73, OTHER_SESSION = 0x74 }; /* seeds */

/* A request for `t`, whose letter quotes the text `before` first. */
static sl_rc find_after(struct scene *s, const struct sl_locker_text *before,
                        const struct sl_locker_text *t)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_ARMOR_TEXT_INPUT_MAX);
    const struct sl_locker_text *texts[] = { before, t };
    struct sl_locker_text got = { 0 };

    for (size_t i = before == NULL ? 1 : 0; i < 2; i++) {
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        CHECK_EQ(sl_locker_text_write(texts[i], &bytes, NULL), SL_OK);
        CHECK_EQ(sl_armor_text_write(SL_ARMOR_TEXT_LOCKER, sl_buf_view(&bytes), &letter, NULL),
                 SL_OK);
    }
    s->request.locker = t->key.locker;
    sl_rc rc =
        sl_locker_text_find_verified(sl_buf_view(&letter), &s->quorum, &s->request, &got, NULL);
    CHECK(rc != SL_OK ||
          (strcmp(got.name, t->name) == 0 &&
           sl_constant_time_equal(got.key.c.bytes, t->key.c.bytes, sizeof got.key.c.bytes)));
    return rc;
}

static sl_rc find(struct scene *s, const struct sl_locker_text *t)
{
    return find_after(s, NULL, t);
}

/* The id depends on C, so the key is sealed twice from the same random bytes. */
static void later_locker(struct scene *s, const char *name, struct sl_locker_text *ret)
{
    struct sl_id id = { 0 };

    *ret = (struct sl_locker_text){ 0 };
    (void)snprintf(ret->name, sizeof ret->name, "%s", name);
    for (int round = 0; round < 2; round++) {
        fixed_start();
        CHECK_EQ(sl_locker_key_encrypt(&s->quorum, &id, 0, s->identity, &ret->key, NULL), SL_OK);
        sl_later_locker_id_from_key(&ret->key, name, &id);
    }
}

/* Anybody can do this to any statement (SESSION-8). */
static void claim(struct sl_locker_text *t, uint8_t author)
{
    struct sl_sign_key key = fixed_sign_key(author);
    struct sl_session session = { 0 };
    struct sl_entry_record r = { 0 };

    CHECK_EQ(sl_entry_record_read(view_of(t->record, sizeof t->record), &r, NULL), SL_OK);
    memcpy(session.production, r.production, sizeof r.production);
    memcpy(session.session, r.session, sizeof r.session);
    sl_session_certify(&session, &key);
    memcpy(t->author, session.author, sizeof t->author);
    memcpy(t->certificate, session.certificate, sizeof t->certificate);
    sl_session_block_hash(&session, t->block);
    sl_secret_free(key.bytes);
}

/* `name` NULL: its salt names no author. */
static void statement(struct scene *s, uint8_t session, uint8_t author, const char *name,
                      struct sl_locker_text *ret)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    struct sl_sign_key signer = fixed_sign_key(session), writer = fixed_sign_key(author);
    struct sl_entry_record r = { .kind = SL_ENTRY_TESTIMONY, .claimed_time = 86400 };
    struct sl_id id;

    *ret = (struct sl_locker_text){ .is_statement = true };
    memcpy(r.production, s->quorum.production, sizeof r.production);
    sl_sign_get_public_key(&signer, r.session);
    sl_sign_get_public_key(&writer, ret->author);
    sl_testimony_key_id(r.session, &id);
    CHECK_EQ(sl_locker_key_encrypt(&s->quorum, &id, 0, s->identity, &ret->key, NULL), SL_OK);
    if (name != NULL) {
        (void)snprintf(ret->name, sizeof ret->name, "%s", name);
        sl_locker_text_make_author_salt(&ret->key, ret->author, name, ret->salt);
    }
    CHECK_EQ(sl_buf_put(&care, view_of(ret->salt, sizeof ret->salt), NULL), SL_OK);
    CHECK_EQ(sl_locker_key_write(&ret->key, &care, NULL), SL_OK);
    sl_sha256_of(sl_buf_view(&care), r.journal_body);
    sl_entry_record_write(&r, ret->record);
    sl_entry_record_sign(&signer, ret->record, ret->signature);
    claim(ret, author);
    sl_secret_free(signer.bytes);
    sl_secret_free(writer.bytes);
}

/* LTEXT-2, LTEXT-3 */
static void later_locker__fits_one_name_and_one_key(void)
{
    struct sl_locker_text t, forged;
    struct scene s;

    scene_new(&s, 2, 3);
    later_locker(&s, "camera-2", &t);
    CHECK_EQ(find(&s, &t), SL_OK);
    forged = t;
    forged.name[7] = '3';
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    forged = t;
    forged.key = s.locker; /* of the founding */
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    CHECK_EQ(find_after(&s, &forged, &t), SL_OK);
    sl_later_locker_id_from_key(&forged.key, forged.name, &forged.key.locker);
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    later_locker(&s, "a name\nwith lines", &forged); /* LTEXT-1 */
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    scene_end(&s);
}

/* LTEXT-4, TELL-16 */
static void statement__cannot_be_passed_off_as_anothers(void)
{
    struct sl_locker_text heron, ibis, forged;
    struct scene s;

    scene_new(&s, 2, 3);
    statement(&s, SESSION, HERON, "heron", &heron);
    statement(&s, OTHER_SESSION, IBIS, "ibis", &ibis);
    CHECK_EQ(find_after(&s, &heron, &ibis), SL_OK);
    CHECK_EQ(sl_locker_text_match_author(&ibis), SL_AUTHOR_MATCH_NAME);
    CHECK_EQ(sl_locker_text_claimed_day(&ibis), 86400);
    forged = heron;
    forged.key = ibis.key;
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    forged = ibis;
    memcpy(forged.name, heron.name, sizeof forged.name);
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    claim(&forged, HERON); /* with heron's seized key */
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    forged.name[0] = '\0';
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    sl_locker_text_make_author_salt(&forged.key, forged.author, "", forged.salt);
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    forged = ibis;
    forged.is_statement = false;
    CHECK_EQ(find(&s, &forged), SL_E_REFUSED);
    scene_end(&s);
}

static void statement__without_a_signed_name_gets_none(void)
{
    const char *const signs[] = { NULL, "" };
    struct sl_locker_text t;
    struct scene s;

    scene_new(&s, 2, 3);
    for (size_t i = 0; i < 2; i++) {
        statement(&s, SESSION, IBIS, signs[i], &t);
        CHECK_EQ(find(&s, &t), SL_OK);
        CHECK_EQ(sl_locker_text_match_author(&t),
                 i == 0 ? SL_AUTHOR_MATCH_UNSTATED : SL_AUTHOR_MATCH_KEY);
        t.name[0] = 'x';
        CHECK_EQ(find(&s, &t), SL_E_REFUSED);
    }
    scene_end(&s);
}

static void statement__with_any_changed_field_of_its_entry_is_refused(void)
{
    struct sl_locker_text t;
    struct scene s;

    scene_new(&s, 2, 3);
    statement(&s, SESSION, IBIS, "ibis", &t);
    uint8_t *const fields[] = {
        t.record + 152 /* the day */, t.signature, t.salt, t.author, t.block, t.certificate
    };
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
        *fields[i] ^= 1;
        CHECK_EQ(find(&s, &t), SL_E_REFUSED);
        *fields[i] ^= 1;
    }
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(later_locker__fits_one_name_and_one_key),
        CASE(statement__cannot_be_passed_off_as_anothers),
        CASE(statement__without_a_signed_name_gets_none),
        CASE(statement__with_any_changed_field_of_its_entry_is_refused),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
