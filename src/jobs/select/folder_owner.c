/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Looks up each file of a folder by its size, because a restore may have given it another path.
 * Small files are then hashed. A clip is too large for that, so its time decides where it can.
 */
#include "select/folder_owner.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/message.h"
#include "card/proxy_pairs.h"
#include "crypto/derive.h"
#include "production/production.h"

#define HASHED_BYTES_MAX (4u << 20) /* of one folder's small files */
#define FILES_MAX        256u       /* in each subfolder: a few of a clip's frames are enough */
#define TIME_STEP_S      2          /* of FAT */

struct stored_file {
    size_t card;
    uint64_t hash_prefix;
    int64_t mtime_s;
    bool is_generated, is_proxy;
};

struct size_key {
    char text[24];
};

static struct size_key key_of_size(uint64_t bytes)
{
    struct size_key key;

    (void)snprintf(key.text, sizeof key.text, "%llu", (unsigned long long)bytes);
    return key;
}

struct sl_name_index sl_folder_owner_new_index(struct sl_pager *pager)
{
    return sl_name_index_new(pager, sizeof(struct stored_file));
}

struct listing {
    struct sl_name_index *files;
    size_t card;
};

static sl_rc add_file(void *listing, const struct sl_manifest_line *line, struct sl_err *err)
{
    const struct listing *l = listing;
    struct stored_file file = { .card = l->card,
                                .mtime_s = line->mtime_s,
                                .is_generated = line->generated_kind[0] != '\0',
                                .is_proxy =
                                    memmem(line->path, line->path_bytes, SL_PROXY_FOLDER "/",
                                           strlen(SL_PROXY_FOLDER "/")) != NULL };

    if (line->type != SL_MANIFEST_FILE || line->size == 0)
        return SL_OK;
    memcpy(&file.hash_prefix, line->sha256, sizeof file.hash_prefix);
    const struct size_key key = key_of_size(line->size);
    return sl_name_index_add(l->files, 0, sl_view_of(key.text), &file, err);
}

sl_rc sl_folder_owner_add_roll(struct sl_name_index *files, const struct sl_restore_args *args,
                               size_t card, bool *is_listed, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    const sl_rc rc =
        sl_restore_list_files(args, add_file, &(struct listing){ files, card }, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    *is_listed &= rc == SL_OK;
    return SL_OK;
}

/* ---- examining a folder ---- */

struct walk {
    const struct sl_os *os;
    int dest;
    size_t top_bytes; /* of the examined folder's path */
    const struct sl_name_index *files;
    struct sl_folder_content *content;
    struct sl_paged pending; /* the folders to visit: each has a length (size_t), then its path */
    uint64_t hashed_bytes, known_bytes;
    bool has_generated;
    char undecided[SL_PATH_MAX + 1]; /* the smallest clip that its time did not identify */
    uint64_t undecided_bytes;
};

/* Visits the stored files of one size. *position starts at 0. */
static bool next_of_size(const struct walk *w, uint64_t bytes, size_t *position,
                         struct stored_file *ret)
{
    const struct size_key key = key_of_size(bytes);

    if (*position == 0)
        *position = sl_name_index_lower_bound(w->files, 0, sl_view_of(key.text));
    const size_t row = (*position)++;
    return sl_name_index_row_matches(w->files, row, 0, sl_view_of(key.text)) &&
           sl_name_index_get_value(w->files, row, ret);
}

static void count_file(struct walk *w, uint64_t bytes, uint64_t hash_prefix)
{
    struct stored_file file;
    size_t last_card = SIZE_MAX;

    for (size_t at = 0; next_of_size(w, bytes, &at, &file);) {
        struct sl_folder_share *share = &w->content->shares[file.card];
        if (file.hash_prefix != hash_prefix)
            continue;
        share->has_generated |= file.is_generated;
        share->has_proxy |= file.is_proxy;
        share->bytes += file.card != last_card ? bytes : 0;
        w->known_bytes += last_card == SIZE_MAX ? bytes : 0;
        w->has_generated |= file.is_generated;
        last_card = file.card;
    }
}

/* A restore gives files and folders the card's permissions, which may forbid reading them. */
static sl_rc fail_unless_forbidden(const char *path, struct sl_err *err)
{
    return errno == EACCES || errno == ENOENT
               ? SL_OK
               : sl_fail_errno(err, _("cannot read '%s'"), sl_printable(path).text);
}

static sl_rc hash_and_count_file(struct walk *w, const char *path, uint64_t bytes,
                                 struct sl_err *err)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t block[32u << 10], digest[SL_SHA256_BYTES];
    uint64_t hash_prefix = 0;

    SL_TRY(sl_sha256_new(&hash, err));
    SL_AUTO_FD fd = { os,
                      os->open(os->self, w->dest, path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0) };
    if (fd.fd < 0)
        return fail_unless_forbidden(path, err);
    for (uint64_t at = 0; at < bytes; at += sizeof block) {
        const ssize_t got = sl_os_pread_all(os, fd.fd, block, sizeof block, (off_t)at);
        if (got < 0)
            return fail_unless_forbidden(path, err);
        sl_sha256_update(hash, (struct sl_view){ block, (size_t)got });
    }
    sl_sha256_get_digest(hash, digest);
    memcpy(&hash_prefix, digest, sizeof hash_prefix);
    count_file(w, bytes, hash_prefix);
    return SL_OK;
}

static sl_rc examine_file(struct walk *w, const char *path, const struct stat *st,
                          struct sl_err *err)
{
    const uint64_t bytes = (uint64_t)st->st_size;
    bool has_size = false, may_be_generated = false;
    unsigned with_time = 0;
    uint64_t hash_prefix = 0;
    struct stored_file file;

    w->content->has_files = true;
    for (size_t at = 0; next_of_size(w, bytes, &at, &file) && with_time < 2;) {
        has_size = true;
        may_be_generated |= file.is_generated;
        if (file.mtime_s < st->st_mtim.tv_sec - TIME_STEP_S ||
            file.mtime_s > st->st_mtim.tv_sec + TIME_STEP_S)
            continue;
        with_time += with_time == 0 || file.hash_prefix != hash_prefix;
        hash_prefix = file.hash_prefix;
    }
    if (!has_size)
        return SL_OK;
    if (may_be_generated || bytes <= HASHED_BYTES_MAX - w->hashed_bytes) {
        w->hashed_bytes += may_be_generated ? 0 : bytes;
        return hash_and_count_file(w, path, bytes, err);
    }
    if (with_time == 1) {
        count_file(w, bytes, hash_prefix);
    } else if (bytes > w->known_bytes &&
               (w->undecided_bytes <= w->known_bytes || bytes < w->undecided_bytes)) {
        w->undecided_bytes = bytes;
        memcpy(w->undecided, path, strlen(path) + 1);
    }
    return SL_OK;
}

static sl_rc queue_folder(struct walk *w, const char *path, struct sl_err *err)
{
    const size_t len = strlen(path);

    SL_TRY(sl_paged_append(&w->pending, &len, sizeof len, err));
    return sl_paged_append(&w->pending, path, len, err);
}

/* Hidden files belong to an operating system. Empty files show no card: a restore that failed or
 * was stopped leaves them. */
static sl_rc examine_entries(struct walk *w, const char *folder, struct sl_err *err)
{
    const bool has_manifests = strcasecmp(folder + w->top_bytes, "/ascmhl") == 0;
    size_t files = 0;
    const struct sl_os *os = w->os;
    struct sl_os_entry entry;
    ssize_t got = 0;

    SL_AUTO_FD dir = { os, os->open(os->self, w->dest, folder, O_RDONLY | O_DIRECTORY | O_NOFOLLOW,
                                    0, 0) };
    if (dir.fd < 0)
        return fail_unless_forbidden(folder, err);
    while (files < FILES_MAX && (got = os->list(os->self, dir.fd, &entry, 1)) == 1) {
        char path[SL_PATH_MAX + 1];
        struct stat st;
        if (entry.name[0] == '.' ||
            (size_t)snprintf(path, sizeof path, "%s/%s", folder, entry.name) >= sizeof path)
            continue;
        if (os->fstatat(os->self, dir.fd, entry.name, &st) != 0) {
            SL_TRY(fail_unless_forbidden(path, err));
        } else if (S_ISDIR(st.st_mode)) {
            w->content->has_checksums |= strcasecmp(entry.name, "ascmhl") == 0;
            SL_TRY(queue_folder(w, path, err));
        } else if (S_ISREG(st.st_mode) && st.st_size > 0) {
            const uint64_t known_before = w->known_bytes;
            files++;
            SL_TRY(examine_file(w, path, &st, err));
            w->content->has_unknown_manifest |= has_manifests && w->known_bytes == known_before;
        }
    }
    return got < 0 ? fail_unless_forbidden(folder, err) : SL_OK;
}

static sl_rc walk_folders(struct walk *w, const char *top, struct sl_err *err)
{
    SL_TRY(queue_folder(w, top, err));
    for (size_t at = 0, len = 0; at < w->pending.len; at += sizeof len + len) {
        char folder[SL_PATH_MAX + 1] = "";
        sl_paged_read(&w->pending, at, &len, sizeof len);
        sl_paged_read(&w->pending, at + sizeof len, folder, len);
        SL_TRY(sl_pager_status(w->pending.pager, err));
        SL_TRY(examine_entries(w, folder, err));
    }
    /* A browser cannot set times, and small files may be alike on every card of a camera. */
    if (!w->has_generated && w->undecided_bytes > w->known_bytes)
        SL_TRY(hash_and_count_file(w, w->undecided, w->undecided_bytes, err));
    return sl_name_index_check_io_error(w->files, err);
}

sl_rc sl_folder_owner_examine(const struct sl_os *os, int dest, const char *path,
                              const struct sl_name_index *files, struct sl_folder_content *ret,
                              struct sl_err *err)
{
    struct walk w = { .os = os,
                      .dest = dest,
                      .top_bytes = strlen(path),
                      .files = files,
                      .content = ret,
                      .pending.pager = files->rows.pager };

    const sl_rc rc = walk_folders(&w, path, err);
    sl_paged_clear(&w.pending);
    return rc;
}
