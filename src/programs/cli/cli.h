/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The state of one run of the program, the table of commands, and argument parsing. Each command is
 * one file, cmd_<command>.c, and one row in command_table.c. It parses its arguments, calls
 * safelight.h, writes its results through struct sl_cli_out, and returns.
 */
#pragma once

#include <assert.h>
#include <getopt.h>
#include <safelight.h>

#include "base/limits.h"
#include "base/own.h"
#include "cli/output.h"

struct sl_cli {
    struct sl *sl;
    const char *command; /* the name by which the command was called */
    int argc;            /* the command's arguments; its name is the first */
    char **argv;
    int args_before_command;    /* number of arguments at negative indexes of argv */
    const char **option_values; /* storage for the values of repeatable options */
    struct sl_cli_out out;
    struct sl_key_location at;                /* --home and related options */
    struct sl_passphrase_from env_passphrase; /* from the environment; options override it */
    const char *tmp_dir;                      /* $TMPDIR, or NULL if it is not set */
    const char *user_dir;                     /* $HOME, or NULL if it is unusable */
    bool accepts_kit;                         /* the command, as it was called, accepts --kit */
    bool home_given;                          /* set by --home, not by the environment */
    bool home_from_environment;               /* set by SAFELIGHT_HOME */
    bool has_derived_keys;                    /* --passphrase-derived was applied */
    char default_home[SL_PATH_MAX + 1]; /* from the environment, whichever is used; may be "" */
    char home[SL_PATH_MAX + 1], known_hosts[SL_PATH_MAX + 1];
    /* the production in a key folder that was found on a connected disk */
    char production[SL_ALIAS_MAX + 1];
    char found_kit[SL_PATH_MAX + 1]; /* see sl_cli_use_default_kit() */
};

/* Groups of commands, by who uses them, in the order of `safelight help`. */
enum sl_cli_group {
    SL_CLI_EVERYDAY,
    SL_CLI_ON_SET,
    SL_CLI_FOOTAGE,
    SL_CLI_PEOPLE,
    SL_CLI_PUBLISHING,
    SL_CLI_KEEPERS,
    SL_CLI_TOOLS,
    SL_CLI_GROUP_COUNT, /* number of groups */
};
const char *sl_cli_group_title(enum sl_cli_group group);

struct sl_cli_command {
    const char *name;
    enum sl_cli_group group;
    const char *(*help)(void); /* translated --help; line 1 is the summary */
    sl_rc (*run)(struct sl_cli *c, struct sl_err *err);
};

/* Returns a row of the command table, or NULL past the end. */
const struct sl_cli_command *sl_cli_command_at(size_t index);
/* Finds a command by name. Returns SL_E_USAGE if there is none, and suggests a similar name. */
sl_rc sl_cli_find_command(const char *name, const struct sl_cli_command **ret, struct sl_err *err);

/* Returns the one of `names` (NULL-terminated) that the user probably meant, or NULL if none is
 * similar. Allows an edit distance of one for a short argument and two for a longer one. */
const char *sl_cli_suggest_name(const char *typed, const char *const *names);

/* ---- parsing arguments ---- */

#define SL_CLI_OPTIONS_MAX     48u      /* of one command, without the common ones */
#define SL_CLI_CONNECTIONS_MAX 256u     /* simultaneous connections to keepers */
#define SL_CLI_FD_MAX          1048576u /* highest descriptor that an option may name */

/* One option of a command, and the variable that receives its value. */
struct sl_cli_option {
    const char *name; /* without dashes; NULL ends a table */
    char letter;      /* short form, or 0 for none */
    bool *flag;       /* a flag; all other kinds take an argument */
    const char **text;
    const char *const **list; /* all values of a repeatable option */
    size_t *count;            /* number of values in `list` */
    unsigned *number;         /* from 0 to `max` */
    unsigned max;
    int *fd;
    bool is_path;    /* a path or a selection; other values stay as they were typed */
    bool is_dry_run; /* the flag also stops the engine from writing */
};

/* Fails the build if a table of options is too long, or is a pointer and so has no known length. */
#define SL_CLI_CHECK_OPTION_TABLE(table)                                                           \
    static_assert(sizeof(table) >= sizeof(struct sl_cli_option) &&                                 \
                      sizeof(table) <= sizeof(struct sl_cli_option[SL_CLI_OPTIONS_MAX + 1]),       \
                  "the options must be an array of at most SL_CLI_OPTIONS_MAX rows and its end")

/* Parses all options: the command's own, and the common ones. Afterwards the positional arguments
 * begin at `optind`. Returns SL_E_USAGE with a message that names the mistake. */
#define sl_cli_parse_options(c, options, err)                                                      \
    __extension__({                                                                                \
        SL_CLI_CHECK_OPTION_TABLE(options);                                                        \
        sl_cli_parse_checked_options(c, options, err);                                             \
    })
sl_rc sl_cli_parse_checked_options(struct sl_cli *c, const struct sl_cli_option *options,
                                   struct sl_err *err);
/* The same for a command that has no options of its own. */
sl_rc sl_cli_parse_common_options(struct sl_cli *c, struct sl_err *err);
/* Parses the options before the command name. Stops at the first argument that is not an option, or
 * after the first option from `options`, which must pass SL_CLI_CHECK_OPTION_TABLE(). */
sl_rc sl_cli_parse_options_before_command(struct sl_cli *c, const struct sl_cli_option *options,
                                          struct sl_err *err);

/* Stores the positional arguments, at least `min` and at most `max`, in ret[]; the rest of ret is
 * unchanged. `usage` describes them for the error message ("CARD"). */
sl_rc sl_cli_get_args(const struct sl_cli *c, unsigned min, unsigned max, const char *usage,
                      const char **ret, struct sl_err *err);

/* Returns all positional arguments; there must be at least one. */
sl_rc sl_cli_get_one_or_more_args(const struct sl_cli *c, const char *usage,
                                  const char *const **ret, size_t *count, struct sl_err *err);

/* Consumes the first positional argument as a subcommand, which must be one of `names` ("new",
 * "accept", ..., NULL-terminated), and stores its index in *ret. The remaining arguments are left
 * for sl_cli_get_args(). */
sl_rc sl_cli_parse_subcommand(const struct sl_cli *c, const char *const *names, unsigned *ret,
                              struct sl_err *err);
/* Returns SL_E_USAGE if `given` and not `allowed`: "--name cannot be used with 'accept'". */
sl_rc sl_cli_check_option_allowed(bool given, bool allowed, const char *option,
                                  const char *subcommand, struct sl_err *err);

/* Parses a decimal number in [0, max], of digits only. `option_name` is for the error message. */
sl_rc sl_cli_parse_number(const char *text, unsigned max, const char *option_name, unsigned *ret,
                          struct sl_err *err);

/* Parses a size above 0, such as "500", "64M", "20gb" or "1.5T". Only "MiB" and its like are
 * powers of 1024. */
sl_rc sl_cli_parse_size(const char *text, const char *option_name, uint64_t *ret,
                        struct sl_err *err);

/* Option rows for a new passphrase. The job must be initialised with new_from.fd = -1. */
#define SL_CLI_NEW_PASSPHRASE_OPTIONS(job)                                                         \
    { "new-passphrase-file", .text = &(job)->new_from.file, .is_path = true },                     \
        { "new-passphrase-fd", .fd = &(job)->new_from.fd },                                        \
        { "new-passphrase-command", .text = &(job)->new_from.command },                            \
    {                                                                                              \
        "new-no-passphrase", .flag = &(job)->new_no_passphrase                                     \
    }
/* Returns SL_E_USAGE if both a new passphrase and --new-no-passphrase were given. */
sl_rc sl_cli_check_new_passphrase_args(const struct sl_passphrase_from *from, bool no_passphrase,
                                       struct sl_err *err);

/* A command-line argument, escaped so that it is safe to print in a message. */
struct sl_cli_safe_text {
    char text[300];
};
struct sl_cli_safe_text sl_cli_escape(const char *text);
/* The same for the name of a person, as sl_message_person() gives it. */
struct sl_cli_safe_text sl_cli_person(const char *alias);
