/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight keeper move`: changes a keeper's address. The steps are ordered so that an
 * interruption loses nothing and the same command resumes: check that it answers there, write a
 * MOVED entry to the journal, and save it in the administrator's home. The command also changes a
 * keeper's credentials, which each home must do for itself. --country changes only a label.
 */
#include <safelight.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "entry_writing/entry_writer.h"
#include "format/control_bodies.h"
#include "home/lost_keepers.h"
#include "keeper/keeper.h"
#include "keeper/sets.h"
#include "keeper_changes/cancelled_keepers.h"
#include "keeper_changes/follow_keepers.h"
#include "keeper_changes/moved_keepers.h"
#include "keepers/credentials.h"
#include "members/person_list.h"
#include "members/stale_credentials.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "production/credentials.h"
#include "user_files/private_path.h"

/* ---- Parsing the keeper's new address and credentials ---- */

/* A renamed SFTP server keeps its pinned host key. A different server has its own key, which comes
 * from the user's known SSH hosts or from a label. */
static sl_rc pin_host_key(struct sl *sl, const struct sl_key_location *at, struct sl_vault *v,
                          size_t keeper_index, bool labels_given, struct sl_err *err)
{
    struct sl_keeper_info *k = &v->keepers[keeper_index], original = *k;
    char old_key[SL_KEEPER_LABELS_MAX + 1], new_key[SL_KEEPER_LABELS_MAX + 1];
    struct sl_err cause = { 0 };

    if (!labels_given)
        sl_moved_keeper_remove_label(k->labels, "host-key");
    sl_rc rc = sl_credentials_pin_host_key(sl, at, v, keeper_index, &cause);
    sl_keeper_get_label(original.labels, "host-key", old_key, sizeof old_key);
    sl_keeper_get_label(k->labels, "host-key", new_key, sizeof new_key);
    if (rc == SL_OK && strcmp(old_key, new_key) != 0)
        return SL_OK;
    /* Restore the original order of the labels, so that they do not look changed and cause a
     * journal entry. */
    *k = original;
    return rc != SL_OK && sl_keeper_is_sftp_without_host_key(k) ? sl_fail_from(err, rc, &cause)
                                                                : SL_OK;
}

/* Reads the credentials from the --access file. With "@FILE[,labels]", FILE has both the address
 * and the credentials. */
static sl_rc read_credentials(struct sl *sl, const struct sl_keeper_move *job, struct sl_vault *v,
                              size_t keeper_index, struct sl_keeper_info *to, unsigned *affected,
                              struct sl_err *err)
{
    char file[SL_KEEPER_URL_MAX + 1];

    if (to->url[0] != '@')
        return job->access == NULL ? SL_OK
                                   : sl_keepers_credentials_replace_from_file(
                                         sl, v, keeper_index, job->access, NULL, 0, affected, err);
    if (job->access != NULL)
        return sl_fail(
            err, SL_E_USAGE,
            _("--access cannot be used with @FILE: that file already contains the credentials"));
    (void)snprintf(file, sizeof file, "%s", to->url + 1);
    return sl_keepers_credentials_replace_from_file(sl, v, keeper_index, file, to->url,
                                                    sizeof to->url, affected, err);
}

/* A disk of set 1 that moves into a server needs a label now, or it would be in every set. */
static sl_rc keep_in_set(const struct sl_vault *v, struct sl_keeper_info *k, unsigned set,
                         struct sl_err *err)
{
    const bool labelled = sl_sets_skip_label(k->labels) != k->labels;

    if (sl_sets_number_of(k) == set ||
        (!labelled && sl_sets_newest(v->keepers, v->keeper_count) == 1))
        return SL_OK;
    if (labelled || set == SL_SET_EVERY)
        return sl_fail(err, SL_E_USAGE, _("keeper '%s' cannot move to another set of disks"),
                       k->alias);
    return sl_sets_assign(k, set, err);
}

/* Sets the new address in the vault in memory. Labels that the user does not give again keep their
 * values. */
static sl_rc set_keeper_address_in_memory(struct sl *sl, const struct sl_keeper_move *job,
                                          struct sl_vault *v, size_t keeper_index,
                                          unsigned *affected, struct sl_err *err)
{
    char text[SL_ALIAS_MAX + SL_KEEPER_URL_MAX + SL_KEEPER_LABELS_MAX + 3];
    struct sl_keeper_info *k = &v->keepers[keeper_index], to = { 0 };
    const struct sl_keeper_kind *kind = NULL;
    const unsigned set = sl_sets_number_of(k);

    int len = snprintf(text, sizeof text, "%s=%s", k->alias, job->address);
    if (len < 0 || (size_t)len >= sizeof text)
        return sl_fail(err, SL_E_USAGE, _("the address of keeper '%s' is too long"), k->alias);
    SL_TRY(sl_keeper_parse_spec(text, &to, err));
    SL_TRY(read_credentials(sl, job, v, keeper_index, &to, affected, err));
    SL_TRY(sl_keeper_kind_of(to.url, &kind, err));
    memcpy(k->url, to.url, sizeof k->url);
    bool labels_given = to.labels[0] != '\0';
    if (labels_given) {
        SL_TRY(sl_keeper_inherit_labels_except_trust(&to, k->labels, err));
        memcpy(k->labels, to.labels, sizeof k->labels);
    }
    SL_TRY(keep_in_set(v, k, set, err));
    SL_TRY(sl_credentials_reject_keeper_in_home(sl, &job->at, k, err));
    return pin_host_key(sl, &job->at, v, keeper_index, labels_given, err);
}

/* ---- Checking that the keeper's data is at the new address ---- */

/* The user may have named the wrong disk or folder, so the error says if another keeper is
 * there. */
static sl_rc fail_keeper_not_found(struct sl *sl, const struct sl_vault *v, size_t keeper_index,
                                   struct sl_err *err)
{
    const struct sl_keeper_info *k = &v->keepers[keeper_index];
    char name[SL_ID_TEXT];

    for (size_t i = 0; i < v->keeper_count; i++)
        if (i != keeper_index &&
            sl_moved_keeper_probe_address(sl, v, keeper_index, &v->keepers[i].id, NULL) == SL_OK)
            return sl_fail_as(
                err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                _("found keeper '%s' in '%s' instead of keeper '%s'; nothing was changed"),
                v->keepers[i].alias, sl_printable(k->url).text, k->alias);
    sl_id_text(&k->id, name);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("wrong-keeper-folder"),
                      _("found no data of keeper '%s' in '%s'; nothing was changed\n"
                        "  move its folder there, with all its contents: %s"),
                      k->alias, sl_printable(k->url).text, name);
}

static sl_rc check_keeper_at_new_address(struct sl *sl, const struct sl_vault *v,
                                         size_t keeper_index, struct sl_err *err)
{
    sl_rc rc =
        sl_moved_keeper_probe_address(sl, v, keeper_index, &v->keepers[keeper_index].id, err);

    if (rc == SL_E_MISSING)
        return fail_keeper_not_found(sl, v, keeper_index, err);
    return rc == SL_OK
               ? rc
               : sl_note(err, rc,
                         _("looking for keeper '%s' at the new address; nothing was changed"),
                         v->keepers[keeper_index].alias);
}

/* ---- Publishing the keeper's new address as a MOVED entry ---- */

/* Other homes use the MOVED entry with the latest time (DEED-21), so the new entry must be dated
 * after the last one. */
static sl_rc wait_for_clock_to_pass_entry(struct sl *sl, const struct sl_journal_entry *last,
                                          const char *alias, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    struct timespec now = { 0 };

    if (os->clock(os->self, &now) == 0 && now.tv_sec == last->claimed_time) {
        os->sleep_ms(os->self, 1000);
        (void)os->clock(os->self, &now);
    }
    if (now.tv_sec > last->claimed_time)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("clock-wrong"),
                      _("the last address change of keeper '%s' is dated later than this machine's "
                        "clock, so other key folders would ignore this change\n"
                        "  set the clock, then run this command again"),
                      alias);
}

static sl_rc publish_moved_entry(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                 size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    const struct sl_keeper_body moved = { .keeper = prod->vault->keepers[keeper_index] };
    struct sl_entry_content content = { .kind = SL_ENTRY_MOVED };
    struct sl_keeper_info recorded;

    const struct sl_journal_entry *last =
        sl_moved_keeper_latest_entry(j, &moved.keeper.id, &recorded);
    if (last != NULL && strcmp(recorded.url, moved.keeper.url) == 0 &&
        strcmp(recorded.labels, moved.keeper.labels) == 0)
        return SL_OK;
    if (last != NULL)
        SL_TRY(wait_for_clock_to_pass_entry(sl, last, moved.keeper.alias, err));
    SL_TRY(sl_keeper_moved_body_write(&moved, &body, err));
    content.journal_body = sl_buf_view(&body);
    return sl_entries_publish(sl, prod, j, &content, 1, err);
}

/* ---- Running `keeper move`: changing the address or the credentials ---- */

static sl_rc list_who_needs_new_credentials(struct sl *sl, const struct sl_keeper_move *job,
                                            struct sl_production *prod, size_t keeper_index,
                                            struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;

    if (job->due == NULL || prod->vault->role != SL_ROLE_ADMIN)
        return SL_OK;
    SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    return sl_stale_credentials_list_users(prod, j, keeper_index, job->due, job->ctx, err);
}

/* Changes the credentials in this home only. No journal entry is written for new credentials. */
static sl_rc change_credentials(struct sl *sl, const struct sl_keeper_move *job,
                                struct sl_production *prod, size_t keeper_index, struct sl_err *err)
{
    unsigned affected = 0;

    if (prod->is_kit)
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("administrator-needed"),
                          _("the credentials in a kit cannot be changed\n"
                            "  ask the administrator to make a new kit with: safelight kit"));
    SL_TRY(sl_keepers_credentials_replace_from_file(sl, prod->vault, keeper_index, job->access,
                                                    NULL, 0, &affected, err));
    SL_TRY(sl_keepers_credentials_test(sl, prod->vault, keeper_index, err));
    SL_TRY(sl_keepers_credentials_save(sl, prod, keeper_index, affected, err));
    return list_who_needs_new_credentials(sl, job, prod, keeper_index, err);
}

static sl_rc move_keeper(struct sl *sl, const struct sl_keeper_move *job,
                         struct sl_production *prod, size_t keeper_index, struct sl_err *err)
{
    SL_AUTO_FREE(journal) *j = NULL;
    const struct sl_keeper_info *k = &prod->vault->keepers[keeper_index], before = *k;
    struct sl_err cause = { 0 };
    unsigned affected = 0;

    SL_TRY(set_keeper_address_in_memory(sl, job, prod->vault, keeper_index, &affected, err));
    bool has_credentials = job->access != NULL || job->address[0] == '@';
    bool address_changes = strcmp(before.url, k->url) != 0;
    SL_TRY(check_keeper_at_new_address(sl, prod->vault, keeper_index, err));
    /* Check only a changed address, so that two keepers that already share a location can still get
     * new credentials or a new host key. */
    if (address_changes) {
        SL_TRY(sl_moved_keeper_reject_shared_folder(sl, prod->vault, keeper_index, err));
        SL_TRY(sl_private_path_check_keeper_info(sl, k, job->at.key_folder, err));
        sl_credentials_warn_file_system(sl, k);
    }
    if (has_credentials) {
        SL_TRY(sl_keepers_credentials_test(sl, prod->vault, keeper_index, err));
        SL_TRY(sl_keepers_credentials_save(sl, prod, keeper_index, affected, err));
    }
    if (has_credentials && !address_changes && strcmp(before.labels, k->labels) == 0)
        return list_who_needs_new_credentials(sl, job, prod, keeper_index, err);
    /* Do not report or try the outdated address that the journal still has for this keeper. */
    prod->moves_tried |= 1u << keeper_index;
    prod->moving = 1u << keeper_index;
    SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    sl_rc publish_rc = publish_moved_entry(sl, prod, j, keeper_index, &cause);
    /* After SL_E_RETRY the entry waits in the spool and is sent later, so the move continues. */
    if (publish_rc != SL_OK && publish_rc != SL_E_RETRY)
        return sl_fail_from(err, publish_rc, &cause);
    SL_TRY(sl_moved_keeper_save_address(prod, keeper_index, err));
    sl_journal_free(SL_TAKE(j));
    SL_TRY(sl_production_sync_journal(sl, prod, false, &j, err));
    SL_TRY(sl_person_list_outdated_kits(j, keeper_index, job->kit, job->ctx, err));
    if (has_credentials)
        SL_TRY(sl_stale_credentials_list_users(prod, j, keeper_index, job->due, job->ctx, err));
    return publish_rc == SL_OK ? SL_OK : sl_fail_from(err, publish_rc, &cause);
}

sl_rc sl_keeper_move(struct sl *sl, const struct sl_keeper_move *job, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    size_t keeper_index = 0;

    if (job->address == NULL && job->access == NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("give the new address of keeper '%s', or give its new credentials with "
                         "--access FILE"),
                       sl_printable(job->alias).text);
    if (job->address != NULL)
        SL_TRY(sl_production_open_requiring_role(sl, &job->at, SL_ROLE_ADMIN, &prod, err));
    else
        SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    SL_TRY(sl_keepers_find_by_name(sl, &prod, job->alias, &keeper_index, err));
    if (sl_vault_keeper_is_cancelled(prod.vault, keeper_index)) /* It may have a Yes by now. */
        SL_TRY(sl_keepers_update_from_journal(sl, &prod, SL_TIMEOUT_INTERACTIVE, err));
    SL_TRY(sl_cancelled_keepers_refuse(prod.vault, keeper_index, err));
    return job->address != NULL ? move_keeper(sl, job, &prod, keeper_index, err)
                                : change_credentials(sl, job, &prod, keeper_index, err);
}

/* ---- Running `keeper move --country` ---- */

static sl_rc set_country_label(struct sl_keeper_info *k, const char *country, struct sl_err *err)
{
    sl_moved_keeper_remove_label(k->labels, "country");
    if (country[0] == '\0')
        return SL_OK;
    const size_t used = strlen(k->labels), capacity = sizeof k->labels - used;
    int len = snprintf(k->labels + used, capacity, "%scountry=%s", used > 0 ? "," : "", country);
    if (len < 0 || (size_t)len >= capacity)
        return sl_fail(err, SL_E_USAGE, _("a keeper can have at most %u bytes of labels"),
                       SL_KEEPER_LABELS_MAX);
    return SL_OK;
}

sl_rc sl_keeper_set_country(struct sl *sl, const struct sl_key_location *at, const char *alias,
                            const char *country, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    size_t keeper_index = 0;

    if (strpbrk(country, ",=\n\r") != NULL) /* These could add another label, such as device=. */
        return sl_fail(err, SL_E_USAGE, _("a country cannot contain ',', '=' or a line break"));
    SL_TRY(sl_production_open_requiring_role(sl, at, 0, &prod, err));
    SL_TRY(sl_keepers_find_by_name(sl, &prod, alias, &keeper_index, err));
    SL_TRY(set_country_label(&prod.vault->keepers[keeper_index], country, err));
    return sl_moved_keeper_save_address(&prod, keeper_index, err);
}
