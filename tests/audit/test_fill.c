/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper that was added is given its shards and entries by the care key alone; a run that is
 * killed at any call goes on with the next, and leaves nothing half-written.
 */
#include "audit/packs.h"

#include <sys/wait.h>

#define ADDED   KEEPER_SLOTS /* its place, and the number of its shards */
#define ENTRIES 3u

#ifdef CHECK_SANITIZED
#define EVERY 61u
#elif !defined(EVERY) /* by hand, every single one: CFLAGS=-DEVERY=1u */
#define EVERY 29u
#endif

static uint8_t should[PACKS][SL_SHARD_BYTES], is[SL_SHARD_BYTES]; /* its shards; one that it has */

/* One more folder, empty. */
static void add_keeper(struct packs *p)
{
    struct sl_keeper_info *k = &p->writer.vault->keepers[ADDED];

    sl_id_generate(&k->id);
    k->shard = ADDED;
    (void)snprintf(k->alias, sizeof k->alias, "barn");
    (void)snprintf(k->url, sizeof k->url, "%s", folder_path(p->writer.dir, "barn"));
    (void)snprintf(k->labels, sizeof k->labels, "device=barn");
    p->writer.vault->keeper_count = ADDED + 1;
    for (uint64_t pack = 0; pack < PACKS; pack++)
        packs_shard(p, pack, ADDED, should[pack]);
}

static void empty_it(struct packs *p)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const struct sl_keeper_info *at = &p->writer.vault->keepers[ADDED];

    folder_remove(at->url);
    CHECK_EQ(mkdir(at->url, 0700), 0);
    CHECK_EQ(fake_reach(sl_os_real(), at->url, &at->id, true, &k, NULL), SL_OK);
    packs_read(p);
}

static sl_rc fill(struct packs *p, bool dry_run, struct sl_filled *ret)
{
    struct sl_audit_args in = packs_in(p);
    struct sl_err err = { 0 };

    *ret = (struct sl_filled){ 0 };
    sl_rc rc = sl_audit_fill_keeper(&in, ADDED, dry_run, ret, &err);
    if (rc != SL_OK)
        printf("# %.*s\n", (int)strcspn(err.text, "\n"), err.text);
    return rc;
}

static bool has_all(const struct packs *p)
{
    bool right = true;

    for (uint64_t pack = 0; pack < PACKS; pack++) {
        int fd = open(packs_path(p, ADDED, pack, ADDED), O_RDONLY | O_CLOEXEC);
        right &= read(fd, is, sizeof is) == (ssize_t)sizeof is;
        right &= memcmp(is, should[pack], sizeof is) == 0;
        (void)close(fd);
    }
    return right;
}

static void begin(struct packs *p)
{
    packs_new(p, SL_VERDICT_ALL);
    add_keeper(p);
    empty_it(p);
}

/* DEED-18 */
static void fill__makes_the_very_shards_and_sends_nothing_twice(void)
{
    struct sl_filled f;
    struct packs p;

    begin(&p);
    CHECK_EQ(fill(&p, true, &f), SL_OK);
    CHECK_EQ(f.shards, PACKS);
    CHECK_EQ(f.entries, ENTRIES);
    CHECK(access(packs_path(&p, ADDED, 0, ADDED), F_OK) != 0);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    CHECK_EQ(f.shards, PACKS);
    CHECK_EQ(f.entries, ENTRIES);
    CHECK(has_all(&p));
    packs_read(&p);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    CHECK_EQ(f.shards + f.entries, 0);
    CHECK_EQ(f.had_shards, PACKS);
    CHECK_EQ(f.had_entries, ENTRIES);
    packs_end(&p);
}

/* Its disk was away while the journal was read: that says nothing of what lies there. */
static void fill__gives_nothing_twice_to_who_could_not_be_asked(void)
{
    char away[FOLDER_TEXT];
    struct sl_filled f;
    struct packs p;

    begin(&p);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    const char *url = p.writer.vault->keepers[ADDED].url;
    (void)snprintf(away, sizeof away, "%s", folder_path(p.writer.dir, "away"));
    CHECK_EQ(rename(url, away), 0);
    packs_read(&p);
    CHECK_EQ(rename(away, url), 0);
    CHECK_EQ(fill(&p, false, &f), SL_E_RETRY);
    CHECK_EQ(f.entries, 0);
    packs_read(&p);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    CHECK_EQ(f.had_entries, ENTRIES);
    packs_end(&p);
}

/* A disk that stumbles once has the entry all the same. */
static void fill__gives_nothing_twice_after_one_bad_reading(void)
{
    struct sl_filled f;
    struct packs p;

    begin(&p);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    sl_journal_free(SL_TAKE(p.journal));
    CHECK_EQ(sl_journal_load(&p.os.fault.os, p.writer.vault, true, NULL, &p.journal, NULL), SL_OK);
    p.os.fault.chosen = FAULT_BIT(CALL_PREADV);
    p.os.fault.why = EIO;
    p.os.fault.at = 1;
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    CHECK(os_fault_hit(&p.os.fault));
    CHECK_EQ(f.entries, 0);
    CHECK_EQ(f.had_entries, ENTRIES);
    packs_end(&p);
}

static void fill__says_what_it_cannot_rebuild_and_gives_the_rest(void)
{
    struct sl_filled f;
    struct packs p;

    begin(&p);
    CHECK_EQ(unlink(packs_path(&p, 0, 1, 0)), 0);
    CHECK_EQ(unlink(packs_path(&p, 2, 1, 2)), 0);
    CHECK_EQ(fill(&p, false, &f), SL_E_BROKEN);
    CHECK_EQ(f.unbuilt, 1);
    CHECK_EQ(f.shards, PACKS - 1);
    CHECK_EQ(f.entries, ENTRIES);
    packs_end(&p);
}

static void expect_all_shards(void *who, const struct sl_progress *progress)
{
    CHECK(progress->all_bytes != PACKS * SL_SHARD_BYTES || has_all(who));
}

static void fill__copies_missing_shards_before_it_reads_the_others(void)
{
    struct sl_filled f;
    struct packs p;

    begin(&p);
    CHECK_EQ(fill(&p, false, &f), SL_OK);
    CHECK_EQ(unlink(packs_path(&p, ADDED, PACKS - 1, ADDED)), 0);
    packs_read(&p);
    p.voice = (struct sl_reporter){ .progress = expect_all_shards, .ctx = &p };
    struct sl_audit_args in = packs_in(&p);
    in.one_thread = true;
    CHECK_EQ(sl_audit_fill_keeper(&in, ADDED, false, &f, NULL), SL_OK);
    packs_end(&p);
}

static int half_written(const struct packs *p)
{
    char id[SL_ID_TEXT], path[SL_ID_TEXT + 16];

    sl_id_text(&p->writer.vault->keepers[ADDED].id, id);
    (void)snprintf(path, sizeof path, "barn/%s/t", id);
    return folder_names(folder_path(p->writer.dir, path));
}

/* True: it came to its end before that call. */
static bool dies_at(struct packs *p, uint64_t call)
{
    struct sl_filled f;
    int status = 0;

    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        p->os.dies_at = call;
        _exit(fill(p, false, &f) == SL_OK ? 0 : 1);
    }
    CHECK(child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status));
    CHECK(WEXITSTATUS(status) == 0 || WEXITSTATUS(status) == WORLD_KILLED);
    return WEXITSTATUS(status) != WORLD_KILLED;
}

static void fill__killed_at_any_call_goes_on(void)
{
    struct sl_filled f;
    struct packs p;
    uint64_t call = 1;

    packs_new(&p, SL_VERDICT_ALL);
    add_keeper(&p);
    for (bool ended = false; !ended && check_failures == 0; call += EVERY) {
        empty_it(&p);
        ended = dies_at(&p, call);
        packs_read(&p);
        CHECK_EQ(p.journal->keepers[ADDED].lied, 0);
        CHECK_EQ(fill(&p, false, &f), SL_OK);
        CHECK_EQ(f.shards + f.had_shards, PACKS);
        CHECK_EQ(f.entries + f.had_entries, ENTRIES);
        CHECK(has_all(&p));
        CHECK_EQ(half_written(&p), 0);
        if (check_failures > 0)
            printf("# that was with the kill at call %ju\n", (uintmax_t)call);
    }
    printf("# a filling has about %ju calls\n", (uintmax_t)call);
    CHECK(call > 50);
    packs_end(&p);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(fill__makes_the_very_shards_and_sends_nothing_twice),
        CASE(fill__gives_nothing_twice_to_who_could_not_be_asked),
        CASE(fill__gives_nothing_twice_after_one_bad_reading),
        CASE(fill__says_what_it_cannot_rebuild_and_gives_the_rest),
        CASE(fill__copies_missing_shards_before_it_reads_the_others),
        CASE(fill__killed_at_any_call_goes_on),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
