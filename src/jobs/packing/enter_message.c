/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Accepts or refuses a whole message of the receiver (WRAP-2).
 */
#include "base/message.h"
#include "packing/run.h"
#include "production/production_state.h"

/* A stored time in the future comes from a wrong clock, and must not block all later messages. */
static bool is_later(int64_t stored_ms, int64_t time_ms, int64_t now)
{
    return stored_ms > time_ms && stored_ms / 1000 <= now + SL_WRAP_CLOCK_ERROR_MAX;
}

static bool knows_newer(const struct sl_standing *s, uint32_t slots, int64_t time_ms, int64_t now)
{
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++) {
        const struct sl_standing_message *m = sl_standing_find(s, slot);
        if ((slots >> slot & 1) != 0 && (is_later(s->doubted_ms[slot], time_ms, now) ||
                                         (m != NULL && is_later(m->closing.time_ms, time_ms, now))))
            return true;
    }
    return false;
}

static bool was_doubted(const struct sl_standing *s, uint32_t slots, int64_t time_ms)
{
    for (unsigned slot = 0; slot < SL_STANDING_SLOTS; slot++)
        if ((slots >> slot & 1) != 0 && s->doubted_ms[slot] == time_ms)
            return true;
    return false;
}

/* A report from a clock that was ahead only seems to be newer. Entering it before its own date
 * shows such a clock. The wrong clock may be the sender's, though, who must still be able to paste
 * a chat again. */
static bool may_be_older(const struct sl_standing_message *report, int64_t time_ms,
                         const struct sl_whole_messages *text)
{
    bool is_in_text = false;

    for (size_t i = 0; i < text->count; i++)
        is_in_text |= text->at[i].closing.time_ms == report->closing.time_ms;
    return report->made_by_ms < (is_in_text ? time_ms : report->closing.time_ms);
}

/* A report that is refused may still be the newest on one of its sets. If it has bad news, no
 * earlier report on that set may lead to a yes. */
static void heed_bad_news(struct sl_standing *s, uint32_t slots, const struct sl_whole_message *m,
                          const struct sl_whole_messages *text,
                          const struct sl_compared_rolls *rolls)
{
    uint32_t bad_sets = m->closing.spare == 0 || m->closing.lacks_key ? slots : 0;

    for (const struct sl_compared_roll *roll = rolls->at; roll < rolls->at + rolls->count; roll++)
        if (roll->facts.is_card && roll->facts.is_finished && !roll->facts.is_given_up &&
            sl_closing_count_code(sl_buf_view(&m->codes), roll->code) == 0)
            bad_sets |= 1u << roll->set & slots;
    sl_standing_doubt(s, bad_sets & ~(1u << SL_STANDING_PARCELS), m->closing.time_ms - 1);
    for (unsigned set = 1; set <= SL_SETS_MAX; set++) {
        const struct sl_standing_message *report = sl_standing_find(s, set);
        if ((bad_sets >> set & 1) != 0 && report != NULL &&
            may_be_older(report, m->closing.time_ms, text))
            sl_standing_doubt(s, 1u << set, report->closing.time_ms);
    }
}

static sl_rc refuse_if_old_or_lost(const struct sl_packing *run, const struct sl_closing *closing,
                                   uint32_t slots, int64_t now, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    const uint32_t lost = sl_standing_keepers_of(v, closing) & v->lost;

    if (knows_newer(&run->record.messages, closing->is_of_parcels ? SL_STANDING_ALL_SLOTS : slots,
                    closing->time_ms, now))
        return sl_fail_as(err, SL_E_MISSING, SL_TAG("message-old"),
                          _("a newer message was entered before, so nothing was recorded"));
    if (lost == 0)
        return SL_OK;
    const char *alias = v->keepers[__builtin_ctz(lost)].alias;
    return sl_fail_as(
        err, SL_E_REFUSED, SL_TAG("message-counts-lost", .keeper = alias),
        _("this message counts '%s', which is marked as lost, so nothing was recorded\n"
          "  ask the receiver for a message without it\n"
          "  or, if it is safe abroad: safelight keeper lost --undo %s"),
        alias, sl_shell_quoted(alias).text);
}

sl_rc sl_packing_enter_message(struct sl_packing *run, const struct sl_whole_message *m,
                               const struct sl_whole_messages *text,
                               const struct sl_compared_rolls *rolls, int64_t now_ms,
                               uint32_t *entered_slots, struct sl_err *err)
{
    const struct sl_vault *v = run->prod.vault;
    struct sl_standing *standing = &run->record.messages;
    const uint32_t slots = sl_standing_slots_of(v, &m->closing);
    const uint32_t counted = sl_standing_keepers_of(v, &m->closing);
    const uint32_t here = sl_standing_find_disks_here(run->prod.home, v, counted);
    const sl_rc rc = refuse_if_old_or_lost(run, &m->closing, slots, now_ms / 1000, err);

    if (rc != SL_OK) {
        heed_bad_news(standing, slots, m, text, rolls);
        return rc;
    }
    if (here == 0 && (counted == 0 || !was_doubted(standing, slots, m->closing.time_ms))) {
        *entered_slots |= slots;
        return sl_standing_add(standing, slots, m, now_ms, err);
    }
    /* Unplugging the disk must not make the message true. */
    sl_standing_doubt(standing, slots, m->closing.time_ms);
    const struct sl_keeper_names names =
        sl_production_list_keeper_names(v, here != 0 ? here : counted);
    return sl_fail_as(err, SL_E_REFUSED, SL_TAG("message-from-here", .keepers = names.text),
                      _("this message counts disks that this key has seen here, or has marked as "
                        "lost, so it does not count: %s\n"
                        "  once they are abroad, ask the receiver for a new message"),
                      names.text);
}
