/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Derives the names under which keepers store objects, with HMAC-SHA-256 under the session's name
 * key, and converts names and ids to and from text. See docs/format/names.md.
 */
#include "format/object_name.h"

#include <assert.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "crypto/keyring.h"
#include "format/internal.h"

#define PURPOSE       "safelight/1 name"
#define PURPOSE_BYTES (sizeof PURPOSE - 1)
#define MESSAGE_BYTES (PURPOSE_BYTES + 1 + SL_ID_BYTES + 8 + 1 + 4)
#define TEXT_BYTES    (SL_OBJECT_TEXT - 1)

static bool is_known_kind(uint8_t kind)
{
    return kind == SL_OBJECT_SHARD || kind == SL_OBJECT_ENTRY;
}

/* Encodes the message whose HMAC becomes the object's name. `buffer` must have MESSAGE_BYTES. */
static struct sl_view encode_mac_input(uint8_t *buffer, enum sl_object_kind kind,
                                       const struct sl_id *keeper, uint64_t number, uint8_t shard,
                                       uint32_t attempt)
{
    struct sl_buf out = sl_buf_fixed(buffer, MESSAGE_BYTES);
    struct sl_writer writer = sl_writer_to(&out, NULL);

    assert(is_known_kind((uint8_t)kind) && (kind == SL_OBJECT_SHARD || shard == 0));
    sl_writer_bytes(&writer, PURPOSE, PURPOSE_BYTES);
    sl_writer_u8(&writer, (uint8_t)kind);
    sl_writer_bytes(&writer, keeper->bytes, SL_ID_BYTES);
    sl_writer_u64(&writer, number);
    sl_writer_u8(&writer, shard);
    sl_writer_u32(&writer, attempt);
    assert(writer.rc == SL_OK && out.len == MESSAGE_BYTES);
    return sl_buf_view(&out);
}

static void derive_name(struct sl_view key, enum sl_object_kind kind, struct sl_view message,
                        struct sl_object *ret)
{
    uint8_t mac[SL_SHA256_BYTES];

    sl_hmac_sha256(key, message, mac); /* The name is the first 16 bytes of this HMAC (NAME-1). */
    ret->kind = kind;
    memcpy(ret->name, mac, SL_NAME_BYTES);
}

void sl_object_derive_name(const struct sl_name_key *key, enum sl_object_kind kind,
                           const struct sl_id *keeper, uint64_t number, uint8_t shard,
                           uint32_t attempt, struct sl_object *ret)
{
    uint8_t buffer[MESSAGE_BYTES];

    derive_name(sl_secret_expose(key->bytes), kind,
                encode_mac_input(buffer, kind, keeper, number, shard, attempt), ret);
}

void sl_object_derive_name_wrapped(const struct sl_wrapped_key *key, enum sl_object_kind kind,
                                   const struct sl_id *keeper, uint64_t number, uint8_t shard,
                                   uint32_t attempt, struct sl_object *ret)
{
    uint8_t buffer[MESSAGE_BYTES], plain[SL_WRAPPED_KEY_BYTES];

    sl_keyring_unwrap(key, plain);
    derive_name((struct sl_view){ plain, sizeof plain }, kind,
                encode_mac_input(buffer, kind, keeper, number, shard, attempt), ret);
    sl_wipe(plain, sizeof plain);
}

void sl_object_derive_name_with_mac(struct sl_mac *key, enum sl_object_kind kind,
                                    const struct sl_id *keeper, uint64_t number, uint8_t shard,
                                    uint32_t attempt, struct sl_object *ret)
{
    uint8_t buffer[MESSAGE_BYTES], mac[SL_SHA256_BYTES];

    sl_mac_compute(key, encode_mac_input(buffer, kind, keeper, number, shard, attempt), mac);
    ret->kind = kind;
    memcpy(ret->name, mac, SL_NAME_BYTES);
}

void sl_object_name_text(const struct sl_object *o, char ret[SL_OBJECT_TEXT])
{
    ret[0] = (char)o->kind;
    ret[1] = '/';
    sl_hex_encode((struct sl_view){ o->name, 1 }, ret + 2);
    ret[4] = '/';
    sl_hex_encode((struct sl_view){ o->name, SL_NAME_BYTES }, ret + 5);
    ret[TEXT_BYTES] = '\0';
}

sl_rc sl_object_name_parse(struct sl_view text, struct sl_object *ret, struct sl_err *err)
{
    struct sl_object o = { 0 };
    uint8_t folder = 0;

    if (text.len != TEXT_BYTES || !is_known_kind(text.at[0]) || text.at[1] != '/' ||
        text.at[4] != '/') /* A name of another length, form or kind is refused (NAME-3). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a keeper holds an unexpected file: its name is not the name of a shard "
                         "or journal entry"));
    if (!sl_hex_decode((struct sl_view){ text.at + 2, 2 }, &folder, 1) ||
        !sl_hex_decode((struct sl_view){ text.at + 5, SL_HEX_LEN(SL_NAME_BYTES) }, o.name,
                       SL_NAME_BYTES)) /* Only lower-case hex digits are accepted (NAME-3). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a file at a keeper has an invalid name: it is not in lower-case hex"));
    /* The folder is named after the first byte of the object's name (NAME-2). */
    if (folder != o.name[0])
        return sl_fail(err, SL_E_BROKEN,
                       _("a shard or journal entry is in the wrong folder at its keeper"));
    o.kind = (enum sl_object_kind)text.at[0];
    *ret = o;
    return SL_OK;
}

size_t sl_object_bytes(enum sl_object_kind kind)
{
    return kind == SL_OBJECT_SHARD ? SL_SHARD_BYTES : SL_STORED_ENTRY_BYTES;
}

void sl_id_generate(struct sl_id *ret)
{
    sl_random_bytes(ret->bytes, sizeof ret->bytes);
}

void sl_id_text(const struct sl_id *id, char ret[SL_ID_TEXT])
{
    sl_hex_encode((struct sl_view){ id->bytes, sizeof id->bytes }, ret);
    ret[SL_ID_TEXT - 1] = '\0';
}

sl_rc sl_id_parse(struct sl_view text, struct sl_id *ret, struct sl_err *err)
{
    struct sl_id id;

    /* An id is written as 32 lower-case hex digits (NAME-4). */
    if (!sl_hex_decode(text, id.bytes, sizeof id.bytes))
        return sl_fail(err, SL_E_BROKEN,
                       _("an id is invalid: it must be %u bytes, written in lower-case hex"),
                       SL_ID_BYTES);
    *ret = id;
    return SL_OK;
}

bool sl_id_equal(const struct sl_id *a, const struct sl_id *b)
{
    /* Ids are not secret, so the comparison need not take constant time. */
    return memcmp(a->bytes, b->bytes, sizeof a->bytes) == 0;
}
