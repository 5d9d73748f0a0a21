/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gets the expected head of a restored roll's MHL chain from the roll's manifest, which a signed
 * entry authenticates. This detects a generation that was removed together with its link in the
 * chain.
 */
#include <string.h>

#include "base/message.h"
#include "context/production.h"
#include "files/mhl_roll.h"
#include "members/revoked_rolls.h"
#include "restore/restore.h"
#include "select/restore_setup.h"

struct looking {
    struct sl_mhl_head *ret;
    bool card; /* a line of the card itself was seen: what was made stands behind it */
};

static sl_rc look(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct looking *l = who;

    (void)err;
    l->card |= line->made[0] == '\0';
    if (line->head.generations > 0) {
        l->ret->generations = line->head.generations;
        memcpy(l->ret->sha256, line->head.sha256, sizeof l->ret->sha256);
    }
    return SL_OK;
}

/* From the last part backwards: the chain is in the last or, where a part's end came between, few
 * before it. */
static sl_rc search(struct sl *sl, struct sl_vault_open *o, struct sl_journal *j,
                    const struct sl_roll *roll, struct sl_mhl_head *ret, struct sl_err *err)
{
    struct sl_roll one = *roll;
    struct sl_restore_in in = sl_restore_of(sl, o, j, &one);
    struct looking l = { .ret = ret };

    one.part_count = 1;
    for (size_t i = roll->part_count; i-- > 0 && !l.card && ret->generations == 0;) {
        one.first_part = roll->first_part + i;
        sl_rc rc = sl_restore_walk(&in, look, &l, err);
        if (rc != SL_OK && rc != SL_E_MISSING) /* a part may hold no file's end */
            return rc;
    }
    return SL_OK;
}

sl_rc sl_vault_mhl_head(struct sl *sl, const struct sl_home_at *at, const char *what,
                        struct sl_mhl_head *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(vault_open) open = { 0 };
    SL_AUTO_FREE(journal) *j = NULL;
    struct sl_vault_path path;

    *ret = (struct sl_mhl_head){ 0 };
    SL_TRY(sl_vault_open(sl, at, &open, err));
    SL_TRY(sl_vault_find(sl, &open, what, &j, &path, err));
    if (path.roll == NULL || path.rest.len > 0)
        return sl_fail(err, SL_E_USAGE, _("--roll needs a locker and a roll, such as camera/A001"));
    SL_TRY(sl_vault_must_read(&open, path.locker, err));
    sl_revoked_warn(sl, path.roll);
    SL_TRY(search(sl, &open, j, path.roll, ret, err));
    if (ret->generations == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("roll '%s' has no checksum manifests (ASC MHL) written by Safelight: "
                         "those on its card were damaged, or the roll is incomplete"),
                       sl_show(what).text);
    return SL_OK;
}
