/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the checklist and the journal in step: notices what people did at the keepers, and records
 * the checklist's editors there.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "checklist/internal.h"
#include "context/quorum.h"
#include "journal/duplicate_names.h"
#include "journal/roles.h"

/* ---- reading ---- */

/* "sara", or "sara-2" after the first kit was revoked. */
static bool is_kit_of(struct sl_list *l, const struct sl_namesake *kit, const char *name)
{
    const size_t len = strlen(name);

    if (kit->role != SL_ROLE_CAPTURE || kit->revoked || strncmp(kit->alias, name, len) != 0)
        return false;
    return kit->alias[len] == '\0' ||
           (kit->alias[len] == '-' && sl_list_person(l, kit->alias) == NULL &&
            sl_view_number(sl_view_of(kit->alias + len + 1)) != UINT64_MAX);
}

static sl_rc note_kits(struct sl_setup *s, struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_everybody(s->journal, &all, &count, err));
    for (size_t i = 0; i < s->list->person_count; i++) {
        struct sl_list_person *p = &s->list->people[i];
        if (p->role != SL_LIST_CREW)
            continue;
        p->progress.equipped = false;
        for (size_t k = 0; k < count; k++)
            p->progress.equipped |= is_kit_of(s->list, &all[k], p->name);
        p->progress.sent &= p->progress.equipped;
    }
    free(all);
    return SL_OK;
}

sl_rc sl_setup_read_journal(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list *l = s->list;
    struct sl_acceptances have = { 0 };
    struct sl_err why = { 0 };

    sl_journal_free(SL_TAKE(s->journal));
    if (!l->created || l->compromised)
        return SL_OK;
    sl_rc rc =
        sl_vault_journal_within(s->sl, &s->open, false, SL_PATIENCE_GLANCE, &s->journal, &why);
    if (rc == SL_OK && s->open.vault->quorum_bytes > 0)
        rc = sl_vault_acceptances(s->open.vault, s->journal, &have, &why);
    l->unreachable = rc != SL_OK;
    if (l->unreachable) {
        sl_journal_free(SL_TAKE(s->journal));
        sl_tell(s->sl, SL_SAY_WARNING, "%s", why.text);
        return sl_go_on(s->sl, err);
    }
    for (size_t i = 0; i < l->person_count; i++) {
        struct sl_list_person *p = &l->people[i];
        if (!p->has_contact)
            continue;
        const unsigned number = sl_quorum_number(&have.quorum, p->contact.sign);
        p->progress.accepted |= number > 0 && (have.accepted >> number & 1) != 0;
        p->progress.revoked |= p->role == SL_LIST_TRUSTEE
                                   ? number == 0 /* replaced by a motion */
                                   : sl_journal_revoked(s->journal, p->contact.sign);
    }
    return note_kits(s, err);
}

/* ---- editors ---- */

static sl_rc need_journal(const struct sl_setup *s, const struct sl_list_person *p,
                          struct sl_err *err)
{
    if (s->journal != NULL)
        return SL_OK;
    return SL_FAIL_AS("no-keeper", err, SL_E_RETRY,
                      _("the access of '%s' cannot be changed: no keeper is reachable\n"
                        "  connect a keeper, and try again"),
                      p->name);
}

/* A name stays with its first key, so an editor's second key becomes "ed-2". */
static void journal_name(const struct sl_journal *j, const struct sl_list_person *p,
                         char ret[SL_ALIAS_MAX + 1])
{
    if (sl_journal_role_of(j, p->contact.sign, ret) == SL_ROLE_MEMBER)
        return;
    memcpy(ret, p->name, sizeof p->name);
    for (unsigned n = 2; sl_journal_alias_taken(j, ret, SL_ROLE_MEMBER); n++)
        sl_setup_numbered_name(p->name, n, ret);
}

static sl_rc invite(struct sl_setup *s, struct sl_list_person *p, const char *contact,
                    struct sl_err *err)
{
    const struct sl_setup_file file = sl_setup_file_of(s, p);
    const struct sl_invite job = { .at = s->at, .card = contact, .out = file.path };
    struct sl_invited made;

    SL_TRY(sl_invite_person(s->sl, &job, &made, err));
    memcpy(p->progress.invitation_code, made.words, sizeof made.words);
    return SL_OK;
}

/* Other lockers may hold interviews or testimony, so each needs a decision of its own. */
static sl_rc grant_footage(struct sl_setup *s, struct sl_list_person *p, const char *contact,
                           struct sl_err *err)
{
    for (size_t i = 0; i < s->list->locker_count; i++) {
        const struct sl_grant job = { .at = s->at, .locker = s->list->lockers[i], .card = contact };
        struct sl_granted granted;
        if (strcmp(job.locker, "camera") == 0 || strcmp(job.locker, "sound") == 0)
            SL_TRY(sl_grant_locker(s->sl, &job, &granted, err));
        else
            sl_tell(s->sl, SL_SAY_WARNING,
                    _("locker '%s' was not granted to '%s'; to grant it, use: safelight locker "
                      "grant"),
                    job.locker, p->name);
    }
    p->progress.equipped = true;
    return SL_OK;
}

static sl_rc admit(struct sl_setup *s, struct sl_list_person *p, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_POST_TEXT_MAX);
    const struct sl_setup_file file = sl_setup_file_of(s, p);
    char name[SL_ALIAS_MAX + 1], contact[sizeof name + sizeof file.contact];

    SL_TRY(need_journal(s, p, err));
    SL_TRY(sl_setup_contact_text(p, &text, err));
    journal_name(s->journal, p, name);
    (void)snprintf(contact, sizeof contact, "%s=%s", name, file.contact);
    const struct sl_memory_file files[] = { { .path = file.contact, .bytes = sl_buf_view(&text) },
                                            { 0 } };
    __attribute__((unused)) SL_AUTO_CLEAR(memory_files) lent = sl_memory_files_lend(s->sl, files);
    SL_TRY(p->progress.confirmed ? grant_footage(s, p, contact, err) : invite(s, p, contact, err));
    return sl_setup_save(s, err);
}

sl_rc sl_setup_admit_editors(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list *l = s->list;

    for (size_t i = 0; l->created && !l->compromised && i < l->person_count; i++) {
        struct sl_list_person *p = &l->people[i];
        const struct sl_list_progress *g = &p->progress;
        const bool due = g->invitation_code[0] == '\0' ||
                         (l->situation == SL_SITUATION_ALONE && g->confirmed && !g->equipped);
        if (p->role == SL_LIST_EDITOR && p->has_contact && !g->revoked && due)
            SL_TRY(admit(s, p, err));
    }
    return SL_OK;
}

sl_rc sl_setup_revoke_editor(struct sl_setup *s, struct sl_list_person *p, struct sl_err *err)
{
    char key[SL_HEX_TEXT(SL_SIGN_PUBLIC_BYTES) + 1] = "", name[SL_ALIAS_MAX + 1];
    struct sl_member_revoked revoked;

    if (!s->list->created || s->list->compromised || !p->has_contact)
        return SL_OK;
    SL_TRY(sl_setup_read_journal(s, err));
    SL_TRY(need_journal(s, p, err));
    if (p->progress.revoked || sl_journal_role_of(s->journal, p->contact.sign, name) == 0)
        return SL_OK;
    sl_hex_write((struct sl_view){ p->contact.sign, sizeof p->contact.sign }, key);
    SL_TRY(sl_member_revoke(s->sl, &s->at, key, false, &revoked, err));
    if (revoked.locker_count > 0 || p->progress.request_bytes > 0)
        sl_tell(s->sl, SL_SAY_WARNING,
                _("the key of '%s' is revoked, but can still read what it has unlocked\n"
                  "  if somebody else may have it, see: safelight help seized"),
                name);
    return SL_OK;
}
