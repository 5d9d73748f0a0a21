/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as one JSON object, with one file or folder per line, as described in
 * docs/reference/report.md.
 */
#include <string.h>

#include "base/utf8.h"
#include "report/internal.h"
#include "json/json.h"

/* The JSON writer closes every object and array. This function removes that closing text, so that
 * more can be appended. */
static void remove_closing_text(struct report_writer *w, const char *closing)
{
    if (w->rc == SL_OK)
        w->out->len -= strlen(closing);
}

static void put_text_field(struct sl_json_writer *j, const char *key, const char *sentence)
{
    sl_json_put_view(j, key, sl_utf8_trim_partial_char(sentence));
}

static void put_text_array(struct sl_json_writer *j, const char *key, const char *const *texts,
                           size_t count)
{
    sl_json_begin_array(j, key);
    for (size_t i = 0; i < count; i++)
        put_text_field(j, NULL, texts[i]);
    sl_json_end(j);
}

/* Each keeper is an object with a "name", as in all other JSON output. */
static void put_keeper_array(struct sl_json_writer *j, const char *key, const char *const *names,
                             size_t count)
{
    sl_json_begin_array(j, key);
    for (size_t i = 0; i < count; i++) {
        sl_json_begin_object(j, NULL);
        sl_json_put_string(j, "name", names[i]);
        sl_json_end(j);
    }
    sl_json_end(j);
}

static void begin_json_with_roll_facts(struct report_writer *w, const struct sl_report_facts *f)
{
    struct sl_json_writer j = sl_json_writer_new(w->out, w->err);

    sl_json_begin_object(&j, NULL);
    sl_json_put_string(&j, "locker", f->locker);
    sl_json_put_string(&j, "roll", f->roll);
    sl_json_put_i64(&j, "begun", f->started_s);
    sl_json_put_string(&j, "card_type", f->card_type);
    put_text_field(&j, "card", f->card);
    sl_json_put_u64(&j, "clips", f->clips);
    sl_json_put_u64(&j, "files", f->files);
    sl_json_put_u64(&j, "folders", f->folders);
    sl_json_put_u64(&j, "bytes", f->bytes);
    sl_json_put_u64(&j, "need", f->need);
    put_keeper_array(&j, "keepers", f->keepers, f->keeper_count);
    put_text_array(&j, "remarks", f->remarks, f->remark_count);
    if (f->host != NULL)
        sl_json_put_string(&j, "host", f->host);
    if (f->card_path != NULL)
        sl_json_put_string(&j, "from", f->card_path);
    sl_json_put_string(&j, "version", f->version);
    sl_json_begin_array(&j, "entries");
    sl_json_end(&j);
    sl_json_end(&j);
    w->rc = sl_json_finish(&j);
    remove_closing_text(w, "]}\n");
}

static void put_clip_object(struct sl_json_writer *j, const struct sl_report_clip *c)
{
    sl_json_begin_object(j, "clip");
    sl_json_put_string(j, "look", c->status);
    if (c->reason != NULL)
        put_text_field(j, "why", c->reason);
    if (c->duration_ms > 0)
        sl_json_put_u64(j, "duration_ms", c->duration_ms);
    if (c->timecode[0] != '\0')
        sl_json_put_string(j, "timecode", c->timecode);
    if (c->codec[0] != '\0')
        sl_json_put_string(j, "codec", c->codec);
    if (c->width > 0) {
        sl_json_put_u64(j, "width", c->width);
        sl_json_put_u64(j, "height", c->height);
    }
    sl_json_end(j);
}

static void put_item_object(struct report_writer *w, struct report_state *state,
                            const struct sl_report_item *item)
{
    report_put_raw(w, state->items > 0 ? ",\n" : "\n");
    if (w->rc != SL_OK)
        return;
    struct sl_json_writer j = sl_json_writer_new(w->out, w->err);
    sl_json_begin_object(&j, NULL);
    sl_json_put_string(&j, "type", item->is_folder ? "folder" : "file");
    sl_json_put_name(&j, "path", "path64", item->path);
    if (!item->is_folder)
        sl_json_put_u64(&j, "bytes", item->size);
    sl_json_begin_array(&j, "mtime");
    sl_json_put_i64(&j, NULL, item->mtime_s);
    sl_json_put_u64(&j, NULL, item->mtime_ns);
    sl_json_end(&j);
    for (size_t k = 0; !item->is_folder && k < state->hash_count; k++)
        if (item->hashes[k] != NULL)
            sl_json_put_string(&j, state->hashes[k], item->hashes[k]);
    if (item->clip != NULL)
        put_clip_object(&j, item->clip);
    sl_json_end(&j);
    w->rc = sl_json_finish(&j);
    remove_closing_text(w, "\n");
}

static void close_json_report(struct report_writer *w, struct report_state *state)
{
    (void)state;
    report_put_raw(w, "\n]}\n");
}

/* ---- inserting the verdict ---- */

/* The verdict is inserted as the first field, just after the opening brace. */
static size_t find_verdict_offset(struct sl_view header)
{
    static const char prefix[] = "{\"locker\":";

    return header.len >= sizeof prefix && memcmp(header.at, prefix, sizeof prefix - 1) == 0 ? 1 : 0;
}

static void put_reason_array(struct sl_json_writer *j, const char *key,
                             const char (*texts)[SL_REASON_TEXT], unsigned count)
{
    sl_json_begin_array(j, key);
    for (unsigned i = 0; i < count; i++)
        put_text_field(j, NULL, texts[i]);
    sl_json_end(j);
}

static void put_verdict_as_json(struct report_writer *w, struct sl_view header,
                                const struct sl_report_verdict *verdict_info)
{
    const struct sl_verdict *v = verdict_info->verdict;
    const size_t start = w->out->len;
    struct sl_json_writer j = sl_json_writer_new(w->out, w->err);

    (void)header;
    sl_json_begin_object(&j, NULL);
    sl_json_begin_object(&j, "verdict");
    sl_json_put_string(&j, "number", v->number);
    sl_json_put_bool(&j, "safe", v->safe);
    put_text_field(&j, "sentence", v->sentence);
    put_reason_array(&j, "reasons", v->reasons, v->reason_count);
    sl_json_begin_array(&j, "reason_kinds");
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_json_put_string(&j, NULL, v->reason_kinds[i]);
    sl_json_end(&j);
    put_reason_array(&j, "remarks", v->remarks, v->remark_count);
    sl_json_put_u64(&j, "need", v->need);
    sl_json_put_u64(&j, "may_be_lost", v->may_be_lost);
    sl_json_put_u64(&j, "far", v->remote);
    sl_json_put_u64(&j, "proved", verdict_info->verified_count);
    put_keeper_array(&j, "proved_keepers", verdict_info->verified_keepers,
                     verdict_info->verified_count);
    sl_json_end(&j);
    sl_json_end(&j);
    w->rc = sl_json_finish(&j);
    if (w->rc != SL_OK)
        return;
    /* The outer braces are removed, because the field goes into the report's existing object. */
    memmove(w->out->at + start, w->out->at + start + 1, w->out->len - start - 1);
    w->out->len--;
    remove_closing_text(w, "}\n");
    report_put_raw(w, ",\n");
}

const struct report_format_ops report_json = { "json",
                                               begin_json_with_roll_facts,
                                               put_item_object,
                                               close_json_report,
                                               find_verdict_offset,
                                               put_verdict_as_json };

/* ---- writing the JSON report on a set of rolls ---- */

static void begin_json_with_set_totals(struct report_writer *w,
                                       const struct sl_report_set_heading *h,
                                       const struct sl_report_totals *t)
{
    struct sl_json_writer j = sl_json_writer_new(w->out, w->err);

    sl_json_begin_object(&j, NULL);
    sl_json_put_string(&j, "day", h->day);
    sl_json_put_string(&j, "time_zone", h->zone);
    put_text_field(&j, "selection", h->selection);
    sl_json_put_bool(&j, "complete", h->complete);
    if (h->warning[0] != '\0')
        put_text_field(&j, "warning", h->warning);
    sl_json_begin_object(&j, "totals");
    sl_json_put_u64(&j, "rolls", t->rolls);
    sl_json_put_u64(&j, "unread_rolls", t->unread_rolls);
    sl_json_put_u64(&j, "unsafe_rolls", t->unsafe_rolls);
    sl_json_put_u64(&j, "proxy_rolls", t->proxy_rolls);
    sl_json_put_u64(&j, "clips", t->clips);
    sl_json_put_u64(&j, "files", t->files);
    sl_json_put_u64(&j, "bytes", t->bytes);
    sl_json_put_u64(&j, "repeated_files", t->repeated_files);
    sl_json_put_u64(&j, "repeated_bytes", t->repeated_bytes);
    sl_json_end(&j);
    sl_json_begin_array(&j, "rolls");
    sl_json_end(&j);
    sl_json_end(&j);
    w->rc = sl_json_finish(&j);
    remove_closing_text(w, "]}\n");
}

static void begin_roll_object_with_verdict(struct report_writer *w, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;

    report_put_raw(w, s->index > 0 ? ",\n" : "\n");
    if (w->rc != SL_OK)
        return;
    struct sl_json_writer j = sl_json_writer_new(w->out, w->err);
    sl_json_begin_object(&j, NULL);
    put_text_field(&j, "path", roll->path);
    put_text_field(&j, "verdict_line", s->verdict_line);
    sl_json_put_i64(&j, "stored", roll->stored_s);
    sl_json_put_bool(&j, "proxies", roll->proxies);
    if (roll->problem != NULL) {
        sl_json_put_string(&j, "problem", roll->problem);
        put_text_field(&j, "why", roll->why);
    }
    if (roll->verdict != NULL) {
        sl_json_put_bool(&j, "kept", roll->verdict->kept);
        sl_json_put_u64(&j, "said_disks", roll->verdict->declared_disks);
        sl_json_put_bool(&j, "pulled_card", roll->unplugged.card);
    }
    sl_json_end(&j);
    w->rc = sl_json_finish(&j);
    remove_closing_text(w, "}\n");
    if (s->member->verdict_info == NULL)
        return;
    report_put_raw(w, ",");
    if (w->rc == SL_OK)
        put_verdict_as_json(w, (struct sl_view){ 0 }, s->member->verdict_info);
    remove_closing_text(w, ",\n");
}

static void put_roll_facts(struct report_writer *w, const struct report_section *s)
{
    const size_t brace = w->out->len;

    begin_json_with_roll_facts(w, s->facts);
    /* The fields continue the object that begin_roll_object_with_verdict() opened, so their opening
     * brace becomes a comma. */
    if (w->rc == SL_OK)
        w->out->at[brace] = ',';
}

static void end_roll_object(struct report_writer *w, struct report_state *,
                            const struct report_section *s)
{
    report_put_raw(w, s->facts != NULL ? "\n]}" : "}");
}

const struct report_set_format_ops report_set_json = { &report_json,
                                                       begin_json_with_set_totals,
                                                       begin_roll_object_with_verdict,
                                                       put_roll_facts,
                                                       end_roll_object,
                                                       "\n]}\n" };
