/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets a new administrator take over from the previous ones. Their keys are revoked. Their changes
 * to people, kits and keepers remain valid, except those that the new administrator cancels. This
 * shuts out a thief who has a previous administrator's home, and cancels the thief's changes
 * (ORDER-5).
 */
#include <string.h>

#include "base/message.h"
#include "entry_writing/access_copies.h"
#include "journal/motions.h"
#include "journal/roles.h"
#include "keeper_changes/received.h"
#include "members/identity.h"
#include "members/revoke.h"
#include "members/work_journal.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"

struct takeover {
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_revoke_args revoke;
    bool is_appointed; /* a passed motion appoints this person as administrator */
};

static void takeover_clear(struct takeover *takeover)
{
    sl_journal_free(takeover->journal);
    sl_production_clear(&takeover->prod);
}
#define AUTO_TAKEOVER __attribute__((cleanup(takeover_clear))) struct takeover

/* ---- the administrators to be revoked ---- */

static sl_rc collect_replaced_admins(void *ctx, const struct sl_journal_motion *motion,
                                     struct sl_err *err)
{
    const struct sl_motion_text *parsed = &motion->parsed;
    uint8_t own_key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];
    struct takeover *takeover = ctx;
    struct sl_key_set *old = &takeover->revoke.keys;

    (void)err;
    sl_sign_get_public_key(&takeover->prod.vault->sign_key, own_key);
    if (!motion->passed || parsed->replaces_trustees ||
        !sl_constant_time_equal(parsed->new_admin.key, own_key, sizeof own_key))
        return SL_OK;
    takeover->is_appointed = true;
    for (size_t k = 0; k < parsed->admin_count; k++) {
        const uint8_t *key = parsed->admins[k].key;
        if (sl_journal_role_of(takeover->journal, key, alias) == SL_ROLE_ADMIN &&
            !sl_journal_is_former_admin(takeover->journal, key) && !sl_key_set_contains(old, key) &&
            old->count < SL_ADMINS_MAX)
            memcpy(old->at[old->count++], key, sizeof old->at[0]);
    }
    return SL_OK;
}

/* Finds the administrators whom this person was appointed to replace, and whose keys are not
 * revoked yet. */
static sl_rc find_replaced_admins(struct takeover *takeover, struct sl_err *err)
{
    SL_TRY(sl_motions_each_newest_first(takeover->journal, collect_replaced_admins, takeover, err));
    return takeover->is_appointed
               ? SL_OK
               : sl_fail(err, SL_E_REFUSED,
                         _("the trustees have not appointed you to replace an administrator\n"
                           "  see: safelight motion"));
}

/* A revocation needs a real keeper. So a received copy is read only to learn whether this person
 * is appointed, and may therefore fill one from it. */
static sl_rc refuse_with_only_parcels(struct sl *sl, struct takeover *takeover, struct sl_err *err)
{
    struct sl_production *prod = &takeover->prod;

    sl_received_allow_reading_copies(sl, prod, SL_RECEIVED_IF_AWAY);
    SL_TRY(sl_production_sync_journal(sl, prod, false, &takeover->journal, err));
    SL_TRY(find_replaced_admins(takeover, err));
    if (takeover->revoke.keys.count == 0)
        return SL_OK;
    const unsigned disks = prod->vault->need + 1u;
    return sl_fail_as(err, SL_E_RETRY, SL_TAG("fill-disks-first", .count = SL_NUMBER(disks)),
                      _("first fill %u empty disks from the parcels: taking office needs a keeper\n"
                        "  for each disk, run: safelight keeper add NAME=PLACE\n"
                        "  then run this again"),
                      disks);
}

/* The load cancels the keepers that have lost their trust. If it fails, the next command does. */
static void read_own_revocation(struct sl *sl, struct takeover *takeover)
{
    struct sl_err cause = { 0 };

    sl_journal_free(SL_TAKE(takeover->journal));
    if (sl_work_journal_load(sl, &takeover->prod, false, &takeover->journal, &cause, &cause) ==
        SL_OK)
        sl_access_copies_warn_of_revocations(sl, takeover->prod.home, takeover->journal);
    if (cause.rc != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
}

/* Implements `motion settle`. The keys are closed only if no work can still appear that their
 * owners did (ARREST-5). */
sl_rc sl_settle_former_admins(struct sl *sl, const struct sl_settle_former_admins *job,
                              struct sl_settled *ret, struct sl_err *err)
{
    SL_DRY_RUN_IF(sl, job->dry_run);
    AUTO_TAKEOVER takeover = { .revoke.dry_run = job->dry_run };
    struct sl_revoke_result done;

    *ret = (struct sl_settled){ 0 };
    SL_TRY(sl_production_open_requiring_role(sl, &job->at, 0, &takeover.prod, err));
    takeover.prod.asks_questions = true;
    sl_rc rc = sl_production_sync_journal(sl, &takeover.prod, true, &takeover.journal, err);
    if (rc == SL_E_RETRY && sl_received_is_any_copy_available(sl, &takeover.prod))
        return refuse_with_only_parcels(sl, &takeover, err);
    SL_TRY(rc);
    SL_TRY(find_replaced_admins(&takeover, err));
    if (takeover.revoke.keys.count == 0)
        return SL_OK;
    struct sl_journal *j = takeover.journal;
    ret->silent_count = sl_revoke_list_silent_keepers(j, ret->silent);
    ret->missing = j->missing + j->dropped_entries;
    takeover.revoke.may_close = ret->silent_count == 0 && ret->missing == 0 && !j->home_partly_read;
    takeover.revoke.question = job->question;
    rc = sl_revoke_keys(sl, &takeover.prod, j, &takeover.revoke, &done, err);
    ret->undecided = done.undecided;
    if (rc != SL_OK || job->dry_run)
        return rc;
    ret->undone = (unsigned)done.rejected;
    ret->admins = (unsigned)takeover.revoke.keys.count;
    ret->closed = done.closed;
    read_own_revocation(sl, &takeover);
    return SL_OK;
}
