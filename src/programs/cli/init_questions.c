/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The questions of an interactive `init`: trustees, disks, names, and how many disks may be lost.
 * The cost of each choice is explained before its question.
 */
#include "cli/init_questions.h"

#include <safelight.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/message.h"
#include "base/path_probe.h"
#include "base/raid_plan.h"
#include "base/user_paths.h"
#include "base/windows_paths.h"
#include "cli/cmd.h"

/* A disk with less free space cannot hold even one clip. */
#define FREE_BYTES_MIN UINT64_C(1000000000)
/* With one or two trustees, one arrest either unlocks everything or blocks it for ever. */
#define TRUSTEES_MIN   3u
#define DEFAULT_LOCKER "camera"

struct disk {
    char folder[SL_PATH_MAX + 1u], physical_disk[160];
    char name[SL_ALIAS_MAX + 1u];
    char device[SL_ALIAS_MAX + 1u]; /* the label that the user typed; "": the disk is detected */
    uint64_t free_bytes;
    bool in_use; /* The disk holds a keeper of another production. */
    bool external, system_disk;
    bool never_counts; /* for a verdict, because it cannot be unplugged */
};

struct planner {
    struct sl_cli *cli;
    struct sl_cli_init_plan *plan;
    struct disk disks[SL_CLI_INIT_DISKS_MAX];
    unsigned count;
    /* menu numbers of the keepers' disks, from 1 */
    unsigned keepers[SL_CLI_INIT_DISKS_MAX], keeper_count;
    unsigned key_disk;  /* menu number of the disk for the key folder; 0: none */
    unsigned copy_disk; /* menu number of the disk for the key folder's copy; 0: none yet */
};

static struct disk *keeper_disk(struct planner *p, unsigned i)
{
    return &p->disks[p->keepers[i] - 1];
}

static unsigned count_disks_for_verdict(const struct planner *p, const unsigned *numbers,
                                        size_t count)
{
    unsigned counted = 0;

    for (size_t i = 0; i < count; i++)
        counted += p->disks[numbers[i] - 1].never_counts ? 0 : 1;
    return counted;
}

/* ---- listing the connected disks ---- */

/* Derives a keeper name from the disk's label, with '-' for each character that a name may not
 * contain. Uses "disk-N" if the result is invalid or taken. */
static void derive_keeper_name_from_disk(struct planner *p, struct disk *d)
{
    const char *slash = strrchr(d->folder, '/');
    size_t len = 0;

    for (const char *at = slash != NULL ? slash + 1 : d->folder; *at != '\0' && len < 32; at++)
        d->name[len++] = (char)(strchr(" /~=,.\\", *at) != NULL ? '-' : *at);
    d->name[len] = '\0';
    bool unusable = sl_alias_check((struct sl_view){ (uint8_t *)d->name, len }, "", NULL) != SL_OK;
    for (unsigned i = 0; i < p->count; i++)
        unusable |= strcmp(p->disks[i].name, d->name) == 0;
    if (unusable)
        (void)snprintf(d->name, sizeof d->name, "disk-%u", p->count + 1);
}

/* Tests with O_TMPFILE, which leaves no file behind. This also works on file systems without
 * O_TMPFILE, because write permission is checked first. */
sl_rc sl_cli_init_check_writable(const struct sl_os *os, const char *folder, struct sl_err *err)
{
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, folder, O_TMPFILE | O_WRONLY, 0600, 0) };

    if (file.fd >= 0 || (errno != EACCES && errno != EPERM && errno != EROFS))
        return SL_OK;
    return sl_fail_errno(err, _("'%s' will not be used: it is not writable"),
                         sl_cli_escape(folder).text);
}

bool sl_cli_init_is_external(const struct sl_plugged *disk)
{
    return !disk->built_in && strcmp(disk->warning_kind, "no-disk") != 0;
}

static sl_rc add_disk_to_menu_if_usable(void *ctx, const struct sl_plugged *disk,
                                        struct sl_err *err)
{
    struct planner *p = ctx;
    struct sl_cli_out *o = &p->cli->out;
    struct sl_cli_safe_text folder = sl_cli_escape(disk->folder);
    struct sl_err cause = { 0 };

    (void)err;
    if (disk->card)
        sl_cli_print_wrapped_stderr(o, _("'%s' is a camera card, and will not be used\n"),
                                    folder.text);
    else if (disk->trouble[0] != '\0')
        sl_cli_print_wrapped_stderr(o, _("'%s' cannot be read, and will not be used\n"),
                                    folder.text);
    else if (disk->free_bytes < FREE_BYTES_MIN)
        sl_cli_print_wrapped_stderr(o, _("'%s' has too little space: only %s is free\n"),
                                    folder.text, sl_amount_format_bytes(disk->free_bytes).text);
    else if (sl_cli_init_check_writable(o->os, disk->folder, &cause) != SL_OK)
        sl_cli_print_wrapped_stderr(o, "%s\n", cause.text);
    else if (p->count < SL_CLI_INIT_DISKS_MAX && strlen(disk->folder) <= SL_PATH_MAX) {
        struct disk *d = &p->disks[p->count];
        (void)snprintf(d->folder, sizeof d->folder, "%s", disk->folder);
        (void)snprintf(d->physical_disk, sizeof d->physical_disk, "%s", disk->disk);
        d->free_bytes = disk->free_bytes;
        d->in_use = disk->keepers > 0;
        d->external = sl_cli_init_is_external(disk);
        d->system_disk = disk->system_disk;
        d->never_counts = sl_disk_kind_never_counts(o->os, disk->folder);
        derive_keeper_name_from_disk(p, d);
        p->count++;
        sl_cli_print_wrapped_stderr(
            o, _("%u. '%s': free %s%s\n"), p->count, folder.text,
            sl_amount_format_bytes(d->free_bytes).text,
            d->in_use
                ? _("; this disk already has a production's folder, perhaps from a failed setup")
                : "");
        if (disk->built_in)
            sl_cli_print_wrapped_stderr(o, "  %s\n", _("built into this computer"));
        if (d->never_counts)
            sl_cli_print_wrapped_stderr(o, _("  warning: %s\n"),
                                        sl_disk_kind_never_counts_warning().text);
        if (disk->warning[0] != '\0')
            sl_cli_print_wrapped_stderr(o, _("  warning: %s\n"), disk->warning);
    }
    return SL_OK;
}

static sl_rc print_unmounted_disk(void *ctx, const struct sl_unmounted *disk, struct sl_err *)
{
    sl_cli_print_wrapped_stderr(ctx, _("%s is plugged in, but not mounted: %s\n"),
                                sl_cli_describe_unmounted_disk(disk).text, disk->reason);
    return SL_OK;
}

sl_rc sl_cli_init_print_unmounted_disks(struct sl_cli *c, struct sl_err *err)
{
    return sl_plugged_unmounted(c->sl, print_unmounted_disk, &c->out, err);
}

static sl_rc find_enough_disks(struct planner *p, struct sl_err *err)
{
    SL_TRY(sl_plugged_list(p->cli->sl, add_disk_to_menu_if_usable, p, err));
    SL_TRY(sl_cli_init_print_unmounted_disks(p->cli, err));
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

/* ---- asking for the trustees ---- */

static sl_rc validate_trustee_count(void *ctx, const char *typed, struct sl_err *err)
{
    unsigned count = 0;

    (void)ctx;
    if (sl_cli_parse_number_list(typed, 0, SL_TRUSTEES_MAX, &count, 1) == 1 &&
        (count == 0 || count >= TRUSTEES_MIN))
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type 0, or a number from %u to %u"), TRUSTEES_MIN,
                   SL_TRUSTEES_MAX);
}

/* A terminal puts quotes around the path of a file that is dragged into it. */
static void unquote_path(const char *typed, char ret[SL_CLI_ANSWER_BYTES])
{
    typed = sl_user_path_to_internal(typed);
    size_t len = strlen(typed);
    bool quoted = len > 2 && typed[0] == '\'' && typed[len - 1] == '\'';

    (void)snprintf(ret, SL_CLI_ANSWER_BYTES, "%.*s", (int)(quoted ? len - 2 : len), typed + quoted);
}

static sl_rc validate_contact_file(void *ctx, const char *typed, struct sl_err *err)
{
    struct planner *p = ctx;
    char path[SL_CLI_ANSWER_BYTES];
    char numbers[SL_CODE_TEXT];
    struct sl_contact_shown contact;

    unquote_path(typed, path);
    SL_TRY(sl_contact_read_file(p->cli->sl, path, &contact, err));
    sl_cli_print_wrapped_stderr(&p->cli->out, _("  contact file of %s, verification code: %s\n"),
                                contact.person.name, contact.person.code);
    sl_code_as_numbers(contact.person.code, numbers);
    sl_cli_print_wrapped_stderr(&p->cli->out, _("    in numbers: %s\n"), numbers);
    return SL_OK;
}

struct range {
    unsigned min, max;
};

static sl_rc validate_number_in_range(void *ctx, const char *typed, struct sl_err *err)
{
    const struct range *range = ctx;
    unsigned number = 0;

    if (sl_cli_parse_number_list(typed, range->min, range->max, &number, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), range->min, range->max);
}

static sl_rc ask_number(struct planner *p, const char *question, unsigned suggestion,
                        struct range range, unsigned *ret, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], suggestion_text[12];

    (void)snprintf(suggestion_text, sizeof suggestion_text, "%u", suggestion);
    SL_TRY(sl_cli_ask(p->cli, question, suggestion_text, validate_number_in_range, &range, typed,
                      err));
    (void)sl_cli_parse_number_list(typed, range.min, range.max, ret, 1);
    return SL_OK;
}

static sl_rc ask_trustee_settings(struct planner *p, struct sl_err *err)
{
    struct sl_cli_init_plan *plan = p->plan;
    char typed[SL_CLI_ANSWER_BYTES], question[80];
    unsigned count = 0;

    sl_cli_print_wrapped_stderr(
        &p->cli->out,
        _("\n"
          "With trustees, nobody can unlock the film alone, and no card is safe to "
          "format until they have accepted. Without trustees, the key folder that can "
          "read everything goes on a USB stick to be carried away, with a copy on a "
          "second stick. Only a write-only kit stays on this machine.\n"));
    SL_TRY(sl_cli_ask(p->cli, _("number of trustees who gave you a contact file"), "0",
                      validate_trustee_count, NULL, typed, err));
    (void)sl_cli_parse_number_list(typed, 0, SL_TRUSTEES_MAX, &count, 1);
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(question, sizeof question, _("contact file of trustee %u"), i + 1);
        SL_TRY(sl_cli_ask(p->cli, question, NULL, validate_contact_file, p, typed, err));
        unquote_path(typed, plan->trustees[i]);
        plan->trustee_args[i] = plan->trustees[i];
    }
    plan->job.trustees = plan->trustee_args;
    plan->job.trustee_count = count;
    if (count == 0)
        return SL_OK;
    sl_cli_print_wrapped_stderr(
        &p->cli->out,
        _("\nChoose how many trustees are needed to unlock the film. With a low number, "
          "someone who arrests a few trustees can unlock it. With a high number, a few "
          "arrests can block it for ever.\n"));
    return ask_number(p, _("trustees needed to unlock the film"), count / 2 + 1,
                      (struct range){ 2, count - 1 }, &plan->job.quorum, err);
}

/* ---- asking what each disk is for ---- */

/* Returns the menu number of the external disk with the least free space, apart from the key's
 * disk, or 0. Prefers disks that no other production uses. */
static unsigned suggest_disk_for_key_folder(const struct planner *p)
{
    const struct disk *best = NULL;
    unsigned candidates = 0;

    for (unsigned i = 0; i < p->count; i++) {
        const struct disk *d = &p->disks[i];
        if (i + 1 == p->key_disk || !d->external)
            continue;
        candidates++;
        if (best == NULL || (best->in_use && !d->in_use) ||
            (best->in_use == d->in_use && d->free_bytes < best->free_bytes))
            best = d;
    }
    /* The copy can be made later, so it leaves two external disks for the footage. */
    return best == NULL || (p->key_disk > 0 && candidates < 3) ? 0
                                                               : (unsigned)(best - p->disks) + 1;
}

static sl_rc validate_key_disk(void *ctx, const char *typed, struct sl_err *err)
{
    const struct planner *p = ctx;
    const unsigned min = p->key_disk == 0 ? 1 : 0;
    unsigned number = 0;

    if (sl_cli_parse_number_list(typed, min, p->count, &number, 1) != 1)
        return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), min, p->count);
    if (number > 0 && p->disks[number - 1].system_disk)
        return sl_fail(err, SL_E_USAGE,
                       _("'%s' is on this computer's own disk, so it must not hold the key"),
                       sl_cli_escape(p->disks[number - 1].folder).text);
    return SL_OK;
}

static sl_rc ask_disk_for_key_folder(struct planner *p, const char *question, unsigned *ret,
                                     struct sl_err *err)
{
    const unsigned number = suggest_disk_for_key_folder(p);
    char typed[SL_CLI_ANSWER_BYTES], suggestion[12];

    (void)snprintf(suggestion, sizeof suggestion, "%u", number);
    SL_TRY(sl_cli_ask(p->cli, question, number > 0 || p->key_disk > 0 ? suggestion : NULL,
                      validate_key_disk, p, typed, err));
    (void)sl_cli_parse_number_list(typed, 0, p->count, ret, 1);
    return SL_OK;
}

static sl_rc ask_which_disk_holds_key(struct planner *p, struct sl_err *err)
{
    if (p->plan->job.trustee_count > 0)
        return SL_OK;
    if (p->count == 2)
        return sl_fail(err, SL_E_MISSING,
                       _("only two disks are plugged in: they will store the film, and without "
                         "trustees you need a third for the key folder\n"
                         "  plug in one more; a small USB stick is enough"));
    return ask_disk_for_key_folder(
        p, _("number of the disk to carry away, which will hold the key"), &p->key_disk, err);
}

/* Skips the question with fewer than four disks, because two must remain for the footage. */
static sl_rc ask_key_copy_disk(struct planner *p, struct sl_err *err)
{
    if (p->key_disk == 0 || p->count < 4)
        return SL_OK;
    do
        SL_TRY(ask_disk_for_key_folder(
            p,
            _("number of another disk for the key folder's copy (0: one that you plug in later)"),
            &p->copy_disk, err));
    while (p->copy_disk == p->key_disk);
    return SL_OK;
}

static sl_rc fail_too_few_external_disks(sl_rc rc, struct sl_err *err)
{
    return sl_fail(err, rc,
                   _("the film needs at least two disks that can be unplugged, or no card would "
                     "ever be safe to format"));
}

static sl_rc validate_keeper_disks(void *ctx, const char *typed, struct sl_err *err)
{
    const struct planner *p = ctx;
    unsigned chosen[SL_CLI_INIT_DISKS_MAX];
    size_t count = sl_cli_parse_number_list(typed, 1, p->count, chosen, SL_CLI_INIT_DISKS_MAX);

    if (count < 2)
        return sl_fail(err, SL_E_USAGE,
                       _("type two or more numbers, from 1 to %u: with one disk, losing it would "
                         "lose the film"),
                       p->count);
    for (size_t i = 0; i < count; i++)
        if (chosen[i] == p->key_disk || chosen[i] == p->copy_disk)
            return sl_fail(err, SL_E_USAGE,
                           _("disk %u will hold the key, so it must not also store the film"),
                           chosen[i]);
    if (count_disks_for_verdict(p, chosen, count) < 2)
        return fail_too_few_external_disks(SL_E_USAGE, err);
    return SL_OK;
}

static sl_rc ask_keeper_disks(struct planner *p, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], suggestion[4 * SL_CLI_INIT_DISKS_MAX] = "";
    unsigned count = 0, counted = 0;

    for (unsigned i = 1; i <= p->count; i++) {
        size_t used = strlen(suggestion);
        if (i == p->key_disk || i == p->copy_disk)
            continue;
        counted += count_disks_for_verdict(p, &i, 1);
        if (p->disks[i - 1].in_use || !p->disks[i - 1].external)
            continue;
        (void)snprintf(suggestion + used, sizeof suggestion - used, "%s%u", used > 0 ? " " : "", i);
        count++;
    }
    if (counted < 2)
        return fail_too_few_external_disks(SL_E_MISSING, err);
    SL_TRY(sl_cli_ask(p->cli, _("numbers of the disks that will store the film"),
                      count >= 2 ? suggestion : NULL, validate_keeper_disks, p, typed, err));
    p->keeper_count =
        (unsigned)sl_cli_parse_number_list(typed, 1, p->count, p->keepers, SL_CLI_INIT_DISKS_MAX);
    for (unsigned i = 0; p->key_disk > 0 && i < p->keeper_count; i++)
        if (strcmp(keeper_disk(p, i)->physical_disk, p->disks[p->key_disk - 1].physical_disk) == 0)
            sl_cli_print_wrapped_stderr(
                &p->cli->out,
                _("'%s' may be a partition of the disk that will hold the key: anyone "
                  "who took that disk would have both the film and the key\n"),
                sl_cli_escape(keeper_disk(p, i)->folder).text);
    return SL_OK;
}

/* ---- asking for labels of keepers that seem to be on the same physical disk ---- */

static bool shares_physical_disk(struct planner *p, unsigned keeper_index)
{
    for (unsigned k = 0; k < p->keeper_count; k++)
        if (k != keeper_index && strcmp(keeper_disk(p, k)->physical_disk,
                                        keeper_disk(p, keeper_index)->physical_disk) == 0)
            return true;
    return false;
}

/* Refuses "yes" as a label: it does not show that the user has looked at the disk. */
static sl_rc validate_disk_label(void *ctx, const char *typed, struct sl_err *err)
{
    struct planner *p = ctx;

    SL_TRY(sl_alias_check(sl_view_of(typed), _("disk"), err));
    if (sl_cli_parse_yes(typed) != SL_CLI_ANSWER_OTHER)
        return sl_fail(err, SL_E_USAGE,
                       _("type the label written on that disk, not yes: this question asks for the "
                         "disk's name"));
    for (unsigned i = 0; i < p->keeper_count; i++)
        if (strcmp(keeper_disk(p, i)->device, typed) == 0)
            return sl_fail(err, SL_E_USAGE, _("'%s' is already the label of another disk"), typed);
    return SL_OK;
}

static sl_rc ask_labels_of_ambiguous_disks(struct planner *p, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], question[SL_CLI_ANSWER_BYTES];
    bool explained = false;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        struct disk *d = keeper_disk(p, i);
        if (!shares_physical_disk(p, i))
            continue;
        if (!explained)
            sl_cli_print_wrapped_stderr(
                &p->cli->out,
                _("\n"
                  "This machine cannot tell some of these disks apart. They may be partitions of "
                  "one disk, and would then be lost together. For each, type the label written on "
                  "its disk. If they are the same disk, press Ctrl-C.\n"));
        explained = true;
        (void)snprintf(question, sizeof question, _("label on the disk of '%s'"),
                       sl_cli_escape(d->folder).text);
        SL_TRY(sl_cli_ask(p->cli, question, NULL, validate_disk_label, p, typed, err));
        (void)snprintf(d->device, sizeof d->device, "%.*s", (int)SL_ALIAS_MAX, typed);
    }
    return SL_OK;
}

/* ---- asking for names and redundancy ---- */

/* Reads the next name from a space-separated list. Returns false at the end. */
static bool read_next_name(struct sl_view *rest, char ret[SL_CLI_ANSWER_BYTES])
{
    struct sl_view name = { 0 };

    while (name.len == 0 && rest->len > 0)
        name = sl_view_until(rest, ' ');
    (void)snprintf(ret, SL_CLI_ANSWER_BYTES, "%.*s", (int)name.len,
                   name.len > 0 ? (const char *)name.at : "");
    return name.len > 0;
}

static sl_rc validate_keeper_names(void *ctx, const char *typed, struct sl_err *err)
{
    const struct planner *p = ctx;
    struct sl_view rest = sl_view_of(typed);
    char name[SL_CLI_ANSWER_BYTES], other[SL_CLI_ANSWER_BYTES];
    unsigned count = 0;

    while (read_next_name(&rest, name)) {
        struct sl_view later_names = rest;
        SL_TRY(sl_alias_check(sl_view_of(name), _("keeper"), err));
        while (read_next_name(&later_names, other))
            if (strcmp(name, other) == 0)
                return sl_fail_as(err, SL_E_USAGE, SL_TAG("name-taken", .name = name),
                                  _("two keepers are called '%s': give each keeper its own name"),
                                  name);
        count++;
    }
    if (count == p->keeper_count)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type %u names, one for each disk, separated by spaces"),
                   p->keeper_count);
}

static sl_rc ask_keeper_names(struct planner *p, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], suggestion[SL_CLI_ANSWER_BYTES] = "",
                                     name[SL_CLI_ANSWER_BYTES];

    for (unsigned i = 0; i < p->keeper_count; i++) {
        size_t used = strlen(suggestion);
        (void)snprintf(suggestion + used, sizeof suggestion - used, "%s%s", i > 0 ? " " : "",
                       keeper_disk(p, i)->name);
    }
    SL_TRY(sl_cli_ask(p->cli, _("names for these disks"), suggestion, validate_keeper_names, p,
                      typed, err));
    struct sl_view rest = sl_view_of(typed);
    for (unsigned i = 0; i < p->keeper_count && read_next_name(&rest, name); i++)
        (void)snprintf(keeper_disk(p, i)->name, SL_ALIAS_MAX + 1u, "%.*s", (int)SL_ALIAS_MAX, name);
    return SL_OK;
}

static sl_rc ask_tolerated_disk_losses(struct planner *p, struct sl_err *err)
{
    unsigned total = p->keeper_count, lost = 1;
    const unsigned counted = count_disks_for_verdict(p, p->keepers, total);
    const unsigned need = sl_raid_propose_keepers_needed(counted);
    const unsigned min_lost = total - counted + 1; /* A verdict needs k + 1 disks that count. */

    sl_cli_print_wrapped_stderr(
        &p->cli->out, "%s",
        _("\n"
          "The more disks you can afford to lose, the more space the film takes in total:\n"));
    for (unsigned i = min_lost; i < total; i++)
        sl_cli_print_wrapped_stderr(
            &p->cli->out,
            _("  to survive the loss of %u of the disks: %u.%u times the film's size\n"), i,
            total / (total - i), total * 10 / (total - i) % 10);
    if (counted > 2)
        sl_cli_print_wrapped_stderr(
            &p->cli->out,
            _("With %u, the film can survive a raid on the set: back up to %u disks there, and "
              "keep %u up to date in another place. With a lower number, it cannot.\n"),
            total - need, need + 1, need);
    else
        sl_cli_print_wrapped_stderr(
            &p->cli->out, "%s",
            _("Each backup needs both disks, so a raid on the set would take the film. "
              "A third disk prevents that.\n"));
    sl_cli_print_wrapped_stderr(
        &p->cli->out,
        _("With %u, one disk and a key that can read the film are enough to see it. "
          "Store them apart.\n"),
        total - 1);
    SL_TRY(ask_number(p, _("how many disks may be lost"), total - need,
                      (struct range){ min_lost, total - 1 }, &lost, err));
    p->plan->job.need = total - lost;
    return SL_OK;
}

/* Refuses a name for which a kit already exists here: that kit would remain, and the next offload
 * would use it. */
static sl_rc validate_production_name(void *ctx, const char *typed, struct sl_err *err)
{
    const struct planner *p = ctx;
    const struct sl_os *os = p->cli->out.os;
    const char *local_home = p->cli->at.key_folder;
    char kit[SL_PATH_MAX + SL_CLI_ANSWER_BYTES + 8u];
    bool exists = false;

    SL_TRY(sl_alias_check(sl_view_of(typed), _("production"), err));
    SL_TRY(sl_windows_check_name(os, sl_view_of(typed), err));
    (void)snprintf(kit, sizeof kit, "%s/%s.kit", local_home != NULL ? local_home : "", typed);
    if (p->key_disk != 0)
        SL_TRY(sl_path_exists(os, SL_OS_CWD, kit, &exists, err));
    if (!exists)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("'%s' is another production's kit: type another name"),
                   sl_cli_escape(kit).text);
}

/* ---- turning the user's answers into the arguments of `init` ---- */

static sl_rc build_init_args(struct planner *p, struct sl_err *err)
{
    static const char *const lockers[] = { DEFAULT_LOCKER };
    struct sl_cli_init_plan *plan = p->plan;
    const char *local_home = p->cli->at.key_folder;
    int kit_len = 0;

    for (unsigned i = 0; i < p->keeper_count; i++) {
        const struct disk *d = keeper_disk(p, i);
        (void)snprintf(plan->keepers[i], sizeof plan->keepers[i], "%s=%s%s%s", d->name, d->folder,
                       d->device[0] != '\0' ? ",device=" : "", d->device);
        plan->keeper_args[i] = plan->keepers[i];
    }
    plan->job.keepers = plan->keeper_args;
    plan->job.keeper_count = p->keeper_count;
    plan->job.lockers = lockers;
    plan->job.locker_count = 1;
    if (p->key_disk == 0)
        return SL_OK;
    if (local_home != NULL)
        kit_len = snprintf(plan->kit, sizeof plan->kit, "%s/%s.kit", local_home, plan->production);
    int home_len =
        snprintf(plan->home, sizeof plan->home, "%s/safelight", p->disks[p->key_disk - 1].folder);
    if (p->copy_disk > 0)
        (void)snprintf(plan->copy_disk, sizeof plan->copy_disk, "%s",
                       p->disks[p->copy_disk - 1].folder);
    if (kit_len <= 0 || (size_t)kit_len >= sizeof plan->kit || home_len < 0 ||
        (size_t)home_len >= sizeof plan->home)
        return sl_fail(err, SL_E_USAGE,
                       _("no key folder (home) was given: use --home DIR or set SAFELIGHT_HOME"));
    return SL_OK;
}

/* Prints an argument, quoted for the shell and never shortened, because users copy these lines. */
static void print_quoted_arg(struct sl_cli_out *o, const char *option, const char *value)
{
    char quoted[SL_SHELL_QUOTED_BYTES(SL_PATH_MAX + 2u * SL_ALIAS_MAX + 16u)];

    sl_cli_print_stderr(o, " %s%s", option, sl_shell_quote(value, quoted, sizeof quoted));
}

void sl_cli_init_print_kit_commands(struct sl_cli *c, const struct sl_cli_init_plan *plan)
{
    struct sl_cli_out *o = &c->out;

    sl_cli_print_stderr(o, "\n  mkdir -p -m 700");
    print_quoted_arg(o, "", c->at.key_folder);
    sl_cli_print_stderr(o, "\n  safelight");
    print_quoted_arg(o, "--home ", plan->home);
    print_quoted_arg(o, "kit " DEFAULT_LOCKER " --out ", plan->kit);
    print_quoted_arg(o, "--production ", plan->production);
}

static void print_equivalent_commands(struct planner *p)
{
    const struct sl_cli_init_plan *plan = p->plan;
    const struct sl_init *job = &plan->job;
    struct sl_cli_out *o = &p->cli->out;

    sl_cli_print_stderr(o, "%s\n  safelight",
                        _("\n"
                          "The equivalent commands:"));
    if (plan->home[0] != '\0')
        print_quoted_arg(o, "--home ", plan->home);
    print_quoted_arg(o, "init ", plan->production);
    for (size_t i = 0; i < job->keeper_count; i++)
        print_quoted_arg(o, "--keeper ", job->keepers[i]);
    sl_cli_print_stderr(o, " --need %u --locker " DEFAULT_LOCKER, job->need);
    for (size_t i = 0; i < job->trustee_count; i++)
        print_quoted_arg(o, "--trustee ", job->trustees[i]);
    if (job->trustee_count > 0)
        sl_cli_print_stderr(o, " --quorum %u", job->quorum);
    if (plan->copy_disk[0] != '\0') {
        sl_cli_print_stderr(o, "\n  safelight");
        print_quoted_arg(o, "--home ", plan->home);
        print_quoted_arg(o, "home abroad --out ", plan->copy_disk);
        sl_cli_print_stderr(o, "/safelight");
    } else if (plan->home[0] != '\0') {
        /* The copy's disk is not known yet, so a hint replaces the command. */
        sl_cli_print_stderr(
            o, "\n  # %s",
            _("then copy that key folder to a second USB stick: safelight home --help"));
    }
    if (plan->home[0] != '\0')
        sl_cli_init_print_kit_commands(p->cli, plan);
    sl_cli_print_stderr(o, "\n\n");
}

sl_rc sl_cli_init_ask_plan(struct sl_cli *c, struct sl_cli_init_plan *ret, struct sl_err *err)
{
    struct planner p = { .cli = c, .plan = ret };

    SL_TRY(find_enough_disks(&p, err));
    SL_TRY(ask_trustee_settings(&p, err));
    SL_TRY(ask_which_disk_holds_key(&p, err));
    SL_TRY(ask_key_copy_disk(&p, err));
    SL_TRY(ask_keeper_disks(&p, err));
    SL_TRY(ask_labels_of_ambiguous_disks(&p, err));
    SL_TRY(ask_keeper_names(&p, err));
    SL_TRY(ask_tolerated_disk_losses(&p, err));
    SL_TRY(sl_cli_ask(c, _("name of the production, on this machine"), "film",
                      validate_production_name, &p, ret->production, err));
    SL_TRY(build_init_args(&p, err));
    print_equivalent_commands(&p);
    SL_TRY(sl_cli_require_short_yes(
        c, _("Nothing has been written yet. Type yes to create the production"), err));
    for (unsigned i = 0; i < p.keeper_count && !ret->job.dry_run; i++)
        SL_TRY(sl_plugged_test(c->sl, keeper_disk(&p, i)->folder, err));
    return SL_OK;
}
