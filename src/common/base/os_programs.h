/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Child processes for the OS abstraction: implements run, start, wait, kill and interrupt of struct
 * sl_os.
 */
#pragma once

#include "base/os.h"

int sl_os_programs_run(void *self, const char *const *argv, struct sl_buf *out);
int sl_os_programs_start(void *self, const struct sl_os_start_args *args, struct sl_os_child *ret);
int sl_os_programs_wait(void *self, int child, unsigned ms);
int sl_os_programs_kill_process_group(void *self, int child);
int sl_os_programs_interrupt(void *self, int child);
