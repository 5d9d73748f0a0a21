/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints one testimony, as text for people or as JSON.
 */
#include <string.h>
#include <time.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/testimony.h"

#define SHORT_ID_LEN  12
#define PREVIEW_CHARS 60u /* A list shows this many characters of each testimony. */

static const char *describe_incident_type(const char *type_name)
{
    struct sl_abuse_type act;

    for (size_t i = 0; sl_abuse_type_at(i, &act); i++)
        if (strcmp(act.id, type_name) == 0)
            return act.description;
    return type_name;
}

/* Copies the beginning of a text as one line, and adds "..." if there is more. */
static void make_text_preview(const char *text, char ret[4 * PREVIEW_CHARS + 4])
{
    struct sl_view rest = sl_view_of(text);
    size_t used = 0, len = 0;

    for (size_t i = 0; i < PREVIEW_CHARS && rest.len > 0; i++) {
        (void)sl_utf8_decode_char(rest, &len);
        len = len > 0 ? len : 1;
        if (rest.at[0] == '\n')
            ret[used++] = ' ';
        else
            memcpy(ret + used, rest.at, len);
        used += rest.at[0] == '\n' ? 0 : len;
        rest = (struct sl_view){ rest.at + len, rest.len - len };
    }
    memcpy(ret + used, rest.len > 0 ? "..." : "", rest.len > 0 ? 4 : 1);
}

static const char *describe_consent(const struct sl_testimony_line *testimony)
{
    const char *audience = testimony->review.may;

    if (testimony->twice)
        return _("nobody may see this testimony: another testimony has the same ID");
    if (!testimony->trusted)
        return _("nobody may see this testimony: it came from a blocked or unconfirmed key");
    if (strcmp(audience, "fund,files") == 0)
        return _("a funder may see the summary, and copies of this testimony's files");
    if (strcmp(audience, "court,fund,files") == 0)
        return _(
            "a court may see this testimony; a funder may see the summary and copies of its files");
    return strcmp(audience, "court") == 0  ? _("a court may see this testimony")
           : strcmp(audience, "fund") == 0 ? _("a funder may see the summary of this testimony")
           : strcmp(audience, "court,fund") == 0
               ? _("a court may see this testimony; a funder may see the summary")
               : _("nobody may see this testimony yet");
}

static void print_incident_dates(struct sl_cli_out *o, const struct sl_review *review)
{
    char solar[SL_DAY_TEXT];

    if (review->date[0] == '\0')
        return;
    sl_day_to_solar_hijri(review->date, solar);
    if (review->until[0] == '\0')
        sl_cli_print(o, _("  when     %s (%s)\n"), review->date, solar);
    else
        sl_cli_print(o, _("  when     %s to %s (Solar Hijri start date: %s)\n"), review->date,
                     review->until, solar);
}

static void print_review(struct sl_cli_out *o, const struct sl_testimony_line *testimony)
{
    const struct sl_review *review = &testimony->review;

    if (!testimony->reviewed) {
        sl_cli_print(o, _("  not reviewed yet: safelight testimony sort %.*s\n"), SHORT_ID_LEN,
                     testimony->id);
        return;
    }
    print_incident_dates(o, review);
    if (review->act[0] != '\0')
        sl_cli_print(o, _("  what     %s\n"), describe_incident_type(review->act));
    if (review->people[0] != '\0')
        sl_cli_print(o, _("  to whom  %s\n"), review->people);
    if (review->summary[0] != '\0')
        sl_cli_print(o, _("  summary  %s\n"), review->summary);
    sl_cli_print(o, "  %s\n", describe_consent(testimony));
}

/* Prints the text with the format "%s" alone, so that nothing in it is mistaken for a path and
 * rewritten. */
static void print_verbatim(struct sl_cli_out *o, const char *prefix, const char *text)
{
    sl_cli_print(o, "%s", prefix);
    sl_cli_print(o, "%s", text);
    sl_cli_print(o, "\n");
}

void sl_cli_testimony_print(struct sl_cli_out *o, const struct sl_testimony_line *testimony,
                            bool full_text)
{
    char preview[4 * PREVIEW_CHARS + 4];

    make_text_preview(testimony->text, preview);
    sl_cli_print(o, _("%.*s  submitted %s by %s%s%.*s\n"), SHORT_ID_LEN, testimony->id,
                 sl_cli_format_utc_day(testimony->day).text,
                 testimony->author[0] != '\0' ? sl_cli_person(testimony->author).text : "?",
                 testimony->about[0] != '\0' ? _(", about ") : "", SHORT_ID_LEN, testimony->about);
    if (!full_text && testimony->review.summary[0] == '\0' && preview[0] != '\0')
        print_verbatim(o, "  ", preview);
    for (size_t i = 0; i < testimony->file_count; i++)
        sl_cli_print(o, _("  file     %s, %s%s\n"), sl_cli_escape(testimony->files[i].name).text,
                     sl_amount_format_bytes(testimony->files[i].bytes).text,
                     testimony->files[i].there ? ""
                     : testimony->files[i].locked
                         ? _(": its locker is locked here, or the file did not arrive")
                         : _(": the file did not arrive"));
    if (testimony->timestamp_unchecked > 0)
        sl_cli_print(o,
                     _("  stamped  %s, timestamp not verified: this machine does not trust a "
                       "timestamp authority's root certificate\n"),
                     sl_cli_format_utc_day(testimony->timestamp_unchecked).text);
    if (testimony->timestamp > 0)
        sl_cli_print(
            o,
            _("  stamped  this testimony existed by %s, according to two timestamp authorities\n"),
            sl_cli_format_utc_day(testimony->timestamp).text);
    print_review(o, testimony);
    if (full_text && testimony->text[0] != '\0')
        print_verbatim(o, "\n", testimony->text);
}

void sl_cli_testimony_json(struct sl_json_writer *writer, const struct sl_testimony_line *testimony)
{
    const struct sl_review *review = &testimony->review;

    sl_json_put_string(writer, "id", testimony->id);
    sl_json_put_string(writer, "full_id", testimony->full_id);
    sl_json_put_string(writer, "about", testimony->about);
    sl_json_put_string(writer, "text", testimony->text);
    sl_json_put_string(writer, "locker", testimony->locker);
    sl_cli_json_name(writer, "author", "author64", testimony->author);
    sl_json_put_string(writer, "day", sl_cli_format_utc_day(testimony->day).text);
    sl_json_put_i64(writer, "dated", testimony->timestamp);
    sl_json_put_i64(writer, "dated_unchecked", testimony->timestamp_unchecked);
    sl_json_put_bool(writer, "believed", testimony->trusted);
    sl_json_put_bool(writer, "twice", testimony->twice);
    sl_json_put_bool(writer, "sorted", testimony->reviewed);
    sl_json_put_string(writer, "date", review->date);
    sl_json_put_string(writer, "until", review->until);
    sl_json_put_string(writer, "act", review->act);
    sl_json_put_string(writer, "who", review->people);
    sl_json_put_string(writer, "summary", review->summary);
    sl_json_put_string(writer, "heard", review->heard);
    sl_json_put_string(writer, "may", review->may);
    sl_json_put_bool(writer, "ask_again", testimony->ask_again);
    sl_json_put_bool(writer, "withdrawal_unconfirmed", testimony->withdrawal_unconfirmed);
    sl_json_put_string(writer, "held", testimony->held);
    sl_json_begin_array(writer, "files");
    for (size_t i = 0; i < testimony->file_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "name", testimony->files[i].name);
        sl_json_put_u64(writer, "bytes", testimony->files[i].bytes);
        sl_json_put_string(writer, "sha256", testimony->files[i].sha256);
        sl_json_put_bool(writer, "there", testimony->files[i].there);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}
