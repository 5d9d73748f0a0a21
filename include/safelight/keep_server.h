/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Run the append-only keeper server for other people, and manage its invitations.
 */
#ifndef SAFELIGHT_KEEP_SERVER_H
#define SAFELIGHT_KEEP_SERVER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>

struct sl_secret;

struct sl_keep {
    const char *root;   /* the server's folder, created if missing */
    const char *listen; /* numeric "ADDRESS:PORT"; port 0: any free port */
    uint64_t quota; /* total bytes of objects for all productions; 0: limited only by the disk */
    /* also report the secret address of the owner's page; only if messages are not logged */
    bool show_page;
};
struct sl_kept { /* the server's contents when it stopped */
    char where[64];
    uint64_t objects, bytes, disk_errors;
};
/* Report the listening address, and serve until sl_stop(), which gives SL_OK. SL_E_USAGE: no valid
 * address to listen on. SL_E_REFUSED: another server is running on this folder. SL_E_SYSTEM: the
 * folder or the address cannot be used. */
sl_rc sl_keep_serve(struct sl *sl, const struct sl_keep *job, struct sl_kept *ret,
                    struct sl_err *err);

/* sl_keep_page() returns the address of the owner's page, for a browser on this machine. The
 * address contains a secret that gives access to the page, so the caller must wipe *ret.
 * SL_E_MISSING: this is not a keeper's folder, or no server has run on it yet. */
#define SL_KEEP_PAGE_TEXT 144
sl_rc sl_keep_page(struct sl *sl, const char *root, char ret[SL_KEEP_PAGE_TEXT],
                   struct sl_err *err);

struct sl_keep_invite {
    const char *root;
    const char *address; /* "HOST:PORT" at which invited people reach the server */
    const char *name; /* the server owner's name for this production; NULL: "film", "film-2", ... */
    uint64_t quota;   /* bytes of objects; 0: limited only by the disk */
};
struct sl_keep_invited {
    char name[65];
    char url[400];            /* keep://HOST:PORT/FINGERPRINT */
    struct sl_secret *tokens; /* the tokens; freed by sl_keep_invited_clear() */
};
void sl_keep_invited_clear(struct sl_keep_invited *i);
/* Generate the access tokens for one production. They are returned only this once; the keeper
 * stores only their hashes. */
sl_rc sl_keep_invite(struct sl *sl, const struct sl_keep_invite *job, struct sl_keep_invited *ret,
                     struct sl_err *err);
/* Produce the invitation line: the address and the tokens, without a newline. `each` is called once
 * for every piece of the line. The bytes are borrowed and secret. */
void sl_keep_invited_line(const struct sl_keep_invited *i,
                          void (*each)(void *ctx, const void *bytes, size_t count), void *ctx);

struct sl_keep_line { /* one invitation */
    const char *name;
    uint64_t quota, bytes, objects; /* quota 0: no limit */
    bool begun, revoked; /* begun: data has been stored; revoked: its tokens are invalid */
};
typedef sl_rc sl_keep_each_line(void *ctx, const struct sl_keep_line *line, struct sl_err *err);
/* List the invitations. SL_E_MISSING: this is not a keeper's folder. */
sl_rc sl_keep_list_invitations(struct sl *sl, const char *root, sl_keep_each_line *each, void *ctx,
                               struct sl_err *err);
/* Revoke an invitation's tokens. Stored data remains. SL_E_MISSING: no invitation has that name. */
sl_rc sl_keep_revoke_invitation(struct sl *sl, const char *root, const char *name,
                                struct sl_err *err);
/* Replace an invitation's tokens, even revoked ones; the new tokens reach the same data. ret->url
 * is "". SL_E_MISSING: no invitation has that name. SL_E_REFUSED: the server is running. */
sl_rc sl_keep_renew_invitation(struct sl *sl, const char *root, const char *name,
                               struct sl_keep_invited *ret, struct sl_err *err);

#endif
