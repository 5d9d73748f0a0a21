/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the media in FCPXML, the format of Final Cut Pro X. Clips in a timeline refer to resources:
 * an <asset> is a file, and a <media> is a compound or multicam clip with more references. Every
 * angle of a multicam clip counts as used, because the editing program asks for all of them.
 */
#include <stdlib.h>

#include "cut/xml_tree.h"

/* Parses "3600s" or "86486400/24000s". */
static struct sl_cut_time parse_rational_time(struct sl_view text)
{
    struct sl_view rest = sl_view_until(&text, 's');
    const uint64_t ticks = sl_view_number(sl_view_until(&rest, '/'));

    return sl_cut_time_from_fraction(ticks != UINT64_MAX ? (double)ticks : 0,
                                     rest.len > 0 ? (double)sl_view_number(rest) : 1);
}

static sl_rc report_media_of_asset(const struct cut_parser *p, const struct cut_tree *t,
                                   uint32_t asset, struct sl_err *err)
{
    const uint32_t original = sl_cut_xml_child_with_attribute(t, asset, "kind", "original-media");
    const uint32_t file = original != 0 ? original : sl_cut_xml_child(t, asset, "media-rep");
    const uint32_t reel = sl_cut_xml_child_with_attribute(t, sl_cut_xml_child(t, asset, "metadata"),
                                                          "key", "com.apple.proapps.studio.reel");
    const struct cut_reference ref = {
        .path = sl_cut_first_nonempty(sl_cut_xml_attribute(t, file, "src"),
                                      sl_cut_xml_attribute(t, asset, "src")),
        .name = sl_cut_xml_attribute(t, asset, "name"),
        .reel = sl_cut_xml_attribute(t, reel, "value"),
        .time = parse_rational_time(sl_cut_xml_attribute(t, asset, "start")),
        .is_url = true,
        .is_audio = sl_view_is(sl_cut_xml_attribute(t, asset, "hasAudio"), "1") &&
                    !sl_view_is(sl_cut_xml_attribute(t, asset, "hasVideo"), "1"),
    };

    return sl_cut_report_media(p, ref, err);
}

/* `pending` is a work queue. It starts with `count` timelines, and has space for every element of
 * the tree. */
static sl_rc report_referenced_assets(const struct cut_parser *p, struct cut_tree *t,
                                      uint32_t *pending, size_t count, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        for (uint32_t e = pending[i]; e < t->elements[pending[i]].end; e++) {
            if (!sl_cut_xml_has_name(t, e, "asset-clip|ref-clip|mc-clip|clip|video|audio"))
                continue;
            const struct sl_view id = sl_cut_xml_attribute(t, e, "ref");
            const uint32_t asset = sl_cut_xml_find_by_id(t, "asset", id),
                           media = sl_cut_xml_find_by_id(t, "media", id);
            const struct cut_reference undefined = {
                .name = sl_cut_first_nonempty(sl_cut_xml_attribute(t, e, "name"), id),
                .is_audio = sl_cut_xml_has_name(t, e, "audio")
            };
            if (sl_cut_xml_mark_if_unvisited(t, asset))
                SL_TRY(report_media_of_asset(p, t, asset, err));
            if (sl_cut_xml_mark_if_unvisited(t, media))
                pending[count++] = media;
            if (id.len > 0 && asset == 0 && media == 0 &&
                sl_cut_xml_find_by_id(t, "effect", id) == 0)
                SL_TRY(sl_cut_report_media(p, undefined, err));
        }
    }
    return SL_OK;
}

static sl_rc report_all_assets(const struct cut_parser *p, const struct cut_tree *t,
                               struct sl_err *err)
{
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!sl_cut_xml_has_name(t, e, "asset|media-rep"))
            continue;
        SL_TRY(report_media_of_asset(p, t, e, err));
        e = t->elements[e].end - 1;
    }
    return SL_OK;
}

static sl_rc report_fcpxml_media(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err)
{
    uint32_t *pending = calloc(t->count, sizeof *pending);
    size_t count = 0;

    if (pending == NULL)
        return sl_fail_memory(err);
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (sl_cut_xml_has_name(t, e, "sequence|spine"))
            pending[count++] = e;
        if (sl_cut_xml_has_name(t, e, "sequence|spine|resources|clip|sync-clip"))
            e = t->elements[e].end - 1;
    }
    sl_rc rc = count > 0 ? report_referenced_assets(p, t, pending, count, err)
                         : report_all_assets(p, t, err);
    free(pending);
    return rc;
}

static const char *const ATTRIBUTES[] = { "id",    "ref",      "name",     "src",   "kind", "key",
                                          "value", "hasAudio", "hasVideo", "start", NULL };

const struct cut_xml_format cut_fcpxml = {
    .name = "fcpxml",
    .root = "fcpxml",
    .ignored = "bookmark|param|data|filter-video|filter-audio|text|text-style-def|timeMap",
    .attributes = ATTRIBUTES,
    .report = report_fcpxml_media,
};
