/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the objects in a folder keeper: f/ab/abcd... and s/ab/abcd.... Names that Safelight never
 * creates (a file manager's files, a stranger's links) are counted and skipped. Objects that are
 * only in another copy of the folder, or misplaced (other_copies.h), are listed too, each once.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keeper/internal.h"

struct walk {
    struct dir_keeper *keeper;
    unsigned copy; /* index in keeper->copies */
    enum sl_object_kind kind;
    uint8_t pair;   /* which folder it is, ... */
    char folder[8]; /* ... "f/ab" */
    int dir;        /* that one, open */
    sl_keeper_each each;
    void *who;
    uint64_t odd;
    bool stopped; /* by `each` */
};

static sl_rc see_file(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct walk *w = who;
    struct sl_object name = { 0 };
    const struct sl_os *os = w->keeper->os;
    struct dir_file other;
    struct stat st;

    if (!sl_keeper_listed(w->kind, w->pair, entry->name, &name)) {
        w->odd++;
        sl_dir_search_prefix(w->keeper, w->kind, w->pair);
        return SL_OK;
    }
    if (sl_dir_copies_have(w->keeper, w->copy, &name))
        return SL_OK;
    /* Not opened: there are as many as there are entries and packs. */
    if (os->fstatat(os->self, w->dir, entry->name, &st) != 0)
        return errno == ENOENT
                   ? SL_OK
                   : sl_fail_errno(err, _("cannot examine '%s/%s'"), w->folder, entry->name);
    if (!S_ISREG(st.st_mode)) { /* the right name on a link, a folder, a pipe */
        w->odd++;
        return SL_OK;
    }
    uint64_t bytes = (uint64_t)st.st_size;
    if (bytes != sl_object_bytes(w->kind) && sl_dir_other_file(w->keeper, &name, 0, &other))
        bytes = sl_object_bytes(w->kind);
    const sl_rc rc = w->each(w->who, &name, bytes, err);
    w->stopped = rc != SL_OK;
    return rc;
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
    const struct sl_shelf *shelf = w->keeper->copies[w->copy].shelf;
    struct sl_view pair = sl_view_of(entry->name);
    struct stat st = { 0 };

    (void)snprintf(w->folder, sizeof w->folder, "%c/%.2s", (char)w->kind, entry->name);
    if (sl_hex_read(pair, &w->pair, 1) &&
        os->fstatat(os->self, sl_shelf_dir(shelf), w->folder, &st) != 0)
        return sl_fail_errno(err, _("cannot examine folder '%s'"), w->folder);
    if (!S_ISDIR(st.st_mode)) {
        w->odd++;
        return SL_OK;
    }
    struct sl_err why = { 0 };
    return pass_shut(w->keeper, sl_shelf_list_open(shelf, w->folder, &w->dir, see_file, w, &why),
                     &why, err);
}

/* A failing second copy is reported, but must not make the first one unreachable. */
static sl_rc list_other_copy(struct walk *w, const char *top, struct sl_err *err)
{
    struct sl_keeper *k = &w->keeper->keeper;
    struct sl_err why = { 0 };

    const sl_rc rc = sl_shelf_list(w->keeper->copies[w->copy].shelf, top, see_folder, w, &why);
    if (rc != SL_OK && w->stopped)
        return sl_fail(err, rc, "%s", why.text);
    if (rc != SL_OK)
        (void)snprintf(k->shut, sizeof k->shut, _("a second copy cannot be read: %.200s"),
                       why.text);
    return SL_OK;
}

sl_rc sl_keeper_dir_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each,
                         void *who, uint64_t *odd, struct sl_err *err)
{
    struct dir_keeper *d = (struct dir_keeper *)k;
    struct walk w = { .keeper = d, .kind = kind, .each = each, .who = who };
    char top[2] = { (char)kind, '\0' };

    struct sl_err why = { 0 };
    sl_dir_strays_forget(d, kind);
    sl_rc rc = pass_shut(d, sl_shelf_list(d->shelf, top, see_folder, &w, &why), &why, err);
    if (rc == SL_OK)
        sl_dir_search_duplicates(d, kind);
    for (w.copy = 1; rc == SL_OK && w.copy < d->copy_count; w.copy++)
        rc = list_other_copy(&w, top, err);
    if (rc == SL_OK)
        rc = sl_dir_strays_list(d, kind, each, who, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("listing keeper '%s'"), k->plain);
    *odd = w.odd;
    return SL_OK;
}
