/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds which cards of a queue are partitions of the same disk, and gives them a joint verdict.
 */
#include "api/siblings.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/state.h"

/* A card whose partitions cannot be listed is treated as having no siblings. Its own offload
 * reports the error. */
static sl_rc list_disk_partitions(const struct sl_os *os, struct sl_card_result *result,
                                  struct sl_err *err)
{
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, result->card->card, O_PATH | O_DIRECTORY,
                                    0, 0) };
    ssize_t count = 0;

    result->volumes = calloc(SL_OS_VOLUMES_MAX, sizeof *result->volumes);
    SL_TRY(sl_check_alloc(result->volumes, err));
    if (dir.fd >= 0)
        count = os->volumes(os->self, dir.fd, result->volumes, SL_OS_VOLUMES_MAX);
    result->volume_count = count > 0 ? (size_t)count : 0;
    return SL_OK;
}

/* Returns the partition of this card's disk that holds the other card, or NULL. Two folders on the
 * same partition are not siblings. */
static const struct sl_os_volume *find_sibling_partition(const struct sl_card_result *card,
                                                         const struct sl_card_result *other)
{
    for (size_t i = 0; i < card->volume_count; i++)
        for (size_t k = 0; k < other->volume_count; k++)
            if (!card->volumes[i].holds_file && other->volumes[k].holds_file &&
                strcmp(card->volumes[i].name, other->volumes[k].name) == 0)
                return &card->volumes[i];
    return NULL;
}

sl_rc sl_siblings_new_card_results(const struct sl_os *os, const struct sl_queued *cards,
                                   size_t count, struct sl_card_result **ret, struct sl_err *err)
{
    struct sl_card_result *results = *ret = calloc(count, sizeof *results);

    SL_TRY(sl_check_alloc(results, err));
    for (size_t i = 0; i < count; i++) {
        results[i].card = &cards[i];
        results[i].last_sibling = i;
        results[i].siblings = calloc(count, sizeof *results[i].siblings);
        SL_TRY(sl_check_alloc(results[i].siblings, err));
        if (count > 1)
            SL_TRY(list_disk_partitions(os, &results[i], err));
    }
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < count; k++)
            if (i != k && find_sibling_partition(&results[i], &results[k]) != NULL &&
                k > results[i].last_sibling)
                results[i].last_sibling = k;
    return SL_OK;
}

void sl_siblings_free_results(struct sl_card_result *results, size_t count)
{
    for (size_t i = 0; results != NULL && i < count; i++) {
        sl_state_slot_free(results[i].pending_state);
        free(results[i].volumes);
        free(results[i].siblings);
    }
    free(results);
}

static bool is_card_safe_by_itself(const struct sl_card_result *result)
{
    return result->verdict.safe || (result->pending_state != NULL && result->combined_verdict.safe);
}

void sl_siblings_set_partition_args(struct sl_card_result *results, size_t count, size_t card_index,
                                    struct sl_offload_args *args)
{
    struct sl_card_result *result = &results[card_index];

    result->sibling_count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct sl_os_volume *volume =
            i != card_index ? find_sibling_partition(result, &results[i]) : NULL;
        if (volume == NULL)
            continue;
        struct sl_offload_partition *sibling = &result->siblings[result->sibling_count++];
        *sibling = (struct sl_offload_partition){ .roll = results[i].card->roll,
                                                  .done = is_card_safe_by_itself(&results[i]) };
        (void)snprintf(sibling->volume, sizeof sibling->volume, "%s", volume->name);
    }
    args->partitions = result->siblings;
    args->partition_count = result->sibling_count;
    args->combined_verdict = result->sibling_count > 0 ? &result->combined_verdict : NULL;
    args->partition_state = &result->pending_state;
    args->finished_state = result->safe_state;
}

void sl_siblings_mark_safe_if_all_safe(struct sl_card_result *results, size_t count,
                                       size_t card_index)
{
    struct sl_card_result *result = &results[card_index];
    bool all_safe = result->pending_state != NULL;

    for (size_t i = 0; i < count && all_safe; i++)
        all_safe = i == card_index || find_sibling_partition(result, &results[i]) == NULL ||
                   is_card_safe_by_itself(&results[i]);
    if (!all_safe)
        return;
    if (result->safe_state != NULL)
        *result->safe_state = SL_TAKE(result->pending_state);
    else
        /* If deleting the state fails, the next run merely checks this card again. */
        (void)sl_state_delete(result->pending_state, NULL);
    result->verdict = result->combined_verdict;
    result->outcome = (struct sl_err){ 0 };
}
