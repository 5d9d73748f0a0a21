/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a message as JSON, with its kind, values and causes.
 */
#include "cli/message_json.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "base/utf8.h"

#define TEXT_BYTES 4096u /* more than any message */

/* The writer refuses invalid UTF-8, and one bad name in a warning must not spoil the result. */
static void put_text(struct sl_json_writer *writer, const char *key, struct sl_view text)
{
    char shown[TEXT_BYTES], *at = shown;

    (void)snprintf(shown, sizeof shown, "%.*s", (int)text.len, (const char *)text.at);
    sl_user_paths_convert_message(shown);
    for (size_t left = strlen(shown), len = 0; left > 0; at += len, left -= len) {
        (void)sl_utf8_decode_char((struct sl_view){ (const uint8_t *)at, left }, &len);
        if (len == 0)
            at[len++] = '?';
    }
    sl_json_put_string(writer, key, shown);
}

static void put_kind(struct sl_json_writer *writer, const struct sl_meaning *meaning,
                     unsigned depth)
{
    struct sl_meaning_value value;

    if (meaning->kinds[depth][0] == '\0')
        return;
    sl_json_put_string(writer, "kind", meaning->kinds[depth]);
    sl_json_begin_object(writer, "values");
    for (size_t offset = 0; sl_meaning_next_value(meaning, &offset, &value);) {
        if (value.depth != depth || strcmp(value.name, "text") == 0)
            continue;
        if (value.is_number)
            sl_json_put_u64(writer, value.name, sl_view_number(sl_view_of(value.text)));
        else
            put_text(writer, value.name, sl_view_of(value.text));
    }
    sl_json_end(writer);
}

/* Returns NULL if there is no cause at this depth. */
static const char *find_cause_text(const struct sl_meaning *meaning, unsigned depth)
{
    struct sl_meaning_value value;

    for (size_t offset = 0; sl_meaning_next_value(meaning, &offset, &value);)
        if (value.depth == depth && strcmp(value.name, "text") == 0)
            return value.text;
    return meaning->kinds[depth][0] != '\0' ? "" : NULL;
}

void sl_cli_message_put_fields(struct sl_json_writer *writer, struct sl_view text,
                               const struct sl_meaning *meaning)
{
    unsigned depth = 1;

    put_text(writer, "text", text);
    put_kind(writer, meaning, 0);
    for (; depth < SL_MEANING_DEPTH; depth++) {
        const char *cause = find_cause_text(meaning, depth);
        if (cause == NULL)
            break;
        sl_json_begin_object(writer, "cause");
        put_text(writer, "text", sl_view_of(cause));
        put_kind(writer, meaning, depth);
    }
    for (; depth > 1; depth--)
        sl_json_end(writer);
}

static void put_object(struct sl_json_writer *writer, const char *key, struct sl_view text,
                       const struct sl_meaning *meaning)
{
    if (text.len == 0 || writer->rc != SL_OK)
        return;
    sl_json_begin_object(writer, key);
    sl_cli_message_put_fields(writer, text, meaning);
    sl_json_end(writer);
}

void sl_cli_message_put(struct sl_json_writer *writer, const char *key, const char *text,
                        const struct sl_meaning *meaning)
{
    put_object(writer, key, sl_utf8_trim_partial_char(text), meaning);
}

void sl_cli_message_put_list(struct sl_json_writer *writer, const char *key, struct sl_view texts,
                             uint8_t separator, const struct sl_meaning *meanings)
{
    sl_json_begin_array(writer, key);
    while (texts.len > 0)
        put_object(writer, NULL, sl_view_until(&texts, separator), meanings++);
    sl_json_end(writer);
}
