/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What whoever seizes a running machine finds in its memory: no key stays there once it was used.
 * The memory is read through /proc, as a debugger does.
 */
#include "age_decrypt.h"
#include "base/base64.h"
#include "crypto/aead_library.h"
#include "crypto/age.h"
#include "crypto/derive.h"
#include "crypto/internal.h"
#include "memory_search.h"

/* ---- the control: what is left is found ---- */

static void forget_to_wipe(void *who)
{
    volatile uint8_t copy[SL_SHA256_BYTES];

    for (size_t i = 0; i < sizeof copy; i++)
        copy[i] = ((const uint8_t *)who)[i];
}

static void key__that_is_not_wiped_is_found(void)
{
    static uint8_t key[SL_SHA256_BYTES];

    if (!can_look())
        return;
    sl_random_bytes(key, sizeof key);
    CHECK(leaves((struct sl_view){ key, sizeof key }, forget_to_wipe, key));
    CHECK(holds((uintptr_t)key, sizeof key, (struct sl_view){ key, sizeof key }));
}

/* ---- keys of age files ---- */

struct opened {
    struct sl_age_identity *id;
    struct sl_buf header;
    struct sl_age_key key;
    struct sl_age_payload *payload;
};

static void open_header(void *who)
{
    struct opened *o = who;

    CHECK_EQ(sl_age_header_unwrap_key(sl_buf_view(&o->header), &o->id, 1, &o->key, NULL), SL_OK);
}

/* The one that the file key is wrapped in, as C2SP age.md derives it. */
static void wrapping_key(const struct opened *o, const struct sl_age_recipient *to, uint8_t *ret)
{
    static const char front[] = "age-encryption.org/v1\n-> X25519 ";
    uint8_t salt[2 * SL_AGE_X25519_BYTES], shared[SL_AGE_X25519_BYTES];
    struct sl_view share = { o->header.at + strlen(front), SL_BASE64_LEN(SL_AGE_X25519_BYTES) };

    CHECK(sl_age_decode_base64(share, salt, SL_AGE_X25519_BYTES));
    CHECK(sl_x25519(shared, sl_secret_expose(o->id->scalar).at, salt));
    memcpy(salt + SL_AGE_X25519_BYTES, to->point, SL_AGE_X25519_BYTES);
    sl_hkdf_sha256((struct sl_view){ shared, sizeof shared }, (struct sl_view){ salt, sizeof salt },
                   text_view("age-encryption.org/v1/X25519"), ret, SL_AEAD_KEY_BYTES);
}

static void header__that_was_opened_leaves_no_key(void)
{
    struct opened o = { .header = sl_buf_upto(4096) };
    static uint8_t wrapping[SL_AEAD_KEY_BYTES];
    struct sl_age_recipient to;
    struct sl_age_key key = { 0 };

    if (!can_look())
        return;
    o.id = kit_identity(&to);
    CHECK_EQ(sl_age_header_create_with_new_key(&to, 1, &o.header, &key, NULL), SL_OK);
    wrapping_key(&o, &to, wrapping);
    CHECK(!leaves((struct sl_view){ wrapping, sizeof wrapping }, open_header, &o));
    CHECK(sl_secret_equal(key.bytes, o.key.bytes));
    sl_secret_free(SL_TAKE(o.key.bytes));
    CHECK(!leaves(sl_secret_expose(key.bytes), open_header, &o));
    sl_secret_free(o.key.bytes);
    sl_secret_free(key.bytes);
    sl_age_identity_free(o.id);
    sl_buf_clear(&o.header);
}

static const uint8_t NONCE[SL_AGE_NONCE_BYTES] = { 3 };

static void begin_payload(void *who)
{
    struct opened *o = who;

    CHECK_EQ(sl_age_payload_new(&o->key, NONCE, &o->payload, NULL), SL_OK);
}

static void payload__leaves_no_key(void)
{
    static uint8_t key[SL_AEAD_KEY_BYTES];
    struct opened o = { 0 };

    if (!can_look())
        return;
    CHECK_EQ(sl_secret_new_random(SL_AGE_FILE_KEY_BYTES, &o.key.bytes, NULL), SL_OK);
    sl_hkdf_sha256(sl_secret_expose(o.key.bytes), (struct sl_view){ NONCE, sizeof NONCE },
                   text_view("payload"), key, sizeof key);
    CHECK(!leaves((struct sl_view){ key, sizeof key }, begin_payload, &o));
    sl_age_payload_free(o.payload);
    sl_secret_free(o.key.bytes);
}

static void identity__that_is_freed_leaves_no_key(void)
{
    uint8_t scalar[SL_AGE_X25519_BYTES];
    struct sl_age_recipient to;

    if (!can_look())
        return;
    struct sl_age_identity *id = kit_identity(&to);
    struct sl_view there = sl_secret_expose(id->scalar);
    uintptr_t at = (uintptr_t)there.at;

    memcpy(scalar, there.at, sizeof scalar);
    CHECK(holds(at, sizeof scalar, (struct sl_view){ scalar, sizeof scalar }));
    sl_age_identity_free(id);
    CHECK(!holds(at, sizeof scalar, (struct sl_view){ scalar, sizeof scalar }));
}

/* ---- keys at work ---- */

/* Does it stand in [from, to), but for what was read here? */
static bool stands_in(uintptr_t from, uintptr_t to, struct sl_view what)
{
    static uint8_t seen[DEEP];

    for (; from < to; from += DEEP - what.len) {
        ssize_t got = pread(memory, seen, to - from < DEEP ? to - from : DEEP, (off_t)from);
        const uint8_t *at = got > 0 ? memmem(seen, (size_t)got, what.at, what.len) : NULL;
        uintptr_t there = from + (uintptr_t)(at != NULL ? at - seen : 0);
        if (at != NULL && (there < (uintptr_t)seen || there >= (uintptr_t)(seen + DEEP)))
            return true;
    }
    return false;
}

/* In memory that the system may write to a disk. */
static bool may_be_swapped(struct sl_view what)
{
    FILE *f = fopen("/proc/self/smaps", "re");
    unsigned long from = 0, to = 0, start = 0, end = 0;
    char line[512], rights[8];
    bool found = false;

    CHECK(f != NULL);
    while (f != NULL && !found && fgets(line, sizeof line, f) != NULL) {
        if (sscanf(line, "%lx-%lx %7s", &start, &end, rights) == 3) { /* NOLINT(cert-err34-c) */
            from = start;
            to = rights[0] == 'r' && rights[1] == 'w' ? end : start;
        } else if (strncmp(line, "VmFlags:", 8) == 0 && strstr(line, " lo") == NULL) {
            found = stands_in(from, to, what);
        }
    }
    if (f != NULL)
        (void)fclose(f);
    return found;
}

static void lies_in_locked_memory(const struct sl_aead_library *library)
{
    static const uint8_t nonce[SL_AEAD_NONCE_BYTES] = { 1 };
    struct sl_secret *key = NULL;
    struct sl_aead *a = NULL;
    struct sl_mac *m = NULL;
    uint8_t text[4096] = { 0 }, tag[SL_AEAD_TAG_BYTES], mac[SL_SHA256_BYTES];

    if (!can_look())
        return;
    CHECK_EQ(sl_secret_new_random(SL_AEAD_KEY_BYTES, &key, NULL), SL_OK);
    CHECK_EQ(sl_aead_new_with_library(library, &a, NULL), SL_OK);
    CHECK_EQ(sl_mac_new(&m, NULL), SL_OK);
    sl_aead_set_key(a, sl_secret_expose(key).at);
    sl_aead_seal(a, nonce, (struct sl_view){ 0 }, text, sizeof text, text, tag);
    sl_mac_set_key(m, sl_secret_expose(key));
    sl_mac_compute(m, (struct sl_view){ text, sizeof text }, mac);
    if (sl_secret_memory_is_locked())
        CHECK(!may_be_swapped(sl_secret_expose(key)));
    else
        check_skip("the system locks no memory");
    uint8_t *copy = malloc(SL_AEAD_KEY_BYTES);
    if (copy == NULL)
        abort();
    memcpy(copy, sl_secret_expose(key).at, SL_AEAD_KEY_BYTES);
    CHECK(may_be_swapped(sl_secret_expose(key))); /* the control */
    sl_wipe(copy, SL_AEAD_KEY_BYTES);
    free(copy);
    sl_mac_free(m);
    sl_aead_free(a);
    sl_secret_free(key);
}

static void key__at_work_lies_in_locked_memory(void)
{
    lies_in_locked_memory(&sl_aead_openssl);
    lies_in_locked_memory(&sl_aead_gcrypt);
}

/* What stands for the key in HMAC, each byte with 0x36 or 0x5c, is as good as the key. */
static void name_something(void *key)
{
    SL_AUTO_FREE(mac) *m = NULL;
    uint8_t mac[SL_SHA256_BYTES];

    CHECK_EQ(sl_mac_new(&m, NULL), SL_OK);
    sl_mac_set_key(m, (struct sl_view){ key, SL_SHA256_BYTES });
    sl_mac_compute(m, text_view("a name"), mac);
    sl_hmac_sha256((struct sl_view){ key, SL_SHA256_BYTES }, text_view("a name"), mac);
}

static void mac__leaves_no_key(void)
{
    static const uint8_t pads[] = { 0, 0x36, 0x5c };
    static uint8_t key[SL_SHA256_BYTES], padded[SL_SHA256_BYTES];

    if (!can_look())
        return;
    sl_random_bytes(key, sizeof key);
    for (size_t p = 0; p < sizeof pads; p++) {
        for (size_t i = 0; i < sizeof key; i++)
            padded[i] = key[i] ^ pads[p];
        CHECK(!leaves((struct sl_view){ padded, sizeof padded }, name_something, key));
    }
}

static const struct check_case cases[] = {
    CASE(key__that_is_not_wiped_is_found),
    CASE(header__that_was_opened_leaves_no_key),
    CASE(payload__leaves_no_key),
    CASE(identity__that_is_freed_leaves_no_key),
    CASE(key__at_work_lies_in_locked_memory),
    CASE(mac__leaves_no_key),
};

READY_MAIN(cases)
