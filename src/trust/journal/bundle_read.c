/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the bundles of the sessions that a load meets, and keeps their entries as spare copies. A
 * key folder reads each bundle once, however many sessions store it.
 */
#include <string.h>

#include "base/message.h"
#include "format/bundle.h"
#include "journal/internal.h"

/* A stolen kit can write any number of worthless bundles. Their entries leave memory for those of
 * known administrators, and a load fetches only a few of them again. */
#define ANY_AUTHOR_BYTES    (12u << 20)
#define ADMINISTRATOR_BYTES (20u << 20)
#define FAILURES_MAX        32u

struct pieces {
    struct sl_buf content;
    uint8_t salt[SL_SALT_BYTES];
    bool complete;
};

static void pieces_clear(struct pieces *p)
{
    sl_buf_clear(&p->content);
}
#define AUTO_PIECES __attribute__((cleanup(pieces_clear))) struct pieces

static sl_rc add_piece(const struct sl_journal *j, const struct opened_slip *s, struct pieces *p)
{
    return sl_bundle_decrypt(s->slip.body, s->record.body, j->vault->care_identity, p->salt,
                             &p->content, &p->complete, NULL);
}

/* A malformed bundle encloses nothing, and takes nothing away from its session (BUNDLE-6). */
static sl_rc unpack(struct sl_journal *j, const uint8_t id[SL_SHA256_BYTES], const struct pieces *p,
                    struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) enclosed = { 0 };
    struct sl_entry_set *set = &j->told->spare.set;
    bool all = true;

    if (sl_entry_set_read(sl_buf_view(&p->content), &enclosed, NULL) == SL_E_SYSTEM)
        return sl_fail_memory(err);
    for (size_t i = 0; i < enclosed.count; i++) {
        const struct sl_set_entry *e = enclosed.at[i];
        AUTO_OPENED s = { 0 };
        if (sl_entry_set_find(set, e->block, e->record.number, e->hash) != NULL ||
            sl_spare_verify(j->vault, e, &s, NULL) != SL_OK)
            continue;
        if (set->bytes <
            (sl_journal_may_be_maker(j, s.session.author) ? ADMINISTRATOR_BYTES : ANY_AUTHOR_BYTES))
            SL_TRY(sl_spare_add(j->vault, set, &s.slip, &s.record, err));
        else
            all = false;
    }
    j->told->spare.new_bundles |= all;
    return all ? sl_entry_set_note_bundle(set, id, err) : SL_OK;
}

sl_rc sl_bundle_note(struct sl_journal *j, size_t session, const struct opened_slip *s,
                     struct sl_err *err)
{
    AUTO_PIECES p = { .content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX) };
    struct spare_copies *spare = &j->told->spare;
    struct unread_bundle later = { .session = session };

    if (sl_entry_set_has_bundle(&spare->set, s->record.body))
        return SL_OK;
    /* The cache has no such body. */
    if (s->slip.body.len > 0 && add_piece(j, s, &p) == SL_OK && p.complete)
        return unpack(j, s->record.body, &p, err);
    memcpy(later.id, s->record.body, sizeof later.id);
    return sl_table_add(&spare->unread, &later, err);
}

/* ---- fetching ---- */

/* Returns SL_OK if entry `number` was the next piece, or an entry that precedes it. */
static sl_rc fetch_at(struct sl_journal *j, struct sl_journal_keeper *k,
                      const struct unread_bundle *b, uint64_t number, struct pieces *p)
{
    const struct sl_journal_entry e = { .session = (uint32_t)b->session, .number = number };
    struct sl_object name = { .kind = SL_OBJECT_SLIP };
    struct entry_request there;
    struct sl_err why = { 0 };
    AUTO_OPENED s = { 0 };

    if (k->away || !sl_journal_where(j, k, &e, NULL, &there))
        return SL_E_MISSING;
    memcpy(name.name, there.at.name, sizeof name.name);
    const sl_rc rc = sl_journal_fetch(j, k, &name, j->room.slip, &j->room.plain, &s, &why);
    if (rc == SL_E_RETRY)
        sl_journal_went_away(j, k, &why);
    SL_TRY(rc);
    if (s.record.number != number ||
        sl_journal_claim(j, s.record.session, s.explains) != b->session ||
        (number == 0 && memcmp(s.record.body, b->id, sizeof b->id) != 0))
        return SL_E_BROKEN;
    if (number > 0 && (s.record.kind == SL_ENTRY_TELLING || s.record.kind == SL_ENTRY_WAY_BACK))
        return SL_OK;
    return add_piece(j, &s, p);
}

static sl_rc fetch(struct sl_journal *j, const struct unread_bundle *b,
                   const struct sl_reporter *voice, struct sl_err *err)
{
    AUTO_PIECES p = { .content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX) };
    sl_rc rc = SL_OK;

    for (uint64_t number = 0; rc == SL_OK && !p.complete; number++) {
        if (voice != NULL)
            SL_TRY(sl_reporter_go_on(voice, err));
        rc = SL_E_MISSING;
        for (size_t i = 0; i < j->keeper_count && rc != SL_OK && rc != SL_E_SYSTEM; i++) {
            rc = fetch_at(j, &j->keepers[i], b, number, &p);
            sl_journal_forget_plain(&j->room);
        }
    }
    if (rc == SL_E_SYSTEM)
        return sl_journal_unless_lost(j, sl_fail_memory(err), err);
    return p.complete ? unpack(j, b->id, &p, err) : SL_OK;
}

sl_rc sl_bundle_fetch_noted(struct sl_journal *j, const struct sl_reporter *voice,
                            struct sl_err *err)
{
    struct spare_copies *spare = &j->told->spare;

    for (size_t i = 0; i < spare->unread.count && spare->failures < FAILURES_MAX; i++) {
        struct unread_bundle b;
        sl_table_get(&spare->unread, i, &b);
        SL_TRY(sl_journal_sound(j, err));
        if (sl_entry_set_has_bundle(&spare->set, b.id))
            continue;
        SL_TRY(fetch(j, &b, voice, err));
        spare->failures += sl_entry_set_has_bundle(&spare->set, b.id) ? 0 : 1;
    }
    sl_table_clear(&spare->unread);
    return SL_OK;
}
