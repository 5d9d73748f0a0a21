/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports names that are used for more than one key, and resolves a name given by the user to
 * exactly one key.
 */
#include "context/duplicate_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/amount.h"
#include "base/hex.h"
#include "base/message.h"

#define KEY_SHOWN 8u /* bytes: enough to tell a few apart, and to take one back */
#define CHOICES   4u
#define LIST_ROOM 700u /* sl_tell() has some 1000 bytes */

static void add_one(const struct sl_namesake *n, char list[LIST_ROOM])
{
    char key[SL_HEX_TEXT(KEY_SHOWN) + 1] = "", day[16] = "?";
    size_t used = strlen(list);
    struct sl_utc t;

    sl_hex_write((struct sl_view){ n->key, KEY_SHOWN }, key);
    if (n->named != 0 && sl_utc_of(n->named, &t))
        (void)snprintf(day, sizeof day, "%04u-%02u-%02u", t.year, t.month, t.day);
    (void)snprintf(list + used, LIST_ROOM - used,
                   n->revoked ? _("\n"
                                  "  '%s', added on %s, key %s (revoked)")
                              : _("\n"
                                  "  '%s', added on %s, key %s"),
                   sl_show(n->alias).text, day, key);
}

void sl_namesakes_tell(struct sl *sl, const struct sl_journal *j)
{
    struct sl_namesake *all = NULL;
    struct sl_err why = { 0 };
    size_t count = 0;

    if (sl_journal_namesakes(j, &all, &count, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    for (size_t from = 0, to = 0; from < count; from = to) {
        char list[LIST_ROOM] = "";
        for (to = from; to < count && strcmp(all[to].looks, all[from].looks) == 0; to++)
            add_one(&all[to], list);
        sl_tell(sl, SL_SAY_WARNING,
                _("MORE THAN ONE KEY HAS THE NAME '%s': ONE MAY BELONG TO A STRANGER%s\n"
                  "  speak with the person before you decide anything about that name"),
                sl_show(all[from].alias).text, list);
    }
    free(all);
}

sl_rc sl_namesakes_count(const struct sl_journal *j, unsigned *ret, struct sl_err *err)
{
    struct sl_namesake *all = NULL;
    size_t count = 0;

    SL_TRY(sl_journal_namesakes(j, &all, &count, err));
    free(all);
    *ret = (unsigned)count;
    return SL_OK;
}

sl_rc sl_namesakes_refuse(const char *name, const struct sl_namesake *all, size_t count,
                          struct sl_err *err)
{
    char list[LIST_ROOM] = "";

    for (size_t i = 0; i < count && i < CHOICES; i++)
        add_one(&all[i], list);
    return sl_fail(err, SL_E_USAGE,
                   _("more than one key is called '%s': give the key instead of the name%.300s"),
                   sl_show(name).text, list);
}

sl_rc sl_namesakes_choose(const struct sl_journal *j, const char *name, enum sl_role role,
                          uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_err *err)
{
    struct sl_namesake all[CHOICES];
    size_t count = sl_journal_called(j, name, role, all, CHOICES);

    if (count == 0)
        return sl_fail(err, SL_E_MISSING,
                       role == SL_ROLE_CAPTURE ? _("no kit is called '%s'")
                                               : _("no invited person is called '%s'"),
                       sl_show(name).text);
    if (count > 1)
        return sl_namesakes_refuse(name, all, count, err);
    memcpy(key, all[0].key, SL_SIGN_PUBLIC_BYTES);
    return SL_OK;
}
