/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts a mail's age file, and checks that no other one would be left out.
 */
#include "files/age_in_mail.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/incoming.h"
#include "quorum/armor.h"
#include "text/container.h"
#include "text/text.h"

/* The first line of armor reaches into the file's random key or salt, so it identifies a quote. */
#define FIRST_LINE_BYTES 48u
/* The version line alone also appears in the Base64 of the code in Safelight's pages. */
#define HEADER_START     "age-encryption.org/v1\n-> "

static sl_rc fail_several_files(struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("this file has several encrypted texts or attachments\n"
                     "  save each as a separate file, and decrypt them one by one"));
}

static bool is_archive(struct sl_view file)
{
    return sl_container_detect(file) == SL_CONTAINER_ARCHIVE;
}

static sl_rc copy_complete_armored_file(void *ctx, struct sl_view part, struct sl_err *err)
{
    struct sl_buf *found = ctx;

    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX && !is_archive(part); i++) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(SL_TEXT_OUTPUT_MAX(part.len));
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_text_extract_nth_age_file(part, i, &next, &cause);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc != SL_OK)
            return sl_fail(err, rc, "%s", cause.text);
        if (!sl_text_is_binary_age_file(sl_buf_view(&next)))
            continue; /* A sentence may mention the BEGIN and END lines. */
        if (found->len == 0)
            SL_TRY(sl_buf_put(found, sl_buf_view(&next), err));
        else if (!sl_field_equal(sl_buf_view(found), sl_buf_view(&next)))
            return fail_several_files(err);
    }
    return SL_OK;
}

static sl_rc refuse_start_of_other_file(void *ctx, struct sl_view start, struct sl_err *err)
{
    const struct sl_buf *found = ctx;

    if (start.len < FIRST_LINE_BYTES || !sl_field_has_prefix(start, HEADER_START) ||
        (found->len >= FIRST_LINE_BYTES && memcmp(start.at, found->at, FIRST_LINE_BYTES) == 0))
        return SL_OK;
    return fail_several_files(err);
}

/* This search also finds texts that have lost lines, and files in uncompressed archives. */
static sl_rc refuse_other_files(void *found, struct sl_view part, struct sl_err *err)
{
    return sl_text_for_each_age_file(part, part.len, refuse_start_of_other_file, found, err);
}

/* The parts are searched one by one, because a search of the whole mail skips large parts. */
sl_rc sl_age_in_mail_extract(struct sl_view mail, struct sl_buf *ret, struct sl_err *err)
{
    *ret = (struct sl_buf){ 0 };
    if (is_archive(mail))
        return SL_OK;
    SL_TRY(sl_incoming_extract_attachment(mail, SL_INCOMING_ANY, ret, err));
    SL_TRY(sl_text_for_each_mail_part(mail, copy_complete_armored_file, ret, err));
    if (ret->len == 0)
        return SL_OK;
    SL_TRY(sl_text_for_each_mail_part(mail, refuse_other_files, ret, err));
    /* The parts above include neither HTML with a script nor the HTML version of a text. */
    return refuse_other_files(ret, mail, err);
}
