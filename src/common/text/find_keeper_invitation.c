/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the invitation of a `safelight keep` server in a file or a saved mail. It is one long line,
 * which mail programs wrap and quote, so it is rebuilt from its fields of fixed length.
 */
#include <ctype.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "text/mail_escapes.h"
#include "text/text.h"

#define SCHEME      "keep://"
#define HEX_DIGITS  64u
#define ADDRESS_MAX 700u

struct invitation_search {
    struct sl_secret *line;
    bool damaged;
};

static size_t drop_mail_formatting(struct sl_view in, uint32_t *ret)
{
    const uint8_t c = in.at[0];

    *ret = c <= ' ' || c >= 0x7f || c == '>' || c == '|' ? TEXT_NO_BYTE : c;
    return 1;
}

static bool copy_named_access_token(struct sl_view *rest, const char *prefix, struct sl_buf *line)
{
    const struct sl_view token = { rest->at, strlen(prefix) + HEX_DIGITS };

    if (!sl_field_has_prefix(*rest, prefix) || rest->len < token.len)
        return false;
    for (size_t i = strlen(prefix); i < token.len; i++)
        if (!isxdigit(token.at[i]))
            return false;
    *rest = text_view_from(*rest, token.len);
    return sl_buf_put(line, sl_view_of(" "), NULL) == SL_OK &&
           sl_buf_put(line, token, NULL) == SL_OK;
}

/* `rest` begins with "keep://". An address that no access tokens follow is not an invitation, and
 * is ignored. */
static sl_rc rebuild_invitation_line(struct invitation_search *search, struct sl_view rest,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(ADDRESS_MAX + 5 * HEX_DIGITS);
    const size_t search_len = rest.len < ADDRESS_MAX ? rest.len : ADDRESS_MAX;
    const uint8_t *tokens = memmem(rest.at, search_len, "write=", strlen("write="));

    if (tokens == NULL)
        return SL_OK;
    const struct sl_view address = { rest.at, (size_t)(tokens - rest.at) };
    if (memmem(address.at + 1, address.len - 1, SCHEME, strlen(SCHEME)) != NULL)
        return SL_OK;
    SL_TRY(sl_buf_put(&line, address, err));
    rest = text_view_from(rest, address.len);
    /* A word processor may put RTF markup into the address, which has no checksum. */
    if (memchr(address.at, '\\', address.len) != NULL ||
        memchr(address.at, '}', address.len) != NULL ||
        !copy_named_access_token(&rest, "write=", &line) ||
        !copy_named_access_token(&rest, "read=", &line) ||
        !copy_named_access_token(&rest, "audit=", &line) ||
        (sl_field_has_prefix(rest, "entry=") && !copy_named_access_token(&rest, "entry=", &line))) {
        search->damaged = true;
        return SL_OK;
    }
    if (search->line == NULL)
        return sl_secret_copy(sl_buf_view(&line), &search->line, err);
    const struct sl_view first = sl_secret_expose(search->line);
    if (first.len == line.len && sl_constant_time_equal(first.at, line.at, line.len))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("file-has-several"),
        _("the file has several keepers' invitations: save each in a file of its own"));
}

static bool contains_scheme(struct sl_view part)
{
    size_t matched = 0;

    for (size_t at = 0; at < part.len && matched < strlen(SCHEME); at++) {
        uint32_t c = 0;
        (void)drop_mail_formatting(text_view_from(part, at), &c);
        if (c == (uint8_t)SCHEME[matched])
            matched++;
        else if (c != TEXT_NO_BYTE)
            matched = c == (uint8_t)SCHEME[0] ? 1 : 0;
    }
    return matched == strlen(SCHEME);
}

static sl_rc search_part_for_invitation(void *ctx, struct sl_view part, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(part.len);

    /* The passwords of other keepers must not be copied out of guarded memory. */
    if (!contains_scheme(part))
        return SL_OK;
    SL_TRY(sl_buf_put(&text, part, err));
    /* Dropping the zero bytes also converts ASCII characters in UTF-16 to plain ASCII. */
    text_unescape_in_place(&text, drop_mail_formatting);
    for (size_t at = 0; at < text.len; at++) {
        const uint8_t *next = memmem(text.at + at, text.len - at, SCHEME, strlen(SCHEME));
        if (next == NULL)
            break;
        at = (size_t)(next - text.at);
        SL_TRY(rebuild_invitation_line(ctx, text_view_from(sl_buf_view(&text), at), err));
    }
    return SL_OK;
}

sl_rc sl_text_find_keeper_invitation(struct sl_view file, struct sl_secret **ret,
                                     struct sl_err *err)
{
    struct invitation_search search = { 0 };
    const sl_rc rc = sl_text_for_each_mail_part(file, search_part_for_invitation, &search, err);
    SL_AUTO_FREE(secret) *line = search.line;

    SL_TRY(rc);
    if (line == NULL && search.damaged)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-damaged"),
                          _("the text was changed in transit: characters are missing or altered\n"
                            "  ask the sender to send it again as an attached file"));
    if (line == NULL)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-file"),
                          _("the file has no keeper's invitation in it"));
    *ret = SL_TAKE(line);
    return SL_OK;
}
