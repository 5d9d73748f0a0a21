/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Matches paths against .gitignore-style patterns. Patterns are untrusted, so matching time is
 * bounded by pattern length times path length, for any number of wildcards.
 */
#include "mhl/ignore.h"

#include <string.h>

#include "base/message.h"
#include "mhl/paths.h"

struct sl_mhl_ignore sl_mhl_ignore_none(void)
{
    return (struct sl_mhl_ignore){ .text = sl_buf_upto((size_t)SL_MHL_PATTERNS_MAX *
                                                       (SL_MHL_PATTERN_BYTES_MAX + 1)) };
}

void sl_mhl_ignore_clear(struct sl_mhl_ignore *i)
{
    sl_buf_clear(&i->text);
    i->count = 0;
}

const char *sl_mhl_ignore_at(const struct sl_mhl_ignore *i, size_t index)
{
    const char *at = (const char *)i->text.at;

    if (index >= i->count)
        return NULL;
    while (index-- > 0)
        at += strlen(at) + 1;
    return at;
}

sl_rc sl_mhl_ignore_add(struct sl_mhl_ignore *i, struct sl_view pattern, struct sl_err *err)
{
    const char *at = (const char *)i->text.at;

    for (size_t n = 0; n < i->count; n++, at += strlen(at) + 1) {
        if (strlen(at) == pattern.len && memcmp(at, pattern.at, pattern.len) == 0)
            return SL_OK;
    }
    if (i->count == SL_MHL_PATTERNS_MAX || pattern.len > SL_MHL_PATTERN_BYTES_MAX ||
        memchr(pattern.at, '\0', pattern.len) != NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("the checksum manifest has more than %u patterns of files to ignore, or a "
                         "pattern longer than %u bytes"),
                       SL_MHL_PATTERNS_MAX, SL_MHL_PATTERN_BYTES_MAX);
    SL_TRY(sl_buf_put(&i->text, pattern, err));
    SL_TRY(sl_buf_put(&i->text, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    i->count++;
    return SL_OK;
}

struct line { /* a pattern taken apart */
    struct sl_view glob;
    bool back, folders, tied;
};

static bool take_apart(const char *pattern, struct line *ret)
{
    struct sl_view g = sl_view_of(pattern);
    struct line l = { 0 };

    while (g.len > 0 && g.at[g.len - 1] == ' ' && !(g.len > 1 && g.at[g.len - 2] == '\\'))
        g.len--;
    if (g.len == 0 || g.at[0] == '#')
        return false;
    l.back = g.at[0] == '!';
    g.at += l.back;
    g.len -= l.back;
    l.folders = g.len > 0 && g.at[g.len - 1] == '/';
    g.len -= l.folders;
    l.tied = g.len > 0 && memchr(g.at, '/', g.len) != NULL;
    if (g.len > 0 && g.at[0] == '/') {
        g.at++;
        g.len--;
    }
    l.glob = g;
    *ret = l;
    return g.len > 0;
}

/* One element of a pattern: how many bytes it has, and whether it stands for `c`. */
struct element {
    size_t len;
    bool star, folders; /* "*"; "**" that may stand for whole folders */
    bool fits;
};

static struct element class_of(const uint8_t *at, size_t len, uint8_t c)
{
    size_t i = 1;
    bool not = len > 1 && (at[1] == '!' || at[1] == '^');
    bool in = false;

    i += not ;
    for (bool first = true; i < len && (first || at[i] != ']'); first = false) {
        i += at[i] == '\\' && i + 1 < len;
        uint8_t low = at[i++], high = low;
        if (i + 1 < len && at[i] == '-' && at[i + 1] != ']') {
            i++;
            i += at[i] == '\\' && i + 1 < len;
            high = at[i++];
        }
        in = in || (c >= low && c <= high);
    }
    if (i >= len) /* it is never closed: a bracket like any other character */
        return (struct element){ .len = 1, .fits = c == '[' };
    return (struct element){ .len = i + 1, .fits = c != '/' && in != not };
}

static struct element element_at(struct sl_view glob, size_t at, uint8_t c)
{
    const uint8_t *g = glob.at + at;
    size_t left = glob.len - at;

    if (g[0] == '*') {
        size_t stars = 1;
        while (stars < left && g[stars] == '*')
            stars++;
        bool alone = (at == 0 || g[-1] == '/') && (stars == left || g[stars] == '/');
        return (struct element){ .len = stars, .star = true, .folders = stars == 2 && alone };
    }
    if (g[0] == '?')
        return (struct element){ .len = 1, .fits = c != '/' };
    if (g[0] == '[')
        return class_of(g, left, c);
    if (g[0] == '\\' && left > 1)
        return (struct element){ .len = 2, .fits = c == g[1] };
    return (struct element){ .len = 1, .fits = c == g[0] };
}

/* From every place in the pattern that can be reached so far, go on over stars that stand for
 * nothing; where a name begins (`edge`), two stars and their slash may ("**" + "/b" is "b" too). */
static void spread(struct sl_view glob, bool *on, bool edge)
{
    for (size_t i = 0; i < glob.len; i++) {
        if (!on[i])
            continue;
        struct element e = element_at(glob, i, 0);
        if (!e.star)
            continue;
        on[i + e.len] = true;
        if (edge && e.folders && i + e.len < glob.len)
            on[i + e.len + 1] = true;
    }
}

/* All places of the pattern at once, one step for each byte of the text. */
static bool matches(struct sl_view glob, struct sl_view text)
{
    bool on[2][SL_MHL_PATTERN_BYTES_MAX + 2] = { { true } };
    unsigned now = 0;

    spread(glob, on[now], true);
    for (size_t t = 0; t < text.len; t++, now ^= 1) {
        bool any = false;
        bool *next = on[now ^ 1];
        memset(next, 0, glob.len + 2);
        for (size_t i = 0; i < glob.len; i++) {
            if (!on[now][i])
                continue;
            struct element e = element_at(glob, i, text.at[t]);
            bool stays = e.star && (e.folders || text.at[t] != '/');
            next[i] = next[i] || stays;
            if (!e.star && e.fits)
                next[i + e.len] = true;
            any = any || stays || (!e.star && e.fits);
        }
        if (!any)
            return false;
        spread(glob, next, text.at[t] == '/');
    }
    return on[now][glob.len];
}

static bool line_fits(const struct line *l, struct sl_view path, bool folder)
{
    if (l->folders && !folder)
        return false;
    return matches(l->glob, l->tied ? path : sl_mhl_name_of(path));
}

static bool is_always_out(struct sl_view path)
{
    struct sl_view name = sl_mhl_name_of(path);

    return (name.len == 9 && memcmp(name.at, ".DS_Store", name.len) == 0) ||
           (name.len == 6 && strncasecmp((const char *)name.at, "ascmhl", name.len) == 0);
}

static bool one_is_out(const struct sl_mhl_ignore *i, struct sl_view path, bool folder)
{
    const char *at = (const char *)i->text.at;
    bool out = false;
    struct line l;

    if (is_always_out(path))
        return true;
    for (size_t n = 0; n < i->count; n++, at += strlen(at) + 1) {
        if (take_apart(at, &l) && l.back == out && line_fits(&l, path, folder))
            out = !l.back;
    }
    return out;
}

bool sl_mhl_ignores(const struct sl_mhl_ignore *i, struct sl_view path, bool folder)
{
    if (sl_mhl_is_here(path))
        return false;
    for (size_t at = 1; at < path.len; at++) {
        if (path.at[at] == '/' && one_is_out(i, (struct sl_view){ path.at, at }, true))
            return true;
    }
    return one_is_out(i, path, folder);
}
