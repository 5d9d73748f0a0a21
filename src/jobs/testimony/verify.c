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
#include "base/io_error.h"
#include "base/message.h"
#include "user_files/files.h"

/* The size limit allows a file with all root certificates of a system. */
#define ROOTS_MAX   ((size_t)4 << 20)
#define CHUNK_BYTES 65536u

struct statement {
    /* "" until one of its texts or files is found on a timestamped page */
    char id[SL_TESTIMONY_HEX_TEXT];
    bool has_text;
    uint8_t text_hash[SL_SHA256_BYTES];
};

/* the statements checked so far; the last is the current one */
struct statements {
    struct statement *at;
    size_t count, capacity;
    bool kind_known, are_summaries;
};

static void statements_clear(struct statements *s)
{
    free(s->at);
}
#define AUTO_STATEMENTS __attribute__((cleanup(statements_clear))) struct statements

/* one exported text or attachment */
struct export_item {
    const struct sl_verify_name *name;
    char path[SL_VERIFY_NAME_TEXT - 8]; /* The size leaves space for the suffix ".entry". */
    struct sl_fd content;
    struct sl_buf bin, entry;
    struct sl_verify_proof proof;
};

static void export_item_clear(struct export_item *item)
{
    sl_fd_clear(&item->content);
    sl_buf_clear(&item->bin);
    sl_buf_clear(&item->entry);
}
#define AUTO_EXPORT_ITEM __attribute__((cleanup(export_item_clear))) struct export_item

/* ---- Verifying one text or attachment ---- */

static sl_rc hash_item_content(struct sl_verify_state *v, const struct export_item *item,
                               uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    uint8_t chunk[CHUNK_BYTES];
    ssize_t got = 1;

    SL_TRY(sl_sha256_new(&hash, err));
    for (off_t offset = 0; got > 0; offset += got) {
        SL_TRY(sl_check_cancelled(v->sl, err));
        got = sl_os_pread_all(item->content.os, item->content.fd, chunk, sizeof chunk, offset);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"), item->path);
        sl_sha256_update(hash, (struct sl_view){ chunk, (size_t)got });
    }
    sl_sha256_get_digest(hash, ret);
    return SL_OK;
}

/* Returns true if the proof describes this text, or this attachment under this name. */
static bool content_matches_proof(const struct export_item *item,
                                  const uint8_t hash[SL_SHA256_BYTES])
{
    const struct sl_testimony *content = &item->proof.content;
    uint8_t expected[SL_SHA256_BYTES];

    if (item->name->index == 0) {
        const struct sl_view lines[] = { content->text, sl_view_of("\n") };
        if (item->proof.is_file || content->text.len == 0)
            return false;
        sl_sha256_of_pieces(lines, 2, expected);
    } else if (!item->proof.is_file ||
               !sl_view_is(sl_testimony_get_field(content, "name"), item->name->item) ||
               !sl_hex_decode(sl_testimony_get_field(content, "sha256"), expected,
                              sizeof expected)) {
        return false;
    }
    return memcmp(hash, expected, sizeof expected) == 0;
}

/* Fills item->proof. If the content does not match its proof, *fault receives the reason; otherwise
 * it stays NULL. */
static sl_rc check_content_against_proof(struct sl_verify_state *v, struct export_item *item,
                                         const char **fault, struct sl_err *err)
{
    char path[SL_VERIFY_NAME_TEXT];
    uint8_t hash[SL_SHA256_BYTES];

    (void)snprintf(path, sizeof path, "%s%s", item->path, item->name->index == 0 ? ".txt" : "");
    sl_rc rc = sl_verify_open_file(v, path, &item->content.fd, err);
    if (rc != SL_OK) {
        *fault = _("it is missing");
        return sl_only_io_error(rc);
    }
    (void)snprintf(path, sizeof path, "%s.bin", item->path);
    rc = sl_verify_read_file(v, path, &item->bin, err);
    if (rc == SL_E_MISSING) {
        *fault = _("it has no proof: it was added, or never dated");
        return SL_OK;
    }
    (void)snprintf(path, sizeof path, "%s.entry", item->path);
    if (rc == SL_OK)
        rc = sl_verify_read_file(v, path, &item->entry, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    SL_TRY(hash_item_content(v, item, hash, err));
    const struct sl_view entry = sl_buf_view(&item->entry);
    if (rc == SL_E_BROKEN ||
        !sl_verify_parse_proof(sl_buf_view(&item->bin), rc == SL_OK ? &entry : NULL,
                               &item->proof) ||
        !content_matches_proof(item, hash))
        *fault = _("it is not what was dated");
    return SL_OK;
}

/* Returns the first page that has the proof's hash and was signed by two authorities, or else the
 * one with the most signers, or NULL. Every page with one of the proof's hashes is marked as
 * used. */
static const struct sl_verify_page *use_best_timestamp(struct sl_verify_state *v,
                                                       const struct sl_verify_proof *proof)
{
    const struct sl_verify_page *best = NULL;

    for (size_t i = 0; i < v->page_count; i++) {
        struct sl_verify_page *page = &v->pages[i];
        const bool has_hash = sl_verify_hash_list_contains(sl_buf_view(&page->lines), proof->line);
        if (has_hash || sl_verify_hash_list_contains(sl_buf_view(&page->lines), proof->hash))
            page->used = true;
        if (has_hash && (best == NULL || (best->count < 2 && page->count > best->count)))
            best = page;
    }
    return best;
}

/* Returns why the item does not belong in its folder, or NULL. The first item of a folder sets the
 * statement's id, and the first of the export decides between summaries and originals. */
static const char *try_add_to_statement(struct statements *all, const struct export_item *item)
{
    struct statement *s = &all->at[all->count - 1];

    if (item->name->index == 0) {
        s->has_text = true;
        memcpy(s->text_hash, item->proof.hash, sizeof s->text_hash);
    }
    if (s->id[0] == '\0')
        memcpy(s->id, item->proof.statement, sizeof s->id);
    if (strcmp(s->id, item->proof.statement) != 0)
        return _("it belongs to another statement");
    if (!all->kind_known)
        all->are_summaries = item->proof.is_summary;
    all->kind_known = true;
    return all->are_summaries == item->proof.is_summary
               ? NULL
               : _("no export mixes summaries and originals");
}

static sl_rc verify_export_item(struct sl_verify_state *v, struct statements *all,
                                const struct sl_verify_name *name, unsigned *last_file,
                                struct sl_err *err)
{
    AUTO_EXPORT_ITEM item = { .name = name,
                              .content = { v->export_dir.os, -1 },
                              .bin = sl_buf_upto(SL_TESTIMONY_BYTES_MAX),
                              .entry = sl_buf_upto(SL_VERIFY_ENTRY_BYTES) };
    const char *fault = NULL;

    (void)snprintf(item.path, sizeof item.path, "%u/%s", name->number, name->item);
    SL_TRY(sl_verify_check_numbering(v, last_file, name->index, item.path, err));
    SL_TRY(check_content_against_proof(v, &item, &fault, err));
    if (fault != NULL)
        return sl_verify_report_wrong(v, item.path, fault, err);
    const struct sl_verify_page *page = use_best_timestamp(v, &item.proof);
    if (page == NULL)
        return sl_verify_report_wrong(v, item.path, _("it is not what was dated"), err);
    fault = try_add_to_statement(all, &item);
    /* A timestamp counts only if two authorities have signed it (DATED-5). */
    if (fault == NULL && page->count < 2)
        fault = page->count == 0 ? _("nobody whom this machine knows has dated it")
                                 : _("one authority alone has dated it, and two are required");
    if (fault != NULL)
        return sl_verify_report_wrong(v, item.path, fault, err);

    const struct sl_export_finding finding = { .path = item.path,
                                               .result = SL_EXPORT_UNALTERED,
                                               .reason = "",
                                               .statement = item.proof.statement,
                                               .summary = item.proof.is_summary,
                                               .timestamps = page->timestamps,
                                               .timestamp_count = page->count };
    v->result->unaltered++;
    return v->callback(v->ctx, &finding, err);
}

/* ---- Verifying the statements' folders ---- */

/* Two folders may have one id only if they hold two different texts (TELL-10). */
static bool is_duplicate_statement(const struct statements *all, const struct statement *s)
{
    for (const struct statement *other = all->at; other != s; other++)
        if (strcmp(other->id, s->id) == 0 &&
            (!other->has_text || !s->has_text ||
             memcmp(other->text_hash, s->text_hash, sizeof s->text_hash) == 0))
            return true;
    return false;
}

/* `folder_index` is the index of the statement's folder in v->names. Its texts and attachments
 * follow, each listed once for its content and once for each proof file. */
static sl_rc verify_statement_folder(struct sl_verify_state *v, struct statements *all,
                                     size_t folder_index, const char *path, struct sl_err *err)
{
    void *array = all->at;
    unsigned last_file = 0;
    size_t i = folder_index + 1;

    SL_TRY(sl_array_grow(&array, all->count, &all->capacity, sizeof *all->at, err));
    all->at = array;
    struct statement *s = &all->at[all->count++];
    *s = (struct statement){ 0 };
    for (; i < v->name_count && v->names[i].kind == SL_VERIFY_PATH_ITEM; i++)
        if (strcmp(v->names[i].item, v->names[i - 1].item) != 0)
            SL_TRY(verify_export_item(v, all, &v->names[i], &last_file, err));
    if (i == folder_index + 1)
        return sl_verify_report_wrong(v, path, _("it has no text and no file"), err);
    if (s->id[0] == '\0')
        return SL_OK;
    if (!s->has_text)
        SL_TRY(sl_verify_report_unverified(
            v, path, _("it has files only; a text may have been removed"), err));
    return is_duplicate_statement(all, s)
               ? sl_verify_report_wrong(v, path, _("this statement is also under another number"),
                                        err)
               : SL_OK;
}

static sl_rc verify_all_statements(struct sl_verify_state *v, struct sl_err *err)
{
    AUTO_STATEMENTS all = { 0 };
    char path[SL_VERIFY_NAME_TEXT];
    unsigned last = 0;

    for (size_t i = 0; i < v->name_count; i++) {
        if (v->names[i].kind != SL_VERIFY_PATH_STATEMENT)
            continue;
        (void)snprintf(path, sizeof path, "%u", v->names[i].number);
        SL_TRY(sl_verify_check_numbering(v, &last, v->names[i].number, path, err));
        SL_TRY(verify_statement_folder(v, &all, i, path, err));
    }
    if (last == 0)
        SL_TRY(sl_verify_report_wrong(v, ".", _("it holds no statement"), err));
    for (size_t i = 0; i < v->page_count; i++) {
        (void)snprintf(path, sizeof path, "dates/%u", v->pages[i].number);
        if (!v->pages[i].used)
            SL_TRY(sl_verify_report_wrong(v, path, _("it dates nothing in this export"), err));
    }
    return SL_OK;
}

/* ---- Running `testimony verify` ---- */

static void verify_state_clear(struct sl_verify_state *v)
{
    for (size_t i = 0; i < v->page_count; i++)
        sl_buf_clear(&v->pages[i].lines);
    free(v->pages);
    free(v->names);
    sl_buf_clear(&v->roots);
    sl_fd_clear(&v->export_dir);
}
#define AUTO_VERIFY_STATE __attribute__((cleanup(verify_state_clear))) struct sl_verify_state

/* The certificate file's device and inode are recorded, so that the file is rejected if it is part
 * of the export under any name. */
static sl_rc read_root_certificates(struct sl_verify_state *v, const char *path, struct sl_err *err)
{
    const struct sl_os *os = v->export_dir.os;

    if (path == NULL)
        return SL_OK;
    SL_TRY(
        sl_file_read(v->sl, path, _("root certificate of a timestamp authority"), &v->roots, err));
    if (v->roots.len == 0 ||
        memmem(v->roots.at, v->roots.len, "-----BEGIN CERTIFICATE-----", 27) == NULL)
        return sl_fail(err, SL_E_USAGE, _("'%s' contains no certificate (PEM)"),
                       sl_printable(path).text);
    if (strcmp(path, "-") == 0)
        return SL_OK;
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_PATH, 0, 0) };
    if (file.fd < 0 || os->fstat(os->self, file.fd, &v->roots_file) != 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_printable(path).text);
    return SL_OK;
}

sl_rc sl_export_verify(struct sl *sl, const struct sl_export_verify *job,
                       sl_export_each_finding *callback, void *ctx, struct sl_export_verified *ret,
                       struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    AUTO_VERIFY_STATE v = { .sl = sl,
                            .export_dir = { os, -1 },
                            .roots = sl_buf_upto(ROOTS_MAX),
                            .callback = callback,
                            .ctx = ctx,
                            .result = ret };

    *ret = (struct sl_export_verified){ 0 };
    v.export_dir.fd = os->open(os->self, SL_OS_CWD, job->folder, O_RDONLY | O_DIRECTORY, 0, 0);
    if (v.export_dir.fd < 0)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not a readable folder\n"
                         "  if the export came as one file, decrypt and unpack it first"),
                       sl_printable(job->folder).text);
    SL_TRY(read_root_certificates(&v, job->roots, err));
    SL_TRY(sl_verify_scan_folder(&v, err));
    SL_TRY(sl_verify_timestamp_pages(&v, err));
    SL_TRY(verify_all_statements(&v, err));
    return ret->wrong == 0
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN, _("NOT VERIFIED: see the lines marked WRONG"));
}
