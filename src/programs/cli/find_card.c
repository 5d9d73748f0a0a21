/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interactive `offload` without arguments: finds all connected cards and the kit, and asks one
 * question per card, for the name of its roll.
 */
#include "cli/find_card.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "cli/find_keys.h"

#define FOLDERS_ROOM (1u << 20)
#define LEFT_OUT     "-" /* no name begins so */

/* ---- what is in ---- */

static sl_rc note_folder(void *who, const char *folder, struct sl_err *err)
{
    struct sl_cli_found *f = who;

    return sl_buf_put(&f->folders, (struct sl_view){ (const uint8_t *)folder, strlen(folder) + 1 },
                      err);
}

struct looking {
    struct sl_cli_out *out;
    struct sl_cli_found *found;
    char bare[SL_CLI_CARDS_MAX][300]; /* cards without clips, as they may stand in a message */
    unsigned bare_count;
};

static sl_rc note(void *who, const struct sl_plugged *p, struct sl_err *err)
{
    struct looking *l = who;
    struct sl_cli_found *f = l->found;
    const struct sl_cli_shown shown = sl_cli_show(p->folder);

    (void)err;
    if (p->half_cleared && p->clips == 0)
        sl_cli_explain(l->out,
                       _("footage can still be recovered from '%s': overwriting was interrupted; "
                         "to resume: safelight offload %s --clear\n"),
                       shown.text, sl_typed(p->folder).text);
    if (p->trouble[0] != '\0') {
        sl_cli_explain(l->out, _("'%s' is skipped because it cannot be read: %s\n"), shown.text,
                       p->trouble);
        f->others = true;
    } else if (p->card && p->clips == 0 && l->bare_count < SL_CLI_CARDS_MAX) {
        (void)snprintf(l->bare[l->bare_count++], sizeof l->bare[0], "%s", shown.text);
    } else if (p->clips > 0 && (f->count == SL_CLI_CARDS_MAX || strlen(p->folder) > SL_PATH_MAX)) {
        sl_cli_explain(l->out, _("card '%s' is skipped: offload it after the other cards\n"),
                       shown.text);
        f->others = true;
    } else if (p->clips > 0) {
        struct sl_cli_found_card *c = &f->cards[f->count++];
        (void)snprintf(c->folder, sizeof c->folder, "%s", p->folder);
        (void)snprintf(c->maker, sizeof c->maker, "%s", p->maker);
        (void)snprintf(c->roll, sizeof c->roll, "%s", p->roll);
        c->clips = p->clips;
        c->bytes = p->bytes;
    }
    return SL_OK;
}

static sl_rc look(struct sl_cli *c, struct sl_cli_found *ret, struct sl_err *err)
{
    struct looking l = { .out = &c->out, .found = ret };

    SL_TRY(sl_plugged_folders(c->sl, note_folder, ret, err));
    SL_TRY(sl_plugged_list(c->sl, note, &l, err));
    if (ret->count == 0 && l.bare_count > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("the card '%s' has no clips\n"
                         "  to save its files, give its path; see: safelight offload --help"),
                       l.bare[0]);
    if (ret->count == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("no card is plugged in\n"
                         "  to see what is plugged in: safelight cards"));
    for (unsigned i = 0; i < l.bare_count; i++)
        sl_cli_explain(
            &c->out,
            _("card '%s' is skipped because it has no clips: to save its files, give its path\n"),
            l.bare[i]);
    ret->others |= l.bare_count > 0;
    return SL_OK;
}

/* ---- names ---- */

static void show(struct sl_cli_out *o, const struct sl_cli_found_card *c)
{
    sl_cli_explain(o, _("card '%s': %s; clips %llu, %s\n"), sl_cli_show(c->folder).text, c->maker,
                   (unsigned long long)c->clips, sl_amount_of(c->bytes).text);
}

struct naming {
    struct sl_cli_found *found;
    unsigned named; /* so many cards have their names */
};

static sl_rc is_name(void *who, const char *typed, struct sl_err *err)
{
    const struct naming *n = who;

    if (n->found->count > 1 && strcmp(typed, LEFT_OUT) == 0)
        return SL_OK;
    for (unsigned i = 0; i < n->named; i++)
        if (strcmp(n->found->cards[i].roll, typed) == 0)
            return sl_fail(err, SL_E_USAGE, _("'%s' is already the name of another card's roll"),
                           sl_cli_show(typed).text);
    return sl_alias_check(sl_view_of(typed), _("roll"), err);
}

static sl_rc ask_name(struct sl_cli *c, const char *roll, struct naming *n, unsigned which,
                      struct sl_err *err)
{
    struct sl_cli_found *f = n->found;
    struct sl_cli_found_card *card = &f->cards[which];
    const char *proposed = roll != NULL ? roll : card->roll;
    const char *question = _("name of the roll (Enter starts, Ctrl-C cancels)");
    char typed[SL_CLI_TYPED];

    if (f->count > 1) {
        sl_cli_tell(&c->out, "%u. ", which + 1);
        show(&c->out, card);
        question = _("name of the roll");
    }
    SL_TRY(sl_cli_question(c, question, proposed, is_name, n, typed, err));
    if (strcmp(typed, LEFT_OUT) == 0) {
        f->others = true;
        return SL_OK;
    }
    card->proposed = roll == NULL && strcmp(typed, proposed) == 0;
    memcpy(card->roll, typed, sizeof typed);
    if (n->named < which)
        f->cards[n->named] = *card;
    n->named++;
    return SL_OK;
}

sl_rc sl_cli_find_cards(struct sl_cli *c, const char *roll, struct sl_cli_found *ret,
                        struct sl_err *err)
{
    struct naming n = { .found = ret };

    *ret = (struct sl_cli_found){ .folders = sl_buf_upto(FOLDERS_ROOM) };
    SL_TRY(look(c, ret, err));
    if (ret->count == 1)
        show(&c->out, &ret->cards[0]);
    if (c->at.kit == NULL)
        SL_TRY(sl_cli_find_kit(c, ret->cards[0].folder, ret->kit, err));
    if (ret->kit[0] != '\0')
        sl_cli_explain(&c->out,
                       N_("the card will be encrypted with the kit '%s'\n",
                          "the cards will be encrypted with the kit '%s'\n", ret->count),
                       sl_cli_show(ret->kit).text);
    if (ret->count > 1)
        sl_cli_explain(&c->out,
                       _("\n"
                         "%u cards are plugged in. They will be offloaded one after another, once "
                         "each has a name.\n"
                         "Press Enter to accept the suggested name, type - to skip a card, or "
                         "press Ctrl-C to cancel all.\n"),
                       ret->count);
    for (unsigned i = 0; i < ret->count; i++)
        SL_TRY(ask_name(c, i == 0 ? roll : NULL, &n, i, err));
    ret->count = n.named;
    if (ret->count == 0)
        return sl_fail(err, SL_E_CANCELLED, _("every card was skipped: nothing was done"));
    return SL_OK;
}

void sl_cli_found_clear(struct sl_cli_found *f)
{
    sl_buf_clear(&f->folders);
}

/* ---- and later ---- */

struct seeing {
    struct sl_view known;
    bool more;
};

static sl_rc see_folder(void *who, const char *folder, struct sl_err *err)
{
    struct seeing *s = who;
    struct sl_view rest = s->known;
    bool known = false;

    (void)err;
    while (rest.len > 0 && !known) {
        struct sl_view one = sl_view_until(&rest, '\0');
        known = one.len == strlen(folder) && memcmp(one.at, folder, one.len) == 0;
    }
    s->more |= !known;
    return SL_OK;
}

bool sl_cli_others_are_in(const struct sl_cli *c, const struct sl_cli_found *f)
{
    struct seeing s = { .known = sl_buf_view(&f->folders) };

    return f->others || sl_plugged_folders(c->sl, see_folder, &s, NULL) != SL_OK || s.more;
}
