/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tells a key's testimonies, statements, consent and withdrawals apart, as far as this key folder
 * can decrypt them. No text is kept.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/review.h"
#include "journal/internal.h"
#include "journal/key_work.h"
#include "journal/roles.h"

static void wipe_body(struct sl_buf *b)
{
    if (b->at != NULL)
        sl_wipe(b->at, b->cap);
    sl_buf_clear(b);
}
#define AUTO_BODY __attribute__((cleanup(wipe_body))) struct sl_buf

static bool has_locker_key(const struct sl_vault *v)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] != NULL)
            return true;
    return false;
}

/* *ret stays empty if the entry cannot be read. Neither a thief's damaged entry nor a keeper may
 * block the list, and with it the revocation. */
static sl_rc decrypt_if_possible(struct sl_journal *j, const struct sl_journal_entry *e,
                                 struct sl_buf *body, struct sl_testimony *ret, struct sl_err *err)
{
    const struct sl_age_identity *identity = NULL;
    struct sl_err cause = { 0 };

    if (!has_locker_key(j->vault))
        return SL_OK;
    /* A buffer that grows would leave copies of the text behind. */
    body->at = malloc(body->limit);
    SL_TRY(sl_check_alloc(body->at, err));
    body->cap = body->limit;
    sl_rc rc = sl_journal_decrypt_body_get_key(j, e, body, &identity, &cause);
    if (rc == SL_OK)
        rc = sl_testimony_read(sl_buf_view(body), ret, &cause);
    return rc == SL_E_SYSTEM || rc == SL_E_CANCELLED ? sl_fail_from(err, rc, &cause) : SL_OK;
}

static void copy_field(const struct sl_testimony *t, const char *name, char *ret, size_t size)
{
    const struct sl_view value = sl_testimony_get_field(t, name);

    if (value.len > 0)
        (void)snprintf(ret, size, "%.*s", (int)value.len, (const char *)value.at);
}

static bool is_review(const struct sl_testimony *t)
{
    return sl_view_is(sl_testimony_get_field(t, "what"), "sorted");
}

sl_rc sl_key_work_read_testimony(struct sl_journal *j, struct sl_key_act *act, struct sl_err *err)
{
    AUTO_BODY body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_testimony t = { 0 };

    SL_TRY(decrypt_if_possible(j, &act->entry, &body, &t, err));
    act->kind = act->fields.is_statement ? SL_WORK_STATEMENT
                : t.fields.len > 0       ? SL_WORK_TESTIMONY
                                         : SL_WORK_ENCRYPTED;
    copy_field(&t, "id", act->id, sizeof act->id);
    if (sl_view_is(sl_testimony_get_field(&t, "what"), "file"))
        copy_field(&t, "roll", act->files_roll, sizeof act->files_roll);
    if (!is_review(&t))
        return SL_OK;
    copy_field(&t, "about", act->about, sizeof act->about);
    copy_field(&t, "prefix", act->about, sizeof act->about);
    act->consent = sl_review_allowed_consent(&t);
    act->kind = act->consent == 0 || sl_testimony_get_field(&t, "prefix").len > 0
                    ? SL_WORK_WITHDRAWAL
                    : SL_WORK_CONSENT;
    act->void_review = sl_journal_session_at(j, act->entry.session).role == SL_ROLE_CAPTURE;
    return SL_OK;
}

static sl_rc compare_with_trusted_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                        struct sl_key_work *work, struct sl_err *err)
{
    AUTO_BODY body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_testimony trusted = { 0 };
    char about[SL_TESTIMONY_ID_TEXT] = "";

    SL_TRY(decrypt_if_possible(j, e, &body, &trusted, err));
    if (!is_review(&trusted))
        return SL_OK;
    copy_field(&trusted, "about", about, sizeof about);
    const bool can_lift =
        !e->fields->author.revoked && sl_decision_find_pause(j, e->fields->author.key) == NULL;
    for (struct sl_key_act *act = work->acts; act < work->acts + work->act_count; act++) {
        if (act->about[0] == '\0' || strncmp(act->about, about, strlen(act->about)) != 0)
            continue;
        if ((sl_review_allowed_consent(&trusted) & ~act->consent) != 0)
            act->kind = SL_WORK_WITHDRAWAL;
        /* A withdrawal by prefix may still hold back another testimony. */
        act->void_review |= can_lift && strcmp(act->about, about) == 0 &&
                            sl_review_field_contains(&trusted, "after", act->id);
    }
    return SL_OK;
}

sl_rc sl_key_work_find_withdrawals(struct sl_journal *j, struct sl_key_work *work,
                                   struct sl_err *err)
{
    SL_AUTO_CLEAR(journal_entries) all = { 0 };
    bool has_review = false;

    for (size_t i = 0; i < work->act_count; i++)
        has_review |= work->acts[i].about[0] != '\0';
    if (has_review)
        SL_TRY(sl_journal_entries_load(j, SL_KIND(TESTIMONY), &all, err));
    for (size_t i = 0; i < all.count; i++)
        if (all.at[i].trust == SL_TRUST_YES && all.fields[i].author.role != SL_ROLE_CAPTURE)
            SL_TRY(compare_with_trusted_entry(j, &all.at[i], work, err));
    return SL_OK;
}

/* ---- withdrawals and rolls that a flood may hide ---- */

static bool are_unknown_keys_closed(const struct sl_journal *j)
{
    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++)
        if (e->kind == SL_ENTRY_DECISION && e->trust == SL_TRUST_YES &&
            e->fields->decision == SL_DECISION_REJECT_UNKNOWN)
            return true;
    return false;
}

struct flood_search {
    struct sl_flooding_key found;
    bool with_kits;
    uint8_t previous_key[SL_SIGN_PUBLIC_BYTES]; /* saves a search for each session of one flood */
};

static void examine_flooding_key(const struct sl_journal *j,
                                 const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                 struct flood_search *search)
{
    struct sl_flooding_key *found = &search->found;
    char alias[SL_ALIAS_MAX + 1];

    if (found->can_close || sl_journal_same_key(key, search->previous_key))
        return;
    const enum sl_role role = sl_journal_role_of(j, key, alias);
    if ((role == SL_ROLE_CAPTURE && !search->with_kits) || sl_decision_is_key_closed(j, key) ||
        (role == 0 ? are_unknown_keys_closed(j) : !sl_journal_is_key_revoked(j, key)))
        return;
    memcpy(search->previous_key, key, sizeof search->previous_key);
    found->exists = true;
    found->can_close = role == 0;
    for (size_t i = 0; i < j->entry_count && !found->can_close; i++) {
        const struct sl_journal_entry e = sl_journal_entry_at(j, i);
        found->can_close =
            (e.decision == SL_UNDECIDED || e.decision == SL_REJECTED) &&
            sl_key_work_is_act(j, &e) &&
            sl_journal_same_key(sl_journal_session_at(j, e.session).summary.author, key);
        if (found->can_close)
            sl_decision_format_id(sl_journal_entry_row(j, &e).link.hash, found->id);
    }
}

sl_rc sl_key_work_find_flooding_key(const struct sl_journal *j, bool with_kits,
                                    struct sl_flooding_key *ret, struct sl_err *err)
{
    struct flood_search search = { .with_kits = with_kits };

    for (size_t i = 0; j->dropped_sessions > 0 && i < j->session_count; i++) {
        const struct sl_journal_session s = sl_journal_session_at(j, i);
        if (s.dropped)
            examine_flooding_key(j, s.summary.author, &search);
    }
    /* These were dropped by an earlier load. Their rows hold the author's key in place of a
     * hash. */
    for (size_t i = 0; i < j->tables->deferred_count; i++)
        examine_flooding_key(j, j->tables->deferred[i].row.hash, &search);
    SL_TRY(sl_journal_io_status(j, err));
    *ret = search.found;
    return SL_OK;
}
