/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the team's names and the film's locations out of a release (RELEASE-2).
 */
#pragma once

#include "base/own.h"
#include "publish/release_folder.h"
#include "publish/sign_text.h"

struct sl_release_findings {
    struct sl *sl;
    bool although; /* a finding is only a warning */
    struct sl_name_search private_names;
    struct sl_location_search location;
    struct sl_err first; /* the finding that refuses the release; SL_OK while there is none */
};

sl_rc sl_release_findings_new(const struct sl_sign_collector *collector,
                              const struct sl_release_make *job, struct sl_release_findings **ret,
                              struct sl_err *err);
void sl_release_findings_free(struct sl_release_findings *findings);
SL_OWNED(release_findings)

/* Hashes one file, and searches its path and its contents. A finding is no error yet. */
sl_rc sl_release_findings_scan_file(struct sl_release_findings *findings,
                                    struct sl_release_folder *folder, const char *path,
                                    uint8_t sha256[SL_SHA256_BYTES], struct sl_err *err);
/* Returns SL_E_REFUSED after a finding that --although does not allow. */
sl_rc sl_release_findings_conclude(const struct sl_release_findings *findings, struct sl_err *err);
