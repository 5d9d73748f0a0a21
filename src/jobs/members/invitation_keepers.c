/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Merges an invitation's keepers into a home's, once the inviter is known not to be revoked.
 */
#include "members/invitation_keepers.h"

#include <string.h>

#include "base/message.h"
#include "journal/remembered.h"
#include "keeper_changes/added_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "members/invitation_journal_check.h"

static sl_rc set_keeper(struct sl *sl, struct sl_vault *v, size_t keeper_index,
                        const struct sl_keeper_info *info, const struct sl_secret *credentials,
                        struct sl_err *err)
{
    v->keepers[keeper_index] = *info;
    sl_keepers_reset_unreachable(sl, v, keeper_index);
    sl_secret_free(SL_TAKE(v->credentials[keeper_index]));
    return credentials != NULL
               ? sl_secret_copy(sl_secret_expose(credentials), &v->credentials[keeper_index], err)
               : SL_OK;
}

sl_rc sl_invitation_keepers_copy(struct sl *sl, const struct sl_vault *from, struct sl_vault *to,
                                 struct sl_err *err)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        SL_TRY(set_keeper(sl, to, i, &from->keepers[i], from->credentials[i], err));
    to->keeper_count = from->keeper_count;
    to->lost = from->lost;
    to->cancelled = from->cancelled;
    return SL_OK;
}

/* No two keepers may have the same name or shard number (DEED-15). If the name is taken, `k` is
 * renamed; any other conflict causes a warning. */
static bool resolve_new_keeper_conflicts(struct sl *sl, const struct sl_vault *v,
                                         struct sl_keeper_info *k)
{
    bool ret = v->keeper_count < SL_KEEPERS_MAX;
    size_t same_name_index = 0;

    if (sl_production_find_keeper(v, k->alias, &same_name_index, NULL) == SL_OK)
        sl_added_keepers_name_from_id(k);
    for (size_t i = 0; i < v->keeper_count; i++)
        ret &= v->keepers[i].shard != k->shard && strcmp(v->keepers[i].alias, k->alias) != 0;
    if (!ret)
        sl_warn(sl, SL_TAG("keeper-unused", .keeper = k->alias),
                _("keeper '%s' is not used: %s\n"
                  "  another keeper has the same id, name or shard number, or "
                  "there are already %u keepers"),
                k->alias, sl_printable(k->url).text, SL_KEEPERS_MAX);
    return ret;
}

static bool should_replace_address(struct sl *sl, const struct sl_vault *invited, size_t i,
                                   const struct sl_vault *v, size_t keeper_index,
                                   enum sl_inviter_check check)
{
    const struct sl_secret *theirs = invited->credentials[i], *ours = v->credentials[keeper_index];

    if (check == SL_INVITER_UNCHECKED || check == SL_INVITER_BY_MAIL)
        return false;
    /* Keep the administrator's write credentials: other people's invitations do not have them. */
    if (v->role == SL_ROLE_ADMIN && ours != NULL && check != SL_INVITER_SELF)
        return false;
    if (strcmp(invited->keepers[i].url, v->keepers[keeper_index].url) == 0 &&
        strcmp(invited->keepers[i].labels, v->keepers[keeper_index].labels) == 0 &&
        (theirs == NULL || (ours != NULL && sl_secret_equal(theirs, ours))))
        return false;
    return sl_moved_keeper_is_reachable_with_entries(sl, invited, i) &&
           !sl_moved_keeper_is_reachable_with_entries(sl, v, keeper_index);
}

/* Changes the vault only in memory. Bit i of *changed is set if keeper i now comes from the
 * invitation. */
static sl_rc merge_keepers(struct sl *sl, struct sl_vault *v, const struct sl_vault *invited,
                           enum sl_inviter_check check, uint32_t *changed, struct sl_err *err)
{
    for (size_t i = 0; i < invited->keeper_count; i++) {
        struct sl_keeper_info k = invited->keepers[i];
        const size_t keeper_index = sl_keepers_index_of(v, &k.id);
        if (keeper_index < v->keeper_count) {
            if (!should_replace_address(sl, invited, i, v, keeper_index, check))
                continue;
            memcpy(k.alias, v->keepers[keeper_index].alias, sizeof k.alias);
            k.shard = v->keepers[keeper_index].shard;
        } else if (check == SL_INVITER_UNCHECKED) {
            sl_warn(sl, SL_TAG("keeper-unused", .keeper = k.alias),
                    _("keeper '%s' of this invitation was not added: the journal was not read\n"
                      "  to add it, accept the invitation without --out"),
                    k.alias);
            continue;
        } else if (resolve_new_keeper_conflicts(sl, v, &k)) {
            v->keeper_count++;
        } else {
            continue;
        }
        SL_TRY(set_keeper(sl, v, keeper_index, &k, invited->credentials[i], err));
        *changed |= 1u << keeper_index;
    }
    return SL_OK;
}

/* A revoked inviter could list only keepers that hide the revocation, so the home's own keepers and
 * journal cache are read too. */
static sl_rc check_inviter_not_revoked(struct sl_production *prod,
                                       const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    sl_rc rc = sl_journal_load_control_entries(prod->home, prod->vault, SL_TIMEOUT_INTERACTIVE,
                                               &prod->reporter, &j, err);
    if (rc == SL_E_RETRY)
        rc = sl_remembered_load_journal(prod->home, prod->vault, &j, err);
    SL_TRY(sl_note(err, rc, _("checking the invitation before its keepers are added")));
    if (!sl_invitation_is_author_revoked(j, key))
        return sl_journal_io_status(j, err);
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("sender-revoked"),
        _("the key that wrote this invitation is revoked: its keepers were not added\n"
          "  warn the others in the production, and ask one of them for an invitation"));
}

sl_rc sl_invitation_keepers_adopt(struct sl *sl, struct sl_production *existing,
                                  const struct sl_vault *invited,
                                  const uint8_t inviter[SL_SIGN_PUBLIC_BYTES],
                                  enum sl_inviter_check check, struct sl_err *err)
{
    struct sl_vault *v = existing->vault;
    uint32_t changed = 0;

    SL_TRY(merge_keepers(sl, v, invited, check, &changed, err));
    if (changed == 0)
        return SL_OK;
    if (check == SL_INVITER_AT_KEEPERS)
        SL_TRY(check_inviter_not_revoked(existing, inviter, err));
    SL_TRY(sl_home_overwrite_vault(existing->home, v, existing->passphrase, err));
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((changed >> i & 1) != 0)
            sl_log(sl, SL_LEVEL_INFO, _("keeper '%s' was taken from the invitation: %s"),
                   v->keepers[i].alias, sl_printable(v->keepers[i].url).text);
    return SL_OK;
}
