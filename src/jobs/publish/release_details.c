/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the details of a release, and reads them from a file.
 */
#include "publish/release_details.h"

#include <stdio.h>
#include <string.h>

#include "base/fields.h"
#include "base/message.h"
#include "base/utf8.h"
#include "publish/letter_files.h"

sl_rc sl_release_details_set(struct sl_release *r, const struct sl_release_make *job,
                             struct sl_err *err)
{
    if (job->film == NULL || job->cut == NULL) {
        (void)sl_fail(
            err, SL_E_USAGE,
            _("specify the film and the cut (the version of the edit): --film TITLE --cut TEXT"));
        return sl_set_error_kind(err, SL_E_USAGE, "no-title");
    }
    if (job->contact_count > SL_RELEASE_CONTACTS_MAX)
        return sl_fail(err, SL_E_USAGE, _("a release can name at most %u contacts"),
                       SL_RELEASE_CONTACTS_MAX);
    /* The lengths are checked first, so that a value that is too long is refused and not silently
     * truncated. */
    const char *const values[] = { job->film, job->cut, job->not_before };
    for (size_t i = 0; i < sizeof values / sizeof *values; i++)
        if (values[i] != NULL)
            SL_TRY(sl_utf8_check_length(sl_view_of(values[i]), SL_RELEASE_VALUE_MAX,
                                        _("the title, cut or date of the film"), err));
    (void)snprintf(r->film, sizeof r->film, "%s", job->film);
    (void)snprintf(r->cut, sizeof r->cut, "%s", job->cut);
    if (job->not_before != NULL && strlen(job->not_before) != sizeof r->not_before - 1)
        return sl_fail(err, SL_E_USAGE, _("write the date in this form: 2027-05-14"));
    (void)snprintf(r->not_before, sizeof r->not_before, "%s",
                   job->not_before != NULL ? job->not_before : "");
    for (size_t i = 0; i < job->contact_count; i++) {
        SL_TRY(sl_utf8_check_length(sl_view_of(job->contacts[i]), SL_RELEASE_VALUE_MAX,
                                    _("a contact"), err));
        (void)snprintf(r->contacts[i], sizeof r->contacts[i], "%s", job->contacts[i]);
    }
    r->contact_count = job->contact_count;
    return SL_OK;
}

static sl_rc fail_wrong_lines(const char *lines, struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("text-too-long"),
        _("the details must be only these lines, each with up to %u bytes of text: %s"),
        SL_RELEASE_VALUE_MAX, lines);
}

sl_rc sl_release_details_read(struct sl *sl, const char *path, struct sl_release_details *details,
                              struct sl_release_make *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    bool normalised = false;
    size_t count = 0;

    SL_TRY(sl_letter_read_normalised(sl, path, &file, &normalised, err));
    struct sl_view rest = sl_buf_view(&file);
    bool named = sl_field_parse(&rest, "film", details->film, SL_RELEASE_VALUE_MAX) &&
                 sl_field_parse(&rest, "cut", details->cut, SL_RELEASE_VALUE_MAX);
    while (count < SL_RELEASE_CONTACTS_MAX &&
           sl_field_parse(&rest, "contact", details->contacts[count], SL_RELEASE_VALUE_MAX)) {
        details->contact_list[count] = details->contacts[count];
        count++;
    }
    if (!named || rest.len > 0)
        return fail_wrong_lines("'# film: TITLE', '# cut: TEXT', ['# contact: TEXT']", err);
    job->film = details->film;
    job->cut = details->cut;
    job->contacts = details->contact_list;
    job->contact_count = count;
    return SL_OK;
}

sl_rc sl_release_details_read_reason(struct sl *sl, const char *path,
                                     char ret[SL_RELEASE_VALUE_MAX + 1], struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    bool normalised = false;

    SL_TRY(sl_letter_read_normalised(sl, path, &file, &normalised, err));
    struct sl_view rest = sl_buf_view(&file);
    if (!sl_field_parse(&rest, "reason", ret, SL_RELEASE_VALUE_MAX) || rest.len > 0)
        return fail_wrong_lines("'# reason: TEXT'", err);
    return SL_OK;
}
