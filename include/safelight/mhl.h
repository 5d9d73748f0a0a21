/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Verify footage against its checksum manifests (MHL). This needs only a disk, and no production.
 */
#ifndef SAFELIGHT_MHL_H
#define SAFELIGHT_MHL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

struct sl_mhl_verify {
    const char *dir; /* the footage: a card, disk or folder; read-only unless `write` is set */
    bool write;      /* append this reading as a new generation to every intact history */
    bool write_c4;   /* write C4 hashes as well as xxh128 */
    /* append even if folders differ from the history; the difference is then forgotten */
    bool accept_folders;
    /* The roll that was restored to `dir` ("camera/A001"), or NULL. If it is set, the production
     * that `at` selects supplies the roll's expected history. */
    const char *roll;
    struct sl_key_location at;
};
struct sl_mhl_verified {
    bool agrees; /* everything was examined, and every listed file is present and unchanged */
    /* numbers read; lists: *.mhl files next to the footage */
    uint64_t histories, generations, lists;
    uint64_t files, bytes;    /* read */
    uint64_t agreed, existed; /* existed: the manifest only requires the file to exist */
    uint64_t later; /* matching files that were added after a history's first generation */
    uint64_t altered, missing, fresh, uncompared;
    uint64_t faults;  /* errors in the histories and manifests themselves */
    uint64_t skipped; /* links, special files, folders that cannot be read */
    /* Folders whose hashes match; folders not compared, because a file in them was reported or was
     * read without that hash; folders whose contents differ. */
    uint64_t folders_agreed, folders_uncompared, folders_altered;
    uint64_t written, unwritten; /* new generations; histories that could not be extended */
    uint64_t moved; /* missing under their listed name, but found identical elsewhere under `dir` */
};
struct sl_mhl_finding_line {
    const char *what; /* "altered", "missing", "new", "chain-gap", ... (stable identifiers) */
    const char *description; /* the same for display, translated */
    const char *path;        /* relative to `dir`; any bytes, not escaped */
    size_t path_bytes;
    /* which hash in which manifest differs, why something is unreadable, or ""; escaped */
    const char *detail;
};
typedef sl_rc sl_mhl_each_line(void *ctx, const struct sl_mhl_finding_line *line,
                               struct sl_err *err);
/* Read everything under `dir` once, and compare it with every manifest there. Writes nothing unless
 * asked. SL_OK: everything matches; unlisted files are reported but are not an error. SL_E_BROKEN:
 * something is altered, is missing or cannot be compared, or a history is damaged. SL_E_MISSING:
 * there is no manifest. SL_E_USAGE: `dir` is itself an ascmhl folder. SL_E_SYSTEM is also returned
 * if everything matches but a requested generation could not be written, or there was no history to
 * add it to. *ret is filled as far as possible. */
sl_rc sl_mhl_verify_tree(struct sl *sl, const struct sl_mhl_verify *job, sl_mhl_each_line *each,
                         void *ctx, struct sl_mhl_verified *ret, struct sl_err *err);

#endif
