/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads what a home remembers about lockers that were created after setup.
 */
#include "home/later_lockers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/locker_keys.h"
#include "home/secret_files.h"

#define MAGIC     "SLLKNOW\n"
#define TAG_BYTES 32u /* hex digits */

enum { OWN = 1, READY = 2, ASKED = 4 };

/* ---- the stored form ---- */

sl_rc sl_later_locker_write(const struct sl_later_locker *l, struct sl_view sealed,
                            struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(SL_LOCKER_NAME_BYTES_MAX);
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(sl_locker_name_write(&l->said, &said, err));
    sl_pen_stamp(&p, MAGIC);
    sl_pen_u8(&p, (l->own ? OWN : 0) | (l->ready ? READY : 0) | (l->asked ? ASKED : 0));
    sl_pen_bytes(&p, l->family.bytes, sizeof l->family.bytes);
    sl_pen_u32(&p, l->depth);
    sl_pen_u64(&p, (uint64_t)l->claimed);
    sl_pen_carried(&p, sl_view_of(l->shown));
    sl_pen_carried(&p, sl_view_of(l->first));
    sl_pen_carried(&p, sl_buf_view(&said));
    sl_pen_carried(&p, sealed);
    return sl_pen_done(&p);
}

sl_rc sl_later_locker_read(struct sl_view in, struct sl_later_locker *ret, struct sl_view *sealed,
                           struct sl_err *err)
{
    const char *what = _("the key folder's record of a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_later_locker l = { .is = true };

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    const uint8_t flags = sl_cur_u8(&c);
    l.own = (flags & OWN) != 0;
    l.ready = (flags & READY) != 0;
    l.asked = (flags & ASKED) != 0;
    sl_cur_copy(&c, l.family.bytes, sizeof l.family.bytes);
    l.depth = sl_cur_u32(&c);
    l.claimed = (int64_t)sl_cur_u64(&c);
    SL_TRY(sl_text_read(&c, sl_cur_u16(&c), 1, SL_ALIAS_MAX, l.shown, what, err));
    SL_TRY(sl_text_read(&c, sl_cur_u16(&c), 1, SL_ALIAS_MAX, l.first, what, err));
    const struct sl_view said = sl_cur_take(&c, sl_cur_u16(&c));
    const struct sl_view key = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err));
    if (flags > (OWN | READY | ASKED))
        return sl_fail(err, SL_E_BROKEN, _("%s is from a newer version of Safelight"), what);
    SL_TRY(sl_locker_name_read(said, &l.said, err));
    *ret = l;
    *sealed = key;
    return SL_OK;
}

/* Anybody can encrypt a file to the home's owner. The tag needs the owner's private key, so a file
 * that was planted on the disk cannot redirect footage. */
static sl_rc tag_of(const struct sl_vault *v, struct sl_view bytes,
                    char ret[SL_DRAWER_NAME_MAX + 1], struct sl_err *err)
{
    const struct sl_view pieces[] = { { v->production, sizeof v->production }, bytes };
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, hash);
    return sl_drawer_name(v, "", "safelight/1 later locker", hash, ret, err);
}

/* *sealed points into *file, which the caller frees. */
static sl_rc read_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                       struct sl_secret **file, struct sl_later_locker *ret, struct sl_view *sealed,
                       struct sl_err *err)
{
    char tag[SL_DRAWER_NAME_MAX + 1];

    SL_TRY(sl_drawer_get(h, v, SL_DRAWER_LOCKERS, name, file, err));
    const struct sl_view all = sl_secret_expose(*file);
    const struct sl_view bytes = { all.at, all.len > TAG_BYTES ? all.len - TAG_BYTES : 0 };
    SL_TRY(tag_of(v, bytes, tag, err));
    if (bytes.len == 0 || !sl_same(all.at + bytes.len, (const uint8_t *)tag, TAG_BYTES))
        return sl_fail(err, SL_E_BROKEN,
                       _("a file in the key folder's subfolder 'lockers' is damaged, or was not "
                         "written by this key folder"));
    return sl_later_locker_read(bytes, ret, sealed, err);
}

/* ---- in memory ---- */

const struct sl_later_locker *sl_later_remembered(const struct sl_vault *v, const struct sl_id *id)
{
    for (size_t i = 0; i < v->remembered_count; i++)
        if (sl_id_same(&v->remembered[i].said.id, id))
            return &v->remembered[i];
    return NULL;
}

static sl_rc remember(struct sl_vault *v, const struct sl_later_locker *l, struct sl_err *err)
{
    const struct sl_later_locker *before = sl_later_remembered(v, &l->said.id);
    void *at = v->remembered;

    if (before != NULL) {
        v->remembered[before - v->remembered] = *l;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, v->remembered_count, &v->remembered_room, sizeof *l, err));
    v->remembered = at;
    v->remembered[v->remembered_count++] = *l;
    return SL_OK;
}

const struct sl_id *sl_later_family(const struct sl_vault *v, int locker)
{
    return v->later[locker].is ? &v->later[locker].family : &v->lockers[locker].id;
}

bool sl_later_replaces(const struct sl_vault *v, int locker, int old)
{
    return locker >= 0 && old >= 0 && v->later[locker].depth > v->later[old].depth &&
           sl_id_same(sl_later_family(v, locker), sl_later_family(v, old));
}

void sl_later_long_name(const struct sl_locker_name *n, size_t digits, char ret[SL_ALIAS_MAX + 1])
{
    char id[SL_FOLDER_TEXT];
    size_t len = strlen(n->name);

    sl_id_text(&n->id, id);
    if (len + 1 + digits > SL_ALIAS_MAX) { /* two shortened names may be equal; two ids are not */
        digits = strlen(id);
        len = SL_ALIAS_MAX - 1 - digits;
        while (((uint8_t)n->name[len] & 0xc0) == 0x80)
            len--;
    }
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%.*s~%.*s", (int)len, n->name, (int)digits, id);
}

bool sl_later_has_room(const struct sl_vault *v)
{
    size_t for_grants = SL_LOCKERS_MAX;

    for (size_t i = 0; i < v->locker_count; i++)
        for_grants -= !v->later[i].is || v->later[i].own || v->later[i].asked ? 1 : 0;
    return v->locker_count + (for_grants + 3) / 4 < SL_LOCKERS_MAX;
}

sl_rc sl_later_append(struct sl_vault *v, const struct sl_later_locker *l, struct sl_view sealed,
                      int *ret, struct sl_err *err)
{
    const size_t at = v->locker_count;

    if (at == SL_LOCKERS_MAX) {
        (void)sl_fail(err, SL_E_REFUSED,
                      _("a key folder cannot use more than %u lockers\n"
                        "  for more, create another production: safelight init"),
                      SL_LOCKERS_MAX);
        return sl_fail_kind(err, SL_E_REFUSED, "locker-limit");
    }
    v->sealed[at] = sl_buf_upto(SL_CARRIED_MAX);
    SL_TRY(sl_buf_put(&v->sealed[at], sealed, err));
    v->later[at] = *l;
    if (sl_vault_locker(v, l->shown) >= 0) /* two commands ran at once, and chose one name */
        sl_later_long_name(&l->said, SL_FOLDER_TEXT - 1, v->later[at].shown);
    v->lockers[at] = (struct sl_locker_info){ .id = l->said.id, .recipient = l->said.recipient };
    memcpy(v->lockers[at].alias, v->later[at].shown, sizeof v->lockers[at].alias);
    *ret = (int)v->locker_count++;
    return SL_OK;
}

/* ---- on disk ---- */

sl_rc sl_later_save(struct sl_home *h, struct sl_vault *v, int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_DRAWER_BYTES_MAX);
    const struct sl_later_locker *l = &v->later[locker];
    char name[SL_FOLDER_TEXT], tag[SL_DRAWER_NAME_MAX + 1];

    SL_TRY(sl_later_locker_write(l, sl_buf_view(&v->sealed[locker]), &bytes, err));
    SL_TRY(tag_of(v, sl_buf_view(&bytes), tag, err));
    SL_TRY(sl_buf_put(&bytes, sl_view_of(tag), err));
    sl_id_text(&l->said.id, name);
    SL_TRY(sl_drawer_put(h, v, SL_DRAWER_LOCKERS, name, sl_buf_view(&bytes), err));
    return remember(v, l, err);
}

sl_rc sl_later_load(struct sl_home *h, struct sl_vault *v, const struct sl_id *id, int *ret,
                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct sl_later_locker l;
    struct sl_view sealed;
    char name[SL_FOLDER_TEXT];

    sl_id_text(id, name);
    SL_TRY(read_file(h, v, name, &file, &l, &sealed, err));
    return sl_later_append(v, &l, sealed, ret, err);
}

struct listing {
    struct sl_home *home;
    struct sl_vault *vault;
    struct sl_err damage;
};

static sl_rc remember_file(void *who, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct listing *all = who;
    struct sl_later_locker l;
    struct sl_view sealed;

    if (read_file(all->home, all->vault, name, &file, &l, &sealed, &all->damage) != SL_OK)
        return SL_OK;
    return remember(all->vault, &l, err);
}

static int rank(const struct sl_later_locker *l)
{
    return l->own ? 0 : l->asked ? 1 : 2;
}

static int by_precedence(const void *a, const void *b)
{
    const struct sl_later_locker *x = a, *y = b;

    if (rank(x) != rank(y))
        return rank(x) - rank(y);
    if (x->claimed != y->claimed)
        return x->claimed < y->claimed ? -1 : 1;
    if (x->depth != y->depth)
        return x->depth < y->depth ? -1 : 1;
    return memcmp(&x->said.id, &y->said.id, sizeof x->said.id);
}

sl_rc sl_later_load_all(struct sl_home *h, struct sl_vault *v, struct sl_err *err)
{
    struct listing all = { .home = h, .vault = v };

    if (v->person == NULL)
        return SL_OK;
    SL_TRY(sl_drawer_list(h, v, SL_DRAWER_LOCKERS, remember_file, &all, err));
    if (v->remembered_count > 0)
        qsort(v->remembered, v->remembered_count, sizeof *v->remembered, by_precedence);
    for (size_t i = 0; i < v->remembered_count; i++) {
        const struct sl_later_locker *l = &v->remembered[i];
        int place = -1;
        if (l->own || l->asked || (sl_later_has_room(v) && sl_opened_has_key(h, v, &l->said.id, 0)))
            (void)sl_later_load(h, v, &l->said.id, &place, &all.damage);
    }
    return all.damage.rc == SL_OK ? SL_OK : sl_fail(err, all.damage.rc, "%s", all.damage.text);
}
