/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and finds the page that was handed out with each signers file, encrypted to the home's
 * owner under a name that only the owner can derive.
 */
#include "home/issued_pages.h"

#include <stdio.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "home/internal.h"

#define SEALED_MAX (SL_HANDED_BYTES_MAX + 4096u) /* header, nonce and tags besides */

/* Known to nobody who lacks the person's key: a voice is in many hands, and must not be found in a
 * home that was taken. */
static sl_rc path_of(const struct sl_age_identity *person, struct sl_view voice,
                     char ret[SL_HOME_INSIDE], struct sl_err *err)
{
    static const char info[] = "safelight/1 page";
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES];
    char hex[SL_FOLDER_TEXT];
    struct sl_id id;

    SL_TRY(sl_age_identity_text(person, &key, err));
    sl_sha256_of(voice, hash);
    sl_hkdf_sha256(sl_secret_expose(key), (struct sl_view){ hash, sizeof hash },
                   (struct sl_view){ (const uint8_t *)info, sizeof info - 1 }, id.bytes,
                   sizeof id.bytes);
    sl_id_text(&id, hex);
    (void)snprintf(ret, SL_HOME_INSIDE, "pages/%s.age", hex);
    return SL_OK;
}

sl_rc sl_handed_keep(struct sl_home *h, const struct sl_age_identity *person, struct sl_view voice,
                     struct sl_view page, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SEALED_MAX);
    struct sl_age_recipient to;
    char path[SL_HOME_INSIDE];

    SL_TRY(path_of(person, voice, path, err));
    sl_age_identity_recipient(person, &to);
    SL_TRY(sl_age_seal(&to, 1, page, &sealed, err));
    struct sl_view bytes = sl_buf_view(&sealed);
    return sl_note(err, sl_shelf_replace(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

sl_rc sl_handed_find(struct sl_home *h, struct sl_age_identity *person, struct sl_view voice,
                     struct sl_buf *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SEALED_MAX);
    char path[SL_HOME_INSIDE];

    SL_TRY(path_of(person, voice, path, err));
    SL_TRY(sl_shelf_read(h->shelf, path, &sealed, err));
    return sl_note(err, sl_age_open(sl_buf_view(&sealed), &person, 1, ret, err),
                   _("reading '%s' in the key folder"), path);
}
