/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates files at the destination. Each is written under a random temporary name in a locked
 * folder of this run, and finally renamed without replacing anything. dest_paths.c resolves paths,
 * dest_folders.c creates folders, and dest_rename.c decides when a file may be renamed.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_system.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "restore/internal.h"

#define HASH_BLOCK_BYTES  (1u << 20)
#define TEMP_DIR_ATTEMPTS 8u

/* ---- the temporary folder, and those that killed runs left behind ---- */

static void remove_files_in_dir(const struct sl_os *os, int dir)
{
    struct sl_os_entry e[32];
    ssize_t count = 0;

    while ((count = os->list(os->self, dir, e, 32)) > 0)
        for (ssize_t i = 0; i < count; i++)
            (void)os->unlinkat(os->self, dir, e[i].name, 0);
}

static void remove_stale_temp_dirs(struct restore *r)
{
    struct sl_os_entry e;
    const struct sl_os *os = r->os;

    SL_AUTO_FD list = { os, sl_restore_open_beneath(r, r->dest.fd, ".", O_RDONLY | O_DIRECTORY) };
    while (list.fd >= 0 && os->list(os->self, list.fd, &e, 1) == 1) {
        if (strncmp(e.name, SL_RESTORE_TEMP_PREFIX, strlen(SL_RESTORE_TEMP_PREFIX)) != 0)
            continue;
        SL_AUTO_FD dir = { os,
                           sl_restore_open_beneath(r, r->dest.fd, e.name, O_RDONLY | O_DIRECTORY) };
        if (dir.fd < 0 || os->lock(os->self, dir.fd) != 0)
            continue; /* The folder may belong to another restore that is still running. */
        remove_files_in_dir(os, dir.fd);
        (void)os->unlinkat(os->self, r->dest.fd, e.name, AT_REMOVEDIR);
    }
}

/* Creates and locks this run's temporary folder. Before it is locked, another run may mistake it
 * for a stale one and remove it. The function then returns false, and the caller tries again. */
static bool try_create_temp_dir(struct restore *r)
{
    const struct sl_os *os = r->os;
    struct sl_id random_id;
    char hex[SL_ID_TEXT];
    struct stat by_fd, by_name;

    sl_id_generate(&random_id);
    sl_id_text(&random_id, hex);
    (void)snprintf(r->temp_dir_name, sizeof r->temp_dir_name, SL_RESTORE_TEMP_PREFIX "%.16s", hex);
    if (os->mkdirat(os->self, r->dest.fd, r->temp_dir_name, 0700) != 0)
        return false;
    r->temp_dir = (struct sl_fd){ os, sl_restore_open_beneath(r, r->dest.fd, r->temp_dir_name,
                                                              O_RDONLY | O_DIRECTORY) };
    if (r->temp_dir.fd >= 0 && os->lock(os->self, r->temp_dir.fd) == 0 &&
        os->fstat(os->self, r->temp_dir.fd, &by_fd) == 0 &&
        os->fstatat(os->self, r->dest.fd, r->temp_dir_name, &by_name) == 0 &&
        by_fd.st_ino == by_name.st_ino)
        return true;
    int saved_errno = errno;
    sl_fd_clear(&r->temp_dir);
    (void)os->unlinkat(os->self, r->dest.fd, r->temp_dir_name, AT_REMOVEDIR);
    errno = saved_errno;
    return false;
}

sl_rc sl_restore_prepare_dest(struct restore *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    char name[DISPLAY_PATH_TEXT];

    if (os->mkdirat(os->self, SL_OS_CWD, r->args->dest, 0777) == 0)
        memcpy(r->new_folder, ".", sizeof ".");
    else if (errno != EEXIST)
        return sl_fail_errno(err, _("cannot create the folder '%s'"),
                             sl_restore_display_path(r->args->dest, name));
    r->dest = (struct sl_fd){ os, os->open(os->self, SL_OS_CWD, r->args->dest,
                                           O_RDONLY | O_DIRECTORY, 0, 0) };
    if (r->dest.fd < 0)
        return sl_fail_errno(err, _("cannot open the folder '%s'"),
                             sl_restore_display_path(r->args->dest, name));
    /* The destination is the roll's top folder, which an earlier run may have made read-only. Its
     * mode is restored at the end. A failure is ignored: the folder may belong to another user and
     * still be writable. */
    if (sl_restore_wants_whole_roll(r) && r->args->subfolder == NULL)
        (void)sl_restore_give_owner_access(r, r->dest.fd);
    remove_stale_temp_dirs(r);
    SL_TRY(sl_restore_init_rename_queue(r, err));
    for (unsigned i = 0; i < TEMP_DIR_ATTEMPTS; i++)
        if (try_create_temp_dir(r)) {
            sl_restore_probe_case_folding(r);
            return sl_restore_probe_dest_limits(r, err);
        }
    return sl_file_system_explain_write_error(
        os, r->dest.fd,
        sl_fail_errno(err, _("cannot write to '%s'"), sl_restore_display_path(r->args->dest, name)),
        err);
}

void sl_restore_remove_temp_dir(struct restore *r)
{
    if (r->temp_dir.fd < 0)
        return;
    SL_AUTO_FD dir = { r->os, sl_restore_open_beneath(r, r->dest.fd, r->temp_dir_name,
                                                      O_RDONLY | O_DIRECTORY) };
    if (dir.fd >= 0)
        remove_files_in_dir(r->os, dir.fd);
    sl_fd_clear(&r->temp_dir);
    if (r->os->unlinkat(r->os->self, r->dest.fd, r->temp_dir_name, AT_REMOVEDIR) == 0)
        return;
    /* A temporary folder that remains is only worth a warning: no restored file is affected, and
     * the next run removes it. */
    struct sl_err cause;
    (void)sl_fail_errno(&cause, _("cannot remove the temporary folder '%s'"), r->temp_dir_name);
    sl_reporter_warn(r->args->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

void sl_restore_dest_close(struct restore *r)
{
    sl_restore_remove_temp_dir(r);
    free(r->rename_queue);
    sl_buf_clear(&r->case_collisions);
    sl_buf_clear(&r->sound_proxies);
    free(r->allowed_names);
    sl_restore_free_folder_listing(r);
    sl_fd_clear(&r->existing_fd);
    sl_fd_clear(&r->parent);
    sl_fd_clear(&r->dest);
}

/* ---- creating and renaming files ---- */

/* Chromium reads a whole file again when a rename changes its extension, so in a browser a
 * temporary file has the final extension. Elsewhere it has none, so that no program mistakes it for
 * a clip. */
sl_rc sl_restore_create_temp_file(struct restore *r, const struct plan_line *l,
                                  char name[TEMP_NAME_TEXT], int *fd, struct sl_err *err)
{
    struct sl_id random_id;
    char hex[SL_ID_TEXT], path[SL_PATH_MAX + SL_ALIAS_MAX + 32] = "";

    if (r->in_browser)
        SL_TRY(sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), path, sizeof path, err));
    sl_id_generate(&random_id);
    sl_id_text(&random_id, hex);
    (void)snprintf(name, TEMP_NAME_TEXT, "%s%.*s", hex, (int)EXTENSION_MAX,
                   sl_restore_name_extension(path));
    /* O_EXCL would cost a browser a lookup, and no other file has this random name. */
    *fd = sl_restore_open_beneath(r, r->temp_dir.fd, name,
                                  O_RDWR | O_CREAT | (r->in_browser ? O_TRUNC : O_EXCL));
    return *fd >= 0 ? SL_OK : sl_fail_errno(err, _("cannot write to the destination"));
}

void sl_restore_remove_temp_file(struct restore *r, const char *temp)
{
    (void)r->os->unlinkat(r->os->self, r->temp_dir.fd, temp, 0);
}

/* Checks and renames in two steps, because exFAT through FUSE has neither RENAME_NOREPLACE nor hard
 * links. Reserving the name with an empty file would be worse: a power cut could leave that file
 * under the clip's name. */
static int rename_if_target_absent(struct restore *r, const char *temp, int parent_fd,
                                   const char *name)
{
    struct stat st;

    if (r->os->fstatat(r->os->self, parent_fd, name, &st) == 0) {
        errno = EEXIST;
        return -1;
    }
    return errno == ENOENT
               ? r->os->renameat(r->os->self, r->temp_dir.fd, temp, parent_fd, name, true)
               : -1;
}

int sl_restore_rename_with_fallbacks(struct restore *r, const char *temp, int parent_fd,
                                     const char *name, bool overwrite)
{
    if (r->os->renameat(r->os->self, r->temp_dir.fd, temp, parent_fd, name, overwrite) == 0)
        return 0;
    if (overwrite || (errno != EINVAL && errno != ENOSYS))
        return -1;
    if (r->os->linkat(r->os->self, r->temp_dir.fd, temp, parent_fd, name) == 0) {
        sl_restore_remove_temp_file(r, temp);
        return 0;
    }
    return errno == EPERM || errno == EOPNOTSUPP || errno == ENOSYS
               ? rename_if_target_absent(r, temp, parent_fd, name)
               : -1;
}

/* Adds the first `bytes` of a file to `hash`, or the whole file if it is shorter. Returns false if
 * the file cannot be read. */
static bool hash_file_prefix(struct restore *r, int parent_fd, const char *name, uint64_t bytes,
                             struct sl_sha256 *hash)
{
    SL_AUTO_FD fd = { r->os, r->os->open(r->os->self, parent_fd, name,
                                         O_RDONLY | O_NOFOLLOW | O_NONBLOCK, 0, 0) };
    uint8_t block[64u << 10];
    ssize_t got = fd.fd >= 0 ? 1 : -1;

    for (uint64_t at = 0; got > 0 && at<bytes; at += got> 0 ? (uint64_t)got : 0) {
        size_t want = bytes - at < sizeof block ? (size_t)(bytes - at) : sizeof block;
        got = sl_os_pread_all(r->os, fd.fd, block, want, (off_t)at);
        if (got > 0)
            sl_sha256_update(hash, (struct sl_view){ block, (size_t)got });
    }
    return got >= 0;
}

/* Returns whether the existing file is the card's original, which the generated file of line `l`
 * replaces. An earlier run restores the original if the roll is still incomplete. */
static bool is_original_of_generated_file(struct restore *r, const struct plan_line *l,
                                          int parent_fd, const char *name)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t actual[SL_SHA256_BYTES];

    const struct plan_extra *extra = sl_restore_get_generated_file_info(r->plan, l);
    if (!extra->replaces || sl_sha256_new(&hash, NULL) != SL_OK ||
        !hash_file_prefix(r, parent_fd, name, UINT64_MAX, hash))
        return false;
    sl_sha256_get_digest(hash, actual);
    return memcmp(actual, extra->replaced_hash, sizeof actual) == 0;
}

static bool may_replace(struct restore *r, const struct plan_line *l, int parent_fd,
                        const char *name)
{
    return is_original_of_generated_file(r, l, parent_fd, name) ||
           sl_restore_is_wav_in_place_of(r, l, parent_fd, name);
}

/* Returns whether the existing file is this roll's chain of checksum manifests, extended since by
 * `mhl verify --write`. Such a file starts with the whole stored chain except its last line. */
static bool is_extended_mhl_chain(struct restore *r, const struct plan_line *l, int parent_fd,
                                  const char *name, uint64_t bytes)
{
    /* This must match the last line that mhl/chain.c writes. */
    static const char end[] = "</ascmhldirectory>\n";
    const size_t len = sizeof end - 1;
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t actual[SL_SHA256_BYTES];

    if (strcmp(sl_restore_get_generated_file_info(r->plan, l)->generated_kind, "mhl") != 0 ||
        l->from > 0 || l->until < l->size || l->size < len || bytes <= l->size ||
        sl_sha256_new(&hash, NULL) != SL_OK ||
        !hash_file_prefix(r, parent_fd, name, l->size - len, hash))
        return false;
    sl_sha256_update(hash, (struct sl_view){ (const uint8_t *)end, len });
    sl_sha256_get_digest(hash, actual);
    return memcmp(actual, l->sha256, sizeof actual) == 0;
}

/* Returns whether the existing file is an intact proxy of the same recording, which `index` has
 * under `path`. */
static bool is_indexed_proxy(struct restore *r, const struct plan_line *l,
                             const struct sl_name_index *index, struct sl_view path, int parent_fd,
                             const char *name, uint64_t bytes)
{
    const uint32_t locker = (uint32_t)r->args->roll->locker;

    if (bytes == l->size)
        return false;
    for (size_t row = sl_name_index_lower_bound(index, locker, path);
         sl_name_index_row_matches(index, row, locker, path); row++) {
        SL_AUTO_FREE(sha256) *hash = NULL;
        struct sl_restore_earlier_proxy earlier;
        uint8_t actual[SL_SHA256_BYTES];
        if (!sl_name_index_get_value(index, row, &earlier) || earlier.bytes != bytes ||
            earlier.mtime_s != l->mtime_s || sl_sha256_new(&hash, NULL) != SL_OK ||
            !hash_file_prefix(r, parent_fd, name, bytes, hash))
            continue;
        sl_sha256_get_digest(hash, actual);
        if (memcmp(actual, &earlier.hash_prefix, sizeof earlier.hash_prefix) == 0)
            return true;
    }
    return false;
}

static bool is_earlier_proxy(struct restore *r, const struct plan_line *l, int parent_fd,
                             const char *name, uint64_t bytes)
{
    return r->args->renames != NULL &&
           is_indexed_proxy(r, l, &r->args->renames->earlier, sl_restore_line_path(r->plan, l),
                            parent_fd, name, bytes);
}

struct sl_view sl_restore_stand_in_key(struct sl_view path, char text[SL_PATH_MAX + 1])
{
    size_t len = 0;

    for (; len < path.len && len < SL_PATH_MAX; len++)
        text[len] = (char)(path.at[len] >= 'A' && path.at[len] <= 'Z' ? path.at[len] - 'A' + 'a'
                                                                      : path.at[len]);
    text[len] = '\0';
    return sl_view_of(text);
}

/* Some cameras write their own proxy clip where the small one belongs. The restored card must be
 * whole, and the small one can be restored again. */
static bool is_stand_in(struct restore *r, const struct plan_line *l, int parent_fd,
                        const char *name)
{
    char key[SL_PATH_MAX + 1];
    struct stat st;

    return r->args->renames != NULL && r->args->renames->stand_ins.count > 0 &&
           r->os->fstatat(r->os->self, parent_fd, name, &st) == 0 && S_ISREG(st.st_mode) &&
           is_indexed_proxy(r, l, &r->args->renames->stand_ins,
                            sl_restore_stand_in_key(sl_restore_line_path(r->plan, l), key),
                            parent_fd, name, (uint64_t)st.st_size);
}

sl_rc sl_restore_rename_temp_file(struct restore *r, const struct plan_line *l, const char *temp,
                                  struct sl_err *err)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32], text[DISPLAY_PATH_TEXT];
    const char *name = NULL;

    SL_TRY(sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), path, sizeof path, err));
    int parent_fd = sl_restore_open_parent(r, path, true, &name);
    if (parent_fd >= 0 && is_stand_in(r, l, parent_fd, name))
        (void)r->os->unlinkat(r->os->self, parent_fd, name, 0); /* The rename reports a failure. */
    const bool replaces = parent_fd >= 0 && may_replace(r, l, parent_fd, name);
    /* A browser's rename looks the name up anyway, so its case matters only after a refusal. */
    const bool checks_case_last = r->in_browser && !replaces;
    if (parent_fd >= 0 && !checks_case_last && sl_restore_exists_in_other_case(r, parent_fd, name))
        return sl_restore_fail_case_collision(r, path, err);
    if (parent_fd >= 0 && sl_restore_rename_with_fallbacks(r, temp, parent_fd, name, replaces) == 0)
        return SL_OK;
    const int errnum = errno;
    if (parent_fd >= 0 && checks_case_last && sl_restore_exists_in_other_case(r, parent_fd, name))
        return sl_restore_fail_case_collision(r, path, err);
    errno = errnum;
    return sl_fail_errno(err, _("cannot write '%s'"), sl_restore_display_path(path, text));
}

/* ---- files that already exist at the destination ---- */

sl_rc sl_restore_fail_path_occupied(const char *path, struct sl_err *err)
{
    char text[DISPLAY_PATH_TEXT];

    return sl_fail_as(err, SL_E_SYSTEM,
                      SL_TAG("file-exists", .file = sl_restore_display_path(path, text)),
                      _("'%s': a different file or folder is in the way; nothing is overwritten\n"
                        "  move it away, or restore to another folder"),
                      sl_restore_display_path(path, text));
}

/* Verifying an earlier run's files can take hours, and must not look like a stall. */
static void report_existing_bytes(const struct restore *r)
{
    const struct sl_restore_totals *totals = r->args->totals;

    if (totals == NULL || r->args->reporter->progress == NULL)
        return;
    const struct sl_progress p = { .task = "restore",
                                   .done_bytes = r->result->bytes + r->existing_offset,
                                   .all_bytes = totals->all_bytes,
                                   .done_files = r->result->files,
                                   .skipped_bytes = totals->skipped_bytes + r->existing_offset };
    if (p.done_bytes < p.all_bytes)
        r->args->reporter->progress(r->args->reporter->ctx, &p);
}

static sl_rc hash_existing_file(struct restore *r, uint64_t until, struct sl_err *err)
{
    uint8_t *block = calloc(1, HASH_BLOCK_BYTES);
    sl_rc rc = sl_check_alloc(block, err);

    while (rc == SL_OK && r->existing_offset < until) {
        size_t want = until - r->existing_offset < HASH_BLOCK_BYTES
                          ? (size_t)(until - r->existing_offset)
                          : HASH_BLOCK_BYTES;
        ssize_t got =
            sl_os_pread_all(r->os, r->existing_fd.fd, block, want, (off_t)r->existing_offset);
        if (got < 0)
            rc = sl_fail_errno(err, _("cannot read a file at the destination"));
        else if (got == 0)
            rc = sl_fail_as(err, SL_E_SYSTEM, SL_TAG("file-in-use"),
                            _("a restored file became shorter while it was being checked: another "
                              "program may be changing it"));
        else
            sl_sha256_update(r->existing_hash, (struct sl_view){ block, (size_t)got });
        r->existing_offset += got > 0 ? (uint64_t)got : 0;
        /* Not for the last block: an MHL chain is compared in advance, and counted only later. */
        if (r->existing_offset < until)
            report_existing_bytes(r);
        if (rc == SL_OK)
            rc = sl_reporter_check_cancelled(r->args->reporter, err);
    }
    free(block);
    return rc;
}

bool sl_restore_dest_has_file_of_size(struct restore *r, const char *path, uint64_t bytes)
{
    const char *name = NULL;
    struct stat st;
    int parent_fd = sl_restore_open_parent(r, path, false, &name);

    return parent_fd >= 0 && r->os->fstatat(r->os->self, parent_fd, name, &st) == 0 &&
           S_ISREG(st.st_mode) && (uint64_t)st.st_size == bytes;
}

sl_rc sl_restore_existing_file_matches(struct restore *r, const struct plan_line *l,
                                       const char *path, bool *ret, struct sl_err *err)
{
    const char *name = NULL;
    char text[DISPLAY_PATH_TEXT];
    uint8_t actual[SL_SHA256_BYTES];
    struct stat st;

    *ret = false;
    bool continues = l->from > 0 && strcmp(path, r->existing_path) == 0 && r->existing_fd.fd >= 0;
    if (!continues) {
        sl_fd_clear(&r->existing_fd);
        if (sl_restore_is_in_new_folder(r, path))
            return SL_OK;
        int parent_fd = sl_restore_open_parent(r, path, false, &name);
        if (parent_fd < 0 && (errno == ELOOP || errno == ENOTDIR))
            return sl_restore_fail_path_occupied(path, err);
        const bool found = parent_fd >= 0 && r->os->fstatat(r->os->self, parent_fd, name, &st) == 0;
        if (!found && (parent_fd < 0 ? errno != ENOENT : !sl_errno_means_absent(errno)))
            return sl_fail_errno(err, _("cannot examine '%s'"),
                                 sl_restore_display_path(path, text));
        if (!found || is_stand_in(r, l, parent_fd, name))
            return SL_OK;
        if (sl_restore_exists_in_other_case(r, parent_fd, name))
            return sl_restore_fail_case_collision(r, path, err);
        if (may_replace(r, l, parent_fd, name))
            return SL_OK;
        *ret = is_extended_mhl_chain(r, l, parent_fd, name, (uint64_t)st.st_size) ||
               is_earlier_proxy(r, l, parent_fd, name, (uint64_t)st.st_size);
        if (*ret)
            return SL_OK;
        if (!S_ISREG(st.st_mode) || (uint64_t)st.st_size != l->size)
            return sl_restore_fail_path_occupied(path, err);
        r->existing_fd = (struct sl_fd){ r->os, r->os->open(r->os->self, parent_fd, name,
                                                            O_RDONLY | O_NOFOLLOW, 0, 0) };
        if (r->existing_fd.fd < 0 && errno == EBUSY)
            return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("file-in-use"),
                              _("another program has this file open\n"
                                "  close that program, then run the same command again"));
        if (r->existing_fd.fd < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), sl_restore_display_path(path, text));
        r->existing_offset = 0;
        (void)snprintf(r->existing_path, sizeof r->existing_path, "%s", path);
        if (r->existing_hash == NULL)
            SL_TRY(sl_sha256_new(&r->existing_hash, err));
        sl_sha256_restart(r->existing_hash);
    }
    SL_TRY(hash_existing_file(r, l->until, err));
    sl_sha256_get_digest(r->existing_hash, actual);
    if (memcmp(actual, l->sha256, sizeof actual) != 0)
        return sl_restore_fail_path_occupied(path, err);
    *ret = true;
    return SL_OK;
}
