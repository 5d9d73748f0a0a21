/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A step of the checklist is killed before each change to a file name in turn. Whatever is left, no
 * kit can be made before the call, and repeating the step leads on to a production that works.
 */
#include <stdatomic.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "checklist/checklist.h"
#include "context/library_state.h"
#include "sample.h"

#define SHORT_STRIDE 5u

#define KILLED 9

static struct sl_os os;
static atomic_int changes_left; /* negative: no limit */
static char work[] = "/var/tmp/safelight-checklist-XXXXXX";

static void count_change(void)
{
    if (changes_left-- == 0)
        _exit(KILLED);
}

static int counted_rename(void *self, int dir, const char *from, int to_dir, const char *to,
                          bool replace)
{
    count_change();
    return sl_os_real()->renameat(self, dir, from, to_dir, to, replace);
}

static int counted_link(void *self, int dir, const char *from, int to_dir, const char *to)
{
    count_change();
    return sl_os_real()->linkat(self, dir, from, to_dir, to);
}

static int counted_unlink(void *self, int dir, const char *path, int flags)
{
    if (flags == 0)
        count_change();
    return sl_os_real()->unlinkat(self, dir, path, flags);
}

/* A kill loses nothing that a sync would save. */
static int no_sync(void *, int)
{
    return 0;
}

static void shell(const char *command)
{
    const char *const argv[] = { "sh", "-c", command, NULL };

    CHECK_EQ(os.run(os.self, argv, NULL), 0);
}

static struct sl *sl;
static struct sl_err err;

static struct sl_key_location home(const char *path)
{
    return (struct sl_key_location){ .key_folder = path, .from.fd = -1, .no_passphrase = true };
}

static void step(struct sl_checklist_job job)
{
    SL_AUTO_FREE(checklist_report) *report = NULL;

    job.at = home("director");
    const sl_rc rc = sl_checklist_run(sl, &job, &report, &err);
    if (rc != SL_OK)
        printf("# step %d: %s\n", (int)job.action, err.text);
    CHECK_EQ(rc, SL_OK);
}
#define STEP(what, ...)                                                                            \
    step((struct sl_checklist_job){ .action = SL_CHECKLIST_##what, __VA_ARGS__ })

static sl_rc make_kit(bool before_acceptance)
{
    const struct sl_kit_make job = { .at = home("director"),
                                     .lockers = (const char *[]){ "camera" },
                                     .locker_count = 1,
                                     .out = "set.kit",
                                     .new_no_passphrase = true,
                                     .before_acceptance = before_acceptance };
    struct sl_kit_made made;

    return sl_kit_make(sl, &job, &made, &err);
}

static void add_person(const char *name, const char *role)
{
    const struct sl_person_new job = { .at = home(name), .name = name, .out = "contact" };
    struct sl_contact_shown shown;

    CHECK_EQ(sl_contact_make_file(sl, &job, &shown, &err), SL_OK);
    STEP(PERSON, .subject = name, .role = role);
    STEP(TAKE, .subject = "contact");
    CHECK_EQ(unlink("contact"), 0);
}

static void plan(void)
{
    char spec[sizeof work + 8];

    shell("rm -rf ./* && mkdir a b");
    STEP(START, .subject = "night", .situation = "abroad");
    for (const char *disk = "ab"; *disk != '\0'; disk++) {
        (void)snprintf(spec, sizeof spec, "%c=%s/%c", *disk, work, *disk);
        STEP(KEEPER, .subject = spec);
    }
    add_person("ana", "trustee");
    add_person("ed", "editor");
}

static void invite_and_call(const char *name, bool trustee)
{
    const struct sl_accept job = { .at = home(name), .invitation = "letter", .trustee = trustee };
    struct sl_accepted seen;

    STEP(MESSAGE, .subject = name, .out = "letter");
    CHECK_EQ(sl_accept_invitation(sl, &job, NULL, &seen, &err), SL_OK);
    STEP(CONFIRM, .subject = name, .code = seen.code);
    CHECK_EQ(unlink("letter"), 0);
}

/* Returns false if the step ended before that change. */
static bool killed_at(enum sl_checklist_action action, int change)
{
    int status = 0;

    (void)fflush(stdout);
    const pid_t child = fork();
    if (child == 0) {
        changes_left = change;
        step((struct sl_checklist_job){ .action = action });
        _exit(check_failures > 0);
    }
    CHECK_EQ(waitpid(child, &status, 0), child);
    CHECK(status == 0 || WEXITSTATUS(status) == KILLED);
    return WEXITSTATUS(status) == KILLED;
}

static void kill_everywhere(enum sl_checklist_action action)
{
    int change = (int)sample_first(0, SHORT_STRIDE);

    for (bool killed = true; killed && check_failures == 0;
         change += (int)sample_size(1, SHORT_STRIDE)) {
        plan();
        if (action == SL_CHECKLIST_RESTART)
            STEP(CREATE, .proxy = NULL);
        killed = killed_at(action, change);
        CHECK(make_kit(true) != SL_OK);
        step((struct sl_checklist_job){ .action = action });
        STEP(CREATE, .proxy = NULL);
        invite_and_call("ed", false);
        invite_and_call("ana", true);
        CHECK_EQ(make_kit(false), SL_OK);
    }
    printf("# %d points\n", change);
    CHECK(change > 10);
}

static void create__can_be_killed_anywhere(void)
{
    kill_everywhere(SL_CHECKLIST_CREATE);
}

static void restart__can_be_killed_anywhere(void)
{
    kill_everywhere(SL_CHECKLIST_RESTART);
}

int main(void)
{
    static const struct check_case cases[] = { CASE(create__can_be_killed_anywhere),
                                               CASE(restart__can_be_killed_anywhere) };

    os = *sl_os_real();
    os.renameat = counted_rename;
    os.linkat = counted_link;
    os.unlinkat = counted_unlink;
    os.fsync = os.syncfs = no_sync;
    changes_left = -1;
    if (mkdtemp(work) == NULL || chdir(work) != 0 ||
        sl_library_start_with_os(&os, &(struct sl_callbacks){ 0 }, &sl, &err) != SL_OK)
        return EXIT_FAILURE;
    const int status = check_run(cases, sizeof cases / sizeof *cases);
    shell("rm -rf ./*");
    sl_end(sl);
    return rmdir(work) == 0 ? status : EXIT_FAILURE;
}
