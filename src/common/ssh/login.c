/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SSH client authentication with a private key from memory, a password, or the user's ssh agent.
 * The agent is reached through the dialler, and may block until the user confirms.
 */
#include <string.h>
#include <sys/socket.h>

#include "base/message.h"
#include "crypto/secret.h"
#include "ssh/internal.h"

#define QUESTIONS_MAX 8u /* times that a server may ask one after the other */

static const char *text_of(const struct sl_secret *with_nul)
{
    return (const char *)sl_secret_expose(with_nul).at;
}

/* What a way of logging in came to. Also where the server takes it for one of several that it wants
 * (SSH_AUTH_PARTIAL), another has to follow. */
static sl_rc come_to(struct sl_ssh *s, int rc, bool *taken, struct sl_err *err)
{
    if (rc == SSH_AUTH_ERROR && (ssh_get_status(s->session) & SSH_CLOSED_ERROR) != 0)
        return sl_ssh_lose(s, err);
    *taken = rc == SSH_AUTH_SUCCESS;
    return SL_OK;
}

static sl_rc with_key(struct sl_ssh *s, const struct sl_ssh_at *at, bool *taken, struct sl_err *err)
{
    ssh_key key = NULL;
    sl_rc waited = SL_OK;
    int rc = SSH_AUTH_AGAIN;

    SL_TRY(
        sl_fail_kind(err, sl_ssh_read_key(at->key, at->key_words, &key, err), "bad-credentials"));
    while (waited == SL_OK &&
           (rc = ssh_userauth_publickey(s->session, NULL, key)) == SSH_AUTH_AGAIN)
        waited = sl_ssh_wait(s, err);
    ssh_key_free(key);
    SL_TRY(waited);
    return come_to(s, rc, taken, err);
}

/* The first question alone, and nobody may read the answer along: a password it is. Others, for a
 * number from a telephone say, get an empty answer. */
static void answer_question(struct sl_ssh *s, const char **password)
{
    char echo = 1;

    if (ssh_userauth_kbdint_getnprompts(s->session) != 1 || *password == NULL ||
        ssh_userauth_kbdint_getprompt(s->session, 0, &echo) == NULL || echo != 0)
        return;
    (void)ssh_userauth_kbdint_setanswer(s->session, 0, *password);
    *password = NULL;
}

/* Servers that ask PAM often take a password only as the answer to its question. */
static sl_rc with_answer(struct sl_ssh *s, const char *password, bool *taken, struct sl_err *err)
{
    int rc = SSH_AUTH_INFO;

    for (unsigned i = 0; i <= QUESTIONS_MAX && rc == SSH_AUTH_INFO; i++) {
        while ((rc = ssh_userauth_kbdint(s->session, NULL, NULL)) == SSH_AUTH_AGAIN)
            SL_TRY(sl_ssh_wait(s, err));
        if (rc == SSH_AUTH_INFO)
            answer_question(s, &password);
    }
    return come_to(s, rc, taken, err);
}

/* One way only: a wrong password that is shown twice may shut an account. */
static sl_rc with_password(struct sl_ssh *s, const struct sl_ssh_at *at, bool *taken,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *password = NULL;
    int rc = SSH_AUTH_DENIED;

    /* Which ways it has, says a server that refuses one. */
    while (ssh_userauth_list(s->session, NULL) == 0 &&
           (rc = ssh_userauth_none(s->session, NULL)) == SSH_AUTH_AGAIN)
        SL_TRY(sl_ssh_wait(s, err));
    unsigned ways = (unsigned)ssh_userauth_list(s->session, NULL);
    if (rc == SSH_AUTH_SUCCESS || rc == SSH_AUTH_ERROR)
        return come_to(s, rc, taken, err);
    SL_TRY(sl_ssh_with_nul(at->password, &password, err));
    if ((ways & SSH_AUTH_METHOD_PASSWORD) == 0 && (ways & SSH_AUTH_METHOD_INTERACTIVE) != 0)
        return with_answer(s, text_of(password), taken, err);
    while ((rc = ssh_userauth_password(s->session, NULL, text_of(password))) == SSH_AUTH_AGAIN)
        SL_TRY(sl_ssh_wait(s, err));
    return come_to(s, rc, taken, err);
}

/* Whether an agent has keys is known before the server is asked about the first of them. */
static sl_rc offer_agent_keys(struct sl_ssh *s, bool *taken, struct sl_err *err)
{
    int rc = ssh_userauth_agent(s->session, NULL);

    if (rc == SSH_AUTH_DENIED)
        return sl_fail(
            err, SL_E_REFUSED,
            _("this keeper has no SSH key, and no ssh agent with a key is available\n"
              "  add key=@FILE to its credentials (--access), or add a key to the agent: ssh-add"));
    for (; rc == SSH_AUTH_AGAIN; rc = ssh_userauth_agent(s->session, NULL))
        SL_TRY(sl_ssh_wait(s, err));
    return come_to(s, rc, taken, err);
}

/* libssh closes the stream with the session. Shutting it down ends the relay after the login. */
static sl_rc with_agent(struct sl_ssh *s, bool *taken, struct sl_err *err)
{
    const int agent = sl_net_agent(s->dial);

    if (agent >= 0 && ssh_set_agent_socket(s->session, agent) != SSH_OK) {
        (void)s->os->close(s->os->self, agent);
        return sl_fail_memory(err);
    }
    sl_rc rc = offer_agent_keys(s, taken, err);
    if (agent >= 0)
        (void)shutdown(agent, SHUT_RDWR);
    return rc;
}

static sl_rc show_all(struct sl_ssh *s, const struct sl_ssh_at *at, bool *taken, struct sl_err *err)
{
    if (at->key.len > 0)
        SL_TRY(with_key(s, at, taken, err));
    if (!*taken && at->password.len > 0)
        SL_TRY(with_password(s, at, taken, err));
    if (at->key.len == 0 && at->password.len == 0)
        SL_TRY(with_agent(s, taken, err));
    return SL_OK;
}

/* A server that has seen enough hangs up. That is its no: who comes again and again with the same
 * is taken for an attacker, and shut out. */
static bool has_had_enough(const struct sl_ssh *s)
{
    return strstr(ssh_get_error(s->session), "Too many authentication failures") != NULL;
}

sl_rc sl_ssh_login(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err)
{
    char user[SL_PLAIN_BYTES(128)];
    bool taken = false;

    sl_rc rc = show_all(s, at, &taken, err);
    bool enough = rc == SL_E_RETRY && has_had_enough(s);
    if (rc != SL_OK && !enough)
        return rc;
    if (taken) {
        sl_net_watch_begin(s->dial);
        sl_ssh_moved(s);
        return SL_OK;
    }
    s->lost = true;
    (void)sl_plain(sl_view_of(at->user), user, sizeof user);
    if (at->key.len > 0)
        return SL_FAIL_AS("wrong-login", err, SL_E_REFUSED,
                          _("the server rejected this key for account '%s'\n"
                            "  add the public key to that account's authorized_keys"),
                          user);
    if (at->password.len > 0)
        return SL_FAIL_AS("wrong-login", err, SL_E_REFUSED,
                          _("the server rejected this password for account '%s'"), user);
    if (enough)
        return sl_fail(
            err, SL_E_REFUSED,
            _("the ssh agent has more keys than the server will try for account '%s'\n"
              "  add only the correct key to the keeper's credentials (--access): key=@FILE"),
            user);
    return sl_fail(err, SL_E_REFUSED,
                   _("the server rejected all of the ssh agent's keys for account '%s'"), user);
}
