/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores, reads and lists small secret files in the home, each encrypted with age to the home's
 * owner.
 */
#include "home/secret_files.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/internal.h"

#define SEALED_MAX (SL_DRAWER_BYTES_MAX + 4096u) /* header, nonce and tag besides */
#define SUFFIX     ".age"

static const char *const FOLDERS[] = {
    [SL_DRAWER_OPEN] = "open",
    [SL_DRAWER_ASKED] = "asked",
    [SL_DRAWER_BEGUN] = "begun",
    [SL_DRAWER_LOCKERS] = "lockers",
};

static void path_of(const struct sl_vault *v, enum sl_drawer d, const char *name,
                    char path[SL_HOME_INSIDE])
{
    char inside[SL_DRAWER_NAME_MAX + 16];

    assert(strlen(name) <= SL_DRAWER_NAME_MAX);
    (void)snprintf(inside, sizeof inside, "%s/%s%s", FOLDERS[d], name, SUFFIX);
    sl_home_inside(v, inside, path);
}

sl_rc sl_drawer_name(const struct sl_vault *v, const char *mark, const char *info,
                     const uint8_t hash[SL_SHA256_BYTES], char ret[SL_DRAWER_NAME_MAX + 1],
                     struct sl_err *err)
{
    SL_AUTO_FREE(secret) *person = NULL;
    char hex[SL_FOLDER_TEXT];
    struct sl_id id;

    SL_TRY(sl_age_identity_text(v->person, &person, err));
    sl_hkdf_sha256(sl_secret_expose(person), (struct sl_view){ hash, SL_SHA256_BYTES },
                   sl_view_of(info), id.bytes, sizeof id.bytes);
    sl_id_text(&id, hex);
    (void)snprintf(ret, SL_DRAWER_NAME_MAX + 1, "%s%s", mark, hex);
    return SL_OK;
}

static sl_rc put(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d, const char *name,
                 struct sl_view plain, const struct sl_age_identity *later, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SEALED_MAX);
    struct sl_age_recipient to[2];
    char path[SL_HOME_INSIDE];

    sl_age_identity_recipient(v->person, &to[0]);
    if (later != NULL)
        sl_age_identity_recipient(later, &to[1]);
    SL_TRY(sl_age_seal(to, later != NULL ? 2 : 1, plain, &sealed, err));
    struct sl_view bytes = sl_buf_view(&sealed);
    path_of(v, d, name, path);
    return sl_note(err, sl_shelf_replace(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

sl_rc sl_drawer_put(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d, const char *name,
                    struct sl_view plain, struct sl_err *err)
{
    if (v->person == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("cannot save private data in this key folder: it has no personal key to "
                         "encrypt the data with"));
    return put(h, v, d, name, plain, NULL, err);
}

sl_rc sl_drawer_get(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d, const char *name,
                    struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SEALED_MAX);
    struct sl_age_identity *const with[] = { v->person };
    char path[SL_HOME_INSIDE];

    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("the key folder does not contain the saved information that this command needs"));
    path_of(v, d, name, path);
    SL_TRY(sl_shelf_read(h->shelf, path, &sealed, err));
    return sl_note(err, sl_age_open_secret(sl_buf_view(&sealed), with, 1, ret, err),
                   _("reading '%s' in the key folder"), path);
}

sl_rc sl_drawer_share(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                      const char *name, const struct sl_age_identity *later, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *kept = NULL;

    SL_TRY(sl_drawer_get(h, v, d, name, &kept, err));
    return put(h, v, d, name, sl_secret_expose(kept), later, err);
}

sl_rc sl_drawer_forget(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                       const char *name, struct sl_err *err)
{
    char path[SL_HOME_INSIDE];

    path_of(v, d, name, path);
    return sl_shelf_remove(h->shelf, path, err);
}

struct listing {
    sl_drawer_each *each;
    void *who;
};

static sl_rc list_one(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct listing *l = who;
    size_t len = strlen(entry->name);
    char name[SL_DRAWER_NAME_MAX + 1];

    if (len <= strlen(SUFFIX) || len - strlen(SUFFIX) > SL_DRAWER_NAME_MAX ||
        strcmp(entry->name + len - strlen(SUFFIX), SUFFIX) != 0)
        return SL_OK; /* not of our making */
    (void)snprintf(name, sizeof name, "%.*s", (int)(len - strlen(SUFFIX)), entry->name);
    return l->each(l->who, name, err);
}

sl_rc sl_drawer_list(struct sl_home *h, const struct sl_vault *v, enum sl_drawer d,
                     sl_drawer_each *each, void *who, struct sl_err *err)
{
    struct listing l = { each, who };
    char path[SL_HOME_INSIDE];

    sl_home_inside(v, FOLDERS[d], path);
    return sl_shelf_list(h->shelf, path, list_one, &l, err);
}
