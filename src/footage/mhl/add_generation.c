/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds a generation to each ASC MHL history during a check. It keeps a stack of the histories being
 * written, from the card's root down to the current folder.
 */
#include "mhl/add_generation.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/save_generation.h"
#include "mhl/text.h"

struct one {                      /* what is written for one history */
    struct sl_mhl_history *of;    /* the check's, open as long as the walk is in it */
    struct sl_mhl_writer *writer; /* NULL: this one is not written */
    struct sl_mhl_store *store;
    struct sl_mhl_chain chain;
    int64_t mtime_s; /* of its folder */
};

struct sl_mhl_extend {
    struct sl_mhl_extend_how how;
    struct one *open;
    size_t count, room;
    uint64_t written;
};

sl_rc sl_mhl_extend_new(const struct sl_mhl_extend_how *how, struct sl_mhl_extend **ret,
                        struct sl_err *err)
{
    struct sl_mhl_extend *e = calloc(1, sizeof *e);

    SL_TRY(sl_have(e, err));
    e->how = *how;
    *ret = e;
    return SL_OK;
}

static void clear(struct one *o)
{
    sl_mhl_writer_free(o->writer);
    sl_mhl_store_free(o->store);
    sl_mhl_chain_clear(&o->chain);
    o->writer = NULL;
    o->store = NULL;
}

void sl_mhl_extend_free(struct sl_mhl_extend *e)
{
    if (e == NULL)
        return;
    while (e->count > 0)
        clear(&e->open[--e->count]);
    free(e->open);
    free(e);
}

static struct sl_view root_of(const struct one *o)
{
    return o->of->root.len > 0 ? sl_buf_view(&o->of->root) : SL_MHL_HERE;
}

/* The history number `index`, and all above it, which could not refer to it, stay as they were. */
static void drop(struct sl_mhl_extend *e, size_t index, const char *why)
{
    for (size_t i = index + 1; i-- > 0;) {
        struct one *o = &e->open[i];
        if (o->writer == NULL && i != index)
            continue;
        clear(o);
        e->how.not_written(
            e->how.who, root_of(o),
            i == index ? why
                       : _("the checksum manifests (MHL) of a subfolder could not be updated"));
    }
}

/* ---- a history begins ---- */

/* The folder's name as the newest manifest has it between number and date: a disk may be mounted
 * under any name. */
static struct sl_view folder_name(const struct sl_mhl_chain *c)
{
    static const struct sl_view none = { (const uint8_t *)"footage", 7 };
    const size_t date = sizeof "_2026-11-28_080901Z.mhl" - 1;

    if (c->count == 0)
        return none;
    const char *name = c->links[c->count - 1].path;
    const char *from = strchr(name, '_');
    size_t len = strlen(name), before = from != NULL ? (size_t)(from + 1 - name) : len;
    if (before + date >= len || name[len - date] != '_' || name[len - 5] != 'Z')
        return none;
    return (struct sl_view){ (const uint8_t *)name + before, len - date - before };
}

static sl_rc begin(struct sl_mhl_extend *e, struct one *o, struct sl_err *err)
{
    const struct sl_mhl_chain *was = &o->of->chain;
    SL_AUTO_FD folder = { .os = e->how.os, .fd = -1 };
    struct sl_mhl_write how = e->how.write;
    char name[SL_NAME_MAX + 1];

    if (!o->of->whole || !o->of->chained)
        return sl_fail(err, SL_E_BROKEN,
                       _("the folder's earlier checksum manifests (MHL) are damaged"));
    for (size_t i = 0; i < was->count; i++)
        SL_TRY(sl_mhl_chain_add(&o->chain, &was->links[i], err));
    uint32_t number = was->count > 0 ? was->links[was->count - 1].number + 1 : 1;
    SL_TRY(sl_mhl_manifest_name(number, folder_name(was), how.now_s, name, err));
    folder.fd = sl_card_reach(e->how.card, root_of(o), O_DIRECTORY);
    if (folder.fd < 0)
        return sl_fail_errno(err,
                             _("the folder with the checksum manifests (MHL) cannot be opened"));
    SL_TRY(sl_mhl_store_new(e->how.os, folder.fd, name, &o->store, err));
    struct sl_mhl_sink sink = sl_mhl_store_sink(o->store);
    how.transfer = false;
    how.ignore = &o->of->ignore;
    SL_TRY(sl_mhl_writer_new(&how, &sink, &o->writer, err));
    return sl_mhl_writer_folder(o->writer, SL_MHL_HERE, o->mtime_s, err);
}

/* ---- a history ends ---- */

static sl_rc refer(struct sl_mhl_extend *e, const struct one *o, const struct sl_mhl_roots *roots,
                   struct sl_err *err)
{
    const struct one *above = e->count > 0 ? &e->open[e->count - 1] : NULL;
    const struct sl_mhl_link *link = &o->chain.links[o->chain.count - 1];
    SL_AUTO_CLEAR(buf) manifest = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    struct sl_view rest;

    if (above == NULL || above->writer == NULL ||
        !sl_mhl_history_has(above->of, sl_buf_view(&o->of->root), &rest))
        return SL_OK;
    SL_TRY(sl_buf_put(&manifest, rest, err));
    SL_TRY(sl_mhl_put_text(&manifest, "/ascmhl/", err));
    SL_TRY(sl_mhl_put_text(&manifest, link->path, err));
    return sl_mhl_writer_nested(above->writer, rest, o->mtime_s, roots, sl_buf_view(&manifest),
                                link->c4, err);
}

static void end_deepest(struct sl_mhl_extend *e)
{
    struct one *o = &e->open[e->count - 1];
    struct sl_mhl_roots roots;
    struct sl_err err = { 0 };

    if (o->writer != NULL && o->of->folders_differ && !e->how.accept_folders)
        drop(e, e->count - 1,
             _("the folders differ from their checksum manifest, and writing a new manifest would "
               "hide the difference\n"
               "  to write it anyway, use --accept-folders"));
    if (o->writer != NULL) {
        sl_rc rc = sl_mhl_writer_end(o->writer, &roots, &err);
        if (rc == SL_OK)
            rc = sl_mhl_store_commit(o->store, &o->chain, &err);
        if (rc != SL_OK)
            drop(e, e->count - 1, err.text);
    }
    e->count--;
    if (o->writer != NULL) {
        e->written++;
        if (refer(e, o, &roots, &err) != SL_OK)
            drop(e, e->count - 1, err.text);
    }
    clear(o);
}

sl_rc sl_mhl_extend_come_to(struct sl_mhl_extend *e, struct sl_view path, struct sl_err *err)
{
    struct sl_view rest;

    if (e->count == 0 || sl_mhl_history_has(e->open[e->count - 1].of, path, &rest))
        return SL_OK;
    SL_TRY(sl_mhl_check_settle(e->how.check, path, err));
    while (e->count > 0 && !sl_mhl_history_has(e->open[e->count - 1].of, path, &rest))
        end_deepest(e);
    return SL_OK;
}

sl_rc sl_mhl_extend_end(struct sl_mhl_extend *e, struct sl_err *err)
{
    SL_TRY(sl_mhl_check_settle(e->how.check, (struct sl_view){ NULL, 0 }, err));
    while (e->count > 0)
        end_deepest(e);
    return SL_OK;
}

/* ---- the walk ---- */

sl_rc sl_mhl_extend_folder(struct sl_mhl_extend *e, const struct sl_card_item *item,
                           struct sl_err *err)
{
    struct sl_view path = sl_card_path(item), rest;
    struct one fresh = { .of = sl_mhl_history_at(e->how.check, path),
                         .mtime_s = item->stamp.mtime_s };
    struct sl_err why = { 0 };
    void *at = e->open;

    if (fresh.of != NULL && (fresh.of->chained || fresh.of->newest > 0)) {
        SL_TRY(sl_grow(&at, e->count, &e->room, sizeof *e->open, err));
        e->open = at;
        e->open[e->count++] = fresh;
        if (begin(e, &e->open[e->count - 1], &why) != SL_OK)
            drop(e, e->count - 1, why.text);
        return SL_OK;
    }
    struct one *o = e->count > 0 ? &e->open[e->count - 1] : NULL;
    if (o == NULL || o->writer == NULL || !sl_mhl_history_has(o->of, path, &rest))
        return SL_OK;
    if (sl_mhl_writer_folder(o->writer, rest, item->stamp.mtime_s, &why) != SL_OK)
        drop(e, e->count - 1, why.text);
    return SL_OK;
}

unsigned sl_mhl_extend_wants(const struct sl_mhl_extend *e, struct sl_view path)
{
    const struct one *o = e->count > 0 ? &e->open[e->count - 1] : NULL;
    struct sl_view rest;

    if (o == NULL || o->writer == NULL || !sl_mhl_history_has(o->of, path, &rest) ||
        sl_mhl_ignores(&o->of->ignore, rest, false))
        return 0;
    return e->how.write.hashes;
}

void sl_mhl_extend_file(struct sl_mhl_extend *e, const struct sl_card_item *item,
                        const struct sl_digests *d, enum sl_mhl_said said)
{
    struct sl_mhl_written file = { .size = item->stamp.size,
                                   .mtime_s = item->stamp.mtime_s,
                                   .digests = d,
                                   .action = sl_mhl_action_for(said) };
    struct sl_err why = { 0 };

    if (sl_mhl_extend_wants(e, sl_card_path(item)) == 0)
        return;
    struct one *o = &e->open[e->count - 1];
    (void)sl_mhl_history_has(o->of, sl_card_path(item), &file.path);
    if (sl_mhl_writer_file(o->writer, &file, &why) != SL_OK)
        drop(e, e->count - 1, why.text);
}

uint64_t sl_mhl_extend_written(const struct sl_mhl_extend *e)
{
    return e->written;
}
