/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight kit: creates, lists and revokes kits (write-only key files), and decides on the work of
 * revoked and unknown keys.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/kit_believe.h"
#include "cli/work_question.h"

const char *sl_cmd_kit_help(void)
{
    return _("create or revoke a kit, which can write but not read\n"
             "\n"
             "The administrator makes a kit for each crew. With this key file, a machine can\n"
             "offload to the given lockers, but cannot read, list or confirm what it has sent.\n"
             "\n"
             "example: safelight kit camera --out cam.kit\n"
             "\n"
             "usage: safelight kit LOCKER... --out FILE [--name NAME]\n"
             "       safelight kit revoke NAME [--undo N] [--answer ID=ANSWER]... [--dry-run]\n"
             "       safelight kit revoke NAME --again\n"
             "       safelight kit believe [ID...] [--reject | --reject-all] [--dry-run]\n"
             "       safelight kit believe --reject-unknown | --rejected\n"
             "       safelight kit list\n"
             "\n"
             "A kit is refused until a quorum of trustees have accepted: nobody might be able\n"
             "to decrypt its footage. A kit does not know keepers that are added later.\n"
             "\n"
             "A revoked kit still says \"safe to format\", so give the crew a new kit first.\n"
             "revoke shows the kit's work, and at a terminal asks whether the crew did it.\n"
             "\n"
             "believe lists the undecided work of revoked and unknown keys. With IDs, it\n"
             "records that the key's owner did that work. This is final, so ask first.\n"
             "\n"
             "      --out FILE                  where to write the kit; must not exist\n"
             "      --name NAME                 its name in the journal (default: FILE's name)\n"
             "      --before-acceptance         make it before a quorum has accepted, at that\n"
             "                                  risk\n"
             "      --again                     trust everything that the kit has written\n"
             "                                  since it was revoked, no matter who used it\n"
             "      --undo N                    revoke: answer no to the first N items\n"
             "      --answer ID=ANSWER          revoke: yes, no or unsure (see: seized)\n"
             "      --answer-file FILE          the same, with one ID=ANSWER on each line\n"
             "      --dry-run                   revoke, believe: show the work; change nothing\n"
             "      --reject                    the key's owner did not do this work\n"
             "      --reject-all                reject all undecided work of its key, now and\n"
             "                                  later\n"
             "      --reject-unknown            the same for all unknown keys\n"
             "      --rejected                  list the rejected work, to change a no\n"
             "      --new-passphrase-file FILE  the kit's passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the kit without a passphrase\n");
}

struct kit_args {
    struct sl_kit_make job;
    bool again, reject, reject_all, reject_unknown, rejected, dry_run;
    struct sl_cli_work_options work;
};

static sl_rc create_kit(struct sl_cli *c, const struct sl_kit_make *job, struct sl_err *err)
{
    struct sl_kit_made made = { 0 };

    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job->out, err));
    SL_TRY(sl_kit_make_one(c->sl, job, &made, err));
    struct sl_cli_safe_text alias = sl_cli_escape(made.alias), out = sl_cli_escape(job->out);
    sl_cli_print(&c->out, _("kit '%s' is in '%s': it can only write (lockers: %zu)\n"), alias.text,
                 out.text, job->locker_count);
    sl_cli_print_needed_version(&c->out);
    sl_cli_warn_if_only_key(c, made.only_key);
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "kit", "make");
    sl_cli_json_name(writer, "alias", "alias64", made.alias);
    sl_cli_json_name(writer, "out", "out64", job->out);
    sl_cli_needed_version_json(writer);
    sl_json_put_u64(writer, "lockers", job->locker_count);
    sl_json_put_u64(writer, "accepted", made.accepted);
    sl_json_put_u64(writer, "quorum", made.need);
    sl_json_put_bool(writer, "opened", made.opened);
    sl_json_put_string(writer, "only_key", sl_cli_only_key_json_value(made.only_key));
    return SL_OK;
}

static sl_rc revoke_kit(struct sl_cli *c, const char *name, const struct kit_args *args,
                        struct sl_err *err)
{
    struct sl_cli_work_question q = { .c = c,
                                      .writer =
                                          sl_cli_json_begin_subcommand(&c->out, "kit", "revoke"),
                                      .options = args->work,
                                      .dry_run = args->dry_run };
    const struct sl_key_revoke job = { .name = name, .kit = true, .again = args->again };
    struct sl_member_revoked r = { 0 };

    SL_TRY(sl_cli_work_revoke_key(&q, job, &r, err));
    if (args->dry_run)
        return SL_OK;
    sl_cli_print_wrapped(
        &c->out,
        _("kit '%s' is revoked: anything that it writes from now on is listed, but marked as "
          "untrusted\n"
          "  earlier data that remains trusted (times the kit was used: %llu, parts of rolls: "
          "%llu)\n"
          "  it will still call cards safe to format, but they are not: give the crew a new kit\n"),
        sl_cli_escape(name).text, (unsigned long long)r.sessions, (unsigned long long)r.parts);
    return SL_OK;
}

static sl_rc run_trust_decision(struct sl_cli *c, const struct kit_args *args, struct sl_err *err)
{
    const enum sl_decision decision = args->reject_unknown ? SL_DECISION_REJECT_UNKNOWN
                                      : args->reject_all   ? SL_DECISION_REJECT_KEY
                                      : args->reject       ? SL_DECISION_REJECT
                                                           : SL_DECISION_ACCEPT;

    if (args->reject + args->reject_all + args->reject_unknown > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("give only one of --reject, --reject-all and --reject-unknown"));
    if (args->rejected)
        return sl_cli_kit_believe_list(c, true, err);
    return sl_cli_kit_believe(c, decision, args->job.lockers + 1, args->job.locker_count - 1,
                              args->dry_run, err);
}

static sl_rc list_kits(struct sl_cli *c, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin_subcommand(&c->out, "kit", "list");

    return sl_cli_list_key_holders(c, writer, true, err);
}

static sl_rc parse_kit_options(struct sl_cli *c, struct kit_args *args, struct sl_err *err)
{
    struct sl_kit_make *job = &args->job;
    const struct sl_cli_option options[] = {
        { "out", .text = &job->out },
        { "name", .text = &job->alias },
        { "before-acceptance", .flag = &job->before_acceptance },
        { "again", .flag = &args->again },
        { "reject", .flag = &args->reject },
        { "reject-all", .flag = &args->reject_all },
        { "reject-unknown", .flag = &args->reject_unknown },
        { "rejected", .flag = &args->rejected },
        { "dry-run", .flag = &args->dry_run },
        SL_CLI_WORK_OPTIONS(&args->work),
        SL_CLI_NEW_PASSPHRASE_OPTIONS(job),
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_check_new_passphrase_args(&job->new_from, job->new_no_passphrase, err));
    job->at = c->at;
    return SL_OK;
}

/* The first argument may be a mistyped subcommand and not a locker's name, so the error suggests a
 * similar subcommand. */
static sl_rc fail_missing_out_option(const char *first_operand, struct sl_err *err)
{
    static const char *const subcommands[] = { "revoke", "believe", "list", NULL };
    const char *suggestion = sl_cli_suggest_name(first_operand, subcommands);

    if (suggestion != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("kit needs --out FILE: where to write the kit\n"
                         "  did you mean 'kit %s'?"),
                       suggestion);
    return sl_fail(err, SL_E_USAGE, _("kit needs --out FILE: where to write the kit"));
}

sl_rc sl_cmd_kit(struct sl_cli *c, struct sl_err *err)
{
    struct kit_args args = { .job.new_from.fd = -1 };
    struct sl_kit_make *job = &args.job;

    SL_TRY(parse_kit_options(c, &args, err));
    SL_TRY(sl_cli_get_one_or_more_args(c, "LOCKER...", &job->lockers, &job->locker_count, err));
    const char *first = job->lockers[0], *second = job->lockers[1];
    /* A locker may also be named "revoke", "believe" or "list". The argument is a subcommand only
     * if --out is absent. */
    const bool is_trust_decision = strcmp(first, "believe") == 0 && job->out == NULL;
    if (!is_trust_decision && (args.reject || args.reject_all || args.reject_unknown))
        return sl_fail(
            err, SL_E_USAGE,
            _("--reject, --reject-all and --reject-unknown can only be used with: kit believe"));
    const bool revokes = strcmp(first, "revoke") == 0 && job->out == NULL;
    const char *usage = job->out != NULL ? "--out" : first;
    SL_TRY(sl_cli_work_check_options(&args.work, revokes, usage, err));
    SL_TRY(sl_cli_check_option_allowed(args.dry_run, revokes || is_trust_decision, "--dry-run",
                                       usage, err));
    if (args.rejected && (!is_trust_decision || job->locker_count > 1 || args.reject ||
                          args.reject_all || args.reject_unknown))
        return sl_fail(err, SL_E_USAGE,
                       _("--rejected only lists work, and takes no ID or answer: safelight kit "
                         "believe --rejected"));
    if (revokes) {
        if (job->locker_count != 2)
            return sl_fail(err, SL_E_USAGE, _("kit revoke needs one NAME: the name of the kit"));
        return revoke_kit(c, second, &args, err);
    }
    if (args.again)
        return sl_fail(err, SL_E_USAGE, _("--again can only be used with: kit revoke NAME"));
    if (is_trust_decision)
        return run_trust_decision(c, &args, err);
    if (strcmp(first, "list") == 0 && job->locker_count == 1 && job->out == NULL)
        return list_kits(c, err);
    if (job->out == NULL)
        return fail_missing_out_option(first, err);
    return create_kit(c, job, err);
}
