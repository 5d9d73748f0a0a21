/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes the first 66 bits of a hash, or 66 random bits, as BIP-39 words of eleven bits each.
 */
#include "crypto/verification_code.h"

#include <assert.h>
#include <string.h>

#include "crypto/derive.h"
#include "crypto/internal.h"

#define PURPOSE   "safelight/1 words"
#define WORD_BITS 11u

_Static_assert(1u << WORD_BITS == SL_WORD_COUNT, "bits of a word");
_Static_assert(SL_VERIFICATION_CODE_WORDS *(SL_WORD_LETTERS + 1) <= SL_VERIFICATION_CODE_BYTES,
               "six words fit");

const char *sl_bip39_get_word(unsigned index)
{
    assert(index < SL_WORD_COUNT);
    return sl_word_list[index];
}

/* Returns eleven bits of `hash`, starting at `first_bit`, most significant first. */
static unsigned extract_word_index(const uint8_t *hash, unsigned first_bit)
{
    unsigned value = 0;

    for (unsigned bit = first_bit; bit < first_bit + WORD_BITS; bit++)
        value = value << 1 | (hash[bit / 8] >> (7 - bit % 8) & 1u);
    return value;
}

static void encode_bits_as_words(const uint8_t *bits, char ret[SL_VERIFICATION_CODE_BYTES])
{
    size_t used = 0;

    for (unsigned i = 0; i < SL_VERIFICATION_CODE_WORDS; i++) {
        const char *word = sl_bip39_get_word(extract_word_index(bits, i * WORD_BITS));
        size_t letters = strlen(word);
        if (i > 0)
            ret[used++] = ' ';
        memcpy(ret + used, word, letters);
        used += letters;
    }
    ret[used] = '\0';
}

void sl_verification_code_compute(const char *type, struct sl_view bytes,
                                  char ret[SL_VERIFICATION_CODE_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_view pieces[] = { { (const uint8_t *)PURPOSE, sizeof PURPOSE },
                                { (const uint8_t *)type, strlen(type) + 1 },
                                bytes };

    sl_sha256_of_pieces(pieces, 3, hash);
    encode_bits_as_words(hash, ret);
}

void sl_bip39_generate_passphrase(char ret[SL_VERIFICATION_CODE_BYTES])
{
    uint8_t bits[(SL_VERIFICATION_CODE_WORDS * WORD_BITS + 7) / 8];

    sl_random_bytes(bits, sizeof bits);
    encode_bits_as_words(bits, ret);
    sl_wipe(bits, sizeof bits);
}
