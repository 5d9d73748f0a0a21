/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Changes the passphrase of a home or a kit.
 */
#include "base/message.h"
#include "context/files.h"
#include "context/production.h"
#include "context/stream.h"
#include "home/keys.h"
#include "home/work_factor.h"
#include "members/identity.h"

/* A kit is replaced in one step: the part gets its name when it is whole. */
static sl_rc replace(struct sl *sl, const char *path, struct sl_view bytes, struct sl_err *err)
{
    SL_AUTO_CLEAR(out) out = { .fd = -1 };

    SL_TRY(sl_out_plan(sl, path, true, &out, err));
    out.private = true;
    SL_TRY(sl_out_begin(sl, &out, err));
    SL_TRY(sl_out_write(sl, &out, bytes, err));
    return sl_out_finish(&out, err);
}

static sl_rc change_kit(struct sl *sl, const struct sl_passphrase_new *job,
                        struct sl_passphrase_changed *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *file = NULL;
    SL_AUTO_FREE(secret) *words = NULL;
    SL_AUTO_FREE(secret) *resealed = NULL;
    SL_AUTO_FREE(vault) *kit = NULL;

    SL_TRY(sl_file_secret(sl, job->at.kit, SL_KIT_FILE_MAX, &file, err));
    sl_rc rc = sl_kit_read(sl_os_of(sl), sl_secret_expose(file), &job->at.from, NULL, &kit, err);
    if (rc != SL_OK)
        return sl_note(err, rc == SL_E_BROKEN ? SL_E_USAGE : rc, _("reading '%s'"),
                       sl_show(job->at.kit).text);
    SL_TRY(sl_people_new_passphrase(sl, &job->new_from, job->new_no_passphrase,
                                    _("new passphrase of the kit"), &words, err));
    const unsigned work =
        sl_work_factor(job->at.low_memory, sl_age_work_factor(sl_secret_expose(file)));
    SL_TRY(sl_kit_write(kit, words, work, &resealed, err));
    sl_warn_work_factor(sl, words, work);
    ret->files = 1;
    return replace(sl, job->at.kit, sl_secret_expose(resealed), err);
}

sl_rc sl_passphrase_change(struct sl *sl, const struct sl_passphrase_new *job,
                           struct sl_passphrase_changed *ret, struct sl_err *err)
{
    SL_AUTO_FREE(home) *home = NULL;
    SL_AUTO_FREE(secret) *old = NULL;
    SL_AUTO_FREE(secret) *new = NULL;
    bool sealed = false;

    *ret = (struct sl_passphrase_changed){ 0 };
    if (job->at.kit != NULL)
        return change_kit(sl, job, ret, err);
    SL_TRY(sl_people_home(sl, &job->at, false, &home, err));
    SL_TRY(sl_home_is_sealed(home, &sealed, err));
    if (sealed)
        SL_TRY(sl_home_words(home, &job->at.from, &old, err));
    SL_TRY(sl_people_new_passphrase(sl, &job->new_from, job->new_no_passphrase,
                                    _("your new passphrase"), &new, err));
    struct sl_words_change change = { old, new, job->at.low_memory };
    SL_TRY(sl_home_reseal(home, &change, &ret->files, err));
    sl_warn_home_work_factor(sl, new, home);
    return SL_OK;
}
