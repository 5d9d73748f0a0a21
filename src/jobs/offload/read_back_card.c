/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The card's part of a guided offload (PAGE-7): notices that the card is out, recognises it when it
 * is back, and reads all of it again. The digest of that reading must equal the digest of the
 * names, sizes and hashes that went into the roll's manifest.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/mounts.h"
#include "offload/internal.h"

/* ---- out and in ---- */

/* Only a file with content shows that the card is in: a browser keeps the listing in memory. */
static void choose_file(struct offload *o, struct sl_card_item *item)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = sl_card_walk_new(o->card, &walk, NULL) == SL_OK;

    memcpy(o->unplug->card_file, ".", sizeof ".");
    while (more && sl_card_next(walk, item, &more, NULL) == SL_OK && more)
        if (item->type == SL_CARD_FILE && item->stamp.size > 0 && !item->of_system) {
            memcpy(o->unplug->card_file, item->path, item->path_bytes + 1);
            return;
        }
}

void sl_unplug_release_card(struct offload *o)
{
    choose_file(o, o->reader.item);
    sl_wipe(o->reader.item, sizeof *o->reader.item);
    sl_offload_close_card(o);
}

static bool is_missing_at(const struct offload *o, const char *path)
{
    const struct sl_os *os = o->os;
    const struct unplug *u = o->unplug;
    SL_AUTO_FD top = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };
    SL_AUTO_FD file = { os, -1 };
    uint8_t byte = 0;

    if (top.fd >= 0)
        file.fd = os->open(os->self, top.fd, u->card_file, O_RDONLY | O_NONBLOCK, 0, 0);
    if (file.fd >= 0 && sl_os_pread_all(os, file.fd, &byte, 1, 0) >= 0)
        return false;
    return errno == ENOENT || errno == ENODEV; /* a card that merely fails is still in */
}

bool sl_unplug_card_is_gone(const struct offload *o)
{
    return is_missing_at(o, o->unplug->card_path);
}

/* Opens the card as the offload did. SL_E_BROKEN: its listing or its samples are different. */
static sl_rc open_same(const struct offload *o, const char *path, struct sl_card **ret,
                       struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct sl_card_identity now;

    SL_TRY(sl_card_open(o->os, path, &card, err));
    sl_card_put_aside(card, o->aside);
    if (o->in->low_memory)
        sl_card_read_less(card);
    SL_TRY(sl_card_identify(card, NULL, &now, err));
    const bool same = memcmp(now.card, o->identity.card, sizeof now.card) == 0;
    if (!same && strcmp(path, o->unplug->card_path) == 0 &&
        memcmp(now.walk, o->identity.walk, sizeof now.walk) == 0)
        o->unplug->other_data = true;
    /* FAT has no time zone, so all times may have shifted since the roll was started. */
    sl_card_see_as(card, (int64_t)((uint64_t)o->state.clock_s - (uint64_t)now.clock_s), false);
    sl_wipe(&now, sizeof now);
    if (!same)
        return sl_fail(err, SL_E_BROKEN,
                       _("this is another card, or the card was changed after it was copied: "
                         "offload it again"));
    *ret = SL_TAKE(card);
    return SL_OK;
}

bool sl_unplug_card_is_back(const struct offload *o)
{
    SL_AUTO_FREE(card) *card = NULL;

    return open_same(o, o->unplug->card_path, &card, NULL) == SL_OK;
}

struct search {
    const struct offload *o;
    char found[SL_PATH_MAX + 1];
};

static sl_rc look_on_drive(void *who, const char *top, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    struct search *s = who;

    (void)err;
    if (!is_missing_at(s->o, top) && open_same(s->o, top, &card, NULL) == SL_OK)
        (void)snprintf(s->found, sizeof s->found, "%s", top);
    return SL_OK;
}

bool sl_unplug_find_card(const struct offload *o, char ret[SL_PATH_MAX + 1])
{
    SL_AUTO_CLEAR(mounts) mounts = { 0 };
    struct search s = { .o = o };

    if (sl_mounts_read(o->os, &mounts, NULL) != SL_OK ||
        sl_mounts_plugged(&mounts, look_on_drive, &s, NULL) != SL_OK || s.found[0] == '\0')
        return false;
    memcpy(ret, s.found, sizeof s.found);
    return true;
}

/* ---- reading it again ---- */

static sl_rc hash_file(struct offload *o, struct sl_second *second, const struct sl_card_item *item,
                       uint8_t ret[SL_SHA256_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *hash = NULL;
    size_t got = 0;

    SL_TRY(sl_sha256_new(&hash, err));
    for (uint64_t at = 0; at < item->stamp.size; at += got) {
        const uint8_t *piece = NULL;
        SL_TRY(sl_reporter_go_on(o->in->voice, err));
        SL_TRY(sl_second_read(second, sl_card_path(item), &item->stamp, at, item->stamp.size - at,
                              &piece, &got, err));
        sl_sha256_put(hash, (struct sl_view){ piece, got });
        sl_read_back_progress(o, got);
    }
    sl_sha256_now(hash, ret);
    return SL_OK;
}

static sl_rc compare_card(struct offload *o, struct sl_card_item *item, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    SL_AUTO_FREE(second) *second = NULL;
    SL_AUTO_FREE(sha256) *digest = NULL;
    uint8_t all[SL_SHA256_BYTES];

    SL_TRY(open_same(o, o->unplug->card_path, &card, err));
    SL_TRY(sl_card_walk_new(card, &walk, err));
    SL_TRY(sl_second_new(card, &second, err));
    SL_TRY(sl_sha256_new(&digest, err));
    for (;;) {
        uint8_t content[SL_SHA256_BYTES] = { 0 };
        bool more = false;
        SL_TRY(sl_card_next(walk, item, &more, err));
        if (!more)
            break;
        if (item->type == SL_CARD_FILE && !item->of_system)
            SL_TRY(hash_file(o, second, item, content, err));
        sl_digest_card_item(digest, item, o->state.steady, content);
    }
    sl_reader_digest_now(digest, 0, none, all);
    o->unplug->other_data = memcmp(all, o->state.digest, sizeof all) != 0;
    if (!o->unplug->other_data)
        return SL_OK;
    return sl_fail(err, SL_E_BROKEN,
                   _("the card gave different data when it was read again: it is another card, or "
                     "the card or its reader is faulty; try another reader, and run the same "
                     "offload again"));
}

void sl_read_back_card(struct offload *o)
{
    struct unplug *u = o->unplug;
    const sl_rc rc = compare_card(o, o->reader.item, &u->card_error);

    sl_wipe(o->reader.item, sizeof *o->reader.item);
    sl_wipe_stack_deep();
    if (rc == SL_OK)
        u->card = CARD_SAME;
    else if (rc != SL_E_CANCELLED && !sl_unplug_card_is_gone(o))
        u->card = CARD_DIFFERS;
}
