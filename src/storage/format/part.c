/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and validates the two bodies of a PART entry: the one encrypted to the locker,
 * and the journal body. See docs/format/part.md.
 */
#include "format/part.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "format/internal.h"
#include "format/pack_header.h"

#define MAGIC              "SLPART\n\0"
#define JOURNAL_BODY_MAGIC "SLPCARE\n"

/* These are the only flags, and every other bit must be zero (PART-3). */
#define FLAG_LAST   1u
#define FLAG_INLINE 2u

#define MARK_BYTE 0xffu

#define VERSION_SHORT 1u
#define VERSION_LONG  2u

/* PART-21: the sum is little-endian, and wraps at 2^128. */
void sl_part_pack_nonce(const uint8_t base[SL_AGE_NONCE_BYTES], uint64_t number,
                        uint8_t ret[SL_AGE_NONCE_BYTES])
{
    unsigned carry = 0;

    for (size_t i = 0; i < SL_AGE_NONCE_BYTES; i++, number >>= 8, carry >>= 8) {
        carry += base[i] + (unsigned)(number & 0xff);
        ret[i] = (uint8_t)carry;
    }
}

struct sl_part_pack sl_part_pack_at(const struct sl_part *p, size_t index)
{
    assert(index < p->pack_count);
    if (!p->is_long)
        return p->packs[index];
    struct sl_part_pack pack = { .number = p->packs[0].number + index,
                                 .header = p->packs[0].header };
    sl_part_pack_nonce(p->packs[0].nonce, pack.number, pack.nonce);
    return pack;
}

size_t sl_part_find_pack(const struct sl_part *p, uint64_t number)
{
    size_t i = 0;

    if (p->is_long) {
        const uint64_t index = number - p->packs[0].number;
        return index < p->pack_count ? (size_t)index : p->pack_count;
    }
    while (i < p->pack_count && p->packs[i].number != number)
        i++;
    return i;
}

static size_t listed_pack_count(const struct sl_part *p)
{
    return p->is_long ? 1 : p->pack_count;
}

static unsigned max_pack_count(const struct sl_part *p)
{
    return (p->is_long ? SL_PART_PACKS_MAX : SL_PART_SHORT_PACKS_MAX) + 1;
}

/* Validates a part's list of packs, for both the reader and the writer. */
static sl_rc validate_packs(const struct sl_part *p, struct sl_err *err)
{
    /* The number of packs is limited, and their numbers are below 2^64 (PART-5). */
    if (p->pack_count > max_pack_count(p) ||
        (p->is_long && p->packs[0].number > UINT64_MAX - p->pack_count))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry lists %zu packs, over the limit of %u"),
                       p->pack_count, max_pack_count(p));
    for (size_t i = 0; i < listed_pack_count(p); i++) {
        const struct sl_part_pack *pack = &p->packs[i];
        size_t header_len = 0;
        /* Pack numbers must be in ascending order (PART-6). */
        if (i > 0 && pack->number <= p->packs[i - 1].number)
            return sl_fail(
                err, SL_E_BROKEN,
                _("a roll's journal entry is invalid: its packs are not in ascending order"));
        /* A part's pack numbers must be within 1024 of one another (PART-6). */
        if (pack->number - p->packs[0].number >= SL_PART_SHORT_SPAN_MAX)
            return sl_fail(err, SL_E_BROKEN,
                           _("a roll's journal entry is invalid: its pack numbers span a range of "
                             "more than %u"),
                           SL_PART_SHORT_SPAN_MAX);
        /* Each pack must have exactly one complete age header of at most 8192 bytes (PART-7). */
        if (pack->header.len > SL_PART_PACK_HEADER_MAX ||
            sl_age_header_length(pack->header, &header_len, NULL) != SL_OK ||
            header_len != pack->header.len)
            return sl_fail(err, SL_E_BROKEN,
                           _("a roll's journal entry is invalid: the encryption header of pack "
                             "%llu is incomplete"),
                           (unsigned long long)pack->number);
    }
    return SL_OK;
}

static sl_rc validate_manifest_location(const struct sl_part *p, unsigned need, struct sl_err *err)
{
    uint64_t capacity = sl_pack_content_bytes(need);

    /* The decompressed manifest has at most 16 MiB (PART-9). */
    if (p->manifest_raw_bytes > SL_MANIFEST_RAW_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry is invalid: its file list is larger than %u bytes "
                         "when uncompressed"),
                       SL_MANIFEST_RAW_MAX);
    if (p->manifest_bytes == 0) /* The manifest must not be empty (PART-8). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry is invalid: it has no file list"));
    if (p->inline_manifest.len > 0) { /* An inline manifest must have the offset 0 (PART-8). */
        if (p->manifest_offset != 0 || p->manifest_bytes != p->inline_manifest.len)
            return sl_fail(err, SL_E_BROKEN,
                           _("a roll's journal entry is invalid: it gives conflicting locations "
                             "for the roll's file list"));
        return SL_OK;
    }
    /* A manifest that is not inline must be entirely within the last pack (PART-8). */
    if (p->pack_count == 0 || p->manifest_offset > capacity ||
        p->manifest_bytes > capacity - p->manifest_offset)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's journal entry is invalid: it places its file list outside its last pack"));
    return SL_OK;
}

static sl_rc validate_part(const struct sl_part *p, struct sl_err *err)
{
    /* The roll's name must be 1 to 64 bytes of UTF-8 without NUL (PART-4). */
    if (p->roll_name.len < 1 || p->roll_name.len > SL_ALIAS_MAX ||
        !sl_utf8_is_valid(p->roll_name) || memchr(p->roll_name.at, 0, p->roll_name.len) != NULL)
        return sl_fail(err, SL_E_BROKEN, _("a roll's name is not 1 to %u bytes of UTF-8"),
                       SL_ALIAS_MAX);
    /* The hash of the previous part must be zero in part 0, and only there (PART-13). */
    if ((p->number == 0) !=
        sl_view_is_all_zero((struct sl_view){ p->previous_part, sizeof p->previous_part }))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry is invalid: part %llu of the roll has a wrong "
                         "link to the previous part"),
                       (unsigned long long)p->number);
    /* Only the last part states the roll's totals (PART-10). */
    if (!p->last && (p->files != 0 || p->bytes != 0))
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry is invalid: it gives the roll's totals, which "
                         "only the roll's last entry may do"));
    return validate_packs(p, err);
}

static void write_packs(const struct sl_part *part, struct sl_writer *writer)
{
    for (size_t i = 0; i < listed_pack_count(part); i++) {
        const struct sl_part_pack *pack = &part->packs[i];
        sl_writer_u64(writer, pack->number);
        sl_writer_bytes(writer, pack->nonce, sizeof pack->nonce);
        sl_writer_with_length(writer, pack->header);
    }
}

sl_rc sl_part_write(const struct sl_part *part, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    bool is_inline = part->inline_manifest.len > 0;

    SL_TRY(validate_part(part, err));
    /* The session's k is unknown here, so this assumes the largest pack. The caller knows the real
     * limit. */
    SL_TRY(validate_manifest_location(part, SL_NEED_MAX, err));
    sl_writer_versioned_magic(&writer, MAGIC, part->is_long ? VERSION_LONG : VERSION_SHORT);
    sl_writer_u32(&writer, (part->last ? FLAG_LAST : 0u) | (is_inline ? FLAG_INLINE : 0u));
    sl_writer_bytes(&writer, part->roll.bytes, sizeof part->roll.bytes);
    sl_writer_bytes(&writer, part->locker.bytes, sizeof part->locker.bytes);
    sl_writer_u32(&writer, part->epoch);
    sl_writer_u16(&writer, (uint16_t)part->roll_name.len);
    sl_writer_u16(&writer, (uint16_t)part->pack_count);
    sl_writer_u64(&writer, part->number);
    sl_writer_u64(&writer, part->files);
    sl_writer_u64(&writer, part->bytes);
    sl_writer_u64(&writer, part->manifest_offset);
    sl_writer_u64(&writer, part->manifest_bytes);
    sl_writer_u64(&writer, part->manifest_raw_bytes);
    sl_writer_bytes(&writer, part->previous_part, sizeof part->previous_part);
    sl_writer_bytes(&writer, part->manifest_hash, sizeof part->manifest_hash);
    sl_writer_view(&writer, part->roll_name);
    write_packs(part, &writer);
    sl_writer_view(&writer, part->inline_manifest);
    return sl_writer_finish(&writer);
}

static void read_packs(struct sl_cur *c, struct sl_part *part)
{
    for (size_t i = 0; i < listed_pack_count(part); i++) {
        struct sl_part_pack *pack = &part->packs[i];
        pack->number = sl_cur_u64(c);
        sl_cur_copy(c, pack->nonce, sizeof pack->nonce);
        pack->header = sl_cur_take(c, sl_cur_u16(c));
    }
}

/* Parses all fields, and validates the flags. The caller validates the other fields. */
static sl_rc read_fields(struct sl_view in, struct sl_part *part, struct sl_err *err)
{
    const char *what = _("the journal entry for a part of a roll");
    struct sl_cur c = sl_cur_over(in);
    uint32_t version = 0;

    /* The body must begin with its magic and a known version (PART-1). */
    SL_TRY(sl_field_read_magic_upto(&c, MAGIC, VERSION_LONG, what, &version, err));
    part->is_long = version == VERSION_LONG;
    uint32_t flags = sl_cur_u32(&c);
    sl_cur_copy(&c, part->roll.bytes, sizeof part->roll.bytes);
    sl_cur_copy(&c, part->locker.bytes, sizeof part->locker.bytes);
    part->epoch = sl_cur_u32(&c);
    uint16_t name_bytes = sl_cur_u16(&c);
    part->pack_count = sl_cur_u16(&c);
    part->number = sl_cur_u64(&c);
    part->files = sl_cur_u64(&c);
    part->bytes = sl_cur_u64(&c);
    part->manifest_offset = sl_cur_u64(&c);
    part->manifest_bytes = sl_cur_u64(&c);
    part->manifest_raw_bytes = sl_cur_u64(&c);
    sl_cur_copy(&c, part->previous_part, sizeof part->previous_part);
    sl_cur_copy(&c, part->manifest_hash, sizeof part->manifest_hash);
    part->roll_name = sl_cur_take(&c, name_bytes);
    /* The limit is checked before the packs are read, so that the array cannot overflow
     * (PART-5). */
    if (part->pack_count > max_pack_count(part))
        return validate_packs(part, err);
    read_packs(&c, part);
    if ((flags & FLAG_INLINE) != 0 && part->manifest_bytes <= c.left)
        part->inline_manifest = sl_cur_take(&c, (size_t)part->manifest_bytes);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (PART-2). */
    if ((flags & ~(FLAG_LAST | FLAG_INLINE)) != 0) /* Unknown flags are refused (PART-3). */
        return sl_fail(err, SL_E_BROKEN, _("a roll's journal entry has unknown flags: 0x%x"),
                       flags);
    /* An inline manifest must be present in the body (PART-8). */
    if ((flags & FLAG_INLINE) != 0 && part->inline_manifest.len == 0)
        return sl_fail(err, SL_E_BROKEN, _("the file list of a part of a roll is missing"));
    part->last = (flags & FLAG_LAST) != 0;
    return SL_OK;
}

sl_rc sl_part_read(struct sl_view in, unsigned need, struct sl_part *ret, struct sl_err *err)
{
    struct sl_part part = { 0 };

    SL_TRY(read_fields(in, &part, err));
    SL_TRY(validate_part(&part, err));
    SL_TRY(validate_manifest_location(&part, need, err));
    *ret = part;
    return SL_OK;
}

/* ---- the journal body of a part ---- */

static int compare_range_start(const struct sl_part_pack_range *range,
                               const uint8_t entry[SL_SHA256_BYTES], uint64_t pack)
{
    int cmp = memcmp(range->entry, entry, sizeof range->entry);

    return cmp != 0 ? cmp : range->first_pack < pack ? -1 : range->first_pack > pack ? 1 : 0;
}

/* Returns whether `pack` directly follows the range in the same part, so that the range can be
 * extended. */
static bool range_ends_just_before(const struct sl_part_pack_range *range,
                                   const uint8_t entry[SL_SHA256_BYTES], uint64_t pack)
{
    return memcmp(range->entry, entry, sizeof range->entry) == 0 &&
           range->first_pack + range->pack_count == pack;
}

bool sl_part_add_reused_pack(struct sl_part_journal_body *p, const uint8_t entry[SL_SHA256_BYTES],
                             uint64_t pack)
{
    struct sl_part_pack_range *ranges = p->earlier;
    size_t at = 0;

    while (at < p->earlier_count && compare_range_start(&ranges[at], entry, pack) <= 0)
        at++; /* The loop stops at the first range that starts after the pack. */
    if (at > 0 && memcmp(ranges[at - 1].entry, entry, sizeof ranges->entry) == 0 &&
        pack - ranges[at - 1].first_pack < ranges[at - 1].pack_count)
        return true;
    bool joins_previous = at > 0 && range_ends_just_before(&ranges[at - 1], entry, pack);
    bool joins_next =
        at < p->earlier_count && compare_range_start(&ranges[at], entry, pack + 1) == 0;
    if (joins_previous) {
        ranges[at - 1].pack_count += 1 + (joins_next ? ranges[at].pack_count : 0);
    } else if (joins_next) {
        ranges[at].first_pack--;
        ranges[at].pack_count++;
        return true;
    } else if (p->earlier_count == SL_PART_EARLIER_MAX) {
        return false;
    }
    /* The pack filled the gap between two ranges, so the second is removed. */
    if (joins_previous && joins_next) {
        memmove(ranges + at, ranges + at + 1, (p->earlier_count - at - 1) * sizeof *ranges);
        p->earlier_count--;
    } else if (!joins_previous) {
        memmove(ranges + at + 1, ranges + at, (p->earlier_count - at) * sizeof *ranges);
        p->earlier_count++;
        ranges[at] = (struct sl_part_pack_range){ .first_pack = pack, .pack_count = 1 };
        memcpy(ranges[at].entry, entry, sizeof ranges[at].entry);
    }
    return true;
}

static sl_rc validate_reused_ranges(const struct sl_part_journal_body *p, struct sl_err *err)
{
    if (p->earlier_count > SL_PART_EARLIER_MAX) /* There are at most 128 ranges (PART-14). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a roll's journal entry is invalid: its list of the roll's earlier packs "
                         "has more than %u ranges of pack numbers"),
                       SL_PART_EARLIER_MAX);
    for (size_t i = 0; i < p->earlier_count; i++) {
        const struct sl_part_pack_range *range = &p->earlier[i];
        uint64_t end = 0;
        bool valid = range->pack_count >= 1 && range->pack_count <= SL_PART_SPAN_MAX &&
                     !__builtin_add_overflow(range->first_pack, range->pack_count, &end) &&
                     !sl_view_is_all_zero((struct sl_view){ range->entry, sizeof range->entry });
        if (valid && i > 0)
            valid = compare_range_start(range - 1, range->entry, range->first_pack) < 0 &&
                    (memcmp(range[-1].entry, range->entry, sizeof range->entry) != 0 ||
                     range[-1].first_pack + range[-1].pack_count < range->first_pack);
        /* Each range must have 1 to 8192 packs. The ranges must be sorted, and must neither overlap
         * nor be adjacent (PART-14). */
        if (!valid)
            return sl_fail(
                err, SL_E_BROKEN,
                _("a roll's journal entry is invalid: it refers to an impossible range of packs"));
    }
    return SL_OK;
}

static sl_rc validate_journal_body(const struct sl_part_journal_body *p, struct sl_err *err)
{
    uint64_t end = 0;

    /* A part spans at most 8192 pack numbers, all below 2^64 (PART-12). */
    if (p->pack_count > SL_PART_SPAN_MAX ||
        __builtin_add_overflow(p->first_pack, p->pack_count, &end))
        return sl_fail(
            err, SL_E_BROKEN,
            _("a roll's journal entry is invalid: it lists %llu packs, over the limit of %u"),
            (unsigned long long)p->pack_count, SL_PART_SPAN_MAX);
    return validate_reused_ranges(p, err);
}

/* PART-29: in older data, the ranges of part 0 may end with this mark, which names no packs. */
static bool is_long_roll_mark(const struct sl_part_pack_range *range)
{
    for (size_t i = 0; i < sizeof range->entry; i++)
        if (range->entry[i] != MARK_BYTE)
            return false;
    return range->first_pack == 0 && range->pack_count == 1;
}

sl_rc sl_part_journal_body_write(const struct sl_part_journal_body *body, struct sl_buf *out,
                                 struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_journal_body(body, err));
    sl_writer_magic(&writer, JOURNAL_BODY_MAGIC);
    sl_writer_u32(&writer, body->verified);
    sl_writer_u64(&writer, body->first_pack);
    sl_writer_u64(&writer, body->pack_count);
    for (size_t i = 0; i < body->earlier_count; i++) {
        sl_writer_bytes(&writer, body->earlier[i].entry, sizeof body->earlier[i].entry);
        sl_writer_u64(&writer, body->earlier[i].first_pack);
        sl_writer_u32(&writer, body->earlier[i].pack_count);
    }
    return sl_writer_finish(&writer);
}

sl_rc sl_part_journal_body_read(struct sl_view in, struct sl_part_journal_body *ret,
                                struct sl_err *err)
{
    const char *what = _("a roll's journal entry");
    struct sl_cur c = sl_cur_over(in);
    struct sl_part_journal_body body = { 0 };

    /* The body must begin with its magic and a known version (PART-11). */
    SL_TRY(sl_field_read_magic(&c, JOURNAL_BODY_MAGIC, what, err));
    body.verified = sl_cur_u32(&c);
    body.first_pack = sl_cur_u64(&c);
    body.pack_count = sl_cur_u64(&c);
    while (c.left >= SL_PART_EARLIER_BYTES && body.earlier_count < SL_PART_EARLIER_MAX) {
        struct sl_part_pack_range *range = &body.earlier[body.earlier_count++];
        sl_cur_copy(&c, range->entry, sizeof range->entry);
        range->first_pack = sl_cur_u64(&c);
        range->pack_count = sl_cur_u32(&c);
    }
    /* Leftover bytes mean an incomplete range (PART-11) or too many ranges (PART-14). */
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(validate_journal_body(&body, err));
    if (body.earlier_count > 0 && is_long_roll_mark(&body.earlier[body.earlier_count - 1]))
        body.earlier[--body.earlier_count] = (struct sl_part_pack_range){ 0 };
    *ret = body;
    return SL_OK;
}
