/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts a contact file into its row of the checklist. A second key never replaces the first by
 * itself, because anybody can mail a contact file under any name.
 */
#include <string.h>

#include "checklist/internal.h"
#include "journal/roles.h"

/* Returns the person whose name, or whose earlier contact file's name, resembles `name`. Returns
 * NULL unless there is exactly one. */
static struct sl_checklist_person *find_person_by_similar_name(struct sl_checklist *list,
                                                               const char *name)
{
    struct sl_checklist_person *found = NULL;

    for (size_t i = 0; i < list->person_count; i++) {
        struct sl_checklist_person *person = &list->people[i];
        if (person->role == SL_CHECKLIST_KIT_USER ||
            (!sl_checklist_names_alike(person->name, name) &&
             (!person->has_contact || !sl_checklist_names_alike(person->contact.name, name))))
            continue;
        if (found != NULL)
            return NULL;
        found = person;
    }
    return found;
}

static sl_rc fail_key_in_use(const char *name, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-has-role", .code = "key-in-use"),
                      _("this contact file has the key of '%s', and a key has only one role\n"
                        "  ask for a contact file with a new key"),
                      name);
}

static sl_rc check_contact_key_allowed(const struct sl_checklist_cmd *cmd,
                                       const struct sl_contact_info *contact, struct sl_err *err)
{
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    bool rejected =
        cmd->journal != NULL && sl_journal_is_key_revoked(cmd->journal, contact->sign_key);

    SL_TRY(sl_contact_derive_sign_public(cmd->me.person, own_key, err));
    if (sl_constant_time_equal(own_key, contact->sign_key, sizeof own_key))
        return fail_key_in_use(_("the administrator"), err);
    for (size_t i = 0; i < cmd->list->person_count; i++)
        rejected |= sl_constant_time_equal(cmd->list->people[i].rejected_key, contact->sign_key,
                                           sizeof contact->sign_key);
    if (!rejected)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("contact-revoked", .code = "rejected-key"),
                      _("the key in this contact file was revoked, or its code differed on a "
                        "call\n"
                        "  ask for a contact file with a new key, by another route"));
}

static sl_rc retire_old_key(struct sl_checklist_cmd *cmd, struct sl_checklist_person *person,
                            struct sl_err *err)
{
    const bool restarts = cmd->list->created && person->role == SL_CHECKLIST_TRUSTEE;

    if (!cmd->job->replace || cmd->job->owner == NULL) {
        if (cmd->report->name[0] == '\0')
            memcpy(cmd->report->name, person->name, sizeof person->name);
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("second-key", .name = person->name, .code = "second-key"),
            restarts ? _("'%s' was invited with another key: ask whether they still have that one\n"
                         "  if not, go on without them, or restart the whole setup with: --replace "
                         "--for %s")
                     : _("'%s' has already sent a contact file with another key: ask which is "
                         "right\n"
                         "  to use this one, add: --replace --for %s"),
            person->name, sl_shell_quoted(person->name).text);
    }
    if (person->progress.sent && !person->progress.confirmed)
        sl_warn(cmd->sl, SL_TAG("first-key-unconfirmed", .name = person->name),
                _("the first key of '%s' was never confirmed: if it was a stranger's, change the "
                  "keepers' credentials, which were in the invitation"),
                person->name);
    return restarts ? sl_checklist_restart_with_new_production(cmd, err)
                    : sl_checklist_revoke_editor(cmd, person, err);
}

static bool was_just_imported(const struct sl_checklist_report *report, const char *name)
{
    for (unsigned i = 0; i < report->imported_count; i++)
        if (!report->imported[i].already_known && strcmp(report->imported[i].name, name) == 0)
            return true;
    return false;
}

sl_rc sl_checklist_import_contact(struct sl_checklist_cmd *cmd, struct sl_view bytes,
                                  bool is_only_contact_in_file, struct sl_err *err)
{
    const char *owner = cmd->job->owner;
    struct sl_contact_info contact;

    if (sl_contact_file_parse(bytes, &contact, NULL) != SL_OK)
        return sl_checklist_fail_damaged_file(err);
    struct sl_checklist_person *person = sl_checklist_find_key_owner(cmd->list, contact.sign_key);
    if (person != NULL && is_only_contact_in_file && owner != NULL &&
        strcmp(owner, person->name) != 0)
        return fail_key_in_use(person->name, err);
    if (person != NULL) {
        sl_checklist_add_import_to_report(cmd, "contact", person->name, true);
        return SL_OK;
    }
    SL_TRY(check_contact_key_allowed(cmd, &contact, err));
    if (cmd->report->file_kind == NULL)
        memcpy(cmd->report->contact_name, contact.name, sizeof contact.name);
    person = owner != NULL ? sl_checklist_find_person(cmd->list, owner)
                           : find_person_by_similar_name(cmd->list, contact.name);
    if (owner != NULL && (person == NULL || person->role == SL_CHECKLIST_KIT_USER))
        return sl_checklist_fail_no_row(owner, err);
    /* If a mail has several new contact files, --for applies only to the first. */
    if (person == NULL || was_just_imported(cmd->report, person->name))
        return sl_checklist_fail_unknown_sender(cmd, "contact", err);
    if (person->has_contact)
        SL_TRY(retire_old_key(cmd, person, err));
    person->contact = contact;
    person->has_contact = person->asked = true;
    person->progress = (struct sl_checklist_progress){ 0 };
    sl_checklist_add_import_to_report(cmd, "contact", person->name, false);
    return SL_OK;
}
