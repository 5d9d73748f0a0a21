/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides what is to be done next for each row of the checklist, and when enough calls were made.
 */
#include "checklist/internal.h"

struct sl_list_tally sl_list_tally(const struct sl_list *l)
{
    struct sl_list_tally t = { 0 };

    for (size_t i = 0; i < l->person_count; i++) {
        const struct sl_list_progress *g = &l->people[i].progress;
        if (l->people[i].role != SL_LIST_TRUSTEE)
            continue;
        t.all++;
        t.confirmed += g->confirmed ? 1 : 0;
        t.accepted += g->accepted ? 1 : 0;
        t.answered += g->answered ? 1 : 0;
        t.proved += g->confirmed && g->accepted ? 1 : 0;
    }
    if (l->situation == SL_SITUATION_TRUSTEES)
        t.quorum = l->quorum > 0 ? l->quorum : t.all < 2 ? 2 : t.all / 2 + 1;
    else
        t.quorum = l->situation == SL_SITUATION_ABROAD ? 1 : 0;
    return t;
}

/* Every unconfirmed trustee may be a stranger. Strangers must not have a quorum, and their
 * acceptances must not count. If all are confirmed, `kit` counts the acceptances by itself. */
bool sl_list_calls_suffice(const struct sl_list *l)
{
    const struct sl_list_tally t = sl_list_tally(l);

    return t.confirmed == t.all || (t.all - t.confirmed < t.quorum && t.proved >= t.quorum);
}

/* The administrator vouches for a forwarded request, so its key must be confirmed first. */
bool sl_setup_request_is_ready(const struct sl_setup *s, const struct sl_list_person *p)
{
    const struct sl_list_progress *g = &p->progress;
    struct sl_request r;

    return g->confirmed && !g->revoked && g->request_bytes > 0 &&
           sl_request_read((struct sl_view){ g->request, g->request_bytes }, &r, NULL) == SL_OK &&
           sl_request_fresh(&r, sl_people_now(s->sl), NULL) == SL_OK;
}

struct editors {
    bool ready;    /* a request can go to the trustees */
    bool waiting;  /* and its editor has not been sent the answers */
    bool expected; /* an editor has yet to ask */
};

static struct editors editors_of(const struct sl_setup *s)
{
    struct editors e = { 0 };

    for (size_t i = 0; i < s->list->person_count; i++) {
        const struct sl_list_person *p = &s->list->people[i];
        if (p->role != SL_LIST_EDITOR || p->progress.revoked)
            continue;
        const bool ready = sl_setup_request_is_ready(s, p);
        e.ready |= ready;
        e.waiting |= ready && !p->progress.forwarded;
        e.expected |= !ready && !p->progress.forwarded;
    }
    return e;
}

bool sl_setup_any_request_is_ready(const struct sl_setup *s)
{
    return editors_of(s).ready;
}

static const char *next_for_trustee(const struct sl_setup *s, const struct sl_list_progress *g)
{
    if (!g->accepted)
        return "wait-acceptance";
    if (g->answered || !editors_of(s).waiting)
        return "done";
    return g->forwarded ? "wait-answer" : "send-request";
}

static const char *next_for_editor(const struct sl_setup *s, const struct sl_list_person *p)
{
    const struct sl_list_tally t = sl_list_tally(s->list);

    if (t.quorum == 0)
        return p->progress.equipped ? "done" : "wait-create";
    if (p->progress.forwarded)
        return "done";
    if (p->progress.request_bytes > 0 && t.answered >= t.quorum)
        return "send-answers";
    return sl_setup_request_is_ready(s, p) ? "wait-answers" : "wait-request";
}

static const char *next_for_crew(const struct sl_list *l, const struct sl_list_progress *g)
{
    const struct sl_list_tally t = sl_list_tally(l);

    if (g->equipped)
        return g->sent ? "done" : "send-kit";
    return l->released && t.accepted >= t.quorum ? "make-kit" : "wait-kit";
}

const char *sl_setup_next_for(const struct sl_setup *s, const struct sl_list_person *p)
{
    const struct sl_list_progress *g = &p->progress;
    const bool trustee = p->role == SL_LIST_TRUSTEE;

    if (s->list->compromised)
        return "restart";
    if (p->role == SL_LIST_CREW)
        return next_for_crew(s->list, g);
    if (g->revoked)
        return "revoked";
    if (!p->has_contact)
        return p->asked ? "wait-contact" : "ask";
    if (g->invitation_code[0] == '\0')
        return "wait-create";
    if (!g->sent && !g->accepted)
        return trustee && editors_of(s).expected ? "wait-editor" : "send-invitation";
    if (!g->confirmed)
        return "call";
    return trustee ? next_for_trustee(s, g) : next_for_editor(s, p);
}

const char *sl_setup_next_for_keeper(const struct sl_list_keeper *k)
{
    if (k->info.url[0] == '\0')
        return k->asked ? "wait-invitation" : "ask";
    return k->exposed ? "credentials" : "done";
}

enum sl_setup_parcel sl_setup_parcel_for(const struct sl_setup *s, const struct sl_list_person *p)
{
    const struct sl_list_progress *g = &p->progress;
    const bool trustee = p->role == SL_LIST_TRUSTEE;

    if (s->list->compromised || g->revoked)
        return SL_PARCEL_NONE;
    if (p->role == SL_LIST_CREW)
        return g->equipped ? SL_PARCEL_KIT : SL_PARCEL_NONE;
    if (!p->has_contact)
        return trustee ? SL_PARCEL_TRUSTEE_PAGE : SL_PARCEL_APP;
    if (!g->accepted)
        return g->invitation_code[0] != '\0' ? SL_PARCEL_INVITATION : SL_PARCEL_NONE;
    if (trustee)
        return editors_of(s).ready ? SL_PARCEL_REQUEST : SL_PARCEL_NONE;
    return g->confirmed && s->list->answer_count > 0 ? SL_PARCEL_ANSWERS : SL_PARCEL_NONE;
}
