/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `safelight status` that follows up on a seizure: the lockers that a revoked key can
 * read, the kits that may still encrypt to such a locker, and the rolls that they have written.
 */
#include <safelight/seized.h>

#include "base/message.h"
#include "cli/cmd.h"

static void print_kits(struct sl_cli_out *o, const struct sl_old_key_use *use)
{
    if (use->kit_count == 0)
        return;
    sl_cli_print(o, "%s", _("kits that may still encrypt to a replaced locker:\n"));
    for (size_t i = 0; i < use->kit_count; i++)
        sl_cli_sentence(o, _("  kit '%s' does not know that locker '%s' replaced '%s'\n"),
                        sl_cli_show(use->kits[i].alias).text,
                        sl_cli_show(use->kits[i].replacement).text,
                        sl_cli_show(use->kits[i].locker).text);
    sl_cli_sentence(o, "%s",
                    _("  next, the administrator should give the crew a new kit, and revoke the "
                      "old kit when it has sent everything (see: safelight help kit)\n"));
}

static void print_exposed_locker(struct sl_cli *c, const struct sl_locker_exposure *l)
{
    sl_cli_sentence(&c->out,
                    l->certain ? _("  locker '%s': the revoked key of '%s' can read it\n")
                               : _("  locker '%s': the revoked key of '%s' may have unlocked it "
                                   "with a request in a file\n"),
                    sl_cli_show(l->locker).text, sl_cli_show(l->reader).text);
    sl_cli_print(&c->out, _("    to replace it, the administrator runs: safelight seized %s\n"),
                 sl_typed(l->reader).text);
}

static sl_rc report_exposure(struct sl_cli *c, const struct sl_status_rolls *rolls,
                             struct sl_json_pen *pen, struct sl_err *err)
{
    SL_AUTO_CLEAR(exposure) all = { 0 };

    SL_TRY(sl_status_exposure(rolls, &all, err));
    if (all.locker_count > 0)
        sl_cli_print(&c->out, "%s", _("exposed lockers that still take new footage:\n"));
    sl_json_array(pen, "exposed_lockers");
    for (size_t i = 0; i < all.locker_count; i++) {
        print_exposed_locker(c, &all.lockers[i]);
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "locker", "locker64", all.lockers[i].locker);
        sl_cli_pen_name(pen, "alias", "alias64", all.lockers[i].reader);
        sl_json_bool(pen, "certain", all.lockers[i].certain);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    sl_json_array(pen, "exposed_kits");
    for (size_t i = 0; i < all.writers.kit_count; i++) {
        const char *alias = all.writers.kits[i].alias;
        sl_cli_sentence(&c->out, _("  kit '%s' may write to an exposed locker\n"),
                        sl_cli_show(alias).text);
        sl_json_object(pen, NULL);
        sl_cli_pen_name(pen, "alias", "alias64", alias);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    return SL_OK;
}

sl_rc sl_cli_old_key_use(struct sl_cli *c, const struct sl_status_rolls *rolls,
                         struct sl_json_pen *pen, struct sl_err *err)
{
    SL_AUTO_CLEAR(old_key_use) use = { 0 };
    sl_rc rc = SL_OK;

    SL_TRY(report_exposure(c, rolls, pen, err));
    SL_TRY(sl_status_old_key_use(rolls, &use, err));
    print_kits(&c->out, &use);
    sl_cli_old_kits_json(pen, &use);
    if (use.roll_count > 0)
        sl_cli_print(&c->out, "%s", _("rolls that were written after a locker was replaced:\n"));
    sl_json_array(pen, "exposed_rolls");
    for (size_t i = 0; i < use.roll_count; i++) {
        const struct sl_exposed_roll *e = &use.rolls[i];
        struct sl_status_roll r;
        if ((rc = sl_status_roll_at(rolls, e->index, &r, err)) != SL_OK)
            break;
        sl_cli_sentence(&c->out,
                        e->certain ? _("  roll %s, by '%s': readable with the old key of '%s'\n")
                                   : _("  roll %s, by '%s': readable with the old key, if the roll "
                                       "is in locker '%s'\n"),
                        r.number, sl_cli_show(r.author).text, sl_cli_show(e->locker).text);
        sl_json_object(pen, NULL);
        sl_json_word(pen, "number", r.number);
        sl_cli_pen_name(pen, "author", "author64", r.author);
        sl_cli_pen_name(pen, "locker", "locker64", e->locker);
        sl_json_bool(pen, "certain", e->certain);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    return rc;
}
