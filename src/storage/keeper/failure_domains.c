/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the disks, hosts and device= labels of keepers to find those that can be lost together,
 * or with the card, and counts the independent ones.
 */
#include "keeper/failure_domains.h"

#include <string.h>
#include <strings.h>

#define KIND 4u /* "net:", "key:", "pub:" */

/* A key that was shown at a public address may be a hoster's, who shows one for many places: it
 * says that this is the private server with the same key, and of two public ones nothing. */
static bool is_same(const char *one, const char *other, size_t len)
{
    bool open = strncmp(one, "pub:", KIND) == 0, other_open = strncmp(other, "pub:", KIND) == 0;

    if (open && other_open)
        return false;
    if (open || other_open)
        return strncmp(open ? other : one, "key:", KIND) == 0 &&
               memcmp(one + KIND, other + KIND, len - KIND) == 0;
    return strncasecmp(one, other, len) == 0; /* hosts have no case */
}

/* With `servers` only their names count, which have a colon, as no disk's has. */
static bool share(const char *one, const char *other, bool servers)
{
    for (size_t len = 0; *one != '\0'; one += len + (one[len] == '+' ? 1 : 0)) {
        len = strcspn(one, "+");
        if (servers && memchr(one, ':', len) == NULL)
            continue;
        size_t beside = 0;
        for (const char *at = other; *at != '\0'; at += beside + (at[beside] == '+' ? 1 : 0)) {
            beside = strcspn(at, "+");
            if (beside == len && is_same(one, at, len))
                return true;
        }
    }
    return false;
}

bool sl_disk_shared(const char *one, const char *other)
{
    return share(one, other, false);
}

static bool has_word(const struct sl_disk_seat *s, char ret[SL_DISK_NAME])
{
    sl_keeper_label(s->info->labels, "device", ret, SL_DISK_NAME);
    return ret[0] != '\0';
}

static bool is_within(const struct sl_keeper_place *where, const struct sl_folder_id *top)
{
    for (unsigned i = 0; i < where->above_count; i++)
        if (where->above[i].device == top->device && where->above[i].number == top->number)
            return true;
    return where->astray;
}

enum sl_disk_tie sl_disk_tie_of(const struct sl_disk_seat *s, const struct sl_disk_card *card)
{
    const char *disk = s->where->disk;
    bool shared = sl_disk_shared(disk, card->disk);
    char word[SL_DISK_NAME];

    if ((shared || disk[0] == '\0' || card->disk[0] == '\0') && is_within(s->where, &card->top))
        return SL_DISK_ON_CARD;
    if (!shared)
        return SL_DISK_APART;
    return card->unplugs || !has_word(s, word) ? SL_DISK_ON_CARD : SL_DISK_BY_WORD;
}

enum sl_disk_tie sl_disk_tie_to_any(const struct sl_disk_seat *s, const struct sl_disk_card *cards,
                                    size_t count)
{
    enum sl_disk_tie ret = SL_DISK_APART;

    for (size_t i = 0; i < count; i++) {
        enum sl_disk_tie one = sl_disk_tie_of(s, &cards[i]);
        ret = one > ret ? one : ret;
    }
    return ret;
}

/* device= was said of the place that one of them has left. */
static bool came_together(const struct sl_keeper_place *one, const struct sl_keeper_place *other)
{
    return one->within.number != 0 && is_within(other, &one->within);
}

static bool is_one_loss(const struct sl_disk_seat *a, const struct sl_disk_seat *b, bool one_server)
{
    char one[SL_DISK_NAME], other[SL_DISK_NAME];
    bool by_word = has_word(a, one), other_by_word = has_word(b, other);

    if (came_together(a->where, b->where) || came_together(b->where, a->where))
        return true;
    if (by_word && other_by_word)
        return strcmp(one, other) == 0;
    return one_server || share(a->where->disk, b->where->disk, false);
}

/* Who is one server with whom, by way of any others. */
static void join_servers(const struct sl_disk_seat *seats, size_t count,
                         uint32_t ret[SL_KEEPERS_MAX])
{
    for (size_t i = 0; i < count; i++) {
        ret[i] = 0;
        for (size_t j = 0; j < count; j++)
            if (share(seats[i].where->disk, seats[j].where->disk, true))
                ret[i] |= 1u << j;
    }
    for (size_t by = 0; by < count; by++)
        for (size_t i = 0; i < count; i++)
            if ((ret[i] >> by & 1) != 0)
                ret[i] |= ret[by];
}

void sl_disk_losses(const struct sl_disk_seat *seats, size_t count, uint32_t ret[SL_KEEPERS_MAX])
{
    uint32_t servers[SL_KEEPERS_MAX];

    join_servers(seats, count, servers);
    for (size_t i = 0; i < count; i++) {
        ret[i] = 1u << i;
        for (size_t j = 0; j < count; j++)
            if (is_one_loss(&seats[i], &seats[j], (servers[i] >> j & 1) != 0))
                ret[i] |= 1u << j;
    }
}

/* Does this machine see on one disk what the person has two words for? */
static bool is_against(const struct sl_disk_seat *seats, size_t count, size_t which)
{
    char one[SL_DISK_NAME], other[SL_DISK_NAME];

    for (size_t i = 0; i < count; i++)
        if (has_word(&seats[which], one) && has_word(&seats[i], other) && strcmp(one, other) != 0 &&
            sl_disk_shared(seats[which].where->disk, seats[i].where->disk))
            return true;
    return false;
}

unsigned sl_disk_count(const struct sl_disk_seat *seats, size_t count, struct sl_disk_counts *ret)
{
    uint32_t with[SL_KEEPERS_MAX], known = 0, counted = 0;
    char word[SL_DISK_NAME];

    *ret = (struct sl_disk_counts){ 0 };
    sl_disk_losses(seats, count, with);
    for (size_t i = 0; i < count; i++) {
        bool worded = has_word(&seats[i], word);
        /* A keeper on this machine of which nothing says where it lies: a file system of a
         * program's own, a daemon on loopback; and one that never answered. */
        if (worded || seats[i].where->disk[0] != '\0')
            known |= 1u << i;
        ret->words += worded ? 1 : 0;
        ret->against += is_against(seats, count, i) ? 1 : 0;
    }
    /* Who is lost with the fewest others goes first, so that a volume over two disks does not stand
     * in the way of what lies on each. */
    for (unsigned others = 1; others <= count; others++)
        for (size_t i = 0; i < count; i++)
            if ((known >> i & 1) != 0 && (unsigned)__builtin_popcount(with[i]) == others) {
                ret->shared += (with[i] & counted) != 0 ? 1 : 0;
                counted |= (with[i] & counted) != 0 ? 0 : 1u << i;
            }
    ret->unknown = (unsigned)(count - (size_t)__builtin_popcount(known));
    /* They may lie on one disk, and on any that was counted. */
    return counted == 0 && ret->unknown > 0 ? 1 : (unsigned)__builtin_popcount(counted);
}
