/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What every kind of keeper promises, as a list: test_contract.c runs it against folders and
 * against keepers that lie, test_contract_far.c against real servers.
 */
#pragma once

#include "keeper/credentials.h"
#include "keeper/objects.h"

#include "check.h"
#include "fake/keeper_liar.h"

/* A keeper to be tried, with a folder of its own in it. reach() gives a new handle each time. */
struct world {
    const char *url, *labels;
    const struct sl_secret *access;
    const struct sl_net_settings *net;
    struct sl_id folder;
    enum lie lie;
};

static struct sl_keeper *reach(const struct world *w)
{
    struct sl_keeper_config at = { .os = sl_os_real(),
                                   .net = w->net,
                                   .url = w->url,
                                   .labels = w->labels,
                                   .credentials = w->access,
                                   .folder = &w->folder,
                                   .create = true };
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    if (sl_keeper_open(&at, &k, &err) != SL_OK) {
        printf("# %.*s\n", (int)strcspn(err.text, "\n"), err.text); /* one line, for TAP */
        return NULL;
    }
    if (w->lie == LIE_NONE)
        return k;
    k = keeper_liar_new(k, w->lie, 1);
    if (keeper_liar_roll_back(k, NULL) != SL_OK)
        exit(EXIT_FAILURE);
    return k;
}

#define NOT_REACHED "it cannot be reached"

/* Each promise gives NULL where it is kept, or what was broken. */

#define OTHER      "an object comes back as something else"
#define GONE       "an object is gone"
#define NOT_BACK   "an object does not come back"
#define NOT_PUT    "an object cannot be put"
#define NOT_LISTED "it cannot be listed"
#define NOT_PROVED "what it holds is not proved"

static const char *comes_back(struct sl_keeper *k, const struct sl_object *o)
{
    switch (object_get(k, o, 0)) {
    case SL_OK: return NULL;
    case SL_E_BROKEN: return OTHER;
    case SL_E_MISSING: return GONE;
    default: return NOT_BACK;
    }
}

static const char *gives_back_what_was_put(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    const struct sl_object objects[] = { object_named(SL_OBJECT_SHARD, 1),
                                         object_named(SL_OBJECT_SHARD, 2),
                                         object_named(SL_OBJECT_ENTRY, 3),
                                         object_named(SL_OBJECT_ENTRY, 4) };

    if (k == NULL)
        return NOT_REACHED;
    for (size_t i = 0; i < 4; i++) {
        if (object_put(k, &objects[i], 0, NULL) != SL_OK)
            return NOT_PUT;
    }
    for (size_t i = 0; i < 4; i++) {
        const char *broken = comes_back(k, &objects[i]);
        if (broken != NULL)
            return broken;
    }
    return NULL;
}

static const char *gives_any_part_of_an_object(const struct world *w)
{
    static const size_t parts[][2] = {
        { 0, 1 },
        { 4096, 65536 },
        { 4095, 4097 },
        { SL_SHARD_BYTES - 1, 1 },
        { 12, 345 },
        { 7, 0 },
        { SL_SHARD_BYTES - 9, 9 },
        { SL_SHARD_BYTES, 0 },
    };
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 5);

    if (k == NULL)
        return NOT_REACHED;
    if (object_put(k, &o, 0, NULL) != SL_OK)
        return NOT_PUT;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        size_t from = parts[i][0], count = parts[i][1];
        objects_back[count < SL_SHARD_BYTES ? count : 0] = 0x5a;
        if (sl_keeper_get(k, &o, from, count, objects_back, NULL) != SL_OK ||
            memcmp(objects_back, objects_bytes + from, count) != 0)
            return "a part does not come back as it was";
        if (count < SL_SHARD_BYTES && objects_back[count] != 0x5a)
            return "more than the part was written";
    }
    return NULL;
}

static const char *takes_the_same_again_and_refuses_other_bytes(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct sl_object o = object_named(SL_OBJECT_ENTRY, 6);
    struct sl_err err = { 0 };

    if (k == NULL)
        return NOT_REACHED;
    if (object_put(k, &o, 0, NULL) != SL_OK || object_put(k, &o, 0, NULL) != SL_OK)
        return "the same bytes are not taken twice";
    if (object_put(k, &o, 1, &err) != SL_E_REFUSED || err.text[0] == '\0')
        return "other bytes are not refused";
    return object_get(k, &o, 0) == SL_OK ? NULL : "what stood there did not stay";
}

static const char *misses_what_was_never_put(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct sl_object stored_entry = object_named(SL_OBJECT_ENTRY, 7);
    struct sl_object full = object_named(SL_OBJECT_SHARD, 7);
    enum sl_proof proof = SL_PROOF_DISK;
    struct sl_err err = { 0 };

    if (k == NULL)
        return NOT_REACHED;
    if (sl_keeper_get(k, &full, 0, 1, objects_back, &err) != SL_E_MISSING || err.text[0] == '\0')
        return "a missing object is not said to be missing";
    if (object_prove(k, &full, 0, &proof, NULL) != SL_E_MISSING || proof != SL_PROOF_NONE)
        return "a missing object is proved";
    if (object_put(k, &stored_entry, 0, NULL) != SL_OK)
        return NOT_PUT;
    if (sl_keeper_get(k, &full, 0, 1, objects_back, NULL) != SL_E_MISSING)
        return "a slip is taken for the full object of that name";
    return NULL;
}

static const char *proves_what_it_holds_and_nothing_else(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct sl_object first = object_named(SL_OBJECT_ENTRY, 50);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 8);
    enum sl_proof proof = SL_PROOF_NONE;

    if (k == NULL)
        return NOT_REACHED;
    if (object_put(k, &first, 0, NULL) != SL_OK || object_put(k, &o, 0, NULL) != SL_OK)
        return NOT_PUT;
    if (object_prove(k, &o, 0, &proof, NULL) != SL_OK)
        return NOT_PROVED;
    if (sl_keeper_can_verify(k) != (proof != SL_PROOF_NONE))
        return "it does not prove as its kind says";
    if (object_prove(k, &o, 1, &proof, NULL) != SL_E_BROKEN || proof != SL_PROOF_NONE)
        return "bytes that it does not hold are proved";
    return NULL;
}

#define LISTED 40u

struct seen {
    unsigned times[LISTED], others, wrong_length;
    enum sl_object_kind kind;
};

static sl_rc see(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    s->wrong_length += bytes != sl_object_bytes(s->kind);
    for (unsigned i = 0; i < LISTED; i++) {
        struct sl_object o = object_named(s->kind, 100 + i);
        if (liar_same(&o, name)) {
            s->times[i]++;
            return SL_OK;
        }
    }
    s->others++;
    return SL_OK;
}

static const char *lists_every_object_of_a_kind_once(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct seen stored_entries = { .kind = SL_OBJECT_ENTRY }, fulls = { .kind = SL_OBJECT_SHARD };
    struct sl_object full = object_named(SL_OBJECT_SHARD, 100);
    uint64_t odd = 7;

    if (k == NULL)
        return NOT_REACHED;
    if (sl_keeper_list(k, SL_OBJECT_ENTRY, see, &stored_entries, &odd, NULL) != SL_OK || odd != 0)
        return "a keeper without slips cannot be listed";
    for (unsigned i = 0; i < LISTED; i++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 100 + i);
        if (object_put(k, &o, 0, NULL) != SL_OK)
            return NOT_PUT;
    }
    if (object_put(k, &full, 0, NULL) != SL_OK)
        return NOT_PUT;
    if (sl_keeper_list(k, SL_OBJECT_ENTRY, see, &stored_entries, NULL, NULL) != SL_OK ||
        sl_keeper_list(k, SL_OBJECT_SHARD, see, &fulls, &odd, NULL) != SL_OK)
        return NOT_LISTED;
    for (unsigned i = 0; i < LISTED; i++) {
        if (stored_entries.times[i] != 1 || fulls.times[i] != (i == 0))
            return "an object is not listed once";
    }
    if (stored_entries.others + fulls.others + stored_entries.wrong_length + fulls.wrong_length +
            odd >
        0)
        return "more is listed than was put, or with another length";
    return NULL;
}

static sl_rc had_enough(void *who, const struct sl_object *name, uint64_t bytes, struct sl_err *err)
{
    (void)name;
    (void)bytes;
    ++*(unsigned *)who;
    return sl_fail(err, SL_E_CANCELLED, "enough");
}

static const char *stops_listing_when_told(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    unsigned calls = 0;

    if (k == NULL)
        return NOT_REACHED;
    for (unsigned i = 0; i < 3; i++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 200 + i);
        if (object_put(k, &o, 0, NULL) != SL_OK)
            return NOT_PUT;
    }
    if (sl_keeper_list(k, SL_OBJECT_ENTRY, had_enough, &calls, NULL, NULL) != SL_E_CANCELLED)
        return "a failure while listing is lost";
    return calls == 1 ? NULL : "listing goes on after a failure";
}

static const char *shows_through_one_handle_what_another_put(const struct world *w)
{
    SL_AUTO_FREE(keeper) *one = reach(w);
    SL_AUTO_FREE(keeper) *two = reach(w);
    struct sl_object o = object_named(SL_OBJECT_SHARD, 300);
    enum sl_proof proof = SL_PROOF_NONE;

    if (one == NULL || two == NULL)
        return NOT_REACHED;
    if (object_put(one, &o, 0, NULL) != SL_OK)
        return NOT_PUT;
    if (object_get(two, &o, 0) != SL_OK || object_prove(two, &o, 0, &proof, NULL) != SL_OK)
        return "another handle does not see it";
    if (object_put(two, &o, 0, NULL) != SL_OK || object_put(two, &o, 1, NULL) != SL_E_REFUSED)
        return "another handle writes over it";
    return NULL;
}

static const char *says_how_much_fits_and_where(const struct world *w)
{
    SL_AUTO_FREE(keeper) *k = reach(w);
    struct sl_keeper_location where;
    uint64_t bytes = 0;

    if (k == NULL)
        return NOT_REACHED;
    memset(&where, 'x', sizeof where);
    if (sl_keeper_get_free_space(k, &bytes, NULL) != SL_OK || bytes == 0)
        return "it does not say how much fits";
    sl_keeper_get_location(k, &where);
    if (memchr(where.disk, '\0', sizeof where.disk) == NULL)
        return "it does not say where it is";
    return NULL;
}

/* Right, or refused; a folder and our own daemon refuse it to nobody who may write. */
static const char *knows(struct sl_keeper *k, const struct sl_object *o, bool is)
{
    bool there = !is;
    sl_rc rc = sl_keeper_has_object(k, o, &there, NULL);

    if (rc == SL_E_REFUSED && strncmp(k->kind->scheme, "s3", 2) == 0)
        return NULL;
    if (rc != SL_OK)
        return "it does not say whether it holds an object";
    return there == is ? NULL : "it is wrong about what it holds";
}

static const char *tells_what_it_holds_also_to_who_may_only_write(const struct world *w)
{
    SL_AUTO_FREE(secret) *less = NULL;
    struct sl_object full = object_named(SL_OBJECT_SHARD, 8);
    struct sl_object stored_entry = object_named(SL_OBJECT_ENTRY, 8);
    struct world writer = *w;
    bool narrower = false;

    if (w->access != NULL &&
        sl_credentials_for_role(w->access, SL_ACCESS_WRITE, &less, &narrower, NULL) == SL_OK)
        writer.access = less;
    SL_AUTO_FREE(keeper) *k = reach(&writer);
    if (k == NULL)
        return NOT_REACHED;
    if (object_put(k, &stored_entry, 0, NULL) != SL_OK)
        return NOT_PUT;
    const char *wrong = knows(k, &stored_entry, true);
    return wrong != NULL ? wrong : knows(k, &full, false);
}

static const struct promise {
    const char *name;
    const char *(*kept)(const struct world *);
} PROMISES[] = {
    { "gives_back_what_was_put", gives_back_what_was_put },
    { "gives_any_part_of_an_object", gives_any_part_of_an_object },
    { "tells_what_it_holds_also_to_who_may_only_write",
      tells_what_it_holds_also_to_who_may_only_write },
    { "takes_the_same_again_and_refuses_other_bytes",
      takes_the_same_again_and_refuses_other_bytes },
    { "misses_what_was_never_put", misses_what_was_never_put },
    { "proves_what_it_holds_and_nothing_else", proves_what_it_holds_and_nothing_else },
    { "lists_every_object_of_a_kind_once", lists_every_object_of_a_kind_once },
    { "stops_listing_when_told", stops_listing_when_told },
    { "shows_through_one_handle_what_another_put", shows_through_one_handle_what_another_put },
    { "says_how_much_fits_and_where", says_how_much_fits_and_where },
};

#define PROMISE_COUNT (sizeof PROMISES / sizeof *PROMISES)

/* What a keeper breaks of a promise, in a folder that nobody had before. */
static const char *try_promise(const struct promise *p, struct world w)
{
    sl_id_generate(&w.folder);
    return p->kept(&w);
}

static inline void try_promise_of(const char *kind, const struct promise *p, const struct world *w,
                                  size_t number)
{
    char name[128];

    check_failures = 0;
    check_why_skipped = NULL;
    (void)snprintf(name, sizeof name, "keeper__%s (%s)", p->name, kind);
    const char *broken = try_promise(p, *w);
    if (broken != NULL)
        printf("# %s\n", broken);
    CHECK(broken == NULL);
    check_say(name, number);
}
