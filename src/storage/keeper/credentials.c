/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates a keeper's stored credentials, looks up their values, and restricts them to one role.
 * Values stay in guarded memory throughout, and no message shows them.
 */
#include "keeper/credentials.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/limits.h"
#include "base/message.h"
#include "keeper/credentials_internal.h"

static const char *const PARTS[FOR_ALL + 1] = { "write", "read", "audit", "entry", NULL };

/* ---- names ---- */

int sl_access_part_of(struct sl_view name, size_t *prefix)
{
    *prefix = 0;
    for (int i = 0; i < FOR_ALL; i++) {
        size_t len = strlen(PARTS[i]);
        if (name.len < len || memcmp(name.at, PARTS[i], len) != 0)
            continue;
        if (name.len == len)
            return i;
        if (name.at[len] == '.' && i != SL_ACCESS_ENTRY) { /* 0.1 takes no such name */
            *prefix = len + 1;
            return i;
        }
    }
    return FOR_ALL;
}

bool sl_access_is_name(struct sl_view name)
{
    size_t prefix = 0;

    (void)sl_access_part_of(name, &prefix);
    name.at += prefix;
    name.len -= prefix;
    for (size_t i = 0; i < name.len; i++) {
        uint8_t c = name.at[i];
        bool inner = i > 0 && ((c >= '0' && c <= '9') || c == '-');
        if (!(c >= 'a' && c <= 'z') && !inner)
            return false;
    }
    return name.len > 0 && name.len <= SL_ACCESS_NAME_MAX;
}

/* UTF-8 without control characters, and no blank at either end, where nobody could see it. */
bool sl_access_is_value(struct sl_view value)
{
    if (value.len == 0 || value.at[0] == ' ' || value.at[value.len - 1] == ' ')
        return false;
    while (value.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_point(value, &len);
        if (len == 0 || point < 0x20 || (point >= 0x7f && point < 0xa0))
            return false;
        value.at += len;
        value.len -= len;
    }
    return true;
}

static bool split(struct sl_view line, struct word *ret)
{
    const uint8_t *sign = line.len > 0 ? memchr(line.at, '=', line.len) : NULL;

    *ret = (struct word){ .line = line, .name = sign != NULL ? (size_t)(sign - line.at) : 0 };
    return sign != NULL && sl_access_is_name((struct sl_view){ line.at, ret->name });
}

static struct sl_view value_of(const struct word *w)
{
    return (struct sl_view){ w->line.at + w->name + 1, w->line.len - w->name - 1 };
}

int sl_access_compare_names(const void *a, const void *b)
{
    const struct word *x = a, *y = b;
    int order = memcmp(x->line.at, y->line.at, x->name < y->name ? x->name : y->name);

    return order != 0 ? order : x->name < y->name ? -1 : x->name > y->name;
}

static bool find(struct sl_view words, const char *part, const char *name, struct sl_view *ret)
{
    size_t head = part != NULL ? strlen(part) + 1 : 0, len = strlen(name);

    while (words.len > 0) {
        struct sl_view line = sl_view_until(&words, '\n');
        if (line.len <= head + len || line.at[head + len] != '=' ||
            (part != NULL && (memcmp(line.at, part, head - 1) != 0 || line.at[head - 1] != '.')) ||
            memcmp(line.at + head, name, len) != 0)
            continue;
        *ret = (struct sl_view){ line.at + head + len + 1, line.len - head - len - 1 };
        return true;
    }
    return false;
}

bool sl_access_find_value(struct sl_view words, int part, const char *name, struct sl_view *ret)
{
    return find(words, PARTS[part], name, ret) || find(words, NULL, name, ret) ||
           (part == SL_ACCESS_AUDIT && find(words, PARTS[SL_ACCESS_READ], name, ret));
}

/* ---- the stored form ---- */

sl_rc sl_access_fail_too_many(struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("too many credentials for one keeper: the limit is %u values and %u bytes in total\n"
          "  a file named with '@' counts as its size plus one third"),
        SL_ACCESS_WORDS_MAX, SL_ACCESS_MAX);
}

sl_rc sl_access_join_sorted(struct word *words, size_t count, struct sl_secret **ret,
                            struct sl_err *err)
{
    SL_AUTO_FREE(secret) *whole = NULL;
    size_t len = 0, at = 0;

    for (size_t i = 0; i < count; i++)
        len += words[i].line.len + 1;
    if (len == 0) {
        *ret = NULL;
        return SL_OK;
    }
    qsort(words, count, sizeof *words, sl_access_compare_names);
    SL_TRY(sl_secret_blank(len, &whole, err));
    uint8_t *to = sl_secret_fill(whole);
    for (size_t i = 0; i < count; i++) {
        memcpy(to + at, words[i].line.at, words[i].line.len);
        at += words[i].line.len;
        to[at++] = '\n';
    }
    *ret = SL_TAKE(whole);
    return SL_OK;
}

sl_rc sl_access_check(struct sl_view words, struct sl_err *err)
{
    struct word before = { 0 };
    size_t count = 0;
    bool good = words.len > 0 && words.len <= SL_ACCESS_MAX && words.at[words.len - 1] == '\n';

    while (good && words.len > 0) {
        struct word w = { 0 };
        good = count++ < SL_ACCESS_WORDS_MAX && split(sl_view_until(&words, '\n'), &w) &&
               sl_access_is_value(value_of(&w)) &&
               (count == 1 || sl_access_compare_names(&before, &w) < 0);
        before = w;
    }
    return good ? SL_OK : sl_fail(err, SL_E_BROKEN, _("a keeper's credentials are damaged"));
}

bool sl_access_word(const struct sl_secret *access, enum sl_access_part part, const char *name,
                    struct sl_view *ret)
{
    *ret = (struct sl_view){ 0 };
    if (access == NULL)
        return false;
    return sl_access_find_value(sl_secret_expose(access), (int)part, name, ret);
}

/* ---- narrowing ---- */

/* Has one of these parts (bit i: part i) a word of its own of that name? */
static bool has_own(struct sl_view words, unsigned parts, struct sl_view name)
{
    while (words.len > 0) {
        struct word w;
        size_t prefix = 0;
        if (!split(sl_view_until(&words, '\n'), &w))
            continue;
        int part = sl_access_part_of((struct sl_view){ w.line.at, w.name }, &prefix);
        if (part != FOR_ALL && (parts >> part & 1) != 0 && w.name - prefix == name.len &&
            memcmp(w.line.at + prefix, name.at, name.len) == 0)
            return true;
    }
    return false;
}

static sl_rc narrow(const struct sl_secret *access, unsigned parts, struct sl_secret **ret,
                    bool *told_apart, struct sl_err *err)
{
    struct word words[SL_ACCESS_WORDS_MAX];
    size_t count = 0;

    *told_apart = true;
    if (access == NULL) {
        *ret = NULL;
        return SL_OK;
    }
    struct sl_view all = sl_secret_expose(access), rest = all;
    *told_apart = false;
    while (rest.len > 0) {
        struct word w;
        size_t prefix = 0;
        if (!split(sl_view_until(&rest, '\n'), &w) || count == SL_ACCESS_WORDS_MAX)
            return sl_access_check(all, err);
        struct sl_view name = { w.line.at, w.name };
        int part = sl_access_part_of(name, &prefix);
        bool mine = part == FOR_ALL ? !has_own(all, parts, name) : (parts >> part & 1) != 0;
        *told_apart |= part != FOR_ALL;
        if (mine)
            words[count++] = w;
    }
    return sl_access_join_sorted(words, count, ret, err);
}

sl_rc sl_access_narrow(const struct sl_secret *access, enum sl_access_part part,
                       struct sl_secret **ret, bool *narrower, struct sl_err *err)
{
    return narrow(access, 1u << part, ret, narrower, err);
}

sl_rc sl_access_for_reader(const struct sl_secret *access, struct sl_secret **ret,
                           struct sl_err *err)
{
    bool told_apart = false;

    return narrow(access, 1u << SL_ACCESS_READ | 1u << SL_ACCESS_AUDIT | 1u << SL_ACCESS_ENTRY, ret,
                  &told_apart, err);
}

sl_rc sl_access_with_entry(const struct sl_secret *access, struct sl_view token,
                           struct sl_secret **ret, struct sl_err *err)
{
    static const char name[] = "entry=";
    SL_AUTO_FREE(secret) *line = NULL;
    struct word words[SL_ACCESS_WORDS_MAX + 1];
    struct sl_view rest = access != NULL ? sl_secret_expose(access) : (struct sl_view){ 0 };
    size_t count = 0, len = sizeof name - 1 + SL_HEX_TEXT(token.len);

    while (rest.len > 0 && count < SL_ACCESS_WORDS_MAX) {
        if (!split(sl_view_until(&rest, '\n'), &words[count]))
            return sl_fail(err, SL_E_BROKEN, _("a keeper's credentials are damaged"));
        bool old = words[count].name == sizeof name - 2 &&
                   memcmp(words[count].line.at, name, sizeof name - 1) == 0;
        count += old ? 0 : 1;
    }
    if (count == SL_ACCESS_WORDS_MAX ||
        (access != NULL && sl_secret_expose(access).len + len + 1 > SL_ACCESS_MAX))
        return sl_access_fail_too_many(err);
    SL_TRY(sl_secret_blank(len, &line, err));
    memcpy(sl_secret_fill(line), name, sizeof name - 1);
    sl_hex_write(token, (char *)sl_secret_fill(line) + sizeof name - 1);
    words[count++] = (struct word){ sl_secret_expose(line), sizeof name - 2 };
    return sl_access_join_sorted(words, count, ret, err);
}
