/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a roll rests on is read anew at every keeper, and of a short journal all: whoever lies about
 * it is noticed, although the journal was known before.
 */
#include "journal/entry_copies.h"
#include "journal/sample_authors.h"

struct scene {
    struct cast c;
    struct sl_session_writer *capture;
    struct sl_journal *j;
};

static void scene_new(struct scene *s)
{
    *s = (struct scene){ 0 };
    cast_new(&s->c);
    cast_begin(&s->c);
    s->capture = writer_author(&s->c.writer, &s->c.capture);
    cast_writes(&s->c, s->capture, SL_ENTRY_OPENED);
    cast_writes(&s->c, s->capture, SL_ENTRY_PART);
    s->j = writer_read(&s->c.writer, false);
    CHECK_EQ(s->j->roll_count, 1);
}

static void scene_end(struct scene *s)
{
    sl_journal_free(s->j);
    sl_session_writer_free(s->capture);
    cast_end(&s->c);
}

/* Where the slip of an entry lies at a keeper. */
static void stored_entry_path(const struct scene *s, const struct sl_session_writer *w,
                              uint64_t number, unsigned place, char ret[FOLDER_TEXT * 3])
{
    const struct sl_keeper_info *k = &s->c.writer.vault->keepers[place];
    char text[SL_OBJECT_TEXT], id[SL_ID_TEXT];
    struct sl_object o;

    sl_object_derive_name(&w->name_key, SL_OBJECT_ENTRY, &k->id, number, 0, 0, &o);
    sl_object_name_text(&o, text);
    sl_id_text(&k->id, id);
    (void)snprintf(ret, (size_t)FOLDER_TEXT * 3, "%.500s/%s/%s", k->url, id, text);
}

static bool is_same(const struct scene *s)
{
    bool same = false;

    CHECK_EQ(sl_journal_reverify_parts(s->j, sl_journal_roll_at(s->j, 0).locker,
                                       COPY(sl_journal_roll_at(s->j, 0)), NULL, &same, NULL),
             SL_OK);
    return same;
}

static void anew__finds_what_is_right_at_every_keeper(void)
{
    struct scene s;
    bool same = false;

    scene_new(&s);
    CHECK(is_same(&s));
    CHECK_EQ(
        sl_journal_reverify_parts(s.j, sl_journal_roll_at(s.j, 0).locker, NULL, NULL, &same, NULL),
        SL_OK);
    CHECK(same);
    scene_end(&s);
}

/* From one number on to before another: zeros in place of what the keeper had. */
static void zero_stored_entries(const struct scene *s, const struct sl_session_writer *w,
                                uint64_t from, uint64_t until, unsigned place)
{
    static const uint8_t nothing[SL_STORED_ENTRY_BYTES];
    char path[FOLDER_TEXT * 3];

    for (uint64_t number = from; number < until; number++) {
        stored_entry_path(s, w, number, place, path);
        CHECK_EQ(folder_write(path, nothing, sizeof nothing), 0);
    }
}

static void anew__notices_who_lies_anywhere_in_a_short_journal(void)
{
    struct scene s;

    for (unsigned place = 0; place < 2; place++) {
        scene_new(&s);
        zero_stored_entries(&s, s.c.writer.maker, 1, 2, place);
        CHECK(!is_same(&s));
        scene_end(&s);
    }
}

static void scene_of_many(struct scene *s)
{
    scene_new(s);
    sl_journal_free(s->j);
    while (s->c.writer.maker->next_number < 300)
        cast_writes(&s->c, s->c.writer.maker, SL_ENTRY_CHECKPOINT);
    s->j = writer_read(&s->c.writer, false);
    CHECK(is_same(s));
}

static void anew__notices_who_lies_about_the_roll_in_a_long_one(void)
{
    struct scene s;

    scene_of_many(&s);
    zero_stored_entries(&s, s.capture, 1, 2, 1);
    CHECK(!is_same(&s));
    scene_end(&s);
}

/* One of them is read, whichever that is. */
static void anew__notices_who_lies_about_all_others_in_a_long_one(void)
{
    struct scene s;

    scene_of_many(&s);
    zero_stored_entries(&s, s.capture, 0, 1, 1);
    zero_stored_entries(&s, s.c.writer.maker, 0, s.c.writer.maker->next_number, 1);
    CHECK(!is_same(&s));
    scene_end(&s);
}

static void anew__takes_no_other_entry_for_the_part(void)
{
    char from[FOLDER_TEXT * 3], to[FOLDER_TEXT * 3];
    struct scene s;

    scene_new(&s);
    stored_entry_path(&s, s.capture, 0, 1, from);
    stored_entry_path(&s, s.capture, 1, 1, to);
    CHECK_EQ(unlink(to), 0);
    CHECK_EQ(link(from, to), 0); /* it is signed, and of the same session */
    CHECK(!is_same(&s));
    scene_end(&s);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(anew__finds_what_is_right_at_every_keeper),
        CASE(anew__notices_who_lies_anywhere_in_a_short_journal),
        CASE(anew__notices_who_lies_about_the_roll_in_a_long_one),
        CASE(anew__notices_who_lies_about_all_others_in_a_long_one),
        CASE(anew__takes_no_other_entry_for_the_part),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
