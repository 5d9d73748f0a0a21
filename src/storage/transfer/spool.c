/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the spool, laid out like a keeper: <keeper's id in hex>/<f or s>/<2 hex>/<32 hex>. Each
 * file holds the object, a SHA-256 of the object and its name, and the id of its group. Without
 * that hash, local corruption would go unnoticed and the keeper's wrong copy would pass
 * verification. Accepted but unverified objects use the same layout under "answered/". The ledger
 * records why an object left, and whose copies of a group were verified.
 */
#include "transfer/spool.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/reporter.h"
#include "crypto/derive.h"
#include "durable/store.h"
#include "home/state.h"
#include "transfer/internal.h"

#define ANSWERED "answered/"
#define TAIL     (SL_SHA256_BYTES + SL_ID_BYTES)

#define SPOOL_PATH (2u * SL_FOLDER_TEXT + SL_OBJECT_TEXT + SL_NAME_MAX)

static const struct sl_id NO_GROUP = { { 0 } };

static sl_rc open_handle(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(spool) *s = calloc(1, sizeof *s);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_have(s, err));
    s->os = sl_home_os(h);
    s->home = h;
    s->vault = v;
    SL_TRY(sl_ledger_open(h, v, &s->ledger, err));
    SL_TRY(sl_home_folder(h, v, "spool", &dir.fd, err));
    SL_TRY(sl_shelf_new(s->os, dir.fd, &s->shelf, err));
    dir.fd = -1; /* the shelf's */
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_spool_open(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                    struct sl_err *err)
{
    SL_TRY(open_handle(h, v, ret, err));
    (void)sl_spool_lay_out(*ret,
                           NULL); /* a disk that is full, or cannot be written to, may be read */
    return SL_OK;
}

void sl_spool_warn_memory(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_reporter *voice)
{
    if (sl_home_in_memory(h, v, "spool"))
        voice->say(voice->who, SL_SAY_WARNING,
                   _("the spool is in memory: data that waits for a keeper can fill the memory, "
                     "and is lost when this computer is switched off\n"
                     "  run 'safelight send' before you switch off, or use a key folder on a disk: "
                     "--home DIR"));
}

sl_rc sl_spool_share(const struct sl_spool *from, struct sl_spool **ret, struct sl_err *err)
{
    SL_TRY(open_handle(from->home, from->vault, ret, err));
    (*ret)->together = from->together;
    (*ret)->shares = true;
    return SL_OK;
}

void sl_spool_free(struct sl_spool *s)
{
    if (s == NULL)
        return;
    if (!s->shares)
        sl_together_free(s->together);
    sl_shelf_free(s->shelf);
    sl_ledger_free(s->ledger);
    free(s);
}

/* ---- in ---- */

static void path_of(const struct sl_id *keeper, bool answered, const struct sl_object *name,
                    char ret[SPOOL_PATH])
{
    char id[SL_FOLDER_TEXT], object[SL_OBJECT_TEXT];

    sl_id_text(keeper, id);
    sl_object_text(name, object);
    (void)snprintf(ret, SPOOL_PATH, "%s%s/%s", answered ? ANSWERED : "", id, object);
}

/* The same object under another group: a run that goes on knows none. */
static bool stands_already(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                           const struct sl_object *name, const struct sl_view *pieces, size_t count)
{
    uint8_t *room = malloc(SL_SPOOL_ROOM);
    struct sl_view have;
    struct sl_id group;

    bool same = room != NULL &&
                sl_spool_get(s, keeper, answered, name, room, &have, &group, NULL) == SL_OK &&
                sl_pieces_bytes(pieces, count) == have.len &&
                sl_pieces_have(pieces, count, 0, have);
    free(room);
    return same;
}

void sl_spool_of_roll(struct sl_spool *s, int64_t begun_s)
{
    s->since_s = begun_s;
}

/* The second names the roll, and what is below it the order in which it came (milliseconds of a
 * clock that begins anew after eleven days). What cannot be dated only leaves in another order. */
static void date(struct sl_spool *s, const char *path)
{
    SL_AUTO_FD file = { s->os, -1 };
    struct timespec now = { 0 };
    uint64_t bytes = 0;

    if (s->since_s == 0 || s->os->clock(s->os->self, &now) != 0 ||
        sl_shelf_open(s->shelf, path, 0, &bytes, &file.fd, NULL) != SL_OK)
        return;
    long order = (long)((now.tv_sec * 1000 + now.tv_nsec / 1000000) % 1000000000);
    const struct timespec when[2] = { { .tv_sec = s->since_s, .tv_nsec = order },
                                      { .tv_sec = s->since_s, .tv_nsec = order } };
    (void)s->os->futimens(s->os->self, file.fd, when);
}

static sl_rc put(struct sl_spool *s, const struct sl_id *group, const struct sl_id *keeper,
                 bool answered, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err)
{
    struct sl_view with_tail[SL_SPOOL_PIECES_MAX + 2];
    size_t all = count;
    uint8_t hash[SL_SHA256_BYTES];
    char path[SPOOL_PATH];

    assert(count <= SL_SPOOL_PIECES_MAX);
    path_of(keeper, answered, name, path);
    memcpy(with_tail, pieces, count * sizeof *pieces);
    with_tail[all] = (struct sl_view){ name->name, sizeof name->name };
    sl_sha256_of_pieces(with_tail, all + 1, hash);
    with_tail[all++] = (struct sl_view){ hash, sizeof hash };
    with_tail[all++] = (struct sl_view){ group->bytes, sizeof group->bytes };
    sl_rc rc = sl_shelf_put(s->shelf, path, with_tail, all, err);
    if (rc == SL_OK && !answered)
        date(s, path);
    if (rc == SL_OK ||
        (rc == SL_E_REFUSED && stands_already(s, keeper, answered, name, pieces, count)))
        return SL_OK;
    return sl_note(err, rc, _("saving data in the spool"));
}

sl_rc sl_spool_put(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                   const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return put(s, &NO_GROUP, keeper, false, name, pieces, count, err);
}

sl_rc sl_spool_put_of(struct sl_spool *s, const struct sl_id *group, const struct sl_id *keeper,
                      const struct sl_object *name, const struct sl_view *pieces, size_t count,
                      struct sl_err *err)
{
    return put(s, group, keeper, false, name, pieces, count, err);
}

sl_rc sl_spool_put_answered(struct sl_spool *s, const struct sl_id *group,
                            const struct sl_id *keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return put(s, group, keeper, true, name, pieces, count, err);
}

bool sl_spool_has(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                  const struct sl_object *name)
{
    char path[SPOOL_PATH];
    uint64_t bytes = 0;

    if (!answered && sl_together_find(s->together, keeper, name) != NULL)
        return true;
    path_of(keeper, answered, name, path);
    return sl_shelf_bytes(s->shelf, path, &bytes, NULL) != SL_E_MISSING;
}

/* SL_OK as well where it is not there: another run removed it meanwhile. */
static sl_rc take_away(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                       const struct sl_object *name, struct sl_err *err)
{
    char path[SPOOL_PATH];

    path_of(keeper, answered, name, path);
    sl_rc rc = sl_shelf_remove(s->shelf, path, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_spool_leave(struct sl_spool *s, enum sl_held held, const struct sl_id *group,
                     const struct sl_id *keeper, const struct sl_object *name, struct sl_err *err)
{
    const struct sl_fact facts[] = { { held, keeper, SL_THING_OBJECT, name->name },
                                     { held, keeper, SL_THING_GROUP, group->bytes } };
    size_t count = held == SL_HELD_PROVED && !sl_id_same(group, &NO_GROUP) ? 2 : 1;
    struct sl_together_row *row = sl_together_find(s->together, keeper, name);
    struct sl_err why = { 0 };

    if (row != NULL &&
        sl_copy_delivered(held)) { /* the ledger hears of all when they are settled */
        row->held = held;
        row->left = true;
        SL_TRY(take_away(s, keeper, false, name, err)); /* one that broke off has laid it out */
        return sl_copy_matches(held) ? take_away(s, keeper, true, name, err) : SL_OK;
    }
    sl_rc noted = sl_ledger_note(s->ledger, facts, count, &why);
    if (noted != SL_OK && held == SL_HELD_LACKS) /* while it waits its keeper does not count */
        return sl_fail(err, noted, "%s", why.text);
    if (row != NULL) {
        row->held = SL_HELD_WAITS; /* nothing more is to be noted */
        row->left = true;
    }
    SL_TRY(take_away(s, keeper, false, name, err));
    if (sl_copy_matches(held))
        SL_TRY(take_away(s, keeper, true, name, err));
    if (noted != SL_OK) /* there may be room now; if not, the roll is sent once more */
        (void)sl_ledger_note(s->ledger, facts, count, NULL);
    return SL_OK;
}

sl_rc sl_spool_spare(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err)
{
    return take_away(s, keeper, true, name, err);
}

/* First where it is kept from now on, then away from where it waited: after a kill in between it
 * waits once more. */
sl_rc sl_spool_took(struct sl_spool *s, const struct sl_id *group, const struct sl_id *keeper,
                    const struct sl_object *name, const struct sl_view *pieces, size_t count,
                    struct sl_err *err)
{
    SL_TRY(put(s, group, keeper, true, name, pieces, count, err));
    return sl_spool_leave(s, SL_HELD_TAKEN, group, keeper, name, err);
}

/* Another process may have sent it a moment ago. */
enum sl_held sl_spool_fate(struct sl_spool *s, const struct sl_id *keeper,
                           const struct sl_object *name)
{
    const uint32_t left = SL_AMONG_ALL & ~SL_AMONG(SL_HELD_WAITS);
    enum sl_held held = SL_HELD_LACKS;
    uint32_t number = 0;

    if (sl_spool_has(s, keeper, false, name))
        return SL_HELD_WAITS;
    if (!sl_ledger_find(s->ledger, left, keeper, SL_THING_OBJECT, name->name, &held, NULL) &&
        (sl_ledger_stands(s->ledger, &number, NULL) != SL_OK ||
         !sl_ledger_find(s->ledger, left, keeper, SL_THING_OBJECT, name->name, &held, NULL)))
        held = SL_HELD_LACKS;
    if (sl_copy_delivered(held))
        return held;
    return sl_spool_has(s, keeper, true, name) ? SL_HELD_TAKEN : SL_HELD_LACKS;
}

/* ---- walking what waits for one keeper ---- */

struct names { /* objects of one two-digit folder, read before any is removed */
    struct sl_object *at;
    size_t count, room;
    const char *folder; /* "f/ab" */
};

static sl_rc note_name(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct names *n = who;
    char text[SL_NAME_READ_MAX + 16];
    struct sl_object o;

    (void)snprintf(text, sizeof text, "%s/%s", n->folder, entry->name);
    if (sl_object_read(sl_view_of(text), &o, NULL) != SL_OK)
        return SL_OK;
    void *at = n->at;
    SL_TRY(sl_grow(&at, n->count, &n->room, sizeof o, err));
    n->at = at;
    n->at[n->count++] = o;
    return SL_OK;
}

typedef sl_rc folder_fn(struct names *n, void *who, struct sl_err *err);

static sl_rc note_folder(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    static const char digits[] = "0123456789abcdef";
    const char *high = strchr(digits, entry->name[0]), *low = NULL;
    bool *there = who;

    (void)err;
    if (entry->name[0] != '\0' && high != NULL)
        low = strchr(digits, entry->name[1]);
    if (low != NULL && entry->name[1] != '\0' && entry->name[2] == '\0')
        there[(high - digits) * 16 + (low - digits)] = true;
    return SL_OK;
}

/* Every two-digit folder of one kind in order; where none is there, nothing waits. */
static sl_rc each_of_kind(struct sl_spool *s, const char *root, char kind, folder_fn *each,
                          void *who, struct sl_err *err)
{
    bool there[256] = { false };
    char folder[8], path[SPOOL_PATH];

    (void)snprintf(path, sizeof path, "%s/%c", root, kind);
    SL_TRY(sl_shelf_list(s->shelf, path, note_folder, there, err));
    for (unsigned i = 0; i < 256; i++) {
        struct names n = { .folder = folder };
        if (!there[i])
            continue;
        (void)snprintf(folder, sizeof folder, "%c/%02x", kind, i & 255u);
        (void)snprintf(path, sizeof path, "%s/%s", root, folder);
        sl_rc rc = sl_shelf_list(s->shelf, path, note_name, &n, err);
        if (rc == SL_OK && n.count > 0)
            rc = each(&n, who, err);
        free(n.at);
        SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc each_folder(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                         folder_fn *each, void *who, struct sl_err *err)
{
    char id[SL_FOLDER_TEXT], root[SL_FOLDER_TEXT + sizeof ANSWERED];

    sl_id_text(keeper, id);
    (void)snprintf(root, sizeof root, "%s%s", answered ? ANSWERED : "", id);
    SL_TRY(each_of_kind(s, root, SL_OBJECT_FULL, each, who, err));
    return each_of_kind(s, root, SL_OBJECT_SLIP, each, who, err);
}

static sl_rc count_folder(struct names *n, void *who, struct sl_err *err)
{
    (void)err;
    *(uint64_t *)who += n->count;
    return SL_OK;
}

sl_rc sl_spool_count(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                     struct sl_err *err)
{
    *ret = 0;
    return each_folder(s, keeper, false, count_folder, ret, err);
}

sl_rc sl_spool_answered(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                        struct sl_err *err)
{
    *ret = 0;
    return each_folder(s, keeper, true, count_folder, ret, err);
}

static sl_rc weigh_folder(struct names *n, void *who, struct sl_err *err)
{
    (void)err;
    for (size_t i = 0; i < n->count; i++)
        *(uint64_t *)who += sl_object_bytes(n->at[i].kind);
    return SL_OK;
}

sl_rc sl_spool_bytes(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                     struct sl_err *err)
{
    *ret = 0;
    return each_folder(s, keeper, false, weigh_folder, ret, err);
}

struct seeing {
    const struct sl_id *keeper;
    sl_spool_see *see;
    void *who;
};

static sl_rc see_folder(struct names *n, void *who, struct sl_err *err)
{
    const struct seeing *s = who;
    char path[SPOOL_PATH];

    for (size_t i = 0; i < n->count; i++) {
        path_of(s->keeper, false, &n->at[i], path);
        SL_TRY(s->see(s->who, &n->at[i], path, err));
    }
    return SL_OK;
}

sl_rc sl_spool_each(struct sl_spool *s, const struct sl_id *keeper, sl_spool_see *see, void *who,
                    struct sl_err *err)
{
    struct seeing seeing = { keeper, see, who };

    return each_folder(s, keeper, false, see_folder, &seeing, err);
}

struct some { /* of the names, in order */
    const struct sl_object *after;
    struct sl_object *at;
    size_t count, room;
};

static int in_order(const void *a, const void *b)
{
    const struct sl_object *x = a, *y = b;

    if (x->kind != y->kind)
        return x->kind == SL_OBJECT_FULL ? -1 : 1;
    return memcmp(x->name, y->name, sizeof x->name);
}

static sl_rc some_of_folder(struct names *n, void *who, struct sl_err *err)
{
    struct some *some = who;

    (void)err;
    qsort(n->at, n->count, sizeof *n->at, in_order);
    for (size_t i = 0; i < n->count && some->count < some->room; i++)
        if (some->after == NULL || in_order(&n->at[i], some->after) > 0)
            some->at[some->count++] = n->at[i];
    return some->count < some->room ? SL_OK : SL_E_CANCELLED; /* the rest comes later */
}

sl_rc sl_spool_names(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                     const struct sl_object *after, struct sl_object *ret, size_t room,
                     size_t *count, struct sl_err *err)
{
    struct some some = { .after = after, .at = ret, .room = room };

    sl_rc rc = each_folder(s, keeper, answered, some_of_folder, &some, err);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        return rc;
    *count = some.count;
    return SL_OK;
}

/* ---- one object ---- */

/* Objects of earlier versions have no group behind them. */
static sl_rc judge(struct sl_view all, const struct sl_object *name, struct sl_id *group,
                   struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    size_t len = sl_object_bytes(name->kind);
    char object[SL_OBJECT_TEXT];

    sl_object_text(name, object);
    *group = NO_GROUP;
    if (all.len != len + sizeof hash && all.len != len + TAIL)
        return sl_fail(err, SL_E_BROKEN, _("'%s' in the spool has the wrong size"), object);
    const struct sl_view whole[] = { { all.at, len }, { name->name, sizeof name->name } };
    sl_sha256_of_pieces(whole, 2, hash);
    if (memcmp(hash, all.at + len, sizeof hash) != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' in the spool is damaged: this machine's disk is failing"), object);
    if (all.len == len + TAIL)
        memcpy(group->bytes, all.at + len + sizeof hash, sizeof group->bytes);
    return SL_OK;
}

sl_rc sl_spool_get(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                   const struct sl_object *name, uint8_t *to, struct sl_view *bytes,
                   struct sl_id *group, struct sl_err *err)
{
    const struct sl_together_row *row =
        answered ? NULL : sl_together_find(s->together, keeper, name);
    char path[SPOOL_PATH];
    uint64_t all = 0;

    if (row != NULL) {
        SL_TRY(sl_together_read(s->together, row, to, err));
        *group = row->group;
        *bytes = (struct sl_view){ to, SL_SLIP_BYTES };
        return SL_OK;
    }
    path_of(keeper, answered, name, path);
    SL_TRY(sl_shelf_bytes(s->shelf, path, &all, err));
    if (all > SL_SPOOL_ROOM)
        all = 0;
    SL_TRY(sl_shelf_read_into(s->shelf, path, to, (size_t)all, all > 0 ? err : NULL));
    SL_TRY(judge((struct sl_view){ to, (size_t)all }, name, group, err));
    *bytes = (struct sl_view){ to, sl_object_bytes(name->kind) };
    return SL_OK;
}

/* ---- what need not be kept ---- */

sl_rc sl_spool_proved(struct sl_spool *s, const struct sl_id *group,
                      const struct sl_id *const *keepers, size_t count, struct sl_err *err)
{
    struct sl_fact facts[SL_KEEPERS_MAX];

    for (size_t i = 0; i < count; i++)
        facts[i] = (struct sl_fact){ SL_HELD_PROVED, keepers[i], SL_THING_GROUP, group->bytes };
    return sl_ledger_note(s->ledger, facts, count, err);
}

/* The id behind a kept object; none where it cannot be read. */
static struct sl_id group_of(struct sl_spool *s, const struct sl_id *keeper,
                             const struct sl_object *name)
{
    SL_AUTO_FD file = { s->os, -1 };
    char path[SPOOL_PATH];
    struct sl_id group;
    uint64_t bytes = 0;

    path_of(keeper, true, name, path);
    if (sl_shelf_open(s->shelf, path, 0, &bytes, &file.fd, NULL) != SL_OK ||
        bytes != sl_object_bytes(name->kind) + TAIL ||
        sl_os_pread_all(s->os, file.fd, group.bytes, sizeof group.bytes,
                        (off_t)(bytes - sizeof group.bytes)) != sizeof group.bytes)
        return NO_GROUP;
    return group;
}

static bool is_proved(struct sl_spool *s, const struct sl_id *group)
{
    unsigned provers = 0;

    for (size_t i = 0; i < s->vault->keeper_count && !sl_id_same(group, &NO_GROUP); i++) {
        enum sl_held held = SL_HELD_LACKS;
        bool known = sl_ledger_find(s->ledger, SL_AMONG(SL_HELD_PROVED), &s->vault->keepers[i].id,
                                    SL_THING_GROUP, group->bytes, &held, NULL);
        provers += known && held == SL_HELD_PROVED ? 1 : 0;
    }
    return provers > s->vault->need;
}

struct tidying {
    struct sl_spool *spool;
    const struct sl_id *keeper;
    uint64_t left;
};

static sl_rc tidy_folder(struct names *n, void *who, struct sl_err *err)
{
    struct tidying *t = who;

    for (size_t i = 0; i < n->count; i++) {
        struct sl_id group = group_of(t->spool, t->keeper, &n->at[i]);
        if (is_proved(t->spool, &group))
            SL_TRY(take_away(t->spool, t->keeper, true, &n->at[i], err));
        else
            t->left++;
    }
    return SL_OK;
}

sl_rc sl_spool_tidy(struct sl_spool *s, struct sl_err *err)
{
    struct tidying t = { .spool = s };
    bool has_states = false;

    for (size_t i = 0; i < s->vault->keeper_count; i++) {
        uint64_t waiting = 0;
        t.keeper = &s->vault->keepers[i].id;
        SL_TRY(each_folder(s, t.keeper, true, tidy_folder, &t, err));
        SL_TRY(sl_spool_count(s, t.keeper, &waiting, err));
        if (waiting == 0 && sl_spool_comes_by_hand(s, t.keeper))
            SL_TRY(sl_spool_by_hand(s, t.keeper, false, err));
        t.left += waiting;
    }
    SL_TRY(sl_state_any(s->home, s->vault, &has_states, err));
    return sl_ledger_tidy(s->ledger, t.left == 0 && !has_states, err);
}
