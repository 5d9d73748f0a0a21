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

#define KEY_TEXT         2800u /* base64 of a public key, with NUL; RSA of 8192 bits has 1400 */
#define KEY_LINE_BYTES   (KEY_TEXT + 32u)
#define LINE_MAX_BYTES   4096u /* longest line of a known_hosts file */
#define SSH_PORT         22u
#define HOST_NAME_BYTES  300u /* "[host]:port" */
#define FINGERPRINT_TEXT 64u  /* "SHA256:" and its base64, with NUL */
#define SHOWN_MAX        120u /* Messages show a longer key only by its fingerprint. */

static const struct key_type {
    /* RSA keys have several signature algorithms; the best comes first. */
    const char *name, *algorithms;
} KEY_TYPES[] = {
    { "ssh-ed25519", "ssh-ed25519" },
    { "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp256" },
    { "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp384" },
    { "ecdsa-sha2-nistp521", "ecdsa-sha2-nistp521" },
    { "ssh-rsa", "rsa-sha2-512,rsa-sha2-256,ssh-rsa" },
};
#define KEY_TYPE_COUNT (sizeof KEY_TYPES / sizeof *KEY_TYPES)

struct host_key {
    const struct key_type *type;
    char base64[KEY_TEXT];
    uint8_t hash[SL_SHA256_BYTES];
    char fingerprint[FINGERPRINT_TEXT]; /* "SHA256:...", as ssh-keygen -l prints it */
};

/* Returns false if the key's type is not in KEY_TYPES, or the key cannot be exported. */
static bool import_host_key(ssh_key from, struct host_key *ret)
{
    uint8_t blob[KEY_TEXT];
    const char *name = ssh_key_type_to_char(ssh_key_type(from));
    char *base64 = NULL;
    size_t len = 0;

    *ret = (struct host_key){ 0 };
    for (size_t i = 0; i < KEY_TYPE_COUNT && name != NULL; i++)
        if (strcmp(name, KEY_TYPES[i].name) == 0)
            ret->type = &KEY_TYPES[i];
    if (ret->type == NULL || ssh_pki_export_pubkey_base64(from, &base64) != SSH_OK)
        return false;
    struct sl_view text = sl_view_of(base64);
    bool is_valid = text.len < KEY_TEXT && sl_base64_decode_padded(text, blob, sizeof blob, &len);
    if (is_valid) {
        memcpy(ret->base64, text.at, text.len);
        sl_sha256_of((struct sl_view){ blob, len }, ret->hash);
        int at = snprintf(ret->fingerprint, FINGERPRINT_TEXT, "SHA256:");
        ret->fingerprint[(size_t)at +
                         sl_base64_encode((struct sl_view){ ret->hash, sizeof ret->hash },
                                          ret->fingerprint + at)] = '\0';
    }
    ssh_string_free_char(base64);
    return is_valid;
}

/* ---- looking up a server's keys in a known_hosts file ---- */

/* Consumes one line, and returns it without its line ending and leading spaces. */
static struct sl_view next_trimmed_line(struct sl_view *text)
{
    struct sl_view line = sl_view_until(text, '\n');

    if (line.len > 0 && line.at[line.len - 1] == '\r')
        line.len--;
    for (; line.len > 0 && (line.at[0] == ' ' || line.at[0] == '\t'); line.at++)
        line.len--;
    return line;
}

/* As in OpenSSH, another port makes another name: a key for "host" is not valid for
 * "[host]:2222". */
static void format_known_hosts_name(const char *host, unsigned port, char ret[HOST_NAME_BYTES])
{
    if (port == SSH_PORT)
        (void)snprintf(ret, HOST_NAME_BYTES, "%s", host);
    else
        (void)snprintf(ret, HOST_NAME_BYTES, "[%s]:%u", host, port);
    for (char *c = ret; *c != '\0'; c++)
        *c = (char)(*c >= 'A' && *c <= 'Z' ? *c - 'A' + 'a' : *c);
}

/* Finds the next line that has a key for the host `name`. Lines with an @ marker are skipped,
 * because libssh would accept a revoked key. So are lines with patterns, because libssh ignores
 * their negations, and lines that libssh cannot parse. */
static bool next_known_host_key(struct sl_view *text, const char *name, struct host_key *ret)
{
    struct ssh_knownhosts_entry *entry = NULL;
    char line_copy[LINE_MAX_BYTES + 1];

    while (text->len > 0) {
        struct sl_view line = next_trimmed_line(text);
        if (line.len == 0 || line.len > LINE_MAX_BYTES || line.at[0] == '@' || line.at[0] == '#')
            continue;
        for (size_t i = 0; i < line.len; i++)
            line_copy[i] = (char)(line.at[i] == '\t' ? ' ' : line.at[i]);
        line_copy[line.len] = '\0';
        if (strcspn(line_copy, "*?!") < strcspn(line_copy, " ") ||
            ssh_known_hosts_parse_line(name, line_copy, &entry) != SSH_OK)
            continue;
        bool is_valid = import_host_key(entry->publickey, ret);
        ssh_knownhosts_entry_free(entry);
        if (is_valid)
            return true;
    }
    return false;
}

static bool is_key_revoked(struct sl_view text, const char *base64)
{
    static const char marker[] = "@revoked";

    while (text.len > 0) {
        struct sl_view line = next_trimmed_line(&text);
        if (line.len > sizeof marker && memcmp(line.at, marker, sizeof marker - 1) == 0 &&
            memmem(line.at, line.len, base64, strlen(base64)) != NULL)
            return true;
    }
    return false;
}

/* For each key type, finds the first key of the host `name` that is not revoked. Where there is
 * none, that element's `type` stays NULL. */
static void find_known_host_key_of_each_type(struct sl_view text, const char *name,
                                             struct host_key ret[KEY_TYPE_COUNT])
{
    struct sl_view rest = text;
    struct host_key key;

    while (next_known_host_key(&rest, name, &key))
        if (ret[key.type - KEY_TYPES].type == NULL && !is_key_revoked(text, key.base64))
            ret[key.type - KEY_TYPES] = key;
}

/* A pin is "TYPE AAAA...", or "SHA256:... TYPE" as sl_ssh_find_known_host_key() writes it. */
static bool pin_has_key_type(const char *pin, const struct key_type *type)
{
    size_t len = strlen(type->name);
    const char *at = strncmp(pin, "SHA256:", 7) == 0 ? strchr(pin, ' ') : NULL;

    at = at != NULL ? at + 1 : pin;
    return strncmp(at, type->name, len) == 0 && (at[len] == ' ' || at[len] == '\0');
}

sl_rc sl_ssh_find_known_host_key(struct sl_view known_hosts, const char *host, unsigned port,
                                 char ret[SL_SSH_PIN_TEXT], struct sl_err *err)
{
    struct host_key known[KEY_TYPE_COUNT] = { 0 };
    char name[HOST_NAME_BYTES];

    format_known_hosts_name(host, port, name);
    find_known_host_key_of_each_type(known_hosts, name, known);
    for (size_t i = 0; i < KEY_TYPE_COUNT; i++) {
        if (known[i].type != NULL) {
            (void)snprintf(ret, SL_SSH_PIN_TEXT, "%s %s", known[i].fingerprint, KEY_TYPES[i].name);
            return SL_OK;
        }
    }
    return sl_fail(err, SL_E_MISSING,
                   _("the SSH file known_hosts has no key for the server '%s', so its identity "
                     "cannot be checked"),
                   host);
}

/* ---- choosing host key types before the SSH handshake ---- */

/* A server has several host keys. Ask first for the types that we can verify, and then for the
 * others, starting with Ed25519. */
sl_rc sl_ssh_prefer_known_host_key_types(struct sl_ssh *ssh, const struct sl_ssh_args *args,
                                         struct sl_err *err)
{
    struct host_key known[KEY_TYPE_COUNT] = { 0 };
    char algorithms[256] = "", name[HOST_NAME_BYTES];
    size_t len = 0;

    format_known_hosts_name(args->host, args->port, name);
    if (args->host_key[0] == '\0')
        find_known_host_key_of_each_type(args->known_hosts, name, known);
    for (int preferred = 1; preferred >= 0; preferred--) {
        for (size_t i = 0; i < KEY_TYPE_COUNT; i++) {
            if ((known[i].type != NULL || pin_has_key_type(args->host_key, &KEY_TYPES[i])) ==
                (preferred == 1))
                len += (size_t)snprintf(algorithms + len, sizeof algorithms - len, "%s%s",
                                        len > 0 ? "," : "", KEY_TYPES[i].algorithms);
        }
    }
    if (ssh_options_set(ssh->session, SSH_OPTIONS_HOSTKEYS, algorithms) != 0)
        return sl_fail(err, SL_E_SYSTEM, _("libssh cannot be set up: %s"),
                       ssh_get_error(ssh->session));
    return SL_OK;
}

/* ---- verifying the host key after the SSH handshake ---- */

/* Writes "TYPE BASE64", as at the start of a .pub file. */
static void format_public_key(const struct host_key *key, char ret[KEY_LINE_BYTES])
{
    (void)snprintf(ret, KEY_LINE_BYTES, "%s %s", key->type->name, key->base64);
}

/* The pin may have a comment after the key, as a .pub file does. */
static bool matches_pin(const char *pin, const struct host_key *key)
{
    char text[KEY_LINE_BYTES];

    format_public_key(key, text);
    const char *expected = strncmp(pin, "SHA256:", 7) == 0 ? key->fingerprint : text;
    size_t len = strlen(expected);

    return strncmp(pin, expected, len) == 0 && (pin[len] == '\0' || pin[len] == ' ');
}

static const char *format_key_for_display(const struct host_key *key, char text[KEY_LINE_BYTES])
{
    format_public_key(key, text);
    return strlen(text) <= SHOWN_MAX ? text : key->fingerprint;
}

static sl_rc fail_host_key_changed(const struct host_key *key, struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_REFUSED, SL_CODE("wrong-server"),
        _("THE SERVER'S KEY HAS CHANGED: somebody may be intercepting the connection. "
          "Nothing was sent\n"
          "  its fingerprint is %s; ask the server's operator\n"
          "  only if they changed it on purpose, the administrator accepts it with the "
          "same address:\n"
          "  safelight keeper move NAME PLACE,host-key=SHA256:..."),
        key->fingerprint);
}

static sl_rc fail_host_key_unknown(const struct host_key *key, struct sl_err *err)
{
    char text[KEY_LINE_BYTES];

    return sl_fail(err, SL_E_REFUSED,
                   _("this server's key is unknown, so nothing was sent\n"
                     "  its fingerprint is %s; confirm it with the server's operator, then add\n"
                     "  host-key=%s\n"
                     "  to the keeper, or known-hosts=@FILE to its credentials"),
                   key->fingerprint, format_key_for_display(key, text));
}

static bool get_server_key(const struct sl_ssh *ssh, struct host_key *ret)
{
    ssh_key server_key = NULL;
    bool is_valid = ssh_get_server_publickey(ssh->session, &server_key) == SSH_OK &&
                    import_host_key(server_key, ret);

    ssh_key_free(server_key);
    return is_valid;
}

sl_rc sl_ssh_fetch_host_fingerprint(const struct sl_ssh_args *args, char ret[SL_SSH_PIN_TEXT],
                                    struct sl_err *err)
{
    SL_AUTO_FREE(ssh) *ssh = NULL;
    struct host_key key;

    SL_TRY(sl_ssh_connect_without_login(args, &ssh, err));
    if (!get_server_key(ssh, &key))
        return sl_ssh_fail_bad_response(ssh, err);
    (void)snprintf(ret, SL_SSH_PIN_TEXT, "%s %s", key.fingerprint, key.type->name);
    return SL_OK;
}

sl_rc sl_ssh_check_host_key(struct sl_ssh *ssh, const struct sl_ssh_args *args, struct sl_err *err)
{
    struct sl_view rest = args->known_hosts;
    struct host_key key, known;
    char name[HOST_NAME_BYTES];
    bool same_type_known = false;

    if (!get_server_key(ssh, &key))
        return sl_ssh_fail_bad_response(ssh, err);
    sl_net_format_fingerprint(key.hash, ssh->host_fingerprint);
    if (args->host_key[0] != '\0') {
        if (matches_pin(args->host_key, &key))
            return SL_OK;
        ssh->lost = true;
        return fail_host_key_changed(&key, err);
    }
    format_known_hosts_name(args->host, args->port, name);
    while (next_known_host_key(&rest, name, &known)) {
        if (strcmp(known.base64, key.base64) == 0 && !is_key_revoked(args->known_hosts, key.base64))
            return SL_OK;
        same_type_known = same_type_known || known.type == key.type;
    }
    ssh->lost = true;
    return same_type_known ? fail_host_key_changed(&key, err) : fail_host_key_unknown(&key, err);
}
