/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests whether a folder could hold a keeper before one is created there. The test stores one file
 * in a hidden folder of its own, and removes both.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_system.h"
#include "base/message.h"
#include "keeper/internal.h"

#define TEST_PREFIX ".test-"
#define TEST_FILE   "file"

/* Stores one file exactly as a keeper stores a shard, and then empties the test folder `name`
 * again. */
static sl_rc test_storing_file(const struct sl_os *os, int top, const char *name,
                               struct sl_err *err)
{
    SL_AUTO_FREE(filestore) *store = NULL;
    SL_AUTO_FD dir = { os, os->open(os->self, top, name, DIR_FLAGS, 0, 0) };

    if (dir.fd < 0)
        return sl_fail_errno(
            err,
            _("the test folder that was just created at the keeper's location cannot be opened"));
    SL_TRY(sl_filestore_new(os, dir.fd, &store, err));
    dir.fd = -1; /* The file store now owns the descriptor. */
    uint8_t *zeros = calloc(1, SL_SHARD_BYTES);
    SL_TRY(sl_check_alloc(zeros, err));
    sl_rc rc = sl_filestore_put_if_absent(store, TEST_FILE,
                                          &(struct sl_view){ zeros, SL_SHARD_BYTES }, 1, err);
    free(zeros);
    (void)os->unlinkat(os->self, sl_filestore_dir_fd(store), TEST_FILE, 0);
    /* The file store created t/ for its temporary files. */
    (void)os->unlinkat(os->self, sl_filestore_dir_fd(store), "t", AT_REMOVEDIR);
    return rc;
}

sl_rc sl_keeper_dir_write_test(const struct sl_os *os, const char *folder, struct sl_err *err)
{
    SL_AUTO_FD top = { os, os->open(os->self, SL_OS_CWD, folder, DIR_FLAGS, 0, 0) };
    char name[sizeof TEST_PREFIX + SL_ID_TEXT] = TEST_PREFIX;
    struct sl_id id;

    if (top.fd < 0)
        return sl_fail_errno(err, _("the folder given as the keeper's location cannot be opened"));
    sl_id_generate(&id);
    sl_id_text(&id, name + strlen(TEST_PREFIX));
    if (os->mkdirat(os->self, top.fd, name, 0700) != 0)
        return sl_file_system_explain_write_error(
            os, top.fd,
            sl_fail_errno(err, _("cannot create a test folder at the keeper's location")), err);
    sl_rc rc = test_storing_file(os, top.fd, name, err);
    if (os->unlinkat(os->self, top.fd, name, AT_REMOVEDIR) != 0 && rc == SL_OK)
        return sl_fail_errno(err, _("the test folder '%s' cannot be removed"), name);
    return sl_file_system_explain_write_error(os, top.fd, rc, err);
}
