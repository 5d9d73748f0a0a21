/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The list of keeper kinds, and the thin wrappers that dispatch to them. Preconditions (correct
 * object size, no read past the end) are asserted here once for all kinds.
 */
#include "keeper/keeper.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/hex.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "keeper/internal.h"
#include "net/net.h"

/* The kinds of keeper that a URL selects by its scheme. The list ends with NULL. */
static const struct sl_keeper_kind *const KINDS[] = {
    &sl_keeper_keep, &sl_keeper_s3, &sl_keeper_sftp, &sl_keeper_dav, &sl_keeper_davs, NULL,
};

sl_rc sl_keeper_kind_of(const char *url, const struct sl_keeper_kind **ret, struct sl_err *err)
{
    if (url[0] == '/') {
        if (strlen(url) >= SL_PATH_MAX)
            return sl_fail(err, SL_E_USAGE,
                           _("the path of a keeper's folder is over %u bytes long"),
                           SL_PATH_MAX - 1);
        *ret = &sl_keeper_dir;
        return SL_OK;
    }
    for (size_t i = 0; KINDS[i] != NULL; i++) {
        size_t len = strlen(KINDS[i]->scheme);
        if (strncmp(url, KINDS[i]->scheme, len) != 0 || strncmp(url + len, "://", 3) != 0)
            continue;
        struct sl_net_url u = { 0 };
        SL_TRY(sl_net_url_parse(url, &u, err));
        *ret = KINDS[i];
        return SL_OK;
    }
    /* The message does not repeat the URL, which may contain a password. */
    return sl_fail(err, SL_E_USAGE,
                   sl_on_windows
                       ? _("a folder needs its full path here, such as E:\\film")
                       : _("this is not a keeper's location: a folder needs an absolute path, such "
                           "as /mnt/attic\n"
                           "  a server's address begins with davs://, sftp://, s3:// or keep://"));
}

sl_rc sl_keeper_fail_cancelled(sl_rc rc, struct sl_err *err)
{
    return sl_fail_as(err, rc, SL_TAG("cancelled-keeper-unused"),
                      _("the keeper is not confirmed: a thief may have added it"));
}

sl_rc sl_keeper_open(const struct sl_keeper_config *config, struct sl_keeper **ret,
                     struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    /* On Windows, the folder "//host/share" is a server too. */
    if (config->cancelled &&
        (sl_keeper_is_server_url(config->url) || config->url[1] == '/' || config->url[1] == '\\'))
        return sl_keeper_fail_cancelled(SL_E_RETRY, err);
    SL_TRY(sl_keeper_kind_of(config->url, &kind, err));
    SL_AUTO_FREE(keeper) *k = calloc(1, kind->handle_size);
    if (k == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot allocate %zu bytes"), kind->handle_size);
    k->kind = kind;
    k->can_verify = true;
    k->cancelled = k->read_only = config->cancelled;
    k->declared_uncached = sl_keeper_is_declared_uncached(config->labels);
    (void)sl_message_escape(sl_view_of(config->url), k->display_name, sizeof k->display_name);
    SL_TRY(kind->open(k, config, err));
    *ret = SL_TAKE(k);
    return SL_OK;
}

sl_rc sl_keeper_kind_lets_account_erase(const char *url, bool *ret, struct sl_err *err)
{
    const struct sl_keeper_kind *kind = NULL;

    SL_TRY(sl_keeper_kind_of(url, &kind, err));
    *ret = kind->account_can_erase;
    return SL_OK;
}

bool sl_keeper_is_server_url(const char *url)
{
    return url[0] != '/';
}

void sl_keeper_free(struct sl_keeper *k)
{
    if (k == NULL)
        return;
    sl_keeper_fallback_free(k->fallback);
    k->kind->free(k);
}

void sl_keeper_disconnect(struct sl_keeper *k)
{
    if (k != NULL && k->kind->disconnect != NULL)
        k->kind->disconnect(k);
}

sl_rc sl_keeper_prefix_error(const char *name, sl_rc rc, struct sl_err *err)
{
    if (err == NULL)
        return rc;
    return sl_fail_as(err, rc, SL_TAG("keeper-failed", .keeper = name, .cause = err),
                      _("keeper '%s': %s"), name, err->text);
}

sl_rc sl_keeper_add_name_to_error(const struct sl_keeper *k, sl_rc rc, struct sl_err *err)
{
    if (k->kind == &sl_keeper_dir)
        rc = sl_keeper_dir_explain_if_unplugged((const struct dir_keeper *)k, rc, err);
    return sl_note(err, rc, _("accessing keeper '%s'"), k->display_name);
}

/* Fails if two connected disks hold the same keeper's folder, because it is unknown which is the
 * right one. */
static sl_rc fail_if_keeper_has_two_copies(const struct sl_keeper *k, struct sl_err *err)
{
    if (k->duplicate_path[0] == '\0')
        return SL_OK;
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("keeper-duplicated"),
        _("'%s' and '%s' are copies of the same keeper, so nothing is written to either\n"
          "  unplug one disk, or run: safelight keeper choose NAME FOLDER"),
        k->display_name, k->duplicate_path);
}

static sl_rc refuse_unwritable_keeper(const struct sl_keeper *k, struct sl_err *err)
{
    if (k->cancelled)
        return sl_keeper_fail_cancelled(SL_E_RETRY, err);
    return k->is_received && k->read_only
               ? sl_keeper_fail_only_received_copy(k->display_name, SL_E_RETRY, err)
               : fail_if_keeper_has_two_copies(k, err);
}

sl_rc sl_keeper_create_folders_for_puts(struct sl_keeper *k, const struct sl_object *names,
                                        size_t count, struct sl_err *err)
{
    if (k->kind->prepare_puts == NULL)
        return SL_OK;
    SL_TRY(refuse_unwritable_keeper(k, err));
    return sl_keeper_add_name_to_error(k, k->kind->prepare_puts(k, names, count, err), err);
}

sl_rc sl_keeper_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                    size_t count, struct sl_err *err)
{
    assert(sl_pieces_total_bytes(pieces, count) == sl_object_bytes(name->kind));
    SL_TRY(refuse_unwritable_keeper(k, err));
    return sl_keeper_add_name_to_error(k, k->kind->put(k, name, pieces, count, err), err);
}

sl_rc sl_keeper_put_new_shard(struct sl_keeper *k, const struct sl_object *name,
                              const struct sl_view *pieces, size_t count, bool defer_sync,
                              struct sl_err *err)
{
    if (k->kind != &sl_keeper_dir)
        return sl_keeper_put(k, name, pieces, count, err);
    assert(name->kind == SL_OBJECT_SHARD && sl_pieces_total_bytes(pieces, count) == SL_SHARD_BYTES);
    SL_TRY(refuse_unwritable_keeper(k, err));
    return sl_keeper_add_name_to_error(
        k, sl_keeper_dir_put_new_shard(k, name, pieces, count, defer_sync, err), err);
}

sl_rc sl_keeper_verify(struct sl_keeper *k, const struct sl_object *name,
                       const struct sl_view *pieces, size_t count, struct sl_aligned_memory scratch,
                       enum sl_proof *ret, struct sl_err *err)
{
    enum sl_proof proof = SL_PROOF_NONE;

    assert(sl_pieces_total_bytes(pieces, count) == sl_object_bytes(name->kind));
    assert((uintptr_t)scratch.at % SL_PAGE_BYTES == 0 && scratch.bytes >= SL_PAGE_BYTES &&
           scratch.bytes % SL_PAGE_BYTES == 0);
    *ret = SL_PROOF_NONE;
    /* Verifying one copy of the folder would show nothing about the other. */
    SL_TRY(fail_if_keeper_has_two_copies(k, err));
    /* A received copy proves nothing. The caller may still read and compare it. */
    if (k->is_received)
        return SL_OK;
    sl_rc rc = k->kind->verify(k, name, pieces, count, scratch, &proof, err);
    if (rc == SL_E_MISSING && sl_keeper_fallback_has(k, name))
        return SL_OK;
    SL_TRY(sl_keeper_add_name_to_error(k, rc, err));
    *ret = proof;
    return SL_OK;
}

sl_rc sl_keeper_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                    uint8_t *to, struct sl_err *err)
{
    size_t bytes = sl_object_bytes(name->kind);

    assert(from <= bytes && count <= bytes - from);
    if (k->fallback != NULL)
        return sl_keeper_get_with_fallback(k, name, from, count, to, err);
    return sl_keeper_add_name_to_error(k, k->kind->get(k, name, from, count, to, err), err);
}

sl_rc sl_keeper_get_uncached_if_possible(struct sl_keeper *k, const struct sl_object *name,
                                         uint8_t *to, enum sl_proof *ret, struct sl_err *err)
{
    bool direct = false;

    assert((uintptr_t)to % SL_PAGE_BYTES == 0);
    if (k->is_received || k->fallback != NULL) {
        *ret = SL_PROOF_MEMORY;
        return sl_keeper_get(k, name, 0, sl_object_bytes(name->kind), to, err);
    }
    /* With two copies of the folder connected, a read from one of them verifies nothing. */
    if (k->kind->get_direct != NULL && k->duplicate_path[0] == '\0')
        SL_TRY(sl_keeper_add_name_to_error(k, k->kind->get_direct(k, name, to, &direct, err), err));
    else
        SL_TRY(sl_keeper_get(k, name, 0, sl_object_bytes(name->kind), to, err));
    *ret = direct ? SL_PROOF_DISK : sl_keeper_is_remote(k) ? SL_PROOF_REMOTE : SL_PROOF_MEMORY;
    return SL_OK;
}

sl_rc sl_keeper_has_object(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                           struct sl_err *err)
{
    struct sl_err cause = { 0 };
    uint8_t unused = 0;

    *ret = sl_keeper_fallback_has(k, name);
    if (*ret)
        return SL_OK;
    if (k->kind->has_object != NULL)
        return sl_keeper_add_name_to_error(k, k->kind->has_object(k, name, ret, err), err);
    sl_rc rc = sl_keeper_get(k, name, 0, 0, &unused, &cause);
    *ret = rc == SL_OK && !sl_keeper_is_misplaced(k, name);
    return rc == SL_OK || rc == SL_E_MISSING || rc == SL_E_BROKEN ? SL_OK
                                                                  : sl_fail_from(err, rc, &cause);
}

sl_rc sl_keeper_enable_entry_token(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err)
{
    return k->kind->enable_entry_token != NULL
               ? sl_keeper_add_name_to_error(k, k->kind->enable_entry_token(k, ret, err), err)
               : sl_fail(err, SL_E_MISSING,
                         _("this kind of keeper cannot allow adding journal entries without also "
                           "allowing footage to be written"));
}

sl_rc sl_keeper_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                     void *ctx, uint64_t *foreign_count, struct sl_err *err)
{
    uint64_t ignored = 0;

    if (foreign_count == NULL)
        foreign_count = &ignored;
    return k->fallback != NULL
               ? sl_keeper_list_including_fallback(k, kind, each, ctx, foreign_count, err)
               : k->kind->list(k, kind, each, ctx, foreign_count, err);
}

sl_rc sl_keeper_get_free_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err)
{
    if (k->kind->get_free_space != NULL)
        return sl_keeper_add_name_to_error(k, k->kind->get_free_space(k, free_bytes, err), err);
    *free_bytes = UINT64_MAX;
    return SL_OK;
}

/* Joins everything that identifies a server with '+': its host name, IP address, key and pinned
 * key. */
static void format_server_identity(const struct sl_keeper *k, char ret[SL_OS_DISK_TEXT])
{
    bool add_address = k->address[0] != '\0' && strcmp(k->address, k->host) != 0;

    (void)snprintf(ret, SL_OS_DISK_TEXT, "net:%.59s%s%s%s%.20s%s%.20s", k->host,
                   add_address ? "+net:" : "", add_address ? k->address : "",
                   k->key[0] != '\0' ? "+" : "", k->key, k->pin[0] != '\0' ? "+" : "", k->pin);
}

void sl_keeper_random_temp_name(char ret[SL_KEEPER_TEMP_TEXT])
{
    char text[SL_ID_TEXT];
    struct sl_id id;

    sl_id_generate(&id);
    sl_id_text(&id, text);
    (void)snprintf(ret, SL_KEEPER_TEMP_TEXT, "t/%s", text);
}

bool sl_keeper_parse_object_name(enum sl_object_kind kind, uint8_t prefix, const char *name,
                                 struct sl_object *ret)
{
    struct sl_view hex = sl_view_of(name);

    ret->kind = kind;
    return sl_hex_decode(hex, ret->name, sizeof ret->name) && ret->name[0] == prefix;
}

void sl_keeper_get_location(struct sl_keeper *k, struct sl_keeper_location *ret)
{
    *ret = (struct sl_keeper_location){ 0 };
    if (k->kind == &sl_keeper_dir) {
        sl_keeper_dir_get_location(k, ret);
        return;
    }
    if (!k->has_responded && k->kind->ping != NULL)
        k->kind->ping(k);
    /* A server that has not responded could be any machine, including this one. */
    ret->no_response = !k->has_responded;
    ret->is_remote = k->is_remote && k->has_responded;
    ret->declared_uncached = k->declared_uncached;
    if (ret->is_remote) /* A server on this machine gets no name, because its disk is unknown. */
        format_server_identity(k, ret->disk);
}

sl_rc sl_keeper_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                                 struct sl_err *err)
{
    struct sl_keeper_permissions p = { 0 };

    SL_TRY(refuse_unwritable_keeper(k, err));
    SL_TRY(sl_keeper_add_name_to_error(k, k->kind->test_permissions(k, &p, err), err));
    *ret = p;
    return SL_OK;
}

/* Generates data that no disk can compress. The data is the same each time, so that an append-only
 * keeper stores it only once. */
static void fill_with_noise(uint64_t *to, size_t count)
{
    uint64_t x = UINT64_C(0x9e3779b97f4a7c15);

    for (size_t i = 0; i < count; i++) {
        x ^= x << 13;
        x ^= x >> 7;
        x ^= x << 17;
        to[i] = x;
    }
}

static sl_rc run_test_upload(struct sl_keeper *k, uint64_t *noise, uint8_t *read_buffer,
                             struct sl_keeper_speed *ret, struct sl_err *err)
{
    struct sl_view bytes = { (const uint8_t *)noise, SL_SHARD_BYTES };

    fill_with_noise(noise, SL_SHARD_BYTES / sizeof *noise);
    SL_TRY(refuse_unwritable_keeper(k, err));
    SL_TRY(sl_keeper_add_name_to_error(k, k->kind->measure_speed(k, bytes, read_buffer, ret, err),
                                       err));
    if (ret->read_ns > 0 && memcmp(read_buffer, bytes.at, bytes.len) != 0)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-differs"),
                          _("the keeper returned data that differs from what was sent"));
    return SL_OK;
}

sl_rc sl_keeper_measure_speed(struct sl_keeper *k, struct sl_keeper_speed *ret, struct sl_err *err)
{
    uint64_t *noise = sl_aligned_alloc(SL_SHARD_BYTES);
    uint8_t *read_buffer = sl_aligned_alloc(SL_SHARD_BYTES);
    struct sl_keeper_speed speed = { 0 };
    sl_rc rc = SL_OK;

    if (noise == NULL || read_buffer == NULL)
        rc = sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"), _("out of memory for %u bytes"),
                        SL_SHARD_BYTES);
    else
        rc = run_test_upload(k, noise, read_buffer, &speed, err);
    free(noise);
    free(read_buffer);
    if (rc == SL_OK)
        *ret = speed;
    return rc;
}

sl_rc sl_keeper_check_accepts_shard(struct sl_keeper *k, struct sl_err *err)
{
    struct sl_keeper_speed speed = { 0 };

    SL_TRY(sl_keeper_measure_speed(k, &speed, err));
    if (speed.write_ns == 0 && speed.refusal.text[0] != '\0')
        return sl_fail_from(err, SL_E_REFUSED, &speed.refusal);
    if (speed.write_ns == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("the keeper does not accept files of %u MiB, the size in which all "
                         "footage is stored\n"
                         "  check that it has free space and that this account may write there"),
                       SL_SHARD_BYTES >> 20);
    return SL_OK;
}

sl_rc sl_keeper_get_status_note(struct sl_keeper *k, struct sl_keeper_note *ret, struct sl_err *err)
{
    *ret = (struct sl_keeper_note){ 0 };
    return k->kind->get_status_note != NULL
               ? sl_keeper_add_name_to_error(k, k->kind->get_status_note(k, ret, err), err)
               : SL_OK;
}

bool sl_keeper_is_remote(const struct sl_keeper *k)
{
    return k->is_remote;
}

bool sl_keeper_can_verify(const struct sl_keeper *k)
{
    return k->can_verify;
}
