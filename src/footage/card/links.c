/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets the system resolve a link, and looks for the result among the card's files and folders.
 * Comparing inodes instead of paths treats relative, absolute and chained links alike.
 */
#include "card/links.h"

#include <fcntl.h>
#include <string.h>

#include "card/internal.h"

/* Includes size and time, because some FUSE file systems reuse inode numbers. */
struct target {
    uint64_t device, inode, size, mtime_s, mtime_ns;
};

static struct target target_from_stat(const struct stat *st)
{
    return (struct target){ (uint64_t)st->st_dev, (uint64_t)st->st_ino, (uint64_t)st->st_size,
                            (uint64_t)st->st_mtim.tv_sec, (uint64_t)st->st_mtim.tv_nsec };
}

static int compare_link_targets(const void *a, const void *b, void *ctx)
{
    (void)ctx;
    return memcmp(a, b, sizeof(struct target));
}

static sl_rc list_possible_link_targets(struct sl_card *card, struct sl_table *targets,
                                        struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    struct stat st;
    bool more = true;
    sl_rc rc = sl_card_walk_new(card, &walk, err);

    while (rc == SL_OK && more) {
        rc = sl_card_walk_next(walk, &item, &more, err);
        if (rc != SL_OK || !more || sl_card_type_is_skipped(item.type) ||
            card->os->fstatat(card->os->self, card->root.fd, item.path, &st) != 0)
            continue;
        const struct target target = target_from_stat(&st);
        rc = sl_table_add(targets, &target, err);
    }
    sl_wipe(&item, sizeof item);
    SL_TRY(rc);
    return sl_table_sort(targets, compare_link_targets, NULL, err);
}

static bool stat_link_target(const struct sl_card *card, const char *link, struct stat *ret)
{
    const struct sl_os *os = card->os;

    if (os->cannot_bypass_cache) /* Windows would log in to any server that a link names. */
        return false;
    /* O_PATH does not open a device or block on a pipe. */
    SL_AUTO_FD end = { os, os->open(os->self, card->root.fd, link, O_PATH, 0, 0) };
    return end.fd >= 0 && os->fstat(os->self, end.fd, ret) == 0;
}

sl_rc sl_card_link_is_internal(struct sl_card *card, const struct sl_card_item *link,
                               struct sl_pager *pager, struct sl_table *targets, bool *ret,
                               struct sl_err *err)
{
    struct target found = { 0 };
    struct stat st;

    if (!stat_link_target(card, link->path, &st)) {
        *ret = false;
        return SL_OK;
    }
    if (targets->row_bytes == 0) {
        *targets = sl_table_new(pager, sizeof found);
        SL_TRY(list_possible_link_targets(card, targets, err));
    }
    const struct target wanted = target_from_stat(&st);
    const size_t row = sl_table_lower_bound(targets, &wanted, compare_link_targets, NULL);
    if (row < targets->count)
        sl_table_get(targets, row, &found);
    SL_TRY(sl_pager_status(pager, err));
    *ret = row < targets->count && compare_link_targets(&found, &wanted, NULL) == 0;
    return SL_OK;
}
