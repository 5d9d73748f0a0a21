/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The lockers that the journal announces after setup (docs/format/later-lockers.md). A loaded
 * journal lists them in `later_lockers`. Being listed lets a locker be requested and read; it never
 * lets a home encrypt to it (lockers/later_lockers.h).
 */
#pragma once

#include "journal/load.h"
#include "quorum/locker_key.h"

struct sl_journal_later_locker {
    struct sl_locker_name announced; /* `replaces` is zero unless the entry is trusted */
    /* its name in this home: announced.name, or NAME~DIGITS */
    char local_name[SL_ALIAS_MAX + 1];
    struct sl_id chain_root; /* the first locker of its chain of replacements; its own id if none */
    uint32_t depth;          /* 0: it replaces no locker; 1: it replaces the first; and so on */
    int64_t claimed_time;
    const struct sl_journal_entry *entry; /* its LOCKER_NAME entry, in the journal's `control` */
    const char *author;                   /* alias; owned by the journal */
    size_t session;
    bool trusted; /* false: cancelled by `motion settle`, or written after it (LATER-5) */
};

/* Builds the list. Call it once the journal's control entries are in memory. */
sl_rc sl_journal_build_later_locker_list(struct sl_journal *j, struct sl_err *err);

/* Return a later locker by its id, or by its name in this home; NULL if there is none. NAME~DIGITS
 * may have more digits than needed. */
const struct sl_journal_later_locker *sl_journal_later_locker_by_id(const struct sl_journal *j,
                                                                    const struct sl_id *id);
const struct sl_journal_later_locker *sl_journal_later_locker_by_name(const struct sl_journal *j,
                                                                      const char *name);
/* Returns this home's name for any locker, or NULL if it is unknown. */
const char *sl_journal_locker_name(const struct sl_journal *j, const struct sl_id *id);
/* Returns the newest trusted replacement of any locker, or NULL. */
const struct sl_journal_later_locker *
sl_journal_newest_replacement_locker(const struct sl_journal *j, const struct sl_id *id);
/* Returns whether an administrator who is not revoked created this locker after setup. */
bool sl_journal_is_locker_by_present_admin(const struct sl_journal *j, const struct sl_id *id);
/* Returns the id of the locker that an entry says it replaces, even if it is untrusted; or zero. */
struct sl_id sl_journal_claimed_predecessor(const struct sl_journal *j,
                                            const struct sl_journal_entry *e);
/* Returns an undecided replacement of or by this locker (ARREST-4), or NULL. `j` may be NULL. */
const struct sl_journal_entry *sl_journal_find_locker_pause(const struct sl_journal *j,
                                                            const struct sl_id *id);
/* Returns whether `other` has the name of `roll`, and is in a replacement of its locker. A card
 * that was offloaded before and after a seizure has two such rolls. */
bool sl_journal_same_roll_in_replacement(const struct sl_journal *j, const struct sl_roll *roll,
                                         const struct sl_roll *other);
/* Warns if locker number `locker` of the vault has been replaced. */
void sl_journal_warn_if_locker_replaced(const struct sl_journal *j, int locker,
                                        const struct sl_reporter *reporter);

/* Finds a later locker's key as encrypted to the quorum, with a valid proof and the right id.
 * SL_E_MISSING: no reachable keeper has one. */
sl_rc sl_journal_fetch_encrypted_locker_key(struct sl_journal *j,
                                            const struct sl_journal_later_locker *l,
                                            struct sl_locker_key *ret, struct sl_err *err);

/* Returns the keepers (bit i: keeper i) that list the trusted entries which announce this locker
 * and hold its key. With `read_back`, each copy is also fetched and verified. */
sl_rc sl_journal_keepers_with_locker_entries(struct sl_journal *j, const struct sl_id *id,
                                             bool read_back, uint32_t *ret, struct sl_err *err);
/* Copies the locker's entries to reachable keepers that are not in *holder_mask, until k + 1 have
 * them. Adds each keeper that returns them unchanged. */
sl_rc sl_journal_replicate_locker_entries(struct sl_journal *j, const struct sl_id *id,
                                          uint32_t *holder_mask, struct sl_err *err);
