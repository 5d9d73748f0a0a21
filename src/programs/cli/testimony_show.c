/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints one testimony, as text for people or as JSON.
 */
#include <string.h>
#include <time.h>

#include "base/amount.h"
#include "base/message.h"
#include "cli/testimony.h"

#define SHOWN_ID      12
#define SHOWN_LETTERS 60u /* of a text, in a list */

struct day {
    char text[16];
};

static struct day day_of(int64_t seconds)
{
    struct day d = { "-" };
    time_t t = (time_t)seconds;
    struct tm tm;

    if (gmtime_r(&t, &tm) == NULL || strftime(d.text, sizeof d.text, "%Y-%m-%d", &tm) == 0)
        memcpy(d.text, "?", 2);
    return d;
}

static const char *act_says(const char *word)
{
    struct sl_record_act act;

    for (size_t i = 0; sl_record_act_at(i, &act); i++)
        if (strcmp(act.word, word) == 0)
            return act.says;
    return word;
}

/* The beginning of a text, on one line. */
static void begin_of(const char *text, char ret[4 * SHOWN_LETTERS + 4])
{
    struct sl_view rest = sl_view_of(text);
    size_t used = 0, len = 0;

    for (size_t i = 0; i < SHOWN_LETTERS && rest.len > 0; i++) {
        (void)sl_utf8_point(rest, &len);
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

static const char *may_says(const struct sl_record_line *line)
{
    const char *may = line->as.may;

    if (line->twice)
        return _("nobody may see this testimony: another testimony has the same ID");
    if (!line->believed)
        return _("nobody may see this testimony: its author's key was revoked, or is not allowed "
                 "to write");
    if (strcmp(may, "fund,files") == 0)
        return _("a funder may see the summary, and copies of this testimony's files");
    if (strcmp(may, "court,fund,files") == 0)
        return _(
            "a court may see this testimony; a funder may see the summary and copies of its files");
    return strcmp(may, "court") == 0  ? _("a court may see this testimony")
           : strcmp(may, "fund") == 0 ? _("a funder may see the summary of this testimony")
           : strcmp(may, "court,fund") == 0
               ? _("a court may see this testimony; a funder may see the summary")
               : _("nobody may see this testimony yet");
}

static void print_days(struct sl_cli_out *o, const struct sl_record_sorted *as)
{
    char solar[SL_RECORD_DAY];

    if (as->date[0] == '\0')
        return;
    sl_record_solar(as->date, solar);
    if (as->until[0] == '\0')
        sl_cli_print(o, _("  when     %s (%s)\n"), as->date, solar);
    else
        sl_cli_print(o, _("  when     %s to %s (Solar Hijri start date: %s)\n"), as->date,
                     as->until, solar);
}

static void print_sorted(struct sl_cli_out *o, const struct sl_record_line *line)
{
    const struct sl_record_sorted *as = &line->as;

    if (!line->sorted) {
        sl_cli_print(o, _("  not reviewed yet: safelight testimony sort %.*s\n"), SHOWN_ID,
                     line->id);
        return;
    }
    print_days(o, as);
    if (as->act[0] != '\0')
        sl_cli_print(o, _("  what     %s\n"), act_says(as->act));
    if (as->who[0] != '\0')
        sl_cli_print(o, _("  to whom  %s\n"), as->who);
    if (as->summary[0] != '\0')
        sl_cli_print(o, _("  summary  %s\n"), as->summary);
    sl_cli_print(o, "  %s\n", may_says(line));
}

/* In a call of its own, so that nothing in the text is taken for a path. */
static void print_testimony(struct sl_cli_out *o, const char *before, const char *text)
{
    sl_cli_print(o, "%s", before);
    sl_cli_print(o, "%s", text);
    sl_cli_print(o, "\n");
}

void sl_cli_record_line(struct sl_cli_out *o, const struct sl_record_line *line, bool whole)
{
    char begins[4 * SHOWN_LETTERS + 4];

    begin_of(line->text, begins);
    sl_cli_print(o, _("%.*s  submitted %s by %s%s%.*s\n"), SHOWN_ID, line->id,
                 day_of(line->day).text,
                 line->author[0] != '\0' ? sl_cli_show(line->author).text : "?",
                 line->about[0] != '\0' ? _(", about ") : "", SHOWN_ID, line->about);
    if (!whole && line->as.summary[0] == '\0' && begins[0] != '\0')
        print_testimony(o, "  ", begins);
    for (size_t i = 0; i < line->file_count; i++)
        sl_cli_print(o, _("  file     %s, %s%s\n"), sl_cli_show(line->files[i].name).text,
                     sl_amount_of(line->files[i].bytes).text,
                     line->files[i].there ? ""
                     : line->files[i].shut
                         ? _(": its locker is locked here, or the file did not arrive")
                         : _(": the file did not arrive"));
    if (line->dated_unchecked > 0)
        sl_cli_print(o,
                     _("  stamped  %s, timestamp not verified: this machine does not trust a "
                       "timestamp authority's root certificate\n"),
                     day_of(line->dated_unchecked).text);
    if (line->dated > 0)
        sl_cli_print(
            o,
            _("  stamped  this testimony existed by %s, according to two timestamp authorities\n"),
            day_of(line->dated).text);
    print_sorted(o, line);
    if (whole && line->text[0] != '\0')
        print_testimony(o, "\n", line->text);
}

void sl_cli_record_json(struct sl_json_pen *p, const struct sl_record_line *line)
{
    const struct sl_record_sorted *as = &line->as;

    sl_json_word(p, "id", line->id);
    sl_json_word(p, "about", line->about);
    sl_json_word(p, "text", line->text);
    sl_json_word(p, "locker", line->locker);
    sl_cli_pen_name(p, "author", "author64", line->author);
    sl_json_word(p, "day", day_of(line->day).text);
    sl_json_i64(p, "dated", line->dated);
    sl_json_i64(p, "dated_unchecked", line->dated_unchecked);
    sl_json_bool(p, "believed", line->believed);
    sl_json_bool(p, "twice", line->twice);
    sl_json_bool(p, "sorted", line->sorted);
    sl_json_word(p, "date", as->date);
    sl_json_word(p, "until", as->until);
    sl_json_word(p, "act", as->act);
    sl_json_word(p, "who", as->who);
    sl_json_word(p, "summary", as->summary);
    sl_json_word(p, "heard", as->heard);
    sl_json_word(p, "may", as->may);
    sl_json_array(p, "files");
    for (size_t i = 0; i < line->file_count; i++) {
        sl_json_object(p, NULL);
        sl_json_word(p, "name", line->files[i].name);
        sl_json_u64(p, "bytes", line->files[i].bytes);
        sl_json_word(p, "sha256", line->files[i].sha256);
        sl_json_bool(p, "there", line->files[i].there);
        sl_json_end(p);
    }
    sl_json_end(p);
}
