/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes a text that is to be signed, as `requests` lists it and `approve` shows it before
 * asking. The text is shown in full, with a mark before each line, so that none of its lines can be
 * mistaken for the program's own output.
 */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

#define HEAD_ROOM 4096u

static sl_rc put(struct sl_buf *out, const char *text, size_t len, struct sl_err *err)
{
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, len }, err);
}

/* What does not fit is cut. */
SL_PRINTF(2, 3)
static void add(char head[HEAD_ROOM], const char *fmt, ...)
{
    size_t used = strlen(head);
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(head + used, HEAD_ROOM - used, fmt, ap);
    va_end(ap);
}

/* VIGIL-4: a text that came just before the silence may be of whoever has that home now. */
static void write_vigil(const struct sl_text_line *l, char head[HEAD_ROOM])
{
    if (l->wait_days == 0)
        return;
    if (l->early)
        add(head,
            _("  this text may be signed after %u days without a check-in from its requester; this "
              "key folder has counted %u such days so far\n"),
            l->wait_days, l->silent_days);
    else
        add(head,
            _("  NO CHECK-IN FOR %u DAYS from the requester (you checked %u times); the text may "
              "be signed after %u days\n"
              "  is their network down? Were they arrested? Ask two people who would know\n"),
            l->silent_days, l->looks, l->wait_days);
    add(head,
        _("  this key folder first saw the request to sign on %s; the requester has checked in %u "
          "times since\n"),
        sl_cli_date(l->first_seen).text, l->heard);
    if (l->heard == 0)
        add(head, "%s",
            _("  someone who seized the requester's key folder could have written this text: "
              "somebody must watch the film before you sign\n"));
}

/* Who wants it signed, and what that would make of it. */
static void write_head(const struct sl_text_line *l, char ret[HEAD_ROOM])
{
    const char *said = l->said_yes   ? _("  you have signed this text\n")
                       : l->said_no  ? _("  you have refused this request\n")
                       : l->answered ? _("  you have answered this request, from another machine\n")
                                     : "";

    ret[0] = '\0';
    if (l->namesakes > 0)
        add(ret, _("ANOTHER KEY IS ALSO CALLED '%s': THIS REQUESTER WAS ADDED ON %s\n"),
            sl_cli_show(l->who).text, sl_cli_date(l->named).text);
    add(ret, _("text %s\n"), l->id);
    if (l->who[0] == '\0')
        add(ret, "%s", _("  this request to sign came as a file\n"));
    else
        add(ret,
            _("  '%s' wants this text signed in the film-makers' name; requested on %s (their "
              "claim)\n"),
            sl_cli_show(l->who).text, sl_cli_date(l->claimed).text);
    if (l->revoked)
        add(ret, "%s",
            _("  THE ADMINISTRATOR HAS SINCE REVOKED THEIR KEY: SOMEONE ELSE MAY HAVE IT\n"
              "  or the requester was arrested, and this text was prepared in case of arrest: sign "
              "only if you know that it is theirs\n"));
    if (l->sent > SL_ASKED_NEWEST)
        add(ret,
            _("  they have asked you to sign %u texts; to see all: safelight requests --all\n"),
            l->sent);
    if (l->hands_on)
        add(ret, "%s",
            _("  THIS TEXT TRANSFERS YOUR SIGNING AUTHORITY: everyone who trusted the current "
              "trustees' signatures will trust the keys listed in this text instead\n"));
    else if (strcmp(l->purpose, "voice") == 0)
        add(ret, "%s",
            _("  this text will become the film-makers' signers file: the current trustees have no "
              "signers file yet\n"));
    if (strcmp(l->purpose, "release") == 0)
        add(ret, "%s",
            _("  this text releases a film with exactly these files: sign only if you, or someone\n"
              "  you trust, have watched it. To compare the list with the copy that was watched:\n"
              "  safelight approve ID --watched FOLDER\n"
              "  Or, in that folder, check that `sha256sum -c RELEASE.txt` finds every file\n"
              "  intact, and that `sha256sum RELEASE.txt` prints all 64 characters above\n"));
    write_vigil(l, ret);
    if (l->why_not[0] != '\0')
        add(ret, _("  THIS KEY FOLDER WILL NOT SIGN THIS TEXT: %s\n"), l->why_not);
    else
        add(ret,
            _("  once %u of the %u trustees sign this text, it is a permanent statement by the "
              "film-makers\n"
              "%s"),
            l->need, l->trustees, said);
}

sl_rc sl_cli_text_line(const struct sl_text_line *line, struct sl_buf *out, struct sl_err *err)
{
    char head[HEAD_ROOM];

    write_head(line, head);
    SL_TRY(put(out, head, strlen(head), err));
    for (const char *at = line->text; at != NULL && *at != '\0';) {
        const char *end = strchr(at, '\n');
        size_t len = end != NULL ? (size_t)(end - at) + 1 : strlen(at);
        SL_TRY(put(out, "  | ", 4, err));
        SL_TRY(put(out, at, len, err));
        at += len;
    }
    return put(out, "", 1, err);
}

void sl_cli_text_json(struct sl_json_pen *p, const struct sl_text_line *l)
{
    sl_json_word(p, "text", l->id);
    sl_cli_pen_name(p, "who", "who64", l->who);
    sl_json_word(p, "purpose", l->purpose);
    if (l->text != NULL)
        sl_json_word(p, "content", l->text);
    sl_cli_pen_say(p, "why_not", l->why_not);
    sl_json_i64(p, "claimed", l->claimed);
    sl_json_bool(p, "answered", l->answered);
    sl_json_bool(p, "said_yes", l->said_yes);
    sl_json_bool(p, "said_no", l->said_no);
    sl_json_u64(p, "need", l->need);
    sl_json_u64(p, "trustees", l->trustees);
    sl_json_bool(p, "hands_on", l->hands_on);
    sl_json_bool(p, "revoked", l->revoked);
    sl_json_i64(p, "named", l->named);
    sl_json_u64(p, "namesakes", l->namesakes);
    sl_json_u64(p, "sent", l->sent);
    sl_json_u64(p, "wait_days", l->wait_days);
    if (l->wait_days == 0)
        return;
    sl_json_bool(p, "early", l->early);
    sl_json_u64(p, "silent_days", l->silent_days);
    sl_json_u64(p, "looks", l->looks);
    sl_json_u64(p, "heard", l->heard);
    sl_json_i64(p, "first_seen", l->first_seen);
}
