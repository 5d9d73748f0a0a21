/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the members (`person list`) or the kits (`kit list`) of a production, with their lockers
 * and keepers.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

struct member_printer {
    struct sl_cli_out *out;
    struct sl_json_writer *writer;
    bool lists_kits;
    unsigned count;
};

/* These names appear in JSON, and are never translated. */
static const char *const ROLE_NAMES[] = { "maker", "trustee", "member", "kit" };

static const char *describe_role(const struct sl_person_line *member)
{
    if (member->revoked && member->role == SL_PERSON_ADMIN)
        return _("former administrator, BLOCKED: anything that this key writes now is not trusted");
    if (member->revoked)
        return _("BLOCKED: anything that this key writes now is not trusted");
    switch (member->role) {
    case SL_PERSON_ADMIN:
        return sl_message_is_first_administrator(member->alias)
                   ? _("administrator, created the production")
                   : _("administrator, appointed by the trustees");
    case SL_PERSON_TRUSTEE:
        return member->accepted ? _("trustee, has accepted") : _("trustee, has not accepted yet");
    case SL_PERSON_KIT: return _("kit");
    default: return _("was invited");
    }
}

static void print_member_lockers(struct sl_cli_out *o, const struct sl_person_line *member,
                                 bool granted, const char *heading)
{
    unsigned count = 0;

    for (unsigned i = 0; i < member->locker_count; i++)
        if (member->lockers[i].granted == granted)
            sl_cli_print(o, "%s %s", count++ == 0 ? heading : "",
                         sl_cli_escape(member->lockers[i].alias).text);
    if (count > 0)
        sl_cli_print(o, "\n");
}

enum keeper_knowledge { KEEPER_KNOWN, KEEPER_MOVED, KEEPER_UNKNOWN };

static void print_member_keepers(struct sl_cli_out *o, const struct sl_person_line *member,
                                 enum keeper_knowledge filter, const char *heading)
{
    unsigned count = 0;

    for (unsigned i = 0; i < member->keeper_count; i++)
        if (filter == (!member->keepers[i].known  ? KEEPER_UNKNOWN
                       : member->keepers[i].moved ? KEEPER_MOVED
                                                  : KEEPER_KNOWN))
            sl_cli_print(o, "%s %s", count++ == 0 ? heading : "",
                         sl_cli_escape(member->keepers[i].alias).text);
    if (count > 0)
        sl_cli_print(o, "\n");
}

static void print_member(struct sl_cli_out *o, const struct sl_person_line *member)
{
    sl_cli_print(o, "%s: %s\n", sl_cli_escape(member->alias).text, describe_role(member));
    if (member->paused)
        sl_cli_print_wrapped(o, "%s",
                             _("  unconfirmed: a previous administrator may have blocked this key\n"
                               "  see: safelight confirm\n"));
    /* Everybody compares the administrator's code when they accept an invitation. */
    if (member->role == SL_PERSON_ADMIN)
        sl_cli_print_verification_code(o, _("verification code (administrator):"), member->code);
    if (member->invitation_code[0] != '\0')
        sl_cli_print_verification_code(o, _("verification code (their invitation):"),
                                       member->invitation_code);
    if (member->named != 0)
        sl_cli_print(o, _("  added %s\n"), sl_cli_format_local_time(member->named).text);
    if (member->wrote != 0)
        sl_cli_print(o, _("  last active %s\n"), sl_cli_format_local_time(member->wrote).text);
    if (member->rolls > 0)
        sl_cli_print(o, _("  rolls: %llu\n"), (unsigned long long)member->rolls);
    print_member_lockers(o, member, true, _("  granted lockers:"));
    print_member_lockers(o, member, false, _("  requested lockers:"));
    for (unsigned i = 0; i < member->offloaded_count; i++)
        sl_cli_print(o, "%s %s%s", i == 0 ? _("  offloaded to lockers:") : "",
                     sl_cli_escape(member->offloaded[i]).text,
                     i + 1 == member->offloaded_count ? "\n" : "");
    print_member_keepers(o, member, KEEPER_KNOWN, _("  writes to the keepers:"));
    print_member_keepers(o, member, KEEPER_MOVED,
                         _("  has old addresses for keepers that moved later:"));
    print_member_keepers(o, member, KEEPER_UNKNOWN, _("  does not know the keepers added later:"));
}

static void write_keepers_json(struct sl_json_writer *writer, const struct sl_person_line *member)
{
    sl_json_begin_array(writer, "keepers");
    for (unsigned i = 0; i < member->keeper_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "name", "name64", member->keepers[i].alias);
        sl_json_put_bool(writer, "known", member->keepers[i].known);
        sl_json_put_bool(writer, "moved", member->keepers[i].moved);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static void write_member_json(struct sl_json_writer *writer, const struct sl_person_line *member)
{
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "alias", "alias64", member->alias);
    sl_json_put_string(writer, "role", ROLE_NAMES[member->role]);
    sl_json_put_string(writer, "key", member->key);
    sl_cli_json_verification_code(writer, "words", member->code);
    if (member->invitation_code[0] != '\0')
        sl_cli_json_verification_code(writer, "invitation_words", member->invitation_code);
    sl_json_put_i64(writer, "named", member->named);
    sl_json_put_i64(writer, "wrote", member->wrote);
    sl_json_put_bool(writer, "revoked", member->revoked);
    sl_json_put_bool(writer, "paused", member->paused);
    if (member->role == SL_PERSON_TRUSTEE)
        sl_json_put_bool(writer, "accepted", member->accepted);
    sl_json_put_u64(writer, "rolls", member->rolls);
    sl_json_begin_array(writer, "lockers");
    for (unsigned i = 0; i < member->locker_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "locker", "locker64", member->lockers[i].alias);
        sl_json_put_bool(writer, "granted", member->lockers[i].granted);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    sl_json_begin_array(writer, "offloaded");
    for (unsigned i = 0; i < member->offloaded_count; i++) {
        sl_json_begin_object(writer, NULL);
        sl_cli_json_name(writer, "locker", "locker64", member->offloaded[i]);
        sl_json_end(writer);
    }
    sl_json_end(writer);
    if (member->role == SL_PERSON_KIT)
        write_keepers_json(writer, member);
    sl_json_end(writer);
}

static sl_rc show_key_holder(void *ctx, const struct sl_person_line *member, struct sl_err *err)
{
    struct member_printer *printer = ctx;

    if ((member->role == SL_PERSON_KIT) != printer->lists_kits)
        return SL_OK;
    printer->count++;
    print_member(printer->out, member);
    write_member_json(printer->writer, member);
    return sl_cli_flush_if_full(printer->out, err);
}

sl_rc sl_cli_list_key_holders(struct sl_cli *c, struct sl_json_writer *writer, bool kits,
                              struct sl_err *err)
{
    struct member_printer printer = { .out = &c->out, .writer = writer, .lists_kits = kits };
    uint64_t untrusted_entries = 0;

    sl_json_begin_array(writer, kits ? "kits" : "people");
    sl_rc rc = sl_person_list(c->sl, &c->at, show_key_holder, &printer, &untrusted_entries, err);
    sl_json_end(writer);
    if (rc == SL_OK && !kits)
        sl_json_put_u64(writer, "untrusted_entries", untrusted_entries);
    /* Only the list of kits can be empty: there is always an administrator. */
    if (rc == SL_OK && printer.count == 0)
        sl_cli_print(&c->out, "%s", _("no kits\n"));
    return rc;
}
