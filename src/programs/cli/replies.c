/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks the questions about access, one at a time. Enter is always a valid reply.
 */
#include "cli/replies.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"
#include "cli/question.h"

#define ID_DIGITS         32u
#define QUESTIONS_PRINTED 20u /* A thief's flood must not fill the screen. */
#define NAMES_BYTES       600u
#define ASKED_BYTES_MAX   (64u << 20)

void sl_cli_replies_clear(struct sl_cli_replies *r)
{
    sl_buf_clear(&r->asked);
    for (size_t i = 0; i < sizeof r->names / sizeof *r->names; i++)
        sl_buf_clear(&r->names[i]);
}

/* ---- replies from --reply ---- */

static sl_rc apply_reply(struct sl_cli *c, struct sl_view pair, struct sl_work_list *list,
                         struct sl_err *err)
{
    char text[2 * ID_DIGITS];

    (void)snprintf(text, sizeof text, "%.*s", (int)pair.len, (const char *)pair.at);
    if (strcmp(text, "none") == 0)
        return SL_OK;
    const char *word = text + strspn(text, "0123456789abcdef");
    if (word != text + ID_DIGITS || (strcmp(word, "=yes") != 0 && strcmp(word, "=no") != 0))
        return sl_fail(err, SL_E_USAGE,
                       _("--reply takes ID=yes, ID=no or none, not '%s'\n"
                         "  to see the questions' IDs, run this with --dry-run and --json"),
                       sl_cli_escape(text).text);
    const enum sl_work_answer reply = word[1] == 'y' ? SL_WORK_YES : SL_WORK_NO;
    for (size_t i = 0; list != NULL && i < list->question_count; i++) {
        struct sl_access_question *q = &list->questions[i];
        if (strncmp(q->id, text, ID_DIGITS) != 0)
            continue;
        if (q->reply != SL_WORK_UNSURE && q->reply != reply)
            return sl_fail(err, SL_E_USAGE,
                           _("--reply gives two different replies for %s: give only one"), q->id);
        q->reply = reply;
        return SL_OK;
    }
    /* This is no error, because a thief could then delay the revocation by writing. */
    if (list != NULL)
        sl_cli_warn(&c->out, SL_TAG("question-changed"), "%s",
                    _("a reply was not used, because its question has changed or is answered\n"
                      "  to see the open questions: safelight confirm"));
    return SL_OK;
}

/* Without a list, this only checks their form. */
static sl_rc apply_options(struct sl_cli *c, const struct sl_cli_reply_options *options,
                           struct sl_work_list *list, struct sl_err *err)
{
    for (size_t i = 0; i < options->count; i++) {
        struct sl_view pairs = sl_view_of(options->values[i]);
        do
            SL_TRY(apply_reply(c, sl_view_until(&pairs, ','), list, err));
        while (pairs.len > 0);
    }
    return SL_OK;
}

sl_rc sl_cli_replies_check_options(const struct sl_cli_reply_options *options, struct sl_err *err)
{
    return apply_options(NULL, options, NULL, err);
}

/* ---- replies from the terminal ---- */

static bool is_no(const char *typed)
{
    return strcasecmp(typed, "no") == 0 || strcasecmp(typed, _("no")) == 0;
}

static sl_rc validate_reply(void *ctx, const char *typed, struct sl_err *err)
{
    (void)ctx;
    return typed[0] == '\0' || is_no(typed) || sl_cli_parse_yes(typed) == SL_CLI_ANSWER_YES
               ? SL_OK
               : sl_fail(err, SL_E_USAGE, _("type yes or no in full, or only press Enter"));
}

/* The text is compared, because the same question has another ID after a revocation. */
static sl_rc note_question(struct sl_cli_replies *r, const struct sl_access_question *q,
                           bool *is_new, struct sl_err *err)
{
    const size_t start = r->asked.len;

    if (start == 0)
        r->asked = sl_buf_upto(ASKED_BYTES_MAX);
    SL_TRY(sl_buf_put(&r->asked, sl_view_of("\t"), err));
    SL_TRY(sl_buf_put(&r->asked, sl_view_of(q->key), err));
    for (size_t i = 0; i < q->line_count; i++)
        SL_TRY(sl_buf_put(&r->asked, sl_view_of(q->lines[i].text), err));
    SL_TRY(sl_buf_put(&r->asked, sl_view_of("\n"), err));
    *is_new = memmem(r->asked.at, start, r->asked.at + start, r->asked.len - start) == NULL;
    return SL_OK;
}

static sl_rc ask_question(struct sl_cli *c, bool is_first, bool enter_is_final,
                          struct sl_access_question *q, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];

    if (is_first)
        sl_cli_print_wrapped_stderr(
            &c->out, "%s",
            _("A thief may have used a key. Type yes only for what you recognise: a yes is final.\n"
              "If you do not know, press Enter. Never call an arrested person's phone.\n"));
    for (size_t i = 0; i < q->line_count; i++)
        sl_cli_print_wrapped_stderr(&c->out, "%s%s\n", i == 0 ? "\n" : "", q->lines[i].text);
    if (enter_is_final)
        sl_cli_print_wrapped_stderr(&c->out, "%s", _("  Enter leaves it blocked for ever.\n"));
    SL_TRY(sl_cli_ask(c, _("yes / no"), NULL, validate_reply, NULL, typed, err));
    if (typed[0] != '\0')
        q->reply = is_no(typed) ? SL_WORK_NO : SL_WORK_YES;
    return SL_OK;
}

/* ---- the result ---- */

static sl_rc add_subject(struct sl_buf *names, const struct sl_access_question *q,
                         struct sl_err *err)
{
    const char *name = q->name[0] != '\0' ? q->name : _("unknown key");
    char text[sizeof q->name + 100];

    if (names->len == 0)
        *names = sl_buf_upto(NAMES_BYTES + 2 * sizeof text);
    else if (names->len >= NAMES_BYTES && memcmp(names->at + names->len - 3, "...", 3) == 0)
        return SL_OK;
    else
        SL_TRY(sl_buf_put(names, sl_view_of(", "), err));
    if (names->len >= NAMES_BYTES)
        (void)snprintf(text, sizeof text, "...");
    else if (q->about == SL_ACCESS_ROLLS)
        (void)snprintf(text, sizeof text, _("rolls from %s"), name);
    else if (q->about == SL_ACCESS_TESTIMONY)
        (void)snprintf(text, sizeof text, _("testimony from %s"), name);
    else
        (void)snprintf(text, sizeof text, "%s", q->name);
    return sl_buf_put(names, sl_view_of(text), err);
}

sl_rc sl_cli_replies_get(struct sl_cli_replies *r, const struct sl_cli_reply_options *options,
                         struct sl_work_list *list, size_t *count, struct sl_err *err)
{
    SL_TRY(apply_options(r->c, options, list, err));
    *count = 0;
    for (size_t i = 0; i < list->question_count; i++) {
        struct sl_access_question *q = &list->questions[i];
        const bool is_first = r->asked.len == 0;
        bool is_new = true;
        if (options->count == 0)
            SL_TRY(note_question(r, q, &is_new, err));
        if (options->count == 0 && is_new)
            SL_TRY(ask_question(r->c, is_first, list->items[q->first_item].suggested == SL_WORK_YES,
                                q, err));
        *count += q->reply != SL_WORK_UNSURE ? 1 : 0;
        if (is_new)
            SL_TRY(add_subject(&r->names[sl_work_list_state_of(list, i)], q, err));
    }
    sl_work_list_apply_replies(list);
    return SL_OK;
}

static void print_unconfirmed(struct sl_cli *c, const struct sl_buf *names, bool administrator)
{
    char command[SL_CLI_COMMAND_BYTES] = "safelight confirm";

    if (names->len == 0)
        return;
    if (administrator)
        sl_cli_format_suggested_command(c, "confirm", "", command);
    sl_cli_print_wrapped(&c->out, _("Unconfirmed: %.*s.\n"), (int)names->len,
                         (const char *)names->at);
    if (strcmp(c->command, "confirm") == 0)
        return; /* It has just asked. */
    sl_cli_print(&c->out,
                 administrator ? _("  To answer: %s\n")
                               : _("  The administrator answers with: %s\n"),
                 command);
}

void sl_cli_replies_print_result(const struct sl_cli_replies *r)
{
    const struct sl_buf *trusted = &r->names[SL_ACCESS_TRUSTED];
    const struct sl_buf *blocked = &r->names[SL_ACCESS_BLOCKED];

    if (trusted->len > 0)
        sl_cli_print_wrapped(&r->c->out, _("Trusted: %.*s.\n"), (int)trusted->len,
                             (const char *)trusted->at);
    if (blocked->len > 0)
        sl_cli_print_wrapped(&r->c->out, _("Blocked: %.*s. Nothing was deleted.\n"),
                             (int)blocked->len, (const char *)blocked->at);
    print_unconfirmed(r->c, &r->names[SL_ACCESS_UNCONFIRMED], true);
}

/* ---- listing ---- */

void sl_cli_replies_print_questions(struct sl_cli *c, const struct sl_work_list *list)
{
    for (size_t i = 0; i < list->question_count; i++) {
        if (i == QUESTIONS_PRINTED && !c->out.verbose) {
            sl_cli_print(&c->out, _("more questions, printed only with --verbose: %zu\n"),
                         list->question_count - i);
            return;
        }
        for (size_t k = 0; k < list->questions[i].line_count; k++)
            sl_cli_print_wrapped(&c->out, "%s\n", list->questions[i].lines[k].text);
    }
}

sl_rc sl_cli_replies_print_subjects(struct sl_cli *c, const struct sl_work_list *list,
                                    bool administrator, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) names = { 0 };

    for (size_t i = 0; i < list->question_count; i++)
        SL_TRY(add_subject(&names, &list->questions[i], err));
    print_unconfirmed(c, &names, administrator);
    return SL_OK;
}

void sl_cli_replies_json(struct sl_json_writer *writer, const struct sl_work_list *list)
{
    static const char *const SUBJECTS[] = { "keeper",     "person", "kit",
                                            "revocation", "rolls",  "testimony" };
    static const char *const REPLIES[] = { "none", "yes", "no" };
    static const char *const STATES[] = { "unconfirmed", "trusted", "blocked" };

    sl_json_begin_array(writer, "questions");
    for (size_t i = 0; i < list->question_count; i++) {
        const struct sl_access_question *q = &list->questions[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "id", q->id);
        sl_json_put_string(writer, "about", SUBJECTS[q->about]);
        sl_json_put_string(writer, "name", q->name);
        sl_json_put_string(writer, "key", q->key);
        sl_json_begin_array(writer, "lines");
        for (size_t k = 0; k < q->line_count; k++)
            sl_cli_message_put(writer, NULL, q->lines[k].text, &q->lines[k].meaning);
        sl_json_end(writer);
        sl_json_begin_array(writer, "work");
        for (size_t k = 0; k < list->count; k++)
            if (list->items[k].question == i + 1)
                sl_json_put_string(writer, NULL, list->items[k].id);
        sl_json_end(writer);
        sl_json_put_string(writer, "reply", REPLIES[q->reply]);
        sl_json_put_string(writer, "state", STATES[sl_work_list_state_of(list, i)]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}
