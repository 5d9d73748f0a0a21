/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the progress of a card's proxy clips in one file beside the states: "SLGROWN1", 32 random
 * bytes, and the ciphertext with its tag. The name and the key are derived from the state key,
 * salted with the card's identity.
 */
#include "home/proxy_state.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "durable/store.h"
#include "home/state_cipher.h"
#include "home/state_internal.h"

#define MAGIC        "SLGROWN1"
#define MAGIC_BYTES  8u
#define HEADER_BYTES (MAGIC_BYTES + SL_STATE_CIPHER_UNIQUE_BYTES)
#define NAME_BYTES   ((size_t)16)
#define NAME_SIZE    (2 * NAME_BYTES + sizeof ".grown")

/* the location and key of one card's state file */
struct state_file {
    struct sl_filestore *store;
    struct sl_state_cipher cipher;
    char name[NAME_SIZE], retired_name[NAME_SIZE];
};

static void state_file_clear(struct state_file *state)
{
    sl_filestore_free(state->store);
}

static sl_rc locate_state_file(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                               const struct sl_id *locker, const char *roll, struct state_file *ret,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(256);
    uint8_t name[NAME_BYTES];
    int dir = -1;

    *ret = (struct state_file){ .cipher = { .state_key = v->state_key.bytes,
                                            .label = "safelight/1 grown",
                                            .card_identity = card } };
    SL_TRY(sl_buf_put(&info, sl_view_of("safelight/1 grown name"), err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ locker->bytes, sizeof locker->bytes }, err));
    SL_TRY(sl_buf_put(&info, sl_view_of(roll), err));
    sl_hkdf_sha256(sl_secret_expose(v->state_key.bytes), (struct sl_view){ card, SL_SHA256_BYTES },
                   sl_buf_view(&info), name, sizeof name);
    sl_hex_encode((struct sl_view){ name, sizeof name }, ret->name);
    memcpy(ret->retired_name, ret->name, 2 * NAME_BYTES);
    memcpy(ret->retired_name + 2 * NAME_BYTES, STATE_RETIRED_SUFFIX, sizeof STATE_RETIRED_SUFFIX);
    memcpy(ret->name + 2 * NAME_BYTES, ".grown", sizeof ".grown");
    SL_TRY(sl_home_open_or_create_subfolder(h, v, "state", &dir, err));
    sl_rc rc = sl_filestore_new(sl_home_os(h), dir, &ret->store, err);
    if (rc != SL_OK)
        (void)sl_home_os(h)->close(sl_home_os(h)->self, dir);
    return rc;
}

static sl_rc rename_if_exists(const struct sl_os *os, const struct state_file *state,
                              const char *from, const char *to, struct sl_err *err)
{
    int dir = sl_filestore_dir_fd(state->store);

    return os->renameat(os->self, dir, from, dir, to, true) == 0 || errno == ENOENT
               ? SL_OK
               : sl_fail_errno(err, _("cannot write to the key folder"));
}

/* ---- deleting the states of cards that never came back ---- */

struct expiry_scan {
    const struct sl_os *os;
    struct sl_filestore *store;
    int64_t cutoff_s;
};

static sl_rc delete_proxy_state_if_expired(void *ctx, const struct sl_os_entry *entry,
                                           struct sl_err *)
{
    const struct expiry_scan *scan = ctx;
    const char *dot = strrchr(entry->name, '.');
    struct stat st;

    if (dot != NULL && strcmp(dot, ".grown") == 0 &&
        scan->os->fstatat(scan->os->self, sl_filestore_dir_fd(scan->store), entry->name, &st) ==
            0 &&
        st.st_mtim.tv_sec < scan->cutoff_s)
        (void)sl_filestore_remove_without_sync(scan->store, entry->name, NULL);
    return SL_OK;
}

static void delete_expired_proxy_states(const struct sl_os *os, struct sl_filestore *store)
{
    struct timespec now = { 0 };

    if (os->clock(os->self, &now) != 0)
        return;
    struct expiry_scan scan = { os, store,
                                now.tv_sec - SL_PROXY_STATE_EXPIRY_DAYS * INT64_C(86400) };
    (void)sl_filestore_list(store, "", delete_proxy_state_if_expired, &scan, NULL);
}

sl_rc sl_proxy_state_save(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                          const char *roll, struct sl_view plain, struct sl_err *err)
{
    __attribute__((cleanup(state_file_clear))) struct state_file state = { 0 };
    SL_AUTO_CLEAR(buf) file =
        sl_buf_upto(HEADER_BYTES + SL_PROXY_STATE_BYTES_MAX + SL_AEAD_TAG_BYTES);
    uint8_t header[HEADER_BYTES] = MAGIC, tag[SL_AEAD_TAG_BYTES];

    SL_TRY(locate_state_file(h, v, card, locker, roll, &state, err));
    SL_TRY(sl_buf_put(&file, (struct sl_view){ header, sizeof header }, err));
    SL_TRY(sl_buf_put(&file, plain, err));
    SL_TRY(sl_state_cipher_encrypt(&state.cipher, plain, file.at + MAGIC_BYTES,
                                   file.at + sizeof header, tag, err));
    SL_TRY(sl_buf_put(&file, (struct sl_view){ tag, sizeof tag }, err));
    const struct sl_view content = sl_buf_view(&file);
    delete_expired_proxy_states(sl_home_os(h), state.store);
    return sl_filestore_replace(state.store, state.name, &content, 1, err);
}

sl_rc sl_proxy_state_load(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                          const char *roll, struct sl_buf *ret, struct sl_err *err)
{
    __attribute__((cleanup(state_file_clear))) struct state_file state = { 0 };
    SL_AUTO_CLEAR(buf) file =
        sl_buf_upto(HEADER_BYTES + SL_PROXY_STATE_BYTES_MAX + SL_AEAD_TAG_BYTES);
    struct sl_view plain;

    SL_TRY(locate_state_file(h, v, card, locker, roll, &state, err));
    uint64_t bytes = 0;
    if (sl_filestore_file_size(state.store, state.name, &bytes, NULL) == SL_E_MISSING)
        SL_TRY(rename_if_exists(sl_home_os(h), &state, state.retired_name, state.name, err));
    SL_TRY(sl_filestore_read(state.store, state.name, &file, err));
    if (file.len < HEADER_BYTES + SL_AEAD_TAG_BYTES || memcmp(file.at, MAGIC, MAGIC_BYTES) != 0)
        return SL_E_MISSING;
    SL_TRY(sl_state_cipher_decrypt_in_place(&state.cipher, file.at + MAGIC_BYTES,
                                            file.len - MAGIC_BYTES, &plain, err));
    return plain.at != NULL ? sl_buf_put(ret, plain, err) : SL_E_MISSING;
}

sl_rc sl_proxy_state_retire(struct sl_home *h, const struct sl_vault *v,
                            const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                            const char *roll, struct sl_err *err)
{
    __attribute__((cleanup(state_file_clear))) struct state_file state = { 0 };

    SL_TRY(locate_state_file(h, v, card, locker, roll, &state, err));
    return rename_if_exists(sl_home_os(h), &state, state.name, state.retired_name, err);
}

sl_rc sl_proxy_state_delete(struct sl_home *h, const struct sl_vault *v,
                            const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                            const char *roll, struct sl_err *err)
{
    __attribute__((cleanup(state_file_clear))) struct state_file state = { 0 };

    SL_TRY(locate_state_file(h, v, card, locker, roll, &state, err));
    sl_rc rc = sl_filestore_remove(state.store, state.name, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}
