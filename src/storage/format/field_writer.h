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
 * sl_pen_done() then returns the error and removes everything that this writer appended. */
struct sl_pen {
    struct sl_buf *out;
    struct sl_err *err;
    size_t begin;
    sl_rc rc;
};

struct sl_pen sl_pen_to(struct sl_buf *out, struct sl_err *err);
void sl_pen_bytes(struct sl_pen *p, const void *at, size_t len);
void sl_pen_view(struct sl_pen *p, struct sl_view in);
void sl_pen_carried(struct sl_pen *p, struct sl_view in); /* with a two-byte length prefix */
void sl_pen_zeros(struct sl_pen *p, size_t len);          /* 64 at most */
void sl_pen_u8(struct sl_pen *p, uint8_t value);
void sl_pen_u16(struct sl_pen *p, uint16_t value);
void sl_pen_u32(struct sl_pen *p, uint32_t value);
void sl_pen_u64(struct sl_pen *p, uint64_t value);
sl_rc sl_pen_done(struct sl_pen *p);

/* Returns a buffer over exactly `len` bytes of the caller's memory. It neither grows nor frees that
 * memory, and must never be cleared. */
struct sl_buf sl_buf_fixed(uint8_t *at, size_t len);

/* ---- the stamp: 8 bytes of magic, u32 version ---- */

#define SL_MAGIC_BYTES    8u
#define SL_FORMAT_VERSION 1u

void sl_pen_stamp(struct sl_pen *p, const char *magic);
void sl_pen_stamp_of(struct sl_pen *p, const char *magic, uint32_t version);
/* Reads and checks the magic and version. Call it first, so that an unknown version is reported
 * before any wrong length. `what` is the translated name of the structure, for messages ("pack
 * header"). */
sl_rc sl_stamp_read(struct sl_cur *c, const char *magic, const char *what, struct sl_err *err);

/* Does the same for a structure with versions 1 to `newest`, and stores the version found in
 * *version. */
sl_rc sl_stamp_read_upto(struct sl_cur *c, const char *magic, uint32_t newest, const char *what,
                         uint32_t *version, struct sl_err *err);

/* Consumes `len` reserved bytes. Returns SL_E_BROKEN unless they are all zero. */
sl_rc sl_zeros_read(struct sl_cur *c, size_t len, const char *what, struct sl_err *err);

/* Returns SL_E_BROKEN unless every read succeeded and no input is left. */
sl_rc sl_cur_end(const struct sl_cur *c, const char *what, struct sl_err *err);

/* ---- helpers ---- */

bool sl_all_zero(struct sl_view in);

/* Reads a text of `len` bytes into ret[max + 1] and terminates it with NUL. The text must be
 * `least` to `max` bytes of UTF-8 without NUL. */
sl_rc sl_text_read(struct sl_cur *c, size_t len, size_t least, size_t max, char *ret,
                   const char *what, struct sl_err *err);

/* Cipher suite identifier, stored next to each signing key. */
#define SL_SUITE_ED25519 1u
