/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Statements as lockers. See texts.h.
 */
#include "desk/texts.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/say.h"
#include "format/deeds.h"
#include "home/opened.h"

#define NAME_BYTES 4u /* of the id, in a name */

void sl_texts_name(const struct sl_id *id, char ret[SL_TEXT_NAME])
{
    char hex[SL_HEX_TEXT(NAME_BYTES) + 1] = "";

    sl_hex_write((struct sl_view){ id->bytes, NAME_BYTES }, hex);
    (void)snprintf(ret, SL_TEXT_NAME, "text-%s", hex);
}

sl_rc sl_texts_key(struct sl_journal *j, const struct sl_journal_entry *e,
                   struct sl_sealed_locker *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);

    SL_TRY(sl_journal_care(j, e, &care, err));
    return care.len > 0 ? sl_locker_read(sl_buf_view(&care), ret, err)
                        : sl_fail(err, SL_E_MISSING, _("no trustee can open this text"));
}

bool sl_texts_find(struct sl_journal *j, const struct sl_id *id, struct sl_sealed_locker *ret)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        if (e.kind == SL_ENTRY_TELLING && e.belief == SL_BELIEF_YES && !e.unread &&
            sl_texts_key(j, &e, ret, NULL) == SL_OK && sl_id_same(&ret->locker, id))
            return true;
    }
    return false;
}

/* What was asked for it before the vault knew it. */
static sl_rc know_requests(struct sl_journal *j, const struct sl_locker_info *l, int locker,
                           struct sl_err *err)
{
    for (size_t i = 0; i < j->words.count; i++) {
        SL_AUTO_CLEAR(buf) care = sl_buf_upto(SL_SLIP_BYTES);
        struct sl_journal_entry *e = &j->words.at[i];
        struct sl_request_care about;
        if (e->kind != SL_ENTRY_REQUEST || e->locker >= 0 || e->unread || e->malformed)
            continue;
        SL_TRY(sl_journal_care(j, e, &care, err));
        if (sl_request_care_read(sl_buf_view(&care), &about, NULL) == SL_OK &&
            sl_id_same(&about.locker, &l->id) && about.epoch == l->epoch)
            e->locker = (int16_t)locker;
    }
    return SL_OK;
}

/* *opened: this home has its key. */
static sl_rc add(struct sl_vault_open *o, const struct sl_sealed_locker *key, const char *name,
                 bool *opened, struct sl_err *err)
{
    struct sl_vault *v = o->vault;
    int at = (int)v->locker_count;

    if (v->locker_count == SL_LOCKERS_MAX)
        return sl_fail(err, SL_E_USAGE, _("more than %u lockers and texts are open at once"),
                       SL_LOCKERS_MAX);
    struct sl_locker_info *l = &v->lockers[at];
    *l = (struct sl_locker_info){ .id = key->locker, .epoch = key->epoch };
    (void)snprintf(l->alias, sizeof l->alias, "%s", name);
    SL_TRY(sl_age_recipient_read(sl_view_of(key->recipient), &l->recipient, err));
    v->locker_identities[at] = NULL;
    *opened = sl_opened_load(o->home, v, at, &v->locker_identities[at], NULL) == SL_OK &&
              v->locker_identities[at] != NULL;
    v->locker_count++;
    return SL_OK;
}

static void drop_last(struct sl_vault *v)
{
    v->locker_count--;
    sl_age_identity_free(SL_TAKE(v->locker_identities[v->locker_count]));
}

sl_rc sl_texts_take(struct sl_vault_open *o, struct sl_journal *j, const char *name,
                    struct sl_err *err)
{
    for (size_t i = 0; i < j->entry_count; i++) {
        const struct sl_journal_entry e = sl_entry_at(j, i);
        struct sl_sealed_locker key;
        char its[SL_TEXT_NAME];
        bool opened = false;
        if (e.kind != SL_ENTRY_TELLING || e.belief != SL_BELIEF_YES || e.unread ||
            sl_texts_key(j, &e, &key, NULL) != SL_OK)
            continue;
        sl_texts_name(&key.locker, its);
        if ((name != NULL && strcmp(name, its) != 0) ||
            sl_vault_locker_of(o->vault, &key.locker, key.epoch) >= 0)
            continue;
        SL_TRY(add(o, &key, its, &opened, err));
        if (name != NULL)
            return know_requests(j, &o->vault->lockers[o->vault->locker_count - 1],
                                 (int)o->vault->locker_count - 1, err);
        if (!opened)
            drop_last(o->vault);
    }
    SL_TRY(sl_journal_sound(j, err));
    return name == NULL ? SL_OK
                        : sl_fail(err, SL_E_MISSING,
                                  _("no text that trustees can open is called '%s'\n"
                                    "  see: safelight record list"),
                                  sl_show(name).text);
}
