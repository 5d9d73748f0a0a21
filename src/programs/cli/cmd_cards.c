/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight cards: lists the cards and disks that are plugged in, or tests whether a folder can
 * store footage.
 */
#include <safelight/plugged.h>

#include <stdio.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_cards_page(void)
{
    return _("list the cards and disks that are plugged in\n"
             "\n"
             "usage: safelight cards [--test FOLDER]\n"
             "\n"
             "For each card, shows its folder, the camera manufacturer, the number of clips,\n"
             "the size, and a suggested roll name. For each other disk, shows the free space.\n"
             "Warns if overwriting a card was interrupted, because footage can still be\n"
             "recovered from it.\n"
             "\n"
             "Looks in /media, /run/media and /mnt. Reads only file names, writes nothing and\n"
             "needs no production. Also lists disks that are plugged in but not mounted, with\n"
             "the likely reason. Exit 3: nothing is mounted.\n"
             "\n"
             "      --test FOLDER  list nothing; test whether a keeper could store footage in\n"
             "                     FOLDER, by writing one file and removing it\n");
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
        sl_cli_print(o,
                     _("%s\n"
                       "  keeper's disk; free: %s\n"),
                     folder.text, p->all_bytes > 0 ? sl_amount_of(p->free_bytes).text : "?");
    else
        sl_cli_print(o, _("%s\n  disk without clips; free: %s\n"), folder.text,
                     p->all_bytes > 0 ? sl_amount_of(p->free_bytes).text : "?");
    if (p->warning[0] != '\0')
        sl_cli_print(o, "  %s\n", p->warning);
    if (p->half_cleared)
        sl_cli_print(o, "  %s\n",
                     _("footage can still be recovered from this card: overwriting was "
                       "interrupted; to resume: safelight offload --clear"));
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
    if (p->warning[0] != '\0') {
        sl_json_word(pen, "warning_kind", p->warning_kind);
        sl_cli_pen_say(pen, "warning", p->warning);
    }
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

static sl_rc show_unmounted(void *who, const struct sl_unmounted *u, struct sl_err *err)
{
    struct sl_cli_rows *l = who;

    l->count++;
    sl_cli_print(l->out, _("%s\n  plugged in, but not mounted: %s\n"),
                 sl_cli_unmounted_name(u).text, u->reason);
    sl_json_object(l->pen, NULL);
    sl_json_word(l->pen, "device", u->device);
    sl_cli_pen_name(l->pen, "label", "label64", u->label);
    sl_cli_pen_say(l->pen, "file_system", u->file_system);
    sl_json_u64(l->pen, "bytes", u->bytes);
    sl_json_word(l->pen, "reason_kind", u->reason_kind);
    sl_cli_pen_say(l->pen, "reason", u->reason);
    sl_json_end(l->pen);
    return sl_cli_drain(l->out, err);
}

struct sl_cli_shown sl_cli_unmounted_name(const struct sl_unmounted *u)
{
    char name[200];

    (void)snprintf(name, sizeof name, "%s (%s%s%s)", u->device, u->label,
                   u->label[0] != '\0' ? ", " : "", sl_amount_of(u->bytes).text);
    return sl_cli_show(name);
}

static sl_rc test_folder(struct sl_cli *c, const char *folder, struct sl_err *err)
{
    SL_TRY(sl_plugged_test(c->sl, folder, err));
    sl_cli_print(&c->out, _("'%s' can store footage\n"), sl_cli_show(folder).text);
    return SL_OK;
}

sl_rc sl_cli_cards(struct sl_cli *c, struct sl_err *err)
{
    const char *tested = NULL;
    const struct sl_cli_option own[] = { { "test", .word = &tested }, { 0 } };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    if (tested != NULL)
        return test_folder(c, tested, err);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "cards");
    struct sl_cli_rows mounted = { .out = &c->out, .pen = pen }, unmounted = mounted;
    sl_json_array(pen, "plugged");
    sl_rc rc = sl_plugged_list(c->sl, show, &mounted, err);
    sl_json_end(pen);
    SL_TRY(rc);
    sl_json_array(pen, "unmounted");
    rc = sl_plugged_unmounted(c->sl, show_unmounted, &unmounted, err);
    sl_json_end(pen);
    if (rc != SL_OK || mounted.count > 0)
        return rc;
    if (unmounted.count > 0)
        return sl_fail(err, SL_E_MISSING, _("no card and no disk is mounted"));
    return sl_fail(err, SL_E_MISSING,
                   _("no card or disk is plugged in\n"
                     "  if one is plugged in but not listed, open it in the file manager first"));
}
