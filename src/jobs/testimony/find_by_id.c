/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a testimony by a prefix of its id (TELL-11). The writer of a testimony chooses its id, so
 * several may match; they are then listed, and none is chosen.
 */
#include <string.h>

#include "base/message.h"
#include "testimony/internal.h"

#define HEX_DIGITS "0123456789abcdef"

/* "ID" or "ID~FINGERPRINT"; a prefix of either part is enough */
struct id_query {
    const char *text, *fingerprint;
    size_t id_digits;
};

static sl_rc parse_id_query(const char *text, struct id_query *ret, struct sl_err *err)
{
    const size_t digits = strspn(text, HEX_DIGITS);
    const char *rest = text + digits + (text[digits] == '~' ? 1 : 0);

    *ret = (struct id_query){ text, rest, digits };
    if (digits >= SL_ID_DIGITS_MIN && rest[strspn(rest, HEX_DIGITS)] == '\0')
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("give at least the first %u digits of the testimony's id, as `safelight "
                     "testimony list` shows it"),
                   SL_ID_DIGITS_MIN);
}

sl_rc sl_testimony_parse_id_prefix(const char *name, struct sl_view *ret, struct sl_err *err)
{
    struct id_query query;

    SL_TRY(parse_id_query(name, &query, err));
    *ret = (struct sl_view){ (const uint8_t *)name, query.id_digits };
    return SL_OK;
}

static bool matches_id_query(const struct id_query *query, const struct sl_testimony_entry *item)
{
    return query->id_digits <= item->id.len &&
           memcmp(item->id.at, query->text, query->id_digits) == 0 &&
           strncmp(item->fingerprint, query->fingerprint, strlen(query->fingerprint)) == 0;
}

static bool is_trusted(const struct sl_testimony_item *testimony)
{
    return sl_testimony_entry_is_trusted(testimony->submission);
}

static void print_matching_testimonies(struct sl *sl, const struct sl_testimony_list *list,
                                       const struct id_query *query)
{
    for (const struct sl_testimony_item *testimony = list->at; testimony < list->at + list->count;
         testimony++) {
        const struct sl_testimony_entry *item = testimony->submission;
        if (matches_id_query(query, item))
            sl_warn(sl, NULL,
                    is_trusted(testimony)
                        ? _("the id '%s' matches testimony %.*s~%s, by '%s' on %s")
                        : _("the id '%s' matches testimony %.*s~%s, by '%s' on %s, which "
                            "is not trusted"),
                    query->text, (int)item->id.len, (const char *)item->id.at, item->fingerprint,
                    sl_printable(sl_message_person(item->entry->fields->author.alias)).text,
                    sl_timestamps_format_day(item->entry->claimed_time).text);
    }
}

sl_rc sl_testimony_fail_ambiguous_id(const char *name, size_t count, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("%zu testimony ids begin with '%s': give one of the full names listed above"),
                   count, name);
}

sl_rc sl_testimony_find_by_id(struct sl *sl, const struct sl_testimony_list *list, const char *name,
                              const struct sl_testimony_item **ret, size_t *count,
                              struct sl_err *err)
{
    const struct sl_testimony_item *found = NULL;
    size_t matching = 0, trusted = 0;
    bool same_id = true;
    struct id_query query;

    SL_TRY(parse_id_query(name, &query, err));
    for (size_t i = 0; i < list->count; i++) {
        matching += matches_id_query(&query, list->at[i].submission) ? 1 : 0;
        trusted +=
            matches_id_query(&query, list->at[i].submission) && is_trusted(&list->at[i]) ? 1 : 0;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct sl_testimony_item *testimony = &list->at[i];
        if (!matches_id_query(&query, testimony->submission) ||
            (trusted > 0 && !is_trusted(testimony)))
            continue;
        same_id &= found == NULL || memcmp(found->submission->id.at, testimony->submission->id.at,
                                           testimony->submission->id.len) == 0;
        if (found == NULL || (found->review == NULL && testimony->review != NULL))
            found = testimony;
    }
    if (found == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("no testimony id begins with '%s'\n"
                         "  to see the ids: safelight testimony list"),
                       name);
    if (matching > 1)
        print_matching_testimonies(sl, list, &query);
    *count = trusted > 0 ? trusted : matching;
    if (!same_id)
        return sl_testimony_fail_ambiguous_id(name, *count, err);
    *ret = found;
    return SL_OK;
}

sl_rc sl_testimony_find_unique(struct sl *sl, const struct sl_testimony_list *list,
                               const char *name, const struct sl_testimony_item **ret,
                               struct sl_err *err)
{
    const struct sl_testimony_item *found = NULL;
    size_t count = 0;

    SL_TRY(sl_testimony_find_by_id(sl, list, name, &found, &count, err));
    if (count > 1)
        return sl_testimony_fail_ambiguous_id(name, count, err);
    *ret = found;
    return SL_OK;
}
