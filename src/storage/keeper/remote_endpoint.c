/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the host, port and pinned key of each kind of remote keeper.
 */
#include "keeper/remote_endpoint.h"

#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/fields.h"
#include "base/hex.h"
#include "base/message.h"
#include "format/setup.h"
#include "keeper/sftp_pin.h"
#include "keeper/tls_trust.h"

#define KEEP_PORT  7443u
#define HTTP_PORT  80u
#define HTTPS_PORT 443u

static void set_default_port(struct sl_endpoint *e, unsigned port)
{
    if (e->url.port == 0)
        e->url.port = port;
}

static sl_rc parse_keep_endpoint(struct sl_endpoint *e, struct sl_err *err)
{
    char server[SL_ENDPOINT_TEXT];

    if (e->url.user[0] != '\0' || e->url.path[0] != '/' ||
        !sl_hex_decode(sl_view_of(e->url.path + 1), e->pin, sizeof e->pin))
        return sl_fail(
            err, SL_E_USAGE,
            _("the address of a Safelight server must be keep://HOST:PORT/FINGERPRINT, as "
              "'safelight keep invite' prints it"));
    e->pinned = SL_PIN_CERTIFICATE;
    e->tls = true;
    set_default_port(e, KEEP_PORT);
    (void)snprintf(e->display_name, sizeof e->display_name, "keep://%.150s",
                   sl_endpoint_format(e, server));
    return SL_OK;
}

/* Gets the fingerprint from the host-key label, which is "SHA256:... [TYPE]" or "TYPE KEY
 * [COMMENT]". Any other text matches no server. */
static bool parse_host_key_label(const char *labels, uint8_t ret[SL_NET_FINGERPRINT])
{
    char label[SL_KEEPER_LABELS_MAX + 1];
    uint8_t key[SL_KEEPER_LABELS_MAX];
    size_t len = 0;

    sl_keeper_get_label(labels, "host-key", label, sizeof label);
    struct sl_view rest = sl_view_of(label), first = sl_view_until(&rest, ' ');
    if (sl_field_skip_prefix(&first, "SHA256:"))
        return first.len == (SL_NET_FINGERPRINT * 4 + 2) / 3 && sl_base64_decode(first, ret, &len);
    if (!sl_base64_decode_padded(sl_view_until(&rest, ' '), key, sizeof key, &len) || len == 0)
        return false;
    sl_sha256_of((struct sl_view){ key, len }, ret);
    return true;
}

static void parse_sftp_endpoint(const struct sl_keeper_config *config, struct sl_endpoint *e)
{
    set_default_port(e, SL_SFTP_PORT);
    e->pinned = parse_host_key_label(config->labels, e->pin) ? SL_PIN_KEY : SL_PIN_NONE;
    e->uses_agent = sl_sftp_get_credential(config->credentials, SFTP_WRITER, "key").len == 0 &&
                    sl_sftp_get_credential(config->credentials, SFTP_WRITER, "password").len == 0;
}

/* By default, S3 uses TLS unless the server is on this machine. */
static sl_rc parse_s3_endpoint(const char *labels, bool has_tls_settings, struct sl_endpoint *e,
                               struct sl_err *err)
{
    const char *bucket = e->url.path + strspn(e->url.path, "/");
    char tls[8], style[16];
    bool tls_off = false;

    SL_TRY(sl_tls_is_disabled(labels, &tls_off, err));
    sl_keeper_get_label(labels, "tls", tls, sizeof tls);
    sl_keeper_get_label(labels, "style", style, sizeof style);
    e->tls = !tls_off && (strcmp(tls, "yes") == 0 || has_tls_settings || e->is_remote);
    if (strcmp(style, "virtual") == 0 &&
        (size_t)snprintf(e->host, sizeof e->host, "%.*s.%s", (int)strcspn(bucket, "/"), bucket,
                         e->url.host) >= sizeof e->host)
        return sl_fail(err, SL_E_USAGE, _("cannot connect: the host or port is invalid"));
    return SL_OK;
}

static sl_rc parse_http_endpoint(const struct sl_keeper_config *config, struct sl_endpoint *e,
                                 struct sl_err *err)
{
    __attribute__((cleanup(sl_tls_trust_clear))) struct sl_tls_trust trust = { 0 };
    const struct sl_net_trust *t = &trust.net;

    SL_TRY(sl_tls_trust_parse(config->labels, config->credentials, &trust, err));
    /* Through a network proxy, 127.0.0.1 is another machine. */
    e->is_remote |= config->net != NULL && config->net->proxy[0] != '\0';
    e->tls = strcasecmp(e->url.scheme, "davs") == 0 || strcasecmp(e->url.scheme, "https") == 0;
    if (strcmp(e->url.scheme, "s3") == 0)
        SL_TRY(parse_s3_endpoint(config->labels, t->has_pin || t->has_key_pin || t->ca.len > 0, e,
                                 err));
    e->pinned = t->has_pin ? SL_PIN_CERTIFICATE : t->has_key_pin ? SL_PIN_KEY : SL_PIN_NONE;
    memcpy(e->pin, t->has_pin ? t->pin : t->key_pin, sizeof e->pin);
    set_default_port(e, e->tls ? HTTPS_PORT : HTTP_PORT);
    return SL_OK;
}

sl_rc sl_endpoint_from_config(const struct sl_keeper_config *config, struct sl_endpoint *ret,
                              struct sl_err *err)
{
    struct sl_endpoint e = { 0 };

    SL_TRY(sl_net_url_parse(config->url, &e.url, err));
    memcpy(e.host, e.url.host, sizeof e.host);
    e.is_remote = !sl_net_url_is_loopback(&e.url);
    (void)sl_message_escape(sl_view_of(config->url), e.display_name, sizeof e.display_name);
    if (strcmp(e.url.scheme, "keep") == 0)
        SL_TRY(parse_keep_endpoint(&e, err));
    else if (strcmp(e.url.scheme, "sftp") == 0)
        parse_sftp_endpoint(config, &e);
    else
        SL_TRY(parse_http_endpoint(config, &e, err));
    *ret = e;
    return SL_OK;
}

const char *sl_endpoint_format(const struct sl_endpoint *e, char ret[SL_ENDPOINT_TEXT])
{
    (void)snprintf(ret, SL_ENDPOINT_TEXT, strchr(e->url.host, ':') != NULL ? "[%s]:%u" : "%s:%u",
                   e->url.host, e->url.port);
    return ret;
}
