/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, validates and passes on keeper credentials and the network proxy, pins SSH host keys, and
 * warns about unsafe keeper locations.
 */
#include "production/credentials.h"

#include <fcntl.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/file_system.h"
#include "base/message.h"
#include "base/windows_paths.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "keeper/keeper.h"
#include "text/text.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

#define KNOWN_HOSTS_MAX (1u << 20)
#define LITERAL_PREFIX  "literal:"

/* ---- Reading credentials from the user ---- */

/* Returns whether the URL has a password between "://" and '@'. On a command line, anyone who lists
 * the machine's processes could read it. */
static bool has_password(const char *proxy)
{
    const char *host = strstr(proxy, "://");
    const char *at = strrchr(proxy, '@');

    host = host != NULL ? host + 3 : proxy;
    return at != NULL && at > host && memchr(host, ':', (size_t)(at - host)) != NULL;
}

sl_rc sl_credentials_set_proxy(struct sl *sl, const char *given, struct sl_vault *v,
                               struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct sl_view line;

    if (given == NULL)
        return SL_OK;
    if (given[0] == '@') {
        SL_TRY(sl_file_read_secret(sl, given + 1, SL_NET_PROXY_MAX + 2, &file, err));
        line = sl_secret_expose(file);
        while (line.len > 0 && (line.at[line.len - 1] == '\n' || line.at[line.len - 1] == '\r'))
            line.len--;
    } else if (has_password(given)) {
        return sl_fail(
            err, SL_E_USAGE,
            _("do not put a proxy password on the command line\n"
              "  write the proxy URL to a file that only you can read, and use: --proxy @FILE"));
    } else {
        line = sl_view_of(given);
    }
    if (line.len == 0 || line.len > SL_NET_PROXY_MAX || memchr(line.at, '\0', line.len) != NULL)
        return sl_fail(err, SL_E_USAGE, _("the proxy URL must be one line of 1 to %u bytes"),
                       SL_NET_PROXY_MAX);
    memcpy(v->net.proxy, line.at, line.len);
    v->net.proxy[line.len] = '\0';
    sl_rc rc = sl_net_check_proxy_url(v->net.proxy, err);
    if (rc != SL_OK)
        sl_wipe(v->net.proxy, sizeof v->net.proxy);
    return rc;
}

/* Recognises a full stop or the like, which the sender typed directly after the invitation. */
static bool has_text_after_last_token(struct sl_view credentials, struct sl_view invitation)
{
    struct sl_view token = { 0 };

    while (invitation.len > 0)
        token = sl_view_until(&invitation, ' ');
    while (credentials.len > 0) {
        const struct sl_view line = sl_view_until(&credentials, '\n');
        if (line.len > token.len && sl_constant_time_equal(line.at, token.at, token.len))
            return true;
    }
    return false;
}

/* A space in a value shows that a mail program wrapped the line between two tokens. */
static bool is_credentials_file(struct sl *sl, struct sl_view file,
                                const struct sl_secret *invitation)
{
    SL_AUTO_FREE(secret) *credentials = NULL;
    char address[SL_PATH_MAX];

    if (sl_credentials_parse(sl_context_os(sl), file, address, sizeof address, &credentials,
                             NULL) != SL_OK)
        return false;
    if (credentials == NULL)
        return true;
    const struct sl_view values = sl_secret_expose(credentials);
    return memchr(values.at, ' ', values.len) == NULL &&
           (invitation == NULL || !has_text_after_last_token(values, sl_secret_expose(invitation)));
}

/* With `may_be_edited`, a valid credentials file is used whole, because the user may have added,
 * removed or reordered values. */
static sl_rc read_credentials_text(struct sl *sl, const char *path, bool may_be_edited,
                                   struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file = { 0 };
    SL_AUTO_FREE(secret) *line = NULL;
    struct sl_err cause = { 0 };

    SL_TRY(sl_incoming_read(sl, path, SL_INCOMING_KEEPER_INVITATION, SL_CREDENTIALS_INPUT_MAX,
                            &file, err));
    const sl_rc rc = sl_text_find_keeper_invitation(file.bytes, &line, &cause);
    if (rc == SL_E_MISSING || (may_be_edited && is_credentials_file(sl, file.bytes, line)))
        return sl_incoming_copy_secret(path, file.bytes, SL_CREDENTIALS_INPUT_MAX, ret, err);
    if (rc == SL_OK) {
        *ret = SL_TAKE(line);
        return SL_OK;
    }
    return sl_fail_from(err, rc == SL_E_REFUSED && may_be_edited ? SL_E_USAGE : rc, &cause);
}

sl_rc sl_credentials_read_keeper_invitation(struct sl *sl, const char *path, struct sl_secret **ret,
                                            struct sl_err *err)
{
    const sl_rc rc = read_credentials_text(sl, path, false, ret, err);

    return rc == SL_E_BROKEN ? SL_E_USAGE : rc;
}

sl_rc sl_credentials_load_file(struct sl *sl, struct sl_vault *v, size_t keeper_index,
                               const char *file, char *ret_url, size_t capacity, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *given = NULL;
    SL_AUTO_FREE(secret) *credentials = NULL;
    char address[SL_KEEPER_URL_MAX + SL_KEEPER_LABELS_MAX + 2] = "";
    const char *alias = v->keepers[keeper_index].alias;

    if (v->credentials[keeper_index] != NULL)
        return sl_fail(err, SL_E_USAGE, _("credentials for keeper '%s' were given twice"), alias);
    const struct sl_memory_file *memory_file = sl_memory_files_find(sl, file);
    if (memory_file != NULL && memory_file->parsed_credentials)
        return sl_secret_copy(memory_file->bytes, &v->credentials[keeper_index], err);
    const bool literal = strncmp(file, LITERAL_PREFIX, strlen(LITERAL_PREFIX)) == 0;
    const char *path = file + (literal ? strlen(LITERAL_PREFIX) : 0);
    sl_rc rc = read_credentials_text(sl, path, !literal, &given, err);
    if (rc == SL_OK)
        rc = sl_credentials_parse(literal ? NULL : sl_context_os(sl), sl_secret_expose(given),
                                  address, sizeof address, &credentials, err);
    /* The user wrote this file and can correct it, so a syntax error is a usage error. */
    if (rc == SL_E_BROKEN)
        rc = SL_E_USAGE;
    if (rc == SL_OK && ret_url != NULL && (address[0] == '\0' || strlen(address) >= capacity))
        rc = sl_fail(err, SL_E_USAGE,
                     _("the first line does not begin with a keeper's address\n"
                       "  write the address at the start of the credentials file"));
    /* A keep:// invitation begins with the keeper's address. Accept an address here if it is the
     * one that the keeper already has. */
    if (rc == SL_OK && ret_url == NULL && address[0] != '\0' &&
        strcmp(address, v->keepers[keeper_index].url) != 0)
        rc = sl_fail(err, SL_E_USAGE,
                     _("the file contains an address as well as credentials\n"
                       "  give the file as the keeper's location: --keeper %s=@FILE"),
                     alias);
    SL_TRY(sl_note(err, rc, _("reading the credentials of keeper '%s'"), alias));
    if (ret_url != NULL)
        memcpy(ret_url, address, strlen(address) + 1);
    v->credentials[keeper_index] = SL_TAKE(credentials);
    return SL_OK;
}

sl_rc sl_credentials_pin_host_key(struct sl *sl, const struct sl_key_location *at,
                                  struct sl_vault *v, size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KNOWN_HOSTS_MAX);
    struct sl_keeper_info *k = &v->keepers[keeper_index];
    char pin[SL_KEEPER_LABELS_MAX];

    if (!sl_keeper_is_sftp_without_host_key(k))
        return SL_OK;
    if (at->known_hosts != NULL) {
        sl_rc rc = sl_file_read(sl, at->known_hosts, _("list of known servers"), &text, err);
        if (rc == SL_E_MISSING)
            sl_buf_clear(&text);
        else
            SL_TRY(rc);
    }
    SL_TRY(sl_keeper_pin_key_from_known_hosts(k, v->credentials[keeper_index], sl_buf_view(&text),
                                              err));
    sl_keeper_get_label(k->labels, "host-key", pin, sizeof pin);
    sl_log(sl, SL_LEVEL_INFO,
           _("keeper '%s': only this server key will be accepted from now on: %s"), k->alias, pin);
    return SL_OK;
}

sl_rc sl_credentials_reject_keeper_in_home(struct sl *sl, const struct sl_key_location *at,
                                           const struct sl_keeper_info *k, struct sl_err *err)
{
    bool is_within = false;

    if (at->key_folder != NULL && !sl_keeper_is_server_url(k->url))
        SL_TRY(
            sl_file_is_within_folder(sl_context_os(sl), k->url, at->key_folder, &is_within, err));
    if (!is_within)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("place-taken"),
                      _("keeper '%s' is inside the key folder: anyone who takes one has both\n"
                        "  choose another folder, preferably on another disk"),
                      k->alias);
}

static void warn_of_disk(const struct sl *sl, const char *keeper, struct sl_disk_warning why)
{
    sl_warn(sl, SL_TAG("keeper-failed", .keeper = keeper, .cause = SL_MESSAGE_AS_ERROR(why.text)),
            _("keeper '%s': %s"), keeper, why.text);
}

void sl_credentials_warn_file_system(struct sl *sl, const struct sl_keeper_info *k)
{
    const struct sl_os *os = sl_context_os(sl);
    struct sl_os_space space = { 0 };

    if (sl_keeper_is_server_url(k->url))
        return;
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, k->url, O_RDONLY | O_DIRECTORY, 0, 0) };
    /* If the keeper's folder cannot be examined, the caller reports that when it opens the
     * keeper. */
    if (dir.fd < 0 || os->space(os->self, dir.fd, &space) != 0)
        return;
    struct sl_disk_warning why = sl_file_system_warning(os, &space);
    if (why.kind[0] != '\0')
        warn_of_disk(sl, k->alias, why);
    if (!space.read_only && sl_file_system_needs_unplugging(os, dir.fd)) {
        why = sl_disk_warning(
            SL_TAG("unplugging-needed", .code = "unplug"),
            _("on Linux, a copy on this disk counts only after you have unplugged it "
              "once; the offload guides you (in a script: --unplug)"));
        warn_of_disk(sl, k->alias, why);
    }
    if (sl_disk_kind_never_counts(os, k->url))
        warn_of_disk(sl, k->alias, sl_disk_kind_never_counts_warning());
    if (sl_windows_has_no_disk(os, k->url))
        warn_of_disk(sl, k->alias, sl_disk_kind_no_disk_warning());
}

/* ---- Passing credentials on to kits and other homes ---- */

sl_rc sl_credentials_copy_write_only(const struct sl_vault *from, struct sl_vault *to,
                                     struct sl_err *err)
{
    bool narrower = false;

    memcpy(to->net.proxy, from->net.proxy, sizeof to->net.proxy);
    sl_keeper_anonymise_labels(to->keepers, to->keeper_count);
    for (size_t i = 0, k = 0; i < from->keeper_count && k < to->keeper_count; i++) {
        if (!sl_id_equal(&from->keepers[i].id, &to->keepers[k].id))
            continue;
        if (from->credentials[i] != NULL)
            SL_TRY(sl_credentials_for_role(from->credentials[i], SL_ACCESS_WRITE,
                                           &to->credentials[k], &narrower, err));
        k++;
    }
    return SL_OK;
}

void sl_credentials_warn_if_none_for_writing(struct sl *sl, const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(secret) *for_writing = NULL;
        const char *name = v->keepers[i].alias;
        bool has_roles = false;
        if (v->credentials[i] != NULL && (v->lost >> i & 1) == 0 &&
            sl_credentials_for_role(v->credentials[i], SL_ACCESS_WRITE, &for_writing, &has_roles,
                                    NULL) == SL_OK &&
            has_roles &&
            sl_credentials_have_only_member_rights(sl_secret_expose(v->credentials[i])))
            sl_warn(sl, SL_TAG("no-write-credentials", .keeper = name),
                    _("this kit cannot write to keeper '%s': you have only a member's credentials\n"
                      "  get the others from its owner, and run: safelight keeper move %s --access "
                      "FILE\n"
                      "  then make another kit, under a new name"),
                    name, sl_shell_quoted(name).text);
    }
}

void sl_credentials_warn_if_same_for_all_roles(struct sl *sl, const struct sl_vault *v)
{
    for (size_t i = 0; i < v->keeper_count; i++) {
        SL_AUTO_FREE(secret) *write_only = NULL;
        bool narrower = true;
        if (v->credentials[i] == NULL ||
            sl_credentials_for_role(v->credentials[i], SL_ACCESS_WRITE, &write_only, &narrower,
                                    NULL) != SL_OK ||
            narrower)
            continue;
        sl_warn(
            sl, SL_TAG("credentials-shared", .keeper = v->keepers[i].alias),
            _("everyone uses the same credentials for keeper '%s': anyone who takes a machine on "
              "set can read, and perhaps delete, the data there\n"
              "  add a write-only account: use credentials that begin with 'write.' and 'read.'"),
            v->keepers[i].alias);
    }
}

/* ---- Validating credentials from the journal ---- */

bool sl_credentials_have_only_member_rights(struct sl_view credentials)
{
    SL_AUTO_FREE(secret) *all = NULL;
    SL_AUTO_FREE(secret) *reader_part = NULL;

    return sl_credentials_validate(credentials, NULL) == SL_OK &&
           sl_secret_copy(credentials, &all, NULL) == SL_OK &&
           sl_credentials_without_write_role(all, &reader_part, NULL) == SL_OK &&
           reader_part != NULL && sl_secret_equal(all, reader_part);
}
