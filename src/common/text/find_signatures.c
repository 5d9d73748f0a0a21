/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds SSH signatures in a saved file, whether on their own, in an email, quoted, or in UTF-16.
 * Characters that email programs insert are removed first (mail_cleanup.c).
 */
#include <string.h>

#include "crypto/ssh_sign.h"
#include "text/text.h"

#define CHARS(text) (sizeof(text) - 1)

static const char BEGIN[] = "-----BEGINSSHSIGNATURE-----", END[] = "-----ENDSSHSIGNATURE-----";
static const char FIRST[] = "BEGINSSHSIGNATURE", LAST[] = "ENDSSHSIGNATURE"; /* without dashes */

/* Base 64 as it was before its "=" went the way of all that mail adds. */
static bool read_body(struct sl_view body, struct sl_ssh_signature *ret)
{
    char text[SL_SSH_SIGNATURE_TEXT];
    size_t pad = (4 - body.len % 4) % 4, used = 0;

    if (CHARS(BEGIN) + body.len + pad + CHARS(END) > sizeof text)
        return false;
    memcpy(text, BEGIN, CHARS(BEGIN));
    used += CHARS(BEGIN);
    memcpy(text + used, body.at, body.len);
    used += body.len;
    memset(text + used, '=', pad);
    used += pad;
    memcpy(text + used, END, CHARS(END));
    used += CHARS(END);
    return sl_ssh_signature_read((struct sl_view){ (const uint8_t *)text, used }, ret);
}

static const uint8_t *find(struct sl_view in, const char *what, size_t len)
{
    return in.len < len ? NULL : memmem(in.at, in.len, what, len);
}

/* Take the next one off *rest, whole or not. False: none begins there. */
static bool next(struct sl_view *rest, struct sl_view *body)
{
    const uint8_t *from = find(*rest, FIRST, CHARS(FIRST));

    if (from == NULL)
        return false;
    from += CHARS(FIRST);
    *rest = (struct sl_view){ from, rest->len - (size_t)(from - rest->at) };
    const uint8_t *to = find(*rest, LAST, CHARS(LAST));
    *body = (struct sl_view){ from, to == NULL ? 0 : (size_t)(to - from) };
    return true;
}

sl_rc sl_text_signatures(struct sl_view file, struct sl_ssh_signature *ret, size_t room,
                         size_t *count, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bare = sl_buf_upto(SL_TEXT_ROOM(file.len));
    struct sl_view body;

    *count = 0;
    SL_TRY(sl_text_letter(file, &bare, err));
    for (struct sl_view rest = sl_buf_view(&bare); *count < room && next(&rest, &body);)
        if (body.len > 0 && read_body(body, &ret[*count]))
            ++*count;
    return SL_OK;
}
