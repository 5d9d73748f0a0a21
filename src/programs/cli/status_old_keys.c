/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `safelight status` that follows up on a replaced locker: the kits that may still
 * encrypt to its key, and the rolls that they have written since.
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
        sl_cli_sentence(o, _("  kit '%s' was made before locker '%s' replaced '%s'\n"),
                        sl_cli_show(use->kits[i].alias).text,
                        sl_cli_show(use->kits[i].replacement).text,
                        sl_cli_show(use->kits[i].locker).text);
    sl_cli_sentence(o, "%s",
                    _("  next, the administrator should give the crew a new kit, and revoke the "
                      "old kit when it has sent everything (see: safelight help kit)\n"));
}

sl_rc sl_cli_old_key_use(struct sl_cli *c, const struct sl_status_rolls *rolls,
                         struct sl_json_pen *pen, struct sl_err *err)
{
    SL_AUTO_CLEAR(old_key_use) use = { 0 };
    sl_rc rc = SL_OK;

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
