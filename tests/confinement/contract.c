/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs the keeper contract against a server that is already running, through the real helper
 * programs. Prints TAP.
 *
 * usage: contract URL LABELS CREDENTIALS-FILE...
 *
 * The promises use the files in turn, because an invitation to keep:// serves only one folder.
 * Without arguments, it prints the number of promises.
 */
#include "keeper/contract.h"

#include "net/net.h"

static bool read_credentials(const char *path, struct sl_secret **ret)
{
    uint8_t text[SL_CREDENTIALS_BYTES_MAX];
    char url[8];
    FILE *file = fopen(path, "re");

    if (file == NULL)
        return false;
    const struct sl_view content = { text, fread(text, 1, sizeof text, file) };
    (void)fclose(file);
    return content.len <= 1 || /* an empty line: the SSH agent has the key */
           sl_credentials_parse(sl_os_real(), content, url, sizeof url, ret, NULL) == SL_OK;
}

int main(int argc, char **argv)
{
    const struct sl_net_settings net = { .tries = 1 }; /* a retry could hide a refused call */
    int failures = 0;

    if (argc == 1)
        return printf("%zu\n", PROMISE_COUNT) > 0 ? EXIT_SUCCESS : EXIT_FAILURE;
    if (argc < 4 || sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    printf("1..%zu\n", PROMISE_COUNT);
    for (size_t i = 0; i < PROMISE_COUNT; i++) {
        SL_AUTO_FREE(secret) *credentials = NULL;
        if (!read_credentials(argv[3 + i % (size_t)(argc - 3)], &credentials))
            return EXIT_FAILURE;
        const struct world world = {
            .url = argv[1], .labels = argv[2], .access = credentials, .net = &net
        };
        try_promise_of("confined", &PROMISES[i], &world, i + 1);
        failures |= check_failures;
    }
    return failures != 0 ? EXIT_FAILURE : EXIT_SUCCESS;
}
