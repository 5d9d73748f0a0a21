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

static void add_name(struct sl_verdict_line_names *to, const char *name)
{
    size_t used = strlen(to->text), room = sizeof to->text - used;
    char shown[NAME_BYTES];

    (void)sl_plain(sl_view_of(name), shown, sizeof shown);
    to->count++;
    if (to->more > 0 || strlen(shown) + sizeof ", " > room)
        to->more++; /* whole names only: half of one is another card's */
    else
        (void)snprintf(to->text + used, room, "%s%s", used > 0 ? ", " : "", shown);
}

void sl_verdict_line_add(struct sl_verdict_line *o, const char *name, bool safe)
{
    add_name(&o->all, name);
    add_name(&o->cards, name);
    if (!safe)
        add_name(&o->unsafe, name);
}

void sl_verdict_line_keep(struct sl_verdict_line *o, const char *name, bool safe)
{
    add_name(&o->all, name);
    add_name(&o->kept, name);
    if (!safe)
        add_name(&o->unsafe, name);
}

void sl_verdict_line_rests_on(struct sl_verdict_line *o, unsigned said_disks)
{
    o->said_disks = said_disks > o->said_disks ? said_disks : o->said_disks;
}

void sl_verdict_line_conditions(struct sl_verdict_line *o, unsigned said_disks,
                                const struct sl_unplugged *unplugged)
{
    sl_verdict_line_rests_on(o, unplugged->card ? unplugged->labelled_disks : said_disks);
    o->unplugged.card |= unplugged->card;
    o->unplugged.copied |= unplugged->copied;
    if (unplugged->disks > o->unplugged.disks)
        o->unplugged.disks = unplugged->disks;
}

void sl_verdict_line_not_cleared(struct sl_verdict_line *o, const char *name)
{
    add_name(&o->uncleared, name);
}

struct list {
    char text[SL_VERDICT_LINE_NAMES + 40];
};

static struct list list_of(const struct sl_verdict_line_names *names)
{
    struct list l;

    if (names->more == 0)
        (void)snprintf(l.text, sizeof l.text, "%s", names->text);
    else
        (void)snprintf(l.text, sizeof l.text, _("%s and %u more"), names->text, names->more);
    return l;
}

/* PAGE-9 */
static void add_unplugged(const struct sl_verdict_line *o, struct sl_verdict_line_text *ret)
{
    const size_t used = strlen(ret->text), room = sizeof ret->text - used;
    const unsigned disks = o->unplugged.disks;

    if (o->cards.count == 0)
        (void)snprintf(ret->text + used, room, "%s", _(", if everything was really unplugged"));
    else if (disks == 0)
        (void)snprintf(ret->text + used, room, "%s",
                       _(", if you pulled the card, and the card is one drive"));
    else
        (void)snprintf(ret->text + used, room,
                       N_(", if you pulled %u disk and the card, and the card is one drive",
                          ", if you pulled %u disks and the card, and the card is one drive",
                          disks),
                       disks);
}

/* What it rests on stands behind it: whoever reads only this line may not know who said that. */
static void say_safe(const struct sl_verdict_line *o, struct sl_verdict_line_text *ret)
{
    struct list cards = list_of(&o->cards), kept = list_of(&o->kept);

    if (o->kept.count == 0)
        (void)snprintf(ret->text, sizeof ret->text, _("safe to format: %s"), cards.text);
    else if (o->cards.count == 0)
        (void)snprintf(ret->text, sizeof ret->text, _("kept: %s"), kept.text);
    else
        (void)snprintf(ret->text, sizeof ret->text, _("safe to format: %s; kept: %s"), cards.text,
                       kept.text);
    if (o->unplugged.card)
        add_unplugged(o, ret);
    size_t used = strlen(ret->text);

    ret->says =
        o->said_disks == 0 && !o->unplugged.card ? SL_VERDICT_LINE_SAFE : SL_VERDICT_LINE_SAFE_IF;
    if (o->said_disks > 0)
        (void)snprintf(
            ret->text + used, sizeof ret->text - used,
            N_(", if %u disk is what you said", ", if %u disks are what you said", o->said_disks),
            o->said_disks);
    if (o->uncleared.count == 0)
        return;
    used = strlen(ret->text);
    ret->says = SL_VERDICT_LINE_SAFE_IF;
    (void)snprintf(ret->text + used, sizeof ret->text - used, _("; not overwritten: %s"),
                   list_of(&o->uncleared).text);
}

struct sl_verdict_line_text sl_verdict_line_text(const struct sl_verdict_line *o, bool ended_well)
{
    struct list all = list_of(&o->all), unsafe = list_of(&o->unsafe);
    struct sl_verdict_line_text line = { .says = SL_VERDICT_LINE_NOT };

    if (o->all.count == 0)
        (void)snprintf(line.text, sizeof line.text, "%s", _("do not format: no card was checked"));
    else if (ended_well && o->unsafe.count == 0)
        say_safe(o, &line);
    else if (o->unplugged.copied && o->all.count == 1)
        (void)snprintf(line.text, sizeof line.text, _("copied, not proved: do not format: %s"),
                       all.text);
    else if (o->unsafe.count == 0 || o->unsafe.count == o->all.count)
        (void)snprintf(line.text, sizeof line.text, _("do not format: %s"), all.text);
    else
        (void)snprintf(line.text, sizeof line.text,
                       N_("do not format: %s is not safe (cards: %s)",
                          "do not format: %s are not safe (cards: %s)", o->unsafe.count),
                       unsafe.text, all.text);
    return line;
}

bool sl_verdict_line_is_imitated(const char *text)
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
