/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight requests: lists the unlock requests, texts to sign and motions that are addressed to a
 * trustee.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_requests_help(void)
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
    struct sl_json_writer *writer;
    unsigned count;
    /* The JSON array that is open: 0 for requests, 1 for texts, 2 for motions. */
    unsigned array_index;
    char production[65]; /* The production of the request that was printed last. */
};

/* Prints a production's name once, above the first of its requests. */
static void print_production_heading(struct listing *listing, const char *production)
{
    if (strcmp(listing->production, production) == 0)
        return;
    (void)snprintf(listing->production, sizeof listing->production, "%s", production);
    sl_cli_print(listing->out, _("production '%s'\n"), sl_cli_escape(production).text);
}

static sl_rc show_unlock_request(void *ctx, const struct sl_request_line *request,
                                 const struct sl_request_subject *subject, struct sl_err *err)
{
    struct sl_cli_request_text text;
    struct listing *listing = ctx;

    listing->count++;
    print_production_heading(listing, request->production);
    sl_cli_describe_unlock_request(request, subject, &text);
    sl_cli_print(listing->out, "%s", text.text);
    sl_json_begin_object(listing->writer, NULL);
    sl_json_put_string(listing->writer, "production", request->production);
    sl_cli_unlock_request_json(listing->writer, request, subject);
    sl_json_end(listing->writer);
    return sl_cli_flush_if_full(listing->out, err);
}

/* The JSON output has three arrays in a fixed order: requests, texts and motions. This closes the
 * open array and opens the next one until it reaches `array_index`, so empty arrays appear too. */
static void advance_to_json_array(struct listing *listing, unsigned array_index)
{
    static const char *const names[] = { "requests", "texts", "orders" };

    for (; listing->array_index < array_index; listing->array_index++) {
        sl_json_end(listing->writer);
        sl_json_begin_array(listing->writer, names[listing->array_index + 1]);
    }
}

static sl_rc show_text_to_sign(void *ctx, const struct sl_text_line *request, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_CLI_TEXT_TO_SIGN_MAX);
    struct listing *listing = ctx;

    listing->count++;
    advance_to_json_array(listing, 1);
    SL_TRY(sl_cli_describe_text_to_sign(request, &text, err));
    sl_cli_print(listing->out, "%s", (const char *)text.at);
    sl_json_begin_object(listing->writer, NULL);
    sl_cli_text_to_sign_json(listing->writer, request);
    sl_json_end(listing->writer);
    return sl_cli_flush_if_full(listing->out, err);
}

static sl_rc show_motion(void *ctx, const struct sl_motion_shown *motion, struct sl_err *err)
{
    struct listing *listing = ctx;

    listing->count++;
    advance_to_json_array(listing, 2);
    sl_cli_print_motion(motion, listing->out, false);
    sl_json_begin_object(listing->writer, NULL);
    sl_cli_motion_json(listing->writer, motion);
    sl_json_end(listing->writer);
    return sl_cli_flush_if_full(listing->out, err);
}

sl_rc sl_cmd_requests(struct sl_cli *c, struct sl_err *err)
{
    struct listing listing = { .out = &c->out };
    bool all = false;
    const struct sl_cli_option options[] = { { "all", .flag = &all }, { 0 } };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    listing.writer = sl_cli_json_begin(&c->out, "requests");
    sl_json_begin_array(listing.writer, "requests");
    const struct sl_request_listing job = { .at = c->at,
                                            .newest = !all && !c->out.json,
                                            .subject = show_unlock_request,
                                            .text = show_text_to_sign,
                                            .motion = show_motion,
                                            .ctx = &listing };
    sl_rc rc = sl_list_requests(c->sl, &job, err);
    advance_to_json_array(&listing, 2);
    sl_json_end(listing.writer);
    if (rc == SL_OK && listing.count == 0)
        sl_cli_print(&c->out, "%s", _("no requests\n"));
    return rc;
}
