/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finishes an interactive `init` without trustees: copies the home to a second disk (or has the
 * recovery phrase written down), then makes a kit for this machine.
 */
#include "cli/init_key_copy.h"

#include <safelight/plugged.h>

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/recovery_phrase.h"

#define ROOM_FOR_HOME UINT64_C(8000000) /* a home has one at most; the rest is for what it reads */

/* ---- a second disk ---- */

struct stick {
    char folder[SL_PATH_MAX + 1u], beneath[160];
};

struct sticks {
    struct sl_cli *cli;
    const struct sl_cli_plan *plan;
    struct stick at[SL_CLI_PLAN_DISKS];
    char first[160]; /* the disk beneath the home; "": nobody knows */
    unsigned count;
};

/* Does `path` lie in that folder? */
static bool holds(const char *folder, const char *path)
{
    size_t len = strlen(folder);

    return strncmp(folder, path, len) == 0 && path[len] == '/';
}

/* Why a disk gets no copy is said, for it may be the one that was just put in. */
static sl_rc note(void *who, const struct sl_plugged *one, struct sl_err *err)
{
    struct sticks *s = who;
    struct sl_cli_out *o = &s->cli->out;
    struct sl_cli_shown folder = sl_cli_show(one->folder);
    struct sl_err why = { 0 };
    struct stat st;

    (void)err;
    if (holds(one->folder, s->plan->home) &&
        o->os->fstatat(o->os->self, SL_OS_CWD, s->plan->home, &st) == 0) {
        (void)snprintf(s->first, sizeof s->first, "%s", one->disk);
        sl_cli_explain(o, _("'%s' holds the original key folder, so the copy needs another disk\n"),
                       folder.text);
    } else if (one->card)
        sl_cli_explain(o, _("'%s' is a camera card, and will not be used\n"), folder.text);
    else if (one->trouble[0] != '\0')
        sl_cli_explain(o, _("'%s' cannot be read, and will not be used\n"), folder.text);
    else if (one->keepers > 0)
        sl_cli_explain(o, _("'%s' stores footage, so it must not also hold the key\n"),
                       folder.text);
    else if (one->free_bytes < ROOM_FOR_HOME)
        sl_cli_explain(o, _("'%s' has too little space: only %s is free\n"), folder.text,
                       sl_amount_of(one->free_bytes).text);
    else if (sl_cli_may_write(o->os, one->folder, &why) != SL_OK)
        sl_cli_explain(o, "%s\n", why.text);
    else if (s->count < SL_CLI_PLAN_DISKS && strlen(one->folder) <= SL_PATH_MAX) {
        struct stick *at = &s->at[s->count++];
        (void)snprintf(at->folder, sizeof at->folder, "%s", one->folder);
        (void)snprintf(at->beneath, sizeof at->beneath, "%s", one->disk);
        sl_cli_explain(o, _("%u. '%s' can hold the copy of the key folder\n"), s->count,
                       folder.text);
    }
    return SL_OK;
}

static sl_rc is_stick(void *who, const char *typed, struct sl_err *err)
{
    const struct sticks *s = who;
    unsigned which = 0;

    if (sl_cli_numbers(typed, 0, s->count, &which, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, s->count);
}

static sl_rc is_written_on_it(void *who, const char *typed, struct sl_err *err)
{
    (void)who;
    if (typed[0] != '\0' && sl_cli_yes_of(typed) == SL_CLI_YES_NOT)
        return SL_OK;
    return sl_fail(
        err, SL_E_USAGE,
        _("type the label written on that disk, not yes: this question asks for the disk's name"));
}

/* Parts of one disk are lost together, and a part of this machine is seized with it. */
static sl_rc ask_apart(struct sticks *s, const struct stick *at, struct sl_err *err)
{
    struct sl_cli_out *o = &s->cli->out;
    char typed[SL_CLI_TYPED], own[160] = "", question[SL_CLI_TYPED];
    SL_AUTO_FD root = { o->os,
                        o->os->open(o->os->self, SL_OS_CWD, "/", O_RDONLY | O_DIRECTORY, 0, 0) };

    if (root.fd >= 0)
        (void)o->os->disk(o->os->self, root.fd, own);
    if (at->beneath[0] == '\0' ||
        (strcmp(at->beneath, s->first) != 0 && strcmp(at->beneath, own) != 0))
        return SL_OK;
    sl_cli_explain(o, "%s",
                   _("This machine cannot tell whether that disk is separate from its own disk and "
                     "from the one with the key folder. If it is a separate disk, type the label "
                     "written on it. If not, press Ctrl-C.\n"));
    (void)snprintf(question, sizeof question, _("label on the disk of '%s'"),
                   sl_cli_show(at->folder).text);
    return sl_cli_question(s->cli, question, NULL, is_written_on_it, NULL, typed, err);
}

/* The one that was named before, if it is there. */
static unsigned find_named(const struct sticks *s)
{
    for (unsigned i = 0; i < s->count; i++)
        if (strcmp(s->at[i].folder, s->plan->second) == 0)
            return i + 1;
    return 0;
}

/* Look around until one is chosen. */
static sl_rc ask_stick(struct sticks *s, bool named, const struct stick **ret, struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    unsigned which = 0;

    while (which == 0) {
        s->count = 0;
        SL_TRY(sl_plugged_list(s->cli->sl, note, s, err));
        SL_TRY(sl_cli_explain_unmounted(s->cli, err));
        which = named ? find_named(s) : 0;
        if (which > 0)
            break;
        if (s->count == 0) {
            SL_TRY(sl_cli_question(s->cli, _("plug in a second USB stick, then press Enter"), NULL,
                                   NULL, NULL, typed, err));
            continue;
        }
        SL_TRY(sl_cli_question(s->cli, _("number of the disk for the copy (0: search again)"), "1",
                               is_stick, s, typed, err));
        (void)sl_cli_numbers(typed, 0, s->count, &which, 1);
    }
    *ret = &s->at[which - 1];
    return SL_OK;
}

/* ---- the copy ---- */

/* A stick that fails is no reason to end: another may do. */
static sl_rc copy(struct sl_cli *c, const struct sl_cli_plan *plan, struct sl_home_held *held,
                  char ret[SL_KIT_PATH_BYTES], struct sl_err *err)
{
    struct sticks s = { .cli = c, .plan = plan };
    const struct stick *to = NULL;
    bool named = plan->second[0] != '\0';

    sl_cli_explain(&c->out,
                   _("\n"
                     "This key folder is the only key: if it is lost, the film is lost. It will be "
                     "copied to a second USB stick, with the same passphrase; any old stick will "
                     "do. If no port is free, unplug the first stick. Until the copy exists, this "
                     "machine gets no kit and cannot say that a card is safe to format.\n"));
    for (;;) {
        struct sl_err why = { 0 };
        SL_TRY(ask_stick(&s, named, &to, err));
        SL_TRY(ask_apart(&s, to, err));
        sl_rc rc = sl_home_held_copy(held, to->folder, ret, &why);
        if (rc == SL_OK)
            break;
        if (rc == SL_E_CANCELLED)
            return sl_fail(err, rc, "%s", why.text);
        sl_cli_say_error(&c->out, &why);
        named = false;
    }
    sl_cli_print(&c->out, _("the key folder was copied to '%s', and the copy was verified\n"),
                 sl_cli_show(ret).text);
    return sl_cli_flush(&c->out, err);
}

/* ---- or words on paper ---- */

static sl_rc is_yes_or_none(void *who, const char *typed, struct sl_err *err)
{
    (void)who;
    if (typed[0] == '\0' || sl_cli_yes_of(typed) != SL_CLI_YES_NOT)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type yes, or just press Enter"));
}

/* Shown, written by hand, and typed from that paper until they are right. */
static sl_rc write_words(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_words_from terminal = { .fd = -1 };

    SL_TRY(sl_cli_show_key_words(c, NULL, err));
    SL_TRY(sl_cli_flush(&c->out, err));
    sl_cli_explain(&c->out, "%s",
                   _("\n"
                     "Now type the recovery phrase from your paper.\n"));
    for (;;) {
        struct sl_err why = { 0 };
        sl_rc rc = sl_words_test(c->sl, &c->at, &terminal, &why);
        if (rc == SL_OK)
            break;
        if (rc != SL_E_REFUSED)
            return sl_fail(err, rc, "%s", why.text);
        sl_cli_say_error(&c->out, &why);
    }
    sl_cli_print(&c->out, "%s", _("the recovery phrase on your paper is correct\n"));
    return sl_cli_flush(&c->out, err);
}

/* Where a way back was left, they do instead of a second stick. *ret: they are written. */
static sl_rc offer_words(struct sl_cli *c, const struct sl_cli_plan *plan, bool *ret,
                         struct sl_err *err)
{
    const struct sl_home_at was = c->at;
    char typed[SL_CLI_TYPED];

    sl_cli_explain(&c->out, _("\nThis key folder is the only key: if it is lost, the film is lost. "
                              "You stored a recovery record at the keepers, so a 24-word recovery "
                              "phrase can restore the key folder. You can write that phrase down "
                              "instead of making a copy on a second USB stick.\n"));
    SL_TRY(sl_cli_question(
        c, _("type yes to write down the recovery phrase, or press Enter to make the copy"), NULL,
        is_yes_or_none, NULL, typed, err));
    if (typed[0] == '\0')
        return SL_OK;
    c->at.home = plan->home;
    c->at.production = plan->production;
    sl_rc rc = write_words(c, err);
    c->at = was;
    *ret = rc == SL_OK;
    return rc;
}

/* ---- the kit ---- */

static sl_rc leave_kit(struct sl_cli *c, const struct sl_cli_plan *plan, struct sl_err *err)
{
    struct sl_kit_make job = {
        .at = c->at, .out = plan->kit, .new_from.fd = -1, .new_no_passphrase = c->at.no_passphrase
    };
    struct sl_kit_made made = { 0 };

    job.at.home = plan->home;
    job.at.production = plan->production;
    if (!job.new_no_passphrase)
        sl_cli_explain(&c->out,
                       _("\nNow choose a different passphrase for this machine. Every offload asks "
                         "for this passphrase, but it cannot decrypt the film. Write it down with "
                         "the label: %s, to offload.\n"),
                       sl_cli_show(plan->production).text);
    sl_rc rc = sl_kit_make_here(c->sl, &job, &made, err);
    if (rc == SL_OK)
        return SL_OK;
    (void)sl_cli_flush(&c->out, NULL);
    sl_cli_tell(&c->out, "%s",
                _("\n"
                  "This machine has no kit yet, so it cannot offload. To make the kit, run "
                  "safelight init again, or run:"));
    sl_cli_plan_tell_kit(c, plan);
    sl_cli_tell(&c->out, "\n\n");
    return sl_note(err, rc, _("making the kit for this machine; the production has been created"));
}

/* Another key of the film, beside the home itself: a copy in `second`, or words on paper. */
static sl_rc make_second(struct sl_cli *c, const struct sl_cli_plan *plan,
                         struct sl_home_held *held, char second[SL_KIT_PATH_BYTES], bool *written,
                         struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (sl_home_held_key(held) == SL_KEY_ELSEWHERE)
        return SL_OK;
    if (sl_home_held_way_back(held) && plan->second[0] == '\0')
        rc = offer_words(c, plan, written, err);
    if (rc == SL_OK && !*written)
        rc = copy(c, plan, held, second, err);
    if (rc != SL_E_CANCELLED)
        return rc;
    return sl_fail(
        err, rc,
        _("stopped: the production has been created, but its key folder has no copy yet\n"
          "  when you have a second USB stick, run again: safelight init"));
}

static sl_rc carry(struct sl_cli *c, struct sl_cli_plan *plan, struct sl_home_held *held,
                   struct sl_err *err)
{
    char second[SL_KIT_PATH_BYTES] = "";
    bool written = false;
    struct stat st;

    SL_TRY(make_second(c, plan, held, second, &written, err));
    const struct sl_os *os = c->out.os;
    if (os->fstatat(os->self, SL_OS_CWD, plan->home, &st) != 0) /* pulled out for the second */
        (void)snprintf(plan->home, sizeof plan->home, "%s", second);
    SL_TRY(leave_kit(c, plan, err));
    sl_cli_print(&c->out, "%s",
                 _("This machine can now offload cards, but cannot read any footage.\n"));
    if (second[0] != '\0')
        sl_cli_sentence(&c->out, "%s",
                        _("Take the two USB sticks to two different places. Either one can decrypt "
                          "the film.\n"));
    else
        sl_cli_print(&c->out,
                     _("Take the key folder '%s' to another place, away from this machine.\n"),
                     sl_cli_show(plan->home).text);
    if (written)
        sl_cli_sentence(&c->out, "%s",
                        _("Keep the paper with the recovery phrase in a different place. With any "
                          "one keeper, it can restore the key folder.\n"));
    sl_cli_print(&c->out, "%s", _("Then plug in a card, and run: safelight offload\n"));
    return SL_OK;
}

sl_rc sl_cli_carry(struct sl_cli *c, struct sl_cli_plan *plan, struct sl_err *err)
{
    struct sl_home_held *held = NULL;
    struct sl_home_at at = c->at;

    at.home = plan->home;
    at.production = plan->production;
    SL_TRY(sl_cli_flush(&c->out, err)); /* that it is founded comes before what is asked now */
    SL_TRY(sl_home_hold(c->sl, &at, &held, err));
    sl_rc rc = carry(c, plan, held, err);
    sl_home_held_free(held);
    return rc;
}

/* ---- after a stop ---- */

struct left {
    struct sl_cli *cli;
    struct sl_cli_plan at[SL_CLI_PLAN_DISKS];
    unsigned count;
};

static sl_rc note_home(void *who, const struct sl_plugged_home *one, struct sl_err *err)
{
    struct left *l = who;
    const struct sl_os *os = l->cli->out.os;
    struct sl_cli_plan *plan = &l->at[l->count];
    struct stat st;

    (void)err;
    if (l->count == SL_CLI_PLAN_DISKS || strlen(one->path) > SL_PATH_MAX)
        return SL_OK;
    (void)snprintf(plan->home, sizeof plan->home, "%s", one->path);
    (void)snprintf(plan->production, sizeof plan->production, "%s", one->production);
    /* This machine's own home may know it: then it needs no kit. */
    int len = snprintf(plan->kit, sizeof plan->kit, "%s/productions/%s", l->cli->at.home,
                       one->production);
    if (len < 0 || (size_t)len >= sizeof plan->kit ||
        os->fstatat(os->self, SL_OS_CWD, plan->kit, &st) == 0)
        return SL_OK;
    (void)snprintf(plan->kit, sizeof plan->kit, "%s/%s.kit", l->cli->at.home, one->production);
    if (os->fstatat(os->self, SL_OS_CWD, plan->kit, &st) == 0)
        return SL_OK;
    l->count++;
    sl_cli_explain(
        &l->cli->out,
        _("%u. production '%s' has its key folder in '%s', and this machine has no kit for it\n"),
        l->count, sl_cli_show(one->production).text, sl_cli_show(one->path).text);
    return SL_OK;
}

static sl_rc is_left(void *who, const char *typed, struct sl_err *err)
{
    const struct left *l = who;
    unsigned which = 0;

    if (sl_cli_numbers(typed, 0, l->count, &which, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, l->count);
}

sl_rc sl_cli_carry_on(struct sl_cli *c, struct sl_cli_plan *plan, bool *ret, struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    unsigned which = 0;

    if (c->at.home == NULL)
        return SL_OK;
    struct left *l = calloc(1, sizeof *l); /* some 700 KB of paths */
    SL_TRY(sl_have(l, err));
    l->cli = c;
    sl_rc rc = sl_plugged_homes(c->sl, note_home, l, err);
    if (rc == SL_OK && l->count > 0)
        rc = sl_cli_question(
            c, _("number of the production to make a kit for (0: create a new production)"), "1",
            is_left, l, typed, err);
    if (rc == SL_OK && l->count > 0)
        (void)sl_cli_numbers(typed, 0, l->count, &which, 1);
    if (which > 0) {
        memcpy(plan->home, l->at[which - 1].home, sizeof plan->home);
        memcpy(plan->kit, l->at[which - 1].kit, sizeof plan->kit);
        memcpy(plan->production, l->at[which - 1].production, sizeof plan->production);
    }
    free(l);
    *ret = which > 0;
    return rc;
}
