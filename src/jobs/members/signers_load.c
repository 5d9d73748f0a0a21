/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses the signers file that a home trusts. Each quorum has one. For the original trustees it is
 * the first that the home has seen. For later trustees it is the one that enough of them have
 * signed.
 */
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/signers_files.h"
#include "journal/quorum_chain.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "signing/letter.h"

#define ANY_EPOCH UINT64_MAX /* above the epoch of every quorum */

/* ---- Finding the newest quorum before a given epoch ---- */

static const struct sl_journal_quorum *find_past_quorum(const struct sl_journal *j,
                                                        uint64_t below_epoch)
{
    const struct sl_quorum_chain *all = j != NULL ? sl_journal_quorum_chain(j) : NULL;
    const struct sl_journal_quorum *found = NULL;

    for (size_t i = 0; all != NULL && i < all->quorum_count; i++) {
        const struct sl_journal_quorum *q = &all->quorums[i];
        if ((all->current.quorums_ever >> i & 1) != 0 && q->motion != NULL &&
            q->block.epoch < below_epoch && (found == NULL || q->block.epoch > found->block.epoch))
            found = q;
    }
    return found;
}

/* Finds the newest quorum before `below_epoch` that is or was in force, as far as the home and the
 * journal know. */
static sl_rc find_newest_quorum(const struct sl_vault *v, const struct sl_journal *j,
                                uint64_t below_epoch, struct sl_signers_state *ret,
                                struct sl_err *err)
{
    const struct sl_vault_successors *successors = &v->successors;

    *ret = (struct sl_signers_state){ .file = sl_buf_upto(SL_SIGNERS_FILE_MAX) };
    SL_TRY(sl_quorum_load_current(v, &ret->quorum, err));
    if (successors->quorum_bytes > 0 && ret->quorum.epoch < below_epoch) {
        memcpy(ret->trustees, successors->trustees, sizeof ret->trustees);
        return SL_OK;
    }
    const struct sl_journal_quorum *q =
        successors->quorum_bytes > 0 ? find_past_quorum(j, below_epoch) : NULL;
    if (q == NULL) {
        memcpy(ret->trustees, v->trustees, sizeof ret->trustees);
        return sl_quorum_load_initial(v, &ret->quorum, err);
    }
    ret->quorum = q->block;
    for (size_t i = 0; i < q->block.count; i++) {
        memcpy(ret->trustees[i].alias, q->aliases[i], sizeof ret->trustees[i].alias);
        ret->trustees[i].recipient = q->motion->parsed.trustees[i].contact.recipient;
    }
    return SL_OK;
}

/* ---- Deciding which signers file in the journal to trust ---- */

static sl_rc read_signers_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                struct sl_buf *body, struct sl_text_journal_body *text,
                                struct sl_signers_file *ret, struct sl_err *err)
{
    SL_TRY(sl_journal_read_journal_body(j, e, body, err));
    SL_TRY(sl_text_journal_body_read(sl_buf_view(body), text, err));
    return sl_signers_file_read(text->signers_file, ret, err);
}

/* Returns whether the signers file is valid for an earlier or later quorum. Each quorum has its own
 * file, so such a file needs no warning. */
static bool belongs_to_other_quorum(const struct sl_vault *v, struct sl_journal *j,
                                    const struct sl_signers_state *state,
                                    const struct sl_signers_file *signers_file)
{
    uint64_t below_epoch = v->successors.quorum_bytes > 0 ? ANY_EPOCH : 0;
    bool found = false;

    while (below_epoch > 0 && !found) {
        struct sl_signers_state candidate = { 0 };
        sl_rc rc = find_newest_quorum(v, j, below_epoch, &candidate, NULL);
        below_epoch = rc == SL_OK ? candidate.quorum.epoch : 0;
        found = rc == SL_OK && candidate.quorum.epoch != state->quorum.epoch &&
                sl_signers_validate_file(&candidate, j, signers_file, NULL) == SL_OK;
        sl_signers_state_clear(&candidate);
    }
    return found;
}

/* A signers file is trusted if the administrator published it or, since the administrator may be
 * arrested first, if enough of its own keys signed it (VOICE-12). For later trustees only their
 * signatures count (VOICE-14). */
static sl_rc copy_signers_file_if_authorised(struct sl_journal *j, const struct sl_journal_entry *e,
                                             const struct sl_signers_state *state,
                                             const struct sl_signers_file *signers_file,
                                             struct sl_view file, struct sl_buf *ret,
                                             struct sl_err *err)
{
    struct sl_signers_tally signatures;

    if (state->quorum.epoch == 0 && e->fields->author.role == SL_ROLE_ADMIN)
        return sl_buf_put(ret, file, err);
    SL_TRY(sl_signers_collect_signatures(j, &state->quorum, signers_file, file, &signatures, err));
    return (unsigned)__builtin_popcount(signatures.signed_mask) >= signers_file->need
               ? sl_buf_put(ret, file, err)
               : SL_OK;
}

/* Copies the entry's signers file to *ret if it is valid and authorised. Otherwise *ret stays
 * empty. */
static sl_rc read_trusted_signers_file(struct sl *sl, struct sl_production *prod,
                                       struct sl_journal *j, const struct sl_journal_entry *e,
                                       struct sl_signers_state *state, struct sl_buf *ret,
                                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_text_journal_body text;
    struct sl_signers_file signers_file;
    struct sl_err cause = { 0 };

    sl_rc rc = read_signers_entry(j, e, &body, &text, &signers_file, &cause);
    if (rc == SL_OK) {
        rc = sl_signers_validate_file(state, j, &signers_file, &cause);
        if (rc != SL_OK && belongs_to_other_quorum(prod->vault, j, state, &signers_file))
            return SL_OK;
    }
    if (rc == SL_OK && sl_signers_is_own_key_announced(state, prod->vault, j) &&
        sl_signers_omits_own_key(state, prod->vault, &signers_file)) {
        state->without_me = signers_file;
        rc = sl_fail_as(
            &cause, SL_E_REFUSED, SL_TAG("signers-doubtful"),
            _("the signers file does not include your signing key, although you announced "
              "it in the journal, so your signatures would not count\n"
              "  call the administrator, make sure that you recognise them, and ask who "
              "wrote the file\n"
              "  if they may be arrested, call another trustee instead"));
    }
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_warn(sl, SL_TAG("signers-doubtful", .cause = &cause),
                _("a signers file in the journal is ignored: %s"), cause.text);
    else
        SL_TRY(copy_signers_file_if_authorised(j, e, state, &signers_file, text.signers_file, ret,
                                               err));
    return SL_OK;
}

/* Saves the journal's signers file only if there is exactly one (VOICE-4). With several, the first
 * cannot be determined: authors choose their entries' dates, and the administrator's home may have
 * been seized. */
static sl_rc adopt_signers_from_journal(struct sl *sl, struct sl_production *prod,
                                        struct sl_journal *j, struct sl_signers_state *state,
                                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) first = sl_buf_upto(SL_SIGNERS_FILE_MAX);
    const struct sl_journal_entry *e = NULL;

    while (state->ambiguous.count == 0 &&
           (e = sl_trusted_next_entry(j, SL_ENTRY_TEXT, e)) != NULL) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(SL_SIGNERS_FILE_MAX);
        if (e->fields->is_signers_file)
            SL_TRY(read_trusted_signers_file(sl, prod, j, e, state, &next, err));
        if (next.len > 0 && first.len == 0)
            SL_TRY(sl_buf_put(&first, sl_buf_view(&next), err));
        if (next.len > 0 && !sl_field_equal(sl_buf_view(&first), sl_buf_view(&next)))
            SL_TRY(sl_signers_file_read(sl_buf_view(&first), &state->ambiguous, err));
    }
    if (state->ambiguous.count == 0)
        return first.len > 0 ? sl_signers_save_file(state, prod, sl_buf_view(&first), err) : SL_OK;
    sl_warn(sl, SL_TAG("signers-doubtful"),
            _("the journal has several signers files, and this key folder cannot tell which one is "
              "genuine, so it trusts none\n"
              "  get the right signers file (VOICE.txt), compare its fingerprint aloud with "
              "another trustee, then import it:\n"
              "  safelight signers --in VOICE.txt"));
    return SL_OK;
}

/* A home keeps the first signers file that it saw, so a different one only causes a warning
 * (VOICE-4). */
static void warn_of_other_signers_files(struct sl *sl, const struct sl_vault *v,
                                        struct sl_journal *j, const struct sl_signers_state *state)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t known_hash[SL_SHA256_BYTES];

    sl_sha256_of(sl_buf_view(&state->file), known_hash);
    while ((e = sl_trusted_next_entry(j, SL_ENTRY_TEXT, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_text_journal_body text;
        struct sl_signers_file signers_file;
        if (!e->fields->is_signers_file || e->fields->author.role != SL_ROLE_ADMIN ||
            sl_constant_time_equal(e->fields->subject_hash, known_hash, sizeof known_hash))
            continue;
        if (v->successors.quorum_bytes > 0 &&
            read_signers_entry(j, e, &body, &text, &signers_file, NULL) == SL_OK &&
            belongs_to_other_quorum(v, j, state, &signers_file))
            continue;
        sl_warn(
            sl, SL_TAG("signers-doubtful"),
            _("the journal has a signers file that differs from the first one that this key folder "
              "saw: it is ignored\n"
              "  call the administrator, make sure that you recognise them, and ask who wrote it\n"
              "  if they may be arrested, call another trustee instead"));
        return;
    }
}

/* ---- Loading one quorum's signers file from the home or the journal ---- */

static sl_rc load_saved_signers_file(struct sl *sl, const struct sl_production *prod,
                                     struct sl_signers_state *state, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *saved = NULL;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_signers_files_load(prod->home, prod->vault, state->quorum.epoch, &saved, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc == SL_OK)
        rc = sl_signers_file_read(sl_secret_expose(saved), &state->parsed, &cause);
    if (rc == SL_OK)
        return sl_buf_put(&state->file, sl_secret_expose(saved), err);
    if (rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    sl_warn(sl, SL_TAG("key-damaged", .cause = &cause),
            _("the signers file stored in this key folder is damaged: %s"), cause.text);
    return SL_OK;
}

static sl_rc load_signers_state(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                uint64_t below_epoch, struct sl_signers_state *ret,
                                struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    SL_TRY(find_newest_quorum(prod->vault, j, below_epoch, ret, err));
    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    ret->own_number = sl_quorum_trustee_number(&ret->quorum, own_key);
    SL_TRY(load_saved_signers_file(sl, prod, ret, err));
    if (j == NULL)
        return SL_OK;
    if (ret->parsed.count == 0)
        SL_TRY(adopt_signers_from_journal(sl, prod, j, ret, err));
    if (ret->parsed.count > 0)
        warn_of_other_signers_files(sl, prod->vault, j, ret);
    return SL_OK;
}

static bool has_any_signers_file(const struct sl_signers_state *state)
{
    return state->parsed.count > 0 || state->ambiguous.count > 0;
}

/* ---- Choosing the quorum whose signers file is loaded ---- */

sl_rc sl_signers_load_for_current_quorum(struct sl *sl, struct sl_production *prod,
                                         struct sl_journal *j, struct sl_signers_state *ret,
                                         struct sl_err *err)
{
    *ret = (struct sl_signers_state){ 0 };
    if (prod->vault->quorum_bytes == 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("no-trustees"),
            _("this production has no trustees, so only this machine could sign for it: "
              "signing for the film-makers needs trustees"));
    return load_signers_state(sl, prod, j, ANY_EPOCH, ret, err);
}

sl_rc sl_signers_load_newest_before_epoch(struct sl *sl, struct sl_production *prod,
                                          struct sl_journal *j, uint32_t epoch,
                                          struct sl_signers_state *ret, struct sl_err *err)
{
    *ret = (struct sl_signers_state){ 0 };
    while (epoch > 0) {
        SL_TRY(load_signers_state(sl, prod, j, epoch, ret, err));
        if (has_any_signers_file(ret))
            return SL_OK;
        epoch = ret->quorum.epoch;
        sl_signers_state_clear(ret);
    }
    return SL_OK;
}

sl_rc sl_signers_load_newest_available(struct sl *sl, struct sl_production *prod,
                                       struct sl_journal *j, struct sl_signers_state *ret,
                                       struct sl_err *err)
{
    struct sl_signers_state previous;

    SL_TRY(sl_signers_load_for_current_quorum(sl, prod, j, ret, err));
    if (has_any_signers_file(ret))
        return SL_OK;
    sl_rc rc = sl_signers_load_newest_before_epoch(sl, prod, j, ret->quorum.epoch, &previous, err);
    if (rc != SL_OK || !has_any_signers_file(&previous)) {
        sl_signers_state_clear(&previous);
        return rc;
    }
    sl_signers_state_clear(ret);
    *ret = previous;
    return SL_OK;
}

sl_rc sl_signers_load_for_own_quorum(struct sl *sl, struct sl_production *prod,
                                     struct sl_journal *j, struct sl_signers_state *ret,
                                     struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    uint64_t below_epoch = prod->vault->successors.quorum_bytes > 0 ? ANY_EPOCH : 0;

    sl_sign_get_public_key(&prod->vault->sign_key, own_key);
    while (below_epoch > 0) {
        SL_TRY(find_newest_quorum(prod->vault, j, below_epoch, ret, err));
        bool is_in_quorum = sl_quorum_trustee_number(&ret->quorum, own_key) > 0;
        uint64_t epoch = ret->quorum.epoch;
        sl_signers_state_clear(ret);
        if (is_in_quorum)
            return load_signers_state(sl, prod, j, epoch + 1, ret, err);
        below_epoch = epoch;
    }
    return sl_signers_load_newest_available(sl, prod, j, ret, err);
}
