/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates the film-makers' signers file against the keys that trustees announced, and counts the
 * signatures on a text in the journal.
 */
#include "members/signers_state.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/signers_files.h"
#include "members/trusted_entries.h"
#include "signing/letter.h"

void sl_signers_state_clear(struct sl_signers_state *state)
{
    sl_buf_clear(&state->file);
    *state = (struct sl_signers_state){ 0 };
}

/* ---- Looking up the signing keys that trustees announced in the journal ---- */

/* Returns whether the entry announces the key of trustee `number` of this quorum. Two rival motions
 * may have the same epoch, so a later trustee must have written the entry personally. */
static bool announces_trustee_key(const struct sl_journal_entry *e, const struct sl_quorum *q,
                                  unsigned number)
{
    return e->fields->trustee == number && e->fields->epoch == q->epoch &&
           (q->epoch == 0 || sl_trusted_is_written_by(e, q->keys[number - 1]));
}

bool sl_signers_has_announced(const struct sl_journal *j, const struct sl_quorum *q,
                              unsigned trustee_number, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    const struct sl_journal_entry *e = NULL;

    while ((e = sl_trusted_next_entry(j, SL_ENTRY_SIGNING_KEY, e)) != NULL)
        if (announces_trustee_key(e, q, trustee_number) &&
            sl_constant_time_equal(e->fields->subject_key, key, SL_SIGN_PUBLIC_BYTES))
            return true;
    return false;
}

void sl_signers_get_announced_keys(const struct sl_signers_state *state, const struct sl_journal *j,
                                   struct sl_signers_file *ret)
{
    *ret = (struct sl_signers_file){ .need = sl_signers_threshold(state->quorum.need,
                                                                  state->quorum.count),
                                     .count = state->quorum.count };
    for (unsigned number = 1; number <= ret->count; number++) {
        const struct sl_journal_entry *first = NULL, *e = NULL;
        while ((e = sl_trusted_next_entry(j, SL_ENTRY_SIGNING_KEY, e)) != NULL)
            if (announces_trustee_key(e, &state->quorum, number) &&
                sl_entry_has_lower_hash(e, first))
                first = e;
        if (first == NULL)
            continue;
        ret->present |= 1u << number;
        memcpy(ret->keys[number - 1], first->fields->subject_key, SL_SIGN_PUBLIC_BYTES);
    }
}

sl_rc sl_signers_get_own_private_key(const struct sl_vault *v, struct sl_sign_key *ret,
                                     struct sl_err *err)
{
    if (v->text_sign_key.bytes != NULL)
        return sl_secret_copy(sl_secret_expose(v->text_sign_key.bytes), &ret->bytes, err);
    if (v->person == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder cannot sign, because it has no personal key: use a "
                         "person's own key folder"));
    /* The signing key is derived from the person's identity and the production's id (VOICE-1). */
    return sl_signers_derive_signing_key(
        v->person, (struct sl_view){ v->production, sizeof v->production }, ret, err);
}

/* Returns false if this home cannot derive a signing key. */
static bool get_own_public_key(const struct sl_vault *v, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    struct sl_sign_key key = { 0 };

    if (sl_signers_get_own_private_key(v, &key, NULL) != SL_OK)
        return false;
    sl_sign_get_public_key(&key, ret);
    sl_secret_free(key.bytes);
    return true;
}

bool sl_signers_is_own_key_announced(const struct sl_signers_state *state, const struct sl_vault *v,
                                     const struct sl_journal *j)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    return state->own_number > 0 && get_own_public_key(v, own_key) &&
           sl_signers_has_announced(j, &state->quorum, state->own_number, own_key);
}

uint32_t sl_signers_find_key_conflicts(const struct sl_signers_state *state,
                                       const struct sl_vault *v, const struct sl_journal *j,
                                       struct sl_signers_file *signers_file)
{
    const bool knows_own = sl_signers_is_own_key_announced(state, v, j) &&
                           (signers_file->present >> state->own_number & 1) != 0 &&
                           get_own_public_key(v, signers_file->keys[state->own_number - 1]);
    uint32_t conflicts = 0;

    for (unsigned i = 1; i <= signers_file->count; i++) {
        const struct sl_journal_entry *e = NULL;
        if ((signers_file->present >> i & 1) == 0 || (knows_own && i == state->own_number))
            continue;
        while ((e = sl_trusted_next_entry(j, SL_ENTRY_SIGNING_KEY, e)) != NULL)
            if (announces_trustee_key(e, &state->quorum, i) &&
                !sl_constant_time_equal(e->fields->subject_key, signers_file->keys[i - 1],
                                        SL_SIGN_PUBLIC_BYTES))
                conflicts |= 1u << i;
    }
    const uint32_t unambiguous = signers_file->present & ~conflicts;
    for (unsigned i = 1; i <= signers_file->count; i++)
        for (unsigned k = 1; k < i; k++)
            if ((unambiguous >> i & unambiguous >> k & 1) != 0 &&
                sl_constant_time_equal(signers_file->keys[i - 1], signers_file->keys[k - 1],
                                       SL_SIGN_PUBLIC_BYTES))
                conflicts |= 1u << i | 1u << k;
    return conflicts;
}

/* ---- Checking and saving a signers file ---- */

bool sl_signers_omits_own_key(const struct sl_signers_state *state, const struct sl_vault *v,
                              const struct sl_signers_file *signers_file)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    return state->own_number > 0 && get_own_public_key(v, own_key) &&
           ((signers_file->present >> state->own_number & 1) == 0 ||
            !sl_constant_time_equal(own_key, signers_file->keys[state->own_number - 1],
                                    sizeof own_key));
}

sl_rc sl_signers_validate_file(const struct sl_signers_state *state, const struct sl_journal *j,
                               const struct sl_signers_file *signers_file, struct sl_err *err)
{
    if (signers_file->is_personal)
        return sl_fail(err, SL_E_REFUSED,
                       _("this signers file belongs to one person, not to the film-makers"));
    /* The number of signatures needed follows from the quorum (VOICE-2). */
    if (signers_file->count != state->quorum.count ||
        signers_file->need != sl_signers_threshold(state->quorum.need, state->quorum.count))
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("signers-doubtful"),
            _("this signers file is rejected: it requires signatures from %u of %u keys, but this "
              "production has a different number of trustees or of required signatures"),
            signers_file->need, signers_file->count);
    /* Every key in the file must have been announced by its trustee (VOICE-4). */
    for (unsigned i = 1; j != NULL && i <= signers_file->count; i++)
        if ((signers_file->present >> i & 1) != 0 &&
            !sl_signers_has_announced(j, &state->quorum, i, signers_file->keys[i - 1]))
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("may-be-forged"),
                _("this signers file may be forged: line %u has a key that trustee '%s' "
                  "never announced as their signing key"),
                i, state->trustees[i - 1].alias);
    return SL_OK;
}

sl_rc sl_signers_save_file(struct sl_signers_state *state, const struct sl_production *prod,
                           struct sl_view file, struct sl_err *err)
{
    struct sl_signers_file signers_file;

    SL_TRY(sl_signers_file_read(file, &signers_file, err));
    SL_TRY(sl_signers_files_store(prod->home, prod->vault, state->quorum.epoch, file, err));
    state->parsed = signers_file;
    state->file.len = 0;
    return sl_buf_put(&state->file, file, err);
}

sl_rc sl_signers_get_own_private_key_if_listed(const struct sl_signers_state *state,
                                               const struct sl_vault *v,
                                               const struct sl_signers_file *signers_file,
                                               struct sl_sign_key *ret, struct sl_err *err)
{
    struct sl_sign_key key = { 0 };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    if (state->own_number == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("trustee-needed"),
                          _("only a trustee can sign for the film-makers"));
    SL_TRY(sl_signers_get_own_private_key(v, &key, err));
    sl_sign_get_public_key(&key, own_key);
    bool is_listed = (signers_file->present >> state->own_number & 1) != 0;
    if (is_listed && sl_constant_time_equal(own_key, signers_file->keys[state->own_number - 1],
                                            sizeof own_key)) {
        *ret = key;
        return SL_OK;
    }
    sl_secret_free(key.bytes);
    /* A trustee signs only if the signers file has their own key (VOICE-4). */
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG(is_listed ? "may-be-forged" : "signers-doubtful"),
                      is_listed ? _("line %u of the signers file should have your key, but has a "
                                    "different one: nothing was signed\n"
                                    "  tell the other trustees")
                                : _("your key (line %u) is missing from the signers file, so your "
                                    "signature would not count"),
                      state->own_number);
}

/* ---- Verifying and counting the trustees' signatures on a text ---- */

/* Adds one trustee's answer to the tally. Sets *counted to `e` if the entry has a valid
 * signature. */
static sl_rc tally_signature(struct sl_journal *j, const struct sl_journal_entry *e,
                             const struct sl_signers_file *signers_file, struct sl_view text,
                             struct sl_signers_tally *tally,
                             const struct sl_journal_entry **counted, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_ssh_signature signature;
    struct sl_signature_body fields;

    SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
    SL_TRY(sl_signature_body_read(sl_buf_view(&body), &fields, err));
    tally->refused_mask |= 1u << fields.number;
    if ((signers_file->present >> fields.number & 1) == 0)
        return SL_OK;
    memcpy(signature.key, signers_file->keys[fields.number - 1], sizeof signature.key);
    memcpy(signature.bytes, fields.signature, sizeof signature.bytes);
    if (!sl_ssh_sign_verify(&signature, text))
        return SL_OK;
    tally->signed_mask |= 1u << fields.number;
    tally->signatures[fields.number - 1] = signature;
    *counted = e;
    return SL_OK;
}

sl_rc sl_signers_collect_signatures(struct sl_journal *j, const struct sl_quorum *q,
                                    const struct sl_signers_file *signers_file, struct sl_view text,
                                    struct sl_signers_tally *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;
    const struct sl_journal_entry *counted[SL_TRUSTEES_MAX + 1] = { 0 };
    uint8_t hash[SL_SHA256_BYTES];

    *ret = (struct sl_signers_tally){ 0 };
    sl_sha256_of(text, hash);
    while ((e = sl_trusted_next_entry_about(j, SL_ENTRY_SIGNATURE, hash, e)) != NULL) {
        struct sl_err cause = { 0 };
        const unsigned number = e->fields->trustee;
        /* Any number of entries from one trustee are examined. With a limit, a thief with the key
         * could hide the owner's signature behind invalid entries (VOICE-17). */
        if (number > q->count || !sl_trusted_is_written_by(e, q->keys[number - 1]) ||
            !sl_entry_has_lower_hash(e, counted[number]))
            continue;
        if (tally_signature(j, e, signers_file, text, ret, &counted[number], &cause) == SL_E_SYSTEM)
            return sl_fail_from(err, SL_E_SYSTEM, &cause);
    }
    ret->refused_mask &= ~ret->signed_mask;
    return SL_OK;
}
