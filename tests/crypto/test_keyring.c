/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Many secrets in one place: as many as a journal of many years has sessions.
 */
#include "crypto/keyring.h"

#include "fixture.h"

#define MANY 100000u

static void keyring__keeps_a_hundred_thousand_keys_wherever_they_lie(void)
{
    SL_AUTO_FREE(keyring) *r = NULL;
    struct sl_wrapped_key *keys = calloc(MANY, sizeof *keys);
    uint8_t key[SL_WRAPPED_KEY_BYTES] = { 0 }, back[SL_WRAPPED_KEY_BYTES];
    unsigned wrong = 0;

    CHECK_EQ(sl_keyring_new(&r, NULL), SL_OK);
    for (uint32_t i = 0; keys != NULL && i < MANY; i++) {
        memcpy(key + 28, &i, sizeof i);
        keys[i] = sl_keyring_wrap(r, key);
    }
    for (uint32_t i = 0; keys != NULL && i < MANY; i++) {
        memcpy(key + 28, &i, sizeof i);
        sl_keyring_unwrap(&keys[i], back);
        wrong += memcmp(back, key, sizeof key) != 0;
    }
    CHECK(keys != NULL && wrong == 0);
    free(keys);
}

static void wrapped_key__says_nothing(void)
{
    SL_AUTO_FREE(keyring) *one = NULL, *other = NULL;
    SL_AUTO_FREE(secret) *back = NULL;
    const uint8_t key[SL_WRAPPED_KEY_BYTES] = { 1, 2, 3 };

    CHECK(sl_keyring_new(&one, NULL) == SL_OK && sl_keyring_new(&other, NULL) == SL_OK);
    const struct sl_wrapped_key first = sl_keyring_wrap(one, key),
                                again = sl_keyring_wrap(one, key);
    CHECK(memcmp(first.bytes, key, 8) != 0 && memcmp(first.bytes, again.bytes, 8) != 0);
    CHECK(memcmp(first.bytes, sl_keyring_wrap(other, key).bytes, 8) != 0);
    CHECK_EQ(sl_keyring_unwrap_to_secret(&again, &back, NULL), SL_OK);
    CHECK(memcmp(sl_secret_expose(back).at, key, sizeof key) == 0);
    CHECK_EQ(sl_keyring_unwrap_to_secret(&(struct sl_wrapped_key){ 0 }, &back, NULL),
             SL_OK); /* a lost page */
    CHECK(memcmp(sl_secret_expose(back).at, (const uint8_t[sizeof key]){ 0 }, sizeof key) == 0);
}

static const struct check_case cases[] = {
    CASE(keyring__keeps_a_hundred_thousand_keys_wherever_they_lie),
    CASE(wrapped_key__says_nothing),
};

READY_MAIN(cases)
