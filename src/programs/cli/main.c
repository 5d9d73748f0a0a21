/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entry point of `safelight`: turns a command line into a call of safelight.h. Sets up the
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
#include "cli/sleep_inhibitor.h"

/* If descriptor 0, 1 or 2 is closed, the next opened file would get its number. So each closed one
 * is opened on /dev/null in the wrong direction, where any use of it fails. */
static void open_null_on_closed_std_fds(const struct sl_os *os)
{
    for (int fd = 0; fd < 3; fd++) {
        struct stat st;
        if (os->fstat(os->self, fd, &st) != 0 && errno == EBADF)
            (void)os->open(os->self, SL_OS_CWD, "/dev/null", fd == 0 ? O_WRONLY : O_RDONLY, 0, 0);
    }
}

/* Reads the defaults from the environment. Options override them later. */
static void load_defaults_from_environment(struct sl_cli *c)
{
    const char *safelight_home = getenv("SAFELIGHT_HOME"), *xdg_data_home = getenv("XDG_DATA_HOME");
    const char *user_dir = getenv("HOME"), *tmp = getenv("TMPDIR");
    const char *file = getenv("SAFELIGHT_PASSPHRASE_FILE");
    const char *command = getenv("SAFELIGHT_PASSPHRASE_COMMAND");
    int len = 0;

    /* The home is $SAFELIGHT_HOME, else $XDG_DATA_HOME/safelight, else ~/.local/share/safelight. */
    c->home_from_environment = safelight_home != NULL && safelight_home[0] != '\0';
    if (c->home_from_environment)
        len = snprintf(c->home, sizeof c->home, "%s", safelight_home);
    else if (xdg_data_home != NULL && xdg_data_home[0] == '/')
        /* The XDG specification says to ignore a relative path. */
        len = snprintf(c->home, sizeof c->home, "%s/safelight", xdg_data_home);
    else if (user_dir != NULL && user_dir[0] != '\0')
        len = snprintf(c->home, sizeof c->home, "%s/.local/share/safelight", user_dir);
    if (len > 0 && (size_t)len < sizeof c->home) {
        c->at.key_folder = c->home;
        memcpy(c->default_home, c->home, sizeof c->home);
    }

    /* The user's own ssh records the keys of known servers in this file. */
    len = 0;
    if (user_dir != NULL && user_dir[0] == '/')
        len = snprintf(c->known_hosts, sizeof c->known_hosts, "%s/.ssh/known_hosts", user_dir);
    if (len > 0 && (size_t)len < sizeof c->known_hosts)
        c->at.known_hosts = c->known_hosts;

    c->user_dir = user_dir != NULL && user_dir[0] == '/' && user_dir[1] != '\0' ? user_dir : NULL;
    c->tmp_dir = tmp != NULL && tmp[0] == '/' ? tmp : NULL;
    c->at.from = (struct sl_passphrase_from){ .fd = -1 };
    c->env_passphrase = (struct sl_passphrase_from){ .fd = -1 };
    if (file != NULL && file[0] != '\0')
        c->env_passphrase.file = file;
    else if (command != NULL && command[0] != '\0')
        c->env_passphrase.command = command;
}

static bool has_option(int argc, char **argv, const char *short_form, const char *long_form)
{
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], long_form) == 0 ||
            (short_form != NULL && strcmp(argv[i], short_form) == 0))
            return true;
    }
    return false;
}

/* Adds a reference to the help page to a one-line usage error. */
static sl_rc append_help_hint(sl_rc rc, const char *command, struct sl_err *err)
{
    size_t used = strlen(err->text);

    if (rc != SL_E_USAGE || strchr(err->text, '\n') != NULL)
        return rc;
    if (command == NULL)
        (void)snprintf(err->text + used, sizeof err->text - used, "%s",
                       _("\n  see: safelight help"));
    else
        (void)snprintf(err->text + used, sizeof err->text - used, _("\n  see: safelight %s --help"),
                       command);
    return rc;
}

static sl_rc run_command(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_cli_command *command = NULL;

    SL_TRY(sl_cli_find_command(c->argv[0], &command, err));
    if (has_option(c->argc, c->argv, "-h", "--help"))
        return sl_cli_show_help(c, command->name, err);
    c->command = command->name;
    sl_rc rc = sl_cli_run_inhibiting_sleep(c, command, err);
    if (rc == SL_E_MISSING && strcmp(err->kind, "no-home") == 0)
        rc = sl_cli_retry_with_plugged_home(c, command, err);
    if (rc == SL_E_MISSING && strcmp(err->kind, "no-home") == 0 && c->accepts_kit) {
        size_t used = strlen(err->text);
        (void)snprintf(err->text + used, sizeof err->text - used, "\n  %s",
                       _("if you have a kit, add: --kit FILE"));
    }
    /* The JSON result must be opened even if the command failed on its arguments. */
    (void)sl_cli_json_begin(&c->out, command->name);
    return append_help_hint(rc, command->name, err);
}

/* Parses the common options, which may also come before the command's name, and runs the
 * command. */
static sl_rc dispatch_command_line(struct sl_cli *c, struct sl_err *err)
{
    bool help = false, version = false;
    const struct sl_cli_option options[] = {
        { "help", .flag = &help, .letter = 'h' },
        { "version", .flag = &version, .letter = 'V' },
        { 0 },
    };

    SL_CLI_CHECK_OPTION_TABLE(options);
    /* --json is detected early, so that it also applies to an error in an earlier argument. */
    c->out.json = has_option(c->argc, c->argv, NULL, "--json");
    sl_rc rc = sl_cli_parse_options_before_command(c, options, err);
    if (rc != SL_OK)
        return append_help_hint(rc, NULL, err);
    if (help)
        return sl_cli_show_short_help(c, err);
    if (version)
        return sl_cli_show_version(c);
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE,
                       _("no command was given\n"
                         "  see: safelight --help"));
    c->args_before_command = optind - 1;
    c->argc -= optind;
    c->argv += optind;
    return run_command(c, err);
}

static void print_library_message(void *ctx, enum sl_level level, const char *text)
{
    struct sl_cli *c = ctx;

    sl_cli_report_message(&c->out, level, text, sl_message_meaning(c->sl));
}

static void show_library_progress(void *ctx, const struct sl_progress *p)
{
    struct sl_cli *c = ctx;

    sl_cli_report_progress(&c->out, p);
}

static sl_rc run_program(struct sl_cli *c, struct sl_err *err)
{
    struct sl_callbacks callbacks = { .ctx = c,
                                      .message = print_library_message,
                                      .progress = show_library_progress };

    SL_TRY(sl_start(&callbacks, &c->sl, err));
    sl_cli_signals_install(c->sl, c->out.os);
    sl_rc rc = dispatch_command_line(c, err);
    sl_cli_erase_progress(&c->out);
    sl_warn_if_memory_unlocked(c->sl);
    /* If the command was not recognised, nothing has opened the JSON result yet. */
    if (rc == SL_E_USAGE)
        (void)sl_cli_json_begin(&c->out, "");
    sl_cli_json_finish(&c->out, rc, err);
    struct sl_err write_error = { 0 };
    if (sl_cli_flush(&c->out, &write_error) != SL_OK && rc == SL_OK) {
        *err = write_error;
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

    sl_memory_tune_malloc(false);
    open_null_on_closed_std_fds(os);
    sl_cli_select_language(os, argc > 0 ? argv[0] : "", has_option(argc, argv, NULL, "--json"));
    (void)signal(SIGPIPE, SIG_IGN);
    /* Exceeding the file size limit then gives a write error, as a full disk does. */
    (void)signal(SIGXFSZ, SIG_IGN);
    sl_cli_out_init(&c.out, os, no_colour == NULL || no_colour[0] == '\0');
    load_defaults_from_environment(&c);
    sl_rc rc = run_program(&c, &err);
    if (rc != SL_OK)
        sl_cli_report_final_error(&c.out, &err);
    rc = sl_cli_print_verdict_line(&c.out, rc);
    /* If standard output failed, nobody has read the verdict, so the offload is not marked as
     * done. */
    if (c.sl != NULL && c.out.stdout_error.rc == SL_OK)
        sl_offload_done(c.sl);
    sl_cli_out_clear(&c.out);
    free(c.option_values);
    /* The library's handle is never freed, because a late signal's handler still uses it. */
    return sl_cli_exit_code(rc);
}
