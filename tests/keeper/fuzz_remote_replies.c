/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the replies of a network process. The first byte chooses the kind of
 * keeper. No object is proved, no error can pass for our own output, and no process is left.
 */
#include "fuzz/fuzz.h"
#include "keeper/scripted_transport.h"

static sl_rc ignore_name(void *, const struct sl_object *, uint64_t, struct sl_err *)
{
    return SL_OK;
}

static void check_error(sl_rc rc, const struct sl_err *err)
{
    if (rc == SL_OK)
        return;
    if (rc > SL_E_SYSTEM || strstr(err->text, "safe to format") != NULL)
        abort();
    for (const char *at = err->text; *at != '\0'; at++)
        if ((uint8_t)*at < ' ' && (*at != '\n' || (at[1] != ' ' && at[1] != '\0')))
            abort();
}

static void use(struct sl_keeper *k)
{
    static _Alignas(SL_PAGE_BYTES) uint8_t scratch[SL_PAGE_BYTES], content[SL_STORED_ENTRY_BYTES];
    const struct sl_object name = { .kind = SL_OBJECT_ENTRY };
    const struct sl_view piece = { content, sizeof content };
    enum sl_proof proof = SL_PROOF_NONE;
    struct sl_keeper_permissions powers;
    struct sl_keeper_location place;
    struct sl_err err = { 0 };
    struct sl_keeper_note note;
    uint8_t part[8];

    sl_random_bytes(content, 32); /* or the fuzzer would learn the right answer from a comparison */
    check_error(sl_keeper_list(k, name.kind, ignore_name, NULL, NULL, &err), &err);
    check_error(sl_keeper_get(k, &name, 0, sizeof part, part, &err), &err);
    check_error(sl_keeper_test_permissions(k, &powers, &err), &err);
    check_error(sl_keeper_get_status_note(k, &note, &err), &err);
    check_error(sl_keeper_verify(k, &name, &piece, 1,
                                 (struct sl_aligned_memory){ scratch, sizeof scratch }, &proof,
                                 &err),
                &err);
    sl_keeper_get_location(k, &place);
    if (proof != SL_PROOF_NONE || strchr(note.text, '\n') != NULL ||
        (place.is_remote && strstr(place.disk, "net:keeper.test+net:192.0.2.1") != place.disk))
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const urls[] = { "davs://keeper.test/film", "s3://keeper.test/film",
                                        "sftp://user@keeper.test/film", (SCRIPT_KEEP) };
    struct sl_net_rate_limiter pace = { 0 };
    const struct sl_net_settings rules = { .down_bytes_s = 1 << 20, .rate_limiter = &pace };
    const struct sl_id folder = { 0 };
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };

    if (size == 0 || size > 1u << 20)
        return 0;
    script_begin();
    script_bytes(data + 1, size - 1);
    const struct sl_keeper_config at = {
        .os = &script.os, .net = &rules, .url = urls[data[0] % 4], .labels = "", .folder = &folder
    };
    check_error(sl_keeper_open(&at, &k, &err), &err);
    if (k != NULL)
        use(k);
    sl_keeper_free(k);
    if (script.running != 0)
        abort();
    return 0;
}
