/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads kits. A kit is one file that lets a capture machine write: a vault without
 * decryption keys, under a passphrase.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/internal.h"
#include "home/keys.h"

static const char AGE_PREFIX[] = "age-encryption.org/v1\n", VAULT_PREFIX[] = "safelight-home ";

sl_rc sl_home_encode_vault_file(const struct sl_vault *v, const struct sl_secret *passphrase,
                                unsigned work_factor, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_CLEAR(buf) encrypted = { 0 };

    SL_TRY(sl_vault_encode(v, &text, err));
    if (passphrase == NULL) {
        *ret = SL_TAKE(text);
        return SL_OK;
    }
    SL_TRY(sl_home_passphrase_encrypt(sl_secret_expose(text), passphrase, work_factor, &encrypted,
                                      err));
    return sl_secret_copy(sl_buf_view(&encrypted), ret, err);
}

/* Names the subfolder for this kit's state and spool. The name reveals nothing to somebody who does
 * not have the kit. */
static void derive_kit_folder_name(struct sl_vault *v)
{
    static const char info[] = "safelight/1 kit folder";
    struct sl_id name;
    char hex[SL_ID_TEXT];

    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ (const uint8_t *)info, sizeof info - 1 }, name.bytes,
                   sizeof name.bytes);
    sl_id_text(&name, hex);
    (void)snprintf(v->folder, sizeof v->folder, "kits/%s", hex);
}

static bool starts_with(struct sl_view in, const char *prefix)
{
    return in.len >= strlen(prefix) && memcmp(in.at, prefix, strlen(prefix)) == 0;
}

/* No passphrase can decrypt an age file that is encrypted to public keys, so the user is not asked
 * for one. */
static bool is_encrypted_to_recipients(struct sl_view file)
{
    size_t header_len = 0;
    bool needs_passphrase = true;

    return sl_age_header_length(file, &header_len, NULL) == SL_OK &&
           sl_age_header_needs_passphrase((struct sl_view){ file.at, header_len },
                                          &needs_passphrase, NULL) == SL_OK &&
           !needs_passphrase;
}

sl_rc sl_home_unlock_kit(const struct sl_os *os, struct sl_view file,
                         const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                         struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *typed = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(vault) *v = NULL;

    if (starts_with(file, AGE_PREFIX) && !is_encrypted_to_recipients(file)) {
        sl_rc rc = sl_home_decrypt_with_prompt(os, file, from, _("passphrase of the kit"), &typed,
                                               &text, err);
        SL_TRY(sl_note(err, rc, _("unlocking the kit")));
        file = sl_secret_expose(text);
    }
    if (!starts_with(file, VAULT_PREFIX))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                          _("this file is not a kit\n"
                            "  the production's administrator can create one with: safelight kit"));
    SL_TRY(sl_vault_parse(file, &v, err));
    if (v->role != SL_ROLE_CAPTURE || v->journal_identity != NULL)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("wrong-file"),
                          _("this file is not a kit: it contains decryption keys"));
    derive_kit_folder_name(v);
    if (passphrase != NULL)
        *passphrase = SL_TAKE(typed);
    *ret = SL_TAKE(v);
    return SL_OK;
}
