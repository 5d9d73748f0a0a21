/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Edits the checklist: its settings, and its rows of people.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/confusables.h"
#include "checklist/internal.h"

/* ---- finding rows ---- */

struct sl_list_person *sl_list_person(struct sl_list *l, const char *name)
{
    for (size_t i = 0; i < l->person_count; i++)
        if (strcmp(l->people[i].name, name) == 0)
            return &l->people[i];
    return NULL;
}

struct sl_list_keeper *sl_list_keeper(struct sl_list *l, const char *name)
{
    for (size_t i = 0; i < l->keeper_count; i++)
        if (strcmp(l->keepers[i].info.alias, name) == 0)
            return &l->keepers[i];
    return NULL;
}

struct sl_list_person *sl_list_owner(struct sl_list *l, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    for (size_t i = 0; i < l->person_count; i++)
        if (l->people[i].has_contact &&
            sl_same(l->people[i].contact.sign, key, SL_SIGN_PUBLIC_BYTES))
            return &l->people[i];
    return NULL;
}

sl_rc sl_setup_no_such_row(const char *name, struct sl_err *err)
{
    return SL_FAIL_AS("no-such-row", err, SL_E_MISSING,
                      _("the checklist has no row '%s' to which this applies\n"
                        "  to see the rows, run: safelight setup"),
                      sl_show(name).text);
}

/* A row has a hyphen where a contact file has a space. */
static void skeleton_of(const char *name, char ret[SL_ALIAS_MAX + 1])
{
    char spaced[SL_ALIAS_MAX + 1];

    (void)snprintf(spaced, sizeof spaced, "%s", name);
    for (char *at = strchr(spaced, '-'); at != NULL; at = strchr(at, '-'))
        *at = ' ';
    sl_alike(spaced, ret);
}

bool sl_setup_names_alike(const char *a, const char *b)
{
    char one[SL_ALIAS_MAX + 1], other[SL_ALIAS_MAX + 1];

    skeleton_of(a, one);
    skeleton_of(b, other);
    return strcmp(one, other) == 0;
}

void sl_setup_numbered_name(const char *name, unsigned number, char ret[SL_ALIAS_MAX + 1])
{
    size_t len = strnlen(name, SL_ALIAS_MAX - sizeof "4294967295");

    while (len > 0 && (name[len] & 0xc0) == 0x80) /* not inside a UTF-8 character */
        len--;
    memcpy(ret, name, len);
    (void)snprintf(ret + len, SL_ALIAS_MAX + 1 - len, "-%u", number);
}

/* ---- checks ---- */

sl_rc sl_setup_check_new_name(struct sl_list *l, const char *name, struct sl_err *err)
{
    bool taken = sl_list_keeper(l, name) != NULL;

    for (size_t i = 0; i < l->person_count; i++)
        taken |= sl_setup_names_alike(l->people[i].name, name);
    if (!taken)
        return SL_OK;
    return SL_FAIL_AS("name-taken", err, SL_E_USAGE,
                      _("the checklist already has '%s', or a very similar name\n"
                        "  choose another name"),
                      name);
}

sl_rc sl_setup_check_not_created(const struct sl_list *l, struct sl_err *err)
{
    if (!l->created)
        return SL_OK;
    return SL_FAIL_AS("already-created", err, SL_E_REFUSED,
                      _("the production exists, so the checklist cannot change this any more\n"
                        "  to add a keeper, use: safelight keeper add\n"
                        "  to begin again with new keys, use: safelight setup restart"));
}

static sl_rc read_choice(const char *given, const char *const *names, const char *option,
                         unsigned *ret, struct sl_err *err)
{
    char all[64] = "";

    for (unsigned i = 0; names[i] != NULL; i++) {
        if (given != NULL && strcmp(given, names[i]) == 0) {
            *ret = i;
            return SL_OK;
        }
        const size_t used = strlen(all);
        (void)snprintf(all + used, sizeof all - used, "%s%s", i > 0 ? ", " : "", names[i]);
    }
    return sl_fail(err, SL_E_USAGE, _("give %s with one of these: %s"), option, all);
}

sl_rc sl_setup_read_language(const char *given, enum sl_list_language *ret, struct sl_err *err)
{
    unsigned language = *ret;

    if (given != NULL)
        SL_TRY(read_choice(given, sl_list_language_names, "--language", &language, err));
    *ret = language;
    return SL_OK;
}

/* ---- settings ---- */

sl_rc sl_setup_start(struct sl_setup *s, struct sl_err *err)
{
    unsigned situation = 0;

    SL_TRY(sl_alias_check(sl_view_of(s->job->subject), _("production"), err));
    SL_TRY(read_choice(s->job->situation, sl_situation_names, "--situation", &situation, err));
    struct sl_list *l = s->list = calloc(1, sizeof *l);
    SL_TRY(sl_have(l, err));
    (void)snprintf(l->production, sizeof l->production, "%s", s->job->subject);
    l->situation = situation;
    (void)snprintf(l->lockers[l->locker_count++], sizeof l->lockers[0], "camera");
    return SL_OK;
}

static sl_rc set_lockers(struct sl_list *l, const char *names, struct sl_err *err)
{
    l->locker_count = 0;
    for (struct sl_view rest = sl_view_of(names); rest.len > 0 || l->locker_count == 0;) {
        struct sl_view name = sl_view_until(&rest, ',');
        for (; name.len > 0 && name.at[0] == ' '; name.len--)
            name.at++;
        SL_TRY(sl_alias_check(name, _("locker"), err));
        for (size_t i = 0; i < l->locker_count; i++)
            if (sl_view_is(name, l->lockers[i]))
                return sl_fail(err, SL_E_USAGE, _("locker '%s' is named twice"), l->lockers[i]);
        if (l->locker_count == SL_SETUP_LOCKERS_MAX)
            return sl_fail(err, SL_E_USAGE, _("a production needs 1 to %u lockers"),
                           SL_SETUP_LOCKERS_MAX);
        (void)snprintf(l->lockers[l->locker_count++], sizeof l->lockers[0], "%.*s", (int)name.len,
                       name.at);
    }
    return SL_OK;
}

sl_rc sl_setup_set(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_setup_job *job = s->job;
    struct sl_list *l = s->list;

    SL_TRY(sl_setup_check_not_created(l, err));
    if (job->need != NULL)
        l->need = (uint8_t)*job->need;
    if (job->quorum != NULL)
        l->quorum = (uint8_t)*job->quorum;
    if (l->situation == SL_SITUATION_TRUSTEES && l->quorum == 1)
        return SL_FAIL_AS("bad-quorum", err, SL_E_USAGE,
                          _("with a quorum of 1, one arrested trustee could unlock everything\n"
                            "  choose 2 or more"));
    if (l->situation != SL_SITUATION_TRUSTEES &&
        l->quorum > (l->situation == SL_SITUATION_ABROAD ? 1 : 0))
        return SL_FAIL_AS("bad-quorum", err, SL_E_USAGE,
                          _("a quorum can be chosen only in the situation 'trustees'"));
    return job->lockers != NULL ? set_lockers(l, job->lockers, err) : SL_OK;
}

/* ---- people ---- */

static sl_rc check_another_trustee(const struct sl_list *l, struct sl_err *err)
{
    static const unsigned most[SL_SITUATIONS] = { 0, 1, SL_TRUSTEES_MAX };

    SL_TRY(sl_setup_check_not_created(l, err));
    if (sl_list_tally(l).all < most[l->situation])
        return SL_OK;
    return SL_FAIL_AS("too-many", err, SL_E_USAGE,
                      _("too many trustees: the situation '%s' allows %u"),
                      sl_situation_names[l->situation], most[l->situation]);
}

sl_rc sl_setup_add_person(struct sl_setup *s, struct sl_err *err)
{
    const struct sl_setup_job *job = s->job;
    struct sl_list *l = s->list;
    struct sl_list_person *p = sl_list_person(l, job->subject);
    unsigned role = p != NULL ? p->role : 0;

    if (p == NULL || job->role != NULL)
        SL_TRY(read_choice(job->role, sl_list_role_names, "--role", &role, err));
    if (p != NULL && p->role == role)
        return sl_setup_read_language(job->language, &p->language, err);
    SL_TRY(sl_alias_check(sl_view_of(job->subject), _("person"), err));
    SL_TRY(sl_setup_check_new_name(l, job->subject, err));
    if (role == SL_LIST_TRUSTEE)
        SL_TRY(check_another_trustee(l, err));
    if (l->person_count == SL_SETUP_PEOPLE_MAX)
        return SL_FAIL_AS("too-many", err, SL_E_USAGE,
                          _("a checklist has at most %u people: invite the others afterwards"),
                          SL_SETUP_PEOPLE_MAX);
    p = &l->people[l->person_count++];
    *p = (struct sl_list_person){ .role = role };
    (void)snprintf(p->name, sizeof p->name, "%s", job->subject);
    sl_id_draw(&p->file);
    return sl_setup_read_language(job->language, &p->language, err);
}

sl_rc sl_setup_remove(struct sl_setup *s, struct sl_err *err)
{
    struct sl_list *l = s->list;
    struct sl_list_person *p = sl_list_person(l, s->job->subject);
    struct sl_list_keeper *k = sl_list_keeper(l, s->job->subject);

    if (p == NULL && k == NULL)
        return sl_setup_no_such_row(s->job->subject, err);
    if (p == NULL || p->role == SL_LIST_TRUSTEE)
        SL_TRY(sl_setup_check_not_created(l, err));
    if (p == NULL) {
        sl_secret_free(k->credentials);
        memmove(k, k + 1, (--l->keeper_count - (size_t)(k - l->keepers)) * sizeof *k);
        l->keepers[l->keeper_count].credentials = NULL;
        return SL_OK;
    }
    if (p->role == SL_LIST_EDITOR)
        SL_TRY(sl_setup_revoke_editor(s, p, err));
    if (p->role == SL_LIST_CREW && p->progress.equipped)
        sl_tell(s->sl, SL_SAY_WARNING,
                _("the kit of '%s' still works; to revoke it, use: safelight kit revoke"), p->name);
    memmove(p, p + 1, (--l->person_count - (size_t)(p - l->people)) * sizeof *p);
    return SL_OK;
}
