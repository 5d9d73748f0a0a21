/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A production as care finds it: any 2 of 3 folders suffice, and one roll of two packs lies there
 * that this home cannot read. What is in the packs is noise: care never opens one.
 */
#pragma once

#include "audit/audit.h"
#include "crypto/aead.h"
#include "fake/world_os.h"
#include "journal/fixture.h"
#include "shard/shard.h"

#define PACKS        2u
#define NEED         2u
#define KEEPER_SLOTS 3u

struct packs {
    struct writer writer;
    struct world_os os; /* says of a folder in memory what would be true of a disk */
    struct sl_home *home;
    struct sl_journal *journal;
    struct sl_reporter voice;
};

/* Shard `number` of a pack into `to`, whole. */
static inline void packs_shard(const struct packs *p, uint64_t pack, uint8_t number, uint8_t *to)
{
    static uint8_t data[NEED][SL_SLICE_BYTES];
    static uint64_t drawn = UINT64_MAX;
    static const uint8_t have[NEED] = { 0, 1 };
    const uint8_t *const from[NEED] = { data[0], data[1] };
    struct sl_shard_id id = { &p->writer.maker->tag_key, pack, number };
    SL_AUTO_FREE(aead) *a = NULL;

    for (size_t i = 0; i < NEED && drawn != pack; i++)
        for (size_t at = 0; at < SL_SLICE_BYTES; at += 8) {
            uint64_t word = fault_mix((pack << 40) + (i << 32) + at);
            memcpy(data[i] + at, &word, 8);
        }
    drawn = pack;
    CHECK_EQ(sl_shard_rebuild_slice(NEED, have, from, number, to + SL_SHARD_HEADER_BYTES, NULL),
             SL_OK);
    CHECK_EQ(sl_aead_new(&a, NULL), SL_OK);
    sl_shard_header_make(a, &id, to + SL_SHARD_HEADER_BYTES, to);
}

/* Where keeper `place` has shard `number` of a pack. */
static inline const char *packs_path(const struct packs *p, unsigned place, uint64_t pack,
                                     uint8_t number)
{
    static char path[FOLDER_TEXT * 3];
    const struct sl_keeper_info *at = &p->writer.vault->keepers[place];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    struct sl_object o;

    sl_object_derive_name(&p->writer.maker->name_key, SL_OBJECT_SHARD, &at->id, pack, number, 0,
                          &o);
    sl_object_name_text(&o, text);
    sl_id_text(&at->id, id);
    (void)snprintf(path, sizeof path, "%.500s/%s/%s", at->url, id, text);
    return path;
}

static inline void packs_put(const struct packs *p, unsigned place, uint64_t pack)
{
    static uint8_t whole[SL_SHARD_BYTES];
    const struct sl_keeper_info *at = &p->writer.vault->keepers[place];
    struct sl_view bytes = { whole, sizeof whole };
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_object o;

    packs_shard(p, pack, at->shard, whole);
    sl_object_derive_name(&p->writer.maker->name_key, SL_OBJECT_SHARD, &at->id, pack, at->shard, 0,
                          &o);
    CHECK_EQ(fake_reach(sl_os_real(), at->url, &at->id, true, &k, NULL), SL_OK);
    CHECK_EQ(sl_keeper_put(k, &o, &bytes, 1, NULL), SL_OK);
}

/* The roll's one part, sealed to somebody else; and what its machine says of it. */
static inline void packs_say(const struct packs *p, uint32_t verdict)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096), care = sl_buf_upto(4096),
                       salted = sl_buf_upto(4096), says = sl_buf_upto(4096);
    struct sl_part_journal_body listed = { .pack_count = PACKS };
    struct sl_entry_args in = { .kind = SL_ENTRY_PART };
    struct sl_verdict_body v = {
        .flags = verdict, .parts = 1, .packs = PACKS, .need = NEED, .verified = 7
    };
    SL_AUTO_FREE(age_identity) *other = NULL;
    struct sl_age_recipient to;

    CHECK_EQ(sl_age_identity_new(&other, NULL), SL_OK);
    sl_age_identity_to_recipient(other, &to);
    CHECK_EQ(sl_stored_entry_encrypt_body((struct sl_view){ (const uint8_t *)"shut", 4 }, &to, 1,
                                          &sealed, in.body_hash, NULL),
             SL_OK);
    CHECK_EQ(sl_part_journal_body_write(&listed, &care, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&care), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.encrypted_body = sl_buf_view(&sealed);
    in.journal_body = sl_buf_view(&salted);
    writer_raw(&p->writer, p->writer.maker, &in, WRITER_ALL, v.last_part);
    CHECK_EQ(sl_verdict_body_write(&v, &says, NULL), SL_OK);
    writer_care(&p->writer, p->writer.maker, SL_ENTRY_VERDICT, sl_buf_view(&says), WRITER_ALL);
}

static inline void packs_read(struct packs *p)
{
    sl_journal_free(p->journal);
    p->journal = writer_read(&p->writer, true);
}

static inline void packs_new(struct packs *p, uint32_t verdict)
{
    *p = (struct packs){ 0 };
    writer_new(&p->writer, KEEPER_SLOTS);
    p->writer.vault->need = NEED;
    sl_session_writer_free(p->writer.maker); /* of a session that needs one */
    CHECK_EQ(sl_session_writer_new(sl_os_real(), p->writer.vault, &p->writer.maker, NULL), SL_OK);
    writer_opened(&p->writer, p->writer.maker, WRITER_ALL);
    packs_say(p, verdict);
    for (uint64_t pack = 0; pack < PACKS; pack++)
        for (unsigned place = 0; place < KEEPER_SLOTS; place++)
            packs_put(p, place, pack);
    (void)world_os_start(&p->os);
    CHECK_EQ(sl_home_open(sl_os_real(), folder_path(p->writer.dir, "home"), true, &p->home, NULL),
             SL_OK);
    packs_read(p);
}

static inline void packs_end(struct packs *p)
{
    sl_journal_free(p->journal);
    sl_home_free(p->home);
    writer_end(&p->writer);
}

static inline struct sl_audit_args packs_in(struct packs *p)
{
    return (struct sl_audit_args){ .os = &p->os.fault.os,
                                   .reporter = &p->voice,
                                   .home = p->home,
                                   .vault = p->writer.vault,
                                   .journal = p->journal };
}
