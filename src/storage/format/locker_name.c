/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the entry that announces a locker created after setup.
 */
#include "format/locker_name.h"

#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"

#define MAGIC "SLLNAME\n"

static sl_rc validate_fields(const struct sl_locker_name *n, struct sl_err *err)
{
    /* The locker's name must be a valid alias (LATER-2). */
    if (sl_alias_check(sl_view_of(n->name), "", NULL) != SL_OK)
        return sl_fail(err, SL_E_BROKEN, _("a locker in the journal has an invalid name"));
    if (sl_id_equal(&n->id, &n->replaces)) /* A locker must not replace itself (LATER-2). */
        return sl_fail(err, SL_E_BROKEN,
                       _("a journal entry is invalid: it names a locker as its own replacement"));
    return SL_OK;
}

sl_rc sl_locker_name_write(const struct sl_locker_name *n, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);
    char recipient[SL_AGE_RECIPIENT_TEXT];

    SL_TRY(validate_fields(n, err));
    sl_age_recipient_to_text(&n->recipient, recipient);
    sl_writer_magic(&writer, MAGIC);
    sl_writer_bytes(&writer, n->id.bytes, sizeof n->id.bytes);
    sl_writer_bytes(&writer, n->replaces.bytes, sizeof n->replaces.bytes);
    sl_writer_u8(&writer, (uint8_t)strlen(n->name));
    sl_writer_view(&writer, sl_view_of(n->name));
    sl_writer_with_length(&writer, sl_view_of(recipient));
    return sl_writer_finish(&writer);
}

sl_rc sl_locker_name_read(struct sl_view in, struct sl_locker_name *ret, struct sl_err *err)
{
    const char *what = _("the journal entry that names a locker");
    struct sl_cur c = sl_cur_over(in);
    struct sl_locker_name n = { 0 };
    char canonical[SL_AGE_RECIPIENT_TEXT] = "";

    /* The body must begin with its magic and a known version (LATER-1). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    sl_cur_copy(&c, n.id.bytes, sizeof n.id.bytes);
    sl_cur_copy(&c, n.replaces.bytes, sizeof n.replaces.bytes);
    SL_TRY(sl_field_read_text(&c, sl_cur_u8(&c), 1, SL_ALIAS_MAX, n.name, what, err));
    const struct sl_view recipient = sl_cur_take(&c, sl_cur_u16(&c));
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after the recipient (LATER-1). */
    if (sl_age_recipient_parse(recipient, &n.recipient, NULL) == SL_OK)
        sl_age_recipient_to_text(&n.recipient, canonical);
    /* The recipient must be an X25519 key in its canonical, lower-case spelling (LATER-2). */
    if (canonical[0] == '\0' || !sl_view_is(recipient, canonical))
        return sl_fail(err, SL_E_BROKEN, _("a locker in the journal has an invalid public key"));
    SL_TRY(validate_fields(&n, err));
    *ret = n;
    return SL_OK;
}
