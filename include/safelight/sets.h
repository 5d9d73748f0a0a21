/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A film that outgrows its disks continues on a new set of disks.
 */
#ifndef SAFELIGHT_SETS_H
#define SAFELIGHT_SETS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/kits.h>

struct sl_set_add {
    /* kit.at is the administrator's key folder. Without lockers, the kit writes to all. */
    struct sl_kit_make kit;
    /* If kit.out is NULL, a kit is made only if this folder has the one from a guided setup. */
    const char *kit_folder;
    const char *const *disks; /* "NAME=ADDRESS[,labels]" */
    size_t disk_count;
    /* The names of the set's disks that other calls add. In all, a set has at least k + 1. */
    const char *const *others;
    size_t other_count;
    bool in_advance; /* the set in use is not full yet, and the kit writes to both */
    bool dry_run;
};

/* In each mask, bit i stands for names[i]. */
struct sl_set_report {
    unsigned set; /* 0: there is no report */
    char names[32][65];
    uint32_t disks;          /* of this set */
    uint32_t waiting;        /* not connected, and so not added yet */
    uint32_t smaller;        /* than another connected disk */
    uint64_t entries, bytes; /* copied by this run, or to be copied in a dry run */
    char kit_path[4096];     /* "": there is no new kit */
    char kit_name[65];       /* "": this run made no kit */
    bool closed;             /* the older sets are closed */
    /* If they are not, connect `plug_in` and call sl_set_close(). Any disk of `instead` can replace
     * `replaceable`, which is one of them. */
    uint32_t plug_in, replaceable, instead;
    uint32_t no_space; /* older disks that did not take the closing entry when last connected */
};

/* Administrator only: add a set, copy the journal entries to it, make its kit, and close the older
 * sets if the connected disks allow it. A second call resumes. Returns SL_E_RETRY while disks are
 * waiting. *ret is filled even after a failure. */
sl_rc sl_set_add(struct sl *sl, const struct sl_set_add *job, struct sl_set_report *ret,
                 struct sl_err *err);
/* Administrator only: go on closing the sets before the newest one in use. Returns SL_E_RETRY until
 * they are closed. */
sl_rc sl_set_close(struct sl *sl, const struct sl_key_location *at, struct sl_set_report *ret,
                   struct sl_err *err);

#endif
