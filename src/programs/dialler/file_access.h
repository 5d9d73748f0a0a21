/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Limits the files that the dialler and its children can open.
 */
#pragma once

#include "sandbox/programs.h"

/* Afterwards only system files can be read, and no file can be written. Also succeeds if the kernel
 * has no Landlock. */
bool sl_dial_restrict_files(const struct sl_program_command *network_program);
