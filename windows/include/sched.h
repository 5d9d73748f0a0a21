/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Windows has one scheduling policy.
 */
#pragma once

#include_next <sched.h>

#define SCHED_BATCH SCHED_OTHER
