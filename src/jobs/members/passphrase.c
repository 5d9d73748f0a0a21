/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Changes the passphrase of a home or a kit.
 */
#include "base/message.h"
#include "home/keys.h"
#include "home/work_factor.h"
#include "members/identity.h"
#include "members/new_passphrase.h"
#include "production/production.h"
#include "user_files/files.h"
#include "user_files/incoming.h"
#include "user_files/stream.h"

/* The temporary file replaces the kit only when it is complete, so a crash cannot destroy the
 * kit. */
static sl_rc replace_file_atomically(struct sl *sl, const char *path, struct sl_view bytes,
                                     struct sl_err *err)
{
    SL_AUTO_CLEAR(stream_out) out = { .fd = -1 };

    SL_TRY(sl_stream_out_prepare(sl, path, true, &out, err));
    out.private = true;
    SL_TRY(sl_stream_out_open(sl, &out, err));
    SL_TRY(sl_stream_out_write(sl, &out, bytes, err));
    return sl_stream_out_commit(&out, err);
}

static sl_rc change_kit_passphrase(struct sl *sl, const struct sl_passphrase_new *job,
                                   struct sl_passphrase_changed *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    SL_AUTO_FREE(secret) *old = NULL;
    SL_AUTO_FREE(secret) *passphrase = NULL;
    SL_AUTO_FREE(secret) *new_file = NULL;
    SL_AUTO_FREE(vault) *kit = NULL;
    bool was_attached = false;

    SL_TRY(sl_incoming_read_kit(sl, job->at.kit, &file, &was_attached, err));
    if (was_attached)
        return sl_fail(
            err, SL_E_USAGE,
            _("'%s' is a saved mail, and changing the kit would overwrite it\n"
              "  save the attached kit as a file, and change the passphrase of that file"),
            sl_printable(job->at.kit).text);
    sl_rc rc = sl_home_unlock_kit(sl_context_os(sl), sl_secret_expose(file), &job->at.from, &old,
                                  &kit, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading '%s'"),
                       sl_printable(job->at.kit).text);
    /* Keeping the passphrase raises the cost of guessing it. */
    const struct sl_passphrase_reuse reuse = { .check = sl_passphrase_check_same, .ctx = old };
    SL_TRY(sl_new_passphrase_ask(sl, &job->new_from, job->new_no_passphrase,
                                 _("new passphrase of the kit"), &reuse, &passphrase, err));
    const unsigned work_factor =
        sl_work_factor_choose(job->at.low_memory, sl_age_read_work_factor(sl_secret_expose(file)));
    SL_TRY(sl_home_encode_vault_file(kit, passphrase, work_factor, &new_file, err));
    sl_identity_warn_weak_kdf(sl, passphrase, work_factor);
    ret->files = 1;
    return replace_file_atomically(sl, job->at.kit, sl_secret_expose(new_file), err);
}

sl_rc sl_passphrase_change(struct sl *sl, const struct sl_passphrase_new *job,
                           struct sl_passphrase_changed *ret, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(secret) *old = NULL;
    SL_AUTO_FREE(secret) *new = NULL;
    bool has_passphrase = false;

    *ret = (struct sl_passphrase_changed){ 0 };
    if (job->at.kit != NULL)
        return change_kit_passphrase(sl, job, ret, err);
    SL_TRY(sl_identity_open_home(sl, &job->at, false, &home, err));
    SL_TRY(sl_home_has_passphrase(home, &has_passphrase, err));
    if (has_passphrase)
        SL_TRY(sl_home_ask_passphrase(home, &job->at.from, &old, err));
    /* An interrupted change can be completed only with the passphrase that it began to use. */
    const struct sl_passphrase_reuse reuse = { .check = sl_passphrase_check_home, .ctx = home };
    SL_TRY(sl_new_passphrase_ask(sl, &job->new_from, job->new_no_passphrase,
                                 _("your new passphrase"), &reuse, &new, err));
    struct sl_home_passphrase_change change = { old, new, job->at.low_memory };
    SL_TRY(sl_home_reencrypt_for_new_passphrase(home, &change, &ret->files, err));
    sl_identity_warn_weak_home_kdf(sl, new, home);
    return SL_OK;
}
