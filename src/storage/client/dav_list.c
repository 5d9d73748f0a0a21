/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects on a WebDAV server, with one request for f/ (or s/) and one for each subfolder,
 * and cleans up old temporary files. The HTTP client limits the size of each response. URLs in a
 * response are never followed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/dav.h"

#define DRAFT_AGE_S    86400 /* nobody writes at one draft for longer than a day */
#define DRAFTS_DROPPED 64u   /* at most by one handle, so that its first object does not wait */
#define PAIRS          256u
#define PLACE_ROOM     (SL_DAV_TEXT + sizeof((struct dav_keeper *)0)->path)

static void place_of(const struct dav_keeper *d, const char *path, char ret[PLACE_ROOM])
{
    (void)snprintf(ret, PLACE_ROOM, "%s%s", d->path, path);
}

/* ---- objects ---- */

struct look {
    const struct dav_keeper *d;
    enum sl_object_kind kind;
    char place[PLACE_ROOM]; /* of the folder looked at, '/' at its end */
    unsigned pair;          /* which folder it is */
    bool pairs[PAIRS];      /* which there are */
    bool itself;            /* the answer speaks of the folder that was asked for */
    sl_keeper_each each;
    void *who;
    uint64_t odd;
};

/* The name of a thing in the folder looked at; false: the folder itself, or a stranger's. */
static bool name_of(struct look *l, const struct sl_dav_thing *thing, char *name, size_t room)
{
    if (!sl_dav_name(thing->href, l->d->keeper.host, l->place, name, room)) {
        l->odd++;
        return false;
    }
    l->itself |= name[0] == '\0';
    return name[0] != '\0';
}

static sl_rc see_pair(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    struct look *l = who;
    char name[64];

    (void)err;
    if (!name_of(l, thing, name, sizeof name))
        return SL_OK;
    uint8_t pair = 0;
    if (!sl_hex_read(sl_view_of(name), &pair, 1) || !thing->is_folder)
        l->odd++;
    else
        l->pairs[pair] = true;
    return SL_OK;
}

static sl_rc see_object(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    struct look *l = who;
    char name[64];
    struct sl_object o;

    if (!name_of(l, thing, name, sizeof name))
        return SL_OK;
    if (thing->is_folder || !sl_keeper_listed(l->kind, (uint8_t)l->pair, name, &o)) {
        l->odd++;
        return SL_OK;
    }
    return l->each(l->who, &o, thing->bytes, err);
}

/* One folder. A folder that is not there holds nothing. */
static sl_rc look_at(struct dav_keeper *d, struct look *l, const char *rest, sl_dav_each *each,
                     struct sl_err *err)
{
    char path[SL_DAV_TEXT];
    struct sl_err missing;

    l->itself = false;
    sl_dav_path(d, rest, path);
    place_of(d, path, l->place);
    sl_rc rc = sl_dav_find(d, SL_ACCESS_READ, path, true, each, l, NULL, &missing);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK) {
        if (err != NULL)
            *err = missing;
        return rc;
    }
    if (!l->itself)
        return sl_fail(err, SL_E_BROKEN,
                       _("the server was asked to list '%s' but listed a different folder"), rest);
    return SL_OK;
}

static sl_rc list(struct dav_keeper *d, struct look *l, struct sl_err *err)
{
    char rest[8];

    (void)snprintf(rest, sizeof rest, "%c/", (char)l->kind);
    SL_TRY(look_at(d, l, rest, see_pair, err));
    for (l->pair = 0; l->pair < PAIRS; l->pair++) {
        if (!l->pairs[l->pair])
            continue;
        (void)snprintf(rest, sizeof rest, "%c/%02x/", (char)l->kind, l->pair);
        SL_TRY(look_at(d, l, rest, see_object, err));
    }
    return SL_OK;
}

sl_rc sl_dav_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                  uint64_t *odd, struct sl_err *err)
{
    struct dav_keeper *d = (struct dav_keeper *)k;
    struct look l = { .d = d, .kind = kind, .each = each, .who = who };

    sl_rc rc = list(d, &l, err);
    if (rc != SL_OK)
        return rc;
    *odd = l.odd;
    return SL_OK;
}

/* ---- drafts ---- */

void sl_dav_draft_path(const struct dav_keeper *d, char ret[SL_DAV_TEXT])
{
    char rest[SL_KEEPER_TEMP];

    sl_keeper_draw_temp(rest);
    sl_dav_path(d, rest, ret);
}

struct drafts {
    const struct dav_keeper *d;
    char place[PLACE_ROOM];
    struct {
        char name[SL_FOLDER_TEXT + 4]; /* a draft, or a claim: a folder "f-<32 hex>/" */
        int64_t changed_s;
    } found[DRAFTS_DROPPED]; /* the first; the next handle finds the next */
    size_t count;
};

static sl_rc see_draft(void *who, const struct sl_dav_thing *thing, struct sl_err *err)
{
    struct drafts *f = who;
    char name[SL_FOLDER_TEXT + 2];
    struct sl_id id;

    (void)err;
    if (f->count == DRAFTS_DROPPED || thing->changed_s < 0 ||
        !sl_dav_name(thing->href, f->d->keeper.host, f->place, name, sizeof name))
        return SL_OK;
    const char *hex = thing->is_folder && name[0] != '\0' && name[1] == '-' ? name + 2 : name;
    struct sl_view text = sl_view_of(hex);
    if ((hex == name) == thing->is_folder || sl_id_read(text, &id, NULL) != SL_OK)
        return SL_OK;
    (void)snprintf(f->found[f->count].name, sizeof f->found[0].name, "%s%s", name,
                   thing->is_folder ? "/" : "");
    f->found[f->count++].changed_s = thing->changed_s;
    return SL_OK;
}

/* Ages by the server's clock alone: ours may be off. What cannot be seen or removed stays. */
void sl_dav_tidy(struct dav_keeper *d)
{
    struct drafts f = { .d = d };
    char path[SL_DAV_TEXT], rest[SL_FOLDER_TEXT + 8];
    int64_t now_s = -1;

    sl_dav_path(d, "t/", path);
    place_of(d, path, f.place);
    if (sl_dav_find(d, SL_ACCESS_WRITE, path, true, see_draft, &f, &now_s, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < f.count; i++) {
        if (now_s < 0 || now_s - f.found[i].changed_s <= DRAFT_AGE_S)
            continue;
        (void)snprintf(rest, sizeof rest, "t/%s", f.found[i].name);
        sl_dav_path(d, rest, path);
        sl_dav_drop(d, path);
    }
}

sl_rc sl_dav_drafts(struct dav_keeper *d, struct sl_err *err)
{
    char path[SL_DAV_TEXT];
    bool was_there = false;

    if (d->drafts_made)
        return SL_OK;
    sl_dav_path(d, "t/", path);
    SL_TRY(sl_dav_make(d, path, &was_there, err));
    d->drafts_made = true;
    if (was_there)
        sl_dav_tidy(d);
    return SL_OK;
}
