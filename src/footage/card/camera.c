/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Analyses the names on a card: counts clips per manufacturer, tracks clip numbers per reel, and
 * finds names that other systems cannot store. All tables are bounded, so memory does not grow with
 * the card. camera_remarks.c composes the remarks.
 */
#include "card/camera.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_internal.h"
#include "card/clip_kind.h"
#include "card/notices.h"
#include "card/proxy_pairs.h"

#define PROBES_MAX 256u /* Only names that were crafted to collide need this many probes. */

/* ---- names that other systems cannot store ---- */

/* Returns whether an XML checksum manifest (ASC MHL) cannot contain this name. See XML 1.0, section
 * 2.2. */
static bool is_invalid_in_xml(struct sl_view name)
{
    for (size_t i = 0, len = 0; i < name.len; i += len) {
        uint32_t point = sl_utf8_decode_char((struct sl_view){ name.at + i, name.len - i }, &len);
        if (len == 0 || point == 0xfffe || point == 0xffff ||
            (point < 0x20 && point != '\t' && point != '\n' && point != '\r'))
            return true;
    }
    return false;
}

static bool is_windows_device_name(struct sl_view name)
{
    static const char *const devices[] = { "CON", "PRN", "AUX", "NUL" };
    const uint8_t *dot = memchr(name.at, '.', name.len);
    size_t stem = dot != NULL ? (size_t)(dot - name.at) : name.len;
    char text[5] = "";

    if (stem != 3 && stem != 4)
        return false;
    for (size_t i = 0; i < stem; i++)
        text[i] = (char)sl_camera_ascii_to_upper(name.at[i]);
    for (size_t i = 0; i < sizeof devices / sizeof *devices; i++)
        if (strcmp(text, devices[i]) == 0)
            return true;
    return stem == 4 && text[3] >= '1' && text[3] <= '9' &&
           (memcmp(text, "COM", 3) == 0 || memcmp(text, "LPT", 3) == 0);
}

/* The rules are from Microsoft's "Naming Files, Paths, and Namespaces". */
static bool is_invalid_on_windows(struct sl_view name)
{
    uint8_t last = name.at[name.len - 1];

    if (last == '.' || last == ' ' || is_windows_device_name(name))
        return true;
    for (size_t i = 0; i < name.len; i++)
        if (name.at[i] < 0x20 || strchr("<>:\"\\|?*", name.at[i]) != NULL)
            return true;
    return false;
}

static bool grow_name_table(struct sl_camera_scan *scan)
{
    size_t capacity = scan->names_capacity == 0 ? 1024 : 2 * scan->names_capacity;
    uint64_t *table = calloc(capacity, sizeof *table);

    if (table == NULL)
        return false;
    for (size_t i = 0; i < scan->names_capacity; i++) {
        size_t at = (size_t)scan->name_hashes[i] & (capacity - 1);
        if (scan->name_hashes[i] == 0)
            continue;
        while (table[at] != 0)
            at = (at + 1) & (capacity - 1);
        table[at] = scan->name_hashes[i];
    }
    free(scan->name_hashes);
    scan->name_hashes = table;
    scan->names_capacity = capacity;
    return true;
}

/* Without a UTF-8 locale, only the case of an ASCII path can be folded. */
static bool can_fold_case(const struct sl_camera_scan *scan, struct sl_view path)
{
    for (size_t i = 0; scan->locale == (locale_t)0 && i < path.len; i++)
        if (path.at[i] >= 0x80)
            return false;
    return true;
}

/* Counts the path if it differs from an earlier one only in case: a case-insensitive file system
 * can store just one of the two. Half of the hash table stays empty, so that lookups are fast. */
static void count_case_collision(struct sl_camera_scan *scan, struct sl_view path)
{
    bool full = 2 * scan->names_count >= scan->names_capacity &&
                (scan->names_count == SL_CAMERA_NAMES_MAX || !grow_name_table(scan));

    if (full || !can_fold_case(scan, path)) {
        scan->names_unchecked++;
        return;
    }
    uint64_t hash = sl_camera_hash_folded_path(path, scan->locale);
    /* The value 0 marks an empty slot in the hash table, so it cannot be a hash. */
    hash += hash == 0;
    size_t at = (size_t)hash & (scan->names_capacity - 1);
    for (unsigned i = 0; scan->name_hashes[at] != 0 && scan->name_hashes[at] != hash; i++) {
        if (i == PROBES_MAX) {
            scan->names_unchecked++;
            return;
        }
        at = (at + 1) & (scan->names_capacity - 1);
    }
    scan->case_collisions += scan->name_hashes[at] == hash;
    scan->names_count += scan->name_hashes[at] == 0;
    scan->name_hashes[at] = hash;
}

/* ---- tracking which clip numbers each reel has ---- */

static void set_bit(uint64_t *bits, uint32_t at)
{
    bits[at / 64] |= UINT64_C(1) << at % 64;
}

static struct series *find_or_add_clip_series(struct sl_camera_scan *scan, size_t vendor_index,
                                              struct sl_view folder,
                                              const struct sl_camera_match *match)
{
    uint64_t folder_hash = sl_camera_vendors[vendor_index].numbers_per_folder
                               ? sl_camera_hash_folded_path(folder, scan->locale)
                               : 0;

    /* The newest series is the most likely to match. */
    for (size_t i = scan->series_count; i > 0; i--) {
        struct series *s = scan->series[i - 1];
        if (s->vendor_index == vendor_index && s->folder_hash == folder_hash &&
            s->letter[0] == match->letter[0] && s->reel_bytes == match->reel_bytes &&
            memcmp(s->reel, match->reel, match->reel_bytes) == 0)
            return s;
    }
    struct series *s = scan->series_count < SL_CAMERA_SERIES_MAX ? calloc(1, sizeof *s) : NULL;
    if (s == NULL) {
        scan->series_overflow = true;
        return NULL;
    }
    s->vendor_index = vendor_index;
    s->folder_hash = folder_hash;
    s->reel_bytes = match->reel_bytes;
    memcpy(s->reel, match->reel, sizeof s->reel);
    s->letter[0] = match->letter[0];
    s->digits = match->digits;
    scan->series[scan->series_count++] = s;
    return s;
}

static void record_clip(struct sl_camera_scan *scan, size_t vendor_index,
                        const struct sl_card_item *item, struct sl_view folder,
                        const struct sl_camera_match *match)
{
    if (item->stamp.mtime_s > scan->newest_s)
        scan->newest_s = item->stamp.mtime_s;
    struct series *s = match->digits > 0 && match->number < SL_CAMERA_NUMBER_LIMIT
                           ? find_or_add_clip_series(scan, vendor_index, folder, match)
                           : NULL;
    if (s == NULL) {
        scan->untracked_clips[vendor_index]++;
        return;
    }
    set_bit(s->clip_bits, match->number);
    set_bit(s->used_bits, match->number);
}

/* A walk lists the frames of a sequence one after another. */
static bool starts_sequence(struct sl_camera_scan *scan, const char *path)
{
    struct sl_view stem = { (const uint8_t *)path, (size_t)(strrchr(path, '.') - path) };
    const uint64_t previous = scan->sequence_hash;

    while (stem.len > 0 && stem.at[stem.len - 1] >= '0' && stem.at[stem.len - 1] <= '9')
        stem.len--;
    scan->sequence_hash = sl_camera_hash_folded_path(stem, scan->locale) | 1;
    return scan->sequence_hash != previous;
}

static void record_if_clip_by_kind(struct sl_camera_scan *scan, const struct sl_card_item *item)
{
    const enum sl_clip_kind kind = sl_clip_kind_of(item->path);
    struct sl_camera_match unused;

    if (kind == SL_CLIP_KIND_NONE || item->type != SL_CARD_FILE || item->is_os_file ||
        sl_notices_is_in_trash(item->path) || sl_proxy_pairs_is_proxy(item->path))
        return;
    /* A P2 camera writes each sound channel as an MXF file. */
    if (kind == SL_CLIP_KIND_SOUND ||
        sl_camera_match_pattern("CONTENTS/AUDIO/*", sl_card_item_path(item), false, &unused) ||
        (kind == SL_CLIP_KIND_FRAME && starts_sequence(scan, item->path)))
        scan->other_sounds_and_sequences++;
    else if (kind == SL_CLIP_KIND_VIDEO)
        scan->other_videos++;
}

static bool match_any_pattern(const char *const *patterns, size_t count, struct sl_view path,
                              bool folder, struct sl_camera_match *ret)
{
    for (size_t i = 0; i < count && patterns[i] != NULL; i++)
        if (sl_camera_match_pattern(patterns[i], path, folder, ret))
            return true;
    return false;
}
#define MATCH(list) match_any_pattern(list, sizeof(list) / sizeof *(list), path, folder, &match)

/* Records the item if it matches the patterns of this manufacturer. Returns true if no other
 * manufacturer needs to be tried. */
static bool record_if_vendor_matches(struct sl_camera_scan *scan, size_t vendor_index,
                                     const struct sl_card_item *item, struct sl_view path,
                                     struct sl_view parent)
{
    const struct sl_camera_vendor *vendor = &sl_camera_vendors[vendor_index];
    bool folder = item->type == SL_CARD_FOLDER;
    struct sl_camera_match match = { 0 };

    if (MATCH(vendor->clip)) {
        record_clip(scan, vendor_index, item, parent, &match);
        return true;
    }
    if (folder) {
        scan->has_marker[vendor_index] |= MATCH(vendor->markers);
        return false; /* Several manufacturers may use the same folder name. */
    }
    bool is_sidecar = MATCH(vendor->sidecar);
    if (!is_sidecar && !MATCH(vendor->other_files))
        return false;
    record_if_clip_by_kind(scan, item); /* "DJI_0001.*" also matches a clip outside its folder. */
    scan->untracked_sidecars[vendor_index] += is_sidecar && match.digits == 0;
    struct series *s = match.digits > 0 && match.number < SL_CAMERA_NUMBER_LIMIT
                           ? find_or_add_clip_series(scan, vendor_index, parent, &match)
                           : NULL;
    if (s != NULL)
        set_bit(is_sidecar ? s->sidecar_bits : s->used_bits, match.number);
    return true;
}

void sl_camera_scan_add_item(void *ctx, const struct sl_card_item *item)
{
    struct sl_camera_scan *scan = ctx;
    struct sl_view path = sl_card_item_path(item);
    const uint8_t *slash = memrchr(path.at, '/', path.len);
    size_t from = slash != NULL ? (size_t)(slash - path.at) + 1 : 0;
    struct sl_view name = { path.at + from, path.len - from };

    if (name.len == 0 || (name.len == 1 && name.at[0] == '.'))
        return;
    scan->bad_xml_names += is_invalid_in_xml(name);
    scan->bad_windows_names += is_invalid_on_windows(name);
    count_case_collision(scan, path);
    /* On exFAT, macOS stores the metadata of C0001.MP4 in "._C0001.MP4", which is not a clip. */
    if (sl_card_type_is_skipped(item->type) || (name.len > 1 && memcmp(name.at, "._", 2) == 0))
        return;
    if (item->type == SL_CARD_FILE)
        sl_clip_parts_add_file(&scan->parts, path);
    for (size_t vendor_index = 0; vendor_index < sl_camera_vendor_count; vendor_index++)
        if (record_if_vendor_matches(scan, vendor_index, item, path,
                                     (struct sl_view){ path.at, from }))
            return;
    record_if_clip_by_kind(scan, item);
}

bool sl_camera_is_known_name(const struct sl_card_item *item)
{
    struct sl_view path = sl_card_item_path(item);
    bool folder = item->type == SL_CARD_FOLDER, known = false;
    struct sl_camera_match match = { 0 };

    for (size_t vendor_index = 0; vendor_index < sl_camera_vendor_count && !known; vendor_index++) {
        const struct sl_camera_vendor *vendor = &sl_camera_vendors[vendor_index];
        known = MATCH(vendor->clip) || MATCH(vendor->markers) || MATCH(vendor->other_files) ||
                MATCH(vendor->sidecar);
    }
    return known;
}

sl_rc sl_camera_scan_new(struct sl_camera_scan **ret, struct sl_err *err)
{
    struct sl_camera_scan *scan = calloc(1, sizeof *scan);

    if (scan == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for listing the card"));
    scan->locale = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    *ret = scan;
    return SL_OK;
}

void sl_camera_scan_free(struct sl_camera_scan *scan)
{
    if (scan == NULL)
        return;
    for (size_t i = 0; i < scan->series_count; i++)
        free(scan->series[i]);
    sl_clip_parts_clear(&scan->parts);
    free(scan->name_hashes);
    if (scan->locale != (locale_t)0)
        freelocale(scan->locale);
    sl_wipe(scan, sizeof *scan); /* The struct contains reel and clip numbers from the card. */
    free(scan);
}
