/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and finds the browser page that was given out with a signers file or a joint letter. It is
 * encrypted to the home's owner, under a name that only the owner can derive.
 */
#include "home/issued_pages.h"

#include <stdio.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/internal.h"

/* The extra bytes are for the age header, the nonce and the tags. */
#define ENCRYPTED_BYTES_MAX (SL_ISSUED_PAGE_BYTES_MAX + 4096u)

/* Deriving the path needs the person's key. Many people have the signers file or joint letter, and
 * they must not be able to link it to a seized key folder. */
static sl_rc derive_issued_page_path(const struct sl_age_identity *person, struct sl_view document,
                                     char ret[SL_HOME_SUBPATH_MAX], struct sl_err *err)
{
    static const char info[] = "safelight/1 page";
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    char hex[SL_ID_TEXT];
    struct sl_id id;

    SL_TRY(sl_age_identity_to_text(person, &key, err));
    sl_sha256_of(document, hash);
    sl_hkdf_sha256(sl_secret_expose(key), (struct sl_view){ hash, sizeof hash },
                   (struct sl_view){ (const uint8_t *)info, sizeof info - 1 }, id.bytes,
                   sizeof id.bytes);
    sl_id_text(&id, hex);
    (void)snprintf(ret, SL_HOME_SUBPATH_MAX, "pages/%s.age", hex);
    return SL_OK;
}

sl_rc sl_issued_page_store(struct sl_home *h, const struct sl_age_identity *person,
                           struct sl_view document, struct sl_view page, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(ENCRYPTED_BYTES_MAX);
    struct sl_age_recipient recipient;
    char path[SL_HOME_SUBPATH_MAX];

    SL_TRY(derive_issued_page_path(person, document, path, err));
    sl_age_identity_to_recipient(person, &recipient);
    SL_TRY(sl_age_encrypt(&recipient, 1, page, &encrypted, err));
    struct sl_view bytes = sl_buf_view(&encrypted);
    return sl_note(err, sl_filestore_replace(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

sl_rc sl_issued_page_load(struct sl_home *h, struct sl_age_identity *person,
                          struct sl_view document, struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(ENCRYPTED_BYTES_MAX);
    char path[SL_HOME_SUBPATH_MAX];

    SL_TRY(derive_issued_page_path(person, document, path, err));
    SL_TRY(sl_filestore_read(h->store, path, &encrypted, err));
    return sl_note(err, sl_age_decrypt(sl_buf_view(&encrypted), &person, 1, ret, err),
                   _("reading '%s' in the key folder"), path);
}
