/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the progress of a card's proxy clips in one file beside the states: "SLGROWN1", 32 random
 * bytes, and the ciphertext with its tag. The name and the key are derived from the state key,
 * salted with the card's identity. The key also depends on the random bytes, so it encrypts only
 * one message.
 */
#include "home/proxy_state.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/aead.h"
#include "durable/store.h"
#include "home/state_internal.h"

#define MAGIC       "SLGROWN1"
#define MAGIC_BYTES 8u
#define FRESH_BYTES 32u
#define FRONT_BYTES (MAGIC_BYTES + FRESH_BYTES)
#define NAME_BYTES  ((size_t)16)
#define NAME_ROOM   (2 * NAME_BYTES + sizeof ".grown")

static const uint8_t NONCE[SL_AEAD_NONCE_BYTES]; /* zero: the key is drawn for one message */

struct place { /* of one card's file */
    struct sl_shelf *shelf;
    const struct sl_secret *key;
    const uint8_t *card;
    char name[NAME_ROOM], retired[NAME_ROOM];
};

static void place_clear(struct place *p)
{
    sl_shelf_free(p->shelf);
}

static void draw(const struct place *p, struct sl_view info, uint8_t *ret, size_t count)
{
    sl_hkdf_sha256(sl_secret_expose(p->key), (struct sl_view){ p->card, SL_SHA256_BYTES }, info,
                   ret, count);
}

static sl_rc find_place(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                        const struct sl_id *locker, const char *roll, struct place *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(256);
    uint8_t name[NAME_BYTES];
    int dir = -1;

    *ret = (struct place){ .key = v->state.bytes, .card = card };
    SL_TRY(sl_buf_put(&info, sl_view_of("safelight/1 grown name"), err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ locker->bytes, sizeof locker->bytes }, err));
    SL_TRY(sl_buf_put(&info, sl_view_of(roll), err));
    draw(ret, sl_buf_view(&info), name, sizeof name);
    sl_hex_write((struct sl_view){ name, sizeof name }, ret->name);
    memcpy(ret->retired, ret->name, 2 * NAME_BYTES);
    memcpy(ret->retired + 2 * NAME_BYTES, STATE_RETIRED, sizeof STATE_RETIRED);
    memcpy(ret->name + 2 * NAME_BYTES, ".grown", sizeof ".grown");
    SL_TRY(sl_home_folder(h, v, "state", &dir, err));
    sl_rc rc = sl_shelf_new(sl_home_os(h), dir, &ret->shelf, err);
    if (rc != SL_OK)
        (void)sl_home_os(h)->close(sl_home_os(h)->self, dir);
    return rc;
}

static sl_rc keyed(const struct place *p, const uint8_t fresh[FRESH_BYTES], struct sl_aead **ret,
                   struct sl_err *err)
{
    uint8_t info[18 + FRESH_BYTES] = "safelight/1 grown", key[SL_AEAD_KEY_BYTES];

    SL_TRY(sl_aead_new(ret, err));
    memcpy(info + 18, fresh, FRESH_BYTES);
    draw(p, (struct sl_view){ info, sizeof info }, key, sizeof key);
    sl_aead_key(*ret, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}

/* SL_OK as well where there is no such file. */
static sl_rc rename_file(const struct sl_os *os, const struct place *p, const char *from,
                         const char *to, struct sl_err *err)
{
    int dir = sl_shelf_dir(p->shelf);

    return os->renameat(os->self, dir, from, dir, to, true) == 0 || errno == ENOENT
               ? SL_OK
               : sl_fail_errno(err, _("cannot write to the key folder"));
}

/* ---- what nobody came back for ---- */

struct aging {
    const struct sl_os *os;
    struct sl_shelf *shelf;
    int64_t before_s;
};

static sl_rc drop_old(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct aging *a = who;
    const char *dot = strrchr(entry->name, '.');
    struct stat st;

    (void)err;
    if (dot != NULL && strcmp(dot, ".grown") == 0 &&
        a->os->fstatat(a->os->self, sl_shelf_dir(a->shelf), entry->name, &st) == 0 &&
        st.st_mtim.tv_sec < a->before_s)
        (void)sl_shelf_drop(a->shelf, entry->name, NULL);
    return SL_OK;
}

static void tidy(const struct sl_os *os, struct sl_shelf *shelf)
{
    struct timespec now = { 0 };

    if (os->clock(os->self, &now) != 0)
        return;
    struct aging a = { os, shelf, now.tv_sec - SL_GROWN_DAYS * INT64_C(86400) };
    (void)sl_shelf_list(shelf, "", drop_old, &a, NULL);
}

sl_rc sl_grown_put(struct sl_home *h, const struct sl_vault *v, const uint8_t card[SL_SHA256_BYTES],
                   const struct sl_id *locker, const char *roll, struct sl_view plain,
                   struct sl_err *err)
{
    __attribute__((cleanup(place_clear))) struct place p = { 0 };
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FRONT_BYTES + SL_GROWN_BYTES_MAX + SL_AEAD_TAG_BYTES);
    SL_AUTO_FREE(aead) *seal = NULL;
    uint8_t front[FRONT_BYTES] = MAGIC, tag[SL_AEAD_TAG_BYTES];

    SL_TRY(find_place(h, v, card, locker, roll, &p, err));
    sl_random(front + MAGIC_BYTES, FRESH_BYTES);
    SL_TRY(keyed(&p, front + MAGIC_BYTES, &seal, err));
    SL_TRY(sl_buf_put(&file, (struct sl_view){ front, sizeof front }, err));
    SL_TRY(sl_buf_put(&file, plain, err));
    sl_aead_seal(seal, NONCE, (struct sl_view){ 0 }, file.at + sizeof front, plain.len,
                 file.at + sizeof front, tag);
    SL_TRY(sl_buf_put(&file, (struct sl_view){ tag, sizeof tag }, err));
    const struct sl_view whole = sl_buf_view(&file);
    tidy(sl_home_os(h), p.shelf);
    return sl_shelf_replace(p.shelf, p.name, &whole, 1, err);
}

sl_rc sl_grown_get(struct sl_home *h, const struct sl_vault *v, const uint8_t card[SL_SHA256_BYTES],
                   const struct sl_id *locker, const char *roll, struct sl_buf *ret,
                   struct sl_err *err)
{
    __attribute__((cleanup(place_clear))) struct place p = { 0 };
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FRONT_BYTES + SL_GROWN_BYTES_MAX + SL_AEAD_TAG_BYTES);
    SL_AUTO_FREE(aead) *open = NULL;

    SL_TRY(find_place(h, v, card, locker, roll, &p, err));
    uint64_t bytes = 0;
    if (sl_shelf_bytes(p.shelf, p.name, &bytes, NULL) == SL_E_MISSING)
        SL_TRY(rename_file(sl_home_os(h), &p, p.retired, p.name, err));
    SL_TRY(sl_shelf_read(p.shelf, p.name, &file, err));
    if (file.len < FRONT_BYTES + SL_AEAD_TAG_BYTES || memcmp(file.at, MAGIC, MAGIC_BYTES) != 0)
        return SL_E_MISSING;
    size_t len = file.len - FRONT_BYTES - SL_AEAD_TAG_BYTES;
    uint8_t *sealed = file.at + FRONT_BYTES;
    SL_TRY(keyed(&p, file.at + MAGIC_BYTES, &open, err));
    if (!sl_aead_open(open, NONCE, (struct sl_view){ 0 }, sealed, len, sealed + len, sealed))
        return SL_E_MISSING;
    return sl_buf_put(ret, (struct sl_view){ sealed, len }, err);
}

sl_rc sl_grown_retire(struct sl_home *h, const struct sl_vault *v,
                      const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                      const char *roll, struct sl_err *err)
{
    __attribute__((cleanup(place_clear))) struct place p = { 0 };

    SL_TRY(find_place(h, v, card, locker, roll, &p, err));
    return rename_file(sl_home_os(h), &p, p.name, p.retired, err);
}

sl_rc sl_grown_drop(struct sl_home *h, const struct sl_vault *v,
                    const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                    const char *roll, struct sl_err *err)
{
    __attribute__((cleanup(place_clear))) struct place p = { 0 };

    SL_TRY(find_place(h, v, card, locker, roll, &p, err));
    sl_rc rc = sl_shelf_remove(p.shelf, p.name, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}
