/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a home has read of the journal, it does not read again. Entries never change, and a slip is
 * 64 KiB whatever it says: so each one that was opened is kept in the home, without its padding.
 *
 * Who loads the journal asks here before it asks a keeper, and only for names that a keeper lists
 * now. What is remembered is never evidence that a keeper holds it: an entry that no keeper lists
 * is missing, and a name that had wrong bytes is read every time. A thorough load reads everything
 * from keepers, and takes nothing from here.
 *
 * Bodies of parts are kept as they were sealed to their locker; no other body is. So no grant, no
 * answer and no reason of a request is here: these are read from a keeper whenever they are wanted.
 *
 * It lies in the home's folder seen/. Each run that learned something adds a sheet, "read-HEX"
 * (memory_sheet.h); of more than SL_MEMORY_SHEETS the smaller ones become one. "new-HEX" is one
 * under way, locked by who writes it. Nothing is synced. A sheet that is lost, cut short, of
 * another production or older than the home costs reading, and nothing else.
 */
#pragma once

#include "base/voice.h"
#include "home/home.h"
#include "journal/load.h"
#include "journal/memory_sheet.h"

#define SL_MEMORY_SHEETS 16u

struct sl_memory;
struct opened_slip;

/* Open what is there. A sheet that is damaged is removed, and `voice` (may be NULL) says so; it
 * is needed until sl_memory_keep(). SL_E_SYSTEM: no memory, or no folder. The caller owns *ret. */
sl_rc sl_memory_open(struct sl_home *h, const struct sl_vault *v, const struct sl_voice *voice,
                     struct sl_memory **ret, struct sl_err *err);
void sl_memory_free(struct sl_memory *m);
SL_OWNED(memory)
/* Before a journal is read with it: what it notes of that lies in this pager, which outlives it. */
void sl_memory_begin(struct sl_memory *m, struct sl_pager *pager);

/* Remove all of it, durably; adds to *ret. `v` need have no more than its alias. */
struct sl_forgotten {
    unsigned files;
    uint64_t bytes;
};
sl_rc sl_memory_forget(struct sl_home *h, const struct sl_vault *v, struct sl_forgotten *ret,
                       struct sl_err *err);

/* The first sheet from *number on, which becomes its own; NULL: there is none. One that turns out
 * to be damaged while it is read is given up: it is not there any more. */
struct sl_sheet *sl_memory_sheet(struct sl_memory *m, uint32_t *number);
void sl_memory_give_up(struct sl_memory *m, uint32_t number, const struct sl_err *why);
/* An entry of that hash was met there: it need not be learned. */
sl_rc sl_memory_has(struct sl_memory *m, const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err);

/* A row once more, with its bytes: of an entry the body for care, with its salt. SL_E_MISSING: it
 * is not remembered. Borrowed until the next call, as is the sealed body that the row names. */
sl_rc sl_memory_row(struct sl_memory *m, const struct sl_remembered *r, struct sl_row *ret,
                    struct sl_err *err);
sl_rc sl_memory_body(struct sl_memory *m, const struct sl_remembered *r,
                     const struct sl_row_place *body, struct sl_view *ret, struct sl_err *err);

/* Remember an entry that was read from a keeper, of the session with this index in the journal.
 * Trouble is said once, by sl_memory_keep(). */
void sl_memory_learn(struct sl_memory *m, size_t session, const struct opened_slip *s);
/* All was read and judged: what was learned stays, but for what the journal left out. False: it
 * does not, and that was said. */
bool sl_memory_keep(struct sl_memory *m, const struct sl_journal *j);
