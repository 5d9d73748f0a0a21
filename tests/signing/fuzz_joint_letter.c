/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as a joint letter, as a list, and, filled up with zeroes, as a name that
 * was opened. What is read is written back the same, and no list has too few names.
 */
#include <stdlib.h>
#include <string.h>

#include "base/os.h"
#include "crypto/secret.h"
#include "fuzz/fuzz.h"
#include "signing/classify.h"
#include "signing/duplicate_names.h"

static void as_name(struct sl_view in)
{
    uint8_t plain[SL_JOINT_PLAIN_BYTES] = { 0 }, again[SL_JOINT_PLAIN_BYTES];
    struct sl_joint_name n;
    struct sl_duplicate_traits traits;

    if (in.len > 0)
        memcpy(plain, in.at, in.len < sizeof plain ? in.len : sizeof plain);
    if (!sl_joint_signer_read((struct sl_view){ plain, sizeof plain }, &n))
        return;
    if (!sl_joint_signer_write(&n, again) || memcmp(plain, again, sizeof plain) != 0)
        abort();
    sl_duplicate_traits_from_signer(&n, &traits);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    SL_AUTO_CLEAR(buf) line = sl_buf_upto(256);
    const struct sl_view in = { data, size };
    struct sl_joint_promise promise;
    struct sl_joint_list list;
    struct sl_text_class class;
    struct sl_err err;
    static bool started; /* traits are hashes */

    if (!started && sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        abort();
    started = true;
    if (sl_joint_promise_read(in, &promise) &&
        (sl_joint_promise_find_line(in) == 0 ||
         sl_joint_promise_write(&promise, &line, &err) != SL_OK || line.len > size ||
         memcmp(line.at, data + size - line.len, line.len) != 0))
        abort();
    if (sl_joint_list_read(in, &list, &err) == SL_OK && list.name_count < list.promised)
        abort();
    if (sl_classify_text(in, &class, &err) == SL_OK && class.kind != SL_KIND_JOINT_LETTER &&
        sl_joint_promise_read(in, &promise))
        abort();
    as_name(in);
    return 0;
}
