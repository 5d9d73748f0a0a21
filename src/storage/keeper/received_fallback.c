/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads from a received copy whatever an answering keeper does not return. A disk that left the
 * country last month then does not hide the rolls that came as parcels since.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keeper/internal.h"

struct sl_keeper_fallback {
    struct sl_keeper *received;
    bool *used; /* shared between threads */
    bool has_damaged;
    uint8_t damaged[SL_NAME_BYTES]; /* the object whose file at the keeper proved wrong last */
};

sl_rc sl_keeper_set_fallback(struct sl_keeper *k, struct sl_keeper *received, bool *used,
                             struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *owned = received;

    k->fallback = calloc(1, sizeof *k->fallback);
    SL_TRY(sl_check_alloc(k->fallback, err));
    k->fallback->received = SL_TAKE(owned);
    k->fallback->used = used;
    return SL_OK;
}

void sl_keeper_fallback_free(struct sl_keeper_fallback *fallback)
{
    if (fallback != NULL)
        fallback->received->kind->free(fallback->received);
    free(fallback);
}

bool sl_keeper_fallback_has(struct sl_keeper *k, const struct sl_object *name)
{
    struct sl_keeper *received = k->fallback != NULL ? k->fallback->received : NULL;
    uint8_t unused = 0;

    return received != NULL && received->kind->get(received, name, 0, 0, &unused, NULL) == SL_OK;
}

bool sl_keeper_fallback_is_selected_for_object(const struct sl_keeper *k,
                                               const struct sl_object *name)
{
    return k->fallback != NULL && k->fallback->has_damaged &&
           memcmp(k->fallback->damaged, name->name, SL_NAME_BYTES) == 0;
}

bool sl_keeper_fallback_toggle_for_object(struct sl_keeper *k, const struct sl_object *name)
{
    if (!sl_keeper_fallback_has(k, name))
        return false;
    k->fallback->has_damaged = !sl_keeper_fallback_is_selected_for_object(k, name);
    memcpy(k->fallback->damaged, name->name, SL_NAME_BYTES);
    return k->fallback->has_damaged;
}

/* A damaged file is reported first. The caller then asks for the other copy (other_copies.h). */
sl_rc sl_keeper_get_with_fallback(struct sl_keeper *k, const struct sl_object *name, uint64_t from,
                                  size_t count, uint8_t *to, struct sl_err *err)
{
    struct sl_keeper *received = k->fallback->received;

    if (!sl_keeper_fallback_is_selected_for_object(k, name)) {
        const sl_rc rc = k->kind->get(k, name, from, count, to, err);
        if ((rc != SL_E_MISSING && rc != SL_E_RETRY) || !sl_keeper_fallback_has(k, name))
            return sl_keeper_add_name_to_error(k, rc, err);
        if (err != NULL) /* Some callers take the result from `err`. */
            *err = (struct sl_err){ 0 };
    }
    __atomic_store_n(k->fallback->used, true, __ATOMIC_RELAXED);
    return sl_keeper_add_name_to_error(
        received, received->kind->get(received, name, from, count, to, err), err);
}

/* ---- Listing a keeper and its received copy together, each object once ---- */

struct joint_listing {
    struct sl_keeper *keeper;
    sl_keeper_object_fn each;
    void *ctx;
    uint64_t in_both, in_received;
};

static sl_rc list_unless_received(void *ctx, const struct sl_object *name, uint64_t bytes,
                                  struct sl_err *err)
{
    struct joint_listing *listing = ctx;

    if (!sl_keeper_fallback_has(listing->keeper, name))
        return listing->each(listing->ctx, name, bytes, err);
    listing->in_both += bytes == sl_object_bytes(name->kind) ? 1 : 0;
    return SL_OK;
}

static sl_rc list_if_complete(void *ctx, const struct sl_object *name, uint64_t bytes,
                              struct sl_err *err)
{
    struct joint_listing *listing = ctx;

    if (bytes != sl_object_bytes(name->kind))
        return SL_OK;
    listing->in_received++;
    return listing->each(listing->ctx, name, bytes, err);
}

sl_rc sl_keeper_list_including_fallback(struct sl_keeper *k, enum sl_object_kind kind,
                                        sl_keeper_object_fn each, void *ctx,
                                        uint64_t *foreign_count, struct sl_err *err)
{
    struct joint_listing listing = { .keeper = k, .each = each, .ctx = ctx };
    struct sl_keeper *received = k->fallback->received;
    uint64_t ignored = 0;

    SL_TRY(k->kind->list(k, kind, list_unless_received, &listing, foreign_count, err));
    SL_TRY(received->kind->list(received, kind, list_if_complete, &listing, &ignored, err));
    if (listing.in_received != listing.in_both)
        __atomic_store_n(k->fallback->used, true, __ATOMIC_RELAXED);
    return SL_OK;
}
