/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the keeper daemon. Requests run on many threads, so shared state is atomic or
 * protected by a latch. Invitations are only ever added, by the daemon's own thread.
 */
#pragma once

#include <stdatomic.h>

#include "base/spinlock.h"
#include "durable/store.h"
#include "keepd/keepd.h"

#define KEEPD_INVITED  "invited"
#define KEEPD_PATH     96u  /* "invited/<id>/invitation" with NUL */
#define KEEPD_TEXT_MAX 512u /* bytes of an invitation's file */
#define KEEPD_SHELVES  SL_HTTPD_CONNECTIONS

enum keepd_right { KEEPD_WRITE, KEEPD_READ, KEEPD_AUDIT, KEEPD_ENTRY, KEEPD_RIGHTS };
/* number of rights stored in an invitation's file; see entry_token.c */
#define KEEPD_SAID KEEPD_ENTRY

struct keepd_invitation { /* the content of an invitation's file */
    char name[SL_ALIAS_MAX + 1];
    uint64_t quota;
    uint8_t hash[KEEPD_SAID][SL_SHA256_BYTES];
};

/* invitation.c */
sl_rc sl_keepd_invitation_read(struct sl_view text, struct keepd_invitation *ret,
                               struct sl_err *err);
sl_rc sl_keepd_invitation_write(const struct keepd_invitation *i, struct sl_buf *out,
                                struct sl_err *err);

/* root.c */
struct keepd_root {
    const struct sl_os *os;
    struct sl_shelf *shelf;
    int lock; /* -1: not held */
};
sl_rc keepd_root_open(const struct sl_os *os, const char *path, bool make, struct keepd_root *ret,
                      struct sl_err *err);
sl_rc keepd_root_lock(struct keepd_root *r, struct sl_err *err);
void sl_keepd_root_clear(struct keepd_root *r);
/* Loads the NUL-terminated key and certificate, and creates them if they are missing. */
sl_rc keepd_identity(struct keepd_root *r, struct sl_secret **ret,
                     uint8_t fingerprint[SL_SHA256_BYTES], int64_t *since, struct sl_err *err);
bool keepd_is_id(const char *name);
void keepd_path(char ret[KEEPD_PATH], const char *id, const char *leaf);
sl_rc keepd_load(const struct keepd_root *r, const char *id, struct keepd_invitation *ret,
                 struct sl_err *err);
/* Gets the folder that the invitation is bound to. Returns SL_E_MISSING if it is not bound yet. */
sl_rc keepd_bound(const struct keepd_root *r, const char *id, struct sl_id *ret,
                  struct sl_err *err);
/* Opens a file store in that folder, which must exist. The caller owns *ret. */
sl_rc keepd_open_folder(const struct keepd_root *r, const char *id, const struct sl_id *folder,
                        struct sl_shelf **ret, struct sl_err *err);
/* Counts the objects in the store, and totals their nominal sizes by kind. */
sl_rc keepd_count(const struct sl_shelf *s, uint64_t *objects, uint64_t *bytes, struct sl_err *err);

/* tenant.c */
struct keepd_tenant {
    char id[SL_KEEPD_ID_TEXT];
    struct keepd_invitation says;
    struct sl_id folder; /* valid only while `bound` */
    atomic_bool bound, revoked;
    uint8_t entry[SL_SHA256_BYTES]; /* hash of the entry token; valid only while `enters` */
    atomic_bool enters;
    uint64_t entered; /* entries that it was ever allowed to store; protected by root_latch */
    atomic_uint_least64_t used, objects;
    atomic_uint uploads;
    _Atomic(struct sl_shelf *) shelves[KEEPD_SHELVES]; /* idle handles */
};

struct keepd_buffer { /* SL_FULL_BYTES, page-aligned */
    uint8_t *at;
    _Atomic(bool) taken;
};

struct sl_keepd {
    const struct sl_os *os;
    struct keepd_root root;
    struct sl_latch root_latch; /* protects the root's file store, and binding */
    struct sl_httpd *server;
    struct sl_secret *identity;
    struct sl_secret *page; /* SL_KEEP_TOKEN_BYTES: the secret in the status page's URL */
    uint8_t fingerprint[SL_SHA256_BYTES];
    int64_t since;
    uint64_t quota;
    bool in_memory, as_root;
    bool cached_below; /* O_DIRECT alone does not reach the disk (base/os.h) */
    _Atomic(struct keepd_tenant *) tenants[SL_KEEPD_INVITED_MAX];
    atomic_uint tenant_count;
    struct sl_latch looking;         /* held while scanning for new invitations */
    atomic_int_least64_t looked_sig; /* mtime of the invitations folder at the last scan */
    atomic_uint_least64_t used, objects, disk_errors;
    atomic_int_least64_t tested;
    atomic_bool writes; /* the last disk test succeeded */
    uint64_t next_look_ns, next_test_ns;
    struct keepd_buffer buffers[SL_KEEPD_UPLOADS];
    struct sl_latch storing_latch;
    struct {
        const struct keepd_tenant *tenant;
        struct sl_object name;
    } storing[SL_KEEPD_UPLOADS]; /* names of uploads in progress; a NULL tenant marks a free slot */
};

/* Loads new invitations, and also revocations if `revoked` is set. */
void keepd_look(struct sl_keepd *k, bool revoked);
/* Returns the tenant that owns this token, and sets *ret to the token's right. Returns NULL for an
 * unknown token. */
struct keepd_tenant *keepd_whose(struct sl_keepd *k, struct sl_view token, enum keepd_right *ret);
/* Binds the tenant to a folder, and creates the folder. Returns SL_E_REFUSED if it is bound to
 * another. */
sl_rc keepd_bind(struct sl_keepd *k, struct keepd_tenant *t, const struct sl_id *folder,
                 struct sl_err *err);
sl_rc keepd_shelf_take(struct sl_keepd *k, struct keepd_tenant *t, struct sl_shelf **ret,
                       struct sl_err *err);
void keepd_shelf_give(struct keepd_tenant *t, struct sl_shelf *s);
void keepd_tenant_free(struct keepd_tenant *t);
bool keepd_reserve(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes);
void keepd_release(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes);
uint64_t keepd_space(struct sl_keepd *k, const struct keepd_tenant *t);

/* entry_token.c: the entry token. Derives it from the write and read tokens, and stores its hash
 * once. Returns SL_E_REFUSED if a different hash is already stored. The caller wipes `token`. */
sl_rc keepd_entry_keep(struct keepd_root *r, const char *id,
                       const uint8_t write[SL_KEEP_TOKEN_BYTES],
                       const uint8_t read[SL_KEEP_TOKEN_BYTES], uint8_t token[SL_KEEP_TOKEN_BYTES],
                       struct sl_err *err);
void keepd_entry_load(const struct keepd_root *r, struct keepd_tenant *t);
/* Enables the entry token for a client that presents the write and read tokens. Returns an HTTP
 * status. */
unsigned keepd_entry_take(struct sl_keepd *k, struct keepd_tenant *t,
                          const uint8_t write[SL_KEEP_TOKEN_BYTES],
                          const uint8_t read[SL_KEEP_TOKEN_BYTES]);
/* reserves space for one stored entry */
bool keepd_entry_reserve(struct sl_keepd *k, struct keepd_tenant *t);

/* object.c: each operation returns an HTTP status */
struct keepd_object { /* the tenant of a request, and the resources that it holds */
    struct sl_keepd *keepd;
    struct keepd_tenant *tenant;
    struct keepd_buffer *buffer; /* NULL: none held */
    int storing;                 /* index into the daemon's `storing`; -1: no name is reserved */
    int fd;                      /* -1: not open */
    bool enters;                 /* the request uses the entry token */
    uint64_t from, count;        /* byte range of a GET */
};
bool keepd_hold_buffer(struct keepd_object *o);
bool keepd_hold_name(struct keepd_object *o, const struct sl_object *name);
void keepd_let_go(struct keepd_object *o);
unsigned keepd_put(struct keepd_object *o, const struct sl_object *name);
/* `flags`: 0 or O_DIRECT */
unsigned keepd_open(struct keepd_object *o, const struct sl_object *name, int flags);
unsigned keepd_prove(struct keepd_object *o, const struct sl_keep_target *t, bool fresh_only,
                     const uint8_t nonce[SL_KEEP_NONCE_BYTES], struct sl_buf *ret);
unsigned keepd_list(struct keepd_object *o, const struct sl_keep_target *t, struct sl_buf *ret);
/* Returns the HTTP status for `rc`, and counts disk errors. */
unsigned keepd_status_of(struct sl_keepd *k, sl_rc rc);

/* requests.c */
extern const struct sl_httpd_handler keepd_handler; /* `who` is not set */

/* page_url.c */
/* Loads the status page's secret from the root's file, or generates a new one. The caller owns
 * *ret. */
sl_rc keepd_page_secret(const struct keepd_root *r, struct sl_secret **ret, struct sl_err *err);
/* Stores the status page's URL, for a daemon that listens at `where`. */
sl_rc keepd_page_note(const struct keepd_root *r, const char *where, const struct sl_secret *page,
                      struct sl_err *err);

/* status_page.c */
sl_rc keepd_page(struct sl_keepd *k, struct sl_buf *ret, struct sl_err *err);
