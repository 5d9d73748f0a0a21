/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the last line of an offload: "safe to format", "do not format" or "kept", followed by the
 * names of the cards and any conditions.
 */
#include "base/verdict_line.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/message.h"

#define NAME_BYTES 160u

static void append_escaped_name_if_fits(struct sl_verdict_line_names *to, const char *name)
{
    size_t used = strlen(to->text), available = sizeof to->text - used;
    char escaped[NAME_BYTES];

    (void)sl_message_escape(sl_view_of(name), escaped, sizeof escaped);
    to->count++;
    /* A name is never truncated, because it could then be mistaken for another card's name. */
    if (to->omitted > 0 || strlen(escaped) + sizeof ", " > available)
        to->omitted++;
    else
        (void)snprintf(to->text + used, available, "%s%s", used > 0 ? ", " : "", escaped);
}

void sl_verdict_line_add_card(struct sl_verdict_line *line, const char *name, bool safe)
{
    append_escaped_name_if_fits(&line->all, name);
    append_escaped_name_if_fits(&line->cards, name);
    if (!safe)
        append_escaped_name_if_fits(&line->unsafe, name);
}

void sl_verdict_line_add_folder(struct sl_verdict_line *line, const char *name, bool safe)
{
    append_escaped_name_if_fits(&line->all, name);
    append_escaped_name_if_fits(&line->kept, name);
    if (!safe)
        append_escaped_name_if_fits(&line->unsafe, name);
}

void sl_verdict_line_record_declared_disks(struct sl_verdict_line *line, unsigned declared_disks)
{
    line->declared_disks =
        declared_disks > line->declared_disks ? declared_disks : line->declared_disks;
}

void sl_verdict_line_add_conditions(struct sl_verdict_line *line, unsigned declared_disks,
                                    const struct sl_unplugged *unplugged)
{
    sl_verdict_line_record_declared_disks(line, unplugged->card ? unplugged->labelled_disks
                                                                : declared_disks);
    line->unplugged.card |= unplugged->card;
    line->unplugged.copied |= unplugged->copied;
    line->unplugged.clips_not_needed |= unplugged->clips_not_needed;
    if (unplugged->disks > line->unplugged.disks)
        line->unplugged.disks = unplugged->disks;
}

void sl_verdict_line_add_uncleared_card(struct sl_verdict_line *line, const char *name)
{
    append_escaped_name_if_fits(&line->uncleared, name);
}

struct name_list {
    char text[SL_VERDICT_LINE_NAMES + 40];
};

static struct name_list format_name_list(const struct sl_verdict_line_names *names)
{
    struct name_list list;

    if (names->omitted == 0)
        (void)snprintf(list.text, sizeof list.text, "%s", names->text);
    else
        (void)snprintf(list.text, sizeof list.text, _("%s and %u more"), names->text,
                       names->omitted);
    return list;
}

/* The verdict of a guided offload states its conditions: the user really unplugged the card and the
 * disks, and the card is a single drive (PAGE-9). */
static void append_unplug_condition(const struct sl_verdict_line *line,
                                    struct sl_verdict_line_text *ret)
{
    const size_t used = strlen(ret->text), available = sizeof ret->text - used;
    const unsigned disks = line->unplugged.disks;

    if (line->cards.count == 0)
        (void)snprintf(ret->text + used, available, "%s",
                       _(", if everything was really unplugged"));
    else if (disks == 0)
        (void)snprintf(ret->text + used, available, "%s",
                       _(", if you pulled the card, and the card is one drive"));
    else
        (void)snprintf(ret->text + used, available,
                       N_(", if you pulled %u disk and the card, and the card is one drive",
                          ", if you pulled %u disks and the card, and the card is one drive",
                          disks),
                       disks);
}

/* Any conditions follow on the same line, because a person who reads only this line may not know
 * what the user declared. */
static void write_safe_verdict(const struct sl_verdict_line *line, struct sl_verdict_line_text *ret)
{
    struct name_list cards = format_name_list(&line->cards), kept = format_name_list(&line->kept);

    if (line->kept.count == 0)
        (void)snprintf(ret->text, sizeof ret->text, _("safe to format: %s"), cards.text);
    else if (line->cards.count == 0)
        (void)snprintf(ret->text, sizeof ret->text, _("kept: %s"), kept.text);
    else
        (void)snprintf(ret->text, sizeof ret->text, _("safe to format: %s; kept: %s"), cards.text,
                       kept.text);
    if (line->unplugged.card)
        append_unplug_condition(line, ret);
    size_t used = strlen(ret->text);

    ret->result = line->declared_disks == 0 && !line->unplugged.card ? SL_VERDICT_LINE_SAFE
                                                                     : SL_VERDICT_LINE_SAFE_IF;
    if (line->declared_disks > 0)
        (void)snprintf(ret->text + used, sizeof ret->text - used,
                       N_(", if %u disk is what you said", ", if %u disks are what you said",
                          line->declared_disks),
                       line->declared_disks);
    if (line->unplugged.clips_not_needed) {
        used = strlen(ret->text);
        ret->result = SL_VERDICT_LINE_SAFE_IF;
        (void)snprintf(ret->text + used, sizeof ret->text - used, "%s",
                       _(", if the empty or missing clips are not needed"));
    }
    if (line->uncleared.count == 0)
        return;
    used = strlen(ret->text);
    ret->result = SL_VERDICT_LINE_SAFE_IF;
    (void)snprintf(ret->text + used, sizeof ret->text - used, _("; not overwritten: %s"),
                   format_name_list(&line->uncleared).text);
}

struct sl_verdict_line_text sl_verdict_line_build_text(const struct sl_verdict_line *line,
                                                       bool succeeded)
{
    struct name_list all = format_name_list(&line->all), unsafe = format_name_list(&line->unsafe);
    struct sl_verdict_line_text verdict = { .result = SL_VERDICT_LINE_UNSAFE };

    if (line->all.count == 0)
        (void)snprintf(verdict.text, sizeof verdict.text, "%s",
                       _("do not format: no card was checked"));
    else if (succeeded && line->unsafe.count == 0)
        write_safe_verdict(line, &verdict);
    else if (line->unplugged.copied && line->all.count == 1)
        (void)snprintf(verdict.text, sizeof verdict.text,
                       _("copied, not proved: do not format: %s"), all.text);
    else if (line->unsafe.count == 0 || line->unsafe.count == line->all.count)
        (void)snprintf(verdict.text, sizeof verdict.text, _("do not format: %s"), all.text);
    else
        (void)snprintf(verdict.text, sizeof verdict.text,
                       N_("do not format: %s is not safe (cards: %s)",
                          "do not format: %s are not safe (cards: %s)", line->unsafe.count),
                       unsafe.text, all.text);
    return verdict;
}

bool sl_verdict_line_has_safe_to_format(const char *text)
{
    static const char english[] = "safe to format";
    const char *translated = _("safe to format: %s");
    size_t len = strcspn(translated, ":");

    while (len > 1 && translated[len - 1] == ' ')
        len--;
    for (; *text != '\0'; text++)
        if (strncasecmp(text, english, strlen(english)) == 0 ||
            strncasecmp(text, translated, len) == 0)
            return true;
    return false;
}
