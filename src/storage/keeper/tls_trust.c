/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses a keeper's certificate pins, certificate authority and `tls` label for the HTTP client.
 */
#include "keeper/tls_trust.h"

#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/hex.h"
#include "base/message.h"
#include "keeper/keeper.h"

/* The buffer is larger than a fingerprint with colons, so that an overlong label is rejected
 * instead of truncated. */
#define LABEL_TEXT 128u

/* Parses 64 hex digits, with a colon between all pairs or between none. */
static bool parse_fingerprint(const char *text, uint8_t ret[SL_NET_FINGERPRINT])
{
    bool colons = strchr(text, ':') != NULL;

    for (size_t i = 0; i < SL_NET_FINGERPRINT; i++) {
        if (colons && i > 0 && *text++ != ':')
            return false;
        if (!sl_hex_decode_any_case((struct sl_view){ (const uint8_t *)text, strnlen(text, 2) },
                                    ret + i, 1))
            return false;
        text += 2;
    }
    return *text == '\0';
}

static sl_rc parse_pin_label(const char *labels, const char *label, bool *has_pin,
                             uint8_t ret[SL_NET_FINGERPRINT], struct sl_err *err)
{
    char text[LABEL_TEXT];

    sl_keeper_get_label(labels, label, text, sizeof text);
    if (text[0] == '\0')
        return SL_OK;
    if (!parse_fingerprint(text, ret))
        return sl_fail(err, SL_E_USAGE,
                       _("the keeper's label '%s' must be a SHA-256 fingerprint of 64 hex digits"),
                       label);
    *has_pin = true;
    return SL_OK;
}

static bool contains_text(struct sl_view in, const char *text)
{
    return memmem(in.at, in.len, text, strlen(text)) != NULL;
}

static sl_rc decode_ca_certificates(const struct sl_secret *credentials, struct sl_tls_trust *t,
                                    struct sl_err *err)
{
    struct sl_view text = { 0 };
    size_t len = 0, capacity;

    /* A CA certificate is public and the same for every role, so any role's value is used. */
    if (!sl_credentials_get(credentials, SL_ACCESS_WRITE, "ca", &text) &&
        !sl_credentials_get(credentials, SL_ACCESS_READ, "ca", &text) &&
        !sl_credentials_get(credentials, SL_ACCESS_AUDIT, "ca", &text))
        return SL_OK;
    capacity = text.len / 4 * 3 + 1; /* The extra byte avoids malloc(0). */
    t->ca = malloc(capacity);
    if (t->ca == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), capacity);
    if (!sl_base64_decode_padded(text, t->ca, capacity, &len))
        return sl_fail(err, SL_E_USAGE,
                       _("the keeper's certificate authority is not given as a file or as base64: "
                         "write ca=@FILE.pem in its credentials"));
    t->net.ca = (struct sl_view){ t->ca, len };
    if (len > SL_NET_CA_MAX || !contains_text(t->net.ca, "-----BEGIN CERTIFICATE-----"))
        return sl_fail(err, SL_E_USAGE,
                       _("the keeper's certificate authority (ca=) must be PEM certificates, at "
                         "most %u bytes of them"),
                       SL_NET_CA_MAX);
    return SL_OK;
}

sl_rc sl_tls_trust_parse(const char *labels, const struct sl_secret *credentials,
                         struct sl_tls_trust *ret, struct sl_err *err)
{
    struct sl_tls_trust t = { 0 };

    SL_TRY(parse_pin_label(labels, "pin", &t.net.has_pin, t.net.pin, err));
    SL_TRY(parse_pin_label(labels, "key-pin", &t.net.has_key_pin, t.net.key_pin, err));
    sl_rc rc = decode_ca_certificates(credentials, &t, err);
    if (rc != SL_OK) {
        sl_tls_trust_clear(&t);
        return rc;
    }
    *ret = t;
    return SL_OK;
}

void sl_tls_trust_clear(struct sl_tls_trust *t)
{
    free(t->ca);
    *t = (struct sl_tls_trust){ 0 };
}

sl_rc sl_tls_is_disabled(const char *labels, bool *ret, struct sl_err *err)
{
    char text[8];

    sl_keeper_get_label(labels, "tls", text, sizeof text);
    if (text[0] != '\0' && strcmp(text, "no") != 0 && strcmp(text, "yes") != 0)
        return sl_fail(
            err, SL_E_USAGE,
            _("the keeper's label 'tls' (encrypt the connection) must be 'yes' or 'no'"));
    *ret = strcmp(text, "no") == 0;
    return SL_OK;
}
