/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keys of a way back, as docs/format/recovery-record.md has them (made there by another hand,
 * in Python), and a slip that opens by one of them alone.
 */
#include "base/hex.h"
#include "format/recovery_keys.h"
#include "whole_entry.h"

static bool is(const struct sl_secret *have, const char *want)
{
    char text[2 * 32 + 1] = { 0 };

    sl_hex_encode(sl_secret_expose(have), text);
    return strcmp(text, want) == 0;
}

/* BACK-3, BACK-4 */
static void way_back__has_the_keys_of_the_page(void)
{
    struct sl_age_identity *ana = fixed_identity(0x50);
    const struct sl_id keeper = fixed_id(0x10);
    struct sl_recovery_keys keys;
    struct sl_object name;
    char text[SL_OBJECT_TEXT];

    CHECK_EQ(sl_recovery_keys_derive(ana, 0, &keys, NULL), SL_OK);
    CHECK(is(keys.name_key.bytes,
             "19bd6ad42c208e40fc5fd6143032b5b98201843ad66b57f6cbf92ca59f3ed9e7"));
    CHECK(is(keys.file_key.bytes, "83c26bf6649ec940aab23490e2ba131f"));
    sl_object_derive_name(&keys.name_key, SL_OBJECT_ENTRY, &keeper, SL_RECOVERY_ENTRY_NUMBER, 0, 0,
                          &name);
    sl_object_name_text(&name, text);
    CHECK(strcmp(text, "s/ca/cab6e024e51bc506218c87a19e78aef2") == 0);
    sl_recovery_keys_clear(&keys);
    CHECK_EQ(sl_recovery_keys_derive(ana, SL_RECOVERY_RECORDS_MAX - 1, &keys, NULL), SL_OK);
    CHECK(is(keys.name_key.bytes,
             "38a03c8df043921610fb0bd0a16e0cd07a1bcf5596ec4fd1f3d4aa48e258f4d8"));
    sl_recovery_keys_clear(&keys);
    sl_age_identity_free(ana);
}

static struct sl_age_key key_of(uint8_t byte)
{
    return (struct sl_age_key){ fixed_secret(byte, SL_AGE_FILE_KEY_BYTES) };
}

/* BACK-4: sealed twice it is two slips, and the file key of the one opens the other. */
static void stored_entry__opens_by_its_file_key_alone(void)
{
    static uint8_t one[SL_STORED_ENTRY_BYTES], two[SL_STORED_ENTRY_BYTES];
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto((size_t)2 * SL_STORED_ENTRY_BYTES);
    struct sl_age_identity *care = fixed_identity(FIXED_CARE), *other = fixed_identity(0x51);
    struct sl_age_recipient to;
    struct sl_age_key key = key_of(7), wrong = key_of(8), found = { 0 };
    struct sl_stored_entry back = { 0 };
    struct entry e;

    make_entry(&e);
    sl_age_identity_to_recipient(care, &to);
    CHECK_EQ(sl_stored_entry_encrypt_with_key(&e.stored_entry, &to, &key, one, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_file_key(view_of(one, sizeof one), &care, 1, &found, NULL), SL_OK);
    CHECK(sl_secret_equal(found.bytes, key.bytes));
    CHECK_EQ(sl_stored_entry_encrypt_with_key(&e.stored_entry, &to, &found, two, NULL), SL_OK);
    CHECK(memcmp(one + SL_STORED_ENTRY_BYTES / 2, two + SL_STORED_ENTRY_BYTES / 2, 64) != 0);
    CHECK_EQ(sl_stored_entry_decrypt_with_key(view_of(two, sizeof two), &key, &plain, &back, NULL),
             SL_OK);
    CHECK(memcmp(back.record_bytes, e.stored_entry.record_bytes, sizeof back.record_bytes) == 0);
    CHECK_EQ(sl_stored_entry_decrypt(view_of(two, sizeof two), &care, 1, &plain, &back, NULL),
             SL_OK);
    size_t had = plain.len;
    CHECK_EQ(
        sl_stored_entry_decrypt_with_key(view_of(two, sizeof two), &wrong, &plain, &back, NULL),
        SL_E_REFUSED);
    two[SL_STORED_ENTRY_BYTES - 1] ^= 1;
    CHECK_EQ(sl_stored_entry_decrypt_with_key(view_of(two, sizeof two), &key, &plain, &back, NULL),
             SL_E_BROKEN);
    CHECK_EQ(sl_stored_entry_decrypt_with_key(view_of(two, 200), &key, &plain, &back, NULL),
             SL_E_BROKEN);
    CHECK_EQ(sl_stored_entry_file_key(view_of(one, sizeof one), &other, 1, &found, NULL),
             SL_E_REFUSED);
    CHECK_EQ(plain.len, had);
    clear_entry(&e);
    sl_secret_free(key.bytes);
    sl_secret_free(wrong.bytes);
    sl_secret_free(found.bytes);
    sl_age_identity_free(care);
    sl_age_identity_free(other);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(way_back__has_the_keys_of_the_page),
        CASE(stored_entry__opens_by_its_file_key_alone),
    };

    fixed_start();
    return check_run(cases, sizeof cases / sizeof *cases);
}
