/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Words for keepers, as a person gives them and as they come from strangers: whatever is taken has
 * its one form, stays it, and narrows to the same. No file is read: the system here has none.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/fuzz.h"
#include "keeper/credentials.h"

static int no_file(void *self, int dir, const char *path, int flags, mode_t mode, uint64_t resolve)
{
    (void)self;
    (void)dir;
    (void)path;
    (void)flags;
    (void)mode;
    (void)resolve;
    errno = ENOENT;
    return -1;
}

static void narrowed(const struct sl_secret *words)
{
    SL_AUTO_FREE(secret) *kit = NULL;
    SL_AUTO_FREE(secret) *reader = NULL;
    SL_AUTO_FREE(secret) *again = NULL;
    bool narrower = false;
    struct sl_view value;

    if (sl_credentials_for_role(words, SL_ACCESS_WRITE, &kit, &narrower, NULL) != SL_OK ||
        sl_credentials_without_write_role(words, &reader, NULL) != SL_OK)
        abort();
    if (sl_credentials_get(kit, SL_ACCESS_READ, "read", &value) ||
        sl_credentials_get(reader, SL_ACCESS_WRITE, "write", &value))
        abort();
    if (kit != NULL &&
        (sl_credentials_validate(sl_secret_expose(kit), NULL) != SL_OK ||
         sl_credentials_for_role(kit, SL_ACCESS_WRITE, &again, &narrower, NULL) != SL_OK ||
         again == NULL || !sl_secret_equal(kit, again)))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static bool started;
    struct sl_os os = *sl_os_real();
    SL_AUTO_FREE(secret) *words = NULL;
    char url[64] = "";

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    os.open = no_file;
    if (sl_credentials_validate((struct sl_view){ data, size }, NULL) == SL_OK) {
        SL_AUTO_FREE(secret) *copy = NULL;
        if (sl_secret_copy((struct sl_view){ data, size }, &copy, NULL) != SL_OK)
            abort();
        narrowed(copy);
    }
    if (sl_credentials_parse(&os, (struct sl_view){ data, size }, url, sizeof url, &words, NULL) !=
        SL_OK)
        return 0;
    if (words != NULL && sl_credentials_validate(sl_secret_expose(words), NULL) != SL_OK)
        abort();
    if (words != NULL)
        narrowed(words);
    return 0;
}
