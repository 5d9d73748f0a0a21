/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight mount: shows the footage that this home can read as a read-only file system, until it
 * is stopped.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cmd_mount_help(void)
{
    return _("browse the footage as files, without restoring it\n"
             "\n"
             "usage: safelight mount DIR\n"
             "\n"
             "DIR is an empty folder. It will show the lockers that this key folder can read,\n"
             "their rolls, and the files from the cards. Any program can open and play them.\n"
             "Only the data that is read is fetched, and no clip is written to disk. Other\n"
             "users of this machine cannot see the files, and nobody can change them.\n"
             "\n"
             "To stop, press Ctrl-C or run `fusermount3 -u DIR`. New rolls appear the next\n"
             "time you mount. After a crash, run the same command again.\n"
             "\n"
             "Data that cannot be fetched causes a read error, never wrong bytes. Only restore\n"
             "verifies a complete file against what the camera wrote. Over a slow connection,\n"
             "proxy clips play but large clips do not.\n");
}

struct mount_context {
    struct sl_cli *cli;
    const char *dir;
};

static sl_rc print_mounted_summary(void *ctx, uint64_t lockers, uint64_t rolls, struct sl_err *err)
{
    const struct mount_context *m = ctx;
    struct sl_cli_out *o = &m->cli->out;

    sl_cli_print(o, _("%s is mounted (rolls: %llu, lockers: %llu); press Ctrl-C to stop\n"),
                 sl_cli_escape(m->dir).text, (unsigned long long)rolls,
                 (unsigned long long)lockers);
    struct sl_json_writer *writer = sl_cli_json_begin(o, "mount");
    sl_cli_json_name(writer, "dir", "dir64", m->dir);
    sl_json_put_u64(writer, "lockers", lockers);
    sl_json_put_u64(writer, "rolls", rolls);
    return sl_cli_flush(o, err);
}

sl_rc sl_cmd_mount(struct sl_cli *c, struct sl_err *err)
{
    struct mount_context m = { .cli = c };
    struct sl_mount job = { .ready = print_mounted_summary, .ctx = &m };

    SL_TRY(sl_cli_parse_common_options(c, err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "DIR", &m.dir, err));
    job.tree.at = c->at;
    job.dir = m.dir;
    return sl_mount_serve(c->sl, &job, err);
}
