/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the address and labels of a remote keeper say about its server. The main process works this
 * out itself, so a network process cannot choose where it connects or which server it counts as.
 */
#pragma once

#include "keeper/keeper.h"
#include "net/net.h"

struct sl_endpoint {
    struct sl_net_url url; /* with the default port filled in */
    char host[256];        /* to connect to: url.host, or BUCKET.HOST for S3 with style=virtual */
    bool tls;
    bool is_remote;  /* not this machine, as far as the address shows */
    bool uses_agent; /* SFTP with neither a key nor a password */
    enum { SL_PIN_NONE, SL_PIN_CERTIFICATE, SL_PIN_KEY } pinned;
    uint8_t pin[SL_NET_FINGERPRINT];
    char display_name[SL_KEEPER_DISPLAY_TEXT]; /* the keeper's location, for messages */
};

/* Uses `url`, `labels`, `credentials` and `net`. Also accepts http:// and https://. SL_E_USAGE says
 * what is wrong. */
sl_rc sl_endpoint_from_config(const struct sl_keeper_config *config, struct sl_endpoint *ret,
                              struct sl_err *err);
/* Writes "HOST:PORT" for messages and URLs, with brackets around an IPv6 address. */
#define SL_ENDPOINT_TEXT 272u
const char *sl_endpoint_format(const struct sl_endpoint *e, char ret[SL_ENDPOINT_TEXT]);
