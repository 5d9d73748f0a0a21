/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports names that are used for more than one key, and resolves a name given by the user to
 * exactly one key.
 */
#include "open_production/duplicate_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/hex.h"
#include "base/message.h"
#include "journal/key_work.h"

/* This many bytes of a key are enough to distinguish a few keys, and to name the one to revoke. */
#define KEY_BYTES_SHOWN 8u
#define LISTED_KEYS_MAX 4u
/* The list must fit into one message of sl_log(), which holds about 1000 bytes. */
#define LIST_SIZE       700u

static void append_key_description(const struct sl_journal_author *author, char list[LIST_SIZE])
{
    char key[SL_HEX_LEN(KEY_BYTES_SHOWN) + 1] = "", day[16] = "?";
    size_t used = strlen(list);
    struct sl_utc t;

    sl_hex_encode((struct sl_view){ author->key, KEY_BYTES_SHOWN }, key);
    if (author->added_time != 0 && sl_utc_from_unix(author->added_time, &t))
        (void)snprintf(day, sizeof day, "%04u-%02u-%02u", t.year, t.month, t.day);
    (void)snprintf(list + used, LIST_SIZE - used,
                   author->revoked ? _("\n"
                                       "  '%s', added on %s, key %s (blocked)")
                                   : _("\n"
                                       "  '%s', added on %s, key %s"),
                   sl_printable(author->alias).text, day, key);
}

void sl_duplicate_names_warn(struct sl *sl, const struct sl_journal *j)
{
    struct sl_journal_author *all = NULL;
    struct sl_err cause = { 0 };
    size_t count = 0;

    if (sl_journal_list_authors_sharing_alias(j, &all, &count, &cause) != SL_OK)
        sl_warn(sl, SL_CAUSE(&cause), "%s", cause.text);
    for (size_t from = 0, to = 0; from < count; from = to) {
        char list[LIST_SIZE] = "";
        for (to = from; to < count && strcmp(all[to].normalised, all[from].normalised) == 0; to++)
            append_key_description(&all[to], list);
        sl_warn(sl, SL_TAG("duplicate-name", .name = sl_printable(all[from].alias).text),
                _("MORE THAN ONE KEY HAS THE NAME '%s': ONE MAY BELONG TO A STRANGER%s\n"
                  "  speak with the person before you decide anything about that name"),
                sl_printable(all[from].alias).text, list);
    }
    free(all);
}

sl_rc sl_duplicate_names_count(const struct sl_journal *j, unsigned *ret, struct sl_err *err)
{
    struct sl_journal_author *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_list_authors_sharing_alias(j, &all, &count, err));
    free(all);
    *ret = (unsigned)count;
    return SL_OK;
}

sl_rc sl_duplicate_names_fail(const char *name, const struct sl_journal_author *all, size_t count,
                              struct sl_err *err)
{
    char list[LIST_SIZE] = "";

    for (size_t i = 0; i < count && i < LISTED_KEYS_MAX; i++)
        append_key_description(&all[i], list);
    return sl_fail_as(err, SL_E_USAGE, SL_TAG("duplicate-name", .name = sl_printable(name).text),
                      _("more than one key is called '%s': give the key instead of the name%.300s"),
                      sl_printable(name).text, list);
}

sl_rc sl_duplicate_names_fail_if_unconfirmed(const struct sl_journal *j, const char *name,
                                             struct sl_err *err)
{
    if (!sl_key_work_is_name_unconfirmed(j, name))
        return SL_OK;
    return sl_fail(err, SL_E_MISSING,
                   _("'%s' is unconfirmed, so that key gets no new access\n"
                     "  to block it, the administrator answers no in: safelight confirm\n"
                     "  if it can read a locker: safelight locker new --instead-of LOCKER"),
                   sl_printable(name).text);
}

sl_rc sl_duplicate_names_find_unique_key(const struct sl_journal *j, const char *name,
                                         enum sl_role role, uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                         struct sl_err *err)
{
    struct sl_journal_author all[LISTED_KEYS_MAX];
    size_t count = sl_journal_find_authors_by_name(j, name, role, all, LISTED_KEYS_MAX);

    if (count == 0)
        SL_TRY(sl_duplicate_names_fail_if_unconfirmed(j, name, err));
    if (count == 0)
        return sl_fail(err, SL_E_MISSING,
                       role == SL_ROLE_CAPTURE ? _("no kit is called '%s'")
                                               : _("no invited person is called '%s'"),
                       sl_printable(name).text);
    if (count > 1)
        return sl_duplicate_names_fail(name, all, count, err);
    memcpy(key, all[0].key, SL_SIGN_PUBLIC_BYTES);
    return SL_OK;
}
