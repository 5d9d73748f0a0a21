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

static const char SEALED[] = "age-encryption.org/v1\n", CLEAR[] = "safelight-home ";

sl_rc sl_kit_write(const struct sl_vault *v, const struct sl_secret *words, unsigned work,
                   struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_CLEAR(buf) sealed = { 0 };

    SL_TRY(sl_vault_write(v, &text, err));
    if (words == NULL) {
        *ret = SL_TAKE(text);
        return SL_OK;
    }
    SL_TRY(sl_home_seal(sl_secret_expose(text), words, work, &sealed, err));
    return sl_secret_copy(sl_buf_view(&sealed), ret, err);
}

/* Where this kit's state and spool lie in a home: a name that says nothing to who lacks the kit. */
static void name_folder(struct sl_vault *v)
{
    static const char info[] = "safelight/1 kit folder";
    struct sl_id name;
    char hex[SL_FOLDER_TEXT];

    sl_hkdf_sha256(sl_secret_expose(v->state.bytes), (struct sl_view){ 0 },
                   (struct sl_view){ (const uint8_t *)info, sizeof info - 1 }, name.bytes,
                   sizeof name.bytes);
    sl_id_text(&name, hex);
    (void)snprintf(v->folder, sizeof v->folder, "kits/%s", hex);
}

static bool begins(struct sl_view in, const char *with)
{
    return in.len >= strlen(with) && memcmp(in.at, with, strlen(with)) == 0;
}

/* An age file that no passphrase opens: nobody is asked for one. */
static bool to_keys(struct sl_view file)
{
    size_t header = 0;
    bool wants = true;

    return sl_age_header_length(file, &header, NULL) == SL_OK &&
           sl_age_header_wants_passphrase((struct sl_view){ file.at, header }, &wants, NULL) ==
               SL_OK &&
           !wants;
}

sl_rc sl_kit_read(const struct sl_os *os, struct sl_view file,
                  const struct sl_passphrase_from *from, struct sl_secret **words,
                  struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *typed = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(vault) *v = NULL;

    if (begins(file, SEALED) && !to_keys(file)) {
        sl_rc rc = sl_home_ask(os, file, from, _("passphrase of the kit"), &typed, &text, err);
        SL_TRY(sl_note(err, rc, _("unlocking the kit")));
        file = sl_secret_expose(text);
    }
    if (!begins(file, CLEAR))
        return sl_fail(err, SL_E_BROKEN,
                       _("this file is not a kit\n"
                         "  the production's administrator can create one with: safelight kit"));
    SL_TRY(sl_vault_read(file, &v, err));
    if (v->role != SL_ROLE_CAPTURE || v->care_identity != NULL)
        return sl_fail(err, SL_E_BROKEN, _("this file is not a kit: it contains decryption keys"));
    name_folder(v);
    if (words != NULL)
        *words = SL_TAKE(typed);
    *ret = SL_TAKE(v);
    return SL_OK;
}
