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

/* The path hashes need no secret key: a deliberate collision can only cause extra findings, and
 * cannot hide one. */
static const uint8_t ZERO_KEY[SL_SIPHASH_KEY_BYTES];

struct sl_mhl_locations sl_mhl_locations_make_empty(struct sl_pager *pager)
{
    return (struct sl_mhl_locations){ .bytes = sl_buf_upto(SL_MHL_LOCATIONS_BYTES_MAX),
                                      .names = sl_mhl_hash_table_new(pager, ZERO_KEY),
                                      .pager = pager };
}

void sl_mhl_locations_clear(struct sl_mhl_locations *locations)
{
    sl_buf_clear(&locations->bytes);
    free(locations->at);
    sl_mhl_hash_table_clear(&locations->names);
    *locations = (struct sl_mhl_locations){ 0 };
}

static struct sl_view parent_folder(struct sl_view path)
{
    const uint8_t *slash = memrchr(path.at, '/', path.len);

    return (struct sl_view){ path.at, slash != NULL ? (size_t)(slash - path.at) : 0 };
}

bool sl_mhl_is_manifest_path(struct sl_view path)
{
    struct sl_view name = sl_mhl_path_basename(path);

    return name.len >= 4 && strncasecmp((const char *)name.at + name.len - 4, ".mhl", 4) == 0 &&
           memcmp(name.at, "._", 2) != 0;
}

static bool is_ascmhl_folder(struct sl_view folder)
{
    size_t name_len = sizeof "ascmhl" - 1;

    return folder.len >= name_len &&
           strncasecmp((const char *)folder.at + folder.len - name_len, "ascmhl", name_len) == 0 &&
           (folder.len == name_len || folder.at[folder.len - name_len - 1] == '/');
}

/* Holds the hashes of a path's normalised form (paths.h) and of its exact bytes. */
struct path_hashes {
    uint64_t normalized, exact;
};

/* Describes the paths on the card that have the same normalised form. */
struct spelling_group {
    /* The hash of the first such path, so that visiting it again does not count as a second
     * path. */
    uint64_t exact;
    bool has_others;
};

static sl_rc hash_path_spellings(struct sl_view path, struct path_hashes *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) normalized = sl_buf_upto(path.len * SL_MHL_PATH_GROWTH_MAX);

    ret->normalized = ret->exact = sl_digest_siphash64(ZERO_KEY, path);
    if (sl_mhl_path_is_plain_ascii(path))
        return SL_OK;
    SL_TRY(sl_mhl_path_normalize(path, &normalized, err));
    ret->normalized = sl_digest_siphash64(ZERO_KEY, sl_buf_view(&normalized));
    return SL_OK;
}

static struct sl_view normalized_path_key(const struct path_hashes *hashes)
{
    return (struct sl_view){ (const uint8_t *)&hashes->normalized, sizeof hashes->normalized };
}

/* Returns the group of paths with the same normalised form, as it is once this path is included. */
static struct spelling_group get_spelling_group(struct sl_mhl_locations *locations,
                                                const struct path_hashes *hashes)
{
    struct spelling_group group = { .exact = hashes->exact };

    (void)sl_mhl_hash_table_get(&locations->names, normalized_path_key(hashes), &group,
                                sizeof group);
    group.has_others |= group.exact != hashes->exact;
    return group;
}

static sl_rc record_path_spelling(struct sl_mhl_locations *locations, struct sl_view path,
                                  struct sl_err *err)
{
    struct path_hashes hashes;

    if (sl_mhl_path_is_plain_ascii(path))
        return SL_OK;
    SL_TRY(hash_path_spellings(path, &hashes, err));
    const struct spelling_group group = get_spelling_group(locations, &hashes);
    return sl_mhl_hash_table_set(&locations->names, normalized_path_key(&hashes), &group,
                                 sizeof group, NULL, err);
}

sl_rc sl_mhl_locations_add_if_manifest(struct sl_mhl_locations *locations,
                                       const struct sl_card_item *item, struct sl_err *err)
{
    struct sl_view path = sl_card_item_path(item), parent = parent_folder(path);
    bool is_folder = item->type == SL_CARD_FOLDER;
    struct sl_mhl_location location = { .path_offset = locations->bytes.len,
                                        .path_bytes = (uint32_t)path.len };
    void *at = locations->at;

    SL_TRY(record_path_spelling(locations, path, err));
    if (!item->is_mhl || (is_folder ? !is_ascmhl_folder(path) : !sl_mhl_is_manifest_path(path)))
        return SL_OK;
    location.standalone = !is_folder && !is_ascmhl_folder(parent);
    if (!is_folder && !location.standalone)
        parent = parent_folder(parent);
    /* The root folder is a prefix of the path, so both have the same offset. */
    location.root_offset = locations->bytes.len;
    location.root_bytes = (uint32_t)parent.len;
    if (path.len > locations->bytes.limit - locations->bytes.len)
        return sl_fail(err, SL_E_USAGE,
                       _("this folder has too many checksum manifests (MHL) to check at once"));
    SL_TRY(sl_buf_put(&locations->bytes, path, err));
    SL_TRY(sl_array_grow(&at, locations->count, &locations->capacity, sizeof *locations->at, err));
    locations->at = at;
    locations->at[locations->count++] = location;
    locations->sorted = false;
    return SL_OK;
}

sl_rc sl_mhl_locations_scan_card(struct sl_card *card, struct sl_mhl_locations *ret,
                                 struct sl_card_totals *totals, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    sl_card_walk_skip_denied(walk);
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            break;
        SL_TRY(sl_mhl_locations_add_if_manifest(ret, &item, err));
    }
    sl_card_walk_get_summary(walk, NULL, totals);
    return SL_OK;
}

static int compare_bytes(struct sl_view a, struct sl_view b)
{
    size_t min_len = a.len < b.len ? a.len : b.len;
    int diff = min_len > 0 ? memcmp(a.at, b.at, min_len) : 0;

    return diff != 0 ? diff : (a.len > b.len) - (a.len < b.len);
}

static struct sl_view location_root(const struct sl_mhl_locations *locations,
                                    const struct sl_mhl_location *location)
{
    return (struct sl_view){ locations->bytes.at + location->root_offset, location->root_bytes };
}

struct sl_view sl_mhl_location_path(const struct sl_mhl_locations *locations,
                                    const struct sl_mhl_location *location)
{
    return (struct sl_view){ locations->bytes.at + location->path_offset, location->path_bytes };
}

static int compare_root_then_path(const void *a, const void *b, void *locations)
{
    int diff = compare_bytes(location_root(locations, a), location_root(locations, b));

    return diff != 0 ? diff
                     : compare_bytes(sl_mhl_location_path(locations, a),
                                     sl_mhl_location_path(locations, b));
}

void sl_mhl_locations_sort(struct sl_mhl_locations *locations)
{
    if (!locations->sorted && locations->count > 0)
        qsort_r(locations->at, locations->count, sizeof *locations->at, compare_root_then_path,
                locations);
    locations->sorted = true;
}

sl_rc sl_mhl_is_spelling_unique(struct sl_mhl_locations *locations, struct sl_view path, bool *ret,
                                struct sl_err *err)
{
    struct path_hashes hashes;

    *ret = memchr(path.at, '\\', path.len) == NULL;
    if (!*ret || locations->names.offsets.count == 0)
        return SL_OK;
    SL_TRY(hash_path_spellings(path, &hashes, err));
    *ret = !get_spelling_group(locations, &hashes).has_others;
    return sl_pager_status(locations->pager, err);
}

size_t sl_mhl_locations_in_folder(const struct sl_mhl_locations *locations, struct sl_view root,
                                  const struct sl_mhl_location **ret)
{
    size_t low = 0, high = locations->count, count = 0;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (compare_bytes(location_root(locations, &locations->at[middle]), root) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    while (low + count < locations->count &&
           compare_bytes(location_root(locations, &locations->at[low + count]), root) == 0)
        count++;
    *ret = locations->at + low;
    return count;
}

const char *sl_mhl_finding_text(enum sl_mhl_finding finding)
{
    switch (finding) {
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
    case SL_MHL_CHAIN_DUPLICATE: return _("the index of checksum manifests lists a manifest twice");
    case SL_MHL_CHAIN_SHORT:
        return _("an earlier checksum manifest was removed from the index, or replaced");
    case SL_MHL_MANIFEST_MISSING: return _("the checksum manifest is missing");
    case SL_MHL_MANIFEST_CHANGED:
        return _("the checksum manifest was changed after it was written");
    case SL_MHL_MANIFEST_UNCHAINED:
        return _("this manifest is not listed in the chain file (index of manifests)");
    case SL_MHL_MANIFEST_BROKEN: return _("the checksum manifest cannot be read");
    case SL_MHL_PATH_UNSAFE: return _("the checksum manifest lists a path outside its folder");
    case SL_MHL_FINDING_COUNT: break;
    }
    return "?";
}

const char *sl_mhl_finding_name(enum sl_mhl_finding finding)
{
    static const char *const names[SL_MHL_FINDING_COUNT] = {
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
        [SL_MHL_CHAIN_DUPLICATE] = "chain-twice",
        [SL_MHL_CHAIN_SHORT] = "chain-short",
        [SL_MHL_MANIFEST_MISSING] = "manifest-missing",
        [SL_MHL_MANIFEST_CHANGED] = "manifest-changed",
        [SL_MHL_MANIFEST_UNCHAINED] = "manifest-unchained",
        [SL_MHL_MANIFEST_BROKEN] = "manifest-broken",
        [SL_MHL_PATH_UNSAFE] = "path-unsafe",
    };

    return names[finding];
}

bool sl_mhl_finding_is_about_file(enum sl_mhl_finding finding)
{
    return finding <= SL_MHL_FOLDER_ALTERED;
}
