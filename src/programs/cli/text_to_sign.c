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
#include "cli/message_json.h"

#define HEADER_BYTES 4096u

static sl_rc append_bytes(struct sl_buf *out, const char *text, size_t len, struct sl_err *err)
{
    return sl_buf_put(out, (struct sl_view){ (const uint8_t *)text, len }, err);
}

/* Appends formatted text, and truncates it if the buffer is full. */
SL_PRINTF(2, 3)
static void append_text(char header[HEADER_BYTES], const char *fmt, ...)
{
    size_t used = strlen(header);
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(header + used, HEADER_BYTES - used, fmt, ap);
    va_end(ap);
}

/* Shows how often the requester has checked in since the request. A text that arrived just before
 * the check-ins stopped may come from someone who seized that home (VIGIL-4). */
static void append_check_in_status(const struct sl_text_line *request, char header[HEADER_BYTES])
{
    if (request->wait_days == 0)
        return;
    if (request->early)
        append_text(
            header,
            _("  this text may be signed after %u days without a check-in from its requester; this "
              "key folder has counted %u such days so far\n"),
            request->wait_days, request->silent_days);
    else
        append_text(
            header,
            _("  NO CHECK-IN FOR %u DAYS from the requester (you checked %u times); the text may "
              "be signed after %u days\n"
              "  is their network down? Were they arrested? Ask two people who would know\n"),
            request->silent_days, request->observations, request->wait_days);
    append_text(
        header,
        _("  this key folder first saw the request to sign on %s; the requester has checked in %u "
          "times since\n"),
        sl_cli_format_local_time(request->first_seen).text, request->heard);
    if (request->heard == 0)
        append_text(
            header, "%s",
            _("  someone who seized the requester's key folder could have written this text: "
              "somebody must watch the film before you sign\n"));
}

/* Describes who requests the signature, and what effect signing would have. */
static void describe_signing_request(const struct sl_text_line *request, char ret[HEADER_BYTES])
{
    const char *own_answer = request->approved  ? _("  you have signed this text\n")
                             : request->refused ? _("  you have refused this request\n")
                             : request->answered
                                 ? _("  you have answered this request, from another machine\n")
                                 : "";

    ret[0] = '\0';
    if (request->same_name_keys > 0)
        append_text(ret, _("ANOTHER KEY IS ALSO CALLED '%s': THIS REQUESTER WAS ADDED ON %s\n"),
                    sl_cli_escape(sl_message_key_owner(request->requester, request->revoked)).text,
                    sl_cli_format_local_time(request->named).text);
    append_text(ret, _("text %s\n"), request->id);
    if (request->requester[0] == '\0')
        append_text(ret, "%s", _("  this request to sign came as a file\n"));
    else
        append_text(
            ret,
            _("  '%s' wants this text signed in the film-makers' name; requested on %s (their "
              "claim)\n"),
            sl_cli_escape(sl_message_key_owner(request->requester, request->revoked)).text,
            sl_cli_format_local_time(request->claimed).text);
    if (request->revoked)
        append_text(
            ret, "%s",
            _("  THE ADMINISTRATOR HAS SINCE REVOKED THEIR KEY: SOMEONE ELSE MAY HAVE IT\n"
              "  or the requester was arrested, and this text was prepared in case of arrest: sign "
              "only if you know that it is theirs\n"));
    if (request->sent > SL_REQUESTS_NEWEST)
        append_text(
            ret,
            _("  they have asked you to sign %u texts; to see all: safelight requests --all\n"),
            request->sent);
    if (request->hands_on)
        append_text(
            ret, "%s",
            _("  THIS TEXT TRANSFERS YOUR SIGNING AUTHORITY: everyone who trusted the current "
              "trustees' signatures will trust the keys listed in this text instead\n"));
    else if (strcmp(request->purpose, "voice") == 0)
        append_text(
            ret, "%s",
            _("  this text will become the film-makers' signers file: the current trustees have no "
              "signers file yet\n"));
    if (strcmp(request->purpose, "release") == 0)
        append_text(
            ret, "%s",
            _("  this text releases a film with exactly these files: sign only if you, or someone\n"
              "  you trust, have watched it. To compare the list with the copy that was watched:\n"
              "  safelight approve ID --watched FOLDER\n"
              "  Or, in that folder, check that `sha256sum -c RELEASE.txt` finds every file\n"
              "  intact, and that `sha256sum RELEASE.txt` prints all 64 characters above\n"));
    append_check_in_status(request, ret);
    if (request->why_not[0] != '\0')
        append_text(ret, _("  THIS KEY FOLDER WILL NOT SIGN THIS TEXT: %s\n"), request->why_not);
    else
        append_text(
            ret,
            _("  once %u of the %u trustees sign this text, it is a permanent statement by the "
              "film-makers\n"
              "%s"),
            request->need, request->trustees, own_answer);
}

sl_rc sl_cli_describe_text_to_sign(const struct sl_text_line *request, struct sl_buf *out,
                                   struct sl_err *err)
{
    char header[HEADER_BYTES];

    describe_signing_request(request, header);
    SL_TRY(append_bytes(out, header, strlen(header), err));
    for (const char *at = request->text; at != NULL && *at != '\0';) {
        const char *end = strchr(at, '\n');
        size_t len = end != NULL ? (size_t)(end - at) + 1 : strlen(at);
        SL_TRY(append_bytes(out, "  | ", 4, err));
        SL_TRY(append_bytes(out, at, len, err));
        at += len;
    }
    return append_bytes(out, "", 1, err);
}

void sl_cli_text_to_sign_json(struct sl_json_writer *writer, const struct sl_text_line *request)
{
    sl_json_put_string(writer, "text", request->id);
    sl_cli_json_name(writer, "who", "who64", request->requester);
    sl_json_put_string(writer, "purpose", request->purpose);
    if (request->text != NULL)
        sl_json_put_string(writer, "content", request->text);
    sl_cli_json_message(writer, "why_not", request->why_not);
    sl_cli_message_put(writer, "why_not_message", request->why_not, &request->why_not_meaning);
    sl_json_put_i64(writer, "claimed", request->claimed);
    sl_json_put_bool(writer, "answered", request->answered);
    sl_json_put_bool(writer, "said_yes", request->approved);
    sl_json_put_bool(writer, "said_no", request->refused);
    sl_json_put_u64(writer, "need", request->need);
    sl_json_put_u64(writer, "trustees", request->trustees);
    sl_json_put_bool(writer, "hands_on", request->hands_on);
    sl_json_put_bool(writer, "revoked", request->revoked);
    sl_json_put_i64(writer, "named", request->named);
    sl_json_put_u64(writer, "namesakes", request->same_name_keys);
    sl_json_put_u64(writer, "sent", request->sent);
    sl_json_put_u64(writer, "wait_days", request->wait_days);
    if (request->wait_days == 0)
        return;
    sl_json_put_bool(writer, "early", request->early);
    sl_json_put_u64(writer, "silent_days", request->silent_days);
    sl_json_put_u64(writer, "looks", request->observations);
    sl_json_put_u64(writer, "heard", request->heard);
    sl_json_put_i64(writer, "first_seen", request->first_seen);
}
