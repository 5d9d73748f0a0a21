/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The files that `release make` adds to a film for its recipients: instructions for verifying it,
 * the signers file, and the page that verifies against that file.
 */
#pragma once

#include "base/bytes.h"
#include "signing/release.h"

struct sl_view sl_release_read_me_text(void);
/* Returns true if `f` is one of these three files, byte for byte as this program writes it for that
 * VOICE.txt. */
bool sl_release_is_generated_file(const struct sl_release_file *f, struct sl_view signers_text);
/* Returns true if `f` is named like the page, and this program cannot write the page to compare it
 * with. The app does not contain that page. */
bool sl_release_is_uncheckable_voice_html(const struct sl_release_file *f,
                                          struct sl_view signers_text);
/* Returns whether this is one of the checksum files that `restore` puts beside a film. Each backup
 * changes them, so they are never part of a new release (RELEASE-6). */
bool sl_release_is_backup_checksum_file(const char *path);
