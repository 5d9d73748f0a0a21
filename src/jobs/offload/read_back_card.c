/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The card's part of a guided offload (PAGE-7): notices that the card is removed, recognises it
 * when it is inserted again, and reads all of it again. The digest of that read must equal the
 * digest of the names, sizes and hashes that went into the roll's manifest (card_digest.c).
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "card/digests.h"
#include "offload/internal.h"

/* ---- detecting the card's removal and return ---- */

/* Only reading a file's content shows that the card is present, because a browser keeps the listing
 * in memory. */
static void choose_presence_test_file(struct offload *o, struct sl_card_item *item)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = sl_card_walk_new(o->card, &walk, NULL) == SL_OK;

    memcpy(o->unplug->card_file, ".", sizeof ".");
    while (more && sl_card_walk_next(walk, item, &more, NULL) == SL_OK && more)
        if (item->type == SL_CARD_FILE && item->stamp.size > 0 && !item->is_os_file) {
            memcpy(o->unplug->card_file, item->path, item->path_bytes + 1);
            return;
        }
}

void sl_unplug_close_card_for_removal(struct offload *o)
{
    choose_presence_test_file(o, o->reader.item);
    sl_wipe(o->reader.item, sizeof *o->reader.item);
    sl_offload_close_card(o);
}

static bool is_card_missing_at(const struct offload *o, const char *path)
{
    const struct sl_os *os = o->os;
    const struct unplug *u = o->unplug;
    SL_AUTO_FD root = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };
    SL_AUTO_FD file = { os, -1 };
    uint8_t byte = 0;

    if (root.fd >= 0)
        file.fd = os->open(os->self, root.fd, u->card_file, O_RDONLY | O_NONBLOCK, 0, 0);
    if (file.fd >= 0 && sl_os_pread_all(os, file.fd, &byte, 1, 0) >= 0)
        return false;
    /* Any other error means that the card is faulty but still present. */
    return errno == ENOENT || errno == ENODEV;
}

bool sl_unplug_card_is_gone(const struct offload *o)
{
    return is_card_missing_at(o, o->unplug->card_path);
}

/* Opens whichever card is at `path`, with the offload's settings. */
static sl_rc identify_card_at(const struct offload *o, const char *path, struct sl_card **card,
                              struct sl_card_identity *ret, struct sl_err *err)
{
    SL_TRY(sl_card_open(o->os, path, card, err));
    sl_card_set_spill(*card, o->spill);
    if (o->args->low_memory)
        sl_card_use_less_memory(*card);
    return sl_card_identify(*card, NULL, ret, err);
}

/* The same listing with other samples suggests a misread, unless it is another card of the
 * evening. */
static void note_if_content_differs(const struct offload *o, const char *path,
                                    const struct sl_card_identity *now)
{
    if (sl_unplug_card_with_identity(o->unplug->evening, now) == NULL &&
        strcmp(path, o->unplug->card_path) == 0 &&
        memcmp(now->walk_hash, o->identity.walk_hash, sizeof now->walk_hash) == 0)
        o->unplug->content_differs = true;
}

const struct evening_card *sl_unplug_recognise_card(const struct offload *o)
{
    const struct waiting_cards waiting = sl_unplug_waiting_cards(o->unplug->evening);
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity now;

    if (identify_card_at(o, o->unplug->card_path, &card, &now, NULL) != SL_OK)
        return NULL;
    for (size_t i = 0; i < waiting.count; i++)
        note_if_content_differs(waiting.at[i], o->unplug->card_path, &now);
    const struct evening_card *found = sl_unplug_card_with_identity(o->unplug->evening, &now);
    sl_wipe(&now, sizeof now);
    return found;
}

/* Returns SL_E_BROKEN if the card's identity (listing and samples) is different. */
static sl_rc open_card_if_same(const struct offload *o, const char *path, struct sl_card **ret,
                               struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity now;

    SL_TRY(identify_card_at(o, path, &card, &now, err));
    const bool same = memcmp(now.card, o->identity.card, sizeof now.card) == 0;
    note_if_content_differs(o, path, &now);
    /* FAT has no time zone, so all times may have shifted since the roll was started. */
    sl_card_set_listing_options(
        card, (int64_t)((uint64_t)o->state.clock_s - (uint64_t)now.first_mtime_s), false);
    sl_wipe(&now, sizeof now);
    if (!same)
        return sl_fail_as(err, SL_E_BROKEN, SL_TAG("card-changed"),
                          _("this is another card, or the card was changed after it was copied: "
                            "offload it again"));
    *ret = SL_TAKE(card);
    return SL_OK;
}

bool sl_unplug_card_is_back(const struct offload *o)
{
    SL_AUTO_FREE(card) *card = NULL;

    return open_card_if_same(o, o->unplug->card_path, &card, NULL) == SL_OK;
}

struct search {
    const struct offload *o;
    char found[SL_PATH_MAX + 1];
};

static sl_rc search_drive_for_card(void *ctx, const char *root, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct search *s = ctx;

    (void)err;
    if (!is_card_missing_at(s->o, root) && open_card_if_same(s->o, root, &card, NULL) == SL_OK)
        (void)snprintf(s->found, sizeof s->found, "%s", root);
    return SL_OK;
}

bool sl_unplug_find_card(const struct offload *o, char ret[SL_PATH_MAX + 1])
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct search s = { .o = o };

    if (sl_mounts_read(o->os, &mounts, NULL) != SL_OK ||
        sl_mounts_each_removable(&mounts, search_drive_for_card, &s, NULL) != SL_OK ||
        s.found[0] == '\0')
        return false;
    memcpy(ret, s.found, sizeof s.found);
    return true;
}

/* ---- reading the card again ---- */

static sl_rc hash_file(struct offload *o, struct sl_second_read *second,
                       const struct sl_card_item *item, uint8_t ret[SL_CONTENT_XXH128_BYTES],
                       struct sl_err *err)
{
    SL_AUTO_FREE(digest_set) *hash = NULL;
    struct sl_digests digests;
    size_t got = 0;

    SL_TRY(sl_digest_set_new(&hash, err));
    SL_TRY(sl_digest_set_start(hash, SL_HASH_BIT(SL_HASH_XXH128), err));
    for (uint64_t at = 0; at < item->stamp.size; at += got) {
        const uint8_t *piece = NULL;
        SL_TRY(sl_reporter_check_cancelled(o->args->reporter, err));
        SL_TRY(sl_second_read_range(second, sl_card_item_path(item), &item->stamp, at,
                                    item->stamp.size - at, &piece, &got, err));
        sl_digest_set_update(hash, (struct sl_view){ piece, got });
        sl_offload_report_card_read_back(o, got);
    }
    sl_digest_set_finish(hash, &digests);
    memcpy(ret, digests.at[SL_HASH_XXH128], SL_CONTENT_XXH128_BYTES);
    return SL_OK;
}

static sl_rc compare_card_with_roll(struct offload *o, struct sl_card *card,
                                    struct sl_card_item *item, struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    SL_AUTO_FREE(second_read) *second = NULL;
    SL_AUTO_FREE(sha256) *digest = NULL;
    uint8_t copied[SL_SHA256_BYTES], read_again[SL_SHA256_BYTES];

    SL_TRY(sl_card_walk_new(card, &walk, err));
    SL_TRY(sl_second_read_new(card, &second, err));
    SL_TRY(sl_sha256_new(&digest, err));
    for (;;) {
        uint8_t content[SL_CONTENT_XXH128_BYTES] = { 0 };
        bool more = false;
        SL_TRY(sl_card_walk_next(walk, item, &more, err));
        if (!more)
            break;
        /* The copying recorded such a file without content. Do not try it again. */
        if (item->type == SL_CARD_FILE && sl_unreadable_has_path(o, sl_card_item_path(item)))
            item->type = SL_CARD_UNREADABLE;
        if (item->type == SL_CARD_FILE && !item->is_os_file)
            SL_TRY(hash_file(o, second, item, content, err));
        sl_offload_add_card_item_to_digest(digest, item, o->state.stable_digest,
                                           (struct sl_view){ content, sizeof content });
    }
    sl_sha256_get_digest(o->reader.read_back_digest, copied);
    sl_sha256_get_digest(digest, read_again);
    o->unplug->content_differs = memcmp(copied, read_again, sizeof copied) != 0;
    if (!o->unplug->content_differs)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_BROKEN, SL_TAG("card-reads-differ"),
        _("the card gave different data when it was read again: it is another card, or "
          "the card or its reader is faulty; try another reader, and run the same "
          "offload again"));
}

void sl_unplug_verify_card(struct offload *o)
{
    struct unplug *u = o->unplug;
    SL_AUTO_FREE(card) *card = NULL;

    sl_rc rc = open_card_if_same(o, u->card_path, &card, &u->card_error);
    if (rc == SL_OK)
        rc = compare_card_with_roll(o, card, o->reader.item, &u->card_error);
    sl_offload_expect_card_read_back(o, false);
    sl_wipe(o->reader.item, sizeof *o->reader.item);
    sl_wipe_stack_deep();
    if (rc == SL_OK)
        u->card = CARD_SAME;
    else if (rc != SL_E_CANCELLED && (u->is_local || !sl_unplug_card_is_gone(o)))
        u->card = CARD_DIFFERS;
}

/* Where the cache cannot be bypassed, a second read would only take time. */
void sl_unplug_reread_card_in_place(struct offload *o)
{
    struct unplug *u = o->unplug;
    struct sl_os_space space = { 0 };

    if (o->os->cannot_bypass_cache ||
        (o->os->space(o->os->self, sl_card_fd(o->card), &space) == 0 && space.in_browser))
        return;
    o->read_back.done_bytes = 0;
    o->read_back.all_bytes = o->identity.totals.bytes;
    sl_offload_expect_card_read_back(o, true);
    const sl_rc rc = compare_card_with_roll(o, o->card, o->reader.item, &u->card_error);
    sl_wipe(o->reader.item, sizeof *o->reader.item);
    sl_wipe_stack_deep();
    sl_offload_expect_card_read_back(o, false);
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_verdict_set_reason_from(&u->card_facts, SL_UNSAFE_CARD_DIFFERS, &u->card_error);
}
