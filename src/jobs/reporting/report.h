/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a local copy of a roll's report, as files in a folder that the user chooses.
 */
#pragma once

#include "audit/audit.h"
#include "offload/offload.h"
#include "open_production/production_path.h"
#include "production/production.h"

/* Check the destination of the report that `args` asks for. SL_E_USAGE: it is not a folder, or it
 * is on this card. Returns SL_OK if no copy is requested. */
sl_rc sl_report_check_destination(struct sl *sl, const struct sl_offload_args *args,
                                  const char *card, struct sl_err *err);
/* Creates the files of that copy, if one is requested, and sets args->report_output. Freeing *ret
 * names the files if the offload has filled them, and otherwise removes them. */
struct sl_report_local;
sl_rc sl_report_local_new_if_wanted(struct sl *sl, struct sl_offload_args *args,
                                    struct sl_report_local **ret, struct sl_err *err);
void sl_report_local_free(struct sl_report_local *local);
SL_OWNED(report_local)
/* Call sl_offload_run() and, if requested, write a copy of the report with its verdict. */
sl_rc sl_report_offload_with_local_report(struct sl *sl, const struct sl_offload_args *args,
                                          struct sl_verdict *verdict, struct sl_err *err);

/* ---- Shared by the report of one roll and the report of a set ---- */

/* Checks the folder and the format, and sets which stored formats the output is made from. */
sl_rc sl_report_resolve_options(struct sl *sl, const struct sl_report_output *job,
                                bool wanted[SL_REPORT_FORMATS], struct sl_err *err);
/* Returns a stored file's format, or SL_REPORT_FORMATS for one that only a later version knows. */
unsigned sl_report_format_from_path(struct sl_view path);

/* This struct must not be moved, because `verdict` points into it. */
struct sl_report_roll_status {
    struct sl_report_verdict verdict;
    struct sl_checked checked;
    const char *verified_keepers[SL_KEEPERS_MAX];
};
/* Returns the input for sl_report_get_roll_verdict(). `unlock_problem` is filled in, and must
 * outlive the result. */
struct sl_audit_args sl_report_make_audit_args(struct sl *sl, const struct sl_production *prod,
                                               struct sl_journal *j,
                                               const struct sl_report_output *job,
                                               struct sl_err *unlock_problem);
/* Gets the verdict as `status ROLL` would give it now. */
sl_rc sl_report_get_roll_verdict(const struct sl_audit_args *args, const struct sl_roll *roll,
                                 struct sl_report_roll_status *ret, struct sl_err *err);

/* Opens the files `name`.html and so on, or standard output, has `writer` fill them, and lists them
 * in *ret. */
typedef sl_rc sl_report_writer(void *ctx, const struct sl_report_receiver *receiver,
                               struct sl_err *err);
sl_rc sl_report_write_outputs(struct sl *sl, const struct sl_report_output *job, const char *name,
                              sl_report_writer *writer, void *ctx, struct sl_report_files *ret,
                              struct sl_err *err);

/* Writes the report of the roll that sl_production_sync_journal_for_path() has resolved. */
sl_rc sl_report_fetch_resolved(struct sl *sl, const struct sl_production *prod,
                               struct sl_journal *j, const struct sl_report_output *job,
                               const struct sl_production_path *path, struct sl_report_files *ret,
                               struct sl_err *err);
