/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a word to search for. The first variant is the word itself, and no
 * variant is empty.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "text/text.h"

struct search {
    struct sl_view word;
    size_t variants;
};

static sl_rc check_variant(void *ctx, struct sl_view variant, struct sl_err *err)
{
    struct search *search = ctx;

    (void)err;
    if (variant.len == 0)
        abort();
    if (search->variants++ == 0 &&
        (variant.len != search->word.len || memcmp(variant.at, search->word.at, variant.len) != 0))
        abort();
    return SL_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct search search = { .word = { data, size } };

    if (size == 0 || size > 4096)
        return 0;
    if (sl_text_for_each_variant(search.word, check_variant, &search, NULL) != SL_OK ||
        search.variants == 0)
        abort();
    return 0;
}
