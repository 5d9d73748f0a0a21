/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Upper case as file systems use it to compare names. Implemented in file_name.c.
 */
#pragma once

#include <stdint.h>

/* Maps one character to one character, in any language, and whatever the size of wchar_t. */
uint32_t sl_upper_case(uint32_t point);
