/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the homes and kits on connected disks, and asks the user which one to use.
 */
#include "cli/find_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/sleep_inhibitor.h"

/* The homes or kits that the user can choose from. Item 0 is shown as number 1. */
struct key_menu {
    struct sl_cli *cli;
    struct {
        char path[SL_KIT_PATH_BYTES];
        /* the key folder's production; empty if the item is a kit */
        char production[SL_ALIAS_MAX + 1u];
    } * items;
    size_t capacity;
    unsigned count;
    bool lacks_passphrase; /* one of the key folders has none */
};

static void key_menu_clear(struct key_menu *menu)
{
    free(menu->items);
}
#define AUTO_KEY_MENU __attribute__((cleanup(key_menu_clear))) struct key_menu

static sl_rc add_menu_item(struct key_menu *menu, const char *path, const char *production,
                           struct sl_err *err)
{
    void *items = menu->items;

    SL_TRY(sl_array_grow(&items, menu->count, &menu->capacity, sizeof *menu->items, err));
    menu->items = items;
    (void)snprintf(menu->items[menu->count].path, sizeof menu->items[0].path, "%s", path);
    (void)snprintf(menu->items[menu->count++].production, sizeof menu->items[0].production, "%s",
                   production);
    return SL_OK;
}

static sl_rc validate_menu_choice(void *ctx, const char *typed, struct sl_err *err)
{
    const struct key_menu *menu = ctx;
    unsigned choice = 0;

    if (sl_cli_parse_number_list(typed, 1, menu->count, &choice, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type one number from 1 to %u"), menu->count);
}

/* Asks for an item's number, and returns its index. If there is only one item, it is the
 * default. */
static sl_rc ask_menu_choice(struct key_menu *menu, const char *question, unsigned *ret,
                             struct sl_err *err)
{
    char typed[SL_CLI_ANSWER_BYTES];
    unsigned choice = 1;

    SL_TRY(sl_cli_ask(menu->cli, question, menu->count == 1 ? "1" : NULL, validate_menu_choice,
                      menu, typed, err));
    (void)sl_cli_parse_number_list(typed, 1, menu->count, &choice, 1);
    *ret = choice - 1;
    return SL_OK;
}

/* ---- choosing a key folder ---- */

static sl_rc add_home_to_menu(void *ctx, const struct sl_plugged_key_folder *home,
                              struct sl_err *err)
{
    struct key_menu *menu = ctx;
    const char *production_filter = menu->cli->at.production;

    if (production_filter != NULL && strcmp(production_filter, home->production) != 0)
        return SL_OK;
    menu->lacks_passphrase |= !home->has_passphrase;
    return add_menu_item(menu, home->path, home->production, err);
}

/* A key folder may be a stranger's, but then it does not open with the user's passphrase. */
static sl_rc choose_home(struct key_menu *menu, unsigned *ret, struct sl_err *err)
{
    struct sl_cli_out *o = &menu->cli->out;

    if (menu->count == 1 && !menu->lacks_passphrase) {
        sl_cli_print_wrapped_stderr(o, _("using the key folder of production '%s', in '%s'\n"),
                                    sl_cli_escape(menu->items[0].production).text,
                                    sl_cli_escape(menu->items[0].path).text);
        *ret = 0;
        return SL_OK;
    }
    for (unsigned i = 0; i < menu->count; i++)
        sl_cli_print_wrapped_stderr(o, _("%u. the key folder of production '%s', in '%s'\n"), i + 1,
                                    sl_cli_escape(menu->items[i].production).text,
                                    sl_cli_escape(menu->items[i].path).text);
    return ask_menu_choice(
        menu,
        _("this machine cannot read any production; type the number of the key folder to "
          "use (Ctrl-C cancels)"),
        ret, err);
}

/* Recognises --home and its abbreviations. Sets *value_follows if the path is the next argument. */
static bool is_home_option(const char *arg, bool *value_follows)
{
    size_t len = strcspn(arg, "=");

    *value_follows = arg[len] == '\0';
    return len >= strlen("--ho") && len <= strlen("--home") && strncmp(arg, "--home", len) == 0;
}

/* Formats the user's command line again, with the chosen home. Returns false if it does not fit. */
static bool format_command_with_home(const struct key_menu *menu, unsigned choice, char *ret,
                                     size_t capacity)
{
    const struct sl_cli *c = menu->cli;
    char quoted[SL_SHELL_QUOTED_BYTES(SL_PATH_MAX)];
    bool value_follows = false, options_ended = false, has_many_productions = false;

    for (unsigned i = 0; i < menu->count; i++)
        has_many_productions |=
            i != choice && strcmp(menu->items[i].path, menu->items[choice].path) == 0;
    size_t used = (size_t)snprintf(ret, capacity, "safelight --home %s",
                                   sl_shell_quote(menu->items[choice].path, quoted, sizeof quoted));
    if (has_many_productions && used < capacity)
        used += (size_t)snprintf(ret + used, capacity - used, " --production %s",
                                 sl_shell_quoted(menu->items[choice].production).text);
    for (int i = -c->args_before_command; i < c->argc && used < capacity; i++) {
        if (!options_ended && is_home_option(c->argv[i], &value_follows)) {
            i += value_follows ? 1 : 0;
            continue;
        }
        options_ended |= strcmp(c->argv[i], "--") == 0;
        if (strlen(c->argv[i]) > SL_PATH_MAX)
            return false;
        used += (size_t)snprintf(ret + used, capacity - used, " %s",
                                 sl_shell_quote(c->argv[i], quoted, sizeof quoted));
    }
    return used < capacity;
}

/* Lists one command per home in the error. This replaces the menu if there is no terminal, or if
 * the user named another home with --home. */
static sl_rc fail_with_suggested_commands(const struct key_menu *menu, struct sl_err *err)
{
    char commands[sizeof err->text] = "", command[sizeof err->text];
    size_t used = 0;
    unsigned omitted = 0;

    /* 200 bytes are reserved for the error's first sentence and its last line. */
    for (unsigned i = 0; i < menu->count; i++)
        if (format_command_with_home(menu, i, command, sizeof command) &&
            used + strlen(command) + 3 < sizeof commands - 200)
            used += (size_t)snprintf(commands + used, sizeof commands - used, "\n  %s", command);
        else
            omitted++;
    if (used == 0)
        return err->rc;
    if (omitted > 0) {
        used += (size_t)snprintf(commands + used, sizeof commands - used, "\n  ");
        (void)snprintf(commands + used, sizeof commands - used, _("and %u more"), omitted);
    }
    return sl_fail(
        err, SL_E_MISSING,
        _("this key folder cannot read any production, but one on a connected disk can:%s"),
        commands);
}

/* These commands run on set, where a home that can decrypt should not be. They should use a kit. */
static bool is_on_set_command(const struct sl_cli_command *command)
{
    return strcmp(command->name, "offload") == 0 || strcmp(command->name, "send") == 0;
}

sl_rc sl_cli_retry_with_plugged_home(struct sl_cli *c, const struct sl_cli_command *command,
                                     struct sl_err *err)
{
    AUTO_KEY_MENU homes = { .cli = c };
    unsigned choice = 0;

    if (is_on_set_command(command) ||
        sl_plugged_key_folders(c->sl, add_home_to_menu, &homes, NULL) != SL_OK || homes.count == 0)
        return err->rc;
    if (c->home_given || !sl_cli_can_ask(&c->out))
        return fail_with_suggested_commands(&homes, err);
    SL_TRY(choose_home(&homes, &choice, err));
    (void)snprintf(c->home, sizeof c->home, "%s", homes.items[choice].path);
    (void)snprintf(c->production, sizeof c->production, "%s", homes.items[choice].production);
    c->at.production = c->production;
    c->at.key_folder = c->home;
    c->home_given = true; /* Suggested commands must now include --home. */
    *err = (struct sl_err){ 0 };
    return sl_cli_run_inhibiting_sleep(c, command, err);
}

/* ---- choosing a kit ---- */

static sl_rc add_kit_to_menu(void *ctx, const char *path, struct sl_err *err)
{
    struct key_menu *menu = ctx;

    SL_TRY(add_menu_item(menu, path, "", err));
    sl_cli_print_wrapped_stderr(&menu->cli->out, _("%u. the kit '%s'\n"), menu->count,
                                sl_cli_escape(path).text);
    return SL_OK;
}

sl_rc sl_cli_choose_kit(struct sl_cli *c, const char *card, char ret[SL_KIT_PATH_BYTES],
                        struct sl_err *err)
{
    AUTO_KEY_MENU kits = { .cli = c };
    unsigned choice = 0;

    sl_rc rc = sl_kit_find(c->sl, &c->at, card, ret, err);
    if (rc != SL_E_USAGE || !sl_cli_can_ask(&c->out))
        return rc;
    SL_TRY(sl_kit_list_near(c->sl, &c->at, card, add_kit_to_menu, &kits, err));
    SL_TRY(ask_menu_choice(&kits,
                           card != NULL ? _("number of the kit to use for this card")
                                        : _("number of the kit to use"),
                           &choice, err));
    (void)snprintf(ret, SL_KIT_PATH_BYTES, "%s", kits.items[choice].path);
    return SL_OK;
}

sl_rc sl_cli_use_default_kit(struct sl_cli *c, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    _Static_assert(sizeof c->found_kit == SL_KIT_PATH_BYTES, "a kit's path fits");
    if (c->home_given || c->home_from_environment || c->at.kit != NULL ||
        c->at.production != NULL || c->at.key_folder == NULL)
        return SL_OK;
    const sl_rc rc = sl_cli_choose_kit(c, NULL, c->found_kit, &cause);
    /* Programs expect the error "no-home", which the command itself then reports. */
    if (rc != SL_OK && c->out.json)
        return SL_OK;
    /* With this code, main() goes on to look for a key folder on the connected disks. */
    if (rc == SL_E_MISSING)
        (void)snprintf(cause.kind, sizeof cause.kind, "no-home");
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    if (c->found_kit[0] == '\0')
        return SL_OK;
    c->at.kit = c->found_kit;
    /* A USB stick may be a stranger's. */
    const size_t len = strlen(c->home);
    if (!c->out.json && c->out.progress != SL_CLI_PROGRESS_JSON &&
        (c->out.verbose || strncmp(c->found_kit, c->home, len) != 0 || c->found_kit[len] != '/'))
        sl_cli_print_wrapped_stderr(&c->out, _("using the kit '%s'\n"),
                                    sl_cli_escape(c->found_kit).text);
    return SL_OK;
}
