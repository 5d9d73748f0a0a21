/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keep`: the public API for running the append-only keeper server, and for creating,
 * listing and revoking its invitations.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/library_state.h"
#include "keepd/keepd.h"
#include "net/net.h"

#define TICK_MS   200u
#define NAMES_MAX 1000u /* "film-1000" is no name that anybody wants */

sl_rc sl_keep_serve(struct sl *sl, const struct sl_keep *job, struct sl_kept *ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(keepd) *k = NULL;
    struct sl_keepd_state s = { 0 };
    char page[SL_KEEPD_PAGE_TEXT] = "";

    if (job->root == NULL || job->listen == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the storage folder and the address to listen on: --root DIR "
                         "--listen ADDR:PORT"));
    SL_TRY(sl_keepd_new(sl->os, job->root, job->listen, job->quota, &k, err));
    sl_keepd_state_of(k, &s);
    sl_warn_unlocked(sl);
    sl_tell(sl, SL_SAY_INFO,
            N_("keeper server running at %s: %llu object so far; stop with Ctrl-C or SIGTERM",
               "keeper server running at %s: %llu objects so far; stop with Ctrl-C or SIGTERM",
               s.objects),
            s.where, (unsigned long long)s.objects);
    if (s.as_root)
        sl_tell(
            sl, SL_SAY_WARNING,
            _("the server is running as root and does not need to: an ordinary account is safer"));
    if (s.in_memory)
        sl_tell(sl, SL_SAY_WARNING,
                _("the keeper's folder is on a RAM disk: a power cut will erase everything in it"));

    /* The words of a service end up in the system's log: there the command is named that shows the
     * page. */
    if (job->show_page) {
        SL_TRY(sl_keepd_page(sl->os, job->root, page, err));
        sl_tell(sl, SL_SAY_INFO,
                _("this keeper's status page, for a browser on this machine (keep its address "
                  "secret):\n"
                  "  %s"),
                page);
        sl_wipe(page, sizeof page);
    } else {
        sl_tell(sl, SL_SAY_INFO,
                _("to see the secret address of the keeper server's status page: safelight keep "
                  "page --root DIR"));
    }

    /* Until somebody stops it. */
    uint64_t told = s.disk_errors;
    while (sl_go_on(sl, NULL) == SL_OK) {
        sl->os->sleep_ms(sl->os->self, TICK_MS);
        sl_keepd_tick(k);
        sl_keepd_state_of(k, &s);
        if (s.disk_errors > told)
            sl_tell(sl, SL_SAY_WARNING,
                    _("a read or write failed on the keeper's disk (failures so far: %llu)"),
                    (unsigned long long)s.disk_errors);
        told = s.disk_errors;
    }
    *ret = (struct sl_kept){ .objects = s.objects, .bytes = s.used, .disk_errors = s.disk_errors };
    (void)snprintf(ret->where, sizeof ret->where, "%s", s.where);
    return SL_OK;
}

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
