/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, encrypts, stores and reads packing lists (docs/format/packing-list.md).
 */
#include "home/packing_list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/aead.h"
#include "durable/store.h"
#include "format/field_writer.h"

#define FOLDER           "packing"
#define PREPARED_SUFFIX  ".new"
#define COMMITTED_SUFFIX ".list"
#define MAGIC            "SLPLIST\n"
#define SALT_BYTES       32u
#define FILE_BYTES_MAX   (128u << 10)
#define FLAG_LAST        1u
#define FLAG_PROXY       2u
#define FLAG_MANIFEST    4u
/* Lists leave this much space for an offload's state, without which no card becomes safe. */
#define RESERVED_BYTES   (8u << 20)

_Static_assert(sizeof(struct sl_listed_shard) == SL_NAME_BYTES + SL_PACKING_LIST_CHECKSUM_BYTES,
               "the struct is the stored layout");

struct sl_packing_lists {
    const struct sl_os *os;
    struct sl_filestore *store;
    struct sl_state_key key; /* the state key, which the vault owns and frees */
    struct sl_buf loaded;
};

/* ---- encoding and parsing a packing list ---- */

/* Every list has space for a full part, so that its size does not reveal the size of a card. */
static sl_rc encode_list(const struct sl_packing_list *list, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer w = sl_writer_to(out, err);
    const size_t used = (size_t)list->pack_count * list->keeper_count;

    sl_writer_magic(&w, MAGIC);
    sl_writer_bytes(&w, list->roll.bytes, SL_ID_BYTES);
    sl_writer_bytes(&w, list->number, SL_ROLL_NUMBER_TEXT - 1);
    sl_writer_u64(&w, list->run);
    sl_writer_u64(&w, list->part);
    sl_writer_u8(&w, (uint8_t)((list->is_last ? FLAG_LAST : 0) | (list->is_proxy ? FLAG_PROXY : 0) |
                               (list->manifest_in_pack ? FLAG_MANIFEST : 0)));
    sl_writer_u8(&w, list->keeper_count);
    sl_writer_u8(&w, list->pack_count);
    sl_writer_bytes(&w, list->keepers, list->keeper_count * sizeof *list->keepers);
    sl_writer_bytes(&w, list->shards, used * sizeof *list->shards);
    for (size_t i = used; i < (size_t)SL_PACKING_LIST_PACKS_MAX * list->keeper_count; i++)
        sl_writer_zeros(&w, sizeof *list->shards);
    return sl_writer_finish(&w);
}

static sl_rc fail_damaged(struct sl_err *err)
{
    return sl_fail(err, SL_E_BROKEN, _("a packing list in the key folder is damaged"));
}

sl_rc sl_packing_list_parse(struct sl_view plain, struct sl_packing_list *ret, struct sl_err *err)
{
    struct sl_cur c = sl_cur_over(plain);
    struct sl_packing_list list = { 0 };
    char number[SL_ROLL_NUMBER_TEXT] = "";

    SL_TRY(sl_field_read_magic(&c, MAGIC, _("packing list"), err));
    sl_cur_copy(&c, list.roll.bytes, SL_ID_BYTES);
    sl_cur_copy(&c, (uint8_t *)number, sizeof number - 1);
    list.run = sl_cur_u64(&c);
    list.part = sl_cur_u64(&c);
    const uint8_t flags = sl_cur_u8(&c);
    list.is_last = (flags & FLAG_LAST) != 0;
    list.is_proxy = (flags & FLAG_PROXY) != 0;
    list.manifest_in_pack = (flags & FLAG_MANIFEST) != 0;
    list.keeper_count = sl_cur_u8(&c);
    list.pack_count = sl_cur_u8(&c);
    if (flags > (FLAG_LAST | FLAG_PROXY | FLAG_MANIFEST) || list.keeper_count == 0 ||
        list.keeper_count > SL_KEEPERS_MAX || list.pack_count > SL_PACKING_LIST_PACKS_MAX ||
        !sl_session_parse_roll_number(number, list.number))
        return fail_damaged(err);
    for (size_t i = 0; i < list.keeper_count; i++)
        sl_cur_copy(&c, list.keepers[i].bytes, SL_ID_BYTES);
    const struct sl_view shards =
        sl_cur_take(&c, sizeof *list.shards * list.keeper_count * SL_PACKING_LIST_PACKS_MAX);
    if (!sl_cur_done(&c))
        return fail_damaged(err);
    list.shards = (const struct sl_listed_shard *)shards.at;
    *ret = list;
    return SL_OK;
}

/* ---- deriving a packing list's file name and encryption key ---- */

static struct sl_id derive_list_id(const struct sl_packing_lists *lists,
                                   const uint8_t entry_hash[SL_SHA256_BYTES])
{
    struct sl_id id;

    sl_hkdf_sha256(sl_secret_expose(lists->key.bytes),
                   (struct sl_view){ entry_hash, SL_SHA256_BYTES },
                   sl_view_of("safelight/1 packing list name"), id.bytes, sizeof id.bytes);
    return id;
}

struct file_names {
    char committed[SL_ID_TEXT + sizeof COMMITTED_SUFFIX];
    char prepared[SL_ID_TEXT + sizeof PREPARED_SUFFIX];
};

static struct file_names make_file_names(const struct sl_id *id)
{
    struct file_names names;
    char hex[SL_ID_TEXT];

    sl_id_text(id, hex);
    (void)snprintf(names.committed, sizeof names.committed, "%s" COMMITTED_SUFFIX, hex);
    (void)snprintf(names.prepared, sizeof names.prepared, "%s" PREPARED_SUFFIX, hex);
    return names;
}

/* A zero nonce is safe, because each key encrypts only one message. */
static const uint8_t NONCE[SL_AEAD_NONCE_BYTES];

static sl_rc create_file_cipher(const struct sl_packing_lists *lists,
                                const uint8_t salt[SALT_BYTES], const struct sl_id *id,
                                struct sl_aead **ret, struct sl_err *err)
{
    uint8_t key[SL_AEAD_KEY_BYTES], both[SALT_BYTES + SL_ID_BYTES];

    SL_TRY(sl_aead_new(ret, err));
    memcpy(both, salt, SALT_BYTES);
    memcpy(both + SALT_BYTES, id->bytes, SL_ID_BYTES);
    sl_hkdf_sha256(sl_secret_expose(lists->key.bytes), (struct sl_view){ both, sizeof both },
                   sl_view_of("safelight/1 packing list"), key, sizeof key);
    sl_aead_set_key(*ret, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}

/* ---- storing, committing and loading packing lists in the key folder ---- */

sl_rc sl_packing_lists_open(struct sl_home *h, const struct sl_vault *v, bool create,
                            struct sl_packing_lists **ret, struct sl_err *err)
{
    SL_AUTO_FREE(packing_lists) *lists = calloc(1, sizeof *lists);
    SL_AUTO_FD dir = { sl_home_os(h), -1 };

    SL_TRY(sl_check_alloc(lists, err));
    lists->os = sl_home_os(h);
    lists->key = v->state_key;
    lists->loaded = sl_buf_upto(FILE_BYTES_MAX);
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
    free(lists);
}

sl_rc sl_packing_lists_store_uncommitted(struct sl_packing_lists *lists,
                                         const uint8_t entry_hash[SL_SHA256_BYTES],
                                         const struct sl_packing_list *list, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(FILE_BYTES_MAX);
    SL_AUTO_FREE(aead) *aead = NULL;
    const struct sl_id id = derive_list_id(lists, entry_hash);
    const struct file_names names = make_file_names(&id);
    uint8_t salt[SALT_BYTES], tag[SL_AEAD_TAG_BYTES];
    struct sl_os_space space = { 0 };

    if (lists->os->space(lists->os->self, sl_filestore_dir_fd(lists->store), &space) == 0 &&
        space.free_bytes < RESERVED_BYTES)
        return sl_fail(err, SL_E_SYSTEM, _("the key folder's disk is almost full"));
    SL_TRY(encode_list(list, &body, err));
    sl_random_bytes(salt, sizeof salt);
    SL_TRY(create_file_cipher(lists, salt, &id, &aead, err));
    sl_aead_seal(aead, NONCE, (struct sl_view){ 0 }, body.at, body.len, body.at, tag);
    const struct sl_view pieces[] = { { salt, sizeof salt },
                                      sl_buf_view(&body),
                                      { tag, sizeof tag } };
    return sl_filestore_replace(lists->store, names.prepared, pieces, 3, err);
}

sl_rc sl_packing_lists_commit(struct sl_packing_lists *lists,
                              const uint8_t entry_hash[SL_SHA256_BYTES], struct sl_err *err)
{
    const struct sl_os *os = lists->os;
    const struct sl_id id = derive_list_id(lists, entry_hash);
    const struct file_names names = make_file_names(&id);
    const int dir = sl_filestore_dir_fd(lists->store);
    uint64_t bytes = 0;

    if (sl_filestore_file_size(lists->store, names.prepared, &bytes, NULL) == SL_E_MISSING)
        SL_TRY(sl_filestore_file_size(lists->store, names.committed, &bytes, err));
    else if (os->renameat(os->self, dir, names.prepared, dir, names.committed, true) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    if (os->fsync(os->self, dir) != 0)
        return sl_fail_errno(err, _("cannot write to the key folder"));
    return SL_OK;
}

struct visitor {
    sl_packing_list_fn *each;
    void *ctx;
};

static sl_rc visit_if_committed_packing_list(void *ctx, const struct sl_os_entry *entry,
                                             struct sl_err *err)
{
    const struct visitor *visitor = ctx;
    const struct sl_view stem = { (const uint8_t *)entry->name, strcspn(entry->name, ".") };
    struct sl_id id;

    if (strcmp(entry->name + stem.len, COMMITTED_SUFFIX) != 0 ||
        sl_id_parse(stem, &id, NULL) != SL_OK)
        return SL_OK;
    return visitor->each(visitor->ctx, &id, err);
}

sl_rc sl_packing_lists_each_committed_id(struct sl_packing_lists *lists, sl_packing_list_fn *each,
                                         void *ctx, struct sl_err *err)
{
    return sl_filestore_list(lists->store, "", visit_if_committed_packing_list,
                             &(struct visitor){ each, ctx }, err);
}

sl_rc sl_packing_lists_load(struct sl_packing_lists *lists, const struct sl_id *id,
                            struct sl_packing_list *ret, struct sl_err *err)
{
    SL_AUTO_FREE(aead) *aead = NULL;
    struct sl_buf *file = &lists->loaded;
    const struct file_names names = make_file_names(id);

    file->len = 0;
    SL_TRY(sl_filestore_read(lists->store, names.committed, file, err));
    if (file->len <= SALT_BYTES + SL_AEAD_TAG_BYTES)
        return fail_damaged(err);
    uint8_t *body = file->at + SALT_BYTES;
    const size_t len = file->len - SALT_BYTES - SL_AEAD_TAG_BYTES;
    SL_TRY(create_file_cipher(lists, file->at, id, &aead, err));
    if (!sl_aead_open(aead, NONCE, (struct sl_view){ 0 }, body, len, body + len, body))
        return fail_damaged(err);
    return sl_packing_list_parse((struct sl_view){ body, len }, ret, err);
}
