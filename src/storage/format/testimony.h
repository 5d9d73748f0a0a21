/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A testimony (docs/format/testimony.md): a few `name=value` fields and a text. It is the body of
 * an entry that only its recipient can decrypt. The code in testimony/ defines what each field
 * means.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"

#define SL_TESTIMONY_FIELDS_BYTES_MAX 3072u  /* total bytes of all fields */
#define SL_TESTIMONY_NAME_MAX         32u    /* length of a field's name */
#define SL_TESTIMONY_TEXT_MAX         49152u /* bytes of text */
#define SL_TESTIMONY_BYTES_MAX        53248u /* bytes of salt and body together */
#define SL_TESTIMONY_ID_TEXT          33u    /* 32 hex digits with NUL */

struct sl_testimony {
    struct sl_view fields; /* one field per newline-terminated line; see sl_testimony_get_field() */
    struct sl_view text;
};

/* Appends the testimony, padded according to TELL-2. Returns SL_E_USAGE if its fields or text are
 * not allowed. */
sl_rc sl_testimony_write(const struct sl_testimony *t, struct sl_buf *out, struct sl_err *err);
/* Parses a testimony. The views in *ret point into `in`. Returns SL_E_BROKEN if it is malformed. */
sl_rc sl_testimony_read(struct sl_view in, struct sl_testimony *ret, struct sl_err *err);

/* Derives the id of a testimony's own key, which only the trustees can unlock (TELL-3). The id is
 * bound to the submitting session, so nobody can get another locker unlocked under its name. */
struct sl_id;
void sl_testimony_key_id(const uint8_t session[SL_SIGN_PUBLIC_BYTES], struct sl_id *ret);

/* Returns the value of a field, or an empty view if it is absent. */
struct sl_view sl_testimony_get_field(const struct sl_testimony *t, const char *name);

/* sl_testimony_encode_fields() encodes these fields sorted by name, and omits those with empty
 * values. */
struct sl_testimony_field {
    const char *name;
    struct sl_view value;
};
sl_rc sl_testimony_encode_fields(const struct sl_testimony_field *fields, size_t count,
                                 struct sl_buf *out, struct sl_err *err);
/* Checks that these bytes are allowed in a text. Returns SL_E_USAGE with the line and the character
 * otherwise. */
sl_rc sl_testimony_validate_text(struct sl_view text, struct sl_err *err);
