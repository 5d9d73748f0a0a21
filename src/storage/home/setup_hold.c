/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and checks the hold, which blocks the use of a production that is still being set up.
 */
#include "home/setup_hold.h"

#include <stdio.h>

#include "base/message.h"
#include "home/internal.h"
#include "home/trust.h"

#define UNCONFIRMED "unconfirmed\n"
#define COMPROMISED "compromised\n"

static void build_hold_file_path(const char *production, char ret[SL_HOME_SUBPATH_MAX])
{
    (void)snprintf(ret, SL_HOME_SUBPATH_MAX, "productions/%s/hold", production);
}

sl_rc sl_setup_hold_get(struct sl_home *h, const char *production, enum sl_setup_hold *ret,
                        struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(sizeof UNCONFIRMED);
    struct sl_err cause = { 0 };
    char path[SL_HOME_SUBPATH_MAX];

    build_hold_file_path(production, path);
    const sl_rc rc = sl_filestore_read(h->store, path, &text, &cause);
    if (rc != SL_OK && rc != SL_E_MISSING)
        return sl_fail_from(err, rc, &cause);
    *ret = rc == SL_E_MISSING                            ? SL_SETUP_HOLD_NONE
           : sl_view_is(sl_buf_view(&text), UNCONFIRMED) ? SL_SETUP_HOLD_UNCONFIRMED
                                                         : SL_SETUP_HOLD_COMPROMISED;
    return SL_OK;
}

sl_rc sl_setup_hold_set(struct sl_home *h, const char *production, enum sl_setup_hold hold,
                        struct sl_err *err)
{
    const struct sl_view text =
        sl_view_of(hold == SL_SETUP_HOLD_UNCONFIRMED ? UNCONFIRMED : COMPROMISED);
    enum sl_setup_hold current = SL_SETUP_HOLD_NONE;
    char path[SL_HOME_SUBPATH_MAX];

    SL_TRY(sl_setup_hold_get(h, production, &current, err));
    if (current == hold)
        return SL_OK;
    build_hold_file_path(production, path);
    return hold == SL_SETUP_HOLD_NONE ? sl_filestore_remove(h->store, path, err)
                                      : sl_filestore_replace(h->store, path, &text, 1, err);
}

sl_rc sl_setup_hold_refuse_if_set(struct sl_home *h, const struct sl_vault *v, struct sl_err *err)
{
    enum sl_setup_hold hold = SL_SETUP_HOLD_NONE;

    if (sl_trust_is_vault(v))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("entrust-no-footage"),
                          _("'%s' only holds a key for the trustees, and stores nothing else\n"
                            "  choose the film with --production NAME"),
                          v->alias);
    if (v->role == SL_ROLE_ADMIN)
        SL_TRY(sl_setup_hold_get(h, v->alias, &hold, err));
    if (hold == SL_SETUP_HOLD_NONE)
        return SL_OK;
    return sl_fail_as(
        err, SL_E_REFUSED,
        SL_TAG(hold == SL_SETUP_HOLD_UNCONFIRMED ? "too-few-accepted" : "film-compromised",
               .code = "setup-hold"),
        hold == SL_SETUP_HOLD_UNCONFIRMED
            ? _("production '%s' is not ready: too few trustees have both compared their "
                "code with you and accepted\n"
                "  to see who is missing, run: safelight setup")
            : _("production '%s' must not be used: two verification codes differed, so a "
                "stranger may have some of its keys\n"
                "  use the production that replaces it; see: safelight setup"),
        v->alias);
}
