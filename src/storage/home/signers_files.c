/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads the film-makers' signers files (VOICE.txt) that this home has accepted, one for
 * each quorum epoch.
 */
#include "home/signers_files.h"

#include <stdio.h>

#include "home/secret_files.h"

#define NAME_ROOM 32u

/* The first was kept without a number, before there were others. */
static void name_of(uint32_t epoch, char ret[NAME_ROOM])
{
    if (epoch == 0)
        (void)snprintf(ret, NAME_ROOM, "v-voice");
    else if (epoch == SL_KEPT_VOICE_NEXT)
        (void)snprintf(ret, NAME_ROOM, "v-next");
    else
        (void)snprintf(ret, NAME_ROOM, "v-voice-%u", epoch);
}

sl_rc sl_kept_voice_put(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                        struct sl_view file, struct sl_err *err)
{
    char name[NAME_ROOM];

    name_of(epoch, name);
    return sl_drawer_put(h, v, SL_DRAWER_ASKED, name, file, err);
}

sl_rc sl_kept_voice_get(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                        struct sl_secret **ret, struct sl_err *err)
{
    char name[NAME_ROOM];

    name_of(epoch, name);
    return sl_drawer_get(h, v, SL_DRAWER_ASKED, name, ret, err);
}

/* One that is damaged is found in the journal again. */
static sl_rc share_one(struct sl_home *h, const struct sl_vault *v,
                       const struct sl_age_identity *later, uint32_t epoch, struct sl_err *err)
{
    char name[NAME_ROOM];

    name_of(epoch, name);
    sl_rc rc = sl_drawer_share(h, v, SL_DRAWER_ASKED, name, later, err);
    return rc == SL_E_MISSING || rc == SL_E_BROKEN || rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc sl_kept_voices_share(struct sl_home *h, const struct sl_vault *v,
                           const struct sl_age_identity *later, uint32_t last, struct sl_err *err)
{
    for (uint32_t epoch = 0; epoch <= last && epoch < SL_KEPT_VOICES_MAX; epoch++)
        SL_TRY(share_one(h, v, later, epoch, err));
    return share_one(h, v, later, SL_KEPT_VOICE_NEXT, err);
}
