/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assigns signatures to a text by their key and content, regardless of their file names.
 */
#include "signing/signature_search.h"

#include <string.h>

unsigned sl_signature_signer_number(const struct sl_signers_file *signers,
                                    const struct sl_ssh_signature *s)
{
    for (unsigned i = 1; i <= signers->count && i <= SL_TRUSTEES_MAX; i++)
        if ((signers->present >> i & 1) != 0 &&
            memcmp(s->key, signers->keys[i - 1], sizeof s->key) == 0)
            return i;
    return 0;
}

static sl_rc verify_signatures(const struct sl_signature_search *search,
                               const struct sl_view signatures[SL_TRUSTEES_MAX],
                               struct sl_verify_result *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) signed_text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);

    return sl_verify_signed_text(search->signers, search->text, signatures, &signed_text, ret, err);
}

sl_rc sl_signature_search_init(struct sl_signature_search *search,
                               const struct sl_signers_file *signers, struct sl_view text,
                               const struct sl_view found_by_file_name[SL_TRUSTEES_MAX],
                               struct sl_err *err)
{
    *search = (struct sl_signature_search){ .signers = signers, .text = text };
    memcpy(search->signatures, found_by_file_name, sizeof search->signatures);
    return verify_signatures(search, search->signatures, &search->result, err);
}

bool sl_signature_search_has_all_signers(const struct sl_signature_search *search)
{
    return search->result.valid_count >= search->signers->count;
}

sl_rc sl_signature_search_add_if_valid(struct sl_signature_search *search,
                                       const struct sl_ssh_signature *s, struct sl_err *err)
{
    struct sl_view single[SL_TRUSTEES_MAX] = { 0 };
    unsigned number = sl_signature_signer_number(search->signers, s);
    struct sl_verify_result result;

    if (number == 0 || search->result.status[number - 1] == SL_SIGNATURE_VALID)
        return SL_OK;
    char *file = search->storage[number - 1];
    sl_ssh_signature_format(s, file);
    single[number - 1] = sl_view_of(file);
    SL_TRY(verify_signatures(search, single, &result, err));
    if (result.status[number - 1] != SL_SIGNATURE_VALID) {
        search->for_other_texts++;
        return SL_OK;
    }
    search->signatures[number - 1] = single[number - 1];
    search->result.status[number - 1] = SL_SIGNATURE_VALID;
    search->result.valid_count++;
    search->found_by_content |= 1u << number;
    return SL_OK;
}
