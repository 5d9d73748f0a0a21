/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts digests (hex and C4), dates and paths to and from their MHL text forms, and escapes text
 * for XML.
 */
#include "mhl/text.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/hex.h"
#include "base/message.h"

#define C4_BYTES  64u
#define C4_DIGITS 88u

static const char BASE58[] = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

const char *sl_mhl_hash_name(enum sl_digest_kind kind)
{
    static const char *const names[SL_HASH_COUNT] = { "c4",   "md5",   "sha1",   "xxh128",
                                                      "xxh3", "xxh64", "xxhash", "sha256" };

    return names[kind];
}

/* Converts the digest to base 58 by repeated division, which yields the digits from last to
 * first. */
static void format_c4_id(const uint8_t digest[C4_BYTES], char ret[SL_MHL_C4_TEXT_BYTES + 1])
{
    uint8_t quotient[C4_BYTES];

    memcpy(quotient, digest, sizeof quotient);
    memcpy(ret, "c4", 2);
    for (size_t digit = C4_DIGITS; digit-- > 0;) {
        unsigned carry = 0;
        for (size_t i = 0; i < C4_BYTES; i++) {
            unsigned dividend = carry << 8 | quotient[i];
            quotient[i] = (uint8_t)(dividend / 58);
            carry = dividend % 58;
        }
        ret[2 + digit] = BASE58[carry];
    }
    ret[SL_MHL_C4_TEXT_BYTES] = '\0';
}

static bool parse_c4_id(struct sl_view text, uint8_t ret[C4_BYTES])
{
    if (text.len != SL_MHL_C4_TEXT_BYTES || memcmp(text.at, "c4", 2) != 0)
        return false;
    memset(ret, 0, C4_BYTES);
    for (size_t digit = 2; digit < text.len; digit++) {
        const char *found = text.at[digit] != 0 ? strchr(BASE58, text.at[digit]) : NULL;
        if (found == NULL)
            return false;
        unsigned carry = (unsigned)(found - BASE58);
        for (size_t i = C4_BYTES; i-- > 0;) {
            carry += ret[i] * 58u;
            ret[i] = (uint8_t)carry;
            carry >>= 8;
        }
        if (carry != 0) /* 88 digits of base 58 can overflow the digest's 512 bits. */
            return false;
    }
    return true;
}

void sl_mhl_format_digest(enum sl_digest_kind kind, const uint8_t *digest,
                          char ret[SL_MHL_DIGEST_TEXT_SIZE])
{
    static_assert(SL_MHL_DIGEST_TEXT_SIZE > SL_MHL_C4_TEXT_BYTES);
    if (kind == SL_HASH_C4) {
        format_c4_id(digest, ret);
        return;
    }
    sl_hex_encode((struct sl_view){ digest, sl_digest_kind_bytes(kind) }, ret);
    ret[SL_HEX_LEN(sl_digest_kind_bytes(kind))] = '\0';
}

bool sl_mhl_parse_number(struct sl_view text, size_t digits_max, uint64_t *ret)
{
    uint64_t value = text.len <= digits_max ? sl_view_number(text) : UINT64_MAX;

    if (value != UINT64_MAX)
        *ret = value;
    return value != UINT64_MAX;
}

static bool parse_decimal_digest(struct sl_view text, uint8_t ret[4])
{
    uint64_t value = 0;

    if (!sl_mhl_parse_number(text, 10, &value) || value > UINT32_MAX)
        return false;
    for (int i = 0; i < 4; i++)
        ret[i] = (uint8_t)(value >> (24 - 8 * i));
    return true;
}

/* Some tools omit a digest's leading zeros. If more digits than this are missing, the text is
 * truncated or is another kind of digest. */
#define OMITTED_ZEROS_MAX 7u

static bool parse_hex_digest(struct sl_view text, uint8_t *ret, size_t bytes)
{
    char padded[2 * SL_HASH_BYTES_MAX];
    const size_t digits = 2 * bytes;

    if (text.len > digits || text.len + OMITTED_ZEROS_MAX < digits)
        return false;
    memset(padded, '0', digits - text.len);
    memcpy(padded + digits - text.len, text.at, text.len);
    return sl_hex_decode_any_case((struct sl_view){ (const uint8_t *)padded, digits }, ret, bytes);
}

void sl_mhl_reverse_xxh64(const uint8_t *digest, uint8_t ret[8])
{
    for (size_t i = 0; i < 8; i++)
        ret[i] = digest[7 - i];
}

bool sl_mhl_parse_digest(const char *element, struct sl_view text, enum sl_digest_kind *kind,
                         bool *valid, uint8_t ret[SL_HASH_BYTES_MAX])
{
    if (strcmp(element, SL_MHL_XXH64_ANY_ORDER) == 0 || strcmp(element, "xxhash64be") == 0) {
        *kind = SL_HASH_XXH64;
        *valid = parse_hex_digest(text, ret, 8);
        return true;
    }
    for (int k = 0; k < SL_HASH_COUNT; k++) {
        if (strcmp(element, sl_mhl_hash_name((enum sl_digest_kind)k)) != 0)
            continue;
        *kind = (enum sl_digest_kind)k;
        *valid = k == SL_HASH_C4      ? parse_c4_id(text, ret)
                 : k == SL_HASH_XXH32 ? parse_decimal_digest(text, ret)
                                      : parse_hex_digest(text, ret, sl_digest_kind_bytes(*kind));
        return true;
    }
    return false;
}

bool sl_mhl_format_date(int64_t seconds, char ret[SL_MHL_DATE_TEXT_SIZE])
{
    struct sl_utc t;

    if (!sl_utc_from_unix(seconds, &t))
        return false;
    (void)snprintf(ret, SL_MHL_DATE_TEXT_SIZE, "%04u-%02u-%02uT%02u:%02u:%02u+00:00", t.year,
                   t.month, t.day, t.hour, t.minute, t.second);
    return true;
}

bool sl_mhl_format_file_name_date(int64_t seconds, char ret[SL_MHL_DATE_TEXT_SIZE])
{
    struct sl_utc t;

    if (!sl_utc_from_unix(seconds, &t))
        return false;
    (void)snprintf(ret, SL_MHL_DATE_TEXT_SIZE, "%04u-%02u-%02u_%02u%02u%02uZ", t.year, t.month,
                   t.day, t.hour, t.minute, t.second);
    return true;
}

bool sl_mhl_path_is_safe(struct sl_view path)
{
    if (path.len == 0 || path.len > SL_PATH_MAX || path.at[path.len - 1] == '/' ||
        memchr(path.at, '\0', path.len) != NULL)
        return false;
    while (path.len > 0) {
        struct sl_view part = sl_view_until(&path, '/');
        if (part.len == 0 || (part.len <= 2 && memcmp(part.at, "..", part.len) == 0))
            return false;
    }
    return true;
}

bool sl_mhl_is_valid_xml_text(struct sl_view text)
{
    while (text.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_decode_char(text, &len);
        if (len == 0 || point == 0xfffe || point == 0xffff)
            return false;
        if (point < 0x20 && point != '\t' && point != '\n' && point != '\r')
            return false;
        text.at += len;
        text.len -= len;
    }
    return true;
}

sl_rc sl_mhl_put_text(struct sl_buf *out, const char *text, struct sl_err *err)
{
    return sl_buf_put(out, sl_view_of(text), err);
}

/* A line feed is valid in XML, but is escaped because some parsers normalise white space. */
static const char *xml_escape_for(uint8_t c)
{
    switch (c) {
    case '&': return "&amp;";
    case '<': return "&lt;";
    case '>': return "&gt;";
    case '"': return "&quot;";
    case '\t': return "&#9;";
    case '\n': return "&#10;";
    case '\r': return "&#13;";
    default: return NULL;
    }
}

sl_rc sl_mhl_put_escaped(struct sl_buf *out, struct sl_view text, struct sl_err *err)
{
    size_t from = 0;

    for (size_t i = 0; i < text.len; i++) {
        const char *escape = xml_escape_for(text.at[i]);
        if (escape == NULL)
            continue;
        SL_TRY(sl_buf_put(out, (struct sl_view){ text.at + from, i - from }, err));
        SL_TRY(sl_mhl_put_text(out, escape, err));
        from = i + 1;
    }
    return sl_buf_put(out, (struct sl_view){ text.at + from, text.len - from }, err);
}
