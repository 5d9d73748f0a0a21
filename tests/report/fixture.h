/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A roll for reports: a card with honest names and with such as nobody should meet, its verdicts,
 * and sinks that keep what they are given.
 */
#pragma once

#include "base/limits.h"
#include "check.h"
#include "report/report.h"

#define S(text)                                                                                    \
    {                                                                                              \
        (const uint8_t *)(text), sizeof(text) - 1                                                  \
    }
#define SHA256_TEXT "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
#define XXH128_TEXT "6c78e0e3bd51d358d01e758642b85fb8"
#define TEXT_MAX    (64u << 20)

static const char *const scene_hashes[] = { "sha256", "xxh128", "c4" };
static const char *const scene_sums[] = { SHA256_TEXT, XXH128_TEXT, NULL };
static const char *const scene_keepers[] = { "attic", "lab", "@arc",
                                             "\xd8\xa2\xd8\xb1\xd8\xb4\xdb\x8c\xd9\x88", "sea" };
static const char *const scene_remarks[] = {
    "clip numbers are missing: C0003, C0007",
    "a name cannot be written in XML: '<b>\\x0a=1+1;=2+2,\"=3+3'",
};

static const struct sl_report_facts scene_facts = {
    .locker = "camera",
    .roll = "A001",
    .card_type = "sony-xavc",
    .card = "Sony XAVC (M4ROOT)",
    .clips = 42,
    .files = 128,
    .folders = 12,
    .bytes = UINT64_C(61234567890),
    .remarks = scene_remarks,
    .remark_count = 2,
    .keepers = scene_keepers,
    .keeper_count = 5,
    .need = 3,
    .started_s = 1796000000,
    .version = "0.1.0",
    .hashes = scene_hashes,
    .hash_count = 3,
};

#define FOLDER(name, at)                                                                           \
    {                                                                                              \
        true, S(name), at, 0, 0, NULL, NULL                                                        \
    }
#define FILE_OF(name, at, ns, size)                                                                \
    {                                                                                              \
        false, S(name), at, ns, size, scene_sums, NULL                                             \
    }

/* In the order of a walk. */
static const struct sl_report_item scene_items[] = {
    FOLDER(".", 0),
    FILE_OF("-rf", 1795990000, 0, 0),
    FILE_OF("=HYPERLINK(\"x\",\"y\")", 1795990000, 0, 1),
    FILE_OF("@SUM(1);=1+1\t=2+2", 1795990000, 0, 999),
    FOLDER("M4ROOT", 1795990011),
    FOLDER("M4ROOT/CLIP", 1795990012),
    FILE_OF("M4ROOT/CLIP/C0001.MP4", 1795990100, 120000000, UINT64_C(4294967296)),
    FILE_OF("M4ROOT/CLIP/C0001M01.XML", 1795990101, 0, 2048),
    FILE_OF("M4ROOT/CLIP/C0002.MP4", 1795991100, 0, UINT64_C(12884901888)),
    FILE_OF("M4ROOT/MEDIAPRO.XML", 1795991101, 0, 7345),
    FOLDER("M4ROOT/SUB", 1795990012), /* empty */
    FOLDER("\xd9\x81\xdb\x8c\xd9\x84\xd9\x85", 1795990012),
    FILE_OF("\xd9\x81\xdb\x8c\xd9\x84\xd9\x85/\xd9\x85\xdb\x8c\xe2\x80\x8c\xd8\xb1\xd9\x88\xd8\xaf "
            "1.mov",
            1795990012, 0, 61234567),
    FILE_OF("a  b ", 1795990012, 0, 5),
    FILE_OF("a&amp;b<script>alert(1)</script>\"'", 1795990012, 0, 5),
    FILE_OF("back\\slash", -62135596801, 0, 5), /* a year without four digits */
    FILE_OF("gpj.\xe2\x80\xae"
            "4pm",
            0, 0, 5),
    FILE_OF("line\r\n=1+1\nbreak", INT64_MAX, 999999999, 5),
    FILE_OF("no utf\xff\xfe", 1795990012, 0, UINT64_C(1) << 53),
    FILE_OF("<!--verdict-->", 1795990012, 0, 5),
    FILE_OF("\xf0\x9f\x8e\xac.mov", 1795990012, 0, 5),
};
#define SCENE_ITEMS (sizeof scene_items / sizeof *scene_items)

static const char *const scene_proved[] = { "attic", "lab", "@arc", "sea" };

static inline struct sl_verdict scene_verdict(bool safe)
{
    struct sl_verdict v = { .safe = safe, .need = 3, .may_be_lost = safe, .remote = 3 };

    (void)snprintf(v.margin, sizeof v.margin, "%s",
                   safe ? "any 1 of the 4 keepers that proved may be lost"
                        : "held by 2 of 5 keepers, not yet safe");
    (void)snprintf(v.raid_note, sizeof v.raid_note, "%s",
                   safe ? "3 of them are out of this machine's reach" : "");
    (void)snprintf(v.sentence, sizeof v.sentence, "%s%s%s%s", safe ? "safe to format: " : "",
                   v.margin, safe ? "; " : ": do not format this card", v.raid_note);
    (void)snprintf(v.remarks[v.remark_count++], sizeof v.remarks[0], "%s", scene_remarks[0]);
    (void)snprintf(v.remarks[v.remark_count++], sizeof v.remarks[0],
                   "keeper 'lab' lies on the disk that you named");
    if (safe)
        return v;
    (void)snprintf(v.reasons[v.reason_count++], sizeof v.reasons[0],
                   "'=1+1;=2+2' was left out: a link");
    /* Cut within a character, as it happens to long sentences. */
    (void)snprintf(v.reasons[v.reason_count++], sizeof v.reasons[0], "=cut at \xd9\x81\xdb");
    return v;
}

/* ---- sinks ---- */

struct scene_text {
    struct sl_buf text, first; /* all of it; the first piece */
    unsigned pieces;
    unsigned fails_at; /* 0: never */
};

static inline sl_rc scene_put(void *who, struct sl_view text, struct sl_err *err)
{
    struct scene_text *t = who;

    if (++t->pieces == t->fails_at)
        return sl_fail(err, SL_E_SYSTEM, "no room");
    if (t->pieces == 1)
        SL_TRY(sl_buf_put(&t->first, text, err));
    return sl_buf_put(&t->text, text, err);
}

static inline void scene_text_clear(struct scene_text *t)
{
    sl_buf_clear(&t->text);
    sl_buf_clear(&t->first);
}

/* The whole scene in all kinds. The caller clears the texts. */
static inline sl_rc scene_write(const struct sl_report_facts *facts,
                                struct scene_text texts[SL_REPORT_FORMATS], struct sl_err *err)
{
    SL_AUTO_FREE(report) *r = NULL;
    struct sl_report_sink sinks[SL_REPORT_FORMATS];

    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        texts[k].text = sl_buf_upto(TEXT_MAX);
        texts[k].first = sl_buf_upto(TEXT_MAX);
        sinks[k] = (struct sl_report_sink){ &texts[k], scene_put };
    }
    SL_TRY(sl_report_new(facts, sinks, &r, err));
    for (size_t i = 0; i < SCENE_ITEMS; i++)
        SL_TRY(sl_report_add_item(r, &scene_items[i], err));
    return sl_report_end(r, err);
}
