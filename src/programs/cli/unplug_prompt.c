/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the steps of `offload --unplug` as questions for a person, or as JSON lines for the window
 * or the app. All of them give the same answers on standard input.
 */
#include "cli/unplug_prompt.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/message_json.h"
#include "cli/question.h"

#define LINE_BYTES  (64u << 10)
#define NAMES_BYTES 1024u

static void print_step_json(struct sl_cli_out *o, const struct sl_unplug_request *request)
{
    static const char *const names[] = {
        [SL_UNPLUG_CONNECT] = "connect",
        [SL_UNPLUG_SOURCE] = "source",
        [SL_UNPLUG_ONE_DRIVE] = "one-drive",
        [SL_UNPLUG_BEGIN] = "begin",
        [SL_UNPLUG_PULL_CARD] = "pull-card",
        [SL_UNPLUG_PULL_DISK] = "pull-disk",
        [SL_UNPLUG_RETURN_DISK] = "return-disk",
        [SL_UNPLUG_RETURN_CARD] = "return-card",
        [SL_UNPLUG_EJECT] = "eject",
        [SL_UNPLUG_OFFER] = "offer",
        [SL_UNPLUG_NEXT_CARD] = "next-card",
        [SL_UNPLUG_CLAIM] = "claim",
    };
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_BYTES);
    struct sl_err err = { 0 };
    struct sl_json_writer writer = sl_json_writer_new(&line, &err);

    sl_json_begin_object(&writer, NULL);
    sl_json_put_string(&writer, "step", names[request->step]);
    sl_json_put_bool(&writer, "again", request->again);
    sl_json_put_bool(&writer, "card", request->card);
    sl_json_begin_array(&writer, "keepers");
    for (size_t i = 0; i < request->keeper_count; i++)
        sl_cli_json_message(&writer, NULL, request->keepers[i]);
    sl_json_end(&writer);
    sl_json_put_u64(&writer, "need", request->need);
    sl_json_put_u64(&writer, "files", request->files);
    sl_json_put_u64(&writer, "clips", request->clips);
    sl_json_put_u64(&writer, "bytes", request->bytes);
    sl_json_put_u64(&writer, "bytes_each", request->bytes_each);
    sl_cli_json_message(&writer, "roll", request->roll);
    sl_json_begin_array(&writer, "waiting");
    for (size_t i = 0; i < request->waiting_count; i++)
        sl_cli_json_message(&writer, NULL, request->waiting[i]);
    sl_json_end(&writer);
    sl_json_put_bool(&writer, "more", request->more);
    if (request->problem != NULL) {
        sl_cli_json_message(&writer, "problem", request->problem->text);
        sl_cli_message_put(&writer, "problem_message", request->problem->text,
                           &request->problem->meaning);
    }
    sl_json_end(&writer);
    if (sl_json_finish(&writer) == SL_OK)
        sl_cli_write_stderr(o, (const char *)line.at, line.len);
}

static const char *join_names(const char *const *names, size_t count, char ret[NAMES_BYTES])
{
    ret[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        const size_t used = strlen(ret);
        (void)snprintf(ret + used, NAMES_BYTES - used, "%s%s", i > 0 ? ", " : "",
                       sl_cli_escape(names[i]).text);
    }
    return ret;
}

static const char *question_for_step(const struct sl_unplug_request *request)
{
    switch (request->step) {
    case SL_UNPLUG_OFFER:
        return _("A disk or the card is NTFS, or mounted through FUSE. The copy is proved only if "
                 "you unplug the card and each disk once afterwards. Type yes to do that, or no to "
                 "only copy the card");
    case SL_UNPLUG_CONNECT:
        return _("These keepers are not connected, or are servers. Plug their disks in and type "
                 "yes, or type no to continue without them");
    case SL_UNPLUG_SOURCE:
        return _("Is this folder the whole card, not a folder on it? Type yes or no; type folder "
                 "for a phone or a USB stick, and local for a folder on this computer");
    case SL_UNPLUG_ONE_DRIVE:
        return _("Did exactly one drive appear when you put the card in? Type yes or no");
    case SL_UNPLUG_BEGIN:
        return _("The card is copied to these keepers; afterwards you unplug the card and each "
                 "disk once. Type yes to start");
    case SL_UNPLUG_PULL_CARD:
        return _("Eject the card, and pull it out. Type yes when it is in your hand");
    case SL_UNPLUG_NEXT_CARD:
        return _("Put the next card in. Type roll NAME, or roll NAME at PATH if it has another "
                 "path. Type no if there is no other card");
    case SL_UNPLUG_PULL_DISK:
        return _("Eject the disk of one of these keepers, and pull its cable out. Type yes when "
                 "it is in your hand, or no to skip them");
    case SL_UNPLUG_RETURN_DISK:
        return _("Plug the disk of these keepers in again. Type yes when it is mounted, or no to "
                 "continue without it");
    case SL_UNPLUG_CLAIM:
        if (request->waiting_count == 0)
            return _("Did you pull out the cable of each of these disks? Type yes, or no to unplug "
                     "the disks again");
        return _("Are the cards out of the reader, and did you pull out the cable of each of these "
                 "disks? Type yes, or no to unplug the disks again");
    case SL_UNPLUG_RETURN_CARD:
        if (request->waiting_count > 1)
            return _("Put any one of these cards in. Type yes when it is mounted, at PATH if it "
                     "has another path now, or no to skip the first of them");
        return _("Put that card in again. Type yes when it is mounted, or at PATH if it has "
                 "another path now");
    default:
        return _("Eject the disks of these keepers once more. Type yes when that is done, or no "
                 "to leave them in for the next card");
    }
}

static void print_step_question(struct sl_cli_out *o, const struct sl_unplug_request *request)
{
    char names[NAMES_BYTES];

    sl_cli_print_stderr(o, "\n");
    if (request->problem != NULL)
        sl_cli_report_error(o, request->problem);
    else if (request->again)
        sl_cli_print_wrapped_stderr(o, "%s",
                                    _("Safelight did not see that happen; type stop to give up\n"));
    if (request->more)
        sl_cli_print_wrapped_stderr(o, "%s",
                                    _("if you have another card, type more instead of yes: the "
                                      "disks are then unplugged only once\n"));
    if (request->step == SL_UNPLUG_RETURN_CARD || request->step == SL_UNPLUG_NEXT_CARD)
        sl_cli_print_wrapped_stderr(o, _("cards that are copied, but not proved yet: %s\n"),
                                    join_names(request->waiting, request->waiting_count, names));
    if (request->step == SL_UNPLUG_CONNECT)
        sl_cli_print_wrapped_stderr(
            o, _("disks that a card needs: %u; the others may stay elsewhere\n"),
            request->need + 1u);
    if (request->keeper_count > 0)
        sl_cli_print_wrapped_stderr(o, _("keepers: %s\n"),
                                    join_names(request->keepers, request->keeper_count, names));
    sl_cli_print_wrapped_stderr(o, "%s:", question_for_step(request));
    sl_cli_print_stderr(o, " ");
}

static bool skip_keyword(struct sl_view *rest, const char *keyword)
{
    struct sl_view after = *rest;

    if (!sl_view_is(sl_view_until(&after, ' '), keyword))
        return false;
    *rest = after;
    return true;
}

/* A name that does not fit is still too long to be valid. */
static bool take_name(struct sl_view *rest, char *ret, size_t capacity)
{
    const struct sl_view name = sl_view_until(rest, ' ');

    return name.len > 0 &&
           snprintf(ret, capacity, "%.*s", (int)name.len, (const char *)name.at) > 0;
}

/* Parses "roll NAME [to LOCKER] [shrink|no-shrink] [not-needed] [at PATH]". */
static bool parse_next_card(const char *typed, struct sl_unplug_answer *ret)
{
    struct sl_view rest = sl_view_of(typed);

    if (!skip_keyword(&rest, "roll") || !take_name(&rest, ret->roll, sizeof ret->roll))
        return false;
    if (skip_keyword(&rest, "to") && !take_name(&rest, ret->locker, sizeof ret->locker))
        return false;
    if (skip_keyword(&rest, "shrink"))
        ret->shrink = SL_UNPLUG_SHRINK_YES;
    else if (skip_keyword(&rest, "no-shrink"))
        ret->shrink = SL_UNPLUG_SHRINK_NO;
    ret->clips_not_needed = skip_keyword(&rest, "not-needed");
    if (!skip_keyword(&rest, "at"))
        return rest.len == 0;
    return rest.len > 0 && snprintf(ret->card, sizeof ret->card, "%s",
                                    sl_user_path_to_internal((const char *)rest.at)) > 0;
}

/* Returns false for an invalid answer. Enter alone is invalid, because the verdict depends on each
 * "yes". */
static bool parse_step_answer(const char *typed, const struct sl_unplug_request *request,
                              struct sl_unplug_answer *ret)
{
    const enum sl_unplug_step step = request->step;

    *ret = (struct sl_unplug_answer){ .reply = SL_UNPLUG_YES };
    if (step == SL_UNPLUG_RETURN_CARD && strncmp(typed, "at ", 3) == 0)
        (void)snprintf(ret->card, sizeof ret->card, "%s", sl_user_path_to_internal(typed + 3));
    else if (step == SL_UNPLUG_SOURCE && strcmp(typed, "folder") == 0)
        ret->reply = SL_UNPLUG_FOLDER;
    else if ((step == SL_UNPLUG_SOURCE || step == SL_UNPLUG_PULL_CARD) &&
             strcmp(typed, "local") == 0)
        ret->reply = SL_UNPLUG_LOCAL;
    else if ((step == SL_UNPLUG_PULL_CARD || step == SL_UNPLUG_PULL_DISK) &&
             strcmp(typed, "gone") == 0)
        ret->reply = SL_UNPLUG_GONE;
    else if (strcmp(typed, "no") == 0)
        ret->reply = SL_UNPLUG_NO;
    else if (strcmp(typed, "stop") == 0)
        ret->reply = SL_UNPLUG_STOP;
    else if (request->more && strcmp(typed, "more") == 0)
        ret->reply = SL_UNPLUG_MORE;
    else if (step == SL_UNPLUG_NEXT_CARD)
        return parse_next_card(typed, ret);
    else
        return sl_cli_parse_yes(typed) != SL_CLI_ANSWER_OTHER;
    return true;
}

sl_rc sl_cli_unplug_ask_step(void *ctx, const struct sl_unplug_request *request,
                             struct sl_unplug_answer *ret, struct sl_err *err)
{
    struct sl_cli *c = ctx;
    struct sl_unplug_answer answer;
    char typed[SL_CLI_ANSWER_BYTES];

    do {
        if (c->out.json || c->out.progress == SL_CLI_PROGRESS_JSON)
            print_step_json(&c->out, request);
        else
            print_step_question(&c->out, request);
        SL_TRY(sl_cli_read_line(c, typed, err));
    } while (!parse_step_answer(typed, request, &answer));
    *ret = answer;
    return SL_OK;
}
