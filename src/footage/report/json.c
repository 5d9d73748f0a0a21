/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report as one JSON object, with one file or folder per line, as described in
 * docs/crew/report.md.
 */
#include <string.h>

#include "base/utf8.h"
#include "report/internal.h"
#include "json/json.h"

/* The pen of json/ closes what it opened. Take that off again, for what comes later. */
static void reopen(struct report_pen *p, const char *end)
{
    if (p->rc == SL_OK)
        p->out->len -= strlen(end);
}

static void put_said(struct sl_json_pen *j, const char *key, const char *sentence)
{
    sl_json_text(j, key, sl_utf8_sentence(sentence));
}

static void put_sentences(struct sl_json_pen *j, const char *key, const char *const *at,
                          size_t count)
{
    sl_json_array(j, key);
    for (size_t i = 0; i < count; i++)
        put_said(j, NULL, at[i]);
    sl_json_end(j);
}

/* As keepers stand everywhere: objects with a name. */
static void put_keepers(struct sl_json_pen *j, const char *key, const char *const *at, size_t count)
{
    sl_json_array(j, key);
    for (size_t i = 0; i < count; i++) {
        sl_json_object(j, NULL);
        sl_json_word(j, "name", at[i]);
        sl_json_end(j);
    }
    sl_json_end(j);
}

static void put_head(struct report_pen *p, const struct sl_report_facts *f)
{
    struct sl_json_pen j = sl_json_to(p->out, p->err);

    sl_json_object(&j, NULL);
    sl_json_word(&j, "locker", f->locker);
    sl_json_word(&j, "roll", f->roll);
    sl_json_i64(&j, "begun", f->begun_s);
    sl_json_word(&j, "card_type", f->card_type);
    put_said(&j, "card", f->card);
    sl_json_u64(&j, "clips", f->clips);
    sl_json_u64(&j, "files", f->files);
    sl_json_u64(&j, "folders", f->folders);
    sl_json_u64(&j, "bytes", f->bytes);
    sl_json_u64(&j, "need", f->need);
    put_keepers(&j, "keepers", f->keepers, f->keeper_count);
    put_sentences(&j, "remarks", f->remarks, f->remark_count);
    if (f->host != NULL)
        sl_json_word(&j, "host", f->host);
    if (f->from != NULL)
        sl_json_word(&j, "from", f->from);
    sl_json_word(&j, "version", f->version);
    sl_json_array(&j, "entries");
    sl_json_end(&j);
    sl_json_end(&j);
    p->rc = sl_json_finish(&j);
    reopen(p, "]}\n");
}

static void put_clip(struct sl_json_pen *j, const struct sl_report_clip *c)
{
    sl_json_object(j, "clip");
    sl_json_word(j, "look", c->look);
    if (c->why != NULL)
        put_said(j, "why", c->why);
    if (c->duration_ms > 0)
        sl_json_u64(j, "duration_ms", c->duration_ms);
    if (c->timecode[0] != '\0')
        sl_json_word(j, "timecode", c->timecode);
    if (c->codec[0] != '\0')
        sl_json_word(j, "codec", c->codec);
    if (c->width > 0) {
        sl_json_u64(j, "width", c->width);
        sl_json_u64(j, "height", c->height);
    }
    sl_json_end(j);
}

static void put_item(struct report_pen *p, struct report_place *at, const struct sl_report_item *i)
{
    report_put(p, at->items > 0 ? ",\n" : "\n");
    if (p->rc != SL_OK)
        return;
    struct sl_json_pen j = sl_json_to(p->out, p->err);
    sl_json_object(&j, NULL);
    sl_json_word(&j, "type", i->folder ? "folder" : "file");
    sl_json_name(&j, "path", "path64", i->path);
    if (!i->folder)
        sl_json_u64(&j, "bytes", i->size);
    sl_json_array(&j, "mtime");
    sl_json_i64(&j, NULL, i->mtime_s);
    sl_json_u64(&j, NULL, i->mtime_ns);
    sl_json_end(&j);
    for (size_t k = 0; !i->folder && k < at->hash_count; k++)
        if (i->hashes[k] != NULL)
            sl_json_word(&j, at->hashes[k], i->hashes[k]);
    if (i->clip != NULL)
        put_clip(&j, i->clip);
    sl_json_end(&j);
    p->rc = sl_json_finish(&j);
    reopen(p, "\n");
}

static void put_end(struct report_pen *p, struct report_place *at)
{
    (void)at;
    report_put(p, "\n]}\n");
}

/* ---- the verdict ---- */

/* It is the first field. */
static size_t verdict_at(struct sl_view head)
{
    static const char begin[] = "{\"locker\":";

    return head.len >= sizeof begin && memcmp(head.at, begin, sizeof begin - 1) == 0 ? 1 : 0;
}

static void put_texts(struct sl_json_pen *j, const char *key, const char (*at)[SL_REASON_TEXT],
                      unsigned count)
{
    sl_json_array(j, key);
    for (unsigned i = 0; i < count; i++)
        put_said(j, NULL, at[i]);
    sl_json_end(j);
}

static void put_verdict(struct report_pen *p, struct sl_view head,
                        const struct sl_report_verdict *said)
{
    const struct sl_verdict *v = said->verdict;
    const size_t begin = p->out->len;
    struct sl_json_pen j = sl_json_to(p->out, p->err);

    (void)head;
    sl_json_object(&j, NULL);
    sl_json_object(&j, "verdict");
    sl_json_word(&j, "number", v->number);
    sl_json_bool(&j, "safe", v->safe);
    put_said(&j, "sentence", v->sentence);
    put_texts(&j, "reasons", v->reasons, v->reason_count);
    sl_json_array(&j, "reason_kinds");
    for (unsigned i = 0; i < v->reason_count; i++)
        sl_json_word(&j, NULL, v->reason_kinds[i]);
    sl_json_end(&j);
    put_texts(&j, "remarks", v->remarks, v->remark_count);
    sl_json_u64(&j, "need", v->need);
    sl_json_u64(&j, "may_be_lost", v->may_be_lost);
    sl_json_u64(&j, "far", v->far);
    sl_json_u64(&j, "proved", said->proved_count);
    put_keepers(&j, "proved_keepers", said->proved, said->proved_count);
    sl_json_end(&j);
    sl_json_end(&j);
    p->rc = sl_json_finish(&j);
    if (p->rc != SL_OK)
        return;
    /* The braces around it are the report's own. */
    memmove(p->out->at + begin, p->out->at + begin + 1, p->out->len - begin - 1);
    p->out->len--;
    reopen(p, "}\n");
    report_put(p, ",\n");
}

const struct report_form report_json = { "json",  put_head,   put_item,
                                         put_end, verdict_at, put_verdict };

/* ---- a set of rolls ---- */

static void put_set_head(struct report_pen *p, const struct sl_report_heading *h,
                         const struct sl_report_totals *t)
{
    struct sl_json_pen j = sl_json_to(p->out, p->err);

    sl_json_object(&j, NULL);
    sl_json_word(&j, "day", h->day);
    sl_json_word(&j, "time_zone", h->zone);
    put_said(&j, "selection", h->selection);
    sl_json_bool(&j, "complete", h->complete);
    if (h->warning[0] != '\0')
        put_said(&j, "warning", h->warning);
    sl_json_object(&j, "totals");
    sl_json_u64(&j, "rolls", t->rolls);
    sl_json_u64(&j, "unread_rolls", t->unread_rolls);
    sl_json_u64(&j, "unsafe_rolls", t->unsafe_rolls);
    sl_json_u64(&j, "proxy_rolls", t->proxy_rolls);
    sl_json_u64(&j, "clips", t->clips);
    sl_json_u64(&j, "files", t->files);
    sl_json_u64(&j, "bytes", t->bytes);
    sl_json_u64(&j, "repeated_files", t->repeated_files);
    sl_json_u64(&j, "repeated_bytes", t->repeated_bytes);
    sl_json_end(&j);
    sl_json_array(&j, "rolls");
    sl_json_end(&j);
    sl_json_end(&j);
    p->rc = sl_json_finish(&j);
    reopen(p, "]}\n");
}

static void begin_roll(struct report_pen *p, const struct report_section *s)
{
    const struct sl_report_roll *roll = &s->member->roll;

    report_put(p, s->index > 0 ? ",\n" : "\n");
    if (p->rc != SL_OK)
        return;
    struct sl_json_pen j = sl_json_to(p->out, p->err);
    sl_json_object(&j, NULL);
    put_said(&j, "path", roll->path);
    put_said(&j, "verdict_line", s->line);
    sl_json_i64(&j, "stored", roll->stored_s);
    sl_json_bool(&j, "proxies", roll->proxies);
    if (roll->problem != NULL) {
        sl_json_word(&j, "problem", roll->problem);
        put_said(&j, "why", roll->why);
    }
    if (roll->verdict != NULL) {
        sl_json_bool(&j, "kept", roll->verdict->kept);
        sl_json_u64(&j, "said_disks", roll->verdict->said_disks);
        sl_json_bool(&j, "pulled_card", roll->unplugged.card);
    }
    sl_json_end(&j);
    p->rc = sl_json_finish(&j);
    reopen(p, "}\n");
    if (s->member->said == NULL)
        return;
    report_put(p, ",");
    if (p->rc == SL_OK)
        put_verdict(p, (struct sl_view){ 0 }, s->member->said);
    reopen(p, ",\n");
}

static void put_roll_facts(struct report_pen *p, const struct report_section *s)
{
    const size_t brace = p->out->len;

    put_head(p, s->facts);
    if (p->rc == SL_OK) /* the fields continue the object that begin_roll() opened */
        p->out->at[brace] = ',';
}

static void end_roll(struct report_pen *p, struct report_place *, const struct report_section *s)
{
    report_put(p, s->facts != NULL ? "\n]}" : "}");
}

const struct report_set_form report_set_json = { &report_json,   put_set_head, begin_roll,
                                                 put_roll_facts, end_roll,     "\n]}\n" };
