/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reports keepers that were unreachable, lied or lacked data, as warnings and as JSON, for commands
 * such as `status` and `restore`.
 */
#include "base/message.h"
#include "cli/cmd.h"

bool sl_cli_keeper_troubled(const struct sl_keeper_report *k)
{
    return !k->lost &&
           (k->away || k->lied_shards + k->lied_slips + k->lacks_shards + k->lacks_slips > 0);
}

void sl_cli_keeper_warn(struct sl_cli_out *o, const struct sl_keeper_report *k)
{
    struct sl_cli_shown name = sl_cli_show(k->alias);
    const char *first = k->first_trouble;
    const char *turn = first[0] == '\0' ? "" : "\n  ";

    if (k->lost) /* whoever said so knows it */
        return;
    if (k->away)
        sl_cli_warn(o, _("keeper '%s' is unreachable%s%s"), name.text, turn, first);
    if (k->lied_shards + k->lied_slips > 0)
        sl_cli_warn(o,
                    _("keeper '%s' lied: it returned altered data for %s%s%s\n"
                      "  to rebuild the data, run: safelight repair"),
                    name.text, sl_shards_of(k->lied_shards, k->lied_slips).text, turn, first);
    if (k->lacks_shards + k->lacks_slips > 0)
        sl_cli_warn(o,
                    _("keeper '%s' is missing %s%s%s\n"
                      "  to rebuild the data, run: safelight repair"),
                    name.text, sl_shards_of(k->lacks_shards, k->lacks_slips).text,
                    k->lied_shards + k->lied_slips > 0 ? "" : turn,
                    k->lied_shards + k->lied_slips > 0 ? "" : first);
}

void sl_cli_keeper_report_json(struct sl_json_pen *p, const struct sl_keeper_report *k)
{
    sl_cli_pen_name(p, "name", "name64", k->alias);
    sl_json_bool(p, "away", k->away);
    sl_json_bool(p, "lost", k->lost);
    sl_json_u64(p, "lied_shards", k->lied_shards);
    sl_json_u64(p, "lied_slips", k->lied_slips);
    sl_json_u64(p, "lacks_shards", k->lacks_shards);
    sl_json_u64(p, "lacks_slips", k->lacks_slips);
    sl_json_u64(p, "gave_shards", k->gave_shards);
    sl_cli_pen_say(p, "first_trouble", k->first_trouble);
}

void sl_cli_keepers_json(struct sl_json_pen *p, const struct sl_keeper_report *k, unsigned count)
{
    sl_json_array(p, "keepers");
    for (unsigned i = 0; i < count; i++, k++) {
        sl_json_object(p, NULL);
        sl_cli_keeper_report_json(p, k);
        sl_json_end(p);
    }
    sl_json_end(p);
}
