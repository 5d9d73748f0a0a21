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

static bool parse_port(const char *text, in_port_t *ret)
{
    uint64_t port = strlen(text) <= 5 ? sl_view_number(sl_view_of(text)) : UINT64_MAX;

    *ret = htons((uint16_t)port);
    return port <= UINT16_MAX;
}

static bool parse_socket_address(const char *listen, struct sockaddr_storage *ret)
{
    char host[SL_HTTPD_LISTEN_TEXT];
    const char *colon = strrchr(listen, ':');
    size_t len = colon != NULL ? (size_t)(colon - listen) : 0;
    struct sockaddr_in ipv4 = { .sin_family = AF_INET };
    struct sockaddr_in6 ipv6 = { .sin6_family = AF_INET6 };

    if (len < 2 || len >= sizeof host)
        return false;
    bool is_ipv6 = listen[0] == '[' && listen[len - 1] == ']';
    (void)snprintf(host, sizeof host, "%.*s", (int)(is_ipv6 ? len - 2 : len), listen + is_ipv6);
    if (is_ipv6) {
        if (!parse_port(colon + 1, &ipv6.sin6_port) ||
            inet_pton(AF_INET6, host, &ipv6.sin6_addr) != 1)
            return false;
        memcpy(ret, &ipv6, sizeof ipv6);
        return true;
    }
    if (!parse_port(colon + 1, &ipv4.sin_port) || inet_pton(AF_INET, host, &ipv4.sin_addr) != 1)
        return false;
    memcpy(ret, &ipv4, sizeof ipv4);
    return true;
}

sl_rc httpd_parse_address(const char *listen, struct sockaddr_storage *ret, struct sl_err *err)
{
    struct sockaddr_storage address = { 0 };

    if (!parse_socket_address(listen, &address))
        return sl_fail(err, SL_E_USAGE,
                       _("the address to listen on must be an IP address and port: 0.0.0.0:7443 "
                         "for all IPv4 addresses of this machine, [::]:7443 for all addresses"));
    *ret = address;
    return SL_OK;
}

sl_rc sl_httpd_check_listen_address(const char *listen, struct sl_err *err)
{
    struct sockaddr_storage address;

    return httpd_parse_address(listen, &address, err);
}

struct httpd_ip httpd_extract_ip(const struct sockaddr *address)
{
    struct httpd_ip ip = { 0 };
    struct sockaddr_in ipv4;
    struct sockaddr_in6 ipv6;

    if (address != NULL && address->sa_family == AF_INET) {
        memcpy(&ipv4, address, sizeof ipv4);
        memcpy(ip.bytes + 12, &ipv4.sin_addr, sizeof ipv4.sin_addr);
    } else if (address != NULL && address->sa_family == AF_INET6) {
        memcpy(&ipv6, address, sizeof ipv6);
        memcpy(ip.bytes, &ipv6.sin6_addr, sizeof ip.bytes);
    }
    return ip;
}

void httpd_format_address(const struct sockaddr_storage *address, unsigned port,
                          char ret[SL_HTTPD_LISTEN_TEXT])
{
    char host[INET6_ADDRSTRLEN] = "";
    struct sockaddr_in ipv4;
    struct sockaddr_in6 ipv6;

    memcpy(&ipv4, address, sizeof ipv4);
    memcpy(&ipv6, address, sizeof ipv6);
    if (address->ss_family == AF_INET6)
        (void)inet_ntop(AF_INET6, &ipv6.sin6_addr, host, sizeof host);
    else
        (void)inet_ntop(AF_INET, &ipv4.sin_addr, host, sizeof host);
    (void)snprintf(ret, SL_HTTPD_LISTEN_TEXT, address->ss_family == AF_INET6 ? "[%s]:%u" : "%s:%u",
                   host, port);
}

unsigned httpd_get_loopback_port(const struct sockaddr *address)
{
    struct sockaddr_in ipv4;

    if (address == NULL || address->sa_family != AF_INET)
        return 0;
    memcpy(&ipv4, address, sizeof ipv4);
    return ntohl(ipv4.sin_addr.s_addr) == INADDR_LOOPBACK ? ntohs(ipv4.sin_port) : 0;
}

/* A local client that connects to one of this machine's addresses has that same address as its
 * source. */
bool httpd_is_local_client(const struct sockaddr *address, const struct sockaddr_storage *own)
{
    struct sockaddr_in ipv4, own4;
    struct sockaddr_in6 ipv6, own6;

    memcpy(&own4, own, sizeof own4);
    memcpy(&own6, own, sizeof own6);

    if (address == NULL)
        return false;
    if (address->sa_family == AF_INET) {
        memcpy(&ipv4, address, sizeof ipv4);
        return ntohl(ipv4.sin_addr.s_addr) >> 24 == 127 ||
               (own->ss_family == AF_INET && ipv4.sin_addr.s_addr == own4.sin_addr.s_addr);
    }
    if (address->sa_family != AF_INET6)
        return false;
    memcpy(&ipv6, address, sizeof ipv6);
    if (IN6_IS_ADDR_V4MAPPED(&ipv6.sin6_addr))
        return ipv6.sin6_addr.s6_addr[12] == 127;
    return IN6_IS_ADDR_LOOPBACK(&ipv6.sin6_addr) ||
           (own->ss_family == AF_INET6 && IN6_ARE_ADDR_EQUAL(&ipv6.sin6_addr, &own6.sin6_addr));
}
