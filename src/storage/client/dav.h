/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declarations shared by the files of the WebDAV keeper:
 *   - dav.c: connection and credentials
 *   - dav_objects.c: put, read back and get
 *   - dav_lock.c: one writer at a time for each name
 *   - dav_list.c: listing
 *   - dav_probe.c: tests of the server's suitability and of the credentials' permissions
 *   - dav_multistatus.c: parser for the server's descriptions of files and folders
 */
#pragma once

#include "client/client.h"
#include "client/dav_multistatus.h"
#include "keeper/credentials.h"
#include "keeper/tls_trust.h"

#define SL_DAV_BASE_MAX  3600u /* bytes of the root URL, percent-encoded */
/* bytes of a path below the root, at most "/<folder>/f/ab/<32 hex>" */
#define SL_DAV_PATH_TEXT 128u
#define SL_DAV_ROLES     3u /* roles used from enum sl_access_role */

struct dav_login {
    struct sl_secret *user, *password; /* both NULL: no authentication */
};

struct dav_keeper { /* a keeper in a folder on a WebDAV server */
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_settings *settings;
    struct sl_tls_trust trust;
    struct sl_net *net;
    enum sl_access_role last_role;     /* whose login the latest request used */
    bool unreachable;                  /* the last request got no response */
    char trash_path[SL_DAV_PATH_TEXT]; /* folder for our released locks; "": none yet */
    unsigned trash_count;
    struct dav_login login[SL_DAV_ROLES];
    bool has_temp_dir; /* t/ is known to exist */
    /* `base_url` is https://, but the server behind a reverse proxy expects http://. */
    bool expects_http;
    char path[1026]; /* of the root, percent-decoded, without a trailing '/' */
    char base_url[SL_DAV_BASE_MAX];
    char folder[SL_ID_TEXT];
};

/* One request to a path below the root. */
#define SL_DAV_NO_CACHE "Cache-Control: no-cache"

struct dav_request {
    const char *method, *path; /* "/<folder>/t/..", or "/" */
    enum sl_access_role role;
    const char *headers[3]; /* unused ones are NULL */
    const struct sl_view *pieces;
    size_t count;
    uint8_t *buffer;
    sl_net_data_fn *on_data;
    void *ctx;
    size_t capacity;
    struct sl_buf *append_to;
    bool retry;
};

/* Build paths of the form "/<folder>/<rest>". */
void sl_dav_build_path(const struct dav_keeper *d, const char *relative_path,
                       char ret[SL_DAV_PATH_TEXT]);
void sl_dav_object_path(const struct dav_keeper *d, const struct sl_object *o,
                        char ret[SL_DAV_PATH_TEXT]);

/* Sends a request. Returns SL_OK for any response, whatever its status. */
sl_rc sl_dav_send_request(struct dav_keeper *d, const struct dav_request *request,
                          struct sl_net_response *ret, struct sl_err *err);
/* Converts a response that the caller did not expect into an error. Never returns SL_OK. */
sl_rc sl_dav_fail_response(const struct dav_keeper *d, const struct sl_net_response *response,
                           struct sl_err *err);

/* sl_dav_write_file() sends a PUT, without retrying. sl_dav_read_file() sends a GET for at most
 * `capacity` bytes, bypassing all intermediate caches. */
sl_rc sl_dav_write_file(struct dav_keeper *d, const char *path, const struct sl_view *pieces,
                        size_t count, struct sl_net_response *ret, struct sl_err *err);
sl_rc sl_dav_read_file(struct dav_keeper *d, enum sl_access_role role, const char *path,
                       uint8_t *to, size_t capacity, struct sl_net_response *ret,
                       struct sl_err *err);

/* Sends a PROPFIND for `path` at depth 0 or 1, and passes each result to `each`. Returns
 * SL_E_MISSING for 404. *date_s (may be NULL) receives the server's time, or -1. */
sl_rc sl_dav_propfind(struct dav_keeper *d, enum sl_access_role role, const char *path,
                      bool with_children, sl_dav_resource_fn *each, void *ctx, int64_t *date_s,
                      struct sl_err *err);
/* Returns the properties of the single file or folder at `path`. */
sl_rc sl_dav_stat(struct dav_keeper *d, enum sl_access_role role, const char *path,
                  struct sl_dav_resource *ret, struct sl_err *err);
/* Creates a folder with MKCOL, and succeeds if it already exists. `existed` may be NULL. */
sl_rc sl_dav_make_folder(struct dav_keeper *d, const char *path, bool *existed, struct sl_err *err);
/* Sends a MOVE that must not overwrite anything. *ret is the server's response. */
sl_rc sl_dav_move_without_overwrite(struct dav_keeper *d, const char *from, const char *to,
                                    bool retry, struct sl_net_response *ret, struct sl_err *err);
/* Deletes one of our temporary files as a best-effort cleanup. The result is ignored. */
void sl_dav_delete(struct dav_keeper *d, const char *path);

/* Operations for struct sl_client. */
sl_rc sl_dav_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err);
sl_rc sl_dav_read_back(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                       bool *forbidden, struct sl_err *err);
sl_rc sl_dav_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err);
sl_rc sl_dav_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_object_fn each,
                  void *ctx, uint64_t *foreign_count, struct sl_err *err);
sl_rc sl_dav_test_permissions(struct sl_keeper *k, struct sl_keeper_permissions *ret,
                              struct sl_err *err);
sl_rc sl_dav_measure_speed(struct sl_keeper *k, struct sl_view bytes, uint8_t *read_buffer,
                           struct sl_keeper_speed *ret, struct sl_err *err);

/* Temporary files (t/): create the folder if it is missing, and remove files that others left there
 * more than a day ago. */
sl_rc sl_dav_prepare_temp_dir(struct dav_keeper *d, struct sl_err *err);
void sl_dav_remove_stale_temps(struct dav_keeper *d);
/* Generates a random path "/<folder>/t/<32 hex>". */
void sl_dav_random_temp_path(const struct dav_keeper *d, char ret[SL_DAV_PATH_TEXT]);

#define SL_DAV_LOCK_HOLDERS_MAX 2u /* limit on other writers to wait for */

/* Tracks other writers seen holding a lock that we want. Initialise it to zero. */
struct sl_dav_lock_wait {
    unsigned holders_seen;
    int64_t modified_s; /* modification time of the last lock, used only to identify it */
    uint64_t since_ns;  /* when we first saw that lock */
};

/* Tries to take the lock for moving a file to the name of `o`. *ret is true on success; release the
 * lock with sl_dav_unlock_object_name(). Repeated calls with the same *lock_wait eventually remove
 * a lock left by a dead process. */
sl_rc sl_dav_try_lock_object_name(struct dav_keeper *d, const struct sl_object *o,
                                  struct sl_dav_lock_wait *lock_wait, bool *ret,
                                  struct sl_err *err);
void sl_dav_unlock_object_name(struct dav_keeper *d, const struct sl_object *o);
/* Deletes the folder of released locks. */
void sl_dav_delete_released_locks(struct dav_keeper *d);

/* Tests whether the server obeys "Overwrite: F" on a MOVE. SL_E_REFUSED: it overwrites existing
 * files, so it cannot be a keeper. */
sl_rc sl_dav_test_no_overwrite(struct dav_keeper *d, struct sl_err *err);
