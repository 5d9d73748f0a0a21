/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Counts what each disk holds, and what a raid here would take.
 */
#include "rotation/rotation.h"

void sl_rotation_evaluate(const struct sl_rotation_facts *facts, struct sl_rotation *ret)
{
    *ret = (struct sl_rotation){ .own_rolls_only = facts->own_rolls_only, .cards_left = -1 };
}
