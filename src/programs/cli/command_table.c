/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of all commands, each with its group in `safelight help`.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

#define OF(name) sl_cli_##name##_page, sl_cli_##name

#ifdef SL_SERVERS_ONLY /* safelight-serve has no command that opens a key */
static const struct sl_cli_verb VERBS[] = {
    { "web", SL_CLI_ON_SET, OF(web) },
    { "keep", SL_CLI_KEEPERS, OF(keep) },
};
#else
/* In the order of `safelight help --json`. */
static const struct sl_cli_verb VERBS[] = {
    { "rehearse", SL_CLI_TOOLS, OF(rehearse) },
    { "trustee", SL_CLI_PEOPLE, OF(trustee) },
    { "init", SL_CLI_EVERYDAY, OF(init) },
    { "setup", SL_CLI_PEOPLE, OF(setup) },
    { "acks", SL_CLI_PEOPLE, OF(acks) },
    { "person", SL_CLI_PEOPLE, OF(person) },
    { "invite", SL_CLI_PEOPLE, OF(invite) },
    { "kit", SL_CLI_PEOPLE, OF(kit) },
    { "seized", SL_CLI_PEOPLE, OF(seized) },
    { "home", SL_CLI_PEOPLE, OF(home) },
    { "web", SL_CLI_ON_SET, OF(web) },
    { "app", SL_CLI_ON_SET, OF(app) },
    { "cards", SL_CLI_ON_SET, OF(cards) },
    { "offload", SL_CLI_EVERYDAY, OF(offload) },
    { "send", SL_CLI_ON_SET, OF(send) },
    { "ls", SL_CLI_EVERYDAY, OF(ls) },
    { "restore", SL_CLI_EVERYDAY, OF(restore) },
    { "mount", SL_CLI_FILM, OF(mount) },
    { "hand-over", SL_CLI_FILM, OF(hand_over) },
    { "report", SL_CLI_FILM, OF(report) },
    { "check", SL_CLI_ON_SET, OF(check) },
    { "keeper", SL_CLI_KEEPERS, OF(keeper) },
    { "repair", SL_CLI_KEEPERS, OF(repair) },
    { "status", SL_CLI_EVERYDAY, OF(status) },
    { "locker", SL_CLI_FILM, OF(locker) },
    { "unlock", SL_CLI_FILM, OF(unlock) },
    { "requests", SL_CLI_PEOPLE, OF(requests) },
    { "approve", SL_CLI_PEOPLE, OF(approve) },
    { "refuse", SL_CLI_PEOPLE, OF(refuse) },
    { "motion", SL_CLI_PEOPLE, OF(motion) },
    { "mail", SL_CLI_PEOPLE, OF(mail) },
    { "sign", SL_CLI_WORDS, OF(sign) },
    { "signers", SL_CLI_WORDS, OF(signers) },
    { "release", SL_CLI_WORDS, OF(release) },
    { "letter", SL_CLI_WORDS, OF(letter) },
    { "check-in", SL_CLI_WORDS, OF(check_in) },
    { "testimony", SL_CLI_WORDS, OF(testimony) },
    { "scrub", SL_CLI_WORDS, OF(scrub) },
    { "entry", SL_CLI_TOOLS, OF(entry) },
    { "passphrase", SL_CLI_PEOPLE, OF(passphrase) },
    { "keep", SL_CLI_KEEPERS, OF(keep) },
    { "mhl", SL_CLI_TOOLS, OF(mhl) },
    { "identify", SL_CLI_TOOLS, OF(identify) },
    { "split", SL_CLI_TOOLS, OF(split) },
    { "encrypt", SL_CLI_TOOLS, OF(seal) },
    { "decrypt", SL_CLI_TOOLS, OF(unseal) },
    { "help", SL_CLI_TOOLS, OF(help) },
    { "version", SL_CLI_TOOLS, OF(version) },
    /* Scripts depend on these second names, so they must never be removed. */
    { "seal", SL_CLI_UNLISTED, OF(seal) },
    { "unseal", SL_CLI_UNLISTED, OF(unseal) },
    { "open", SL_CLI_UNLISTED, OF(unlock) },
    { "order", SL_CLI_UNLISTED, OF(motion) },
    { "say", SL_CLI_UNLISTED, OF(sign) },
    { "voice", SL_CLI_UNLISTED, OF(signers) },
    { "alive", SL_CLI_UNLISTED, OF(check_in) },
    { "record", SL_CLI_UNLISTED, OF(testimony) },
};
#endif

const char *sl_cli_group_title(enum sl_cli_group group)
{
    switch (group) {
    case SL_CLI_EVERYDAY: return _("everyday");
    case SL_CLI_ON_SET: return _("on set");
    case SL_CLI_FILM: return _("footage");
    case SL_CLI_PEOPLE: return _("people and keys");
    case SL_CLI_WORDS: return _("publishing and testimony");
    case SL_CLI_KEEPERS: return _("keepers");
    case SL_CLI_TOOLS: return _("tools");
    default: return NULL;
    }
}

const struct sl_cli_verb *sl_cli_verb_at(size_t index)
{
    return index < sizeof VERBS / sizeof *VERBS ? &VERBS[index] : NULL;
}

sl_rc sl_cli_find_verb(const char *name, const struct sl_cli_verb **ret, struct sl_err *err)
{
    const char *names[sizeof VERBS / sizeof *VERBS + 1] = { NULL };

    for (size_t i = 0; sl_cli_verb_at(i) != NULL; i++) {
        names[i] = VERBS[i].name;
        if (strcmp(names[i], name) == 0) {
            *ret = &VERBS[i];
            return SL_OK;
        }
    }
    const char *meant = sl_cli_meant(name, names);
    if (meant != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("unknown command '%s'; did you mean '%s'?\n"
                         "  see: safelight help"),
                       sl_cli_show(name).text, meant);
    return sl_fail(err, SL_E_USAGE,
                   _("unknown command '%s'\n"
                     "  see: safelight help"),
                   sl_cli_show(name).text);
}
