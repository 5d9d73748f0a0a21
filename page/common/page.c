/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Implements the interface between a page's script and its C code: numbered input slots, and a
 * buffer of named results.
 */
#include "common/page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOLD_MAX (1u << 24)

static struct {
    uint8_t *at;
    size_t len;
} given[PAGE_PLACES];
static struct sl_buf told = { .limit = TOLD_MAX };

/* What assert() ends in: libc's own would write to a file, and a page has none. */
_Noreturn void __assert_fail(const char *what, const char *file, int line, const char *function)
{
    (void)what;
    (void)file;
    (void)line;
    (void)function;
    abort();
}

/* A page has no environment, and libc's time would look for a zone there. */
char *getenv(const char *name)
{
    (void)name;
    return NULL;
}

/* ---- called by common.js ---- */

/* Forget what was given and told. */
PAGE_CALL(page_anew)
{
    for (size_t i = 0; i < PAGE_PLACES; i++) {
        if (given[i].at != NULL)
            explicit_bzero(given[i].at, given[i].len); /* it may have been a passphrase */
        free(given[i].at);
        given[i].at = NULL;
        given[i].len = 0;
    }
    sl_buf_clear(&told);
}

/* Room for a file, which the script fills. */
__attribute__((export_name("page_room"))) uint8_t *page_room(unsigned place, size_t bytes)
{
    if (place >= PAGE_PLACES || given[place].at != NULL)
        abort();
    given[place].at = malloc(bytes + 1);
    if (given[place].at == NULL)
        abort();
    given[place].len = bytes;
    return given[place].at;
}

__attribute__((export_name("page_told"))) const uint8_t *page_told(void)
{
    return told.at;
}

__attribute__((export_name("page_told_bytes"))) size_t page_told_bytes(void)
{
    return told.len;
}

/* Room for a translated sentence, which stays. */
__attribute__((export_name("page_word_room"))) char *page_word_room(size_t bytes)
{
    char *room = malloc(bytes);

    if (room == NULL)
        abort();
    return room;
}

/* ---- called by the pages' C ---- */

struct sl_view page_given(unsigned place)
{
    return (struct sl_view){ given[place].at, given[place].len };
}

/* Its length in four bytes, and the bytes. */
static void put(struct sl_view in)
{
    uint32_t len = (uint32_t)in.len;

    if (sl_buf_put(&told, (struct sl_view){ (const uint8_t *)&len, sizeof len }, NULL) != SL_OK ||
        sl_buf_put(&told, in, NULL) != SL_OK)
        abort();
}

void page_tell(const char *name, struct sl_view value)
{
    put((struct sl_view){ (const uint8_t *)name, strlen(name) });
    put(value);
}

void page_tell_text(const char *name, const char *value)
{
    page_tell(name, (struct sl_view){ (const uint8_t *)value, strlen(value) });
}

void page_tell_number(const char *name, unsigned value)
{
    char text[16];

    (void)snprintf(text, sizeof text, "%u", value);
    page_tell_text(name, text);
}
