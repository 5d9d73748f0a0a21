/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects and sorts pieces by their names, as browsers and messengers leave them.
 */
#include "file_commands/piece_list.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"
#include "base/message.h"
#include "base/path_probe.h"

#define EXTENSION ".age"

/* The numbers have the same width, so that `cat *.age` takes the pieces in their order. */
void sl_piece_name_format(struct sl_view stem, unsigned number, unsigned count,
                          char ret[SL_PIECE_NAME_TEXT])
{
    (void)snprintf(ret, SL_PIECE_NAME_TEXT, "%.*s-%0*u-of-%u" EXTENSION, (int)stem.len,
                   (const char *)stem.at, snprintf(NULL, 0, "%u", count), number, count);
}

/* Some messengers turn hyphens into underscores or spaces. */
static bool is_separator(char c)
{
    return c == '-' || c == '_' || c == ' ';
}

/* `at` is the separator before the piece's number. */
static void parse_numbers_at(struct sl_piece *piece, const char *at)
{
    const struct sl_view first = { (const uint8_t *)at + 1, strspn(at + 1, "0123456789") };
    const char *word = at + 1 + first.len;

    if (!is_separator(word[0]) || strncmp(word + 1, "of", 2) != 0 || !is_separator(word[3]))
        return;
    const uint64_t number = sl_view_number(first),
                   count = sl_view_number((struct sl_view){ (const uint8_t *)word + 4,
                                                            strspn(word + 4, "0123456789") });
    if (number == 0 || number > count || count > SL_PIECES_MAX)
        return;
    piece->stem.len = (size_t)(at - piece->name);
    piece->number = (unsigned)number;
    piece->count = (unsigned)count;
    piece->is_numbered = true;
}

static bool has_age_extension(const char *name)
{
    const size_t len = strlen(name);

    return len > strlen(EXTENSION) && strcasecmp(name + len - strlen(EXTENSION), EXTENSION) == 0;
}

/* Whatever follows the last pair of numbers, such as " (1)", is ignored. */
static void parse_name(struct sl_piece *piece)
{
    const char *slash = strrchr(piece->path, '/');

    piece->name = slash != NULL ? slash + 1 : piece->path;
    piece->stem = sl_view_of(piece->name);
    piece->stem.len -= has_age_extension(piece->name) ? strlen(EXTENSION) : 0;
    piece->number = piece->count = 1;
    for (const char *at = piece->name; *at != '\0'; at++)
        if (is_separator(*at))
            parse_numbers_at(piece, at);
}

/* ---- collecting ---- */

void sl_piece_list_clear(struct sl_piece_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        free(list->at[i].path);
    free(list->at);
    *list = (struct sl_piece_list){ 0 };
}

static sl_rc add_piece(struct sl_piece_list *list, const char *path, const struct stat *st,
                       struct sl_err *err)
{
    struct sl_piece piece = { .bytes = (uint64_t)st->st_size, .order = list->count };
    void *at = list->at;

    SL_TRY(sl_array_grow(&at, list->count, &list->capacity, sizeof piece, err));
    list->at = at;
    SL_TRY(sl_check_alloc(piece.path = strdup(path), err));
    parse_name(&piece);
    list->at[list->count++] = piece;
    return SL_OK;
}

/* macOS puts a file "._NAME" beside each file on an exFAT disk. */
static bool is_age_file_name(const char *name)
{
    return has_age_extension(name) && strncmp(name, "._", 2) != 0;
}

static sl_rc add_folder(const struct sl_os *os, struct sl_piece_list *list, const char *folder,
                        struct sl_err *err)
{
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    char path[SL_PATH_MAX + SL_NAME_READ_MAX + 2];
    struct sl_os_entry entry;
    struct stat st;
    ssize_t got = -1;

    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, &entry, 1)) == 1) {
        if (!is_age_file_name(entry.name))
            continue;
        (void)snprintf(path, sizeof path, "%s/%s", folder, entry.name);
        SL_TRY(sl_path_stat(os, dir.fd, entry.name, &st, err));
        if (!S_ISDIR(st.st_mode))
            SL_TRY(add_piece(list, path, &st, err));
    }
    return got == 0 ? SL_OK : sl_fail_errno(err, _("cannot read '%s'"), sl_printable(folder).text);
}

static sl_rc add_path(const struct sl_os *os, struct sl_piece_list *list, const char *path,
                      struct sl_err *err)
{
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_PATH, 0, 0) };
    struct stat st;

    if (file.fd < 0 || os->fstat(os->self, file.fd, &st) != 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(path).text);
    return S_ISDIR(st.st_mode) ? add_folder(os, list, path, err) : add_piece(list, path, &st, err);
}

/* ---- sorting ---- */

static int compare_numbers(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* Two files without numbers are never copies of each other, whatever their names. */
static int compare_age_files(const struct sl_piece *a, const struct sl_piece *b)
{
    const size_t shared = a->stem.len < b->stem.len ? a->stem.len : b->stem.len;
    int order = memcmp(a->stem.at, b->stem.at, shared);

    order = order != 0 ? order : compare_numbers(a->stem.len, b->stem.len);
    order = order != 0 ? order : compare_numbers(a->is_numbered, b->is_numbered);
    order = order != 0 ? order : compare_numbers(a->count, b->count);
    return order != 0 || a->is_numbered ? order : compare_numbers(a->order, b->order);
}

/* Of several copies, a short one was cut off, and the one that came last was sent again. */
static int compare_pieces(const void *left, const void *right)
{
    const struct sl_piece *a = left, *b = right;
    int order = compare_age_files(a, b);

    order = order != 0 ? order : compare_numbers(a->number, b->number);
    order = order != 0 ? order : compare_numbers(b->bytes, a->bytes);
    return order != 0 ? order : compare_numbers(b->order, a->order);
}

sl_rc sl_piece_list_read(const struct sl *sl, const char *const *paths, size_t count,
                         struct sl_piece_list *ret, struct sl_err *err)
{
    for (size_t i = 0; i < count; i++)
        SL_TRY(add_path(sl_context_os(sl), ret, paths[i], err));
    if (ret->count == 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("no-pieces"),
                          _("this folder has no encrypted files: their names end in .age"));
    qsort(ret->at, ret->count, sizeof *ret->at, compare_pieces);
    return SL_OK;
}

size_t sl_piece_list_end_of_file(const struct sl_piece_list *list, size_t first)
{
    size_t end = first + 1;

    while (end < list->count && compare_age_files(&list->at[first], &list->at[end]) == 0)
        end++;
    return end;
}

struct sl_piece *sl_piece_list_find(const struct sl_piece_list *list, size_t *cursor, size_t end,
                                    unsigned number)
{
    while (*cursor < end && (list->at[*cursor].number < number || list->at[*cursor].is_damaged))
        ++*cursor;
    return *cursor < end && list->at[*cursor].number == number ? &list->at[*cursor] : NULL;
}
