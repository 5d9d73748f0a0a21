/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores in the home the key that decrypts the answers to each unlock request, finds it by file
 * name, and deletes the keys, requests and answers when the locker is locked.
 */
#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "home/secret_files.h"
#include "trustees/unlock_answers.h"

#define FILE_NAME_BYTES (SL_SECRET_FILE_NAME_MAX + 1)

/* Writes "k-LOCKER-EPOCH-", with which the names of all key files for one locker's requests begin.
 * Returns its length. */
static size_t key_file_prefix(const struct sl_id *locker, uint32_t epoch, char ret[FILE_NAME_BYTES])
{
    char id[SL_ID_TEXT];

    sl_id_text(locker, id);
    return (size_t)snprintf(ret, FILE_NAME_BYTES, "k-%s-%u-", id, epoch);
}

static void key_file_name(const struct sl_request *r, char ret[FILE_NAME_BYTES])
{
    char id[SL_ID_TEXT];
    size_t used = key_file_prefix(&r->locker, r->locker_epoch, ret);

    sl_id_text(&r->id, id);
    (void)snprintf(ret + used, FILE_NAME_BYTES - used, "%s", id);
}

/* ---- keys that decrypt answers ---- */

static void format_public_key(const struct sl_age_identity *identity,
                              char ret[SL_AGE_RECIPIENT_TEXT])
{
    struct sl_age_recipient r;

    sl_age_identity_to_recipient(identity, &r);
    sl_age_recipient_to_text(&r, ret);
}

sl_rc sl_unlock_create_answer_key(struct sl_production *prod, struct sl_request *r,
                                  struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *key = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[FILE_NAME_BYTES];

    SL_TRY(sl_age_identity_new(&key, err));
    SL_TRY(sl_age_identity_to_text(key, &text, err));
    key_file_name(r, name);
    struct sl_view without_nul = { sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1 };
    SL_TRY(sl_secret_file_store(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, without_nul,
                                err));
    format_public_key(key, r->recipient);
    return SL_OK;
}

sl_rc sl_unlock_find_answer_key(struct sl_production *prod, struct sl_unlock_request *r,
                                struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *key = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[FILE_NAME_BYTES], recipient[SL_AGE_RECIPIENT_TEXT];

    format_public_key(prod->vault->person, recipient);
    if (strcmp(recipient, r->request.recipient) == 0) {
        r->answer_key = prod->vault->person;
        return SL_OK;
    }
    key_file_name(&r->request, name);
    sl_rc rc =
        sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, name, &text, err);
    if (rc == SL_OK)
        rc = sl_age_identity_parse(sl_secret_expose(text), &key, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    format_public_key(key, recipient);
    r->owns_answer_key = strcmp(recipient, r->request.recipient) == 0;
    r->answer_key = r->owns_answer_key ? SL_TAKE(key) : NULL;
    return SL_OK;
}

/* ---- deleting a locker's requests ---- */

struct request_cleanup {
    struct sl_production *prod;
    const struct sl_locker_info *locker;
    char key_prefix[FILE_NAME_BYTES];
    size_t key_prefix_len;
    unsigned deleted, key_count;
};

/* Sets *ret if the file is a saved request or answer for this locker. A damaged file does not
 * match, and can stay because nothing can read it. */
static sl_rc is_file_about_locker(const struct request_cleanup *cleanup, const char *name,
                                  bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *bytes = NULL;
    struct sl_request r;
    struct sl_answer a;

    sl_rc rc = sl_secret_file_load(cleanup->prod->home, cleanup->prod->vault,
                                   SL_SECRET_DIR_REQUESTS, name, &bytes, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    if (strncmp(name, "r-", 2) == 0)
        *ret = sl_request_read_and_verify(sl_secret_expose(bytes), &r, NULL) == SL_OK &&
               sl_id_equal(&r.locker, &cleanup->locker->id) &&
               r.locker_epoch == cleanup->locker->epoch;
    if (strncmp(name, "a-", 2) == 0)
        *ret = sl_answer_read(sl_secret_expose(bytes), &a, NULL) == SL_OK &&
               sl_id_equal(&a.locker, &cleanup->locker->id) &&
               a.locker_epoch == cleanup->locker->epoch;
    return SL_OK;
}

static sl_rc delete_if_about_locker(void *ctx, const char *name, struct sl_err *err)
{
    struct request_cleanup *cleanup = ctx;
    bool is_key = strncmp(name, cleanup->key_prefix, cleanup->key_prefix_len) == 0,
         matches = is_key;

    if (!is_key)
        SL_TRY(is_file_about_locker(cleanup, name, &matches, err));
    if (!matches)
        return SL_OK;
    SL_TRY(sl_secret_file_delete(cleanup->prod->home, cleanup->prod->vault, SL_SECRET_DIR_REQUESTS,
                                 name, err));
    cleanup->deleted++;
    cleanup->key_count += is_key ? 1 : 0;
    return SL_OK;
}

sl_rc sl_unlock_delete_requests_answers_keys(struct sl_production *prod, int locker,
                                             unsigned *key_count, struct sl_err *err)
{
    struct request_cleanup cleanup = { .prod = prod, .locker = &prod->vault->lockers[locker] };

    cleanup.key_prefix_len =
        key_file_prefix(&cleanup.locker->id, cleanup.locker->epoch, cleanup.key_prefix);
    /* Deleting files while their folder is being listed may skip a name, so the listing repeats
     * until nothing is deleted. */
    do {
        cleanup.deleted = 0;
        SL_TRY(sl_secret_files_list(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS,
                                    delete_if_about_locker, &cleanup, err));
    } while (cleanup.deleted > 0);
    *key_count = cleanup.key_count;
    return SL_OK;
}
