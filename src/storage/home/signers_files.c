/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores and loads the film-makers' signers files (VOICE.txt) that this home has accepted, one for
 * each quorum epoch.
 */
#include "home/signers_files.h"

#include <stdio.h>

#include "home/secret_files.h"

#define NAME_SIZE 32u

/* The name for epoch 0 has no number, for compatibility with existing key folders. */
static void signers_file_name(uint32_t epoch, char ret[NAME_SIZE])
{
    if (epoch == 0)
        (void)snprintf(ret, NAME_SIZE, "v-voice");
    else if (epoch == SL_SIGNERS_FILES_NEXT)
        (void)snprintf(ret, NAME_SIZE, "v-next");
    else
        (void)snprintf(ret, NAME_SIZE, "v-voice-%u", epoch);
}

sl_rc sl_signers_files_store(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                             struct sl_view file, struct sl_err *err)
{
    char name[NAME_SIZE];

    signers_file_name(epoch, name);
    return sl_secret_file_store(h, v, SL_SECRET_DIR_REQUESTS, name, file, err);
}

sl_rc sl_signers_files_load(struct sl_home *h, const struct sl_vault *v, uint32_t epoch,
                            struct sl_secret **ret, struct sl_err *err)
{
    char name[NAME_SIZE];

    signers_file_name(epoch, name);
    return sl_secret_file_load(h, v, SL_SECRET_DIR_REQUESTS, name, ret, err);
}

/* A damaged signers file is skipped, because it can be recovered from the journal. */
static sl_rc add_recipient_to_signers_file(struct sl_home *h, const struct sl_vault *v,
                                           const struct sl_age_identity *next_owner, uint32_t epoch,
                                           struct sl_err *err)
{
    char name[NAME_SIZE];

    signers_file_name(epoch, name);
    sl_rc rc = sl_secret_file_add_recipient(h, v, SL_SECRET_DIR_REQUESTS, name, next_owner, err);
    return rc == SL_E_MISSING || rc == SL_E_BROKEN || rc == SL_E_REFUSED ? SL_OK : rc;
}

sl_rc sl_signers_files_add_recipient(struct sl_home *h, const struct sl_vault *v,
                                     const struct sl_age_identity *next_owner, uint32_t last_epoch,
                                     struct sl_err *err)
{
    for (uint32_t epoch = 0; epoch <= last_epoch && epoch < SL_SIGNERS_FILES_MAX; epoch++)
        SL_TRY(add_recipient_to_signers_file(h, v, next_owner, epoch, err));
    return add_recipient_to_signers_file(h, v, next_owner, SL_SIGNERS_FILES_NEXT, err);
}
