/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, decodes and validates the setup entry of a production: its administrator, keepers,
 * lockers and trustees. See docs/format/production-entries.md.
 */
#include "format/setup.h"

#include <string.h>

#include "base/message.h"
#include "format/internal.h"

#define MAGIC   "SLFOUND\n"
#define PURPOSE "safelight/1 production"

/* This is the only cipher suite for a quorum. 0 means that there is no quorum. */
#define QUORUM_SUITE 1u
/* The quorum's public block (docs/format/quorum.md) has a fixed header that contains t and m,
 * followed by t curve points and m signing keys. */
enum {
    BLOCK_NEED_OFFSET = 14,
    BLOCK_COUNT_OFFSET = 15,
    BLOCK_HEADER_BYTES = 20,
    BLOCK_POINT_BYTES = 32
};

static void write_alias(struct sl_writer *writer, const char alias[SL_ALIAS_MAX + 1])
{
    size_t len = strnlen(alias, SL_ALIAS_MAX);

    sl_writer_u8(writer, (uint8_t)len);
    sl_writer_bytes(writer, alias, len);
}

void sl_recipient_write(struct sl_writer *writer, const struct sl_age_recipient *r)
{
    char text[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_to_text(r, text);
    sl_writer_with_length(writer, sl_view_of(text));
}

/* The age parser accepts only one spelling of each recipient, so the encoding is canonical. */
sl_rc sl_recipient_read(struct sl_view text, const char *what, struct sl_age_recipient *ret,
                        struct sl_err *err)
{
    struct sl_err cause = { 0 };

    if (sl_age_recipient_parse(text, ret, &cause) != SL_OK)
        return sl_fail_as(err, SL_E_BROKEN, SL_CAUSE(&cause),
                          _("%s contains an unrecognised public key: %s"), what, cause.text);
    return SL_OK;
}

static sl_rc read_recipient(struct sl_cur *c, struct sl_age_recipient *ret, struct sl_err *err)
{
    struct sl_view text = sl_cur_take(c, sl_cur_u16(c));

    if (c->failed)
        return sl_cur_end(c, _("the production's first journal entry"), err);
    /* A recipient must be in age's text encoding, and of a known kind (BODY-5). */
    return sl_recipient_read(text, _("the production's first journal entry"), ret, err);
}

static sl_rc validate_counts(const struct sl_setup_entry *setup, struct sl_err *err)
{
    /* k must be 1 to 16, and there must be between k + 1 and 32 keepers (BODY-10). */
    if (setup->need < 1 || setup->need > SL_NEED_MAX || setup->keeper_count <= setup->need ||
        setup->keeper_count > SL_KEEPERS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: %zu keepers, of which %u are "
                         "needed to restore; a production may need 1 to %u of at most %u keepers, "
                         "and must have one more than it needs"),
                       setup->keeper_count, setup->need, SL_NEED_MAX, SL_KEEPERS_MAX);
    /* There must be 1 to 64 lockers (BODY-11). */
    if (setup->locker_count < 1 || setup->locker_count > SL_LOCKERS_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the production's settings are invalid: they list %zu lockers; expected 1 to %u"),
            setup->locker_count, SL_LOCKERS_MAX);
    /* A quorum with an unknown cipher suite is refused (BODY-12). */
    if (setup->quorum_suite > QUORUM_SUITE)
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: the trustees' key uses an unknown "
                         "encryption method (cipher suite %u)"),
                       setup->quorum_suite);
    return SL_OK;
}

/* Checks that the block's t and m are in range, and that its length matches them (BODY-15). The
 * quorum module validates the rest. */
static sl_rc validate_quorum_block_size(const uint8_t *block, size_t bytes, struct sl_err *err)
{
    unsigned need = bytes > BLOCK_COUNT_OFFSET ? block[BLOCK_NEED_OFFSET] : 0;
    unsigned count = bytes > BLOCK_COUNT_OFFSET ? block[BLOCK_COUNT_OFFSET] : 0;

    if (need < 1 || need > count || count > SL_TRUSTEES_MAX ||
        bytes != BLOCK_HEADER_BYTES + BLOCK_POINT_BYTES * (size_t)need +
                     SL_SIGN_PUBLIC_BYTES * (size_t)count)
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: the list of the trustees' public "
                         "keys has %zu bytes, which is wrong for %u of %u trustees"),
                       bytes, need, count);
    return SL_OK;
}

sl_rc sl_setup_entry_trustee_key(const uint8_t *block, size_t bytes, unsigned number,
                                 uint8_t ret[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    SL_TRY(validate_quorum_block_size(block, bytes, err));
    if (number < 1 || number > block[BLOCK_COUNT_OFFSET])
        return sl_fail(err, SL_E_MISSING, _("there is no trustee number %u among the %u trustees"),
                       number, block[BLOCK_COUNT_OFFSET]);
    size_t at = BLOCK_HEADER_BYTES + BLOCK_POINT_BYTES * (size_t)block[BLOCK_NEED_OFFSET];
    memcpy(ret, block + at + SL_SIGN_PUBLIC_BYTES * (size_t)(number - 1), SL_SIGN_PUBLIC_BYTES);
    return SL_OK;
}

static sl_rc validate_trustees(const struct sl_setup_entry *setup, struct sl_err *err)
{
    /* Without a quorum, there must be no public block and no trustee (BODY-16). */
    if (setup->quorum_suite == 0) {
        if (setup->quorum_bytes > 0 || setup->trustee_count > 0)
            return sl_fail(err, SL_E_BROKEN,
                           _("the production's settings are invalid: they name trustees, but not "
                             "how many must approve"));
        return SL_OK;
    }
    if (setup->quorum_bytes > sizeof setup->quorum)
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: the list of the trustees' public "
                         "keys has %zu bytes; the limit is %zu"),
                       setup->quorum_bytes, sizeof setup->quorum);
    SL_TRY(validate_quorum_block_size(setup->quorum, setup->quorum_bytes, err));
    /* The entry must list exactly the m trustees of the quorum (BODY-16). */
    if (setup->trustee_count != setup->quorum[BLOCK_COUNT_OFFSET])
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: they name %zu trustees, but the "
                         "key is shared among %u"),
                       setup->trustee_count, setup->quorum[BLOCK_COUNT_OFFSET]);
    for (size_t i = 0; i < setup->trustee_count; i++)
        /* No trustee's alias or recipient may appear twice (BODY-17). */
        for (size_t j = 0; j < i; j++)
            if (strcmp(setup->trustees[i].alias, setup->trustees[j].alias) == 0 ||
                memcmp(setup->trustees[i].recipient.point, setup->trustees[j].recipient.point,
                       SL_AGE_X25519_BYTES) == 0)
                return sl_fail(
                    err, SL_E_BROKEN,
                    _("the production's settings are invalid: they list the same trustee twice"));
    return SL_OK;
}

static sl_rc validate_setup_entry(const struct sl_setup_entry *setup, struct sl_err *err)
{
    SL_TRY(validate_counts(setup, err));
    for (size_t i = 0; i < setup->keeper_count; i++)
        /* No keeper's id, shard number or alias may appear twice (BODY-10). */
        for (size_t j = 0; j < i; j++)
            if (sl_id_equal(&setup->keepers[i].id, &setup->keepers[j].id) ||
                setup->keepers[i].shard == setup->keepers[j].shard ||
                strcmp(setup->keepers[i].alias, setup->keepers[j].alias) == 0)
                return sl_fail(err, SL_E_BROKEN,
                               _("the production's settings are invalid: they list the same keeper "
                                 "or shard twice"));
    for (size_t i = 0; i < setup->locker_count; i++)
        /* No locker's id or alias may appear twice (BODY-11). */
        for (size_t j = 0; j < i; j++)
            if (sl_id_equal(&setup->lockers[i].id, &setup->lockers[j].id) ||
                strcmp(setup->lockers[i].alias, setup->lockers[j].alias) == 0)
                return sl_fail(
                    err, SL_E_BROKEN,
                    _("the production's settings are invalid: they list the same locker twice"));
    return validate_trustees(setup, err);
}

void sl_keeper_info_write(struct sl_writer *writer, const struct sl_keeper_info *k)
{
    sl_writer_bytes(writer, k->id.bytes, sizeof k->id.bytes);
    sl_writer_u8(writer, k->shard);
    write_alias(writer, k->alias);
    sl_writer_with_length(writer, sl_view_of(k->url));
    sl_writer_with_length(writer, sl_view_of(k->labels));
}

static void write_locker(struct sl_writer *writer, const struct sl_locker_info *l)
{
    sl_writer_bytes(writer, l->id.bytes, sizeof l->id.bytes);
    sl_writer_u32(writer, l->epoch);
    write_alias(writer, l->alias);
    sl_recipient_write(writer, &l->recipient);
}

static void write_quorum(struct sl_writer *writer, const struct sl_setup_entry *setup)
{
    sl_writer_u16(writer, (uint16_t)setup->quorum_bytes);
    sl_writer_bytes(writer, setup->quorum, setup->quorum_bytes);
    sl_writer_u8(writer, (uint8_t)setup->trustee_count);
    for (size_t i = 0; i < setup->trustee_count; i++) {
        write_alias(writer, setup->trustees[i].alias);
        sl_recipient_write(writer, &setup->trustees[i].recipient);
    }
}

sl_rc sl_setup_entry_write(const struct sl_setup_entry *setup, struct sl_buf *out,
                           struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_setup_entry(setup, err));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u32(&writer, setup->quorum_suite);
    sl_writer_u16(&writer, SL_SUITE_ED25519);
    sl_writer_u8(&writer, setup->need);
    sl_writer_u8(&writer, (uint8_t)setup->keeper_count);
    sl_writer_u16(&writer, (uint16_t)setup->locker_count);
    sl_writer_bytes(&writer, setup->admin, sizeof setup->admin);
    sl_recipient_write(&writer, &setup->journal_recipient);
    for (size_t i = 0; i < setup->keeper_count; i++)
        sl_keeper_info_write(&writer, &setup->keepers[i]);
    for (size_t i = 0; i < setup->locker_count; i++)
        write_locker(&writer, &setup->lockers[i]);
    if (setup->quorum_suite != 0)
        write_quorum(&writer, setup);
    return sl_writer_finish(&writer);
}

sl_rc sl_keeper_info_validate(const struct sl_keeper_info *k, struct sl_err *err)
{
    if (k->url[0] == '\0' || strpbrk(k->url, "\n\r") != NULL ||
        strpbrk(k->labels, "\n\r") != NULL ||
        sl_alias_check(sl_view_of(k->alias), "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("a keeper's name, address or labels are invalid"));
    return SL_OK;
}

sl_rc sl_keeper_info_read(struct sl_cur *c, struct sl_keeper_info *k, struct sl_err *err)
{
    sl_cur_copy(c, k->id.bytes, sizeof k->id.bytes);
    k->shard = sl_cur_u8(c);
    SL_TRY(
        sl_field_read_text(c, sl_cur_u8(c), 1, SL_ALIAS_MAX, k->alias, _("a keeper's name"), err));
    SL_TRY(sl_field_read_text(c, sl_cur_u16(c), 1, SL_KEEPER_URL_MAX, k->url,
                              _("a keeper's address"), err));
    return sl_field_read_text(c, sl_cur_u16(c), 0, SL_KEEPER_LABELS_MAX, k->labels,
                              _("a keeper's list of labels"), err);
}

static sl_rc read_locker(struct sl_cur *c, struct sl_locker_info *l, struct sl_err *err)
{
    sl_cur_copy(c, l->id.bytes, sizeof l->id.bytes);
    l->epoch = sl_cur_u32(c);
    SL_TRY(
        sl_field_read_text(c, sl_cur_u8(c), 1, SL_ALIAS_MAX, l->alias, _("a locker's name"), err));
    return read_recipient(c, &l->recipient, err);
}

static sl_rc read_quorum(struct sl_cur *c, struct sl_setup_entry *setup, struct sl_err *err)
{
    setup->quorum_bytes = sl_cur_u16(c);
    /* A valid block has at most 16 trustees, and so fits into this array (BODY-15). */
    if (setup->quorum_bytes > sizeof setup->quorum)
        return sl_fail(err, SL_E_BROKEN,
                       _("the production's settings are invalid: the list of the trustees' public "
                         "keys has %zu bytes; the limit is %zu"),
                       setup->quorum_bytes, sizeof setup->quorum);
    sl_cur_copy(c, setup->quorum, setup->quorum_bytes);
    SL_TRY(validate_quorum_block_size(setup->quorum, setup->quorum_bytes, err));
    setup->trustee_count = sl_cur_u8(c);
    /* The count is checked before the loop, so that the array of trustees cannot overflow
     * (BODY-16). */
    if (setup->trustee_count > SL_TRUSTEES_MAX)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the production's settings are invalid: they list %zu trustees; the limit is %u"),
            setup->trustee_count, SL_TRUSTEES_MAX);
    for (size_t i = 0; i < setup->trustee_count; i++) {
        struct sl_trustee_info *t = &setup->trustees[i];
        SL_TRY(sl_field_read_text(c, sl_cur_u8(c), 1, SL_ALIAS_MAX, t->alias, _("a trustee's name"),
                                  err));
        SL_TRY(read_recipient(c, &t->recipient, err));
    }
    return SL_OK;
}

/* A failure leaves *setup partly filled, so the caller must discard it. */
static sl_rc read_fields(struct sl_view in, struct sl_setup_entry *setup, struct sl_err *err)
{
    const char *what = _("the production's first journal entry");
    struct sl_cur c = sl_cur_over(in);

    /* The body must begin with its magic and a known version (BODY-1). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    setup->quorum_suite = sl_cur_u32(&c);
    uint16_t suite = sl_cur_u16(&c);
    setup->need = sl_cur_u8(&c);
    setup->keeper_count = sl_cur_u8(&c);
    setup->locker_count = sl_cur_u16(&c);
    sl_cur_copy(&c, setup->admin, sizeof setup->admin);
    if (c.failed)
        return sl_cur_end(&c, what, err);
    if (suite != SL_SUITE_ED25519) /* A key of an unknown cipher suite is refused (BODY-4). */
        return sl_fail(
            err, SL_E_BROKEN,
            _("the administrator's key uses an unknown encryption method (cipher suite %u)"),
            suite);
    /* The counts are checked before the loops, so that no array overflows. */
    SL_TRY(validate_counts(setup, err));
    SL_TRY(read_recipient(&c, &setup->journal_recipient, err));
    for (size_t i = 0; i < setup->keeper_count; i++)
        SL_TRY(sl_keeper_info_read(&c, &setup->keepers[i], err));
    for (size_t i = 0; i < setup->locker_count; i++)
        SL_TRY(read_locker(&c, &setup->lockers[i], err));
    if (setup->quorum_suite != 0)
        SL_TRY(read_quorum(&c, setup, err));
    /* After its magic and version (BODY-1), the body must have exactly these fields (BODY-2). */
    SL_TRY(sl_cur_end(&c, what, err));
    return validate_setup_entry(setup, err);
}

sl_rc sl_setup_entry_read(struct sl_view in, struct sl_setup_entry *ret, struct sl_err *err)
{
    /* This copy takes about 60 KiB of stack, but a program rarely parses a setup entry. */
    struct sl_setup_entry setup = { 0 };

    SL_TRY(read_fields(in, &setup, err));
    *ret = setup;
    return SL_OK;
}

void sl_setup_production_id(struct sl_view salted_setup, uint8_t ret[SL_PRODUCTION_BYTES])
{
    struct sl_view pieces[] = { { (const uint8_t *)PURPOSE, sizeof PURPOSE - 1 }, salted_setup };

    /* The production id is the hash of a fixed string and the salted setup entry (BODY-13). */
    sl_sha256_of_pieces(pieces, 2, ret);
}
