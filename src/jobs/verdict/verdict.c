/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides "safe to format" or "do not format": checks every condition on the card and roll, in the
 * order in which reasons are reported, and composes the verdict sentence. The conditions on keepers
 * are in keepers.c.
 */
#include "verdict/verdict.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/amount.h"
#include "base/message.h"
#include "format/setup.h"
#include "verdict/internal.h"

/* ---- Reasons that concern the card and its roll ---- */

struct reason_info {
    const char *code;
    uint32_t flag; /* the SL_VERDICT_ flag that this reason clears in the offload's journal entry */
    const char *message; /* default message; NULL if the caller must supply one */
    const char *kind;    /* of `message` */
};

static struct reason_info lookup_guided_reason(enum sl_verdict_reason reason)
{
    const struct reason_info table[SL_UNSAFE_COUNT] = {
        [SL_UNSAFE_TOO_FEW_COPIES] = { "too-few", SL_VERDICT_READS_AGREE, NULL, NULL },
        [SL_UNSAFE_CARD_NOT_PULLED] = { "card-not-pulled", SL_VERDICT_READS_AGREE,
                                        _("the card was not pulled out, so nothing was read back: "
                                          "run the same offload again, and do every step"),
                                        .kind = "card-not-pulled" },
        [SL_UNSAFE_CARD_NOT_READ] = { "card-not-read", SL_VERDICT_READS_AGREE,
                                      _("the same card was not put in and read again: run the same "
                                        "offload again, and do every step"),
                                      .kind = "card-not-read" },
        [SL_UNSAFE_CARD_DIFFERS] = { "card-differs", SL_VERDICT_READS_AGREE, NULL, NULL },
    };

    return table[reason];
}

static struct reason_info lookup_key_folder_reason(enum sl_verdict_reason reason)
{
    const struct reason_info table[SL_UNSAFE_COUNT] = {
        [SL_UNSAFE_SET_FULL] = { "set-full", 0,
                                 _("the film had already moved on to a new set of disks, and would "
                                   "leave out this card: back it up again to the new disks; a crew "
                                   "needs the new kit for that"),
                                 .kind = "set-full" },
        [SL_UNSAFE_ONLY_KEY] = { "only-key", 0,
                                 _("this key folder is the film's only key, and the footage is "
                                   "lost with it: copy it to another disk (safelight home abroad "
                                   "--out DIR), then run: safelight check"),
                                 .kind = "key-not-copied" },
        [SL_UNSAFE_KEY_IN_MEMORY] = { "key-memory", 0,
                                      _("the only key to this footage is in memory, and will be "
                                        "lost when this computer is switched off: copy it to a "
                                        "disk (safelight home abroad --out DIR), then run the same "
                                        "command again; the card is not sent twice"),
                                      .kind = "key-in-memory" },
        [SL_UNSAFE_OTHER_OFFLOAD] = { "offered-again", 0,
                                      _("another offload with this roll name was started on this "
                                        "machine, and the keepers have none of it: run it again "
                                        "with its card; if a later offload holds all of that card, "
                                        "run: safelight offload --forget ROLL"),
                                      .kind = "other-backup-unfinished" },
        [SL_UNSAFE_HOME_UNAVAILABLE] = { "home-away", 0,
                                         _("the key folder became unavailable during the offload, "
                                           "together with the data that waited there for the "
                                           "keepers: when it is available, run the same offload "
                                           "again"),
                                         .kind = "key-gone" },
        [SL_UNSAFE_UNFINISHED_HERE] = { "unfinished", 0,
                                        _("an offload of this roll is unfinished on this machine: "
                                          "run it again"),
                                        .kind = "backup-unfinished" },
        [SL_UNSAFE_NO_LOCAL_RECORD] = { "cannot-prove", 0,
                                        _("this machine has no record of an unfinished offload of "
                                          "this roll"),
                                        .kind = "backup-unconfirmed" },
    };

    return table[reason].code != NULL ? table[reason] : lookup_guided_reason(reason);
}

static struct reason_info lookup_reason(enum sl_verdict_reason reason)
{
    const struct reason_info table[SL_UNSAFE_COUNT] = {
        [SL_UNSAFE_REVOKED] = { "revoked", 0,
                                _("this roll was written with a revoked key, and is untrusted "
                                  "until the administrator accepts it; for instructions, run: "
                                  "safelight status"),
                                .kind = "roll-untrusted" },
        [SL_UNSAFE_NO_VERDICT] = { "unsaid", 0,
                                   _("the machine that offloaded this roll has not recorded the "
                                     "result of its checks of the card: run the same offload again "
                                     "on that machine"),
                                   .kind = "backup-unconfirmed" },
        [SL_UNSAFE_READ_UNCONFIRMED] = { "reading", SL_VERDICT_READS_AGREE,
                                         _("the machine that offloaded the card reports that its "
                                           "second read may have come from a cache, or that a "
                                           "checksum manifest (MHL) on the card could not be "
                                           "confirmed"),
                                         .kind = "backup-unconfirmed" },
        [SL_UNSAFE_CACHED] = { "memory", SL_VERDICT_READS_AGREE, NULL, NULL },
        [SL_UNSAFE_MHL_MISMATCH] = { "lists", SL_VERDICT_READS_AGREE, NULL, NULL },
        [SL_UNSAFE_MHL_UNCHECKED] = { "mhl-unchecked", SL_VERDICT_READS_AGREE, NULL, NULL },
        [SL_UNSAFE_PACKS_UNCHECKED] = { "unchecked", SL_VERDICT_PACKS_CHECKED,
                                        _("the machine that offloaded the card has not checked "
                                          "every pack"),
                                        .kind = "backup-unconfirmed" },
        [SL_UNSAFE_PARTIAL_CARD] = { "beside", SL_VERDICT_NOTHING_SKIPPED, NULL, NULL },
        [SL_UNSAFE_HIDDEN_DATA] = { "hidden", SL_VERDICT_NOTHING_SKIPPED, NULL, NULL },
        [SL_UNSAFE_OTHER_PARTITIONS] = { "partition", SL_VERDICT_NOTHING_SKIPPED, NULL, NULL },
        [SL_UNSAFE_PLACEHOLDER] = { "placeholder", SL_VERDICT_NOTHING_SKIPPED, NULL, NULL },
        [SL_UNSAFE_LOST_CLIP] = { "lost-clip", SL_VERDICT_NOTHING_SKIPPED, NULL, NULL },
        [SL_UNSAFE_LEFT_OUT] = { "left-out", SL_VERDICT_NOTHING_SKIPPED,
                                 _("the machine that offloaded the card reports that part of the "
                                   "card was left out"),
                                 .kind = "backup-unconfirmed" },
        [SL_UNSAFE_UNFINISHED] = { "unfinished", SL_VERDICT_COMPLETE,
                                   _("the roll is incomplete: its offload did not finish"),
                                   .kind = "backup-unfinished" },
        [SL_UNSAFE_LACKS_PARTS] = { "damaged", 0,
                                    _("a part of the roll is missing: connect the other keepers, "
                                      "or offload the card again"),
                                    .kind = "journal-incomplete" },
        [SL_UNSAFE_DISPUTED] = { "disputed", 0,
                                 _("the keepers disagree about this roll, so a shard is forged: "
                                   "restore the roll to see which keeper lies"),
                                 .kind = "copy-forged" },
        [SL_UNSAFE_LOCKER] = { "locker", 0, NULL, NULL },
        [SL_UNSAFE_LATER_ROLL] = { "offered-again", 0, NULL, NULL },
        [SL_UNSAFE_UNSENT_ENTRIES] = { "offered-again", 0,
                                       _("this machine has journal entries that no reachable "
                                         "keeper has, and they may include a later offload of this "
                                         "card; run: safelight send"),
                                       .kind = "data-waiting" },
        [SL_UNSAFE_QUALIFICATION] = { "unsaid", 0,
                                      _("a journal entry of this roll is missing or unreadable, "
                                        "and it may show that the backup is not safe: connect the "
                                        "other keepers, or run 'safelight send' on the machine "
                                        "that offloaded the roll"),
                                      .kind = "journal-incomplete" },
    };

    return reason >= SL_UNSAFE_COUNT    ? (struct reason_info){ 0 }
           : table[reason].code != NULL ? table[reason]
                                        : lookup_key_folder_reason(reason);
}

void sl_verdict_flag_unsafe_reason(struct sl_verdict_facts *f, enum sl_verdict_reason reason)
{
    _Static_assert(SL_UNSAFE_COUNT <= 8 * sizeof f->reasons, "each reason needs a bit");
    f->reasons |= reason < SL_UNSAFE_COUNT ? 1u << reason : 0;
}

void sl_verdict_set_reason_text(struct sl_verdict_facts *f, enum sl_verdict_reason reason,
                                const struct sl_tag *tag, const char *fmt, ...)
{
    va_list ap;

    sl_verdict_flag_unsafe_reason(f, reason);
    if (f->message_count == SL_VERDICT_MESSAGES_MAX)
        return;
    f->messages[f->message_count].reason = reason;
    f->messages[f->message_count].text_meaning = sl_meaning_of(tag);
    va_start(ap, fmt);
    (void)vsnprintf(f->messages[f->message_count++].text, sizeof f->messages[0].text, fmt, ap);
    va_end(ap);
}

void sl_verdict_set_reason_from(struct sl_verdict_facts *f, enum sl_verdict_reason reason,
                                const struct sl_err *message)
{
    sl_verdict_set_reason_text(f, reason, SL_CAUSE(message), "%s", message->text);
}

void sl_verdict_flag_only_key(struct sl_verdict_facts *f, bool in_memory)
{
    /* Where no cache can be bypassed, `check` proves nothing (SAFE-25). */
    if (!in_memory && f->cannot_bypass_cache)
        sl_verdict_set_reason_text(
            f, SL_UNSAFE_ONLY_KEY, SL_TAG("key-not-copied"),
            _("this key folder is the film's only key, and the footage is lost with it: copy it "
              "to another disk (safelight home abroad --out DIR), then run the offload again; "
              "the card is not copied twice"));
    else
        sl_verdict_flag_unsafe_reason(f, in_memory ? SL_UNSAFE_KEY_IN_MEMORY : SL_UNSAFE_ONLY_KEY);
}

uint32_t sl_verdict_flags_from_facts(const struct sl_verdict_facts *f)
{
    uint32_t flags = SL_VERDICT_ALL;

    /* This read of the card may have come from a cache, so a later check on Linux must not call the
     * roll safe either (SAFE-25). */
    if (f->cannot_bypass_cache && !f->guided)
        flags &= ~SL_VERDICT_READS_AGREE;
    for (unsigned reason = 0; reason < SL_UNSAFE_COUNT; reason++)
        flags &= (f->reasons >> reason & 1) != 0 ? ~lookup_reason(reason).flag : SL_VERDICT_ALL;
    return flags;
}

void sl_verdict_reasons_from_flags(struct sl_verdict_facts *f, uint32_t flags)
{
    static const enum sl_verdict_reason reasons[] = { SL_UNSAFE_READ_UNCONFIRMED,
                                                      SL_UNSAFE_PACKS_UNCHECKED, SL_UNSAFE_LEFT_OUT,
                                                      SL_UNSAFE_UNFINISHED };

    for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
        if ((flags & lookup_reason(reasons[i]).flag) == 0)
            sl_verdict_flag_unsafe_reason(f, reasons[i]);
}

/* ---- Composing the messages ---- */

void sl_verdict_add_message(struct sl_verdict *v, const char *code, const struct sl_tag *tag,
                            const char *fmt, ...)
{
    const bool is_reason = code != NULL;
    unsigned *count = is_reason ? &v->reason_count : &v->remark_count;
    unsigned *omitted = is_reason ? &v->more_reasons : &v->more_remarks;
    const bool is_full = *count == SL_REASON_MAX;
    const unsigned at = is_full ? SL_REASON_MAX - 1 : (*count)++;
    char *text = is_reason ? v->reasons[at] : v->remarks[at];
    struct sl_meaning *meaning = is_reason ? &v->reason_meanings[at] : &v->remark_meanings[at];
    va_list ap;

    if (is_reason)
        (void)snprintf(v->reason_kinds[at], sizeof v->reason_kinds[at], "%s",
                       is_full ? "more" : code);
    if (is_full) {
        /* "And N more" replaces the last message, so N counts that one too. */
        const unsigned more = ++*omitted + 1;
        sl_set_message(text, SL_REASON_TEXT, meaning, SL_TAG("more", .count = SL_NUMBER(more)),
                       _("and %u more"), more);
        return;
    }
    *meaning = sl_meaning_of(tag);
    va_start(ap, fmt);
    (void)vsnprintf(text, SL_REASON_TEXT, fmt, ap);
    va_end(ap);
}

/* Adds the messages that the caller supplied for this reason, or else its default message. */
static void add_reason_messages(const struct sl_verdict_facts *f, enum sl_verdict_reason reason,
                                struct sl_verdict *v)
{
    const struct reason_info info = lookup_reason(reason);
    bool has_message = false;

    for (unsigned i = 0; i < f->message_count; i++)
        if (f->messages[i].reason == reason) {
            sl_verdict_add_message(v, info.code, SL_CAUSE(SL_MESSAGE_AS_ERROR(f->messages[i].text)),
                                   "%s", f->messages[i].text);
            has_message = true;
        }
    if (!has_message && info.code != NULL)
        sl_verdict_add_message(v, info.code, SL_TAG(info.kind), "%s",
                               info.message != NULL ? info.message : info.code);
}

/* The text never claims that remote keepers are safe from a raid. They may be in the same room, and
 * only the user knows that. */
static void set_verdict_copy_location_text(struct sl_verdict *v)
{
    if (v->remote == 0)
        (void)snprintf(
            v->raid_note, sizeof v->raid_note, "%s",
            _("all copies are on this machine or its disks: one raid here would take them all"));
    else if (v->remote < v->need)
        (void)snprintf(v->raid_note, sizeof v->raid_note,
                       N_("only %u of the %u keepers needed to restore is on another machine: one "
                          "raid here would take the footage",
                          "only %u of the %u keepers needed to restore are on other machines: one "
                          "raid here would take the footage",
                          v->remote),
                       v->remote, v->need);
    else
        (void)snprintf(v->raid_note, sizeof v->raid_note,
                       N_("%u of these keepers is on another machine",
                          "%u of these keepers are on other machines", v->remote),
                       v->remote);
}

/* Returns whether this machine's own disk has enough encrypted shards to restore the whole roll.
 * These are the shards that wait for a keeper, or that are kept because the keeper's copy cannot be
 * verified. */
static bool has_complete_local_copy(const struct sl_verdict_facts *f)
{
    const uint32_t incomplete = 1u << SL_UNSAFE_UNFINISHED | 1u << SL_UNSAFE_HOME_UNAVAILABLE;
    unsigned kept = 0;

    for (size_t i = 0; i < f->keeper_count; i++)
        kept += f->keepers[i].has_local_copy ? 1 : 0;
    return (f->reasons & incomplete) == 0 && kept >= f->need;
}

static void set_verdict_summary_text(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    char *to = v->margin;
    const size_t capacity = sizeof v->margin;

    if (f->basis == SL_BASIS_DRY_RUN)
        (void)snprintf(
            to, capacity,
            f->is_upper_bound
                ? _("nothing was offloaded: each of the %u keepers would receive up to about %s")
                : _("nothing was offloaded: each of the %u keepers would receive about %s"),
            v->keepers, sl_amount_format_bytes(f->bytes_per_keeper).text);
    else if (f->basis == SL_BASIS_WRITE_ONLY)
        (void)snprintf(
            to, capacity, "%s",
            _("this machine can only encrypt, so it cannot check the backup without the card"));
    else if (f->lost_packs + f->lost_entries > 0)
        (void)snprintf(to, capacity, _("damaged: %s cannot be rebuilt from the reachable keepers"),
                       sl_amount_format_items(f->lost_packs, f->lost_entries).text);
    else if (v->safe || v->kept)
        (void)snprintf(to, capacity,
                       _("the footage survives the loss of any %u of the %u verified keepers"),
                       v->may_be_lost, v->verified);
    else if (v->verified > 0)
        (void)snprintf(to, capacity, _("verified at %u of %u keepers, not yet safe"), v->verified,
                       v->keepers);
    else
        (void)snprintf(to, capacity, "%s",
                       has_complete_local_copy(f) ? _("copied to this machine, not yet safe")
                                                  : _("not yet safe"));
}

static void compose_verdict_sentence(struct sl_verdict *v, bool unplugged, bool damaged)
{
    SL_SET_MESSAGE(v->sentence,
                   v->safe || v->kept ? NULL : SL_TAG(damaged ? "cannot-rebuild" : "not-safe"),
                   unplugged && v->kept ? _("kept, if everything was really unplugged: %s; %s")
                   : unplugged ? _("safe to format, if everything was really unplugged and "
                                   "the card is one drive: %s; %s")
                   : v->kept   ? _("kept: %s; %s")
                   : v->safe   ? _("safe to format: %s; %s")
                               : _("%s: do not format this card"),
                   v->margin, v->raid_note);
}

void sl_verdict_override_as_unsafe(struct sl_verdict *v, const char *code, const char *summary,
                                   const struct sl_err *message)
{
    v->safe = v->kept = false;
    v->declared_disks = 0;
    v->raid_note[0] = '\0';
    sl_verdict_add_message(v, code, SL_CAUSE(message), "%s", message->text);
    (void)snprintf(v->margin, sizeof v->margin, "%s", summary);
    compose_verdict_sentence(v, false, false);
}

sl_rc sl_verdict_fail(struct sl_err *err, sl_rc rc, const struct sl_verdict *v)
{
    return sl_fail_from(err, rc, SL_MESSAGE_AS_ERROR(v->sentence));
}

/* ---- Deciding the verdict ---- */

static void add_footage_reasons(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    for (unsigned reason = 0; reason < SL_UNSAFE_COUNT; reason++)
        if ((f->reasons >> reason & 1) != 0)
            add_reason_messages(f, reason, v);
    if (f->lost_packs > 0)
        sl_verdict_add_message(v, "damaged", SL_TAG("cannot-rebuild"),
                               _("%s cannot be rebuilt from the reachable keepers"),
                               sl_amount_format_items(f->lost_packs, 0).text);
    if (f->lost_entries > 0)
        sl_verdict_add_message(v, "damaged", SL_TAG("cannot-rebuild"),
                               _("%s cannot be read from any reachable keeper"),
                               sl_amount_format_items(0, f->lost_entries).text);
}

/* A roll of proxy clips is never the whole card, so that reason alone does not prevent the verdict
 * "kept". */
static bool only_originals_are_missing(const struct sl_verdict *v)
{
    for (unsigned i = 0; i < v->reason_count; i++)
        if (strcmp(v->reason_kinds[i], "beside") != 0 &&
            strcmp(v->reason_kinds[i], "repeated") != 0)
            return false;
    return true;
}

struct sl_unplugged sl_verdict_decide(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    const bool can_be_safe = f->basis <= SL_BASIS_PAST_RESULTS;

    v->reason_count = v->more_reasons = v->remark_count = v->more_remarks = 0;
    v->need = f->need;
    v->left_out = f->basis == SL_BASIS_DRY_RUN;
    add_footage_reasons(f, v);
    sl_verdict_add_reason_if_cached(f, v);
    if (f->clips_not_needed)
        sl_verdict_add_message(v, NULL, SL_TAG("clips-not-needed"),
                               _("the card has empty or missing clips: the person who offloaded it "
                                 "declared that they are not needed"));
    add_reason_messages(f, SL_REMARK, v);
    const unsigned disks = sl_verdict_count_disks_add_reasons(f, v);
    const bool enough = disks > f->need;
    if (f->basis == SL_BASIS_WRITE_ONLY)
        sl_verdict_add_message(
            v, "cannot-prove", SL_TAG("backup-unconfirmed"),
            _("to learn whether the card may be formatted, run the same offload again "
              "with the card, or ask a member to run: safelight check"));
    if (f->basis == SL_BASIS_PAST_RESULTS && v->reason_count > 0 && !f->cannot_bypass_cache)
        sl_verdict_add_message(
            v, "repeated", SL_TAG("verified-earlier"),
            _("this result is based on earlier verification; to verify what the keepers "
              "hold now, run: safelight check"));
    if (v->reason_count > 0)
        add_reason_messages(f, SL_REMARK_IF_UNSAFE, v);
    add_reason_messages(f, SL_REMARK_ON_CARD, v);
    v->safe = can_be_safe && enough && v->reason_count == 0;
    v->kept = f->source == SL_SOURCE_PROXIES
                  ? can_be_safe && enough && only_originals_are_missing(v)
                  : f->source == SL_SOURCE_FOLDER && v->safe;
    v->declared_disks = v->safe ? v->declared_disks : 0;
    struct sl_unplugged unplugged = sl_verdict_add_unplug_condition(f, disks, v);
    unplugged.clips_not_needed = f->clips_not_needed;
    set_verdict_summary_text(f, v);
    v->raid_note[0] = '\0';
    if (v->safe || v->kept)
        set_verdict_copy_location_text(v);
    compose_verdict_sentence(v, unplugged.card, f->lost_packs + f->lost_entries > 0);
    return unplugged;
}
