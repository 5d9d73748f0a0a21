/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A flood lies at its keeper for ever, and is read once: until something speaks for it.
 */
#include "journal/compare_entries.h"
#include "journal/flood.h"
#include "journal/rollback_check.h"

#define COUNT (SL_UNTRUSTED_SESSIONS_MAX + 20u)

struct scene {
    struct cast c;
    struct sl_home *home;
    struct sl_session_head *flood; /* COUNT */
};

/* All under one key that nobody named yet; at the first keeper. */
static void scene_new(struct scene *s, struct sl_sign_key *of)
{
    *s = (struct scene){ .flood = calloc(COUNT, sizeof *s->flood) };
    if (s->flood == NULL)
        abort();
    cast_new(&s->c);
    cast_begin(&s->c);
    flood(&s->c, of, COUNT, 1, s->flood);
    CHECK_EQ(sl_home_open(sl_os_real(), folder_path(s->c.writer.dir, "home"), true, &s->home, NULL),
             SL_OK);
}

static void scene_end(struct scene *s)
{
    free(s->flood);
    sl_home_free(s->home);
    cast_end(&s->c);
}

static struct sl_journal *look(const struct scene *s, bool thorough)
{
    struct sl_journal *j = NULL;

    CHECK_EQ(sl_journal_load_with_home(s->home, s->c.writer.vault, thorough, SL_TIMEOUT_INTERACTIVE,
                                       NULL, &j, NULL),
             SL_OK);
    if (j == NULL)
        abort();
    CHECK_EQ(sl_rollback_reconcile(j, s->home, NULL, NULL), SL_OK);
    CHECK_EQ(j->missing, 0);
    CHECK_EQ(j->keepers[0].lied + j->keepers[0].missing, 0);
    return j;
}

/* What it has read: it has to read again what it did not pass over. */
static void forget_sheets(const struct scene *s)
{
    char path[FOLDER_TEXT * 2], seen[FOLDER_TEXT];

    (void)snprintf(seen, sizeof seen, "%s",
                   folder_path(s->c.writer.dir, "home/productions/film/seen"));
    DIR *d = opendir(seen);
    CHECK(d != NULL);
    for (struct dirent *e = NULL; d != NULL && (e = readdir(d)) != NULL;) {
        (void)snprintf(path, sizeof path, "%s/%.60s", seen, e->d_name);
        if (strncmp(e->d_name, "read-", 5) == 0)
            CHECK_EQ(unlink(path), 0);
    }
    if (d != NULL)
        (void)closedir(d);
}

/* Bytes of the same length in place of every slip that the first keeper has. */
static void spoil_all(const struct scene *s)
{
    static char *paths[COUNT + 8];
    static const uint8_t nothing[SL_STORED_ENTRY_BYTES];

    for (size_t i = writer_stored_entries(&s->c.writer, 0, paths, COUNT + 8); i > 0;
         free(paths[--i]))
        CHECK_EQ(folder_write(paths[i - 1], nothing, sizeof nothing), 0);
}

static void passed__is_counted_again_and_not_read_again(void)
{
    struct scene s;

    scene_new(&s, NULL);
    for (unsigned look_on = 0; look_on < 3; look_on++) {
        SL_AUTO_FREE(journal) *j = look(&s, false);
        CHECK_EQ(j->dropped_sessions, 20);
        CHECK_EQ(j->dropped_entries, 20);
        CHECK_EQ(j->untrusted, COUNT);
        CHECK_EQ(j->entry_count, 3 + SL_UNTRUSTED_SESSIONS_MAX);
    }
    spoil_all(&s);
    forget_sheets(&s);
    SL_AUTO_FREE(journal) *j = NULL;
    CHECK_EQ(sl_journal_load_with_home(s.home, s.c.writer.vault, false, SL_TIMEOUT_INTERACTIVE,
                                       NULL, &j, NULL),
             SL_OK);
    CHECK_EQ(j->keepers[0].unrecognised, SL_UNTRUSTED_SESSIONS_MAX); /* and 3 lies */
    CHECK_EQ(j->dropped_sessions, 20);
    SL_AUTO_FREE(journal) *all = NULL;
    CHECK_EQ(sl_journal_load_with_home(s.home, s.c.writer.vault, true, SL_TIMEOUT_INTERACTIVE, NULL,
                                       &all, NULL),
             SL_OK);
    CHECK_EQ(all->keepers[0].unrecognised, COUNT);
    scene_end(&s);
}

static void passed__is_read_once_its_author_is_named(void)
{
    struct scene s;
    struct sl_sign_key late = { 0 };

    scene_new(&s, &late);
    SL_AUTO_FREE(journal) *before = look(&s, false);
    CHECK_EQ(before->dropped_sessions, 20);
    writer_names_author(&s.c.writer, s.c.writer.maker, &late, SL_ROLE_CAPTURE);
    SL_AUTO_FREE(journal) *j = look(&s, false);
    CHECK_EQ(j->dropped_sessions, 0);
    CHECK_EQ(j->untrusted, 0);
    CHECK_EQ(j->entry_count, 4 + COUNT);
    sl_secret_free(late.bytes);
    scene_end(&s);
}

static const struct sl_session_head *left_out(const struct scene *s, const struct sl_journal *j)
{
    for (size_t i = 0; i < j->session_count; i++)
        for (size_t k = 0; sl_journal_session_at(j, i).dropped && k < COUNT; k++)
            if (memcmp(s->flood[k].session, sl_journal_session_at(j, i).summary.session,
                       SL_SESSION_BYTES) == 0)
                return &s->flood[k];
    printf("Bail out! nothing was left out\n");
    exit(EXIT_FAILURE);
}

static void passed__is_read_once_somebody_has_seen_it(void)
{
    struct scene s;

    scene_new(&s, NULL);
    SL_AUTO_FREE(journal) *before = look(&s, false);
    const struct sl_session_head *one = left_out(&s, before);
    struct sl_session_writer *member = writer_author(&s.c.writer, &s.c.member);
    CHECK_EQ(sl_session_writer_set_heads(member, one, 1, NULL), SL_OK);
    cast_writes(&s.c, member, SL_ENTRY_OPENED);
    for (unsigned look_on = 0; look_on < 2; look_on++) {
        SL_AUTO_FREE(journal) *j = look(&s, false);
        bool there = false;
        for (size_t i = 0; i < j->entry_count; i++)
            there |= memcmp(said_link(j, COPY(sl_journal_entry_at(j, i))).hash, one->hash,
                            sizeof one->hash) == 0;
        CHECK(there);
        CHECK_EQ(j->dropped_sessions, 20);
        CHECK_EQ(j->untrusted, COUNT);
    }
    sl_session_writer_free(member);
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(passed__is_counted_again_and_not_read_again),
        CASE(passed__is_read_once_its_author_is_named),
        CASE(passed__is_read_once_somebody_has_seen_it),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
