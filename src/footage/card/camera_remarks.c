/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Composes the report on a card's names: the camera type, the number of clips, and remarks. There
 * is one sentence for each kind of remark, not for each clip; it names up to SL_CAMERA_LISTED_MAX
 * clips and counts the rest.
 */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/camera_internal.h"

#define LIST_BYTES 140u

struct text_list {
    char text[LIST_BYTES];  /* for a message: "A004 C003 to C005, A004 C009 and 2 more" */
    char clips[LIST_BYTES]; /* for every language: "A004 C003 .. C005, A004 C009 ..." */
    uint64_t count;
};

/* Text that does not fit completely is dropped. */
SL_PRINTF(2, 3)
static void append_text(char text[LIST_BYTES], const char *fmt, ...)
{
    const size_t used = strlen(text);
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(text + used, LIST_BYTES - used, fmt, ap);
    va_end(ap);
    if (len < 0 || (size_t)len >= LIST_BYTES - used)
        text[used] = '\0';
}

/* Lists only the reel and clip number, because the rest of a name may contain the camera's serial
 * number. */
static void list_clip_range(struct text_list *list, const char *letter, const char *reel,
                            unsigned digits, uint32_t from, uint32_t until)
{
    char first[LIST_BYTES] = "";

    if (list->count++ >= SL_CAMERA_LISTED_MAX)
        return;
    append_text(first, "%s%s%s%s%0*" PRIu32, list->count > 1 ? ", " : "", reel,
                reel[0] != '\0' ? " " : "", letter, (int)digits, from);
    append_text(list->text, "%s", first);
    append_text(list->clips, "%s", first);
    if (until > from) {
        append_text(list->text, _(" to %s%0*" PRIu32), letter, (int)digits, until);
        append_text(list->clips, " .. %s%0*" PRIu32, letter, (int)digits, until);
    }
}

/* Returns the letter to show before a clip number: the one from the file name, or else the
 * manufacturer's usual one. */
static const char *clip_number_prefix(size_t vendor_index, const char *captured)
{
    const char *usual = sl_camera_vendors[vendor_index].letter;

    return captured[0] != '\0' || usual == NULL ? captured : usual;
}

static const char *end_list_with_omitted_count(struct text_list *list)
{
    if (list->count > SL_CAMERA_LISTED_MAX) {
        append_text(list->text, _(" and %" PRIu64 " more"), list->count - SL_CAMERA_LISTED_MAX);
        append_text(list->clips, " ...");
    }
    return list->text;
}

SL_PRINTF(3, 4)
static void add_remark(struct sl_camera_report *report, const struct sl_tag *tag, const char *fmt,
                       ...)
{
    va_list ap;

    if (report->remark_count == SL_CAMERA_REMARKS_MAX)
        return; /* This is only a guard: there are fewer kinds of remark than the limit. */
    report->remark_meanings[report->remark_count] = sl_meaning_of(tag);
    va_start(ap, fmt);
    (void)vsnprintf(report->remarks[report->remark_count++], sizeof report->remarks[0], fmt, ap);
    va_end(ap);
}

static bool is_bit_set(const uint64_t *bits, uint32_t at)
{
    return (bits[at / 64] >> at % 64 & 1) != 0;
}

/* ---- deciding the card's camera manufacturer and reel name ---- */

static uint64_t count_vendor_clips(const struct sl_camera_scan *scan, size_t vendor_index)
{
    uint64_t count = scan->untracked_clips[vendor_index];

    for (size_t i = 0; i < scan->series_count; i++)
        for (size_t w = 0; scan->series[i]->vendor_index == vendor_index && w < SERIES_BITMAP_LEN;
             w++)
            count += (uint64_t)__builtin_popcountll(scan->series[i]->clip_bits[w]);
    return count;
}

static void report_mixed_vendors(const struct sl_camera_scan *scan, struct sl_camera_report *report)
{
    struct text_list list = { 0 };

    for (size_t vendor_index = 0; vendor_index < sl_camera_vendor_count; vendor_index++)
        if (count_vendor_clips(scan, vendor_index) > 0 && list.count++ < SL_CAMERA_LISTED_MAX)
            append_text(list.text, "%s%s", list.count > 1 ? ", " : "",
                        sl_camera_vendors[vendor_index].display_name);
    report->id = "mixed";
    (void)snprintf(report->display_name, sizeof report->display_name, "%s",
                   end_list_with_omitted_count(&list));
}

/* Clips identify the manufacturer better than folders do: a Sony card has an empty AVCHD folder
 * next to M4ROOT. */
static void report_vendor(const struct sl_camera_scan *scan, struct sl_camera_report *report)
{
    size_t with_clips = 0, first = sl_camera_vendor_count, marked = sl_camera_vendor_count;

    for (size_t vendor_index = sl_camera_vendor_count; vendor_index-- > 0;) {
        uint64_t clips = count_vendor_clips(scan, vendor_index);
        report->clips += clips;
        with_clips += clips > 0;
        first = clips > 0 ? vendor_index : first;
        marked = scan->has_marker[vendor_index] ? vendor_index : marked;
    }
    if (with_clips > 1) {
        report_mixed_vendors(scan, report);
        return;
    }
    first = with_clips == 1 ? first : marked;
    report->id = first < sl_camera_vendor_count ? sl_camera_vendors[first].id : "unknown";
    (void)snprintf(report->display_name, sizeof report->display_name, "%s",
                   first < sl_camera_vendor_count ? sl_camera_vendors[first].display_name
                                                  : _("unknown"));
}

static bool has_clips(const struct series *s)
{
    for (size_t w = 0; w < SERIES_BITMAP_LEN; w++)
        if (s->clip_bits[w] != 0)
            return true;
    return false;
}

/* Reports the reel name if all clips share one, because people name a roll after it. A name that
 * begins with a digit is ignored: it is a date or a folder number. */
static void report_reel_name(const struct sl_camera_scan *scan, struct sl_camera_report *report)
{
    const struct series *first = NULL;

    for (size_t vendor_index = 0; vendor_index < sl_camera_vendor_count; vendor_index++)
        if (scan->untracked_clips[vendor_index] > 0)
            return;
    for (size_t i = 0; i < scan->series_count; i++) {
        const struct series *s = scan->series[i];
        if (!has_clips(s))
            continue;
        if (first != NULL && strcmp(first->reel, s->reel) != 0)
            return;
        first = s;
    }
    if (first != NULL && (first->reel[0] < '0' || first->reel[0] > '9') && !scan->series_overflow)
        (void)snprintf(report->reel, sizeof report->reel, "%s", first->reel);
}

/* ---- remarks on missing and incomplete clips ---- */

/* After its highest clip number, a camera restarts at 1. A card then has both high and low numbers,
 * and the widest gap between them does not mean that clips are missing. Returns the number before
 * that gap, or SL_CAMERA_NUMBER_LIMIT if the numbers did not wrap around. */
static uint32_t find_number_wraparound(const struct series *s)
{
    uint32_t modulus = 1, first = SL_CAMERA_NUMBER_LIMIT, last = 0, widest = 0,
             before = SL_CAMERA_NUMBER_LIMIT;

    for (unsigned i = 0; i < s->digits && modulus < SL_CAMERA_NUMBER_LIMIT; i++)
        modulus *= 10;
    for (uint32_t n = 0; n < SL_CAMERA_NUMBER_LIMIT; n++) {
        if (!is_bit_set(s->used_bits, n))
            continue;
        if (first == SL_CAMERA_NUMBER_LIMIT)
            first = n;
        else if (n - last > widest) {
            widest = n - last;
            before = last;
        }
        last = n;
    }
    return widest > first + modulus - last ? before : SL_CAMERA_NUMBER_LIMIT;
}

static void list_missing_numbers(const struct series *s, struct text_list *list)
{
    const struct sl_camera_vendor *vendor = &sl_camera_vendors[s->vendor_index];
    const uint32_t wrap_after =
        vendor->report_gaps ? find_number_wraparound(s) : SL_CAMERA_NUMBER_LIMIT;
    uint32_t last = SL_CAMERA_NUMBER_LIMIT; /* This value means that no number was seen yet. */

    for (uint32_t n = 0; vendor->report_gaps && n < SL_CAMERA_NUMBER_LIMIT; n++) {
        if (!is_bit_set(s->used_bits, n))
            continue;
        if (last < n && last + 1 < n && last != wrap_after)
            list_clip_range(list, clip_number_prefix(s->vendor_index, s->letter), s->reel,
                            s->digits, last + 1, n - 1);
        last = n;
    }
}

static void list_clips_without_sidecar(const struct series *s, struct text_list *list)
{
    const struct sl_camera_vendor *vendor = &sl_camera_vendors[s->vendor_index];

    for (uint32_t n = 0; vendor->sidecar[0] != NULL && n < SL_CAMERA_NUMBER_LIMIT; n++)
        if (is_bit_set(s->clip_bits, n) && !is_bit_set(s->sidecar_bits, n))
            list_clip_range(list, clip_number_prefix(s->vendor_index, s->letter), s->reel,
                            s->digits, n, n);
}

static void remark_on_incomplete_split_clips(const struct sl_clip_parts *parts,
                                             struct sl_camera_report *report)
{
    struct text_list list = { 0 };

    for (size_t i = 0; i < parts->count; i++) {
        const struct sl_camera_match *name = &parts->clips[i].name;
        if (sl_clip_parts_are_missing(&parts->clips[i]))
            list_clip_range(&list, name->letter, name->reel, name->digits, name->number,
                            name->number);
    }
    const char *text = end_list_with_omitted_count(&list);
    if (list.count > 0)
        add_remark(
            report, SL_TAG("clip-parts-missing", .clips = list.clips),
            _("some clips are split over several files, and files are missing from: %s; look "
              "for these parts or frames on the previous and next cards"),
            text);
    if (parts->overflow)
        add_remark(report, SL_TAG("clips-not-all-examined"),
                   _("the card has too many clips to check them all for missing parts or frames"));
}

static const char *format_list_over_all_clip_series(const struct sl_camera_scan *scan,
                                                    void (*add)(const struct series *s,
                                                                struct text_list *list),
                                                    struct text_list *list)
{
    for (size_t i = 0; i < scan->series_count; i++)
        add(scan->series[i], list);
    return list->count > 0 ? end_list_with_omitted_count(list) : NULL;
}

static void remark_on_clip_gaps(const struct sl_camera_scan *scan, struct sl_camera_report *report)
{
    struct text_list gaps = { 0 }, no_sidecar = { 0 };

    if (format_list_over_all_clip_series(scan, list_missing_numbers, &gaps) != NULL)
        add_remark(
            report, SL_TAG("clip-numbers-missing", .clips = gaps.clips),
            _("clip numbers are missing: %s; these clips were deleted in the camera, or are on "
              "another card"),
            gaps.text);
    remark_on_incomplete_split_clips(&scan->parts, report);

    /* Clips without a sidecar file are listed by number where possible, and otherwise only
     * counted. */
    if (format_list_over_all_clip_series(scan, list_clips_without_sidecar, &no_sidecar) != NULL)
        add_remark(
            report, SL_TAG("clip-metadata-missing"),
            _("the metadata file (M01.XML) is missing beside these clips: %s; editing programs "
              "may need it"),
            no_sidecar.text);
    for (size_t vendor_index = 0; vendor_index < sl_camera_vendor_count; vendor_index++)
        if (sl_camera_vendors[vendor_index].sidecar_counted &&
            scan->untracked_clips[vendor_index] > scan->untracked_sidecars[vendor_index])
            add_remark(
                report, SL_TAG("clip-metadata-missing"),
                N_("%" PRIu64 " of %" PRIu64
                   " clips has no description file (%s); editing programs may need that file",
                   "%" PRIu64 " of %" PRIu64
                   " clips have no description file (%s); editing programs may need those files",
                   scan->untracked_clips[vendor_index] - scan->untracked_sidecars[vendor_index]),
                scan->untracked_clips[vendor_index] - scan->untracked_sidecars[vendor_index],
                scan->untracked_clips[vendor_index], sl_camera_vendors[vendor_index].sidecar[0]);

    if (scan->series_overflow)
        add_remark(report, SL_TAG("clips-not-all-examined"),
                   _("the card has more than %u reels (series of clips): missing clip numbers were "
                     "looked for only up to that limit"),
                   SL_CAMERA_SERIES_MAX);
}

/* ---- remarks on file names that other systems cannot store ---- */

static void remark_on_unportable_names(const struct sl_camera_scan *scan,
                                       struct sl_camera_report *report)
{
    if (scan->bad_xml_names > 0)
        add_remark(report, SL_TAG("mhl-incomplete"),
                   N_("%" PRIu64 " file name cannot be written in XML: it is kept as it is, but "
                      "checksum manifests (ASC MHL) will not list it",
                      "%" PRIu64
                      " file names cannot be written in XML: they are kept as they are, but "
                      "checksum manifests (ASC MHL) will not list them",
                      scan->bad_xml_names),
                   scan->bad_xml_names);
    if (scan->bad_windows_names > 0)
        add_remark(
            report, SL_TAG("names-need-linux"),
            N_("%" PRIu64
               " file name is not allowed on Windows: restore that file to a Linux or macOS disk",
               "%" PRIu64 " file names are not allowed on Windows: restore those files to a Linux "
               "or macOS disk",
               scan->bad_windows_names),
            scan->bad_windows_names);
    if (scan->case_collisions > 0)
        add_remark(
            report, SL_TAG("names-need-linux"),
            N_("%" PRIu64 " file name differs from another by case only: restore to a disk that "
               "distinguishes upper and lower case (not exFAT, Windows, macOS)",
               "%" PRIu64 " file names differ from others by case only: restore to a disk that "
               "distinguishes upper and lower case (not exFAT, Windows, macOS)",
               scan->case_collisions),
            scan->case_collisions);
    if (scan->names_unchecked > 0)
        add_remark(report, SL_TAG("clips-not-all-examined"),
                   _("%" PRIu64
                     " file names were not compared by case (to find pairs such as A.MOV and "
                     "a.mov): there are too many, or this machine lacks the locale C.UTF-8"),
                   scan->names_unchecked);
}

void sl_camera_make_report(const struct sl_camera_scan *scan, struct sl_camera_report *ret)
{
    struct sl_camera_report report = { .newest_s = scan->newest_s };

    report_vendor(scan, &report);
    report_reel_name(scan, &report);
    remark_on_clip_gaps(scan, &report);
    remark_on_unportable_names(scan, &report);
    report.known_clips = report.clips;
    /* Beside a known camera's clips, other sound files and frames are parts of those clips. */
    report.clips += scan->other_videos + (report.clips == 0 ? scan->other_sounds_and_sequences : 0);
    *ret = report;
}
