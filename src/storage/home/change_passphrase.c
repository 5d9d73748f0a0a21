/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Changes a home's passphrase by re-encrypting its identity, productions and shares, each file
 * atomically. Everything is decrypted first, so that nothing is changed if any file cannot be
 * decrypted.
 */
#include <stdio.h>

#include "base/message.h"
#include "home/internal.h"
#include "home/keys.h"
#include "home/locker_keys.h"
#include "home/passphrase.h"

struct reencryption {
    struct sl_home *home;
    const struct sl_home_passphrase_change *change;
    /* false: this pass of the passphrase change only checks that every file can be decrypted */
    bool should_write;
    unsigned *file_count;
};

/* Decrypts a file with the old passphrase. If only the new one works, an interrupted run has
 * converted the file, and *already_changed is set. */
static sl_rc decrypt_with_either_passphrase(const struct reencryption *job, const char *path,
                                            struct sl_secret **ret, bool *already_changed,
                                            struct sl_err *err)
{
    const struct sl_home_passphrase_change *c = job->change;
    sl_rc rc = SL_E_REFUSED;

    *already_changed = false;
    if (c->old != NULL)
        rc = sl_home_read_encrypted_file(job->home, path, c->old, ret, err);
    if (rc == SL_E_REFUSED && c->new != NULL) {
        rc = sl_home_read_encrypted_file(job->home, path, c->new, ret, err);
        *already_changed = rc == SL_OK;
    }
    return sl_note(err, rc, _("unlocking '%s'"), path);
}

static sl_rc remove_if_exists(const struct reencryption *job, const char *path, struct sl_err *err)
{
    sl_rc rc = sl_filestore_remove(job->home->store, path, err);

    return rc == SL_E_MISSING ? SL_OK : rc;
}

/* Converts one file, which exists either encrypted or in plaintext, to the new passphrase. Its
 * plaintext is returned in *text. */
static sl_rc reencrypt_file(const struct reencryption *job, const char *encrypted_path,
                            const char *plain_path, struct sl_secret **text, struct sl_err *err)
{
    const struct sl_home_passphrase_change *c = job->change;
    SL_AUTO_CLEAR(buf) encrypted = { 0 };
    bool is_plaintext = false, already_changed = false;

    SL_TRY(sl_home_has_file(job->home, plain_path, &is_plaintext, err));
    if (is_plaintext)
        SL_TRY(sl_home_read_plaintext(job->home, plain_path, text, err));
    else
        SL_TRY(decrypt_with_either_passphrase(job, encrypted_path, text, &already_changed, err));
    if (!job->should_write || already_changed)
        return SL_OK;
    /* The file stays in plaintext, but an interrupted run may have left an encrypted copy. */
    if (is_plaintext && c->new == NULL)
        return remove_if_exists(job, encrypted_path, err);
    struct sl_view bytes = sl_secret_expose(*text);
    if (c->new != NULL) {
        unsigned work_factor = 0;
        SL_TRY(sl_home_choose_work_factor(job->home, c->low_memory, &work_factor, err));
        SL_TRY(sl_home_passphrase_encrypt(bytes, c->new, work_factor, &encrypted, err));
        bytes = sl_buf_view(&encrypted);
    }
    SL_TRY(sl_filestore_replace(job->home->store, c->new != NULL ? encrypted_path : plain_path,
                                &bytes, 1, err));
    SL_TRY(remove_if_exists(job, c->new != NULL ? plain_path : encrypted_path, err));
    (*job->file_count)++;
    return SL_OK;
}

/* Tries the old passphrase first. After an interrupted run, the share may instead have the new
 * passphrase (*already_changed is then set), or still have none. */
static sl_rc load_share_with_any_passphrase(const struct reencryption *job,
                                            const struct sl_vault *v, struct sl_secret **ret,
                                            bool *already_changed, struct sl_err *err)
{
    const struct sl_home_passphrase_change *c = job->change;

    *already_changed = false;
    sl_rc rc = sl_home_share_load(job->home, v, c->old, ret, err);
    if (rc == SL_E_BROKEN) {
        rc = sl_home_share_load(job->home, v, c->new, ret, err);
        *already_changed = c->new != NULL;
    }
    if (rc == SL_E_BROKEN) {
        rc = sl_home_share_load(job->home, v, NULL, ret, err);
        *already_changed = false;
    }
    return rc;
}

static sl_rc reencrypt_share(const struct reencryption *job, const struct sl_vault *v,
                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *share = NULL;
    bool already_changed = false;

    sl_rc rc = load_share_with_any_passphrase(job, v, &share, &already_changed, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(sl_note(err, rc, _("unlocking your share for production '%s'"), v->alias));
    if (!job->should_write)
        return SL_OK;
    *job->file_count += already_changed ? 0 : 1;
    return sl_home_share_store_with_new_passphrase(job->home, v, share, job->change, err);
}

static sl_rc reencrypt_production(void *ctx, const char *alias, struct sl_err *err)
{
    const struct reencryption *job = ctx;
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(vault) *v = NULL;
    char encrypted_path[SL_HOME_SUBPATH_MAX], plain_path[SL_HOME_SUBPATH_MAX];

    (void)snprintf(encrypted_path, sizeof encrypted_path, "productions/%s/vault.age", alias);
    (void)snprintf(plain_path, sizeof plain_path, "productions/%s/vault.txt", alias);
    SL_TRY(reencrypt_file(job, encrypted_path, plain_path, &text, err));
    SL_TRY(sl_vault_parse(sl_secret_expose(text), &v, err));
    (void)snprintf(v->alias, sizeof v->alias, "%s", alias);
    if (job->should_write)
        SL_TRY(sl_locker_keys_migrate_legacy(job->home, v, job->change->new, err));
    return reencrypt_share(job, v, err);
}

static sl_rc reencrypt_all_files(struct reencryption *job, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    if (sl_home_has_identity(job->home))
        SL_TRY(reencrypt_file(job, SL_HOME_IDENTITY_ENCRYPTED, SL_HOME_IDENTITY_PLAIN, &text, err));
    return sl_home_list_productions(job->home, reencrypt_production, job, err);
}

sl_rc sl_home_reencrypt_for_new_passphrase(struct sl_home *h,
                                           const struct sl_home_passphrase_change *c,
                                           unsigned *file_count, struct sl_err *err)
{
    struct reencryption job = { h, c, false, file_count };

    *file_count = 0;
    SL_TRY(reencrypt_all_files(&job, err));
    job.should_write = true;
    return reencrypt_all_files(&job, err);
}

/* ---- detecting and testing the key folder's passphrase ---- */

struct encryption_scan {
    struct sl_home *home;
    bool any_encrypted;
};

sl_rc sl_home_is_vault_encrypted(struct sl_home *h, const char *alias, bool *ret,
                                 struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];
    bool is_plaintext = false;

    (void)snprintf(path, sizeof path, "productions/%s/vault.txt", alias);
    SL_TRY(sl_home_has_file(h, path, &is_plaintext, err));
    *ret = !is_plaintext;
    return SL_OK;
}

static sl_rc detect_encrypted_vault(void *ctx, const char *alias, struct sl_err *err)
{
    struct encryption_scan *scan = ctx;
    bool is_encrypted = false;

    SL_TRY(sl_home_is_vault_encrypted(scan->home, alias, &is_encrypted, err));
    scan->any_encrypted |= is_encrypted;
    return SL_OK;
}

sl_rc sl_home_has_passphrase(struct sl_home *h, bool *ret, struct sl_err *err)
{
    struct encryption_scan scan = { .home = h };
    bool is_encrypted = false, is_plaintext = false;

    SL_TRY(sl_home_list_productions(h, detect_encrypted_vault, &scan, err));
    SL_TRY(sl_home_has_file(h, SL_HOME_IDENTITY_ENCRYPTED, &is_encrypted, err));
    SL_TRY(sl_home_has_file(h, SL_HOME_IDENTITY_PLAIN, &is_plaintext, err));
    *ret = scan.any_encrypted || (is_encrypted && !is_plaintext);
    return SL_OK;
}

struct passphrase_attempt {
    struct sl_home *home;
    const struct sl_secret *passphrase;
    /* This is the result for the last file tried. SL_OK means that a file was decrypted. */
    sl_rc rc;
};

static void try_passphrase_on_file(struct passphrase_attempt *attempt, const char *path,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;

    /* A lack of memory must not be reported as the next file's wrong passphrase. */
    if (attempt->rc != SL_OK && attempt->rc != SL_E_SYSTEM &&
        sl_home_may_have_file(attempt->home, path))
        attempt->rc =
            sl_home_read_encrypted_file(attempt->home, path, attempt->passphrase, &text, err);
}

static sl_rc try_passphrase_on_vault(void *ctx, const char *alias, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    (void)snprintf(path, sizeof path, "productions/%s/vault.age", alias);
    try_passphrase_on_file(ctx, path, err);
    return SL_OK;
}

sl_rc sl_passphrase_check_home(void *home, const struct sl_secret *passphrase, struct sl_err *err)
{
    struct passphrase_attempt attempt = { home, passphrase, SL_E_REFUSED };

    try_passphrase_on_file(&attempt, SL_HOME_IDENTITY_ENCRYPTED, err);
    if (attempt.rc != SL_OK)
        SL_TRY(sl_home_list_productions(home, try_passphrase_on_vault, &attempt, err));
    return attempt.rc;
}

sl_rc sl_home_ask_passphrase(struct sl_home *h, const struct sl_passphrase_from *from,
                             struct sl_secret **ret, struct sl_err *err)
{
    if (sl_passphrase_is_noninteractive(from))
        return sl_passphrase_read(h->os, from, sl_passphrase_home_prompt(), false, ret, err);
    return sl_passphrase_read_verified(h->os, from, sl_passphrase_home_prompt(),
                                       sl_passphrase_check_home, h, ret, err);
}
