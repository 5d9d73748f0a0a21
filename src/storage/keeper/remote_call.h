/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Calls a network process, which may have been taken over by the server that it talks to. After a
 * failure of the process itself, or a cancellation, the process is killed and the next call starts
 * another.
 */
#pragma once

#include "keeper/remote_protocol.h"
#include "keeper/remote_transport.h"

struct sl_remote { /* one network process at a time, always for the same server */
    const struct sl_os *os;
    const struct sl_net_settings *settings;
    struct sl_endpoint endpoint;
    struct sl_transport *transport; /* NULL: no process is running */
    bool is_open;                   /* SL_OP_OPEN has succeeded in this process */
    /* According to the dialler. `address` stays "" with a network proxy. */
    bool connected, is_this_machine;
    char address[46];
};

struct sl_remote_request {
    /* sl_remote_call() fills in the network settings and the lengths */
    struct sl_remote_call_header call;
    struct sl_view texts[SL_TEXT_COUNT];
    const struct sl_view *body;
    size_t body_count;
    /* The bytes that follow the reply go to `to`. If that is NULL, they are read into `scratch`
     * piece by piece, and compared with `expected`, which is never sent. */
    uint8_t *to;
    struct sl_aligned_memory scratch;
    const struct sl_view *expected;
    size_t expected_count;
    sl_keeper_object_fn each; /* for SL_OP_LIST */
    void *ctx;
    uint64_t names_max;
    /* The caller repeats the call if a suspend interrupts it before any name is listed. */
    bool repeatable;
};

struct sl_remote_result {
    struct sl_remote_reply reply;     /* without its views; all zero if none arrived */
    char text[SL_REPLY_TEXT_MAX + 1]; /* the reply's text, safe to show */
    uint64_t listed;                  /* names passed to `each` */
    bool as_expected;                 /* bytes followed, and all equal `expected` */
    bool died;                        /* the process ended during the call */
};

/* Starts no process yet. With `config->url` NULL, the process will be unable to connect. */
sl_rc sl_remote_init(const struct sl_keeper_config *config, struct sl_remote *ret,
                     struct sl_err *err);
/* Kills the process, if there is one. */
void sl_remote_clear(struct sl_remote *r);
/* Stops the process if it has died, or has sent something since its last call. */
void sl_remote_drop_faulty_process(struct sl_remote *r);
/* Returns a request with the keeper's address, labels, folder and credentials, and the proxy. */
struct sl_remote_request sl_remote_make_keeper_request(enum sl_remote_operation operation,
                                                       const struct sl_keeper_config *config);

/* Returns the result code of the operation or of `each`; SL_E_CANCELLED if the user cancelled; or
 * SL_E_RETRY if the process cannot start, dies, is late or replies wrongly. Always sets *ret. */
sl_rc sl_remote_call(struct sl_remote *r, const struct sl_remote_request *request,
                     struct sl_remote_result *ret, struct sl_err *err);
/* Fails with the reply's text after the server's name, so that no line begins with that text. */
sl_rc sl_remote_fail_with_reply(const struct sl_remote *r, const struct sl_remote_result *result,
                                sl_rc rc, struct sl_err *err);
/* Reports a reply that breaks the protocol. Returns SL_E_RETRY. */
sl_rc sl_remote_fail_bad_reply(struct sl_err *err);
