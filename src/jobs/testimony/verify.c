/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony verify`: checks that an export's texts and files are the ones that two
 * timestamp authorities timestamped. It needs no home. The entry point is at the end of this file;
 * above it is step 3, which checks each text and file against its proof.
 */
#include "testimony/verify.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "context/files.h"

#define ROOTS_MAX   ((size_t)4 << 20) /* a whole system's bundle fits */
#define PIECE_BYTES 65536u

struct statement {
    char id[SL_RECORD_ID_TEXT]; /* "" until one of its items is found on a page */
    bool has_text;
    uint8_t text_hash[SL_SHA256_BYTES];
};

struct statements { /* those checked so far; the last is the current one */
    struct statement *at;
    size_t count, room;
    bool has_kind, summaries;
};

static void statements_clear(struct statements *s)
{
    free(s->at);
}
#define AUTO_STATEMENTS __attribute__((cleanup(statements_clear))) struct statements

struct item { /* one text or file */
    const struct sl_export_name *name;
    char path[SL_EXPORT_PATH_TEXT - 8]; /* leaves space for ".entry" */
    struct sl_fd content;
    struct sl_buf bin, entry;
    struct sl_export_proof proof;
};

static void item_clear(struct item *it)
{
    sl_fd_clear(&it->content);
    sl_buf_clear(&it->bin);
    sl_buf_clear(&it->entry);
}
#define AUTO_ITEM __attribute__((cleanup(item_clear))) struct item

/* ---- one text or file ---- */

static sl_rc hash_content(struct sl_verifying *v, const struct item *it,
                          uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t piece[PIECE_BYTES];
    ssize_t got = 1;

    SL_TRY(sl_sha256_new(&hash, err));
    for (off_t at = 0; got > 0; at += got) {
        SL_TRY(sl_go_on(v->sl, err));
        got = sl_os_pread_all(it->content.os, it->content.fd, piece, sizeof piece, at);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), it->path);
        sl_sha256_put(hash, (struct sl_view){ piece, (size_t)got });
    }
    sl_sha256_now(hash, ret);
    return SL_OK;
}

/* Whether the proof is that of this text, or of this file under this name. */
static bool has_content(const struct item *it, const uint8_t hash[SL_SHA256_BYTES])
{
    const struct sl_telling *says = &it->proof.says;
    uint8_t expected[SL_SHA256_BYTES];

    if (it->name->index == 0) {
        const struct sl_view lines[] = { says->text, sl_view_of("\n") };
        if (it->proof.is_file || says->text.len == 0)
            return false;
        sl_sha256_of_pieces(lines, 2, expected);
    } else if (!it->proof.is_file || !sl_view_is(sl_telling_word(says, "name"), it->name->item) ||
               !sl_hex_read(sl_telling_word(says, "sha256"), expected, sizeof expected)) {
        return false;
    }
    return memcmp(hash, expected, sizeof expected) == 0;
}

/* Fill it->proof. *fault says why the content is not what its proof has, or stays NULL. */
static sl_rc read_item(struct sl_verifying *v, struct item *it, const char **fault,
                       struct sl_err *err)
{
    char path[SL_EXPORT_PATH_TEXT];
    uint8_t hash[SL_SHA256_BYTES];

    (void)snprintf(path, sizeof path, "%s%s", it->path, it->name->index == 0 ? ".txt" : "");
    it->content.fd = sl_verify_open(v, path);
    if (it->content.fd < 0) {
        *fault = _("it is missing");
        return SL_OK;
    }
    (void)snprintf(path, sizeof path, "%s.bin", it->path);
    sl_rc rc = sl_verify_read(v, path, &it->bin, err);
    if (rc == SL_E_MISSING) {
        *fault = _("it has no proof: it was added, or never dated");
        return SL_OK;
    }
    (void)snprintf(path, sizeof path, "%s.entry", it->path);
    if (rc == SL_OK)
        rc = sl_verify_read(v, path, &it->entry, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    SL_TRY(hash_content(v, it, hash, err));
    const struct sl_view entry = sl_buf_view(&it->entry);
    if (rc == SL_E_BROKEN ||
        !sl_export_proof_read(sl_buf_view(&it->bin), rc == SL_OK ? &entry : NULL, &it->proof) ||
        !has_content(it, hash))
        *fault = _("it is not what was dated");
    return SL_OK;
}

/* The first page with its line and two authorities, or else the one with most; NULL if none has
 * the line. Marks all pages that have one of its lines. */
static const struct sl_export_page *find_page(struct sl_verifying *v,
                                              const struct sl_export_proof *proof)
{
    const struct sl_export_page *first = NULL;

    for (size_t i = 0; i < v->page_count; i++) {
        struct sl_export_page *page = &v->pages[i];
        const bool dates = sl_export_page_has(sl_buf_view(&page->lines), proof->line);
        if (dates || sl_export_page_has(sl_buf_view(&page->lines), proof->hash))
            page->used = true;
        if (dates && (first == NULL || (first->count < 2 && page->count > first->count)))
            first = page;
    }
    return first;
}

/* Why the item is not in its place, or NULL. The first one decides what the others must be. */
static const char *check_place(struct statements *all, const struct item *it)
{
    struct statement *s = &all->at[all->count - 1];

    if (it->name->index == 0) {
        s->has_text = true;
        memcpy(s->text_hash, it->proof.hash, sizeof s->text_hash);
    }
    if (s->id[0] == '\0')
        memcpy(s->id, it->proof.statement, sizeof s->id);
    if (strcmp(s->id, it->proof.statement) != 0)
        return _("it belongs to another statement");
    if (!all->has_kind)
        all->summaries = it->proof.is_summary;
    all->has_kind = true;
    return all->summaries == it->proof.is_summary ? NULL
                                                  : _("no export mixes summaries and originals");
}

static sl_rc check_item(struct sl_verifying *v, struct statements *all,
                        const struct sl_export_name *name, unsigned *last_file, struct sl_err *err)
{
    AUTO_ITEM it = { .name = name,
                     .content = { v->top.os, -1 },
                     .bin = sl_buf_upto(SL_TELLING_BYTES_MAX),
                     .entry = sl_buf_upto(SL_EXPORT_ENTRY_BYTES) };
    const char *fault = NULL;

    (void)snprintf(it.path, sizeof it.path, "%u/%s", name->number, name->item);
    SL_TRY(sl_verify_follows(v, last_file, name->index, it.path, err));
    SL_TRY(read_item(v, &it, &fault, err));
    if (fault != NULL)
        return sl_verify_wrong(v, it.path, fault, err);
    const struct sl_export_page *page = find_page(v, &it.proof);
    if (page == NULL)
        return sl_verify_wrong(v, it.path, _("it is not what was dated"), err);
    fault = check_place(all, &it);
    if (fault == NULL && page->count < 2) /* DATED-5 */
        fault = page->count == 0 ? _("nobody whom this machine knows has dated it")
                                 : _("one authority alone has dated it, and two are required");
    if (fault != NULL)
        return sl_verify_wrong(v, it.path, fault, err);

    const struct sl_record_finding finding = { .path = it.path,
                                               .result = SL_RECORD_UNALTERED,
                                               .reason = "",
                                               .statement = it.proof.statement,
                                               .summary = it.proof.is_summary,
                                               .timestamps = page->by,
                                               .timestamp_count = page->count };
    v->result->unaltered++;
    return v->each(v->who, &finding, err);
}

/* ---- statements ---- */

/* Two folders may have one id only if they hold two different texts (TELL-10). */
static bool is_repeated(const struct statements *all, const struct statement *s)
{
    for (const struct statement *other = all->at; other != s; other++)
        if (strcmp(other->id, s->id) == 0 &&
            (!other->has_text || !s->has_text ||
             memcmp(other->text_hash, s->text_hash, sizeof s->text_hash) == 0))
            return true;
    return false;
}

/* `first` is the statement's folder in v->names; its items follow it, once for each file. */
static sl_rc check_statement(struct sl_verifying *v, struct statements *all, size_t first,
                             const char *path, struct sl_err *err)
{
    void *at = all->at;
    unsigned last_file = 0;
    size_t i = first + 1;

    SL_TRY(sl_grow(&at, all->count, &all->room, sizeof *all->at, err));
    all->at = at;
    struct statement *s = &all->at[all->count++];
    *s = (struct statement){ 0 };
    for (; i < v->name_count && v->names[i].kind == SL_EXPORT_ITEM; i++)
        if (strcmp(v->names[i].item, v->names[i - 1].item) != 0)
            SL_TRY(check_item(v, all, &v->names[i], &last_file, err));
    if (i == first + 1)
        return sl_verify_wrong(v, path, _("it has no text and no file"), err);
    if (s->id[0] == '\0')
        return SL_OK;
    if (!s->has_text)
        SL_TRY(
            sl_verify_unproved(v, path, _("it has files only; a text may have been removed"), err));
    return is_repeated(all, s)
               ? sl_verify_wrong(v, path, _("this statement is also under another number"), err)
               : SL_OK;
}

static sl_rc check_statements(struct sl_verifying *v, struct sl_err *err)
{
    AUTO_STATEMENTS all = { 0 };
    char path[SL_EXPORT_PATH_TEXT];
    unsigned last = 0;

    for (size_t i = 0; i < v->name_count; i++) {
        if (v->names[i].kind != SL_EXPORT_STATEMENT)
            continue;
        (void)snprintf(path, sizeof path, "%u", v->names[i].number);
        SL_TRY(sl_verify_follows(v, &last, v->names[i].number, path, err));
        SL_TRY(check_statement(v, &all, i, path, err));
    }
    if (last == 0)
        SL_TRY(sl_verify_wrong(v, ".", _("it holds no statement"), err));
    for (size_t i = 0; i < v->page_count; i++) {
        (void)snprintf(path, sizeof path, "dates/%u", v->pages[i].number);
        if (!v->pages[i].used)
            SL_TRY(sl_verify_wrong(v, path, _("it dates nothing in this export"), err));
    }
    return SL_OK;
}

/* ---- the whole operation ---- */

static void verifying_clear(struct sl_verifying *v)
{
    for (size_t i = 0; i < v->page_count; i++)
        sl_buf_clear(&v->pages[i].lines);
    free(v->pages);
    free(v->names);
    sl_buf_clear(&v->roots);
    sl_fd_clear(&v->top);
}
#define AUTO_VERIFYING __attribute__((cleanup(verifying_clear))) struct sl_verifying

/* Also notes which file it is, so that step 1 finds it in the export under any name. */
static sl_rc read_roots(struct sl_verifying *v, const char *path, struct sl_err *err)
{
    const struct sl_os *os = v->top.os;

    if (path == NULL)
        return SL_OK;
    SL_TRY(
        sl_file_read(v->sl, path, _("root certificate of a timestamp authority"), &v->roots, err));
    if (v->roots.len == 0 ||
        memmem(v->roots.at, v->roots.len, "-----BEGIN CERTIFICATE-----", 27) == NULL)
        return sl_fail(err, SL_E_USAGE, _("'%s' contains no certificate (PEM)"),
                       sl_show(path).text);
    if (strcmp(path, "-") == 0)
        return SL_OK;
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_PATH, 0, 0) };
    if (file.fd < 0 || os->fstat(os->self, file.fd, &v->roots_file) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_show(path).text);
    return SL_OK;
}

sl_rc sl_record_verify(struct sl *sl, const struct sl_record_verify *job,
                       sl_record_each_finding *each, void *who, struct sl_record_verified *ret,
                       struct sl_err *err)
{
    const struct sl_os *os = sl_os_of(sl);
    AUTO_VERIFYING v = { .sl = sl,
                         .top = { os, -1 },
                         .roots = sl_buf_upto(ROOTS_MAX),
                         .each = each,
                         .who = who,
                         .result = ret };

    *ret = (struct sl_record_verified){ 0 };
    v.top.fd = os->open(os->self, SL_OS_CWD, job->folder, O_RDONLY | O_DIRECTORY, 0, 0);
    if (v.top.fd < 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a readable folder\n"
                         "  if the export came as one file, decrypt and unpack it first"),
                       sl_show(job->folder).text);
    SL_TRY(read_roots(&v, job->roots, err));
    SL_TRY(sl_verify_names(&v, err));
    SL_TRY(sl_verify_pages(&v, err));
    SL_TRY(check_statements(&v, err));
    return ret->wrong == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN, _("NOT VERIFIED: see the lines marked WRONG"));
}
