/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds each received copy of a keeper, and reads one file beside it.
 */
#include "keeper/received_notes.h"

#include <fcntl.h>

#include "base/message.h"
#include "keeper/internal.h"

struct note_search {
    const struct sl_os *os;
    const struct sl_received_notes *notes;
};

static sl_rc read_note_beside_copy(void *ctx, struct dir_found_copy *copy, struct sl_err *err)
{
    const struct note_search *search = ctx;
    const struct sl_os *os = search->os;
    SL_AUTO_FD root = { os, os->open(os->self, copy->root, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    SL_AUTO_CLEAR(buf) content = sl_buf_upto(search->notes->max_bytes);
    SL_AUTO_FREE(filestore) *store = NULL;

    if (root.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), copy->display_name);
    SL_TRY(sl_filestore_new(os, root.fd, &store, err));
    root.fd = -1;
    const sl_rc rc = sl_filestore_read(store, search->notes->path, &content, err);
    if (rc != SL_OK)
        return rc == SL_E_MISSING ? SL_OK : rc;
    return search->notes->each(search->notes->ctx, sl_buf_view(&content), err);
}

sl_rc sl_received_notes_read(const struct sl_keeper_config *config,
                             const struct sl_received_folders *folders,
                             const struct sl_received_notes *notes, struct sl_err *err)
{
    struct note_search search = { config->os, notes };

    return sl_keeper_dir_find_received(config, folders, read_note_beside_copy, &search, err);
}
