/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, encrypts, stores and reads packing lists and their supplements (packing_list.h).
 */
#include "home/packing_list.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "durable/store.h"
#include "format/field_writer.h"
#include "home/state_cipher.h"

#define FOLDER             "packing"
#define INDEX_NAME         "index"
#define PREPARED_SUFFIX    ".new"
#define COMMITTED_SUFFIX   ".list"
#define PLAN_SUFFIX        ".plan"
#define PLAN_MAGIC         "SLPLANS\n"
#define MAGIC              "SLPLIST\n"
#define SUPPLEMENT_MAGIC   "SLSUPPL\n"
#define VERSION            3u
#define SUPPLEMENT_VERSION 2u
#define FILE_BYTES_MAX     (5u << 20)
#define LOCK_PAUSE_MS      20u
#define FLAG_LAST          1u
#define FLAG_EARLY         2u
#define FLAG_MANIFEST      4u
#define FIELDS_BYTES_MAX   (SL_STORED_ENTRY_BYTES + 4096u) /* of a file, without its rows */
/* Lists leave this much space for an offload's state, without which no card becomes safe. */
#define RESERVED_BYTES     (8u << 20)

_Static_assert(sizeof(struct sl_listed_shard) == SL_NAME_BYTES + SL_PACKING_LIST_CHECKSUM_BYTES,
               "the struct is the stored layout");
_Static_assert(SL_PACKING_LIST_PACKS_MAX > SL_PART_PACKS_MAX, "the manifest may add a pack");

struct sl_packing_lists {
    const struct sl_os *os;
    struct sl_filestore *store;
    struct sl_state_key key; /* the state key, which the vault owns and frees */
    char folder[SL_ID_TEXT]; /* the selected one; "": the top folder */
    struct sl_err failure;   /* why a supplement could not be stored */
    struct sl_buf loaded, supplement;
};

/* ---- encoding and parsing a packing list ---- */

/* PLIST-13: rows come in whole blocks, so that a file does not reveal the size of a card. */
static size_t padded_rows(size_t packs)
{
    return packs == 0
               ? SL_PACKING_LIST_BLOCK_ROWS
               : packs + SL_PACKING_LIST_BLOCK_ROWS - 1 - (packs - 1) % SL_PACKING_LIST_BLOCK_ROWS;
}

/* Older versions have a count of one byte, and one block of rows. Returns false if the count is too
 * large for the file's version. */
static bool read_pack_count(struct sl_cur *c, bool has_newest_version, uint16_t *ret)
{
    *ret = has_newest_version ? sl_cur_u16(c) : sl_cur_u8(c);
    return *ret <= (has_newest_version ? SL_PACKING_LIST_PACKS_MAX : SL_PACKING_LIST_BLOCK_ROWS);
}

static void write_rows(struct sl_writer *w, const void *rows, size_t packs, size_t row_bytes)
{
    static const uint8_t UNUSED_ROW[SL_PACKING_LIST_HEAD_BYTES];
    _Static_assert(sizeof UNUSED_ROW >= SL_KEEPERS_MAX * sizeof(struct sl_listed_shard),
                   "a supplement has the longest rows");

    sl_writer_bytes(w, rows, packs * row_bytes);
    for (size_t i = packs; i < padded_rows(packs); i++)
        sl_writer_bytes(w, UNUSED_ROW, row_bytes);
}

/* A buffer that grew step by step would need up to twice the memory. */
static sl_rc allocate_body(size_t packs, size_t row_bytes, struct sl_buf *ret, struct sl_err *err)
{
    const size_t bytes = FIELDS_BYTES_MAX + padded_rows(packs) * row_bytes;
    uint8_t *at = malloc(bytes);

    SL_TRY(sl_check_alloc(at, err));
    *ret = (struct sl_buf){ .at = at, .cap = bytes, .limit = bytes };
    return SL_OK;
}

static sl_rc encode_list(const struct sl_packing_list *list, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);
    const size_t row_bytes = list->keeper_count * sizeof *list->shards;

    SL_TRY(allocate_body(list->pack_count, row_bytes, out, err));
    sl_writer_versioned_magic(&w, MAGIC, VERSION);
    sl_writer_bytes(&w, list->roll.bytes, SL_ID_BYTES);
    sl_writer_bytes(&w, list->number, SL_ROLL_NUMBER_TEXT - 1);
    sl_writer_u64(&w, list->run);
    sl_writer_u64(&w, list->part);
    sl_writer_u8(&w,
                 (uint8_t)((list->is_last ? FLAG_LAST : 0) | (list->goes_early ? FLAG_EARLY : 0) |
                           (list->manifest_in_pack ? FLAG_MANIFEST : 0)));
    sl_writer_u8(&w, list->keeper_count);
    sl_writer_u16(&w, list->pack_count);
    sl_writer_bytes(&w, list->keepers, list->keeper_count * sizeof *list->keepers);
    write_rows(&w, list->shards, list->pack_count, row_bytes);
    sl_writer_u32(&w, list->absent);
    sl_writer_bytes(&w, list->entry_names, list->keeper_count * sizeof *list->entry_names);
    return sl_writer_finish(&w);
}

static sl_rc encode_supplement(const struct sl_supplement *s, struct sl_buf *out,
                               struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);

    SL_TRY(allocate_body(s->pack_count, SL_PACKING_LIST_HEAD_BYTES, out, err));
    sl_writer_versioned_magic(&w, SUPPLEMENT_MAGIC, SUPPLEMENT_VERSION);
    sl_writer_u8(&w, s->is_part);
    sl_writer_u16(&w, s->pack_count);
    sl_writer_bytes(&w, s->entry_name, sizeof s->entry_name);
    sl_writer_bytes(&w, s->entry, SL_STORED_ENTRY_BYTES);
    if (s->is_part)
        write_rows(&w, s->heads, s->pack_count, SL_PACKING_LIST_HEAD_BYTES);
    return sl_writer_finish(&w);
}

static sl_rc fail_damaged(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_BROKEN, SL_TAG("no-packing-list"),
                      _("a packing list in the key folder is damaged"));
}

sl_rc sl_packing_list_parse(struct sl_view plain, struct sl_packing_list *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    struct sl_packing_list list = { 0 };
    char number[SL_ROLL_NUMBER_TEXT] = "";
    uint32_t version = 0;

    SL_TRY(sl_field_read_magic_upto(&c, MAGIC, VERSION, _("packing list"), &version, err));
    sl_cur_copy(&c, list.roll.bytes, SL_ID_BYTES);
    sl_cur_copy(&c, (uint8_t *)number, sizeof number - 1);
    list.run = sl_cur_u64(&c);
    list.part = sl_cur_u64(&c);
    const uint8_t flags = sl_cur_u8(&c);
    list.is_last = (flags & FLAG_LAST) != 0;
    list.goes_early = (flags & FLAG_EARLY) != 0;
    list.manifest_in_pack = (flags & FLAG_MANIFEST) != 0;
    list.keeper_count = sl_cur_u8(&c);
    if (!read_pack_count(&c, version == VERSION, &list.pack_count) ||
        flags > (FLAG_LAST | FLAG_EARLY | FLAG_MANIFEST) || list.keeper_count == 0 ||
        list.keeper_count > SL_KEEPERS_MAX || !sl_session_parse_roll_number(number, list.number))
        return fail_damaged(err);
    for (size_t i = 0; i < list.keeper_count; i++)
        sl_cur_copy(&c, list.keepers[i].bytes, SL_ID_BYTES);
    const struct sl_view shards =
        sl_cur_take(&c, sizeof *list.shards * list.keeper_count * padded_rows(list.pack_count));
    if (version >= 2) {
        list.absent = sl_cur_u32(&c);
        sl_cur_copy(&c, (uint8_t *)list.entry_names, list.keeper_count * sizeof *list.entry_names);
    }
    if (!sl_cur_done(&c))
        return fail_damaged(err);
    list.shards = (const struct sl_listed_shard *)shards.at;
    *ret = list;
    return SL_OK;
}

sl_rc sl_packing_list_parse_supplement(struct sl_view plain, struct sl_supplement *ret,
                                       struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    struct sl_supplement s = { 0 };
    uint32_t version = 0;

    SL_TRY(sl_field_read_magic_upto(&c, SUPPLEMENT_MAGIC, SUPPLEMENT_VERSION, _("packing list"),
                                    &version, err));
    s.is_part = sl_cur_u8(&c) != 0;
    if (!read_pack_count(&c, version == SUPPLEMENT_VERSION, &s.pack_count))
        return fail_damaged(err);
    sl_cur_copy(&c, s.entry_name, sizeof s.entry_name);
    s.entry = sl_cur_take(&c, SL_STORED_ENTRY_BYTES).at;
    s.heads =
        sl_cur_take(&c, s.is_part ? padded_rows(s.pack_count) * SL_PACKING_LIST_HEAD_BYTES : 0).at;
    if (!sl_cur_done(&c) || (s.pack_count > 0 && !s.is_part))
        return fail_damaged(err);
    *ret = s;
    return SL_OK;
}

sl_rc sl_packing_list_parse_plan(struct sl_view plain, struct sl_view *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);

    SL_TRY(sl_field_read_magic(&c, PLAN_MAGIC, _("packing list"), err));
    if (c.left % SL_PACKING_LIST_PREFIX_BYTES != 0)
        return fail_damaged(err);
    *ret = sl_cur_take(&c, c.left);
    return SL_OK;
}

/* ---- naming and encrypting the files ---- */

static struct sl_id derive_id(const struct sl_packing_lists *lists, const uint8_t *salt, size_t len)
{
    struct sl_id id;

    sl_hkdf_sha256(sl_secret_expose(lists->key.bytes), (struct sl_view){ salt, len },
                   sl_view_of("safelight/1 packing list name"), id.bytes, sizeof id.bytes);
    return id;
}

struct file {
    char path[3 * SL_ID_TEXT];
    struct sl_id id; /* enters the file's key, so that no file can stand in for another */
};

static const struct file INDEX_FILE = { .path = INDEX_NAME };

static struct file name_file(const char *folder, const struct sl_id *id, const char *suffix)
{
    struct file file = { .id = *id };
    char hex[SL_ID_TEXT];

    sl_id_text(id, hex);
    (void)snprintf(file.path, sizeof file.path, "%s%s%s%s", folder, folder[0] != '\0' ? "/" : "",
                   hex, suffix);
    return file;
}

static struct file name_entry_names(const struct sl_packing_lists *lists)
{
    struct file file;

    (void)snprintf(file.path, sizeof file.path, "%s%sentries", lists->folder,
                   lists->folder[0] != '\0' ? "/" : "");
    file.id = derive_id(lists, (const uint8_t *)file.path, strlen(file.path));
    return file;
}

struct suffix {
    char text[10];
};

static struct suffix derive_keeper_suffix(const struct sl_packing_lists *lists,
                                          const struct sl_id *keeper)
{
    const struct sl_id id = derive_id(lists, keeper->bytes, SL_ID_BYTES);
    struct suffix suffix;
    char hex[SL_ID_TEXT];

    sl_id_text(&id, hex);
    (void)snprintf(suffix.text, sizeof suffix.text, ".%.8s", hex);
    return suffix;
}

static struct file name_supplement(const struct sl_packing_lists *lists, const struct sl_id *id,
                                   const struct sl_id *keeper)
{
    struct file file = name_file(lists->folder, id, derive_keeper_suffix(lists, keeper).text);

    for (size_t i = 0; i < SL_ID_BYTES; i++)
        file.id.bytes[i] ^= keeper->bytes[i];
    return file;
}

static struct sl_state_cipher cipher_for(const struct sl_packing_lists *lists,
                                         const struct sl_id *id)
{
    return (struct sl_state_cipher){ .state_key = lists->key.bytes,
                                     .label = "safelight/1 packing list",
                                     .file_id = id };
}

/* Encrypts `body` in place. */
static sl_rc store_file(struct sl_packing_lists *lists, struct file file, struct sl_buf *body,
                        struct sl_err *err)
{
    const struct sl_state_cipher cipher = cipher_for(lists, &file.id);
    uint8_t salt[SL_STATE_CIPHER_UNIQUE_BYTES], tag[SL_AEAD_TAG_BYTES];

    SL_TRY(sl_state_cipher_encrypt(&cipher, sl_buf_view(body), salt, body->at, tag, err));
    const struct sl_view pieces[] = { { salt, sizeof salt },
                                      sl_buf_view(body),
                                      { tag, sizeof tag } };
    return sl_filestore_replace(lists->store, file.path, pieces, 3, err);
}

static sl_rc load_file(struct sl_packing_lists *lists, struct file file, struct sl_buf *buffer,
                       struct sl_view *ret, struct sl_err *err)
{
    const struct sl_state_cipher cipher = cipher_for(lists, &file.id);
    struct sl_view plain;

    buffer->len = 0;
    SL_TRY(sl_filestore_read(lists->store, file.path, buffer, err));
    SL_TRY(sl_state_cipher_decrypt_in_place(&cipher, buffer->at, buffer->len, &plain, err));
    if (plain.len == 0)
        return fail_damaged(err);
    *ret = plain;
    return SL_OK;
}

/* ---- opening, locking and listing the folders ---- */

sl_rc sl_packing_lists_open(struct sl_home *h, const struct sl_vault *v, bool create,
                            struct sl_packing_lists **ret, struct sl_err *err)
{
    SL_AUTO_FREE(packing_lists) *lists = calloc(1, sizeof *lists);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_check_alloc(lists, err));
    lists->os = sl_home_os(h);
    lists->key = v->state_key;
    lists->loaded = lists->supplement = sl_buf_upto(FILE_BYTES_MAX);
    SL_TRY(create ? sl_home_open_or_create_subfolder(h, v, FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(h, v, FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(lists->os, dir.fd, &lists->store, err));
    dir.fd = -1;
    *ret = SL_TAKE(lists);
    return SL_OK;
}

void sl_packing_lists_free(struct sl_packing_lists *lists)
{
    if (lists == NULL)
        return;
    sl_filestore_free(lists->store);
    sl_buf_clear(&lists->loaded);
    sl_buf_clear(&lists->supplement);
    free(lists);
}

sl_rc sl_packing_lists_lock(struct sl_packing_lists *lists, const char *name, unsigned wait_ms,
                            struct sl_fd *ret, struct sl_err *err)
{
    const struct sl_os *os = lists->os;

    *ret = (struct sl_fd){ os, os->open(os->self, sl_filestore_dir_fd(lists->store), name,
                                        O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0) };
    if (ret->fd < 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    for (unsigned waited = 0; os->lock(os->self, ret->fd) != 0; waited += LOCK_PAUSE_MS) {
        if (errno != EWOULDBLOCK)
            return sl_fail_errno(err, _("cannot lock a file in the key folder"));
        if (waited >= wait_ms)
            return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                              _("another Safelight command is updating the disks\n"
                                "  wait until the other one has finished"));
        os->sleep_ms(os->self, LOCK_PAUSE_MS);
    }
    return SL_OK;
}

struct visitor {
    const char *suffix;
    sl_packing_list_fn *each; /* may be NULL */
    void *ctx;
    uint64_t lists, folders;
};

static sl_rc visit_name(void *ctx, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct visitor *visitor = ctx;
    const struct sl_view stem = { (const uint8_t *)entry->name, strcspn(entry->name, ".") };
    const char *suffix = entry->name + stem.len;
    struct sl_id id;

    if (sl_id_parse(stem, &id, NULL) != SL_OK)
        return SL_OK;
    visitor->lists += strcmp(suffix, COMMITTED_SUFFIX) == 0;
    visitor->folders += suffix[0] == '\0';
    if (visitor->each == NULL || strcmp(suffix, visitor->suffix) != 0)
        return SL_OK;
    return visitor->each(visitor->ctx, &id, err);
}

sl_rc sl_packing_lists_each_committed_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                         void *ctx, struct sl_err *err)
{
    struct visitor visitor = { .suffix = COMMITTED_SUFFIX, .each = each, .ctx = ctx };

    return sl_filestore_list(lists->store, lists->folder, visit_name, &visitor, err);
}

sl_rc sl_packing_lists_each_uncommitted_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                           void *ctx, struct sl_err *err)
{
    struct visitor visitor = { .suffix = PREPARED_SUFFIX, .each = each, .ctx = ctx };

    return sl_filestore_list(lists->store, lists->folder, visit_name, &visitor, err);
}

static sl_rc append_id(void *ctx, const struct sl_id *id, struct sl_err *err)
{
    return sl_buf_put(ctx, (struct sl_view){ id->bytes, SL_ID_BYTES }, err);
}

sl_rc sl_packing_lists_list_supplements(struct sl_packing_lists *lists, const struct sl_id *keeper,
                                        struct sl_buf *ids, struct sl_err *err)
{
    const struct suffix suffix = derive_keeper_suffix(lists, keeper);
    struct visitor visitor = { .suffix = suffix.text, .each = append_id, .ctx = ids };

    return sl_filestore_list(lists->store, lists->folder, visit_name, &visitor, err);
}

sl_rc sl_packing_lists_each_folder(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                   void *ctx, uint64_t *top_lists, struct sl_err *err)
{
    struct visitor visitor = { .suffix = "", .each = each, .ctx = ctx };

    SL_TRY(sl_filestore_list(lists->store, "", visit_name, &visitor, err));
    *top_lists = visitor.lists;
    return SL_OK;
}

struct sl_id sl_packing_lists_folder_of(const struct sl_packing_lists *lists,
                                        const struct sl_id *roll)
{
    return derive_id(lists, roll->bytes, SL_ID_BYTES);
}

void sl_packing_lists_select(struct sl_packing_lists *lists, const struct sl_id *folder)
{
    lists->folder[0] = '\0';
    if (folder != NULL)
        sl_id_text(folder, lists->folder);
}

/* ---- writing ---- */

sl_rc sl_packing_lists_begin_roll(struct sl_packing_lists *lists, const struct sl_id *roll,
                                  uint64_t *run, struct sl_err *err)
{
    const struct sl_id folder = sl_packing_lists_folder_of(lists, roll);
    struct visitor count = { 0 };

    sl_packing_lists_select(lists, &folder);
    SL_TRY(sl_filestore_make_folder(lists->store, lists->folder, err));
    SL_TRY(sl_filestore_list(lists->store, "", visit_name, &count, err));
    SL_TRY(sl_filestore_list(lists->store, lists->folder, visit_name, &count, err));
    *run = count.lists + count.folders;
    return SL_OK;
}

static sl_rc check_may_store(const struct sl_packing_lists *lists, size_t bytes, struct sl_err *err)
{
    struct sl_os_space space = { 0 };

    if (lists->failure.rc != SL_OK)
        return sl_fail_from(err, lists->failure.rc, &lists->failure);
    if (lists->os->space(lists->os->self, sl_filestore_dir_fd(lists->store), &space) == 0 &&
        space.free_bytes < RESERVED_BYTES + bytes)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("disk-full"),
                          _("the key folder's disk is almost full"));
    return SL_OK;
}

sl_rc sl_packing_lists_store_supplement(struct sl_packing_lists *lists,
                                        const uint8_t entry_hash[SL_SHA256_BYTES],
                                        const struct sl_id *keeper,
                                        const struct sl_supplement *supplement, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = { 0 };
    const struct sl_id id = derive_id(lists, entry_hash, SL_SHA256_BYTES);
    struct sl_err cause = { 0 };

    if (encode_supplement(supplement, &body, &cause) == SL_OK &&
        check_may_store(lists, body.len, &cause) == SL_OK &&
        store_file(lists, name_supplement(lists, &id, keeper), &body, &cause) == SL_OK)
        return SL_OK;
    lists->failure = cause;
    return sl_fail_from(err, cause.rc, &cause);
}

sl_rc sl_packing_lists_mark_absent(struct sl_packing_lists *lists, const struct sl_id *id,
                                   const struct sl_packing_list *list, size_t column,
                                   const struct sl_supplement *supplement, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) supplement_body = { 0 }, list_body = { 0 };
    struct sl_packing_list marked = *list;

    marked.absent |= 1u << column;
    SL_TRY(encode_supplement(supplement, &supplement_body, err));
    SL_TRY(encode_list(&marked, &list_body, err));
    SL_TRY(check_may_store(lists, supplement_body.len + list_body.len, err));
    SL_TRY(store_file(lists, name_supplement(lists, id, &list->keepers[column]), &supplement_body,
                      err));
    return store_file(lists, name_file(lists->folder, id, COMMITTED_SUFFIX), &list_body, err);
}

sl_rc sl_packing_lists_remove_supplement(struct sl_packing_lists *lists, const struct sl_id *id,
                                         const struct sl_id *keeper, struct sl_err *err)
{
    return sl_filestore_remove_without_sync(lists->store, name_supplement(lists, id, keeper).path,
                                            err);
}

sl_rc sl_packing_lists_store_uncommitted(struct sl_packing_lists *lists,
                                         const uint8_t entry_hash[SL_SHA256_BYTES],
                                         const struct sl_packing_list *list, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = { 0 };
    const struct sl_id id = derive_id(lists, entry_hash, SL_SHA256_BYTES);

    SL_TRY(encode_list(list, &body, err));
    SL_TRY(check_may_store(lists, body.len, err));
    return store_file(lists, name_file(lists->folder, &id, PREPARED_SUFFIX), &body, err);
}

static sl_rc commit_in_folder(struct sl_packing_lists *lists, const char *folder,
                              const struct sl_id *id, struct sl_err *err)
{
    const struct sl_os *os = lists->os;
    const struct file prepared = name_file("", id, PREPARED_SUFFIX),
                      committed = name_file("", id, COMMITTED_SUFFIX);
    SL_AUTO_FD dir = { os, os->open(os->self, sl_filestore_dir_fd(lists->store),
                                    folder[0] != '\0' ? folder : ".",
                                    O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
    uint64_t bytes = 0;

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    if (sl_filestore_file_size(lists->store, name_file(folder, id, PREPARED_SUFFIX).path, &bytes,
                               NULL) == SL_E_MISSING)
        SL_TRY(sl_filestore_file_size(lists->store, name_file(folder, id, COMMITTED_SUFFIX).path,
                                      &bytes, err));
    else if (os->renameat(os->self, dir.fd, prepared.path, dir.fd, committed.path, true) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    if (os->fsync(os->self, dir.fd) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return SL_OK;
}

sl_rc sl_packing_lists_commit(struct sl_packing_lists *lists,
                              const uint8_t entry_hash[SL_SHA256_BYTES], struct sl_err *err)
{
    const struct sl_id id = derive_id(lists, entry_hash, SL_SHA256_BYTES);
    const sl_rc rc = commit_in_folder(lists, lists->folder, &id, err);

    /* The interrupted run may have written version 1. */
    return rc == SL_E_MISSING ? commit_in_folder(lists, "", &id, err) : rc;
}

/* The index may use the reserve, so that a roll without lists is still known. */
sl_rc sl_packing_lists_store_index(struct sl_packing_lists *lists, struct sl_buf *plain,
                                   struct sl_err *err)
{
    return store_file(lists, INDEX_FILE, plain, err);
}

sl_rc sl_packing_lists_store_entry_names(struct sl_packing_lists *lists, struct sl_buf *plain,
                                         struct sl_err *err)
{
    SL_TRY(check_may_store(lists, plain->len, err));
    return store_file(lists, name_entry_names(lists), plain, err);
}

/* ---- reading ---- */

sl_rc sl_packing_lists_load(struct sl_packing_lists *lists, const struct sl_id *id,
                            struct sl_packing_list *ret, struct sl_err *err)
{
    struct sl_view plain = { 0 };

    SL_TRY(load_file(lists, name_file(lists->folder, id, COMMITTED_SUFFIX), &lists->loaded, &plain,
                     err));
    return sl_packing_list_parse(plain, ret, err);
}

sl_rc sl_packing_lists_load_uncommitted(struct sl_packing_lists *lists, const struct sl_id *id,
                                        struct sl_packing_list *ret, struct sl_err *err)
{
    struct sl_view plain = { 0 };
    const sl_rc rc = load_file(lists, name_file(lists->folder, id, PREPARED_SUFFIX), &lists->loaded,
                               &plain, err);

    if (rc == SL_E_MISSING) /* A running offload has just committed it. */
        return sl_packing_lists_load(lists, id, ret, err);
    SL_TRY(rc);
    return sl_packing_list_parse(plain, ret, err);
}

sl_rc sl_packing_lists_load_supplement(struct sl_packing_lists *lists, const struct sl_id *id,
                                       const struct sl_id *keeper, struct sl_supplement *ret,
                                       struct sl_err *err)
{
    struct sl_view plain = { 0 };

    SL_TRY(load_file(lists, name_supplement(lists, id, keeper), &lists->supplement, &plain, err));
    return sl_packing_list_parse_supplement(plain, ret, err);
}

sl_rc sl_packing_lists_load_index(struct sl_packing_lists *lists, struct sl_buf *file,
                                  struct sl_view *ret, struct sl_err *err)
{
    return load_file(lists, INDEX_FILE, file, ret, err);
}

sl_rc sl_packing_lists_load_entry_names(struct sl_packing_lists *lists, struct sl_buf *file,
                                        struct sl_view *ret, struct sl_err *err)
{
    return load_file(lists, name_entry_names(lists), file, ret, err);
}

int64_t sl_packing_lists_offloaded_at(const struct sl_packing_lists *lists)
{
    return sl_filestore_modified_at(lists->store, name_entry_names(lists).path);
}

/* ---- plans ---- */

static struct file name_plan(const struct sl_packing_lists *lists,
                             const uint8_t session[SL_SESSION_BYTES])
{
    const struct sl_id id = derive_id(lists, session, SL_SESSION_BYTES);

    return name_file("", &id, PLAN_SUFFIX);
}

sl_rc sl_packing_lists_store_plan(struct sl_packing_lists *lists,
                                  const uint8_t session[SL_SESSION_BYTES], struct sl_view names,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(FILE_BYTES_MAX);
    struct sl_writer w = sl_writer_to(&body, err);

    sl_writer_magic(&w, PLAN_MAGIC);
    sl_writer_view(&w, names);
    SL_TRY(sl_writer_finish(&w));
    SL_TRY(check_may_store(lists, body.len, err));
    return store_file(lists, name_plan(lists, session), &body, err);
}

void sl_packing_lists_remove_plan(struct sl_packing_lists *lists,
                                  const uint8_t session[SL_SESSION_BYTES])
{
    (void)sl_filestore_remove_without_sync(lists->store, name_plan(lists, session).path, NULL);
}

struct plan_reader {
    struct sl_packing_lists *lists;
    sl_packing_plan_fn *each;
    void *ctx;
};

static sl_rc read_plan(void *ctx, const struct sl_id *id, struct sl_err *)
{
    const struct plan_reader *r = ctx;
    const struct file file = name_file("", id, PLAN_SUFFIX);
    struct sl_view plain = { 0 }, names = { 0 };

    if (load_file(r->lists, file, &r->lists->loaded, &plain, NULL) == SL_OK &&
        sl_packing_list_parse_plan(plain, &names, NULL) == SL_OK)
        r->each(r->ctx, names);
    return SL_OK;
}

sl_rc sl_packing_lists_each_plan(struct sl_packing_lists *lists, sl_packing_plan_fn *each,
                                 void *ctx, struct sl_err *err)
{
    struct plan_reader reader = { lists, each, ctx };
    struct visitor visitor = { .suffix = PLAN_SUFFIX, .each = read_plan, .ctx = &reader };

    return sl_filestore_list(lists->store, "", visit_name, &visitor, err);
}
