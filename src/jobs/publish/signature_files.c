/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the signatures and the signers file in the folder of a signed text. Messengers, browsers
 * and mail programs rename files ("letter.1 (1).sig", "letter.1.sig.txt"), re-encode them (UTF-16,
 * a byte order mark) or embed them in a mail. So signatures are searched first by name, then by
 * content: a valid signature by a listed key is found in any small file.
 */
#include "publish/signature_files.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "publish/letter_files.h"
#include "signing/signature_search.h"
#include "text/text.h"
#include "user_files/files.h"

#define SIGNATURE_FILE_MAX 4096u
/* size limit for a file, such as a saved mail, that is searched for signatures */
#define MAIL_FILE_MAX      65536u
#define DIR_BATCH_SIZE     32u

/* ---- loading the signers file ---- */

sl_rc sl_signature_files_load_signers(struct sl *sl, const char *text_path,
                                      const char *signers_path, struct sl_buf *file,
                                      struct sl_signers_file *ret, struct sl_err *err)
{
    const char *slash = strrchr(text_path, '/');
    int folder_len = slash == NULL ? 0 : (int)(slash - text_path) + 1;
    char default_path[SL_PATH_MAX + 16];
    struct sl_err cause = { 0 };

    (void)snprintf(default_path, sizeof default_path, "%.*sVOICE.txt", folder_len, text_path);
    const char *path = signers_path != NULL ? signers_path : default_path;
    sl_rc rc = sl_letter_read_signers_file(sl, path, file, &cause);
    if (rc == SL_E_MISSING && signers_path == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("name the signers file to check against: --voice FILE, the VOICE.txt that "
                         "you were given earlier"));
    if (rc == SL_OK)
        rc = sl_signers_file_read(sl_buf_view(file), ret, &cause);
    if (rc == SL_OK)
        return SL_OK;
    /* A damaged signers file is a usage error, because the user can get a new copy. */
    if (rc == SL_E_BROKEN)
        rc = SL_E_USAGE;
    (void)sl_fail_from(err, rc, &cause);
    return sl_note(err, rc, _("reading the signers file '%s'"), sl_printable(path).text);
}

/* ---- reading one signature ---- */

void sl_signature_files_clear(struct sl_signature_files *signatures)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_buf_clear(&signatures->file[i]);
}

/* Undoes any change of encoding by the program that saved the file. A file that is not text is
 * returned unchanged, and will not parse as a signature. */
static sl_rc read_signature_file(struct sl *sl, const char *path, struct sl_buf *ret,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SIGNATURE_FILE_MAX);

    SL_TRY(sl_file_read(sl, path, _("signature"), &file, err));
    const sl_rc rc = sl_text_normalise(sl_buf_view(&file), ret, err);
    if (rc == SL_OK || rc == SL_E_SYSTEM)
        return rc;
    ret->len = 0;
    return sl_buf_put(ret, sl_buf_view(&file), err);
}

/* ---- finding signatures by file name ---- */

static sl_rc find_signatures_by_name(struct sl *sl, const char *text_path,
                                     struct sl_signature_files *ret, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    char path[SL_PATH_MAX + 1];
    /* This byte replaces the content of an empty file, so that it counts as a damaged signature and
     * not as an absent one. */
    static const uint8_t placeholder[] = { '?' };
    struct stat st;

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        struct sl_buf *file = &ret->file[i - 1];
        struct sl_err cause = { 0 };
        *file = sl_buf_upto(SL_TEXT_OUTPUT_MAX(SIGNATURE_FILE_MAX));
        SL_TRY(sl_letter_signature_path(text_path, i, path, err));
        /* A folder, a link or a pipe counts as a damaged signature. It is not opened, because a
         * pipe would block for ever. */
        bool not_regular = os->fstatat(os->self, SL_OS_CWD, path, &st) == 0 && !S_ISREG(st.st_mode);
        sl_rc rc = not_regular ? SL_E_BROKEN : read_signature_file(sl, path, file, &cause);
        if (rc == SL_E_MISSING)
            continue;
        if (rc != SL_OK && rc != SL_E_BROKEN)
            return sl_fail_from(err, rc, &cause);
        /* The part that was read of an oversized file is not accepted as a signature. */
        file->len = rc == SL_OK ? file->len : 0;
        ret->count++;
        ret->view[i - 1] =
            file->len > 0 ? sl_buf_view(file) : (struct sl_view){ placeholder, sizeof placeholder };
    }
    return SL_OK;
}

/* ---- finding signatures by content ---- */

struct signature_search {
    struct sl *sl;
    struct sl_signature_search found;
};

static sl_rc scan_file_for_signatures(void *ctx, const char *path, struct sl_err *err)
{
    struct signature_search *s = ctx;
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(MAIL_FILE_MAX);
    struct sl_ssh_signature signatures[SL_TRUSTEES_MAX];
    size_t count = 0;

    const sl_rc rc = sl_file_read(s->sl, path, _("signature"), &file, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    SL_TRY(sl_text_find_signatures(sl_buf_view(&file), signatures, SL_TRUSTEES_MAX, &count, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_signature_search_add_if_valid(&s->found, &signatures[i], err));
    return SL_OK;
}

/* ---- scanning the folder ---- */

static sl_rc apply_policy(struct sl *sl, enum sl_unreadable_policy policy,
                          const struct sl_err *cause, struct sl_err *err)
{
    if (policy == SL_UNREADABLE_FAILS || cause->rc == SL_E_CANCELLED)
        return sl_fail_from(err, cause->rc, cause);
    sl_warn(sl, SL_CAUSE(cause), "%s", cause->text);
    return SL_OK;
}

sl_rc sl_signature_files_each_file_near_text(struct sl *sl, const char *text_path, size_t bytes_max,
                                             enum sl_unreadable_policy policy,
                                             sl_signature_files_visitor *each, void *ctx,
                                             struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    const char *slash = strrchr(text_path, '/');
    char path[SL_PATH_MAX + 1];
    char folder[SL_PATH_MAX + 1];
    struct sl_os_entry names[DIR_BATCH_SIZE];
    struct sl_err cause = { 0 };
    struct stat st;
    ssize_t got = -1;

    (void)snprintf(folder, sizeof folder, "%.*s", slash == NULL ? 0 : (int)(slash - text_path) + 1,
                   text_path);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, slash == NULL ? "." : folder,
                                    O_RDONLY | O_DIRECTORY, 0, 0) };
    while (dir.fd >= 0 && (got = os->list(os->self, dir.fd, names, DIR_BATCH_SIZE)) > 0)
        for (ssize_t i = 0; i < got; i++) {
            SL_TRY(sl_check_cancelled(sl, err));
            int len = snprintf(path, sizeof path, "%s%s", folder, names[i].name);
            if (len <= 0 || (size_t)len >= sizeof path)
                continue;
            sl_rc rc = sl_path_stat(os, SL_OS_CWD, path, &st, &cause);
            if (rc == SL_OK && S_ISREG(st.st_mode) && st.st_size > 0 &&
                st.st_size <= (off_t)bytes_max)
                rc = each(ctx, path, &cause);
            if (rc != SL_OK)
                SL_TRY(apply_policy(sl, policy, &cause, err));
        }
    if (got == 0)
        return SL_OK;
    (void)sl_fail_errno(&cause, _("folder '%s' cannot be read"),
                        sl_printable(slash == NULL ? "." : folder).text);
    return apply_policy(sl, policy, &cause, err);
}

/* Copies each signature that was found by its content into *ret, at its trustee's number. */
static sl_rc copy_found_signatures(const struct sl_signature_search *search,
                                   struct sl_signature_files *ret, struct sl_err *err)
{
    ret->for_other_texts = search->for_other_texts;
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++) {
        if ((search->found_by_content >> (i + 1) & 1) == 0)
            continue;
        ret->count += ret->view[i].len == 0 ? 1 : 0;
        ret->file[i].len = 0;
        SL_TRY(sl_buf_put(&ret->file[i], search->signatures[i], err));
        ret->view[i] = sl_buf_view(&ret->file[i]);
    }
    return SL_OK;
}

/* ---- searching by name, then by content ---- */

sl_rc sl_signature_files_find(struct sl *sl, const char *path, struct sl_view text,
                              const struct sl_signers_file *signers,
                              enum sl_unreadable_policy policy, struct sl_signature_files *ret,
                              struct sl_err *err)
{
    struct signature_search s = { .sl = sl };

    SL_TRY(find_signatures_by_name(sl, path, ret, err));
    SL_TRY(sl_signature_search_init(&s.found, signers, text, ret->view, err));
    if (sl_signature_search_has_all_signers(&s.found))
        return SL_OK;
    SL_TRY(sl_signature_files_each_file_near_text(sl, path, MAIL_FILE_MAX, policy,
                                                  scan_file_for_signatures, &s, err));
    return copy_found_signatures(&s.found, ret, err);
}

sl_rc sl_signature_file_is_by_signer(struct sl *sl, const char *path,
                                     const struct sl_signers_file *signers, bool *ret,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_TEXT_OUTPUT_MAX(SIGNATURE_FILE_MAX));
    struct sl_ssh_signature s;
    struct sl_err cause = { 0 };

    const sl_rc rc = read_signature_file(sl, path, &file, &cause);
    *ret = rc == SL_OK && sl_ssh_signature_parse(sl_buf_view(&file), &s) &&
           sl_signature_signer_number(signers, &s) != 0;
    return sl_is_io_error(rc) ? sl_fail_from(err, rc, &cause) : SL_OK;
}
