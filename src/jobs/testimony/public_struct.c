/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts one testimony, with its attachments, review and timestamps, to the form of the public
 * API.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "journal/later_lockers.h"
#include "testimony/internal.h"

#define WORDS_EACH 24u /* texts made of one account, besides those of its files */

void sl_shown_account_clear(struct sl_shown_account *s)
{
    sl_wiped_clear(&s->texts);
    free(s->files);
    *s = (struct sl_shown_account){ 0 };
}

/* Room was taken for all of it. */
static const char *put(struct sl_shown_account *s, struct sl_view text)
{
    const char *at = (const char *)s->texts.at + s->texts.len;

    if (sl_buf_put(&s->texts, text, NULL) != SL_OK ||
        sl_buf_put(&s->texts, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) != SL_OK)
        return "";
    return at;
}

static const char *word(struct sl_shown_account *s, const struct sl_told *t, const char *name)
{
    return t == NULL ? "" : put(s, sl_telling_word(&t->says, name));
}

static size_t room_for(const struct sl_account *a)
{
    size_t bytes = a->told->body.len + WORDS_EACH + (a->sorted != NULL ? a->sorted->body.len : 0);

    for (size_t i = 0; i < a->file_count; i++)
        bytes += a->files[i]->body.len;
    return bytes;
}

static uint64_t number(struct sl_view digits)
{
    uint64_t n = sl_view_number(digits);

    return n == UINT64_MAX ? 0 : n;
}

static bool has_shut_locker(const struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;

    for (size_t i = 0; i < j->later.count; i++)
        if (sl_vault_locker_of(v, &j->later.at[i].said.id, 0) < 0)
            return true;
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] == NULL)
            return true;
    return false;
}

static void show_files(const struct sl_archive *at, const struct sl_account *a,
                       struct sl_shown_account *s)
{
    for (size_t i = 0; i < a->file_count; i++) {
        struct sl_roll roll;
        const bool there = sl_account_roll(at->journal, a->files[i], 0, &roll);
        s->files[i] = (struct sl_record_file){
            .name = word(s, a->files[i], "name"),
            .sha256 = word(s, a->files[i], "sha256"),
            .bytes = number(sl_telling_word(&a->files[i]->says, "bytes")),
            .there = there,
            .shut = !there && sl_telling_word(&a->files[i]->says, "sealed").len > 0 &&
                    has_shut_locker(at->journal),
        };
    }
}

static const char *may_of(struct sl_shown_account *s, const struct sl_account *a)
{
    static const char *const words[] = { "", "court", "fund",       "court,fund",
                                         "", "court", "fund,files", "court,fund,files" };

    return a->parted ? words[a->may] : word(s, a->sorted, "may");
}

sl_rc sl_account_show(const struct sl_archive *at, const struct sl_account *a,
                      struct sl_shown_account *ret, struct sl_err *err)
{
    const struct sl_vault *v = at->open.vault;
    struct sl_told_lines lines;
    const struct sl_journal_entry *e = a->told->entry;

    SL_TRY(sl_told_lines_of(v, a->told, &lines, err));
    const struct sl_text_date date = sl_dates_of(&at->dates, &lines, SL_BY_TEXT | SL_BY_ENTRY);
    ret->files = calloc(a->file_count + 1, sizeof *ret->files);
    SL_TRY(sl_have(ret->files, err));
    SL_TRY(sl_wiped_new(room_for(a), &ret->texts, err));
    show_files(at, a, ret);
    SL_TRY(sl_journal_sound(at->journal, err));
    ret->line = (struct sl_record_line){
        .id = word(ret, a->told, "id"),
        .about = word(ret, a->told, "about"),
        .text = put(ret, a->told->says.text),
        .locker = a->told->locker >= 0 ? v->lockers[a->told->locker].alias : "",
        .author = e->says->by.alias,
        .day = e->claimed,
        .dated = date.checked != NULL ? date.checked->since : 0,
        .dated_unchecked = date.unchecked != NULL ? date.unchecked->unchecked : 0,
        .sorted = a->sorted != NULL,
        .twice = a->twice,
        .believed = e->trust == SL_TRUST_YES,
        .as = { .date = word(ret, a->sorted, "date"),
                .until = word(ret, a->sorted, "until"),
                .act = word(ret, a->sorted, "act"),
                .who = word(ret, a->sorted, "who"),
                .heard = word(ret, a->sorted, "heard"),
                .may = may_of(ret, a),
                .summary = a->sorted != NULL ? put(ret, a->sorted->says.text) : "" },
        .files = ret->files,
        .file_count = a->file_count,
    };
    return SL_OK;
}
