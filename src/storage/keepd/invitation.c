/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and writes the daemon's invitation files. An invitation is these lines of text, in this
 * order. It holds the hashes of its tokens, never the tokens.
 *
 *   safelight keep invitation 1
 *   name NAME
 *   quota BYTES
 *   write HEX
 *   read HEX
 *   audit HEX
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keepd/internal.h"

static const char *const FIELDS[] = { "name", "quota", "write", "read", "audit" };
#define FIRST_LINE "safelight keep invitation 1\n"
enum { FIELD_NAME, FIELD_QUOTA, FIELD_FIRST_HASH };

/* Consumes a line "field value\n", and sets *ret to the value. */
static bool read_field_line(struct sl_cur *c, const char *field, struct sl_view *ret)
{
    size_t len = strlen(field);
    const uint8_t *end = c->left > 0 ? memchr(c->at, '\n', c->left) : NULL;

    if (end == NULL)
        return false;
    struct sl_view line = sl_cur_take(c, (size_t)(end - c->at) + 1);
    if (line.len < len + 2 || memcmp(line.at, field, len) != 0 || line.at[len] != ' ')
        return false;
    *ret = (struct sl_view){ line.at + len + 1, line.len - len - 2 };
    return true;
}

static bool parse_decimal(struct sl_view text, uint64_t *ret)
{
    uint64_t value = 0;

    if (text.len == 0 || (text.len > 1 && text.at[0] == '0'))
        return false;
    for (size_t i = 0; i < text.len; i++) {
        if (text.at[i] < '0' || text.at[i] > '9' ||
            __builtin_mul_overflow(value, UINT64_C(10), &value) ||
            __builtin_add_overflow(value, (uint64_t)(text.at[i] - '0'), &value))
            return false;
    }
    *ret = value;
    return true;
}

static bool read_fields(struct sl_cur *c, struct keepd_invitation *invitation)
{
    struct sl_view value = { 0 };

    if (!read_field_line(c, FIELDS[FIELD_NAME], &value) ||
        sl_alias_check(value, _("invitation"), NULL) != SL_OK)
        return false;
    memcpy(invitation->name, value.at, value.len);
    if (!read_field_line(c, FIELDS[FIELD_QUOTA], &value) ||
        !parse_decimal(value, &invitation->quota))
        return false;
    for (size_t role = 0; role < KEEPD_STORED_ROLES; role++) {
        if (!read_field_line(c, FIELDS[FIELD_FIRST_HASH + role], &value) ||
            !sl_keep_token_read(value, invitation->hash[role]))
            return false;
    }
    return sl_cur_done(c);
}

sl_rc sl_keepd_invitation_parse(struct sl_view text, struct keepd_invitation *ret,
                                struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(text);
    struct keepd_invitation invitation = { 0 };
    struct sl_view first = sl_cur_take(&c, strlen(FIRST_LINE));

    if (first.len == 0 || memcmp(first.at, FIRST_LINE, first.len) != 0 ||
        !read_fields(&c, &invitation))
        return sl_fail(err, SL_E_BROKEN, _("an invitation file of this keeper server is damaged"));
    *ret = invitation;
    return SL_OK;
}

sl_rc sl_keepd_invitation_format(const struct keepd_invitation *invitation, struct sl_buf *out,
                                 struct sl_err *err)
{
    char text[KEEPD_TEXT_MAX], hash[KEEPD_STORED_ROLES][SL_KEEP_TOKEN_TEXT] = { 0 };

    for (size_t role = 0; role < KEEPD_STORED_ROLES; role++)
        sl_hex_encode((struct sl_view){ invitation->hash[role], SL_SHA256_BYTES }, hash[role]);
    int len = snprintf(text, sizeof text,
                       FIRST_LINE "name %s\nquota %" PRIu64 "\nwrite %s\nread %s\naudit %s\n",
                       invitation->name, invitation->quota, hash[KEEPD_WRITE], hash[KEEPD_READ],
                       hash[KEEPD_AUDIT]);
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, (size_t)(len > 0 ? len : 0) },
                      err);
}
