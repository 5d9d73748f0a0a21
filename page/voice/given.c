/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the texts and signatures that voice.js passes in, and reports outcomes back to it.
 */
#include "voice/given.h"

#include "text/text.h"

#define SIGNATURE_FILE_MAX 4096u

static void take_named(unsigned place, struct sl_view ret[SL_TRUSTEES_MAX])
{
    static const uint8_t damaged[] = { '?' }; /* an empty file, or one that is far too long */

    for (unsigned i = 1; i <= SL_TRUSTEES_MAX; i++) {
        struct sl_view file = page_given(place + i);
        bool fits = file.len > 0 && file.len <= SIGNATURE_FILE_MAX;
        if (file.at != NULL)
            ret[i - 1] = fits ? file : (struct sl_view){ damaged, sizeof damaged };
    }
}

sl_rc page_signatures(unsigned place, const struct sl_voice_file *v, struct sl_view file,
                      struct sl_found *ret, struct sl_err *err)
{
    struct sl_view named[SL_TRUSTEES_MAX] = { 0 }, more = page_given(UNNAMED);
    struct sl_ssh_signature s;

    take_named(place, named);
    SL_TRY(sl_found_begin(ret, v, file, named, err));
    for (; more.len >= SL_SSH_SIGNATURE_TEXT; more.at += SL_SSH_SIGNATURE_TEXT) {
        if (sl_ssh_signature_read((struct sl_view){ more.at, SL_SSH_SIGNATURE_TEXT }, &s))
            SL_TRY(sl_found_try(ret, &s, err));
        more.len -= SL_SSH_SIGNATURE_TEXT;
    }
    return SL_OK;
}

bool page_signed(const struct sl_found *f)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        if (f->view[i].len > 0)
            return true;
    return false;
}

/* Any file, at place 0: the signatures in it, as they are given back at UNNAMED. */
PAGE_CALL(page_find_signatures)
{
    struct sl_ssh_signature all[SL_TRUSTEES_MAX];
    char text[SL_SSH_SIGNATURE_TEXT + 1];
    size_t count = 0;

    (void)sl_text_signatures(page_given(0), all, SL_TRUSTEES_MAX, &count, NULL);
    for (size_t i = 0; i < count; i++) {
        sl_ssh_signature_write(&all[i], text);
        page_tell_text("signature", text);
    }
}

void page_tell_outcome(sl_rc rc, const char *sentence)
{
    static const char *const words[] = {
        [SL_OK] = "ok",           [SL_E_SYSTEM] = "failed",
        [SL_E_USAGE] = "usage",   [SL_E_MISSING] = "missing",
        [SL_E_BROKEN] = "broken", [SL_E_REFUSED] = "refused",
        [SL_E_UNSAFE] = "unsafe",
    };

    page_tell_text("code", words[rc]);
    if (sentence[0] != '\0')
        page_tell_text("sentence", sentence);
}
