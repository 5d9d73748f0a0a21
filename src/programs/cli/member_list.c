/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the members (`person list`) or the kits (`kit list`) of a production, with their lockers
 * and keepers.
 */
#include <string.h>

#include "base/message.h"
#include "cli/cmd.h"

struct listing {
    struct sl_cli_out *out;
    struct sl_json_pen *pen;
    bool kits;
    unsigned count;
};

static const char *const ROLE[] = { "maker", "trustee", "member", "kit" }; /* for machines */

static const char *what_they_are(const struct sl_person_line *l)
{
    if (l->revoked)
        return _("REVOKED: anything that this key writes now is untrusted");
    switch (l->role) {
    case SL_PERSON_MAKER:
        return strcmp(l->alias, _("maker")) == 0 ? _("created the production")
                                                 : _("administrator, appointed by the trustees");
    case SL_PERSON_TRUSTEE:
        return l->accepted ? _("trustee, has accepted") : _("trustee, has not accepted yet");
    case SL_PERSON_KIT: return _("kit");
    default: return _("was invited");
    }
}

static void print_lockers(struct sl_cli_out *o, const struct sl_person_line *l, bool granted,
                          const char *before)
{
    unsigned count = 0;

    for (unsigned i = 0; i < l->locker_count; i++)
        if (l->lockers[i].granted == granted)
            sl_cli_print(o, "%s %s", count++ == 0 ? before : "",
                         sl_cli_show(l->lockers[i].alias).text);
    if (count > 0)
        sl_cli_print(o, "\n");
}

enum knows { KNOWS_IT, KNOWS_ITS_OLD_PLACE, KNOWS_NOTHING };

static void print_keepers(struct sl_cli_out *o, const struct sl_person_line *l, enum knows what,
                          const char *before)
{
    unsigned count = 0;

    for (unsigned i = 0; i < l->keeper_count; i++)
        if (what == (!l->keepers[i].known  ? KNOWS_NOTHING
                     : l->keepers[i].moved ? KNOWS_ITS_OLD_PLACE
                                           : KNOWS_IT))
            sl_cli_print(o, "%s %s", count++ == 0 ? before : "",
                         sl_cli_show(l->keepers[i].alias).text);
    if (count > 0)
        sl_cli_print(o, "\n");
}

static void print(struct sl_cli_out *o, const struct sl_person_line *l)
{
    sl_cli_print(o, "%s: %s\n", sl_cli_show(l->alias).text, what_they_are(l));
    if (l->role == SL_PERSON_MAKER) /* whom everybody compares when they accept */
        sl_cli_print_words(o, _("verification code (administrator):"), l->words);
    if (l->invitation_words[0] != '\0')
        sl_cli_print_words(o, _("verification code (their invitation):"), l->invitation_words);
    if (l->named != 0)
        sl_cli_print(o, _("  added %s\n"), sl_cli_date(l->named).text);
    if (l->wrote != 0)
        sl_cli_print(o, _("  last active %s\n"), sl_cli_date(l->wrote).text);
    if (l->rolls > 0)
        sl_cli_print(o, _("  rolls: %llu\n"), (unsigned long long)l->rolls);
    print_lockers(o, l, true, _("  granted lockers:"));
    print_lockers(o, l, false, _("  requested lockers:"));
    for (unsigned i = 0; i < l->offloaded_count; i++)
        sl_cli_print(o, "%s %s%s", i == 0 ? _("  offloaded to lockers:") : "",
                     sl_cli_show(l->offloaded[i]).text, i + 1 == l->offloaded_count ? "\n" : "");
    print_keepers(o, l, KNOWS_IT, _("  writes to the keepers:"));
    print_keepers(o, l, KNOWS_ITS_OLD_PLACE,
                  _("  has old addresses for keepers that moved later:"));
    print_keepers(o, l, KNOWS_NOTHING, _("  does not know the keepers added later:"));
}

static void write_keepers(struct sl_json_pen *p, const struct sl_person_line *l)
{
    sl_json_array(p, "keepers");
    for (unsigned i = 0; i < l->keeper_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "name", "name64", l->keepers[i].alias);
        sl_json_bool(p, "known", l->keepers[i].known);
        sl_json_bool(p, "moved", l->keepers[i].moved);
        sl_json_end(p);
    }
    sl_json_end(p);
}

static void write_json(struct sl_json_pen *p, const struct sl_person_line *l)
{
    sl_json_object(p, NULL);
    sl_cli_pen_name(p, "alias", "alias64", l->alias);
    sl_json_word(p, "role", ROLE[l->role]);
    sl_json_word(p, "key", l->key);
    sl_cli_pen_words(p, "words", l->words);
    if (l->invitation_words[0] != '\0')
        sl_cli_pen_words(p, "invitation_words", l->invitation_words);
    sl_json_i64(p, "named", l->named);
    sl_json_i64(p, "wrote", l->wrote);
    sl_json_bool(p, "revoked", l->revoked);
    if (l->role == SL_PERSON_TRUSTEE)
        sl_json_bool(p, "accepted", l->accepted);
    sl_json_u64(p, "rolls", l->rolls);
    sl_json_array(p, "lockers");
    for (unsigned i = 0; i < l->locker_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "locker", "locker64", l->lockers[i].alias);
        sl_json_bool(p, "granted", l->lockers[i].granted);
        sl_json_end(p);
    }
    sl_json_end(p);
    sl_json_array(p, "offloaded");
    for (unsigned i = 0; i < l->offloaded_count; i++) {
        sl_json_object(p, NULL);
        sl_cli_pen_name(p, "locker", "locker64", l->offloaded[i]);
        sl_json_end(p);
    }
    sl_json_end(p);
    if (l->role == SL_PERSON_KIT)
        write_keepers(p, l);
    sl_json_end(p);
}

static sl_rc each(void *who, const struct sl_person_line *line, struct sl_err *err)
{
    struct listing *l = who;

    if ((line->role == SL_PERSON_KIT) != l->kits)
        return SL_OK;
    l->count++;
    print(l->out, line);
    write_json(l->pen, line);
    return sl_cli_drain(l->out, err);
}

sl_rc sl_cli_everybody(struct sl_cli *c, struct sl_json_pen *pen, bool kits, struct sl_err *err)
{
    struct listing l = { .out = &c->out, .pen = pen, .kits = kits };

    sl_json_array(pen, kits ? "kits" : "people");
    sl_rc rc = sl_person_list(c->sl, &c->at, each, &l, err);
    sl_json_end(pen);
    if (rc == SL_OK && l.count == 0)
        sl_cli_print(&c->out, "%s", _("no kits\n")); /* a maker there always is */
    return rc;
}
