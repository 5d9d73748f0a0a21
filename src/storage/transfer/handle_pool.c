/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A lock-free pool of open keeper handles, and an estimate of the memory that their connections
 * use.
 */
#include "transfer/handle_pool.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"

sl_rc sl_hands_new(const struct sl_os *os, const struct sl_vault *v, enum sl_patience patience,
                   struct sl_hands **ret, struct sl_err *err)
{
    struct sl_hands *h = calloc(1, sizeof *h);

    SL_TRY(sl_have(h, err));
    sl_way_begin(&h->way, os, v, patience);
    h->way.net.brief = v->net.connections > 0 && v->net.connections < v->keeper_count;
    *ret = h;
    return SL_OK;
}

void sl_hands_let_go(struct sl_hands *h)
{
    for (size_t i = 0; i < SL_KEEPERS_MAX; i++)
        for (size_t n = 0; n < SL_HANDS_READY; n++)
            sl_keeper_free(__atomic_exchange_n(&h->ready[i][n], NULL, __ATOMIC_ACQ_REL));
}

void sl_hands_free(struct sl_hands *h)
{
    if (h == NULL)
        return;
    sl_hands_let_go(h);
    sl_way_clear(&h->way);
    free(h);
}

sl_rc sl_hands_take(struct sl_hands *h, size_t place, struct sl_keeper **ret, struct sl_err *err)
{
    for (size_t n = 0; n < SL_HANDS_READY; n++) {
        struct sl_keeper *k = __atomic_exchange_n(&h->ready[place][n], NULL, __ATOMIC_ACQ_REL);
        if (k == NULL)
            continue;
        *ret = k;
        return SL_OK;
    }
    return sl_way_reach(&h->way, place, ret, err);
}

void sl_hands_give(struct sl_hands *h, size_t place, struct sl_keeper *k)
{
    if (h->way.net.connections > 0)
        sl_keeper_disconnect(k);
    for (size_t n = 0; k != NULL && n < SL_HANDS_READY; n++) {
        struct sl_keeper *none = NULL;
        if (__atomic_compare_exchange_n(&h->ready[place][n], &none, k, false, __ATOMIC_ACQ_REL,
                                        __ATOMIC_RELAXED))
            return;
    }
    sl_keeper_free(k);
}

bool sl_hands_are_ready(const struct sl_hands *h, size_t place)
{
    return __atomic_load_n(&h->ready[place][0], __ATOMIC_RELAXED) != NULL;
}

/* By /proc/PID/smaps and heaptrack, beside keepers of all kinds. */
#define LIBRARY_BYTES    (3u << 20)   /* pages of libcurl, libssh and TLS */
#define ANSWERS_BYTES    (512u << 10) /* of a keeper, with its lists */
#define CONNECTION_BYTES (512u << 10) /* buffers and TLS */
#define AUTHORITY_BYTES  (832u << 10) /* the certificates of Debian, once they are read */
#define PROCESS_BYTES    ((2u << 20) + SL_FULL_BYTES) /* a network process, with one object */
#define ALLOWANCE_BYTES  (6u << 20) /* by which the memory bounds rise for each handle */

size_t sl_hands_memory(const struct sl_vault *v, unsigned each)
{
    size_t bytes = 0;

    for (size_t i = 0; i < v->keeper_count; i++) {
        const struct sl_keeper_kind *kind = NULL;
        if (!sl_keeper_is_dialled(v->keepers[i].url) ||
            sl_keeper_kind_of(v->keepers[i].url, &kind, NULL) != SL_OK)
            continue;
        const size_t handle =
            PROCESS_BYTES + CONNECTION_BYTES + (kind->has_authorities ? AUTHORITY_BYTES : 0);
        bytes += ANSWERS_BYTES + each * (handle - ALLOWANCE_BYTES);
    }
    return bytes > 0 ? LIBRARY_BYTES + bytes : 0;
}

void sl_hands_tell_memory(const struct sl_vault *v, const struct sl_reporter *voice)
{
    char text[300];

    (void)snprintf(text, sizeof text,
                   _("--low-memory may use more than 64 MiB here: one pack takes %u MiB, and each "
                     "of the %zu keepers needs some more"),
                   v->need * (SL_FULL_BYTES >> 20), (size_t)v->keeper_count);
    voice->say(voice->who, SL_SAY_WARNING, text);
}
