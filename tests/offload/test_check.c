/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The stages seal and check with something altered in memory between them: whatever stands in the
 * shards that are decoded is found out before anything leaves. Which shards those are moves on from
 * pack to pack, so that none is always left out.
 */
#include "check.h"
#include "fake/vault.h"
#include "offload/internal.h"

#define NEED    2u
#define KEEPERS 3u
#define BYTES   300000u

struct scene {
    struct offload o;
    struct sl_offload_args in;
    struct sl_reporter voice;
    struct sl_vault *vault;
    char dir[FOLDER_TEXT];
    uint64_t number; /* of the pack, and so of the first seat that is decoded */
    void (*before)(struct scene *s, struct pack_buffer *f);  /* seal */
    void (*between)(struct scene *s, struct pack_buffer *f); /* seal and check */
    unsigned left;                                           /* packs that went on to be sent */
    struct sl_content_hash *alone;                           /* hashes by turns, for comparison */
};

static void say(void *who, enum sl_level level, const char *text, const struct sl_meaning *)
{
    (void)who;
    (void)level;
    (void)text;
}

static void scene_new(struct scene *s)
{
    static const uint8_t more[] = { 2 };
    static uint8_t bytes[BYTES];
    char path[FOLDER_TEXT * 2];

    *s = (struct scene){ .voice.report = say };
    folder_new(NULL, s->dir);
    s->vault = fake_vault(s->dir, KEEPERS, NEED);
    for (size_t i = 0; i < BYTES; i++)
        bytes[i] = (uint8_t)(i * 31 + i / 251);
    (void)snprintf(path, sizeof path, "%s/a.bin", s->dir);
    CHECK_EQ(folder_write(path, bytes, BYTES), 0);
    s->in =
        (struct sl_offload_args){ .os = sl_os_real(), .reporter = &s->voice, .vault = s->vault };
    struct offload *o = &s->o;
    o->args = &s->in;
    o->os = sl_os_real();
    o->parity_count = KEEPERS - NEED;
    o->slot_count = KEEPERS;
    for (unsigned i = 0; i < KEEPERS; i++)
        o->slots[i] =
            (struct keeper_slot){ .info = &s->vault->keepers[i], .queue.keeper_index = i };
    CHECK_EQ(sl_card_open(o->os, s->dir, &o->card, NULL), SL_OK);
    CHECK_EQ(sl_session_writer_new(o->os, s->vault, &o->session, NULL), SL_OK);
    CHECK_EQ(sl_shard_coder_new(NEED, NULL, more, 1, &o->erasure_code, NULL), SL_OK);
    CHECK_EQ(sl_mutex_new(&o->mutex, NULL), SL_OK); /* whoever watches looks through it */
    struct pack_buffer *f = &o->buffers[0];
    CHECK_EQ(sl_pack_new(NEED, &f->pack, NULL), SL_OK);
    f->shard_headers = aligned_alloc(4096, KEEPERS * SL_SHARD_HEADER_BYTES);
    f->parity = aligned_alloc(4096, SL_SLICE_BYTES);
    f->ranges.paths = sl_buf_upto(4096);
    if (f->shard_headers == NULL || f->parity == NULL)
        abort();
}

static void scene_end(struct scene *s)
{
    struct offload *o = &s->o;

    sl_mutex_free(o->mutex);
    sl_pack_free(o->buffers[0].pack);
    free(o->buffers[0].shard_headers);
    free(o->buffers[0].parity);
    free(o->buffers[0].ranges.at);
    sl_buf_clear(&o->buffers[0].ranges.paths);
    sl_aead_free(o->tag_ciphers[0]);
    sl_second_read_free(o->second_reads[0]);
    sl_shard_coder_free(o->erasure_code);
    sl_session_writer_free(o->session);
    sl_card_free(o->card);
    sl_vault_free(s->vault);
    folder_remove(s->dir);
}

/* ---- the line: feed, seal, (alter), check, count ---- */

static void read_card(struct scene *s, struct pack_buffer *f)
{
    struct sl_pack_header head = { .locker = s->vault->lockers[0].id, .number = s->number };
    struct sl_view path = { (const uint8_t *)"a.bin", 5 };
    struct pack_range here = { .bytes = BYTES };
    struct sl_buf bytes = sl_buf_upto(BYTES);
    char text[FOLDER_TEXT * 2];
    struct stat st;

    (void)snprintf(text, sizeof text, "%s/a.bin", s->dir);
    CHECK_EQ(stat(text, &st), 0);
    here.stamp.size = BYTES;
    here.stamp.mtime_s = st.st_mtim.tv_sec;
    here.stamp.mtime_ns = (uint32_t)st.st_mtim.tv_nsec;
    memcpy(head.production, s->vault->production, sizeof head.production);
    memcpy(head.session, s->o.session->session.session, sizeof head.session);
    sl_pack_begin(f->pack, &head);
    CHECK_EQ(sl_secret_new_random(SL_AGE_PAYLOAD_KEY_BYTES, &f->pack->key, NULL), SL_OK);
    f->ranges.count = 0;
    f->ranges.paths.len = 0;
    CHECK_EQ(sl_offload_add_pack_range(f, path, &here, NULL), SL_OK);
    for (size_t i = 0; i < BYTES; i++) {
        uint8_t one = (uint8_t)(i * 31 + i / 251);
        CHECK_EQ(sl_buf_put(&bytes, (struct sl_view){ &one, 1 }, NULL), SL_OK);
    }
    sl_pack_append(f->pack, sl_buf_view(&bytes));
    f->content_bytes = BYTES;
    sl_buf_clear(&bytes);
}

static sl_rc feed(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    struct scene *s = (struct scene *)job; /* struct offload is its first member */

    (void)item;
    read_card(s, &s->o.buffers[0]);
    if (s->before != NULL)
        s->before(s, &s->o.buffers[0]);
    sl_pipeline_end_input(line);
    return sl_pipeline_push(line, &s->o.buffers[0], err);
}

static sl_rc alter(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    struct scene *s = job;

    if (s->between != NULL)
        s->between(s, item);
    return sl_pipeline_push(line, item, err);
}

static sl_rc count(void *job, void *item, struct sl_pipeline *line, struct sl_err *err)
{
    struct scene *s = job;

    (void)line;
    (void)err;
    (void)item;
    s->left++;
    return SL_OK;
}

static sl_rc run(struct scene *s, struct sl_err *err)
{
    static const struct sl_pipeline_stage stages[] = {
        { feed, 1, 0 },  { sl_offload_encrypt_stage, 1, 1 },
        { alter, 1, 1 }, { sl_offload_verify_pack_stage, 1, 1 },
        { count, 1, 9 },
    };

    s->left = 0;
    return sl_pipeline_run(stages, sizeof stages / sizeof *stages, true, s, err);
}

/* ---- what is altered ---- */

static unsigned seat_altered;
static uint64_t byte_altered;

static void alter_shard(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    ((uint8_t *)(uintptr_t)f->slices[seat_altered])[byte_altered] ^= 8;
}

static void alter_key(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    sl_secret_fill(f->pack->key)[5] ^= 1;
}

static void alter_head(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    f->pack->header.number++;
}

static void alter_content(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    f->pack->payload[SL_PACK_HEADER_BYTES + byte_altered] ^= 1; /* within the first chunk */
}

static void alter_claim(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    f->content_bytes--; /* the last byte would count as padding */
}

static void forget_a_byte(struct scene *s, struct pack_buffer *f)
{
    (void)s;
    f->ranges.at[0].offset++;
    f->ranges.at[0].bytes--;
}

static void check__lets_a_good_pack_through(void)
{
    struct scene s;

    scene_new(&s);
    for (s.number = 0; s.number < 7; s.number++) {
        struct sl_err err = { 0 };
        CHECK_EQ(run(&s, &err), SL_OK);
        CHECK_EQ(s.left, 1);
        CHECK(s.o.buffers[0].pack->key == NULL); /* wiped when its check has passed */
        if (err.text[0] != '\0')
            printf("# %s\n", err.text);
    }
    scene_end(&s);
}

/* Every seat is decoded from in two packs of any three; an altered byte of it is found there. */
static void check__finds_an_altered_byte_of_each_shard(void)
{
    static const uint64_t at[] = {
        0, 1, 65552, 100000, 250000, SL_SLICE_BYTES / 2, SL_SLICE_BYTES - 1
    };
    struct scene s;

    scene_new(&s);
    s.between = alter_shard;
    for (seat_altered = 0; seat_altered < KEEPERS; seat_altered++) {
        for (size_t i = 0; i < sizeof at / sizeof *at; i++) {
            unsigned found = 0;
            byte_altered = at[i];
            for (s.number = 0; s.number < KEEPERS; s.number++) {
                sl_rc rc = run(&s, NULL);
                CHECK(rc == SL_OK || rc == SL_E_BROKEN);
                CHECK_EQ(s.left, rc == SL_OK ? 1 : 0);
                found += rc == SL_E_BROKEN;
            }
            CHECK_EQ(found, NEED);
        }
    }
    scene_end(&s);
}

static void check__finds_what_else_is_altered(void)
{
    static const struct {
        const char *what;
        void (*before)(struct scene *s, struct pack_buffer *f);
        void (*between)(struct scene *s, struct pack_buffer *f);
        const char *kind, *words;
    } rows[] = {
        { "the key", NULL, alter_key, "", "" },
        { "what the entry will say", NULL, alter_head, "", "its header says that it is pack" },
        { "content before it is sealed", alter_content, NULL, "card-read", "'a.bin'" },
        { "how much content there is", NULL, alter_claim, "", "follows its content" },
        { "where content lies", NULL, forget_a_byte, "card-read", "'a.bin'" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct scene s;
        struct sl_err err = { 0 };
        scene_new(&s);
        byte_altered = 777;
        s.before = rows[i].before;
        s.between = rows[i].between;
        CHECK_EQ(run(&s, &err), SL_E_BROKEN);
        CHECK_EQ(s.left, 0);
        CHECK(strcmp(err.kind, rows[i].kind) == 0);
        CHECK(strstr(err.text, rows[i].words) != NULL && strstr(err.text, "checking pack") != NULL);
        if (strstr(err.text, rows[i].words) == NULL)
            printf("# %s: %s\n", rows[i].what, err.text);
        scene_end(&s);
    }
}

/* The byte is named, counted in the file. */
/* ---- seal waits for the hand that hashes ---- */

/* The last pieces of the pack are still to be hashed when the flight comes to be sealed. */
static void hash_beside(struct scene *s, struct pack_buffer *f)
{
    const size_t piece = 1u << 20;

    for (size_t i = 0; i < HASHING_PIECES - 1; i++) {
        struct iovec here = { f->pack->payload + i * piece, piece };
        sl_content_hash_update(s->alone, (struct sl_view){ here.iov_base, piece });
        CHECK_EQ(sl_hashing_submit(&s->o, &here, piece, NULL), SL_OK);
    }
    f->pieces_to_hash = s->o.hashing.posted;
}

static void seal__changes_nothing_that_is_not_hashed_yet(void)
{
    struct sl_content_digest beside, alone;
    struct scene s;

    scene_new(&s);
    CHECK_EQ(sl_content_hash_new(&s.o.reader.hash, NULL), SL_OK);
    CHECK_EQ(sl_content_hash_new(&s.alone, NULL), SL_OK);
    s.before = hash_beside;
    CHECK_EQ(run(&s, NULL), SL_OK);
    sl_hashing_wait_for_pieces(&s.o, UINT64_MAX);
    sl_content_hash_digest(s.o.reader.hash, &beside);
    sl_content_hash_digest(s.alone, &alone);
    CHECK_EQ(memcmp(beside.sha256, alone.sha256, sizeof alone.sha256), 0);
    sl_hashing_stop_worker(&s.o);
    sl_content_hash_free(s.o.reader.hash);
    sl_content_hash_free(s.alone);
    scene_end(&s);
}

static void check__says_which_byte_differs(void)
{
    struct scene s;
    struct sl_err err = { 0 };

    scene_new(&s);
    s.before = alter_content;
    byte_altered = 4321;
    CHECK_EQ(run(&s, &err), SL_E_BROKEN);
    CHECK(strcmp(err.kind, "card-read") == 0 && strstr(err.text, " 4321:") != NULL);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(check__lets_a_good_pack_through),
        CASE(check__finds_an_altered_byte_of_each_shard),
        CASE(check__finds_what_else_is_altered),
        CASE(check__says_which_byte_differs),
        CASE(seal__changes_nothing_that_is_not_hashed_yet),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
