/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Strict Bech32 encoding and decoding of 32-byte keys. The checksum is a polynomial over GF(32).
 */
#include "crypto/bech32.h"

#include <assert.h>
#include <string.h>

#include "crypto/secret.h"

#define DATA_COUNT     52u /* 32 bytes need this many groups of five bits. */
#define CHECKSUM_COUNT 6u

static const char ALPHABET[33] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
static const char CAPITALS[33] = "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L";

/* Performs one step of the "polymod" function of BIP-173. */
static uint32_t bech32_checksum_step(uint32_t sum, uint32_t value)
{
    static const uint32_t generator[5] = { 0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd,
                                           0x2a1462b3 };
    uint32_t top = sum >> 25;

    sum = (sum & 0x1ffffffu) << 5 ^ value;
    for (unsigned i = 0; i < 5; i++)
        sum ^= top >> i & 1u ? generator[i] : 0;
    return sum;
}

static uint8_t to_lowercase(uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c - 'A' + 'a') : c;
}

static bool starts_with_uppercase(const char *prefix)
{
    return prefix[0] >= 'A' && prefix[0] <= 'Z';
}

static uint32_t bech32_checksum_of_prefix(const char *prefix)
{
    size_t count = strlen(prefix);
    uint32_t sum = 1;

    for (size_t i = 0; i < count; i++)
        sum = bech32_checksum_step(sum, to_lowercase((uint8_t)prefix[i]) >> 5);
    sum = bech32_checksum_step(sum, 0);
    for (size_t i = 0; i < count; i++)
        sum = bech32_checksum_step(sum, to_lowercase((uint8_t)prefix[i]) & 31u);
    return sum;
}

static bool has_mixed_case(struct sl_view text)
{
    bool has_lower = false;
    bool has_upper = false;

    for (size_t i = 0; i < text.len; i++) {
        has_lower |= text.at[i] >= 'a' && text.at[i] <= 'z';
        has_upper |= text.at[i] >= 'A' && text.at[i] <= 'Z';
    }
    return has_lower && has_upper;
}

/* Returns false if a character is not in the Bech32 alphabet. */
static bool text_to_5bit_groups(struct sl_view text, uint8_t *groups)
{
    for (size_t i = 0; i < text.len; i++) {
        const char *found = memchr(ALPHABET, to_lowercase(text.at[i]), sizeof ALPHABET - 1);
        if (found == NULL)
            return false;
        groups[i] = (uint8_t)(found - ALPHABET);
    }
    return true;
}

static bool join_5bit_groups(const uint8_t groups[DATA_COUNT], uint8_t ret[SL_BECH32_BYTES])
{
    uint32_t bits = 0;
    unsigned bit_count = 0;
    size_t written = 0;

    for (size_t i = 0; i < DATA_COUNT; i++) {
        bits = (bits & 0xfffu) << 5 | groups[i];
        bit_count += 5;
        if (bit_count >= 8) {
            bit_count -= 8;
            ret[written++] = (uint8_t)(bits >> bit_count);
        }
    }
    /* The four leftover padding bits must be zero. */
    return (bits & ((1u << bit_count) - 1u)) == 0;
}

enum sl_bech32_result sl_bech32_decode(struct sl_view text, const char *prefix,
                                       uint8_t ret[SL_BECH32_BYTES])
{
    size_t skip = strlen(prefix) + 1;
    uint8_t groups[DATA_COUNT + CHECKSUM_COUNT];
    uint8_t bytes[SL_BECH32_BYTES];
    uint32_t sum = bech32_checksum_of_prefix(prefix);

    if (text.len < skip || memcmp(text.at, prefix, skip - 1) != 0 || text.at[skip - 1] != '1')
        return SL_BECH32_BAD_PREFIX;
    if (has_mixed_case(text))
        return SL_BECH32_MIXED_CASE;
    if (text.len != skip + sizeof groups)
        return SL_BECH32_BAD_LENGTH;
    if (!text_to_5bit_groups((struct sl_view){ text.at + skip, sizeof groups }, groups)) {
        sl_wipe(groups, sizeof groups);
        return SL_BECH32_BAD_CHARACTER;
    }
    for (size_t i = 0; i < sizeof groups; i++)
        sum = bech32_checksum_step(sum, groups[i]);
    bool padding_ok = join_5bit_groups(groups, bytes);
    if (sum == 1 && padding_ok)
        memcpy(ret, bytes, sizeof bytes);
    sl_wipe(groups, sizeof groups);
    sl_wipe(bytes, sizeof bytes);
    if (sum != 1)
        return SL_BECH32_BAD_CHECKSUM;
    return padding_ok ? SL_BECH32_OK : SL_BECH32_BAD_LENGTH;
}

static void split_into_5bit_groups(const uint8_t bytes[SL_BECH32_BYTES], uint8_t groups[DATA_COUNT])
{
    for (size_t i = 0; i < DATA_COUNT; i++) {
        size_t bit = i * 5;
        uint32_t pair = (uint32_t)bytes[bit / 8] << 8;

        if (bit / 8 + 1 < SL_BECH32_BYTES)
            pair |= bytes[bit / 8 + 1];
        groups[i] = (uint8_t)(pair >> (11 - bit % 8) & 31u);
    }
}

size_t sl_bech32_encode(const char *prefix, const uint8_t bytes[SL_BECH32_BYTES], char *ret)
{
    uint8_t groups[DATA_COUNT + CHECKSUM_COUNT];
    uint32_t sum = bech32_checksum_of_prefix(prefix);
    size_t at = strlen(prefix);

    assert(at <= SL_BECH32_PREFIX_MAX);
    split_into_5bit_groups(bytes, groups);
    for (size_t i = 0; i < DATA_COUNT; i++)
        sum = bech32_checksum_step(sum, groups[i]);
    for (size_t i = 0; i < CHECKSUM_COUNT; i++)
        sum = bech32_checksum_step(sum, 0);
    sum ^= 1;
    for (size_t i = 0; i < CHECKSUM_COUNT; i++)
        groups[DATA_COUNT + i] = (uint8_t)(sum >> 5 * (5 - i) & 31u);
    memcpy(ret, prefix, at);
    ret[at++] = '1';
    for (size_t i = 0; i < sizeof groups; i++) {
        ret[at++] = (starts_with_uppercase(prefix) ? CAPITALS : ALPHABET)[groups[i]];
    }
    ret[at] = 0;
    sl_wipe(groups, sizeof groups);
    return at;
}
