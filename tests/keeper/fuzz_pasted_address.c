/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a server's address that somebody has sent, and as a keeper's
 * specification. A keeper's address then has no control character, and its labels have no line
 * break (DEED-13).
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "keeper/keeper.h"
#include "keeper/pasted_address.h"

static void require_printable(const char *text)
{
    for (; *text != '\0'; text++)
        if ((uint8_t)*text < ' ' || *text == 0x7f)
            abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const PROTOCOLS[] = { "", "sftp", "webdav", "s3" };
    char *text = calloc(size + 1, 1);
    struct sl_keeper_info keeper = { 0 };
    struct sl_pasted_address address;
    struct sl_err err;

    if (text == NULL)
        abort();
    if (size > 0)
        memcpy(text, data, size);
    (void)sl_keeper_parse_setup_spec(text, &keeper, &err);
    free(text);
    for (size_t i = 0; i < sizeof PROTOCOLS / sizeof *PROTOCOLS; i++)
        if (sl_pasted_address_parse((struct sl_view){ data, size }, PROTOCOLS[i], &address, &err) ==
                SL_OK &&
            sl_pasted_address_complete(&address, i % 2 ? "ana" : "", i > 1 ? "film" : "", &err) ==
                SL_OK &&
            sl_pasted_address_to_keeper(&address, &keeper, &err) == SL_OK) {
            require_printable(keeper.url);
            if (strpbrk(keeper.labels, "\r\n") != NULL)
                abort();
        }
    return 0;
}
