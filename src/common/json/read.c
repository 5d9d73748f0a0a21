/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses JSON with Jansson. A first pass limits the nesting depth and the number of fields, which
 * bounds the resources that Jansson can use.
 */
#include <jansson.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "json/json.h"
#include "json/lenient.h"

/* Without a fixed seed, Jansson would read /dev/urandom, bypassing the OS abstraction, to randomise
 * its hash tables. With at most SL_JSON_FIELDS_MAX fields, hash collisions gain an attacker
 * nothing. */
#define HASH_SEED 1u

/* Jansson's error message quotes untrusted input, so it is escaped before it is shown or logged. */
#define ESCAPED_BYTES 256u

static const json_t *as_jansson_value(const struct sl_json *value)
{
    return (const json_t *)value;
}

/* Measures the depth and the number of fields by counting brackets and colons outside strings.
 * Syntax errors are left for Jansson to reject. */
static bool is_within_json_parse_limits(struct sl_view in)
{
    bool in_string = false;
    size_t depth = 0, fields = 0;

    for (size_t i = 0; i < in.len; i++) {
        uint8_t c = in.at[i];
        if (in_string && c == '\\')
            i++;
        else if (c == '"')
            in_string = !in_string;
        else if (in_string)
            continue;
        else if (c == '{' || c == '[')
            depth++;
        else if ((c == '}' || c == ']') && depth > 0)
            depth--;
        else if (c == ':')
            fields++;
        if (depth > SL_JSON_DEPTH_MAX || fields > SL_JSON_FIELDS_MAX)
            return false;
    }
    return true;
}

sl_rc sl_json_parse(struct sl_view in, struct sl_json **ret, struct sl_err *err)
{
    json_error_t parse_error;

    if (!is_within_json_parse_limits(in))
        return sl_fail(err, SL_E_BROKEN,
                       _("the JSON has more than %u fields, or is nested more than %u levels deep"),
                       SL_JSON_FIELDS_MAX, SL_JSON_DEPTH_MAX);
    if (in.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("expected a JSON object, but the input is empty"));
    json_object_seed(HASH_SEED);
    json_t *root = json_loadb((const char *)in.at, in.len, JSON_REJECT_DUPLICATES, &parse_error);
    if (root == NULL && json_error_code(&parse_error) == json_error_out_of_memory)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory while reading %zu bytes of JSON"), in.len);
    if (root == NULL) {
        char escaped[ESCAPED_BYTES];
        struct sl_view text = { (const uint8_t *)parse_error.text,
                                strnlen(parse_error.text, sizeof parse_error.text) };
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON: %s"),
                       sl_message_escape(text, escaped, sizeof escaped));
    }
    if (!json_is_object(root)) {
        json_decref(root);
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON data: it is not a single object in { }"));
    }
    *ret = (struct sl_json *)root;
    return SL_OK;
}

void sl_json_free(struct sl_json *root)
{
    json_decref((json_t *)root);
}

bool sl_json_has_field(const struct sl_json *object, const char *key)
{
    return json_object_get(as_jansson_value(object), key) != NULL;
}

/* Returns SL_E_BROKEN if the field is missing or has another type. */
static sl_rc get_typed_field(const struct sl_json *object, const char *key, json_type type,
                             const json_t **ret, struct sl_err *err)
{
    const json_t *value = json_object_get(as_jansson_value(object), key);

    if (value == NULL)
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON data: field '%s' is missing"), key);
    if (json_typeof(value) != type)
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON data: field '%s' has the wrong type"),
                       key);
    *ret = value;
    return SL_OK;
}

sl_rc sl_json_get_text(const struct sl_json *object, const char *key, struct sl_view *ret,
                       struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_field(object, key, JSON_STRING, &value, err));
    *ret = (struct sl_view){ (const uint8_t *)json_string_value(value), json_string_length(value) };
    return SL_OK;
}

static sl_rc get_int_in_range(const json_t *value, int64_t min, int64_t max, const char *name,
                              int64_t *ret, struct sl_err *err)
{
    long long number = json_integer_value(value);

    if (number < min || number > max)
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: value %lld of '%s' is outside the range %lld to %lld"),
                       number, name, (long long)min, (long long)max);
    *ret = number;
    return SL_OK;
}

sl_rc sl_json_get_int(const struct sl_json *object, const char *key, int64_t min, int64_t max,
                      int64_t *ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_field(object, key, JSON_INTEGER, &value, err));
    return get_int_in_range(value, min, max, key, ret, err);
}

sl_rc sl_json_get_bool(const struct sl_json *object, const char *key, bool *ret, struct sl_err *err)
{
    const json_t *value = json_object_get(as_jansson_value(object), key);

    if (!json_is_boolean(value))
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: field '%s' is missing or neither true nor false"),
                       key);
    *ret = json_is_true(value);
    return SL_OK;
}

sl_rc sl_json_get_object(const struct sl_json *object, const char *key, const struct sl_json **ret,
                         struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_field(object, key, JSON_OBJECT, &value, err));
    *ret = (const struct sl_json *)value;
    return SL_OK;
}

sl_rc sl_json_get_hex(const struct sl_json *object, const char *key, uint8_t *ret, size_t count,
                      struct sl_err *err)
{
    struct sl_view text = { 0 };

    SL_TRY(sl_json_get_text(object, key, &text, err));
    if (!sl_hex_decode(text, ret, count))
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: field '%s' is not %zu bytes in lower-case hex"), key,
                       count);
    return SL_OK;
}

sl_rc sl_json_get_base64(const struct sl_json *object, const char *key, uint8_t *ret,
                         size_t capacity, size_t *count, struct sl_err *err)
{
    struct sl_view text = { 0 };

    SL_TRY(sl_json_get_text(object, key, &text, err));
    if (!sl_base64_decode_padded(text, ret, capacity, count))
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: field '%s' must be base64 of at most %zu bytes"), key,
                       capacity);
    return SL_OK;
}

static sl_rc get_array_if_within_limit(const json_t *value, size_t count_max, const char *name,
                                       const struct sl_json **ret, struct sl_err *err)
{
    if (json_array_size(value) > count_max)
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: '%s' lists %zu items, over the limit of %zu"), name,
                       json_array_size(value), count_max);
    *ret = (const struct sl_json *)value;
    return SL_OK;
}

sl_rc sl_json_get_array(const struct sl_json *object, const char *key, size_t count_max,
                        const struct sl_json **ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_field(object, key, JSON_ARRAY, &value, err));
    return get_array_if_within_limit(value, count_max, key, ret, err);
}

size_t sl_json_array_length(const struct sl_json *array)
{
    return json_array_size(as_jansson_value(array));
}

static sl_rc get_typed_item(const struct sl_json *array, size_t index, json_type type,
                            const char *name, const json_t **ret, struct sl_err *err)
{
    const json_t *value = json_array_get(as_jansson_value(array), index);

    if (value == NULL)
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON data: '%s' has too few items"), name);
    if (json_typeof(value) != type)
        return sl_fail(err, SL_E_BROKEN, _("invalid JSON data: an item of '%s' has the wrong type"),
                       name);
    *ret = value;
    return SL_OK;
}

sl_rc sl_json_array_get_int(const struct sl_json *array, size_t index, int64_t min, int64_t max,
                            const char *name, int64_t *ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_item(array, index, JSON_INTEGER, name, &value, err));
    return get_int_in_range(value, min, max, name, ret, err);
}

sl_rc sl_json_array_get_text(const struct sl_json *array, size_t index, const char *name,
                             struct sl_view *ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_item(array, index, JSON_STRING, name, &value, err));
    *ret = (struct sl_view){ (const uint8_t *)json_string_value(value), json_string_length(value) };
    return SL_OK;
}

sl_rc sl_json_array_get_object(const struct sl_json *array, size_t index, const char *name,
                               const struct sl_json **ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_item(array, index, JSON_OBJECT, name, &value, err));
    *ret = (const struct sl_json *)value;
    return SL_OK;
}

sl_rc sl_json_array_get_hex(const struct sl_json *array, size_t index, const char *name,
                            uint8_t *ret, size_t count, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_item(array, index, JSON_STRING, name, &value, err));
    struct sl_view text = { (const uint8_t *)json_string_value(value), json_string_length(value) };
    if (!sl_hex_decode(text, ret, count))
        return sl_fail(err, SL_E_BROKEN,
                       _("invalid JSON data: an item of '%s' is not %zu bytes in lower-case hex"),
                       name, count);
    return SL_OK;
}

sl_rc sl_json_array_get_array(const struct sl_json *array, size_t index, size_t count_max,
                              const char *name, const struct sl_json **ret, struct sl_err *err)
{
    const json_t *value = NULL;

    SL_TRY(get_typed_item(array, index, JSON_ARRAY, name, &value, err));
    return get_array_if_within_limit(value, count_max, name, ret, err);
}

/* ---- lenient parsing of other programs' JSON (lenient.h) ---- */

sl_rc sl_json_lenient_parse(struct sl_view in, struct sl_json **ret, struct sl_err *err)
{
    json_error_t parse_error = { 0 };

    json_object_seed(HASH_SEED);
    json_t *root = json_loadb((const char *)in.at, in.len, JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL,
                              &parse_error);
    /* Jansson describes every syntax error, so an empty message means a failed allocation. */
    if (root == NULL &&
        (parse_error.text[0] == '\0' || json_error_code(&parse_error) == json_error_out_of_memory))
        return sl_fail_memory(err);
    *ret = (struct sl_json *)root;
    return SL_OK;
}

const struct sl_json *sl_json_lenient_field(const struct sl_json *object, const char *key)
{
    return (const struct sl_json *)json_object_get(as_jansson_value(object), key);
}

const struct sl_json *sl_json_lenient_item(const struct sl_json *array, size_t index)
{
    return (const struct sl_json *)json_array_get(as_jansson_value(array), index);
}

const char *sl_json_lenient_string(const struct sl_json *object, const char *key)
{
    const char *value = json_string_value(json_object_get(as_jansson_value(object), key));

    return value != NULL ? value : "";
}

double sl_json_lenient_number(const struct sl_json *object, const char *key)
{
    return json_number_value(json_object_get(as_jansson_value(object), key));
}
