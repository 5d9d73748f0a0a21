/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A film's folder on a disk that is pulled while it is checked: no verdict on the film, whatever
 * the system says of a disk that is gone.
 */
#include <errno.h>
#include <fcntl.h>

#include "publish/release_folder.h"
#include "release_fixture.h"

#define FILM_BYTES ((size_t)3 << 20)

static char folder[FOLDER_TEXT];

/* ---- a disk that is pulled ---- */

static struct pulled { /* after so many calls that reach the disk */
    unsigned after, calls;
    bool hides; /* names are gone, as on FAT; else every call fails */
} pulled;

static bool is_gone(void)
{
    return pulled.after > 0 && ++pulled.calls >= pulled.after;
}

static int open_gone(void *self, int dir, const char *path, int flags, mode_t mode,
                     uint64_t resolve)
{
    const struct sl_os *os = sl_os_real();

    (void)self;
    if (dir == SL_OS_CWD || !is_gone())
        return os->open(os->self, dir, path, flags, mode, resolve);
    errno = pulled.hides && (flags & O_DIRECT) == 0 ? ENOENT : EIO;
    return -1;
}

static ssize_t preadv_gone(void *self, int fd, const struct iovec *to, int count, off_t at)
{
    const struct sl_os *os = sl_os_real();

    (void)self;
    if (!is_gone())
        return os->preadv(os->self, fd, to, count, at);
    errno = EIO;
    return -1;
}

/* ---- what is said of it ---- */

static sl_rc check(unsigned after, bool hides, struct sl_release_checked *ret)
{
    struct sl_os os = *sl_os_real();
    struct sl_callbacks quiet = { 0 };
    struct sl_err err = { 0 };
    struct sl *sl = NULL;
    char voice[FOLDER_TEXT + 16];
    struct sl_release_check job = { .folder = folder, .signers_file = voice };

    released_file(folder, voice);
    os.open = open_gone;
    os.preadv = preadv_gone;
    pulled = (struct pulled){ .after = after, .hides = hides };
    CHECK_EQ(sl_library_start_with_os(&os, &quiet, &sl, &err), SL_OK);
    sl_rc rc = sl_check_release(sl, &job, ret, &err);
    (void)unlink(voice);
    CHECK((rc == SL_OK) == (err.text[0] == '\0'));
    sl_end(sl);
    return rc;
}

static void pulled_disk__gives_no_verdict(void)
{
    struct sl_release_checked got;

    released_put(folder, FILM_BYTES);
    for (int hides = 0; hides < 2; hides++) {
        unsigned after = 1;
        for (; after < 200; after++) {
            sl_rc rc = check(after, hides != 0, &got);
            if (rc == SL_OK)
                break;
            CHECK(rc == SL_E_RETRY || rc == SL_E_SYSTEM);
            CHECK(got.sentence[0] == '\0' && got.film[0] == '\0');
        }
        CHECK(after > 5 && after < 200);
        CHECK(strstr(got.sentence, "All 2 files are intact. 1 file here") != NULL);
    }
}

/* RELEASE-5 */
static void missing_file__is_told_from_a_disk_that_is_gone(void)
{
    struct sl_release_checked got;
    char path[FOLDER_TEXT * 2];

    released_put(folder, FILM_BYTES);
    (void)snprintf(path, sizeof path, "%s/a.mp4", folder);
    CHECK_EQ(remove(path), 0);
    CHECK_EQ(check(0, false, &got), SL_E_BROKEN);
    CHECK_EQ(got.altered, 1);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(pulled_disk__gives_no_verdict),
        CASE(missing_file__is_told_from_a_disk_that_is_gone),
    };

    speakers_start();
    folder_new(NULL, folder);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    folder_remove(folder);
    return rc;
}
