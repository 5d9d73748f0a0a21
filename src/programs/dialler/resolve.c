/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resolves a host name. Names under .onion and .localhost are never sent to DNS.
 */
#include "dialler/resolve.h"

#include <errno.h>
#include <netdb.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "sandbox/dialler_protocol.h"

static bool is_in_domain(const char *host, const char *top_domain)
{
    size_t end = strlen(host);

    while (end > 0 && host[end - 1] == '.')
        end--;
    const char *dot = memrchr(host, '.', end);
    const char *label = dot != NULL ? dot + 1 : host;
    return (size_t)(host + end - label) == strlen(top_domain) &&
           strncasecmp(label, top_domain, strlen(top_domain)) == 0;
}

/* Appends the first address of `family` in `list`, and returns the rest of the list. */
static const struct addrinfo *append_next_address(const struct addrinfo *list, int family,
                                                  struct sl_dial_addresses *to)
{
    while (list != NULL && (list->ai_family != family || list->ai_addrlen > sizeof *to->at))
        list = list->ai_next;
    if (list == NULL || to->count == SL_DIAL_ADDRESSES_MAX)
        return NULL;
    memcpy(&to->at[to->count++], list->ai_addr, list->ai_addrlen);
    return list->ai_next;
}

/* Appends the host's addresses to *to. IPv4 and IPv6 alternate, so that a broken address family
 * causes only a short delay (RFC 8305). */
static int look_up_addresses(const char *host, unsigned port, int flags,
                             struct sl_dial_addresses *to)
{
    const struct addrinfo hints = { .ai_socktype = SOCK_STREAM,
                                    .ai_flags = flags | AI_NUMERICSERV };
    struct addrinfo *list = NULL;
    char service[12];

    (void)snprintf(service, sizeof service, "%u", port);
    const int error = getaddrinfo(host, service, &hints, &list);
    if (error != 0)
        return error == EAI_MEMORY ? ENOMEM : SL_DIAL_UNKNOWN_HOST;
    for (const struct addrinfo *preferred = list, *other = list;
         preferred != NULL || other != NULL;) {
        preferred = append_next_address(preferred, list->ai_family, to);
        other = append_next_address(other, list->ai_family == AF_INET ? AF_INET6 : AF_INET, to);
    }
    freeaddrinfo(list);
    return 0;
}

int sl_dial_resolve(const char *host, unsigned port, struct sl_dial_addresses *ret)
{
    *ret = (struct sl_dial_addresses){ 0 };
    /* A DNS query would reveal the name of the Tor onion service (RFC 7686). */
    if (is_in_domain(host, "onion"))
        return SL_DIAL_UNKNOWN_HOST;
    if (is_in_domain(host, "localhost")) {
        const int error = look_up_addresses("127.0.0.1", port, AI_NUMERICHOST, ret);
        return error != 0 ? error : look_up_addresses("::1", port, AI_NUMERICHOST, ret);
    }
    const int error = look_up_addresses(host, port, AI_NUMERICHOST, ret);
    return error == SL_DIAL_UNKNOWN_HOST ? look_up_addresses(host, port, 0, ret) : error;
}
