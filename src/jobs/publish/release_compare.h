/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks that the film that a trustee watched is the film in the list that they are asked to sign.
 * People are bad at comparing digits, and do not compare names at all.
 */
#pragma once

#include "context/library_state.h"

/* Compares the list (a RELEASE.txt) with the folder of the watched film. Returns SL_OK, and prints
 * a message, if the folder has exactly the listed files. The files that release_extras.h adds for
 * this VOICE.txt may be missing. With SL_E_REFUSED, `err` names the file that differs. Returns
 * SL_E_USAGE if the text is not a release. */
sl_rc sl_release_compare_with_folder(struct sl *sl, const char *folder, struct sl_view list,
                                     struct sl_view signers_text, struct sl_err *err);
