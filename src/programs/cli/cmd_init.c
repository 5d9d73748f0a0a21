/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight init: creates a production, with or without trustees.
 */
#include <safelight/plugged.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/init_key_copy.h"
#include "cli/recovery_phrase.h"

const char *sl_cli_init_page(void)
{
    return _("create a production, with keepers, lockers and trustees\n"
             "\n"
             "usage: safelight init\n"
             "       safelight init ALIAS --keeper NAME=URL... --need K --locker NAME...\n"
             "                      [--trustee CONTACT... --quorum T]\n"
             "                      [--grant LOCKER=CONTACT]...\n"
             "\n"
             "With no arguments, at a terminal, init asks which of the connected disks will\n"
             "store the film, how many of them may be lost, and whether there are trustees. It\n"
             "shows the equivalent command, and writes nothing until you confirm.\n"
             "\n"
             "ALIAS is the production's name on this machine only. Any K of the keepers\n"
             "(storage locations) can restore the film. A card is safe to format only when at\n"
             "least K+1 keepers hold it.\n"
             "\n"
             "Any T of the trustees can unlock a locker together. Fewer cannot, and nobody can\n"
             "do it alone. Each trustee gets an encrypted invitation with a share of the key,\n"
             "and this machine erases the keys that unlock the lockers. Without --trustee,\n"
             "this key folder holds every key: keep it far from the set.\n"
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
             "                           recovery phrase and any one keeper then restore your\n"
             "                           access (see safelight person)\n"
             "      --dry-run            check everything; create nothing\n");
}

static sl_rc read_words(struct sl_cli *c, struct sl_init *job, bool *way_back, struct sl_err *err)
{
    const struct sl_cli_option own[] = {
        { "keeper", .list = &job->keepers, .count = &job->keeper_count },
        { "access", .list = &job->access, .count = &job->access_count },
        { "proxy", .word = &job->proxy },
        { "need", .number = &job->need, .most = SL_NEED_MAX },
        { "locker", .list = &job->lockers, .count = &job->locker_count },
        { "trustee", .list = &job->trustees, .count = &job->trustee_count },
        { "quorum", .number = &job->quorum, .most = SL_TRUSTEES_MAX },
        { "grant", .list = &job->grants, .count = &job->grant_count },
        { "name", .word = &job->name },
        { "invitations", .word = &job->invitations },
        { "one-trustee-opens", .yes = &job->one_trustee_opens },
        { "one-arrest-blocks", .yes = &job->one_arrest_blocks },
        { "no-passphrase", .yes = &c->at.no_passphrase },
        { "dry-run", .yes = &job->dry_run },
        { "way-back", .yes = way_back },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    job->at = c->at;
    return SL_OK;
}

static struct sl_cli_invitation invitation_of(const struct sl_init_done *done, unsigned number)
{
    const struct sl_init_invited *i = &done->invitations[number];

    return (struct sl_cli_invitation){ .alias = i->alias,
                                       .out = i->out,
                                       .card_words = i->card_words,
                                       .words = i->words,
                                       .maker_words = done->maker_words,
                                       .trustee = i->trustee };
}

static void print(struct sl_cli_out *o, const struct sl_init *job, const struct sl_init_done *done)
{
    struct sl_cli_shown alias = sl_cli_show(job->at.production);

    sl_cli_print(o,
                 job->dry_run ? _("production '%s' can be created: ")
                              : _("production '%s' was created: "),
                 alias.text);
    sl_cli_print(o,
                 N_("any %u of %zu keepers is enough to restore it\n",
                    "any %u of %zu keepers are enough to restore it\n", job->need),
                 job->need, job->keeper_count);
    sl_cli_print_quorum(o, done->quorum, done->trustees);
    for (unsigned i = 0; i < done->invited; i++) {
        struct sl_cli_invitation one = invitation_of(done, i);
        sl_cli_print_invitation(o, &one);
    }
    if (done->invited > 0)
        sl_cli_print_compare(
            o, _("Meet each of them, or call and make sure that you recognise their voice."));
}

static void tell_of_copies(struct sl_cli *c, const struct sl_init *job)
{
    if (job->trustee_count == 0)
        sl_cli_only_key(c, SL_KEY_HERE);
    else
        sl_cli_sentence(
            &c->out, "%s",
            _("Only this key folder can invite people, make kits and revoke keys. Make a copy\n"
              "now, and keep it abroad: safelight home abroad --out DIR\n"));
}

static void write_json(struct sl_json_pen *pen, const struct sl_init *job,
                       const struct sl_init_done *done)
{
    sl_cli_pen_name(pen, "production", "production64", job->at.production);
    sl_json_u64(pen, "need", job->need);
    sl_json_u64(pen, "keepers", job->keeper_count);
    sl_json_u64(pen, "lockers", job->locker_count);
    sl_json_bool(pen, "dry_run", job->dry_run);
    sl_json_u64(pen, "quorum", done->quorum);
    sl_json_u64(pen, "trustees", done->trustees);
    sl_json_array(pen, "invitations");
    for (unsigned i = 0; i < done->invited; i++) {
        struct sl_cli_invitation one = invitation_of(done, i);
        sl_json_object(pen, NULL);
        sl_cli_invitation_json(pen, &one);
        sl_json_end(pen);
    }
    sl_json_end(pen);
}

/* `carried`: the home is about to be copied, and need not be told to people. */
static sl_rc found(struct sl_cli *c, const struct sl_init *job, bool carried, struct sl_err *err)
{
    SL_AUTO_CLEAR(init_done) done = { 0 };

    SL_TRY(sl_init_production(c->sl, job, &done, err));
    sl_cli_bar_off(&c->out);
    print(&c->out, job, &done);
    if (!carried && !job->dry_run)
        tell_of_copies(c, job);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "init");
    write_json(pen, job, &done);
    return SL_OK;
}

/* ---- without words ---- */

/* Two passphrases are drawn, one after the other, and people write down what they see. */
static void tell_passphrase(struct sl_cli *c, const struct sl_cli_plan *plan)
{
    const struct sl_os *os = c->out.os;
    struct sl_cli_shown film = sl_cli_show(plan->production);
    struct stat st;

    if (plan->job.at.no_passphrase || plan->job.dry_run || plan->home[0] == '\0')
        return;
    if (os->fstatat(os->self, SL_OS_CWD, plan->home, &st) == 0)
        sl_cli_explain(
            &c->out,
            _("\n"
              "That USB stick already has a key folder. Its passphrase will also unlock '%s'.\n"),
            film.text);
    else
        sl_cli_explain(&c->out,
                       _("\n"
                         "First choose the passphrase for the USB sticks. It unlocks the film. "
                         "Write it down with the label: %s, to see the film. Keep that paper away "
                         "from this machine and from the sticks.\n"),
                       film.text);
}

static sl_rc ask_and_found(struct sl_cli *c, const struct sl_init *said, bool way_back,
                           struct sl_err *err)
{
    struct sl_cli_plan plan = { .job = *said };
    bool goes_on = false;

    sl_keep_passphrase(c->sl);
    if (!said->dry_run)
        SL_TRY(sl_cli_carry_on(c, &plan, &goes_on, err));
    if (goes_on)
        return sl_cli_carry(c, &plan, err);
    SL_TRY(sl_cli_plan(c, &plan, err));
    if (plan.home[0] != '\0')
        plan.job.at.home = plan.home;
    plan.job.at.production = plan.production;
    tell_passphrase(c, &plan);
    SL_TRY(found(c, &plan.job, plan.home[0] != '\0', err));
    if (!said->dry_run) {
        c->at = plan.job.at;
        SL_TRY(sl_cli_way_back(c, way_back, true, sl_cli_pen(&c->out, "init"), err));
    }
    return plan.home[0] != '\0' && !said->dry_run ? sl_cli_carry(c, &plan, err) : SL_OK;
}

static bool says_nothing(const struct sl_init *job)
{
    return job->keeper_count == 0 && job->access_count == 0 && job->locker_count == 0 &&
           job->trustee_count == 0 && job->grant_count == 0 && job->need == 0 && job->quorum == 0;
}

sl_rc sl_cli_init(struct sl_cli *c, struct sl_err *err)
{
    struct sl_init job = { 0 };
    bool way_back = false;

    SL_TRY(read_words(c, &job, &way_back, err));
    if (optind == c->argc && says_nothing(&job) && sl_cli_can_ask(&c->out))
        return ask_and_found(c, &job, way_back, err);
    SL_TRY(sl_cli_words(c, 1, 1, "ALIAS", &job.at.production, err));
    if (job.keeper_count == 0 || job.need == 0 || job.locker_count == 0)
        return sl_fail(err, SL_E_USAGE, _("init needs --keeper, --need and --locker"));
    sl_keep_passphrase(c->sl); /* the way back comes behind it */
    SL_TRY(found(c, &job, false, err));
    c->at.production = job.at.production;
    return sl_cli_way_back(c, way_back && !job.dry_run, false, sl_cli_pen(&c->out, "init"), err);
}
