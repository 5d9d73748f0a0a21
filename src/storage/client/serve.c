/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Receives one call from the main process, dispatches it, and sends the result.
 */
#include "client/serve.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The buffer is released after each call, so that an idle process needs little memory. */
static void job_clear(struct sl_serve_job *job)
{
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        sl_secret_free(job->texts[i]);
    free(job->buffer);
}

/* Copies `text` as a string, truncated to `size` bytes. Leaves `ret` unchanged if `text` is
 * NULL. */
static void copy_text(const struct sl_secret *text, char *ret, size_t size)
{
    if (text == NULL)
        return;
    const struct sl_view bytes = sl_secret_expose(text);
    const size_t len = bytes.len < size ? bytes.len : size - 1;
    memcpy(ret, bytes.at, len);
    ret[len] = '\0';
}

static bool receive_job(struct sl_serve_state *s, struct sl_serve_job *job)
{
    const struct sl_remote_call_header *call = &job->call;

    if (!s->receive(s->ctx, (uint8_t *)&job->call, sizeof job->call))
        return false;
    for (size_t i = 0; i < SL_TEXT_COUNT; i++)
        if (call->text_bytes[i] > 0 &&
            (sl_secret_new_zeroed(call->text_bytes[i], &job->texts[i], NULL) != SL_OK ||
             !s->receive(s->ctx, sl_secret_fill(job->texts[i]), call->text_bytes[i])))
            return false;
    const size_t bytes = (size_t)call->body_bytes + call->result_bytes;
    job->buffer = sl_aligned_alloc(bytes > 0 ? bytes : 1);
    if (job->buffer == NULL || !s->receive(s->ctx, job->buffer, call->body_bytes))
        return false;
    job->body = (struct sl_view){ job->buffer, call->body_bytes };
    job->result = job->buffer + call->body_bytes;
    copy_text(job->texts[SL_TEXT_PROXY], s->settings.proxy, sizeof s->settings.proxy);
    copy_text(job->texts[SL_TEXT_URL], job->url, sizeof job->url);
    copy_text(job->texts[SL_TEXT_LABELS], job->labels, sizeof job->labels);
    job->config = (struct sl_keeper_config){ .os = s->os,
                                             .net = &s->settings,
                                             .url = job->url,
                                             .labels = job->labels,
                                             .credentials = job->texts[SL_TEXT_CREDENTIALS],
                                             .folder = &call->folder,
                                             .create = call->create };
    return true;
}

bool sl_serve_one_call(struct sl_serve_state *s)
{
    __attribute__((cleanup(job_clear))) struct sl_serve_job job = { .reply.type = SL_REPLY_DONE };
    struct sl_remote_reply *reply = &job.reply;
    struct sl_err err = { 0 };

    if (!receive_job(s, &job))
        return false;
    sl_serve_configure_network(s, &job.call);
    reply->rc = job.call.operation >= SL_OP_TIMESTAMP
                    ? sl_serve_job_without_open_keeper(&job, &err)
                    : sl_serve_dispatch_keeper_operation(s, &job, &err);
    const struct sl_err *message = reply->rc == SL_OK ? &job.remark : &err;
    reply->text = sl_view_of(message->text);
    reply->kind = message->meaning.kinds[0];
    if (reply->rc != SL_OK) {
        reply->reason = err.kind;
        reply->payload_bytes = 0;
    }
    if (s->keeper != NULL) {
        reply->has_responded = s->keeper->has_responded;
        memcpy(reply->key, s->keeper->key, sizeof reply->key);
    }
    return sl_serve_send_reply_with_progress(s, reply) &&
           s->send(s->ctx, (struct sl_view){ job.result, reply->payload_bytes });
}
