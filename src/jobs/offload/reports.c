/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Passes the files read during an offload to the report writer, stores the report with the roll,
 * and writes the user's local copy with the verdict.
 */
#include "offload/reports.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "mhl/text.h"
#include "offload/internal.h"

#define FOLDER      "safelight-report" /* with as many '~' behind it as it takes to be new */
#define NAMES       64u
#define PIECE_BYTES (64u << 10)

/* ---- before the reading ---- */

sl_rc sl_reports_prepare(struct offload *o, struct sl_err *err)
{
    const struct sl_offload_in *in = o->in;

    return in->dry_run || in->copies != NULL || in->given_count > 0
               ? SL_OK
               : sl_glances_new(in, o->card, &o->reports.glances, err);
}

void sl_reports_see(struct offload *o, const struct sl_card_item *item)
{
    const size_t len = strlen(FOLDER);

    if (o->reports.glances != NULL)
        sl_glances_see(o->reports.glances, item);
    if (item->path_bytes < len || item->path_bytes >= len + NAMES ||
        strncasecmp(item->path, FOLDER, len) != 0)
        return;
    if (strspn(item->path + len, "~") == item->path_bytes - len)
        o->reports.taken |= UINT64_C(1) << (item->path_bytes - len);
}

void sl_reports_know(struct offload *o, const struct sl_maker *maker)
{
    locale_t before = sl_words_of_source();

    sl_maker_tell(maker, &o->reports.card);
    sl_words_back(before);
}

/* ---- the reading ---- */

static const char *const HASHES[] = { "sha256", "xxh128", "c4" };

static unsigned hash_count(const struct offload *o)
{
    return o->in->mhl.c4 ? 3 : 2;
}

/* The folder and a file for each kind; false: the card has every name that the folder could get. */
static sl_rc name_files(struct offload *o, bool *named, struct sl_err *err)
{
    char folder[sizeof FOLDER + NAMES], path[sizeof folder + SL_ALIAS_MAX + 8];
    struct reports *r = &o->reports;
    struct made *unused = NULL;
    size_t more = 0;

    while (more < NAMES && (r->taken >> more & 1) != 0)
        more++;
    *named = more < NAMES;
    if (!*named)
        return SL_OK;
    (void)snprintf(folder, sizeof folder, "%s", FOLDER);
    memset(folder + strlen(FOLDER), '~', more);
    folder[strlen(FOLDER) + more] = '\0';
    SL_TRY(sl_made_add(o, SL_MANIFEST_REPORT, folder, true, &unused, err));
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++) {
        (void)snprintf(path, sizeof path, "%s/%s.%s", folder, o->in->roll, sl_report_word(k));
        SL_TRY(sl_made_add(o, SL_MANIFEST_REPORT, path, false, &r->texts[k], err));
    }
    return SL_OK;
}

static sl_rc put_text(void *who, struct sl_view text, struct sl_err *err)
{
    return sl_scratch_put(((struct made *)who)->text, text, err);
}

static sl_rc begin(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;
    struct sl_report_sink sinks[SL_REPORT_KINDS];
    const char *remarks[SL_MAKER_REMARKS_MAX + 1], *keepers[SL_KEEPERS_MAX];
    char beyond[SL_REASON_TEXT];
    struct sl_report_facts facts = { .locker = o->in->vault->lockers[o->in->locker].alias,
                                     .roll = o->in->roll,
                                     .card_type = r->card.id,
                                     .card = r->card.words,
                                     .clips = r->card.clips,
                                     .files = o->identity.totals.files,
                                     .folders = o->identity.totals.folders,
                                     .bytes = o->identity.totals.bytes,
                                     .remarks = remarks,
                                     .remark_count = r->card.remark_count,
                                     .keepers = keepers,
                                     .keeper_count = o->seat_count,
                                     .need = o->in->vault->need,
                                     .begun_s = o->state.begun_s,
                                     .version = SL_VERSION_TEXT,
                                     .hashes = HASHES,
                                     .hash_count = hash_count(o),
                                     .host = o->in->report.host,
                                     .from = o->in->report.from };

    for (unsigned i = 0; i < r->card.remark_count; i++)
        remarks[i] = r->card.remarks[i];
    if (r->later != NULL && sl_reports_beyond(o, beyond))
        remarks[facts.remark_count++] = beyond;
    for (size_t i = 0; i < o->seat_count; i++)
        keepers[i] = o->seats[i].info->alias;
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        sinks[k] = (struct sl_report_sink){ r->texts[k], put_text };
    return sl_report_new(&facts, sinks, &r->report, err);
}

sl_rc sl_reports_begin(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;
    bool named = false, clips = false;

    if ((o->state.whole && o->in->taker == NULL) || o->in->copies != NULL)
        return SL_OK;
    SL_TRY(name_files(o, &named, err));
    if (!named)
        return SL_OK;
    if (r->glances != NULL)
        SL_TRY(sl_glances_begin(r->glances, &clips, err));
    for (unsigned k = 0; k < SL_REPORT_KINDS; k++)
        r->texts[k]->varies = clips;
    if (clips)
        return sl_scratch_new(o->in->home, o->in->vault, &r->later, err);
    locale_t before = sl_words_of_source();
    sl_rc rc = begin(o, err);
    sl_words_back(before);
    return rc;
}

/* What the reading has found of an item. Where it waits, its path stands behind it. */
struct found {
    struct sl_card_stamp stamp;
    size_t path_bytes;
    bool folder;
    struct sl_content_digest digest;
    uint8_t c4[SL_HASH_BYTES_MAX];
};

static sl_rc add(struct offload *o, const struct found *f, const char *path, struct sl_err *err)
{
    char sha256[2 * SL_SHA256_BYTES + 1] = { 0 }, xxh128[SL_HASH_TEXT_ROOM], c4[SL_HASH_TEXT_ROOM];
    const char *const hashes[] = { sha256, xxh128, c4 };
    const struct sl_glance *glance =
        o->reports.later != NULL && !f->folder ? sl_glances_find(o->reports.glances, path) : NULL;
    struct sl_report_clip clip;
    const struct sl_report_item told = { .folder = f->folder,
                                         .path = { (const uint8_t *)path, f->path_bytes },
                                         .mtime_s = f->stamp.mtime_s,
                                         .mtime_ns = f->stamp.mtime_ns,
                                         .size = f->stamp.size,
                                         .hashes = hashes,
                                         .clip = glance != NULL ? &clip : NULL };

    if (glance != NULL)
        clip = sl_reports_clip(o, glance);
    if (!f->folder) {
        sl_hex_write((struct sl_view){ f->digest.sha256, sizeof f->digest.sha256 }, sha256);
        sl_hash_text(SL_HASH_XXH128, f->digest.xxh128, xxh128);
    }
    if (!f->folder && o->in->mhl.c4)
        sl_hash_text(SL_HASH_C4, f->c4, c4);
    return sl_report_add(o->reports.report, &told, err);
}

sl_rc sl_reports_item(struct offload *o, const struct sl_content_digest *d, struct sl_err *err)
{
    const struct sl_card_item *item = o->reader.item;
    struct reports *r = &o->reports;
    struct found f = { .stamp = item->stamp, .path_bytes = item->path_bytes, .folder = d == NULL };

    if (r->texts[0] == NULL || o->reader.at_made != NULL)
        return SL_OK;
    if (d != NULL)
        f.digest = *d;
    if (d != NULL && o->in->mhl.c4)
        memcpy(f.c4, o->lists.ended.at[SL_HASH_C4], sizeof f.c4);
    if (r->later != NULL) {
        if (sl_bad_any(o))
            sl_glances_spare_card(r->glances);
        SL_TRY(sl_scratch_put(r->later, (struct sl_view){ (const uint8_t *)&f, sizeof f }, err));
        return sl_scratch_put(r->later, sl_card_path(item), err);
    }
    locale_t before = sl_words_of_source();
    sl_rc rc = add(o, &f, item->path, err);
    sl_words_back(before);
    return rc;
}

/* Items that have waited, as many as are whole in these bytes; *used: how many bytes they were. */
static sl_rc add_waiting(struct offload *o, struct sl_view some, size_t *used, struct sl_err *err)
{
    char path[SL_PATH_MAX + 1];
    struct found f;

    for (*used = 0; some.len - *used >= sizeof f; *used += sizeof f + f.path_bytes) {
        memcpy(&f, some.at + *used, sizeof f);
        if (some.len - *used - sizeof f < f.path_bytes)
            break;
        memcpy(path, some.at + *used + sizeof f, f.path_bytes);
        path[f.path_bytes] = '\0';
        SL_TRY(add(o, &f, path, err));
    }
    return SL_OK;
}

/* Clips stand above files, and each file says what its clip is: all of that is known only now. */
static sl_rc write_later(struct offload *o, struct sl_err *err)
{
    const uint64_t all = sl_scratch_bytes(o->reports.later);
    uint8_t piece[PIECE_BYTES];
    size_t used = 0;

    SL_TRY(begin(o, err));
    sl_rc rc = sl_reports_show_clips(o, err);
    for (uint64_t at = 0; rc == SL_OK && at < all; at += used) {
        size_t now = all - at < sizeof piece ? (size_t)(all - at) : sizeof piece;
        rc = sl_scratch_read(o->reports.later, at, piece, now, err);
        if (rc == SL_OK)
            rc = add_waiting(o, (struct sl_view){ piece, now }, &used, err);
    }
    sl_wipe(piece, sizeof piece);
    return rc;
}

sl_rc sl_reports_end(struct offload *o, struct sl_err *err)
{
    struct reports *r = &o->reports;

    if (r->texts[0] == NULL)
        return SL_OK;
    if (r->later != NULL) {
        if (sl_bad_any(o))
            sl_glances_spare_card(r->glances);
        sl_glances_end(r->glances);
        SL_TRY(sl_reporter_go_on(o->in->voice, err)); /* the next run looks at the rest */
    }
    locale_t before = sl_words_of_source();
    sl_rc rc = r->later != NULL ? write_later(o, err) : SL_OK;
    if (rc == SL_OK)
        rc = sl_report_end(r->report, err);
    sl_words_back(before);
    return rc;
}

void sl_reports_stop(struct offload *o)
{
    sl_report_free(SL_TAKE(o->reports.report));
    sl_scratch_free(SL_TAKE(o->reports.later));
    memset(o->reports.texts, 0, sizeof o->reports.texts);
}

/* ---- the copy ---- */

static sl_rc give_one(const struct offload *o, unsigned kind, const struct sl_report_verdict *said,
                      struct sl_err *err)
{
    const struct sl_scratch *text = o->reports.texts[kind]->text;
    struct sl_report_copy copy = sl_report_copy_of(kind, said, o->in->taker);
    uint8_t piece[PIECE_BYTES];
    sl_rc rc = SL_OK;

    for (uint64_t at = 0, all = sl_scratch_bytes(text); rc == SL_OK && at < all;) {
        size_t now = all - at < sizeof piece ? (size_t)(all - at) : sizeof piece;
        rc = sl_scratch_read(text, at, piece, now, err);
        if (rc == SL_OK)
            rc = sl_report_copy_put(&copy, (struct sl_view){ piece, now }, err);
        at += now;
    }
    if (rc == SL_OK)
        rc = sl_report_copy_end(&copy, err);
    sl_wipe(piece, sizeof piece);
    sl_report_copy_clear(&copy);
    return rc;
}

void sl_reports_give(const struct offload *o, const struct sl_verdict *v,
                     const struct sl_unplugged *unplugged)
{
    const char *proved[SL_KEEPERS_MAX], *remarks[SL_MAKER_REMARKS_MAX];
    const uint32_t who = sl_offload_proved(o);
    struct sl_report_facts facts = { .remarks = remarks, .remark_count = o->maker.remark_count };
    struct sl_report_verdict said = { .verdict = v,
                                      .roll = o->in->roll,
                                      .proved = proved,
                                      .facts = &facts,
                                      .unplugged = *unplugged };
    struct sl_err why = { 0 };
    char text[600];

    if (o->reports.later != NULL && o->reports.report != NULL)
        sl_reports_say_clips(o);
    if (o->in->taker == NULL || o->reports.report == NULL)
        return;
    for (unsigned i = 0; i < o->maker.remark_count; i++) /* as the verdict has them */
        remarks[i] = o->maker.remarks[i];
    for (size_t i = 0; i < o->seat_count; i++)
        if ((who >> i & 1) != 0)
            proved[said.proved_count++] = o->seats[i].info->alias;
    sl_rc rc = SL_OK;
    for (unsigned k = 0; k < SL_REPORT_KINDS && rc == SL_OK; k++)
        rc = give_one(o, k, &said, &why);
    if (rc == SL_OK)
        return;
    (void)snprintf(text, sizeof text, _("the report could not be written: %s"), why.text);
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
}

void sl_reports_tell(const struct offload *o, struct sl_facts *f)
{
    if (o->reports.taken == UINT64_MAX)
        sl_facts_tell(f, SL_REMARK,
                      _("the roll has no report: the report's folder needs a name, and the card "
                        "already uses the name '%s' and all its alternatives"),
                      FOLDER);
}
