/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Locks a production's folder "seen", and encrypts and decrypts its files.
 */
#include "home/seen_folder.h"

#include <errno.h>
#include <fcntl.h>

#include "base/message.h"

#define LOCK_NAME          "lock"
#define LOCK_TRIES         100u
#define LOCK_WAIT_MS       20u
/* Encryption with age adds a header, and a tag for every 64 KiB. */
#define AGE_OVERHEAD_BYTES (64u << 10)

sl_rc sl_seen_folder_open(struct sl_seen_folder *f, struct sl_home *h, const struct sl_vault *v,
                          bool create, struct sl_err *err)
{
    int dir = -1;

    *f = (struct sl_seen_folder){ .os = sl_home_os(h), .vault = v, .lock = { NULL, -1 } };
    SL_TRY((create ? sl_home_open_or_create_subfolder : sl_home_open_subfolder)(h, v, "seen", &dir,
                                                                                err));
    sl_rc rc = sl_filestore_new(f->os, dir, &f->store, err);
    if (rc != SL_OK)
        (void)f->os->close(f->os->self, dir);
    return rc;
}

void sl_seen_folder_clear(struct sl_seen_folder *f)
{
    if (f->os == NULL)
        return;
    sl_fd_clear(&f->lock);
    sl_filestore_free(f->store);
}

static int open_lock_file(struct sl_seen_folder *f, const char *name)
{
    const int fd = f->os->open(f->os->self, sl_filestore_dir_fd(f->store), name,
                               O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);

    f->lock = (struct sl_fd){ f->os, fd };
    return fd;
}

bool sl_seen_folder_lock_or_is_busy(struct sl_seen_folder *f, const char *name)
{
    const int fd = open_lock_file(f, name);

    return fd >= 0 && f->os->lock(f->os->self, fd) != 0 && errno == EWOULDBLOCK;
}

sl_rc sl_seen_folder_lock(struct sl_seen_folder *f, struct sl_err *err)
{
    const int fd = open_lock_file(f, LOCK_NAME);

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
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("busy"),
        _("another Safelight command is updating this key folder's list of the journal "
          "entries that it has seen"));
}

sl_rc sl_seen_folder_load(const struct sl_seen_folder *f, const char *name, struct sl_buf *plain,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(plain->limit + AGE_OVERHEAD_BYTES);
    struct sl_age_identity *const journal_key[] = { f->vault->journal_identity };

    SL_TRY(sl_filestore_read(f->store, name, &file, err));
    return sl_age_decrypt(sl_buf_view(&file), journal_key, 1, plain, err);
}

sl_rc sl_seen_folder_save(const struct sl_seen_folder *f, const char *name, struct sl_view plain,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(plain.len + AGE_OVERHEAD_BYTES);

    SL_TRY(sl_age_encrypt(&f->vault->journal_recipient, 1, plain, &file, err));
    const struct sl_view content = sl_buf_view(&file);
    return sl_filestore_replace(f->store, name, &content, 1, err);
}
