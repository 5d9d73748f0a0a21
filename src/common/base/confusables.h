/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects names that a reader could confuse, such as "Ed", "ed" with a Cyrillic e, "e d", and "éd"
 * in either Unicode normal form.
 */
#pragma once

#include "base/bytes.h"

/* Maps an Arabic letter or digit to the code point that a Persian keyboard sends for it. Other code
 * points are unchanged. */
uint32_t sl_confusables_arabic_to_persian(uint32_t point);
/* Returns the value of an ASCII, Persian or Arabic digit, or 10 if `point` is not a digit. */
unsigned sl_confusables_digit_value(uint32_t point);

/* Writes the visual skeleton of `name` to `ret`: lower case, without spaces or combining marks, and
 * with Latin letters in place of look-alikes from other alphabets. I, l and 1 become one character,
 * and so do O and 0. Names with the same skeleton count as the same name. The result is never
 * longer than `name`, including its NUL. */
void sl_confusables_skeleton(const char *name, char *ret);
