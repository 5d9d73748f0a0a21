/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packs: filled straight into their places, sealed, opened again; a real age file in two pieces;
 * each damage refused.
 */
#include "pack/part_keys.h"

#include <fcntl.h>
#include <sys/wait.h>

#include "check.h"
#include "fake/folder.h"

static struct sl_age_identity *reader;
static struct sl_age_recipient recipient;

static uint8_t byte_at(uint64_t at)
{
    uint64_t x = (at + 1) * UINT64_C(0x9e3779b97f4a7c15);

    return (uint8_t)(x >> 56);
}

static struct sl_pack_header head_of(uint64_t number)
{
    struct sl_pack_header h = { .epoch = 3, .number = number };

    memset(h.production, 1, sizeof h.production);
    memset(h.session, 2, sizeof h.session);
    memset(h.locker.bytes, 4, sizeof h.locker.bytes);
    return h;
}

/* Fill `content` bytes by slots of changing sizes, the last few by append. */
static struct sl_pack *filled(unsigned need, uint64_t content)
{
    struct sl_pack_header head = head_of(7);
    struct sl_pack *p = NULL;
    uint64_t at = 0;

    CHECK_EQ(sl_pack_new(need, &p, NULL), SL_OK);
    sl_pack_begin(p, &head);
    CHECK_EQ(sl_pack_free_bytes(p), sl_pack_content_bytes(need));
    while (content - at > 5) {
        struct iovec slots[SL_PACK_IOVECS_MAX];
        uint64_t want = at % 7 == 0 ? 1000003 : 65537, got = 0;
        if (want > content - at - 5)
            want = content - at - 5;
        int count = sl_pack_get_free_space_iovecs(p, want, slots);
        for (int i = 0; i < count; i++)
            for (size_t b = 0; b < slots[i].iov_len; b++)
                ((uint8_t *)slots[i].iov_base)[b] = byte_at(at + got++);
        CHECK(got > 0 && got <= want);
        sl_pack_advance_fill_position(p, got);
        at += got;
    }
    while (at < content) {
        uint8_t one = byte_at(at++);
        sl_pack_append(p, (struct sl_view){ &one, 1 });
    }
    CHECK_EQ(sl_pack_used_bytes(p), content);
    CHECK_EQ(sl_pack_free_bytes(p), sl_pack_content_bytes(need) - content);
    return p;
}

/* These describe the pack that was encrypted last. */
static struct sl_part_keys *keys;
static struct sl_part part = { .pack_count = 1 };

static void encrypt_in_new_part(struct sl_pack *p)
{
    sl_part_keys_free(keys);
    CHECK_EQ(sl_part_keys_new(&recipient, p->header.number, 1, &keys, NULL), SL_OK);
    CHECK_EQ(sl_part_keys_move_next(keys, p, NULL), SL_OK);
    CHECK_EQ(sl_pack_encrypt(p, NULL), SL_OK);
    CHECK_EQ(sl_part_keys_describe_packs(keys, &part, NULL), SL_OK);
}

static struct sl_pack *sealed(unsigned need, uint64_t content)
{
    struct sl_pack *p = filled(need, content);

    encrypt_in_new_part(p);
    return p;
}

static sl_rc fetch(void *who, uint64_t at, size_t len, uint8_t *scratch, struct sl_view *ret,
                   struct sl_err *err)
{
    const struct sl_pack *p = who;

    (void)scratch;
    (void)err;
    CHECK(at + len <= p->payload_bytes);
    *ret = (struct sl_view){ p->payload + at, len };
    return SL_OK;
}

static sl_rc opened(struct sl_pack *p, const struct sl_pack_header *head,
                    struct sl_pack_decryptor **ret, struct sl_err *err)
{
    struct sl_pack described = *p;

    described.header = *head;
    return sl_pack_decryptor_for_check(&described, fetch, p, ret, err);
}

static sl_rc compare(void *who, uint64_t offset, struct sl_view plain, struct sl_err *err)
{
    uint64_t *next = who;

    (void)err;
    CHECK_EQ(offset, *next);
    CHECK(plain.len > 0 && plain.len <= SL_AGE_CHUNK_BYTES);
    for (size_t i = 0; i < plain.len; i++)
        if (plain.at[i] != byte_at(offset + i)) {
            CHECK(plain.at[i] == byte_at(offset + i));
            break;
        }
    *next = offset + plain.len;
    return SL_OK;
}

static void pack__gives_back_what_was_filled_in_for_every_k(void)
{
    for (unsigned need = 1; need <= SL_NEED_MAX; need++) {
        uint64_t content = need <= 2 ? sl_pack_content_bytes(need) : 300001u * need;
        struct sl_pack_header head = head_of(7);
        SL_AUTO_FREE(pack) *p = sealed(need, content);
        SL_AUTO_FREE(pack_decryptor) *o = NULL;
        CHECK_EQ(p->payload_bytes, (uint64_t)need * SL_SLICE_BYTES);
        CHECK_EQ(sl_age_payload_size(p->plain_bytes), p->payload_bytes);
        CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
        uint64_t next = 0;
        CHECK_EQ(sl_pack_decrypt_range(o, 0, content, compare, &next, NULL), SL_OK);
        CHECK_EQ(next, content);
        CHECK_EQ(sl_pack_verify_padding(o, content, NULL), SL_OK);
    }
}

static void pack__is_read_from_anywhere(void)
{
    static const struct {
        uint64_t at, bytes;
    } rows[] = { { 0, 1 },      { 65407, 1 },   { 65408, 1 }, { 65407, 2 },   { 1, 200000 },
                 { 999999, 1 }, { 999990, 10 }, { 5, 0 },     { 1000000, 0 }, { 130944, 65536 } };
    struct sl_pack_header head = head_of(7);
    SL_AUTO_FREE(pack) *p = sealed(1, 1000000);
    SL_AUTO_FREE(pack_decryptor) *o = NULL;
    static uint8_t into[200001];

    CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        uint64_t next = rows[i].at;
        CHECK_EQ(sl_pack_decrypt_range(o, rows[i].at, rows[i].bytes, compare, &next, NULL), SL_OK);
        CHECK_EQ(next, rows[i].at + rows[i].bytes);
        into[rows[i].bytes] = 0x5a;
        CHECK_EQ(sl_pack_decrypt_into(o, rows[i].at, rows[i].bytes, into, NULL), SL_OK);
        CHECK_EQ(into[rows[i].bytes], 0x5a); /* not a byte more */
        for (size_t b = 0; b < rows[i].bytes; b++)
            if (into[b] != byte_at(rows[i].at + b)) {
                CHECK(into[b] == byte_at(rows[i].at + b));
                break;
            }
    }
    uint64_t next = 0, all = sl_pack_content_bytes(1);
    CHECK_EQ(sl_pack_decrypt_range(o, all, 1, compare, &next, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_pack_decrypt_range(o, all + 1, 0, compare, &next, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_pack_decrypt_range(o, 1, UINT64_MAX, compare, &next, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_pack_decrypt_into(o, all, 1, into, NULL), SL_E_BROKEN);
    CHECK_EQ(sl_pack_verify_padding(o, all + 1, NULL), SL_E_BROKEN);
}

/* Its chunks are not opened in their order: none may be left out. */
static void pack__is_read_across_its_slices(void)
{
    const uint64_t all = sl_pack_content_bytes(3);
    const uint64_t rows[][2] = { { 0, all }, { 70001, all - 3 }, { 4100000, 8400000 } };
    struct sl_pack_header head = head_of(7);
    SL_AUTO_FREE(pack) *p = sealed(3, all);
    SL_AUTO_FREE(pack_decryptor) *o = NULL;
    uint8_t *into = malloc(all + 1);

    CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
    for (size_t i = 0; into != NULL && i < sizeof rows / sizeof *rows; i++) {
        uint64_t bytes = rows[i][1] - rows[i][0], right = 0;
        memset(into, 0x5a, all + 1);
        CHECK_EQ(sl_pack_decrypt_into(o, rows[i][0], bytes, into, NULL), SL_OK);
        while (right < bytes && into[right] == byte_at(rows[i][0] + right))
            right++;
        CHECK(right == bytes && into[bytes] == 0x5a);
    }
    CHECK(into != NULL);
    free(into);
}

static size_t spent_bytes;

static void spoil(void *who, size_t at, size_t bytes)
{
    const struct sl_pack *p = who;

    CHECK(at + bytes <= SL_SLICE_BYTES);
    for (size_t i = 0; i < p->need; i++)
        memset(p->payload + i * SL_SLICE_BYTES + at, 0xee, bytes);
    spent_bytes += bytes;
}

/* Chunks drift against slices, most in the largest pack. */
static void pack__never_looks_again_at_what_it_called_spent(void)
{
    static const unsigned needs[] = { 1, SL_NEED_MAX };

    for (size_t i = 0; i < sizeof needs / sizeof *needs; i++) {
        const uint64_t all = sl_pack_content_bytes(needs[i]);
        struct sl_pack_header head = head_of(7);
        SL_AUTO_FREE(pack) *p = sealed(needs[i], all);
        SL_AUTO_FREE(pack_decryptor) *o = NULL;
        uint8_t *into = calloc(1, all);
        uint64_t right = 0;
        spent_bytes = 0;
        CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
        CHECK(into != NULL && sl_pack_decrypt_consuming(o, into, spoil, p, NULL) == SL_OK);
        while (into != NULL && right < all && into[right] == byte_at(right))
            right++;
        CHECK_EQ(right, all);
        CHECK(spent_bytes > SL_SLICE_BYTES / 100 * 95);
        free(into);
    }
}

/* What follows the content is zero, and one that is not is refused. */
static void pack__refuses_bytes_after_its_content(void)
{
    struct sl_pack_header head = head_of(7);
    SL_AUTO_FREE(pack) *p = sealed(1, 100000);
    SL_AUTO_FREE(pack_decryptor) *o = NULL;

    CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
    CHECK_EQ(sl_pack_verify_padding(o, 100000, NULL), SL_OK);
    CHECK_EQ(byte_at(99999) != 0, 1);
    CHECK_EQ(sl_pack_verify_padding(o, 99999, NULL), SL_E_BROKEN);
}

/* ---- it is an age file ---- */

static void put(struct sl_buf *b, const void *at, size_t len)
{
    CHECK_EQ(sl_buf_put(b, (struct sl_view){ at, len }, NULL), SL_OK);
}

static struct sl_buf age_file(const struct sl_pack *p)
{
    struct sl_buf file = sl_buf_upto(SIZE_MAX / 2);

    put(&file, part.packs[0].header.at, part.packs[0].header.len);
    put(&file, sl_part_pack_at(&part, 0).nonce, SL_AGE_NONCE_BYTES);
    put(&file, p->payload, p->payload_bytes);
    return file;
}

static void pack__is_an_age_file_in_pieces(void)
{
    SL_AUTO_FREE(pack) *p = sealed(2, 123457);
    SL_AUTO_CLEAR(buf) file = age_file(p), plain = sl_buf_upto(SIZE_MAX / 2);
    struct sl_pack_header head = head_of(7);
    uint8_t want[SL_PACK_HEADER_BYTES];

    CHECK_EQ(sl_age_decrypt(sl_buf_view(&file), &reader, 1, &plain, NULL), SL_OK);
    CHECK_EQ(plain.len, sl_pack_plain_bytes(2));
    sl_pack_header_write(&head, want);
    CHECK(memcmp(plain.at, want, sizeof want) == 0);
    for (uint64_t i = 0; i + SL_PACK_HEADER_BYTES < plain.len; i++) {
        uint8_t is = plain.at[SL_PACK_HEADER_BYTES + i];
        if (is != (i < 123457 ? byte_at(i) : 0)) {
            CHECK_EQ(is, i < 123457 ? byte_at(i) : 0);
            break;
        }
    }
}

static int run_age(const char *key, const char *in, const char *out)
{
    int status = -1;
    pid_t pid = fork();

    if (pid == 0) {
        int quiet = open("/dev/null", O_WRONLY | O_CLOEXEC);
        (void)dup2(quiet, 2);
        execlp("age", "age", "-d", "-i", key, "-o", out, in, (char *)NULL);
        _exit(127);
    }
    if (pid < 0 || waitpid(pid, &status, 0) != pid)
        return -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static void pack__is_opened_by_debians_age(void)
{
    SL_AUTO_FREE(pack) *p = sealed(3, 4567890);
    SL_AUTO_CLEAR(buf) file = age_file(p);
    SL_AUTO_FREE(secret) *text = NULL;
    char dir[FOLDER_TEXT], key[FOLDER_TEXT * 2], in[FOLDER_TEXT * 2], out[FOLDER_TEXT * 2];
    struct stat st = { 0 };

    folder_new(NULL, dir);
    (void)snprintf(key, sizeof key, "%s/key", dir);
    (void)snprintf(in, sizeof in, "%s/in.age", dir);
    (void)snprintf(out, sizeof out, "%s/out", dir);
    CHECK_EQ(sl_age_identity_to_text(reader, &text, NULL), SL_OK);
    CHECK_EQ(folder_write(key, sl_secret_expose(text).at, SL_AGE_IDENTITY_TEXT - 1), 0);
    CHECK_EQ(folder_write(in, file.at, file.len), 0);
    int status = run_age(key, in, out);
    if (status == 127) {
        check_skip("Debian's age is not installed");
    } else {
        CHECK_EQ(status, 0);
        CHECK(stat(out, &st) == 0 && (uint64_t)st.st_size == sl_pack_plain_bytes(3));
    }
    folder_remove(dir);
}

/* ---- keys and nonces ---- */

static void pack__draws_key_and_nonce_for_every_sealing(void)
{
    SL_AUTO_FREE(pack) *a = sealed(1, 1000);
    SL_AUTO_FREE(pack) *b = sealed(1, 1000);
    size_t equal = 0;

    CHECK(!sl_secret_equal(a->key, b->key));
    for (size_t i = 0; i < 4096; i++)
        equal += a->payload[i] == b->payload[i];
    CHECK(equal < 100);
}

/* PART-22: a reader finds each pack's key from the one header, in both versions. */
static void part_keys__give_each_pack_its_own_key(void)
{
    SL_AUTO_FREE(part_keys) *shared = NULL;
    SL_AUTO_FREE(pack) *p = NULL;
    uint8_t seen[3][SL_AGE_PAYLOAD_KEY_BYTES], derived[SL_AGE_PAYLOAD_KEY_BYTES];

    CHECK_EQ(sl_pack_new(1, &p, NULL), SL_OK);
    CHECK_EQ(sl_part_keys_new(&recipient, 255, SL_PART_PACKS_MAX + 1, &shared, NULL), SL_OK);
    for (size_t i = 0; i < 3; i++) {
        const struct sl_pack_header head = head_of(255 + i);
        sl_pack_begin(p, &head);
        CHECK_EQ(sl_part_keys_move_next(shared, p, NULL), SL_OK);
        memcpy(seen[i], sl_secret_expose(p->key).at, sizeof seen[i]);
        CHECK(i == 0 || memcmp(seen[i], seen[i - 1], sizeof seen[i]) != 0);
    }
    sl_part_keys_wipe_unused(shared);
    for (size_t i = 0; i < 3; i++) {
        struct sl_part described = { .pack_count = 3 };
        struct sl_age_key key = { 0 };
        CHECK_EQ(sl_part_keys_describe_packs(shared, &described, NULL), SL_OK);
        const struct sl_part_pack pack = sl_part_pack_at(&described, i);
        CHECK_EQ(pack.number, 255 + i);
        CHECK_EQ(sl_age_header_unwrap_key(pack.header, &reader, 1, &key, NULL), SL_OK);
        sl_age_derive_payload_key(&key, pack.nonce, derived);
        CHECK(memcmp(derived, seen[i], sizeof derived) == 0);
        sl_secret_free(key.bytes);
    }
}

static void part_keys__notice_a_header_that_changed_in_memory(void)
{
    sl_pack_free(sealed(1, 1000));
    ((uint8_t *)(uintptr_t)part.packs[0].header.at)[40] ^= 1;
    CHECK_EQ(sl_part_keys_describe_packs(keys, &part, NULL), SL_E_BROKEN);
}

/* Used again for the next pack, nothing of the last one is left in it. */
static void pack__begun_again_is_another_pack(void)
{
    SL_AUTO_FREE(pack) *p = sealed(1, 500000);
    SL_AUTO_FREE(pack_decryptor) *o = NULL;
    struct sl_pack_header head = head_of(8);
    uint8_t one = byte_at(0);
    uint64_t next = 0;

    sl_pack_begin(p, &head);
    CHECK(p->key == NULL && !p->encrypted);
    sl_pack_append(p, (struct sl_view){ &one, 1 });
    encrypt_in_new_part(p);
    CHECK_EQ(opened(p, &head, &o, NULL), SL_OK);
    CHECK_EQ(sl_pack_decrypt_range(o, 0, 1, compare, &next, NULL), SL_OK);
    CHECK_EQ(sl_pack_verify_padding(o, 1, NULL), SL_OK);
    sl_pack_wipe_key(p);
    CHECK(p->key == NULL);
}

/* ---- damage ---- */

static void pack__refuses_to_be_another_than_its_entry_says(void)
{
    SL_AUTO_FREE(pack) *p = sealed(1, 1000);

    for (unsigned i = 0; i < 5; i++) {
        struct sl_pack_decryptor *o = NULL;
        struct sl_pack_header head = head_of(7);
        struct sl_err err = { 0 };
        switch (i) {
        case 0: head.production[31] ^= 1; break;
        case 1: head.session[0] ^= 1; break;
        case 2: head.locker.bytes[15] ^= 1; break;
        case 3: head.epoch++; break;
        default: head.number++;
        }
        CHECK_EQ(opened(p, &head, &o, &err), SL_E_BROKEN);
        CHECK(o == NULL && strstr(err.text, "its header says that it is pack") != NULL);
    }
}

static sl_rc read_all(struct sl_pack *p)
{
    struct sl_pack_header head = head_of(7);
    SL_AUTO_FREE(pack_decryptor) *o = NULL;
    uint64_t next = 0;

    SL_TRY(opened(p, &head, &o, NULL));
    SL_TRY(sl_pack_decrypt_range(o, 0, 200000, compare, &next, NULL));
    return sl_pack_verify_padding(o, 200000, NULL);
}

static void pack__refuses_any_altered_byte(void)
{
    SL_AUTO_FREE(pack) *p = sealed(1, 200000);

    CHECK_EQ(read_all(p), SL_OK);
    for (uint64_t at = 0; at < p->payload_bytes; at += at < 300 ? 13 : 65551) {
        p->payload[at] ^= (uint8_t)(1 << at % 8);
        CHECK_EQ(read_all(p), SL_E_BROKEN);
        p->payload[at] ^= (uint8_t)(1 << at % 8);
    }
    uint64_t last = p->payload_bytes - 1;
    p->payload[last] ^= 128;
    CHECK_EQ(read_all(p), SL_E_BROKEN);
    p->payload[last] ^= 128;
    sl_secret_fill(p->key)[3] ^= 1;
    CHECK_EQ(read_all(p), SL_E_BROKEN);
    sl_secret_fill(p->key)[3] ^= 1;
    CHECK_EQ(read_all(p), SL_OK);
}

/* Chunks that change places, or come from another pack of the same locker. */
static void pack__refuses_chunks_that_stand_elsewhere(void)
{
    SL_AUTO_FREE(pack) *p = sealed(1, 200000);
    SL_AUTO_FREE(pack) *other = sealed(1, 200000);
    static uint8_t aside[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    uint8_t *one = p->payload + SL_AGE_ENCRYPTED_CHUNK_BYTES,
            *two = one + SL_AGE_ENCRYPTED_CHUNK_BYTES;

    memcpy(aside, one, sizeof aside);
    memcpy(one, two, sizeof aside);
    memcpy(two, aside, sizeof aside);
    CHECK_EQ(read_all(p), SL_E_BROKEN);
    memcpy(two, one, sizeof aside);
    memcpy(one, aside, sizeof aside);
    CHECK_EQ(read_all(p), SL_OK);
    memcpy(one, other->payload + SL_AGE_ENCRYPTED_CHUNK_BYTES, sizeof aside);
    CHECK_EQ(read_all(p), SL_E_BROKEN);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(pack__gives_back_what_was_filled_in_for_every_k),
        CASE(pack__is_read_from_anywhere),
        CASE(pack__is_read_across_its_slices),
        CASE(pack__never_looks_again_at_what_it_called_spent),
        CASE(pack__refuses_bytes_after_its_content),
        CASE(pack__is_an_age_file_in_pieces),
        CASE(pack__is_opened_by_debians_age),
        CASE(pack__draws_key_and_nonce_for_every_sealing),
        CASE(part_keys__give_each_pack_its_own_key),
        CASE(part_keys__notice_a_header_that_changed_in_memory),
        CASE(pack__begun_again_is_another_pack),
        CASE(pack__refuses_to_be_another_than_its_entry_says),
        CASE(pack__refuses_any_altered_byte),
        CASE(pack__refuses_chunks_that_stand_elsewhere),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK || sl_age_identity_new(&reader, NULL) != SL_OK)
        return EXIT_FAILURE;
    sl_age_identity_to_recipient(reader, &recipient);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    sl_part_keys_free(keys);
    sl_age_identity_free(reader);
    return rc;
}
