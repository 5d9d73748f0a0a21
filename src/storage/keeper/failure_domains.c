/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the disks, hosts and device= labels of keepers to find those that can be lost together,
 * or with the card, and counts the independent ones.
 */
#include "keeper/failure_domains.h"

#include <string.h>
#include <strings.h>

#define PREFIX_LEN 4u /* length of "net:", "key:" or "pub:" */

/* A hosting provider may use one key for many servers. So a key seen at a public address ("pub:")
 * matches the same key at a private address ("key:"), but never another public one. */
static bool is_same_domain(const char *one, const char *other, size_t len)
{
    bool is_public = strncmp(one, "pub:", PREFIX_LEN) == 0,
         other_is_public = strncmp(other, "pub:", PREFIX_LEN) == 0;

    if (is_public && other_is_public)
        return false;
    if (is_public || other_is_public)
        return strncmp(is_public ? other : one, "key:", PREFIX_LEN) == 0 &&
               memcmp(one + PREFIX_LEN, other + PREFIX_LEN, len - PREFIX_LEN) == 0;
    return strncasecmp(one, other, len) == 0; /* Host names are case-insensitive. */
}

/* Compares two lists of names separated by '+'. With `servers_only`, only the names of servers
 * count. These contain a colon, and those of disks never do. */
static bool lists_share_domain(const char *one, const char *other, bool servers_only)
{
    for (size_t len = 0; *one != '\0'; one += len + (one[len] == '+' ? 1 : 0)) {
        len = strcspn(one, "+");
        if (servers_only && memchr(one, ':', len) == NULL)
            continue;
        size_t other_len = 0;
        for (const char *at = other; *at != '\0';
             at += other_len + (at[other_len] == '+' ? 1 : 0)) {
            other_len = strcspn(at, "+");
            if (other_len == len && is_same_domain(one, at, len))
                return true;
        }
    }
    return false;
}

bool sl_domain_locations_overlap(const char *one, const char *other)
{
    return lists_share_domain(one, other, false);
}

static bool get_device_label(const struct sl_domain_keeper *keeper, char ret[SL_DOMAIN_LABEL_TEXT])
{
    sl_keeper_get_label(keeper->info->labels, "device", ret, SL_DOMAIN_LABEL_TEXT);
    return ret[0] != '\0';
}

static bool may_be_inside_folder(const struct sl_keeper_location *location,
                                 const struct sl_folder_id *top)
{
    for (unsigned i = 0; i < location->ancestor_count; i++)
        if (location->ancestors[i].device == top->device &&
            location->ancestors[i].inode == top->inode)
            return true;
    return location->ancestors_incomplete;
}

enum sl_domain_overlap sl_domain_overlap_with_card(const struct sl_domain_keeper *keeper,
                                                   const struct sl_domain_card *card)
{
    const char *disk = keeper->location->disk;
    bool shared = sl_domain_locations_overlap(disk, card->disk);
    char label[SL_DOMAIN_LABEL_TEXT];

    if ((shared || disk[0] == '\0' || card->disk[0] == '\0') &&
        may_be_inside_folder(keeper->location, &card->top))
        return SL_DOMAIN_ON_CARD;
    if (!shared)
        return SL_DOMAIN_SEPARATE;
    return card->removable || !get_device_label(keeper, label) ? SL_DOMAIN_ON_CARD
                                                               : SL_DOMAIN_DECLARED_SEPARATE;
}

enum sl_domain_overlap sl_domain_overlap_with_cards(const struct sl_domain_keeper *keeper,
                                                    const struct sl_domain_card *cards,
                                                    size_t count)
{
    enum sl_domain_overlap ret = SL_DOMAIN_SEPARATE;

    for (size_t i = 0; i < count; i++) {
        enum sl_domain_overlap overlap = sl_domain_overlap_with_card(keeper, &cards[i]);
        ret = overlap > ret ? overlap : ret;
    }
    return ret;
}

/* Returns true if `one` was found away from its configured path, in a folder or disk that also
 * holds `other`. Its device= label then describes the old location, and no longer applies. */
static bool was_moved_to_location_of_other(const struct sl_keeper_location *one,
                                           const struct sl_keeper_location *other)
{
    return one->found_in.inode != 0 && may_be_inside_folder(other, &one->found_in);
}

static bool can_be_lost_together(const struct sl_domain_keeper *a, const struct sl_domain_keeper *b,
                                 bool same_server)
{
    char one[SL_DOMAIN_LABEL_TEXT], other[SL_DOMAIN_LABEL_TEXT];
    bool has_label = get_device_label(a, one), other_has_label = get_device_label(b, other);

    if (was_moved_to_location_of_other(a->location, b->location) ||
        was_moved_to_location_of_other(b->location, a->location))
        return true;
    if (has_label && other_has_label)
        return strcmp(one, other) == 0;
    return same_server || lists_share_domain(a->location->disk, b->location->disk, false);
}

/* Sets bit j of ret[i] if keepers i and j are on the same server. The relation is made
 * transitive. */
static void group_by_server(const struct sl_domain_keeper *keepers, size_t count,
                            uint32_t ret[SL_KEEPERS_MAX])
{
    for (size_t i = 0; i < count; i++) {
        ret[i] = 0;
        for (size_t j = 0; j < count; j++)
            if (lists_share_domain(keepers[i].location->disk, keepers[j].location->disk, true))
                ret[i] |= 1u << j;
    }
    for (size_t via = 0; via < count; via++)
        for (size_t i = 0; i < count; i++)
            if ((ret[i] >> via & 1) != 0)
                ret[i] |= ret[via];
}

void sl_domain_find_keepers_lost_together(const struct sl_domain_keeper *keepers, size_t count,
                                          uint32_t ret[SL_KEEPERS_MAX])
{
    uint32_t servers[SL_KEEPERS_MAX];

    group_by_server(keepers, count, servers);
    for (size_t i = 0; i < count; i++) {
        ret[i] = 1u << i;
        for (size_t j = 0; j < count; j++)
            if (can_be_lost_together(&keepers[i], &keepers[j], (servers[i] >> j & 1) != 0))
                ret[i] |= 1u << j;
    }
}

/* Returns true if this keeper is detected on the same disk or host as another keeper, although
 * their device= labels differ. */
static bool shares_disk_despite_device_label(const struct sl_domain_keeper *keepers, size_t count,
                                             size_t index)
{
    char one[SL_DOMAIN_LABEL_TEXT], other[SL_DOMAIN_LABEL_TEXT];

    for (size_t i = 0; i < count; i++)
        if (get_device_label(&keepers[index], one) && get_device_label(&keepers[i], other) &&
            strcmp(one, other) != 0 &&
            sl_domain_locations_overlap(keepers[index].location->disk, keepers[i].location->disk))
            return true;
    return false;
}

unsigned sl_domain_count_independent(const struct sl_domain_keeper *keepers, size_t count,
                                     struct sl_domain_counts *ret)
{
    uint32_t lost_with[SL_KEEPERS_MAX], known = 0, counted = 0;
    char label[SL_DOMAIN_LABEL_TEXT];

    *ret = (struct sl_domain_counts){ 0 };
    sl_domain_find_keepers_lost_together(keepers, count, lost_with);
    for (size_t i = 0; i < count; i++) {
        bool has_label = get_device_label(&keepers[i], label);
        /* Without a label, the location is unknown for a user-space file system, for a server on
         * this machine, and for a server that never responded. */
        if (has_label || keepers[i].location->disk[0] != '\0')
            known |= 1u << i;
        ret->declared += has_label ? 1 : 0;
        ret->contradicted += shares_disk_despite_device_label(keepers, count, i) ? 1 : 0;
    }
    /* Keepers that overlap with the fewest others are counted first. Otherwise a volume that spans
     * two disks could exclude the independent keepers on each of them. */
    for (unsigned others = 1; others <= count; others++)
        for (size_t i = 0; i < count; i++)
            if ((known >> i & 1) != 0 && (unsigned)__builtin_popcount(lost_with[i]) == others) {
                ret->shared += (lost_with[i] & counted) != 0 ? 1 : 0;
                counted |= (lost_with[i] & counted) != 0 ? 0 : 1u << i;
            }
    ret->unknown = (unsigned)(count - (size_t)__builtin_popcount(known));
    /* Keepers at unknown locations may all be on one disk, even on one that was already counted. */
    return counted == 0 && ret->unknown > 0 ? 1 : (unsigned)__builtin_popcount(counted);
}
