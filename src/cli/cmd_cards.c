/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight cards: what is plugged in.
 */
#include <safelight/plugged.h>

#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_cards_page(void)
{
    return _("list the cards and disks that are plugged in\n"
             "\n"
             "usage: safelight cards\n"
             "\n"
             "Of each card it says where it is, whose it is, how many clips are on it, its\n"
             "size, and what its roll may be called; of each other disk, how much is free;\n"
             "and of one that was being cleared, that film can still be found on it.\n"
             "Looks beneath /media, /run/media and /mnt, reads names only, writes nothing and\n"
             "needs no production. Exit 3: nothing is plugged in.\n");
}

static void print(struct sl_cli_out *o, const struct sl_plugged *p)
{
    struct sl_cli_shown folder = sl_cli_show(p->folder);

    if (p->trouble[0] != '\0')
        sl_cli_print(o, _("%s\n  cannot be read: %s\n"), folder.text, p->trouble);
    else if (p->card && p->clips > 0)
        sl_cli_print(o, _("%s\n  card: %s; clips %llu, files %llu, %s; roll %s\n"), folder.text,
                     p->maker, (unsigned long long)p->clips, (unsigned long long)p->files,
                     sl_amount_of(p->bytes).text, p->roll);
    else if (p->card)
        sl_cli_print(o, _("%s\n  card: %s; no clips on it\n"), folder.text, p->maker);
    else if (p->keepers > 0)
        sl_cli_print(o, _("%s\n  disk of a keeper; free: %s\n"), folder.text,
                     sl_amount_of(p->free_bytes).text);
    else
        sl_cli_print(o, _("%s\n  disk without clips; free: %s\n"), folder.text,
                     sl_amount_of(p->free_bytes).text);
    if (p->half_cleared)
        sl_cli_print(o, "  %s\n",
                     _("film can still be found on it: clearing it was interrupted, and safelight "
                       "offload --clear goes on"));
}

static void write_json(struct sl_json_pen *pen, const struct sl_plugged *p)
{
    sl_json_object(pen, NULL);
    sl_cli_pen_name(pen, "folder", "folder64", p->folder);
    sl_json_bool(pen, "card", p->card);
    if (p->card) {
        sl_json_word(pen, "card_type", p->card_type);
        sl_cli_pen_say(pen, "maker", p->maker);
        sl_json_u64(pen, "clips", p->clips);
        sl_json_u64(pen, "files", p->files);
        sl_json_u64(pen, "bytes", p->bytes);
        sl_cli_pen_say(pen, "roll", p->roll);
    }
    sl_json_u64(pen, "keepers", p->keepers);
    sl_json_u64(pen, "free_bytes", p->free_bytes);
    sl_json_u64(pen, "all_bytes", p->all_bytes);
    sl_cli_pen_say(pen, "disk", p->disk);
    sl_json_bool(pen, "half_cleared", p->half_cleared);
    if (p->trouble[0] != '\0')
        sl_cli_pen_say(pen, "trouble", p->trouble);
    sl_json_end(pen);
}

static sl_rc show(void *who, const struct sl_plugged *p, struct sl_err *err)
{
    struct sl_cli_rows *l = who;

    l->count++;
    print(l->out, p);
    write_json(l->pen, p);
    return sl_cli_drain(l->out, err);
}

sl_rc sl_cli_cards(struct sl_cli *c, struct sl_err *err)
{
    struct sl_cli_rows l = { .out = &c->out };

    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    l.pen = sl_cli_pen(&c->out, "cards");
    sl_json_array(l.pen, "plugged");
    sl_rc rc = sl_plugged_list(c->sl, show, &l, err);
    sl_json_end(l.pen);
    if (rc != SL_OK || l.count > 0)
        return rc;
    return sl_fail(err, SL_E_MISSING,
                   _("no card and no disk is plugged in\n"
                     "  one that is, but is not listed, may have to be opened in the file manager "
                     "first"));
}
