/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses and formats listening addresses, and recognises local clients. Only numeric addresses are
 * accepted, because a name would need a DNS lookup.
 */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "httpd/internal.h"

static bool read_port(const char *text, in_port_t *ret)
{
    uint64_t port = strlen(text) <= 5 ? sl_view_number(sl_view_of(text)) : UINT64_MAX;

    *ret = htons((uint16_t)port);
    return port <= UINT16_MAX;
}

static bool read_address(const char *listen, struct sockaddr_storage *ret)
{
    char host[SL_HTTPD_LISTEN_TEXT];
    const char *colon = strrchr(listen, ':');
    size_t len = colon != NULL ? (size_t)(colon - listen) : 0;
    struct sockaddr_in four = { .sin_family = AF_INET };
    struct sockaddr_in6 six = { .sin6_family = AF_INET6 };

    if (len < 2 || len >= sizeof host)
        return false;
    bool literal6 = listen[0] == '[' && listen[len - 1] == ']';
    (void)snprintf(host, sizeof host, "%.*s", (int)(literal6 ? len - 2 : len), listen + literal6);
    if (literal6) {
        if (!read_port(colon + 1, &six.sin6_port) || inet_pton(AF_INET6, host, &six.sin6_addr) != 1)
            return false;
        memcpy(ret, &six, sizeof six);
        return true;
    }
    if (!read_port(colon + 1, &four.sin_port) || inet_pton(AF_INET, host, &four.sin_addr) != 1)
        return false;
    memcpy(ret, &four, sizeof four);
    return true;
}

sl_rc httpd_address_read(const char *listen, struct sockaddr_storage *ret, struct sl_err *err)
{
    struct sockaddr_storage at = { 0 };

    if (!read_address(listen, &at))
        return sl_fail(err, SL_E_USAGE,
                       _("the address to listen on must be an IP address and port: 0.0.0.0:7443 "
                         "for all IPv4 addresses of this machine, [::]:7443 for all addresses"));
    *ret = at;
    return SL_OK;
}

sl_rc sl_httpd_listen_check(const char *listen, struct sl_err *err)
{
    struct sockaddr_storage at;

    return httpd_address_read(listen, &at, err);
}

struct httpd_ip httpd_address_ip(const struct sockaddr *at)
{
    struct httpd_ip ip = { 0 };
    struct sockaddr_in four;
    struct sockaddr_in6 six;

    if (at != NULL && at->sa_family == AF_INET) {
        memcpy(&four, at, sizeof four);
        memcpy(ip.bytes + 12, &four.sin_addr, sizeof four.sin_addr);
    } else if (at != NULL && at->sa_family == AF_INET6) {
        memcpy(&six, at, sizeof six);
        memcpy(ip.bytes, &six.sin6_addr, sizeof ip.bytes);
    }
    return ip;
}

void httpd_address_text(const struct sockaddr_storage *at, unsigned port,
                        char ret[SL_HTTPD_LISTEN_TEXT])
{
    char host[INET6_ADDRSTRLEN] = "";
    struct sockaddr_in four;
    struct sockaddr_in6 six;

    memcpy(&four, at, sizeof four);
    memcpy(&six, at, sizeof six);
    if (at->ss_family == AF_INET6)
        (void)inet_ntop(AF_INET6, &six.sin6_addr, host, sizeof host);
    else
        (void)inet_ntop(AF_INET, &four.sin_addr, host, sizeof host);
    (void)snprintf(ret, SL_HTTPD_LISTEN_TEXT, at->ss_family == AF_INET6 ? "[%s]:%u" : "%s:%u", host,
                   port);
}

unsigned httpd_address_loop_port(const struct sockaddr *at)
{
    struct sockaddr_in four;

    if (at == NULL || at->sa_family != AF_INET)
        return 0;
    memcpy(&four, at, sizeof four);
    return ntohl(four.sin_addr.s_addr) == INADDR_LOOPBACK ? ntohs(four.sin_port) : 0;
}

/* Whoever calls an address of this machine from this machine shows that same address. */
bool httpd_address_local(const struct sockaddr *at, const struct sockaddr_storage *own)
{
    struct sockaddr_in four, own4;
    struct sockaddr_in6 six, own6;

    memcpy(&own4, own, sizeof own4);
    memcpy(&own6, own, sizeof own6);

    if (at == NULL)
        return false;
    if (at->sa_family == AF_INET) {
        memcpy(&four, at, sizeof four);
        return ntohl(four.sin_addr.s_addr) >> 24 == 127 ||
               (own->ss_family == AF_INET && four.sin_addr.s_addr == own4.sin_addr.s_addr);
    }
    if (at->sa_family != AF_INET6)
        return false;
    memcpy(&six, at, sizeof six);
    if (IN6_IS_ADDR_V4MAPPED(&six.sin6_addr))
        return six.sin6_addr.s6_addr[12] == 127;
    return IN6_IS_ADDR_LOOPBACK(&six.sin6_addr) ||
           (own->ss_family == AF_INET6 && IN6_ARE_ADDR_EQUAL(&six.sin6_addr, &own6.sin6_addr));
}
