/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight kit: creates, lists and revokes kits (write-only key files), and marks a revoked kit's
 * roll as trusted.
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
             "       safelight kit believe ID\n"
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
             "that status shows.\n"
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
             "      --new-passphrase-file FILE  the kit's passphrase: the single line of FILE\n"
             "      --new-passphrase-fd N       ... the next line of file descriptor N\n"
             "      --new-passphrase-command C  ... the single line that C prints\n"
             "      --new-no-passphrase         store the kit without a passphrase\n");
}

struct words {
    struct sl_kit_make job;
    bool again;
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

static sl_rc believe(struct sl_cli *c, const char *id, struct sl_err *err)
{
    struct sl_kit_believed b = { 0 };

    SL_TRY(sl_kit_believe_roll(c->sl, &c->at, id, &b, err));
    sl_cli_sentence(&c->out,
                    _("one roll by '%s', dated %s, is now trusted; no other untrusted roll from "
                      "that revoked key has been marked as trusted\n"),
                    sl_cli_show(b.author).text, sl_cli_date(b.claimed).text);
    struct sl_json_pen *pen = sl_cli_pen_what(&c->out, "kit", "believe");
    sl_cli_pen_name(pen, "alias", "alias64", b.author);
    sl_json_i64(pen, "claimed", b.claimed);
    sl_json_u64(pen, "sessions", b.sessions);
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
    if (strcmp(first, "revoke") == 0 && job->out == NULL) {
        if (job->locker_count != 2)
            return sl_fail(err, SL_E_USAGE, _("kit revoke needs one NAME: the name of the kit"));
        return revoke(c, second, w.again, err);
    }
    if (w.again)
        return sl_fail(err, SL_E_USAGE, _("--again can only be used with: kit revoke NAME"));
    if (strcmp(first, "believe") == 0 && job->out == NULL) {
        if (job->locker_count != 2)
            return sl_fail(err, SL_E_USAGE,
                           _("`safelight kit believe` needs the ID of one untrusted roll to trust: "
                             "see safelight status"));
        return believe(c, second, err);
    }
    if (strcmp(first, "list") == 0 && job->locker_count == 1 && job->out == NULL)
        return list(c, err);
    if (job->out == NULL)
        return want_out(first, err);
    return make(c, job, err);
}
