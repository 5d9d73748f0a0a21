/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Starts and stops the keeper daemon, and runs its periodic tasks.
 */
#include "keepd/keepd.h"

#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "keepd/internal.h"

#define HEALTH    "health"
#define LOOK_NS   UINT64_C(2000000000)
#define SECOND_NS UINT64_C(1000000000)

static int64_t clock_s(const struct sl_os *os)
{
    struct timespec now = { 0 };

    return os->clock(os->self, &now) == 0 ? now.tv_sec : 0;
}

/* Does the disk still take a write, durably? What was written says who we are, too. */
static void test_disk(struct sl_keepd *k)
{
    static const uint8_t text[] = "well\n";
    struct sl_view bytes = { text, sizeof text - 1 };
    struct stat st = { 0 };

    sl_latch_take(k->os, &k->root_latch);
    sl_rc rc = sl_shelf_replace(k->root.shelf, HEALTH, &bytes, 1, NULL);
    sl_latch_drop(&k->root_latch);
    atomic_store(&k->writes, rc == SL_OK);
    if (rc != SL_OK) {
        atomic_fetch_add(&k->disk_errors, 1);
        return;
    }
    atomic_store(&k->tested, clock_s(k->os));
    if (k->os->fstatat(k->os->self, sl_shelf_dir(k->root.shelf), HEALTH, &st) == 0)
        k->as_root = st.st_uid == 0;
}

static sl_rc start(struct sl_keepd *k, const char *root, const char *listen, struct sl_err *err)
{
    struct sl_httpd_handler handler = keepd_handler;
    struct sl_os_space space = { 0 };
    const struct sl_os *os = k->os;

    SL_TRY(sl_httpd_listen_check(listen, err));
    SL_TRY(keepd_root_open(os, root, true, &k->root, err));
    SL_TRY(keepd_root_lock(&k->root, err));
    SL_TRY(keepd_identity(&k->root, &k->identity, k->fingerprint, &k->since, err));
    if (os->space(os->self, sl_shelf_dir(k->root.shelf), &space) != 0)
        return sl_fail_errno(err, _("cannot get information about the keeper's file system"));
    k->in_memory = space.in_memory;
    k->cached_below = space.cached_below;
    test_disk(k);
    if (!atomic_load(&k->writes))
        return sl_fail(err, SL_E_SYSTEM, _("cannot write to the keeper's folder"));
    keepd_look(k, true);
    SL_TRY(keepd_page_secret(&k->root, &k->page, err));
    handler.who = k;
    SL_TRY(sl_httpd_new(os, listen, sl_secret_expose(k->identity), &handler, &k->server, err));
    char where[SL_HTTPD_LISTEN_TEXT];
    sl_httpd_where(k->server, where);
    return keepd_page_note(&k->root, where, k->page, err);
}

sl_rc sl_keepd_new(const struct sl_os *os, const char *root, const char *listen, uint64_t quota,
                   struct sl_keepd **ret, struct sl_err *err)
{
    SL_AUTO_FREE(keepd) *k = calloc(1, sizeof *k);

    SL_TRY(sl_have(k, err));
    k->os = os;
    k->root.lock = -1;
    k->quota = quota;
    SL_TRY(start(k, root, listen, err));
    *ret = SL_TAKE(k);
    return SL_OK;
}

void sl_keepd_free(struct sl_keepd *k)
{
    if (k == NULL)
        return;
    sl_httpd_free(k->server); /* nobody asks any more */
    for (size_t i = 0; i < SL_KEEPD_INVITED_MAX; i++)
        keepd_tenant_free(atomic_load(&k->tenants[i]));
    for (size_t i = 0; i < SL_KEEPD_UPLOADS; i++)
        free(k->buffers[i].at);
    sl_secret_free(k->identity);
    sl_secret_free(k->page);
    sl_keepd_root_clear(&k->root);
    free(k);
}

void sl_keepd_tick(struct sl_keepd *k)
{
    uint64_t now = k->os->monotonic_ns(k->os->self);

    sl_httpd_tick(k->server);
    if (now >= k->next_look_ns) {
        keepd_look(k, true);
        k->next_look_ns = now + LOOK_NS;
    }
    if (k->next_test_ns == 0)
        k->next_test_ns = now + SL_KEEPD_TEST_S * SECOND_NS;
    if (now >= k->next_test_ns) {
        test_disk(k);
        k->next_test_ns = now + SL_KEEPD_TEST_S * SECOND_NS;
    }
}

void sl_keepd_state_of(struct sl_keepd *k, struct sl_keepd_state *ret)
{
    struct sl_os_space space = { 0 };

    *ret = (struct sl_keepd_state){
        .objects = atomic_load(&k->objects),
        .used = atomic_load(&k->used),
        .disk_errors = atomic_load(&k->disk_errors),
        .since = k->since,
        .tested = atomic_load(&k->tested),
        .in_memory = k->in_memory,
        .as_root = k->as_root,
    };
    memcpy(ret->fingerprint, k->fingerprint, sizeof ret->fingerprint);
    sl_httpd_where(k->server, ret->where);
    if (k->os->space(k->os->self, sl_shelf_dir(k->root.shelf), &space) == 0)
        ret->free_bytes = space.free_bytes;
    ret->healthy = atomic_load(&k->writes) && ret->disk_errors == 0;
}
