/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches a message against the tables of patterns, and against the system's error descriptions.
 */
#include "cli/message_kinds.h"

#include <errno.h>
#include <string.h>

#define NUMBER_DIGITS_MAX 15u /* JavaScript holds such a number exactly */

struct match {
    struct sl_cli_message message;
    size_t first_value_len, pattern_len;
};

static struct sl_view skip_bytes(struct sl_view text, size_t count)
{
    return (struct sl_view){ text.at + count, text.len - count };
}

static bool starts_with(struct sl_view text, struct sl_view prefix)
{
    return text.len >= prefix.len && memcmp(text.at, prefix.at, prefix.len) == 0;
}

static struct sl_view take_value(struct sl_view *text, struct sl_view following, bool is_number)
{
    struct sl_view value = { text->at, 0 };

    for (; text->len > 0 && text->at[0] != '\n'; value.len++) {
        if (is_number ? text->at[0] < '0' || text->at[0] > '9'
                      : following.len > 0 && starts_with(*text, following))
            break;
        *text = skip_bytes(*text, 1);
    }
    return value;
}

static bool match_pattern(const struct sl_cli_message_pattern *row, struct sl_view text,
                          struct match *ret)
{
    struct sl_view pattern = sl_view_of(row->pattern);
    struct sl_cli_message *message = &ret->message;

    *ret = (struct match){ .message.kind = row->kind, .pattern_len = pattern.len };
    for (struct sl_view literal = sl_view_until(&pattern, '{'); starts_with(text, literal);) {
        if (pattern.len == 0)
            return true;
        struct sl_cli_message_value value = { .is_number = pattern.at[0] == '#' };
        text = skip_bytes(text, literal.len);
        value.name = skip_bytes(sl_view_until(&pattern, '}'), value.is_number ? 1 : 0);
        literal = sl_view_until(&pattern, '{');
        value.text = take_value(&text, literal, value.is_number);
        if (value.is_number && (value.text.len == 0 || value.text.len > NUMBER_DIGITS_MAX))
            return false;
        if (ret->first_value_len == 0)
            ret->first_value_len = value.text.len;
        if (sl_view_is(value.name, "cause"))
            message->cause = value.text;
        else if (value.name.len > 0 && message->value_count < SL_CLI_MESSAGE_VALUES_MAX)
            message->values[message->value_count++] = value;
    }
    return false;
}

/* If one message quotes another, the inner one's pattern may match too, with the beginning of the
 * outer message in its first value. So the shorter value wins, and then the more exact pattern. */
static bool is_better_match(const struct match *a, const struct match *b)
{
    return a->first_value_len != b->first_value_len ? a->first_value_len < b->first_value_len
                                                    : a->pattern_len > b->pattern_len;
}

static struct sl_cli_message find_in_tables(struct sl_view text)
{
    static const struct sl_cli_message_pattern *const tables[] = {
        sl_cli_message_patterns_backup,  sl_cli_message_patterns_footage,
        sl_cli_message_patterns_keepers, sl_cli_message_patterns_people,
        sl_cli_message_patterns_system,  NULL,
    };
    struct match best = { .first_value_len = SIZE_MAX }, match;

    for (size_t i = 0; tables[i] != NULL; i++)
        for (const struct sl_cli_message_pattern *row = tables[i]; row->kind != NULL; row++)
            if (match_pattern(row, text, &match) && is_better_match(&match, &best))
                best = match;
    return best.message;
}

/* Returns the kind of the errno description that ends `line`, or NULL. Each C library has its own
 * descriptions, so they cannot be patterns. */
static const char *find_system_error(struct sl_view line, struct sl_view *description)
{
    static const struct {
        const char *kind;
        int number;
    } errors[] = {
        { "disk-full", ENOSPC },     { "disk-full", EDQUOT },    { "disk-gone", ENODEV },
        { "disk-gone", ENXIO },      { "disk-gone", ENOMEDIUM }, { "disk-gone", ESTALE },
        { "disk-gone", ENOTCONN },   { "not-found", ENOENT },    { "read-only", EROFS },
        { "no-permission", EACCES }, { "no-permission", EPERM }, { "io-error", EIO },
        { "file-too-large", EFBIG }, { "file-in-use", EBUSY },   { "out-of-memory", ENOMEM },
    };

    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++) {
        const char *known = strerrordesc_np(errors[i].number);
        if (known == NULL || strlen(known) > line.len)
            continue;
        const struct sl_view end = skip_bytes(line, line.len - strlen(known));
        if (sl_view_is(end, known)) {
            *description = end;
            return errors[i].kind;
        }
    }
    return NULL;
}

static struct sl_view find_first_known_line(struct sl_view lines)
{
    while (lines.len > 0) {
        struct sl_view line = sl_view_until(&lines, '\n'), description;
        while (line.len > 0 && line.at[0] == ' ')
            line = skip_bytes(line, 1);
        if (find_in_tables(line).kind != NULL || find_system_error(line, &description) != NULL)
            return line;
    }
    return lines;
}

struct sl_cli_message sl_cli_message_identify(struct sl_view text)
{
    struct sl_cli_message message = find_in_tables(text);
    struct sl_view description = { 0 };
    const char *system_kind = find_system_error(sl_view_until(&text, '\n'), &description);

    if (message.kind == NULL)
        message.kind = system_kind;
    else if (message.cause.len == 0)
        message.cause = description;
    if (message.cause.len == 0)
        message.cause = find_first_known_line(text);
    return message;
}
