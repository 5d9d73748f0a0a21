/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Strict parsing of keeper and network proxy URLs. Anything unrecognised is rejected before a
 * connection is made. Messages never repeat the URL, which may contain a password.
 */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "net/internal.h"

/* Moves the bytes before the first delimiter from `in` to *ret. Returns false, and changes nothing,
 * if there is no delimiter. */
static bool consume_until(struct sl_view *in, const char *delimiters, struct sl_view *ret)
{
    for (size_t i = 0; i < in->len; i++) {
        if (strchr(delimiters, in->at[i]) == NULL || in->at[i] == '\0')
            continue;
        *ret = (struct sl_view){ in->at, i };
        in->at += i;
        in->len -= i;
        return true;
    }
    return false;
}

static struct sl_view consume_rest(struct sl_view *in)
{
    struct sl_view all = *in;

    in->at += in->len;
    in->len = 0;
    return all;
}

bool sl_net_url_percent_decode(struct sl_view in, char *ret, size_t capacity)
{
    size_t len = 0;

    for (size_t i = 0; i < in.len; i++) {
        int c = in.at[i];
        if (c == '%') {
            int high = in.len - i > 2 ? sl_hex_digit_value_any_case(in.at[i + 1]) : -1;
            int low = in.len - i > 2 ? sl_hex_digit_value_any_case(in.at[i + 2]) : -1;
            if (high < 0 || low < 0)
                return false;
            c = high << 4 | low;
            i += 2;
        }
        if (c < 0x20 || c == 0x7f || len + 1 >= capacity)
            return false;
        ret[len++] = (char)c;
    }
    ret[len] = '\0';
    return true;
}

static bool is_valid_host(const char *host, bool is_ipv6)
{
    unsigned char ipv6[sizeof(struct in6_addr)];

    if (is_ipv6)
        return inet_pton(AF_INET6, host, ipv6) == 1;
    for (const char *c = host; *c != '\0'; c++)
        if (!((*c >= 'a' && *c <= 'z') || (*c >= '0' && *c <= '9') || *c == '-' || *c == '.' ||
              *c == '_'))
            return false;
    return host[0] != '\0' && host[0] != '-' && host[0] != '.';
}

static bool parse_port(struct sl_view in, unsigned *ret)
{
    uint64_t port = in.len <= 5 ? sl_view_number(in) : 0;

    *ret = (unsigned)port;
    return port >= 1 && port <= 65535;
}

static void lowercase_ascii(char *text)
{
    for (; *text != '\0'; text++)
        if (*text >= 'A' && *text <= 'Z')
            *text = (char)(*text + 32);
}

/* Parses "host[:port]", where an IPv6 host is in square brackets. */
static bool parse_host_and_port(struct sl_view in, struct sl_net_url *url)
{
    struct sl_view host = { 0 };
    bool is_ipv6 = in.len > 0 && in.at[0] == '[';

    if (is_ipv6) {
        in.at++;
        in.len--;
        if (!consume_until(&in, "]", &host))
            return false;
        in.at++;
        in.len--;
    } else if (!consume_until(&in, ":", &host)) {
        host = consume_rest(&in);
    }
    if (!sl_net_url_percent_decode(host, url->host, sizeof url->host))
        return false;
    lowercase_ascii(url->host);
    if (!is_valid_host(url->host, is_ipv6))
        return false;
    if (in.len == 0)
        return true;
    if (in.at[0] != ':')
        return false;
    return parse_port((struct sl_view){ in.at + 1, in.len - 1 }, &url->port);
}

static sl_rc fail_invalid_url(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("invalid address: expected scheme://[name@]host[:port]/path"));
}

sl_rc sl_net_url_parse(const char *text, struct sl_net_url *ret, struct sl_err *err)
{
    struct sl_net_url url = { 0 };
    const char *colon = strstr(text, "://");

    if (colon == NULL || colon == text || (size_t)(colon - text) >= sizeof url.scheme ||
        strlen(text) > SL_NET_URL_MAX)
        return fail_invalid_url(err);
    memcpy(url.scheme, text, (size_t)(colon - text));
    struct sl_view rest = { (const uint8_t *)colon + 3, strlen(colon + 3) }, authority, user;
    if (!consume_until(&rest, "/?#", &authority))
        authority = consume_rest(&rest);
    if (rest.len > 0 && rest.at[0] != '/')
        return fail_invalid_url(err);
    const uint8_t *at_sign = memrchr(authority.at, '@', authority.len);
    if (at_sign != NULL) {
        user = (struct sl_view){ authority.at, (size_t)(at_sign - authority.at) };
        authority = (struct sl_view){ at_sign + 1, authority.len - user.len - 1 };
        if (memchr(user.at, ':', user.len) != NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("an address must not contain a password, because others could see it\n"
                             "  put the password in a separate file: --access NAME=FILE"));
        if (user.len == 0 || !sl_net_url_percent_decode(user, url.user, sizeof url.user))
            return fail_invalid_url(err);
    }
    if (!parse_host_and_port(authority, &url) ||
        !sl_net_url_percent_decode(rest, url.path, sizeof url.path))
        return fail_invalid_url(err);
    if (memchr(rest.at, '?', rest.len) != NULL || memchr(rest.at, '#', rest.len) != NULL)
        return sl_fail(err, SL_E_USAGE, _("a keeper's address must not contain '?' or '#'"));
    *ret = url;
    return SL_OK;
}

bool sl_net_url_is_loopback(const struct sl_net_url *url)
{
    struct in_addr ipv4;

    if (strcmp(url->host, "localhost") == 0 || strcmp(url->host, "::1") == 0)
        return true;
    return inet_pton(AF_INET, url->host, &ipv4) == 1 && ntohl(ipv4.s_addr) >> 24 == 127;
}

bool sl_net_is_private_address(const char *address)
{
    static const struct {
        uint32_t network, mask;
    } ipv4_ranges[] = {
        { 0x0a000000, 0xff000000 }, /* 10.0.0.0/8 */
        { 0xac100000, 0xfff00000 }, /* 172.16.0.0/12 */
        { 0xc0a80000, 0xffff0000 }, /* 192.168.0.0/16 */
        { 0xa9fe0000, 0xffff0000 }, /* 169.254.0.0/16 */
        { 0x64400000, 0xffc00000 }, /* 100.64.0.0/10: carriers, and VPNs such as Tailscale */
    };
    struct in6_addr ipv6;
    struct in_addr ipv4;

    if (inet_pton(AF_INET6, address, &ipv6) == 1)
        return (ipv6.s6_addr[0] & 0xfe) == 0xfc ||
               (ipv6.s6_addr[0] == 0xfe && (ipv6.s6_addr[1] & 0xc0) == 0x80);
    if (inet_pton(AF_INET, address, &ipv4) != 1)
        return false;
    for (size_t i = 0; i < sizeof ipv4_ranges / sizeof *ipv4_ranges; i++)
        if ((ntohl(ipv4.s_addr) & ipv4_ranges[i].mask) == ipv4_ranges[i].network)
            return true;
    return false;
}

bool sl_net_url_percent_encode(struct sl_view in, bool keep_slash, char *ret, size_t capacity)
{
    static const char digits[] = "0123456789ABCDEF";
    size_t len = 0;

    for (size_t i = 0; i < in.len; i++) {
        uint8_t c = in.at[i];
        bool is_unescaped = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                            (c >= '0' && c <= '9') || c == '-' || c == '.' || c == '_' ||
                            c == '~' || (keep_slash && c == '/');
        if (len + (is_unescaped ? 1 : 3) >= capacity) {
            ret[len < capacity ? len : capacity - 1] = '\0';
            return false;
        }
        if (is_unescaped) {
            ret[len++] = (char)c;
        } else {
            ret[len++] = '%';
            ret[len++] = digits[c >> 4];
            ret[len++] = digits[c & 15];
        }
    }
    ret[len] = '\0';
    return true;
}

void sl_net_format_fingerprint(const uint8_t sha256[SL_NET_FINGERPRINT], char ret[SL_NET_KEY_TEXT])
{
    sl_hex_encode((struct sl_view){ sha256, SL_NET_KEY_TEXT / 2 }, ret);
    ret[SL_NET_KEY_TEXT - 1] = '\0';
}

/* ---- network proxy URLs ---- */

static bool is_ip_address(const char *host)
{
    unsigned char bytes[sizeof(struct in6_addr)];

    return inet_pton(AF_INET, host, bytes) == 1 || inet_pton(AF_INET6, host, bytes) == 1;
}

/* Parses and percent-decodes the "user[:password]" part of a proxy URL. */
static bool parse_proxy_credentials(struct sl_view in, struct sl_net_proxy *parsed)
{
    struct sl_view user;

    if (!consume_until(&in, ":", &user))
        return in.len > 0 && sl_net_url_percent_decode(in, parsed->user, sizeof parsed->user);
    in.at++;
    in.len--;
    return user.len > 0 && sl_net_url_percent_decode(user, parsed->user, sizeof parsed->user) &&
           sl_net_url_percent_decode(in, parsed->password, sizeof parsed->password);
}

sl_rc sl_net_parse_proxy(const char *proxy, struct sl_net_proxy *ret, struct sl_err *err)
{
    static const char scheme[] = "socks5h://";
    struct sl_net_url url = { 0 };

    if (strncmp(proxy, scheme, sizeof scheme - 1) != 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy must be socks5h://ADDRESS:PORT: other kinds look up host "
                         "names without using the proxy, which reveals the servers you contact"));
    if (strlen(proxy) > SL_NET_PROXY_MAX || strpbrk(proxy, " \t\r\n") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy's address must be at most %u bytes, without spaces"),
                       SL_NET_PROXY_MAX);
    const char *authority = proxy + sizeof scheme - 1;
    const char *at_sign = strrchr(authority, '@');
    const char *rest = at_sign != NULL ? at_sign + 1 : authority;
    struct sl_view host = { (const uint8_t *)rest, strcspn(rest, "/?#") };
    bool is_valid = parse_host_and_port(host, &url) && url.port != 0 &&
                    (rest[host.len] == '\0' || strcmp(rest + host.len, "/") == 0);
    if (at_sign != NULL)
        is_valid =
            is_valid &&
            parse_proxy_credentials(
                (struct sl_view){ (const uint8_t *)authority, (size_t)(at_sign - authority) }, ret);
    if (!is_valid)
        return sl_fail(err, SL_E_USAGE,
                       _("invalid network proxy: expected socks5h://[name:password@]ADDRESS:PORT"));
    const char *name = strcmp(url.host, "localhost") == 0 ? "127.0.0.1" : url.host;
    if (!is_ip_address(name) || strlen(name) >= sizeof ret->host)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy must be given as an IP address, such as 127.0.0.1: "
                         "looking up a host name would bypass the proxy"));
    memcpy(ret->host, name, strlen(name) + 1);
    ret->port = url.port;
    return SL_OK;
}

sl_rc sl_net_get_proxy_address(const char *proxy, struct sl_net_url *ret, struct sl_err *err)
{
    struct sl_net_proxy parsed = { 0 };
    sl_rc rc = sl_net_parse_proxy(proxy, &parsed, err);

    if (rc == SL_OK) {
        memcpy(ret->host, parsed.host, sizeof parsed.host);
        ret->port = parsed.port;
    }
    sl_wipe(&parsed, sizeof parsed);
    return rc;
}

sl_rc sl_net_check_proxy_url(const char *proxy, struct sl_err *err)
{
    struct sl_net_url unused;

    return sl_net_get_proxy_address(proxy, &unused, err);
}
