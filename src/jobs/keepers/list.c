/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper list`: each keeper's details, and how many objects it holds.
 */
#include "keepers/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "transfer/ledger_verified.h"

static sl_rc count_one(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    uint64_t *count = who;

    (void)name;
    (void)bytes;
    (void)err;
    ++*count;
    return SL_OK;
}

void sl_keepers_copy_first_line(char *ret, size_t room, const char *text)
{
    (void)snprintf(ret, room, "%.*s", (int)strcspn(text, "\n"), text);
}

/* The word before "://"; a path is a folder. */
static void kind_word(const char *url, char ret[16])
{
    const char *end = strstr(url, "://");

    if (end == NULL || end - url > 15)
        (void)snprintf(ret, 16, "folder");
    else
        (void)snprintf(ret, 16, "%.*s", (int)(end - url), url);
}

void sl_keepers_place(struct sl_keeper *k, struct sl_keeper_line *l, struct sl_keeper_place *ret)
{
    sl_keeper_place_of(k, ret);
    l->far = ret->far;
    memcpy(l->disk, ret->disk, sizeof l->disk);
    if (sl_keeper_note(k, l->note, NULL) != SL_OK)
        l->note[0] = '\0';
}

static void ask(const struct sl_os *os, struct sl_keeper *k, struct sl_keeper_line *l)
{
    struct sl_err why = { 0 };
    struct timespec now = { 0 };

    sl_rc rc = sl_keeper_list(k, SL_OBJECT_FULL, count_one, &l->shards, NULL, &why);
    if (rc == SL_OK)
        rc = sl_keeper_list(k, SL_OBJECT_SLIP, count_one, &l->slips, NULL, &why);
    l->listed = rc == SL_OK;
    if (l->listed && os->clock(os->self, &now) == 0)
        l->counted = now.tv_sec;
    if (rc != SL_OK) /* a credential that only writes may not list: that is no trouble */
        sl_keepers_copy_first_line(l->trouble, sizeof l->trouble, why.text);
    l->away = rc == SL_E_RETRY;
}

void sl_keepers_describe(const struct sl_vault_open *o, size_t place, struct sl_keeper_line *ret)
{
    const struct sl_keeper_info *info = &o->vault->keepers[place];

    *ret = (struct sl_keeper_line){ .shard = info->shard, .lost = sl_vault_lost(o->vault, place) };
    (void)snprintf(ret->alias, sizeof ret->alias, "%s", info->alias);
    (void)snprintf(ret->place, sizeof ret->place, "%s", info->url);
    kind_word(info->url, ret->kind);
    sl_keeper_label(info->labels, "device", ret->device, sizeof ret->device);
    sl_keeper_label(info->labels, "operator", ret->operator_, sizeof ret->operator_);
    sl_keeper_label(info->labels, "country", ret->country, sizeof ret->country);
    (void)sl_keeper_account_empties(info->url, &ret->account_empties, NULL);
    ret->proved = sl_proved_when(o->home, o->vault, &info->id);
}

struct looking {
    struct sl_way way;
    bool lists;
    struct sl_keeper_line *lines;
    struct sl_keeper_place *where;
};

static sl_rc look(void *who, size_t place, unsigned hand, struct sl_err *err)
{
    struct looking *l = who;
    struct sl_keeper_line *line = &l->lines[place];
    SL_AUTO_FREE(keeper) *k = NULL;

    (void)hand;
    SL_TRY(sl_way_reach(&l->way, place, &k, err));
    sl_keepers_place(k, line, &l->where[place]);
    if (l->lists)
        ask(l->way.os, k, line);
    return line->away ? sl_fail(err, SL_E_RETRY, "%s", line->trouble) : SL_OK;
}

void sl_keepers_look(struct sl *sl, const struct sl_vault_open *o, bool lists,
                     struct sl_keeper_line ret[SL_KEEPERS_MAX],
                     struct sl_keeper_place where[SL_KEEPERS_MAX])
{
    struct looking l = { .lists = lists, .lines = ret, .where = where };
    const struct sl_asking_all all = { .places = UINT32_MAX,
                                       .hands = 1,
                                       .at_once = o->vault->net.connections > 0
                                                      ? o->vault->net.connections
                                                      : SL_KEEPERS_MAX,
                                       .ask = look,
                                       .who = &l };
    struct sl_answers answers;

    for (size_t i = 0; i < o->vault->keeper_count; i++)
        sl_keepers_describe(o, i, &ret[i]);
    memset(where, 0, SL_KEEPERS_MAX * sizeof *where);
    sl_way_begin(&l.way, sl_os_of(sl), o->vault, SL_PATIENCE_ANSWER);
    sl_way_each(&l.way, &all, &answers);
    sl_way_clear(&l.way);
    for (size_t i = 0; i < o->vault->keeper_count; i++) {
        if (answers.rc[i] == SL_OK)
            continue;
        ret[i].away = true;
        sl_keepers_copy_first_line(ret[i].trouble, sizeof ret[i].trouble, answers.why[i].text);
    }
}

sl_rc sl_keeper_list_all(struct sl *sl, const struct sl_home_at *at, sl_keeper_each_line *each,
                         void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };

    SL_TRY(sl_vault_open(sl, at, &open, err));
    struct sl_keeper_place where[SL_KEEPERS_MAX];
    struct sl_keeper_line *lines = calloc(SL_KEEPERS_MAX, sizeof *lines);
    SL_TRY(sl_have(lines, err));
    sl_keepers_look(sl, &open, true, lines, where);
    sl_rc rc = sl_go_on(sl, err);
    for (size_t i = 0; rc == SL_OK && i < open.vault->keeper_count; i++)
        rc = each(who, &lines[i], err);
    free(lines);
    return rc;
}
