/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: names of stored objects and ids as text. What is believed is written back the same.
 * The same text is searched for arrival codes.
 */
#include <stdlib.h>
#include <string.h>

#include "fixed_keys.h"
#include "format/arrival_code.h"
#include "format/object_name.h"
#include "fuzz/fuzz.h"

static void find_arrival_codes(const uint8_t *data, size_t size)
{
    char *text = calloc(size + 1, 1);
    struct sl_typed_arrival_code code;

    if (text != NULL && size > 0)
        memcpy(text, data, size);
    for (size_t offset = 0; text != NULL && sl_arrival_code_find_next(text, &offset, &code);)
        if (offset > size || (!code.is_mistyped && strlen(code.text) != SL_ARRIVAL_CODE_TEXT - 1))
            abort();
    free(text);
}

/* Whatever the production and the roll are, their code is read back as it was written. */
static void read_back_arrival_code(const uint8_t *data, size_t size)
{
    char text[SL_ARRIVAL_CODE_TEXT];
    struct sl_typed_arrival_code code;
    struct sl_id roll;
    size_t offset = 0;

    if (size < SL_PRODUCTION_BYTES)
        return;
    fixed_start();
    memcpy(roll.bytes, data + size - sizeof roll.bytes, sizeof roll.bytes);
    sl_arrival_code_compute(data, &roll, text);
    if (!sl_arrival_code_find_next(text, &offset, &code) || code.is_mistyped ||
        strcmp(code.text, text) != 0)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sl_view in = { data, size };
    char text[SL_OBJECT_TEXT], folder[SL_ID_TEXT];
    struct sl_object o;
    struct sl_id id;
    struct sl_err err;

    if (sl_object_name_parse(in, &o, &err) == SL_OK) {
        sl_object_name_text(&o, text);
        if (size != strlen(text) || memcmp(text, data, size) != 0)
            abort();
    }
    if (sl_id_parse(in, &id, &err) == SL_OK) {
        sl_id_text(&id, folder);
        if (size != strlen(folder) || memcmp(folder, data, size) != 0)
            abort();
    }
    find_arrival_codes(data, size);
    read_back_arrival_code(data, size);
    return 0;
}
