/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Assigns signatures to a text by their key and content, regardless of their file names.
 */
#include "signing/signature_search.h"

#include <string.h>

unsigned sl_voice_number(const struct sl_voice_file *v, const struct sl_ssh_signature *s)
{
    for (unsigned i = 1; i <= v->count && i <= SL_TRUSTEES_MAX; i++)
        if ((v->has >> i & 1) != 0 && memcmp(s->key, v->keys[i - 1], sizeof s->key) == 0)
            return i;
    return 0;
}

static sl_rc weigh(const struct sl_found *f, const struct sl_view signatures[SL_TRUSTEES_MAX],
                   struct sl_weighed *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) signed_text = sl_buf_upto(SL_LETTER_ROOM);

    return sl_text_weigh(f->voice, f->text, signatures, &signed_text, ret, err);
}

sl_rc sl_found_begin(struct sl_found *f, const struct sl_voice_file *v, struct sl_view text,
                     const struct sl_view named[SL_TRUSTEES_MAX], struct sl_err *err)
{
    *f = (struct sl_found){ .voice = v, .text = text };
    memcpy(f->view, named, sizeof f->view);
    return weigh(f, f->view, &f->have, err);
}

bool sl_found_all(const struct sl_found *f)
{
    return f->have.signers >= f->voice->count;
}

sl_rc sl_found_try(struct sl_found *f, const struct sl_ssh_signature *s, struct sl_err *err)
{
    struct sl_view alone[SL_TRUSTEES_MAX] = { 0 };
    unsigned number = sl_voice_number(f->voice, s);
    struct sl_weighed w;

    if (number == 0 || f->have.by[number - 1] == SL_SIGNED)
        return SL_OK;
    char *file = f->file[number - 1];
    sl_ssh_signature_write(s, file);
    alone[number - 1] = sl_view_of(file);
    SL_TRY(weigh(f, alone, &w, err));
    if (w.by[number - 1] != SL_SIGNED) {
        f->others++;
        return SL_OK;
    }
    f->view[number - 1] = alone[number - 1];
    f->have.by[number - 1] = SL_SIGNED;
    f->have.signers++;
    f->unnamed |= 1u << number;
    return SL_OK;
}
