/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Operations on individual keepers: their details and contents (keeper list, status), what this
 * machine's credentials allow there (keeper test), what each raid would leave (status), filling an
 * added keeper (keeper fill), and marking one as lost.
 */
#include "keepers/keepers.h"

#include <safelight/fill.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "audit/audit.h"
#include "base/message.h"
#include "context/follow_keepers.h"
#include "home/lost_keepers.h"
#include "journal/decisions.h"
#include "keeper/failure_domains.h"
#include "transfer/ledger_verified.h"

#define SAMPLES    5u     /* small requests, of which the median counts */
#define FULL_TIMED 4u     /* whole shards read for the rate */
#define TEST_MS    10000u /* without a byte either way: who asks what is wrong is told by then */

/* ---- what it is, what it holds ---- */

static sl_rc count_one(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    uint64_t *count = who;

    (void)name;
    (void)bytes;
    (void)err;
    ++*count;
    return SL_OK;
}

static void first_line(char *ret, size_t room, const char *text)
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
        first_line(l->trouble, sizeof l->trouble, why.text);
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
        first_line(ret[i].trouble, sizeof ret[i].trouble, answers.why[i].text);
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

/* ---- raids ---- */

struct raids {
    struct sl_status_raid *at;
    unsigned *count;
};

/* `with`: who is lost together with this keeper, whatever the name; 0: nobody is known to be. */
static void add_raid(struct raids *r, const char *what, const char *name, unsigned place,
                     uint32_t with)
{
    if (name[0] == '\0')
        return;
    for (unsigned i = 0; i < *r->count; i++) {
        unsigned first = (unsigned)__builtin_ctz(r->at[i].keepers);
        if (strcmp(r->at[i].what, what) == 0 &&
            (strcmp(r->at[i].name, name) == 0 || (with >> first & 1) != 0)) {
            r->at[i].keepers |= 1u << place;
            return;
        }
    }
    if (*r->count == SL_RAIDS_MAX)
        return;
    struct sl_status_raid *new = &r->at[(*r->count)++];
    *new = (struct sl_status_raid){ .keepers = 1u << place };
    (void)snprintf(new->what, sizeof new->what, "%s", what);
    (void)snprintf(new->name, sizeof new->name, "%s", name);
}

/* What this machine could empty, whoever holds it: what lies here, and accounts that it can log in
 * to with more than adding. */
static bool machine_empties(const struct sl_vault *v, size_t place, const struct sl_keeper_line *l)
{
    return (!l->far && !l->away) || strcmp(l->kind, "folder") == 0 ||
           (l->account_empties && v->access[place] != NULL);
}

/* By the rule of the verdict (keeper/failure_domains.h). */
static void find_losses(const struct sl_vault *v, const struct sl_keeper_place *where,
                        uint32_t ret[SL_KEEPERS_MAX])
{
    struct sl_disk_seat seats[SL_KEEPERS_MAX] = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++)
        seats[i] = (struct sl_disk_seat){ &v->keepers[i], &where[i] };
    sl_disk_losses(seats, v->keeper_count, ret);
}

void sl_keepers_raids(const struct sl_vault *v, const struct sl_keeper_line *lines,
                      const struct sl_keeper_place *where, struct sl_status_raid ret[SL_RAIDS_MAX],
                      unsigned *count)
{
    struct raids r = { ret, count };
    unsigned n = (unsigned)v->keeper_count;
    uint32_t with[SL_KEEPERS_MAX];

    *count = 0;
    find_losses(v, where, with);
    for (unsigned i = 0; i < n; i++)
        if (!lines[i].lost && machine_empties(v, i, &lines[i]))
            add_raid(&r, "machine", "-", i, 0);
    for (unsigned i = 0; i < n; i++) {
        bool word = lines[i].device[0] != '\0';
        if (lines[i].lost)
            continue;
        add_raid(&r, "device", word ? lines[i].device : lines[i].disk, i, with[i]);
        add_raid(&r, "operator", lines[i].operator_, i, 0);
        add_raid(&r, "country", lines[i].country, i, 0);
    }
    for (unsigned i = 0; i < *count; i++)
        ret[i].taken = (unsigned)__builtin_popcount(ret[i].keepers);
}

/* Of the roll that has the fewest. One that has too few already would hide what a raid means for
 * the others: it counts only where all are like that. */
static unsigned left_without(const struct sl_status *s, const struct sl_table *sets, uint32_t gone)
{
    unsigned least = SL_KEEPERS_MAX, least_of_all = SL_KEEPERS_MAX;

    if (sets->count == 0)
        return (unsigned)__builtin_popcount(s->here & ~gone);
    for (size_t i = 0; i < sets->count; i++) {
        uint32_t full = sl_table_number(sets, i) & s->here;
        unsigned left = (unsigned)__builtin_popcount(full & ~gone);
        if (left < least_of_all)
            least_of_all = left;
        if ((unsigned)__builtin_popcount(full) >= s->need && left < least)
            least = left;
    }
    return least < SL_KEEPERS_MAX ? least : least_of_all;
}

void sl_keepers_left(struct sl_status *s, const struct sl_table *sets)
{
    s->here = 0;
    for (unsigned i = 0; i < s->keeper_count; i++)
        if (!s->keepers[i].away && !s->lines[i].lost &&
            s->keepers[i].lied_shards + s->keepers[i].lied_slips == 0)
            s->here |= 1u << i;
    s->have_all = s->here;
    for (size_t i = 0; i < sets->count; i++)
        s->have_all &= sl_table_number(sets, i);
    s->left = left_without(s, sets, 0);
    for (unsigned i = 0; i < s->raid_count; i++) {
        s->raids[i].left = left_without(s, sets, s->raids[i].keepers);
        s->raids[i].suffice = s->raids[i].left >= s->need;
    }
}

/* ---- test ---- */

struct known { /* objects that are there, to be read in a test */
    struct sl_object at[FULL_TIMED];
    size_t count;
};

static sl_rc note_some(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct known *k = who;

    (void)bytes;
    (void)err;
    if (k->count < FULL_TIMED)
        k->at[k->count++] = *name;
    return SL_OK;
}

static int by_size(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

    return x < y ? -1 : x > y ? 1 : 0;
}

static uint64_t rate_of(uint64_t bytes, uint64_t ns)
{
    return ns > 0 ? (uint64_t)((double)bytes * 1e9 / (double)ns) : 0;
}

/* The median of a few small requests. */
static void time_small(const struct sl_os *os, struct sl_keeper *k, const struct known *slips,
                       uint8_t *to, struct sl_keeper_tested *ret)
{
    uint64_t ns[SAMPLES];

    for (unsigned i = 0; i < SAMPLES; i++) {
        uint64_t from = os->monotonic_ns(os->self);
        if (slips->count == 0 ||
            sl_keeper_get(k, &slips->at[i % slips->count], 0, 4096, to, NULL) != SL_OK)
            return;
        ns[i] = os->monotonic_ns(os->self) - from;
    }
    qsort(ns, SAMPLES, sizeof *ns, by_size);
    ret->latency_us = ns[SAMPLES / 2] / 1000u;
    ret->timed = true;
}

static void time_whole(const struct sl_os *os, struct sl_keeper *k, const struct known *full,
                       uint8_t *to, struct sl_keeper_tested *ret)
{
    uint64_t bytes = 0, from = os->monotonic_ns(os->self);

    for (size_t i = 0; i < full->count; i++)
        if (sl_keeper_get(k, &full->at[i], 0, SL_FULL_BYTES, to, NULL) == SL_OK)
            bytes += SL_FULL_BYTES;
    ret->read_bytes_s = rate_of(bytes, os->monotonic_ns(os->self) - from);
}

/* Whoever may not write measures with what is there. False where no whole shard is taken: a few
 * bytes say nothing of that. */
static bool time_both(const struct sl_os *os, struct sl_keeper *k, const struct known *full,
                      uint8_t *to, struct sl_keeper_tested *ret)
{
    struct sl_keeper_pace pace = { 0 };
    struct sl_err why = { 0 };

    sl_rc rc = sl_keeper_pace(k, &pace, &why);
    if (rc != SL_OK)
        first_line(ret->trouble, sizeof ret->trouble, why.text);
    ret->write_bytes_s = rate_of(SL_FULL_BYTES, pace.write_ns);
    ret->read_bytes_s = rate_of(SL_FULL_BYTES, pace.read_ns);
    ret->left = pace.left;
    if (ret->read_bytes_s == 0)
        time_whole(os, k, full, to, ret);
    return rc != SL_E_SYSTEM && rc != SL_E_RETRY; /* full, or swallowed on the way */
}

/* As the verdict of an offload has it, with an entry that lies there: a disk may read and write,
 * and never show that anything left memory. */
static bool proves(struct sl_keeper *k, const struct sl_object *slip, uint8_t *room)
{
    struct sl_pages scratch = { sl_pages_new(SL_KEEPER_SCRATCH), SL_KEEPER_SCRATCH };
    struct sl_view bytes = { room, SL_SLIP_BYTES };
    enum sl_proof proof = SL_PROOF_NONE;

    sl_rc rc =
        scratch.at == NULL ? SL_E_SYSTEM : sl_keeper_get(k, slip, 0, SL_SLIP_BYTES, room, NULL);
    if (rc == SL_OK)
        rc = sl_keeper_prove(k, slip, &bytes, 1, scratch, &proof, NULL);
    free(scratch.at);
    return rc == SL_OK && sl_proof_counts(proof);
}

static sl_rc test_one(const struct sl_os *os, struct sl_keeper *k, struct sl_keeper_tested *ret,
                      struct sl_err *err)
{
    struct known slips = { 0 }, full = { 0 };
    struct sl_keeper_powers p = { 0 };
    uint8_t *to = malloc(SL_FULL_BYTES);
    struct sl_err why = { 0 };

    SL_TRY(sl_have(to, err));
    (void)sl_keeper_list(k, SL_OBJECT_SLIP, note_some, &slips, NULL, NULL);
    (void)sl_keeper_list(k, SL_OBJECT_FULL, note_some, &full, NULL, NULL);
    time_small(os, k, &slips, to, ret);
    bool takes = time_both(os, k, &full, to, ret);
    sl_rc rc = sl_keeper_try(k, &p, &why);
    if (p.prove == SL_CAN_YES && slips.count > 0 && !proves(k, &slips.at[0], to))
        p.prove = SL_CAN_NO;
    free(to);
    if (rc != SL_OK)
        first_line(ret->trouble, sizeof ret->trouble, why.text);
    if (!takes && p.write == SL_CAN_YES)
        p.write = SL_CAN_NO;
    const enum sl_can from[6] = { p.write, p.read, p.list, p.prove, p.overwrite, p.remove };
    enum sl_power *const into[6] = { &ret->write, &ret->read,      &ret->list,
                                     &ret->prove, &ret->overwrite, &ret->remove };
    for (unsigned i = 0; i < 6; i++)
        *into[i] = from[i] == SL_CAN_YES  ? SL_POWER_YES
                   : from[i] == SL_CAN_NO ? SL_POWER_NO
                                          : SL_POWER_UNKNOWN;
    ret->empties = ret->overwrite == SL_POWER_YES || ret->remove == SL_POWER_YES;
    if (sl_keeper_note(k, ret->note, NULL) != SL_OK)
        ret->note[0] = '\0';
    return SL_OK;
}

/* Its line shows what is wrong; what to do about that follows in the message. */
static void tell_what_helps(struct sl *sl, const struct sl_keeper_info *k, const char *why)
{
    const char *more = strchr(why, '\n');

    if (sl_keeper_is_dialled(k->url))
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' refuses access%s%s\n"
                  "  if its password or key was changed: safelight keeper move %s --access FILE"),
                k->alias, more != NULL ? ":" : "", more != NULL ? more : "",
                sl_typed(k->alias).text);
    else if (more != NULL)
        sl_tell(sl, SL_SAY_WARNING, _("keeper '%s' refuses access:%s"), k->alias, more);
}

static sl_rc reach_and_test(struct sl *sl, const struct sl_way *way, size_t place,
                            struct sl_keeper_tested *t, struct sl_err *err)
{
    const struct sl_keeper_info *info = &way->vault->keepers[place];
    SL_AUTO_FREE(keeper) *k = NULL;
    struct sl_err why = { 0 };

    *t = (struct sl_keeper_tested){ 0 };
    (void)snprintf(t->alias, sizeof t->alias, "%s", info->alias);
    (void)sl_keeper_account_empties(info->url, &t->account_empties, NULL);
    sl_rc rc = sl_way_reach(way, place, &k, &why);
    t->away = rc != SL_OK;
    if (!t->away)
        return test_one(way->os, k, t, err);
    first_line(t->trouble, sizeof t->trouble, why.text);
    if (rc == SL_E_REFUSED)
        tell_what_helps(sl, info, why.text);
    return SL_OK;
}

sl_rc sl_keeper_test_all(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         sl_keeper_each_tested *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    struct sl_way way;
    bool away = false;
    size_t only = 0;

    SL_TRY(sl_vault_open(sl, at, &open, err));
    if (alias != NULL)
        SL_TRY(sl_keepers_find(sl, &open, alias, &only, err));
    sl_way_begin(&way, sl_os_of(sl), open.vault, SL_PATIENCE_ANSWER);
    way.anew = true;
    if (way.net.silence_ms > TEST_MS)
        way.net.silence_ms = TEST_MS;
    sl_rc rc = SL_OK;
    for (size_t i = 0; rc == SL_OK && i < open.vault->keeper_count; i++) {
        struct sl_keeper_tested t;
        if (alias != NULL && i != only)
            continue;
        rc = sl_go_on(sl, err);
        if (rc == SL_OK)
            rc = reach_and_test(sl, &way, i, &t, err);
        if (rc == SL_OK)
            rc = each(who, &t, err);
        away |= rc == SL_OK && t.away && !sl_vault_lost(open.vault, i);
    }
    sl_way_clear(&way);
    SL_TRY(rc);
    return away ? sl_fail(err, SL_E_RETRY, _("a keeper is unreachable")) : SL_OK;
}

/* ---- fill ---- */

struct fill_options {
    bool dry_run, quick;
};

static sl_rc fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                  struct fill_options how, struct sl_filled *ret, struct sl_err *err)
{
    struct sl_care_in in = {
        .os = sl_os_of(sl),
        .voice = &o->voice,
        .home = o->home,
        .vault = o->vault,
        .journal = j,
        .low_memory = o->low_memory,
        .quick = how.quick,
    };
    uint64_t undecided = 0;
    size_t first = 0;

    SL_TRY(sl_undecided_rolls(j, &undecided, &first, err));
    if (sl_vault_lost(o->vault, place) && j->keepers[place].away)
        sl_tell(sl, SL_SAY_WARNING,
                _("a replacement for the lost keeper '%s' needs another name\n"
                  "  the administrator adds it with: safelight keeper add NAME=PLACE"),
                o->vault->keepers[place].alias);
    if (undecided > 0) /* whoever took a key could have any amount copied */
        sl_tell(sl, SL_SAY_WARNING,
                N_("%zu roll was written with a revoked key and is not copied\n"
                   "  to copy it, mark it as trusted (see: safelight status), then copy them with: "
                   "safelight keeper fill NAME",
                   "%zu rolls were written with a revoked key and are not copied\n"
                   "  mark your own crew's rolls as trusted (see: safelight status), then copy "
                   "them with: safelight keeper fill NAME",
                   undecided),
                (size_t)undecided);
    sl_rc rc = sl_care_fill(&in, place, how.dry_run, ret, err);
    bool found = rc == SL_OK || rc == SL_E_UNSAFE || rc == SL_E_BROKEN;
    if (how.dry_run || !found || !sl_vault_lost(o->vault, place))
        return rc;
    sl_rc marked = sl_lost_mark(o->home, o->vault, place, false, rc == SL_OK ? err : NULL);
    return rc == SL_OK ? marked : rc; /* it is counted again */
}

sl_rc sl_keepers_fill(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j, size_t place,
                      bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill(sl, o, j, place, (struct fill_options){ .dry_run = dry_run }, ret, err);
}

/* ---- lost ---- */

/* Somebody may have typed the name of another; or it is in strange hands, and is meant. */
static void tell_if_there(struct sl *sl, const struct sl_vault *v, size_t place)
{
    SL_AUTO_FREE(keeper) *k = NULL;
    const char *alias = v->keepers[place].alias;
    struct sl_way way;

    sl_way_begin(&way, sl_os_of(sl), v, SL_PATIENCE_ANSWER);
    if (sl_way_reach(&way, place, &k, NULL) == SL_OK)
        sl_tell(sl, SL_SAY_WARNING,
                _("keeper '%s' is marked as lost, but it still answers: is it the right keeper?\n"
                  "  if not, undo this with: safelight keeper fill %s"),
                alias, sl_typed(alias).text);
    sl_keeper_free(SL_TAKE(k)); /* it borrows from the way */
    sl_way_clear(&way);
}

sl_rc sl_keeper_lost_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    unsigned left = 0;
    size_t place = 0;

    SL_TRY(sl_vault_open_as(sl, at, 0, &open, err));
    SL_TRY(sl_keepers_find(sl, &open, alias, &place, err));
    for (size_t i = 0; i < open.vault->keeper_count; i++)
        left += i != place && !sl_vault_lost(open.vault, i);
    if (left == 0)
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' is the only remaining keeper\n"
                         "  add another first: safelight keeper add NAME=PLACE"),
                       open.vault->keepers[place].alias);
    SL_TRY(sl_lost_mark(open.home, open.vault, place, true, err));
    tell_if_there(sl, open.vault, place);
    return SL_OK;
}

/* On its own, a keeper seems to lack nothing, however old it is. */
static sl_rc check_other_keeper_answered(const struct sl_vault *v, const struct sl_journal *j,
                                         size_t place, struct sl_err *err)
{
    bool awaited = false;

    for (size_t i = 0; i < j->keeper_count; i++) {
        if (i != place && !j->keepers[i].away)
            return SL_OK;
        awaited |= i != place && !sl_vault_lost(v, i);
    }
    if (!awaited)
        return SL_OK;
    return sl_fail(
        err, SL_E_RETRY,
        _("keeper '%s' may still be out of date: no other keeper is reachable\n"
          "  connect the keepers that hold the newest rolls, then run the command again"),
        v->keepers[place].alias);
}

static sl_rc fill_by_name(struct sl *sl, const struct sl_home_at *at, const char *alias,
                          struct fill_options how, struct sl_filled *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    size_t place = 0;

    *ret = (struct sl_filled){ 0 };
    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_keepers_find(sl, &open, alias, &place, err));
    SL_TRY(sl_vault_journal(sl, &open, false, &j, err));
    SL_TRY(fill(sl, &open, j, place, how, ret, err));
    return check_other_keeper_answered(open.vault, j, place, err);
}

sl_rc sl_keeper_fill_one(struct sl *sl, const struct sl_home_at *at, const char *alias,
                         bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill_by_name(sl, at, alias, (struct fill_options){ dry_run, false }, ret, err);
}

sl_rc sl_keeper_fill_quick(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           bool dry_run, struct sl_filled *ret, struct sl_err *err)
{
    return fill_by_name(sl, at, alias, (struct fill_options){ dry_run, true }, ret, err);
}
