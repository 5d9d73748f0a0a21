/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the keepers that lack a recovery record, a grant or a revocation. For a keeper that is
 * away, the ledger has what was last seen, under the key of the entry's session. It has no row if
 * all went as expected.
 */
#include "entry_writing/access_copies.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/utf8.h"
#include "journal/decisions.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "journal/roles.h"
#include "production/production_state.h"
#include "transfer/ledger_seen.h"

void sl_access_copies_note_lacking(struct sl_home *home, const struct sl_vault *v,
                                   const uint8_t session[SL_SESSION_BYTES], uint32_t keepers)
{
    struct sl_ledger_seen_roll seen = { .absent = keepers };

    memcpy(seen.last_part, session, sizeof seen.last_part);
    sl_ledger_seen_save_rolls(home, v, &seen, 1);
}

static uint32_t find_keepers_added_later(const struct sl_vault *v,
                                         const struct sl_session_summary *s)
{
    uint32_t later = sl_session_slot_mask(v->keeper_count);

    for (size_t i = 0; i < v->keeper_count; i++)
        for (size_t slot = 0; slot < s->slot_count; slot++)
            if (sl_id_equal(&s->slots[slot].keeper, &v->keepers[i].id))
                later &= ~(1u << i);
    return later;
}

/* `control` was copied during the load, so it does not show what this command has stored since. */
static uint32_t find_holders(const struct sl_journal *j, const struct sl_journal_entry *control)
{
    uint32_t holders = UINT32_MAX;

    for (const struct sl_journal_entry *e = j->control.at; e < j->control.at + j->control.count;
         e++) {
        if (e->session != control->session || e->kind != control->kind)
            continue;
        const struct sl_journal_entry now = sl_journal_entry_at(j, e->index);
        holders &= now.held_by | (e->behind & ~now.behind);
    }
    return holders;
}

/* A keeper that was added after a recovery record lacks it until it is seen there. */
static uint32_t update_lacking_keepers(struct sl_home *home, const struct sl_journal *j,
                                       const struct sl_journal_entry *e)
{
    const struct sl_session_summary s = sl_journal_session_at(j, e->session).summary;
    const uint32_t answering = sl_disk_sets_answering_keepers(j), holders = find_holders(j, e);
    struct sl_ledger_seen_roll seen = sl_ledger_seen_get_roll(home, j->vault, s.session);
    uint32_t lacked = seen.absent;

    if (e->kind == SL_ENTRY_RECOVERY_RECORD)
        lacked |= find_keepers_added_later(j->vault, &s) & ~seen.whole;
    seen.whole = answering & holders & lacked;
    seen.absent = answering & ~holders;
    if ((seen.whole | seen.absent) != 0 && sl_journal_io_status(j, NULL) == SL_OK)
        sl_ledger_seen_save_rolls(home, j->vault, &seen, 1);
    return (seen.absent | (lacked & ~answering)) & ~j->vault->lost;
}

struct sl_access_gaps sl_access_copies_update(struct sl_home *home, const struct sl_journal *j)
{
    struct sl_access_gaps gaps = { .recovery_record = UINT32_MAX };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    bool has_record = false;

    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        const bool is_author = memcmp(e->fields->author.key, own_key, sizeof own_key) == 0;
        const bool is_grantee = memcmp(e->fields->subject_key, own_key, sizeof own_key) == 0;
        if (e->trust != SL_TRUST_YES)
            continue;
        if (e->kind == SL_ENTRY_RECOVERY_RECORD && is_author) {
            has_record = true; /* Any of a person's records is enough. */
            gaps.recovery_record &= update_lacking_keepers(home, j, e);
        } else if (e->kind == SL_ENTRY_GRANT && is_author != is_grantee &&
                   !sl_journal_is_key_revoked(j, e->fields->subject_key)) {
            gaps.grant |= update_lacking_keepers(home, j, e);
        }
    }
    gaps.recovery_record = has_record ? gaps.recovery_record : 0;
    return gaps;
}

void sl_access_copies_warn(struct sl *sl, const struct sl_vault *v, uint32_t kind, uint32_t keepers)
{
    if (keepers == 0)
        return;
    const struct sl_keeper_names names = sl_production_list_keeper_names(v, keepers);
    const char *name =
        __builtin_popcount(keepers) == 1 ? v->keepers[__builtin_ctz(keepers)].alias : "NAME";
    if (kind == SL_ENTRY_RECOVERY_RECORD)
        sl_warn(sl, SL_TAG("recovery-not-at-keepers", .keepers = names.text),
                _("your recovery phrase may not work yet with these keepers, because your recovery "
                  "record was not seen there: %s\n"
                  "  connect each beside an up-to-date keeper, and run: safelight keeper fill %s"),
                names.text, sl_shell_quoted(name).text);
    else
        sl_warn(
            sl, SL_TAG("grant-not-at-keepers", .keepers = names.text),
            _("these keepers lack a grant, so they alone do not give its member the locker: %s\n"
              "  connect each beside an up-to-date keeper, and run: safelight keeper fill %s"),
            names.text, sl_shell_quoted(name).text);
}

/* ---- revocations ---- */

static uint32_t find_needed_keepers(const struct sl_journal *j, uint32_t lacking)
{
    const uint32_t holders = sl_session_slot_mask(j->vault->keeper_count) & ~lacking;

    return sl_news_count_keepers(j->vault, j, holders & ~j->vault->lost, SL_NEWS_MAJORITY).lacking;
}

static bool is_first_revocation_of_key(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    for (const struct sl_journal_entry *other = j->control.at; other < e; other++)
        if (other->kind == SL_ENTRY_REVOKED && other->session == e->session &&
            memcmp(other->fields->subject_key, e->fields->subject_key, SL_SIGN_PUBLIC_BYTES) == 0)
            return false;
    return true;
}

struct sl_unspread_revocations sl_access_copies_update_revocations(struct sl_home *home,
                                                                   const struct sl_journal *j)
{
    struct sl_unspread_revocations found = { 0 };
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    size_t used = 0;

    sl_sign_get_public_key(&j->vault->sign_key, own_key);
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (e->kind != SL_ENTRY_REVOKED || e->trust != SL_TRUST_YES ||
            memcmp(e->fields->author.key, own_key, sizeof own_key) != 0 ||
            !is_first_revocation_of_key(j, e))
            continue;
        found.cancelled |= j->vault->cancelled & ~find_holders(j, e);
        const uint32_t needed = find_needed_keepers(j, update_lacking_keepers(home, j, e));
        if (needed == 0 || sl_journal_role_of(j, e->fields->subject_key, alias) == 0)
            continue;
        found.keepers |= needed;
        if (used < sizeof found.names)
            used += (size_t)snprintf(found.names + used, sizeof found.names - used, "%s%s",
                                     used > 0 ? ", " : "", sl_printable(alias).text);
    }
    found.names[sl_utf8_trim_partial_char(found.names).len] = '\0';
    return found;
}

static void warn_unspread(struct sl *sl, const struct sl_vault *v, const char *names,
                          uint32_t needed)
{
    const struct sl_keeper_names keepers = sl_production_list_keeper_names(v, needed);

    if (needed != 0)
        sl_warn(sl, SL_TAG("block-not-spread", .name = names, .keepers = keepers.text),
                _("a blocked key (%s), and any consent that it recorded, may still work until more "
                  "keepers know of it: %s\n"
                  "  connect them, together or one by one, and run: safelight send\n"
                  "  if one is gone: safelight keeper lost NAME"),
                names, keepers.text);
}

void sl_access_copies_warn_of_revocations(struct sl *sl, struct sl_home *home,
                                          const struct sl_journal *j)
{
    const struct sl_unspread_revocations found = sl_access_copies_update_revocations(home, j);

    warn_unspread(sl, j->vault, found.names, found.keepers);
    if (found.cancelled != 0 && sl_decision_is_keeper_undecided(j))
        sl_warn(sl, SL_TAG("keepers-unconfirmed"),
                _("a blocked key may still work at keepers that are not confirmed: %s\n"
                  "  if they are yours, run: safelight confirm"),
                sl_production_list_keeper_names(j->vault, found.cancelled).text);
}

void sl_access_copies_warn_of_new_revocation(struct sl *sl, const struct sl_journal *j,
                                             const char *name, uint32_t lacking)
{
    warn_unspread(sl, j->vault, sl_printable(name).text, find_needed_keepers(j, lacking));
}
