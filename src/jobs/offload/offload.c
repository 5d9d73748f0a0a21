/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Runs an offload from the card to the keepers, as a pipeline of stages:
 *
 *   read    reads each file once, directly into a pack                        read.c part.c
 *           while a worker thread hashes it                                   hashing.c
 *   seal    encrypts the pack to its locker; computes parity slices and tags  encrypt.c
 *   check   decodes k shards, decrypts, compares with a second read           check.c
 *   send    queues each shard: uploaded and verified, or kept in the spool    send.c
 *           waits until all shards of a part are delivered                    delivery.c
 *           writes parts as entries, saved locally before they are sent       write_entries.c
 *
 * Before the pipeline, it resumes an interrupted run (resume.c) and finds files that earlier rolls
 * already hold (reuse.c). Afterwards, it gives the verdict (facts.c) and clears the card if
 * requested (clearing.c). A guided offload reads everything back before its verdict (unplug.h).
 */
#include "offload/offload.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/amount.h"
#include "base/message.h"
#include "keeper/failure_domains.h"
#include "mhl/index.h"
#include "offload/internal.h"

static const struct sl_stage STAGES[] = {
    /* work              workers        waiting */
    { sl_offload_read, 1, 0 },
    { sl_offload_seal, SEAL_WORKERS, FLIGHTS_MAX },
    { sl_offload_check, CHECK_WORKERS, FLIGHTS_MAX },
    { sl_offload_hand, 1, FLIGHTS_MAX },
};

/* ---- what a run needs ---- */

static sl_rc take_seats(struct offload *o, struct sl_err *err)
{
    const struct sl_offload_in *in = o->in;

    for (unsigned i = 0; i < in->vault->keeper_count; i++) {
        if ((in->without >> i & 1) != 0)
            continue;
        o->seats[o->seat_count++] =
            (struct known){ .info = &in->vault->keepers[i],
                            .lane.place = i,
                            .earlier = SL_HELD_PROVED /* nothing is reused yet */ };
    }
    if (o->seat_count <= in->vault->need)
        return sl_fail(err, SL_E_USAGE,
                       _("too few keepers remain: %zu; this production needs any %u to restore, so "
                         "an offload needs at least %u"),
                       o->seat_count, in->vault->need, in->vault->need + 1u);
    return SL_OK;
}

/* A session whose seats are the keepers of this run. */
static sl_rc draw_session(struct offload *o, struct sl_err *err)
{
    struct sl_vault *some = calloc(1, sizeof *some);

    SL_TRY(sl_have(some, err));
    *some = *o->in->vault; /* borrowed keys and all; only the list of keepers differs */
    some->keeper_count = o->seat_count;
    for (size_t i = 0; i < o->seat_count; i++)
        some->keepers[i] = *o->seats[i].info;
    sl_rc rc = sl_writing_new(o->os, some, &o->session, err);
    if (rc == SL_OK)
        o->session->by_day = o->in->by_day;
    free(some);
    return rc;
}

static sl_rc make_code(struct offload *o, struct sl_err *err)
{
    uint8_t more[SL_KEEPERS_MAX];

    o->lean = sl_offload_is_lean(o);
    for (size_t i = 0; i < o->seat_count && !o->lean; i++)
        if (o->seats[i].info->shard >= o->in->vault->need)
            more[o->more_count++] = o->seats[i].info->shard;
    return sl_code_new(o->in->vault->need, NULL, more, o->more_count, &o->code, err);
}

static sl_rc make_flight(struct offload *o, struct flight *f, struct sl_err *err)
{
    SL_TRY(sl_pack_new(o->in->vault->need, &f->pack, err));
    f->heads = sl_pages_new(o->seat_count * SL_SHARD_HEAD_BYTES);
    f->more = sl_pages_new(o->more_count * (size_t)SL_SLICE_BYTES); /* more than k seats: some */
    f->stretches.paths = sl_buf_upto(SIZE_MAX / 2);
    if (f->heads == NULL || f->more == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory for pack buffers"));
    return SL_OK;
}

static sl_rc make_flights(struct offload *o, struct sl_err *err)
{
    o->flight_count = sl_offload_flights(o);
    for (size_t i = 0; i < o->flight_count; i++) {
        SL_TRY(make_flight(o, &o->flights[i], err));
        o->idle[o->idle_count++] = &o->flights[i];
    }
    return SL_OK;
}

/* How much of a slip a part's manifest may take, with the largest number of packs. */
static sl_rc measure_room(struct offload *o, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) header = sl_buf_upto(SL_AGE_HEADER_MAX);
    struct sl_age_key key = { 0 };

    SL_TRY(
        sl_age_header_seal(&o->in->vault->lockers[o->in->locker].recipient, 1, &header, &key, err));
    sl_secret_free(key.bytes);
    size_t room = sl_writing_room(o->session);
    size_t fixed = 1024u + header.len + (SL_PART_PACKS_MAX + 1u) * (header.len + 64u);
    o->reader.manifest_room = room > fixed ? room - fixed : 0;
    return SL_OK;
}

/* ---- the run ---- */

/* The worst of what this run gave it, and of what is known of earlier ones. */
static enum sl_held held_by(const struct offload *o, size_t seat)
{
    const struct sl_lane *l = &o->seats[seat].lane;
    uint32_t place = 1u << l->place;
    enum sl_held held = l->unproved ? sl_held_worse(l->given, SL_HELD_TAKEN) : l->given;

    if ((o->state.weak & place) != 0)
        held = sl_held_worse(held, SL_HELD_MEMORY);
    if (((o->state.took | o->taken) & place) != 0)
        held = sl_held_worse(held, SL_HELD_TAKEN);
    if (sl_holds_silent(o, seat))
        held = sl_held_worse(held, SL_HELD_UNHEARD);
    return (o->state.kept & place) == 0 ? sl_held_worse(held, SL_HELD_LACKS) : held;
}

/* A spool that is gone looks like an empty one: so the state is looked for after it. */
void sl_offload_count(struct offload *o)
{
    sl_sending_count(o->sending);
    o->homeless |= !sl_state_stands(o->place);
    sl_account_miss(o);
    for (size_t i = 0; i < o->seat_count; i++) {
        struct known *k = &o->seats[i];
        sl_gate_lock(o->gate);
        k->lane = *sl_sending_lane(o->sending, i);
        sl_gate_unlock(o->gate);
        k->held = held_by(o, i);
        k->earlier = ((o->state.unproved | o->unproved_again) >> k->lane.place & 1) != 0
                         ? SL_HELD_UNHEARD
                         : SL_HELD_PROVED;
    }
}

static bool needs_more(void *who)
{
    struct offload *o = who;

    sl_offload_count(o);
    return (o->unplug == NULL || !o->unplug->finished) && sl_offload_has_too_few(o);
}

static sl_rc start_lanes(struct offload *o, struct sl_err *err)
{
    struct sl_sending_in in = { .os = o->os,
                                .voice = o->in->voice,
                                .home = o->in->home,
                                .vault = o->in->vault,
                                .gate = o->gate,
                                .cards = o->in->card_count > 0 ? o->in->cards : &o->lies,
                                .card_count = o->in->card_count > 0 ? o->in->card_count : 1,
                                .lane_count = o->seat_count,
                                .begun_s = o->state.begun_s,
                                .rooms = sl_offload_rooms(o),
                                .packs = sl_offload_flights(o),
                                .one_thread = o->in->one_thread,
                                .low_memory = o->in->low_memory,
                                .who = o,
                                .told = sl_account_told,
                                .freed = sl_account_freed,
                                .make = sl_offload_is_lean(o) ? sl_offload_make : NULL,
                                .needs_more = needs_more };

    for (size_t i = 0; i < o->seat_count; i++)
        in.lanes[i] = o->seats[i].lane;
    if (o->spool == NULL)
        SL_TRY(sl_spool_open(in.home, in.vault, &o->spool, err));
    return sl_sending_new(&in, &o->sending, err);
}

static sl_rc run_line(struct offload *o, bool goes_on, struct sl_err *err)
{
    SL_TRY(sl_offload_open_session(o, goes_on, err));
    SL_TRY(sl_offload_write_misread(o, err));
    SL_TRY(sl_part_begin(o, err));
    if (o->reader.in_file)
        sl_reader_go_on(o);
    SL_TRY(sl_account_begin(o, err));
    sl_wipe_stack_deep(); /* of the walk through the card */
    sl_rc rc = sl_line_run(STAGES, sizeof STAGES / sizeof *STAGES, o->in->one_thread, o, err);
    if (rc == SL_OK)
        rc = sl_account_finish(o, err);
    if (rc != SL_OK)
        sl_sending_stop(o->sending); /* a part may be becoming an entry at this moment */
    sl_account_end(o);
    return rc;
}

/* The card is read. Keepers that still move are given what waits for them. Those that do not are
 * tried again only if the verdict needs them. The user can stop this at any time. */
static sl_rc push_on(struct offload *o, bool say, struct sl_err *err)
{
    struct sl_err why = { 0 };
    sl_rc rc = sl_sending_finish(o->sending, &why);

    if (rc != SL_OK && rc != SL_E_CANCELLED)
        return sl_fail(err, rc, "%s", why.text);
    o->stopped |= rc != SL_OK && say;
    if (rc != SL_OK && say)
        o->in->voice->say(o->in->voice->who, SL_SAY_WARNING,
                          o->in->kit
                              ? _("stopped before all data reached every keeper: the rest waits in "
                                  "the spool; to send it, run 'safelight send --kit FILE'")
                              : _("stopped before all data reached every keeper: the rest waits in "
                                  "the spool; to send it, run 'safelight send'"));
    return SL_OK;
}

/* SAFE-29 */
static bool only_windows_changed_it(struct offload *o)
{
    struct sl_card_identity now;
    const bool same = o->os->proves_nothing &&
                      sl_card_identify(o->card, NULL, &now, NULL) == SL_OK &&
                      memcmp(now.card, o->identity.card, sizeof now.card) == 0;

    sl_wipe(&now, sizeof now);
    o->systems_came |= same;
    return same;
}

static sl_rc card_unchanged(struct offload *o, struct sl_err *err)
{
    uint8_t hash[SL_SHA256_BYTES];

    if (sl_bad_any(o)) /* it need not give the same twice, and is not called safe */
        return SL_OK;
    SL_TRY(sl_card_walk_whole(o->card, hash, NULL, err));
    if (memcmp(hash, o->identity.walk, sizeof hash) == 0 || only_windows_changed_it(o))
        return SL_OK;
    (void)sl_fail(err, SL_E_BROKEN,
                  _("the card changed during the offload\n"
                    "  do not format it; check that no keeper and no key folder is on the card, "
                    "and run the same offload again"));
    return sl_fail_kind(err, SL_E_BROKEN, "card-changed");
}

/* The upload queues hold the disks open, so they are closed while the user unplugs. */
static sl_rc unplug_and_read_back(struct offload *o, struct sl_err *err)
{
    sl_sending_free(SL_TAKE(o->sending));
    SL_TRY(sl_unplug_steps(o, err));
    SL_TRY(sl_looks_at_keepers(o, true, err));
    SL_TRY(start_lanes(o, err));
    if (o->unplug->other_data && o->unplug->card != CARD_SAME)
        sl_misread_found(o);
    return sl_offload_write_misread(o, err);
}

/* What this machine can say of the roll, once keepers were given all that they took; then the
 * session's end goes to them as well. */
static sl_rc end_session(struct offload *o, struct sl_err *err)
{
    sl_rc same = card_unchanged(o, err);

    if (same == SL_OK && o->in->copies == NULL) {
        SL_TRY(push_on(o, true, err));
        SL_TRY(sl_holds_ask(o, err));
        SL_TRY(sl_refer_again(o, err));
        same = card_unchanged(o, err); /* that may have taken hours */
    }
    sl_offload_count(o);
    if (same == SL_OK && o->unplug != NULL)
        SL_TRY(unplug_and_read_back(o, err));
    if (same == SL_OK)
        sl_offload_say_verdict(o);
    sl_offload_close_session(o);
    sl_rc settled =
        sl_account_settle(o, same == SL_OK ? err : NULL); /* every keeper gets its end */
    SL_TRY(same);
    SL_TRY(settled);
    if (o->in->copies == NULL)
        SL_TRY(push_on(o, false, err));
    sl_sending_stop(o->sending);
    (void)sl_spool_tidy(o->spool, NULL); /* what stays is only clutter */
    sl_offload_count(o);
    sl_offload_show(o); /* how it ended, for whoever reads only the last line */
    if (o->unplug != NULL) {
        sl_sending_free(SL_TAKE(o->sending));
        sl_unplug_eject(o);
    }
    return SL_OK;
}

static void fill_numbers(const struct offload *o, struct sl_verdict *v)
{
    static const uint8_t unknown[SL_SESSION_BYTES];

    if (memcmp(o->state.first_session, unknown, sizeof unknown) != 0)
        sl_roll_number(o->state.first_session, v->number);
    v->files = o->identity.totals.files;
    v->folders = o->identity.totals.folders;
    v->bytes = o->identity.totals.bytes;
    v->clips = o->maker.clips;
    v->mhl = sl_lists_numbers(o);
    (void)snprintf(v->card_type, sizeof v->card_type, "%s", o->maker.id);
    v->packs = o->state.all_packs;
    v->parts = o->state.all_parts;
    v->resumed_bytes = o->resumed_bytes;
    v->referred_files = o->state.referred_files;
    v->referred_bytes = o->state.referred_bytes;
    v->elapsed_ms = (o->os->monotonic_ns(o->os->self) - o->start_ns) / 1000000u;
}

/* For status: who proved all that this run asked of it, as the verdict counts. A machine that may
 * only write keeps no trace of when it sent what. */
static void note_proofs(const struct offload *o)
{
    const struct sl_vault *v = o->in->vault;

    if (v->care_identity == NULL)
        return;
    const struct sl_proved_roll roll = sl_offload_proofs(o);
    for (size_t i = 0; i < v->keeper_count; i++)
        if ((roll.all >> i & 1) != 0)
            sl_proved_note(o->in->home, v, &v->keepers[i].id);
    sl_proved_roll_note(o->in->home, v, o->state.last_part, &roll, false);
}

/* A state that stays only makes the next run look at this card again. */
static void forget_state(struct offload *o)
{
    struct sl_err why = { 0 };
    char text[600];

    if (sl_state_drop(o->place, &why) == SL_OK) {
        (void)sl_spool_tidy(o->spool, NULL);
        return;
    }
    (void)snprintf(text, sizeof text, _("the key folder still lists this roll as unfinished: %s"),
                   why.text);
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
}

struct seeing { /* whoever looks on while the card is walked */
    struct offload *o;
    struct sl_maker *maker;
};

static void say_closed(const struct offload *o, const struct sl_card_item *item)
{
    char shown[300], text[360];

    (void)snprintf(text, sizeof text, _("cannot read '%s' on the card: permission denied"),
                   sl_plain(sl_card_path(item), shown, sizeof shown));
    o->in->voice->say(o->in->voice->who, SL_SAY_WARNING, text);
}

static void see(void *who, const struct sl_card_item *item)
{
    struct seeing *s = who;

    if (item->type == SL_CARD_CLOSED)
        say_closed(s->o, item);
    sl_maker_see(s->maker, item);
    sl_lists_see(s->o, item);
    sl_reports_see(s->o, item);
    sl_offload_weigh(s->o, item);
}

static sl_rc find_place(const struct sl_os *os, const struct sl_card *card,
                        struct sl_disk_card *ret, struct sl_err *err)
{
    struct sl_os_space space = { 0 };
    int fd = sl_card_fd(card);
    struct stat top; /* of all of it, where a folder of the card was named */

    if (os->disk(os->self, fd, ret->disk) != 0 || os->space(os->self, fd, &space) != 0 ||
        sl_card_top(card, &top) != 0)
        return sl_fail_errno(err,
                             _("cannot identify the card's device (is the card still inserted?)"));
    ret->unplugs = space.unplugs;
    ret->top = (struct sl_folder_id){ top.st_dev, top.st_ino };
    return SL_OK;
}

bool sl_offload_place(const struct sl_os *os, const char *path, struct sl_disk_card *ret)
{
    SL_AUTO_FREE(card) *card = NULL;

    *ret = (struct sl_disk_card){ 0 };
    return sl_card_open(os, path, &card, NULL) == SL_OK && find_place(os, card, ret, NULL) == SL_OK;
}

/* Identity, whose card it is and where lists of hashes lie, from one walk; said once. */
static sl_rc know_card(struct offload *o, struct sl_err *err)
{
    SL_AUTO_FREE(maker) *maker = NULL;
    const struct sl_card_totals *t = &o->identity.totals;
    char text[300];

    SL_TRY(find_place(o->os, o->card, &o->lies, err));
    SL_TRY(sl_maker_new(&maker, err));
    SL_TRY(sl_reports_prepare(o, err));
    struct seeing seeing = { o, maker };
    SL_TRY(sl_card_identify(o->card, &(struct sl_card_seer){ see, &seeing }, &o->identity, err));
    if (t->files == 0 && t->fillers > 0)
        return sl_fail(err, SL_E_MISSING,
                       _("the card has no clips left, but footage can still be recovered from it, "
                         "because overwriting it was interrupted\n"
                         "  to finish, run: safelight offload CARD --clear"));
    if (t->files == 0 &&
        o->in->copies ==
            NULL) /* a reader that sleeps, a card pulled out: an empty folder stands there */
        return sl_fail(err, SL_E_MISSING,
                       _("the folder has no files: is the card in the reader, and mounted there?"));
    sl_maker_tell(maker, &o->maker);
    sl_reports_know(o, maker);
    (void)snprintf(text, sizeof text, _("card: %s; clips %" PRIu64 ", files %" PRIu64 ", %s"),
                   o->maker.words, o->maker.clips, t->files, sl_amount_of(t->bytes).text);
    o->in->voice->say(o->in->voice->who, SL_SAY_INFO, text);
    return SL_OK;
}

static sl_rc journey(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    bool found = false;

    SL_TRY(know_card(o, err));
    if (o->in->unplug != NULL) {
        SL_TRY(sl_unplug_new(o, err));
        SL_TRY(sl_unplug_begin(o, err));
    }
    sl_clearing_begin(o);
    SL_TRY(sl_reader_begin(o, err));
    SL_TRY(sl_offload_resume(o, &found, err));
    SL_TRY(sl_refer_find(o, err));
    sl_show_goes_on(o);
    SL_TRY(sl_looks_at_keepers(o, found, err));
    SL_TRY(sl_unplug_want_keepers(o, err));
    sl_unplug_warn_of_home(o);
    sl_offload_tell_memory(o);
    SL_TRY(start_lanes(o, err));
    SL_TRY(draw_session(o, err));
    if (!o->state.whole) {
        SL_TRY(make_code(o, err));
        SL_TRY(make_flights(o, err));
        SL_TRY(measure_room(o, err));
        o->reader.next_part = o->state.next_part;
        SL_TRY(run_line(o, found, err));
    } else { /* only what this machine knows of it is still to be said */
        o->only_words = true;
        SL_TRY(sl_offload_open_session(o, true, err));
    }
    SL_TRY(sl_account_settle(o, err));
    SL_TRY(end_session(o, err));
    if (o->in->copies != NULL) {
        sl_copies_end(o);
        return SL_OK;
    }
    note_proofs(o);
    fill_numbers(o, v);
    const struct sl_unplugged unplugged = sl_offload_judge(o, v);
    if (o->in->unplugged != NULL)
        *o->in->unplugged = unplugged;
    sl_rc cleared = sl_clearing_end(o, v, err);
    sl_reports_give(o, v, &unplugged);
    if (!v->safe && o->in->together != NULL && o->in->together->safe)
        *o->in->left = SL_TAKE(o->place);
    if (!v->safe && cleared == SL_OK)
        return sl_fail(err, o->stopped ? SL_E_CANCELLED : SL_E_UNSAFE, "%s", v->sentence);
    if (o->in->kept != NULL)
        *o->in->kept = SL_TAKE(o->place);
    else
        forget_state(o);
    return cleared;
}

static void clear(struct offload *o)
{
    sl_sending_free(o->sending);
    sl_glances_free(o->reports.glances);
    sl_offload_drop_plans(o);
    sl_reader_clear(o);
    sl_mhl_places_clear(&o->lists.places);
    sl_pager_clear(&o->lists.pager);
    sl_secret_free(o->state.sessions);
    for (size_t i = 0; i < o->flight_count; i++) {
        sl_pack_free(o->flights[i].pack);
        free(o->flights[i].heads);
        free(o->flights[i].more);
        free(o->flights[i].stretches.at);
        sl_buf_clear(&o->flights[i].stretches.paths);
    }
    for (size_t i = 0; i < SEAL_WORKERS; i++)
        sl_aead_free(o->seals[i]);
    for (size_t i = 0; i <= CHECK_WORKERS; i++)
        sl_second_free(o->seconds[i]);
    sl_code_free(o->code);
    sl_writing_free(o->session);
    sl_spool_free(o->spool);
    sl_gate_free(o->gate);
    sl_buf_clear(&o->owed);
    sl_buf_clear(&o->checksums);
    sl_ledger_free(o->ledger);
    sl_state_place_free(o->place);
    sl_earlier_free(o->earlier);
    sl_card_free(o->card);
    sl_unplug_free(o->unplug);
    sl_wipe(o, sizeof *o); /* the card's identity, names that were left out */
    free(o);
}

static sl_rc only_look(struct offload *o, struct sl_verdict *v, struct sl_err *err)
{
    SL_TRY(know_card(o, err));
    SL_TRY(sl_looks_at_keepers(o, false, err));
    sl_offload_tell_memory(o);
    fill_numbers(o, v);
    sl_offload_judge_nothing(o, sl_looks_bytes_each(o), v);
    return SL_OK;
}

static sl_rc run(const struct sl_offload_in *in, struct sl_verdict *verdict, struct sl_err *err)
{
    struct offload *o = calloc(1, sizeof *o);

    SL_TRY(sl_have(o, err));
    o->in = in;
    o->os = in->os;
    o->lists.places = sl_mhl_places_none(&o->lists.pager);
    o->owed = sl_buf_upto(SIZE_MAX / 2);
    o->checksums = sl_buf_upto(SIZE_MAX / 2);
    o->start_ns = in->os->monotonic_ns(in->os->self);
    sl_rc rc = take_seats(o, err);
    if (rc == SL_OK)
        rc = sl_gate_new(&o->gate, err);
    if (rc == SL_OK && !in->dry_run)
        rc = sl_ledger_open(in->home, in->vault, &o->ledger, err);
    if (rc == SL_OK)
        rc = sl_card_open(in->copies != NULL ? in->copies->card_os : in->os, in->card, &o->card,
                          err);
    o->aside = sl_scratch_aside(&o->scratch, in->dry_run ? NULL : in->home, in->vault);
    o->lists.pager.aside = o->aside;
    o->lists.pager.held_most = in->low_memory ? SL_PAGER_HELD_LOW : 0;
    if (rc == SL_OK)
        sl_card_put_aside(o->card, o->aside);
    if (rc == SL_OK)
        sl_card_give(o->card, in->given, in->given_count);
    if (rc == SL_OK)
        rc = sl_card_leave_out(o->card, in->leave_out, in->leave_out_count, err);
    if (rc == SL_OK)
        rc = sl_excused_check(o, err);
    if (rc == SL_OK)
        sl_card_go_past(o->card);
    if (rc == SL_OK && in->low_memory)
        sl_card_read_less(o->card);
    if (rc == SL_OK)
        rc = in->dry_run ? only_look(o, verdict, err) : journey(o, verdict, err);
    if (rc == SL_E_CANCELLED && !in->dry_run && !o->stopped)
        rc = sl_offload_stopped(o, err);
    if (rc == SL_E_SYSTEM)
        sl_offload_see_room(o, err);
    clear(o);
    return rc;
}

sl_rc sl_offload_run(const struct sl_offload_in *in, struct sl_verdict *verdict, struct sl_err *err)
{
    *verdict = (struct sl_verdict){ 0 };
    if ((in->unplug == NULL && !in->os->proves_nothing) || in->dry_run)
        return run(in, verdict, err);
    struct sl_offload_in guided = *in;
    guided.send_all = true; /* PAGE-6: the packs of earlier rolls have no recorded checksums */
    guided.clear_ask = NULL;
    if (in->unplug != NULL) /* otherwise a later run is guided (SAFE-26) */
        SL_TRY(sl_unplug_connect(&guided, err));
    return run(&guided, verdict, err);
}
