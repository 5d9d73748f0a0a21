/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signatures that others can verify with `ssh-keygen -Y verify` (OpenSSH, PROTOCOL.sshsig, version
 * 1): Ed25519 over the SHA-512 of a text, always in the namespace "safelight". Each signature has
 * exactly one encoding, the one that ssh-keygen writes.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/sign.h"

#define SL_SSH_NAMESPACE      "safelight"
#define SL_SSH_SIGNATURE_TEXT 302u /* length of an armored signature, including the last newline */
#define SL_SSH_KEY_TEXT       80u  /* length of a key: "ssh-ed25519 AAAA..." */

struct sl_ssh_signature {
    uint8_t key[SL_SIGN_PUBLIC_BYTES]; /* the claimed signer */
    uint8_t bytes[SL_SIGNATURE_BYTES];
};

/* Signs a text of any length. */
void sl_ssh_sign(const struct sl_sign_key *key, struct sl_view text, struct sl_ssh_signature *ret);
/* Returns whether `s` is a valid signature of this text by s->key. */
bool sl_ssh_sign_verify(const struct sl_ssh_signature *s, struct sl_view text);

/* Formats a signature as ssh-keygen writes it to a file, NUL-terminated. */
void sl_ssh_signature_format(const struct sl_ssh_signature *s, char ret[SL_SSH_SIGNATURE_TEXT + 1]);
/* Parses a file that holds exactly one signature. Spaces and line ends are ignored, because email
 * changes them. Returns false for anything else, including a signature of another type or
 * namespace. */
bool sl_ssh_signature_parse(struct sl_view file, struct sl_ssh_signature *ret);

/* Format and parse a public key as it appears in an "allowed signers" file. */
void sl_ssh_public_key_format(const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                              char ret[SL_SSH_KEY_TEXT + 1]);
bool sl_ssh_public_key_parse(struct sl_view text, uint8_t ret[SL_SIGN_PUBLIC_BYTES]);
