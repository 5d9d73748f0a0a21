/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a local copy of a roll's report, as files in a folder that the user chooses.
 */
#pragma once

#include "audit/audit.h"
#include "context/production.h"
#include "offload/offload.h"

/* Check the destination of the report that `in` asks for. SL_E_USAGE: it is not a folder, or it is
 * on this card. Returns SL_OK if no copy is requested. */
sl_rc sl_report_place(struct sl *sl, const struct sl_offload_in *in, const char *card,
                      struct sl_err *err);
/* Call sl_offload_run() and, if requested, write a copy of the report with its verdict. */
sl_rc sl_report_offload(struct sl *sl, struct sl_offload_in *in, struct sl_verdict *verdict,
                        struct sl_err *err);

/* ---- shared by the report of one roll and the report of a set ---- */

/* Checks the folder and the format, and sets which stored formats the output is made from. */
sl_rc sl_report_check_options(struct sl *sl, const struct sl_report_get *job,
                              bool wanted[SL_REPORT_KINDS], struct sl_err *err);
/* Returns a stored file's format, or SL_REPORT_KINDS for one that only a later version knows. */
unsigned sl_report_kind_of(struct sl_view path);

struct sl_report_recalled { /* must not be moved, because `said` points into it */
    struct sl_report_verdict said;
    struct sl_checked checked;
    const char *proved[SL_KEEPERS_MAX];
};
/* Returns the input for sl_report_recall(). `doubt` is filled in, and must outlive the result. */
struct sl_care_in sl_report_care(struct sl *sl, const struct sl_vault_open *open,
                                 struct sl_journal *j, const struct sl_report_get *job,
                                 char doubt[SL_VAULT_DOUBT]);
/* Gets the verdict as `status ROLL` would give it now. */
sl_rc sl_report_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                       struct sl_report_recalled *ret, struct sl_err *err);

/* Opens the files `name`.html and so on, or standard output, has `writer` fill them, and lists them
 * in *ret. */
typedef sl_rc sl_report_writer(void *who, const struct sl_report_taker *to, struct sl_err *err);
sl_rc sl_report_export(struct sl *sl, const struct sl_report_get *job, const char *name,
                       sl_report_writer *writer, void *who, struct sl_report_got *ret,
                       struct sl_err *err);

/* sl_report_fetch() for a path that sl_vault_find() has resolved. */
sl_rc sl_report_of_path(struct sl *sl, const struct sl_vault_open *open, struct sl_journal *j,
                        const struct sl_report_get *job, const struct sl_vault_path *path,
                        struct sl_report_got *ret, struct sl_err *err);
