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
#define BYTES_MAX      (FIXED_BYTES + SL_KEEPERS_MAX * SL_CLOSING_TAG_BYTES + CHECKSUM_BYTES)
#define LINK_BYTES     (sizeof "tel:+12345-67890" - 1)
#define LACKS_KEY      1u
#define UNPLUGGED      2u

_Static_assert(sizeof MARK + (size_t)2 * BYTES_MAX + 1 <= SL_CLOSING_TEXT, "the line must fit");

static void derive_tag(const uint8_t production[SL_PRODUCTION_BYTES], const struct sl_id *keeper,
                       uint8_t ret[SL_CLOSING_TAG_BYTES])
{
    sl_hkdf_sha256((struct sl_view){ keeper->bytes, sizeof keeper->bytes },
                   (struct sl_view){ production, SL_PRODUCTION_BYTES },
                   sl_view_of("safelight/1 keeper abroad"), ret, SL_CLOSING_TAG_BYTES);
}

void sl_closing_add_keeper(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_closing *c,
                           const struct sl_id *keeper)
{
    derive_tag(production, keeper, c->keepers[c->keeper_count++]);
}

bool sl_closing_has_keeper(const uint8_t production[SL_PRODUCTION_BYTES],
                           const struct sl_closing *c, const struct sl_id *keeper)
{
    uint8_t tag[SL_CLOSING_TAG_BYTES];

    derive_tag(production, keeper, tag);
    for (size_t i = 0; i < c->keeper_count; i++)
        if (memcmp(c->keepers[i], tag, sizeof tag) == 0)
            return true;
    return false;
}

static int compare_codes(const void *a, const void *b)
{
    return memcmp(a, b, SL_ARRIVAL_CODE_TEXT);
}

/* The codes are sorted, so that a screen may show them in any order. */
static void compute_checksum(const uint8_t production[SL_PRODUCTION_BYTES], struct sl_view fields,
                             struct sl_buf *codes, uint8_t ret[SL_SHA256_BYTES])
{
    const struct sl_view pieces[] = { fields, sl_buf_view(codes) };

    if (codes->len > 0)
        qsort(codes->at, codes->len / SL_ARRIVAL_CODE_TEXT, SL_ARRIVAL_CODE_TEXT, compare_codes);
    sl_hmac_sha256_of_pieces((struct sl_view){ production, SL_PRODUCTION_BYTES },
                             sl_view_of("safelight/1 whole message"), pieces,
                             codes->len > 0 ? 2 : 1, ret);
}

/* ---- Writing ---- */

sl_rc sl_closing_format(const uint8_t production[SL_PRODUCTION_BYTES], const struct sl_closing *c,
                        struct sl_buf *codes, char ret[SL_CLOSING_TEXT], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(BYTES_MAX);
    struct sl_writer w = sl_writer_to(&bytes, err);
    uint8_t checksum[SL_SHA256_BYTES];

    sl_writer_u8(&w, VERSION);
    sl_writer_u32(&w, (uint32_t)(c->time_ms / 1000));
    sl_writer_u16(&w, (uint16_t)(c->time_ms % 1000));
    sl_writer_u32(&w, (uint32_t)(codes->len / SL_ARRIVAL_CODE_TEXT));
    sl_writer_u8(&w, c->spare);
    sl_writer_u8(&w, (uint8_t)((c->lacks_key ? LACKS_KEY : 0) | (c->unplugged ? UNPLUGGED : 0)));
    sl_writer_bytes(&w, c->keepers, c->keeper_count * SL_CLOSING_TAG_BYTES);
    SL_TRY(sl_writer_finish(&w));
    compute_checksum(production, sl_buf_view(&bytes), codes, checksum);
    SL_TRY(sl_buf_put(&bytes, (struct sl_view){ checksum, CHECKSUM_BYTES }, err));

    /* Version 0.3.0 would look for codes among digits, so the line has only letters. */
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

static bool decode_fields(struct sl_view fields, struct sl_closing *ret, size_t *code_count)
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
    ret->keeper_count = (fields.len - FIXED_BYTES) / SL_CLOSING_TAG_BYTES;
    sl_cur_copy(&c, (uint8_t *)ret->keepers, ret->keeper_count * SL_CLOSING_TAG_BYTES);
    return version == VERSION && flags <= (LACKS_KEY | UNPLUGGED) && sl_cur_done(&c);
}

struct found_code {
    char text[SL_ARRIVAL_CODE_TEXT];
    size_t end;
};

struct message_search {
    const uint8_t *production;
    const char *text;
    struct sl_buf found; /* a struct found_code for each code since the last closing line */
    size_t begin;        /* where that line is */
    bool has_remnant;    /* the text has a piece of another message than the best one */
};

/* Any other message repeats codes of the best one. A telephone number does not. */
static void note_loose_codes(struct message_search *s, size_t count,
                             const struct sl_whole_message *best)
{
    const struct found_code *found = (const void *)s->found.at;

    for (size_t i = 0; i < count && best->codes.len > 0; i++)
        s->has_remnant |=
            bsearch(found[i].text, best->codes.at, best->codes.len / SL_ARRIVAL_CODE_TEXT,
                    SL_ARRIVAL_CODE_TEXT, compare_codes) != NULL;
}

/* The codes of a cut-off message may come before those of this one. */
static sl_rc try_closing(struct message_search *s, size_t mark, struct sl_whole_message *best,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(whole_message)
    m = { .is_found = true, .begin = s->begin, .end = mark, .codes = sl_buf_upto(s->found.len) };
    const struct found_code *found = (const void *)s->found.at;
    const size_t available = s->found.len / sizeof *found;
    struct closing_bytes bytes;
    uint8_t checksum[SL_SHA256_BYTES];
    size_t count = 0;
    const bool is_readable = read_letters(s->text + mark + strlen(MARK), &bytes) &&
                             bytes.len >= FIXED_BYTES + CHECKSUM_BYTES;
    const struct sl_view fields = { bytes.at, is_readable ? bytes.len - CHECKSUM_BYTES : 0 };
    bool is_whole = is_readable && decode_fields(fields, &m.closing, &count) && count <= available;

    for (size_t i = available - count; is_whole && i < available; i++)
        SL_TRY(sl_buf_put(&m.codes,
                          (struct sl_view){ (const uint8_t *)found[i].text, sizeof found[i].text },
                          err));
    if (is_whole)
        compute_checksum(s->production, fields, &m.codes, checksum);
    if (!is_whole || memcmp(checksum, bytes.at + fields.len, CHECKSUM_BYTES) != 0) {
        /* A mail may have the best message again, as HTML that spoils its codes. */
        s->has_remnant |= !is_readable || m.closing.time_ms != best->closing.time_ms;
        return SL_OK;
    }
    note_loose_codes(s, available - count, best);
    if (best->is_found && m.closing.time_ms <= best->closing.time_ms)
        return SL_OK;
    if (count < available)
        m.begin = found[available - count - 1].end;
    sl_whole_message_clear(best);
    *best = m;
    m.codes = (struct sl_buf){ 0 };
    return SL_OK;
}

/* A mail program may take a code for a telephone number, and repeat it in a link. */
static bool is_link(const char *text, size_t end)
{
    const size_t len = end < LINK_BYTES ? end : LINK_BYTES;

    return memmem(text + end - len, len, "tel:", strlen("tel:")) != NULL;
}

static sl_rc search_text(struct message_search *s, struct sl_whole_message *ret, struct sl_err *err)
{
    struct sl_typed_arrival_code code;
    size_t offset = 0;
    bool has_code = sl_arrival_code_find_next(s->text, &offset, &code);

    s->begin = 0;
    s->has_remnant = false;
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
        SL_TRY(try_closing(s, mark, ret, err));
        s->begin = mark;
    }
    note_loose_codes(s, s->found.len / sizeof(struct found_code), ret);
    return SL_OK;
}

sl_rc sl_whole_message_find(const uint8_t production[SL_PRODUCTION_BYTES], const char *text,
                            struct sl_whole_message *ret, struct sl_err *err)
{
    struct message_search search = { .production = production,
                                     .text = text,
                                     .found = sl_buf_upto(SIZE_MAX / 2) };

    *ret = (struct sl_whole_message){ 0 };
    sl_rc rc = search_text(&search, ret, err);
    if (rc == SL_OK && ret->is_found) /* Only now can the rest be compared with the best. */
        rc = search_text(&search, ret, err);
    ret->has_closing = strstr(text, MARK) != NULL;
    ret->has_remnant = search.has_remnant;
    sl_buf_clear(&search.found);
    return rc;
}

void sl_whole_message_clear(struct sl_whole_message *m)
{
    sl_buf_clear(&m->codes);
}
