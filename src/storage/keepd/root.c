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
#include "crypto/certificate.h"
#include "keepd/internal.h"

#define IDENTITY "identity.pem"
#define LOCK     "lock"
#define INSIDE   (RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS | RESOLVE_NO_MAGICLINKS)

static int open_path(const struct sl_os *os, const char *path)
{
    return os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
}

sl_rc keepd_root_open(const struct sl_os *os, const char *path, bool make, struct keepd_root *ret,
                      struct sl_err *err)
{
    char plain[300];

    (void)sl_plain(sl_view_of(path), plain, sizeof plain);
    int fd = open_path(os, path);
    if (fd < 0 && errno == ENOENT && make) {
        if (os->mkdirat(os->self, SL_OS_CWD, path, 0700) != 0 && errno != EEXIST)
            return sl_fail_errno(err, _("cannot create folder '%s'"), plain);
        fd = open_path(os, path);
    }
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), plain);
    struct sl_shelf *shelf = NULL;
    sl_rc rc = sl_shelf_new(os, fd, &shelf, err);
    if (rc != SL_OK) {
        (void)os->close(os->self, fd);
        return rc;
    }
    *ret = (struct keepd_root){ .os = os, .shelf = shelf, .lock = -1 };
    if (!make && sl_shelf_bytes(shelf, IDENTITY, &(uint64_t){ 0 }, err) != SL_OK) {
        sl_keepd_root_clear(ret);
        return sl_fail(err, SL_E_MISSING,
                       _("folder '%s' does not contain a keeper\n"
                         "  to create one, run: safelight keep invite"),
                       plain);
    }
    return SL_OK;
}

sl_rc keepd_root_lock(struct keepd_root *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    SL_AUTO_FD f = { os, os->open(os->self, sl_shelf_dir(r->shelf), LOCK,
                                  O_RDWR | O_CREAT | O_NOFOLLOW, 0600, INSIDE) };

    if (f.fd < 0)
        return sl_fail_errno(err, _("cannot write to the keeper's folder"));
    if (os->lock(os->self, f.fd) != 0)
        return errno == EWOULDBLOCK
                   ? sl_fail(err, SL_E_REFUSED, _("a keeper is already running in this folder"))
                   : sl_fail_errno(err, _("cannot lock the keeper's folder"));
    r->lock = f.fd;
    f.fd = -1;
    return SL_OK;
}

void sl_keepd_root_clear(struct keepd_root *r)
{
    if (r->os == NULL)
        return;
    if (r->lock >= 0)
        (void)r->os->close(r->os->self, r->lock);
    sl_shelf_free(r->shelf);
    *r = (struct keepd_root){ .lock = -1 };
}

/* Made once, write-once: of two who make one at the same time, one finds the other's. */
static sl_rc make_identity(struct keepd_root *r, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *pem = NULL;

    SL_TRY(sl_certificate_new(&pem, err));
    struct sl_view bytes = sl_secret_expose(pem);
    sl_rc rc = sl_shelf_put(r->shelf, IDENTITY, &bytes, 1, err);
    return rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc keepd_identity(struct keepd_root *r, struct sl_secret **ret,
                     uint8_t fingerprint[SL_SHA256_BYTES], int64_t *since, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *pem = NULL;
    struct stat st = { 0 };
    uint64_t bytes = 0;

    sl_rc rc = sl_shelf_bytes(r->shelf, IDENTITY, &bytes, err);
    if (rc == SL_E_MISSING) {
        SL_TRY(make_identity(r, err));
        rc = sl_shelf_bytes(r->shelf, IDENTITY, &bytes, err);
    }
    SL_TRY(rc);
    if (bytes == 0 || bytes > SL_CERTIFICATE_PEM_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("'%s' is not a private key with its matching certificate"), IDENTITY);
    SL_TRY(sl_secret_blank((size_t)bytes + 1, &pem, err));
    SL_TRY(sl_shelf_read_into(r->shelf, IDENTITY, sl_secret_fill(pem), (size_t)bytes, err));
    struct sl_view text = sl_secret_expose(pem);
    text.len--;
    SL_TRY(sl_certificate_fingerprint(text, fingerprint, err));
    if (r->os->fstatat(r->os->self, sl_shelf_dir(r->shelf), IDENTITY, &st) == 0)
        *since = st.st_mtim.tv_sec;
    *ret = SL_TAKE(pem);
    return SL_OK;
}

bool keepd_is_id(const char *name)
{
    return strlen(name) == SL_KEEPD_ID_TEXT - 1 &&
           strspn(name, "0123456789abcdef") == SL_KEEPD_ID_TEXT - 1;
}

void keepd_path(char ret[KEEPD_PATH], const char *id, const char *leaf)
{
    (void)snprintf(ret, KEEPD_PATH, KEEPD_INVITED "/%s/%s", id, leaf);
}

sl_rc keepd_load(const struct keepd_root *r, const char *id, struct keepd_invitation *ret,
                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(KEEPD_TEXT_MAX);
    char path[KEEPD_PATH];

    keepd_path(path, id, "invitation");
    SL_TRY(sl_shelf_read(r->shelf, path, &text, err));
    return sl_keepd_invitation_read(sl_buf_view(&text), ret, err);
}

sl_rc keepd_bound(const struct keepd_root *r, const char *id, struct sl_id *ret, struct sl_err *err)
{
    char path[KEEPD_PATH];
    uint8_t text[SL_FOLDER_TEXT - 1];

    keepd_path(path, id, "folder");
    SL_TRY(sl_shelf_read_into(r->shelf, path, text, sizeof text, err));
    return sl_id_read((struct sl_view){ text, sizeof text }, ret, err);
}

sl_rc keepd_open_folder(const struct keepd_root *r, const char *id, const struct sl_id *folder,
                        struct sl_shelf **ret, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    char path[KEEPD_PATH], name[SL_FOLDER_TEXT];

    sl_id_text(folder, name);
    keepd_path(path, id, name);
    SL_AUTO_FD f = { os, os->open(os->self, sl_shelf_dir(r->shelf), path,
                                  O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, INSIDE) };
    if (f.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), path);
    SL_TRY(sl_shelf_new(os, f.fd, ret, err));
    f.fd = -1; /* the shelf's now */
    return SL_OK;
}

/* ---- counting ---- */

struct counting {
    const struct sl_shelf *shelf;
    char kind;
    char folder[8];
    uint64_t objects;
};

static sl_rc count_name(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct counting *c = who;

    (void)err;
    c->objects += keepd_is_id(entry->name) ? 1 : 0;
    return SL_OK;
}

static sl_rc count_folder(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct counting *c = who;

    if (strlen(entry->name) != 2)
        return SL_OK;
    (void)snprintf(c->folder, sizeof c->folder, "%c/%.2s", c->kind, entry->name);
    return sl_shelf_list(c->shelf, c->folder, count_name, c, err);
}

sl_rc keepd_count(const struct sl_shelf *s, uint64_t *objects, uint64_t *bytes, struct sl_err *err)
{
    static const enum sl_object_kind kinds[] = { SL_OBJECT_FULL, SL_OBJECT_SLIP };
    uint64_t all = 0, sum = 0;

    for (size_t i = 0; i < 2; i++) {
        struct counting c = { .shelf = s, .kind = (char)kinds[i] };
        char folder[2] = { (char)kinds[i], '\0' };
        SL_TRY(sl_shelf_list(s, folder, count_folder, &c, err));
        all += c.objects;
        sum += c.objects * sl_object_bytes(kinds[i]);
    }
    *objects = all;
    *bytes = sum;
    return SL_OK;
}
