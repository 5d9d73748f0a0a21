/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses what json.c and html_clips.c have written. See stored.h.
 */
#include "report/stored.h"

#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/secret.h"
#include "report/internal.h"

#define STEP_BYTES   512u
#define COUNT_MAX    (INT64_C(1) << 50)
#define CLOSING      "]}"
#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

const char *const report_hashes[REPORT_HASHES] = { "sha256", "xxh128", "c4" };

static sl_rc fail_malformed(const char *format, struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("this is not an offload report in %s format"), format);
}

/* Reads the next line into s->line, and leaves space to append CLOSING to it. */
static sl_rc read_line(struct report_stored *s, const struct sl_paged *text, size_t *at,
                       struct sl_view *ret, struct sl_err *err)
{
    for (size_t len = 0; *at + len < text->len && len + STEP_BYTES < sizeof s->line;
         len += STEP_BYTES) {
        const size_t left = text->len - *at - len, step = left < STEP_BYTES ? left : STEP_BYTES;
        sl_paged_read(text, *at + len, s->line + len, step);
        SL_TRY(sl_pager_status(text->pager, err));
        const uint8_t *end = memchr(s->line + len, '\n', step);
        if (end == NULL)
            continue;
        *ret = (struct sl_view){ s->line, (size_t)(end - s->line) };
        *at += ret->len + 1;
        return SL_OK;
    }
    return fail_malformed(text == &s->json ? "json" : "html", err);
}

/* ---- JSON fields: an absent one leaves *ret unchanged ---- */

static sl_rc get_optional_text(const struct sl_json *object, const char *key, const char **ret,
                               struct sl_err *err)
{
    struct sl_view text = { 0 };

    if (!sl_json_has_field(object, key))
        return SL_OK;
    SL_TRY(sl_json_get_text(object, key, &text, err));
    *ret = (const char *)text.at;
    return SL_OK;
}

/* Accepts only letters, digits and '-', because the report writers output hashes and result codes
 * without escaping. */
static sl_rc get_optional_identifier(const struct sl_json *object, const char *key,
                                     const char **ret, struct sl_err *err)
{
    SL_TRY(get_optional_text(object, key, ret, err));
    if (*ret != NULL && (**ret == '-' || (*ret)[strspn(*ret, ALPHANUMERIC "-")] != '\0'))
        return fail_malformed("json", err);
    return SL_OK;
}

static sl_rc get_optional_count(const struct sl_json *object, const char *key, int64_t max,
                                uint64_t *ret, struct sl_err *err)
{
    int64_t count = 0;

    if (!sl_json_has_field(object, key))
        return SL_OK;
    SL_TRY(sl_json_get_int(object, key, 0, max, &count, err));
    *ret = (uint64_t)count;
    return SL_OK;
}

/* ---- parsing the first line of a stored JSON report: facts about the roll ---- */

static sl_rc parse_header_lists(struct report_stored *s, struct sl_err *err)
{
    const struct sl_json *list = NULL, *keeper = NULL;
    struct sl_view text = { 0 };

    SL_TRY(sl_json_get_array(s->header, "keepers", SL_KEEPERS_MAX, &list, err));
    for (size_t i = 0; i < sl_json_array_length(list); i++) {
        SL_TRY(sl_json_array_get_object(list, i, "keepers", &keeper, err));
        SL_TRY(sl_json_get_text(keeper, "name", &text, err));
        s->keepers[s->facts.keeper_count++] = (const char *)text.at;
    }
    SL_TRY(sl_json_get_array(s->header, "remarks", REPORT_REMARKS_MAX, &list, err));
    for (size_t i = 0; i < sl_json_array_length(list); i++) {
        SL_TRY(sl_json_array_get_text(list, i, "remarks", &text, err));
        s->remarks[s->facts.remark_count++] = (const char *)text.at;
    }
    return SL_OK;
}

sl_rc report_stored_start_reading(struct report_stored *s, struct sl_err *err)
{
    struct sl_report_facts *f = &s->facts;
    struct sl_view line = { 0 };
    uint64_t need = 0;

    s->json_offset = s->html_offset = 0;
    sl_json_free(SL_TAKE(s->header));
    SL_TRY(read_line(s, &s->json, &s->json_offset, &line, err));
    memcpy(s->line + line.len, CLOSING, sizeof CLOSING);
    line.len += strlen(CLOSING);
    SL_TRY(sl_json_parse(line, &s->header, err));
    *f = (struct sl_report_facts){ .keepers = s->keepers,
                                   .remarks = s->remarks,
                                   .hashes = report_hashes,
                                   .hash_count = REPORT_HASHES };
    f->locker = f->roll = f->card_type = f->card = f->version = "";
    SL_TRY(get_optional_text(s->header, "locker", &f->locker, err));
    SL_TRY(get_optional_text(s->header, "roll", &f->roll, err));
    SL_TRY(get_optional_text(s->header, "card_type", &f->card_type, err));
    SL_TRY(get_optional_text(s->header, "card", &f->card, err));
    SL_TRY(get_optional_text(s->header, "version", &f->version, err));
    SL_TRY(get_optional_text(s->header, "host", &f->host, err));
    SL_TRY(get_optional_text(s->header, "from", &f->card_path, err));
    SL_TRY(sl_json_get_int(s->header, "begun", INT64_MIN, INT64_MAX, &f->started_s, err));
    SL_TRY(get_optional_count(s->header, "clips", COUNT_MAX, &f->clips, err));
    SL_TRY(get_optional_count(s->header, "files", COUNT_MAX, &f->files, err));
    SL_TRY(get_optional_count(s->header, "folders", COUNT_MAX, &f->folders, err));
    SL_TRY(get_optional_count(s->header, "bytes", COUNT_MAX, &f->bytes, err));
    SL_TRY(get_optional_count(s->header, "need", SL_KEEPERS_MAX, &need, err));
    f->need = (unsigned)need;
    return parse_header_lists(s, err);
}

/* ---- parsing the lines of a stored JSON report that each describe a file or folder ---- */

static sl_rc parse_clip_metadata(struct report_stored *s, struct sl_err *err)
{
    struct sl_report_clip *c = &s->clip;
    const struct sl_json *clip = NULL;
    uint64_t width = 0, height = 0;

    *c = (struct sl_report_clip){ .path = s->item.path, .status = "", .timecode = "", .codec = "" };
    SL_TRY(sl_json_get_object(s->entry, "clip", &clip, err));
    SL_TRY(get_optional_identifier(clip, "look", &c->status, err));
    SL_TRY(get_optional_text(clip, "why", &c->reason, err));
    SL_TRY(get_optional_text(clip, "timecode", &c->timecode, err));
    SL_TRY(get_optional_text(clip, "codec", &c->codec, err));
    SL_TRY(get_optional_count(clip, "duration_ms", INT64_MAX, &c->duration_ms, err));
    SL_TRY(get_optional_count(clip, "width", UINT32_MAX, &width, err));
    SL_TRY(get_optional_count(clip, "height", UINT32_MAX, &height, err));
    c->width = (uint32_t)width;
    c->height = (uint32_t)height;
    s->item.clip = c;
    return SL_OK;
}

static sl_rc parse_item(struct report_stored *s, struct sl_err *err)
{
    struct sl_report_item *item = &s->item;
    const struct sl_json *mtime = NULL;
    struct sl_view type = { 0 };
    int64_t ns = 0;

    *item = (struct sl_report_item){ .path.at = s->path, .hashes = s->hashes };
    SL_TRY(sl_json_get_text(s->entry, "type", &type, err));
    item->is_folder = sl_view_is(type, "folder");
    if (sl_json_has_field(s->entry, "path"))
        SL_TRY(sl_json_get_text(s->entry, "path", &item->path, err));
    else
        SL_TRY(
            sl_json_get_base64(s->entry, "path64", s->path, sizeof s->path, &item->path.len, err));
    if (item->path.len == 0 || item->path.len > SL_PATH_MAX ||
        memchr(item->path.at, 0, item->path.len) != NULL)
        return fail_malformed("json", err);
    SL_TRY(get_optional_count(s->entry, "bytes", COUNT_MAX, &item->size, err));
    SL_TRY(sl_json_get_array(s->entry, "mtime", 2, &mtime, err));
    SL_TRY(sl_json_array_get_int(mtime, 0, INT64_MIN, INT64_MAX, "mtime", &item->mtime_s, err));
    SL_TRY(sl_json_array_get_int(mtime, 1, 0, 999999999, "mtime", &ns, err));
    item->mtime_ns = (uint32_t)ns;
    for (size_t k = 0; k < REPORT_HASHES; k++) {
        s->hashes[k] = NULL;
        SL_TRY(get_optional_identifier(s->entry, report_hashes[k], &s->hashes[k], err));
    }
    return sl_json_has_field(s->entry, "clip") ? parse_clip_metadata(s, err) : SL_OK;
}

sl_rc report_stored_next_item(struct report_stored *s, bool *end, struct sl_err *err)
{
    struct sl_view line = { 0 };

    SL_TRY(read_line(s, &s->json, &s->json_offset, &line, err));
    *end = sl_view_is(line, CLOSING);
    if (*end)
        return SL_OK;
    if (line.len > 0 && line.at[line.len - 1] == ',')
        line.len--;
    sl_json_free(SL_TAKE(s->entry));
    SL_TRY(sl_json_parse(line, &s->entry, err));
    return parse_item(s, err);
}

sl_rc report_stored_read_thumbnail(struct report_stored *s, struct sl_view *ret, struct sl_err *err)
{
    static const char opening[] = "<li>" REPORT_IMG_TAG " src=\"data:image/jpeg;base64,";
    const size_t skip = sizeof opening - 1;
    struct sl_view line = { 0 };
    size_t bytes = 0;
    SL_AUTO_CLEAR(buf) caption = sl_buf_upto(sizeof s->line);
    struct report_writer w = { &caption, err, SL_OK };
    const struct sl_view path = s->item.path, folder = report_parent_folder(path);
    const size_t name_offset = folder.len > 0 ? folder.len + 1 : 0;

    /* The thumbnail is found by its caption, because the page may also show a clip that could not
     * be read completely, and so is not in the file list. */
    report_put_raw(&w, "<h3>");
    report_html_put_file_name(&w, &(struct report_state){ 0 },
                              (struct sl_view){ path.at + name_offset, path.len - name_offset });
    SL_TRY(w.rc);
    while (line.len < skip || memcmp(line.at, opening, skip) != 0 ||
           memmem(line.at, line.len, caption.at, caption.len) == NULL)
        SL_TRY(read_line(s, &s->html, &s->html_offset, &line, err));
    line = (struct sl_view){ line.at + skip, line.len - skip };
    if (!sl_base64_decode_padded(sl_view_until(&line, '"'), s->jpeg, sizeof s->jpeg, &bytes))
        return fail_malformed("html", err);
    *ret = (struct sl_view){ s->jpeg, bytes };
    return SL_OK;
}

void report_stored_clear(struct report_stored *s)
{
    sl_paged_clear(&s->json);
    sl_paged_clear(&s->html);
    sl_json_free(SL_TAKE(s->header));
    sl_json_free(SL_TAKE(s->entry));
    sl_wipe(s->jpeg, sizeof s->jpeg);
    sl_wipe(s->line, sizeof s->line);
}
