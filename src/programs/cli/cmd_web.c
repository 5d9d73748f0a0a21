/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight web: opens the window, the graphical interface for people who do not use a terminal.
 */
#include <safelight.h>

#include <stdlib.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/serve.h"

#define PORT_MAX   65535u
#define IDLE_MAX_S 86400u

const char *sl_cmd_web_help(void)
{
    return _("open the window, to back up a card with one click\n"
             "\n"
             "usage: safelight web [KIT | CARD] [--print] [--port N] [--alone SECONDS]\n"
             "       safelight web --practice [--print] [--port N]\n"
             "\n"
             "The desktop icon runs this command. In the window you can offload cards, create\n"
             "a production, play the footage, and see what one raid would take. For each task,\n"
             "the window runs safelight and shows the result. KIT is the kit to write with.\n"
             "\n"
             "The window is a separate Chromium or Firefox instance that keeps everything in\n"
             "memory. Closing it does not stop an offload: run safelight web again to see the\n"
             "progress. Other machines and other user accounts cannot connect to it.\n"
             "\n"
             "      --practice       try it with sample footage, on simulated disks\n"
             "      --print          open no window; print a single-use address for your own\n"
             "                       browser, which may store footage on the disk\n"
             "      --port N         listen on port N (default: any free port)\n"
             "      --alone SECONDS  ask for the passphrase again after this long without a\n"
             "                       click (default: 600); a running backup continues\n");
}

static const char *getenv_nonempty(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

static sl_rc print_url(void *ctx, const char *address, struct sl_err *err)
{
    sl_cli_print(ctx, "%s\n", address);
    return sl_cli_flush(ctx, err);
}

static sl_rc print_one_time_window_url(void *ctx, const char *address, struct sl_err *err)
{
    sl_cli_warn(ctx, NULL, "%s",
                _("the address below opens the window only once; your browser keeps it in its "
                  "history, and may store played footage on the disk"));
    return print_url(ctx, address, err);
}

/* A user who started the program from its icon has no terminal, so the error appears as a desktop
 * notification. */
static void notify_desktop_of_error(const struct sl_os *os, const struct sl_err *err)
{
    const char *const argv[] = { "notify-send", "--urgency=critical", "--icon=safelight",
                                 "--",          "Safelight",          err->text,
                                 NULL };
    const struct sl_os_start_args start = { .argv = argv, .discard_stderr = true };
    SL_AUTO_CHILD child = { 0 };

    if (sl_child_start(os, &start, &child) == 0)
        (void)sl_child_wait(&child, 5000);
}

sl_rc sl_cmd_web(struct sl_cli *c, struct sl_err *err)
{
    struct sl_web job = { .program = c->argv[-c->args_before_command - 1],
                          .runtime = getenv_nonempty("XDG_RUNTIME_DIR"),
                          .person = c->user_dir,
                          .path = getenv_nonempty("PATH"),
                          .display = getenv_nonempty("DISPLAY") != NULL ||
                                     getenv_nonempty("WAYLAND_DISPLAY") != NULL,
                          .ctx = &c->out };
    struct sl_web_done result = { 0 };
    bool print_only = false;
    const struct sl_cli_option options[] = {
        { "practice", .flag = &job.practice },
        { "print", .flag = &print_only },
        { "port", .number = &job.port, .max = PORT_MAX },
        { "alone", .number = &job.alone_s, .max = IDLE_MAX_S },
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[KIT | CARD]", &job.given, err));
    SL_TRY(sl_cli_check_option_allowed(print_only, !c->out.json, "--print", "--json", err));
    SL_TRY(sl_cli_check_option_allowed(job.practice, job.given == NULL, "--practice", "KIT | CARD",
                                       err));
    job.at = c->at;
    if (print_only)
        job.print = job.practice ? print_url : print_one_time_window_url;
    sl_rc rc = sl_cli_serve_web(c, &job, &result, err);
    if (rc != SL_OK && job.display && !print_only && !c->out.stderr_is_tty && !c->out.json)
        notify_desktop_of_error(c->out.os, err);
    SL_TRY(rc);
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "web");
    sl_json_put_u64(writer, "port", result.port);
    sl_json_put_bool(writer, "served", result.served);
    return SL_OK;
}
