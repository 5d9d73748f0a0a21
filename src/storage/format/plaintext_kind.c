/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares the first bytes of a plaintext with those of known formats.
 */
#include "format/plaintext_kind.h"

#include <string.h>

#include "format/tar.h"

/* Safelight's own formats begin with "SL", a name and a newline, within eight bytes. */
bool sl_plaintext_is_safelight_format(struct sl_view start)
{
    return start.len >= 8 && memcmp(start.at, "SL", 2) == 0 &&
           (start.at[7] == '\n' || (start.at[6] == '\n' && start.at[7] == 0));
}

bool sl_plaintext_is_tar(struct sl_view start)
{
    struct sl_tar_header header;

    return start.len >= SL_TAR_BLOCK &&
           sl_tar_header_decode((struct sl_view){ start.at, SL_TAR_BLOCK }, &header);
}

static bool has_text_at(struct sl_view start, size_t offset, const char *text)
{
    return start.len >= offset + strlen(text) && memcmp(start.at + offset, text, strlen(text)) == 0;
}

static const char *extension_of_clip(struct sl_view start)
{
    if (has_text_at(start, 4, "ftyp"))
        return has_text_at(start, 8, "qt") ? ".mov" : ".mp4";
    if (has_text_at(start, 0, "\032E\337\243"))
        return memmem(start.at, start.len < 64 ? start.len : 64, "webm", 4) != NULL ? ".webm"
                                                                                    : ".mkv";
    if (has_text_at(start, 0, "RIFF") && has_text_at(start, 8, "WAVE"))
        return ".wav";
    return has_text_at(start, 0, "\006\016+4") ? ".mxf" : "";
}

const char *sl_plaintext_missing_extension(const char *name, struct sl_view start)
{
    const char *dot = strrchr(name, '.');

    /* An archive is unpacked only if it has the right extension. */
    if (sl_plaintext_is_tar(start))
        return dot != NULL && strcmp(dot, ".tar") == 0 ? "" : ".tar";
    return dot != NULL && dot > name ? "" : extension_of_clip(start);
}
