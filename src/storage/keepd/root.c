/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper daemon's root folder: opens and locks it, loads the TLS identity, and reads each
 * invitation's files.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "crypto/certificate.h"
#include "keepd/internal.h"

#define IDENTITY_FILE "identity.pem"
#define LOCK_FILE     "lock"
#define RESOLVE_FLAGS (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)

static int open_directory(const struct sl_os *os, const char *path)
{
    return os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
}

sl_rc sl_keepd_root_open(const struct sl_os *os, const char *path, bool create,
                         struct keepd_root *ret, struct sl_err *err)
{
    char printable[300];

    (void)sl_message_escape(sl_view_of(path), printable, sizeof printable);
    int fd = open_directory(os, path);
    if (fd < 0 && errno == ENOENT && create) {
        if (os->mkdirat(os->self, SL_OS_CWD, path, 0700) != 0 && errno != EEXIST)
            return sl_fail_errno(err, _("cannot create folder '%s'"), printable);
        fd = open_directory(os, path);
    }
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), printable);
    struct sl_filestore *store = NULL;
    sl_rc rc = sl_filestore_new(os, fd, &store, err);
    if (rc != SL_OK) {
        (void)os->close(os->self, fd);
        return rc;
    }
    *ret = (struct keepd_root){ .os = os, .store = store, .lock_fd = -1 };
    if (!create && sl_path_is_absent(os, fd, IDENTITY_FILE)) {
        sl_keepd_root_clear(ret);
        return sl_fail(err, SL_E_MISSING,
                       _("folder '%s' does not contain a keeper\n"
                         "  to create one, run: safelight keep invite"),
                       printable);
    }
    return SL_OK;
}

sl_rc sl_keepd_root_lock(struct keepd_root *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    SL_AUTO_FD f = { os, os->open(os->self, sl_filestore_dir_fd(r->store), LOCK_FILE,
                                  O_RDWR | O_CREAT | O_NOFOLLOW, 0600, RESOLVE_FLAGS) };

    if (f.fd < 0)
        return sl_fail_errno(err, _("cannot write to the keeper's folder"));
    if (os->lock(os->self, f.fd) != 0)
        return errno == EWOULDBLOCK
                   ? sl_fail(err, SL_E_REFUSED, _("a keeper is already running in this folder"))
                   : sl_fail_errno(err, _("cannot lock the keeper's folder"));
    r->lock_fd = f.fd;
    f.fd = -1;
    return SL_OK;
}

void sl_keepd_root_clear(struct keepd_root *r)
{
    if (r->os == NULL)
        return;
    if (r->lock_fd >= 0)
        (void)r->os->close(r->os->self, r->lock_fd);
    sl_filestore_free(r->store);
    *r = (struct keepd_root){ .lock_fd = -1 };
}

/* The identity file is never overwritten. If two processes create one at the same time, both use
 * the one that was stored first. */
static sl_rc create_tls_identity(struct keepd_root *r, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *pem = NULL;

    SL_TRY(sl_certificate_generate_with_key(&pem, err));
    struct sl_view bytes = sl_secret_expose(pem);
    sl_rc rc = sl_filestore_put_if_absent(r->store, IDENTITY_FILE, &bytes, 1, err);
    return rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc sl_keepd_load_or_create_tls_identity(struct keepd_root *r, struct sl_secret **ret,
                                           uint8_t fingerprint[SL_SHA256_BYTES], int64_t *created_s,
                                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *pem = NULL;
    struct stat st = { 0 };
    uint64_t bytes = 0;

    sl_rc rc = sl_filestore_file_size(r->store, IDENTITY_FILE, &bytes, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(create_tls_identity(r, err));
        rc = sl_filestore_file_size(r->store, IDENTITY_FILE, &bytes, err);
    }
    SL_TRY(rc);
    if (bytes == 0 || bytes > SL_CERTIFICATE_PEM_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' is not a private key with its matching certificate"), IDENTITY_FILE);
    SL_TRY(sl_secret_new_zeroed((size_t)bytes + 1, &pem, err));
    SL_TRY(
        sl_filestore_read_into(r->store, IDENTITY_FILE, sl_secret_fill(pem), (size_t)bytes, err));
    struct sl_view text = sl_secret_expose(pem);
    text.len--;
    SL_TRY(sl_certificate_fingerprint(text, fingerprint, err));
    if (r->os->fstatat(r->os->self, sl_filestore_dir_fd(r->store), IDENTITY_FILE, &st) == 0)
        *created_s = st.st_mtim.tv_sec;
    *ret = SL_TAKE(pem);
    return SL_OK;
}

bool sl_keepd_is_hex_id(const char *name)
{
    return strlen(name) == SL_KEEPD_ID_TEXT - 1 &&
           strspn(name, "0123456789abcdef") == SL_KEEPD_ID_TEXT - 1;
}

void sl_keepd_invitation_path(char ret[KEEPD_PATH_TEXT], const char *id, const char *file_name)
{
    (void)snprintf(ret, KEEPD_PATH_TEXT, KEEPD_INVITATIONS_DIR "/%s/%s", id, file_name);
}

sl_rc sl_keepd_invitation_load(const struct keepd_root *r, const char *id,
                               struct keepd_invitation *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    char path[KEEPD_PATH_TEXT];

    sl_keepd_invitation_path(path, id, "invitation");
    SL_TRY(sl_filestore_read(r->store, path, &text, err));
    return sl_keepd_invitation_parse(sl_buf_view(&text), ret, err);
}

sl_rc sl_keepd_is_revoked(const struct keepd_root *r, const char *id, bool *ret, struct sl_err *err)
{
    char path[KEEPD_PATH_TEXT];

    sl_keepd_invitation_path(path, id, "revoked");
    return sl_path_exists(r->os, sl_filestore_dir_fd(r->store), path, ret, err);
}

sl_rc sl_keepd_load_folder_id(const struct keepd_root *r, const char *invitation_id,
                              struct sl_id *ret, struct sl_err *err)
{
    char path[KEEPD_PATH_TEXT];
    uint8_t text[SL_ID_TEXT - 1];

    sl_keepd_invitation_path(path, invitation_id, "folder");
    SL_TRY(sl_filestore_read_into(r->store, path, text, sizeof text, err));
    return sl_id_parse((struct sl_view){ text, sizeof text }, ret, err);
}

sl_rc sl_keepd_open_production_folder(const struct keepd_root *r, const char *invitation_id,
                                      const struct sl_id *folder, struct sl_filestore **ret,
                                      struct sl_err *err)
{
    const struct sl_os *os = r->os;
    char path[KEEPD_PATH_TEXT], name[SL_ID_TEXT];

    sl_id_text(folder, name);
    sl_keepd_invitation_path(path, invitation_id, name);
    SL_AUTO_FD f = { os, os->open(os->self, sl_filestore_dir_fd(r->store), path,
                                  O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, RESOLVE_FLAGS) };
    if (f.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), path);
    SL_TRY(sl_filestore_new(os, f.fd, ret, err));
    f.fd = -1; /* The file store now owns the descriptor. */
    return SL_OK;
}

/* ---- counting objects ---- */

struct object_counter {
    const struct sl_filestore *store;
    char kind;
    char folder[8];
    uint64_t objects;
    sl_rc failure;
};

static sl_rc count_object(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct object_counter *c = ctx;

    c->objects += sl_keepd_is_hex_id(entry->name) ? 1 : 0;
    return SL_OK;
}

static sl_rc count_objects_in_prefix_folder(void *ctx, const struct sl_os_entry *entry,
                                            struct sl_err *err)
{
    struct object_counter *c = ctx;

    if (strlen(entry->name) != 2)
        return SL_OK;
    (void)snprintf(c->folder, sizeof c->folder, "%c/%.2s", c->kind, entry->name);
    const sl_rc rc = sl_filestore_list(c->store, c->folder, count_object, c, err);
    if (rc != SL_OK)
        c->failure = rc;
    return SL_OK;
}

sl_rc sl_keepd_count_objects(const struct sl_filestore *store, uint64_t *objects, uint64_t *bytes,
                             struct sl_err *err)
{
    static const enum sl_object_kind kinds[] = { SL_OBJECT_SHARD, SL_OBJECT_ENTRY };
    sl_rc failure = SL_OK;

    *objects = *bytes = 0;
    for (size_t i = 0; i < 2; i++) {
        struct object_counter c = { .store = store, .kind = (char)kinds[i], .failure = failure };
        char folder[2] = { (char)kinds[i], '\0' };
        const sl_rc rc = sl_filestore_list(store, folder, count_objects_in_prefix_folder, &c, err);
        failure = rc != SL_OK ? rc : c.failure;
        *objects += c.objects;
        *bytes += c.objects * sl_object_bytes(kinds[i]);
    }
    return failure;
}
