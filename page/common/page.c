/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements the interface between a page's script and its C code: numbered input slots, and a
 * buffer of named results.
 */
#include "common/page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RESULTS_MAX (1u << 24)

static struct {
    uint8_t *at;
    size_t len;
} inputs[PAGE_INPUT_SLOTS];
static struct sl_buf results = { .limit = RESULTS_MAX };

/* A failed assert() calls this. The C library's version would write to stderr, which a page
 * lacks. */
_Noreturn void __assert_fail(const char *condition, const char *file, int line,
                             const char *function)
{
    (void)condition;
    (void)file;
    (void)line;
    (void)function;
    abort();
}

/* The C library's time functions look for the time zone in the environment, which a page lacks. */
char *getenv(const char *name)
{
    (void)name;
    return NULL;
}

/* ---- called by wasm.ts ---- */

/* Discards the inputs and results of the previous call. */
PAGE_CALL(page_reset_call)
{
    for (size_t i = 0; i < PAGE_INPUT_SLOTS; i++) {
        if (inputs[i].at != NULL)
            explicit_bzero(inputs[i].at, inputs[i].len); /* The input may be a passphrase. */
        free(inputs[i].at);
        inputs[i].at = NULL;
        inputs[i].len = 0;
    }
    sl_buf_clear(&results);
}

/* Allocates the buffer of an input slot. The script then fills it. */
__attribute__((export_name("page_alloc_input"))) uint8_t *page_alloc_input(unsigned slot,
                                                                           size_t bytes)
{
    if (slot >= PAGE_INPUT_SLOTS || inputs[slot].at != NULL)
        abort();
    inputs[slot].at = malloc(bytes + 1);
    if (inputs[slot].at == NULL)
        abort();
    inputs[slot].len = bytes;
    return inputs[slot].at;
}

__attribute__((export_name("page_output"))) const uint8_t *page_output(void)
{
    return results.at;
}

__attribute__((export_name("page_output_size"))) size_t page_output_size(void)
{
    return results.len;
}

/* Allocates a buffer for a translated message. The buffer is never freed. */
__attribute__((export_name("page_alloc_translation"))) char *page_alloc_translation(size_t bytes)
{
    char *buffer = malloc(bytes);

    if (buffer == NULL)
        abort();
    return buffer;
}

/* ---- called by the C code of the pages ---- */

struct sl_view page_get_input(unsigned slot)
{
    return (struct sl_view){ inputs[slot].at, inputs[slot].len };
}

/* Appends the length of `in` to the results as four bytes, and then its content. */
static void append_sized_value_to_results(struct sl_view in)
{
    uint32_t len = (uint32_t)in.len;

    if (sl_buf_put(&results, (struct sl_view){ (const uint8_t *)&len, sizeof len }, NULL) !=
            SL_OK ||
        sl_buf_put(&results, in, NULL) != SL_OK)
        abort();
}

void page_pass_bytes_to_script(const char *name, struct sl_view value)
{
    append_sized_value_to_results((struct sl_view){ (const uint8_t *)name, strlen(name) });
    append_sized_value_to_results(value);
}

void page_pass_text_to_script(const char *name, const char *value)
{
    page_pass_bytes_to_script(name, (struct sl_view){ (const uint8_t *)value, strlen(value) });
}

void page_pass_number_to_script(const char *name, unsigned value)
{
    char text[16];

    (void)snprintf(text, sizeof text, "%u", value);
    page_pass_text_to_script(name, text);
}
