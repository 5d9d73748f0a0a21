/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight keeper: adds, moves, refills, lists and tests the keepers of an existing production,
 * marks one as lost, or chooses between cloned disks.
 */
#include <safelight.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/keeper_lost.h"
#include "cli/keeper_sets.h"
#include "cli/message_json.h"
#include "cli/question.h"
#include "cli/status_keepers.h"

static const char HELP[] = gettext_noop(
    "add, move, refill, list and test a production's keepers\n"
    "\n"
    "usage: safelight keeper add NAME=PLACE[,LABEL=...] [--access FILE] [--dry-run]\n"
    "       safelight keeper add --new-set NAME=PLACE... [--in-advance] [--out FILE]\n"
    "       safelight keeper move NAME PLACE[,LABEL=...] [--access FILE]\n"
    "       safelight keeper move NAME --access FILE\n"
    "       safelight keeper move NAME --country TEXT\n"
    "       safelight keeper fill NAME [--quick] [--dry-run]\n"
    "       safelight keeper fill --close-set\n"
    "       safelight keeper lost NAME [--asked | --undo]\n"
    "       safelight keeper lost --asked\n"
    "       safelight keeper lost NAME --kit FILE\n"
    "       safelight keeper list\n"
    "       safelight keeper test [NAME]\n"
    "       safelight keeper try ADDRESS [--access FILE]\n"
    "       safelight keeper choose NAME FOLDER\n"
    "\n"
    "add (administrator only) creates the new keeper's folder, records it in the\n"
    "journal, and fills it from the other keepers. Its shards are computed from\n"
    "theirs with the journal key alone; no footage is decrypted. If it is\n"
    "interrupted, nothing is lost: run the same command again, or use fill.\n"
    "\n"
    "add --new-set is for a film that has filled its disks. It adds at least k + 1\n"
    "empty disks, copies only journal entries, and makes a kit for them. If you\n"
    "cannot connect all at once, name all, swap disks, and run it again. It also\n"
    "closes the older set; fill --close-set finishes that if disks were away.\n"
    "\n"
    "fill (any member) brings a keeper up to date from the others, for example a disk\n"
    "that was away. With only k others connected, it works and warns.\n"
    "\n"
    "move (administrator only) gives a keeper a new address. The keeper must be\n"
    "reachable there. Other key folders learn the address from the journal, and try\n"
    "it when the old one stops answering. Kits cannot read the journal, so add and\n"
    "move list the kits that must be replaced.\n"
    "\n"
    "move with only --access sets a keeper's new password, key or token, in this key\n"
    "folder only. Any key folder can do this. The administrator is shown who else\n"
    "needs the new credentials.\n"
    "\n"
    "lost marks a keeper as permanently lost, in this key folder only. Nothing is\n"
    "queued for it, it is not counted, and new kits leave it out. Nothing is deleted.\n"
    "If it is found again, it is read like any other keeper, and fill puts it back\n"
    "into use. If lost keepers may have held the only record of a seizure or of a\n"
    "withdrawal of consent, ask your team, record it again, and confirm with --asked.\n"
    "With --kit, lost tells a kit that a disk is gone, until the disk is seen again.\n"
    "\n"
    "list shows each keeper and what it holds. test measures its response time and\n"
    "its write and read speeds, and shows what this machine's credentials allow\n"
    "there. It writes 4 MiB and a few bytes of test data, and removes them if it can;\n"
    "an append-only keeper retains them.\n"
    "\n"
    "try needs no production. It reads an address as a provider shows it (or @FILE),\n"
    "and prints the PLACE and what is missing. Only with --access does it connect,\n"
    "to write and read a test file. An unknown server gets no credentials: compare\n"
    "the fingerprint that is printed. A keep:// invitation is not used up.\n"
    "\n"
    "A keeper on a disk is found wherever that disk is mounted. If a disk was cloned\n"
    "and both copies are connected, nothing is written to either. Unplug one, or use\n"
    "choose to select the one in FOLDER: the other keeps its data under another name.\n"
    "\n"
    "choose also tells this key folder, and no other, that a keeper is in any other\n"
    "FOLDER, such as a sync client's copy. The keeper is recognised by its content,\n"
    "even if this key folder has never heard of it.\n"
    "\n"
    "      --access FILE  the keeper's credentials, as lines of name=value\n"
    "      --country TEXT move: only record the keeper's country, in this key folder;\n"
    "                     the keeper need not be connected (- removes the country)\n"
    "      --kind KIND    try: sftp, webdav or s3, if the address does not show it\n"
    "      --account NAME try: the account at the server\n"
    "      --folder PATH  try: a folder or bucket to add to the address\n"
    "      --proxy URL    try: the network proxy (default: that of --production)\n"
    "      --replaces OLD add: mark the keeper OLD as lost, and join its set\n"
    "      --yes          add: fill the disk even if no card fits afterwards\n"
    "      --new-set      add: begin the next set of disks\n"
    "      --in-advance   --new-set: the disks in use are not full yet\n"
    "      --with NAME    --new-set: a disk of the set whose PLACE is given in\n"
    "                     another run; may be repeated\n"
    "      --out FILE     --new-set: the new kit; must not exist\n"
    "      --locker NAME  --new-set: a locker for the kit (default: all)\n"
    "      --close-set    fill: close the sets before the one in use\n"
    "      --name NAME    --new-set: for this and the next five, see: help kit\n"
    "      --before-acceptance\n"
    "      --new-passphrase-file FILE\n"
    "      --new-passphrase-fd N\n"
    "      --new-passphrase-command C\n"
    "      --new-no-passphrase\n"
    "      --asked        lost: I asked who was arrested, and who withdrew consent\n"
    "      --undo         lost: count it again, although it is not here\n"
    "      --kit FILE     lost: mark the disk for this kit\n"
    "      --quick        fill: do not read shards that were verified before\n"
    "  -n, --dry-run      only show how much would be copied\n");

const char *sl_cmd_keeper_help(void)
{
    return _(HELP);
}

/* ---- output of `keeper add`, `keeper move` and `keeper fill` ---- */

/* Lists a kit that must be replaced. Kits are listed before the new keeper is filled, because
 * filling it can take all night. */
static sl_rc show_outdated_kit(void *ctx, const struct sl_person_line *kit, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;

    if (rows->count++ == 0)
        sl_cli_print_wrapped(
            rows->out, "%s",
            _("These kits cannot write to this keeper. Replace each one (safelight kit), and\n"
              "revoke the old kit once its crew has the new one (safelight kit revoke):\n"));
    sl_cli_print(rows->out, "  %s\n", sl_cli_escape(kit->alias).text);
    sl_json_begin_object(rows->writer, NULL);
    sl_cli_json_name(rows->writer, "kit", "kit64", kit->alias);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

static sl_rc show_keeper_fill_result(struct sl_cli *c, struct sl_json_writer *writer, bool dry_run,
                                     const struct sl_filled *f, sl_rc rc)
{
    if (rc != SL_OK && rc != SL_E_BROKEN && rc != SL_E_UNSAFE)
        return rc;
    sl_cli_erase_progress(&c->out);
    if (dry_run)
        sl_cli_print(&c->out, _("would be copied: %s, %s\n"),
                     sl_amount_format_objects(f->shards, f->entries).text,
                     sl_amount_format_bytes(f->bytes).text);
    else
        sl_cli_print(&c->out, _("copied: %s, %s; already there: %s\n"),
                     sl_amount_format_objects(f->shards, f->entries).text,
                     sl_amount_format_bytes(f->bytes).text,
                     sl_amount_format_objects(f->had_shards, f->had_entries).text);
    sl_json_put_bool(writer, "dry_run", dry_run);
    sl_json_put_u64(writer, "shards", f->shards);
    sl_json_put_u64(writer, "slips", f->entries);
    sl_json_put_u64(writer, "bytes", f->bytes);
    sl_json_put_u64(writer, "had_shards", f->had_shards);
    sl_json_put_u64(writer, "had_slips", f->had_entries);
    sl_json_put_u64(writer, "weak", f->weak);
    sl_json_put_u64(writer, "unbuilt_packs", f->unbuilt);
    sl_json_put_u64(writer, "lost_entries", f->lost);
    sl_json_put_u64(writer, "disputed_packs", f->disputed);
    sl_json_put_u64(writer, "disputed_entries", f->disputed_entries);
    return rc;
}

/* ---- output of `keeper list` ---- */

void sl_cli_print_keeper(struct sl_cli_out *o, const struct sl_keeper_line *l)
{
    const char *absent = strcmp(l->kind, "folder") == 0 ? _("elsewhere") : _("unreachable");
    char holdings[160] = "";

    if (l->listed)
        (void)snprintf(holdings, sizeof holdings, _("holds %s"),
                       sl_amount_format_objects(l->shards, l->entries).text);
    sl_cli_print(o, "  %-16s %-7s %s\n", sl_cli_escape(l->alias).text, l->kind,
                 l->cancelled     ? _("not confirmed, and not counted")
                 : l->lost        ? _("permanently lost")
                 : l->unreachable ? absent
                 : l->listed      ? holdings
                                  : _("reachable"));
    sl_cli_print(o, "    %s%s%s%s%s%s%s\n", sl_cli_escape(l->address).text,
                 l->device[0] != '\0' ? ", device=" : "", sl_cli_escape(l->device).text,
                 l->operator_[0] != '\0' ? ", operator=" : "", sl_cli_escape(l->operator_).text,
                 l->country[0] != '\0' ? ", country=" : "", sl_cli_escape(l->country).text);
    sl_status_keepers_explain_cancelled(o, l);
    if (l->note[0] != '\0')
        sl_cli_print(o, "    %s\n", l->note);
}

void sl_cli_keeper_details_json(struct sl_json_writer *writer, const struct sl_keeper_line *l)
{
    sl_json_put_string(writer, "kind", l->kind);
    sl_cli_json_name(writer, "place", "place64", l->address);
    sl_cli_json_name(writer, "device", "device64", l->device);
    sl_cli_json_name(writer, "operator", "operator64", l->operator_);
    sl_cli_json_name(writer, "country", "country64", l->country);
    sl_cli_json_name(writer, "disk", "disk64", l->disk);
    sl_json_put_u64(writer, "shard", l->shard);
    sl_json_put_bool(writer, "far", l->remote);
    sl_json_put_bool(writer, "cancelled", l->cancelled);
    sl_json_put_bool(writer, "account_empties", l->account_empties);
    sl_json_put_bool(writer, "listed", l->listed);
    sl_json_put_u64(writer, "shards", l->shards);
    sl_json_put_u64(writer, "slips", l->entries);
    sl_json_put_i64(writer, "counted", l->counted);
    sl_json_put_u64(writer, "waiting", l->waiting);
    sl_json_put_u64(writer, "answered", l->answered);
    sl_json_put_u64(writer, "behind", l->behind);
    sl_json_put_i64(writer, "proved", l->verified_at);
    sl_cli_json_message(writer, "note", l->note);
    sl_cli_message_put(writer, "note_message", l->note, &l->note_meaning);
}

static sl_rc show_listed_keeper(void *ctx, const struct sl_keeper_line *l, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;

    sl_cli_print_keeper(rows->out, l);
    if (l->trouble[0] != '\0' && !l->cancelled)
        sl_cli_print(rows->out, "    %s\n", l->trouble);
    sl_json_begin_object(rows->writer, NULL);
    sl_cli_json_name(rows->writer, "name", "name64", l->alias);
    sl_json_put_bool(rows->writer, "away", l->unreachable);
    sl_json_put_bool(rows->writer, "lost", l->lost);
    sl_cli_keeper_details_json(rows->writer, l);
    sl_cli_json_message(rows->writer, "trouble", l->trouble);
    sl_cli_message_put(rows->writer, "trouble_message", l->trouble, &l->trouble_meaning);
    sl_json_end(rows->writer);
    return sl_cli_flush_if_full(rows->out, err);
}

/* ---- output of `keeper test` ---- */

static const char *permission_text(enum sl_allowed permission)
{
    return permission == SL_ALLOWED_YES  ? _("yes")
           : permission == SL_ALLOWED_NO ? _("no")
                                         : _("unknown");
}

static void print_keeper_test(struct sl_cli_out *o, const struct sl_keeper_tested *t)
{
    sl_cli_print(o, "%s: %s\n", sl_cli_escape(t->alias).text,
                 t->unreachable ? _("unreachable") : _("reachable"));
    if (t->trouble[0] != '\0')
        sl_cli_print(o, "  %s\n", t->trouble);
    if (t->unreachable)
        return;
    if (t->timed)
        sl_cli_print(o, _("  a small request takes %llu.%03llu ms (median)\n"),
                     (unsigned long long)(t->latency_us / 1000),
                     (unsigned long long)(t->latency_us % 1000));
    if (t->write_bytes_s > 0)
        sl_cli_print(o, _("  write speed: %s per second\n"),
                     sl_amount_format_bytes(t->write_bytes_s).text);
    if (t->read_bytes_s > 0)
        sl_cli_print(o, _("  read speed: %s per second\n"),
                     sl_amount_format_bytes(t->read_bytes_s).text);
    if (t->left)
        sl_cli_print_wrapped(
            o, "%s", _("  this keeper is append-only, so the 4 MiB of test data remain there\n"));
    sl_cli_print(o, _("  these credentials allow: write %s, read %s, list %s, verify %s\n"),
                 permission_text(t->write), permission_text(t->read), permission_text(t->list),
                 permission_text(t->verify));
    sl_cli_print(o, _("  these credentials allow: overwrite %s, remove %s\n"),
                 permission_text(t->overwrite), permission_text(t->remove));
    if (t->empties)
        sl_cli_print(o, "%s", _("  anyone who seizes this machine can erase this keeper\n"));
    else if (t->account_empties)
        sl_cli_print(o, "%s", _("  anyone with access to its account can erase this keeper\n"));
    if (t->note[0] != '\0')
        sl_cli_print(o, "  %s\n", t->note);
}

static const char *permission_json_name(enum sl_allowed permission)
{
    return permission == SL_ALLOWED_YES ? "yes" : permission == SL_ALLOWED_NO ? "no" : "unknown";
}

static sl_rc show_keeper_test(void *ctx, const struct sl_keeper_tested *t, struct sl_err *err)
{
    struct sl_cli_rows *rows = ctx;
    struct sl_json_writer *writer = rows->writer;

    print_keeper_test(rows->out, t);
    sl_json_begin_object(writer, NULL);
    sl_cli_json_name(writer, "name", "name64", t->alias);
    sl_json_put_bool(writer, "away", t->unreachable);
    sl_json_put_bool(writer, "timed", t->timed);
    sl_json_put_u64(writer, "latency_us", t->latency_us);
    sl_json_put_u64(writer, "write_bytes_s", t->write_bytes_s);
    sl_json_put_u64(writer, "read_bytes_s", t->read_bytes_s);
    sl_json_put_bool(writer, "left", t->left);
    sl_json_put_string(writer, "write", permission_json_name(t->write));
    sl_json_put_string(writer, "read", permission_json_name(t->read));
    sl_json_put_string(writer, "list", permission_json_name(t->list));
    sl_json_put_string(writer, "prove", permission_json_name(t->verify));
    sl_json_put_string(writer, "overwrite", permission_json_name(t->overwrite));
    sl_json_put_string(writer, "remove", permission_json_name(t->remove));
    sl_json_put_bool(writer, "empties", t->empties);
    sl_json_put_bool(writer, "account_empties", t->account_empties);
    sl_cli_json_message(writer, "note", t->note);
    sl_cli_message_put(writer, "note_message", t->note, &t->note_meaning);
    sl_cli_json_message(writer, "trouble", t->trouble);
    sl_cli_message_put(writer, "trouble_message", t->trouble, &t->trouble_meaning);
    sl_json_end(writer);
    return sl_cli_flush_if_full(rows->out, err);
}

/* ---- running the subcommands of `keeper` ---- */

enum { SUB_ADD, SUB_FILL, SUB_LIST, SUB_TEST, SUB_CHOOSE, SUB_MOVE, SUB_LOST, SUB_TRY };
static const char *const SUBCOMMANDS[] = { "add",  "fill", "list", "test", "choose",
                                           "move", "lost", "try",  NULL };

struct keeper_args {
    unsigned subcommand;
    const char *operand, *access, *country;
    const char *replaces;
    bool dry_run, quick, yes, asked, undo, new_set, close_set;
    struct sl_set_add set;
    struct sl_keeper_trial trial;
};

static sl_rc confirm_fill_without_room(void *ctx, struct sl_err *err)
{
    struct sl_cli *c = ctx;

    if (!sl_cli_can_ask(&c->out)) /* A script that adds a copy must keep working. */
        return SL_OK;
    return sl_cli_require_short_yes(
        c, _("type yes to fill this disk with the earlier rolls anyway"), err);
}

static sl_rc add_or_fill_keeper(struct sl_cli *c, const struct keeper_args *args,
                                struct sl_err *err)
{
    struct sl_cli_rows rows = { .out = &c->out,
                                .writer = sl_cli_json_begin_subcommand(
                                    &c->out, "keeper", SUBCOMMANDS[args->subcommand]) };
    const struct sl_keeper_add add = { .at = c->at,
                                       .keeper = args->operand,
                                       .access = args->access,
                                       .dry_run = args->dry_run,
                                       .kit = show_outdated_kit,
                                       .ctx = &rows,
                                       .replaces = args->replaces,
                                       .confirm = args->yes ? NULL : confirm_fill_without_room,
                                       .confirmer = c };
    const struct sl_keeper_fill fill = {
        .at = c->at, .alias = args->operand, .dry_run = args->dry_run, .quick = args->quick
    };
    struct sl_filled filled = { 0 };
    struct sl_absent_disks absent = { 0 };

    if (args->subcommand == SUB_ADD)
        sl_json_begin_array(rows.writer, "kits");
    sl_rc rc = args->subcommand == SUB_ADD ? sl_keeper_add(c->sl, &add, &filled, &absent, err)
                                           : sl_keeper_fill(c->sl, &fill, &filled, err);

    if (args->subcommand == SUB_ADD) {
        sl_json_end(rows.writer);
        sl_json_begin_array(rows.writer, "fill_with");
        for (unsigned i = 0; i < absent.count; i++)
            sl_json_put_string(rows.writer, NULL, absent.names[i]);
        sl_json_end(rows.writer);
    }
    return show_keeper_fill_result(c, rows.writer, args->dry_run, &filled, rc);
}

struct move_output {
    struct sl_cli_rows kits;
    /* The kits and key folders that still have the old credentials. They are collected here because
     * their list is printed after the list of kits. */
    struct sl_person_line *outdated;
    size_t count;
};

static sl_rc show_kit_outdated_by_move(void *ctx, const struct sl_person_line *kit,
                                       struct sl_err *err)
{
    return show_outdated_kit(&((struct move_output *)ctx)->kits, kit, err);
}

static sl_rc add_old_credentials_holder(void *ctx, const struct sl_person_line *line,
                                        struct sl_err *err)
{
    struct move_output *output = ctx;
    struct sl_person_line *grown = realloc(output->outdated, (output->count + 1) * sizeof *grown);

    SL_TRY(sl_check_alloc(grown, err));
    output->outdated = grown;
    output->outdated[output->count++] = *line;
    return SL_OK;
}

static const char *holder_kind_text(enum sl_person_role role)
{
    return role == SL_PERSON_KIT ? _("kit, or on-set key folder") : _("key folder");
}

static void show_old_credentials_holders(struct sl_cli_out *o, const struct move_output *output,
                                         const char *keeper)
{
    struct sl_json_writer *writer = output->kits.writer;

    if (output->count > 0)
        sl_cli_print_wrapped(
            o,
            _("The kits and key folders below still have the old credentials. Replace "
              "each kit (safelight kit). In each key folder, run:\n"
              "  safelight keeper move %s --access FILE\n"),
            sl_shell_quoted(keeper).text);
    sl_json_begin_array(writer, "due");
    for (size_t i = 0; i < output->count; i++) {
        const struct sl_person_line *holder = &output->outdated[i];
        bool is_own_copy = holder->role == SL_PERSON_ADMIN;
        if (is_own_copy)
            sl_cli_print(o, "  %s\n", _("copies of this key folder"));
        else
            sl_cli_print(o, "  %s (%s)\n", sl_cli_escape(holder->alias).text,
                         holder_kind_text(holder->role));
        sl_json_begin_object(writer, NULL);
        sl_json_put_string(writer, "what",
                           is_own_copy                     ? "copy"
                           : holder->role == SL_PERSON_KIT ? "kit"
                                                           : "home");
        sl_cli_json_name(writer, "name", "name64", holder->alias);
        sl_json_end(writer);
    }
    sl_json_end(writer);
}

static sl_rc run_keeper_move(struct sl_cli *c, const char *access, struct sl_err *err)
{
    struct move_output output = { .kits = { .out = &c->out } };
    const char *operands[2] = { NULL, NULL };

    SL_TRY(sl_cli_get_args(c, access != NULL ? 1 : 2, 2, access != NULL ? "NAME" : "NAME PLACE",
                           operands, err));
    output.kits.writer = sl_cli_json_begin_subcommand(&c->out, "keeper", SUBCOMMANDS[SUB_MOVE]);
    const struct sl_keeper_move job = { .at = c->at,
                                        .alias = operands[0],
                                        .address = operands[1],
                                        .access = access,
                                        .kit = show_kit_outdated_by_move,
                                        .due = add_old_credentials_holder,
                                        .ctx = &output };
    sl_json_begin_array(output.kits.writer, "kits");
    sl_rc rc = sl_keeper_move(c->sl, &job, err);
    sl_json_end(output.kits.writer);
    if (rc == SL_OK && access != NULL)
        sl_cli_print_wrapped(
            &c->out,
            _("the new credentials for keeper '%s' are saved in this key folder; they "
              "are not in the journal\n"),
            sl_cli_escape(operands[0]).text);
    show_old_credentials_holders(&c->out, &output, operands[0]);
    free(output.outdated);
    if (rc == SL_OK && access == NULL)
        sl_cli_print(
            &c->out,
            _("keeper '%s' has moved: other key folders will learn this from the journal\n"),
            sl_cli_escape(operands[0]).text);
    return rc;
}

static sl_rc list_or_test_keepers(struct sl_cli *c, const struct keeper_args *args,
                                  struct sl_err *err)
{
    struct sl_cli_rows rows = { .out = &c->out,
                                .writer = sl_cli_json_begin_subcommand(
                                    &c->out, "keeper", SUBCOMMANDS[args->subcommand]) };

    sl_json_begin_array(rows.writer, "keepers");
    sl_rc rc = args->subcommand == SUB_LIST
                   ? sl_list_keepers(c->sl, &c->at, show_listed_keeper, &rows, err)
                   : sl_test_keepers(c->sl, &c->at, args->operand, show_keeper_test, &rows, err);
    sl_json_end(rows.writer);
    return rc;
}

static sl_rc choose_among_cloned_keepers(struct sl_cli *c, struct sl_err *err)
{
    const char *operands[2] = { NULL, NULL };
    unsigned renamed_count = 0;

    SL_TRY(sl_cli_get_args(c, 2, 2, "NAME FOLDER", operands, err));
    SL_TRY(sl_keeper_choose_disk(c->sl, &c->at, operands[0], operands[1], &renamed_count, err));
    sl_cli_print(&c->out,
                 _("keeper '%s' now uses the folder '%s'; other folders of the same keeper that "
                   "were renamed: %u\n"),
                 sl_cli_escape(operands[0]).text, sl_cli_escape(operands[1]).text, renamed_count);
    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "keeper", SUBCOMMANDS[SUB_CHOOSE]);
    sl_json_put_u64(writer, "set_aside", renamed_count);
    return SL_OK;
}

static sl_rc record_keeper_country(struct sl_cli *c, const struct keeper_args *args,
                                   struct sl_err *err)
{
    const char *name = NULL, *country = strcmp(args->country, "-") == 0 ? "" : args->country;

    SL_TRY(sl_cli_check_option_allowed(true, args->subcommand == SUB_MOVE, "--country",
                                       SUBCOMMANDS[args->subcommand], err));
    SL_TRY(sl_cli_check_option_allowed(args->access != NULL, false, "--access", "move --country",
                                       err));
    SL_TRY(sl_cli_get_args(c, 1, 1, "NAME", &name, err));
    SL_TRY(sl_keeper_set_country(c->sl, &c->at, name, country, err));
    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "keeper", SUBCOMMANDS[SUB_MOVE]);
    sl_json_begin_array(writer, "kits");
    sl_json_end(writer);
    sl_json_begin_array(writer, "due");
    sl_json_end(writer);
    return SL_OK;
}

static sl_rc try_keeper_address(struct sl_cli *c, struct sl_keeper_trial *job, struct sl_err *err)
{
    struct sl_keeper_tried t;

    SL_TRY(sl_cli_get_args(c, 1, 1, "ADDRESS", &job->address, err));
    job->at = c->at;
    sl_rc rc = sl_keeper_try_address(c->sl, job, &t, err);
    struct sl_json_writer *writer =
        sl_cli_json_begin_subcommand(&c->out, "keeper", SUBCOMMANDS[SUB_TRY]);
    if (t.address[0] != '\0') {
        char shown[SL_ESCAPED_BYTES(sizeof t.address)];
        sl_cli_print(&c->out, "%s: %s\n", t.kind,
                     sl_message_escape(sl_view_of(t.address), shown, sizeof shown));
    }
    sl_json_put_string(writer, "kind", t.kind);
    sl_cli_json_name(writer, "place", "place64", t.address);
    sl_cli_json_message(writer, "host", t.host);
    sl_cli_json_message(writer, "account", t.account);
    sl_json_begin_array(writer, "missing");
    for (unsigned i = 0; i < t.missing_count; i++) {
        sl_cli_print(&c->out, _("  still needed: %s\n"), t.missing[i]);
        sl_json_put_string(writer, NULL, t.missing[i]);
    }
    sl_json_end(writer);
    sl_json_put_bool(writer, "tested", t.tested);
    sl_json_put_bool(writer, "written", t.written);
    sl_json_put_bool(writer, "left", t.left);
    sl_json_put_string(writer, "fingerprint", t.fingerprint);
    if (t.tested)
        sl_cli_print(&c->out, "  %s\n",
                     t.written ? _("a test file was written and read back")
                               : _("the server accepts the invitation; nothing was written"));
    if (t.left)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("  this keeper is append-only, so the 4 MiB of test data remain there\n"));
    return rc;
}

static sl_rc check_options_fit_subcommand(const struct keeper_args *a, struct sl_err *err)
{
    const struct sl_kit_make *kit = &a->set.kit;
    const bool add = a->subcommand == SUB_ADD && !a->new_set, trial = a->subcommand == SUB_TRY;
    const bool fill = a->subcommand == SUB_FILL && !a->close_set;
    const struct {
        const char *name;
        bool given, allowed;
    } options[] = {
        { "--new-set", a->new_set, a->subcommand == SUB_ADD },
        { "--close-set", a->close_set, a->subcommand == SUB_FILL },
        { "--access", a->access != NULL, add || trial || a->subcommand == SUB_MOVE },
        { "--dry-run", a->dry_run, add || fill || a->new_set },
        { "--with", a->set.other_count > 0, a->new_set },
        { "--asked", a->asked, a->subcommand == SUB_LOST },
        { "--undo", a->undo, a->subcommand == SUB_LOST && !a->asked },
        { "--quick", a->quick, fill },
        { "--replaces", a->replaces != NULL, add },
        { "--yes", a->yes, add },
        { "--kind", a->trial.kind != NULL, trial },
        { "--account", a->trial.account != NULL, trial },
        { "--folder", a->trial.folder != NULL, trial },
        { "--proxy", a->trial.proxy != NULL, trial },
    };
    const char *form = a->subcommand == SUB_ADD && !add     ? "add --new-set"
                       : a->subcommand == SUB_FILL && !fill ? "fill --close-set"
                                                            : SUBCOMMANDS[a->subcommand];

    for (size_t i = 0; i < sizeof options / sizeof *options; i++)
        SL_TRY(sl_cli_check_option_allowed(options[i].given, options[i].allowed, options[i].name,
                                           form, err));
    if (!a->new_set &&
        (a->set.in_advance || kit->out != NULL || kit->alias != NULL || kit->locker_count > 0 ||
         kit->before_acceptance || kit->new_no_passphrase || kit->new_from.file != NULL ||
         kit->new_from.command != NULL || kit->new_from.fd >= 0))
        return sl_fail(err, SL_E_USAGE,
                       _("--in-advance and the options for a kit can only be used with: keeper add "
                         "--new-set"));
    return SL_OK;
}

static sl_rc parse_keeper_args(struct sl_cli *c, struct keeper_args *args, struct sl_err *err)
{
    struct sl_kit_make *kit = &args->set.kit;
    const struct sl_cli_option options[] = {
        { "access", .text = &args->access, .is_path = true },
        { "dry-run", .flag = &args->dry_run, .letter = 'n', .is_dry_run = true },
        { "asked", .flag = &args->asked },
        { "undo", .flag = &args->undo },
        { "kit", .text = &c->at.kit, .is_path = true },
        { "quick", .flag = &args->quick },
        { "kind", .text = &args->trial.kind },
        { "account", .text = &args->trial.account },
        { "folder", .text = &args->trial.folder, .is_path = true },
        { "proxy", .text = &args->trial.proxy },
        { "country", .text = &args->country },
        { "replaces", .text = &args->replaces },
        { "yes", .flag = &args->yes },
        { "new-set", .flag = &args->new_set },
        { "close-set", .flag = &args->close_set },
        { "with", .list = &args->set.others, .count = &args->set.other_count },
        { "in-advance", .flag = &args->set.in_advance },
        { "out", .text = &kit->out, .is_path = true },
        { "name", .text = &kit->alias },
        { "locker", .list = &kit->lockers, .count = &kit->locker_count },
        { "before-acceptance", .flag = &kit->before_acceptance },
        SL_CLI_NEW_PASSPHRASE_OPTIONS(kit),
        { 0 },
    };

    SL_TRY(sl_cli_parse_options(c, options, err));
    SL_TRY(sl_cli_parse_subcommand(c, SUBCOMMANDS, &args->subcommand, err));
    c->accepts_kit = args->subcommand == SUB_LOST && !args->asked;
    SL_TRY(sl_cli_check_option_allowed(
        c->at.kit != NULL, c->accepts_kit, "--kit",
        args->subcommand == SUB_LOST ? "lost --asked" : SUBCOMMANDS[args->subcommand], err));
    args->trial.access = args->access;
    args->set.dry_run = args->dry_run;
    return check_options_fit_subcommand(args, err);
}

sl_rc sl_cmd_keeper(struct sl_cli *c, struct sl_err *err)
{
    struct keeper_args args = { .set.kit.new_from.fd = -1 };

    SL_TRY(parse_keeper_args(c, &args, err));
    if (args.country != NULL)
        return record_keeper_country(c, &args, err);
    if (args.new_set || args.close_set)
        return args.new_set ? sl_cli_add_set(c, &args.set, err) : sl_cli_close_set(c, err);
    if (args.subcommand == SUB_TRY)
        return try_keeper_address(c, &args.trial, err);
    if (args.subcommand == SUB_LOST)
        return args.undo ? sl_cli_undo_keeper_loss(c, err)
                         : sl_cli_mark_keeper_lost(c, args.asked, err);
    if (args.subcommand == SUB_CHOOSE || args.subcommand == SUB_MOVE)
        return args.subcommand == SUB_CHOOSE ? choose_among_cloned_keepers(c, err)
                                             : run_keeper_move(c, args.access, err);
    bool adds_or_fills = args.subcommand <= SUB_FILL;
    SL_TRY(sl_cli_get_args(c, adds_or_fills ? 1 : 0, args.subcommand == SUB_LIST ? 0 : 1, "NAME",
                           &args.operand, err));
    return adds_or_fills ? add_or_fill_keeper(c, &args, err) : list_or_test_keepers(c, &args, err);
}
