/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Encodes and decodes the journal body of DECISION (docs/format/access-entries.md).
 */
#include "format/decision.h"

#include "base/message.h"
#include "format/internal.h"

#define MAGIC "SLDECID\n"

static sl_rc validate_decision(uint16_t suite, uint16_t decision, struct sl_err *err)
{
    /* An unknown cipher suite or decision is refused (DEED-30). */
    if (suite != SL_SUITE_ED25519 || decision < SL_DECISION_ACCEPT ||
        decision > SL_DECISION_REJECT_UNKNOWN)
        return sl_fail(err, SL_E_BROKEN,
                       _("the administrator's decision on untrusted work is invalid: its type or "
                         "its cipher suite is unknown"));
    return SL_OK;
}

sl_rc sl_decision_write(const struct sl_decision_body *d, struct sl_buf *out, struct sl_err *err)
{
    struct sl_writer writer = sl_writer_to(out, err);

    SL_TRY(validate_decision(SL_SUITE_ED25519, d->decision, err));
    sl_writer_magic(&writer, MAGIC);
    sl_writer_u16(&writer, SL_SUITE_ED25519);
    sl_writer_u16(&writer, d->decision);
    sl_writer_bytes(&writer, d->key, sizeof d->key);
    sl_writer_bytes(&writer, d->entry, sizeof d->entry);
    return sl_writer_finish(&writer);
}

sl_rc sl_decision_read(struct sl_view in, struct sl_decision_body *ret, struct sl_err *err)
{
    const char *what = _("the administrator's decision on untrusted work");
    struct sl_cur c = sl_cur_over(in);
    struct sl_decision_body d = { 0 };

    /* The body must begin with its magic and a known version (DEED-1). */
    SL_TRY(sl_field_read_magic(&c, MAGIC, what, err));
    const uint16_t suite = sl_cur_u16(&c);
    d.decision = sl_cur_u16(&c);
    sl_cur_copy(&c, d.key, sizeof d.key);
    sl_cur_copy(&c, d.entry, sizeof d.entry);
    SL_TRY(sl_cur_end(&c, what, err)); /* The body must end after its last field (DEED-2). */
    SL_TRY(validate_decision(suite, d.decision, err));
    *ret = d;
    return SL_OK;
}
