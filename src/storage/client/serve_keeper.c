/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens the only keeper of a network process, and passes each operation to the client for its
 * protocol.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/serve.h"

void sl_client_save_responding_server_key(struct sl_keeper *k, const struct sl_net_peer *peer)
{
    k->has_responded = true;
    memcpy(k->key, peer->key, sizeof peer->key);
}

void sl_serve_state_clear(struct sl_serve_state *s)
{
    sl_keeper_free(SL_TAKE(s->keeper));
    sl_secret_free(SL_TAKE(s->credentials));
}

static const struct sl_client *client_for_scheme(const char *scheme)
{
    return strcmp(scheme, "keep") == 0   ? &sl_keep_client
           : strcmp(scheme, "s3") == 0   ? &sl_s3_client
           : strcmp(scheme, "sftp") == 0 ? &sl_sftp_client
                                         : &sl_dav_client;
}

static sl_rc open_keeper(struct sl_serve_state *s, struct sl_serve_job *job, struct sl_err *err)
{
    struct sl_endpoint endpoint;

    sl_serve_state_clear(s);
    SL_TRY(sl_endpoint_from_config(&job->config, &endpoint, err));
    s->client = client_for_scheme(endpoint.url.scheme);
    SL_AUTO_FREE(keeper) *k = calloc(1, s->client->kind.handle_size);
    if (k == NULL)
        return sl_fail_memory(err);
    k->kind = &s->client->kind;
    memcpy(k->display_name, endpoint.display_name, sizeof k->display_name);
    memcpy(k->host, endpoint.url.host, sizeof k->host);
    SL_TRY(k->kind->open(k, &job->config, err));
    /* The open keeper points to the credentials, so they must outlive this job. */
    s->credentials = SL_TAKE(job->texts[SL_TEXT_CREDENTIALS]);
    s->keeper = SL_TAKE(k);
    return SL_OK;
}

struct batch {
    struct sl_serve_state *server;
    size_t len;
    uint8_t names[SL_LIST_ITEMS_MAX * SL_LIST_ITEM_BYTES];
};

static sl_rc send_batch_of_object_names(struct batch *b, struct sl_err *err)
{
    struct sl_remote_reply reply = { .type = SL_REPLY_NAMES, .names = { b->names, b->len } };

    b->len = 0;
    return reply.names.len == 0 || sl_serve_send_reply_with_progress(b->server, &reply)
               ? SL_OK
               : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

static sl_rc batch_name(void *ctx, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct batch *b = ctx;

    sl_remote_encode_list_item(name, bytes, b->names + b->len);
    b->len += SL_LIST_ITEM_BYTES;
    return b->len == sizeof b->names ? send_batch_of_object_names(b, err) : SL_OK;
}

static sl_rc list_in_batches(struct sl_serve_state *s, struct sl_serve_job *job, struct sl_err *err)
{
    struct batch batch = { .server = s };
    sl_rc rc = s->keeper->kind->list(s->keeper, job->call.object_kind, batch_name, &batch,
                                     &job->reply.number, err);

    SL_TRY(send_batch_of_object_names(&batch, err));
    return rc;
}

static sl_rc measure_speed(struct sl_keeper *k, struct sl_serve_job *job, struct sl_err *err)
{
    struct sl_keeper_speed speed = { 0 };

    SL_TRY(k->kind->measure_speed(k, job->body, job->result, &speed, err));
    job->reply.number = speed.write_ns;
    job->reply.read_ns = speed.read_ns;
    job->reply.flag = speed.probe_remains;
    job->reply.payload_bytes = speed.read_ns > 0 ? job->call.result_bytes : 0;
    job->remark = speed.refusal;
    return SL_OK;
}

static sl_rc get_status_note(struct sl_keeper *k, struct sl_serve_job *job, struct sl_err *err)
{
    struct sl_keeper_note note = { 0 };

    SL_TRY(k->kind->get_status_note(k, &note, err));
    job->remark = *SL_MESSAGE_AS_ERROR(note.text);
    return SL_OK;
}

sl_rc sl_serve_dispatch_keeper_operation(struct sl_serve_state *s, struct sl_serve_job *job,
                                         struct sl_err *err)
{
    const struct sl_remote_call_header *call = &job->call;
    struct sl_object name = { .kind = call->object_kind };
    struct sl_remote_reply *reply = &job->reply;
    struct sl_keeper *k = s->keeper;

    if (call->operation == SL_OP_OPEN)
        return open_keeper(s, job, err);
    memcpy(name.name, call->object_name, sizeof name.name);
    k->may_use_entry_token = call->may_use_entry_token;
    k->etag_is_md5 |= call->etag_is_md5;
    switch (call->operation) {
    case SL_OP_PUT: return k->kind->put(k, &name, &job->body, 1, err);
    case SL_OP_GET:
        reply->payload_bytes = call->result_bytes;
        return k->kind->get(k, &name, call->from, call->result_bytes, job->result, err);
    case SL_OP_READ_BACK:
        SL_TRY(s->client->read_back(k, &name, job->result, &reply->evidence.forbidden, err));
        reply->payload_bytes = reply->evidence.forbidden ? 0 : call->result_bytes;
        return SL_OK;
    case SL_OP_DIGEST: return s->client->get_digest(k, &name, call->nonce, &reply->evidence, err);
    case SL_OP_HAS_OBJECT: return k->kind->has_object(k, &name, &reply->flag, err);
    case SL_OP_LIST: return list_in_batches(s, job, err);
    case SL_OP_FREE_SPACE: return k->kind->get_free_space(k, &reply->number, err);
    case SL_OP_TEST_PERMISSIONS: return k->kind->test_permissions(k, &reply->permissions, err);
    case SL_OP_MEASURE_SPEED: return measure_speed(k, job, err);
    case SL_OP_STATUS_NOTE: return get_status_note(k, job, err);
    case SL_OP_ENABLE_ENTRY_TOKEN: return s->client->enable_entry_token(k, err);
    case SL_OP_PING: k->kind->ping(k); return SL_OK;
    case SL_OP_REMOVE_FOLDER:
        if (s->client->remove_folder != NULL)
            s->client->remove_folder(k);
        return SL_OK;
    default:
        assert(call->operation == SL_OP_CLOSE);
        sl_serve_state_clear(s);
        return SL_OK;
    }
}
