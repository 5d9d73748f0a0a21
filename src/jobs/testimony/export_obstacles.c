/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds what holds a testimony back, for the messages and the list of an export.
 */
#include "testimony/export_obstacles.h"

#include <stdio.h>

#include "base/message.h"

#define SHORT_ID_DIGITS 12

static struct sl_testimony_name make_name(const struct sl_testimony_item *testimony, int digits)
{
    struct sl_testimony_name name;

    (void)snprintf(name.text, sizeof name.text, "%.*s%s%.*s", digits,
                   (const char *)testimony->submission->id.at, testimony->shares_id ? "~" : "",
                   testimony->shares_id ? digits : 0, testimony->submission->fingerprint);
    return name;
}

struct sl_testimony_name sl_export_obstacles_full_name(const struct sl_testimony_item *testimony)
{
    return make_name(testimony, (int)SL_TESTIMONY_HEX_TEXT - 1);
}

static bool has_consent(const struct sl_testimony_item *testimony, unsigned consent)
{
    return (testimony->consent & consent & ~(unsigned)SL_CONSENT_FILES) != 0;
}

struct open_question {
    const struct sl_testimony_entry *entry; /* NULL if the witness need not be asked again */
    const char *reason, *text;
};

static struct open_question find_open_question(const struct sl_testimony_item *testimony,
                                               unsigned consent)
{
    const struct sl_testimony_doubt *doubt = &testimony->doubt;
    const unsigned lost =
        doubt->lost & consent & (testimony->file_count > 0 ? ~0u : ~(unsigned)SL_CONSENT_FILES);

    if (sl_testimony_entry_is_blocked(testimony->submission))
        return (struct open_question){ 0 };
    if ((lost & doubt->withdrawn) != 0)
        return (struct open_question){ doubt->withdrawal,
                                       doubt->withdrawal->entry->decision == SL_UNDECIDED
                                           ? "undecided"
                                           : "consent-lost",
                                       _("a blocked or unconfirmed key withdrew its consent") };
    if (lost != 0)
        return (struct open_question){ doubt->review, "consent-lost",
                                       _("its consent depends on a blocked or unconfirmed key") };
    if (doubt->file != NULL && has_consent(testimony, consent))
        return (struct open_question){ doubt->file, "undecided",
                                       _("its files came from a blocked or unconfirmed key") };
    return (struct open_question){ 0 };
}

/* A trusted key may have copied a review that is absent or rejected. It must not get the blame. */
static const char *name_doubtful_key(const struct sl_testimony_entry *item)
{
    return item->key_in_doubt && item->entry->fields->author.role != 0
               ? item->entry->fields->author.alias
               : "";
}

sl_rc sl_export_obstacles_check(const struct sl_testimony_item *testimony, unsigned consent,
                                struct sl_err *err)
{
    const struct open_question question = find_open_question(testimony, consent);
    const struct sl_testimony_entry *text = testimony->submission;
    const char *id = (const char *)text->id.at;

    if (question.entry != NULL) {
        const char *key = sl_message_key_owner(name_doubtful_key(question.entry), true);
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("testimony-held", .code = question.reason),
                          _("testimony %.12s is held back: %s (%s)\n"
                            "  ask the witness, check the summary, and record the answer: "
                            "safelight testimony sort %s"),
                          id, question.text,
                          key[0] != '\0' ? sl_printable(key).text : _("unknown key"),
                          make_name(testimony, SHORT_ID_DIGITS).text);
    }
    if (!has_consent(testimony, consent))
        return SL_OK;
    if (sl_testimony_entry_is_blocked(text))
        return sl_fail_as(
            err, SL_E_REFUSED,
            SL_TAG("testimony-held",
                   .code = text->entry->decision == SL_REJECTED ? "rejected" : NULL),
            text->entry->decision == SL_REJECTED
                ? _("testimony %.12s is held back: it is blocked\n"
                    "  if it is genuine, the administrator runs: safelight confirm --rejected")
                : _("testimony %.12s is held back: it is blocked\n"
                    "  if it is genuine, submit it again: safelight testimony add FILE"),
            id);
    if (testimony->duplicate_id)
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("testimony-held"),
            _("testimony %.12s is held back: another testimony has the same id\n"
              "  if this one is genuine, review it again: safelight testimony sort %.12s~%s"),
            id, id, text->fingerprint);
    if (testimony->unreviewed_addition != NULL) {
        const struct sl_testimony_name addition =
            make_name(testimony->unreviewed_addition, SHORT_ID_DIGITS);
        return sl_fail_as(
            err, SL_E_REFUSED, SL_TAG("testimony-held", .code = "addition-unreviewed"),
            _("testimony %.12s is held back: an addition to it is not reviewed yet, and may "
              "withdraw consent\n"
              "  read the addition: safelight testimony show %s\n"
              "  if it withdraws consent: safelight testimony sort %s --may nobody\n"
              "  then review the addition: safelight testimony sort %s"),
            id, addition.text, make_name(testimony, SHORT_ID_DIGITS).text, addition.text);
    }
    return SL_OK;
}

bool sl_export_obstacles_has_addition(const struct sl_testimony_item *testimony, unsigned consent)
{
    return testimony->unreviewed_addition != NULL && has_consent(testimony, consent);
}

const char *sl_export_obstacles_reason(const struct sl_testimony_item *testimony, unsigned consent)
{
    const struct open_question question = find_open_question(testimony, consent);

    if (question.entry != NULL)
        return question.reason;
    return sl_export_obstacles_has_addition(testimony, consent) ? "addition-unreviewed" : "";
}

void sl_export_obstacles_report_held(const struct sl_testimony_item *testimony, unsigned consent,
                                     sl_consent_each_held *each, void *ctx)
{
    const struct sl_testimony_entry *doubted = find_open_question(testimony, consent).entry;
    const struct sl_testimony_name name = sl_export_obstacles_full_name(testimony);
    const char *reason = sl_export_obstacles_reason(testimony, consent);
    char entry[SL_DECISION_ID_DIGITS + 1] = "";

    if (each == NULL || reason[0] == '\0')
        return;
    if (doubted != NULL && doubted->entry->decision == SL_UNDECIDED)
        sl_decision_format_id(doubted->entry->fields->hash, entry);
    each(ctx,
         &(struct sl_consent_held){ .id = name.text,
                                    .reason = reason,
                                    .author = doubted != NULL ? name_doubtful_key(doubted) : "",
                                    .entry = entry });
}
