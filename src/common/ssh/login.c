/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SSH client authentication with a private key from memory, a password, or the user's ssh agent.
 * The agent is reached through the dialler process, and may block until the user confirms.
 */
#include <string.h>
#include <sys/socket.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "ssh/internal.h"

#define PROMPT_ROUNDS_MAX 8u /* rounds of keyboard-interactive prompts that a server may send */

static const char *secret_as_string(const struct sl_secret *secret)
{
    return (const char *)sl_secret_expose(secret).at;
}

/* Sets *logged_in from libssh's result. SSH_AUTH_PARTIAL does not count, because the server then
 * requires another method too. */
static sl_rc check_auth_result(struct sl_ssh *ssh, int rc, bool *logged_in, struct sl_err *err)
{
    if (rc == SSH_AUTH_ERROR && (ssh_get_status(ssh->session) & SSH_CLOSED_ERROR) != 0)
        return sl_ssh_fail_connection_lost(ssh, err);
    *logged_in = rc == SSH_AUTH_SUCCESS;
    return SL_OK;
}

static sl_rc log_in_with_key(struct sl_ssh *ssh, const struct sl_ssh_args *args, bool *logged_in,
                             struct sl_err *err)
{
    ssh_key key = NULL;
    sl_rc wait_rc = SL_OK;
    int rc = SSH_AUTH_AGAIN;

    SL_TRY(sl_set_error_kind(err, sl_ssh_parse_private_key(args->key, args->passphrase, &key, err),
                             "bad-credentials"));
    while (wait_rc == SL_OK &&
           (rc = ssh_userauth_publickey(ssh->session, NULL, key)) == SSH_AUTH_AGAIN)
        wait_rc = sl_ssh_wait_for_socket(ssh, err);
    ssh_key_free(key);
    SL_TRY(wait_rc);
    return check_auth_result(ssh, rc, logged_in, err);
}

/* Gives the password only once, to a single prompt with hidden input. Other prompts, such as one
 * for a code from a phone, get an empty answer. */
static void answer_password_prompt(struct sl_ssh *ssh, const char **password)
{
    char echo = 1;

    if (ssh_userauth_kbdint_getnprompts(ssh->session) != 1 || *password == NULL ||
        ssh_userauth_kbdint_getprompt(ssh->session, 0, &echo) == NULL || echo != 0)
        return;
    (void)ssh_userauth_kbdint_setanswer(ssh->session, 0, *password);
    *password = NULL;
}

/* Servers that use PAM often accept a password only through keyboard-interactive authentication. */
static sl_rc log_in_keyboard_interactive(struct sl_ssh *ssh, const char *password, bool *logged_in,
                                         struct sl_err *err)
{
    int rc = SSH_AUTH_INFO;

    for (unsigned i = 0; i <= PROMPT_ROUNDS_MAX && rc == SSH_AUTH_INFO; i++) {
        while ((rc = ssh_userauth_kbdint(ssh->session, NULL, NULL)) == SSH_AUTH_AGAIN)
            SL_TRY(sl_ssh_wait_for_socket(ssh, err));
        if (rc == SSH_AUTH_INFO)
            answer_password_prompt(ssh, &password);
    }
    return check_auth_result(ssh, rc, logged_in, err);
}

/* Tries the password with only one method, because sending a wrong password twice may lock the
 * account. */
static sl_rc log_in_with_password(struct sl_ssh *ssh, const struct sl_ssh_args *args,
                                  bool *logged_in, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *password = NULL;
    int rc = SSH_AUTH_DENIED;

    /* A server lists its authentication methods when it refuses one, so try the method "none"
     * first. */
    while (ssh_userauth_list(ssh->session, NULL) == 0 &&
           (rc = ssh_userauth_none(ssh->session, NULL)) == SSH_AUTH_AGAIN)
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    unsigned methods = (unsigned)ssh_userauth_list(ssh->session, NULL);
    if (rc == SSH_AUTH_SUCCESS || rc == SSH_AUTH_ERROR)
        return check_auth_result(ssh, rc, logged_in, err);
    SL_TRY(sl_ssh_copy_secret_with_nul(args->password, &password, err));
    if ((methods & SSH_AUTH_METHOD_PASSWORD) == 0 && (methods & SSH_AUTH_METHOD_INTERACTIVE) != 0)
        return log_in_keyboard_interactive(ssh, secret_as_string(password), logged_in, err);
    while ((rc = ssh_userauth_password(ssh->session, NULL, secret_as_string(password))) ==
           SSH_AUTH_AGAIN)
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    return check_auth_result(ssh, rc, logged_in, err);
}

/* An immediate SSH_AUTH_DENIED means that no agent has a key: libssh finds that out before it asks
 * the server. */
static sl_rc offer_agent_keys(struct sl_ssh *ssh, bool *logged_in, struct sl_err *err)
{
    int rc = ssh_userauth_agent(ssh->session, NULL);

    if (rc == SSH_AUTH_DENIED)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this keeper has no SSH key, and no ssh agent with a key is available\n"
              "  add key=@FILE to its credentials (--access), or add a key to the agent: ssh-add"));
    for (; rc == SSH_AUTH_AGAIN; rc = ssh_userauth_agent(ssh->session, NULL))
        SL_TRY(sl_ssh_wait_for_socket(ssh, err));
    return check_auth_result(ssh, rc, logged_in, err);
}

/* libssh closes the agent's socket only with the session. The shutdown() ends this process's access
 * to the agent right after the login. */
static sl_rc log_in_with_agent(struct sl_ssh *ssh, bool *logged_in, struct sl_err *err)
{
    const int agent = sl_net_connect_ssh_agent(ssh->net);

    if (agent >= 0 && ssh_set_agent_socket(ssh->session, agent) != SSH_OK) {
        (void)ssh->os->close(ssh->os->self, agent);
        return sl_fail_memory(err);
    }
    sl_rc rc = offer_agent_keys(ssh, logged_in, err);
    if (agent >= 0)
        (void)shutdown(agent, SHUT_RDWR);
    return rc;
}

static sl_rc try_all_credentials(struct sl_ssh *ssh, const struct sl_ssh_args *args,
                                 bool *logged_in, struct sl_err *err)
{
    if (args->key.len > 0)
        SL_TRY(log_in_with_key(ssh, args, logged_in, err));
    if (!*logged_in && args->password.len > 0)
        SL_TRY(log_in_with_password(ssh, args, logged_in, err));
    if (args->key.len == 0 && args->password.len == 0)
        SL_TRY(log_in_with_agent(ssh, logged_in, err));
    return SL_OK;
}

/* A server disconnects after too many failed logins. That must count as a refusal, because a client
 * that keeps retrying is banned as an attacker. */
static bool has_too_many_auth_failures(const struct sl_ssh *ssh)
{
    return strstr(ssh_get_error(ssh->session), "Too many authentication failures") != NULL;
}

sl_rc sl_ssh_login(struct sl_ssh *ssh, const struct sl_ssh_args *args, struct sl_err *err)
{
    char user[SL_ESCAPED_BYTES(128)];
    bool logged_in = false;

    sl_rc rc = try_all_credentials(ssh, args, &logged_in, err);
    bool too_many_failures = rc == SL_E_RETRY && has_too_many_auth_failures(ssh);
    if (rc != SL_OK && !too_many_failures)
        return rc;
    if (logged_in) {
        sl_net_restart_suspend_detection(ssh->net);
        sl_ssh_reset_stall_timer(ssh);
        return SL_OK;
    }
    ssh->lost = true;
    (void)sl_message_escape(sl_view_of(args->user), user, sizeof user);
    if (args->key.len > 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                          _("the server rejected this key for account '%s'\n"
                            "  add the public key to that account's authorized_keys"),
                          user);
    if (args->password.len > 0)
        return sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                          _("the server rejected this password for account '%s'"), user);
    if (too_many_failures)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_CODE("wrong-login"),
            _("the ssh agent has more keys than the server will try for account '%s'\n"
              "  add only the correct key to the keeper's credentials (--access): key=@FILE"),
            user);
    return sl_fail_as(err, SL_E_REFUSED, SL_CODE("wrong-login"),
                      _("the server rejected all of the ssh agent's keys for account '%s'"), user);
}
