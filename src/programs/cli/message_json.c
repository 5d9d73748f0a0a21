/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a message as JSON, with the kind and the values that message_kinds.c finds in it.
 */
#include "cli/message_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "base/utf8.h"
#include "cli/message_kinds.h"

#define CAUSES_MAX 3u

/* Writes "C1 to C3, C7 and 2 more" as "C1 .. C3, C7 ...", which suits every language. */
static void put_clip_list(struct sl_json_writer *writer, const char *key, struct sl_view clips)
{
    char text[512];

    (void)snprintf(text, sizeof text, "%.*s", (int)clips.len, (const char *)clips.at);
    for (char *range = strstr(text, " to "); range != NULL; range = strstr(range, " to "))
        range[1] = range[2] = '.';
    char *more = strstr(text, " and ");
    if (more != NULL)
        memcpy(more, " ...", sizeof " ...");
    sl_json_put_view(writer, key, sl_utf8_trim_partial_char(text));
}

static void put_kind_and_values(struct sl_json_writer *writer, const struct sl_cli_message *message)
{
    if (message->kind == NULL)
        return;
    sl_json_put_string(writer, "kind", message->kind);
    sl_json_begin_object(writer, "values");
    for (size_t i = 0; i < message->value_count; i++) {
        const struct sl_cli_message_value *value = &message->values[i];
        char key[16];
        (void)snprintf(key, sizeof key, "%.*s", (int)value->name.len, (const char *)value->name.at);
        if (value->is_number)
            sl_json_put_u64(writer, key, sl_view_number(value->text));
        else if (strcmp(key, "clips") == 0)
            put_clip_list(writer, key, value->text);
        else
            sl_json_put_view(writer, key, value->text);
    }
    sl_json_end(writer);
}

static void put_fields_and_causes(struct sl_json_writer *writer, struct sl_view text)
{
    unsigned depth = 0;

    for (;; depth++) {
        const struct sl_cli_message message = sl_cli_message_identify(text);
        sl_json_put_view(writer, "text", text);
        put_kind_and_values(writer, &message);
        if (message.cause.len == 0 || depth == CAUSES_MAX)
            break;
        sl_json_begin_object(writer, "cause");
        text = message.cause;
    }
    for (; depth > 0; depth--)
        sl_json_end(writer);
}

/* The writer refuses invalid UTF-8, and one bad name in a warning must not spoil the result. */
static void replace_invalid_utf8(char *text)
{
    for (size_t left = strlen(text), len = 0; left > 0; text += len, left -= len) {
        (void)sl_utf8_decode_char((struct sl_view){ (const uint8_t *)text, left }, &len);
        if (len == 0)
            text[len++] = '?';
    }
}

void sl_cli_message_put_fields(struct sl_json_writer *writer, struct sl_view text)
{
    char *shown = calloc(text.len + 1, 1);

    if (shown == NULL) {
        put_fields_and_causes(writer, sl_utf8_is_valid(text) ? text : sl_view_of("?"));
        return;
    }
    memcpy(shown, text.at, text.len);
    sl_user_paths_convert_message(shown);
    replace_invalid_utf8(shown);
    put_fields_and_causes(writer, sl_view_of(shown));
    free(shown);
}

static void put_object(struct sl_json_writer *writer, const char *key, struct sl_view text)
{
    if (text.len == 0 || writer->rc != SL_OK)
        return;
    sl_json_begin_object(writer, key);
    sl_cli_message_put_fields(writer, text);
    sl_json_end(writer);
}

void sl_cli_message_put(struct sl_json_writer *writer, const char *key, const char *text)
{
    put_object(writer, key, sl_utf8_trim_partial_char(text));
}

void sl_cli_message_put_list(struct sl_json_writer *writer, const char *key, struct sl_view texts,
                             uint8_t separator)
{
    sl_json_begin_array(writer, key);
    while (texts.len > 0)
        put_object(writer, NULL, sl_view_until(&texts, separator));
    sl_json_end(writer);
}
