/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A folder with one byte changed, each in its turn: in the list, its signature, the filed voice and
 * the film. The check refuses every one; so does the stock tool that covers it.
 */
#include "release_fixture.h"
#include "sample.h"

#define SHORT_STRIDE 7u

#define FILM_BYTES 100u
#define VERIFY     "ssh-keygen -Y verify -f VOICE.txt -I 1 -n safelight "

static char folder[FOLDER_TEXT];
static struct sl *sl;

static sl_rc check(struct sl_release_checked *ret)
{
    char voice[FOLDER_TEXT + 16];
    struct sl_release_check job = { .folder = folder, .signers_file = voice };

    released_file(folder, voice);
    sl_rc rc = sl_check_release(sl, &job, ret, NULL);
    (void)unlink(voice);
    return rc;
}

/* What a line of sh prints, run in the folder. */
static int run(const char *line, struct sl_buf *said)
{
    const struct sl_os *os = sl_os_real();
    char whole[FOLDER_TEXT + 1024];
    const char *const argv[] = { "sh", "-c", whole, NULL };

    (void)snprintf(whole, sizeof whole, "cd %s && { %s; } 2>/dev/null", folder, line);
    return os->run(os->self, argv, said);
}

/* Change each byte of a file, one at a time: the check says `rc`, or `other`. Each changed file is
 * left beside it as NAME-N, for stock tools. White space, dashes and the signs that fill up a
 * signature mean nothing: mail changes them. */
static void change_each(const char *name, bool solid, sl_rc rc, sl_rc other)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(8192);
    struct sl_release_checked got;
    uint8_t bytes[4096];
    char copy[64];

    FILE *f = fopen(folder_path(folder, name), "rbe");
    CHECK(f != NULL);
    if (f == NULL)
        return;
    CHECK_EQ(sl_buf_put(&file, view_of(bytes, fread(bytes, 1, sizeof bytes, f)), NULL), SL_OK);
    (void)fclose(f);
    const unsigned stride = file.len > FILM_BYTES ? sample_size(1, SHORT_STRIDE) : 1;
    for (size_t i = sample_first(0, stride); i < file.len; i += stride) {
        if (solid && strchr("\n -=", file.at[i]) != NULL)
            continue;
        file.at[i] ^= 1;
        released_write(folder, name, sl_buf_view(&file));
        sl_rc have = check(&got);
        if (have != rc && have != other)
            printf("# byte %zu of %s: %d, '%s'\n", i, name, (int)have, got.sentence);
        CHECK(have == rc || have == other);
        (void)snprintf(copy, sizeof copy, "%s-%zu", name, i);
        released_write(folder, copy, sl_buf_view(&file));
        file.at[i] ^= 1;
    }
    released_write(folder, name, sl_buf_view(&file));
    CHECK_EQ(check(&got), SL_OK);
}

static void changed_byte__of_the_film_is_refused_by_sha256sum_and_here(void)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(4096);

    released_put(folder, FILM_BYTES);
    change_each("b.mp4", false, SL_E_BROKEN, SL_E_BROKEN);
    CHECK_EQ(run("sha256sum --quiet --strict -c RELEASE.txt", NULL), 0);
    CHECK_EQ(run("d=$(sed -n 's/ *b.mp4$//p' RELEASE.txt); for f in b.mp4-*; do echo \"$d  $f\"; "
                 "done | LC_ALL=C sha256sum -c | sort -t: -k2 | cut -d: -f2 | uniq -c; rm b.mp4-*",
                 &said),
             0);
    CHECK_EQ(sl_buf_put(&said, view_of("", 1), NULL), SL_OK);
    CHECK(strstr((const char *)said.at, "100  FAILED\n") != NULL);
    CHECK(strstr((const char *)said.at, "OK") == NULL);
}

/* What ssh-keygen says of changed signatures stands in tests/signing/test_stock.c. */
static void changed_byte__of_list_and_signature_is_refused_by_ssh_keygen_and_here(void)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(4096);

    released_put(folder, FILM_BYTES);
    change_each("RELEASE.txt", false, SL_E_REFUSED, SL_E_REFUSED);
    change_each("RELEASE.1.sig", true, SL_E_REFUSED, SL_E_BROKEN);
    if (run("command -v ssh-keygen", NULL) != 0)
        return check_skip("ssh-keygen is not installed");
    CHECK_EQ(run(VERIFY "-s RELEASE.1.sig <RELEASE.txt", NULL), 0);
    CHECK_EQ(run("rm RELEASE.1.sig-*; for f in RELEASE.txt-*; do " VERIFY
                 "-s RELEASE.1.sig <$f >&2 && echo $f; done; rm RELEASE.txt-*",
                 &said),
             0);
    CHECK_EQ(said.len, 0);
}

/* VOICE-3: ssh-keygen does not notice another `need`; the digits do, as sha256sum prints them. */
static void changed_byte__of_the_voice_is_refused_here_and_has_other_digits(void)
{
    SL_AUTO_CLEAR(buf) said = sl_buf_upto(4096);

    released_put(folder, FILM_BYTES);
    change_each("VOICE.txt", false, SL_E_USAGE, SL_E_REFUSED); /* a key is another then */
    CHECK_EQ(run("sha256sum VOICE.txt* | cut -c-32 | sort | uniq -d; rm VOICE.txt-*", &said), 0);
    CHECK_EQ(said.len, 0);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(changed_byte__of_the_film_is_refused_by_sha256sum_and_here),
        CASE(changed_byte__of_list_and_signature_is_refused_by_ssh_keygen_and_here),
        CASE(changed_byte__of_the_voice_is_refused_here_and_has_other_digits),
    };
    struct sl_callbacks quiet = { 0 };

    speakers_start();
    folder_new(NULL, folder);
    CHECK_EQ(sl_library_start_with_os(sl_os_real(), &quiet, &sl, NULL), SL_OK);
    int rc = check_run(cases, sizeof cases / sizeof *cases);
    sl_end(sl);
    folder_remove(folder);
    return rc;
}
