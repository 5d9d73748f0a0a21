/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles case-insensitive destinations (exFAT, and disks formatted by Windows and macOS), where
 * 'a.mov' equals 'A.mov'. An existing name that differs only in case is not the requested name, and
 * its file is left untouched.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* The folder of temporary files, asked for in capitals: its name is drawn, so that no other can
 * answer. */
void sl_dest_learn_case(struct restore *r)
{
    char upper[sizeof r->temps_name];
    struct stat st;

    (void)snprintf(upper, sizeof upper, "%s", r->temps_name);
    for (char *c = upper; *c != '\0'; c++)
        if (*c >= 'a' && *c <= 'z')
            *c = (char)(*c - 'a' + 'A');
    r->folds_case = r->os->fstatat(r->os->self, r->dest.fd, upper, &st) == 0;
}

/* ---- how names are spelled there ---- */

struct spelled { /* the names of one folder */
    char folder[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_pager pager;
    struct sl_roster names;
};

static bool has(const struct spelled *s, const char *name)
{
    return sl_roster_has(&s->names, 0, sl_view_of(name));
}

/* False: nobody can tell. */
static bool read_folder(const struct restore *r, int up, struct spelled *s)
{
    const struct sl_os *os = r->os;
    struct sl_os_entry e[32];
    struct sl_err why = { 0 };
    ssize_t count = 0;
    bool kept = true;
    SL_AUTO_FD list = { os, sl_beneath_open(r, up, ".", O_RDONLY | O_DIRECTORY) };

    sl_roster_clear(&s->names);
    sl_pager_clear(&s->pager); /* also of a failure */
    (void)snprintf(s->folder, sizeof s->folder, "%s", r->parent_path);
    while (list.fd >= 0 && kept && (count = os->list(os->self, list.fd, e, 32)) > 0)
        for (ssize_t i = 0; i < count && kept; i++)
            kept = sl_roster_add(&s->names, 0, sl_view_of(e[i].name), NULL, &why) == SL_OK;
    return list.fd >= 0 && kept && count == 0 && sl_roster_settle(&s->names, &why) == SL_OK;
}

void sl_dest_forget_spelling(struct restore *r)
{
    if (r->spelled == NULL)
        return;
    sl_roster_clear(&r->spelled->names);
    sl_pager_clear(&r->spelled->pager);
    free(SL_TAKE(r->spelled));
}

/* Nothing but the list of its folder tells how a name is spelled. The list is read again only for a
 * name that it did not have: it may have come since. */
bool sl_dest_is_other_case(struct restore *r, int up, const char *name)
{
    struct stat st;

    if (!r->folds_case || r->os->fstatat(r->os->self, up, name, &st) != 0)
        return false;
    if (r->spelled == NULL) {
        r->spelled = calloc(1, sizeof *r->spelled);
        if (r->spelled == NULL)
            return false;
        r->spelled->pager.aside = r->folders.aside;
        r->spelled->names = sl_roster_new(&r->spelled->pager, 0);
    }
    if (strcmp(r->spelled->folder, r->parent_path) == 0 && has(r->spelled, name))
        return false;
    return read_folder(r, up, r->spelled) && !has(r->spelled, name) &&
           sl_roster_sound(&r->spelled->names, NULL) == SL_OK;
}

sl_rc sl_dest_other_case(const struct restore *r, const char *path, struct sl_err *err)
{
    char text[PATH_SHOWN];

    if (r->windows) /* the other name is not from this roll, and ext4 is no choice */
        return sl_dest_in_the_way(path, err);
    return sl_fail(err, SL_E_SYSTEM,
                   _("'%s': a name that differs only in upper or lower case already exists, and "
                     "this disk treats both as the same; nothing is overwritten\n"
                     "  restore to a case-sensitive disk (ext4)"),
                   sl_dest_shown(path, text));
}
