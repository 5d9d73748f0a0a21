/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Builds the arguments that every command needs to read a roll of the open production.
 */
#include "select/restore_setup.h"

struct sl_restore_args sl_restore_setup_args(struct sl *sl, const struct sl_production *prod,
                                             struct sl_journal *j, const struct sl_roll *roll)
{
    return (struct sl_restore_args){ .os = sl_context_os(sl),
                                     .reporter = &prod->reporter,
                                     .home = prod->home,
                                     .vault = prod->vault,
                                     .journal = j,
                                     .roll = roll,
                                     .low_memory = prod->low_memory };
}
