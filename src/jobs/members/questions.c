/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups items of work into questions, and decides what yes, no and no reply do to each item. Only
 * a yes gives access (ASK-3).
 */
#include "members/questions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/sets.h"
#include "members/work_list.h"
#include "production/production.h"

struct grouping {
    struct sl_journal *j;
    const struct sl_key_work *work;
    struct sl_work_list *list;
    /* For each set of disks, the question that names most of them, as in an item's `question`. */
    struct {
        size_t question;
        unsigned disks;
    } sets[SL_SETS_MAX + 1];
};

static void start_question(struct grouping *g, size_t item)
{
    g->list->questions[g->list->question_count] = (struct sl_access_question){ .first_item = item };
    g->list->items[item].question = ++g->list->question_count;
}

/* ---- rolls and testimony ---- */

static struct sl_key_invitation find_author(const struct grouping *g, size_t index)
{
    const size_t session = g->work->items[index].last->entry.session;

    return sl_key_work_find_invitation(g->j, sl_journal_session_at(g->j, session).summary.author);
}

static const char *author_name(const struct grouping *g, size_t index)
{
    const char *who = g->list->items[index].author;
    const struct sl_author_body *author = who[0] == '\0' ? find_author(g, index).author : NULL;

    return author != NULL ? author->alias : who;
}

/* All unknown keys without a name count as one, because a thief can make any number of them. */
static const char *author_key(const struct grouping *g, size_t index)
{
    return author_name(g, index)[0] != '\0' ? g->list->items[index].key : "";
}

static struct sl_access_question *start_question_about_author(struct grouping *g, size_t index,
                                                              enum sl_access_subject about)
{
    start_question(g, index);
    struct sl_access_question *q = &g->list->questions[g->list->question_count - 1];
    q->about = about;
    (void)snprintf(q->name, sizeof q->name, "%.200s", sl_printable(author_name(g, index)).text);
    (void)snprintf(q->key, sizeof q->key, "%s", author_key(g, index));
    return q;
}

static void group_roll(struct grouping *g, size_t index)
{
    const struct sl_journal_entry *part = &g->work->items[index].last->entry;
    struct sl_work_item *item = &g->list->items[index];
    const char *key = author_key(g, index);

    /* The question about the key comes first, and a yes there makes its rolls trusted. */
    if (part->trust == SL_TRUST_YES ||
        (find_author(g, index).undecided && part->decision == SL_UNDECIDED))
        return;
    for (size_t i = 0; i < g->list->question_count; i++) {
        const struct sl_access_question *q = &g->list->questions[i];
        if (q->about == SL_ACCESS_ROLLS && strcmp(q->key, key) == 0 &&
            g->work->items[q->first_item].last->entry.held_by == part->held_by) {
            item->question = i + 1;
            return;
        }
    }
    (void)start_question_about_author(g, index, SL_ACCESS_ROLLS);
}

/* A reviewer confirms unconfirmed testimony (ASK-5), but only the administrator can lift a No.
 * Items that this key folder cannot read look alike, so each key's share a question. */
static sl_rc group_blocked_testimony(struct grouping *g, size_t index, struct sl_err *err)
{
    struct sl_work_item *item = &g->list->items[index];
    const char *key = author_key(g, index);

    for (size_t i = 0; item->kind == SL_WORK_ENCRYPTED && i < g->list->question_count; i++) {
        struct sl_access_question *q = &g->list->questions[i];
        if (g->list->items[q->first_item].kind == SL_WORK_ENCRYPTED && strcmp(q->key, key) == 0) {
            item->question = i + 1;
            return sl_question_ask_about_testimony(item, q, err);
        }
    }
    return sl_question_ask_about_testimony(
        item, start_question_about_author(g, index, SL_ACCESS_TESTIMONY), err);
}

/* ---- other items ---- */

struct effects {
    bool gives, revokes, rejects;
    bool hides_access; /* a Yes could give access that the question does not name */
};

static void add_effects(const struct sl_journal *j, const struct sl_key_act *act, struct effects *e)
{
    const bool revokes = act->kind == SL_WORK_REVOCATION;

    if (sl_key_work_changes_access(j, act))
        *(revokes ? &e->revokes : &e->gives) = true;
    e->rejects |=
        act->entry.kind == SL_ENTRY_DECISION && act->fields.decision != SL_DECISION_ACCEPT;
    e->hides_access |=
        act->entry.trust == SL_TRUST_YES ? sl_key_work_accepts_admins_work(j, act) : !revokes;
}

/* Work that is not trusted stays as it is without a reply. */
static void choose_answers(const struct effects *e, bool trusted, struct sl_work_item *item)
{
    const bool only_revokes = e->revokes && !e->gives;

    item->if_yes = only_revokes ? SL_WORK_NO : SL_WORK_YES;
    item->if_no = !only_revokes ? SL_WORK_NO : e->hides_access ? SL_WORK_UNSURE : SL_WORK_YES;
    if (trusted && (e->gives || e->hides_access))
        item->suggested = SL_WORK_UNSURE;
    else if (trusted && e->rejects && !e->revokes)
        item->suggested = SL_WORK_NO; /* The rejected work is then asked about again. */
}

/* A key that was invited or revoked twice gets one question. A name with a comma may stand for
 * several keys. */
static void merge_repeated_question(struct sl_work_list *list, struct sl_work_item *item)
{
    struct sl_access_question *last = &list->questions[list->question_count - 1];

    for (const struct sl_access_question *q = list->questions; q < last; q++)
        if (q->about == last->about && q->about != SL_ACCESS_KEEPER &&
            strcmp(q->key, last->key) == 0 && strcmp(q->name, last->name) == 0 &&
            strchr(q->name, ',') == NULL) {
            free(SL_TAKE(last->lines));
            list->question_count--;
            item->question = (size_t)(q - list->questions) + 1;
            return;
        }
}

static sl_rc note_set_of_disks(struct grouping *g, const struct sl_key_work *acts, size_t question,
                               struct sl_err *err)
{
    unsigned disks[SL_SETS_MAX + 1] = { 0 };
    struct sl_keeper_info k;

    for (size_t i = 0; i < acts->act_count; i++) {
        if (acts->acts[i].entry.kind != SL_ENTRY_KEEPER)
            continue;
        SL_TRY(sl_work_read_keeper(g->j, &acts->acts[i], &k, err));
        const unsigned set = sl_sets_number_of(&k);
        if (set <= SL_SETS_MAX && ++disks[set] > g->sets[set].disks) {
            g->sets[set].disks = disks[set];
            g->sets[set].question = question;
        }
    }
    return SL_OK;
}

static sl_rc group_item(struct grouping *g, size_t index, struct sl_err *err)
{
    SL_AUTO_CLEAR(key_work) acts = { 0 };
    const struct sl_key_work_item *work = &g->work->items[index];
    struct sl_work_item *item = &g->list->items[index];
    struct effects effects = { 0 };

    SL_TRY(sl_key_work_add_effective_acts(g->j, work, &acts, err));
    for (size_t i = 0; i < acts.act_count; i++)
        add_effects(g->j, &acts.acts[i], &effects);
    choose_answers(&effects, work->last->entry.trust == SL_TRUST_YES, item);
    if (!effects.gives && !effects.revokes)
        return SL_OK;
    start_question(g, index);
    for (size_t i = 0; i < acts.act_count; i++) {
        const struct sl_key_act *act = &acts.acts[i];
        /* One reply cannot mean both, so a revocation follows the access that it is joined to. */
        if (sl_key_work_changes_access(g->j, act) &&
            (act->kind != SL_WORK_REVOCATION || !effects.gives))
            SL_TRY(
                sl_question_ask_about_act(g->j, act, &g->list->questions[item->question - 1], err));
    }
    merge_repeated_question(g->list, item);
    return note_set_of_disks(g, &acts, item->question, err);
}

/* The closing of a set follows the reply about the disks of the next set. */
static sl_rc join_closing_to_disks(struct grouping *g, size_t index, struct sl_err *err)
{
    SL_AUTO_CLEAR(key_work) acts = { 0 };
    struct sl_work_item *item = &g->list->items[index];

    SL_TRY(sl_key_work_add_effective_acts(g->j, &g->work->items[index], &acts, err));
    for (const struct sl_key_act *act = acts.acts; act < acts.acts + acts.act_count; act++)
        if (act->entry.kind != SL_ENTRY_NEXT_SET || act->fields.next_set > SL_SETS_MAX)
            return SL_OK;
    item->question = acts.act_count > 0 ? g->sets[acts.acts->fields.next_set].question : 0;
    if (item->question != 0 && item->suggested == SL_WORK_YES)
        item->suggested = SL_WORK_UNSURE;
    return SL_OK;
}

/* ---- the list ---- */

/* The items are in a fixed order, so the same items give the same ID. */
static void compute_ids(struct sl_work_list *list)
{
    uint8_t hash[SL_SHA256_BYTES];

    for (const struct sl_work_item *item = list->items; item < list->items + list->count; item++) {
        if (item->question == 0)
            continue;
        char *id = list->questions[item->question - 1].id;
        sl_sha256_of_pieces((const struct sl_view[]){ sl_view_of(id), sl_view_of(item->id) }, 2,
                            hash);
        sl_decision_format_id(hash, id);
    }
}

/* People answer more easily when questions of one kind come together. */
static sl_rc sort_by_subject(struct sl_work_list *list, struct sl_err *err)
{
    struct sl_access_question *sorted = calloc(list->question_count + 1, sizeof *sorted);
    size_t *numbers = calloc(list->question_count + 1, sizeof *numbers), count = 0;

    if (sorted == NULL || numbers == NULL) {
        free(sorted);
        free(numbers);
        return sl_fail_memory(err);
    }
    for (unsigned about = SL_ACCESS_KEEPER; about <= SL_ACCESS_TESTIMONY; about++)
        for (size_t i = 0; i < list->question_count; i++)
            if (list->questions[i].about == about) {
                sorted[count++] = list->questions[i];
                numbers[i + 1] = count;
            }
    for (size_t i = 0; i < list->count; i++)
        list->items[i].question = numbers[list->items[i].question];
    free(numbers);
    free(list->questions);
    list->questions = sorted;
    return SL_OK;
}

sl_rc sl_questions_add(struct sl_journal *j, const struct sl_key_work *work,
                       struct sl_work_list *list, struct sl_err *err)
{
    struct grouping g = { .j = j, .work = work, .list = list };

    list->questions = calloc(list->count + 1, sizeof *list->questions);
    SL_TRY(sl_check_alloc(list->questions, err));
    for (size_t i = 0; i < list->count; i++) {
        list->items[i].if_yes = SL_WORK_YES;
        list->items[i].if_no = SL_WORK_NO;
        if (list->items[i].kind == SL_WORK_ROLL)
            group_roll(&g, i);
        else if (list->items[i].kind <= SL_WORK_DECISION)
            SL_TRY(group_item(&g, i, err));
        else if (list->items[i].kind >= SL_WORK_CONSENT && list->items[i].suggested == SL_WORK_NO)
            SL_TRY(group_blocked_testimony(&g, i, err));
    }
    for (size_t i = 0; i < list->count; i++)
        if (list->items[i].question == 0 && list->items[i].kind <= SL_WORK_DECISION)
            SL_TRY(join_closing_to_disks(&g, i, err));
    for (size_t i = 0; i < list->question_count; i++)
        if (list->questions[i].about == SL_ACCESS_ROLLS)
            SL_TRY(sl_question_ask_about_rolls(j, work, list, i, err));
    compute_ids(list);
    SL_TRY(sort_by_subject(list, err));
    return sl_journal_io_status(j, err);
}

static enum sl_work_answer answer_from_reply(const struct sl_work_list *list,
                                             const struct sl_work_item *item)
{
    const enum sl_work_answer reply =
        item->question > 0 ? list->questions[item->question - 1].reply : SL_WORK_UNSURE;

    if (reply == SL_WORK_UNSURE)
        return item->suggested;
    return reply == SL_WORK_YES ? item->if_yes : item->if_no;
}

void sl_work_list_apply_replies(struct sl_work_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        list->items[i].answer = answer_from_reply(list, &list->items[i]);
}

enum sl_access_state sl_work_list_state_of(const struct sl_work_list *list, size_t question)
{
    const struct sl_work_item *item = &list->items[list->questions[question].first_item];
    const enum sl_work_answer answer = answer_from_reply(list, item);

    if (answer == SL_WORK_UNSURE)
        return SL_ACCESS_UNCONFIRMED;
    return answer == item->if_yes ? SL_ACCESS_TRUSTED : SL_ACCESS_BLOCKED;
}
