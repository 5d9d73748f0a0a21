/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The entry token, which any member of a production may hold, and which can only store entries. Its
 * state is in two files next to the invitation: `entry` holds the token's hash, and `entered`
 * counts all the entries that it was ever allowed to store. They are separate files, so that the
 * token can be added to an existing invitation without changing the invitation's format.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "keepd/internal.h"

#define HASH_TEXT  SL_HEX_TEXT(SL_SHA256_BYTES)
#define COUNT_TEXT 16u /* so many digits, always */

sl_rc keepd_entry_keep(struct keepd_root *r, const char *id,
                       const uint8_t write[SL_KEEP_TOKEN_BYTES],
                       const uint8_t read[SL_KEEP_TOKEN_BYTES], uint8_t token[SL_KEEP_TOKEN_BYTES],
                       struct sl_err *err)
{
    char path[KEEPD_PATH], text[HASH_TEXT];
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_view bytes = { (const uint8_t *)text, sizeof text };

    sl_keep_entry_token(write, read, token);
    sl_sha256_of((struct sl_view){ token, SL_KEEP_TOKEN_BYTES }, hash);
    sl_hex_write((struct sl_view){ hash, sizeof hash }, text);
    keepd_path(path, id, "entry");
    return sl_shelf_put(r->shelf, path, &bytes, 1, err);
}

static bool load_count(const struct keepd_root *r, const char *id, uint64_t *ret)
{
    uint8_t text[COUNT_TEXT], value[COUNT_TEXT / 2];
    char path[KEEPD_PATH];

    keepd_path(path, id, "entered");
    if (sl_shelf_read_into(r->shelf, path, text, sizeof text, NULL) != SL_OK ||
        !sl_hex_read((struct sl_view){ text, sizeof text }, value, sizeof value))
        return false;
    *ret = 0;
    for (size_t i = 0; i < sizeof value; i++)
        *ret = *ret << 8 | value[i];
    return true;
}

/* What cannot be read gives nobody a right; a count that is gone begins anew. */
void keepd_entry_load(const struct keepd_root *r, struct keepd_tenant *t)
{
    uint8_t text[HASH_TEXT];
    char path[KEEPD_PATH];

    keepd_path(path, t->id, "entry");
    if (sl_shelf_read_into(r->shelf, path, text, sizeof text, NULL) != SL_OK ||
        !sl_hex_read((struct sl_view){ text, sizeof text }, t->entry, sizeof t->entry))
        return;
    if (!load_count(r, t->id, &t->entered))
        t->entered = 0;
    atomic_store(&t->enters, true);
}

unsigned keepd_entry_take(struct sl_keepd *k, struct keepd_tenant *t,
                          const uint8_t write[SL_KEEP_TOKEN_BYTES],
                          const uint8_t read[SL_KEEP_TOKEN_BYTES])
{
    uint8_t token[SL_KEEP_TOKEN_BYTES], hash[SL_SHA256_BYTES];

    sl_sha256_of((struct sl_view){ read, SL_KEEP_TOKEN_BYTES }, hash);
    if (!sl_same(hash, t->says.hash[KEEPD_READ], sizeof hash)) /* KEEP-22 */
        return 403;
    sl_latch_take(k->os, &k->root_latch);
    sl_rc rc = keepd_entry_keep(&k->root, t->id, write, read, token, NULL);
    sl_sha256_of((struct sl_view){ token, sizeof token }, hash);
    sl_wipe(token, sizeof token);
    if (rc == SL_OK && !atomic_load(&t->enters)) {
        memcpy(t->entry, hash, sizeof t->entry);
        atomic_store(&t->enters, true);
    }
    sl_latch_drop(&k->root_latch);
    return keepd_status_of(k, rc);
}

/* KEEP-23: of the invitation's quota, a part; and never given back, so that whoever takes the token
 * can fill so much in all. */
static uint64_t most_entries(const struct keepd_tenant *t)
{
    uint64_t part = t->says.quota / SL_KEEPD_ENTRIES_PART;
    uint64_t most = t->says.quota > 0 && part < SL_KEEPD_ENTRIES_MAX ? part : SL_KEEPD_ENTRIES_MAX;

    return most / SL_SLIP_BYTES;
}

/* Counted durably before it is stored: no kill makes the count too small. What footage may fill
 * does not hold for entries: a quota that is used up must not silence those who are to open it. */
bool keepd_entry_reserve(struct sl_keepd *k, struct keepd_tenant *t)
{
    char path[KEEPD_PATH], text[COUNT_TEXT + 1];
    struct sl_view bytes = { (const uint8_t *)text, COUNT_TEXT };

    keepd_path(path, t->id, "entered");
    sl_latch_take(k->os, &k->root_latch);
    (void)snprintf(text, sizeof text, "%016" PRIx64, t->entered + 1);
    bool fits = t->entered < most_entries(t) &&
                sl_shelf_replace(k->root.shelf, path, &bytes, 1, NULL) == SL_OK;
    t->entered += fits ? 1 : 0;
    sl_latch_drop(&k->root_latch);
    if (!fits)
        return false;
    atomic_fetch_add(&k->used, SL_SLIP_BYTES);
    atomic_fetch_add(&t->used, SL_SLIP_BYTES);
    atomic_fetch_add(&k->objects, 1);
    atomic_fetch_add(&t->objects, 1);
    return true;
}
