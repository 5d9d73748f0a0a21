/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony list` and `testimony show`: loads the testimony record, and shows the
 * testimonies that this home can read.
 */
#include <string.h>

#include "base/message.h"
#include "context/testimony_author.h"
#include "context/testimony_keys.h"
#include "testimony/consent.h"
#include "testimony/export_output.h"
#include "testimony/internal.h"

void sl_archive_clear(struct sl_archive *a)
{
    sl_dates_clear(&a->dates);
    sl_kept_roots_clear(&a->kept_roots);
    sl_authorities_clear(&a->authorities);
    sl_accounts_clear(&a->accounts);
    sl_told_all_clear(&a->all);
    sl_journal_free(a->journal);
    sl_vault_open_clear(&a->open);
}

sl_rc sl_archive_open(struct sl *sl, const struct sl_home_at *at, struct sl_archive *ret,
                      struct sl_err *err)
{
    char home[SL_PATH_MAX + 1];

    if (at->kit != NULL)
        return sl_fail(err, SL_E_REFUSED,
                       _("a kit cannot read testimony\n"
                         "  a person with access must run this command with their own key folder"));
    SL_TRY(sl_vault_open(sl, at, &ret->open, err));
    SL_TRY(sl_vault_journal(sl, &ret->open, false, &ret->journal, err));
    SL_TRY(sl_texts_take(&ret->open, ret->journal, NULL, err));
    SL_TRY(sl_told_read(sl, &ret->open, ret->journal, &ret->all, err));
    SL_TRY(sl_accounts_of(&ret->all, &ret->accounts, err));
    SL_TRY(sl_vault_home_path(at, home, sizeof home, err));
    SL_TRY(sl_authorities_read(sl, home, &ret->authorities, err));
    ret->kept_roots = (struct sl_kept_roots){ .sl = sl, .open = &ret->open };
    return sl_dates_read(ret->journal, sl_buf_view(&ret->authorities.roots), &ret->kept_roots,
                         &ret->dates, err);
}

static sl_rc show_one(struct sl *sl, const struct sl_archive *a, const struct sl_account *one,
                      sl_record_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(shown_account) shown = { 0 };
    struct sl_err why = { 0 };

    if (sl_consent_decided(&a->all, one, SL_MAY_ALL, &why) != SL_OK)
        sl_tell(sl, SL_SAY_WARNING, "%s", why.text);
    SL_TRY(sl_account_show(a, one, &shown, err));
    return each(who, &shown.line, err);
}

/* Statements that wait for their trustees: by whom, from when, and how to ask. */
static sl_rc tell_statements(struct sl *sl, const struct sl_archive *a, struct sl_err *err)
{
    SL_AUTO_CLEAR(text_ids) all = { 0 };

    SL_TRY(sl_text_ids_read(a->journal, &all, err));
    for (size_t i = 0; i < a->all.shut; i++) {
        const struct sl_journal_entry *e = a->all.shut_at[i];
        struct sl_sealed_locker key;
        char name[SL_TEXT_NAME];
        if (e->trust != SL_TRUST_YES || sl_texts_key(a->journal, e, &key, NULL) != SL_OK ||
            sl_statement_is_copy(a->journal, e))
            continue;
        sl_texts_name(&all, &key.locker, name);
        sl_tell(sl, SL_SAY_INFO,
                _("a testimony by '%s' is locked, and the trustees can unlock it: safelight unlock "
                  "%s --reason TEXT"),
                sl_show(e->says->by.alias).text, name);
    }
    return SL_OK;
}

sl_rc sl_record_list(struct sl *sl, const struct sl_home_at *at, sl_record_each *each, void *who,
                     uint64_t *shut, struct sl_err *err)
{
    SL_AUTO_CLEAR(archive) a = { 0 };

    *shut = 0;
    SL_TRY(sl_archive_open(sl, at, &a, err));
    for (size_t i = 0; i < a.accounts.count; i++)
        SL_TRY(show_one(sl, &a, &a.accounts.at[i], each, who, err));
    *shut = a.all.shut;
    return tell_statements(sl, &a, err);
}

/* ---- files ---- */

static sl_rc fetch_all(struct sl *sl, struct sl_archive *a, const struct sl_account *one,
                       const char *folder, struct sl_err *err)
{
    SL_AUTO_CLEAR(bundle) to = { .out.fd = -1 };
    char name[SL_STORY_NAME];

    SL_TRY(sl_bundle_in(sl, folder, false, &to, err));
    for (size_t i = 0; i < one->file_count; i++) {
        if (!sl_account_names(one->files[i], name))
            return sl_fail(err, SL_E_BROKEN,
                           _("a file attached to this testimony has an invalid name"));
        SL_TRY(sl_account_fetch(a, one->files[i], &to, name, err));
    }
    return SL_OK;
}

sl_rc sl_record_show(struct sl *sl, const struct sl_home_at *at, const char *id, const char *out,
                     sl_record_each *each, void *who, struct sl_err *err)
{
    SL_AUTO_CLEAR(archive) a = { 0 };
    const struct sl_account *one = NULL;

    SL_TRY(sl_archive_open(sl, at, &a, err));
    SL_TRY(sl_accounts_find(sl, &a.accounts, id, &one, err));
    SL_TRY(show_one(sl, &a, one, each, who, err));
    return out != NULL ? fetch_all(sl, &a, one, out, err) : SL_OK;
}
