/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight person words: shows the 24-word recovery phrase to be written down by hand, or asks for
 * it to check the written copy.
 */
#include "cli/recovery_phrase.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

#define CELLS_PER_ROW_MAX 4u
#define TABLE_BYTES       1024u
#define CELL_WIDTH        19u /* one word with its position and its number */

/* A narrow terminal gets fewer words in each row, so that its edge cuts none of them. */
static unsigned phrase_words_per_row(const struct sl_cli_out *out)
{
    const unsigned width = sl_cli_terminal_width(out, 1);

    if (width == 0 || width >= CELLS_PER_ROW_MAX * CELL_WIDTH)
        return CELLS_PER_ROW_MAX;
    return width < CELL_WIDTH ? 1 : width / CELL_WIDTH;
}

/* Writes the secret phrase directly to standard output, because the output buffer is not wiped
 * after a flush. */
static sl_rc print_phrase_table(struct sl_cli *c, const struct sl_phrase *phrase,
                                struct sl_err *err)
{
    const unsigned per_row = phrase_words_per_row(&c->out);
    char table[TABLE_BYTES];
    size_t used = 0;

    for (unsigned i = 0; i < SL_PHRASE_LENGTH; i++)
        used += (size_t)snprintf(table + used, sizeof table - used, "%4u. %-8s %4u%s", i + 1,
                                 phrase->word[i], phrase->number[i],
                                 i % per_row == per_row - 1 ? "\n" : "");
    sl_rc rc = sl_cli_flush(&c->out, err);
    if (rc == SL_OK && sl_os_write_all(c->out.os, 1, table, used) != 0)
        rc = sl_fail_errno(err, _("cannot write to standard output"));
    explicit_bzero(table, sizeof table);
    return rc;
}

static sl_rc write_phrase_json(struct sl_cli *c, struct sl_json_writer *writer,
                               const struct sl_phrase *phrase, struct sl_err *err)
{
    sl_json_begin_array(writer, "words");
    for (unsigned i = 0; i < SL_PHRASE_LENGTH; i++) {
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "word", phrase->word[i]);
        sl_json_put_u64(writer, "number", phrase->number[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    return sl_cli_flush_if_full(&c->out, err);
}

sl_rc sl_cli_recovery_show_phrase(struct sl_cli *c, struct sl_json_writer *writer,
                                  struct sl_err *err)
{
    struct sl_phrase phrase;

    SL_TRY(sl_phrase_show(c->sl, &c->at, &phrase, err));
    sl_cli_print_wrapped(
        &c->out, "%s",
        _("These 24 words are your recovery phrase. They recreate your keys on any "
          "machine, for ever. Anyone who has them can act as you. Never give them to "
          "anyone who asks: not a friend, not \"support\", not us.\n"));
    sl_rc rc = c->out.json ? write_phrase_json(c, writer, &phrase, err)
                           : print_phrase_table(c, &phrase, err);
    explicit_bzero(&phrase, sizeof phrase);
    SL_TRY(rc);
    sl_cli_print_wrapped(
        &c->out, "%s",
        _("Write the 24 words down by hand, or memorise four a day. Do not photograph, "
          "print or email them. Instead of each word, you can write the number shown "
          "next to it: numbers reveal less to someone who finds the paper.\n"));
    return SL_OK;
}

sl_rc sl_cli_recovery_run_phrase_command(struct sl_cli *c, const struct sl_cli_recovery_args *args,
                                         struct sl_json_writer *writer, struct sl_err *err)
{
    const struct sl_phrase_from from = { .fd = args->fd };

    SL_TRY(sl_cli_get_args(c, 0, 0, "", NULL, err));
    if (args->store_record)
        return sl_cli_recovery_store_record_if_wanted(c, true, false, writer, err);
    if (!args->test) {
        SL_TRY(sl_cli_recovery_show_phrase(c, writer, err));
        sl_cli_print(&c->out, "%s",
                     _("Then check what you wrote: safelight person words --test\n"));
        return SL_OK;
    }
    SL_TRY(sl_phrase_test(c->sl, &c->at, &from, err));
    sl_cli_print(&c->out, "%s", _("Correct: this is your recovery phrase.\n"));
    sl_json_put_bool(writer, "right", true);
    return SL_OK;
}
