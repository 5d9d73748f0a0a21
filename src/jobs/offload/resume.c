/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Resumes an interrupted offload. The saved state can be decrypted only if the card's listing and
 * samples are unchanged. Everything in the finished parts is then read again, bypassing the cache,
 * and must give the same digest; the reader continues after the last finished part. If the digest
 * differs, the offload starts from the beginning.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"

static void show_again(struct offload *o, uint64_t bytes)
{
    struct sl_progress p = { .task = "reread",
                             .done_bytes = bytes,
                             .all_bytes = o->identity.totals.bytes,
                             .all_files = o->identity.totals.files };

    if (o->in->voice->progress != NULL)
        o->in->voice->progress(o->in->voice->who, &p);
}

/* A text that was made anew: the same, or the digest tells. */
static sl_rc made_again(struct reader *r, uint64_t bytes, struct sl_err *err)
{
    uint8_t piece[64u << 10];
    size_t got = 0;

    for (uint64_t at = 0; at < bytes; at += got) {
        struct iovec to = { piece,
                            bytes - at < sizeof piece ? (size_t)(bytes - at) : sizeof piece };
        SL_TRY(sl_made_read(r->at_made, at, &to, 1, &got, err));
        sl_content_hash_put(r->hash, (struct sl_view){ piece, got });
    }
    sl_wipe(piece, sizeof piece);
    return SL_OK;
}

/* Hash `bytes` of the item at hand from its start, past the cache. */
static sl_rc read_again(struct offload *o, uint64_t bytes, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_second *second = o->seconds[CHECK_WORKERS];

    SL_TRY(sl_lists_file(o, err));
    sl_content_hash_restart(r->hash);
    if (r->at_made != NULL)
        return made_again(r, bytes, err);
    for (uint64_t at = 0; at < bytes;) {
        const uint8_t *piece = NULL;
        size_t got = 0;
        SL_TRY(sl_reporter_go_on(o->in->voice, err));
        SL_TRY(sl_second_read(second, sl_card_path(r->item), &r->item->stamp, at, bytes - at,
                              &piece, &got, err));
        sl_content_hash_put(r->hash, (struct sl_view){ piece, got });
        sl_lists_bytes(o, (struct sl_view){ piece, got });
        at += got;
        o->resumed_bytes += got;
        show_again(o, o->resumed_bytes);
    }
    return SL_OK;
}

static sl_rc again_item(struct offload *o, struct sl_err *err)
{
    static const struct sl_content_digest none;
    struct reader *r = &o->reader;
    struct sl_content_digest d = none;
    bool file = r->item->type == SL_CARD_FILE;

    if (file) {
        struct sl_err why = { 0 };
        if (read_again(o, r->item->stamp.size, &why) != SL_OK)
            return sl_bad_file(o, &why, err);
        sl_content_hash_now(r->hash, &d);
        SL_TRY(sl_lists_file_ends(o, &d, err));
        SL_TRY(sl_reports_item(o, &d, err));
    } else if (sl_card_skipped(r->item->type)) {
        SL_TRY(sl_reader_skip(o, err));
    } else {
        if (r->item->cut_short)
            SL_TRY(sl_bad_item(o, SL_BAD_FOLDER, err));
        SL_TRY(sl_lists_folder(o, err));
        SL_TRY(sl_reports_item(o, NULL, err));
    }
    sl_reader_digest_item(o, d.sha256);
    sl_reader_count(r);
    return SL_OK;
}

/* The file that a part cut: everything before the cut is hashed again, and the reading skips it. */
static sl_rc again_cut(struct offload *o, struct sl_content_digest *so_far, struct sl_err *err)
{
    struct reader *r = &o->reader;

    if (r->at_made == NULL)
        SL_TRY(sl_reading_open(o->card, sl_card_path(r->item), &r->item->stamp, &r->reading, err));
    SL_TRY(read_again(o, o->state.offset, err));
    sl_content_hash_now(r->hash, so_far);
    if (r->at_made == NULL)
        SL_TRY(sl_reading_skip(r->reading, o->state.offset, err));
    r->done = o->state.offset;
    r->in_file = true;
    return SL_OK;
}

/* A roll that is whole: the card alone, to its end. */
static sl_rc card_again(struct offload *o, bool *agrees, struct sl_err *err)
{
    bool more = true;

    while (more) {
        SL_TRY(sl_reader_next(o, &more, err));
        if (more)
            SL_TRY(again_item(o, err));
    }
    *agrees = memcmp(o->reader.card_digest, o->state.digest, sizeof o->state.digest) == 0;
    return SL_OK;
}

/* Sets *parser_changed if the card is the same, but only one of the runs had the XML parser. */
static sl_rc walk_again(struct offload *o, bool *agrees, bool *parser_changed, struct sl_err *err)
{
    struct reader *r = &o->reader;
    struct sl_content_digest so_far = { 0 };
    uint8_t digest[SL_SHA256_BYTES];
    bool more = true;

    *agrees = false;
    r->compares = o->state.whole;
    sl_copies_count_earlier(o);
    SL_TRY(sl_lists_begin(o, !r->compares, err));
    SL_TRY(sl_reports_begin(o, err));
    if (r->compares)
        return card_again(o, agrees, err);
    while (r->items < o->state.items) {
        SL_TRY(sl_reader_next(o, &more, err));
        if (!more)
            return SL_OK;
        SL_TRY(again_item(o, err));
    }
    if (o->state.offset > 0) {
        SL_TRY(sl_reader_next(o, &more, err));
        if (!more || r->item->type != SL_CARD_FILE || r->item->stamp.size < o->state.offset ||
            (r->at_made != NULL && r->at_made->varies))
            return SL_OK;
        struct sl_err why = { 0 };
        if (again_cut(o, &so_far, &why) != SL_OK)
            return sl_bad_file(o, &why, err); /* what was sent of it cannot be compared */
    }
    sl_reader_digest_now(r->digest, o->state.offset, so_far.sha256, digest);
    digest[0] ^= r->items > 0 && sl_lists_generation_skipped(o);
    *agrees = memcmp(digest, o->state.digest, sizeof digest) == 0;
    digest[0] ^= 1;
    *parser_changed = memcmp(digest, o->state.digest, sizeof digest) == 0;
    return SL_OK;
}

/* Slips of the killed run's newest entry that may not have been sent. Their names are fixed. */
static sl_rc send_left_slips(struct offload *o, const struct sl_waiting_slip *slips, size_t count,
                             struct sl_err *err)
{
    SL_TRY(sl_spool_open(o->in->home, o->in->vault, &o->spool, err));
    for (size_t i = 0; i < count; i++) {
        struct sl_view slip = { slips[i].bytes, SL_SLIP_BYTES };
        SL_TRY(sl_spool_put(o->spool, &slips[i].keeper, &slips[i].name, &slip, 1, err));
        SL_TRY(sl_account_owe(o, &slips[i].keeper, &slips[i].name, err));
    }
    return SL_OK;
}

/* A roll that is not begun: what was read of it is the digest of nothing. */
static sl_rc begin_roll(struct offload *o, struct sl_err *err)
{
    static const uint8_t none[SL_SHA256_BYTES];
    struct timespec now;

    if (o->os->clock(o->os->self, &now) != 0)
        return sl_fail_errno(err, _("cannot read this machine's clock"));
    o->asked = o->taken = o->unproved_again = 0;
    o->parts_before = 0;
    sl_secret_free(o->state.sessions);
    o->state = (struct sl_roll_state){
        .kept = UINT32_MAX, .begun_s = now.tv_sec, .steady = true, .clock_s = o->identity.clock_s
    };
    memcpy(o->state.systems, o->identity.systems, sizeof o->state.systems);
    (void)snprintf(o->state.name, sizeof o->state.name, "%s", o->in->roll);
    o->owed.len = o->owed_saved = 0;
    sl_id_draw(&o->state.roll);
    /* Another run that ends before our first state is saved clears the ledger, but for files that
     * somebody writes: we hold one, and numbers go on from it. */
    const struct sl_fact begins = { SL_HELD_WAITS, &o->seats[0].info->id, SL_THING_GROUP,
                                    o->state.roll.bytes };
    sl_rc rc = sl_ledger_note(o->ledger, &begins, 1, err);
    if (rc != SL_OK)
        return sl_note(err, rc, _("saving the state needed to resume"));
    SL_TRY(sl_ledger_stands(o->ledger, &o->state.noted_from, err));
    o->state.noted_to = o->state.noted_from;
    sl_reader_digest_now(o->reader.digest, 0, none, o->state.digest);
    sl_copies_begin(o);
    SL_TRY(sl_lists_begin(o, true, err));
    return sl_reports_begin(o, err);
}

static sl_rc start_afresh(struct offload *o, const char *why, struct sl_err *err)
{
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, why);
    sl_reader_clear(o);
    o->resumed_bytes = 0;
    o->skipped = o->links = o->of_system = 0;
    o->of_system_shown[0] = '\0';
    SL_TRY(sl_begun_forget(o, err));
    return sl_reader_begin(o, err);
}

/* A keeper of this run was left out of the earlier one: no going on makes that good, because the
 * keys are gone. Where the keeper can be reached, sending the card afresh does; where it cannot,
 * the verdict says what is missing. */
static bool worth_afresh(const struct offload *o)
{
    struct sl_way way;
    bool worth = false;

    sl_way_begin(&way, o->os, o->in->vault, SL_PATIENCE_ANSWER);
    for (size_t i = 0; i < o->seat_count && !worth; i++) {
        SL_AUTO_FREE(keeper) *k = NULL;
        struct sl_keeper_place where;
        if ((o->state.kept >> o->seats[i].lane.place & 1) != 0 ||
            sl_way_reach(&way, o->seats[i].lane.place, &k, NULL) != SL_OK)
            continue;
        sl_keeper_place_of(k, &where);
        worth = !where.silent; /* S3 is opened without a word to it */
    }
    sl_way_clear(&way);
    return worth;
}

static sl_rc go_on(struct offload *o, const struct left *left, bool *goes_on, struct sl_err *err)
{
    bool fits = false, parser_changed = false;

    if (sl_state_sessions(&o->state) >= SL_STATE_SESSIONS_MAX)
        return start_afresh(o,
                            _("this offload was interrupted too often to track what the keepers "
                              "received: it starts again from the beginning"),
                            err);
    if (sl_checksums_are_missing(o))
        return start_afresh(o,
                            _("an earlier run without --unplug sent data that cannot be read back "
                              "now: the offload starts again from the beginning"),
                            err);
    SL_TRY(sl_begun_see(o, left, &fits, err));
    if (!fits)
        return start_afresh(o,
                            _("an operating system changed its own files on the card while the "
                              "roll was unfinished: the offload starts again from the beginning"),
                            err);
    SL_TRY(sl_holds_ask(o, err));
    if (worth_afresh(o))
        return start_afresh(o,
                            _("a keeper is missing data from an earlier run: the offload starts "
                              "again from the beginning"),
                            err);
    SL_TRY(sl_second_new(o->card, &o->seconds[CHECK_WORKERS], err));
    SL_TRY(walk_again(o, goes_on, &parser_changed, err));
    sl_second_forget(o->seconds[CHECK_WORKERS]);
    if (parser_changed)
        return start_afresh(o,
                            _("this run or an earlier one could not read the card's checksum "
                              "manifest (MHL): the offload starts again from the beginning"),
                            err);
    if (!*goes_on) {
        sl_misread_found_on_resume(o);
        return start_afresh(o,
                            _("the card differs from the data that an earlier run sent: the "
                              "offload starts again from the beginning"),
                            err);
    }
    if (o->state.next_part == 0) /* an older home put back may have gone on elsewhere already */
        sl_id_draw(&o->state.roll);
    SL_TRY(sl_account_save_owed(o, err));
    if (o->state.whole) /* its slips are in the spool: from now on without them */
        SL_TRY(sl_state_save(o->place, &o->state, NULL, 0, err));
    return SL_OK;
}

sl_rc sl_offload_resume(struct offload *o, bool *goes_on, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) bytes = { 0 };
    struct left left = { .found = SL_STATE_NONE, .bytes = &bytes };

    SL_TRY(sl_begun_find(o, &left, err));
    *goes_on = false;
    if (left.found == SL_STATE_GOES_ON) {
        sl_rc rc = sl_account_recall(o, err);
        if (rc == SL_E_BROKEN)
            left.found = SL_STATE_DAMAGED;
        else
            SL_TRY(rc);
    }
    if (left.found == SL_STATE_DAMAGED)
        SL_TRY(start_afresh(o,
                            _("the state saved by an earlier run is damaged: the offload starts "
                              "again from the beginning"),
                            err));
    if (left.found == SL_STATE_GOES_ON) {
        o->parts_before = o->state.all_parts;
        SL_TRY(send_left_slips(o, left.slips, left.slip_count, err));
        sl_account_miss(o);
        SL_TRY(go_on(o, &left, goes_on, err));
    }
    return *goes_on ? SL_OK : begin_roll(o, err);
}
