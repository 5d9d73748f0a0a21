/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper daemon: holds sealed objects for those whom its owner invited, adds only, and has no
 * key of theirs (docs/format/keep.md is what it speaks, docs/supporters/keeper.md how it is run).
 *
 * All of it lies in one folder, the root: identity.pem (key and certificate), page (the address of
 * the owner's page, which has a secret in it), invited/<id>/ with the invitation, the folder it is
 * bound to and that folder itself, laid out as a folder keeper's; and, of the token that adds
 * entries, its hash and how much it has stored.
 * Nothing else is remembered: what it holds is counted anew at each start, so that no kill can make
 * the count wrong.
 */
#pragma once

#include "crypto/derive.h"
#include "format/keep.h"
#include "httpd/httpd.h"

#define SL_KEEPD_INVITED_MAX  256u /* invitations of one root */
#define SL_KEEPD_UPLOADS      32u  /* objects that arrive, or are read for proofs, at one time: */
                                   /* SL_FULL_BYTES of memory each */
#define SL_KEEPD_UPLOADS_EACH 24u  /* of these for one production */
#define SL_KEEPD_ENTRIES_MAX                                                                       \
    (UINT64_C(1) << 30)              /* bytes that one invitation's people may add, ... */
#define SL_KEEPD_ENTRIES_PART 16u    /* ... and at most this part of its quota */
#define SL_KEEPD_FRESH_S      86400u /* a write token may ask for a proof so long after a put */
#define SL_KEEPD_TEST_S       600u   /* between two tests whether the disk takes writes */
#define SL_KEEPD_ID_TEXT      33u    /* of an invitation, with NUL */

/* ---- invitations: whether the daemon runs or not ---- */

struct sl_keepd_invited {
    char id[SL_KEEPD_ID_TEXT];
    uint8_t fingerprint[SL_SHA256_BYTES]; /* of the daemon's certificate */
    struct sl_secret *words;              /* "write=... read=... audit=... entry=..."; shown once */
};
void sl_keepd_invited_clear(struct sl_keepd_invited *i);

/* Draw tokens for one more production, of at most `quota` bytes of objects (0: as much as the disk
 * takes), called `name` by the owner. Makes the root and its identity where they are missing. Only
 * hashes of the tokens are kept. SL_E_USAGE: no name, or one that is taken; SL_E_REFUSED: as many
 * invitations as there can be. */
sl_rc sl_keepd_invite(const struct sl_os *os, const char *root, const char *name, uint64_t quota,
                      struct sl_keepd_invited *ret, struct sl_err *err);

struct sl_keepd_line { /* one invitation, as its owner sees it */
    char id[SL_KEEPD_ID_TEXT];
    char name[SL_ALIAS_MAX + 1];
    uint64_t quota, used; /* bytes of objects; quota 0: none */
    uint64_t objects;
    bool bound, revoked;
};
typedef sl_rc sl_keepd_each(void *who, const struct sl_keepd_line *line, struct sl_err *err);
/* Every invitation, in no order. SL_E_MISSING: there is no keeper in this folder. */
sl_rc sl_keepd_list(const struct sl_os *os, const char *root, sl_keepd_each *each, void *who,
                    struct sl_err *err);

/* The tokens of the invitation of that name are taken by nobody from now on (a daemon that runs
 * sees it within two seconds). What was stored stays. SL_E_MISSING: there is none. */
sl_rc sl_keepd_revoke(const struct sl_os *os, const char *root, const char *name,
                      struct sl_err *err);

/* The address of the owner's page, for a browser on this machine. It has a secret in it: the caller
 * wipes *ret. SL_E_MISSING: there is no keeper in this folder, or none has run yet. */
#define SL_KEEPD_PAGE_TEXT 144u /* "https://ADDRESS:PORT/SECRET" with NUL */
sl_rc sl_keepd_page(const struct sl_os *os, const char *root, char ret[SL_KEEPD_PAGE_TEXT],
                    struct sl_err *err);

/* ---- the daemon ---- */

struct sl_keepd;

/* Open the root (it and its identity are made where they are missing), count what it holds, and
 * listen. `quota` bounds all productions together (0: the disk does). SL_E_REFUSED: another daemon
 * runs on this root. The caller owns *ret. */
sl_rc sl_keepd_new(const struct sl_os *os, const char *root, const char *listen, uint64_t quota,
                   struct sl_keepd **ret, struct sl_err *err);
/* Stops listening, ends what is under way (an object that is being stored is stored), frees. */
void sl_keepd_free(struct sl_keepd *k);
SL_OWNED(keepd)

/* To be called a few times a second, from the thread that made it: deadlines, new and revoked
 * invitations, the test of the disk. */
void sl_keepd_tick(struct sl_keepd *k);

struct sl_keepd_state {
    char where[SL_HTTPD_LISTEN_TEXT];
    uint8_t fingerprint[SL_SHA256_BYTES];
    uint64_t objects, used; /* of all productions */
    uint64_t free_bytes;    /* of the disk */
    uint64_t disk_errors;   /* since the start */
    int64_t since;          /* when this keeper was made */
    int64_t tested;         /* when the disk last took a write */
    bool healthy, in_memory, as_root;
};
void sl_keepd_state_of(struct sl_keepd *k, struct sl_keepd_state *ret);
