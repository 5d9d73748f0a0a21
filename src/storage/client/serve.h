/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Serves the calls of keeper/remote_protocol.h, in the network process.
 */
#pragma once

#include "client/client.h"

struct sl_serve_state { /* set the first five members, and leave the others zero */
    const struct sl_os *os;
    const struct sl_net_sandbox *sandbox;
    /* These move all bytes to or from the main process, or return false. */
    bool (*send)(void *ctx, struct sl_view bytes);
    bool (*receive)(void *ctx, uint8_t *to, size_t count);
    void *ctx;

    bool disconnected; /* from the main process */
    struct sl_net_settings settings;
    struct sl_net_sleep_record sleep_record;
    /* progress since the last report */
    uint64_t reported_ns, reported_progress_ns, progress_ns, acked_bytes;
    unsigned stalled_s;
    /* the open keeper, or NULL */
    const struct sl_client *client;
    struct sl_keeper *keeper;
    struct sl_secret *credentials;
};

/* Receives one call, carries it out and replies. Returns false if the process should end. */
bool sl_serve_one_call(struct sl_serve_state *s);
/* Closes the keeper. */
void sl_serve_state_clear(struct sl_serve_state *s);

/* ---- shared by the serve*.c files ---- */

struct sl_serve_job { /* one call */
    struct sl_remote_call_header call;
    struct sl_secret *texts[SL_TEXT_COUNT]; /* NULL if empty */
    char url[SL_NET_URL_MAX + 1], labels[SL_KEEPER_LABELS_MAX + 1];
    struct sl_keeper_config config;
    struct sl_view body;
    uint8_t *buffer; /* holds the body and the result */
    uint8_t *result; /* call.result_bytes */
    struct sl_remote_reply reply;
    struct sl_err remark; /* the message of the reply, if the call succeeds */
};

/* serve_progress.c: applies a call's network settings; sends a reply with the latest progress. */
void sl_serve_configure_network(struct sl_serve_state *s, const struct sl_remote_call_header *call);
bool sl_serve_send_reply_with_progress(struct sl_serve_state *s, struct sl_remote_reply *reply);
/* serve_keeper.c has the operations on a keeper, and serve_requests.c the others. */
sl_rc sl_serve_dispatch_keeper_operation(struct sl_serve_state *s, struct sl_serve_job *job,
                                         struct sl_err *err);
sl_rc sl_serve_job_without_open_keeper(struct sl_serve_job *job, struct sl_err *err);
