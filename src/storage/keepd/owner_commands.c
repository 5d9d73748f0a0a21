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

#define WORDS_BYTES                                                                                \
    (sizeof "write= read= audit= entry=" - 1 + (size_t)KEEPD_RIGHTS * (SL_KEEP_TOKEN_TEXT - 1))

void sl_keepd_invited_clear(struct sl_keepd_invited *i)
{
    sl_secret_free(i->words);
    i->words = NULL;
}

/* ---- looking ---- */

struct looking {
    const struct keepd_root *root;
    sl_keepd_each *each;
    void *who;
};

static sl_rc see(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct looking *l = who;
    SL_AUTO_FREE(shelf) *folder = NULL;
    struct sl_keepd_line line = { 0 };
    struct keepd_invitation i = { 0 };
    struct sl_id id;
    char path[KEEPD_PATH];
    uint64_t bytes = 0;

    if (!keepd_is_id(entry->name))
        return SL_OK;
    sl_rc rc = keepd_load(l->root, entry->name, &i, err);
    if (rc == SL_E_MISSING) /* a kill came between the folder and what belongs into it */
        return SL_OK;
    SL_TRY(rc);
    (void)snprintf(line.id, sizeof line.id, "%.32s", entry->name);
    (void)snprintf(line.name, sizeof line.name, "%s", i.name);
    line.quota = i.quota;
    keepd_path(path, entry->name, "revoked");
    line.revoked = sl_shelf_bytes(l->root->shelf, path, &bytes, NULL) == SL_OK;
    rc = keepd_bound(l->root, entry->name, &id, err);
    if (rc == SL_OK)
        rc = keepd_open_folder(l->root, entry->name, &id, &folder, err);
    line.bound = rc == SL_OK;
    if (rc == SL_OK)
        rc = keepd_count(folder, &line.objects, &line.used, err);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    return l->each(l->who, &line, err);
}

static sl_rc list(const struct keepd_root *r, sl_keepd_each *each, void *who, struct sl_err *err)
{
    struct looking l = { .root = r, .each = each, .who = who };

    return sl_shelf_list(r->shelf, KEEPD_INVITED, see, &l, err);
}

sl_rc sl_keepd_list(const struct sl_os *os, const char *root, sl_keepd_each *each, void *who,
                    struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock = -1 };

    SL_TRY(keepd_root_open(os, root, false, &r, err));
    return list(&r, each, who, err);
}

/* ---- one of a name ---- */

struct search {
    const char *name;
    char id[SL_KEEPD_ID_TEXT];
    unsigned count;
    bool revoked;
};

static sl_rc search_one(void *who, const struct sl_keepd_line *line, struct sl_err *err)
{
    struct search *s = who;

    (void)err;
    s->count++;
    if (strcmp(line->name, s->name) != 0)
        return SL_OK;
    memcpy(s->id, line->id, sizeof s->id);
    s->revoked = line->revoked;
    return SL_OK;
}

static sl_rc find(const struct keepd_root *r, struct search *s, struct sl_err *err)
{
    char plain[300];

    SL_TRY(list(r, search_one, s, err));
    (void)sl_plain(sl_view_of(s->name), plain, sizeof plain);
    if (s->id[0] == '\0')
        return sl_fail(err, SL_E_MISSING,
                       _("this keeper server has no invitation named '%s'\n"
                         "  to see the names, run: safelight keep list --root DIR"),
                       plain);
    return SL_OK;
}

sl_rc sl_keepd_revoke(const struct sl_os *os, const char *root, const char *name,
                      struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock = -1 };
    struct search s = { .name = name };
    struct sl_view nothing = { (const uint8_t *)"revoked\n", 8 };
    char path[KEEPD_PATH];

    SL_TRY(keepd_root_open(os, root, false, &r, err));
    SL_TRY(find(&r, &s, err));
    keepd_path(path, s.id, "revoked");
    return sl_shelf_put(r.shelf, path, &nothing, 1, err);
}

/* ---- inviting ---- */

/* Draw the tokens: their text for who is invited, their hashes for us. */
static sl_rc draw(struct keepd_root *r, const char *id, struct keepd_invitation *i,
                  struct sl_secret **ret, struct sl_err *err)
{
    static const char *const labels[] = { "write=", " read=", " audit=", " entry=" };
    uint8_t token[KEEPD_RIGHTS][SL_KEEP_TOKEN_BYTES];

    SL_TRY(sl_secret_blank(WORDS_BYTES, ret, err));
    uint8_t *to = sl_secret_fill(*ret);
    for (size_t right = 0; right < KEEPD_SAID; right++) {
        sl_random(token[right], sizeof token[right]);
        sl_sha256_of((struct sl_view){ token[right], sizeof token[right] }, i->hash[right]);
    }
    sl_rc rc =
        keepd_entry_keep(r, id, token[KEEPD_WRITE], token[KEEPD_READ], token[KEEPD_ENTRY], err);
    for (size_t right = 0; right < KEEPD_RIGHTS; right++) {
        memcpy(to, labels[right], strlen(labels[right]));
        to += strlen(labels[right]);
        sl_hex_write((struct sl_view){ token[right], sizeof token[right] }, (char *)to);
        to += SL_KEEP_TOKEN_TEXT - 1;
    }
    sl_wipe(token, sizeof token);
    return rc;
}

static sl_rc name_it(const struct keepd_root *r, const char *name, struct keepd_invitation *i,
                     struct sl_err *err)
{
    struct search s = { .name = name };

    SL_TRY(sl_alias_check(sl_view_of(name), _("invitation"), err));
    SL_TRY(list(r, search_one, &s, err));
    if (s.id[0] != '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("an invitation named '%s' already exists: choose another name"), name);
    if (s.count >= SL_KEEPD_INVITED_MAX)
        return sl_fail(err, SL_E_REFUSED, _("a keeper server can invite at most %u productions"),
                       SL_KEEPD_INVITED_MAX);
    (void)snprintf(i->name, sizeof i->name, "%s", name);
    return SL_OK;
}

sl_rc sl_keepd_invite(const struct sl_os *os, const char *root, const char *name, uint64_t quota,
                      struct sl_keepd_invited *ret, struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    SL_AUTO_FREE(secret) *pem = NULL;
    SL_AUTO_FREE(secret) *words = NULL;
    struct keepd_invitation i = { .quota = quota };
    struct sl_keepd_invited made = { 0 };
    char path[KEEPD_PATH];
    struct sl_id id;
    int64_t since = 0;

    SL_TRY(keepd_root_open(os, root, true, &r, err));
    SL_TRY(keepd_identity(&r, &pem, made.fingerprint, &since, err));
    SL_TRY(name_it(&r, name, &i, err));
    sl_id_draw(&id);
    sl_id_text(&id, made.id);
    SL_TRY(draw(&r, made.id, &i, &words, err));
    SL_TRY(sl_keepd_invitation_write(&i, &text, err));
    keepd_path(path, made.id, "invitation");
    struct sl_view bytes = sl_buf_view(&text);
    SL_TRY(sl_shelf_put(r.shelf, path, &bytes, 1, err));
    made.words = SL_TAKE(words);
    *ret = made;
    return SL_OK;
}

/* ---- renewing ---- */

static sl_rc remove_if_there(const struct keepd_root *r, const char *id, const char *leaf,
                             struct sl_err *err)
{
    char path[KEEPD_PATH];
    struct sl_err why = { 0 };

    keepd_path(path, id, leaf);
    const sl_rc rc = sl_shelf_remove(r->shelf, path, &why);
    return rc == SL_OK || rc == SL_E_MISSING ? SL_OK : sl_fail(err, rc, "%s", why.text);
}

/* A daemon reads an invitation once, so it would go on accepting the old tokens. The revocation is
 * lifted last: after a kill at any point, no revoked token is valid again. */
sl_rc sl_keepd_renew(const struct sl_os *os, const char *root, const char *name,
                     struct sl_secret **ret, struct sl_err *err)
{
    __attribute__((cleanup(sl_keepd_root_clear))) struct keepd_root r = { .lock = -1 };
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    SL_AUTO_FREE(secret) *words = NULL;
    struct keepd_invitation i = { 0 };
    struct search s = { .name = name };
    char path[KEEPD_PATH];

    SL_TRY(keepd_root_open(os, root, false, &r, err));
    SL_TRY(find(&r, &s, err));
    const sl_rc locked = keepd_root_lock(&r, err);
    if (locked == SL_E_REFUSED)
        return sl_fail(err, locked,
                       _("the access tokens cannot be renewed while the keeper server is running\n"
                         "  stop the server, run this again, and then start the server"));
    SL_TRY(locked);
    SL_TRY(keepd_load(&r, s.id, &i, err));
    SL_TRY(remove_if_there(&r, s.id, "entry", err));
    SL_TRY(draw(&r, s.id, &i, &words, err));
    SL_TRY(sl_keepd_invitation_write(&i, &text, err));
    keepd_path(path, s.id, "invitation");
    const struct sl_view bytes = sl_buf_view(&text);
    SL_TRY(sl_shelf_replace(r.shelf, path, &bytes, 1, err));
    SL_TRY(remove_if_there(&r, s.id, "revoked", err));
    uint8_t *at = sl_secret_fill(words);
    for (size_t n = 0; n < WORDS_BYTES; n++) /* a credentials file has one on each line */
        at[n] = at[n] == ' ' ? '\n' : at[n];
    *ret = SL_TAKE(words);
    return SL_OK;
}
