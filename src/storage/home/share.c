/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, loads and deletes a trustee's share: one file, protected by the home's passphrase.
 */
#include "base/message.h"
#include "home/internal.h"
#include "home/keys.h"

#define SHARE_SEALED_MAX 4096u

/* The first is written. Earlier versions left both, one of which opens for nobody. */
static const char *const NAMES[] = { "share-1.age", "share-2.age" };
#define SHARE_FILES (sizeof NAMES / sizeof *NAMES)

/* Under the person's words, or their key. */
static sl_rc seal(struct sl_home *h, const struct sl_vault *v, struct sl_view share,
                  const struct sl_words_change *c, struct sl_buf *ret, struct sl_err *err)
{
    struct sl_age_recipient to;

    if (c->new != NULL) {
        unsigned work = 0;
        SL_TRY(sl_home_work_factor(h, c->low_memory, &work, err));
        return sl_home_seal(share, c->new, work, ret, err);
    }
    sl_age_identity_recipient(v->person, &to);
    *ret = sl_buf_upto(SHARE_SEALED_MAX);
    return sl_age_seal(&to, 1, share, ret, err);
}

sl_rc sl_home_share_put(struct sl_home *h, const struct sl_vault *v, const struct sl_secret *share,
                        const struct sl_words_change *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = { 0 };
    char path[SL_HOME_INSIDE];

    SL_TRY(seal(h, v, sl_secret_expose(share), c, &sealed, err));
    const struct sl_view bytes = sl_buf_view(&sealed);
    sl_home_inside(v, NAMES[0], path);
    SL_TRY(sl_note(err, sl_shelf_replace(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown));
    sl_home_inside(v, NAMES[1], path); /* until here it may be the one that opens */
    sl_rc rc = sl_shelf_remove(h->shelf, path, err);
    return rc == SL_E_MISSING ? SL_OK
                              : sl_note(err, rc, _("writing to the key folder '%s'"), h->shown);
}

sl_rc sl_home_share_store(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_secret *share, const struct sl_secret *words,
                          bool low_memory, struct sl_err *err)
{
    return sl_home_share_put(h, v, share, &(struct sl_words_change){ NULL, words, low_memory },
                             err);
}

static sl_rc open_one(struct sl_home *h, const struct sl_vault *v, const char *path,
                      const struct sl_secret *words, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SHARE_SEALED_MAX);
    struct sl_age_identity *const with[] = { v->person };

    if (words != NULL)
        return sl_home_open_sealed(h, path, words, ret, err);
    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("cannot decrypt the trustee's share: this key folder has no personal key"));
    SL_TRY(sl_shelf_read(h->shelf, path, &file, err));
    return sl_age_open_secret(sl_buf_view(&file), with, 1, ret, err);
}

sl_rc sl_home_share_load(struct sl_home *h, const struct sl_vault *v, const struct sl_secret *words,
                         struct sl_secret **ret, struct sl_err *err)
{
    unsigned missing = 0;

    for (unsigned i = 0; i < SHARE_FILES; i++) {
        char path[SL_HOME_INSIDE];
        sl_home_inside(v, NAMES[i], path);
        sl_rc rc = open_one(h, v, path, words, ret, err);
        if (rc == SL_OK || rc == SL_E_SYSTEM)
            return rc;
        missing += rc == SL_E_MISSING ? 1 : 0;
    }
    if (missing == SHARE_FILES)
        return sl_fail(err, SL_E_MISSING,
                       _("this key folder holds no share: it does not belong to a trustee"));
    return sl_fail(
        err, SL_E_BROKEN,
        _("the share in this key folder cannot be decrypted\n"
          "  use a copy of the key folder, or accept the invitation again in another key folder"));
}

sl_rc sl_home_share_wipe(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    unsigned missing = 0;

    for (unsigned i = 0; i < SHARE_FILES; i++) {
        char path[SL_HOME_INSIDE];
        sl_home_inside(v, NAMES[i], path);
        sl_rc rc = sl_shelf_remove(h->shelf, path, err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_note(err, rc, _("deleting the share in the key folder '%s'"), h->shown);
        missing += rc == SL_E_MISSING ? 1 : 0;
    }
    return missing < SHARE_FILES ? SL_OK : SL_E_MISSING;
}
