/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A snapshot of a card (its facts), recorded before the raid and compared with the restored files
 * afterwards. It covers every path, type, mode (except setuid and setgid, which restore never
 * sets), time to the nanosecond, size and SHA-256, and extra files are detected. The snapshot is a
 * file in walk order, so memory use does not grow with the card.
 */
#pragma once

#include "base/limits.h"
#include "base/os.h"

#define SL_FACTS_SHOWN 8u /* differences that are described; the rest are only counted */

/* Called after every piece that is read. A failure stops the work. */
typedef sl_rc sl_facts_tick(void *who, uint64_t bytes, const char *path, struct sl_err *err);

struct sl_facts_job {
    const struct sl_os *os;
    int dir;             /* folder of the snapshot file */
    const char *file;    /* its name there */
    sl_facts_tick *tick; /* may be NULL */
    void *who;
};

struct sl_facts { /* totals of a walk */
    uint64_t files, folders, bytes;
    /* links and special files: reported, never followed, not expected to be restored */
    uint64_t left_out;
};

/* Walk the card at `path`, read every file, and write the snapshot file, which must not exist. */
sl_rc sl_facts_record(const struct sl_facts_job *job, const char *path, struct sl_facts *ret,
                      struct sl_err *err);

struct sl_facts_verdict {
    struct sl_facts same; /* restored exactly */
    uint64_t missing;     /* in the snapshot, but not restored */
    uint64_t extra;       /* restored, but not in the snapshot */
    uint64_t differ;      /* in both, but different */
    unsigned told;
    char tell[SL_FACTS_SHOWN][256]; /* "'A001/x.mxf' has different content"; escaped */
};
/* Compare the files at `path` with the snapshot. SL_OK means only that the comparison was made;
 * sl_facts_agree() says whether everything matches. */
sl_rc sl_facts_compare(const struct sl_facts_job *job, const char *path,
                       struct sl_facts_verdict *ret, struct sl_err *err);
bool sl_facts_agree(const struct sl_facts_verdict *v);
