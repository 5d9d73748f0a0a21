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

#define REASON_ROOM 2416u /* SL_PLAIN_BYTES(600), and a little */

/* Append to a text of fixed room; what does not fit is cut. */
SL_PRINTF(2, 3)
static void add(struct sl_cli_request_text *t, const char *fmt, ...)
{
    size_t used = strlen(t->text);
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(t->text + used, sizeof t->text - used, fmt, ap);
    va_end(ap);
}

static void add_reason(struct sl_cli_request_text *t, const char *reason, bool statement)
{
    char plain[REASON_ROOM];

    (void)sl_plain(sl_view_of(reason), plain, sizeof plain);
    add(t,
        statement ? _("  reason (the requester's claim; nobody has checked it): %s\n")
                  : _("  reason: %s\n"),
        plain);
}

/* A statement is dated by whole days in UTC, which local time would shift. */
static void add_day(struct sl_cli_request_text *t, int64_t written)
{
    const time_t seconds = (time_t)written;
    char day[32];
    struct tm tm;

    if (written != 0 && gmtime_r(&seconds, &tm) != NULL &&
        strftime(day, sizeof day, "%Y-%m-%d", &tm) > 0)
        add(t, _("    statement written on %s, as its author claims\n"), day);
}

static void add_author(struct sl_cli_request_text *t, const struct sl_request_subject *s)
{
    const struct sl_cli_shown author = sl_cli_show(s->author);
    char numbers[SL_WORDS_TEXT];

    if (s->author[0] == '\0')
        add(t, "%s",
            _("  this is a statement, and THIS KEY FOLDER CANNOT VERIFY ITS AUTHOR'S NAME\n"));
    else if (s->name_signed)
        add(t, _("  this is a statement by '%s', who signed it with that name\n"), author.text);
    else
        add(t,
            _("  this is a statement by '%s', according to the journal; it is not signed with a "
              "name\n"),
            author.text);
    add_day(t, s->written);
    if (s->author_words[0] != '\0') {
        sl_words_numbers(s->author_words, numbers);
        add(t,
            _("    verification code (author's key): %s\n"
              "      in numbers: %s\n"),
            s->author_words, numbers);
    }
    if (s->disputed)
        add(t, "%s",
            _("    SEVERAL KEYS CLAIM THIS STATEMENT, OR ITS AUTHOR WAS RENAMED:\n"
              "    THE AUTHOR'S NAME MAY BE FALSE\n"));
    if (s->namesakes > 0)
        add(t, _("    ANOTHER KEY HAS THE SAME NAME AS THE AUTHOR: THE AUTHOR WAS ADDED ON %s\n"),
            sl_cli_date(s->named).text);
    if (s->revoked)
        add(t, "%s", _("    THE AUTHOR'S KEY IS REVOKED: SOMEBODY ELSE MAY HAVE USED IT\n"));
    if (s->from_request)
        add(t, "%s",
            _("    without the statement's journal entry, this key folder\n"
              "    cannot check whether the author is a member, has the same name as someone\n"
              "    else, or was revoked\n"));
}

static void add_times(struct sl_cli_request_text *t, const struct sl_request_line *line)
{
    if (line->claimed == 0) /* it came by hand: when it was made stands in no entry */
        add(t, "%s", _("  the request has no date"));
    else
        add(t, _("  requested on %s (their claim)"), sl_cli_date(line->claimed).text);
    if (line->expires == 0)
        add(t, "%s", _("; it does not expire\n"));
    else
        add(t, _("; expires %s\n"), sl_cli_date(line->expires).text);
    if (line->expired)
        add(t, "%s", _("  this request has expired, by this machine's clock\n"));
}

void sl_cli_request_text(const struct sl_request_line *line,
                         const struct sl_request_subject *subject, struct sl_cli_request_text *ret)
{
    struct sl_cli_shown who = sl_cli_show(line->who), locker = sl_cli_show(line->locker);
    char numbers[SL_WORDS_TEXT];

    ret->text[0] = '\0';
    if (line->namesakes > 0)
        add(ret, _("ANOTHER KEY IS ALSO CALLED '%s': THIS REQUESTER WAS ADDED ON %s\n"), who.text,
            sl_cli_date(line->named).text);
    add(ret, _("request %.*s\n"), SL_REQUEST_ID_SHOW, line->id);
    if (who.text[0] == '\0')
        add(ret, _("  someone whose key is unknown here asks to unlock locker '%s'\n"),
            locker.text);
    else if (line->revoked)
        add(ret,
            _("  '%s' asked to unlock locker '%s'\n"
              "  THE ADMINISTRATOR HAS SINCE REVOKED THEIR KEY: SOMEONE ELSE MAY HAVE IT\n"),
            who.text, locker.text);
    else
        add(ret, _("  '%s' asks to unlock locker '%s'\n"), who.text, locker.text);
    if (subject->statement)
        add_author(ret, subject);
    if (subject->later)
        add(ret, "%s", _("  this locker was added after the production was set up\n"));
    if (subject->later && subject->revoked)
        add(ret, "%s",
            _("  this locker is untrusted: its creator was replaced as administrator, and the new "
              "administrator cancelled it\n"));
    if (line->sent > SL_ASKED_NEWEST)
        add(ret, _("  this requester has made %u requests; to see all: safelight requests --all\n"),
            line->sent);
    add_reason(ret, line->reason, subject->statement);
    add_times(ret, line);
    sl_words_numbers(line->words, numbers);
    if (who.text[0] != '\0')
        add(ret, _("  call '%s', and compare this code aloud:\n"), who.text);
    add(ret,
        _("  verification code (request): %s\n"
          "    in numbers: %s\n"),
        line->words, numbers);
    add(ret,
        _("  all approvals for the same version of a locker's key add up, no matter who\n"
          "  asked or when: once %u of %u trustees have approved any such request,\n"
          "  version %u of this locker's key is unlocked\n"),
        line->need, line->trustees, (unsigned)line->epoch);
    if (line->others > 0)
        add(ret,
            N_("  there is %u other request for this locker\n",
               "  there are %u other requests for this locker\n", line->others),
            line->others);
    if (line->said_yes)
        add(ret, "%s", _("  you have approved this request\n"));
    if (line->said_no)
        add(ret, "%s", _("  you have refused this request\n"));
    if (line->answered && !line->said_yes && !line->said_no)
        add(ret, "%s", _("  you have answered this request, from another machine\n"));
}

static void statement_json(struct sl_json_pen *p, const struct sl_request_subject *s)
{
    sl_json_object(p, "statement");
    sl_cli_pen_name(p, "author", "author64", s->author);
    sl_cli_pen_words(p, "words", s->author_words);
    sl_json_bool(p, "name_signed", s->name_signed);
    sl_json_i64(p, "written", s->written);
    sl_json_bool(p, "disputed", s->disputed);
    sl_json_u64(p, "namesakes", s->namesakes);
    sl_json_i64(p, "named", s->named);
    sl_json_bool(p, "revoked", s->revoked);
    sl_json_end(p);
}

void sl_cli_request_json(struct sl_json_pen *p, const struct sl_request_line *line,
                         const struct sl_request_subject *subject)
{
    sl_json_word(p, "request", line->id);
    sl_cli_pen_name(p, "who", "who64", line->who);
    sl_json_i64(p, "named", line->named);
    sl_json_u64(p, "namesakes", line->namesakes);
    sl_json_bool(p, "revoked", line->revoked);
    sl_cli_pen_name(p, "locker", "locker64", line->locker);
    if (subject->statement)
        statement_json(p, subject);
    sl_json_bool(p, "later", subject->later);
    if (subject->later)
        sl_json_bool(p, "locker_trusted", !subject->revoked);
    sl_json_bool(p, "from_request", subject->from_request);
    sl_json_u64(p, "epoch", line->epoch);
    sl_cli_pen_name(p, "reason", "reason64", line->reason);
    sl_cli_pen_words(p, "words", line->words);
    sl_json_i64(p, "claimed", line->claimed);
    sl_json_i64(p, "expires", line->expires);
    sl_json_bool(p, "expired", line->expired);
    sl_json_bool(p, "answered", line->answered);
    sl_json_bool(p, "said_yes", line->said_yes);
    sl_json_bool(p, "said_no", line->said_no);
    sl_json_u64(p, "others", line->others);
    sl_json_u64(p, "sent", line->sent);
    sl_json_u64(p, "quorum", line->need);
    sl_json_u64(p, "trustees", line->trustees);
}
