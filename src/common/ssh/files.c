/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SFTP operations on single files: stat, write, sync, rename, read and remove. The protocol
 * guarantees that requests for one file are processed in order, so a file's writes, sync, size
 * check and close are pipelined.
 */
#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "ssh/internal.h"

#define AHEAD     256u  /* blocks on their way */
#define SHORT_MIN 1024u /* a server that gives a block in smaller bits wastes our time */

static sl_rc look(struct sl_ssh *s, enum sftp_type how, const char *path, struct sl_ssh_stat *ret,
                  struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    struct sftp_attrs attrs;

    SL_TRY(sl_ssh_begin(s, err));
    (void)sl_ssh_about_path(s, how, path);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_ATTRS, &a, &status, err));
    SL_TRY(sl_ssh_verdict(&status, _("examined"), path, err));
    if (!sftp_attrs_read(a.body, &attrs))
        return sl_ssh_nonsense(s, err);
    *ret = sl_ssh_stat_of(&attrs);
    return SL_OK;
}

sl_rc sl_ssh_stat(struct sl_ssh *s, const char *path, struct sl_ssh_stat *ret, struct sl_err *err)
{
    return look(s, SFTP_LSTAT, path, ret, err);
}

sl_rc sl_ssh_stat_through(struct sl_ssh *s, const char *path, struct sl_ssh_stat *ret,
                          struct sl_err *err)
{
    return look(s, SFTP_STAT, path, ret, err);
}

/* Is something of this name there? A server that cannot say is asked to do the thing. */
static sl_rc is_taken(struct sl_ssh *s, const char *path, bool *ret, struct sl_err *err)
{
    struct sl_ssh_stat st;
    sl_rc rc = sl_ssh_stat(s, path, &st, err);

    if (s->lost)
        return rc;
    *ret = rc == SL_OK;
    return SL_OK;
}

static sl_rc taken(const char *path, struct sl_err *err)
{
    char plain[256];

    return sl_fail(err, SL_E_REFUSED, _("'%s' already exists"),
                   sl_plain(sl_view_of(path), plain, sizeof plain));
}

/* ---- opening and closing ---- */

static uint32_t about_open(struct sl_ssh *s, const char *path, uint32_t flags)
{
    uint32_t id = sl_ssh_about_path(s, SFTP_OPEN, path);

    sftp_put_u32(&s->q, flags);
    sftp_put_u32(&s->q, 0); /* no attributes: the account's umask decides */
    return id;
}

/* Nobody waits for the answer: sl_ssh_begin() takes it. */
static void close_later(struct sl_ssh *s, const struct sftp_handle *h)
{
    if (s->lost)
        return;
    (void)sl_ssh_about(s, SFTP_CLOSE, h);
    (void)sl_ssh_send(s, NULL);
}

static sl_rc open_new(struct sl_ssh *s, const char *path, struct sftp_handle *ret,
                      struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    bool there = false;

    (void)about_open(s, path, SFTP_FOR_WRITING | SFTP_CREATE | SFTP_NEW_ONLY);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_HANDLE, &a, &status, err));
    if (status.code == SFTP_DONE)
        return sftp_handle_read(a.body, ret) ? SL_OK : sl_ssh_nonsense(s, err);
    if (status.code == SFTP_FAILED)
        SL_TRY(is_taken(s, path, &there, err));
    return there ? taken(path, err) : sl_ssh_verdict(&status, _("created"), path, err);
}

/* ---- writing ---- */

struct writing {
    uint32_t stat_id;         /* of the look at its length; 0: not sent yet */
    struct sftp_status worst; /* the first that is not well */
    struct sftp_attrs attrs;
    bool looked;
};

static sl_rc take_written(struct sl_ssh *s, struct writing *w, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };

    SL_TRY(sl_ssh_next(s, &a, err));
    if (a.type == SFTP_IS_ATTRS && a.id == w->stat_id && w->stat_id != 0) {
        w->looked = sftp_attrs_read(a.body, &w->attrs);
        return w->looked ? SL_OK : sl_ssh_nonsense(s, err);
    }
    SL_TRY(sl_ssh_status(s, &a, &status, err));
    if (w->worst.code == SFTP_DONE)
        w->worst = status;
    return SL_OK;
}

static sl_rc send_block(struct sl_ssh *s, const struct sftp_handle *h, uint64_t at,
                        struct sl_view block, struct writing *w, struct sl_err *err)
{
    if (s->unanswered >= AHEAD)
        SL_TRY(take_written(s, w, err));
    (void)sl_ssh_about(s, SFTP_WRITE, h);
    sftp_put_u64(&s->q, at);
    sftp_put_bytes(&s->q, block);
    return sl_ssh_send(s, err);
}

/* All of it, its sync, a look at its length, its end; then all the answers. */
static sl_rc send_file(struct sl_ssh *s, const struct sftp_handle *h, const struct sl_view *pieces,
                       size_t count, struct writing *w, struct sl_err *err)
{
    uint64_t at = 0;

    for (size_t i = 0; i < count; i++) {
        for (size_t done = 0; done < pieces[i].len;) {
            size_t len = pieces[i].len - done;
            len = len < SFTP_BLOCK ? len : SFTP_BLOCK;
            SL_TRY(send_block(s, h, at, (struct sl_view){ pieces[i].at + done, len }, w, err));
            done += len;
            at += len;
        }
    }
    if (s->syncs) {
        (void)sl_ssh_about_path(s, SFTP_EXTENDED, "fsync@openssh.com");
        sftp_put_bytes(&s->q, (struct sl_view){ h->at, h->len });
        SL_TRY(sl_ssh_send(s, err));
    }
    w->stat_id = sl_ssh_about(s, SFTP_FSTAT, h);
    SL_TRY(sl_ssh_send(s, err));
    (void)sl_ssh_about(s, SFTP_CLOSE, h);
    SL_TRY(sl_ssh_send(s, err));
    while (s->unanswered > 0)
        SL_TRY(take_written(s, w, err));
    return SL_OK;
}

/* SFTP 3 has no word for a full disk: ask how full it is. */
static sl_rc write_failed(struct sl_ssh *s, const struct sftp_status *status, const char *path,
                          uint64_t bytes, struct sl_err *err)
{
    uint64_t left = UINT64_MAX;

    (void)sl_ssh_remove(s, path, NULL);
    if (status->code == SFTP_FAILED && !s->lost && sl_ssh_space(s, path, &left, NULL) != SL_OK)
        left = UINT64_MAX;
    if (left < bytes + (1u << 20)) /* what was removed may count as free already */
        return sl_fail(err, SL_E_SYSTEM, _("the server's disk is full: %llu bytes are free"),
                       (unsigned long long)left);
    return sl_ssh_verdict(status, _("written"), path, err);
}

sl_rc sl_ssh_write_new(struct sl_ssh *s, const char *path, const struct sl_view *pieces,
                       size_t count, uint32_t *mtime, struct sl_err *err)
{
    struct writing w = { 0 };
    struct sftp_handle h = { 0 };
    uint64_t bytes = 0;

    for (size_t i = 0; i < count; i++)
        bytes += pieces[i].len;
    SL_TRY(sl_ssh_begin(s, err));
    SL_TRY(open_new(s, path, &h, err));
    SL_TRY(send_file(s, &h, pieces, count, &w, err));
    if (w.worst.code != SFTP_DONE)
        return write_failed(s, &w.worst, path, bytes, err);
    if (!w.looked || !w.attrs.has_bytes || w.attrs.bytes != bytes) {
        (void)sl_ssh_remove(s, path, NULL);
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the upload failed: %llu bytes were sent, but the file on the server has %llu"),
            (unsigned long long)bytes, (unsigned long long)w.attrs.bytes);
    }
    if (mtime != NULL)
        *mtime = w.attrs.mtime;
    return SL_OK;
}

sl_rc sl_ssh_rename(struct sl_ssh *s, const char *from, const char *to, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    bool there = false;

    SL_TRY(sl_ssh_begin(s, err));
    SL_TRY(is_taken(s, to, &there, err)); /* not every server looks before it renames */
    if (there)
        return taken(to, err);
    (void)sl_ssh_about_path(s, SFTP_RENAME, from);
    sftp_put_text(&s->q, to);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_STATUS, &a, &status, err));
    if (status.code == SFTP_FAILED)
        SL_TRY(is_taken(s, to, &there, err));
    return there ? taken(to, err) : sl_ssh_verdict(&status, _("given its final name"), to, err);
}

/* What came back of a request that was sent with the id `first` or one of those behind it. */
static sl_rc take_folder(struct sl_ssh *s, uint32_t first, size_t count, struct sftp_handle *open,
                         struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };

    SL_TRY(sl_ssh_next(s, &a, err));
    if (a.type != SFTP_IS_HANDLE)
        return sl_ssh_status(s, &a, &status, err);
    if (a.id - first >= count || !sftp_handle_read(a.body, &open[a.id - first]))
        return sl_ssh_nonsense(s, err);
    return SL_OK;
}

static sl_rc sync_open(struct sl_ssh *s, const struct sftp_handle *open, size_t count, bool *synced,
                       struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    size_t sent = 0;

    for (size_t i = 0; i < count; i++) {
        if (open[i].len == 0)
            continue;
        (void)sl_ssh_about_path(s, SFTP_EXTENDED, "fsync@openssh.com");
        sftp_put_bytes(&s->q, (struct sl_view){ open[i].at, open[i].len });
        SL_TRY(sl_ssh_send(s, err));
        sent++;
    }
    *synced = sent == count;
    for (; sent > 0; sent--) {
        SL_TRY(sl_ssh_next(s, &a, err));
        SL_TRY(sl_ssh_status(s, &a, &status, err));
        *synced = *synced && status.code == SFTP_DONE;
    }
    return SL_OK;
}

/* OpenSSH on Linux opens a folder for reading as if it were a file, and syncs it. */
sl_rc sl_ssh_sync_folders(struct sl_ssh *s, const char *const *paths, size_t count, bool *synced,
                          struct sl_err *err)
{
    struct sftp_handle open[SL_SSH_SYNC_MAX] = { 0 };
    uint32_t first = 0;

    assert(count > 0 && count <= SL_SSH_SYNC_MAX);
    SL_TRY(sl_ssh_begin(s, err));
    *synced = false;
    if (!s->syncs)
        return SL_OK;
    for (size_t i = 0; i < count; i++) {
        uint32_t id = about_open(s, paths[i], SFTP_FOR_READING);
        first = i == 0 ? id : first;
        SL_TRY(sl_ssh_send(s, err));
    }
    while (s->unanswered > 0)
        SL_TRY(take_folder(s, first, count, open, err));
    SL_TRY(sync_open(s, open, count, synced, err));
    for (size_t i = 0; i < count; i++) {
        if (open[i].len > 0)
            close_later(s, &open[i]);
    }
    return SL_OK;
}

/* ---- reading ---- */

struct want { /* a block on its way */
    uint32_t id;
    size_t at, len; /* within what is read; len 0: none */
};

struct reading {
    const struct sftp_handle *h;
    const char *path;
    uint64_t from;
    struct sl_ssh_taker to;
    size_t left; /* bytes that have not come yet */
    struct want want[AHEAD];
};

static sl_rc ask_block(struct sl_ssh *s, const struct reading *r, struct want *w,
                       struct sl_err *err)
{
    w->id = sl_ssh_about(s, SFTP_READ, r->h);
    sftp_put_u64(&s->q, r->from + w->at);
    sftp_put_u32(&s->q, (uint32_t)w->len);
    return sl_ssh_send(s, err);
}

/* One answer; *ret is the block it was to, and has room for the next. */
static sl_rc take_block(struct sl_ssh *s, struct reading *r, struct want **ret, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    struct sl_view data = { 0 };
    struct want *w = NULL;

    SL_TRY(sl_ssh_next(s, &a, err));
    for (size_t i = 0; i < AHEAD && w == NULL; i++)
        w = r->want[i].len > 0 && r->want[i].id == a.id ? &r->want[i] : NULL;
    if (w == NULL)
        return sl_ssh_nonsense(s, err);
    if (a.type != SFTP_IS_DATA) {
        SL_TRY(sl_ssh_status(s, &a, &status, err));
        if (status.code == SFTP_AT_END)
            return sl_fail(err, SL_E_BROKEN, _("'%s' became shorter while it was read"), r->path);
        SL_TRY(sl_ssh_verdict(&status, _("read"), r->path, err));
        return sl_ssh_nonsense(s, err);
    }
    if (!sftp_data_read(a.body, &data) || data.len > w->len ||
        (data.len < w->len && data.len < SHORT_MIN))
        return sl_ssh_nonsense(s, err);
    r->to.take(r->to.who, w->at, data);
    r->left -= data.len;
    w->at += data.len;
    w->len -= data.len;
    *ret = w;
    return SL_OK;
}

static sl_rc read_blocks(struct sl_ssh *s, struct reading *r, struct sl_err *err)
{
    size_t asked = 0, count = r->left;
    struct want *free_slot = NULL;

    for (size_t i = 0; i < AHEAD && asked < count; i++) {
        size_t len = count - asked < SFTP_BLOCK ? count - asked : SFTP_BLOCK;
        r->want[i] = (struct want){ .at = asked, .len = len };
        SL_TRY(ask_block(s, r, &r->want[i], err));
        asked += len;
    }
    while (r->left > 0) {
        SL_TRY(take_block(s, r, &free_slot, err));
        assert(free_slot != NULL);
        if (free_slot->len == 0 && asked < count) {
            size_t len = count - asked < SFTP_BLOCK ? count - asked : SFTP_BLOCK;
            *free_slot = (struct want){ .at = asked, .len = len };
            asked += len;
        }
        if (free_slot->len > 0)
            SL_TRY(ask_block(s, r, free_slot, err));
    }
    return SL_OK;
}

/* Look at the name and open it, in one go. What is neither file nor folder may keep the server at
 * its opening for ever (a pipe), so it is given up together with the connection. */
static sl_rc open_plain(struct sl_ssh *s, const char *path, struct sl_ssh_stat *st,
                        struct sftp_handle *h, bool *opened, struct sl_err *err)
{
    struct sftp_status status = { 0 };
    struct sftp_answer a = { 0 };
    struct sftp_attrs attrs;
    uint32_t look_id = sl_ssh_about_path(s, SFTP_LSTAT, path);

    SL_TRY(sl_ssh_send(s, err));
    uint32_t open_id = about_open(s, path, SFTP_FOR_READING);
    SL_TRY(sl_ssh_send(s, err));
    *opened = false;
    for (unsigned i = 0; i < 2; i++) {
        SL_TRY(sl_ssh_next(s, &a, err));
        if (a.id == look_id && a.type == SFTP_IS_ATTRS && sftp_attrs_read(a.body, &attrs)) {
            *st = sl_ssh_stat_of(&attrs);
            if (st->sort == SL_SSH_OTHER) {
                s->lost = true;
                return sl_fail(err, SL_E_REFUSED, _("'%s' on the server is not a regular file"),
                               path);
            }
        } else if (a.id == open_id && a.type == SFTP_IS_HANDLE && sftp_handle_read(a.body, h)) {
            *opened = true;
        } else {
            SL_TRY(sl_ssh_status(s, &a, &status, err));
        }
    }
    return sl_ssh_verdict(&status, _("read"), path, err);
}

sl_rc sl_ssh_read(struct sl_ssh *s, const char *path, uint64_t length, uint64_t from, size_t count,
                  struct sl_ssh_taker to, uint64_t *bytes, struct sl_err *err)
{
    struct reading r = { .path = path, .from = from, .to = to, .left = count };
    struct sl_ssh_stat st = { 0 };
    struct sftp_handle h = { 0 };
    bool opened = false;

    SL_TRY(sl_ssh_begin(s, err));
    sl_rc rc = open_plain(s, path, &st, &h, &opened, err);
    r.h = &h;
    if (rc == SL_OK && st.sort != SL_SSH_FILE)
        rc = sl_fail(err, SL_E_REFUSED, _("'%s' on the server is not a regular file"), path);
    if (rc == SL_OK && opened && st.bytes == length)
        rc = read_blocks(s, &r, err);
    if (opened)
        close_later(s, &h);
    if (rc == SL_OK)
        *bytes = st.bytes;
    return rc;
}

/* ---- the rest ---- */

sl_rc sl_ssh_mkdir(struct sl_ssh *s, const char *path, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    bool there = false;

    SL_TRY(sl_ssh_begin(s, err));
    (void)sl_ssh_about_path(s, SFTP_MKDIR, path);
    sftp_put_u32(&s->q, 0x4); /* only these permissions: */
    sftp_put_u32(&s->q, 0700);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_STATUS, &a, &status, err));
    if (status.code == SFTP_FAILED)
        SL_TRY(is_taken(s, path, &there, err));
    return there ? taken(path, err) : sl_ssh_verdict(&status, _("created"), path, err);
}

static sl_rc remove_path(struct sl_ssh *s, enum sftp_type how, const char *path, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };

    SL_TRY(sl_ssh_begin(s, err));
    (void)sl_ssh_about_path(s, how, path);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_STATUS, &a, &status, err));
    return sl_ssh_verdict(&status, _("removed"), path, err);
}

sl_rc sl_ssh_remove(struct sl_ssh *s, const char *path, struct sl_err *err)
{
    return remove_path(s, SFTP_REMOVE, path, err);
}

sl_rc sl_ssh_rmdir(struct sl_ssh *s, const char *path, struct sl_err *err)
{
    return remove_path(s, SFTP_RMDIR, path, err);
}

sl_rc sl_ssh_home(struct sl_ssh *s, char *ret, size_t room, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    struct sftp_name home = { 0 };
    uint32_t count = 0;

    SL_TRY(sl_ssh_begin(s, err));
    (void)sl_ssh_about_path(s, SFTP_REALPATH, ".");
    SL_TRY(sl_ssh_ask(s, SFTP_IS_NAME, &a, &status, err));
    SL_TRY(sl_ssh_verdict(&status, _("examined"), ".", err));
    if (!sftp_names_read(&a.body, &count) || count != 1 || !sftp_name_read(&a.body, &home) ||
        home.name.len == 0 || home.name.len >= room || home.name.at[0] != '/')
        return sl_ssh_nonsense(s, err);
    memcpy(ret, home.name.at, home.name.len);
    ret[home.name.len] = '\0';
    return SL_OK;
}

sl_rc sl_ssh_space(struct sl_ssh *s, const char *path, uint64_t *free_bytes, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    char folder[SL_SSH_PATH_MAX + 1];
    const char *slash = strrchr(path, '/');
    uint64_t left = UINT64_MAX;

    SL_TRY(sl_ssh_begin(s, err));
    if (!s->tells_space) {
        *free_bytes = UINT64_MAX;
        return SL_OK;
    }
    /* The folder above, which is there even where the name is not. */
    size_t len = slash != NULL && slash > path ? (size_t)(slash - path) : 1;
    memcpy(folder, slash != NULL ? path : ".", len);
    folder[len] = '\0';
    (void)sl_ssh_about_path(s, SFTP_EXTENDED, "statvfs@openssh.com");
    sftp_put_text(&s->q, folder);
    SL_TRY(sl_ssh_ask(s, SFTP_IS_EXTENDED, &a, &status, err));
    if (status.code == SFTP_UNSUPPORTED) { /* offered all the same: rclone does so */
        *free_bytes = UINT64_MAX;
        return SL_OK;
    }
    SL_TRY(sl_ssh_verdict(&status, _("checked for free space"), folder, err));
    if (!sftp_space_read(a.body, &left))
        return sl_ssh_nonsense(s, err);
    *free_bytes = left;
    return SL_OK;
}
