/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares a roll that is marked as misread, or is not verified, with the other rolls of the same
 * name (MISREAD-5).
 */
#include "select/misread.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "card/card.h"
#include "home/later_lockers.h"
#include "select/restore_setup.h"

/* File times are compared modulo this, because those on a FAT card shift with the time zone of the
 * computer that reads it. */
#define QUARTER_HOUR_S 900
#define SUCCESSORS_MAX 16u

/* How well a roll was verified, according to its own offload. */
enum verification_level { UNVERIFIED, READ_TWICE, SAFE };

static enum verification_level verification_level_of(const struct sl_journal *j,
                                                     const struct sl_roll *roll)
{
    if (roll->misread || !roll->has_verdict || (roll->declared_flags & SL_VERDICT_READS_AGREE) == 0)
        return UNVERIFIED;
    const unsigned keepers = (unsigned)__builtin_popcount(roll->verified_keepers | roll->read_back);
    return roll->declared_flags == SL_VERDICT_ALL && keepers > j->vault->need ? SAFE : READ_TWICE;
}

/* ---- comparing two rolls ---- */

struct file_summary {
    uint64_t path_hash, size, content_hash; /* both hashes are prefixes of a SHA-256 */
    int64_t mtime_s;
    uint32_t mtime_ns;
};

static int compare_path_hashes(const void *a, const void *b, void *)
{
    const struct file_summary *x = a, *y = b;

    return (x->path_hash > y->path_hash) - (x->path_hash < y->path_hash);
}

/* An operating system may add or change small hidden files whenever the card is inserted, so they
 * are not compared. */
static bool is_os_metadata_file(const struct sl_manifest_line *l)
{
    struct sl_view path = { l->path, l->path_bytes };

    if (l->size >= SL_CARD_CLIP_BYTES_MIN)
        return false;
    return path.at[0] == '.' || memmem(path.at, path.len, "/.", 2) != NULL ||
           sl_view_is(sl_view_until(&path, '/'), "System Volume Information");
}

static sl_rc add_file_summary(void *files, const struct sl_manifest_line *l, struct sl_err *err)
{
    struct file_summary f = { .size = l->size,
                              .mtime_s = l->mtime_s % QUARTER_HOUR_S,
                              .mtime_ns = l->mtime_ns };
    uint8_t hash[SL_SHA256_BYTES];

    if (l->type != SL_MANIFEST_FILE || l->generated_kind[0] != '\0' || is_os_metadata_file(l))
        return SL_OK;
    sl_sha256_of((struct sl_view){ l->path, l->path_bytes }, hash);
    memcpy(&f.path_hash, hash, sizeof f.path_hash);
    memcpy(&f.content_hash, l->sha256, sizeof f.content_hash);
    return sl_table_add(files, &f, err);
}

/* A roll whose manifests cannot all be read gives an empty list. */
static sl_rc list_file_summaries(struct sl_restore_args args, const struct sl_roll *roll,
                                 struct sl_table *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };

    args.roll = roll;
    const sl_rc rc = sl_restore_list_files(&args, add_file_summary, ret, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        return sl_fail_from(err, rc, &cause);
    if (rc != SL_OK)
        sl_table_truncate(ret, 0);
    return sl_table_sort(ret, compare_path_hashes, NULL, err);
}

/* How well another roll's files match all files of this roll. Each level includes the one before
 * it. */
enum match_level { NO_MATCH, SAME_SIZES, SAME_SECONDS, SAME_TIMES };

static enum match_level compare_file_lists(const struct sl_table *own, const struct sl_table *other,
                                           bool *differs)
{
    enum match_level overall = own->count > 0 ? SAME_TIMES : NO_MATCH;

    for (size_t i = 0; i < own->count; i++) {
        struct file_summary a, b = { 0 };
        sl_table_get(own, i, &a);
        const size_t row = sl_table_lower_bound(other, &a, compare_path_hashes, NULL);
        if (row < other->count)
            sl_table_get(other, row, &b);
        if (a.path_hash != b.path_hash || a.size != b.size)
            return NO_MATCH;
        const enum match_level level = a.mtime_s != b.mtime_s     ? SAME_SIZES
                                       : a.mtime_ns != b.mtime_ns ? SAME_SECONDS
                                                                  : SAME_TIMES;
        overall = level < overall ? level : overall;
        *differs |= a.content_hash != b.content_hash;
    }
    return overall == SAME_TIMES || own->count == other->count ? overall : NO_MATCH;
}

/* ---- finding a verified roll of the same card as a misread roll ---- */

struct good_roll_search {
    struct sl_restore_args args; /* for reading the roll that may be misread */
    struct sl_table files;
    enum match_level required, best;
    size_t good_index;
    bool confirmed; /* a better verified roll has the same content */
};

static bool is_better_verified_same_name_roll(const struct sl_journal *j,
                                              const struct sl_roll *roll, struct sl_roll other)
{
    const uint64_t added = other.bytes > roll->bytes ? other.bytes - roll->bytes : 0;

    other.locker = roll->locker;
    return sl_journal_same_roll_name(roll, &other) && other.complete &&
           verification_level_of(j, &other) > verification_level_of(j, roll) &&
           other.bytes + SL_CARD_CLIP_BYTES_MIN > roll->bytes &&
           (verification_level_of(j, roll) == UNVERIFIED || added < SL_CARD_CLIP_BYTES_MIN);
}

static sl_rc find_good_copy_in_locker(struct good_roll_search *s, int locker, struct sl_err *err)
{
    const struct sl_journal *j = s->args.journal;
    const struct sl_roll *roll = s->args.roll;
    const struct sl_view name = { (const uint8_t *)roll->name, strcspn(roll->name, "~") };
    const size_t end = sl_journal_seek_roll(j, locker, name, true);

    for (size_t i = sl_journal_seek_roll(j, locker, name, false); i < end; i++) {
        SL_AUTO_CLEAR(table) files = sl_table_new(j->pager, sizeof(struct file_summary));
        const struct sl_roll other = sl_journal_roll_at(j, i);
        bool differs = false;
        if (!is_better_verified_same_name_roll(j, roll, other))
            continue;
        if (s->files.count == 0)
            SL_TRY(list_file_summaries(s->args, roll, &s->files, err));
        SL_TRY(list_file_summaries(s->args, &other, &files, err));
        const enum match_level match = compare_file_lists(&s->files, &files, &differs);
        s->confirmed |= match != NO_MATCH && !differs;
        if (match >= s->required && match >= s->best) {
            s->best = match;
            s->good_index = i;
        }
    }
    return SL_OK;
}

static sl_rc find_good_copy_by_name(struct sl_restore_args args, struct sl_misread *ret,
                                    struct sl_err *err)
{
    const struct sl_roll *roll = args.roll;
    const struct sl_id *root_locker = sl_later_locker_original_locker_id(args.vault, roll->locker);
    struct good_roll_search s = {
        .args = args, .files = sl_table_new(args.journal->pager, sizeof(struct file_summary))
    };
    sl_rc rc = SL_OK;

    s.required = roll->misread                                             ? SAME_SECONDS
                 : verification_level_of(args.journal, roll) == UNVERIFIED ? SAME_SIZES
                                                                           : SAME_TIMES;
    for (int i = 0; i < (int)args.vault->locker_count && rc == SL_OK; i++)
        if (sl_id_equal(sl_later_locker_original_locker_id(args.vault, i), root_locker))
            rc = find_good_copy_in_locker(&s, i, err);
    sl_table_clear(&s.files);
    if (s.best != NO_MATCH && (roll->misread || !s.confirmed))
        *ret = (struct sl_misread){ .is_misread = true,
                                    .same_card = s.best == SAME_TIMES,
                                    .good_index = s.good_index };
    return rc;
}

/* An offload that finds a roll misread starts a new roll of the card, and records it as the
 * successor. Follows that chain, which needs no locker key. Returns the index of a complete,
 * verified roll, or SIZE_MAX. */
static size_t find_verified_successor(const struct sl_journal *j, struct sl_roll roll)
{
    for (unsigned i = 0; i < SUCCESSORS_MAX && roll.misread; i++) {
        struct sl_roll next[2];
        if (sl_journal_find_rolls_by_number(j, roll.successor, next) != 1 ||
            next[0].revoked != roll.revoked || next[0].locker != roll.locker ||
            strcmp(next[0].author, roll.author) != 0)
            break;
        roll = next[0];
    }
    return roll.complete && verification_level_of(j, &roll) != UNVERIFIED &&
                   (roll.declared_flags & SL_VERDICT_NOTHING_SKIPPED) != 0
               ? roll.index
               : SIZE_MAX;
}

sl_rc sl_misread_assess(struct sl *sl, const struct sl_production *prod, struct sl_journal *j,
                        const struct sl_roll *roll, struct sl_misread *ret, struct sl_err *err)
{
    struct sl_misread m = { .is_misread = roll->misread,
                            .good_index =
                                roll->misread ? find_verified_successor(j, *roll) : SIZE_MAX };

    m.same_card = m.good_index != SIZE_MAX;
    if (!m.same_card && roll->locker >= 0 && verification_level_of(j, roll) != SAFE &&
        (roll->qualification_flags & SL_QUALIFIED_PROXIES) == 0)
        SL_TRY(find_good_copy_by_name(sl_restore_setup_args(sl, prod, j, roll), &m, err));
    if (m.good_index != SIZE_MAX) {
        const struct sl_roll good = sl_journal_roll_at(j, m.good_index);
        if (good.locker >= 0)
            (void)snprintf(m.good_path, sizeof m.good_path, "%s/%s",
                           prod->vault->lockers[good.locker].alias, good.name);
        else
            memcpy(m.good_path, good.number, sizeof good.number);
    }
    SL_TRY(sl_journal_io_status(j, err));
    *ret = m;
    return SL_OK;
}

/* ---- warning of misread rolls, and refusing or hiding them ---- */

static struct sl_err describe_misread_roll(const struct sl_roll *roll, const struct sl_misread *m)
{
    struct sl_err text = { 0 };

    if (m->good_index == SIZE_MAX)
        (void)sl_fail_as(
            &text, SL_E_BROKEN, SL_TAG("roll-misread", .roll = roll->name),
            _("roll '%s' is misread: its card gave different data when it was read again\n"
              "  offload the card with another reader, or look for a later roll: safelight ls"),
            roll->name);
    else
        (void)sl_fail_as(
            &text, SL_E_BROKEN, SL_TAG("roll-misread", .roll = roll->name),
            roll->misread
                ? _("roll '%s' is misread: its card gave different data when it was read again\n"
                    "  the good roll is: %s")
                : _("roll '%s' is probably misread: it is not proved, and a verified roll has the "
                    "same files with different content\n"
                    "  the good roll is: %s"),
            roll->name, sl_shell_quoted(m->good_path).text);
    return text;
}

void sl_misread_warn(struct sl *sl, const struct sl_roll *roll, const struct sl_misread *m)
{
    const struct sl_err warning = describe_misread_roll(roll, m);

    sl_warn(sl, SL_CAUSE(&warning), "%s", warning.text);
}

sl_rc sl_misread_fail_with_advice(struct sl *sl, const struct sl_production *prod,
                                  struct sl_journal *j, const struct sl_roll *roll,
                                  struct sl_err *err)
{
    char path[SL_ROLL_PATH_TEXT];
    struct sl_misread m;

    SL_TRY(sl_misread_assess(sl, prod, j, roll, &m, err));
    (void)snprintf(path, sizeof path, "%s/%s%s", prod->vault->lockers[roll->locker].alias,
                   roll->name, strchr(roll->name, '~') == NULL ? "~1" : "");
    const struct sl_err why = describe_misread_roll(roll, &m);
    return sl_fail_as(err, SL_E_BROKEN, SL_CAUSE(&why, .code = "misread"),
                      _("%s\n"
                        "  to get the misread copy anyway, name it as: %s"),
                      why.text, sl_shell_quoted(path).text);
}

sl_rc sl_misread_withhold_rolls(struct sl *sl, const struct sl_production *prod,
                                struct sl_journal *j, struct sl_err *err)
{
    for (size_t i = 0; i < j->roll_count; i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        struct sl_misread m;
        SL_TRY(sl_misread_assess(sl, prod, j, &roll, &m, err));
        if (!m.is_misread)
            continue;
        sl_journal_flag_roll_as_withheld(j, i);
        sl_misread_warn(sl, &roll, &m);
    }
    return SL_OK;
}
