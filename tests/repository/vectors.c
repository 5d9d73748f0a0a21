/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Everything that chooses its instructions by the processor, over the same bytes: both hashes,
 * cipher, tag, names and code. Prints one line of what came out, for test_processors.sh to compare,
 * and one with the library that seals footage here.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os.h"
#include "card/content_hash.h"
#include "crypto/aead_library.h"
#include "crypto/derive.h"
#include "shard/shard.h"

#define BYTES 70001u /* no multiple of any vector, so that the tails are run, too */

static void must(bool done)
{
    if (!done)
        abort();
}

static void print(const uint8_t *at, size_t len)
{
    for (size_t i = 0; i < len; i++)
        printf("%02x", at[i]);
    printf(" ");
}

int main(void)
{
    static uint8_t slices[5][BYTES], lost[2][BYTES];
    static const uint8_t key[SL_AEAD_KEY_BYTES] = { 1 }, nonce[SL_AEAD_NONCE_BYTES] = { 2 };
    static const uint8_t more[] = { 3, 4 }, left[] = { 2, 3, 4 }, first[] = { 0, 1 };
    SL_AUTO_FREE(content_hash) *hash = NULL;
    SL_AUTO_FREE(aead) *aead = NULL;
    SL_AUTO_FREE(shard_coder) *code = NULL;
    SL_AUTO_FREE(shard_coder) *back = NULL;
    SL_AUTO_FREE(aead) *chunks = NULL;
    SL_AUTO_FREE(mac) *names = NULL;
    struct sl_content_digest digest;
    uint8_t tags[3][SL_AEAD_TAG_BYTES];

    must(sl_crypto_init(sl_os_real(), NULL) == SL_OK && sl_aead_new(&aead, NULL) == SL_OK &&
         sl_content_hash_new(&hash, NULL) == SL_OK &&
         sl_shard_coder_new(3, NULL, more, 2, &code, NULL) == SL_OK &&
         sl_shard_coder_new(3, left, first, 2, &back, NULL) == SL_OK);
    must(sl_aead_new_for_chunks(&chunks, NULL) == SL_OK && sl_mac_new(&names, NULL) == SL_OK);
    sl_aead_set_key(aead, key);
    sl_aead_set_key(chunks, key);
    for (unsigned i = 0; i < 3; i++) {
        memset(slices[i], (int)i, BYTES);
        sl_aead_seal(i > 0 ? chunks : aead, nonce, (struct sl_view){ slices[i > 0 ? 0 : 4], BYTES },
                     slices[i], BYTES, slices[i], tags[i]);
        print(tags[i], sizeof tags[i]);
    }
    sl_shard_coder_compute(code, (const uint8_t *[]){ slices[0], slices[1], slices[2] },
                           (uint8_t *[]){ slices[3], slices[4] }, BYTES);
    sl_shard_coder_compute(back, (const uint8_t *[]){ slices[2], slices[3], slices[4] },
                           (uint8_t *[]){ lost[0], lost[1] }, BYTES);
    must(memcmp(lost, slices, sizeof lost) == 0);
    must(sl_aead_open(chunks, nonce, (struct sl_view){ slices[0], BYTES }, lost[1], BYTES, tags[1],
                      lost[1]) &&
         lost[1][BYTES - 1] == 1);
    sl_content_hash_update(hash, (struct sl_view){ (const uint8_t *)slices, sizeof slices });
    sl_content_hash_digest(hash, &digest);
    print(digest.sha256, sizeof digest.sha256);
    print(digest.xxh128, sizeof digest.xxh128);
    sl_mac_set_key(names, (struct sl_view){ key, sizeof key });
    sl_mac_compute(names, (struct sl_view){ slices[3], BYTES }, digest.sha256);
    print(digest.sha256, sizeof digest.sha256);
    printf("\n%s\n", sl_aead_library_for_chunks()->name);
    return EXIT_SUCCESS;
}
