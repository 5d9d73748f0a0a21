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
#include "restore/restore.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

#define PLAIN_MAX (SL_AGE_STREAM_SLACK + ((size_t)8 << 20)) /* more than keepers give at once */

struct fetching {         /* on its way out */
    struct sl_bundle *to; /* NULL: it is only hashed */
    const char *name;
    const struct sl_told *file;
    struct sl_age_identity *by; /* of who opens its text */
    struct sl_sha256 *hash;
    struct sl_age_reader *reader; /* NULL: it is not sealed besides */
    struct sl_buf plain;
};

static void fetching_clear(struct fetching *f)
{
    sl_sha256_free(f->hash);
    sl_age_reader_free(f->reader);
    sl_wiped_clear(&f->plain);
}
#define AUTO_FETCHING __attribute__((cleanup(fetching_clear))) struct fetching

static bool is_sealed(const struct sl_told *file)
{
    return sl_view_is(sl_telling_word(&file->says, "sealed"), "age");
}

static sl_rc unlock(void *self, struct sl_view header, struct sl_age_key *key, struct sl_err *err)
{
    struct fetching *f = self;

    return sl_age_header_open(header, &f->by, 1, key, err);
}

static sl_rc begin(void *who, uint64_t bytes, struct sl_err *err)
{
    struct fetching *f = who;
    uint64_t told = sl_view_number(sl_telling_word(&f->file->says, "bytes"));

    if (f->to == NULL)
        return SL_OK;
    return sl_bundle_begin(f->to, f->name, f->reader != NULL ? told : bytes, err);
}

static sl_rc give(struct fetching *f, struct sl_view bytes, struct sl_err *err)
{
    sl_sha256_put(f->hash, bytes);
    return f->to != NULL ? sl_bundle_put(f->to, bytes, err) : SL_OK;
}

static sl_rc put(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct fetching *f = who;

    if (f->reader == NULL)
        return give(f, bytes, err);
    SL_TRY(sl_age_reader_put(f->reader, bytes, &f->plain, err));
    SL_TRY(give(f, sl_buf_view(&f->plain), err));
    f->plain.len = 0;
    return SL_OK;
}

static sl_rc end(struct fetching *f, struct sl_err *err)
{
    struct sl_view want = sl_telling_word(&f->file->says, "sha256");
    char have[SL_HEX_TEXT(SL_SHA256_BYTES) + 1] = "";
    uint8_t sum[SL_SHA256_BYTES];

    if (f->reader != NULL) {
        SL_TRY(sl_age_reader_finish(f->reader, &f->plain, err));
        SL_TRY(give(f, sl_buf_view(&f->plain), err));
    }
    sl_sha256_now(f->hash, sum);
    sl_hex_write((struct sl_view){ sum, sizeof sum }, have);
    if (!sl_view_is(want, have))
        return sl_fail(err, SL_E_REFUSED,
                       _("the file fetched from the keepers is refused: it is not the one that was "
                         "attached to the testimony"));
    return f->to != NULL ? sl_bundle_end(f->to, err) : SL_OK;
}

static sl_rc start(struct fetching *f, const struct sl_vault *v, struct sl_err *err)
{
    const struct sl_age_unlock with = { f, unlock };

    SL_TRY(sl_sha256_new(&f->hash, err));
    if (!is_sealed(f->file))
        return SL_OK;
    f->by = f->file->locker >= 0 ? v->locker_identities[f->file->locker] : v->person;
    f->plain = sl_buf_upto(PLAIN_MAX);
    return sl_age_reader_new(&with, &f->reader, err);
}

static sl_rc fetch_from(struct sl_archive *a, const struct sl_told *file,
                        const struct sl_roll *roll, struct sl_bundle *to, const char *name,
                        struct sl_err *err)
{
    AUTO_FETCHING f = { .to = to, .name = name, .file = file };
    char path[SL_STORY_NAME + 4];

    if (!sl_account_names(file, path))
        return sl_fail(err, SL_E_BROKEN,
                       _("a file attached to this testimony has an invalid name"));
    if (is_sealed(file))
        memcpy(path + strlen(path), ".age", sizeof ".age");
    SL_TRY(start(&f, a->open.vault, err));
    const struct sl_restore_taker taker = { .who = &f, .begin = begin, .put = put };
    const struct sl_restore_in in = { .os = a->journal->os,
                                      .voice = &a->open.voice,
                                      .vault = a->open.vault,
                                      .journal = a->journal,
                                      .roll = roll,
                                      .path = sl_view_of(path),
                                      .low_memory = a->open.low_memory };
    struct sl_restored *done = calloc(1, sizeof *done); /* some 15 KiB */
    SL_TRY(sl_have(done, err));
    sl_rc rc = sl_restore_one(&in, &taker, done, err);
    free(done);
    if (rc == SL_OK)
        rc = end(&f, err);
    return rc == SL_OK ? rc : sl_note(err, rc, _("fetching '%s'"), name);
}

/* Any key that writes can give a roll the same name. Of several, the one with the right file is
 * found first, because nothing can be taken back from a bundle. */
sl_rc sl_account_fetch(struct sl_archive *a, const struct sl_told *file, struct sl_bundle *to,
                       const char *name, struct sl_err *err)
{
    struct sl_roll roll, next;
    const bool there = sl_account_roll(a->journal, file, 0, &roll);

    for (size_t nth = 1; there && sl_account_roll(a->journal, file, nth, &next) &&
                         fetch_from(a, file, &roll, NULL, name, NULL) != SL_OK;
         nth++)
        roll = next;
    SL_TRY(sl_journal_sound(a->journal, err));
    if (!there)
        return sl_fail(err, SL_E_MISSING,
                       _("the attached file '%s' was not uploaded with its testimony, or is in a "
                         "locker that is locked here"),
                       name);
    return fetch_from(a, file, &roll, to, name, err);
}

/* Whoever could write the entry chose the name: it must stay one. */
bool sl_account_names(const struct sl_told *file, char ret[SL_STORY_NAME])
{
    struct sl_view name = sl_telling_word(&file->says, "name");

    if (name.len == 0 || name.len >= SL_STORY_NAME)
        return false;
    memcpy(ret, name.at, name.len);
    ret[name.len] = '\0';
    size_t digits = strspn(ret, "0123456789");
    return digits > 0 && ret[digits] == '.' && digits + 1 < name.len &&
           strspn(ret + digits + 1, "abcdefghijklmnopqrstuvwxyz0123456789") ==
               name.len - digits - 1;
}
