/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads large JSON documents of other programs, in which any field may be absent.
 */
#pragma once

#include "json/json.h"

/* Parses an object or array. The caller must limit its size and depth, and frees *ret. Sets *ret to
 * NULL if the input is not JSON, and fails only if out of memory. */
sl_rc sl_json_lenient_parse(struct sl_view in, struct sl_json **ret, struct sl_err *err);

/* These accept NULL, and return NULL, "" or 0 if the value is absent or has another type. */
const struct sl_json *sl_json_lenient_field(const struct sl_json *object, const char *key);
const struct sl_json *sl_json_lenient_item(const struct sl_json *array, size_t index);
const char *sl_json_lenient_string(const struct sl_json *object, const char *key);
double sl_json_lenient_number(const struct sl_json *object, const char *key);
