/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and validates the fields and text of a testimony. See docs/format/testimony.md.
 */
#include "format/testimony.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/entry.h"
#include "format/internal.h"
#include "format/object_name.h"

#define MAGIC      "SLRECRD\n"
#define STEP       4096u /* salt and body together take whole steps */
#define WORDS_MOST 64u   /* in one telling, when it is written */

/* ---- what may stand in it ---- */

static bool is_control(uint32_t point)
{
    return point < 0x20 || (point >= 0x7f && point < 0xa0);
}

/* TELL-1 */
sl_rc sl_telling_judge_text(struct sl_view text, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    unsigned long line = 1;
    size_t len = 0;

    if (text.len > SL_TELLING_TEXT_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("the text of the testimony is %zu bytes long; the limit is %u"), text.len,
                       SL_TELLING_TEXT_MAX);
    while (c.left > 0) {
        uint32_t point = sl_utf8_point((struct sl_view){ c.at, c.left }, &len);
        if (len == 0)
            return sl_fail(err, SL_E_USAGE, _("line %lu of the text is not in UTF-8"), line);
        if (is_control(point) && point != '\n')
            return sl_fail(err, SL_E_USAGE, _("line %lu contains an invisible character (U+%04X)"),
                           line, (unsigned)point);
        line += point == '\n';
        (void)sl_cur_take(&c, len);
    }
    return SL_OK;
}

static bool is_name(struct sl_view name)
{
    for (size_t i = 0; i < name.len; i++) {
        const uint8_t c = name.at[i];
        if (!(c >= 'a' && c <= 'z') && (i == 0 || !((c >= '0' && c <= '9') || c == '-')))
            return false;
    }
    return name.len > 0 && name.len <= SL_TELLING_NAME_MAX;
}

static int compare(struct sl_view a, struct sl_view b)
{
    int order = memcmp(a.at, b.at, a.len < b.len ? a.len : b.len);

    return order != 0 ? order : a.len < b.len ? -1 : a.len > b.len;
}

/* TELL-4 */
static bool is_id(struct sl_view value)
{
    for (size_t i = 0; i < value.len; i++)
        if (!(value.at[i] >= '0' && value.at[i] <= '9') &&
            !(value.at[i] >= 'a' && value.at[i] <= 'f'))
            return false;
    return value.len == SL_TELLING_ID_TEXT - 1;
}

static sl_rc judge_words(const struct sl_telling *t, sl_rc how, struct sl_err *err)
{
    struct sl_view rest = t->words, before = { 0 }, about = sl_telling_word(t, "about");

    if (t->words.len > SL_TELLING_WORDS_MAX) /* TELL-1 */
        return sl_fail(err, how,
                       _("the details of the testimony are too long: %zu bytes; the limit is %u"),
                       t->words.len, SL_TELLING_WORDS_MAX);
    while (rest.len > 0) {
        struct sl_view value = sl_view_until(&rest, '\n'), name = sl_view_until(&value, '=');
        if (!is_name(name) || value.len == 0 || (before.len > 0 && compare(before, name) >= 0) ||
            sl_telling_judge_text(value, NULL) != SL_OK)
            return sl_fail(err, how,
                           _("a testimony has an invalid field: one of its name=value lines is "
                             "malformed, repeated or out of order"));
        before = name;
    }
    if (t->words.len == 0 || t->words.at[t->words.len - 1] != '\n' ||
        !is_id(sl_telling_word(t, "id")) || !is_name(sl_telling_word(t, "what")) ||
        (about.len > 0 && !is_id(about)))
        return sl_fail(err, how, _("a testimony has no valid id or type"));
    return SL_OK;
}

/* ---- written and read ---- */

sl_rc sl_telling_write(const struct sl_telling *t, struct sl_buf *out, struct sl_err *err)
{
    struct sl_pen p = sl_pen_to(out, err);

    SL_TRY(judge_words(t, SL_E_USAGE, err));
    SL_TRY(sl_telling_judge_text(t->text, err));
    if (t->text.len > 0 && t->text.at[t->text.len - 1] == '\n')
        return sl_fail(err, SL_E_USAGE,
                       _("the text of a testimony must not end with an empty line"));
    sl_pen_stamp(&p, MAGIC);
    sl_pen_view(&p, t->words);
    sl_pen_u8(&p, '\n');
    sl_pen_view(&p, t->text);
    while (p.rc == SL_OK && (out->len - p.begin + SL_SALT_BYTES) % STEP != 0) /* TELL-2 */
        sl_pen_u8(&p, '\n');
    return sl_pen_done(&p);
}

sl_rc sl_telling_read(struct sl_view in, struct sl_telling *ret, struct sl_err *err)
{
    const char *what = _("a testimony");
    struct sl_cur c = sl_cur_over(in);

    SL_TRY(sl_stamp_read(&c, MAGIC, what, err));
    if ((in.len + SL_SALT_BYTES) % STEP != 0 || in.len + SL_SALT_BYTES > SL_TELLING_BYTES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: it is %zu bytes long, which is not one of the allowed sizes"), what,
            in.len); /* TELL-2 */
    struct sl_view rest = sl_cur_take(&c, c.left);
    const uint8_t *gap = memmem(rest.at, rest.len, "\n\n", 2);
    if (gap == NULL)
        return sl_fail(
            err, SL_E_BROKEN,
            _("%s is invalid: it has no empty line between its header fields and its text"), what);
    struct sl_telling t = { .words = { rest.at, (size_t)(gap + 1 - rest.at) } };
    t.text = (struct sl_view){ gap + 2, rest.len - t.words.len - 1 };
    while (t.text.len > 0 && t.text.at[t.text.len - 1] == '\n')
        t.text.len--;
    SL_TRY(judge_words(&t, SL_E_BROKEN, err));
    if (sl_telling_judge_text(t.text, NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s contains text that is not allowed: invisible characters, or bytes "
                         "that are not UTF-8"),
                       what);
    *ret = t;
    return SL_OK;
}

void sl_telling_key_id(const uint8_t session[SL_SIGN_PUBLIC_BYTES], struct sl_id *ret)
{
    static const char purpose[] = "safelight/1 text"; /* and the zero byte behind it */
    uint8_t hash[SL_SHA256_BYTES];
    const struct sl_view pieces[] = { { (const uint8_t *)purpose, sizeof purpose },
                                      { session, SL_SIGN_PUBLIC_BYTES } };

    sl_sha256_of_pieces(pieces, 2, hash);
    memcpy(ret->bytes, hash, sizeof ret->bytes);
}

/* ---- words ---- */

struct sl_view sl_telling_word(const struct sl_telling *t, const char *name)
{
    struct sl_view rest = t->words;

    while (rest.len > 0) {
        struct sl_view value = sl_view_until(&rest, '\n');
        if (sl_view_is(sl_view_until(&value, '='), name))
            return value;
    }
    return (struct sl_view){ 0 };
}

static int by_name(const void *a, const void *b)
{
    const struct sl_telling_word *const *x = a, *const *y = b;

    return strcmp((*x)->name, (*y)->name);
}

sl_rc sl_telling_words(const struct sl_telling_word *words, size_t count, struct sl_buf *out,
                       struct sl_err *err)
{
    const struct sl_telling_word *order[WORDS_MOST];
    struct sl_pen p = sl_pen_to(out, err);

    if (count > WORDS_MOST)
        return sl_fail(err, SL_E_USAGE,
                       _("a testimony has too many fields (name=value lines before its text)"));
    for (size_t i = 0; i < count; i++)
        order[i] = &words[i];
    qsort(order, count, sizeof(void *), by_name);
    for (size_t i = 0; i < count; i++) {
        if (order[i]->value.len == 0)
            continue;
        sl_pen_view(&p, sl_view_of(order[i]->name));
        sl_pen_u8(&p, '=');
        sl_pen_view(&p, order[i]->value);
        sl_pen_u8(&p, '\n');
    }
    return sl_pen_done(&p);
}
