/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight keeper: adds, moves, refills, lists and tests the keepers of an existing production,
 * marks one as lost, or chooses between cloned disks.
 */
#include <safelight/fill.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/message.h"
#include "cli/cmd.h"

const char *sl_cli_keeper_page(void)
{
    return _("add, move, refill, list and test a production's keepers\n"
             "\n"
             "usage: safelight keeper add NAME=PLACE[,LABEL=...] [--access FILE] [--dry-run]\n"
             "       safelight keeper move NAME PLACE[,LABEL=...] [--access FILE]\n"
             "       safelight keeper move NAME --access FILE\n"
             "       safelight keeper fill NAME [--quick] [--dry-run]\n"
             "       safelight keeper lost NAME\n"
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
             "into use.\n"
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
             "      --kind KIND    try: sftp, webdav or s3, if the address does not show it\n"
             "      --account NAME try: the account at the server\n"
             "      --folder PATH  try: a folder or bucket to add to the address\n"
             "      --proxy URL    try: the network proxy (default: that of --production)\n"
             "      --quick        fill: do not read shards that were verified before\n"
             "  -n, --dry-run      only show how much would be copied\n");
}

/* ---- add, move, fill ---- */

/* Before a keeper is filled: that may take a night. */
static sl_rc show_kit(void *who, const struct sl_person_line *kit, struct sl_err *err)
{
    struct sl_cli_rows *s = who;

    if (s->count++ == 0)
        sl_cli_sentence(
            s->out, "%s",
            _("These kits cannot write to this keeper. Replace each one (safelight kit), and\n"
              "revoke the old kit once its crew has the new one (safelight kit revoke):\n"));
    sl_cli_print(s->out, "  %s\n", sl_cli_show(kit->alias).text);
    sl_json_object(s->pen, NULL);
    sl_cli_pen_name(s->pen, "kit", "kit64", kit->alias);
    sl_json_end(s->pen);
    return sl_cli_drain(s->out, err);
}

static sl_rc show_filled(struct sl_cli *c, struct sl_json_pen *p, bool dry_run,
                         const struct sl_filled *f, sl_rc rc)
{
    if (rc != SL_OK && rc != SL_E_BROKEN && rc != SL_E_UNSAFE)
        return rc;
    sl_cli_bar_off(&c->out);
    if (dry_run)
        sl_cli_print(&c->out, _("would be copied: %s, %s\n"),
                     sl_shards_of(f->shards, f->slips).text, sl_amount_of(f->bytes).text);
    else
        sl_cli_print(&c->out, _("copied: %s, %s; already there: %s\n"),
                     sl_shards_of(f->shards, f->slips).text, sl_amount_of(f->bytes).text,
                     sl_shards_of(f->had_shards, f->had_slips).text);
    sl_json_bool(p, "dry_run", dry_run);
    sl_json_u64(p, "shards", f->shards);
    sl_json_u64(p, "slips", f->slips);
    sl_json_u64(p, "bytes", f->bytes);
    sl_json_u64(p, "had_shards", f->had_shards);
    sl_json_u64(p, "had_slips", f->had_slips);
    sl_json_u64(p, "weak", f->weak);
    sl_json_u64(p, "unbuilt_packs", f->unbuilt);
    sl_json_u64(p, "lost_entries", f->lost);
    sl_json_u64(p, "disputed_packs", f->disputed);
    sl_json_u64(p, "disputed_entries", f->disputed_slips);
    return rc;
}

/* ---- list ---- */

void sl_cli_print_keeper(struct sl_cli_out *o, const struct sl_keeper_line *l)
{
    char held[160] = "";

    if (l->listed)
        (void)snprintf(held, sizeof held, _("holds %s"), sl_shards_of(l->shards, l->slips).text);
    sl_cli_print(o, "  %-16s %-7s %s\n", sl_cli_show(l->alias).text, l->kind,
                 l->lost     ? _("permanently lost")
                 : l->away   ? _("unreachable")
                 : l->listed ? held
                             : _("reachable"));
    sl_cli_print(o, "    %s%s%s%s%s%s%s\n", sl_cli_show(l->place).text,
                 l->device[0] != '\0' ? ", device=" : "", sl_cli_show(l->device).text,
                 l->operator_[0] != '\0' ? ", operator=" : "", sl_cli_show(l->operator_).text,
                 l->country[0] != '\0' ? ", country=" : "", sl_cli_show(l->country).text);
    if (l->note[0] != '\0')
        sl_cli_print(o, "    %s\n", l->note);
}

void sl_cli_keeper_line_json(struct sl_json_pen *p, const struct sl_keeper_line *l)
{
    sl_json_word(p, "kind", l->kind);
    sl_cli_pen_name(p, "place", "place64", l->place);
    sl_cli_pen_name(p, "device", "device64", l->device);
    sl_cli_pen_name(p, "operator", "operator64", l->operator_);
    sl_cli_pen_name(p, "country", "country64", l->country);
    sl_cli_pen_name(p, "disk", "disk64", l->disk);
    sl_json_u64(p, "shard", l->shard);
    sl_json_bool(p, "far", l->far);
    sl_json_bool(p, "account_empties", l->account_empties);
    sl_json_bool(p, "listed", l->listed);
    sl_json_u64(p, "shards", l->shards);
    sl_json_u64(p, "slips", l->slips);
    sl_json_i64(p, "counted", l->counted);
    sl_json_u64(p, "waiting", l->waiting);
    sl_json_u64(p, "answered", l->answered);
    sl_json_u64(p, "behind", l->behind);
    sl_json_i64(p, "proved", l->proved);
    sl_cli_pen_say(p, "note", l->note);
}

static sl_rc show_line(void *who, const struct sl_keeper_line *l, struct sl_err *err)
{
    struct sl_cli_rows *s = who;

    sl_cli_print_keeper(s->out, l);
    if (l->trouble[0] != '\0')
        sl_cli_print(s->out, "    %s\n", l->trouble);
    sl_json_object(s->pen, NULL);
    sl_cli_pen_name(s->pen, "name", "name64", l->alias);
    sl_json_bool(s->pen, "away", l->away);
    sl_json_bool(s->pen, "lost", l->lost);
    sl_cli_keeper_line_json(s->pen, l);
    sl_cli_pen_say(s->pen, "trouble", l->trouble);
    sl_json_end(s->pen);
    return sl_cli_drain(s->out, err);
}

/* ---- test ---- */

static const char *power_word(enum sl_power p)
{
    return p == SL_POWER_YES ? _("yes") : p == SL_POWER_NO ? _("no") : _("unknown");
}

static void print_tested(struct sl_cli_out *o, const struct sl_keeper_tested *t)
{
    sl_cli_print(o, "%s: %s\n", sl_cli_show(t->alias).text,
                 t->away ? _("unreachable") : _("reachable"));
    if (t->trouble[0] != '\0')
        sl_cli_print(o, "  %s\n", t->trouble);
    if (t->away)
        return;
    if (t->timed)
        sl_cli_print(o, _("  a small request takes %llu.%03llu ms (median)\n"),
                     (unsigned long long)(t->latency_us / 1000),
                     (unsigned long long)(t->latency_us % 1000));
    if (t->write_bytes_s > 0)
        sl_cli_print(o, _("  write speed: %s per second\n"), sl_amount_of(t->write_bytes_s).text);
    if (t->read_bytes_s > 0)
        sl_cli_print(o, _("  read speed: %s per second\n"), sl_amount_of(t->read_bytes_s).text);
    if (t->left)
        sl_cli_sentence(
            o, "%s", _("  this keeper is append-only, so the 4 MiB of test data remain there\n"));
    sl_cli_print(o, _("  these credentials allow: write %s, read %s, list %s, verify %s\n"),
                 power_word(t->write), power_word(t->read), power_word(t->list),
                 power_word(t->prove));
    sl_cli_print(o, _("  these credentials allow: overwrite %s, remove %s\n"),
                 power_word(t->overwrite), power_word(t->remove));
    if (t->empties)
        sl_cli_print(o, "%s", _("  anyone who seizes this machine can erase this keeper\n"));
    else if (t->account_empties)
        sl_cli_print(o, "%s", _("  anyone with access to its account can erase this keeper\n"));
    if (t->note[0] != '\0')
        sl_cli_print(o, "  %s\n", t->note);
}

static const char *power_json(enum sl_power p)
{
    return p == SL_POWER_YES ? "yes" : p == SL_POWER_NO ? "no" : "unknown";
}

static sl_rc show_tested(void *who, const struct sl_keeper_tested *t, struct sl_err *err)
{
    struct sl_cli_rows *s = who;
    struct sl_json_pen *p = s->pen;

    print_tested(s->out, t);
    sl_json_object(p, NULL);
    sl_cli_pen_name(p, "name", "name64", t->alias);
    sl_json_bool(p, "away", t->away);
    sl_json_bool(p, "timed", t->timed);
    sl_json_u64(p, "latency_us", t->latency_us);
    sl_json_u64(p, "write_bytes_s", t->write_bytes_s);
    sl_json_u64(p, "read_bytes_s", t->read_bytes_s);
    sl_json_bool(p, "left", t->left);
    sl_json_word(p, "write", power_json(t->write));
    sl_json_word(p, "read", power_json(t->read));
    sl_json_word(p, "list", power_json(t->list));
    sl_json_word(p, "prove", power_json(t->prove));
    sl_json_word(p, "overwrite", power_json(t->overwrite));
    sl_json_word(p, "remove", power_json(t->remove));
    sl_json_bool(p, "empties", t->empties);
    sl_json_bool(p, "account_empties", t->account_empties);
    sl_cli_pen_say(p, "note", t->note);
    sl_cli_pen_say(p, "trouble", t->trouble);
    sl_json_end(p);
    return sl_cli_drain(s->out, err);
}

/* ---- the verb ---- */

enum { ADD, FILL, LIST, TEST, CHOOSE, MOVE, LOST, TRY };
static const char *const WHAT[] = { "add",  "fill", "list", "test", "choose",
                                    "move", "lost", "try",  NULL };

struct keeper_job {
    unsigned what;
    const char *word, *access;
    bool dry_run, quick;
};

static sl_rc add_or_fill(struct sl_cli *c, const struct keeper_job *job, struct sl_err *err)
{
    struct sl_cli_rows s = { .out = &c->out,
                             .pen = sl_cli_pen_what(&c->out, "keeper", WHAT[job->what]) };
    const struct sl_keeper_add add = { .at = c->at,
                                       .keeper = job->word,
                                       .access = job->access,
                                       .dry_run = job->dry_run,
                                       .kit = show_kit,
                                       .who = &s };
    struct sl_filled filled = { 0 };

    if (job->what == ADD)
        sl_json_array(s.pen, "kits");
    sl_rc rc = job->what == ADD ? sl_keeper_add_one(c->sl, &add, &filled, err)
               : job->quick
                   ? sl_keeper_fill_quick(c->sl, &c->at, job->word, job->dry_run, &filled, err)
                   : sl_keeper_fill_one(c->sl, &c->at, job->word, job->dry_run, &filled, err);

    if (job->what == ADD)
        sl_json_end(s.pen);
    return show_filled(c, s.pen, job->dry_run, &filled, rc);
}

struct moving {
    struct sl_cli_rows kits;
    struct sl_person_line *due; /* told after the kits: each is a list of its own */
    size_t count;
};

static sl_rc show_moved_kit(void *who, const struct sl_person_line *kit, struct sl_err *err)
{
    return show_kit(&((struct moving *)who)->kits, kit, err);
}

static sl_rc note_due(void *who, const struct sl_person_line *line, struct sl_err *err)
{
    struct moving *m = who;
    struct sl_person_line *more = realloc(m->due, (m->count + 1) * sizeof *more);

    SL_TRY(sl_have(more, err));
    m->due = more;
    m->due[m->count++] = *line;
    return SL_OK;
}

static const char *due_word(enum sl_person_role role)
{
    return role == SL_PERSON_KIT ? _("kit, or on-set key folder") : _("key folder");
}

static void show_due(struct sl_cli_out *o, const struct moving *m, const char *keeper)
{
    struct sl_json_pen *p = m->kits.pen;

    if (m->count > 0)
        sl_cli_sentence(o,
                        _("The kits and key folders below still have the old credentials. Replace "
                          "each kit (safelight kit). In each key folder, run:\n"
                          "  safelight keeper move %s --access FILE\n"),
                        sl_typed(keeper).text);
    sl_json_array(p, "due");
    for (size_t i = 0; i < m->count; i++) {
        const struct sl_person_line *l = &m->due[i];
        bool copy = l->role == SL_PERSON_MAKER;
        if (copy)
            sl_cli_print(o, "  %s\n", _("copies of this key folder"));
        else
            sl_cli_print(o, "  %s (%s)\n", sl_cli_show(l->alias).text, due_word(l->role));
        sl_json_object(p, NULL);
        sl_json_word(p, "what", copy ? "copy" : l->role == SL_PERSON_KIT ? "kit" : "home");
        sl_cli_pen_name(p, "name", "name64", l->alias);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static sl_rc move(struct sl_cli *c, const char *access, struct sl_err *err)
{
    struct moving m = { .kits = { .out = &c->out } };
    const char *words[2] = { NULL, NULL };

    SL_TRY(sl_cli_words(c, access != NULL ? 1 : 2, 2, access != NULL ? "NAME" : "NAME PLACE", words,
                        err));
    m.kits.pen = sl_cli_pen_what(&c->out, "keeper", WHAT[MOVE]);
    const struct sl_keeper_move job = { .at = c->at,
                                        .alias = words[0],
                                        .place = words[1],
                                        .access = access,
                                        .kit = show_moved_kit,
                                        .due = note_due,
                                        .who = &m };
    sl_json_array(m.kits.pen, "kits");
    sl_rc rc = sl_keeper_move_one(c->sl, &job, err);
    sl_json_end(m.kits.pen);
    if (rc == SL_OK && access != NULL)
        sl_cli_sentence(&c->out,
                        _("the new credentials for keeper '%s' are saved in this key folder; they "
                          "are not in the journal\n"),
                        sl_cli_show(words[0]).text);
    show_due(&c->out, &m, words[0]);
    free(m.due);
    if (rc == SL_OK && access == NULL)
        sl_cli_print(
            &c->out,
            _("keeper '%s' has moved: other key folders will learn this from the journal\n"),
            sl_cli_show(words[0]).text);
    return rc;
}

static sl_rc list_or_test(struct sl_cli *c, const struct keeper_job *job, struct sl_err *err)
{
    struct sl_cli_rows s = { .out = &c->out,
                             .pen = sl_cli_pen_what(&c->out, "keeper", WHAT[job->what]) };

    sl_json_array(s.pen, "keepers");
    sl_rc rc = job->what == LIST
                   ? sl_keeper_list_all(c->sl, &c->at, show_line, &s, err)
                   : sl_keeper_test_all(c->sl, &c->at, job->word, show_tested, &s, err);
    sl_json_end(s.pen);
    return rc;
}

static sl_rc choose(struct sl_cli *c, struct sl_err *err)
{
    const char *words[2] = { NULL, NULL };
    unsigned others = 0;

    SL_TRY(sl_cli_words(c, 2, 2, "NAME FOLDER", words, err));
    SL_TRY(sl_keeper_choose_one(c->sl, &c->at, words[0], words[1], &others, err));
    sl_cli_print(&c->out,
                 _("keeper '%s' now uses the folder '%s'; other folders of the same keeper that "
                   "were renamed: %u\n"),
                 sl_cli_show(words[0]).text, sl_cli_show(words[1]).text, others);
    struct sl_json_pen *p = sl_cli_pen_what(&c->out, "keeper", WHAT[CHOOSE]);
    sl_json_u64(p, "set_aside", others);
    return SL_OK;
}

static sl_rc lose(struct sl_cli *c, struct sl_err *err)
{
    char command[SL_CLI_COMMAND_BYTES];
    const char *name = NULL;

    SL_TRY(sl_cli_words(c, 1, 1, "NAME", &name, err));
    SL_TRY(sl_keeper_lost_one(c->sl, &c->at, name, err));
    sl_cli_command(c, "keeper fill ", sl_typed(name).text, command);
    sl_cli_sentence(
        &c->out,
        _("keeper '%s' is marked as lost in this key folder: no more data is queued for it\n"
          "  existing kits still queue data for it: replace each one (safelight kit)\n"
          "  if it is found again: %s\n"),
        sl_cli_show(name).text, command);
    struct sl_json_pen *p = sl_cli_pen_what(&c->out, "keeper", WHAT[LOST]);
    sl_cli_pen_name(p, "name", "name64", name);
    return SL_OK;
}

static sl_rc try_address(struct sl_cli *c, struct sl_keeper_trial *job, struct sl_err *err)
{
    struct sl_keeper_tried t;

    SL_TRY(sl_cli_words(c, 1, 1, "ADDRESS", &job->address, err));
    job->at = c->at;
    sl_rc rc = sl_keeper_try_address(c->sl, job, &t, err);
    struct sl_json_pen *p = sl_cli_pen_what(&c->out, "keeper", WHAT[TRY]);
    if (t.place[0] != '\0') {
        char shown[SL_PLAIN_BYTES(sizeof t.place)];
        sl_cli_print(&c->out, "%s: %s\n", t.kind,
                     sl_plain(sl_view_of(t.place), shown, sizeof shown));
    }
    sl_json_word(p, "kind", t.kind);
    sl_cli_pen_name(p, "place", "place64", t.place);
    sl_cli_pen_say(p, "host", t.host);
    sl_cli_pen_say(p, "account", t.account);
    sl_json_array(p, "missing");
    for (unsigned i = 0; i < t.missing_count; i++) {
        sl_cli_print(&c->out, _("  still needed: %s\n"), t.missing[i]);
        sl_json_word(p, NULL, t.missing[i]);
    }
    sl_json_end(p);
    sl_json_bool(p, "tested", t.tested);
    sl_json_bool(p, "written", t.written);
    sl_json_bool(p, "left", t.left);
    sl_json_word(p, "fingerprint", t.fingerprint);
    if (t.tested)
        sl_cli_print(&c->out, "  %s\n",
                     t.written ? _("a test file was written and read back")
                               : _("the server accepts the invitation; nothing was written"));
    if (t.left)
        sl_cli_sentence(
            &c->out, "%s",
            _("  this keeper is append-only, so the 4 MiB of test data remain there\n"));
    return rc;
}

sl_rc sl_cli_keeper(struct sl_cli *c, struct sl_err *err)
{
    struct keeper_job job = { 0 };
    struct sl_keeper_trial trial = { 0 };
    const struct sl_cli_option own[] = {
        { "access", .word = &job.access },     { "dry-run", .yes = &job.dry_run, .letter = 'n' },
        { "quick", .yes = &job.quick },        { "kind", .word = &trial.kind },
        { "account", .word = &trial.account }, { "folder", .word = &trial.folder },
        { "proxy", .word = &trial.proxy },     { 0 },
    };

    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_which(c, WHAT, &job.what, err));
    SL_TRY(sl_cli_fits(job.access != NULL, job.what == ADD || job.what == MOVE || job.what == TRY,
                       "--access", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(job.dry_run, job.what <= FILL, "--dry-run", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(job.quick, job.what == FILL, "--quick", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(trial.kind != NULL, job.what == TRY, "--kind", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(trial.account != NULL, job.what == TRY, "--account", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(trial.folder != NULL, job.what == TRY, "--folder", WHAT[job.what], err));
    SL_TRY(sl_cli_fits(trial.proxy != NULL, job.what == TRY, "--proxy", WHAT[job.what], err));
    trial.access = job.access;
    if (job.what == TRY)
        return try_address(c, &trial, err);
    if (job.what == LOST)
        return lose(c, err);
    if (job.what == CHOOSE || job.what == MOVE)
        return job.what == CHOOSE ? choose(c, err) : move(c, job.access, err);
    bool wants = job.what <= FILL;
    SL_TRY(sl_cli_words(c, wants ? 1 : 0, job.what == LIST ? 0 : 1, "NAME", &job.word, err));
    return wants ? add_or_fill(c, &job, err) : list_or_test(c, &job, err);
}
