/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names, stores, finds and remembers the notices to kits.
 */
#include "home/kit_notices.h"

#include <stdio.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "durable/store.h"
#include "keeper/sets.h"

#define MEMORY_FOLDER "notices"

struct notice_path {
    char text[SL_ID_TEXT + 2];
};

/* `place` is the keeper's id, so that two disks have no name in common. */
static struct notice_path path_of(const uint8_t kit[SL_SIGN_PUBLIC_BYTES],
                                  const struct sl_id *place, struct sl_kit_notice notice)
{
    const uint8_t kind = (uint8_t)notice.kind;
    const struct sl_view pieces[] = { { &kind, 1 },
                                      { notice.subject.bytes, SL_ID_BYTES },
                                      { place->bytes, SL_ID_BYTES } };
    struct notice_path path = { "n/" };
    uint8_t mac[SL_SHA256_BYTES];
    struct sl_id name;

    sl_hmac_sha256_of_pieces((struct sl_view){ kit, SL_SIGN_PUBLIC_BYTES },
                             sl_view_of("safelight/1 notice"), pieces, 3, mac);
    memcpy(name.bytes, mac, sizeof name.bytes);
    sl_id_text(&name, path.text + 2);
    return path;
}

static sl_rc look_up(const struct sl_filestore *store, const char *path, struct sl_err *err)
{
    return store != NULL ? sl_filestore_file_size(store, path, &(uint64_t){ 0 }, err)
                         : SL_E_MISSING;
}

static sl_rc store_empty_file(struct sl_filestore *store, const char *path, struct sl_err *err)
{
    const struct sl_view empty = sl_view_of("");

    return sl_filestore_put_if_absent(store, path, &empty, 1, err);
}

sl_rc sl_kit_notices_leave(struct sl_keeper *disk, const struct sl_id *keeper,
                           const uint8_t kit[SL_SIGN_PUBLIC_BYTES], struct sl_kit_notice notice,
                           struct sl_err *err)
{
    struct sl_filestore *store = sl_keeper_disk_store(disk);
    const struct notice_path path = path_of(kit, keeper, notice);

    if (look_up(store, path.text, NULL) == SL_OK)
        return SL_OK;
    return store_empty_file(store, path.text, err);
}

struct notice_search {
    struct sl_home *home;
    const struct sl_vault *vault;
    const struct sl_reporter *reporter;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    struct sl_keeper *disks[SL_KEEPERS_MAX]; /* NULL: a server, or not connected */
    struct sl_filestore *memory;             /* NULL: nothing is remembered yet */
    bool has_warned;
};

static sl_rc open_memory(struct notice_search *s, bool create, struct sl_err *err)
{
    SL_AUTO_FD dir = { sl_home_os(s->home), -1 };

    if (s->memory != NULL)
        return SL_OK;
    SL_TRY(create ? sl_home_open_or_create_subfolder(s->home, s->vault, MEMORY_FOLDER, &dir.fd, err)
                  : sl_home_open_subfolder(s->home, s->vault, MEMORY_FOLDER, &dir.fd, err));
    SL_TRY(sl_filestore_new(dir.os, dir.fd, &s->memory, err));
    dir.fd = -1;
    return SL_OK;
}

/* A fault here must not keep a card from being copied. */
static bool succeeded(struct notice_search *s, sl_rc rc, const struct sl_err *cause)
{
    if (sl_is_io_error(rc) && !s->has_warned)
        sl_reporter_warn(s->reporter, SL_TAG("news-may-be-missing", .cause = cause),
                         _("cannot check whether this kit is out of date: %s"), cause->text);
    s->has_warned |= sl_is_io_error(rc);
    return rc == SL_OK;
}

static bool has_notice(struct notice_search *s, struct sl_kit_notice notice)
{
    const struct notice_path remembered = path_of(s->key, &(struct sl_id){ { 0 } }, notice);
    struct sl_err cause = { 0 };

    if (succeeded(s, look_up(s->memory, remembered.text, &cause), &cause))
        return true;
    for (size_t i = 0; i < s->vault->keeper_count; i++) {
        const struct notice_path path = path_of(s->key, &s->vault->keepers[i].id, notice);
        if (s->disks[i] == NULL ||
            !succeeded(s, look_up(sl_keeper_disk_store(s->disks[i]), path.text, &cause), &cause))
            continue;
        /* The notice counts all the same, and an offload needs a writable folder anyway. */
        if (open_memory(s, true, &cause) != SL_OK ||
            store_empty_file(s->memory, remembered.text, &cause) != SL_OK)
            sl_reporter_say(s->reporter, SL_LEVEL_DETAIL, SL_CAUSE(&cause), "%s", cause.text);
        return true;
    }
    return false;
}

struct sl_kit_news sl_kit_notices_read(struct sl_home *h, const struct sl_vault *v,
                                       const struct sl_reporter *reporter)
{
    struct notice_search s = { .home = h, .vault = v, .reporter = reporter };
    struct sl_kit_news news = { 0 };
    struct sl_err cause = { 0 };

    if (v->role != SL_ROLE_CAPTURE)
        return news;
    sl_sign_get_public_key(&v->sign_key, s.key);
    (void)succeeded(&s, open_memory(&s, false, &cause), &cause);
    for (size_t i = 0; i < v->keeper_count; i++)
        if (!sl_keeper_is_server_url(v->keepers[i].url))
            (void)sl_vault_open_keeper(sl_home_os(h), v, i, false, &s.disks[i], NULL);

    news.revoked = has_notice(&s, (struct sl_kit_notice){ .kind = SL_KIT_REVOKED });
    for (unsigned set = 1; set <= sl_sets_newest(v->keepers, v->keeper_count); set++)
        if (has_notice(&s, (struct sl_kit_notice){ SL_KIT_SET_FULL, { { (uint8_t)set } } }))
            news.full_sets |= 1u << set;
    for (size_t i = 0; i < v->locker_count; i++)
        if (has_notice(&s, (struct sl_kit_notice){ SL_KIT_LOCKER_STOLEN, v->lockers[i].id }))
            news.stolen_lockers |= UINT64_C(1) << i;

    for (size_t i = 0; i < v->keeper_count; i++)
        sl_keeper_free(s.disks[i]);
    sl_filestore_free(s.memory);
    return news;
}

enum sl_kit_state sl_kit_notices_sum_up(const struct sl_vault *v, struct sl_kit_news news)
{
    if (news.stolen_lockers != 0)
        return SL_KIT_STATE_STOLEN;
    if (news.revoked)
        return SL_KIT_STATE_REVOKED;
    return news.full_sets != 0 && sl_sets_disks(v->keepers, v->keeper_count, ~news.full_sets) == 0
               ? SL_KIT_STATE_FULL
               : SL_KIT_STATE_CURRENT;
}
