/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Exchanges the results of scrypt with the window's server; see derived_keys.h.
 */
#include "api/derived_keys.h"

#include <assert.h>
#include <string.h>

#include "base/message.h"
#include "context/context.h"
#include "crypto/scrypt_cache.h"
#include "crypto/secret.h"

static_assert(SL_DERIVED_KEYS_MAX <= SL_SCRYPT_CACHE_ENTRIES, "the cache holds all that is sent");

/* One short write to a pipe is never interleaved with other output. A failure only costs time. */
static void write_entry(void *sl, const uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES])
{
    uint8_t record[1 + SL_SCRYPT_CACHE_ENTRY_BYTES] = { SL_DERIVED_KEYS_MARK };

    memcpy(record + 1, entry, SL_SCRYPT_CACHE_ENTRY_BYTES);
    (void)sl_os_write_all(sl_context_os(sl), 1, record, sizeof record);
    sl_wipe(record, sizeof record);
}

static bool read_entry(const struct sl_os *os, uint8_t ret[SL_SCRYPT_CACHE_ENTRY_BYTES])
{
    for (size_t len = 0; len < SL_SCRYPT_CACHE_ENTRY_BYTES;) {
        const ssize_t got = os->read(os->self, 0, ret + len, SL_SCRYPT_CACHE_ENTRY_BYTES - len);
        if (got <= 0)
            return false;
        len += (size_t)got;
    }
    return true;
}

sl_rc sl_derived_keys_exchange(struct sl *sl, unsigned count, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *entry = NULL;

    SL_TRY(sl_secret_new_zeroed(SL_SCRYPT_CACHE_ENTRY_BYTES, &entry, err));
    for (unsigned i = 0; i < count; i++) {
        if (!read_entry(sl_context_os(sl), sl_secret_fill(entry)))
            return sl_fail(err, SL_E_USAGE, _("cannot read the passphrase from %s"),
                           "--" SL_DERIVED_KEYS_OPTION);
        sl_scrypt_cache_import(sl_secret_expose(entry).at);
    }
    sl_scrypt_cache_set_export(write_entry, sl);
    return SL_OK;
}
