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

#define FOLDER_LIST_MAX (1u << 20)
#define SKIP_CARD       "-" /* No valid roll name begins with a dash. */

/* ---- finding the connected cards ---- */

static sl_rc remember_mounted_folder(void *ctx, const char *folder, struct sl_err *err)
{
    struct sl_cli_found_cards *found = ctx;

    return sl_buf_put(&found->folders,
                      (struct sl_view){ (const uint8_t *)folder, strlen(folder) + 1 }, err);
}

struct card_scan {
    struct sl_cli_out *out;
    struct sl_cli_found_cards *found;
    /* paths of cards without clips, escaped for messages */
    char empty_cards[SL_CLI_CARDS_MAX][300];
    unsigned empty_count;
};

static sl_rc collect_card_from_disk(void *ctx, const struct sl_plugged *disk, struct sl_err *err)
{
    struct card_scan *scan = ctx;
    struct sl_cli_found_cards *found = scan->found;
    const struct sl_cli_safe_text shown = sl_cli_escape(disk->folder);
    const uint64_t clips = disk->card ? disk->clips : disk->other_clips;

    (void)err;
    if (disk->half_cleared && disk->clips == 0)
        sl_cli_print_wrapped_stderr(
            scan->out,
            _("footage can still be recovered from '%s': overwriting was interrupted; "
              "to resume: safelight offload %s --clear\n"),
            shown.text, sl_shell_quoted(disk->folder).text);
    if (disk->trouble[0] != '\0') {
        sl_cli_print_wrapped_stderr(scan->out, _("'%s' is skipped because it cannot be read: %s\n"),
                                    shown.text, disk->trouble);
        found->has_other_cards = true;
    } else if (disk->card && disk->clips == 0 && scan->empty_count < SL_CLI_CARDS_MAX) {
        (void)snprintf(scan->empty_cards[scan->empty_count++], sizeof scan->empty_cards[0], "%s",
                       shown.text);
    } else if (clips > 0 &&
               (found->count == SL_CLI_CARDS_MAX || strlen(disk->folder) > SL_PATH_MAX)) {
        sl_cli_print_wrapped_stderr(
            scan->out, _("card '%s' is skipped: offload it after the other cards\n"), shown.text);
        found->has_other_cards = true;
    } else if (clips > 0) {
        struct sl_cli_found_card *card = &found->cards[found->count++];
        (void)snprintf(card->folder, sizeof card->folder, "%s", disk->folder);
        (void)snprintf(card->vendor, sizeof card->vendor, "%s",
                       disk->card ? disk->vendor : _("unknown"));
        (void)snprintf(card->roll, sizeof card->roll, "%s", disk->roll);
        card->built_in = disk->built_in;
        card->is_doubtful = !disk->card;
        card->clips = clips;
        card->bytes = disk->bytes;
    }
    return SL_OK;
}

/* Enter means no, so that nobody stores a private disk by habit: a roll cannot be deleted. */
static sl_rc ask_about_doubtful_disks(struct sl_cli *c, struct sl_cli_found_cards *found,
                                      struct sl_err *err)
{
    unsigned kept = 0;

    for (unsigned i = 0; i < found->count; i++) {
        const struct sl_cli_found_card *card = &found->cards[i];
        char typed[SL_CLI_ANSWER_BYTES] = "";
        if (card->is_doubtful) {
            sl_cli_print_wrapped_stderr(&c->out,
                                        _("'%s' holds clips, but may be an ordinary disk\n"),
                                        sl_cli_escape(card->folder).text);
            SL_TRY(sl_cli_ask(c, _("offload all of it as a card? Type yes, or Enter for no"), NULL,
                              NULL, NULL, typed, err));
        }
        if (card->is_doubtful && sl_cli_parse_yes(typed) == SL_CLI_ANSWER_OTHER)
            found->has_other_cards = true;
        else
            memmove(&found->cards[kept++], card, sizeof *card);
    }
    found->count = kept;
    return SL_OK;
}

static sl_rc scan_for_cards(struct sl_cli *c, struct sl_cli_found_cards *ret, struct sl_err *err)
{
    struct card_scan scan = { .out = &c->out, .found = ret };

    SL_TRY(sl_plugged_folders(c->sl, remember_mounted_folder, ret, err));
    SL_TRY(sl_plugged_list(c->sl, collect_card_from_disk, &scan, err));
    SL_TRY(ask_about_doubtful_disks(c, ret, err));
    if (ret->count == 0 && scan.empty_count > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("the card '%s' has no clips\n"
                         "  to save its files, give its path; see: safelight offload --help"),
                       scan.empty_cards[0]);
    if (ret->count == 0)
        return sl_fail(err, SL_E_MISSING,
                       _("no card is plugged in\n"
                         "  to see what is plugged in: safelight cards"));
    for (unsigned i = 0; i < scan.empty_count; i++)
        sl_cli_print_wrapped_stderr(
            &c->out,
            _("card '%s' is skipped because it has no clips: to save its files, give its path\n"),
            scan.empty_cards[i]);
    ret->has_other_cards |= scan.empty_count > 0;
    return SL_OK;
}

/* ---- asking for roll names ---- */

static void print_card_summary(struct sl_cli_out *o, const struct sl_cli_found_card *card)
{
    sl_cli_print_wrapped_stderr(
        o, _("card '%s': %s; clips %llu, %s\n"), sl_cli_escape(card->folder).text, card->vendor,
        (unsigned long long)card->clips, sl_amount_format_bytes(card->bytes).text);
    if (card->built_in)
        sl_cli_print_wrapped_stderr(o, "  %s\n", _("built into this computer"));
}

struct roll_names {
    struct sl_cli_found_cards *found;
    unsigned named_count; /* cards that already have a roll name */
};

static sl_rc validate_roll_name(void *ctx, const char *typed, struct sl_err *err)
{
    const struct roll_names *names = ctx;

    if (names->found->count > 1 && strcmp(typed, SKIP_CARD) == 0)
        return SL_OK;
    for (unsigned i = 0; i < names->named_count; i++)
        if (strcmp(names->found->cards[i].roll, typed) == 0)
            return sl_fail(err, SL_E_USAGE, _("'%s' is already the name of another card's roll"),
                           sl_cli_escape(typed).text);
    return sl_alias_check(sl_view_of(typed), _("roll"), err);
}

static sl_rc ask_roll_name(struct sl_cli *c, const char *suggested_name, struct roll_names *names,
                           unsigned card_index, struct sl_err *err)
{
    struct sl_cli_found_cards *found = names->found;
    struct sl_cli_found_card *card = &found->cards[card_index];
    const char *default_name = suggested_name != NULL ? suggested_name : card->roll;
    const char *question = _("name of the roll (Enter starts, Ctrl-C cancels)");
    char typed[SL_CLI_ANSWER_BYTES];

    if (found->count > 1) {
        sl_cli_print_stderr(&c->out, "%u. ", card_index + 1);
        print_card_summary(&c->out, card);
        question = _("name of the roll");
    }
    SL_TRY(sl_cli_ask(c, question, default_name, validate_roll_name, names, typed, err));
    if (strcmp(typed, SKIP_CARD) == 0) {
        found->has_other_cards = true;
        return SL_OK;
    }
    card->default_name_used = suggested_name == NULL && strcmp(typed, default_name) == 0;
    memcpy(card->roll, typed, sizeof typed);
    if (names->named_count < card_index)
        found->cards[names->named_count] = *card;
    names->named_count++;
    return SL_OK;
}

sl_rc sl_cli_choose_cards(struct sl_cli *c, const char *first_roll_name,
                          struct sl_cli_found_cards *ret, struct sl_err *err)
{
    struct roll_names names = { .found = ret };

    *ret = (struct sl_cli_found_cards){ .folders = sl_buf_upto(FOLDER_LIST_MAX) };
    SL_TRY(scan_for_cards(c, ret, err));
    if (ret->count == 1)
        print_card_summary(&c->out, &ret->cards[0]);
    if (c->at.kit == NULL)
        SL_TRY(sl_cli_choose_kit(c, ret->cards[0].folder, ret->kit, err));
    if (ret->kit[0] != '\0')
        sl_cli_print_wrapped_stderr(&c->out,
                                    N_("the card will be encrypted with the kit '%s'\n",
                                       "the cards will be encrypted with the kit '%s'\n",
                                       ret->count),
                                    sl_cli_escape(ret->kit).text);
    if (ret->count > 1)
        sl_cli_print_wrapped_stderr(
            &c->out,
            _("\n"
              "%u cards are plugged in. They will be offloaded one after another, once "
              "each has a name.\n"
              "Press Enter to accept the suggested name, type - to skip a card, or "
              "press Ctrl-C to cancel all.\n"),
            ret->count);
    for (unsigned i = 0; i < ret->count; i++)
        SL_TRY(ask_roll_name(c, i == 0 ? first_roll_name : NULL, &names, i, err));
    ret->count = names.named_count;
    if (ret->count == 0)
        return sl_fail(err, SL_E_CANCELLED, _("every card was skipped: nothing was done"));
    return SL_OK;
}

void sl_cli_found_cards_clear(struct sl_cli_found_cards *found)
{
    sl_buf_clear(&found->folders);
}

/* ---- detecting cards that were plugged in later ---- */

struct folder_check {
    struct sl_view known;
    bool has_new;
};

static sl_rc note_if_newly_mounted(void *ctx, const char *folder, struct sl_err *err)
{
    struct folder_check *check = ctx;
    struct sl_view rest = check->known;
    bool known = false;

    (void)err;
    while (rest.len > 0 && !known) {
        struct sl_view known_folder = sl_view_until(&rest, '\0');
        known = known_folder.len == strlen(folder) &&
                memcmp(known_folder.at, folder, known_folder.len) == 0;
    }
    check->has_new |= !known;
    return SL_OK;
}

bool sl_cli_other_cards_may_be_connected(const struct sl_cli *c,
                                         const struct sl_cli_found_cards *found)
{
    struct folder_check check = { .known = sl_buf_view(&found->folders) };

    return found->has_other_cards ||
           sl_plugged_folders(c->sl, note_if_newly_mounted, &check, NULL) != SL_OK || check.has_new;
}
