/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds other films on the disks that the user is about to destroy (WRAP-5).
 */
#pragma once

#include "packing/source.h"

/* Fills ret->other_films for these connected disks. */
sl_rc sl_other_films_find(struct sl_source *source, uint32_t disks, struct sl_wrap *ret,
                          struct sl_err *err);
