/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets the expected head of a restored roll's MHL chain from the roll's manifest, which a signed
 * entry authenticates. This detects a generation that was removed together with its link in the
 * chain.
 */
#include <string.h>

#include "base/message.h"
#include "file_commands/mhl_roll.h"
#include "keeper_changes/received.h"
#include "members/revoked_rolls.h"
#include "open_production/open.h"
#include "open_production/production_path.h"
#include "production/production.h"
#include "restore/restore.h"
#include "select/restore_setup.h"

struct head_search {
    struct sl_mhl_chain_head *head;
    /* Generated files come after the card's own files, so the backward search can stop here. */
    bool saw_card_file;
};

static sl_rc find_mhl_chain_in_line(void *ctx, const struct sl_manifest_line *line,
                                    struct sl_err *err)
{
    struct head_search *search = ctx;

    (void)err;
    search->saw_card_file |= line->generated_kind[0] == '\0';
    if (line->chain.generations > 0) {
        search->head->generations = line->chain.generations;
        memcpy(search->head->sha256, line->chain.sha256, sizeof search->head->sha256);
    }
    return SL_OK;
}

/* Searches backwards from the roll's last part. The MHL chain is in that part, or shortly before it
 * if the generated files span several parts. */
static sl_rc find_mhl_chain_head(struct sl *sl, struct sl_production *prod, struct sl_journal *j,
                                 const struct sl_roll *roll, struct sl_mhl_chain_head *ret,
                                 struct sl_err *err)
{
    struct sl_roll single_part = *roll;
    struct sl_restore_args args = sl_restore_setup_args(sl, prod, j, &single_part);
    struct head_search search = { .head = ret };

    single_part.part_count = 1;
    for (size_t i = roll->part_count; i-- > 0 && !search.saw_card_file && ret->generations == 0;) {
        single_part.first_part = roll->first_part + i;
        sl_rc rc = sl_restore_list_files(&args, find_mhl_chain_in_line, &search, err);
        /* SL_E_MISSING is normal for a part in which no file ends. */
        if (rc != SL_OK && rc != SL_E_MISSING)
            return rc;
    }
    return SL_OK;
}

sl_rc sl_mhl_roll_get_chain_head(struct sl *sl, const struct sl_key_location *at,
                                 const char *roll_path, struct sl_mhl_chain_head *ret,
                                 struct sl_err *err)
{
    SL_AUTO_CLEAR(production) prod = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_production_path path;

    *ret = (struct sl_mhl_chain_head){ 0 };
    SL_TRY(sl_production_open(sl, at, &prod, err));
    sl_received_allow_reading_copies(sl, &prod, SL_RECEIVED_ALWAYS);
    SL_TRY(sl_production_sync_journal_for_path(sl, &prod, roll_path, &j, &path, err));
    if (path.roll == NULL || path.subpath.len > 0)
        return sl_fail(err, SL_E_USAGE, _("--roll needs a locker and a roll, such as camera/A001"));
    SL_TRY(sl_production_require_unlocked(&prod, path.locker, err));
    sl_revoked_roll_warn(sl, j, path.roll);
    SL_TRY(find_mhl_chain_head(sl, &prod, j, path.roll, ret, err));
    if (ret->generations == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("roll '%s' has no checksum manifests (ASC MHL) written by Safelight: "
                         "those on its card were damaged, or the roll is incomplete"),
                       sl_printable(roll_path).text);
    return SL_OK;
}
