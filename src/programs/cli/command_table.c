/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of all commands, each with its group in `safelight help`.
 */
#include <string.h>
#include <strings.h>

#include "base/message.h"
#include "cli/cmd.h"

#define HANDLERS(name) sl_cmd_##name##_help, sl_cmd_##name

#ifdef SL_SERVERS_ONLY /* safelight-serve has no command that unlocks a key. */
static const struct sl_cli_command COMMANDS[] = {
    { "web", SL_CLI_ON_SET, HANDLERS(web) },
    { "keep", SL_CLI_KEEPERS, HANDLERS(keep) },
};
#else
/* `safelight help --json` lists the commands in this order. */
static const struct sl_cli_command COMMANDS[] = {
    { "rehearse", SL_CLI_TOOLS, HANDLERS(rehearse) },
    { "trustee", SL_CLI_PEOPLE, HANDLERS(trustee) },
    { "init", SL_CLI_EVERYDAY, HANDLERS(init) },
    { "setup", SL_CLI_PEOPLE, HANDLERS(setup) },
    { "entrust", SL_CLI_PEOPLE, HANDLERS(entrust) },
    { "acks", SL_CLI_PEOPLE, HANDLERS(acks) },
    { "person", SL_CLI_PEOPLE, HANDLERS(person) },
    { "invite", SL_CLI_PEOPLE, HANDLERS(invite) },
    { "kit", SL_CLI_PEOPLE, HANDLERS(kit) },
    { "seized", SL_CLI_PEOPLE, HANDLERS(seized) },
    { "confirm", SL_CLI_PEOPLE, HANDLERS(confirm) },
    { "home", SL_CLI_PEOPLE, HANDLERS(home) },
    { "web", SL_CLI_ON_SET, HANDLERS(web) },
    { "app", SL_CLI_ON_SET, HANDLERS(app) },
    { "cards", SL_CLI_ON_SET, HANDLERS(cards) },
    { "offload", SL_CLI_EVERYDAY, HANDLERS(offload) },
    { "erase", SL_CLI_ON_SET, HANDLERS(erase) },
    { "send", SL_CLI_ON_SET, HANDLERS(send) },
    { "ls", SL_CLI_EVERYDAY, HANDLERS(ls) },
    { "restore", SL_CLI_EVERYDAY, HANDLERS(restore) },
    { "receive", SL_CLI_FOOTAGE, HANDLERS(receive) },
    { "mount", SL_CLI_FOOTAGE, HANDLERS(mount) },
    { "hand-over", SL_CLI_FOOTAGE, HANDLERS(hand_over) },
    { "report", SL_CLI_FOOTAGE, HANDLERS(report) },
    { "check", SL_CLI_ON_SET, HANDLERS(check) },
    { "keeper", SL_CLI_KEEPERS, HANDLERS(keeper) },
    { "repair", SL_CLI_KEEPERS, HANDLERS(repair) },
    { "status", SL_CLI_EVERYDAY, HANDLERS(status) },
    { "locker", SL_CLI_FOOTAGE, HANDLERS(locker) },
    { "unlock", SL_CLI_FOOTAGE, HANDLERS(unlock) },
    { "requests", SL_CLI_PEOPLE, HANDLERS(requests) },
    { "approve", SL_CLI_PEOPLE, HANDLERS(approve) },
    { "refuse", SL_CLI_PEOPLE, HANDLERS(refuse) },
    { "motion", SL_CLI_PEOPLE, HANDLERS(motion) },
    { "mail", SL_CLI_PEOPLE, HANDLERS(mail) },
    { "sign", SL_CLI_PUBLISHING, HANDLERS(sign) },
    { "signers", SL_CLI_PUBLISHING, HANDLERS(signers) },
    { "release", SL_CLI_PUBLISHING, HANDLERS(release) },
    { "letter", SL_CLI_PUBLISHING, HANDLERS(letter) },
    { "check-in", SL_CLI_PUBLISHING, HANDLERS(check_in) },
    { "testimony", SL_CLI_PUBLISHING, HANDLERS(testimony) },
    { "scrub", SL_CLI_PUBLISHING, HANDLERS(scrub) },
    { "entry", SL_CLI_TOOLS, HANDLERS(entry) },
    { "passphrase", SL_CLI_PEOPLE, HANDLERS(passphrase) },
    { "keep", SL_CLI_KEEPERS, HANDLERS(keep) },
    { "mhl", SL_CLI_TOOLS, HANDLERS(mhl) },
    { "identify", SL_CLI_TOOLS, HANDLERS(identify) },
    { "split", SL_CLI_TOOLS, HANDLERS(split) },
    { "encrypt", SL_CLI_TOOLS, HANDLERS(encrypt) },
    { "decrypt", SL_CLI_TOOLS, HANDLERS(decrypt) },
    { "help", SL_CLI_TOOLS, HANDLERS(help) },
    { "version", SL_CLI_TOOLS, HANDLERS(version) },
};
#endif

const char *sl_cli_group_title(enum sl_cli_group group)
{
    switch (group) {
    case SL_CLI_EVERYDAY: return _("everyday");
    case SL_CLI_ON_SET: return _("on set");
    case SL_CLI_FOOTAGE: return _("footage");
    case SL_CLI_PEOPLE: return _("people and keys");
    case SL_CLI_PUBLISHING: return _("publishing and testimony");
    case SL_CLI_KEEPERS: return _("keepers");
    case SL_CLI_TOOLS: return _("tools");
    default: return NULL;
    }
}

const struct sl_cli_command *sl_cli_command_at(size_t index)
{
    return index < sizeof COMMANDS / sizeof *COMMANDS ? &COMMANDS[index] : NULL;
}

/* The names that people may try for the same task. They are only suggested, so that each command
 * has one name to learn. */
static const char *guess_command(const char *name)
{
    static const struct {
        const char *typed, *meant;
    } GUESSES[] = {
        { "backup", "offload" },
        { "back-up", "offload" },
        { "copy", "offload" },
        { "import", "offload" },
        { "ingest", "offload" },
        { "store", "offload" },
        { "verify", "check" },
        { "revoke", "seized" },
        { "block", "seized" },
        { "stolen", "seized" },
        { "lost", "seized" },
        { "list", "ls" },
        { "dir", "ls" },
        { "find", "ls" },
        { "snapshots", "ls" },
        { "recover", "restore" },
        { "extract", "restore" },
        { "get", "restore" },
        { "download", "restore" },
        { "export", "restore" },
        { "create", "init" },
        { "new", "init" },
        { "upload", "send" },
        { "sync", "send" },
        { "push", "send" },
        { "health", "status" },
        { "info", "status" },
        { "fix", "repair" },
        { "disk", "keeper" },
        { "disks", "keeper list" },
        { "password", "passphrase" },
        { "passwd", "passphrase" },
        { "gui", "web" },
        { "window", "web" },
        { "share", "hand-over" },
        { "vote", "approve" },
        { "grant", "locker grant" },
        { "join", "person accept" },
        { "accept", "person accept" },
        { "seal", "encrypt" },
        { "unseal", "decrypt" },
        { "open", "unlock" },
        { "order", "motion" },
        { "say", "sign" },
        { "voice", "signers" },
        { "alive", "check-in" },
        { "record", "testimony" },
    };

    for (size_t i = 0; i < sizeof GUESSES / sizeof *GUESSES; i++)
        if (strcasecmp(GUESSES[i].typed, name) == 0)
            return GUESSES[i].meant;
    return NULL;
}

sl_rc sl_cli_find_command(const char *name, const struct sl_cli_command **ret, struct sl_err *err)
{
    const char *names[sizeof COMMANDS / sizeof *COMMANDS + 1] = { NULL };

    for (size_t i = 0; sl_cli_command_at(i) != NULL; i++) {
        names[i] = COMMANDS[i].name;
        if (strcmp(names[i], name) == 0) {
            *ret = &COMMANDS[i];
            return SL_OK;
        }
    }
    const char *guess = guess_command(name);
    const char *suggestion = guess != NULL ? guess : sl_cli_suggest_name(name, names);
    if (guess != NULL && strcmp(guess, "seized") == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("unknown command '%s'; did you mean '%s'?\n"
                         "  for a key that was not taken: safelight kit revoke, or person revoke\n"
                         "  for a disk: safelight keeper lost"),
                       sl_cli_escape(name).text, guess);
    if (suggestion != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("unknown command '%s'; did you mean '%s'?\n"
                         "  see: safelight help"),
                       sl_cli_escape(name).text, suggestion);
    return sl_fail(err, SL_E_USAGE,
                   _("unknown command '%s'\n"
                     "  see: safelight help"),
                   sl_cli_escape(name).text);
}
