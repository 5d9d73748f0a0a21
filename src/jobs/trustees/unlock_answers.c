/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates this person's unlock requests, and gathers the trustees' answers from the journal and
 * from files.
 */
#include "trustees/unlock_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "context/entry_writer.h"
#include "context/files.h"
#include "context/forward_entries.h"
#include "context/testimony_author.h"
#include "format/control_bodies.h"
#include "format/signing_bodies.h"
#include "home/secret_files.h"
#include "members/trusted_entries.h"

#define NAME_ROOM (SL_DRAWER_NAME_MAX + 1)

void sl_asking_clear(struct sl_asking *a)
{
    for (size_t i = 0; i < a->count; i++) {
        if (a->requests[i].drawn)
            sl_age_identity_free(a->requests[i].opens);
        sl_buf_clear(&a->requests[i].bytes);
    }
    free(a->requests);
    a->requests = NULL;
    a->count = a->room = 0;
}

/* ---- requests ---- */

static bool is_mine(const struct sl_asking *a, const struct sl_request *r)
{
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&a->open->vault->sign, mine);
    return sl_same(r->requester, mine, sizeof mine) &&
           sl_request_check(&a->quorum, &a->sealed, r, NULL) == SL_OK;
}

static const struct asked_request *find(const struct sl_asking *a,
                                        const uint8_t hash[SL_SHA256_BYTES])
{
    for (size_t i = 0; i < a->count; i++)
        if (sl_same(a->requests[i].request.hash, hash, SL_SHA256_BYTES))
            return &a->requests[i];
    return NULL;
}

/* One that is not this person's, or about another locker, is passed over. */
static sl_rc note_request(struct sl_asking *a, struct sl_view bytes, struct sl_err *err)
{
    struct asked_request r = { .bytes = sl_buf_upto(SL_REQUEST_BYTES_MAX) };
    void *at = a->requests;

    if (sl_request_read(bytes, &r.request, NULL) != SL_OK || !is_mine(a, &r.request) ||
        find(a, r.request.hash) != NULL)
        return SL_OK;
    SL_TRY(sl_grow(&at, a->count, &a->room, sizeof r, err));
    a->requests = at;
    SL_TRY(sl_asked_find_key(a->open, &r, err));
    a->requests[a->count] = r;
    return sl_buf_put(&a->requests[a->count++].bytes, bytes, err);
}

static sl_rc requests_of_journal(struct sl_asking *a, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&a->open->vault->sign, mine);
    while ((e = sl_believed(a->journal, SL_ENTRY_REQUEST, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        if (e->locker == a->locker && sl_believed_by(e, mine) &&
            sl_journal_body(a->journal, e, &body, NULL) == SL_OK)
            SL_TRY(note_request(a, sl_buf_view(&body), err));
    }
    return SL_OK;
}

static sl_rc drawer_request(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_asking *a = who;

    if (strncmp(name, "r-", 2) != 0 ||
        sl_drawer_get(a->open->home, a->open->vault, SL_DRAWER_ASKED, name, &bytes, NULL) != SL_OK)
        return SL_OK;
    return note_request(a, sl_secret_expose(bytes), err);
}

static const struct asked_request *newest(const struct sl_asking *a, bool lost, int64_t now)
{
    for (size_t i = a->count; i > 0; i--)
        if (lost == (a->requests[i - 1].opens == NULL) &&
            sl_request_fresh(&a->requests[i - 1].request, now, NULL) == SL_OK)
            return &a->requests[i - 1];
    return NULL;
}

const struct asked_request *sl_asking_waits(const struct sl_asking *a, int64_t now)
{
    return newest(a, false, now);
}

bool sl_asking_lost(const struct sl_asking *a, int64_t now)
{
    return newest(a, true, now) != NULL;
}

/* ---- answers ---- */

/* *counted: it adds up (now, or did before). SL_E_REFUSED says why not. */
static sl_rc count_answer(struct sl_asking *a, struct sl_view bytes, struct sl_answer *answer,
                          struct sl_err *err)
{
    SL_TRY(sl_answer_read(bytes, answer, err));
    const struct asked_request *r = find(a, answer->request);
    if (r == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("the trustee's answer cannot be used: it does not match any request that "
                         "this key folder made to unlock locker '%s'"),
                       a->open->vault->lockers[a->locker].alias);
    size_t count = 0;
    uint32_t bit = 1u << answer->number, lies = a->gathering.false_by;
    sl_rc rc = sl_gathering_add(&a->gathering, &r->request, answer, err);
    if (rc == SL_E_REFUSED && (a->gathering.false_by & ~lies) != 0)
        sl_tell(a->sl, SL_SAY_WARNING,
                _("trustee '%s' signed a false answer (its cryptographic proof is invalid); it is "
                  "not counted as an approval"),
                sl_vault_trustees(a->open->vault, &count)[answer->number - 1].alias);
    else if (rc == SL_E_REFUSED && (a->gathering.yes & bit) != 0)
        return SL_OK; /* counted already */
    return rc;
}

static sl_rc answers_of_journal(struct sl_asking *a, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_believed(a->journal, SL_ENTRY_ANSWER, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_answer answer;
        struct sl_err why = { 0 };
        const struct asked_request *r = find(a, e->says->request);
        if (r == NULL || r->opens == NULL)
            continue;
        sl_rc rc = sl_journal_body_with(a->journal, e, r->opens, &body, &why);
        if (rc == SL_OK)
            rc = count_answer(a, sl_buf_view(&body), &answer, &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
    }
    return SL_OK;
}

static sl_rc drawer_answer(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_asking *a = who;
    struct sl_answer answer;

    (void)err;
    if (strncmp(name, "a-", 2) == 0 &&
        sl_drawer_get(a->open->home, a->open->vault, SL_DRAWER_ASKED, name, &bytes, NULL) == SL_OK)
        (void)count_answer(a, sl_secret_expose(bytes), &answer, NULL);
    return SL_OK;
}

sl_rc sl_asking_gather(struct sl_asking *a, struct sl_err *err)
{
    const struct sl_vault *v = a->open->vault;
    const struct sl_locker_info *l = &v->lockers[a->locker];

    SL_TRY(sl_vault_quorum(v, &a->quorum, err));
    SL_TRY(sl_vault_sealed(v, a->journal, &l->id, l->epoch, &a->sealed, err));
    SL_TRY(sl_gathering_begin(&a->quorum, &a->sealed, &a->gathering, err));
    SL_TRY(sl_drawer_list(a->open->home, v, SL_DRAWER_ASKED, drawer_request, a, err));
    SL_TRY(requests_of_journal(a, err));
    SL_TRY(sl_drawer_list(a->open->home, v, SL_DRAWER_ASKED, drawer_answer, a, err));
    return answers_of_journal(a, err);
}

/* ---- by hand ---- */

/* Outside it does not say which request it answers. */
static sl_rc open_answer(const struct sl_asking *a, struct sl_view sealed, struct sl_buf *ret,
                         struct sl_err *err)
{
    sl_rc rc = sl_age_open(sealed, &a->open->vault->person, 1, ret, err);

    for (size_t i = 0; i < a->count && rc == SL_E_REFUSED; i++)
        if (a->requests[i].drawn)
            rc = sl_age_open(sealed, &a->requests[i].opens, 1, ret, err);
    return rc;
}

/* The administrator's key also decrypts the texts of an acknowledgement. */
static bool has_other_purpose(struct sl_asking *a, struct sl_view bytes)
{
    struct sl_voice_deed signing_key;
    struct sl_answer answer;

    if (sl_answer_read(bytes, &answer, NULL) == SL_OK)
        return find(a, answer.request) == NULL;
    return sl_voice_deed_read(bytes, &signing_key, NULL) == SL_OK;
}

/* Sets *foreign if the text fails because it is meant for another person, locker or command. */
static sl_rc take_one(struct sl_asking *a, struct sl_view sealed, bool *foreign, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_ANSWER_BYTES);
    struct sl_answer answer;
    char id[SL_FOLDER_TEXT], name[NAME_ROOM];

    sl_rc rc = open_answer(a, sealed, &bytes, err);
    *foreign = rc == SL_E_REFUSED || (rc == SL_OK && has_other_purpose(a, sl_buf_view(&bytes)));
    if (rc == SL_E_REFUSED)
        return sl_fail(err, rc,
                       _("this trustee's answer is encrypted for somebody else, or does not match "
                         "any request of this key folder for locker '%s'\n"
                         "  locking a locker deletes its earlier requests: ask again"),
                       a->open->vault->lockers[a->locker].alias);
    SL_TRY(rc);
    SL_TRY(count_answer(a, sl_buf_view(&bytes), &answer, err));
    const struct asked_request *r = find(a, answer.request);
    sl_id_text(&r->request.id, id);
    (void)snprintf(name, sizeof name, "a-%s-%u", id, answer.number);
    return sl_drawer_put(a->open->home, a->open->vault, SL_DRAWER_ASKED, name, sl_buf_view(&bytes),
                         err);
}

/* Text number `index` of a letter; SL_E_MISSING after the last. */
static sl_rc take_text(struct sl_asking *a, const char *path, struct sl_view letter, size_t index,
                       bool *foreign, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_POST_TEXT_MAX);

    SL_TRY(sl_file_post_at(path, letter, SL_POST_ANSWER, index, &sealed, err));
    sl_rc rc = take_one(a, sl_buf_view(&sealed), foreign, err);
    if (rc == SL_OK)
        return SL_OK;
    return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading '%s'"), sl_show(path).text);
}

/* What is wrong with one text is told at the end: those behind it count all the same. Texts
 * for others are an error only if the file has nothing else. */
sl_rc sl_asking_take(struct sl_asking *a, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto(SL_POST_INPUT_MAX);
    sl_rc first = SL_OK;
    bool only_foreign = true;

    SL_TRY(sl_file_read(a->sl, path, _("text of this kind"), &letter, err));
    for (size_t i = 0; i < SL_POST_TEXTS_MAX; i++) {
        struct sl_err why = { 0 };
        bool foreign = false;
        sl_rc rc = take_text(a, path, sl_buf_view(&letter), i, &foreign, &why);
        if (rc == SL_E_MISSING)
            break;
        if (foreign)
            continue;
        only_foreign = false;
        if (rc != SL_OK && first == SL_OK)
            first = sl_fail(err, rc, "%s", why.text);
        if (rc == SL_E_SYSTEM)
            break;
    }
    if (only_foreign) /* report why the first text cannot be used */
        return take_text(a, path, sl_buf_view(&letter), 0, &only_foreign, err);
    return first;
}

/* ---- asking ---- */

/* Append the LOCKER text, unless the key is in every trustee's invitation. */
static sl_rc append_key(struct sl_asking *a, struct sl_buf *letter, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_POST_TEXT_MAX);
    struct sl_statement_found found = { 0 };
    struct sl_locker_text *t = &found.text;
    const char *alias = a->open->vault->lockers[a->locker].alias;
    const struct sl_later_locker *later = &a->open->vault->later[a->locker];

    if (later->is) { /* its id binds the name that its creator chose, not NAME~DIGITS */
        t->key = a->sealed;
        (void)snprintf(t->name, sizeof t->name, "%s", later->said.name);
    } else {
        if (a->journal != NULL && a->open->vault->sealed[a->locker].len == 0)
            SL_TRY(sl_statement_find(a->journal, &a->sealed.locker, &found, err));
        if (found.authors == 0)
            return SL_OK;
        if (!found.trusted)
            return sl_fail(err, SL_E_REFUSED,
                           _("testimony '%s' is untrusted: the journal has only a copy of it, "
                             "written by somebody other than its author"),
                           alias);
        if (sl_statement_signs(t) != SL_SIGNS_NAME) /* LTEXT-4 */
            t->name[0] = '\0';
    }
    SL_TRY(sl_locker_text_write(t, &bytes, err));
    return sl_post_write(SL_POST_LOCKER, sl_buf_view(&bytes), letter, err);
}

sl_rc sl_asking_write(struct sl_asking *a, const struct asked_request *r, const char *out,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) letter = sl_buf_upto((size_t)2 * SL_POST_TEXT_MAX);
    char id[SL_FOLDER_TEXT], name[NAME_ROOM];

    SL_TRY(sl_post_write(SL_POST_REQUEST, sl_buf_view(&r->bytes), &letter, err));
    SL_TRY(append_key(a, &letter, err));
    sl_id_text(&r->request.id, id);
    (void)snprintf(name, sizeof name, "r-%s", id);
    SL_TRY(sl_drawer_put(a->open->home, a->open->vault, SL_DRAWER_ASKED, name,
                         sl_buf_view(&r->bytes), err));
    return sl_file_write(a->sl, out, sl_buf_view(&letter), err);
}

/* Body: the request, for the trustees and for who asks; care: which locker, and its hash. */
static sl_rc say_request(struct sl_asking *a, const struct asked_request *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(4096);
    const struct sl_vault *v = a->open->vault;
    struct sl_age_recipient to[SL_TRUSTEES_MAX + 1];
    struct sl_request_care about = { .locker = r->request.locker,
                                     .epoch = r->request.locker_epoch };
    struct sl_saying says = { .kind = SL_ENTRY_REQUEST, .body = sl_buf_view(&r->bytes), .to = to };

    memcpy(about.request, r->request.hash, sizeof about.request);
    SL_TRY(sl_request_care_write(&about, &care, err));
    says.care = sl_buf_view(&care);
    size_t count = 0;
    const struct sl_trustee_info *trustees = sl_vault_trustees(v, &count);
    for (size_t i = 0; i < count; i++)
        to[says.to_count++] = trustees[i].recipient;
    sl_age_identity_recipient(v->person, &to[says.to_count++]);
    return sl_onward_by_hand(
        sl_scribe_once(a->sl, a->open, a->journal, &says, 1, err),
        _("or ask the trustees offline: run safelight unlock LOCKER --out FILE, "
          "and send FILE to the trustees"),
        err);
}

sl_rc sl_asked_reason_fits(const char *reason, struct sl_err *err)
{
    struct sl_view text = { (const uint8_t *)reason, reason != NULL ? strlen(reason) : 0 };

    return sl_utf8_fits(text, SL_REQUEST_REASON_MAX, _("the reason"), err);
}

sl_rc sl_asking_ask(struct sl_asking *a, const char *reason, int64_t expires, const char *out,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_REQUEST_BYTES_MAX);
    struct sl_request r;

    sl_request_for(&a->quorum, &a->sealed, &r);
    (void)snprintf(r.reason, sizeof r.reason, "%s", reason);
    r.expires = expires;
    SL_TRY(sl_asked_draw_key(a->open, &r, err)); /* first: a request that went needs its key */
    SL_TRY(sl_request_write(&r, &a->open->vault->sign, &bytes, err));
    SL_TRY(note_request(a, sl_buf_view(&bytes), err));
    const struct asked_request *new = find(a, r.hash);
    if (new == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("your request to unlock the locker was made, but cannot be read back from "
                         "this key folder, so it was not sent"));
    return out != NULL ? sl_asking_write(a, new, out, err) : say_request(a, new, err);
}
