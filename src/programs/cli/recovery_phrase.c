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

#define COLUMNS    4u
#define TABLE      1024u
#define CELL_WIDTH 19u /* one word with its position and its number */

/* A narrow terminal gets fewer words in each row, so that its edge cuts none of them. */
static unsigned words_per_row(const struct sl_cli_out *out)
{
    const unsigned width = sl_cli_terminal_width(out, 1);

    if (width == 0 || width >= COLUMNS * CELL_WIDTH)
        return COLUMNS;
    return width < CELL_WIDTH ? 1 : width / CELL_WIDTH;
}

/* Past what is kept for later and never wiped: straight to standard output. */
static sl_rc print_table(struct sl_cli *c, const struct sl_key_words *w, struct sl_err *err)
{
    const unsigned per_row = words_per_row(&c->out);
    char table[TABLE];
    size_t used = 0;

    for (unsigned i = 0; i < SL_KEY_WORDS; i++)
        used += (size_t)snprintf(table + used, sizeof table - used, "%4u. %-8s %4u%s", i + 1,
                                 w->word[i], w->number[i], i % per_row == per_row - 1 ? "\n" : "");
    sl_rc rc = sl_cli_flush(&c->out, err);
    if (rc == SL_OK && sl_os_write_all(c->out.os, 1, table, used) != 0)
        rc = sl_fail_errno(err, _("cannot write to standard output"));
    explicit_bzero(table, sizeof table);
    return rc;
}

static sl_rc write_json(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_key_words *w,
                        struct sl_err *err)
{
    sl_json_array(pen, "words");
    for (unsigned i = 0; i < SL_KEY_WORDS; i++) {
        sl_json_object(pen, NULL);
        sl_json_word(pen, "word", w->word[i]);
        sl_json_u64(pen, "number", w->number[i]);
        sl_json_end(pen);
    }
    sl_json_end(pen);
    return sl_cli_drain(&c->out, err);
}

sl_rc sl_cli_show_key_words(struct sl_cli *c, struct sl_json_pen *pen, struct sl_err *err)
{
    struct sl_key_words words;

    SL_TRY(sl_words_show(c->sl, &c->at, &words, err));
    sl_cli_sentence(&c->out, "%s",
                    _("These 24 words are your recovery phrase. They recreate your keys on any "
                      "machine, for ever. Anyone who has them can act as you. Never give them to "
                      "anyone who asks: not a friend, not \"support\", not us.\n"));
    sl_rc rc = c->out.json ? write_json(c, pen, &words, err) : print_table(c, &words, err);
    explicit_bzero(&words, sizeof words);
    SL_TRY(rc);
    sl_cli_sentence(&c->out, "%s",
                    _("Write the 24 words down by hand, or memorise four a day. Do not photograph, "
                      "print or email them. Instead of each word, you can write the number shown "
                      "next to it: numbers reveal less to someone who finds the paper.\n"));
    return SL_OK;
}

sl_rc sl_cli_key_words(struct sl_cli *c, const struct sl_cli_typed_words *t,
                       struct sl_json_pen *pen, struct sl_err *err)
{
    const struct sl_words_from from = { .fd = t->fd };

    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    if (t->way_back)
        return sl_cli_way_back(c, true, false, pen, err);
    if (!t->test) {
        SL_TRY(sl_cli_show_key_words(c, pen, err));
        sl_cli_print(&c->out, "%s",
                     _("Then check what you wrote: safelight person words --test\n"));
        return SL_OK;
    }
    SL_TRY(sl_words_test(c->sl, &c->at, &from, err));
    sl_cli_print(&c->out, "%s", _("Correct: this is your recovery phrase.\n"));
    sl_json_bool(pen, "right", true);
    return SL_OK;
}
