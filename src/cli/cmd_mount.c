/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight mount: shows the footage that this home can read as a read-only file system, until it
 * is stopped.
 */
#include "base/say.h"
#include "cli/cmd.h"

const char *sl_cli_mount_page(void)
{
    return _("look at the film as files, without fetching it\n"
             "\n"
             "usage: safelight mount DIR\n"
             "\n"
             "DIR is an empty folder. In it lie the lockers that this home may read, in these\n"
             "their rolls, and in these the files of the cards. Any program opens and plays\n"
             "them. Only what it reads is fetched, and no clip is written to a disk. Nobody\n"
             "else on this machine sees it, and nobody can change anything in it.\n"
             "\n"
             "Ctrl-C ends it, and so does: fusermount3 -u DIR. Rolls that arrive meanwhile\n"
             "are there when you mount again. After a crash type the same line again.\n"
             "\n"
             "What cannot be had is an error, never wrong bytes. Whether a whole file is what\n"
             "the camera wrote only restore tells. Over a slow line small copies play, and\n"
             "large clips do not.\n");
}

struct mounting {
    struct sl_cli *cli;
    const char *dir;
};

static sl_rc ready(void *who, uint64_t lockers, uint64_t rolls, struct sl_err *err)
{
    const struct mounting *m = who;
    struct sl_cli_out *o = &m->cli->out;

    sl_cli_print(o, _("%s shows rolls: %llu, lockers: %llu; Ctrl-C ends it\n"),
                 sl_cli_show(m->dir).text, (unsigned long long)rolls, (unsigned long long)lockers);
    struct sl_json_pen *pen = sl_cli_pen(o, "mount");
    sl_cli_pen_name(pen, "dir", "dir64", m->dir);
    sl_json_u64(pen, "lockers", lockers);
    sl_json_u64(pen, "rolls", rolls);
    return sl_cli_flush(o, err);
}

sl_rc sl_cli_mount(struct sl_cli *c, struct sl_err *err)
{
    struct mounting m = { .cli = c };
    struct sl_mount job = { .ready = ready, .who = &m };

    SL_TRY(sl_cli_read(c, NULL, err));
    SL_TRY(sl_cli_words(c, 1, 1, "DIR", &m.dir, err));
    job.look.at = c->at;
    job.dir = m.dir;
    return sl_mount_serve(c->sl, &job, err);
}
