/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight locker: lists the lockers and whether each is unlocked here, creates or replaces one,
 * grants one to a person, or locks one.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_locker_help(void)
{
    return _("list lockers, create one, grant one to a person, or lock one\n"
             "\n"
             "usage: safelight locker list [--kit FILE]\n"
             "       safelight locker new NAME\n"
             "       safelight locker new --instead-of LOCKER\n"
             "       safelight locker grant LOCKER [ALIAS=]CONTACT\n"
             "       safelight locker close LOCKER\n"
             "\n"
             "new creates a locker with its own key; only the administrator can. Make its kits\n"
             "in the same key folder. If no keeper answers, run the command again.\n"
             "\n"
             "grant encrypts a locker's key to the contact file CONTACT of a person who has\n"
             "already been invited. The locker must be unlocked on this machine. The person\n"
             "can then read it, and a grant cannot be revoked.\n"
             "\n"
             "close deletes a locker's key from this machine, together with your requests for\n"
             "it. The locker stays locked here until you use `safelight unlock`. close warns\n"
             "you if someone who seizes this key folder could still get the key from the\n"
             "journal.\n"
             "\n"
             "      --instead-of LOCKER  new: replace a locker whose key may be stolen;\n"
             "                           camera gets the replacement camera-2\n"
             "      --kit FILE           list: show the lockers that this kit writes to\n");
}

enum { SUB_LIST, SUB_GRANT, SUB_CLOSE, SUB_NEW };
static const char *const SUBCOMMANDS[] = { "list", "grant", "close", "new", NULL };

static void print_locker_state(struct sl_cli_out *o, const struct sl_locker_line *locker)
{
    const char *state = "";

    switch (locker->state) {
    case SL_LOCKER_LOCKED:
        state = locker->quorum ? _("locked: request it with `safelight unlock`") : _("locked");
        break;
    case SL_LOCKER_GRANTED: state = _("unlocked: granted to you"); break;
    case SL_LOCKER_UNLOCKED: state = _("unlocked: the trustees approved"); break;
    case SL_LOCKER_HELD: state = _("unlocked: this key folder holds its key"); break;
    }
    sl_cli_print(o, _("  %-16s key version %u  %s\n"), sl_cli_escape(locker->alias).text,
                 (unsigned)locker->epoch, state);
    if (locker->replaced_by != NULL)
        sl_cli_print(o, _("    replaced by '%s'\n"), sl_cli_escape(locker->replaced_by).text);
    if (locker->waiting)
        sl_cli_print(o, "%s", _("    not usable yet: no keeper has its encrypted key\n"));
    if (locker->confirm_with != NULL)
        sl_cli_print_wrapped(o,
                             _("    call the administrator '%s'. If they created this locker, "
                               "write to it from now on: safelight unlock %s --write\n"),
                             sl_cli_escape(locker->confirm_with).text,
                             sl_shell_quoted(locker->alias).text);
    if (locker->paused)
        sl_cli_print(
            o, "%s",
            _("    an unconfirmed replacement exists; see `safelight locker new --instead-of`\n"));
    else if (locker->untrusted)
        sl_cli_print(
            o, "%s",
            _("    blocked: the new administrator cancelled the creation of this locker\n"));
}

static sl_rc show_listed_locker(void *ctx, const struct sl_locker_line *locker, struct sl_err *err)
{
    static const char *const state_names[] = { [SL_LOCKER_LOCKED] = "shut",
                                               [SL_LOCKER_GRANTED] = "granted",
                                               [SL_LOCKER_UNLOCKED] = "opened",
                                               [SL_LOCKER_HELD] = "held" };
    struct sl_cli_rows *rows = ctx;

    rows->count++;
    print_locker_state(rows->out, locker);
    sl_json_begin_object(rows->writer, NULL);
    sl_cli_json_name(rows->writer, "locker", "locker64", locker->alias);
    sl_json_put_u64(rows->writer, "epoch", locker->epoch);
    sl_json_put_string(rows->writer, "state", state_names[locker->state]);
    sl_json_put_bool(rows->writer, "quorum", locker->quorum);
    sl_json_put_string(rows->writer, "recipient", locker->recipient);
    sl_json_put_bool(rows->writer, "later", locker->later);
    sl_json_put_bool(rows->writer, "trusted", !locker->untrusted);
    sl_json_put_bool(rows->writer, "writable", locker->writable);
    sl_json_put_bool(rows->writer, "waiting", locker->waiting);
    sl_json_put_bool(rows->writer, "paused", locker->paused);
    if (locker->confirm_with != NULL)
        sl_cli_json_name(rows->writer, "confirm_with", "confirm_with64", locker->confirm_with);
    if (locker->first != NULL)
        sl_cli_json_name(rows->writer, "first", "first64", locker->first);
    if (locker->replaced_by != NULL)
        sl_cli_json_name(rows->writer, "replaced_by", "replaced_by64", locker->replaced_by);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

static sl_rc list_lockers(struct sl_cli *c, struct sl_json_writer *writer, struct sl_err *err)
{
    struct sl_cli_rows rows = { .out = &c->out, .writer = writer };

    sl_json_begin_array(writer, "lockers");
    sl_rc rc = sl_locker_list(c->sl, &c->at, show_listed_locker, &rows, err);
    sl_json_end(writer);
    if (rc == SL_OK && rows.count == 0)
        sl_cli_print(&c->out, "%s", _("no lockers\n"));
    return rc;
}

static void print_created_locker(struct sl_cli_out *o, const struct sl_locker_made *made)
{
    const struct sl_cli_safe_text name = sl_cli_escape(made->name),
                                  old = sl_cli_escape(made->instead_of);

    if (made->instead_of[0] == '\0')
        sl_cli_print(o,
                     made->again ? _("locker '%s' already exists\n") : _("created locker '%s'\n"),
                     name.text);
    else
        sl_cli_print(o,
                     made->again ? _("locker '%s' already replaces '%s'\n")
                                 : _("created locker '%s', which replaces '%s'\n"),
                     name.text, old.text);
    sl_cli_print(o, _("  keepers that have its encrypted key: %u of %u\n"), made->verified,
                 made->keepers);
    if (!made->ready)
        return;
    if (made->instead_of[0] != '\0')
        sl_cli_print(o, "%s", _("  existing kits are now out of date: give each crew a new kit\n"));
    sl_cli_print(o, _("  to make a kit: safelight kit %s --out FILE\n"),
                 sl_shell_quoted(made->first).text);
    sl_cli_print(o,
                 made->trustees
                     ? _("  to ask the trustees to unlock it: safelight unlock %s --reason TEXT\n")
                     : _("  to let a person read it: safelight locker grant %s CONTACT\n"),
                 sl_shell_quoted(made->name).text);
    if (made->again && made->instead_of[0] != '\0')
        sl_cli_print(o, _("  to replace it too: safelight locker new --instead-of %s\n"),
                     sl_shell_quoted(made->name).text);
}

static sl_rc create_locker(struct sl_cli *c, struct sl_json_writer *writer, const char *instead_of,
                           struct sl_err *err)
{
    struct sl_locker_new job = { .at = c->at, .instead_of = instead_of };
    struct sl_locker_made made = { 0 };

    SL_TRY(sl_cli_get_args(c, 0, 1, "NAME", &job.name, err));
    const sl_rc rc = sl_new_locker(c->sl, &job, &made, err);
    if (made.name[0] == '\0')
        return rc;
    print_created_locker(&c->out, &made);
    sl_cli_json_name(writer, "locker", "locker64", made.name);
    if (made.instead_of[0] != '\0')
        sl_cli_json_name(writer, "instead_of", "instead_of64", made.instead_of);
    sl_cli_json_name(writer, "first", "first64", made.first);
    sl_json_put_bool(writer, "quorum", made.trustees);
    sl_json_put_bool(writer, "again", made.again);
    sl_json_put_bool(writer, "ready", made.ready);
    sl_json_put_u64(writer, "proved", made.verified);
    sl_json_put_u64(writer, "missing", made.missing);
    return rc;
}

static sl_rc grant_locker(struct sl_cli *c, struct sl_json_writer *writer, const char *locker,
                          const char *contact, struct sl_err *err)
{
    struct sl_grant job = { .at = c->at, .locker = locker, .contact = contact };
    struct sl_granted result = { 0 };

    SL_TRY(sl_grant_locker(c->sl, &job, &result, err));
    struct sl_cli_safe_text name = sl_cli_escape(locker), alias = sl_cli_escape(result.alias);
    sl_cli_print(&c->out, _("locker '%s' is granted to '%s'\n"), name.text, alias.text);
    sl_cli_print_verification_code(&c->out, _("verification code (contact file):"), result.code);
    sl_cli_json_name(writer, "locker", "locker64", locker);
    sl_cli_json_name(writer, "alias", "alias64", result.alias);
    sl_cli_json_verification_code(writer, "words", result.code);
    return SL_OK;
}

/* People lock a locker because this key folder may be seized. Print each way in which a thief could
 * still unlock it. */
static void print_remaining_ways_to_unlock(struct sl_cli_out *o,
                                           const struct sl_closed_locker *result)
{
    if (result->requests > 0)
        sl_cli_print_wrapped(
            o, "%s",
            _("  your requests to unlock this locker were also deleted: to unlock it "
              "again, make a new request\n"));
    if (result->unknown)
        sl_cli_print_wrapped(
            o, "%s",
            _("  keepers cannot be read: if the locker was granted to you, or unlocked with an\n"
              "  earlier version of Safelight, anyone who seizes this key folder and one keeper "
              "can unlock it\n"));
    if (result->still_granted)
        sl_cli_print_wrapped(
            o, "%s",
            _("  but the journal still holds your grant: anyone who gets this key folder, its\n"
              "  passphrase and one keeper can still unlock it, and read the locker's footage\n"));
    if (result->still_answered)
        sl_cli_print_wrapped(
            o, "%s",
            _("  but the journal still holds approvals sent to an earlier version of Safelight:\n"
              "  anyone who gets this key folder, its passphrase and one keeper can still unlock "
              "it\n"));
    if (result->still_asked)
        sl_cli_print_wrapped(
            o, "%s",
            _("  but a request from an earlier version of Safelight is still pending: tell the\n"
              "  trustees not to approve it, or anyone who seizes this key folder can unlock the "
              "locker\n"));
}

static sl_rc run_locker_close(struct sl_cli *c, struct sl_json_writer *writer, const char *locker,
                              struct sl_err *err)
{
    struct sl_closed_locker result = { 0 };

    SL_TRY(sl_close_locker(c->sl, &c->at, locker, &result, err));
    sl_cli_print(&c->out,
                 result.was_unlocked ? _("locker '%s' is now locked on this machine\n")
                                     : _("locker '%s' was already locked on this machine\n"),
                 sl_cli_escape(locker).text);
    print_remaining_ways_to_unlock(&c->out, &result);
    sl_cli_json_name(writer, "locker", "locker64", locker);
    sl_json_put_bool(writer, "was_open", result.was_unlocked);
    sl_json_put_u64(writer, "requests", result.requests);
    sl_json_put_bool(writer, "unknown", result.unknown);
    sl_json_put_bool(writer, "still_granted", result.still_granted);
    sl_json_put_bool(writer, "still_answered", result.still_answered);
    sl_json_put_bool(writer, "still_asked", result.still_asked);
    return SL_OK;
}

sl_rc sl_cmd_locker(struct sl_cli *c, struct sl_err *err)
{
    const char *operands[2] = { NULL, NULL }, *instead_of = NULL;
    const struct sl_cli_option options[] = { { "kit", .text = &c->at.kit, .is_path = true },
                                             { "instead-of", .text = &instead_of },
                                             { 0 } };
    unsigned subcommand = SUB_LIST;

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &subcommand, err));
    c->accepts_kit = subcommand == SUB_LIST;
    SL_TRY(sl_cli_check_option_allowed(c->at.kit != NULL, c->accepts_kit, "--kit",
                                       SUBCOMMANDS[subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(instead_of != NULL, subcommand == SUB_NEW, "--instead-of",
                                       SUBCOMMANDS[subcommand], err));
    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "locker", SUBCOMMANDS[subcommand]);
    if (subcommand == SUB_NEW)
        return create_locker(c, writer, instead_of, err);
    if (subcommand == SUB_GRANT) {
        SL_TRY(sl_cli_get_args(c, 2, 2, "LOCKER CONTACT", operands, err));
        return grant_locker(c, writer, operands[0], operands[1], err);
    }
    if (subcommand == SUB_CLOSE) {
        SL_TRY(sl_cli_get_args(c, 1, 1, "LOCKER", operands, err));
        return run_locker_close(c, writer, operands[0], err);
    }
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    return list_lockers(c, writer, err);
}
