/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds a testimony by a prefix of its id (TELL-11). The writer of a testimony chooses its id, so
 * several may match; they are then listed, and none is chosen.
 */
#include <string.h>

#include "base/message.h"
#include "testimony/internal.h"

#define DIGITS "0123456789abcdef"

struct name { /* "ID" or "ID~FINGERPRINT"; each may be cut short */
    const char *typed, *fingerprint;
    size_t id_digits;
};

static sl_rc read_name(const char *typed, struct name *ret, struct sl_err *err)
{
    const size_t digits = strspn(typed, DIGITS);
    const char *rest = typed + digits + (typed[digits] == '~' ? 1 : 0);

    *ret = (struct name){ typed, rest, digits };
    if (digits >= SL_ID_DIGITS_LEAST && rest[strspn(rest, DIGITS)] == '\0')
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("give at least the first %u digits of the testimony's id, as `safelight "
                     "testimony list` shows it"),
                   SL_ID_DIGITS_LEAST);
}

sl_rc sl_accounts_prefix(const char *name, struct sl_view *ret, struct sl_err *err)
{
    struct name n;

    SL_TRY(read_name(name, &n, err));
    *ret = (struct sl_view){ (const uint8_t *)name, n.id_digits };
    return SL_OK;
}

static bool fits(const struct name *n, const struct sl_told *t)
{
    return n->id_digits <= t->id.len && memcmp(t->id.at, n->typed, n->id_digits) == 0 &&
           strncmp(t->fingerprint, n->fingerprint, strlen(n->fingerprint)) == 0;
}

static bool is_trusted(const struct sl_account *a)
{
    return a->told->entry->trust == SL_TRUST_YES;
}

static void list_fitting(struct sl *sl, const struct sl_accounts *all, const struct name *n)
{
    for (const struct sl_account *a = all->at; a < all->at + all->count; a++) {
        const struct sl_told *t = a->told;
        if (fits(n, t))
            sl_tell(sl, SL_SAY_WARNING,
                    is_trusted(a) ? _("the id '%s' matches testimony %.*s~%s, by '%s' on %s")
                                  : _("the id '%s' matches testimony %.*s~%s, by '%s' on %s, which "
                                      "is not trusted"),
                    n->typed, (int)t->id.len, (const char *)t->id.at, t->fingerprint,
                    sl_show(t->entry->says->by.alias).text, sl_day_of(t->entry->claimed).text);
    }
}

sl_rc sl_accounts_ambiguous(const char *name, size_t count, struct sl_err *err)
{
    return sl_fail(err, SL_E_USAGE,
                   _("%zu testimony ids begin with '%s': give one of the full names listed above"),
                   count, name);
}

sl_rc sl_accounts_find_id(struct sl *sl, const struct sl_accounts *all, const char *name,
                          const struct sl_account **ret, size_t *count, struct sl_err *err)
{
    const struct sl_account *found = NULL;
    size_t fitting = 0, trusted = 0;
    bool one_id = true;
    struct name n;

    SL_TRY(read_name(name, &n, err));
    for (size_t i = 0; i < all->count; i++) {
        fitting += fits(&n, all->at[i].told) ? 1 : 0;
        trusted += fits(&n, all->at[i].told) && is_trusted(&all->at[i]) ? 1 : 0;
    }
    for (size_t i = 0; i < all->count; i++) {
        const struct sl_account *a = &all->at[i];
        if (!fits(&n, a->told) || (trusted > 0 && !is_trusted(a)))
            continue;
        one_id &= found == NULL || memcmp(found->told->id.at, a->told->id.at, a->told->id.len) == 0;
        if (found == NULL || (found->sorted == NULL && a->sorted != NULL))
            found = a;
    }
    if (found == NULL)
        return sl_fail(err, SL_E_MISSING,
                       _("no testimony id begins with '%s'\n"
                         "  to see the ids: safelight testimony list"),
                       name);
    if (fitting > 1)
        list_fitting(sl, all, &n);
    *count = trusted > 0 ? trusted : fitting;
    if (!one_id)
        return sl_accounts_ambiguous(name, *count, err);
    *ret = found;
    return SL_OK;
}

sl_rc sl_accounts_find(struct sl *sl, const struct sl_accounts *all, const char *name,
                       const struct sl_account **ret, struct sl_err *err)
{
    const struct sl_account *found = NULL;
    size_t count = 0;

    SL_TRY(sl_accounts_find_id(sl, all, name, &found, &count, err));
    if (count > 1)
        return sl_accounts_ambiguous(name, count, err);
    *ret = found;
    return SL_OK;
}
