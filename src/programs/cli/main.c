/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entry point of `safelight`: turns a command line into a call of the public API. Sets up the
 * process (language, signals, file descriptors), finds the command, runs it and reports the
 * outcome.
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/find_keys.h"
#include "cli/signals.h"

/* A closed descriptor 0, 1 or 2 would become the next file that is opened. Each is filled so that
 * using it fails: input that cannot be read, output that cannot be written. */
static void fill_descriptors(const struct sl_os *os)
{
    for (int fd = 0; fd < 3; fd++) {
        struct stat st;
        if (os->fstat(os->self, fd, &st) != 0 && errno == EBADF)
            (void)os->open(os->self, SL_OS_CWD, "/dev/null", fd == 0 ? O_WRONLY : O_RDONLY, 0, 0);
    }
}

/* The environment, for what the words have left open. */
static void read_environment(struct sl_cli *c)
{
    const char *own = getenv("SAFELIGHT_HOME"), *data = getenv("XDG_DATA_HOME");
    const char *person = getenv("HOME"), *tmp = getenv("TMPDIR");
    const char *file = getenv("SAFELIGHT_PASSPHRASE_FILE");
    const char *command = getenv("SAFELIGHT_PASSPHRASE_COMMAND");
    int len = 0;

    /* $SAFELIGHT_HOME, else $XDG_DATA_HOME/safelight, else ~/.local/share/safelight. */
    if (own != NULL && own[0] != '\0')
        len = snprintf(c->home, sizeof c->home, "%s", own);
    else if (data != NULL && data[0] == '/') /* the XDG rules: relative ones are ignored */
        len = snprintf(c->home, sizeof c->home, "%s/safelight", data);
    else if (person != NULL && person[0] != '\0')
        len = snprintf(c->home, sizeof c->home, "%s/.local/share/safelight", person);
    if (len > 0 && (size_t)len < sizeof c->home)
        c->at.home = c->home;

    /* Where the person's own ssh keeps the servers that it knows. */
    len = 0;
    if (person != NULL && person[0] == '/')
        len = snprintf(c->known_hosts, sizeof c->known_hosts, "%s/.ssh/known_hosts", person);
    if (len > 0 && (size_t)len < sizeof c->known_hosts)
        c->at.known_hosts = c->known_hosts;

    c->person = person != NULL && person[0] == '/' && person[1] != '\0' ? person : NULL;
    c->tmp = tmp != NULL && tmp[0] == '/' ? tmp : NULL;
    c->at.from = (struct sl_passphrase_from){ .fd = -1 };
    c->env_from = (struct sl_passphrase_from){ .fd = -1 };
    if (file != NULL && file[0] != '\0')
        c->env_from.file = file;
    else if (command != NULL && command[0] != '\0')
        c->env_from.command = command;
}

static bool asks_for(int argc, char **argv, const char *letter, const char *name)
{
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], name) == 0 || (letter != NULL && strcmp(argv[i], letter) == 0))
            return true;
    }
    return false;
}

/* A mistake in the words: where to read how it goes. */
static sl_rc point_to_help(sl_rc rc, const char *verb, struct sl_err *err)
{
    size_t used = strlen(err->text);

    if (rc != SL_E_USAGE || strchr(err->text, '\n') != NULL)
        return rc;
    if (verb == NULL)
        (void)snprintf(err->text + used, sizeof err->text - used, "%s",
                       _("\n  see: safelight help"));
    else
        (void)snprintf(err->text + used, sizeof err->text - used, _("\n  see: safelight %s --help"),
                       verb);
    return rc;
}

static sl_rc run_verb(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_cli_verb *verb = NULL;

    SL_TRY(sl_cli_find_verb(c->argv[0], &verb, err));
    if (asks_for(c->argc, c->argv, "-h", "--help"))
        return sl_cli_show_page(c, verb->name, err);
    c->command = verb->name;
    sl_rc rc = verb->run(c, err);
    if (rc == SL_E_MISSING && strcmp(err->kind, "no-home") == 0)
        rc = sl_cli_elsewhere(c, verb, err);
    if (rc == SL_E_MISSING && strcmp(err->kind, "no-home") == 0 && c->takes_kit) {
        size_t used = strlen(err->text);
        (void)snprintf(err->text + used, sizeof err->text - used, "\n  %s",
                       _("if you have a kit, add: --kit FILE"));
    }
    (void)sl_cli_pen(&c->out, verb->name); /* also where the words were wrong */
    return point_to_help(rc, verb->name, err);
}

/* Options of every verb may stand before it, too. */
static sl_rc run(struct sl_cli *c, struct sl_err *err)
{
    bool help = false, version = false;
    const struct sl_cli_option own[] = {
        { "help", .yes = &help, .letter = 'h' },
        { "version", .yes = &version, .letter = 'V' },
        { 0 },
    };

    c->out.json =
        asks_for(c->argc, c->argv, NULL, "--json"); /* also where a wrong word stands first */
    sl_rc rc = sl_cli_read_first(c, own, err);
    if (rc != SL_OK)
        return point_to_help(rc, NULL, err);
    if (help)
        return sl_cli_show_page(c, NULL, err);
    if (version)
        return sl_cli_show_version(c);
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE,
                       _("no command was given\n"
                         "  see: safelight help"));
    c->before = optind - 1;
    c->argc -= optind;
    c->argv += optind;
    return run_verb(c, err);
}

static void say(void *who, enum sl_level level, const char *text)
{
    sl_cli_say(who, level, text);
}

static void progress(void *who, const struct sl_progress *p)
{
    sl_cli_say_progress(who, p);
}

static sl_rc whole_run(struct sl_cli *c, struct sl_err *err)
{
    struct sl_talk talk = { .who = &c->out, .say = say, .progress = progress };

    SL_TRY(sl_start(&talk, &c->sl, err));
    sl_cli_signals(c->sl, c->out.os);
    sl_rc rc = run(c, err);
    sl_cli_bar_off(&c->out);
    sl_warn_unlocked(c->sl);
    if (rc == SL_E_USAGE) /* no verb may have been known */
        (void)sl_cli_pen(&c->out, "");
    sl_cli_pen_close(&c->out, rc, err);
    struct sl_err broken = { 0 };
    if (sl_cli_flush(&c->out, &broken) != SL_OK && rc == SL_OK) {
        *err = broken;
        rc = SL_E_SYSTEM;
    }
    return rc;
}

int main(int argc, char **argv)
{
    const struct sl_os *os = sl_os_real();
    const char *no_colour = getenv("NO_COLOR");
    struct sl_cli c = { .argc = argc, .argv = argv };
    struct sl_err err = { 0 };

    sl_pages_thrift(false);
    fill_descriptors(os);
    sl_cli_tongue(os, argc > 0 ? argv[0] : "", asks_for(argc, argv, NULL, "--json"));
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGXFSZ, SIG_IGN); /* a file that may not grow is an error like a full disk */
    sl_cli_out_init(&c.out, os, no_colour == NULL || no_colour[0] == '\0');
    read_environment(&c);
    sl_rc rc = whole_run(&c, &err);
    if (rc != SL_OK)
        sl_cli_say_outcome(&c.out, &err);
    rc = sl_cli_order_give(&c.out, rc);
    if (c.sl != NULL && c.out.broken.rc == SL_OK) /* else nobody has read what was said */
        sl_offload_done(c.sl);
    sl_cli_out_clear(&c.out);
    free(c.lists);
    /* The library lives as long as the process: a late signal must find it. */
    return sl_cli_exit_code(rc);
}
