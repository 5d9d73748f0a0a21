/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Searches the folder of a text for a successor signers file that the previous trustees have
 * signed.
 */
#include "publish/signers_successor.h"

#include "publish/letter_files.h"
#include "publish/signature_files.h"

struct looking {
    struct sl *sl;
    const struct sl_voice_file *filed;
    struct sl_weighed *w;
};

/* What is no voice, or cannot be read, says nothing of whose the text is. */
static sl_rc look_at(void *who, const char *path, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_LETTER_ROOM), text = sl_buf_upto(SL_LETTER_ROOM);
    const struct looking *l = who;
    struct sl_beside beside = { 0 };
    struct sl_voice_file voice;
    struct sl_weighed one = { 0 };
    bool undone = false;

    if (sl_letter_file(l->sl, path, &file, &undone, NULL) != SL_OK ||
        sl_voice_file_read(sl_buf_view(&file), &voice, NULL) != SL_OK)
        return SL_OK;
    sl_rc rc = sl_beside_find(l->sl, path, sl_buf_view(&file), l->filed, &beside, err);
    if (rc == SL_OK)
        rc = sl_text_weigh(l->filed, sl_buf_view(&file), beside.view, &text, &one, err);
    sl_beside_clear(&beside);
    if (rc == SL_OK)
        sl_weighed_later(l->w, &one);
    return rc;
}

sl_rc sl_later_voice_look(struct sl *sl, const char *text, const struct sl_voice_file *filed,
                          struct sl_weighed *w, struct sl_err *err)
{
    struct looking l = { sl, filed, w };

    if (w->as != SL_WEIGHED_STRANGERS && w->as != SL_WEIGHED_HEIRS)
        return SL_OK;
    return sl_beside_each(sl, text, (size_t)2 * SL_VOICE_FILE_MAX, look_at, &l, err); /* UTF-16 */
}
