/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads what a home remembers about lockers that were created after setup.
 */
#include "home/later_lockers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/locker_keys.h"
#include "home/secret_files.h"

#define MAGIC     "SLLKNOW\n"
#define TAG_BYTES 32u /* The authentication tag has this many hex digits. */

enum { FLAG_CREATED_HERE = 1, FLAG_READY = 2, FLAG_REQUESTED = 4 };

/* ---- encoding, decoding and authenticating the record of a later locker ---- */

sl_rc sl_later_locker_encode_record(const struct sl_later_locker *l, struct sl_view encrypted_key,
                                    struct sl_buf *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) announced = sl_buf_upto(SL_LOCKER_NAME_BYTES_MAX);
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(sl_locker_name_write(&l->announced, &announced, err));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u8(&writer, (l->created_here ? FLAG_CREATED_HERE : 0) | (l->ready ? FLAG_READY : 0) |
                              (l->requested ? FLAG_REQUESTED : 0));
    sl_writer_bytes(&writer, l->chain_root.bytes, sizeof l->chain_root.bytes);
    sl_writer_u32(&writer, l->depth);
    sl_writer_u64(&writer, (uint64_t)l->claimed_time);
    sl_writer_with_length(&writer, sl_view_of(l->local_name));
    sl_writer_with_length(&writer, sl_view_of(l->root_name));
    sl_writer_with_length(&writer, sl_buf_view(&announced));
    sl_writer_with_length(&writer, encrypted_key);
    return sl_writer_finish(&writer);
}

sl_rc sl_later_locker_parse_record(struct sl_view in, struct sl_later_locker *ret,
                                   struct sl_view *encrypted_key, struct sl_err *err)
{
    const char *what = _("the key folder's record of a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_later_locker l = { .is_later = true };

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    const uint8_t flags = sl_cur_u8(&c);
    l.created_here = (flags & FLAG_CREATED_HERE) != 0;
    l.ready = (flags & FLAG_READY) != 0;
    l.requested = (flags & FLAG_REQUESTED) != 0;
    sl_cur_copy(&c, l.chain_root.bytes, sizeof l.chain_root.bytes);
    l.depth = sl_cur_u32(&c);
    l.claimed_time = (int64_t)sl_cur_u64(&c);
    SL_TRY(sl_field_read_text(&c, sl_cur_u16(&c), 1, SL_ALIAS_MAX, l.local_name, what, err));
    SL_TRY(sl_field_read_text(&c, sl_cur_u16(&c), 1, SL_ALIAS_MAX, l.root_name, what, err));
    const struct sl_view announced = sl_cur_take(&c, sl_cur_u16(&c));
    const struct sl_view key = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err));
    if (flags > (FLAG_CREATED_HERE | FLAG_READY | FLAG_REQUESTED))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("newer-version"),
                          _("%s is from a newer version of Safelight"), what);
    SL_TRY(sl_locker_name_read(announced, &l.announced, err));
    *ret = l;
    *encrypted_key = key;
    return SL_OK;
}

/* Anybody can encrypt a file to the home's owner. The tag needs the owner's private key, so a file
 * that was planted on the disk cannot redirect footage. */
static sl_rc compute_authentication_tag(const struct sl_vault *v, struct sl_view bytes,
                                        char ret[SL_SECRET_FILE_NAME_MAX + 1], struct sl_err *err)
{
    const struct sl_view pieces[] = { { v->production, sizeof v->production }, bytes };
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of_pieces(pieces, sizeof pieces / sizeof *pieces, hash);
    return sl_secret_file_derive_name(v, "", "safelight/1 later locker", hash, ret, err);
}

/* Decrypts, authenticates and parses one locker's file. *encrypted_key points into *file, which the
 * caller frees. */
static sl_rc load_locker_file(struct sl_home *h, const struct sl_vault *v, const char *name,
                              struct sl_secret **file, struct sl_later_locker *ret,
                              struct sl_view *encrypted_key, struct sl_err *err)
{
    char tag[SL_SECRET_FILE_NAME_MAX + 1];

    SL_TRY(sl_secret_file_load(h, v, SL_SECRET_DIR_LOCKERS, name, file, err));
    const struct sl_view content = sl_secret_expose(*file);
    const struct sl_view bytes = { content.at,
                                   content.len > TAG_BYTES ? content.len - TAG_BYTES : 0 };
    SL_TRY(compute_authentication_tag(v, bytes, tag, err));
    if (bytes.len == 0 ||
        !sl_constant_time_equal(content.at + bytes.len, (const uint8_t *)tag, TAG_BYTES))
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                          _("a file in the key folder's subfolder 'lockers' is damaged, or was not "
                            "written by this key folder"));
    return sl_later_locker_parse_record(bytes, ret, encrypted_key, err);
}

/* ---- finding and adding later lockers in the vault in memory ---- */

const struct sl_later_locker *sl_later_locker_find_saved(const struct sl_vault *v,
                                                         const struct sl_id *id)
{
    for (size_t i = 0; i < v->remembered_count; i++)
        if (sl_id_equal(&v->remembered_lockers[i].announced.id, id))
            return &v->remembered_lockers[i];
    return NULL;
}

static sl_rc put_in_remembered_lockers(struct sl_vault *v, const struct sl_later_locker *l,
                                       struct sl_err *err)
{
    const struct sl_later_locker *existing = sl_later_locker_find_saved(v, &l->announced.id);
    void *at = v->remembered_lockers;

    if (existing != NULL) {
        v->remembered_lockers[existing - v->remembered_lockers] = *l;
        return SL_OK;
    }
    SL_TRY(sl_array_grow(&at, v->remembered_count, &v->remembered_capacity, sizeof *l, err));
    v->remembered_lockers = at;
    v->remembered_lockers[v->remembered_count++] = *l;
    return SL_OK;
}

const struct sl_id *sl_later_locker_original_locker_id(const struct sl_vault *v, int locker)
{
    return v->later[locker].is_later ? &v->later[locker].chain_root : &v->lockers[locker].id;
}

bool sl_later_locker_replaces(const struct sl_vault *v, int locker, int old)
{
    return locker >= 0 && old >= 0 && v->later[locker].depth > v->later[old].depth &&
           sl_id_equal(sl_later_locker_original_locker_id(v, locker),
                       sl_later_locker_original_locker_id(v, old));
}

void sl_later_locker_name_with_id(const struct sl_locker_name *n, size_t digits,
                                  char ret[SL_ALIAS_MAX + 1])
{
    char id[SL_ID_TEXT];
    size_t len = strlen(n->name);

    sl_id_text(&n->id, id);
    /* Two truncated names may be equal, so a truncated name is followed by the whole id. */
    if (len + 1 + digits > SL_ALIAS_MAX) {
        digits = strlen(id);
        len = SL_ALIAS_MAX - 1 - digits;
        while (((uint8_t)n->name[len] & 0xc0) == 0x80)
            len--;
    }
    (void)snprintf(ret, SL_ALIAS_MAX + 1, "%.*s~%.*s", (int)len, n->name, (int)digits, id);
}

bool sl_later_locker_has_slot_for_grant(const struct sl_vault *v)
{
    size_t for_grants = SL_LOCKERS_MAX;

    for (size_t i = 0; i < v->locker_count; i++)
        for_grants -=
            !v->later[i].is_later || v->later[i].created_here || v->later[i].requested ? 1 : 0;
    return v->locker_count + (for_grants + 3) / 4 < SL_LOCKERS_MAX;
}

sl_rc sl_later_locker_add_to_vault(struct sl_vault *v, const struct sl_later_locker *l,
                                   struct sl_view encrypted_key, int *ret, struct sl_err *err)
{
    const size_t at = v->locker_count;

    if (at == SL_LOCKERS_MAX) {
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("limit-reached", .code = "locker-limit"),
                          _("a key folder cannot use more than %u lockers\n"
                            "  for more, create another production: safelight init"),
                          SL_LOCKERS_MAX);
    }
    v->encrypted_keys[at] = sl_buf_upto(SL_EMBEDDED_BYTES_MAX);
    SL_TRY(sl_buf_put(&v->encrypted_keys[at], encrypted_key, err));
    v->later[at] = *l;
    /* Two commands that ran at the same time may have given one name to different lockers. */
    if (sl_vault_find_locker(v, l->local_name) >= 0)
        sl_later_locker_name_with_id(&l->announced, SL_ID_TEXT - 1, v->later[at].local_name);
    v->lockers[at] =
        (struct sl_locker_info){ .id = l->announced.id, .recipient = l->announced.recipient };
    memcpy(v->lockers[at].alias, v->later[at].local_name, sizeof v->lockers[at].alias);
    *ret = (int)v->locker_count++;
    return SL_OK;
}

/* ---- saving and loading the key folder's records of later lockers ---- */

sl_rc sl_later_locker_save(struct sl_home *h, struct sl_vault *v, int locker, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_SECRET_FILE_BYTES_MAX);
    const struct sl_later_locker *l = &v->later[locker];
    char name[SL_ID_TEXT], tag[SL_SECRET_FILE_NAME_MAX + 1];

    SL_TRY(sl_later_locker_encode_record(l, sl_buf_view(&v->encrypted_keys[locker]), &bytes, err));
    SL_TRY(compute_authentication_tag(v, sl_buf_view(&bytes), tag, err));
    SL_TRY(sl_buf_put(&bytes, sl_view_of(tag), err));
    sl_id_text(&l->announced.id, name);
    SL_TRY(sl_secret_file_store(h, v, SL_SECRET_DIR_LOCKERS, name, sl_buf_view(&bytes), err));
    return put_in_remembered_lockers(v, l, err);
}

sl_rc sl_later_locker_load(struct sl_home *h, struct sl_vault *v, const struct sl_id *id, int *ret,
                           struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct sl_later_locker l;
    struct sl_view encrypted_key;
    char name[SL_ID_TEXT];

    sl_id_text(id, name);
    SL_TRY(load_locker_file(h, v, name, &file, &l, &encrypted_key, err));
    return sl_later_locker_add_to_vault(v, &l, encrypted_key, ret, err);
}

struct locker_scan {
    struct sl_home *home;
    struct sl_vault *vault;
    struct sl_err last_error;
};

static sl_rc remember_saved_locker(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    struct locker_scan *scan = ctx;
    struct sl_later_locker l;
    struct sl_view encrypted_key;

    if (load_locker_file(scan->home, scan->vault, name, &file, &l, &encrypted_key,
                         &scan->last_error) != SL_OK)
        return SL_OK;
    return put_in_remembered_lockers(scan->vault, &l, err);
}

static int locker_load_priority(const struct sl_later_locker *l)
{
    return l->created_here ? 0 : l->requested ? 1 : 2;
}

static int compare_own_lockers_first_then_time(const void *a, const void *b)
{
    const struct sl_later_locker *x = a, *y = b;

    if (locker_load_priority(x) != locker_load_priority(y))
        return locker_load_priority(x) - locker_load_priority(y);
    if (x->claimed_time != y->claimed_time)
        return x->claimed_time < y->claimed_time ? -1 : 1;
    if (x->depth != y->depth)
        return x->depth < y->depth ? -1 : 1;
    return memcmp(&x->announced.id, &y->announced.id, sizeof x->announced.id);
}

sl_rc sl_later_locker_load_all(struct sl_home *h, struct sl_vault *v, struct sl_err *err)
{
    struct locker_scan scan = { .home = h, .vault = v };

    if (v->person == NULL)
        return SL_OK;
    SL_TRY(sl_secret_files_list(h, v, SL_SECRET_DIR_LOCKERS, remember_saved_locker, &scan, err));
    if (v->remembered_count > 0)
        qsort(v->remembered_lockers, v->remembered_count, sizeof *v->remembered_lockers,
              compare_own_lockers_first_then_time);
    for (size_t i = 0; i < v->remembered_count; i++) {
        const struct sl_later_locker *l = &v->remembered_lockers[i];
        int index = -1;
        if (l->created_here || l->requested ||
            (sl_later_locker_has_slot_for_grant(v) &&
             sl_locker_keys_has_key(h, v, &l->announced.id, 0)))
            (void)sl_later_locker_load(h, v, &l->announced.id, &index, &scan.last_error);
    }
    return scan.last_error.rc == SL_OK ? SL_OK
                                       : sl_fail_from(err, scan.last_error.rc, &scan.last_error);
}
