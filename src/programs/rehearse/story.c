/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The text of the rehearsal's story, which is its short summary for people. A row's text has at
 * most 67 columns, so that it fits beside its label in 80. Where a step is a command, the label is
 * that command's name, untranslated.
 */
#include "rehearse/story.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/message.h"

#define TEXT_BYTES 512u

static void print_heading(const struct sl_rehearsal *r, const char *text)
{
    if (r->printer != NULL)
        r->printer->heading(r->printer->ctx, text);
}

SL_PRINTF(3, 4)
static void print_row(const struct sl_rehearsal *r, const char *label, const char *fmt, ...)
{
    char text[TEXT_BYTES];
    va_list ap;

    if (r->printer == NULL)
        return;
    va_start(ap, fmt);
    (void)vsnprintf(text, sizeof text, fmt, ap);
    va_end(ap);
    r->printer->row(r->printer->ctx, label, text);
}

void sl_story_print_title(const struct sl_rehearsal *r)
{
    print_heading(r, _("The shoot (simulated on this machine; -v shows every detail)"));
    print_row(r, _("folder"), "'%s'", sl_printable(r->work_dir.path).text);
}

void sl_story_print_card(const struct sl_rehearsal *r)
{
    char size[32];

    (void)sl_rehearse_format_size(r->card.bytes, size);
    if (r->job->card != NULL)
        print_row(r, _("card"), _("a copy of yours, %s; the rehearsal never changes your card"),
                  size);
    else
        print_row(r, _("card"), _("a sample camera card with %llu files, %s"),
                  (unsigned long long)r->card.files, size);
}

void sl_story_print_setup(const struct sl_rehearsal *r)
{
    print_row(r, "init", _("%u keepers (here, folders) store the footage; any %u can restore it"),
              SL_REHEARSE_KEEPERS, SL_REHEARSE_NEED);
    print_row(r, "", _("%u trustees (%s, %s and %s) guard it; any %u can unlock it"),
              SL_REHEARSE_TRUSTEES, sl_rehearse_alias(SL_ACTOR_ANA), sl_rehearse_alias(SL_ACTOR_BO),
              sl_rehearse_alias(SL_ACTOR_CY), SL_REHEARSE_QUORUM);
    print_row(r, "kit", _("the laptop on set gets a key that encrypts, but cannot decrypt"));
}

void sl_story_print_offload(const struct sl_rehearsal *r)
{
    const struct sl_verdict *verdict = &r->verdict;

    print_row(r, "offload", _("encrypted and stored in %.1f s; %u of %u keepers verified"),
              (double)verdict->elapsed_ms / 1000.0, verdict->verified, verdict->keepers);
    print_row(r, _("verdict"), "%s",
              verdict->safe
                  ? _("safe to format, in this simulation only: no real card is backed up")
                  : _("do not format: copies cannot be verified here (-v shows why)"));
}

void sl_story_print_parcels_sent(const struct sl_rehearsal *r)
{
    print_row(r, "send",
              N_("a courier takes a copy abroad, in %llu parcel (an encrypted file)",
                 "a courier takes a copy abroad, in %llu parcels (encrypted files)",
                 r->parcels_sent),
              (unsigned long long)r->parcels_sent);
}

void sl_story_print_losses(const struct sl_rehearsal *r, const struct sl_raid *raid)
{
    uint64_t altered = raid->tampering.altered_shards + raid->tampering.altered_entries;

    if (raid->takes_every_disk) {
        print_heading(r, _("The last raid"));
        print_row(r, _("seized"), _("every disk: all %u keepers, and every restored copy"),
                  SL_REHEARSE_KEEPERS);
    } else if (raid->tampered_keeper == 0) {
        print_heading(r, _("The first raid"));
        print_row(r, _("seized"),
                  _("the card, the laptop, the administrator's keys, keepers %u and %u"),
                  raid->wiped[0], raid->wiped[1]);
        /* sl_rehearse_expect_nobody_can_decrypt() has shown this, before the raid erased
         * anything. */
        print_row(r, _("searched"),
                  _("the keepers hold only ciphertext, and no seized key reads footage"));
    } else {
        print_heading(r, _("The second raid (starting again from the same backup)"));
        print_row(r, _("seized"), _("the card, the laptop, the administrator's keys, keeper %u"),
                  raid->wiped[0]);
        print_row(r, _("sabotage"), _("the raiders secretly alter %llu files at keeper %u"),
                  (unsigned long long)altered, raid->tampered_keeper);
    }
}

void sl_story_print_unlock(const struct sl_rehearsal *r, const struct sl_raid *raid)
{
    const char *first = sl_rehearse_alias(raid->approvers[0]),
               *second = sl_rehearse_alias(raid->approvers[1]);

    if (raid->false_trustee == 0)
        print_row(r, "unlock", _("the editor asks; %s approves: not enough; %s approves: unlocked"),
                  first, second);
    else if (raid->false_answer_caught)
        print_row(r, "unlock", _("%s approves; %s's false answer is caught; %s approves: unlocked"),
                  first, sl_rehearse_alias(raid->false_trustee), second);
    else
        print_row(r, "unlock", _("FAILED: %s's false answer was not caught"),
                  sl_rehearse_alias(raid->false_trustee));
}

void sl_story_print_restore(const struct sl_rehearsal *r, const struct sl_raid *raid)
{
    unsigned long long same = raid->diff.same.files, total = r->card.files;

    if (!sl_snapshot_matches(&raid->diff))
        print_row(r, "restore", _("FAILED: the result does not match the card"));
    else if (raid->takes_every_disk)
        print_row(r, "restore", _("%llu of %llu files are back, bit for bit, from parcels alone"),
                  same, total);
    else if (raid->tampered_keeper == 0)
        print_row(r, "restore", _("%llu of %llu files are back, bit for bit"), same, total);
    else if (sl_rehearse_tampering_detected(raid))
        print_row(r, "restore", _("%llu of %llu files are back, bit for bit; keeper %u is caught"),
                  same, total, raid->tampered_keeper);
    else
        print_row(r, "restore", _("FAILED: keeper %u was not caught"), raid->tampered_keeper);
}

void sl_story_print_release(const struct sl_rehearsal *r, const struct sl_release_checked *check)
{
    print_heading(r, _("The festival"));
    print_row(r, "release", _("%u of %u trustees sign the film; the festival finds it authentic"),
              check->signers, check->keys);
}

void sl_story_print_withdrawal(const struct sl_rehearsal *r, const struct sl_release_checked *check)
{
    print_row(r, _("threat"),
              _("raiders force a letter from the director and %s: \"Do not show it\""),
              sl_rehearse_alias(SL_ACTOR_BO));
    print_row(r, _("outcome"), _("the letter has %u of the %u signatures needed: the film stays"),
              check->counted, check->needed);
}

void sl_story_print_parcels_received(const struct sl_rehearsal *r)
{
    print_row(r, "receive",
              _("abroad, the editor verifies %llu of %llu parcels: nothing is missing"),
              (unsigned long long)r->parcels_received, (unsigned long long)r->parcels_sent);
}

void sl_story_print_success(const struct sl_rehearsal *r)
{
    print_heading(r, _("Rehearsal passed: three raids, and not one byte of footage lost."));
}
