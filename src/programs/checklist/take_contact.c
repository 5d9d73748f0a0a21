/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Puts a contact file into its row of the checklist. A second key never replaces the first by
 * itself, because anybody can mail a contact file under any name.
 */
#include <string.h>

#include "checklist/internal.h"
#include "journal/roles.h"

/* Returns the one row that has this name, or an earlier contact file with it; otherwise NULL. */
static struct sl_list_person *row_named(struct sl_list *l, const char *name)
{
    struct sl_list_person *found = NULL;

    for (size_t i = 0; i < l->person_count; i++) {
        struct sl_list_person *p = &l->people[i];
        if (p->role == SL_LIST_CREW ||
            (!sl_setup_names_alike(p->name, name) &&
             (!p->has_contact || !sl_setup_names_alike(p->contact.name, name))))
            continue;
        if (found != NULL)
            return NULL;
        found = p;
    }
    return found;
}

static sl_rc key_in_use(const char *name, struct sl_err *err)
{
    return SL_FAIL_AS("key-in-use", err, SL_E_REFUSED,
                      _("this contact file has the key of '%s', and a key has only one role\n"
                        "  ask for a contact file with a new key"),
                      name);
}

static sl_rc check_key(const struct sl_setup *s, const struct sl_person_card *contact,
                       struct sl_err *err)
{
    uint8_t own[SL_SIGN_PUBLIC_BYTES];
    bool rejected = s->journal != NULL && sl_journal_revoked(s->journal, contact->sign);

    SL_TRY(sl_person_sign_public(s->me.person, own, err));
    if (sl_same(own, contact->sign, sizeof own))
        return key_in_use(_("the administrator"), err);
    for (size_t i = 0; i < s->list->person_count; i++)
        rejected |= sl_same(s->list->people[i].rejected, contact->sign, sizeof contact->sign);
    if (!rejected)
        return SL_OK;
    return SL_FAIL_AS("rejected-key", err, SL_E_REFUSED,
                      _("the key in this contact file was revoked, or its code differed on a "
                        "call\n"
                        "  ask for a contact file with a new key, by another route"));
}

static sl_rc retire_first_key(struct sl_setup *s, struct sl_list_person *p, struct sl_err *err)
{
    const bool restarts = s->list->created && p->role == SL_LIST_TRUSTEE;

    if (!s->job->replace || s->job->owner == NULL) {
        if (s->report->name[0] == '\0')
            memcpy(s->report->name, p->name, sizeof p->name);
        return SL_FAIL_AS(
            "second-key", err, SL_E_REFUSED,
            restarts ? _("'%s' was invited with another key: ask whether they still have that one\n"
                         "  if not, go on without them, or restart the whole setup with: --replace "
                         "--for %s")
                     : _("'%s' has already sent a contact file with another key: ask which is "
                         "right\n"
                         "  to use this one, add: --replace --for %s"),
            p->name, sl_typed(p->name).text);
    }
    if (p->progress.sent && !p->progress.confirmed)
        sl_tell(s->sl, SL_SAY_WARNING,
                _("the first key of '%s' was never confirmed: if it was a stranger's, change the "
                  "keepers' credentials, which were in the invitation"),
                p->name);
    return restarts ? sl_setup_restart(s, err) : sl_setup_revoke_editor(s, p, err);
}

static bool was_just_taken(const struct sl_setup_report *r, const char *name)
{
    for (unsigned i = 0; i < r->taken_count; i++)
        if (!r->taken[i].again && strcmp(r->taken[i].name, name) == 0)
            return true;
    return false;
}

sl_rc sl_setup_take_contact(struct sl_setup *s, struct sl_view bytes, bool alone,
                            struct sl_err *err)
{
    const char *owner = s->job->owner;
    struct sl_person_card contact;

    if (sl_card_read(bytes, &contact, NULL) != SL_OK)
        return sl_setup_damaged(err);
    struct sl_list_person *p = sl_list_owner(s->list, contact.sign);
    if (p != NULL && alone && owner != NULL && strcmp(owner, p->name) != 0)
        return key_in_use(p->name, err);
    if (p != NULL) {
        sl_setup_note_taken(s, "contact", p->name, true);
        return SL_OK;
    }
    SL_TRY(check_key(s, &contact, err));
    if (s->report->file_kind == NULL)
        memcpy(s->report->contact_name, contact.name, sizeof contact.name);
    p = owner != NULL ? sl_list_person(s->list, owner) : row_named(s->list, contact.name);
    if (owner != NULL && (p == NULL || p->role == SL_LIST_CREW))
        return sl_setup_no_such_row(owner, err);
    /* In a mail with several new contact files, --for means the first. */
    if (p == NULL || was_just_taken(s->report, p->name))
        return sl_setup_whose_file(s, "contact", err);
    if (p->has_contact)
        SL_TRY(retire_first_key(s, p, err));
    p->contact = contact;
    p->has_contact = p->asked = true;
    p->progress = (struct sl_list_progress){ 0 };
    sl_setup_note_taken(s, "contact", p->name, false);
    return SL_OK;
}
