/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, loads and deletes the identity of a home's owner: an age identity file, encrypted with
 * the home's passphrase.
 */
#include <stdio.h>

#include "base/message.h"
#include "home/internal.h"
#include "home/keys.h"
#include "home/passphrase.h"

#define TEXT_ROOM 512u

bool sl_home_has_person(struct sl_home *h)
{
    return sl_home_has(h, SL_PERSON_CLEAR) || sl_home_has(h, SL_PERSON_SEALED);
}

sl_rc sl_person_text_read(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err)
{
    while (text.len > 0) {
        struct sl_view line = sl_view_until(&text, '\n');
        if (line.len == 0 || line.at[0] == '#')
            continue;
        if (sl_age_identity_read(line, ret, err) == SL_OK)
            return SL_OK;
        break;
    }
    return sl_fail(err, SL_E_BROKEN, _("the personal key in this key folder is damaged"));
}

sl_rc sl_home_person(struct sl_home *h, const struct sl_passphrase_from *from,
                     struct sl_secret **words, struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *typed = NULL;

    if (sl_home_has(h, SL_PERSON_CLEAR)) {
        SL_TRY(sl_home_open_clear(h, SL_PERSON_CLEAR, &text, err));
        return sl_person_text_read(sl_secret_expose(text), ret, err);
    }
    if (!sl_home_has(h, SL_PERSON_SEALED))
        return sl_fail(err, SL_E_MISSING,
                       _("the key folder '%s' has no personal key\n"
                         "  create one with: safelight person new, or: safelight trustee new"),
                       h->shown);
    sl_rc rc = sl_home_ask_sealed(h, SL_PERSON_SEALED, from, &typed, &text, err);
    SL_TRY(sl_note(err, rc, _("unlocking the personal key in this key folder")));
    SL_TRY(sl_person_text_read(sl_secret_expose(text), ret, err));
    if (words != NULL)
        *words = SL_TAKE(typed);
    return SL_OK;
}

sl_rc sl_home_person_with(struct sl_home *h, const struct sl_secret *words,
                          struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_home_open_sealed(h, SL_PERSON_SEALED, words, &text, err));
    return sl_person_text_read(sl_secret_expose(text), ret, err);
}

sl_rc sl_home_person_sealed(const struct sl_os *os, struct sl_view sealed,
                            const struct sl_passphrase_from *from, struct sl_secret **words,
                            struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_home_ask(os, sealed, from, sl_passphrase_yours(), words, &text, err));
    return sl_person_text_read(sl_secret_expose(text), ret, err);
}

static sl_rc put(struct sl_home *h, const char *name, struct sl_view bytes, struct sl_err *err)
{
    if (sl_home_has_person(h))
        return sl_fail(err, SL_E_REFUSED, _("the key folder '%s' already has a personal key"),
                       h->shown);
    return sl_note(err, sl_shelf_put(h->shelf, name, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

static sl_rc put_encrypted(struct sl_home *h, const struct sl_secret *text,
                           const struct sl_secret *words, unsigned work, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = { 0 };

    SL_TRY(sl_home_seal(sl_secret_expose(text), words, work, &sealed, err));
    return put(h, SL_PERSON_SEALED, sl_buf_view(&sealed), err);
}

sl_rc sl_home_person_keep(struct sl_home *h, struct sl_view sealed, const struct sl_secret *words,
                          bool low_memory, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    unsigned work = 0;

    SL_TRY(sl_home_work_factor(h, low_memory, &work, err));
    if (sl_age_work_factor(sealed) >= work)
        return put(h, SL_PERSON_SEALED, sealed, err);
    SL_TRY(sl_home_unseal(sealed, words, &text, err));
    return put_encrypted(h, text, words, work, err);
}

sl_rc sl_person_text(const char *name, const struct sl_age_identity *person, struct sl_secret **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *whole = NULL;
    SL_AUTO_FREE(secret) *key = NULL;
    char public[SL_AGE_RECIPIENT_TEXT];
    struct sl_age_recipient recipient;

    sl_age_identity_recipient(person, &recipient);
    sl_age_recipient_text(&recipient, public);
    SL_TRY(sl_age_identity_text(person, &key, err));
    SL_TRY(sl_secret_blank(TEXT_ROOM, &whole, err));
    int len = snprintf((char *)sl_secret_fill(whole), TEXT_ROOM,
                       "# safelight person: %s\n# public key: %s\n%s\n", name, public,
                       (const char *)sl_secret_expose(key).at);
    if (len < 0 || (size_t)len >= TEXT_ROOM)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot save the personal key: the person's name is too long"));
    return sl_secret_copy((struct sl_view){ sl_secret_expose(whole).at, (size_t)len }, ret, err);
}

sl_rc sl_home_person_store(struct sl_home *h, const char *name,
                           const struct sl_age_identity *person, const struct sl_secret *words,
                           bool low_memory, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    unsigned work = 0;

    SL_TRY(sl_person_text(name, person, &text, err));
    if (words == NULL)
        return put(h, SL_PERSON_CLEAR, sl_secret_expose(text), err);
    SL_TRY(sl_home_work_factor(h, low_memory, &work, err));
    return put_encrypted(h, text, words, work, err);
}

sl_rc sl_home_person_wipe(struct sl_home *h, struct sl_err *err)
{
    static const char *const names[] = { SL_PERSON_CLEAR, SL_PERSON_SEALED };

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        sl_rc rc = sl_shelf_remove(h->shelf, names[i], err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_note(err, rc, _("deleting the personal key in the key folder '%s'"),
                           h->shown);
    }
    return SL_OK;
}
