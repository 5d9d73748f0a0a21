/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the keeper daemon. Requests run on many threads, so shared state is atomic or
 * protected by a spinlock. Invitations are only ever added. A tenant is an invited production.
 */
#pragma once

#include <stdatomic.h>

#include "base/spinlock.h"
#include "durable/store.h"
#include "keepd/keepd.h"

#define KEEPD_INVITATIONS_DIR "invited"
#define KEEPD_PATH_TEXT       96u  /* "invited/<id>/invitation" with NUL */
#define KEEPD_TEXT_MAX        512u /* bytes of an invitation's file */
#define KEEPD_IDLE_STORES_MAX SL_HTTPD_CONNECTIONS_MAX

enum keepd_role { KEEPD_WRITE, KEEPD_READ, KEEPD_AUDIT, KEEPD_ENTRY, KEEPD_ROLES };
/* The number of roles whose token hashes are in an invitation's file. See entry_token.c for the
 * last role. */
#define KEEPD_STORED_ROLES KEEPD_ENTRY

struct keepd_invitation { /* the content of an invitation's file */
    char name[SL_ALIAS_MAX + 1];
    uint64_t quota;
    uint8_t hash[KEEPD_STORED_ROLES][SL_SHA256_BYTES];
};

/* ---- invitation.c ---- */
sl_rc sl_keepd_invitation_parse(struct sl_view text, struct keepd_invitation *ret,
                                struct sl_err *err);
sl_rc sl_keepd_invitation_format(const struct keepd_invitation *invitation, struct sl_buf *out,
                                 struct sl_err *err);

/* ---- root.c ---- */
struct keepd_root {
    const struct sl_os *os;
    struct sl_filestore *store;
    int lock_fd; /* -1: not held */
};
sl_rc sl_keepd_root_open(const struct sl_os *os, const char *path, bool create,
                         struct keepd_root *ret, struct sl_err *err);
sl_rc sl_keepd_root_lock(struct keepd_root *r, struct sl_err *err);
void sl_keepd_root_clear(struct keepd_root *r);
/* Loads the NUL-terminated key and certificate, and creates them if they are missing. */
sl_rc sl_keepd_load_or_create_tls_identity(struct keepd_root *r, struct sl_secret **ret,
                                           uint8_t fingerprint[SL_SHA256_BYTES], int64_t *created_s,
                                           struct sl_err *err);
bool sl_keepd_is_hex_id(const char *name);
void sl_keepd_invitation_path(char ret[KEEPD_PATH_TEXT], const char *id, const char *file_name);
sl_rc sl_keepd_invitation_load(const struct keepd_root *r, const char *id,
                               struct keepd_invitation *ret, struct sl_err *err);
sl_rc sl_keepd_is_revoked(const struct keepd_root *r, const char *id, bool *ret,
                          struct sl_err *err);
/* Gets the folder that the invitation is bound to. Returns SL_E_MISSING if it is not bound yet. */
sl_rc sl_keepd_load_folder_id(const struct keepd_root *r, const char *invitation_id,
                              struct sl_id *ret, struct sl_err *err);
/* Opens a file store in that folder, which must exist. The caller owns *ret. */
sl_rc sl_keepd_open_production_folder(const struct keepd_root *r, const char *invitation_id,
                                      const struct sl_id *folder, struct sl_filestore **ret,
                                      struct sl_err *err);
/* Counts the objects in the store, and totals their nominal sizes by kind. After a failure, the
 * results cover the folders that could be listed. */
sl_rc sl_keepd_count_objects(const struct sl_filestore *store, uint64_t *objects, uint64_t *bytes,
                             struct sl_err *err);

/* ---- tenant.c ---- */
struct keepd_tenant {
    char id[SL_KEEPD_ID_TEXT];
    struct keepd_invitation invitation;
    struct sl_id folder; /* valid only while `bound` */
    atomic_bool bound, admitted;
    bool revoked;                              /* protected by `scan_lock` */
    uint8_t entry_token_hash[SL_SHA256_BYTES]; /* valid only if `has_entry_token` */
    atomic_bool has_entry_token;
    /* Entries that the entry token was ever allowed to store. Protected by `root_lock`. */
    uint64_t entries_added;
    atomic_uint_least64_t used, objects;
    atomic_uint uploads;
    _Atomic(struct sl_filestore *) idle_stores[KEEPD_IDLE_STORES_MAX]; /* idle handles */
};

struct keepd_buffer { /* SL_SHARD_BYTES, page-aligned */
    uint8_t *at;
    _Atomic(bool) in_use;
};

struct sl_keepd {
    const struct sl_os *os;
    struct keepd_root root;
    struct sl_spinlock root_lock; /* protects the root's file store, and binding */
    struct sl_httpd *server;
    struct sl_secret *identity;
    struct sl_secret *page_secret; /* SL_KEEP_TOKEN_BYTES: the secret in the status page's URL */
    uint8_t fingerprint[SL_SHA256_BYTES];
    int64_t created_s;
    uint64_t quota;
    bool in_memory, as_root;
    bool has_lower_cache; /* O_DIRECT alone does not reach the disk (base/os.h) */
    _Atomic(struct keepd_tenant *) tenants[SL_KEEPD_INVITATIONS_MAX];
    atomic_uint tenant_count;
    struct sl_spinlock scan_lock;       /* held while scanning for new invitations */
    struct sl_err read_error;           /* the latest error of a scan; protected by `scan_lock` */
    atomic_uint scan_failures;          /* invitations that the last scan could not read */
    atomic_int_least64_t scanned_mtime; /* mtime of the invitations folder at the last scan */
    atomic_uint_least64_t used, objects, disk_errors;
    atomic_int_least64_t last_test_s;
    atomic_bool disk_writable; /* the last disk test succeeded */
    uint64_t next_scan_ns, next_test_ns;
    struct keepd_buffer buffers[SL_KEEPD_UPLOADS_MAX];
    struct sl_spinlock uploads_lock;
    struct {
        const struct keepd_tenant *tenant;
        struct sl_object name;
        /* names of uploads in progress; a NULL tenant marks a free slot */
    } uploads[SL_KEEPD_UPLOADS_MAX];
};

/* Loads new invitations and revocations. */
void sl_keepd_scan_invitations(struct sl_keepd *k);
/* Returns the tenant that owns this token, and sets *ret to the token's role. Returns NULL for an
 * unknown token. */
struct keepd_tenant *sl_keepd_authenticate(struct sl_keepd *k, struct sl_view token,
                                           enum keepd_role *ret);
/* Binds the tenant to a folder, and creates the folder. Returns SL_E_REFUSED if it is bound to
 * another. */
sl_rc sl_keepd_create_folder_for_invitation(struct sl_keepd *k, struct keepd_tenant *t,
                                            const struct sl_id *folder, struct sl_err *err);
sl_rc sl_keepd_acquire_store(struct sl_keepd *k, struct keepd_tenant *t, struct sl_filestore **ret,
                             struct sl_err *err);
void sl_keepd_release_store(struct keepd_tenant *t, struct sl_filestore *store);
void sl_keepd_tenant_free(struct keepd_tenant *t);
bool sl_keepd_reserve_quota(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes);
void sl_keepd_release_quota(struct sl_keepd *k, struct keepd_tenant *t, uint64_t bytes);
uint64_t sl_keepd_available_space(struct sl_keepd *k, const struct keepd_tenant *t);

/* entry_token.c: the entry token. Derives it from the write and read tokens, and stores its hash
 * once. Returns SL_E_REFUSED if a different hash is already stored. The caller wipes `token`. */
sl_rc sl_keepd_issue_entry_token(struct keepd_root *r, const char *id,
                                 const uint8_t write_token[SL_KEEP_TOKEN_BYTES],
                                 const uint8_t read_token[SL_KEEP_TOKEN_BYTES],
                                 uint8_t token[SL_KEEP_TOKEN_BYTES], struct sl_err *err);
sl_rc sl_keepd_load_entry_token(const struct keepd_root *r, struct keepd_tenant *t,
                                struct sl_err *err);
/* Enables the entry token for a client that presents the write and read tokens. Returns an HTTP
 * status. */
unsigned sl_keepd_enable_entry_token(struct sl_keepd *k, struct keepd_tenant *t,
                                     const uint8_t write_token[SL_KEEP_TOKEN_BYTES],
                                     const uint8_t read_token[SL_KEEP_TOKEN_BYTES]);
/* Reserves space for one stored entry. */
bool sl_keepd_reserve_entry_quota(struct sl_keepd *k, struct keepd_tenant *t);

/* ---- object.c: each operation returns an HTTP status ---- */
struct keepd_operation { /* the tenant of a request, and the resources that it holds */
    struct sl_keepd *keepd;
    struct keepd_tenant *tenant;
    struct keepd_buffer *buffer; /* NULL: none held */
    int upload_slot;             /* index into the daemon's `uploads`; -1: no name is locked */
    int fd;                      /* -1: not open */
    bool uses_entry_token;       /* the request uses the entry token */
    uint64_t from, count;        /* byte range of a GET */
};
bool sl_keepd_acquire_buffer(struct keepd_operation *op);
bool sl_keepd_lock_object_name(struct keepd_operation *op, const struct sl_object *name);
void sl_keepd_release_request(struct keepd_operation *op);
unsigned sl_keepd_put_object(struct keepd_operation *op, const struct sl_object *name);
/* Opens an object's file as op->fd. `flags` is 0 or O_DIRECT. */
unsigned sl_keepd_open_object(struct keepd_operation *op, const struct sl_object *name, int flags);
unsigned sl_keepd_prove_storage(struct keepd_operation *op, const struct sl_keep_target *t,
                                bool recent_only, const uint8_t nonce[SL_KEEP_NONCE_BYTES],
                                struct sl_buf *ret);
unsigned sl_keepd_list_objects(struct keepd_operation *op, const struct sl_keep_target *t,
                               struct sl_buf *ret);
/* Returns the HTTP status for `rc`, and counts disk errors. */
unsigned sl_keepd_http_status_counting_errors(struct sl_keepd *k, sl_rc rc);

/* ---- requests.c ---- */
extern const struct sl_httpd_handler sl_keepd_handler; /* its context pointer is not set */

/* ---- page_url.c ---- */
/* Loads the status page's secret from the root's file, or generates a new one. The caller owns
 * *ret. */
sl_rc sl_keepd_load_or_create_page_secret(const struct keepd_root *r, struct sl_secret **ret,
                                          struct sl_err *err);
/* Stores the status page's URL, for a daemon that listens at `address`. */
sl_rc sl_keepd_save_status_page_url(const struct keepd_root *r, const char *address,
                                    const struct sl_secret *secret, struct sl_err *err);

/* ---- status_page.c ---- */
sl_rc sl_keepd_render_status_page(struct sl_keepd *k, struct sl_buf *ret, struct sl_err *err);
