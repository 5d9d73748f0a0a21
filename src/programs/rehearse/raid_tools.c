/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Inspects a keeper's disk, and alters its objects to simulate a dishonest keeper. It relies only
 * on a permanent rule of the format: every object has one of two sizes.
 */
#include "rehearse/raid_tools.h"

#include <assert.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "rehearse/folder_tree.h"

/* ---- inspecting a keeper ---- */

static sl_rc count_object_by_size(void *ctx, const struct sl_tree_file *file, struct sl_err *err)
{
    struct sl_raid_keeper_view *view = ctx;
    uint64_t seen = view->shards + view->entries;
    const char *slash = strchr(file->path, '/');

    (void)err;
    if (slash != NULL && view->folder[0] == '\0')
        (void)snprintf(view->folder, sizeof view->folder, "%.*s", (int)(slash - file->path),
                       file->path);
    if (file->bytes == SL_SHARD_BYTES) {
        view->shards++;
    } else if (file->bytes == SL_STORED_ENTRY_BYTES) {
        view->entries++;
    } else {
        view->others++;
        return SL_OK;
    }
    if (seen < SL_RAID_NAMES_SHOWN && slash != NULL)
        (void)snprintf(view->names[seen], sizeof view->names[seen], "%s", slash + 1);
    return SL_OK;
}

sl_rc sl_raid_count_keeper_objects(const struct sl_os *os, int dir, const char *name,
                                   struct sl_raid_keeper_view *ret, struct sl_err *err)
{
    struct sl_raid_keeper_view view = { 0 };

    SL_TRY(sl_tree_walk(os, dir, name, count_object_by_size, &view, err));
    *ret = view;
    return SL_OK;
}

/* ---- tampering with a keeper ---- */

enum alteration {
    ALTER_FLIP_BIT,
    ALTER_SUBSTITUTE,
    ALTER_TRUNCATE,
    ALTER_EXTEND,
    ALTER_KIND_COUNT
};

struct tamper_state {
    const struct sl_os *os;
    int keeper_dir;
    struct sl_raid_tampering counts;
    /* The paths of the last stored entry [0] and the last shard [1] that were left unaltered. */
    char last_intact[2][SL_PATH_MAX];
};

static sl_rc flip_random_bit(struct tamper_state *state, int fd, uint64_t file_size,
                             struct sl_err *err)
{
    uint32_t random_bits = 0;
    uint8_t byte = 0;

    if (state->os->random(state->os->self, &random_bits, sizeof random_bits) != 0)
        return sl_fail_errno(err, _("cannot get random numbers"));
    off_t offset = (off_t)((random_bits >> 3) % file_size);
    if (sl_os_pread_all(state->os, fd, &byte, 1, offset) != 1)
        return sl_fail(err, SL_E_SYSTEM, _("a keeper's file cannot be read to simulate tampering"));
    byte ^= (uint8_t)(1u << (random_bits & 7u));
    if (sl_os_pwrite_all(state->os, fd, &byte, 1, offset) != 0)
        return sl_fail_errno(err, _("a keeper's file cannot be altered to simulate tampering"));
    return SL_OK;
}

/* Overwrites the open file with the object `from`, so that the keeper has valid data under the
 * wrong name. */
static sl_rc overwrite_with_other_object(struct tamper_state *state, int fd, const char *from,
                                         uint64_t bytes, struct sl_err *err)
{
    SL_AUTO_FD other = { state->os, -1 };
    SL_AUTO_FD folder = { state->os, -1 };
    char path[SL_PATH_MAX];

    (void)snprintf(path, sizeof path, "%s", from);
    char *slash = strrchr(path, '/');
    assert(slash != NULL); /* A keeper stores every object in a subfolder. */
    *slash = '\0';
    SL_TRY(sl_tree_open_folder(state->os, state->keeper_dir, path, &folder.fd, err));
    other.fd = state->os->open(state->os->self, folder.fd, slash + 1, O_RDONLY | O_NOFOLLOW, 0, 0);
    if (other.fd < 0)
        return sl_fail_errno(err, _("a keeper's file cannot be read to simulate tampering"));
    uint8_t *copy = malloc(bytes);
    int rc = copy != NULL && sl_os_pread_all(state->os, other.fd, copy, bytes, 0) >= 0
                 ? sl_os_pwrite_all(state->os, fd, copy, bytes, 0)
                 : -1;
    free(copy);
    return rc != 0
               ? sl_fail_errno(err, _("a keeper's file cannot be altered to simulate tampering"))
               : SL_OK;
}

static sl_rc append_zeros(struct tamper_state *state, int fd, uint64_t offset, struct sl_err *err)
{
    static const uint8_t zeros[4096];

    if (sl_os_pwrite_all(state->os, fd, zeros, sizeof zeros, (off_t)offset) != 0)
        return sl_fail_errno(err, _("a keeper's file cannot be altered to simulate tampering"));
    return SL_OK;
}

static sl_rc corrupt_keeper_object(struct tamper_state *state, const struct sl_tree_file *file,
                                   enum alteration kind, const char *last_intact,
                                   struct sl_err *err)
{
    SL_AUTO_FD fd = { state->os, -1 };
    struct stat st;

    fd.fd = state->os->open(state->os->self, file->dir, file->name, O_RDWR | O_NOFOLLOW, 0, 0);
    if (fd.fd < 0 || state->os->fstat(state->os->self, fd.fd, &st) != 0)
        return sl_fail_errno(err, _("a keeper's file cannot be altered to simulate tampering"));
    /* Another hard link belongs to a saved copy of the offload, which must stay unaltered. */
    if (st.st_nlink != 1)
        return sl_fail(err, SL_E_SYSTEM,
                       _("the rehearsal cannot simulate tampering: a keeper's file has another "
                         "hard link, so altering it would alter another file too"));
    if (kind == ALTER_SUBSTITUTE && last_intact[0] != '\0')
        return overwrite_with_other_object(state, fd.fd, last_intact, file->bytes, err);
    if (kind == ALTER_EXTEND)
        return append_zeros(state, fd.fd, file->bytes, err);
    if (kind == ALTER_TRUNCATE) {
        if (state->os->ftruncate(state->os->self, fd.fd, (off_t)(file->bytes / 2)) != 0)
            return sl_fail_errno(err, _("a keeper's file cannot be altered to simulate tampering"));
        return SL_OK;
    }
    return flip_random_bit(state, fd.fd, file->bytes, err);
}

static sl_rc alter_every_third_object(void *ctx, const struct sl_tree_file *file,
                                      struct sl_err *err)
{
    struct tamper_state *state = ctx;
    bool is_shard = file->bytes == SL_SHARD_BYTES;
    uint64_t *count = is_shard ? &state->counts.shards : &state->counts.entries;
    uint64_t *altered = is_shard ? &state->counts.altered_shards : &state->counts.altered_entries;

    if (!is_shard && file->bytes != SL_STORED_ENTRY_BYTES)
        return SL_OK;
    if ((*count)++ % 3 != 0) {
        (void)snprintf(state->last_intact[is_shard], sizeof state->last_intact[is_shard], "%s",
                       file->path);
        return SL_OK;
    }
    enum alteration kind = (enum alteration)((*altered)++ % ALTER_KIND_COUNT);
    return corrupt_keeper_object(state, file, kind, state->last_intact[is_shard], err);
}

sl_rc sl_raid_tamper_with_keeper(const struct sl_os *os, int dir, const char *name,
                                 struct sl_raid_tampering *ret, struct sl_err *err)
{
    SL_AUTO_FD keeper_dir = { os, -1 };

    SL_TRY(sl_tree_open_folder(os, dir, name, &keeper_dir.fd, err));
    struct tamper_state *state = calloc(1, sizeof *state);
    if (state == NULL)
        return sl_fail_errno(err, _("not enough memory for the rehearsal"));
    state->os = os;
    state->keeper_dir = keeper_dir.fd;
    sl_rc rc = sl_tree_walk(os, dir, name, alter_every_third_object, state, err);
    if (rc == SL_OK)
        *ret = state->counts;
    free(state);
    return rc;
}
