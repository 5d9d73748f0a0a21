/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signals that main() ignores. Windows never sends them, nor SIGTERM, which stands in for them.
 */
#pragma once

#include_next <signal.h>

#undef SIGPIPE
#define SIGPIPE SIGTERM
#define SIGXFSZ SIGTERM
