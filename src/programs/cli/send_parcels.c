/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight send --parcels, and send --arrived: checks the options and prints the results.
 */
#include "cli/send_parcels.h"

#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/find_keys.h"
#include "cli/print_abroad.h"
#include "cli/print_cut.h"
#include "cli/status_parcels.h"

#define UPLOAD_BYTES_PER_SECOND 250000u /* 2 Mbit/s */

static const char *const STATE_CODES[] = { "only-here", "packed", "arrived" };

static uint64_t estimate_upload_seconds(uint64_t bytes)
{
    return (bytes + UPLOAD_BYTES_PER_SECOND - 1) / UPLOAD_BYTES_PER_SECOND;
}

static void print_estimated_upload_time(struct sl_cli *c, uint64_t bytes)
{
    const unsigned long long minutes = (estimate_upload_seconds(bytes) + 59) / 60;

    sl_cli_print(&c->out, _("  time to upload at 2 Mbit/s: %llu h %02llu min\n"), minutes / 60,
                 minutes % 60);
}

struct plan_printer {
    struct sl_cli *cli;
    bool courier;
};

static void print_parcel_plan(void *ctx, size_t parcels, uint64_t bytes)
{
    const struct plan_printer *printer = ctx;
    struct sl_cli *c = printer->cli;

    sl_cli_erase_progress(&c->out);
    sl_cli_print(&c->out, _("parcels to make: %llu (%s)\n"), (unsigned long long)parcels,
                 sl_amount_format_bytes(bytes).text);
    if (!printer->courier)
        print_estimated_upload_time(c, bytes);
    (void)sl_cli_flush(&c->out, NULL);
}

static void print_roll(struct sl_cli *c, const struct sl_parcels_roll *roll)
{
    sl_cli_print(&c->out, "%s  ", roll->number);
    if (roll->state != SL_PARCELS_ONLY_HERE || roll->packed == 0)
        sl_cli_print(&c->out, "%s", sl_status_parcels_describe(roll->state, roll->is_confirmed));
    else
        sl_cli_print(&c->out, _("partly packed; packs in parcels: %llu of %llu"),
                     (unsigned long long)roll->packed, (unsigned long long)roll->packs);
    if (roll->goes_early)
        sl_cli_print(&c->out, " (%s)", _("proxy clips or sound"));
    if (!roll->is_finished && roll->state == SL_PARCELS_ONLY_HERE)
        sl_cli_print(&c->out, " (%s)", _("its offload is unfinished"));
    sl_cli_print(&c->out, "\n");
}

/* Prints the numbers in the form that --again accepts. */
static void print_parcel_number_ranges(struct sl_cli *c, const uint32_t *numbers, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || numbers[i] != numbers[i - 1] + 1)
            sl_cli_print(&c->out, "%s%u", i == 0 ? " " : ",", numbers[i]);
        else if (i + 1 == count || numbers[i + 1] != numbers[i] + 1)
            sl_cli_print(&c->out, "-%u", numbers[i]);
    }
    sl_cli_print(&c->out, "\n");
}

static bool has_early_roll(const struct sl_parcels_sent *sent)
{
    for (size_t i = 0; i < sent->roll_count; i++)
        if (sent->rolls[i].goes_early)
            return true;
    return false;
}

static bool lists_every_roll(const struct sl_cli *c, const struct sl_parcels_send *job)
{
    return c->out.verbose || job->dry_run;
}

/* Returns whether a roll stays here, and "left for later" does not explain why. */
static bool is_left_behind(const struct sl_parcels_sent *sent, const struct sl_parcels_roll *roll)
{
    if (roll->is_forgotten && roll->packed == roll->packs)
        return false;
    return roll->state == SL_PARCELS_ONLY_HERE &&
           (!roll->is_finished || sent->left_bytes == 0 || sent->left_out > 0 || sent->full);
}

static void print_state_of_early_rolls(struct sl_cli *c, const struct sl_parcels_send *job,
                                       const struct sl_parcels_sent *sent)
{
    const uint64_t budget = job->dry_run ? sent->early_bytes : sent->early_left_bytes;

    if (sent->early_rolls_left > 0)
        sl_cli_print_wrapped(
            &c->out, _("rolls that go first (named, proxy clips or sound), but do NOT fit: %llu\n"),
            (unsigned long long)sent->early_rolls_left);
    else if (has_early_roll(sent) && lists_every_roll(c, job))
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("All proxy clips and sound listed above are in these or earlier parcels.\n"));
    if (sent->early_left_bytes == 0)
        return;
    if (sent->early_rolls_left == 0)
        sl_cli_print_wrapped(&c->out, "%s", _("Some journal entries do not fit.\n"));
    sl_cli_print_wrapped(&c->out,
                         _("  to pack them too, run the command again with: --budget %lluM\n"),
                         (unsigned long long)((budget + 999999) / 1000000));
}

static void print_how_to_replace_lost_parcels(struct sl_cli *c, const struct sl_parcels_sent *sent)
{
    if (sent->all_arrived)
        sl_cli_print_wrapped(
            &c->out, "%s",
            sent->parcel_count == 0
                ? _("Every roll of this key has arrived. There is nothing to pack.\n")
                : _("Every roll of this key has arrived. These parcels hold only "
                    "journal entries, such as keys and written testimony.\n"));
    else if (sent->parcel_count == 0)
        sl_cli_print_wrapped(&c->out, "%s", _("There is nothing new to pack.\n"));
    if (sent->parcel_count == 0 && !sent->all_arrived && sent->last_batch[0] != '\0')
        sl_cli_print(&c->out, _("  if the last batch was lost, make it again with: --again %s\n"),
                     sent->last_batch);
    for (size_t i = 0; i < sent->roll_count; i++)
        if (sent->rolls[i].was_packed_earlier)
            sl_cli_print(
                &c->out,
                sent->rolls[i].packed < sent->rolls[i].packs
                    ? _("the named clips of roll %s are in earlier parcels\n"
                        "  if they were lost, give this instead of the clips: --again %s\n")
                    : _("roll %s is in earlier parcels\n"
                        "  if they were lost, give this instead of the roll: --again %s\n"),
                sent->rolls[i].number, sent->rolls[i].number);
}

static void print_footage_not_yet_packed(struct sl_cli *c, const struct sl_parcels_send *job,
                                         const struct sl_parcels_sent *sent, sl_rc rc)
{
    if (sent->parcel_count > 0 && rc == SL_OK && job->again == NULL)
        print_state_of_early_rolls(c, job, sent);
    if (sent->left_bytes > 0 && rc == SL_OK && job->again != NULL)
        sl_cli_print_wrapped(&c->out, _("left for later: %s; continue without --again\n"),
                             sl_amount_format_bytes(sent->left_bytes).text);
    if (sent->left_bytes > 0 && !sent->full && job->again == NULL) {
        if (!job->courier && !has_early_roll(sent))
            sl_cli_print_wrapped(&c->out, "%s",
                                 _("There is no roll of proxy clips to send first. On Linux, "
                                   "offload with --shrink to make one.\n"));
        sl_cli_print_wrapped(&c->out,
                             _("left for later: %s; run the same command again to continue\n"),
                             sl_amount_format_bytes(sent->left_bytes).text);
        if (!job->courier)
            print_estimated_upload_time(c, sent->left_bytes);
    }
    if (sent->unknown_packs > 0 && rc == SL_OK)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("This key sends only its own rolls. Those of another or an earlier kit go with that "
              "kit, or with a member's key folder.\n"));
}

static void print_request(struct sl_cli *c, const struct sl_parcels_request *request)
{
    if (request->left_bytes > 0)
        sl_cli_print_wrapped(&c->out,
                             _("originals that the editor has asked for: %s; still to pack: %s\n"),
                             sl_amount_format_bytes(request->bytes).text,
                             sl_amount_format_bytes(request->left_bytes).text);
    else if (request->bytes > 0)
        sl_cli_print_wrapped(&c->out,
                             _("originals that the editor has asked for: %s, all in parcels\n"),
                             sl_amount_format_bytes(request->bytes).text);
    if (request->other_roll_count > 0)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("The editor also asks for these rolls. Give the message to the kit "
              "that backed them up, or to a member who has one of their disks:\n"));
    for (size_t i = 0; i < request->other_roll_count; i++)
        sl_cli_print(&c->out, "  %s\n", request->other_rolls[i]);
}

static void print_result(struct sl_cli *c, const struct sl_parcels_send *job,
                         const struct sl_parcels_sent *sent, sl_rc rc)
{
    for (size_t i = 0; i < sent->roll_count && job->again == NULL; i++)
        if (lists_every_roll(c, job) || rc != SL_OK || is_left_behind(sent, &sent->rolls[i]))
            print_roll(c, &sent->rolls[i]);
    if (sent->parcel_count > 0 && !job->dry_run) {
        sl_cli_print(&c->out, _("written: %s, series %s, numbers:"),
                     sl_amount_format_bytes(sent->bytes).text, sent->series);
        print_parcel_number_ranges(c, sent->numbers, sent->parcel_count);
        sl_cli_print_wrapped(
            &c->out, "%s",
            job->courier
                ? _("These parcels are not abroad yet: eject the disk, and give it to the "
                    "courier.\n")
                : _("These parcels are not abroad yet: upload them, the lowest numbers first.\n"));
        if (c->out.verbose)
            sl_cli_print_wrapped(&c->out, "%s",
                                 _("The receiver gets a code for each roll that arrives. Record it "
                                   "with --arrived CODE.\n"));
    }
    if (sent->parcel_count > 0 && sent->needs_earlier)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("The receiver may need the earlier parcels to use these.\n"));
    if (rc == SL_OK)
        print_how_to_replace_lost_parcels(c, sent);
    print_request(c, &sent->request);
    print_footage_not_yet_packed(c, job, sent, rc);
}

static void write_rolls_json(struct sl_json_writer *writer, const struct sl_parcels_sent *sent)
{
    sl_json_begin_array(writer, "rolls");
    for (size_t i = 0; i < sent->roll_count; i++) {
        const struct sl_parcels_roll *roll = &sent->rolls[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "number", roll->number);
        sl_json_put_string(writer, "state", STATE_CODES[roll->state]);
        sl_json_put_bool(writer, "confirmed", roll->is_confirmed);
        sl_json_put_bool(writer, "proxy", roll->is_proxy);
        sl_json_put_bool(writer, "early", roll->goes_early);
        sl_json_put_bool(writer, "packed_earlier", roll->was_packed_earlier);
        sl_json_put_bool(writer, "finished", roll->is_finished);
        sl_json_put_bool(writer, "forgotten", roll->is_forgotten);
        sl_json_put_u64(writer, "packs", roll->packs);
        sl_json_put_u64(writer, "packed", roll->packed);
        sl_json_put_u64(writer, "first_parcel", roll->first_parcel);
        sl_json_put_u64(writer, "last_parcel", roll->last_parcel);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_request_json(struct sl_json_writer *writer,
                               const struct sl_parcels_request *request)
{
    if (!request->exists)
        return;
    sl_json_begin_object(writer, "request");
    sl_json_put_u64(writer, "bytes", request->bytes);
    sl_json_put_u64(writer, "left_bytes", request->left_bytes);
    sl_json_put_string(writer, "earlier_parcels", request->earlier_parcels);
    sl_json_begin_array(writer, "other_rolls");
    for (size_t i = 0; i < request->other_roll_count; i++)
        sl_json_put_string(writer, NULL, request->other_rolls[i]);
    sl_json_end(writer);
    sl_json_end(writer);
}

static void write_parcels_json(struct sl_json_writer *writer, const struct sl_parcels_sent *sent)
{
    sl_json_put_string(writer, "series", sent->series);
    sl_json_put_u64(writer, "parcels", sent->parcel_count);
    sl_json_begin_array(writer, "numbers");
    for (size_t i = 0; i < sent->parcel_count; i++)
        sl_json_put_u64(writer, NULL, sent->numbers[i]);
    sl_json_end(writer);
    sl_json_put_u64(writer, "bytes", sent->bytes);
    sl_json_put_u64(writer, "upload_seconds", estimate_upload_seconds(sent->bytes));
    sl_json_put_u64(writer, "left_bytes", sent->left_bytes);
    sl_json_put_u64(writer, "early_bytes", sent->early_bytes);
    sl_json_put_u64(writer, "early_left_bytes", sent->early_left_bytes);
    sl_json_put_u64(writer, "early_rolls_left", sent->early_rolls_left);
    sl_json_put_string(writer, "last_batch", sent->last_batch);
    sl_json_put_u64(writer, "left_out", sent->left_out);
    sl_json_put_u64(writer, "unknown_packs", sent->unknown_packs);
    sl_json_put_bool(writer, "full", sent->full);
    sl_json_put_bool(writer, "needs_earlier", sent->needs_earlier);
    sl_json_put_bool(writer, "all_arrived", sent->all_arrived);
}

static sl_rc make_parcels(struct sl_cli *c, const struct sl_cli_parcel_options *options,
                          struct sl_parcels_sent *sent, struct sl_err *err)
{
    struct plan_printer printer = { c, options->courier };
    struct sl_parcels_send job = { .at = c->at,
                                   .folder = options->folder,
                                   .again = options->again,
                                   .used_in = options->used_in,
                                   .used_in_count = options->used_in_count,
                                   .courier = options->courier,
                                   .dry_run = options->dry_run,
                                   .planned = print_parcel_plan,
                                   .ctx = &printer };

    if (optind < c->argc)
        SL_TRY(sl_cli_get_one_or_more_args(c, "ROLL", &job.rolls, &job.roll_count, err));
    if (options->budget != NULL)
        SL_TRY(sl_cli_parse_size(options->budget, "--budget", &job.budget, err));
    if (options->parcel_size != NULL)
        SL_TRY(sl_cli_parse_size(options->parcel_size, "--parcel-size", &job.parcel_bytes, err));
    const sl_rc rc = sl_write_parcels(c->sl, &job, sent, err);
    sl_cli_erase_progress(&c->out);
    if (sent->cut.file_count > 0)
        sl_cli_show_clips_used_in_cut(&c->out, sl_cli_json_begin(&c->out, "send"), &sent->cut,
                                      false);
    if (sent->has_result) {
        print_result(c, &job, sent, rc);
        write_parcels_json(sl_cli_json_begin(&c->out, "send"), sent);
    }
    return rc;
}

static void print_unconfirmed_rolls(struct sl_cli *c, const struct sl_parcels_sent *sent)
{
    for (size_t i = 0; i < sent->roll_count; i++)
        if (!sent->rolls[i].is_confirmed)
            sl_cli_print(&c->out,
                         _("A roll's number cannot be checked: ask the receiver for its code.\n"
                           "Roll %s is now left off the courier's disk, and out of uploads.\n"
                           "  if it has not arrived, use: --parcels DIR --courier %s\n"),
                         sent->rolls[i].number, sent->rolls[i].number);
}

static void print_new_request(struct sl_cli *c, const struct sl_parcels_request *request)
{
    print_request(c, request);
    if (request->left_bytes > 0)
        sl_cli_print_wrapped(&c->out, "%s",
                             _("The next parcels bring them, after the proxy clips.\n"));
    if (request->earlier_parcels[0] != '\0')
        sl_cli_print(&c->out,
                     _("The editor still waits for parcels that were made earlier.\n"
                       "  if they are lost, make them again with: --parcels DIR --again %s\n"),
                     request->earlier_parcels);
}

static sl_rc mark_named_rolls_arrived(struct sl_cli *c, bool dry_run, struct sl_parcels_sent *sent,
                                      struct sl_err *err)
{
    const char *const *rolls = NULL;
    size_t count = 0;

    SL_TRY(sl_cli_get_one_or_more_args(c, "CODE", &rolls, &count, err));
    const sl_rc rc = sl_parcels_mark_arrived(c->sl, &c->at, rolls, count, dry_run, sent, err);
    if (sent->lost_parcels != NULL)
        sl_json_put_string(sl_cli_json_begin(&c->out, "send"), "again", sent->lost_parcels);
    if (sent->lost_by_hand != NULL)
        sl_json_put_string(sl_cli_json_begin(&c->out, "send"), "again_by_hand", sent->lost_by_hand);
    if (!sent->has_result)
        return rc;
    sl_cli_erase_progress(&c->out);
    /* A whole message has every code of the film, so it is only summed up. */
    const bool lists_codes = sent->abroad.answer <= SL_WRAP_NOT_WHOLE || c->out.verbose;
    for (size_t i = 0; i < sent->roll_count && lists_codes; i++)
        print_roll(c, &sent->rolls[i]);
    print_unconfirmed_rolls(c, sent);
    for (size_t i = 0; i < sent->other_code_count && lists_codes; i++)
        sl_cli_print(&c->out, _("%s  not recorded: give this code to the key that sent its roll\n"),
                     sent->other_codes[i]);
    print_new_request(c, &sent->request);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "send");
    sl_cli_show_answer_abroad(&c->out, writer, &sent->abroad);
    sl_json_begin_array(writer, "other_codes");
    for (size_t i = 0; i < sent->other_code_count; i++)
        sl_json_put_string(writer, NULL, sent->other_codes[i]);
    sl_json_end(writer);
    return rc;
}

static bool has_packing_option(const struct sl_cli_parcel_options *options)
{
    return options->folder != NULL || options->budget != NULL || options->parcel_size != NULL ||
           options->again != NULL || options->used_in_count > 0 || options->courier;
}

bool sl_cli_has_parcel_option(const struct sl_cli_parcel_options *options)
{
    return has_packing_option(options) || options->arrived;
}

sl_rc sl_cli_send_parcels(struct sl_cli *c, const struct sl_cli_parcel_options *options,
                          struct sl_err *err)
{
    SL_AUTO_CLEAR(parcels_sent) sent = { 0 };

    if (options->arrived && has_packing_option(options))
        return sl_fail(err, SL_E_USAGE,
                       _("--arrived makes no parcels: give it only the rolls that have arrived"));
    if (!options->arrived && options->folder == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("these options need a folder for the parcels: add --parcels DIR"));
    SL_TRY(sl_cli_use_default_kit(c, err));
    const sl_rc rc = options->arrived ? mark_named_rolls_arrived(c, options->dry_run, &sent, err)
                                      : make_parcels(c, options, &sent, err);
    if (!sent.has_result)
        return rc;
    if (options->dry_run)
        sl_cli_print(&c->out, "%s", _("dry run: nothing was written\n"));
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "send");
    sl_json_put_bool(writer, "dry_run", options->dry_run);
    write_rolls_json(writer, &sent);
    write_request_json(writer, &sent.request);
    return rc;
}
