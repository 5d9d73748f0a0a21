/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives a file another name if the destination cannot store its own, and reports that.
 *
 * - Too long: cards allow 255 characters in a name, but ext4, XFS and btrfs allow 255 bytes, which
 *   is 127 Persian letters. The name keeps its beginning.
 * - Not allowed: FAT, exFAT and NTFS refuse some characters. Each becomes '_'.
 * - On Windows also device names, and names that differ from another only in case
 *   (case_collisions.c).
 *
 * The new name has a hash of the old one before its extension. It is therefore the same every time,
 * different names stay different, and a cut finds the file by it (name_mark.h).
 *
 * A browser refuses more, such as the half space of ordinary Persian words. There a name is only
 * respelled, and gets the hash if that is not enough. Called by dest_paths.c.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "restore/internal.h"
#include "restore/name_mark.h"
#include "text/text.h"

/* Every file system allows names of this length; eCryptfs has the lowest limit, 143 bytes. */
#define PORTABLE_NAME_BYTES 140u
#define REPORTED_MAX        20u
#define FORBIDDEN           "\"*:<>?\\|"
#define NAME_TEXT           (SL_NAME_READ_MAX + 1)
#define NON_JOINER          0x200cu
#define JOINER              0x200du

const char *sl_restore_name_extension(const char *name)
{
    const char *dot = strrchr(name, '.');

    return dot != NULL && strlen(dot) <= EXTENSION_MAX && strchr(dot, '/') == NULL ? dot : "";
}

/* Writes `base` with a hash of `name` before its extension, shortened to `max_len` bytes in all. */
static void build_name_with_hash(const char *base, const char *name, size_t max_len, char *ret)
{
    char mark[SL_NAME_MARK_BYTES + 1];
    const char *extension = sl_restore_name_extension(base);
    const size_t stem = strlen(base) - strlen(extension);
    size_t kept_bytes = max_len - SL_NAME_MARK_BYTES - strlen(extension);

    sl_name_mark_of(sl_view_of(name), mark);
    kept_bytes = kept_bytes < stem ? kept_bytes : stem;
    /* Do not cut inside a UTF-8 character. */
    while (kept_bytes > 0 && (base[kept_bytes] & 0xc0) == 0x80)
        kept_bytes--;
    (void)snprintf(ret, max_len + 1, "%.*s%s%.*s", (int)kept_bytes, base, mark, (int)EXTENSION_MAX,
                   extension);
}

void sl_restore_shorten_name_with_hash(const char *name, size_t max_len, char *ret)
{
    build_name_with_hash(name, name, max_len, ret);
}

/* ---- which names the destination accepts ---- */

static bool fits_name_length_limit(const struct restore *r, const char *name)
{
    struct stat st;

    if (strlen(name) <= PORTABLE_NAME_BYTES)
        return true;
    /* A browser's errors do not say whether a name is too long, so assume the usual limit. */
    if (r->in_browser)
        return strlen(name) <= SL_NAME_MAX;
    return r->os->fstatat(r->os->self, r->dest.fd, name, &st) == 0 || errno != ENAMETOOLONG;
}

/* A browser judges a name such as "IMG_0042.JPG" only by its extension, because no reserved name
 * has two digits in a row. Returns that extension, or NULL for any other name. */
static const char *extension_of_numbered_name(const char *name)
{
    unsigned digits = 0;

    for (; *name != '.'; name++) {
        const bool is_digit = *name >= '0' && *name <= '9';
        const bool is_letter = (*name >= 'a' && *name <= 'z') || (*name >= 'A' && *name <= 'Z');
        if (!is_digit && !is_letter && *name != '_' && *name != '-')
            return NULL;
        digits = is_digit || digits >= 2 ? digits + 1 : 0;
    }
    return digits >= 2 ? name : NULL;
}

/* The rules for file names differ between browsers and systems, so the browser is asked. That is
 * slow, and the same folder names recur often, so accepted names are cached. */
static bool browser_allows_name(const struct restore *r, const char *name)
{
    const char *extension = extension_of_numbered_name(name);
    char example[NAME_TEXT];
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t tag = 0;
    struct stat st;

    if (extension != NULL) {
        (void)snprintf(example, sizeof example, "00%s", extension);
        name = example;
    }
    sl_sha256_of(sl_view_of(name), hash);
    memcpy(&tag, hash, sizeof tag);
    uint64_t *slot = &r->allowed_names[tag % ALLOWED_NAME_SLOTS];
    if (__atomic_load_n(slot, __ATOMIC_RELAXED) == tag)
        return true;
    if (r->os->fstatat(r->os->self, r->dest.fd, name, &st) != 0 && errno == EINVAL)
        return false;
    __atomic_store_n(slot, tag, __ATOMIC_RELAXED);
    return true;
}

static bool dest_allows_name(const struct restore *r, const char *name)
{
    const size_t len = strlen(name);

    if (len == 0 || strcmp(name, ".") == 0)
        return true;
    if (r->in_browser)
        return browser_allows_name(r, name);
    if (r->windows)
        return sl_windows_is_valid_name(sl_view_of(name));
    for (size_t i = 0; r->restricts_names && i < len; i++)
        if ((unsigned char)name[i] < ' ' || strchr(FORBIDDEN, name[i]) != NULL)
            return false;
    return !r->restricts_names || (name[len - 1] != '.' && name[len - 1] != ' ');
}

/* ---- choosing a substitute name ---- */

static bool is_unsafe_in_file_name(struct sl_view character, uint32_t point, bool at_an_end)
{
    char shown[SL_ESCAPED_BYTES(4)];

    return point == NON_JOINER || point == JOINER ||
           strlen(sl_message_escape(character, shown, sizeof shown)) != character.len ||
           (point < 0x80 && strchr(FORBIDDEN, (int)point) != NULL) ||
           (at_an_end && (point == ' ' || point == '.' || point == '~'));
}

/* With `ascii_only`, dots are replaced too, because a browser refuses some extensions, and names
 * such as "aux". */
static void replace_unsafe_characters(const char *name, bool ascii_only, char ret[NAME_TEXT])
{
    size_t len = 0;

    for (struct sl_view rest = sl_view_of(name); rest.len > 0;) {
        size_t bytes = 0;
        const uint32_t point = sl_utf8_decode_char(rest, &bytes);
        const struct sl_view character = { rest.at, bytes > 0 ? bytes : 1 };
        if (bytes == 0 ||
            is_unsafe_in_file_name(character, point, len == 0 || character.len == rest.len) ||
            (ascii_only && (point >= 0x80 || point == '.'))) {
            ret[len++] = '_';
        } else {
            memcpy(ret + len, character.at, character.len);
            len += character.len;
        }
        rest = (struct sl_view){ rest.at + character.len, rest.len - character.len };
    }
    ret[len] = '\0';
}

static void choose_substitute_name(const struct restore *r, const char *name,
                                   char ret[SL_NAME_MAX + 1])
{
    static const size_t limits[] = { SL_NAME_MAX, PORTABLE_NAME_BYTES };
    char base[NAME_TEXT] = "";

    for (unsigned attempt = dest_allows_name(r, name) ? 0 : 1; attempt < 3; attempt++) {
        if (attempt == 0)
            (void)snprintf(base, sizeof base, "%s", name);
        else
            replace_unsafe_characters(name, attempt == 2, base);
        for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
            build_name_with_hash(base, name, limits[i], ret);
            if (fits_name_length_limit(r, ret))
                break;
        }
        if (dest_allows_name(r, ret))
            return;
    }
}

/* `folder` is the start of a destination path, with its slash. */
static bool exists_in_dest(const struct restore *r, struct sl_view folder, const char *name)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32 + SL_NAME_MAX];
    struct stat st;

    (void)snprintf(path, sizeof path, "%.*s%s", (int)folder.len, (const char *)folder.at, name);
    return r->os->fstatat(r->os->self, r->dest.fd, path, &st) == 0;
}

/* Replaces the name with a hash in `substitute` by a respelled one, if the browser allows that and
 * no earlier save into `folder` has used the hash. */
static void prefer_respelled_name(const struct restore *r, struct sl_view folder, const char *name,
                                  char substitute[SL_NAME_MAX + 1])
{
    char respelled[NAME_TEXT];

    sl_text_file_name_for_browser(name, respelled);
    /* A leading dot would hide the file, or mean another folder. */
    if (respelled[0] != '\0' && respelled[0] != '.' && strlen(respelled) <= SL_NAME_MAX &&
        browser_allows_name(r, respelled) && !exists_in_dest(r, folder, substitute))
        memcpy(substitute, respelled, strlen(respelled) + 1);
}

bool sl_restore_make_path_storable(const struct restore *r, char *path, size_t capacity)
{
    char name[NAME_TEXT], substitute[SL_NAME_MAX + 1], original[SL_PATH_MAX + SL_ALIAS_MAX + 32];

    if (r->dest.fd < 0) /* A dry run has no open destination on which to test names. */
        return true;
    (void)snprintf(original, sizeof original, "%s", path);
    for (char *at = path; *at != '\0'; at += *at == '/' ? 1 : 0) {
        size_t len = strcspn(at, "/");
        (void)snprintf(name, sizeof name, "%.*s", (int)len, at);
        const struct sl_view prefix = { (const uint8_t *)original,
                                        strlen(original) - strlen(at + len) };
        const bool collides = sl_restore_has_case_collision(r, prefix);
        if (len >= sizeof name ||
            (fits_name_length_limit(r, name) && dest_allows_name(r, name) && !collides)) {
            at += len;
            continue;
        }
        choose_substitute_name(r, name, substitute);
        if (r->in_browser && !collides)
            prefer_respelled_name(r, (struct sl_view){ (const uint8_t *)path, (size_t)(at - path) },
                                  name, substitute);
        size_t new_len = strlen(substitute);
        if (strlen(path) - len + new_len >= capacity)
            return false;
        memmove(at + new_len, at + len, strlen(at + len) + 1);
        memcpy(at, substitute, new_len);
        at += new_len;
    }
    return true;
}

/* ---- reporting changed names ---- */

static const char *last_component(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

static bool has_overlong_name(const char *path)
{
    for (struct sl_view rest = sl_view_of(path); rest.len > 0;)
        if (sl_view_until(&rest, '/').len > SL_NAME_MAX)
            return true;
    return false;
}

void sl_restore_warn_if_renamed(struct restore *r, const struct plan_line *l, const char *path)
{
    char original[SL_PATH_MAX + SL_ALIAS_MAX + 32], old_text[DISPLAY_PATH_TEXT],
        new_text[DISPLAY_PATH_TEXT];

    if (l->from > 0 ||
        !sl_restore_dest_path_with_original_names(r, sl_restore_line_path(r->plan, l), original,
                                                  sizeof original) ||
        strcmp(original, path) == 0)
        return;
    /* A file whose path changed only because its folder was renamed gets no warning, unless no
     * change has been reported yet. */
    const bool name_changed = strcmp(last_component(original), last_component(path)) != 0;
    if ((!name_changed && r->renamed > 0) || r->renamed++ >= REPORTED_MAX)
        return;
    (void)sl_restore_display_path(original, old_text);
    (void)sl_restore_display_path(name_changed ? last_component(path) : path, new_text);
    sl_reporter_warn(r->args->reporter,
                     r->in_browser && !has_overlong_name(original)
                         ? SL_TAG("browser-renamed", .file = old_text, .name = new_text)
                         : SL_TAG("restored-as", .file = old_text, .name = new_text),
                     fits_name_length_limit(r, last_component(original))
                         ? _("the name of '%s' cannot be written here: it is restored as '%s'")
                         : _("the name of '%s' is too long for this disk: it is restored as '%s'"),
                     old_text, new_text);
}

void sl_restore_report_rename_total(const struct restore *r)
{
    if (r->renamed <= REPORTED_MAX)
        return;
    sl_reporter_warn(r->args->reporter, SL_TAG("files-renamed", .count = SL_NUMBER(r->renamed)),
                     _("files and folders that were restored under another name: %u"), r->renamed);
}
