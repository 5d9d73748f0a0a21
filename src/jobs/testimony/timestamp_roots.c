/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores one encrypted file with the root certificate for each timestamp reply that this home has
 * verified.
 */
#include "testimony/timestamp_roots.h"

#include "base/hex.h"
#include "base/message.h"
#include "crypto/timestamp_root.h"
#include "durable/store.h"
#include "format/timestamps.h"

#define FOLDER     "roots"
#define NAME_BYTES 16u
#define NAME_TEXT  (2 * NAME_BYTES + 1)
#define FILE_MAX   (SL_STAMP_ROOT_MAX + 4096u)

void sl_kept_roots_clear(struct sl_kept_roots *k)
{
    sl_shelf_free(k->shelf);
    k->shelf = NULL;
}

static sl_rc open_folder(struct sl_kept_roots *k, bool create, struct sl_err *err)
{
    struct sl_home *home = k->open->home;
    struct sl_fd dir = { sl_home_os(home), -1 };

    if (k->shelf != NULL)
        return SL_OK;
    SL_TRY(create ? sl_home_folder(home, k->open->vault, FOLDER, &dir.fd, err)
                  : sl_home_find(home, k->open->vault, FOLDER, &dir.fd, err));
    sl_rc rc = sl_shelf_new(sl_home_os(home), dir.fd, &k->shelf, err);
    if (rc != SL_OK)
        sl_fd_clear(&dir);
    return rc;
}

/* The name is keyed, so that the replies in an export do not identify a locked home. */
static sl_rc name_of(const struct sl_vault *v, struct sl_view reply, char ret[NAME_TEXT],
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t hash[SL_SHA256_BYTES], keyed[SL_SHA256_BYTES];

    SL_TRY(sl_age_identity_secret(v->care_identity, &key, err));
    sl_sha256_of(reply, hash);
    sl_dated_salt(sl_secret_expose(key), hash, keyed);
    sl_hex_write((struct sl_view){ keyed, NAME_BYTES }, ret);
    ret[NAME_TEXT - 1] = '\0';
    return SL_OK;
}

bool sl_kept_roots_find(struct sl_kept_roots *k, struct sl_view reply, struct sl_buf *root)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    const struct sl_vault *v = k->open->vault;
    char name[NAME_TEXT];

    return open_folder(k, false, NULL) == SL_OK && name_of(v, reply, name, NULL) == SL_OK &&
           sl_shelf_read(k->shelf, name, &file, NULL) == SL_OK &&
           sl_age_open(sl_buf_view(&file), &v->care_identity, 1, root, NULL) == SL_OK;
}

static sl_rc store(struct sl_kept_roots *k, struct sl_view reply, struct sl_view root,
                   struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    char name[NAME_TEXT];

    SL_TRY(open_folder(k, true, err));
    SL_TRY(name_of(k->open->vault, reply, name, err));
    SL_TRY(sl_age_seal(&k->open->vault->care, 1, root, &file, err));
    const struct sl_view bytes = sl_buf_view(&file);
    return sl_shelf_replace(k->shelf, name, &bytes, 1, err);
}

void sl_kept_roots_add(struct sl_kept_roots *k, struct sl_view reply, struct sl_view root)
{
    struct sl_err why = { 0 };

    if (store(k, reply, root, &why) == SL_OK || k->warned)
        return;
    k->warned = true;
    sl_tell(k->sl, SL_SAY_WARNING,
            _("cannot save the root certificate of a timestamp authority in this key folder: %s"),
            why.text);
}
