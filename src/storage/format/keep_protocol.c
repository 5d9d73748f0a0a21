/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats and parses the messages of the keep:// protocol (docs/format/keep.md). Every message has
 * exactly one valid encoding.
 */
#include "format/keep_protocol.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"

#define PURPOSE       "safelight/1 keep proof"
#define PURPOSE_BYTES (sizeof PURPOSE - 1)
#define ENTRY_PURPOSE "safelight/1 keep entry"
#define NAME_TEXT     SL_HEX_LEN(SL_NAME_BYTES)
#define OBJECT_TEXT   (SL_OBJECT_TEXT - 1)
#define DIGITS_MAX    20u /* A number below 2^64 has at most this many decimal digits. */

/* If the input continues with `text`, skips it and returns true. */
static bool consume_literal(struct sl_cur *c, const char *text)
{
    size_t len = strlen(text);

    if (c->failed || c->left < len || memcmp(c->at, text, len) != 0)
        return false;
    (void)sl_cur_take(c, len);
    return true;
}

/* Parses a decimal number without leading zeros, and stops at the first byte that is not a
 * digit. */
static bool parse_decimal(struct sl_cur *c, uint64_t *ret)
{
    uint64_t value = 0;
    size_t digits = 0;

    while (!c->failed && digits < c->left && c->at[digits] >= '0' && c->at[digits] <= '9') {
        if (__builtin_mul_overflow(value, UINT64_C(10), &value) ||
            __builtin_add_overflow(value, (uint64_t)(c->at[digits] - '0'), &value))
            return false;
        digits++;
    }
    if (digits == 0 || digits > DIGITS_MAX || (digits > 1 && c->at[0] == '0'))
        return false;
    (void)sl_cur_take(c, digits);
    *ret = value;
    return true;
}

static bool parse_hex(struct sl_cur *c, uint8_t *ret, size_t count)
{
    return sl_hex_decode(sl_cur_take(c, SL_HEX_LEN(count)), ret, count);
}

static bool parse_object_kind(struct sl_cur *c, enum sl_object_kind *ret)
{
    if (consume_literal(c, "f"))
        *ret = SL_OBJECT_SHARD;
    else if (consume_literal(c, "s"))
        *ret = SL_OBJECT_ENTRY;
    else
        return false;
    return true;
}

/* ---- request targets (URL paths) ---- */

static bool parse_request_target(struct sl_cur *c, struct sl_keep_target *t)
{
    if (consume_literal(c, "/1/")) {
        if (!parse_hex(c, t->folder.bytes, sizeof t->folder.bytes))
            return false;
        t->kind = SL_KEEP_FOLDER;
        if (c->left == 0)
            return true;
        if (!consume_literal(c, "/"))
            return false;
        if (c->left == OBJECT_TEXT) {
            t->kind = SL_KEEP_OBJECT;
            return sl_object_name_parse(sl_cur_take(c, OBJECT_TEXT), &t->object, NULL) == SL_OK;
        }
        t->kind = SL_KEEP_ENTRY_TOKEN;
        if (consume_literal(c, "entry"))
            return true;
        t->kind = SL_KEEP_LIST;
        if (!parse_object_kind(c, &t->object.kind))
            return false;
        t->has_after = consume_literal(c, "/after/");
        return !t->has_after || parse_hex(c, t->object.name, sizeof t->object.name);
    }
    t->kind = SL_KEEP_OWNER_PAGE;
    return consume_literal(c, "/") && parse_hex(c, t->page_secret, sizeof t->page_secret);
}

sl_rc sl_keep_target_read(struct sl_view text, struct sl_keep_target *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    struct sl_keep_target t = { 0 };

    /* Every other path, and every other spelling of a path, is refused (KEEP-3). */
    if (!parse_request_target(&c, &t) || !sl_cur_done(&c))
        return sl_fail(err, SL_E_BROKEN, _("no such path on this server"));
    *ret = t;
    return SL_OK;
}

void sl_keep_target_text(const struct sl_keep_target *t, char ret[SL_KEEP_TARGET_TEXT])
{
    char folder[SL_ID_TEXT], object[SL_OBJECT_TEXT];

    sl_id_text(&t->folder, folder);
    if (t->kind == SL_KEEP_OWNER_PAGE) {
        char page[SL_KEEP_TOKEN_TEXT] = "";
        sl_hex_encode((struct sl_view){ t->page_secret, sizeof t->page_secret }, page);
        (void)snprintf(ret, SL_KEEP_TARGET_TEXT, "/%.*s", (int)sizeof page - 1, page);
    } else if (t->kind == SL_KEEP_FOLDER) {
        (void)snprintf(ret, SL_KEEP_TARGET_TEXT, "/1/%s", folder);
    } else if (t->kind == SL_KEEP_ENTRY_TOKEN) {
        (void)snprintf(ret, SL_KEEP_TARGET_TEXT, "/1/%s/entry", folder);
    } else {
        sl_object_name_text(&t->object, object);
        if (t->kind == SL_KEEP_OBJECT)
            (void)snprintf(ret, SL_KEEP_TARGET_TEXT, "/1/%s/%s", folder, object);
        else
            (void)snprintf(ret, SL_KEEP_TARGET_TEXT, "/1/%s/%c%s%s", folder, (char)object[0],
                           t->has_after ? "/after/" : "", t->has_after ? object + 5 : "");
    }
}

sl_rc sl_keep_range_read(struct sl_view text, uint64_t size, uint64_t *from, uint64_t *count,
                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    uint64_t first = 0, last = 0;

    /* A range must be "bytes=FIRST-LAST", with both numbers inside the object (KEEP-9). */
    if (!consume_literal(&c, "bytes=") || !parse_decimal(&c, &first) || !consume_literal(&c, "-") ||
        !parse_decimal(&c, &last) || !sl_cur_done(&c) || first > last || last >= size)
        return sl_fail(err, SL_E_BROKEN,
                       _("the request to the keeper server has an invalid byte range: expected "
                         "bytes=FIRST-LAST"));
    *from = first;
    *count = last - first + 1;
    return SL_OK;
}

bool sl_keep_token_read(struct sl_view text, uint8_t ret[SL_KEEP_TOKEN_BYTES])
{
    return sl_hex_decode(text, ret, SL_KEEP_TOKEN_BYTES);
}

void sl_keep_derive_entry_token(const uint8_t write[SL_KEEP_TOKEN_BYTES],
                                const uint8_t read[SL_KEEP_TOKEN_BYTES],
                                uint8_t ret[SL_KEEP_TOKEN_BYTES])
{
    uint8_t both[2 * SL_KEEP_TOKEN_BYTES];

    memcpy(both, write, SL_KEEP_TOKEN_BYTES);
    memcpy(both + SL_KEEP_TOKEN_BYTES, read, SL_KEEP_TOKEN_BYTES);
    /* The token for adding entries is derived from both the write and the read token (KEEP-21). */
    sl_hkdf_sha256((struct sl_view){ both, sizeof both }, (struct sl_view){ 0 },
                   sl_view_of(ENTRY_PURPOSE), ret, SL_KEEP_TOKEN_BYTES);
    sl_wipe(both, sizeof both);
}

/* ---- listings of objects ---- */

sl_rc sl_keep_listing_add_line(struct sl_buf *page, const uint8_t name[SL_NAME_BYTES],
                               uint64_t bytes, struct sl_err *err)
{
    char line[SL_KEEP_LINE_MAX + 1];

    sl_hex_encode((struct sl_view){ name, SL_NAME_BYTES }, line);
    (void)snprintf(line + NAME_TEXT, sizeof line - NAME_TEXT, " %" PRIu64 "\n", bytes);
    return sl_buf_put(page, sl_view_of(line), err);
}

sl_rc sl_keep_listing_end_page(struct sl_buf *page, size_t count, bool more, struct sl_err *err)
{
    char line[SL_KEEP_LINE_MAX + 1];

    (void)snprintf(line, sizeof line, "= %zu %s\n", count, more ? "more" : "end");
    return sl_buf_put(page, sl_view_of(line), err);
}

struct listing_line {
    struct sl_object name;
    uint64_t bytes;
};

static bool parse_listing_line(struct sl_cur *c, enum sl_object_kind kind, struct listing_line *ret)
{
    ret->name.kind = kind;
    return parse_hex(c, ret->name.name, SL_NAME_BYTES) && consume_literal(c, " ") &&
           parse_decimal(c, &ret->bytes) && consume_literal(c, "\n");
}

static bool parse_listing_end(struct sl_cur *c, uint64_t count, bool *more)
{
    uint64_t declared = 0;

    if (!parse_decimal(c, &declared) || declared != count)
        return false;
    if (consume_literal(c, " more\n"))
        *more = true;
    else if (consume_literal(c, " end\n"))
        *more = false;
    else
        return false;
    return sl_cur_done(c) && !(*more && count == 0);
}

/* Returns whether the page is well formed. It also gives the number of lines, the last name, and
 * whether another page follows. */
static bool validate_listing_page(struct sl_view page, const struct sl_keep_target *request,
                                  uint64_t *count, struct sl_object *last, bool *more)
{
    struct sl_cur c = sl_cur_over(page);
    bool has_previous = request->has_after;

    *last = request->object;
    for (*count = 0; *count <= SL_KEEP_PAGE_NAMES; ++*count) {
        struct listing_line l = { 0 };
        /* The last line must state the number of names, so that truncation is detected
         * (KEEP-12). */
        if (consume_literal(&c, "= "))
            return parse_listing_end(&c, *count, more);
        /* The names must be strictly ascending, and come after the name in the request
         * (KEEP-11). */
        if (!parse_listing_line(&c, request->object.kind, &l) ||
            (has_previous && memcmp(l.name.name, last->name, SL_NAME_BYTES) <= 0))
            return false;
        *last = l.name;
        has_previous = true;
    }
    return false;
}

sl_rc sl_keep_listing_read_page(struct sl_view page, const struct sl_keep_target *request,
                                sl_keep_listing_fn *on_object, void *ctx,
                                struct sl_keep_target *next, bool *more, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(page);
    struct sl_keep_target next_request = *request;
    uint64_t count = 0;
    bool has_more = false;

    if (!validate_listing_page(page, request, &count, &next_request.object, &has_more))
        return sl_fail(err, SL_E_BROKEN, _("the keeper's listing is incomplete or malformed"));
    for (uint64_t i = 0; i < count; i++) {
        struct listing_line l = { 0 };
        if (parse_listing_line(&c, request->object.kind, &l))
            SL_TRY(on_object(ctx, &l.name, l.bytes, err));
    }
    next_request.has_after = count > 0 || request->has_after;
    *next = next_request;
    *more = has_more;
    return SL_OK;
}

/* ---- proofs that a keeper holds an object ---- */

void sl_keep_compute_proof(const uint8_t nonce[SL_KEEP_NONCE_BYTES],
                           const struct sl_keep_target *object, const struct sl_view *pieces,
                           size_t count, uint8_t ret[SL_SHA256_BYTES])
{
    uint8_t prefix[PURPOSE_BYTES + SL_ID_BYTES + SL_OBJECT_TEXT];
    char text[SL_OBJECT_TEXT];

    sl_object_name_text(&object->object, text);
    memcpy(prefix, PURPOSE, PURPOSE_BYTES);
    memcpy(prefix + PURPOSE_BYTES, object->folder.bytes, SL_ID_BYTES);
    memcpy(prefix + PURPOSE_BYTES + SL_ID_BYTES, text, OBJECT_TEXT);
    /* The proof is an HMAC of the object's name and bytes, with the nonce as its key (KEEP-14). */
    sl_hmac_sha256_of_pieces((struct sl_view){ nonce, SL_KEEP_NONCE_BYTES },
                             (struct sl_view){ prefix, sizeof prefix - 1 }, pieces, count, ret);
}

size_t sl_keep_proof_text(const uint8_t mac[SL_SHA256_BYTES], bool from_medium,
                          char ret[SL_KEEP_ANSWER_MAX])
{
    size_t hex = SL_HEX_LEN(SL_SHA256_BYTES);

    sl_hex_encode((struct sl_view){ mac, SL_SHA256_BYTES }, ret);
    (void)snprintf(ret + hex, SL_KEEP_ANSWER_MAX - hex, " %s\n", from_medium ? "medium" : "memory");
    return strlen(ret);
}

sl_rc sl_keep_proof_read(struct sl_view text, uint8_t ret[SL_SHA256_BYTES], bool *from_medium,
                         struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    uint8_t mac[SL_SHA256_BYTES];
    bool bypassed_cache = false;

    bool valid = parse_hex(&c, mac, sizeof mac);
    if (valid && consume_literal(&c, " medium\n"))
        bypassed_cache = true;
    else
        valid = valid && consume_literal(&c, " memory\n");
    if (!valid || !sl_cur_done(&c))
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper's proof that it holds the data is malformed"));
    memcpy(ret, mac, sizeof mac);
    *from_medium = bypassed_cache;
    return SL_OK;
}

/* ---- free space ---- */

size_t sl_keep_free_space_text(uint64_t bytes, char ret[SL_KEEP_ANSWER_MAX])
{
    (void)snprintf(ret, SL_KEEP_ANSWER_MAX, "free %" PRIu64 "\n", bytes);
    return strlen(ret);
}

sl_rc sl_keep_free_space_read(struct sl_view text, uint64_t *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    uint64_t bytes = 0;

    if (!consume_literal(&c, "free ") || !parse_decimal(&c, &bytes) || !consume_literal(&c, "\n") ||
        !sl_cur_done(&c))
        return sl_fail(err, SL_E_BROKEN, _("the keeper did not report its free space as a number"));
    *ret = bytes;
    return SL_OK;
}
