/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony export`: exports, for one reader, the testimonies that their authors have
 * allowed. Each export is numbered from 1, and nothing in it points to a testimony outside it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "testimony/export_obstacles.h"
#include "testimony/export_output.h"
#include "testimony/export_proof.h"
#include "testimony/export_views.h"
#include "testimony/withdrawal_majority.h"
#include "user_files/files.h"

#define VIEW_BYTES_MAX ((size_t)256 << 20)

/* one testimony that is exported */
struct export_item {
    const struct sl_testimony_item *testimony;
    /* In an export for a funder, its files are the copies without metadata. */
    struct sl_testimony_view view;
    struct sl_testimony_scrubbed_file *copies;
    /* time by which two timestamp authorities had signed the exported text; 0 if none */
    int64_t verified_time;
    struct sl_timestamps_day verified_day, unverified_day;
};

struct exporter {
    struct sl *sl;
    const struct sl_testimony_export *job;
    struct sl_testimony_record record;
    struct export_item *selected;
    struct sl_export_view_item *view_items; /* one for each element of `selected` */
    size_t count;
    struct sl_export_proofs proofs;
    struct sl_majority_coverage coverage;
    struct sl_testimony_exported *result;
    sl_consent_each_held *each_held;
    void *ctx;
};

static void exporter_clear(struct exporter *e)
{
    for (size_t i = 0; i < e->count; i++) {
        sl_testimony_view_clear(&e->selected[i].view);
        free(e->selected[i].copies);
    }
    free(e->view_items);
    free(e->selected);
    sl_export_proofs_clear(&e->proofs);
    sl_testimony_record_clear(&e->record);
}
#define AUTO_EXPORTER __attribute__((cleanup(exporter_clear))) struct exporter

/* ---- Selecting the testimonies ---- */

/* Only the author's consent, recorded in a review, can allow an export. */
static bool has_export_consent(const struct exporter *e, const struct sl_testimony_item *testimony)
{
    return (testimony->consent & (e->job->court ? SL_CONSENT_COURT : SL_CONSENT_FUND)) != 0;
}

static unsigned get_needed_consent(const struct exporter *e)
{
    if (e->job->court)
        return SL_CONSENT_COURT;
    return SL_CONSENT_FUND | (e->job->files ? SL_CONSENT_FILES : 0u);
}

/* The first obstacle is kept in *first, because it may become the error. Others are warnings. */
static bool is_held_back(const struct exporter *e, const struct sl_testimony_item *testimony,
                         struct sl_err *first)
{
    struct sl_err cause = { 0 };

    if (sl_export_obstacles_check(testimony, get_needed_consent(e), &cause) == SL_OK)
        return false;
    sl_export_obstacles_report_held(testimony, get_needed_consent(e), e->each_held, e->ctx);
    e->result->amended += sl_export_obstacles_has_addition(testimony, get_needed_consent(e));
    if (first->rc == SL_OK)
        *first = cause;
    else
        sl_warn(e->sl, SL_CAUSE(&cause), "%s", cause.text);
    return true;
}

static bool is_selected(const struct exporter *e, const struct sl_testimony_item *testimony)
{
    for (size_t i = 0; i < e->count; i++)
        if (e->selected[i].testimony == testimony)
            return true;
    return false;
}

static sl_rc select_by_ids_requiring_consent(struct exporter *e, struct sl_err *err)
{
    const struct sl_testimony_export *job = e->job;
    struct sl_err first = { 0 };

    for (size_t i = 0; i < job->id_count; i++) {
        const struct sl_testimony_item *testimony = NULL;
        SL_TRY(
            sl_testimony_find_unique(e->sl, &e->record.testimonies, job->ids[i], &testimony, err));
        if (is_held_back(e, testimony, &first))
            continue;
        if (!has_export_consent(e, testimony))
            return sl_fail_as(
                err, SL_E_REFUSED, SL_TAG("no-consent"),
                job->court
                    ? _("'%s' cannot be exported: its author has not allowed a court to see it\n"
                        "  ask the author, then record the answer: safelight testimony sort %s")
                    : _("'%s' cannot be exported: its author has not allowed a funder, a festival "
                        "or the press to see it\n"
                        "  ask the author, then record the answer: safelight testimony sort %s"),
                job->ids[i], job->ids[i]);
        if (!is_selected(e, testimony))
            e->selected[e->count++].testimony = testimony;
    }
    return first.rc == SL_OK ? SL_OK : sl_fail_from(err, first.rc, &first);
}

/* Warns of each testimony that is held back. If nothing is left to export, the first of these
 * becomes the error. */
static sl_rc select_all_with_consent(struct exporter *e, struct sl_err *err)
{
    const struct sl_testimony_list *list = &e->record.testimonies;
    struct sl_err first = { 0 };

    for (const struct sl_testimony_item *testimony = list->at; testimony < list->at + list->count;
         testimony++)
        if (!is_held_back(e, testimony, &first) && has_export_consent(e, testimony))
            e->selected[e->count++].testimony = testimony;
    if (first.rc == SL_OK)
        return SL_OK;
    if (e->count == 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&first, .code = first.kind),
                          _("nothing can be exported yet: %s"), first.text);
    sl_warn(e->sl, SL_CAUSE(&first), "%s", first.text);
    return SL_OK;
}

static void warn_of_undecided_testimonies(const struct exporter *e)
{
    const struct sl_testimony_list *list = &e->record.testimonies;
    size_t count = 0;

    for (const struct sl_testimony_item *t = list->at; t < list->at + list->count; t++)
        count += t->submission->entry->decision == SL_UNDECIDED && t->review == NULL;
    if (count > 0)
        sl_warn(e->sl, NULL,
                _("unconfirmed testimonies that nobody has reviewed: %zu\n"
                  "  to see them: safelight testimony list"),
                count);
}

static sl_rc select_testimonies_with_consent(struct exporter *e, struct sl_err *err)
{
    const struct sl_testimony_list *list = &e->record.testimonies;

    e->selected = calloc(list->count + 1, sizeof *e->selected);
    SL_TRY(sl_check_alloc(e->selected, err));
    if (e->job->id_count > 0)
        return select_by_ids_requiring_consent(e, err);
    if (e->record.entries.locked_count > 0)
        sl_warn(e->sl, SL_TAG("testimony-unread"),
                _("some testimonies cannot be read in this key folder, and are not exported\n"
                  "  to see which lockers are locked: safelight locker list"));
    warn_of_undecided_testimonies(e);
    SL_TRY(select_all_with_consent(e, err));
    e->result->left_out = (unsigned)(list->count - e->count);
    if (e->count > 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("no-consent"),
                      _("nothing can be exported: none of the %zu testimonies has its author's "
                        "consent for this kind of export\n"
                        "  ask the authors, then record each answer: safelight testimony sort ID"),
                      list->count);
}

/* The review that is shown may be doubtful, and a thief's summary must not be exported. */
static void drop_doubtful_details(struct sl_testimony_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->at[i].consent != 0)
            list->at[i].review = list->at[i].consent_review;
}

/* The export does not mention an addition that is left out, because its author may have refused
 * consent. */
static void warn_of_omitted_additions(const struct exporter *e,
                                      const struct sl_testimony_item *original)
{
    const struct sl_testimony_list *list = &e->record.testimonies;
    const struct sl_view id = original->submission->id;

    for (const struct sl_testimony_item *testimony = list->at; testimony < list->at + list->count;
         testimony++) {
        const struct sl_testimony_entry *item = testimony->submission;
        if (sl_testimony_entry_is_blocked(item) || item->about.len != id.len ||
            memcmp(item->about.at, id.at, id.len) != 0 || is_selected(e, testimony))
            continue;
        sl_warn(e->sl, SL_TAG("addition-omitted"),
                _("testimony %.12s adds to testimony %.12s, and may correct it, but is not "
                  "in this export\n"
                  "  read it before you pass the export on: safelight testimony show %.12s"),
                (const char *)item->id.at, (const char *)id.at, (const char *)item->id.at);
    }
}

/* Sorts by verified timestamp, so that a statement from March comes before its denial from June.
 * Ties are sorted by the date of the event, and then by submission. Items without a date come
 * last. */
static int compare_by_timestamp_then_event(const void *a, const void *b)
{
    const struct export_item *x = a, *y = b;
    const char *day[] = { x->view.line.review.date, y->view.line.review.date };

    if (x->verified_time != y->verified_time)
        return y->verified_time == 0 ||
                       (x->verified_time != 0 && x->verified_time < y->verified_time)
                   ? -1
                   : 1;
    int comparison = strcmp(day[0], day[1]);
    if (comparison != 0)
        return day[0][0] == '\0' || day[1][0] == '\0' ? -comparison : comparison;
    return x->testimony->submission < y->testimony->submission ? -1 : 1;
}

/* A funder gets only the summary, with the summary's own timestamp. The original text's timestamp
 * could be used to identify that text. */
static sl_rc find_exported_timestamp(const struct exporter *e, struct export_item *item,
                                     struct sl_err *err)
{
    struct sl_timestamps_hashes hashes;
    int64_t unverified_time = e->job->court ? item->view.line.timestamp_unchecked : 0;

    item->verified_time = e->job->court ? item->view.line.timestamp : 0;
    if (!e->job->court && item->view.line.review.summary[0] != '\0') {
        SL_TRY(sl_timestamps_hash_testimony(e->record.prod.vault, item->testimony->review, &hashes,
                                            err));
        const struct sl_timestamps_match date =
            sl_timestamps_find_earliest(&e->record.timestamps, &hashes, SL_BY_TEXT_HASH);
        item->verified_time = date.verified != NULL ? date.verified->verified_time : 0;
        unverified_time = date.unverified != NULL ? date.unverified->unverified_time : 0;
    }
    item->verified_day = sl_timestamps_format_day(item->verified_time);
    item->unverified_day = sl_timestamps_format_day(unverified_time);
    return SL_OK;
}

static sl_rc build_export_list(struct exporter *e, struct sl_err *err)
{
    for (size_t i = 0; i < e->count; i++) {
        SL_TRY(sl_testimony_convert_to_api_struct(&e->record, e->selected[i].testimony,
                                                  &e->selected[i].view, err));
        SL_TRY(find_exported_timestamp(e, &e->selected[i], err));
    }
    qsort(e->selected, e->count, sizeof *e->selected, compare_by_timestamp_then_event);
    e->view_items = calloc(e->count + 1, sizeof *e->view_items);
    SL_TRY(sl_check_alloc(e->view_items, err));
    for (size_t i = 0; i < e->count; i++) {
        const struct sl_testimony_line *line = &e->selected[i].view.line;
        e->view_items[i] =
            (struct sl_export_view_item){ .line = line,
                                          .verified_day = e->selected[i].verified_day.text };
        e->view_items[i].unverified_day = e->selected[i].unverified_day.text;
        warn_of_omitted_additions(e, e->selected[i].testimony);
        for (size_t k = 0; k < e->count; k++)
            if (line->about[0] != '\0' && strcmp(line->about, e->selected[k].view.line.id) == 0)
                e->view_items[i].adds_to = (unsigned)k + 1;
    }
    return SL_OK;
}

/* ---- Writing the export ---- */

static sl_rc write_attachments_with_proofs(struct exporter *e, struct sl_export_output *output,
                                           size_t i, struct sl_err *err)
{
    const struct sl_testimony_item *testimony = e->selected[i].testimony;
    char name[SL_ATTACHMENT_NAME_TEXT], path[SL_ATTACHMENT_NAME_TEXT + 24];

    for (size_t k = 0; k < testimony->file_count; k++) {
        if (!sl_testimony_attachment_name(testimony->files[k], name))
            return sl_fail(err, SL_E_BROKEN,
                           _("a file attached to this testimony has an invalid name"));
        (void)snprintf(path, sizeof path, "%zu/%s", i + 1, name);
        SL_TRY(sl_testimony_fetch_attachment(&e->record, testimony->files[k], output, path, err));
        SL_TRY(sl_export_proofs_write_if_timestamped(&e->proofs, testimony->files[k], path, err));
        e->result->files++;
    }
    return SL_OK;
}

/* A copy without metadata still has faces and voices, so it needs the author's separate consent. */
static sl_rc write_scrubbed_attachments(struct exporter *e, struct sl_export_output *output,
                                        size_t i, struct sl_err *err)
{
    struct export_item *item = &e->selected[i];
    const struct sl_testimony_item *testimony = item->testimony;
    size_t *copy_count = &item->view.line.file_count;
    char folder[40];

    *copy_count = 0;
    if (!e->job->files || testimony->file_count == 0)
        return SL_OK;
    if ((testimony->consent & SL_CONSENT_FILES) == 0) {
        sl_warn(e->sl, NULL,
                _("the files of %.12s are not exported: that testimony's author has not allowed a "
                  "funder, a festival or the press to have them\n"
                  "  ask the author, then record the answer: safelight testimony sort %.12s"),
                item->view.line.id, item->view.line.id);
        return SL_OK;
    }
    item->copies = calloc(testimony->file_count, sizeof *item->copies);
    SL_TRY(sl_check_alloc(item->copies, err));
    (void)snprintf(folder, sizeof folder, "%s%zu", SL_EXPORT_FILES_PREFIX(false), i + 1);
    for (size_t k = 0; k < testimony->file_count; k++) {
        const struct sl_testimony_scrub_args args = { output, folder, e->job->memory,
                                                      (unsigned)*copy_count + 1 };
        struct sl_testimony_scrubbed_file *copy = &item->copies[*copy_count];
        SL_TRY(sl_testimony_export_scrubbed_attachment(&e->record, testimony->files[k], &args, copy,
                                                       err));
        if (copy->name[0] == '\0')
            continue;
        item->view.files[(*copy_count)++] =
            (struct sl_attachment){ .name = copy->name, .sha256 = "", .bytes = copy->bytes };
        e->result->files++;
    }
    return SL_OK;
}

static sl_rc write_text_with_proof(struct exporter *e, struct sl_export_output *output, size_t i,
                                   struct sl_err *err)
{
    const struct sl_testimony_line *line = &e->selected[i].view.line;
    const struct sl_testimony_item *testimony = e->selected[i].testimony;
    SL_AUTO_WIPED text = { 0 };
    char path[40];

    SL_TRY(sl_wiped_buf_new(SL_TESTIMONY_TEXT, &text, err));
    SL_TRY(sl_buf_put(&text, sl_view_of(e->job->court ? line->text : line->review.summary), err));
    if (text.len == 0)
        return SL_OK;
    SL_TRY(sl_buf_put(&text, sl_view_of("\n"), err));
    (void)snprintf(path, sizeof path, "%zu/text.txt", i + 1);
    SL_TRY(sl_export_output_add_file(output, path, sl_buf_view(&text), err));
    (void)snprintf(path, sizeof path, "%zu/text", i + 1);
    return sl_export_proofs_write_if_timestamped(
        &e->proofs, e->job->court ? testimony->submission : testimony->review, path, err);
}

typedef sl_rc render_view_fn(const struct sl_export_views *views, struct sl_buf *out,
                             struct sl_err *err);

static sl_rc render_file_into_export(struct exporter *e, struct sl_export_output *output,
                                     const char *name, render_view_fn *render, struct sl_err *err)
{
    const struct sl_export_views views = { e->view_items, e->count, e->job->court,
                                           !e->coverage.complete };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(VIEW_BYTES_MAX);

    SL_TRY(render(&views, &out, err));
    return sl_export_output_add_file(output, name, sl_buf_view(&out), err);
}

/* index.html is written last, so its absence shows that an export is incomplete. */
static sl_rc write_export(struct exporter *e, struct sl_export_output *output, struct sl_err *err)
{
    for (size_t i = 0; i < e->count; i++) {
        SL_TRY(write_text_with_proof(e, output, i, err));
        SL_TRY(e->job->court ? write_attachments_with_proofs(e, output, i, err)
                             : write_scrubbed_attachments(e, output, i, err));
    }
    SL_TRY(sl_export_proofs_write_timestamps(e->sl, &e->proofs, err));
    if (!e->coverage.complete)
        SL_TRY(render_file_into_export(e, output, "incomplete.txt",
                                       sl_export_view_write_incomplete_notice, err));
    SL_TRY(render_file_into_export(e, output, "table.csv", sl_export_view_write_csv, err));
    SL_TRY(render_file_into_export(e, output, "index.html", sl_export_view_write_html, err));
    return sl_export_output_finish(output, err);
}

/* These checks run before a passphrase is asked for and before anything is written. */
static sl_rc check_export_options(struct sl *sl, const struct sl_testimony_export *job,
                                  struct sl_err *err)
{
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("give a destination for the export with --out"));
    /* Only an output file is checked here. An output folder is checked when it is created. */
    if (job->contact != NULL)
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    return job->files && !job->court ? sl_testimony_check_can_scrub(sl, err) : SL_OK;
}

/* Exports the testimonies whose authors have given their consent. */
sl_rc sl_testimony_export(struct sl *sl, const struct sl_testimony_export *job,
                          sl_consent_each_held *each, void *ctx, struct sl_testimony_exported *ret,
                          struct sl_err *err)
{
    AUTO_EXPORTER e = { .sl = sl, .job = job, .result = ret, .each_held = each, .ctx = ctx };
    SL_AUTO_CLEAR(export_output) output = { .out.fd = -1 };

    *ret = (struct sl_testimony_exported){ 0 };
    SL_TRY(check_export_options(sl, job, err));
    SL_TRY(sl_testimony_record_load(sl, &job->at, &e.record, err));
    SL_TRY(sl_majority_require_keepers_read(sl, &e.record, job->incomplete, &e.coverage, err));
    ret->silent = e.coverage.silent;
    ret->incomplete = !e.coverage.complete;
    SL_TRY(select_testimonies_with_consent(&e, err));
    drop_doubtful_details(&e.record.testimonies);
    SL_TRY(build_export_list(&e, err));
    SL_TRY(sl_export_proofs_init(&e.record, &output, job->court, &e.proofs, err));
    const struct sl_production_state state =
        sl_production_state_of(&e.record.prod, e.record.journal);
    SL_TRY(job->contact != NULL ? sl_export_output_open_encrypted_tar(sl, &state, job->contact,
                                                                      job->out, &output, err)
                                : sl_export_output_open_folder(sl, job->out, true, &output, err));
    sl_rc rc = write_export(&e, &output, err);
    ret->texts = (unsigned)e.count;
    ret->without_timestamp = e.proofs.no_timestamp_count;
    if (rc == SL_OK || job->contact != NULL)
        return rc;
    return sl_note(err, rc, _("writing '%s', which is incomplete: delete it and start again"),
                   sl_printable(job->out).text);
}
