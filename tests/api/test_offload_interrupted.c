/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An offload that ends early closes its open part with the packs that were delivered. The next run
 * encrypts only the rest, and its verdict is true. No pack number is encrypted twice under one file
 * key, whatever happens. The production is any 1 of 3 connected disks, on the simulated desk.
 *
 *     FIRST=1001 RUNS=5000 test_api_offload_interrupted     other random cards, and more
 */
#define NEED 1u

#include "api/guided_offload_fixture.h"
#include "api/simulator_events.h"
#include "api/simulator_open_part.h"
#include "crypto/age.h"
#include "sample.h"

#define CONNECTED 3u

/* The packs that may be encrypted and not delivered when a run ends. With threads, there are three
 * pack buffers, and each disk may have a batch of four shards that it has not synced yet. */
#define IN_FLIGHT         1u
#define IN_FLIGHT_THREADS 7u

enum mode { ORDINARY, GUIDED, BROWSER, MODES };

static const enum ending ENDINGS[] = { ENDS_STOPPED, ENDS_CARD_PULLED, ENDS_MEMORY_FAULT,
                                       ENDS_READS_DIFFER, ENDS_FULL };

#define ENDING_COUNT ((unsigned)(sizeof ENDINGS / sizeof *ENDINGS))

static struct trial {
    enum mode mode;
    bool threads;
    uint64_t seed;
    unsigned runs;
    unsigned kill_at, writes; /* counted from the ending on; 0: no kill */
    size_t bytes_read;        /* from the card, counted likewise */
    unsigned failing_writes;  /* the next ones at the first keeper */
    bool copies_home;         /* at the ending, as a backup program might */
    struct disk home_copy;
} trial;

static unsigned draw(unsigned below)
{
    return (unsigned)(fault_mix(++trial.seed) % below);
}

/* ---- faults ---- */

static int trouble(struct machine *m, struct disk *d, enum fault_call call)
{
    open_part_step();
    if (open_part.struck && trial.copies_home) {
        disk_copy(&trial.home_copy, &m->disks[HOME]);
        trial.copies_home = false;
    }
    if (open_part.struck && (FAULT_WRITES & FAULT_BIT(call)) != 0 && call != CALL_OPEN)
        m->dead |= ++trial.writes == trial.kill_at;
    if (d != &m->disks[0] || call != CALL_PWRITEV || open_part.packs == 0 ||
        trial.failing_writes == 0)
        return 0;
    trial.failing_writes--;
    return EIO;
}

/* The second read of a pack follows its encryption. Odd seeds spoil it, and even seeds wait for the
 * first read of the next pack, so that wrong bytes are hashed and encrypted. */
static ssize_t misread(struct machine *m, const struct machine_file *f, off_t, size_t got)
{
    if (!open_part.struck || open_part.ending != ENDS_READS_DIFFER || f->disk != &m->disks[CARD])
        return -1;
    trial.bytes_read += got;
    if (trial.seed % 2 == 0 && trial.bytes_read < SL_SHARD_BYTES * 3 / 2)
        return -1;
    return (ssize_t)(fault_mix(m->calls) % got);
}

/* The first keeper and the spool have no room for a shard, but smaller files still fit. A guided
 * offload also ends if only the keeper is full, so odd seeds leave no room there at all. */
static bool is_full(const struct disk *d, size_t file_bytes)
{
    if (!open_part.struck || open_part.ending != ENDS_FULL)
        return false;
    if (trial.mode != ORDINARY && trial.seed % 2 != 0)
        return d == &desk.m.disks[0];
    return file_bytes > SL_SHARD_BYTES / 2 && (d == &desk.m.disks[0] || d == &desk.m.disks[HOME]);
}

static ssize_t write_unless_full(void *self, int fd, const struct iovec *from, int count, off_t at)
{
    size_t end = (size_t)at;

    for (int i = 0; i < count; i++)
        end += from[i].iov_len;
    MACHINE_ENTER(self);
    errno = ENOSPC;
    return is_full(machine_file(m, fd)->disk, end) ? -1 : machine_pwritev(m, fd, from, count, at);
}

/* ---- runs ---- */

static void begin(enum mode mode, bool threads, uint64_t seed)
{
    disk_clear(&trial.home_copy);
    trial = (struct trial){ .mode = mode, .threads = threads, .seed = seed };
    desk_reset();
    desk.w.threads = threads;
    desk.user.stays_out = 1u << CONNECTED;
    desk.m.os.pwritev = write_unless_full;
    desk.m.reads = misread;
    desk.m.trouble = trouble;
}

static void insert_clip(unsigned packs)
{
    desk_card(1, open_part_clip_bytes(packs, NEED));
}

static sl_rc offload(const char *roll, struct open_part plan)
{
    struct sl_offload job = world_offload_job(&desk.w);

    desk_plug_all();
    desk.m.disks[CONNECTED].away = true;
    desk_system(trial.mode == BROWSER);
    plan.m = &desk.m;
    plan.w = &desk.w;
    plan.card = &desk.m.disks[CARD];
    open_part_plan(plan);
    trial.runs++;
    trial.writes = 0;
    trial.bytes_read = 0;
    return trial.mode == ORDINARY ? world_offload_as(&desk.w, &desk.m.os, &job, roll, &desk.v)
                                  : desk_offload(roll);
}

/* Neither the interrupted run nor a check from abroad may call the card safe. */
static void interrupt(struct open_part plan)
{
    CHECK(offload("A001", plan) != SL_OK && !desk.v.safe);
    CHECK(open_part.struck);
    open_part.ending = ENDS_WELL;
    if (trial.kill_at > 0)
        return;
    const struct sl_err ended = desk.w.err;
    CHECK(desk_check("A001", false, false) != SL_OK && !desk.v.safe);
    desk.w.err = ended;
}

/* ---- the oracle ---- */

static bool has_tree(const struct disk *back, unsigned at, const struct disk *card, unsigned node)
{
    const struct disk_node *have = &back->nodes[at], *want = &card->nodes[node];

    if (have->folder != want->folder)
        return false;
    if (!want->folder)
        return have->seen->len == want->medium->len &&
               memcmp(have->seen->at, want->medium->at, want->medium->len) == 0;
    for (unsigned i = 0; i < want->names.count; i++) {
        const struct disk_name *name = disk_find(have, want->names.at[i].text);
        if (name == NULL || !has_tree(back, name->node, card, want->names.at[i].node))
            return false;
    }
    return true;
}

/* After a power cut, any one of the disks must give back the card. Each fresh start is a roll. */
static bool comes_back(void)
{
    const unsigned survivor = draw(CONNECTED);

    desk_plug_all();
    machine_boot(&desk.m, true);
    desk_system(false);
    for (unsigned i = 0; i < KEEPERS; i++)
        desk.m.disks[i].away = i != survivor;
    desk.m.disks[HOME].away = true;
    disk_copy(&desk.m.disks[READER], &desk.founded[READER]);
    for (unsigned roll = 1; roll <= trial.runs; roll++) {
        char what[32];
        (void)snprintf(what, sizeof what, roll == 1 ? "camera/A001" : "camera/A001~%u", roll);
        if (desk_restores(what) && has_tree(&desk.m.disks[BACK], 0, &desk.m.disks[CARD], 0))
            return true;
    }
    return false;
}

/* Returns how many of the packs since `packs_before` were encrypted in vain. */
static uint64_t finish(uint64_t packs_before)
{
    trial.kill_at = trial.failing_writes = 0; /* With threads, a run may end before its fault. */
    const sl_rc rc = offload("A001", (struct open_part){ 0 });
    const uint64_t wasted = key_watch.packs - packs_before - desk.v.packs;

    CHECK(rc == SL_OK && desk.v.verified == CONNECTED);
    if (rc != SL_OK)
        printf("# %s\n# %s\n", desk.w.err.text, desk.w.heard);
    CHECK(comes_back());
    return wasted;
}

static void interrupt_and_finish(struct open_part plan)
{
    const uint64_t packs_before = key_watch.packs, seed = trial.seed;
    const int failures = check_failures;

    interrupt(plan);
    const struct sl_err ended = desk.w.err;
    const uint64_t wasted = finish(packs_before);
    CHECK(wasted <= (trial.threads ? IN_FLIGHT_THREADS : IN_FLIGHT));
    if (check_failures != failures)
        printf("# mode %d, threads %d, seed %ju: ending %d at pack %u + %u calls, short first part "
               "%d; %ju packs wasted\n# %s\n",
               trial.mode, trial.threads, (uintmax_t)seed, plan.ending, plan.at_pack, plan.delay,
               plan.shortens_first_part, (uintmax_t)wasted, ended.text);
}

/* A guided offload reads the card only once while it copies. */
static bool can_happen(enum mode mode, enum ending ending)
{
    return mode == ORDINARY || ending != ENDS_READS_DIFFER;
}

/* ---- closing the open part ---- */

/* PART-24 */
static void try_each_ending(bool threads, unsigned short_stride)
{
    /* With threads, the first part may take four packs, and the reader be three packs ahead. */
    const unsigned at_pack = threads ? 5 + IN_FLIGHT_THREADS : 4, after = threads ? 5 : 2;
    const unsigned modes = threads ? BROWSER : MODES;

    for (unsigned i = sample_first(0, short_stride); i < ENDING_COUNT * modes * 2;
         i += sample_step(1, short_stride)) {
        const enum ending ending = ENDINGS[i % ENDING_COUNT];
        const enum mode mode = (enum mode)(i / ENDING_COUNT % modes);
        if (!can_happen(mode, ending))
            continue;
        begin(mode, threads, i);
        insert_clip(at_pack + after);
        interrupt_and_finish((struct open_part){ .shortens_first_part = i < ENDING_COUNT * modes,
                                                 .ending = ending,
                                                 .at_pack = at_pack });
    }
}

static void next_run__sends_only_the_rest_with_one_thread(void)
{
    try_each_ending(false, 7);
}

static void next_run__sends_only_the_rest_with_threads(void)
{
    try_each_ending(true, 19);
}

/* No clock ends a part here: part 0 has its 64 packs, and the closed part has more. */
static void next_run__sends_only_the_rest_of_a_long_part(void)
{
    for (unsigned i = 0; i < 2; i++) {
        begin(i == 0 ? ORDINARY : GUIDED, true, i);
        insert_clip(145);
        open_part_longest = 0;
        interrupt_and_finish((struct open_part){ .ending = ENDINGS[i], .at_pack = 139 });
        CHECK(open_part_longest > OPEN_PART_OLD_MAX);
    }
}

/* Adds clips, empty files and folders, and many sidecars. Some files end where a pack ends. */
static void add_random_files(unsigned packs)
{
    const size_t content = (size_t)sl_pack_content_bytes(NEED);
    struct disk *card = &desk.m.disks[CARD];
    char name[DISK_NAME];

    for (size_t total = 0, count = 0; total < packs * content;) {
        const unsigned kind = draw(8), files = kind == 0 ? 1 + draw(400) : 1;
        for (unsigned i = 0; i < files; i++) {
            const size_t sizes[] = { draw(3000), 0, content - total % content, draw(9000000) };
            const size_t bytes = sizes[kind < 3 ? kind : 3] / 8 * 8;
            (void)snprintf(name, sizeof name, "%u-%05zu-%jx", trial.runs, count++,
                           (uintmax_t)fault_mix(trial.seed));
            if (kind == 4)
                disk_add(&card->nodes[disk_look(card, 0, "CLIP")], name,
                         disk_node_new(card, true, 0755));
            else
                disk_file(card, "CLIP", name, fault_mix(trial.seed), bytes);
            total += kind == 4 ? 0 : bytes;
        }
    }
    disk_sync_all(card);
}

static void interrupt_random_card(uint64_t seed)
{
    begin((enum mode)(seed % MODES), false, seed << 32);
    trial.threads = desk.w.threads = trial.mode != BROWSER && draw(4) == 0;
    desk_card(1, (size_t)sl_pack_content_bytes(NEED) / (1 + draw(2)) / 8 * 8);
    if (trial.mode == ORDINARY &&
        draw(3) == 0) { /* The roll then reuses files of an earlier one. */
        desk.w.home = "abroad";
        desk.w.kit = NULL;
        add_random_files(2);
        CHECK_EQ(offload("A000", (struct open_part){ 0 }), SL_OK);
    }
    add_random_files(trial.threads ? 15 : 6);
    struct open_part plan = { .shortens_first_part = draw(3) > 0 };
    plan.at_pack = draw(trial.threads ? 10 : 4);
    plan.delay = trial.threads ? 0 : draw(40);
    do
        plan.ending = ENDINGS[draw(ENDING_COUNT)];
    while (!can_happen(trial.mode, plan.ending));
    interrupt_and_finish(plan);
}

static void next_run__sends_only_the_rest_of_random_cards(void)
{
    const uint64_t first = hunt_first_seed(), runs = hunt_runs("RUNS", 120, 1);

    for (uint64_t seed = first; seed < first + runs; seed++) {
        const int failures = check_failures;
        interrupt_random_card(seed);
        if (check_failures != failures)
            printf("# wrong: FIRST=%ju RUNS=1\n", (uintmax_t)seed);
    }
}

/* Returns false if the run had ended before that write. */
static bool kill_while_closing(enum mode mode, enum ending ending, unsigned at)
{
    const uint64_t packs_before = key_watch.packs;
    const int failures = check_failures;

    begin(mode, false, at);
    insert_clip(4);
    trial.kill_at = at;
    interrupt((struct open_part){ .shortens_first_part = true, .ending = ending, .at_pack = 3 });
    const bool killed = desk.m.dead;
    /* A browser syncs nothing, so a power cut would take the earlier parts too. */
    machine_boot(&desk.m, mode != BROWSER && at % 2 == 0);
    const uint64_t wasted = finish(packs_before);
    CHECK(wasted <= IN_FLIGHT + (killed ? 1 : 0)); /* at worst the open part, which has one pack */
    if (check_failures != failures)
        printf("# mode %d, ending %d, killed at write %u; %ju packs wasted\n", mode, ending, at,
               (uintmax_t)wasted);
    return killed;
}

static void kill__at_each_write_of_the_closing_costs_only_the_open_part(void)
{
    for (unsigned i = 0; i < sample_size(MODES * 2, 1); i++) {
        unsigned at = sample_first(1, 23);
        while (kill_while_closing((enum mode)(i % MODES), ENDINGS[i < MODES ? 0 : 2], at))
            at += sample_step(1, 23);
        printf("# mode %u: no write %u after the ending\n", i % MODES, at);
        CHECK(at > 10);
    }
}

/* PART-20. No clock ends a part here, as in the first minutes of an offload. */
static void kill__in_the_first_minutes_leaves_the_first_part_to_resume(void)
{
    for (unsigned i = 0; i < sample_size(MODES, 1); i++) {
        const uint64_t packs_before = key_watch.packs;

        begin((enum mode)i, false, i);
        insert_clip(SL_PART_FIRST_PACKS_MAX + 4);
        open_part_longest = 0;
        open_part_read_version_1 = false;
        const struct open_part plan = { .ending = ENDS_KILLED,
                                        .at_pack = SL_PART_FIRST_PACKS_MAX + 2 };
        CHECK(offload("A001", plan) != SL_OK && !desk.v.safe && desk.m.dead);
        open_part.ending = ENDS_WELL;
        machine_boot(&desk.m, i != BROWSER);
        CHECK(desk_check("A001", false, false) != SL_OK && !desk.v.safe);
        CHECK_EQ(finish(packs_before), 3); /* the packs of the open part */
        CHECK_EQ(open_part_longest, SL_PART_FIRST_PACKS_MAX);
        CHECK(!open_part_read_version_1);
    }
}

/* ---- keys ---- */

static void restore_key_folder(void)
{
    machine_boot(&desk.m, false);
    disk_copy(&desk.m.disks[HOME], &trial.home_copy);
}

/* Each run encrypts packs that an earlier one has encrypted too. The last case has the result. */
static void retry_in_every_way(enum mode mode, bool threads)
{
    const unsigned ahead = threads ? 3 : 0;
    const uint64_t packs_before = key_watch.packs;
    struct open_part plan = { .shortens_first_part = true, .at_pack = 3 + ahead };

    begin(mode, threads, 1);
    insert_clip(9 + 4 * ahead);
    trial.copies_home = true;
    plan.ending = mode == ORDINARY ? ENDS_READS_DIFFER : ENDS_STOPPED;
    interrupt(plan);
    plan = (struct open_part){ .ending = ENDS_MEMORY_FAULT, .at_pack = 1 };
    interrupt(plan);
    restore_key_folder(); /* as it was while a part was open */
    plan.ending = ENDS_KILLED;
    interrupt(plan);
    trial.failing_writes = mode == ORDINARY ? 2 : 0; /* These shards go through the spool. */
    plan.ending = ENDS_STOPPED;
    interrupt(plan);
    disk_copy(&trial.home_copy, &desk.m.disks[HOME]);
    plan.ending = ENDS_CARD_PULLED;
    interrupt(plan);
    restore_key_folder(); /* as it was between two runs */
    CHECK(finish(packs_before) >= 5);
}

static void retries__and_a_restored_key_folder_end_in_a_true_verdict(void)
{
    for (unsigned i = 0; i < sample_size(4, 1); i++)
        retry_in_every_way(i % 2 == 0 ? ORDINARY : GUIDED, i >= 2);
}

static uint64_t sleep_after_second_pack(void *)
{
    return open_part.packs >= 2 ? UINT64_C(20000000000) : 0;
}

/* PART-23. Each part has new keys, so the saved memory decrypts none of the later packs. */
static void sleep__ends_the_open_part_once(void)
{
    begin(ORDINARY, false, 1);
    insert_clip(5);
    desk.m.os.suspended_ns = sleep_after_second_pack;
    CHECK_EQ(offload("A001", (struct open_part){ 0 }), SL_OK);
    desk.m.os.suspended_ns = sl_os_real()->suspended_ns;
    CHECK_EQ(desk.v.parts, 2);
    CHECK(comes_back());
}

static void encrypt_head(const struct sl_age_key *key, uint8_t nonce, uint64_t number)
{
    static uint8_t chunk[SL_AGE_ENCRYPTED_CHUNK_BYTES];
    SL_AUTO_FREE(age_payload) *payload = NULL;

    sl_pack_header_write(&(struct sl_pack_header){ .epoch = 1, .number = number }, chunk);
    CHECK_EQ(sl_age_payload_new(key, (uint8_t[SL_AGE_NONCE_BYTES]){ nonce }, &payload, NULL),
             SL_OK);
    sl_age_chunk_encrypt(payload, 0, false, chunk, SL_AGE_CHUNK_BYTES, chunk);
}

static void key_watch__notices_a_repeated_key_stream_or_number(void)
{
    struct sl_age_key key = { 0 };

    open_part_plan((struct open_part){ 0 });
    key_watch.repeated_streams = key_watch.repeated_numbers = 0;
    CHECK_EQ(sl_secret_new_zeroed(SL_AGE_FILE_KEY_BYTES, &key.bytes, NULL), SL_OK);
    encrypt_head(&key, 1, 7);
    encrypt_head(&key, 1, 8);
    CHECK(key_watch.repeated_streams == 1 && key_watch.repeated_numbers == 0);
    encrypt_head(&key, 2, 7);
    CHECK(key_watch.repeated_streams == 1 && key_watch.repeated_numbers == 1);
    sl_secret_free(key.bytes);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(desk_found),
        CASE(next_run__sends_only_the_rest_with_one_thread),
        CASE(next_run__sends_only_the_rest_with_threads),
        CASE(retries__and_a_restored_key_folder_end_in_a_true_verdict),
        CASE(kill__at_each_write_of_the_closing_costs_only_the_open_part),
        CASE(kill__in_the_first_minutes_leaves_the_first_part_to_resume),
        CASE(next_run__sends_only_the_rest_of_random_cards),
        LONG_CASE(next_run__sends_only_the_rest_of_a_long_part),
        CASE(sleep__ends_the_open_part_once),
        CASE(packs__never_share_a_number_and_a_file_key),
        CASE(key_watch__notices_a_repeated_key_stream_or_number),
    };
    const int status = check_run(cases, sizeof cases / sizeof *cases);

    disk_clear(&trial.home_copy);
    desk_end();
    return status;
}
