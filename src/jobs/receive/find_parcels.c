/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the parcels in the folder FROM by their content, and decides which belong to this
 * production. Only their labels are read. Any other file does no harm.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "keeper_changes/follow_keepers.h"
#include "parcel/reader.h"
#include "receive/internal.h"

/* Upload links and extracted archives make subfolders. */
#define DEPTH_MAX       8u
#define NAMES_PER_BATCH 4u

/* ---- Reading the labels ---- */

static sl_rc add_parcel(struct sl_catalogue *c, const char *path,
                        const struct sl_parcel_reader *reader, bool is_downloading,
                        struct sl_err *err)
{
    const struct sl_parcel_label *label = &reader->label;

    SL_TRY(sl_catalogue_add_parcel(c, &label->head, label->object_count, err));
    struct sl_catalogue_parcel *p = &c->parcels[c->parcel_count - 1];
    p->position = reader->position;
    p->is_downloading = is_downloading;
    p->label_damaged = reader->label_damaged || reader->type != SL_PARCEL_FILE_PARCEL;
    p->damaged = p->label_damaged || reader->whole_count < label->object_count;
    for (; p->object_count < label->object_count; p->object_count++) {
        const struct sl_parcel_object *o = &label->objects[p->object_count];
        SL_TRY(sl_catalogue_find_or_add_object(c, &o->keeper, &o->object,
                                               &p->objects[p->object_count], err));
    }
    p->path = strdup(path);
    return sl_check_alloc(p->path, err);
}

/* The file's name counts only if its content gives no number, as in an unfinished download. A name
 * that ends in ".tmp" is the sender's leftover, and does not show that a parcel was made. */
static bool take_number_from_name(const char *path, struct sl_parcel_head *head)
{
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;

    return head->number == 0 && strstr(name, ".bin") != NULL && strstr(name, ".tmp") == NULL &&
           sl_parcel_name_parse(sl_view_of(name), &head->series, &head->number);
}

static void warn_unreadable(struct sl_receive_run *run, const struct sl_err *cause)
{
    run->result->unreadable++;
    sl_warn(run->sl, SL_CAUSE(cause), "%s", cause->text);
}

struct source_file {
    const char *path;
    uint64_t next; /* the position of the next parcel in a tar file, or 0 */
    bool is_recognised, is_downloading, is_archive;
    struct sl_catalogue_unread download;
};

static sl_rc add_next_parcel_of_file(struct sl_receive_run *run, struct source_file *file,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
    struct sl_parcel_head *head = &reader.label.head;
    const char *path = file->path;
    struct sl_err cause = { 0 };

    if (sl_parcel_reader_open_at(run->os, SL_OS_CWD, path, file->next, &reader, &cause) != SL_OK)
        warn_unreadable(run, &cause);
    file->next = reader.next_position;
    if (head->number > 0)
        file->download =
            (struct sl_catalogue_unread){ .kind = SL_UNREAD_DOWNLOAD,
                                          .series = head->series,
                                          .first = reader.is_in_tar ? 1 : head->number,
                                          .last = reader.is_in_tar ? SL_PARCEL_NUMBER_MAX
                                                                   : head->number };
    file->is_downloading |= reader.is_tar_cut_short;
    if (reader.type == SL_PARCEL_FILE_ARCHIVE) {
        if (!file->is_archive && !file->is_downloading)
            SL_TRY(sl_receive_note_archive(run, path, &reader, err));
        file->is_archive = true;
    } else if (reader.type == SL_PARCEL_FILE_NEWER) {
        run->result->newer++;
        sl_warn(run->sl, SL_TAG("newer-version"),
                _("parcel '%s' needs a newer version of Safelight"), sl_printable(path).text);
    } else if ((!file->is_downloading && !reader.is_in_tar && take_number_from_name(path, head)) ||
               reader.type == SL_PARCEL_FILE_PARCEL) {
        SL_TRY(add_parcel(&run->catalogue, path, &reader, file->is_downloading, err));
    } else if (cause.rc == SL_OK) {
        return SL_OK;
    }
    file->is_recognised = true;
    return sl_check_cancelled(run->sl, err);
}

static sl_rc add_file_to_catalogue_if_parcel(struct sl_receive_run *run, const char *path,
                                             const struct stat *st, struct sl_err *err)
{
    struct source_file file = { .path = path, .download.kind = SL_UNREAD_OTHER_DOWNLOAD };

    file.is_downloading = S_ISREG(st->st_mode) && sl_receive_is_unfinished_download(
                                                      path, (uint64_t)st->st_size, &file.download);
    do {
        SL_TRY(add_next_parcel_of_file(run, &file, err));
    } while (file.next != 0);
    if (file.is_downloading)
        return sl_catalogue_add_unread(&run->catalogue, path, file.download, err);
    if (!file.is_recognised) {
        run->result->ignored++;
        sl_log(run->sl, SL_LEVEL_DETAIL, _("'%s' is not a parcel"), sl_printable(path).text);
    }
    return SL_OK;
}

/* `path` has SL_PATH_MAX + 1 bytes. Each name in the folder is appended to it in turn. */
static sl_rc find_parcels_in_folder_tree(struct sl_receive_run *run, char *path, unsigned depth,
                                         struct sl_err *err)
{
    const struct sl_os *os = run->os;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_entry names[NAMES_PER_BATCH];
    const size_t len = strlen(path), space = SL_PATH_MAX + 1 - len;
    const char *separator = len > 0 && path[len - 1] == '/' ? "" : "/";
    struct sl_err cause = { 0 };
    ssize_t count = -1;
    struct stat st;

    while (dir.fd >= 0 && (count = os->list(os->self, dir.fd, names, NAMES_PER_BATCH)) > 0) {
        for (ssize_t i = 0; i < count; i++) {
            SL_TRY(sl_check_cancelled(run->sl, err));
            if ((size_t)snprintf(path + len, space, "%s%s", separator, names[i].name) >= space)
                run->result->ignored++;
            else if (sl_path_stat(os, dir.fd, names[i].name, &st, &cause) != SL_OK)
                warn_unreadable(run, &cause);
            else if (depth < DEPTH_MAX && S_ISDIR(st.st_mode))
                SL_TRY(find_parcels_in_folder_tree(run, path, depth + 1, err));
            else
                SL_TRY(add_file_to_catalogue_if_parcel(run, path, &st, err));
            path[len] = '\0';
        }
    }
    if (count == 0)
        return SL_OK;
    if (depth == 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), sl_printable(path).text);
    (void)sl_fail_errno(&cause, _("cannot open folder '%s'"), sl_printable(path).text);
    warn_unreadable(run, &cause);
    return SL_OK;
}

sl_rc sl_receive_find_parcels(struct sl_receive_run *run, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct stat st;

    (void)snprintf(path, sizeof path, "%s", run->job->from);
    SL_TRY(sl_path_stat(run->os, SL_OS_CWD, path, &st, err));
    if (S_ISREG(st.st_mode))
        SL_TRY(add_file_to_catalogue_if_parcel(run, path, &st, err));
    else
        SL_TRY(find_parcels_in_folder_tree(run, path, 0, err));
    /* The sender has put the most urgent footage first, which matters if this run is stopped. */
    sl_catalogue_sort_parcels(&run->catalogue);
    return SL_OK;
}

/* ---- Recognising this production's parcels ---- */

enum ownership { OWNER_UNKNOWN, OWNER_OTHER, OWNER_THIS }; /* in rising order of precedence */

static enum ownership classify_parcel(const struct sl_receive_run *run,
                                      const struct sl_catalogue_parcel *p)
{
    const struct sl_vault *v = run->prod.vault;
    enum ownership owner = p->ours ? OWNER_THIS : OWNER_UNKNOWN;

    for (size_t i = 0; i < p->object_count && owner != OWNER_THIS; i++) {
        const struct sl_catalogue_object *o = &run->catalogue.objects[p->objects[i]];
        if (o->state == SL_CATALOGUE_VERIFIED || o->in_source ||
            sl_keepers_index_of(v, &o->keeper) < v->keeper_count)
            owner = OWNER_THIS;
        else if (o->unusable)
            owner = OWNER_OTHER;
    }
    return owner;
}

static void mark_own_parcels_in_series(struct sl_receive_run *run,
                                       struct sl_catalogue_parcel *parcels, size_t count)
{
    enum ownership series_owner = OWNER_UNKNOWN;
    char name[SL_PARCEL_SERIES_TEXT];
    size_t foreign = 0;

    for (size_t i = 0; i < count; i++) {
        const enum ownership owner = classify_parcel(run, &parcels[i]);
        series_owner = owner > series_owner ? owner : series_owner;
    }
    for (size_t i = 0; i < count; i++) {
        parcels[i].ours =
            series_owner == OWNER_THIS && classify_parcel(run, &parcels[i]) != OWNER_OTHER;
        foreign += !parcels[i].ours && parcels[i].object_count > 0;
    }
    run->result->foreign += foreign;
    for (size_t i = 0; series_owner == OWNER_OTHER && i < run->catalogue.unread_count; i++) {
        struct sl_catalogue_unread *u = &run->catalogue.unread[i];
        u->is_superfluous |=
            u->first > 0 && sl_parcel_series_equal(&u->series, &parcels[0].head.series);
    }
    sl_parcel_series_text(&parcels[0].head.series, name);
    if (foreign > 0 && series_owner == OWNER_UNKNOWN)
        sl_warn(run->sl, SL_TAG("series-skipped", .name = name),
                _("series %s is skipped: it belongs to another production, or its first parcels "
                  "have not come\n"
                  "  keep its parcels, and ask the sender for the lower numbers"),
                name);
    else if (foreign > 0)
        sl_warn(run->sl, SL_TAG("series-skipped", .name = name),
                _("parcels of series %s are skipped: they belong to another production"), name);
}

void sl_receive_mark_own_parcels(struct sl_receive_run *run)
{
    const struct sl_catalogue *c = &run->catalogue;

    for (size_t first = 0, end = 0; first < c->parcel_count; first = end) {
        end = sl_catalogue_end_of_series(c, first);
        mark_own_parcels_in_series(run, &c->parcels[first], end - first);
    }
}
