/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers for binary layouts: a field writer (the counterpart of struct sl_cur), the magic and
 * version that begin every stored structure (docs/format/README.md), and common decoding checks.
 * Other modules use them for their own formats too.
 */
#pragma once

#include "base/bytes.h"

/* ---- writing ---- */

/* Writes little-endian fields in sequence. After the first failure it writes nothing more;
 * sl_writer_finish() then returns the error and removes everything that this writer appended. */
struct sl_writer {
    struct sl_buf *out;
    struct sl_err *err;
    size_t begin;
    sl_rc rc;
};

struct sl_writer sl_writer_to(struct sl_buf *out, struct sl_err *err);
void sl_writer_bytes(struct sl_writer *writer, const void *at, size_t len);
void sl_writer_view(struct sl_writer *writer, struct sl_view in);
/* with a two-byte length prefix */
void sl_writer_with_length(struct sl_writer *writer, struct sl_view in);
void sl_writer_zeros(struct sl_writer *writer, size_t len); /* 64 at most */
void sl_writer_u8(struct sl_writer *writer, uint8_t value);
void sl_writer_u16(struct sl_writer *writer, uint16_t value);
void sl_writer_u32(struct sl_writer *writer, uint32_t value);
void sl_writer_u64(struct sl_writer *writer, uint64_t value);
sl_rc sl_writer_finish(struct sl_writer *writer);

/* Returns a buffer over exactly `len` bytes of the caller's memory. It neither grows nor frees that
 * memory, and must never be cleared. */
struct sl_buf sl_buf_fixed(uint8_t *at, size_t len);

/* ---- 8 bytes of magic, followed by a u32 version ---- */

#define SL_MAGIC_BYTES    8u
#define SL_FORMAT_VERSION 1u

void sl_writer_magic(struct sl_writer *writer, const char *magic);
void sl_writer_versioned_magic(struct sl_writer *writer, const char *magic, uint32_t version);
/* Reads and checks the magic and version. Call it first, so that an unknown version is reported
 * before any wrong length. `what` is the translated name of the structure, for messages ("pack
 * header"). */
sl_rc sl_field_read_magic(struct sl_cur *c, const char *magic, const char *what,
                          struct sl_err *err);

/* Does the same for a structure with versions 1 to `newest`, and stores the version found in
 * *version. */
sl_rc sl_field_read_magic_upto(struct sl_cur *c, const char *magic, uint32_t newest,
                               const char *what, uint32_t *version, struct sl_err *err);

/* Consumes `len` reserved bytes. Returns SL_E_BROKEN unless they are all zero. */
sl_rc sl_field_read_zeros(struct sl_cur *c, size_t len, const char *what, struct sl_err *err);

/* Returns SL_E_BROKEN unless every read succeeded and no input is left. */
sl_rc sl_cur_end(const struct sl_cur *c, const char *what, struct sl_err *err);

/* ---- helpers ---- */

bool sl_view_is_all_zero(struct sl_view in);

/* Reads a text of `len` bytes into ret[max + 1] and terminates it with NUL. The text must be `min`
 * to `max` bytes of UTF-8 without NUL. */
sl_rc sl_field_read_text(struct sl_cur *c, size_t len, size_t min, size_t max, char *ret,
                         const char *what, struct sl_err *err);

/* Cipher suite identifier, stored next to each signing key. */
#define SL_SUITE_ED25519 1u
