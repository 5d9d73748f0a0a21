/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * FCPXML of Final Cut Pro X. Clips in a timeline refer to resources: an <asset> is a file, and a
 * <media> is a compound or multicam clip with more references. Every angle of a multicam clip
 * counts, because the editing program asks for all of them.
 */
#include <stdlib.h>

#include "cut/xml_tree.h"

static sl_rc report_asset(const struct cut_parser *p, const struct cut_tree *t, uint32_t asset,
                          struct sl_err *err)
{
    const uint32_t original = cut_child_with(t, asset, "kind", "original-media");
    const uint32_t file = original != 0 ? original : cut_child(t, asset, "media-rep");
    const uint32_t reel =
        cut_child_with(t, cut_child(t, asset, "metadata"), "key", "com.apple.proapps.studio.reel");
    const struct cut_reference ref = {
        .path = cut_first_of(cut_attribute(t, file, "src"), cut_attribute(t, asset, "src")),
        .name = cut_attribute(t, asset, "name"),
        .reel = cut_attribute(t, reel, "value"),
        .is_url = true,
        .sound = sl_view_is(cut_attribute(t, asset, "hasAudio"), "1") &&
                 !sl_view_is(cut_attribute(t, asset, "hasVideo"), "1"),
    };

    return cut_report(p, ref, err);
}

/* `pending` holds `count` timelines, and has space for every element. */
static sl_rc follow_references(const struct cut_parser *p, struct cut_tree *t, uint32_t *pending,
                               size_t count, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++) {
        for (uint32_t e = pending[i]; e < t->elements[pending[i]].end; e++) {
            if (!cut_element_is(t, e, "asset-clip|ref-clip|mc-clip|clip|video|audio"))
                continue;
            const struct sl_view id = cut_attribute(t, e, "ref");
            const uint32_t asset = cut_find_id(t, "asset", id), media = cut_find_id(t, "media", id);
            const struct cut_reference undefined = { .name = cut_first_of(
                                                         cut_attribute(t, e, "name"), id),
                                                     .sound = cut_element_is(t, e, "audio") };
            if (cut_visit(t, asset))
                SL_TRY(report_asset(p, t, asset, err));
            if (cut_visit(t, media))
                pending[count++] = media;
            if (id.len > 0 && asset == 0 && media == 0 && cut_find_id(t, "effect", id) == 0)
                SL_TRY(cut_report(p, undefined, err));
        }
    }
    return SL_OK;
}

static sl_rc report_all_assets(const struct cut_parser *p, const struct cut_tree *t,
                               struct sl_err *err)
{
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!cut_element_is(t, e, "asset|media-rep"))
            continue;
        SL_TRY(report_asset(p, t, e, err));
        e = t->elements[e].end - 1;
    }
    return SL_OK;
}

static sl_rc report_fcpxml(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err)
{
    uint32_t *pending = calloc(t->count, sizeof *pending);
    size_t count = 0;

    if (pending == NULL)
        return sl_fail_memory(err);
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (cut_element_is(t, e, "sequence|spine"))
            pending[count++] = e;
        if (cut_element_is(t, e, "sequence|spine|resources|clip|sync-clip"))
            e = t->elements[e].end - 1;
    }
    sl_rc rc =
        count > 0 ? follow_references(p, t, pending, count, err) : report_all_assets(p, t, err);
    free(pending);
    return rc;
}

static const char *const ATTRIBUTES[] = { "id",  "ref",   "name",     "src",      "kind",
                                          "key", "value", "hasAudio", "hasVideo", NULL };

const struct cut_xml_format cut_fcpxml = {
    .name = "fcpxml",
    .root = "fcpxml",
    .ignored = "bookmark|param|data|filter-video|filter-audio|text|text-style-def|timeMap",
    .attributes = ATTRIBUTES,
    .report = report_fcpxml,
};
