/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight kit: creates, lists and revokes kits (write-only key files), and decides on the work of
 * revoked and unknown keys.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_kit_page(void)
{
    return _("create or revoke a kit, which can write but not read\n"
             "\n"
             "usage: safelight kit LOCKER... --out FILE [--name NAME]\n"
             "       safelight kit revoke NAME [--again]\n"
             "       safelight kit believe ID [--reject | --reject-all]\n"
             "       safelight kit believe --reject-unknown\n"
             "       safelight kit list\n"
             "\n"
             "For the administrator. A kit is a write-only key file. With it, a machine can\n"
             "offload to the given lockers, but cannot read, list or confirm what it has sent.\n"
             "A kit is refused until a quorum of trustees have accepted their invitations.\n"
             "Before that, footage could be encrypted to a key that nobody holds.\n"
             "\n"
             "Rolls that a kit writes after it is revoked are listed, but marked as untrusted.\n"
             "Anyone who still offloads with it continues to see \"safe to format\", so give the\n"
             "crew a new kit first. If such rolls appear anyway, status lists them. Ask the\n"
             "crew whether a roll is theirs. If it is, trust it with `kit believe` and the ID\n"
             "that status shows; if not, add --reject. Until then the health is not good. A\n"
             "withdrawal of consent by a revoked person is decided in the same way.\n"
             "\n"
             "list shows the kits, and the keepers that each one writes to. A kit does not\n"
             "know keepers that were added after it was made.\n"
             "\n"
             "      --out FILE                  where to write the kit; must not exist\n"
             "      --name NAME                 its name in the journal (default: FILE's name)\n"
             "      --before-acceptance         make it before a quorum has accepted, at that\n"
             "                                  risk\n"
             "      --again                     trust everything that the kit has written\n"
             "                                  since it was revoked, no matter who used it\n"
             "      --reject                    reject this roll or withdrawal of consent\n"
             "      --reject-all                reject all undecided work of its key, now and\n"
             "                                  later\n"
             "      --reject-unknown            the same for all unknown keys\n"
             "      --new-passphrase-file FILE  the kit's passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the kit without a passphrase\n");
}

struct words {
    struct sl_kit_make job;
    bool again, reject, reject_all, reject_unknown;
};

static sl_rc make(struct sl_cli *c, const struct sl_kit_make *job, struct sl_err *err)
{
    struct sl_kit_made made = { 0 };

    SL_TRY(sl_cli_take_stdout(&c->out, job->out, err));
    SL_TRY(sl_kit_make_one(c->sl, job, &made, err));
    struct sl_cli_shown alias = sl_cli_show(made.alias), out = sl_cli_show(job->out);
    sl_cli_print(&c->out, _("kit '%s' is in '%s': it can only write (lockers: %zu)\n"), alias.text,
                 out.text, job->locker_count);
    sl_cli_only_key(c, made.only_key);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "kit", "make");
    sl_cli_pen_name(pen, "alias", "alias64", made.alias);
    sl_cli_pen_name(pen, "out", "out64", job->out);
    sl_json_u64(pen, "lockers", job->locker_count);
    sl_json_u64(pen, "accepted", made.accepted);
    sl_json_u64(pen, "quorum", made.need);
    sl_json_bool(pen, "opened", made.opened);
    sl_json_word(pen, "only_key", sl_cli_only_key_word(made.only_key));
    return SL_OK;
}

static sl_rc revoke(struct sl_cli *c, const char *name, bool again, struct sl_err *err)
{
    struct sl_kit_revoked r = { 0 };

    SL_TRY(sl_kit_revoke_one(c->sl, &c->at, name, again, &r, err));
    sl_cli_sentence(
        &c->out,
        _("kit '%s' is revoked: anything that it writes from now on is listed, but marked as "
          "untrusted\n"
          "  its earlier data remains trusted (times the kit was used: %llu, parts of rolls: "
          "%llu)\n"
          "  it will still call cards safe to format, but they are not: give the crew a new kit\n"),
        sl_cli_show(name).text, (unsigned long long)r.sessions, (unsigned long long)r.parts);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "kit", "revoke");
    sl_cli_pen_name(pen, "alias", "alias64", name);
    sl_json_u64(pen, "sessions", r.sessions);
    sl_json_u64(pen, "parts", r.parts);
    return SL_OK;
}

static void print_decision(struct sl_cli_out *o, enum sl_decision decision,
                           const struct sl_kit_decided *d)
{
    const struct sl_cli_shown author =
        sl_cli_show(d->work.author[0] != '\0' ? d->work.author : _("unknown key"));

    if (decision == SL_DECISION_REJECT_UNKNOWN)
        sl_cli_sentence(o, "%s",
                        _("all undecided rolls and withdrawals of consent by unknown keys are "
                          "rejected, also those that appear later\n"));
    else if (decision == SL_DECISION_REJECT_KEY)
        sl_cli_sentence(o,
                        _("all undecided rolls and withdrawals of consent by '%s' are rejected, "
                          "also those that appear later\n"),
                        author.text);
    else if (decision == SL_DECISION_REJECT)
        sl_cli_sentence(o,
                        d->withdrawal
                            ? _("one withdrawal of consent by '%s' is rejected\n")
                            : _("one roll by '%s' is rejected, and will not be repaired\n"),
                        author.text);
    else if (d->withdrawal)
        sl_cli_sentence(o, _("one entry by '%s' is accepted, as far as it withdraws consent\n"),
                        author.text);
    else
        sl_cli_sentence(
            o,
            _("one roll by '%s', dated %s, is now trusted; no other untrusted roll from "
              "that revoked key has been marked as trusted\n"),
            author.text, sl_cli_date(d->work.claimed).text);
    if (decision != SL_DECISION_ACCEPT)
        sl_cli_sentence(
            o, "%s",
            _("  nothing was deleted; to accept an item after all: safelight kit believe ID\n"));
}

static sl_rc believe(struct sl_cli *c, const struct words *w, struct sl_err *err)
{
    static const char *const NAMES[] = { "", "accept", "reject", "reject-all", "reject-unknown" };
    const enum sl_decision decision = w->reject_unknown ? SL_DECISION_REJECT_UNKNOWN
                                      : w->reject_all   ? SL_DECISION_REJECT_KEY
                                      : w->reject       ? SL_DECISION_REJECT
                                                        : SL_DECISION_ACCEPT;
    struct sl_kit_decided d;

    if (w->reject + w->reject_all + w->reject_unknown > 1)
        return sl_fail(err, SL_E_USAGE,
                       _("give only one of --reject, --reject-all and --reject-unknown"));
    if (w->reject_unknown && w->job.locker_count != 1)
        return sl_fail(err, SL_E_USAGE,
                       _("--reject-unknown takes no ID: it applies to every unknown key"));
    if (!w->reject_unknown && w->job.locker_count != 2)
        return sl_fail(err, SL_E_USAGE,
                       _("`safelight kit believe` needs the ID of one untrusted roll to trust: "
                         "see safelight status"));
    SL_TRY(sl_kit_decide(c->sl, &c->at, w->job.lockers[1], decision, &d, err));
    print_decision(&c->out, decision, &d);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "kit", "believe");
    sl_cli_pen_name(pen, "alias", "alias64", d.work.author);
    sl_json_i64(pen, "claimed", d.work.claimed);
    sl_json_u64(pen, "sessions", d.work.sessions);
    sl_json_word(pen, "decision", NAMES[decision]);
    sl_json_bool(pen, "withdrawal", d.withdrawal);
    return SL_OK;
}

static sl_rc list(struct sl_cli *c, struct sl_err *err)
{
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "kit", "list");

    return sl_cli_everybody(c, pen, true, err);
}

static sl_rc read_words(struct sl_cli *c, struct words *w, struct sl_err *err)
{
    struct sl_kit_make *job = &w->job;
    const struct sl_cli_option own[] = {
        { "out", .word = &job->out },
        { "name", .word = &job->alias },
        { "before-acceptance", .yes = &job->before_acceptance },
        { "again", .yes = &w->again },
        { "reject", .yes = &w->reject },
        { "reject-all", .yes = &w->reject_all },
        { "reject-unknown", .yes = &w->reject_unknown },
        SL_CLI_NEW_ROWS(job),
        { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_fits_new(&job->new_from, job->new_no_passphrase, err));
    job->at = c->at;
    return SL_OK;
}

/* What is no locker's name, perhaps. */
static sl_rc want_out(const char *first, struct sl_err *err)
{
    static const char *const ways[] = { "revoke", "believe", "list", NULL };
    const char *meant = sl_cli_meant(first, ways);

    if (meant != NULL)
        return sl_fail(err, SL_E_USAGE,
                       _("kit needs --out FILE: where to write the kit\n"
                         "  did you mean 'kit %s'?"),
                       meant);
    return sl_fail(err, SL_E_USAGE, _("kit needs --out FILE: where to write the kit"));
}

sl_rc sl_cli_kit(struct sl_cli *c, struct sl_err *err)
{
    struct words w = { .job.new_from.fd = -1 };
    struct sl_kit_make *job = &w.job;

    SL_TRY(read_words(c, &w, err));
    SL_TRY(sl_cli_all_words(c, "LOCKER...", &job->lockers, &job->locker_count, err));
    const char *first = job->lockers[0], *second = job->lockers[1];
    /* A locker may be called "revoke", "believe" or "list", too: these have no --out. */
    const bool decides = strcmp(first, "believe") == 0 && job->out == NULL;
    if (!decides && (w.reject || w.reject_all || w.reject_unknown))
        return sl_fail(
            err, SL_E_USAGE,
            _("--reject, --reject-all and --reject-unknown can only be used with: kit believe"));
    if (strcmp(first, "revoke") == 0 && job->out == NULL) {
        if (job->locker_count != 2)
            return sl_fail(err, SL_E_USAGE, _("kit revoke needs one NAME: the name of the kit"));
        return revoke(c, second, w.again, err);
    }
    if (w.again)
        return sl_fail(err, SL_E_USAGE, _("--again can only be used with: kit revoke NAME"));
    if (decides)
        return believe(c, &w, err);
    if (strcmp(first, "list") == 0 && job->locker_count == 1 && job->out == NULL)
        return list(c, err);
    if (job->out == NULL)
        return want_out(first, err);
    return make(c, job, err);
}
