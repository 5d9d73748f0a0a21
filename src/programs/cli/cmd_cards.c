/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight cards: lists the cards and disks that are plugged in, or tests whether a folder can
 * store footage.
 */
#include <safelight.h>

#include <stdio.h>

#include "api/private_folder.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/message_json.h"

const char *sl_cmd_cards_help(void)
{
    return _("list the cards and disks that are plugged in\n"
             "\n"
             "Shows each card's folder, camera, clips, size and suggested roll name, and the\n"
             "free space on each other disk. Warns if overwriting a card was interrupted.\n"
             "\n"
             "example: safelight cards --test /media/a\n"
             "\n"
             "usage: safelight cards [--only FOLDER | --test FOLDER | --private FOLDER]\n"
             "\n"
             "Looks in /media, /run/media and /mnt. Reads only file names, writes nothing and\n"
             "needs no production. Also lists disks that are plugged in but not mounted, with\n"
             "the likely reason. Exit 3: nothing is mounted.\n"
             "\n"
             "      --only FOLDER     list only this folder\n"
             "      --test FOLDER     list nothing; test whether a keeper could store footage\n"
             "                        in FOLDER, by writing one file and removing it\n"
             "      --private FOLDER  list nothing; exit 5 if keys and unencrypted files must\n"
             "                        not go into FOLDER\n");
}

static void print_plugged_disk(struct sl_cli_out *o, const struct sl_plugged *p)
{
    struct sl_cli_safe_text folder = sl_cli_escape(p->folder);

    if (p->trouble[0] != '\0')
        sl_cli_print(o, _("%s\n  cannot be read: %s\n"), folder.text, p->trouble);
    else if (p->card && p->clips > 0)
        sl_cli_print(o, _("%s\n  card: %s; clips %llu, files %llu, %s; roll %s\n"), folder.text,
                     p->vendor, (unsigned long long)p->clips, (unsigned long long)p->files,
                     sl_amount_format_bytes(p->bytes).text, p->roll);
    else if (p->card)
        sl_cli_print(o, _("%s\n  card: %s; no clips on it\n"), folder.text, p->vendor);
    else if (p->keepers > 0)
        sl_cli_print(o,
                     _("%s\n"
                       "  keeper's disk; free: %s\n"),
                     folder.text,
                     p->all_bytes > 0 ? sl_amount_format_bytes(p->free_bytes).text : "?");
    else if (p->other_clips > 0)
        sl_cli_print(o, _("%s\n  disk with clips, perhaps a card; clips %llu; free: %s\n"),
                     folder.text, (unsigned long long)p->other_clips,
                     p->all_bytes > 0 ? sl_amount_format_bytes(p->free_bytes).text : "?");
    else
        sl_cli_print(o, _("%s\n  disk without clips; free: %s\n"), folder.text,
                     p->all_bytes > 0 ? sl_amount_format_bytes(p->free_bytes).text : "?");
    if (p->built_in)
        sl_cli_print(o, "  %s\n", _("built into this computer"));
    if (p->warning[0] != '\0')
        sl_cli_print(o, "  %s\n", p->warning);
    if (p->half_cleared)
        sl_cli_print(o, "  %s\n",
                     _("footage can still be recovered from this card: overwriting was "
                       "interrupted; to resume: safelight offload --clear"));
    for (struct sl_view rest = sl_view_of(p->notices); p->card && rest.len > 0;) {
        const struct sl_view line = sl_view_until(&rest, '\n');
        sl_cli_print_wrapped(o, "  %.*s\n", (int)line.len, (const char *)line.at);
    }
}

static void write_plugged_disk_json(struct sl_json_writer *writer, const struct sl_plugged *p)
{
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "folder", "folder64", p->folder);
    sl_json_put_bool(writer, "card", p->card);
    if (p->card) {
        sl_json_put_string(writer, "card_type", p->card_type);
        sl_cli_json_message(writer, "maker", p->vendor);
        sl_json_put_u64(writer, "clips", p->clips);
        sl_json_put_u64(writer, "files", p->files);
        sl_json_put_u64(writer, "bytes", p->bytes);
        sl_cli_json_message(writer, "roll", p->roll);
    }
    sl_json_put_u64(writer, "keepers", p->keepers);
    sl_json_put_u64(writer, "free_bytes", p->free_bytes);
    sl_json_put_u64(writer, "all_bytes", p->all_bytes);
    sl_cli_json_message(writer, "disk", p->disk);
    sl_json_put_bool(writer, "built_in", p->built_in);
    sl_json_put_bool(writer, "system_disk", p->system_disk);
    sl_json_put_bool(writer, "needs_unplugging", p->needs_unplugging);
    sl_json_put_bool(writer, "half_cleared", p->half_cleared);
    if (p->own_folders)
        sl_json_put_bool(writer, "own_folders", true);
    if (p->other_clips > 0)
        sl_json_put_u64(writer, "other_clips", p->other_clips);
    if (p->trouble[0] != '\0') {
        sl_cli_json_message(writer, "trouble", p->trouble);
        sl_cli_message_put(writer, "trouble_message", p->trouble, &p->trouble_meaning);
    }
    if (p->warning[0] != '\0') {
        sl_json_put_string(writer, "warning_kind", p->warning_kind);
        sl_cli_json_message(writer, "warning", p->warning);
        sl_cli_message_put(writer, "warning_message", p->warning, &p->warning_meaning);
    }
    if (p->notices[0] != '\0')
        sl_cli_message_put_list(writer, "notice_messages", sl_view_of(p->notices), '\n',
                                p->notice_meanings);
    sl_json_end(writer);
}

static sl_rc show_plugged_disk(void *ctx, const struct sl_plugged *p, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;

    rows->count++;
    print_plugged_disk(rows->out, p);
    write_plugged_disk_json(rows->writer, p);
    return sl_cli_flush_if_full(rows->out, err);
}

static sl_rc show_unmounted_disk(void *ctx, const struct sl_unmounted *u, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;

    rows->count++;
    sl_cli_print(rows->out, _("%s\n  plugged in, but not mounted: %s\n"),
                 sl_cli_describe_unmounted_disk(u).text, u->reason);
    sl_json_begin_object(rows->writer, NULL);
    sl_json_put_string(rows->writer, "device", u->device);
    sl_cli_json_name(rows->writer, "label", "label64", u->label);
    sl_cli_json_message(rows->writer, "file_system", u->file_system);
    sl_json_put_u64(rows->writer, "bytes", u->bytes);
    sl_json_put_string(rows->writer, "reason_kind", u->reason_kind);
    sl_cli_json_message(rows->writer, "reason", u->reason);
    sl_cli_message_put(rows->writer, "reason_message", u->reason, &u->reason_meaning);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

struct sl_cli_safe_text sl_cli_describe_unmounted_disk(const struct sl_unmounted *u)
{
    char name[200];

    (void)snprintf(name, sizeof name, "%s (%s%s%s)", u->device, u->label,
                   u->label[0] != '\0' ? ", " : "", sl_amount_format_bytes(u->bytes).text);
    return sl_cli_escape(name);
}

static sl_rc test_folder_for_storage(struct sl_cli *c, const char *folder, struct sl_err *err)
{
    SL_TRY(sl_plugged_test(c->sl, folder, err));
    sl_cli_print(&c->out, _("'%s' can store footage\n"), sl_cli_escape(folder).text);
    return SL_OK;
}

sl_rc sl_cmd_cards(struct sl_cli *c, struct sl_err *err)
{
    const char *folder_to_test = NULL, *only = NULL, *private_folder = NULL;
    const struct sl_cli_option options[] = { { "test", .text = &folder_to_test, .is_path = true },
                                             { "only", .text = &only },
                                             { "private", .text = &private_folder },
                                             { 0 } };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if ((only != NULL) + (folder_to_test != NULL) + (private_folder != NULL) > 1)
        return sl_fail(err, SL_E_USAGE, _("use only one of --only, --test and --private"));
    if (private_folder != NULL)
        return sl_private_folder_check(c->sl, private_folder, err);
    if (folder_to_test != NULL)
        return test_folder_for_storage(c, folder_to_test, err);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "cards");
    struct sl_cli_rows mounted = { .out = &c->out, .writer = writer }, unmounted = mounted;
    sl_json_begin_array(writer, "plugged");
    sl_rc rc = only != NULL ? sl_plugged_describe(c->sl, only, show_plugged_disk, &mounted, err)
                            : sl_plugged_list(c->sl, show_plugged_disk, &mounted, err);
    sl_json_end(writer);
    SL_TRY(rc);
    sl_json_begin_array(writer, "unmounted");
    if (only == NULL)
        rc = sl_plugged_unmounted(c->sl, show_unmounted_disk, &unmounted, err);
    sl_json_end(writer);
    if (rc != SL_OK || mounted.count > 0)
        return rc;
    if (unmounted.count > 0)
        return sl_fail(err, SL_E_MISSING, _("no card and no disk is mounted"));
    return sl_fail(err, SL_E_MISSING,
                   _("no card or disk is plugged in\n"
                     "  if one is plugged in but not listed, open it in the file manager first"));
}
