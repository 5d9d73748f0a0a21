/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fetches a testimony's attachment from the keepers, and checks it against the hash that was stored
 * with the testimony. If the testimony was encrypted to particular readers, its attachments have
 * the same extra layer of encryption.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/age_stream.h"
#include "journal/answered.h"
#include "restore/restore.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

/* The plaintext buffer holds more than a restore delivers in one call. */
#define PLAIN_MAX (SL_AGE_STREAM_SLACK + ((size_t)8 << 20))

struct attachment_fetch {
    struct sl_export_output *output; /* NULL if the attachment is only hashed */
    const char *name;
    const struct sl_testimony_entry *file;
    struct sl_age_identity *identity; /* the private key that decrypts the testimony */
    struct sl_sha256 *hash;
    struct sl_age_reader *reader; /* NULL if the attachment has no extra layer of encryption */
    struct sl_buf plain;
};

static void attachment_fetch_clear(struct attachment_fetch *fetch)
{
    sl_sha256_free(fetch->hash);
    sl_age_reader_free(fetch->reader);
    sl_wiped_buf_clear(&fetch->plain);
}
#define AUTO_ATTACHMENT_FETCH                                                                      \
    __attribute__((cleanup(attachment_fetch_clear))) struct attachment_fetch

static bool has_own_encryption(const struct sl_testimony_entry *file)
{
    return sl_view_is(sl_testimony_get_field(&file->content, "sealed"), "age");
}

static sl_rc unlock_file_key(void *self, struct sl_view header, struct sl_age_key *key,
                             struct sl_err *err)
{
    struct attachment_fetch *fetch = self;

    return sl_age_header_unwrap_key(header, &fetch->identity, 1, key, err);
}

static sl_rc begin_attachment_output(void *ctx, uint64_t bytes, struct sl_err *err)
{
    struct attachment_fetch *fetch = ctx;
    uint64_t plain_bytes = sl_view_number(sl_testimony_get_field(&fetch->file->content, "bytes"));

    if (fetch->output == NULL)
        return SL_OK;
    return sl_export_output_begin_file(fetch->output, fetch->name,
                                       fetch->reader != NULL ? plain_bytes : bytes, err);
}

static sl_rc consume_plaintext(struct attachment_fetch *fetch, struct sl_view bytes,
                               struct sl_err *err)
{
    sl_sha256_update(fetch->hash, bytes);
    return fetch->output != NULL ? sl_export_output_write(fetch->output, bytes, err) : SL_OK;
}

static sl_rc write_attachment_bytes(void *ctx, struct sl_view bytes, struct sl_err *err)
{
    struct attachment_fetch *fetch = ctx;

    if (fetch->reader == NULL)
        return consume_plaintext(fetch, bytes, err);
    SL_TRY(sl_age_reader_push(fetch->reader, bytes, &fetch->plain, err));
    SL_TRY(consume_plaintext(fetch, sl_buf_view(&fetch->plain), err));
    fetch->plain.len = 0;
    return SL_OK;
}

static sl_rc finish_attachment(struct attachment_fetch *fetch, struct sl_err *err)
{
    struct sl_view expected_hex = sl_testimony_get_field(&fetch->file->content, "sha256");
    char actual_hex[SL_HEX_LEN(SL_SHA256_BYTES) + 1] = "";
    uint8_t sum[SL_SHA256_BYTES];

    if (fetch->reader != NULL) {
        SL_TRY(sl_age_reader_finish(fetch->reader, &fetch->plain, err));
        SL_TRY(consume_plaintext(fetch, sl_buf_view(&fetch->plain), err));
    }
    sl_sha256_get_digest(fetch->hash, sum);
    sl_hex_encode((struct sl_view){ sum, sizeof sum }, actual_hex);
    if (!sl_view_is(expected_hex, actual_hex))
        return sl_fail(err, SL_E_REFUSED,
                       _("the file fetched from the keepers is refused: it is not the one that was "
                         "attached to the testimony"));
    return fetch->output != NULL ? sl_export_output_end_file(fetch->output, err) : SL_OK;
}

static sl_rc init_attachment_fetch(struct attachment_fetch *fetch, const struct sl_vault *v,
                                   struct sl_err *err)
{
    const struct sl_age_key_provider key_provider = { fetch, unlock_file_key };

    SL_TRY(sl_sha256_new(&fetch->hash, err));
    if (!has_own_encryption(fetch->file))
        return SL_OK;
    fetch->identity =
        fetch->file->locker >= 0 ? v->locker_identities[fetch->file->locker] : v->person;
    fetch->plain = sl_buf_upto(PLAIN_MAX);
    return sl_age_reader_new(&key_provider, &fetch->reader, err);
}

static sl_rc fetch_verified_attachment(struct sl_testimony_record *record,
                                       const struct sl_testimony_entry *file,
                                       const struct sl_roll *roll, struct sl_export_output *output,
                                       const char *name, struct sl_err *err)
{
    AUTO_ATTACHMENT_FETCH fetch = { .output = output, .name = name, .file = file };
    char path[SL_ATTACHMENT_NAME_TEXT + 4];

    if (!sl_testimony_attachment_name(file, path))
        return sl_fail(err, SL_E_BROKEN,
                       _("a file attached to this testimony has an invalid name"));
    if (has_own_encryption(file))
        memcpy(path + strlen(path), ".age", sizeof ".age");
    SL_TRY(init_attachment_fetch(&fetch, record->prod.vault, err));
    const struct sl_restore_sink sink = { .ctx = &fetch,
                                          .begin = begin_attachment_output,
                                          .put = write_attachment_bytes };
    const struct sl_restore_args args = { .os = record->journal->os,
                                          .reporter = &record->prod.reporter,
                                          .vault = record->prod.vault,
                                          .journal = record->journal,
                                          .roll = roll,
                                          .path = sl_view_of(path),
                                          .low_memory = record->prod.low_memory };
    /* The result of a restore takes about 15 KiB, so it is not on the stack. */
    struct sl_restored *result = calloc(1, sizeof *result);
    SL_TRY(sl_check_alloc(result, err));
    sl_rc rc = sl_restore_stream_file(&args, &sink, result, err);
    free(result);
    if (rc == SL_OK)
        rc = finish_attachment(&fetch, err);
    return rc == SL_OK ? rc : sl_note(err, rc, _("fetching '%s'"), name);
}

/* Any writer can create another roll with the same name. If there are several, the right one is
 * found by its hash before anything is written, because written output cannot be undone. */
sl_rc sl_testimony_fetch_attachment(struct sl_testimony_record *record,
                                    const struct sl_testimony_entry *file,
                                    struct sl_export_output *output, const char *name,
                                    struct sl_err *err)
{
    struct sl_roll roll, next;
    const bool found = sl_testimony_find_attachment_roll(record->journal, file, 0, &roll);

    for (size_t nth = 1;
         found && sl_testimony_find_attachment_roll(record->journal, file, nth, &next) &&
         fetch_verified_attachment(record, file, &roll, NULL, name, NULL) != SL_OK;
         nth++)
        roll = next;
    SL_TRY(sl_journal_io_status(record->journal, err));
    if (!found && sl_journal_is_only_from_parcels(record->journal))
        return sl_fail_as(
            err, SL_E_MISSING, SL_TAG("not-in-parcels"),
            _("the attached file '%s' has not come in parcels, or is in a locker that "
              "is locked here\n"
              "  ask the sender for the next parcels"),
            name);
    if (!found)
        return sl_fail(err, SL_E_MISSING,
                       _("the attached file '%s' was not uploaded with its testimony, or is in a "
                         "locker that is locked here"),
                       name);
    return fetch_verified_attachment(record, file, &roll, output, name, err);
}

/* The entry's writer chose the name and may be hostile. Only NUMBER.EXTENSION is accepted, so that
 * the name cannot be a path. */
bool sl_testimony_attachment_name(const struct sl_testimony_entry *file,
                                  char ret[SL_ATTACHMENT_NAME_TEXT])
{
    struct sl_view name = sl_testimony_get_field(&file->content, "name");

    if (name.len == 0 || name.len >= SL_ATTACHMENT_NAME_TEXT)
        return false;
    memcpy(ret, name.at, name.len);
    ret[name.len] = '\0';
    size_t digits = strspn(ret, "0123456789");
    return digits > 0 && ret[digits] == '.' && digits + 1 < name.len &&
           strspn(ret + digits + 1, "abcdefghijklmnopqrstuvwxyz0123456789") ==
               name.len - digits - 1;
}
