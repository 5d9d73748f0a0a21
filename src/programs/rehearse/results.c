/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Prints the rehearsal's results as a table, and decides whether the offload, the raids and the
 * restores all went as expected.
 */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/err.h"
#include "base/message.h"
#include "rehearse/internal.h"

const char *sl_rehearse_format_size(uint64_t bytes, char ret[32])
{
    static const char *const units[] = { "bytes", "kB", "MB", "GB", "TB" };
    uint64_t tenths = bytes * 10;
    size_t unit = 0;

    if (bytes < 1000) {
        (void)snprintf(ret, 32, "%llu bytes", (unsigned long long)bytes);
        return ret;
    }
    while (tenths >= 10000 && unit + 1 < sizeof units / sizeof *units) {
        tenths = (tenths + 500) / 1000;
        unit++;
    }
    (void)snprintf(ret, 32, "%llu.%llu %s", (unsigned long long)(tenths / 10),
                   (unsigned long long)(tenths % 10), units[unit]);
    return ret;
}

static uint64_t mb_per_s(uint64_t bytes, uint64_t ms)
{
    return bytes / 1000 / (ms > 0 ? ms : 1);
}

/* ---- checking the results ---- */

static const struct sl_keeper_report *find_keeper_report(const struct sl_restored *restored,
                                                         unsigned keeper)
{
    char alias[32];

    (void)snprintf(alias, sizeof alias, "pretend-%u", keeper);
    for (unsigned i = 0; i < restored->keeper_count; i++)
        if (strcmp(restored->keepers[i].alias, alias) == 0)
            return &restored->keepers[i];
    return NULL;
}

/* Returns true if the restore's report matches what the raid did to this keeper. An altered keeper
 * must be reported as lying, an erased one as unreachable or missing data, and any other as
 * intact. */
static bool keeper_report_matches_raid(const struct sl_raid *raid, unsigned keeper)
{
    const struct sl_keeper_report *k = find_keeper_report(&raid->restored, keeper);

    if (k == NULL)
        return false;
    bool lied = k->lied_shards + k->lied_entries > 0;
    bool missing = k->unreachable || k->missing_shards + k->missing_entries > 0;
    if (raid->takes_every_disk) /* Parcels hold the shards of only some keepers. */
        return !lied;
    if (keeper == raid->tampered_keeper)
        return lied && !missing;
    if (keeper == raid->wiped[0] || keeper == raid->wiped[1])
        return missing && !lied;
    return !lied && !missing;
}

bool sl_rehearse_tampering_detected(const struct sl_raid *raid)
{
    return keeper_report_matches_raid(raid, raid->tampered_keeper);
}

#define TABLE_BYTES 900u /* A table must fit into one message. */

/* Lines of text that are reported together as one message. */
struct table {
    char text[TABLE_BYTES];
};

SL_PRINTF(2, 3)
static void append_table_text(struct table *t, const char *fmt, ...)
{
    size_t used = strlen(t->text);
    va_list ap;

    va_start(ap, fmt);
    (void)vsnprintf(t->text + used, sizeof t->text - used, fmt, ap);
    va_end(ap);
}

static void collect_raid_faults(const struct sl_rehearsal *r, const struct sl_raid *raid,
                                struct table *faults)
{
    const struct sl_restored *restored = &raid->restored;

    if (!raid->done) {
        append_table_text(faults, "\n  %s",
                          _("the rehearsal did not complete one of its simulated raids"));
        return;
    }
    if (raid->false_trustee != 0 && !raid->false_answer_caught)
        append_table_text(faults, "\n  %s", _("a trustee's false answer was not detected"));
    if (!sl_snapshot_matches(&raid->diff)) {
        append_table_text(faults, "\n  ");
        append_table_text(faults, _("restored files: %llu missing, %llu different, %llu extra"),
                          (unsigned long long)raid->diff.missing,
                          (unsigned long long)raid->diff.different,
                          (unsigned long long)raid->diff.extra);
        for (unsigned i = 0; i < raid->diff.message_count; i++)
            sl_warn(r->sl, NULL, "  %s", raid->diff.messages[i]);
    }
    if (restored->files != r->card.files || restored->bytes != r->card.bytes ||
        restored->failed_files != 0)
        append_table_text(
            faults, "\n  %s",
            _("in the rehearsal, the restore reported the wrong number of files or bytes"));
    for (unsigned i = 1; i <= SL_REHEARSE_KEEPERS; i++) {
        if (keeper_report_matches_raid(raid, i))
            continue;
        append_table_text(faults, "\n  ");
        append_table_text(
            faults,
            _("in the rehearsal, the restore misreported whether keeper pretend-%u was "
              "intact, erased or altered"),
            i);
    }
}

/* ---- printing the results ---- */

static void append_tampering_row(struct table *t, const struct sl_raid *raid)
{
    const struct sl_keeper_report *k = find_keeper_report(&raid->restored, raid->tampered_keeper);

    if (raid->tampered_keeper == 0)
        return;
    if (k != NULL && k->lied_shards + k->lied_entries > 0)
        append_table_text(
            t,
            _("\n"
              "    tampering    detected at pretend-%u, in shards: %llu, in entries: %llu"),
            raid->tampered_keeper, (unsigned long long)k->lied_shards,
            (unsigned long long)k->lied_entries);
    else
        append_table_text(t,
                          _("\n"
                            "    tampering    NOT detected at pretend-%u"),
                          raid->tampered_keeper);
}

static void append_losses_row(struct table *t, const struct sl_raid *raid)
{
    if (raid->takes_every_disk)
        append_table_text(t,
                          _("\n    lost         card, laptop, administrator's keys, every keeper"));
    else if (raid->wiped[0] == 0)
        append_table_text(t, _("\n    lost         nothing"));
    else if (raid->tampered_keeper == 0)
        append_table_text(
            t,
            _("\n"
              "    lost         card, laptop, administrator's keys, keepers pretend-%u and "
              "pretend-%u"),
            raid->wiped[0], raid->wiped[1]);
    else
        append_table_text(
            t,
            _("\n"
              "    lost         card, laptop, administrator's keys, keeper pretend-%u; "
              "pretend-%u altered"),
            raid->wiped[0], raid->tampered_keeper);
}

static void append_unlock_rows(struct table *t, const struct sl_raid *raid)
{
    append_table_text(t,
                      _("\n"
                        "    unlocked by  %s and %s, for the editor"),
                      sl_rehearse_alias(raid->approvers[0]), sl_rehearse_alias(raid->approvers[1]));
    if (raid->false_trustee != 0)
        append_table_text(t, _("\n    false answer %s: %s"), sl_rehearse_alias(raid->false_trustee),
                          raid->false_answer_caught ? _("detected, not counted")
                                                    : _("NOT detected"));
}

static void append_raid_rows(struct table *t, const struct sl_rehearsal *r,
                             const struct sl_raid *raid)
{
    const struct sl_snapshot_totals *same = &raid->diff.same;
    char size_text[32];

    append_losses_row(t, raid);
    append_unlock_rows(t, raid);
    append_table_text(t,
                      _("\n"
                        "    restored     %llu of %llu files, %llu of %llu folders, %s"),
                      (unsigned long long)same->files, (unsigned long long)r->card.files,
                      (unsigned long long)same->folders, (unsigned long long)r->card.folders,
                      sl_rehearse_format_size(same->bytes, size_text));
    append_table_text(t, _("\n    compared     %s"),
                      sl_snapshot_matches(&raid->diff)
                          ? _("every byte, name, permission and time matches the card")
                          : _("does NOT match the card"));
    append_table_text(
        t, _("\n    speed        %.1f s, %llu MB/s"), (double)raid->restored.elapsed_ms / 1000.0,
        (unsigned long long)mb_per_s(raid->restored.bytes, raid->restored.elapsed_ms));
    append_tampering_row(t, raid);
}

static void print_results_table(const struct sl_rehearsal *r)
{
    const struct sl_verdict *v = &r->verdict;
    struct table first = { 0 }, second = { 0 }, third = { 0 }, last = { 0 };
    char size_text[32];

    append_table_text(&first, _("results\n"
                                "  offload with the kit"));
    append_table_text(&first,
                      _("\n"
                        "    backed up    %llu files in %llu folders, %s"),
                      (unsigned long long)v->files, (unsigned long long)v->folders,
                      sl_rehearse_format_size(v->bytes, size_text));
    append_table_text(&first, _("\n    speed        %.1f s, %llu MB/s"),
                      (double)v->elapsed_ms / 1000.0,
                      (unsigned long long)mb_per_s(v->bytes, v->elapsed_ms));
    append_table_text(&first,
                      _("\n"
                        "    keys on set  %llu of the team's %u private keys"),
                      (unsigned long long)r->keys_on_set, r->team_key_count);
    append_table_text(&first, _("\n"
                                "  restore without a raid"));
    append_raid_rows(&first, r, &r->rounds[0]);
    append_table_text(&first,
                      _("\n"
                        "    still locked %s"),
                      SL_AUDIO_LOCKER);
    append_table_text(&second, _("  restore after the first raid"));
    append_raid_rows(&second, r, &r->rounds[1]);
    append_table_text(&third, _("  restore after the second raid"));
    append_raid_rows(&third, r, &r->rounds[2]);
    append_table_text(&last, _("  restore from parcels, after the last raid"));
    append_raid_rows(&last, r, &r->rounds[SL_REHEARSE_LAST]);
    append_table_text(&last, _("\n  memory         %s at most"),
                      sl_rehearse_format_size(r->os->peak_bytes(r->os->self), size_text));
    sl_log(r->sl, SL_LEVEL_INFO, "%s", first.text);
    sl_log(r->sl, SL_LEVEL_INFO, "%s", second.text);
    sl_log(r->sl, SL_LEVEL_INFO, "%s", third.text);
    sl_log(r->sl, SL_LEVEL_INFO, "%s", last.text);
}

sl_rc sl_rehearse_report_results(const struct sl_rehearsal *r, struct sl_err *err)
{
    struct table faults = { 0 };

    print_results_table(r);
    for (unsigned i = 0; i < SL_REHEARSE_ROUNDS; i++)
        collect_raid_faults(r, &r->rounds[i], &faults);
    if (faults.text[0] != '\0')
        return sl_fail(err, SL_E_BROKEN, _("the rehearsal failed:%s"), faults.text);
    return SL_OK;
}
