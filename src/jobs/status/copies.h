/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills and evaluates the table of copies, from a member's holdings or from a key's own records.
 */
#pragma once

#include "packing/record.h"
#include "status/holdings.h"

/* Both fill h->table, h->disks, and what each raid of *status would leave. `parcels` is NULL if
 * nothing is known of the copy abroad. Call the first after sl_survey_production_health(), because
 * damaged copies do not count. */
sl_rc sl_copies_from_holdings(struct sl_holdings *h, const struct sl_survey *survey,
                              const struct sl_parcel_record *parcels, struct sl_status *status,
                              struct sl_err *err);
sl_rc sl_copies_from_own_records(struct sl_holdings *h, const struct sl_production *prod,
                                 const struct sl_parcel_record *parcels, struct sl_status *status,
                                 struct sl_err *err);

/* Describes one trusted roll, after sl_copies_from_holdings(). */
struct sl_roll_holders sl_copies_describe_roll(const struct sl_holdings *h,
                                               const struct sl_survey *survey,
                                               const struct sl_status *status, size_t roll_index);
