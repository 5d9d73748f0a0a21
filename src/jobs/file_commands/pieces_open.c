/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight decrypt --extract`: decrypts each age file from its pieces, and passes the plaintext
 * to received_content.c.
 */
#include <stdio.h>

#include "base/message.h"
#include "crypto/age_stream.h"
#include "crypto/wiped_buffer.h"
#include "file_commands/age_keys.h"
#include "file_commands/piece_list.h"
#include "file_commands/received_content.h"
#include "home/keys.h"
#include "members/identity.h"
#include "user_files/private_path.h"

/* A browser needs large reads and writes, and they cost little elsewhere. */
#define BLOCK_BYTES ((size_t)4 << 20)

struct opener {
    struct sl *sl;
    const struct sl_pieces_open *job;
    struct sl_piece_list list;
    struct sl_age_keys_identities keys;
    struct sl_identity owner;
    struct sl_buf ciphertext, plaintext;
    struct sl_received_content content;
    struct sl_progress progress;
    /* the current age file */
    size_t first, end;
    uint64_t header_bytes, plain_bytes; /* 0 until its header is decrypted */
    bool is_damaged;
};

static void opener_clear(struct opener *o)
{
    sl_received_content_clear(&o->content);
    sl_piece_list_clear(&o->list);
    sl_age_keys_identities_clear(&o->keys);
    sl_identity_clear(&o->owner);
    sl_wiped_buf_clear(&o->ciphertext);
    sl_wiped_buf_clear(&o->plaintext);
}
#define AUTO_OPENER __attribute__((cleanup(opener_clear))) struct opener

/* ---- missing and damaged pieces ---- */

static sl_rc require_all_pieces(struct opener *o, struct sl_pieces_opened *ret, struct sl_err *err)
{
    char name[SL_PIECE_NAME_TEXT];
    struct sl_printable_name first_missing = { "" };
    uint64_t missing = 0;

    for (size_t first = 0, end = 0; first < o->list.count; first = end) {
        const struct sl_piece *any = &o->list.at[first];
        size_t cursor = first;
        end = sl_piece_list_end_of_file(&o->list, first);
        ret->numbered &= any->is_numbered;
        ret->pieces += any->count;
        for (unsigned number = 1; number <= any->count; number++) {
            const struct sl_piece *piece = sl_piece_list_find(&o->list, &cursor, end, number);
            ret->encrypted_bytes += piece != NULL ? piece->bytes : 0;
            /* A browser leaves an empty file after a failed download. */
            if (piece != NULL && (piece->bytes > 0 || !piece->is_numbered))
                continue;
            sl_piece_name_format(any->stem, number, any->count, name);
            if (missing++ == 0)
                first_missing = sl_printable(name);
            if (o->job->missing != NULL)
                o->job->missing(o->job->ctx, name);
        }
    }
    if (missing == 0)
        return SL_OK;
    return sl_fail_as(err, SL_E_MISSING,
                      SL_TAG("piece-missing", .code = "piece-missing", .file = first_missing.text),
                      _("pieces that are missing or empty: %ju, such as '%s'\n"
                        "  give all pieces, or the folder that holds them"),
                      (uintmax_t)missing, first_missing.text);
}

/* Returns the piece in which the first chunk that could not be decrypted begins. */
static struct sl_piece *find_damaged_piece(const struct opener *o)
{
    uint64_t offset = o->header_bytes +
                      o->plain_bytes / SL_AGE_CHUNK_BYTES * (uint64_t)SL_AGE_ENCRYPTED_CHUNK_BYTES;
    size_t cursor = o->first;

    for (unsigned number = 1;; number++) {
        struct sl_piece *piece = sl_piece_list_find(&o->list, &cursor, o->end, number);
        if (offset < piece->bytes || number == piece->count)
            return piece;
        offset -= piece->bytes;
    }
}

/* ---- decrypting one age file ---- */

static sl_rc load_keys(struct opener *o, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;

    if (o->job->decrypt.identity_file_count > 0)
        return sl_age_keys_read_identities(o->sl, &o->job->decrypt,
                                           &(struct sl_stream_out){ .fd = -1 }, &o->keys, err);
    SL_TRY(sl_identity_open_home(o->sl, &o->job->at, false, &home, err));
    return sl_home_identity_load(home, &o->job->at.from, &o->owner.passphrase, &o->owner.person,
                                 err);
}

static sl_rc unwrap_file_key(void *self, struct sl_view header, struct sl_age_key *key,
                             struct sl_err *err)
{
    struct opener *o = self;
    const struct sl_printable_name name = sl_printable(o->list.at[o->first].name);
    const sl_rc rc = o->owner.person != NULL
                         ? sl_age_header_unwrap_key(header, &o->owner.person, 1, key, err)
                         : sl_age_header_unwrap_key(header, o->keys.list, o->keys.count, key, err);

    if (rc == SL_E_REFUSED)
        return sl_fail_as(err, rc, SL_TAG("wrong-key", .code = "wrong-key", .file = name.text),
                          _("'%s' is not encrypted for this key\n"
                            "  use the key whose contact file the sender has"),
                          name.text);
    o->header_bytes = rc == SL_OK ? header.len + SL_AGE_NONCE_BYTES : 0;
    return rc;
}

/* The plaintext before a damaged chunk is authentic, so it is saved in any case. */
static sl_rc decrypt_block(struct opener *o, struct sl_age_reader *reader, struct sl_view in,
                           struct sl_err *err)
{
    struct sl_err cause = { 0 };

    o->plaintext.len = 0;
    const sl_rc rc = in.len > 0 ? sl_age_reader_push(reader, in, &o->plaintext, &cause)
                                : sl_age_reader_finish(reader, &o->plaintext, &cause);
    o->plain_bytes += o->plaintext.len;
    o->content.block_end = o->progress.done_bytes + in.len;
    if (o->plaintext.len > 0)
        SL_TRY(sl_received_content_put(&o->content, sl_buf_view(&o->plaintext), err));
    o->is_damaged = rc == SL_E_BROKEN;
    o->progress.done_bytes = o->content.block_end;
    sl_log_progress(o->sl, &o->progress);
    return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
}

static sl_rc decrypt_piece(struct opener *o, struct sl_age_reader *reader,
                           const struct sl_piece *piece, struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_in) in = { .fd = -1 };

    SL_TRY(sl_stream_in_open(o->sl, piece->path, &in, err));
    for (;;) {
        size_t got = 0;
        SL_TRY(sl_stream_in_read(o->sl, &in, o->ciphertext.at, BLOCK_BYTES, &got, err));
        if (got == 0)
            return SL_OK;
        SL_TRY(decrypt_block(o, reader, (struct sl_view){ o->ciphertext.at, got }, err));
    }
}

static sl_rc decrypt_age_file(struct opener *o, struct sl_err *err)
{
    const struct sl_age_key_provider key_provider = { .self = o, .unwrap_key = unwrap_file_key };
    SL_AUTO_FREE(age_reader) *reader = NULL;
    size_t cursor = o->first;

    o->header_bytes = o->plain_bytes = 0;
    o->is_damaged = false;
    sl_received_content_begin(&o->content, o->first);
    SL_TRY(sl_age_reader_new(&key_provider, &reader, err));
    for (unsigned number = 1; number <= o->list.at[o->first].count; number++)
        SL_TRY(
            decrypt_piece(o, reader, sl_piece_list_find(&o->list, &cursor, o->end, number), err));
    SL_TRY(decrypt_block(o, reader, (struct sl_view){ 0 }, err));
    return sl_received_content_end(&o->content, err);
}

/* A piece that was sent again is often beside its damaged copy, so each copy gets its turn. */
static sl_rc decrypt_from_any_copies(struct opener *o, struct sl_err *err)
{
    for (const uint64_t done_before = o->progress.done_bytes;;) {
        struct sl_err cause = { 0 };
        size_t cursor = o->first;
        o->progress.done_bytes = done_before;
        const sl_rc rc = decrypt_age_file(o, &cause);
        if (!o->is_damaged)
            return rc == SL_OK ? SL_OK : sl_fail_from(err, rc, &cause);
        struct sl_piece *piece = find_damaged_piece(o);
        const struct sl_printable_name name = sl_printable(piece->name);
        piece->is_damaged = true;
        if (sl_piece_list_find(&o->list, &cursor, o->end, piece->number) != NULL)
            continue;
        if (o->header_bytes == 0 && !piece->is_numbered)
            return sl_note(err, sl_fail_from(err, rc, &cause), _("decrypting '%s'"), name.text);
        return sl_fail_as(err, rc,
                          SL_TAG("piece-damaged", .code = "piece-damaged", .file = name.text),
                          _("'%s' is damaged or cut off, or does not belong to the other pieces\n"
                            "  get that file again, and repeat the command"),
                          name.text);
    }
}

sl_rc sl_pieces_open(struct sl *sl, const struct sl_pieces_open *job, struct sl_pieces_opened *ret,
                     struct sl_err *err)
{
    AUTO_OPENER o = { .sl = sl, .job = job, .progress.task = "unseal" };

    *ret = (struct sl_pieces_opened){ .numbered = true };
    SL_TRY(sl_piece_list_read(sl, job->paths, job->path_count, &o.list, err));
    (void)snprintf(ret->name, sizeof ret->name, "%.*s", (int)o.list.at[0].stem.len,
                   (const char *)o.list.at[0].stem.at);
    SL_TRY(require_all_pieces(&o, ret, err));
    if (job->dry_run)
        return SL_OK;
    SL_TRY(sl_private_path_check(sl, job->decrypt.out, err));
    SL_TRY(load_keys(&o, err));
    SL_TRY(sl_wiped_buf_new(BLOCK_BYTES, &o.ciphertext, err));
    SL_TRY(sl_wiped_buf_new(BLOCK_BYTES + SL_AGE_STREAM_SLACK, &o.plaintext, err));
    o.content = (struct sl_received_content){ .sl = sl,
                                              .folder = job->decrypt.out,
                                              .list = &o.list,
                                              .result = ret,
                                              .progress = &o.progress };
    o.progress.all_bytes = ret->encrypted_bytes;
    for (; o.first < o.list.count; o.first = o.end) {
        o.end = sl_piece_list_end_of_file(&o.list, o.first);
        SL_TRY(decrypt_from_any_copies(&o, err));
    }
    return sl_received_content_finish(&o.content, err);
}
