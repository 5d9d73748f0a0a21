/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The secret URL of the owner's status page. The full URL is stored in the file `page` in the root
 * folder, so that the owner can look it up whichever port the daemon listens on.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keepd/internal.h"

#define PAGE        "page"
#define SECRET_TEXT ((size_t)SL_KEEP_TOKEN_TEXT - 1)

static sl_rc load(const struct keepd_root *r, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    uint64_t bytes = 0;

    SL_TRY(sl_shelf_bytes(r->shelf, PAGE, &bytes, err));
    if (bytes < SECRET_TEXT || bytes >= SL_KEEPD_PAGE_TEXT)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the file '%s' does not contain the address of the keeper server's status page"),
            PAGE);
    SL_TRY(sl_secret_blank((size_t)bytes, &text, err));
    SL_TRY(sl_shelf_read_into(r->shelf, PAGE, sl_secret_fill(text), (size_t)bytes, err));
    *ret = SL_TAKE(text);
    return SL_OK;
}

/* Only the owner uses the secret, and asks for it when they do: a damaged one is drawn anew. */
sl_rc keepd_page_secret(const struct keepd_root *r, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(secret) *page = NULL;

    SL_TRY(sl_secret_new(SL_KEEP_TOKEN_BYTES, &page, err));
    sl_rc rc = load(r, &text, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    if (rc == SL_OK) {
        struct sl_view all = sl_secret_expose(text);
        struct sl_view last = { all.at + all.len - SECRET_TEXT, SECRET_TEXT };
        if (!sl_keep_token_read(last, sl_secret_fill(page)))
            sl_random(sl_secret_fill(page), SL_KEEP_TOKEN_BYTES);
    }
    *ret = SL_TAKE(page);
    return SL_OK;
}

/* Who listens on every address is found on this machine's own. */
static void address(const char *where, const struct sl_secret *page, char ret[SL_KEEPD_PAGE_TEXT])
{
    const char *port = strrchr(where, ':');
    bool every = strncmp(where, "0.0.0.0:", 8) == 0 || strncmp(where, "[::]:", 5) == 0;
    char hex[SL_KEEP_TOKEN_TEXT] = "";

    sl_hex_write(sl_secret_expose(page), hex);
    (void)snprintf(ret, SL_KEEPD_PAGE_TEXT, "https://%s%s/%.*s", every ? "127.0.0.1" : "",
                   every ? port : where, (int)SECRET_TEXT, hex);
    sl_wipe(hex, sizeof hex);
}

sl_rc keepd_page_note(const struct keepd_root *r, const char *where, const struct sl_secret *page,
                      struct sl_err *err)
{
    SL_AUTO_FREE(secret) *have = NULL;
    char text[SL_KEEPD_PAGE_TEXT];

    address(where, page, text);
    struct sl_view want = sl_view_of(text);
    bool same = load(r, &have, NULL) == SL_OK && sl_secret_expose(have).len == want.len &&
                sl_same(sl_secret_expose(have).at, want.at, want.len);
    sl_rc rc = same ? SL_OK : sl_shelf_replace(r->shelf, PAGE, &want, 1, err);
    sl_wipe(text, sizeof text);
    return rc;
}

sl_rc sl_keepd_page(const struct sl_os *os, const char *root, char ret[SL_KEEPD_PAGE_TEXT],
                    struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock = -1 };
    SL_AUTO_FREE(secret) *text = NULL;

    SL_TRY(keepd_root_open(os, root, false, &r, err));
    sl_rc rc = load(&r, &text, err);
    if (rc == SL_E_MISSING)
        return sl_fail(err, rc,
                       _("there is no status page yet: it is created when the keeper first runs\n"
                         "  start the keeper: safelight keep --root DIR --listen ADDR:PORT"));
    SL_TRY(rc);
    struct sl_view all = sl_secret_expose(text);
    memcpy(ret, all.at, all.len);
    ret[all.len] = '\0';
    return SL_OK;
}
