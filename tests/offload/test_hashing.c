/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Hashing beside the reader gives what hashing by turns would, whatever the pieces are; and what
 * was waited for may change in memory at once.
 */
#include "check.h"
#include "offload/internal.h"

#define PIECE  (512u << 10)
#define ROUNDS 40u

struct scene {
    struct offload o;
    struct sl_offload_args in;
    struct sl_content_hash *alone; /* hashes the same by turns */
};

static void scene_new(struct scene *s, bool one_thread)
{
    *s = (struct scene){ .in.one_thread = one_thread };
    s->o.args = &s->in;
    CHECK_EQ(sl_content_hash_new(&s->o.reader.hash, NULL), SL_OK);
    CHECK_EQ(sl_content_hash_new(&s->alone, NULL), SL_OK);
}

static void scene_end(struct scene *s)
{
    sl_hashing_stop_worker(&s->o);
    sl_content_hash_free(s->o.reader.hash);
    sl_content_hash_free(s->alone);
}

static void fill(uint8_t *at, size_t bytes, unsigned round)
{
    for (size_t i = 0; i < bytes; i++)
        at[i] = (uint8_t)(i * 7 + i / 253 + round * 31);
}

/* Hand over `bytes` in slots that do not hang together. */
static void put(struct scene *s, uint8_t *at, size_t bytes)
{
    struct iovec slots[4];

    for (size_t i = 0; i < 4; i++)
        slots[i] = (struct iovec){ at + i * (PIECE / 4), PIECE / 4 };
    CHECK_EQ(sl_hashing_submit(&s->o, slots, bytes, NULL), SL_OK);
    sl_content_hash_update(s->alone, (struct sl_view){ at, bytes });
}

static void check_same(struct scene *s)
{
    struct sl_content_digest beside, alone;

    sl_hashing_wait_for_pieces(&s->o, UINT64_MAX);
    sl_content_hash_digest(s->o.reader.hash, &beside);
    sl_content_hash_digest(s->alone, &alone);
    CHECK_EQ(memcmp(beside.sha256, alone.sha256, sizeof alone.sha256), 0);
    CHECK_EQ(memcmp(beside.xxh128, alone.xxh128, sizeof alone.xxh128), 0);
}

static void hashing__gives_what_hashing_by_turns_gives(void)
{
    static const size_t sizes[] = { PIECE, PIECE - 1, HASHING_BYTES_MIN, HASHING_BYTES_MIN - 1,
                                    1,     PIECE };
    static uint8_t bytes[ROUNDS][PIECE];
    struct scene s;

    scene_new(&s, false);
    for (unsigned i = 0; i < ROUNDS; i++) {
        fill(bytes[i], PIECE, i);
        put(&s, bytes[i], sizes[i % (sizeof sizes / sizeof sizes[0])]);
    }
    check_same(&s);
    scene_end(&s);
}

/* Two flights by turns, as the sealing stage uses them: each is altered as soon as its own pieces
 * are hashed, whatever is still to be done of the other. */
static void hashing__leaves_alone_what_was_waited_for(void)
{
    static uint8_t flights[2][PIECE];
    uint64_t hashed[2] = { 0 };
    struct scene s;

    scene_new(&s, false);
    for (unsigned i = 0; i < ROUNDS; i++) {
        sl_hashing_wait_for_pieces(&s.o, hashed[i % 2]);
        fill(flights[i % 2], PIECE, i);
        put(&s, flights[i % 2], PIECE);
        hashed[i % 2] = s.o.hashing.posted;
    }
    check_same(&s);
    scene_end(&s);
}

static void hashing__starts_no_thread_for_short_pieces_or_with_one(void)
{
    static uint8_t bytes[PIECE];
    struct scene s;

    scene_new(&s, false);
    put(&s, bytes, HASHING_BYTES_MIN - 1);
    CHECK(s.o.hashing.thread == NULL);
    check_same(&s);
    scene_end(&s);
    scene_new(&s, true);
    put(&s, bytes, PIECE);
    CHECK(s.o.hashing.thread == NULL);
    check_same(&s);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(hashing__gives_what_hashing_by_turns_gives),
        CASE(hashing__leaves_alone_what_was_waited_for),
        CASE(hashing__starts_no_thread_for_short_pieces_or_with_one),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return 1;
    return check_run(cases, sizeof cases / sizeof *cases);
}
