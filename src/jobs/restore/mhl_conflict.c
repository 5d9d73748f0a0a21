/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Refuses, before anything is written, to restore a roll into a folder that holds another roll's
 * checksum history (ascmhl). A folder can have only one history, so the second roll's files would
 * have no chain and could not be verified as complete.
 */
#include <fcntl.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define LIST_BATCH 32u

/* The comparison ignores case, because a card may spell "ascmhl" in capitals. */
static bool dest_has_ascmhl_folder(const struct restore *r)
{
    const struct sl_os *os = r->os;
    struct sl_os_entry entries[LIST_BATCH];
    const char *folder = r->args->subfolder != NULL ? r->args->subfolder : ".";
    SL_AUTO_FD fd = { os, os->open(os->self, r->dest.fd, folder,
                                   O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0) };
    ssize_t got = 0;

    while (fd.fd >= 0 && (got = os->list(os->self, fd.fd, entries, LIST_BATCH)) > 0)
        for (ssize_t i = 0; i < got; i++)
            if (strcasecmp(entries[i].name, "ascmhl") == 0)
                return true;
    return false;
}

/* What the destination has at the paths of the roll's generated MHL files. */
struct existing_mhl {
    /* The roll's checksum manifest exists, so this roll was restored here before. */
    bool has_own_manifest;
    bool has_other_chain; /* A different file has the name of the roll's MHL chain file. */
};

static void inspect_existing_mhl_file(struct restore *r, const struct plan_line *l,
                                      struct existing_mhl *ret)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    const char *name = NULL;
    struct stat st;
    bool matches = false;

    if (l->type != SL_MANIFEST_FILE ||
        strcmp(sl_restore_get_generated_file_info(r->plan, l)->generated_kind, "mhl") != 0 ||
        sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), path, sizeof path, NULL) != SL_OK)
        return;
    int parent_fd = sl_restore_open_parent(r, path, false, &name);
    if (parent_fd < 0 || r->os->fstatat(r->os->self, parent_fd, name, &st) != 0)
        return;
    const char *dot = strrchr(name, '.');
    if (dot != NULL && strcmp(dot, ".mhl") == 0)
        ret->has_own_manifest = true;
    else if (l->from == 0 && l->until == l->size)
        ret->has_other_chain |=
            sl_restore_existing_file_matches(r, l, path, &matches, NULL) != SL_OK;
}

sl_rc sl_restore_fail_mhl_conflict(const char *dest, const char *roll, struct sl_err *err)
{
    char shown[DISPLAY_PATH_TEXT];

    return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("folder-not-empty"),
                      _("'%s' already has the checksum manifests (ascmhl) of other footage, and a "
                        "folder can have only one set; nothing was written\n"
                        "  restore roll '%s' to a separate folder"),
                      sl_restore_display_path(dest, shown), roll);
}

/* Generated files follow the card's own files, so the parts are read from the last one backwards
 * until a file of the card appears. An unreadable part is reported later, when it is restored. */
sl_rc sl_restore_check_mhl_conflict(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    struct existing_mhl existing = { 0 };
    bool reached_card_files = false;

    if (!sl_restore_wants_whole_roll(r) || r->args->card_only || !dest_has_ascmhl_folder(r))
        return SL_OK;
    for (size_t i = roll->part_count; i-- > 0 && !reached_card_files;) {
        if (sl_restore_plan_load_part(r, i, NULL) != SL_OK)
            return SL_OK;
        for (size_t n = 0; n < r->plan->count; n++) {
            const struct plan_line *l = &r->plan->lines[n];
            reached_card_files |=
                sl_restore_get_generated_file_info(r->plan, l)->generated_kind[0] == '\0';
            inspect_existing_mhl_file(r, l, &existing);
        }
    }
    return existing.has_other_chain && !existing.has_own_manifest
               ? sl_restore_fail_mhl_conflict(r->args->dest, roll->name, err)
               : SL_OK;
}
