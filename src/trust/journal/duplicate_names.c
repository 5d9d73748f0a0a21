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

static int64_t get_setup_time(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->control.count; i++)
        if (j->control.at[i].kind == SL_ENTRY_SETUP && j->control.at[i].trust == SL_TRUST_YES)
            return j->control.at[i].claimed_time;
    return 0;
}

void sl_journal_normalise_alias(const char *alias, enum sl_role role, char ret[SL_ALIAS_MAX + 1])
{
    if (role == SL_ROLE_CAPTURE)
        (void)snprintf(ret, SL_ALIAS_MAX + 1, "%s", alias);
    else
        sl_confusables_skeleton(alias, ret);
}

static void append_author(struct sl_journal_author *all, size_t *count,
                          const struct sl_journal_author *source)
{
    struct sl_journal_author *author = &all[(*count)++];

    *author = *source;
    sl_journal_normalise_alias(author->alias, author->role, author->normalised);
}

static void add_setup_authors(const struct sl_journal *j, struct sl_journal_author *all,
                              size_t *count)
{
    const struct sl_vault *v = j->vault;
    struct sl_journal_author author = { .role = SL_ROLE_ADMIN,
                                        .added_time = get_setup_time(j),
                                        .session = SIZE_MAX };

    (void)snprintf(author.alias, sizeof author.alias, "%s", _("maker"));
    memcpy(author.key, v->admin, sizeof author.key);
    append_author(all, count, &author);
    author.role = SL_ROLE_TRUSTEE;
    for (unsigned i = 0; i < v->trustee_count; i++) {
        if (sl_setup_entry_trustee_key(v->quorum, v->quorum_bytes, i + 1, author.key, NULL) !=
            SL_OK)
            continue;
        (void)snprintf(author.alias, sizeof author.alias, "%s", v->trustees[i].alias);
        append_author(all, count, &author);
    }
}

/* Adds the trustees whom a motion has put in force. A person who remains a trustee keeps the alias
 * but gets a new key, so the search for duplicate names omits these trustees. */
static void add_successor_trustees(const struct sl_journal *j, struct sl_journal_author *all,
                                   size_t *count)
{
    const struct sl_journal_quorum *q = sl_journal_current_quorum(j);
    struct sl_journal_author author = { .role = SL_ROLE_TRUSTEE, .session = SIZE_MAX };

    for (unsigned i = 0; q != NULL && q->motion != NULL && i < q->block.count; i++) {
        author.added_time = q->motion->claimed_time;
        memcpy(author.key, q->block.keys[i], sizeof author.key);
        memcpy(author.alias, q->aliases[i], sizeof author.alias);
        append_author(all, count, &author);
    }
}

/* Adds every authorisation, not only the one in effect, so a key that was added under two aliases
 * occupies both. */
static void add_authorised_authors(const struct sl_journal *j, struct sl_journal_author *all,
                                   size_t *count)
{
    for (size_t i = 0; i < j->tables->author_count; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        struct sl_journal_author author = { .role = (enum sl_role)a->author.role,
                                            .added_time = a->claimed_time,
                                            .session = a->position.session };
        if (!sl_journal_is_by_valid_admin(j, &a->position))
            continue;
        (void)snprintf(author.alias, sizeof author.alias, "%s", a->author.alias);
        memcpy(author.key, a->author.key, sizeof author.key);
        author.revoked = sl_journal_is_key_revoked(j, author.key);
        append_author(all, count, &author);
    }
}

static int compare_by_normalised_alias(const void *a, const void *b)
{
    const struct sl_journal_author *x = a, *y = b;
    int cmp = strcmp(x->normalised, y->normalised);

    if (cmp != 0 || x->added_time == y->added_time)
        return cmp != 0 ? cmp : memcmp(x->key, y->key, sizeof x->key);
    return x->added_time < y->added_time ? -1 : 1;
}

static bool range_has_key(const struct sl_journal_author *all, size_t from, size_t to,
                          const uint8_t *key)
{
    for (size_t i = from; i < to; i++)
        if (sl_journal_same_key(all[i].key, key))
            return true;
    return false;
}

/* Adds the administrators whom the trustees appointed, and whom nobody had invited before. */
static void add_appointed_admins(const struct sl_journal *j, struct sl_journal_author *all,
                                 size_t *count)
{
    const struct sl_quorum_chain *chain = sl_journal_quorum_chain(j);
    struct sl_journal_author author = { .role = SL_ROLE_ADMIN, .session = SIZE_MAX };

    for (size_t i = 0; i < chain->admin_count; i++) {
        memcpy(author.key, chain->admins[i], sizeof author.key);
        if (!range_has_key(all, 0, *count, author.key) &&
            sl_journal_role_of(j, author.key, author.alias) == author.role)
            append_author(all, count, &author);
    }
}

/* all[from..to) have the same normalised alias. If they have two or more different keys, and one
 * belongs to a person, this copies each key once to all[at...]. Returns the index after the last
 * element kept. */
static size_t keep_authors_if_alias_is_shared(struct sl_journal_author *all, size_t from, size_t to,
                                              size_t at)
{
    size_t first = at;
    bool has_person = false;

    for (size_t i = from; i < to; i++) {
        if (range_has_key(all, first, at, all[i].key))
            continue;
        has_person |= all[i].role != SL_ROLE_CAPTURE;
        all[at++] = all[i];
    }
    return has_person && at - first > 1 ? at : first;
}

/* Lists the first administrator and the trustees (*leading_count elements), then all other authors.
 * `with_elected` includes those whom a motion appointed. The caller frees *ret. */
static sl_rc collect_authors(const struct sl_journal *j, bool with_elected,
                             struct sl_journal_author **ret, size_t *leading_count, size_t *count,
                             struct sl_err *err)
{
    size_t capacity = 1 + j->vault->trustee_count + SL_TRUSTEES_MAX + j->tables->author_count +
                      sl_journal_quorum_chain(j)->admin_count;

    *leading_count = *count = 0;
    *ret = calloc(capacity, sizeof **ret);
    SL_TRY(sl_check_alloc(*ret, err));
    add_setup_authors(j, *ret, count);
    if (with_elected)
        add_successor_trustees(j, *ret, count);
    *leading_count = *count;
    add_authorised_authors(j, *ret, count);
    if (with_elected)
        add_appointed_admins(j, *ret, count);
    return SL_OK;
}

sl_rc sl_journal_list_authors_sharing_alias(const struct sl_journal *j,
                                            struct sl_journal_author **ret, size_t *count,
                                            struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    size_t leading_count = 0, total = 0, kept = 0;

    SL_TRY(collect_authors(j, false, &all, &leading_count, &total, err));
    qsort(all, total, sizeof *all, compare_by_normalised_alias);
    for (size_t from = 0, to = 0; from < total; from = to) {
        while (to < total && strcmp(all[to].normalised, all[from].normalised) == 0)
            to++;
        kept = keep_authors_if_alias_is_shared(all, from, to, kept);
    }
    *ret = all;
    *count = kept;
    return SL_OK;
}

static int compare_by_added_time(const void *a, const void *b)
{
    const struct sl_journal_author *x = a, *y = b;

    if (x->added_time == y->added_time)
        return memcmp(x->key, y->key, sizeof x->key);
    return x->added_time < y->added_time ? -1 : 1;
}

sl_rc sl_journal_list_authors(const struct sl_journal *j, struct sl_journal_author **ret,
                              size_t *count, struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    size_t leading_count = 0, total = 0, kept = 0;

    SL_TRY(collect_authors(j, true, &all, &leading_count, &total, err));
    qsort(all + leading_count, total - leading_count, sizeof *all, compare_by_added_time);
    for (size_t i = 0; i < total; i++) {
        if (range_has_key(all, 0, kept, all[i].key))
            continue;
        all[kept] = all[i];
        /* A key may have been added several times, so look up the role and alias that are in
         * effect. */
        all[kept].role = sl_journal_role_of(j, all[kept].key, all[kept].alias);
        all[kept].revoked = sl_journal_is_key_revoked(j, all[kept].key);
        kept++;
    }
    *ret = all;
    *count = kept;
    return SL_OK;
}

bool sl_journal_name_matches_author(const char *name, const char *alias,
                                    const uint8_t key[SL_SIGN_PUBLIC_BYTES])
{
    char hex[SL_HEX_LEN(SL_SIGN_PUBLIC_BYTES) + 1] = "";
    size_t len = strlen(name);

    sl_hex_encode((struct sl_view){ key, SL_SIGN_PUBLIC_BYTES }, hex);
    if (len >= SL_KEY_DIGITS_MIN && strncmp(hex, name, len) == 0)
        return true;
    bool is_full_key = len == strlen(hex) && strspn(name, "0123456789abcdef") == len;
    return !is_full_key && strcmp(alias, name) == 0;
}

size_t sl_journal_find_authors_by_name(const struct sl_journal *j, const char *name,
                                       enum sl_role role, struct sl_journal_author *ret,
                                       size_t capacity)
{
    size_t count = 0;

    for (size_t i = 0; i < j->tables->author_count && count < capacity; i++) {
        const struct authorisation *a = &j->tables->authors[i];
        if (a->author.role != role ||
            !sl_journal_name_matches_author(name, a->author.alias, a->author.key) ||
            !sl_journal_is_by_valid_admin(j, &a->position) ||
            range_has_key(ret, 0, count, a->author.key))
            continue;
        struct sl_journal_author author = { .role = role,
                                            .added_time = a->claimed_time,
                                            .session = a->position.session };
        (void)snprintf(author.alias, sizeof author.alias, "%s", a->author.alias);
        memcpy(author.key, a->author.key, sizeof author.key);
        author.revoked = sl_journal_is_key_revoked(j, author.key);
        append_author(ret, &count, &author);
    }
    return count;
}
