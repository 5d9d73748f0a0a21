/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a raw TCP connection for SSH. It is made through libcurl like every other connection, and
 * then handed to the caller.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "net/internal.h"

static int close_stream(void *who, curl_socket_t fd)
{
    const struct sl_net *n = who;

    return n->handed_over ? 0 : n->os->close(n->os->self, fd);
}

static sl_rc try_once(struct sl_net *n, const char *url, int *fd, struct sl_err *err)
{
    CURL *curl = NULL;
    curl_socket_t got = CURL_SOCKET_BAD;

    curl_easy_cleanup(n->stream);
    n->stream = NULL;
    n->handed_over = false;
    n->woke_ns = sl_net_woke_ns(n->os, n->rules);
    SL_TRY(sl_net_curl_new(n, &n->stream, err));
    curl = n->stream;
    if (!sl_net_trip_begin(n, curl, NULL) || !SET(CURLOPT_URL, url) ||
        !SET(CURLOPT_CONNECT_ONLY, 1L) || !SET(CURLOPT_FORBID_REUSE, 0L) || /* or it is closed */
        !SET(CURLOPT_CLOSESOCKETFUNCTION, close_stream) || !SET(CURLOPT_CLOSESOCKETDATA, n))
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate a connection"));
    CURLcode code = curl_easy_perform(curl);
    (void)sl_net_watch(n); /* a sleep can end the attempt before libcurl reports progress */
    if (code == CURLE_OK)
        code = curl_easy_getinfo(curl, CURLINFO_ACTIVESOCKET, &got);
    if (code == CURLE_OK && got == CURL_SOCKET_BAD)
        code = CURLE_COULDNT_CONNECT;
    if (code != CURLE_OK)
        return sl_net_trouble(n, curl, code, err);
    *fd = got;
    return SL_OK;
}

sl_rc sl_net_connect(struct sl_net *n, const char *host, unsigned port, int *fd, struct sl_err *err)
{
    char url[400];
    struct sl_url u;

    int len = snprintf(url, sizeof url,
                       strchr(host, ':') != NULL ? "http://[%s]:%u/" : "http://%s:%u/", host, port);
    if (len < 0 || (size_t)len >= sizeof url || strpbrk(host, "/?#@%") != NULL ||
        sl_url_read(url, &u, NULL) != SL_OK || u.port != port)
        return sl_fail(err, SL_E_USAGE, _("cannot connect: the host or port is invalid"));
    (void)snprintf(n->where, sizeof n->where, "%s:%u", host, port);
    for (unsigned tried = 1;; tried++) {
        sl_rc rc = try_once(n, url, fd, err);
        if (rc != SL_E_RETRY || !sl_net_tries_again(n->os, n->rules, tried, 0))
            return rc;
        SL_TRY(sl_net_back_off(n->os, n->rules, tried, err));
    }
}

sl_rc sl_net_hand_over(struct sl_net *n, int fd, unsigned ms, struct sl_err *err)
{
    struct timeval most = { .tv_sec = ms / 1000, .tv_usec = (long)(ms % 1000) * 1000 };

    if (setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &most, sizeof most) != 0 ||
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &most, sizeof most) != 0)
        return sl_fail_errno(err, _("cannot set a timeout on the connection"));
    n->handed_over = true;
    return SL_OK;
}

size_t sl_net_peek(int fd, uint8_t *to, size_t room)
{
    ssize_t got = recv(fd, to, room, MSG_PEEK | MSG_DONTWAIT);

    return got > 0 ? (size_t)got : 0;
}
