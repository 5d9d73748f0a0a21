/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight help: prints the list of commands, or one command's help page. Also implements
 * safelight version.
 */
#include <string.h>

#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cmd.h"

const char *sl_cmd_help_help(void)
{
    return _("list the commands, or show the help for one command\n"
             "\n"
             "usage: safelight help [COMMAND]\n");
}

const char *sl_cmd_version_help(void)
{
    return _("show the version, and how it was built\n"
             "\n"
             "usage: safelight version\n");
}

static const char *common_options_help(void)
{
    return _("options of every command:\n"
             "      --home DIR                 the key folder (home): productions and keys\n"
             "                                 (default: $SAFELIGHT_HOME, or XDG data folder)\n"
             "      --production NAME          which production, if there are several\n"
             "      --passphrase-file FILE     the passphrase is the single line of FILE\n"
             "      --passphrase-fd N          ... the next line of file descriptor N\n"
             "      --passphrase-command CMD   ... the single line that CMD prints\n"
             "      --low-memory               use under 64 MiB (limits: see man safelight)\n"
             "      --limit-up RATE            upload limit to keepers, in bytes per second\n"
             "      --limit-down RATE          download limit (such as 500K or 2M)\n"
             "      --connections N            simultaneous connections to keepers (1 to 256)\n"
             "      --json                     print the results as one JSON object\n"
             "      --progress bar|json|none   how to show progress on standard error\n"
             "  -q, --quiet                    print only warnings and errors\n"
             "  -v, --verbose                  also print details\n"
             "  -h, --help                     show the main commands, or a command's help\n"
             "      --version                  show the version, formats and build\n");
}

/* Returns the first line of the command's help page. */
static struct sl_view command_summary(const struct sl_cli_command *command)
{
    const char *page = command->help();

    return (struct sl_view){ (const uint8_t *)page, strcspn(page, "\n") };
}

static void write_commands_json(struct sl_json_writer *writer)
{
    sl_json_begin_array(writer, "verbs");
    for (size_t i = 0; sl_cli_command_at(i) != NULL; i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "name", sl_cli_command_at(i)->name);
        sl_json_put_view(writer, "summary", command_summary(sl_cli_command_at(i)));
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_put_string(writer, "page", common_options_help());
}

static void print_command(struct sl_cli *c, const struct sl_cli_command *command)
{
    const struct sl_view summary = command_summary(command);

    sl_cli_print(&c->out, "  %-11s %.*s\n", command->name, (int)summary.len,
                 (const char *)summary.at);
}

static void print_command_group(struct sl_cli *c, enum sl_cli_group group)
{
    sl_cli_print(&c->out, "%s:\n", sl_cli_group_title(group));
    for (size_t i = 0; sl_cli_command_at(i) != NULL; i++)
        if (sl_cli_command_at(i)->group == group)
            print_command(c, sl_cli_command_at(i));
}

/* The help pages are the same on every system, so on Windows a note follows any page that mentions
 * a Linux feature. */
static void print_windows_note_if_needed(struct sl_cli *c, const char *page)
{
    if (sl_on_windows && (strstr(page, "/var/tmp") != NULL || strstr(page, "/media") != NULL ||
                          strstr(page, "XDG") != NULL || strstr(page, "SIGUSR1") != NULL))
        sl_cli_print(
            &c->out, "%s",
            _("\n"
              "On Windows, the default key folder and temporary files are beside safelight.exe.\n"
              "Remarks on /var/tmp, /media, XDG, SIGUSR1 and man apply only to Linux.\n"));
}

static void print_usage(struct sl_cli *c)
{
    sl_cli_print(&c->out, "%s",
                 _("safelight: encrypted backup of camera cards that survives a raid\n"
                   "\n"
                   "usage: safelight [OPTION]... COMMAND [ARGUMENT]...\n"
                   "\n"
                   "commands:\n"));
}

/* Shell completion parses this output: it reads the command names from "commands:" up to the first
 * empty line. */
static void print_command_list(struct sl_cli *c)
{
    print_usage(c);
    for (enum sl_cli_group group = SL_CLI_EVERYDAY; group < SL_CLI_GROUP_COUNT; group++)
        print_command_group(c, group);
    sl_cli_print(&c->out, "\n%s\n%s", common_options_help(),
                 _("For more, run `safelight COMMAND --help` or `man safelight-COMMAND`.\n"
                   "exit: 0 done, 1 failed, 2 usage, 3 not found, 4 damaged, 5 refused, 6 try\n"
                   "again, 7 done but not yet safe, 130 interrupted\n"));
}

sl_rc sl_cli_show_help(struct sl_cli *c, const char *name, struct sl_err *err)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "help");
    const struct sl_cli_command *command = NULL;

    if (name == NULL) {
        print_command_list(c);
        print_windows_note_if_needed(c, common_options_help());
        write_commands_json(writer);
        return SL_OK;
    }
    SL_TRY(sl_cli_find_command(name, &command, err));
    sl_json_put_string(writer, "about", name);
    sl_json_put_string(writer, "page", command->help());
    sl_cli_print(
        &c->out, "safelight %s: %s\n%s", name, command->help(),
        _("For the options of every command, such as --home, --passphrase-file and --json,\n"
          "see: safelight help\n"));
    print_windows_note_if_needed(c, command->help());
    return SL_OK;
}

sl_rc sl_cli_show_short_help(struct sl_cli *c, struct sl_err *err)
{
    /* In the order in which a film needs them. */
    static const char *const DAILY[] = {
        "web", "init",    "kit",     "offload", "send",   "status",
        "ls",  "restore", "receive", "keeper",  "repair", "seized"
    };
    const struct sl_cli_command *command = NULL;

    write_commands_json(sl_cli_json_begin(&c->out, "help"));
    print_usage(c);
    for (size_t i = 0; i < sizeof DAILY / sizeof *DAILY; i++) {
        SL_TRY(sl_cli_find_command(DAILY[i], &command, err));
        print_command(c, command);
    }
    sl_cli_print(&c->out, "\n%s",
                 _("To learn about one command:           safelight COMMAND --help\n"
                   "To see all commands, and the options: safelight help\n"));
    return SL_OK;
}

sl_rc sl_cli_show_version(struct sl_cli *c)
{
    struct sl_json_writer *writer = sl_cli_json_begin(&c->out, "version");

    sl_cli_print(&c->out, _("safelight %s\nformats: %s\nbuild: %s\n"), SL_VERSION_TEXT,
                 SL_FORMAT_TEXT, sl_cli_build_text);
    sl_json_put_string(writer, "version", SL_VERSION_TEXT);
    sl_json_put_string(writer, "formats", SL_FORMAT_TEXT);
    sl_json_put_string(writer, "build", sl_cli_build_text);
    return SL_OK;
}

sl_rc sl_cmd_help(struct sl_cli *c, struct sl_err *err)
{
    const char *name = NULL;

    SL_TRY(sl_cli_parse_common_options(c, err));
    SL_TRY(sl_cli_get_args(c, 0, 1, "[COMMAND]", &name, err));
    return sl_cli_show_help(c, name, err);
}

sl_rc sl_cmd_version(struct sl_cli *c, struct sl_err *err)
{
    SL_TRY(sl_cli_parse_common_options(c, err));
    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    return sl_cli_show_version(c);
}
