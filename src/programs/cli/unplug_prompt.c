/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the steps of `offload --unplug` as questions for a person, or as JSON lines for a screen.
 * Both answer with the same words on standard input.
 */
#include "cli/unplug_prompt.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/question.h"

#define LINE_BYTES  (64u << 10)
#define NAMES_BYTES 1024u

static void write_step(struct sl_cli_out *o, const struct sl_unplug_request *r)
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
    };
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(LINE_BYTES);
    struct sl_err err = { 0 };
    struct sl_json_pen pen = sl_json_to(&line, &err);

    sl_json_object(&pen, NULL);
    sl_json_word(&pen, "step", names[r->step]);
    sl_json_bool(&pen, "again", r->again);
    sl_json_bool(&pen, "card", r->card);
    sl_json_array(&pen, "keepers");
    for (size_t i = 0; i < r->keeper_count; i++)
        sl_cli_pen_say(&pen, NULL, r->keepers[i]);
    sl_json_end(&pen);
    sl_json_u64(&pen, "need", r->need);
    sl_json_u64(&pen, "files", r->files);
    sl_json_u64(&pen, "clips", r->clips);
    sl_json_u64(&pen, "bytes", r->bytes);
    sl_json_u64(&pen, "bytes_each", r->bytes_each);
    sl_json_end(&pen);
    if (sl_json_finish(&pen) == SL_OK)
        sl_cli_to_stderr(o, (const char *)line.at, line.len);
}

static void list_keepers(const struct sl_unplug_request *r, char ret[NAMES_BYTES])
{
    ret[0] = '\0';
    for (size_t i = 0; i < r->keeper_count; i++) {
        const size_t used = strlen(ret);
        (void)snprintf(ret + used, NAMES_BYTES - used, "%s%s", i > 0 ? ", " : "",
                       sl_cli_show(r->keepers[i]).text);
    }
}

static const char *question_of(enum sl_unplug_step step)
{
    switch (step) {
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

static void explain_step(struct sl_cli_out *o, const struct sl_unplug_request *r)
{
    char names[NAMES_BYTES];

    list_keepers(r, names);
    sl_cli_explain(o, "\n%s",
                   r->again ? _("Safelight did not see that happen; type stop to give up\n") : "");
    if (r->keeper_count > 0)
        sl_cli_explain(o, _("keepers: %s\n"), names);
    sl_cli_explain(o, "%s:", question_of(r->step));
    sl_cli_tell(o, " ");
}

/* Enter alone is no answer: a verdict depends on each "yes". */
static bool read_answer(const char *typed, enum sl_unplug_step step, struct sl_unplug_answer *ret)
{
    *ret = (struct sl_unplug_answer){ .reply = SL_UNPLUG_YES };
    if (step == SL_UNPLUG_RETURN_CARD && strncmp(typed, "at ", 3) == 0)
        (void)snprintf(ret->card, sizeof ret->card, "%s", sl_path_from_user(typed + 3));
    else if (step == SL_UNPLUG_SOURCE && strcmp(typed, "folder") == 0)
        ret->reply = SL_UNPLUG_FOLDER;
    else if (strcmp(typed, "no") == 0)
        ret->reply = SL_UNPLUG_NO;
    else if (strcmp(typed, "stop") == 0)
        ret->reply = SL_UNPLUG_STOP;
    else
        return sl_cli_yes_of(typed) != SL_CLI_YES_NOT;
    return true;
}

sl_rc sl_cli_unplug_ask(void *who, const struct sl_unplug_request *request,
                        struct sl_unplug_answer *ret, struct sl_err *err)
{
    struct sl_cli *c = who;
    struct sl_unplug_answer answer;
    char typed[SL_CLI_TYPED];

    do {
        if (c->out.json || c->out.progress == SL_CLI_PROGRESS_JSON)
            write_step(&c->out, request);
        else
            explain_step(&c->out, request);
        SL_TRY(sl_cli_read_line(c, typed, err));
    } while (!read_answer(typed, request->step, &answer));
    *ret = answer;
    return SL_OK;
}
