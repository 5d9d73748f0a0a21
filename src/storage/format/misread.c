/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the entry that marks a roll as misread.
 */
#include "format/misread.h"

#include "base/message.h"
#include "format/internal.h"

#define MAGIC "SLMISRD\n"

sl_rc sl_misread_mark_write(const struct sl_misread_mark *m, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    sl_writer_magic(&writer, MAGIC);
    sl_writer_bytes(&writer, m->roll.bytes, sizeof m->roll.bytes);
    sl_writer_bytes(&writer, m->last_part, sizeof m->last_part);
    return sl_writer_finish(&writer);
}

/* Refuses a body with another magic, version or length (MISREAD-1). */
sl_rc sl_misread_mark_read(struct sl_view in, struct sl_misread_mark *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that marks a roll as misread");
    struct sl_cur c = sl_cur_over(in);
    struct sl_misread_mark m = { 0 };

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    sl_cur_copy(&c, m.roll.bytes, sizeof m.roll.bytes);
    sl_cur_copy(&c, m.last_part, sizeof m.last_part);
    SL_TRY(sl_cur_end(&c, what, err));
    *ret = m;
    return SL_OK;
}
