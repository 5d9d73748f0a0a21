/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the checklist of `safelight setup`, as text and as JSON.
 */
#include "cli/setup_output.h"

#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/raid_list.h"

/* ---- printing the setup checklist as text ---- */

static const char *describe_checklist_step(const char *step)
{
    const char *const steps[][2] = {
        { "ask", _("send the first message (setup message, then setup sent)") },
        { "wait-contact", _("waiting for the contact file (setup take)") },
        { "wait-create", _("waiting for you (setup create)") },
        { "wait-editor",
          _("the invitation is ready; to save a call, wait for the editor's request") },
        { "send-invitation", _("send the invitation (setup message, then setup sent)") },
        { "call", _("call, and compare the code (setup confirm, or setup differ)") },
        { "wait-acceptance", _("waiting for the acceptance (setup take)") },
        { "wait-request", _("waiting for the request (setup take)") },
        { "send-request", _("send the editor's request (setup message, then setup sent)") },
        { "wait-answer", _("waiting for the answer to the request (setup take)") },
        { "wait-answers", _("waiting for the trustees' answers") },
        { "send-answers", _("send the trustees' answers (setup message, then setup sent)") },
        { "wait-kit", _("waiting until a kit can be made") },
        { "make-kit", _("make a kit with this name (safelight kit LOCKER --out NAME.kit)") },
        { "send-kit", _("hand over the kit (setup sent)") },
        { "send-deposit", _("send the file with your key (setup message --out, then setup sent)") },
        { "restart", _("codes differed: begin again (setup restart)") },
        { "revoked", _("this key was revoked or replaced") },
        { "wait-invitation", _("waiting for the server's invitation (setup take)") },
        { "credentials", _("change the credentials at the server, and enter them (setup keeper)") },
        { "done", _("nothing is missing") },
        { "keepers", _("more keepers than are needed to restore (setup keeper)") },
        { "keeper-address", _("every keeper's address and credentials") },
        { "trustees", _("more trustees (setup person)") },
        { "contacts", _("every trustee's contact file") },
        { "production", _("the production (setup create)") },
        { "calls", _("calls with more trustees") },
        { "acceptances", _("acceptances from more trustees") },
        { "deputy", _("your person abroad (setup person --role editor)") },
        { "everybody", _("a call with everybody, and every trustee's acceptance") },
        { "answers", _("more trustees' answers to the test request (setup take)") },
    };

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        if (strcmp(steps[i][0], step) == 0)
            return steps[i][1];
    return step;
}

static struct sl_cli_raid_keepers
get_keepers_for_raid_advice(const struct sl_checklist_report *report)
{
    struct sl_cli_raid_keepers k = { .need = report->need,
                                     .count = report->keepers_in_use,
                                     .reachable = UINT32_MAX,
                                     .disks = report->disks };

    for (unsigned i = 0; i < report->keeper_count; i++)
        k.names[i] = report->keepers[i].name;
    return k;
}

static void print_redundancy(struct sl_cli_out *o, const struct sl_checklist_report *report)
{
    sl_cli_print_wrapped(o, _("  any %u of %u keepers restore the film\n"), report->need,
                         report->keeper_count);
    sl_cli_print_wrapped(o, _("  together they store %u.%u times the film's size\n"),
                         report->keeper_count / report->need,
                         report->keeper_count * 10 / report->need % 10);
    if (report->need == 1)
        sl_cli_print_wrapped(
            o, "  %s\n",
            _("One keeper and a key that can read the film are enough to see it. Store "
              "them apart."));
}

static void print_trust_steps(struct sl_cli_out *o, const struct sl_checklist_report *report)
{
    const struct sl_checklist_trust_report *trust = &report->trust;
    const char *const *missing =
        report->create_missing[0] != NULL ? report->create_missing : trust->deposit_missing;

    if (!trust->has_daily_key)
        sl_cli_print_wrapped(o, _("still needed: %s\n"),
                             _("a key that cannot read, on another stick (entrust daily)"));
    if (missing[0] == NULL)
        sl_cli_print_wrapped(o, _("still needed: %s\n"),
                             trust->deposited
                                 ? _("the permission to destroy your key (entrust check)")
                                 : _("giving the key (entrust deposit)"));
    for (; *missing != NULL; missing++)
        sl_cli_print_wrapped(o, _("still needed: %s\n"), describe_checklist_step(*missing));
}

void sl_cli_setup_print_checklist(struct sl_cli_out *o, const struct sl_checklist_report *report)
{
    const struct sl_cli_raid_keepers keepers = get_keepers_for_raid_advice(report);

    sl_cli_print_wrapped(o, _("checklist of '%s'\n"), report->production);
    if (report->keeper_count > report->need)
        print_redundancy(o, report);
    if (report->quorum > 0 && report->trustees >= report->quorum)
        sl_cli_print_wrapped(o, _("  any %u of %u trustees unlock a locker\n"), report->quorum,
                             report->trustees);
    for (unsigned i = 0; i < report->raid_count; i++)
        sl_cli_raid_print(o, &report->raids[i], false, &keepers);
    for (unsigned i = 0; i < report->locker_count; i++)
        sl_cli_print_wrapped(o, "locker %s\n", report->lockers[i]);
    for (unsigned i = 0; i < report->person_count; i++) {
        const struct sl_checklist_person_row *p = &report->people[i];
        sl_cli_print_wrapped(o, "%s %s: %s\n", p->role, p->name,
                             describe_checklist_step(p->next_step));
        if (p->invitation_code[0] != '\0' && !p->confirmed && strcmp(p->next_step, "restart") != 0)
            sl_cli_print_verification_code(o, _("code of the invitation:"), p->invitation_code);
        if (p->request_code[0] != '\0')
            sl_cli_print_verification_code(o, _("code of the request:"), p->request_code);
    }
    for (unsigned i = 0; i < report->keeper_count; i++)
        sl_cli_print_wrapped(o, "keeper %s: %s\n", report->keepers[i].name,
                             describe_checklist_step(report->keepers[i].next_step));
    if (report->trust.film[0] != '\0') {
        print_trust_steps(o, report);
        return;
    }
    const char *const *missing =
        report->create_missing[0] != NULL ? report->create_missing : report->kit_missing;
    for (; *missing != NULL; missing++)
        sl_cli_print_wrapped(o, _("still needed: %s\n"), describe_checklist_step(*missing));
    if (report->kit_missing[0] == NULL && !report->home_copied)
        sl_cli_print_wrapped(o, _("still needed: %s\n"),
                             _("a copy of this key folder abroad (safelight home abroad)"));
    if (report->kit_missing[0] == NULL && !report->phrase_saved)
        sl_cli_print_wrapped(o, _("still needed: %s\n"),
                             _("the recovery phrase (safelight person words, then with --test and "
                               "with --way-back)"));
    if (strcmp(report->stage, "done") == 0)
        sl_cli_print_wrapped(o, "%s", _("everything is done; to delete this list: setup close\n"));
}

/* ---- writing the setup checklist as JSON ---- */

static void write_string_array(struct sl_json_writer *writer, const char *key,
                               const char *const *items)
{
    sl_json_begin_array(writer, key);
    for (; *items != NULL; items++)
        sl_json_put_string(writer, NULL, *items);
    sl_json_end(writer);
}

static void write_person_json(struct sl_json_writer *writer,
                              const struct sl_checklist_person_row *person)
{
    sl_json_begin_object(writer, NULL);
    sl_json_put_string(writer, "name", person->name);
    sl_json_put_string(writer, "role", person->role);
    sl_json_put_string(writer, "language", person->language);
    sl_json_put_string(writer, "next", person->next_step);
    sl_json_put_bool(writer, "contact", person->has_contact);
    sl_json_put_bool(writer, "confirmed", person->confirmed);
    sl_json_put_bool(writer, "accepted", person->accepted);
    sl_json_put_bool(writer, "answered", person->answered);
    sl_json_put_string(writer, "contact_name", person->contact_name);
    sl_cli_json_verification_code(writer, "contact_words", person->contact_code);
    sl_cli_json_verification_code(writer, "words", person->invitation_code);
    sl_cli_json_verification_code(writer, "request_words", person->request_code);
    sl_json_put_string(writer, "request_locker", person->request_locker);
    sl_json_put_u64(writer, "answers", person->answers);
    sl_json_put_string(writer, "send", person->file_to_send);
    sl_json_put_string(writer, "file_name", person->file_name);
    sl_json_put_string(writer, "numbered_file_name", person->numbered_file_name);
    sl_json_end(writer);
}

static void write_storage_json(struct sl_json_writer *writer,
                               const struct sl_checklist_report *report)
{
    const struct sl_cli_raid_keepers keepers = get_keepers_for_raid_advice(report);

    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < report->keeper_count; i++) {
        const struct sl_checklist_keeper_row *k = &report->keepers[i];
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "name", k->name);
        sl_cli_json_name(writer, "place", "place64", k->address);
        sl_cli_json_name(writer, "labels", "labels64", k->labels);
        sl_json_put_bool(writer, "remote", k->remote);
        sl_json_put_string(writer, "language", k->language);
        sl_json_put_string(writer, "next", k->next_step);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_cli_raid_list_json(writer, report->raids, report->raid_count, &keepers);
}

static void write_trust_json(struct sl_json_writer *writer,
                             const struct sl_checklist_trust_report *trust)
{
    sl_json_begin_object(writer, "entrust");
    sl_json_put_string(writer, "film", trust->film);
    sl_json_put_bool(writer, "daily_key", trust->has_daily_key);
    write_string_array(writer, "deposit_missing", trust->deposit_missing);
    sl_json_put_bool(writer, "deposited", trust->deposited);
    sl_json_put_bool(writer, "receipt", trust->has_receipt);
    sl_json_put_bool(writer, "saved", trust->saved);
    sl_json_end(writer);
}

void sl_cli_setup_checklist_json(struct sl_json_writer *writer,
                                 const struct sl_checklist_report *report)
{
    sl_json_put_string(writer, "production", report->production);
    sl_json_put_string(writer, "previous", report->previous);
    sl_json_put_string(writer, "situation", report->situation);
    sl_json_put_string(writer, "stage", report->stage);
    sl_cli_needed_version_json(writer);
    sl_json_put_u64(writer, "need", report->need);
    sl_json_put_u64(writer, "quorum", report->quorum);
    sl_json_put_bool(writer, "need_chosen", report->need_chosen);
    sl_json_put_bool(writer, "quorum_chosen", report->quorum_chosen);
    sl_json_put_bool(writer, "one_trustee_blocks", report->one_trustee_blocks);
    sl_json_put_u64(writer, "restarts", report->restarts);
    sl_json_put_u64(writer, "unconfirmed", report->unconfirmed);
    sl_json_put_u64(writer, "accepted", report->accepted);
    sl_json_put_bool(writer, "journal", report->journal_reachable);
    sl_json_put_bool(writer, "copy", report->home_copied);
    sl_json_put_bool(writer, "phrase", report->phrase_saved);
    sl_cli_json_verification_code(writer, "maker_words", report->administrator_code);
    write_string_array(writer, "create_missing", report->create_missing);
    write_string_array(writer, "kit_missing", report->kit_missing);
    sl_json_begin_array(writer, "lockers");
    for (unsigned i = 0; i < report->locker_count; i++)
        sl_json_put_string(writer, NULL, report->lockers[i]);
    sl_json_end(writer);
    sl_json_begin_array(writer, "people");
    for (unsigned i = 0; i < report->person_count; i++)
        write_person_json(writer, &report->people[i]);
    sl_json_end(writer);
    write_storage_json(writer, report);
    if (report->trust.film[0] != '\0')
        write_trust_json(writer, &report->trust);
    if (report->message[0] != '\0')
        sl_json_put_string(writer, "message", report->message);
}

void sl_cli_setup_show_imported_files(struct sl_cli_out *o, struct sl_json_writer *writer,
                                      const struct sl_checklist_report *report)
{
    sl_json_begin_array(writer, "taken");
    for (unsigned i = 0; i < report->imported_count; i++) {
        sl_cli_print_wrapped(o,
                             report->imported[i].already_known
                                 ? _("already received: %s from '%s'\n")
                                 : _("received: %s from '%s'\n"),
                             report->imported[i].kind, report->imported[i].name);
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "kind", report->imported[i].kind);
        sl_json_put_string(writer, "name", report->imported[i].name);
        sl_json_put_bool(writer, "again", report->imported[i].already_known);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_put_string(writer, "file_kind", report->file_kind != NULL ? report->file_kind : "");
    sl_json_put_string(writer, "contact_name", report->contact_name);
    sl_json_put_string(writer, "name", report->name);
}
