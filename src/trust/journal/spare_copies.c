/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects spare copies during a load, and adds those to the journal that no keeper returned.
 */
#include "journal/spare_copies.h"

#include <string.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "journal/internal.h"
#include "journal/remembered.h"

#define READ_BYTES_MAX (1u << 20) /* beyond this, an entry is fetched again to be remembered */

bool sl_spare_is_kind(const struct sl_vault *v, uint32_t kind, const uint8_t *grantee)
{
    const sl_kind_set kinds = SL_KIND(FOUNDING) | SL_KIND(OPENED) | SL_KIND(CLOSED) |
                              SL_KIND(AUTHOR) | SL_KIND(REVOKED) | SL_KIND(BELIEVED) |
                              SL_KIND(DECISION) | SL_KIND(LOCKER) | SL_KIND(LOCKER_NAME) |
                              SL_KIND(KEEPER) | SL_KIND(MOVED) | SL_KIND(ORDER) | SL_KIND(YES);

    if (kind == SL_ENTRY_GRANT) /* without trustees, this is how a later locker's key is stored */
        return v->quorum_bytes == 0 && sl_journal_same_key(grantee, v->maker);
    return sl_entry_kind_known(kind) && (kinds >> kind & 1) != 0;
}

/* SESSION-10: only its recipient can tell that an encrypted body was replaced. */
static sl_rc check_grant(const struct sl_vault *v, const struct sl_slip *slip,
                         const struct sl_entry_record *record, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *room = NULL;

    if (v->role != SL_ROLE_MAKER || v->person == NULL)
        return SL_OK;
    SL_TRY(sl_secret_blank(SL_SLIP_BYTES, &room, err));
    struct sl_buf body = sl_buf_fixed(sl_secret_fill(room), SL_SLIP_BYTES);
    return sl_slip_body(slip, record, &v->person, 1, &body, err);
}

sl_rc sl_spare_add(const struct sl_vault *v, struct sl_entry_set *to, const struct sl_slip *slip,
                   const struct sl_entry_record *record, struct sl_err *err)
{
    const bool is_grant = record->kind == SL_ENTRY_GRANT;
    struct sl_grant_care grant = { 0 };

    if (is_grant ? sl_grant_care_read(sl_slip_care_body(slip), &grant, NULL) != SL_OK
                 : slip->body.len > 0)
        return SL_OK;
    if (!sl_spare_is_kind(v, record->kind, grant.to))
        return SL_OK;
    const sl_rc rc = is_grant ? check_grant(v, slip, record, NULL) : SL_OK;
    if (rc != SL_OK)
        return rc == SL_E_SYSTEM ? sl_fail_memory(err) : SL_OK;
    return sl_entry_set_add(to, slip, err);
}

sl_rc sl_spare_verify(const struct sl_vault *v, const struct sl_set_entry *copy,
                      struct opened_slip *ret, struct sl_err *err)
{
    if (memcmp(copy->record.production, v->production, sizeof v->production) != 0)
        return sl_fail(err, SL_E_REFUSED, _("this journal entry belongs to another production"));
    ret->slip = copy->slip;
    memcpy(ret->hash, copy->hash, sizeof ret->hash);
    memcpy(ret->explains, copy->block, sizeof ret->explains);
    return sl_slip_judge(&ret->slip, &ret->record, &ret->session, err); /* BUNDLE-6 */
}

struct sl_set_entry *sl_spare_of(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    const struct sl_journal_session s = sl_session_at(j, e->session);
    uint8_t hash[SL_SHA256_BYTES];

    if (sl_journal_hash(j, e, hash, NULL) != SL_OK)
        return NULL;
    return sl_entry_set_find(&j->told->spare.set, s.block, e->number, hash);
}

bool sl_journal_has_copy(const struct sl_journal *j, const struct sl_journal_entry *e)
{
    return sl_spare_of(j, e) != NULL;
}

uint64_t sl_journal_unstored(const struct sl_journal *j)
{
    const struct sl_entry_set *set = &j->told->spare.set;
    uint64_t count = 0;

    for (size_t i = 0; j->told->mail == NULL && i < set->count; i++) {
        const struct sl_set_entry *copy = set->at[i];
        const size_t session = sl_journal_claim(j, copy->record.session, copy->block);
        const size_t at = sl_journal_find(j, session, copy->record.number);
        if (at == j->entry_count)
            continue;
        const struct sl_journal_entry e = sl_entry_at(j, at);
        count += e.held == 0 && e.trust == SL_TRUST_YES ? 1 : 0;
    }
    return count;
}

/* ---- while loading ---- */

sl_rc sl_spare_note(struct sl_journal *j, size_t session, const struct opened_slip *s,
                    struct sl_err *err)
{
    struct spare_copies *spare = &j->told->spare;
    const size_t before = spare->set.bytes;
    const bool from_cache = s->heads != NULL; /* it has no signature */

    if (j->told->mail != NULL)
        return SL_OK;
    if (s->record.kind == SL_ENTRY_OPENED && s->record.number == 0 &&
        !sl_all_zero((struct sl_view){ s->record.body, sizeof s->record.body }))
        return sl_bundle_note(j, session, s, err);
    if (from_cache || j->memory == NULL || spare->read_bytes > READ_BYTES_MAX)
        return SL_OK;
    SL_TRY(sl_spare_add(j->vault, &spare->set, &s->slip, &s->record, err));
    spare->read_bytes += spare->set.bytes - before;
    return SL_OK;
}

static sl_rc take_one(struct sl_journal *j, const struct sl_set_entry *copy, struct sl_err *err)
{
    const size_t session = sl_journal_claim(j, copy->record.session, copy->block);
    const size_t at = sl_journal_find(j, session, copy->record.number);
    AUTO_OPENED s = { 0 };
    bool known = false;

    SL_TRY(sl_journal_has_hash(j, at, copy->hash, &known, err));
    if (known || (at < j->entry_count && sl_entry_at(j, at).unread) ||
        sl_spare_verify(j->vault, copy, &s, NULL) != SL_OK)
        return SL_OK;
    if (session == j->session_count) {
        struct session_kept kept;
        SL_TRY(sl_journal_keep_session(j, &s.session, s.slip.session, &kept, err));
        SL_TRY(sl_journal_add_session(j, &kept, err));
    }
    return sl_journal_take_entry(j, session, &s, err);
}

sl_rc sl_spare_take(struct sl_journal *j, const struct sl_reporter *voice, struct sl_err *err)
{
    const struct sl_entry_set *set = &j->told->spare.set;

    SL_TRY(sl_bundle_fetch_noted(j, voice, err));
    for (size_t i = 0; i < set->count; i++) {
        if ((set->at[i]->marks & SPARE_TAKEN) != 0)
            continue;
        set->at[i]->marks |= SPARE_TAKEN;
        SL_TRY(take_one(j, set->at[i], err));
    }
    return SL_OK;
}
