/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and updates the file of signed entries that a key folder remembers (BUNDLE-7).
 */
#include "journal/remembered.h"

#include <stdio.h>

#include "base/message.h"
#include "home/seen_folder.h"
#include "journal/internal.h"

#define FILE_NAME "remembered.age"

static void warn(const struct sl_reporter *voice, const struct sl_err *why)
{
    if (voice != NULL && voice->say != NULL && why->rc != SL_E_CANCELLED)
        voice->say(voice->who, SL_SAY_WARNING, why->text);
}

static void warn_unsaved(const struct sl_reporter *voice, const struct sl_err *why)
{
    struct sl_err text = { 0 };

    (void)sl_fail(&text, why->rc,
                  _("cannot save this key folder's copy of the entries about people, lockers and "
                    "keepers: %s"),
                  why->text);
    warn(voice, &text);
}

/* ---- reading ---- */

static sl_rc read_file(const struct sl_seen_folder *f, struct sl_entry_set *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ENTRY_SET_BYTES_MAX);

    SL_TRY(sl_seen_folder_read(f, FILE_NAME, &plain, err));
    return sl_entry_set_read(sl_buf_view(&plain), ret, err);
}

sl_rc sl_remembered_read(struct sl_home *home, const struct sl_vault *v, struct sl_entry_set *ret,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };
    struct sl_err why = { 0 };

    if (v->care_identity == NULL)
        return SL_OK;
    sl_rc rc = sl_seen_folder_open(&f, home, v, false, &why);
    if (rc == SL_OK)
        rc = read_file(&f, ret, &why);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail(err, rc == SL_E_SYSTEM ? rc : SL_E_BROKEN,
                       _("cannot read this key folder's copy of the entries about people, lockers "
                         "and keepers: %s\n"
                         "  to make it again, connect the keepers and run: safelight status"),
                       why.text);
    for (size_t i = 0; i < ret->count; i++)
        ret->at[i]->marks = SPARE_SAVED;
    return SL_OK;
}

void sl_remembered_try(struct sl_home *home, const struct sl_vault *v,
                       const struct sl_reporter *voice, struct sl_entry_set *ret)
{
    struct sl_err why = { 0 };

    if (sl_remembered_read(home, v, ret, &why) != SL_OK)
        warn(voice, &why);
}

sl_rc sl_journal_load_set(struct sl_home *home, const struct sl_vault *v,
                          struct sl_entry_set *entries, struct sl_journal **ret, struct sl_err *err)
{
    struct sl_past past = { .home = home, .people = true, .offline = true, .spare = entries };

    return sl_journal_load_but(sl_home_os(home), v, &past, false, SL_PATIENCE_GLANCE, NULL, ret,
                               err);
}

sl_rc sl_journal_load_remembered(struct sl_home *home, const struct sl_vault *v,
                                 struct sl_journal **ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) entries = { 0 };

    SL_TRY(sl_remembered_read(home, v, &entries, err));
    return sl_journal_load_set(home, v, &entries, ret, err);
}

/* ---- writing ---- */

/* Adds the file's entries to *all, except those in `judged` (may be NULL), and replaces the file.
 * It is read again under the lock, because another command may have added to it. */
static sl_rc update_file(struct sl_home *home, const struct sl_vault *v, struct sl_entry_set *all,
                         const struct sl_entry_set *judged, struct sl_err *err)
{
    SL_AUTO_CLEAR(seen_folder) f = { 0 };
    SL_AUTO_CLEAR(entry_set) old = { 0 };
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_ENTRY_SET_BYTES_MAX);
    struct sl_err why = { 0 };

    SL_TRY(sl_seen_folder_open(&f, home, v, true, err));
    SL_TRY(sl_seen_folder_lock(&f, err));
    if (read_file(&f, &old, &why) == SL_E_SYSTEM) /* a damaged file is replaced */
        return sl_fail(err, SL_E_SYSTEM, "%s", why.text);
    for (size_t i = 0; i < old.count; i++) {
        const struct sl_set_entry *e = old.at[i], *same = NULL;
        if (judged != NULL)
            same = sl_entry_set_find(judged, e->block, e->record.number, e->hash);
        if (same == NULL || (same->marks & SPARE_SAVED) == 0)
            SL_TRY(sl_entry_set_add(all, &e->slip, err));
    }
    SL_TRY(sl_entry_set_merge(all, &(struct sl_entry_set){ .bundles = old.bundles }, err));
    SL_TRY(sl_entry_set_write(all, &plain, err));
    return sl_seen_folder_replace(&f, FILE_NAME, sl_buf_view(&plain), err);
}

/* Unless the choice is `complete`, nothing is dropped, and no bundle counts as read. */
static sl_rc save_wanted(struct sl_journal *j, struct sl_home *home, bool complete,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };
    const struct sl_entry_set *set = &j->told->spare.set;
    bool changed = j->told->spare.new_bundles;

    for (size_t i = 0; i < set->count; i++)
        changed |= (set->at[i]->marks & (SPARE_WANTED | SPARE_SAVED)) == SPARE_WANTED;
    if (!changed)
        return SL_OK;
    for (size_t i = 0; i < set->count; i++)
        if ((set->at[i]->marks & SPARE_WANTED) != 0)
            SL_TRY(sl_entry_set_add(&all, &set->at[i]->slip, err));
    if (complete)
        SL_TRY(sl_entry_set_merge(&all, &(struct sl_entry_set){ .bundles = set->bundles }, err));
    return update_file(home, j->vault, &all, complete ? set : NULL, err);
}

void sl_remember_journal(struct sl_journal *j, struct sl_home *home,
                         const struct sl_reporter *voice)
{
    struct sl_err why = { 0 };
    bool full = false;
    const bool complete = sl_spare_choose(j, voice, &full, &why) == SL_OK;

    if (full)
        (void)sl_fail(&why, SL_E_REFUSED, _("the journal has too many of them"));
    if (save_wanted(j, home, complete, &why) != SL_OK || !complete || full)
        warn_unsaved(voice, &why);
}

void sl_remember_own(struct sl_home *home, const struct sl_vault *v,
                     const struct sl_entry_set *entries, const struct sl_reporter *voice)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };
    struct sl_err why = { 0 };
    bool matters = false;

    for (size_t i = 0; i < entries->count; i++)
        matters |= entries->at[i]->record.kind != SL_ENTRY_OPENED &&
                   entries->at[i]->record.kind != SL_ENTRY_CLOSED;
    if (matters && (sl_entry_set_merge(&all, entries, &why) != SL_OK ||
                    update_file(home, v, &all, NULL, &why) != SL_OK))
        warn_unsaved(voice, &why);
}

sl_rc sl_remember_bundle(struct sl_home *home, const struct sl_vault *v, struct sl_view content,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) enclosed = { 0 }, all = { 0 };

    if (content.len == 0)
        return SL_OK;
    SL_TRY(sl_entry_set_read(content, &enclosed, err));
    for (size_t i = 0; i < enclosed.count; i++) {
        AUTO_OPENED s = { 0 };
        SL_TRY(sl_spare_verify(v, enclosed.at[i], &s, err));
        SL_TRY(sl_spare_add(v, &all, &s.slip, &s.record, err));
    }
    return update_file(home, v, &all, NULL, err);
}

sl_rc sl_remember_in_copy(struct sl_home *from, struct sl_home *to, const struct sl_vault *v,
                          const struct sl_reporter *voice, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_set) all = { 0 };

    sl_remembered_try(from, v, voice, &all);
    return all.count > 0 ? update_file(to, v, &all, NULL, err) : SL_OK;
}

sl_rc sl_remember_collect(const struct sl_vault *v, const uint8_t stored[SL_SLIP_BYTES],
                          struct sl_entry_set *to, struct sl_err *err)
{
    SL_AUTO_CLEAR(slip_room) room = { 0 };
    struct sl_entry_record record;
    struct sl_slip slip;

    SL_TRY(sl_slip_room_make(&room, err));
    SL_TRY(sl_slip_open((struct sl_view){ stored, SL_SLIP_BYTES }, &v->care_identity, 1,
                        &room.plain, &slip, err));
    SL_TRY(sl_entry_record_read((struct sl_view){ slip.record_bytes, sizeof slip.record_bytes },
                                &record, err));
    return sl_spare_add(v, to, &slip, &record, err);
}
