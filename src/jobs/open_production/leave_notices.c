/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal does not say which lockers and disks a kit has. So each kit gets every notice, and
 * looks only for those that concern it.
 */
#include "open_production/leave_notices.h"

#include <string.h>

#include "base/message.h"
#include "home/kit_notices.h"
#include "journal/disk_sets.h"
#include "journal/roles.h"
#include "lockers/exposure.h"

struct notice_round {
    struct sl_production *prod;
    struct sl_journal *journal;
    uint32_t disks; /* bit i: keeper i is a connected disk */
};

/* Returns the key of the kit that the entry adds, or NULL. It may be unconfirmed. */
static const uint8_t *find_added_kit(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_author_body *added =
        e->kind == SL_ENTRY_AUTHOR ? sl_journal_author_added_by(j, e) : NULL;

    return added != NULL && added->role == SL_ROLE_CAPTURE ? added->key : NULL;
}

static bool is_kit_blocked(const struct sl_journal *j, const struct sl_journal_entry *addition,
                           const uint8_t *kit)
{
    char alias[SL_ALIAS_MAX + 1];

    return sl_journal_is_key_revoked(j, kit) ||
           (addition->decision == SL_REJECTED && sl_journal_role_of(j, kit, alias) == 0);
}

static void leave_for_kit(struct notice_round *r, const uint8_t *kit, uint32_t disks,
                          struct sl_kit_notice notice)
{
    for (disks &= r->disks & ~r->prod->refused_notices; disks != 0; disks &= disks - 1) {
        const struct sl_journal_keeper *k = &r->journal->keepers[__builtin_ctz(disks)];
        struct sl_err cause = { 0 };
        if (sl_kit_notices_leave(k->handle, &k->info->id, kit, notice, &cause) == SL_OK)
            continue;
        r->prod->refused_notices |= 1u << __builtin_ctz(disks);
        sl_reporter_warn(&r->prod->reporter, SL_TAG("notice-not-written", .keeper = k->info->alias),
                         _("keeper '%s' could not store the notice that stops old kits: %s\n"
                           "  if a crew still uses that disk, call the crew"),
                         k->info->alias, cause.text);
    }
}

static void leave_for_all_kits(struct notice_round *r, uint32_t disks, struct sl_kit_notice notice)
{
    for (size_t i = 0; i < r->journal->control.count; i++) {
        const uint8_t *kit = find_added_kit(r->journal, &r->journal->control.at[i]);
        if (kit != NULL)
            leave_for_kit(r, kit, disks, notice);
    }
}

static sl_rc leave_if_stolen(struct notice_round *r, const struct sl_id *locker, struct sl_err *err)
{
    bool stolen = false;

    SL_TRY(sl_exposure_may_locker_be_stolen(r->journal, locker, &stolen, err));
    if (stolen)
        leave_for_all_kits(r, UINT32_MAX, (struct sl_kit_notice){ SL_KIT_LOCKER_STOLEN, *locker });
    return SL_OK;
}

static sl_rc leave_all(struct notice_round *r, const uint8_t *revoked, struct sl_err *err)
{
    const struct sl_journal *j = r->journal;
    const struct sl_vault *v = j->vault;

    SL_TRY(sl_journal_io_status(j, err));
    for (size_t i = 0; i < j->control.count; i++) {
        const uint8_t *kit = find_added_kit(j, &j->control.at[i]);
        if (kit != NULL && (is_kit_blocked(j, &j->control.at[i], kit) ||
                            (revoked != NULL && memcmp(kit, revoked, SL_SIGN_PUBLIC_BYTES) == 0)))
            leave_for_kit(r, kit, UINT32_MAX, (struct sl_kit_notice){ .kind = SL_KIT_REVOKED });
    }
    for (uint8_t set = 1; set <= SL_SETS_MAX; set++)
        if ((v->full_sets >> set & 1) != 0)
            leave_for_all_kits(r, sl_sets_disks(v->keepers, v->keeper_count, 1u << set),
                               (struct sl_kit_notice){ SL_KIT_SET_FULL, { { set } } });
    for (size_t i = 0; i < v->locker_count; i++)
        if (!v->later[i].is_later)
            SL_TRY(leave_if_stolen(r, &v->lockers[i].id, err));
    for (size_t i = 0; i < j->later_lockers.count; i++)
        SL_TRY(leave_if_stolen(r, &j->later_lockers.at[i].announced.id, err));
    return SL_OK;
}

void sl_leave_notices(struct sl_production *prod, struct sl_journal *j, const uint8_t *revoked)
{
    struct notice_round r = { .prod = prod, .journal = j };
    struct sl_err cause = { 0 };

    if (sl_context_is_dry_run(prod->reporter.ctx))
        return;
    for (size_t i = 0; i < j->keeper_count; i++)
        if (j->keepers[i].handle != NULL && sl_keeper_disk_store(j->keepers[i].handle) != NULL)
            r.disks |= 1u << i;
    if (r.disks != 0 && leave_all(&r, revoked, &cause) != SL_OK)
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

void sl_leave_notices_after_change(struct sl_production *prod)
{
    const struct sl_reporter quiet = { prod->reporter.ctx, prod->reporter.is_cancelled, NULL,
                                       NULL };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_journal_load_control_entries(prod->home, prod->vault, SL_TIMEOUT_SKIP_SLOW,
                                                     &quiet, &j, &cause);
    if (rc == SL_OK)
        sl_leave_notices(prod, j, NULL);
    else if (rc != SL_E_RETRY) /* Without a keeper, there is no disk either. */
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
}
