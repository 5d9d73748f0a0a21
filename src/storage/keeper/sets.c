/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads from the keepers' labels which set each belongs to.
 */
#include "keeper/sets.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "keeper/keeper.h"

unsigned sl_sets_number_of(const struct sl_keeper_info *keeper)
{
    unsigned number = 0;

    if (strncmp(keeper->labels, "set=", 4) == 0)
        for (const char *c = keeper->labels + 4; *c >= '0' && *c <= '9' && number < 100; c++)
            number = number * 10 + (unsigned)(*c - '0');
    if (number >= 1 && number <= SL_SETS_MAX)
        return number;
    return sl_keeper_is_server_url(keeper->url) ? SL_SET_EVERY : 1;
}

uint32_t sl_sets_members(const struct sl_keeper_info *keepers, size_t count, unsigned set)
{
    uint32_t members = 0;

    for (size_t i = 0; i < count; i++) {
        const unsigned number = sl_sets_number_of(&keepers[i]);
        members |= number == set || number == SL_SET_EVERY ? 1u << i : 0;
    }
    return members;
}

unsigned sl_sets_newest(const struct sl_keeper_info *keepers, size_t count)
{
    return sl_sets_newest_without(keepers, count, 0);
}

unsigned sl_sets_newest_without(const struct sl_keeper_info *keepers, size_t count,
                                uint32_t ignored)
{
    unsigned newest = 1;

    for (size_t i = 0; i < count; i++)
        if ((ignored >> i & 1) == 0 && sl_sets_number_of(&keepers[i]) > newest)
            newest = sl_sets_number_of(&keepers[i]);
    return newest;
}

uint32_t sl_sets_disks(const struct sl_keeper_info *keepers, size_t count, uint32_t sets)
{
    uint32_t disks = 0;

    sets &= ~(1u << SL_SET_EVERY);
    for (size_t i = 0; i < count; i++)
        disks |= (sets >> sl_sets_number_of(&keepers[i]) & 1) << i;
    return disks;
}

uint32_t sl_sets_with_slots(const struct sl_keeper_info *keepers, size_t count,
                            const struct sl_session_summary *s)
{
    uint32_t sets = 0;

    for (size_t slot = 0; slot < s->slot_count; slot++)
        for (size_t i = 0; i < count; i++)
            if (sl_id_equal(&s->slots[slot].keeper, &keepers[i].id))
                sets |= 1u << sl_sets_number_of(&keepers[i]);
    return sets & ~(1u << SL_SET_EVERY);
}

unsigned sl_sets_of_session(const struct sl_session_summary *s)
{
    return s->sets != 0 ? (unsigned)__builtin_ctz(s->sets) : 1;
}

bool sl_sets_share_session(const struct sl_keeper_info *keeper, const struct sl_session_summary *s)
{
    const unsigned set = sl_sets_number_of(keeper);

    return set == SL_SET_EVERY || set == sl_sets_of_session(s) || (s->sets >> set & 1) != 0;
}

const char *sl_sets_skip_label(const char *labels)
{
    if (strncmp(labels, "set=", 4) != 0)
        return labels;
    labels += strcspn(labels, ",");
    return labels + (*labels == ',');
}

/* Returns false, and changes nothing, if the labels are too long. */
static bool write_labels(struct sl_keeper_info *keeper, unsigned set, const char *others)
{
    char labels[sizeof keeper->labels] = "";
    const int len =
        snprintf(labels, sizeof labels, "set=%u%s%s", set, others[0] != '\0' ? "," : "", others);

    if (len < 0 || (size_t)len >= sizeof labels)
        return false;
    memcpy(keeper->labels, labels, sizeof labels);
    return true;
}

sl_rc sl_sets_assign(struct sl_keeper_info *keeper, unsigned set, struct sl_err *err)
{
    if (sl_sets_number_of(keeper) == set ||
        write_labels(keeper, set, sl_sets_skip_label(keeper->labels)))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("a keeper can have at most %u bytes of labels"),
                   SL_KEEPER_LABELS_MAX);
}

void sl_sets_replace_other_labels(struct sl_keeper_info *keeper, const char *labels)
{
    if (sl_sets_skip_label(keeper->labels) == keeper->labels ||
        !write_labels(keeper, sl_sets_number_of(keeper), sl_sets_skip_label(labels)))
        (void)snprintf(keeper->labels, sizeof keeper->labels, "%s", labels);
}
