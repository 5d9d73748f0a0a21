/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * scrub as a person meets it: copies in a folder of their own, numbered, of one date; what cannot
 * be copied is named, and the rest is done. Nothing half-written stays, whatever fails.
 */
#include <safelight.h>

#include "check.h"
#include "context/library_state.h"
#include "fake/folder.h"
#include "fake/os_fault.h"
#include "media/sandbox.h"

#define DATE 946684800

static char dir[FOLDER_TEXT];

struct seen {
    struct sl *sl;
    bool stops; /* after the first */
    size_t count;
    struct sl_scrubbed_file at[8];
};

static sl_rc see(void *who, const struct sl_scrubbed_file *file, struct sl_err *err)
{
    struct seen *s = who;

    (void)err;
    CHECK((file->why_not[0] == '\0') == (file->kind[0] != '\0'));
    s->at[s->count++ % 8] = *file;
    if (s->stops)
        sl_stop(s->sl);
    return SL_OK;
}

static bool can(void)
{
    const char *why =
        sl_media_sandbox_problem_text(sl_media_sandbox_check_ffmpeg_runs(sl_os_real()));

    if (why != NULL)
        check_skip(why);
    return why == NULL;
}

static const char *at(const char *name)
{
    return folder_path(dir, name);
}

static sl_rc scrub_on(const struct sl_os *os, const char *const *files, size_t count,
                      const char *out, struct seen *seen, struct sl_scrubbed *ret)
{
    const struct sl_scrub job = { .files = files, .file_count = count, .out = out };
    const struct sl_callbacks silent = { 0 };
    struct sl_err err = { 0 };

    CHECK_EQ(sl_library_start_with_os(os, &silent, &seen->sl, &err), SL_OK);
    sl_rc rc = sl_scrub_files(seen->sl, &job, see, seen, ret, &err);
    CHECK(rc == SL_OK || err.text[0] != '\0');
    sl_end(seen->sl);
    return rc;
}

static int names_in(const char *folder)
{
    DIR *d = opendir(folder);
    int count = 0;

    if (d == NULL)
        return -1;
    while (readdir(d) != NULL)
        count++;
    (void)closedir(d);
    return count - 2;
}

static void scrub__does_what_it_can_and_names_the_rest(void)
{
    if (!can())
        return;
    const char *const files[] = { strdup(at("missing")),   strdup(at("photo.jpg")),
                                  strdup(at("paper.pdf")), strdup(at("empty.mov")),
                                  strdup(at("")),          strdup(at("sound.ogg")) };
    static const char *const names[] = { "", "1.jpg", "", "", "", "2.m4a" };
    struct sl_scrubbed done;
    struct seen seen = { 0 };
    struct stat was, is;

    CHECK_EQ(stat(files[1], &was), 0);
    CHECK_EQ(scrub_on(sl_os_real(), files, 6, at("some"), &seen, &done), SL_E_MISSING);
    CHECK(done.made == 2 && done.left_out == 4 && seen.count == 6);
    for (size_t i = 0; i < 6; i++)
        CHECK(strcmp(seen.at[i].name, names[i]) == 0);
    CHECK(strstr(seen.at[2].why_not, "pdftoppm") != NULL);
    CHECK_EQ(names_in(at("some")), 2);
    CHECK(stat(at("some/1.jpg"), &is) == 0 && is.st_mtime == DATE);
    CHECK(stat(at("some/2.m4a"), &is) == 0 && is.st_mtime == DATE);
    CHECK(stat(files[1], &is) == 0 && is.st_mtime == was.st_mtime && is.st_size == was.st_size);
    for (size_t i = 0; i < 6; i++)
        free((void *)(uintptr_t)files[i]);
}

static void scrub__wants_a_folder_of_its_own(void)
{
    const char *const photo = at("photo.jpg");
    struct sl_scrubbed done;
    struct seen seen = { 0 };
    int before = names_in(dir);

    if (!can())
        return;
    CHECK_EQ(scrub_on(sl_os_real(), &photo, 1, dir, &seen, &done), SL_E_USAGE);
    CHECK(scrub_on(sl_os_real(), &photo, 1, photo, &seen, &done) != SL_OK);
    CHECK_EQ(scrub_on(sl_os_real(), &photo, 1, NULL, &seen, &done), SL_E_USAGE);
    CHECK(seen.count == 0 && names_in(dir) == before);
}

/* A full disk, or one that fails, at each step of a copy. */
static void scrub__leaves_nothing_half_written(void)
{
    static const struct {
        enum fault_call call;
        uint64_t at;
    } steps[] = { { CALL_WRITE, 1 },    { CALL_PWRITEV, 1 },  { CALL_FSYNC, 1 },
                  { CALL_FUTIMENS, 1 }, { CALL_RENAMEAT, 1 }, { CALL_FSYNC, 2 } };
    static struct os_fault f;
    struct sl_scrubbed done;

    if (!can())
        return;
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        const char *const sound = at("sound.ogg");
        struct seen seen = { 0 };
        os_fault_start(&f, FAULT_BIT(steps[i].call), FAULT_ERRNO, steps[i].at, ENOSPC);
        CHECK_EQ(scrub_on(&f.os, &sound, 1, at("full"), &seen, &done), SL_E_SYSTEM);
        CHECK(os_fault_hit(&f) && done.made == 0 && seen.count == 1);
        CHECK_EQ(names_in(at("full")), -1);
    }
}

static void scrub__stops_when_asked(void)
{
    const char *const files[] = { at("photo.jpg"), at("sound.ogg") };
    struct sl_scrubbed done;
    struct seen seen = { .stops = true };

    if (!can())
        return;
    CHECK_EQ(scrub_on(sl_os_real(), files, 2, at("stopped"), &seen, &done), SL_E_CANCELLED);
    CHECK(done.made == 1 && names_in(at("stopped")) == 1);
}

static void make_files(void)
{
    char command[1024];
    const char *const argv[] = { "sh", "-c", command, NULL };

    (void)snprintf(
        command, sizeof command,
        "cd '%s' && ffmpeg -v error -f lavfi -i testsrc=s=64x48 -frames:v 1 photo.jpg && "
        "ffmpeg -v error -f lavfi -i sine=d=0.5 sound.ogg && : >empty.mov && "
        "echo '%%PDF-1.4' >paper.pdf",
        dir);
    CHECK_EQ(sl_os_real()->run(NULL, argv, NULL), 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(scrub__does_what_it_can_and_names_the_rest),
        CASE(scrub__wants_a_folder_of_its_own),
        CASE(scrub__leaves_nothing_half_written),
        CASE(scrub__stops_when_asked),
    };

    folder_new(NULL, dir);
    make_files();
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    folder_remove(dir);
    return rc;
}
