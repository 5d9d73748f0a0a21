/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Performs the network tasks that need no open keeper. keeper/remote_requests.h describes them.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "client/serve.h"
#include "client/sftp.h"

static sl_rc set_job_result(struct sl_serve_job *job, struct sl_view result, struct sl_err *err)
{
    if (result.len > job->call.result_bytes)
        return sl_fail_memory(err);
    memcpy(job->result, result.at, result.len);
    job->reply.payload_bytes = (uint32_t)result.len;
    return SL_OK;
}

static sl_rc post_timestamp_request(struct sl_serve_job *job, struct sl_err *err)
{
    static const char *const headers[] = { "Content-Type: application/timestamp-query",
                                           "Accept: application/timestamp-reply" };
    const struct sl_net_request request = { .method = "POST",
                                            .url = job->url,
                                            .headers = headers,
                                            .header_count = 2,
                                            .body = &job->body,
                                            .body_count = 1,
                                            .buffer = job->result,
                                            .capacity = job->call.result_bytes };
    SL_AUTO_FREE(net) *net = NULL;
    struct sl_net_response response;

    SL_TRY(sl_net_new(job->config.os, job->config.net, NULL, &net, err));
    SL_TRY(sl_net_send_http_with_retries(net, &request, &response, err));
    if (response.status != 200)
        return sl_fail(err, SL_E_RETRY, _("the server answered with HTTP status %u"),
                       response.status);
    job->reply.payload_bytes = (uint32_t)response.bytes;
    return SL_OK;
}

/* The request is expected to fail, because the certificate is not trusted yet. It is sent only to
 * obtain the certificate. */
static sl_rc fetch_certificate_fingerprint(const struct sl_keeper_config *config,
                                           const struct sl_endpoint *e, char ret[SL_SSH_PIN_TEXT],
                                           struct sl_err *err)
{
    char server[SL_ENDPOINT_TEXT], url[SL_ENDPOINT_TEXT + 16];
    const struct sl_net_request request = { .method = "HEAD", .url = url };
    SL_AUTO_FREE(net) *net = NULL;
    uint8_t hash[SL_NET_FINGERPRINT];
    struct sl_net_response response;

    (void)snprintf(url, sizeof url, "https://%s/", sl_endpoint_format(e, server));
    SL_TRY(sl_net_new(config->os, config->net, NULL, &net, err));
    sl_rc rc = sl_net_send_http_with_retries(net, &request, &response, err);
    if (!sl_net_get_certificate_hash(net, hash))
        return rc != SL_OK ? rc
                           : sl_fail(err, SL_E_REFUSED, _("the server sent an invalid response"));
    sl_hex_encode((struct sl_view){ hash, sizeof hash }, ret);
    return SL_OK;
}

static sl_rc find_server_key_fingerprint(struct sl_serve_job *job, struct sl_err *err)
{
    char text[SL_SSH_PIN_TEXT] = "";
    struct sl_endpoint e;

    SL_TRY(sl_endpoint_from_config(&job->config, &e, err));
    const struct sl_ssh_args server = { .os = job->config.os,
                                        .net = job->config.net,
                                        .host = e.host,
                                        .user = e.url.user,
                                        .host_key = "",
                                        .port = e.url.port };
    if (job->call.operation == SL_OP_KNOWN_KEY)
        SL_TRY(sl_ssh_find_known_host_key(job->body, e.host, e.url.port, text, err));
    else if (strcmp(e.url.scheme, "sftp") == 0)
        SL_TRY(sl_ssh_fetch_host_fingerprint(&server, text, err));
    else
        SL_TRY(fetch_certificate_fingerprint(&job->config, &e, text, err));
    return set_job_result(job, sl_view_of(text), err);
}

static sl_rc find_sftp_home(struct sl_serve_job *job, struct sl_err *err)
{
    struct sl_net_url home = { 0 };

    SL_TRY(sl_sftp_find_home_dir(&job->config, &home, err));
    return set_job_result(job, sl_view_of(home.path), err);
}

static struct sl_view get_job_text(const struct sl_serve_job *job, enum sl_remote_call_text which)
{
    return job->texts[which] != NULL ? sl_secret_expose(job->texts[which]) : sl_view_of("");
}

static sl_rc compact_ssh_key(struct sl_serve_job *job, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_ssh_compact_rsa_private_key(get_job_text(job, SL_TEXT_CREDENTIALS),
                                          get_job_text(job, SL_TEXT_KEY_PASSPHRASE), &key, err));
    return set_job_result(job, sl_secret_expose(key), err);
}

sl_rc sl_serve_job_without_open_keeper(struct sl_serve_job *job, struct sl_err *err)
{
    switch (job->call.operation) {
    case SL_OP_TIMESTAMP: return post_timestamp_request(job, err);
    case SL_OP_FINGERPRINT:
    case SL_OP_KNOWN_KEY: return find_server_key_fingerprint(job, err);
    case SL_OP_SFTP_HOME: return find_sftp_home(job, err);
    default: assert(job->call.operation == SL_OP_COMPACT_KEY); return compact_ssh_key(job, err);
    }
}
