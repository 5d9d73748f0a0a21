/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes reviews (`sorted` entries). Each is first stored durably in this home; the caller checks
 * whether the keepers accepted it.
 */
#pragma once

#include "testimony/internal.h"

/* Write a review that replaces every current review of `told` (TELL-8). `text` is the testimony's
 * fingerprint, or SL_SORTED_EVERY_TEXT. *id receives the id of the last entry written. SL_E_RETRY:
 * it is written, but no keeper has it. */
sl_rc sl_sorting_write(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                       const char *text, const struct sl_record_sorted *as,
                       char id[SL_RECORD_ID_TEXT], struct sl_err *err);

/* Limit to `may` the consent of every testimony whose id begins with `prefix` (TELL-15). This needs
 * no journal, and succeeds even if no keeper accepts the entry. */
sl_rc sl_sorting_write_limit(struct sl *sl, struct sl_vault_open *o, struct sl_view prefix,
                             const char *may, struct sl_err *err);
