/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Extracts a mail's age file, and checks that no other one would be left out.
 */
#include "files/age_in_mail.h"

#include "base/fields.h"
#include "base/message.h"
#include "context/incoming.h"
#include "text/container.h"
#include "text/text.h"

/* The first line of armor reaches into the file's random key or salt, so it identifies a quote. */
#define FIRST_LINE_BYTES 48u
/* This much text after the first difference shows that a header belongs to another file. */
#define OTHER_HEADER_MIN 12u
/* Only this many texts of a part are candidates. refuse_other_files() checks all of them. */
#define COPIES_MAX       8u

static sl_rc fail_several_files(struct sl_err *err)
{
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("file-has-several"),
                      _("this file has several encrypted texts or attachments\n"
                        "  save each as a separate file, and decrypt them one by one"));
}

static bool is_archive(struct sl_view file)
{
    return sl_container_detect(file) == SL_CONTAINER_ARCHIVE;
}

/* Returns how many bytes at the start could belong to an age header. */
static size_t header_text_len(struct sl_view file)
{
    size_t len = 0;

    if (!sl_field_has_prefix(file, SL_TEXT_AGE_HEADER_START))
        return 0;
    while (len < file.len && (file.at[len] == '\n' || (file.at[len] >= ' ' && file.at[len] <= '~')))
        len++;
    return len;
}

static size_t common_prefix_len(struct sl_view a, struct sl_view b)
{
    size_t len = 0;

    while (len < a.len && len < b.len && a.at[len] == b.at[len])
        len++;
    return len;
}

/* Prose that follows a cut-off quote is decoded with it, and also differs from the found file.
 * Unlike another file's header, it does not decode to text. */
static sl_rc refuse_start_of_other_file(void *found, struct sl_view start, struct sl_err *err)
{
    const size_t common = common_prefix_len(start, sl_buf_view(found));

    return common < FIRST_LINE_BYTES && header_text_len(start) >= common + OTHER_HEADER_MIN
               ? fail_several_files(err)
               : SL_OK;
}

struct best_copy {
    struct sl_buf *bytes;
    bool is_binary_attachment;
    bool others_differ;
};

/* People edit quotes, so a binary attachment gives way only to a copy that continues it. */
static sl_rc keep_better_copy(struct best_copy *best, struct sl_view copy, struct sl_err *err)
{
    const size_t common = common_prefix_len(copy, sl_buf_view(best->bytes));
    const bool differs = common < copy.len && common < best->bytes->len;

    if (differs) {
        SL_TRY(refuse_start_of_other_file(best->bytes, copy, err));
        best->others_differ = true;
    }
    if (copy.len <= best->bytes->len || (differs && best->is_binary_attachment))
        return SL_OK;
    best->bytes->len = 0;
    return sl_buf_put(best->bytes, copy, err);
}

static sl_rc compare_armored_copies(void *best, struct sl_view part, struct sl_err *err)
{
    for (size_t i = 0; i < COPIES_MAX && !is_archive(part); i++) {
        SL_AUTO_CLEAR(buf) next = sl_buf_upto(SL_TEXT_OUTPUT_MAX(part.len));
        struct sl_err cause = { 0 };
        const sl_rc rc = sl_text_extract_nth_age_file(part, i, &next, &cause);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            break;
        if (rc != SL_OK)
            return sl_fail_from(err, rc, &cause);
        /* A sentence may mention the BEGIN and END lines. */
        if (header_text_len(sl_buf_view(&next)) >= FIRST_LINE_BYTES)
            SL_TRY(keep_better_copy(best, sl_buf_view(&next), err));
    }
    return SL_OK;
}

/* This search also finds texts that have lost lines, and files in uncompressed archives. */
static sl_rc refuse_other_files(void *found, struct sl_view part, struct sl_err *err)
{
    return sl_text_for_each_age_file(part, part.len, refuse_start_of_other_file, found, err);
}

/* The parts are searched one by one, because a damaged text ends the search of its part. */
sl_rc sl_age_in_mail_extract(struct sl_view mail, struct sl_buf *ret, bool *copies_differ,
                             struct sl_err *err)
{
    *ret = (struct sl_buf){ 0 };
    *copies_differ = false;
    if (is_archive(mail))
        return SL_OK;
    SL_TRY(sl_incoming_extract_attachment(mail, SL_INCOMING_ANY, ret, err));
    struct best_copy best = { .bytes = ret, .is_binary_attachment = ret->len > 0 };
    SL_TRY(sl_text_for_each_mail_part(mail, compare_armored_copies, &best, err));
    *copies_differ = best.others_differ;
    if (ret->len == 0)
        return SL_OK;
    SL_TRY(sl_text_for_each_mail_part(mail, refuse_other_files, ret, err));
    /* The parts above include neither HTML with a script nor the HTML version of a text. */
    return refuse_other_files(ret, mail, err);
}
