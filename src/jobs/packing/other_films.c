/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches each disk for the keeper of another film, which needs no key. The other films of this
 * key folder then give the names.
 */
#include "packing/other_films.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/system_files.h"
#include "user_files/ancestors.h"

#define DEPTH_MAX 8u
#define DIR_FLAGS (O_RDONLY | O_DIRECTORY | O_NOFOLLOW)

struct stranger { /* another film's keeper */
    struct sl_id id;
    unsigned disk;
    bool is_named;
};

struct search {
    struct sl_source *source;
    const struct sl_os *os;
    uint32_t disks;
    unsigned disk; /* the one that is being searched */
    struct sl_buf strangers;
    struct sl_wrap *result;
    size_t capacity;
};

static sl_rc add_film(struct search *s, unsigned disk, const char *name, struct sl_err *err)
{
    struct sl_wrap *to = s->result;

    for (size_t i = 0; i < to->other_film_count; i++)
        if (to->other_films[i].keeper == disk && strcmp(to->other_films[i].name, name) == 0)
            return SL_OK;
    SL_TRY(sl_array_grow((void **)&to->other_films, to->other_film_count, &s->capacity,
                         sizeof *to->other_films, err));
    struct sl_wrap_other_film *film = &to->other_films[to->other_film_count++];
    film->keeper = disk;
    (void)snprintf(film->name, sizeof film->name, "%s", name);
    return SL_OK;
}

/* ---- searching a disk ---- */

static sl_rc fail_to_search(const struct search *s, struct sl_err *err)
{
    return sl_fail_errno(err, _("cannot search the disk of keeper '%s' for other films"),
                         s->source->prod->vault->keepers[s->disk].alias);
}

/* A copy of a keeper's folder has something after its id. Apps name their caches alike, but those
 * have no folder of entries. */
static bool is_keeper_folder(const struct search *s, int dir, const char *name, struct sl_id *ret)
{
    struct stat st;
    const struct sl_view id = { (const uint8_t *)name, strnlen(name, SL_ID_TEXT - 1) };

    return sl_id_parse(id, ret, NULL) == SL_OK &&
           (dir < 0 || s->os->fstatat(s->os->self, dir, "s", &st) == 0);
}

static sl_rc search_folder(struct search *s, int parent, const char *name, unsigned depth,
                           struct sl_err *err)
{
    const struct sl_vault *v = s->source->prod->vault;
    SL_AUTO_FD dir = { s->os, s->os->open(s->os->self, parent, name, DIR_FLAGS, 0, 0) };
    struct stranger found = { .disk = s->disk };
    struct sl_os_entry entry;
    ssize_t got = 0;

    if (dir.fd < 0 && (errno == ENOTDIR || errno == ELOOP || errno == ENOENT))
        return SL_OK;
    if (dir.fd < 0 && errno != EACCES)
        return fail_to_search(s, err);
    if (is_keeper_folder(s, dir.fd, name, &found.id)) {
        for (size_t i = 0; i < v->keeper_count; i++)
            if (sl_id_equal(&v->keepers[i].id, &found.id))
                return SL_OK;
        return sl_buf_put(&s->strangers, (struct sl_view){ (const uint8_t *)&found, sizeof found },
                          err);
    }
    while (dir.fd >= 0 && depth < DEPTH_MAX &&
           (got = s->os->list(s->os->self, dir.fd, &entry, 1)) > 0) {
        SL_TRY(sl_reporter_check_cancelled(&s->source->prod->reporter, err));
        if ((entry.type == DT_DIR || entry.type == DT_UNKNOWN) &&
            !sl_system_files_match_path(entry.name))
            SL_TRY(search_folder(s, dir.fd, entry.name, depth + 1, err));
    }
    return got < 0 ? fail_to_search(s, err) : SL_OK;
}

/* A keeper in a folder of the computer's own disk shares only that folder. */
static sl_rc search_if_top(void *ctx, const struct sl_ancestor *at, struct sl_err *err)
{
    return at->depth == 1 || at->is_portable ? search_folder(ctx, at->fd, ".", 0, err) : SL_OK;
}

/* ---- the films of this key folder ---- */

static bool get_device(const struct sl_os *os, struct sl_keeper *k, uint64_t *ret)
{
    struct stat st;

    if (os->fstat(os->self, sl_keeper_folder_fd(k), &st) != 0)
        return false;
    *ret = st.st_dev;
    return true;
}

/* The user has declared that two folders are on one disk, and the system agrees. */
static bool shares_device(const struct search *s, const struct sl_vault *other, size_t keeper,
                          unsigned disk)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    char ours[SL_ALIAS_MAX + 1], theirs[sizeof ours];
    uint64_t devices[2];

    sl_keeper_get_label(s->source->prod->vault->keepers[disk].labels, "device", ours, sizeof ours);
    sl_keeper_get_label(other->keepers[keeper].labels, "device", theirs, sizeof theirs);
    return ours[0] != '\0' && strcmp(ours, theirs) == 0 &&
           !sl_keeper_is_server_url(other->keepers[keeper].url) &&
           sl_vault_open_keeper(s->os, other, keeper, false, &k, NULL) == SL_OK &&
           get_device(s->os, k, &devices[0]) &&
           get_device(s->os, sl_source_get_disk_keeper(s->source, disk), &devices[1]) &&
           devices[0] == devices[1];
}

/* A film under another passphrase keeps its name to itself. */
static sl_rc name_keepers_of_film(void *ctx, const char *alias, struct sl_err *err)
{
    struct search *s = ctx;
    const struct sl_production *prod = s->source->prod;
    struct stranger *strangers = (void *)s->strangers.at;
    SL_AUTO_FREE(vault) *other = NULL;

    if (strcmp(alias, prod->vault->alias) == 0 ||
        sl_home_load_vault_no_prompt(prod->home, alias, prod->passphrase, &other, NULL) != SL_OK ||
        memcmp(other->production, prod->vault->production, sizeof other->production) == 0)
        return SL_OK;
    for (size_t k = 0; k < other->keeper_count; k++) {
        for (size_t i = 0; i < s->strangers.len / sizeof *strangers; i++) {
            if (!sl_id_equal(&strangers[i].id, &other->keepers[k].id))
                continue;
            strangers[i].is_named = true;
            SL_TRY(add_film(s, strangers[i].disk, alias, err));
        }
        for (unsigned disk = 0; disk < prod->vault->keeper_count; disk++)
            if ((s->disks >> disk & 1) != 0 && shares_device(s, other, k, disk))
                SL_TRY(add_film(s, disk, alias, err));
    }
    return SL_OK;
}

static sl_rc search_disks(struct search *s, struct sl_err *err)
{
    const struct sl_production *prod = s->source->prod;

    for (s->disk = 0; s->disk < prod->vault->keeper_count; s->disk++)
        if ((s->disks >> s->disk & 1) != 0)
            SL_TRY(sl_ancestors_each_from(
                s->os, sl_keeper_folder_fd(sl_source_get_disk_keeper(s->source, s->disk)),
                search_if_top, s, err));
    SL_TRY(sl_home_list_productions(prod->home, name_keepers_of_film, s, err));
    const struct stranger *strangers = (const void *)s->strangers.at;
    for (size_t i = 0; i < s->strangers.len / sizeof *strangers; i++)
        if (!strangers[i].is_named)
            SL_TRY(add_film(s, strangers[i].disk, "", err));
    return SL_OK;
}

sl_rc sl_other_films_find(struct sl_source *source, uint32_t disks, struct sl_wrap *ret,
                          struct sl_err *err)
{
    struct search s = { .source = source,
                        .os = sl_context_os(source->sl),
                        .disks = disks,
                        .strangers = sl_buf_upto(SIZE_MAX / 2),
                        .result = ret };
    const sl_rc rc = search_disks(&s, err);

    sl_buf_clear(&s.strangers);
    return rc;
}
