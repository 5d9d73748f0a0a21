/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony export`: exports, for one reader, the testimonies that their authors have
 * allowed. Each export is numbered from 1, and nothing in it points to a testimony outside it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "context/files.h"
#include "media/sandbox.h"
#include "testimony/consent.h"
#include "testimony/export_output.h"
#include "testimony/export_proof.h"
#include "testimony/export_views.h"
#include "testimony/withdrawal_majority.h"

#define SHEET_MAX ((size_t)256 << 20)

struct chosen { /* one text that leaves */
    const struct sl_account *account;
    struct sl_shown_account shown; /* for a fund its files are the copies that were made */
    struct sl_copy *copies;
    int64_t since; /* what is shown of it exists, by two authorities; 0: nobody says so */
    struct sl_day dated, unchecked;
};

struct exporting {
    struct sl *sl;
    const struct sl_record_export *job;
    struct sl_archive archive;
    struct chosen *chosen;
    struct sl_sheet_item *items; /* of the same */
    size_t count;
    struct sl_proofs proofs;
    struct sl_coverage coverage;
    struct sl_record_exported *ret;
};

static void exporting_clear(struct exporting *e)
{
    for (size_t i = 0; i < e->count; i++) {
        sl_shown_account_clear(&e->chosen[i].shown);
        free(e->chosen[i].copies);
    }
    free(e->items);
    free(e->chosen);
    sl_proofs_clear(&e->proofs);
    sl_archive_clear(&e->archive);
}
#define AUTO_EXPORTING __attribute__((cleanup(exporting_clear))) struct exporting

/* ---- which ---- */

/* By its author's word alone. */
static bool is_allowed(const struct exporting *e, const struct sl_account *a)
{
    return a->sorted != NULL && !a->twice && a->told->entry->trust == SL_TRUST_YES &&
           (a->may & (e->job->court ? SL_MAY_COURT : SL_MAY_FUND)) != 0;
}

static sl_rc check_decided(const struct exporting *e, const struct sl_account *a,
                           struct sl_err *err)
{
    const unsigned fund = SL_MAY_FUND | (e->job->files ? SL_MAY_FILES : 0u);

    return sl_consent_decided(&e->archive.all, a, e->job->court ? SL_MAY_COURT : fund, err);
}

static bool is_chosen(const struct exporting *e, const struct sl_account *a)
{
    for (size_t i = 0; i < e->count; i++)
        if (e->chosen[i].account == a)
            return true;
    return false;
}

static sl_rc choose_named(struct exporting *e, struct sl_err *err)
{
    const struct sl_record_export *job = e->job;

    for (size_t i = 0; i < job->id_count; i++) {
        const struct sl_account *a = NULL;
        SL_TRY(sl_accounts_find(e->sl, &e->archive.accounts, job->ids[i], &a, err));
        if (!is_allowed(e, a))
            return sl_fail(
                err, SL_E_REFUSED,
                job->court
                    ? _("'%s' cannot be exported: its author has not allowed a court to see it\n"
                        "  ask the author, then record the answer: safelight testimony sort %s")
                    : _("'%s' cannot be exported: its author has not allowed a funder, a festival "
                        "or the press to see it\n"
                        "  ask the author, then record the answer: safelight testimony sort %s"),
                job->ids[i], job->ids[i]);
        SL_TRY(check_decided(e, a, err));
        if (!is_chosen(e, a))
            e->chosen[e->count++].account = a;
    }
    return SL_OK;
}

/* Each undecided withdrawal causes a warning. If nothing is left, the first one is the error. */
static sl_rc choose_allowed(struct exporting *e, struct sl_err *err)
{
    const struct sl_accounts *all = &e->archive.accounts;
    const struct sl_account *first = NULL;
    struct sl_err why = { 0 };

    for (const struct sl_account *a = all->at; a < all->at + all->count; a++) {
        if (!is_allowed(e, a))
            continue;
        if (check_decided(e, a, &why) == SL_OK)
            e->chosen[e->count++].account = a;
        else if (first == NULL)
            first = a;
        else
            sl_tell(e->sl, SL_SAY_WARNING, "%s", why.text);
    }
    if (first == NULL || check_decided(e, first, &why) == SL_OK)
        return SL_OK;
    if (e->count == 0)
        return sl_fail_kind(
            err, sl_fail(err, SL_E_REFUSED, _("nothing can be exported yet: %s"), why.text),
            "undecided");
    sl_tell(e->sl, SL_SAY_WARNING, "%s", why.text);
    return SL_OK;
}

static sl_rc choose(struct exporting *e, struct sl_err *err)
{
    const struct sl_accounts *all = &e->archive.accounts;

    e->chosen = calloc(all->count + 1, sizeof *e->chosen);
    SL_TRY(sl_have(e->chosen, err));
    if (e->job->id_count > 0)
        return choose_named(e, err);
    if (e->archive.all.shut > 0)
        sl_tell(e->sl, SL_SAY_WARNING,
                _("some testimonies cannot be read in this key folder, and are not exported\n"
                  "  to see which lockers are locked: safelight locker list"));
    SL_TRY(choose_allowed(e, err));
    e->ret->left_out = (unsigned)(all->count - e->count);
    if (e->count > 0)
        return SL_OK;
    return sl_fail(err, SL_E_REFUSED,
                   _("nothing can be exported: none of the %zu testimonies has its author's "
                     "consent for this kind of export\n"
                     "  ask the authors, then record each answer: safelight testimony sort ID"),
                   all->count);
}

/* Whether the text has an addition that nobody has sorted: it may correct the text. Of one that is
 * sorted and left out only the exporter is told, because its author may have refused consent. */
static bool has_unsorted_addition(const struct exporting *e, const struct sl_account *text)
{
    const struct sl_accounts *all = &e->archive.accounts;
    const struct sl_view id = text->told->id;
    bool found = false;

    for (const struct sl_account *a = all->at; a < all->at + all->count; a++) {
        const struct sl_told *t = a->told;
        if (t->entry->trust != SL_TRUST_YES || t->about.len != id.len ||
            memcmp(t->about.at, id.at, id.len) != 0 || is_chosen(e, a))
            continue;
        found |= a->sorted == NULL;
        sl_tell(e->sl, SL_SAY_WARNING,
                a->sorted == NULL
                    ? _("testimony %.12s adds to testimony %.12s, and may correct it, but is not "
                        "reviewed yet\n"
                        "  read it before you pass the export on: safelight testimony show %.12s")
                    : _("testimony %.12s adds to testimony %.12s, and may correct it, but is not "
                        "in this export\n"
                        "  read it before you pass the export on: safelight testimony show %.12s"),
                (const char *)t->id.at, (const char *)id.at, (const char *)t->id.at);
    }
    return found;
}

/* By what is proved: the statement of March before the denial of June. Then by when it happened,
 * and as it was told; what has no such day comes last. */
static int by_day(const void *a, const void *b)
{
    const struct chosen *x = a, *y = b;
    const char *day[] = { x->shown.line.as.date, y->shown.line.as.date };

    if (x->since != y->since)
        return y->since == 0 || (x->since != 0 && x->since < y->since) ? -1 : 1;
    int order = strcmp(day[0], day[1]);
    if (order != 0)
        return day[0][0] == '\0' || day[1][0] == '\0' ? -order : order;
    return x->account->told < y->account->told ? -1 : 1;
}

/* A fund is shown the summary, with a date of its own: that of the text would lead to the text. */
static sl_rc find_date(const struct exporting *e, struct chosen *c, struct sl_err *err)
{
    struct sl_told_lines l;
    int64_t unchecked = e->job->court ? c->shown.line.dated_unchecked : 0;

    c->since = e->job->court ? c->shown.line.dated : 0;
    if (!e->job->court && c->shown.line.as.summary[0] != '\0') {
        SL_TRY(sl_told_lines_of(e->archive.open.vault, c->account->sorted, &l, err));
        const struct sl_text_date date = sl_dates_of(&e->archive.dates, &l, SL_BY_TEXT);
        c->since = date.checked != NULL ? date.checked->since : 0;
        unchecked = date.unchecked != NULL ? date.unchecked->unchecked : 0;
    }
    c->dated = sl_day_of(c->since);
    c->unchecked = sl_day_of(unchecked);
    return SL_OK;
}

static sl_rc put_in_order(struct exporting *e, struct sl_err *err)
{
    for (size_t i = 0; i < e->count; i++) {
        SL_TRY(sl_account_show(&e->archive, e->chosen[i].account, &e->chosen[i].shown, err));
        SL_TRY(find_date(e, &e->chosen[i], err));
    }
    qsort(e->chosen, e->count, sizeof *e->chosen, by_day);
    e->items = calloc(e->count + 1, sizeof *e->items);
    SL_TRY(sl_have(e->items, err));
    for (size_t i = 0; i < e->count; i++) {
        const struct sl_record_line *line = &e->chosen[i].shown.line;
        e->items[i] = (struct sl_sheet_item){ .line = line, .dated = e->chosen[i].dated.text };
        e->items[i].unchecked = e->chosen[i].unchecked.text;
        e->items[i].amended = has_unsorted_addition(e, e->chosen[i].account);
        e->ret->amended += e->items[i].amended ? 1 : 0;
        for (size_t k = 0; k < e->count; k++)
            if (line->about[0] != '\0' && strcmp(line->about, e->chosen[k].shown.line.id) == 0)
                e->items[i].adds_to = (unsigned)k + 1;
    }
    return SL_OK;
}

/* ---- written ---- */

static sl_rc write_files(struct exporting *e, struct sl_bundle *to, size_t i, struct sl_err *err)
{
    const struct sl_account *a = e->chosen[i].account;
    char name[SL_STORY_NAME], path[SL_STORY_NAME + 24];

    for (size_t k = 0; k < a->file_count; k++) {
        if (!sl_account_names(a->files[k], name))
            return sl_fail(err, SL_E_BROKEN,
                           _("a file attached to this testimony has an invalid name"));
        (void)snprintf(path, sizeof path, "%zu/%s", i + 1, name);
        SL_TRY(sl_account_fetch(&e->archive, a->files[k], to, path, err));
        SL_TRY(sl_proofs_write(&e->proofs, a->files[k], path, err));
        e->ret->files++;
    }
    return SL_OK;
}

/* Faces and voices stay in a copy: its author has to have allowed that besides. */
static sl_rc write_copies(struct exporting *e, struct sl_bundle *to, size_t i, struct sl_err *err)
{
    struct chosen *c = &e->chosen[i];
    const struct sl_account *a = c->account;
    size_t *made = &c->shown.line.file_count;
    char folder[40];

    *made = 0;
    if (!e->job->files || a->file_count == 0)
        return SL_OK;
    if ((a->may & SL_MAY_FILES) == 0) {
        sl_tell(e->sl, SL_SAY_WARNING,
                _("the files of %.12s are not exported: that testimony's author has not allowed a "
                  "funder, a festival or the press to have them\n"
                  "  ask the author, then record the answer: safelight testimony sort %.12s"),
                c->shown.line.id, c->shown.line.id);
        return SL_OK;
    }
    c->copies = calloc(a->file_count, sizeof *c->copies);
    SL_TRY(sl_have(c->copies, err));
    (void)snprintf(folder, sizeof folder, "%s%zu", SL_SHEET_FILES(false), i + 1);
    for (size_t k = 0; k < a->file_count; k++) {
        const struct sl_copy_to where = { to, folder, e->job->memory, (unsigned)*made + 1 };
        struct sl_copy *copy = &c->copies[*made];
        SL_TRY(sl_account_copy(&e->archive, a->files[k], &where, copy, err));
        if (copy->name[0] == '\0')
            continue;
        c->shown.files[(*made)++] =
            (struct sl_record_file){ .name = copy->name, .sha256 = "", .bytes = copy->bytes };
        e->ret->files++;
    }
    return SL_OK;
}

static sl_rc write_text(struct exporting *e, struct sl_bundle *to, size_t i, struct sl_err *err)
{
    const struct sl_record_line *line = &e->chosen[i].shown.line;
    const struct sl_account *a = e->chosen[i].account;
    SL_AUTO_WIPED text = { 0 };
    char path[40];

    SL_TRY(sl_wiped_new(SL_RECORD_TEXT, &text, err));
    SL_TRY(sl_buf_put(&text, sl_view_of(e->job->court ? line->text : line->as.summary), err));
    if (text.len == 0)
        return SL_OK;
    SL_TRY(sl_buf_put(&text, sl_view_of("\n"), err));
    (void)snprintf(path, sizeof path, "%zu/text.txt", i + 1);
    SL_TRY(sl_bundle_file(to, path, sl_buf_view(&text), err));
    (void)snprintf(path, sizeof path, "%zu/text", i + 1);
    return sl_proofs_write(&e->proofs, e->job->court ? a->told : a->sorted, path, err);
}

typedef sl_rc write_sheet(const struct sl_sheets *s, struct sl_buf *out, struct sl_err *err);

static sl_rc put_sheet(struct exporting *e, struct sl_bundle *to, const char *name,
                       write_sheet *make, struct sl_err *err)
{
    const struct sl_sheets s = { e->items, e->count, e->job->court, !e->coverage.complete };
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(SHEET_MAX);

    SL_TRY(make(&s, &out, err));
    return sl_bundle_file(to, name, sl_buf_view(&out), err);
}

/* The page comes last: a folder without it is not whole. */
static sl_rc write_all(struct exporting *e, struct sl_bundle *to, struct sl_err *err)
{
    for (size_t i = 0; i < e->count; i++) {
        SL_TRY(write_text(e, to, i, err));
        SL_TRY(e->job->court ? write_files(e, to, i, err) : write_copies(e, to, i, err));
    }
    SL_TRY(sl_proofs_end(e->sl, &e->proofs, err));
    if (!e->coverage.complete)
        SL_TRY(put_sheet(e, to, "incomplete.txt", sl_sheet_incomplete, err));
    SL_TRY(put_sheet(e, to, "table.csv", sl_sheet_table, err));
    SL_TRY(put_sheet(e, to, "index.html", sl_sheet_page, err));
    return sl_bundle_finish(to, err);
}

/* Before a passphrase is asked for, and anything is written. */
static sl_rc judge_job(struct sl *sl, const struct sl_record_export *job, struct sl_err *err)
{
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("give a destination for the export with --out"));
    if (job->card != NULL) /* a folder is judged when it is made, before anything is in it */
        SL_TRY(sl_file_must_be_new(sl, job->out, err));
    const char *trouble =
        job->files && !job->court ? sl_cage_words(sl_cage_try(sl_os_of(sl))) : NULL;
    return trouble == NULL
               ? SL_OK
               : sl_fail(err, SL_E_SYSTEM, _("cannot make copies on this machine: %s"), trouble);
}

sl_rc sl_record_hand_out(struct sl *sl, const struct sl_record_export *job,
                         struct sl_record_exported *ret, struct sl_err *err)
{
    AUTO_EXPORTING e = { .sl = sl, .job = job, .ret = ret };
    SL_AUTO_CLEAR(bundle) to = { .out.fd = -1 };

    *ret = (struct sl_record_exported){ 0 };
    SL_TRY(judge_job(sl, job, err));
    SL_TRY(sl_archive_open(sl, &job->at, &e.archive, err));
    SL_TRY(sl_coverage_judge(sl, &e.archive, job->incomplete, &e.coverage, err));
    ret->silent = e.coverage.keepers - e.coverage.answered;
    ret->incomplete = !e.coverage.complete;
    SL_TRY(choose(&e, err));
    for (size_t i = 0; i < e.count; i++)
        sl_consent_warn(sl, &e.archive.all, e.chosen[i].account);
    SL_TRY(put_in_order(&e, err));
    SL_TRY(sl_proofs_begin(&e.archive, &to, job->court, &e.proofs, err));
    const struct sl_production_state state =
        sl_production_state_of(&e.archive.open, e.archive.journal);
    SL_TRY(job->card != NULL ? sl_bundle_for(sl, &state, job->card, job->out, &to, err)
                             : sl_bundle_in(sl, job->out, true, &to, err));
    sl_rc rc = write_all(&e, &to, err);
    ret->texts = (unsigned)e.count;
    ret->undated = e.proofs.undated;
    if (rc == SL_OK || job->card != NULL)
        return rc;
    return sl_note(err, rc, _("writing '%s', which is incomplete: delete it and start again"),
                   sl_show(job->out).text);
}
