/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Shows the checklist of `safelight setup`, as text and as JSON.
 */
#include "cli/setup_output.h"

#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/raid_list.h"

/* ---- text ---- */

static const char *explain(const char *step)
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
    };

    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
        if (strcmp(steps[i][0], step) == 0)
            return steps[i][1];
    return step;
}

static struct sl_cli_keepers keepers_of(const struct sl_setup_report *r)
{
    struct sl_cli_keepers k = {
        .need = r->need, .count = r->keepers_in_use, .reachable = UINT32_MAX, .disks = r->disks
    };

    for (unsigned i = 0; i < r->keeper_count; i++)
        k.names[i] = r->keepers[i].name;
    return k;
}

static void print_need(struct sl_cli_out *o, const struct sl_setup_report *r)
{
    sl_cli_sentence(o, _("  any %u of %u keepers restore the film\n"), r->need, r->keeper_count);
    sl_cli_sentence(o, _("  together they store %u.%u times the film's size\n"),
                    r->keeper_count / r->need, r->keeper_count * 10 / r->need % 10);
    if (r->need == 1)
        sl_cli_sentence(o, "  %s\n",
                        _("One keeper and a key that can read the film are enough to see it. Store "
                          "them apart."));
}

void sl_cli_print_checklist(struct sl_cli_out *o, const struct sl_setup_report *r)
{
    const struct sl_cli_keepers keepers = keepers_of(r);

    sl_cli_sentence(o, _("checklist of '%s'\n"), r->production);
    if (r->keeper_count > r->need)
        print_need(o, r);
    if (r->quorum > 0 && r->trustees >= r->quorum)
        sl_cli_sentence(o, _("  any %u of %u trustees unlock a locker\n"), r->quorum, r->trustees);
    for (unsigned i = 0; i < r->raid_count; i++)
        sl_cli_print_raid(o, &r->raids[i], &keepers);
    for (unsigned i = 0; i < r->locker_count; i++)
        sl_cli_sentence(o, "locker %s\n", r->lockers[i]);
    for (unsigned i = 0; i < r->person_count; i++) {
        const struct sl_setup_person_row *p = &r->people[i];
        sl_cli_sentence(o, "%s %s: %s\n", p->role, p->name, explain(p->next));
        if (p->invitation_code[0] != '\0' && !p->confirmed && strcmp(p->next, "restart") != 0)
            sl_cli_print_words(o, _("code of the invitation:"), p->invitation_code);
        if (p->request_code[0] != '\0')
            sl_cli_print_words(o, _("code of the request:"), p->request_code);
    }
    for (unsigned i = 0; i < r->keeper_count; i++)
        sl_cli_sentence(o, "keeper %s: %s\n", r->keepers[i].name, explain(r->keepers[i].next));
    const char *const *missing = r->create_missing[0] != NULL ? r->create_missing : r->kit_missing;
    for (; *missing != NULL; missing++)
        sl_cli_sentence(o, _("still needed: %s\n"), explain(*missing));
    if (r->kit_missing[0] == NULL && !r->copy)
        sl_cli_sentence(o, _("still needed: %s\n"),
                        _("a copy of this key folder abroad (safelight home abroad)"));
    if (r->kit_missing[0] == NULL && !r->phrase)
        sl_cli_sentence(o, _("still needed: %s\n"),
                        _("the recovery phrase (safelight person words, then with --test and "
                          "with --way-back)"));
    if (strcmp(r->stage, "done") == 0)
        sl_cli_sentence(o, "%s", _("everything is done; to delete this list: setup close\n"));
}

/* ---- JSON ---- */

static void write_list(struct sl_json_pen *p, const char *key, const char *const *items)
{
    sl_json_array(p, key);
    for (; *items != NULL; items++)
        sl_json_word(p, NULL, *items);
    sl_json_end(p);
}

static void write_person(struct sl_json_pen *p, const struct sl_setup_person_row *one)
{
    sl_json_object(p, NULL);
    sl_json_word(p, "name", one->name);
    sl_json_word(p, "role", one->role);
    sl_json_word(p, "language", one->language);
    sl_json_word(p, "next", one->next);
    sl_json_bool(p, "contact", one->contact);
    sl_json_bool(p, "confirmed", one->confirmed);
    sl_json_bool(p, "accepted", one->accepted);
    sl_json_bool(p, "answered", one->answered);
    sl_json_word(p, "contact_name", one->contact_name);
    sl_cli_pen_words(p, "contact_words", one->contact_code);
    sl_cli_pen_words(p, "words", one->invitation_code);
    sl_cli_pen_words(p, "request_words", one->request_code);
    sl_json_word(p, "request_locker", one->request_locker);
    sl_json_u64(p, "answers", one->answers);
    sl_json_word(p, "send", one->send);
    sl_json_word(p, "file_name", one->file_name);
    sl_json_end(p);
}

static void write_keepers(struct sl_json_pen *p, const struct sl_setup_report *r)
{
    const struct sl_cli_keepers keepers = keepers_of(r);

    sl_json_array(p, "keepers");
    for (unsigned i = 0; i < r->keeper_count; i++) {
        const struct sl_setup_keeper_row *k = &r->keepers[i];
        sl_json_object(p, NULL);
        sl_json_word(p, "name", k->name);
        sl_cli_pen_name(p, "place", "place64", k->place);
        sl_cli_pen_name(p, "labels", "labels64", k->labels);
        sl_json_bool(p, "remote", k->remote);
        sl_json_word(p, "language", k->language);
        sl_json_word(p, "next", k->next);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_cli_raid_list_json(p, r->raids, r->raid_count, &keepers);
}

void sl_cli_checklist_json(struct sl_json_pen *p, const struct sl_setup_report *r)
{
    sl_json_word(p, "production", r->production);
    sl_json_word(p, "previous", r->previous);
    sl_json_word(p, "situation", r->situation);
    sl_json_word(p, "stage", r->stage);
    sl_json_u64(p, "need", r->need);
    sl_json_u64(p, "quorum", r->quorum);
    sl_json_bool(p, "need_chosen", r->need_chosen);
    sl_json_bool(p, "quorum_chosen", r->quorum_chosen);
    sl_json_u64(p, "restarts", r->restarts);
    sl_json_u64(p, "unconfirmed", r->unconfirmed);
    sl_json_u64(p, "accepted", r->accepted);
    sl_json_bool(p, "journal", r->journal);
    sl_json_bool(p, "copy", r->copy);
    sl_json_bool(p, "phrase", r->phrase);
    sl_cli_pen_words(p, "maker_words", r->administrator_code);
    write_list(p, "create_missing", r->create_missing);
    write_list(p, "kit_missing", r->kit_missing);
    sl_json_array(p, "lockers");
    for (unsigned i = 0; i < r->locker_count; i++)
        sl_json_word(p, NULL, r->lockers[i]);
    sl_json_end(p);
    sl_json_array(p, "people");
    for (unsigned i = 0; i < r->person_count; i++)
        write_person(p, &r->people[i]);
    sl_json_end(p);
    write_keepers(p, r);
    if (r->message[0] != '\0')
        sl_json_word(p, "message", r->message);
}

void sl_cli_report_taken(struct sl_cli_out *o, struct sl_json_pen *p,
                         const struct sl_setup_report *r)
{
    sl_json_array(p, "taken");
    for (unsigned i = 0; i < r->taken_count; i++) {
        sl_cli_sentence(o,
                        r->taken[i].again ? _("already received: %s from '%s'\n")
                                          : _("received: %s from '%s'\n"),
                        r->taken[i].kind, r->taken[i].name);
        sl_json_object(p, NULL);
        sl_json_word(p, "kind", r->taken[i].kind);
        sl_json_word(p, "name", r->taken[i].name);
        sl_json_bool(p, "again", r->taken[i].again);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_json_word(p, "file_kind", r->file_kind != NULL ? r->file_kind : "");
    sl_json_word(p, "contact_name", r->contact_name);
    sl_json_word(p, "name", r->name);
}
