/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The SFTP keeper: sftp://USER@HOST[:PORT]/PATH, with objects under <32 hex of the folder's
 * id>/{f,s,t}. Each handle has its own connection, and reconnects with back-off. Anyone with the
 * account can delete everything. The server is not trusted to hold an object until it has been read
 * back.
 */
#include "client/sftp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "client/client.h"
#include "client/server_reason.h"
#include "keeper/credentials.h"

static struct sftp_keeper *as_sftp_keeper(struct sl_keeper *k)
{
    return (struct sftp_keeper *)k;
}

/* ---- parsing an SFTP keeper's credentials and URL ---- */

static sl_rc load_private_key(struct sftp_keeper *k, enum sftp_role role, struct sl_err *err)
{
    struct sl_view text = sl_sftp_get_credential(k->credentials, role, "key");

    if (text.len == 0)
        return SL_OK;
    sl_rc rc = sl_secret_from_base64(text, &k->logins[role].key, err);
    return rc == SL_E_USAGE ? sl_sftp_fail_not_base64("key", err) : rc;
}

static bool roles_share_login(const struct sl_secret *credentials)
{
    static const char *const names[] = { "key", "key-words", "password" };
    bool same = true;

    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        same &= sl_sftp_get_credential(credentials, SFTP_WRITER, names[i]).at ==
                sl_sftp_get_credential(credentials, SFTP_READER, names[i]).at;
    return same;
}

static sl_rc load_ssh_credentials(struct sftp_keeper *k, struct sl_err *err)
{
    k->has_one_login = roles_share_login(k->credentials);
    SL_TRY(load_private_key(k, SFTP_WRITER, err));
    SL_TRY(k->has_one_login ? SL_OK : load_private_key(k, SFTP_READER, err));
    return sl_sftp_decode_known_hosts(k->credentials, &k->known_hosts, err);
}

static sl_rc parse_server_url(struct sftp_keeper *k, const struct sl_keeper_config *config,
                              struct sl_err *err)
{
    char hex[SL_ID_TEXT];

    SL_TRY(sl_net_url_parse(config->url, &k->url, err));
    if (k->url.user[0] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' does not name an account: write sftp://NAME@HOST/PATH"),
                       k->keeper.display_name);
    size_t len = strlen(k->url.path);
    if (len == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' does not name a folder: write sftp://NAME@HOST/PATH"),
                       k->keeper.display_name);
    while (len > 0 && k->url.path[len - 1] == '/')
        len--;
    if (len + SL_ID_TEXT + 2 >= sizeof k->root)
        return sl_fail(err, SL_E_USAGE, _("the path of a keeper's folder is over %zu bytes long"),
                       sizeof k->root - SL_ID_TEXT - 2);
    (void)snprintf(k->root, sizeof k->root, "%.*s", len > 0 ? (int)len : 1, k->url.path);
    sl_id_text(config->folder, hex);
    (void)snprintf(k->base, sizeof k->base, "%.*s/%s", (int)len, k->url.path, hex);
    if (k->url.port == 0)
        k->url.port = SL_SFTP_PORT;
    return SL_OK;
}

/* ---- connecting to the SFTP server, and reconnecting after a failure ---- */

static sl_rc ensure_connected(struct sftp_keeper *k, enum sftp_role role, struct sl_err *err)
{
    struct sftp_login *login = &k->logins[role];
    struct sl_net_peer peer;

    k->ssh = login->ssh;
    if (k->ssh != NULL && !sl_ssh_is_connection_lost(k->ssh) &&
        !sl_ssh_is_stale_after_sleep(k->ssh))
        return SL_OK;
    sl_ssh_free(SL_TAKE(login->ssh));
    k->ssh = NULL;
    struct sl_ssh_args args = {
        .os = k->os,
        .net = k->net,
        .host = k->url.host,
        .user = k->url.user,
        .port = k->url.port,
        .host_key = k->host_key,
        .known_hosts = sl_buf_view(&k->known_hosts),
        .passphrase = sl_sftp_get_credential(k->credentials, role, "key-words"),
        .password = sl_sftp_get_credential(k->credentials, role, "password"),
    };
    if (login->key != NULL)
        args.key = sl_secret_expose(login->key);
    SL_TRY(sl_ssh_open_sftp_session(&args, &login->ssh, err));
    k->ssh = login->ssh;
    sl_ssh_get_peer_fingerprint(k->ssh, &peer);
    sl_client_save_responding_server_key(&k->keeper, &peer);
    return SL_OK;
}

sl_rc sl_sftp_run_with_retries(struct sftp_keeper *k, enum sftp_role role, sftp_job job, void *arg,
                               struct sl_err *err)
{
    unsigned timeout_ms =
        k->net != NULL && k->net->stall_ms > 0 ? k->net->stall_ms : SL_NET_STALL_MS;
    unsigned timeouts = 0;

    if (k->has_one_login)
        role = SFTP_WRITER;
    for (unsigned attempt = 1;; attempt++) {
        uint64_t start_ns = k->os->monotonic_ns(k->os->self);
        sl_rc rc = ensure_connected(k, role, err);
        if (rc == SL_OK)
            rc = job(k, arg, err);
        bool lost = k->ssh == NULL || sl_ssh_is_connection_lost(k->ssh);
        k->ssh = NULL;
        if (!lost && k->net != NULL && k->net->no_keep_alive)
            sl_ssh_free(SL_TAKE(k->logins[role].ssh));
        timeouts += k->os->monotonic_ns(k->os->self) - start_ns >= timeout_ms * UINT64_C(1000000);
        if (rc != SL_E_RETRY || !lost || !sl_net_should_retry(k->os, k->net, attempt, timeouts))
            return rc;
        SL_TRY(sl_net_back_off(k->os, k->net, attempt, err));
    }
}

/* ---- opening an SFTP keeper, and finding or creating its folder ---- */

static sl_rc check_root_exists(struct sftp_keeper *k, struct sl_err *err)
{
    struct sl_ssh_stat st;
    sl_rc rc = sl_ssh_stat_follow_links(k->ssh, k->root, &st, err);

    if (rc == SL_E_MISSING)
        return sl_fail_as(
            err, SL_E_RETRY, SL_CODE("no-folder"),
            _("the keeper's folder '%s' does not exist: is its disk plugged in?\n"
              "  Safelight never creates this folder: the server's owner must create it once"),
            k->keeper.display_name);
    SL_TRY(rc);
    if (st.type != SL_SSH_FOLDER)
        return sl_fail_as(err, SL_E_USAGE, SL_CODE("no-folder"), _("keeper '%s' is not a folder"),
                          k->keeper.display_name);
    return SL_OK;
}

static sl_rc create_keeper_folder(struct sftp_keeper *k, struct sl_err *err)
{
    const char *paths[] = { k->root };
    bool synced = false;

    sl_rc rc = sl_ssh_mkdir(k->ssh, k->base, err);
    if (rc != SL_OK && rc != SL_E_REFUSED)
        return sl_ssh_was_permission_denied(k->ssh) ? sl_set_error_kind(err, rc, "no-permission")
                                                    : rc;
    SL_TRY(sl_ssh_sync_folders(k->ssh, paths, 1, &synced, err));
    k->no_folder_sync = k->no_folder_sync || !synced;
    return SL_OK;
}

static sl_rc find_or_create_folder(struct sftp_keeper *k, void *create, struct sl_err *err)
{
    const char *folder = k->base + strlen(k->base) - (SL_ID_TEXT - 1);
    struct sl_ssh_stat st;

    sl_rc rc = sl_ssh_stat(k->ssh, k->base, &st, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(check_root_exists(k, err));
        if (*(const bool *)create) {
            SL_TRY(create_keeper_folder(k, err));
            rc = sl_ssh_stat(k->ssh, k->base, &st, err);
        }
    }
    if (rc == SL_E_MISSING)
        return sl_fail(err, SL_E_MISSING,
                       _("keeper '%s' has no folder %s: is the right disk plugged in?"),
                       k->keeper.display_name, folder);
    SL_TRY(rc);
    if (st.type != SL_SSH_FOLDER)
        return sl_fail(err, SL_E_REFUSED, _("keeper '%s': %s is a link or a file, not a folder"),
                       k->keeper.display_name, folder);
    return SL_OK;
}

static void sftp_free(struct sl_keeper *keeper)
{
    struct sftp_keeper *k = as_sftp_keeper(keeper);

    for (size_t i = 0; i < SFTP_ROLES; i++) {
        sl_ssh_free(k->logins[i].ssh);
        sl_secret_free(k->logins[i].key);
    }
    sl_buf_clear(&k->known_hosts);
    free(k);
}

static sl_rc configure_sftp(struct sftp_keeper *k, const struct sl_keeper_config *config,
                            struct sl_err *err)
{
    k->os = config->os;
    k->net = config->net;
    k->credentials = config->credentials;
    SL_TRY(parse_server_url(k, config, err));
    sl_keeper_get_label(config->labels, "host-key", k->host_key, sizeof k->host_key);
    return load_ssh_credentials(k, err);
}

static sl_rc sftp_open(struct sl_keeper *k, const struct sl_keeper_config *config,
                       struct sl_err *err)
{
    bool create = config->create;

    SL_TRY(configure_sftp(as_sftp_keeper(k), config, err));
    return sl_sftp_run_with_retries(as_sftp_keeper(k), create ? SFTP_WRITER : SFTP_READER,
                                    find_or_create_folder, &create, err);
}

static sl_rc fetch_home_dir(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct sl_net_url *url = arg;

    return sl_ssh_get_login_folder(k->ssh, url->path, sizeof url->path, err);
}

sl_rc sl_sftp_find_home_dir(const struct sl_keeper_config *config, struct sl_net_url *ret,
                            struct sl_err *err)
{
    struct sftp_keeper *k = calloc(1, sizeof *k);

    if (k == NULL)
        return sl_fail_memory(err);
    sl_rc rc = configure_sftp(k, config, err);
    if (rc == SL_OK)
        rc = sl_sftp_run_with_retries(k, SFTP_WRITER, fetch_home_dir, ret, err);
    sftp_free(&k->keeper);
    return rc;
}

/* ---- storing and reading objects over SFTP ---- */

static struct sftp_upload make_upload_args(const struct sl_object *name,
                                           const struct sl_view *pieces, size_t count)
{
    struct sftp_upload upload = {
        .kind = name->kind, .prefix = name->name[0], .pieces = pieces, .count = count
    };

    sl_object_name_text(name, upload.name);
    return upload;
}

static sl_rc sftp_put(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct sftp_upload upload = make_upload_args(name, pieces, count);

    return sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, sl_sftp_put, &upload, err);
}

struct range_read {
    char name[SL_OBJECT_TEXT];
    uint64_t length, from;
    size_t count;
    uint8_t *to;
    bool forbidden; /* this account may not read */
};

/* SFTP has one code for nearly all failures. For a bad sector, OpenSSH says only "Failure", and
 * other servers quote the system. */
static bool may_be_bad_sector(const char *text)
{
    return text[0] == '\0' || strcasecmp(text, "failure") == 0 || strstr(text, "/output") != NULL ||
           strstr(text, "I/O") != NULL;
}

/* Distinguishes a server that will not return a file from one whose disk cannot read it. */
static sl_rc classify_read_error(const struct sftp_keeper *k, sl_rc rc, struct sl_err *err)
{
    const char *text = sl_ssh_get_failure_text(k->ssh);
    const bool denied = sl_ssh_was_permission_denied(k->ssh);

    if (rc != SL_E_SYSTEM || (!denied && may_be_bad_sector(text)))
        return rc;
    const struct sl_server_reason reason = sl_server_reason_from_text(
        sl_view_of(text), sl_sftp_get_credential(k->credentials, SFTP_READER, "password"));
    rc = sl_fail_as(err, denied && !reason.is_limit ? SL_E_SYSTEM : SL_E_RETRY,
                    SL_CODE(reason.is_limit ? "server-limit" : "no-permission"),
                    _("this account may not read a stored file"));
    return sl_server_reason_add_to_error(&reason, rc, err);
}

static sl_rc fetch_range(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct range_read *range = arg;
    sl_rc rc = sl_sftp_read_range(k, range->name, range->length, range->from, range->count,
                                  range->to, err);

    rc = classify_read_error(k, rc, err);
    range->forbidden = rc == SL_E_SYSTEM && sl_ssh_was_permission_denied(k->ssh);
    return rc;
}

static sl_rc sftp_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                      size_t count, uint8_t *to, struct sl_err *err)
{
    struct range_read range = {
        .length = sl_object_bytes(name->kind), .from = from, .count = count, .to = to
    };

    sl_object_name_text(name, range.name);
    return sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_READER, fetch_range, &range, err);
}

static sl_rc sftp_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                            bool *forbidden, struct sl_err *err)
{
    const size_t bytes = sl_object_bytes(name->kind);
    struct range_read range = { .length = bytes, .count = bytes, .to = to };

    sl_object_name_text(name, range.name);
    sl_rc rc = sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_READER, fetch_range, &range, err);
    *forbidden = range.forbidden;
    return range.forbidden ? SL_OK : rc;
}

/* ---- free space, permissions and speed ---- */

static sl_rc fetch_free_space(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];

    sl_sftp_build_path(k, "t", path);
    return sl_ssh_get_free_space(k->ssh, path, arg, err);
}

static sl_rc sftp_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    return sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, fetch_free_space, free_bytes,
                                    err);
}

static sl_rc clear_wanted_name_if_listed(void *ctx, const struct sl_ssh_dir_entry *dir_entry,
                                         struct sl_err *)
{
    const char **name = ctx;

    if (*name != NULL && strcmp(dir_entry->name, *name) == 0)
        *name = NULL;
    return SL_OK;
}

struct permission_test {
    struct sl_keeper_permissions permissions;
    char temp[SL_KEEPER_TEMP_TEXT];
};

static const uint8_t PROBE[] = "one", OTHER_PROBE[] = "two";

/* A refusal by the server is a valid test result. Only a lost connection is an error. */
static sl_rc check_still_connected(const struct sftp_keeper *k, struct sl_err *err)
{
    return sl_ssh_is_connection_lost(k->ssh)
               ? sl_fail(err, SL_E_RETRY, _("the connection was cut off"))
               : SL_OK;
}

static sl_rc test_write_permission(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct sl_view one = { PROBE, sizeof PROBE };
    struct permission_test *test = arg;

    sl_keeper_random_temp_name(test->temp);
    test->permissions.write = sl_sftp_write_temp(k, test->temp, &one, 1, NULL) == SL_OK
                                  ? SL_PERMISSION_YES
                                  : SL_PERMISSION_NO;
    return check_still_connected(k, err);
}

static sl_rc test_read_permissions(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct permission_test *test = arg;
    char folder[SFTP_PATH_TEXT];
    const char *paths[] = { folder }, *unseen = test->temp + 2;
    uint8_t read_buffer[sizeof PROBE];

    sl_sftp_build_path(k, "t", folder);
    bool can_list =
        sl_ssh_list_folders(k->ssh, paths, 1, clear_wanted_name_if_listed, &unseen, NULL) == SL_OK;
    if (test->permissions.write == SL_PERMISSION_YES) {
        can_list &= unseen == NULL;
        bool can_read = sl_sftp_read_range(k, test->temp, sizeof read_buffer, 0, sizeof read_buffer,
                                           read_buffer, NULL) == SL_OK &&
                        memcmp(read_buffer, PROBE, sizeof read_buffer) == 0;
        test->permissions.read = test->permissions.verify =
            can_read ? SL_PERMISSION_YES : SL_PERMISSION_NO;
    }
    test->permissions.list = can_list ? SL_PERMISSION_YES : SL_PERMISSION_NO;
    return check_still_connected(k, err);
}

/* An account that can delete a file and create it again can in effect overwrite it. */
static sl_rc test_erase_permissions(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct sl_view two = { OTHER_PROBE, sizeof OTHER_PROBE };
    struct permission_test *test = arg;
    char path[SFTP_PATH_TEXT];

    sl_sftp_build_path(k, test->temp, path);
    test->permissions.remove =
        sl_ssh_remove(k->ssh, path, NULL) == SL_OK ? SL_PERMISSION_YES : SL_PERMISSION_NO;
    if (test->permissions.remove == SL_PERMISSION_YES &&
        sl_sftp_write_temp(k, test->temp, &two, 1, NULL) == SL_OK) {
        test->permissions.overwrite = SL_PERMISSION_YES;
        (void)sl_ssh_remove(k->ssh, path, NULL);
    }
    return check_still_connected(k, err);
}

static sl_rc sftp_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                                   struct sl_err *err)
{
    struct permission_test test = { .permissions = { .overwrite = SL_PERMISSION_NO,
                                                     .remove = SL_PERMISSION_NO } };

    sl_rc rc =
        sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, test_write_permission, &test, err);
    if (rc == SL_OK)
        rc = sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_READER, test_read_permissions, &test,
                                      err);
    if (rc == SL_OK && test.permissions.write == SL_PERMISSION_YES)
        rc = sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, test_erase_permissions, &test,
                                      err);
    if (rc == SL_OK)
        *ret = test.permissions;
    return rc;
}

struct speed_test {
    struct sl_view bytes;
    uint8_t *read_buffer;
    struct sl_keeper_speed speed;
    char temp[SL_KEEPER_TEMP_TEXT];
};

static sl_rc time_probe_write(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct speed_test *test = arg;

    sl_keeper_random_temp_name(test->temp);
    uint64_t start_ns = k->os->monotonic_ns(k->os->self);
    if (sl_sftp_write_temp(k, test->temp, &test->bytes, 1, &test->speed.refusal) == SL_OK)
        test->speed.write_ns = k->os->monotonic_ns(k->os->self) - start_ns;
    /* A refused write is not an error here. sftp_test_permissions() examines the permissions. */
    return check_still_connected(k, err);
}

static sl_rc time_probe_read(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct speed_test *test = arg;
    uint64_t start_ns = k->os->monotonic_ns(k->os->self);

    if (sl_sftp_read_range(k, test->temp, SL_SHARD_BYTES, 0, SL_SHARD_BYTES, test->read_buffer,
                           NULL) == SL_OK)
        test->speed.read_ns = k->os->monotonic_ns(k->os->self) - start_ns;
    return check_still_connected(k, err);
}

static sl_rc remove_speed_test_file(struct sftp_keeper *k, void *arg, struct sl_err *err)
{
    struct speed_test *test = arg;
    char path[SFTP_PATH_TEXT];

    sl_sftp_build_path(k, test->temp, path);
    test->speed.probe_remains = sl_ssh_remove(k->ssh, path, NULL) != SL_OK;
    return check_still_connected(k, err);
}

static sl_rc sftp_measure_speed(struct sl_keeper *k, struct sl_view bytes, uint8_t *read_buffer,
                                struct sl_keeper_speed *ret, struct sl_err *err)
{
    struct speed_test test = { .bytes = bytes, .read_buffer = read_buffer };

    sl_rc rc =
        sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, time_probe_write, &test, err);
    if (rc == SL_OK && test.speed.write_ns > 0) {
        rc = sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_READER, time_probe_read, &test, err);
        if (rc == SL_OK)
            rc = sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, remove_speed_test_file,
                                          &test, err);
    }
    if (rc == SL_OK)
        *ret = test.speed;
    return rc;
}

static sl_rc describe_fsync_support(struct sftp_keeper *k, void *arg, struct sl_err *)
{
    struct sl_keeper_note *note = arg;
    SL_SET_MESSAGE(note->text, NULL,
                   !sl_ssh_supports_fsync(k->ssh)
                       ? _("this server cannot flush data to disk (fsync): a "
                           "power cut may lose the latest uploads")
                   : k->no_folder_sync ? _("this server flushes files to disk but not folders: a "
                                           "power cut may lose the names of the latest uploads")
                                       : _("this server flushes stored data to disk"));
    return SL_OK;
}

static sl_rc sftp_describe_fsync_support(struct sl_keeper *k, struct sl_keeper_note *ret,
                                         struct sl_err *err)
{
    return sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, describe_fsync_support, ret,
                                    err);
}

static sl_rc remove_keeper_folders(struct sftp_keeper *k, void *, struct sl_err *err)
{
    char path[SFTP_PATH_TEXT];

    sl_sftp_build_path(k, "t", path);
    (void)sl_ssh_rmdir(k->ssh, path, NULL);
    return sl_ssh_rmdir(k->ssh, k->base, err);
}

static void sftp_remove_folder(struct sl_keeper *k)
{
    (void)sl_sftp_run_with_retries(as_sftp_keeper(k), SFTP_WRITER, remove_keeper_folders, NULL,
                                   NULL);
}

const struct sl_client sl_sftp_client = {
    .kind.handle_size = sizeof(struct sftp_keeper),
    .kind.open = sftp_open,
    .kind.free = sftp_free,
    .kind.put = sftp_put,
    .kind.get = sftp_get,
    .kind.get_free_space = sftp_get_free_space,
    .kind.test_permissions = sftp_test_permissions,
    .kind.measure_speed = sftp_measure_speed,
    .kind.get_status_note = sftp_describe_fsync_support,
    .kind.list = sl_sftp_list,
    .read_back = sftp_read_back,
    .remove_folder = sftp_remove_folder,
};
