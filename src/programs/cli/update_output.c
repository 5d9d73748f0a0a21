/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports an update of the disks, for `send` and for `offload --update-disks`.
 */
#include "cli/update_output.h"

#include "base/message.h"
#include "cli/message_json.h"

void sl_cli_update_print_disks(struct sl_cli *c, const struct sl_updated *updated, bool dry_run)
{
    for (unsigned i = 0; i < updated->count; i++) {
        const struct sl_updated_disk *disk = &updated->disks[i];
        sl_cli_print(&c->out,
                     dry_run ? _("would update disk '%s': rolls %u, %s\n")
                     : disk->verified
                         ? _("updated disk '%s': rolls %u, %s, verified\n")
                         : _("updated disk '%s': rolls %u, %s, copied, not verified\n"),
                     disk->name, disk->rolls, sl_amount_format_bytes(disk->bytes).text);
        if (!dry_run && !disk->verified)
            sl_cli_print_wrapped(
                &c->out, "%s",
                _("  the next offload that asks you to unplug this disk verifies the copies\n"));
    }
}

void sl_cli_update_json_disks(struct sl_json_writer *writer, const struct sl_updated *updated)
{
    sl_json_begin_array(writer, "updated");
    for (unsigned i = 0; i < updated->count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "name", updated->disks[i].name);
        sl_json_put_u64(writer, "rolls", updated->disks[i].rolls);
        sl_json_put_u64(writer, "bytes", updated->disks[i].bytes);
        sl_json_put_bool(writer, "verified", updated->disks[i].verified);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

void sl_cli_update_print_after_offload(struct sl_cli *c, const struct sl_offload_update *update)
{
    char command[SL_CLI_COMMAND_BYTES];

    sl_cli_update_print_disks(c, &update->updated, false);
    if (update->outcome.rc == SL_OK || c->out.json)
        return;
    sl_cli_format_suggested_command(c, "send", "", command);
    if (update->outcome.rc == SL_E_CANCELLED)
        sl_cli_warn(&c->out, SL_CAUSE(&update->outcome),
                    _("the update of the disks was stopped\n"
                      "  to continue it: %s"),
                    command);
    else
        sl_cli_warn(&c->out, SL_CAUSE(&update->outcome), "%s", update->outcome.text);
}

void sl_cli_update_json_after_offload(struct sl_json_writer *writer,
                                      const struct sl_offload_update *update)
{
    const struct sl_err *outcome = &update->outcome;

    if (!update->attempted)
        return;
    sl_json_begin_object(writer, "update");
    sl_cli_update_json_disks(writer, &update->updated);
    sl_json_put_bool(writer, "finished", outcome->rc == SL_OK);
    if (outcome->rc != SL_OK && outcome->rc != SL_E_CANCELLED) {
        sl_cli_json_message(writer, "error", outcome->text);
        sl_cli_message_put(writer, "error_message", outcome->text, &outcome->meaning);
    }
    sl_json_end(writer);
}
