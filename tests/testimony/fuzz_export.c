/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: everything that `testimony verify` decodes. The input is taken as a path, a page of
 * dates, a proof with and without an entry at its end, and an authority's reply.
 */
#include <stdlib.h>
#include <string.h>

#include "crypto/secret.h"
#include "crypto/timestamp_root.h"
#include "fuzz/fuzz.h"
#include "testimony/verify.h"

static void as_path(struct sl_view in)
{
    char path[2 * SL_VERIFY_NAME_TEXT] = "";

    if (in.len > 0)
        memcpy(path, in.at, in.len < sizeof path ? in.len : sizeof path - 1);
    for (int folder = 0; folder < 2; folder++) {
        const struct sl_verify_name name = sl_verify_classify_path(path, folder != 0);
        if (name.kind == SL_VERIFY_PATH_UNKNOWN)
            continue;
        if (strlen(path) >= SL_VERIFY_NAME_TEXT || path[0] == '/' || strstr(path, "..") != NULL ||
            path[strspn(path, "abcdefghijklmnopqrstuvwxyz0123456789./-")] != '\0' ||
            strstr(path, name.item) == NULL)
            abort();
    }
}

static void as_proof(struct sl_view bin, const struct sl_view *entry)
{
    struct sl_verify_proof proof;

    if (sl_verify_parse_proof(bin, entry, &proof) &&
        (strspn(proof.statement, "0123456789abcdef") != SL_TESTIMONY_HEX_TEXT - 1 ||
         (memcmp(proof.hash, proof.line, sizeof proof.line) == 0) != (entry == NULL)))
        abort();
}

static void as_reply(struct sl_view in, const uint8_t hash[SL_SHA256_BYTES])
{
    struct sl_timestamp_signer signer;
    struct sl_timestamp stamp;

    if (!sl_timestamp_get_signer(in, &signer))
        return;
    for (const char *at = signer.subject; *at != '\0'; at++)
        if (*at < ' ' || *at > '~')
            abort();
    /* a reply cannot hold its own hash */
    if (sl_timestamp_read_claimed_time(in, hash, &stamp, NULL) == SL_OK)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view in = { data, size };
    uint8_t hash[SL_SHA256_BYTES];
    static bool started;

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    sl_sha256_of(in, hash);
    as_path(in);
    if (sl_verify_is_well_formed_hash_list(in) && sl_verify_hash_list_contains(in, hash))
        abort();
    as_proof(in, NULL);
    if (size > SL_VERIFY_ENTRY_BYTES) {
        const struct sl_view bin = { data, size - SL_VERIFY_ENTRY_BYTES };
        as_proof(bin, &(struct sl_view){ data + bin.len, SL_VERIFY_ENTRY_BYTES });
    }
    as_reply(in, hash);
    return 0;
}
