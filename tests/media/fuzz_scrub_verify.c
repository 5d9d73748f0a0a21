/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fuzz target: any bytes as the file of a scrubbed copy. A file that is accepted must be refused
 * once a byte is appended.
 */
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "fuzz/fuzz.h"

/* NOLINTNEXTLINE(bugprone-suspicious-include): the decoder is static. */
#include "media/scrub_verify.c"

static void check_as_kind(struct sl_view content, enum sl_media_kind kind)
{
    const struct sl_os *os = sl_os_real();
    const int file = memfd_create("copy", 0);

    if (file < 0 || sl_os_pwrite_all(os, file, content.at, content.len, 0) != 0)
        abort();
    sl_rc rc = check_copy_has_no_extra_data(os, file, kind, NULL);
    if (rc == SL_OK && ftruncate(file, (off_t)content.len + 1) == 0)
        rc = check_copy_has_no_extra_data(os, file, kind, NULL);
    if (rc != SL_E_BROKEN)
        abort();
    (void)close(file);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct sl_view content = { data, size };

    check_as_kind(content, SL_MEDIA_VIDEO);
    check_as_kind(content, SL_MEDIA_PHOTO);
    check_as_kind(content, SL_MEDIA_DRAWING);
    return 0;
}
