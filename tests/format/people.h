/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person and invitations for tests and the worked example of docs/format/people.md. What the
 * quorum room lays out is stood in for by plain texts: this room only carries it.
 *
 *     struct people s;
 *     people_new(&s, true);                   a founding with a quorum; Ana, invited as trustee 1
 *     people_bytes(&s, &out);                 s.invitation, signed by s.maker, judged by nobody
 *     people_end(&s);
 */
#pragma once

#include "fixed_keys.h"
#include "format/contact.h"
#include "format/internal.h"

enum { FIXED_PERSON = 0x50, FIXED_SALT = 0x77 };

struct people {
    struct sl_age_identity *ana, *care, *locker;
    struct sl_secret *care_text, *locker_text;
    struct sl_sign_key maker;
    struct sl_setup_entry setup_entry;
    struct sl_buf salted; /* the founding's bytes behind their salt */
    uint8_t share[88];
    struct sl_invitation invitation; /* views into all of these */
};

static inline void people_person_public(uint8_t byte, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    struct sl_age_identity *person = fixed_identity(byte);
    struct sl_sign_key key = { 0 };

    CHECK_EQ(sl_contact_derive_sign_key(person, &key, NULL), SL_OK);
    sl_sign_get_public_key(&key, ret);
    sl_secret_free(key.bytes);
    sl_age_identity_free(person);
}

/* Two of three trustees: 20 bytes, two points (stood in for), three keys. */
static inline void people_quorum(struct sl_setup_entry *f)
{
    static const char *const aliases[] = { "ana", "bo", "cy" };
    struct sl_buf block = sl_buf_fixed(f->quorum, sizeof f->quorum);
    struct sl_writer p = sl_writer_to(&block, NULL);
    uint8_t key[SL_SIGN_PUBLIC_BYTES], point[32];

    f->quorum_suite = 1;
    f->trustee_count = 3;
    sl_writer_magic(&p, "SLQUORM\n");
    sl_writer_u16(&p, 1);
    sl_writer_u8(&p, 2);
    sl_writer_u8(&p, 3);
    sl_writer_u32(&p, 0);
    for (int i = 0; i < 2; i++) {
        memset(point, 0xc0 + i, sizeof point);
        sl_writer_bytes(&p, point, sizeof point);
    }
    for (size_t i = 0; i < 3; i++) {
        people_person_public((uint8_t)(FIXED_PERSON + i), key);
        sl_writer_bytes(&p, key, sizeof key);
        (void)snprintf(f->trustees[i].alias, sizeof f->trustees[i].alias, "%s", aliases[i]);
        f->trustees[i].recipient = fixed_recipient((uint8_t)(FIXED_PERSON + i));
    }
    CHECK_EQ(sl_writer_finish(&p), SL_OK);
    f->quorum_bytes = block.len;
}

/* Write s->founding behind its salt, for the invitation to hold. */
static inline void people_found(struct people *s)
{
    uint8_t salt[SL_SALT_BYTES];

    memset(salt, FIXED_SALT, sizeof salt);
    s->salted.len = 0;
    CHECK_EQ(sl_buf_put(&s->salted, view_of(salt, sizeof salt), NULL), SL_OK);
    CHECK_EQ(sl_setup_entry_write(&s->setup_entry, &s->salted, NULL), SL_OK);
    s->invitation.setup_body = sl_buf_view(&s->salted);
}

static inline struct sl_view people_text(const struct sl_age_identity *i, struct sl_secret **owner)
{
    CHECK_EQ(sl_age_identity_to_text(i, owner, NULL), SL_OK);
    struct sl_view text = sl_secret_expose(*owner);
    return view_of(text.at, text.len - 1);
}

/* With a quorum Ana is invited as its trustee 1, without one as a member; one locker is granted. */
static inline void people_new(struct people *s, bool quorum)
{
    struct sl_invitation *i = &s->invitation;

    memset(s, 0, sizeof *s);
    s->ana = fixed_identity(FIXED_PERSON);
    s->care = fixed_identity(FIXED_CARE);
    s->locker = fixed_identity(FIXED_LOCKER);
    s->maker = fixed_sign_key(FIXED_AUTHOR);
    s->salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    fixed_setup_entry(&s->setup_entry);
    if (quorum)
        people_quorum(&s->setup_entry);
    people_found(s);
    i->role = SL_INVITED_MEMBER;
    people_person_public(FIXED_PERSON, i->invitee);
    i->journal_identity = people_text(s->care, &s->care_text);
    i->grant_count = 1;
    i->grants[0].locker = fixed_id(FIXED_LOCKER_ID);
    i->grants[0].identity = people_text(s->locker, &s->locker_text);
    for (size_t k = 0; k < s->setup_entry.keeper_count; k++)
        i->keepers[i->keeper_count++].info = s->setup_entry.keepers[k];
    if (!quorum)
        return;
    i->keeper_count++; /* one that was added */
    i->keepers[3].info = (struct sl_keeper_info){ .id = fixed_id(0x13),
                                                  .shard = 3,
                                                  .alias = "barn",
                                                  .url = "keep://barn.example:7000/film",
                                                  .labels = "country=IS" };
    i->keepers[3].credentials = view_text("audit=AAAA\nread=RRRR\n");
    i->role = SL_INVITED_TRUSTEE;
    memset(s->share, 0x5a, sizeof s->share);
    i->share = view_of(s->share, sizeof s->share);
    i->test_locker = view_text("the test locker");
    i->test_request = view_text("the test request");
    i->encrypted_key_count = 1;
    i->encrypted_keys[0] = view_text("the locker");
}

static inline void people_end(struct people *s)
{
    sl_age_identity_free(s->ana);
    sl_age_identity_free(s->care);
    sl_age_identity_free(s->locker);
    sl_secret_free(s->care_text);
    sl_secret_free(s->locker_text);
    sl_secret_free(s->maker.bytes);
    sl_buf_clear(&s->salted);
}

static inline void people_short(struct sl_writer *p, struct sl_view in)
{
    sl_writer_u16(p, (uint16_t)in.len);
    sl_writer_view(p, in);
}

/* Sign `out` as it stands, the way of an invitation. */
static inline void people_sign(const struct sl_sign_key *key, const char *purpose,
                               struct sl_buf *out)
{
    uint8_t hash[SL_SHA256_BYTES], signature[SL_SIGNATURE_BYTES];

    sl_sha256_of(sl_buf_view(out), hash);
    sl_sign_message(key, purpose, view_of(hash, sizeof hash), signature);
    CHECK_EQ(sl_buf_put(out, view_of(signature, sizeof signature), NULL), SL_OK);
}

/* A writer from the page alone, that judges nothing. */
static inline void people_bytes(const struct people *s, struct sl_buf *out)
{
    const struct sl_invitation *i = &s->invitation;
    struct sl_writer p = sl_writer_to(out, NULL);

    sl_writer_versioned_magic(&p, "SLINVIT\n", i->forwarded ? 2 : 1);
    sl_writer_u32(&p, (uint32_t)i->role);
    sl_writer_bytes(&p, i->invitee, sizeof i->invitee);
    if (i->forwarded)
        sl_writer_bytes(&p, i->signer, sizeof i->signer);
    sl_writer_u32(&p, (uint32_t)i->setup_body.len);
    sl_writer_view(&p, i->setup_body);
    people_short(&p, i->journal_identity);
    people_short(&p, i->share);
    people_short(&p, i->test_locker);
    people_short(&p, i->test_request);
    sl_writer_u16(&p, (uint16_t)i->encrypted_key_count);
    for (size_t at = 0; at < i->encrypted_key_count && at < SL_LOCKERS_MAX; at++)
        people_short(&p, i->encrypted_keys[at]);
    sl_writer_u16(&p, (uint16_t)i->grant_count);
    for (size_t at = 0; at < i->grant_count && at < SL_INVITATION_GRANTS_MAX; at++) {
        sl_writer_bytes(&p, i->grants[at].locker.bytes, SL_ID_BYTES);
        sl_writer_u32(&p, i->grants[at].epoch);
        people_short(&p, i->grants[at].identity);
    }
    sl_writer_u16(&p, (uint16_t)i->keeper_count);
    for (size_t at = 0; at < i->keeper_count && at < SL_KEEPERS_MAX; at++) {
        sl_keeper_info_write(&p, &i->keepers[at].info);
        people_short(&p, i->keepers[at].credentials);
    }
    CHECK_EQ(sl_writer_finish(&p), SL_OK);
    people_sign(&s->maker, "safelight/1 invitation", out);
}

/* Whether `err` says this. */
static inline bool people_says(const struct sl_err *err, const char *what)
{
    bool found = strstr(err->text, what) != NULL;

    if (!found)
        printf("# it says: %s\n", err->text);
    return found;
}
