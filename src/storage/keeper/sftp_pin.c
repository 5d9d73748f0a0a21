/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Selects an SFTP keeper's credentials, and pins its host key when the keeper is added. The key
 * from the user's own known_hosts becomes a label, so that every machine of the production checks
 * the server against the same key.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/message.h"
#include "format/setup.h"
#include "keeper/credentials.h"
#include "keeper/remote_requests.h"
#include "keeper/sftp_pin.h"

/* Returns true if the role has a key or a password. A login takes both from one role, and never
 * mixes roles. */
static bool has_ssh_login(const struct sl_secret *credentials, enum sl_access_role role)
{
    struct sl_view value;

    return sl_credentials_get(credentials, role, "key", &value) ||
           sl_credentials_get(credentials, role, "password", &value);
}

/* A kit holds the credentials of only one role, so those are used for the other roles too. */
struct sl_view sl_sftp_get_credential(const struct sl_secret *credentials, enum sftp_role role,
                                      const char *name)
{
    static const enum sl_access_role preference[SFTP_ROLES][3] = {
        { SL_ACCESS_WRITE, SL_ACCESS_READ, SL_ACCESS_AUDIT },
        { SL_ACCESS_READ, SL_ACCESS_AUDIT, SL_ACCESS_WRITE },
    };
    struct sl_view ret = { 0 };
    size_t i = 0;

    while (i < 2 && !has_ssh_login(credentials, preference[role][i]))
        i++;
    (void)sl_credentials_get(credentials, preference[role][i], name, &ret);
    return ret;
}

sl_rc sl_sftp_fail_not_base64(const char *name, struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("the credential '%s' is not base64 text: to read it from a file, write %s=@FILE"), name,
        name);
}

sl_rc sl_sftp_decode_known_hosts(const struct sl_secret *credentials, struct sl_buf *ret,
                                 struct sl_err *err)
{
    struct sl_view text = sl_sftp_get_credential(credentials, SFTP_WRITER, "known-hosts");
    size_t len = 0;

    if (text.len == 0)
        text = sl_sftp_get_credential(credentials, SFTP_READER, "known-hosts");
    if (text.len == 0)
        return SL_OK;
    size_t capacity = text.len / 4 * 3 + 1; /* The extra byte avoids malloc(0). */
    uint8_t *bytes = malloc(capacity);
    if (bytes == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), capacity);
    *ret = sl_buf_upto(SL_CREDENTIALS_BYTES_MAX);
    sl_rc rc = sl_base64_decode_padded(text, bytes, capacity, &len)
                   ? sl_buf_put(ret, (struct sl_view){ bytes, len }, err)
                   : sl_sftp_fail_not_base64("known-hosts", err);
    free(bytes);
    return rc;
}

bool sl_keeper_is_sftp_without_host_key(const struct sl_keeper_info *k)
{
    char pin[8];

    sl_keeper_get_label(k->labels, "host-key", pin, sizeof pin);
    return strncmp(k->url, "sftp://", 7) == 0 && pin[0] == '\0';
}

static sl_rc fail_unknown_host_key(const struct sl_keeper_info *k, const struct sl_net_url *u,
                                   unsigned port, struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("server-untrusted"),
        _("the SSH host key of '%s', the server of keeper '%s', is unknown; nothing was sent\n"
          "  on the server, run: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\n"
          "  here, run: ssh-keyscan -t ed25519 -p %u %s | ssh-keygen -lf -\n"
          "  if both match, use: sftp://%s@%s/FOLDER,host-key=SHA256:..."),
        u->host, k->alias, port, u->host, u->user, u->host);
}

sl_rc sl_keeper_pin_key_from_known_hosts(struct sl_keeper_info *k,
                                         const struct sl_secret *credentials,
                                         struct sl_view known_hosts, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) given = { 0 };
    struct sl_net_url u;
    char pin[SL_FINGERPRINT_TEXT], labels[SL_KEEPER_LABELS_MAX + SL_FINGERPRINT_TEXT + 16];

    if (!sl_keeper_is_sftp_without_host_key(k))
        return SL_OK;
    SL_TRY(sl_net_url_parse(k->url, &u, err));
    SL_TRY(sl_sftp_decode_known_hosts(credentials, &given, err));
    unsigned port = u.port != 0 ? u.port : SL_SFTP_PORT;
    sl_rc rc = sl_remote_find_known_host_key(given.len > 0 ? sl_buf_view(&given) : known_hosts,
                                             k->url, pin, err);
    if (rc == SL_E_MISSING)
        return fail_unknown_host_key(k, &u, port, err);
    SL_TRY(rc);
    int len = snprintf(labels, sizeof labels, "%s%shost-key=%s", k->labels,
                       k->labels[0] != '\0' ? "," : "", pin);
    if (len < 0 || (size_t)len >= sizeof k->labels)
        return sl_fail(err, SL_E_USAGE,
                       _("the labels of keeper '%s' are too long to add its server's host key: the "
                         "limit is %u bytes"),
                       k->alias, SL_KEEPER_LABELS_MAX);
    memcpy(k->labels, labels, (size_t)len + 1);
    return SL_OK;
}
