/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Edits the checklist: its settings, and its rows of people.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/confusables.h"
#include "checklist/internal.h"

/* ---- Finding a person or keeper in the checklist ---- */

struct sl_checklist_person *sl_checklist_find_person(struct sl_checklist *list, const char *name)
{
    for (size_t i = 0; i < list->person_count; i++)
        if (strcmp(list->people[i].name, name) == 0)
            return &list->people[i];
    return NULL;
}

struct sl_checklist_keeper *sl_checklist_find_keeper(struct sl_checklist *list, const char *name)
{
    for (size_t i = 0; i < list->keeper_count; i++)
        if (strcmp(list->keepers[i].info.alias, name) == 0)
            return &list->keepers[i];
    return NULL;
}

struct sl_checklist_person *sl_checklist_find_key_owner(struct sl_checklist *list,
                                                        const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < list->person_count; i++)
        if (list->people[i].has_contact &&
            sl_constant_time_equal(list->people[i].contact.sign_key, key, SL_SIGN_PUBLIC_BYTES))
            return &list->people[i];
    return NULL;
}

sl_rc sl_checklist_fail_no_row(const char *name, struct sl_err *err)
{
    return sl_fail_as(err, SL_E_MISSING, SL_CODE("no-such-row"),
                      _("the checklist has no row '%s' to which this applies\n"
                        "  to see the rows, run: safelight setup"),
                      sl_printable(name).text);
}

/* Hyphens count as spaces, because a name in the checklist has a hyphen where the name in a contact
 * file has a space. */
static void normalise_name(const char *name, char ret[SL_ALIAS_MAX + 1])
{
    char spaced[SL_ALIAS_MAX + 1];

    (void)snprintf(spaced, sizeof spaced, "%s", name);
    for (char *at = strchr(spaced, '-'); at != NULL; at = strchr(at, '-'))
        *at = ' ';
    sl_confusables_skeleton(spaced, ret);
}

bool sl_checklist_names_alike(const char *a, const char *b)
{
    char normal_a[SL_ALIAS_MAX + 1], normal_b[SL_ALIAS_MAX + 1];

    normalise_name(a, normal_a);
    normalise_name(b, normal_b);
    return strcmp(normal_a, normal_b) == 0;
}

/* ---- Validating names and options for the checklist ---- */

sl_rc sl_checklist_check_new_name(struct sl_checklist *list, const char *name, struct sl_err *err)
{
    bool taken = sl_checklist_find_keeper(list, name) != NULL;

    for (size_t i = 0; i < list->person_count; i++)
        taken |= sl_checklist_names_alike(list->people[i].name, name);
    if (!taken)
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = name, .code = "name-taken"),
                      _("the checklist already has '%s', or a very similar name\n"
                        "  choose another name"),
                      name);
}

sl_rc sl_checklist_check_not_created(const struct sl_checklist *list, struct sl_err *err)
{
    if (!list->created)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_CODE("already-created"),
                      _("the production exists, so the checklist cannot change this any more\n"
                        "  to add a keeper, use: safelight keeper add\n"
                        "  to begin again with new keys, use: safelight setup restart"));
}

static sl_rc parse_option_choice(const char *given, const char *const *names, const char *option,
                                 unsigned *ret, struct sl_err *err)
{
    char choices[64] = "";

    for (unsigned i = 0; names[i] != NULL; i++) {
        if (given != NULL && strcmp(given, names[i]) == 0) {
            *ret = i;
            return SL_OK;
        }
        const size_t used = strlen(choices);
        (void)snprintf(choices + used, sizeof choices - used, "%s%s", i > 0 ? ", " : "", names[i]);
    }
    return sl_fail(err, SL_E_USAGE, _("give %s with one of these: %s"), option, choices);
}

sl_rc sl_checklist_parse_language(const char *given, enum sl_checklist_language *ret,
                                  struct sl_err *err)
{
    unsigned language = *ret;

    if (given != NULL)
        SL_TRY(
            parse_option_choice(given, sl_checklist_language_names, "--language", &language, err));
    *ret = language;
    return SL_OK;
}

/* ---- Starting the checklist and changing its settings ---- */

sl_rc sl_checklist_new_with_defaults(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    unsigned situation = 0;

    SL_TRY(sl_alias_check(sl_view_of(cmd->job->subject), _("production"), err));
    SL_TRY(parse_option_choice(cmd->job->situation, sl_situation_names, "--situation", &situation,
                               err));
    struct sl_checklist *list = cmd->list = calloc(1, sizeof *list);
    SL_TRY(sl_check_alloc(list, err));
    (void)snprintf(list->production, sizeof list->production, "%s", cmd->job->subject);
    list->situation = situation;
    (void)snprintf(list->lockers[list->locker_count++], sizeof list->lockers[0], "camera");
    return SL_OK;
}

static sl_rc set_lockers(struct sl_checklist *list, const char *names, struct sl_err *err)
{
    list->locker_count = 0;
    for (struct sl_view rest = sl_view_of(names); rest.len > 0 || list->locker_count == 0;) {
        struct sl_view name = sl_view_until(&rest, ',');
        for (; name.len > 0 && name.at[0] == ' '; name.len--)
            name.at++;
        SL_TRY(sl_alias_check(name, _("locker"), err));
        for (size_t i = 0; i < list->locker_count; i++)
            if (sl_view_is(name, list->lockers[i]))
                return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), list->lockers[i]);
        if (list->locker_count == SL_CHECKLIST_LOCKERS_MAX)
            return sl_fail(err, SL_E_USAGE, _("a production needs 1 to %u lockers"),
                           SL_CHECKLIST_LOCKERS_MAX);
        (void)snprintf(list->lockers[list->locker_count++], sizeof list->lockers[0], "%.*s",
                       (int)name.len, name.at);
    }
    return SL_OK;
}

sl_rc sl_checklist_change_settings(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist_job *job = cmd->job;
    struct sl_checklist *list = cmd->list;

    SL_TRY(sl_checklist_check_not_created(list, err));
    if (job->need != NULL || job->lockers != NULL)
        SL_TRY(sl_checklist_refuse_if_trust(cmd, err));
    if (job->need != NULL)
        list->need = (uint8_t)*job->need;
    if (job->quorum != NULL)
        list->quorum = (uint8_t)*job->quorum;
    if (list->situation == SL_SITUATION_TRUSTEES && list->quorum == 1)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("bad-quorum", .code = "bad-quorum"),
                          _("with a quorum of 1, one arrested trustee could unlock everything\n"
                            "  choose 2 or more"));
    if (list->situation != SL_SITUATION_TRUSTEES &&
        list->quorum > (list->situation == SL_SITUATION_ABROAD ? 1 : 0))
        return sl_fail_as(err, SL_E_USAGE, SL_CODE("bad-quorum"),
                          _("a quorum can be chosen only in the situation 'trustees'"));
    return job->lockers != NULL ? set_lockers(list, job->lockers, err) : SL_OK;
}

/* ---- Adding people to the checklist, and removing rows ---- */

static sl_rc check_can_add_trustee(const struct sl_checklist *list, struct sl_err *err)
{
    static const unsigned max_trustees[SL_SITUATIONS] = { 0, 1, SL_TRUSTEES_MAX };

    SL_TRY(sl_checklist_check_not_created(list, err));
    if (sl_checklist_count_trustees(list).total < max_trustees[list->situation])
        return SL_OK;
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("limit-reached", .code = "too-many"),
                      _("too many trustees: the situation '%s' allows %u"),
                      sl_situation_names[list->situation], max_trustees[list->situation]);
}

sl_rc sl_checklist_add_person(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    const struct sl_checklist_job *job = cmd->job;
    struct sl_checklist *list = cmd->list;
    struct sl_checklist_person *person = sl_checklist_find_person(list, job->subject);
    unsigned role = person != NULL ? person->role : 0;

    if (person == NULL || job->role != NULL)
        SL_TRY(parse_option_choice(job->role, sl_checklist_role_names, "--role", &role, err));
    if (person != NULL && person->role == role)
        return sl_checklist_parse_language(job->language, &person->language, err);
    SL_TRY(sl_alias_check(sl_view_of(job->subject), _("person"), err));
    SL_TRY(sl_checklist_check_new_name(list, job->subject, err));
    if (role == SL_CHECKLIST_TRUSTEE)
        SL_TRY(check_can_add_trustee(list, err));
    else if (role == SL_CHECKLIST_KIT_USER || sl_checklist_find_deputy(list) != NULL)
        SL_TRY(sl_checklist_refuse_if_trust(cmd, err));
    if (list->person_count == SL_CHECKLIST_PEOPLE_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("limit-reached", .code = "too-many"),
                          _("a checklist has at most %u people: invite the others afterwards"),
                          SL_CHECKLIST_PEOPLE_MAX);
    person = &list->people[list->person_count++];
    *person = (struct sl_checklist_person){ .role = role };
    (void)snprintf(person->name, sizeof person->name, "%s", job->subject);
    sl_id_generate(&person->file_id);
    return sl_checklist_parse_language(job->language, &person->language, err);
}

sl_rc sl_checklist_remove_row(struct sl_checklist_cmd *cmd, struct sl_err *err)
{
    struct sl_checklist *list = cmd->list;
    struct sl_checklist_person *person = sl_checklist_find_person(list, cmd->job->subject);
    struct sl_checklist_keeper *k = sl_checklist_find_keeper(list, cmd->job->subject);

    if (person == NULL && k == NULL)
        return sl_checklist_fail_no_row(cmd->job->subject, err);
    if (person == NULL || person->role == SL_CHECKLIST_TRUSTEE)
        SL_TRY(sl_checklist_check_not_created(list, err));
    if (person == NULL) {
        SL_TRY(sl_checklist_refuse_if_trust(cmd, err));
        sl_secret_free(k->credentials);
        memmove(k, k + 1, (--list->keeper_count - (size_t)(k - list->keepers)) * sizeof *k);
        list->keepers[list->keeper_count].credentials = NULL;
        return SL_OK;
    }
    if (person->role == SL_CHECKLIST_EDITOR)
        SL_TRY(sl_checklist_revoke_editor(cmd, person, err));
    if (person->role == SL_CHECKLIST_KIT_USER && person->progress.equipped)
        sl_warn(cmd->sl, SL_TAG("kit-still-works", .name = person->name),
                _("the kit of '%s' still works; to revoke it, use: safelight kit revoke"),
                person->name);
    memmove(person, person + 1,
            (--list->person_count - (size_t)(person - list->people)) * sizeof *person);
    return SL_OK;
}
