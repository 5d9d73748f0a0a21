/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A proxy roll is stored just before or after its card, and each of its files has the time of a
 * file on that card. So the times of the files choose between the two neighbours.
 */
#include "select/proxy_origins.h"

#include <stdio.h>
#include <string.h>

#include "select/proxies.h"
#include "select/selection.h"

#define NO_ROLL SIZE_MAX

struct matcher {
    struct sl *sl;
    const struct sl_production *prod;
    struct sl_journal *journal;
    struct sl_err failure;
};

struct namesakes {
    size_t originals, proxy_rolls;
    size_t before, after, same_suffix; /* originals, by index in the journal */
};

static bool is_in_group(const struct sl_roll *other, const struct sl_roll *proxies,
                        const char *name)
{
    return other->locker == proxies->locker && !other->revoked &&
           strncmp(other->name, name, strcspn(name, "~")) == 0;
}

/* Rolls are sorted by name, and then by time. */
static struct namesakes find_namesakes(const struct sl_journal *j, const struct sl_roll *proxies)
{
    struct namesakes found = { .before = NO_ROLL, .after = NO_ROLL, .same_suffix = NO_ROLL };
    char name[SL_ROLL_NAME_TEXT];
    size_t end = proxies->index;

    sl_proxies_original_roll_name(proxies->name, name);
    for (; end < j->roll_count; end++) {
        const struct sl_roll other = sl_journal_roll_at(j, end);
        if (!is_in_group(&other, proxies, proxies->name))
            break;
    }
    while (end > 0) {
        const struct sl_roll other = sl_journal_roll_at(j, --end);
        if (!is_in_group(&other, proxies, name))
            break;
        found.proxy_rolls += is_in_group(&other, proxies, proxies->name);
        if (!sl_proxies_belong_to_roll(proxies, &other))
            continue;
        found.originals++;
        if (other.claimed_time > proxies->claimed_time)
            found.after = end;
        else if (found.before == NO_ROLL)
            found.before = end;
        if (strcmp(other.name, name) == 0)
            found.same_suffix = end;
    }
    return found;
}

struct file_times {
    struct sl_name_index of_original;
    bool is_built, has_other;
};

static sl_rc note_time(void *ctx, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct file_times *times = ctx;
    char text[24];

    if (line->type != SL_MANIFEST_FILE || line->generated_kind[0] != '\0')
        return SL_OK;
    (void)snprintf(text, sizeof text, "%lld", (long long)line->mtime_s);
    if (!times->is_built)
        return sl_name_index_add(&times->of_original, 0, sl_view_of(text), NULL, err);
    times->has_other |= !sl_name_index_has(&times->of_original, 0, sl_view_of(text));
    return SL_OK;
}

/* An unreadable roll is reported when it is restored. */
static bool list_times(struct matcher *m, const struct sl_roll *roll, struct file_times *times)
{
    const struct sl_restore_args args = sl_restore_setup_args(m->sl, m->prod, m->journal, roll);
    struct sl_err cause = { 0 };

    const sl_rc rc = sl_restore_list_files(&args, note_time, times, &cause);
    if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM)
        (void)sl_fail_from(&m->failure, rc, &cause);
    return rc == SL_OK;
}

static bool is_made_from(struct matcher *m, const struct sl_roll *proxies, size_t index)
{
    if (index == NO_ROLL || m->failure.rc != SL_OK)
        return false;
    const struct sl_roll original = sl_journal_roll_at(m->journal, index);
    struct file_times times = { .of_original = sl_name_index_new(m->journal->pager, 0) };

    times.is_built = list_times(m, &original, &times) &&
                     sl_name_index_build(&times.of_original, &m->failure) == SL_OK;
    const bool matches = times.is_built && list_times(m, proxies, &times) && !times.has_other;
    sl_name_index_clear(&times.of_original);
    return matches;
}

static bool take_originals_suffix(const struct sl_journal *j, struct sl_roll *roll, void *matcher)
{
    if (roll->revoked || !sl_proxies_is_proxy_roll(roll->name))
        return true;
    const struct namesakes n = find_namesakes(j, roll);
    if (n.originals < 2)
        return true;
    /* A card that was offloaded twice matches both neighbours. */
    const bool prefers_later = n.originals == n.proxy_rolls && n.same_suffix == n.after;
    const size_t candidates[] = { prefers_later ? n.after : n.before,
                                  prefers_later ? n.before : n.after };
    for (size_t i = 0; i < sizeof candidates / sizeof *candidates; i++) {
        char name[SL_ALIAS_MAX + 32];
        if (!is_made_from(matcher, roll, candidates[i]))
            continue;
        const struct sl_roll original = sl_journal_roll_at(j, candidates[i]);
        sl_proxies_roll_name_for(original.name, name);
        (void)snprintf(roll->name, sizeof roll->name, "%.*s", (int)sizeof roll->name - 1, name);
        break;
    }
    return true;
}

sl_rc sl_proxy_origins_match_suffixes(struct sl *sl, const struct sl_production *prod,
                                      struct sl_journal *j, struct sl_err *err)
{
    struct matcher m = { .sl = sl, .prod = prod, .journal = j };

    SL_TRY(sl_journal_filter_rolls(j, take_originals_suffix, &m, err));
    return m.failure.rc == SL_OK ? SL_OK : sl_fail_from(err, m.failure.rc, &m.failure);
}
