/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names of whole objects, at a WebDAV server that lists no lengths (dav_fake.py).
 */
#include "keeper/object_names.h"

#include "check.h"
#include "fake/server_script.h"
#include "keeper/objects.h"
#include "net/net.h"

static struct held fake;

static struct sl_keeper *keeper_of(const char *kind)
{
    static const struct sl_net_settings once = { .tries = 1, .stall_ms = 20000 };
    const char *port = strstr(fake.said, "port ");
    struct sl_keeper *k = NULL;
    struct sl_err err = { 0 };
    char url[128];

    (void)snprintf(url, sizeof url, "dav://127.0.0.1:%.*s/%s",
                   port != NULL ? (int)strcspn(port + 5, "\n") : 0, port != NULL ? port + 5 : "",
                   kind);
    const struct sl_keeper_config at = { .os = sl_os_real(),
                                         .net = &once,
                                         .url = url,
                                         .labels = "",
                                         .folder = &OBJECTS_FOLDER,
                                         .create = true };
    if (sl_keeper_open(&at, &k, &err) != SL_OK)
        printf("# %s\n", err.text);
    return k;
}

static sl_rc note(void *who, const struct sl_object *name, bool whole, struct sl_err *err)
{
    return sl_object_names_add((struct sl_object_names *)who + whole, name->name, err);
}

/* Such a server seemed to lack everything. What was cut is still told from what is whole. */
static void names__are_known_where_a_list_says_no_lengths(void)
{
    static const char *const kinds[] = { "no-lengths", "no-lengths-cut" };

    for (unsigned cut = 0; cut < 2; cut++) {
        struct sl_object o = object_named(SL_OBJECT_ENTRY, 906);
        struct sl_object_names names[2] = { { 0 } };
        struct sl_err err = { 0 };
        SL_AUTO_FREE(keeper) *k = keeper_of(kinds[cut]);
        CHECK(k != NULL);
        if (k == NULL)
            continue;
        CHECK_EQ(object_put(k, &o, 0, &err), SL_OK);
        CHECK_EQ(sl_object_names_list_checked(k, SL_OBJECT_ENTRY, note, names, &err), SL_OK);
        if (err.text[0] != '\0')
            printf("# %s\n", err.text);
        CHECK_EQ(sl_object_names_contain(&names[true], o.name), cut == 0);
        CHECK_EQ(sl_object_names_contain(&names[false], o.name), cut == 1);
        sl_object_names_clear(&names[true]);
        sl_object_names_clear(&names[false]);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(names__are_known_where_a_list_says_no_lengths),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK ||
        held_start(&fake, "/usr/bin/python3", "tests/keeper/dav_fake.py", NULL, NULL) != 0) {
        printf("Bail out! no server\n");
        return EXIT_FAILURE;
    }
    int status = check_run(cases, sizeof cases / sizeof *cases);
    (void)held_stop(&fake);
    return status;
}
