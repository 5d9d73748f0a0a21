/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Linux and the app accept the address of every kind of keeper. In the app, a server then counts as
 * unreachable.
 */
#include "keeper/kind_support.h"

sl_rc sl_keeper_check_kind_supported(const char *, struct sl_err *)
{
    return SL_OK;
}
