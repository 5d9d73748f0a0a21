/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Simulates a dishonest trustee. Safelight never produces a false answer, so the rehearsal takes a
 * valid answer in text form (docs/format/quorum.md), alters its proof, signs it again with that
 * trustee's own key, and encrypts it again. Only the proof reveals that it is false.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/age.h"
#include "crypto/derive.h"
#include "crypto/sign.h"
#include "rehearse/internal.h"

#define TEXT_MAX         1500u
#define CHECKSUM_BYTES   6u
#define COLUMNS          64u
#define LINE_BYTES       48u
#define ANSWER_BYTES     780u
#define MARK_BYTES       512u
#define SIGNED_BYTES     (ANSWER_BYTES - SL_SIGNATURE_BYTES)
/* The offset of the response, which is the last number in the answer's proof. */
#define RESPONSE_OFFSET  (SIGNED_BYTES - MARK_BYTES - 32u)
#define REQUEST_KEYS_DIR SL_WORK_PEOPLE "/%s/productions/film/asked"
#define LIST_BATCH       16u
#define BEGIN_LINE       "-----BEGIN SAFELIGHT ANSWER-----\n"
#define END_LINE         "-----END SAFELIGHT ANSWER-----\n"
#define CHECKSUM_PREFIX  "BEGINSAFELIGHTANSWER"
#define KEY_INFO         "safelight/1 person signing key"
#define PURPOSE          "safelight/1 answer"

/* ---- reading and writing files in the rehearsal's folder ---- */

static sl_rc read_work_dir_file(struct sl_rehearsal *r, const char *name, char ret[TEXT_MAX + 1],
                                struct sl_err *err)
{
    SL_AUTO_FD fd = { r->os, -1 };

    fd.fd = r->os->open(r->os->self, r->work_dir.fd, name, O_RDONLY | O_NOFOLLOW, 0, 0);
    ssize_t got = fd.fd >= 0 ? sl_os_pread_all(r->os, fd.fd, ret, TEXT_MAX, 0) : -1;
    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), name);
    ret[got] = '\0';
    return SL_OK;
}

static sl_rc create_work_dir_file(struct sl_rehearsal *r, const char *name, struct sl_view text,
                                  struct sl_err *err)
{
    SL_AUTO_FD fd = { r->os, -1 };

    fd.fd = r->os->open(r->os->self, r->work_dir.fd, name, O_WRONLY | O_CREAT | O_EXCL, 0600, 0);
    if (fd.fd < 0 || sl_os_write_all(r->os, fd.fd, text.at, text.len) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), name);
    return SL_OK;
}

static sl_rc load_person_identity(struct sl_rehearsal *r, enum sl_actor person,
                                  struct sl_age_identity **ret, struct sl_err *err)
{
    char name[64], text[TEXT_MAX + 1];

    (void)snprintf(name, sizeof name, SL_WORK_PEOPLE "/%s/identity.txt", sl_rehearse_alias(person));
    SL_TRY(read_work_dir_file(r, name, text, err));
    const char *at = strstr(text, "AGE-SECRET-KEY-");
    sl_rc rc =
        at != NULL && strlen(at) >= SL_AGE_IDENTITY_TEXT - 1
            ? sl_age_identity_parse(
                  (struct sl_view){ (const uint8_t *)at, SL_AGE_IDENTITY_TEXT - 1 }, ret, err)
            : sl_fail(err, SL_E_BROKEN, _("'%s' contains no private key (age identity)"), name);
    sl_wipe(text, sizeof text);
    return rc;
}

/* ---- decoding and encoding the text form of a trustee's answer ---- */

/* Decodes the base64 between the BEGIN and END lines, and drops the checksum at its end. */
static sl_rc decode_answer_text(const char *text, struct sl_buf *ret, struct sl_err *err)
{
    char base64[TEXT_MAX + 1];
    uint8_t bytes[TEXT_MAX];
    size_t used = 0, len = 0;

    for (const char *line = text; *line != '\0';) {
        size_t line_len = strcspn(line, "\n");
        if (line[0] != '-') {
            memcpy(base64 + used, line, line_len);
            used += line_len;
        }
        line += line_len + (line[line_len] == '\n' ? 1 : 0);
    }
    if (!sl_base64_decode((struct sl_view){ (const uint8_t *)base64, used }, bytes, &len) ||
        len <= CHECKSUM_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("a trustee's answer file is malformed"));
    return sl_buf_put(ret, (struct sl_view){ bytes, len - CHECKSUM_BYTES }, err);
}

static sl_rc encode_answer_text(struct sl_view answer, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) with_checksum = sl_buf_upto(TEXT_MAX);
    struct sl_view hash_input[] = { sl_view_of(CHECKSUM_PREFIX), answer };
    uint8_t checksum[SL_SHA256_BYTES];

    sl_sha256_of_pieces(hash_input, 2, checksum);
    SL_TRY(sl_buf_put(&with_checksum, answer, err));
    SL_TRY(sl_buf_put(&with_checksum, (struct sl_view){ checksum, CHECKSUM_BYTES }, err));
    SL_TRY(sl_buf_put(ret, sl_view_of(BEGIN_LINE), err));
    for (size_t at = 0; at < with_checksum.len; at += LINE_BYTES) {
        size_t left = with_checksum.len - at;
        char line[COLUMNS + 1];
        size_t columns = sl_base64_encode(
            (struct sl_view){ with_checksum.at + at, left < LINE_BYTES ? left : LINE_BYTES }, line);
        line[columns] = '\n';
        SL_TRY(sl_buf_put(ret, (struct sl_view){ (const uint8_t *)line, columns + 1 }, err));
    }
    return sl_buf_put(ret, sl_view_of(END_LINE), err);
}

/* ---- decrypting the trustee's answer ---- */

/* Each request has its own key, which the editor's key folder stores encrypted to the editor. This
 * decrypts the answer with the key in the file `name`. */
static sl_rc decrypt_with_request_key(struct sl_rehearsal *r, const char *name,
                                      struct sl_age_identity *editor, struct sl_view encrypted,
                                      struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *key = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;
    char path[sizeof((struct sl_os_entry *)0)->name + 128], text[TEXT_MAX + 1];

    (void)snprintf(path, sizeof path, REQUEST_KEYS_DIR "/%.100s",
                   sl_rehearse_alias(SL_ACTOR_EDITOR), name);
    SL_AUTO_FD fd = { r->os, r->os->open(r->os->self, r->work_dir.fd, path, O_RDONLY, 0, 0) };
    ssize_t got = fd.fd >= 0 ? sl_os_pread_all(r->os, fd.fd, text, TEXT_MAX, 0) : -1;
    if (got < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), path);
    struct sl_view file = { (const uint8_t *)text, (size_t)got };
    SL_TRY(sl_age_decrypt_to_secret(file, &editor, 1, &plain, err));
    SL_TRY(sl_age_identity_parse(sl_secret_expose(plain), &key, err));
    return sl_age_decrypt(encrypted, &key, 1, ret, err);
}

static sl_rc decrypt_with_any_request_key(struct sl_rehearsal *r, struct sl_age_identity *editor,
                                          struct sl_view encrypted, struct sl_buf *ret,
                                          struct sl_err *err)
{
    struct sl_os_entry entries[LIST_BATCH];
    char path[128];
    ssize_t got = 0;

    (void)snprintf(path, sizeof path, REQUEST_KEYS_DIR, sl_rehearse_alias(SL_ACTOR_EDITOR));
    SL_AUTO_FD fd = { r->os, r->os->open(r->os->self, r->work_dir.fd, path, O_RDONLY | O_DIRECTORY,
                                         0, 0) };
    while (fd.fd >= 0 && (got = r->os->list(r->os->self, fd.fd, entries, LIST_BATCH)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (strncmp(entries[i].name, "k-", 2) == 0 &&
                decrypt_with_request_key(r, entries[i].name, editor, encrypted, ret, NULL) == SL_OK)
                return SL_OK;
    return sl_fail(
        err, SL_E_BROKEN,
        _("in the rehearsal, the editor cannot decrypt the trustee's answer to their request"));
}

/* ---- altering the proof in the trustee's answer, and signing it again ---- */

static sl_rc sign_altered_answer(const struct sl_age_identity *trustee, struct sl_buf *answer,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(secret) *identity = NULL, *seed = NULL;

    SL_TRY(sl_age_identity_copy_secret(trustee, &identity, err));
    SL_TRY(sl_secret_new_zeroed(SL_SIGN_SEED_BYTES, &seed, err));
    sl_hkdf_sha256(sl_secret_expose(identity), (struct sl_view){ 0 }, sl_view_of(KEY_INFO),
                   sl_secret_fill(seed), SL_SIGN_SEED_BYTES);
    const struct sl_sign_key key = { seed };
    sl_sign_message(&key, PURPOSE, (struct sl_view){ answer->at, SIGNED_BYTES },
                    answer->at + SIGNED_BYTES);
    return SL_OK;
}

sl_rc sl_rehearse_corrupt_approval_proof(struct sl_rehearsal *r, enum sl_actor trustee,
                                         const char *from, const char *to, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *trustee_key = NULL, *editor = NULL;
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(TEXT_MAX), answer = sl_buf_upto(ANSWER_BYTES),
                       reencrypted = sl_buf_upto(TEXT_MAX), out = sl_buf_upto(TEXT_MAX);
    struct sl_age_recipient recipient;
    char text[TEXT_MAX + 1];

    SL_TRY(load_person_identity(r, trustee, &trustee_key, err));
    SL_TRY(load_person_identity(r, SL_ACTOR_EDITOR, &editor, err));
    SL_TRY(read_work_dir_file(r, from, text, err));
    SL_TRY(decode_answer_text(text, &encrypted, err));
    SL_TRY(decrypt_with_any_request_key(r, editor, sl_buf_view(&encrypted), &answer, err));
    if (answer.len != ANSWER_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("a trustee's answer file is malformed"));
    answer.at[RESPONSE_OFFSET] ^= 1;
    SL_TRY(sign_altered_answer(trustee_key, &answer, err));
    sl_age_identity_to_recipient(editor, &recipient);
    SL_TRY(sl_age_encrypt(&recipient, 1, sl_buf_view(&answer), &reencrypted, err));
    SL_TRY(encode_answer_text(sl_buf_view(&reencrypted), &out, err));
    return create_work_dir_file(r, to, sl_buf_view(&out), err);
}
