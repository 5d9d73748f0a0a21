/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Setup on a simulated Windows laptop. D: is a partition of the system's eMMC disk, E: is a second
 * built-in disk, G: is a cloud drive, and the other letters are USB disks.
 */
#include "base/disk_kind.h"
#include "check.h"
#include "checklist/checklist.h"
#include "cli/cmd.h"
#include "cli/init_questions.h"
#include "context/library_state.h"
#include "fake/plugged_disks.h"
#include "user_files/private_path.h"

static struct sl_os os;
static struct sl_cli cli;
static struct sl_cli_init_plan plan;
static char top[FOLDER_TEXT], home[FOLDER_TEXT + 8], shown[16384];
static const char *typed;

static char drive_of(int fd)
{
    char link[32], path[FOLDER_TEXT * 4] = "";

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    CHECK(readlink(link, path, sizeof path - 1) > 0);
    const char *media = strstr(path, "/media/");
    return *(media != NULL ? media + strlen("/media/") : "C");
}

static int name_disks(void *, int fd, char ret[SL_OS_DISK_TEXT])
{
    const char drive = drive_of(fd);

    (void)snprintf(ret, SL_OS_DISK_TEXT, "%c", drive == 'G' ? '\0' : drive == 'D' ? 'C' : drive);
    return 0;
}

static int describe_drive(void *, int fd, struct sl_os_space *ret)
{
    *ret = (struct sl_os_space){ .free_bytes = 2000000000,
                                 .total_bytes = 2000000000,
                                 .removable = strchr("EG", drive_of(fd)) == NULL,
                                 .windows = true };
    return 0;
}

static ssize_t show(void *self, int fd, const void *from, size_t count)
{
    const size_t used = strlen(shown);

    if (fd != 2)
        return sl_os_real()->write(self, fd, from, count);
    (void)snprintf(shown + used, sizeof shown - used, "%.*s", (int)count, (const char *)from);
    return (ssize_t)count;
}

static void show_message(void *, enum sl_level, const char *text)
{
    (void)show(NULL, 2, text, strlen(text));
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

static void begin(const char *drives)
{
    os = *sl_os_real();
    os.disk_names = name_disks;
    os.space = describe_drive;
    os.write = show;
    os.read = type;
    os.wait_ready = always_ready;
    os.cannot_bypass_cache = true;
    folder_new(NULL, top);
    plugged_begin(&os, top);
    plugged_make(SL_DISK_KIND_SYSTEM_PATH);
    for (char path[] = "/media/?"; *drives != '\0'; drives++) {
        path[sizeof path - 2] = *drives;
        plugged_add(path, "disk");
    }
    (void)snprintf(home, sizeof home, "%s/home", top);
    cli = (struct sl_cli){ .at = { .key_folder = home, .from.fd = -1, .no_passphrase = true } };
    sl_cli_out_init(&cli.out, &os, false);
    cli.out.columns = 200;
    shown[0] = '\0';
    CHECK_EQ(sl_library_start_with_os(&os, &(struct sl_callbacks){ .message = show_message },
                                      &cli.sl, NULL),
             SL_OK);
}

static void end(void)
{
    sl_end(cli.sl);
    folder_remove(top);
}

/* The questions: trustees, key, its copy, keepers, their names, losses, name, confirmation. */
static sl_rc answer(const char *drives, const char *answers)
{
    struct sl_err err = { 0 };

    begin(drives);
    typed = answers;
    plan = (struct sl_cli_init_plan){ .job.dry_run = true };
    const sl_rc rc = sl_cli_init_ask_plan(&cli, &plan, &err);
    end();
    return rc;
}

static void init__suggests_only_external_disks(void)
{
    CHECK_EQ(answer("DEGHIJ", "\n\n\n\n\n\n\nyes\n"), SL_OK);
    CHECK(strcmp(plan.home, "/media/H/safelight") == 0 && plan.copy_disk[0] == '\0');
    CHECK(plan.job.keeper_count == 2 && strcmp(plan.keepers[0], "I=/media/I") == 0);
    CHECK(strstr(shown, "built into this computer") != NULL &&
          strstr(shown, "no physical disk") != NULL);
}

static void init__refuses_the_system_disk_for_both_keys(void)
{
    CHECK_EQ(answer("DEHIJ", "\n1\n3\n1\n2\n\n\n\n\nyes\n"), SL_OK);
    CHECK(strcmp(plan.home, "/media/H/safelight") == 0 && strcmp(plan.copy_disk, "/media/E") == 0);
}

static void init__makes_no_plan_under_which_no_card_is_safe(void)
{
    CHECK_EQ(answer("DEHI", "\n\n\n"), SL_E_MISSING);
    /* One USB disk is refused, and so is "any 2 of 4" with two. */
    CHECK_EQ(answer("DEHIJ", "\n\n\n1 2 4\n1 2 4 5\n\n2\n\n\nyes\n"), SL_OK);
    CHECK(plan.job.keeper_count == 4 && plan.job.need == 1);
    CHECK_EQ(answer("DEHIJK", "\n\n0\n1 2 4 5 6\n\n\n\nyes\n"), SL_OK);
    CHECK(plan.job.keeper_count == 5 && plan.job.need == 1);
}

static void init__offers_a_tenth_disk(void)
{
    CHECK_EQ(answer("HIJKLMNOPQ", "\n\n\n9 10\n\n\n\nyes\n"), SL_OK);
    CHECK(plan.job.keeper_count == 2 && strcmp(plan.keepers[1], "Q=/media/Q") == 0);
}

static void checklist__waits_for_two_disks_that_unplug(void)
{
    static const char *const subjects[] = { "film",       "d=/media/D", "e=/media/E",
                                            "h=/media/H", "i=/media/I", "j=/media/J" };

    begin("DEHIJ");
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++) {
        SL_AUTO_FREE(checklist_report) *report = NULL;
        struct sl_err err = { 0 };
        const struct sl_checklist_job job = { .at = cli.at,
                                              .action =
                                                  i == 0 ? SL_CHECKLIST_START : SL_CHECKLIST_KEEPER,
                                              .subject = subjects[i],
                                              .situation = "alone" };
        shown[0] = '\0';
        CHECK_EQ(sl_checklist_run(cli.sl, &job, &report, &err), SL_OK);
        CHECK_EQ(report->create_missing[0] == NULL, i >= 4);
        CHECK_EQ(report->need, 1);
        CHECK_EQ(strstr(shown, "cannot be unplugged") != NULL, i == 1 || i == 2);
    }
    end();
}

static void built_in_keeper__counts_where_reads_bypass_the_cache(void)
{
    begin("E");
    CHECK(sl_disk_kind_never_counts(&os, "/media/E"));
    os.cannot_bypass_cache = false;
    CHECK(!sl_disk_kind_never_counts(&os, "/media/E"));
    end();
}

static void output_on_a_drive_without_a_disk__gets_a_warning(void)
{
    begin("GH");
    CHECK(sl_private_path_check(cli.sl, "/media/H/new", NULL) == SL_OK && shown[0] == '\0');
    CHECK_EQ(sl_private_path_check(cli.sl, "/media/G/My Drive/new", NULL), SL_OK);
    CHECK(strstr(shown, "no physical disk") != NULL);
    end();
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(init__suggests_only_external_disks),
        CASE(init__refuses_the_system_disk_for_both_keys),
        CASE(init__makes_no_plan_under_which_no_card_is_safe),
        CASE(init__offers_a_tenth_disk),
        CASE(checklist__waits_for_two_disks_that_unplug),
        CASE(built_in_keeper__counts_where_reads_bypass_the_cache),
        CASE(output_on_a_drive_without_a_disk__gets_a_warning),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
