/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Command-line parsing with getopt_long(3). Merges a command's own options with those that all
 * commands accept, and reports usage errors in a uniform way.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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
    OPT_LOW_MEMORY,
    OPT_LIMIT_UP,
    OPT_LIMIT_DOWN,
    OPT_CONNECTIONS,
    OPT_OWN = 2000, /* the first of the verb's own */
};

static const struct option COMMON[] = {
    { "quiet", no_argument, NULL, 'q' },
    { "verbose", no_argument, NULL, 'v' },
    { "json", no_argument, NULL, OPT_JSON },
    { "progress", required_argument, NULL, OPT_PROGRESS },
    { "home", required_argument, NULL, OPT_HOME },
    { "production", required_argument, NULL, OPT_PRODUCTION },
    { "passphrase-file", required_argument, NULL, OPT_PASSPHRASE_FILE },
    { "passphrase-fd", required_argument, NULL, OPT_PASSPHRASE_FD },
    { "passphrase-command", required_argument, NULL, OPT_PASSPHRASE_COMMAND },
    { "low-memory", no_argument, NULL, OPT_LOW_MEMORY },
    { "limit-up", required_argument, NULL, OPT_LIMIT_UP },
    { "limit-down", required_argument, NULL, OPT_LIMIT_DOWN },
    { "connections", required_argument, NULL, OPT_CONNECTIONS },
};
#define COMMON_COUNT (sizeof COMMON / sizeof *COMMON)

/* Options that take a path or a selection, in at least one command. The values of all others are
 * the user's text, and stay as they were typed. */
static const char *const PATH_OPTIONS[] = {
    "access",
    "body",
    "card",
    "deleted",
    "dir",
    "disk",
    "folder",
    "for",
    "forget",
    "grant",
    "identity",
    "in",
    "invitations",
    "keeper",
    "kit",
    "leave-out",
    "letter",
    "lost",
    "mail",
    "names",
    "new-kit",
    "new-passphrase-file",
    "original",
    "out",
    "output",
    "reason-file",
    "recipients-file",
    "report",
    "roll",
    "root",
    "roots",
    "summary",
    "test",
    "to",
    "trustee",
    "used-in",
    "verify",
    "voice",
    "watched",
};

struct sl_cli_shown sl_cli_show(const char *word)
{
    struct sl_cli_shown s;
    struct sl_view in = sl_view_of(word);

    (void)sl_plain(in, s.text, sizeof s.text);
    return s;
}

sl_rc sl_cli_number(const char *text, unsigned most, const char *what, unsigned *ret,
                    struct sl_err *err)
{
    uint64_t value = sl_view_number(sl_view_of(text));

    if (value > most)
        return sl_fail(err, SL_E_USAGE, _("%s needs a whole number from 0 to %u, not '%s'"), what,
                       most, sl_cli_show(text).text);
    *ret = (unsigned)value;
    return SL_OK;
}

/* Returns the bytes in a unit such as "G", "gb" or "GiB", or 0 if it is none. */
static uint64_t unit_bytes(const char *unit)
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

sl_rc sl_cli_size(const char *text, const char *what, uint64_t *ret, struct sl_err *err)
{
    const size_t digits = strspn(text, "0123456789");
    const size_t decimals = text[digits] == '.' ? strspn(text + digits + 1, "0123456789") : 0;
    uint64_t unit = unit_bytes(text + digits + (decimals > 0 ? decimals + 1 : 0)), value = 0;
    bool good =
        digits > 0 &&
        !__builtin_mul_overflow(sl_view_number((struct sl_view){ (const uint8_t *)text, digits }),
                                unit, &value) &&
        value <= INT64_MAX;

    for (size_t i = 1; good && i <= decimals; i++) {
        unit /= 10;
        value += (uint64_t)(text[digits + i] - '0') * unit;
    }
    if (!good || value == 0 || value > INT64_MAX)
        return sl_fail(err, SL_E_USAGE, _("%s needs a size such as 64M, 500G or 2T, not '%s'"),
                       what, sl_cli_show(text).text);
    *ret = value;
    return SL_OK;
}

/* "500K": bytes a second, K, M and G a thousand each time. */
static sl_rc read_rate(const char *text, const char *what, uint64_t *ret, struct sl_err *err)
{
    static const char letters[] = "KMG";
    size_t len = strspn(text, "0123456789");
    struct sl_view digits = { (const uint8_t *)text, len };
    uint64_t value = len >= 1 && len <= 9 ? sl_view_number(digits) : 0;
    const char *letter = text[len] != '\0' ? strchr(letters, text[len]) : NULL;

    for (const char *at = letters; letter != NULL && at <= letter; at++)
        value *= 1000;
    if (value == 0 || (text[len] != '\0' && (letter == NULL || text[len + 1] != '\0')))
        return sl_fail(
            err, SL_E_USAGE,
            _("%s needs a rate above 0 in bytes per second, such as 500K or 2M, not '%s'"), what,
            sl_cli_show(text).text);
    *ret = value;
    return SL_OK;
}

static sl_rc set_progress(struct sl_cli *c, const char *word, struct sl_err *err)
{
    if (strcmp(word, "bar") == 0)
        c->out.progress = SL_CLI_PROGRESS_BAR;
    else if (strcmp(word, "json") == 0)
        c->out.progress = SL_CLI_PROGRESS_JSON;
    else if (strcmp(word, "none") == 0)
        c->out.progress = SL_CLI_PROGRESS_NONE;
    else
        return sl_fail(err, SL_E_USAGE, _("--progress must be bar, json or none, not '%s'"),
                       sl_cli_show(word).text);
    return SL_OK;
}

static sl_rc set_home(struct sl_cli *c, const char *path, struct sl_err *err)
{
    if (path[0] == '\0' || strlen(path) > SL_PATH_MAX)
        return sl_fail(err, SL_E_USAGE, _("--home needs a path of 1 to %u bytes"), SL_PATH_MAX);
    (void)snprintf(c->home, sizeof c->home, "%s", path);
    c->at.home = c->home;
    c->home_said = true;
    return SL_OK;
}

/* SL_E_MISSING where the key is not one that every verb takes. */
static sl_rc take_common(struct sl_cli *c, int key, struct sl_err *err)
{
    unsigned fd = 0;

    switch (key) {
    case 'q': c->out.quiet = true; return SL_OK;
    case 'v': c->out.verbose = true; return SL_OK;
    case OPT_JSON: c->out.json = true; return SL_OK;
    case OPT_PROGRESS: return set_progress(c, optarg, err);
    case OPT_HOME: return set_home(c, sl_path_from_user(optarg), err);
    case OPT_PRODUCTION:
        c->at.production = optarg;
        return sl_alias_check(sl_view_of(optarg), _("production"), err);
    case OPT_PASSPHRASE_FILE: c->at.from.file = sl_path_from_user(optarg); return SL_OK;
    case OPT_PASSPHRASE_FD:
        SL_TRY(sl_cli_number(optarg, SL_CLI_FD_MAX, "--passphrase-fd", &fd, err));
        c->at.from.fd = (int)fd;
        return SL_OK;
    case OPT_PASSPHRASE_COMMAND: c->at.from.command = optarg; return SL_OK;
    case OPT_LOW_MEMORY:
        c->at.low_memory = true;
        sl_pages_thrift(true);
        return SL_OK;
    case OPT_LIMIT_UP: return read_rate(optarg, "--limit-up", &c->at.up_bytes_s, err);
    case OPT_LIMIT_DOWN: return read_rate(optarg, "--limit-down", &c->at.down_bytes_s, err);
    case OPT_CONNECTIONS:
        SL_TRY(sl_cli_number(optarg, SL_CLI_CONNECTIONS_MAX, "--connections", &c->at.connections,
                             err));
        if (c->at.connections == 0)
            return sl_fail(err, SL_E_USAGE, _("--connections must be at least 1"));
        return SL_OK;
    default: return SL_E_MISSING;
    }
}

/* `key` is what getopt_long gave: '?' unknown or ambiguous, ':' without its argument. */
static sl_rc bad_option(const struct sl_cli *c, int key, struct sl_err *err)
{
    const char *word = optind > 0 && optind <= c->argc ? c->argv[optind - 1] : "";
    char letter[3] = { '-', (char)optopt, '\0' };
    bool is_word = key == ':' || optopt <= 0 || optopt > 255 || strchr(word, '=') != NULL;
    struct sl_cli_shown shown = sl_cli_show(is_word ? word : letter);

    if (key == ':')
        return sl_fail(err, SL_E_USAGE, _("option '%s' needs an argument"), shown.text);
    return sl_fail(err, SL_E_USAGE, _("unknown option '%s'"), shown.text);
}

/* Every word is read: where none named a passphrase, the environment may. */
static void fall_back(struct sl_cli *c)
{
    if (c->at.from.file == NULL && c->at.from.fd < 0 && c->at.from.command == NULL)
        c->at.from = c->env_from;
}

void sl_cli_add(struct sl_cli *c, const struct sl_cli_option *o, const char *word)
{
    const char **list = c->lists + (*o->list - c->lists);

    list[(*o->count)++] = word;
}

static const char *option_value(const char *name)
{
    for (size_t i = 0; i < sizeof PATH_OPTIONS / sizeof *PATH_OPTIONS; i++)
        if (strcmp(name, PATH_OPTIONS[i]) == 0)
            return sl_path_from_user(optarg);
    return optarg;
}

static sl_rc take_own(struct sl_cli *c, const struct sl_cli_option *o, struct sl_err *err)
{
    char what[40];
    unsigned fd = 0;

    (void)snprintf(what, sizeof what, "--%s", o->name);
    if (o->yes != NULL)
        *o->yes = true;
    if (o->word != NULL)
        *o->word = option_value(o->name);
    if (o->list != NULL)
        sl_cli_add(c, o, option_value(o->name));
    if (o->number != NULL)
        return sl_cli_number(optarg, o->most, what, o->number, err);
    if (o->fd == NULL)
        return SL_OK;
    SL_TRY(sl_cli_number(optarg, SL_CLI_FD_MAX, what, &fd, err));
    *o->fd = (int)fd;
    return SL_OK;
}

struct table { /* as getopt_long(3) wants it */
    struct option all[SL_CLI_OPTIONS_MAX + COMMON_COUNT + 1];
    char letters[2 * SL_CLI_OPTIONS_MAX + 8];
};

static void fill(struct table *t, const struct sl_cli_option *own, bool first)
{
    size_t i = 0, len = first ? 4 : 3;

    memcpy(t->letters, first ? "+:qv" : ":qv", len);
    for (; own != NULL && own[i].name != NULL && i < SL_CLI_OPTIONS_MAX; i++) {
        bool alone = own[i].yes != NULL;
        t->all[i] = (struct option){ own[i].name, alone ? no_argument : required_argument, NULL,
                                     OPT_OWN + (int)i };
        if (own[i].letter != 0)
            t->letters[len++] = own[i].letter;
        if (own[i].letter != 0 && !alone)
            t->letters[len++] = ':';
    }
    memcpy(t->all + i, COMMON, sizeof COMMON);
}

/* One piece of memory for all lists of a verb: none is longer than its words. */
static sl_rc make_lists(struct sl_cli *c, const struct sl_cli_option *own, struct sl_err *err)
{
    size_t count = 0;

    for (const struct sl_cli_option *o = own; o->name != NULL; o++)
        count += o->list != NULL ? 1 : 0;
    free(c->lists);
    c->lists = calloc(count * (size_t)c->argc + 1, sizeof *c->lists);
    SL_TRY(sl_have(c->lists, err));
    const char **at = c->lists;
    for (const struct sl_cli_option *o = own; o->name != NULL; o++) {
        if (o->list == NULL)
            continue;
        *o->list = at;
        at += c->argc;
    }
    return SL_OK;
}

static sl_rc read_all(struct sl_cli *c, const struct sl_cli_option *own, bool first,
                      struct sl_err *err)
{
    struct table t = { 0 };
    int key = 0;

    fill(&t, own, first);
    if (own != NULL)
        SL_TRY(make_lists(c, own, err));
    opterr = 0;
    optind = 0; /* glibc: begin anew, also with its own state */
    while ((key = getopt_long(c->argc, c->argv, t.letters, t.all, NULL)) >= 0) {
        if (key == '?' || key == ':')
            return bad_option(c, key, err);
        sl_rc rc = take_common(c, key, err);
        if (rc == SL_OK)
            continue;
        if (rc != SL_E_MISSING)
            return rc;
        const struct sl_cli_option *o = own;
        while (o->letter != key && OPT_OWN + (o - own) != key)
            o++;
        SL_TRY(take_own(c, o, err));
        if (first)
            return SL_OK;
    }
    return SL_OK;
}

sl_rc sl_cli_read(struct sl_cli *c, const struct sl_cli_option *own, struct sl_err *err)
{
    SL_TRY(read_all(c, own, false, err));
    fall_back(c);
    return SL_OK;
}

sl_rc sl_cli_read_first(struct sl_cli *c, const struct sl_cli_option *own, struct sl_err *err)
{
    return read_all(c, own, true, err);
}

sl_rc sl_cli_words(const struct sl_cli *c, unsigned least, unsigned most, const char *names,
                   const char **ret, struct sl_err *err)
{
    int count = c->argc - optind;

    if (count < (int)least)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), names);
    if (count > (int)most)
        return sl_fail(err, SL_E_USAGE, _("unexpected argument '%s'"),
                       sl_cli_show(c->argv[optind + (int)most]).text);
    const bool name = strcmp(names, "NAME") == 0 || strcmp(names, "ALIAS") == 0;
    for (int i = 0; i < count; i++)
        ret[i] = name ? c->argv[optind + i] : sl_path_from_user(c->argv[optind + i]);
    return SL_OK;
}

sl_rc sl_cli_all_words(const struct sl_cli *c, const char *names, const char *const **ret,
                       size_t *count, struct sl_err *err)
{
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE, _("missing arguments: expected %s"), names);
    const char **words = (void *)(c->argv + optind);
    for (int i = 0; i < c->argc - optind; i++)
        words[i] = sl_path_from_user(words[i]);
    *ret = words;
    *count = (size_t)(c->argc - optind);
    return SL_OK;
}

sl_rc sl_cli_which(const struct sl_cli *c, const char *const *names, unsigned *ret,
                   struct sl_err *err)
{
    char all[200] = "";
    size_t used = 0;

    for (unsigned i = 0; names[i] != NULL && used < sizeof all; i++) {
        if (optind < c->argc && strcmp(c->argv[optind], names[i]) == 0) {
            optind++;
            *ret = i;
            return SL_OK;
        }
        used +=
            (size_t)snprintf(all + used, sizeof all - used, "%s%s", i > 0 ? ", " : "", names[i]);
    }
    if (optind >= c->argc)
        return sl_fail(err, SL_E_USAGE, _("%s needs one of these subcommands: %s"), c->argv[0],
                       all);
    const char *typed = c->argv[optind], *meant = sl_cli_meant(typed, names);
    if (meant != NULL)
        return sl_fail(err, SL_E_USAGE, _("'%s' is not one of: %s\n  did you mean '%s'?"),
                       sl_cli_show(typed).text, all, meant);
    return sl_fail(err, SL_E_USAGE, _("'%s' is not one of: %s"), sl_cli_show(typed).text, all);
}

sl_rc sl_cli_fits(bool given, bool fits, const char *option, const char *with, struct sl_err *err)
{
    if (given && !fits)
        return sl_fail(err, SL_E_USAGE, _("%s cannot be used with '%s'"), option, with);
    return SL_OK;
}

sl_rc sl_cli_fits_new(const struct sl_passphrase_from *from, bool none, struct sl_err *err)
{
    if (none && (from->file != NULL || from->fd >= 0 || from->command != NULL))
        return sl_fail(err, SL_E_USAGE,
                       _("--new-no-passphrase cannot be used together with a new passphrase"));
    return SL_OK;
}
