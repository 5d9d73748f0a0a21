/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs `keeper add --new-set` and `keeper fill --close-set`, and says what to do next.
 */
#include "cli/keeper_sets.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

struct name_list {
    char text[1024];
};

static struct name_list list_names(const struct sl_set_report *r, uint32_t disks)
{
    struct name_list list = { "" };

    for (; disks != 0; disks &= disks - 1) {
        const size_t used = strlen(list.text);
        (void)snprintf(list.text + used, sizeof list.text - used, "%s'%s'", used > 0 ? ", " : "",
                       sl_cli_escape(r->names[__builtin_ctz(disks)]).text);
    }
    return list;
}

static void write_names(struct sl_json_writer *writer, const char *key,
                        const struct sl_set_report *r, uint32_t disks)
{
    sl_json_begin_array(writer, key);
    for (; disks != 0; disks &= disks - 1)
        sl_json_put_string(writer, NULL, r->names[__builtin_ctz(disks)]);
    sl_json_end(writer);
}

static void write_report(struct sl_cli *c, const char *subcommand, const struct sl_set_add *job,
                         const struct sl_set_report *r)
{
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "keeper", subcommand);

    sl_json_put_u64(writer, "set", r->set);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_bool(writer, "in_advance", job->in_advance);
    write_names(writer, "disks", r, r->disks);
    write_names(writer, "waiting", r, r->waiting);
    write_names(writer, "smaller", r, r->smaller);
    sl_json_put_u64(writer, "entries", r->entries);
    sl_json_put_u64(writer, "bytes", r->bytes);
    sl_cli_json_name(writer, "kit", "kit64", r->kit_name);
    sl_cli_json_name(writer, "out", "out64", r->kit_path);
    sl_cli_needed_version_json(writer);
    sl_json_put_bool(writer, "closed", r->closed);
    write_names(writer, "plug_in", r, r->plug_in);
    write_names(writer, "any_of", r, r->instead != 0 ? r->replaceable | r->instead : 0);
    write_names(writer, "no_room", r, r->no_space);
}

static void print_closing(struct sl_cli *c, const struct sl_set_report *r)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (r->closed) {
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("The older set is closed. Update its disks, and then store them in different places, "
              "one of them abroad. Never erase them: the new disks do not have their footage.\n"));
        return;
    }
    if ((r->plug_in | r->no_space) == 0)
        return;
    sl_cli_print_wrapped(&c->out, "%s",
                         _("The older set is not closed yet. Backups do not wait for that. Until "
                           "it is closed, the new disks may not list all rolls, and withdrawing or "
                           "exporting testimony needs disks of both sets.\n"));
    if (r->no_space != 0)
        sl_cli_print_wrapped(&c->out,
                             _("These disks are too full or read-only, and cannot record the "
                               "closing: %s. Delete nothing there. You can copy each one's folder "
                               "to a larger disk, and connect that disk in its place.\n"),
                             list_names(r, r->no_space).text);
    if (r->plug_in != 0)
        sl_cli_print_wrapped(&c->out, _("Plug in together: %s\n"), list_names(r, r->plug_in).text);
    if (r->instead != 0)
        sl_cli_print_wrapped(&c->out, _("  in place of %s, any of these will do: %s\n"),
                             list_names(r, r->replaceable).text, list_names(r, r->instead).text);
    sl_cli_format_suggested_command(c, "keeper fill ", "--close-set", command);
    sl_cli_print(&c->out, _("Then run: %s\n"), command);
}

static void print_new_set(struct sl_cli_out *o, const struct sl_set_add *job,
                          const struct sl_set_report *r)
{
    sl_cli_print_wrapped(
        o,
        job->dry_run
            ? _("Set %u would have the disks %s. Only journal entries would be copied: %s.\n")
            : _("Set %u has the disks %s. Only journal entries were copied: %s.\n"),
        r->set, list_names(r, r->disks).text, sl_amount_format_bytes(r->bytes).text);
    if (r->waiting != 0)
        sl_cli_print_wrapped(o, _("Not connected now: %s\n"), list_names(r, r->waiting).text);
    if (job->dry_run)
        return;
    if (job->in_advance)
        sl_cli_print_wrapped(
            o, "%s",
            _("Put these disks away until a backup says that the disks in use are full.\n"));
    if (r->kit_path[0] == '\0')
        sl_cli_print_wrapped(o, "%s",
                             _("Existing kits and on-set key folders cannot write to these disks. "
                               "To make a kit, run the same command again with --out NEW.kit\n"));
}

sl_rc sl_cli_add_set(struct sl_cli *c, struct sl_set_add *job, struct sl_err *err)
{
    struct sl_set_report r;

    SL_TRY(sl_cli_check_new_passphrase_args(&job->kit.new_from, job->kit.new_no_passphrase, err));
    SL_TRY(sl_cli_get_one_or_more_args(c, "NAME=PLACE...", &job->disks, &job->disk_count, err));
    if (job->kit.out != NULL)
        SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->kit.out, err));
    job->kit.at = c->at;
    job->kit_folder = c->default_home[0] != '\0' && !c->out.json ? c->default_home : NULL;
    const sl_rc rc = sl_set_add(c->sl, job, &r, err);
    if (r.set == 0)
        return rc;
    sl_cli_erase_progress(&c->out);
    if (r.smaller != 0)
        sl_cli_warn(&c->out, SL_TAG("set-disks-smaller", .keepers = list_names(&r, r.smaller).text),
                    _("smaller than your other disks: %s; a set is full as soon as its smallest "
                      "disk is full"),
                    list_names(&r, r.smaller).text);
    if (rc == SL_OK)
        print_new_set(&c->out, job, &r);
    if (r.kit_path[0] != '\0') {
        sl_cli_print_wrapped(&c->out, _("Back up the next cards with the new kit: %s\n"),
                             sl_cli_escape(r.kit_path).text);
        sl_cli_print_wrapped(&c->out, "%s",
                             _("Keep the old kit until its disks are updated and its parcels are "
                               "packed. Each other crew needs a new kit too (safelight kit).\n"));
    }
    if (rc == SL_OK)
        print_closing(c, &r);
    write_report(c, "add", job, &r);
    return rc;
}

sl_rc sl_cli_close_set(struct sl_cli *c, struct sl_err *err)
{
    struct sl_set_report r;
    const char *none = NULL;

    SL_TRY(sl_cli_get_args(c, 0, 0, "", &none, err));
    const sl_rc rc = sl_set_close(c->sl, &c->at, &r, err);
    if (r.set == 0)
        return rc;
    sl_cli_erase_progress(&c->out);
    print_closing(c, &r);
    write_report(c, "fill", &(struct sl_set_add){ 0 }, &r);
    return rc;
}
