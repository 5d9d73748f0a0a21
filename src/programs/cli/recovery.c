/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovery after losing a machine: stores a recovery record at the keepers, and implements
 * `safelight person restore`.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"
#include "cli/recovery_phrase.h"

#define ANSWER_BYTES 64u

/* ---- storing a recovery record ---- */

/* An interruption counts as "no" and not as an error, because the command's earlier work remains
 * valid. */
static bool ask_to_store_recovery_record(struct sl_cli *c)
{
    const struct sl_os *os = c->out.os;
    char typed[ANSWER_BYTES] = "";

    ssize_t len = os->prompt_secret(
        os->self,
        _("Store a recovery record at every keeper? Your recovery phrase and a keeper "
          "that has it can then restore your access.\n"
          "Anyone who gets both can do the same, and the record cannot be removed.\n"
          "Type yes, or anything else for no (typing is hidden): "),
        typed, sizeof typed - 1);
    return len > 0 && sl_cli_parse_yes(typed) == SL_CLI_ANSWER_YES;
}

sl_rc sl_cli_recovery_store_record_if_wanted(struct sl_cli *c, bool requested, bool may_ask,
                                             struct sl_json_writer *writer, struct sl_err *err)
{
    struct sl_recovery_record_stored result;

    if (!requested && !(may_ask && sl_cli_can_ask(&c->out) && ask_to_store_recovery_record(c)))
        return SL_OK;
    sl_rc rc = sl_store_recovery_record(c->sl, &c->at, &result, err);
    if (rc != SL_OK)
        return sl_note(err, rc,
                       _("storing the recovery record; everything else is done. To retry: "
                         "safelight person words --way-back"));
    sl_cli_print(
        &c->out, "%s",
        result.lacking_count > 0
            ? _("A recovery record is stored, but only at some of the keepers.\n"
                "Write the phrase down by hand: safelight person words\n")
            : _("A recovery record is stored at the keepers: your recovery phrase and any one "
                "keeper can restore your access.\n"
                "Write the phrase down by hand: safelight person words\n"));
    sl_json_put_bool(writer, "way_back", true);
    sl_json_begin_array(writer, "way_back_lacking");
    for (unsigned i = 0; i < result.lacking_count; i++)
        sl_json_put_string(writer, NULL, result.lacking[i]);
    sl_json_end(writer);
    return SL_OK;
}

/* ---- the command `person restore` ---- */

void sl_cli_recovery_show_restored_access(struct sl_cli *c, struct sl_json_writer *writer,
                                          const struct sl_accepted *result)
{
    struct sl_cli_safe_text trustees = sl_cli_escape(result->trustee_names);

    if (result->trustees > 0)
        sl_cli_print(&c->out,
                     _("This is your production; its trustees are %s. The lockers granted to you "
                       "will follow.\n"),
                     trustees.text);
    else
        sl_cli_print(&c->out, "%s", _("This is your production; it has no trustees.\n"));
    sl_cli_print(
        &c->out,
        _("  keepers that answered, of those that the production was created with: %u of %u\n"),
        result->answered, result->keepers);
    if (result->trustee && result->number == 0 && !result->by_motion && result->replaced)
        sl_cli_print(&c->out, "%s",
                     _("You were a trustee, but the trustees were replaced, so your share is no "
                       "longer valid.\n"));
    else if (result->trustee && result->number == 0 && !result->by_motion)
        sl_cli_print(&c->out, "%s",
                     _("Your signing key is restored, but your share is not. Get it from your old\n"
                       "invitation (safelight trustee accept), or the other trustees must issue "
                       "new shares.\n"));
    if (result->revoked)
        sl_cli_print(
            &c->out, "%s",
            _("THE ADMINISTRATOR HAS REVOKED THIS KEY. It can still read the lockers granted to\n"
              "it, but anything that it writes is untrusted. Make a new key (safelight person "
              "new),\n"
              "and ask for an invitation.\n"));
    sl_json_put_bool(writer, "trustee", result->trustee);
    sl_json_put_bool(writer, "share", result->number > 0);
    sl_json_put_bool(writer, "revoked", result->revoked);
    sl_json_put_u64(writer, "founding_keepers", result->keepers);
    sl_json_put_u64(writer, "founding_keepers_answered", result->answered);
}

struct restore_printer {
    struct sl_cli *c;
    struct sl_json_writer *writer;
};

static sl_rc print_rejoined_production(void *ctx, const struct sl_accepted *result,
                                       struct sl_err *err)
{
    struct restore_printer *printer = ctx;

    sl_cli_print(&printer->c->out,
                 _("production '%s' is in this key folder (lockers: %u, granted: %u)\n"),
                 sl_cli_escape(result->production).text, result->lockers, result->granted);
    sl_json_begin_object(printer->writer, NULL);
    sl_cli_json_name(printer->writer, "production", "production64", result->production);
    sl_json_put_u64(printer->writer, "lockers", result->lockers);
    sl_json_put_u64(printer->writer, "granted", result->granted);
    sl_json_put_bool(printer->writer, "again", result->again);
    sl_cli_recovery_show_restored_access(printer->c, printer->writer, result);
    sl_json_end(printer->writer);
    return sl_cli_flush_if_full(&printer->c->out, err);
}

static void report_restored_contact(struct sl_cli *c, const struct sl_person_restore *job,
                                    struct sl_json_writer *writer,
                                    const struct sl_person_shown *contact)
{
    struct sl_cli_safe_text name = sl_cli_escape(contact->name), out = sl_cli_escape(job->out);

    sl_cli_print(&c->out, _("contact file of '%s': '%s'\n"), name.text, out.text);
    sl_cli_print_verification_code(&c->out, _("verification code:"), contact->code);
    sl_cli_print(
        &c->out, "%s",
        _("Send this contact file to any member of the production, and call them. They will\n"
          "reply with an invitation (safelight invite).\n"));
    sl_cli_json_name(writer, "name", "name64", contact->name);
    sl_cli_json_verification_code(writer, "words", contact->code);
    sl_json_put_string(writer, "recipient", contact->recipient);
    sl_cli_json_name(writer, "out", "out64", job->out);
}

sl_rc sl_cli_recovery_restore_person(struct sl_cli *c, const struct sl_person_restore *args,
                                     struct sl_json_writer *writer, struct sl_err *err)
{
    struct restore_printer printer = { c, writer };
    struct sl_person_restore job = *args;
    struct sl_person_restored result;

    job.film = print_rejoined_production;
    job.ctx = &printer;
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_reserve_stdout_if_dash(&c->out, job.out, err));
    if (job.keeper != NULL)
        sl_json_begin_array(writer, "films");
    sl_rc rc = sl_person_restore(c->sl, &job, &result, err);
    if (job.keeper != NULL)
        sl_json_end(writer);
    SL_TRY(rc);
    if (job.out != NULL)
        report_restored_contact(c, &job, writer, &result.contact);
    return SL_OK;
}
