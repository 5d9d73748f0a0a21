/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A reader with no memory: a home that was just restored from the recovery phrase. Each such home
 * meets the same entries in another order.
 */
#pragma once

#include <glob.h>

#include "api/recovery_phrase.h"
#include "members/recovery_record.h"
#include "open_production/open.h"

#define RESTORED        "restored"
#define RESTORED_ORDERS 3u /* of reading, that a test tries */

static uint32_t restored_seed;
static size_t restored_keepers; /* how many the recovery record has */

/* Leave a recovery record at the keepers. Returns the recovery phrase. */
static inline struct sl_phrase restored_prepare(struct team *c, const char *who)
{
    const struct sl_phrase words = words_of(c, who);
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_recovery_record_stored left;
    struct sl_production o = { 0 };

    team_must(c, sl_production_open(sl, &at, &o, &c->w.err), who);
    restored_keepers = o.vault->keeper_count;
    sl_production_clear(&o);
    team_must(c, world_finish(&c->w, sl, sl_store_recovery_record(sl, &at, &left, &c->w.err)), who);
    restored_seed = (uint32_t)check_seed(1);
    return words;
}

/* Move about two thirds of the stored entries out of sight, or back. */
static inline void restored_hide(const struct team *c, const glob_t *stored_entries, uint32_t seed,
                                 bool away)
{
    for (size_t i = 0; i < stored_entries->gl_pathc; i++) {
        char hidden[FOLDER_TEXT + 32];
        seed = seed * 1664525u + 1013904223u;
        (void)snprintf(hidden, sizeof hidden, "%s/hidden-%zu", c->w.dir, i);
        if ((seed >> 16) % 3 != 0)
            CHECK_EQ(away ? rename(stored_entries->gl_pathv[i], hidden)
                          : rename(hidden, stored_entries->gl_pathv[i]),
                     0);
    }
}

/* A home reads what it remembers first. So a look at a part of the entries changes their order. */
static inline void restored_shuffle(struct team *c, uint32_t seed)
{
    SL_AUTO_CLEAR(production) o = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, RESTORED);
    glob_t stored_entries;

    world_must(glob(world_path(&c->w, "keepers/*/*/s/*/*"), 0, NULL, &stored_entries) == 0,
               "entries");
    folder_remove(world_path(&c->w, RESTORED "/productions/film/seen")); /* from the restore */
    team_must(c, sl_production_open(sl, &at, &o, &c->w.err), RESTORED);
    o.vault->keeper_count = restored_keepers; /* the restore has chosen the others in order 0 */
    team_must(c, sl_home_overwrite_vault(o.home, o.vault, o.passphrase, &c->w.err), RESTORED);
    restored_hide(c, &stored_entries, seed, true);
    team_must(c,
              sl_journal_load_with_home(o.home, o.vault, false, SL_TIMEOUT_INTERACTIVE, NULL, &j,
                                        &c->w.err),
              "a part of the journal");
    restored_hide(c, &stored_entries, seed, false);
    globfree(&stored_entries);
    sl_journal_free(SL_TAKE(j));
    sl_production_clear(&o);
    sl_end(sl);
}

/* Make the home RESTORED anew. `order` 0 reads the entries as the keepers list them. */
static inline void restored_home(struct team *c, const struct sl_phrase *words, unsigned order)
{
    folder_remove(world_path(&c->w, RESTORED));
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_person_restore job = { .at = world_at(&c->w, RESTORED),
                                     .phrase = { .fd = pipe_of(said(words, 0, "")) },
                                     .keeper = world_keeper(&c->w, 1) };
    struct sl_person_restored come;

    team_must(c, world_finish(&c->w, sl, sl_person_restore(sl, &job, &come, &c->w.err)), RESTORED);
    (void)close(job.phrase.fd);
    if (order > 0)
        restored_shuffle(c, restored_seed + order - 1);
}
