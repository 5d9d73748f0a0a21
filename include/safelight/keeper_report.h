/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a command reports about one keeper.
 */
#ifndef SAFELIGHT_KEEPER_REPORT_H
#define SAFELIGHT_KEEPER_REPORT_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/err.h>

struct sl_keeper_report { /* what one keeper did in this run */
    char alias[65];
    bool unreachable;                         /* unreachable */
    uint64_t lied_shards, lied_entries;       /* returned with altered data */
    uint64_t missing_shards, missing_entries; /* missing, although it should hold them */
    uint64_t gave_shards;
    char first_trouble[256]; /* description of the first problem, or "" */
    bool lost; /* marked in this key folder as permanently lost: nothing waits for it */
    struct sl_meaning first_trouble_meaning;
};

struct sl_keeper_line {
    char alias[65], kind[16]; /* "folder", "s3", "sftp", "dav", "davs", "keep" */
    char address[1025];       /* its address, without credentials; not escaped */
    char device[257], operator_[257], country[257]; /* labels; "": not given */
    /* its disks or host, "sda+sdb"; keepers that share one count as one loss; "": unknown */
    char disk[160];
    char note[160];                   /* a remark specific to its kind, or "" */
    unsigned shard;                   /* index of the shard that it gets from every pack */
    bool unreachable, remote, listed; /* listed: `shards` and `entries` are known */
    bool account_empties;             /* anyone with its account can delete everything */
    /* waiting: objects in this key folder's spool */
    uint64_t shards, entries, waiting;
    /* objects that it accepted but that are not verified; the spool keeps these too */
    uint64_t answered;
    uint64_t behind; /* other authors' entries that have not been copied to it yet */
    /* when this key folder last verified all that it asked for, as claimed; 0: never */
    int64_t verified_at;
    char trouble[256];
    int64_t counted; /* when these shards were listed or spot-checked, as claimed */
    bool lost; /* marked in this key folder as permanently lost: not waited for, not counted */
    struct sl_meaning note_meaning, trouble_meaning;
    bool cancelled; /* only an untrusted entry adds it (ARREST-4); `lost` is set too */
};

#endif
