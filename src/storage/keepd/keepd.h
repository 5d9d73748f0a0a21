/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper daemon: an append-only server that stores encrypted objects for the productions that
 * its owner invited, and holds none of their keys. docs/format/keep.md specifies the protocol, and
 * docs/sheets/keeper.md explains how to run it.
 *
 * All state is in one folder, the root:
 *   - identity.pem: the key and certificate
 *   - page: the secret URL of the owner's status page
 *   - invited/<id>/: the invitation, the name of the folder that it is bound to, that folder (laid
 *     out like a folder keeper's), and the entry token's hash and usage count
 *
 * Nothing else is stored. Usage is recounted at each start, so that a kill cannot make the count
 * wrong.
 */
#pragma once

#include "crypto/derive.h"
#include "format/keep_protocol.h"
#include "httpd/httpd.h"

#define SL_KEEPD_INVITATIONS_MAX    256u /* invitations per root */
/* The limit on objects that are being uploaded, or read for proofs, at one time. Each takes
 * SL_SHARD_BYTES of memory. */
#define SL_KEEPD_UPLOADS_MAX        32u
#define SL_KEEPD_TENANT_UPLOADS_MAX 24u /* the same limit for one production */
/* a write token may request a proof for this long after a put */
#define SL_KEEPD_PROOF_WINDOW_S     86400u
#define SL_KEEPD_DISK_TEST_S        600u /* interval between write tests of the disk */
#define SL_KEEPD_ID_TEXT            33u  /* an invitation's ID, with NUL */

/* ---- invitations: these work whether or not the daemon is running ---- */

struct sl_keepd_invite_result {
    char id[SL_KEEPD_ID_TEXT];
    uint8_t fingerprint[SL_SHA256_BYTES]; /* of the daemon's certificate */
    struct sl_secret *credentials;        /* "write=... read=... audit=... entry=..."; shown once */
};
void sl_keepd_invite_result_clear(struct sl_keepd_invite_result *result);

/* Generates tokens for another production, which the owner calls `name` and which may store `quota`
 * bytes of objects (0: limited only by the disk). Creates the root and its identity if they are
 * missing. Only hashes of the tokens are stored. Returns SL_E_USAGE if the name is invalid or
 * taken, and SL_E_REFUSED if the limit on invitations is reached. */
sl_rc sl_keepd_invite(const struct sl_os *os, const char *root, const char *name, uint64_t quota,
                      struct sl_keepd_invite_result *ret, struct sl_err *err);

struct sl_keepd_invitation_info { /* one invitation, as shown to the keeper's owner */
    char id[SL_KEEPD_ID_TEXT];
    char name[SL_ALIAS_MAX + 1];
    uint64_t quota, used; /* bytes of objects; quota 0: unlimited */
    uint64_t objects;
    bool bound, revoked;
};
typedef sl_rc sl_keepd_invitation_fn(void *ctx, const struct sl_keepd_invitation_info *info,
                                     struct sl_err *err);
/* Calls `each` for every invitation, in no particular order. Returns SL_E_MISSING if the folder
 * holds no keeper. */
sl_rc sl_keepd_list_invitations(const struct sl_os *os, const char *root,
                                sl_keepd_invitation_fn *each, void *ctx, struct sl_err *err);

/* Revokes the tokens of the named invitation; a running daemon notices within two seconds. Stored
 * objects remain. Returns SL_E_MISSING if there is no such invitation. */
sl_rc sl_keepd_revoke_invitation(const struct sl_os *os, const char *root, const char *name,
                                 struct sl_err *err);

/* Gives the named invitation new tokens for the same stored objects, even if it was revoked. The
 * caller frees *ret. Returns SL_E_REFUSED while a daemon is running. */
sl_rc sl_keepd_renew_invitation(const struct sl_os *os, const char *root, const char *name,
                                struct sl_secret **ret, struct sl_err *err);

/* sl_keepd_get_status_page_url() gets the URL of the owner's status page, for a browser on this
 * machine. It contains a secret, so the caller wipes *ret. Returns SL_E_MISSING if the folder holds
 * no keeper, or the keeper has never run. */
#define SL_KEEPD_PAGE_URL_TEXT 144u /* "https://ADDRESS:PORT/SECRET" with NUL */
sl_rc sl_keepd_get_status_page_url(const struct sl_os *os, const char *root,
                                   char ret[SL_KEEPD_PAGE_URL_TEXT], struct sl_err *err);

/* ---- the daemon ---- */

struct sl_keepd;

/* Opens the root (creating it and its identity if they are missing), counts its contents, and
 * starts listening. `quota` limits all productions together (0: limited only by the disk). Returns
 * SL_E_REFUSED if another daemon is running on this root. The caller owns *ret. */
sl_rc sl_keepd_start(const struct sl_os *os, const char *root, const char *listen, uint64_t quota,
                     struct sl_keepd **ret, struct sl_err *err);
/* Stops listening, ends requests in progress (an object that is being stored is completed), and
 * frees the daemon. */
void sl_keepd_free(struct sl_keepd *k);
SL_OWNED(keepd)

/* Enforces deadlines, loads new and revoked invitations, and tests the disk. Call it a few times a
 * second, from the thread that created the daemon. */
void sl_keepd_run_periodic_checks(struct sl_keepd *k);

struct sl_keepd_state {
    char address[SL_HTTPD_LISTEN_TEXT];
    uint8_t fingerprint[SL_SHA256_BYTES];
    uint64_t objects, used; /* total for all productions */
    uint64_t free_bytes;    /* free space on the disk */
    uint64_t disk_errors;   /* since the daemon started */
    int64_t created_s;      /* when this keeper was created */
    int64_t last_test_s;    /* time of the last successful write test */
    bool healthy, in_memory, as_root;
};
void sl_keepd_get_status(struct sl_keepd *k, struct sl_keepd_state *ret);
/* Returns and forgets the latest error in reading the invitations, or SL_OK if there is none. */
sl_rc sl_keepd_take_read_error(struct sl_keepd *k, struct sl_err *err);
