/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs single tasks in a network process, and checks the form of their results.
 */
#include "keeper/remote_requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "keeper/remote_call.h"

#define COMPACT_KEY_MAX 8192u

/* If `server` is NULL, the network process cannot connect anywhere. *len is the size of `to` on
 * entry, and the size of the result on return. */
static sl_rc call_in_new_process(const struct sl_keeper_config *server,
                                 struct sl_remote_request request, void *to, size_t *len,
                                 struct sl_err *err)
{
    const struct sl_keeper_config offline = { .os = sl_os_real() };
    __attribute__((cleanup(sl_remote_clear))) struct sl_remote remote = { 0 };
    struct sl_remote_result result;

    SL_TRY(sl_remote_init(server != NULL ? server : &offline, &remote, err));
    /* Only SL_OP_SFTP_HOME logs in, so no other task may use the SSH agent. */
    remote.endpoint.uses_agent &= request.call.operation == SL_OP_SFTP_HOME;
    request.to = to;
    request.call.result_bytes = (uint32_t)*len;
    SL_TRY(sl_remote_call(&remote, &request, &result, err));
    *len = result.reply.payload_bytes;
    return SL_OK;
}

sl_rc sl_remote_fetch_timestamp(const struct sl_os *os, const struct sl_net_settings *settings,
                                const char *url, struct sl_view request, struct sl_buf *reply,
                                struct sl_err *err)
{
    char without_query[SL_NET_URL_MAX + 1];
    size_t len = reply->limit - reply->len;

    (void)snprintf(without_query, sizeof without_query, "%.*s", (int)strcspn(url, "?#"), url);
    const struct sl_keeper_config config = {
        .os = os, .net = settings, .url = without_query, .labels = ""
    };
    struct sl_remote_request call = sl_remote_make_keeper_request(SL_OP_TIMESTAMP, &config);
    call.texts[SL_TEXT_URL] = sl_view_of(url);
    call.body = &request;
    call.body_count = 1;
    uint8_t *bytes = malloc(len);
    if (bytes == NULL)
        return sl_fail_memory(err);
    sl_rc rc = call_in_new_process(&config, call, bytes, &len, err);
    if (rc == SL_OK)
        rc = sl_buf_put(reply, (struct sl_view){ bytes, len }, err);
    free(bytes);
    return rc;
}

/* The format is checked strictly, because this untrusted text is shown to the user and becomes a
 * keeper's label. */
static bool is_fingerprint(const char *text)
{
    static const char base64[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    if (strncmp(text, "SHA256:", 7) != 0)
        return strspn(text, "0123456789abcdef") == 64 && text[64] == '\0';
    if (strspn(text + 7, base64) != 43 || text[50] != ' ')
        return false;
    const char *type = text + 51;
    return type[strspn(type, "abcdefghijklmnopqrstuvwxyz0123456789-")] == '\0';
}

static sl_rc call_for_fingerprint(const struct sl_keeper_config *server,
                                  struct sl_remote_request request, char ret[SL_FINGERPRINT_TEXT],
                                  struct sl_err *err)
{
    char text[SL_FINGERPRINT_TEXT] = "";
    size_t len = sizeof text - 1;

    SL_TRY(call_in_new_process(server, request, text, &len, err));
    if (!is_fingerprint(text))
        return sl_remote_fail_bad_reply(err);
    memcpy(ret, text, sizeof text);
    return SL_OK;
}

sl_rc sl_remote_fetch_fingerprint(const struct sl_keeper_config *config,
                                  char ret[SL_FINGERPRINT_TEXT], struct sl_err *err)
{
    struct sl_remote_request request = sl_remote_make_keeper_request(SL_OP_FINGERPRINT, config);

    request.texts[SL_TEXT_CREDENTIALS] = (struct sl_view){ 0 };
    return call_for_fingerprint(config, request, ret, err);
}

sl_rc sl_remote_find_sftp_home_dir(const struct sl_keeper_config *config, struct sl_net_url *ret,
                                   struct sl_err *err)
{
    char path[sizeof ret->path] = "";
    size_t len = sizeof path - 1;

    SL_TRY(call_in_new_process(config, sl_remote_make_keeper_request(SL_OP_SFTP_HOME, config), path,
                               &len, err));
    /* Without a leading '/', the path would become part of the host name in the URL. */
    if (path[0] != '/')
        return sl_remote_fail_bad_reply(err);
    memcpy(ret->path, path, sizeof path);
    return SL_OK;
}

sl_rc sl_remote_find_known_host_key(struct sl_view known_hosts, const char *url,
                                    char ret[SL_FINGERPRINT_TEXT], struct sl_err *err)
{
    const struct sl_remote_request request = { .call.operation = SL_OP_KNOWN_KEY,
                                               .texts[SL_TEXT_URL] = sl_view_of(url),
                                               .body = &known_hosts,
                                               .body_count = 1 };

    return call_for_fingerprint(NULL, request, ret, err);
}

sl_rc sl_remote_compact_ssh_key(struct sl_view key, struct sl_view passphrase,
                                struct sl_secret **ret, struct sl_err *err)
{
    const struct sl_remote_request request = {
        .call.operation = SL_OP_COMPACT_KEY,
        .texts = { [SL_TEXT_CREDENTIALS] = key, [SL_TEXT_KEY_PASSPHRASE] = passphrase },
    };
    SL_AUTO_FREE(secret) *buffer = NULL;
    size_t len = COMPACT_KEY_MAX;

    SL_TRY(sl_secret_new_zeroed(len, &buffer, err));
    SL_TRY(call_in_new_process(NULL, request, sl_secret_fill(buffer), &len, err));
    return sl_secret_copy((struct sl_view){ sl_secret_expose(buffer).at, len }, ret, err);
}
