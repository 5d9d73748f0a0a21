/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the checksum manifests on a card before its content is read, because a manifest may come
 * after its files in the walk. Also holds the messages and codes for the findings of a check.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/digest.h"
#include "mhl/internal.h"
#include "mhl/paths.h"

/* No key: who makes two names meet here is told more, never less. */
static const uint8_t NO_KEY[SL_SHORT_KEY_BYTES];

struct sl_mhl_places sl_mhl_places_none(struct sl_pager *pager)
{
    return (struct sl_mhl_places){ .bytes = sl_buf_upto(SL_MHL_PLACES_BYTES_MAX),
                                   .names = sl_mhl_map_new(pager, NO_KEY),
                                   .pager = pager };
}

void sl_mhl_places_clear(struct sl_mhl_places *p)
{
    sl_buf_clear(&p->bytes);
    free(p->at);
    sl_mhl_map_clear(&p->names);
    *p = (struct sl_mhl_places){ 0 };
}

static struct sl_view folder_of(struct sl_view path)
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    return (struct sl_view){ path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };
}

bool sl_mhl_is_list(struct sl_view path)
{
    struct sl_view name = sl_mhl_name_of(path);

    return name.len >= 4 && strncasecmp((const char *)name.at + name.len - 4, ".mhl", 4) == 0 &&
           memcmp(name.at, "._", 2) != 0;
}

static bool ends_in_ascmhl(struct sl_view folder)
{
    size_t name = sizeof "ascmhl" - 1;

    return folder.len >= name &&
           strncasecmp((const char *)folder.at + folder.len - name, "ascmhl", name) == 0 &&
           (folder.len == name || folder.at[folder.len - name - 1] == '/');
}

struct name { /* hashes of a path: in its one spelling (paths.h), and as it is */
    uint64_t one, exact;
};

struct spelled {    /* what is known by the hash of one spelling */
    uint64_t exact; /* of the first path that has it; the walk may have been there twice */
    bool others;
};

static sl_rc hashes_of(struct sl_view path, struct name *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) one = sl_buf_upto(path.len * SL_MHL_SPELLING_GROWS);

    ret->one = ret->exact = sl_short_hash(NO_KEY, path);
    if (sl_mhl_path_is_plain(path))
        return SL_OK;
    SL_TRY(sl_mhl_path_spell(path, &one, err));
    ret->one = sl_short_hash(NO_KEY, sl_buf_view(&one));
    return SL_OK;
}

static struct sl_view key_of(const struct name *name)
{
    return (struct sl_view){ (const uint8_t *)&name->one, sizeof name->one };
}

/* What is known of its one spelling, once this name is among them. */
static struct spelled spelled_like(struct sl_mhl_places *p, const struct name *name)
{
    struct spelled s = { .exact = name->exact };

    (void)sl_mhl_map_get(&p->names, key_of(name), &s, sizeof s);
    s.others |= s.exact != name->exact;
    return s;
}

static sl_rc note_name(struct sl_mhl_places *p, struct sl_view path, struct sl_err *err)
{
    struct name name;

    if (sl_mhl_path_is_plain(path))
        return SL_OK;
    SL_TRY(hashes_of(path, &name, err));
    const struct spelled s = spelled_like(p, &name);
    return sl_mhl_map_set(&p->names, key_of(&name), &s, sizeof s, NULL, err);
}

sl_rc sl_mhl_places_note(struct sl_mhl_places *p, const struct sl_card_item *item,
                         struct sl_err *err)
{
    struct sl_view path = sl_card_path(item), above = folder_of(path);
    bool folder = item->type == SL_CARD_FOLDER;
    struct sl_mhl_place one = { .path = p->bytes.len, .path_bytes = (uint32_t)path.len };
    void *at = p->at;

    SL_TRY(note_name(p, path, err));
    if (!item->mhl || (folder ? !ends_in_ascmhl(path) : !sl_mhl_is_list(path)))
        return SL_OK;
    one.classic = !folder && !ends_in_ascmhl(above);
    if (!folder && !one.classic)
        above = folder_of(above);
    one.root = p->bytes.len; /* the root begins the path */
    one.root_bytes = (uint32_t)above.len;
    if (path.len > p->bytes.limit - p->bytes.len)
        return sl_fail(err, SL_E_USAGE,
                       _("this folder has too many checksum manifests (MHL) to check at once"));
    SL_TRY(sl_buf_put(&p->bytes, path, err));
    SL_TRY(sl_grow(&at, p->count, &p->room, sizeof *p->at, err));
    p->at = at;
    p->at[p->count++] = one;
    p->sorted = false;
    return SL_OK;
}

sl_rc sl_mhl_places_find(struct sl_card *card, struct sl_mhl_places *ret,
                         struct sl_card_totals *totals, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_pass_closed(walk);
    for (;;) {
        SL_TRY(sl_card_next(walk, &item, &more, err));
        if (!more)
            break;
        SL_TRY(sl_mhl_places_note(ret, &item, err));
    }
    sl_card_walk_now(walk, NULL, totals);
    return SL_OK;
}

static int by_bytes(struct sl_view a, struct sl_view b)
{
    size_t least = a.len < b.len ? a.len : b.len;
    int diff = least > 0 ? memcmp(a.at, b.at, least) : 0;

    return diff != 0 ? diff : (a.len > b.len) - (a.len < b.len);
}

static struct sl_view root_of(const struct sl_mhl_places *p, const struct sl_mhl_place *one)
{
    return (struct sl_view){ p->bytes.at + one->root, one->root_bytes };
}

struct sl_view sl_mhl_place_path(const struct sl_mhl_places *p, const struct sl_mhl_place *one)
{
    return (struct sl_view){ p->bytes.at + one->path, one->path_bytes };
}

static int by_root_and_path(const void *a, const void *b, void *places)
{
    int diff = by_bytes(root_of(places, a), root_of(places, b));

    return diff != 0 ? diff : by_bytes(sl_mhl_place_path(places, a), sl_mhl_place_path(places, b));
}

void sl_mhl_places_sort(struct sl_mhl_places *p)
{
    if (!p->sorted && p->count > 0)
        qsort_r(p->at, p->count, sizeof *p->at, by_root_and_path, p);
    p->sorted = true;
}

sl_rc sl_mhl_places_only(struct sl_mhl_places *p, struct sl_view path, bool *ret,
                         struct sl_err *err)
{
    struct name name;

    *ret = memchr(path.at, '\\', path.len) == NULL;
    if (!*ret || p->names.count == 0)
        return SL_OK;
    SL_TRY(hashes_of(path, &name, err));
    *ret = !spelled_like(p, &name).others;
    return sl_pager_sound(p->pager, err);
}

size_t sl_mhl_places_of(const struct sl_mhl_places *p, struct sl_view root,
                        const struct sl_mhl_place **ret)
{
    size_t low = 0, high = p->count, count = 0;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (by_bytes(root_of(p, &p->at[middle]), root) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    while (low + count < p->count && by_bytes(root_of(p, &p->at[low + count]), root) == 0)
        count++;
    *ret = p->at + low;
    return count;
}

const char *sl_mhl_finding_words(enum sl_mhl_finding what)
{
    switch (what) {
    case SL_MHL_ALTERED: return _("the file differs from the manifest");
    case SL_MHL_MISSING: return _("the file is listed, but missing");
    case SL_MHL_MOVED: return _("the file was moved or renamed");
    case SL_MHL_REWRITTEN:
        return _("the camera's index file (not a clip) changed between two manifests, and matches "
                 "one of them");
    case SL_MHL_NEW: return _("the file is not in any checksum manifest");
    case SL_MHL_UNCOMPARED:
        return _("the file is listed in a checksum manifest, but could not be compared with its "
                 "checksum");
    case SL_MHL_UNHASHED:
        return _("the file is listed in a manifest (MHL), but without a checksum to compare with");
    case SL_MHL_FOLDER_ALTERED: return _("the folder's content differs from the checksum manifest");
    case SL_MHL_CHAIN_MISSING:
        return _("the checksum history has no chain file (index of manifests)");
    case SL_MHL_CHAIN_BROKEN:
        return _("the chain file (index of checksum manifests) cannot be read");
    case SL_MHL_CHAIN_GAP: return _("the index of checksum manifests skips a manifest");
    case SL_MHL_CHAIN_TWICE: return _("the index of checksum manifests lists a manifest twice");
    case SL_MHL_CHAIN_SHORT:
        return _("an earlier checksum manifest was removed from the index, or replaced");
    case SL_MHL_MANIFEST_MISSING: return _("the checksum manifest is missing");
    case SL_MHL_MANIFEST_CHANGED:
        return _("the checksum manifest was changed after it was written");
    case SL_MHL_MANIFEST_UNCHAINED:
        return _("this manifest is not listed in the chain file (index of manifests)");
    case SL_MHL_MANIFEST_BROKEN: return _("the checksum manifest cannot be read");
    case SL_MHL_PATH_UNSAFE: return _("the checksum manifest lists a path outside its folder");
    case SL_MHL_FINDINGS: break;
    }
    return "?";
}

const char *sl_mhl_finding_name(enum sl_mhl_finding what)
{
    static const char *const names[SL_MHL_FINDINGS] = {
        [SL_MHL_ALTERED] = "altered",
        [SL_MHL_MISSING] = "missing",
        [SL_MHL_MOVED] = "moved",
        [SL_MHL_REWRITTEN] = "rewritten",
        [SL_MHL_NEW] = "new",
        [SL_MHL_UNCOMPARED] = "uncompared",
        [SL_MHL_UNHASHED] = "uncompared",
        [SL_MHL_FOLDER_ALTERED] = "folder-altered",
        [SL_MHL_CHAIN_MISSING] = "chain-missing",
        [SL_MHL_CHAIN_BROKEN] = "chain-broken",
        [SL_MHL_CHAIN_GAP] = "chain-gap",
        [SL_MHL_CHAIN_TWICE] = "chain-twice",
        [SL_MHL_CHAIN_SHORT] = "chain-short",
        [SL_MHL_MANIFEST_MISSING] = "manifest-missing",
        [SL_MHL_MANIFEST_CHANGED] = "manifest-changed",
        [SL_MHL_MANIFEST_UNCHAINED] = "manifest-unchained",
        [SL_MHL_MANIFEST_BROKEN] = "manifest-broken",
        [SL_MHL_PATH_UNSAFE] = "path-unsafe",
    };

    return names[what];
}

bool sl_mhl_finding_is_of_file(enum sl_mhl_finding what)
{
    return what <= SL_MHL_FOLDER_ALTERED;
}
