/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the XML text of an ASC MHL manifest, one record at a time.
 */
#include "mhl/write.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/paths.h"
#include "mhl/text.h"
#include "mhl/write_internal.h"

#define PIECE_BYTES  (64u << 10)
#define HEADER_BYTES (4u << 20) /* maximum size of the header, including the ignore patterns */

struct sl_mhl_writer {
    struct sl_mhl_writer_args args;
    struct sl_mhl_sink sink;
    struct sl_mhl_folders folders;
    char now[SL_MHL_DATE_TEXT_SIZE];
    struct sl_buf pending, references;
    struct sl_buf path;           /* path of the deepest open folder */
    struct sl_buf omitted_folder; /* a folder whose name XML cannot represent */
    size_t header_bytes;
    bool has_records; /* a record was written: the element <hashes> is open */
    uint64_t omitted_count;
};

static sl_rc put_markup(struct sl_mhl_writer *w, const char *text, struct sl_err *err)
{
    return sl_mhl_put_text(&w->pending, text, err);
}

static sl_rc flush_if_above_threshold(struct sl_mhl_writer *w, size_t threshold, struct sl_err *err)
{
    if (w->pending.len <= threshold)
        return SL_OK;
    SL_TRY(w->sink.put(w->sink.ctx, sl_buf_view(&w->pending), err));
    w->pending.len = 0;
    return SL_OK;
}

/* ---- writing the parts of a record ---- */

static sl_rc put_digests(struct sl_mhl_writer *w, const struct sl_digests *d, const char *indent,
                         const char *action, struct sl_err *err)
{
    for (int k = 0; k < SL_HASH_XXH32; k++) {
        char text[SL_MHL_DIGEST_TEXT_SIZE], line[320];
        const char *name = sl_mhl_hash_name((enum sl_digest_kind)k);
        if ((d->present & SL_HASH_BIT(k)) == 0)
            continue;
        sl_mhl_format_digest((enum sl_digest_kind)k, d->at[k], text);
        (void)snprintf(line, sizeof line, "%s<%s%s%s%s hashdate=\"%s\">%s</%s>\n", indent, name,
                       action[0] != '\0' ? " action=\"" : "", action, action[0] != '\0' ? "\"" : "",
                       w->now, text, name);
        SL_TRY(put_markup(w, line, err));
    }
    return SL_OK;
}

static sl_rc put_folder_hashes(struct sl_mhl_writer *w, const struct sl_mhl_folder_hashes *hashes,
                               struct sl_err *err)
{
    SL_TRY(put_markup(w, "      <content>\n", err));
    SL_TRY(put_digests(w, &hashes->content, "        ", "", err));
    SL_TRY(put_markup(w, "      </content>\n      <structure>\n", err));
    SL_TRY(put_digests(w, &hashes->structure, "        ", "", err));
    return put_markup(w, "      </structure>\n", err);
}

static sl_rc finish_path_element(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                                 struct sl_err *err)
{
    char date[SL_MHL_DATE_TEXT_SIZE];

    if (sl_mhl_format_date(mtime_s, date)) {
        SL_TRY(put_markup(w, " lastmodificationdate=\"", err));
        SL_TRY(put_markup(w, date, err));
        SL_TRY(put_markup(w, "\"", err));
    }
    SL_TRY(put_markup(w, ">", err));
    SL_TRY(sl_mhl_put_escaped(&w->pending, path, err));
    return put_markup(w, "</path>\n", err);
}

static sl_rc open_hashes_element_once(struct sl_mhl_writer *w, struct sl_err *err)
{
    if (!w->has_records)
        SL_TRY(put_markup(w, "  <hashes>\n", err));
    w->has_records = true;
    return SL_OK;
}

static sl_rc put_folder_record(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                               const struct sl_mhl_folder_hashes *hashes, struct sl_err *err)
{
    SL_TRY(open_hashes_element_once(w, err));
    SL_TRY(put_markup(w, "    <directoryhash>\n      <path", err));
    SL_TRY(finish_path_element(w, path, mtime_s, err));
    SL_TRY(put_folder_hashes(w, hashes, err));
    SL_TRY(put_markup(w, "    </directoryhash>\n", err));
    SL_TRY(flush_if_above_threshold(w, PIECE_BYTES, err));
    return sl_mhl_folders_add_child_digests(&w->folders, sl_mhl_path_basename(path),
                                            &hashes->content, &hashes->structure, err);
}

/* ---- writing the manifest's header ---- */

static sl_rc put_text_element(struct sl_mhl_writer *w, const char *element, const char *text,
                              struct sl_err *err)
{
    char tag[64];

    if (text == NULL)
        return SL_OK;
    (void)snprintf(tag, sizeof tag, "    <%s>", element);
    SL_TRY(put_markup(w, tag, err));
    SL_TRY(sl_mhl_put_escaped(&w->pending, sl_view_of(text), err));
    (void)snprintf(tag, sizeof tag, "</%s>\n", element);
    return put_markup(w, tag, err);
}

static sl_rc put_creator_info(struct sl_mhl_writer *w, struct sl_err *err)
{
    const struct sl_mhl_writer_args *args = &w->args;

    SL_TRY(put_markup(w,
                      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                      "<hashlist version=\"2.0\" xmlns=\"urn:ASC:MHL:v2.0\">\n  <creatorinfo>\n",
                      err));
    SL_TRY(put_text_element(w, "creationdate", w->now, err));
    SL_TRY(put_text_element(w, "hostname",
                            args->hostname != NULL ? args->hostname : SL_MHL_HOSTNAME, err));
    SL_TRY(put_markup(w, "    <tool version=\"", err));
    SL_TRY(sl_mhl_put_escaped(&w->pending, sl_view_of(args->tool_version), err));
    SL_TRY(put_markup(w, "\">", err));
    SL_TRY(sl_mhl_put_escaped(&w->pending, sl_view_of(args->tool), err));
    SL_TRY(put_markup(w, "</tool>\n", err));
    SL_TRY(put_text_element(w, "author", args->author, err));
    SL_TRY(put_text_element(w, "location", args->location, err));
    SL_TRY(put_text_element(w, "comment", args->comment, err));
    return put_markup(w, "  </creatorinfo>\n", err);
}

static sl_rc put_ignore_patterns(struct sl_mhl_writer *w, struct sl_err *err)
{
    static const char *const default_patterns[] = { ".DS_Store", "ascmhl", "ascmhl/" };
    const size_t extra_count = w->args.ignore != NULL ? w->args.ignore->count : 0;

    SL_TRY(put_markup(w, "    <ignore>\n", err));
    for (size_t i = 0; i < 3 + extra_count; i++) {
        const char *pattern =
            i < 3 ? default_patterns[i] : sl_mhl_ignore_get_pattern(w->args.ignore, i - 3);
        bool is_duplicate = false;
        for (size_t k = 0; i >= 3 && k < 3; k++)
            is_duplicate = is_duplicate || strcmp(pattern, default_patterns[k]) == 0;
        if (is_duplicate)
            continue;
        SL_TRY(put_markup(w, "      <pattern>", err));
        SL_TRY(sl_mhl_put_escaped(&w->pending, sl_view_of(pattern), err));
        SL_TRY(put_markup(w, "</pattern>\n", err));
    }
    return put_markup(w, "    </ignore>\n", err);
}

/* The header's length does not depend on the hash values, so it can be overwritten once they are
 * known. */
static sl_rc put_header(struct sl_mhl_writer *w, const struct sl_mhl_folder_hashes *hashes,
                        struct sl_err *err)
{
    SL_TRY(put_creator_info(w, err));
    SL_TRY(put_markup(w, "  <processinfo>\n", err));
    SL_TRY(put_text_element(w, "process", w->args.transfer ? "transfer" : "in-place", err));
    SL_TRY(put_markup(w, "    <roothash>\n", err));
    SL_TRY(put_folder_hashes(w, hashes, err));
    SL_TRY(put_markup(w, "    </roothash>\n", err));
    SL_TRY(put_ignore_patterns(w, err));
    return put_markup(w, "  </processinfo>\n", err);
}

static sl_rc validate_creator_info(const struct sl_mhl_writer_args *args, struct sl_err *err)
{
    const char *const texts[] = { args->tool,   args->tool_version, args->hostname,
                                  args->author, args->location,     args->comment };

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (texts[i] != NULL && !sl_mhl_is_valid_xml_text(sl_view_of(texts[i])))
            return sl_fail(
                err, SL_E_USAGE,
                _("the author, location, comment or host name cannot be written to a checksum "
                  "manifest (MHL): it is not UTF-8, or has control characters"));
    }
    return SL_OK;
}

sl_rc sl_mhl_writer_new(const struct sl_mhl_writer_args *args, const struct sl_mhl_sink *sink,
                        struct sl_mhl_writer **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mhl_writer) *w = calloc(1, sizeof *w);
    struct sl_mhl_folder_hashes placeholder = { { args->hashes, { { 0 } } },
                                                { args->hashes, { { 0 } } } };

    assert(args->hashes != 0 && (args->hashes & ~SL_HASH_WRITTEN) == 0);
    SL_TRY(sl_check_alloc(w, err));
    w->args = *args;
    w->sink = *sink;
    w->pending = sl_buf_upto(HEADER_BYTES);
    w->references = sl_buf_upto(HEADER_BYTES);
    w->path = sl_buf_upto(SL_PATH_MAX);
    w->omitted_folder = sl_buf_upto(SL_PATH_MAX);
    w->folders.hashes = args->hashes;
    w->folders.spill = args->spill;
    SL_TRY(validate_creator_info(args, err));
    if (!sl_mhl_format_date(args->now_s, w->now))
        return sl_fail(err, SL_E_USAGE, _("this machine's clock is wrong: set it, then try again"));
    SL_TRY(sl_digest_set_new(&w->folders.set, err));
    SL_TRY(put_header(w, &placeholder, err));
    w->header_bytes = w->pending.len;
    SL_TRY(flush_if_above_threshold(w, 0, err));
    *ret = SL_TAKE(w);
    return SL_OK;
}

void sl_mhl_writer_free(struct sl_mhl_writer *w)
{
    if (w == NULL)
        return;
    sl_mhl_folders_clear(&w->folders);
    sl_buf_clear(&w->pending);
    sl_buf_clear(&w->references);
    sl_buf_clear(&w->path);
    sl_buf_clear(&w->omitted_folder);
    free(w);
}

/* ---- adding folders and files ---- */

static sl_rc finish_deepest_folder(struct sl_mhl_writer *w, struct sl_err *err)
{
    struct sl_mhl_folder *f = &w->folders.open[w->folders.count - 1];
    struct sl_view path = { w->path.at, f->path_bytes };
    int64_t mtime_s = f->mtime_s;
    struct sl_mhl_folder_hashes hashes;

    SL_TRY(sl_mhl_folders_pop(&w->folders, &hashes, err));
    return put_folder_record(w, path, mtime_s, &hashes, err);
}

/* Closes the open folders that do not contain `path`. Sets *included to false if the path is
 * omitted because XML cannot represent it. */
static sl_rc advance_to_path(struct sl_mhl_writer *w, struct sl_view path, bool is_folder,
                             bool *included, struct sl_err *err)
{
    assert(w->folders.count > 0);
    *included = false;
    if (w->omitted_folder.len > 0 && sl_mhl_path_is_inside(path, sl_buf_view(&w->omitted_folder)))
        return SL_OK;
    w->omitted_folder.len = 0;
    if (!sl_mhl_is_valid_xml_text(path)) {
        w->omitted_count++;
        return is_folder ? sl_buf_put(&w->omitted_folder, path, err) : SL_OK;
    }
    for (;;) {
        struct sl_view current = { w->path.at, w->folders.open[w->folders.count - 1].path_bytes };
        if (sl_mhl_path_is_inside(path, current))
            break;
        SL_TRY(finish_deepest_folder(w, err));
    }
    *included = true;
    return SL_OK;
}

static bool matches_ignore_patterns(const struct sl_mhl_writer *w, struct sl_view path,
                                    bool is_folder)
{
    static const struct sl_mhl_ignore no_patterns;

    return sl_mhl_ignore_matches(w->args.ignore != NULL ? w->args.ignore : &no_patterns, path,
                                 is_folder);
}

sl_rc sl_mhl_writer_add_folder(struct sl_mhl_writer *w, struct sl_view path, int64_t mtime_s,
                               struct sl_err *err)
{
    bool included = false;

    if (w->folders.count == 0) {
        assert(sl_mhl_path_is_dot(path));
        return sl_mhl_folders_push(&w->folders, 0, mtime_s, err);
    }
    if (matches_ignore_patterns(w, path, true))
        return SL_OK;
    SL_TRY(advance_to_path(w, path, true, &included, err));
    if (!included)
        return SL_OK;
    w->path.len = 0;
    SL_TRY(sl_buf_put(&w->path, path, err));
    return sl_mhl_folders_push(&w->folders, path.len, mtime_s, err);
}

sl_rc sl_mhl_writer_add_file(struct sl_mhl_writer *w, const struct sl_mhl_file_info *file,
                             struct sl_err *err)
{
    static const char *const actions[] = { "", "original", "verified", "failed" };
    char size[48];
    bool included = false;

    assert((w->args.hashes & ~file->digests->present) == 0);
    if (matches_ignore_patterns(w, file->path, false))
        return SL_OK;
    SL_TRY(advance_to_path(w, file->path, false, &included, err));
    if (!included)
        return SL_OK;
    SL_TRY(open_hashes_element_once(w, err));
    (void)snprintf(size, sizeof size, " size=\"%llu\"", (unsigned long long)file->size);
    SL_TRY(put_markup(w, "    <hash>\n      <path", err));
    SL_TRY(put_markup(w, size, err));
    SL_TRY(finish_path_element(w, file->path, file->mtime_s, err));
    SL_TRY(put_digests(w, file->digests, "      ", actions[file->action], err));
    SL_TRY(put_markup(w, "    </hash>\n", err));
    SL_TRY(sl_mhl_folders_add_child_digests(&w->folders, sl_mhl_path_basename(file->path),
                                            file->digests, file->digests, err));
    return flush_if_above_threshold(w, PIECE_BYTES, err);
}

sl_rc sl_mhl_writer_add_nested_history(struct sl_mhl_writer *w, struct sl_view path,
                                       int64_t mtime_s, const struct sl_mhl_folder_hashes *hashes,
                                       struct sl_view manifest, const uint8_t c4[64],
                                       struct sl_err *err)
{
    char text[SL_MHL_DIGEST_TEXT_SIZE];
    bool included = false;

    SL_TRY(advance_to_path(w, path, true, &included, err));
    if (!included)
        return SL_OK;
    SL_TRY(put_folder_record(w, path, mtime_s, hashes, err));
    sl_mhl_format_digest(SL_HASH_C4, c4, text);
    SL_TRY(sl_mhl_put_text(&w->references, "    <hashlistreference>\n      <path>", err));
    SL_TRY(sl_mhl_put_escaped(&w->references, manifest, err));
    SL_TRY(sl_mhl_put_text(&w->references, "</path>\n      <c4>", err));
    SL_TRY(sl_mhl_put_text(&w->references, text, err));
    return sl_mhl_put_text(&w->references, "</c4>\n    </hashlistreference>\n", err);
}

sl_rc sl_mhl_writer_end(struct sl_mhl_writer *w, struct sl_mhl_folder_hashes *ret,
                        struct sl_err *err)
{
    struct sl_mhl_folder_hashes hashes;

    assert(w->folders.count > 0);
    while (w->folders.count > 1)
        SL_TRY(finish_deepest_folder(w, err));
    SL_TRY(sl_mhl_folders_pop(&w->folders, &hashes, err));
    if (w->has_records)
        SL_TRY(put_markup(w, "  </hashes>\n", err));
    if (w->references.len > 0) {
        SL_TRY(put_markup(w, "  <references>\n", err));
        SL_TRY(flush_if_above_threshold(w, 0, err));
        SL_TRY(w->sink.put(w->sink.ctx, sl_buf_view(&w->references), err));
        SL_TRY(put_markup(w, "  </references>\n", err));
    }
    SL_TRY(put_markup(w, "</hashlist>\n", err));
    SL_TRY(flush_if_above_threshold(w, 0, err));
    SL_TRY(put_header(w, &hashes, err));
    assert(w->pending.len == w->header_bytes);
    SL_TRY(w->sink.patch(w->sink.ctx, sl_buf_view(&w->pending), err));
    w->pending.len = 0;
    *ret = hashes;
    return SL_OK;
}

uint64_t sl_mhl_writer_omitted_count(const struct sl_mhl_writer *w)
{
    return w->omitted_count;
}

sl_rc sl_mhl_make_manifest_name(uint32_t number, struct sl_view folder, int64_t now_s,
                                char ret[SL_NAME_MAX + 1], struct sl_err *err)
{
    char date[SL_MHL_DATE_TEXT_SIZE];
    char name[2 * SL_NAME_MAX];

    if (!sl_mhl_format_file_name_date(now_s, date))
        return sl_fail(err, SL_E_USAGE, _("this machine's clock is wrong: set it, then try again"));
    int len = (int)sizeof name;
    if (folder.len <= SL_NAME_MAX)
        len = snprintf(name, sizeof name, "%04u_%.*s_%s.mhl", number, (int)folder.len,
                       (const char *)folder.at, date);
    if (len > (int)SL_NAME_MAX || !sl_mhl_is_valid_xml_text(folder) || folder.len == 0 ||
        memchr(folder.at, '/', folder.len) != NULL || memchr(folder.at, '\0', folder.len) != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("this folder's name cannot be used in the name of a checksum manifest "
                         "(MHL): it is too long, or not UTF-8"));
    memcpy(ret, name, (size_t)len + 1);
    return SL_OK;
}
