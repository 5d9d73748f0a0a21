/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts the names under a joint letter, and loads and stores each person's confirmation in the
 * home.
 */
#include "publish/joint_letter_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "home/secret_files.h"

#define ID_INFO           "safelight/1 joint name"
#define ANSWERS_INFO      "safelight/1 joint answers"
/* The answers are split into files by the first hex digit of the signer's id, because a single file
 * could exceed SL_SECRET_FILE_BYTES_MAX. */
#define ANSWER_FILE_COUNT 16u
#define ROW_BYTES         (SL_SIGNER_ID_BYTES + 1u)

_Static_assert(SL_JOINT_ID_TEXT == 2 * SL_SIGNER_ID_BYTES + 1, "an id");

void sl_joint_signers_clear(struct sl_joint_signers *signers)
{
    for (size_t i = 0; i < signers->count; i++)
        sl_buf_clear(&signers->at[i].text);
    if (signers->at != NULL)
        sl_wipe(signers->at, signers->count * sizeof *signers->at);
    free(signers->at);
    *signers = (struct sl_joint_signers){ 0 };
}

static struct sl_joint_signer *find_signer_by_id(const struct sl_joint_signers *signers,
                                                 const uint8_t *id)
{
    for (size_t i = 0; i < signers->count; i++)
        if (memcmp(signers->at[i].id, id, SL_SIGNER_ID_BYTES) == 0)
            return &signers->at[i];
    return NULL;
}

/* ---- loading and saving confirmations: each row is a signer's id and one answer byte ---- */

static sl_rc read_answer_file(const struct sl_joint_signers *signers, unsigned id_digit,
                              char name[SL_SECRET_FILE_NAME_MAX + 1], struct sl_buf *rows,
                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *stored = NULL;
    struct sl_err cause = { 0 };
    char prefix[16];

    (void)snprintf(prefix, sizeof prefix, "j%x-", id_digit);
    SL_TRY(sl_secret_file_derive_name(signers->prod->vault, prefix, ANSWERS_INFO,
                                      signers->letter_hash, name, err));
    sl_rc rc = sl_secret_file_load(signers->prod->home, signers->prod->vault,
                                   SL_SECRET_DIR_REQUESTS, name, &stored, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    struct sl_view bytes = sl_secret_expose(stored);
    bool valid = bytes.len % ROW_BYTES == 0;
    for (size_t at = SL_SIGNER_ID_BYTES; valid && at < bytes.len; at += ROW_BYTES)
        valid = bytes.at[at] <= SL_JOINT_STRUCK;
    if (!valid)
        return sl_fail(err, SL_E_BROKEN,
                       _("the record of which signers of the joint letter have confirmed is "
                         "damaged in this key folder: asked/%s.age"),
                       name);
    return sl_buf_put(rows, bytes, err);
}

static sl_rc load_saved_answers(const struct sl_joint_signers *signers, unsigned id_digit,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) rows = sl_buf_upto(SL_SECRET_FILE_BYTES_MAX);
    char name[SL_SECRET_FILE_NAME_MAX + 1];

    SL_TRY(read_answer_file(signers, id_digit, name, &rows, err));
    for (size_t at = 0; at < rows.len; at += ROW_BYTES) {
        struct sl_joint_signer *signer = find_signer_by_id(signers, rows.at + at);
        if (signer != NULL)
            signer->line.answer = (enum sl_joint_answer)rows.at[at + SL_SIGNER_ID_BYTES];
    }
    return SL_OK;
}

static sl_rc save_changed_answers(const struct sl_joint_signers *signers, unsigned id_digit,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) rows = sl_buf_upto(SL_SECRET_FILE_BYTES_MAX);
    char name[SL_SECRET_FILE_NAME_MAX + 1];
    bool changed = false;

    SL_TRY(read_answer_file(signers, id_digit, name, &rows, err));
    for (const struct sl_joint_signer *signer = signers->at; signer < signers->at + signers->count;
         signer++) {
        uint8_t row[ROW_BYTES] = { 0 };
        size_t at = 0;
        if (signer->id[0] >> 4 != id_digit || signer->line.answer == signer->saved_answer)
            continue;
        while (at < rows.len && memcmp(rows.at + at, signer->id, sizeof signer->id) != 0)
            at += ROW_BYTES;
        memcpy(row, signer->id, sizeof signer->id);
        if (at == rows.len)
            SL_TRY(sl_buf_put(&rows, (struct sl_view){ row, sizeof row }, err));
        rows.at[at + SL_SIGNER_ID_BYTES] = (uint8_t)signer->line.answer;
        changed = true;
    }
    return changed ? sl_secret_file_store(signers->prod->home, signers->prod->vault,
                                          SL_SECRET_DIR_REQUESTS, name, sl_buf_view(&rows), err)
                   : SL_OK;
}

static void mark_answers_saved(const struct sl_joint_signers *signers)
{
    for (size_t i = 0; i < signers->count; i++)
        signers->at[i].saved_answer = signers->at[i].line.answer;
}

sl_rc sl_joint_save_signer_confirmations(const struct sl_joint_signers *signers, struct sl_err *err)
{
    for (unsigned id_digit = 0; id_digit < ANSWER_FILE_COUNT && signers->count > 0; id_digit++)
        SL_TRY(save_changed_answers(signers, id_digit, err));
    mark_answers_saved(signers);
    return SL_OK;
}

/* ---- decrypting the names ---- */

struct decryptor {
    struct sl *sl;
    struct sl_age_identity *identity;
    struct sl_secret *key;
    struct sl_joint_signers *signers;
    struct sl_joint_named *result;
};

static sl_rc add_signer(struct sl_joint_signers *signers, const struct sl_joint_name *n,
                        const uint8_t *id, struct sl_err *err)
{
    static const uint8_t nul[] = { 0 };
    struct sl_joint_signer *signer = &signers->at[signers->count++];

    memcpy(signer->id, id, sizeof signer->id);
    sl_hex_encode((struct sl_view){ signer->id, sizeof signer->id }, signer->line.id);
    sl_duplicate_traits_from_signer(n, &signer->traits);
    signer->text = sl_buf_upto(n->name.len + n->contact.len + 2);
    SL_TRY(sl_buf_put(&signer->text, n->name, err));
    SL_TRY(sl_buf_put(&signer->text, (struct sl_view){ nul, 1 }, err));
    SL_TRY(sl_buf_put(&signer->text, n->contact, err));
    SL_TRY(sl_buf_put(&signer->text, (struct sl_view){ nul, 1 }, err));
    signer->line.name = (const char *)signer->text.at;
    signer->line.reach = signer->line.name + n->name.len + 1;
    return SL_OK;
}

/* Parses a decrypted name into *ret. Returns NULL if it is a valid name for this letter, and
 * otherwise the reason why it is not. */
static const char *parse_signer_name(const struct decryptor *decryptor, sl_rc decrypt_rc,
                                     struct sl_view plain, struct sl_joint_name *ret)
{
    if (decrypt_rc == SL_E_REFUSED)
        return _("the name was encrypted for another joint letter, or by a forged page, so it "
                 "cannot be read");
    if (decrypt_rc != SL_OK)
        return _("the encrypted name was changed in transit, so it cannot be decrypted");
    if (!sl_joint_signer_read(plain, ret))
        return _("the decrypted text is not a valid name for the joint letter, so it does not "
                 "count as a signer");
    /* LETTER-5: a name counts only for the letter whose hash it contains. */
    if (!sl_constant_time_equal(ret->letter_hash, decryptor->signers->letter_hash,
                                sizeof ret->letter_hash))
        return _("the person signed another text, or agreed to another minimum number of signers, "
                 "so the name does not count for this joint letter");
    return NULL;
}

static sl_rc add_encrypted_signer(const struct decryptor *decryptor,
                                  const struct sl_joint_encrypted_name *encrypted,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_JOINT_PLAIN_BYTES);
    uint8_t id[SL_SIGNER_ID_BYTES];
    struct sl_joint_name n = { 0 };

    SL_TRY(sl_check_cancelled(decryptor->sl, err));
    sl_rc rc =
        sl_age_decrypt((struct sl_view){ encrypted->ciphertext, sizeof encrypted->ciphertext },
                       &decryptor->identity, 1, &plain, NULL);
    if (rc == SL_E_SYSTEM)
        return sl_fail_memory(err);
    const char *reason = parse_signer_name(decryptor, rc, sl_buf_view(&plain), &n);
    if (reason != NULL) {
        sl_warn(decryptor->sl, NULL, _("a signer's encrypted name in '%s' is skipped: %s"),
                sl_printable(encrypted->path).text, reason);
        decryptor->result->strange++;
        return SL_OK;
    }
    /* LETTER-8: identical names get the same id, and count once. Typed ids stay in the shell's
     * history, so the id depends on the locker's key: without it, nobody can test a guessed
     * name. */
    sl_hkdf_sha256(sl_secret_expose(decryptor->key), sl_buf_view(&plain), sl_view_of(ID_INFO), id,
                   sizeof id);
    if (find_signer_by_id(decryptor->signers, id) == NULL)
        return add_signer(decryptor->signers, &n, id, err);
    decryptor->result->repeated++;
    return SL_OK;
}

static int compare_signers_by_name(const void *left, const void *right)
{
    const struct sl_joint_signer *a = left, *b = right;
    int cmp = strcmp(a->line.name, b->line.name);

    return cmp != 0 ? cmp : strcmp(a->line.reach, b->line.reach);
}

sl_rc sl_joint_signers_decrypt(struct sl *sl, const struct sl_production *prod, int locker,
                               const struct sl_joint_letter_file *letter,
                               const struct sl_joint_collection *collected,
                               struct sl_joint_signers *ret, struct sl_joint_named *result,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    struct sl_age_identity *identity = prod->vault->locker_identities[locker];

    *ret = (struct sl_joint_signers){ .prod = prod,
                                      .at = calloc(collected->count + 1, sizeof *ret->at) };
    SL_TRY(sl_check_alloc(ret->at, err));
    memcpy(ret->letter_hash, letter->hash, sizeof ret->letter_hash);
    SL_TRY(sl_age_identity_copy_secret(identity, &key, err));
    const struct decryptor decryptor = { sl, identity, key, ret, result };
    for (size_t i = 0; i < collected->count; i++)
        SL_TRY(add_encrypted_signer(&decryptor, &collected->names[i], err));
    qsort(ret->at, ret->count, sizeof *ret->at, compare_signers_by_name);
    for (unsigned id_digit = 0; id_digit < ANSWER_FILE_COUNT; id_digit++)
        SL_TRY(load_saved_answers(ret, id_digit, err));
    mark_answers_saved(ret);
    return SL_OK;
}
