/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decrypts one stored entry into guarded memory, verifies its signatures, and checks that it
 * belongs to this production.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/second_copy.h"

sl_rc sl_journal_fetch(struct sl_journal *j, struct sl_journal_keeper *k,
                       const struct sl_object *name, uint8_t *slip, struct sl_buf *plain,
                       struct opened_slip *ret, struct sl_err *err)
{
    sl_rc rc = sl_journal_get_entry(j, k->handle, name, slip, err);

    if (rc == SL_E_SYSTEM) /* once may be chance: who fills it would give it again */
        rc = sl_keeper_get(k->handle, name, 0, SL_SLIP_BYTES, slip, err);
    if (rc == SL_E_SYSTEM) /* a bad sector, say: this slip is gone there, and nobody lied */
        return sl_fail(err, SL_E_MISSING, _("a journal entry cannot be read at this keeper"));
    SL_TRY(rc);
    return sl_journal_open_slip(j, slip, plain, ret, err);
}

/* Signatures are most of what a slip costs, and each keeper's copy has the same ones. */
static sl_rc known_of(const struct sl_journal *j, const struct opened_slip *s,
                      struct sl_slip_known *ret, struct sl_err *err)
{
    struct sl_entry_record r;

    *ret = (struct sl_slip_known){ 0 };
    if (sl_entry_record_read((struct sl_view){ s->slip.record_bytes, SL_ENTRY_RECORD_BYTES }, &r,
                             NULL) != SL_OK)
        return SL_OK;
    size_t session = sl_journal_claim(j, r.session, s->explains);
    if (session == j->session_count)
        return SL_OK;
    ret->session = true;
    return sl_journal_has_hash(j, sl_journal_find(j, session, r.number), s->hash, &ret->record,
                               err);
}

sl_rc sl_journal_open_slip(struct sl_journal *j, const uint8_t *bytes, struct sl_buf *plain,
                           struct opened_slip *ret, struct sl_err *err)
{
    struct sl_age_identity *const care[] = { j->vault->care_identity };
    struct sl_view in = { bytes, SL_SLIP_BYTES };
    struct sl_slip_known known;

    plain->len = 0;
    SL_TRY(sl_slip_open(in, care, 1, plain, &ret->slip, err));
    sl_entry_record_hash(ret->slip.record_bytes, ret->slip.signature, ret->hash);
    sl_sha256_of(ret->slip.session, ret->explains);
    SL_TRY(known_of(j, ret, &known, err));
    SL_TRY(sl_slip_judge_but(&ret->slip, known, &ret->record, &ret->session, err));
    if (memcmp(ret->record.production, j->vault->production, SL_PRODUCTION_BYTES) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this journal entry belongs to another production"));
    return SL_OK;
}

void sl_journal_forget_plain(struct sl_slip_room *r)
{
    sl_wipe(r->plain.at, r->plain.len);
    r->plain.len = 0;
}

sl_rc sl_slip_room_make(struct sl_slip_room *ret, struct sl_err *err)
{
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &ret->guarded, err));
    ret->plain = sl_buf_fixed(sl_secret_fill(ret->guarded), SL_SLIP_BYTES);
    ret->slip = malloc(SL_SLIP_BYTES);
    return sl_have(ret->slip, err);
}

void sl_slip_room_clear(struct sl_slip_room *r)
{
    sl_secret_free(r->guarded);
    free(r->slip);
}

void sl_opened_slip_clear(struct opened_slip *s)
{
    sl_wipe(&s->session, sizeof s->session);
}
