/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Carries out the tasks of keeper/remote_requests.h.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/serve.h"
#include "client/sftp.h"

static sl_rc answer_with(struct sl_job *job, struct sl_view result, struct sl_err *err)
{
    if (result.len > job->call.result_bytes)
        return sl_fail_memory(err);
    memcpy(job->result, result.at, result.len);
    job->reply.follows = (uint32_t)result.len;
    return SL_OK;
}

static sl_rc post_timestamp(struct sl_job *job, struct sl_err *err)
{
    static const char *const headers[] = { "Content-Type: application/timestamp-query",
                                           "Accept: application/timestamp-reply" };
    const struct sl_net_request q = { .method = "POST",
                                      .url = job->url,
                                      .headers = headers,
                                      .header_count = 2,
                                      .body = &job->body,
                                      .body_count = 1,
                                      .to = job->result,
                                      .room = job->call.result_bytes };
    SL_AUTO_FREE(net) *net = NULL;
    struct sl_net_answer answer;

    SL_TRY(sl_net_new(job->at.os, job->at.net, NULL, &net, err));
    SL_TRY(sl_net_ask(net, &q, &answer, err));
    if (answer.status != 200)
        return sl_fail(err, SL_E_RETRY, _("the server answered with HTTP status %u"),
                       answer.status);
    job->reply.follows = (uint32_t)answer.bytes;
    return SL_OK;
}

/* The request is expected to fail, because nobody trusts this certificate yet. */
static sl_rc certificate_fingerprint(const struct sl_keeper_at *at, const struct sl_endpoint *e,
                                     char ret[SL_SSH_PIN_TEXT], struct sl_err *err)
{
    char server[SL_ENDPOINT_TEXT], url[SL_ENDPOINT_TEXT + 16];
    const struct sl_net_request request = { .method = "HEAD", .url = url };
    SL_AUTO_FREE(net) *net = NULL;
    uint8_t hash[SL_NET_FINGERPRINT];
    struct sl_net_answer answer;

    (void)snprintf(url, sizeof url, "https://%s/", sl_endpoint_text(e, server));
    SL_TRY(sl_net_new(at->os, at->net, NULL, &net, err));
    sl_rc rc = sl_net_ask(net, &request, &answer, err);
    if (!sl_net_certificate(net, hash))
        return rc != SL_OK ? rc
                           : sl_fail(err, SL_E_REFUSED, _("the server sent an invalid response"));
    sl_hex_write((struct sl_view){ hash, sizeof hash }, ret);
    return SL_OK;
}

static sl_rc find_fingerprint(struct sl_job *job, struct sl_err *err)
{
    char text[SL_SSH_PIN_TEXT] = "";
    struct sl_endpoint e;

    SL_TRY(sl_endpoint_of(&job->at, &e, err));
    const struct sl_ssh_at server = { .os = job->at.os,
                                      .net = job->at.net,
                                      .host = e.host,
                                      .user = e.url.user,
                                      .host_key = "",
                                      .port = e.url.port };
    if (job->call.operation == SL_OP_KNOWN_KEY)
        SL_TRY(sl_ssh_known_key(job->body, e.host, e.url.port, text, err));
    else if (strcmp(e.url.scheme, "sftp") == 0)
        SL_TRY(sl_ssh_fingerprint(&server, text, err));
    else
        SL_TRY(certificate_fingerprint(&job->at, &e, text, err));
    return answer_with(job, sl_view_of(text), err);
}

static sl_rc find_sftp_home(struct sl_job *job, struct sl_err *err)
{
    struct sl_url home = { 0 };

    SL_TRY(sl_sftp_home(&job->at, &home, err));
    return answer_with(job, sl_view_of(home.path), err);
}

static struct sl_view text_of(const struct sl_job *job, enum sl_call_text which)
{
    return job->texts[which] != NULL ? sl_secret_expose(job->texts[which]) : sl_view_of("");
}

static sl_rc shorten_key(struct sl_job *job, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_ssh_shorten(text_of(job, SL_TEXT_CREDENTIALS), text_of(job, SL_TEXT_KEY_PASSPHRASE),
                          &key, err));
    return answer_with(job, sl_secret_expose(key), err);
}

sl_rc sl_serve_request(struct sl_job *job, struct sl_err *err)
{
    switch (job->call.operation) {
    case SL_OP_TIMESTAMP: return post_timestamp(job, err);
    case SL_OP_FINGERPRINT:
    case SL_OP_KNOWN_KEY: return find_fingerprint(job, err);
    case SL_OP_SFTP_HOME: return find_sftp_home(job, err);
    default: assert(job->call.operation == SL_OP_SHORTEN_KEY); return shorten_key(job, err);
    }
}
