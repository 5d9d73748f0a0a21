/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes, signs, decodes and validates invitations. An invitation holds everything that a new
 * machine needs to join a production (docs/format/people.md). Shares and encrypted locker keys are
 * opaque here; the quorum module validates them when they are used.
 */
#include <string.h>

#include "base/message.h"
#include "crypto/derive.h"
#include "format/contact.h"
#include "format/control_bodies.h"
#include "format/internal.h"
#include "format/stored_entry.h"

#define MAGIC                 "SLINVIT\n"
#define PURPOSE               "safelight/1 invitation"
/* A trustee's encoded share has this size (docs/format/quorum.md, "Share"). */
#define SHARE_BYTES           88u
/* A forwarded invitation has this version, and names its signer. */
#define VERSION_FORWARDED     2u
/* An invitation that contains a bundle has a version that is higher by this amount. */
#define VERSION_BUNDLE_OFFSET 2u

/* Checks that `text` is an age identity whose public key is `expected` (PEOPLE-11, PEOPLE-16). */
static sl_rc check_identity_matches(struct sl_view text, const struct sl_age_recipient *expected,
                                    const char *what, struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_age_recipient actual;

    sl_rc rc = sl_age_identity_parse(text, &identity, err);
    if (rc == SL_E_USAGE)
        return sl_fail(err, SL_E_BROKEN, _("the invitation is damaged: %s is not a valid key"),
                       what);
    SL_TRY(rc);
    sl_age_identity_to_recipient(identity, &actual);
    if (memcmp(actual.point, expected->point, sizeof expected->point) != 0)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: %s differs from what the production was created with"),
            what);
    return SL_OK;
}

static bool is_valid_embedded_size(struct sl_view in)
{
    return in.len >= 1 && in.len <= SL_EMBEDDED_BYTES_MAX;
}

static bool is_trustee(const struct sl_setup_entry *setup, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    uint8_t trustee_key[SL_SIGN_PUBLIC_BYTES];

    for (unsigned number = 1; number <= setup->trustee_count; number++)
        if (sl_setup_entry_trustee_key(setup->quorum, setup->quorum_bytes, number, trustee_key,
                                       NULL) == SL_OK &&
            memcmp(trustee_key, key, sizeof trustee_key) == 0)
            return true;
    return false;
}

/* Validates the share, the test locker and the encrypted locker keys against the quorum of the
 * setup entry (PEOPLE-12 to PEOPLE-14). */
static sl_rc validate_quorum_fields(const struct sl_invitation *inv,
                                    const struct sl_setup_entry *setup, struct sl_err *err)
{
    bool for_trustee = inv->role == SL_INVITED_TRUSTEE, has_quorum = setup->quorum_suite != 0;
    bool has_test_fields =
        is_valid_embedded_size(inv->test_locker) && is_valid_embedded_size(inv->test_request);
    bool no_test_fields = inv->test_locker.len == 0 && inv->test_request.len == 0;
    bool no_share = inv->share.len == 0 && (!for_trustee || inv->forwarded);
    /* A recovery record omits the encrypted locker keys if they do not fit (BACK-5). */
    bool keys_omitted = inv->forwarded && inv->encrypted_key_count == 0;

    /* An invited trustee must be in the setup entry (PEOPLE-12). A forwarded invitation may be for
     * a trustee who was appointed later, and is checked against the journal (BACK-2). */
    if (for_trustee && !inv->forwarded && !is_trustee(setup, inv->invitee))
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: it is for a trustee who was not named when "
                         "the production was created"));
    /* Only a trustee has a share, and it has a fixed size (PEOPLE-12). */
    if (!no_share && (!for_trustee || inv->share.len != SHARE_BYTES))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: the trustee's share has %zu bytes; expected %u"),
            inv->share.len, for_trustee ? SHARE_BYTES : 0);
    /* The test locker and its request are present if, and only if, there is a quorum
     * (PEOPLE-13). */
    if (has_quorum ? !has_test_fields : !no_test_fields)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: if the production has trustees, the invitation must have "
              "a test locker and a request to unlock that locker, and neither otherwise"));
    /* With a quorum there is one encrypted key for each locker, and otherwise none (PEOPLE-14). */
    if (!keys_omitted && inv->encrypted_key_count != (has_quorum ? setup->locker_count : 0))
        return sl_fail(
            err, SL_E_BROKEN,
            _("the invitation is invalid: it has %zu encrypted locker keys; expected %zu"),
            inv->encrypted_key_count, has_quorum ? setup->locker_count : 0);
    /* An encrypted locker key has 1 to 8192 bytes (PEOPLE-14). */
    for (size_t i = 0; i < inv->encrypted_key_count; i++)
        if (!is_valid_embedded_size(inv->encrypted_keys[i]))
            return sl_fail(err, SL_E_BROKEN,
                           _("an encrypted locker key is %zu bytes long; expected 1 to %u"),
                           inv->encrypted_keys[i].len, SL_EMBEDDED_BYTES_MAX);
    return SL_OK;
}

static const struct sl_locker_info *find_granted_locker(const struct sl_setup_entry *setup,
                                                        const struct sl_invitation_grant *g)
{
    for (size_t i = 0; i < setup->locker_count; i++)
        if (sl_id_equal(&setup->lockers[i].id, &g->locker) && setup->lockers[i].epoch == g->epoch)
            return &setup->lockers[i];
    return NULL;
}

static sl_rc validate_grants(const struct sl_invitation *inv, const struct sl_setup_entry *setup,
                             struct sl_err *err)
{
    for (size_t i = 0; i < inv->grant_count; i++) {
        const struct sl_invitation_grant *g = &inv->grants[i];
        const struct sl_locker_info *locker = find_granted_locker(setup, g);
        for (size_t j = 0; j < i; j++)
            if (sl_id_equal(&inv->grants[j].locker, &g->locker) &&
                inv->grants[j].epoch == g->epoch) /* No grant may appear twice (PEOPLE-15). */
                return sl_fail(err, SL_E_BROKEN,
                               _("the invitation is invalid: it grants the same locker twice"));
        if (locker == NULL) /* A granted locker must be in the setup entry (PEOPLE-16). */
            return sl_fail(err, SL_E_BROKEN,
                           _("the invitation is invalid: it grants a locker that the production "
                             "was not created with"));
        SL_TRY(check_identity_matches(g->identity, &locker->recipient, _("a locker's key"), err));
    }
    return SL_OK;
}

/* The keepers must be valid and distinct, because the invitee's vault.age is built from them
 * (PEOPLE-20, PEOPLE-21). */
static sl_rc validate_keepers(const struct sl_invitation *inv, const struct sl_setup_entry *setup,
                              struct sl_err *err)
{
    /* There must be more keepers than are needed to restore (PEOPLE-19). */
    if (inv->keeper_count <= setup->need)
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: it has only %zu keepers, and must have more "
                         "than the %u needed to restore"),
                       inv->keeper_count, setup->need);
    for (size_t i = 0; i < inv->keeper_count; i++) {
        const struct sl_invitation_keeper *k = &inv->keepers[i];
        SL_TRY(sl_keeper_info_validate(&k->info, err));
        /* The size of a keeper's credentials is limited (PEOPLE-21). */
        if (k->credentials.len > SL_CREDENTIALS_BYTES_MAX)
            return sl_fail(err, SL_E_BROKEN,
                           _("a keeper's credentials are %zu bytes long; the limit is %u"),
                           k->credentials.len, SL_CREDENTIALS_BYTES_MAX);
        for (size_t j = 0; j < i; j++) {
            const struct sl_keeper_info *other = &inv->keepers[j].info;
            /* No two keepers may have the same id, shard number or alias (PEOPLE-20). */
            if (sl_id_equal(&other->id, &k->info.id) || other->shard == k->info.shard ||
                strcmp(other->alias, k->info.alias) == 0)
                return sl_fail(err, SL_E_BROKEN,
                               _("the invitation is invalid: it lists the same keeper twice, or "
                                 "assigns the same shard to two keepers"));
        }
    }
    return SL_OK;
}

/* The reader and the writer both call this before they loop over the invitation's arrays. */
static sl_rc validate_header(const struct sl_invitation *inv, struct sl_err *err)
{
    /* An unknown role is refused (PEOPLE-9). */
    if (inv->role != SL_INVITED_TRUSTEE && inv->role != SL_INVITED_MEMBER &&
        !(inv->role == SL_INVITED_ADMIN && inv->forwarded))
        return sl_fail(err, SL_E_BROKEN, _("the invitation is of unknown kind %u"),
                       (unsigned)inv->role);
    /* There is at most one encrypted key for each locker (PEOPLE-14). */
    if (inv->encrypted_key_count > SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation has %zu encrypted locker keys; the limit is %u"),
                       inv->encrypted_key_count, SL_LOCKERS_MAX);
    if (inv->grant_count > SL_INVITATION_GRANTS_MAX) /* There are at most 64 grants (PEOPLE-15). */
        return sl_fail(err, SL_E_BROKEN, _("the invitation has %zu grants; the limit is %u"),
                       inv->grant_count, SL_INVITATION_GRANTS_MAX);
    if (inv->keeper_count > SL_KEEPERS_MAX) /* There are at most 32 keepers (PEOPLE-19). */
        return sl_fail(err, SL_E_BROKEN, _("the invitation has %zu keepers; the limit is %u"),
                       inv->keeper_count, SL_KEEPERS_MAX);
    return SL_OK;
}

/* Validates everything except the signature, and parses the embedded setup entry into *setup. */
static sl_rc validate_invitation(const struct sl_invitation *inv, struct sl_setup_entry *setup,
                                 struct sl_err *err)
{
    /* The setup entry with its salt must have 33 to 65536 bytes (PEOPLE-10). */
    if (inv->setup_body.len <= SL_SALT_BYTES || inv->setup_body.len > SL_STORED_ENTRY_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the invitation is invalid: the production's settings in it have the "
                         "wrong size, %zu bytes"),
                       inv->setup_body.len);
    struct sl_view unsalted = { inv->setup_body.at + SL_SALT_BYTES,
                                inv->setup_body.len - SL_SALT_BYTES };
    /* The embedded setup entry must be valid (PEOPLE-10). */
    SL_TRY(sl_setup_entry_read(unsalted, setup, err));
    SL_TRY(check_identity_matches(inv->journal_identity, &setup->journal_recipient,
                                  _("the key that decrypts the journal"), err));
    SL_TRY(validate_quorum_fields(inv, setup, err));
    SL_TRY(validate_keepers(inv, setup, err));
    return validate_grants(inv, setup, err);
}

static void write_fields(struct sl_writer *writer, const struct sl_invitation *inv,
                         const uint8_t signer[SL_SIGN_PUBLIC_BYTES])
{
    sl_writer_versioned_magic(writer, MAGIC,
                              (inv->forwarded ? VERSION_FORWARDED : SL_FORMAT_VERSION) +
                                  (inv->bundle.len > 0 ? VERSION_BUNDLE_OFFSET : 0));
    sl_writer_u32(writer, (uint32_t)inv->role);
    sl_writer_bytes(writer, inv->invitee, sizeof inv->invitee);
    if (inv->forwarded)
        sl_writer_bytes(writer, signer, SL_SIGN_PUBLIC_BYTES);
    sl_writer_u32(writer, (uint32_t)inv->setup_body.len);
    sl_writer_view(writer, inv->setup_body);
    sl_writer_with_length(writer, inv->journal_identity);
    sl_writer_with_length(writer, inv->share);
    sl_writer_with_length(writer, inv->test_locker);
    sl_writer_with_length(writer, inv->test_request);
    sl_writer_u16(writer, (uint16_t)inv->encrypted_key_count);
    for (size_t i = 0; i < inv->encrypted_key_count; i++)
        sl_writer_with_length(writer, inv->encrypted_keys[i]);
    sl_writer_u16(writer, (uint16_t)inv->grant_count);
    for (size_t i = 0; i < inv->grant_count; i++) {
        sl_writer_bytes(writer, inv->grants[i].locker.bytes, SL_ID_BYTES);
        sl_writer_u32(writer, inv->grants[i].epoch);
        sl_writer_with_length(writer, inv->grants[i].identity);
    }
    sl_writer_u16(writer, (uint16_t)inv->keeper_count);
    for (size_t i = 0; i < inv->keeper_count; i++) {
        sl_keeper_info_write(writer, &inv->keepers[i].info);
        sl_writer_with_length(writer, inv->keepers[i].credentials);
    }
    if (inv->bundle.len > 0) {
        sl_writer_u32(writer, (uint32_t)inv->bundle.len);
        sl_writer_view(writer, inv->bundle);
    }
}

/* An invitation has at most 512 KiB (PEOPLE-18). */
static sl_rc validate_total_size(size_t bytes, struct sl_err *err)
{
    if (bytes > SL_INVITATION_MAX)
        return sl_fail(err, SL_E_BROKEN, _("the invitation is %zu bytes long; the limit is %u"),
                       bytes, SL_INVITATION_MAX);
    return SL_OK;
}

sl_rc sl_invitation_write(const struct sl_invitation *inv, const struct sl_sign_key *sign_key,
                          struct sl_buf *out, struct sl_err *err)
{
    struct sl_setup_entry setup = { 0 }; /* This struct takes about 60 KiB of stack. */
    uint8_t hash[SL_SHA256_BYTES], public[SL_SIGN_PUBLIC_BYTES], signature[SL_SIGNATURE_BYTES];
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_header(inv, err));
    SL_TRY(validate_invitation(inv, &setup, err));
    sl_sign_get_public_key(sign_key, public);
    /* Only the administrator may sign an invitation that is not forwarded (PEOPLE-17). */
    if (!inv->forwarded && memcmp(public, setup.admin, sizeof public) != 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("only the administrator of a production can invite people"));
    write_fields(&writer, inv, public);
    if (writer.rc == SL_OK)
        writer.rc = validate_total_size(out->len - writer.begin + SL_SIGNATURE_BYTES, err);
    SL_TRY(sl_writer_finish(&writer));
    sl_sha256_of((struct sl_view){ out->at + writer.begin, out->len - writer.begin }, hash);
    sl_sign_message(sign_key, PURPOSE, (struct sl_view){ hash, sizeof hash }, signature);
    sl_writer_bytes(&writer, signature, sizeof signature);
    return sl_writer_finish(&writer);
}

/* Reads the fields that follow the magic and version, up to and including the keepers. */
static sl_rc read_fields(struct sl_cur *c, struct sl_invitation *inv, struct sl_err *err)
{
    inv->role = (enum sl_invitation_role)sl_cur_u32(c);
    sl_cur_copy(c, inv->invitee, sizeof inv->invitee);
    if (inv->forwarded)
        sl_cur_copy(c, inv->signer, sizeof inv->signer);
    inv->setup_body = sl_cur_take(c, sl_cur_u32(c));
    inv->journal_identity = sl_cur_take(c, sl_cur_u16(c));
    inv->share = sl_cur_take(c, sl_cur_u16(c));
    inv->test_locker = sl_cur_take(c, sl_cur_u16(c));
    inv->test_request = sl_cur_take(c, sl_cur_u16(c));
    inv->encrypted_key_count = sl_cur_u16(c);
    if (c->failed)
        return sl_cur_end(c, _("an invitation"), err);
    /* Each count is checked before its loop, so that no array overflows. */
    SL_TRY(validate_header(inv, err));
    for (size_t i = 0; i < inv->encrypted_key_count; i++)
        inv->encrypted_keys[i] = sl_cur_take(c, sl_cur_u16(c));
    inv->grant_count = sl_cur_u16(c);
    SL_TRY(validate_header(inv, err));
    for (size_t i = 0; i < inv->grant_count; i++) {
        sl_cur_copy(c, inv->grants[i].locker.bytes, SL_ID_BYTES);
        inv->grants[i].epoch = sl_cur_u32(c);
        inv->grants[i].identity = sl_cur_take(c, sl_cur_u16(c));
    }
    inv->keeper_count = sl_cur_u16(c);
    SL_TRY(validate_header(inv, err));
    for (size_t i = 0; i < inv->keeper_count; i++) {
        SL_TRY(sl_keeper_info_read(c, &inv->keepers[i].info, err));
        inv->keepers[i].credentials = sl_cur_take(c, sl_cur_u16(c));
    }
    return SL_OK;
}

sl_rc sl_invitation_read(struct sl_view in, struct sl_invitation *ret, struct sl_setup_entry *setup,
                         struct sl_err *err)
{
    const char *what = _("an invitation");
    struct sl_setup_entry parsed_setup = { 0 }; /* This struct takes about 60 KiB of stack. */
    struct sl_cur c = sl_cur_over(in);
    struct sl_invitation inv = { 0 };
    uint8_t hash[SL_SHA256_BYTES];
    uint32_t version = 0;

    SL_TRY(validate_total_size(in.len, err));
    /* An invitation must begin with its magic and a known version (PEOPLE-8). */
    SL_TRY(sl_field_read_magic_upto(&c, MAGIC, VERSION_FORWARDED + VERSION_BUNDLE_OFFSET, what,
                                    &version, err));
    inv.forwarded =
        version == VERSION_FORWARDED || version == VERSION_FORWARDED + VERSION_BUNDLE_OFFSET;
    SL_TRY(read_fields(&c, &inv, err));
    if (version > VERSION_FORWARDED) {
        inv.bundle = sl_cur_take(&c, sl_cur_u32(&c));
        c.failed |= inv.bundle.len == 0;
    }
    sl_sha256_of((struct sl_view){ in.at, in.len - c.left }, hash);
    struct sl_view signature = sl_cur_take(&c, SL_SIGNATURE_BYTES);
    SL_TRY(sl_cur_end(&c, what, err)); /* An invitation must end with its signature (PEOPLE-8). */
    SL_TRY(validate_invitation(&inv, &parsed_setup, err));
    if (!inv.forwarded)
        memcpy(inv.signer, parsed_setup.admin, sizeof inv.signer);
    /* The signature covers the SHA-256 of everything before it (PEOPLE-17). */
    if (!sl_sign_verify(inv.signer, PURPOSE, (struct sl_view){ hash, sizeof hash }, signature.at))
        return sl_fail(err, SL_E_REFUSED,
                       inv.forwarded
                           ? _("the invitation is not signed by the sender that it names")
                           : _("the invitation is not signed by the production's administrator"));
    *ret = inv;
    *setup = parsed_setup;
    return SL_OK;
}
