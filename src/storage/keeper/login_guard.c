/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Remembers rejected logins, in memory and in the key folder.
 */
#include "keeper/login_guard.h"

#include <endian.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "base/spinlock.h"
#include "crypto/derive.h"
#include "crypto/secret.h"
#include "durable/store.h"

#define REJECTIONS_BEFORE_PAUSE 3u
#define FIRST_LOGIN_WAIT_MS     5000u /* Servers delay a rejection by a few seconds. */
#define POLL_MS                 10u
#define FOLDER_TEXT             256u
#define TAG_BYTES               16u
#define PATH_TEXT               (FOLDER_TEXT + 2 * TAG_BYTES + 1)

/* one use of one keeper's address and credentials */
struct login {
    struct login *next;
    char path[PATH_TEXT];
    struct sl_id keeper;
    enum sl_login_use use;
    enum { UNTRIED, TRYING, TRIED } state;
    uint64_t rejections, rejected_s; /* how many in a row, and the time of the last */
    struct sl_err rejection;         /* SL_OK: requests may be sent */
};

struct sl_login_guard {
    const struct sl_os *os;
    struct sl_spinlock lock;
    struct sl_secret *key;
    int dir;
    char folder[FOLDER_TEXT];
    struct login *logins;
};

sl_rc sl_login_guard_new(const struct sl_os *os, int dir, const char *folder,
                         const struct sl_secret *key, struct sl_login_guard **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(login_guard) *guard = calloc(1, sizeof *guard);

    SL_TRY(sl_check_alloc(guard, err));
    guard->os = os;
    guard->dir = dir;
    (void)snprintf(guard->folder, sizeof guard->folder, "%s", folder);
    SL_TRY(sl_secret_copy(sl_secret_expose(key), &guard->key, err));
    *ret = SL_TAKE(guard);
    return SL_OK;
}

void sl_login_guard_free(struct sl_login_guard *guard)
{
    if (guard == NULL)
        return;
    while (guard->logins != NULL) {
        struct login *login = guard->logins;
        guard->logins = login->next;
        free(login);
    }
    sl_secret_free(guard->key);
    free(guard);
}

/* ---- The saved rejections. Errors are ignored, because a key folder may be read-only. ---- */

static struct sl_filestore *open_store(const struct sl_login_guard *guard)
{
    const struct sl_os *os = guard->os;
    SL_AUTO_FD dir = { os, os->open(os->self, guard->dir, ".", O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_filestore *store = NULL;

    if (dir.fd >= 0 && sl_filestore_new(os, dir.fd, &store, NULL) == SL_OK)
        dir.fd = -1;
    return store;
}

static void load_rejections(const struct sl_login_guard *guard, struct login *login)
{
    SL_AUTO_FREE(filestore) *store = open_store(guard);
    uint64_t saved[2];

    if (store == NULL ||
        sl_filestore_read_into(store, login->path, (uint8_t *)saved, sizeof saved, NULL) != SL_OK)
        return;
    login->rejections = be64toh(saved[0]);
    login->rejected_s = be64toh(saved[1]);
    if (login->rejections >= REJECTIONS_BEFORE_PAUSE)
        (void)sl_fail_as(&login->rejection, SL_E_REFUSED, SL_CODE("wrong-login"),
                         _("the password or key was rejected, so logins pause for %u minutes; to "
                           "try now: safelight keeper test, or safelight send --kit FILE"),
                         SL_LOGIN_PAUSE_MINUTES);
}

static void save_rejections(const struct sl_login_guard *guard, const struct login *login)
{
    SL_AUTO_FREE(filestore) *store = open_store(guard);
    const uint64_t saved[] = { htobe64(login->rejections), htobe64(login->rejected_s) };
    const struct sl_view bytes = { (const uint8_t *)saved, sizeof saved };

    if (store != NULL && login->rejections == 0)
        (void)sl_filestore_remove_without_sync(store, login->path, NULL);
    else if (store != NULL)
        (void)sl_filestore_replace(store, login->path, &bytes, 1, NULL);
}

static sl_rc allow_one_attempt(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct sl_login_guard *guard = ctx;
    struct login login = { 0 };

    (void)snprintf(login.path, sizeof login.path, "%s/%.*s", guard->folder, (int)(2 * TAG_BYTES),
                   entry->name);
    load_rejections(guard, &login);
    login.rejected_s = 0;
    if (login.rejection.rc != SL_OK)
        save_rejections(guard, &login);
    return SL_OK;
}

void sl_login_guard_allow_retry(struct sl_login_guard *guard)
{
    SL_AUTO_FREE(filestore) *store = guard != NULL ? open_store(guard) : NULL;

    if (store != NULL)
        (void)sl_filestore_list(store, guard->folder, allow_one_attempt, guard, NULL);
}

/* ---- Admitting requests ---- */

/* The name is keyed, so that it does not help to guess the password. */
static void derive_path(const struct sl_login_guard *guard, const struct sl_keeper_config *config,
                        enum sl_login_use use, char ret[PATH_TEXT])
{
    const uint8_t use_byte = (uint8_t)use;
    const struct sl_view pieces[] = {
        { &use_byte, 1 },
        { config->folder->bytes, sizeof config->folder->bytes },
        { (const uint8_t *)config->url, strlen(config->url) + 1 },
        config->credentials != NULL ? sl_secret_expose(config->credentials) : sl_view_of(""),
    };
    uint8_t mac[SL_SHA256_BYTES];
    char tag[2 * TAG_BYTES + 1] = "";

    sl_hmac_sha256_of_pieces(sl_secret_expose(guard->key), sl_view_of("safelight/1 login"), pieces,
                             sizeof pieces / sizeof *pieces, mac);
    sl_hex_encode((struct sl_view){ mac, TAG_BYTES }, tag);
    (void)snprintf(ret, PATH_TEXT, "%s/%s", guard->folder, tag);
}

/* Takes the lock, which the caller releases. Returns NULL if out of memory. */
static struct login *lock_login(struct sl_login_guard *guard, const struct sl_keeper_config *config,
                                enum sl_login_use use)
{
    char path[PATH_TEXT] = "";

    derive_path(guard, config, use, path);
    sl_spinlock_lock(guard->os, &guard->lock);
    for (struct login *known = guard->logins; known != NULL; known = known->next)
        if (strcmp(known->path, path) == 0)
            return known;
    struct login *login = malloc(sizeof *login);
    if (login == NULL)
        return NULL;
    *login = (struct login){ .next = guard->logins, .keeper = *config->folder, .use = use };
    memcpy(login->path, path, sizeof path);
    load_rejections(guard, login);
    guard->logins = login;
    return login;
}

static uint64_t now_s(const struct sl_login_guard *guard)
{
    struct timespec now = { 0 };

    (void)guard->os->clock(guard->os->self, &now);
    return (uint64_t)now.tv_sec;
}

/* A clock that was set back ends the pause. */
static bool is_paused(const struct sl_login_guard *guard, const struct login *login)
{
    return login->rejection.rc != SL_OK && now_s(guard) >= login->rejected_s &&
           now_s(guard) - login->rejected_s < SL_LOGIN_PAUSE_MINUTES * UINT64_C(60);
}

static sl_rc admit_login(struct sl_login_guard *guard, struct login *login, struct sl_err *err)
{
    for (unsigned ms = 0; login->state == TRYING && ms < FIRST_LOGIN_WAIT_MS; ms += POLL_MS) {
        sl_spinlock_unlock(&guard->lock);
        guard->os->sleep_ms(guard->os->self, POLL_MS);
        sl_spinlock_lock(guard->os, &guard->lock);
    }
    if (is_paused(guard, login))
        return sl_fail_as(err, SL_E_REFUSED, SL_CAUSE(&login->rejection, .code = "wrong-login"),
                          "%s", login->rejection.text);
    login->rejection.rc = SL_OK;
    if (login->state == UNTRIED && login->use == SL_LOGIN_CONNECT)
        login->state = TRYING;
    return SL_OK;
}

sl_rc sl_login_guard_admit(struct sl_login_guard *guard, const struct sl_keeper_config *config,
                           enum sl_login_use use, struct sl_err *err)
{
    if (guard == NULL)
        return SL_OK;
    struct login *login = lock_login(guard, config, use);
    const sl_rc rc = login != NULL ? admit_login(guard, login, err) : sl_fail_memory(err);
    sl_spinlock_unlock(&guard->lock);
    return rc;
}

static void record_result(const struct sl_login_guard *guard, struct login *login, sl_rc rc,
                          const struct sl_err *cause)
{
    const bool rejected = rc != SL_OK && strcmp(cause->kind, "wrong-login") == 0;

    login->state = rejected ? UNTRIED : TRIED;
    /* Parallel requests that fail together count once. */
    if (rejected && !is_paused(guard, login)) {
        login->rejection = *cause;
        login->rejections++;
        login->rejected_s = now_s(guard);
        save_rejections(guard, login);
    } else if (rc == SL_OK && login->rejections > 0) {
        login->rejection.rc = SL_OK;
        login->rejections = 0;
        save_rejections(guard, login);
    }
}

void sl_login_guard_record(struct sl_login_guard *guard, const struct sl_keeper_config *config,
                           enum sl_login_use use, sl_rc rc, const struct sl_err *cause)
{
    if (guard == NULL)
        return;
    struct login *login = lock_login(guard, config, use);
    if (login != NULL)
        record_result(guard, login, rc, cause);
    sl_spinlock_unlock(&guard->lock);
}

bool sl_login_guard_blocks_uploads(struct sl_login_guard *guard, const struct sl_id *keeper)
{
    bool blocked = false;

    if (guard == NULL)
        return false;
    sl_spinlock_lock(guard->os, &guard->lock);
    for (const struct login *login = guard->logins; login != NULL; login = login->next)
        blocked |= (login->use == SL_LOGIN_CONNECT || login->use == SL_LOGIN_WRITE) &&
                   sl_id_equal(&login->keeper, keeper) && login->rejection.rc != SL_OK;
    sl_spinlock_unlock(&guard->lock);
    return blocked;
}
