/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: everything that keep:// reads from strangers. The first byte says which text. What
 * is believed is written back the same.
 */
#include <stdlib.h>
#include <string.h>

#include "format/keep_protocol.h"
#include "fuzz/fuzz.h"

static void must(bool so)
{
    if (!so)
        abort();
}

static void same(struct sl_view in, const char *text)
{
    must(in.len == strlen(text) && memcmp(in.at, text, in.len) == 0);
}

static sl_rc write_again(void *who, const struct sl_object *name, uint64_t bytes,
                         struct sl_err *err)
{
    return sl_keep_listing_add_line(who, name->name, bytes, err);
}

static void page(struct sl_view in)
{
    SL_AUTO_CLEAR(buf) again = sl_buf_upto(SL_KEEP_PAGE_BYTES);
    struct sl_keep_target asked = { .kind = SL_KEEP_LIST }, next;
    size_t lines = 0;
    bool more = false;

    asked.object.kind = SL_OBJECT_ENTRY;
    if (sl_keep_listing_read_page(in, &asked, write_again, &again, &next, &more, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < in.len; i++)
        lines += in.at[i] == '\n' ? 1 : 0;
    must(sl_keep_listing_end_page(&again, lines - 1, more, NULL) == SL_OK);
    must(again.len == in.len && memcmp(again.at, in.at, in.len) == 0);
}

static void small(uint8_t which, struct sl_view in)
{
    char text[SL_KEEP_ANSWER_MAX];
    struct sl_keep_target t;
    uint8_t mac[SL_SHA256_BYTES];
    uint64_t from = 0, count = 0;
    bool medium = false;

    if (which == 't' && sl_keep_target_read(in, &t, NULL) == SL_OK) {
        sl_keep_target_text(&t, text);
        same(in, text);
    }
    if (which == 'r' && sl_keep_range_read(in, SL_STORED_ENTRY_BYTES, &from, &count, NULL) == SL_OK)
        must(count > 0 && from < SL_STORED_ENTRY_BYTES && count <= SL_STORED_ENTRY_BYTES - from);
    if (which == 'p' && sl_keep_proof_read(in, mac, &medium, NULL) == SL_OK) {
        (void)sl_keep_proof_text(mac, medium, text);
        same(in, text);
    }
    if (which == 's' && sl_keep_free_space_read(in, &count, NULL) == SL_OK) {
        (void)sl_keep_free_space_text(count, text);
        same(in, text);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size == 0)
        return 0;
    if (data[0] == 'l')
        page((struct sl_view){ data + 1, size - 1 });
    else
        small(data[0], (struct sl_view){ data + 1, size - 1 });
    return 0;
}
