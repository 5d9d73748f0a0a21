/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Orders the spool for sending: oldest first, by file modification time. Rolls therefore become
 * complete at a keeper one after another, and an entry follows the data that it describes.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define YEAR_2000_S 946684800
#define AT_ONCE     16384u /* 64 GiB of film; then all that waits is looked at again */

/* ---- carried ---- */

static void by_hand(const struct sl_id *keeper, char ret[SL_FOLDER_TEXT + 16])
{
    char id[SL_FOLDER_TEXT];

    sl_id_text(keeper, id);
    (void)snprintf(ret, SL_FOLDER_TEXT + 16, "%s/by-hand", id);
}

sl_rc sl_spool_by_hand(struct sl_spool *s, const struct sl_id *keeper, bool comes,
                       struct sl_err *err)
{
    const struct sl_view nothing = { (const uint8_t *)"\n", 1 };
    char path[SL_FOLDER_TEXT + 16];

    by_hand(keeper, path);
    if (comes)
        return sl_shelf_put(s->shelf, path, &nothing, 1, err);
    sl_rc rc = sl_shelf_remove(s->shelf, path, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

bool sl_spool_comes_by_hand(struct sl_spool *s, const struct sl_id *keeper)
{
    char path[SL_FOLDER_TEXT + 16];
    uint64_t bytes = 0;

    by_hand(keeper, path);
    return sl_shelf_bytes(s->shelf, path, &bytes, NULL) == SL_OK;
}

/* ---- in line ---- */

sl_rc sl_spool_date(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                    int64_t since_s, struct sl_err *err)
{
    const struct timespec when[2] = { { .tv_sec = since_s }, { .tv_sec = since_s } };
    char id[SL_FOLDER_TEXT], object[SL_OBJECT_TEXT], path[SL_FOLDER_TEXT + SL_OBJECT_TEXT + 2];
    SL_AUTO_FD file = { s->os, -1 };
    uint64_t bytes = 0;

    sl_id_text(keeper, id);
    sl_object_text(name, object);
    (void)snprintf(path, sizeof path, "%s/%s", id, object);
    sl_rc rc = sl_shelf_open(s->shelf, path, 0, &bytes, &file.fd, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    return s->os->futimens(s->os->self, file.fd, when) == 0
               ? SL_OK
               : sl_fail_errno(err, _("cannot set the modification time of a file in the spool"));
}

struct sl_spool_due {
    struct sl_object name;
    int64_t s, ns; /* since when */
};

void sl_spool_line_clear(struct sl_spool_line *l)
{
    free(l->at);
    free(l->last);
    *l = (struct sl_spool_line){ 0 };
}

static int by_age(const void *a, const void *b)
{
    const struct sl_spool_due *x = a, *y = b;

    if (x->s != y->s)
        return x->s < y->s ? -1 : 1;
    if (x->ns != y->ns)
        return x->ns < y->ns ? -1 : 1;
    if (x->name.kind != y->name.kind)
        return x->name.kind == SL_OBJECT_FULL ? -1 : 1;
    return memcmp(x->name.name, y->name.name, sizeof x->name.name);
}

struct looking {
    struct sl_spool *spool;
    struct sl_spool_line *line;
};

/* Twice as many as are kept, and then the older half: each is sorted a few times, not each time. */
static void keep_oldest(struct sl_spool_line *l)
{
    qsort(l->at, l->count, sizeof *l->at, by_age);
    l->count = l->count < AT_ONCE ? l->count : AT_ONCE;
}

static sl_rc note(void *who, const struct sl_object *name, const char *path, struct sl_err *err)
{
    struct looking *k = who;
    struct sl_spool_line *l = k->line;
    const struct sl_os *os = k->spool->os;
    struct stat st;

    if (os->fstatat(os->self, sl_shelf_dir(k->spool->shelf), path, &st) != 0)
        return SL_OK; /* another run has sent it */
    struct sl_spool_due due = { *name, st.st_mtim.tv_sec, st.st_mtim.tv_nsec };
    if (l->last != NULL && by_age(&due, l->last) <= 0)
        return SL_OK;
    void *at = l->at;
    SL_TRY(sl_grow(&at, l->count, &l->room, sizeof *l->at, err));
    l->at = at;
    l->at[l->count++] = due;
    if (l->count == 2 * (size_t)AT_ONCE)
        keep_oldest(l);
    return SL_OK;
}

static sl_rc look(struct sl_spool *s, const struct sl_id *keeper, struct sl_spool_line *l,
                  struct sl_err *err)
{
    struct looking k = { s, l };

    l->count = l->next = 0;
    SL_TRY(sl_spool_each(s, keeper, note, &k, err));
    if (l->count > 0)
        keep_oldest(l);
    return SL_OK;
}

sl_rc sl_spool_next(struct sl_spool *s, const struct sl_id *keeper, struct sl_spool_line *l,
                    struct sl_object *ret, struct sl_err *err)
{
    if (l->next == l->count)
        SL_TRY(look(s, keeper, l, err));
    if (l->count == 0) {
        sl_spool_line_clear(l);
        return SL_E_MISSING;
    }
    if (l->last == NULL)
        l->last = malloc(sizeof *l->last);
    SL_TRY(sl_have(l->last, err));
    *l->last = l->at[l->next++];
    *ret = l->last->name;
    return SL_OK;
}

uint64_t sl_spool_line_left(const struct sl_spool_line *l)
{
    uint64_t count = 0;

    for (size_t i = l->next > 0 ? l->next - 1 : 0; i < l->count && l->at[i].s == l->last->s; i++)
        count += l->at[i].name.kind == SL_OBJECT_FULL ? 1 : 0;
    return count;
}

/* ---- how much of each ---- */

struct weighing {
    struct sl_spool *spool;
    uint64_t copies, all;
};

static sl_rc weigh(void *who, const struct sl_object *name, const char *path, struct sl_err *err)
{
    struct weighing *w = who;
    const struct sl_os *os = w->spool->os;
    struct stat st;

    (void)err;
    if (os->fstatat(os->self, sl_shelf_dir(w->spool->shelf), path, &st) != 0)
        return SL_OK;
    w->all += sl_object_bytes(name->kind);
    w->copies += st.st_mtim.tv_sec < YEAR_2000_S ? sl_object_bytes(name->kind) : 0;
    return SL_OK;
}

sl_rc sl_spool_weigh(struct sl_spool *s, const struct sl_id *keeper, uint64_t *copies,
                     uint64_t *all, struct sl_err *err)
{
    struct weighing w = { .spool = s };

    SL_TRY(sl_spool_each(s, keeper, weigh, &w, err));
    *copies = w.copies;
    *all = w.all;
    return SL_OK;
}
