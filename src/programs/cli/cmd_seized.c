/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight seized: reports what was revoked and replaced after a seizure, and the steps that are
 * left for people to do.
 */
#include <safelight/seized.h>

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_seized_page(void)
{
    return _("protect future cards after a key folder or kit was seized\n"
             "\n"
             "usage: safelight seized NAME [--locker LOCKER]... [--only LOCKER]... [--dry-run]\n"
             "\n"
             "For the administrator. Revokes the key of the person NAME, replaces every locker\n"
             "that the person could read, and lists what you must do next. The crews get new\n"
             "kits, and type the same commands as before. Cards that were already offloaded\n"
             "stay readable for whoever has the seized key folder.\n"
             "\n"
             "With trustees, or if a keeper does not answer, the journal cannot show all that\n"
             "the person could read. Every locker is then replaced.\n"
             "\n"
             "A kit cannot read anything, so a seized kit is only revoked. A trustee or an\n"
             "administrator can be replaced only by a vote: the command then says how.\n"
             "\n"
             "It is safe to run the command again: it continues, and creates nothing twice.\n"
             "Exit 6 means that too few keepers are reachable.\n"
             "\n"
             "      --locker LOCKER  also replace this locker, for example if the person\n"
             "                       had a copy of its key\n"
             "      --only LOCKER    replace only this locker: you are sure that the person\n"
             "                       could read no other\n"
             "      --dry-run        show what would be done, and change nothing\n");
}

static const char *role_word(enum sl_seized_role role)
{
    static const char *const words[] = {
        [SL_SEIZED_MEMBER] = "member",   [SL_SEIZED_KIT] = "kit",
        [SL_SEIZED_TRUSTEE] = "trustee", [SL_SEIZED_FORMER_TRUSTEE] = "former-trustee",
        [SL_SEIZED_MAKER] = "maker",     [SL_SEIZED_FORMER_MAKER] = "former-maker",
    };

    return words[role];
}

static const char *state_word(enum sl_seized_state state)
{
    static const char *const words[] = { [SL_SEIZED_DOUBTFUL] = "doubtful",
                                         [SL_SEIZED_PLANNED] = "planned",
                                         [SL_SEIZED_WAITING] = "waiting",
                                         [SL_SEIZED_REPLACED] = "replaced",
                                         [SL_SEIZED_LEFT_OUT] = "left-out" };

    return words[state];
}

/* ---- what was done ---- */

static void print_key(struct sl_cli_out *o, const struct sl_seized_done *d)
{
    const struct sl_cli_shown name = sl_cli_show(d->alias);

    if (d->role == SL_SEIZED_FORMER_TRUSTEE)
        sl_cli_sentence(o,
                        _("'%s' is no longer a trustee, so there is no key to revoke.\n"
                          "A quorum of the old shares still unlocks every locker, even a new one. "
                          "Ask the other former trustees to destroy every copy of their shares.\n"),
                        name.text);
    else
        sl_cli_print(o,
                     d->again     ? _("'%s' was already revoked.\n")
                     : d->revoked ? _("'%s' is revoked.\n")
                                  : _("'%s' would be revoked.\n"),
                     name.text);
    if (d->role == SL_SEIZED_KIT)
        sl_cli_sentence(o, "%s",
                        _("The seized kit cannot read footage. Give a new kit to any crew that has "
                          "a copy of it: that crew still sees \"safe to format\", but its new "
                          "rolls are marked as untrusted.\n"));
}

static void print_locker(struct sl_cli_out *o, const struct sl_seized_locker *l)
{
    const struct sl_cli_shown name = sl_cli_show(l->name), next = sl_cli_show(l->replacement);

    if (l->state == SL_SEIZED_DOUBTFUL) {
        sl_cli_sentence(o,
                        _("Locker '%s' is NOT replaced. An untrusted journal entry requests or "
                          "grants access to it for the seized key. If the seized key may have "
                          "received access, run this again with: --locker %s\n"),
                        name.text, sl_typed(l->name).text);
        return;
    }
    sl_cli_sentence(
        o,
        l->certain ? _("Whoever has the seized key folder can read locker '%s' for ever.\n")
                   : _("Safelight cannot rule out that the seized key can read locker '%s'.\n"),
        name.text);
    if (l->state == SL_SEIZED_LEFT_OUT)
        sl_cli_print(o, "%s", _("  This run does NOT replace it, because you used --only\n"));
    else if (l->state == SL_SEIZED_PLANNED)
        sl_cli_print(o, "%s",
                     _("  It is not replaced yet: new footage still goes into this locker.\n"));
    else if (l->state == SL_SEIZED_WAITING)
        sl_cli_sentence(
            o,
            _("  Its replacement '%s' cannot be used until more keepers have its encrypted key.\n"),
            next.text);
    else
        sl_cli_sentence(o,
                        l->again ? _("  It was already replaced: new kits write to '%s'.\n")
                                 : _("  It is replaced: new kits write to '%s'.\n"),
                        next.text);
}

static void print_lockers(struct sl_cli_out *o, const struct sl_seized_done *d)
{
    for (size_t i = 0; i < d->locker_count; i++)
        print_locker(o, &d->lockers[i]);
    if (d->role != SL_SEIZED_MEMBER && d->role != SL_SEIZED_FORMER_MAKER)
        return;
    if (d->locker_count == 0)
        sl_cli_sentence(o, "%s",
                        _("The journal shows no locker that the seized key could read, so no "
                          "locker is replaced.\n"));
    if (!d->trustees && d->silent_count == 0)
        sl_cli_sentence(o, "%s",
                        _("A key that was copied leaves no trace in the journal. If the person "
                          "could read another locker, run this again with: --locker NAME\n"));
}

/* ---- what is left to do ---- */

struct steps {
    struct sl_cli *c;
    struct sl_json_pen *pen;
    const char *code; /* of the current step */
    unsigned count;
};

static void begin_step(struct steps *s, const char *code, const char *text)
{
    if (s->count == 0)
        sl_cli_print(&s->c->out, "%s", _("\nWhat to do next:\n"));
    sl_cli_sentence(&s->c->out, "%u. %s\n", ++s->count, text);
    s->code = code;
}

/* `here`: it is typed in this key folder, and not by somebody else. */
static void add_command(const struct steps *s, bool here, const char *arguments)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (here)
        sl_cli_command(s->c, arguments, "", command);
    else
        (void)snprintf(command, sizeof command, "safelight %s", arguments);
    sl_cli_print(&s->c->out, "     %s\n", command);
    sl_json_object(s->pen, NULL);
    sl_json_word(s->pen, "step", s->code);
    sl_cli_pen_name(s->pen, "command", "command64", command);
    sl_json_end(s->pen);
}

#define ARGUMENTS_BYTES (SL_CLI_COMMAND_BYTES / 2)

/* A kit holds the credentials of the day on which it was made, so this step comes first. */
static void step_credentials(struct steps *s, const struct sl_seized_done *d)
{
    char arguments[ARGUMENTS_BYTES];

    if (d->keeper_count > 0)
        begin_step(s, "credentials",
                   _("Have the keepers' owners change the passwords and keys, and enter the new "
                     "ones. (On a Safelight keeper server, the owner runs: safelight keep renew.) "
                     "Older kits then cannot send there. If this takes more than an hour, make the "
                     "new kits first, and make them again after the change."));
    for (unsigned i = 0; i < d->keeper_count; i++) {
        (void)snprintf(arguments, sizeof arguments, "keeper move %s --access FILE",
                       sl_typed(d->keepers[i]).text);
        add_command(s, true, arguments);
    }
}

/* Several exposed lockers can have one replacement. */
static bool is_new_replacement(const struct sl_seized_done *d, size_t index)
{
    for (size_t i = 0; i < index; i++)
        if (strcmp(d->lockers[i].replacement, d->lockers[index].replacement) == 0)
            return false;
    return d->lockers[index].state == SL_SEIZED_REPLACED;
}

static void step_kits(struct steps *s, const struct sl_seized_done *d)
{
    char lockers[ARGUMENTS_BYTES / 2] = "", arguments[ARGUMENTS_BYTES], file[SL_ALIAS_MAX + 32];

    for (size_t i = 0; i < d->locker_count; i++) {
        const size_t used = strlen(lockers);
        if (!is_new_replacement(d, i))
            continue;
        (void)snprintf(lockers + used, sizeof lockers - used, " %s",
                       sl_typed(d->lockers[i].kit_name).text);
    }
    begin_step(s, "new-kit",
               _("Replace each of these kits, unless it writes only to other lockers. Name all the "
                 "lockers that the crew needs. Until it has the new kit, the crew goes on "
                 "offloading with the old one, and the thief can read those cards."));
    for (size_t i = 0; i < d->old.kit_count; i++) {
        (void)snprintf(file, sizeof file, "%s.kit", d->old.kits[i].new_alias);
        (void)snprintf(arguments, sizeof arguments, "kit%s --out %s", lockers, sl_typed(file).text);
        add_command(s, true, arguments);
    }
}

static void step_readers(struct steps *s, const struct sl_seized_done *d)
{
    char arguments[ARGUMENTS_BYTES];

    begin_step(s, d->trustees ? "request" : "grant",
               d->trustees ? _("Each editor asks the trustees for the new locker.")
                           : _("Grant the new locker to each editor."));
    for (size_t i = 0; i < d->locker_count; i++) {
        if (!is_new_replacement(d, i))
            continue;
        (void)snprintf(arguments, sizeof arguments,
                       d->trustees ? "unlock %s --reason \"...\"" : "locker grant %s CONTACT",
                       sl_typed(d->lockers[i].replacement).text);
        add_command(s, !d->trustees, arguments);
    }
}

static void step_revoke_kits(struct steps *s, const struct sl_seized_done *d)
{
    char arguments[ARGUMENTS_BYTES];

    begin_step(s, "revoke-kit",
               _("Revoke an old kit only when its crew has the new one, and has sent everything."));
    for (size_t i = 0; i < d->old.kit_count; i++) {
        (void)snprintf(arguments, sizeof arguments, "kit revoke %s",
                       sl_typed(d->old.kits[i].alias).text);
        add_command(s, true, arguments);
    }
}

/* A key folder that reaches only the silent keepers would go on trusting the seized key. */
static void step_silent_keepers(struct steps *s, const struct sl_seized_done *d)
{
    if (d->silent_count == 0 || !d->revoked)
        return;
    begin_step(s, "connect",
               _("These keepers did not answer, and may not have the revocation. When each is "
                 "connected again, bring it up to date."));
    for (unsigned i = 0; i < d->silent_count; i++)
        sl_cli_print(&s->c->out, "     '%s'\n", sl_cli_show(d->silent[i]).text);
    add_command(s, true, "send");
}

static void print_steps(struct steps *s, const struct sl_seized_done *d)
{
    bool replaced = false;

    for (size_t i = 0; i < d->locker_count; i++)
        replaced |= d->lockers[i].state == SL_SEIZED_REPLACED;
    step_credentials(s, d);
    if (d->role == SL_SEIZED_KIT) {
        begin_step(s, "new-kit", _("Give the crew a new kit, under a new name."));
        add_command(s, true, "kit LOCKER --out FILE");
    }
    if (!replaced)
        return;
    if (d->old.kit_count > 0)
        step_kits(s, d);
    begin_step(s, "other-writers",
               _("Old pages for witnesses, and offloads from members' own key folders, go on "
                 "encrypting to the old locker. Give each witness a new page (safelight testimony "
                 "page), and a kit to each member who offloads or adds testimony. Restart any "
                 "Safelight that is still running."));
    if (d->trustees)
        begin_step(s, "trustees",
                   _("Tell the trustees to approve nothing for the seized key. A trustee who "
                     "reaches no keeper does not learn that it is revoked."));
    step_readers(s, d);
    if (d->old.kit_count > 0)
        step_revoke_kits(s, d);
}

/* ---- JSON ---- */

void sl_cli_old_kits_json(struct sl_json_pen *p, const struct sl_old_key_use *use)
{
    sl_json_array(p, "old_kits");
    for (size_t i = 0; i < use->kit_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "alias", "alias64", use->kits[i].alias);
        sl_cli_pen_name(p, "locker", "locker64", use->kits[i].locker);
        sl_cli_pen_name(p, "replacement", "replacement64", use->kits[i].replacement);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static void write_json(struct sl_json_pen *p, const struct sl_seized_done *d, bool dry_run)
{
    sl_cli_pen_name(p, "alias", "alias64", d->alias);
    sl_json_word(p, "key", d->key);
    sl_json_word(p, "role", role_word(d->role));
    sl_json_bool(p, "trustees", d->trustees);
    sl_json_bool(p, "dry_run", dry_run);
    sl_json_bool(p, "revoked", d->revoked);
    sl_json_bool(p, "again", d->again);
    sl_json_array(p, "lockers");
    for (size_t i = 0; i < d->locker_count; i++) {
        const struct sl_seized_locker *l = &d->lockers[i];
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "locker", "locker64", l->name);
        sl_cli_pen_name(p, "replacement", "replacement64", l->replacement);
        sl_cli_pen_name(p, "kit_name", "kit_name64", l->kit_name);
        sl_json_word(p, "state", state_word(l->state));
        sl_json_bool(p, "again", l->again);
        sl_json_bool(p, "certain", l->certain);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_cli_old_kits_json(p, &d->old);
}

/* After a failure, the error says what to do next. */
static void report(struct sl_cli *c, const struct sl_seized_done *d, bool dry_run, sl_rc rc)
{
    struct steps steps = { .c = c, .pen = sl_cli_pen(&c->out, "seized") };

    sl_cli_bar_off(&c->out);
    write_json(steps.pen, d, dry_run);
    if (rc == SL_OK || (d->revoked && d->lockers != NULL)) {
        print_key(&c->out, d);
        print_lockers(&c->out, d);
    }
    sl_json_array(steps.pen, "steps");
    if (rc == SL_OK && !dry_run) {
        print_steps(&steps, d);
        step_silent_keepers(&steps, d);
    }
    sl_json_end(steps.pen);
    if (rc != SL_OK || !dry_run)
        return;
    for (size_t i = 0; i < d->old.kit_count; i++)
        sl_cli_print(&c->out, _("Kit '%s' may have to be replaced.\n"),
                     sl_cli_show(d->old.kits[i].alias).text);
    sl_cli_print(&c->out, "%s", _("Nothing was changed, because you used --dry-run\n"));
}

sl_rc sl_cli_seized(struct sl_cli *c, struct sl_err *err)
{
    SL_AUTO_CLEAR(seized_done) done = { 0 };
    struct sl_seized job = { 0 };
    const struct sl_cli_option own[] = {
        { "locker", .list = &job.lockers, .count = &job.locker_count },
        { "only", .list = &job.only, .count = &job.only_count },
        { "dry-run", .yes = &job.dry_run },
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 1, 1, "NAME", &job.name, err));
    job.at = c->at;
    const sl_rc rc = sl_seized_respond(c->sl, &job, &done, err);
    if (done.role != SL_SEIZED_NOBODY)
        report(c, &done, job.dry_run, rc);
    return rc;
}
