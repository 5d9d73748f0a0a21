/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keep`: the public API for creating, listing and revoking the keeper server's
 * invitations.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/library_state.h"
#include "keepd/keepd.h"
#include "net/net.h"

#define NAMES_MAX 1000u /* "film-1000" is no name that anybody wants */

/* ---- inviting ---- */

void sl_keep_invited_clear(struct sl_keep_invited *i)
{
    sl_secret_free(i->words);
    i->words = NULL;
}

static sl_rc check_address(const char *address, struct sl_err *err)
{
    char text[300];
    struct sl_url u = { 0 };

    int len = snprintf(text, sizeof text, "keep://%s", address);
    if (len < 0 || (size_t)len >= sizeof text || sl_url_read(text, &u, NULL) != SL_OK ||
        u.port == 0 || u.user[0] != '\0' || u.path[0] != '\0')
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a valid address: give the HOST:PORT at which others reach this machine"),
            sl_show(address).text);
    return SL_OK;
}

/* The first name that is free, where the owner gave none. */
static sl_rc invite(struct sl *sl, const struct sl_keep_invite *job, struct sl_keep_invited *ret,
                    struct sl_keepd_invited *made, struct sl_err *err)
{
    if (job->name != NULL) {
        (void)snprintf(ret->name, sizeof ret->name, "%.64s", job->name);
        return sl_keepd_invite(sl->os, job->root, job->name, job->quota, made, err);
    }
    sl_rc rc = SL_E_USAGE;
    for (unsigned i = 1; i <= NAMES_MAX && rc == SL_E_USAGE; i++) {
        (void)snprintf(ret->name, sizeof ret->name, i > 1 ? "film-%u" : "film", i);
        rc = sl_keepd_invite(sl->os, job->root, ret->name, job->quota, made, err);
    }
    return rc;
}

sl_rc sl_keep_invite_one(struct sl *sl, const struct sl_keep_invite *job,
                         struct sl_keep_invited *ret, struct sl_err *err)
{
    struct sl_keepd_invited made = { 0 };
    struct sl_keep_invited done = { 0 };
    char fingerprint[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = { 0 };

    if (job->root == NULL || job->address == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the storage folder and the address that others connect to: --root "
                         "DIR --address HOST:PORT"));
    SL_TRY(check_address(job->address, err));
    SL_TRY(invite(sl, job, &done, &made, err));
    sl_hex_write((struct sl_view){ made.fingerprint, sizeof made.fingerprint }, fingerprint);
    (void)snprintf(done.url, sizeof done.url, "keep://%s/%s", job->address, fingerprint);
    done.words = SL_TAKE(made.words);
    *ret = done;
    return SL_OK;
}

void sl_keep_invited_line(const struct sl_keep_invited *i,
                          void (*each)(void *who, const void *bytes, size_t count), void *who)
{
    struct sl_view words = sl_secret_expose(i->words);

    each(who, i->url, strlen(i->url));
    if (i->url[0] != '\0')
        each(who, " ", 1);
    each(who, words.at, words.len);
}

/* ---- looking, revoking ---- */

struct showing {
    sl_keep_each_line *each;
    void *who;
};

static sl_rc show(void *who, const struct sl_keepd_line *line, struct sl_err *err)
{
    struct showing *s = who;
    struct sl_keep_line l = {
        .name = line->name,
        .quota = line->quota,
        .bytes = line->used,
        .objects = line->objects,
        .begun = line->bound,
        .revoked = line->revoked,
    };

    return s->each(s->who, &l, err);
}

static sl_rc needs_root(const char *root, struct sl_err *err)
{
    return root != NULL
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("give the server's storage folder: --root DIR"));
}

sl_rc sl_keep_list_all(struct sl *sl, const char *root, sl_keep_each_line *each, void *who,
                       struct sl_err *err)
{
    struct showing s = { .each = each, .who = who };

    SL_TRY(needs_root(root, err));
    return sl_keepd_list(sl->os, root, show, &s, err);
}

_Static_assert(SL_KEEP_PAGE_ROOM == SL_KEEPD_PAGE_TEXT, "room for the address of the page");

sl_rc sl_keep_page(struct sl *sl, const char *root, char ret[SL_KEEP_PAGE_ROOM], struct sl_err *err)
{
    SL_TRY(needs_root(root, err));
    return sl_keepd_page(sl->os, root, ret, err);
}

sl_rc sl_keep_revoke_one(struct sl *sl, const char *root, const char *name, struct sl_err *err)
{
    SL_TRY(needs_root(root, err));
    return sl_keepd_revoke(sl->os, root, name, err);
}

sl_rc sl_keep_renew_one(struct sl *sl, const char *root, const char *name,
                        struct sl_keep_invited *ret, struct sl_err *err)
{
    struct sl_keep_invited done = { 0 };

    SL_TRY(needs_root(root, err));
    SL_TRY(sl_keepd_renew(sl->os, root, name, &done.words, err));
    (void)snprintf(done.name, sizeof done.name, "%.64s", name);
    *ret = done;
    return SL_OK;
}
