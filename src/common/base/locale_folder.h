/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads a compiled glibc locale from any folder.
 */
#pragma once

#include "base/os.h"

/* The locale gets a name other than "C.UTF-8", so every glibc heeds LANGUAGE under it. Returns
 * false if there is no such folder. Call it before any thread starts. */
bool sl_locale_folder_load(const struct sl_os *os, int category, const char *path);
