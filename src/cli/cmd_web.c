/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight web: opens the window, the graphical interface for people who do not use a terminal.
 */
#include <safelight/web.h>

#include <stdlib.h>

#include "base/say.h"
#include "cli/cmd.h"

#define PORT_MAX    65535u
#define ALONE_MAX_S 86400u

const char *sl_cli_web_page(void)
{
    return _("open the window: a card is brought to safety with one click\n"
             "\n"
             "usage: safelight web [KIT | CARD] [--print] [--port N] [--alone SECONDS]\n"
             "\n"
             "This is what the icon on the desktop starts. The window offloads cards, founds\n"
             "a production, plays the film and says what one raid would cost. For all of it\n"
             "it runs this command, and shows what that says. KIT is the kit to write with.\n"
             "\n"
             "The window is a Chromium or Firefox of its own, which keeps everything in\n"
             "memory. Closing it stops no card: say safelight web again, and it shows where\n"
             "that is. Nobody on another machine or with another account gets an answer.\n"
             "\n"
             "      --print          open no window; print an address that works once, for a\n"
             "                       browser of your own, which may keep film on the disk\n"
             "      --port N         listen there, and not at a port that is free\n"
             "      --alone SECONDS  after so long without a click the passphrase is asked\n"
             "                       for again (else 600); never while a card is read\n");
}

static const char *environment(const char *name)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : NULL;
}

static sl_rc print_address(void *who, const char *address, struct sl_err *err)
{
    struct sl_cli_out *o = who;

    sl_cli_warn(o, "%s",
                _("this address works once; your own browser keeps it in its history, and may "
                  "keep film that it plays on the disk"));
    sl_cli_print(o, "%s\n", address);
    return sl_cli_flush(o, err);
}

/* Who clicked on an icon has no terminal to read it in. */
static void tell_desktop(const struct sl_os *os, const struct sl_err *err)
{
    const char *const argv[] = { "notify-send", "--urgency=critical", "--icon=safelight",
                                 "--",          "Safelight",          err->text,
                                 NULL };
    const struct sl_os_start how = { .argv = argv, .quiet = true };
    SL_AUTO_CHILD child = { 0 };

    if (sl_child_start(os, &how, &child) == 0)
        (void)sl_child_wait(&child, 5000);
}

sl_rc sl_cli_web(struct sl_cli *c, struct sl_err *err)
{
    struct sl_web job = { .program = c->argv[-c->before - 1],
                          .runtime = environment("XDG_RUNTIME_DIR"),
                          .person = c->person,
                          .path = environment("PATH"),
                          .display = environment("DISPLAY") != NULL ||
                                     environment("WAYLAND_DISPLAY") != NULL,
                          .who = &c->out };
    struct sl_web_done done = { 0 };
    bool print = false;
    const struct sl_cli_option own[] = {
        { "print", .yes = &print },
        { "port", .number = &job.port, .most = PORT_MAX },
        { "alone", .number = &job.alone_s, .most = ALONE_MAX_S },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 1, "[KIT | CARD]", &job.given, err));
    SL_TRY(sl_cli_fits(print, !c->out.json, "--print", "--json", err));
    job.at = c->at;
    job.print = print ? print_address : NULL;
    sl_rc rc = sl_web_open(c->sl, &job, &done, err);
    if (rc != SL_OK && job.display && !print && !c->out.terminal && !c->out.json)
        tell_desktop(c->out.os, err);
    SL_TRY(rc);
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "web");
    sl_json_u64(pen, "port", done.port);
    sl_json_bool(pen, "served", done.served);
    return SL_OK;
}
