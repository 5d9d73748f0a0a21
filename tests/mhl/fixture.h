/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the tests of this room share: a tree of footage in a folder of its own, a generation written
 * of it, and a check of it that keeps what it found.
 */
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "card/read_first.h"
#include "check.h"
#include "fake/folder.h"
#include "fake/spill.h"
#include "mhl/add_generation.h"
#include "mhl/check.h"
#include "mhl/save_generation.h"
#include "mhl/text.h"

static char scene_root[FOLDER_TEXT];
static const struct sl_os *scene_os; /* of a check; NULL: the real one */
static bool scene_accepts;           /* folders that differ, of a check that extends */

static inline void scene_must(bool done, const char *what)
{
    if (!done) {
        printf("Bail out! cannot prepare: %s\n", what);
        exit(EXIT_FAILURE);
    }
}

static inline void scene_new(void)
{
    folder_new(folder_fast_parent(), scene_root);
}

static inline int scene_run(const char *const *argv)
{
    return sl_os_real()->run(NULL, argv, NULL);
}

static inline void scene_end(void)
{
    folder_remove(scene_root);
}

static inline const char *scene_path(const char *name)
{
    static char path[2][4096];
    static unsigned turn;

    turn ^= 1;
    (void)snprintf(path[turn], sizeof path[turn], "%s/%s", scene_root, name);
    return path[turn];
}

static inline void scene_folder(const char *name)
{
    scene_must(mkdir(scene_path(name), 0755) == 0, name);
}

static inline void scene_file(const char *name, const char *text)
{
    FILE *f = fopen(scene_path(name), "we");

    scene_must(f != NULL && fputs(text, f) >= 0 && fclose(f) == 0, name);
}

static inline struct sl_view scene_view(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

/* ---- the digests of one file ---- */

static inline sl_rc scene_digests(struct sl_card *card, const struct sl_card_item *item,
                                  unsigned which, struct sl_digests *ret, struct sl_err *err)
{
    static uint8_t piece[65536];
    SL_AUTO_FREE(digest_set) *set = NULL;
    SL_AUTO_FREE(first_read) *r = NULL;
    struct iovec to = { piece, sizeof piece };
    size_t got = 0;

    SL_TRY(sl_digest_set_new(&set, err));
    SL_TRY(sl_digest_set_start(set, which, err));
    SL_TRY(sl_first_read_open(card, sl_card_item_path(item), &item->stamp, &r, err));
    do {
        SL_TRY(sl_first_read_next(r, &to, 1, &got, err));
        sl_digest_set_update(set, (struct sl_view){ piece, got });
    } while (got > 0);
    sl_digest_set_finish(set, ret);
    return SL_OK;
}

/* ---- a generation written ---- */

static uint64_t scene_left_out;
static const struct sl_mhl_ignore *scene_ignore; /* of what is written; NULL: nothing more */
static struct sl_mhl_folder_hashes scene_roots;

static inline sl_rc scene_write_into(struct sl_card *card, struct sl_mhl_writer *w, unsigned which,
                                     enum sl_mhl_action action)
{
    static struct sl_card_item item;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = true;

    SL_TRY(sl_card_walk_new(card, &walk, NULL));
    for (;;) {
        struct sl_digests d = { 0 };
        SL_TRY(sl_card_walk_next(walk, &item, &more, NULL));
        if (!more)
            return SL_OK;
        if (item.type == SL_CARD_FOLDER) {
            SL_TRY(sl_mhl_writer_add_folder(w, sl_card_item_path(&item), item.stamp.mtime_s, NULL));
            continue;
        }
        SL_TRY(scene_digests(card, &item, which, &d, NULL));
        struct sl_mhl_file_info f = { sl_card_item_path(&item), item.stamp.size, item.stamp.mtime_s,
                                      &d, action };
        SL_TRY(sl_mhl_writer_add_file(w, &f, NULL));
    }
}

/* Generation chain->count + 1 of the tree, of a second of its own. */
static inline sl_rc scene_write(struct sl_mhl_chain *chain, unsigned which,
                                enum sl_mhl_action action, struct sl_err *err)
{
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_FREE(mhl_saver) *store = NULL;
    SL_AUTO_FREE(mhl_writer) *w = NULL;
    char name[SL_NAME_MAX + 1];
    struct sl_mhl_writer_args how = { .now_s = 1795853341 + (int64_t)chain->count,
                                      .hashes = which,
                                      .tool = "safelight",
                                      .tool_version = "0",
                                      .ignore = scene_ignore };

    SL_TRY(sl_card_open(sl_os_real(), scene_root, &card, err));
    SL_TRY(sl_mhl_make_manifest_name((uint32_t)chain->count + 1, scene_view("A001"), how.now_s,
                                     name, err));
    SL_TRY(sl_mhl_saver_new(sl_os_real(), sl_card_fd(card), name, &store, err));
    struct sl_mhl_sink sink = sl_mhl_saver_get_sink(store);
    SL_TRY(sl_mhl_writer_new(&how, &sink, &w, err));
    SL_TRY(scene_write_into(card, w, which, action));
    SL_TRY(sl_mhl_writer_end(w, &scene_roots, err));
    scene_left_out = sl_mhl_writer_omitted_count(w);
    return sl_mhl_saver_commit(store, chain, err);
}

/* The chain file as `chain` is now. */
static inline void scene_chain(const struct sl_mhl_chain *chain)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(65536);

    scene_must(sl_mhl_chain_write(chain, &text, NULL) == SL_OK &&
                   sl_buf_put(&text, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) == SL_OK,
               "chain");
    scene_file("ascmhl/ascmhl_chain.xml", (const char *)text.at);
}

/* ---- a check ---- */

struct scene_found {
    char text[2048];  /* "altered a/b; missing c; " */
    char detail[512]; /* of the last */
    struct sl_mhl_counts counts;
    bool agrees;
    uint64_t steps;
    uint64_t written; /* generations, of a check that extends */
    char left[512];   /* "root: why; " of histories that it left as they were */
};

static inline sl_rc scene_hear(void *who, enum sl_mhl_finding what, struct sl_view path,
                               const char *detail, struct sl_err *err)
{
    struct scene_found *f = who;
    size_t len = strlen(f->text);

    (void)err;
    (void)snprintf(f->detail, sizeof f->detail, "%s", detail);
    (void)snprintf(f->text + len, sizeof f->text - len, "%s %.*s; ", sl_mhl_finding_name(what),
                   (int)path.len, path.at);
    return SL_OK;
}

static inline void scene_hear_left(void *who, struct sl_view root, const struct sl_err *why)
{
    struct scene_found *f = who;
    size_t len = strlen(f->left);

    (void)snprintf(f->left + len, sizeof f->left - len, "%.*s: %s; ", (int)root.len, root.at,
                   why->text);
}

struct scene_checking {
    struct sl_card *card;
    struct sl_mhl_check *check;
    struct sl_mhl_generation_adder *extend; /* or NULL */
};

static inline sl_rc scene_take(struct scene_checking *c, const struct sl_card_item *item,
                               struct sl_err *err)
{
    struct sl_view path = sl_card_item_path(item);
    struct sl_digests d = { 0 };
    enum sl_mhl_file_result said;
    unsigned wants = 0;

    if (c->extend != NULL)
        SL_TRY(sl_mhl_generation_commit_finished(c->extend, path, err));
    if (item->type == SL_CARD_FOLDER) {
        SL_TRY(sl_mhl_check_enter_folder(c->check, path, err));
        return c->extend != NULL ? sl_mhl_generation_enter_folder(c->extend, item, err) : SL_OK;
    }
    SL_TRY(sl_mhl_check_begin_file_get_hash_kinds(c->check, path, &wants, err));
    if (c->extend != NULL)
        wants |= sl_mhl_generation_needed_hashes(c->extend, path);
    if (wants != 0)
        SL_TRY(scene_digests(c->card, item, wants, &d, err));
    SL_TRY(sl_mhl_check_file(c->check, path, item->stamp.size, &d, &said, err));
    if (c->extend != NULL)
        sl_mhl_generation_add_file(c->extend, item, &d, said);
    return SL_OK;
}

static inline sl_rc scene_walk(struct scene_checking *c, struct sl_err *err)
{
    static struct sl_card_item item;
    SL_AUTO_FREE(card_walk) *walk = NULL;
    bool more = true;

    SL_TRY(sl_card_walk_new(c->card, &walk, err));
    sl_card_walk_skip_denied(walk);
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            break;
        SL_TRY(item.type == SL_CARD_DENIED
                   ? sl_mhl_check_note_unreadable_folder(c->check, sl_card_item_path(&item), err)
                   : scene_take(c, &item, err));
    }
    if (c->extend != NULL)
        SL_TRY(sl_mhl_generation_commit_all(c->extend, err));
    return sl_mhl_check_finish(c->check, err);
}

/* Check the tree; `now_s` is not 0: and make its histories longer, as if it were that time. */
static inline sl_rc scene_verify(const struct sl_mhl_chain_head *head, int64_t now_s,
                                 struct scene_found *f, struct sl_err *err)
{
    const struct sl_os *os = scene_os != NULL ? scene_os : sl_os_real();
    SL_AUTO_FREE(card) *card = NULL;
    SL_AUTO_CLEAR(pager) pager = { .spill = &SPILL, .max_cached = 2 }; /* as on a large card */
    SL_AUTO_CLEAR(mhl_locations) places = sl_mhl_locations_make_empty(&pager);
    SL_AUTO_FREE(mhl_check) *check = NULL;
    SL_AUTO_FREE(mhl_generation_adder) *extend = NULL;

    *f = (struct scene_found){ 0 };
    SL_TRY(sl_card_open(os, scene_root, &card, err));
    SL_TRY(sl_mhl_locations_scan_card(card, &places, NULL, err));
    struct sl_mhl_check_args how = {
        .card = card, .locations = &places, .os = os, .on_finding = scene_hear, .ctx = f
    };
    if (head != NULL)
        how.head = *head;
    SL_TRY(sl_mhl_check_new(&how, &check, err));
    struct sl_mhl_generation_adder_args longer = { .check = check,
                                                   .os = os,
                                                   .card = card,
                                                   .write = { .now_s = now_s,
                                                              .hashes = SL_HASH_BIT(SL_HASH_XXH128),
                                                              .tool = "safelight",
                                                              .tool_version = "0" },
                                                   .accept_folders = scene_accepts,
                                                   .on_not_written = scene_hear_left,
                                                   .ctx = f };
    if (now_s != 0)
        SL_TRY(sl_mhl_generation_adder_new(&longer, &extend, err));
    struct scene_checking c = { card, check, extend };
    SL_TRY(scene_walk(&c, err));
    f->counts = *sl_mhl_check_get_counts(check);
    f->agrees = sl_mhl_check_has_passed(check);
    f->steps = sl_mhl_check_hash_table_probe_count(check);
    f->written = extend != NULL ? sl_mhl_generation_written_count(extend) : 0;
    return SL_OK;
}

static inline sl_rc scene_check(const struct sl_mhl_chain_head *head, struct scene_found *f,
                                struct sl_err *err)
{
    return scene_verify(head, 0, f, err);
}

/* Check it, and compare what is found ("altered a/b; missing c; "). */
static inline bool scene_finds(const struct sl_mhl_chain_head *head, const char *want)
{
    struct scene_found f;
    struct sl_err err = { 0 };

    if (scene_check(head, &f, &err) == SL_OK && strcmp(f.text, want) == 0)
        return true;
    printf("# found: %s\n# want:  %s %s\n", f.text, want, err.text);
    return false;
}
