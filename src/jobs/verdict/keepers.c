/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The keeper conditions of the verdict: which keepers count, on how many different disks they are,
 * and why each other keeper does not count (SAFE-9 to SAFE-14).
 */
#include <inttypes.h>

#include "base/amount.h"
#include "base/message.h"
#include "verdict/internal.h"

/* Used instead of a keeper's settings when its device= label must be ignored. */
static const struct sl_keeper_info unlabelled_keeper;

/* ---- Counting verified keepers and their disks ---- */

static bool counts_as_verified(const struct sl_verdict_facts *f, const struct sl_keeper_facts *k)
{
    return (f->reasons >> SL_UNSAFE_HOME_UNAVAILABLE & 1) == 0 && !k->left_out && !k->counterfeit &&
           k->card_relation != SL_DOMAIN_ON_CARD && k->state == SL_COPY_VERIFIED &&
           k->spooled == 0 && k->reused_state == SL_COPY_VERIFIED &&
           (!f->guided || k->pull == SL_PULL_RETURNED);
}

uint32_t sl_verdict_verified_keepers(const struct sl_verdict_facts *f)
{
    uint32_t verified = 0;

    for (size_t i = 0; i < f->keeper_count; i++)
        verified |= counts_as_verified(f, &f->keepers[i]) ? 1u << i : 0;
    return verified;
}

/* Adds remarks that say how the disks were counted: as this machine detected them, or as the user
 * declared them. */
static void add_disk_remarks(const struct sl_domain_counts *c, struct sl_verdict *v)
{
    if (c->declared > 0)
        sl_verdict_add_message(
            v, NULL, SL_TAG("disks-declared"),
            N_("not checked: whether %u keeper really is on the disk that you declared "
               "with device=",
               "not checked: whether %u keepers really are on the disks that you "
               "declared with device=",
               c->declared),
            c->declared);
    if (c->contradicted > 0)
        sl_verdict_add_message(
            v, NULL, SL_TAG("disk-seems-shared"),
            _("this machine detects that %u of these keepers share a disk: if so, "
              "losing that disk loses all of them"),
            c->contradicted);
    if (c->shared > 0)
        sl_verdict_add_message(
            v, NULL, SL_TAG("disk-shared"),
            N_("%u keeper shares a disk or server with another, so both count as one; "
               "if they are separate, declare device= for each",
               "%u keepers share a disk or server with another, so they do not count "
               "separately; if they are separate, declare device= for each",
               c->shared),
            c->shared);
    if (c->unknown > 0 && v->verified > 1)
        sl_verdict_add_message(
            v, NULL, SL_TAG("disk-unidentified", .count = SL_NUMBER(c->unknown)),
            N_("the disk of %u keeper cannot be identified: it may be shared with any "
               "other keeper, so it does not count as another disk; declare the disk "
               "with device= when you add a keeper",
               "the disks of %u keepers cannot be identified: they may be shared with "
               "any other keeper, so they do not count as more disks; declare the disk "
               "with device= when you add a keeper",
               c->unknown),
            c->unknown);
}

/* Returns the number of disks that count only because the user declared them. Returns 0 if there
 * are enough disks without any declaration. */
static unsigned count_relied_on_declared_disks(const struct sl_verdict_facts *f)
{
    struct sl_domain_keeper detected[SL_KEEPERS_MAX], declared[SL_KEEPERS_MAX];
    size_t detected_count = 0, declared_count = 0;
    struct sl_domain_counts c;

    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_keeper_facts *k = &f->keepers[i];
        char label[SL_DOMAIN_LABEL_TEXT];
        if (!counts_as_verified(f, k))
            continue;
        sl_keeper_get_label(k->keeper.info->labels, "device", label, sizeof label);
        if (label[0] != '\0' || k->keeper.location->declared_uncached)
            declared[declared_count++] = k->keeper;
        if (k->card_relation != SL_DOMAIN_DECLARED_SEPARATE &&
            !k->keeper.location->declared_uncached)
            detected[detected_count++] =
                (struct sl_domain_keeper){ &unlabelled_keeper, k->keeper.location };
    }
    return sl_domain_count_independent(detected, detected_count, &c) > f->need
               ? 0
               : sl_domain_count_independent(declared, declared_count, &c);
}

static void add_shared_disk_remark(unsigned disks, struct sl_verdict *v)
{
    if (disks < v->verified)
        sl_verdict_add_message(
            v, NULL, SL_TAG("unplugged-together"),
            _("some keepers are on one disk, or were unplugged together, so they count "
              "as one: unplug only one disk at a time"));
}

/* In a guided offload, keepers that were unplugged together count as one disk (PAGE-5). */
static unsigned count_verified_disks(const struct sl_verdict_facts *f, struct sl_domain_counts *c)
{
    struct sl_domain_keeper verified[SL_KEEPERS_MAX];
    size_t count = 0;

    if (f->guided)
        return sl_verdict_count_unplugged_disks(f, sl_verdict_verified_keepers(f));
    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_keeper_facts *k = &f->keepers[i];
        if (counts_as_verified(f, k))
            verified[count++] =
                f->unplugged_together
                    ? (struct sl_domain_keeper){ &unlabelled_keeper, k->keeper.location }
                    : k->keeper;
    }
    return sl_domain_count_independent(verified, count, c);
}

unsigned sl_verdict_count_spare_disks(const struct sl_verdict_facts *f)
{
    struct sl_domain_counts c = { 0 };
    const unsigned disks = count_verified_disks(f, &c);

    return disks > f->need ? disks - f->need : 0;
}

static unsigned judge_verified_disks(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    unsigned declared_uncached = 0, declared_off_card = 0;
    struct sl_domain_counts c = { 0 };
    const unsigned disks = count_verified_disks(f, &c);

    v->keepers = v->verified = v->remote = 0;
    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_keeper_facts *k = &f->keepers[i];
        v->keepers += k->left_out ? 0 : 1;
        if (!counts_as_verified(f, k))
            continue;
        v->verified++;
        v->remote += k->keeper.location->is_remote ? 1 : 0;
        declared_uncached += k->keeper.location->declared_uncached ? 1 : 0;
        declared_off_card += k->card_relation == SL_DOMAIN_DECLARED_SEPARATE ? 1 : 0;
    }
    v->may_be_lost = disks > f->need ? disks - f->need : 0;
    v->declared_disks = disks > f->need && !f->guided ? count_relied_on_declared_disks(f) : 0;
    if (f->guided || f->unplugged_together)
        add_shared_disk_remark(disks, v);
    else
        add_disk_remarks(&c, v);
    if (f->guided)
        return disks;
    if (declared_uncached > 0)
        sl_verdict_add_message(
            v, NULL, SL_TAG("disks-declared"),
            N_("not checked: whether ZFS really does not cache the files of %u keeper "
               "in memory, as you declared with primarycache=",
               "not checked: whether ZFS really does not cache the files of %u keepers "
               "in memory, as you declared with primarycache=",
               declared_uncached),
            declared_uncached);
    if (declared_off_card > 0 && f->basis != SL_BASIS_OFFLOAD)
        sl_verdict_add_message(
            v, NULL, SL_TAG("keepers-seem-on-card"),
            _("the machine that offloaded the card detected keepers on the card's own "
              "disk (%u): they count only because of what was declared with device="),
            declared_off_card);
    else if (declared_off_card > 0)
        sl_verdict_add_message(
            v, NULL, SL_TAG("keepers-seem-on-card"),
            N_("this machine detects %u keeper on the card's own disk: it counts only because you "
               "declared (device=) that formatting the card does not erase it",
               "this machine detects %u keepers on the card's own disk: they count only because "
               "you declared (device=) that formatting the card does not erase them",
               declared_off_card),
            declared_off_card);
    return disks;
}

static void explain_too_few_disks(unsigned disks, struct sl_verdict *v)
{
    if (disks == 0)
        sl_verdict_add_message(
            v, "too-few", SL_TAG("none-verified", .needed = SL_NUMBER(v->need + 1)),
            _("no keeper's copy is verified; %u keepers on different disks are needed, "
              "so that one can be lost"),
            v->need + 1);
    else
        sl_verdict_add_message(
            v, "too-few",
            SL_TAG("too-few-verified", .count = SL_NUMBER(disks), .needed = SL_NUMBER(v->need + 1)),
            N_("the copies are verified on only %u disk; %u keepers on different disks "
               "are needed, so that one can be lost",
               "the copies are verified on only %u different disks; %u keepers on "
               "different disks are needed, so that one can be lost",
               disks),
            disks, v->need + 1);
}

/* ---- Explaining why a keeper does not count ---- */

static const char *reason_code_for_state(enum sl_copy_state state, bool unreachable)
{
    switch (state) {
    case SL_COPY_CACHED: return "keeper-memory";
    case SL_COPY_ACCEPTED: return "cannot-prove";
    case SL_COPY_SPOOLED: return unreachable ? "keepers-away" : "waits";
    case SL_COPY_MISSING: return "keeper-lacks";
    case SL_COPY_ALTERED: return "keeper-lies";
    default: return unreachable ? "keepers-away" : "unproved";
    }
}

/* Returns the reason code if this keeper prevents "safe to format", or NULL if it gets only a
 * remark. An unverified keeper does not prevent it if enough others are verified (SAFE-13). Lost
 * data does, on a machine that can send it again from the card (SAFE-14). */
static const char *blocking_reason_code(const struct sl_verdict_facts *f,
                                        const struct sl_keeper_facts *k, enum sl_copy_state state,
                                        bool enough)
{
    bool can_resend = f->basis == SL_BASIS_OFFLOAD && sl_copy_is_lost(state);

    return !enough || can_resend ? reason_code_for_state(state, k->unreachable) : NULL;
}

static void explain_unverified_copy(const struct sl_verdict_facts *f,
                                    const struct sl_keeper_facts *k, const char *code,
                                    struct sl_verdict *v)
{
    if (f->basis == SL_BASIS_OFFLOAD)
        sl_verdict_add_message(
            v, code, SL_TAG("keeper-unverified", .keeper = k->keeper.info->alias),
            code == NULL ? _("keeper '%s' did not confirm that it still has the data from an "
                             "earlier run; to verify it, run: safelight check ROLL")
                         : _("keeper '%s' did not confirm that it still has the data from an "
                             "earlier run: run the same offload again"),
            k->keeper.info->alias);
    else if (f->basis != SL_BASIS_WRITE_ONLY)
        /* A write-only machine asks no keeper, so it has nothing to report. */
        sl_verdict_add_message(
            v, code,
            SL_TAG(k->unreachable ? "keeper-unreachable" : "keeper-unverified",
                   .keeper = k->keeper.info->alias),
            k->unreachable
                ? _("keeper '%s' is unreachable, so its copy could not be verified")
                : _("the copy at keeper '%s' has not been verified, as far as this machine knows"),
            k->keeper.info->alias);
}

static void explain_missing_data(const struct sl_verdict_facts *f, const struct sl_keeper_facts *k,
                                 const char *code, struct sl_verdict *v)
{
    const char *alias = k->keeper.info->alias;

    if (f->basis == SL_BASIS_OFFLOAD)
        sl_verdict_add_message(
            v, code, SL_TAG("keeper-missing", .keeper = alias),
            _("keeper '%s' is missing part of this roll: it lost data, an earlier run left it out, "
              "both it and the spool were full, or data that waited in the spool is gone"),
            alias);
    else if (f->lost_packs > 0)
        /* Do not suggest `keeper fill`, which would fail for packs that cannot be rebuilt. */
        sl_verdict_add_message(v, code, SL_TAG("keeper-missing", .keeper = alias),
                               _("keeper '%s' is missing part of this roll"), alias);
    else if (k->shards + k->entries > 0)
        sl_verdict_add_message(
            v, code, SL_TAG("keeper-missing", .keeper = alias),
            _("keeper '%s' is missing %s; to refill it, run: safelight keeper fill %s"), alias,
            sl_amount_format_objects(k->shards, k->entries).text, sl_shell_quoted(alias).text);
    else
        sl_verdict_add_message(
            v, code, SL_TAG("keeper-missing", .keeper = alias),
            _("keeper '%s' was added later and has not been filled yet; run: safelight "
              "keeper fill %s"),
            alias, sl_shell_quoted(alias).text);
}

static void explain_copy_state(const struct sl_verdict_facts *f, const struct sl_keeper_facts *k,
                               const char *code, struct sl_verdict *v)
{
    const char *alias = k->keeper.info->alias;

    switch (k->state) {
    case SL_COPY_VERIFIED: break;
    case SL_COPY_SPOOLED:
        if (k->spooled == 0) /* SHOOT-15. explain_spooled_objects() reports objects that wait. */
            sl_verdict_add_message(
                v, code, SL_TAG("keeper-unreachable", .keeper = alias),
                _("keeper '%s' was unplugged, and lacks this card: update it with safelight send"),
                alias);
        break;
    case SL_COPY_CACHED:
        /* Only a user who may read a container file can empty its cache, so the message suggests a
         * command for root. */
        sl_verdict_add_message(
            v, code,
            SL_TAG(k->from_earlier_run ? "keeper-unverified" : "keeper-cached", .keeper = alias),
            k->from_earlier_run
                ? _("an earlier run could not verify the copy at keeper '%s', because it was "
                    "on a RAM disk or was read from a cache: verify it with `safelight check "
                    "ROLL`, or leave the keeper out with --without")
            : k->keeper.location->zfs
                ? _("keeper '%s' is on ZFS, which reads from its own cache, so its copy cannot be "
                    "verified; it counts if you run 'zfs set primarycache=metadata' on its dataset "
                    "and declare primarycache=metadata when you add the keeper")
                : _("keeper '%s' is on a RAM disk, or its cache cannot be bypassed, so its copy "
                    "cannot be verified; for a container file, run as root: losetup --direct-io=on "
                    "/dev/loopN"),
            alias);
        break;
    case SL_COPY_ACCEPTED:
        sl_verdict_add_message(
            v, code, SL_TAG("keeper-unverified", .keeper = alias),
            _("keeper '%s' accepted the data, but this write-only machine cannot verify "
              "it: a member can verify it with `safelight check ROLL`"),
            alias);
        break;
    case SL_COPY_UNKNOWN:
    case SL_COPY_UNREACHABLE: explain_unverified_copy(f, k, code, v); break;
    case SL_COPY_MISSING: explain_missing_data(f, k, code, v); break;
    case SL_COPY_ALTERED:
        sl_verdict_add_message(v, code, SL_TAG("keeper-damaged", .keeper = alias),
                               _("keeper '%s' holds altered data: %s"), alias,
                               sl_amount_format_objects(k->shards, k->entries).text);
        break;
    }
}

static void explain_fuse_cache(const struct sl_verdict_facts *f, const struct sl_keeper_facts *k,
                               const char *code, struct sl_verdict *v)
{
    sl_verdict_add_message(
        v, code, SL_TAG("keeper-cached", .keeper = k->keeper.info->alias),
        f->basis == SL_BASIS_OFFLOAD && code != NULL
            ? _("keeper '%s' is on NTFS, or mounted through FUSE, so only unplugging can prove its "
                "copy: run the same offload with --unplug, or use disks formatted as exFAT")
            : _("keeper '%s' is on NTFS, or mounted through FUSE: its copy matches, but may have "
                "come from a cache. An offload with --unplug proves a copy, and so does 'safelight "
                "check' as root"),
        k->keeper.info->alias);
}

static void explain_spooled_objects(const struct sl_verdict_facts *f,
                                    const struct sl_keeper_facts *k, const char *code,
                                    struct sl_verdict *v)
{
    bool suggest_repeat = code != NULL && f->basis == SL_BASIS_OFFLOAD;

    sl_verdict_add_message(
        v, code, SL_TAG("keeper-spooled", .keeper = k->keeper.info->alias),
        N_("%" PRIu64 " object waits in the spool until its copy at keeper '%s' is "
           "verified; when the keeper works again,%s run: safelight send%s",
           "%" PRIu64 " objects wait in the spool until their copies at keeper '%s' are "
           "verified; when the keeper works again,%s run: safelight send%s",
           k->spooled),
        k->spooled, k->keeper.info->alias, suggest_repeat ? _(" repeat this offload, or") : "",
        f->kit ? _(" --kit FILE") : "");
}

static void explain_keeper_problems(const struct sl_verdict_facts *f,
                                    const struct sl_keeper_facts *k, bool enough,
                                    struct sl_verdict *v)
{
    const char *alias = k->keeper.info->alias;

    if (k->counterfeit) {
        sl_verdict_add_message(
            v, enough ? NULL : "counterfeit", SL_TAG("counterfeit", .keeper = alias),
            _("disk '%s' is counterfeit or broken: new data overwrites older data; keep earlier "
              "cards too; the administrator replaces the disk with: safelight keeper add "
              "NAME=PLACE --replaces %s"),
            alias, sl_shell_quoted(alias).text);
        return;
    }
    if (k->left_out || k->card_relation == SL_DOMAIN_ON_CARD) {
        sl_verdict_add_message(
            v, NULL, SL_TAG(k->left_out ? "keeper-left-out" : "keeper-on-card", .keeper = alias),
            k->left_out ? _("keeper '%s' was left out, as you requested")
                        : _("keeper '%s' does not count: it is on the same disk as the "
                            "card, so formatting may erase it"),
            alias);
        return;
    }
    if (k->spooled > 0)
        explain_spooled_objects(f, k, blocking_reason_code(f, k, SL_COPY_SPOOLED, enough), v);
    if (f->guided && (k->pull == SL_PULL_RETURNED || !sl_copy_is_lost(k->state)))
        sl_verdict_explain_unplug_state(f, k, enough, v);
    else if (f->cannot_bypass_cache && k->state == SL_COPY_CACHED)
        sl_verdict_add_message(
            v, NULL, SL_TAG("keeper-cached", .keeper = alias),
            _("the copy at keeper '%s' was read back and matches, but Windows may have "
              "read it from its cache"),
            alias);
    else if (k->state == SL_COPY_CACHED && k->keeper.location->needs_unplugging)
        explain_fuse_cache(f, k, blocking_reason_code(f, k, k->state, enough), v);
    else if (k->spooled == 0 || k->state != SL_COPY_UNREACHABLE)
        explain_copy_state(f, k, blocking_reason_code(f, k, k->state, enough), v);
    if (k->reused_state != SL_COPY_VERIFIED)
        sl_verdict_add_message(
            v, blocking_reason_code(f, k, k->reused_state, enough),
            SL_TAG("keeper-unverified", .keeper = alias),
            _("part of this card is stored in earlier rolls, and that part is not verified at "
              "keeper '%s'; when the keeper works again, run: safelight check ROLL"),
            alias);
}

/* Returns whether enough copies match on a system whose reads may come from a cache. The card is
 * not safe there anyway (SAFE-25), so asking for more keepers would not help. */
static bool has_enough_cached_copies(const struct sl_verdict_facts *f)
{
    unsigned copies = 0;

    if (!f->cannot_bypass_cache || f->guided)
        return false;
    for (size_t i = 0; i < f->keeper_count; i++) {
        const struct sl_keeper_facts *k = &f->keepers[i];
        if (!k->left_out && k->card_relation != SL_DOMAIN_ON_CARD && k->state == SL_COPY_CACHED &&
            k->spooled == 0)
            copies++;
    }
    return copies > f->need;
}

/* The copies must be on one more disk than restoring needs, so that any one disk may be lost
 * (SAFE-9). */
bool sl_verdict_has_too_few_disks(const struct sl_verdict_facts *f)
{
    struct sl_domain_counts c;

    return f->basis <= SL_BASIS_PAST_RESULTS && !has_enough_cached_copies(f) &&
           count_verified_disks(f, &c) <= f->need;
}

unsigned sl_verdict_count_disks_add_reasons(const struct sl_verdict_facts *f, struct sl_verdict *v)
{
    unsigned disks = judge_verified_disks(f, v);
    const bool copied = has_enough_cached_copies(f);

    if (sl_verdict_has_too_few_disks(f) && (f->reasons >> SL_UNSAFE_TOO_FEW_COPIES & 1) == 0)
        explain_too_few_disks(disks, v);
    for (size_t i = 0; i < f->keeper_count && f->basis != SL_BASIS_DRY_RUN; i++)
        explain_keeper_problems(f, &f->keepers[i], copied || disks > f->need, v);
    return disks;
}
