/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads all testimony entries that this home can decrypt. Entries for other readers are counted and
 * damaged ones are reported; neither hides the rest.
 */
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "journal/disk_sets.h"
#include "lockers/testimony_keys.h"
#include "testimony/internal.h"

void sl_testimony_entries_clear(struct sl_testimony_entries *all)
{
    for (size_t i = 0; i < all->count; i++)
        sl_wiped_buf_clear(&all->at[i].body);
    free(all->at);
    free(all->locked);
    sl_journal_entries_clear(&all->journal_entries);
    *all = (struct sl_testimony_entries){ 0 };
}

/* Returns the index of the locker with this private key, or -1 if it is the user's personal key. */
static int find_locker_by_identity(const struct sl_vault *v, const struct sl_age_identity *identity)
{
    for (size_t i = 0; i < v->locker_count; i++)
        if (v->locker_identities[i] == identity)
            return (int)i;
    return -1;
}

/* A statement has its own key, whose id is derived from the session that wrote it (TELL-3). */
static bool is_statement_with_own_key(const struct sl_journal *j, const struct sl_journal_entry *e,
                                      int locker)
{
    const struct sl_journal_session s = sl_journal_session_at(j, e->session);
    struct sl_id id;

    sl_testimony_key_id(s.summary.session, &id);
    return locker >= 0 && sl_id_equal(&id, &j->vault->lockers[locker].id);
}

bool sl_testimony_entry_is_trusted(const struct sl_testimony_entry *item)
{
    return sl_testimony_key_is_confirmed(item->entry);
}

bool sl_testimony_entry_is_blocked(const struct sl_testimony_entry *item)
{
    return !sl_testimony_entry_is_trusted(item) && item->entry->decision != SL_UNDECIDED;
}

const char *sl_testimony_entry_author(const struct sl_testimony_entry *item)
{
    return item->entry->fields->author.role != 0 ? item->entry->fields->author.alias
                                                 : _("unknown key");
}

/* The fingerprint distinguishes testimonies with the same id (TELL-10). It is a keyed hash, because
 * reviews are exported and must not identify a journal entry (TELL-4). */
static sl_rc compute_testimony_fingerprint(const struct sl_age_identity *identity,
                                           const struct sl_journal_entry *e,
                                           char ret[SL_TESTIMONY_HEX_TEXT], struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;
    uint8_t bytes[SL_ID_BYTES];

    SL_TRY(sl_age_identity_copy_secret(identity, &key, err));
    sl_hkdf_sha256(sl_secret_expose(key),
                   (struct sl_view){ e->fields->hash, sizeof e->fields->hash },
                   sl_view_of("safelight/1 text fingerprint"), bytes, sizeof bytes);
    sl_hex_encode((struct sl_view){ bytes, sizeof bytes }, ret);
    ret[SL_TESTIMONY_HEX_TEXT - 1] = '\0';
    return SL_OK;
}

static sl_rc decrypt_testimony_entry(struct sl_production *prod, struct sl_journal *j,
                                     const struct sl_journal_entry *e,
                                     struct sl_testimony_entry *ret, struct sl_err *err)
{
    SL_AUTO_WIPED scratch = { 0 };
    SL_AUTO_WIPED body = { 0 };
    const struct sl_age_identity *identity = NULL;

    SL_TRY(sl_wiped_buf_new(SL_STORED_ENTRY_BYTES, &scratch, err));
    SL_TRY(sl_journal_decrypt_body_get_key(j, e, &scratch, &identity, err));
    /* Keep only a copy of the exact size: most texts are short, and there may be many. */
    SL_TRY(sl_wiped_buf_new(scratch.len + 1, &body, err));
    SL_TRY(sl_buf_put(&body, sl_buf_view(&scratch), err));
    SL_TRY(sl_testimony_read(sl_buf_view(&body), &ret->content, err));
    SL_TRY(compute_testimony_fingerprint(identity, e, ret->fingerprint, err));
    ret->id = sl_testimony_get_field(&ret->content, "id");
    ret->about = sl_testimony_get_field(&ret->content, "about");
    ret->kind = sl_testimony_get_field(&ret->content, "what");
    ret->entry = e;
    ret->key_in_doubt = e->trust != SL_TRUST_YES || e->fields->author.revoked ||
                        sl_decision_find_pause(j, e->fields->author.key) != NULL;
    ret->locker = find_locker_by_identity(prod->vault, identity);
    ret->has_own_key = is_statement_with_own_key(j, e, ret->locker);
    ret->body = body;
    body = (struct sl_buf){ 0 };
    return SL_OK;
}

static int compare_by_claimed_day(const void *a, const void *b)
{
    const struct sl_journal_entry *x = ((const struct sl_testimony_entry *)a)->entry,
                                  *y = ((const struct sl_testimony_entry *)b)->entry;

    if (x->claimed_time != y->claimed_time)
        return x->claimed_time < y->claimed_time ? -1 : 1;
    return memcmp(x->fields->hash, y->fields->hash, sizeof x->fields->hash);
}

static sl_rc add_locked_entry(struct sl_testimony_entries *all, const struct sl_journal_entry *e,
                              struct sl_err *err)
{
    void *array = all->locked;

    SL_TRY(sl_array_grow(&array, all->locked_count, &all->locked_capacity, sizeof(void *), err));
    all->locked = array;
    all->locked[all->locked_count++] = e;
    return SL_OK;
}

/* A thief's entry with invalid content is no withdrawal, and must not stop every export. If the
 * fetch failed instead, its holders no longer count as answering. */
static void count_possible_withdrawal(const struct sl_journal *j, const struct sl_journal_entry *e,
                                      sl_rc failure, struct sl_testimony_entries *all)
{
    const bool is_invalid =
        failure == SL_E_BROKEN &&
        (e->held_by == 0 || (e->held_by & sl_disk_sets_answering_keepers(j)) != 0);

    if (e->fields->author.role == SL_ROLE_CAPTURE || (e->trust != SL_TRUST_YES && is_invalid))
        return;
    if (sl_testimony_key_is_confirmed(e))
        all->unreadable++;
    else if (e->decision == SL_UNDECIDED)
        all->unreadable_undecided++;
}

sl_rc sl_testimony_entries_read(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                struct sl_testimony_entries *ret, struct sl_err *err)
{
    SL_TRY(sl_journal_entries_load(j, SL_KIND(TESTIMONY), &ret->journal_entries, err));
    for (size_t i = 0; i < ret->journal_entries.count; i++) {
        const struct sl_journal_entry *e = &ret->journal_entries.at[i];
        struct sl_testimony_entry item = { 0 };
        struct sl_err cause = { 0 };
        void *array = ret->at;
        if (e->malformed)
            continue;
        SL_TRY(sl_check_cancelled(sl, err));
        SL_TRY(sl_array_grow(&array, ret->count, &ret->capacity, sizeof *ret->at, err));
        ret->at = array;
        sl_rc rc = decrypt_testimony_entry(prod, j, e, &item, &cause);
        if (rc != SL_OK && rc != SL_E_REFUSED)
            count_possible_withdrawal(j, e, rc, ret);
        if (rc == SL_OK)
            ret->at[ret->count++] = item;
        else if (rc == SL_E_REFUSED)
            SL_TRY(add_locked_entry(ret, e, err));
        else if (rc == SL_E_BROKEN || rc == SL_E_RETRY || rc == SL_E_MISSING)
            sl_warn(sl, SL_CAUSE(&cause), _("a testimony cannot be read: %s"), cause.text);
        else
            return sl_fail_from(err, rc, &cause);
    }
    if (ret->count > 0)
        qsort(ret->at, ret->count, sizeof *ret->at, compare_by_claimed_day);
    return SL_OK;
}
