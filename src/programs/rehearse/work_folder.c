/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates the rehearsal's folder, tests its file system and free space, and removes it.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/own.h"
#include "base/user_paths.h"
#include "rehearse/folder_tree.h"
#include "rehearse/internal.h"
#include "user_files/ancestors.h"
#include "user_files/private_path.h"

#define PROBE_BYTES         8192u
#define PROBE_ALIGN         4096u
/* Extra disk space for the key folders, the spool, the journal and the manifests. */
#define MARGIN_BYTES        (256u << 20)
/* The disk space that a file needs in addition to its contents. */
#define FILE_OVERHEAD_BYTES 4096u

struct sl_work_path sl_rehearse_work_path(const struct sl_rehearsal *r, const char *name)
{
    struct sl_work_path ret;

    (void)snprintf(ret.path, sizeof ret.path, "%s/%s", r->work_dir.path, name);
    return ret;
}

/* ---- choosing the work folder ---- */

/* The keepers' paths are built from this one and stored. A relative path would be wrong when it is
 * later used from another directory. */
static sl_rc set_absolute_work_path(struct sl_rehearsal *r, const char *path, struct sl_err *err)
{
    if (path[0] == '/') {
        if (strlen(path) > SL_WORK_DIR_PATH_MAX)
            return sl_fail(err, SL_E_USAGE, _("the path of the rehearsal's folder is too long"));
        (void)snprintf(r->work_dir.path, sizeof r->work_dir.path, "%s", path);
        return SL_OK;
    }
    if (!sl_user_path_resolve(r->os, path, r->work_dir.path, SL_WORK_DIR_PATH_MAX + 1))
        return sl_fail(err, SL_E_USAGE,
                       _("cannot determine the full path of '%s'\n"
                         "  give the folder as a path that begins with /"),
                       sl_printable(path).text);
    return SL_OK;
}

static sl_rc generate_work_dir_path(struct sl_rehearsal *r, char *to, size_t capacity,
                                    struct sl_err *err)
{
    const char *parent = r->job->tmp != NULL ? r->job->tmp : sl_user_path_temp_folder();
    uint8_t random_bytes[8];

    if (r->os->random(r->os->self, random_bytes, sizeof random_bytes) != 0)
        return sl_fail_errno(err, _("cannot get random numbers"));
    int len = snprintf(to, capacity, "%s/safelight-rehearsal-%02x%02x%02x%02x%02x%02x%02x%02x",
                       parent, random_bytes[0], random_bytes[1], random_bytes[2], random_bytes[3],
                       random_bytes[4], random_bytes[5], random_bytes[6], random_bytes[7]);
    if (len < 0 || (size_t)len >= capacity)
        return sl_fail(err, SL_E_USAGE, _("the path of the rehearsal's folder is too long"));
    return SL_OK;
}

static sl_rc require_empty_work_dir(struct sl_rehearsal *r, struct sl_err *err)
{
    struct sl_os_entry entry;
    ssize_t count = r->os->list(r->os->self, r->work_dir.fd, &entry, 1);

    if (count < 0)
        return sl_fail_errno(err, _("the contents of folder '%s' cannot be listed"),
                             sl_printable(r->work_dir.path).text);
    if (count > 0)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("folder-not-empty"),
            _("'%s' is not empty\n"
              "  choose a new folder, because the rehearsal erases the folder that it uses"),
            sl_printable(r->work_dir.path).text);
    return SL_OK;
}

/* ---- testing the file system and its free space ---- */

static bool can_read_past_cache(const struct sl_os *os, int dir, const struct sl_os_space *space,
                                const char *name)
{
    SL_AUTO_FD direct = { os, -1 };
    SL_AUTO_FD buffered = { os, -1 };
    void *chunk = aligned_alloc(PROBE_ALIGN, PROBE_BYTES);

    if (!space->has_lower_cache)
        direct.fd = os->open(os->self, dir, name, O_RDONLY | O_DIRECT, 0, 0);
    bool ok = chunk != NULL && direct.fd >= 0 &&
              sl_os_pread_all(os, direct.fd, chunk, PROBE_BYTES, 0) == (ssize_t)PROBE_BYTES;
    free(chunk);
    if (ok)
        return true;
    buffered.fd = os->open(os->self, dir, name, O_RDONLY, 0, 0);
    return buffered.fd >= 0 && os->drop_cache(os->self, buffered.fd, 0, PROBE_BYTES) == 0;
}

/* Finds out whether the work folder supports hard links, and whether reads there can bypass the
 * cache, as verifying a copy requires. */
static sl_rc probe_file_system(struct sl_rehearsal *r, struct sl_err *err)
{
    static const uint8_t zeroes[PROBE_BYTES];
    const struct sl_os *os = r->os;
    SL_AUTO_FD fd = { os, -1 };
    struct sl_os_space space;
    int dir = r->work_dir.fd;

    fd.fd = os->open(os->self, dir, "probe", O_RDWR | O_CREAT | O_EXCL, 0600, 0);
    if (fd.fd < 0 || sl_os_pwrite_all(os, fd.fd, zeroes, sizeof zeroes, 0) != 0 ||
        os->fsync(os->self, fd.fd) != 0 || os->space(os->self, dir, &space) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), sl_printable(r->work_dir.path).text);
    r->work_dir.has_hard_links = os->linkat(os->self, dir, "probe", dir, "probe-2") == 0;
    r->work_dir.can_bypass_cache = !os->cannot_bypass_cache && !space.in_memory &&
                                   can_read_past_cache(os, dir, &space, "probe");
    if (r->work_dir.has_hard_links)
        (void)os->unlinkat(os->self, dir, "probe-2", 0);
    if (os->unlinkat(os->self, dir, "probe", 0) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), sl_printable(r->work_dir.path).text);
    return SL_OK;
}

sl_rc sl_rehearse_create_work_dir(struct sl_rehearsal *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;
    char name[SL_WORK_DIR_PATH_MAX + 1];
    const char *path = r->job->dir;

    if (path == NULL) {
        SL_TRY(generate_work_dir_path(r, name, sizeof name, err));
        path = name;
    }
    SL_TRY(set_absolute_work_path(r, path, err));
    if (r->job->card != NULL) /* The user's own footage is copied there. */
        SL_TRY(sl_private_path_check(r->sl, r->work_dir.path, err));
    r->work_dir.created = os->mkdirat(os->self, SL_OS_CWD, r->work_dir.path, 0700) == 0;
    if (!r->work_dir.created && errno != EEXIST)
        return sl_fail_errno(err, _("'%s' cannot be created"), sl_printable(r->work_dir.path).text);
    r->work_dir.fd = os->open(os->self, SL_OS_CWD, r->work_dir.path, O_RDONLY | O_DIRECTORY, 0, 0);
    if (r->work_dir.fd < 0)
        return sl_fail_errno(err, _("cannot open '%s'"), sl_printable(r->work_dir.path).text);
    if (!r->work_dir.created)
        SL_TRY(require_empty_work_dir(r, err));
    return probe_file_system(r, err);
}

/* Estimates the space that the card takes at all keepers together. It is rounded up to whole packs,
 * and each keeper stores one shard of each pack. */
static uint64_t estimate_keeper_space(uint64_t card_bytes)
{
    uint64_t packs = card_bytes / ((uint64_t)SL_REHEARSE_NEED * SL_SLICE_BYTES) + 3;

    /* The last pack of each part of a roll may be only partly full, and parts also end by time. */
    packs += packs / SL_PART_SHORT_PACKS_MAX + 1;
    return packs * SL_REHEARSE_KEEPERS * SL_SHARD_BYTES;
}

sl_rc sl_rehearse_check_free_space(struct sl_rehearsal *r, uint64_t card_bytes, uint64_t card_files,
                                   struct sl_err *err)
{
    struct sl_os_space space;
    char need_text[32], free_text[32];

    if (r->os->space(r->os->self, r->work_dir.fd, &space) != 0)
        return sl_fail_errno(err, _("cannot get the free space in '%s'"),
                             sl_printable(r->work_dir.path).text);
    uint64_t keeper_bytes = estimate_keeper_space(card_bytes);
    uint64_t need =
        2 * (card_bytes + card_files * FILE_OVERHEAD_BYTES) + keeper_bytes + MARGIN_BYTES;
    /* Add the copy of the keepers that is saved before a raid. With hard links, only the tampered
     * keeper needs a real copy. */
    need += r->work_dir.has_hard_links ? keeper_bytes / SL_REHEARSE_KEEPERS : keeper_bytes;
    /* Add the parcels. The keepers that are rebuilt from them take the place of the erased ones. */
    need += keeper_bytes / SL_REHEARSE_KEEPERS * SL_REHEARSE_NEED;
    (void)sl_rehearse_format_size(need, need_text);
    (void)sl_rehearse_format_size(space.free_bytes, free_text);
    if (space.free_bytes < need)
        return sl_fail(err, SL_E_SYSTEM,
                       _("the rehearsal needs %s of space in '%s', but only %s is free\n"
                         "  choose another folder with --dir, or use a smaller card"),
                       need_text, sl_printable(r->work_dir.path).text, free_text);
    sl_log(
        r->sl, SL_LEVEL_INFO,
        _("this rehearsal backs up a camera card, simulates three raids, and restores the footage\n"
          "  it runs in '%s' and needs %s there; %s is free"),
        sl_printable(r->work_dir.path).text, need_text, free_text);
    return SL_OK;
}

/* ---- removing the work folder ---- */

sl_rc sl_rehearse_remove_work_dir(struct sl_rehearsal *r, struct sl_err *err)
{
    static const char *const folders[] = {
        SL_WORK_CARD,        SL_WORK_AUDIO_CARD,    SL_WORK_CAPTURE,
        SL_WORK_ADMIN,       SL_WORK_PEOPLE,        SL_WORK_MAIL,
        SL_WORK_KEEPERS,     SL_WORK_SAVED_KEEPERS, SL_WORK_SAVED_PEOPLE,
        SL_WORK_KEEPER_COPY, SL_WORK_RESTORED,      SL_WORK_SEIZED,
        SL_WORK_FILM,        SL_WORK_FESTIVAL,      SL_WORK_EARLY_PEOPLE,
        SL_WORK_PARCELS,     SL_WORK_RECEIVED,      SL_ANCESTORS_REHEARSAL_MARK,
    };
    const struct sl_os *os = r->os;

    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
        SL_TRY(sl_tree_remove(os, r->work_dir.fd, folders[i], false, err));
    if (os->unlinkat(os->self, r->work_dir.fd, SL_WORK_SNAPSHOT, 0) != 0 && errno != ENOENT)
        return sl_fail_errno(err, _("cannot remove '%s'"), SL_WORK_SNAPSHOT);
    if (r->work_dir.created &&
        os->unlinkat(os->self, SL_OS_CWD, r->work_dir.path, AT_REMOVEDIR) != 0)
        return sl_fail_errno(err, _("cannot remove '%s'"), sl_printable(r->work_dir.path).text);
    return SL_OK;
}
