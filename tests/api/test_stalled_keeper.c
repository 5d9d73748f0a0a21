/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Nothing gets through to a keeper: who waits is told its name, and not too often.
 */
#include <string.h>

#include "base/os.h"
#include "check.h"
#include "context/library_state.h"
#include "production/production.h"

#define SECOND UINT64_C(1000000000)

static uint64_t clock_ns = 1000 * SECOND;
static unsigned said;
static char last[512];

static uint64_t now(void *self)
{
    (void)self;
    return clock_ns;
}

static void hear(void *who, enum sl_level level, const char *text)
{
    (void)who;
    CHECK_EQ(level, SL_LEVEL_WARNING);
    said++;
    (void)snprintf(last, sizeof last, "%s", text);
}

static struct sl_vault *vault;

static void add(const char *alias, const char *url)
{
    struct sl_keeper_info *k = &vault->keepers[vault->keeper_count++];

    (void)snprintf(k->alias, sizeof k->alias, "%s", alias);
    (void)snprintf(k->url, sizeof k->url, "%s", url);
}

static bool says(const char *where, unsigned seconds, const char *what)
{
    said = 0;
    vault->net.on_stall(vault->net.stall_ctx, where, seconds);
    return what == NULL ? said == 0 : said == 1 && strstr(last, what) != NULL;
}

static void keeper__is_named_where_nothing_gets_through(void)
{
    const struct sl_callbacks talk = { .message = hear };
    const struct sl_key_location at = { 0 };
    struct sl_os os = *sl_os_real();
    struct sl *sl = NULL;

    os.monotonic_ns = now;
    CHECK_EQ(sl_library_start_with_os(&os, &talk, &sl, NULL), SL_OK);
    CHECK_EQ(sl_vault_new(&vault, NULL), SL_OK);
    add("home", "/mnt/disk");
    add("cloud", "davs://film@cloud.example/dav");
    add("bucket", "s3://s3.example/night");
    add("left", "sftp://film@arc.example:22/a");
    add("right", "sftp://film@arc.example:22/b");
    sl_production_set_net_options(sl, &at, vault);
    CHECK(says("cloud.example:443", 10, "keeper 'cloud': no data has been transferred for 10 s"));
    clock_ns += 30 * SECOND;
    CHECK(says("cloud.example:443", 40, NULL)); /* said a moment ago */
    CHECK(says("night.s3.example:443", 10, "keeper 'bucket'"));
    CHECK(says("arc.example:22", 10, "keeper 'arc.example:22'")); /* either of two */
    clock_ns += 31 * SECOND;
    CHECK(says("cloud.example:443", 10, "for 71 s")); /* by another try */
    clock_ns += 1000 * SECOND;
    CHECK(says("cloud.example:443", 10, "for 10 s"));
    sl_vault_free(vault);
    sl_end(sl);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(keeper__is_named_where_nothing_gets_through),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
