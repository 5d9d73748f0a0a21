/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps all packs of the awaited cut in the form of a request, and reduces it to the missing ones.
 */
#include "receive/awaited_cut.h"

#include <string.h>

#include "base/message.h"
#include "format/cut_request.h"
#include "format/field_writer.h"
#include "home/parcel_files.h"
#include "packing/journal_clips.h"
#include "packing/journal_packs.h"
#include "receive/internal.h"
#include "select/proxies.h"

#define HEAD_BYTES (1 + SL_SHA256_BYTES)

static const struct sl_parcel_file AWAITED_FILE = { "awaited", "safelight/1 awaited cut",
                                                    HEAD_BYTES + SL_CUT_REQUEST_BYTES_MAX };

struct sl_awaited_cut {
    bool has_unknown_clips;              /* their rolls could not be searched yet */
    uint8_t asked_hash[SL_SHA256_BYTES]; /* of the latest request */
    struct sl_cut_request packs;
};

static void sl_awaited_cut_clear(struct sl_awaited_cut *cut)
{
    sl_cut_request_clear(&cut->packs);
}

/* ---- the file ---- */

static sl_rc load_cut(struct sl *sl, const struct sl_production *prod, struct sl_awaited_cut *ret,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(parcel_file_content) file = { 0 };

    SL_TRY(sl_parcel_file_load(prod->home, prod->vault, &AWAITED_FILE, &file, err));
    if (file.state == SL_PARCEL_FILE_DAMAGED)
        sl_warn(sl, SL_TAG("awaited-cut-lost"),
                _("the note of the cut's missing originals is damaged: restore the cut again"));
    if (file.state != SL_PARCEL_FILE_READ || file.plain.len < HEAD_BYTES) {
        sl_random_bytes((uint8_t *)&ret->packs.asker, sizeof ret->packs.asker);
        return SL_OK;
    }
    ret->has_unknown_clips = file.plain.at[0] != 0;
    memcpy(ret->asked_hash, file.plain.at + 1, sizeof ret->asked_hash);
    const struct sl_view packs = { file.plain.at + HEAD_BYTES, file.plain.len - HEAD_BYTES };
    return sl_cut_request_decode(packs, prod->vault->production, &ret->packs, err);
}

static sl_rc save_cut(const struct sl_production *prod, const struct sl_awaited_cut *cut,
                      struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(AWAITED_FILE.max_bytes);
    struct sl_writer w = sl_writer_to(&bytes, err);

    sl_writer_u8(&w, cut->has_unknown_clips);
    sl_writer_bytes(&w, cut->asked_hash, sizeof cut->asked_hash);
    SL_TRY(sl_writer_finish(&w));
    SL_TRY(sl_cut_request_encode(&cut->packs, prod->vault->production, &bytes, err));
    return sl_parcel_file_save(prod->home, prod->vault, &AWAITED_FILE, &bytes, err);
}

static void warn_if_failed(struct sl *sl, sl_rc rc, const struct sl_err *cause)
{
    if (rc != SL_OK && rc != SL_E_CANCELLED)
        sl_warn(sl, SL_TAG("cut-request-failed", .cause = cause),
                _("the request for the cut's originals could not be updated: %s"), cause->text);
}

/* ---- listing the packs of a cut ---- */

struct pack_lister {
    const struct sl_journal *journal;
    struct sl_cut_request *packs;
    size_t part_index; /* of the entry that `row` and `first_pack` describe, or SIZE_MAX */
    struct sl_requested_packs row;
    uint64_t first_pack;
};

/* A reused pack belongs to a part of an earlier roll, and is listed under that roll. */
static sl_rc list_pack(void *ctx, const struct sl_journal_entry *part, uint64_t pack,
                       bool is_manifest, struct sl_err *err)
{
    struct pack_lister *l = ctx;

    if (l->part_index != part->index) {
        struct sl_part_fields fields;
        SL_TRY(sl_journal_part_fields(l->journal, part, &fields, err));
        if (fields.body.number > UINT16_MAX)
            return sl_fail(err, SL_E_USAGE, _("a roll has too many parts"));
        l->row = (struct sl_requested_packs){ .part = (uint16_t)fields.body.number, .count = 1 };
        sl_journal_roll_number(l->journal, part->session, l->row.roll);
        l->first_pack = fields.first_pack;
        l->part_index = part->index;
    }
    if (pack - l->first_pack >= part->pack_count) /* The restore has called this file damaged. */
        return SL_OK;
    l->row.first = (uint16_t)(pack - l->first_pack);
    l->row.is_manifest = is_manifest;
    return sl_cut_request_add(l->packs, &l->row, err);
}

/* Without its manifests a roll cannot be searched, so any such roll may hold more of the cut. */
static sl_rc list_packs_of_cut(struct sl *sl, const struct sl_production *prod,
                               const struct sl_selection *selection, struct sl_cut_request *ret,
                               struct sl_err *err)
{
    struct pack_lister lister = { selection->journal, ret, .part_index = SIZE_MAX };

    for (size_t i = 0; i < sl_journal_trusted_roll_count(selection->journal); i++) {
        const struct sl_roll roll = sl_journal_roll_at(selection->journal, i);
        if (roll.locker >= 0 && !sl_proxies_is_proxy_roll(roll.name))
            SL_TRY(sl_journal_clips_each_manifest_pack(selection->journal, &roll, list_pack,
                                                       &lister, err));
    }
    for (size_t i = 0; i < selection->rolls.count; i++) {
        struct sl_selection_item item;
        struct sl_err cause = { 0 };
        SL_TRY(sl_selection_get_restore_args(sl, prod, selection, i, &item, err));
        const sl_rc rc = sl_journal_clips_each_pack(&item.args, list_pack, &lister, &cause);
        /* The search has already warned of a part whose manifest has not come. */
        if (rc == SL_E_CANCELLED || rc == SL_E_SYSTEM || rc == SL_E_USAGE)
            return sl_fail_from(err, rc, &cause);
    }
    sl_cut_request_normalise(ret);
    return sl_selection_io_status(selection, err);
}

static sl_rc replace_cut(struct sl *sl, const struct sl_production *prod,
                         const struct sl_selection *selection, struct sl_cut_report *report,
                         struct sl_err *err)
{
    SL_AUTO_CLEAR(awaited_cut) cut = { 0 };

    SL_TRY(load_cut(sl, prod, &cut, err));
    cut.packs.count = 0;
    cut.has_unknown_clips = false;
    for (size_t i = 0; i < report->media_count; i++)
        cut.has_unknown_clips |= report->media[i].reason == SL_USED_NOT_UPLOADED;
    SL_TRY(list_packs_of_cut(sl, prod, selection, &cut.packs, err));
    SL_TRY(save_cut(prod, &cut, err));
    report->is_awaited = cut.packs.count > 0;
    return SL_OK;
}

void sl_awaited_cut_set(struct sl *sl, const struct sl_production *prod,
                        const struct sl_selection *selection, struct sl_cut_report *report)
{
    struct sl_err cause = { 0 };

    warn_if_failed(sl, replace_cut(sl, prod, selection, report, &cause), &cause);
}

/* The file stays, because the sender compares the next request's serial number with the last. */
void sl_awaited_cut_forget(struct sl *sl, const struct sl_production *prod)
{
    SL_AUTO_CLEAR(awaited_cut) cut = { 0 };
    struct sl_err cause = { 0 };
    sl_rc rc = load_cut(sl, prod, &cut, &cause);

    if (rc == SL_OK && (cut.packs.count > 0 || cut.has_unknown_clips)) {
        cut.packs.count = 0;
        cut.has_unknown_clips = false;
        rc = save_cut(prod, &cut, &cause);
    }
    warn_if_failed(sl, rc, &cause);
}

/* ---- finding what is missing ---- */

struct survey {
    struct sl_receive_run *run;
    sl_pack_is_here_fn *is_here;
    const void *ctx;
    struct sl_cut_request missing;
};

/* `roll` is NULL if the destination does not know it. */
static sl_rc survey_row(struct survey *s, const struct sl_roll *roll,
                        const struct sl_requested_packs *row, struct sl_err *err)
{
    struct sl_awaited_originals *result = &s->run->result->cut;
    const uint64_t pack_bytes = (uint64_t)s->run->prod.vault->need * SL_SHARD_BYTES;
    struct sl_journal_part_place place = { 0 };
    struct sl_requested_packs one = *row;

    if (roll != NULL)
        SL_TRY(sl_journal_packs_find_part(s->run->journal, roll, row->part, &place, err));
    one.count = 1;
    for (; one.first < row->first + row->count; one.first++) {
        const bool is_here = one.first < place.pack_count &&
                             s->is_here(s->ctx, place.session, place.first_pack + one.first);
        /* The manifests of other rolls are no part of the cut, unless they must still come. */
        result->bytes += row->is_manifest && is_here ? 0 : pack_bytes;
        result->missing_bytes += is_here ? 0 : pack_bytes;
        result->has_unknown_clips |= row->is_manifest && !is_here;
        if (!is_here)
            SL_TRY(sl_cut_request_add(&s->missing, &one, err));
    }
    return SL_OK;
}

/* If a key was revoked during an offload, two rolls have one number. The longer has all parts. */
static bool find_longest_roll(const struct sl_journal *j, const char *number, struct sl_roll *ret)
{
    ret->part_count = 0;
    for (size_t i = 0; i < sl_journal_total_roll_count(j); i++) {
        const struct sl_roll roll = sl_journal_roll_at(j, i);
        if (strcmp(roll.number, number) == 0 && roll.part_count > ret->part_count)
            *ret = roll;
    }
    return ret->part_count > 0;
}

static sl_rc encode_and_hash(const struct survey *s, struct sl_buf *bytes,
                             uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    bytes->len = 0;
    SL_TRY(sl_cut_request_encode(&s->missing, s->run->prod.vault->production, bytes, err));
    sl_sha256_of(sl_buf_view(bytes), hash);
    return SL_OK;
}

static sl_rc write_request(struct survey *s, struct sl_awaited_cut *cut, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_CUT_REQUEST_BYTES_MAX);
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SIZE_MAX);
    uint8_t hash[SL_SHA256_BYTES];

    s->missing.asker = cut->packs.asker;
    s->missing.serial = cut->packs.serial;
    SL_TRY(encode_and_hash(s, &bytes, hash, err));
    if (memcmp(hash, cut->asked_hash, sizeof hash) != 0) {
        s->missing.serial = ++cut->packs.serial;
        SL_TRY(encode_and_hash(s, &bytes, cut->asked_hash, err));
        if (!s->run->job->dry_run)
            SL_TRY(save_cut(&s->run->prod, cut, err));
    }
    SL_TRY(sl_cut_request_write_lines(sl_buf_view(&bytes), &text, err));
    SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)"", 1 }, err));
    s->run->result->cut.request = strdup((const char *)text.at);
    return sl_check_alloc(s->run->result->cut.request, err);
}

static sl_rc survey_cut(struct survey *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(awaited_cut) cut = { 0 };

    SL_TRY(load_cut(s->run->sl, &s->run->prod, &cut, err));
    s->run->result->cut.has_unknown_clips = cut.has_unknown_clips;
    for (size_t i = 0; i < cut.packs.count;) {
        struct sl_roll roll;
        const bool is_known = find_longest_roll(s->run->journal, cut.packs.rows[i].roll, &roll);
        for (const size_t end = sl_cut_request_end_of_roll(&cut.packs, i); i < end; i++)
            SL_TRY(survey_row(s, is_known ? &roll : NULL, &cut.packs.rows[i], err));
    }
    return s->missing.count > 0 ? write_request(s, &cut, err) : SL_OK;
}

void sl_awaited_cut_report(struct sl_receive_run *run, sl_pack_is_here_fn *is_here, const void *ctx)
{
    struct survey s = { .run = run, .is_here = is_here, .ctx = ctx };
    struct sl_err cause = { 0 };
    const sl_rc rc = survey_cut(&s, &cause);

    sl_cut_request_clear(&s.missing);
    warn_if_failed(run->sl, rc, &cause);
    if (rc != SL_OK)
        run->result->cut = (struct sl_awaited_originals){ 0 };
}
