/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a roll's report to files, either during an offload or from the keepers (`safelight
 * report`). The verdict is inserted in both cases, and a file gets its final name only when it is
 * complete.
 */
#include "reporting/report.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "base/windows_paths.h"
#include "context/files.h"
#include "context/quorum.h"
#include "context/stream.h"
#include "members/home_copies.h"
#include "members/revoked_rolls.h"
#include "report/workbook.h"
#include "restore/restore.h"
#include "select/restore_setup.h"
#include "status/roll_lookup.h"
#include "status/same_card.h"

#define WORKBOOK SL_REPORT_KINDS /* a copy has one kind more, which is made of the CSV */
#define KINDS    (SL_REPORT_KINDS + 1u)

struct files {
    struct sl *sl;
    struct sl_out out[KINDS];
    bool wanted[KINDS];
    struct sl_workbook *workbook;
    unsigned ended;
};

static const char *word_of(unsigned kind)
{
    return kind == WORKBOOK ? SL_WORKBOOK_WORD : sl_report_word(kind);
}

static void files_clear(struct files *f)
{
    for (unsigned k = 0; k < KINDS; k++)
        if (f->wanted[k])
            sl_out_clear(&f->out[k]);
    sl_workbook_free(f->workbook);
}

static sl_rc put_workbook(void *who, struct sl_view bytes, struct sl_err *err)
{
    struct files *f = who;

    return sl_out_write(f->sl, &f->out[WORKBOOK], bytes, err);
}

static sl_rc put(void *who, enum sl_report_kind kind, struct sl_view text, struct sl_err *err)
{
    struct files *f = who;

    if (kind == SL_REPORT_CSV && f->wanted[WORKBOOK]) {
        if (f->workbook == NULL)
            SL_TRY(sl_workbook_new(&(struct sl_report_sink){ f, put_workbook }, &f->workbook, err));
        SL_TRY(sl_workbook_put(f->workbook, text, err));
    }
    return f->wanted[kind] ? sl_out_write(f->sl, &f->out[kind], text, err) : SL_OK;
}

static sl_rc end_file(struct files *f, unsigned kind, struct sl_err *err)
{
    if (!f->wanted[kind])
        return SL_OK;
    SL_TRY(sl_out_finish(&f->out[kind], err));
    f->ended++;
    return SL_OK;
}

static sl_rc end(void *who, enum sl_report_kind kind, struct sl_err *err)
{
    struct files *f = who;

    SL_TRY(end_file(f, kind, err));
    if (kind != SL_REPORT_CSV || f->workbook == NULL)
        return SL_OK;
    SL_TRY(sl_workbook_end(f->workbook, err));
    return end_file(f, WORKBOOK, err);
}

/* ---- where ---- */

static sl_rc must_be_folder(const struct sl_os *os, const char *dir, struct sl_err *err)
{
    SL_AUTO_FD fd = { os, os->open(os->self, SL_OS_CWD, dir, O_PATH | O_DIRECTORY, 0, 0) };

    return fd.fd >= 0 ? sl_windows_check_private(os, dir, err)
                      : sl_fail(err, SL_E_USAGE,
                                _("cannot write the report: '%s' is not an accessible folder"),
                                sl_show(dir).text);
}

sl_rc sl_report_place(struct sl *sl, const struct sl_offload_in *in, const char *card,
                      struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);

    if (in->report.dir == NULL && in->report.pictures)
        return sl_fail(
            err, SL_E_USAGE,
            _("--report-pictures applies to a local copy of the report: add --report DIR\n"
              "  the report stored at the keepers always includes its pictures"));
    if (in->report.dir == NULL)
        return SL_OK;
    SL_TRY(must_be_folder(os, in->report.dir, err));
    if (sl_folder_within(os, in->report.dir, card))
        return sl_fail(
            err, SL_E_USAGE,
            _("cannot write the report to '%s': it is on the card, which must not be changed\n"
              "  choose a folder on another disk"),
            sl_show(in->report.dir).text);
    return SL_OK;
}

/* "A001.html", "A001 (2).html": no name of a roll has a blank. */
static sl_rc path_of(const char *dir, const char *roll, unsigned number, unsigned kind,
                     char ret[SL_PATH_MAX + 1], struct sl_err *err)
{
    char more[24] = "";

    if (number > 1)
        (void)snprintf(more, sizeof more, " (%u)", number);
    int len = snprintf(ret, SL_PATH_MAX + 1, "%s/%s%s.%s", dir, roll, more, word_of(kind));
    return len > 0 && (unsigned)len <= SL_PATH_MAX
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("the path of the report is too long"));
}

/* Who offloads again, as one does until the card is safe, gets a report more: none is written over.
 * All kinds of one report have one number. */
static sl_rc name_files(struct files *f, const char *dir, const char *roll, struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(f->sl);
    char path[SL_PATH_MAX + 1], name[SL_NAME_MAX + 1];
    unsigned number = 0;
    struct stat st;

    if (sl_windows_escape(os, roll, name))
        sl_tell(f->sl, SL_SAY_WARNING,
                _("Windows cannot use '%s' in a file name, so '%s' is used instead"), roll, name);
    for (bool taken = true; taken;) {
        taken = false;
        number++;
        for (unsigned k = 0; k < KINDS; k++) {
            SL_TRY(path_of(dir, name, number, k, path, err));
            taken |= os->fstatat(os->self, SL_OS_CWD, path, &st) == 0;
        }
    }
    for (unsigned k = 0; k < KINDS; k++) {
        if (!f->wanted[k])
            continue;
        SL_TRY(path_of(dir, name, number, k, path, err));
        SL_TRY(sl_out_plan(f->sl, path, false, &f->out[k], err));
        SL_TRY(sl_out_begin(f->sl, &f->out[k], err));
    }
    return SL_OK;
}

/* ---- beside an offload ---- */

/* The files are begun first: that they cannot be written is known before hours of reading. */
sl_rc sl_report_offload(struct sl *sl, struct sl_offload_in *in, struct sl_verdict *verdict,
                        struct sl_err *err)
{
    struct files *f = NULL;
    struct sl_report_taker taker = { .put = put, .end = end, .pictures = in->report.pictures };

    SL_TRY(sl_report_place(sl, in, in->card, err));
    if (in->report.dir == NULL || in->dry_run)
        return sl_offload_run(in, verdict, err);
    f = calloc(1, sizeof *f); /* some 35 KiB */
    SL_TRY(sl_have(f, err));
    *f = (struct files){ .sl = sl, .wanted = { true, true, true, true } };
    taker.who = f;
    sl_rc rc = name_files(f, in->report.dir, in->roll, err);
    if (rc == SL_OK) {
        in->taker = &taker;
        rc = sl_offload_run(in, verdict, err);
        in->taker = NULL;
    }
    for (unsigned k = 0; k < KINDS && f->ended == KINDS; k++)
        sl_tell(sl, SL_SAY_INFO, _("report: '%s'"), f->out[k].shown.text);
    files_clear(f);
    free(f);
    return rc;
}

/* ---- out of the vault ---- */

struct fetching {
    struct sl_restore_in in;
    struct sl_report_copy copies[SL_REPORT_KINDS];
    struct sl_report_recalled recalled;
};

unsigned sl_report_kind_of(struct sl_view path)
{
    unsigned kind = 0;

    for (; kind < SL_REPORT_KINDS; kind++) {
        const char *word = sl_report_word(kind);
        size_t len = strlen(word);
        if (path.len > len && path.at[path.len - len - 1] == '.' &&
            memcmp(path.at + path.len - len, word, len) == 0)
            break;
    }
    return kind;
}

static sl_rc pass(void *who, struct sl_view path, struct sl_view bytes, struct sl_err *err)
{
    struct fetching *f = who;
    unsigned kind = sl_report_kind_of(path);

    return kind < SL_REPORT_KINDS ? sl_report_copy_put(&f->copies[kind], bytes, err) : SL_OK;
}

static sl_rc passed(void *who, struct sl_view path, struct sl_err *err)
{
    struct fetching *f = who;
    unsigned kind = sl_report_kind_of(path);

    return kind < SL_REPORT_KINDS ? sl_report_copy_end(&f->copies[kind], err) : SL_OK;
}

/* SL_OK: it has a verdict, whichever. */
static sl_rc recall_one(const struct sl_care_in *in, const struct sl_roll *roll,
                        struct sl_checked *ret, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc rc = sl_vault_recall(in, roll, ret, &why);

    return rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN ? SL_OK
                                                                 : sl_fail(err, rc, "%s", why.text);
}

/* A card that was offered again has another roll, and perhaps more on it: it may be formatted when
 * all of them are safe. The caller frees *ret, after a failure too. */
static sl_rc recall_others(const struct sl_care_in *in, const struct sl_roll *roll,
                           struct sl_checked *other, char (**ret)[SL_ROLL_NAME_TEXT], size_t *count,
                           struct sl_err *err)
{
    char all[2 * SL_ALIAS_MAX + 32];
    SL_AUTO_CLEAR(one_card) card = { 0 };

    (void)snprintf(all, sizeof all, "%s/%s", in->vault->lockers[roll->locker].alias, roll->name);
    SL_TRY(sl_vault_one_card(in, roll, &card, err));
    *ret = calloc(card.count + 1, sizeof **ret);
    SL_TRY(sl_have(*ret, err));
    for (size_t i = 0; i < card.count; i++) {
        const struct sl_roll at = sl_roll_at(in->journal, card.rolls[i]);
        if (at.index == roll->index || !sl_vault_means(in->journal, &at, all))
            continue;
        SL_TRY(recall_one(in, &at, other, err));
        if (!other->verdict.safe)
            memcpy((*ret)[(*count)++], at.name, sizeof at.name);
    }
    return SL_OK;
}

sl_rc sl_report_recall(const struct sl_care_in *in, const struct sl_roll *roll,
                       struct sl_report_recalled *ret, struct sl_err *err)
{
    struct sl_checked *checked = &ret->checked;
    struct sl_care_in knows = *in;
    sl_rc rc = SL_OK;

    if (roll->locker >= 0)
        rc = recall_others(in, roll, checked, &knows.again, &knows.again_count, err);
    if (rc == SL_OK)
        rc = recall_one(&knows, roll, checked, err);
    free(knows.again);
    SL_TRY(rc);
    ret->said = (struct sl_report_verdict){ .verdict = &checked->verdict,
                                            .roll = roll->name,
                                            .proved = ret->proved,
                                            .unplugged = checked->unplugged };
    for (unsigned i = 0; i < checked->keeper_count; i++)
        if (checked->keepers[i].proved)
            ret->proved[ret->said.proved_count++] = checked->keepers[i].alias;
    return SL_OK;
}

static sl_rc choose(const struct sl_report_get *job, bool wanted[KINDS], struct sl_err *err)
{
    const char *kind = job->kind != NULL ? job->kind : job->out == NULL ? "html" : NULL;
    bool any = false;

    for (unsigned k = 0; k < KINDS; k++) {
        wanted[k] = kind == NULL || strcmp(kind, word_of(k)) == 0;
        any |= wanted[k];
    }
    if (any && job->pictures && !wanted[SL_REPORT_HTML])
        return sl_fail(err, SL_E_USAGE, _("only the HTML report has pictures: use --kind html"));
    return any ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("the kind of report must be html, csv, json or xlsx, not '%s'"),
                         sl_show(kind).text);
}

sl_rc sl_report_check_options(struct sl *sl, const struct sl_report_get *job,
                              bool wanted[SL_REPORT_KINDS], struct sl_err *err)
{
    bool outputs[KINDS];

    if (job->out != NULL)
        SL_TRY(must_be_folder(sl_os_of(sl), job->out, err));
    SL_TRY(choose(job, outputs, err));
    memcpy(wanted, outputs, SL_REPORT_KINDS * sizeof *wanted);
    wanted[SL_REPORT_CSV] |= outputs[WORKBOOK];
    return SL_OK;
}

static sl_rc open_files(const struct sl_report_get *job, const char *name, struct files *f,
                        struct sl_err *err)
{
    SL_TRY(choose(job, f->wanted, err));
    if (job->out != NULL)
        return name_files(f, job->out, name, err);
    for (unsigned k = 0; k < KINDS; k++)
        if (f->wanted[k])
            SL_TRY(sl_out_plan(f->sl, NULL, false, &f->out[k], err));
    return SL_OK;
}

sl_rc sl_report_export(struct sl *sl, const struct sl_report_get *job, const char *name,
                       sl_report_writer *writer, void *who, struct sl_report_got *ret,
                       struct sl_err *err)
{
    struct files *f = calloc(1, sizeof *f);

    SL_TRY(sl_have(f, err));
    f->sl = sl;
    sl_rc rc = open_files(job, name, f, err);
    if (rc == SL_OK)
        rc = writer(who, &(struct sl_report_taker){ f, put, end, job->pictures }, err);
    for (unsigned k = 0; k < KINDS && rc == SL_OK; k++)
        if (f->wanted[k] && f->out[k].named)
            (void)snprintf(ret->files[ret->count++], sizeof ret->files[0], "%s", f->out[k].path);
    files_clear(f);
    free(f);
    return rc;
}

struct sl_care_in sl_report_care(struct sl *sl, const struct sl_vault_open *open,
                                 struct sl_journal *j, const struct sl_report_get *job,
                                 char doubt[SL_VAULT_DOUBT])
{
    sl_vault_doubt(open->vault, j, doubt);
    return (struct sl_care_in){ .os = sl_os_of(sl),
                                .doubt = doubt,
                                .key_in_memory = sl_copies_key_in_memory(open->home, open->vault),
                                .voice = &open->voice,
                                .home = open->home,
                                .vault = open->vault,
                                .journal = j,
                                .in_cards = sl_vault_in_cards,
                                .one_thread = job->one_thread,
                                .low_memory = job->at.low_memory };
}

static sl_rc copy_stored(void *who, const struct sl_report_taker *to, struct sl_err *err)
{
    struct fetching *f = who;
    struct sl_restore_reader reader = { f, pass, passed };

    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        f->copies[k] = sl_report_copy_of(k, &f->recalled.said, to);
    sl_rc rc = sl_restore_read(&f->in, SL_MANIFEST_REPORT, &reader, err);
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        sl_report_copy_clear(&f->copies[k]);
    return rc;
}

sl_rc sl_report_of_path(struct sl *sl, const struct sl_vault_open *open, struct sl_journal *j,
                        const struct sl_report_get *job, const struct sl_vault_path *path,
                        struct sl_report_got *ret, struct sl_err *err)
{
    char doubt[SL_VAULT_DOUBT];

    if (path->roll == NULL || path->rest.len > 0)
        return sl_fail(err, SL_E_USAGE,
                       _("a report needs a locker and a roll, such as camera/A001"));
    SL_TRY(sl_vault_must_read(open, path->locker, err));
    sl_revoked_warn(sl, path->roll);
    const struct sl_care_in care = sl_report_care(sl, open, j, job, doubt);
    struct fetching *f = calloc(1, sizeof *f);
    SL_TRY(sl_have(f, err));
    f->in = sl_restore_of(sl, open, j, path->roll);
    f->in.one_thread = job->one_thread;
    sl_rc rc = sl_report_recall(&care, path->roll, &f->recalled, err);
    if (rc == SL_OK)
        rc = sl_report_export(sl, job, path->roll->name, copy_stored, f, ret, err);
    if (rc == SL_OK) {
        ret->verdict = f->recalled.checked.verdict;
        ret->unplugged = f->recalled.checked.unplugged;
    }
    free(f);
    return rc;
}

sl_rc sl_report_fetch(struct sl *sl, const struct sl_report_get *job, struct sl_report_got *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_vault_path path;

    *ret = (struct sl_report_got){ 0 };
    if (job->out != NULL)
        SL_TRY(must_be_folder(sl_os_of(sl), job->out, err));
    SL_TRY(sl_vault_open(sl, &job->at, &open, err));
    SL_TRY(sl_vault_find(sl, &open, job->roll, &j, &path, err));
    return sl_report_of_path(sl, &open, j, job, &path, ret, err);
}
