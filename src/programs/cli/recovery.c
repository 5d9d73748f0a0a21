/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recovery after losing a machine: stores a recovery record at the keepers, and implements
 * `safelight person restore`.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"
#include "cli/question.h"
#include "cli/recovery_phrase.h"

#define TYPED_ROOM 64u

/* ---- leaving a way back ---- */

/* What was done before it stands: whoever leaves here has said no. */
static bool says_yes(struct sl_cli *c)
{
    const struct sl_os *os = c->out.os;
    char typed[TYPED_ROOM];
    const char *yes = _("yes");

    ssize_t len =
        os->ask(os->self,
                _("Store a recovery record at every keeper? Your recovery phrase and any one "
                  "keeper can then restore your access.\n"
                  "Anyone who gets both can do the same, and the record cannot be removed.\n"
                  "Type yes, or anything else for no (typing is hidden): "),
                typed, sizeof typed);
    return len == (ssize_t)strlen(yes) && memcmp(typed, yes, strlen(yes)) == 0;
}

sl_rc sl_cli_way_back(struct sl_cli *c, bool wanted, bool asks, struct sl_json_pen *pen,
                      struct sl_err *err)
{
    struct sl_way_back_left left;

    if (!wanted && !(asks && sl_cli_can_ask(&c->out) && says_yes(c)))
        return SL_OK;
    sl_rc rc = sl_way_back_leave(c->sl, &c->at, &left, err);
    if (rc != SL_OK)
        return sl_note(err, rc,
                       _("storing the recovery record; everything else is done. To retry: "
                         "safelight person words --way-back"));
    sl_cli_print(&c->out, "%s",
                 _("A recovery record is stored at the keepers: your recovery phrase and any one "
                   "keeper can restore your access.\n"
                   "Write the phrase down by hand: safelight person words\n"));
    sl_json_bool(pen, "way_back", true);
    return SL_OK;
}

/* ---- person restore ---- */

void sl_cli_come_back_film(struct sl_cli *c, struct sl_json_pen *pen, const struct sl_accepted *a)
{
    struct sl_cli_shown trustees = sl_cli_show(a->trustee_names);

    if (a->trustees > 0)
        sl_cli_print(&c->out,
                     _("This is your production; its trustees are %s. The lockers granted to you "
                       "will follow.\n"),
                     trustees.text);
    else
        sl_cli_print(&c->out, "%s", _("This is your production; it has no trustees.\n"));
    sl_cli_print(
        &c->out,
        _("  keepers that answered, of those that the production was created with: %u of %u\n"),
        a->answered, a->keepers);
    if (a->trustee && a->number == 0 && !a->ordered && a->replaced)
        sl_cli_print(&c->out, "%s",
                     _("You were a trustee, but the trustees were replaced, so your share is no "
                       "longer valid.\n"));
    else if (a->trustee && a->number == 0 && !a->ordered)
        sl_cli_print(&c->out, "%s",
                     _("Your signing key is restored, but your share is not. Get it from your old\n"
                       "invitation (safelight trustee accept), or the other trustees must issue "
                       "new shares.\n"));
    if (a->revoked)
        sl_cli_print(
            &c->out, "%s",
            _("THE ADMINISTRATOR HAS REVOKED THIS KEY. It can still read the lockers granted to\n"
              "it, but anything that it writes is untrusted. Make a new key (safelight person "
              "new),\n"
              "and ask for an invitation.\n"));
    sl_json_bool(pen, "trustee", a->trustee);
    sl_json_bool(pen, "share", a->number > 0);
    sl_json_bool(pen, "revoked", a->revoked);
    sl_json_u64(pen, "founding_keepers", a->keepers);
    sl_json_u64(pen, "founding_keepers_answered", a->answered);
}

struct showing {
    struct sl_cli *c;
    struct sl_json_pen *pen;
};

static sl_rc show_film(void *who, const struct sl_accepted *a, struct sl_err *err)
{
    struct showing *s = who;

    sl_cli_print(&s->c->out,
                 _("production '%s' is in this key folder (lockers: %u, granted: %u)\n"),
                 sl_cli_show(a->production).text, a->lockers, a->granted);
    sl_json_object(s->pen, NULL);
    sl_cli_pen_name(s->pen, "production", "production64", a->production);
    sl_json_u64(s->pen, "lockers", a->lockers);
    sl_json_u64(s->pen, "granted", a->granted);
    sl_json_bool(s->pen, "again", a->again);
    sl_cli_come_back_film(s->c, s->pen, a);
    sl_json_end(s->pen);
    return sl_cli_drain(&s->c->out, err);
}

static void show_card(struct sl_cli *c, const struct sl_back *job, struct sl_json_pen *pen,
                      const struct sl_person_shown *card)
{
    struct sl_cli_shown name = sl_cli_show(card->name), out = sl_cli_show(job->out);

    sl_cli_print(&c->out, _("contact file of '%s': '%s'\n"), name.text, out.text);
    sl_cli_print_words(&c->out, _("verification code:"), card->words);
    sl_cli_print(
        &c->out, "%s",
        _("Send this contact file to any member of the production, and call them. They will\n"
          "reply with an invitation (safelight invite).\n"));
    sl_cli_pen_name(pen, "name", "name64", card->name);
    sl_cli_pen_words(pen, "words", card->words);
    sl_json_word(pen, "recipient", card->recipient);
    sl_cli_pen_name(pen, "out", "out64", job->out);
}

sl_rc sl_cli_come_back(struct sl_cli *c, const struct sl_back *said, struct sl_json_pen *pen,
                       struct sl_err *err)
{
    struct showing s = { c, pen };
    struct sl_back job = *said;
    struct sl_back_come come;

    job.film = show_film;
    job.who = &s;
    SL_TRY(sl_cli_words(c, 0, 0, "", NULL, err));
    SL_TRY(sl_cli_take_stdout(&c->out, job.out, err));
    if (job.keeper != NULL)
        sl_json_array(pen, "films");
    sl_rc rc = sl_person_back(c->sl, &job, &come, err);
    if (job.keeper != NULL)
        sl_json_end(pen);
    SL_TRY(rc);
    if (job.out != NULL)
        show_card(c, &job, pen, &come.card);
    return SL_OK;
}
