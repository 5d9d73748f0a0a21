/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verifies the server's host key. If a key is pinned, only that key is accepted; otherwise the key
 * must be in a known_hosts file. There is no prompt: an unknown key is shown so that the user can
 * compare and pin it, and nothing is sent.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "ssh/internal.h"

#define KEY_TEXT       2800u /* base64 of a public key, with NUL; RSA of 8192 bits has 1400 */
#define TEXT_ROOM      (KEY_TEXT + 32u)
#define LINE_MAX_BYTES 4096u /* of known hosts */
#define SSH_PORT       22u
#define HOST_ROOM      300u /* "[host]:port" */
#define PRINT_TEXT     64u  /* "SHA256:" and its base64, with NUL */
#define SHOWN_MAX      120u /* a key up to here is shown whole, longer ones by their fingerprint */

static const struct sort {
    const char *name, *signatures; /* of RSA keys there are several, best first */
} SORTS[] = {
    { "ssh-ed25519", "ssh-ed25519" },
    { "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp256" },
    { "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp384" },
    { "ecdsa-sha2-nistp521", "ecdsa-sha2-nistp521" },
    { "ssh-rsa", "rsa-sha2-512,rsa-sha2-256,ssh-rsa" },
};
#define SORT_COUNT (sizeof SORTS / sizeof *SORTS)

struct key { /* of a server */
    const struct sort *sort;
    char base64[KEY_TEXT];
    uint8_t hash[SL_SHA256_BYTES];
    char print[PRINT_TEXT]; /* "SHA256:..." as ssh-keygen -l says it */
};

/* False for a sort that is none of ours. */
static bool key_read(ssh_key from, struct key *ret)
{
    uint8_t blob[KEY_TEXT];
    const char *name = ssh_key_type_to_char(ssh_key_type(from));
    char *base64 = NULL;
    size_t len = 0;

    *ret = (struct key){ 0 };
    for (size_t i = 0; i < SORT_COUNT && name != NULL; i++)
        if (strcmp(name, SORTS[i].name) == 0)
            ret->sort = &SORTS[i];
    if (ret->sort == NULL || ssh_pki_export_pubkey_base64(from, &base64) != SSH_OK)
        return false;
    struct sl_view text = sl_view_of(base64);
    bool good = text.len < KEY_TEXT && sl_base64_read_padded(text, blob, sizeof blob, &len);
    if (good) {
        memcpy(ret->base64, text.at, text.len);
        sl_sha256_of((struct sl_view){ blob, len }, ret->hash);
        int at = snprintf(ret->print, PRINT_TEXT, "SHA256:");
        ret->print[(size_t)at + sl_base64_write((struct sl_view){ ret->hash, sizeof ret->hash },
                                                ret->print + at)] = '\0';
    }
    ssh_string_free_char(base64);
    return good;
}

/* ---- known hosts ---- */

/* Without what ends it, and the blanks before it. */
static struct sl_view next_line(struct sl_view *text)
{
    struct sl_view line = sl_view_until(text, '\n');

    if (line.len > 0 && line.at[line.len - 1] == '\r')
        line.len--;
    for (; line.len > 0 && (line.at[0] == ' ' || line.at[0] == '\t'); line.at++)
        line.len--;
    return line;
}

/* As ssh does it: a key for host is none for [host]:2222. */
static void name_of(const char *host, unsigned port, char ret[HOST_ROOM])
{
    if (port == SSH_PORT)
        (void)snprintf(ret, HOST_ROOM, "%s", host);
    else
        (void)snprintf(ret, HOST_ROOM, "[%s]:%u", host, port);
    for (char *c = ret; *c != '\0'; c++)
        *c = (char)(*c >= 'A' && *c <= 'Z' ? *c - 'A' + 'a' : *c);
}

/* The next line that gives `name` a key. Lines with a marker are not for libssh, which would take a
 * revoked key for a good one; nor are those with patterns, of which it knows no exceptions. Lines
 * that it cannot read make nothing known. */
static bool next_known(struct sl_view *text, const char *name, struct key *ret)
{
    struct ssh_knownhosts_entry *entry = NULL;
    char one[LINE_MAX_BYTES + 1];

    while (text->len > 0) {
        struct sl_view line = next_line(text);
        if (line.len == 0 || line.len > LINE_MAX_BYTES || line.at[0] == '@' || line.at[0] == '#')
            continue;
        for (size_t i = 0; i < line.len; i++)
            one[i] = (char)(line.at[i] == '\t' ? ' ' : line.at[i]);
        one[line.len] = '\0';
        if (strcspn(one, "*?!") < strcspn(one, " ") ||
            ssh_known_hosts_parse_line(name, one, &entry) != SSH_OK)
            continue;
        bool good = key_read(entry->publickey, ret);
        ssh_knownhosts_entry_free(entry);
        if (good)
            return true;
    }
    return false;
}

static bool is_revoked(struct sl_view text, const char *base64)
{
    static const char marker[] = "@revoked";

    while (text.len > 0) {
        struct sl_view line = next_line(&text);
        if (line.len > sizeof marker && memcmp(line.at, marker, sizeof marker - 1) == 0 &&
            memmem(line.at, line.len, base64, strlen(base64)) != NULL)
            return true;
    }
    return false;
}

/* Of each sort the first key of `name` that is not revoked; one without a sort is none. */
static void known_of(struct sl_view text, const char *name, struct key ret[SORT_COUNT])
{
    struct sl_view left = text;
    struct key k;

    while (next_known(&left, name, &k))
        if (ret[k.sort - SORTS].sort == NULL && !is_revoked(text, k.base64))
            ret[k.sort - SORTS] = k;
}

/* "SORT AAAA...", or "SHA256:... SORT" as sl_ssh_known_key() says it. */
static bool is_pinned_sort(const char *pin, const struct sort *sort)
{
    size_t len = strlen(sort->name);
    const char *at = strncmp(pin, "SHA256:", 7) == 0 ? strchr(pin, ' ') : NULL;

    at = at != NULL ? at + 1 : pin;
    return strncmp(at, sort->name, len) == 0 && (at[len] == ' ' || at[len] == '\0');
}

sl_rc sl_ssh_known_key(struct sl_view known_hosts, const char *host, unsigned port,
                       char ret[SL_SSH_PIN_TEXT], struct sl_err *err)
{
    struct key known[SORT_COUNT] = { 0 };
    char name[HOST_ROOM];

    name_of(host, port, name);
    known_of(known_hosts, name, known);
    for (size_t i = 0; i < SORT_COUNT; i++) {
        if (known[i].sort != NULL) {
            (void)snprintf(ret, SL_SSH_PIN_TEXT, "%s %s", known[i].print, SORTS[i].name);
            return SL_OK;
        }
    }
    return sl_fail(err, SL_E_MISSING,
                   _("the SSH file known_hosts has no key for the server '%s', so its identity "
                     "cannot be checked"),
                   host);
}

/* ---- before the handshake ---- */

/* A server has several keys: ask for one of a sort that is known first, else for Ed25519. */
sl_rc sl_ssh_prefer_host_key(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err)
{
    struct key known[SORT_COUNT] = { 0 };
    char order[256] = "", name[HOST_ROOM];
    size_t len = 0;

    name_of(at->host, at->port, name);
    if (at->host_key[0] == '\0')
        known_of(at->known_hosts, name, known);
    for (int wanted = 1; wanted >= 0; wanted--) {
        for (size_t i = 0; i < SORT_COUNT; i++) {
            if ((known[i].sort != NULL || is_pinned_sort(at->host_key, &SORTS[i])) == (wanted == 1))
                len += (size_t)snprintf(order + len, sizeof order - len, "%s%s", len > 0 ? "," : "",
                                        SORTS[i].signatures);
        }
    }
    if (ssh_options_set(s->session, SSH_OPTIONS_HOSTKEYS, order) != 0)
        return sl_fail(err, SL_E_SYSTEM, _("libssh cannot be set up: %s"),
                       ssh_get_error(s->session));
    return SL_OK;
}

/* ---- after it ---- */

/* As .pub files begin. */
static void text_of(const struct key *k, char ret[TEXT_ROOM])
{
    (void)snprintf(ret, TEXT_ROOM, "%s %s", k->sort->name, k->base64);
}

/* What is pinned may carry a comment behind the key, as .pub files do. */
static bool is_pinned(const char *pin, const struct key *k)
{
    char text[TEXT_ROOM];

    text_of(k, text);
    const char *key = strncmp(pin, "SHA256:", 7) == 0 ? k->print : text;
    size_t len = strlen(key);

    return strncmp(pin, key, len) == 0 && (pin[len] == '\0' || pin[len] == ' ');
}

static const char *to_pin(const struct key *k, char text[TEXT_ROOM])
{
    text_of(k, text);
    return strlen(text) <= SHOWN_MAX ? text : k->print;
}

static sl_rc changed(const struct key *k, struct sl_err *err)
{
    return SL_FAIL_AS(
        "wrong-server", err, SL_E_REFUSED,
        _("THE SERVER'S KEY HAS CHANGED: somebody may be intercepting the connection. "
          "Nothing was sent\n"
          "  its fingerprint is %s; ask the server's operator\n"
          "  only if they changed it on purpose, the administrator accepts it with the "
          "same address:\n"
          "  safelight keeper move NAME PLACE,host-key=SHA256:..."),
        k->print);
}

static sl_rc unknown(const struct key *k, struct sl_err *err)
{
    char text[TEXT_ROOM];

    return sl_fail(err, SL_E_REFUSED,
                   _("this server's key is unknown, so nothing was sent\n"
                     "  its fingerprint is %s; confirm it with the server's operator, then add\n"
                     "  host-key=%s\n"
                     "  to the keeper, or known-hosts=@FILE to its credentials"),
                   k->print, to_pin(k, text));
}

static bool server_key(const struct sl_ssh *s, struct key *ret)
{
    ssh_key shown = NULL;
    bool good = ssh_get_server_publickey(s->session, &shown) == SSH_OK && key_read(shown, ret);

    ssh_key_free(shown);
    return good;
}

sl_rc sl_ssh_fingerprint(const struct sl_ssh_at *at, char ret[SL_SSH_PIN_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *s = NULL;
    struct key k;

    SL_TRY(sl_ssh_connect(at, &s, err));
    if (!server_key(s, &k))
        return sl_ssh_nonsense(s, err);
    (void)snprintf(ret, SL_SSH_PIN_TEXT, "%s %s", k.print, k.sort->name);
    return SL_OK;
}

sl_rc sl_ssh_check_host_key(struct sl_ssh *s, const struct sl_ssh_at *at, struct sl_err *err)
{
    struct sl_view left = at->known_hosts;
    struct key k, known;
    char name[HOST_ROOM];
    bool other = false;

    if (!server_key(s, &k))
        return sl_ssh_nonsense(s, err);
    sl_net_key_text(k.hash, s->key);
    if (at->host_key[0] != '\0') {
        if (is_pinned(at->host_key, &k))
            return SL_OK;
        s->lost = true;
        return changed(&k, err);
    }
    name_of(at->host, at->port, name);
    while (next_known(&left, name, &known)) {
        if (strcmp(known.base64, k.base64) == 0 && !is_revoked(at->known_hosts, k.base64))
            return SL_OK;
        other = other || known.sort == k.sort;
    }
    s->lost = true;
    return other ? changed(&k, err) : unknown(&k, err);
}
