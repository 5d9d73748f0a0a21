/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the time and the signer that an RFC 3161 reply claims, without OpenSSL. No signature is
 * checked. The app uses the claim only to choose the replies for an export, and to show a date as
 * not checked.
 */
#include <string.h>
#include <time.h>

#include "base/message.h"
#include "crypto/timestamp_root.h"

enum {
    DER_INTEGER = 0x02,
    DER_OCTETS = 0x04,
    DER_OID = 0x06,
    DER_TIME = 0x18,
    DER_SEQUENCE = 0x30,
    DER_SET = 0x31,
    DER_FIELD_0 = 0xa0,
    DER_FIELD_1 = 0xa1,
};
#define OID_COMMON_NAME  "\x55\x04\x03"
#define OID_ORGANIZATION "\x55\x04\x0a"

/* Returns the content of the next element. Two bytes of length cover SL_TIMESTAMP_REPLY_MAX. */
static struct sl_cur take(struct sl_cur *c, uint8_t tag)
{
    const uint8_t found = sl_cur_u8(c), first = sl_cur_u8(c);
    size_t len = first < 0x80 ? first : sl_cur_u8(c);

    if (first == 0x82)
        len = len << 8 | sl_cur_u8(c);
    c->failed |= found != tag || first == 0x80 || first > 0x82;
    return sl_cur_part(c, len);
}

static bool has_more(const struct sl_cur *c)
{
    return !c->failed && c->left > 0;
}

static void skip_optional(struct sl_cur *c, uint8_t tag)
{
    if (has_more(c) && c->at[0] == tag)
        (void)take(c, tag);
}

static bool are_equal(struct sl_cur a, struct sl_cur b)
{
    return has_more(&a) && has_more(&b) && a.left == b.left && memcmp(a.at, b.at, a.left) == 0;
}

/* Takes an object identifier and the [0] after it, as in CMS, and returns what that wraps. */
static struct sl_cur take_content(struct sl_cur *c, uint8_t tag)
{
    struct sl_cur info = take(c, DER_SEQUENCE);

    (void)take(&info, DER_OID);
    struct sl_cur wrapper = take(&info, DER_FIELD_0);
    return take(&wrapper, tag);
}

/* The form is YYYYMMDDhhmmss in UTC. A fraction of a second may follow. */
static bool parse_time(struct sl_cur text, int64_t *ret)
{
    static const uint64_t limits[] = { 9999, 12, 31, 23, 59, 60 };
    int fields[6];

    for (size_t i = 0; i < 6; i++) {
        const uint64_t number = sl_view_number(sl_cur_take(&text, i == 0 ? 4 : 2));
        if (number > limits[i] || (i < 3 && number == 0))
            return false;
        fields[i] = (int)number;
    }
    struct tm date = { .tm_year = fields[0] - 1900,
                       .tm_mon = fields[1] - 1,
                       .tm_mday = fields[2],
                       .tm_hour = fields[3],
                       .tm_min = fields[4],
                       .tm_sec = fields[5] };
    *ret = timegm(&date);
    return true;
}

static bool read_time_for_hash(struct sl_cur signed_bytes, const uint8_t hash[SL_SHA256_BYTES],
                               int64_t *ret)
{
    struct sl_cur info = take(&signed_bytes, DER_SEQUENCE);

    (void)take(&info, DER_INTEGER); /* version */
    (void)take(&info, DER_OID);     /* policy */
    struct sl_cur imprint = take(&info, DER_SEQUENCE);
    (void)take(&imprint, DER_SEQUENCE); /* algorithm */
    (void)take(&info, DER_INTEGER);     /* serial number */
    return are_equal(take(&imprint, DER_OCTETS),
                     sl_cur_over((struct sl_view){ hash, SL_SHA256_BYTES })) &&
           parse_time(take(&info, DER_TIME), ret);
}

/* Copies one attribute of an X.509 name. Bytes outside printable ASCII become '?'. */
static bool copy_attribute(struct sl_cur name, const char *oid, char ret[SL_TIMESTAMP_NAME_TEXT])
{
    while (has_more(&name)) {
        struct sl_cur set = take(&name, DER_SET), pair = take(&set, DER_SEQUENCE);
        if (!are_equal(take(&pair, DER_OID), sl_cur_over(sl_view_of(oid))) || !has_more(&pair))
            continue;
        struct sl_cur value = take(&pair, pair.at[0]);
        size_t len = 0;
        while (has_more(&value) && len < SL_TIMESTAMP_NAME_TEXT - 1) {
            const uint8_t byte = sl_cur_u8(&value);
            ret[len++] = (char)(byte >= ' ' && byte <= '~' ? byte : '?');
        }
        ret[len] = '\0';
        return len > 0;
    }
    return false;
}

/* The signature names its certificate by issuer and serial number. */
static bool read_signer(struct sl_cur certificates, struct sl_cur signatures,
                        char ret[SL_TIMESTAMP_NAME_TEXT])
{
    struct sl_cur signature = take(&signatures, DER_SEQUENCE);

    (void)take(&signature, DER_INTEGER); /* version */
    struct sl_cur named = take(&signature, DER_SEQUENCE);
    const struct sl_cur issuer = take(&named, DER_SEQUENCE), serial = take(&named, DER_INTEGER);
    while (sl_cur_done(&signatures) && has_more(&certificates)) {
        struct sl_cur certificate = take(&certificates, DER_SEQUENCE);
        struct sl_cur fields = take(&certificate, DER_SEQUENCE);
        skip_optional(&fields, DER_FIELD_0); /* version */
        const bool same_serial = are_equal(take(&fields, DER_INTEGER), serial);
        (void)take(&fields, DER_SEQUENCE); /* algorithm */
        if (!same_serial || !are_equal(take(&fields, DER_SEQUENCE), issuer))
            continue;
        (void)take(&fields, DER_SEQUENCE); /* validity */
        const struct sl_cur subject = take(&fields, DER_SEQUENCE);
        return copy_attribute(subject, OID_ORGANIZATION, ret) ||
               copy_attribute(subject, OID_COMMON_NAME, ret);
    }
    return false;
}

sl_rc sl_timestamp_read_claimed_time(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                                     struct sl_timestamp *ret, struct sl_err *err)
{
    struct sl_cur all = sl_cur_over(reply), response = take(&all, DER_SEQUENCE);
    struct sl_timestamp claim = { 0 };

    (void)take(&response, DER_SEQUENCE); /* status */
    struct sl_cur data = take_content(&response, DER_SEQUENCE);
    (void)take(&data, DER_INTEGER); /* version */
    (void)take(&data, DER_SET);     /* digest algorithms */
    const struct sl_cur signed_bytes = take_content(&data, DER_OCTETS);
    const struct sl_cur certificates = take(&data, DER_FIELD_0);
    skip_optional(&data, DER_FIELD_1); /* revocation lists */
    if (reply.len > SL_TIMESTAMP_REPLY_MAX || !sl_cur_done(&all) ||
        !read_time_for_hash(signed_bytes, hash, &claim.time) ||
        !read_signer(certificates, take(&data, DER_SET), claim.signer))
        return sl_fail(err, SL_E_BROKEN, _("this is not a valid reply from a timestamp authority"));
    *ret = claim;
    return SL_OK;
}
