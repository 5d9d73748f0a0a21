/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes the report of a roll, of a day, or of any set of rolls.
 */
#ifndef SAFELIGHT_REPORT_H
#define SAFELIGHT_REPORT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>
#include <safelight/unplug.h>
#include <safelight/verdict.h>

struct sl_report_output {
    struct sl_key_location at;
    /* "html", "csv", "json", "xlsx"; NULL: all if `out` is set, otherwise "html" */
    const char *kind;
    const char *out; /* folder; NULL: write one kind to standard output */
    bool one_thread;
    bool pictures; /* keep the pictures of the clips in the HTML page */
};
struct sl_report_files {
    unsigned count; /* files written */
    char files[4][4097];
    struct sl_verdict verdict;     /* the verdict that appears in them */
    struct sl_unplugged unplugged; /* belongs to `verdict` */
};

struct sl_report_roll { /* valid during the callback */
    /* "camera/A001". In a locked locker: the name that `check` shows, or the user's argument */
    const char *path;
    int64_t stored_s; /* when its first part was stored, by its writer's clock; 0: unknown */
    bool proxies;     /* it holds proxy clips, and so has no list of files */
    /* NULL, or why its contents are absent: "locked", "incomplete", "revoked" or "unreadable" */
    const char *problem;
    const char *why;                  /* the problem as a sentence */
    const struct sl_verdict *verdict; /* NULL: it has none, so do not format its card */
    struct sl_unplugged unplugged;    /* belongs to `verdict` */
};

struct sl_report_totals {
    uint64_t rolls, unread_rolls, unsafe_rolls, proxy_rolls;
    uint64_t clips, files, bytes;            /* of the rolls whose files are listed */
    uint64_t repeated_files, repeated_bytes; /* the part that an earlier roll lists too */
};

struct sl_report_rolls {
    struct sl_report_output get;
    const char *const *names; /* rolls, lockers and patterns; none: every roll */
    size_t name_count;
    const char *day; /* "2027-01-31", "today" or "yesterday", in local time; NULL: any day */
    void (*each)(void *ctx, const struct sl_report_roll *roll); /* may be NULL */
    void *ctx;
};

struct sl_report_result {
    struct sl_report_files got; /* has a verdict only if `single` */
    bool single;                /* one roll was named, so this is that roll's own report */
    bool written;               /* the report of a set was written, perhaps despite a failure */
    char day[16], zone[16];     /* "2027-01-31" or ""; "UTC+03:30" */
    struct sl_report_totals totals;
};

/* Writes one report for the selected rolls, with each current verdict as `status ROLL` gives it. A
 * file gets its final name only when it is complete, and never replaces an existing file.
 * SL_E_MISSING: a name or the day matches no roll, or the single roll has no report, and nothing is
 * written; or, with the reason code "report-partial", the report was written and says what it
 * lacks. */
sl_rc sl_write_report(struct sl *sl, const struct sl_report_rolls *job,
                      struct sl_report_result *ret, struct sl_err *err);

#endif
