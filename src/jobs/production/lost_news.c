/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps, for each keeper, its peers when it last answered, and which of them were read since. An
 * entry that this key folder has missed is on keepers that were all unread since it was written. So
 * it shows as too many unread peers of the one that answered last.
 */
#include "production/lost_news.h"

#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "home/secret_files.h"
#include "journal/disk_sets.h"
#include "journal/news_count.h"
#include "production/production_state.h"

#define NOTE_NAME "heard"

struct history {
    uint32_t peers[SL_KEEPERS_MAX]; /* including the keeper itself; 0: not known yet */
    uint32_t read_since[SL_KEEPERS_MAX];
    uint32_t confirmed;
};

static bool has(uint32_t keepers, size_t i)
{
    return (keepers >> i & 1) != 0;
}

static uint32_t find_keeper_bit(const struct sl_vault *v, const struct sl_id *id)
{
    for (size_t i = 0; i < v->keeper_count; i++)
        if (sl_id_equal(&v->keepers[i].id, id))
            return 1u << i;
    return 0;
}

/* ---- The note in the key folder (lost_news.h) ---- */

enum { IS_PEER = 1, WAS_READ = 2 };
struct stored_row { /* Keepers are stored by id, because their indices may change. */
    struct sl_id id;
    uint8_t confirmed;
    uint8_t others[SL_KEEPERS_MAX]; /* by row */
};
_Static_assert(sizeof(struct stored_row) == 49, "the stored rows have no padding");

static struct history decode_history(const struct sl_vault *v, struct sl_view note)
{
    struct stored_row rows[SL_KEEPERS_MAX];
    const size_t count = note.len <= sizeof rows ? note.len / sizeof *rows : 0;
    struct history h = { 0 };

    memcpy(rows, note.at, count * sizeof *rows);
    for (const struct stored_row *row = rows; row < rows + count; row++) {
        const uint32_t own = find_keeper_bit(v, &row->id);
        h.confirmed |= row->confirmed == 1 ? own : 0;
        for (size_t k = 0; own != 0 && k < count; k++) {
            const uint32_t other = find_keeper_bit(v, &rows[k].id);
            h.peers[__builtin_ctz(own)] |= (row->others[k] & IS_PEER) != 0 ? other : 0;
            h.read_since[__builtin_ctz(own)] |= (row->others[k] & WAS_READ) != 0 ? other : 0;
        }
    }
    return h;
}

/* A new mark always comes with the note, so marks without it raise no doubt. An unreadable note
 * confirms nothing. */
static struct history load_history(const struct sl_production *prod)
{
    SL_AUTO_FREE(secret) *note = NULL;
    struct sl_err cause = { 0 };
    const uint32_t marked = prod->vault->lost & ~prod->vault->cancelled;
    const sl_rc rc = sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, NOTE_NAME,
                                         &note, &cause);

    if (rc == SL_OK)
        return decode_history(prod->vault, sl_secret_expose(note));
    if (sl_is_io_error(rc))
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
    return (struct history){ .confirmed = rc == SL_E_MISSING ? marked : 0 };
}

static sl_rc save_history(struct sl_home *home, const struct sl_vault *v, const struct history *h,
                          struct sl_err *err)
{
    struct stored_row rows[SL_KEEPERS_MAX] = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++) {
        rows[i].id = v->keepers[i].id;
        rows[i].confirmed = has(h->confirmed, i);
        for (size_t k = 0; k < v->keeper_count; k++)
            rows[i].others[k] = (uint8_t)((has(h->peers[i], k) ? IS_PEER : 0) |
                                          (has(h->read_since[i], k) ? WAS_READ : 0));
    }
    return sl_secret_file_store(
        home, v, SL_SECRET_DIR_REQUESTS, NOTE_NAME,
        (struct sl_view){ (const uint8_t *)rows, v->keeper_count * sizeof *rows }, err);
}

/* ---- Updating the history ---- */

struct reading { /* what one load of the journal shows */
    const struct sl_journal *journal;
    const struct sl_vault *vault;
    unsigned current_set;
    uint32_t answering, closed, uncounted;
};

static struct reading describe_reading(const struct sl_journal *j)
{
    const struct sl_vault *v = j->vault;
    const struct sl_disk_sets sets = sl_disk_sets_read(j);
    const uint32_t closed = sl_sets_disks(v->keepers, v->keeper_count, sets.closed);
    const uint32_t ignored = v->cancelled | sl_news_count_emptied_keepers(j);

    return (struct reading){ .journal = j,
                             .vault = v,
                             .current_set = sets.current,
                             .answering = sl_disk_sets_answering_keepers(j) & ~ignored,
                             .closed = closed,
                             .uncounted = (sl_disk_sets_uncounted(j) & ~closed) | v->cancelled };
}

static uint32_t get_set_members(const struct reading *r, size_t keeper)
{
    const unsigned set = sl_sets_number_of(&r->vault->keepers[keeper]);

    return sl_sets_members(r->vault->keepers, r->vault->keeper_count,
                           set == SL_SET_EVERY ? r->current_set : set);
}

/* Returns the keepers that the author knew, if the entry adds a keeper. Otherwise it returns 0. */
static uint32_t find_keepers_at_addition(const struct sl_journal *j,
                                         const struct sl_journal_entry *e)
{
    uint32_t slots = 0;

    if (!e->is_setup && (e->kind != SL_ENTRY_KEEPER || e->trust != SL_TRUST_YES))
        return 0;
    const struct sl_session_summary s = sl_journal_session_at(j, e->session).summary;
    for (size_t i = 0; i < s.slot_count; i++)
        slots |= find_keeper_bit(j->vault, &s.slots[i].keeper);
    return slots;
}

/* Returns the keepers that existed when this one was added. The sessions that added later keepers
 * have more slots. */
static uint32_t find_first_peers(const struct sl_journal *j, size_t keeper, uint32_t members)
{
    uint32_t first = members;

    for (size_t i = 0; i < j->control.count; i++) {
        const uint32_t slots = find_keepers_at_addition(j, &j->control.at[i]) & members;
        const int count = __builtin_popcount(slots);
        if (has(slots, keeper) && count > j->vault->need && count < __builtin_popcount(first))
            first = slots;
    }
    return first;
}

/* Returns the other servers of which this keeper has no entry. Somebody who reads only such keepers
 * confirms a withdrawal without these servers, so they are not its peers yet. */
static uint32_t find_unannounced_servers(const struct sl_journal *j, size_t keeper)
{
    uint32_t servers = sl_news_count_all_servers(j->vault) & ~(1u << keeper);

    for (size_t i = 0; servers != 0 && i < j->control.count; i++)
        if (has(j->control.at[i].held_by, keeper))
            servers &= ~find_keepers_at_addition(j, &j->control.at[i]);
    return servers;
}

/* A keeper that has never answered this key folder may have been gone since it was added. */
static struct history load_complete_history(const struct sl_production *prod,
                                            const struct sl_journal *j, const struct reading *r)
{
    struct history h = load_history(prod);

    for (size_t i = 0; i < r->vault->keeper_count; i++)
        if (h.peers[i] == 0 && !has(r->uncounted, i))
            h.peers[i] = find_first_peers(j, i, get_set_members(r, i));
    return h;
}

static struct history apply_reading(struct history h, const struct reading *r)
{
    /* A closing copies the entries of its set, but leaves out the lost disks (DEED-36). */
    const uint32_t lost = r->vault->lost, copied = r->closed & ~lost;

    for (size_t i = 0; i < r->vault->keeper_count; i++) {
        if (has(copied, i)) {
            h.read_since[i] = h.peers[i];
        } else if (has(r->answering, i)) {
            h.peers[i] = get_set_members(r, i) & (r->answering | ~lost) &
                         ~find_unannounced_servers(r->journal, i);
            h.read_since[i] = 0;
        } else {
            h.read_since[i] |= h.peers[i] & (r->answering | (has(r->closed, i) ? 0 : copied));
        }
    }
    h.confirmed &= ~r->answering;
    return h;
}

/* Only a person's key folder can store the note, or mark a keeper as lost. */
static bool keeps_history(const struct sl_production *prod, const struct sl_journal *j)
{
    return j != NULL && j->vault == prod->vault && prod->vault->person != NULL;
}

void sl_lost_news_note_reading(const struct sl_production *prod, const struct sl_journal *j)
{
    struct sl_err cause = { 0 };

    if (!keeps_history(prod, j) || j->home_partly_read)
        return;
    const struct reading r = describe_reading(j);
    const struct history before = load_complete_history(prod, j, &r);
    const struct history after = apply_reading(before, &r);
    if (memcmp(&before, &after, sizeof after) != 0 &&
        save_history(prod->home, prod->vault, &after, &cause) != SL_OK)
        sl_reporter_warn(&prod->reporter, SL_CAUSE(&cause), "%s", cause.text);
}

sl_rc sl_lost_news_note_loss(const struct sl_production *prod, size_t keeper_index,
                             struct sl_err *err)
{
    struct history h = load_history(prod);

    h.confirmed &= prod->vault->lost | ~(1u << keeper_index);
    return save_history(prod->home, prod->vault, &h, err);
}

sl_rc sl_lost_news_confirm(const struct sl_production *prod, uint32_t keepers, struct sl_err *err)
{
    struct history h = load_history(prod);

    h.confirmed |= keepers;
    return save_history(prod->home, prod->vault, &h, err);
}

sl_rc sl_lost_news_copy_to_home(const struct sl_production *from, struct sl_home *to,
                                struct sl_err *err)
{
    const struct history h = load_history(from), empty = { 0 };

    return memcmp(&h, &empty, sizeof h) != 0 ? save_history(to, from->vault, &h, err) : SL_OK;
}

sl_rc sl_lost_news_start_unconfirmed(struct sl_home *home, const struct sl_vault *v,
                                     struct sl_err *err)
{
    return v->lost != 0 ? save_history(home, v, &(struct history){ 0 }, err) : SL_OK;
}

/* ---- Finding the doubt ---- */

/* So many keepers can hold a whole roll, and with it the news of a seizure. */
static bool can_hide_seizure(const struct sl_vault *v, uint32_t unread)
{
    return __builtin_popcount(unread) > v->need;
}

/* A withdrawal succeeds with more than half of the keepers that are counted (AWAY-3). */
static uint32_t find_unread_majority(uint32_t counted, uint32_t unread)
{
    unread &= counted;
    return 2 * __builtin_popcount(unread) > __builtin_popcount(counted) ? unread : 0;
}

/* Returns the unread peers of a silent keeper that may be alone in holding a withdrawal. `changed`
 * are the keepers of its set that were lost or added since. */
static uint32_t find_hiding_peers(const struct sl_vault *v, size_t keeper, uint32_t peers,
                                  uint32_t changed, uint32_t unread)
{
    const uint32_t servers = sl_news_count_all_servers(v);
    const uint32_t at_servers = has(servers, keeper) && (changed & servers) != 0
                                    ? find_unread_majority(peers & servers, unread)
                                    : 0;
    /* A new disk changes no count at the servers. A lost one may have had a withdrawal that never
     * reached them. */
    const bool disks_matter = (changed & v->lost) != 0 || (peers & servers) == 0;

    return at_servers | (disks_matter ? find_unread_majority(peers, unread) : 0);
}

struct sl_lost_news sl_lost_news_find(const struct sl_production *prod, const struct sl_journal *j)
{
    const struct sl_vault *v = prod->vault;
    struct sl_lost_news doubt = { 0 };

    if (!keeps_history(prod, j))
        return doubt;
    const struct reading r = describe_reading(j);
    const struct history h = apply_reading(load_complete_history(prod, j, &r), &r);
    /* A server that was cancelled by mistake may have confirmed a withdrawal by itself. */
    doubt.withdrawal = sl_news_count_all_servers(v) & v->cancelled & ~h.confirmed;
    doubt.must_ask = doubt.withdrawal != 0;
    for (size_t i = 0; i < v->keeper_count; i++) {
        const uint32_t peers = h.peers[i] & ~(r.uncounted | (h.confirmed & v->lost));
        const uint32_t unread = peers & ~h.read_since[i], lost = unread & v->lost;
        const uint32_t changed = lost | (get_set_members(&r, i) & ~(peers | v->lost | r.uncounted));
        /* The ordinary count of the keepers that answer covers one that is merely away. */
        if (has(r.answering | r.uncounted | h.confirmed, i) || changed == 0)
            continue;
        /* Whoever runs `seized` is told to reach as many keepers as a withdrawal does (ASK-4). */
        const uint32_t hiding = find_hiding_peers(v, i, peers, changed, unread);
        doubt.seizure |= can_hide_seizure(v, unread) ? unread : hiding;
        doubt.withdrawal |= hiding;
        doubt.must_ask |=
            can_hide_seizure(v, lost) || find_hiding_peers(v, i, peers, changed, lost) != 0;
    }
    return doubt;
}

uint32_t sl_lost_news_find_unread_groups(const struct sl_production *prod,
                                         const struct sl_journal *j)
{
    uint32_t groups = 0;

    if (!keeps_history(prod, j))
        return 0;
    const struct reading r = describe_reading(j);
    const struct history h = apply_reading(load_complete_history(prod, j, &r), &r);
    for (size_t i = 0; i < prod->vault->keeper_count; i++) {
        const uint32_t unread = h.peers[i] & ~(r.uncounted | h.read_since[i]);
        if (!has(r.answering | r.uncounted, i) && __builtin_popcount(unread) > prod->vault->need)
            groups |= unread;
    }
    return groups;
}

static void warn_of_unread_keepers(struct sl *sl, const struct sl_vault *v, uint32_t unread)
{
    const struct sl_keeper_names names = sl_production_list_keeper_names(v, unread);

    if (unread != 0)
        sl_warn(sl, SL_TAG("news-lost", .keepers = names.text),
                _("this key folder may not know of a recent seizure or withdrawal of consent, "
                  "because only these keepers may have it: %s\n"
                  "  connect them; if they are gone, ask your team who was arrested and who "
                  "withdrew consent\n"
                  "  record that again, then run: safelight keeper lost --asked"),
                names.text);
}

bool sl_lost_news_warn_of_seizure(struct sl *sl, const struct sl_production *prod,
                                  const struct sl_journal *j)
{
    const uint32_t unread = sl_lost_news_find(prod, j).seizure;

    warn_of_unread_keepers(sl, prod->vault, unread);
    return unread != 0;
}

void sl_lost_news_warn(struct sl *sl, const struct sl_production *prod, const struct sl_journal *j)
{
    const struct sl_lost_news doubt = sl_lost_news_find(prod, j);

    warn_of_unread_keepers(sl, prod->vault, doubt.seizure | doubt.withdrawal);
}
