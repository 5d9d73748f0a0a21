/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes an unlock request, as `requests` lists it and `approve` shows it before asking. The
 * requester wrote the reason, so all control characters in it are escaped.
 */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/message.h"
#include "cli/cmd.h"

/* The escaped form of a 600-byte reason needs SL_ESCAPED_BYTES(600); this is slightly more. */
#define ESCAPED_REASON_BYTES 2416u

/* Appends formatted text, and truncates it if the buffer is full. */
SL_PRINTF(2, 3)
static void append_text(struct sl_cli_request_text *out, const char *fmt, ...)
{
    size_t used = strlen(out->text);
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(out->text + used, sizeof out->text - used, fmt, ap);
    va_end(ap);
}

static void append_escaped_request_reason(struct sl_cli_request_text *out, const char *reason,
                                          bool is_statement)
{
    char escaped[ESCAPED_REASON_BYTES];

    (void)sl_message_escape(sl_view_of(reason), escaped, sizeof escaped);
    append_text(out,
                is_statement ? _("  reason (the requester's claim; nobody has checked it): %s\n")
                             : _("  reason: %s\n"),
                escaped);
}

/* A statement is dated by whole days in UTC, which local time would shift. */
static void append_statement_date(struct sl_cli_request_text *out, int64_t written)
{
    const time_t seconds = (time_t)written;
    char day[32];
    struct tm tm;

    if (written != 0 && gmtime_r(&seconds, &tm) != NULL &&
        strftime(day, sizeof day, "%Y-%m-%d", &tm) > 0)
        append_text(out, _("    statement written on %s, as its author claims\n"), day);
}

static void append_statement_author(struct sl_cli_request_text *out,
                                    const struct sl_request_subject *subject)
{
    const struct sl_cli_safe_text author =
        sl_cli_escape(sl_message_key_owner(subject->author, subject->revoked));
    char numbers[SL_CODE_TEXT];

    if (subject->author[0] == '\0')
        append_text(
            out, "%s",
            _("  this is a statement, and THIS KEY FOLDER CANNOT VERIFY ITS AUTHOR'S NAME\n"));
    else if (subject->name_signed)
        append_text(out, _("  this is a statement by '%s', who signed it with that name\n"),
                    author.text);
    else
        append_text(
            out,
            _("  this is a statement by '%s', according to the journal; it is not signed with a "
              "name\n"),
            author.text);
    append_statement_date(out, subject->written);
    if (subject->author_code[0] != '\0') {
        sl_code_as_numbers(subject->author_code, numbers);
        append_text(out,
                    _("    verification code (author's key): %s\n"
                      "      in numbers: %s\n"),
                    subject->author_code, numbers);
    }
    if (subject->disputed)
        append_text(out, "%s",
                    _("    SEVERAL KEYS CLAIM THIS STATEMENT, OR ITS AUTHOR WAS RENAMED:\n"
                      "    THE AUTHOR'S NAME MAY BE FALSE\n"));
    if (subject->same_name_keys > 0)
        append_text(
            out, _("    ANOTHER KEY HAS THE SAME NAME AS THE AUTHOR: THE AUTHOR WAS ADDED ON %s\n"),
            sl_cli_format_local_time(subject->named).text);
    if (subject->revoked)
        append_text(out, "%s",
                    _("    THE AUTHOR'S KEY IS REVOKED: SOMEBODY ELSE MAY HAVE USED IT\n"));
    if (subject->from_request)
        append_text(
            out, "%s",
            _("    without the statement's journal entry, this key folder\n"
              "    cannot check whether the author is a member, has the same name as someone\n"
              "    else, or was revoked\n"));
}

static void append_request_dates(struct sl_cli_request_text *out,
                                 const struct sl_request_line *request)
{
    /* A request that came as a file has no journal entry to give its date. */
    if (request->claimed == 0)
        append_text(out, "%s", _("  the request has no date"));
    else
        append_text(out, _("  requested on %s (their claim)"),
                    sl_cli_format_local_time(request->claimed).text);
    if (request->expires == 0)
        append_text(out, "%s", _("; it does not expire\n"));
    else
        append_text(out, _("; expires %s\n"), sl_cli_format_local_time(request->expires).text);
    if (request->expired)
        append_text(out, "%s", _("  this request has expired, by this machine's clock\n"));
}

void sl_cli_describe_unlock_request(const struct sl_request_line *request,
                                    const struct sl_request_subject *subject,
                                    struct sl_cli_request_text *ret)
{
    struct sl_cli_safe_text requester = sl_cli_escape(
                                sl_message_key_owner(request->requester, request->revoked)),
                            locker = sl_cli_escape(request->locker);
    char numbers[SL_CODE_TEXT];

    ret->text[0] = '\0';
    if (request->same_name_keys > 0)
        append_text(ret, _("ANOTHER KEY IS ALSO CALLED '%s': THIS REQUESTER WAS ADDED ON %s\n"),
                    requester.text, sl_cli_format_local_time(request->named).text);
    append_text(ret, _("request %.*s\n"), SL_REQUEST_ID_SHOW, request->id);
    if (requester.text[0] == '\0')
        append_text(ret, _("  someone whose key is unknown here asks to unlock locker '%s'\n"),
                    locker.text);
    else if (request->revoked)
        append_text(
            ret,
            _("  '%s' asked to unlock locker '%s'\n"
              "  THE ADMINISTRATOR HAS SINCE REVOKED THEIR KEY: SOMEONE ELSE MAY HAVE IT\n"),
            requester.text, locker.text);
    else
        append_text(ret, _("  '%s' asks to unlock locker '%s'\n"), requester.text, locker.text);
    if (subject->statement)
        append_statement_author(ret, subject);
    if (subject->later)
        append_text(ret, "%s", _("  this locker was added after the production was set up\n"));
    if (subject->later && subject->revoked)
        append_text(
            ret, "%s",
            _("  this locker is untrusted: its creator was replaced as administrator, and the new "
              "administrator cancelled it\n"));
    if (request->sent > SL_REQUESTS_NEWEST)
        append_text(
            ret, _("  this requester has made %u requests; to see all: safelight requests --all\n"),
            request->sent);
    append_escaped_request_reason(ret, request->reason, subject->statement);
    append_request_dates(ret, request);
    sl_code_as_numbers(request->code, numbers);
    if (requester.text[0] != '\0')
        append_text(ret,
                    _("  call '%s', unless they may be arrested, and compare this code aloud:\n"),
                    requester.text);
    append_text(ret,
                _("  verification code (request): %s\n"
                  "    in numbers: %s\n"),
                request->code, numbers);
    append_text(ret,
                _("  all approvals for the same version of a locker's key add up, no matter who\n"
                  "  asked or when: once %u of %u trustees have approved any such request,\n"
                  "  version %u of this locker's key is unlocked\n"),
                request->need, request->trustees, (unsigned)request->epoch);
    if (request->others > 0)
        append_text(ret,
                    N_("  there is %u other request for this locker\n",
                       "  there are %u other requests for this locker\n", request->others),
                    request->others);
    if (request->approved)
        append_text(ret, "%s", _("  you have approved this request\n"));
    if (request->refused)
        append_text(ret, "%s", _("  you have refused this request\n"));
    if (request->answered && !request->approved && !request->refused)
        append_text(ret, "%s", _("  you have answered this request, from another machine\n"));
}

static void write_statement_json(struct sl_json_writer *writer,
                                 const struct sl_request_subject *subject)
{
    sl_json_begin_object(writer, "statement");
    sl_cli_json_name(writer, "author", "author64", subject->author);
    sl_cli_json_verification_code(writer, "words", subject->author_code);
    sl_json_put_bool(writer, "name_signed", subject->name_signed);
    sl_json_put_i64(writer, "written", subject->written);
    sl_json_put_bool(writer, "disputed", subject->disputed);
    sl_json_put_u64(writer, "namesakes", subject->same_name_keys);
    sl_json_put_i64(writer, "named", subject->named);
    sl_json_put_bool(writer, "revoked", subject->revoked);
    sl_json_end(writer);
}

void sl_cli_unlock_request_json(struct sl_json_writer *writer,
                                const struct sl_request_line *request,
                                const struct sl_request_subject *subject)
{
    sl_json_put_string(writer, "request", request->id);
    sl_cli_json_name(writer, "who", "who64", request->requester);
    sl_json_put_i64(writer, "named", request->named);
    sl_json_put_u64(writer, "namesakes", request->same_name_keys);
    sl_json_put_bool(writer, "revoked", request->revoked);
    sl_cli_json_name(writer, "locker", "locker64", request->locker);
    if (subject->statement)
        write_statement_json(writer, subject);
    sl_json_put_bool(writer, "later", subject->later);
    if (subject->later)
        sl_json_put_bool(writer, "locker_trusted", !subject->revoked);
    sl_json_put_bool(writer, "from_request", subject->from_request);
    sl_json_put_u64(writer, "epoch", request->epoch);
    sl_cli_json_name(writer, "reason", "reason64", request->reason);
    sl_cli_json_verification_code(writer, "words", request->code);
    sl_json_put_i64(writer, "claimed", request->claimed);
    sl_json_put_i64(writer, "expires", request->expires);
    sl_json_put_bool(writer, "expired", request->expired);
    sl_json_put_bool(writer, "answered", request->answered);
    sl_json_put_bool(writer, "said_yes", request->approved);
    sl_json_put_bool(writer, "said_no", request->refused);
    sl_json_put_u64(writer, "others", request->others);
    sl_json_put_u64(writer, "sent", request->sent);
    sl_json_put_u64(writer, "quorum", request->need);
    sl_json_put_u64(writer, "trustees", request->trustees);
}
