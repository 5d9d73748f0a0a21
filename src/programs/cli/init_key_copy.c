/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finishes an interactive `init` without trustees: copies the home to a second disk (or has the
 * recovery phrase written down), then makes a kit for this machine.
 */
#include "cli/init_key_copy.h"

#include <safelight.h>

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/disk_kind.h"
#include "base/message.h"
#include "cli/cmd.h"
#include "cli/recovery_phrase.h"

/* A key folder needs at most 1 MB. The remaining space is for the journal entries that it
 * caches. */
#define HOME_FREE_BYTES_MIN UINT64_C(8000000)

/* ---- choosing a disk for the copy of the key folder ---- */

struct copy_disk {
    char folder[SL_PATH_MAX + 1u], physical_disk[160];
};

struct disk_menu {
    struct sl_cli *cli;
    const struct sl_cli_init_plan *plan;
    struct copy_disk disks[SL_CLI_INIT_DISKS_MAX];
    char home_disk[160]; /* the physical disk that holds the home; "": unknown */
    unsigned count;
    unsigned suggested; /* menu number of the first external disk; 0: none */
};

static bool is_path_below_folder(const char *folder, const char *path)
{
    size_t len = strlen(folder);

    return strncmp(folder, path, len) == 0 && path[len] == '/';
}

/* Explains why a disk is unsuitable, because it may be the one that the user has just plugged
 * in. */
static sl_rc offer_disk_for_key_copy(void *ctx, const struct sl_plugged *disk, struct sl_err *err)
{
    struct disk_menu *menu = ctx;
    struct sl_cli_out *o = &menu->cli->out;
    struct sl_cli_safe_text folder = sl_cli_escape(disk->folder);
    struct sl_err cause = { 0 };
    struct stat st;

    (void)err;
    if (is_path_below_folder(disk->folder, menu->plan->home) &&
        o->os->fstatat(o->os->self, SL_OS_CWD, menu->plan->home, &st) == 0) {
        (void)snprintf(menu->home_disk, sizeof menu->home_disk, "%s", disk->disk);
        sl_cli_print_wrapped_stderr(
            o, _("'%s' holds the original key folder, so the copy needs another disk\n"),
            folder.text);
    } else if (disk->card)
        sl_cli_print_wrapped_stderr(o, _("'%s' is a camera card, and will not be used\n"),
                                    folder.text);
    else if (disk->trouble[0] != '\0')
        sl_cli_print_wrapped_stderr(o, _("'%s' cannot be read, and will not be used\n"),
                                    folder.text);
    else if (disk->system_disk) {
        sl_cli_print_wrapped_stderr(
            o, _("'%s' is on this computer's own disk, so it must not hold the key"), folder.text);
        sl_cli_print_stderr(o, "\n");
    } else if (disk->keepers > 0)
        sl_cli_print_wrapped_stderr(o, _("'%s' stores footage, so it must not also hold the key\n"),
                                    folder.text);
    else if (disk->free_bytes < HOME_FREE_BYTES_MIN)
        sl_cli_print_wrapped_stderr(o, _("'%s' has too little space: only %s is free\n"),
                                    folder.text, sl_amount_format_bytes(disk->free_bytes).text);
    else if (sl_cli_init_check_writable(o->os, disk->folder, &cause) != SL_OK)
        sl_cli_print_wrapped_stderr(o, "%s\n", cause.text);
    else if (menu->count < SL_CLI_INIT_DISKS_MAX && strlen(disk->folder) <= SL_PATH_MAX) {
        struct copy_disk *item = &menu->disks[menu->count++];
        (void)snprintf(item->folder, sizeof item->folder, "%s", disk->folder);
        (void)snprintf(item->physical_disk, sizeof item->physical_disk, "%s", disk->disk);
        sl_cli_print_wrapped_stderr(o, _("%u. '%s' can hold the copy of the key folder\n"),
                                    menu->count, folder.text);
        if (!sl_cli_init_is_external(disk))
            sl_cli_print_wrapped_stderr(o, _("  warning: %s\n"),
                                        disk->built_in ? _("built into this computer")
                                                       : sl_disk_kind_no_disk_warning().text);
        else if (menu->suggested == 0)
            menu->suggested = menu->count;
    }
    return SL_OK;
}

static sl_rc validate_disk_choice(void *ctx, const char *typed, struct sl_err *err)
{
    const struct disk_menu *menu = ctx;
    unsigned choice = 0;

    if (sl_cli_parse_number_list(typed, 0, menu->count, &choice, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, menu->count);
}

static sl_rc validate_disk_label(void *ctx, const char *typed, struct sl_err *err)
{
    (void)ctx;
    if (typed[0] != '\0' && sl_cli_parse_yes(typed) == SL_CLI_ANSWER_OTHER)
        return SL_OK;
    return sl_fail(
        err, SL_E_USAGE,
        _("type the label written on that disk, not yes: this question asks for the disk's name"));
}

/* Asks for the disk's label if it looks like a partition of the home's disk or of this machine's
 * disk. Such a copy would be lost or seized together with them. */
static sl_rc confirm_disk_is_separate(struct disk_menu *menu, const struct copy_disk *disk,
                                      struct sl_err *err)
{
    struct sl_cli_out *o = &menu->cli->out;
    char typed[SL_CLI_ANSWER_BYTES], system_disk[160] = "", question[SL_CLI_ANSWER_BYTES];
    SL_AUTO_FD root = { o->os,
                        o->os->open(o->os->self, SL_OS_CWD, "/", O_RDONLY | O_DIRECTORY, 0, 0) };

    if (root.fd >= 0)
        (void)o->os->disk_names(o->os->self, root.fd, system_disk);
    if (disk->physical_disk[0] == '\0' || (strcmp(disk->physical_disk, menu->home_disk) != 0 &&
                                           strcmp(disk->physical_disk, system_disk) != 0))
        return SL_OK;
    sl_cli_print_wrapped_stderr(
        o, "%s",
        _("This machine cannot tell whether that disk is separate from its own disk and "
          "from the one with the key folder. If it is a separate disk, type the label "
          "written on it. If not, press Ctrl-C.\n"));
    (void)snprintf(question, sizeof question, _("label on the disk of '%s'"),
                   sl_cli_escape(disk->folder).text);
    return sl_cli_ask(menu->cli, question, NULL, validate_disk_label, NULL, typed, err);
}

/* Returns the menu number of the disk that the user chose earlier, or 0 if it is not listed. */
static unsigned find_planned_copy_disk_in_menu(const struct disk_menu *menu)
{
    for (unsigned i = 0; i < menu->count; i++)
        if (strcmp(menu->disks[i].folder, menu->plan->copy_disk) == 0)
            return i + 1;
    return 0;
}

/* Lists the connected disks again and again, until the user chooses one. */
static sl_rc ask_disk_for_copy(struct disk_menu *menu, bool use_planned,
                               const struct copy_disk **ret, struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES], suggestion[12];
    unsigned choice = 0;

    while (choice == 0) {
        menu->count = menu->suggested = 0;
        SL_TRY(sl_plugged_list(menu->cli->sl, offer_disk_for_key_copy, menu, err));
        SL_TRY(sl_cli_init_print_unmounted_disks(menu->cli, err));
        choice = use_planned ? find_planned_copy_disk_in_menu(menu) : 0;
        if (choice > 0)
            break;
        if (menu->count == 0) {
            SL_TRY(sl_cli_ask(menu->cli, _("plug in a second USB stick, then press Enter"), NULL,
                              NULL, NULL, typed, err));
            continue;
        }
        (void)snprintf(suggestion, sizeof suggestion, "%u", menu->suggested);
        SL_TRY(sl_cli_ask(menu->cli, _("number of the disk for the copy (0: search again)"),
                          suggestion, validate_disk_choice, menu, typed, err));
        (void)sl_cli_parse_number_list(typed, 0, menu->count, &choice, 1);
    }
    *ret = &menu->disks[choice - 1];
    return SL_OK;
}

/* ---- copying the key folder ---- */

/* If the copy fails, asks for a disk again, because another USB stick may work. */
static sl_rc copy_home_to_second_disk(struct sl_cli *c, const struct sl_cli_init_plan *plan,
                                      struct sl_key_folder_held *home, char ret[SL_KIT_PATH_BYTES],
                                      struct sl_err *err)
{
    struct disk_menu menu = { .cli = c, .plan = plan };
    const struct copy_disk *target = NULL;
    bool use_planned = plan->copy_disk[0] != '\0';

    sl_cli_print_wrapped_stderr(
        &c->out, _("\n"
                   "This key folder is the only key: if it is lost, the film is lost. It will be "
                   "copied to a second USB stick, with the same passphrase; any old stick will "
                   "do. If no port is free, unplug the first stick. Until the copy exists, this "
                   "machine gets no kit and cannot say that a card is safe to format.\n"));
    for (;;) {
        struct sl_err cause = { 0 };
        SL_TRY(ask_disk_for_copy(&menu, use_planned, &target, err));
        SL_TRY(confirm_disk_is_separate(&menu, target, err));
        sl_rc rc = sl_key_folder_held_copy(home, target->folder, ret, &cause);
        if (rc == SL_OK)
            break;
        if (rc == SL_E_CANCELLED)
            return sl_fail_from(err, rc, &cause);
        sl_cli_report_error(&c->out, &cause);
        use_planned = false;
    }
    sl_cli_print(&c->out, _("the key folder was copied to '%s', and the copy was verified\n"),
                 sl_cli_escape(ret).text);
    return sl_cli_flush(&c->out, err);
}

/* ---- writing down the recovery phrase instead of copying the key folder ---- */

static sl_rc validate_optional_yes(void *ctx, const char *typed, struct sl_err *err)
{
    (void)ctx;
    if (typed[0] == '\0' || sl_cli_parse_yes(typed) != SL_CLI_ANSWER_OTHER)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type yes, or just press Enter"));
}

/* Shows the recovery phrase to be written down, then has the user type it from the paper until it
 * is correct. */
static sl_rc guide_phrase_backup(struct sl_cli *c, struct sl_err *err)
{
    const struct sl_phrase_from terminal = { .fd = -1 };

    SL_TRY(sl_cli_recovery_show_phrase(c, NULL, err));
    SL_TRY(sl_cli_flush(&c->out, err));
    sl_cli_print_wrapped_stderr(&c->out, "%s",
                                _("\n"
                                  "Now type the recovery phrase from your paper.\n"));
    for (;;) {
        struct sl_err cause = { 0 };
        sl_rc rc = sl_phrase_test(c->sl, &c->at, &terminal, &cause);
        if (rc == SL_OK)
            break;
        if (rc != SL_E_REFUSED)
            return sl_fail_from(err, rc, &cause);
        sl_cli_report_error(&c->out, &cause);
    }
    sl_cli_print(&c->out, "%s", _("the recovery phrase on your paper is correct\n"));
    return sl_cli_flush(&c->out, err);
}

/* If a recovery record is stored, the recovery phrase can replace a second USB stick. Sets *ret if
 * the user wrote the phrase down correctly. */
static sl_rc offer_phrase_as_key_backup(struct sl_cli *c, const struct sl_cli_init_plan *plan,
                                        bool *ret, struct sl_err *err)
{
    const struct sl_key_location saved_at = c->at;
    char typed[SL_CLI_ANSWER_BYTES];

    sl_cli_print_wrapped_stderr(
        &c->out, _("\nThis key folder is the only key: if it is lost, the film is lost. "
                   "You stored a recovery record at the keepers, so a 24-word recovery "
                   "phrase can restore the key folder. You can write that phrase down "
                   "instead of making a copy on a second USB stick.\n"));
    SL_TRY(sl_cli_ask(
        c, _("type yes to write down the recovery phrase, or press Enter to make the copy"), NULL,
        validate_optional_yes, NULL, typed, err));
    if (typed[0] == '\0')
        return SL_OK;
    c->at.key_folder = plan->home;
    c->at.production = plan->production;
    sl_rc rc = guide_phrase_backup(c, err);
    c->at = saved_at;
    *ret = rc == SL_OK;
    return rc;
}

/* ---- making this machine's kit ---- */

static sl_rc make_kit_for_this_machine(struct sl_cli *c, const struct sl_cli_init_plan *plan,
                                       struct sl_err *err)
{
    struct sl_kit_make job = { .at = c->at,
                               .out = plan->kit,
                               .new_from.fd = -1,
                               .new_no_passphrase = c->at.no_passphrase,
                               .for_this_machine = true };
    struct sl_kit_made result = { 0 };

    job.at.key_folder = plan->home;
    job.at.production = plan->production;
    if (!job.new_no_passphrase)
        sl_cli_print_wrapped_stderr(
            &c->out,
            _("\nNow write down a different passphrase for this machine. Every offload asks "
              "for this passphrase, but it cannot decrypt the film. Give it "
              "the label: %s, to offload.\n"),
            sl_cli_escape(plan->production).text);
    sl_rc rc = sl_kit_make(c->sl, &job, &result, err);
    if (rc == SL_OK)
        return SL_OK;
    (void)sl_cli_flush(&c->out, NULL);
    sl_cli_print_stderr(&c->out, "%s",
                        _("\n"
                          "This machine has no kit yet, so it cannot offload. To make the kit, run "
                          "safelight init again, or run:"));
    sl_cli_init_print_kit_commands(c, plan);
    sl_cli_print_stderr(&c->out, "\n\n");
    return sl_note(err, rc, _("making the kit for this machine; the production has been created"));
}

/* Makes sure that the home is not the film's only key: copies it and sets `copy_path`, or has the
 * recovery phrase written down. */
static sl_rc back_up_key(struct sl_cli *c, const struct sl_cli_init_plan *plan,
                         struct sl_key_folder_held *home, char copy_path[SL_KIT_PATH_BYTES],
                         bool *phrase_written, struct sl_err *err)
{
    sl_rc rc = SL_OK;

    if (sl_key_folder_held_only_key(home) == SL_KEY_ELSEWHERE)
        return SL_OK;
    if (sl_key_folder_held_has_recovery_record(home) && plan->copy_disk[0] == '\0')
        rc = offer_phrase_as_key_backup(c, plan, phrase_written, err);
    if (rc == SL_OK && !*phrase_written)
        rc = copy_home_to_second_disk(c, plan, home, copy_path, err);
    if (rc != SL_E_CANCELLED)
        return rc;
    return sl_fail(
        err, rc,
        _("stopped: the production has been created, but its key folder has no copy yet\n"
          "  when you have a second USB stick, run again: safelight init"));
}

static sl_rc distribute_keys(struct sl_cli *c, struct sl_cli_init_plan *plan,
                             struct sl_key_folder_held *home, struct sl_err *err)
{
    char copy_path[SL_KIT_PATH_BYTES] = "";
    bool phrase_written = false;
    struct stat st;

    SL_TRY(back_up_key(c, plan, home, copy_path, &phrase_written, err));
    const struct sl_os *os = c->out.os;
    /* The user may have unplugged the first stick to free a port. Then the kit is made from the
     * copy. */
    if (os->fstatat(os->self, SL_OS_CWD, plan->home, &st) != 0)
        (void)snprintf(plan->home, sizeof plan->home, "%s", copy_path);
    SL_TRY(make_kit_for_this_machine(c, plan, err));
    sl_cli_print(&c->out, "%s",
                 _("This machine can now offload cards, but cannot read any footage.\n"));
    if (copy_path[0] != '\0')
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("Take the two USB sticks to two different places. Either one can decrypt "
              "the film.\n"));
    else
        sl_cli_print(&c->out,
                     _("Take the key folder '%s' to another place, away from this machine.\n"),
                     sl_cli_escape(plan->home).text);
    if (phrase_written)
        sl_cli_print_wrapped(
            &c->out, "%s",
            _("Keep the paper with the recovery phrase in a different place. With one "
              "keeper that has your recovery record, it can restore the key folder.\n"));
    sl_cli_print(&c->out, "%s", _("Then plug in a card, and run: safelight offload\n"));
    return SL_OK;
}

sl_rc sl_cli_init_distribute_keys(struct sl_cli *c, struct sl_cli_init_plan *plan,
                                  struct sl_err *err)
{
    struct sl_key_folder_held *home = NULL;
    struct sl_key_location at = c->at;

    at.key_folder = plan->home;
    at.production = plan->production;
    /* The message that the production was created must appear before the next question. */
    SL_TRY(sl_cli_flush(&c->out, err));
    SL_TRY(sl_key_folder_hold(c->sl, &at, &home, err));
    sl_rc rc = distribute_keys(c, plan, home, err);
    sl_key_folder_held_free(home);
    return rc;
}

/* ---- resuming an interrupted init ---- */

struct resume_menu {
    struct sl_cli *cli;
    struct sl_cli_init_plan plans[SL_CLI_INIT_DISKS_MAX];
    unsigned count;
};

static sl_rc list_home_if_kit_missing(void *ctx, const struct sl_plugged_key_folder *home,
                                      struct sl_err *err)
{
    struct resume_menu *menu = ctx;
    const struct sl_os *os = menu->cli->out.os;
    struct sl_cli_init_plan *plan = &menu->plans[menu->count];
    struct stat st;

    (void)err;
    if (menu->count == SL_CLI_INIT_DISKS_MAX || strlen(home->path) > SL_PATH_MAX)
        return SL_OK;
    (void)snprintf(plan->home, sizeof plan->home, "%s", home->path);
    (void)snprintf(plan->production, sizeof plan->production, "%s", home->production);
    /* No kit is needed if this machine's own home has the production. */
    int len = snprintf(plan->kit, sizeof plan->kit, "%s/productions/%s", menu->cli->at.key_folder,
                       home->production);
    if (len < 0 || (size_t)len >= sizeof plan->kit ||
        os->fstatat(os->self, SL_OS_CWD, plan->kit, &st) == 0)
        return SL_OK;
    (void)snprintf(plan->kit, sizeof plan->kit, "%s/%s.kit", menu->cli->at.key_folder,
                   home->production);
    if (os->fstatat(os->self, SL_OS_CWD, plan->kit, &st) == 0)
        return SL_OK;
    menu->count++;
    sl_cli_print_wrapped_stderr(
        &menu->cli->out,
        _("%u. production '%s' has its key folder in '%s', and this machine has no kit for it\n"),
        menu->count, sl_cli_escape(home->production).text, sl_cli_escape(home->path).text);
    return SL_OK;
}

static sl_rc validate_resume_choice(void *ctx, const char *typed, struct sl_err *err)
{
    const struct resume_menu *menu = ctx;
    unsigned choice = 0;

    if (sl_cli_parse_number_list(typed, 0, menu->count, &choice, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type a number from %u to %u"), 0u, menu->count);
}

sl_rc sl_cli_init_offer_resume(struct sl_cli *c, struct sl_cli_init_plan *plan, bool *ret,
                               struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];
    unsigned choice = 0;

    if (c->at.key_folder == NULL)
        return SL_OK;
    /* The menu has megabytes of paths, so it is not on the stack. */
    struct resume_menu *menu = calloc(1, sizeof *menu);
    SL_TRY(sl_check_alloc(menu, err));
    menu->cli = c;
    sl_rc rc = sl_plugged_key_folders(c->sl, list_home_if_kit_missing, menu, err);
    if (rc == SL_OK && menu->count > 0)
        rc = sl_cli_ask(
            c, _("number of the production to make a kit for (0: create a new production)"), "1",
            validate_resume_choice, menu, typed, err);
    if (rc == SL_OK && menu->count > 0)
        (void)sl_cli_parse_number_list(typed, 0, menu->count, &choice, 1);
    if (choice > 0) {
        memcpy(plan->home, menu->plans[choice - 1].home, sizeof plan->home);
        memcpy(plan->kit, menu->plans[choice - 1].kit, sizeof plan->kit);
        memcpy(plan->production, menu->plans[choice - 1].production, sizeof plan->production);
    }
    free(menu);
    *ret = choice > 0;
    return rc;
}
