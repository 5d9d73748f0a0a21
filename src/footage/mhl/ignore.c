/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches paths against .gitignore-style patterns. Patterns are untrusted, so matching time is
 * bounded by pattern length times path length, for any number of wildcards.
 */
#include "mhl/ignore.h"

#include <string.h>

#include "base/message.h"
#include "mhl/paths.h"

struct sl_mhl_ignore sl_mhl_ignore_make_empty(void)
{
    return (struct sl_mhl_ignore){ .text = sl_buf_upto((size_t)SL_MHL_PATTERNS_MAX *
                                                       (SL_MHL_PATTERN_BYTES_MAX + 1)) };
}

void sl_mhl_ignore_clear(struct sl_mhl_ignore *ignore)
{
    sl_buf_clear(&ignore->text);
    ignore->count = 0;
}

const char *sl_mhl_ignore_get_pattern(const struct sl_mhl_ignore *ignore, size_t index)
{
    const char *at = (const char *)ignore->text.at;

    if (index >= ignore->count)
        return NULL;
    while (index-- > 0)
        at += strlen(at) + 1;
    return at;
}

sl_rc sl_mhl_ignore_add_pattern(struct sl_mhl_ignore *ignore, struct sl_view pattern,
                                struct sl_err *err)
{
    const char *at = (const char *)ignore->text.at;

    for (size_t n = 0; n < ignore->count; n++, at += strlen(at) + 1) {
        if (strlen(at) == pattern.len && memcmp(at, pattern.at, pattern.len) == 0)
            return SL_OK;
    }
    if (ignore->count == SL_MHL_PATTERNS_MAX || pattern.len > SL_MHL_PATTERN_BYTES_MAX ||
        memchr(pattern.at, '\0', pattern.len) != NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("the checksum manifest has more than %u patterns of files to ignore, or a "
                         "pattern longer than %u bytes"),
                       SL_MHL_PATTERNS_MAX, SL_MHL_PATTERN_BYTES_MAX);
    SL_TRY(sl_buf_put(&ignore->text, pattern, err));
    SL_TRY(sl_buf_put(&ignore->text, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    ignore->count++;
    return SL_OK;
}

struct ignore_rule {
    struct sl_view glob;
    bool negated, folders_only, anchored;
};

static bool parse_ignore_rule(const char *pattern, struct ignore_rule *ret)
{
    struct sl_view g = sl_view_of(pattern);
    struct ignore_rule rule = { 0 };

    while (g.len > 0 && g.at[g.len - 1] == ' ' && !(g.len > 1 && g.at[g.len - 2] == '\\'))
        g.len--;
    if (g.len == 0 || g.at[0] == '#')
        return false;
    rule.negated = g.at[0] == '!';
    g.at += rule.negated;
    g.len -= rule.negated;
    rule.folders_only = g.len > 0 && g.at[g.len - 1] == '/';
    g.len -= rule.folders_only;
    rule.anchored = g.len > 0 && memchr(g.at, '/', g.len) != NULL;
    if (g.len > 0 && g.at[0] == '/') {
        g.at++;
        g.len--;
    }
    rule.glob = g;
    *ret = rule;
    return g.len > 0;
}

/* One element of a glob pattern: its length in bytes, and whether it matches a given character. */
struct glob_element {
    size_t len;
    bool star, spans_folders; /* any wildcard "*"; a "**" that can match whole folders */
    bool matches;
};

static struct glob_element match_character_class(const uint8_t *at, size_t len, uint8_t c)
{
    size_t i = 1;
    bool negated = len > 1 && (at[1] == '!' || at[1] == '^');
    bool in_class = false;

    i += negated;
    for (bool first = true; i < len && (first || at[i] != ']'); first = false) {
        i += at[i] == '\\' && i + 1 < len;
        uint8_t low = at[i++], high = low;
        if (i + 1 < len && at[i] == '-' && at[i + 1] != ']') {
            i++;
            i += at[i] == '\\' && i + 1 < len;
            high = at[i++];
        }
        in_class = in_class || (c >= low && c <= high);
    }
    if (i >= len) /* A bracket that is never closed is an ordinary character. */
        return (struct glob_element){ .len = 1, .matches = c == '[' };
    return (struct glob_element){ .len = i + 1, .matches = c != '/' && in_class != negated };
}

static struct glob_element match_glob_element(struct sl_view glob, size_t at, uint8_t c)
{
    const uint8_t *g = glob.at + at;
    size_t left = glob.len - at;

    if (g[0] == '*') {
        size_t stars = 1;
        while (stars < left && g[stars] == '*')
            stars++;
        bool is_component = (at == 0 || g[-1] == '/') && (stars == left || g[stars] == '/');
        return (struct glob_element){ .len = stars,
                                      .star = true,
                                      .spans_folders = stars == 2 && is_component };
    }
    if (g[0] == '?')
        return (struct glob_element){ .len = 1, .matches = c != '/' };
    if (g[0] == '[')
        return match_character_class(g, left, c);
    if (g[0] == '\\' && left > 1)
        return (struct glob_element){ .len = 2, .matches = c == g[1] };
    return (struct glob_element){ .len = 1, .matches = c == g[0] };
}

/* A "*" can match nothing, so this function activates the pattern position after each active "*".
 * At the start of a name, "**" and its slash can match nothing too: "**" + "/b" matches "b". */
static void activate_positions_after_stars(struct sl_view glob, bool *active, bool at_name_start)
{
    for (size_t i = 0; i < glob.len; i++) {
        if (!active[i])
            continue;
        struct glob_element e = match_glob_element(glob, i, 0);
        if (!e.star)
            continue;
        active[i + e.len] = true;
        if (at_name_start && e.spans_folders && i + e.len < glob.len)
            active[i + e.len + 1] = true;
    }
}

/* Tracks all possible positions in the pattern at once, with one step for each byte of the text, so
 * that it never backtracks. */
static bool glob_matches(struct sl_view glob, struct sl_view text)
{
    bool active[2][SL_MHL_PATTERN_BYTES_MAX + 2] = { { true } };
    unsigned current = 0;

    activate_positions_after_stars(glob, active[current], true);
    for (size_t t = 0; t < text.len; t++, current ^= 1) {
        bool any = false;
        bool *next = active[current ^ 1];
        memset(next, 0, glob.len + 2);
        for (size_t i = 0; i < glob.len; i++) {
            if (!active[current][i])
                continue;
            struct glob_element e = match_glob_element(glob, i, text.at[t]);
            bool stays = e.star && (e.spans_folders || text.at[t] != '/');
            next[i] = next[i] || stays;
            if (!e.star && e.matches)
                next[i + e.len] = true;
            any = any || stays || (!e.star && e.matches);
        }
        if (!any)
            return false;
        activate_positions_after_stars(glob, next, text.at[t] == '/');
    }
    return active[current][glob.len];
}

static bool rule_matches(const struct ignore_rule *rule, struct sl_view path, bool is_folder)
{
    if (rule->folders_only && !is_folder)
        return false;
    return glob_matches(rule->glob, rule->anchored ? path : sl_mhl_path_basename(path));
}

static bool is_always_ignored(struct sl_view path)
{
    struct sl_view name = sl_mhl_path_basename(path);

    return (name.len == 9 && memcmp(name.at, ".DS_Store", name.len) == 0) ||
           (name.len == 6 && strncasecmp((const char *)name.at, "ascmhl", name.len) == 0);
}

static bool is_path_itself_ignored(const struct sl_mhl_ignore *ignore, struct sl_view path,
                                   bool is_folder)
{
    const char *at = (const char *)ignore->text.at;
    bool ignored = false;
    struct ignore_rule rule;

    if (is_always_ignored(path))
        return true;
    for (size_t n = 0; n < ignore->count; n++, at += strlen(at) + 1) {
        if (parse_ignore_rule(at, &rule) && rule.negated == ignored &&
            rule_matches(&rule, path, is_folder))
            ignored = !rule.negated;
    }
    return ignored;
}

bool sl_mhl_ignore_matches(const struct sl_mhl_ignore *ignore, struct sl_view path, bool is_folder)
{
    if (sl_mhl_path_is_dot(path))
        return false;
    for (size_t at = 1; at < path.len; at++) {
        if (path.at[at] == '/' &&
            is_path_itself_ignored(ignore, (struct sl_view){ path.at, at }, true))
            return true;
    }
    return is_path_itself_ignored(ignore, path, is_folder);
}
