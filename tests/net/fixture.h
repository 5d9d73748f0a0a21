/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What tests of the dialler share: the bad server, a handle, one request, its answer as text.
 */
#pragma once

#include "base/own.h"
#include "check.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "fake/server.h"
#include "net/net.h"

#define ROOM (1u << 20)

struct asked { /* what one request came to */
    sl_rc rc;
    struct sl_net_response a;
    struct sl_err err;
    char text[4096]; /* the beginning of the body */
    size_t len;
};

static inline sl_rc ask_with(struct sl_net *net, struct sl_net_request q, struct asked *ret)
{
    struct sl_buf body = sl_buf_upto(ROOM);

    *ret = (struct asked){ 0 };
    if (q.buffer == NULL && q.append_to == NULL)
        q.append_to = &body;
    if (q.method == NULL)
        q.method = "GET";
    ret->rc = sl_net_send_http_with_retries(net, &q, &ret->a, &ret->err);
    ret->len = body.len;
    if (body.len > 0)
        memcpy(ret->text, body.at,
               body.len < sizeof ret->text - 1 ? body.len : sizeof ret->text - 1);
    sl_buf_clear(&body);
    return ret->rc;
}

static inline struct sl_net *new_net(const struct sl_net_settings *rules,
                                     const struct sl_net_trust *trust)
{
    struct sl_net *net = NULL;
    struct sl_err err = { 0 };

    if (sl_net_new(sl_os_real(), rules, trust, &net, &err) != SL_OK)
        printf("# no handle: %s\n", err.text);
    return net;
}

static inline struct sl_secret *secret_of(const char *text)
{
    struct sl_secret *s = NULL;

    if (sl_secret_copy((struct sl_view){ (const uint8_t *)text, strlen(text) }, &s, NULL) != SL_OK)
        abort();
    return s;
}

static inline uint64_t now_ms(void)
{
    return sl_os_real()->monotonic_ns(NULL) / 1000000u;
}

/* Show what was said where a check of `a` failed. */
static inline void tell(const char *what, const struct asked *a)
{
    printf("# %s: rc %d status %u: %s\n", what, (int)a->rc, a->a.status, a->err.text);
}
