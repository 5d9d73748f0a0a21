/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A production with one roll, for the tests of repair. It knows the true bytes of every shard, and
 * can rot, forge and judge the keepers' copies. Keepers are numbered from 1.
 */
#pragma once

#include "api/insider.h"
#include "transfer/fetch.h"

#define SITE_PACKS_MAX 4u

enum copy { COPY_ABSENT, COPY_TRUE, COPY_ROTTEN, COPY_FORGED };

struct site {
    struct world w;
    struct insider keys; /* its journal holds the session's keys */
    struct sl_vault *vault;
    struct sl_journal_session session;
    struct sl_tag_key tag_key;
    unsigned packs;
    uint8_t *slices[SITE_PACKS_MAX][SL_NEED_MAX]; /* the k data shards of each pack */
    const char *home;                             /* that repairs; NULL: the administrator's */
    struct sl_repaired done;                      /* by the last repair */
};

static uint8_t site_buffer[SL_SHARD_BYTES], site_truth[SL_SHARD_BYTES];

/* Call it after the list of keepers has changed. */
static inline void site_load_vault(struct site *s)
{
    const struct sl_passphrase_from none = { .fd = -1 };
    SL_AUTO_FREE(home) *home = NULL;

    sl_vault_free(SL_TAKE(s->vault));
    CHECK_EQ(sl_home_open(sl_os_real(), world_path(&s->w, "abroad"), false, &home, NULL), SL_OK);
    world_must(sl_home_load_vault(home, NULL, &none, NULL, &s->vault, NULL) == SL_OK, "vault");
}

static inline uint8_t site_shard(const struct site *s, unsigned keeper)
{
    uint8_t number = 0;
    bool given = false;

    CHECK(sl_fetch_find_shard_number(&s->session.summary, &s->vault->keepers[keeper - 1], &number,
                                     &given));
    return number;
}

static inline const char *site_path(const struct site *s, unsigned keeper, unsigned pack,
                                    uint32_t attempt)
{
    const struct insider now = { .w = s->keys.w, .vault = s->vault };
    struct sl_object name;

    sl_object_derive_name_wrapped(&s->session.name_key, SL_OBJECT_SHARD,
                                  &s->vault->keepers[keeper - 1].id, pack, site_shard(s, keeper),
                                  attempt, &name);
    return insider_path(&now, keeper, &name);
}

static inline bool site_read(const char *path, uint8_t *to)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    if (fd < 0)
        return false;
    CHECK_EQ(read(fd, to, SL_SHARD_BYTES), SL_SHARD_BYTES);
    CHECK_EQ(close(fd), 0);
    return true;
}

static inline void site_new(struct site *s, unsigned keepers, unsigned need, unsigned packs)
{
    *s = (struct site){ .packs = packs };
    world_new(&s->w, keepers, need);
    world_file(&s->w, "card/clip.mov", 1, (size_t)(packs - 1) * need * SL_SHARD_BYTES + 100000);
    CHECK_EQ(world_offload(&s->w, NULL, "A001", NULL), SL_OK);
    insider_enter(&s->keys, &s->w);
    insider_look(&s->keys);
    site_load_vault(s);
    const struct sl_roll roll = sl_journal_roll_at(s->keys.journal, 0);
    world_must(roll.packs == packs, "the number of packs");
    s->session = sl_journal_session_at(s->keys.journal,
                                       sl_journal_roll_part(s->keys.journal, &roll, 0).session);
    CHECK_EQ(sl_keyring_unwrap_to_secret(&s->session.tag_key, &s->tag_key.bytes, NULL), SL_OK);
    for (unsigned pack = 0; pack < packs; pack++) {
        for (unsigned keeper = 1; keeper <= need; keeper++) {
            uint8_t *slice = s->slices[pack][keeper - 1] = malloc(SL_SHARD_BYTES);
            world_must(slice != NULL && site_read(site_path(s, keeper, pack, 0), slice), "a shard");
        }
    }
}

static inline void site_end(struct site *s)
{
    for (unsigned pack = 0; pack < s->packs; pack++)
        for (unsigned i = 0; i < SL_NEED_MAX; i++)
            free(s->slices[pack][i]);
    sl_secret_free(s->tag_key.bytes);
    sl_vault_free(s->vault);
    insider_end(&s->keys);
    world_end(&s->w);
}

/* Computes a shard into site_truth. A forged one has one other bit, and tags that are valid. */
static inline void site_compute(const struct site *s, unsigned keeper, unsigned pack, bool forged)
{
    const struct sl_shard_id id = { &s->tag_key, pack, site_shard(s, keeper) };
    uint8_t *slice = site_truth + SL_SHARD_HEADER_BYTES, numbers[SL_NEED_MAX];
    const uint8_t *from[SL_NEED_MAX];

    for (unsigned i = 0; i < s->w.need; i++) {
        numbers[i] = site_shard(s, i + 1);
        from[i] = s->slices[pack][i] + SL_SHARD_HEADER_BYTES;
    }
    CHECK_EQ(sl_shard_rebuild_slice(s->w.need, numbers, from, site_shard(s, keeper), slice, NULL),
             SL_OK);
    slice[5000] ^= forged ? 1 : 0;
    sl_shard_header_make(s->keys.tags, &id, slice, site_truth);
}

static inline enum copy site_judge(const struct site *s, unsigned keeper, unsigned pack,
                                   uint32_t attempt)
{
    const struct sl_shard_id id = { &s->tag_key, pack, site_shard(s, keeper) };
    const struct sl_view bytes = { site_buffer, SL_SHARD_BYTES };

    if (!site_read(site_path(s, keeper, pack, attempt), site_buffer))
        return COPY_ABSENT;
    site_compute(s, keeper, pack, false);
    if (memcmp(site_buffer, site_truth, SL_SHARD_BYTES) == 0)
        return COPY_TRUE;
    return sl_shard_verify(s->keys.tags, &id, bytes, NULL, NULL) == SL_OK ? COPY_FORGED
                                                                          : COPY_ROTTEN;
}

static inline void site_rot(const char *path)
{
    CHECK_EQ(chmod(path, 0600), 0);
    const int fd = open(path, O_WRONLY | O_CLOEXEC);
    CHECK_EQ(pwrite(fd, "rottenness", 10, 9000), 10);
    CHECK_EQ(close(fd), 0);
}

static inline void site_forge(const struct site *s, unsigned keeper, unsigned pack,
                              uint32_t attempt)
{
    const char *path = site_path(s, keeper, pack, attempt);

    site_compute(s, keeper, pack, true);
    world_folders_to(&s->w, path + strlen(s->w.dir) + 1);
    (void)unlink(path);
    CHECK_EQ(folder_write(path, site_truth, SL_SHARD_BYTES), 0);
}

static inline const char *site_home(const struct site *s)
{
    return s->home != NULL ? s->home : "abroad";
}

/* Makes the key folder "caretaker", of a member who has no locker. */
static inline void site_invite_caretaker(struct site *s)
{
    static struct sl_invited invited;
    struct world *w = &s->w;
    struct sl_contact_shown shown;
    struct sl_accepted accepted;
    struct sl *sl = world_start(w, NULL);

    const struct sl_person_new person = { world_at(w, "caretaker"), "Caretaker",
                                          world_path(w, "caretaker.card") };
    CHECK_EQ(sl_contact_make_file(sl, &person, &shown, &w->err), SL_OK);
    const struct sl_invite invite = { .at = world_at(w, "abroad"),
                                      .contact = world_path(w, "caretaker.card") };
    CHECK_EQ(sl_invite_person(sl, &invite, &invited, &w->err), SL_OK);
    const struct sl_accept accept = { .at = world_at(w, "caretaker"),
                                      .invitation = world_path(w, "caretaker.invite") };
    CHECK_EQ(world_finish(w, sl, sl_accept_invitation(sl, &accept, NULL, &accepted, &w->err)),
             SL_OK);
}

static inline sl_rc site_repair_as(struct site *s, const struct sl_os *os, const char *home,
                                   struct sl_repair job)
{
    struct sl *sl = world_start(&s->w, os);

    job.at = world_at(&s->w, home);
    job.one_thread = !s->w.threads;
    return world_finish(&s->w, sl, sl_repair_run(sl, &job, &s->done, &s->w.err));
}

static inline sl_rc site_repair(struct site *s)
{
    return site_repair_as(s, NULL, site_home(s), (struct sl_repair){ 0 });
}

static inline void site_mark_lost(struct site *s, unsigned keeper)
{
    const struct sl_key_location at = world_at(&s->w, site_home(s));
    struct sl *sl = world_start(&s->w, NULL);
    const struct sl_keeper_loss loss = { .at = at, .name = s->vault->keepers[keeper - 1].alias };

    CHECK_EQ(
        world_finish(&s->w, sl,
                     sl_keeper_mark_lost(sl, &loss, &(struct sl_keeper_doubt){ 0 }, &s->w.err)),
        SL_OK);
}
