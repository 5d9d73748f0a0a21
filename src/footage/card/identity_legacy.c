/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the card identities used by release 0.1, which cover every item with its exact times. To
 * find a roll that this release left unfinished, it tries every time shift, with and without
 * operating system files.
 */
#include <string.h>

#include "card/internal.h"

#define QUARTER_S 900
#define SHIFTS    (SL_CARD_FORMERS_MAX / 2)

struct form { /* with what systems keep there, or without */
    struct sl_largest *largest;
    struct sl_sha256 *walks[SHIFTS];
};

static int64_t shift(size_t i)
{
    return ((int64_t)i - (int64_t)(SHIFTS / 2)) * QUARTER_S;
}

static void form_clear(struct form *f)
{
    sl_largest_free(f->largest);
    for (size_t i = 0; i < SHIFTS; i++)
        sl_sha256_free(f->walks[i]);
}

static sl_rc form_new(struct form *f, struct sl_err *err)
{
    SL_TRY(sl_largest_new(&f->largest, err));
    for (size_t i = 0; i < SHIFTS; i++)
        SL_TRY(sl_sha256_new(&f->walks[i], err));
    return SL_OK;
}

static void meet(struct form *f, const struct sl_card_item *item)
{
    struct sl_card_told told;

    for (size_t i = 0; i < SHIFTS; i++)
        sl_sha256_put(f->walks[i],
                      (struct sl_view){ told.bytes, sl_card_told(item, shift(i), &told) });
    sl_largest_consider(f->largest, item);
}

/* That release could not pass over what is closed. */
static sl_rc walk(struct sl_card *card, struct form forms[2], bool *with_systems,
                  struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = true;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    for (;;) {
        SL_TRY(sl_card_next(walk, &item, &more, err));
        if (!more)
            return SL_OK;
        *with_systems |= item.of_system;
        if (item.type != SL_CARD_SYSTEM)
            meet(&forms[0], &item);
        if (!item.of_system)
            meet(&forms[1], &item);
    }
}

static sl_rc tell(struct sl_card *card, const struct form *f, struct sl_card_former *ret,
                  struct sl_err *err)
{
    static const uint8_t domain[] = "safelight card 1"; /* its NUL counts */
    SL_AUTO_CLEAR(buf) samples = { 0 };
    uint8_t walked[SL_SHA256_BYTES];

    SL_TRY(sl_largest_samples(card, f->largest, &samples, err));
    for (size_t i = 0; i < SHIFTS; i++) {
        sl_sha256_now(f->walks[i], walked);
        const struct sl_view pieces[] = { { domain, sizeof domain },
                                          { walked, sizeof walked },
                                          sl_buf_view(&samples) };
        sl_sha256_of_pieces(pieces, 3, ret[i].card);
        ret[i].later_s = shift(i);
    }
    return SL_OK;
}

sl_rc sl_card_formers(struct sl_card *card, struct sl_card_former *ret, size_t *count,
                      struct sl_err *err)
{
    struct form forms[2] = { 0 };
    bool with_systems = false;

    memset(ret, 0, SL_CARD_FORMERS_MAX * sizeof *ret);
    sl_rc rc = form_new(&forms[0], err);
    if (rc == SL_OK)
        rc = form_new(&forms[1], err);
    if (rc == SL_OK)
        rc = walk(card, forms, &with_systems, err);
    for (size_t i = 0; rc == SL_OK && i < (with_systems ? 2u : 1u); i++)
        rc = tell(card, &forms[i], ret + i * SHIFTS, err);
    for (size_t i = SHIFTS; i < SL_CARD_FORMERS_MAX; i++)
        ret[i].without_systems = true;
    *count = with_systems ? SL_CARD_FORMERS_MAX : SHIFTS;
    form_clear(&forms[0]);
    form_clear(&forms[1]);
    return rc;
}
