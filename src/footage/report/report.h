/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The report of a roll: what was on the card, as HTML for people, CSV for spreadsheets and JSON for
 * programs (docs/reference/report.md). It does no I/O: it takes items in walk order and emits text
 * in order. Memory does not grow with the roll.
 *
 * The report is stored at the keepers with the card's files. It is written before the verdict is
 * known, so it contains none. sl_report_format_verdict_to_insert() inserts the verdict at the top
 * of the user's copy. The document is valid with or without it.
 *
 * It names no machine or location unless the user asked for that (`host`, `card_path`). The same
 * facts and items in the same language give the same bytes, however often a run was interrupted.
 */
#pragma once

#include <safelight.h>

#include "base/bytes.h"
#include "base/err.h"
#include "base/own.h"

enum sl_report_format { SL_REPORT_HTML, SL_REPORT_CSV, SL_REPORT_JSON };
#define SL_REPORT_FORMATS 3u

/* Returns "html", "csv" or "json": the file extension, which is also the name that users type. */
const char *sl_report_format_name(enum sl_report_format format);

/* The facts known before the first file. Texts are readable UTF-8; file names in them have been
 * escaped with sl_message_escape(). */
struct sl_report_facts {
    const char *locker, *roll;
    /* "sony-xavc", "Sony XAVC (M4ROOT)"; from struct sl_camera_report */
    const char *card_type, *card;
    uint64_t clips, files, folders, bytes;
    const char *const *remarks; /* remarks about the card's content */
    size_t remark_count;
    const char *const *keepers; /* only their aliases */
    size_t keeper_count;
    unsigned need;       /* keepers needed to restore */
    int64_t started_s;   /* start of the offload, in Unix time */
    const char *version; /* version of this program */
    /* The names of the hashes that files have, in order, such as "sha256" and "xxh128". They
     * contain only letters and digits, and must outlive the report. */
    const char *const *hashes;
    size_t hash_count;
    /* The machine's name and the card's path. Each is NULL unless the user asked for it. */
    const char *host, *card_path;
};

/* A clip's metadata. Unknown fields are 0 or "". */
struct sl_report_clip {
    struct sl_view path; /* as in struct sl_report_item */
    const char *status;  /* result code of inspecting it: letters and '-' */
    const char *reason;  /* a sentence on why it has no picture; NULL if it has one */
    uint64_t duration_ms;
    const char *timecode, *codec; /* printable ASCII, as the clip declares them */
    uint32_t width, height;
};

/* A folder or file of the card. Items come in walk order (card/card.h), "." first. */
struct sl_report_item {
    bool is_folder;
    struct sl_view path; /* relative to the card; 1..SL_PATH_MAX bytes, any except NUL */
    int64_t mtime_s;
    uint32_t mtime_ns;
    /* Files only: */
    uint64_t size;
    /* as text, in the order given in the facts; NULL for an absent one */
    const char *const *hashes;
    const struct sl_report_clip *clip; /* NULL if it is not a clip */
};

/* Receives the text of one format, in order. The first piece is everything before the clips and
 * files, and can be used as `header` for sl_report_format_verdict_to_insert(). */
struct sl_report_sink {
    void *ctx;
    sl_rc (*put)(void *ctx, struct sl_view text, struct sl_err *err); /* NULL: skip this format */
};

struct sl_report;

/* Starts a report in every format that has a sink, and writes each header. Requires
 * sl_crypto_init(). Afterwards `facts` may be freed, except its `hashes`. Returns SL_E_USAGE if a
 * text is not UTF-8; also fails if a sink fails or memory runs out. The caller owns *ret. */
sl_rc sl_report_new(const struct sl_report_facts *facts,
                    const struct sl_report_sink sinks[SL_REPORT_FORMATS], struct sl_report **ret,
                    struct sl_err *err);
void sl_report_free(struct sl_report *r);
SL_OWNED(report)

/* Adds a clip to the HTML page. Call this before the first item. `jpeg` is its thumbnail, at most
 * 64 KiB, or empty if it has none. */
sl_rc sl_report_add_clip_to_html(struct sl_report *r, const struct sl_report_clip *clip,
                                 struct sl_view jpeg, struct sl_err *err);
/* Adds a folder or file to all formats. After a failure the report may only be freed. */
sl_rc sl_report_add_item(struct sl_report *r, const struct sl_report_item *item,
                         struct sl_err *err);
/* Writes the last piece of each format. */
sl_rc sl_report_end(struct sl_report *r, struct sl_err *err);

/* ---- the verdict ---- */

/* The position for the verdict is within this many bytes of a report's beginning. */
#define SL_REPORT_HEADER_BYTES (16u << 10)

struct sl_report_verdict {
    const struct sl_verdict *verdict;
    /* aliases of the keepers whose copies are fully verified */
    const char *const *verified_keepers;
    size_t verified_count;
    /* Used to avoid repeating remarks that the report already shows. May be NULL. */
    const struct sl_report_facts *facts;
    const char *roll;              /* the roll that the verdict is about */
    struct sl_unplugged unplugged; /* belongs to `verdict` */
};

/* Formats the verdict for insertion into a report. `header` is the report's first
 * SL_REPORT_HEADER_BYTES bytes, or all of a shorter one. Appends to `piece` the text to insert
 * before offset *at. On failure both are unchanged. Returns SL_E_BROKEN if this is not a report in
 * that format. */
sl_rc sl_report_format_verdict_to_insert(enum sl_report_format format, struct sl_view header,
                                         const struct sl_report_verdict *verdict_info, size_t *at,
                                         struct sl_buf *piece, struct sl_err *err);

/* ---- the user's copy of a report ---- */

/* Receives reports in any format: the pieces in order, then the end of that format. */
struct sl_report_receiver {
    void *ctx;
    sl_rc (*put)(void *ctx, enum sl_report_format format, struct sl_view text, struct sl_err *err);
    sl_rc (*end)(void *ctx, enum sl_report_format format, struct sl_err *err);
    bool pictures; /* include the thumbnails in the HTML page */
};

/* A filter that inserts the verdict while one report is copied. `verdict_info` and `receiver` must
 * outlive it. */
struct sl_report_copy {
    enum sl_report_format format;
    const struct sl_report_verdict *verdict_info;
    const struct sl_report_receiver *receiver;
    struct sl_buf header; /* buffered until the verdict's position can be found */
    bool verdict_written;
    size_t img_tag_matched; /* bytes of a picture's opening tag matched so far, and held back */
};
struct sl_report_copy sl_report_copy_init(enum sl_report_format format,
                                          const struct sl_report_verdict *verdict_info,
                                          const struct sl_report_receiver *receiver);
void sl_report_copy_clear(struct sl_report_copy *c);

/* Pass the stored report in pieces of any size, and then its end. These return SL_E_BROKEN if it is
 * not a report, or else the receiver's failure. */
sl_rc sl_report_copy_put_with_verdict(struct sl_report_copy *c, struct sl_view text,
                                      struct sl_err *err);
sl_rc sl_report_copy_end(struct sl_report_copy *c, struct sl_err *err);
