/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts and stops the keeper daemon, and runs its periodic tasks.
 */
#include "keepd/keepd.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "keepd/internal.h"

#define HEALTH_FILE      "health"
#define SCAN_INTERVAL_NS UINT64_C(2000000000)
#define SECOND_NS        UINT64_C(1000000000)

static int64_t unix_time(const struct sl_os *os)
{
    struct timespec now = { 0 };

    return os->clock(os->self, &now) == 0 ? now.tv_sec : 0;
}

/* Tests whether the disk still accepts a durable write. The owner of the written file also shows
 * whether the daemon runs as root. */
static sl_rc test_disk_is_writable(struct sl_keepd *k, struct sl_err *err)
{
    static const uint8_t text[] = "well\n";
    struct sl_view bytes = { text, sizeof text - 1 };
    struct stat st = { 0 };

    sl_spinlock_lock(k->os, &k->root_lock);
    sl_rc rc = sl_filestore_replace(k->root.store, HEALTH_FILE, &bytes, 1, err);
    sl_spinlock_unlock(&k->root_lock);
    atomic_store(&k->disk_writable, rc == SL_OK);
    if (rc != SL_OK) {
        atomic_fetch_add(&k->disk_errors, 1);
        return rc;
    }
    atomic_store(&k->last_test_s, unix_time(k->os));
    SL_TRY(sl_path_stat(k->os, sl_filestore_dir_fd(k->root.store), HEALTH_FILE, &st, err));
    k->as_root = st.st_uid == 0;
    return SL_OK;
}

static sl_rc start_daemon(struct sl_keepd *k, const char *root, const char *listen,
                          struct sl_err *err)
{
    struct sl_httpd_handler handler = sl_keepd_handler;
    struct sl_os_space space = { 0 };
    const struct sl_os *os = k->os;
    struct sl_err cause = { 0 };

    SL_TRY(sl_httpd_check_listen_address(listen, err));
    SL_TRY(sl_keepd_root_open(os, root, true, &k->root, err));
    SL_TRY(sl_keepd_root_lock(&k->root, err));
    SL_TRY(sl_keepd_load_or_create_tls_identity(&k->root, &k->identity, k->fingerprint,
                                                &k->created_s, err));
    if (os->space(os->self, sl_filestore_dir_fd(k->root.store), &space) != 0)
        return sl_fail_errno(err, _("cannot get information about the keeper's file system"));
    k->in_memory = space.in_memory;
    k->has_lower_cache = space.has_lower_cache;
    if (test_disk_is_writable(k, &cause) != SL_OK)
        return sl_fail_as(err, SL_E_SYSTEM, SL_CAUSE(&cause), "%s: %s",
                          _("cannot write to the keeper's folder"), cause.text);
    sl_keepd_scan_invitations(k);
    SL_TRY(sl_keepd_load_or_create_page_secret(&k->root, &k->page_secret, err));
    handler.ctx = k;
    SL_TRY(sl_httpd_start(os, listen, sl_secret_expose(k->identity), &handler, &k->server, err));
    char address[SL_HTTPD_LISTEN_TEXT];
    sl_httpd_get_listen_address(k->server, address);
    return sl_keepd_save_status_page_url(&k->root, address, k->page_secret, err);
}

sl_rc sl_keepd_start(const struct sl_os *os, const char *root, const char *listen, uint64_t quota,
                     struct sl_keepd **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keepd) *k = calloc(1, sizeof *k);

    SL_TRY(sl_check_alloc(k, err));
    k->os = os;
    k->root.lock_fd = -1;
    k->quota = quota;
    SL_TRY(start_daemon(k, root, listen, err));
    *ret = SL_TAKE(k);
    return SL_OK;
}

void sl_keepd_free(struct sl_keepd *k)
{
    if (k == NULL)
        return;
    /* Stop the server first, so that no request uses what is freed below. */
    sl_httpd_free(k->server);
    for (size_t i = 0; i < SL_KEEPD_INVITATIONS_MAX; i++)
        sl_keepd_tenant_free(atomic_load(&k->tenants[i]));
    for (size_t i = 0; i < SL_KEEPD_UPLOADS_MAX; i++)
        free(k->buffers[i].at);
    sl_secret_free(k->identity);
    sl_secret_free(k->page_secret);
    sl_keepd_root_clear(&k->root);
    free(k);
}

void sl_keepd_run_periodic_checks(struct sl_keepd *k)
{
    uint64_t now = k->os->monotonic_ns(k->os->self);

    sl_httpd_enforce_deadlines(k->server);
    if (now >= k->next_scan_ns) {
        sl_keepd_scan_invitations(k);
        k->next_scan_ns = now + SCAN_INTERVAL_NS;
    }
    if (k->next_test_ns == 0)
        k->next_test_ns = now + SL_KEEPD_DISK_TEST_S * SECOND_NS;
    if (now >= k->next_test_ns) {
        (void)test_disk_is_writable(k, NULL);
        k->next_test_ns = now + SL_KEEPD_DISK_TEST_S * SECOND_NS;
    }
}

void sl_keepd_get_status(struct sl_keepd *k, struct sl_keepd_state *ret)
{
    struct sl_os_space space = { 0 };

    *ret = (struct sl_keepd_state){
        .objects = atomic_load(&k->objects),
        .used = atomic_load(&k->used),
        .disk_errors = atomic_load(&k->disk_errors),
        .created_s = k->created_s,
        .last_test_s = atomic_load(&k->last_test_s),
        .in_memory = k->in_memory,
        .as_root = k->as_root,
    };
    memcpy(ret->fingerprint, k->fingerprint, sizeof ret->fingerprint);
    sl_httpd_get_listen_address(k->server, ret->address);
    if (k->os->space(k->os->self, sl_filestore_dir_fd(k->root.store), &space) == 0)
        ret->free_bytes = space.free_bytes;
    ret->healthy = atomic_load(&k->disk_writable) && ret->disk_errors == 0;
}
