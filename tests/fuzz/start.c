/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Initialises the crypto libraries for every fuzz target, as the program does before it decodes
 * anything. A decoder may allocate a secret on a path that the corpus does not reach.
 */
#include <stdlib.h>

#include "crypto/secret.h"
#include "fuzz/fuzz.h"

int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    (void)argc;
    (void)argv;
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    return 0;
}
