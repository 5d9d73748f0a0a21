/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds which cards of a queue are partitions of the same disk, and gives them a joint verdict.
 */
#include "api/sibling_partitions.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/state.h"

/* What cannot be asked has no mates here; its offload tells why. */
static sl_rc know_volumes(const struct sl_os *os, struct sl_card_result *t, struct sl_err *err)
{
    SL_AUTO_FD dir = { os,
                       os->open(os->self, SL_OS_CWD, t->card->card, O_PATH | O_DIRECTORY, 0, 0) };
    ssize_t count = 0;

    t->volumes = calloc(SL_OS_VOLUMES_MAX, sizeof *t->volumes);
    SL_TRY(sl_have(t->volumes, err));
    if (dir.fd >= 0)
        count = os->volumes(os->self, dir.fd, t->volumes, SL_OS_VOLUMES_MAX);
    t->volume_count = count > 0 ? (size_t)count : 0;
    return SL_OK;
}

/* The partition of `one` on which the other card lies, or NULL. Two folders of one partition are no
 * mates: one lies beside the other. */
static const struct sl_os_volume *volume_of(const struct sl_card_result *one,
                                            const struct sl_card_result *other)
{
    for (size_t i = 0; i < one->volume_count; i++)
        for (size_t k = 0; k < other->volume_count; k++)
            if (!one->volumes[i].mine && other->volumes[k].mine &&
                strcmp(one->volumes[i].name, other->volumes[k].name) == 0)
                return &one->volumes[i];
    return NULL;
}

sl_rc sl_turns_new(const struct sl_os *os, const struct sl_queued *cards, size_t count,
                   struct sl_card_result **ret, struct sl_err *err)
{
    struct sl_card_result *turns = *ret = calloc(count, sizeof *turns);

    SL_TRY(sl_have(turns, err));
    for (size_t i = 0; i < count; i++) {
        turns[i].card = &cards[i];
        turns[i].last = i;
        turns[i].mates = calloc(count, sizeof *turns[i].mates);
        SL_TRY(sl_have(turns[i].mates, err));
        if (count > 1)
            SL_TRY(know_volumes(os, &turns[i], err));
    }
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < count; k++)
            if (i != k && volume_of(&turns[i], &turns[k]) != NULL && k > turns[i].last)
                turns[i].last = k;
    return SL_OK;
}

void sl_turns_free(struct sl_card_result *turns, size_t count)
{
    for (size_t i = 0; turns != NULL && i < count; i++) {
        sl_state_place_free(turns[i].left);
        free(turns[i].volumes);
        free(turns[i].mates);
    }
    free(turns);
}

static bool is_safe(const struct sl_card_result *t)
{
    return t->verdict.safe || (t->left != NULL && t->together.safe);
}

void sl_turn_begin(struct sl_card_result *turns, size_t count, size_t at, struct sl_offload_in *in)
{
    struct sl_card_result *t = &turns[at];

    t->mate_count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct sl_os_volume *v = i != at ? volume_of(t, &turns[i]) : NULL;
        if (v == NULL)
            continue;
        struct sl_offload_mate *m = &t->mates[t->mate_count++];
        *m = (struct sl_offload_mate){ .roll = turns[i].card->roll, .done = is_safe(&turns[i]) };
        (void)snprintf(m->volume, sizeof m->volume, "%s", v->name);
    }
    in->mates = t->mates;
    in->mate_count = t->mate_count;
    in->together = t->mate_count > 0 ? &t->together : NULL;
    in->left = &t->left;
    in->kept = t->kept;
}

void sl_turn_end(struct sl_card_result *turns, size_t count, size_t at)
{
    struct sl_card_result *t = &turns[at];
    bool all = t->left != NULL;

    for (size_t i = 0; i < count && all; i++)
        all = i == at || volume_of(t, &turns[i]) == NULL || is_safe(&turns[i]);
    if (!all)
        return;
    if (t->kept != NULL)
        *t->kept = SL_TAKE(t->left);
    else
        (void)sl_state_drop(t->left, NULL); /* else the next run looks at this card again */
    t->verdict = t->together;
    t->outcome = (struct sl_err){ 0 };
}
