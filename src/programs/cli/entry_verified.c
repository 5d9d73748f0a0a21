/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the result of `safelight entry verify`, as text for people or as JSON.
 */
#include "base/message.h"
#include "cli/cmd.h"

static const char *body_said(bool has, bool shows)
{
    return !has    ? _("none")
           : shows ? _("disclosed, and matches the signature")
                   : _("not disclosed");
}

void sl_cli_print_verified(struct sl_cli_out *o, const struct sl_entry_verified *v,
                           const char *card)
{
    sl_cli_print(o, _("journal entry %s is unaltered and signed\n"), v->id);
    sl_cli_print(
        o, _("  kind %s (%u); journal entry number %llu from the run of Safelight with id %s\n"),
        v->kind_word, (unsigned)v->kind, (unsigned long long)v->number, v->session);
    sl_cli_print(o, _("  production %s\n"), v->production);
    sl_cli_print(o, _("  author %s\n"), v->author);
    sl_cli_print_words(o, _("  verification code:"), v->author_words);
    if (card != NULL && v->author_matches)
        sl_cli_print(o, _("    this matches the contact file '%s'\n"), sl_cli_show(card).text);
    sl_cli_print(o, _("  written %s (the author's claim)\n"), sl_cli_date(v->claimed).text);
    sl_cli_print(o, _("  the journal entry's content: %s\n"),
                 body_said(v->has_body, v->shows_body));
    sl_cli_print(o, _("  the journal entry's content that all members can read: %s\n"),
                 body_said(v->has_care, v->shows_care));
}

void sl_cli_verified_json(struct sl_json_pen *p, const struct sl_entry_verified *v,
                          const char *card)
{
    sl_json_word(p, "entry", v->id);
    sl_json_word(p, "production", v->production);
    sl_json_word(p, "author", v->author);
    sl_cli_pen_words(p, "author_words", v->author_words);
    if (card != NULL)
        sl_json_bool(p, "author_matches", v->author_matches);
    sl_json_word(p, "session", v->session);
    sl_json_u64(p, "number", v->number);
    sl_json_u64(p, "kind", v->kind);
    sl_json_word(p, "kind_word", v->kind_word);
    sl_json_i64(p, "claimed", v->claimed);
    sl_json_bool(p, "has_body", v->has_body);
    sl_json_bool(p, "shows_body", v->shows_body);
    sl_json_u64(p, "body_bytes", v->body_bytes);
    sl_json_bool(p, "has_care", v->has_care);
    sl_json_bool(p, "shows_care", v->shows_care);
    sl_json_u64(p, "care_bytes", v->care_bytes);
}
