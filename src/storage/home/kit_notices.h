/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A notice tells one kit, which cannot read the journal, that it is out of date. It is an empty
 * file on a disk, and its name is the whole message (NOTICE-1). Nobody signs it, so it may stop a
 * kit but never redirect it (LATER-7).
 */
#pragma once

#include <safelight.h>

#include "base/reporter.h"
#include "home/home.h"
#include "keeper/keeper.h"

enum sl_kit_notice_kind {
    SL_KIT_REVOKED = 'r',       /* the subject is zero */
    SL_KIT_SET_FULL = 's',      /* its first byte is the set's number */
    SL_KIT_LOCKER_STOLEN = 'l', /* it is the locker's id */
};

struct sl_kit_notice {
    enum sl_kit_notice_kind kind;
    struct sl_id subject;
};

/* Leaves a notice for the kit with this public key, unless the disk has it. `disk` must have a
 * sl_keeper_disk_store(). */
sl_rc sl_kit_notices_leave(struct sl_keeper *disk, const struct sl_id *keeper,
                           const uint8_t kit[SL_SIGN_PUBLIC_BYTES], struct sl_kit_notice notice,
                           struct sl_err *err);

struct sl_kit_news {
    bool revoked;
    uint32_t full_sets;      /* bit n: set n */
    uint64_t stolen_lockers; /* bit i: locker i of the vault */
};
/* Returns what the connected disks tell this kit, and what any disk has told it before (NOTICE-3).
 * A key that reads the journal gets nothing. */
struct sl_kit_news sl_kit_notices_read(struct sl_home *h, const struct sl_vault *v,
                                       const struct sl_reporter *reporter);
/* Returns the gravest reason for which this kit must be replaced. A full set is none while the kit
 * has another. */
enum sl_kit_state sl_kit_notices_sum_up(const struct sl_vault *v, struct sl_kit_news news);
