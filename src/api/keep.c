/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keep`: the entry points for creating, listing and revoking the keeper server's
 * invitations.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/library_state.h"
#include "keepd/keepd.h"
#include "net/net.h"

#define DEFAULT_NAMES_MAX 1000u /* The default names of invitations end at "film-1000". */

/* ---- Creating invitations ---- */

void sl_keep_invited_clear(struct sl_keep_invited *invitation)
{
    sl_secret_free(invitation->tokens);
    invitation->tokens = NULL;
}

static sl_rc validate_server_address(const char *address, struct sl_err *err)
{
    char text[300];
    struct sl_net_url url = { 0 };

    int len = snprintf(text, sizeof text, "keep://%s", address);
    if (len < 0 || (size_t)len >= sizeof text || sl_net_url_parse(text, &url, NULL) != SL_OK ||
        url.port == 0 || url.user[0] != '\0' || url.path[0] != '\0')
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a valid address: give the HOST:PORT at which others reach this machine"),
            sl_printable(address).text);
    return SL_OK;
}

/* If the server's owner gave no name, the invitation gets the first free one of "film", "film-2"
 * and so on. */
static sl_rc create_server_invitation(struct sl *sl, const struct sl_keep_invite *job,
                                      struct sl_keep_invited *ret,
                                      struct sl_keepd_invite_result *created, struct sl_err *err)
{
    if (job->name != NULL) {
        (void)snprintf(ret->name, sizeof ret->name, "%.64s", job->name);
        return sl_keepd_invite(sl->os, job->root, job->name, job->quota, created, err);
    }
    sl_rc rc = SL_E_USAGE;
    for (unsigned i = 1; i <= DEFAULT_NAMES_MAX && rc == SL_E_USAGE; i++) {
        (void)snprintf(ret->name, sizeof ret->name, i > 1 ? "film-%u" : "film", i);
        rc = sl_keepd_invite(sl->os, job->root, ret->name, job->quota, created, err);
    }
    return rc;
}

sl_rc sl_keep_invite(struct sl *sl, const struct sl_keep_invite *job, struct sl_keep_invited *ret,
                     struct sl_err *err)
{
    struct sl_keepd_invite_result created = { 0 };
    struct sl_keep_invited result = { 0 };
    char fingerprint[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = { 0 };

    if (job->root == NULL || job->address == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the storage folder and the address that others connect to: --root "
                         "DIR --address HOST:PORT"));
    SL_TRY(validate_server_address(job->address, err));
    SL_TRY(create_server_invitation(sl, job, &result, &created, err));
    sl_hex_encode((struct sl_view){ created.fingerprint, sizeof created.fingerprint }, fingerprint);
    (void)snprintf(result.url, sizeof result.url, "keep://%s/%s", job->address, fingerprint);
    result.tokens = SL_TAKE(created.credentials);
    *ret = result;
    return SL_OK;
}

/* Passes the invitation's text, which is its URL and its secret credentials, to the callback in
 * pieces. */
void sl_keep_invited_line(const struct sl_keep_invited *invitation,
                          void (*callback)(void *ctx, const void *bytes, size_t count), void *ctx)
{
    struct sl_view credentials = sl_secret_expose(invitation->tokens);

    callback(ctx, invitation->url, strlen(invitation->url));
    if (invitation->url[0] != '\0')
        callback(ctx, " ", 1);
    callback(ctx, credentials.at, credentials.len);
}

/* ---- Listing, revoking and renewing invitations ---- */

struct list_context {
    sl_keep_each_line *callback;
    void *ctx;
};

static sl_rc pass_invitation_to_caller(void *ctx, const struct sl_keepd_invitation_info *invitation,
                                       struct sl_err *err)
{
    struct list_context *list = ctx;
    struct sl_keep_line public_line = {
        .name = invitation->name,
        .quota = invitation->quota,
        .bytes = invitation->used,
        .objects = invitation->objects,
        .begun = invitation->bound,
        .revoked = invitation->revoked,
    };

    return list->callback(list->ctx, &public_line, err);
}

static sl_rc fail_if_root_not_given(const char *root, struct sl_err *err)
{
    return root != NULL
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("give the server's storage folder: --root DIR"));
}

sl_rc sl_keep_list_invitations(struct sl *sl, const char *root, sl_keep_each_line *callback,
                               void *ctx, struct sl_err *err)
{
    struct list_context list = { .callback = callback, .ctx = ctx };

    SL_TRY(fail_if_root_not_given(root, err));
    return sl_keepd_list_invitations(sl->os, root, pass_invitation_to_caller, &list, err);
}

_Static_assert(SL_KEEP_PAGE_TEXT == SL_KEEPD_PAGE_URL_TEXT, "the page's address fits");

/* Returns the secret address of the server's status page. */
sl_rc sl_keep_page(struct sl *sl, const char *root, char ret[SL_KEEP_PAGE_TEXT], struct sl_err *err)
{
    SL_TRY(fail_if_root_not_given(root, err));
    return sl_keepd_get_status_page_url(sl->os, root, ret, err);
}

sl_rc sl_keep_revoke_invitation(struct sl *sl, const char *root, const char *name,
                                struct sl_err *err)
{
    SL_TRY(fail_if_root_not_given(root, err));
    return sl_keepd_revoke_invitation(sl->os, root, name, err);
}

sl_rc sl_keep_renew_invitation(struct sl *sl, const char *root, const char *name,
                               struct sl_keep_invited *ret, struct sl_err *err)
{
    struct sl_keep_invited result = { 0 };

    SL_TRY(fail_if_root_not_given(root, err));
    SL_TRY(sl_keepd_renew_invitation(sl->os, root, name, &result.tokens, err));
    (void)snprintf(result.name, sizeof result.name, "%.64s", name);
    *ret = result;
    return SL_OK;
}
