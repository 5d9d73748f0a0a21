/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps a test program's secrets in ordinary memory. Guarded memory takes half a dozen system calls
 * for each allocation, which would be a third of the fault simulator's time.
 */
#pragma once

#include <stdlib.h>

void *sodium_malloc(size_t size);
void sodium_free(void *at);

void *sodium_malloc(size_t size)
{
    return malloc(size > 0 ? size : 1);
}

void sodium_free(void *at)
{
    free(at);
}
