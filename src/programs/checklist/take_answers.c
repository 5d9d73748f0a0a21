/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Takes the editors' requests and the trustees' replies. Acceptances go into the journal. Requests
 * and answers only pass through: an answer is encrypted to the editor, so the administrator sees
 * neither who wrote it nor whether it is a yes.
 */
#include <stdio.h>
#include <string.h>

#include "checklist/internal.h"

/* ---- requests ---- */

void sl_list_ask_trustees_again(struct sl_list *l)
{
    for (size_t i = 0; i < l->person_count; i++)
        if (l->people[i].role == SL_LIST_TRUSTEE)
            l->people[i].progress.forwarded = l->people[i].progress.answered = false;
}

static sl_rc not_forwarded(const struct sl_list_person *p, struct sl_err *err)
{
    return SL_FAIL_AS("other-request", err, SL_E_REFUSED,
                      _("the checklist forwards one request for each editor, for a locker from "
                        "the setup\n"
                        "  '%s' can send this request to the trustees directly"),
                      p->name);
}

sl_rc sl_setup_take_request(struct sl_setup *s, struct sl_view bytes, struct sl_err *err)
{
    const struct sl_vault *v = s->open.vault;
    struct sl_request r, earlier;

    if (bytes.len > SL_REQUEST_BYTES_MAX || sl_request_read(bytes, &r, NULL) != SL_OK)
        return sl_setup_damaged(err);
    struct sl_list_person *p = sl_list_owner(s->list, r.requester);
    if (!s->list->created || !sl_same(r.production, v->production, sizeof v->production) ||
        p == NULL || p->role != SL_LIST_EDITOR)
        return sl_setup_foreign(err);
    struct sl_list_progress *g = &p->progress;
    if (g->revoked)
        return SL_FAIL_AS("rejected-key", err, SL_E_REFUSED,
                          _("this request is signed with the revoked key of '%s'"), p->name);
    const bool had =
        sl_request_read((struct sl_view){ g->request, g->request_bytes }, &earlier, NULL) == SL_OK;
    if (had && sl_same(earlier.hash, r.hash, sizeof r.hash)) {
        sl_setup_note_taken(s, "request", p->name, true);
        return SL_OK;
    }
    if (sl_request_fresh(&r, sl_people_now(s->sl), err) != SL_OK)
        return sl_fail_kind(err, SL_E_REFUSED, "expired");
    /* The call confirmed the editor on that day only. Whoever has the key later must not get the
     * administrator to vouch for more. */
    const int locker = sl_vault_locker_of(v, &r.locker, r.locker_epoch);
    if (locker < 0 || v->later[locker].is || g->forwarded ||
        (had && !sl_id_same(&earlier.locker, &r.locker)))
        return not_forwarded(p, err);
    memcpy(g->request, bytes.at, bytes.len);
    g->request_bytes = bytes.len;
    g->accepted = true;
    if (g->confirmed)
        sl_list_ask_trustees_again(s->list);
    sl_setup_note_taken(s, "request", p->name, false);
    return SL_OK;
}

/* ---- acceptances ---- */

static bool is_for_administrator(const struct sl_vault *v, struct sl_view text)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_POST_TEXT_MAX);
    struct sl_age_identity *const keys[] = { v->person, v->care_identity };

    return sl_age_open(text, keys, 2, &plain, NULL) == SL_OK;
}

struct replies { /* every text that the administrator can read is one file for `acks` */
    size_t count;
    char paths[SL_POST_TEXTS_MAX][16];
    const char *list[SL_POST_TEXTS_MAX];
    struct sl_buf texts[SL_POST_TEXTS_MAX];
    struct sl_memory_file files[SL_POST_TEXTS_MAX + 1];
    struct sl_ack_taken taken[SL_POST_TEXTS_MAX];
    bool ours[SL_POST_TEXTS_MAX]; /* by the text's place in the file */
};

static void replies_clear(struct replies *r)
{
    for (size_t i = 0; i < r->count; i++)
        sl_buf_clear(&r->texts[i]);
}

static sl_rc add_acceptance(struct replies *r, struct sl_view text, struct sl_err *err)
{
    const size_t i = r->count++;

    r->texts[i] = sl_buf_upto(SL_POST_TEXT_MAX);
    SL_TRY(sl_post_write(SL_POST_ANSWER, text, &r->texts[i], err));
    (void)snprintf(r->paths[i], sizeof r->paths[i], "text %u", (unsigned)i + 1);
    r->list[i] = r->paths[i];
    r->files[i] =
        (struct sl_memory_file){ .path = r->paths[i], .bytes = sl_buf_view(&r->texts[i]) };
    return SL_OK;
}

static sl_rc record_acceptances(struct sl_setup *s, struct replies *r, struct sl_err *err)
{
    SL_AUTO_CLEAR(memory_files) lent = sl_memory_files_lend(s->sl, r->files);
    const sl_rc rc = sl_acks_take(lent.sl, &s->at, r->list, r->count, r->taken, err);

    return rc == SL_E_REFUSED && s->journal != NULL ? sl_setup_foreign(err) : rc;
}

/* ---- answers ---- */

/* `from`: the trustee whose acceptance came before it in the file, or NULL. */
static sl_rc keep_answer(struct sl_setup *s, struct sl_view text, struct sl_list_person *from,
                         struct sl_err *err)
{
    struct sl_list *l = s->list;
    bool asked = false;

    for (size_t i = 0; i < l->answer_count; i++)
        if (memcmp(l->answers[i].bytes, text.at, text.len) == 0) {
            sl_setup_note_taken(s, "answer", l->answers[i].trustee, true);
            return SL_OK;
        }
    for (size_t i = 0; i < l->person_count; i++)
        asked |= l->people[i].progress.request_bytes > 0;
    if (!asked)
        return sl_setup_foreign(err);
    if (from == NULL && s->job->owner == NULL)
        return sl_setup_whose_file(s, "answer", err);
    if (from == NULL)
        from = sl_list_person(l, s->job->owner);
    if (from == NULL || from->role != SL_LIST_TRUSTEE)
        return sl_setup_no_such_row(from != NULL ? from->name : s->job->owner, err);
    if (l->answer_count == SL_LIST_ANSWERS_MAX)
        return SL_FAIL_AS("too-many", err, SL_E_REFUSED,
                          _("a checklist holds at most %u answers: send this one to the editor "
                            "yourself"),
                          SL_LIST_ANSWERS_MAX);
    memcpy(l->answers[l->answer_count].trustee, from->name, sizeof from->name);
    memcpy(l->answers[l->answer_count++].bytes, text.at, text.len);
    from->progress.forwarded = from->progress.answered = true;
    sl_setup_note_taken(s, "answer", from->name, false);
    return SL_OK;
}

sl_rc sl_setup_take_answers(struct sl_setup *s, const struct sl_buf *texts, size_t count,
                            struct sl_err *err)
{
    __attribute__((cleanup(replies_clear))) struct replies r = { 0 };
    struct sl_list_person *from = NULL;

    if (!s->list->created)
        return sl_setup_foreign(err);
    for (size_t i = 0; i < count; i++) {
        r.ours[i] = is_for_administrator(s->open.vault, sl_buf_view(&texts[i]));
        if (r.ours[i])
            SL_TRY(add_acceptance(&r, sl_buf_view(&texts[i]), err));
        else if (texts[i].len != SL_LIST_ANSWER_BYTES) /* part of an acceptance for somebody else */
            return sl_setup_foreign(err);
    }
    if (r.count > 0)
        SL_TRY(record_acceptances(s, &r, err));
    for (size_t i = 0, next = 0; i < count; i++) {
        if (!r.ours[i]) {
            SL_TRY(keep_answer(s, sl_buf_view(&texts[i]), from, err));
            continue;
        }
        const struct sl_ack_taken *ack = &r.taken[next++];
        from = sl_list_person(s->list, ack->alias);
        if (from != NULL)
            from->progress.accepted |= ack->accepted;
        sl_setup_note_taken(s, "acceptance", ack->alias, ack->known);
    }
    return SL_OK;
}
