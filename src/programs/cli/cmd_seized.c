/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight seized: reports what was revoked and replaced after a seizure, and the steps that are
 * left for people to do.
 */
#include <safelight.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/work_question.h"

const char *sl_cmd_seized_help(void)
{
    return _("protect future cards after a key folder or kit was seized\n"
             "\n"
             "usage: safelight seized NAME [--locker LOCKER]... [--only LOCKER]... [--dry-run]\n"
             "\n"
             "For the administrator. Revokes the key of the person NAME, replaces every locker\n"
             "that the person could read, and lists what you must do next. The crews get new\n"
             "kits, and type the same commands as before. Cards that were already offloaded\n"
             "stay readable for whoever has the seized key folder.\n"
             "\n"
             "It asks nothing. The key's footage and testimony are kept, but consent that it\n"
             "recorded no longer counts: another reviewer must ask the witness again.\n"
             "\n"
             "With trustees, or if a keeper does not answer, the journal cannot show all that\n"
             "the person could read. Every locker is then replaced.\n"
             "\n"
             "A kit cannot read anything, so a seized kit is only revoked. A trustee or an\n"
             "administrator can be replaced only by a vote: the command then says how.\n"
             "\n"
             "It is safe to run the command again: it continues, and creates nothing twice.\n"
             "Exit 6 means that no keeper is reachable.\n"
             "\n"
             "      --locker LOCKER  also replace this locker, for example if the person\n"
             "                       had a copy of its key\n"
             "      --only LOCKER    replace only this locker: you are sure that the person\n"
             "                       could read no other\n"
             "      --answer ID=ANSWER\n"
             "                       answer yes, no or unsure for this item; the ID `unseen`\n"
             "                       means all work that nobody else had seen, except rolls.\n"
             "                       Every other item then gets unsure, even a roll;\n"
             "                       --dry-run --verbose lists the items\n"
             "      --answer-file FILE\n"
             "                       the same, with one ID=ANSWER on each line\n"
             "      --dry-run        show what would be done, and change nothing\n");
}

static const char *role_json_name(enum sl_seized_role role)
{
    static const char *const names[] = {
        [SL_SEIZED_MEMBER] = "member",   [SL_SEIZED_KIT] = "kit",
        [SL_SEIZED_TRUSTEE] = "trustee", [SL_SEIZED_FORMER_TRUSTEE] = "former-trustee",
        [SL_SEIZED_ADMIN] = "maker",     [SL_SEIZED_FORMER_ADMIN] = "former-maker",
    };

    return names[role];
}

static const char *locker_state_json_name(enum sl_seized_state state)
{
    static const char *const names[] = { [SL_SEIZED_DOUBTFUL] = "doubtful",
                                         [SL_SEIZED_PLANNED] = "planned",
                                         [SL_SEIZED_WAITING] = "waiting",
                                         [SL_SEIZED_REPLACED] = "replaced",
                                         [SL_SEIZED_LEFT_OUT] = "left-out" };

    return names[state];
}

/* ---- printing what was revoked and replaced ---- */

static void print_revocation(const struct sl_cli_work_question *q,
                             const struct sl_seized_done *result)
{
    struct sl_cli_out *o = &q->c->out;
    const struct sl_cli_safe_text name = sl_cli_escape(result->alias);

    if (result->role == SL_SEIZED_FORMER_TRUSTEE)
        sl_cli_print_wrapped(
            o,
            _("'%s' is no longer a trustee, so there is no key to revoke.\n"
              "A quorum of the old shares still unlocks every locker, even a new one. "
              "Ask the other former trustees to destroy every copy of their shares.\n"),
            name.text);
    else if (result->role == SL_SEIZED_FORMER_ADMIN)
        sl_cli_print(o, "%s\n", _("The previous administrator's key is blocked."));
    else if (result->again)
        sl_cli_print(o, _("'%s' is already blocked.\n"), name.text);
    else if (result->revoked)
        sl_cli_work_print_blocked(q, result->alias, result->role == SL_SEIZED_KIT);
    else
        sl_cli_print(o, _("'%s' would be blocked.\n"), name.text);
}

static void print_replacement(struct sl_cli_out *o, const struct sl_seized_locker *l)
{
    sl_cli_print_wrapped(o,
                         l->again ? _("  It was already replaced: new kits write to '%s'.\n")
                                  : _("  It is replaced: new kits write to '%s'.\n"),
                         sl_cli_escape(l->replacement).text);
}

static void print_exposed_locker(struct sl_cli_out *o, const struct sl_seized_locker *l)
{
    const struct sl_cli_safe_text name = sl_cli_escape(l->name),
                                  replacement = sl_cli_escape(l->replacement);

    if (l->state == SL_SEIZED_DOUBTFUL) {
        sl_cli_print_wrapped(
            o,
            _("Locker '%s' is NOT replaced. An untrusted journal entry requests or "
              "grants access to it for the seized key. If the seized key may have "
              "received access, run this again with: --locker %s\n"),
            name.text, sl_shell_quoted(l->name).text);
        return;
    }
    sl_cli_print_wrapped(
        o,
        l->certain ? _("Whoever has the seized key folder can read locker '%s' for ever.\n")
                   : _("Safelight cannot rule out that the seized key can read locker '%s'.\n"),
        name.text);
    if (l->state == SL_SEIZED_LEFT_OUT)
        sl_cli_print(o, "%s", _("  This run does NOT replace it, because you used --only\n"));
    else if (l->state == SL_SEIZED_PLANNED)
        sl_cli_print(o, "%s",
                     _("  It is not replaced yet: new footage still goes into this locker.\n"));
    else if (l->state == SL_SEIZED_WAITING)
        sl_cli_print_wrapped(
            o,
            _("  Its replacement '%s' cannot be used until more keepers have its encrypted key.\n"),
            replacement.text);
    else
        print_replacement(o, l);
}

static void print_exposed_lockers(struct sl_cli_out *o, const struct sl_seized_done *result)
{
    for (size_t i = 0; i < result->locker_count; i++)
        print_exposed_locker(o, &result->lockers[i]);
    if (result->role != SL_SEIZED_MEMBER && result->role != SL_SEIZED_FORMER_ADMIN)
        return;
    if (result->locker_count == 0)
        sl_cli_print_wrapped(o, "%s",
                             _("The journal shows no locker that the seized key could read, so no "
                               "locker is replaced.\n"));
    if (!result->trustees && result->silent_count == 0)
        sl_cli_print_wrapped(
            o, "%s",
            _("A key that was copied leaves no trace in the journal. If the person "
              "could read another locker, run this again with: --locker NAME\n"));
}

/* ---- printing the steps that the user must take next ---- */

struct step_list {
    struct sl_cli *c;
    struct sl_json_writer *writer;
    const char *step_name; /* The name of the current step in the JSON output. */
    unsigned count;
};

static void print_step_heading(struct step_list *steps, const char *step_name, const char *text)
{
    if (steps->count == 0)
        sl_cli_print(&steps->c->out, "%s", _("\nWhat to do next:\n"));
    sl_cli_print_wrapped(&steps->c->out, "%u. %s\n", ++steps->count, text);
    steps->step_name = step_name;
}

/* `in_this_home` is true if this user runs the command, which then includes the options that select
 * this key folder. It is false if another person runs it. */
static void show_step_command(const struct step_list *steps, bool in_this_home,
                              const char *arguments)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (in_this_home)
        sl_cli_format_suggested_command(steps->c, arguments, "", command);
    else
        (void)snprintf(command, sizeof command, "safelight %s", arguments);
    sl_cli_print(&steps->c->out, "     %s\n", command);
    sl_json_begin_object(steps->writer, NULL);
    sl_json_put_string(steps->writer, "step", steps->step_name);
    sl_cli_json_name(steps->writer, "command", "command64", command);
    sl_json_end(steps->writer);
}

#define ARGUMENTS_BYTES (SL_CLI_COMMAND_BYTES / 2)

/* A kit contains the keepers' credentials as they were when it was made, so the user must change
 * them before making new kits. */
static void advise_new_credentials(struct step_list *steps, const struct sl_seized_done *result)
{
    char arguments[ARGUMENTS_BYTES];

    if (result->keeper_count > 0)
        print_step_heading(
            steps, "credentials",
            _("Have the keepers' owners change the passwords and keys, and enter the new "
              "ones. (On a Safelight keeper server, the owner runs: safelight keep renew.) "
              "Older kits then cannot send there. If this takes more than an hour, make the "
              "new kits first, and make others after the change."));
    for (unsigned i = 0; i < result->keeper_count; i++) {
        (void)snprintf(arguments, sizeof arguments, "keeper move %s --access FILE",
                       sl_shell_quoted(result->keepers[i]).text);
        show_step_command(steps, true, arguments);
    }
}

/* Several exposed lockers can share one replacement. This returns true only for the first of them,
 * so that the replacement is listed once. */
static bool is_first_with_replacement(const struct sl_seized_done *result, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (strcmp(result->lockers[i].replacement, result->lockers[index].replacement) == 0)
            return false;
    return result->lockers[index].state == SL_SEIZED_REPLACED;
}

static void advise_new_kits(struct step_list *steps, const struct sl_seized_done *result)
{
    char lockers[ARGUMENTS_BYTES / 2] = "", arguments[ARGUMENTS_BYTES], file[SL_ALIAS_MAX + 32];

    for (size_t i = 0; i < result->locker_count; i++) {
        const size_t used = strlen(lockers);
        if (!is_first_with_replacement(result, i))
            continue;
        (void)snprintf(lockers + used, sizeof lockers - used, " %s",
                       sl_shell_quoted(result->lockers[i].kit_name).text);
    }
    print_step_heading(
        steps, "new-kit",
        _("Replace each of these kits, unless it writes only to other lockers. Name all the "
          "lockers that the crew needs. Call each crew: an old kit stops only at a disk that "
          "has met this news."));
    for (size_t i = 0; i < result->old.kit_count; i++) {
        (void)snprintf(file, sizeof file, "%s.kit", result->old.kits[i].new_alias);
        (void)snprintf(arguments, sizeof arguments, "kit%s --out %s", lockers,
                       sl_shell_quoted(file).text);
        show_step_command(steps, true, arguments);
    }
}

static void advise_access_for_editors(struct step_list *steps, const struct sl_seized_done *result)
{
    char arguments[ARGUMENTS_BYTES];

    print_step_heading(steps, result->trustees ? "request" : "grant",
                       result->trustees ? _("Each editor asks the trustees for the new locker.")
                                        : _("Grant the new locker to each editor."));
    for (size_t i = 0; i < result->locker_count; i++) {
        if (!is_first_with_replacement(result, i))
            continue;
        (void)snprintf(arguments, sizeof arguments,
                       result->trustees ? "unlock %s --reason \"...\"" : "locker grant %s CONTACT",
                       sl_shell_quoted(result->lockers[i].replacement).text);
        show_step_command(steps, !result->trustees, arguments);
    }
}

static void advise_revoking_old_kits(struct step_list *steps, const struct sl_seized_done *result)
{
    char arguments[ARGUMENTS_BYTES];

    print_step_heading(
        steps, "revoke-kit",
        _("Revoke an old kit only when its crew has the new one, and has sent everything."));
    for (size_t i = 0; i < result->old.kit_count; i++) {
        (void)snprintf(arguments, sizeof arguments, "kit revoke %s",
                       sl_shell_quoted(result->old.kits[i].alias).text);
        show_step_command(steps, true, arguments);
    }
}

/* The unreachable keepers may lack the revocation. A key folder that reaches only those keepers
 * would continue to trust the seized key. With servers, it must reach those (AWAY-3). */
static void advise_on_unreachable_keepers(struct step_list *steps,
                                          const struct sl_seized_done *result)
{
    if (result->silent_count == 0 || !result->revoked || result->servers_answered)
        return;
    print_step_heading(
        steps, "connect",
        _("These keepers did not answer, and may not have the revocation. When each is "
          "connected again, bring it up to date."));
    for (unsigned i = 0; i < result->silent_count; i++)
        sl_cli_print(&steps->c->out, "     '%s'\n", sl_cli_escape(result->silent[i]).text);
    show_step_command(steps, true, "send");
}

static void show_next_steps(struct step_list *steps, const struct sl_seized_done *result)
{
    bool replaced = false;

    for (size_t i = 0; i < result->locker_count; i++)
        replaced |= result->lockers[i].state == SL_SEIZED_REPLACED;
    advise_new_credentials(steps, result);
    if (result->role == SL_SEIZED_KIT) {
        print_step_heading(steps, "new-kit", _("Give the crew a new kit, under a new name."));
        show_step_command(steps, true, "kit LOCKER --out FILE");
    }
    if (!replaced)
        return;
    if (result->old.kit_count > 0) {
        advise_new_kits(steps, result);
    } else if (result->has_unconfirmed_kits) {
        print_step_heading(steps, "new-kit", _("Give the crew a new kit, under a new name."));
        show_step_command(steps, true, "kit LOCKER --out FILE");
    }
    print_step_heading(
        steps, "other-writers",
        _("Old pages for witnesses go on encrypting to the old locker. Give each witness a new "
          "page (safelight testimony page), and a kit to each member who adds testimony, or whose "
          "offload stops. Restart any Safelight that is still running."));
    if (result->trustees)
        print_step_heading(
            steps, "trustees",
            _("Tell the trustees to approve nothing for the blocked key. A trustee who "
              "reaches no keeper does not learn that it is revoked."));
    advise_access_for_editors(steps, result);
    if (result->old.kit_count > 0)
        advise_revoking_old_kits(steps, result);
}

/* ---- writing what was revoked and replaced as JSON ---- */

void sl_cli_outdated_kits_json(struct sl_json_writer *writer, const struct sl_old_key_use *use)
{
    sl_json_begin_array(writer, "old_kits");
    for (size_t i = 0; i < use->kit_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", use->kits[i].alias);
        sl_cli_json_name(writer, "locker", "locker64", use->kits[i].locker);
        sl_cli_json_name(writer, "replacement", "replacement64", use->kits[i].replacement);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_lockers_json(struct sl_json_writer *writer, const char *key,
                               const struct sl_seized_done *result)
{
    sl_json_begin_array(writer, key);
    for (size_t i = 0; i < result->locker_count; i++) {
        const struct sl_seized_locker *l = &result->lockers[i];
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "locker", "locker64", l->name);
        sl_cli_json_name(writer, "replacement", "replacement64", l->replacement);
        sl_cli_json_name(writer, "kit_name", "kit_name64", l->kit_name);
        sl_json_put_string(writer, "state", locker_state_json_name(l->state));
        sl_json_put_bool(writer, "again", l->again);
        sl_json_put_bool(writer, "certain", l->certain);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_cli_outdated_kits_json(writer, &result->old);
}

static void write_seized_json(struct sl_json_writer *writer, const struct sl_seized_done *result,
                              bool dry_run)
{
    sl_cli_json_name(writer, "alias", "alias64", result->alias);
    sl_json_put_string(writer, "key", result->key);
    sl_json_put_string(writer, "role", role_json_name(result->role));
    sl_json_put_bool(writer, "trustees", result->trustees);
    sl_json_put_bool(writer, "dry_run", dry_run);
    sl_json_put_bool(writer, "revoked", result->revoked);
    sl_json_put_bool(writer, "again", result->again);
    write_lockers_json(writer, "lockers", result);
}

void sl_cli_show_replaced_lockers(struct sl_cli *c, struct sl_json_writer *writer,
                                  const struct sl_seized_done *result)
{
    struct step_list steps = { .c = c, .writer = writer };

    for (size_t i = 0; i < result->locker_count; i++) {
        const struct sl_seized_locker *l = &result->lockers[i];
        if (l->state != SL_SEIZED_REPLACED)
            continue;
        sl_cli_print_wrapped(&c->out,
                             _("The blocked key may be able to read locker '%s' for ever.\n"),
                             sl_cli_escape(l->name).text);
        print_replacement(&c->out, l);
    }
    write_lockers_json(writer, "replaced", result);
    sl_json_begin_array(writer, "steps");
    show_next_steps(&steps, result);
    sl_json_end(writer);
}

/* After a failure no steps are listed, because the error message says what to do next. */
static void show_seized_result(const struct sl_cli_work_question *q,
                               const struct sl_seized_done *result, bool dry_run, sl_rc rc)
{
    struct sl_cli *c = q->c;
    struct step_list steps = { .c = c, .writer = sl_cli_json_begin(&c->out, "seized") };

    sl_cli_erase_progress(&c->out);
    write_seized_json(steps.writer, result, dry_run);
    if (rc == SL_OK || (result->revoked && result->lockers != NULL)) {
        print_revocation(q, result);
        print_exposed_lockers(&c->out, result);
    }
    sl_json_begin_array(steps.writer, "steps");
    if (rc == SL_OK && !dry_run) {
        show_next_steps(&steps, result);
        advise_on_unreachable_keepers(&steps, result);
    }
    sl_json_end(steps.writer);
    if (rc != SL_OK || !dry_run)
        return;
    for (size_t i = 0; i < result->old.kit_count; i++)
        sl_cli_print(&c->out, _("Kit '%s' may have to be replaced.\n"),
                     sl_cli_escape(result->old.kits[i].alias).text);
    sl_cli_print(&c->out, "%s", _("Nothing was changed, because you used --dry-run\n"));
}

sl_rc sl_cmd_seized(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(seized_done) result = { 0 };
    struct sl_cli_work_question q = { .c = c };
    const struct sl_work_question question = { sl_cli_work_ask, &q };
    struct sl_seized job = { .question = &question };
    const struct sl_cli_option options[] = {
        { "locker", .list = &job.lockers, .count = &job.locker_count },
        { "only", .list = &job.only, .count = &job.only_count },
        { "dry-run", .flag = &job.dry_run, .is_dry_run = true },
        SL_CLI_WORK_OPTIONS(&q.options),
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "NAME", &job.name, err));
    SL_TRY(sl_cli_work_check_options(&q.options, true, "seized", err));
    job.at = c->at;
    q.writer = sl_cli_json_begin(&c->out, "seized");
    q.dry_run = job.dry_run;
    const sl_rc rc = sl_seized_respond(c->sl, &job, &result, err);
    if (rc == SL_OK || result.revoked)
        sl_cli_work_report_answers(&q);
    if (result.role != SL_SEIZED_NOBODY)
        show_seized_result(&q, &result, job.dry_run, rc);
    return rc;
}
