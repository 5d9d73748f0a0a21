/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills in what every reader of a roll needs from the unlocked production.
 */
#include "select/restore_setup.h"

struct sl_restore_in sl_restore_of(struct sl *sl, const struct sl_vault_open *o,
                                   struct sl_journal *j, const struct sl_roll *roll)
{
    return (struct sl_restore_in){ .os = sl_os_of(sl),
                                   .voice = &o->voice,
                                   .home = o->home,
                                   .vault = o->vault,
                                   .journal = j,
                                   .roll = roll,
                                   .low_memory = o->low_memory };
}
