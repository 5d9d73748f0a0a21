/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Part of the public face (safelight.h): any part of any clip, without a restore. Include
 * safelight.h, not this.
 */
#ifndef SAFELIGHT_LOOK_H
#define SAFELIGHT_LOOK_H

#include <safelight.h>

struct sl_look; /* what a home may read, as folders: LOCKER/ROLL/... */

struct sl_look_job {
    struct sl_home_at at;
    uint64_t cache_bytes; /* for what keepers gave, still sealed; 0: 64 MiB, or 16 with
                             at.low_memory */
};
/* The journal is read once: rolls that come later are not in it. A roll's own names are read when
 * somebody looks into it. The caller owns *ret, and ends `sl` after it. All that follow may be
 * called from several threads at once. */
sl_rc sl_look_open(struct sl *sl, const struct sl_look_job *job, struct sl_look **ret,
                   struct sl_err *err);
void sl_look_close(struct sl_look *l);

#define SL_LOOK_TOP UINT64_C(1) /* the folder of all lockers */

struct sl_look_thing {
    uint64_t id; /* for as long as it is open; never 0 */
    bool folder;
    uint64_t bytes;
    int64_t mtime_s;
    uint32_t mtime_ns;
    char name[256]; /* not escaped; longer ones as a restore shortens them */
};
/* SL_E_MISSING: there is none. Other failures: the roll's names cannot be had now. */
sl_rc sl_look_at(struct sl_look *l, uint64_t id, struct sl_look_thing *ret, struct sl_err *err);
sl_rc sl_look_find(struct sl_look *l, uint64_t folder, const char *name, struct sl_look_thing *ret,
                   struct sl_err *err);
/* What lies in a folder, from number `from` on. Stops, with SL_OK, once `each` says false. */
typedef bool sl_look_each(void *who, uint64_t number, const struct sl_look_thing *thing);
sl_rc sl_look_names(struct sl_look *l, uint64_t folder, uint64_t from, sl_look_each *each,
                    void *who, struct sl_err *err);

/* How somebody goes through a file: what is read in order is fetched ahead. Begins with zeroes, and
 * outlives every call that is given it. */
struct sl_look_pace {
    uint64_t next, ahead;
};
/* Read `count` bytes at `from`; *got is less only where the file ends. `pace` may be NULL. Every
 * byte is authenticated before it is given, and keepers that lie are named in a message.
 * SL_E_BROKEN: these bytes cannot be had, or SL_E_RETRY: not now. That says nothing of others. */
sl_rc sl_look_read(struct sl_look *l, uint64_t file, struct sl_look_pace *pace, uint64_t from,
                   size_t count, void *to, size_t *got, struct sl_err *err);

/* ---- the same as a file system ---- */

struct sl_mount {
    struct sl_look_job look;
    const char *dir; /* an empty folder, or one that a killed mount left dead */
    /* It can be looked into now. `lockers` and `rolls`: how many there are. */
    sl_rc (*ready)(void *who, uint64_t lockers, uint64_t rolls, struct sl_err *err);
    void *who;
};
/* Show what the home may read at `dir`, to this account alone, until sl_stop() or `fusermount3 -u`,
 * which are good ends: SL_OK. SL_E_USAGE: the folder is none, or is not empty; SL_E_REFUSED:
 * something is mounted there; SL_E_SYSTEM: this system has no FUSE, or does not let us. */
sl_rc sl_mount_serve(struct sl *sl, const struct sl_mount *job, struct sl_err *err);

#endif
