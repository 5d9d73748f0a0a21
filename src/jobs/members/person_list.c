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
#include "context/quorum.h"
#include "crypto/verification_code.h"
#include "format/control_bodies.h"
#include "journal/duplicate_names.h"
#include "members/resume.h"
#include "members/trusted_entries.h"

static enum sl_person_role role_of(enum sl_role role)
{
    switch (role) {
    case SL_ROLE_MAKER: return SL_PERSON_MAKER;
    case SL_ROLE_TRUSTEE: return SL_PERSON_TRUSTEE;
    case SL_ROLE_CAPTURE: return SL_PERSON_KIT;
    default: return SL_PERSON_MEMBER;
    }
}

/* A grant counts more than a request. */
static sl_rc add_lockers(struct sl *sl, const struct sl_journal *j, const uint8_t *key,
                         struct sl_person_line *line, struct sl_err *err)
{
    SL_AUTO_CLEAR(access_list) all = { 0 };

    SL_TRY(sl_believed_access(j, key, &all, err));
    for (size_t i = 0; i < all.count && i < SL_LOCKERS_MAX; i++) {
        (void)snprintf(line->lockers[i].alias, sizeof line->lockers[i].alias, "%s", all.at[i].name);
        line->lockers[line->locker_count++].granted = all.at[i].granted;
    }
    if (all.count > SL_LOCKERS_MAX)
        sl_tell(sl, SL_SAY_WARNING, _("only %u of the %zu lockers of '%s' are listed"),
                SL_LOCKERS_MAX, all.count, line->alias);
    return SL_OK;
}

static bool is_by(const struct sl_journal *j, struct sl_journal_entry e, const uint8_t *key)
{
    return e.trust == SL_TRUST_YES &&
           sl_same(sl_session_at(j, e.session).explained.author, key, SL_SIGN_PUBLIC_BYTES);
}

static bool has_begun(const struct sl_journal *j, struct sl_roll r, const uint8_t *key)
{
    return r.part_count > 0 && is_by(j, sl_roll_part(j, &r, 0), key);
}

static void add_deeds(const struct sl_journal *j, const uint8_t *key, struct sl_person_line *line)
{
    for (size_t i = 0; i < j->session_count; i++) {
        struct sl_journal_entry e;
        if (!sl_same(sl_session_at(j, i).explained.author, key, SL_SIGN_PUBLIC_BYTES))
            continue;
        for (struct sl_session_walk w = sl_session_walk(j, i); sl_session_next(&w, &e);)
            if (e.trust == SL_TRUST_YES && e.claimed > line->wrote)
                line->wrote = e.claimed;
    }
    for (size_t i = 0; i < sl_journal_believed_rolls(j); i++)
        line->rolls += has_begun(j, sl_roll_at(j, i), key) ? 1 : 0;
}

static void add_offloaded(const struct sl_journal *j, const uint8_t *key,
                          struct sl_person_line *line)
{
    bool offloaded[SL_LOCKERS_MAX] = { false };

    for (size_t i = 0; i < j->roll_count; i++)
        if (has_begun(j, sl_roll_at(j, i), key))
            offloaded[sl_roll_at(j, i).locker] = true;
    for (size_t i = 0; i < j->vault->locker_count; i++)
        if (offloaded[i])
            (void)snprintf(line->offloaded[line->offloaded_count++], sizeof line->offloaded[0],
                           "%s", j->vault->lockers[i].alias);
}

/* ---- which keepers a kit knows ---- */

/* When the maker said that each was last moved (0: never). */
struct keeper_days {
    int64_t moved[SL_KEEPERS_MAX];
};

static sl_rc read_days(struct sl_journal *j, struct keeper_days *ret, struct sl_err *err)
{
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        const struct sl_journal_entry *e = &j->words.at[i];
        struct sl_keeper_deed deed = { 0 };
        if (e->kind != SL_ENTRY_MOVED || e->trust != SL_TRUST_YES)
            continue;
        SL_TRY(sl_journal_care(j, e, &care, err));
        bool reads = sl_moved_deed_read(sl_buf_view(&care), &deed, NULL) == SL_OK;
        for (size_t k = 0; reads && k < j->vault->keeper_count; k++)
            if (sl_id_same(&deed.keeper.id, &j->vault->keepers[k].id) && e->claimed > ret->moved[k])
                ret->moved[k] = e->claimed;
        sl_wipe(care.at, care.len); /* words that the keeper wants to be shown */
    }
    return SL_OK;
}

static bool writes_to(const struct sl_session_brief *s, const struct sl_id *keeper)
{
    for (size_t i = 0; i < s->seat_count; i++)
        if (sl_id_same(&s->seats[i].keeper, keeper))
            return true;
    return false;
}

/* A kit knows the keepers that its maker knew: whoever names it writes to all of these. What it
 * wrote itself says the same, where the naming is not to be had. */
static bool knows(const struct sl_journal *j, const struct sl_namesake *kit,
                  const struct sl_id *keeper)
{
    for (size_t i = 0; i < j->session_count; i++) {
        const struct sl_session_brief s = sl_session_at(j, i).explained;
        if ((i == kit->session || sl_same(s.author, kit->key, sizeof s.author)) &&
            writes_to(&s, keeper))
            return true;
    }
    return false;
}

static void add_keepers(const struct sl_journal *j, const struct sl_namesake *kit,
                        const struct keeper_days *days, struct sl_person_line *line)
{
    for (size_t k = 0; k < j->vault->keeper_count; k++) {
        const struct sl_keeper_info *info = &j->vault->keepers[k];
        bool known = knows(j, kit, &info->id);
        (void)snprintf(line->keepers[k].alias, sizeof line->keepers[k].alias, "%s", info->alias);
        line->keepers[k].known = known;
        line->keepers[k].moved = known && days->moved[k] != 0 && days->moved[k] >= line->named;
    }
    line->keeper_count = (unsigned)j->vault->keeper_count;
}

/* ---- all of it ---- */

static void describe(const struct sl_journal *j, const struct sl_namesake *n,
                     struct sl_person_line *line)
{
    *line = (struct sl_person_line){ .role = role_of(n->role),
                                     .named = n->named,
                                     .revoked = n->revoked };
    (void)snprintf(line->alias, sizeof line->alias, "%s", n->alias);
    sl_hex_write((struct sl_view){ n->key, sizeof n->key }, line->key);
    sl_words_of("key", (struct sl_view){ n->key, sizeof n->key }, line->words);
    add_deeds(j, n->key, line);
    add_offloaded(j, n->key, line);
}

static sl_rc list(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                  struct sl_journal *j, const struct sl_namesake *all, size_t count,
                  sl_person_each *each, void *who, struct sl_err *err)
{
    struct sl_acceptances have = { 0 };
    SL_AUTO_CLEAR(begun_invited) invited = { 0 };
    struct keeper_days days = { 0 };

    SL_TRY(sl_begun_invited(home, v, &invited, err));
    SL_TRY(read_days(j, &days, err));
    if (v->quorum_bytes > 0)
        SL_TRY(sl_vault_acceptances(v, j, &have, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line;
        describe(j, &all[i], &line);
        SL_TRY(add_lockers(sl, j, all[i].key, &line, err));
        unsigned number = sl_quorum_number(&have.quorum, all[i].key);
        if (line.role == SL_PERSON_TRUSTEE) /* those before the ones in force had accepted */
            line.accepted = number == 0 || (have.accepted >> number & 1) != 0;
        if (line.role == SL_PERSON_KIT)
            add_keepers(j, &all[i], &days, &line);
        /* A member acknowledges nothing, but has to have accepted to write. */
        if (!line.accepted && (line.role != SL_PERSON_MEMBER || line.wrote == 0))
            (void)snprintf(line.invitation_words, sizeof line.invitation_words, "%s",
                           sl_begun_words_for(&invited, all[i].key));
        SL_TRY(sl_journal_sound(j, err));
        SL_TRY(each(who, &line, err));
    }
    return SL_OK;
}

static sl_rc list_past(struct sl_journal *j, const struct sl_namesake *all, size_t count,
                       size_t place, sl_person_each *each, void *who, struct sl_err *err)
{
    struct keeper_days days = { 0 };

    SL_TRY(read_days(j, &days, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_person_line line;
        if (all[i].role != SL_ROLE_CAPTURE || all[i].revoked)
            continue;
        describe(j, &all[i], &line);
        add_keepers(j, &all[i], &days, &line);
        SL_TRY(sl_journal_sound(j, err));
        if (!line.keepers[place].known || line.keepers[place].moved)
            SL_TRY(each(who, &line, err));
    }
    return SL_OK;
}

sl_rc sl_kits_past(struct sl_journal *j, size_t place, sl_person_each *each, void *who,
                   struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t count = 0;

    if (each == NULL)
        return SL_OK;
    SL_TRY(sl_journal_everybody(j, &all, &count, err));
    sl_rc rc = list_past(j, all, count, place, each, who, err);
    free(all);
    return rc;
}

sl_rc sl_person_list(struct sl *sl, const struct sl_home_at *at, sl_person_each *each, void *who,
                     struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_namesake *all = NULL;
    size_t count = 0;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(sl_journal_everybody(j, &all, &count, err));
    sl_rc rc = list(sl, open.home, open.vault, j, all, count, each, who, err);
    free(all);
    return rc;
}
