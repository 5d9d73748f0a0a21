/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives a file another name if the destination cannot store its own, and reports that.
 *
 * - Too long: cards allow 255 characters in a name, but ext4, XFS and btrfs allow 255 bytes, which
 *   is 127 Persian letters. The name keeps its beginning.
 * - Not allowed: FAT, exFAT and NTFS refuse some characters. A browser refuses more, among them the
 *   zero-width non-joiner of ordinary Persian words. Each becomes '_'.
 * - On Windows also device names, and names that differ from another only in case (case_twins.c).
 *
 * The new name has a hash of the old one before its extension. It is therefore the same every time,
 * and different names stay different. Called by dest_paths.c.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/windows_paths.h"
#include "restore/internal.h"

#define EVERY_DISK   140u /* bytes that all disks allow: eCryptfs takes 143 */
#define HASH_DIGITS  16u
#define REPORTED_MAX 20u
#define FORBIDDEN    "\"*:<>?\\|"
#define NAME_TEXT    (SL_NAME_READ_MAX + 1)
#define NON_JOINER   0x200cu
#define JOINER       0x200du

const char *sl_name_extension(const char *name)
{
    const char *dot = strrchr(name, '.');

    return dot != NULL && strlen(dot) <= EXTENSION_MAX && strchr(dot, '/') == NULL ? dot : "";
}

/* Writes `shown`, cut to `most` bytes, with a hash of `name` before its extension. */
static void mark_name(const char *shown, const char *name, size_t most, char *ret)
{
    uint8_t hash[SL_SHA256_BYTES];
    char digits[2 * SL_SHA256_BYTES + 1];
    const char *extension = sl_name_extension(shown);
    const size_t stem = strlen(shown) - strlen(extension);
    size_t front = most - 1 - HASH_DIGITS - strlen(extension);

    sl_sha256_of(sl_view_of(name), hash);
    sl_hex_write((struct sl_view){ hash, sizeof hash }, digits);
    front = front < stem ? front : stem;
    while (front > 0 && (shown[front] & 0xc0) == 0x80) /* never within a letter */
        front--;
    (void)snprintf(ret, most + 1, "%.*s~%.*s%.*s", (int)front, shown, (int)HASH_DIGITS, digits,
                   (int)EXTENSION_MAX, extension);
}

void sl_short_name(const char *name, size_t most, char *ret)
{
    mark_name(name, name, most, ret);
}

/* ---- what the destination takes ---- */

static bool has_room(const struct restore *r, const char *name)
{
    struct stat st;

    if (strlen(name) <= EVERY_DISK)
        return true;
    if (r->in_browser) /* its errors do not say why */
        return strlen(name) <= SL_NAME_MAX;
    return r->os->fstatat(r->os->self, r->dest.fd, name, &st) == 0 || errno != ENAMETOOLONG;
}

/* The rules differ between browsers and systems, so the browser is asked. That is slow, and the
 * same folders come again and again, so names that it took are remembered. */
static bool browser_allows(const struct restore *r, const char *name)
{
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t tag = 0;
    struct stat st;

    sl_sha256_of(sl_view_of(name), hash);
    memcpy(&tag, hash, sizeof tag);
    uint64_t *slot = &r->allowed_names[tag % ALLOWED_NAMES];
    if (__atomic_load_n(slot, __ATOMIC_RELAXED) == tag)
        return true;
    if (r->os->fstatat(r->os->self, r->dest.fd, name, &st) != 0 && errno == EINVAL)
        return false;
    __atomic_store_n(slot, tag, __ATOMIC_RELAXED);
    return true;
}

static bool is_allowed(const struct restore *r, const char *name)
{
    const size_t len = strlen(name);

    if (len == 0 || strcmp(name, ".") == 0)
        return true;
    if (r->in_browser)
        return browser_allows(r, name);
    if (r->windows)
        return sl_windows_allows(sl_view_of(name));
    for (size_t i = 0; r->strict && i < len; i++)
        if ((unsigned char)name[i] < ' ' || strchr(FORBIDDEN, name[i]) != NULL)
            return false;
    return !r->strict || (name[len - 1] != '.' && name[len - 1] != ' ');
}

/* ---- the new name ---- */

static bool is_troublesome(struct sl_view letter, uint32_t point, bool at_an_end)
{
    char shown[SL_PLAIN_BYTES(4)];

    return point == NON_JOINER || point == JOINER ||
           strlen(sl_plain(letter, shown, sizeof shown)) != letter.len ||
           (point < 0x80 && strchr(FORBIDDEN, (int)point) != NULL) ||
           (at_an_end && (point == ' ' || point == '.' || point == '~'));
}

/* With `all_but_ascii`, dots go too: a browser refuses some extensions, and names such as "aux". */
static void replace_letters(const char *name, bool all_but_ascii, char ret[NAME_TEXT])
{
    size_t len = 0;

    for (struct sl_view rest = sl_view_of(name); rest.len > 0;) {
        size_t bytes = 0;
        const uint32_t point = sl_utf8_point(rest, &bytes);
        const struct sl_view letter = { rest.at, bytes > 0 ? bytes : 1 };
        if (bytes == 0 || is_troublesome(letter, point, len == 0 || letter.len == rest.len) ||
            (all_but_ascii && (point >= 0x80 || point == '.'))) {
            ret[len++] = '_';
        } else {
            memcpy(ret + len, letter.at, letter.len);
            len += letter.len;
        }
        rest = (struct sl_view){ rest.at + letter.len, rest.len - letter.len };
    }
    ret[len] = '\0';
}

static void choose_name(const struct restore *r, const char *name, char ret[SL_NAME_MAX + 1])
{
    static const size_t limits[] = { SL_NAME_MAX, EVERY_DISK };
    char shown[NAME_TEXT] = "";

    for (unsigned attempt = is_allowed(r, name) ? 0 : 1; attempt < 3; attempt++) {
        if (attempt == 0)
            (void)snprintf(shown, sizeof shown, "%s", name);
        else
            replace_letters(name, attempt == 2, shown);
        for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
            mark_name(shown, name, limits[i], ret);
            if (has_room(r, ret))
                break;
        }
        if (is_allowed(r, ret))
            return;
    }
}

bool sl_other_names(const struct restore *r, char *path, size_t room)
{
    char name[NAME_TEXT], other[SL_NAME_MAX + 1], own[SL_PATH_MAX + SL_ALIAS_MAX + 32];

    if (r->dest.fd < 0) /* a dry run */
        return true;
    (void)snprintf(own, sizeof own, "%s", path);
    for (char *at = path; *at != '\0'; at += *at == '/' ? 1 : 0) {
        size_t len = strcspn(at, "/");
        (void)snprintf(name, sizeof name, "%.*s", (int)len, at);
        const struct sl_view so_far = { (const uint8_t *)own, strlen(own) - strlen(at + len) };
        if (len >= sizeof name ||
            (has_room(r, name) && is_allowed(r, name) && !sl_twins_has(r, so_far))) {
            at += len;
            continue;
        }
        choose_name(r, name, other);
        size_t now = strlen(other);
        if (strlen(path) - len + now >= room)
            return false;
        memmove(at + now, at + len, strlen(at + len) + 1);
        memcpy(at, other, now);
        at += now;
    }
    return true;
}

/* ---- reporting ---- */

static const char *last_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

void sl_other_names_say(struct restore *r, const struct plan_line *l, const char *path)
{
    char own[SL_PATH_MAX + SL_ALIAS_MAX + 32], was[PATH_SHOWN], is[PATH_SHOWN];
    char text[2 * PATH_SHOWN + 200];

    if (l->from > 0 || !sl_dest_own_path(r, sl_plan_path(r->plan, l), own, sizeof own) ||
        strcmp(own, path) == 0)
        return;
    /* The files of a renamed folder are not listed, unless nothing has reported the folder. */
    const bool itself = strcmp(last_name(own), last_name(path)) != 0;
    if ((!itself && r->renamed > 0) || r->renamed++ >= REPORTED_MAX)
        return;
    (void)snprintf(text, sizeof text,
                   has_room(r, last_name(own))
                       ? _("the name of '%s' cannot be written here: it is restored as '%s'")
                       : _("the name of '%s' is too long for this disk: it is restored as '%s'"),
                   sl_dest_shown(own, was), sl_dest_shown(itself ? last_name(path) : path, is));
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}

void sl_other_names_sum_up(const struct restore *r)
{
    char text[200];

    if (r->renamed <= REPORTED_MAX)
        return;
    (void)snprintf(text, sizeof text,
                   _("files and folders that were restored under another name: %u; each new name "
                     "has '~' and 16 letters or digits before its extension"),
                   r->renamed);
    r->in->voice->say(r->in->voice->who, SL_SAY_WARNING, text);
}
