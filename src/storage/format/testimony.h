/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A testimony (docs/format/testimony.md): a few `name=value` fields ("words") and a text. It is the
 * body of an entry that only its recipient can decrypt. The code in testimony/ defines what each
 * field means.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"

#define SL_TELLING_WORDS_MAX 3072u  /* total bytes of all fields */
#define SL_TELLING_NAME_MAX  32u    /* length of a field's name */
#define SL_TELLING_TEXT_MAX  49152u /* bytes of text */
#define SL_TELLING_BYTES_MAX 53248u /* bytes of salt and body together */
#define SL_TELLING_ID_TEXT   33u    /* 32 hex digits with NUL */

struct sl_telling {
    struct sl_view words; /* one field per newline-terminated line; see sl_telling_word() */
    struct sl_view text;
};

/* Appends the testimony, padded according to TELL-2. Returns SL_E_USAGE if its fields or text are
 * not allowed. */
sl_rc sl_telling_write(const struct sl_telling *t, struct sl_buf *out, struct sl_err *err);
/* Parses a testimony. The views in *ret point into `in`. Returns SL_E_BROKEN if it is malformed. */
sl_rc sl_telling_read(struct sl_view in, struct sl_telling *ret, struct sl_err *err);

/* Derives the id of a testimony's own key, which only the trustees can unlock (TELL-3). The id is
 * bound to the submitting session, so nobody can get another locker unlocked under its name. */
struct sl_id;
void sl_telling_key_id(const uint8_t session[SL_SIGN_PUBLIC_BYTES], struct sl_id *ret);

/* Returns the value of a field, or an empty view if it is absent. */
struct sl_view sl_telling_word(const struct sl_telling *t, const char *name);

/* sl_telling_words() encodes these fields sorted by name, and omits those with empty values. */
struct sl_telling_word {
    const char *name;
    struct sl_view value;
};
sl_rc sl_telling_words(const struct sl_telling_word *words, size_t count, struct sl_buf *out,
                       struct sl_err *err);
/* Checks that these bytes are allowed in a text. Returns SL_E_USAGE with the line and the character
 * otherwise. */
sl_rc sl_telling_judge_text(struct sl_view text, struct sl_err *err);
