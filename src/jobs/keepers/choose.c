/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper choose`: tells a home in which folder a keeper is, or selects which disk
 * remains the keeper after a keeper's disk has been copied.
 */
#include <stdlib.h>

#include "base/message.h"
#include "context/follow_keepers.h"
#include "context/moved_keepers.h"
#include "context/named_folder.h"
#include "keeper/other_copies.h"

static bool contains(const struct sl_named_folder *f, const struct sl_vault *v, const char *alias,
                     size_t *place)
{
    if (sl_vault_find_keeper(v, alias, place, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < f->count; i++)
        if (sl_id_same(&f->ids[i], &v->keepers[*place].id))
            return true;
    return false;
}

static sl_rc fail_absent(const struct sl_named_folder *f, const struct sl_vault *v,
                         const char *alias, struct sl_err *err)
{
    size_t place = f->count > 0 ? sl_keepers_index(v, &f->ids[0]) : v->keeper_count;
    char id[SL_FOLDER_TEXT];

    if (place < v->keeper_count)
        return sl_fail(err, SL_E_MISSING,
                       _("this folder contains keeper '%s', not '%s'\n"
                         "  to use it: safelight keeper choose %s %s"),
                       v->keepers[place].alias, sl_show(alias).text,
                       sl_typed(v->keepers[place].alias).text, sl_typed(f->root).text);
    if (f->trouble.rc != SL_OK)
        return sl_fail(err, f->trouble.rc, "%s", f->trouble.text);
    if (f->others > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("the keeper in '%s' is empty, damaged or of another production: nothing "
                         "was changed"),
                       sl_show(f->root).text);
    if (sl_vault_find_keeper(v, alias, &place, NULL) != SL_OK)
        return sl_fail(err, SL_E_MISSING,
                       _("there is no keeper's folder in '%s': such a folder has a name of 32 "
                         "letters and digits"),
                       sl_show(f->root).text);
    sl_id_text(&v->keepers[place].id, id);
    return sl_fail(err, SL_E_MISSING,
                   _("'%s' does not contain this keeper's data\n"
                     "  look for a folder named %s; if it was renamed, give it that name again"),
                   sl_show(f->root).text, id);
}

struct merging {
    struct sl *sl;
    struct sl_keeper *all, *chosen; /* `all` reads from every copy */
    uint8_t *buffer;
    bool announced;
};

static sl_rc copy_if_missing(void *who, const struct sl_object *name, uint64_t, struct sl_err *err)
{
    struct merging *m = who;
    const struct sl_view content = { m->buffer, sl_object_bytes(name->kind) };
    char path[SL_OBJECT_TEXT];
    bool in_chosen = false, elsewhere = false;

    SL_TRY(sl_go_on(m->sl, err));
    SL_TRY(sl_keeper_holds(m->chosen, name, &in_chosen, err));
    if (!in_chosen)
        SL_TRY(sl_keeper_holds(m->all, name, &elsewhere, err));
    if (!elsewhere)
        return SL_OK;
    sl_object_text(name, path);
    if (sl_keeper_get(m->chosen, name, 0, 0, m->buffer, NULL) == SL_E_BROKEN)
        return sl_fail(err, SL_E_BROKEN,
                       _("the stored file %s is incomplete in '%s', but complete in another copy\n"
                         "  delete the incomplete file, or choose the other copy"),
                       path, m->chosen->plain);
    if (!m->announced)
        sl_tell(m->sl, SL_SAY_INFO, _("copying the files that only the other copy has to '%s'"),
                m->chosen->plain);
    m->announced = true;
    SL_TRY(sl_keeper_get(m->all, name, 0, content.len, m->buffer, err));
    return sl_keeper_put(m->chosen, name, &content, 1, err);
}

/* A renamed copy is no longer read, and it may be the only one that was on set on some days. */
static sl_rc merge_copies(struct sl *sl, const struct sl_keeper_at *way, const char *root,
                          struct sl_err *err)
{
    const struct sl_keeper_at there = {
        .os = way->os, .url = root, .labels = "", .folder = way->folder
    };
    SL_AUTO_FREE(keeper) *listed = NULL; /* a read would change its list of misplaced files */
    SL_AUTO_FREE(keeper) *all = NULL;
    SL_AUTO_FREE(keeper) *chosen = NULL;

    SL_TRY(sl_keeper_open(way, &listed, err));
    SL_TRY(sl_keeper_open(way, &all, err));
    SL_TRY(sl_keeper_open(&there, &chosen, err));
    struct merging m = { .sl = sl, .all = all, .chosen = chosen, .buffer = malloc(SL_FULL_BYTES) };
    SL_TRY(sl_have(m.buffer, err));
    sl_rc rc = sl_keeper_list(listed, SL_OBJECT_FULL, copy_if_missing, &m, NULL, err);
    if (rc == SL_OK)
        rc = sl_keeper_list(listed, SL_OBJECT_SLIP, copy_if_missing, &m, NULL, err);
    free(m.buffer);
    return rc;
}

static sl_rc keep_one_copy(struct sl *sl, struct sl_vault_open *o, size_t place, const char *root,
                           unsigned *others, struct sl_err *err)
{
    struct sl_keeper_at way;

    sl_vault_way_to(sl_os_of(sl), o->vault, place, &way);
    SL_TRY(sl_keeper_forget_rounds(o, place, err));
    SL_TRY(sl_note(err, merge_copies(sl, &way, root, err),
                   _("completing the chosen copy; nothing was renamed")));
    SL_TRY(sl_keeper_choose(&way, root, others, err));
    sl_tell(
        sl, SL_SAY_INFO, "%s",
        _("keep the renamed copy until a member has verified the chosen one: safelight repair"));
    return SL_OK;
}

/* Other copies are renamed only if the usual search finds the chosen one. Otherwise every other
 * home and kit would lose the keeper. */
static sl_rc choose(struct sl *sl, struct sl_vault_open *o, size_t place, const char *root,
                    unsigned *others, struct sl_err *err)
{
    const struct sl_keeper_info k = o->vault->keepers[place];
    struct sl_err why = { 0 };
    struct sl_keeper_at way;

    if (!sl_keeper_is_dialled(k.url)) {
        sl_vault_way_to(sl_os_of(sl), o->vault, place, &way);
        const sl_rc rc = sl_keeper_count_others(&way, root, others, &why);
        if (rc == SL_OK && *others > 0)
            return keep_one_copy(sl, o, place, root, others, err);
        if (rc != SL_E_MISSING)
            return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", why.text);
    } else if (o->vault->care_identity == NULL || sl_keeper_answers(sl, o->vault, place)) {
        return sl_fail(err, SL_E_USAGE,
                       _("keeper '%s' is a server: a folder can replace it only in a person's key "
                         "folder, and only when the server does not answer"),
                       k.alias);
    }
    if (o->kit)
        return sl_fail(
            err, SL_E_MISSING,
            _("a kit does not look for its keepers in '%s', and cannot be changed\n"
              "  ask the administrator to run `safelight keeper move`, and for a new kit"),
            sl_show(root).text);
    *others = 0;
    return sl_named_folder_use(sl, o, root, &k.id, true, err);
}

sl_rc sl_keeper_choose_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           const char *folder, unsigned *others, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_named_folder named;
    size_t place = 0;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    const struct sl_vault *v = open.vault;
    SL_TRY(sl_named_folder_read(sl, v, folder, &named, err));
    for (size_t i = 0; i < named.count && !contains(&named, v, alias, &place); i++)
        if (sl_keepers_index(v, &named.ids[i]) == v->keeper_count)
            SL_TRY(sl_named_folder_use(sl, &open, named.root, &named.ids[i], false, err));
    if (!contains(&named, v, alias, &place))
        return fail_absent(&named, v, alias, err);
    SL_TRY(choose(sl, &open, place, named.root, others, err));
    return sl_keepers_update(sl, &open, SL_PATIENCE_GLANCE, err);
}
