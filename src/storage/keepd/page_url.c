/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The secret URL of the owner's status page. The full URL is stored in the file "page" in the root
 * folder, so that the owner can look it up whichever port the daemon listens on.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keepd/internal.h"

#define PAGE_URL_FILE "page"
#define SECRET_TEXT   ((size_t)SL_KEEP_TOKEN_TEXT - 1)

static sl_rc load_page_url(const struct keepd_root *r, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    uint64_t bytes = 0;

    SL_TRY(sl_filestore_file_size(r->store, PAGE_URL_FILE, &bytes, err));
    if (bytes < SECRET_TEXT || bytes >= SL_KEEPD_PAGE_URL_TEXT)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the file '%s' does not contain the address of the keeper server's status page"),
            PAGE_URL_FILE);
    SL_TRY(sl_secret_new_zeroed((size_t)bytes, &text, err));
    SL_TRY(
        sl_filestore_read_into(r->store, PAGE_URL_FILE, sl_secret_fill(text), (size_t)bytes, err));
    *ret = SL_TAKE(text);
    return SL_OK;
}

/* A damaged secret is simply replaced by a new one. Only the server's owner uses it, and looks the
 * URL up each time. */
sl_rc sl_keepd_load_or_create_page_secret(const struct keepd_root *r, struct sl_secret **ret,
                                          struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *secret = NULL;

    SL_TRY(sl_secret_new_random(SL_KEEP_TOKEN_BYTES, &secret, err));
    sl_rc rc = load_page_url(r, &text, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    if (rc == SL_OK) {
        struct sl_view url = sl_secret_expose(text);
        struct sl_view hex = { url.at + url.len - SECRET_TEXT, SECRET_TEXT };
        if (!sl_keep_token_read(hex, sl_secret_fill(secret)))
            sl_random_bytes(sl_secret_fill(secret), SL_KEEP_TOKEN_BYTES);
    }
    *ret = SL_TAKE(secret);
    return SL_OK;
}

/* If the daemon listens on all addresses, the URL uses 127.0.0.1. */
static void format_page_url(const char *address, const struct sl_secret *secret,
                            char ret[SL_KEEPD_PAGE_URL_TEXT])
{
    const char *port = strrchr(address, ':');
    bool is_wildcard = strncmp(address, "0.0.0.0:", 8) == 0 || strncmp(address, "[::]:", 5) == 0;
    char hex[SL_KEEP_TOKEN_TEXT] = "";

    sl_hex_encode(sl_secret_expose(secret), hex);
    (void)snprintf(ret, SL_KEEPD_PAGE_URL_TEXT, "https://%s%s/%.*s", is_wildcard ? "127.0.0.1" : "",
                   is_wildcard ? port : address, (int)SECRET_TEXT, hex);
    sl_wipe(hex, sizeof hex);
}

sl_rc sl_keepd_save_status_page_url(const struct keepd_root *r, const char *address,
                                    const struct sl_secret *secret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *saved = NULL;
    char text[SL_KEEPD_PAGE_URL_TEXT];

    format_page_url(address, secret, text);
    struct sl_view url = sl_view_of(text);
    bool same = load_page_url(r, &saved, NULL) == SL_OK && sl_secret_expose(saved).len == url.len &&
                sl_constant_time_equal(sl_secret_expose(saved).at, url.at, url.len);
    sl_rc rc = same ? SL_OK : sl_filestore_replace(r->store, PAGE_URL_FILE, &url, 1, err);
    sl_wipe(text, sizeof text);
    return rc;
}

sl_rc sl_keepd_get_status_page_url(const struct sl_os *os, const char *root,
                                   char ret[SL_KEEPD_PAGE_URL_TEXT], struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock_fd = -1 };
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(sl_keepd_root_open(os, root, false, &r, err));
    sl_rc rc = load_page_url(&r, &text, err);
    if (rc == SL_E_MISSING)
        return sl_fail(err, rc,
                       _("there is no status page yet: it is created when the keeper first runs\n"
                         "  start the keeper: safelight keep --root DIR --listen ADDR:PORT"));
    SL_TRY(rc);
    struct sl_view url = sl_secret_expose(text);
    memcpy(ret, url.at, url.len);
    ret[url.len] = '\0';
    return SL_OK;
}
