/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The further steps of a checklist that gives the administrator's key to trustees. entrust/ does
 * the work, and the list remembers the calls and the results.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "checklist/internal.h"
#include "entrust/give.h"
#include "format/field_writer.h"
#include "home/setup_files.h"
#include "home/trust.h"

sl_rc sl_checklist_new_trust(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list = calloc(1, sizeof *list);

    SL_TRY(sl_check_alloc(list, err));
    SL_TRY(sl_giving_check_start(cmd->sl, &cmd->at, list->trust.film, err));
    (void)snprintf(list->production, sizeof list->production, SL_TRUST_NAME);
    list->situation = SL_SITUATION_TRUSTEES;
    list->need = 1;
    (void)snprintf(list->lockers[list->locker_count++], sizeof list->lockers[0],
                   SL_REHEARSAL_LOCKER);
    for (; list->keeper_count < SL_TRUST_KEEPERS; list->keeper_count++) {
        struct sl_keeper_info *keeper = &list->keepers[list->keeper_count].info;
        const unsigned number = (unsigned)list->keeper_count + 1;
        (void)snprintf(keeper->alias, sizeof keeper->alias, "key-folder-%u", number);
        (void)snprintf(keeper->url, sizeof keeper->url, SL_TRUST_ADDRESS "%u", number);
    }
    return SL_OK;
}

sl_rc sl_checklist_refuse_if_trust(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    if (!sl_checklist_is_trust(cmd->list))
        return SL_OK;
    return sl_fail_as(
        err, SL_E_USAGE, SL_TAG("entrust-only-people", .code = "only-people"),
        _("to give your key, the checklist needs only trustees, and one person abroad "
          "as its editor"));
}

const struct sl_checklist_person *sl_checklist_find_deputy(const struct sl_checklist *list)
{
    for (size_t i = 0; i < list->person_count; i++)
        if (list->people[i].role == SL_CHECKLIST_EDITOR)
            return &list->people[i];
    return NULL;
}

static bool was_deputy_called(const struct sl_checklist *list)
{
    const struct sl_checklist_person *deputy = sl_checklist_find_deputy(list);

    return deputy != NULL && deputy->has_contact && deputy->progress.confirmed &&
           !deputy->progress.revoked;
}

bool sl_checklist_is_deposited(const struct sl_checklist *list)
{
    return sl_checklist_is_trust(list) && list->created && was_deputy_called(list) &&
           memcmp(list->trust.deposited_for, sl_checklist_find_deputy(list)->contact.sign_key,
                  sizeof list->trust.deposited_for) == 0;
}

static struct sl_destroy_key_facts facts_of_list(const struct sl_checklist *list)
{
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);

    return (struct sl_destroy_key_facts){ .codes_agreed = !list->compromised,
                                          .trustees = tally.total,
                                          .threshold = tally.quorum,
                                          .called = tally.confirmed,
                                          .deputy_was_called = was_deputy_called(list),
                                          .trustees_saved_file = list->trust.saved };
}

void sl_checklist_describe_trust(const struct sl_checklist *list,
                                 struct sl_checklist_trust_report *ret)
{
    const struct sl_checklist_trust *trust = &list->trust;
    const struct sl_checklist_tally tally = sl_checklist_count_trustees(list);
    const char **missing = ret->deposit_missing;

    memcpy(ret->film, trust->film, sizeof ret->film);
    ret->has_daily_key =
        !sl_view_is_all_zero((struct sl_view){ trust->daily_key, sizeof trust->daily_key });
    ret->deposited = sl_checklist_is_deposited(list);
    ret->has_receipt = ret->deposited && trust->receipt[0] != '\0';
    ret->saved = ret->deposited && trust->saved;
    if (!list->created || list->compromised)
        *missing++ = list->created ? "restart" : "production";
    else if (tally.verified < tally.total || !was_deputy_called(list))
        *missing++ = "everybody";
    else if (tally.answered < tally.quorum)
        *missing++ = "answers";
    *missing = NULL;
}

static sl_rc begin_giving(struct sl_checklist_cmd *cmd, struct sl_giving *ret, struct sl_err *err)
{
    const struct sl_checklist *list = cmd->list;
    const struct sl_checklist_person *deputy = sl_checklist_find_deputy(list);

    *ret = (struct sl_giving){ .sl = cmd->sl,
                               .film_at = cmd->at,
                               .trust = list->created ? &cmd->prod : NULL,
                               .journal = cmd->journal,
                               .deputy = deputy != NULL ? &deputy->contact : NULL,
                               .deputy_name = deputy != NULL ? deputy->name : NULL };
    ret->film_at.production = list->trust.film;
    return sl_checklist_is_trust(list) ? SL_OK : sl_checklist_fail_exists(err);
}

sl_rc sl_checklist_make_daily_key(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    char invitation[SL_PATH_MAX + 32];
    struct sl_giving g;

    SL_TRY(begin_giving(cmd, &g, err));
    /* The next commit removes this file. */
    (void)snprintf(invitation, sizeof invitation, "%s/" SL_SETUP_FOLDER "/daily-key.invite",
                   cmd->at.key_folder);
    return sl_giving_make_daily_key(&g, cmd->job->daily_key, invitation, cmd->list->trust.daily_key,
                                    err);
}

sl_rc sl_checklist_deposit_key(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;
    struct sl_giving g;

    SL_TRY(begin_giving(cmd, &g, err));
    SL_TRY(sl_giving_deposit(&g, facts_of_list(list), err));
    if (g.deputy == NULL || sl_checklist_is_deposited(list))
        return SL_OK;
    memcpy(list->trust.deposited_for, g.deputy->sign_key, sizeof list->trust.deposited_for);
    list->trust.receipt[0] = '\0';
    list->trust.saved = false;
    for (size_t i = 0; i < list->person_count; i++)
        list->people[i].progress.equipped = false;
    return SL_OK;
}

sl_rc sl_checklist_write_deposit_file(struct sl_checklist_cmd *cmd, struct sl_view answers,
                                      struct sl_err *err)
{
    struct sl_giving g;

    SL_TRY(begin_giving(cmd, &g, err));
    return sl_giving_write_file(&g, answers, cmd->job->out, err);
}

/* What she has heard is remembered, so that no other obstacle costs her another call. */
static sl_rc record_call(struct sl_checklist_cmd *cmd, const struct sl_giving *g,
                         struct sl_err *err)
{
    struct sl_checklist_trust *trust = &cmd->list->trust;
    char expected[SL_CODE_TEXT];

    if (!sl_checklist_is_deposited(cmd->list) || g->journal == NULL)
        return SL_OK;
    if (cmd->job->code != NULL) {
        SL_TRY(sl_giving_expect_receipt(g, expected, err));
        const sl_rc rc = sl_checklist_compare_code(cmd->job->code, expected, err);
        memcpy(trust->receipt, rc == SL_OK ? expected : (char[SL_CODE_TEXT]){ 0 }, sizeof expected);
        SL_TRY(sl_checklist_commit(cmd, err));
        if (rc == SL_E_REFUSED)
            return sl_fail_as(err, rc, SL_TAG("keep-key", .code = "code-differs"),
                              _("keep your key: that is not the receipt\n"
                                "  have it read again; if it still differs, send the file again"));
        SL_TRY(rc);
    }
    trust->saved |= cmd->job->saved;
    return sl_checklist_commit(cmd, err);
}

sl_rc sl_checklist_check_deposit(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist_trust *trust = &cmd->list->trust;
    struct sl_giving_findings found = { 0 };
    struct sl_giving g;

    SL_TRY(begin_giving(cmd, &g, err));
    SL_TRY(record_call(cmd, &g, err));
    struct sl_destroy_key_facts facts = facts_of_list(cmd->list);
    const sl_rc rc =
        sl_giving_collect_facts(&g, trust->receipt, trust->daily_key, &facts, &found, err);
    cmd->report->trust.readers = found.readers;
    SL_TRY(rc);
    const enum sl_destroy_key_answer answer = sl_verdict_decide_destroy_key(&facts);
    cmd->report->trust.may_destroy = answer == SL_DESTROY_KEY;
    return answer == SL_DESTROY_KEY ? SL_OK : sl_giving_fail_keep_key(answer, found.on_stick, err);
}
