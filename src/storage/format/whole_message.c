/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a message's closing line, and finds the messages whose closing line fits their codes.
 */
#include "format/whole_message.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/derive.h"
#include "format/field_writer.h"

#define MARK           "[AB:"
#define VERSION        1u
#define FIXED_BYTES    13u
#define CHECKSUM_BYTES 4u
#define BYTES_MAX      (FIXED_BYTES + SL_CLOSING_TAGS_MAX * SL_CLOSING_TAG_BYTES + CHECKSUM_BYTES)
#define LINK_BYTES     (sizeof "tel:+12345-67890" - 1)
#define LACKS_KEY      1u
#define UNPLUGGED      2u
#define OF_PARCELS     4u

_Static_assert(sizeof MARK + (size_t)2 * BYTES_MAX + 1 <= SL_CLOSING_TEXT, "the line must fit");

static struct sl_closing_tag derive_tag(const uint8_t production[SL_PRODUCTION_BYTES],
                                        struct sl_view subject, const char *label)
{
    struct sl_closing_tag tag;

    sl_hkdf_sha256(subject, (struct sl_view){ production, SL_PRODUCTION_BYTES }, sl_view_of(label),
                   tag.bytes, sizeof tag.bytes);
    return tag;
}

struct sl_closing_tag sl_closing_tag_keeper(const uint8_t production[SL_PRODUCTION_BYTES],
                                            const struct sl_id *keeper)
{
    return derive_tag(production, (struct sl_view){ keeper->bytes, sizeof keeper->bytes },
                      "safelight/1 keeper abroad");
}

struct sl_closing_tag sl_closing_tag_set(const uint8_t production[SL_PRODUCTION_BYTES], uint8_t set)
{
    return derive_tag(production, (struct sl_view){ &set, 1 }, "safelight/1 set abroad");
}

struct sl_closing_tag sl_closing_tag_recovery(const uint8_t production[SL_PRODUCTION_BYTES],
                                              const uint8_t person[SL_SIGN_PUBLIC_BYTES])
{
    return derive_tag(production, (struct sl_view){ person, SL_SIGN_PUBLIC_BYTES },
                      "safelight/1 recovery record abroad");
}

bool sl_closing_add_tag(struct sl_closing *c, struct sl_closing_tag tag)
{
    if (c->tag_count == SL_CLOSING_TAGS_MAX)
        return false;
    memcpy(c->tags[c->tag_count++], tag.bytes, sizeof tag.bytes);
    return true;
}

bool sl_closing_has_tag(const struct sl_closing *c, struct sl_closing_tag tag)
{
    for (size_t i = 0; i < c->tag_count; i++)
        if (memcmp(c->tags[i], tag.bytes, sizeof tag.bytes) == 0)
            return true;
    return false;
}

static int compare_codes(const void *a, const void *b)
{
    return memcmp(a, b, SL_ARRIVAL_CODE_TEXT);
}

static void sort_codes(struct sl_buf *codes)
{
    if (codes->len > 0)
        qsort(codes->at, codes->len / SL_ARRIVAL_CODE_TEXT, SL_ARRIVAL_CODE_TEXT, compare_codes);
}

size_t sl_closing_count_code(struct sl_view codes, const char code[SL_ARRIVAL_CODE_TEXT])
{
    const size_t step = SL_ARRIVAL_CODE_TEXT;
    const uint8_t *first =
        codes.len > 0 ? bsearch(code, codes.at, codes.len / step, step, compare_codes) : NULL;
    size_t count = 0;

    if (first == NULL)
        return 0;
    while (first > codes.at && compare_codes(first - step, code) == 0)
        first -= step;
    for (; first < codes.at + codes.len && compare_codes(first, code) == 0; first += step)
        count++;
    return count;
}

/* The codes are sorted, so that a screen may show them in any order. */
static void compute_checksum(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_view fields,
                             struct sl_buf *codes, uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { fields, sl_buf_view(codes) };

    sort_codes(codes);
    sl_hmac_sha256_of_pieces((struct sl_view){ production, SL_PRODUCTION_BYTES },
                             sl_view_of("safelight/1 whole message"), pieces,
                             codes->len > 0 ? 2 : 1, ret);
}

/* ---- Writing ---- */

sl_rc sl_closing_encode(const struct sl_closing *c, size_t code_count, struct sl_buf *out,
                        struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);

    sl_writer_u8(&w, VERSION);
    sl_writer_u32(&w, (uint32_t)(c->time_ms / 1000));
    sl_writer_u16(&w, (uint16_t)(c->time_ms % 1000));
    sl_writer_u32(&w, (uint32_t)code_count);
    sl_writer_u8(&w, c->spare);
    sl_writer_u8(&w, (uint8_t)((c->lacks_key ? LACKS_KEY : 0) | (c->unplugged ? UNPLUGGED : 0) |
                               (c->is_of_parcels ? OF_PARCELS : 0)));
    sl_writer_bytes(&w, c->tags, c->tag_count * SL_CLOSING_TAG_BYTES);
    return sl_writer_finish(&w);
}

sl_rc sl_closing_format(const uint8_t production[SL_PRODUCTION_BYTES], const struct sl_closing *c,
                        struct sl_buf *codes, char ret[SL_CLOSING_TEXT], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(BYTES_MAX);
    uint8_t checksum[SL_SHA256_BYTES];

    SL_TRY(sl_closing_encode(c, codes->len / SL_ARRIVAL_CODE_TEXT, &bytes, err));
    compute_checksum(production, sl_buf_view(&bytes), codes, checksum);
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ checksum, CHECKSUM_BYTES }, err));

    /* The line has only letters, so that no part of it can pass for a code. */
    char *at = ret + strlen(MARK);
    memcpy(ret, MARK, sizeof MARK);
    for (size_t i = 0; i < bytes.len; i++) {
        *at++ = (char)('a' + (bytes.at[i] >> 4));
        *at++ = (char)('a' + (bytes.at[i] & 15));
    }
    memcpy(at, "]", sizeof "]");
    return SL_OK;
}

/* ---- Reading ---- */

struct closing_bytes {
    uint8_t at[BYTES_MAX];
    size_t len;
};

/* A mail program may break the line, quote it, escape it, or add invisible marks. */
static bool read_letters(const char *text, struct closing_bytes *ret)
{
    size_t letters = 0;

    *ret = (struct closing_bytes){ 0 };
    for (; *text != ']'; text++) {
        const uint8_t c = (uint8_t)*text;
        if (c >= 0x80 || (c != '\0' && strchr(" \t\r\n>\\", c) != NULL))
            continue;
        if (c < 'a' || c > 'p' || letters == 2 * sizeof ret->at)
            return false;
        ret->at[letters / 2] = (uint8_t)(ret->at[letters / 2] << 4 | (c - 'a'));
        letters++;
    }
    ret->len = letters / 2;
    return letters % 2 == 0;
}

bool sl_closing_decode(struct sl_view fields, struct sl_closing *ret, size_t *code_count)
{
    struct sl_cur c = sl_cur_over(fields);
    const uint8_t version = sl_cur_u8(&c);

    *ret = (struct sl_closing){ .time_ms = (int64_t)sl_cur_u32(&c) * 1000 };
    ret->time_ms += sl_cur_u16(&c);
    *code_count = sl_cur_u32(&c);
    ret->spare = sl_cur_u8(&c);
    const uint8_t flags = sl_cur_u8(&c);
    ret->lacks_key = (flags & LACKS_KEY) != 0;
    ret->unplugged = (flags & UNPLUGGED) != 0;
    ret->is_of_parcels = (flags & OF_PARCELS) != 0;
    if (c.failed || fields.len > BYTES_MAX - CHECKSUM_BYTES)
        return false;
    ret->tag_count = (fields.len - FIXED_BYTES) / SL_CLOSING_TAG_BYTES;
    sl_cur_copy(&c, (uint8_t *)ret->tags, ret->tag_count * SL_CLOSING_TAG_BYTES);
    return version == VERSION && flags <= (LACKS_KEY | UNPLUGGED | OF_PARCELS) && sl_cur_done(&c);
}

struct found_code {
    char text[SL_ARRIVAL_CODE_TEXT];
    size_t end;
};

struct message_search {
    const uint8_t *production;
    const char *text;
    struct sl_buf found;         /* a struct found_code for each code since the last closing line */
    size_t begin;                /* where that line is */
    struct sl_buf spoiled_times; /* an int64_t for each closing line that does not fit its codes */
    struct sl_whole_messages *result;
};

static sl_rc append_codes(const struct message_search *s, size_t first, size_t end,
                          struct sl_buf *to, struct sl_err *err)
{
    const struct found_code *found = (const void *)s->found.at;

    for (size_t i = first; i < end; i++)
        SL_TRY(sl_buf_put(
            to, (struct sl_view){ (const uint8_t *)found[i].text, sizeof found[i].text }, err));
    return SL_OK;
}

/* The codes of a cut-off message may come before those of this one. */
static sl_rc try_closing(struct message_search *s, size_t mark, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) codes = sl_buf_upto(s->found.len);
    struct sl_whole_messages *result = s->result;
    struct sl_whole_message m = { .begin = s->begin, .end = mark };
    const struct found_code *found = (const void *)s->found.at;
    const size_t available = s->found.len / sizeof *found;
    struct closing_bytes bytes;
    uint8_t checksum[SL_SHA256_BYTES];
    size_t count = 0;
    const bool is_readable = read_letters(s->text + mark + strlen(MARK), &bytes) &&
                             bytes.len >= FIXED_BYTES + CHECKSUM_BYTES;
    const struct sl_view fields = { bytes.at, is_readable ? bytes.len - CHECKSUM_BYTES : 0 };
    const bool may_fit =
        is_readable && sl_closing_decode(fields, &m.closing, &count) && count <= available;

    if (may_fit) {
        SL_TRY(append_codes(s, available - count, available, &codes, err));
        compute_checksum(s->production, fields, &codes, checksum);
    }
    result->has_spoiled_closing |= !is_readable;
    if (!may_fit || memcmp(checksum, bytes.at + fields.len, CHECKSUM_BYTES) != 0)
        return sl_buf_put(
            &s->spoiled_times,
            (struct sl_view){ (const uint8_t *)&m.closing.time_ms, sizeof m.closing.time_ms }, err);
    SL_TRY(append_codes(s, 0, available - count, &result->loose_codes, err));
    if (count < available)
        m.begin = found[available - count - 1].end;
    SL_TRY(sl_array_grow((void **)&result->at, result->count, &result->capacity, sizeof m, err));
    m.codes = codes;
    codes = (struct sl_buf){ 0 };
    result->at[result->count++] = m;
    return SL_OK;
}

/* A mail program may take a code for a telephone number, and repeat it in a link. */
static bool is_link(const char *text, size_t end)
{
    const size_t len = end < LINK_BYTES ? end : LINK_BYTES;

    return memmem(text + end - len, len, "tel:", strlen("tel:")) != NULL;
}

static sl_rc search_text(struct message_search *s, struct sl_err *err)
{
    struct sl_typed_arrival_code code;
    size_t offset = 0;
    bool has_code = sl_arrival_code_find_next(s->text, &offset, &code);

    for (const char *at = s->text;; at++) {
        at = strstr(at, MARK);
        const size_t mark = at != NULL ? (size_t)(at - s->text) : SIZE_MAX;
        for (s->found.len = 0; has_code && offset <= mark;
             has_code = sl_arrival_code_find_next(s->text, &offset, &code)) {
            struct found_code found = { .end = offset };
            memcpy(found.text, code.text, sizeof found.text);
            if (!code.is_mistyped && !is_link(s->text, offset))
                SL_TRY(sl_buf_put(&s->found,
                                  (struct sl_view){ (const uint8_t *)&found, sizeof found }, err));
        }
        if (at == NULL)
            break;
        SL_TRY(try_closing(s, mark, err));
        s->begin = mark;
    }
    return append_codes(s, 0, s->found.len / sizeof(struct found_code), &s->result->loose_codes,
                        err);
}

static int compare_times(const void *a, const void *b)
{
    const struct sl_whole_message *x = a, *y = b;

    return (x->closing.time_ms > y->closing.time_ms) - (x->closing.time_ms < y->closing.time_ms);
}

static int compare_times_and_places(const void *a, const void *b)
{
    const struct sl_whole_message *x = a, *y = b;
    const int cmp = compare_times(a, b);

    return cmp != 0 ? cmp : (x->end > y->end) - (x->end < y->end);
}

static void sort_and_drop_repeats(struct sl_whole_messages *found)
{
    size_t kept = 0;

    qsort(found->at, found->count, sizeof *found->at, compare_times_and_places);
    for (size_t i = 0; i < found->count; i++) {
        if (kept > 0 && compare_times(&found->at[kept - 1], &found->at[i]) == 0)
            sl_buf_clear(&found->at[i].codes);
        else
            found->at[kept++] = found->at[i];
    }
    found->count = kept;
}

/* A mail may have a whole message again, as HTML that spoils its codes. */
static bool is_other_closing_spoiled(const struct message_search *s)
{
    struct sl_whole_message wanted = { 0 };

    for (size_t at = 0; at < s->spoiled_times.len; at += sizeof wanted.closing.time_ms) {
        memcpy(&wanted.closing.time_ms, s->spoiled_times.at + at, sizeof wanted.closing.time_ms);
        if (bsearch(&wanted, s->result->at, s->result->count, sizeof wanted, compare_times) == NULL)
            return true;
    }
    return false;
}

sl_rc sl_whole_messages_find(const uint8_t production[SL_PRODUCTION_BYTES], const char *text,
                             struct sl_whole_messages *ret, struct sl_err *err)
{
    struct message_search search = { .production = production,
                                     .text = text,
                                     .found = sl_buf_upto(SIZE_MAX / 2),
                                     .spoiled_times = sl_buf_upto(SIZE_MAX / 2),
                                     .result = ret };

    *ret = (struct sl_whole_messages){ .has_closing = strstr(text, MARK) != NULL,
                                       .loose_codes = sl_buf_upto(SIZE_MAX / 2) };
    const sl_rc rc = search_text(&search, err);
    if (rc == SL_OK && ret->count > 0) {
        sort_and_drop_repeats(ret);
        sort_codes(&ret->loose_codes);
        ret->has_spoiled_closing |= is_other_closing_spoiled(&search);
    }
    sl_buf_clear(&search.found);
    sl_buf_clear(&search.spoiled_times);
    return rc;
}

void sl_whole_messages_clear(struct sl_whole_messages *found)
{
    for (size_t i = 0; i < found->count; i++)
        sl_buf_clear(&found->at[i].codes);
    free(found->at);
    sl_buf_clear(&found->loose_codes);
}
