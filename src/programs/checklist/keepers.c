/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The checklist's keepers: their addresses and credentials, which of them a raid would take, and
 * how many are needed to restore the film.
 */
#include "keepers/raids.h"
#include "user_files/private_path.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/raid_plan.h"
#include "checklist/internal.h"
#include "keeper/keeper.h"
#include "production/credentials.h"

/* ---- Adding and changing keepers ---- */

static sl_rc find_or_add_keeper(struct sl_checklist *list, const char *name,
                                struct sl_checklist_keeper **ret, struct sl_err *err)
{
    *ret = sl_checklist_find_keeper(list, name);
    if (*ret != NULL)
        return SL_OK;
    SL_TRY(sl_alias_check(sl_view_of(name), _("keeper"), err));
    SL_TRY(sl_checklist_check_new_name(list, name, err));
    if (list->keeper_count == SL_KEEPERS_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("limit-reached", .code = "too-many"),
                          _("a production has at most %u keepers"), SL_KEEPERS_MAX);
    *ret = &list->keepers[list->keeper_count++];
    **ret = (struct sl_checklist_keeper){ 0 };
    (void)snprintf((*ret)->info.alias, sizeof(*ret)->info.alias, "%s", name);
    return SL_OK;
}

static struct sl_checklist_keeper *find_keeper_by_url(struct sl_checklist *list, const char *url)
{
    for (size_t i = 0; i < list->keeper_count; i++)
        if (strcmp(list->keepers[i].info.url, url) == 0)
            return &list->keepers[i];
    return NULL;
}

static sl_rc parse_keeper_address(const char *name, const char *address, const char *labels,
                                  struct sl_keeper_info *ret, struct sl_err *err)
{
    char spec[SL_CHECKLIST_SPEC_BYTES];
    const bool labelled = labels != NULL && labels[0] != '\0';

    if ((size_t)snprintf(spec, sizeof spec, "%s=%s%s%s", name, address, labelled ? "," : "",
                         labelled ? labels : "") >= sizeof spec)
        return sl_fail(err, SL_E_USAGE, _("the address of keeper '%s' is too long"), name);
    return sl_keeper_parse_setup_spec(spec, ret, err);
}

/* Makes all of the checks of `init` that need no connection, because `init` may run only days
 * later. */
static sl_rc configure_keeper(struct sl_checklist_cmd *cmd, struct sl_checklist_keeper *row,
                              const char *address, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    const struct sl_keeper_kind *kind = NULL;
    char invited_url[SL_KEEPER_URL_MAX + 1];

    SL_TRY(sl_vault_new(&v, err));
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    SL_TRY(parse_keeper_address(row->info.alias, address, cmd->job->labels, k, err));
    if (k->url[0] == '@') {
        SL_TRY(sl_credentials_load_file(cmd->sl, v, 0, k->url + 1, invited_url, sizeof invited_url,
                                        err));
        SL_TRY(parse_keeper_address(row->info.alias, invited_url, k->labels, k, err));
    }
    SL_TRY(sl_keeper_kind_of(k->url, &kind, err));
    SL_TRY(sl_credentials_reject_keeper_in_home(cmd->sl, &cmd->at, k, err));
    SL_TRY(sl_private_path_check_keeper_info(cmd->sl, k, cmd->at.key_folder, err));
    if (cmd->job->access != NULL)
        SL_TRY(sl_credentials_load_file(cmd->sl, v, 0, cmd->job->access, NULL, 0, err));
    SL_TRY(sl_credentials_pin_host_key(cmd->sl, &cmd->at, v, 0, err));
    const struct sl_checklist_keeper *other = find_keeper_by_url(cmd->list, k->url);
    if (other != NULL && other != row)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("place-taken", .code = "place-taken"),
                          _("keepers '%s' and '%s' have the same location: choose another "
                            "location for one of them"),
                          other->info.alias, k->alias);
    /* The credentials are kept if only the labels change. */
    if (other == NULL || v->credentials[0] != NULL) {
        sl_secret_free(row->credentials);
        row->credentials = SL_TAKE(v->credentials[0]);
        row->exposed = false;
    }
    row->info = *k;
    if (!sl_keeper_is_server_url(k->url) &&
        sl_disk_kind_never_counts(sl_context_os(cmd->sl), k->url)) {
        const struct sl_disk_warning why = sl_disk_kind_never_counts_warning();
        sl_warn(cmd->sl,
                SL_TAG("keeper-failed", .keeper = k->alias, .cause = SL_MESSAGE_AS_ERROR(why.text)),
                _("keeper '%s': %s"), k->alias, why.text);
    }
    return SL_OK;
}

sl_rc sl_checklist_set_keeper(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist_job *job = cmd->job;
    const size_t len = strcspn(job->subject, "=");
    struct sl_checklist_keeper *row = NULL;
    struct sl_keeper_info labelled = { 0 };
    char name[SL_ALIAS_MAX + 2];

    SL_TRY(sl_checklist_refuse_if_trust(cmd, err));
    SL_TRY(sl_checklist_check_not_created(cmd->list, err));
    (void)snprintf(name, sizeof name, "%.*s", (int)len, job->subject);
    SL_TRY(find_or_add_keeper(cmd->list, name, &row, err));
    SL_TRY(sl_checklist_parse_language(job->language, &row->language, err));
    if (job->subject[len] == '=')
        return configure_keeper(cmd, row, job->subject + len + 1, err);
    if (job->access != NULL || (job->labels != NULL && row->info.url[0] != '\0'))
        return sl_fail(err, SL_E_USAGE, _("give the keeper with its address, as NAME=PLACE"));
    if (job->labels == NULL)
        return SL_OK;
    SL_TRY(parse_keeper_address(name, "@invitation", job->labels, &labelled, err));
    memcpy(row->info.labels, labelled.labels, sizeof labelled.labels);
    return SL_OK;
}

/* ---- Invitations from a friend's keeper server ---- */

/* Finds the keeper that --for names, or else the only one without an address. *ret is NULL if the
 * user must choose. */
static sl_rc find_keeper_for_invitation(struct sl_checklist_cmd *cmd,
                                        struct sl_checklist_keeper **ret, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;
    unsigned waiting = 0;

    if (cmd->job->owner != NULL) {
        SL_TRY(find_or_add_keeper(list, cmd->job->owner, ret, err));
        if ((*ret)->info.url[0] == '\0' || cmd->job->replace)
            return SL_OK;
        return sl_fail_as(err, SL_E_REFUSED,
                          SL_TAG("name-taken", .name = cmd->job->owner, .code = "name-taken"),
                          _("keeper '%s' already has another address\n"
                            "  choose another name, or add --replace"),
                          cmd->job->owner);
    }
    for (size_t i = 0; i < list->keeper_count; i++)
        waiting += list->keepers[i].info.url[0] == '\0' ? 1 : 0;
    *ret = waiting == 1 ? find_keeper_by_url(list, "") : NULL;
    return SL_OK;
}

sl_rc sl_checklist_import_keeper_invitation(struct sl_checklist_cmd *cmd, struct sl_view invitation,
                                            struct sl_err *err)
{
    SL_AUTO_FREE(secret) *credentials = NULL;
    char address[SL_KEEPER_URL_MAX + 1];
    struct sl_keeper_info k = { 0 };

    SL_TRY(sl_checklist_refuse_if_trust(cmd, err));
    /* No OS handle is passed, so that a value in this untrusted text cannot make us read a local
     * file. */
    if (sl_credentials_parse(NULL, invitation, address, sizeof address, &credentials, NULL) !=
            SL_OK ||
        credentials == NULL || parse_keeper_address("friend", address, NULL, &k, NULL) != SL_OK)
        return sl_checklist_fail_damaged_file(err);
    struct sl_checklist_keeper *row = find_keeper_by_url(cmd->list, k.url);
    const bool already_known =
        row != NULL && (cmd->list->created || (row->credentials != NULL &&
                                               sl_secret_equal(row->credentials, credentials)));
    if (!already_known) {
        SL_TRY(sl_checklist_check_not_created(cmd->list, err));
        if (row == NULL)
            SL_TRY(find_keeper_for_invitation(cmd, &row, err));
        if (row == NULL)
            return sl_checklist_fail_unknown_sender(cmd, "keeper", err);
        SL_TRY(sl_keeper_inherit_labels_except_trust(&k, row->info.labels, err));
        memcpy(k.alias, row->info.alias, sizeof k.alias);
        row->info = k;
        row->exposed = false;
        sl_secret_free(row->credentials);
        row->credentials = SL_TAKE(credentials);
    }
    sl_checklist_add_import_to_report(cmd, "keeper", row->info.alias, already_known);
    return SL_OK;
}

/* ---- Which keepers each possible raid would take ---- */

/* The keepers as `status` would see them if all were reachable. */
struct planned_keepers {
    struct sl_keeper_line lines[SL_KEEPERS_MAX];
    struct sl_keeper_location locations[SL_KEEPERS_MAX];
};

static void describe_planned_keeper(const struct sl_keeper_info *k, struct sl_keeper_line *line)
{
    const char *host = strstr(k->url, "://");

    line->remote = k->url[0] == '\0' || sl_keeper_is_server_url(k->url);
    (void)sl_keeper_kind_lets_account_erase(k->url, &line->account_empties, NULL);
    sl_keeper_get_label(k->labels, "device", line->device, sizeof line->device);
    sl_keeper_get_label(k->labels, "operator", line->operator_, sizeof line->operator_);
    sl_keeper_get_label(k->labels, "country", line->country, sizeof line->country);
    if (!line->remote || host == NULL)
        return;
    host += strlen("://");
    if (host[strcspn(host, "@/")] == '@')
        host = strchr(host, '@') + 1;
    (void)snprintf(line->disk, sizeof line->disk, "%.*s", (int)strcspn(host, "/"), host);
}

/* Returns whether a seizure of this machine would leave no keeper, unless disks were carried away
 * first. */
static bool machine_raid_takes_all_including_disks(const struct sl_checklist_report *report)
{
    for (unsigned i = 0; i < report->raid_count; i++)
        if (strcmp(report->raids[i].what, "machine") == 0)
            return report->raids[i].left == 0 && report->disks != 0;
    return false;
}

/* Proposes k, the number of keepers needed to restore: about half of them, or fewer if that lets
 * the film survive a raid. */
static unsigned default_keepers_needed(const struct sl_checklist_report *report, unsigned keepers)
{
    unsigned need = keepers == 0 || machine_raid_takes_all_including_disks(report)
                        ? sl_raid_propose_keepers_needed(keepers)
                        : (keepers + 1) / 2;

    for (unsigned i = 0; i < report->raid_count; i++)
        if (report->raids[i].left > 0 && report->raids[i].left < need)
            need = report->raids[i].left;
    return need;
}

sl_rc sl_checklist_assess_raids(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    const struct sl_checklist *list = cmd->list;
    struct sl_checklist_report *report = cmd->report;
    unsigned keepers = 0;

    SL_TRY(sl_vault_new(&v, err));
    for (; v->keeper_count < list->keeper_count; v->keeper_count++) {
        const struct sl_checklist_keeper *k = &list->keepers[v->keeper_count];
        v->keepers[v->keeper_count] = k->info;
        if (k->credentials != NULL)
            SL_TRY(sl_secret_copy(sl_secret_expose(k->credentials),
                                  &v->credentials[v->keeper_count], err));
    }
    struct planned_keepers *p = calloc(1, sizeof *p);
    SL_TRY(sl_check_alloc(p, err));
    report->disks = report->never_counted = 0;
    for (size_t i = 0; i < list->keeper_count; i++) {
        describe_planned_keeper(&list->keepers[i].info, &p->lines[i]);
        p->lines[i].lost = list->created && (cmd->prod.vault->lost >> i & 1) != 0;
        keepers += p->lines[i].lost ? 0 : 1;
        report->disks |= p->lines[i].remote ? 0 : 1u << i;
        if (!list->created && !p->lines[i].remote &&
            sl_disk_kind_never_counts(sl_context_os(cmd->sl), list->keepers[i].info.url))
            report->never_counted++;
    }
    report->keepers_in_use = keepers;
    sl_keepers_group_by_shared_risk(list->created ? cmd->prod.vault : v, p->lines, p->locations,
                                    report->raids, &report->raid_count);
    free(p);
    for (unsigned i = 0; i < report->raid_count; i++)
        report->raids[i].left = keepers - report->raids[i].taken;
    report->need = list->created ? cmd->prod.vault->need
                   : list->need > 0
                       ? list->need
                       : default_keepers_needed(report, keepers - report->never_counted);
    for (unsigned i = 0; i < report->raid_count; i++)
        report->raids[i].suffice = report->raids[i].left >= report->need;
    return SL_OK;
}
