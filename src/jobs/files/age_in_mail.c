/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts a mail's age file, and checks that no other one would be left out.
 */
#include "files/age_in_mail.h"

#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "context/incoming.h"
#include "text/container.h"
#include "text/text.h"

/* The first line of armor reaches into the file's random key or salt, so it identifies a quote. */
#define FIRST_LINE_BYTES 48u
/* The version line alone also appears in the Base64 of the code in Safelight's pages. */
#define HEADER_START     "age-encryption.org/v1\n-> "
/* Only this many texts of a part are candidates. refuse_other_files() checks all of them. */
#define COPIES_MAX       8u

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

/* Prose that follows a cut-off quote is decoded with it, but does not give a line of text. */
static bool has_recipient_line(struct sl_view file)
{
    if (!sl_field_skip_prefix(&file, HEADER_START))
        return false;
    for (size_t i = 0; i < file.len; i++)
        if (file.at[i] < ' ' || file.at[i] > '~')
            return file.at[i] == '\n';
    return false;
}

static bool is_same_file(struct sl_view a, struct sl_view b)
{
    return a.len >= FIRST_LINE_BYTES && b.len >= FIRST_LINE_BYTES &&
           memcmp(a.at, b.at, FIRST_LINE_BYTES) == 0;
}

static sl_rc copy_longest_armored_file(void *ctx, struct sl_view part, struct sl_err *err)
{
    struct sl_buf *found = ctx;

    for (size_t i = 0; i < COPIES_MAX && !is_archive(part); i++) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(SL_TEXT_OUTPUT_MAX(part.len));
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_text_extract_nth_age_file(part, i, &next, &cause);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc != SL_OK)
            return sl_fail(err, rc, "%s", cause.text);
        if (!has_recipient_line(sl_buf_view(&next)))
            continue; /* A sentence may mention the BEGIN and END lines. */
        if (found->len > 0 && !is_same_file(sl_buf_view(found), sl_buf_view(&next)))
            return fail_several_files(err);
        if (next.len > found->len) { /* A quote may have lost lines. */
            found->len = 0;
            SL_TRY(sl_buf_put(found, sl_buf_view(&next), err));
        }
    }
    return SL_OK;
}

static sl_rc refuse_start_of_other_file(void *found, struct sl_view start, struct sl_err *err)
{
    return has_recipient_line(start) && !is_same_file(start, sl_buf_view(found))
               ? fail_several_files(err)
               : SL_OK;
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
    SL_TRY(sl_text_for_each_mail_part(mail, copy_longest_armored_file, ret, err));
    if (ret->len == 0)
        return SL_OK;
    SL_TRY(sl_text_for_each_mail_part(mail, refuse_other_files, ret, err));
    /* The parts above include neither HTML with a script nor the HTML version of a text. */
    return refuse_other_files(ret, mail, err);
}
