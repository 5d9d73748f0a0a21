/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists many SFTP folders concurrently: opens them all, then reads each to its end. Names are
 * buffered until no response is outstanding, so that the caller can stop at any name.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "ssh/internal.h"

#define NAME_MAX_BYTES 255u

struct kept {
    size_t folder, name; /* the name's place in `text` */
    struct sl_ssh_stat stat;
};

struct listing {
    const char *const *paths;
    size_t count;
    struct folder {
        uint32_t id; /* of the request that is due */
        bool open, due;
        struct sftp_handle h;
    } folders[SL_SSH_FOLDERS_MAX];
    void *kept; /* struct kept[] */
    size_t kept_count, kept_room;
    struct sl_buf text; /* names, each with its NUL */
};

static void listing_free(struct listing **owner)
{
    struct listing *l = *owner;

    if (l == NULL)
        return;
    free(l->kept);
    sl_buf_clear(&l->text);
    free(l);
}
#define AUTO_LISTING __attribute__((cleanup(listing_free))) struct listing

static bool is_dots(struct sl_view name)
{
    return (name.len == 1 && name.at[0] == '.') ||
           (name.len == 2 && name.at[0] == '.' && name.at[1] == '.');
}

static sl_rc keep(struct listing *l, size_t folder, const struct sftp_name *n, struct sl_err *err)
{
    static const uint8_t nul[1] = { 0 };

    if (is_dots(n->name))
        return SL_OK;
    if (l->kept_count >= SL_SSH_NAMES_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the folders on the server hold more than %u names of files and folders, "
                         "which is too many for a keeper"),
                       SL_SSH_NAMES_MAX);
    SL_TRY(sl_grow(&l->kept, l->kept_count, &l->kept_room, sizeof(struct kept), err));
    struct kept *k = (struct kept *)l->kept + l->kept_count;
    *k = (struct kept){ folder, l->text.len, sl_ssh_stat_of(&n->attrs) };
    SL_TRY(sl_buf_put(&l->text, n->name, err));
    SL_TRY(sl_buf_put(&l->text, (struct sl_view){ nul, sizeof nul }, err));
    l->kept_count++;
    return SL_OK;
}

static sl_rc keep_names(struct sl_ssh *s, struct listing *l, size_t folder, struct sl_cur body,
                        struct sl_err *err)
{
    struct sftp_name n;
    uint32_t count = 0;

    if (!sftp_names_read(&body, &count) || count == 0)
        return sl_ssh_nonsense(s, err);
    for (uint32_t i = 0; i < count; i++) {
        if (!sftp_name_read(&body, &n) || n.name.len == 0 || n.name.len > NAME_MAX_BYTES ||
            memchr(n.name.at, '/', n.name.len) != NULL || memchr(n.name.at, 0, n.name.len) != NULL)
            return sl_ssh_nonsense(s, err);
        if (!n.attrs.has_mode)
            return sl_fail(err, SL_E_BROKEN,
                           _("this SFTP server cannot be used: it lists names without saying which "
                             "are files and which are folders"));
        SL_TRY(keep(l, folder, &n, err));
    }
    return SL_OK;
}

static sl_rc ask_more(struct sl_ssh *s, struct folder *f, struct sl_err *err)
{
    f->id = sl_ssh_about(s, SFTP_READDIR, &f->h);
    f->due = true;
    return sl_ssh_send(s, err);
}

/* A closing has no folder waiting for it; its answer is only counted. */
static sl_rc take_one(struct sl_ssh *s, struct listing *l, struct sl_err *err)
{
    struct sftp_status status;
    struct sftp_answer a = { 0 };
    size_t i = 0;

    SL_TRY(sl_ssh_next(s, &a, err));
    while (i < l->count && !(l->folders[i].due && l->folders[i].id == a.id))
        i++;
    if (i == l->count)
        return sl_ssh_status(s, &a, &status, err);
    struct folder *f = &l->folders[i];
    f->due = false;
    if (!f->open && a.type == SFTP_IS_HANDLE) {
        f->open = sftp_handle_read(a.body, &f->h);
        return f->open ? ask_more(s, f, err) : sl_ssh_nonsense(s, err);
    }
    if (f->open && a.type == SFTP_IS_NAME) {
        SL_TRY(keep_names(s, l, i, a.body, err));
        return ask_more(s, f, err);
    }
    SL_TRY(sl_ssh_status(s, &a, &status, err));
    if (status.code == (f->open ? SFTP_AT_END : SFTP_NO_SUCH_FILE)) {
        if (!f->open)
            return SL_OK;
        (void)sl_ssh_about(s, SFTP_CLOSE, &f->h);
        return sl_ssh_send(s, err);
    }
    if (status.code == SFTP_DONE)
        return sl_ssh_nonsense(s, err);
    return sl_ssh_verdict(&status, _("listed"), l->paths[i], err);
}

sl_rc sl_ssh_list(struct sl_ssh *s, const char *const *paths, size_t count, sl_ssh_each each,
                  void *who, struct sl_err *err)
{
    AUTO_LISTING *l = NULL;

    if (count > SL_SSH_FOLDERS_MAX)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot list more than %u folders at once on an SFTP server"),
                       SL_SSH_FOLDERS_MAX);
    l = calloc(1, sizeof *l);
    if (l == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"), sizeof *l);
    l->paths = paths;
    l->count = count;
    l->text = sl_buf_upto((size_t)SL_SSH_NAMES_MAX * (NAME_MAX_BYTES + 1));

    /* All are opened at once, and asked for names until no answer is due. */
    SL_TRY(sl_ssh_begin(s, err));
    for (size_t i = 0; i < count; i++) {
        l->folders[i].id = sl_ssh_about_path(s, SFTP_OPENDIR, paths[i]);
        l->folders[i].due = true;
        SL_TRY(sl_ssh_send(s, err));
    }
    while (s->unanswered > 0) {
        sl_rc rc = take_one(s, l, err);
        if (rc != SL_OK) { /* folders stay open at the server: it closes them with the connection */
            s->lost = true;
            return rc;
        }
    }

    const struct kept *kept = l->kept;
    for (size_t i = 0; i < l->kept_count; i++) {
        struct sl_ssh_name n = { .folder = kept[i].folder,
                                 .name = (const char *)l->text.at + kept[i].name,
                                 .stat = kept[i].stat };
        SL_TRY(each(who, &n, err));
    }
    return SL_OK;
}
