/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `safelight status` that follows up on a seizure: the lockers that a revoked key can
 * read, the kits that may still encrypt to such a locker, and the rolls that they have written.
 */
#include <safelight.h>

#include "base/message.h"
#include "cli/cmd.h"

static void print_outdated_kits(struct sl_cli_out *o, const struct sl_old_key_use *use)
{
    if (use->kit_count == 0)
        return;
    sl_cli_print(o, "%s", _("kits that may still encrypt to a replaced locker:\n"));
    for (size_t i = 0; i < use->kit_count; i++)
        sl_cli_print_wrapped(o, _("  kit '%s' does not know that locker '%s' replaced '%s'\n"),
                             sl_cli_escape(use->kits[i].alias).text,
                             sl_cli_escape(use->kits[i].replacement).text,
                             sl_cli_escape(use->kits[i].locker).text);
    sl_cli_print_wrapped(
        o, "%s",
        _("  next, the administrator should give the crew a new kit, and revoke the "
          "old kit when it has sent everything (see: safelight help kit)\n"));
}

static void print_exposed_locker(struct sl_cli *c, const struct sl_locker_exposure *l)
{
    sl_cli_print_wrapped(&c->out,
                         l->certain
                             ? _("  locker '%s': the blocked key of '%s' can read it\n")
                             : _("  locker '%s': the blocked key of '%s' may have unlocked it "
                                 "with a request in a file\n"),
                         sl_cli_escape(l->locker).text, sl_cli_escape(l->reader).text);
    sl_cli_print(&c->out, _("    to replace it, the administrator runs: safelight seized %s\n"),
                 sl_shell_quoted(l->reader).text);
}

static sl_rc report_exposed_lockers(struct sl_cli *c, const struct sl_status_rolls *rolls,
                                    struct sl_json_writer *writer, struct sl_err *err)
{
    SL_AUTO_CLEAR(exposure) exposure = { 0 };

    SL_TRY(sl_status_exposure(rolls, &exposure, err));
    if (exposure.locker_count > 0)
        sl_cli_print(&c->out, "%s", _("exposed lockers that still take new footage:\n"));
    sl_json_begin_array(writer, "exposed_lockers");
    for (size_t i = 0; i < exposure.locker_count; i++) {
        print_exposed_locker(c, &exposure.lockers[i]);
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "locker", "locker64", exposure.lockers[i].locker);
        sl_cli_json_name(writer, "alias", "alias64", exposure.lockers[i].reader);
        sl_json_put_bool(writer, "certain", exposure.lockers[i].certain);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_begin_array(writer, "exposed_kits");
    for (size_t i = 0; i < exposure.writers.kit_count; i++) {
        const char *alias = exposure.writers.kits[i].alias;
        sl_cli_print_wrapped(&c->out, _("  kit '%s' may write to an exposed locker\n"),
                             sl_cli_escape(alias).text);
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "alias", "alias64", alias);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return SL_OK;
}

sl_rc sl_cli_show_exposure_to_revoked_keys(struct sl_cli *c, const struct sl_status_rolls *rolls,
                                           struct sl_json_writer *writer, struct sl_err *err)
{
    SL_AUTO_CLEAR(old_key_use) use = { 0 };
    sl_rc rc = SL_OK;

    SL_TRY(report_exposed_lockers(c, rolls, writer, err));
    SL_TRY(sl_status_old_key_use(rolls, &use, err));
    print_outdated_kits(&c->out, &use);
    sl_cli_outdated_kits_json(writer, &use);
    if (use.roll_count > 0)
        sl_cli_print(&c->out, "%s", _("rolls that were written after a locker was replaced:\n"));
    sl_json_begin_array(writer, "exposed_rolls");
    for (size_t i = 0; i < use.roll_count; i++) {
        const struct sl_exposed_roll *e = &use.rolls[i];
        struct sl_status_roll r;
        if ((rc = sl_status_roll_at(rolls, e->index, &r, err)) != SL_OK)
            break;
        sl_cli_print_wrapped(&c->out,
                             e->certain
                                 ? _("  roll %s, by '%s': readable with the old key of '%s'\n")
                                 : _("  roll %s, by '%s': readable with the old key, if the roll "
                                     "is in locker '%s'\n"),
                             r.number, sl_cli_escape(r.author).text, sl_cli_escape(e->locker).text);
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "number", r.number);
        sl_cli_json_name(writer, "author", "author64", r.author);
        sl_cli_json_name(writer, "locker", "locker64", e->locker);
        sl_json_put_bool(writer, "certain", e->certain);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return rc;
}
