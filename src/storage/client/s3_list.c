/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects in an S3 store. Each XML page is accepted completely or not at all. Names that
 * Safelight never creates are counted and skipped. A store sends names in byte order, so ours must
 * increase from page to page; this detects a listing that loops.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/s3.h"
#include "xml/xml.h"

/* ---- parsing one page of a bucket's listing ---- */

struct page_parser {
    struct s3_page page;
    const char *root;
    enum sl_object_kind kind;
    char key_suffix[SL_OBJECT_TEXT]; /* the part of the current key after `root` */
    bool has_key, saw_is_truncated, in_contents;
    uint64_t size; /* UINT64_MAX: not reported */
};

/* The ways in which stores encode the keys of a listing: not at all, with percent-encoding, or also
 * with '+' for a space (AWS and MinIO, but not Ceph). A store need not say which it uses. */
enum key_encoding { ENCODING_NONE, ENCODING_PERCENT, ENCODING_PERCENT_PLUS, ENCODING_COUNT };

static uint8_t decode_next_byte(struct sl_view *in, enum key_encoding encoding)
{
    uint8_t c = in->at[0];
    size_t len = 1;

    if (encoding != ENCODING_NONE && c == '%' && in->len > 2 &&
        sl_hex_digit_value_any_case(in->at[1]) >= 0 &&
        sl_hex_digit_value_any_case(in->at[2]) >= 0) {
        c = (uint8_t)(sl_hex_digit_value_any_case(in->at[1]) << 4 |
                      sl_hex_digit_value_any_case(in->at[2]));
        len = 3;
    } else if (encoding == ENCODING_PERCENT_PLUS && c == '+') {
        c = ' ';
    }
    in->at += len;
    in->len -= len;
    return c;
}

/* Decodes the part of a key that follows `root`. Returns false if the key does not begin with
 * `root`. A suffix that is too long or contains NUL cannot be one of our names, and gives "". */
static bool decode_key_suffix(struct sl_view in, enum key_encoding encoding, const char *root,
                              char ret[SL_OBJECT_TEXT])
{
    size_t len = 0;

    for (; *root != '\0'; root++)
        if (in.len == 0 || decode_next_byte(&in, encoding) != (uint8_t)*root)
            return false;
    while (in.len > 0) {
        uint8_t c = decode_next_byte(&in, encoding);
        if (c == '\0' || len + 1 >= SL_OBJECT_TEXT) {
            len = 0;
            break;
        }
        ret[len++] = (char)c;
    }
    ret[len] = '\0';
    return true;
}

/* We requested keys that begin with `root`, so the right encoding is the one under which this key
 * does. If none fits, the listing fails: skipping the key could hide our objects, and the footage
 * would seem to be missing. */
static sl_rc parse_object_key(struct page_parser *parser, struct sl_view text, struct sl_err *err)
{
    for (enum key_encoding encoding = ENCODING_NONE; encoding < ENCODING_COUNT; encoding++)
        if (decode_key_suffix(text, encoding, parser->root, parser->key_suffix))
            return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the S3 server's file list contains files outside the requested folder"));
}

static sl_rc add_object_to_page(struct page_parser *parser, struct sl_err *err)
{
    struct s3_entry e = { .bytes = parser->size };
    struct s3_page *p = &parser->page;

    if (!parser->has_key || parser->size == UINT64_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("an item in the S3 server's file list has no name or no size"));
    struct sl_view key = sl_view_of(parser->key_suffix);
    if (sl_object_name_parse(key, &e.name, NULL) != SL_OK || e.name.kind != parser->kind) {
        p->foreign_count++;
        return SL_OK;
    }
    SL_TRY(sl_array_grow((void **)&p->entries, p->count, &p->capacity, sizeof *p->entries, err));
    p->entries[p->count++] = e;
    return SL_OK;
}

static sl_rc apply_listing_element(struct page_parser *parser, const char *name,
                                   struct sl_view text, struct sl_err *err)
{
    if (strcmp(name, "Contents") == 0)
        return add_object_to_page(parser, err);
    if (strcmp(name, "IsTruncated") == 0) {
        if (parser->saw_is_truncated || (!sl_view_is(text, "true") && !sl_view_is(text, "false")))
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list does not say whether more pages follow"));
        parser->saw_is_truncated = true;
        parser->page.has_more = sl_view_is(text, "true");
    }
    if (strcmp(name, "NextContinuationToken") == 0) {
        if (text.len > S3_TOKEN_MAX || memchr(text.at, '\0', text.len) != NULL)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list is invalid: its marker for the next page "
                             "is over %u bytes"),
                           S3_TOKEN_MAX);
        memcpy(parser->page.next_token, text.at, text.len);
        parser->page.next_token[text.len] = '\0';
    }
    return SL_OK;
}

static sl_rc parse_s3_listing_element(void *ctx, const char *xmlns, const char *name,
                                      unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct page_parser *parser = ctx;

    (void)xmlns; /* The namespace is ignored: some stores omit it, and some use their own. */
    if (depth == 1 && text.at == NULL && strcmp(name, "ListBucketResult") != 0)
        return sl_fail(err, SL_E_BROKEN, _("the S3 server did not return the requested file list"));
    if (depth == 2 && text.at == NULL && strcmp(name, "Contents") == 0) {
        parser->in_contents = true;
        parser->has_key = false;
        parser->size = UINT64_MAX;
    }
    if (text.at == NULL)
        return SL_OK;
    if (depth == 2) {
        parser->in_contents = false;
        return apply_listing_element(parser, name, text, err);
    }
    if (depth == 3 && parser->in_contents && strcmp(name, "Key") == 0) {
        parser->has_key = true;
        return parse_object_key(parser, text, err);
    }
    if (depth == 3 && parser->in_contents && strcmp(name, "Size") == 0)
        parser->size = sl_view_number(text);
    return SL_OK;
}

sl_rc sl_s3_page_parse(struct sl_view in, const char *root, enum sl_object_kind kind,
                       struct s3_page *ret, struct sl_err *err)
{
    struct page_parser parser = { .root = root, .kind = kind };
    sl_rc rc = sl_xml_parse_small_document(in, parse_s3_listing_element, &parser, err);

    if (rc == SL_OK && !parser.saw_is_truncated)
        rc = sl_fail(err, SL_E_BROKEN,
                     _("the S3 server's file list does not say whether more pages follow"));
    if (rc == SL_OK && parser.page.has_more && parser.page.next_token[0] == '\0')
        rc = sl_fail(
            err, SL_E_BROKEN,
            _("the S3 server's file list has more pages, but does not say how to get them"));
    if (rc != SL_OK)
        sl_s3_page_clear(&parser.page);
    *ret = parser.page;
    return rc;
}

void sl_s3_page_clear(struct s3_page *p)
{
    free(p->entries);
    *p = (struct s3_page){ 0 };
}

/* ---- fetching all pages of a bucket's listing ---- */

struct listing {
    struct s3_keeper *keeper;
    enum sl_object_kind kind;
    sl_keeper_object_fn each;
    void *ctx;
    uint64_t foreign_count, seen;
    unsigned empty_pages; /* consecutive pages without any of our objects */
    struct sl_object last;
    char prefix[S3_KEY_TEXT], token[S3_TOKEN_MAX + 1];
};

static sl_rc fetch_listing_page(struct listing *l, struct s3_page *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(S3_PAGE_MAX);
    struct s3_response response = { 0 };
    char max_keys[16];
    struct s3_call call = { .method = "GET",
                            .role = S3_ROLE_READER,
                            .query = { { "encoding-type", "url" },
                                       { "list-type", "2" },
                                       { "max-keys", max_keys },
                                       { "prefix", l->prefix } },
                            .query_count = 4,
                            .append_to = &body };

    (void)snprintf(max_keys, sizeof max_keys, "%u", S3_PAGE_NAMES);
    if (l->token[0] != '\0')
        call.query[call.query_count++] = (struct sl_s3_pair){ "continuation-token", l->token };
    SL_TRY(sl_s3_send_request(l->keeper, &call, &response, err));
    if (!s3_is_success(&response))
        return sl_s3_fail_response(l->keeper, &response, _("list the bucket"), err);
    return sl_s3_page_parse(sl_buf_view(&body), l->keeper->root, l->kind, ret, err);
}

static sl_rc report_objects_in_order(struct listing *l, const struct s3_page *p, struct sl_err *err)
{
    for (size_t i = 0; i < p->count; i++) {
        const struct s3_entry *e = &p->entries[i];
        if (l->seen > 0 && memcmp(e->name.name, l->last.name, sizeof l->last.name) <= 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list repeats itself or is not sorted"));
        if (l->seen++ >= S3_NAMES_MAX)
            return sl_fail(err, SL_E_BROKEN,
                           _("the S3 server's file list does not end: the server may be faulty"));
        l->last = e->name;
        SL_TRY(l->each(l->ctx, &e->name, e->bytes, err));
    }
    return SL_OK;
}

/* Stores the continuation token. To stop an endless listing, it fails if the token repeats or after
 * too many empty pages. */
static sl_rc accept_continuation_token(struct listing *l, const struct s3_page *p,
                                       struct sl_err *err)
{
    l->empty_pages = p->count > 0 ? 0 : l->empty_pages + 1;
    if (strcmp(l->token, p->next_token) == 0)
        return sl_fail(err, SL_E_BROKEN, _("the S3 server's file list repeats the same page"));
    if (l->empty_pages > S3_EMPTY_PAGES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the S3 server's file list does not end: the server may be faulty"));
    memcpy(l->token, p->next_token, sizeof l->token);
    return SL_OK;
}

static sl_rc list_all_pages(struct listing *l, struct sl_err *err)
{
    for (bool more = true; more;) {
        struct s3_page p = { 0 };
        SL_TRY(fetch_listing_page(l, &p, err));
        sl_rc rc = report_objects_in_order(l, &p, err);
        l->foreign_count += p.foreign_count;
        more = p.has_more;
        if (rc == SL_OK && more)
            rc = accept_continuation_token(l, &p, err);
        sl_s3_page_clear(&p);
        SL_TRY(rc);
    }
    return SL_OK;
}

sl_rc sl_s3_list(struct sl_keeper *keeper, enum sl_object_kind kind, sl_keeper_object_fn each,
                 void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    struct s3_keeper *k = as_s3_keeper(keeper);
    struct listing *l = calloc(1, sizeof *l);

    if (l == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), sizeof *l);
    l->keeper = k;
    l->kind = kind;
    l->each = each;
    l->ctx = ctx;
    (void)snprintf(l->prefix, sizeof l->prefix, "%.*s%c/", (int)sizeof l->prefix - 4, k->root,
                   (int)kind);
    sl_rc rc = list_all_pages(l, err);
    if (rc == SL_OK)
        *foreign_count = l->foreign_count;
    free(l);
    return rc;
}
