/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the journal body of NEXT_SET (docs/format/access-entries.md).
 */
#include "format/next_set.h"

#include "base/limits.h"
#include "base/message.h"
#include "format/internal.h"

#define MAGIC "SLNXSET\n"

static sl_rc validate_next_set(const struct sl_next_set_body *body, struct sl_err *err)
{
    /* An impossible set or an unknown stage is refused (DEED-34). */
    if (body->set < 2 || body->set > SL_KEEPERS_MAX / 2 || body->stage < SL_CLOSING_BEGUN ||
        body->stage > SL_CLOSING_DONE)
        return sl_fail(
            err, SL_E_BROKEN,
            _("the closing of a set of disks is invalid: its set or its stage is unknown"));
    return SL_OK;
}

sl_rc sl_next_set_write(const struct sl_next_set_body *body, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_next_set(body, err));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u8(&writer, body->set);
    sl_writer_u8(&writer, body->stage);
    return sl_writer_finish(&writer);
}

sl_rc sl_next_set_read(struct sl_view in, struct sl_next_set_body *ret, struct sl_err *err)
{
    const char *what = _("the closing of a set of disks");
    struct sl_cur c = sl_cur_over(in);
    struct sl_next_set_body body = { 0 };

    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    body.set = sl_cur_u8(&c);
    body.stage = sl_cur_u8(&c);
    SL_TRY(sl_cur_end(&c, what, err));
    SL_TRY(validate_next_set(&body, err));
    *ret = body;
    return SL_OK;
}
