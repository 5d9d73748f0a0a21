/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Motions and approvals that no program of ours writes, put straight into folder keepers by
 * somebody who has the journal key and one signing key.
 */
#pragma once

#include "format/contact.h"
#include "journal/flood.h"
#include "quorum/internal.h"

#define FORGED_MOTIONS 513u /* more than twice as many as any list of an earlier release held */
#define FORGED_BLOCKS  (2 * 32u + 1)

struct trustees { /* a quorum with everything that its trustees hold; number i at i - 1 */
    struct sl_quorum quorum;
    struct sl_share shares[SL_TRUSTEES_MAX];
    struct sl_sign_key keys[SL_TRUSTEES_MAX];
};

static inline void trustees_clear(struct trustees *t)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++) {
        sl_share_clear(&t->shares[i]);
        sl_secret_free(t->keys[i].bytes);
    }
    *t = (struct trustees){ 0 };
}

static inline void forge(const struct writer *p, struct sl_session_writer *w, uint32_t kind,
                         struct sl_view body, uint32_t to)
{
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_entry_args in = { .kind = kind };

    CHECK_EQ(sl_stored_entry_salt_body(body, &salted, in.journal_body_hash, NULL), SL_OK);
    in.journal_body = sl_buf_view(&salted);
    flood_put(p, w, &in, to);
}

/* ---- motions ---- */

/* `key` NULL: a random one is to be maker. */
static inline void maker_motion(const struct sl_quorum *q, const uint8_t *key,
                                const uint8_t instead[SL_SIGN_PUBLIC_BYTES],
                                struct sl_motion_text *ret, struct sl_buf *text)
{
    *ret =
        (struct sl_motion_text){ .epoch = q->epoch, .admin_count = 1, .new_admin.alias = "reza" };
    memcpy(ret->production, q->production, sizeof ret->production);
    memcpy(ret->admins[0].key, instead, sizeof ret->admins[0].key);
    sl_random_bytes(ret->new_admin.key, sizeof ret->new_admin.key);
    if (key != NULL)
        memcpy(ret->new_admin.key, key, sizeof ret->new_admin.key);
    text->len = 0;
    CHECK_EQ(sl_motion_text_write(ret, text, NULL), SL_OK);
}

/* For two of three new trustees, whose signing keys are put into `next`. */
static inline void trustees_motion(const struct sl_quorum *q,
                                   const uint8_t maker[SL_SIGN_PUBLIC_BYTES], struct trustees *next,
                                   struct sl_motion_text *ret, struct sl_buf *text)
{
    *ret = (struct sl_motion_text){ .epoch = q->epoch,
                                    .admin_count = 1,
                                    .admins[0].alias = "maker",
                                    .replaces_trustees = true,
                                    .need = 2,
                                    .count = 3,
                                    .dealers = 6 };
    memcpy(ret->production, q->production, sizeof ret->production);
    memcpy(ret->admins[0].key, maker, sizeof ret->admins[0].key);
    for (unsigned i = 0; i < ret->count; i++) {
        SL_AUTO_FREE(age_identity) *person = NULL;
        SL_AUTO_CLEAR(buf) card = sl_buf_upto(SL_CONTACT_BYTES_MAX);
        CHECK_EQ(sl_age_identity_new(&person, NULL), SL_OK);
        CHECK_EQ(sl_contact_file_create("Somebody", person, &card, NULL), SL_OK);
        CHECK_EQ(sl_contact_file_parse(sl_buf_view(&card), &ret->trustees[i].contact, NULL), SL_OK);
        CHECK_EQ(sl_contact_derive_sign_key(person, &next->keys[i], NULL), SL_OK);
        (void)snprintf(ret->trustees[i].alias, sizeof ret->trustees[i].alias, "new%u", i + 1);
    }
    text->len = 0;
    CHECK_EQ(sl_motion_text_write(ret, text, NULL), SL_OK);
}

/* A block that fits the motion and begins with the production's Y, and the share of its trustee 1.
 * That takes no secret: whoever chooses the second commitment knows the first share. */
static inline void block_around(const struct sl_quorum *q, const struct sl_motion_text *motion,
                                struct trustees *ret)
{
    struct sl_scalar minus_one;
    struct sl_point share;
    struct sl_point_sum sum = { 0 };
    const uint8_t numbers[] = { 1, 2 };

    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_share_clear(&ret->shares[i]);
    ret->quorum = (struct sl_quorum){ .epoch = motion->epoch + 1, .need = 2, .count = 3 };
    memcpy(ret->quorum.production, q->production, sizeof q->production);
    for (size_t i = 0; i < motion->count; i++)
        memcpy(ret->quorum.keys[i], motion->trustees[i].contact.sign_key, sizeof q->keys[i]);
    CHECK_EQ(sl_quorum_generate_shares(&ret->quorum, ret->shares, NULL), SL_OK);
    CHECK_EQ(sl_quorum_compute_public_share(&ret->quorum, 1, &share, NULL), SL_OK);
    sl_quorum_lagrange_coefficient(numbers, 2, 1, &minus_one);
    sl_point_sum_add_product(&sum, &minus_one, &q->commitments[0]);
    CHECK(sl_point_sum_get(&sum, &ret->quorum.commitments[1]));
    CHECK(sl_point_add(&ret->quorum.commitments[1], &share, &ret->quorum.commitments[1]));
    ret->quorum.commitments[0] = q->commitments[0];
}

/* ---- approvals ---- */

/* By trustee `number` of `by`: of the motion, or of `block`. */
static inline void approval(const struct trustees *by, unsigned number,
                            const uint8_t motion[SL_SHA256_BYTES], const struct sl_quorum *block,
                            struct sl_buf *body)
{
    body->len = 0;
    CHECK_EQ(sl_vote_create(&by->quorum, &by->shares[number - 1], &by->keys[number - 1], motion,
                            block, body, NULL),
             SL_OK);
}

static inline void forge_approval(const struct writer *p, struct sl_session_writer *w,
                                  const struct trustees *by, unsigned number,
                                  const uint8_t motion[SL_SHA256_BYTES],
                                  const struct sl_quorum *block)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_VOTE_BYTES_MAX);

    approval(by, number, motion, block, &body);
    forge(p, w, SL_ENTRY_VOTE, sl_buf_view(&body), 1);
}

/* ---- floods, at the keeper that is read first ---- */

/* Motions for makers. Trustees 1 to `approvers` of `by` approve each. */
static inline void flood_motions(const struct writer *p, struct sl_sign_key *author,
                                 const struct trustees *by, unsigned approvers, unsigned count)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    SL_AUTO_FREE(session_writer) *w = writer_author(p, author);
    static struct sl_motion_text motion;

    for (unsigned i = 0; i < count; i++) {
        maker_motion(&by->quorum, NULL, p->vault->admin, &motion, &text);
        forge(p, w, SL_ENTRY_MOTION, sl_buf_view(&text), 1);
        for (unsigned number = 1; number <= approvers; number++)
            forge_approval(p, w, by, number, motion.hash, NULL);
    }
}

/* True approvals by trustee 1, of hashes that no motion has. */
static inline void flood_approvals(const struct writer *p, struct trustees *by, unsigned count)
{
    SL_AUTO_FREE(session_writer) *w = writer_author(p, &by->keys[0]);
    uint8_t hash[SL_SHA256_BYTES];

    for (unsigned i = 0; i < count; i++) {
        sl_random_bytes(hash, sizeof hash);
        forge_approval(p, w, by, 1, hash, NULL);
    }
}

/* A motion for the author's own trustees, and many blocks for it, each with an acceptance whose
 * signature and proof are right. With `hands_over`, trustee 1 of `now` also hands over to each. */
static inline void flood_blocks(const struct writer *p, struct sl_sign_key *author,
                                const struct trustees *now, bool hands_over)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_MOTION_TEXT_MAX);
    SL_AUTO_FREE(session_writer) *w = writer_author(p, author);
    static struct sl_motion_text motion;
    struct trustees own = { 0 };

    trustees_motion(&now->quorum, p->vault->admin, &own, &motion, &text);
    forge(p, w, SL_ENTRY_MOTION, sl_buf_view(&text), 1);
    for (unsigned i = 0; i < FORGED_BLOCKS; i++) {
        block_around(&now->quorum, &motion, &own);
        forge_approval(p, w, &own, 1, motion.hash, &own.quorum);
        if (hands_over)
            forge_approval(p, w, now, 1, motion.hash, &own.quorum);
    }
    trustees_clear(&own);
}

/* ---- other people's sessions ---- */

struct copy { /* of an entry, opened */
    struct sl_buf plain;
    struct sl_stored_entry stored_entry;
    struct sl_entry_record record;
    struct sl_session session;
};

static inline void copy_open(struct copy *c, struct sl_journal *j, const struct sl_journal_entry *e)
{
    c->plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    CHECK_EQ(sl_journal_fetch_full_entry(j, e, &c->plain, &c->stored_entry, &c->record, &c->session,
                                         NULL),
             SL_OK);
}

static inline struct sl_name_key copy_names(const struct copy *c)
{
    const struct sl_view key = { c->session.name_key, sizeof c->session.name_key };
    struct sl_name_key names = { 0 };

    CHECK_EQ(sl_secret_copy(key, &names.bytes, NULL), SL_OK);
    return names;
}

/* At the keeper that is read first. */
static inline void copy_store(const struct writer *p, const struct copy *c, uint32_t attempt)
{
    const struct sl_keeper_info *k = &p->vault->keepers[0];
    const struct sl_name_key names = copy_names(c);
    static uint8_t sealed[SL_STORED_ENTRY_BYTES];
    SL_AUTO_FREE(keeper) *keeper = NULL;
    struct sl_object name;

    CHECK_EQ(sl_stored_entry_encrypt(&c->stored_entry, &p->vault->journal_recipient, sealed, NULL),
             SL_OK);
    sl_object_derive_name(&names, SL_OBJECT_ENTRY, &k->id, c->record.number, 0, attempt, &name);
    CHECK_EQ(fake_reach(sl_os_real(), k->url, &k->id, true, &keeper, NULL), SL_OK);
    CHECK_EQ(sl_keeper_put(keeper, &name, &(struct sl_view){ sealed, sizeof sealed }, 1, NULL),
             SL_OK);
    sl_secret_free(names.bytes);
}

/* Store an entry again, in a block that `author` certifies. The true name key is changed by
 * `variant`; with 0 it stays, and the copy has the second attempt's name. */
static inline void certify_anew(const struct writer *p, struct sl_journal *j,
                                const struct sl_journal_entry *e, const struct sl_sign_key *author,
                                uint8_t variant)
{
    SL_AUTO_CLEAR(buf) block = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct copy c;

    copy_open(&c, j, e);
    c.session.name_key[0] ^= variant;
    sl_session_certify(&c.session, author);
    CHECK_EQ(sl_session_write(&c.session, &block, NULL), SL_OK);
    c.stored_entry.session = sl_buf_view(&block);
    copy_store(p, &c, variant == 0 ? 1 : 0);
    sl_buf_clear(&c.plain);
}

/* Store an entry again under every later name, with a body that nobody can decrypt. */
static inline void swap_body(const struct writer *p, struct sl_journal *j,
                             const struct sl_journal_entry *e)
{
    struct copy c;

    copy_open(&c, j, e);
    c.stored_entry.body = sl_view_of("no age file");
    for (uint32_t attempt = 1; attempt < SL_ATTEMPTS_MAX; attempt++)
        copy_store(p, &c, attempt);
    sl_buf_clear(&c.plain);
}

/* A stranger's session with the name key of that entry's, whose numbers go on behind the true ones:
 * whoever reads it first takes the true slips for the stranger's. */
static inline void borrow_names(const struct writer *p, struct sl_journal *j,
                                const struct sl_journal_entry *e, unsigned count)
{
    struct sl_vault *as = calloc(1, sizeof *as);
    SL_AUTO_FREE(session_writer) *w = NULL;
    struct copy c;

    if (as == NULL)
        abort();
    *as = *p->vault; /* borrowed */
    CHECK_EQ(sl_sign_key_new(&as->sign_key, NULL), SL_OK);
    copy_open(&c, j, e);
    const struct sl_name_key names = copy_names(&c);
    sl_buf_clear(&c.plain);
    CHECK_EQ(sl_session_writer_new_with_name_key(sl_os_real(), as, &names, &w, NULL), SL_OK);
    w->next_number = sl_journal_session_at(j, e->session).entry_count;
    w->previous[0] = 1;
    for (unsigned i = 0; i < count; i++)
        flood_put(p, w, &(struct sl_entry_args){ .kind = SL_ENTRY_RECOVERY_RECORD }, WRITER_ALL);
    sl_secret_free(names.bytes);
    sl_secret_free(as->sign_key.bytes);
    free(as);
}

/* The keeper that is read first has lost this entry. */
static inline void lose_at_first(const struct writer *p, const struct sl_journal *j,
                                 const struct sl_journal_entry *e)
{
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT], path[FOLDER_TEXT * 3];
    const struct sl_wrapped_key names = sl_journal_session_at(j, e->session).name_key;
    const struct sl_keeper_info *k = &p->vault->keepers[0];
    struct sl_object o;

    sl_object_derive_name_wrapped(&names, SL_OBJECT_ENTRY, &k->id, e->number, 0, 0, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&k->id, id);
    (void)snprintf(path, sizeof path, "%.500s/%s/%s", k->url, id, text);
    CHECK_EQ(unlink(path), 0);
}
