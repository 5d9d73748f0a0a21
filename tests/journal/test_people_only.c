/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Who asks what people say reads one slip of each session of a kit, and learns of people what
 * whoever reads everything does: whatever keepers hide, and whether this home has looked before.
 */
#include <stdatomic.h>

#include "journal/compare_entries.h"
#include "journal/flood.h"
#include "journal/internal.h"

#define KITS    16u /* sessions */
#define ENTRIES 12u /* of each */
#define WORLDS  8u

static struct sl_os counted;
static atomic_uint_fast64_t bytes_read;

static ssize_t count_preadv(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    ssize_t got = sl_os_real()->preadv(self, fd, to, count, at);

    atomic_fetch_add(&bytes_read, got > 0 ? (uint64_t)got : 0);
    return got;
}

struct scene {
    struct cast c;
    struct sl_session_writer *kits[KITS], *member;
    uint64_t words; /* entries by people */
    struct sl_home *home;
    unsigned homes;
};

/* A home that has not looked at the journal yet. */
static void new_home(struct scene *s)
{
    char name[32];

    sl_home_free(s->home);
    s->home = NULL;
    (void)snprintf(name, sizeof name, "home%u", s->homes++);
    CHECK_EQ(sl_home_open(&counted, folder_path(s->c.writer.dir, name), true, &s->home, NULL),
             SL_OK);
}

/* Entries of one session of a kit: what care reads of each is the same. */
static void write_kits(const struct scene *s, struct sl_session_writer *w, unsigned entries)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), salted = sl_buf_upto(8192);
    struct sl_entry_args in = { .kind = SL_ENTRY_VERDICT };

    CHECK_EQ(cast_body(&s->c, SL_ENTRY_VERDICT, &body), SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&body), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.journal_body = sl_buf_view(&salted);
    for (unsigned i = 0; i < entries; i++)
        flood_put(&s->c.writer, w, &in, WRITER_ALL);
}

static void scene_new(struct scene *s, unsigned entries)
{
    static const uint32_t said[] = { SL_ENTRY_OPENED, SL_ENTRY_REQUEST, SL_ENTRY_TEXT,
                                     SL_ENTRY_CHECK_IN, SL_ENTRY_CLOSED };

    *s = (struct scene){ 0 };
    counted = *sl_os_real();
    counted.preadv = count_preadv;
    cast_new(&s->c);
    cast_begin(&s->c);
    s->member = writer_author(&s->c.writer, &s->c.member);
    for (size_t i = 0; i < sizeof said / sizeof *said; i++)
        cast_writes(&s->c, s->member, said[i]);
    for (unsigned i = 0; i < KITS; i++) {
        s->kits[i] = writer_author(&s->c.writer, &s->c.capture);
        write_kits(s, s->kits[i], entries);
    }
    s->words = 3 + sizeof said / sizeof *said;
    new_home(s);
}

static void scene_end(struct scene *s)
{
    for (unsigned i = 0; i < KITS; i++)
        sl_session_writer_free(s->kits[i]);
    sl_session_writer_free(s->member);
    sl_home_free(s->home);
    cast_end(&s->c);
}

static struct sl_journal *ask_people(const struct scene *s)
{
    struct sl_journal *j = NULL;

    atomic_store(&bytes_read, 0);
    CHECK_EQ(sl_journal_load_control_entries(s->home, s->c.writer.vault, SL_TIMEOUT_INTERACTIVE,
                                             NULL, &j, NULL),
             SL_OK);
    if (j == NULL)
        abort();
    return j;
}

/* ---- how much ---- */

static void named__is_a_kits_session_by_one_stored_entry(void)
{
    struct scene s;

    scene_new(&s, ENTRIES);
    SL_AUTO_FREE(journal) *j = ask_people(&s);
    uint64_t stored_entries = atomic_load(&bytes_read) / SL_STORED_ENTRY_BYTES;
    printf("# %" PRIu64 " slips for %u sessions and %" PRIu64 " words\n", stored_entries, KITS,
           s.words);
    CHECK(stored_entries >= KITS + s.words);
    CHECK(stored_entries < KITS * ENTRIES / 3);
    CHECK_EQ(j->entry_count, (uint64_t)KITS * ENTRIES + s.words);
    SL_AUTO_FREE(journal) *again = ask_people(&s);
    CHECK(atomic_load(&bytes_read) < (KITS + s.words) * 4096); /* from this home alone */
    CHECK_EQ(again->entry_count, j->entry_count);
    scene_end(&s);
}

static void named__is_it_also_for_who_has_no_home_yet(void)
{
    SL_AUTO_FREE(journal) *j = NULL;
    struct scene s;

    scene_new(&s, ENTRIES);
    atomic_store(&bytes_read, 0);
    CHECK_EQ(sl_journal_load_for_invitee(&counted, s.c.writer.vault, NULL, &j, NULL), SL_OK);
    CHECK(atomic_load(&bytes_read) / SL_STORED_ENTRY_BYTES < KITS * ENTRIES / 3);
    CHECK(j != NULL && j->entry_count == (uint64_t)KITS * ENTRIES + s.words);
    scene_end(&s);
}

/* ---- what is kept ---- */

/* Thousands of sessions have one author and the same seats, and have seen what is there. */
static void sessions__keep_nothing_that_others_have(void)
{
    struct scene s;

    scene_new(&s, 2);
    for (unsigned round = 0; round < 2; round++) { /* from keepers, from the home */
        SL_AUTO_FREE(journal) *j = ask_people(&s);
        CHECK_EQ(sl_rollback_reconcile(j, s.home, NULL, NULL), SL_OK);
        const struct sl_journal_session
            *one = COPY(
                sl_journal_session_at(j, sl_journal_session_by_key(j, s.kits[0]->session.session))),
            *other = COPY(
                sl_journal_session_at(j, sl_journal_session_by_key(j, s.kits[1]->session.session)));
        CHECK(one->author[0] != '\0' && one->author == other->author);
        CHECK(one->summary.slots == other->summary.slots);
        CHECK(memcmp(one->summary.slots, s.kits[0]->session.slots,
                     one->summary.slot_count * sizeof(struct sl_keeper_slot)) == 0);
    }
    SL_AUTO_FREE(journal) *whole = writer_read(&s.c.writer, false);
    CHECK_EQ(sl_rollback_reconcile(whole, s.home, NULL, NULL), SL_OK);
    CHECK(whole->missing == 0 && whole->tables->expected.count == 0);
    CHECK(whole->tables->verdicts.count == 0 && whole->tables->load_states.count == 0);
    scene_end(&s);
}

/* ---- what others are told ---- */

/* Whoever answers says how far others had come, as who has read everything does. */
static void named__is_read_where_it_is_the_newest_that_is_told(void)
{
    struct sl_session_head told[SL_HEADS_MAX], want[SL_HEADS_MAX];
    size_t count = 0, all = 0;
    struct scene s;

    scene_new(&s, 4);
    SL_AUTO_FREE(journal) *j = ask_people(&s);
    SL_AUTO_FREE(journal) *whole = writer_read(&s.c.writer, false);
    CHECK_EQ(sl_journal_fetch_newest_entries(j, NULL, NULL), SL_OK);
    CHECK_EQ(sl_journal_list_heads(j, told, &count, NULL), SL_OK);
    CHECK_EQ(sl_journal_list_heads(whole, want, &all, NULL), SL_OK);
    CHECK_EQ(all, KITS + 2);
    CHECK_EQ(count, all);
    for (size_t i = 0; i < all && i < count; i++)
        CHECK(told[i].number == want[i].number &&
              memcmp(told[i].session, want[i].session, sizeof want[i].session) == 0 &&
              memcmp(told[i].hash, want[i].hash, sizeof want[i].hash) == 0);
    scene_end(&s);
}

/* ---- the same as who reads all ---- */

/* Nothing that `all` shows is missing in `j`, whose kits' entries are there, read or not. */
static void says_the_same(const struct sl_journal *j, const struct sl_journal *all)
{
    CHECK_EQ(j->entry_count, all->entry_count);
    CHECK_EQ(j->session_count, all->session_count);
    CHECK_EQ(j->missing, all->missing);
    CHECK_EQ(j->missing_text[0] == '\0', all->missing_text[0] == '\0');
    CHECK_EQ(j->disagreements, all->disagreements);
    CHECK_EQ(j->untrusted, all->untrusted);
    CHECK_EQ(j->unknown_kinds, all->unknown_kinds);
    CHECK_EQ(j->gaps, all->gaps);
    for (size_t i = 0; i < j->keeper_count; i++) {
        CHECK_EQ(j->keepers[i].missing, all->keepers[i].missing);
        CHECK_EQ(j->keepers[i].lied, all->keepers[i].lied);
        CHECK_EQ(j->keepers[i].unrecognised, all->keepers[i].unrecognised);
    }
    for (size_t i = 0; i < all->entry_count; i++) {
        const struct sl_journal_entry *e = COPY(sl_journal_entry_at(all, i));
        const struct sl_journal_session *s = COPY(sl_journal_session_at(all, e->session));
        size_t at =
            sl_journal_find_entry(j, sl_journal_session_by_key(j, s->summary.session), e->number);
        CHECK(at < j->entry_count);
        if (at == j->entry_count)
            continue;
        CHECK_EQ(sl_journal_entry_at(j, at).held_by, e->held_by);
        CHECK(said_alike(j, COPY(sl_journal_entry_at(j, at)), all, e) ||
              (sl_journal_entry_at(j, at).unread && !sl_journal_role_is_person(s->role)));
    }
}

static struct sl_journal *ask_all(const struct scene *s, struct sl_home *home)
{
    struct sl_journal *j = NULL;

    CHECK_EQ(sl_journal_load_with_home(home, s->c.writer.vault, false, SL_TIMEOUT_INTERACTIVE, NULL,
                                       &j, NULL),
             SL_OK);
    if (j == NULL)
        abort();
    CHECK_EQ(sl_rollback_reconcile(j, home, NULL, NULL), SL_OK);
    return j;
}

static unsigned draw(unsigned *seed, unsigned below)
{
    *seed = *seed * 1103515245u + 12345u;
    return (*seed >> 16) % below;
}

/* One keeper or all go back in time, or lose an entry in the middle. */
static void lose_some(const struct scene *s, unsigned *seed, uint64_t left[KITS + 1])
{
    for (unsigned i = 0; i < 4; i++) {
        unsigned which = draw(seed, KITS + 1), more = 1 + draw(seed, 3);
        const struct sl_session_writer *w = which < KITS ? s->kits[which] : s->member;
        uint32_t at = draw(seed, 2) > 0 ? 1u : 3u;
        bool middle = draw(seed, 2) > 0;
        if (left[which] != w->next_number)
            continue; /* each once */
        uint64_t first = middle ? 1 : w->next_number - more;
        for (unsigned k = 0; k < more; k++)
            writer_lose(&s->c.writer, w, first + k, at);
        left[which] = 0;
    }
}

/* Half of what the kit wrote stays believed, of every other session. */
static void take_kit_back(const struct scene *s, const struct sl_session_head halves[KITS])
{
    struct sl_session_head kept[KITS];
    size_t count = 0;

    for (unsigned i = 0; i < KITS; i += 2) {
        size_t at = count++;
        for (; at > 0 && memcmp(kept[at - 1].session, halves[i].session, SL_SESSION_BYTES) > 0;
             at--)
            kept[at] = kept[at - 1];
        kept[at] = halves[i];
    }
    cast_takes_back(&s->c, s->c.writer.maker, &s->c.capture, kept, count);
}

static void play(unsigned seed)
{
    struct sl_home *reader = NULL;
    struct sl_session_head halves[KITS];
    uint64_t left[KITS + 1];
    struct scene s;

    scene_new(&s, 3);
    for (unsigned i = 0; i < KITS; i++) {
        halves[i] = cast_head(s.kits[i]);
        write_kits(&s, s.kits[i], 2 + draw(&seed, 3));
        left[i] = s.kits[i]->next_number;
    }
    left[KITS] = s.member->next_number;
    if (draw(&seed, 2) > 0)
        take_kit_back(&s, halves);
    if (draw(&seed, 2) > 0) /* keys that nobody named */
        flood(&s.c, NULL, 3, WRITER_ALL, NULL);
    CHECK_EQ(sl_home_open(sl_os_real(), folder_path(s.c.writer.dir, "reader"), true, &reader, NULL),
             SL_OK);
    for (unsigned turn = 0; turn < 3; turn++) {
        SL_AUTO_FREE(journal) *all = ask_all(&s, reader);
        SL_AUTO_FREE(journal) *j = ask_people(&s);
        CHECK_EQ(sl_rollback_reconcile(j, s.home, NULL, NULL), SL_OK);
        says_the_same(j, all);
        lose_some(&s, &seed, left);
    }
    sl_home_free(reader);
    scene_end(&s);
}

static void named__says_of_people_what_all_entries_say(void)
{
    const unsigned first = (unsigned)check_seed(1);

    for (unsigned seed = first; seed - first < WORLDS && check_failures == 0;
         seed += CHECK_SPARSE) {
        play(seed);
        if (check_failures > 0)
            printf("# in world %u\n", seed);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(named__is_a_kits_session_by_one_stored_entry),
        CASE(named__is_it_also_for_who_has_no_home_yet),
        CASE(sessions__keep_nothing_that_others_have),
        CASE(named__is_read_where_it_is_the_newest_that_is_told),
        CASE(named__says_of_people_what_all_entries_say),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
