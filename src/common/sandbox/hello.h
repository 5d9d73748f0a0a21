/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The first message in each direction between the main process and a helper program. It keeps its
 * layout in every release, so that programs of different builds recognise each other.
 */
#pragma once

#include "sandbox/programs.h"

struct sl_hello {
    char build_id[SL_BUILD_ID_BYTES];
    char language[15]; /* to the helper: "fa", or "" for English */
    uint8_t confined;  /* from the helper: 1, or 0 if it is about to end */
};

/* Returns this program's message, with the language in which this thread's messages appear. */
struct sl_hello sl_hello_create(bool confined);
/* Checks the answer of `program`. Send it nothing else before. Fails with SL_E_RETRY. */
sl_rc sl_hello_check(const struct sl_hello *answer, const char *program, struct sl_err *err);

/* In a helper program: receives the message, loads the translations, enters the sandbox and
 * answers. The program must end if this returns false. */
bool sl_hello_start_sandboxed(void);
