/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Spools a batch of entries atomically. A kill between two copies of one entry would leave one
 * keeper permanently without an entry that another holds. All copies are therefore first written to
 * one file, "together/" plus a random id. Its writer locks the file and sends from it. Whatever a
 * keeper does not accept is moved to that keeper's queue, and the file is deleted. Each row holds a
 * keeper's id, an object name, a group id, the stored entry, and a SHA-256 of all these.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "durable/store.h"
#include "transfer/internal.h"
#include "transfer/spool.h"

#define LOCK_WAIT_MS     20u
/* The lock can be held for long, because its holder syncs each entry that it moves to a queue. */
#define LOCK_TRIES       500u
#define BATCH_DIR        "together"
#define ROW_HEADER_BYTES (2 * SL_ID_BYTES + SL_NAME_BYTES)
#define ROW_BYTES        (ROW_HEADER_BYTES + SL_STORED_ENTRY_BYTES + SL_SHA256_BYTES)
#define BATCH_PATH_BYTES (sizeof BATCH_DIR + SL_ID_TEXT)
/* A command leaves at most one batch file. Any beyond this number are handled when the spool is
 * next opened. */
#define FILES_PER_CALL   16u
#define ROW_PIECES       3u

/* ---- Tracking the batch files that one spool handle owns ---- */

/* A batch file that this handle is responsible for. */
struct batch_file {
    char path[BATCH_PATH_BYTES];
    struct sl_fd fd; /* -1 if the file is not locked yet, or was deleted */
    bool must_keep;  /* one of this batch file's rows could not be moved to a keeper's queue */
};

struct sl_spool_batch {
    struct batch_file *files;
    size_t file_count, file_capacity;
    struct sl_spool_batch_row *rows;
    size_t count, capacity;
};

void sl_spool_batch_free(struct sl_spool_batch *batch)
{
    if (batch == NULL)
        return;
    for (size_t i = 0; i < batch->file_count; i++)
        sl_fd_clear(&batch->files[i].fd);
    free(batch->files);
    free(batch->rows);
    free(batch);
}

static sl_rc add_batch_file(const struct sl_spool *s, struct sl_spool_batch *batch,
                            const char *path, struct sl_err *err)
{
    void *files = batch->files;

    SL_TRY(
        sl_array_grow(&files, batch->file_count, &batch->file_capacity, sizeof *batch->files, err));
    batch->files = files;
    struct batch_file *f = &batch->files[batch->file_count++];
    *f = (struct batch_file){ .fd = { s->os, -1 } };
    (void)snprintf(f->path, sizeof f->path, "%s", path);
    return SL_OK;
}

/* ---- Writing a batch ---- */

/* The bytes before and after the stored entry in a row. */
struct row_frame {
    uint8_t header[ROW_HEADER_BYTES], hash[SL_SHA256_BYTES];
};

static void encode_row(const struct sl_spool_entry *entry, struct row_frame *frame,
                       struct sl_view ret[ROW_PIECES])
{
    memcpy(frame->header, entry->keeper.bytes, SL_ID_BYTES);
    memcpy(frame->header + SL_ID_BYTES, entry->name.name, SL_NAME_BYTES);
    memcpy(frame->header + SL_ID_BYTES + SL_NAME_BYTES, entry->group.bytes, SL_ID_BYTES);
    ret[0] = (struct sl_view){ frame->header, sizeof frame->header };
    ret[1] = (struct sl_view){ entry->bytes, SL_STORED_ENTRY_BYTES };
    sl_sha256_of_pieces(ret, 2, frame->hash);
    ret[2] = (struct sl_view){ frame->hash, sizeof frame->hash };
}

static void generate_batch_path(char ret[BATCH_PATH_BYTES])
{
    char text[SL_ID_TEXT];
    struct sl_id id;

    sl_id_generate(&id);
    sl_id_text(&id, text);
    (void)snprintf(ret, BATCH_PATH_BYTES, BATCH_DIR "/%s", text);
}

sl_rc sl_spool_put_batch(struct sl_spool *s, const struct sl_spool_entry *entries, size_t count,
                         struct sl_err *err)
{
    struct sl_view *pieces = calloc(count + 1, ROW_PIECES * sizeof *pieces);
    struct row_frame *frames = calloc(count + 1, sizeof *frames);
    sl_rc rc = SL_OK;
    char path[BATCH_PATH_BYTES];

    generate_batch_path(path);
    if (s->batch == NULL)
        s->batch = calloc(1, sizeof *s->batch);
    if (pieces == NULL || frames == NULL || s->batch == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; i < count && rc == SL_OK; i++)
        encode_row(&entries[i], &frames[i], pieces + i * ROW_PIECES);
    if (rc == SL_OK && count > 0)
        rc = add_batch_file(s, s->batch, path, err);
    if (rc == SL_OK && count > 0)
        rc = sl_filestore_put_if_absent(s->store, path, pieces, count * ROW_PIECES, err);
    free(pieces);
    free(frames);
    return rc == SL_OK ? SL_OK : sl_note(err, rc, _("saving data in the spool"));
}

/* ---- Reading one row ---- */

static sl_rc fail_spooled_entries_unreadable(struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot read journal entries in the spool"));
}

static sl_rc fail_spooled_entries_damaged(struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("computer-faulty"),
        _("journal entries in the spool are damaged: this machine's disk is failing"));
}

struct sl_spool_batch_row *sl_spool_batch_find_row(struct sl_spool_batch *batch,
                                                   const struct sl_id *keeper,
                                                   const struct sl_object *name)
{
    for (size_t i = 0; batch != NULL && i < batch->count; i++) {
        struct sl_spool_batch_row *r = &batch->rows[i];
        if (sl_id_equal(&r->keeper, keeper) && r->name.kind == name->kind &&
            memcmp(r->name.name, name->name, SL_NAME_BYTES) == 0)
            return r->removed ? NULL : r;
    }
    return NULL;
}

sl_rc sl_spool_batch_read_row(const struct sl_spool_batch *batch,
                              const struct sl_spool_batch_row *row, uint8_t *to, struct sl_err *err)
{
    uint8_t header[ROW_HEADER_BYTES], hash[SL_SHA256_BYTES], computed[SL_SHA256_BYTES];
    const struct sl_view parts[] = { { header, sizeof header }, { to, SL_STORED_ENTRY_BYTES } };
    const struct {
        void *at;
        size_t bytes;
    } reads[ROW_PIECES] = { { header, sizeof header },
                            { to, SL_STORED_ENTRY_BYTES },
                            { hash, sizeof hash } };
    const struct sl_fd *f = &batch->files[row->file].fd;
    off_t at = (off_t)row->offset;

    for (size_t i = 0; i < ROW_PIECES; i++) {
        ssize_t got = sl_os_pread_all(f->os, f->fd, reads[i].at, reads[i].bytes, at);
        if (got < 0)
            return fail_spooled_entries_unreadable(err);
        if ((size_t)got != reads[i].bytes)
            return fail_spooled_entries_damaged(err);
        at += got;
    }
    sl_sha256_of_pieces(parts, 2, computed);
    return memcmp(hash, computed, sizeof hash) == 0 ? SL_OK : fail_spooled_entries_damaged(err);
}

/* ---- Locking a batch ---- */

static sl_rc load_row_header(struct sl_spool_batch *batch, size_t file, int fd, uint64_t at,
                             struct sl_err *err)
{
    struct sl_spool_batch_row r = { .name = { .kind = SL_OBJECT_ENTRY },
                                    .file = file,
                                    .offset = at };
    uint8_t header[ROW_HEADER_BYTES];
    void *rows = batch->rows;

    ssize_t got = sl_os_pread_all(batch->files[file].fd.os, fd, header, sizeof header, (off_t)at);
    if (got != sizeof header)
        return got < 0 ? fail_spooled_entries_unreadable(err) : fail_spooled_entries_damaged(err);
    memcpy(r.keeper.bytes, header, SL_ID_BYTES);
    memcpy(r.name.name, header + SL_ID_BYTES, SL_NAME_BYTES);
    memcpy(r.group.bytes, header + SL_ID_BYTES + SL_NAME_BYTES, SL_ID_BYTES);
    SL_TRY(sl_array_grow(&rows, batch->count, &batch->capacity, sizeof *batch->rows, err));
    batch->rows = rows;
    batch->rows[batch->count++] = r;
    return SL_OK;
}

/* Only one command may process a batch, or entries that reached their keeper could be queued again.
 * Returns SL_E_RETRY if another command keeps the lock. If that command has finished, the file is
 * already deleted. */
static sl_rc lock_with_retries(const struct sl_os *os, int fd, unsigned tries, struct sl_err *err)
{
    for (; os->lock(os->self, fd) != 0 && errno == EWOULDBLOCK; tries--) {
        if (tries == 0)
            return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                              _("another command is sending the waiting journal entries"));
        os->sleep_ms(os->self, LOCK_WAIT_MS);
    }
    return SL_OK;
}

static sl_rc claim_file(struct sl_spool *s, struct sl_spool_batch *batch, size_t file,
                        unsigned tries, struct sl_err *err)
{
    SL_AUTO_FD f = { s->os, -1 };
    size_t before = batch->count;
    uint64_t bytes = 0;
    struct stat st;

    sl_rc rc = sl_filestore_open_file(s->store, batch->files[file].path, 0, &bytes, &f.fd, err);
    if (rc == SL_E_MISSING)
        return SL_OK;
    SL_TRY(rc);
    SL_TRY(lock_with_retries(s->os, f.fd, tries, err));
    if (s->os->fstat(s->os->self, f.fd, &st) != 0)
        return fail_spooled_entries_unreadable(err);
    if (st.st_nlink == 0)
        return SL_OK;
    for (uint64_t at = 0; at < bytes && rc == SL_OK; at += ROW_BYTES)
        rc = load_row_header(batch, file, f.fd, at, err);
    /* Leave the file alone, because deleting it later would lose the rows that were not loaded. */
    if (rc != SL_OK) {
        batch->count = before;
        return rc;
    }
    batch->files[file].fd = f;
    f.fd = -1;
    return SL_OK;
}

sl_rc sl_spool_claim_batches(struct sl_spool *s, struct sl_err *err)
{
    struct sl_spool_batch *batch = s->batch;

    for (size_t i = 0; batch != NULL && i < batch->file_count; i++)
        if (batch->files[i].fd.fd < 0)
            SL_TRY(claim_file(s, batch, i, LOCK_TRIES, err));
    return SL_OK;
}

/* ---- Queueing a batch's unsent entries, and deleting its files ---- */

static bool vault_has_keeper(const struct sl_vault *v, const struct sl_id *keeper)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, keeper))
            return true;
    return false;
}

/* Rows for unknown keepers are dropped. They come from a setup of the production that was never
 * completed. */
static sl_rc move_batch_entry_to_spool_queue(struct sl_spool *s, const struct sl_spool_batch *batch,
                                             struct sl_spool_batch_row *r, uint8_t *buffer,
                                             struct sl_err *err)
{
    const struct sl_view entry = { buffer, SL_STORED_ENTRY_BYTES };

    if (r->removed)
        return SL_OK;
    /* Verify the row first, because a damaged row could name any keeper. */
    SL_TRY(sl_spool_batch_read_row(batch, r, buffer, err));
    if (!vault_has_keeper(s->vault, &r->keeper))
        return SL_OK;
    r->state = SL_COPY_SPOOLED;
    /* Mark the row as removed first, or the spool would compare the entry with this same row. */
    r->removed = true;
    sl_rc rc = sl_spool_put_in_group(s, &r->group, &r->keeper, &r->name, &entry, 1, err);
    r->removed = rc == SL_OK;
    return rc;
}

/* Returns whether the spool keeps a copy of any entry of the batch. Only then must the ledger know
 * which of the other copies were verified. */
static bool has_unconfirmed_rows(const struct sl_spool_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++)
        if (!batch->rows[i].removed || !sl_copy_matches(batch->rows[i].state))
            return true;
    return false;
}

/* Errors are ignored: without its ledger row, an entry is only kept longer or sent again. */
static void record_states_in_ledger(struct sl_spool *s, const struct sl_spool_batch *batch)
{
    struct sl_ledger_fact *facts =
        has_unconfirmed_rows(batch) ? calloc(2 * batch->count, sizeof *facts) : NULL;
    const struct sl_id none = { { 0 } };
    size_t count = 0;

    for (size_t i = 0; i < batch->count && facts != NULL; i++) {
        const struct sl_spool_batch_row *r = &batch->rows[i];
        if (!r->removed || r->state == SL_COPY_SPOOLED)
            continue;
        facts[count++] =
            (struct sl_ledger_fact){ r->state, &r->keeper, SL_SUBJECT_OBJECT, r->name.name };
        if (r->state == SL_COPY_VERIFIED && !sl_id_equal(&r->group, &none))
            facts[count++] =
                (struct sl_ledger_fact){ r->state, &r->keeper, SL_SUBJECT_GROUP, r->group.bytes };
    }
    if (count > 0)
        (void)sl_ledger_record(s->ledger, facts, count, NULL);
    free(facts);
}

static sl_rc delete_finished_file(struct sl_spool *s, struct batch_file *f, struct sl_err *err)
{
    if (f->fd.fd < 0 || f->must_keep)
        return SL_OK;
    /* The deletion is not synced. If a power cut undoes it, the entries are only sent twice. */
    sl_rc rc = sl_filestore_remove_without_sync(s->store, f->path, err);
    /* On a file system without locks, another command may have deleted the file. */
    if (rc != SL_OK && rc != SL_E_MISSING)
        return rc;
    sl_fd_clear(&f->fd);
    return SL_OK;
}

/* Moves unsent entries to their keepers' queues, and deletes the batch files. A file with a row
 * that fails is kept, and does not stop the others. */
static sl_rc retire_batch(struct sl_spool *s, struct sl_spool_batch *batch, struct sl_err *err)
{
    uint8_t *buffer = calloc(1, SL_STORED_ENTRY_BYTES);
    struct sl_err cause = { 0 };
    sl_rc worst = SL_OK;

    SL_TRY(sl_check_alloc(buffer, err));
    for (size_t i = 0; i < batch->count; i++) {
        sl_rc rc = move_batch_entry_to_spool_queue(s, batch, &batch->rows[i], buffer, &cause);
        batch->files[batch->rows[i].file].must_keep |= rc != SL_OK;
        if (rc != SL_OK)
            worst = sl_fail_from(err, rc, &cause);
    }
    free(buffer);
    record_states_in_ledger(s, batch);
    for (size_t i = 0; i < batch->file_count; i++) {
        sl_rc rc = delete_finished_file(s, &batch->files[i], &cause);
        if (rc != SL_OK)
            worst = sl_fail_from(err, rc, &cause);
    }
    return worst;
}

sl_rc sl_spool_queue_unsent_batch_rows(struct sl_spool *s, struct sl_err *err)
{
    return s->batch != NULL ? retire_batch(s, s->batch, err) : SL_OK;
}

/* ---- Batches that other commands left ---- */

struct path_list {
    char paths[FILES_PER_CALL][BATCH_PATH_BYTES];
    size_t count;
};

static sl_rc collect_batch_path(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    struct path_list *p = ctx;

    if (p->count < FILES_PER_CALL && strlen(entry->name) == SL_ID_TEXT - 1)
        (void)snprintf(p->paths[p->count++], BATCH_PATH_BYTES, BATCH_DIR "/%.32s", entry->name);
    return SL_OK;
}

static sl_rc queue_entries_of_leftover_batch(struct sl_spool *s, const char *path,
                                             struct sl_err *err)
{
    SL_AUTO_FREE(spool_batch) *batch = calloc(1, sizeof *batch);

    SL_TRY(sl_check_alloc(batch, err));
    SL_TRY(add_batch_file(s, batch, path, err));
    SL_TRY(claim_file(s, batch, 0, 0, err));
    return retire_batch(s, batch, err);
}

sl_rc sl_spool_queue_leftover_batches(struct sl_spool *s, struct sl_err *err)
{
    struct path_list p = { .count = 0 };
    sl_rc worst = SL_OK;

    SL_TRY(sl_filestore_list(s->store, BATCH_DIR, collect_batch_path, &p, err));
    /* A damaged batch file does not keep the other batch files from being queued. */
    for (size_t i = 0; i < p.count; i++) {
        struct sl_err cause = { 0 };
        sl_rc rc = queue_entries_of_leftover_batch(s, p.paths[i], &cause);
        /* SL_E_RETRY means that another command has locked the file and is sending it. */
        if (rc != SL_OK && rc != SL_E_RETRY)
            worst = sl_fail_from(err, rc, &cause);
    }
    return worst;
}
