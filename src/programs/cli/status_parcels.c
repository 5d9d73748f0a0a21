/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints how far each roll is on its way abroad, as text and as JSON.
 */
#include "cli/status_parcels.h"

#include "base/message.h"
#include "cli/print_abroad.h"

/* No key knows what the others have sent. */
const char *sl_status_parcels_describe(enum sl_parcels_state state, bool is_confirmed)
{
    if (state == SL_PARCELS_ARRIVED)
        return is_confirmed ? _("arrived, confirmed by its code") : _("arrived, as you were told");
    return state == SL_PARCELS_PACKED ? _("packed") : _("not sent with this key");
}

static const char *describe_delivery(const struct sl_status_parcels *roll)
{
    return roll->is_partly_packed ? _("partly packed")
                                  : sl_status_parcels_describe(roll->state, roll->is_confirmed);
}

void sl_status_parcels_print_roll(struct sl_cli_out *o, const struct sl_status_parcels *roll)
{
    sl_cli_print(o,
                 roll->is_proxy ? _("    parcels: %s (proxy clips, not a card)\n")
                                : _("    parcels: %s\n"),
                 describe_delivery(roll));
}

sl_rc sl_status_parcels_print_offloaded_here(struct sl_cli_out *o,
                                             const struct sl_status_rolls *rolls,
                                             struct sl_err *err)
{
    const size_t count = sl_status_parcels_count(rolls);

    if (count > 0 && o->verbose)
        sl_cli_print(o, "%s",
                     _("parcels of the rolls that this key offloaded on this computer:\n"));
    for (size_t i = 0; i < count; i++) {
        struct sl_status_parcels roll;
        SL_TRY(sl_status_parcels_at(rolls, i, &roll, err));
        if (o->verbose || (!roll.is_finished && !roll.is_forgotten))
            sl_cli_print(o,
                         !roll.is_finished ? _("  %s: %s (its offload is unfinished)\n")
                         : roll.is_proxy   ? _("  %s: %s (proxy clips or sound)\n")
                                           : "  %s: %s\n",
                         roll.number, describe_delivery(&roll));
    }
    return SL_OK;
}

void sl_status_parcels_print_count(struct sl_cli_out *o, const struct sl_status_rolls *rolls)
{
    const struct sl_wrap_count count = sl_status_count_abroad(rolls);

    if (count.time != 0)
        sl_cli_print_count_abroad(o, &count);
}

void sl_status_parcels_delivery_json(struct sl_json_writer *writer,
                                     const struct sl_status_parcels *roll)
{
    sl_json_put_string(writer, "parcels",
                       roll->state == SL_PARCELS_ARRIVED  ? "arrived"
                       : roll->state == SL_PARCELS_PACKED ? "packed"
                                                          : "only-here");
    sl_json_put_bool(writer, "confirmed", roll->is_confirmed);
}

sl_rc sl_status_parcels_offloaded_here_json(struct sl_json_writer *writer,
                                            const struct sl_status_rolls *rolls, struct sl_err *err)
{
    struct sl_status_parcels roll;
    const struct sl_wrap_count count = sl_status_count_abroad(rolls);
    sl_rc rc = SL_OK;

    if (count.time != 0) {
        sl_json_begin_object(writer, "abroad");
        sl_cli_json_count_abroad(writer, &count);
        sl_json_end(writer);
    }
    sl_json_begin_array(writer, "parcel_rolls");
    for (size_t i = 0; i < sl_status_parcels_count(rolls) &&
                       (rc = sl_status_parcels_at(rolls, i, &roll, err)) == SL_OK;
         i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "number", roll.number);
        sl_status_parcels_delivery_json(writer, &roll);
        sl_json_put_bool(writer, "partly_packed", roll.is_partly_packed);
        sl_json_put_bool(writer, "proxy", roll.is_proxy);
        sl_json_put_bool(writer, "finished", roll.is_finished);
        sl_json_put_bool(writer, "forgotten", roll.is_forgotten);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return rc;
}
