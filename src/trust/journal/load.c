/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads the journal; sl_journal_load_but() has the steps. All keepers are asked for their listings
 * at once. Then the unknown entries are fetched (load_entries.c), decrypted (decrypt_entry.c) and
 * evaluated (permissions.c). Finally, every known entry is looked up at every keeper, to report any
 * keeper that lacks or altered one (compare_keepers.c).
 */
#include "journal/load.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "journal/internal.h"
#include "journal/later_lockers.h"
#include "journal/remembered.h"
#include "journal/rollback_check.h"
#include "transfer/fetch.h"
#include "transfer/findings.h"

void sl_journal_trouble(struct sl_journal_keeper *k, const char *text)
{
    sl_first_line(k->trouble, sizeof k->trouble, text);
}

void sl_journal_went_away(struct sl_journal *j, struct sl_journal_keeper *k,
                          const struct sl_err *why)
{
    k->away = true;
    sl_journal_trouble(k, why->text);
    sl_way_heard(&j->hands->way, (size_t)(k - j->keepers), why->rc, why);
}

/* The first hand of each keeper asks it for its list; others are there for what follows. */
static sl_rc reach(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct sl_journal *j = who;
    struct sl_journal_keeper *k = &j->keepers[place];

    if (hand > 0) {
        SL_AUTO_FREE(keeper) *more = NULL;
        if (sl_keeper_is_dialled(k->info->url) &&
            sl_way_reach(&j->hands->way, place, &more, NULL) == SL_OK)
            sl_hands_give(j->hands, place, SL_TAKE(more));
        return SL_OK;
    }
    SL_TRY(sl_way_reach(&j->hands->way, place, &k->handle, err));
    return sl_listing_read(k->handle, j->pager, &k->listing, err);
}

static sl_rc ask_for_lists(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    bool more = thorough && j->vault->net.connections == 0;
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = more ? 1 + SL_HANDS_READY : 1,
                                       .at_once = more ? j->keeper_count * (1 + SL_HANDS_READY)
                                                       : sl_journal_hands(j),
                                       .ask = reach,
                                       .who = j };
    struct sl_answers answers;

    sl_journal_share(j, true);
    sl_way_each(&j->hands->way, &all, &answers);
    sl_journal_share(j, false);
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->listing != NULL)
            SL_TRY(sl_listing_order(k->listing, err));
        if (answers.rc[i] == SL_OK)
            continue;
        k->away = true;
        sl_journal_trouble(k, answers.why[i].text);
        sl_keeper_free(k->handle);
        k->handle = NULL;
    }
    return sl_journal_sound(j, err);
}

/* Who is named, and what is seen, is known once the others were read. */
static sl_rc ask_for_put_off(struct sl_journal *j, const struct sl_reporter *voice,
                             struct sl_err *err)
{
    bool more = false;

    SL_TRY(sl_journal_take_up(j, &more, err));
    return more ? sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err) : SL_OK;
}

/* What is passed over there may be missed here: nobody would look for the reason. */
static void tell_shut(struct sl_journal *j, const struct sl_reporter *voice)
{
    char text[400];

    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_journal_keeper *k = &j->keepers[i];
        if (k->away || k->handle == NULL || k->handle->shut[0] == '\0')
            continue;
        sl_journal_trouble(k, k->handle->shut);
        (void)snprintf(text, sizeof text, _("keeper '%s': %s"), k->info->alias, k->handle->shut);
        if (voice != NULL && voice->say != NULL)
            voice->say(voice->who, SL_SAY_WARNING, text);
    }
}

static sl_rc ask_all(struct sl_journal *j, const struct sl_past *past, bool thorough,
                     const struct sl_reporter *voice, struct sl_err *err)
{
    size_t away = 0;

    SL_TRY(ask_for_lists(j, thorough, err));
    tell_shut(j, voice);
    if (voice != NULL)
        SL_TRY(sl_reporter_go_on(voice, err));
    SL_TRY(sl_journal_put_off(j, &past->passed, err));
    sl_journal_doubt(j, &past->doubted);
    SL_TRY(sl_journal_remember(j, thorough, err));
    if (thorough)
        SL_TRY(sl_journal_ask(j, 0, j->keeper_count, SIZE_MAX, voice, err));
    else if (j->people)
        SL_TRY(sl_journal_ask_people(j, voice, err));
    else
        SL_TRY(sl_journal_fetch_each_once(j, voice, err));
    SL_TRY(sl_spare_take(j, voice, err)); /* they may authorise what was put off */
    SL_TRY(ask_for_put_off(j, voice, err));
    SL_TRY(sl_journal_ask_later(j, voice, err));
    SL_TRY(sl_spare_take(j, voice, err));
    SL_TRY(sl_journal_take_named(j, err));
    for (size_t i = 0; i < j->keeper_count; i++) {
        if (!j->keepers[i].away)
            continue;
        sl_keeper_free(j->keepers[i].handle); /* one that went away while it was asked */
        j->keepers[i].handle = NULL;
        away++;
    }
    if (away == j->keeper_count)
        return sl_fail(err, SL_E_RETRY, _("none of the %zu keepers is reachable: %s"), away,
                       j->keepers[0].trouble);
    return SL_OK;
}

sl_rc sl_journal_judge_offline(struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->keeper_count; i++) {
        j->keepers[i].away = true;
        sl_journal_trouble(&j->keepers[i], _("the keeper is unreachable"));
    }
    SL_TRY(sl_spare_take(j, NULL, err));
    SL_TRY(sl_journal_judge(j, err));
    j->compared = true;
    return sl_journal_compare_heads(j, err);
}

static sl_rc read_and_compare(struct sl_journal *j, const struct sl_past *past, bool thorough,
                              const struct sl_reporter *voice, struct sl_err *err)
{
    if (past->mail != NULL)
        return sl_journal_read_mail(j, past->mail, err);
    if (past->offline)
        return sl_journal_judge_offline(j, err);
    SL_TRY(ask_all(j, past, thorough, voice, err));
    sl_parts_free(SL_TAKE(j->parts));
    SL_TRY(sl_journal_judge(j, err));
    sl_journal_count_put_off(j);
    SL_TRY(sl_journal_compare_heads(j, err));
    return sl_journal_compare_keepers(j, err);
}

sl_rc sl_journal_load(const struct sl_os *os, const struct sl_vault *v, bool thorough,
                      const struct sl_reporter *voice, struct sl_journal **ret, struct sl_err *err)
{
    struct sl_past nothing = { 0 };

    return sl_journal_load_but(os, v, &nothing, thorough, SL_PATIENCE_ANSWER, voice, ret, err);
}

/* Once all was read and compared: what is asked of it from here on. */
static sl_rc put_together(struct sl_journal *j, bool thorough, struct sl_err *err)
{
    sl_table_clear(&j->told->loading);
    sl_journal_excuse(j);
    SL_TRY(sl_journal_limit(j, err));
    if (!thorough)
        sl_journal_forget_heads(j->told);
    SL_TRY(sl_journal_settle_entries(j, err));
    SL_TRY(sl_journal_sort_parts(j, err));
    if (!j->people)
        SL_TRY(sl_journal_make_rolls(j, err));
    SL_TRY(sl_words_read(j, ~SL_KINDS_MANY, &j->words, err));
    SL_TRY(sl_journal_mark_misread(j, err)); /* needs the decisions among them */
    return sl_journal_list_later(j, err);
}

sl_rc sl_journal_load_but(const struct sl_os *os, const struct sl_vault *v, struct sl_past *past,
                          bool thorough, enum sl_patience patience, const struct sl_reporter *voice,
                          struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = calloc(1, sizeof *j);

    if (v->care_identity == NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("this key folder is write-only: it has no key for reading the journal\n"
                         "  use a key folder that can decrypt, such as the one kept abroad"));
    SL_TRY(sl_have(j, err));
    j->os = os;
    j->vault = v;
    j->people = past->people && !thorough;
    SL_TRY(sl_slip_room_make(&j->room, err));
    SL_TRY(sl_journal_make_told(j, past->home, err));
    j->later.parsed = sl_table_new(j->pager, sizeof(struct sl_locker_name));
    sl_past_give(past, j);
    j->keeper_count = v->keeper_count;
    for (size_t i = 0; i < v->keeper_count; i++)
        j->keepers[i].info = &v->keepers[i];
    SL_TRY(sl_hands_new(os, v, patience, &j->hands, err));
    /* Our own disk may be why a name was not found: then no keeper is said to lack it. */
    SL_TRY(sl_journal_unless_lost(j, read_and_compare(j, past, thorough, voice, err), err));
    SL_TRY(put_together(j, thorough, err));
    if (past->home != NULL && past->mail == NULL && !past->offline)
        sl_remember_journal(j, past->home, voice);
    if (v->net.low_memory) /* their connections would lie idle beside the packs */
        sl_hands_let_go(j->hands);
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    sl_journal_share(j, true);
    *ret = SL_TAKE(j);
    return SL_OK;
}

static sl_rc load_at(struct sl_home *home, const struct sl_vault *v, bool thorough, bool people,
                     enum sl_patience patience, const struct sl_reporter *voice,
                     struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) remembered = { 0 };
    struct sl_past past = { .people = people, .spare = &remembered };
    SL_AUTO_FREE(journal) *j = NULL;

    sl_past_open(&past, home, v, thorough, voice);
    sl_remembered_try(home, v, voice, &remembered);
    sl_rc rc = sl_journal_load_but(sl_home_os(home), v, &past, thorough, patience, voice, &j, err);
    if (rc == SL_OK)
        sl_past_keep(&past, home, j, voice);
    sl_past_clear(&past);
    sl_pages_return();
    SL_TRY(sl_journal_unless_lost(j, rc, err));
    SL_TRY(sl_findings_new(home, v, voice, &j->findings, err));
    *ret = SL_TAKE(j);
    return SL_OK;
}

sl_rc sl_journal_load_at(struct sl_home *home, const struct sl_vault *v, bool thorough,
                         enum sl_patience patience, const struct sl_reporter *voice,
                         struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, thorough, false, patience, voice, ret, err);
}

sl_rc sl_journal_load_people(struct sl_home *home, const struct sl_vault *v,
                             enum sl_patience patience, const struct sl_reporter *voice,
                             struct sl_journal **ret, struct sl_err *err)
{
    return load_at(home, v, false, true, patience, voice, ret, err);
}

sl_rc sl_journal_load_first(const struct sl_os *os, const struct sl_vault *v,
                            const struct sl_reporter *voice, struct sl_journal **ret,
                            struct sl_err *err)
{
    struct sl_past nothing = { .people = true };

    return sl_journal_load_but(os, v, &nothing, false, SL_PATIENCE_ANSWER, voice, ret, err);
}

void sl_journal_free(struct sl_journal *j)
{
    if (j == NULL)
        return;
    for (size_t i = 0; i < j->keeper_count; i++) {
        sl_keeper_free(j->keepers[i].handle);
        sl_listing_free(j->keepers[i].listing);
    }
    sl_hands_free(j->hands);
    sl_findings_free(j->findings);
    sl_memory_free(j->memory);
    sl_parts_free(j->parts);
    sl_words_clear(&j->words);
    free(j->later.at);
    sl_table_clear(&j->later.parsed);
    sl_journal_free_told(j->told);
    sl_slip_room_clear(&j->room);
    free(j);
    sl_pages_return();
}
