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

#include "base/message.h"
#include "client/client.h"
#include "keeper/credentials.h"

static struct sftp_keeper *mine(struct sl_keeper *k)
{
    return (struct sftp_keeper *)k;
}

/* ---- what there is to show ---- */

static sl_rc read_key(struct sftp_keeper *k, enum sftp_as as, struct sl_err *err)
{
    struct sl_view text = sl_sftp_word(k->access, as, "key");

    if (text.len == 0)
        return SL_OK;
    sl_rc rc = sl_secret_from_base64(text, &k->logins[as].key, err);
    return rc == SL_E_USAGE ? sl_sftp_not_base64("key", err) : rc;
}

static bool has_one_login(const struct sl_secret *access)
{
    static const char *const words[] = { "key", "key-words", "password" };
    bool same = true;

    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        same &= sl_sftp_word(access, SFTP_WRITER, words[i]).at ==
                sl_sftp_word(access, SFTP_READER, words[i]).at;
    return same;
}

static sl_rc read_words(struct sftp_keeper *k, struct sl_err *err)
{
    k->one_login = has_one_login(k->access);
    SL_TRY(read_key(k, SFTP_WRITER, err));
    SL_TRY(k->one_login ? SL_OK : read_key(k, SFTP_READER, err));
    return sl_sftp_known(k->access, &k->known, err);
}

static sl_rc read_url(struct sftp_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    char hex[SL_FOLDER_TEXT];

    SL_TRY(sl_url_read(at->url, &k->url, err));
    if (k->url.user[0] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' does not name an account: write sftp://NAME@HOST/PATH"),
                       k->keeper.plain);
    size_t len = strlen(k->url.path);
    if (len == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' does not name a folder: write sftp://NAME@HOST/PATH"),
                       k->keeper.plain);
    while (len > 0 && k->url.path[len - 1] == '/')
        len--;
    if (len + SL_FOLDER_TEXT + 2 >= sizeof k->root)
        return sl_fail(err, SL_E_USAGE, _("the path of a keeper's folder is over %zu bytes long"),
                       sizeof k->root - SL_FOLDER_TEXT - 2);
    (void)snprintf(k->root, sizeof k->root, "%.*s", len > 0 ? (int)len : 1, k->url.path);
    sl_id_text(at->folder, hex);
    (void)snprintf(k->base, sizeof k->base, "%.*s/%s", (int)len, k->url.path, hex);
    if (k->url.port == 0)
        k->url.port = SL_SFTP_PORT;
    return SL_OK;
}

/* ---- reaching it ---- */

static sl_rc reach(struct sftp_keeper *k, enum sftp_as as, struct sl_err *err)
{
    struct sftp_login *login = &k->logins[as];
    struct sl_net_peer peer;

    k->ssh = login->ssh;
    if (k->ssh != NULL && !sl_ssh_is_lost(k->ssh) && !sl_ssh_is_stale(k->ssh))
        return SL_OK;
    sl_ssh_free(SL_TAKE(login->ssh));
    k->ssh = NULL;
    struct sl_ssh_at at = {
        .os = k->os,
        .net = k->net,
        .host = k->url.host,
        .user = k->url.user,
        .port = k->url.port,
        .host_key = k->host_key,
        .known_hosts = sl_buf_view(&k->known),
        .key_words = sl_sftp_word(k->access, as, "key-words"),
        .password = sl_sftp_word(k->access, as, "password"),
    };
    if (login->key != NULL)
        at.key = sl_secret_expose(login->key);
    SL_TRY(sl_ssh_open(&at, &login->ssh, err));
    k->ssh = login->ssh;
    sl_ssh_peer_of(k->ssh, &peer);
    sl_client_met(&k->keeper, &peer);
    return SL_OK;
}

sl_rc sl_sftp_do(struct sftp_keeper *k, enum sftp_as as, sftp_job job, void *what,
                 struct sl_err *err)
{
    unsigned ms = k->net != NULL && k->net->silence_ms > 0 ? k->net->silence_ms : SL_NET_SILENCE_MS;
    unsigned silences = 0;

    if (k->one_login)
        as = SFTP_WRITER;
    for (unsigned tried = 1;; tried++) {
        uint64_t began = k->os->monotonic_ns(k->os->self);
        sl_rc rc = reach(k, as, err);
        if (rc == SL_OK)
            rc = job(k, what, err);
        bool lost = k->ssh == NULL || sl_ssh_is_lost(k->ssh);
        k->ssh = NULL;
        if (!lost && k->net != NULL && k->net->brief)
            sl_ssh_free(SL_TAKE(k->logins[as].ssh));
        silences += k->os->monotonic_ns(k->os->self) - began >= ms * UINT64_C(1000000);
        if (rc != SL_E_RETRY || !lost || !sl_net_tries_again(k->os, k->net, tried, silences))
            return rc;
        SL_TRY(sl_net_back_off(k->os, k->net, tried, err));
    }
}

/* ---- opening ---- */

static sl_rc find_root(struct sftp_keeper *k, struct sl_err *err)
{
    struct sl_ssh_stat st;
    sl_rc rc = sl_ssh_stat_through(k->ssh, k->root, &st, err);

    if (rc == SL_E_MISSING)
        return SL_FAIL_AS(
            "no-folder", err, SL_E_RETRY,
            _("the keeper's folder '%s' does not exist: is its disk plugged in?\n"
              "  Safelight never creates this folder: the server's owner must create it once"),
            k->keeper.plain);
    SL_TRY(rc);
    if (st.sort != SL_SSH_FOLDER)
        return SL_FAIL_AS("no-folder", err, SL_E_USAGE, _("keeper '%s' is not a folder"),
                          k->keeper.plain);
    return SL_OK;
}

static sl_rc make_base(struct sftp_keeper *k, struct sl_err *err)
{
    const char *paths[] = { k->root };
    bool synced = false;

    sl_rc rc = sl_ssh_mkdir(k->ssh, k->base, err);
    if (rc != SL_OK && rc != SL_E_REFUSED)
        return sl_ssh_forbade(k->ssh) ? sl_fail_kind(err, rc, "no-permission") : rc;
    SL_TRY(sl_ssh_sync_folders(k->ssh, paths, 1, &synced, err));
    k->no_folder_sync = k->no_folder_sync || !synced;
    return SL_OK;
}

static sl_rc find_base(struct sftp_keeper *k, void *create, struct sl_err *err)
{
    const char *folder = k->base + strlen(k->base) - (SL_FOLDER_TEXT - 1);
    struct sl_ssh_stat st;

    sl_rc rc = sl_ssh_stat(k->ssh, k->base, &st, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(find_root(k, err));
        if (*(const bool *)create) {
            SL_TRY(make_base(k, err));
            rc = sl_ssh_stat(k->ssh, k->base, &st, err);
        }
    }
    if (rc == SL_E_MISSING)
        return sl_fail(err, SL_E_MISSING,
                       _("keeper '%s' has no folder %s: is the right disk plugged in?"),
                       k->keeper.plain, folder);
    SL_TRY(rc);
    if (st.sort != SL_SSH_FOLDER)
        return sl_fail(err, SL_E_REFUSED, _("keeper '%s': %s is a link or a file, not a folder"),
                       k->keeper.plain, folder);
    return SL_OK;
}

static void sftp_free(struct sl_keeper *keeper)
{
    struct sftp_keeper *k = mine(keeper);

    for (size_t i = 0; i < SFTP_AS; i++) {
        sl_ssh_free(k->logins[i].ssh);
        sl_secret_free(k->logins[i].key);
    }
    sl_buf_clear(&k->known);
    free(k);
}

static sl_rc prepare(struct sftp_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    k->os = at->os;
    k->net = at->net;
    k->access = at->access;
    SL_TRY(read_url(k, at, err));
    sl_keeper_label(at->labels, "host-key", k->host_key, sizeof k->host_key);
    return read_words(k, err);
}

static sl_rc sftp_open(struct sl_keeper *k, const struct sl_keeper_at *at, struct sl_err *err)
{
    bool create = at->create;

    SL_TRY(prepare(mine(k), at, err));
    return sl_sftp_do(mine(k), create ? SFTP_WRITER : SFTP_READER, find_base, &create, err);
}

static sl_rc ask_home(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct sl_url *url = what;

    return sl_ssh_home(k->ssh, url->path, sizeof url->path, err);
}

sl_rc sl_sftp_home(const struct sl_keeper_at *at, struct sl_url *ret, struct sl_err *err)
{
    struct sftp_keeper *k = calloc(1, sizeof *k);

    if (k == NULL)
        return sl_fail_memory(err);
    sl_rc rc = prepare(k, at, err);
    if (rc == SL_OK)
        rc = sl_sftp_do(k, SFTP_WRITER, ask_home, ret, err);
    sftp_free(&k->keeper);
    return rc;
}

/* ---- objects ---- */

static struct sftp_store store_of(const struct sl_object *name, const struct sl_view *pieces,
                                  size_t count)
{
    struct sftp_store o = {
        .kind = name->kind, .folder = name->name[0], .pieces = pieces, .count = count
    };

    sl_object_text(name, o.name);
    return o;
}

static sl_rc sftp_put(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    struct sftp_store o = store_of(name, pieces, count);

    return sl_sftp_do(mine(k), SFTP_WRITER, sl_sftp_put, &o, err);
}

struct part {
    char name[SL_OBJECT_TEXT];
    uint64_t length, from;
    size_t count;
    uint8_t *to;
    bool forbidden; /* this account may not read */
};

static sl_rc get_part(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct part *p = what;
    sl_rc rc = sl_sftp_read(k, p->name, p->length, p->from, p->count, p->to, err);

    p->forbidden = rc == SL_E_SYSTEM && sl_ssh_forbade(k->ssh);
    return rc;
}

static sl_rc sftp_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                      size_t count, uint8_t *to, struct sl_err *err)
{
    struct part p = {
        .length = sl_object_bytes(name->kind), .from = from, .count = count, .to = to
    };

    sl_object_text(name, p.name);
    return sl_sftp_do(mine(k), SFTP_READER, get_part, &p, err);
}

static sl_rc sftp_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                            bool *forbidden, struct sl_err *err)
{
    const size_t bytes = sl_object_bytes(name->kind);
    struct part p = { .length = bytes, .count = bytes, .to = to };

    sl_object_text(name, p.name);
    sl_rc rc = sl_sftp_do(mine(k), SFTP_READER, get_part, &p, err);
    *forbidden = p.forbidden;
    return p.forbidden ? SL_OK : rc;
}

/* ---- what it is like ---- */

static sl_rc ask_space(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    char path[SFTP_PATH];

    sl_sftp_path(k, "t", path);
    return sl_ssh_space(k->ssh, path, what, err);
}

static sl_rc sftp_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    return sl_sftp_do(mine(k), SFTP_WRITER, ask_space, free_bytes, err);
}

static sl_rc see_probe(void *who, const struct sl_ssh_name *n, struct sl_err *err)
{
    const char **name = who;

    (void)err;
    if (*name != NULL && strcmp(n->name, *name) == 0)
        *name = NULL;
    return SL_OK;
}

struct trying {
    struct sl_keeper_powers can;
    char temp[SL_KEEPER_TEMP];
};

static const uint8_t PROBE[] = "one", OTHER_PROBE[] = "two";

/* A no is an answer. */
static sl_rc answered(const struct sftp_keeper *k, struct sl_err *err)
{
    return sl_ssh_is_lost(k->ssh) ? sl_fail(err, SL_E_RETRY, _("the connection was cut off"))
                                  : SL_OK;
}

static sl_rc try_writing(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct sl_view one = { PROBE, sizeof PROBE };
    struct trying *t = what;

    sl_keeper_draw_temp(t->temp);
    t->can.write = sl_sftp_write_temp(k, t->temp, &one, 1, NULL) == SL_OK ? SL_CAN_YES : SL_CAN_NO;
    return answered(k, err);
}

static sl_rc try_reading(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct trying *t = what;
    char folder[SFTP_PATH];
    const char *paths[] = { folder }, *unseen = t->temp + 2;
    uint8_t back[sizeof PROBE];

    sl_sftp_path(k, "t", folder);
    bool lists = sl_ssh_list(k->ssh, paths, 1, see_probe, &unseen, NULL) == SL_OK;
    if (t->can.write == SL_CAN_YES) {
        lists &= unseen == NULL;
        bool reads = sl_sftp_read(k, t->temp, sizeof back, 0, sizeof back, back, NULL) == SL_OK &&
                     memcmp(back, PROBE, sizeof back) == 0;
        t->can.read = t->can.prove = reads ? SL_CAN_YES : SL_CAN_NO;
    }
    t->can.list = lists ? SL_CAN_YES : SL_CAN_NO;
    return answered(k, err);
}

/* Removing and writing again under the same name is what overwriting comes to. */
static sl_rc try_to_empty(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct sl_view two = { OTHER_PROBE, sizeof OTHER_PROBE };
    struct trying *t = what;
    char path[SFTP_PATH];

    sl_sftp_path(k, t->temp, path);
    t->can.remove = sl_ssh_remove(k->ssh, path, NULL) == SL_OK ? SL_CAN_YES : SL_CAN_NO;
    if (t->can.remove == SL_CAN_YES && sl_sftp_write_temp(k, t->temp, &two, 1, NULL) == SL_OK) {
        t->can.overwrite = SL_CAN_YES;
        (void)sl_ssh_remove(k->ssh, path, NULL);
    }
    return answered(k, err);
}

static sl_rc sftp_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err)
{
    struct trying t = { .can = { .overwrite = SL_CAN_NO, .remove = SL_CAN_NO } };

    sl_rc rc = sl_sftp_do(mine(k), SFTP_WRITER, try_writing, &t, err);
    if (rc == SL_OK)
        rc = sl_sftp_do(mine(k), SFTP_READER, try_reading, &t, err);
    if (rc == SL_OK && t.can.write == SL_CAN_YES)
        rc = sl_sftp_do(mine(k), SFTP_WRITER, try_to_empty, &t, err);
    if (rc == SL_OK)
        *ret = t.can;
    return rc;
}

struct pacing {
    struct sl_view bytes;
    uint8_t *back;
    struct sl_keeper_pace pace;
    char temp[SL_KEEPER_TEMP];
};

static sl_rc pace_writing(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct pacing *p = what;

    sl_keeper_draw_temp(p->temp);
    uint64_t began = k->os->monotonic_ns(k->os->self);
    if (sl_sftp_write_temp(k, p->temp, &p->bytes, 1, &p->pace.no) == SL_OK)
        p->pace.write_ns = k->os->monotonic_ns(k->os->self) - began;
    return answered(k, err); /* of its no powers() says more */
}

static sl_rc pace_reading(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct pacing *p = what;
    uint64_t began = k->os->monotonic_ns(k->os->self);

    if (sl_sftp_read(k, p->temp, SL_FULL_BYTES, 0, SL_FULL_BYTES, p->back, NULL) == SL_OK)
        p->pace.read_ns = k->os->monotonic_ns(k->os->self) - began;
    return answered(k, err);
}

static sl_rc remove_probe(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    struct pacing *p = what;
    char path[SFTP_PATH];

    sl_sftp_path(k, p->temp, path);
    p->pace.left = sl_ssh_remove(k->ssh, path, NULL) != SL_OK;
    return answered(k, err);
}

static sl_rc sftp_pace(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                       struct sl_keeper_pace *ret, struct sl_err *err)
{
    struct pacing p = { .bytes = bytes, .back = back };

    sl_rc rc = sl_sftp_do(mine(k), SFTP_WRITER, pace_writing, &p, err);
    if (rc == SL_OK && p.pace.write_ns > 0) {
        rc = sl_sftp_do(mine(k), SFTP_READER, pace_reading, &p, err);
        if (rc == SL_OK)
            rc = sl_sftp_do(mine(k), SFTP_WRITER, remove_probe, &p, err);
    }
    if (rc == SL_OK)
        *ret = p.pace;
    return rc;
}

static sl_rc say_syncs(struct sftp_keeper *k, void *what, struct sl_err *err)
{
    (void)err;
    (void)snprintf(what, SL_KEEPER_NOTE, "%s",
                   !sl_ssh_syncs(k->ssh) ? _("this server cannot flush data to disk (fsync): a "
                                             "power cut may lose the latest uploads")
                   : k->no_folder_sync   ? _("this server flushes files to disk but not folders: a "
                                               "power cut may lose the names of the latest uploads")
                                         : _("this server flushes stored data to disk"));
    return SL_OK;
}

static sl_rc sftp_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err)
{
    return sl_sftp_do(mine(k), SFTP_WRITER, say_syncs, ret, err);
}

static sl_rc remove_folders(struct sftp_keeper *k, void *, struct sl_err *err)
{
    char path[SFTP_PATH];

    sl_sftp_path(k, "t", path);
    (void)sl_ssh_rmdir(k->ssh, path, NULL);
    return sl_ssh_rmdir(k->ssh, k->base, err);
}

static void sftp_remove_folder(struct sl_keeper *k)
{
    (void)sl_sftp_do(mine(k), SFTP_WRITER, remove_folders, NULL, NULL);
}

const struct sl_client sl_sftp_client = {
    .kind.bytes = sizeof(struct sftp_keeper),
    .kind.open = sftp_open,
    .kind.free = sftp_free,
    .kind.put = sftp_put,
    .kind.get = sftp_get,
    .kind.space = sftp_space,
    .kind.powers = sftp_powers,
    .kind.pace = sftp_pace,
    .kind.note = sftp_note,
    .kind.list = sl_keeper_sftp_list,
    .read_back = sftp_read_back,
    .remove_folder = sftp_remove_folder,
};
