/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps the results of scrypt for as long as a window keeps their passphrase, so that each key file
 * costs one scrypt and not one for each click. api/derived_keys.h has the protocol.
 *
 * The entries are in guarded memory, and never reach the browser. A command receives only those of
 * the passphrase that it is given, so it learns nothing that it could not compute.
 */
#include "api/derived_keys.h"

#include <string.h>

#include "crypto/secret.h"
#include "web/internal.h"

struct table_row {
    bool used;
    uint8_t tag[SL_SHA256_BYTES]; /* HMAC of the passphrase, as the window sent it */
    uint8_t entry[SL_SCRYPT_CACHE_ENTRY_BYTES];
};

struct key_table {
    /* This key is random, so that a run's tag reveals nothing once the table is wiped. */
    uint8_t tag_key[SL_SHA256_BYTES];
    struct table_row rows[SL_DERIVED_KEYS_MAX]; /* the most recently used comes last */
};

static struct key_table *table_of(const struct web_window *window)
{
    return (struct key_table *)sl_secret_fill(window->derived_keys);
}

static bool has_tag(const struct table_row *row, const uint8_t tag[SL_SHA256_BYTES])
{
    return row->used && sl_constant_time_equal(row->tag, tag, sizeof row->tag);
}

/* The passphrase is the first line of the input. Without input, it comes from the window's
 * --passphrase-file or --passphrase-command. */
static void compute_passphrase_tag(const struct web_request *request, uint8_t ret[SL_SHA256_BYTES])
{
    const struct key_table *table = table_of(request->window);
    struct sl_view input = request->input;

    sl_hmac_sha256((struct sl_view){ table->tag_key, sizeof table->tag_key },
                   sl_view_until(&input, '\n'), ret);
    sl_wipe_stack();
}

/* ---- sending entries to a command ---- */

void web_derived_keys_select(const struct web_request *request, struct web_run *run)
{
    struct web_window *window = request->window;
    struct web_run_keys *keys = &run->keys;

    if (request->input.len == 0 && request->settings->passphrase_option[0] == '\0')
        return;
    if (window->derived_keys == NULL) {
        if (sl_secret_new_zeroed(sizeof(struct key_table), &window->derived_keys, NULL) != SL_OK)
            return; /* The command runs scrypt itself. */
        sl_random_bytes(table_of(window)->tag_key, SL_SHA256_BYTES);
    }
    keys->exchanges = true;
    keys->window = window;
    compute_passphrase_tag(request, keys->tag);
    /* The entries and the input together must fit into the pipe. */
    const size_t max = (WEB_INPUT_MAX - request->input.len) / SL_SCRYPT_CACHE_ENTRY_BYTES;
    for (size_t i = 0; i < SL_DERIVED_KEYS_MAX && keys->count < max; i++)
        keys->count += has_tag(&table_of(window)->rows[i], keys->tag) ? 1 : 0;
}

void web_derived_keys_send(const struct sl_os *os, const struct web_run *run)
{
    for (size_t i = SL_DERIVED_KEYS_MAX, sent = 0; sent < run->keys.count;) {
        const struct table_row *row = &table_of(run->keys.window)->rows[--i];
        if (!has_tag(row, run->keys.tag))
            continue;
        (void)sl_os_write_all(os, run->child.process.stdin_fd, row->entry, sizeof row->entry);
        sent++;
    }
}

/* ---- receiving entries from a command ---- */

/* The entry replaces its own earlier copy, or else an unused row, or else the oldest row. */
static void store_entry(const struct web_run_keys *keys)
{
    struct table_row *rows = table_of(keys->window)->rows, *last = rows + SL_DERIVED_KEYS_MAX - 1;
    struct table_row *replaced = rows;

    for (struct table_row *row = rows; row <= last; row++) {
        if (has_tag(row, keys->tag) &&
            sl_constant_time_equal(row->entry, keys->entry, sizeof row->entry)) {
            replaced = row;
            break;
        }
        if (!row->used)
            replaced = row;
    }
    memmove(replaced, replaced + 1, (size_t)(last - replaced) * sizeof *rows);
    last->used = true;
    memcpy(last->tag, keys->tag, sizeof last->tag);
    memcpy(last->entry, keys->entry, sizeof last->entry);
}

struct sl_view web_derived_keys_filter_output(struct web_run *run, struct sl_view *output)
{
    struct web_run_keys *keys = &run->keys;

    if (keys->entry_left == 0) {
        if (memchr(output->at, SL_DERIVED_KEYS_MARK, output->len) != NULL)
            keys->entry_left = sizeof keys->entry;
        return sl_view_until(output, SL_DERIVED_KEYS_MARK);
    }
    const size_t len = output->len < keys->entry_left ? output->len : keys->entry_left;
    if (keys->window != NULL)
        memcpy(keys->entry + sizeof keys->entry - keys->entry_left, output->at, len);
    *output = (struct sl_view){ output->at + len, output->len - len };
    keys->entry_left -= len;
    if (keys->entry_left == 0 && keys->window != NULL) {
        store_entry(keys);
        sl_wipe(keys->entry, sizeof keys->entry);
    }
    return (struct sl_view){ 0 };
}

/* ---- wiping ---- */

static void discard_entries_of_run(struct web_run_keys *keys)
{
    keys->window = NULL;
    sl_wipe(keys->tag, sizeof keys->tag);
    sl_wipe(keys->entry, sizeof keys->entry);
}

void web_derived_keys_wipe(struct web_server *server, struct web_window *window)
{
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->keys.window == window)
            discard_entries_of_run(&run->keys);
    sl_secret_free(SL_TAKE(window->derived_keys));
}

/* A window that opens a kit forgets the passphrases of its key folders without locking. */
unsigned web_handle_keep_one_passphrase(const struct web_request *request)
{
    struct web_server *server = request->server;
    uint8_t tag[SL_SHA256_BYTES];

    if (request->window->derived_keys == NULL)
        return 200;
    compute_passphrase_tag(request, tag);
    for (struct web_run *run = server->runs; run < server->runs + WEB_RUNS_MAX; run++)
        if (run->keys.window == request->window &&
            !sl_constant_time_equal(run->keys.tag, tag, sizeof tag))
            discard_entries_of_run(&run->keys);
    struct table_row *rows = table_of(request->window)->rows;
    for (struct table_row *row = rows; row < rows + SL_DERIVED_KEYS_MAX; row++)
        if (!has_tag(row, tag))
            sl_wipe(row, sizeof *row);
    sl_wipe(tag, sizeof tag);
    return 200;
}
