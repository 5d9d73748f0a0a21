/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight send: updates the disks that are behind, and sends the objects waiting in the spool to
 * their keepers, or copies them to a disk that is carried there. send_parcels.c has the forms that
 * make parcels.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cmd.h"
#include "cli/find_keys.h"
#include "cli/rotation_output.h"
#include "cli/send_parcels.h"
#include "cli/update_output.h"

const char *sl_cmd_send_help(void)
{
    return _("send waiting data to its keepers, or footage abroad in parcels\n"
             "\n"
             "`safelight send` updates each disk that was away, and sends the data that waits\n"
             "on this machine. It finds a kit as `safelight offload` does.\n"
             "\n"
             "example: safelight send\n"
             "example: safelight send --parcels parcels\n"
             "\n"
             "usage: safelight send [--kit FILE] [--new-kit FILE] [--stay] [--dry-run]\n"
             "       safelight send --disk NAME=DIR [--kit FILE]\n"
             "       safelight send --parcels DIR [ROLL...] [--kit FILE] [--courier]\n"
             "       safelight send --parcels DIR [LOCKER/ROLL/CLIP...] [--used-in CUT]\n"
             "       safelight send --arrived CODE|MESSAGE|FILE... [--kit FILE]\n"
             "\n"
             "Exit 6: data is still waiting; run it again when the keeper is reachable. Exit 0\n"
             "means that nothing is waiting, NOT that a card is safe to format. For that\n"
             "verdict, run the same offload again with the card plugged in.\n"
             "\n"
             "      --kit FILE      send the data waiting for this kit (see safelight-kit)\n"
             "      --stay          keep trying until everything is sent, however often the\n"
             "                      connection fails; Ctrl-C stops it and loses nothing\n"
             "      --disks-only    update the disks, and upload no footage to a server\n"
             "      --disk NAME=DIR copy the data waiting for keeper NAME to the disk DIR, for\n"
             "                      someone to carry to the keeper's owner\n"
             "      --new-kit FILE  use the keepers' addresses in this newer kit, which the\n"
             "                      administrator made after a keeper moved; the waiting data\n"
             "                      stays encrypted to the old kit's lockers\n"
             "  -v, --verbose       also print the amounts, and each roll of the parcels\n"
             "\n"
             "Parcels are numbered, encrypted files that you upload or give to a courier.\n"
             "They are made from the keepers' disks: first the rolls that you name, then\n"
             "proxy clips and sound, then the originals that the editor has asked for, and\n"
             "the other originals last. Each run continues where the last one stopped.\n"
             "Abroad, 'safelight receive' reads them.\n"
             "\n"
             "      --parcels DIR   write the next parcels into the folder DIR\n"
             "      --used-in CUT   send the clips that this edit uses; needs their locker\n"
             "      --budget SIZE   stop after this much (default: 5G)\n"
             "      --parcel-size SIZE\n"
             "                      the most data in one parcel (default: 64MiB)\n"
             "      --again NUMBERS make these parcels again: 3,4,6-9, or 7- for all from 7\n"
             "                      on, or a roll's number\n"
             "      --courier       fill the disk with everything that has not arrived\n"
             "      --dry-run       show the size and the upload time, and write nothing\n"
             "      --arrived       record the receiver's codes, or the whole message, which\n"
             "                      shows whether the whole film is abroad; a roll's number is\n"
             "                      accepted too, but cannot be checked\n");
}

/* Prints the one command with which the keeper's owner copies the files from the disk. The owner
 * needs no password. */
static void print_copy_from_disk_command(struct sl_cli *c, const struct sl_disk_loaded *result,
                                         const char *keeper)
{
    /* Only an absolute path is quoted. Any other destination is left for the owner's shell to
     * expand. */
    bool is_absolute = result->keepers[0] == '/';

    sl_cli_print(
        &c->out,
        _("copied to the disk: %llu of the %llu encrypted files waiting for keeper '%s', %s%s\n"),
        (unsigned long long)result->objects, (unsigned long long)result->waiting, keeper,
        sl_amount_format_bytes(result->bytes).text,
        result->full ? _("; the disk is full: send the rest on another disk, or over the network")
                     : "");
    sl_cli_print_wrapped(&c->out, "%s",
                         _("The copied files are encrypted, and this disk holds no key folder. The "
                           "keeper's owner must copy them into the folder with the same name:\n"));
    sl_cli_print(&c->out, "  cp -r %s/. %s\n", sl_shell_quoted(result->folder).text,
                 is_absolute ? sl_shell_quoted(result->keepers).text : result->keepers);
}

/* Somebody who sends the rest of a card may take success for a verdict. */
static void end_with_do_not_format_if(struct sl_cli *c, bool card_lacks_verdict)
{
    if (card_lacks_verdict)
        sl_cli_set_verdict_line(&c->out, &(struct sl_verdict_line){ 0 });
}

static sl_rc copy_spool_to_disk(struct sl_cli *c, const char *option_value, struct sl_err *err)
{
    struct sl_disk_loaded result;
    const char *equals_sign = strchr(option_value, '=');
    char keeper[SL_ALIAS_MAX + 1];

    if (equals_sign == NULL || equals_sign == option_value || equals_sign[1] == '\0')
        return sl_fail(err, SL_E_USAGE,
                       sl_on_windows
                           ? _("--disk needs a name and a folder on the disk: --disk lab=E:")
                           : _("--disk needs a keeper's name and a folder on the disk: --disk "
                               "lab=/media/ana/STICK"));
    (void)snprintf(keeper, sizeof keeper, "%.*s", (int)(equals_sign - option_value), option_value);
    const struct sl_send_disk job = { .at = c->at, .keeper = keeper, .disk = equals_sign + 1 };
    const sl_rc rc = sl_send_to_disk(c->sl, &job, &result, err);
    end_with_do_not_format_if(c, result.card_lacks_verdict);
    SL_TRY(rc);
    sl_cli_erase_progress(&c->out);
    if (result.waiting == 0)
        sl_cli_print(&c->out, _("no data is waiting for keeper '%s'\n"), keeper);
    else
        print_copy_from_disk_command(c, &result, keeper);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "send");
    sl_json_put_u64(writer, "objects", result.objects);
    sl_json_put_u64(writer, "bytes", result.bytes);
    sl_json_put_u64(writer, "waiting", result.waiting);
    sl_json_put_bool(writer, "full", result.full);
    sl_cli_json_name(writer, "folder", "folder64", result.folder);
    return SL_OK;
}

static void print_spool_result(struct sl_cli *c, const struct sl_sent *sent)
{
    sl_cli_print(&c->out, N_("sent: %llu object, %s", "sent: %llu objects, %s", sent->objects),
                 (unsigned long long)sent->objects, sl_amount_format_bytes(sent->bytes).text);
    sl_cli_print(
        &c->out, /* The error message names the keepers for which objects are still waiting. */
        N_("; still waiting: %llu object\n", "; still waiting: %llu objects\n", sent->waiting),
        (unsigned long long)sent->waiting);
    if (sent->card_lacks_verdict)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("sending the waiting data does not tell whether a card can be formatted: run "
              "the same offload again, with the card plugged in\n"));
}

/* The result names the disks that are away, and the error those for which data waits. */
static bool is_about_unplugged_disk(enum sl_level, const struct sl_meaning *meaning)
{
    return sl_meaning_has_kind(meaning, "disk-gone");
}

static bool has_keeper_at(const struct sl_rotation *r, enum sl_disk_location place)
{
    for (unsigned i = 0; i < r->disk_count; i++)
        if (r->disks[i].location == place)
            return true;
    return false;
}

static uint32_t find_updated_disks(const struct sl_updated *updated, const struct sl_rotation *r)
{
    uint32_t disks = 0;

    for (unsigned i = 0; i < r->disk_count; i++)
        for (unsigned k = 0; k < updated->count; k++)
            disks |= strcmp(r->disks[i].name, updated->disks[k].name) == 0 ? 1u << i : 0;
    return disks;
}

static void print_advice(struct sl_cli *c, const struct sl_rotation *r)
{
    /* A trip, if there is one, is the answer to that risk. */
    if (r->cards_at_risk.count + r->cards_uncertain.count > 0 && r->take == 0)
        sl_cli_print_rotation_headline(&c->out, r, "", "");
    sl_cli_print_rotation(c, r);
}

static sl_rc run_send(struct sl_cli *c, struct sl_send job, struct sl_err *err)
{
    struct sl_sent sent = { 0 };
    struct sl_updated updated = { 0 };
    struct sl_rotation rotation = { 0 };

    c->out.is_routine = is_about_unplugged_disk;
    job.at = c->at;
    job.updated = &updated;
    job.rotation = &rotation;
    const sl_rc rc = sl_send_waiting_data(c->sl, &job, &sent, err);
    end_with_do_not_format_if(c, sent.card_lacks_verdict);
    if (rc != SL_OK && rc != SL_E_RETRY && rotation.disk_count == 0)
        return rc;
    sl_cli_erase_progress(&c->out);
    const bool has_server = has_keeper_at(&rotation, SL_DISK_SERVER);
    /* Data may wait for a disk that is away (SHOOT-4). A connected disk that takes none causes a
     * warning, but a server need not. */
    const bool waits_for_disk = rc == SL_E_RETRY && has_keeper_at(&rotation, SL_DISK_ELSEWHERE) &&
                                !has_server && c->out.printed_warnings.len == 0 &&
                                c->out.progress != SL_CLI_PROGRESS_JSON &&
                                strcmp(err->meaning.kinds[0], "data-waiting") == 0;
    const bool is_brief = !c->out.verbose && !c->out.json && !job.dry_run &&
                          rotation.disk_count > 0 && (rc == SL_OK || waits_for_disk);
    if (!is_brief)
        sl_cli_update_print_disks(c, &updated, job.dry_run);
    else if (rc == SL_OK || updated.count > 0)
        sl_cli_print_rotation_disks(&c->out, &rotation,
                                    updated.count > 0 ? find_updated_disks(&updated, &rotation)
                                                      : UINT32_MAX);
    if (!has_server)
        sl_cli_print_if_kit_may_be_old(c, &rotation);
    print_advice(c, &rotation);
    const bool only_updated = rc == SL_OK && updated.count > 0 && sent.objects + sent.waiting == 0;
    if (!only_updated && (!is_brief || sent.objects > 0 || (rc == SL_OK && has_server)))
        print_spool_result(c, &sent);
    if (is_brief && waits_for_disk)
        sl_cli_rotation_blame_absent_disks(&rotation, err);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "send");
    sl_json_put_u64(writer, "objects", sent.objects);
    sl_json_put_u64(writer, "bytes", sent.bytes);
    sl_json_put_u64(writer, "waiting", sent.waiting);
    sl_cli_update_json_disks(writer, &updated);
    sl_cli_json_rotation(writer, &rotation);
    return rc;
}

sl_rc sl_cmd_send(struct sl_cli *c, struct sl_err *err)
{
    const char *disk = NULL;
    struct sl_send job = { 0 };
    struct sl_cli_parcel_options parcels = { 0 };
    const struct sl_cli_option options[] = {
        { "kit", .text = &c->at.kit, .is_path = true },
        { "new-kit", .text = &job.newer, .is_path = true },
        { "stay", .flag = &job.stay },
        { "disks-only", .flag = &job.disks_only },
        { "disk", .text = &disk, .is_path = true },
        { "parcels", .text = &parcels.folder, .is_path = true },
        { "budget", .text = &parcels.budget },
        { "parcel-size", .text = &parcels.parcel_size },
        { "again", .text = &parcels.again },
        { "used-in", .list = &parcels.used_in, .count = &parcels.used_in_count, .is_path = true },
        { "courier", .flag = &parcels.courier },
        { "dry-run", .flag = &parcels.dry_run, .is_dry_run = true },
        { "arrived", .flag = &parcels.arrived },
        { 0 },
    };

    c->accepts_kit = true;
    SL_TRY(sl_cli_parse_options(c, options, err));
    job.dry_run = parcels.dry_run;
    if (sl_cli_has_parcel_option(&parcels) || (job.dry_run && disk != NULL)) {
        SL_TRY(
            sl_cli_check_option_allowed(job.disks_only, false, "--disks-only", "--parcels", err));
        if (disk != NULL || job.stay || job.newer != NULL)
            return sl_fail(
                err, SL_E_USAGE,
                _("the options for parcels cannot be used with --disk, --stay or --new-kit"));
        return sl_cli_send_parcels(c, &parcels, err);
    }
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if (disk != NULL && (job.stay || job.newer != NULL))
        return sl_fail(
            err, SL_E_USAGE,
            _("--disk only writes to a disk: it cannot be used with --stay or --new-kit"));
    SL_TRY(sl_cli_check_option_allowed(job.disks_only, !disk, "--disks-only", "--disk", err));
    SL_TRY(sl_cli_use_default_kit(c, err));
    if (disk != NULL)
        return copy_spool_to_disk(c, disk, err);
    return run_send(c, job, err);
}
