/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts a server's reason from its error response, and recognises a provider's limit. Providers
 * share no code for a limit: Backblaze's differs from a denied permission only in its text.
 */
#include "client/server_reason.h"

#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "net/error_page.h"
#include "xml/xml.h"

/* A shorter credential would be found in ordinary sentences. */
#define SECRET_BYTES_MIN 6u

static bool names_limit(const char *text)
{
    static const char *const phrases[] = { "exceeded", "quota",     " limit",    "ratelimit",
                                           " cap ",    "allowance", "bandwidth", "too many",
                                           "toomany",  "slowdown",  "slow down", "throttl" };

    /* AWS names the account and the bucket when it denies a permission, and those can be called
     * anything. */
    if (strstr(text, "arn:") != NULL)
        return false;
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
        for (const char *at = text; *at != '\0'; at++)
            if (strncasecmp(at, phrases[i], strlen(phrases[i])) == 0)
                return true;
    return false;
}

struct sl_server_reason sl_server_reason_from_text(struct sl_view text, struct sl_view secret)
{
    struct sl_server_reason reason = { 0 };

    (void)sl_message_escape(sl_xml_trim(text), reason.text, sizeof reason.text);
    reason.is_limit = names_limit(reason.text);
    if (secret.len >= SECRET_BYTES_MIN && text.len >= secret.len &&
        memmem(text.at, text.len, secret.at, secret.len) != NULL)
        sl_wipe(reason.text, sizeof reason.text);
    return reason;
}

struct reason_search {
    struct sl_view secret;
    struct sl_server_reason reason;
};

/* S3 has <Message>, Nextcloud <s:message>, and a web server's own page <title>. */
static sl_rc take_reason_from_element(void *ctx, const char *, const char *name, unsigned,
                                      struct sl_view text, struct sl_err *)
{
    struct reason_search *search = ctx;

    if (text.len > 0 && (strcasecmp(name, "message") == 0 || strcasecmp(name, "title") == 0))
        search->reason = sl_server_reason_from_text(text, search->secret);
    return SL_OK;
}

struct sl_server_reason sl_server_reason_from_http(const struct sl_net *net, unsigned status,
                                                   struct sl_view secret)
{
    const struct sl_view page = sl_xml_trim(sl_net_get_error_page(net, status));
    struct reason_search search = { .secret = secret };
    struct sl_err ignored = { 0 };

    /* These statuses describe the object, whatever their text says. */
    if (status == 404 || status == 410)
        return search.reason;
    if (page.len > 0 && page.at[0] != '<')
        search.reason = sl_server_reason_from_text(page, secret);
    else if (page.len > 0 && sl_xml_parse_small_document(page, take_reason_from_element, &search,
                                                         &ignored) != SL_OK)
        search.reason = (struct sl_server_reason){ 0 };
    search.reason.is_limit |= status == 402 || status == 429 || status == 509;
    return search.reason;
}

sl_rc sl_server_reason_add_to_error(const struct sl_server_reason *reason, sl_rc rc,
                                    struct sl_err *err)
{
    if (err == NULL || reason->text[0] == '\0')
        return rc;
    const struct sl_err original = *err;
    const int len = (int)strcspn(original.text, "\n");
    return sl_fail_as(err, rc, SL_CAUSE(&original), "%.*s: \"%s\"%s", len, original.text,
                      reason->text, original.text + len);
}
