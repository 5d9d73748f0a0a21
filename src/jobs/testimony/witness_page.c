/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight testimony page`: writes tell.html, the page with which a witness submits testimony,
 * with a locker's public key in it. Anyone who has the page can write to that locker, but cannot
 * read anything.
 */
#include <safelight.h>

#include <stdio.h>

#include "base/message.h"
#include "lockers/quorum.h"
#include "lockers/recipients.h"
#include "open_production/open.h"
#include "open_production/read_state.h"
#include "publish/letter_files.h"
#include "signing/browser_pages.h"
#include "signing/signers.h"
#include "testimony/default_locker.h"
#include "user_files/files.h"

#define PAGE_BYTES_MAX (16u << 20)

/* Testimony must not be encrypted to a locker that too few trustees can unlock. If that may be so,
 * `ret` receives a warning. */
static void describe_missing_acceptances(const struct sl_production_state *state, int locker,
                                         struct sl_testimony_page_made *ret)
{
    const struct sl_vault *v = state->prod->vault;
    struct sl_err doubt = { 0 };

    if (v->locker_identities[locker] == NULL)
        sl_quorum_format_too_few_accepted_warning(v, state->journal, &doubt);
    SL_SET_FIRST_LINE(ret->doubt, &doubt);
}

static sl_rc write_witness_page(struct sl *sl, const struct sl_age_recipient *to, const char *out,
                                struct sl_testimony_page_made *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) page = sl_buf_upto(PAGE_BYTES_MAX);
    char recipient[SL_AGE_RECIPIENT_TEXT];

    sl_age_recipient_to_text(to, recipient);
    SL_TRY(sl_browser_page_write_testimony_form(sl_view_of(recipient), &page, err));
    SL_TRY(sl_file_write_new(sl, out, sl_buf_view(&page), err));
    sl_signers_fingerprint(sl_buf_view(&page), ret->fingerprint);
    sl_letter_sha256_hex(sl_buf_view(&page), ret->sha256);
    return SL_OK;
}

/* Writes tell.html, the page for submitting testimony to one locker. */
sl_rc sl_make_testimony_page(struct sl *sl, const struct sl_testimony_page *job,
                             struct sl_testimony_page_made *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_CLEAR(production_state) state = { 0 };
    const char *name = job->locker;
    int locker = -1;

    *ret = (struct sl_testimony_page_made){ 0 };
    if (job->out == NULL)
        return sl_fail(err, SL_E_USAGE, _("specify where to write the page: --out FILE"));
    SL_TRY(sl_file_must_be_new(sl, job->out, err));
    SL_TRY(sl_production_open(sl, &job->at, &prod, err));
    SL_TRY(sl_production_state_read(sl, &prod, SL_READ_QUICK, &state, err));
    SL_TRY(sl_default_locker_choose(&state, &name, err));
    SL_TRY(sl_recipient_choose_locker(sl, &state, name, &locker, err));
    sl_production_warn_unreachable(sl, &state);
    describe_missing_acceptances(&state, locker, ret);
    SL_TRY(write_witness_page(sl, &prod.vault->lockers[locker].recipient, job->out, ret, err));
    (void)snprintf(ret->locker, sizeof ret->locker, "%s", prod.vault->lockers[locker].alias);
    return SL_OK;
}
