/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Failure domains: keepers on the same disk or the same host can be lost together, so they count
 * once (SAFE-11).
 *
 * A location can have several names, for two reasons. A server is known by its host name, its
 * addresses and its key ("net:nas+net:192.0.2.7+key:..."). All mean the same machine, so sharing is
 * transitive: if A shares one name with B, and B another with C, all three count once. A volume can
 * span several disks ("sda+sdb") and is lost with any of them. It shares a failure domain with a
 * keeper on sda and with one on sdb, but those two remain independent of each other.
 */
#pragma once

#include "format/setup.h"
#include "keeper/keeper.h"

struct sl_domain_keeper { /* one keeper to be counted */
    const struct sl_keeper_info *info;
    const struct sl_keeper_location *location;
};

#define SL_DOMAIN_LABEL_TEXT (SL_KEEPER_LABELS_MAX + 8u)

/* Returns true if two locations have a name in common. "" (unknown) matches nothing. */
bool sl_domain_locations_overlap(const char *one, const char *other);

/* Works out which keepers can be lost together: for such a pair, bit j of ret[i] and bit i of
 * ret[j] are set. Each keeper's own bit is always set. If the user declared device= for both, only
 * those labels decide. `count` is at most SL_KEEPERS_MAX. */
void sl_domain_find_keepers_lost_together(const struct sl_domain_keeper *keepers, size_t count,
                                          uint32_t ret[SL_KEEPERS_MAX]);

/* A card that may be formatted: its underlying disks, and its top folder. */
struct sl_domain_card {
    char disk[SL_OS_DISK_TEXT];
    bool removable; /* one of the disks is removable (base/os.h) */
    struct sl_folder_id top;
};

enum sl_domain_overlap {
    SL_DOMAIN_SEPARATE,
    /* detected on the card's disk, but the user declared a different device */
    SL_DOMAIN_DECLARED_SEPARATE,
    /* formatting the card may erase it, so it never counts for "safe to format" */
    SL_DOMAIN_ON_CARD,
};

/* The single rule for whether a keeper is lost when the card is formatted. A keeper inside the
 * card's folder, or on a disk that is removed with the card, is lost whatever its labels say.
 * Elsewhere on the card's disk, device= overrides this. A separate disk that is merely mounted
 * inside the card's folder is not part of the card. */
enum sl_domain_overlap sl_domain_overlap_with_card(const struct sl_domain_keeper *keeper,
                                                   const struct sl_domain_card *card);
/* Returns the worst overlap with any of several cards that one verdict covers. */
enum sl_domain_overlap sl_domain_overlap_with_cards(const struct sl_domain_keeper *keeper,
                                                    const struct sl_domain_card *cards,
                                                    size_t count);

struct sl_domain_counts {
    unsigned declared;     /* counted by the user's device= label, which was not verified */
    unsigned contradicted; /* of those, detected on the same disk as another keeper */
    unsigned shared;       /* counted once together with another keeper */
    /* location unknown: together they count as one, and only if no other counts */
    unsigned unknown;
};

/* Returns the number of keepers that are certainly independent: no single loss takes two of them. A
 * keeper whose location is unknown may share it with any other. `count` is at most
 * SL_KEEPERS_MAX. */
unsigned sl_domain_count_independent(const struct sl_domain_keeper *keepers, size_t count,
                                     struct sl_domain_counts *ret);
