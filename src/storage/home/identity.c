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

#define IDENTITY_FILE_SIZE 512u

bool sl_home_has_identity(struct sl_home *h)
{
    return sl_home_may_have_file(h, SL_HOME_IDENTITY_PLAIN) ||
           sl_home_may_have_file(h, SL_HOME_IDENTITY_ENCRYPTED);
}

sl_rc sl_home_parse_identity(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err)
{
    while (text.len > 0) {
        struct sl_view line = sl_view_until(&text, '\n');
        if (line.len == 0 || line.at[0] == '#')
            continue;
        if (sl_age_identity_parse(line, ret, err) == SL_OK)
            return SL_OK;
        break;
    }
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                      _("the personal key in this key folder is damaged"));
}

sl_rc sl_home_identity_load(struct sl_home *h, const struct sl_passphrase_from *from,
                            struct sl_secret **passphrase, struct sl_age_identity **ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *typed = NULL;
    bool is_plaintext = false;

    SL_TRY(sl_home_has_file(h, SL_HOME_IDENTITY_PLAIN, &is_plaintext, err));
    if (is_plaintext) {
        SL_TRY(sl_home_read_plaintext(h, SL_HOME_IDENTITY_PLAIN, &text, err));
        return sl_home_parse_identity(sl_secret_expose(text), ret, err);
    }
    if (!sl_home_may_have_file(h, SL_HOME_IDENTITY_ENCRYPTED))
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("key-not-found"),
                          _("the key folder '%s' has no personal key\n"
                            "  create one with: safelight person new, or: safelight trustee new"),
                          h->display_path);
    sl_rc rc = sl_home_unlock_file(h, SL_HOME_IDENTITY_ENCRYPTED, from, &typed, &text, err);
    SL_TRY(sl_note(err, rc, _("unlocking the personal key in this key folder")));
    SL_TRY(sl_home_parse_identity(sl_secret_expose(text), ret, err));
    if (passphrase != NULL)
        *passphrase = SL_TAKE(typed);
    return SL_OK;
}

sl_rc sl_home_identity_load_no_prompt(struct sl_home *h, const struct sl_secret *passphrase,
                                      struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_home_read_encrypted_file(h, SL_HOME_IDENTITY_ENCRYPTED, passphrase, &text, err));
    return sl_home_parse_identity(sl_secret_expose(text), ret, err);
}

sl_rc sl_home_identity_decrypt(const struct sl_os *os, struct sl_view encrypted,
                               const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                               struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_home_decrypt_with_prompt(os, encrypted, from, sl_passphrase_home_prompt(), passphrase,
                                       &text, err));
    return sl_home_parse_identity(sl_secret_expose(text), ret, err);
}

static sl_rc write_identity_file(struct sl_home *h, const char *name, struct sl_view bytes,
                                 struct sl_err *err)
{
    if (sl_home_has_identity(h))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("folder-not-empty"),
                          _("the key folder '%s' already has a personal key"), h->display_path);
    return sl_note(err, sl_filestore_put_if_absent(h->store, name, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

static sl_rc write_encrypted_identity(struct sl_home *h, const struct sl_secret *text,
                                      const struct sl_secret *passphrase, unsigned work_factor,
                                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) encrypted = { 0 };

    SL_TRY(sl_home_passphrase_encrypt(sl_secret_expose(text), passphrase, work_factor, &encrypted,
                                      err));
    return write_identity_file(h, SL_HOME_IDENTITY_ENCRYPTED, sl_buf_view(&encrypted), err);
}

sl_rc sl_home_identity_import(struct sl_home *h, struct sl_view encrypted,
                              const struct sl_secret *passphrase, bool low_memory,
                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    unsigned work_factor = 0;

    SL_TRY(sl_home_choose_work_factor(h, low_memory, &work_factor, err));
    if (sl_age_read_work_factor(encrypted) >= work_factor)
        return write_identity_file(h, SL_HOME_IDENTITY_ENCRYPTED, encrypted, err);
    SL_TRY(sl_home_passphrase_decrypt(encrypted, passphrase, &text, err));
    return write_encrypted_identity(h, text, passphrase, work_factor, err);
}

sl_rc sl_home_format_identity(const char *name, const struct sl_age_identity *person,
                              struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    SL_AUTO_FREE(secret) *key = NULL;
    char public[SL_AGE_RECIPIENT_TEXT];
    struct sl_age_recipient recipient;

    sl_age_identity_to_recipient(person, &recipient);
    sl_age_recipient_to_text(&recipient, public);
    SL_TRY(sl_age_identity_to_text(person, &key, err));
    SL_TRY(sl_secret_new_zeroed(IDENTITY_FILE_SIZE, &buffer, err));
    int len = snprintf((char *)sl_secret_fill(buffer), IDENTITY_FILE_SIZE,
                       "# safelight person: %s\n# public key: %s\n%s\n", name, public,
                       (const char *)sl_secret_expose(key).at);
    if (len < 0 || (size_t)len >= IDENTITY_FILE_SIZE)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot save the personal key: the person's name is too long"));
    return sl_secret_copy((struct sl_view){ sl_secret_expose(buffer).at, (size_t)len }, ret, err);
}

sl_rc sl_home_identity_store(struct sl_home *h, const char *name,
                             const struct sl_age_identity *person,
                             const struct sl_secret *passphrase, bool low_memory,
                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    unsigned work_factor = 0;

    SL_TRY(sl_home_format_identity(name, person, &text, err));
    if (passphrase == NULL)
        return write_identity_file(h, SL_HOME_IDENTITY_PLAIN, sl_secret_expose(text), err);
    SL_TRY(sl_home_choose_work_factor(h, low_memory, &work_factor, err));
    return write_encrypted_identity(h, text, passphrase, work_factor, err);
}

sl_rc sl_home_identity_delete(struct sl_home *h, struct sl_err *err)
{
    static const char *const names[] = { SL_HOME_IDENTITY_PLAIN, SL_HOME_IDENTITY_ENCRYPTED };

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        sl_rc rc = sl_filestore_remove(h->store, names[i], err);
        if (rc != SL_OK && rc != SL_E_MISSING)
            return sl_note(err, rc, _("deleting the personal key in the key folder '%s'"),
                           h->display_path);
    }
    return SL_OK;
}
