/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The report of a roll: what was on the card, for people (HTML), for a spreadsheet (CSV) and for
 * programs (JSON), as docs/crew/report.md describes them. Pure text, no I/O: fed in the order of the
 * walk, it gives pieces of text in order. Memory does not grow with the roll.
 *
 * It lies in the vault beside the card's files, written before anybody can say whether the card is
 * safe to format; so the verdict is no part of it. A copy that leaves the vault gets the verdict
 * put in at its top by sl_report_put_verdict(). The document is whole with and without it.
 *
 * Nothing in it names a machine or a place but what the person asked for (`host`, `from`). The same
 * facts and items in the same language give the same bytes, however often a run was killed.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/err.h"
#include "base/own.h"

enum sl_report_kind { SL_REPORT_HTML, SL_REPORT_CSV, SL_REPORT_JSON };
#define SL_REPORT_KINDS 3u

/* "html", "csv", "json": the end of a file's name, and what a person types. */
const char *sl_report_word(enum sl_report_kind kind);

/* What is known before the first file. Texts are UTF-8 as a person reads them: names of files
 * within them have passed sl_plain(). */
struct sl_report_facts {
    const char *locker, *roll;
    const char *card_type, *card; /* "sony-xavc", "Sony XAVC (M4ROOT)": struct sl_maker_report */
    uint64_t clips, files, folders, bytes;
    const char *const *remarks; /* on what the card holds */
    size_t remark_count;
    const char *const *keepers; /* their aliases, and nothing else of them */
    size_t keeper_count;
    unsigned need;       /* so many of them suffice */
    int64_t begun_s;     /* when the offload was begun, in Unix time */
    const char *version; /* of this program */
    /* Names of the hashes that files come with, in order: "sha256", "xxh128". Letters and digits.
     * They outlive the report. */
    const char *const *hashes;
    size_t hash_count;
    /* Only where the person asked for them, else NULL: the machine's name; where the card was. */
    const char *host, *from;
};

/* What is known of a clip. Where something is not, it is 0 or "". */
struct sl_report_clip {
    struct sl_view path; /* as an item's */
    const char *look;    /* what came of looking into it, for programs: letters and '-' */
    const char *why;     /* for people: why it has no picture; NULL: it has one */
    uint64_t duration_ms;
    const char *timecode, *codec; /* printable ASCII, by the clip's own word */
    uint32_t width, height;
};

/* A folder or file of the card, in the order of the walk (card/card.h): "." first. */
struct sl_report_item {
    bool folder;
    struct sl_view path; /* beneath the card; any bytes but NUL, 1..SL_PATH_MAX of them */
    int64_t mtime_s;
    uint32_t mtime_ns;
    /* Files only: */
    uint64_t size;
    const char *const *hashes; /* as text, in the order of the facts'; NULL for one it has not */
    const struct sl_report_clip *clip; /* NULL: it is none */
};

/* Takes the text of one kind, in order. The first piece is all that stands before clips and files:
 * a `head` for sl_report_put_verdict(). */
struct sl_report_sink {
    void *who;
    sl_rc (*put)(void *who, struct sl_view text, struct sl_err *err); /* NULL: not wanted */
};

struct sl_report;

/* Begin a report in every kind that has a sink, and give each its head; sl_crypto_start() came
 * before. `facts` may go afterwards but for its `hashes`. SL_E_USAGE where a text is no UTF-8; else
 * fails as a sink does, or where memory runs out. The caller owns *ret. */
sl_rc sl_report_new(const struct sl_report_facts *facts,
                    const struct sl_report_sink sinks[SL_REPORT_KINDS], struct sl_report **ret,
                    struct sl_err *err);
void sl_report_free(struct sl_report *r);
SL_OWNED(report)

/* Before the first item: one more clip for the page, with its picture, a JPEG of 64 KiB at most;
 * empty where it has none. */
sl_rc sl_report_show(struct sl_report *r, const struct sl_report_clip *clip, struct sl_view jpeg,
                     struct sl_err *err);
/* One more folder or file, in all kinds. After a failure the report can only be freed. */
sl_rc sl_report_add(struct sl_report *r, const struct sl_report_item *item, struct sl_err *err);
/* The last piece of each kind. */
sl_rc sl_report_end(struct sl_report *r, struct sl_err *err);

/* ---- the verdict ---- */

/* Where the verdict goes lies within so many bytes of a report's beginning. */
#define SL_REPORT_VERDICT_WITHIN (16u << 10)

struct sl_report_verdict {
    const struct sl_verdict *verdict;
    const char *const *proved; /* aliases of the keepers that have proved everything */
    size_t proved_count;
    /* What the report says already is not said to people again. May be NULL. */
    const struct sl_report_facts *facts;
    const char *roll; /* whose card may be formatted, or not */
};

/* Put the verdict into a report, of which `head` is the first SL_REPORT_VERDICT_WITHIN bytes (or
 * all of it where it is shorter): append to `piece` what is to stand before the byte at offset *at.
 * On failure both are as they were. SL_E_BROKEN where this is no report of that kind. */
sl_rc sl_report_put_verdict(enum sl_report_kind kind, struct sl_view head,
                            const struct sl_report_verdict *said, size_t *at, struct sl_buf *piece,
                            struct sl_err *err);

/* ---- a copy for somebody outside ---- */

/* Whoever takes reports, of any kind: pieces in order, then the end of that kind. */
struct sl_report_taker {
    void *who;
    sl_rc (*put)(void *who, enum sl_report_kind kind, struct sl_view text, struct sl_err *err);
    sl_rc (*end)(void *who, enum sl_report_kind kind, struct sl_err *err);
    bool pictures; /* else the page comes without them */
};

/* One report on its way out, which gets the verdict as it passes. `said` and `to` outlive it. */
struct sl_report_copy {
    enum sl_report_kind kind;
    const struct sl_report_verdict *said;
    const struct sl_report_taker *to;
    struct sl_buf head; /* until there is enough of it to find the verdict's place */
    bool begun;
    size_t picture; /* so many bytes of a picture's beginning have passed, and are held back */
};
struct sl_report_copy sl_report_copy_of(enum sl_report_kind kind,
                                        const struct sl_report_verdict *said,
                                        const struct sl_report_taker *to);
void sl_report_copy_clear(struct sl_report_copy *c);

/* More of the report as it lies in the vault, in pieces of any size; then its end. SL_E_BROKEN
 * where it is none; else fails as the taker does. */
sl_rc sl_report_copy_put(struct sl_report_copy *c, struct sl_view text, struct sl_err *err);
sl_rc sl_report_copy_end(struct sl_report_copy *c, struct sl_err *err);
