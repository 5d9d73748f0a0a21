/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Choosing among the kits and key folders on connected disks.
 */
#include "cli/find_keys.h"

#include "check.h"
#include "cli/cmd.h"
#include "context/library_state.h"
#include "fake/plugged_disks.h"

#define KEY_COUNT 12u

static struct sl_os os;
static struct sl_cli cli;
static char top[FOLDER_TEXT], shown[4096];
static const char *typed;

/* The menu appears only if standard input is a terminal. */
int isatty(int fd)
{
    return fd == 0;
}

static ssize_t show(void *, int, const void *from, size_t count)
{
    const size_t used = strlen(shown);

    (void)snprintf(shown + used, sizeof shown - used, "%.*s", (int)count, (const char *)from);
    return (ssize_t)count;
}

static ssize_t type(void *self, int fd, void *to, size_t count)
{
    if (fd != 0)
        return sl_os_real()->read(self, fd, to, count);
    if (*typed == '\0')
        return 0;
    *(char *)to = *typed++;
    return 1;
}

static int always_ready(void *, int, bool, unsigned)
{
    return 1;
}

static void begin(void)
{
    os = *sl_os_real();
    os.write = show;
    os.read = type;
    os.wait_ready = always_ready;
    folder_new(NULL, top);
    plugged_begin(&os, top);
    plugged_make("/mnt/home");
    plugged_add("/media/STICK", "vfat");
    cli = (struct sl_cli){ .at = { .key_folder = "/mnt/home" } };
    sl_cli_out_init(&cli.out, &os, false);
    shown[0] = '\0';
    CHECK_EQ(sl_library_start_with_os(&os, &(struct sl_callbacks){ 0 }, &cli.sl, NULL), SL_OK);
}

static void end(void)
{
    sl_end(cli.sl);
    folder_remove(top);
}

static void kit_menu__offers_every_kit(void)
{
    char path[FOLDER_TEXT], kit[SL_KIT_PATH_BYTES] = "", line[sizeof kit + 32];
    struct sl_err err = { 0 };

    begin();
    for (unsigned i = 1; i <= KEY_COUNT; i++) {
        (void)snprintf(path, sizeof path, "/media/STICK/camera-set%u.kit", i);
        CHECK_EQ(folder_write(plugged_path(path), "", 0), 0);
    }
    cli.out.stderr_is_tty = true;
    typed = "12\n";
    CHECK_EQ(sl_cli_choose_kit(&cli, NULL, kit, &err), SL_OK);
    (void)snprintf(line, sizeof line, "12. the kit '%s'", kit);
    CHECK(strstr(shown, line) != NULL);
    end();
}

static void suggested_commands__count_the_key_folders_that_do_not_fit(void)
{
    char path[FOLDER_TEXT], rest[32];
    struct sl_err err = { .rc = SL_E_MISSING };
    unsigned named = 0;

    begin();
    for (unsigned i = 1; i <= KEY_COUNT; i++) {
        (void)snprintf(path, sizeof path, "/media/STICK/productions/film%u", i);
        plugged_make(path);
        (void)snprintf(path, sizeof path, "/media/STICK/productions/film%u/vault.age", i);
        CHECK_EQ(folder_write(plugged_path(path), "", 0), 0);
    }
    CHECK_EQ(sl_cli_retry_with_plugged_home(&cli, &(struct sl_cli_command){ .name = "ls" }, &err),
             SL_E_MISSING);
    for (const char *line = err.text; (line = strstr(line + 1, "--production")) != NULL;)
        named++;
    (void)snprintf(rest, sizeof rest, "\n  and %u more", KEY_COUNT - named);
    CHECK(named > 0 && strstr(err.text, rest) != NULL);
    end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(kit_menu__offers_every_kit),
        CASE(suggested_commands__count_the_key_folders_that_do_not_fit),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
