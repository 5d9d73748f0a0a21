/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The receiver's messages that still count at the sender (WRAP-2): one report for each set of
 * disks, and one message about parcels. Each of these places is a "slot". In a mask of slots, bit n
 * stands for set n, and bit 0 for the parcels.
 *
 * They are in `parcels/message` (parcel_files.h), under the label "safelight/1 latest message":
 *
 *   bytes   field
 *   8, 4    magic, "SLSTAND" and a newline; version, 1
 *   4       the uploads' series
 *   2 x 4   for the uploads and the couriers, the number up to which the receiver lacks no parcel
 *   17 x 8  for each slot, `doubted_ms`
 *   1       the number of messages
 *           for each:
 *   4, 1    its slots; 1 if it lacks its codes
 *   8       `made_by_ms`
 *   2, ...  a length, and the fields of its closing line (docs/format/arrival-code.md)
 *   12 each its codes, sorted
 *
 * A file of 33 bytes has one message without its codes: its time in milliseconds (8), that of the
 * latest one refused (8), its spare copies (1), its keepers (4, a bit for each), the series (4) and
 * the two numbers (4 each).
 */
#pragma once

#include "format/parcel.h"
#include "format/whole_message.h"
#include "home/home.h"
#include "keeper/sets.h"

#define SL_STANDING_PARCELS   0u
#define SL_STANDING_SLOTS     (SL_SETS_MAX + 1u)
#define SL_STANDING_ALL_SLOTS ((1u << SL_STANDING_SLOTS) - 1u)

struct sl_standing_message {
    uint32_t slots;     /* in which it is the newest */
    bool lacks_codes;   /* its rolls are those that the record of parcels has as typed */
    int64_t made_by_ms; /* its time, or when it was first entered if that is earlier */
    struct sl_closing closing;
    struct sl_buf codes; /* as for sl_closing_format() */
};

struct sl_standing {
    struct sl_standing_message at[SL_STANDING_SLOTS];
    size_t count;
    /* No report up to this time can be entered, or lead to a yes: it was cancelled, or a newer one
     * had bad news. */
    int64_t doubted_ms[SL_STANDING_SLOTS];
    struct sl_parcel_series series;
    uint32_t last_come[2]; /* for uploads and for couriers: no parcel up to this label is missing */
    bool is_changed;       /* since it was loaded */
    bool was_damaged;      /* the file could not be read, so nothing stands */
};
void sl_standing_clear(struct sl_standing *s);

/* Returns the slots that a message is about. */
uint32_t sl_standing_slots_of(const struct sl_vault *v, const struct sl_closing *closing);
/* Return the keepers that a message names, and those that any standing message names. */
uint32_t sl_standing_keepers_of(const struct sl_vault *v, const struct sl_closing *closing);
uint32_t sl_standing_all_keepers(const struct sl_standing *s, const struct sl_vault *v);
/* Returns NULL if no message stands in the slot. */
const struct sl_standing_message *sl_standing_find(const struct sl_standing *s, unsigned slot);

/* Puts a copy of the message into its slots, in the place of what stood there. */
sl_rc sl_standing_add(struct sl_standing *s, uint32_t slots, const struct sl_whole_message *message,
                      int64_t now_ms, struct sl_err *err);
void sl_standing_doubt(struct sl_standing *s, uint32_t slots, int64_t time_ms);
void sl_standing_remove_code(struct sl_standing *s, const char code[SL_ARRIVAL_CODE_TEXT]);

/* Returns those of `keepers` that are disks, and are connected here. */
uint32_t sl_standing_find_disks_here(struct sl_home *h, const struct sl_vault *v, uint32_t keepers);
/* Cancels each report that counts a disk which is connected, or a keeper that is marked as lost. */
void sl_standing_cancel_disproved(struct sl_standing *s, struct sl_home *h,
                                  const struct sl_vault *v);

/* ---- standing_messages_file.c ---- */

/* Reads the file, and cancels what is disproved, but writes nothing. The caller clears *ret, even
 * after a failure. */
sl_rc sl_standing_load(struct sl_home *h, const struct sl_vault *v, struct sl_standing *ret,
                       struct sl_err *err);
/* Does nothing unless *s has changed. The caller holds sl_parcel_files_lock(). */
sl_rc sl_standing_save(struct sl_home *h, const struct sl_vault *v, struct sl_standing *s,
                       struct sl_err *err);
/* Every command calls this, because it may be the only one that sees a disk which has come back.
 * A failure is a warning. */
struct sl_reporter;
void sl_standing_save_cancellations(struct sl_home *h, const struct sl_vault *v,
                                    const struct sl_reporter *reporter);

sl_rc sl_standing_encode(const struct sl_standing *s, struct sl_buf *out, struct sl_err *err);
/* SL_E_BROKEN: the bytes are invalid. The caller clears *ret, even after a failure. */
sl_rc sl_standing_decode(struct sl_view in, const struct sl_vault *v, struct sl_standing *ret,
                         struct sl_err *err);
