/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writing `sorted` entries. Each is durable in this home first; whether keepers took it is for the
 * caller to judge.
 */
#pragma once

#include "record/inside.h"

/* Replace every current sorting of `told` (TELL-8). `text` is its fingerprint, or
 * SL_SORTED_EVERY_TEXT. *id names the last entry. SL_E_RETRY: it is written, and no keeper has it.
 */
sl_rc sl_sorting_write(struct sl *sl, struct sl_archive *a, const struct sl_told *told,
                       const char *text, const struct sl_record_sorted *as,
                       char id[SL_RECORD_ID_TEXT], struct sl_err *err);

/* Limit the consent of every text whose id begins with `prefix` to `may` (TELL-15). This needs no
 * journal. It succeeds also if no keeper takes it. */
sl_rc sl_sorting_write_limit(struct sl *sl, struct sl_vault_open *o, struct sl_view prefix,
                             const char *may, struct sl_err *err);
