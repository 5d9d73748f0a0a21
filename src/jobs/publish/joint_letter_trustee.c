/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's checks before signing a joint letter or its list of names, and before approving a
 * request to decrypt the names.
 */
#include "publish/joint_letter_trustee.h"

#include <stdio.h>

#include "base/message.h"
#include "format/signing_bodies.h"
#include "home/secret_files.h"
#include "members/trusted_entries.h"
#include "publish/joint_letter_count.h"

#define PROMISE_FILE      "p-promise"
#define PROMISE_BYTES_MAX 160u

/* ---- checks before signing ---- */

int sl_joint_find_locker(const struct sl_vault *v, const struct sl_age_recipient *recipient)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (sl_constant_time_equal(v->lockers[i].recipient.point, recipient->point,
                                   sizeof recipient->point))
            return (int)i;
    return -1;
}

/* If too few people sign a joint letter, its trustees delete its production. So no film may
 * depend on the same production. */
sl_rc sl_joint_require_one_quorum_locker(const struct sl_vault *v, struct sl_err *err)
{
    if (v->locker_count == 1 && v->quorum_bytes > 0)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("a joint letter needs its own production, with trustees and one locker\n"
                     "  create one: safelight init NAME --locker names --trustee CONTACT ..."));
}

sl_rc sl_joint_check_letter_locker_key(const struct sl_vault *v,
                                       const struct sl_joint_promise *promise, struct sl_err *err)
{
    /* LETTER-4: the key in the letter must be that of this production's locker. */
    if (sl_joint_find_locker(v, &promise->recipient) < 0)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("may-be-forged"),
            _("the signers' names will be encrypted with the key in the letter's last line, which "
              "is not your locker's key, so somebody else could read every name\n"
              "  tell the other trustees"));
    return sl_joint_require_one_quorum_locker(v, err);
}

sl_rc sl_joint_check_list_keeps_promise(const struct sl_vault *v, const struct sl_joint_list *list,
                                        const struct sl_joint_promise *promise, struct sl_err *err)
{
    SL_TRY(sl_joint_check_letter_locker_key(v, promise, err));
    SL_TRY(sl_joint_check_enough_names(list->name_count, promise->min_names, err));
    /* LETTER-11: the list must state the same minimum number of signers as its letter. */
    if (list->promised == promise->min_names)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("may-be-forged"),
        _("this list of signers gives a minimum of %u names, but its joint letter promises %u"),
        list->promised, promise->min_names);
}

/* ---- the promised minimum of signers: the highest in any letter for the locker ---- */

static void raise_min_names_from_text(const struct sl_vault *v, struct sl_view text, int locker,
                                      unsigned *min_names)
{
    struct sl_joint_promise promise;

    if (sl_joint_promise_read(text, &promise) &&
        sl_joint_find_locker(v, &promise.recipient) == locker && promise.min_names > *min_names)
        *min_names = promise.min_names;
}

static sl_rc raise_min_names_from_home(const struct sl_production *prod, int locker,
                                       unsigned *min_names, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *stored = NULL;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, PROMISE_FILE,
                                   &stored, &cause);
    if (rc == SL_OK)
        raise_min_names_from_text(prod->vault, sl_secret_expose(stored), locker, min_names);
    return rc == SL_OK || rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
}

static sl_rc promise_file_name(const struct sl_vault *v, const uint8_t letter_hash[SL_SHA256_BYTES],
                               char ret[SL_SECRET_FILE_NAME_MAX + 1], struct sl_err *err)
{
    return sl_secret_file_derive_name(v, "p-", "safelight/1 joint letter signed", letter_hash, ret,
                                      err);
}

static sl_rc write_promise_file(const struct sl_production *prod, const char *name,
                                const struct sl_joint_promise *promise, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(PROMISE_BYTES_MAX);

    SL_TRY(sl_joint_promise_write(promise, &line, err));
    return sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name,
                                sl_buf_view(&line), err);
}

sl_rc sl_joint_save_promise(const struct sl_production *prod,
                            const uint8_t letter_hash[SL_SHA256_BYTES],
                            const struct sl_joint_promise *promise, struct sl_err *err)
{
    char name[SL_SECRET_FILE_NAME_MAX + 1];
    struct sl_joint_promise highest = *promise;

    SL_TRY(raise_min_names_from_home(prod, sl_joint_find_locker(prod->vault, &promise->recipient),
                                     &highest.min_names, err));
    SL_TRY(write_promise_file(prod, PROMISE_FILE, &highest, err));
    SL_TRY(promise_file_name(prod->vault, letter_hash, name, err));
    return write_promise_file(prod, name, promise, err);
}

/* A letter in the journal counts only if enough trustees have signed it. Otherwise anybody who can
 * request a signature could keep any locker locked. */
static sl_rc raise_min_names_from_entry(struct sl *sl, struct sl_production *prod,
                                        struct sl_journal *j, const struct sl_journal_entry *e,
                                        int locker, unsigned *min_names, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(signers_state) signers_state = { 0 };
    struct sl_signers_tally tally = { 0 };
    struct sl_text_body text;
    unsigned raised = *min_names;

    if (e->fields->is_signers_file)
        return SL_OK;
    const sl_rc rc = sl_journal_fetch_body(j, e, &body, err);
    if (rc != SL_OK || sl_text_body_read(sl_buf_view(&body), &text, NULL) != SL_OK)
        return rc == SL_E_SYSTEM ? rc : SL_OK;
    raise_min_names_from_text(prod->vault, text.text, locker, &raised);
    if (raised == *min_names)
        return SL_OK;
    SL_TRY(sl_signers_load_newest_available(sl, prod, j, &signers_state, err));
    if (signers_state.parsed.count == 0)
        return SL_OK;
    SL_TRY(sl_signers_collect_signatures(j, &signers_state.quorum, &signers_state.parsed, text.text,
                                         &tally, err));
    if ((unsigned)__builtin_popcount(tally.signed_mask) >= signers_state.parsed.need)
        *min_names = raised;
    return SL_OK;
}

/* ---- finding the letter to which a list of names refers ---- */

/* Returns SL_E_MISSING if this trustee has not signed the letter with this key folder. */
static sl_rc find_promise_in_home(const struct sl_production *prod,
                                  const uint8_t letter_hash[SL_SHA256_BYTES],
                                  struct sl_joint_promise *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *stored = NULL;
    char name[SL_SECRET_FILE_NAME_MAX + 1];

    SL_TRY(promise_file_name(prod->vault, letter_hash, name, err));
    SL_TRY(
        sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &stored, err));
    return sl_joint_promise_read(sl_secret_expose(stored), ret) ? SL_OK : SL_E_MISSING;
}

/* Returns SL_E_MISSING if the letter is not in the journal, or if neither this trustee nor enough
 * others have signed it. */
static sl_rc find_promise_in_journal(struct sl_journal *j,
                                     const struct sl_signers_state *signers_state,
                                     const uint8_t letter_hash[SL_SHA256_BYTES],
                                     struct sl_joint_promise *ret, struct sl_err *err)
{
    const struct sl_journal_entry *e = NULL;

    while (j != NULL && signers_state->parsed.count > 0 &&
           (e = sl_trusted_next_entry_about(j, SL_ENTRY_TEXT, letter_hash, e)) != NULL) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        struct sl_signers_tally tally = { 0 };
        uint8_t hash[SL_SHA256_BYTES];
        struct sl_text_body text;
        if (sl_journal_fetch_body(j, e, &body, NULL) != SL_OK ||
            sl_text_body_read(sl_buf_view(&body), &text, NULL) != SL_OK)
            continue;
        sl_sha256_of(text.text, hash);
        /* VOICE-10: an entry may claim this hash but contain another text. */
        if (!sl_constant_time_equal(hash, letter_hash, sizeof hash))
            continue;
        SL_TRY(sl_signers_collect_signatures(j, &signers_state->quorum, &signers_state->parsed,
                                             text.text, &tally, err));
        bool is_signed =
            (tally.signed_mask >> signers_state->own_number & 1) != 0 ||
            (unsigned)__builtin_popcount(tally.signed_mask) >= signers_state->parsed.need;
        return is_signed && sl_joint_promise_read(text.text, ret) ? SL_OK : SL_E_MISSING;
    }
    return SL_E_MISSING;
}

sl_rc sl_joint_check_list_against_letter(const struct sl_production *prod, struct sl_journal *j,
                                         const struct sl_signers_state *signers_state,
                                         const struct sl_joint_list *list, struct sl_err *err)
{
    struct sl_joint_promise promise = { 0 };
    struct sl_err cause = { 0 };
    unsigned highest = 0;

    sl_rc rc = find_promise_in_home(prod, list->letter_hash, &promise, &cause);
    if (rc == SL_E_MISSING)
        rc = find_promise_in_journal(j, signers_state, list->letter_hash, &promise, &cause);
    /* LETTER-11: a list is signed only if this trustee, or enough others, signed its letter. */
    if (rc == SL_E_MISSING)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("too-early-to-sign"),
            _("you cannot sign this list of signers yet: neither you nor enough other trustees are "
              "known to have signed the joint letter that this list belongs to\n"
              "  if the letter is yours, sign it first: safelight approve --in LETTER.txt --out "
              "LETTER.%u.sig"),
            signers_state->own_number);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    SL_TRY(sl_joint_check_list_keeps_promise(prod->vault, list, &promise, err));
    SL_TRY(raise_min_names_from_home(prod, 0, &highest, err));
    /* LETTER-9: the list must also reach the highest minimum in any letter that this trustee
     * signed. */
    return sl_joint_check_enough_names(list->name_count, highest, err);
}

/* ---- checks before the names are decrypted ---- */

sl_rc sl_joint_check_name_count(unsigned collected, unsigned promised, sl_rc too_few_rc,
                                struct sl_err *err)
{
    /* LETTER-3: no name is decrypted before the promised number has been collected. */
    if (collected >= promised)
        return SL_OK;
    return sl_fail_as(
        err, too_few_rc, SL_TAG("too-early-to-sign"),
        _("too few people have signed the joint letter for their names to be decrypted: "
          "%u signed, and it promises at least %u\n"
          "  keep collecting. If there are never enough, see: safelight help letter"),
        collected, promised);
}

sl_rc sl_joint_require_enough_names_to_unlock(struct sl *sl, struct sl_production *prod,
                                              struct sl_journal *j, int locker, const char *folder,
                                              struct sl_err *err)
{
    SL_AUTO_CLEAR(joint_collection) collected = { 0 };
    const struct sl_journal_entry *e = NULL;
    struct sl_joint_counted counted = { 0 };
    struct sl_joint_letter_file letter;
    unsigned promised = 0;

    /* LETTER-7: the minimum number of names comes from the letters that were signed, whatever the
     * letter in the folder says. */
    if (locker >= 0)
        SL_TRY(raise_min_names_from_home(prod, locker, &promised, err));
    while (locker >= 0 && prod->vault->locker_count == 1 &&
           (e = sl_trusted_next_entry(j, SL_ENTRY_TEXT, e)) != NULL)
        SL_TRY(raise_min_names_from_entry(sl, prod, j, e, locker, &promised, err));
    if (folder == NULL && promised == 0)
        return SL_OK;
    if (folder == NULL)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("too-early-to-sign"),
            _("this locker holds the encrypted names of a joint letter's signers, and may be "
              "unlocked only when there are %u signers\n"
              "  get a copy of the folder with the encrypted names, and add: --names DIR"),
            promised);
    /* No signed letter is known here, because other trustees signed it offline. The letter in the
     * folder is used instead. */
    if (promised == 0) {
        SL_TRY(sl_joint_letter_file_read(sl, folder, NULL, &letter, err));
        if (locker < 0 || sl_joint_find_locker(prod->vault, &letter.promise.recipient) != locker)
            return sl_fail(err, SL_E_REFUSED, _("'%s' is not a joint letter for this locker"),
                           sl_printable(letter.path).text);
        promised = letter.promise.min_names;
    }
    SL_TRY(sl_joint_collect_encrypted_names(sl, folder, &collected, &counted, err));
    SL_TRY(sl_joint_check_name_count(counted.encrypted, promised, SL_E_REFUSED, err));
    sl_log(sl, SL_LEVEL_INFO, _("people who signed the joint letter: %u; promised minimum: %u"),
           counted.encrypted, promised);
    return SL_OK;
}
