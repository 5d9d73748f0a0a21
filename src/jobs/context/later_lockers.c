/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds later lockers to an open production when they are granted or named, and tells readers about
 * replacements.
 */
#include "context/later_lockers.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/later_lockers.h"
#include "home/locker_keys.h"
#include "journal/later_lockers.h"

#define TOLD_MOST 8u /* replacements that are named one by one */

/* ---- from the journal to the vault ---- */

static void set_family(const struct sl_journal *j, const struct sl_journal_later *l,
                       struct sl_later_locker *to)
{
    const struct sl_journal_later *first = sl_journal_later(j, &l->family);

    to->said.replaces = l->said.replaces;
    to->family = l->family;
    to->depth = l->depth;
    (void)snprintf(to->first, sizeof to->first, "%s",
                   first != NULL ? first->said.name : sl_journal_locker_name(j, &l->family));
}

/* Entries that were parsed before the vault had this locker. */
static void link_entries(struct sl_journal *j, const struct sl_id *id, int locker)
{
    for (size_t i = 0; j != NULL && i < j->words.count; i++) {
        struct sl_journal_entry *e = &j->words.at[i];
        if ((e->kind == SL_ENTRY_REQUEST || e->kind == SL_ENTRY_GRANT) &&
            sl_id_same(&e->says->locker, id))
            e->locker = (int16_t)locker;
    }
}

/* From the home's record if there is one, otherwise from the journal. */
static sl_rc add(struct sl_vault_open *o, struct sl_journal *j, const struct sl_id *id, int *ret,
                 struct sl_err *err)
{
    struct sl_vault *v = o->vault;

    if (sl_later_remembered(v, id) != NULL) {
        SL_TRY(sl_later_load(o->home, v, id, ret, err));
    } else {
        const struct sl_journal_later *l = sl_journal_later(j, id);
        struct sl_later_locker new = { .is = true, .said = l->said, .claimed = l->claimed };
        memcpy(new.shown, l->shown, sizeof new.shown);
        set_family(j, l, &new);
        SL_TRY(sl_later_append(v, &new, (struct sl_view){ 0 }, ret, err));
    }
    (void)sl_opened_load(o->home, v, *ret, &v->locker_identities[*ret], NULL);
    link_entries(j, id, *ret);
    return SL_OK;
}

/* ---- grants ---- */

sl_rc sl_grant_identity(struct sl_journal *j, const struct sl_journal_entry *e,
                        struct sl_age_identity **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_grant_body grant = { 0 };

    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    SL_TRY(sl_journal_body(j, e, &body, err));
    SL_TRY(sl_grant_body_read(sl_buf_view(&body), &grant, err));
    if (!sl_id_same(&grant.locker, &e->says->locker) ||
        sl_vault_locker_of(j->vault, &grant.locker, grant.epoch) != e->locker)
        return sl_fail(
            err, SL_E_BROKEN,
            _("a grant of access is invalid: it names one locker but contains the key of another"));
    return sl_age_identity_read(grant.identity, ret, err);
}

/* The key is verified first, so that a false grant takes neither a place nor a name. */
static sl_rc take_grant(struct sl_vault_open *o, struct sl_journal *j,
                        const struct sl_journal_entry *e, const struct sl_journal_later *l,
                        struct sl_err *err)
{
    SL_AUTO_FREE(age_identity) *identity = NULL;
    struct sl_age_recipient its;
    int locker = -1;

    SL_TRY(sl_grant_identity(j, e, &identity, err));
    sl_age_identity_recipient(identity, &its);
    if (!sl_same(its.point, l->said.recipient.point, sizeof its.point))
        return sl_fail(
            err, SL_E_BROKEN,
            _("this key does not belong to locker '%s', so it cannot decrypt the locker's footage"),
            l->shown);
    SL_TRY(add(o, j, &l->said.id, &locker, err));
    SL_TRY(sl_later_save(o->home, o->vault, locker, err));
    return sl_vault_keep_locker(o, locker, identity, err);
}

static sl_rc take_grants(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, bool *taken,
                         struct sl_err *err)
{
    const char *left_out = NULL;
    uint8_t mine[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&o->vault->sign, mine);
    for (const struct sl_journal_entry *e = j->words.at; e < j->words.at + j->words.count; e++) {
        struct sl_err why = { 0 };
        if (e->kind != SL_ENTRY_GRANT || e->trust != SL_TRUST_YES || e->locker >= 0 ||
            !sl_same(e->says->to, mine, sizeof mine))
            continue;
        const struct sl_journal_later *l = sl_journal_later(j, &e->says->locker);
        if (l == NULL || sl_vault_locker_of(o->vault, &l->said.id, 0) >= 0 ||
            sl_opened_id_is_closed(o->home, o->vault, &l->said.id))
            continue;
        if (!sl_later_has_room(o->vault)) {
            left_out = l->shown;
            continue;
        }
        const sl_rc rc = take_grant(o, j, e, l, &why);
        if (rc == SL_E_SYSTEM)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK)
            sl_tell(sl, SL_SAY_WARNING, _("a grant of locker '%s' cannot be used: %s"), l->shown,
                    why.text);
        *taken |= rc == SL_OK;
    }
    if (left_out != NULL)
        sl_tell(sl, SL_SAY_WARNING,
                _("too many lockers were granted to you, so some stay locked, such as '%s'\n"
                  "  to use one of them: safelight unlock LOCKER"),
                left_out);
    return SL_OK;
}

/* A home that cannot be written learns the same again next time. */
static void update(struct sl_vault_open *o, struct sl_journal *j, int locker)
{
    struct sl_later_locker *known = &o->vault->later[locker];
    const struct sl_journal_later *l = sl_journal_later(j, &known->said.id);
    struct sl_later_proof proof;

    if (l != NULL && !known->own && l->depth > known->depth) { /* a link was missing before */
        set_family(j, l, known);
        (void)sl_later_save(o->home, o->vault, locker, NULL);
    }
    if (!known->ready && sl_later_may_write(o->vault, locker))
        (void)sl_later_prove(o, j, locker, &proof, NULL);
}

void sl_later_update(struct sl_vault_open *o, struct sl_journal *j)
{
    for (int i = 0; i < (int)o->vault->locker_count; i++)
        if (o->vault->later[i].is)
            update(o, j, i);
}

sl_rc sl_later_take_granted(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                            bool *taken, struct sl_err *err)
{
    if (j->later.count == 0 || o->vault->person == NULL || o->vault->role == SL_ROLE_TRUSTEE)
        return SL_OK;
    SL_TRY(take_grants(sl, o, j, taken, err));
    sl_later_update(o, j);
    return SL_OK;
}

/* ---- by name ---- */

static const struct sl_id *id_named(const struct sl_vault *v, const struct sl_journal *j,
                                    const char *name)
{
    for (size_t i = 0; i < v->remembered_count; i++)
        if (strcmp(v->remembered[i].shown, name) == 0)
            return &v->remembered[i].said.id;
    const struct sl_journal_later *l = sl_journal_later_named(j, name);
    return l != NULL ? &l->said.id : NULL;
}

static sl_rc refuse_ambiguous(const struct sl_journal *j, const char *name, struct sl_err *err)
{
    size_t count = 0;

    for (size_t i = 0; j != NULL && i < j->later.count; i++)
        count += strcmp(j->later.at[i].said.name, name) == 0 ? 1 : 0;
    if (count < 2)
        return SL_OK;
    (void)sl_fail(err, SL_E_USAGE,
                  _("%zu lockers are called '%s'\n"
                    "  for their full names, see: safelight locker list"),
                  count, name);
    return sl_fail_kind(err, SL_E_USAGE, "ambiguous-name");
}

sl_rc sl_later_refuse_locked(const struct sl_vault *v, const struct sl_journal *j, const char *name,
                             struct sl_err *err)
{
    if (sl_vault_locker(v, name) >= 0)
        return SL_OK;
    const struct sl_id *id = id_named(v, j, name);
    if (id == NULL)
        return refuse_ambiguous(j, name, err);
    return sl_vault_locker_of(v, id, 0) >= 0 ? SL_OK : sl_vault_locked(v, name, err);
}

static sl_rc keep_for_asking(struct sl_vault_open *o, struct sl_journal *j, int locker,
                             struct sl_err *err)
{
    struct sl_vault *v = o->vault;
    const struct sl_journal_later *l = sl_journal_later(j, &v->lockers[locker].id);
    const bool lacks_key = v->quorum_bytes > 0 && v->sealed[locker].len == 0 && l != NULL;
    struct sl_sealed_locker key;

    if (v->later[locker].asked && !lacks_key)
        return SL_OK;
    if (lacks_key) {
        SL_TRY(sl_journal_later_key(j, l, &key, err));
        SL_TRY(sl_locker_write(&key, &v->sealed[locker], err));
    }
    v->later[locker].asked = true;
    return sl_later_save(o->home, v, locker, err);
}

sl_rc sl_later_take_named(struct sl_vault_open *o, struct sl_journal *j, const char *name, bool ask,
                          int *ret, struct sl_err *err)
{
    const struct sl_id *id = name != NULL ? id_named(o->vault, j, name) : NULL;

    *ret = name != NULL ? sl_vault_locker(o->vault, name) : -1;
    if (*ret < 0 && id == NULL) {
        if (name != NULL)
            SL_TRY(refuse_ambiguous(j, name, err));
        return sl_vault_find_locker(o->vault, name, ret, err);
    }
    if (*ret < 0)
        *ret = sl_vault_locker_of(o->vault, id, 0);
    if (*ret < 0)
        SL_TRY(add(o, j, id, ret, err));
    return ask && o->vault->later[*ret].is ? keep_for_asking(o, j, *ret, err) : SL_OK;
}

/* ---- for readers ---- */

static void tell_replacement(struct sl *sl, const struct sl_journal *j, const char *old,
                             const struct sl_journal_later *l, bool readable_too)
{
    const int locker = sl_vault_locker_of(j->vault, &l->said.id, 0);
    size_t rolls = 0;

    if (locker < 0 || j->vault->locker_identities[locker] == NULL) {
        struct sl_err locked = { 0 };
        (void)sl_vault_locked(j->vault, l->shown, &locked);
        sl_tell(sl, SL_SAY_WARNING, _("newer rolls of '%s' are in its replacement '%s': %s"), old,
                l->shown, locked.text);
        return;
    }
    for (size_t i = 0; i < j->roll_count; i++)
        rolls += sl_roll_at(j, i).locker == locker ? 1 : 0;
    if (readable_too)
        sl_tell(sl, SL_SAY_WARNING,
                N_("locker '%s' was replaced by '%s', which has %zu roll\n"
                   "  to include it, use the name '%s*'",
                   "locker '%s' was replaced by '%s', which has %zu rolls\n"
                   "  to include them, use the name '%s*'",
                   rolls),
                old, l->shown, rolls, old);
}

static void tell_replacements(struct sl *sl, const struct sl_journal *j, int old, bool readable_too)
{
    unsigned told = 0;

    for (size_t i = 0; i < j->later.count && told < TOLD_MOST; i++) {
        const struct sl_journal_later *l = &j->later.at[i];
        if (!sl_id_same(&l->family, sl_later_family(j->vault, old)) ||
            l->depth <= j->vault->later[old].depth)
            continue;
        tell_replacement(sl, j, j->vault->lockers[old].alias, l, readable_too);
        told++;
    }
}

void sl_later_tell_replacements(struct sl *sl, const struct sl_journal *j, const char *word,
                                bool included)
{
    char name[SL_ALIAS_MAX + 1];

    if (j->later.count == 0 || word == NULL)
        return;
    const size_t len = strcspn(word, "/*");
    const bool whole = word[len + strspn(word + len, "/")] == '\0';
    const bool pattern = strpbrk(word, "*?[") != NULL;
    (void)snprintf(name, sizeof name, "%.*s", len > SL_ALIAS_MAX ? 0 : (int)len, word);
    const int old = sl_vault_locker(j->vault, name);
    if (old >= 0 && (whole || pattern))
        tell_replacements(sl, j, old, whole && !included);
    for (int i = 0; old < 0 && pattern && i < (int)j->vault->locker_count; i++) /* "*.MXF" */
        if (j->vault->locker_identities[i] != NULL)
            tell_replacements(sl, j, i, false);
}
