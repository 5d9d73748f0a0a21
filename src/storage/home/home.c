/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Opens a home (key folder), finds the productions in it, and stores and loads their vault files.
 */
#include "home/home.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/windows_paths.h"
#include "crypto/scrypt_cache.h"
#include "home/internal.h"
#include "home/passphrase.h"

const struct sl_os *sl_home_os(const struct sl_home *h)
{
    return h->os;
}

void sl_home_journal_held(struct sl_home *h, size_t bytes)
{
    h->journal_held = bytes;
}

size_t sl_home_journal_room(const struct sl_home *h)
{
    return h->journal_held;
}

void sl_home_free(struct sl_home *h)
{
    if (h == NULL)
        return;
    sl_shelf_free(h->shelf);
    free(h);
}

/* The folder `path` is new: its name is to outlive a power cut. `path` is cut short. */
static int sync_above(const struct sl_os *os, char *path)
{
    char *slash = strrchr(path, '/');

    if (slash != NULL)
        slash[slash == path ? 1 : 0] = '\0';
    SL_AUTO_FD above = { os, os->open(os->self, SL_OS_CWD, slash != NULL ? path : ".",
                                      O_RDONLY | O_DIRECTORY, 0, 0) };
    if (above.fd < 0) /* one that may be entered, and not read */
        return errno == EACCES ? 0 : -1;
    return os->fsync(os->self, above.fd);
}

/* Make every folder of `path` that is missing. What else goes wrong shows when it is opened. */
static sl_rc make_folders(const struct sl_os *os, const char *path, const char *shown,
                          struct sl_err *err)
{
    char part[SL_HOME_PATH];

    for (size_t i = 1; path[i - 1] != '\0' && i < sizeof part; i++) {
        if (path[i] != '/' && path[i] != '\0')
            continue;
        memcpy(part, path, i);
        part[i] = '\0';
        if (os->mkdirat(os->self, SL_OS_CWD, part, 0700) == 0 && sync_above(os, part) != 0)
            return sl_fail_errno(err, _("cannot create the key folder '%s'"), shown);
    }
    return SL_OK;
}

sl_rc sl_home_open(const struct sl_os *os, const char *path, bool create, struct sl_home **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(home) *h = calloc(1, sizeof *h);

    sl_scrypt_cache_enable();
    SL_TRY(sl_have(h, err));
    h->os = os;
    h->journal_held = SL_JOURNAL_HELD;
    (void)sl_plain(sl_view_of(path), h->shown, sizeof h->shown);
    if (strlen(path) >= SL_HOME_PATH)
        return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
    SL_TRY(sl_windows_check_private(os, path, err));
    if (create)
        SL_TRY(make_folders(os, path, h->shown, err));
    int dir = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (dir < 0 && errno == ENOENT) {
        (void)sl_fail(err, SL_E_MISSING,
                      _("there is no key folder at '%s'\n"
                        "  to create one, run: safelight init"),
                      h->shown);
        return sl_fail_kind(err, SL_E_MISSING, "no-home");
    }
    if (dir < 0 && errno == EACCES)
        return sl_shelf_is_shut(err, h->shown);
    if (dir < 0)
        return sl_fail_errno(err, _("cannot open the key folder '%s'"), h->shown);
    sl_rc rc = sl_shelf_new(os, dir, &h->shelf, err);
    if (rc != SL_OK) {
        (void)os->close(os->self, dir);
        return rc;
    }
    sl_shelf_lies_at(h->shelf, h->shown);
    *ret = SL_TAKE(h);
    return SL_OK;
}

static void inside(char path[SL_HOME_INSIDE], const char *alias, const char *name)
{
    (void)snprintf(path, SL_HOME_INSIDE, "productions/%s/%s", alias, name);
}

void sl_home_inside(const struct sl_vault *v, const char *name, char path[SL_HOME_INSIDE])
{
    if (v->folder[0] != '\0')
        (void)snprintf(path, SL_HOME_INSIDE, "%s/%s", v->folder, name);
    else
        inside(path, v->alias, name);
}

/* ---- which production ---- */

bool sl_home_has(const struct sl_home *h, const char *path)
{
    uint64_t bytes = 0;

    return sl_shelf_bytes(h->shelf, path, &bytes, NULL) == SL_OK;
}

bool sl_home_knows(struct sl_home *h, const char *alias)
{
    static const char *const files[] = { "vault.age", "vault.txt" };
    char path[SL_HOME_INSIDE];

    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        inside(path, alias, files[i]);
        if (sl_home_has(h, path))
            return true;
    }
    return false;
}

struct naming {
    sl_home_each *each;
    void *who;
    struct sl_home *home;
};

static sl_rc name_one(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct naming *n = who;
    struct sl_view name = sl_view_of(entry->name);

    if (sl_alias_check(name, "", NULL) != SL_OK || !sl_home_knows(n->home, entry->name))
        return SL_OK;
    return n->each(n->who, entry->name, err);
}

sl_rc sl_home_productions(struct sl_home *h, sl_home_each *each, void *who, struct sl_err *err)
{
    struct naming n = { each, who, h };

    return sl_shelf_list(h->shelf, "productions", name_one, &n, err);
}

struct aliases {
    char first[SL_ALIAS_MAX + 1], list[400];
    size_t count;
};

static sl_rc note_alias(void *who, const char *alias, struct sl_err *err)
{
    struct aliases *a = who;
    size_t used = strlen(a->list);

    (void)err;
    if (a->count++ == 0)
        (void)snprintf(a->first, sizeof a->first, "%s", alias);
    (void)snprintf(a->list + used, sizeof a->list - used, " %s", alias);
    return SL_OK;
}

static sl_rc note_kit(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    size_t len = strlen(entry->name);

    (void)err;
    *(bool *)who |= len > 4 && strcmp(entry->name + len - 4, ".kit") == 0;
    return SL_OK;
}

/* Where a kit lies in its place, the home itself was carried away: nobody is to found another. */
static sl_rc knows_none(struct sl_home *h, struct sl_err *err)
{
    bool kit = false;

    (void)sl_shelf_list(h->shelf, "", note_kit, &kit, NULL);
    (void)sl_fail(
        err, SL_E_MISSING,
        kit ? _("the key folder '%s' has only a kit, which cannot decrypt anything\n"
                "  to read, plug in the disk that holds the decryption key, or add: --home DIR")
            : _("the key folder '%s' has no production\n"
                "  to create one, run: safelight init"),
        h->shown);
    return sl_fail_kind(err, SL_E_MISSING, "no-home");
}

static sl_rc only_one(struct sl_home *h, char alias[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    struct aliases a = { 0 };

    SL_TRY(sl_home_productions(h, note_alias, &a, err));
    if (a.count == 0)
        return knows_none(h, err);
    if (a.count == 1) {
        memcpy(alias, a.first, sizeof a.first);
        return SL_OK;
    }
    return sl_fail(err, SL_E_USAGE,
                   _("the key folder has several productions:%s\n"
                     "  choose one with --production NAME"),
                   a.list);
}

static sl_rc note_stranger(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    bool *strange = who;

    (void)err;
    *strange |= strcmp(entry->name, "productions") != 0 && strcmp(entry->name, "t") != 0;
    return SL_OK;
}

sl_rc sl_home_must_be_new(struct sl_home *h, struct sl_err *err)
{
    struct aliases a = { 0 };
    bool strange = false;

    SL_TRY(sl_shelf_list(h->shelf, "", note_stranger, &strange, err));
    SL_TRY(sl_home_productions(h, note_alias, &a, err));
    if (a.count > 0) /* also where a command was killed when it had just made it */
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is already a key folder of production '%s'\n"
                         "  choose a new or empty folder"),
                       h->shown, a.first);
    if (strange)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is not empty\n"
                         "  a new key folder must be a new or empty folder"),
                       h->shown);
    return SL_OK;
}

/* ---- load and store ---- */

sl_rc sl_home_open_sealed(struct sl_home *h, const char *path, const struct sl_secret *words,
                          struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE);

    SL_TRY(sl_shelf_read(h->shelf, path, &file, err));
    return sl_home_unseal(sl_buf_view(&file), words, ret, err);
}

sl_rc sl_home_ask_sealed(struct sl_home *h, const char *path, const struct sl_passphrase_from *from,
                         struct sl_secret **words, struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE);

    SL_TRY(sl_shelf_read(h->shelf, path, &file, err));
    return sl_home_ask(h->os, sl_buf_view(&file), from, sl_passphrase_yours(), words, ret, err);
}

sl_rc sl_home_open_clear(struct sl_home *h, const char *path, struct sl_secret **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    uint64_t bytes = 0;

    SL_TRY(sl_shelf_bytes(h->shelf, path, &bytes, err));
    if (bytes == 0 || bytes > SL_VAULT_TEXT_MAX)
        return sl_fail(err, SL_E_BROKEN, _("a file in the key folder is empty or too large"));
    SL_TRY(sl_secret_blank((size_t)bytes, &text, err));
    SL_TRY(sl_shelf_read_into(h->shelf, path, sl_secret_fill(text), (size_t)bytes, err));
    *ret = SL_TAKE(text);
    return SL_OK;
}

/* A production's folder names it: state and spool stand there beside the vault. */
static sl_rc read_vault(const struct sl_secret *text, const char *alias, struct sl_vault **ret,
                        struct sl_err *err)
{
    SL_TRY(sl_vault_read(sl_secret_expose(text), ret, err));
    (void)snprintf((*ret)->alias, sizeof(*ret)->alias, "%s", alias);
    return SL_OK;
}

sl_rc sl_home_load(struct sl_home *h, const char *alias, const struct sl_passphrase_from *from,
                   struct sl_secret **words, struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *typed = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[SL_ALIAS_MAX + 1], path[SL_HOME_INSIDE];
    uint64_t bytes = 0;

    if (alias == NULL) {
        SL_TRY(only_one(h, name, err));
    } else {
        SL_TRY(sl_alias_check(sl_view_of(alias), _("production"), err));
        (void)snprintf(name, sizeof name, "%s", alias);
    }
    inside(path, name, "vault.txt");
    if (sl_home_has(h, path)) {
        SL_TRY(sl_home_open_clear(h, path, &text, err));
    } else {
        inside(path, name, "vault.age");
        sl_rc rc = sl_shelf_bytes(h->shelf, path, &bytes, err);
        if (rc == SL_E_MISSING)
            return sl_fail(err, SL_E_MISSING, _("the key folder '%s' has no production '%s'"),
                           h->shown, name);
        SL_TRY(rc);
        rc = sl_home_ask_sealed(h, path, from, &typed, &text, err);
        SL_TRY(sl_note(err, rc, _("unlocking production '%s'"), name));
    }
    SL_TRY(read_vault(text, name, ret, err));
    if (words != NULL)
        *words = SL_TAKE(typed);
    return SL_OK;
}

sl_rc sl_home_load_with(struct sl_home *h, const char *alias, const struct sl_secret *words,
                        struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char path[SL_HOME_INSIDE];

    inside(path, alias, "vault.txt");
    sl_rc rc = sl_home_open_clear(h, path, &text, err);
    if (rc == SL_E_MISSING && words != NULL) {
        inside(path, alias, "vault.age");
        rc = sl_home_open_sealed(h, path, words, &text, err);
    }
    SL_TRY(rc);
    return read_vault(text, alias, ret, err);
}

sl_rc sl_home_store(struct sl_home *h, const struct sl_vault *v, const struct sl_secret *passphrase,
                    bool low_memory, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    char path[SL_HOME_INSIDE];

    SL_TRY(sl_windows_check_name(h->os, sl_view_of(v->alias), err));
    if (sl_home_knows(h, v->alias))
        return sl_fail(err, SL_E_REFUSED, _("the key folder '%s' already has a production '%s'"),
                       h->shown, v->alias);
    unsigned work = 0;
    if (passphrase != NULL)
        SL_TRY(sl_home_work_factor(h, low_memory, &work, err));
    SL_TRY(sl_kit_write(v, passphrase, work, &file, err));
    struct sl_view bytes = sl_secret_expose(file);
    inside(path, v->alias, passphrase != NULL ? "vault.age" : "vault.txt");
    return sl_note(err, sl_shelf_put(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

sl_rc sl_home_read_back(struct sl_home *h, const struct sl_vault *v,
                        const struct sl_secret *passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *there = NULL;
    SL_AUTO_FREE(secret) *now = NULL;
    SL_AUTO_FREE(secret) *wanted = NULL;
    char path[SL_HOME_INSIDE];
    struct stat st;

    inside(path, v->alias, passphrase != NULL ? "vault.age" : "vault.txt");
    SL_AUTO_FD file = { h->os,
                        h->os->open(h->os->self, sl_shelf_dir(h->shelf), path, O_RDONLY, 0, 0) };
    if (file.fd >= 0 && h->os->fstat(h->os->self, file.fd, &st) == 0)
        (void)sl_os_forget_whole(h->os, file.fd, (size_t)st.st_size);
    sl_rc rc = sl_home_load_with(h, v->alias, passphrase, &there, err);
    SL_TRY(sl_note(err, rc, _("reading back what was written to '%s'"), h->shown));
    SL_TRY(sl_vault_write(there, &now, err));
    SL_TRY(sl_vault_write(v, &wanted, err));
    return sl_secret_same(now, wanted)
               ? SL_OK
               : sl_fail(err, SL_E_BROKEN,
                         _("the data read back from '%s' differs from what was written"), h->shown);
}

sl_rc sl_home_save(struct sl_home *h, const struct sl_vault *v, const struct sl_secret *words,
                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    char path[SL_HOME_INSIDE];
    uint64_t before = 0;

    inside(path, v->alias, words != NULL ? "vault.age" : "vault.txt");
    SL_TRY(sl_shelf_bytes(h->shelf, path, &before, err)); /* never the other of the two */
    /* The factor stays: raising one file of a home would slow down only its owner. */
    unsigned work = 0;
    if (words != NULL)
        SL_TRY(sl_home_raise_work_factor(h, path, &work, err));
    SL_TRY(sl_kit_write(v, words, work != 0 ? work : SL_AGE_WORK_DEFAULT, &file, err));
    struct sl_view bytes = sl_secret_expose(file);
    return sl_note(err, sl_shelf_replace(h->shelf, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->shown);
}

sl_rc sl_home_find(struct sl_home *h, const struct sl_vault *v, const char *name, int *ret,
                   struct sl_err *err)
{
    char path[SL_HOME_INSIDE];

    sl_home_inside(v, name, path);
    int fd = h->os->open(h->os->self, sl_shelf_dir(h->shelf), path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (fd < 0 && errno == ENOENT)
        return sl_fail(err, SL_E_MISSING, _("'%s' is not in the key folder '%s'"), path, h->shown);
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open '%s' in the key folder '%s'"), path, h->shown);
    *ret = fd;
    return SL_OK;
}

/* One is missing: those that every production has are made with it, since each would cost a sync of
 * its own. */
static sl_rc make_usual(struct sl_home *h, const struct sl_vault *v, const char *name,
                        struct sl_err *err)
{
    const char *const names[] = { name, "ledger", "spool", "state" };
    char path[SL_HOME_INSIDE];

    sl_home_inside(v, "", path);
    path[strlen(path) - 1] = '\0'; /* a slash */
    return sl_shelf_make_folders(h->shelf, path, names, sizeof names / sizeof *names, err);
}

sl_rc sl_home_folder(struct sl_home *h, const struct sl_vault *v, const char *name, int *ret,
                     struct sl_err *err)
{
    SL_AUTO_FD there = { h->os, -1 };
    struct sl_err why = { 0 };
    char path[SL_HOME_INSIDE];

    sl_home_inside(v, name, path);
    sl_rc rc = sl_home_find(h, v, name, &there.fd, &why);
    if (rc == SL_E_MISSING)
        rc = make_usual(h, v, name, err);
    else if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    if (rc == SL_OK) /* who made it may not have come to sync what holds it */
        rc = sl_shelf_make_folder(h->shelf, path, err);
    SL_TRY(sl_note(err, rc, _("writing to the key folder '%s'"), h->shown));
    return sl_home_find(h, v, name, ret, err);
}

bool sl_home_in_memory(struct sl_home *h, const struct sl_vault *v, const char *name)
{
    SL_AUTO_FD folder = { h->os, -1 };
    struct sl_os_space space = { 0 };
    const bool exists = sl_home_find(h, v, name, &folder.fd, NULL) == SL_OK;

    return h->os->space(h->os->self, exists ? folder.fd : sl_shelf_dir(h->shelf), &space) == 0 &&
           (space.in_memory || space.seems_in_memory);
}
