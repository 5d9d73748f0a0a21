/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Records whether a home has been copied, and makes a copy from memory, so that the original's disk
 * may be unplugged meanwhile.
 */
#include "members/home_copies.h"

#include <safelight.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/io_error.h"
#include "base/message.h"
#include "home/lost_keepers.h"
#include "home/secret_files.h"
#include "home/setup_hold.h"
#include "home/work_factor.h"
#include "members/identity.h"
#include "members/resume.h"
#include "open_production/open.h"
#include "production/lost_news.h"
#include "production/production.h"
#include "user_files/private_path.h"

#define FOLDER_TRIES_MAX 9u

/* ---- Recording whether the keys have a backup: a copy of the home, or a recovery phrase ---- */

static void hash_resume_args_for_home_copy(struct sl_resume *resume)
{
    sl_resume_hash_text_arg(resume, "copy");
    sl_resume_hash_arg(
        resume, (struct sl_view){ resume->vault->production, sizeof resume->vault->production });
}

/* Records a step that is needed only once. `step` is a stored name: "way back" for the recovery
 * record, or "paper" for the written phrase. */
static sl_rc save_key_backup_step_as_done(struct sl_home *h, const struct sl_vault *v,
                                          const char *step, struct sl_err *err)
{
    SL_AUTO_CLEAR(resume) resume = { .home = h, .vault = v };

    sl_resume_hash_text_arg(&resume, step);
    return sl_resume_mark_finished(&resume, err);
}

static sl_rc read_key_backup_step(struct sl_home *h, const struct sl_vault *v, const char *step,
                                  bool *done, struct sl_err *err)
{
    SL_AUTO_CLEAR(resume) resume = { .home = h, .vault = v };

    sl_resume_hash_text_arg(&resume, step);
    SL_TRY(sl_resume_load_note(&resume, err));
    *done = resume.finished;
    return SL_OK;
}

static bool is_key_backup_step_done(struct sl_home *h, const struct sl_vault *v, const char *step)
{
    bool done = false;

    return read_key_backup_step(h, v, step, &done, NULL) == SL_OK && done;
}

sl_rc sl_copies_note_recovery_record(struct sl_home *h, const struct sl_vault *v,
                                     struct sl_err *err)
{
    return v->person == NULL ? SL_OK : save_key_backup_step_as_done(h, v, "way back", err);
}

/* The person who has written down their recovery phrase. */
struct phrase_owner {
    struct sl_home *home;
    struct sl_view key;
};

static sl_rc note_recovery_phrase_on_paper(void *ctx, const char *alias, struct sl_err *err)
{
    const struct phrase_owner *owner = ctx;
    SL_AUTO_FREE(vault) *stub_vault = NULL;

    SL_TRY(sl_vault_new(&stub_vault, err));
    (void)snprintf(stub_vault->alias, sizeof stub_vault->alias, "%s", alias);
    SL_TRY(sl_age_identity_from_bytes(owner->key, &stub_vault->person, err));
    return save_key_backup_step_as_done(owner->home, stub_vault, "paper", err);
}

sl_rc sl_copies_note_phrase_written(struct sl_home *h, const struct sl_age_identity *person,
                                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *key = NULL;

    SL_TRY(sl_age_identity_copy_secret(person, &key, err));
    struct phrase_owner owner = { h, sl_secret_expose(key) };
    return sl_home_list_productions(h, note_recovery_phrase_on_paper, &owner, err);
}

/* A successful recovery shows that both the phrase and the record exist. They count as a copy of
 * the key, so the restored home does not prevent "safe to format". */
sl_rc sl_copies_set_recoverable_by_phrase(struct sl_home *h, const struct sl_vault *v,
                                          struct sl_err *err)
{
    if (!sl_vault_is_admin_without_trustees(v))
        return SL_OK;
    SL_TRY(save_key_backup_step_as_done(h, v, "way back", err));
    return save_key_backup_step_as_done(h, v, "paper", err);
}

sl_rc sl_copies_note_home_copy(struct sl_home *h, const struct sl_vault *v, bool finished,
                               struct sl_err *err)
{
    SL_AUTO_CLEAR(resume) resume = { .home = h, .vault = v };

    /* A home from an older version has no identity to encrypt the note to. */
    if (v->person == NULL)
        return SL_OK;
    hash_resume_args_for_home_copy(&resume);
    SL_TRY(sl_resume_load_note(&resume, err));
    if (resume.finished || (resume.interrupted && !finished))
        return SL_OK;
    return finished ? sl_resume_mark_finished(&resume, err)
                    : sl_resume_mark_started(&resume, (struct sl_view){ 0 }, err);
}

bool sl_copies_was_home_copied(struct sl_home *h, const struct sl_vault *v)
{
    SL_AUTO_CLEAR(resume) resume = { .home = h, .vault = v };

    if (v->person == NULL)
        return false;
    hash_resume_args_for_home_copy(&resume);
    return sl_resume_load_note(&resume, NULL) == SL_OK && resume.finished;
}

bool sl_copies_can_recover_by_phrase(struct sl_home *h, const struct sl_vault *v)
{
    return is_key_backup_step_done(h, v, "way back") && is_key_backup_step_done(h, v, "paper");
}

sl_rc sl_copies_read_only_key_status(struct sl_home *h, const struct sl_vault *v,
                                     enum sl_only_key *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(resume) resume = { .home = h, .vault = v };
    bool has_record = false, has_phrase = false;

    *ret = sl_vault_is_admin_without_trustees(v) ? SL_KEY_HERE : SL_KEY_ELSEWHERE;
    if (*ret == SL_KEY_ELSEWHERE || v->person == NULL)
        return SL_OK;
    hash_resume_args_for_home_copy(&resume);
    SL_TRY(sl_resume_load_note(&resume, err));
    if (!resume.finished) {
        SL_TRY(read_key_backup_step(h, v, "way back", &has_record, err));
        SL_TRY(read_key_backup_step(h, v, "paper", &has_phrase, err));
    }
    if (resume.finished || (has_record && has_phrase))
        *ret = SL_KEY_ELSEWHERE;
    else if (resume.interrupted)
        *ret = SL_KEY_PERHAPS;
    return SL_OK;
}

bool sl_copies_is_only_key(struct sl_home *h, const struct sl_vault *v)
{
    enum sl_only_key status = SL_KEY_HERE;

    return sl_copies_read_only_key_status(h, v, &status, NULL) != SL_OK ||
           status != SL_KEY_ELSEWHERE;
}

sl_rc sl_copies_refuse_only_key(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    enum sl_only_key status = SL_KEY_HERE;

    SL_TRY(sl_copies_read_only_key_status(h, v, &status, err));
    if (status == SL_KEY_ELSEWHERE)
        return SL_OK;
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("key-not-copied", .code = "only-key"),
                      _("this key folder is the film's only key: every card would be lost with it\n"
                        "  first copy it to another disk: safelight home abroad --out DIR"));
}

/* ---- Homes that exist only in RAM ---- */

bool sl_copies_is_only_key_in_ram(struct sl_home *h, const struct sl_vault *v)
{
    return sl_copies_is_only_key(h, v) && sl_home_is_on_ram_disk(h, v, ".");
}

void sl_copies_warn_if_key_in_ram(const struct sl *sl, struct sl_home *h, const struct sl_vault *v)
{
    if (sl_copies_is_only_key_in_ram(h, v))
        sl_warn(sl, SL_TAG("key-in-memory"),
                _("the only key to this film is in memory, and is lost when this computer is "
                  "switched off\n"
                  "  before you format any card, copy it to a disk: safelight home abroad --out "
                  "DIR"));
}

bool sl_copies_check_durable(const struct sl *sl, struct sl_home *copy, const struct sl_vault *v)
{
    if (!sl_home_is_on_ram_disk(copy, v, "."))
        return true;
    sl_warn(sl, SL_TAG("folder-in-memory"),
            _("the new key folder is in memory, and is lost when this computer is switched off: it "
              "does not count as a copy of the key"));
    return false;
}

/* ---- Recognising two homes as copies ---- */

struct other_home {
    const struct sl_os *os;
    const char *path, *alias;
    bool has_common_note;
};

static sl_rc flag_if_other_home_has_resume_note(void *ctx, const char *name, struct sl_err *err)
{
    struct other_home *other = ctx;
    char path[SL_PATH_MAX + 1u];
    struct stat st;

    (void)err;
    int len = snprintf(path, sizeof path, "%s/productions/%s/begun/%s.age", other->path,
                       other->alias, name);
    other->has_common_note |= len > 0 && (size_t)len < sizeof path &&
                              other->os->fstatat(other->os->self, SL_OS_CWD, path, &st) == 0;
    return SL_OK;
}

bool sl_copies_have_same_origin(const struct sl_os *os, const char *a, const char *b,
                                const char *alias)
{
    SL_AUTO_FREE(vault) *stub_vault = NULL;
    SL_AUTO_FREE(home) *home = NULL;
    struct other_home other = { .os = os, .path = b, .alias = alias };

    if (sl_vault_new(&stub_vault, NULL) != SL_OK ||
        sl_home_open(os, a, false, &home, NULL) != SL_OK)
        return false;
    (void)snprintf(stub_vault->alias, sizeof stub_vault->alias, "%s", alias);
    return sl_secret_files_list(home, stub_vault, SL_SECRET_DIR_PROGRESS,
                                flag_if_other_home_has_resume_note, &other, NULL) == SL_OK &&
           other.has_common_note;
}

/* ---- Copying a home to another disk ---- */

sl_rc sl_copies_clone_with_new_state_key(const struct sl_vault *from, struct sl_vault **ret,
                                         struct sl_err *err)
{
    SL_AUTO_FREE(secret) *text = NULL;
    SL_AUTO_FREE(vault) *copy = NULL;

    SL_TRY(sl_vault_encode(from, &text, err));
    SL_TRY(sl_vault_parse(sl_secret_expose(text), &copy, err));
    copy->keeper_count = 0;
    for (size_t i = 0; i < from->keeper_count; i++) {
        SL_AUTO_FREE(secret) *credentials = SL_TAKE(copy->credentials[i]);
        if (sl_vault_keeper_is_cancelled(from, i))
            continue;
        copy->lost |= (from->lost >> i & 1) << copy->keeper_count;
        copy->credentials[copy->keeper_count] = SL_TAKE(credentials);
        copy->keepers[copy->keeper_count++] = from->keepers[i];
    }
    sl_secret_free(SL_TAKE(copy->state_key.bytes));
    SL_TRY(sl_secret_new_random(SL_SESSION_KEY_BYTES, &copy->state_key.bytes, err));
    *ret = SL_TAKE(copy);
    return SL_OK;
}

sl_rc sl_copies_save_notes(struct sl_home *home, struct sl_vault *copy, bool original_in_ram,
                           struct sl_err *err)
{
    SL_TRY(sl_lost_news_start_unconfirmed(home, copy, err));
    for (size_t i = 0; i < copy->keeper_count; i++)
        if (sl_vault_keeper_is_lost(copy, i))
            SL_TRY(sl_lost_keepers_mark(home, copy, i, true, err));
    return original_in_ram ? SL_OK : sl_copies_note_home_copy(home, copy, true, err);
}

struct sl_key_folder_held {
    struct sl *sl;
    struct sl_vault *original, *copy; /* identical except for their state keys */
    struct sl_secret *passphrase;
    enum sl_only_key key_status;
    bool in_memory; /* the original is the only key, and is in RAM */
    bool has_recovery_record;
    bool low_memory;
    unsigned work_factor;        /* scrypt work factor for the copy */
    char path[SL_PATH_MAX + 1u]; /* path of the original home */
};

void sl_key_folder_held_free(struct sl_key_folder_held *h)
{
    if (h == NULL)
        return;
    sl_vault_free(h->original);
    sl_vault_free(h->copy);
    sl_secret_free(h->passphrase);
    free(h);
}

/* Returns whether the loaded home is the only key to the footage. */
enum sl_only_key sl_key_folder_held_only_key(const struct sl_key_folder_held *h)
{
    return h->key_status;
}

/* Returns whether the loaded home has stored a recovery record. */
bool sl_key_folder_held_has_recovery_record(const struct sl_key_folder_held *h)
{
    return h->has_recovery_record;
}

static sl_rc load_home_for_copy(struct sl_key_folder_held *h, const struct sl_key_location *at,
                                struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };

    SL_TRY(sl_production_home_path(at, h->path, sizeof h->path, err));
    SL_TRY(sl_production_open_requiring_role(h->sl, at, SL_ROLE_ADMIN, &prod, err));
    SL_TRY(sl_setup_hold_refuse_if_set(prod.home, prod.vault, err));
    SL_TRY(sl_copies_clone_with_new_state_key(prod.vault, &h->copy, err));
    SL_TRY(sl_copies_read_only_key_status(prod.home, prod.vault, &h->key_status, err));
    h->in_memory = sl_copies_is_only_key_in_ram(prod.home, prod.vault);
    h->has_recovery_record =
        prod.vault->person != NULL && is_key_backup_step_done(prod.home, prod.vault, "way back");
    h->low_memory = prod.low_memory;
    if (prod.passphrase != NULL)
        SL_TRY(sl_home_choose_work_factor(prod.home, prod.low_memory, &h->work_factor, err));
    h->passphrase = SL_TAKE(prod.passphrase);
    if (h->key_status == SL_KEY_HERE)
        SL_TRY(sl_copies_note_home_copy(prod.home, prod.vault, false, err));
    h->original = SL_TAKE(prod.vault);
    /* The keepers' reachability state is freed when this function closes the production. */
    h->original->keeper_tracker = NULL;
    h->original->net.login_guard = NULL;
    return SL_OK;
}

/* Loads the administrator's home into memory, so that it can be copied after its disk is
 * unplugged. */
sl_rc sl_key_folder_hold(struct sl *sl, const struct sl_key_location *at,
                         struct sl_key_folder_held **ret, struct sl_err *err)
{
    struct sl_key_folder_held *h = calloc(1, sizeof *h);

    SL_TRY(sl_check_alloc(h, err));
    h->sl = sl;
    sl_rc rc = load_home_for_copy(h, at, err);
    if (rc != SL_OK)
        sl_key_folder_held_free(h);
    else
        *ret = h;
    return rc;
}

/* Sets *ret if an earlier run already wrote the copy to `home`. Fails if `home` is the original
 * itself. */
static sl_rc detect_existing_copy(const struct sl_key_folder_held *h, struct sl_home *home,
                                  bool *ret, struct sl_err *err)
{
    SL_AUTO_FREE(vault) *existing = NULL;

    const sl_rc rc =
        sl_home_load_vault_no_prompt(home, h->copy->alias, h->passphrase, &existing, err);
    if (rc != SL_OK ||
        memcmp(existing->production, h->copy->production, sizeof existing->production) != 0)
        return sl_only_io_error(rc);
    *ret = !sl_secret_equal(existing->state_key.bytes, h->original->state_key.bytes);
    return *ret ? SL_OK
                : sl_fail_as(
                      err, SL_E_USAGE, SL_TAG("place-taken"),
                      _("the original key folder is on that disk: choose another disk for the "
                        "copy"));
}

/* Finds the existing copy on `disk`, or else an unused folder for it. */
static sl_rc open_or_create_folder_for_copy(const struct sl_key_folder_held *h, const char *disk,
                                            char ret[SL_KIT_PATH_BYTES], struct sl_home **home,
                                            bool *copied, struct sl_err *err)
{
    for (unsigned i = 1; i <= FOLDER_TRIES_MAX; i++) {
        SL_AUTO_FREE(home) *candidate = NULL;
        int len = i == 1 ? snprintf(ret, SL_KIT_PATH_BYTES, "%s/safelight", disk)
                         : snprintf(ret, SL_KIT_PATH_BYTES, "%s/safelight-%u", disk, i);
        if (len < 0 || (size_t)len >= SL_KIT_PATH_BYTES)
            return sl_fail(err, SL_E_USAGE, _("the path of the key folder is too long"));
        SL_TRY(sl_private_path_check(h->sl, ret, err));
        SL_TRY(sl_home_open(sl_context_os(h->sl), ret, true, &candidate, err));
        SL_TRY(detect_existing_copy(h, candidate, copied, err));
        if (!*copied && sl_home_check_empty(candidate, err) != SL_OK)
            continue;
        *home = SL_TAKE(candidate);
        return SL_OK;
    }
    return err != NULL ? err->rc : SL_E_USAGE;
}

/* Writes a copy of the loaded home to `disk`, and returns its path in `ret`. */
sl_rc sl_key_folder_held_copy(struct sl_key_folder_held *h, const char *disk,
                              char ret[SL_KIT_PATH_BYTES], struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(home) *original = NULL;
    bool copied = false;

    SL_TRY(open_or_create_folder_for_copy(h, disk, ret, &home, &copied, err));
    if (!copied) {
        SL_TRY(sl_copies_save_notes(home, h->copy, h->in_memory, err));
        sl_home_set_min_work_factor(home, h->work_factor);
        SL_TRY(sl_home_store_new_vault(home, h->copy, h->passphrase, h->low_memory, err));
        sl_identity_warn_weak_home_kdf(h->sl, h->passphrase, home);
        SL_TRY(sl_home_verify_stored_vault(home, h->copy, h->passphrase, err));
    }
    if (!sl_copies_check_durable(h->sl, home, h->copy))
        return SL_OK;
    /* Record the copy in the original home too, unless its disk is unplugged. */
    if (sl_home_open(sl_context_os(h->sl), h->path, false, &original, NULL) == SL_OK &&
        sl_home_has_production(original, h->original->alias))
        (void)sl_copies_note_home_copy(original, h->original, true, NULL);
    h->key_status = SL_KEY_ELSEWHERE;
    h->in_memory = false;
    return SL_OK;
}
