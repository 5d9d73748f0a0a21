/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What somebody says beforehand: sealed to one person, or to the trustees, who open this one text
 * and no other.
 */
#include <safelight.h>

#include "api/trustee_production.h"

#define WORDS "I have read the script, and I take part freely."

struct heard {
    unsigned count;
    uint64_t shut;
    char id[SL_TESTIMONY_HEX_TEXT], text[200];
    bool there;
};

static sl_rc hear(void *who, const struct sl_testimony_line *line, struct sl_err *err)
{
    struct heard *h = who;

    (void)err;
    h->count++;
    (void)snprintf(h->id, sizeof h->id, "%s", line->id);
    (void)snprintf(h->text, sizeof h->text, "%s", line->text);
    h->there = line->file_count == 1 && line->files[0].there;
    return SL_OK;
}

static sl_rc note_told(void *who, const struct sl_testimony_added *one, struct sl_err *err)
{
    (void)err;
    memcpy(who, one, sizeof *one);
    return SL_OK;
}

/* A text, and a film of oneself. */
static sl_rc tell(struct team *c, const char *who, const char *reader)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_testimony_added told = { 0 };

    world_must(folder_write(world_path(&c->w, "said.txt"), WORDS, strlen(WORDS)) == 0, "a text");
    world_file(&c->w, "me.mp4", 5, 300000);
    const char *const files[] = { world_path(&c->w, "said.txt"), world_path(&c->w, "me.mp4") };
    const struct sl_testimony_submit job = { .at = world_at(&c->w, who),
                                             .locker = "sound",
                                             .files = files,
                                             .file_count = 2,
                                             .reader = reader };
    return world_finish(&c->w, sl, sl_testimony_submit(sl, &job, note_told, &told, &c->w.err));
}

static void list(struct team *c, const char *who, struct heard *ret)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, who);

    *ret = (struct heard){ 0 };
    CHECK_EQ(world_finish(&c->w, sl, sl_list_testimony(sl, &at, hear, ret, &ret->shut, &c->w.err)),
             SL_OK);
}

static void reads_all(struct team *c, const char *who, const struct heard *h)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_key_location at = world_at(&c->w, who);
    struct heard again = { 0 };

    CHECK_EQ(world_finish(&c->w, sl,
                          sl_testimony_show(sl, &at, h->id, world_path(&c->w, "out"), hear, &again,
                                            &c->w.err)),
             SL_OK);
    CHECK(strcmp(again.text, WORDS) == 0);
    CHECK(world_same_bytes(world_path(&c->w, "me.mp4"), world_path(&c->w, "out/1.mp4")));
}

/* TELL-3 */
static void a_statement__is_opened_by_its_trustees_alone(void)
{
    char name[32] = "";
    struct team c;
    struct heard h;

    team_whole(&c, 2, 3);
    CHECK_EQ(tell(&c, "maker", "trustees"), SL_OK);
    list(&c, TEAM_EDITOR, &h);          /* who reads `sound` */
    CHECK(h.count == 0 && h.shut == 2); /* a text, and what says of its file */
    const char *said = strstr(c.w.heard, "safelight unlock text-");
    CHECK(said != NULL);
    if (said != NULL)
        (void)sscanf(said, "safelight unlock %31s", name);
    const struct sl_unlock open = { .locker = name, .reason = "she is on television" };
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR, &open, NULL), SL_OK);
    CHECK_EQ(team_answer(&c, NULL, "t1", true), SL_OK);
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR, &open, NULL), SL_E_RETRY);
    list(&c, TEAM_EDITOR, &h);
    CHECK_EQ(h.count, 0);
    CHECK_EQ(team_answer(&c, NULL, "t3", true), SL_OK);
    CHECK_EQ(team_open_as(&c, NULL, TEAM_EDITOR, &open, NULL), SL_OK);
    list(&c, TEAM_EDITOR, &h);
    CHECK(h.count == 1 && strcmp(h.text, WORDS) == 0 && h.there);
    reads_all(&c, TEAM_EDITOR, &h);
    CHECK_EQ(tell(&c, "maker", "trustees"), SL_OK); /* another one stays shut */
    list(&c, TEAM_EDITOR, &h);
    CHECK_EQ(h.count, 1);
    CHECK_EQ(team_open(&c, NULL, NULL, NULL), SL_E_USAGE); /* and so does the film */
    team_end(&c);
}

static void a_text_for_one_person__is_read_by_them(void)
{
    struct team c;
    struct heard h;

    team_whole(&c, 2, 3);
    CHECK_EQ(tell(&c, "maker", team_paper(&c, TEAM_EDITOR, "card")), SL_OK);
    list(&c, "maker", &h);
    CHECK_EQ(h.count, 0);
    list(&c, TEAM_EDITOR, &h);
    CHECK(h.count == 1 && h.there);
    reads_all(&c, TEAM_EDITOR, &h);
    CHECK(tell(&c, "maker", "people/absent.card") != SL_OK);
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(a_statement__is_opened_by_its_trustees_alone),
        CASE(a_text_for_one_person__is_read_by_them),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
