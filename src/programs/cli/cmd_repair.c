/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight repair: verifies the keepers' data, rebuilds what is missing or damaged, and says what
 * is left for a person to do.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/health_line.h"
#include "cli/message_json.h"

const char *sl_cmd_repair_help(void)
{
    return _("find and rebuild missing or damaged data at the keepers\n"
             "\n"
             "Plug in the disks, and run it at least once a year. You can stop it at any time;\n"
             "the next run continues there.\n"
             "\n"
             "example: safelight repair\n"
             "\n"
             "usage: safelight repair [--budget SIZE] [--dry-run]\n"
             "       safelight repair --lost ROLL [--dry-run]\n"
             "       safelight repair --lost-entries [--dry-run]\n"
             "\n"
             "Nothing at a keeper is overwritten or deleted. If the keepers disagree about a\n"
             "pack, it is reported and never copied.\n"
             "\n"
             "  --budget SIZE   stop verifying after reading this much, such as 500M or 20G;\n"
             "                  with 0, only rebuild what is known to be missing or damaged\n"
             "  --lost ROLL     stop counting a roll that is beyond repair, or whose offload\n"
             "                  can never finish; deletes nothing\n"
             "  --lost-entries  stop counting the journal entries that every keeper has lost\n"
             "  --dry-run       show what would be done, and change nothing\n"
             "\n"
             "The last line is the production's health. Exit 0: good; 7: weak, not verified\n"
             "yet, or a keeper could not be repaired; 4: damaged or disputed.\n");
}

static void warn_keeper_unreachable(struct sl_cli_out *o, const struct sl_repaired_keeper *k)
{
    const struct sl_cli_safe_text name = sl_cli_escape(k->alias);
    const struct sl_tag *tag =
        SL_TAG("keeper-unreachable", .keeper = name.text, .cause = SL_MESSAGE_AS_ERROR(k->trouble));
    char first_line[sizeof name.text + 300];

    if (sl_meaning_is_refusal(&k->trouble_meaning)) {
        sl_cli_warn(o, tag, _("keeper '%s' is unreachable: %s"), name.text, k->trouble);
        return;
    }
    if (k->reached != 0)
        (void)snprintf(first_line, sizeof first_line,
                       _("keeper '%s' is unreachable; it last answered on %s"), name.text,
                       sl_cli_format_local_time(k->reached).text);
    else
        (void)snprintf(first_line, sizeof first_line, _("keeper '%s' is unreachable"), name.text);
    sl_cli_warn(o, tag,
                _("%s%s%s\n"
                  "  connect it and run repair again; if it is gone for good, replace it:\n"
                  "    safelight keeper lost %s\n"
                  "    safelight keeper add NAME=PLACE"),
                first_line, k->trouble[0] != '\0' ? "\n  " : "", k->trouble,
                sl_shell_quoted(k->alias).text);
}

static void warn_if_keeper_not_repairable(struct sl_cli_out *o, const struct sl_repaired_keeper *k)
{
    const struct sl_cli_safe_text name = sl_cli_escape(k->alias);

    if (k->obstacle == SL_OBSTACLE_CREDENTIALS)
        sl_cli_warn(o,
                    SL_TAG("keeper-not-writable", .keeper = name.text,
                           .cause = SL_MESSAGE_AS_ERROR(k->trouble)),
                    _("keeper '%s' needs repair, but this key folder may not write there%s%s\n"
                      "  ask the administrator to run: safelight repair"),
                    name.text, k->trouble[0] != '\0' ? "\n  " : "", k->trouble);
    else if (k->obstacle == SL_OBSTACLE_STORAGE)
        sl_cli_warn(
            o,
            SL_TAG("keeper-refuses", .keeper = name.text, .cause = SL_MESSAGE_AS_ERROR(k->trouble)),
            _("keeper '%s' needs repair, but cannot store anything\n"
              "  %s\n"
              "  check its write access; if it is full, delete nothing, and replace it "
              "with a larger disk"),
            name.text, k->trouble);
    else if (k->obstacle == SL_OBSTACLE_NAMES)
        sl_cli_warn(o, SL_TAG("keeper-worn-out", .keeper = name.text),
                    _("keeper '%s' has damaged the same file four times, and cannot be repaired\n"
                      "  the administrator replaces it with another disk or server:\n"
                      "    safelight keeper add NAME=PLACE --replaces %s"),
                    name.text, sl_shell_quoted(k->alias).text);
}

/* Returns true if some packs can be rebuilt only from a keeper that is marked as lost but still
 * answers. Repair does not read such a keeper. The health counts its data, because `keeper fill`
 * can read it. */
static bool can_rebuild_only_from_lost_keeper(const struct sl_repaired *r)
{
    bool any_lost = false;

    for (unsigned i = 0; i < r->keeper_count; i++)
        any_lost |= r->keepers[i].lost;
    return any_lost && r->unbuilt_packs > 0 && r->health.level == SL_HEALTH_WEAK &&
           r->health.restorable && r->health.given_up == 0;
}

static void print_repair_warnings(struct sl_cli *c, const struct sl_repaired *r)
{
    struct sl_cli_out *o = &c->out;

    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_repaired_keeper *k = &r->keepers[i];
        if (k->unreachable)
            warn_keeper_unreachable(o, k);
        warn_if_keeper_not_repairable(o, k);
        if (k->cached)
            sl_cli_warn(
                o, SL_TAG("keeper-cached", .keeper = sl_cli_escape(k->alias).text),
                c->out.os->cannot_bypass_cache
                    ? _("Windows may have read the data of keeper '%s' from its cache, so the copy "
                        "on its disk is not proved: to prove it, run 'safelight check' on Linux")
                    : _("keeper '%s' was read through a cache, as on NTFS or a RAM disk, so damage "
                        "on its disk may go unnoticed\n"
                        "  if it is a USB disk, eject it and plug it in again just before a "
                        "repair"),
                sl_cli_escape(k->alias).text);
    }
    /* If the health is good, any data that cannot be rebuilt belongs to rolls that the user gave
     * up, and needs no warning. */
    if (r->unbuilt_packs + r->lost_entries > 0 && r->health.level != SL_HEALTH_GOOD)
        sl_cli_warn(o, SL_TAG("cannot-rebuild"),
                    _("%s cannot be rebuilt from the reachable keepers"),
                    sl_amount_format_items(r->unbuilt_packs, r->lost_entries).text);
    if (can_rebuild_only_from_lost_keeper(r))
        sl_cli_warn(o, SL_TAG("lost-keeper-needed"), "%s",
                    _("some shards can be rebuilt only from a keeper that is marked as lost or "
                      "cancelled, and "
                      "repair does not read such a keeper\n"
                      "  leave it connected, and run for each keeper that lacks shards: safelight "
                      "keeper fill NAME"));
    if (r->disputed_packs + r->disputed_entries > 0)
        sl_cli_warn(o, SL_TAG("copy-forged"),
                    _("not copied: %s, because the keepers disagree about the content; somebody "
                      "who has the journal key has altered a copy"),
                    sl_amount_format_items(r->disputed_packs, r->disputed_entries).text);
}

static void print_keeper_repair(struct sl_cli_out *o, const struct sl_repaired_keeper *k,
                                bool dry_run)
{
    const uint64_t shards = k->missing_shards + k->damaged_shards,
                   entries = k->missing_entries + k->damaged_entries;
    char damage[400];

    (void)snprintf(damage, sizeof damage,
                   dry_run ? _("missing or damaged: %s; would be rebuilt: %s")
                           : _("missing or damaged: %s; rebuilt: %s"),
                   sl_amount_format_objects(shards, entries).text,
                   sl_amount_format_objects(k->rebuilt_shards, k->copied_entries).text);
    sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(k->alias).text,
                 k->cancelled           ? _("cancelled, and not counted")
                 : k->lost              ? _("permanently lost")
                 : shards + entries > 0 ? damage
                 : k->unreachable       ? _("unreachable")
                                        : _("no damage found"));
}

static void print_repair_result(struct sl_cli_out *o, const struct sl_repaired *r, bool dry_run)
{
    if (r->sent_objects > 0)
        sl_cli_print_wrapped(o, _("files that were waiting here, and were sent: %ju\n"),
                             (uintmax_t)r->sent_objects);
    sl_cli_print_wrapped(o,
                         dry_run ? _("would be verified: %s (%s to read, %s to write)\n")
                                 : _("verified: %s (%s read, %s written)\n"),
                         sl_amount_format_items(r->verified_packs, r->verified_entries).text,
                         sl_amount_format_bytes(r->read_bytes).text,
                         sl_amount_format_bytes(r->written_bytes).text);
    for (unsigned i = 0; i < r->keeper_count; i++)
        if ((r->other_sets >> i & 1) != 0 && !r->keepers[i].lost)
            sl_cli_print(o, "  %-16s %s\n", sl_cli_escape(r->keepers[i].alias).text,
                         _("not verified now: its set of disks is not connected"));
        else
            print_keeper_repair(o, &r->keepers[i], dry_run);
    if (!r->finished && !dry_run)
        sl_cli_print_wrapped(
            o,
            _("this repair stopped at its --budget limit; the next repair continues from there\n"));
}

static void write_keeper_json(struct sl_json_writer *writer, const struct sl_repaired_keeper *k,
                              bool other_set)
{
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "name", "name64", k->alias);
    sl_json_put_bool(writer, "away", k->unreachable);
    sl_json_put_bool(writer, "other_set", other_set);
    sl_json_put_bool(writer, "lost", k->lost);
    sl_json_put_bool(writer, "cached", k->cached);
    sl_json_put_i64(writer, "reached", k->reached);
    sl_json_put_string(writer, "obstacle", sl_cli_repair_obstacle_json_name((int)k->obstacle));
    sl_json_put_u64(writer, "missing_shards", k->missing_shards);
    sl_json_put_u64(writer, "damaged_shards", k->damaged_shards);
    sl_json_put_u64(writer, "rebuilt_shards", k->rebuilt_shards);
    sl_json_put_u64(writer, "missing_entries", k->missing_entries);
    sl_json_put_u64(writer, "damaged_entries", k->damaged_entries);
    sl_json_put_u64(writer, "copied_entries", k->copied_entries);
    sl_cli_json_message(writer, "trouble", k->trouble);
    sl_cli_message_put(writer, "trouble_message", k->trouble, &k->trouble_meaning);
    sl_json_end(writer);
}

static void write_repair_json(struct sl_json_writer *writer, const struct sl_repaired *r,
                              bool dry_run)
{
    sl_json_put_bool(writer, "dry_run", dry_run);
    sl_json_put_bool(writer, "finished", r->finished);
    sl_json_put_u64(writer, "verified_packs", r->verified_packs);
    sl_json_put_u64(writer, "verified_entries", r->verified_entries);
    sl_json_put_u64(writer, "sent_objects", r->sent_objects);
    sl_json_put_u64(writer, "read_bytes", r->read_bytes);
    sl_json_put_u64(writer, "written_bytes", r->written_bytes);
    sl_json_put_u64(writer, "unbuilt_packs", r->unbuilt_packs);
    sl_json_put_u64(writer, "lost_entries", r->lost_entries);
    sl_json_put_u64(writer, "disputed_packs", r->disputed_packs);
    sl_json_put_u64(writer, "disputed_entries", r->disputed_entries);
    sl_json_put_u64(writer, "waiting_packs", r->waiting_packs);
    sl_json_put_u64(writer, "waiting_entries", r->waiting_entries);
    sl_json_put_u64(writer, "revoked_rolls", r->revoked_rolls);
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < r->keeper_count; i++)
        write_keeper_json(writer, &r->keepers[i], (r->other_sets >> i & 1) != 0);
    sl_json_end(writer);
}

static sl_rc run_repair(struct sl_cli *c, const struct sl_repair *job, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "repair");
    /* With --quiet the summary is omitted, because cron mails any output to the user. */
    const bool should_print = !c->out.quiet || job->dry_run;
    char line[SL_CLI_HEALTH_BYTES];
    struct sl_repaired r;

    const sl_rc rc = sl_repair_run(c->sl, job, &r, err);
    if (!r.ran)
        return rc;
    sl_cli_erase_progress(&c->out);
    print_repair_warnings(c, &r);
    if (should_print) {
        print_repair_result(&c->out, &r, job->dry_run);
        sl_cli_health_print(c, &r.health, &r.detail);
    }
    write_repair_json(writer, &r, job->dry_run);
    sl_cli_health_json(c, writer, &r.health, &r.detail);
    if (r.health.level == SL_HEALTH_GOOD)
        return rc;
    sl_cli_health_format(c, &r.health, &r.detail, line, sizeof line);
    /* If the text is too long for an error message, drop the names of the unreachable keepers, so
     * that the advised command is not cut off. The warnings have already shown those names. */
    if (strlen(line) >= sizeof err->text) {
        r.detail.unreachable_count = 0;
        sl_cli_health_format(c, &r.health, &r.detail, line, sizeof line);
    }
    if (should_print)
        sl_cli_mark_verdict_printed(&c->out, line);
    return sl_fail_as(err, rc, SL_TAG("health-not-good"), "%s", line);
}

static sl_rc give_up_lost_data(struct sl_cli *c, const struct sl_give_up *job, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "repair");
    struct sl_given_up result;

    SL_TRY(sl_repair_give_up(c->sl, job, &result, err));
    sl_cli_erase_progress(&c->out);
    if (job->roll != NULL)
        sl_cli_print_wrapped(
            &c->out,
            job->dry_run ? _("roll %s would be given up: its card would drop out of the film's "
                             "health, and of the comparison with the receiver's messages\n")
                         : _("roll %s is given up: in this key folder, its card drops out of the "
                             "film's health, and of the comparison with the receiver's messages. "
                             "Nothing was deleted\n"),
            result.number);
    else
        sl_cli_print_wrapped(&c->out, "%s",
                             job->dry_run
                                 ? _("the lost journal entries would be given up\n")
                                 : _("the lost journal entries are given up: this key folder "
                                     "no longer counts them. Nothing was deleted\n"));
    sl_cli_health_print(c, &result.health, &result.detail);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_string(writer, "number", result.number);
    sl_cli_health_json(c, writer, &result.health, &result.detail);
    return SL_OK;
}

sl_rc sl_cmd_repair(struct sl_cli *c, struct sl_err *err)
{
    struct sl_repair job = { 0 };
    const char *budget = NULL, *lost = NULL;
    bool lost_entries = false;
    const struct sl_cli_option options[] = {
        { "budget", .text = &budget },
        { "lost", .text = &lost, .is_path = true },
        { "lost-entries", .flag = &lost_entries },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_check_option_allowed(budget != NULL, lost == NULL, "--budget", "--lost", err));
    SL_TRY(sl_cli_check_option_allowed(budget != NULL, !lost_entries, "--budget", "--lost-entries",
                                       err));
    SL_TRY(
        sl_cli_check_option_allowed(lost != NULL, !lost_entries, "--lost", "--lost-entries", err));
    if (lost != NULL || lost_entries)
        return give_up_lost_data(c, &(struct sl_give_up){ c->at, lost, job.dry_run }, err);
    job.at = c->at;
    job.limited = budget != NULL;
    if (job.limited && strcmp(budget, "0") != 0)
        SL_TRY(sl_cli_parse_size(budget, "--budget", &job.budget, err));
    return run_repair(c, &job, err);
}
