/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares each file with the open MHL histories (those from the card's root down to the current
 * folder), and reports altered, missing and new files.
 */
#include "mhl/check.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_index.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/text.h"

sl_rc sl_mhl_check_new(const struct sl_mhl_check_how *how, struct sl_mhl_check **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(mhl_check) *c = calloc(1, sizeof *c);

    SL_TRY(sl_have(c, err));
    struct sl_pager *pager = how->places->pager;
    c->teller = (struct sl_mhl_teller){ .each = how->each, .who = how->who, .pager = pager };
    c->of = (struct sl_mhl_reading_of){ .card = how->card,
                                        .os = how->os,
                                        .places = how->places,
                                        .pager = pager,
                                        .head = how->head,
                                        .xml = &c->xml,
                                        .again = how->again,
                                        .who = how->who };
    c->xml = (struct sl_xml_parser){ .check_cancel = how->check_cancel, .who = how->who };
    c->reads_all = how->reads_all;
    if (how->os->random(how->os->self, c->of.key, sizeof c->of.key) != 0)
        return sl_fail_errno(err, _("cannot get random bytes"));
    c->moved = sl_mhl_moved_new(&c->of);
    c->closed = sl_mhl_book_new(pager, c->of.key);
    c->path = sl_buf_upto(SL_PATH_MAX);
    c->folders.may_lack = true;
    c->folders.aside = pager->aside;
    SL_TRY(sl_digest_set_new(&c->of.hashes, err));
    SL_TRY(sl_digest_set_new(&c->folders.set, err));
    SL_TRY(sl_mhl_places_climb(&c->of, how->places, err));
    sl_mhl_places_sort(how->places);
    *ret = SL_TAKE(c);
    return SL_OK;
}

void sl_mhl_check_free(struct sl_mhl_check *c)
{
    if (c == NULL)
        return;
    for (size_t i = 0; i < c->count; i++)
        sl_mhl_history_free(c->open[i]);
    free(c->open);
    sl_xml_parser_clear(&c->xml);
    sl_digest_set_free(c->of.hashes);
    sl_mhl_folders_clear(&c->folders);
    sl_mhl_book_clear(&c->closed);
    sl_mhl_moved_clear(&c->moved);
    sl_buf_clear(&c->path);
    free(c);
}

/* ---- histories come and go ---- */

/* Whether a folder above `path`, or that itself, cannot be read. */
static bool is_closed(struct sl_mhl_check *c, struct sl_view path)
{
    while (c->closed.count > 0 && path.len > 0) {
        if (sl_mhl_book_has(&c->closed, path))
            return true;
        path.len -= sl_mhl_name_of(path).len;
        path.len -= path.len > 0; /* the slash */
    }
    return false;
}

/* Whether a pattern names a path, and no list has a hash of it: what has one is compared, or a
 * pattern would hide an altered clip. Never what is left out always, which a Mac writes anew. */
static bool is_left_out(const struct sl_mhl_history *h, const struct sl_mhl_entry *e,
                        struct sl_view rest, bool folder)
{
    static const struct sl_mhl_ignore always;
    bool has_hash = e != NULL && (e->have != 0 || e->unread || e->failed);

    return sl_mhl_ignores(has_hash ? &always : &h->ignore, rest, folder);
}

/* What a disk of another's has no place for a Mac keeps in a file beside each file or folder
 * ("._c.mov" beside "c.mov"), which it writes anew or takes away as it likes. It never puts more
 * there than this. */
#define BESIDE_BYTES_MAX (UINT64_C(17) << 20)

static sl_rc is_of_a_mac(struct sl_mhl_check *c, struct sl_mhl_history *h,
                         const struct sl_mhl_entry *e, struct sl_view rest, bool *ret,
                         struct sl_err *err)
{
    const struct sl_view name = sl_mhl_last_part(rest);
    SL_AUTO_CLEAR(buf) other = sl_buf_upto(rest.len);
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    SL_AUTO_CLEAR(buf) one = sl_buf_upto((size_t)3 * SL_PATH_MAX * SL_MHL_SPELLING_GROWS);

    *ret = false;
    if (name.len < 3 || memcmp(name.at, "._", 2) != 0 ||
        sl_mhl_book_size(&h->book, e) > BESIDE_BYTES_MAX)
        return SL_OK;
    SL_TRY(sl_buf_put(&other, (struct sl_view){ rest.at, rest.len - name.len }, err));
    SL_TRY(sl_buf_put(&other, (struct sl_view){ name.at + 2, name.len - 2 }, err));
    /* What is hidden ("._.Trashes") is the system's own; what a list names is judged by itself. */
    *ret = name.at[2] == '.' || sl_mhl_book_knew(&h->book, sl_buf_view(&other));
    if (*ret)
        return SL_OK;
    SL_TRY(sl_mhl_history_path(h, sl_buf_view(&other), &path, err));
    SL_TRY(sl_mhl_path_spell(sl_buf_view(&path), &one, err));
    SL_AUTO_FD beside = { .os = c->of.os,
                          .fd = sl_card_reach(c->of.card, sl_buf_view(&one), O_NONBLOCK) };
    *ret = beside.fd >= 0;
    return SL_OK;
}

/* Whether nobody misses `e`, which was not met: a pattern leaves it out, or a Mac took it away. */
static sl_rc may_lack(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_mhl_book *b,
                      const struct sl_mhl_entry *e, struct sl_view rest, bool *ret,
                      struct sl_err *err)
{
    const bool folder = b == &h->contents;

    *ret = b != &h->references && is_left_out(h, folder ? NULL : e, rest, folder);
    return *ret || b != &h->book ? SL_OK : is_of_a_mac(c, h, e, rest, ret, err);
}

/* A file that is missing may lie elsewhere: that is known when the walk is over. */
static sl_rc tell_missing(struct sl_mhl_check *c, const struct sl_mhl_book *b,
                          const struct sl_mhl_entry *e, struct sl_view path, struct sl_err *err)
{
    struct sl_mhl_print print;
    bool waits = false;

    if (sl_mhl_book_print(b, e, &print))
        SL_TRY(sl_mhl_moved_miss(&c->moved, path, &print, &waits, err));
    return waits ? SL_OK : sl_mhl_tell(&c->teller, SL_MHL_MISSING, path, "", err);
}

/* What is in this book of `h` and was not met. */
static sl_rc tell_unseen(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_mhl_book *b,
                         enum sl_mhl_finding what, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) path = sl_buf_upto((size_t)3 * SL_PATH_MAX);
    const bool folders = b == &h->contents;

    for (uint32_t number = 1; number <= b->count; number++) {
        const struct sl_mhl_entry e = sl_mhl_book_entry(b, number);
        SL_AUTO_CLEAR(buf) rest = { 0 };
        bool lacks = false;
        if (e.seen || e.gone || e.explained)
            continue;
        SL_TRY(sl_mhl_book_path(b, &e, &rest, err));
        SL_TRY(may_lack(c, h, b, &e, sl_buf_view(&rest), &lacks, err));
        SL_TRY(sl_mhl_history_path(h, sl_buf_view(&rest), &path, err));
        bool closed = is_closed(c, sl_buf_view(&path));
        if (closed && folders)
            continue;
        if (!lacks && closed)
            SL_TRY(sl_mhl_tell(&c->teller, SL_MHL_UNCOMPARED, sl_buf_view(&path),
                               _("the file's folder cannot be read"), err));
        else if (!lacks && b == &h->book)
            SL_TRY(tell_missing(c, b, &e, sl_buf_view(&path), err));
        else if (!lacks)
            SL_TRY(sl_mhl_tell(&c->teller, what, sl_buf_view(&path), "", err));
        for (size_t k = 0; k < c->count; k++)
            sl_mhl_folders_explain(c->open[k], sl_buf_view(&path));
    }
    return SL_OK;
}

static uint64_t steps_of(const struct sl_mhl_history *h)
{
    return h->book.paths.steps + h->names.paths.steps + h->references.paths.steps +
           h->contents.paths.steps + h->structures.paths.steps;
}

/* The walk is not in `h` any more, nor in those beneath it: what is missing is told, once. */
static sl_rc settle(struct sl_mhl_check *c, struct sl_mhl_history *h, struct sl_err *err)
{
    const uint64_t *found = c->teller.counts.found;

    if (h->settled)
        return SL_OK;
    h->settled = true;
    SL_TRY(tell_unseen(c, h, &h->book, SL_MHL_MISSING, err));
    SL_TRY(tell_unseen(c, h, &h->references, SL_MHL_MANIFEST_MISSING, err));
    const uint64_t before = found[SL_MHL_MISSING] + found[SL_MHL_FOLDER_ALTERED];
    SL_TRY(tell_unseen(c, h, &h->contents, SL_MHL_MISSING, err)); /* folders that were empty */
    SL_TRY(sl_mhl_folders_tell(c, h, err));
    h->folders_differ = found[SL_MHL_MISSING] + found[SL_MHL_FOLDER_ALTERED] > before;
    return SL_OK;
}

static sl_rc leave_last(struct sl_mhl_check *c, struct sl_err *err)
{
    SL_TRY(settle(c, c->open[c->count - 1], err));
    SL_AUTO_FREE(mhl_history) *h = c->open[--c->count];
    c->steps += steps_of(h);
    return SL_OK;
}

sl_rc sl_mhl_check_settle(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    struct sl_view rest;

    SL_TRY(sl_mhl_folders_come_to(c, path, err));
    for (size_t i = c->count; i-- > 0;)
        if (path.len == 0 || !sl_mhl_history_has(c->open[i], path, &rest))
            SL_TRY(settle(c, c->open[i], err));
    return sl_pager_sound(c->of.pager, err);
}

/* Leave the histories that `path` is not beneath. */
static sl_rc come_to(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    struct sl_view rest;

    SL_TRY(sl_mhl_folders_come_to(c, path, err));
    while (c->count > 0 && !sl_mhl_history_has(c->open[c->count - 1], path, &rest))
        SL_TRY(leave_last(c, err));
    return SL_OK;
}

/* The history that begins at this folder, if one does. */
static sl_rc open_history(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_history) *h = NULL;
    const struct sl_mhl_place *places = NULL;
    struct sl_view root = sl_mhl_is_here(path) ? (struct sl_view){ path.at, 0 } : path;
    void *at = c->open;

    bool known = root.len == 0 && c->of.head.generations > 0;
    if (sl_mhl_places_of(c->of.places, root, &places) == 0 && !known)
        return SL_OK;
    SL_TRY(sl_grow(&at, c->count, &c->room, sizeof(struct sl_mhl_history *), err));
    c->open = at;
    c->of.above = c->open;
    c->of.above_count = c->count;
    SL_TRY(sl_mhl_history_read(&c->of, root, &c->teller, &h, err));
    c->open[c->count++] = SL_TAKE(h);
    return SL_OK;
}

/* What lists say of `path` under other spellings is said of it, where no other file fits them. */
static sl_rc gather(struct sl_mhl_check *c, struct sl_view path, bool folder, struct sl_err *err)
{
    bool only = false;

    SL_TRY(sl_mhl_places_only(c->of.places, path, &only, err));
    for (size_t i = 0; i < c->count && only; i++) {
        struct sl_mhl_history *h = c->open[i];
        struct sl_view rest;
        if (!sl_mhl_history_has(h, path, &rest))
            continue;
        SL_TRY(sl_mhl_book_gather(folder ? &h->contents : &h->book, rest, err));
        if (folder)
            SL_TRY(sl_mhl_book_gather(&h->structures, rest, err));
    }
    return SL_OK;
}

sl_rc sl_mhl_check_folder(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    SL_TRY(come_to(c, path, err));
    SL_TRY(open_history(c, path, err));
    SL_TRY(gather(c, path, true, err));
    SL_TRY(sl_mhl_folders_enter(c, path, err));
    return sl_pager_sound(c->of.pager, err);
}

sl_rc sl_mhl_check_closed(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err)
{
    struct sl_mhl_record r = { .path = path };

    SL_TRY(come_to(c, path, err));
    SL_TRY(gather(c, path, true, err));
    SL_TRY(sl_mhl_book_learn(&c->closed, &r, err));
    SL_TRY(sl_mhl_folders_closed(c, path, err));
    return sl_pager_sound(c->of.pager, err);
}

/* ---- files ---- */

sl_rc sl_mhl_check_wants(struct sl_mhl_check *c, struct sl_view path, unsigned *ret,
                         struct sl_err *err)
{
    unsigned wants = 0, of_others = 0;
    bool named = false;

    SL_TRY(come_to(c, path, err));
    SL_TRY(gather(c, path, false, err));
    for (size_t i = 0; i < c->count; i++) {
        struct sl_mhl_entry found;
        struct sl_view rest;
        if (!sl_mhl_history_has(c->open[i], path, &rest))
            continue;
        const struct sl_mhl_entry *e = sl_mhl_book_find(&c->open[i]->book, rest, &found);
        wants |= e != NULL && !is_left_out(c->open[i], e, rest, false) ? e->have : 0;
        named |= e != NULL;
        of_others |= c->open[i]->book.have;
    }
    /* Nobody names it: it may be one that is missing under its name. */
    *ret = named || !c->reads_all ? wants : of_others;
    return sl_pager_sound(c->of.pager, err);
}

/* What one history says of a file that it names. */
struct word {
    enum sl_mhl_said said;
    struct sl_mhl_compared how;
    const char *why; /* of one that could not be compared */
};

static struct word compare(const struct sl_mhl_book *b, const struct sl_mhl_entry *e, uint64_t size,
                           const struct sl_digests *d)
{
    struct word w = { SL_MHL_SAYS_UNCOMPARED, sl_mhl_book_compare(b, e, d, &size), "" };

    if (w.how.differs)
        w.said = SL_MHL_SAYS_ALTERED;
    else if (w.how.same)
        w.said = SL_MHL_SAYS_AGREES;
    else if (e->have != 0)
        w.why = _("the file cannot be read");
    else if (e->unread)
        w.why = _("none of the file's checksums is in a supported format");
    else if (e->failed)
        w.why = _("the manifest (MHL) records that this file failed an earlier checksum check");
    else
        w.said = e->exists ? SL_MHL_SAYS_EXISTS : SL_MHL_SAYS_UNHASHED;
    return w;
}

/* The gravest word of all histories that name the file. */
static enum sl_mhl_said graver(enum sl_mhl_said a, enum sl_mhl_said b)
{
    static const int weight[] = {
        [SL_MHL_SAYS_NOTHING] = 0,   [SL_MHL_SAYS_NEW] = 1,        [SL_MHL_SAYS_EXISTS] = 2,
        [SL_MHL_SAYS_UNHASHED] = 3,  [SL_MHL_SAYS_UNCOMPARED] = 4, [SL_MHL_SAYS_AGREES] = 5,
        [SL_MHL_SAYS_REWRITTEN] = 6, [SL_MHL_SAYS_ALTERED] = 7,
    };

    return weight[a] >= weight[b] ? a : b;
}

static sl_rc tell_altered(struct sl_mhl_check *c, const struct sl_mhl_compared *how,
                          struct sl_view path, struct sl_err *err)
{
    char list[SL_PLAIN_BYTES(SL_NAME_MAX)], text[sizeof list + 100];

    (void)sl_plain(sl_view_of(how->list), list, sizeof list);
    if (how->kind == SL_HASH_COUNT)
        (void)snprintf(text, sizeof text,
                       _("the file's size differs from the checksum manifest '%s'"), list);
    else
        (void)snprintf(text, sizeof text, _("%s in '%s'"),
                       sl_hash_name((enum sl_trade_hash)how->kind), list);
    return sl_mhl_tell(&c->teller, SL_MHL_ALTERED, path, text, err);
}

static sl_rc tell_said(struct sl_mhl_check *c, const struct word *w, struct sl_view path,
                       struct sl_err *err)
{
    switch (w->said) {
    case SL_MHL_SAYS_NOTHING: break;
    case SL_MHL_SAYS_AGREES: c->teller.counts.agreed++; break;
    case SL_MHL_SAYS_EXISTS: c->teller.counts.existed++; break;
    case SL_MHL_SAYS_ALTERED: return tell_altered(c, &w->how, path, err);
    case SL_MHL_SAYS_REWRITTEN: return sl_mhl_tell(&c->teller, SL_MHL_REWRITTEN, path, "", err);
    case SL_MHL_SAYS_NEW: return sl_mhl_tell(&c->teller, SL_MHL_NEW, path, "", err);
    case SL_MHL_SAYS_UNCOMPARED:
        return sl_mhl_tell(&c->teller, SL_MHL_UNCOMPARED, path, w->why, err);
    case SL_MHL_SAYS_UNHASHED: return sl_mhl_tell(&c->teller, SL_MHL_UNHASHED, path, "", err);
    }
    return SL_OK;
}

/* Where there is any list, a file that none of them names is told, wherever it lies. */
static bool has_lists(const struct sl_mhl_check *c)
{
    return c->of.places->count > 0 || c->of.head.generations > 0;
}

sl_rc sl_mhl_check_file(struct sl_mhl_check *c, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, enum sl_mhl_said *said, struct sl_err *err)
{
    struct word now = { .said = SL_MHL_SAYS_NOTHING };
    uint32_t first = UINT32_MAX; /* generation that names it, of any history */
    static const struct sl_mhl_ignore always;
    bool matches_one = false;
    bool left_out = !has_lists(c) || sl_mhl_is_list(path) || sl_mhl_ignores(&always, path, false);

    SL_TRY(come_to(c, path, err));
    for (size_t i = c->count; i-- > 0;) {
        struct sl_mhl_entry found;
        struct sl_view rest;
        if (!sl_mhl_history_has(c->open[i], path, &rest))
            continue;
        struct sl_mhl_entry *e = sl_mhl_book_find(&c->open[i]->book, rest, &found);
        if (is_left_out(c->open[i], e, rest, false)) {
            left_out = true;
            continue;
        }
        if (e == NULL)
            continue;
        e->seen = true;
        sl_mhl_book_keep(&c->open[i]->book, e);
        struct word one = compare(&c->open[i]->book, e, size, d);
        bool of_a_mac = false;
        if (one.said == SL_MHL_SAYS_ALTERED && size <= BESIDE_BYTES_MAX)
            SL_TRY(is_of_a_mac(c, c->open[i], e, rest, &of_a_mac, err));
        if (of_a_mac) {
            left_out = true;
            continue;
        }
        matches_one |= one.how.same;
        if (graver(one.said, now.said) != now.said)
            now = one;
        first = e->first < first ? e->first : first;
    }
    if (now.said == SL_MHL_SAYS_ALTERED && matches_one && sl_camera_is_index(path, size))
        now.said = SL_MHL_SAYS_REWRITTEN;
    c->teller.counts.later += first > 1 && now.said == SL_MHL_SAYS_AGREES;
    if (now.said == SL_MHL_SAYS_NOTHING && !left_out)
        now.said = SL_MHL_SAYS_NEW;
    *said = now.said;
    if (has_lists(c) && !sl_mhl_is_list(path))
        SL_TRY(sl_mhl_moved_meet(&c->moved, path, size, d, err));
    SL_TRY(sl_mhl_folders_file(c, path, d, now.said, err));
    SL_TRY(sl_pager_sound(c->of.pager, err));
    return tell_said(c, &now, path, err);
}

enum sl_mhl_action sl_mhl_action_for(enum sl_mhl_said said)
{
    if (said == SL_MHL_SAYS_AGREES)
        return SL_MHL_VERIFIED;
    return said == SL_MHL_SAYS_ALTERED || said == SL_MHL_SAYS_UNCOMPARED ? SL_MHL_FAILED
                                                                         : SL_MHL_ORIGINAL;
}

sl_rc sl_mhl_check_end(struct sl_mhl_check *c, struct sl_err *err)
{
    SL_TRY(sl_mhl_folders_come_to(c, (struct sl_view){ NULL, 0 }, err));
    while (c->count > 0)
        SL_TRY(leave_last(c, err));
    SL_TRY(sl_mhl_moved_tell(&c->moved, &c->of, &c->teller, err));
    return sl_pager_sound(c->of.pager, err);
}

const struct sl_mhl_counts *sl_mhl_check_counts(const struct sl_mhl_check *c)
{
    return &c->teller.counts;
}

bool sl_mhl_check_agrees(const struct sl_mhl_check *c)
{
    const struct sl_mhl_counts *n = &c->teller.counts;

    for (int i = 0; i < SL_MHL_FINDINGS; i++) {
        if (i != SL_MHL_NEW && i != SL_MHL_MOVED && i != SL_MHL_REWRITTEN && n->found[i] > 0)
            return false;
    }
    return n->generations + n->lists > 0;
}

uint64_t sl_mhl_check_steps(const struct sl_mhl_check *c)
{
    uint64_t steps = c->steps;

    for (size_t i = 0; i < c->count; i++)
        steps += steps_of(c->open[i]);
    return steps;
}

struct sl_mhl_history *sl_mhl_history_at(const struct sl_mhl_check *c, struct sl_view root)
{
    struct sl_view rest;

    for (size_t i = 0; i < c->count; i++)
        if (sl_mhl_history_has(c->open[i], root, &rest) && sl_mhl_is_here(rest))
            return c->open[i];
    return NULL;
}

bool sl_mhl_check_history(const struct sl_mhl_check *c, struct sl_view root,
                          struct sl_mhl_history_view *ret)
{
    const struct sl_mhl_history *h = sl_mhl_history_at(c, root);

    if (h == NULL)
        return false;
    *ret = (struct sl_mhl_history_view){ &h->chain, &h->ignore, h->whole };
    return h->chained;
}
