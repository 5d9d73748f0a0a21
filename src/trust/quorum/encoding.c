/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes a quorum's public block (commitments and trustees' keys), a trustee's share,
 * and the sub-shares used in resharing. See docs/format/quorum.md.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "quorum/internal.h"

#define QUORUM_MAGIC   "SLQUORM\n"
#define SHARE_MAGIC    "SLSHARE\n"
#define SUBSHARE_MAGIC "SLVALUE\n"

/* A quorum has 1 to 16 trustees, and its threshold is 1 to that number. The reader and the writer
 * share this check (QUORUM-1, QUORUM-2). */
static sl_rc check_quorum_size(unsigned need, unsigned count, const char *what, struct sl_err *err)
{
    if (count < 1 || count > SL_TRUSTEES_MAX || need < 1 || need > count)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s requires %u of %u trustees, which is invalid (at most %u trustees are "
                         "supported)"),
                       what, need, count, SL_TRUSTEES_MAX);
    return SL_OK;
}

sl_rc sl_quorum_check_cipher_suites(unsigned suite, unsigned signing_suite, const char *what,
                                    struct sl_err *err)
{
    if (suite != SL_QUORUM_SUITE || signing_suite != SL_SUITE_ED25519)
        return sl_fail(err, SL_E_BROKEN,
                       _("%s uses unsupported encryption methods (cipher suites %u and %u; only 1 "
                         "and 1 are supported)"),
                       what, suite, signing_suite);
    return SL_OK;
}

static sl_rc check_trustee_keys_distinct(const struct sl_quorum *q, struct sl_err *err)
{
    for (unsigned i = 0; i < q->count; i++)
        /* No two trustees may have the same key (QUORUM-4). */
        for (unsigned j = 0; j < i; j++)
            if (sl_constant_time_equal(q->keys[i], q->keys[j], SL_SIGN_PUBLIC_BYTES))
                return sl_fail(err, SL_E_BROKEN, _("trustees %u and %u have the same key"), j + 1,
                               i + 1);
    return SL_OK;
}

sl_rc sl_quorum_write(const struct sl_quorum *q, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(check_quorum_size(q->need, q->count, _("the list of the trustees' public keys"), err));
    SL_TRY(check_trustee_keys_distinct(q, err));
    sl_writer_magic(&writer, QUORUM_MAGIC);
    sl_writer_u16(&writer, SL_QUORUM_SUITE);
    sl_writer_u8(&writer, q->need);
    sl_writer_u8(&writer, q->count);
    sl_writer_u32(&writer, q->epoch);
    for (size_t i = 0; i < q->need; i++)
        sl_writer_bytes(&writer, q->commitments[i].bytes, SL_POINT_BYTES);
    for (size_t i = 0; i < q->count; i++)
        sl_writer_bytes(&writer, q->keys[i], SL_SIGN_PUBLIC_BYTES);
    return sl_writer_finish(&writer);
}

/* The caller has already checked that q->need and q->count fit the arrays. */
static sl_rc read_quorum_arrays(struct sl_cur *c, struct sl_quorum *q, struct sl_err *err)
{
    struct sl_cur points = sl_cur_part(c, q->need * (size_t)SL_POINT_BYTES);

    for (size_t i = 0; i < q->count; i++)
        sl_cur_copy(c, q->keys[i], SL_SIGN_PUBLIC_BYTES);
    /* The block must have exactly t commitments and m keys (QUORUM-2). */
    SL_TRY(sl_cur_end(c, _("the list of the trustees' public keys"), err));
    for (unsigned i = 0; i < q->need; i++)
        /* A commitment must be canonical, and not the identity element (QUORUM-3). */
        if (!sl_quorum_read_point(&points, &q->commitments[i]))
            return sl_fail(err, SL_E_BROKEN,
                           _("the list of the trustees' public keys is damaged: value %u for "
                             "verifying their shares is invalid"),
                           i + 1);
    return check_trustee_keys_distinct(q, err);
}

sl_rc sl_quorum_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                     struct sl_quorum *ret, struct sl_err *err)
{
    const char *what = _("the list of the trustees' public keys");
    struct sl_cur c = sl_cur_over(in);
    struct sl_quorum q = { 0 };

    memcpy(q.production, production, sizeof q.production);
    /* The block must begin with its magic and a known version (QUORUM-1). */
    SL_TRY(sl_field_read_magic(&c, QUORUM_MAGIC, what, err));
    uint16_t suite = sl_cur_u16(&c);
    q.need = sl_cur_u8(&c);
    q.count = sl_cur_u8(&c);
    q.epoch = sl_cur_u32(&c);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    /* The cipher suite must be known (QUORUM-1). */
    SL_TRY(sl_quorum_check_cipher_suites(suite, SL_SUITE_ED25519, what, err));
    /* The threshold and the number of trustees must be in range (QUORUM-2). */
    SL_TRY(check_quorum_size(q.need, q.count, what, err));
    SL_TRY(read_quorum_arrays(&c, &q, err));
    *ret = q;
    return SL_OK;
}

static sl_rc write_share(const char *magic, const struct sl_share *s, struct sl_secret **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *encoded = NULL;

    SL_TRY(check_quorum_size(s->need, s->count, _("a trustee's share"), err));
    /* Shares are numbered from 1 to the number of trustees (QUORUM-6). */
    if (s->number < 1 || s->number > s->count)
        return sl_fail(err, SL_E_USAGE,
                       _("a trustee's share is invalid: it claims to be number %u of %u"),
                       s->number, s->count);
    SL_TRY(sl_secret_new_zeroed(SL_SHARE_BYTES, &encoded, err));
    struct sl_buf out = sl_buf_fixed(sl_secret_fill(encoded), SL_SHARE_BYTES);
    struct sl_writer writer = sl_writer_to(&out, err);
    sl_writer_magic(&writer, magic);
    sl_writer_u16(&writer, SL_QUORUM_SUITE);
    sl_writer_u8(&writer, s->number);
    sl_writer_u8(&writer, s->need);
    sl_writer_u8(&writer, s->count);
    sl_writer_zeros(&writer, 3);
    sl_writer_bytes(&writer, s->production, sizeof s->production);
    sl_writer_u32(&writer, s->epoch);
    sl_writer_view(&writer, sl_secret_expose(s->key.bytes));
    SL_TRY(sl_writer_finish(&writer));
    assert(out.len == SL_SHARE_BYTES);
    *ret = SL_TAKE(encoded);
    return SL_OK;
}

static sl_rc read_share(const char *magic, const char *what, struct sl_view in,
                        struct sl_share *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_share s = { 0 };

    /* A share must begin with its magic and a known version (QUORUM-5). */
    SL_TRY(sl_field_read_magic(&c, magic, what, err));
    uint16_t suite = sl_cur_u16(&c);
    s.number = sl_cur_u8(&c);
    s.need = sl_cur_u8(&c);
    s.count = sl_cur_u8(&c);
    struct sl_view zeros = sl_cur_take(&c, 3);
    sl_cur_copy(&c, s.production, sizeof s.production);
    s.epoch = sl_cur_u32(&c);
    struct sl_view key = sl_cur_take(&c, SL_SCALAR_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* A share has a fixed length (QUORUM-5). */
    if (!sl_view_is_all_zero(zeros))   /* The reserved bytes must be zero (QUORUM-5). */
        return sl_fail(err, SL_E_BROKEN, _("%s is invalid: its reserved bytes are not zero"), what);
    SL_TRY(sl_quorum_check_cipher_suites(suite, SL_SUITE_ED25519, what, err));
    SL_TRY(check_quorum_size(s.need, s.count, what, err));
    /* Shares are numbered from 1 to the number of trustees (QUORUM-6). */
    if (s.number < 1 || s.number > s.count)
        return sl_fail(err, SL_E_BROKEN, _("%s has an invalid number: %u of %u"), what, s.number,
                       s.count);
    if (sl_view_is_all_zero(key)) /* The secret scalar must not be zero (QUORUM-7). */
        return sl_fail(err, SL_E_BROKEN,
                       _("%s contains no secret key, only zeros, so it cannot be used"), what);
    /* The secret must be a canonical scalar (QUORUM-7). */
    SL_TRY(sl_scalar_secret_decode(key, &s.key.bytes, err));
    *ret = s;
    return SL_OK;
}

sl_rc sl_quorum_share_write(const struct sl_share *s, struct sl_secret **ret, struct sl_err *err)
{
    return write_share(SHARE_MAGIC, s, ret, err);
}

sl_rc sl_quorum_share_read(struct sl_view in, struct sl_share *ret, struct sl_err *err)
{
    return read_share(SHARE_MAGIC, _("a trustee's share"), in, ret, err);
}

sl_rc sl_quorum_subshare_write(const struct sl_share *subshare, struct sl_secret **ret,
                               struct sl_err *err)
{
    return write_share(SUBSHARE_MAGIC, subshare, ret, err);
}

sl_rc sl_quorum_subshare_read(struct sl_view in, struct sl_share *ret, struct sl_err *err)
{
    return read_share(SUBSHARE_MAGIC, _("a piece of a new trustee's share"), in, ret, err);
}
