/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores encrypted notes about requests and texts in the folder "asked", looked up by the item's
 * hash.
 */
#include "home/request_notes.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/io_error.h"
#include "base/message.h"
#include "home/secret_files.h"

#define NAME_PREFIX  "n-"
#define HASH_TEXT    SL_HEX_LEN(SL_SHA256_BYTES)
/* A note begins with its kind, and the hash of the request or text that it is about. */
#define HEADER_BYTES (1 + SL_SHA256_BYTES)
#define NAME_SIZE    (SL_SECRET_FILE_NAME_MAX + 1)

_Static_assert(HEADER_BYTES + SL_REQUEST_NOTE_BYTES_MAX <= SL_SECRET_FILE_BYTES_MAX,
               "a note fits a secret file");

static const struct {
    uint8_t kind;
    /* In the older format, a note's name is `legacy_prefix` followed by the hash. */
    const char *info, *legacy_prefix;
} KINDS[] = { [SL_REQUEST_NOTE_ANSWER] = { 's', "safelight/1 noted said", "s-" },
              [SL_REQUEST_NOTE_SILENCE] = { 'w', "safelight/1 noted silence", "w-" } };

static sl_rc derive_note_name(const struct sl_vault *v, enum sl_request_note_kind kind,
                              const uint8_t hash[SL_SHA256_BYTES], char ret[NAME_SIZE],
                              struct sl_err *err)
{
    return sl_secret_file_derive_name(v, NAME_PREFIX, KINDS[kind].info, hash, ret, err);
}

static void format_legacy_note_name(enum sl_request_note_kind kind,
                                    const uint8_t hash[SL_SHA256_BYTES], char ret[NAME_SIZE])
{
    char hex[HASH_TEXT + 1] = "";

    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, hex);
    (void)snprintf(ret, NAME_SIZE, "%s%s", KINDS[kind].legacy_prefix, hex);
}

sl_rc sl_request_note_store(struct sl_home *h, const struct sl_vault *v,
                            enum sl_request_note_kind kind, const uint8_t hash[SL_SHA256_BYTES],
                            struct sl_view plain, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(HEADER_BYTES + SL_REQUEST_NOTE_BYTES_MAX);
    char name[NAME_SIZE];

    SL_TRY(derive_note_name(v, kind, hash, name, err));
    SL_TRY(sl_buf_put(&content, (struct sl_view){ &KINDS[kind].kind, 1 }, err));
    SL_TRY(sl_buf_put(&content, (struct sl_view){ hash, SL_SHA256_BYTES }, err));
    SL_TRY(sl_buf_put(&content, plain, err));
    return sl_secret_file_store(h, v, SL_SECRET_DIR_REQUESTS, name, sl_buf_view(&content), err);
}

/* Decrypts a note into *buffer. *hash, which identifies the request or text, and the content *plain
 * both point into that buffer. */
static sl_rc decrypt_request_note_file(struct sl_home *h, const struct sl_vault *v,
                                       const char *name, enum sl_request_note_kind kind,
                                       struct sl_secret **buffer, struct sl_view *hash,
                                       struct sl_view *plain, struct sl_err *err)
{
    SL_TRY(sl_secret_file_load(h, v, SL_SECRET_DIR_REQUESTS, name, buffer, err));
    struct sl_view content = sl_secret_expose(*buffer);
    if (content.len < HEADER_BYTES || content.at[0] != KINDS[kind].kind)
        return sl_fail(err, SL_E_BROKEN,
                       _("this key folder's record of a request to the trustees is damaged"));
    *hash = (struct sl_view){ content.at + 1, SL_SHA256_BYTES };
    *plain = (struct sl_view){ content.at + HEADER_BYTES, content.len - HEADER_BYTES };
    return SL_OK;
}

sl_rc sl_request_note_load(struct sl_home *h, const struct sl_vault *v,
                           enum sl_request_note_kind kind, const uint8_t hash[SL_SHA256_BYTES],
                           struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_view item_hash = { 0 }, plain = { 0 };
    char name[NAME_SIZE];

    if (v->person == NULL)
        return sl_fail(
            err, SL_E_MISSING,
            _("the key folder does not contain the saved information that this command needs"));
    SL_TRY(derive_note_name(v, kind, hash, name, err));
    sl_rc rc = decrypt_request_note_file(h, v, name, kind, &buffer, &item_hash, &plain, err);
    if (rc == SL_OK)
        return sl_secret_copy(plain, ret, err);
    if (rc != SL_E_MISSING)
        return rc;
    format_legacy_note_name(kind, hash, name);
    return sl_secret_file_load(h, v, SL_SECRET_DIR_REQUESTS, name, ret, err);
}

/* ---- listing the stored notes about requests ---- */

struct note_scan {
    struct sl_home *home;
    const struct sl_vault *vault;
    enum sl_request_note_kind kind;
    sl_request_note_fn *callback;
    void *ctx;
};

/* Extracts the hash from a file name of the older format. Returns false for any other name. */
static bool parse_legacy_note_name(const char *name, enum sl_request_note_kind kind,
                                   uint8_t hash[SL_SHA256_BYTES])
{
    size_t prefix_len = strlen(KINDS[kind].legacy_prefix);

    return strncmp(name, KINDS[kind].legacy_prefix, prefix_len) == 0 &&
           strlen(name) == prefix_len + HASH_TEXT &&
           sl_hex_decode(sl_view_of(name + prefix_len), hash, SL_SHA256_BYTES);
}

static sl_rc load_listed_request_note(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL;
    const struct note_scan *scan = ctx;
    struct sl_view hash = { 0 }, plain = { 0 };
    uint8_t legacy_hash[SL_SHA256_BYTES];
    sl_rc rc = SL_E_MISSING;

    if (strncmp(name, NAME_PREFIX, strlen(NAME_PREFIX)) == 0) {
        rc = decrypt_request_note_file(scan->home, scan->vault, name, scan->kind, &buffer, &hash,
                                       &plain, err);
    } else if (parse_legacy_note_name(name, scan->kind, legacy_hash)) {
        hash = (struct sl_view){ legacy_hash, sizeof legacy_hash };
        rc = sl_secret_file_load(scan->home, scan->vault, SL_SECRET_DIR_REQUESTS, name, &buffer,
                                 err);
        if (rc == SL_OK)
            plain = sl_secret_expose(buffer);
    }
    if (rc == SL_OK)
        scan->callback(scan->ctx, hash.at, plain);
    return rc == SL_E_SYSTEM ? rc : SL_OK;
}

sl_rc sl_request_notes_list(struct sl_home *h, const struct sl_vault *v,
                            enum sl_request_note_kind kind, sl_request_note_fn *callback, void *ctx,
                            struct sl_err *err)
{
    struct note_scan scan = {
        .home = h, .vault = v, .kind = kind, .callback = callback, .ctx = ctx
    };

    return sl_secret_files_list(h, v, SL_SECRET_DIR_REQUESTS, load_listed_request_note, &scan, err);
}

/* ---- moving request notes from their older file names to derived names ---- */

/* A note that already exists under the new name is kept. That happens if a run was killed between
 * writing the new file and deleting the old one. */
static sl_rc migrate_legacy_note(void *ctx, const char *name, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL, *existing = NULL;
    const struct note_scan *scan = ctx;
    uint8_t hash[SL_SHA256_BYTES];
    char new_name[NAME_SIZE];

    if (!parse_legacy_note_name(name, scan->kind, hash))
        return SL_OK;
    SL_TRY(derive_note_name(scan->vault, scan->kind, hash, new_name, err));
    SL_TRY(sl_only_io_error(sl_secret_file_load(scan->home, scan->vault, SL_SECRET_DIR_REQUESTS,
                                                new_name, &existing, err)));
    if (existing == NULL) {
        SL_TRY(sl_secret_file_load(scan->home, scan->vault, SL_SECRET_DIR_REQUESTS, name, &plain,
                                   err));
        SL_TRY(sl_request_note_store(scan->home, scan->vault, scan->kind, hash,
                                     sl_secret_expose(plain), err));
    }
    return sl_secret_file_delete(scan->home, scan->vault, SL_SECRET_DIR_REQUESTS, name, err);
}

sl_rc sl_request_notes_migrate_legacy(struct sl_home *h, const struct sl_vault *v,
                                      struct sl_err *err)
{
    struct note_scan scan = { .home = h, .vault = v };

    if (v->person == NULL)
        return SL_OK;
    for (scan.kind = SL_REQUEST_NOTE_ANSWER; scan.kind <= SL_REQUEST_NOTE_SILENCE; scan.kind++)
        SL_TRY(sl_secret_files_list(h, v, SL_SECRET_DIR_REQUESTS, migrate_legacy_note, &scan, err));
    return SL_OK;
}
