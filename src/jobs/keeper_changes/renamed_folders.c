/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises a keeper's folder by its journal entries, whatever the folder is called. A disk may be
 * a stranger's, so no link on it is followed.
 */
#include "keeper_changes/renamed_folders.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"

#define NAMES_MAX   2000u /* that are examined in one folder */
#define ENTRIES_MAX 4u    /* that are tried before a folder counts as another production's */
#define SEEN_MAX    16u

struct search {
    struct sl *sl;
    const struct sl_vault *v;
    uint32_t wanted;
    const char *path; /* of the folder whose subfolders are examined */
    /* A folder is reported once, even if several paths lead to it. */
    struct sl_folder_id seen[SEEN_MAX];
    unsigned seen_count;
    /* These describe the folder that is being examined. */
    const char *subfolder;
    unsigned entries;
    size_t keeper; /* v->keeper_count: unknown */
};

/* Returns whether the listing continues. */
typedef bool visit_fn(struct search *s, int dir, const struct sl_os_entry *entry);

static void visit_folder(struct search *s, int parent, const char *name, int flags, visit_fn *visit)
{
    const struct sl_os *os = sl_context_os(s->sl);
    SL_AUTO_FD dir = { os, os->open(os->self, parent, name, O_RDONLY | O_DIRECTORY | flags, 0, 0) };
    struct sl_os_entry entry;

    for (unsigned i = 0; dir.fd >= 0 && i < NAMES_MAX; i++)
        if (os->list(os->self, dir.fd, &entry, 1) <= 0 ||
            (entry.name[0] != '.' && !visit(s, dir.fd, &entry)))
            return;
}

static bool needs_more_entries(const struct search *s)
{
    return s->keeper == s->v->keeper_count && s->entries < ENTRIES_MAX;
}

static bool examine_entry(struct search *s, int dir, const struct sl_os_entry *entry)
{
    const struct sl_os *os = sl_context_os(s->sl);
    SL_AUTO_CLEAR(journal_buffers) buffers = { 0 };
    char text[SL_OBJECT_TEXT + 1];
    struct sl_object name;

    if (snprintf(text, sizeof text, "s/%s/%s", s->subfolder, entry->name) >= (int)sizeof text ||
        sl_object_name_parse(sl_view_of(text), &name, NULL) != SL_OK)
        return true;
    s->entries++;
    if (s->v->journal_identity == NULL)
        return false;
    SL_AUTO_FD file = { os, os->open(os->self, dir, entry->name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK,
                                     0, 0) };
    if (file.fd >= 0 && sl_journal_buffers_init(&buffers, NULL) == SL_OK &&
        sl_os_pread_all(os, file.fd, buffers.stored, SL_STORED_ENTRY_BYTES, 0) ==
            (ssize_t)SL_STORED_ENTRY_BYTES)
        for (s->keeper = 0; s->keeper < s->v->keeper_count; s->keeper++)
            if (sl_named_folder_is_entry_of_keeper(s->v, &s->v->keepers[s->keeper].id, &name,
                                                   &buffers))
                break;
    return needs_more_entries(s);
}

static bool examine_entries(struct search *s, int dir, const struct sl_os_entry *entry)
{
    s->subfolder = entry->name;
    visit_folder(s, dir, entry->name, O_NOFOLLOW, examine_entry);
    s->subfolder = NULL;
    return needs_more_entries(s);
}

static bool is_new_folder(struct search *s, int folder)
{
    const struct sl_os *os = sl_context_os(s->sl);
    struct stat st;

    if (s->seen_count == SEEN_MAX || os->fstat(os->self, folder, &st) != 0)
        return false;
    for (unsigned i = 0; i < s->seen_count; i++)
        if (s->seen[i].device == st.st_dev && s->seen[i].inode == st.st_ino)
            return false;
    s->seen[s->seen_count++] = (struct sl_folder_id){ st.st_dev, st.st_ino };
    return true;
}

static void warn_of_folder(const struct search *s, const char *path, size_t keeper)
{
    const char *alias = s->v->keepers[keeper].alias, *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    char id[SL_ID_TEXT];

    sl_id_text(&s->v->keepers[keeper].id, id);
    if (s->keeper == keeper)
        sl_warn(s->sl,
                SL_TAG("keeper-renamed", .keeper = alias, .file = sl_printable(name).text,
                       .wanted = id),
                _("'%s' is the renamed folder of keeper '%s'\n"
                  "  to use it, give it the name %s"),
                sl_printable(path).text, alias, id);
    else if (s->v->journal_identity == NULL) /* A kit cannot read an entry. */
        sl_warn(s->sl,
                SL_TAG("keeper-perhaps-renamed", .keeper = alias, .file = sl_printable(name).text,
                       .wanted = id),
                _("'%s' is the renamed folder of a keeper\n"
                  "  if it is the folder of '%s', give it the name %s"),
                sl_printable(path).text, alias, id);
}

static void examine_folder(struct search *s, int parent, const char *name, int flags,
                           const char *path)
{
    const struct sl_os *os = sl_context_os(s->sl);
    const char *slash = strrchr(path, '/');
    struct sl_id id;

    if (sl_named_folder_parse_name(slash != NULL ? slash + 1 : path, &id))
        return;
    SL_AUTO_FD folder = { os,
                          os->open(os->self, parent, name, O_RDONLY | O_DIRECTORY | flags, 0, 0) };
    if (folder.fd < 0)
        return;
    s->entries = 0;
    s->keeper = s->v->keeper_count;
    visit_folder(s, folder.fd, "s", O_NOFOLLOW, examine_entries);
    if (s->entries == 0 || !is_new_folder(s, folder.fd))
        return;
    for (size_t i = 0; i < s->v->keeper_count; i++)
        if ((s->wanted >> i & 1) != 0)
            warn_of_folder(s, path, i);
}

static bool examine_subfolder(struct search *s, int dir, const struct sl_os_entry *entry)
{
    char path[PATH_MAX];

    if ((entry->type == DT_DIR || entry->type == DT_UNKNOWN) &&
        snprintf(path, sizeof path, "%s/%s", s->path, entry->name) < (int)sizeof path)
        examine_folder(s, dir, entry->name, O_NOFOLLOW, path);
    return sl_check_cancelled(s->sl, NULL) == SL_OK;
}

static sl_rc search_folder(void *ctx, const char *path, struct sl_err *)
{
    struct search *s = ctx;

    s->path = path;
    visit_folder(s, SL_OS_CWD, path, 0, examine_subfolder);
    return SL_OK;
}

void sl_renamed_folders_warn_in(struct sl *sl, const struct sl_vault *v, uint32_t wanted,
                                const char *path)
{
    struct search s = { .sl = sl, .v = v, .wanted = wanted };

    examine_folder(&s, SL_OS_CWD, path, 0, path);
    (void)search_folder(&s, path, NULL);
}

void sl_renamed_folders_warn_on_disks(struct sl *sl, const struct sl_vault *v, uint32_t wanted)
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct search s = { .sl = sl, .v = v };

    for (size_t i = 0; i < v->keeper_count; i++)
        if (!sl_keeper_is_server_url(v->keepers[i].url))
            s.wanted |= wanted & UINT32_C(1) << i;
    if (s.wanted == 0 || sl_mounts_read(sl_context_os(sl), &mounts, NULL) != SL_OK)
        return;
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((s.wanted >> i & 1) != 0 && !sl_mounts_is_remote_or_fuse(&mounts, v->keepers[i].url))
            (void)search_folder(&s, v->keepers[i].url, NULL);
    (void)sl_mounts_each_removable(&mounts, search_folder, &s, NULL);
}
