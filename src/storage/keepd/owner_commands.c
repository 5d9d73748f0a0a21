/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Commands for the keeper daemon's owner: create, list, revoke and renew invitations. They use only
 * the root folder. All except renewing also work while a daemon is running.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keepd/internal.h"

#define CREDENTIALS_BYTES                                                                          \
    (sizeof "write= read= audit= entry=" - 1 + (size_t)KEEPD_ROLES * (SL_KEEP_TOKEN_TEXT - 1))

void sl_keepd_invite_result_clear(struct sl_keepd_invite_result *result)
{
    sl_secret_free(result->credentials);
    result->credentials = NULL;
}

/* ---- listing invitations ---- */

struct listing {
    const struct keepd_root *root;
    sl_keepd_invitation_fn *each;
    void *ctx;
};

static sl_rc report_invitation_usage(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct listing *l = ctx;
    SL_AUTO_FREE(filestore) *folder = NULL;
    struct sl_keepd_invitation_info info = { 0 };
    struct keepd_invitation invitation = { 0 };
    struct sl_id id;

    if (!sl_keepd_is_hex_id(entry->name))
        return SL_OK;
    sl_rc rc = sl_keepd_invitation_load(l->root, entry->name, &invitation, err);
    /* A process was killed after it created the folder, and before it wrote the invitation. */
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(rc);
    (void)snprintf(info.id, sizeof info.id, "%.32s", entry->name);
    (void)snprintf(info.name, sizeof info.name, "%s", invitation.name);
    info.quota = invitation.quota;
    SL_TRY(sl_keepd_is_revoked(l->root, entry->name, &info.revoked, err));
    rc = sl_keepd_load_folder_id(l->root, entry->name, &id, err);
    if (rc == SL_OK)
        rc = sl_keepd_open_production_folder(l->root, entry->name, &id, &folder, err);
    info.bound = rc == SL_OK;
    if (rc == SL_OK)
        rc = sl_keepd_count_objects(folder, &info.objects, &info.used, err);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    return l->each(l->ctx, &info, err);
}

sl_rc sl_keepd_list_invitations(const struct sl_os *os, const char *root,
                                sl_keepd_invitation_fn *each, void *ctx, struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock_fd = -1 };

    SL_TRY(sl_keepd_root_open(os, root, false, &r, err));
    struct listing l = { .root = &r, .each = each, .ctx = ctx };
    return sl_filestore_list(r.store, KEEPD_INVITATIONS_DIR, report_invitation_usage, &l, err);
}

/* ---- finding and revoking an invitation ---- */

struct search {
    const struct keepd_root *root;
    const char *name;
    char id[SL_KEEPD_ID_TEXT];
    unsigned count;
    struct sl_err read_error;
};

static sl_rc match_invitation(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct search *s = ctx;
    struct keepd_invitation invitation = { 0 };
    struct sl_err cause = { 0 };

    if (!sl_keepd_is_hex_id(entry->name) ||
        sl_keepd_invitation_load(s->root, entry->name, &invitation, &cause) == SL_E_MISSING)
        return SL_OK;
    s->count++;
    if (cause.rc != SL_OK)
        s->read_error = cause;
    else if (strcmp(invitation.name, s->name) == 0)
        memcpy(s->id, entry->name, sizeof s->id);
    return SL_OK;
}

/* One unreadable film must not prevent the revocation of another. */
static sl_rc search_invitations(const struct keepd_root *r, struct search *s, struct sl_err *err)
{
    s->root = r;
    SL_TRY(sl_filestore_list(r->store, KEEPD_INVITATIONS_DIR, match_invitation, s, err));
    return s->id[0] != '\0' || s->read_error.rc == SL_OK
               ? SL_OK
               : sl_fail_from(err, s->read_error.rc, &s->read_error);
}

static sl_rc find_invitation(const struct keepd_root *r, struct search *s, struct sl_err *err)
{
    char printable[300];

    SL_TRY(search_invitations(r, s, err));
    (void)sl_message_escape(sl_view_of(s->name), printable, sizeof printable);
    if (s->id[0] == '\0')
        return sl_fail(err, SL_E_MISSING,
                       _("this keeper server has no invitation named '%s'\n"
                         "  to see the names, run: safelight keep list --root DIR"),
                       printable);
    return SL_OK;
}

sl_rc sl_keepd_revoke_invitation(const struct sl_os *os, const char *root, const char *name,
                                 struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock_fd = -1 };
    struct search s = { .name = name };
    struct sl_view marker = { (const uint8_t *)"revoked\n", 8 };
    char path[KEEPD_PATH_TEXT];

    SL_TRY(sl_keepd_root_open(os, root, false, &r, err));
    SL_TRY(find_invitation(&r, &s, err));
    sl_keepd_invitation_path(path, s.id, "revoked");
    return sl_filestore_put_if_absent(r.store, path, &marker, 1, err);
}

/* ---- creating an invitation and its access tokens ---- */

/* Generates the tokens. *ret receives their text for the invited production, and the server keeps
 * only their hashes. */
static sl_rc generate_tokens(struct keepd_root *r, const char *id,
                             struct keepd_invitation *invitation, struct sl_secret **ret,
                             struct sl_err *err)
{
    static const char *const labels[] = { "write=", " read=", " audit=", " entry=" };
    uint8_t token[KEEPD_ROLES][SL_KEEP_TOKEN_BYTES];

    SL_TRY(sl_secret_new_zeroed(CREDENTIALS_BYTES, ret, err));
    uint8_t *to = sl_secret_fill(*ret);
    for (size_t role = 0; role < KEEPD_STORED_ROLES; role++) {
        sl_random_bytes(token[role], sizeof token[role]);
        sl_sha256_of((struct sl_view){ token[role], sizeof token[role] }, invitation->hash[role]);
    }
    sl_rc rc = sl_keepd_issue_entry_token(r, id, token[KEEPD_WRITE], token[KEEPD_READ],
                                          token[KEEPD_ENTRY], err);
    for (size_t role = 0; role < KEEPD_ROLES; role++) {
        memcpy(to, labels[role], strlen(labels[role]));
        to += strlen(labels[role]);
        sl_hex_encode((struct sl_view){ token[role], sizeof token[role] }, (char *)to);
        to += SL_KEEP_TOKEN_TEXT - 1;
    }
    sl_wipe(token, sizeof token);
    return rc;
}

static sl_rc set_invitation_name_if_available(const struct keepd_root *r, const char *name,
                                              struct keepd_invitation *invitation,
                                              struct sl_err *err)
{
    struct search s = { .name = name };

    SL_TRY(sl_alias_check(sl_view_of(name), _("invitation"), err));
    SL_TRY(search_invitations(r, &s, err));
    if (s.id[0] != '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("an invitation named '%s' already exists: choose another name"), name);
    if (s.count >= SL_KEEPD_INVITATIONS_MAX)
        return sl_fail(err, SL_E_REFUSED, _("a keeper server can invite at most %u productions"),
                       SL_KEEPD_INVITATIONS_MAX);
    (void)snprintf(invitation->name, sizeof invitation->name, "%s", name);
    return SL_OK;
}

sl_rc sl_keepd_invite(const struct sl_os *os, const char *root, const char *name, uint64_t quota,
                      struct sl_keepd_invite_result *ret, struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock_fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    SL_AUTO_FREE(secret) *pem = NULL;
    SL_AUTO_FREE(secret) *credentials = NULL;
    struct keepd_invitation invitation = { .quota = quota };
    struct sl_keepd_invite_result result = { 0 };
    char path[KEEPD_PATH_TEXT];
    struct sl_id id;
    int64_t created_s = 0;

    SL_TRY(sl_keepd_root_open(os, root, true, &r, err));
    SL_TRY(sl_keepd_load_or_create_tls_identity(&r, &pem, result.fingerprint, &created_s, err));
    SL_TRY(set_invitation_name_if_available(&r, name, &invitation, err));
    sl_id_generate(&id);
    sl_id_text(&id, result.id);
    SL_TRY(generate_tokens(&r, result.id, &invitation, &credentials, err));
    SL_TRY(sl_keepd_invitation_format(&invitation, &text, err));
    sl_keepd_invitation_path(path, result.id, "invitation");
    struct sl_view bytes = sl_buf_view(&text);
    SL_TRY(sl_filestore_put_if_absent(r.store, path, &bytes, 1, err));
    result.credentials = SL_TAKE(credentials);
    *ret = result;
    return SL_OK;
}

/* ---- replacing an invitation's access tokens ---- */

static sl_rc remove_if_exists(const struct keepd_root *r, const char *id, const char *file_name,
                              struct sl_err *err)
{
    char path[KEEPD_PATH_TEXT];
    struct sl_err cause = { 0 };

    sl_keepd_invitation_path(path, id, file_name);
    const sl_rc rc = sl_filestore_remove(r->store, path, &cause);
    return rc == SL_OK || rc == SL_E_MISSING ? SL_OK : sl_fail_from(err, rc, &cause);
}

/* The daemon must be stopped: it reads an invitation once, so it would go on accepting the old
 * tokens. The revocation is lifted last, so that a crash at any point cannot make a revoked token
 * valid again. */
sl_rc sl_keepd_renew_invitation(const struct sl_os *os, const char *root, const char *name,
                                struct sl_secret **ret, struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock_fd = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    SL_AUTO_FREE(secret) *credentials = NULL;
    struct keepd_invitation invitation = { 0 };
    struct search s = { .name = name };
    char path[KEEPD_PATH_TEXT];

    SL_TRY(sl_keepd_root_open(os, root, false, &r, err));
    SL_TRY(find_invitation(&r, &s, err));
    const sl_rc locked = sl_keepd_root_lock(&r, err);
    if (locked == SL_E_REFUSED)
        return sl_fail(err, locked,
                       _("the access tokens cannot be renewed while the keeper server is running\n"
                         "  stop the server, run this again, and then start the server"));
    SL_TRY(locked);
    SL_TRY(sl_keepd_invitation_load(&r, s.id, &invitation, err));
    SL_TRY(remove_if_exists(&r, s.id, "entry", err));
    SL_TRY(generate_tokens(&r, s.id, &invitation, &credentials, err));
    SL_TRY(sl_keepd_invitation_format(&invitation, &text, err));
    sl_keepd_invitation_path(path, s.id, "invitation");
    const struct sl_view bytes = sl_buf_view(&text);
    SL_TRY(sl_filestore_replace(r.store, path, &bytes, 1, err));
    SL_TRY(remove_if_exists(&r, s.id, "revoked", err));
    uint8_t *at = sl_secret_fill(credentials);
    /* A credentials file has one token on each line. */
    for (size_t n = 0; n < CREDENTIALS_BYTES; n++)
        at[n] = at[n] == ' ' ? '\n' : at[n];
    *ret = SL_TAKE(credentials);
    return SL_OK;
}
