/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the message and the file that a person is to be sent next, and records that they went out.
 */
#include <safelight/app.h>
#include <safelight/page.h>
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "checklist/messages.h"
#include "format/field_writer.h"
#include "home/setup_files.h"

#define FILE_MAX (2 * (size_t)SL_INVITATION_MAX)

struct recipient {
    struct sl_list_person *person; /* or NULL, and then: */
    struct sl_list_keeper *keeper;
    enum sl_setup_parcel parcel;
};

static sl_rc find_recipient(struct sl_setup *s, struct recipient *ret, struct sl_err *err)
{
    const char *name = s->job->subject;

    *ret = (struct recipient){ sl_list_person(s->list, name), sl_list_keeper(s->list, name),
                               SL_PARCEL_NONE };
    if (ret->person == NULL && ret->keeper == NULL)
        return sl_setup_no_such_row(name, err);
    SL_TRY(sl_setup_check_not_compromised(s->list, err));
    if (ret->person != NULL)
        ret->parcel = sl_setup_parcel_for(s, ret->person);
    if (ret->person != NULL ? ret->parcel != SL_PARCEL_NONE : ret->keeper->info.url[0] == '\0')
        return SL_OK;
    return SL_FAIL_AS("not-ready", err, SL_E_REFUSED,
                      _("there is nothing to send to '%s' now\n"
                        "  to see what is missing, run: safelight setup"),
                      name);
}

/* ---- the message ---- */

static void add_paragraph(struct sl_setup_report *r, enum sl_list_language language,
                          enum sl_message which)
{
    const size_t used = strlen(r->message);

    (void)snprintf(r->message + used, sizeof r->message - used, "%s%s", used > 0 ? "\n\n" : "",
                   sl_message_text(which, language));
}

static void write_message(struct sl_setup *s, const struct sl_list_person *p,
                          enum sl_setup_parcel parcel)
{
    static const enum sl_message main_part[] = {
        [SL_PARCEL_TRUSTEE_PAGE] = SL_MESSAGE_ASK_TRUSTEE,
        [SL_PARCEL_APP] = SL_MESSAGE_ASK_EDITOR,
        [SL_PARCEL_INVITATION] = SL_MESSAGE_INVITE_TRUSTEE,
        [SL_PARCEL_REQUEST] = SL_MESSAGE_REQUEST,
        [SL_PARCEL_ANSWERS] = SL_MESSAGE_ANSWERS,
        [SL_PARCEL_KIT] = SL_MESSAGE_KIT,
    };
    const bool invites = parcel == SL_PARCEL_INVITATION, editor = p->role == SL_LIST_EDITOR;

    if (!p->has_contact && !sl_all_zero((struct sl_view){ p->rejected, sizeof p->rejected }))
        add_paragraph(s->report, p->language, SL_MESSAGE_NEW_KEY);
    if (s->list->restarts > 0 && (invites || parcel == SL_PARCEL_KIT))
        add_paragraph(s->report, p->language, SL_MESSAGE_REPLACES);
    add_paragraph(s->report, p->language,
                  invites && editor ? SL_MESSAGE_INVITE_EDITOR : main_part[parcel]);
    if (invites && editor && s->list->situation != SL_SITUATION_ALONE)
        add_paragraph(s->report, p->language, SL_MESSAGE_RETURN_REQUEST);
    if (invites && !editor && sl_setup_any_request_is_ready(s))
        add_paragraph(s->report, p->language, SL_MESSAGE_WITH_REQUEST);
}

/* ---- the file ---- */

static sl_rc append_requests(const struct sl_setup *s, struct sl_buf *file, struct sl_err *err)
{
    for (size_t i = 0; i < s->list->person_count; i++) {
        const struct sl_list_person *p = &s->list->people[i];
        const struct sl_view request = { p->progress.request, p->progress.request_bytes };
        if (sl_setup_request_is_ready(s, p))
            SL_TRY(sl_post_write(SL_POST_REQUEST, request, file, err));
    }
    return SL_OK;
}

static sl_rc write_file(struct sl_setup *s, const struct recipient *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_MAX);
    const char *out = s->job->out;

    if (to->parcel == SL_PARCEL_TRUSTEE_PAGE)
        return sl_trustee_page_write(s->sl, out, &(struct sl_trustee_page){ 0 }, err);
    if (to->parcel == SL_PARCEL_APP)
        return sl_app_page_write(s->sl, out, &(struct sl_app_page){ 0 }, err);
    if (to->person == NULL || to->parcel == SL_PARCEL_KIT)
        return sl_fail(err, SL_E_USAGE,
                       _("the checklist has only a message for '%s', and no file: leave out --out"),
                       s->job->subject);
    if (to->parcel == SL_PARCEL_INVITATION)
        SL_TRY(sl_setup_file_read(s->home, sl_setup_file_of(s, to->person).invitation, &file, err));
    if (to->person->role == SL_LIST_TRUSTEE)
        SL_TRY(append_requests(s, &file, err));
    for (size_t i = 0; to->parcel == SL_PARCEL_ANSWERS && i < s->list->answer_count; i++)
        SL_TRY(sl_post_write(SL_POST_ANSWER,
                             (struct sl_view){ s->list->answers[i].bytes, SL_LIST_ANSWER_BYTES },
                             &file, err));
    return sl_file_write(s->sl, out, sl_buf_view(&file), err);
}

sl_rc sl_setup_message(struct sl_setup *s, struct sl_err *err)
{
    struct recipient to;

    SL_TRY(find_recipient(s, &to, err));
    if (to.person != NULL)
        write_message(s, to.person, to.parcel);
    else
        add_paragraph(s->report, to.keeper->language, SL_MESSAGE_ASK_KEEPER);
    return s->job->out != NULL ? write_file(s, &to, err) : SL_OK;
}

sl_rc sl_setup_sent(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_list_tally t = sl_list_tally(s->list);
    struct recipient to;

    SL_TRY(find_recipient(s, &to, err));
    if (to.person == NULL) {
        to.keeper->asked = true;
        return SL_OK;
    }
    struct sl_list_progress *g = &to.person->progress;
    to.person->asked = true;
    g->sent |= to.parcel == SL_PARCEL_INVITATION || to.parcel == SL_PARCEL_KIT;
    g->forwarded |= to.person->role == SL_LIST_TRUSTEE
                        ? sl_setup_any_request_is_ready(s)
                        : to.parcel == SL_PARCEL_ANSWERS && t.answered >= t.quorum;
    return SL_OK;
}
