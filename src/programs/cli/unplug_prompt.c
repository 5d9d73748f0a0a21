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
    sl_json_end(&writer);
    if (sl_json_finish(&writer) == SL_OK)
        sl_cli_write_stderr(o, (const char *)line.at, line.len);
}

static void join_keeper_names(const struct sl_unplug_request *request, char ret[NAMES_BYTES])
{
    ret[0] = '\0';
    for (size_t i = 0; i < request->keeper_count; i++) {
        const size_t used = strlen(ret);
        (void)snprintf(ret + used, NAMES_BYTES - used, "%s%s", i > 0 ? ", " : "",
                       sl_cli_escape(request->keepers[i]).text);
    }
}

static const char *question_for_step(enum sl_unplug_step step)
{
    switch (step) {
    case SL_UNPLUG_OFFER:
        return _("A disk or the card is NTFS, or mounted through FUSE. The copy is proved only if "
                 "you unplug the card and each disk once afterwards. Type yes to do that, or no to "
                 "only copy the card");
    case SL_UNPLUG_CONNECT:
        return _("These keepers are not connected, or are servers. Plug their disks in and type "
                 "yes, or type no to continue without them");
    case SL_UNPLUG_SOURCE:
        return _("Is this folder the whole card, not a folder on it? Type yes or no; type folder "
                 "if it is not a camera card");
    case SL_UNPLUG_ONE_DRIVE:
        return _("Did exactly one drive appear when you put the card in? Type yes or no");
    case SL_UNPLUG_BEGIN:
        return _("The card is copied to these keepers; afterwards you unplug the card and each "
                 "disk once. Type yes to start");
    case SL_UNPLUG_PULL_CARD:
        return _("Eject the card, and pull it out. Type yes when it is in your hand");
    case SL_UNPLUG_PULL_DISK:
        return _("Eject the disk of one of these keepers, and pull its cable out. Type yes when "
                 "it is in your hand, or no to skip them");
    case SL_UNPLUG_RETURN_DISK:
        return _("Plug the disk of these keepers in again. Type yes when it is mounted, or no to "
                 "continue without it");
    case SL_UNPLUG_RETURN_CARD:
        return _("Put the same card in again. Type yes when it is mounted, or at PATH if it has "
                 "another path now");
    default:
        return _("Eject the disks of these keepers once more. Type yes when that is done, or no "
                 "to leave them in for the next card");
    }
}

static void print_step_question(struct sl_cli_out *o, const struct sl_unplug_request *request)
{
    char names[NAMES_BYTES];

    join_keeper_names(request, names);
    sl_cli_print_wrapped_stderr(
        o, "\n%s",
        request->again ? _("Safelight did not see that happen; type stop to give up\n") : "");
    if (request->step == SL_UNPLUG_CONNECT)
        sl_cli_print_wrapped_stderr(
            o, _("disks that a card needs: %u; the others may stay elsewhere\n"),
            request->need + 1u);
    if (request->keeper_count > 0)
        sl_cli_print_wrapped_stderr(o, _("keepers: %s\n"), names);
    sl_cli_print_wrapped_stderr(o, "%s:", question_for_step(request->step));
    sl_cli_print_stderr(o, " ");
}

/* Returns false for an invalid answer. Enter alone is invalid, because the verdict depends on each
 * "yes". */
static bool parse_step_answer(const char *typed, enum sl_unplug_step step,
                              struct sl_unplug_answer *ret)
{
    *ret = (struct sl_unplug_answer){ .reply = SL_UNPLUG_YES };
    if (step == SL_UNPLUG_RETURN_CARD && strncmp(typed, "at ", 3) == 0)
        (void)snprintf(ret->card, sizeof ret->card, "%s", sl_user_path_to_internal(typed + 3));
    else if (step == SL_UNPLUG_SOURCE && strcmp(typed, "folder") == 0)
        ret->reply = SL_UNPLUG_FOLDER;
    else if (strcmp(typed, "no") == 0)
        ret->reply = SL_UNPLUG_NO;
    else if (strcmp(typed, "stop") == 0)
        ret->reply = SL_UNPLUG_STOP;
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
    } while (!parse_step_answer(typed, request->step, &answer));
    *ret = answer;
    return SL_OK;
}
