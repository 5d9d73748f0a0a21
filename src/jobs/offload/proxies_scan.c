/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the clips and sound of a card for its roll of proxy clips, and recognises the card later.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/clip_kind.h"
#include "card/notices.h"
#include "offload/proxies_internal.h"

/* The memory of an ordinary offload must not grow with the number of files. */
#define COPIED_FILES_MAX       20000u
/* A file of an unknown kind with this size may be a clip. Hardly any photo is so large. */
#define UNKNOWN_FILE_BYTES_MIN (128u << 20)

bool sl_proxy_is_sound_card(uint64_t sound_bytes, uint64_t other_bytes)
{
    return sound_bytes / 3 > other_bytes;
}

struct clip_scan {
    struct sl_proxy_roll *proxies;
    struct sl_proxy_scan *media;
    uint64_t sound_bytes, other_bytes;
    size_t last_folder; /* offset in `frame_folders` */
    struct sl_err cause;
};

static void note_frame_folder(struct clip_scan *scan, const char *path)
{
    struct sl_buf *folders = &scan->proxies->frame_folders;
    const char *slash = strrchr(path, '/');
    const struct sl_view folder =
        slash != NULL ? (struct sl_view){ (const uint8_t *)path, (size_t)(slash - path) }
                      : sl_view_of(".");

    if (scan->cause.rc != SL_OK ||
        (folders->len > 0 && sl_view_is(folder, (const char *)folders->at + scan->last_folder)))
        return;
    scan->last_folder = folders->len;
    if (sl_buf_put(folders, folder, &scan->cause) == SL_OK)
        (void)sl_buf_put(folders, (struct sl_view){ (const uint8_t *)"", 1 }, &scan->cause);
}

static void note_card_item(void *ctx, const struct sl_card_item *item)
{
    struct clip_scan *scan = ctx;

    if (item->type != SL_CARD_FILE || item->is_os_file)
        return;
    *(sl_proxy_pairs_is_audio(item->path) ? &scan->sound_bytes : &scan->other_bytes) +=
        item->stamp.size;
    /* Proxy clips are sent before the card's offload has named the deleted files. */
    if (sl_notices_is_in_trash(item->path))
        return;
    sl_proxy_scan_add_if_media(scan->media, item);
    if (scan->proxies->mode != SL_PROXY_SHRINK)
        return;
    const enum sl_clip_kind kind = sl_clip_kind_of(item->path);
    if (kind == SL_CLIP_KIND_FRAME)
        note_frame_folder(scan, item->path);
    else if (kind == SL_CLIP_KIND_NONE && item->stamp.size >= UNKNOWN_FILE_BYTES_MIN &&
             scan->cause.rc == SL_OK)
        (void)sl_buf_put(&scan->proxies->unknown_files,
                         (struct sl_view){ (const uint8_t *)item->path, strlen(item->path) + 1 },
                         &scan->cause);
}

static sl_rc open_and_identify_card(struct sl_proxy_roll *proxies,
                                    const struct sl_card_observer *observer,
                                    struct sl_card_identity *ret, struct sl_err *err)
{
    const struct sl_offload_args *args = &proxies->args;

    sl_card_free(SL_TAKE(proxies->card));
    SL_TRY(sl_card_open(args->os, args->card, &proxies->card, err));
    sl_card_set_spill(proxies->card,
                      sl_scratch_spill_in_home(&proxies->scratch, args->dry_run ? NULL : args->home,
                                               args->vault));
    if (args->low_memory)
        sl_card_use_less_memory(proxies->card);
    SL_TRY(sl_card_exclude_paths(proxies->card, proxies->leave_out, proxies->leave_out_count, err));
    sl_card_allow_bad_areas(proxies->card);
    return sl_card_identify(proxies->card, observer, ret, err);
}

sl_rc sl_proxy_roll_fail_card_removed(struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_MISSING, SL_TAG("proxies-card-removed"),
        _("the card was removed while proxy clips were being generated: the finished ones are "
          "kept"));
}

sl_rc sl_proxy_roll_reopen_card(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    struct sl_card_identity now;
    const bool is_same = open_and_identify_card(proxies, NULL, &now, NULL) == SL_OK &&
                         memcmp(now.card, proxies->identity, sizeof now.card) == 0;

    sl_wipe(&now, sizeof now);
    return is_same ? SL_OK : sl_proxy_roll_fail_card_removed(err);
}

sl_rc sl_proxy_roll_scan_card(struct sl_proxy_roll *proxies, struct sl_err *err)
{
    SL_AUTO_FREE(proxy_scan) *media = NULL;
    struct sl_card_identity identity;

    proxies->frame_folders = sl_buf_upto(SIZE_MAX / 2);
    proxies->unknown_files = sl_buf_upto(SIZE_MAX / 2);
    SL_TRY(sl_proxy_scan_new(&media, err));
    sl_proxy_scan_for_proxy_roll(media, proxies->mode == SL_PROXY_COPY ? COPIED_FILES_MAX : 0);
    struct clip_scan scan = { .proxies = proxies, .media = media };
    SL_TRY(open_and_identify_card(proxies, &(struct sl_card_observer){ note_card_item, &scan },
                                  &identity, err));
    memcpy(proxies->identity, identity.card, sizeof proxies->identity);
    proxies->card_bytes = identity.totals.bytes;
    sl_wipe(&identity, sizeof identity);
    if (scan.cause.rc != SL_OK)
        return sl_fail_from(err, scan.cause.rc, &scan.cause);
    proxies->is_sound_card = sl_proxy_is_sound_card(scan.sound_bytes, scan.other_bytes);
    SL_TRY(sl_proxy_pairs_find(media, &proxies->clips, err));
    const size_t count = proxies->clips.count + 1;
    proxies->stored = calloc(count, sizeof *proxies->stored);
    proxies->stored_paths = calloc(count, sizeof *proxies->stored_paths);
    if (proxies->mode == SL_PROXY_SHRINK) {
        proxies->problems = calloc(count, sizeof *proxies->problems);
        SL_TRY(sl_check_alloc(proxies->problems, err));
    }
    return proxies->stored != NULL && proxies->stored_paths != NULL ? SL_OK : sl_fail_memory(err);
}
