/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serves the calls of keeper/remote_protocol.h, in the network process.
 */
#pragma once

#include "client/client.h"

struct sl_server { /* set the first five members, and leave the others zero */
    const struct sl_os *os;
    const struct sl_net_sandbox *sandbox;
    /* These move all bytes to or from the main process, or return false. */
    bool (*send)(void *context, struct sl_view bytes);
    bool (*receive)(void *context, uint8_t *to, size_t count);
    void *context;

    bool disconnected; /* from the main process */
    struct sl_net_rules rules;
    struct sl_net_sleep sleep;
    /* progress since the last report */
    uint64_t reported_ns, reported_moved_ns, moved_ns, acknowledged;
    unsigned stalled_s;
    /* the open keeper, or NULL */
    const struct sl_client *client;
    struct sl_keeper *keeper;
    struct sl_secret *credentials;
};

/* Receives one call, carries it out and replies. Returns false if the process should end. */
bool sl_serve_call(struct sl_server *s);
/* Closes the keeper. */
void sl_server_clear(struct sl_server *s);

/* ---- shared by the serve*.c files ---- */

struct sl_job { /* one call */
    struct sl_call call;
    struct sl_secret *texts[SL_TEXT_COUNT]; /* NULL if empty */
    char url[SL_NET_URL_MAX + 1], labels[SL_KEEPER_LABELS_MAX + 1];
    struct sl_keeper_at at;
    struct sl_view body;
    uint8_t *buffer; /* holds the body and the result */
    uint8_t *result; /* call.result_bytes */
    struct sl_reply reply;
    char text[SL_REPLY_TEXT_MAX + 1]; /* for the reply, if the call succeeds */
};

/* serve_progress.c: applies a call's network settings; sends a reply with the latest progress. */
void sl_server_configure(struct sl_server *s, const struct sl_call *call);
bool sl_server_reply(struct sl_server *s, struct sl_reply *reply);
/* serve_keeper.c has the operations on a keeper, and serve_requests.c the others. */
sl_rc sl_serve_keeper(struct sl_server *s, struct sl_job *job, struct sl_err *err);
sl_rc sl_serve_request(struct sl_job *job, struct sl_err *err);
