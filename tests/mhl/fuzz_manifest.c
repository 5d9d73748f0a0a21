/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a manifest (into a book, with its patterns) and as a chain, which is
 * written and read again.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "mhl/ignore.h"
#include "mhl/index.h"
#include "mhl/text.h"

struct heard {
    struct sl_mhl_index book, renamed;
    struct sl_mhl_ignore ignore;
};

static sl_rc record(void *who, const struct sl_mhl_record *r, struct sl_err *err)
{
    struct heard *h = who;

    if (!sl_mhl_path_is_safe(r->path))
        return SL_OK;
    if (sl_mhl_ignore_matches(&h->ignore, r->path, false) && h->ignore.count > SL_MHL_PATTERNS_MAX)
        abort();
    return sl_mhl_index_add_record(&h->book, r, err);
}

static sl_rc pattern(void *who, struct sl_view text, struct sl_err *err)
{
    struct heard *h = who;

    return sl_mhl_ignore_add_pattern(&h->ignore, text, err);
}

static sl_rc reference(void *who, struct sl_view path, const struct sl_digests *d,
                       struct sl_err *err)
{
    char text[SL_MHL_DIGEST_TEXT_SIZE];

    (void)who, (void)path, (void)err;
    if ((d->present & SL_HASH_BIT(SL_HASH_C4)) != 0) {
        sl_mhl_format_digest(SL_HASH_C4, d->at[SL_HASH_C4], text);
        if (strlen(text) != SL_MHL_C4_TEXT_BYTES)
            abort();
    }
    return SL_OK;
}

static sl_rc folder(void *who, const struct sl_mhl_folder_record *r, struct sl_err *err)
{
    struct sl_mhl_record one = { .path = r->path, .digests = r->structure };
    struct heard *h = who;

    if (r->previous.len > 0 && sl_mhl_path_is_safe(r->path) && sl_mhl_path_is_safe(r->previous))
        SL_TRY(sl_mhl_index_record_folder_rename(&h->renamed, r->previous, r->path, err));
    return sl_mhl_path_is_safe(r->path) ? record(who, &one, err) : SL_OK;
}

/* Every name is the only one that fits, one after the other. */
static sl_rc gather_all(struct sl_mhl_index *b, struct sl_err *err)
{
    const size_t count = b->count < 200 ? b->count : 200;

    for (uint32_t number = 1; number <= count; number++) {
        SL_AUTO_CLEAR(buf) path = { 0 };
        SL_AUTO_CLEAR(buf) name = { 0 };
        const struct sl_mhl_entry e = sl_mhl_index_get_entry(b, number);
        SL_TRY(sl_mhl_index_get_path(b, &e, &path, err));
        if (path.at[0] == '\0') /* where spellings meet */
            continue;
        SL_TRY(sl_mhl_index_merge_spellings(b, sl_buf_view(&path), err));
        SL_TRY(sl_mhl_index_get_listed_name(b, sl_buf_view(&path), &name, err));
        if (name.len > SL_PATH_MAX)
            abort();
    }
    return SL_OK;
}

static void as_manifest(struct sl_view in)
{
    SL_AUTO_CLEAR(xml_parser) xml = { 0 };
    static const uint8_t key[SL_SIPHASH_KEY_BYTES];
    SL_AUTO_CLEAR(pager) pager = { 0 };
    struct heard h = { sl_mhl_index_new(&pager, key), sl_mhl_index_new(&pager, key),
                       sl_mhl_ignore_make_empty() };
    struct sl_mhl_manifest_callbacks ears = { &h, record, pattern, reference, folder };
    SL_AUTO_FREE(mhl_manifest) *m = NULL;
    struct sl_err err = { 0 };

    (void)sl_mhl_index_begin_manifest(&h.renamed, (struct sl_view){ key, 0 }, 1, &err);
    if (sl_mhl_manifest_parser_new(&xml, &ears, &m, &err) == SL_OK &&
        sl_mhl_manifest_parse(m, in, &err) == SL_OK &&
        sl_mhl_manifest_parse_end(m, &err) == SL_OK &&
        sl_mhl_index_apply_file_renames(&h.book, &err) == SL_OK &&
        sl_mhl_index_apply_folder_renames(&h.book, &h.renamed, &err) == SL_OK)
        (void)gather_all(&h.book, &err);
    for (uint32_t number = 1; number <= h.book.count; number++) {
        static const struct sl_digests zeroes = { .present = SL_HASH_ALL };
        const struct sl_mhl_entry e = sl_mhl_index_get_entry(&h.book, number);
        struct sl_mhl_comparison c = sl_mhl_index_compare_entry(&h.book, &e, &zeroes, NULL);
        if ((c.same || c.differs) != (e.hash_mask != 0))
            abort();
    }
    sl_mhl_index_clear(&h.book);
    sl_mhl_index_clear(&h.renamed);
    sl_mhl_ignore_clear(&h.ignore);
}

static void as_chain(struct sl_view in)
{
    SL_AUTO_CLEAR(xml_parser) xml = { 0 };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(16u << 20);
    struct sl_mhl_chain first = { 0 }, again = { 0 };

    if (sl_mhl_chain_read(&xml, in, &first, NULL) != SL_OK)
        return;
    if (sl_mhl_chain_write(&first, &out, NULL) != SL_OK ||
        sl_mhl_chain_read(&xml, sl_buf_view(&out), &again, NULL) != SL_OK ||
        again.count != first.count)
        abort();
    for (size_t i = 0; i < first.count; i++) {
        if (strcmp(first.links[i].path, again.links[i].path) != 0 ||
            first.links[i].hash_kind != again.links[i].hash_kind ||
            memcmp(first.links[i].other_digest, again.links[i].other_digest, 64) != 0 ||
            memcmp(first.links[i].c4, again.links[i].c4, 64) != 0)
            abort();
    }
    sl_mhl_chain_clear(&first);
    sl_mhl_chain_clear(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size > 1u << 20)
        return 0;
    as_manifest((struct sl_view){ data, size });
    as_chain((struct sl_view){ data, size });
    return 0;
}
