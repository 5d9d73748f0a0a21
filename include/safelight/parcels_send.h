/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Packs footage from the keepers into parcels, which people move abroad by any route.
 */
#ifndef SAFELIGHT_PARCELS_SEND_H
#define SAFELIGHT_PARCELS_SEND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/abroad.h>
#include <safelight/context.h>
#include <safelight/cut.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

#define SL_PARCELS_BUDGET_DEFAULT UINT64_C(5000000000)

enum sl_parcels_state {
    SL_PARCELS_ONLY_HERE, /* some or all of the roll is in no parcel of this sender */
    SL_PARCELS_PACKED,
    SL_PARCELS_ARRIVED /* as the user was told, unless it is confirmed */
};

struct sl_parcels_roll {
    char number[12]; /* "947-825-276" */
    enum sl_parcels_state state;
    bool is_proxy, is_finished;
    uint64_t packs, packed;
    uint32_t first_parcel, last_parcel; /* its packs are in this range of parcels; 0: none */
    bool goes_early;                    /* it goes before the originals */
    bool was_packed_earlier;            /* it was named, but earlier parcels hold all of it */
    bool is_confirmed;                  /* it has arrived, and its code was verified */
    bool is_forgotten;                  /* as in struct sl_status_parcels */
};

struct sl_parcels_request { /* the originals that the editor has asked for */
    bool exists;
    uint64_t bytes;      /* the size of their parcels, as far as this key can pack them */
    uint64_t left_bytes; /* the part of that which is in no parcel yet */
    char
        earlier_parcels[48]; /* earlier runs packed some of them into these, such as "4-7"; or "" */
    char (*other_rolls)[12]; /* the rolls of which this key cannot pack all that is asked for */
    size_t other_roll_count;
};

struct sl_parcels_sent {
    char series[9];    /* in hex; "" before the first parcel */
    uint32_t *numbers; /* of the parcels that were written, in the order in which to send them */
    size_t parcel_count;
    uint64_t bytes;
    uint64_t left_bytes;    /* about this much waits for the next run */
    uint64_t left_out;      /* rolls and parcels that could not be read completely */
    uint64_t unknown_packs; /* on the disks, but in no packing list of this sender */
    bool full;              /* the disk had no space for more */
    bool needs_earlier;     /* not all unconfirmed entries were repeated in these parcels */
    struct sl_parcels_roll *rolls;
    size_t roll_count;
    bool has_result; /* false: the run failed before it had a plan */
    /* A budget that fits the named rolls, the early rolls and the entries that go with them; how
     * much of that waits for the next run; and how many of these rolls wait. */
    uint64_t early_bytes, early_left_bytes, early_rolls_left;
    char last_batch[24];     /* the numbers of this route's previous run, such as "4-7"; or "" */
    char (*other_codes)[12]; /* reported codes that belong to no roll of this sender */
    size_t other_code_count;
    struct sl_cut_report cut;          /* with `used_in`; it may be filled without `has_result` */
    struct sl_parcels_request request; /* a run that names rolls or clips ignores it */
    char *lost_parcels; /* the numbers of this key that a message asks for, for `again`; or NULL */
    char *lost_by_hand; /* those of them that no later run replaces by itself; or NULL */
    bool all_arrived;   /* every roll has its code, so the parcels hold at most journal entries */
    struct sl_wrap abroad; /* after sl_parcels_mark_arrived() */
};
void sl_parcels_sent_clear(struct sl_parcels_sent *sent);

struct sl_parcels_send {
    struct sl_key_location at;
    const char *folder;       /* created if its parent exists */
    const char *const *rolls; /* none: all that were not reported as arrived */
    size_t roll_count;
    uint64_t budget;       /* 0: SL_PARCELS_BUDGET_DEFAULT, or for a courier the whole disk */
    uint64_t parcel_bytes; /* the most data in one parcel; 0: 64 MiB */
    const char *again;     /* such as "3,4,6-9": make only these parcels again; or NULL */
    bool courier;          /* also pack what earlier parcels hold */
    bool dry_run;          /* write nothing, and return the parcels that were planned */
    /* Called before the first parcel is written. May be NULL. */
    void (*planned)(void *ctx, size_t parcels, uint64_t bytes);
    void *ctx;
    bool disk_stays; /* only the folder leaves, so the rest of its disk may hold keys */
    /* A member's `rolls` may also name clips, and these cuts choose clips, as in a restore. If
     * video of a cut is missing, the rest is packed, and the result is as of sl_restore_files(). */
    const char *const *used_in;
    size_t used_in_count;
};

/* Writes the next parcels. Stopping at the budget is SL_OK. SL_E_RETRY: the disk is full, another
 * run is packing, or something was left out. SL_E_BROKEN: something was left out, and no other disk
 * can help. The caller clears *ret, which is also filled after these failures. */
sl_rc sl_write_parcels(struct sl *sl, const struct sl_parcels_send *job,
                       struct sl_parcels_sent *ret, struct sl_err *err);

/* Records that the receiver reported these rolls as arrived: all of them or, on failure, none.
 * Each string is a roll, an arrival code, the receiver's message, or a file with that message. Of a
 * message, only the codes count, and the editor's request, which replaces the previous one. If that
 * request is unusable, the codes are recorded, `has_result` is set, and the result is SL_E_MISSING.
 * A whole message also replaces what was known, and `abroad` then says whether the film is abroad.
 * *ret lists only the reported rolls, and the caller clears it. */
sl_rc sl_parcels_mark_arrived(struct sl *sl, const struct sl_key_location *at,
                              const char *const *rolls, size_t count, bool dry_run,
                              struct sl_parcels_sent *ret, struct sl_err *err);

#endif
