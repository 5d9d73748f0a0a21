/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The checklist's keepers: their addresses and credentials, what a raid would take of them, and how
 * many are to restore the film.
 */
#include "keepers/raids.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/raid_plan.h"
#include "checklist/internal.h"
#include "context/credentials.h"
#include "keeper/keeper.h"

/* ---- rows ---- */

static sl_rc row_for(struct sl_list *l, const char *name, struct sl_list_keeper **ret,
                     struct sl_err *err)
{
    *ret = sl_list_keeper(l, name);
    if (*ret != NULL)
        return SL_OK;
    SL_TRY(sl_alias_check(sl_view_of(name), _("keeper"), err));
    SL_TRY(sl_setup_check_new_name(l, name, err));
    if (l->keeper_count == SL_KEEPERS_MAX)
        return SL_FAIL_AS("too-many", err, SL_E_USAGE, _("a production has at most %u keepers"),
                          SL_KEEPERS_MAX);
    *ret = &l->keepers[l->keeper_count++];
    **ret = (struct sl_list_keeper){ 0 };
    (void)snprintf((*ret)->info.alias, sizeof(*ret)->info.alias, "%s", name);
    return SL_OK;
}

static struct sl_list_keeper *keeper_at(struct sl_list *l, const char *url)
{
    for (size_t i = 0; i < l->keeper_count; i++)
        if (strcmp(l->keepers[i].info.url, url) == 0)
            return &l->keepers[i];
    return NULL;
}

static sl_rc read_place(const char *name, const char *place, const char *labels,
                        struct sl_keeper_info *ret, struct sl_err *err)
{
    char spec[SL_SETUP_SPEC_BYTES];
    const bool labelled = labels != NULL && labels[0] != '\0';

    if ((size_t)snprintf(spec, sizeof spec, "%s=%s%s%s", name, place, labelled ? "," : "",
                         labelled ? labels : "") >= sizeof spec)
        return sl_fail(err, SL_E_USAGE, _("the address of keeper '%s' is too long"), name);
    return sl_keeper_spec_read(spec, ret, err);
}

/* Checks all that `init` checks without a connection, days before `init` runs. */
static sl_rc set_place(struct sl_setup *s, struct sl_list_keeper *row, const char *place,
                       struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    const struct sl_keeper_kind *kind = NULL;
    char invited[SL_KEEPER_URL_MAX + 1];

    SL_TRY(sl_vault_new(&v, err));
    struct sl_keeper_info *k = &v->keepers[v->keeper_count++];
    SL_TRY(read_place(row->info.alias, place, s->job->labels, k, err));
    if (k->url[0] == '@') {
        SL_TRY(sl_access_take(s->sl, v, 0, k->url + 1, invited, sizeof invited, err));
        SL_TRY(read_place(row->info.alias, invited, k->labels, k, err));
    }
    SL_TRY(sl_keeper_kind_of(k->url, &kind, err));
    SL_TRY(sl_access_apart(s->sl, &s->at, k, err));
    if (s->job->access != NULL)
        SL_TRY(sl_access_take(s->sl, v, 0, s->job->access, NULL, 0, err));
    SL_TRY(sl_access_pin(s->sl, &s->at, v, 0, err));
    const struct sl_list_keeper *other = keeper_at(s->list, k->url);
    if (other != NULL && other != row)
        return SL_FAIL_AS("place-taken", err, SL_E_USAGE,
                          _("keepers '%s' and '%s' have the same location: choose another "
                            "location for one of them"),
                          other->info.alias, k->alias);
    if (other == NULL || v->access[0] != NULL) { /* a new label alone keeps the credentials */
        sl_secret_free(row->credentials);
        row->credentials = SL_TAKE(v->access[0]);
        row->exposed = false;
    }
    row->info = *k;
    return SL_OK;
}

sl_rc sl_setup_add_keeper(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_setup_job *job = s->job;
    const size_t len = strcspn(job->subject, "=");
    struct sl_list_keeper *row = NULL;
    struct sl_keeper_info labelled = { 0 };
    char name[SL_ALIAS_MAX + 2];

    SL_TRY(sl_setup_check_not_created(s->list, err));
    (void)snprintf(name, sizeof name, "%.*s", (int)len, job->subject);
    SL_TRY(row_for(s->list, name, &row, err));
    SL_TRY(sl_setup_read_language(job->language, &row->language, err));
    if (job->subject[len] == '=')
        return set_place(s, row, job->subject + len + 1, err);
    if (job->access != NULL || (job->labels != NULL && row->info.url[0] != '\0'))
        return sl_fail(err, SL_E_USAGE, _("give the keeper with its address, as NAME=PLACE"));
    if (job->labels == NULL)
        return SL_OK;
    SL_TRY(read_place(name, "@invitation", job->labels, &labelled, err));
    memcpy(row->info.labels, labelled.labels, sizeof labelled.labels);
    return SL_OK;
}

/* ---- a friend's invitation ---- */

/* *ret is NULL if only the user can say. */
static sl_rc inviter_of(struct sl_setup *s, struct sl_list_keeper **ret, struct sl_err *err)
{
    struct sl_list *l = s->list;
    unsigned waiting = 0;

    if (s->job->owner != NULL) {
        SL_TRY(row_for(l, s->job->owner, ret, err));
        if ((*ret)->info.url[0] == '\0' || s->job->replace)
            return SL_OK;
        return SL_FAIL_AS("name-taken", err, SL_E_REFUSED,
                          _("keeper '%s' already has another address\n"
                            "  choose another name, or add --replace"),
                          s->job->owner);
    }
    for (size_t i = 0; i < l->keeper_count; i++)
        waiting += l->keepers[i].info.url[0] == '\0' ? 1 : 0;
    *ret = waiting == 1 ? keeper_at(l, "") : NULL;
    return SL_OK;
}

sl_rc sl_setup_take_keeper(struct sl_setup *s, struct sl_view invitation, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *credentials = NULL;
    char place[SL_KEEPER_URL_MAX + 1];
    struct sl_keeper_info k = { 0 };

    /* Without the OS, no value can name one of this computer's files. */
    if (sl_access_read(NULL, invitation, place, sizeof place, &credentials, NULL) != SL_OK ||
        credentials == NULL || read_place("friend", place, NULL, &k, NULL) != SL_OK)
        return sl_setup_damaged(err);
    struct sl_list_keeper *row = keeper_at(s->list, k.url);
    const bool again =
        row != NULL && (s->list->created || (row->credentials != NULL &&
                                             sl_secret_same(row->credentials, credentials)));
    if (!again) {
        SL_TRY(sl_setup_check_not_created(s->list, err));
        if (row == NULL)
            SL_TRY(inviter_of(s, &row, err));
        if (row == NULL)
            return sl_setup_whose_file(s, "keeper", err);
        SL_TRY(sl_keeper_labels_keep(&k, row->info.labels, err));
        memcpy(k.alias, row->info.alias, sizeof k.alias);
        row->info = k;
        row->exposed = false;
        sl_secret_free(row->credentials);
        row->credentials = SL_TAKE(credentials);
    }
    sl_setup_note_taken(s, "keeper", row->info.alias, again);
    return SL_OK;
}

/* ---- raids ---- */

struct planned { /* the keepers as `status` would see them if all answered */
    struct sl_keeper_line lines[SL_KEEPERS_MAX];
    struct sl_keeper_place where[SL_KEEPERS_MAX];
};

static void describe_planned(const struct sl_keeper_info *k, struct sl_keeper_line *line)
{
    const char *host = strstr(k->url, "://");

    line->far = k->url[0] == '\0' || sl_keeper_is_dialled(k->url);
    (void)sl_keeper_account_empties(k->url, &line->account_empties, NULL);
    sl_keeper_label(k->labels, "device", line->device, sizeof line->device);
    sl_keeper_label(k->labels, "operator", line->operator_, sizeof line->operator_);
    sl_keeper_label(k->labels, "country", line->country, sizeof line->country);
    if (!line->far || host == NULL)
        return;
    host += strlen("://");
    if (host[strcspn(host, "@/")] == '@')
        host = strchr(host, '@') + 1;
    (void)snprintf(line->disk, sizeof line->disk, "%.*s", (int)strcspn(host, "/"), host);
}

/* Whether only disks that were carried away would survive the seizure of this machine. */
static bool relies_on_disks(const struct sl_setup_report *r)
{
    for (unsigned i = 0; i < r->raid_count; i++)
        if (strcmp(r->raids[i].what, "machine") == 0)
            return r->raids[i].left == 0 && r->disks != 0;
    return false;
}

/* About half of the keepers, or fewer if that lets the film survive a raid. */
static unsigned usual_need(const struct sl_setup_report *r, unsigned keepers)
{
    unsigned need =
        keepers == 0 || relies_on_disks(r) ? sl_proposed_need(keepers) : (keepers + 1) / 2;

    for (unsigned i = 0; i < r->raid_count; i++)
        if (r->raids[i].left > 0 && r->raids[i].left < need)
            need = r->raids[i].left;
    return need;
}

sl_rc sl_setup_assess_raids(struct sl_setup *s, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;
    const struct sl_list *l = s->list;
    struct sl_setup_report *r = s->report;
    unsigned keepers = 0;

    SL_TRY(sl_vault_new(&v, err));
    for (; v->keeper_count < l->keeper_count; v->keeper_count++) {
        const struct sl_list_keeper *k = &l->keepers[v->keeper_count];
        v->keepers[v->keeper_count] = k->info;
        if (k->credentials != NULL)
            SL_TRY(
                sl_secret_copy(sl_secret_expose(k->credentials), &v->access[v->keeper_count], err));
    }
    struct planned *p = calloc(1, sizeof *p);
    SL_TRY(sl_have(p, err));
    r->disks = 0;
    for (size_t i = 0; i < l->keeper_count; i++) {
        describe_planned(&l->keepers[i].info, &p->lines[i]);
        p->lines[i].lost = l->created && (s->open.vault->lost >> i & 1) != 0;
        keepers += p->lines[i].lost ? 0 : 1;
        r->disks |= p->lines[i].far ? 0 : 1u << i;
    }
    r->keepers_in_use = keepers;
    sl_keepers_raids(l->created ? s->open.vault : v, p->lines, p->where, r->raids, &r->raid_count);
    free(p);
    for (unsigned i = 0; i < r->raid_count; i++)
        r->raids[i].left = keepers - r->raids[i].taken;
    r->need = l->created ? s->open.vault->need : l->need > 0 ? l->need : usual_need(r, keepers);
    for (unsigned i = 0; i < r->raid_count; i++)
        r->raids[i].suffice = r->raids[i].left >= r->need;
    return SL_OK;
}
