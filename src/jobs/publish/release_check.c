/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The `release check DIR` command: verifies a received film folder against a signers file that the
 * reader obtained earlier. It needs no home and no keeper. The list is not parsed until it has
 * enough valid signatures.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "publish/letter_files.h"
#include "publish/release_folder.h"
#include "publish/release_renamed.h"
#include "publish/release_withdrawal.h"
#include "publish/signature_files.h"
#include "publish/signers_successor.h"
#include "signing/release.h"
#include "signing/release_verdict.h"

_Static_assert(sizeof((struct sl_release_checked *)0)->sentence == SL_RELEASE_VERDICT_SIZE,
               "verdict");
_Static_assert(SL_RELEASE_TEXT == SL_RELEASE_VALUE_MAX + 1, "a title");

#define LIST_FILE SL_RELEASE_LIST_FILE

struct release_verifier {
    const struct sl_release_check *job;
    struct sl_release_checked *ret;
    struct sl_release_folder folder;
    struct sl_signers_file signers;
    struct sl_release *list;
    struct sl_release_facts facts;
    /* paths of the first altered file and the first unlisted file */
    struct sl_printable_name first_altered, first_unlisted;
    struct sl_release_renamed renamed;
};

/* ---- finding the release folder ---- */

static bool is_release_list_path(const char *path)
{
    size_t len = strlen(path), name_len = strlen(LIST_FILE);

    return len >= name_len && strcmp(path + len - name_len, LIST_FILE) == 0 &&
           (len == name_len || path[len - name_len - 1] == '/');
}

bool sl_is_release(const struct sl *sl, const char *path)
{
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD folder = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };
    struct stat st;

    /* A symbolic link to a folder counts, and so does a folder that cannot be opened. */
    return is_release_list_path(path) || folder.fd >= 0 ||
           (os->fstatat(os->self, SL_OS_CWD, path, &st) == 0 && S_ISDIR(st.st_mode));
}

static sl_rc open_release_folder(struct sl *sl, const char *path, struct sl_release_folder *ret,
                                 struct sl_err *err)
{
    char folder[SL_PATH_MAX + 1] = ".";
    size_t len = strlen(path);

    if (!is_release_list_path(path))
        return sl_release_folder_open(sl, path, "release check", ret, err);
    if (len > strlen(LIST_FILE) && len <= SL_PATH_MAX)
        (void)snprintf(folder, sizeof folder, "%.*s", (int)(len - strlen(LIST_FILE)), path);
    return sl_release_folder_open(sl, folder, "release check", ret, err);
}

/* ---- verifying the signatures of RELEASE.txt ---- */

/* a search of the release folder for the signers file that the user named */
struct inode_search {
    struct stat target;
    bool found;
};

static sl_rc match_inode(void *ctx, const char *path, const struct stat *st, struct sl_err *err)
{
    struct inode_search *search = ctx;

    (void)path;
    (void)err;
    search->found |= st->st_dev == search->target.st_dev && st->st_ino == search->target.st_ino;
    return SL_OK;
}

/* A signers file in the film's folder arrived with the film, so it is not trusted even if the user
 * named it. A forger would supply both, with instructions to name that file. */
static sl_rc detect_bundled_signers_file(struct release_verifier *verifier, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(verifier->folder.sl);
    struct inode_search search = { 0 };

    if (verifier->job->signers_file == NULL)
        return SL_OK;
    SL_AUTO_FD signers_file = { os, os->open(os->self, SL_OS_CWD, verifier->job->signers_file,
                                             O_PATH, 0, 0) };
    if (signers_file.fd < 0 || os->fstat(os->self, signers_file.fd, &search.target) != 0)
        return sl_fail_errno(err, _("'%s' disappeared just after it was read"),
                             sl_printable(verifier->job->signers_file).text);
    SL_TRY(sl_release_folder_walk(&verifier->folder, match_inode, &search, err));
    verifier->ret->filed = !search.found;
    return SL_OK;
}

static sl_rc verify_list_signatures(struct release_verifier *verifier,
                                    struct sl_signature_files *signatures, struct sl_buf *text,
                                    struct sl_buf *signers_text, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_FILE_MAX);
    struct sl *sl = verifier->folder.sl;
    char path[SL_PATH_MAX + 1];
    struct sl_signers_file *signers = &verifier->signers;
    bool has_list = false;

    SL_TRY(sl_release_folder_path(&verifier->folder, LIST_FILE, path, err));
    SL_TRY(sl_release_folder_has_file(&verifier->folder, LIST_FILE, &has_list, err));
    if (!has_list)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is not a released film: it has no signed list of files, RELEASE.txt\n"
              "  to check a letter, name its text file"),
            sl_printable(verifier->folder.path).text);
    SL_TRY(sl_letter_read_as_utf8(sl, path, &file, err));
    verifier->folder.list_was_read = true;
    SL_TRY(sl_signature_files_load_signers(sl, path, verifier->job->signers_file, signers_text,
                                           signers, err));
    SL_TRY(sl_signature_files_find(sl, path, sl_buf_view(&file), signers, SL_UNREADABLE_FAILS,
                                   signatures, err));
    sl_signers_fingerprint(sl_buf_view(signers_text), verifier->ret->fingerprint);
    SL_TRY(detect_bundled_signers_file(verifier, err));
    if (!verifier->ret->filed)
        verifier->facts.enclosed_signers = sl_buf_view(signers_text);
    SL_TRY(sl_verify_signed_text(signers, sl_buf_view(&file), signatures->view, text,
                                 &verifier->facts.signatures, err));
    return verifier->ret->filed
               ? sl_signers_successor_find(sl, path, signers, &verifier->facts.signatures, err)
               : SL_OK;
}

/* ---- verifying the film's files ---- */

static void report_file_status(const struct release_verifier *verifier, const char *path,
                               const char *status)
{
    if (verifier->job->file != NULL)
        verifier->job->file(verifier->job->ctx, path, status);
}

/* A listed file that is present under another name is accepted, so that the user need not download
 * it again. */
static sl_rc find_renamed_file(struct release_verifier *verifier, const struct sl_release_file *f,
                               bool *ret, struct sl_err *err)
{
    const char *new_path = NULL;

    SL_TRY(sl_release_renamed_find(&verifier->renamed, &verifier->folder, verifier->list, f->sha256,
                                   &new_path, err));
    *ret = new_path != NULL;
    if (*ret && verifier->job->renamed != NULL)
        verifier->job->renamed(verifier->job->ctx, f->path, new_path);
    return SL_OK;
}

static sl_rc verify_listed_file(struct release_verifier *verifier, const struct sl_release_file *f,
                                struct sl_err *err)
{
    uint8_t actual[SL_SHA256_BYTES];
    struct sl_err cause = { 0 };
    bool renamed = false;

    sl_rc rc = sl_release_folder_scan_file(&verifier->folder, f->path, NULL, actual, &cause);
    if (rc == SL_OK && sl_constant_time_equal(actual, f->sha256, sizeof actual))
        return SL_OK;
    /* A read error says nothing about whether the film is genuine, so the check fails without a
     * result. */
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail_from(err, rc, &cause);
    if (rc == SL_E_MISSING)
        SL_TRY(find_renamed_file(verifier, f, &renamed, err));
    if (renamed)
        return SL_OK;
    if (verifier->facts.altered++ == 0)
        verifier->first_altered = sl_printable(f->path);
    verifier->facts.missing += rc == SL_E_MISSING;
    report_file_status(verifier, f->path, rc == SL_OK ? "altered" : "missing");
    return SL_OK;
}

static sl_rc report_if_unlisted(void *ctx, const char *path, const struct stat *st,
                                struct sl_err *err)
{
    struct release_verifier *verifier = ctx;
    char full_path[SL_PATH_MAX + 1];
    bool is_signature = false;

    if (sl_release_is_ignored_path(path) || sl_release_find_file(verifier->list, path) != NULL)
        return SL_OK;
    if (sl_release_renamed_has_path(&verifier->renamed, path))
        return SL_OK;
    /* A signature by one of the signers is not reported as an unlisted file, whatever its name. */
    if (S_ISREG(st->st_mode) &&
        sl_release_folder_path(&verifier->folder, path, full_path, NULL) == SL_OK)
        SL_TRY(sl_signature_file_is_by_signer(verifier->folder.sl, full_path, &verifier->signers,
                                              &is_signature, err));
    if (is_signature)
        return SL_OK;
    if (verifier->facts.unlisted++ == 0)
        verifier->first_unlisted = sl_printable(path);
    report_file_status(verifier, path, "other");
    return SL_OK;
}

static sl_rc verify_release_files(struct release_verifier *verifier, struct sl_err *err)
{
    struct sl_progress *progress = &verifier->folder.progress;

    verifier->facts.files = progress->all_files = verifier->list->file_count;
    for (size_t i = 0; i < verifier->list->file_count; i++)
        progress->all_bytes +=
            sl_release_folder_file_size(&verifier->folder, verifier->list->files[i].path);
    for (size_t i = 0; i < verifier->list->file_count; i++)
        SL_TRY(verify_listed_file(verifier, &verifier->list->files[i], err));
    return sl_release_folder_walk(&verifier->folder, report_if_unlisted, verifier, err);
}

/* ---- checking whether the release was withdrawn ---- */

static sl_rc tally_withdrawal_signatures(struct release_verifier *verifier, struct sl_view list,
                                         struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_release_withdrawal_votes votes;

    sl_sha256_of(list, hash);
    SL_TRY(sl_release_withdrawal_find_votes(&verifier->folder, &verifier->signers, hash,
                                            verifier->list->film, &votes, err));
    verifier->facts.has_withdrawal = votes.requested;
    verifier->facts.withdrawal =
        sl_withdrawal_count_signatures(verifier->signers.need, votes.withdrawal, votes.objection);
    return SL_OK;
}

/* ---- reporting the result of `release check` ---- */

/* TEXT-4: the title and other details are not shown if the signers file arrived with the film,
 * because anybody could have made that file. */
static void copy_film_details_if_trusted(const struct release_verifier *verifier)
{
    struct sl_release_checked *ret = verifier->ret;

    if (!ret->filed)
        return;
    (void)snprintf(ret->film, sizeof ret->film, "%s", verifier->list->film);
    (void)snprintf(ret->cut, sizeof ret->cut, "%s", verifier->list->cut);
    (void)snprintf(ret->not_before, sizeof ret->not_before, "%s", verifier->list->not_before);
    for (size_t i = 0; i < verifier->list->contact_count; i++)
        (void)snprintf(ret->contacts[i], sizeof ret->contacts[i], "%s",
                       verifier->list->contacts[i]);
}

static sl_rc give_verdict(struct release_verifier *verifier, struct sl_err *err)
{
    struct sl_release_checked *ret = verifier->ret;
    struct sl_release_facts *facts = &verifier->facts;

    facts->first_altered = verifier->first_altered.text;
    facts->first_unlisted = verifier->first_unlisted.text;
    ret->undone = facts->signatures.was_normalised;
    ret->need = facts->signatures.need;
    ret->keys = facts->signatures.count;
    ret->signers = facts->signatures.valid_count;
    if (facts->signatures.outcome == SL_VERIFY_SUCCESSOR)
        (void)snprintf(ret->next_fingerprint, sizeof ret->next_fingerprint, "%s",
                       facts->signatures.successor_fingerprint);
    ret->files = facts->files;
    ret->altered = facts->altered;
    ret->missing = facts->missing;
    ret->others = facts->unlisted;
    ret->asked_back = facts->has_withdrawal;
    ret->withdrawn = facts->has_withdrawal && facts->withdrawal.is_valid;
    ret->counted = facts->withdrawal.count;
    ret->objections = facts->withdrawal.objections;
    ret->needed = facts->withdrawal.need;
    sl_rc rc = sl_release_verdict_describe(facts, ret->sentence);
    return rc == SL_OK ? SL_OK : sl_fail(err, rc, "%s", ret->sentence);
}

static sl_rc verify_release(struct release_verifier *verifier,
                            struct sl_signature_files *signatures, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    SL_AUTO_CLEAR(buf) signers_text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);

    SL_TRY(verify_list_signatures(verifier, signatures, &text, &signers_text, err));
    if (verifier->facts.signatures.outcome == SL_VERIFY_FILMMAKERS) {
        SL_TRY(sl_release_new(&verifier->list, err));
        SL_TRY(sl_release_read(sl_buf_view(&text), verifier->list, err));
        SL_TRY(verify_release_files(verifier, err));
        SL_TRY(tally_withdrawal_signatures(verifier, sl_buf_view(&text), err));
        copy_film_details_if_trusted(verifier);
    }
    return give_verdict(verifier, err);
}

sl_rc sl_check_release(struct sl *sl, const struct sl_release_check *job,
                       struct sl_release_checked *ret, struct sl_err *err)
{
    struct release_verifier verifier = { .job = job, .ret = ret };
    struct sl_signature_files signatures = { 0 };

    *ret = (struct sl_release_checked){ .filed = job->signers_file != NULL };
    sl_rc rc = open_release_folder(sl, job->folder, &verifier.folder, err);
    if (rc == SL_OK)
        rc = verify_release(&verifier, &signatures, err);
    sl_signature_files_clear(&signatures);
    sl_release_renamed_clear(&verifier.renamed);
    sl_release_free(verifier.list);
    sl_release_folder_clear(&verifier.folder);
    return rc;
}
