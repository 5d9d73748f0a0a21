/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes and reads the deposit file. Its members have a fixed order, and no name becomes a path.
 */
#include "quorum/deposit_file.h"

#include <stdio.h>
#include <string.h>

#include "crypto/derive.h"
#include "format/tar.h"
#include "text/text.h"

#define LABEL   "safelight-trust-1"
#define PURPOSE "safelight/1 deposit"

static const uint8_t ZEROS[SL_TAR_END_BYTES];

/* ---- Writing ---- */

static sl_rc write_member(const char *name, struct sl_view content, struct sl_buf *file,
                          struct sl_err *err)
{
    const struct sl_tar_entry entry = { sl_view_of(name), .mode = 0600, .bytes = content.len };

    SL_TRY(sl_tar_write_headers(&entry, file, err));
    SL_TRY(sl_buf_put(file, content, err));
    return sl_buf_put(file, (struct sl_view){ ZEROS, sl_tar_padding(content.len) }, err);
}

sl_rc sl_deposit_file_write_head(const struct sl_deposit_head *head, struct sl_buf *file,
                                 struct sl_err *err)
{
    SL_TRY(write_member(LABEL, (struct sl_view){ head->trust, sizeof head->trust }, file, err));
    SL_TRY(write_member("film", (struct sl_view){ head->film, sizeof head->film }, file, err));
    SL_TRY(write_member("backup", head->backup, file, err));
    SL_TRY(write_member("invitation", head->invitation, file, err));
    return write_member("answers", head->answers, file, err);
}

sl_rc sl_deposit_file_write_entry(const struct sl_deposit_entry *entry, struct sl_buf *file,
                                  struct sl_err *err)
{
    char name[2 + SL_OBJECT_TEXT] = { (char)('0' + entry->keeper), '/' };

    sl_object_name_text(&entry->name, name + 2);
    return write_member(name, entry->bytes, file, err);
}

sl_rc sl_deposit_file_sign(const struct sl_sign_key *key, struct sl_buf *file, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES], signature[SL_SIGNATURE_BYTES];

    sl_sha256_of(sl_buf_view(file), hash);
    sl_sign_message(key, PURPOSE, (struct sl_view){ hash, sizeof hash }, signature);
    SL_TRY(write_member("signature", (struct sl_view){ signature, sizeof signature }, file, err));
    return sl_buf_put(file, (struct sl_view){ ZEROS, sizeof ZEROS }, err);
}

/* ---- Reading ---- */

static sl_rc copy_first_deposit(void *ctx, struct sl_view part, struct sl_err *err)
{
    struct sl_buf *found = ctx;
    const bool is_deposit = part.len >= sizeof LABEL && memcmp(part.at, LABEL, sizeof LABEL) == 0;

    return is_deposit && found->len == 0 ? sl_buf_put(found, part, err) : SL_OK;
}

sl_rc sl_deposit_file_extract(struct sl_view input, struct sl_buf *ret, struct sl_err *err)
{
    *ret = sl_buf_upto(input.len);
    SL_TRY(copy_first_deposit(ret, input, err));
    return ret->len > 0 ? SL_OK : sl_text_for_each_mail_part(input, copy_first_deposit, ret, err);
}

static struct sl_view read_member(struct sl_cur *c, struct sl_tar_header *header)
{
    c->failed |= !sl_tar_header_decode(sl_cur_take(c, SL_TAR_BLOCK), header) ||
                 header->type != SL_TAR_FILE || header->bytes > SL_DEPOSIT_FILE_MAX;
    if (c->failed)
        return sl_view_of("");
    const struct sl_view content = sl_cur_take(c, (size_t)header->bytes);
    (void)sl_cur_take(c, sl_tar_padding(header->bytes));
    return content;
}

/* A `size` of 0 allows any. */
static struct sl_view read_named_member(struct sl_cur *c, const char *name, size_t size)
{
    struct sl_tar_header header = { 0 };
    const struct sl_view content = read_member(c, &header);

    c->failed |= strcmp(header.name, name) != 0 || (size > 0 && content.len != size);
    return content;
}

bool sl_deposit_file_next_entry(struct sl_view *rest, struct sl_deposit_entry *ret)
{
    struct sl_cur c = sl_cur_over(*rest);
    struct sl_tar_header header = { 0 };
    struct sl_deposit_entry entry = { .bytes = read_member(&c, &header) };

    entry.keeper = (unsigned)(header.name[0] - '0');
    if (c.failed || entry.keeper > 9 || header.name[1] != '/' ||
        sl_object_name_parse(sl_view_of(header.name + 2), &entry.name, NULL) != SL_OK ||
        entry.name.kind != SL_OBJECT_ENTRY || entry.bytes.len != SL_STORED_ENTRY_BYTES)
        return false;
    *rest = (struct sl_view){ c.at, c.left };
    *ret = entry;
    return true;
}

bool sl_deposit_file_read(struct sl_view in, struct sl_deposit_file *ret)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_deposit_file file = { 0 };
    struct sl_deposit_entry entry;
    const struct sl_view trust = read_named_member(&c, LABEL, SL_PRODUCTION_BYTES);
    const struct sl_view film = read_named_member(&c, "film", SL_PRODUCTION_BYTES);

    file.head.backup = read_named_member(&c, "backup", 0);
    file.head.invitation = read_named_member(&c, "invitation", 0);
    file.head.answers = read_named_member(&c, "answers", 0);
    if (c.failed)
        return false;
    memcpy(file.head.trust, trust.at, trust.len);
    memcpy(file.head.film, film.at, film.len);
    struct sl_view rest = { c.at, c.left };
    while (sl_deposit_file_next_entry(&rest, &entry))
        continue;
    file.entries = sl_cur_take(&c, c.left - rest.len);
    file.signed_part = (struct sl_view){ in.at, in.len - rest.len };
    file.signature = read_named_member(&c, "signature", SL_SIGNATURE_BYTES);
    if (c.failed)
        return false;
    *ret = file;
    return true;
}

bool sl_deposit_file_verify(const struct sl_deposit_file *file,
                            const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t hash[SL_SHA256_BYTES];

    sl_sha256_of(file->signed_part, hash);
    return sl_sign_verify(key, PURPOSE, (struct sl_view){ hash, sizeof hash }, file->signature.at);
}
