/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The answer to a seized key folder or kit, and the kits that may still encrypt to a replaced
 * locker.
 */
#ifndef SAFELIGHT_SEIZED_H
#define SAFELIGHT_SEIZED_H

#include <stdbool.h>
#include <stddef.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/key_work.h>
#include <safelight/status.h>

/* ---- kits that are older than a replacement ---- */

/* A kit or on-set key folder that is not revoked, and was made before a locker was replaced. The
 * journal does not say which lockers a kit has, so it may never have written to that one. */
struct sl_old_kit {
    char alias[65];
    char locker[65], replacement[65]; /* one of the replacements that are newer than the kit */
    char new_alias[65];               /* an unused name for the kit that replaces it */
};

/* A roll that may have been encrypted to a locker after that locker was replaced. */
struct sl_exposed_roll {
    size_t index;    /* for sl_status_roll_at() */
    char locker[65]; /* the replaced locker */
    /* false: this key folder cannot read the roll, and knows only that an old kit wrote it */
    bool certain;
};

struct sl_old_key_use {
    size_t kit_count, roll_count;
    struct sl_old_kit *kits;
    struct sl_exposed_roll *rolls;
    size_t kit_capacity, roll_capacity; /* allocated elements */
};
void sl_old_key_use_clear(struct sl_old_key_use *use);
/* Call this from the callback of sl_status_show(). The caller clears *ret, even after a failure. */
sl_rc sl_status_old_key_use(const struct sl_status_rolls *rolls, struct sl_old_key_use *ret,
                            struct sl_err *err);

/* ---- lockers that should be replaced ---- */

struct sl_locker_exposure { /* a locker that still takes new footage */
    char locker[65];
    char reader[65]; /* a person whose key is revoked */
    bool certain;    /* false: the key may have unlocked it with a request in a file */
};
struct sl_exposure {
    size_t locker_count, locker_capacity;
    struct sl_locker_exposure *lockers;
    struct sl_old_key_use writers; /* the kits that may write to them; no rolls */
};
void sl_exposure_clear(struct sl_exposure *exposure);
/* Call this from the callback of sl_status_show(). The caller clears *ret, even after a failure. */
sl_rc sl_status_exposure(const struct sl_status_rolls *rolls, struct sl_exposure *ret,
                         struct sl_err *err);

/* ---- "seized" ---- */

struct sl_seized {
    struct sl_key_location at;
    const char *name;           /* of a person or kit, or at least 8 hex digits of their key */
    const char *const *lockers; /* more lockers to replace, besides those in the journal */
    size_t locker_count;
    bool dry_run;            /* report what would be done, and write no entry */
    const char *const *only; /* if there are any: replace only these, and `lockers` */
    size_t only_count;
    const struct sl_work_question *question; /* see key_work.h; NULL: every answer is Yes */
};

enum sl_seized_role {
    SL_SEIZED_NOBODY, /* the name was not resolved */
    SL_SEIZED_MEMBER,
    SL_SEIZED_KIT,
    SL_SEIZED_TRUSTEE,
    SL_SEIZED_FORMER_TRUSTEE,
    SL_SEIZED_ADMIN,
    SL_SEIZED_FORMER_ADMIN, /* their key was revoked by sl_settle_former_admins() */
};

enum sl_seized_state {
    SL_SEIZED_DOUBTFUL, /* not replaced: only an untrusted entry says that the key could read it */
    SL_SEIZED_PLANNED,  /* not replaced yet: a dry run, or the run failed before this locker */
    SL_SEIZED_WAITING,  /* replaced, but too few keepers have the new key: no kit can be made yet */
    SL_SEIZED_REPLACED,
    SL_SEIZED_LEFT_OUT, /* not replaced by this run, because of `only` */
};

struct sl_seized_locker {
    char name[65];
    char replacement[65]; /* "" if there is none */
    char kit_name[65];    /* the name to give to `kit` and `offload --to`; it never changes */
    enum sl_seized_state state;
    bool again;   /* the replacement existed before this run */
    bool certain; /* false: nothing shows that the key could read it, but nothing rules it out */
};

struct sl_seized_done {
    char alias[65], key[65]; /* the key in hex */
    enum sl_seized_role role;
    bool trustees; /* the production has trustees */
    bool revoked;  /* the key is revoked now */
    bool again;    /* it was revoked before this run */
    size_t locker_count;
    struct sl_seized_locker *lockers; /* that the key could read */
    struct sl_old_key_use old;        /* the kits to replace; no rolls */
    unsigned keeper_count;
    char keepers[32][65]; /* the servers: the thief may know their credentials */
    unsigned silent_count;
    char silent[32][65];       /* the keepers that did not answer, and are not marked lost */
    bool servers_answered;     /* all of them: the silent disks need not have the revocation */
    bool has_unconfirmed_kits; /* `old` lacks them, but a crew may be using one */
};
void sl_seized_done_clear(struct sl_seized_done *done);

/* Revoke a member or kit, and replace each locker that the member, or a former administrator, may
 * read. No other kit is revoked. Call it again to continue: nothing is created twice. *ret says how
 * far it came, and the caller clears it, even after a failure.
 *
 * SL_E_MISSING: there is no such name or locker. SL_E_USAGE: several keys have the name.
 * SL_E_REFUSED: this is not the administrator's key folder, or the key is a trustee's or an
 * administrator's, which only a motion replaces (motions.h); any member gets that answer. Nothing
 * is written in these cases. SL_E_RETRY: too few keepers are reachable. */
sl_rc sl_seized_respond(struct sl *sl, const struct sl_seized *job, struct sl_seized_done *ret,
                        struct sl_err *err);

#endif
