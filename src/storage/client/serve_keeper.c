/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens the one keeper of a network process, and passes each operation to its client.
 */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "client/serve.h"

void sl_client_met(struct sl_keeper *k, const struct sl_net_peer *peer)
{
    k->met = true;
    memcpy(k->key, peer->key, sizeof peer->key);
}

void sl_server_clear(struct sl_server *s)
{
    sl_keeper_free(SL_TAKE(s->keeper));
    sl_secret_free(SL_TAKE(s->credentials));
}

static const struct sl_client *client_for(const char *scheme)
{
    return strcmp(scheme, "keep") == 0   ? &sl_keep_client
           : strcmp(scheme, "s3") == 0   ? &sl_s3_client
           : strcmp(scheme, "sftp") == 0 ? &sl_sftp_client
                                         : &sl_dav_client;
}

static sl_rc open_keeper(struct sl_server *s, struct sl_job *job, struct sl_err *err)
{
    struct sl_endpoint endpoint;

    sl_server_clear(s);
    SL_TRY(sl_endpoint_of(&job->at, &endpoint, err));
    s->client = client_for(endpoint.url.scheme);
    SL_AUTO_FREE(keeper) *k = calloc(1, s->client->kind.bytes);
    if (k == NULL)
        return sl_fail_memory(err);
    k->kind = &s->client->kind;
    memcpy(k->plain, endpoint.plain, sizeof k->plain);
    memcpy(k->host, endpoint.url.host, sizeof k->host);
    SL_TRY(k->kind->open(k, &job->at, err));
    s->credentials = SL_TAKE(job->texts[SL_TEXT_CREDENTIALS]); /* the client borrows them */
    s->keeper = SL_TAKE(k);
    return SL_OK;
}

struct batch {
    struct sl_server *server;
    size_t len;
    uint8_t names[SL_LISTED_MAX * SL_LISTED_BYTES];
};

static sl_rc send_batch(struct batch *b, struct sl_err *err)
{
    struct sl_reply reply = { .type = SL_REPLY_NAMES, .names = { b->names, b->len } };

    b->len = 0;
    return reply.names.len == 0 || sl_server_reply(b->server, &reply)
               ? SL_OK
               : sl_fail(err, SL_E_CANCELLED, _("stopped"));
}

static sl_rc add_to_batch(void *context, const struct sl_object *name, uint64_t bytes,
                          struct sl_err *err)
{
    struct batch *b = context;

    sl_listed_write(name, bytes, b->names + b->len);
    b->len += SL_LISTED_BYTES;
    return b->len == sizeof b->names ? send_batch(b, err) : SL_OK;
}

static sl_rc list(struct sl_server *s, struct sl_job *job, struct sl_err *err)
{
    struct batch batch = { .server = s };
    sl_rc rc = s->keeper->kind->list(s->keeper, job->call.object_kind, add_to_batch, &batch,
                                     &job->reply.number, err);

    SL_TRY(send_batch(&batch, err));
    return rc;
}

static sl_rc measure_pace(struct sl_keeper *k, struct sl_job *job, struct sl_err *err)
{
    struct sl_keeper_pace pace = { 0 };

    SL_TRY(k->kind->pace(k, job->body, job->result, &pace, err));
    job->reply.number = pace.write_ns;
    job->reply.read_ns = pace.read_ns;
    job->reply.yes = pace.left;
    job->reply.follows = pace.read_ns > 0 ? job->call.result_bytes : 0;
    memcpy(job->text, pace.no.text, sizeof job->text);
    return SL_OK;
}

sl_rc sl_serve_keeper(struct sl_server *s, struct sl_job *job, struct sl_err *err)
{
    const struct sl_call *call = &job->call;
    struct sl_object name = { .kind = call->object_kind };
    struct sl_reply *reply = &job->reply;
    struct sl_keeper *k = s->keeper;

    if (call->operation == SL_OP_OPEN)
        return open_keeper(s, job, err);
    memcpy(name.name, call->object_name, sizeof name.name);
    k->says = call->adds_entries;
    k->etag_is_md5 |= call->etag_is_md5;
    switch (call->operation) {
    case SL_OP_PUT: return k->kind->put(k, &name, &job->body, 1, err);
    case SL_OP_GET:
        reply->follows = call->result_bytes;
        return k->kind->get(k, &name, call->from, call->result_bytes, job->result, err);
    case SL_OP_READ_BACK:
        SL_TRY(s->client->read_back(k, &name, job->result, &reply->evidence.forbidden, err));
        reply->follows = reply->evidence.forbidden ? 0 : call->result_bytes;
        return SL_OK;
    case SL_OP_DIGEST: return s->client->digest(k, &name, call->nonce, &reply->evidence, err);
    case SL_OP_HOLDS: return k->kind->holds(k, &name, &reply->yes, err);
    case SL_OP_LIST: return list(s, job, err);
    case SL_OP_SPACE: return k->kind->space(k, &reply->number, err);
    case SL_OP_POWERS: return k->kind->powers(k, &reply->powers, err);
    case SL_OP_PACE: return measure_pace(k, job, err);
    case SL_OP_NOTE: return k->kind->note(k, job->text, err);
    case SL_OP_ALLOW_ENTRIES: return s->client->allow_entries(k, err);
    case SL_OP_MEET: k->kind->meet(k); return SL_OK;
    case SL_OP_REMOVE_FOLDER:
        if (s->client->remove_folder != NULL)
            s->client->remove_folder(k);
        return SL_OK;
    default:
        assert(call->operation == SL_OP_CLOSE);
        sl_server_clear(s);
        return SL_OK;
    }
}
