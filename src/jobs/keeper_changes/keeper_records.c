/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads the keepers of the setup entry, and of the administrators' KEEPER and MOVED entries.
 */
#include "keeper_changes/keeper_records.h"

#include <stdlib.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "format/field_writer.h"
#include "keeper_changes/moved_keepers.h"

void sl_keeper_records_clear(struct sl_keeper_records *r)
{
    free(r->at);
    *r = (struct sl_keeper_records){ 0 };
}

static bool is_keeper_change(const struct sl_journal_entry *e)
{
    return (e->kind == SL_ENTRY_KEEPER || e->kind == SL_ENTRY_MOVED) && !e->malformed &&
           e->fields->author.role == SL_ROLE_ADMIN &&
           (e->trust == SL_TRUST_YES || e->trust == SL_TRUST_REVOKED);
}

bool sl_keeper_records_any_untrusted(const struct sl_journal *j)
{
    for (size_t i = 0; i < j->control.count; i++)
        if (is_keeper_change(&j->control.at[i]) && j->control.at[i].trust != SL_TRUST_YES)
            return true;
    return false;
}

static sl_rc append_record(struct sl_keeper_records *r, const struct sl_keeper_record *record,
                           struct sl_err *err)
{
    void *at = r->at;

    SL_TRY(sl_array_grow(&at, r->count, &r->capacity, sizeof *record, err));
    r->at = at;
    r->at[r->count++] = *record;
    return SL_OK;
}

static sl_rc append_entry(struct sl_keeper_records *r, const struct sl_journal_entry *e,
                          struct sl_view body, bool trusted, struct sl_err *err)
{
    struct sl_keeper_body change;

    if (!e->is_setup) {
        SL_TRY((e->kind == SL_ENTRY_MOVED ? sl_keeper_moved_body_read
                                          : sl_keeper_body_read)(body, &change, err));
        return append_record(r, &(struct sl_keeper_record){ change.keeper, e, trusted }, err);
    }
    /* A setup entry has about 60 KiB, which is too large for the stack. */
    struct sl_setup_entry *setup = malloc(sizeof *setup);
    SL_TRY(sl_check_alloc(setup, err));
    sl_rc rc = sl_setup_entry_read(body, setup, err);
    for (size_t i = 0; rc == SL_OK && i < setup->keeper_count; i++)
        rc = append_record(r, &(struct sl_keeper_record){ setup->keepers[i], e, true }, err);
    free(setup);
    return rc;
}

sl_rc sl_keeper_records_read(struct sl_journal *j, struct sl_keeper_records *ret,
                             struct sl_err *err)
{
    SL_AUTO_FREE(secret) *buffer = NULL; /* An addition contains credentials. */
    bool has_setup = false, lacks_trusted = false;

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &buffer, err));
    for (size_t i = 0; i < j->control.count; i++) {
        const struct sl_journal_entry *e = &j->control.at[i];
        if (!e->is_setup && !is_keeper_change(e))
            continue;
        struct sl_buf body = sl_buf_fixed(sl_secret_fill(buffer), SL_STORED_ENTRY_BYTES);
        const bool trusted = e->trust == SL_TRUST_YES;
        if (sl_journal_read_journal_body(j, e, &body, NULL) != SL_OK) {
            lacks_trusted |= trusted;
            continue;
        }
        SL_TRY(append_entry(ret, e, sl_buf_view(&body), trusted, err));
        has_setup |= e->is_setup;
    }
    ret->complete = has_setup && !lacks_trusted;
    return sl_journal_io_status(j, err);
}

const struct sl_keeper_record *sl_keeper_records_find_addition(const struct sl_keeper_records *r,
                                                               const struct sl_keeper_info *k,
                                                               bool trusted)
{
    const struct sl_keeper_record *found = NULL;

    for (size_t i = 0; i < r->count; i++) {
        const struct sl_keeper_record *one = &r->at[i];
        if (one->trusted == trusted && one->entry->kind != SL_ENTRY_MOVED &&
            sl_id_equal(&one->info.id, &k->id) && one->info.shard == k->shard &&
            (found == NULL || one->entry->is_setup))
            found = one;
    }
    return found;
}

bool sl_keeper_records_have_address(const struct sl_keeper_records *r,
                                    const struct sl_keeper_info *k, bool trusted)
{
    for (size_t i = 0; i < r->count; i++)
        if (r->at[i].trusted == trusted && sl_id_equal(&r->at[i].info.id, &k->id) &&
            sl_moved_keeper_has_same_address(r->at[i].info, *k))
            return true;
    return false;
}

const struct sl_keeper_record *sl_keeper_records_last_trusted(const struct sl_keeper_records *r,
                                                              const struct sl_keeper_info *k)
{
    const struct sl_keeper_record *last = NULL;

    for (size_t i = 0; i < r->count; i++) {
        const struct sl_keeper_record *one = &r->at[i];
        if (one->trusted && one->entry->kind == SL_ENTRY_MOVED &&
            sl_id_equal(&one->info.id, &k->id) &&
            (last == NULL || sl_moved_keeper_is_later_entry(one->entry, last->entry)))
            last = one;
    }
    return last != NULL ? last : sl_keeper_records_find_addition(r, k, true);
}
