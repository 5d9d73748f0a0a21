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

#include "base/io_error.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "base/windows_paths.h"
#include "crypto/scrypt_cache.h"
#include "home/internal.h"
#include "home/passphrase.h"
#include "home/trust.h"

const struct sl_os *sl_home_os(const struct sl_home *h)
{
    return h->os;
}

void sl_home_set_journal_memory_limit(struct sl_home *h, size_t bytes)
{
    h->journal_memory = bytes;
}

size_t sl_home_get_journal_memory_limit(const struct sl_home *h)
{
    return h->journal_memory;
}

void sl_home_free(struct sl_home *h)
{
    if (h == NULL)
        return;
    sl_filestore_free(h->store);
    free(h);
}

/* Syncs the parent of the new folder `path`, so that the folder survives a power cut. This
 * truncates `path`. */
static int sync_parent_folder(const struct sl_os *os, char *path)
{
    char *slash = strrchr(path, '/');

    if (slash != NULL)
        slash[slash == path ? 1 : 0] = '\0';
    SL_AUTO_FD parent = { os, os->open(os->self, SL_OS_CWD, slash != NULL ? path : ".",
                                       O_RDONLY | O_DIRECTORY, 0, 0) };
    /* A parent that may be entered but not read cannot be synced, and that is not an error. */
    if (parent.fd < 0)
        return errno == EACCES ? 0 : -1;
    return os->fsync(os->self, parent.fd);
}

/* Creates every missing folder of `path`. Errors of mkdir are ignored here, because opening the
 * folder reports them. */
static sl_rc make_missing_folders(const struct sl_os *os, const char *path,
                                  const char *display_path, struct sl_err *err)
{
    char prefix[SL_HOME_PATH_MAX];

    for (size_t i = 1; path[i - 1] != '\0' && i < sizeof prefix; i++) {
        if (path[i] != '/' && path[i] != '\0')
            continue;
        memcpy(prefix, path, i);
        prefix[i] = '\0';
        if (os->mkdirat(os->self, SL_OS_CWD, prefix, 0700) == 0 &&
            sync_parent_folder(os, prefix) != 0)
            return sl_fail_errno(err, _("cannot create the key folder '%s'"), display_path);
    }
    return SL_OK;
}

sl_rc sl_home_open(const struct sl_os *os, const char *path, bool create, struct sl_home **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(home) *h = calloc(1, sizeof *h);

    sl_scrypt_cache_enable();
    SL_TRY(sl_check_alloc(h, err));
    h->os = os;
    h->journal_memory = SL_JOURNAL_MEMORY_DEFAULT;
    (void)sl_message_escape(sl_view_of(path), h->display_path, sizeof h->display_path);
    if (strlen(path) >= SL_HOME_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
    (void)snprintf(h->path, sizeof h->path, "%s", path);
    SL_TRY(sl_windows_check_not_cloud_synced(os, path, err));
    if (create)
        SL_TRY(make_missing_folders(os, path, h->display_path, err));
    int dir = os->open(os->self, SL_OS_CWD, path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (dir < 0 && errno == ENOENT) {
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("key-not-found", .code = "no-home"),
                          _("there is no key folder at '%s'\n"
                            "  to create one, run: safelight init"),
                          h->display_path);
    }
    if (dir < 0 && errno == EACCES)
        return sl_filestore_fail_access_denied(err, h->display_path);
    if (dir < 0)
        return sl_fail_errno(err, _("cannot open the key folder '%s'"), h->display_path);
    sl_rc rc = sl_filestore_new(os, dir, &h->store, err);
    if (rc != SL_OK) {
        (void)os->close(os->self, dir);
        return rc;
    }
    sl_filestore_set_display_path(h->store, h->display_path);
    sl_filestore_set_nested_depth(h->store, 3); /* such as productions/NAME/spool */
    *ret = SL_TAKE(h);
    return SL_OK;
}

static void build_production_path(char path[SL_HOME_SUBPATH_MAX], const char *alias,
                                  const char *name)
{
    (void)snprintf(path, SL_HOME_SUBPATH_MAX, "productions/%s/%s", alias, name);
}

void sl_home_production_path(const struct sl_vault *v, const char *name,
                             char path[SL_HOME_SUBPATH_MAX])
{
    if (v->folder[0] != '\0')
        (void)snprintf(path, SL_HOME_SUBPATH_MAX, "%s/%s", v->folder, name);
    else
        build_production_path(path, v->alias, name);
}

/* ---- finding the productions in a key folder ---- */

sl_rc sl_home_has_file(const struct sl_home *h, const char *path, bool *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_filestore_file_size(h->store, path, &(uint64_t){ 0 }, &cause);
    if (sl_is_io_error(rc) && !sl_errno_means_absent(cause.system_error))
        return sl_fail_from(err, rc, &cause);
    *ret = rc == SL_OK;
    return SL_OK;
}

bool sl_home_may_have_file(const struct sl_home *h, const char *path)
{
    bool exists = false;

    return sl_home_has_file(h, path, &exists, NULL) != SL_OK || exists;
}

bool sl_home_has_production(struct sl_home *h, const char *alias)
{
    static const char *const files[] = { "vault.age", "vault.txt" };
    char path[SL_HOME_SUBPATH_MAX];

    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        build_production_path(path, alias, files[i]);
        if (sl_home_may_have_file(h, path))
            return true;
    }
    return false;
}

struct production_listing {
    sl_home_production_fn *callback;
    void *ctx;
    struct sl_home *home;
};

static sl_rc list_folder_if_production(void *ctx, const struct sl_os_entry *entry,
                                       struct sl_err *err)
{
    const struct production_listing *listing = ctx;
    struct sl_view name = sl_view_of(entry->name);

    if (sl_alias_check(name, "", NULL) != SL_OK ||
        !sl_home_has_production(listing->home, entry->name))
        return SL_OK;
    return listing->callback(listing->ctx, entry->name, err);
}

sl_rc sl_home_list_productions(struct sl_home *h, sl_home_production_fn *callback, void *ctx,
                               struct sl_err *err)
{
    struct production_listing listing = { callback, ctx, h };

    return sl_filestore_list(h->store, "productions", list_folder_if_production, &listing, err);
}

struct alias_list {
    char first[SL_ALIAS_MAX + 1], list[400];
    size_t count, trusts;
};

static sl_rc append_alias_to_list(void *ctx, const char *alias, struct sl_err *)
{
    struct alias_list *a = ctx;
    size_t used = strlen(a->list);

    /* A film comes before a trust. */
    a->trusts += sl_trust_is_name(alias);
    if (a->count++ == 0 || sl_trust_is_name(a->first))
        (void)snprintf(a->first, sizeof a->first, "%s", alias);
    (void)snprintf(a->list + used, sizeof a->list - used, " %s", alias);
    return SL_OK;
}

static sl_rc detect_kit_file(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    size_t len = strlen(entry->name);

    *(bool *)ctx |= len > 4 && strcmp(entry->name + len - 4, ".kit") == 0;
    return SL_OK;
}

/* If the key folder has only a kit, the keys were carried away on another disk. The error message
 * must then not suggest creating a new production. */
static sl_rc fail_no_production(struct sl_home *h, struct sl_err *err)
{
    bool has_kit = false;

    SL_TRY(sl_filestore_list(h->store, "", detect_kit_file, &has_kit, err));
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG(has_kit ? "member-needed" : "key-not-found", .code = "no-home"),
        has_kit ? _("the key folder '%s' has only a kit, which cannot decrypt anything\n"
                    "  to read, plug in the disk that holds the decryption key, or add: --home DIR")
                : _("the key folder '%s' has no production\n"
                    "  to create one, run: safelight init"),
        h->display_path);
}

static sl_rc find_only_production(struct sl_home *h, char alias[SL_ALIAS_MAX + 1],
                                  struct sl_err *err)
{
    struct alias_list a = { 0 };

    SL_TRY(sl_home_list_productions(h, append_alias_to_list, &a, err));
    if (a.count == 0)
        return fail_no_production(h, err);
    if (a.count == 1 || a.count - a.trusts == 1) {
        memcpy(alias, a.first, sizeof a.first);
        return SL_OK;
    }
    return sl_fail(err, SL_E_USAGE,
                   _("the key folder has several productions:%s\n"
                     "  choose one with --production NAME"),
                   a.list);
}

static sl_rc detect_foreign_file(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    bool *has_foreign_file = ctx;

    *has_foreign_file |= strcmp(entry->name, "productions") != 0 && strcmp(entry->name, "t") != 0;
    return SL_OK;
}

sl_rc sl_home_check_empty(struct sl_home *h, struct sl_err *err)
{
    struct alias_list a = { 0 };
    bool has_foreign_file = false;

    SL_TRY(sl_filestore_list(h->store, "", detect_foreign_file, &has_foreign_file, err));
    SL_TRY(sl_home_list_productions(h, append_alias_to_list, &a, err));
    /* The folder also has a production if an earlier command was killed just after creating it. */
    if (a.count > 0)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("folder-not-empty"),
                          _("'%s' is already a key folder of production '%s'\n"
                            "  choose a new or empty folder"),
                          h->display_path, a.first);
    if (has_foreign_file)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("folder-not-empty"),
                          _("'%s' is not empty\n"
                            "  a new key folder must be a new or empty folder"),
                          h->display_path);
    return SL_OK;
}

/* ---- loading and storing vault files ---- */

sl_rc sl_home_read_encrypted_file(struct sl_home *h, const char *path,
                                  const struct sl_secret *passphrase, struct sl_secret **ret,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE_BYTES_MAX);

    SL_TRY(sl_filestore_read(h->store, path, &file, err));
    return sl_home_passphrase_decrypt(sl_buf_view(&file), passphrase, ret, err);
}

sl_rc sl_home_unlock_file(struct sl_home *h, const char *path,
                          const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                          struct sl_secret **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_HOME_FILE_BYTES_MAX);

    SL_TRY(sl_filestore_read(h->store, path, &file, err));
    return sl_home_decrypt_with_prompt(h->os, sl_buf_view(&file), from, sl_passphrase_home_prompt(),
                                       passphrase, ret, err);
}

sl_rc sl_home_read_plaintext(struct sl_home *h, const char *path, struct sl_secret **ret,
                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    uint64_t bytes = 0;

    SL_TRY(sl_filestore_file_size(h->store, path, &bytes, err));
    if (bytes == 0 || bytes > SL_VAULT_TEXT_MAX)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("key-damaged"),
                          _("a file in the key folder is empty or too large"));
    SL_TRY(sl_secret_new_zeroed((size_t)bytes, &text, err));
    SL_TRY(sl_filestore_read_into(h->store, path, sl_secret_fill(text), (size_t)bytes, err));
    *ret = SL_TAKE(text);
    return SL_OK;
}

/* The name of the production's folder overrides the alias in the vault file, because the state and
 * the spool are in that same folder. */
static sl_rc parse_vault_with_alias(const struct sl_home *h, const struct sl_secret *text,
                                    const char *alias, struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *v = NULL;

    SL_TRY(sl_vault_parse(sl_secret_expose(text), &v, err));
    (void)snprintf(v->alias, sizeof v->alias, "%s", alias);
    SL_TRY(sl_trust_locate(h, v, err));
    *ret = SL_TAKE(v);
    return SL_OK;
}

sl_rc sl_home_load_vault(struct sl_home *h, const char *alias,
                         const struct sl_passphrase_from *from, struct sl_secret **passphrase,
                         struct sl_vault **ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *typed = NULL;
    SL_AUTO_FREE(secret) *text = NULL;
    char name[SL_ALIAS_MAX + 1], path[SL_HOME_SUBPATH_MAX];
    uint64_t bytes = 0;

    if (alias == NULL) {
        SL_TRY(find_only_production(h, name, err));
    } else {
        SL_TRY(sl_alias_check(sl_view_of(alias), _("production"), err));
        (void)snprintf(name, sizeof name, "%s", alias);
    }
    build_production_path(path, name, "vault.txt");
    bool is_plaintext = false;
    SL_TRY(sl_home_has_file(h, path, &is_plaintext, err));
    if (is_plaintext) {
        SL_TRY(sl_home_read_plaintext(h, path, &text, err));
    } else {
        build_production_path(path, name, "vault.age");
        sl_rc rc = sl_filestore_file_size(h->store, path, &bytes, err);
        if (rc == SL_E_MISSING)
            return sl_fail_as(err, SL_E_MISSING, SL_TAG("key-not-found"),
                              _("the key folder '%s' has no production '%s'"), h->display_path,
                              name);
        SL_TRY(rc);
        rc = sl_home_unlock_file(h, path, from, &typed, &text, err);
        SL_TRY(sl_note(err, rc, _("unlocking production '%s'"), name));
    }
    SL_TRY(parse_vault_with_alias(h, text, name, ret, err));
    if (passphrase != NULL)
        *passphrase = SL_TAKE(typed);
    return SL_OK;
}

sl_rc sl_home_load_vault_no_prompt(struct sl_home *h, const char *alias,
                                   const struct sl_secret *passphrase, struct sl_vault **ret,
                                   struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    char path[SL_HOME_SUBPATH_MAX], only[SL_ALIAS_MAX + 1];

    if (alias == NULL) {
        SL_TRY(find_only_production(h, only, err));
        alias = only;
    }
    SL_TRY(sl_alias_check(sl_view_of(alias), _("production"), err));
    build_production_path(path, alias, "vault.txt");
    sl_rc rc = sl_home_read_plaintext(h, path, &text, err);
    if (rc == SL_E_MISSING && passphrase != NULL) {
        build_production_path(path, alias, "vault.age");
        rc = sl_home_read_encrypted_file(h, path, passphrase, &text, err);
    }
    SL_TRY(rc);
    return parse_vault_with_alias(h, text, alias, ret, err);
}

sl_rc sl_home_store_new_vault(struct sl_home *h, const struct sl_vault *v,
                              const struct sl_secret *passphrase, bool low_memory,
                              struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    char path[SL_HOME_SUBPATH_MAX];

    SL_TRY(sl_windows_check_name(h->os, sl_view_of(v->alias), err));
    if (sl_home_has_production(h, v->alias))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("name-taken", .name = v->alias),
                          _("the key folder '%s' already has a production '%s'"), h->display_path,
                          v->alias);
    unsigned work_factor = 0;
    if (passphrase != NULL)
        SL_TRY(sl_home_choose_work_factor(h, low_memory, &work_factor, err));
    SL_TRY(sl_home_encode_vault_file(v, passphrase, work_factor, &file, err));
    struct sl_view bytes = sl_secret_expose(file);
    build_production_path(path, v->alias, passphrase != NULL ? "vault.age" : "vault.txt");
    return sl_note(err, sl_filestore_put_if_absent(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

sl_rc sl_home_verify_stored_vault(struct sl_home *h, const struct sl_vault *v,
                                  const struct sl_secret *passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *stored = NULL;
    SL_AUTO_FREE(secret) *actual = NULL;
    SL_AUTO_FREE(secret) *expected = NULL;
    char path[SL_HOME_SUBPATH_MAX];
    struct stat st;

    build_production_path(path, v->alias, passphrase != NULL ? "vault.age" : "vault.txt");
    SL_AUTO_FD file = { h->os, h->os->open(h->os->self, sl_filestore_dir_fd(h->store), path,
                                           O_RDONLY, 0, 0) };
    if (file.fd >= 0 && h->os->fstat(h->os->self, file.fd, &st) == 0)
        (void)sl_os_drop_file_cache(h->os, file.fd, (size_t)st.st_size);
    sl_rc rc = sl_home_load_vault_no_prompt(h, v->alias, passphrase, &stored, err);
    SL_TRY(sl_note(err, rc, _("reading back what was written to '%s'"), h->display_path));
    SL_TRY(sl_vault_encode(stored, &actual, err));
    SL_TRY(sl_vault_encode(v, &expected, err));
    return sl_secret_equal(actual, expected)
               ? SL_OK
               : sl_fail_as(err, SL_E_BROKEN, SL_TAG("copy-differs"),
                            _("the data read back from '%s' differs from what was written"),
                            h->display_path);
}

sl_rc sl_home_overwrite_vault(struct sl_home *h, const struct sl_vault *v,
                              const struct sl_secret *passphrase, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    char path[SL_HOME_SUBPATH_MAX];
    uint64_t old_size = 0;

    build_production_path(path, v->alias, passphrase != NULL ? "vault.age" : "vault.txt");
    /* The file must already exist, so that vault.txt is never created beside vault.age, or the
     * reverse. */
    SL_TRY(sl_filestore_file_size(h->store, path, &old_size, err));
    /* The file keeps its scrypt work factor. An attacker would target the weakest file of the key
     * folder, so raising one file's factor would slow down only the owner. */
    unsigned work_factor = 0;
    if (passphrase != NULL)
        SL_TRY(sl_home_raise_to_file_work_factor(h, path, &work_factor, err));
    SL_TRY(sl_home_encode_vault_file(
        v, passphrase, work_factor != 0 ? work_factor : SL_AGE_WORK_DEFAULT, &file, err));
    struct sl_view bytes = sl_secret_expose(file);
    return sl_note(err, sl_filestore_replace(h->store, path, &bytes, 1, err),
                   _("writing to the key folder '%s'"), h->display_path);
}

sl_rc sl_home_open_subfolder(struct sl_home *h, const struct sl_vault *v, const char *name,
                             int *ret, struct sl_err *err)
{
    char path[SL_HOME_SUBPATH_MAX];

    sl_home_production_path(v, name, path);
    int fd =
        h->os->open(h->os->self, sl_filestore_dir_fd(h->store), path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (fd < 0 && errno == ENOENT)
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("key-not-found"),
                          _("'%s' is not in the key folder '%s'"), path, h->display_path);
    if (fd < 0)
        return sl_fail_errno(err, _("cannot open '%s' in the key folder '%s'"), path,
                             h->display_path);
    *ret = fd;
    return SL_OK;
}

/* Creates the subfolder `name` together with those that every production needs, because creating
 * them separately would cost one sync each. */
static sl_rc make_standard_subfolders(struct sl_home *h, const struct sl_vault *v, const char *name,
                                      struct sl_err *err)
{
    const char *const names[] = { name, "ledger", "spool", "state" };
    char path[SL_HOME_SUBPATH_MAX];

    sl_home_production_path(v, "", path);
    path[strlen(path) - 1] = '\0'; /* This removes the trailing slash. */
    return sl_filestore_make_subfolders(h->store, path, names, sizeof names / sizeof *names, err);
}

sl_rc sl_home_open_or_create_subfolder(struct sl_home *h, const struct sl_vault *v,
                                       const char *name, int *ret, struct sl_err *err)
{
    SL_AUTO_FD existing = { h->os, -1 };
    struct sl_err cause = { 0 };
    char path[SL_HOME_SUBPATH_MAX];

    sl_home_production_path(v, name, path);
    sl_rc rc = sl_home_open_subfolder(h, v, name, &existing.fd, &cause);
    if (rc == SL_E_MISSING)
        rc = make_standard_subfolders(h, v, name, err);
    else if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    /* The parent is synced even if the folder existed, because the process that created it may not
     * have synced it. */
    if (rc == SL_OK)
        rc = sl_filestore_make_folder(h->store, path, err);
    SL_TRY(sl_note(err, rc, _("writing to the key folder '%s'"), h->display_path));
    return sl_home_open_subfolder(h, v, name, ret, err);
}

bool sl_home_describe_disk(struct sl_home *h, const struct sl_vault *v, const char *name,
                           struct sl_os_space *ret)
{
    SL_AUTO_FD folder = { h->os, -1 };
    const bool exists = sl_home_open_subfolder(h, v, name, &folder.fd, NULL) == SL_OK;

    return h->os->space(h->os->self, exists ? folder.fd : sl_filestore_dir_fd(h->store), ret) == 0;
}

bool sl_home_is_on_ram_disk(struct sl_home *h, const struct sl_vault *v, const char *name)
{
    struct sl_os_space space = { 0 };

    return sl_home_describe_disk(h, v, name, &space) && (space.in_memory || space.seems_in_memory);
}
