/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encrypts the four kinds of file that only the state key protects: the states of offloads, the
 * progress of proxy clips, packing lists, and the files in `parcels/`. Each write gets a new key.
 *
 * Each file has 32 "unique bytes", its content under ChaCha20-Poly1305 with a zero nonce, and the
 * tag. The key is HKDF-SHA-256 of the state key. The unique bytes are random.
 *
 *   file           what precedes the unique bytes, the salt, and the info
 *   `.state`       "SLSTATE1" precedes them. The salt is the card's identity. The info is
 *                  "safelight/1 state", a zero byte and the unique bytes.
 *   `.grown`       "SLGROWN1" precedes them. The salt is the card's identity. The info is
 *                  "safelight/1 grown", a zero byte and the unique bytes.
 *   in `packing/`  Nothing precedes them. The salt is the unique bytes, and 16 bytes for the file
 *                  (packing_list.h). The info is "safelight/1 packing list".
 *   in `parcels/`  Nothing precedes them. The salt is the unique bytes. The info is the file's own
 *                  label (parcel_files.h).
 */
#pragma once

#include "crypto/aead.h"
#include "crypto/secret.h"
#include "format/object_name.h"

#define SL_STATE_CIPHER_UNIQUE_BYTES   32u
#define SL_STATE_CIPHER_ROLL_TAG_BYTES 8u

struct sl_state_cipher {
    const struct sl_secret *state_key;
    const char *label; /* keeps one kind of file from passing for another */
    /* The remaining members are optional. */
    const uint8_t *card_identity; /* a SHA-256 that only the card gives */
    const struct sl_id *file_id;  /* binds a file without `card_identity` to its name */
    const uint8_t *roll_tag;      /* takes the place of the last random bytes */
    struct sl_view associated;
};

/* Generates `unique`, from which it derives the key. The file must hold `unique`, `out` and `tag`.
 * `out` may be the same as `plain`. */
sl_rc sl_state_cipher_encrypt(const struct sl_state_cipher *cipher, struct sl_view plain,
                              uint8_t unique[SL_STATE_CIPHER_UNIQUE_BYTES], uint8_t *out,
                              uint8_t tag[SL_AEAD_TAG_BYTES], struct sl_err *err);

/* `stored` is the unique bytes, the ciphertext and the tag, one after another. `out` may be where
 * the ciphertext is. If `stored` is too short or not authentic, *ret is false. */
sl_rc sl_state_cipher_decrypt(const struct sl_state_cipher *cipher, struct sl_view stored,
                              uint8_t *out, bool *ret, struct sl_err *err);
/* The same in place. *ret is the plaintext; its `at` is NULL if `stored` is not authentic. */
sl_rc sl_state_cipher_decrypt_in_place(const struct sl_state_cipher *cipher, uint8_t *stored,
                                       size_t len, struct sl_view *ret, struct sl_err *err);
