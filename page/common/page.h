/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The interface between a page's script and its C code: inputs are passed in numbered slots, and
 * results come back as named values (wasm.ts, ask()).
 */
#pragma once

#include "base/bytes.h"

/* Defines a function that the script can call. */
#define PAGE_CALL(name) __attribute__((export_name(#name))) void name(void)

#define PAGE_INPUT_SLOTS 40u

/* Returns the input in `slot`. Its `at` is NULL if no input was given; for an empty file it is not
 * NULL. */
struct sl_view page_get_input(unsigned slot);

/* Passes a named result to the script. If memory runs out, the page aborts, as it does on a bug in
 * its C code. */
void page_pass_bytes_to_script(const char *name, struct sl_view value);
void page_pass_text_to_script(const char *name, const char *value);
void page_pass_number_to_script(const char *name, unsigned value);
