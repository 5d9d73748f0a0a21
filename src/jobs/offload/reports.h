/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Produces a roll's report (report/report.h) during an offload. It is fed from the same read as
 * mhl_manifests.h, and stored with the roll as generated files in three formats. These do not
 * contain the verdict; it is added to the user's local copy afterwards.
 *
 * The stored report is not translated, because a run that resumes in another language must produce
 * the same bytes. Only the information about clips (thumbnails.h) may differ between runs, so the
 * files of a report with clips are marked as varying (generated_files.h).
 */
#pragma once

#include "card/camera.h"
#include "card/content_hash.h"
#include "offload/generated_files.h"
#include "offload/thumbnails.h"
#include "report/report.h"
#include "verdict/verdict.h"

struct reports {
    /* Collected by the walk before the card is read. */
    struct sl_camera_report camera; /* the detected camera type, untranslated */
    uint64_t names_taken; /* bit i: the card already uses the i-th candidate folder name */
    /* clip metadata and thumbnails; NULL if this report has none */
    struct sl_thumbnails *thumbnails;
    /* State of the current read. */
    /* items held back until the clips are processed; NULL if not needed */
    struct sl_scratch *deferred_items;
    struct sl_report *report; /* NULL if no report is written */
    struct generated_file *files[SL_REPORT_FORMATS];
};

/* Call these for the walk that precedes the read. */
sl_rc sl_reports_create_thumbnail_extractor(struct offload *o, struct sl_err *err);
void sl_reports_note_item(struct offload *o, const struct sl_card_item *item);
void sl_reports_set_camera(struct offload *o, const struct sl_camera_scan *camera_scan);
/* Call this when reading starts at the card's first item. For a roll that is already complete, the
 * report is generated again only if a local copy is wanted. */
sl_rc sl_reports_begin(struct offload *o, struct sl_err *err);
/* Adds the reader's finished item: a folder (`d` is NULL), or a file that was read completely and
 * already passed to mhl_manifests.h. Generated items are ignored. */
sl_rc sl_reports_add_item(struct offload *o, const struct sl_content_digest *d, struct sl_err *err);
/* Call this at the end of the walk. */
sl_rc sl_reports_finish(struct offload *o, struct sl_err *err);
void sl_reports_reset(struct offload *o);
/* Call this when the roll is stored. Frees the report, unless a local copy is still to be made. */
void sl_reports_free_unless_wanted(struct offload *o);

/* Tells the user which clips have no thumbnail, then writes the local copy with this verdict if one
 * was requested. A failure only causes a warning. */
void sl_reports_write_local_copy(const struct offload *o, const struct sl_verdict *v,
                                 const struct sl_unplugged *unplugged);
/* Adds a remark to the verdict if the roll has no report. */
void sl_reports_remark_if_folder_names_taken(const struct offload *o,
                                             struct sl_verdict_facts *facts);

/* reports_clips.c: call these after sl_thumbnails_finish_by_deadline() */
struct sl_report_clip sl_reports_describe_clip(const struct offload *o,
                                               const struct sl_thumbnail *thumb);
sl_rc sl_reports_add_thumbnails(struct offload *o, struct sl_err *err);
/* Returns whether some clips were omitted from the report's clip list, and writes a sentence about
 * that to `ret`. */
bool sl_reports_omitted_thumbnails_text(const struct offload *o, char ret[SL_REASON_TEXT]);
void sl_reports_explain_missing_thumbnails(const struct offload *o);
