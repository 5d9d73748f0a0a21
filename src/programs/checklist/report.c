/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Describes the checklist for the command's output.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"
#include "crypto/verification_code.h"
#include "keeper/keeper.h"
#include "members/home_copies.h"

static const struct {
    const char *kind;
    bool personal; /* the file's name begins with the person's */
    const char *file;
} PARCELS[] = {
    [SL_PARCEL_NONE] = { "", false, "" },
    [SL_PARCEL_TRUSTEE_PAGE] = { "trustee-page", false, "safelight.html" },
    [SL_PARCEL_APP] = { "app", false, "app.html" },
    [SL_PARCEL_INVITATION] = { "invitation", true, "-invitation.txt" },
    [SL_PARCEL_REQUEST] = { "request", true, "-request.txt" },
    [SL_PARCEL_ANSWERS] = { "answers", true, "-answers.txt" },
    [SL_PARCEL_KIT] = { "kit", true, ".kit" },
};

static void describe_request(const struct sl_setup *s, const struct sl_list_person *p,
                             struct sl_setup_person_row *row)
{
    const struct sl_view bytes = { p->progress.request, p->progress.request_bytes };
    struct sl_request r;

    if (bytes.len == 0 || sl_request_read(bytes, &r, NULL) != SL_OK)
        return;
    const int locker = sl_vault_locker_of(s->open.vault, &r.locker, r.locker_epoch);
    if (locker >= 0)
        memcpy(row->request_locker, s->open.vault->lockers[locker].alias, SL_ALIAS_MAX + 1);
    if (sl_setup_request_is_ready(s, p)) /* otherwise nobody must read this code to a trustee */
        sl_words_of("request", bytes, row->request_code);
    row->answers = sl_list_tally(s->list).answered;
}

static sl_rc describe_person(const struct sl_setup *s, const struct sl_list_person *p,
                             struct sl_setup_person_row *row, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) contact = sl_buf_upto(SL_CARD_BYTES_MAX);
    const enum sl_setup_parcel parcel = sl_setup_parcel_for(s, p);

    *row = (struct sl_setup_person_row){ .role = sl_list_role_names[p->role],
                                         .language = sl_list_language_names[p->language],
                                         .next = sl_setup_next_for(s, p),
                                         .send = PARCELS[parcel].kind,
                                         .contact = p->has_contact,
                                         .confirmed = p->progress.confirmed,
                                         .accepted = p->progress.accepted,
                                         .answered = p->progress.answered };
    memcpy(row->name, p->name, sizeof p->name);
    memcpy(row->invitation_code, p->progress.invitation_code, sizeof row->invitation_code);
    (void)snprintf(row->file_name, sizeof row->file_name, "%s%s",
                   PARCELS[parcel].personal ? p->name : "", PARCELS[parcel].file);
    if (!p->has_contact)
        return SL_OK;
    SL_TRY(sl_person_card_write(&p->contact, &contact, err));
    sl_words_of("card", sl_buf_view(&contact), row->contact_code);
    memcpy(row->contact_name, p->contact.name, sizeof row->contact_name);
    describe_request(s, p, row);
    return SL_OK;
}

static void describe_keeper(const struct sl_list_keeper *k, struct sl_setup_keeper_row *row)
{
    (void)snprintf(row->name, sizeof row->name, "%s", k->info.alias);
    (void)snprintf(row->place, sizeof row->place, "%s", k->info.url);
    (void)snprintf(row->labels, sizeof row->labels, "%s", k->info.labels);
    row->language = sl_list_language_names[k->language];
    row->next = sl_setup_next_for_keeper(k);
    row->remote = k->info.url[0] == '\0' || sl_keeper_is_dialled(k->info.url);
}

static void list_missing_for_create(const struct sl_list *l, struct sl_setup_report *r)
{
    const char **next = r->create_missing;
    bool addresses = true, contacts = true;

    for (size_t i = 0; i < l->keeper_count; i++)
        addresses &= l->keepers[i].info.url[0] != '\0' && !l->keepers[i].exposed;
    for (size_t i = 0; i < l->person_count; i++)
        contacts &= l->people[i].role != SL_LIST_TRUSTEE || l->people[i].has_contact;
    if (l->keeper_count <= r->need)
        *next++ = "keepers";
    if (!addresses)
        *next++ = "keeper-address";
    if (r->trustees < r->quorum + (l->situation == SL_SITUATION_TRUSTEES ? 1 : 0))
        *next++ = "trustees"; /* one more than the quorum, or one arrest would lock the film */
    if (!contacts)
        *next++ = "contacts";
    *next = NULL;
}

static void list_missing_for_kit(const struct sl_list *l, struct sl_setup_report *r)
{
    const struct sl_list_tally t = sl_list_tally(l);
    const char **next = r->kit_missing;

    if (!l->created || l->compromised) {
        *next++ = l->created ? "restart" : "production";
    } else {
        if (!l->released &&
            (r->unconfirmed >= t.quorum || t.confirmed < t.quorum || t.accepted >= t.quorum))
            *next++ = "calls";
        if (t.accepted < t.quorum)
            *next++ = "acceptances";
    }
    *next = NULL;
}

static const char *stage_of(const struct sl_list *l, const struct sl_setup_report *r)
{
    bool done = r->kit_missing[0] == NULL && r->copy && r->phrase;

    for (unsigned i = 0; i < r->person_count; i++)
        done &= strcmp(r->people[i].next, "done") == 0 || l->people[i].progress.revoked;
    return !l->created ? "collecting" : l->compromised ? "compromised" : done ? "done" : "created";
}

sl_rc sl_setup_describe(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_list *l = s->list;
    const struct sl_list_tally t = sl_list_tally(l);
    struct sl_setup_report *r = s->report;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    memcpy(r->production, l->production, sizeof r->production);
    memcpy(r->previous, l->previous, sizeof r->previous);
    memcpy(r->lockers, l->lockers, sizeof r->lockers);
    r->locker_count = (unsigned)l->locker_count;
    r->situation = sl_situation_names[l->situation];
    r->quorum = t.quorum;
    r->trustees = t.all;
    r->unconfirmed = t.all - t.confirmed;
    r->accepted = t.accepted;
    r->restarts = l->restarts;
    r->need_chosen = l->need > 0;
    r->quorum_chosen = l->quorum > 0;
    r->journal = !l->unreachable;
    r->copy = l->created && sl_copies_made(s->home, s->open.vault);
    r->phrase = l->created && sl_copies_on_paper(s->home, s->open.vault);
    SL_TRY(sl_person_sign_public(s->me.person, key, err));
    sl_words_of("key", (struct sl_view){ key, sizeof key }, r->administrator_code);
    for (r->person_count = 0; r->person_count < l->person_count; r->person_count++)
        SL_TRY(describe_person(s, &l->people[r->person_count], &r->people[r->person_count], err));
    for (r->keeper_count = 0; r->keeper_count < l->keeper_count; r->keeper_count++)
        describe_keeper(&l->keepers[r->keeper_count], &r->keepers[r->keeper_count]);
    SL_TRY(sl_setup_assess_raids(s, err));
    if (!l->created)
        list_missing_for_create(l, r);
    list_missing_for_kit(l, r);
    r->stage = stage_of(l, r);
    return SL_OK;
}
