/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight requests: lists the unlock requests, texts to sign and motions that are addressed to a
 * trustee.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_requests_page(void)
{
    return _("list the requests that are sent to you as a trustee\n"
             "\n"
             "usage: safelight requests [--all]\n"
             "\n"
             "For a trustee. Lists, for every production in this key folder: each request to\n"
             "unlock a locker, with your answer; the full text of everything to be signed in\n"
             "the film-makers' name; and each motion for a new administrator or new trustees\n"
             "that is waiting for you.\n"
             "\n"
             "Answer with `safelight approve ID` or `safelight refuse ID`; the first six\n"
             "characters of an ID are enough. If this key folder has several productions, add\n"
             "--production NAME to those commands. Compare a request's verification code aloud\n"
             "with the requester, who sees the same code. A request for a statement shows its\n"
             "author and date, which the requester cannot choose; the reason is only their\n"
             "claim.\n"
             "\n"
             "Each person's newest come first. Only the newest 8 requests and the newest 8\n"
             "texts from one person are shown, because anyone who seizes a key folder can send\n"
             "thousands.\n"
             "\n"
             "      --all        also show the older ones (--json always includes them)\n");
}

struct listing {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    unsigned count;
    unsigned array;      /* which of the arrays is open */
    char production[65]; /* of the last one */
};

/* Once above those of a production. */
static void head(struct listing *l, const char *production)
{
    if (strcmp(l->production, production) == 0)
        return;
    (void)snprintf(l->production, sizeof l->production, "%s", production);
    sl_cli_print(l->out, _("production '%s'\n"), sl_cli_show(production).text);
}

static sl_rc each(void *who, const struct sl_request_line *line,
                  const struct sl_request_subject *subject, struct sl_err *err)
{
    struct sl_cli_request_text text;
    struct listing *l = who;

    l->count++;
    head(l, line->production);
    sl_cli_request_text(line, subject, &text);
    sl_cli_print(l->out, "%s", text.text);
    sl_json_object(l->pen, NULL);
    sl_json_word(l->pen, "production", line->production);
    sl_cli_request_json(l->pen, line, subject);
    sl_json_end(l->pen);
    return sl_cli_drain(l->out, err);
}

/* Requests, texts and orders: each is over once the first of the next comes, or at the end. */
static void go_on_to(struct listing *l, unsigned array)
{
    static const char *const names[] = { "requests", "texts", "orders" };

    for (; l->array < array; l->array++) {
        sl_json_end(l->pen);
        sl_json_array(l->pen, names[l->array + 1]);
    }
}

static sl_rc each_text(void *who, const struct sl_text_line *line, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_ROOM);
    struct listing *l = who;

    l->count++;
    go_on_to(l, 1);
    SL_TRY(sl_cli_text_line(line, &text, err));
    sl_cli_print(l->out, "%s", (const char *)text.at);
    sl_json_object(l->pen, NULL);
    sl_cli_text_json(l->pen, line);
    sl_json_end(l->pen);
    return sl_cli_drain(l->out, err);
}

static sl_rc each_order(void *who, const struct sl_order_shown *line, struct sl_err *err)
{
    struct listing *l = who;

    l->count++;
    go_on_to(l, 2);
    sl_cli_order_text(line, l->out, false);
    sl_json_object(l->pen, NULL);
    sl_cli_order_json(l->pen, line);
    sl_json_end(l->pen);
    return sl_cli_drain(l->out, err);
}

sl_rc sl_cli_requests(struct sl_cli *c, struct sl_err *err)
{
    struct listing l = { .out = &c->out };
    bool all = false;

    SL_TRY(sl_cli_read(c, (const struct sl_cli_option[]){ { "all", .yes = &all }, { 0 } }, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    l.pen = sl_cli_pen(&c->out, "requests");
    sl_json_array(l.pen, "requests");
    const struct sl_asked_job job = { .at = c->at,
                                      .newest = !all && !c->out.json,
                                      .subject = each,
                                      .text = each_text,
                                      .order = each_order,
                                      .who = &l };
    sl_rc rc = sl_asked(c->sl, &job, err);
    go_on_to(&l, 2);
    sl_json_end(l.pen);
    if (rc == SL_OK && l.count == 0)
        sl_cli_print(&c->out, "%s", _("no requests\n"));
    return rc;
}
