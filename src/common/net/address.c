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

static bool take(struct sl_view *in, const char *stops, struct sl_view *ret)
{
    for (size_t i = 0; i < in->len; i++) {
        if (strchr(stops, in->at[i]) == NULL || in->at[i] == '\0')
            continue;
        *ret = (struct sl_view){ in->at, i };
        in->at += i;
        in->len -= i;
        return true;
    }
    return false;
}

static struct sl_view take_all(struct sl_view *in)
{
    struct sl_view all = *in;

    in->at += in->len;
    in->len = 0;
    return all;
}

bool sl_url_unescape(struct sl_view in, char *ret, size_t room)
{
    size_t len = 0;

    for (size_t i = 0; i < in.len; i++) {
        int c = in.at[i];
        if (c == '%') {
            int high = in.len - i > 2 ? sl_hex_digit_any(in.at[i + 1]) : -1;
            int low = in.len - i > 2 ? sl_hex_digit_any(in.at[i + 2]) : -1;
            if (high < 0 || low < 0)
                return false;
            c = high << 4 | low;
            i += 2;
        }
        if (c < 0x20 || c == 0x7f || len + 1 >= room)
            return false;
        ret[len++] = (char)c;
    }
    ret[len] = '\0';
    return true;
}

static bool good_host(const char *host, bool literal6)
{
    unsigned char six[sizeof(struct in6_addr)];

    if (literal6)
        return inet_pton(AF_INET6, host, six) == 1;
    for (const char *c = host; *c != '\0'; c++)
        if (!((*c >= 'a' && *c <= 'z') || (*c >= '0' && *c <= '9') || *c == '-' || *c == '.' ||
              *c == '_'))
            return false;
    return host[0] != '\0' && host[0] != '-' && host[0] != '.';
}

static bool read_port(struct sl_view in, unsigned *ret)
{
    uint64_t port = in.len <= 5 ? sl_view_number(in) : 0;

    *ret = (unsigned)port;
    return port >= 1 && port <= 65535;
}

static void lower(char *text)
{
    for (; *text != '\0'; text++)
        if (*text >= 'A' && *text <= 'Z')
            *text = (char)(*text + 32);
}

/* host[:port] or [v6][:port] */
static bool read_authority(struct sl_view in, struct sl_url *u)
{
    struct sl_view host = { 0 };
    bool literal6 = in.len > 0 && in.at[0] == '[';

    if (literal6) {
        in.at++;
        in.len--;
        if (!take(&in, "]", &host))
            return false;
        in.at++;
        in.len--;
    } else if (!take(&in, ":", &host)) {
        host = take_all(&in);
    }
    if (!sl_url_unescape(host, u->host, sizeof u->host))
        return false;
    lower(u->host);
    if (!good_host(u->host, literal6))
        return false;
    if (in.len == 0)
        return true;
    if (in.at[0] != ':')
        return false;
    return read_port((struct sl_view){ in.at + 1, in.len - 1 }, &u->port);
}

static sl_rc no_address(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("invalid address: expected scheme://[name@]host[:port]/path"));
}

sl_rc sl_url_read(const char *text, struct sl_url *ret, struct sl_err *err)
{
    struct sl_url u = { 0 };
    const char *colon = strstr(text, "://");

    if (colon == NULL || colon == text || (size_t)(colon - text) >= sizeof u.scheme ||
        strlen(text) > SL_NET_URL_MAX)
        return no_address(err);
    memcpy(u.scheme, text, (size_t)(colon - text));
    struct sl_view rest = { (const uint8_t *)colon + 3, strlen(colon + 3) }, authority, user;
    if (!take(&rest, "/?#", &authority))
        authority = take_all(&rest);
    if (rest.len > 0 && rest.at[0] != '/')
        return no_address(err);
    const uint8_t *at = memrchr(authority.at, '@', authority.len);
    if (at != NULL) {
        user = (struct sl_view){ authority.at, (size_t)(at - authority.at) };
        authority = (struct sl_view){ at + 1, authority.len - user.len - 1 };
        if (memchr(user.at, ':', user.len) != NULL)
            return sl_fail(err, SL_E_USAGE,
                           _("an address must not contain a password, because others could see it\n"
                             "  put the password in a separate file: --access NAME=FILE"));
        if (user.len == 0 || !sl_url_unescape(user, u.user, sizeof u.user))
            return no_address(err);
    }
    if (!read_authority(authority, &u) || !sl_url_unescape(rest, u.path, sizeof u.path))
        return no_address(err);
    if (memchr(rest.at, '?', rest.len) != NULL || memchr(rest.at, '#', rest.len) != NULL)
        return sl_fail(err, SL_E_USAGE, _("a keeper's address must not contain '?' or '#'"));
    *ret = u;
    return SL_OK;
}

bool sl_url_is_loopback(const struct sl_url *u)
{
    struct in_addr four;

    if (strcmp(u->host, "localhost") == 0 || strcmp(u->host, "::1") == 0)
        return true;
    return inet_pton(AF_INET, u->host, &four) == 1 && ntohl(four.s_addr) >> 24 == 127;
}

bool sl_net_is_private(const char *address)
{
    static const struct {
        uint32_t at, mask;
    } four_bytes[] = {
        { 0x0a000000, 0xff000000 }, /* 10.0.0.0/8 */
        { 0xac100000, 0xfff00000 }, /* 172.16.0.0/12 */
        { 0xc0a80000, 0xffff0000 }, /* 192.168.0.0/16 */
        { 0xa9fe0000, 0xffff0000 }, /* 169.254.0.0/16 */
        { 0x64400000, 0xffc00000 }, /* 100.64.0.0/10: carriers, and VPNs such as Tailscale */
    };
    struct in6_addr six;
    struct in_addr four;

    if (inet_pton(AF_INET6, address, &six) == 1)
        return (six.s6_addr[0] & 0xfe) == 0xfc ||
               (six.s6_addr[0] == 0xfe && (six.s6_addr[1] & 0xc0) == 0x80);
    if (inet_pton(AF_INET, address, &four) != 1)
        return false;
    for (size_t i = 0; i < sizeof four_bytes / sizeof *four_bytes; i++)
        if ((ntohl(four.s_addr) & four_bytes[i].mask) == four_bytes[i].at)
            return true;
    return false;
}

bool sl_url_escape(struct sl_view in, bool slash, char *ret, size_t room)
{
    static const char digits[] = "0123456789ABCDEF";
    size_t len = 0;

    for (size_t i = 0; i < in.len; i++) {
        uint8_t c = in.at[i];
        bool stays = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                     c == '-' || c == '.' || c == '_' || c == '~' || (slash && c == '/');
        if (len + (stays ? 1 : 3) >= room) {
            ret[len < room ? len : room - 1] = '\0';
            return false;
        }
        if (stays) {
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

void sl_net_key_text(const uint8_t sha256[SL_NET_FINGERPRINT], char ret[SL_NET_KEY_TEXT])
{
    sl_hex_write((struct sl_view){ sha256, SL_NET_KEY_TEXT / 2 }, ret);
    ret[SL_NET_KEY_TEXT - 1] = '\0';
}

/* ---- the proxy ---- */

static bool is_address(const char *host)
{
    unsigned char bytes[sizeof(struct in6_addr)];

    return inet_pton(AF_INET, host, bytes) == 1 || inet_pton(AF_INET6, host, bytes) == 1;
}

/* [user[:password]@], percents undone. */
static bool read_login(struct sl_view in, struct sl_net_proxy *p)
{
    struct sl_view user;

    if (!take(&in, ":", &user))
        return in.len > 0 && sl_url_unescape(in, p->user, sizeof p->user);
    in.at++;
    in.len--;
    return user.len > 0 && sl_url_unescape(user, p->user, sizeof p->user) &&
           sl_url_unescape(in, p->password, sizeof p->password);
}

sl_rc sl_net_proxy_read(const char *proxy, struct sl_net_proxy *ret, struct sl_err *err)
{
    static const char scheme[] = "socks5h://";
    struct sl_url u = { 0 };

    if (strncmp(proxy, scheme, sizeof scheme - 1) != 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy must be socks5h://ADDRESS:PORT: other kinds look up host "
                         "names without using the proxy, which reveals the servers you contact"));
    if (strlen(proxy) > SL_NET_PROXY_MAX || strpbrk(proxy, " \t\r\n") != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy's address must be at most %u bytes, without spaces"),
                       SL_NET_PROXY_MAX);
    const char *authority = proxy + sizeof scheme - 1;
    const char *at = strrchr(authority, '@');
    const char *rest = at != NULL ? at + 1 : authority;
    struct sl_view host = { (const uint8_t *)rest, strcspn(rest, "/?#") };
    bool good = read_authority(host, &u) && u.port != 0 &&
                (rest[host.len] == '\0' || strcmp(rest + host.len, "/") == 0);
    if (at != NULL)
        good = good &&
               read_login((struct sl_view){ (const uint8_t *)authority, (size_t)(at - authority) },
                          ret);
    if (!good)
        return sl_fail(err, SL_E_USAGE,
                       _("invalid network proxy: expected socks5h://[name:password@]ADDRESS:PORT"));
    const char *name = strcmp(u.host, "localhost") == 0 ? "127.0.0.1" : u.host;
    if (!is_address(name) || strlen(name) >= sizeof ret->host)
        return sl_fail(err, SL_E_USAGE,
                       _("a network proxy must be given as an IP address, such as 127.0.0.1: "
                         "looking up a host name would bypass the proxy"));
    memcpy(ret->host, name, strlen(name) + 1);
    ret->port = u.port;
    return SL_OK;
}

sl_rc sl_net_proxy_address(const char *proxy, struct sl_url *ret, struct sl_err *err)
{
    struct sl_net_proxy p = { 0 };
    sl_rc rc = sl_net_proxy_read(proxy, &p, err);

    if (rc == SL_OK) {
        memcpy(ret->host, p.host, sizeof p.host);
        ret->port = p.port;
    }
    sl_wipe(&p, sizeof p);
    return rc;
}

sl_rc sl_net_proxy_check(const char *proxy, struct sl_err *err)
{
    struct sl_url unused;

    return sl_net_proxy_address(proxy, &unused, err);
}
