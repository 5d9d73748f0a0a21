/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether rolls with the same name come from one card that was offloaded again, perhaps
 * with more on it, or from different cards. The same card still has some of its earlier files, so
 * the manifests are compared. A roll whose manifest is unreadable, has no files or is too large for
 * memory counts as the same card.
 */
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "crypto/derive.h"
#include "journal/later_lockers.h"
#include "restore/restore.h"
#include "status/same_card.h"

#define FILES_MAX (1u << 18) /* of all rolls of the name together */

/* Cameras write small files alike on every card. On one card they also have one time, and that may
 * be some quarters of an hour off, as a disk without time zones is read here or there. */
#define SMALL   (1u << 20)
#define QUARTER 900

struct held { /* a file of a card */
    uint64_t name, size;
    uint64_t content; /* 0: not known to its end */
    size_t roll;
};

struct telling {
    struct namesake { /* of the rolls by one name */
        size_t roll;  /* its index */
        size_t card;  /* the first of them that is of its card */
    } * rolls;
    size_t count, roll_room, at;
    struct held *files;
    size_t file_count, room;
    bool full;
};

static void join(struct telling *t, size_t a, size_t b)
{
    const size_t one = t->rolls[a].card, other = t->rolls[b].card;

    for (size_t i = 0; i < t->count && one != other; i++)
        if (t->rolls[i].card == other)
            t->rolls[i].card = one;
}

static uint64_t name_of(const struct sl_manifest_line *line)
{
    const int64_t time = line->size < SMALL ? line->mtime_s % QUARTER : 0;
    const struct sl_view both[] = { { line->path, line->path_bytes },
                                    { (const uint8_t *)&time, sizeof time } };
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t name = 0;

    sl_sha256_of_pieces(both, 2, hash);
    memcpy(&name, hash, sizeof name);
    return name;
}

static sl_rc note_file(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct telling *t = who;
    struct held file = { .size = line->size, .roll = t->at };
    void *at = t->files;

    if (line->type != SL_MANIFEST_FILE || line->made[0] != '\0' || line->size == 0)
        return SL_OK;
    t->full = t->file_count == FILES_MAX;
    if (t->full)
        return SL_OK;
    file.name = name_of(line);
    if (line->until == line->size)
        memcpy(&file.content, line->sha256, sizeof file.content);
    SL_TRY(sl_grow(&at, t->file_count, &t->room, sizeof file, err));
    t->files = at;
    t->files[t->file_count++] = file;
    return SL_OK;
}

static int by_file(const void *a, const void *b)
{
    const struct held *x = a, *y = b;

    if (x->name != y->name)
        return x->name < y->name ? -1 : 1;
    if (x->size != y->size)
        return x->size < y->size ? -1 : 1;
    return x->content < y->content ? -1 : x->content > y->content;
}

/* Of files with one name and one length those of unknown content stand first. */
static void join_by_files(struct telling *t)
{
    size_t first = 0;

    if (t->file_count > 0)
        qsort(t->files, t->file_count, sizeof *t->files, by_file);
    for (size_t i = 1; i < t->file_count; i++) {
        const struct held *f = &t->files[i];
        if (f->name != f[-1].name || f->size != f[-1].size)
            first = i;
        else if (t->files[first].content == 0)
            join(t, t->files[first].roll, f->roll);
        else if (f->content == f[-1].content)
            join(t, f[-1].roll, f->roll);
    }
}

/* Read what the roll at hand had of its card. SL_E_MISSING: nothing that could tell. */
static sl_rc read_one(struct telling *t, const struct sl_care_in *in, const struct sl_roll *roll,
                      struct sl_err *err)
{
    const size_t before = t->file_count;
    struct sl_restore_in of = { .os = in->os,
                                .voice = in->voice,
                                .vault = in->vault,
                                .journal = in->journal,
                                .roll = roll,
                                .whole_shards_only = true,
                                .one_thread = in->one_thread,
                                .low_memory = in->low_memory };

    if (of.roll->locker < 0)
        return SL_E_MISSING;
    SL_TRY(sl_restore_walk(&of, note_file, t, err));
    return t->full || t->file_count == before ? SL_E_MISSING : SL_OK;
}

static sl_rc read_all(struct telling *t, const struct sl_care_in *in, size_t asked,
                      const char *number, struct sl_err *err)
{
    for (t->at = 0; t->at < t->count; t->at++) {
        struct sl_err why = { 0 };
        const struct sl_roll roll = sl_roll_at(in->journal, t->rolls[t->at].roll);
        sl_rc rc = read_one(t, in, &roll, &why);
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK || strcmp(roll.number, number) == 0)
            join(t, asked, t->at);
    }
    join_by_files(t);
    return SL_OK;
}

/* Those that people call as they call `roll`, which is number *asked of them. */
static sl_rc find_namesakes(struct telling *t, const struct sl_journal *j,
                            const struct sl_roll *roll, size_t *asked, struct sl_err *err)
{
    for (size_t i = 0; i < sl_journal_all_rolls(j); i++) {
        const struct sl_roll other = sl_roll_at(j, i);
        void *at = t->rolls;
        if (!sl_journal_one_name(&other, roll) && !sl_journal_same_in_replacement(j, roll, &other))
            continue;
        SL_TRY(sl_grow(&at, t->count, &t->roll_room, sizeof *t->rolls, err));
        t->rolls = at;
        *asked = i == roll->index ? t->count : *asked;
        t->rolls[t->count] = (struct namesake){ i, t->count };
        t->count++;
    }
    return sl_journal_sound(j, err);
}

static sl_rc tell_apart(struct telling *t, const struct sl_care_in *in, const struct sl_roll *roll,
                        struct sl_one_card *ret, struct sl_err *err)
{
    size_t asked = 0;

    SL_TRY(find_namesakes(t, in->journal, roll, &asked, err));
    if (t->count > 1)
        SL_TRY(read_all(t, in, asked, roll->number, err));
    ret->rolls = calloc(t->count + 1, sizeof *ret->rolls);
    SL_TRY(sl_have(ret->rolls, err));
    for (size_t i = 0; i < t->count; i++)
        if (t->rolls[i].card == t->rolls[asked].card)
            ret->rolls[ret->count++] = t->rolls[i].roll;
    ret->others = t->count - ret->count;
    return SL_OK;
}

sl_rc sl_vault_one_card(const struct sl_care_in *in, const struct sl_roll *roll,
                        struct sl_one_card *ret, struct sl_err *err)
{
    struct telling t = { 0 };

    *ret = (struct sl_one_card){ 0 };
    sl_rc rc = tell_apart(&t, in, roll, ret, err);
    free(t.files);
    free(t.rolls);
    return rc;
}

bool sl_one_card_has(const struct sl_one_card *c, const struct sl_roll *roll)
{
    for (size_t i = 0; i < c->count; i++)
        if (c->rolls[i] == roll->index)
            return true;
    return false;
}

void sl_one_card_clear(struct sl_one_card *c)
{
    free(c->rolls);
    *c = (struct sl_one_card){ 0 };
}
