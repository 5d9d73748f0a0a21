/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores the spool, laid out like a keeper: <keeper's id in hex>/<f or s>/<2 hex>/<32 hex>. Each
 * file holds the object, a SHA-256 of the object and its name, and the id of its group. Without
 * that hash, local corruption would go unnoticed and the keeper's wrong copy would pass
 * verification. Accepted but unverified objects use the same layout under "answered/". The ledger
 * records why an object left, and whose copies of a group were verified.
 */
#include "transfer/spool.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/reporter.h"
#include "crypto/derive.h"
#include "durable/store.h"
#include "home/state.h"
#include "transfer/internal.h"

#define UNVERIFIED_DIR "answered/"
#define TRAILER_BYTES  (SL_SHA256_BYTES + SL_ID_BYTES)

#define SPOOL_PATH_BYTES (2u * SL_ID_TEXT + SL_OBJECT_TEXT + SL_NAME_MAX)

static const struct sl_id NO_GROUP = { { 0 } };

static sl_rc open_spool_handle(struct sl_home *h, const struct sl_vault *v, bool read_only,
                               struct sl_spool **ret, struct sl_err *err)
{
    SL_AUTO_FREE(spool) *s = calloc(1, sizeof *s);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_check_alloc(s, err));
    s->os = sl_home_os(h);
    s->home = h;
    s->vault = v;
    if (!read_only)
        SL_TRY(sl_ledger_open(h, v, &s->ledger, err));
    SL_TRY(read_only ? sl_home_open_subfolder(h, v, "spool", &dir.fd, err)
                     : sl_home_open_or_create_subfolder(h, v, "spool", &dir.fd, err));
    SL_TRY(sl_filestore_new(s->os, dir.fd, &s->store, err));
    dir.fd = -1; /* The file store now owns the descriptor. */
    *ret = SL_TAKE(s);
    return SL_OK;
}

sl_rc sl_spool_open(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                    struct sl_err *err)
{
    SL_TRY(open_spool_handle(h, v, false, ret, err));
    /* Errors are ignored, so that a spool on a full or read-only disk can still be read. */
    (void)sl_spool_queue_leftover_batches(*ret, NULL);
    return SL_OK;
}

sl_rc sl_spool_open_for_reading(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                                struct sl_err *err)
{
    if (sl_spool_open(h, v, ret, NULL) == SL_OK)
        return SL_OK;
    const sl_rc rc = open_spool_handle(h, v, true, ret, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

void sl_spool_warn_if_in_memory(struct sl_home *h, const struct sl_vault *v,
                                const struct sl_reporter *reporter)
{
    if (sl_home_is_on_ram_disk(h, v, "spool"))
        sl_reporter_warn(
            reporter, SL_TAG("spool-in-memory"),
            _("the spool is in memory: data that waits for a keeper can fill the memory, "
              "and is lost when this computer is switched off\n"
              "  run 'safelight send' before you switch off, or use a key folder on a disk: "
              "--home DIR"));
}

sl_rc sl_spool_clone_handle(const struct sl_spool *from, struct sl_spool **ret, struct sl_err *err)
{
    SL_TRY(open_spool_handle(from->home, from->vault, false, ret, err));
    (*ret)->batch = from->batch;
    (*ret)->borrows_batch = true;
    return SL_OK;
}

void sl_spool_free(struct sl_spool *s)
{
    if (s == NULL)
        return;
    if (!s->borrows_batch)
        sl_spool_batch_free(s->batch);
    sl_filestore_free(s->store);
    sl_ledger_free(s->ledger);
    free(s);
}

/* ---- Adding and removing objects ---- */

static void build_object_path(const struct sl_id *keeper, bool unverified,
                              const struct sl_object *name, char ret[SPOOL_PATH_BYTES])
{
    char id[SL_ID_TEXT], object[SL_OBJECT_TEXT];

    sl_id_text(keeper, id);
    sl_object_name_text(name, object);
    (void)snprintf(ret, SPOOL_PATH_BYTES, "%s%s/%s", unverified ? UNVERIFIED_DIR : "", id, object);
}

/* Compares only the object's bytes and not its group id, because a resumed offload does not know
 * the id that the earlier run used. */
static bool spool_has_identical_object(struct sl_spool *s, const struct sl_id *keeper,
                                       bool unverified, const struct sl_object *name,
                                       const struct sl_view *pieces, size_t count)
{
    uint8_t *buffer = malloc(SL_SPOOL_BUFFER_BYTES);
    struct sl_view stored;
    struct sl_id group;

    bool same = buffer != NULL &&
                sl_spool_read_and_verify(s, keeper, unverified, name, buffer, &stored, &group,
                                         NULL) == SL_OK &&
                sl_pieces_total_bytes(pieces, count) == stored.len &&
                sl_pieces_match_at(pieces, count, 0, stored);
    free(buffer);
    return same;
}

void sl_spool_set_roll_time(struct sl_spool *s, int64_t roll_start_s)
{
    s->roll_start_s = roll_start_s;
}

/* A file's modification time is its position in the queue. The seconds identify the roll. The
 * nanoseconds give the order within it: a clock in milliseconds that wraps after eleven days.
 * Errors are ignored, because they only change the order of sending. */
static void stamp_queue_time(struct sl_spool *s, const char *path)
{
    SL_AUTO_FD file = { s->os, -1 };
    struct timespec now = { 0 };
    uint64_t bytes = 0;

    if (s->roll_start_s == 0 || s->os->clock(s->os->self, &now) != 0 ||
        sl_filestore_open_file(s->store, path, 0, &bytes, &file.fd, NULL) != SL_OK)
        return;
    long sequence = (long)((now.tv_sec * 1000 + now.tv_nsec / 1000000) % 1000000000);
    const struct timespec when[2] = { { .tv_sec = s->roll_start_s, .tv_nsec = sequence },
                                      { .tv_sec = s->roll_start_s, .tv_nsec = sequence } };
    (void)s->os->futimens(s->os->self, file.fd, when);
}

static sl_rc write_spool_file_with_checksum(struct sl_spool *s, const struct sl_id *group,
                                            const struct sl_id *keeper, bool unverified,
                                            const struct sl_object *name,
                                            const struct sl_view *pieces, size_t count,
                                            struct sl_err *err)
{
    struct sl_view with_trailer[SL_SPOOL_PIECES_MAX + 2];
    size_t total = count;
    uint8_t hash[SL_SHA256_BYTES];
    char path[SPOOL_PATH_BYTES];

    assert(count <= SL_SPOOL_PIECES_MAX);
    build_object_path(keeper, unverified, name, path);
    memcpy(with_trailer, pieces, count * sizeof *pieces);
    with_trailer[total] = (struct sl_view){ name->name, sizeof name->name };
    sl_sha256_of_pieces(with_trailer, total + 1, hash);
    with_trailer[total++] = (struct sl_view){ hash, sizeof hash };
    with_trailer[total++] = (struct sl_view){ group->bytes, sizeof group->bytes };
    sl_rc rc = sl_filestore_put_if_absent(s->store, path, with_trailer, total, err);
    if (rc == SL_OK && !unverified)
        stamp_queue_time(s, path);
    if (rc == SL_OK || (rc == SL_E_REFUSED &&
                        spool_has_identical_object(s, keeper, unverified, name, pieces, count)))
        return SL_OK;
    return sl_note(err, rc, _("saving data in the spool"));
}

sl_rc sl_spool_put(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                   const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return write_spool_file_with_checksum(s, &NO_GROUP, keeper, false, name, pieces, count, err);
}

sl_rc sl_spool_put_in_group(struct sl_spool *s, const struct sl_id *group,
                            const struct sl_id *keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return write_spool_file_with_checksum(s, group, keeper, false, name, pieces, count, err);
}

sl_rc sl_spool_put_unverified(struct sl_spool *s, const struct sl_id *group,
                              const struct sl_id *keeper, const struct sl_object *name,
                              const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    return write_spool_file_with_checksum(s, group, keeper, true, name, pieces, count, err);
}

bool sl_spool_has(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                  const struct sl_object *name)
{
    char path[SPOOL_PATH_BYTES];
    uint64_t bytes = 0;

    if (!unverified && sl_spool_batch_find_row(s->batch, keeper, name) != NULL)
        return true;
    build_object_path(keeper, unverified, name, path);
    return sl_filestore_file_size(s->store, path, &bytes, NULL) != SL_E_MISSING;
}

/* A missing file is not an error, because another run may have removed it. */
static sl_rc delete_object(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                           const struct sl_object *name, struct sl_err *err)
{
    char path[SPOOL_PATH_BYTES];

    build_object_path(keeper, unverified, name, path);
    sl_rc rc = sl_filestore_remove(s->store, path, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_spool_dequeue(struct sl_spool *s, enum sl_copy_state state, const struct sl_id *group,
                       const struct sl_id *keeper, const struct sl_object *name, struct sl_err *err)
{
    const struct sl_ledger_fact facts[] = { { state, keeper, SL_SUBJECT_OBJECT, name->name },
                                            { state, keeper, SL_SUBJECT_GROUP, group->bytes } };
    size_t count = state == SL_COPY_VERIFIED && !sl_id_equal(group, &NO_GROUP) ? 2 : 1;
    struct sl_spool_batch_row *row = sl_spool_batch_find_row(s->batch, keeper, name);
    struct sl_err cause = { 0 };

    /* The states of a batch's entries are written to the ledger together, when the batch is
     * finished. */
    if (row != NULL && sl_copy_is_delivered(state)) {
        row->state = state;
        row->removed = true;
        /* An interrupted command may also have copied the entry to the keeper's queue. */
        SL_TRY(delete_object(s, keeper, false, name, err));
        return sl_copy_matches(state) ? delete_object(s, keeper, true, name, err) : SL_OK;
    }
    sl_rc ledger_rc = sl_ledger_record(s->ledger, facts, count, &cause);
    /* Keep the object if its loss cannot be recorded: while it waits, its keeper does not count as
     * verified. */
    if (ledger_rc != SL_OK && state == SL_COPY_MISSING)
        return sl_fail_from(err, ledger_rc, &cause);
    if (row != NULL) {
        /* This state tells the batch to record nothing more for the entry. */
        row->state = SL_COPY_SPOOLED;
        row->removed = true;
    }
    SL_TRY(delete_object(s, keeper, false, name, err));
    if (sl_copy_matches(state))
        SL_TRY(delete_object(s, keeper, true, name, err));
    /* Deleting the object may have freed space for the ledger. If not, the roll is merely sent
     * again. */
    if (ledger_rc != SL_OK)
        (void)sl_ledger_record(s->ledger, facts, count, NULL);
    return SL_OK;
}

sl_rc sl_spool_delete_unverified(struct sl_spool *s, const struct sl_id *keeper,
                                 const struct sl_object *name, struct sl_err *err)
{
    return delete_object(s, keeper, true, name, err);
}

void sl_spool_discard(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name)
{
    char path[SPOOL_PATH_BYTES];

    for (int unverified = 0; unverified <= 1; unverified++) {
        build_object_path(keeper, unverified, name, path);
        (void)sl_filestore_remove_without_sync(s->store, path, NULL);
    }
}

/* The object is stored as unverified before it leaves the queue. After a kill in between, it is
 * merely sent again. */
sl_rc sl_spool_move_to_unverified(struct sl_spool *s, const struct sl_id *group,
                                  const struct sl_id *keeper, const struct sl_object *name,
                                  const struct sl_view *pieces, size_t count, struct sl_err *err)
{
    SL_TRY(write_spool_file_with_checksum(s, group, keeper, true, name, pieces, count, err));
    return sl_spool_dequeue(s, SL_COPY_ACCEPTED, group, keeper, name, err);
}

/* A ledger that does not know the object is read again, because another process may have sent the
 * object a moment ago. */
enum sl_copy_state sl_spool_object_state(struct sl_spool *s, const struct sl_id *keeper,
                                         const struct sl_object *name)
{
    const uint32_t final_states = SL_ALL_STATE_BITS & ~SL_STATE_BIT(SL_COPY_SPOOLED);
    enum sl_copy_state state = SL_COPY_MISSING;
    uint32_t number = 0;

    if (sl_spool_has(s, keeper, false, name))
        return SL_COPY_SPOOLED;
    if (!sl_ledger_find_state(s->ledger, final_states, keeper, SL_SUBJECT_OBJECT, name->name,
                              &state, NULL) &&
        (sl_ledger_refresh(s->ledger, &number, NULL) != SL_OK ||
         !sl_ledger_find_state(s->ledger, final_states, keeper, SL_SUBJECT_OBJECT, name->name,
                               &state, NULL)))
        state = SL_COPY_MISSING;
    if (sl_copy_is_delivered(state))
        return state;
    return sl_spool_has(s, keeper, true, name) ? SL_COPY_ACCEPTED : SL_COPY_MISSING;
}

/* ---- Listing the objects of one keeper ---- */

/* The objects in one subfolder. All names are read before any object is removed. */
struct name_list {
    struct sl_object *names;
    size_t count, capacity;
    const char *folder; /* the subfolder's path in a keeper's spool, for example "f/ab" */
};

static sl_rc collect_object_name(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct name_list *n = ctx;
    char text[SL_NAME_READ_MAX + 16];
    struct sl_object o;

    (void)snprintf(text, sizeof text, "%s/%s", n->folder, entry->name);
    if (sl_object_name_parse(sl_view_of(text), &o, NULL) != SL_OK)
        return SL_OK;
    void *at = n->names;
    SL_TRY(sl_array_grow(&at, n->count, &n->capacity, sizeof o, err));
    n->names = at;
    n->names[n->count++] = o;
    return SL_OK;
}

typedef sl_rc folder_fn(struct name_list *n, void *ctx, struct sl_err *err);

static sl_rc mark_subfolder_present(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    static const char digits[] = "0123456789abcdef";
    const char *high = strchr(digits, entry->name[0]), *low = NULL;
    bool *present = ctx;

    if (entry->name[0] != '\0' && high != NULL)
        low = strchr(digits, entry->name[1]);
    if (low != NULL && entry->name[1] != '\0' && entry->name[2] == '\0')
        present[(high - digits) * 16 + (low - digits)] = true;
    return SL_OK;
}

/* Calls `visit` for each subfolder ("00" to "ff") with objects of one kind, in order. A missing
 * folder counts as empty. */
static sl_rc for_each_folder_of_kind(struct sl_spool *s, const char *root, char kind,
                                     folder_fn *visit, void *ctx, struct sl_err *err)
{
    bool present[256] = { false };
    char folder[8], path[SPOOL_PATH_BYTES];

    (void)snprintf(path, sizeof path, "%s/%c", root, kind);
    SL_TRY(sl_filestore_list(s->store, path, mark_subfolder_present, present, err));
    for (unsigned i = 0; i < 256; i++) {
        struct name_list n = { .folder = folder };
        if (!present[i])
            continue;
        (void)snprintf(folder, sizeof folder, "%c/%02x", kind, i & 255u);
        (void)snprintf(path, sizeof path, "%s/%s", root, folder);
        sl_rc rc = sl_filestore_list(s->store, path, collect_object_name, &n, err);
        if (rc == SL_OK && n.count > 0)
            rc = visit(&n, ctx, err);
        free(n.names);
        SL_TRY(rc);
    }
    return SL_OK;
}

static sl_rc for_each_folder(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                             folder_fn *visit, void *ctx, struct sl_err *err)
{
    char id[SL_ID_TEXT], root[SL_ID_TEXT + sizeof UNVERIFIED_DIR];

    sl_id_text(keeper, id);
    (void)snprintf(root, sizeof root, "%s%s", unverified ? UNVERIFIED_DIR : "", id);
    SL_TRY(for_each_folder_of_kind(s, root, SL_OBJECT_SHARD, visit, ctx, err));
    return for_each_folder_of_kind(s, root, SL_OBJECT_ENTRY, visit, ctx, err);
}

static sl_rc add_name_count_to_total(struct name_list *n, void *ctx, struct sl_err *)
{
    *(uint64_t *)ctx += n->count;
    return SL_OK;
}

sl_rc sl_spool_count_waiting(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                             struct sl_err *err)
{
    *ret = 0;
    return for_each_folder(s, keeper, false, add_name_count_to_total, ret, err);
}

sl_rc sl_spool_count_unverified(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                                struct sl_err *err)
{
    *ret = 0;
    return for_each_folder(s, keeper, true, add_name_count_to_total, ret, err);
}

static sl_rc add_object_sizes_to_total(struct name_list *n, void *ctx, struct sl_err *)
{
    for (size_t i = 0; i < n->count; i++)
        *(uint64_t *)ctx += sl_object_bytes(n->names[i].kind);
    return SL_OK;
}

sl_rc sl_spool_waiting_bytes(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                             struct sl_err *err)
{
    *ret = 0;
    return for_each_folder(s, keeper, false, add_object_sizes_to_total, ret, err);
}

struct object_visitor {
    const struct sl_id *keeper;
    sl_spool_visit_fn *visit;
    void *ctx;
};

static sl_rc visit_folder_objects(struct name_list *n, void *ctx, struct sl_err *err)
{
    const struct object_visitor *visitor = ctx;
    char path[SPOOL_PATH_BYTES];

    for (size_t i = 0; i < n->count; i++) {
        build_object_path(visitor->keeper, false, &n->names[i], path);
        SL_TRY(visitor->visit(visitor->ctx, &n->names[i], path, err));
    }
    return SL_OK;
}

sl_rc sl_spool_for_each_object(struct sl_spool *s, const struct sl_id *keeper,
                               sl_spool_visit_fn *visit, void *ctx, struct sl_err *err)
{
    struct object_visitor visitor = { keeper, visit, ctx };

    return for_each_folder(s, keeper, false, visit_folder_objects, &visitor, err);
}

static sl_rc append_names(struct name_list *n, void *ctx, struct sl_err *err)
{
    return sl_buf_put(
        ctx, (struct sl_view){ (const uint8_t *)n->names, n->count * sizeof *n->names }, err);
}

sl_rc sl_spool_list_entries(struct sl_spool *s, const struct sl_id *keeper, struct sl_buf *names,
                            struct sl_err *err)
{
    char id[SL_ID_TEXT], unverified[SL_ID_TEXT + sizeof UNVERIFIED_DIR];

    sl_id_text(keeper, id);
    (void)snprintf(unverified, sizeof unverified, "%s%s", UNVERIFIED_DIR, id);
    SL_TRY(for_each_folder_of_kind(s, id, SL_OBJECT_ENTRY, append_names, names, err));
    return for_each_folder_of_kind(s, unverified, SL_OBJECT_ENTRY, append_names, names, err);
}

/* One page of the sorted list of object names. */
struct name_page {
    const struct sl_object *after;
    struct sl_object *names;
    size_t count, capacity;
};

static int compare_shards_first_then_name(const void *a, const void *b)
{
    const struct sl_object *x = a, *y = b;

    if (x->kind != y->kind)
        return x->kind == SL_OBJECT_SHARD ? -1 : 1;
    return memcmp(x->name, y->name, sizeof x->name);
}

static sl_rc collect_next_sorted_names_until_full(struct name_list *n, void *ctx, struct sl_err *)
{
    struct name_page *page = ctx;

    qsort(n->names, n->count, sizeof *n->names, compare_shards_first_then_name);
    for (size_t i = 0; i < n->count && page->count < page->capacity; i++)
        if (page->after == NULL || compare_shards_first_then_name(&n->names[i], page->after) > 0)
            page->names[page->count++] = n->names[i];
    /* SL_E_CANCELLED stops the listing when the page is full. */
    return page->count < page->capacity ? SL_OK : SL_E_CANCELLED;
}

sl_rc sl_spool_list_names(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                          const struct sl_object *after, struct sl_object *ret, size_t capacity,
                          size_t *count, struct sl_err *err)
{
    struct name_page page = { .after = after, .names = ret, .capacity = capacity };

    sl_rc rc =
        for_each_folder(s, keeper, unverified, collect_next_sorted_names_until_full, &page, err);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        return rc;
    *count = page.count;
    return SL_OK;
}

/* ---- Reading one object ---- */

/* The group id after the checksum is optional, because spool files of earlier versions lack it. */
static sl_rc read_verified_trailer(struct sl_view content, const struct sl_object *name,
                                   struct sl_id *group, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    size_t len = sl_object_bytes(name->kind);
    char object[SL_OBJECT_TEXT];

    sl_object_name_text(name, object);
    *group = NO_GROUP;
    if (content.len != len + sizeof hash && content.len != len + TRAILER_BYTES)
        return sl_fail(err, SL_E_BROKEN, _("'%s' in the spool has the wrong size"), object);
    const struct sl_view hashed[] = { { content.at, len }, { name->name, sizeof name->name } };
    sl_sha256_of_pieces(hashed, 2, hash);
    if (memcmp(hash, content.at + len, sizeof hash) != 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("computer-faulty"),
                          _("'%s' in the spool is damaged: this machine's disk is failing"),
                          object);
    if (content.len == len + TRAILER_BYTES)
        memcpy(group->bytes, content.at + len + sizeof hash, sizeof group->bytes);
    return SL_OK;
}

sl_rc sl_spool_read_and_verify(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                               const struct sl_object *name, uint8_t *to, struct sl_view *bytes,
                               struct sl_id *group, struct sl_err *err)
{
    const struct sl_spool_batch_row *row =
        unverified ? NULL : sl_spool_batch_find_row(s->batch, keeper, name);
    char path[SPOOL_PATH_BYTES];
    uint64_t file_bytes = 0;

    if (row != NULL) {
        SL_TRY(sl_spool_batch_read_row(s->batch, row, to, err));
        *group = row->group;
        *bytes = (struct sl_view){ to, SL_STORED_ENTRY_BYTES };
        return SL_OK;
    }
    build_object_path(keeper, unverified, name, path);
    SL_TRY(sl_filestore_file_size(s->store, path, &file_bytes, err));
    if (file_bytes > SL_SPOOL_BUFFER_BYTES)
        file_bytes = 0;
    SL_TRY(sl_filestore_read_into(s->store, path, to, (size_t)file_bytes,
                                  file_bytes > 0 ? err : NULL));
    SL_TRY(read_verified_trailer((struct sl_view){ to, (size_t)file_bytes }, name, group, err));
    *bytes = (struct sl_view){ to, sl_object_bytes(name->kind) };
    return SL_OK;
}

/* ---- Deleting copies that are no longer needed ---- */

sl_rc sl_spool_record_group_verified_in_ledger(struct sl_spool *s, const struct sl_id *group,
                                               const struct sl_id *const *keepers, size_t count,
                                               struct sl_err *err)
{
    struct sl_ledger_fact facts[SL_KEEPERS_MAX];

    for (size_t i = 0; i < count; i++)
        facts[i] =
            (struct sl_ledger_fact){ SL_COPY_VERIFIED, keepers[i], SL_SUBJECT_GROUP, group->bytes };
    return sl_ledger_record(s->ledger, facts, count, err);
}

/* Returns the group id at the end of an unverified object's file, or NO_GROUP if it cannot be
 * read. */
static struct sl_id read_group_id(struct sl_spool *s, const struct sl_id *keeper,
                                  const struct sl_object *name)
{
    SL_AUTO_FD file = { s->os, -1 };
    char path[SPOOL_PATH_BYTES];
    struct sl_id group;
    uint64_t bytes = 0;

    build_object_path(keeper, true, name, path);
    if (sl_filestore_open_file(s->store, path, 0, &bytes, &file.fd, NULL) != SL_OK ||
        bytes != sl_object_bytes(name->kind) + TRAILER_BYTES ||
        sl_os_pread_all(s->os, file.fd, group.bytes, sizeof group.bytes,
                        (off_t)(bytes - sizeof group.bytes)) != sizeof group.bytes)
        return NO_GROUP;
    return group;
}

static bool has_enough_verified_copies(struct sl_spool *s, const struct sl_id *group)
{
    unsigned verified_count = 0;

    for (size_t i = 0; i < s->vault->keeper_count && !sl_id_equal(group, &NO_GROUP); i++) {
        enum sl_copy_state state = SL_COPY_MISSING;
        bool known = sl_ledger_find_state(s->ledger, SL_STATE_BIT(SL_COPY_VERIFIED),
                                          &s->vault->keepers[i].id, SL_SUBJECT_GROUP, group->bytes,
                                          &state, NULL);
        verified_count += known && state == SL_COPY_VERIFIED ? 1 : 0;
    }
    return verified_count > s->vault->need;
}

struct cleanup_state {
    struct sl_spool *spool;
    const struct sl_id *keeper;
    uint64_t remaining;
};

static sl_rc delete_objects_verified_elsewhere(struct name_list *n, void *ctx, struct sl_err *err)
{
    struct cleanup_state *cleanup = ctx;

    for (size_t i = 0; i < n->count; i++) {
        struct sl_id group = read_group_id(cleanup->spool, cleanup->keeper, &n->names[i]);
        if (has_enough_verified_copies(cleanup->spool, &group))
            SL_TRY(delete_object(cleanup->spool, cleanup->keeper, true, &n->names[i], err));
        else
            cleanup->remaining++;
    }
    return SL_OK;
}

sl_rc sl_spool_tidy(struct sl_spool *s, struct sl_err *err)
{
    struct cleanup_state cleanup = { .spool = s };
    bool has_unfinished = false;

    for (size_t i = 0; i < s->vault->keeper_count; i++) {
        uint64_t waiting = 0;
        cleanup.keeper = &s->vault->keepers[i].id;
        SL_TRY(for_each_folder(s, cleanup.keeper, true, delete_objects_verified_elsewhere, &cleanup,
                               err));
        SL_TRY(sl_spool_count_waiting(s, cleanup.keeper, &waiting, err));
        if (waiting == 0 && sl_spool_is_exported(s, cleanup.keeper))
            SL_TRY(sl_spool_set_exported(s, cleanup.keeper, false, err));
        cleanup.remaining += waiting;
    }
    SL_TRY(sl_state_any_exists(s->home, s->vault, &has_unfinished, err));
    return sl_ledger_compact(s->ledger, cleanup.remaining == 0 && !has_unfinished, err);
}
