/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies members' and trustees' entries between keepers. These people may not have write access
 * everywhere, so one keeper is enough to accept an entry. Any home with write access then copies it
 * to the others, encrypting it separately for each. Until then, those keepers count as behind, not
 * as missing the entry.
 */
#include "base/message.h"
#include "format/field_writer.h"
#include "journal/entry_copy.h"
#include "journal/internal.h"
#include "transfer/fetch.h"

/* Sessions of members and trustees without a roll: a roll's entries go where its shards go.
 * False: there are no such people. */
static bool find_said(struct sl_journal *j)
{
    bool any = false;

    for (size_t i = 0; i < j->session_count; i++) {
        struct sl_journal_session s = sl_session_at(j, i);
        s.said = s.role == SL_ROLE_MEMBER || s.role == SL_ROLE_TRUSTEE;
        if (s.said)
            sl_session_keep(j, &s);
        any |= s.said;
    }
    for (size_t i = 0; any && i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.kind != SL_ENTRY_PART && e.kind != SL_ENTRY_VERDICT)
            continue;
        struct sl_journal_session s = sl_session_at(j, e.session);
        if (!s.said)
            continue;
        s.said = false;
        sl_session_keep(j, &s);
    }
    return any;
}

/* Was this keeper given the entry, as far as can be known? Folders are written to alike: who
 * reached one of them reached all that were there. */
static bool was_given(size_t place, const struct sl_journal_entry *e, uint32_t folders)
{
    return (folders >> place & 1) != 0 && (e->held & folders) != 0;
}

static void excuse(struct sl_journal *j, size_t place, struct sl_journal_entry *e, uint32_t folders)
{
    struct sl_journal_keeper *k = &j->keepers[place];
    struct entry_request there;
    uint8_t number = 0;
    bool seat = false;

    if (k->away || ((e->held | e->wrong) >> place & 1) != 0 || was_given(place, e, folders) ||
        sl_journal_where(j, k, e, NULL, &there))
        return;
    const struct sl_session_brief s = sl_session_at(j, e->session).explained;
    (void)sl_shard_of(&s, k->info, &number, &seat);
    if (!seat)
        return;
    k->lacks--;
    if (e->trust != SL_TRUST_YES && e->trust != SL_TRUST_UNKNOWN_KIND)
        return; /* carried nowhere */
    e->behind |= 1u << place;
    sl_entry_keep(j, e);
    k->behind++;
}

void sl_journal_excuse(struct sl_journal *j)
{
    uint32_t folders = 0;

    if (!find_said(j))
        return;
    for (size_t i = 0; i < j->keeper_count; i++)
        folders |= sl_keeper_is_dialled(j->keepers[i].info->url) ? 0 : 1u << i;
    for (size_t i = 0; i < j->entry_count; i++) {
        struct sl_journal_entry e = sl_entry_at(j, i);
        const bool said = e.held != 0 && sl_session_at(j, e.session).said;
        for (size_t k = 0; said && k < j->keeper_count; k++)
            excuse(j, k, &e, folders);
    }
}

/* BACK-4: who has nothing but the words opens a way back by its file key, wherever it lies. */
static sl_rc keep_file_key(const struct sl_journal *j, const struct sl_journal_entry *e,
                           struct sl_age_key *ret, struct sl_err *err)
{
    struct sl_age_identity *const care[] = { j->vault->care_identity };

    if (e->kind != SL_ENTRY_WAY_BACK)
        return SL_OK;
    return sl_slip_file_key((struct sl_view){ j->room.slip, SL_SLIP_BYTES }, care, 1, ret, err);
}

sl_rc sl_journal_reseal(struct sl_journal *j, const struct sl_journal_entry *e, uint8_t *to,
                        struct sl_err *err)
{
    struct sl_age_key key = { 0 };
    SL_AUTO_FREE(secret) *room = NULL; /* an opened slip holds session keys */
    struct sl_session session = { 0 };
    struct sl_entry_record record;
    struct sl_slip slip;

    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf plain = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    sl_rc rc = sl_journal_whole(j, e, &plain, &slip, &record, &session, err);
    if (rc == SL_OK)
        rc = keep_file_key(j, e, &key, err);
    if (rc == SL_OK)
        rc = sl_slip_seal_with(&slip, &j->vault->care, key.bytes != NULL ? &key : NULL, to, err);
    sl_secret_free(key.bytes);
    sl_wipe(&session, sizeof session);
    return rc;
}

/* Where other bytes stand under its name another home was quicker, or the keeper hides them: the
 * next name is tried. */
static sl_rc put_anywhere(struct sl_journal *j, size_t place, const struct sl_journal_entry *e,
                          struct sl_err *err)
{
    struct sl_keeper *k = j->keepers[place].handle;
    struct sl_view whole = { j->room.slip, SL_SLIP_BYTES };
    sl_rc rc = SL_E_REFUSED;
    bool there = true;
    const struct sl_wrapped_key names = sl_session_at(j, e->session).names;

    SL_TRY(sl_journal_sound(j, err));
    for (uint32_t attempt = 0; rc == SL_E_REFUSED && there && attempt < SL_ATTEMPTS_MAX;
         attempt++) {
        struct sl_object name;
        sl_object_by_wrapped(&names, SL_OBJECT_SLIP, &j->vault->keepers[place].id, e->number, 0,
                             attempt, &name);
        rc = sl_keeper_put(k, &name, &whole, 1, err);
        if (rc == SL_E_REFUSED && sl_keeper_holds(k, &name, &there, NULL) != SL_OK)
            there = false;
    }
    return rc;
}

void sl_journal_note_copy(struct sl_journal *j, size_t entry, size_t place)
{
    struct sl_journal_entry e = sl_entry_at(j, entry);

    e.held |= 1u << place;
    sl_entry_keep(j, &e);
}

sl_rc sl_journal_carry(struct sl_journal *j, size_t place, struct sl_journal_entry *e,
                       struct sl_err *err)
{
    SL_TRY(sl_journal_reseal(j, e, j->room.slip, err));
    SL_TRY(put_anywhere(j, place, e, err));
    e->behind &= ~(1u << place);
    sl_entry_keep(j, e);
    j->keepers[place].behind--;
    return SL_OK;
}
