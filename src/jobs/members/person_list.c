/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the trustees, members and kits of a production, with their lockers and keepers, from the
 * journal alone.
 */
#include "members/person_list.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/duplicate_names.h"
#include "keeper/sets.h"
#include "keeper_changes/received.h"
#include "lockers/quorum.h"
#include "members/resume.h"
#include "members/trusted_entries.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

static enum sl_person_role to_public_role(enum sl_role role)
{
    switch (role) {
    case SL_ROLE_ADMIN: return SL_PERSON_ADMIN;
    case SL_ROLE_TRUSTEE: return SL_PERSON_TRUSTEE;
    case SL_ROLE_CAPTURE: return SL_PERSON_KIT;
    default: return SL_PERSON_MEMBER;
    }
}

/* Lists the lockers that the key was granted or has requested. A locker that was both requested and
 * granted appears as granted. */
static sl_rc add_accessible_lockers(struct sl *sl, const struct sl_journal *j, const uint8_t *key,
                                    struct sl_person_line *line, struct sl_err *err)
{
    SL_AUTO_CLEAR(locker_access_list) lockers = { 0 };

    SL_TRY(sl_trusted_list_locker_access(j, key, false, &lockers, err));
    for (size_t i = 0; i < lockers.count && i < SL_LOCKERS_MAX; i++) {
        (void)snprintf(line->lockers[i].alias, sizeof line->lockers[i].alias, "%s",
                       lockers.at[i].name);
        line->lockers[line->locker_count++].granted = lockers.at[i].granted;
    }
    if (lockers.count > SL_LOCKERS_MAX)
        sl_warn(sl, SL_TAG("lockers-not-listed"),
                _("only %u of the %zu lockers of '%s' are listed"), SL_LOCKERS_MAX, lockers.count,
                line->alias);
    return SL_OK;
}

static bool is_trusted_entry_by(const struct sl_journal *j, struct sl_journal_entry e,
                                const uint8_t *key)
{
    return e.trust == SL_TRUST_YES &&
           sl_constant_time_equal(sl_journal_session_at(j, e.session).summary.author, key,
                                  SL_SIGN_PUBLIC_BYTES);
}

static bool is_roll_started_by(const struct sl_journal *j, struct sl_roll r, const uint8_t *key)
{
    return is_trusted_entry_by(j, sl_journal_roll_part(j, &r, 0), key);
}

static void add_activity(const struct sl_journal *j, const uint8_t *key,
                         struct sl_person_line *line)
{
    for (size_t i = 0; i < j->session_count; i++) {
        struct sl_journal_entry e;
        if (!sl_constant_time_equal(sl_journal_session_at(j, i).summary.author, key,
                                    SL_SIGN_PUBLIC_BYTES))
            continue;
        for (struct sl_journal_walk w = sl_journal_begin_session_walk(j, i);
             sl_journal_walk_next(&w, &e);)
            if (e.trust == SL_TRUST_YES && e.claimed_time > line->wrote)
                line->wrote = e.claimed_time;
    }
    for (size_t i = 0; i < sl_journal_trusted_roll_count(j); i++)
        line->rolls += is_roll_started_by(j, sl_journal_roll_at(j, i), key) ? 1 : 0;
}

static void add_lockers_offloaded_to(const struct sl_journal *j, const uint8_t *key,
                                     struct sl_person_line *line)
{
    bool offloaded[SL_LOCKERS_MAX] = { false };

    for (size_t i = 0; i < j->roll_count; i++)
        if (is_roll_started_by(j, sl_journal_roll_at(j, i), key))
            offloaded[sl_journal_roll_at(j, i).locker] = true;
    for (size_t i = 0; i < j->vault->locker_count; i++)
        if (offloaded[i])
            (void)snprintf(line->offloaded[line->offloaded_count++], sizeof line->offloaded[0],
                           "%s", j->vault->lockers[i].alias);
}

/* ---- Which keepers a kit knows ---- */

/* The time of each keeper's latest MOVED entry, or 0 if it has never moved. */
struct keeper_move_times {
    int64_t moved[SL_KEEPERS_MAX];
};

static sl_rc read_keeper_move_times(struct sl_journal *j, struct keeper_move_times *ret,
                                    struct sl_err *err)
{
    for (size_t i = 0; i < j->control.count; i++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
        const struct sl_journal_entry *e = &j->control.at[i];
        struct sl_keeper_body moved = { 0 };
        if (e->kind != SL_ENTRY_MOVED || e->trust != SL_TRUST_YES)
            continue;
        SL_TRY(sl_journal_read_journal_body(j, e, &body, err));
        bool parsed = sl_keeper_moved_body_read(sl_buf_view(&body), &moved, NULL) == SL_OK;
        for (size_t k = 0; parsed && k < j->vault->keeper_count; k++)
            if (sl_id_equal(&moved.keeper.id, &j->vault->keepers[k].id) &&
                e->claimed_time > ret->moved[k])
                ret->moved[k] = e->claimed_time;
        sl_wipe(body.at, body.len); /* The body may contain a keeper's credentials. */
    }
    return SL_OK;
}

static bool session_writes_to_keeper(const struct sl_session_summary *s, const struct sl_id *keeper)
{
    for (size_t i = 0; i < s->slot_count; i++)
        if (sl_id_equal(&s->slots[i].keeper, keeper))
            return true;
    return false;
}

/* A kit knows the keepers that the administrator knew when making it, and the session that
 * registered the kit lists those. If that session is unavailable, the kit's own sessions show the
 * same. */
static bool kit_knows_keeper(const struct sl_journal *j, const struct sl_journal_author *kit,
                             const struct sl_id *keeper)
{
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_session_summary s = sl_journal_session_at(j, i).summary;
        if ((i == kit->session || sl_constant_time_equal(s.author, kit->key, sizeof s.author)) &&
            session_writes_to_keeper(&s, keeper))
            return true;
    }
    return false;
}

static void add_keepers_of_kit(const struct sl_journal *j, const struct sl_journal_author *kit,
                               const struct keeper_move_times *move_times,
                               struct sl_person_line *line)
{
    for (size_t k = 0; k < j->vault->keeper_count; k++) {
        const struct sl_keeper_info *info = &j->vault->keepers[k];
        bool known = kit_knows_keeper(j, kit, &info->id);
        (void)snprintf(line->keepers[k].alias, sizeof line->keepers[k].alias, "%s", info->alias);
        line->keepers[k].known = known;
        line->keepers[k].moved =
            known && move_times->moved[k] != 0 && move_times->moved[k] >= line->named;
    }
    line->keeper_count = (unsigned)j->vault->keeper_count;
}

/* A kit for a later set may not have the full disks, although the session that registered it
 * has. The same applies to cancelled keepers. */
static void omit_keepers_out_of_use(const struct sl_vault *v, struct sl_person_line *line)
{
    const uint32_t full = sl_sets_disks(v->keepers, v->keeper_count, v->full_sets);
    const uint32_t later = sl_sets_disks(v->keepers, v->keeper_count, ~v->full_sets);
    bool is_later_kit = false;
    unsigned count = 0;

    for (unsigned k = 0; k < line->keeper_count; k++)
        is_later_kit |= line->keepers[k].known && (later >> k & 1) != 0;
    for (unsigned k = 0; k < line->keeper_count; k++)
        if (((v->cancelled | (is_later_kit ? full : 0)) >> k & 1) == 0)
            line->keepers[count++] = line->keepers[k];
    line->keeper_count = count;
}

/* ---- Listing people and kits ---- */

static void describe_person(const struct sl_journal *j, const struct sl_journal_author *author,
                            struct sl_person_line *line)
{
    *line = (struct sl_person_line){ .role = to_public_role(author->role),
                                     .named = author->added_time,
                                     .revoked = author->revoked,
                                     .paused = sl_decision_find_pause(j, author->key) != NULL };
    (void)snprintf(line->alias, sizeof line->alias, "%s", author->alias);
    sl_hex_encode((struct sl_view){ author->key, sizeof author->key }, line->key);
    sl_verification_code_compute("key", (struct sl_view){ author->key, sizeof author->key },
                                 line->code);
    add_activity(j, author->key, line);
    add_lockers_offloaded_to(j, author->key, line);
}

static sl_rc list_people(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                         struct sl_journal *j, const struct sl_journal_author *people, size_t count,
                         sl_person_each *each, void *ctx, struct sl_err *err)
{
    struct sl_acceptances acceptances = { 0 };
    SL_AUTO_CLEAR(resume_codes) codes = { 0 };
    struct keeper_move_times move_times = { 0 };

    SL_TRY(sl_resume_load_invitation_codes(home, v, &codes, err));
    SL_TRY(read_keeper_move_times(j, &move_times, err));
    if (v->quorum_bytes > 0)
        SL_TRY(sl_quorum_tally_acceptances(v, j, &acceptances, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line;
        describe_person(j, &people[i], &line);
        SL_TRY(add_accessible_lockers(sl, j, people[i].key, &line, err));
        unsigned number = sl_quorum_trustee_number(&acceptances.quorum, people[i].key);
        /* A trustee outside the current quorum is a former trustee, who counts as having
         * accepted. */
        if (line.role == SL_PERSON_TRUSTEE)
            line.accepted = number == 0 || (acceptances.accepted >> number & 1) != 0;
        if (line.role == SL_PERSON_KIT)
            add_keepers_of_kit(j, &people[i], &move_times, &line);
        omit_keepers_out_of_use(v, &line);
        /* Show the invitation's code until the person has accepted. A member sends no
         * acknowledgement, but any entry of theirs shows that they accepted. */
        if (!line.accepted && (line.role != SL_PERSON_MEMBER || line.wrote == 0))
            (void)snprintf(line.invitation_code, sizeof line.invitation_code, "%s",
                           sl_resume_code_for_invitee(&codes, people[i].key));
        SL_TRY(sl_journal_io_status(j, err));
        SL_TRY(each(ctx, &line, err));
    }
    return SL_OK;
}

static sl_rc list_kits_lacking_keeper_address(struct sl_journal *j,
                                              const struct sl_journal_author *people, size_t count,
                                              size_t keeper_index, sl_person_each *each, void *ctx,
                                              struct sl_err *err)
{
    struct keeper_move_times move_times = { 0 };

    SL_TRY(read_keeper_move_times(j, &move_times, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line;
        if (people[i].role != SL_ROLE_CAPTURE || people[i].revoked)
            continue;
        describe_person(j, &people[i], &line);
        add_keepers_of_kit(j, &people[i], &move_times, &line);
        SL_TRY(sl_journal_io_status(j, err));
        if (!line.keepers[keeper_index].known || line.keepers[keeper_index].moved)
            SL_TRY(each(ctx, &line, err));
    }
    return SL_OK;
}

sl_rc sl_person_list_outdated_kits(struct sl_journal *j, size_t keeper_index, sl_person_each *each,
                                   void *ctx, struct sl_err *err)
{
    struct sl_journal_author *people = NULL;
    size_t count = 0;

    if (each == NULL)
        return SL_OK;
    SL_TRY(sl_journal_list_authors(j, &people, &count, err));
    sl_rc rc = list_kits_lacking_keeper_address(j, people, count, keeper_index, each, ctx, err);
    free(people);
    return rc;
}

static bool kit_knows_enough_keepers(const struct sl_journal *j,
                                     const struct sl_journal_author *kit)
{
    const struct sl_vault *v = j->vault;
    const uint32_t in_use =
        sl_sets_members(v->keepers, v->keeper_count, sl_disk_sets_read(j).current) & ~v->lost;
    unsigned known = 0;

    for (size_t k = 0; k < v->keeper_count; k++)
        known += (in_use >> k & 1) != 0 && kit_knows_keeper(j, kit, &v->keepers[k].id);
    return known > v->need;
}

sl_rc sl_person_list_needs_kit(const struct sl_journal *j, bool *ret, struct sl_err *err)
{
    struct sl_journal_author *people = NULL;
    size_t count = 0;
    bool had_loss = false, has_kit = false;

    SL_TRY(sl_journal_list_authors(j, &people, &count, err));
    for (size_t i = 0; i < count && !has_kit; i++) {
        if (people[i].role != SL_ROLE_CAPTURE)
            continue;
        had_loss |= people[i].revoked || j->vault->lost != 0;
        has_kit = !people[i].revoked && kit_knows_enough_keepers(j, &people[i]);
    }
    free(people);
    SL_TRY(sl_journal_io_status(j, err));
    *ret = had_loss && !has_kit;
    return SL_OK;
}

sl_rc sl_person_list(struct sl *sl, const struct sl_key_location *at, sl_person_each *each,
                     void *ctx, uint64_t *untrusted_entries, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_journal_author *people = NULL;
    size_t count = 0;

    SL_TRY(sl_production_open(sl, at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal(sl, &prod, false, &j, err));
    SL_TRY(sl_journal_list_authors(j, &people, &count, err));
    sl_rc rc = list_people(sl, prod.home, prod.vault, j, people, count, each, ctx, err);
    free(people);
    if (rc == SL_OK)
        *untrusted_entries = j->untrusted;
    return rc;
}
