/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The part of `status` that people need after a raid: how many keepers are left, what the next loss
 * would take, and which commands help.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/raid_list.h"

/* ---- raids ---- */

unsigned sl_cli_counted(const struct sl_status *s)
{
    unsigned count = 0;

    for (unsigned i = 0; i < s->keeper_count; i++)
        count += s->keepers[i].lost ? 0 : 1;
    return count;
}

static struct sl_cli_keepers keepers_of(const struct sl_status *s)
{
    struct sl_cli_keepers k = { .need = s->need, .count = sl_cli_counted(s), .reachable = s->here };

    for (unsigned i = 0; i < s->keeper_count; i++) {
        k.names[i] = s->lines[i].alias;
        if (strcmp(s->lines[i].kind, "folder") == 0 && !s->lines[i].far)
            k.disks |= 1u << i;
    }
    return k;
}

/* ---- what to do ---- */

#define PATH_BYTES SL_TYPED_BYTES(SL_PATH_MAX)
_Static_assert(SL_CLI_COMMAND_BYTES > 3 * PATH_BYTES + SL_TYPED_BYTES(SL_ALIAS_MAX), "all of it");

typedef void each_command(void *who, const char *command, const char *of_whom);

struct steps {
    const struct sl_cli *cli;
    each_command *each;
    void *who;
    uint32_t distrusted; /* keepers with damage, which filling does not mend */
    uint32_t blocked;    /* keepers at which the last repair or fill failed */
};

void sl_cli_command(const struct sl_cli *c, const char *words, const char *name, char *ret)
{
    char home[PATH_BYTES], production[PATH_BYTES], kit[PATH_BYTES];
    bool said = c->at.production != NULL, with_kit = c->at.kit != NULL;

    (void)snprintf(
        ret, SL_CLI_COMMAND_BYTES, "safelight%s%s%s%s %s%s%s%s", c->home_said ? " --home " : "",
        c->home_said ? sl_type(c->home, home, sizeof home) : "", said ? " --production " : "",
        said ? sl_type(c->at.production, production, sizeof production) : "", words, name,
        with_kit ? " --kit " : "", with_kit ? sl_type(c->at.kit, kit, sizeof kit) : "");
}

static void step(const struct steps *to, const char *words, const char *name, const char *of_whom)
{
    char command[SL_CLI_COMMAND_BYTES];

    if (of_whom == NULL)
        sl_cli_command(to->cli, words, name, command);
    else /* at a home of their own */
        (void)snprintf(command, sizeof command, "safelight %s%s", words, name);
    to->each(to->who, command, of_whom);
}

static bool survives_any(const struct sl_status *s)
{
    bool all = s->left > s->need;

    for (unsigned i = 0; i < s->raid_count; i++)
        all &= s->raids[i].suffice;
    return all;
}

/* Whether a danger would remain after filling the keepers and carrying disks away. */
static bool needs_new_keeper(const struct sl_status *s)
{
    const struct sl_cli_keepers keepers = keepers_of(s);
    bool needed = (unsigned)__builtin_popcount(s->here) <= s->need;

    for (unsigned i = 0; i < s->raid_count; i++) {
        const struct sl_raid_advice advice = sl_cli_raid_advice(&s->raids[i], &keepers);
        needed |= advice.add + advice.add_on_set > 0;
    }
    return needed;
}

/* What waits here is sent; who lacks something is filled while enough others have it; and where one
 * loss is still too many, there are too few places. */
static void next_steps(const struct steps *to, const struct sl_status *s)
{
    bool waits = false;

    for (unsigned i = 0; i < s->keeper_count; i++)
        waits |= (s->here >> i & 1) != 0 && s->lines[i].waiting > 0;
    if (waits)
        step(to, "send", "", NULL);
    if ((to->distrusted & ~to->blocked & s->here) != 0)
        step(to, "repair", "", NULL);
    for (unsigned i = 0; i < s->keeper_count && s->can_read; i++)
        if (((s->here & ~s->have_all & ~to->distrusted & ~to->blocked) >> i & 1) != 0 &&
            s->lines[i].waiting == 0)
            step(to, "keeper fill ", sl_typed(s->keepers[i].alias).text, NULL);
    if (needs_new_keeper(s))
        step(to, "keeper add ", "NAME=PLACE", s->maker ? NULL : _("the administrator"));
}

/* ---- for people ---- */

static void print_step(void *who, const char *command, const char *of_whom)
{
    if (of_whom == NULL)
        sl_cli_sentence(who, _("  next step: %s\n"), command);
    else
        sl_cli_sentence(who, _("  next step, by %s: %s\n"), of_whom, command);
}

static const char *meaning(const struct sl_status *s)
{
    unsigned here = (unsigned)__builtin_popcount(s->here);

    return survives_any(s)      ? _("the film would survive any one of the raids listed here")
           : s->left > s->need  ? _("one raid could still destroy the film")
           : s->left == s->need ? _("one more loss would destroy the film")
           : here < s->need
               ? _("nothing can be restored now")
               : _("too few keepers have all the data; to verify them: safelight check");
}

/* Who is away may be a stick in somebody's pocket. */
static void print_away(struct sl_cli *c, const struct sl_status *s)
{
    struct sl_cli_out *o = &c->out;
    char command[SL_CLI_COMMAND_BYTES];

    for (unsigned i = 0; i < s->keeper_count; i++) {
        if (!s->keepers[i].away || s->keepers[i].lost)
            continue;
        sl_cli_sentence(o,
                        _("  unreachable: '%s'; does someone have it? This keeper will count again "
                          "when it is reachable\n"),
                        sl_cli_show(s->keepers[i].alias).text);
        sl_cli_command(c, "keeper lost ", sl_typed(s->keepers[i].alias).text, command);
        if (s->can_read) /* a kit cannot say so */
            sl_cli_sentence(o, _("    if the keeper is permanently lost: %s\n"), command);
    }
    if (s->left < s->need)
        sl_cli_sentence(o, "%s",
                        _("  do not format any card: footage that is still on a card can be "
                          "offloaded again\n"));
}

void sl_cli_print_raids(struct sl_cli *c, const struct sl_status *s, uint32_t distrusted,
                        uint32_t blocked)
{
    struct steps to = { c, print_step, &c->out, distrusted, blocked };
    const struct sl_cli_keepers keepers = keepers_of(s);

    for (unsigned i = 0; i < s->raid_count; i++)
        if ((s->raids[i].keepers & s->here) != 0) /* nobody can take what is gone */
            sl_cli_print_raid(&c->out, &s->raids[i], &keepers);
    sl_cli_sentence(&c->out,
                    s->can_read ? _("left now: %u of %u keepers, %u needed: %s\n")
                                : _("reachable now: %u of %u keepers, %u needed: %s\n"),
                    s->left, sl_cli_counted(s), s->need, meaning(s));
    print_away(c, s);
    next_steps(&to, s);
}

/* ---- for machines ---- */

static void write_step(void *who, const char *command, const char *of_whom)
{
    (void)of_whom;
    sl_cli_pen_say(who, NULL, command);
}

void sl_cli_raids_json(const struct sl_cli *c, struct sl_json_pen *p, const struct sl_status *s,
                       uint32_t distrusted, uint32_t blocked)
{
    struct steps to = { c, write_step, p, distrusted, blocked };
    const struct sl_cli_keepers keepers = keepers_of(s);

    sl_cli_raid_list_json(p, s->raids, s->raid_count, &keepers);
    sl_json_u64(p, "left", s->left);
    sl_json_array(p, "next");
    next_steps(&to, s);
    sl_json_end(p);
}
