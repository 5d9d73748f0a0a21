/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The list of keeper kinds, and the thin wrappers that dispatch to them. Preconditions (correct
 * object size, no read past the end) are asserted here once for all kinds.
 */
#include "keeper/keeper.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/hex.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "keeper/internal.h"
#include "net/net.h"

/* Kinds that a URL names by its scheme, and NULL. */
static const struct sl_keeper_kind *const KINDS[] = {
    &sl_keeper_keep, &sl_keeper_s3, &sl_keeper_sftp, &sl_keeper_dav, &sl_keeper_davs, NULL,
};

sl_rc sl_keeper_kind_of(const char *url, const struct sl_keeper_kind **ret, struct sl_err *err)
{
    if (url[0] == '/') {
        if (strlen(url) >= SL_PATH_MAX)
            return sl_fail(err, SL_E_USAGE,
                           _("the path of a keeper's folder is over %u bytes long"),
                           SL_PATH_MAX - 1);
        *ret = &sl_keeper_dir;
        return SL_OK;
    }
    for (size_t i = 0; KINDS[i] != NULL; i++) {
        size_t len = strlen(KINDS[i]->scheme);
        if (strncmp(url, KINDS[i]->scheme, len) != 0 || strncmp(url + len, "://", 3) != 0)
            continue;
        struct sl_url u = { 0 };
        SL_TRY(sl_url_read(url, &u, err));
        *ret = KINDS[i];
        return SL_OK;
    }
    /* The text is not repeated: it may hold a password. */
    return sl_fail(err, SL_E_USAGE,
                   sl_on_windows
                       ? _("a folder needs its full path here, such as E:\\film")
                       : _("this is not a keeper's location: a folder needs an absolute path, such "
                           "as /mnt/attic\n"
                           "  a server's address begins with davs://, sftp://, s3:// or keep://"));
}

sl_rc sl_keeper_open(const struct sl_keeper_at *at, struct sl_keeper **ret, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(sl_keeper_kind_of(at->url, &kind, err));
    SL_AUTO_FREE(keeper) *k = calloc(1, kind->bytes);
    if (k == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"),
                       kind->bytes);
    k->kind = kind;
    k->can_prove = true;
    k->uncached = sl_keeper_is_uncached(at->labels);
    (void)sl_plain(sl_view_of(at->url), k->plain, sizeof k->plain);
    SL_TRY(kind->open(k, at, err));
    *ret = SL_TAKE(k);
    return SL_OK;
}

sl_rc sl_keeper_account_empties(const char *url, bool *ret, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(sl_keeper_kind_of(url, &kind, err));
    *ret = kind->account_empties;
    return SL_OK;
}

bool sl_keeper_is_dialled(const char *url)
{
    return url[0] != '/';
}

void sl_keeper_free(struct sl_keeper *k)
{
    if (k != NULL)
        k->kind->free(k);
}

void sl_keeper_disconnect(struct sl_keeper *k)
{
    if (k != NULL && k->kind->disconnect != NULL)
        k->kind->disconnect(k);
}

sl_rc sl_keeper_named(const struct sl_keeper *k, sl_rc rc, struct sl_err *err)
{
    return sl_note(err, rc, _("accessing keeper '%s'"), k->plain);
}

/* Two disks hold the same keeper, and nobody knows which is the right one. */
static sl_rc must_be_one(const struct sl_keeper *k, struct sl_err *err)
{
    if (k->copy[0] == '\0')
        return SL_OK;
    return sl_fail(
        err, SL_E_RETRY,
        _("'%s' and '%s' are copies of the same keeper, so nothing is written to either\n"
          "  unplug one disk, or run: safelight keeper choose NAME FOLDER"),
        k->plain, k->copy);
}

sl_rc sl_keeper_expect(struct sl_keeper *k, const struct sl_object *names, size_t count,
                       struct sl_err *err)
{
    if (k->kind->expect == NULL)
        return SL_OK;
    SL_TRY(must_be_one(k, err));
    return sl_keeper_named(k, k->kind->expect(k, names, count, err), err);
}

sl_rc sl_keeper_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                    size_t count, struct sl_err *err)
{
    assert(sl_pieces_bytes(pieces, count) == sl_object_bytes(name->kind));
    SL_TRY(must_be_one(k, err));
    return sl_keeper_named(k, k->kind->put(k, name, pieces, count, err), err);
}

sl_rc sl_keeper_prove(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                      enum sl_proof *ret, struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;

    assert(sl_pieces_bytes(pieces, count) == sl_object_bytes(name->kind));
    assert((uintptr_t)scratch.at % SL_PAGE_BYTES == 0 && scratch.bytes >= SL_PAGE_BYTES &&
           scratch.bytes % SL_PAGE_BYTES == 0);
    *ret = SL_PROOF_NONE;
    SL_TRY(must_be_one(k, err)); /* of the other one it would say nothing */
    sl_rc rc = k->kind->prove(k, name, pieces, count, scratch, &proof, err);
    SL_TRY(sl_keeper_named(k, rc, err));
    *ret = proof;
    return SL_OK;
}

sl_rc sl_keeper_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                    uint8_t *to, struct sl_err *err)
{
    size_t bytes = sl_object_bytes(name->kind);

    assert(from <= bytes && count <= bytes - from);
    return sl_keeper_named(k, k->kind->get(k, name, from, count, to, err), err);
}

sl_rc sl_keeper_get_uncached(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                             enum sl_proof *ret, struct sl_err *err)
{
    bool direct = false;

    assert((uintptr_t)to % SL_PAGE_BYTES == 0);
    /* With two copies of the folder connected, a read from one of them verifies nothing. */
    if (k->kind->get_direct != NULL && k->copy[0] == '\0')
        SL_TRY(sl_keeper_named(k, k->kind->get_direct(k, name, to, &direct, err), err));
    if (!direct)
        SL_TRY(sl_keeper_get(k, name, 0, sl_object_bytes(name->kind), to, err));
    *ret = direct ? SL_PROOF_MEDIUM : sl_keeper_is_far(k) ? SL_PROOF_FAR : SL_PROOF_MEMORY;
    return SL_OK;
}

sl_rc sl_keeper_holds(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                      struct sl_err *err)
{
    struct sl_err why = { 0 };
    uint8_t none = 0;

    *ret = false;
    if (k->kind->holds != NULL)
        return sl_keeper_named(k, k->kind->holds(k, name, ret, err), err);
    sl_rc rc = sl_keeper_get(k, name, 0, 0, &none, &why);
    *ret = rc == SL_OK;
    return rc == SL_OK || rc == SL_E_MISSING || rc == SL_E_BROKEN
               ? SL_OK
               : sl_fail(err, rc, "%s", why.text);
}

sl_rc sl_keeper_entry_right(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err)
{
    return k->kind->entry != NULL
               ? sl_keeper_named(k, k->kind->entry(k, ret, err), err)
               : sl_fail(err, SL_E_MISSING,
                         _("this kind of keeper cannot allow adding journal entries without also "
                           "allowing footage to be written"));
}

sl_rc sl_keeper_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                     uint64_t *odd, struct sl_err *err)
{
    uint64_t nobody_asked = 0;

    return k->kind->list(k, kind, each, who, odd != NULL ? odd : &nobody_asked, err);
}

sl_rc sl_keeper_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    if (k->kind->space != NULL)
        return sl_keeper_named(k, k->kind->space(k, free_bytes, err), err);
    *free_bytes = UINT64_MAX;
    return SL_OK;
}

/* All names of a server. */
static void names_of(const struct sl_keeper *k, char ret[SL_OS_DISK_TEXT])
{
    bool by_name = k->address[0] != '\0' && strcmp(k->address, k->host) != 0;

    (void)snprintf(ret, SL_OS_DISK_TEXT, "net:%.59s%s%s%s%.20s%s%.20s", k->host,
                   by_name ? "+net:" : "", by_name ? k->address : "", k->key[0] != '\0' ? "+" : "",
                   k->key, k->pin[0] != '\0' ? "+" : "", k->pin);
}

void sl_keeper_draw_temp(char ret[SL_KEEPER_TEMP])
{
    char text[SL_FOLDER_TEXT];
    struct sl_id drawn;

    sl_id_draw(&drawn);
    sl_id_text(&drawn, text);
    (void)snprintf(ret, SL_KEEPER_TEMP, "t/%s", text);
}

bool sl_keeper_listed(enum sl_object_kind kind, uint8_t folder, const char *name,
                      struct sl_object *ret)
{
    struct sl_view hex = sl_view_of(name);

    ret->kind = kind;
    return sl_hex_read(hex, ret->name, sizeof ret->name) && ret->name[0] == folder;
}

void sl_keeper_place_of(struct sl_keeper *k, struct sl_keeper_place *ret)
{
    *ret = (struct sl_keeper_place){ 0 };
    if (k->kind == &sl_keeper_dir) {
        sl_keeper_dir_place(k, ret);
        return;
    }
    if (!k->met && k->kind->meet != NULL)
        k->kind->meet(k);
    ret->silent = !k->met; /* it may be any machine, this one too */
    ret->far = k->far && k->met;
    ret->word = k->uncached;
    if (ret->far) /* else it is a server on this machine, on some disk here */
        names_of(k, ret->disk);
}

sl_rc sl_keeper_try(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct sl_keeper_powers p = { 0 };

    SL_TRY(must_be_one(k, err));
    SL_TRY(sl_keeper_named(k, k->kind->powers(k, &p, err), err));
    *ret = p;
    return SL_OK;
}

/* Noise that no disk makes smaller, and the same each time: who only adds holds it once. */
static void fill_with_noise(uint64_t *to, size_t count)
{
    uint64_t x = UINT64_C(0x9e3779b97f4a7c15);

    for (size_t i = 0; i < count; i++) {
        x ^= x << 13;
        x ^= x >> 7;
        x ^= x << 17;
        to[i] = x;
    }
}

static sl_rc pace(struct sl_keeper *k, uint64_t *noise, uint8_t *back, struct sl_keeper_pace *ret,
                  struct sl_err *err)
{
    struct sl_view bytes = { (const uint8_t *)noise, SL_FULL_BYTES };

    fill_with_noise(noise, SL_FULL_BYTES / sizeof *noise);
    SL_TRY(must_be_one(k, err));
    SL_TRY(sl_keeper_named(k, k->kind->pace(k, bytes, back, ret, err), err));
    if (ret->read_ns > 0 && memcmp(back, bytes.at, bytes.len) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper returned data that differs from what was sent"));
    return SL_OK;
}

sl_rc sl_keeper_pace(struct sl_keeper *k, struct sl_keeper_pace *ret, struct sl_err *err)
{
    uint64_t *noise = sl_pages_new(SL_FULL_BYTES);
    uint8_t *back = sl_pages_new(SL_FULL_BYTES);
    struct sl_keeper_pace got = { 0 };
    sl_rc rc = SL_OK;

    if (noise == NULL || back == NULL)
        rc = sl_fail(err, SL_E_SYSTEM, _("out of memory for %u bytes"), SL_FULL_BYTES);
    else
        rc = pace(k, noise, back, &got, err);
    free(noise);
    free(back);
    if (rc == SL_OK)
        *ret = got;
    return rc;
}

sl_rc sl_keeper_must_take(struct sl_keeper *k, struct sl_err *err)
{
    struct sl_keeper_pace pace = { 0 };

    SL_TRY(sl_keeper_pace(k, &pace, err));
    if (pace.write_ns == 0 && pace.no.text[0] != '\0')
        return sl_fail(err, SL_E_REFUSED, "%s", pace.no.text);
    if (pace.write_ns == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper does not accept files of %u MiB, the size in which all "
                         "footage is stored\n"
                         "  check that it has free space and that this account may write there"),
                       SL_FULL_BYTES >> 20);
    return SL_OK;
}

sl_rc sl_keeper_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err)
{
    ret[0] = '\0';
    return k->kind->note != NULL ? sl_keeper_named(k, k->kind->note(k, ret, err), err) : SL_OK;
}

bool sl_keeper_is_far(const struct sl_keeper *k)
{
    return k->far;
}

bool sl_keeper_can_prove(const struct sl_keeper *k)
{
    return k->can_prove;
}
