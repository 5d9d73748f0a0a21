/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a local copy of a roll's report, as files in a folder that the user chooses.
 */
#pragma once

#include "api/command_helpers.h"
#include "offload/offload.h"

/* Check the destination of the report that `in` asks for. SL_E_USAGE: it is not a folder, or it is
 * on this card. Returns SL_OK if no copy is requested. */
sl_rc sl_report_place(struct sl *sl, const struct sl_offload_in *in, const char *card,
                      struct sl_err *err);
/* Call sl_offload_run() and, if requested, write a copy of the report with its verdict. */
sl_rc sl_report_offload(struct sl *sl, struct sl_offload_in *in, struct sl_verdict *verdict,
                        struct sl_err *err);
