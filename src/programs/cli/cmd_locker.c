/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight locker: lists the lockers and whether each is unlocked here, creates or replaces one,
 * grants one to a person, or locks one.
 */
#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_locker_page(void)
{
    return _("list lockers, create one, grant one to a person, or lock one\n"
             "\n"
             "usage: safelight locker list [--kit FILE]\n"
             "       safelight locker new NAME\n"
             "       safelight locker new --instead-of LOCKER\n"
             "       safelight locker grant LOCKER [ALIAS=]CONTACT\n"
             "       safelight locker close LOCKER\n"
             "\n"
             "new creates a locker with its own key; only the administrator can. Make its kits\n"
             "in the same key folder. If too few keepers answer, run the command again.\n"
             "\n"
             "grant encrypts a locker's key to the contact file CONTACT of a person who has\n"
             "already been invited. The locker must be unlocked on this machine. The person\n"
             "can then read it, and a grant cannot be revoked.\n"
             "\n"
             "close deletes a locker's key from this machine, together with your requests for\n"
             "it. The locker stays locked here until you use `safelight unlock`. close warns\n"
             "you if someone who seizes this key folder could still get the key from the\n"
             "journal.\n"
             "\n"
             "      --instead-of LOCKER  new: replace a locker whose key may be stolen;\n"
             "                           camera gets the replacement camera-2\n"
             "      --kit FILE           list: show the lockers that this kit writes to\n");
}

enum { WHAT_LIST, WHAT_GRANT, WHAT_CLOSE, WHAT_NEW };
static const char *const WHAT[] = { "list", "grant", "close", "new", NULL };

static void print_line(struct sl_cli_out *o, const struct sl_locker_line *line)
{
    const char *state = "";

    switch (line->state) {
    case SL_LOCKER_SHUT:
        state = line->quorum ? _("locked: request it with `safelight unlock`") : _("locked");
        break;
    case SL_LOCKER_GRANTED: state = _("unlocked: granted to you"); break;
    case SL_LOCKER_OPENED: state = _("unlocked: the trustees approved"); break;
    case SL_LOCKER_HELD: state = _("unlocked: this key folder holds its key"); break;
    }
    sl_cli_print(o, _("  %-16s key version %u  %s\n"), sl_cli_show(line->alias).text,
                 (unsigned)line->epoch, state);
    if (line->replaced_by != NULL)
        sl_cli_print(o, _("    replaced by '%s'\n"), sl_cli_show(line->replaced_by).text);
    if (line->waiting)
        sl_cli_print(o, "%s", _("    not usable yet: too few keepers have its encrypted key\n"));
    if (line->untrusted)
        sl_cli_print(
            o, "%s",
            _("    untrusted: the new administrator cancelled the creation of this locker\n"));
}

static sl_rc each(void *who, const struct sl_locker_line *line, struct sl_err *err)
{
    static const char *const state[] = { [SL_LOCKER_SHUT] = "shut",
                                         [SL_LOCKER_GRANTED] = "granted",
                                         [SL_LOCKER_OPENED] = "opened",
                                         [SL_LOCKER_HELD] = "held" };
    struct sl_cli_rows *l = who;

    l->count++;
    print_line(l->out, line);
    sl_json_object(l->pen, NULL);
    sl_cli_pen_name(l->pen, "locker", "locker64", line->alias);
    sl_json_u64(l->pen, "epoch", line->epoch);
    sl_json_word(l->pen, "state", state[line->state]);
    sl_json_bool(l->pen, "quorum", line->quorum);
    sl_json_word(l->pen, "recipient", line->recipient);
    sl_json_bool(l->pen, "later", line->later);
    sl_json_bool(l->pen, "trusted", !line->untrusted);
    sl_json_bool(l->pen, "writable", line->writable);
    sl_json_bool(l->pen, "waiting", line->waiting);
    if (line->first != NULL)
        sl_cli_pen_name(l->pen, "first", "first64", line->first);
    if (line->replaced_by != NULL)
        sl_cli_pen_name(l->pen, "replaced_by", "replaced_by64", line->replaced_by);
    sl_json_end(l->pen);
    return sl_cli_drain(l->out, err);
}

static sl_rc list(struct sl_cli *c, struct sl_json_pen *pen, struct sl_err *err)
{
    struct sl_cli_rows l = { .out = &c->out, .pen = pen };

    sl_json_array(pen, "lockers");
    sl_rc rc = sl_locker_list(c->sl, &c->at, each, &l, err);
    sl_json_end(pen);
    if (rc == SL_OK && l.count == 0)
        sl_cli_print(&c->out, "%s", _("no lockers\n"));
    return rc;
}

static void print_made(struct sl_cli_out *o, const struct sl_locker_made *made)
{
    const struct sl_cli_shown name = sl_cli_show(made->name), old = sl_cli_show(made->instead_of);

    if (made->instead_of[0] == '\0')
        sl_cli_print(o,
                     made->again ? _("locker '%s' already exists\n") : _("created locker '%s'\n"),
                     name.text);
    else
        sl_cli_print(o,
                     made->again ? _("locker '%s' already replaces '%s'\n")
                                 : _("created locker '%s', which replaces '%s'\n"),
                     name.text, old.text);
    sl_cli_print(o, _("  keepers that have its encrypted key: %u of %u\n"), made->proved,
                 made->keepers);
    if (!made->ready)
        return;
    if (made->instead_of[0] != '\0')
        sl_cli_print(
            o, "%s",
            _("  existing kits go on writing to the old locker: give each crew a new kit\n"));
    sl_cli_print(o, _("  to make a kit: safelight kit %s --out FILE\n"),
                 sl_typed(made->first).text);
    sl_cli_print(o,
                 made->trustees
                     ? _("  to ask the trustees to unlock it: safelight unlock %s --reason TEXT\n")
                     : _("  to let a person read it: safelight locker grant %s CONTACT\n"),
                 sl_typed(made->name).text);
    if (made->again && made->instead_of[0] != '\0')
        sl_cli_print(o, _("  to replace it too: safelight locker new --instead-of %s\n"),
                     sl_typed(made->name).text);
}

static sl_rc create(struct sl_cli *c, struct sl_json_pen *pen, const char *instead_of,
                    struct sl_err *err)
{
    struct sl_locker_new job = { .at = c->at, .instead_of = instead_of };
    struct sl_locker_made made = { 0 };

    SL_TRY(sl_cli_words(c, 0, 1, "NAME", &job.name, err));
    const sl_rc rc = sl_new_locker(c->sl, &job, &made, err);
    if (made.name[0] == '\0')
        return rc;
    print_made(&c->out, &made);
    sl_cli_pen_name(pen, "locker", "locker64", made.name);
    if (made.instead_of[0] != '\0')
        sl_cli_pen_name(pen, "instead_of", "instead_of64", made.instead_of);
    sl_cli_pen_name(pen, "first", "first64", made.first);
    sl_json_bool(pen, "quorum", made.trustees);
    sl_json_bool(pen, "again", made.again);
    sl_json_bool(pen, "ready", made.ready);
    sl_json_u64(pen, "proved", made.proved);
    sl_json_u64(pen, "missing", made.missing);
    return rc;
}

static sl_rc grant(struct sl_cli *c, struct sl_json_pen *pen, const char *locker, const char *card,
                   struct sl_err *err)
{
    struct sl_grant job = { .at = c->at, .locker = locker, .card = card };
    struct sl_granted got = { 0 };

    SL_TRY(sl_grant_locker(c->sl, &job, &got, err));
    struct sl_cli_shown name = sl_cli_show(locker), alias = sl_cli_show(got.alias);
    sl_cli_print(&c->out, _("locker '%s' is granted to '%s'\n"), name.text, alias.text);
    sl_cli_print_words(&c->out, _("verification code (contact file):"), got.words);
    sl_cli_pen_name(pen, "locker", "locker64", locker);
    sl_cli_pen_name(pen, "alias", "alias64", got.alias);
    sl_cli_pen_words(pen, "words", got.words);
    return SL_OK;
}

/* Who closes a locker does it because somebody may take this home: what would be left to them? */
static void print_rest(struct sl_cli_out *o, const struct sl_closed_locker *got)
{
    if (got->requests > 0)
        sl_cli_sentence(o, "%s",
                        _("  your requests to unlock this locker were also deleted: to unlock it "
                          "again, make a new request\n"));
    if (got->unknown)
        sl_cli_sentence(
            o, "%s",
            _("  no keeper is reachable: if the locker was granted to you, or unlocked with an\n"
              "  earlier version of Safelight, anyone who seizes this key folder and one keeper "
              "can unlock it\n"));
    if (got->still_granted)
        sl_cli_sentence(
            o, "%s",
            _("  but the journal still holds your grant: anyone who gets this key folder, its\n"
              "  passphrase and one keeper can still unlock it, and read the locker's footage\n"));
    if (got->still_answered)
        sl_cli_sentence(
            o, "%s",
            _("  but the journal still holds approvals sent to an earlier version of Safelight:\n"
              "  anyone who gets this key folder, its passphrase and one keeper can still unlock "
              "it\n"));
    if (got->still_asked)
        sl_cli_sentence(
            o, "%s",
            _("  but a request from an earlier version of Safelight is still pending: tell the\n"
              "  trustees not to approve it, or anyone who seizes this key folder can unlock the "
              "locker\n"));
}

static sl_rc close_one(struct sl_cli *c, struct sl_json_pen *pen, const char *locker,
                       struct sl_err *err)
{
    struct sl_closed_locker got = { 0 };

    SL_TRY(sl_close_locker(c->sl, &c->at, locker, &got, err));
    sl_cli_print(&c->out,
                 got.was_open ? _("locker '%s' is now locked on this machine\n")
                              : _("locker '%s' was already locked on this machine\n"),
                 sl_cli_show(locker).text);
    print_rest(&c->out, &got);
    sl_cli_pen_name(pen, "locker", "locker64", locker);
    sl_json_bool(pen, "was_open", got.was_open);
    sl_json_u64(pen, "requests", got.requests);
    sl_json_bool(pen, "unknown", got.unknown);
    sl_json_bool(pen, "still_granted", got.still_granted);
    sl_json_bool(pen, "still_answered", got.still_answered);
    sl_json_bool(pen, "still_asked", got.still_asked);
    return SL_OK;
}

sl_rc sl_cli_locker(struct sl_cli *c, struct sl_err *err)
{
    const char *words[2] = { NULL, NULL }, *instead_of = NULL;
    const struct sl_cli_option own[] = { { "kit", .word = &c->at.kit },
                                         { "instead-of", .word = &instead_of },
                                         { 0 } };
    unsigned what = WHAT_LIST;

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_which(c, WHAT, &what, err));
    c->takes_kit = what == WHAT_LIST;
    SL_TRY(sl_cli_fits(c->at.kit != NULL, c->takes_kit, "--kit", WHAT[what], err));
    SL_TRY(sl_cli_fits(instead_of != NULL, what == WHAT_NEW, "--instead-of", WHAT[what], err));
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "locker", WHAT[what]);
    if (what == WHAT_NEW)
        return create(c, pen, instead_of, err);
    if (what == WHAT_GRANT) {
        SL_TRY(sl_cli_words(c, 2, 2, "LOCKER CONTACT", words, err));
        return grant(c, pen, words[0], words[1], err);
    }
    if (what == WHAT_CLOSE) {
        SL_TRY(sl_cli_words(c, 1, 1, "LOCKER", words, err));
        return close_one(c, pen, words[0], err);
    }
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    return list(c, pen, err);
}
