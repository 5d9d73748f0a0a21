/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Linux and the app refuse no option of `offload` in advance.
 */
#include "cli/offload_support.h"

sl_rc sl_cli_offload_check_supported(const struct sl_offload *, struct sl_err *)
{
    return SL_OK;
}
