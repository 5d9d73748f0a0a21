/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Deposits the administrator's key in the trust, and writes the file that carries it abroad.
 */
#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "context/context.h"
#include "context/memory_files.h"
#include "entrust/internal.h"
#include "home/keys.h"
#include "home/trust.h"
#include "keeper/keeper.h"
#include "lockers/quorum.h"
#include "members/identity.h"
#include "members/invitee.h"
#include "members/new_locker.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "quorum/deposit_file.h"
#include "quorum/later_locker.h"
#include "user_files/files.h"

/* ---- Opening the film ---- */

static sl_rc count_production(void *count, const char *, struct sl_err *)
{
    ++*(unsigned *)count;
    return SL_OK;
}

sl_rc sl_giving_open_film(const struct sl_giving *g, struct sl_production *ret,
                          struct sl_destroy_key_facts *f, struct sl_err *err)
{
    unsigned productions = 0;

    SL_TRY(sl_production_open_requiring_role(g->sl, &g->film_at, SL_ROLE_ADMIN, ret, err));
    if (!sl_vault_is_admin_without_trustees(ret->vault))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("entrust-has-trustees", .code = "has-trustees"),
                          _("this production has trustees already"));
    SL_TRY(sl_home_list_productions(ret->home, count_production, &productions, err));
    f->is_original = sl_home_has_identity(ret->home);
    f->is_only_film = productions == (g->trust != NULL ? 2 : 1);
    /* No step needs the rolls, so none takes longer for a large film. */
    ret->control_only = true;
    return SL_OK;
}

static sl_rc refuse_unfit_key(const struct sl_destroy_key_facts *f, struct sl_err *err)
{
    const enum sl_destroy_key_answer answer = sl_verdict_decide_destroy_key(f);

    return answer <= SL_KEEP_KEY_OTHER_FILMS ? sl_giving_fail_keep_key(answer, "", err) : SL_OK;
}

sl_rc sl_giving_check_start(struct sl *sl, const struct sl_key_location *at,
                            char film[SL_ALIAS_MAX + 1], struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(home) *home = NULL;
    const struct sl_giving g = { .sl = sl, .film_at = *at };
    struct sl_destroy_key_facts f = { 0 };
    unsigned productions = 0;

    /* Opening would only ask which of the films is meant. */
    SL_TRY(sl_identity_open_home(sl, at, false, &home, err));
    SL_TRY(sl_home_list_productions(home, count_production, &productions, err));
    if (productions > 1)
        return sl_giving_fail_keep_key(SL_KEEP_KEY_OTHER_FILMS, "", err);
    SL_TRY(sl_giving_open_film(&g, &prod, &f, err));
    SL_TRY(refuse_unfit_key(&f, err));
    memcpy(film, prod.vault->alias, sizeof prod.vault->alias);
    return SL_OK;
}

/* ---- Inviting the deputy and the daily key to the film ---- */

sl_rc sl_giving_invite(const struct sl_giving *g, const struct sl_contact_info *contact,
                       const char *name, const char *out, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) film = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_ARMOR_TEXT_MAX);
    char alias[SL_ALIAS_MAX + 1], spec[sizeof alias + sizeof "=contact"];
    struct sl_invited invited;

    SL_TRY(sl_giving_open_film(g, &film, &(struct sl_destroy_key_facts){ 0 }, err));
    SL_TRY(sl_production_sync_journal(g->sl, &film, false, &j, err));
    sl_invitee_choose_alias(j, contact->sign_key, name, alias);
    (void)snprintf(spec, sizeof spec, "%s=contact", alias);
    SL_TRY(sl_invitee_encode_contact(contact, &text, err));
    const struct sl_memory_file files[] = { { .path = "contact", .bytes = sl_buf_view(&text) },
                                            { 0 } };
    SL_AUTO_CLEAR(memory_files) registered = sl_memory_files_register(g->sl, files);
    const struct sl_invite job = { .at = g->film_at, .contact = spec, .out = out };
    return sl_invite_person(registered.sl, &job, &invited, err);
}

/* ---- Depositing the key ---- */

struct file_name {
    char name[SL_ALIAS_MAX], path[SL_KEEPER_URL_MAX + SL_ALIAS_MAX + 2];
};

static struct file_name name_trust_file(const struct sl_giving *g, const char *name)
{
    struct file_name file;

    (void)snprintf(file.name, sizeof file.name, "%s", name);
    (void)snprintf(file.path, sizeof file.path, "%s/%s", g->trust->vault->trust_folder, name);
    return file;
}

/* The checklist may get another deputy, who needs another invitation. */
static struct file_name name_deputys_invitation(const struct sl_giving *g)
{
    char key[SL_HEX_LEN(SL_ID_BYTES) + 1] = "";

    sl_hex_encode((struct sl_view){ g->deputy->sign_key, SL_ID_BYTES }, key);
    return name_trust_file(g, key);
}

sl_rc sl_giving_count_acceptances(const struct sl_giving *g, struct sl_destroy_key_facts *f,
                                  struct sl_err *err)
{
    struct sl_acceptances acceptances = { 0 };

    if (g->journal != NULL)
        SL_TRY(sl_quorum_tally_acceptances(g->trust->vault, g->journal, &acceptances, err));
    f->accepted = acceptances.unlocked ? acceptances.count : 0;
    return SL_OK;
}

/* The backup is written only once, so that every copy of the file has the same receipt. */
static sl_rc write_invitations(const struct sl_giving *g, const struct sl_vault *film,
                               struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(g->sl);
    const struct file_name backup = name_trust_file(g, SL_DEPOSIT_BACKUP);
    const struct file_name invitation = name_deputys_invitation(g);
    const struct sl_invite to_self = { .at = g->film_at, .out = backup.path, .me = true };
    struct sl_invited invited;

    if (sl_path_is_absent(os, SL_OS_CWD, invitation.path))
        SL_TRY(sl_giving_invite(g, g->deputy, g->deputy_name, invitation.path, err));
    if (sl_path_is_absent(os, SL_OS_CWD, backup.path))
        SL_TRY(sl_invite_person(g->sl, &to_self, &invited, err));
    return sl_trust_add_file(g->trust->home, g->trust->vault, SL_DEPOSIT_FILM,
                             (struct sl_view){ film->production, sizeof film->production }, err);
}

sl_rc sl_giving_deposit(const struct sl_giving *g, struct sl_destroy_key_facts calls,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(production) film = { 0 };
    struct sl_locker_new locker = { .at = g->film_at, .name = SL_ENTRUSTED_KEY_LOCKER };
    struct sl_signers_result signers;
    struct sl_locker_made made;

    SL_TRY(sl_giving_open_film(g, &film, &calls, err));
    SL_TRY(refuse_unfit_key(&calls, err));
    SL_TRY(sl_giving_count_acceptances(g, &calls, err));
    if (!sl_verdict_has_called_everybody(&calls))
        return sl_giving_fail_keep_key(SL_KEEP_KEY_CALLS, "", err);
    SL_TRY(write_invitations(g, film.vault, err));
    /* Later, only a vote could create the signers file, which every release needs. */
    locker.at.production = g->trust->vault->alias;
    const struct file_name folder = name_trust_file(g, "signers");
    const struct sl_signers_job job = { .at = locker.at, .out = folder.path };
    SL_TRY(sl_signers_export_or_import(g->sl, &job, &signers, err));
    return sl_new_locker_with_key(g->sl, &locker, film.vault->person, &made, err);
}

sl_rc sl_giving_expect_receipt(const struct sl_giving *g, char ret[SL_CODE_TEXT],
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(deposit) deposit = { 0 };

    SL_TRY(sl_deposit_load(g->trust, g->journal, &deposit, err));
    return sl_deposit_compute_receipt(&deposit, g->deputy->sign_key, ret, err);
}

/* ---- Writing the deposit file ---- */

static sl_rc collect_name(void *names, const struct sl_object *name, uint64_t, struct sl_err *err)
{
    return sl_buf_put(names, (struct sl_view){ (const uint8_t *)name, sizeof *name }, err);
}

static sl_rc append_entries(const struct sl_giving *g, unsigned index, struct sl_buf *file,
                            struct sl_err *err)
{
    SL_AUTO_FREE(keeper) *keeper = NULL;
    SL_AUTO_FREE(secret) *stored = NULL;
    SL_AUTO_CLEAR(buf) names = sl_buf_upto(SL_DEPOSIT_FILE_MAX);

    SL_TRY(sl_secret_new_zeroed(SL_STORED_ENTRY_BYTES, &stored, err));
    SL_TRY(sl_vault_open_keeper(sl_context_os(g->sl), g->trust->vault, index, false, &keeper, err));
    SL_TRY(sl_keeper_list(keeper, SL_OBJECT_ENTRY, collect_name, &names, NULL, err));
    for (size_t at = 0; at < names.len; at += sizeof(struct sl_object)) {
        struct sl_deposit_entry entry = { .keeper = index, .bytes = sl_secret_expose(stored) };
        memcpy(&entry.name, names.at + at, sizeof entry.name);
        SL_TRY(sl_keeper_get(keeper, &entry.name, 0, entry.bytes.len, sl_secret_fill(stored), err));
        SL_TRY(sl_deposit_file_write_entry(&entry, file, err));
    }
    return SL_OK;
}

sl_rc sl_giving_write_file(const struct sl_giving *g, struct sl_view answers, const char *out,
                           struct sl_err *err)
{
    const struct sl_vault *v = g->trust->vault;
    SL_AUTO_CLEAR(deposit) deposit = { 0 };
    SL_AUTO_CLEAR(buf) invitation = sl_buf_upto(SL_DEPOSIT_INVITATION_MAX);
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_DEPOSIT_FILE_MAX);

    SL_TRY(sl_deposit_read_files(g->trust, &deposit, err));
    SL_TRY(
        sl_trust_read_file(g->trust->home, v, name_deputys_invitation(g).name, &invitation, err));
    struct sl_deposit_head head = { .backup = sl_buf_view(&deposit.backup),
                                    .invitation = sl_buf_view(&invitation),
                                    .answers = answers };
    memcpy(head.trust, v->production, sizeof head.trust);
    memcpy(head.film, deposit.film, sizeof head.film);
    SL_TRY(sl_deposit_file_write_head(&head, &file, err));
    for (unsigned i = 0; i < SL_TRUST_KEEPERS; i++)
        SL_TRY(append_entries(g, i, &file, err));
    SL_TRY(sl_deposit_file_sign(&v->sign_key, &file, err));
    return sl_file_write_new(g->sl, out, sl_buf_view(&file), err);
}
