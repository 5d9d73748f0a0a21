/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Announces a trustee's signing key in the journal, either with the trustee's first entry or
 * through a file sent to the administrator. Declared in signers_state.h.
 */
#include <string.h>

#include "base/message.h"
#include "format/signing_bodies.h"
#include "journal/quorum_chain.h"
#include "members/signers_state.h"
#include "members/trusted_entries.h"
#include "user_files/files.h"

/* Adds this trustee's public signing key and signs the result. The caller has set the number and
 * the epoch. */
static sl_rc sign_own_key_announcement(const struct sl_vault *v, struct sl_signing_key_body *ret,
                                       struct sl_err *err)
{
    struct sl_sign_key key = { 0 };

    SL_TRY(sl_signers_get_own_private_key(v, &key, err));
    sl_sign_get_public_key(&key, ret->key);
    sl_secret_free(key.bytes);
    sl_signing_key_body_sign(ret, v->production, &v->sign_key);
    return SL_OK;
}

/* Builds the key announcement of one of the original trustees. Returns SL_E_REFUSED for anybody
 * else. */
static sl_rc make_original_key_announcement(const struct sl_vault *v,
                                            struct sl_signing_key_body *ret, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    struct sl_quorum q;

    SL_TRY(sl_quorum_load_initial(v, &q, err));
    sl_sign_get_public_key(&v->sign_key, own_key);
    *ret = (struct sl_signing_key_body){ .epoch = q.epoch,
                                         .number = (uint8_t)sl_quorum_trustee_number(&q, own_key) };
    if (ret->number == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("you do not need to send your public signing key as a file: you became a "
                         "trustee by a vote, so the key is sent through the journal"));
    return sign_own_key_announcement(v, ret, err);
}

/* Builds the key announcement of a trustee who was appointed by a motion. Returns SL_E_REFUSED if
 * no valid motion names this person. */
static sl_rc make_successor_key_announcement(const struct sl_vault *v, const struct sl_journal *j,
                                             struct sl_signing_key_body *ret, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_get_public_key(&v->sign_key, own_key);
    *ret = (struct sl_signing_key_body){ 0 };
    if (j != NULL)
        ret->number = (uint8_t)sl_journal_trustee_number(j, own_key, &ret->epoch);
    return ret->number > 0 ? sign_own_key_announcement(v, ret, err) : SL_E_REFUSED;
}

static bool is_original_key_announced(const struct sl_vault *v, const struct sl_journal *j,
                                      const struct sl_signing_key_body *announcement)
{
    struct sl_quorum q;

    return sl_quorum_load_initial(v, &q, NULL) == SL_OK &&
           sl_signers_has_announced(j, &q, announcement->number, announcement->key);
}

static bool is_own_key_announced(const struct sl_vault *v, const struct sl_journal *j,
                                 const struct sl_signing_key_body *announcement)
{
    const struct sl_journal_entry *e = NULL;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];

    /* The administrator may have published an original trustee's announcement, so the entry's
     * author does not matter. */
    if (announcement->epoch == 0)
        return is_original_key_announced(v, j, announcement);
    sl_sign_get_public_key(&v->sign_key, own_key);
    while ((e = sl_trusted_next_entry(j, SL_ENTRY_SIGNING_KEY, e)) != NULL)
        if (sl_trusted_is_written_by(e, own_key) &&
            sl_constant_time_equal(e->fields->subject_key, announcement->key,
                                   sizeof announcement->key))
            return true;
    return false;
}

sl_rc sl_signers_publish_entry(struct sl *sl, struct sl_production *prod,
                               const struct sl_journal *j, const struct sl_entry_content *entry,
                               struct sl_err *err)
{
    return sl_signers_publish_entry_counted(sl, prod, j, entry, NULL, err);
}

sl_rc sl_signers_publish_entry_counted(struct sl *sl, struct sl_production *prod,
                                       const struct sl_journal *j,
                                       const struct sl_entry_content *entry, uint32_t *stored,
                                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_ANNOUNCEMENT_BYTES);
    struct sl_entry_content entries[2] = { *entry, { .kind = SL_ENTRY_SIGNING_KEY } };
    struct sl_signing_key_body announcement;

    if (prod->vault->role != SL_ROLE_TRUSTEE)
        return sl_entries_publish_counted(sl, prod, j, entries, 1, stored, err);
    sl_rc rc = make_original_key_announcement(prod->vault, &announcement, err);
    if (rc == SL_E_REFUSED)
        rc = make_successor_key_announcement(prod->vault, j, &announcement, err);
    if (rc == SL_E_REFUSED)
        return sl_entries_publish_counted(sl, prod, j, entries, 1, stored, err);
    SL_TRY(rc);
    if (is_own_key_announced(prod->vault, j, &announcement))
        return sl_entries_publish_counted(sl, prod, j, entries, 1, stored, err);
    SL_TRY(sl_signing_key_body_write(&announcement, &body, err));
    entries[1].journal_body = sl_buf_view(&body);
    return sl_entries_publish_counted(sl, prod, j, entries, 2, stored, err);
}

sl_rc sl_signers_encrypt_for_administrator(const struct sl_vault *v, struct sl_view bytes,
                                           struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(4096);

    SL_TRY(sl_age_encrypt(&v->journal_recipient, 1, bytes, &encrypted, err));
    return sl_armor_text_write(SL_ARMOR_TEXT_ANSWER, sl_buf_view(&encrypted), out, err);
}

sl_rc sl_signers_write_encrypted_key_announcement(const struct sl_vault *v, struct sl_buf *out,
                                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_ANNOUNCEMENT_BYTES);
    struct sl_signing_key_body announcement;

    SL_TRY(make_original_key_announcement(v, &announcement, err));
    SL_TRY(sl_signing_key_body_write(&announcement, &body, err));
    return sl_signers_encrypt_for_administrator(v, sl_buf_view(&body), out, err);
}

sl_rc sl_signers_verify_announcement(const struct sl_vault *v, const struct sl_journal *j,
                                     struct sl_view body, unsigned *trustee_number, bool *known,
                                     struct sl_err *err)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct sl_signing_key_body announcement;

    if (sl_signing_key_body_read(body, &announcement, NULL) != SL_OK)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-file"),
                          _("this file does not contain a trustee's public signing key"));
    /* The trustee must have signed the announcement together with this production's id
     * (VOICE-9). */
    if (sl_setup_entry_trustee_key(v->quorum, v->quorum_bytes, announcement.number, key, NULL) !=
            SL_OK ||
        !sl_signing_key_body_verify(&announcement, v->production, key))
        return sl_fail(err, SL_E_REFUSED,
                       _("a trustee's public signing key is rejected: that trustee did not sign "
                         "it, or it is for another production"));
    *trustee_number = announcement.number;
    *known = is_original_key_announced(v, j, &announcement);
    return SL_OK;
}
