/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Any two of four keepers give a pack back: whom that asks, what is said of each, and that one who
 * takes connections and says nothing holds nobody up for long.
 */
#include "transfer/fetch.h"

#include <arpa/inet.h>
#include <sys/socket.h>

#include "check.h"
#include "crypto/aead.h"
#include "fake/keeper_address.h"
#include "fake/vault.h"

#define KEEPERS 4u
#define NEED    2u
#define PACKS   8u

struct film {
    char dir[FOLDER_TEXT];
    struct sl_vault *vault;
    struct sl_handle_pool *hands;
    struct sl_fetcher *gather;
    struct sl_reporter voice;
    struct sl_session_summary session;
    struct sl_keeper_slot seats[SL_KEEPERS_MAX];
    struct sl_name_key names;
    struct sl_tag_key tags;
    struct sl_keyring *keys;
    uint32_t away; /* keepers, when the gathering begins */
    int silent;    /* listens where the last keeper is, and never answers */
};

static uint8_t whole[KEEPERS][SL_SHARD_BYTES]; /* of every pack: their names and tags differ */

static void path_of(const struct film *f, unsigned place, uint64_t pack, char ret[FOLDER_TEXT * 2])
{
    const struct sl_keeper_info *at = &f->vault->keepers[place];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    struct sl_object o;

    sl_object_derive_name(&f->names, SL_OBJECT_SHARD, &at->id, pack, at->shard, 0, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&at->id, id);
    (void)snprintf(ret, FOLDER_TEXT * 2, "%.300s/%s/%s", at->url, id, text);
}

static void put(const struct film *f, unsigned place, uint64_t pack)
{
    const struct sl_keeper_info *at = &f->vault->keepers[place];
    struct sl_shard_id id = { &f->tags, pack, at->shard };
    struct sl_view bytes = { whole[place], SL_SHARD_BYTES };
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(aead) *a = NULL;
    struct sl_object o;

    CHECK_EQ(sl_aead_new(&a, NULL), SL_OK);
    sl_shard_header_make(a, &id, whole[place] + SL_SHARD_HEADER_BYTES, whole[place]);
    sl_object_derive_name(&f->names, SL_OBJECT_SHARD, &at->id, pack, at->shard, 0, &o);
    CHECK_EQ(fake_reach(sl_os_real(), at->url, &at->id, true, &k, NULL), SL_OK);
    CHECK_EQ(sl_keeper_put(k, &o, &bytes, 1, NULL), SL_OK);
}

static void film_new(struct film *f)
{
    *f = (struct film){ .silent = -1 };
    folder_new(NULL, f->dir);
    f->vault = fake_vault(f->dir, KEEPERS, NEED);
    CHECK_EQ(sl_keeper_tracker_new(&f->vault->keeper_tracker, NULL), SL_OK);
    CHECK_EQ(sl_secret_new_random(SL_SESSION_KEY_BYTES, &f->names.bytes, NULL), SL_OK);
    CHECK_EQ(sl_secret_new_random(SL_SESSION_KEY_BYTES, &f->tags.bytes, NULL), SL_OK);
    CHECK_EQ(sl_keyring_new(&f->keys, NULL), SL_OK);
    f->session.slots = f->seats;
    f->session.need = NEED;
    f->session.slot_count = KEEPERS;
    for (unsigned i = 0; i < KEEPERS; i++) {
        f->seats[i] = (struct sl_keeper_slot){ f->vault->keepers[i].id, (uint8_t)i };
        CHECK_EQ(mkdir(f->vault->keepers[i].url, 0700), 0);
        for (uint64_t pack = 0; pack < PACKS; pack++)
            put(f, i, pack);
    }
}

static void gather_with(struct film *f, bool one_thread)
{
    CHECK_EQ(sl_handle_pool_new(sl_os_real(), f->vault, SL_TIMEOUT_TRANSFER, &f->hands, NULL),
             SL_OK);
    struct sl_fetcher_args in = { .pool = f->hands,
                                  .reporter = &f->voice,
                                  .buffer_count = NEED + KEEPERS,
                                  .unreachable = f->away,
                                  .one_thread = one_thread,
                                  .connect_early = true };
    CHECK_EQ(sl_fetcher_new(&in, &f->gather, NULL), SL_OK);
}

static void stop(struct film *f)
{
    sl_fetcher_free(SL_TAKE(f->gather));
    sl_handle_pool_free(SL_TAKE(f->hands));
}

static void film_end(struct film *f)
{
    stop(f);
    if (f->silent >= 0)
        (void)close(f->silent);
    sl_keyring_free(f->keys);
    sl_secret_free(f->names.bytes);
    sl_secret_free(f->tags.bytes);
    sl_keeper_tracker_free(f->vault->keeper_tracker);
    sl_vault_free(f->vault);
    folder_remove(f->dir);
}

static struct sl_pack_ref pack_at(const struct film *f, uint64_t number)
{
    return (struct sl_pack_ref){
        .session = f->session,
        .name_key = sl_keyring_wrap(f->keys, sl_secret_expose(f->names.bytes).at),
        .tag_key = sl_keyring_wrap(f->keys, sl_secret_expose(f->tags.bytes).at),
        .number = number,
    };
}

/* What the keepers say of one pack; how many shards were right. */
static unsigned gather(struct film *f, uint64_t number, struct sl_fetched_shards *ret)
{
    struct sl_pack_ref p = pack_at(f, number);

    CHECK_EQ(sl_fetcher_get_shards(f->gather, &p, ret, NULL), SL_OK);
    unsigned count = ret->count;
    for (unsigned i = 0; i < count; i++) {
        CHECK_EQ(ret->number[i], ret->keeper_index[i]);
        CHECK(sl_shard_result_is_valid(&ret->results[ret->keeper_index[i]]));
    }
    sl_fetcher_release_shards(f->gather, ret);
    return count;
}

/* ---- who is asked ---- */

static void gather__asks_k_keepers_and_others_with_every_pack(void)
{
    unsigned asked[KEEPERS] = { 0 };
    struct sl_fetched_shards g;
    struct film f;

    film_new(&f);
    gather_with(&f, true);
    for (uint64_t pack = 0; pack < PACKS; pack++) {
        CHECK_EQ(gather(&f, pack, &g), NEED);
        for (unsigned i = 0; i < KEEPERS; i++)
            asked[i] += g.results[i].asked ? 1 : 0;
    }
    for (unsigned i = 0; i < KEEPERS; i++)
        CHECK_EQ(asked[i], PACKS * NEED / KEEPERS);
    film_end(&f);
}

static void spoil(const struct film *f, unsigned place, uint64_t pack)
{
    char path[FOLDER_TEXT * 2];

    path_of(f, place, pack, path);
    CHECK_EQ(chmod(path, 0600), 0); /* objects are kept read-only */
    int fd = open(path, O_WRONLY | O_CLOEXEC);
    CHECK_EQ(pwrite(fd, "spoilt", 6, SL_SHARD_BYTES / 2), 6);
    CHECK_EQ(close(fd), 0);
}

static void lose(const struct film *f, unsigned place, uint64_t pack)
{
    char path[FOLDER_TEXT * 2];

    path_of(f, place, pack, path);
    CHECK_EQ(unlink(path), 0);
}

static void gather__tells_who_lies_from_who_lacks_and_finds_the_others(void)
{
    struct sl_fetched_shards g;
    struct film f;

    film_new(&f);
    spoil(&f, 0, 0);
    lose(&f, 1, 0);
    for (unsigned threads = 0; threads < 2; threads++) {
        gather_with(&f, threads == 0);
        CHECK_EQ(gather(&f, 0, &g), NEED);
        CHECK(g.results[0].finished && g.results[0].state == SL_COPY_ALTERED &&
              g.results[0].first_error.text[0] != '\0');
        CHECK(g.results[1].finished && g.results[1].state == SL_COPY_MISSING &&
              !g.results[1].unfilled);
        stop(&f);
    }
    lose(&f, 2, 0);
    gather_with(&f, false);
    CHECK_EQ(gather(&f, 0, &g), 1);
    film_end(&f);
}

/* It was never given a seat: what it has not, nobody promised. */
static void gather__blames_nobody_that_was_added_later(void)
{
    struct sl_fetched_shards g;
    struct film f;

    film_new(&f);
    f.session.slot_count = KEEPERS - 1;
    lose(&f, KEEPERS - 1, 0);
    lose(&f, 0, 0);
    lose(&f, 1, 0);
    gather_with(&f, true);
    CHECK_EQ(gather(&f, 0, &g), 1);
    CHECK(g.results[KEEPERS - 1].state == SL_COPY_MISSING && g.results[KEEPERS - 1].unfilled);
    CHECK(g.results[0].state == SL_COPY_MISSING && !g.results[0].unfilled);
    film_end(&f);
}

/* ---- proofs ---- */

static void prove__asks_each_keeper_for_its_own(void)
{
    const uint8_t *bytes[SL_KEEPERS_MAX] = { NULL };
    struct film f;

    film_new(&f);
    spoil(&f, 1, PACKS - 1); /* `whole` has the heads of the last pack */
    lose(&f, 2, PACKS - 1);
    for (unsigned threads = 0; threads < 2; threads++) {
        struct sl_shard_result said[SL_KEEPERS_MAX] = { 0 };
        struct sl_pack_ref p = pack_at(&f, PACKS - 1);
        gather_with(&f, threads == 0);
        for (unsigned i = 0; i + 1 < KEEPERS; i++)
            bytes[i] = whole[i];
        CHECK_EQ(sl_fetcher_verify_shards(f.gather, &p, bytes, said, NULL), SL_OK);
        CHECK(sl_shard_result_is_valid(&said[0]));
        CHECK(said[1].finished && said[1].state == SL_COPY_ALTERED);
        CHECK(said[2].finished && said[2].state == SL_COPY_MISSING);
        CHECK(!said[3].finished);
        stop(&f);
    }
    film_end(&f);
}

/* ---- a server that takes connections and says nothing ---- */

static void fall_silent(struct film *f)
{
    struct sl_keeper_info *last = &f->vault->keepers[KEEPERS - 1];
    struct sockaddr_in at = { .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
    socklen_t len = sizeof at;

    f->silent = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    CHECK(bind(f->silent, (struct sockaddr *)&at, len) == 0 && listen(f->silent, 64) == 0 &&
          getsockname(f->silent, (struct sockaddr *)&at, &len) == 0);
    (void)snprintf(last->url, sizeof last->url, "dav://127.0.0.1:%u/x", ntohs(at.sin_port));
}

/* Since the last time. */
static unsigned connections(const struct film *f)
{
    unsigned count = 0;

    for (int fd = 0; (fd = accept(f->silent, NULL, NULL)) >= 0; count++)
        (void)close(fd);
    return count;
}

/* Three shards are needed of which it has one, so that it has to be asked. */
static void gather__asks_a_silent_keeper_once_in_a_command(void)
{
    struct sl_fetched_shards g;
    struct film f;

    film_new(&f);
    f.vault->net.tries = 1;
    f.vault->net.stall_ms = 4000;
    for (uint64_t pack = 0; pack < PACKS; pack++)
        lose(&f, 0, pack);
    f.session.need = 3;
    fall_silent(&f);
    gather_with(&f, true);
    for (uint64_t pack = 0; pack < 3; pack++) {
        CHECK_EQ(gather(&f, pack, &g), 2);
        CHECK(g.results[KEEPERS - 1].finished &&
              g.results[KEEPERS - 1].state == SL_COPY_UNREACHABLE);
    }
    CHECK_EQ(connections(&f), 1);
    stop(&f);
    f.vault->net.stall_ms = 600000;
    f.away = 1u << (KEEPERS - 1);
    gather_with(&f, false); /* the next roll of the same command */
    CHECK_EQ(gather(&f, 0, &g), 2);
    CHECK_EQ(connections(&f), 0);
    film_end(&f);
}

static void gather__waits_for_nobody_where_others_suffice(void)
{
    struct sl_fetched_shards g;
    struct film f;
    bool left = false;

    film_new(&f);
    f.vault->net.stall_ms = 600000;
    fall_silent(&f);
    gather_with(&f, false);
    for (uint64_t pack = 0; pack < PACKS; pack++) {
        CHECK_EQ(gather(&f, pack, &g), NEED);
        CHECK(!g.results[KEEPERS - 1].finished);
        left |= g.results[KEEPERS - 1].asked;
    }
    CHECK(left);
    film_end(&f); /* breaks off what is under way */
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(gather__asks_k_keepers_and_others_with_every_pack),
        CASE(gather__tells_who_lies_from_who_lacks_and_finds_the_others),
        CASE(gather__blames_nobody_that_was_added_later),
        CASE(prove__asks_each_keeper_for_its_own),
        CASE(gather__asks_a_silent_keeper_once_in_a_command),
        CASE(gather__waits_for_nobody_where_others_suffice),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
