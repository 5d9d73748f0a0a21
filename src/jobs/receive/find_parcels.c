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
#include "context/follow_keepers.h"
#include "parcel/reader.h"
#include "receive/internal.h"

/* Upload links and extracted archives make subfolders. */
#define DEPTH_MAX       8u
#define NAMES_PER_BATCH 4u
#define ZIP_TAIL_BYTES  (256u << 10) /* enough for the names of about 2,000 files */

/* ---- Reading the labels ---- */

static sl_rc add_parcel(struct sl_catalogue *c, const char *path,
                        const struct sl_parcel_reader *reader, struct sl_err *err)
{
    const struct sl_parcel_label *label = &reader->label;

    SL_TRY(sl_catalogue_add_parcel(c, &label->head, label->object_count, err));
    struct sl_catalogue_parcel *p = &c->parcels[c->parcel_count - 1];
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

/* A zip file ends with the uncompressed names of its files. They show whether it has new parcels,
 * or is unrelated, or was extracted already. */
static sl_rc note_zipped_parcels(struct sl_receive_run *run, const struct sl_parcel_reader *zip,
                                 struct sl_err *err)
{
    const uint64_t start = zip->file_bytes > ZIP_TAIL_BYTES ? zip->file_bytes - ZIP_TAIL_BYTES : 0;
    const ssize_t got =
        sl_os_pread_all(run->os, zip->file.fd, run->buffer, ZIP_TAIL_BYTES, (off_t)start);
    const size_t stem = strlen("3fa9c01e-000012"), extension = strlen(".bin");

    for (size_t at = 0; got > 0 && at + stem + extension <= (size_t)got; at++) {
        const struct sl_view name = { run->buffer + at, stem };
        struct sl_parcel_head head = { 0 };
        if (memcmp(name.at + stem, ".bin", extension) != 0 ||
            !sl_parcel_name_parse(name, &head.series, &head.number))
            continue;
        void *all = run->zipped;
        SL_TRY(sl_array_grow(&all, run->zipped_count, &run->zipped_capacity, sizeof head, err));
        run->zipped = all;
        run->zipped[run->zipped_count++] = head;
    }
    return SL_OK;
}

bool sl_receive_has_parcels_only_in_zip_files(const struct sl_receive_run *run)
{
    const struct sl_catalogue *c = &run->catalogue;
    bool seen = true;

    for (size_t i = 0; i < run->zipped_count && seen; i++) {
        seen = false;
        for (size_t k = 0; k < c->parcel_count && !seen; k++)
            seen = c->parcels[k].head.number == run->zipped[i].number &&
                   sl_parcel_series_equal(&c->parcels[k].head.series, &run->zipped[i].series);
    }
    return !seen;
}

static sl_rc add_file_to_catalogue_if_parcel(struct sl_receive_run *run, const char *path,
                                             struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_reader) reader = { 0 };
    struct sl_err cause = { 0 };

    if (sl_parcel_reader_open(run->os, SL_OS_CWD, path, &reader, &cause) != SL_OK)
        warn_unreadable(run, &cause);
    if (reader.type == SL_PARCEL_FILE_ARCHIVE) {
        run->result->archives++;
        SL_TRY(note_zipped_parcels(run, &reader, err));
        sl_warn(run->sl, SL_TAG("parcels-in-archive", .file = sl_printable(path).text),
                _("'%s' is a zip or similar archive, and was not read\n"
                  "  if it contains parcels, extract it into the same folder, and run this again"),
                sl_printable(path).text);
    } else if (reader.type == SL_PARCEL_FILE_NEWER) {
        run->result->newer++;
        sl_warn(run->sl, SL_TAG("newer-version"),
                _("parcel '%s' needs a newer version of Safelight"), sl_printable(path).text);
    } else if (take_number_from_name(path, &reader.label.head) ||
               reader.type == SL_PARCEL_FILE_PARCEL) {
        return add_parcel(&run->catalogue, path, &reader, err);
    } else if (cause.rc == SL_OK) {
        run->result->ignored++;
        sl_log(run->sl, SL_SAY_DETAIL, _("'%s' is not a parcel"), sl_printable(path).text);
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
                SL_TRY(add_file_to_catalogue_if_parcel(run, path, err));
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
        SL_TRY(add_file_to_catalogue_if_parcel(run, path, err));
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
