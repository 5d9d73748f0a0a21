/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a raw TCP connection for SSH. It is made through libcurl like every other connection, and
 * then handed to the caller.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "net/internal.h"

static int close_socket_unless_detached(void *ctx, curl_socket_t fd)
{
    const struct sl_net *net = ctx;

    return net->stream_detached ? 0 : net->os->close(net->os->self, fd);
}

static sl_rc try_connect_once(struct sl_net *net, const char *url, int *fd, struct sl_err *err)
{
    CURL *curl = NULL;
    curl_socket_t socket_fd = CURL_SOCKET_BAD;

    curl_easy_cleanup(net->stream);
    net->stream = NULL;
    net->stream_detached = false;
    net->woke_ns = sl_net_last_wake_ns(net->os, net->settings);
    SL_TRY(sl_net_curl_new(net, &net->stream, err));
    curl = net->stream;
    if (!sl_net_begin_attempt(net, curl, NULL) || !SET(CURLOPT_URL, url) ||
        /* If reuse were forbidden, libcurl would close the socket. */
        !SET(CURLOPT_CONNECT_ONLY, 1L) || !SET(CURLOPT_FORBID_REUSE, 0L) ||
        !SET(CURLOPT_CLOSESOCKETFUNCTION, close_socket_unless_detached) ||
        !SET(CURLOPT_CLOSESOCKETDATA, net))
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate a connection"));
    CURLcode code = curl_easy_perform(curl);
    /* If the computer slept, the attempt may have ended before the progress callback could notice
     * the sleep. */
    (void)sl_net_refresh_last_wake_ns(net);
    if (code == CURLE_OK)
        code = curl_easy_getinfo(curl, CURLINFO_ACTIVESOCKET, &socket_fd);
    if (code == CURLE_OK && socket_fd == CURL_SOCKET_BAD)
        code = CURLE_COULDNT_CONNECT;
    if (code != CURLE_OK)
        return sl_net_fail_from_curl(net, curl, code, err);
    *fd = socket_fd;
    return SL_OK;
}

sl_rc sl_net_connect(struct sl_net *net, const char *host, unsigned port, int *fd,
                     struct sl_err *err)
{
    char url[400];
    struct sl_net_url parsed;

    int len = snprintf(url, sizeof url,
                       strchr(host, ':') != NULL ? "http://[%s]:%u/" : "http://%s:%u/", host, port);
    if (len < 0 || (size_t)len >= sizeof url || strpbrk(host, "/?#@%") != NULL ||
        sl_net_url_parse(url, &parsed, NULL) != SL_OK || parsed.port != port)
        return sl_fail(err, SL_E_USAGE, _("cannot connect: the host or port is invalid"));
    (void)snprintf(net->host_port, sizeof net->host_port, "%s:%u", host, port);
    for (unsigned attempts = 1;; attempts++) {
        sl_rc rc = try_connect_once(net, url, fd, err);
        if (rc != SL_E_RETRY || !sl_net_should_retry(net->os, net->settings, attempts, 0))
            return rc;
        SL_TRY(sl_net_back_off(net->os, net->settings, attempts, err));
    }
}

sl_rc sl_net_detach_socket_with_timeout(struct sl_net *net, int fd, unsigned timeout_ms,
                                        struct sl_err *err)
{
    struct timeval timeout = { .tv_sec = timeout_ms / 1000,
                               .tv_usec = (long)(timeout_ms % 1000) * 1000 };

    if (setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout) != 0)
        return sl_fail_errno(err, _("cannot set a timeout on the connection"));
    net->stream_detached = true;
    return SL_OK;
}

size_t sl_net_peek(int fd, uint8_t *to, size_t capacity)
{
    ssize_t received = recv(fd, to, capacity, MSG_PEEK | MSG_DONTWAIT);

    return received > 0 ? (size_t)received : 0;
}
