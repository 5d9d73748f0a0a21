/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the homes and kits on connected disks, and asks the user which one to use.
 */
#include "cli/find_keys.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

#define MOST 9u /* that are listed */

struct listed { /* in the order of their numbers */
    struct sl_cli *cli;
    struct {
        char path[SL_KIT_PATH_BYTES];
        char production[SL_ALIAS_MAX + 1u]; /* of homes */
    } at[MOST];
    unsigned count;
};

static bool add(struct listed *l, const char *path, const char *production)
{
    if (l->count == MOST || strlen(path) >= sizeof l->at[0].path)
        return false;
    (void)snprintf(l->at[l->count].path, sizeof l->at[0].path, "%s", path);
    (void)snprintf(l->at[l->count++].production, sizeof l->at[0].production, "%s", production);
    return true;
}

static sl_rc is_one_of(void *who, const char *typed, struct sl_err *err)
{
    const struct listed *l = who;
    unsigned which = 0;

    if (sl_cli_numbers(typed, 1, l->count, &which, 1) == 1)
        return SL_OK;
    return sl_fail(err, SL_E_USAGE, _("type one number from 1 to %u"), l->count);
}

/* The only one is proposed. */
static sl_rc choose(struct listed *l, const char *question, unsigned *ret, struct sl_err *err)
{
    char typed[SL_CLI_TYPED];
    unsigned which = 1;

    SL_TRY(sl_cli_question(l->cli, question, l->count == 1 ? "1" : NULL, is_one_of, l, typed, err));
    (void)sl_cli_numbers(typed, 1, l->count, &which, 1);
    *ret = which - 1;
    return SL_OK;
}

/* ---- homes ---- */

static sl_rc note_home(void *who, const struct sl_plugged_home *one, struct sl_err *err)
{
    struct listed *l = who;
    const char *only = l->cli->at.production;

    (void)err;
    if (only != NULL && strcmp(only, one->production) != 0)
        return SL_OK;
    if (add(l, one->path, one->production) && sl_cli_can_ask(&l->cli->out) && !l->cli->home_said)
        sl_cli_explain(&l->cli->out, _("%u. the key folder of production '%s', in '%s'\n"),
                       l->count, sl_cli_show(one->production).text, sl_cli_show(one->path).text);
    return SL_OK;
}

/* --home, however short; its folder may be the next word. */
static bool names_home(const char *word, bool *next)
{
    size_t len = strcspn(word, "=");

    *next = word[len] == '\0';
    return len >= strlen("--ho") && len <= strlen("--home") && strncmp(word, "--home", len) == 0;
}

/* What was typed, with another home. False: it is too long to be said whole. */
static bool write_command(const struct listed *l, unsigned which, char *ret, size_t room)
{
    const struct sl_cli *c = l->cli;
    char typed[SL_TYPED_BYTES(SL_PATH_MAX)];
    bool next = false, words = false, several = false;

    for (unsigned i = 0; i < l->count; i++)
        several |= i != which && strcmp(l->at[i].path, l->at[which].path) == 0;
    size_t used = (size_t)snprintf(ret, room, "safelight --home %s",
                                   sl_type(l->at[which].path, typed, sizeof typed));
    if (several && used < room)
        used += (size_t)snprintf(ret + used, room - used, " --production %s",
                                 sl_typed(l->at[which].production).text);
    for (int i = -c->before; i < c->argc && used < room; i++) {
        if (!words && names_home(c->argv[i], &next)) {
            i += next ? 1 : 0;
            continue;
        }
        words |= strcmp(c->argv[i], "--") == 0;
        if (strlen(c->argv[i]) > SL_PATH_MAX)
            return false;
        used += (size_t)snprintf(ret + used, room - used, " %s",
                                 sl_type(c->argv[i], typed, sizeof typed));
    }
    return used < room;
}

/* Nobody can be asked, or somebody named another home. */
static sl_rc say_commands(const struct listed *l, struct sl_err *err)
{
    char all[sizeof err->text] = "", one[sizeof err->text];
    size_t used = 0;

    for (unsigned i = 0; i < l->count; i++)
        if (write_command(l, i, one, sizeof one) &&
            used + strlen(one) + 3 < sizeof all - 160) /* the sentence before it */
            used += (size_t)snprintf(all + used, sizeof all - used, "\n  %s", one);
    if (used == 0)
        return err->rc;
    return sl_fail(
        err, SL_E_MISSING,
        _("this key folder cannot read any production, but one on a connected disk can:%s"), all);
}

/* These are typed on set, where no home that reads belongs: they want a kit. */
static bool writes(const struct sl_cli_verb *verb)
{
    return strcmp(verb->name, "offload") == 0 || strcmp(verb->name, "send") == 0;
}

sl_rc sl_cli_elsewhere(struct sl_cli *c, const struct sl_cli_verb *verb, struct sl_err *err)
{
    struct listed homes = { .cli = c };
    unsigned which = 0;

    if (writes(verb) || sl_plugged_homes(c->sl, note_home, &homes, NULL) != SL_OK ||
        homes.count == 0)
        return err->rc;
    if (c->home_said || !sl_cli_can_ask(&c->out))
        return say_commands(&homes, err);
    SL_TRY(choose(&homes,
                  _("this machine cannot read any production; type the number of the key folder to "
                    "use (Ctrl-C cancels)"),
                  &which, err));
    (void)snprintf(c->home, sizeof c->home, "%s", homes.at[which].path);
    (void)snprintf(c->production, sizeof c->production, "%s", homes.at[which].production);
    c->at.production = c->production;
    c->at.home = c->home;
    c->home_said = true; /* commands that are printed name it */
    *err = (struct sl_err){ 0 };
    return verb->run(c, err);
}

/* ---- kits ---- */

static sl_rc note_kit(void *who, const char *path, struct sl_err *err)
{
    struct listed *l = who;

    (void)err;
    if (add(l, path, ""))
        sl_cli_explain(&l->cli->out, _("%u. the kit '%s'\n"), l->count, sl_cli_show(path).text);
    return SL_OK;
}

sl_rc sl_cli_find_kit(struct sl_cli *c, const char *card, char ret[SL_KIT_PATH_BYTES],
                      struct sl_err *err)
{
    struct listed kits = { .cli = c };
    unsigned which = 0;

    sl_rc rc = sl_kit_find(c->sl, &c->at, card, ret, err);
    if (rc != SL_E_USAGE || !sl_cli_can_ask(&c->out))
        return rc;
    SL_TRY(sl_kit_list_near(c->sl, &c->at, card, note_kit, &kits, err));
    SL_TRY(choose(&kits, _("number of the kit to use for this card"), &which, err));
    (void)snprintf(ret, SL_KIT_PATH_BYTES, "%s", kits.at[which].path);
    return SL_OK;
}
