/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Validates a keeper's stored credentials, looks up their values, and restricts them to one role.
 * Values stay in guarded memory throughout, and no message shows them.
 */
#include "keeper/credentials.h"

#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/limits.h"
#include "base/message.h"
#include "keeper/credentials_internal.h"

static const char *const ROLE_NAMES[ALL_ROLES + 1] = { "write", "read", "audit", "entry", NULL };

/* ---- parsing the names and values of credentials ---- */

int sl_credentials_role_of_name(struct sl_view name, size_t *prefix_len)
{
    *prefix_len = 0;
    for (int i = 0; i < ALL_ROLES; i++) {
        size_t len = strlen(ROLE_NAMES[i]);
        if (name.len < len || memcmp(name.at, ROLE_NAMES[i], len) != 0)
            continue;
        if (name.len == len)
            return i;
        /* Version 0.1 does not accept "entry." as a role prefix. */
        if (name.at[len] == '.' && i != SL_ACCESS_ENTRY) {
            *prefix_len = len + 1;
            return i;
        }
    }
    return ALL_ROLES;
}

bool sl_credentials_is_valid_name(struct sl_view name)
{
    size_t prefix = 0;

    (void)sl_credentials_role_of_name(name, &prefix);
    name.at += prefix;
    name.len -= prefix;
    for (size_t i = 0; i < name.len; i++) {
        uint8_t c = name.at[i];
        bool inner = i > 0 && ((c >= '0' && c <= '9') || c == '-');
        if (!(c >= 'a' && c <= 'z') && !inner)
            return false;
    }
    return name.len > 0 && name.len <= SL_CREDENTIALS_NAME_MAX;
}

/* A value is UTF-8 without control characters. It has no space at either end, where the user could
 * not see it. */
bool sl_credentials_is_valid_value(struct sl_view value)
{
    if (value.len == 0 || value.at[0] == ' ' || value.at[value.len - 1] == ' ')
        return false;
    while (value.len > 0) {
        size_t len = 0;
        uint32_t point = sl_utf8_decode_char(value, &len);
        if (len == 0 || point < 0x20 || (point >= 0x7f && point < 0xa0))
            return false;
        value.at += len;
        value.len -= len;
    }
    return true;
}

static bool split_credential(struct sl_view line, struct credential *ret)
{
    const uint8_t *equals = line.len > 0 ? memchr(line.at, '=', line.len) : NULL;

    *ret = (struct credential){ .line = line,
                                .name_len = equals != NULL ? (size_t)(equals - line.at) : 0 };
    return equals != NULL &&
           sl_credentials_is_valid_name((struct sl_view){ line.at, ret->name_len });
}

static struct sl_view credential_value(const struct credential *item)
{
    return (struct sl_view){ item->line.at + item->name_len + 1,
                             item->line.len - item->name_len - 1 };
}

int sl_credentials_compare_names(const void *a, const void *b)
{
    const struct credential *x = a, *y = b;
    int cmp = memcmp(x->line.at, y->line.at, x->name_len < y->name_len ? x->name_len : y->name_len);

    return cmp != 0 ? cmp : x->name_len < y->name_len ? -1 : x->name_len > y->name_len;
}

static bool find_credential_by_exact_name(struct sl_view text, const char *role, const char *name,
                                          struct sl_view *ret)
{
    size_t prefix_len = role != NULL ? strlen(role) + 1 : 0, len = strlen(name);

    while (text.len > 0) {
        struct sl_view line = sl_view_until(&text, '\n');
        if (line.len <= prefix_len + len || line.at[prefix_len + len] != '=' ||
            (role != NULL &&
             (memcmp(line.at, role, prefix_len - 1) != 0 || line.at[prefix_len - 1] != '.')) ||
            memcmp(line.at + prefix_len, name, len) != 0)
            continue;
        *ret = (struct sl_view){ line.at + prefix_len + len + 1, line.len - prefix_len - len - 1 };
        return true;
    }
    return false;
}

bool sl_credentials_find_value(struct sl_view text, int role, const char *name, struct sl_view *ret)
{
    return find_credential_by_exact_name(text, ROLE_NAMES[role], name, ret) ||
           find_credential_by_exact_name(text, NULL, name, ret) ||
           (role == SL_ACCESS_AUDIT &&
            find_credential_by_exact_name(text, ROLE_NAMES[SL_ACCESS_READ], name, ret));
}

/* ---- building and reading credentials as sorted name=value lines ---- */

sl_rc sl_credentials_fail_too_many(struct sl_err *err)
{
    return sl_fail(
        err, SL_E_USAGE,
        _("too many credentials for one keeper: the limit is %u values and %u bytes in total\n"
          "  a file named with '@' counts as its size plus one third"),
        SL_CREDENTIALS_COUNT_MAX, SL_CREDENTIALS_BYTES_MAX);
}

sl_rc sl_credentials_join_sorted(struct credential *items, size_t count, struct sl_secret **ret,
                                 struct sl_err *err)
{
    SL_AUTO_FREE(secret) *joined = NULL;
    size_t len = 0, at = 0;

    for (size_t i = 0; i < count; i++)
        len += items[i].line.len + 1;
    if (len == 0) {
        *ret = NULL;
        return SL_OK;
    }
    qsort(items, count, sizeof *items, sl_credentials_compare_names);
    SL_TRY(sl_secret_new_zeroed(len, &joined, err));
    uint8_t *to = sl_secret_fill(joined);
    for (size_t i = 0; i < count; i++) {
        memcpy(to + at, items[i].line.at, items[i].line.len);
        at += items[i].line.len;
        to[at++] = '\n';
    }
    *ret = SL_TAKE(joined);
    return SL_OK;
}

sl_rc sl_credentials_validate(struct sl_view text, struct sl_err *err)
{
    struct credential previous = { 0 };
    size_t count = 0;
    bool valid =
        text.len > 0 && text.len <= SL_CREDENTIALS_BYTES_MAX && text.at[text.len - 1] == '\n';

    while (valid && text.len > 0) {
        struct credential item = { 0 };
        valid = count++ < SL_CREDENTIALS_COUNT_MAX &&
                split_credential(sl_view_until(&text, '\n'), &item) &&
                sl_credentials_is_valid_value(credential_value(&item)) &&
                (count == 1 || sl_credentials_compare_names(&previous, &item) < 0);
        previous = item;
    }
    return valid ? SL_OK : sl_fail(err, SL_E_BROKEN, _("a keeper's credentials are damaged"));
}

bool sl_credentials_get(const struct sl_secret *credentials, enum sl_access_role role,
                        const char *name, struct sl_view *ret)
{
    *ret = (struct sl_view){ 0 };
    if (credentials == NULL)
        return false;
    return sl_credentials_find_value(sl_secret_expose(credentials), (int)role, name, ret);
}

/* ---- selecting the credentials that belong to certain roles ---- */

/* Returns true if a role in the bit set `roles` has its own credential with this name. */
static bool has_role_override(struct sl_view text, unsigned roles, struct sl_view name)
{
    while (text.len > 0) {
        struct credential item;
        size_t prefix = 0;
        if (!split_credential(sl_view_until(&text, '\n'), &item))
            continue;
        int role =
            sl_credentials_role_of_name((struct sl_view){ item.line.at, item.name_len }, &prefix);
        if (role != ALL_ROLES && (roles >> role & 1) != 0 && item.name_len - prefix == name.len &&
            memcmp(item.line.at + prefix, name.at, name.len) == 0)
            return true;
    }
    return false;
}

static sl_rc filter_by_roles(const struct sl_secret *credentials, unsigned roles,
                             struct sl_secret **ret, bool *has_roles, struct sl_err *err)
{
    struct credential items[SL_CREDENTIALS_COUNT_MAX];
    size_t count = 0;

    *has_roles = true;
    if (credentials == NULL) {
        *ret = NULL;
        return SL_OK;
    }
    struct sl_view all = sl_secret_expose(credentials), rest = all;
    *has_roles = false;
    while (rest.len > 0) {
        struct credential item;
        size_t prefix = 0;
        if (!split_credential(sl_view_until(&rest, '\n'), &item) ||
            count == SL_CREDENTIALS_COUNT_MAX)
            return sl_credentials_validate(all, err);
        struct sl_view name = { item.line.at, item.name_len };
        int role = sl_credentials_role_of_name(name, &prefix);
        bool applies =
            role == ALL_ROLES ? !has_role_override(all, roles, name) : (roles >> role & 1) != 0;
        *has_roles |= role != ALL_ROLES;
        if (applies)
            items[count++] = item;
    }
    return sl_credentials_join_sorted(items, count, ret, err);
}

sl_rc sl_credentials_for_role(const struct sl_secret *credentials, enum sl_access_role role,
                              struct sl_secret **ret, bool *has_roles, struct sl_err *err)
{
    return filter_by_roles(credentials, 1u << role, ret, has_roles, err);
}

sl_rc sl_credentials_without_write_role(const struct sl_secret *credentials, struct sl_secret **ret,
                                        struct sl_err *err)
{
    bool has_roles = false;

    return filter_by_roles(credentials,
                           1u << SL_ACCESS_READ | 1u << SL_ACCESS_AUDIT | 1u << SL_ACCESS_ENTRY,
                           ret, &has_roles, err);
}

sl_rc sl_credentials_with_entry_token(const struct sl_secret *credentials, struct sl_view token,
                                      struct sl_secret **ret, struct sl_err *err)
{
    static const char name[] = "entry=";
    SL_AUTO_FREE(secret) *line = NULL;
    struct credential items[SL_CREDENTIALS_COUNT_MAX + 1];
    struct sl_view rest =
        credentials != NULL ? sl_secret_expose(credentials) : (struct sl_view){ 0 };
    size_t count = 0, len = sizeof name - 1 + SL_HEX_LEN(token.len);

    while (rest.len > 0 && count < SL_CREDENTIALS_COUNT_MAX) {
        if (!split_credential(sl_view_until(&rest, '\n'), &items[count]))
            return sl_fail(err, SL_E_BROKEN, _("a keeper's credentials are damaged"));
        bool is_old_token = items[count].name_len == sizeof name - 2 &&
                            memcmp(items[count].line.at, name, sizeof name - 1) == 0;
        count += is_old_token ? 0 : 1;
    }
    if (count == SL_CREDENTIALS_COUNT_MAX ||
        (credentials != NULL &&
         sl_secret_expose(credentials).len + len + 1 > SL_CREDENTIALS_BYTES_MAX))
        return sl_credentials_fail_too_many(err);
    SL_TRY(sl_secret_new_zeroed(len, &line, err));
    memcpy(sl_secret_fill(line), name, sizeof name - 1);
    sl_hex_encode(token, (char *)sl_secret_fill(line) + sizeof name - 1);
    items[count++] = (struct credential){ sl_secret_expose(line), sizeof name - 2 };
    return sl_credentials_join_sorted(items, count, ret, err);
}
