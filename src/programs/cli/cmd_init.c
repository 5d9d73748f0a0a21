/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight init: creates a production, with or without trustees.
 */
#include <safelight.h>

#include "api/prepare_disk.h"
#include "base/message.h"
#include "base/raid_plan.h"
#include "cli/cmd.h"
#include "cli/init_key_copy.h"
#include "cli/recovery_phrase.h"

const char *sl_cmd_init_help(void)
{
    return _("create a production, with keepers, lockers and trustees\n"
             "\n"
             "Plug in your disks, and type `safelight init`. It asks which disk is for what,\n"
             "and writes nothing until you confirm. Or name the keepers (storage locations):\n"
             "\n"
             "example: safelight init night --need 1 --locker camera --keeper a=/media/a \\\n"
             "                   --keeper b=/media/b --keeper c=/media/c\n"
             "         safelight home abroad --out /media/stick/safelight\n"
             "\n"
             "usage: safelight init\n"
             "       safelight init ALIAS --keeper NAME=URL... --need K --locker NAME...\n"
             "                      [--trustee CONTACT... --quorum T]\n"
             "                      [--grant LOCKER=CONTACT]...\n"
             "\n"
             "ALIAS is the production's name on this machine only. Any K of the keepers can\n"
             "restore the film. A card is safe to format only when K+1 keepers hold it.\n"
             "\n"
             "Any T of the trustees can unlock a locker together, and fewer cannot. Without\n"
             "--trustee, this key folder holds every key: keep it far from the set.\n"
             "\n"
             "      --keeper NAME=URL[,device=D][,operator=O][,country=C]\n"
             "                           a keeper: a folder, or the address of a server\n"
             "                           (davs://, sftp://, s3://, keep://). The labels show\n"
             "                           which keepers one raid would take\n"
             "      --keeper NAME=@FILE[,...]\n"
             "                           the same, from a keeper's invitation in FILE: its\n"
             "                           address, then its credentials (- is stdin)\n"
             "      --access NAME=FILE   credentials (keys, passwords, tokens) for keeper\n"
             "                           NAME, as lines of name=value. write.name, read.name\n"
             "                           and audit.name apply to one purpose; name=@PATH reads\n"
             "                           the value from a file\n"
             "      --proxy socks5h://ADDRESS:PORT\n"
             "                           always reach every keeper through this network proxy,\n"
             "                           also from kits; use @FILE if it has a password\n"
             "      --need K             keepers needed to restore the film (1 to 16)\n"
             "      --locker NAME        a named set of footage with its own key\n"
             "      --trustee [ALIAS=]CONTACT\n"
             "                           a trustee: the contact file that they gave you\n"
             "      --quorum T           trustees needed to unlock a locker\n"
             "      --grant LOCKER=CONTACT\n"
             "                           let the owner of this contact file read LOCKER from\n"
             "                           the start\n"
             "      --name NAME          your name in this key folder's contact file (default:\n"
             "                           `maker`)\n"
             "      --invitations DIR    where to write the invitations (default: next to each\n"
             "                           contact file)\n"
             "      --one-trustee-opens  confirm that T is 1: one trustee can unlock alone\n"
             "      --one-arrest-blocks  confirm that T is all of the trustees\n"
             "      --no-passphrase      store this key folder's keys without a passphrase\n"
             "      --way-back           store a recovery record at every keeper: your\n"
             "                           recovery phrase and such a keeper then restore your\n"
             "                           access (see safelight person)\n"
             "      --prepare-disk DIR   only create a keeper's folder in DIR, and print its\n"
             "                           name F. With --keeper NAME=DIR,prepared=F, that disk\n"
             "                           may be unplugged while the production is created\n"
             "      --dry-run            check everything; create nothing\n");
}

static sl_rc parse_init_options(struct sl_cli *c, struct sl_init *job, bool *store_recovery,
                                const char **disk_to_prepare, struct sl_err *err)
{
    const struct sl_cli_option options[] = {
        { "keeper", .list = &job->keepers, .count = &job->keeper_count, .is_path = true },
        { "access", .list = &job->access, .count = &job->access_count, .is_path = true },
        { "proxy", .text = &job->proxy },
        { "need", .number = &job->need, .max = SL_NEED_MAX },
        { "locker", .list = &job->lockers, .count = &job->locker_count },
        { "trustee", .list = &job->trustees, .count = &job->trustee_count, .is_path = true },
        { "quorum", .number = &job->quorum, .max = SL_TRUSTEES_MAX },
        { "grant", .list = &job->grants, .count = &job->grant_count },
        { "name", .text = &job->name },
        { "invitations", .text = &job->invitations, .is_path = true },
        { "one-trustee-opens", .flag = &job->one_trustee_unlocks },
        { "one-arrest-blocks", .flag = &job->one_arrest_blocks },
        { "no-passphrase", .flag = &c->at.no_passphrase },
        { "dry-run", .flag = &job->dry_run, .is_dry_run = true },
        { "way-back", .flag = store_recovery },
        { "prepare-disk", .text = disk_to_prepare },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    job->at = c->at;
    return SL_OK;
}

static struct sl_cli_invitation get_printable_invitation(const struct sl_init_done *result,
                                                         unsigned index)
{
    const struct sl_init_invited *invited = &result->invitations[index];

    return (struct sl_cli_invitation){ .alias = invited->alias,
                                       .out = invited->out,
                                       .contact_code = invited->contact_code,
                                       .invitation_code = invited->code,
                                       .inviter_code = result->admin_code,
                                       .trustee = invited->trustee };
}

static void print_init_result(struct sl_cli_out *o, const struct sl_init *job,
                              const struct sl_init_done *result)
{
    struct sl_cli_safe_text alias = sl_cli_escape(job->at.production);

    sl_cli_print(o,
                 job->dry_run ? _("production '%s' can be created: ")
                              : _("production '%s' was created: "),
                 alias.text);
    sl_cli_print(o,
                 N_("any %u of %zu keepers is enough to restore it\n",
                    "any %u of %zu keepers are enough to restore it\n", job->need),
                 job->need, job->keeper_count);
    sl_cli_print_quorum(o, result->quorum, result->trustees);
    for (unsigned i = 0; i < result->invited; i++) {
        struct sl_cli_invitation invitation = get_printable_invitation(result, i);
        sl_cli_print_invitation(o, &invitation);
    }
    if (result->invited > 0)
        sl_cli_advise_comparing_codes_aloud(
            o, _("Meet each of them, or call and make sure that you recognise their voice."));
}

static void advise_copying_key_folder(struct sl_cli *c, const struct sl_init *job)
{
    if (job->trustee_count == 0)
        sl_cli_warn_if_only_key(c, SL_KEY_HERE);
    else
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("Only this key folder can invite people, make kits and revoke keys. Make a copy\n"
              "now, and keep it abroad: safelight home abroad --out DIR\n"));
}

static void write_init_json(struct sl_json_writer *writer, const struct sl_init *job,
                            const struct sl_init_done *result)
{
    sl_cli_json_name(writer, "production", "production64", job->at.production);
    sl_json_put_u64(writer, "need", job->need);
    sl_json_put_u64(writer, "proposed_need",
                    sl_raid_propose_keepers_needed((unsigned)job->keeper_count));
    sl_json_put_u64(writer, "keepers", job->keeper_count);
    sl_json_put_u64(writer, "lockers", job->locker_count);
    sl_json_put_bool(writer, "dry_run", job->dry_run);
    sl_json_put_u64(writer, "quorum", result->quorum);
    sl_json_put_u64(writer, "trustees", result->trustees);
    sl_json_begin_array(writer, "invitations");
    for (unsigned i = 0; i < result->invited; i++) {
        struct sl_cli_invitation invitation = get_printable_invitation(result, i);
        sl_json_begin_object(writer, NULL);
        sl_cli_invitation_json(writer, &invitation);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

/* `will_be_copied` means that the caller copies the key folder next, so the user needs no advice to
 * copy it. */
static sl_rc create_production(struct sl_cli *c, const struct sl_init *job, bool will_be_copied,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(init_done) result = { 0 };

    SL_TRY(sl_init_production(c->sl, job, &result, err));
    sl_cli_erase_progress(&c->out);
    print_init_result(&c->out, job, &result);
    if (!will_be_copied && !job->dry_run)
        advise_copying_key_folder(c, job);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "init");
    write_init_json(writer, job, &result);
    return SL_OK;
}

/* ---- interactive setup, when no arguments are given ---- */

/* Two passphrases are generated, one after the other. Say what the first one is for, so that the
 * user writes it down with the right label. */
static void explain_stick_passphrase(struct sl_cli *c, const struct sl_cli_init_plan *plan)
{
    const struct sl_os *os = c->out.os;
    struct sl_cli_safe_text film = sl_cli_escape(plan->production);
    struct stat st;

    if (plan->job.at.no_passphrase || plan->job.dry_run || plan->home[0] == '\0')
        return;
    if (os->fstatat(os->self, SL_OS_CWD, plan->home, &st) == 0)
        sl_cli_print_wrapped_stderr(
            &c->out,
            _("\n"
              "That USB stick already has a key folder. Its passphrase will also unlock '%s'.\n"),
            film.text);
    else
        sl_cli_print_wrapped_stderr(
            &c->out,
            _("\n"
              "First choose the passphrase for the USB sticks. It unlocks the film. "
              "Write it down with the label: %s, to see the film. Keep that paper away "
              "from this machine and from the sticks.\n"),
            film.text);
}

static sl_rc run_interactive_init(struct sl_cli *c, const struct sl_init *given,
                                  bool store_recovery, struct sl_err *err)
{
    struct sl_cli_init_plan plan = { .job = *given };
    bool resume = false;

    sl_remember_passphrase(c->sl);
    if (!given->dry_run)
        SL_TRY(sl_cli_init_offer_resume(c, &plan, &resume, err));
    if (resume)
        return sl_cli_init_distribute_keys(c, &plan, err);
    SL_TRY(sl_cli_init_ask_plan(c, &plan, err));
    if (plan.home[0] != '\0')
        plan.job.at.key_folder = plan.home;
    plan.job.at.production = plan.production;
    explain_stick_passphrase(c, &plan);
    SL_TRY(create_production(c, &plan.job, plan.home[0] != '\0', err));
    if (!given->dry_run) {
        c->at = plan.job.at;
        SL_TRY(sl_cli_recovery_store_record_if_wanted(c, store_recovery, true,
                                                      sl_cli_json_begin(&c->out, "init"), err));
    }
    return plan.home[0] != '\0' && !given->dry_run ? sl_cli_init_distribute_keys(c, &plan, err)
                                                   : SL_OK;
}

static bool has_no_setup_options(const struct sl_init *job)
{
    return job->keeper_count == 0 && job->access_count == 0 && job->locker_count == 0 &&
           job->trustee_count == 0 && job->grant_count == 0 && job->need == 0 && job->quorum == 0;
}

static sl_rc prepare_disk(struct sl_cli *c, const struct sl_init *job, const char *path,
                          struct sl_err *err)
{
    char folder[SL_PREPARE_DISK_NAME_TEXT];

    if (optind != c->argc || !has_no_setup_options(job) || job->dry_run)
        return sl_fail(err, SL_E_USAGE, _("--prepare-disk takes no other options or arguments"));
    SL_TRY(sl_prepare_disk(c->sl, path, folder, err));
    sl_cli_print(&c->out, "%s\n", folder);
    sl_json_put_string(sl_cli_json_begin(&c->out, "init"), "prepared", folder);
    return SL_OK;
}

sl_rc sl_cmd_init(struct sl_cli *c, struct sl_err *err)
{
    struct sl_init job = { 0 };
    bool store_recovery = false;
    const char *disk_to_prepare = NULL;

    SL_TRY(parse_init_options(c, &job, &store_recovery, &disk_to_prepare, err));
    if (disk_to_prepare != NULL)
        return prepare_disk(c, &job, disk_to_prepare, err);
    if (optind == c->argc && has_no_setup_options(&job) && sl_cli_can_ask(&c->out))
        return run_interactive_init(c, &job, store_recovery, err);
    SL_TRY(sl_cli_get_args(c, 1, 1, "ALIAS", &job.at.production, err));
    if (job.keeper_count == 0 || job.need == 0 || job.locker_count == 0)
        return sl_fail(err, SL_E_USAGE, _("init needs --keeper, --need and --locker"));
    /* Remember the passphrase, because storing the recovery record needs it again. */
    sl_remember_passphrase(c->sl);
    SL_TRY(create_production(c, &job, false, err));
    c->at.production = job.at.production;
    return sl_cli_recovery_store_record_if_wanted(c, store_recovery && !job.dry_run, false,
                                                  sl_cli_json_begin(&c->out, "init"), err);
}
