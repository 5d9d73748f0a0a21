/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the media in MLT XML, the project format of Kdenlive and Shotcut. A <producer> or <chain>
 * is a source, and the entries of playlists refer to it. One playlist is the bin, which lists all
 * imported media; the others are tracks.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cut/xml_tree.h"

/* Maps a "kdenlive:id" to the path of the original file. Kdenlive copies a <producer> to change its
 * speed, and the copy may have only the proxy clip's path and this id. */
struct originals {
    struct original {
        const char *id;
        struct sl_view path;
    } * at; /* sorted by id */
    size_t count, capacity;
};

static struct sl_view get_property(const struct cut_tree *t, uint32_t e, const char *name)
{
    return sl_cut_first_nonempty(
        sl_cut_xml_text(t, sl_cut_xml_child_with_attribute(t, e, "name", name)),
        sl_cut_xml_attribute(t, e, name));
}

static int compare_originals_by_id(const void *a, const void *b)
{
    return strcmp(((const struct original *)a)->id, ((const struct original *)b)->id);
}

static struct original get_kdenlive_original(const struct cut_tree *t, uint32_t e)
{
    const bool no_proxy = sl_view_is(get_property(t, e, "kdenlive:proxy"), "-");

    return (struct original){ (const char *)get_property(t, e, "kdenlive:id").at,
                              no_proxy ? sl_view_of("")
                                       : get_property(t, e, "kdenlive:originalurl") };
}

static sl_rc index_original_paths(const struct cut_tree *t, struct originals *all,
                                  struct sl_err *err)
{
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        const struct original entry = get_kdenlive_original(t, e);
        if (entry.id[0] == '\0' || entry.path.len == 0)
            continue;
        SL_TRY(sl_array_grow((void **)&all->at, all->count, &all->capacity, sizeof entry, err));
        all->at[all->count++] = entry;
    }
    if (all->count > 0)
        qsort(all->at, all->count, sizeof *all->at, compare_originals_by_id);
    return SL_OK;
}

static struct sl_view find_kdenlive_original(const struct cut_tree *t, const struct originals *all,
                                             uint32_t e)
{
    const struct original own = get_kdenlive_original(t, e), *found = NULL;

    if (own.path.len == 0 && all->count > 0)
        found = bsearch(&own, all->at, all->count, sizeof own, compare_originals_by_id);
    return found != NULL ? found->path : own.path;
}

static bool is_mlt_generator_service(struct sl_view service)
{
    return sl_cut_starts_with_nocase(service, "frei0r.") ||
           sl_cut_is_one_of_nocase(
               service, "color|colour|kdenlivetitle|qtext|pango|noise|tone|count|blipflash|"
                        "blank|glaxnimate|qml|webvfx|tractor");
}

/* Returns the file that a <producer> plays, without a speed ("2.0:a.mov") or options
 * ("a.png?begin=1"). */
static struct sl_view resource_file_path(struct sl_view resource, struct sl_view service)
{
    struct sl_view rest = resource;
    const struct sl_view prefix = sl_view_until(&rest, ':');
    const bool speed =
        sl_cut_count_leading_digits(prefix) > 0 || sl_cut_starts_with_nocase(prefix, "-");

    if (rest.len > 0 && is_mlt_generator_service(prefix))
        return sl_view_of("");
    if (rest.len > 0 && ((speed && sl_cut_is_one_of_nocase(service, "timewarp")) ||
                         sl_cut_is_one_of_nocase(prefix, "avformat|plain")))
        resource = rest;
    rest = resource;
    const struct sl_view file = sl_view_until(&rest, '?');
    return sl_cut_has_media_extension(file) ? file : resource;
}

/* MLT copies the tags of a file and of its streams: "meta.attr.2.stream.timecode.markup". */
static struct sl_cut_time find_timecode_tag(const struct cut_tree *t, uint32_t e)
{
    for (uint32_t child = e + 1; child < t->elements[e].end; child = t->elements[child].end)
        if (sl_cut_contains(sl_cut_xml_attribute(t, child, "name"), ".timecode.markup"))
            return sl_cut_parse_timecode(sl_cut_xml_text(t, child));
    return (struct sl_cut_time){ 0 };
}

static sl_rc report_media_of_mlt_producer(const struct cut_parser *p, const struct cut_tree *t,
                                          const struct originals *originals, uint32_t e,
                                          struct sl_err *err)
{
    const struct sl_view service = get_property(t, e, "mlt_service"),
                         root = sl_cut_xml_attribute(t, CUT_ROOT, "root");
    /* When Shotcut uses a proxy clip, this property has the path of the original. */
    struct sl_view path = get_property(t, e, "shotcut:resource");
    char joined[2 * CUT_VALUE_MAX + 2];

    path = sl_cut_first_nonempty(path, find_kdenlive_original(t, originals, e));
    path = sl_cut_first_nonempty(path, get_property(t, e, "warp_resource"));
    path = resource_file_path(sl_cut_first_nonempty(path, get_property(t, e, "resource")), service);
    /* Skip generated clips such as titles, unless they name a media file: then they are
     * placeholders for a clip that the editing program could not find. */
    if (path.len == 0 || (!sl_cut_has_media_extension(path) &&
                          (is_mlt_generator_service(service) || strchr("<#", path.at[0]) != NULL ||
                           sl_view_is(path, "black"))))
        return SL_OK;
    if (root.len > 0 && strchr("/\\", path.at[0]) == NULL && !sl_cut_contains(path, ":/") &&
        !sl_cut_contains(path, ":\\")) {
        (void)snprintf(joined, sizeof joined, "%.*s%s%.*s", (int)root.len, (const char *)root.at,
                       root.at[root.len - 1] == '/' ? "" : "/", (int)path.len,
                       (const char *)path.at);
        path = sl_view_of(joined);
    }
    const struct cut_reference ref = {
        .path = path,
        .name = sl_cut_first_nonempty(get_property(t, e, "kdenlive:clipname"),
                                      get_property(t, e, "shotcut:caption")),
        .is_audio = sl_view_is(get_property(t, e, "video_index"), "-1"),
        .time = find_timecode_tag(t, e),
    };
    return sl_cut_report_media(p, ref, err);
}

static bool is_project_bin(const struct cut_tree *t, uint32_t e)
{
    return sl_cut_is_one_of_nocase(sl_cut_xml_attribute(t, e, "id"), "main_bin|main bin");
}

/* An id may be defined more than once. The `visited` flag of the returned element applies to all
 * its definitions. */
static uint32_t find_mlt_producer_by_id(const struct cut_tree *t, struct sl_view id)
{
    const uint32_t chain = sl_cut_xml_find_by_id(t, "chain", id);

    return chain != 0 ? chain : sl_cut_xml_find_by_id(t, "producer", id);
}

static sl_rc report_mlt_media_in_timeline(const struct cut_parser *p, struct cut_tree *t,
                                          const struct originals *originals, struct sl_err *err)
{
    bool has_timeline = false;

    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!sl_cut_xml_has_name(t, e, "entry|track") || is_project_bin(t, t->elements[e].parent))
            continue;
        has_timeline = true;
        (void)sl_cut_xml_mark_if_unvisited(
            t, find_mlt_producer_by_id(t, sl_cut_xml_attribute(t, e, "producer")));
    }
    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        if (!sl_cut_xml_has_name(t, e, "producer|chain"))
            continue;
        const uint32_t parent = t->elements[e].parent,
                       marked = find_mlt_producer_by_id(t, sl_cut_xml_attribute(t, e, "id"));
        const bool in_track = parent != CUT_ROOT && !is_project_bin(t, parent);
        if (!has_timeline || in_track || (marked != 0 && t->elements[marked].visited))
            SL_TRY(report_media_of_mlt_producer(p, t, originals, e, err));
    }
    return SL_OK;
}

static sl_rc report_mlt_media(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err)
{
    struct originals originals = { 0 };
    sl_rc rc = index_original_paths(t, &originals, err);

    if (rc == SL_OK)
        rc = report_mlt_media_in_timeline(p, t, &originals, err);
    free(originals.at);
    return rc;
}

static const char *const ATTRIBUTES[] = { "id",       "name",        "producer", "root",
                                          "resource", "mlt_service", NULL };

const struct cut_xml_format cut_mlt = {
    .name = "mlt",
    .root = "mlt",
    .ignored = "filter|transition|link|blank|kdenlivedoc",
    .attributes = ATTRIBUTES,
    .report = report_mlt_media,
};
