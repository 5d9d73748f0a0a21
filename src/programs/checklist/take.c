/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Takes whatever came back, as a file or a saved mail, and recognises each item by its content. One
 * bad item does not cost the others: they are saved, and then its error is returned.
 */
#include <safelight/mail.h>
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "text/text.h"

void sl_setup_note_taken(struct sl_setup *s, const char *kind, const char *name, bool again)
{
    struct sl_setup_report *r = s->report;
    unsigned i = 0;

    while (i < r->taken_count &&
           (strcmp(r->taken[i].kind, kind) != 0 || strcmp(r->taken[i].name, name) != 0))
        i++;
    if (i < r->taken_count) { /* a mail may have it twice, as text and as HTML */
        r->taken[i].again &= again;
    } else if (i < SL_SETUP_TAKEN_MAX) {
        r->taken[r->taken_count++].kind = kind;
        r->taken[i].again = again;
        (void)snprintf(r->taken[i].name, sizeof r->taken[i].name, "%s", name);
    }
}

sl_rc sl_setup_whose_file(struct sl_setup *s, const char *kind, struct sl_err *err)
{
    if (s->report->file_kind == NULL)
        s->report->file_kind = kind;
    return SL_FAIL_AS("whose-file", err, SL_E_USAGE,
                      _("the file does not show to which row of the checklist it belongs\n"
                        "  say who sent it, with --for NAME"));
}

sl_rc sl_setup_damaged(struct sl_err *err)
{
    return SL_FAIL_AS("damaged", err, SL_E_USAGE,
                      _("the file was cut off or altered on the way\n"
                        "  ask for it again, as an attachment"));
}

sl_rc sl_setup_foreign(struct sl_err *err)
{
    return SL_FAIL_AS("foreign", err, SL_E_REFUSED,
                      _("the file belongs to another production or person, or to this setup "
                        "before a restart\n"
                        "  ask the sender to use the newest invitation"));
}

struct taking {
    struct sl_setup *setup;
    struct sl_view file;
    struct sl_err first; /* rc 0: nothing failed */
};

static void note_result(struct taking *t, sl_rc rc, const struct sl_err *why)
{
    if (rc == SL_OK || (t->first.rc != SL_OK && strcmp(why->text, t->first.text) == 0))
        return;
    if (t->first.rc != SL_OK) {
        sl_tell(t->setup->sl, SL_SAY_WARNING, "%s", why->text);
        return;
    }
    t->first = *why;
    t->first.rc = rc;
}

static size_t read_texts(struct taking *t, enum sl_post_kind kind,
                         struct sl_buf ret[SL_POST_TEXTS_MAX])
{
    size_t count = 0;

    for (size_t i = 0; i < SL_POST_TEXTS_MAX; i++) {
        struct sl_err why = { 0 };
        ret[count] = sl_buf_upto(SL_POST_TEXT_MAX);
        const sl_rc rc = sl_post_read(kind, t->file, i, &ret[count], &why);
        if (rc == SL_OK) {
            count++;
            continue;
        }
        sl_buf_clear(&ret[count]);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE) /* no more of this kind */
            break;
        note_result(t, rc == SL_E_BROKEN ? sl_setup_damaged(&why) : rc, &why);
    }
    return count;
}

static void take_texts(struct taking *t, enum sl_post_kind kind)
{
    struct sl_buf texts[SL_POST_TEXTS_MAX];
    struct sl_err why = { 0 };
    const size_t count = read_texts(t, kind, texts);

    if (kind == SL_POST_ANSWER && count > 0)
        note_result(t, sl_setup_take_answers(t->setup, texts, count, &why), &why);
    for (size_t i = 0; i < count; i++) {
        if (kind == SL_POST_CARD)
            note_result(
                t, sl_setup_take_contact(t->setup, sl_buf_view(&texts[i]), count == 1, &why), &why);
        else if (kind == SL_POST_REQUEST)
            note_result(t, sl_setup_take_request(t->setup, sl_buf_view(&texts[i]), &why), &why);
        sl_buf_clear(&texts[i]);
    }
}

static sl_rc take_keeper(struct taking *t, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *invitation = NULL;
    const sl_rc rc = sl_keeper_invitation_find(t->file, &invitation, err);

    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc == SL_E_USAGE ? sl_setup_damaged(err) : rc;
    return sl_setup_take_keeper(t->setup, sl_secret_expose(invitation), err);
}

/* A trustee who has a key folder may accept with a reply file of `safelight mail`. */
static sl_rc take_reply(void *who, struct sl_view part, struct sl_err *err)
{
    struct sl_setup *s = who;
    const struct sl_memory_file files[] = { { .path = "reply", .bytes = part }, { 0 } };
    struct sl_mail_report carried;

    if (!s->list->created || !sl_text_is_age(part))
        return SL_OK;
    SL_AUTO_CLEAR(memory_files) lent = sl_memory_files_lend(s->sl, files);
    SL_TRY(sl_mail_carry(lent.sl, &s->at, files[0].path, &carried, err));
    sl_setup_note_taken(s, "reply", carried.sender, carried.added == 0);
    return sl_setup_read_journal(s, err);
}

static sl_rc take_all(struct sl_setup *s, struct sl_view file, struct sl_err *err)
{
    struct taking t = { .setup = s, .file = file };
    struct sl_err why = { 0 };

    take_texts(&t, SL_POST_CARD);
    take_texts(&t, SL_POST_REQUEST);
    take_texts(&t, SL_POST_ANSWER);
    note_result(&t, take_keeper(&t, &why), &why);
    note_result(&t, sl_text_mail_parts(file, take_reply, s, &why), &why);
    SL_TRY(sl_setup_save(s, err));
    if (t.first.rc != SL_OK)
        return SL_FAIL_AS(t.first.kind, err, t.first.rc, "%s", t.first.text);
    return SL_OK;
}

sl_rc sl_setup_take(struct sl_setup *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_POST_INPUT_MAX);

    SL_TRY(sl_setup_check_not_compromised(s->list, err));
    sl_rc rc = sl_file_read(s->sl, s->job->subject, _("file of this kind"), &file, err);
    if (rc == SL_E_BROKEN) /* too large */
        rc = sl_fail_kind(err, SL_E_USAGE, "unknown-file");
    if (rc == SL_OK && file.len > 0)
        rc = take_all(s, sl_buf_view(&file), err);
    if (rc != SL_OK || s->report->taken_count > 0)
        return rc;
    return SL_FAIL_AS("unknown-file", err, SL_E_USAGE,
                      _("the file has no contact file, acceptance, request, answer or keeper's "
                        "invitation in it\n"
                        "  if somebody sent you their key file, they must make a new key"));
}
