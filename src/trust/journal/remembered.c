/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and updates the file of signed entries that a key folder remembers (BUNDLE-7).
 */
#include "journal/remembered.h"

#include <stdio.h>

#include "base/io_error.h"
#include "base/message.h"
#include "home/seen_folder.h"
#include "journal/internal.h"

#define FILE_NAME "remembered.age"

static void report_warning(const struct sl_reporter *reporter, const struct sl_err *cause)
{
    if (reporter != NULL && reporter->report != NULL && cause->rc != SL_E_CANCELLED)
        sl_reporter_warn(reporter, SL_CAUSE(cause), "%s", cause->text);
}

static void warn_save_failed(const struct sl_reporter *reporter, const struct sl_err *cause)
{
    struct sl_err text = { 0 };

    (void)sl_fail_as(
        &text, cause->rc, SL_CAUSE(cause),
        _("cannot save this key folder's copy of the entries about people, lockers and "
          "keepers: %s"),
        cause->text);
    report_warning(reporter, &text);
}

/* ---- reading the remembered entries ---- */

static sl_rc read_remembered_file(const struct sl_seen_folder *f, struct sl_entry_set *ret,
                                  struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ENTRY_SET_BYTES_MAX);

    SL_TRY(sl_seen_folder_load(f, FILE_NAME, &plain, err));
    return sl_entry_set_read(sl_buf_view(&plain), ret, err);
}

sl_rc sl_remembered_read(struct sl_home *home, const struct sl_vault *v, struct sl_entry_set *ret,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };
    struct sl_err cause = { 0 };

    if (v->journal_identity == NULL)
        return SL_OK;
    sl_rc rc = sl_seen_folder_open(&f, home, v, false, &cause);
    if (rc == SL_OK)
        rc = read_remembered_file(&f, ret, &cause);
    if (sl_is_io_error(rc))
        return sl_fail_as(err, SL_E_SYSTEM, SL_CAUSE(&cause),
                          _("cannot read this key folder's copy of the entries about people, "
                            "lockers and keepers: %s"),
                          cause.text);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail_as(
            err, SL_E_BROKEN, SL_TAG("key-records-damaged"),
            _("cannot read this key folder's copy of the entries about people, lockers "
              "and keepers: %s\n"
              "  to make it again, connect the keepers and run: safelight status"),
            cause.text);
    for (size_t i = 0; i < ret->count; i++)
        ret->items[i]->marks = SPARE_SAVED;
    return SL_OK;
}

bool sl_remembered_try_read(struct sl_home *home, const struct sl_vault *v,
                            const struct sl_reporter *reporter, struct sl_entry_set *ret)
{
    struct sl_err cause = { 0 };

    if (sl_remembered_read(home, v, ret, &cause) != SL_OK)
        report_warning(reporter, &cause);
    return cause.rc != SL_E_SYSTEM;
}

sl_rc sl_journal_load_from_set(struct sl_home *home, const struct sl_vault *v,
                               struct sl_entry_set *entries, struct sl_journal **ret,
                               struct sl_err *err)
{
    struct sl_journal_state state = {
        .home = home, .control_only = true, .offline = true, .spare = entries
    };

    return sl_journal_load_with_state(sl_home_os(home), v, &state, false, SL_TIMEOUT_SKIP_SLOW,
                                      NULL, ret, err);
}

sl_rc sl_remembered_load_journal(struct sl_home *home, const struct sl_vault *v,
                                 struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) entries = { 0 };

    SL_TRY(sl_remembered_read(home, v, &entries, err));
    return sl_journal_load_from_set(home, v, &entries, ret, err);
}

/* ---- saving the remembered entries ---- */

/* Adds the file's entries to *all, and replaces the file with the result. Saved entries that are in
 * `evaluated` (may be NULL) are not added: the caller has decided on them. The file is read again
 * under the lock, because another command may have added to it. */
static sl_rc merge_into_remembered_file(struct sl_home *home, const struct sl_vault *v,
                                        struct sl_entry_set *all,
                                        const struct sl_entry_set *evaluated, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };
    SL_AUTO_CLEAR(entry_set) old = { 0 };
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ENTRY_SET_BYTES_MAX);

    SL_TRY(sl_seen_folder_open(&f, home, v, true, err));
    SL_TRY(sl_seen_folder_lock(&f, err));
    /* A damaged file is replaced. */
    SL_TRY(sl_only_io_error(read_remembered_file(&f, &old, err)));
    for (size_t i = 0; i < old.count; i++) {
        const struct sl_entry_set_item *e = old.items[i], *same = NULL;
        if (evaluated != NULL)
            same = sl_entry_set_find(evaluated, e->block, e->record.number, e->hash);
        if (same == NULL || (same->marks & SPARE_SAVED) == 0)
            SL_TRY(sl_entry_set_add(all, &e->stored, err));
    }
    SL_TRY(sl_entry_set_merge(all, &(struct sl_entry_set){ .bundle_ids = old.bundle_ids }, err));
    SL_TRY(sl_entry_set_write(all, &plain, err));
    return sl_seen_folder_save(&f, FILE_NAME, sl_buf_view(&plain), err);
}

/* Saves the entries that sl_spare_select_copies_to_save() selected. If that selection is not
 * `complete`, no saved entry is dropped, and no bundle is recorded as read. */
static sl_rc save_selected_spare_copies(struct sl_journal *j, struct sl_home *home, bool complete,
                                        struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };
    const struct sl_entry_set *set = &j->tables->spare.set;
    bool changed = j->tables->spare.new_bundles;

    for (size_t i = 0; i < set->count; i++)
        changed |= (set->items[i]->marks & (SPARE_SELECTED | SPARE_SAVED)) == SPARE_SELECTED;
    if (!changed)
        return SL_OK;
    for (size_t i = 0; i < set->count; i++)
        if ((set->items[i]->marks & SPARE_SELECTED) != 0)
            SL_TRY(sl_entry_set_add(&all, &set->items[i]->stored, err));
    if (complete)
        SL_TRY(
            sl_entry_set_merge(&all, &(struct sl_entry_set){ .bundle_ids = set->bundle_ids }, err));
    return merge_into_remembered_file(home, j->vault, &all, complete ? set : NULL, err);
}

void sl_remembered_save_control_entries(struct sl_journal *j, struct sl_home *home,
                                        const struct sl_reporter *reporter)
{
    struct sl_err cause = { 0 };
    bool full = false;
    const bool complete = sl_spare_select_copies_to_save(j, reporter, &full, &cause) == SL_OK;

    if (full)
        (void)sl_fail(&cause, SL_E_REFUSED, _("the journal has too many of them"));
    if (save_selected_spare_copies(j, home, complete, &cause) != SL_OK || !complete || full)
        warn_save_failed(reporter, &cause);
}

void sl_remembered_save_own_entries(struct sl_home *home, const struct sl_vault *v,
                                    const struct sl_entry_set *entries,
                                    const struct sl_reporter *reporter)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };
    struct sl_err cause = { 0 };
    bool worth_saving = false;

    for (size_t i = 0; i < entries->count; i++)
        worth_saving |= entries->items[i]->record.kind != SL_ENTRY_OPENED &&
                        entries->items[i]->record.kind != SL_ENTRY_CLOSED;
    if (worth_saving && (sl_entry_set_merge(&all, entries, &cause) != SL_OK ||
                         merge_into_remembered_file(home, v, &all, NULL, &cause) != SL_OK))
        warn_save_failed(reporter, &cause);
}

sl_rc sl_remembered_save_bundle(struct sl_home *home, const struct sl_vault *v,
                                struct sl_view content, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) enclosed = { 0 }, all = { 0 };

    if (content.len == 0)
        return SL_OK;
    SL_TRY(sl_entry_set_read(content, &enclosed, err));
    for (size_t i = 0; i < enclosed.count; i++) {
        AUTO_DECRYPTED decrypted = { 0 };
        SL_TRY(sl_spare_verify_copy(v, enclosed.items[i], &decrypted, err));
        SL_TRY(sl_spare_add_copy_if_eligible(v, &all, &decrypted.stored, &decrypted.record, err));
    }
    return merge_into_remembered_file(home, v, &all, NULL, err);
}

sl_rc sl_remembered_copy_to_home(struct sl_home *from, struct sl_home *to, const struct sl_vault *v,
                                 const struct sl_reporter *reporter, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };

    sl_remembered_try_read(from, v, reporter, &all);
    return all.count > 0 ? merge_into_remembered_file(to, v, &all, NULL, err) : SL_OK;
}

sl_rc sl_remembered_decrypt_into_set(const struct sl_vault *v,
                                     const uint8_t stored[SL_STORED_ENTRY_BYTES],
                                     struct sl_entry_set *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(journal_buffers) buffers = { 0 };
    struct sl_entry_record record;
    struct sl_stored_entry entry;

    SL_TRY(sl_journal_buffers_init(&buffers, err));
    SL_TRY(sl_stored_entry_decrypt((struct sl_view){ stored, SL_STORED_ENTRY_BYTES },
                                   &v->journal_identity, 1, &buffers.plain, &entry, err));
    SL_TRY(sl_entry_record_read((struct sl_view){ entry.record_bytes, sizeof entry.record_bytes },
                                &record, err));
    return sl_spare_add_copy_if_eligible(v, to, &entry, &record, err);
}
