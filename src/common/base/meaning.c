/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores a tag in struct sl_meaning, and reads the values back.
 */
#include "base/meaning.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/utf8.h"

/* One long path must leave space for the values after it. */
#define VALUE_MAX 400

struct writer {
    struct sl_meaning meaning;
    size_t used;
};

/* Stores the first line of `text`, shortened if necessary. */
static void put_value(struct writer *w, unsigned depth, const char *name, bool is_number,
                      const char *text)
{
    const size_t available = sizeof w->meaning.values - 1 - w->used;
    char *out = w->meaning.values + w->used;

    if (text == NULL || depth >= SL_MEANING_DEPTH)
        return;
    const size_t len = strcspn(text, "\n");
    if (available < strlen(name) + sizeof "0=" + (is_number ? len : 0))
        return;
    (void)snprintf(out, available, "%u%s%s%.*s", depth, name, is_number ? "#" : "=",
                   len < VALUE_MAX ? (int)len : VALUE_MAX, text);
    const size_t whole = sl_utf8_trim_partial_char(out).len;
    out[whole] = out[whole + 1] = '\0';
    w->used += whole + 1;
}

static void put_number(struct writer *w, const char *name, const uint64_t *number)
{
    char digits[24];

    if (number == NULL)
        return;
    (void)snprintf(digits, sizeof digits, "%" PRIu64, *number);
    put_value(w, 0, name, true, digits);
}

/* The text comes last, because no screen needs it if the values fit. */
static void put_cause(struct writer *w, unsigned depth, const struct sl_err *cause)
{
    const struct sl_meaning *from = &cause->meaning;
    struct sl_meaning_value value;
    /* A full chain loses its first link, because its last one says what to fix. */
    const unsigned shift = from->kinds[SL_MEANING_DEPTH - 1][0] == '\0' ? depth : depth - 1;

    for (size_t i = depth; i < SL_MEANING_DEPTH; i++)
        memcpy(w->meaning.kinds[i], from->kinds[i - shift], sizeof *from->kinds - 1);
    for (size_t offset = 0; sl_meaning_next_value(from, &offset, &value);)
        if (value.depth + shift >= depth)
            put_value(w, value.depth + shift, value.name, value.is_number, value.text);
    if (shift == depth)
        put_value(w, depth, "text", false, cause->text);
}

struct sl_meaning sl_meaning_of(const struct sl_tag *tag)
{
    struct writer w = { 0 };

    if (tag == NULL || tag->kind == NULL)
        return tag != NULL && tag->cause != NULL ? tag->cause->meaning : w.meaning;
    const char *const texts[][2] = {
        { "keeper", tag->keeper },   { "roll", tag->roll },     { "locker", tag->locker },
        { "keepers", tag->keepers }, { "others", tag->others }, { "wanted", tag->wanted },
        { "file", tag->file },       { "name", tag->name },     { "clips", tag->clips },
        { "address", tag->address },
    };
    (void)snprintf(w.meaning.kinds[0], sizeof *w.meaning.kinds, "%s", tag->kind);
    put_number(&w, "count", tag->count);
    put_number(&w, "needed", tag->needed);
    put_number(&w, "speed", tag->speed);
    put_number(&w, "word", tag->word);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        put_value(&w, 0, texts[i][0], false, texts[i][1]);
    if (tag->cause != NULL && tag->cause->text[0] != '\0')
        put_cause(&w, 1, tag->cause);
    return w.meaning;
}

void sl_meaning_append_advice(struct sl_meaning *meaning, const struct sl_err *advice)
{
    struct writer w = { .meaning = *meaning };
    struct sl_meaning_value value;
    unsigned last = 0;

    while (sl_meaning_next_value(meaning, &w.used, &value))
        last = value.depth > last ? value.depth : last;
    put_cause(&w, last + 1, advice);
    *meaning = w.meaning;
}

bool sl_meaning_has_kind(const struct sl_meaning *meaning, const char *kind)
{
    for (size_t i = 0; i < SL_MEANING_DEPTH; i++)
        if (strncmp(meaning->kinds[i], kind, sizeof *meaning->kinds) == 0)
            return true;
    return false;
}

bool sl_meaning_is_refusal(const struct sl_meaning *meaning)
{
    return sl_meaning_has_kind(meaning, "server-limit") ||
           sl_meaning_has_kind(meaning, "server-refuses");
}

/* A calling program's callback may fill in only the text of an error, so expect any bytes. */
bool sl_meaning_next_value(const struct sl_meaning *meaning, size_t *offset,
                           struct sl_meaning_value *ret)
{
    const char *item = meaning->values + *offset;

    if (memchr(item, '\0', sizeof meaning->values - *offset) == NULL || item[0] == '\0')
        return false;
    const char *name = item + 1;
    const size_t len = strcspn(name, "=#");
    if (name[len] == '\0' || len >= sizeof ret->name)
        return false;
    *ret = (struct sl_meaning_value){ .depth = (unsigned)(item[0] - '0'),
                                      .is_number = name[len] == '#',
                                      .text = name + len + 1 };
    memcpy(ret->name, name, len);
    *offset += strlen(item) + 1;
    return true;
}
