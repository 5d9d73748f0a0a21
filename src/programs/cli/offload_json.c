/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the result of an offload as JSON.
 */
#include "cli/offload_json.h"
#include "cli/message_json.h"

static void write_offload_counts(struct sl_json_writer *writer, const struct sl_verdict *v)
{
    sl_json_put_u64(writer, "keepers", v->keepers);
    sl_cli_json_message(writer, "card_type", v->card_type);
    sl_json_put_u64(writer, "clips", v->clips);
    sl_json_put_u64(writer, "files", v->files);
    sl_json_put_u64(writer, "folders", v->folders);
    sl_json_put_u64(writer, "bytes", v->bytes);
    sl_json_put_u64(writer, "packs", v->packs);
    sl_json_put_u64(writer, "parts", v->parts);
    sl_json_put_u64(writer, "resumed_bytes", v->resumed_bytes);
    sl_json_put_u64(writer, "referred_files", v->referred_files);
    sl_json_put_u64(writer, "referred_bytes", v->referred_bytes);
    sl_json_put_u64(writer, "elapsed_ms", v->elapsed_ms);
}

/* The JSON keys are the same as in the output of `safelight mhl`. */
static void write_mhl_counts(struct sl_json_writer *writer, const struct sl_verdict_mhl *m)
{
    sl_json_begin_object(writer, "mhl");
    sl_json_put_u64(writer, "histories", m->histories);
    sl_json_put_u64(writer, "generations", m->generations);
    sl_json_put_u64(writer, "lists", m->lists);
    sl_json_put_u64(writer, "agreed", m->agreed);
    sl_json_put_u64(writer, "existed", m->existed);
    sl_json_put_u64(writer, "altered", m->altered);
    sl_json_put_u64(writer, "missing", m->missing);
    sl_json_put_u64(writer, "moved", m->moved);
    sl_json_put_u64(writer, "new", m->fresh);
    sl_json_put_u64(writer, "uncompared", m->uncompared);
    sl_json_put_u64(writer, "folders_altered", m->folders_altered);
    sl_json_put_u64(writer, "faults", m->faults);
    sl_json_end(writer);
}

static void write_slow_devices(struct sl_json_writer *writer, const struct sl_slow_devices *slow)
{
    if (slow->card_bytes_s > 0)
        sl_json_put_u64(writer, "slow_card_bytes_s", slow->card_bytes_s);
    if (slow->keeper_count == 0)
        return;
    sl_json_begin_array(writer, "slow_keepers");
    for (unsigned i = 0; i < slow->keeper_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_message(writer, "name", slow->keepers[i].name);
        sl_json_put_u64(writer, "bytes_s", slow->keepers[i].bytes_s);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

void sl_cli_offload_json_card_overwrite(struct sl_json_writer *writer,
                                        const struct sl_cleared *cleared)
{
    if (cleared->end == SL_CLEARED_NOT)
        return;
    sl_json_put_bool(writer, "cleared", cleared->end == SL_CLEARED_ALL);
    if (cleared->end == SL_CLEARED_ALL)
        return;
    sl_json_put_string(writer, "clear_kind", cleared->kind);
    sl_cli_json_message(writer, "clear_error", cleared->text);
    sl_cli_message_put(writer, "clear_error_message", cleared->text, &cleared->text_meaning);
}

/* If the offload reached no verdict, writes only the error's reason code, if it has one. */
void sl_cli_offload_json_result(struct sl_json_writer *writer, const struct sl_verdict *v,
                                const struct sl_unplugged *unplugged,
                                const struct sl_slow_devices *slow, const struct sl_err *outcome)
{
    if (v->sentence[0] == '\0' && outcome->kind[0] != '\0') {
        sl_json_begin_array(writer, "reason_kinds");
        sl_json_put_string(writer, NULL, outcome->kind);
        sl_json_end(writer);
    }
    /* An empty sentence means no verdict. A verdict is reported even if the user interrupted the
     * run afterwards. */
    if (v->sentence[0] == '\0') {
        /* The card may have been overwritten before its verdict was withdrawn. */
        sl_cli_offload_json_card_overwrite(writer, &v->cleared);
        return;
    }
    sl_cli_verdict_json(writer, v, unplugged);
    sl_json_put_bool(writer, "dry_run", v->left_out);
    write_offload_counts(writer, v);
    write_mhl_counts(writer, &v->mhl);
    write_slow_devices(writer, slow);
    sl_cli_offload_json_card_overwrite(writer, &v->cleared);
}

void sl_cli_offload_json_card(struct sl_json_writer *writer, const struct sl_queued *card,
                              const struct sl_verdict *v, const struct sl_unplugged *unplugged,
                              const struct sl_slow_devices *slow, const struct sl_err *outcome)
{
    sl_cli_json_name(writer, "card", "card64", card->card);
    sl_cli_json_message(writer, "roll", card->roll);
    sl_cli_offload_json_result(writer, v, unplugged, slow, outcome);
    sl_json_put_i64(writer, "exit", sl_cli_exit_code(outcome->rc));
    sl_json_put_string(writer, "code", sl_cli_rc_name(outcome->rc));
    if (outcome->rc != SL_OK) {
        sl_cli_json_message(writer, "error", outcome->text);
        sl_cli_message_put(writer, "error_message", outcome->text, &outcome->meaning);
    }
}

void sl_cli_offload_json_unfinished_times(struct sl_json_writer *writer, const int64_t *times,
                                          unsigned count)
{
    sl_json_begin_array(writer, "unfinished_times");
    for (unsigned i = 0; i < count; i++)
        sl_json_put_i64(writer, NULL, times[i]);
    sl_json_end(writer);
}
