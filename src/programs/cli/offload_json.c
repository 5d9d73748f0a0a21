/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the result of an offload as JSON.
 */
#include "cli/offload_json.h"

static void write_counts(struct sl_json_pen *pen, const struct sl_verdict *v)
{
    sl_json_u64(pen, "keepers", v->keepers);
    sl_cli_pen_say(pen, "card_type", v->card_type);
    sl_json_u64(pen, "clips", v->clips);
    sl_json_u64(pen, "files", v->files);
    sl_json_u64(pen, "folders", v->folders);
    sl_json_u64(pen, "bytes", v->bytes);
    sl_json_u64(pen, "packs", v->packs);
    sl_json_u64(pen, "parts", v->parts);
    sl_json_u64(pen, "resumed_bytes", v->resumed_bytes);
    sl_json_u64(pen, "referred_files", v->referred_files);
    sl_json_u64(pen, "referred_bytes", v->referred_bytes);
    sl_json_u64(pen, "elapsed_ms", v->elapsed_ms);
}

/* The names are those of `safelight mhl`. */
static void write_mhl(struct sl_json_pen *pen, const struct sl_verdict_mhl *m)
{
    sl_json_object(pen, "mhl");
    sl_json_u64(pen, "histories", m->histories);
    sl_json_u64(pen, "generations", m->generations);
    sl_json_u64(pen, "lists", m->lists);
    sl_json_u64(pen, "agreed", m->agreed);
    sl_json_u64(pen, "existed", m->existed);
    sl_json_u64(pen, "altered", m->altered);
    sl_json_u64(pen, "missing", m->missing);
    sl_json_u64(pen, "moved", m->moved);
    sl_json_u64(pen, "new", m->fresh);
    sl_json_u64(pen, "uncompared", m->uncompared);
    sl_json_u64(pen, "folders_altered", m->folders_altered);
    sl_json_u64(pen, "faults", m->faults);
    sl_json_end(pen);
}

void sl_cli_offload_json_cleared(struct sl_json_pen *pen, const struct sl_cleared *c)
{
    if (c->end == SL_CLEARED_NOT)
        return;
    sl_json_bool(pen, "cleared", c->end == SL_CLEARED_ALL);
    if (c->end == SL_CLEARED_ALL)
        return;
    sl_json_word(pen, "clear_kind", c->kind);
    sl_cli_pen_say(pen, "clear_error", c->text);
}

/* Where it came to no verdict: why, as far as there is a word for it. */
void sl_cli_offload_json_result(struct sl_json_pen *pen, const struct sl_verdict *v,
                                const struct sl_unplugged *unplugged, const struct sl_err *outcome)
{
    if (v->sentence[0] == '\0' && outcome->kind[0] != '\0') {
        sl_json_array(pen, "reason_kinds");
        sl_json_word(pen, NULL, outcome->kind);
        sl_json_end(pen);
    }
    if (v->sentence[0] == '\0') /* else it did, also where somebody stopped it then */
        return;
    sl_cli_pen_verdict(pen, v, unplugged);
    sl_json_bool(pen, "dry_run", v->left_out);
    write_counts(pen, v);
    write_mhl(pen, &v->mhl);
    sl_cli_offload_json_cleared(pen, &v->cleared);
}

void sl_cli_offload_json_card(struct sl_json_pen *pen, const struct sl_queued *card,
                              const struct sl_verdict *v, const struct sl_unplugged *unplugged,
                              const struct sl_err *outcome)
{
    sl_json_object(pen, NULL);
    sl_cli_pen_name(pen, "card", "card64", card->card);
    sl_cli_pen_say(pen, "roll", card->roll);
    sl_cli_offload_json_result(pen, v, unplugged, outcome);
    sl_json_i64(pen, "exit", sl_cli_exit_code(outcome->rc));
    sl_json_word(pen, "code", sl_cli_code_word(outcome->rc));
    if (outcome->rc != SL_OK)
        sl_cli_pen_say(pen, "error", outcome->text);
    sl_json_end(pen);
}
