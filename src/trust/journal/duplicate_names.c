/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the people and kits in a journal, looks them up by name or key prefix, and finds names that
 * are used for more than one key.
 */
#include "journal/duplicate_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/confusables.h"
#include "base/hex.h"
#include "base/message.h"
#include "journal/internal.h"
#include "journal/quorum_chain.h"
#include "journal/roles.h"

static int64_t day_of_founding(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->words.count; i++)
        if (j->words.at[i].kind == SL_ENTRY_FOUNDING && j->words.at[i].trust == SL_TRUST_YES)
            return j->words.at[i].claimed;
    return 0;
}

void sl_journal_looks(const char *alias, enum sl_role role, char ret[SL_ALIAS_MAX + 1])
{
    if (role == SL_ROLE_CAPTURE)
        (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s", alias);
    else
        sl_alike(alias, ret);
}

static void add(struct sl_namesake *all, size_t *count, const struct sl_namesake *one)
{
    struct sl_namesake *n = &all[(*count)++];

    *n = *one;
    sl_journal_looks(n->alias, n->role, n->looks);
}

static void add_founders(const struct sl_journal *j, struct sl_namesake *all, size_t *count)
{
    const struct sl_vault *v = j->vault;
    struct sl_namesake n = { .role = SL_ROLE_MAKER,
                             .named = day_of_founding(j),
                             .session = SIZE_MAX };

    (void)snprintf(n.alias, sizeof n.alias, "%s", _("maker"));
    memcpy(n.key, v->maker, sizeof n.key);
    add(all, count, &n);
    n.role = SL_ROLE_TRUSTEE;
    for (unsigned i = 0; i < v->trustee_count; i++) {
        if (sl_founding_trustee_key(v->quorum, v->quorum_bytes, i + 1, n.key, NULL) != SL_OK)
            continue;
        (void)snprintf(n.alias, sizeof n.alias, "%s", v->trustees[i].alias);
        add(all, count, &n);
    }
}

/* Trustees whom others ordered: who stays is called as before, by another key, and is no namesake
 * of their own. */
static void add_heirs(const struct sl_journal *j, struct sl_namesake *all, size_t *count)
{
    const struct sl_journal_quorum *q = sl_journal_trustees(j);
    struct sl_namesake n = { .role = SL_ROLE_TRUSTEE, .session = SIZE_MAX };

    for (unsigned i = 0; q != NULL && q->by != NULL && i < q->is.count; i++) {
        n.named = q->by->claimed;
        memcpy(n.key, q->is.keys[i], sizeof n.key);
        memcpy(n.alias, q->aliases[i], sizeof n.alias);
        add(all, count, &n);
    }
}

/* Every naming, not only the one that counts: a key that is renamed keeps no name free. */
static void add_named(const struct sl_journal *j, struct sl_namesake *all, size_t *count)
{
    for (size_t i = 0; i < j->told->author_count; i++) {
        const struct author *a = &j->told->authors[i];
        struct sl_namesake n = { .role = (enum sl_role)a->who.role,
                                 .named = a->claimed,
                                 .session = a->word.session };
        if (!sl_journal_makers_word(j, &a->word))
            continue;
        (void)snprintf(n.alias, sizeof n.alias, "%s", a->who.alias);
        memcpy(n.key, a->who.key, sizeof n.key);
        n.revoked = sl_journal_revoked(j, n.key);
        add(all, count, &n);
    }
}

static int by_looks(const void *a, const void *b)
{
    const struct sl_namesake *x = a, *y = b;
    int looks = strcmp(x->looks, y->looks);

    if (looks != 0 || x->named == y->named)
        return looks != 0 ? looks : memcmp(x->key, y->key, sizeof x->key);
    return x->named < y->named ? -1 : 1;
}

static bool has_key(const struct sl_namesake *all, size_t from, size_t to, const uint8_t *key)
{
    for (size_t i = from; i < to; i++)
        if (sl_journal_same_key(all[i].key, key))
            return true;
    return false;
}

/* Administrators whom the trustees appointed, and whom nobody had invited before. */
static void add_appointed(const struct sl_journal *j, struct sl_namesake *all, size_t *count)
{
    const struct sl_orders *orders = sl_journal_orders(j);
    struct sl_namesake n = { .role = SL_ROLE_MAKER, .session = SIZE_MAX };

    for (size_t i = 0; i < orders->maker_count; i++) {
        memcpy(n.key, orders->makers[i], sizeof n.key);
        if (!has_key(all, 0, *count, n.key) && sl_journal_role_of(j, n.key, n.alias) == n.role)
            add(all, count, &n);
    }
}

/* Keep of all[from..to), who look alike, each key once, if they are two or more and one is a
 * person. Returns where the next may stand. */
static size_t keep(struct sl_namesake *all, size_t from, size_t to, size_t at)
{
    size_t first = at;
    bool person = false;

    for (size_t i = from; i < to; i++) {
        if (has_key(all, first, at, all[i].key))
            continue;
        person |= all[i].role != SL_ROLE_CAPTURE;
        all[at++] = all[i];
    }
    return person && at - first > 1 ? at : first;
}

/* Founders first, and those who came by a vote where `heirs`; the caller frees *ret. */
static sl_rc add_all(const struct sl_journal *j, bool heirs, struct sl_namesake **ret,
                     size_t *founders, size_t *count, struct sl_err *err)
{
    size_t room = 1 + j->vault->trustee_count + SL_TRUSTEES_MAX + j->told->author_count +
                  sl_journal_orders(j)->maker_count;

    *founders = *count = 0;
    *ret = calloc(room, sizeof **ret);
    SL_TRY(sl_have(*ret, err));
    add_founders(j, *ret, count);
    if (heirs)
        add_heirs(j, *ret, count);
    *founders = *count;
    add_named(j, *ret, count);
    if (heirs)
        add_appointed(j, *ret, count);
    return SL_OK;
}

sl_rc sl_journal_namesakes(const struct sl_journal *j, struct sl_namesake **ret, size_t *count,
                           struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t founders = 0, have = 0, kept = 0;

    SL_TRY(add_all(j, false, &all, &founders, &have, err));
    qsort(all, have, sizeof *all, by_looks);
    for (size_t from = 0, to = 0; from < have; from = to) {
        while (to < have && strcmp(all[to].looks, all[from].looks) == 0)
            to++;
        kept = keep(all, from, to, kept);
    }
    *ret = all;
    *count = kept;
    return SL_OK;
}

static int by_naming(const void *a, const void *b)
{
    const struct sl_namesake *x = a, *y = b;

    if (x->named == y->named)
        return memcmp(x->key, y->key, sizeof x->key);
    return x->named < y->named ? -1 : 1;
}

sl_rc sl_journal_everybody(const struct sl_journal *j, struct sl_namesake **ret, size_t *count,
                           struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t founders = 0, have = 0, kept = 0;

    SL_TRY(add_all(j, true, &all, &founders, &have, err));
    qsort(all + founders, have - founders, sizeof *all, by_naming);
    for (size_t i = 0; i < have; i++) {
        if (has_key(all, 0, kept, all[i].key))
            continue;
        all[kept] = all[i];
        all[kept].role = sl_journal_role_of(j, all[kept].key, all[kept].alias); /* what counts */
        all[kept].revoked = sl_journal_revoked(j, all[kept].key);
        kept++;
    }
    *ret = all;
    *count = kept;
    return SL_OK;
}

bool sl_name_means(const char *name, const char *alias, const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char hex[SL_HEX_TEXT(SL_SIGN_PUBLIC_BYTES) + 1] = "";
    size_t len = strlen(name);

    sl_hex_write((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, hex);
    if (len >= SL_KEY_DIGITS_LEAST && strncmp(hex, name, len) == 0)
        return true;
    bool whole = len == strlen(hex) && strspn(name, "0123456789abcdef") == len;
    return !whole && strcmp(alias, name) == 0;
}

size_t sl_journal_called(const struct sl_journal *j, const char *name, enum sl_role role,
                         struct sl_namesake *ret, size_t room)
{
    size_t count = 0;

    for (size_t i = 0; i < j->told->author_count && count < room; i++) {
        const struct author *a = &j->told->authors[i];
        if (a->who.role != role || !sl_name_means(name, a->who.alias, a->who.key) ||
            !sl_journal_makers_word(j, &a->word) || has_key(ret, 0, count, a->who.key))
            continue;
        struct sl_namesake n = { .role = role, .named = a->claimed, .session = a->word.session };
        (void)snprintf(n.alias, sizeof n.alias, "%s", a->who.alias);
        memcpy(n.key, a->who.key, sizeof n.key);
        n.revoked = sl_journal_revoked(j, n.key);
        add(ret, &count, &n);
    }
    return count;
}
