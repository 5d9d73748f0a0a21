/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns once if the memory that holds keys could not be locked. The app can never lock memory, and
 * has its own version in page/app/engine/unavailable.c.
 */
#include "base/message.h"
#include "base/user_paths.h"
#include "context/library_state.h"
#include "crypto/secret.h"

void sl_warn_if_memory_unlocked(struct sl *sl)
{
    if (sl->warned_of_memory_lock || sl_secret_memory_is_locked())
        return;
    sl->warned_of_memory_lock = true;
    sl_warn(sl, SL_TAG("swap-unencrypted"),
            sl_on_windows
                ? _("Windows refused to lock memory: keys may reach its page file\n"
                    "  turn on BitLocker or device encryption")
                : _("the limit on locked memory was reached: keys may be swapped to disk\n"
                    "  raise the limit (ulimit -l), or turn off swap (swapoff -a)"));
}
