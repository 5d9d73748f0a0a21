/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Command-line parsing with getopt_long(3). Merges a command's own options with those that all
 * commands accept, and reports usage errors in a uniform way.
 */
#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/derived_keys.h"
#include "base/aligned_memory.h"
#include "base/message.h"
#include "base/user_paths.h"
#include "cli/cli.h"

enum {
    OPT_JSON = 1000,
    OPT_PROGRESS,
    OPT_HOME,
    OPT_PRODUCTION,
    OPT_PASSPHRASE_FILE,
    OPT_PASSPHRASE_FD,
    OPT_PASSPHRASE_COMMAND,
    OPT_PASSPHRASE_DERIVED,
    OPT_LOW_MEMORY,
    OPT_LIMIT_UP,
    OPT_LIMIT_DOWN,
    OPT_CONNECTIONS,
    OPT_COMMAND_FIRST = 2000, /* A command's own options are numbered from this value. */
};

static const struct option COMMON_OPTIONS[] = {
    { "quiet", no_argument, NULL, 'q' },
    { "verbose", no_argument, NULL, 'v' },
    { "json", no_argument, NULL, OPT_JSON },
    { "progress", required_argument, NULL, OPT_PROGRESS },
    { "home", required_argument, NULL, OPT_HOME },
    { "production", required_argument, NULL, OPT_PRODUCTION },
    { "passphrase-file", required_argument, NULL, OPT_PASSPHRASE_FILE },
    { "passphrase-fd", required_argument, NULL, OPT_PASSPHRASE_FD },
    { "passphrase-command", required_argument, NULL, OPT_PASSPHRASE_COMMAND },
    { SL_DERIVED_KEYS_OPTION, required_argument, NULL, OPT_PASSPHRASE_DERIVED },
    { "low-memory", no_argument, NULL, OPT_LOW_MEMORY },
    { "limit-up", required_argument, NULL, OPT_LIMIT_UP },
    { "limit-down", required_argument, NULL, OPT_LIMIT_DOWN },
    { "connections", required_argument, NULL, OPT_CONNECTIONS },
};
#define COMMON_COUNT (sizeof COMMON_OPTIONS / sizeof *COMMON_OPTIONS)

struct sl_cli_safe_text sl_cli_escape(const char *text)
{
    struct sl_cli_safe_text escaped;
    struct sl_view in = sl_view_of(text);

    (void)sl_message_escape(in, escaped.text, sizeof escaped.text);
    return escaped;
}

struct sl_cli_safe_text sl_cli_person(const char *alias)
{
    return sl_cli_escape(sl_message_person(alias));
}

sl_rc sl_cli_parse_number(const char *text, unsigned max, const char *option_name, unsigned *ret,
                          struct sl_err *err)
{
    uint64_t value = sl_view_number(sl_view_of(text));

    if (value > max)
        return sl_fail(err, SL_E_USAGE, _("%s needs a whole number from 0 to %u, not '%s'"),
                       option_name, max, sl_cli_escape(text).text);
    *ret = (unsigned)value;
    return SL_OK;
}

/* Returns the number of bytes in a unit such as "G", "gb" or "GiB", or 0 if the unit is invalid. */
static uint64_t parse_size_unit(const char *unit)
{
    static const char letters[] = "kmgtp";
    const char *letter = unit[0] != '\0' ? strchr(letters, unit[0] | 0x20) : NULL;
    const char *rest = letter != NULL ? unit + 1 : unit;
    const bool binary = letter != NULL && (rest[0] | 0x20) == 'i';
    uint64_t bytes = 1;

    for (const char *at = letters; letter != NULL && at <= letter; at++)
        bytes *= binary ? 1024 : 1000;
    rest += binary ? 1 : 0;
    rest += (rest[0] | 0x20) == 'b' ? 1 : 0;
    return rest[0] == '\0' ? bytes : 0;
}

sl_rc sl_cli_parse_size(const char *text, const char *option_name, uint64_t *ret,
                        struct sl_err *err)
{
    const size_t digits = strspn(text, "0123456789");
    const size_t decimals = text[digits] == '.' ? strspn(text + digits + 1, "0123456789") : 0;
    uint64_t unit = parse_size_unit(text + digits + (decimals > 0 ? decimals + 1 : 0)), value = 0;
    bool valid =
        digits > 0 &&
        !__builtin_mul_overflow(sl_view_number((struct sl_view){ (const uint8_t *)text, digits }),
                                unit, &value) &&
        value <= INT64_MAX;

    for (size_t i = 1; valid && i <= decimals; i++) {
        unit /= 10;
        value += (uint64_t)(text[digits + i] - '0') * unit;
    }
    if (!valid || value == 0 || value > INT64_MAX)
        return sl_fail(err, SL_E_USAGE, _("%s needs a size such as 64M, 500G or 2T, not '%s'"),
                       option_name, sl_cli_escape(text).text);
    *ret = value;
    return SL_OK;
}

static sl_rc parse_rate(const char *text, const char *option_name, uint64_t *ret,
                        struct sl_err *err)
{
    if (sl_cli_parse_size(text, option_name, ret, NULL) == SL_OK)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE,
                   _("%s needs a rate above 0 in bytes per second, such as 500K or 2M, not '%s'"),
                   option_name, sl_cli_escape(text).text);
}

static sl_rc set_progress_mode(struct sl_cli *c, const char *mode, struct sl_err *err)
{
    if (strcmp(mode, "bar") == 0)
        c->out.progress = SL_CLI_PROGRESS_BAR;
    else if (strcmp(mode, "json") == 0)
        c->out.progress = SL_CLI_PROGRESS_JSON;
    else if (strcmp(mode, "none") == 0)
        c->out.progress = SL_CLI_PROGRESS_NONE;
    else
        return sl_fail(err, SL_E_USAGE, _("--progress must be bar, json or none, not '%s'"),
                       sl_cli_escape(mode).text);
    return SL_OK;
}

static sl_rc set_home_path(struct sl_cli *c, const char *path, struct sl_err *err)
{
    if (path[0] == '\0' || strlen(path) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("--home needs a path of 1 to %u bytes"), SL_PATH_MAX);
    (void)snprintf(c->home, sizeof c->home, "%s", path);
    c->at.key_folder = c->home;
    c->home_given = true;
    return SL_OK;
}

/* Only the window's server gives this option. Secrets then appear on standard output, so a file or
 * a terminal is refused. A command may parse its options twice. */
static sl_rc exchange_derived_keys(struct sl_cli *c, const char *text, struct sl_err *err)
{
    static const char name[] = "--" SL_DERIVED_KEYS_OPTION;
    struct stat st;
    unsigned count = 0;

    if (c->has_derived_keys)
        return SL_OK;
    if (c->out.os->fstat(c->out.os->self, 1, &st) != 0 || !S_ISFIFO(st.st_mode))
        return sl_fail(err, SL_E_USAGE, _("unknown option '%s'"), name);
    SL_TRY(sl_cli_parse_number(text, SL_DERIVED_KEYS_MAX, name, &count, err));
    c->has_derived_keys = true;
    return sl_derived_keys_exchange(c->sl, count, err);
}

/* Returns SL_E_MISSING if `key` is not one of the options that every command accepts. */
static sl_rc apply_common_option(struct sl_cli *c, int key, struct sl_err *err)
{
    unsigned fd = 0;

    switch (key) {
    case 'q': c->out.quiet = true; return SL_OK;
    case 'v': c->out.verbose = true; return SL_OK;
    case OPT_JSON: c->out.json = true; return SL_OK;
    case OPT_PROGRESS: return set_progress_mode(c, optarg, err);
    case OPT_HOME: return set_home_path(c, sl_user_path_to_internal(optarg), err);
    case OPT_PRODUCTION:
        c->at.production = optarg;
        return sl_alias_check(sl_view_of(optarg), _("production"), err);
    case OPT_PASSPHRASE_FILE: c->at.from.file = sl_user_path_to_internal(optarg); return SL_OK;
    case OPT_PASSPHRASE_FD:
        SL_TRY(sl_cli_parse_number(optarg, SL_CLI_FD_MAX, "--passphrase-fd", &fd, err));
        c->at.from.fd = (int)fd;
        return SL_OK;
    case OPT_PASSPHRASE_COMMAND: c->at.from.command = optarg; return SL_OK;
    case OPT_PASSPHRASE_DERIVED: return exchange_derived_keys(c, optarg, err);
    case OPT_LOW_MEMORY:
        c->at.low_memory = true;
        sl_memory_tune_malloc(true);
        return SL_OK;
    case OPT_LIMIT_UP: return parse_rate(optarg, "--limit-up", &c->at.up_bytes_s, err);
    case OPT_LIMIT_DOWN: return parse_rate(optarg, "--limit-down", &c->at.down_bytes_s, err);
    case OPT_CONNECTIONS:
        SL_TRY(sl_cli_parse_number(optarg, SL_CLI_CONNECTIONS_MAX, "--connections",
                                   &c->at.connections, err));
        if (c->at.connections == 0)
            return sl_fail(err, SL_E_USAGE, _("--connections must be at least 1"));
        return SL_OK;
    default: return SL_E_MISSING;
    }
}

/* `key` is the result of getopt_long(): '?' for an unknown or ambiguous option, ':' for a missing
 * argument. */
static sl_rc fail_bad_option(const struct sl_cli *c, int key, struct sl_err *err)
{
    const char *arg = optind > 0 && optind <= c->argc ? c->argv[optind - 1] : "";
    char letter[3] = { '-', (char)optopt, '\0' };
    bool show_whole_arg = key == ':' || optopt <= 0 || optopt > 255 || strchr(arg, '=') != NULL;
    struct sl_cli_safe_text shown = sl_cli_escape(show_whole_arg ? arg : letter);

    if (key == ':')
        return sl_fail(err, SL_E_USAGE, _("option '%s' needs an argument"), shown.text);
    return sl_fail(err, SL_E_USAGE, _("unknown option '%s'"), shown.text);
}

/* Uses the passphrase source from the environment if no option named one. Call it after all options
 * are parsed. */
static void default_to_env_passphrase(struct sl_cli *c)
{
    if (c->at.from.file == NULL && c->at.from.fd < 0 && c->at.from.command == NULL)
        c->at.from = c->env_passphrase;
}

/* Each list has capacity for as many values as there are arguments. */
static void append_option_value(struct sl_cli *c, const struct sl_cli_option *option,
                                const char *value)
{
    const char **list = c->option_values + (*option->list - c->option_values);

    list[(*option->count)++] = value;
}

static sl_rc apply_command_option(struct sl_cli *c, const struct sl_cli_option *option,
                                  struct sl_err *err)
{
    const char *value = option->is_path ? sl_user_path_to_internal(optarg) : optarg;
    char option_name[40];
    unsigned fd = 0;

    (void)snprintf(option_name, sizeof option_name, "--%s", option->name);
    if (option->flag != NULL)
        *option->flag = true;
    /* Some dry runs call jobs that have no `dry_run` of their own. */
    if (option->is_dry_run)
        sl_set_dry_run(c->sl, true);
    if (option->text != NULL)
        *option->text = value;
    if (option->list != NULL)
        append_option_value(c, option, value);
    if (option->number != NULL)
        return sl_cli_parse_number(optarg, option->max, option_name, option->number, err);
    if (option->fd == NULL)
        return SL_OK;
    SL_TRY(sl_cli_parse_number(optarg, SL_CLI_FD_MAX, option_name, &fd, err));
    *option->fd = (int)fd;
    return SL_OK;
}

/* The option tables in the form that getopt_long(3) needs. */
struct getopt_table {
    struct option long_options[SL_CLI_OPTIONS_MAX + COMMON_COUNT + 1];
    char short_options[2 * SL_CLI_OPTIONS_MAX + 8];
};

static void build_getopt_table(struct getopt_table *table, const struct sl_cli_option *options,
                               bool before_command)
{
    size_t i = 0, len = before_command ? 4 : 3;

    memcpy(table->short_options, before_command ? "+:qv" : ":qv", len);
    for (; options[i].name != NULL; i++) {
        assert(i < SL_CLI_OPTIONS_MAX);
        bool is_flag = options[i].flag != NULL;
        table->long_options[i] =
            (struct option){ options[i].name, is_flag ? no_argument : required_argument, NULL,
                             OPT_COMMAND_FIRST + (int)i };
        if (options[i].letter != 0)
            table->short_options[len++] = options[i].letter;
        if (options[i].letter != 0 && !is_flag)
            table->short_options[len++] = ':';
    }
    memcpy(table->long_options + i, COMMON_OPTIONS, sizeof COMMON_OPTIONS);
}

/* Allocates one block for the values of all repeatable options. No option can have more than argc
 * values. */
static sl_rc allocate_option_lists(struct sl_cli *c, const struct sl_cli_option *options,
                                   struct sl_err *err)
{
    size_t count = 0;

    for (const struct sl_cli_option *option = options; option->name != NULL; option++)
        count += option->list != NULL ? 1 : 0;
    free(c->option_values);
    c->option_values = calloc(count * (size_t)c->argc + 1, sizeof *c->option_values);
    SL_TRY(sl_check_alloc(c->option_values, err));
    const char **at = c->option_values;
    for (const struct sl_cli_option *option = options; option->name != NULL; option++) {
        if (option->list == NULL)
            continue;
        *option->list = at;
        at += c->argc;
    }
    return SL_OK;
}

static sl_rc parse_options(struct sl_cli *c, const struct sl_cli_option *options,
                           bool before_command, struct sl_err *err)
{
    struct getopt_table table = { 0 };
    int key = 0;

    build_getopt_table(&table, options, before_command);
    SL_TRY(allocate_option_lists(c, options, err));
    opterr = 0;
    optind = 0; /* Zero makes glibc restart the scan and reset its internal state. */
    while ((key = getopt_long(c->argc, c->argv, table.short_options, table.long_options, NULL)) >=
           0) {
        if (key == '?' || key == ':')
            return fail_bad_option(c, key, err);
        sl_rc rc = apply_common_option(c, key, err);
        if (rc == SL_OK)
            continue;
        if (rc != SL_E_MISSING)
            return rc;
        const struct sl_cli_option *option = options;
        while (option->name != NULL && option->letter != key &&
               OPT_COMMAND_FIRST + (option - options) != key)
            option++;
        assert(option->name != NULL); /* getopt_long() returns only the keys of its tables. */
        SL_TRY(apply_command_option(c, option, err));
        if (before_command)
            return SL_OK;
    }
    return SL_OK;
}

sl_rc sl_cli_parse_checked_options(struct sl_cli *c, const struct sl_cli_option *options,
                                   struct sl_err *err)
{
    SL_TRY(parse_options(c, options, false, err));
    default_to_env_passphrase(c);
    return SL_OK;
}

sl_rc sl_cli_parse_common_options(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_cli_option none[] = { { 0 } };

    return sl_cli_parse_options(c, none, err);
}

sl_rc sl_cli_parse_options_before_command(struct sl_cli *c, const struct sl_cli_option *options,
                                          struct sl_err *err)
{
    return parse_options(c, options, true, err);
}

sl_rc sl_cli_get_args(const struct sl_cli *c, unsigned min, unsigned max, const char *usage,
                      const char **ret, struct sl_err *err)
{
    int count = c->argc - optind;

    if (count < (int)min)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), usage);
    if (count > (int)max)
        return sl_fail(err, SL_E_USAGE, _("unexpected argument '%s'"),
                       sl_cli_escape(c->argv[optind + (int)max]).text);
    const bool is_name = strcmp(usage, "NAME") == 0 || strcmp(usage, "ALIAS") == 0;
    for (int i = 0; i < count; i++)
        ret[i] = is_name ? c->argv[optind + i] : sl_user_path_to_internal(c->argv[optind + i]);
    return SL_OK;
}

sl_rc sl_cli_get_one_or_more_args(const struct sl_cli *c, const char *usage,
                                  const char *const **ret, size_t *count, struct sl_err *err)
{
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), usage);
    const char **args = (void *)(c->argv + optind);
    for (int i = 0; i < c->argc - optind; i++)
        args[i] = sl_user_path_to_internal(args[i]);
    *ret = args;
    *count = (size_t)(c->argc - optind);
    return SL_OK;
}

sl_rc sl_cli_parse_subcommand(const struct sl_cli *c, const char *const *names, unsigned *ret,
                              struct sl_err *err)
{
    char choices[200] = "";
    size_t used = 0;

    for (unsigned i = 0; names[i] != NULL && used < sizeof choices; i++) {
        if (optind < c->argc && strcmp(c->argv[optind], names[i]) == 0) {
            optind++;
            *ret = i;
            return SL_OK;
        }
        used += (size_t)snprintf(choices + used, sizeof choices - used, "%s%s", i > 0 ? ", " : "",
                                 names[i]);
    }
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE, _("%s needs one of these subcommands: %s"), c->argv[0],
                       choices);
    const char *typed = c->argv[optind], *suggestion = sl_cli_suggest_name(typed, names);
    if (suggestion != NULL)
        return sl_fail(err, SL_E_USAGE, _("'%s' is not one of: %s\n  did you mean '%s'?"),
                       sl_cli_escape(typed).text, choices, suggestion);
    return sl_fail(err, SL_E_USAGE, _("'%s' is not one of: %s"), sl_cli_escape(typed).text,
                   choices);
}

sl_rc sl_cli_check_option_allowed(bool given, bool allowed, const char *option,
                                  const char *subcommand, struct sl_err *err)
{
    if (given && !allowed)
        return sl_fail(err, SL_E_USAGE, _("%s cannot be used with '%s'"), option, subcommand);
    return SL_OK;
}

sl_rc sl_cli_check_new_passphrase_args(const struct sl_passphrase_from *from, bool no_passphrase,
                                       struct sl_err *err)
{
    if (no_passphrase && (from->file != NULL || from->fd >= 0 || from->command != NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("--new-no-passphrase cannot be used together with a new passphrase"));
    return SL_OK;
}
