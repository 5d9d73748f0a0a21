/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What goes out with a film and what must not, where a story would need a build with pages, or a
 * machine of another name.
 */
#include "api/dishonest_member.h"
#include "home/issued_pages.h"

#define HOST_FILE "/proc/sys/kernel/hostname"
#define HOST      "anahitas-laptop"

static const char *host_name = HOST;
static const char *host; /* a file with it, which stands for the system's */

static int open_named(void *self, int dir, const char *path, int flags, mode_t mode,
                      uint64_t resolve)
{
    return world_os_open(self, dir, strcmp(path, HOST_FILE) == 0 ? host : path, flags, mode,
                         resolve);
}

static void put(const struct team *c, const char *name, const char *text)
{
    world_folders_to(&c->w, name);
    CHECK_EQ(folder_write(world_path(&c->w, name), text, strlen(text)), 0);
}

static sl_rc make(struct team *c, bool although, struct sl_release_made *ret)
{
    const struct sl_release_make job = { .at = world_at(&c->w, "maker"),
                                         .folder = world_path(&c->w, "night"),
                                         .film = "Night",
                                         .cut = "final",
                                         .although = although };
    struct world_os disk;

    (void)world_os_start(&disk);
    disk.fault.os.open = open_named;
    put(c, "host", host_name);
    host = world_path(&c->w, "host");
    struct sl *sl = world_start(&c->w, &disk.fault.os);
    return sl == NULL ? c->w.rc
                      : world_finish(&c->w, sl,
                                     sl_make_release(sl, &job, &(struct sl_sign_options){ 0 }, ret,
                                                     &c->w.err));
}

static void speak(struct team *c)
{
    struct sl *sl = world_start(&c->w, NULL);
    const struct sl_signers_job job = { .at = world_at(&c->w, "maker"),
                                        .out = world_path(&c->w, "given") };
    struct sl_signers_result got;

    team_must(c, world_finish(&c->w, sl, sl_signers_export_or_import(sl, &job, &got, &c->w.err)),
              "a voice");
}

/* The maker's home handed out this page, which another program made. */
static void hand_out(struct team *c, const char *page)
{
    SL_AUTO_CLEAR(buf) voice = sl_buf_upto(8192);
    struct inside in;

    inside_enter(&in, c, "maker");
    inside_must(&in, sl_file_read(in.sl, world_path(&c->w, "given/VOICE.txt"), "", &voice, &in.err),
                "the voice");
    inside_must(&in,
                sl_issued_page_store(in.o.home, in.o.vault->person, sl_buf_view(&voice),
                                     (struct sl_view){ (const uint8_t *)page, strlen(page) },
                                     &in.err),
                "the page");
    inside_leave(&in);
}

static void release__goes_out_with_the_page_that_was_handed_out(void) /* VOICE-6 */
{
    struct sl_release_made made = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    speak(&c);
    hand_out(&c, "the page that festivals have");
    put(&c, "night/night.mp4", "the film");
    put(&c, "night/voice.html", "another page");
    CHECK_EQ(make(&c, false, &made), SL_E_USAGE);
    CHECK(world_said(&c.w, "'voice.html' in the film's folder is not your page"));
    CHECK_EQ(unlink(world_path(&c.w, "night/voice.html")), 0);
    CHECK_EQ(make(&c, false, &made), SL_E_RETRY);
    CHECK_EQ(made.files, 4); /* the film, the page, VOICE.txt and READ-ME.txt */
    put(&c, "page", "the page that festivals have");
    CHECK(world_same_bytes(world_path(&c.w, "page"), world_path(&c.w, "night/voice.html")));
    team_end(&c);
}

static void release__names_this_machine_to_nobody(void) /* RELEASE-2 */
{
    struct sl_release_made made = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    speak(&c);
    put(&c, "night/night.mp4", "encoded on " HOST " by somebody");
    CHECK_EQ(make(&c, false, &made), SL_E_REFUSED);
    CHECK(world_said(&c.w, "'night.mp4' contains '" HOST "' at byte 11: the name of this machine"));
    CHECK(!world_is_there(&c.w, "night/RELEASE.txt"));
    CHECK_EQ(make(&c, true, &made), SL_E_RETRY);
    CHECK(world_said(&c.w, "contains '" HOST "'"));
    team_end(&c);
}

/* What every release says is no sign of who wrote it, though a machine may be called so. */
static void release__finds_nobody_in_its_own_words(void) /* RELEASE-2 */
{
    struct sl_release_made made = { 0 };
    struct team c;

    team_whole(&c, 2, 3);
    speak(&c);
    hand_out(&c, "a page made with safelight");
    put(&c, "night/night.mp4", "the film");
    host_name = "safelight";
    CHECK_EQ(make(&c, false, &made), SL_E_RETRY);
    host_name = HOST;
    team_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(release__goes_out_with_the_page_that_was_handed_out),
        CASE(release__names_this_machine_to_nobody),
        CASE(release__finds_nobody_in_its_own_words),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
