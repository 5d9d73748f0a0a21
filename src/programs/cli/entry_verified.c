/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the result of `safelight entry verify`, as text for people or as JSON.
 */
#include "base/message.h"
#include "cli/cmd.h"

static const char *describe_body_disclosure(bool has_body, bool disclosed)
{
    return !has_body   ? _("none")
           : disclosed ? _("disclosed, and matches the signature")
                       : _("not disclosed");
}

void sl_cli_print_verified_entry(struct sl_cli_out *o, const struct sl_entry_verified *entry,
                                 const char *contact_file)
{
    sl_cli_print(o, _("journal entry %s is unaltered and signed\n"), entry->id);
    sl_cli_print(
        o, _("  kind %s (%u); journal entry number %llu from the run of Safelight with id %s\n"),
        entry->kind_name, (unsigned)entry->kind, (unsigned long long)entry->number, entry->session);
    sl_cli_print(o, _("  production %s\n"), entry->production);
    sl_cli_print(o, _("  author %s\n"), entry->author);
    sl_cli_print_verification_code(o, _("  verification code:"), entry->author_code);
    if (contact_file != NULL && entry->author_matches)
        sl_cli_print(o, _("    this matches the contact file '%s'\n"),
                     sl_cli_escape(contact_file).text);
    sl_cli_print(o, _("  written %s (the author's claim)\n"),
                 sl_cli_format_local_time(entry->claimed).text);
    sl_cli_print(o, _("  the journal entry's content: %s\n"),
                 describe_body_disclosure(entry->has_body, entry->shows_body));
    sl_cli_print(o, _("  the journal entry's content that all members can read: %s\n"),
                 describe_body_disclosure(entry->has_journal_body, entry->shows_journal_body));
}

void sl_cli_verified_entry_json(struct sl_json_writer *writer,
                                const struct sl_entry_verified *entry, const char *contact_file)
{
    sl_json_put_string(writer, "entry", entry->id);
    sl_json_put_string(writer, "production", entry->production);
    sl_json_put_string(writer, "author", entry->author);
    sl_cli_json_verification_code(writer, "author_words", entry->author_code);
    if (contact_file != NULL)
        sl_json_put_bool(writer, "author_matches", entry->author_matches);
    sl_json_put_string(writer, "session", entry->session);
    sl_json_put_u64(writer, "number", entry->number);
    sl_json_put_u64(writer, "kind", entry->kind);
    sl_json_put_string(writer, "kind_word", entry->kind_name);
    sl_json_put_i64(writer, "claimed", entry->claimed);
    sl_json_put_bool(writer, "has_body", entry->has_body);
    sl_json_put_bool(writer, "shows_body", entry->shows_body);
    sl_json_put_u64(writer, "body_bytes", entry->body_bytes);
    sl_json_put_bool(writer, "has_care", entry->has_journal_body);
    sl_json_put_bool(writer, "shows_care", entry->shows_journal_body);
    sl_json_put_u64(writer, "care_bytes", entry->journal_body_bytes);
}
