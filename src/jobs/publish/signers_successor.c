/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches the folder of a text for a successor signers file that the previous trustees have
 * signed.
 */
#include "publish/signers_successor.h"

#include "base/io_error.h"
#include "publish/letter_files.h"
#include "publish/signature_files.h"

struct successor_search {
    struct sl *sl;
    const struct sl_signers_file *trusted;
    struct sl_verify_result *result;
};

static sl_rc note_if_successor_signers_file(void *ctx, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_BUFFER_SIZE),
                       text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    const struct successor_search *search = ctx;
    struct sl_signature_files signatures = { 0 };
    struct sl_signers_file candidate;
    struct sl_verify_result candidate_result = { 0 };
    bool normalised = false;

    sl_rc rc = sl_letter_read_normalised(search->sl, path, &file, &normalised, err);
    if (rc == SL_OK)
        rc = sl_signers_file_read(sl_buf_view(&file), &candidate, err);
    if (rc != SL_OK)
        return sl_only_io_error(rc);
    rc = sl_signature_files_find(search->sl, path, sl_buf_view(&file), search->trusted,
                                 SL_UNREADABLE_WARNS, &signatures, err);
    if (rc == SL_OK)
        rc = sl_verify_signed_text(search->trusted, sl_buf_view(&file), signatures.view, &text,
                                   &candidate_result, err);
    sl_signature_files_clear(&signatures);
    if (rc == SL_OK)
        sl_verify_merge_successor_signers_result(search->result, &candidate_result);
    return rc;
}

sl_rc sl_signers_successor_find(struct sl *sl, const char *text_path,
                                const struct sl_signers_file *trusted,
                                struct sl_verify_result *result, struct sl_err *err)
{
    struct successor_search search = { sl, trusted, result };

    if (result->outcome != SL_VERIFY_UNKNOWN_SIGNERS && result->outcome != SL_VERIFY_SUCCESSOR)
        return SL_OK;
    /* The size limit is doubled, because the file may have been saved as UTF-16. */
    return sl_signature_files_each_file_near_text(sl, text_path, (size_t)2 * SL_SIGNERS_FILE_MAX,
                                                  SL_UNREADABLE_WARNS,
                                                  note_if_successor_signers_file, &search, err);
}
