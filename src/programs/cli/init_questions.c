/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The questions of an interactive `init`: trustees, disks, names, and how many disks may be lost.
 * The cost of each choice is explained before its question.
 */
#include "cli/init_questions.h"

#include <safelight/plugged.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "base/raid_plan.h"
#include "base/user_paths.h"
#include "base/windows_paths.h"
#include "cli/cmd.h"

#define ROOM_LEAST     UINT64_C(1000000000) /* a disk with less has no room for one clip */
#define TRUSTEES_LEAST 3u /* of one or two, one arrest opens everything or blocks it for ever */
#define LOCKER         "camera"

struct disk {
    char folder[SL_PATH_MAX + 1u], beneath[160];
    char name[SL_ALIAS_MAX + 1u];
    char device[SL_ALIAS_MAX + 1u]; /* by the person's word; "": as the machine sees it */
    uint64_t free_bytes;
    bool used; /* by another production */
};

struct planning {
    struct sl_cli *cli;
    struct sl_cli_plan *plan;
    struct disk disks[SL_CLI_PLAN_DISKS];
    unsigned count;
    unsigned keepers[SL_CLI_PLAN_DISKS], keeper_count; /* their numbers, from 1 */
    unsigned stick;  /* the number of the one that is carried away; 0: none */
    unsigned second; /* of that which carries a copy of it; 0: none yet */
};

static struct disk *keeper(struct planning *p, unsigned i)
{
    return &p->disks[p->keepers[i] - 1];
}

/* ---- what is plugged in ---- */

/* A label as a name: '-' stands for every sign that a name may not have. */
static void name_disk(struct planning *p, struct disk *d)
{
    const char *slash = strrchr(d->folder, '/');
    size_t len = 0;

    for (const char *at = slash != NULL ? slash + 1 : d->folder; *at != '\0' && len < 32; at++)
        d->name[len++] = (char)(strchr(" /~=,.\\", *at) != NULL ? '-' : *at);
    d->name[len] = '\0';
    bool taken = sl_alias_check((struct sl_view){ (uint8_t *)d->name, len }, "", NULL) != SL_OK;
    for (unsigned i = 0; i < p->count; i++)
        taken |= strcmp(p->disks[i].name, d->name) == 0;
    if (taken)
        (void)snprintf(d->name, sizeof d->name, "disk-%u", p->count + 1);
}

/* Tried with a file that has no name and is gone at once. File systems that know no such file look
 * at the right to write first. */
sl_rc sl_cli_may_write(const struct sl_os *os, const char *folder, struct sl_err *err)
{
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, folder, O_TMPFILE | O_WRONLY, 0600, 0) };

    if (file.fd >= 0 || (errno != EACCES && errno != EPERM && errno != EROFS))
        return SL_OK;
    return sl_fail_errno(err, _("'%s' will not be used: it is not writable"),
                         sl_cli_show(folder).text);
}

static sl_rc note(void *who, const struct sl_plugged *one, struct sl_err *err)
{
    struct planning *p = who;
    struct sl_cli_out *o = &p->cli->out;
    struct sl_cli_shown folder = sl_cli_show(one->folder);
    struct sl_err why = { 0 };

    (void)err;
    if (one->card)
        sl_cli_explain(o, _("'%s' is a camera card, and will not be used\n"), folder.text);
    else if (one->trouble[0] != '\0')
        sl_cli_explain(o, _("'%s' cannot be read, and will not be used\n"), folder.text);
    else if (one->free_bytes < ROOM_LEAST)
        sl_cli_explain(o, _("'%s' has too little space: only %s is free\n"), folder.text,
                       sl_amount_of(one->free_bytes).text);
    else if (sl_cli_may_write(o->os, one->folder, &why) != SL_OK)
        sl_cli_explain(o, "%s\n", why.text);
    else if (p->count < SL_CLI_PLAN_DISKS && strlen(one->folder) <= SL_PATH_MAX) {
        struct disk *d = &p->disks[p->count];
        (void)snprintf(d->folder, sizeof d->folder, "%s", one->folder);
        (void)snprintf(d->beneath, sizeof d->beneath, "%s", one->disk);
        d->free_bytes = one->free_bytes;
        d->used = one->keepers > 0;
        name_disk(p, d);
        p->count++;
        sl_cli_explain(
            o, _("%u. '%s': free %s%s\n"), p->count, folder.text, sl_amount_of(d->free_bytes).text,
            d->used
                ? _("; this disk already has a production's folder, perhaps from a failed setup")
                : "");
        if (one->warning[0] != '\0')
            sl_cli_explain(o, _("  warning: %s\n"), one->warning);
    }
    return SL_OK;
}

static sl_rc note_unmounted(void *who, const struct sl_unmounted *one, struct sl_err *)
{
    sl_cli_explain(who, _("%s is plugged in, but not mounted: %s\n"),
                   sl_cli_unmounted_name(one).text, one->reason);
    return SL_OK;
}

sl_rc sl_cli_explain_unmounted(struct sl_cli *c, struct sl_err *err)
{
    return sl_plugged_unmounted(c->sl, note_unmounted, &c->out, err);
}

static sl_rc look_around(struct planning *p, struct sl_err *err)
{
    SL_TRY(sl_plugged_list(p->cli->sl, note, p, err));
    SL_TRY(sl_cli_explain_unmounted(p->cli, err));
    if (p->count == 0)
        return sl_fail(
            err, SL_E_MISSING,
            _("no connected disk can store the film\n"
              "  plug in three disks, or give other locations; see: safelight init --help"));
    if (p->count == 1)
        return sl_fail(
            err, SL_E_MISSING,
            _("only one disk is plugged in: losing it would lose the film, so no card would ever "
              "be safe to format\n"
              "  plug in two more, or give other locations; see: safelight init --help"));
    return SL_OK;
}

/* ---- trustees ---- */

static sl_rc is_trustees(void *who, const char *typed, struct sl_err *err)
{
    unsigned count = 0;

    (void)who;
    if (sl_cli_numbers(typed, 0, SL_TRUSTEES_MAX, &count, 1) == 1 &&
        (count == 0 || count >= TRUSTEES_LEAST))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type 0, or a number from %u to %u"), TRUSTEES_LEAST,
                   SL_TRUSTEES_MAX);
}

/* A file that is dragged into a terminal comes in quotes. */
static void unquote(const char *typed, char ret[SL_CLI_TYPED])
{
    typed = sl_path_from_user(typed);
    size_t len = strlen(typed);
    bool quoted = len > 2 && typed[0] == '\'' && typed[len - 1] == '\'';

    (void)snprintf(ret, SL_CLI_TYPED, "%.*s", (int)(quoted ? len - 2 : len), typed + quoted);
}

static sl_rc is_card(void *who, const char *typed, struct sl_err *err)
{
    struct planning *p = who;
    char path[SL_CLI_TYPED];
    struct sl_person_shown shown;

    unquote(typed, path);
    SL_TRY(sl_card_look(p->cli->sl, path, &shown, err));
    sl_cli_explain(&p->cli->out, _("  contact file of %s, verification code: %s\n"), shown.name,
                   shown.words);
    return SL_OK;
}

struct span {
    unsigned least, most;
};

static sl_rc is_within(void *who, const char *typed, struct sl_err *err)
{
    const struct span *s = who;
    unsigned number = 0;

    if (sl_cli_numbers(typed, s->least, s->most, &number, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), s->least, s->most);
}

static sl_rc ask_number(struct planning *p, const char *question, unsigned proposed, struct span s,
                        unsigned *ret, struct sl_err *err)
{
    char typed[SL_CLI_TYPED], shown[12];

    (void)snprintf(shown, sizeof shown, "%u", proposed);
    SL_TRY(sl_cli_question(p->cli, question, shown, is_within, &s, typed, err));
    (void)sl_cli_numbers(typed, s.least, s.most, ret, 1);
    return SL_OK;
}

static sl_rc ask_trustees(struct planning *p, struct sl_err *err)
{
    struct sl_cli_plan *plan = p->plan;
    char typed[SL_CLI_TYPED], question[80];
    unsigned count = 0;

    sl_cli_explain(&p->cli->out,
                   _("\n"
                     "With trustees, nobody can unlock the film alone, and no card is safe to "
                     "format until they have accepted. Without trustees, the key folder that can "
                     "read everything goes on a USB stick to be carried away, with a copy on a "
                     "second stick. Only a write-only kit stays on this machine.\n"));
    SL_TRY(sl_cli_question(p->cli, _("number of trustees who gave you a contact file"), "0",
                           is_trustees, NULL, typed, err));
    (void)sl_cli_numbers(typed, 0, SL_TRUSTEES_MAX, &count, 1);
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(question, sizeof question, _("contact file of trustee %u"), i + 1);
        SL_TRY(sl_cli_question(p->cli, question, NULL, is_card, p, typed, err));
        unquote(typed, plan->trustees[i]);
        plan->trustee_at[i] = plan->trustees[i];
    }
    plan->job.trustees = plan->trustee_at;
    plan->job.trustee_count = count;
    if (count == 0)
        return SL_OK;
    sl_cli_explain(&p->cli->out,
                   _("\nChoose how many trustees are needed to unlock the film. With a low number, "
                     "someone who arrests a few trustees can unlock it. With a high number, a few "
                     "arrests can block it for ever.\n"));
    return ask_number(p, _("trustees needed to unlock the film"), count / 2 + 1,
                      (struct span){ 2, count - 1 }, &plan->job.quorum, err);
}

/* ---- disks ---- */

/* The one with the least room; best one that nobody uses. */
static unsigned smallest(const struct planning *p)
{
    unsigned best = 0;

    for (unsigned i = 0; i < p->count; i++) {
        const struct disk *d = &p->disks[i], *b = &p->disks[best];
        if (i + 1 == p->stick)
            continue;
        if (best + 1 == p->stick || (b->used && !d->used) ||
            (b->used == d->used && d->free_bytes < b->free_bytes))
            best = i;
    }
    return best + 1;
}

static sl_rc ask_stick(struct planning *p, struct sl_err *err)
{
    if (p->plan->job.trustee_count > 0)
        return SL_OK;
    if (p->count == 2)
        return sl_fail(err, SL_E_MISSING,
                       _("only two disks are plugged in: they will store the film, and without "
                         "trustees you need a third for the key folder\n"
                         "  plug in one more; a small USB stick is enough"));
    return ask_number(p, _("number of the disk to carry away, which will hold the key"),
                      smallest(p), (struct span){ 1, p->count }, &p->stick, err);
}

/* With fewer disks than four, two would not be left for the film. */
static sl_rc ask_second(struct planning *p, struct sl_err *err)
{
    if (p->stick == 0 || p->count < 4)
        return SL_OK;
    do
        SL_TRY(ask_number(
            p,
            _("number of another disk for the key folder's copy (0: one that you plug in later)"),
            smallest(p), (struct span){ 0, p->count }, &p->second, err));
    while (p->second == p->stick);
    return SL_OK;
}

static sl_rc are_keepers(void *who, const char *typed, struct sl_err *err)
{
    const struct planning *p = who;
    unsigned chosen[SL_CLI_PLAN_DISKS];
    size_t count = sl_cli_numbers(typed, 1, p->count, chosen, SL_CLI_PLAN_DISKS);

    if (count < 2)
        return sl_fail(err, SL_E_USAGE,
                       _("type two or more numbers, from 1 to %u: with one disk, losing it would "
                         "lose the film"),
                       p->count);
    for (size_t i = 0; i < count; i++)
        if (chosen[i] == p->stick || chosen[i] == p->second)
            return sl_fail(err, SL_E_USAGE,
                           _("disk %u will hold the key, so it must not also store the film"),
                           chosen[i]);
    return SL_OK;
}

static sl_rc ask_keepers(struct planning *p, struct sl_err *err)
{
    char typed[SL_CLI_TYPED], proposed[4 * SL_CLI_PLAN_DISKS] = "";
    unsigned count = 0;

    for (unsigned i = 1; i <= p->count; i++) {
        size_t used = strlen(proposed);
        if (i == p->stick || i == p->second || p->disks[i - 1].used)
            continue;
        (void)snprintf(proposed + used, sizeof proposed - used, "%s%u", used > 0 ? " " : "", i);
        count++;
    }
    SL_TRY(sl_cli_question(p->cli, _("numbers of the disks that will store the film"),
                           count >= 2 ? proposed : NULL, are_keepers, p, typed, err));
    p->keeper_count = (unsigned)sl_cli_numbers(typed, 1, p->count, p->keepers, SL_CLI_PLAN_DISKS);
    for (unsigned i = 0; p->stick > 0 && i < p->keeper_count; i++)
        if (strcmp(keeper(p, i)->beneath, p->disks[p->stick - 1].beneath) == 0)
            sl_cli_explain(&p->cli->out,
                           _("'%s' may be a partition of the disk that will hold the key: anyone "
                             "who took that disk would have both the film and the key\n"),
                           sl_cli_show(keeper(p, i)->folder).text);
    return SL_OK;
}

/* ---- disks that look like one ---- */

static bool is_shared(struct planning *p, unsigned i)
{
    for (unsigned k = 0; k < p->keeper_count; k++)
        if (k != i && strcmp(keeper(p, k)->beneath, keeper(p, i)->beneath) == 0)
            return true;
    return false;
}

/* A bare yes vouches for nothing. */
static sl_rc is_device(void *who, const char *typed, struct sl_err *err)
{
    struct planning *p = who;

    SL_TRY(sl_alias_check(sl_view_of(typed), _("disk"), err));
    if (sl_cli_yes_of(typed) != SL_CLI_YES_NOT)
        return sl_fail(err, SL_E_USAGE,
                       _("type the label written on that disk, not yes: this question asks for the "
                         "disk's name"));
    for (unsigned i = 0; i < p->keeper_count; i++)
        if (strcmp(keeper(p, i)->device, typed) == 0)
            return sl_fail(err, SL_E_USAGE, _("'%s' is already the label of another disk"), typed);
    return SL_OK;
}

static sl_rc ask_devices(struct planning *p, struct sl_err *err)
{
    char typed[SL_CLI_TYPED], question[SL_CLI_TYPED];
    bool told = false;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        struct disk *d = keeper(p, i);
        if (!is_shared(p, i))
            continue;
        if (!told)
            sl_cli_explain(
                &p->cli->out,
                _("\n"
                  "This machine cannot tell some of these disks apart. They may be partitions of "
                  "one disk, and would then be lost together. For each, type the label written on "
                  "its disk. If they are the same disk, press Ctrl-C.\n"));
        told = true;
        (void)snprintf(question, sizeof question, _("label on the disk of '%s'"),
                       sl_cli_show(d->folder).text);
        SL_TRY(sl_cli_question(p->cli, question, NULL, is_device, p, typed, err));
        (void)snprintf(d->device, sizeof d->device, "%.*s", (int)SL_ALIAS_MAX, typed);
    }
    return SL_OK;
}

/* ---- names and numbers ---- */

/* The next word of a list of names; false: there is none. */
static bool next_name(struct sl_view *rest, char ret[SL_CLI_TYPED])
{
    struct sl_view word = { 0 };

    while (word.len == 0 && rest->len > 0)
        word = sl_view_until(rest, ' ');
    (void)snprintf(ret, SL_CLI_TYPED, "%.*s", (int)word.len,
                   word.len > 0 ? (const char *)word.at : "");
    return word.len > 0;
}

static sl_rc are_names(void *who, const char *typed, struct sl_err *err)
{
    const struct planning *p = who;
    struct sl_view rest = sl_view_of(typed);
    char name[SL_CLI_TYPED], other[SL_CLI_TYPED];
    unsigned count = 0;

    while (next_name(&rest, name)) {
        struct sl_view behind = rest;
        SL_TRY(sl_alias_check(sl_view_of(name), _("keeper"), err));
        while (next_name(&behind, other))
            if (strcmp(name, other) == 0)
                return sl_fail(err, SL_E_USAGE,
                               _("two keepers are called '%s': give each keeper its own name"),
                               name);
        count++;
    }
    if (count == p->keeper_count)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type %u names, one for each disk, separated by spaces"),
                   p->keeper_count);
}

static sl_rc ask_names(struct planning *p, struct sl_err *err)
{
    char typed[SL_CLI_TYPED], proposed[SL_CLI_TYPED] = "", name[SL_CLI_TYPED];

    for (unsigned i = 0; i < p->keeper_count; i++) {
        size_t used = strlen(proposed);
        (void)snprintf(proposed + used, sizeof proposed - used, "%s%s", i > 0 ? " " : "",
                       keeper(p, i)->name);
    }
    SL_TRY(sl_cli_question(p->cli, _("names for these disks"), proposed, are_names, p, typed, err));
    struct sl_view rest = sl_view_of(typed);
    for (unsigned i = 0; i < p->keeper_count && next_name(&rest, name); i++)
        (void)snprintf(keeper(p, i)->name, SL_ALIAS_MAX + 1u, "%.*s", (int)SL_ALIAS_MAX, name);
    return SL_OK;
}

static sl_rc ask_lost(struct planning *p, struct sl_err *err)
{
    unsigned all = p->keeper_count, lost = 1;
    const unsigned need = sl_proposed_need(all);

    sl_cli_explain(
        &p->cli->out, "%s",
        _("\n"
          "The more disks you can afford to lose, the more space the film takes in total:\n"));
    for (unsigned i = 1; i < all; i++)
        sl_cli_explain(&p->cli->out,
                       _("  to survive the loss of %u of the disks: %u.%u times the film's size\n"),
                       i, all / (all - i), all * 10 / (all - i) % 10);
    if (all > 2)
        sl_cli_explain(
            &p->cli->out,
            _("With %u, the film can survive a raid on the set: back up to %u disks there, and "
              "keep %u up to date in another place. With a lower number, it cannot.\n"),
            all - need, need + 1, need);
    else
        sl_cli_explain(&p->cli->out, "%s",
                       _("Each backup needs both disks, so a raid on the set would take the film. "
                         "A third disk prevents that.\n"));
    sl_cli_explain(&p->cli->out,
                   _("With %u, one disk and a key that can read the film are enough to see it. "
                     "Store them apart.\n"),
                   all - 1);
    SL_TRY(ask_number(p, _("how many disks may be lost"), all - need, (struct span){ 1, all - 1 },
                      &lost, err));
    p->plan->job.need = all - lost;
    return SL_OK;
}

/* A kit of that name would stay, and the next offload would take it. */
static sl_rc is_production(void *who, const char *typed, struct sl_err *err)
{
    const struct planning *p = who;
    const struct sl_os *os = p->cli->out.os;
    const char *here = p->cli->at.home;
    char kit[SL_PATH_MAX + SL_CLI_TYPED + 8u];
    struct stat st;

    SL_TRY(sl_alias_check(sl_view_of(typed), _("production"), err));
    SL_TRY(sl_windows_check_name(os, sl_view_of(typed), err));
    (void)snprintf(kit, sizeof kit, "%s/%s.kit", here != NULL ? here : "", typed);
    if (p->stick == 0 || os->fstatat(os->self, SL_OS_CWD, kit, &st) != 0)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("'%s' is another production's kit: type another name"),
                   sl_cli_show(kit).text);
}

/* ---- the words ---- */

static sl_rc write_words(struct planning *p, struct sl_err *err)
{
    static const char *const lockers[] = { LOCKER };
    struct sl_cli_plan *plan = p->plan;
    const char *here = p->cli->at.home;
    int len = 0;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct disk *d = keeper(p, i);
        (void)snprintf(plan->keepers[i], sizeof plan->keepers[i], "%s=%s%s%s", d->name, d->folder,
                       d->device[0] != '\0' ? ",device=" : "", d->device);
        plan->keeper_at[i] = plan->keepers[i];
    }
    plan->job.keepers = plan->keeper_at;
    plan->job.keeper_count = p->keeper_count;
    plan->job.lockers = lockers;
    plan->job.locker_count = 1;
    if (p->stick == 0)
        return SL_OK;
    if (here != NULL)
        len = snprintf(plan->kit, sizeof plan->kit, "%s/%s.kit", here, plan->production);
    int home =
        snprintf(plan->home, sizeof plan->home, "%s/safelight", p->disks[p->stick - 1].folder);
    if (p->second > 0)
        (void)snprintf(plan->second, sizeof plan->second, "%s", p->disks[p->second - 1].folder);
    if (len <= 0 || (size_t)len >= sizeof plan->kit || home < 0 ||
        (size_t)home >= sizeof plan->home)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    return SL_OK;
}

/* A word as it is typed in a shell, whole: these lines are there to be copied. */
static void tell_word(struct sl_cli_out *o, const char *option, const char *word)
{
    char typed[SL_TYPED_BYTES(SL_PATH_MAX + 2u * SL_ALIAS_MAX + 16u)];

    sl_cli_tell(o, " %s%s", option, sl_type(word, typed, sizeof typed));
}

void sl_cli_plan_tell_kit(struct sl_cli *c, const struct sl_cli_plan *plan)
{
    struct sl_cli_out *o = &c->out;

    sl_cli_tell(o, "\n  mkdir -p -m 700");
    tell_word(o, "", c->at.home);
    sl_cli_tell(o, "\n  safelight");
    tell_word(o, "--home ", plan->home);
    tell_word(o, "kit " LOCKER " --out ", plan->kit);
    tell_word(o, "--production ", plan->production);
}

static void tell_command(struct planning *p)
{
    const struct sl_cli_plan *plan = p->plan;
    const struct sl_init *job = &plan->job;
    struct sl_cli_out *o = &p->cli->out;

    sl_cli_tell(o, "%s\n  safelight",
                _("\n"
                  "The equivalent commands:"));
    if (plan->home[0] != '\0')
        tell_word(o, "--home ", plan->home);
    tell_word(o, "init ", plan->production);
    for (size_t i = 0; i < job->keeper_count; i++)
        tell_word(o, "--keeper ", job->keepers[i]);
    sl_cli_tell(o, " --need %u --locker " LOCKER, job->need);
    for (size_t i = 0; i < job->trustee_count; i++)
        tell_word(o, "--trustee ", job->trustees[i]);
    if (job->trustee_count > 0)
        sl_cli_tell(o, " --quorum %u", job->quorum);
    if (plan->second[0] != '\0') {
        sl_cli_tell(o, "\n  safelight");
        tell_word(o, "--home ", plan->home);
        tell_word(o, "home abroad --out ", plan->second);
        sl_cli_tell(o, "/safelight");
    } else if (plan->home[0] != '\0') { /* a place that is not known yet is no command */
        sl_cli_tell(o, "\n  # %s",
                    _("then copy that key folder to a second USB stick: safelight home --help"));
    }
    if (plan->home[0] != '\0')
        sl_cli_plan_tell_kit(p->cli, plan);
    sl_cli_tell(o, "\n\n");
}

sl_rc sl_cli_plan(struct sl_cli *c, struct sl_cli_plan *ret, struct sl_err *err)
{
    struct planning p = { .cli = c, .plan = ret };

    SL_TRY(look_around(&p, err));
    SL_TRY(ask_trustees(&p, err));
    SL_TRY(ask_stick(&p, err));
    SL_TRY(ask_second(&p, err));
    SL_TRY(ask_keepers(&p, err));
    SL_TRY(ask_devices(&p, err));
    SL_TRY(ask_names(&p, err));
    SL_TRY(ask_lost(&p, err));
    SL_TRY(sl_cli_question(c, _("name of the production, on this machine"), "film", is_production,
                           &p, ret->production, err));
    SL_TRY(write_words(&p, err));
    tell_command(&p);
    SL_TRY(sl_cli_last_yes(c, _("Nothing has been written yet. Type yes to create the production"),
                           err));
    for (unsigned i = 0; i < p.keeper_count && !ret->job.dry_run; i++)
        SL_TRY(sl_plugged_test(c->sl, keeper(&p, i)->folder, err));
    return SL_OK;
}
