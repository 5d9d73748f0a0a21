/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches all the offload states in a key folder, to count them, to find those of a roll or a
 * card, or to discard those of a roll.
 */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "home/state.h"
#include "home/state_slot.h"

/* How long the name of a state is before ".state"; 0: it is none. */
static size_t stem_of(const struct sl_os_entry *entry)
{
    const char *dot = strrchr(entry->name, '.');

    return dot != NULL && strcmp(dot, ".state") == 0 ? (size_t)(dot - entry->name) : 0;
}

struct forgetting {
    char front[ROLL_HEX];
    char names[SL_STATE_SLOTS_MAX * 4][ROLL_HEX + NAME_HEX + 8]; /* without ".state" */
    unsigned count;
};

static sl_rc note_state(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct forgetting *f = who;
    size_t stem = stem_of(entry);

    (void)err;
    if (stem == ROLL_HEX - 1 + NAME_HEX && strncmp(entry->name, f->front, ROLL_HEX - 1) == 0 &&
        f->count < sizeof f->names / sizeof *f->names)
        (void)snprintf(f->names[f->count++], sizeof f->names[0], "%.*s", (int)stem, entry->name);
    return SL_OK;
}

/* One that somebody works on stays. */
static sl_rc forget_one(struct sl_state_place *p, const char *name, bool dry_run, unsigned *dropped,
                        struct sl_err *err)
{
    bool at_it = false;

    (void)snprintf(p->file, sizeof p->file, "%s.state", name);
    (void)snprintf(p->lock_file, sizeof p->lock_file, "%s.lock", name);
    SL_TRY(sl_state_place_lock(p, &at_it, err));
    if (!at_it)
        return sl_fail(err, SL_E_RETRY,
                       _("an offload of this roll is running in another Safelight command"));
    sl_rc rc = dry_run ? SL_OK : sl_state_drop(p, err);
    *dropped += rc == SL_OK ? 1 : 0;
    sl_state_place_leave(p);
    return rc;
}

sl_rc sl_state_forget(struct sl_home *h, const struct sl_vault *v, const char *roll, bool dry_run,
                      unsigned *dropped, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;
    struct forgetting f = { .count = 0 };

    *dropped = 0;
    SL_TRY(sl_state_place_new(h, v, NULL, &p, err));
    assert(p != NULL);
    sl_state_name_prefix(&v->state, roll, f.front);
    SL_TRY(sl_shelf_list(p->shelf, "", note_state, &f, err));
    for (unsigned i = 0; i < f.count; i++)
        SL_TRY(forget_one(p, f.names[i], dry_run, dropped, err));
    return SL_OK;
}

struct looking { /* whose states are these? */
    struct sl_state_place *place;
    char front[ROLL_HEX];                /* of that name; "": of any */
    const struct sl_id *one;             /* the roll that is known, or NULL; */
    const struct sl_known_rolls *known;  /* and others, or NULL */
    unsigned strangers;                  /* of none of the known rolls */
    char found[ROLL_HEX + NAME_HEX + 8]; /* the last one that is, without ".state" */
};

static bool is_of(const struct looking *l, const struct sl_id *roll, const uint8_t mark[MARK_BYTES])
{
    uint8_t tag[OWN_BYTES];

    sl_state_roll_tag(&l->place->key, roll, tag);
    return memcmp(tag, mark + MARK_BYTES - OWN_BYTES, sizeof tag) == 0;
}

static bool is_known(const struct looking *l, const uint8_t mark[MARK_BYTES])
{
    bool known = l->one != NULL && is_of(l, l->one, mark);

    for (size_t i = 0; !known && l->known != NULL && i < l->known->count; i++) {
        const struct sl_id roll = l->known->at(l->known->who, i);
        known = is_of(l, &roll, mark);
    }
    return known;
}

static sl_rc look_at_state(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct looking *l = who;
    size_t stem = stem_of(entry);
    uint8_t mark[MARK_BYTES];

    if (stem == 0 || strncmp(entry->name, l->front, strlen(l->front)) != 0)
        return SL_OK;
    (void)snprintf(l->place->file, sizeof l->place->file, "%.*s", (int)sizeof l->place->file - 1,
                   entry->name);
    SL_TRY(sl_state_read_mark(l->place, mark, err));
    if (is_known(l, mark))
        (void)snprintf(l->found, sizeof l->found, "%.*s", (int)stem, entry->name);
    else
        l->strangers += mark[0] != 0 ? 1 : 0; /* else it has just ended */
    return SL_OK;
}

static sl_rc look_at_states(struct sl_home *h, const struct sl_vault *v, const char *roll,
                            struct looking *l, struct sl_state_place **ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;

    SL_TRY(sl_state_place_new(h, v, NULL, &p, err));
    assert(p != NULL);
    if (roll != NULL)
        sl_state_name_prefix(&v->state, roll, l->front);
    l->place = p;
    SL_TRY(sl_shelf_list(p->shelf, "", look_at_state, l, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

sl_rc sl_state_strangers(struct sl_home *h, const struct sl_vault *v, const char *roll,
                         const struct sl_id *one, const struct sl_known_rolls *known, unsigned *ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;
    struct looking l = { .one = one, .known = known };

    *ret = 0;
    SL_TRY(look_at_states(h, v, roll, &l, &p, err));
    *ret = l.strangers;
    return SL_OK;
}

struct same { /* whose card is it? */
    struct sl_state_place *place;
    const char *roll;
    bool by_roll; /* begun by that name, too */
    char *name;   /* by which else; "" */
};

/* What does not open is another card's. */
static sl_rc open_state(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    struct same *same = who;
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(FILE_ROOM);
    struct sl_waiting_slip slips[SL_KEEPERS_MAX];
    struct sl_roll_state state = { 0 };
    size_t count = 0;

    (void)err;
    if (same->by_roll || stem_of(entry) == 0)
        return SL_OK;
    (void)snprintf(same->place->file, sizeof same->place->file, "%.*s",
                   (int)sizeof same->place->file - 1, entry->name);
    if (sl_state_load(same->place, &state, &file, slips, &count, NULL) == SL_OK) {
        same->by_roll = strcmp(state.name, same->roll) == 0;
        memcpy(same->name, same->by_roll ? "" : state.name, same->by_roll ? 1 : sizeof state.name);
    }
    sl_secret_free(state.sessions);
    return SL_OK;
}

sl_rc sl_state_other_name(struct sl_home *h, const struct sl_vault *v,
                          const uint8_t card[SL_SHA256_BYTES], const char *roll,
                          char ret[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;

    ret[0] = '\0';
    SL_TRY(sl_state_place_new(h, v, card, &p, err));
    assert(p != NULL);
    struct same same = { .place = p, .roll = roll, .name = ret };
    return sl_shelf_list(p->shelf, "", open_state, &same, err);
}

sl_rc sl_state_settle(struct sl_home *h, const struct sl_vault *v, const struct sl_id *roll,
                      struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;
    struct looking l = { .one = roll };
    unsigned dropped = 0;

    SL_TRY(look_at_states(h, v, NULL, &l, &p, err));
    return l.found[0] == '\0' ? SL_OK : forget_one(p, l.found, false, &dropped, err);
}

static sl_rc count_state(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    unsigned *count = who;

    (void)err;
    *count += stem_of(entry) > 0 ? 1 : 0;
    return SL_OK;
}

sl_rc sl_state_count(struct sl_home *h, const struct sl_vault *v, unsigned *ret, struct sl_err *err)
{
    SL_AUTO_FREE(shelf) *shelf = NULL;

    *ret = 0;
    SL_TRY(sl_state_open_folder(h, v, &shelf, err));
    return sl_shelf_list(shelf, "", count_state, ret, err);
}
