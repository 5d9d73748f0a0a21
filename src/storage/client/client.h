/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The interface of the clients for keep://, S3, SFTP and WebDAV. They parse what servers send, so
 * they run only in the network process. The operations are those of keeper/keeper.h, except that a
 * client verifies nothing: it fetches evidence for keeper/remote_proof.c.
 */
#pragma once

#include "durable/store.h"
#include "format/setup.h"
#include "keeper/remote_endpoint.h"
#include "keeper/remote_protocol.h"

/* A client needs only the operations that its kind in keeper/remote_keeper.c forwards. */
struct sl_client {
    struct sl_keeper_kind kind;
    sl_rc (*get_digest)(struct sl_keeper *k, const struct sl_object *name,
                        const uint8_t nonce[SL_KEEP_NONCE_BYTES], struct sl_remote_evidence *ret,
                        struct sl_err *err);
    /* Reads the whole object past any cache, or succeeds with *forbidden set. */
    sl_rc (*read_back)(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                       bool *forbidden, struct sl_err *err);
    sl_rc (*enable_entry_token)(struct sl_keeper *k, struct sl_err *err);
    void (*remove_folder)(struct sl_keeper *k); /* NULL: this kind has no folders to remove */
};

extern const struct sl_client sl_keep_client, sl_s3_client, sl_sftp_client, sl_dav_client;

/* Records that the server has responded, and the key that it showed. */
void sl_client_save_responding_server_key(struct sl_keeper *k, const struct sl_net_peer *peer);
