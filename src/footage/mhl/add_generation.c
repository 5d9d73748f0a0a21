/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds a generation (a new checksum manifest) to each ASC MHL history during a check. It keeps a
 * stack of the histories being written, from the card's root down to the current folder.
 */
#include "mhl/add_generation.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "mhl/internal.h"
#include "mhl/paths.h"
#include "mhl/save_generation.h"
#include "mhl/text.h"

/* Holds the new manifest that is being written for one history. */
struct generation {
    struct sl_mhl_history *history; /* owned by the check; valid while the walk is in its folder */
    struct sl_mhl_writer *writer;   /* NULL if this generation was cancelled */
    struct sl_mhl_saver *saver;
    struct sl_mhl_chain chain;
    int64_t mtime_s; /* modification time of the history's folder */
};

struct sl_mhl_generation_adder {
    struct sl_mhl_generation_adder_args args;
    struct generation *open;
    size_t count, capacity;
    uint64_t written;
};

sl_rc sl_mhl_generation_adder_new(const struct sl_mhl_generation_adder_args *args,
                                  struct sl_mhl_generation_adder **ret, struct sl_err *err)
{
    struct sl_mhl_generation_adder *adder = calloc(1, sizeof *adder);

    SL_TRY(sl_check_alloc(adder, err));
    adder->args = *args;
    *ret = adder;
    return SL_OK;
}

static void generation_clear(struct generation *gen)
{
    sl_mhl_writer_free(gen->writer);
    sl_mhl_saver_free(gen->saver);
    sl_mhl_chain_clear(&gen->chain);
    gen->writer = NULL;
    gen->saver = NULL;
}

void sl_mhl_generation_adder_free(struct sl_mhl_generation_adder *adder)
{
    if (adder == NULL)
        return;
    while (adder->count > 0)
        generation_clear(&adder->open[--adder->count]);
    free(adder->open);
    free(adder);
}

static struct sl_view history_root_path(const struct generation *gen)
{
    return gen->history->root.len > 0 ? sl_buf_view(&gen->history->root) : SL_MHL_PATH_DOT;
}

/* Cancels the new manifest at stack position `index`. Those of the parent folders are cancelled
 * too, because they would have to refer to it. */
static void cancel_manifests_upwards(struct sl_mhl_generation_adder *adder, size_t index,
                                     const struct sl_err *reason)
{
    struct sl_err below;

    (void)sl_fail(&below, reason->rc,
                  _("the checksum manifests (MHL) of a subfolder could not be updated"));
    for (size_t i = index + 1; i-- > 0;) {
        struct generation *gen = &adder->open[i];
        if (gen->writer == NULL && i != index)
            continue;
        generation_clear(gen);
        adder->args.on_not_written(adder->args.ctx, history_root_path(gen),
                                   i == index ? reason : &below);
    }
}

/* ---- starting a new manifest ---- */

/* Returns the folder name that appears between the number and the date in the newest manifest's
 * file name. The folder's current name is not used, because a disk may be mounted under any
 * name. */
static struct sl_view folder_name_from_chain(const struct sl_mhl_chain *c)
{
    static const struct sl_view fallback = { (const uint8_t *)"footage", 7 };
    const size_t suffix_len = sizeof "_2026-11-28_080901Z.mhl" - 1;

    if (c->count == 0)
        return fallback;
    const char *name = c->links[c->count - 1].path;
    const char *from = strchr(name, '_');
    size_t len = strlen(name), prefix_len = from != NULL ? (size_t)(from + 1 - name) : len;
    if (prefix_len + suffix_len >= len || name[len - suffix_len] != '_' || name[len - 5] != 'Z')
        return fallback;
    return (struct sl_view){ (const uint8_t *)name + prefix_len, len - suffix_len - prefix_len };
}

static sl_rc begin_writing_next_manifest(struct sl_mhl_generation_adder *adder,
                                         struct generation *gen, struct sl_err *err)
{
    const struct sl_mhl_chain *old_chain = &gen->history->chain;
    SL_AUTO_FD folder = { .os = adder->args.os, .fd = -1 };
    struct sl_mhl_writer_args args = adder->args.write;
    char name[SL_NAME_MAX + 1];

    if (!gen->history->intact || !gen->history->has_chain)
        return sl_fail(err, SL_E_BROKEN,
                       _("the folder's earlier checksum manifests (MHL) are damaged"));
    for (size_t i = 0; i < old_chain->count; i++)
        SL_TRY(sl_mhl_chain_add(&gen->chain, &old_chain->links[i], err));
    uint32_t number = old_chain->count > 0 ? old_chain->links[old_chain->count - 1].number + 1 : 1;
    SL_TRY(sl_mhl_make_manifest_name(number, folder_name_from_chain(old_chain), args.now_s, name,
                                     err));
    folder.fd = sl_card_open_path(adder->args.card, history_root_path(gen), O_DIRECTORY);
    if (folder.fd < 0)
        return sl_fail_errno(err,
                             _("the folder with the checksum manifests (MHL) cannot be opened"));
    SL_TRY(sl_mhl_saver_new(adder->args.os, folder.fd, name, &gen->saver, err));
    struct sl_mhl_sink sink = sl_mhl_saver_get_sink(gen->saver);
    args.transfer = false;
    args.ignore = &gen->history->ignore;
    SL_TRY(sl_mhl_writer_new(&args, &sink, &gen->writer, err));
    return sl_mhl_writer_add_folder(gen->writer, SL_MHL_PATH_DOT, gen->mtime_s, err);
}

/* ---- finishing a new manifest ---- */

static sl_rc add_reference_to_parent(struct sl_mhl_generation_adder *adder,
                                     const struct generation *gen,
                                     const struct sl_mhl_folder_hashes *hashes, struct sl_err *err)
{
    const struct generation *parent = adder->count > 0 ? &adder->open[adder->count - 1] : NULL;
    const struct sl_mhl_chain_link *link = &gen->chain.links[gen->chain.count - 1];
    SL_AUTO_CLEAR(buf) manifest = sl_buf_upto((size_t)2 * SL_PATH_MAX);
    struct sl_view relative;

    if (parent == NULL || parent->writer == NULL ||
        !sl_mhl_history_covers_path(parent->history, sl_buf_view(&gen->history->root), &relative))
        return SL_OK;
    SL_TRY(sl_buf_put(&manifest, relative, err));
    SL_TRY(sl_mhl_put_text(&manifest, "/ascmhl/", err));
    SL_TRY(sl_mhl_put_text(&manifest, link->path, err));
    return sl_mhl_writer_add_nested_history(parent->writer, relative, gen->mtime_s, hashes,
                                            sl_buf_view(&manifest), link->c4, err);
}

static void commit_deepest_generation(struct sl_mhl_generation_adder *adder)
{
    struct generation *gen = &adder->open[adder->count - 1];
    struct sl_mhl_folder_hashes hashes;
    struct sl_err err = { 0 };

    if (gen->writer != NULL && gen->history->folders_differ && !adder->args.accept_folders) {
        (void)sl_fail(
            &err, SL_E_BROKEN,
            _("the folders differ from their checksum manifest, and writing a new manifest would "
              "hide the difference\n"
              "  to write it anyway, use --accept-folders"));
        cancel_manifests_upwards(adder, adder->count - 1, &err);
    }
    if (gen->writer != NULL) {
        sl_rc rc = sl_mhl_writer_end(gen->writer, &hashes, &err);
        if (rc == SL_OK)
            rc = sl_mhl_saver_commit(gen->saver, &gen->chain, &err);
        if (rc != SL_OK)
            cancel_manifests_upwards(adder, adder->count - 1, &err);
    }
    adder->count--;
    if (gen->writer != NULL) {
        adder->written++;
        if (add_reference_to_parent(adder, gen, &hashes, &err) != SL_OK)
            cancel_manifests_upwards(adder, adder->count - 1, &err);
    }
    generation_clear(gen);
}

sl_rc sl_mhl_generation_commit_finished(struct sl_mhl_generation_adder *adder,
                                        struct sl_view next_path, struct sl_err *err)
{
    struct sl_view relative;

    if (adder->count == 0 ||
        sl_mhl_history_covers_path(adder->open[adder->count - 1].history, next_path, &relative))
        return SL_OK;
    SL_TRY(sl_mhl_check_report_finished_folders(adder->args.check, next_path, err));
    while (adder->count > 0 &&
           !sl_mhl_history_covers_path(adder->open[adder->count - 1].history, next_path, &relative))
        commit_deepest_generation(adder);
    return SL_OK;
}

sl_rc sl_mhl_generation_commit_all(struct sl_mhl_generation_adder *adder, struct sl_err *err)
{
    SL_TRY(
        sl_mhl_check_report_finished_folders(adder->args.check, (struct sl_view){ NULL, 0 }, err));
    while (adder->count > 0)
        commit_deepest_generation(adder);
    return SL_OK;
}

/* ---- adding folders and files to the new manifests ---- */

sl_rc sl_mhl_generation_enter_folder(struct sl_mhl_generation_adder *adder,
                                     const struct sl_card_item *item, struct sl_err *err)
{
    struct sl_view path = sl_card_item_path(item), relative;
    struct generation fresh = { .history = sl_mhl_find_open_history(adder->args.check, path),
                                .mtime_s = item->stamp.mtime_s };
    struct sl_err cause = { 0 };
    void *at = adder->open;

    if (fresh.history != NULL && (fresh.history->has_chain || fresh.history->generations > 0)) {
        SL_TRY(sl_array_grow(&at, adder->count, &adder->capacity, sizeof *adder->open, err));
        adder->open = at;
        adder->open[adder->count++] = fresh;
        if (begin_writing_next_manifest(adder, &adder->open[adder->count - 1], &cause) != SL_OK)
            cancel_manifests_upwards(adder, adder->count - 1, &cause);
        return SL_OK;
    }
    struct generation *gen = adder->count > 0 ? &adder->open[adder->count - 1] : NULL;
    if (gen == NULL || gen->writer == NULL ||
        !sl_mhl_history_covers_path(gen->history, path, &relative))
        return SL_OK;
    if (sl_mhl_writer_add_folder(gen->writer, relative, item->stamp.mtime_s, &cause) != SL_OK)
        cancel_manifests_upwards(adder, adder->count - 1, &cause);
    return SL_OK;
}

unsigned sl_mhl_generation_needed_hashes(const struct sl_mhl_generation_adder *adder,
                                         struct sl_view path)
{
    const struct generation *gen = adder->count > 0 ? &adder->open[adder->count - 1] : NULL;
    struct sl_view relative;

    if (gen == NULL || gen->writer == NULL ||
        !sl_mhl_history_covers_path(gen->history, path, &relative) ||
        sl_mhl_ignore_matches(&gen->history->ignore, relative, false))
        return 0;
    return adder->args.write.hashes;
}

void sl_mhl_generation_add_file(struct sl_mhl_generation_adder *adder,
                                const struct sl_card_item *item, const struct sl_digests *d,
                                enum sl_mhl_file_result result)
{
    struct sl_mhl_file_info file = { .size = item->stamp.size,
                                     .mtime_s = item->stamp.mtime_s,
                                     .digests = d,
                                     .action = sl_mhl_action_for_result(result) };
    struct sl_err cause = { 0 };

    if (sl_mhl_generation_needed_hashes(adder, sl_card_item_path(item)) == 0)
        return;
    struct generation *gen = &adder->open[adder->count - 1];
    (void)sl_mhl_history_covers_path(gen->history, sl_card_item_path(item), &file.path);
    if (sl_mhl_writer_add_file(gen->writer, &file, &cause) != SL_OK)
        cancel_manifests_upwards(adder, adder->count - 1, &cause);
}

uint64_t sl_mhl_generation_written_count(const struct sl_mhl_generation_adder *adder)
{
    return adder->written;
}
