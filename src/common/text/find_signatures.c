/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds SSH signatures in a saved file, whether on their own, in an email, quoted, or in UTF-16.
 * Characters that email programs insert are removed first (mail_cleanup.c).
 */
#include <string.h>

#include "crypto/ssh_sign.h"
#include "text/text.h"

#define LITERAL_LEN(text) (sizeof(text) - 1)

static const char BEGIN[] = "-----BEGINSSHSIGNATURE-----", END[] = "-----ENDSSHSIGNATURE-----";
/* These are the markers after the mail cleanup has removed the dashes. */
static const char STRIPPED_BEGIN[] = "BEGINSSHSIGNATURE", STRIPPED_END[] = "ENDSSHSIGNATURE";

/* Restores the markers and the "=" padding, which the mail cleanup removed, and parses the
 * result. */
static bool parse_signature_base64(struct sl_view body, struct sl_ssh_signature *ret)
{
    char text[SL_SSH_SIGNATURE_TEXT];
    size_t pad = (4 - body.len % 4) % 4, used = 0;

    if (LITERAL_LEN(BEGIN) + body.len + pad + LITERAL_LEN(END) > sizeof text)
        return false;
    memcpy(text, BEGIN, LITERAL_LEN(BEGIN));
    used += LITERAL_LEN(BEGIN);
    memcpy(text + used, body.at, body.len);
    used += body.len;
    memset(text + used, '=', pad);
    used += pad;
    memcpy(text + used, END, LITERAL_LEN(END));
    used += LITERAL_LEN(END);
    return sl_ssh_signature_parse((struct sl_view){ (const uint8_t *)text, used }, ret);
}

static const uint8_t *find_substring(struct sl_view in, const char *needle, size_t len)
{
    return in.len < len ? NULL : memmem(in.at, in.len, needle, len);
}

/* Advances *rest past the next BEGIN marker, or returns false if there is none. *body is empty if
 * the END marker is missing. */
static bool next_signature_body(struct sl_view *rest, struct sl_view *body)
{
    const uint8_t *from = find_substring(*rest, STRIPPED_BEGIN, LITERAL_LEN(STRIPPED_BEGIN));

    if (from == NULL)
        return false;
    from += LITERAL_LEN(STRIPPED_BEGIN);
    *rest = (struct sl_view){ from, rest->len - (size_t)(from - rest->at) };
    const uint8_t *to = find_substring(*rest, STRIPPED_END, LITERAL_LEN(STRIPPED_END));
    *body = (struct sl_view){ from, to == NULL ? 0 : (size_t)(to - from) };
    return true;
}

sl_rc sl_text_find_signatures(struct sl_view file, struct sl_ssh_signature *ret, size_t capacity,
                              size_t *count, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) stripped = sl_buf_upto(SL_TEXT_OUTPUT_MAX(file.len));
    struct sl_view body;

    *count = 0;
    SL_TRY(sl_text_strip_mail_formatting(file, &stripped, err));
    for (struct sl_view rest = sl_buf_view(&stripped);
         *count < capacity && next_signature_body(&rest, &body);)
        if (body.len > 0 && parse_signature_base64(body, &ret[*count]))
            ++*count;
    return SL_OK;
}
