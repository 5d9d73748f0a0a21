/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects in a folder keeper: f/ab/abcd... and s/ab/abcd.... Names that Safelight never
 * creates (a file manager's files, a stranger's links) are counted and skipped.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keeper/internal.h"

struct walk {
    struct dir_keeper *keeper;
    enum sl_object_kind kind;
    uint8_t pair;   /* which folder it is, ... */
    char folder[8]; /* ... "f/ab" */
    int dir;        /* that one, open */
    sl_keeper_each each;
    void *who;
    uint64_t odd;
};

static sl_rc see_file(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct walk *w = who;
    struct sl_object name = { 0 };
    const struct sl_os *os = w->keeper->os;
    struct stat st;

    if (!sl_keeper_listed(w->kind, w->pair, entry->name, &name)) {
        w->odd++;
        return SL_OK;
    }
    /* Not opened: there are as many as there are entries and packs. */
    if (os->fstatat(os->self, w->dir, entry->name, &st) != 0)
        return errno == ENOENT
                   ? SL_OK
                   : sl_fail_errno(err, _("cannot examine '%s/%s'"), w->folder, entry->name);
    if (!S_ISREG(st.st_mode)) { /* the right name on a link, a folder, a pipe */
        w->odd++;
        return SL_OK;
    }
    return w->each(w->who, &name, (uint64_t)st.st_size, err);
}

/* After one run as root, or on another's disk, a folder may be closed to who lists: the others
 * still hold what they hold. */
static sl_rc pass_shut(struct dir_keeper *k, sl_rc rc, const struct sl_err *why, struct sl_err *err)
{
    if (rc == SL_OK)
        return SL_OK;
    if (rc != SL_E_SYSTEM || errno != EACCES) {
        if (err != NULL)
            *err = *why;
        return rc;
    }
    (void)snprintf(k->keeper.shut, sizeof k->keeper.shut, "%.*s", (int)sizeof k->keeper.shut - 1,
                   why->text);
    return SL_OK;
}

/* A link or a file where one of our folders should be is odd, and holds nothing of ours. */
static sl_rc see_folder(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct walk *w = who;
    const struct sl_os *os = w->keeper->os;
    struct sl_view pair = sl_view_of(entry->name);
    struct stat st = { 0 };

    (void)snprintf(w->folder, sizeof w->folder, "%c/%.2s", (char)w->kind, entry->name);
    if (sl_hex_read(pair, &w->pair, 1) &&
        os->fstatat(os->self, sl_shelf_dir(w->keeper->shelf), w->folder, &st) != 0)
        return sl_fail_errno(err, _("cannot examine folder '%s'"), w->folder);
    if (!S_ISDIR(st.st_mode)) {
        w->odd++;
        return SL_OK;
    }
    struct sl_err why = { 0 };
    return pass_shut(w->keeper,
                     sl_shelf_list_open(w->keeper->shelf, w->folder, &w->dir, see_file, w, &why),
                     &why, err);
}

sl_rc sl_keeper_dir_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                         void *who, uint64_t *odd, struct sl_err *err)
{
    struct dir_keeper *d = (struct dir_keeper *)k;
    struct walk w = { .keeper = d, .kind = kind, .each = each, .who = who };
    char top[2] = { (char)kind, '\0' };

    struct sl_err why = { 0 };
    sl_rc rc = pass_shut(d, sl_shelf_list(d->shelf, top, see_folder, &w, &why), &why, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("listing keeper '%s'"), k->plain);
    *odd = w.odd;
    return SL_OK;
}
