/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locks a production's folder "seen", and encrypts and decrypts its files.
 */
#include "home/seen_folder.h"

#include <errno.h>
#include <fcntl.h>

#include "base/message.h"

#define LOCK_NAME    "lock"
#define LOCK_TRIES   100u
#define LOCK_WAIT_MS 20u
#define AGE_BYTES    (64u << 10) /* the header, and a tag every 64 KiB */

sl_rc sl_seen_folder_open(struct sl_seen_folder *f, struct sl_home *h, const struct sl_vault *v,
                          bool create, struct sl_err *err)
{
    int dir = -1;

    *f = (struct sl_seen_folder){ .os = sl_home_os(h), .vault = v, .lock = { NULL, -1 } };
    SL_TRY((create ? sl_home_folder : sl_home_find)(h, v, "seen", &dir, err));
    sl_rc rc = sl_shelf_new(f->os, dir, &f->shelf, err);
    if (rc != SL_OK)
        (void)f->os->close(f->os->self, dir);
    return rc;
}

void sl_seen_folder_clear(struct sl_seen_folder *f)
{
    if (f->os == NULL)
        return;
    sl_fd_clear(&f->lock);
    sl_shelf_free(f->shelf);
}

static int open_lock(struct sl_seen_folder *f, const char *name)
{
    const int fd = f->os->open(f->os->self, sl_shelf_dir(f->shelf), name,
                               O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);

    f->lock = (struct sl_fd){ f->os, fd };
    return fd;
}

bool sl_seen_folder_is_busy(struct sl_seen_folder *f, const char *name)
{
    const int fd = open_lock(f, name);

    return fd >= 0 && f->os->lock(f->os->self, fd) != 0 && errno == EWOULDBLOCK;
}

sl_rc sl_seen_folder_lock(struct sl_seen_folder *f, struct sl_err *err)
{
    const int fd = open_lock(f, LOCK_NAME);

    if (fd < 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    for (unsigned tries = 0; tries < LOCK_TRIES; tries++) {
        if (f->os->lock(f->os->self, fd) == 0) {
            f->locked = true;
            return SL_OK;
        }
        if (errno != EWOULDBLOCK)
            return sl_fail_errno(err, _("cannot lock a file in the key folder"));
        f->os->sleep_ms(f->os->self, LOCK_WAIT_MS);
    }
    return sl_fail(err, SL_E_RETRY,
                   _("another Safelight command is updating this key folder's list of the journal "
                     "entries that it has seen"));
}

sl_rc sl_seen_folder_read(const struct sl_seen_folder *f, const char *name, struct sl_buf *plain,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(plain->limit + AGE_BYTES);
    struct sl_age_identity *const journal_key[] = { f->vault->care_identity };

    SL_TRY(sl_shelf_read(f->shelf, name, &file, err));
    return sl_age_open(sl_buf_view(&file), journal_key, 1, plain, err);
}

sl_rc sl_seen_folder_replace(const struct sl_seen_folder *f, const char *name, struct sl_view plain,
                             struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(plain.len + AGE_BYTES);

    SL_TRY(sl_age_seal(&f->vault->care, 1, plain, &file, err));
    const struct sl_view whole = sl_buf_view(&file);
    return sl_shelf_replace(f->shelf, name, &whole, 1, err);
}
