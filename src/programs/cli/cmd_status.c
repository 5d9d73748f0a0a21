/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * safelight status: reports on keepers, trustees, rolls and the journal: what is safe, what is not,
 * and which losses the production would survive.
 */
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/health_line.h"
#include "sandbox/confine.h"

const char *sl_cli_status_page(void)
{
    return _("show what is safe, and which losses it would survive\n"
             "\n"
             "usage: safelight status [--all] [--kit FILE] [ROLL]\n"
             "\n"
             "Contacts every keeper, and reads the journal if this key folder can. Shows which\n"
             "trustees have accepted, how many arrests would unlock the film or block it, and\n"
             "whose entries are missing or untrusted. A write-only machine sees only what is\n"
             "waiting in its own spool.\n"
             "\n"
             "A keeper that has once listed every shard is asked for only one random shard,\n"
             "and its line shows the date of its last list. --all fetches every list and every\n"
             "entry again.\n"
             "\n"
             "Each roll is shown with its number, date and size, who offloaded it, and whether\n"
             "it is safe, even if this key folder cannot unlock its locker. This is based only\n"
             "on the keepers' lists: it is not permission to format a card.\n"
             "\n"
             "The last line is the health: good, unknown, weak, damaged or disputed. Damage\n"
             "that was found earlier is not counted as a copy until it is repaired.\n"
             "\n"
             "With ROLL (camera/A001, or the roll number), status repeats the latest verdict\n"
             "of offload or check on that roll's card, updated with any copies verified since.\n"
             "Every entry is verified again, but no shard is read. Exit 0: safe to format; 7:\n"
             "not yet, or only safelight check can tell.\n"
             "\n"
             "      --all        fetch every list and read every entry\n"
             "      --kit FILE   show the status of this kit (see safelight-kit)\n");
}

static void print_line(struct sl_cli_out *o, const struct sl_keeper_line *l)
{
    if (l->listed)
        sl_cli_print(o, _("    holds %s\n"), sl_shards_of(l->shards, l->slips).text);
    if (l->listed && l->counted != 0)
        sl_cli_print(o, _("    date on which this keeper last listed its shards: %s\n"),
                     sl_cli_date(l->counted).text);
    if (l->proved != 0)
        sl_cli_print(o, _("    last passed verification: %s\n"), sl_cli_date(l->proved).text);
    if (l->answered > 0)
        sl_cli_sentence(o,
                        N_("    received but not verified: %llu object; also kept here until "
                           "enough other copies are verified\n",
                           "    received but not verified: %llu objects; also kept here until "
                           "enough other copies are verified\n",
                           l->answered),
                        (unsigned long long)l->answered);
    if (l->waiting > 0)
        sl_cli_print(o,
                     N_("    waiting to be sent to it: %llu object\n",
                        "    waiting to be sent to it: %llu objects\n", l->waiting),
                     (unsigned long long)l->waiting);
    if (l->behind > 0 && !l->lost)
        sl_cli_print(o,
                     N_("    not yet copied to it: %llu journal entry\n",
                        "    not yet copied to it: %llu journal entries\n", l->behind),
                     (unsigned long long)l->behind);
    if (l->note[0] != '\0')
        sl_cli_print(o, "    %s\n", l->note);
}

static bool lacks_landlock(const struct sl_status *s)
{
    for (unsigned i = 0; i < s->keeper_count; i++)
        if (strcmp(s->lines[i].kind, "folder") != 0)
            return sl_landlock_is_missing();
    return false;
}

static void print_keepers(struct sl_cli_out *o, const struct sl_status *s, uint32_t distrusted,
                          uint32_t blocked)
{
    sl_cli_print(o, "%s", _("keepers:\n"));
    for (unsigned i = 0; i < s->keeper_count; i++) {
        const struct sl_keeper_report *k = &s->keepers[i];
        sl_cli_print(o, "  %-16s %s\n", sl_cli_show(k->alias).text,
                     k->lost                          ? _("permanently lost")
                     : k->away                        ? _("unreachable")
                     : k->lied_shards + k->lied_slips ? _("lied (returned altered data)")
                     : sl_cli_keeper_troubled(k)      ? _("some data is missing")
                                                      : _("reachable"));
        print_line(o, &s->lines[i]);
        if ((blocked >> i & 1) != 0 && !k->lost)
            sl_cli_sentence(o, "%s",
                            _("    the last attempt to repair it from this key folder failed\n"));
        else if ((distrusted >> i & 1) != 0 && !k->lost)
            sl_cli_sentence(
                o, "%s",
                _("    some of its data was found damaged or disputed: run safelight repair\n"));
    }
}

static void print_people(struct sl_cli_out *o, const struct sl_status *s)
{
    if (s->quorum > 0) {
        sl_cli_print(
            o, _("trustees: %u of %u have accepted%s\n"), s->accepted, s->trustee_count,
            s->test_opened && !s->heirs ? _("; together they have unlocked the test locker") : "");
        sl_cli_print_quorum(o, s->quorum, s->trustee_count);
    }
    for (unsigned i = 0; i < s->trustee_count; i++) {
        const struct sl_status_trustee *t = &s->trustees[i];
        sl_cli_print(o, "  %-16s %s\n", sl_cli_show(t->alias).text,
                     t->lied       ? _("gave an invalid answer, which does not prove their share")
                     : t->accepted ? _("has accepted")
                                   : _("has not accepted yet"));
    }
    for (unsigned i = 0; i < s->torn_count; i++)
        sl_cli_print(o,
                     _("  '%s' HANDED OVER TO TWO SETS OF NEW TRUSTEES; both sets may be able to "
                       "unlock lockers\n"
                       "  call all of them, and propose new trustees: safelight motion trustees\n"),
                     sl_cli_show(s->torn[i]).text);
    if (s->requests > 0)
        sl_cli_print(o, _("pending requests: %u\n"), s->requests);
}

/* What is wrong in the journal, one line each. */
static void print_doubts(struct sl_cli_out *o, const struct sl_status *s)
{
    if (s->missing_entries > 0)
        sl_cli_sentence(
            o,
            N_("  %llu journal entry is missing: a member saw it, but no keeper returns it\n",
               "  %llu journal entries are missing: a member saw them, but no keeper returns "
               "them\n",
               s->missing_entries),
            (unsigned long long)s->missing_entries);
    if (s->unbelieved > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry is untrusted (see: safelight entry list)\n",
                        "  %llu journal entries are untrusted (see: safelight entry list)\n",
                        s->unbelieved),
                     (unsigned long long)s->unbelieved);
    if (s->convicted > 0)
        sl_cli_print(o,
                     N_("  %llu run of Safelight signed two conflicting journal entries with the "
                        "same number (untrusted)\n",
                        "  %llu runs of Safelight signed two conflicting journal entries with the "
                        "same number (untrusted)\n",
                        s->convicted),
                     (unsigned long long)s->convicted);
    if (s->over_sessions > 0)
        sl_cli_sentence(o,
                        N_("  one key has written too much to the journal, as a thief might: the "
                           "entries of %llu command are ignored; most are by %s\n",
                           "  one key has written too much to the journal, as a thief might: the "
                           "entries of %llu commands are ignored; most are by %s\n",
                           s->over_sessions),
                        (unsigned long long)s->over_sessions, s->over_by);
    if (s->unknown_entries > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry of a kind that this version does not know\n",
                        "  %llu journal entries of kinds that this version does not know\n",
                        s->unknown_entries),
                     (unsigned long long)s->unknown_entries);
    if (s->foreign_slips > 0)
        sl_cli_print(o,
                     N_("  %llu journal entry cannot be decrypted\n",
                        "  %llu journal entries cannot be decrypted\n", s->foreign_slips),
                     (unsigned long long)s->foreign_slips);
}

/* How many of the keepers that list all of a roll may still be lost. */
static struct sl_cli_shown margin_of(const struct sl_status_roll *r, unsigned need)
{
    struct sl_cli_shown s;

    if ((unsigned)__builtin_popcount(r->full) < need) /* each may lack something else */
        (void)snprintf(s.text, sizeof s.text, "%s",
                       _("too few keepers have this roll; to see what is left: safelight check"));
    else if (r->may_be_lost == 0)
        (void)snprintf(s.text, sizeof s.text, "%s",
                       _("no keeper is spare: if one is lost, this roll could be lost too"));
    else
        (void)snprintf(s.text, sizeof s.text,
                       _("any %u of these keepers may be lost without losing the roll"),
                       r->may_be_lost);
    return s;
}

struct shown { /* a status, for as long as it is */
    const struct sl_status *s;
    const struct sl_status_rolls *rolls;
};

struct roll {
    struct sl_status_roll is;
    struct sl_unplugged unplugged;
    struct sl_roll_health health;
    bool misread;
    bool small_copies; /* the roll of these can be restored from what keepers list */
};

/* Rolls stand by their names, so its small copies are among the next that begin alike. */
static sl_rc roll_at(struct shown all, size_t number, struct roll *ret, struct sl_err *err)
{
    const struct sl_status_roll *r = &ret->is;
    char name[sizeof r->roll + sizeof SL_PROXIES_END];
    struct sl_status_roll next;

    SL_TRY(sl_status_roll_at(all.rolls, number, &ret->is, err));
    SL_TRY(sl_status_roll_unplugged(all.rolls, number, &ret->unplugged, err));
    SL_TRY(sl_status_roll_health(all.rolls, number, &ret->health, err));
    SL_TRY(sl_status_roll_misread(all.rolls, number, &ret->misread, err));
    ret->small_copies = false;
    (void)snprintf(name, sizeof name, "%s" SL_PROXIES_END, r->roll);
    while (r->readable && ++number < all.s->roll_count) {
        SL_TRY(sl_status_roll_at(all.rolls, number, &next, err));
        if (strcmp(next.locker, r->locker) != 0 ||
            strncmp(next.roll, r->roll, strlen(r->roll)) != 0)
            break;
        ret->small_copies |= strcmp(next.roll, name) == 0 && next.keepers_full >= all.s->need;
    }
    return SL_OK;
}

/* What set, director and whoever is abroad can all speak of; then what only keepers tell. */
static void print_roll(struct sl_cli_out *o, const struct sl_status *s, const struct roll *roll)
{
    const struct sl_status_roll *r = &roll->is;
    const unsigned labelled = roll->unplugged.card ? roll->unplugged.labelled_disks : r->said_disks;
    char name[2 * sizeof(struct sl_cli_shown)];

    sl_cli_sentence(
        o, r->at_most > 0 ? _("  %s: %s, up to %s, by %s: %s\n") : _("  %s: %s, %s, by %s: %s\n"),
        r->number, sl_cli_date(r->claimed).text,
        sl_amount_of(r->at_most > 0 ? r->at_most : r->bytes).text,
        sl_cli_show(r->author[0] != '\0' ? r->author : _("unknown key")).text,
        roll->misread      ? _("misread")
        : r->kept          ? _("kept")
        : r->safe_by_lists ? _("safe")
                           : _("not safe yet"));
    if (roll->unplugged.card)
        sl_cli_sentence(o, "%s",
                        _("    only if its card and disks were really unplugged, and the card is "
                          "one drive; Safelight has not checked that\n"));
    if (labelled > 0)
        sl_cli_print(o,
                     N_("    only if %u disk is what you said in the keeper's settings\n"
                        "    (device=, primarycache=); Safelight has not checked that\n",
                        "    only if %u disks are what you said in the keepers' settings\n"
                        "    (device=, primarycache=); Safelight has not checked that\n",
                        labelled),
                     labelled);
    (void)snprintf(name, sizeof name, "%s/%s", sl_cli_show(r->locker).text,
                   sl_cli_show(r->roll).text);
    sl_cli_sentence(o, _("    %s: %s; %u of %u keepers list all of this roll; %s\n"),
                    r->readable ? name : _("this key folder cannot read it"),
                    r->whole ? _("complete") : _("incomplete"), r->keepers_full, sl_cli_counted(s),
                    margin_of(r, s->need).text);
    for (unsigned i = 0; i < s->keeper_count; i++)
        if ((roll->health.distrusted >> i & 1) != 0 && !s->keepers[i].lost)
            sl_cli_sentence(o,
                            _("    not counted: the copy at keeper '%s' is damaged or disputed\n"),
                            sl_cli_show(s->keepers[i].alias).text);
    if (roll->health.given_up)
        sl_cli_sentence(o, "%s",
                        _("    given up as beyond repair: the film's health rating does not count "
                          "this roll\n"));
    if (r->keepers_full < s->need && roll->small_copies && roll->health.level < SL_HEALTH_DAMAGED)
        sl_cli_print(o, "%s",
                     _("    all its proxy clips (low-resolution copies) have arrived; the "
                       "originals have not yet\n"));
}

static sl_rc print_rolls(struct sl_cli_out *o, struct shown all, struct sl_err *err)
{
    const struct sl_status *s = all.s;

    if (s->shut_parts > 0)
        sl_cli_print(o,
                     _("some rolls are in lockers that are locked here (parts of rolls: %llu)\n"),
                     (unsigned long long)s->shut_parts);
    sl_cli_print(
        o, "%s",
        s->roll_count > 0
            ? _("rolls (to see whether a card is safe to format: safelight status NUMBER):\n")
        : s->shut_parts + s->revoked_count == 0 ? _("no rolls\n")
                                                : "");
    for (size_t i = 0; i < s->roll_count; i++) {
        struct roll r;
        SL_TRY(roll_at(all, i, &r, err));
        print_roll(o, s, &r);
    }
    return SL_OK;
}

/* Each with the one command that believes it and no other. */
static sl_rc print_revoked(struct sl_cli *c, struct shown all, struct sl_err *err)
{
    const struct sl_status *s = all.s;
    char command[SL_CLI_COMMAND_BYTES] = "safelight kit believe ";
    struct sl_cli_out *o = &c->out;

    if (s->maker) /* others tell it to the maker, whose home is elsewhere */
        sl_cli_command(c, "kit believe ", "", command);
    if (s->revoked_count > 0)
        sl_cli_sentence(
            o, "%s",
            _("rolls written with a revoked key, by its owner or by someone who seized it\n"
              "  the owner may have been told that the card is safe to format: ask them\n"
              "  the administrator can trust a single roll with the command below it, or reject it "
              "by adding --reject:\n"));
    for (size_t i = 0; i < s->revoked_count; i++) {
        struct sl_revoked_roll r;
        bool misread = false;
        SL_TRY(sl_status_roll_misread(all.rolls, s->roll_count + i, &misread, err));
        SL_TRY(sl_status_revoked_at(all.rolls, i, &r, err));
        struct sl_cli_shown locker = sl_cli_show(r.is.locker), roll = sl_cli_show(r.is.roll);
        sl_cli_print(o, _("  %s%s%s: %s, by '%s', %s\n"), locker.text, r.is.readable ? "/" : "",
                     roll.text,
                     misread      ? _("misread")
                     : r.is.whole ? _("complete")
                                  : _("incomplete"),
                     sl_cli_show(r.is.author[0] != '\0' ? r.is.author : _("unknown key")).text,
                     sl_cli_date(r.claimed).text);
        if (r.rejected)
            sl_cli_print(o, "%s", _("    rejected by the administrator\n"));
        if (r.entry[0] != '\0')
            sl_cli_print(o, "    %s%.32s\n", command, r.entry);
        else
            sl_cli_print(o, "%s",
                         _("    no reachable keeper has the beginning of this roll, so it cannot "
                           "be marked as trusted now\n"));
    }
    return SL_OK;
}

static uint32_t distrusted_in(struct shown all)
{
    return all.s->can_read ? sl_status_health(all.rolls)->distrusted : 0;
}

static uint32_t blocked_in(struct shown all)
{
    return all.s->can_read ? sl_status_health_detail(all.rolls)->blocked : 0;
}

static sl_rc print(struct sl_cli *c, struct shown all, struct sl_err *err)
{
    const struct sl_status *s = all.s;
    struct sl_cli_out *o = &c->out;

    sl_cli_print(o,
                 N_("production '%s': any %u of %u keepers is enough to restore it; lockers: %u\n",
                    "production '%s': any %u of %u keepers are enough to restore it; lockers: %u\n",
                    s->need),
                 sl_cli_show(s->production).text, s->need, sl_cli_counted(s), s->locker_count);
    print_keepers(o, s, distrusted_in(all), blocked_in(all));
    sl_cli_print_raids(c, s, distrusted_in(all), blocked_in(all));
    print_people(o, s);
    sl_cli_only_key(c, s->only_key);
    if (lacks_landlock(s))
        sl_cli_sentence(
            o, "%s",
            _("this system lacks Landlock, so server names are looked up outside the sandbox\n"
              "  backups still work; for this protection, use a Linux kernel with Landlock\n"));
    if (s->can_read) {
        SL_TRY(print_rolls(o, all, err));
        SL_TRY(print_revoked(c, all, err));
        sl_cli_print(o, _("journal: entries %llu, written in %llu runs of Safelight\n"),
                     (unsigned long long)s->entries, (unsigned long long)s->sessions);
    } else {
        sl_cli_print(o, "%s", _("this key folder is write-only, so it cannot read the journal\n"));
    }
    print_doubts(o, s);
    sl_cli_sentence(
        o,
        N_("waiting to be sent: %llu object; rolls started here and not yet safe: %u\n",
           "waiting to be sent: %llu objects; rolls started here and not yet safe: %u\n",
           s->waiting_objects),
        (unsigned long long)s->waiting_objects, s->unfinished);
    return SL_OK;
}

static void write_roll(struct sl_json_pen *p, const struct sl_status_roll *r)
{
    sl_cli_pen_name(p, "locker", "locker64", r->locker);
    sl_cli_pen_name(p, "roll", "roll64", r->roll);
    sl_json_word(p, "number", r->number);
    sl_cli_pen_name(p, "author", "author64", r->author);
    sl_json_bool(p, "whole", r->whole);
    sl_json_bool(p, "readable", r->readable);
    sl_json_u64(p, "parts", r->parts);
    sl_json_u64(p, "packs", r->packs);
}

static sl_rc write_rolls(struct sl_json_pen *p, struct shown all, struct sl_err *err)
{
    struct roll r;
    sl_rc rc = SL_OK;

    sl_json_array(p, "rolls");
    for (size_t i = 0; i < all.s->roll_count && (rc = roll_at(all, i, &r, err)) == SL_OK; i++) {
        sl_json_object(p, NULL);
        write_roll(p, &r.is);
        sl_json_u64(p, "keepers_full", r.is.keepers_full);
        sl_json_u64(p, "may_be_lost", r.is.may_be_lost);
        sl_json_i64(p, "claimed", r.is.claimed);
        sl_json_u64(p, "bytes", r.is.bytes);
        sl_json_u64(p, "at_most", r.is.at_most);
        sl_json_bool(p, "safe_by_lists", r.is.safe_by_lists);
        sl_json_bool(p, "kept", r.is.kept);
        sl_json_u64(p, "said_disks", r.is.said_disks);
        sl_cli_pen_unplugged(p, &r.unplugged);
        if (r.misread)
            sl_json_bool(p, "misread", true);
        sl_json_bool(p, "small_copies", r.small_copies);
        sl_cli_roll_health_json(p, &r.health, all.s->keeper_count);
        sl_json_end(p);
    }
    sl_json_end(p);
    return rc;
}

static sl_rc write_revoked(struct sl_json_pen *p, struct shown all, struct sl_err *err)
{
    struct sl_revoked_roll r;
    sl_rc rc = SL_OK;

    sl_json_array(p, "revoked_rolls");
    for (size_t i = 0;
         i < all.s->revoked_count && (rc = sl_status_revoked_at(all.rolls, i, &r, err)) == SL_OK;
         i++) {
        bool misread = false;
        rc = sl_status_roll_misread(all.rolls, all.s->roll_count + i, &misread, err);
        if (rc != SL_OK)
            break;
        sl_json_object(p, NULL);
        write_roll(p, &r.is);
        if (misread)
            sl_json_bool(p, "misread", true);
        sl_json_i64(p, "claimed", r.claimed);
        sl_json_word(p, "entry", r.entry);
        sl_json_bool(p, "rejected", r.rejected);
        sl_json_end(p);
    }
    sl_json_end(p);
    return rc;
}

static void write_people(struct sl_json_pen *p, const struct sl_status *s)
{
    sl_json_u64(p, "quorum", s->quorum);
    sl_json_u64(p, "accepted", s->accepted);
    sl_json_bool(p, "test_opened", s->test_opened);
    sl_json_bool(p, "heirs", s->heirs);
    sl_json_array(p, "torn");
    for (unsigned i = 0; i < s->torn_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "alias", "alias64", s->torn[i]);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_json_u64(p, "requests", s->requests);
    sl_json_array(p, "trustees");
    for (unsigned i = 0; i < s->trustee_count; i++) {
        const struct sl_status_trustee *t = &s->trustees[i];
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "alias", "alias64", t->alias);
        sl_json_bool(p, "accepted", t->accepted);
        sl_json_bool(p, "lied", t->lied);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static void write_json(const struct sl_cli *c, struct sl_json_pen *p, struct shown all)
{
    const struct sl_status *s = all.s;

    sl_cli_pen_name(p, "production", "production64", s->production);
    sl_json_bool(p, "can_read", s->can_read);
    sl_json_word(p, "only_key", sl_cli_only_key_word(s->only_key));
    if (lacks_landlock(s))
        sl_json_bool(p, "no_landlock", true);
    sl_json_u64(p, "need", s->need);
    sl_json_u64(p, "lockers", s->locker_count);
    sl_json_u64(p, "waiting_objects", s->waiting_objects);
    sl_json_u64(p, "unfinished", s->unfinished);
    sl_json_u64(p, "entries", s->entries);
    sl_json_u64(p, "unknown_entries", s->unknown_entries);
    sl_json_u64(p, "foreign_slips", s->foreign_slips);
    sl_json_u64(p, "sessions", s->sessions);
    sl_json_u64(p, "shut_parts", s->shut_parts);
    sl_json_u64(p, "unbelieved", s->unbelieved);
    sl_json_u64(p, "missing_entries", s->missing_entries);
    sl_json_u64(p, "convicted", s->convicted);
    sl_json_u64(p, "over_sessions", s->over_sessions);
    sl_json_u64(p, "over_entries", s->over_entries);
    sl_json_u64(p, "over_heads", s->over_heads);
    sl_json_u64(p, "namesakes", s->namesakes);
    write_people(p, s);
    sl_cli_raids_json(c, p, s, distrusted_in(all), blocked_in(all));
    if (s->can_read)
        sl_cli_health_json(c, p, sl_status_health(all.rolls), sl_status_health_detail(all.rolls));
    sl_json_array(p, "keepers");
    for (unsigned i = 0; i < s->keeper_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_keeper_report_json(p, &s->keepers[i]);
        sl_cli_keeper_line_json(p, &s->lines[i]);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static sl_rc show(void *who, const struct sl_status *s, const struct sl_status_rolls *rolls,
                  struct sl_err *err)
{
    const struct shown all = { s, rolls };
    struct sl_cli *c = who;

    sl_cli_bar_off(&c->out);
    for (unsigned i = 0; i < s->keeper_count; i++)
        sl_cli_keeper_warn(&c->out, &s->keepers[i]);
    SL_TRY(print(c, all, err));
    struct sl_json_pen *pen = sl_cli_pen(&c->out, "status");
    write_json(c, pen, all);
    SL_TRY(sl_cli_old_key_use(c, rolls, pen, err));
    if (s->can_read)
        sl_cli_print_status_health(c, sl_status_health(rolls), sl_status_health_detail(rolls));
    SL_TRY(write_rolls(pen, all, err));
    return write_revoked(pen, all, err);
}

sl_rc sl_cli_status(struct sl_cli *c, struct sl_err *err)
{

    struct sl_check job = { .recall = true };
    bool all = false;
    const struct sl_cli_option own[] = {
        { "all", .yes = &all },
        { "kit", .word = &c->at.kit },
        { 0 },
    };

    c->takes_kit = true;
    SL_TRY(sl_cli_read(c, own, err));
    SL_TRY(sl_cli_words(c, 0, 1, "[ROLL]", &job.roll, err));
    if (job.roll != NULL && all)
        return sl_fail(err, SL_E_USAGE,
                       _("--all cannot be used with a single roll\n"
                         "  to verify one roll again: safelight check %s"),
                       sl_typed(job.roll).text);
    if (job.roll != NULL)
        return sl_cli_judge_rolls(c, &job, "status", err);
    return sl_status_show(c->sl, &c->at, all, show, c, err);
}
