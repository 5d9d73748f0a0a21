/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Parses untrusted requests of the SSH agent protocol. The agent would sign any bytes, such as a
 * statement or a commit, so the bytes must be a login request (RFC 4252, section 7).
 */
#include "dialler/agent_filter.h"

#include <byteswap.h>

enum {
    SSH_AGENTC_REQUEST_IDENTITIES = 11,
    SSH_AGENTC_SIGN_REQUEST = 13,
    SSH_MSG_USERAUTH_REQUEST = 50,
};
enum { SSH_AGENT_RSA_SHA2_256 = 2, SSH_AGENT_RSA_SHA2_512 = 4 };
/* A session id is a hash, from SHA-1 to SHA-512. */
enum { SESSION_ID_MIN = 20, SESSION_ID_MAX = 64 };

static uint32_t read_u32_be(struct sl_cur *c)
{
    return bswap_32(sl_cur_u32(c));
}

static struct sl_view read_ssh_string(struct sl_cur *c)
{
    return sl_cur_take(c, read_u32_be(c));
}

uint32_t sl_agent_message_length(const uint8_t header[SL_AGENT_HEADER_BYTES])
{
    struct sl_cur c = sl_cur_over((struct sl_view){ header, SL_AGENT_HEADER_BYTES });

    return read_u32_be(&c);
}

static bool is_ssh_login_request_for_user(struct sl_view data, const char *user)
{
    struct sl_cur c = sl_cur_over(data);
    const struct sl_view session_id = read_ssh_string(&c);
    const uint8_t type = sl_cur_u8(&c);
    const struct sl_view account = read_ssh_string(&c);
    const struct sl_view service = read_ssh_string(&c);
    const struct sl_view method = read_ssh_string(&c);
    const uint8_t has_signature = sl_cur_u8(&c);

    (void)read_ssh_string(&c); /* Skip the algorithm's name. */
    (void)read_ssh_string(&c); /* Skip the public key or certificate. */
    return sl_cur_done(&c) && session_id.len >= SESSION_ID_MIN &&
           session_id.len <= SESSION_ID_MAX && type == SSH_MSG_USERAUTH_REQUEST &&
           sl_view_is(account, user) && sl_view_is(service, "ssh-connection") &&
           sl_view_is(method, "publickey") && has_signature == 1;
}

bool sl_agent_request_is_allowed(struct sl_view request, const char *user)
{
    struct sl_cur c = sl_cur_over(request);
    const uint8_t type = sl_cur_u8(&c);

    if (type != SSH_AGENTC_SIGN_REQUEST)
        return type == SSH_AGENTC_REQUEST_IDENTITIES && sl_cur_done(&c);
    (void)read_ssh_string(&c); /* Skip the public key. */
    const struct sl_view data = read_ssh_string(&c);
    const uint32_t flags = read_u32_be(&c);
    return sl_cur_done(&c) && is_ssh_login_request_for_user(data, user) &&
           (flags == 0 || flags == SSH_AGENT_RSA_SHA2_256 || flags == SSH_AGENT_RSA_SHA2_512);
}
