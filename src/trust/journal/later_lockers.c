/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the lockers that were created after setup, verifies their ids, follows their chains of
 * replacements, and gives each a name that no other locker has in this home.
 */
#include "journal/later_lockers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "home/later_lockers.h"
#include "journal/internal.h"
#include "journal/roles.h"
#include "quorum/later_locker.h"

#define DIGITS_LEAST 4u
#define CHAIN_MAX    256u /* replacements; a longer chain can only be a forged cycle */

/* ---- the list ---- */

/* LOCKER-7: revoking an administrator must not make footage unreadable. */
static bool is_by_administrator(const struct sl_journal_entry *e, uint32_t kind)
{
    return e->kind == kind && !e->malformed && e->says->by.role == SL_ROLE_MAKER;
}

/* LATER-3 */
static bool has_right_id(const struct sl_journal *j, const struct sl_journal_entry *e,
                         const struct sl_locker_name *said)
{
    const bool trustees = j->vault->quorum_bytes > 0;
    char recipient[SL_AGE_RECIPIENT_TEXT];
    struct sl_point c;
    struct sl_id id;

    if (trustees) {
        const size_t at = sl_journal_entry(j, e->session, e->number - 1);
        if (e->number == 0 || at == j->entry_count)
            return false;
        const struct sl_journal_entry key = sl_entry_at(j, at);
        const struct sl_entry_says says = sl_entry_row(j, &key).other;
        if (key.kind != SL_ENTRY_LOCKER || !sl_id_same(&says.locker, &said->id))
            return false;
        memcpy(c.bytes, says.to, sizeof c.bytes);
    }
    sl_age_recipient_text(&said->recipient, recipient);
    sl_later_locker_id_of(j->vault->production, trustees ? &c : NULL, recipient, said->name, &id);
    return sl_id_same(&id, &said->id);
}

/* The id is the first member, so this also compares an id with a locker. */
static int by_id(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct sl_id));
}

static int by_id_best_first(const void *a, const void *b)
{
    const struct sl_journal_later *x = a, *y = b;

    if (by_id(x, y) != 0)
        return by_id(x, y);
    if (x->trusted != y->trusted)
        return x->trusted ? -1 : 1;
    return memcmp(x->entry->says->hash, y->entry->says->hash, SL_SHA256_BYTES);
}

static void collect(struct sl_journal *j)
{
    struct sl_later_list *all = &j->later;
    size_t count = 0;

    for (const struct sl_journal_entry *e = j->words.at; e < j->words.at + j->words.count; e++) {
        if (!is_by_administrator(e, SL_ENTRY_LOCKER_NAME))
            continue;
        struct sl_journal_later l = { .claimed = e->claimed,
                                      .entry = e,
                                      .author = e->says->by.alias,
                                      .session = e->session,
                                      .trusted = e->trust == SL_TRUST_YES };
        sl_table_get(&all->parsed, e->says->row, &l.said);
        if (!has_right_id(j, e, &l.said))
            continue;
        /* The id does not bind `replaces`, so a stolen key can repeat the entry with another. */
        const struct sl_later_locker *known = sl_later_remembered(j->vault, &l.said.id);
        if (!l.trusted)
            l.said.replaces = (struct sl_id){ { 0 } };
        else if (known != NULL && known->own)
            l.said.replaces = known->said.replaces;
        all->at[count++] = l;
    }
    qsort(all->at, count, sizeof *all->at, by_id_best_first);
    for (size_t i = 0; i < count; i++)
        if (all->count == 0 || by_id(&all->at[all->count - 1], &all->at[i]) != 0)
            all->at[all->count++] = all->at[i];
}

static bool is_from_setup(const struct sl_vault *v, const struct sl_id *id)
{
    const int locker = sl_vault_locker_of(v, id, 0);

    return locker >= 0 && !v->later[locker].is;
}

static void find_family(const struct sl_journal *j, struct sl_journal_later *l)
{
    const struct sl_journal_later *at = l, *before = NULL;
    uint32_t depth = 0;

    for (; depth < CHAIN_MAX && (before = sl_journal_later(j, &at->said.replaces)) != NULL; depth++)
        at = before;
    if (depth == CHAIN_MAX) {
        at = l;
        depth = 0;
    }
    const bool from_setup = is_from_setup(j->vault, &at->said.replaces);
    l->family = from_setup ? at->said.replaces : at->said.id;
    l->depth = depth + (from_setup ? 1 : 0);
}

/* ---- names (LOCKER-8) ---- */

static bool is_in_use(const struct sl_vault *v, const char *name)
{
    for (size_t i = 0; i < v->remembered_count; i++)
        if (strcmp(v->remembered[i].shown, name) == 0)
            return true;
    return sl_vault_locker(v, name) >= 0 || strncmp(name, "text-", strlen("text-")) == 0;
}

static int by_name(const void *a, const void *b)
{
    const struct sl_journal_later *x = a, *y = b;
    const int order = strcmp(x->said.name, y->said.name);

    return order != 0 ? order : by_id(x, y);
}

static size_t digits_in_common(const struct sl_journal_later *a, const struct sl_journal_later *b)
{
    char x[SL_FOLDER_TEXT], y[SL_FOLDER_TEXT];
    size_t count = 0;

    sl_id_text(&a->said.id, x);
    sl_id_text(&b->said.id, y);
    while (x[count] != '\0' && x[count] == y[count])
        count++;
    return count;
}

/* `same` are the lockers of one name, sorted by id. The plain name goes to the only one, or to the
 * only trusted one. */
static void name_each(const struct sl_vault *v, struct sl_journal_later *same, size_t count)
{
    const bool free = !is_in_use(v, same->said.name);
    size_t trusted = 0;

    for (size_t i = 0; i < count; i++)
        trusted += same[i].trusted ? 1 : 0;
    for (size_t i = 0; i < count; i++) {
        struct sl_journal_later *l = &same[i];
        const struct sl_later_locker *known = sl_later_remembered(v, &l->said.id);
        const size_t before = i > 0 ? digits_in_common(l, l - 1) : 0;
        const size_t after = i + 1 < count ? digits_in_common(l, l + 1) : 0;
        const size_t digits = 1 + (before > after ? before : after);
        if (known != NULL) {
            memcpy(l->shown, known->shown, sizeof l->shown);
        } else if (free && (count == 1 || (l->trusted && trusted == 1))) {
            memcpy(l->shown, l->said.name, sizeof l->shown);
        } else {
            sl_later_long_name(&l->said, digits > DIGITS_LEAST ? digits : DIGITS_LEAST, l->shown);
            if (is_in_use(v, l->shown))
                sl_later_long_name(&l->said, SL_FOLDER_TEXT - 1, l->shown);
        }
    }
}

static void give_names(const struct sl_vault *v, struct sl_later_list *all)
{
    qsort(all->at, all->count, sizeof *all->at, by_name);
    for (size_t first = 0, end = 0; first < all->count; first = end) {
        while (end < all->count && strcmp(all->at[end].said.name, all->at[first].said.name) == 0)
            end++;
        name_each(v, &all->at[first], end - first);
    }
    qsort(all->at, all->count, sizeof *all->at, by_id);
}

sl_rc sl_journal_list_later(struct sl_journal *j, struct sl_err *err)
{
    struct sl_later_list *all = &j->later;

    if (all->parsed.count == 0)
        return SL_OK;
    all->at = calloc(all->parsed.count, sizeof *all->at);
    SL_TRY(sl_have(all->at, err));
    collect(j);
    sl_table_clear(&all->parsed);
    give_names(j->vault, all);
    for (size_t i = 0; i < all->count; i++)
        find_family(j, &all->at[i]);
    return sl_journal_sound(j, err);
}

/* ---- looking up ---- */

const struct sl_journal_later *sl_journal_later(const struct sl_journal *j, const struct sl_id *id)
{
    if (j == NULL || j->later.count == 0)
        return NULL;
    return bsearch(id, j->later.at, j->later.count, sizeof *j->later.at, by_id);
}

const struct sl_journal_later *sl_journal_later_named(const struct sl_journal *j, const char *name)
{
    const char *digits = strchr(name, '~');
    const struct sl_journal_later *by_digits = NULL;
    size_t count = 0;

    for (size_t i = 0; j != NULL && i < j->later.count; i++) {
        const struct sl_journal_later *l = &j->later.at[i];
        char spelt[SL_ALIAS_MAX + 1];
        if (strcmp(l->shown, name) == 0)
            return l;
        if (digits == NULL || strlen(digits + 1) < DIGITS_LEAST)
            continue;
        sl_later_long_name(&l->said, strnlen(digits + 1, SL_FOLDER_TEXT - 1), spelt);
        if (strcmp(spelt, name) == 0) {
            by_digits = l;
            count++;
        }
    }
    return count == 1 ? by_digits : NULL;
}

const char *sl_journal_locker_name(const struct sl_journal *j, const struct sl_id *id)
{
    const struct sl_journal_later *l = sl_journal_later(j, id);

    for (size_t i = 0; i < j->vault->locker_count; i++)
        if (sl_id_same(&j->vault->lockers[i].id, id))
            return j->vault->lockers[i].alias;
    return l != NULL ? l->shown : NULL;
}

const struct sl_journal_later *sl_journal_replacement(const struct sl_journal *j,
                                                      const struct sl_id *id)
{
    const struct sl_journal_later *old = sl_journal_later(j, id), *newest = NULL;

    for (size_t i = 0; j != NULL && i < j->later.count; i++) {
        const struct sl_journal_later *l = &j->later.at[i];
        if (!sl_id_same(&l->family, old != NULL ? &old->family : id) ||
            l->depth <= (old != NULL ? old->depth : 0))
            continue;
        if (newest == NULL || l->depth > newest->depth ||
            (l->depth == newest->depth && l->claimed > newest->claimed))
            newest = l;
    }
    return newest;
}

bool sl_journal_same_in_replacement(const struct sl_journal *j, const struct sl_roll *roll,
                                    const struct sl_roll *other)
{
    struct sl_roll moved = *other;

    moved.locker = roll->locker;
    return sl_later_replaces(j->vault, other->locker, roll->locker) &&
           sl_journal_one_name(roll, &moved);
}

void sl_journal_warn_replaced(const struct sl_journal *j, int locker,
                              const struct sl_reporter *voice)
{
    const struct sl_locker_info *old = j != NULL ? &j->vault->lockers[locker] : NULL;
    const struct sl_journal_later *l = j != NULL ? sl_journal_replacement(j, &old->id) : NULL;
    char text[800];

    if (l == NULL || voice == NULL || voice->say == NULL)
        return;
    (void)snprintf(
        text, sizeof text,
        _("locker '%s' was replaced by '%s', but this computer still writes to the old one\n"
          "  the old key may be stolen; go on, and ask the administrator for a new kit"),
        old->alias, l->shown);
    voice->say(voice->who, SL_SAY_WARNING, text);
}

/* ---- the entries ---- */

/* LATER-4. A false entry can have the true id with another C, or the true C with a bad proof. */
sl_rc sl_journal_later_key(struct sl_journal *j, const struct sl_journal_later *l,
                           struct sl_sealed_locker *ret, struct sl_err *err)
{
    const struct sl_vault *v = j->vault;
    struct sl_quorum q;

    SL_TRY(sl_quorum_read((struct sl_view){ v->quorum, v->quorum_bytes }, v->production, &q, err));
    for (const struct sl_journal_entry *e = j->words.at; e < j->words.at + j->words.count; e++) {
        SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_locker_deed deed;
        struct sl_sealed_locker key;
        if (!is_by_administrator(e, SL_ENTRY_LOCKER) || !sl_id_same(&e->says->locker, &l->said.id))
            continue;
        if (sl_journal_care(j, e, &body, NULL) == SL_OK &&
            sl_locker_deed_read(sl_buf_view(&body), &deed, NULL) == SL_OK &&
            sl_locker_read(deed.sealed, &key, NULL) == SL_OK &&
            sl_later_locker_named(&key, l->said.name) && sl_locker_check(&q, &key, NULL) == SL_OK) {
            *ret = key;
            return SL_OK;
        }
    }
    SL_TRY(sl_journal_sound(j, err));
    return sl_fail(err, SL_E_MISSING,
                   _("the trustees cannot unlock locker '%s': no reachable keeper has a valid copy "
                     "of its encrypted key"),
                   l->shown);
}

/* Of the keepers in `among`, those that hold `last` and every entry before it in its session. */
static uint32_t holders(struct sl_journal *j, const struct sl_journal_entry *last, uint32_t among,
                        struct sl_slip_room *read_into)
{
    for (uint64_t number = 0; number <= last->number && among != 0; number++) {
        const size_t at = sl_journal_entry(j, last->session, number);
        if (at == j->entry_count)
            return 0;
        const struct sl_journal_entry e = sl_entry_at(j, at);
        among &= e.held;
        for (size_t place = 0; read_into != NULL && place < j->keeper_count; place++) {
            struct sl_object name;
            struct sl_view bytes;
            if ((among >> place & 1) != 0 &&
                sl_journal_slip_at(j, place, &e, read_into, &name, &bytes, NULL) != SL_OK)
                among &= ~(1u << place);
        }
    }
    return among;
}

sl_rc sl_journal_later_copies(struct sl_journal *j, const struct sl_id *id, bool read_back,
                              uint32_t *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(slip_room) room = { 0 };
    uint32_t found = 0;

    SL_TRY(sl_slip_room_make(&room, err));
    for (const struct sl_journal_entry *e = j->words.at; e < j->words.at + j->words.count; e++)
        if (e->kind == SL_ENTRY_LOCKER_NAME && e->trust == SL_TRUST_YES &&
            sl_id_same(&e->says->locker, id))
            found |= holders(j, e, ~found & ~j->vault->lost, read_back ? &room : NULL);
    SL_TRY(sl_journal_sound(j, err));
    *ret = found;
    return SL_OK;
}

/* The name of attempt 0 stays free for the author's own copy, which may still be in a spool. */
static sl_rc copy_entry(struct sl_journal *j, const struct sl_journal_entry *e, size_t place,
                        struct sl_slip_room *room)
{
    const struct sl_wrapped_key names = sl_session_at(j, e->session).names;
    const struct sl_journal_keeper *k = &j->keepers[place];
    struct sl_view bytes = { room->slip, SL_SLIP_BYTES };
    struct sl_object name;

    if ((e->held >> place & 1) != 0)
        return sl_journal_slip_at(j, place, e, room, &name, &bytes, NULL);
    SL_TRY(sl_journal_reseal(j, e, room->slip, NULL));
    sl_object_by_wrapped(&names, SL_OBJECT_SLIP, &k->info->id, e->number, 0, 1, &name);
    SL_TRY(sl_keeper_put(k->handle, &name, &bytes, 1, NULL));
    SL_TRY(sl_keeper_get(k->handle, &name, 0, SL_SLIP_BYTES, j->room.slip, NULL));
    return memcmp(room->slip, j->room.slip, SL_SLIP_BYTES) == 0 ? SL_OK : SL_E_BROKEN;
}

sl_rc sl_journal_later_spread(struct sl_journal *j, const struct sl_id *id, uint32_t *copies,
                              struct sl_err *err)
{
    SL_AUTO_CLEAR(slip_room) room = { 0 };
    const struct sl_journal_later *l = sl_journal_later(j, id);

    if (l == NULL || !l->trusted || sl_journal_unbroken(j, l->session) <= l->entry->number)
        return SL_OK;
    SL_TRY(sl_slip_room_make(&room, err));
    sl_way_wait(&j->hands->way, SL_PATIENCE_GLANCE);
    for (size_t i = 0; i < j->keeper_count && __builtin_popcount(*copies) <= j->vault->need; i++) {
        bool good = !j->keepers[i].away && ((*copies | j->vault->lost) >> i & 1) == 0;
        struct sl_session_walk w = sl_session_walk(j, l->session);
        for (struct sl_journal_entry e; good && sl_session_next(&w, &e);)
            good = copy_entry(j, &e, i, &room) == SL_OK;
        *copies |= good ? 1u << i : 0;
    }
    sl_way_wait(&j->hands->way, SL_PATIENCE_WORK);
    return sl_journal_sound(j, err);
}
