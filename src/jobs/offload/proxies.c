/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Manages the roll of proxy clips: finds the proxies on the card, runs the offloads that store
 * them, and saves the progress so that an interrupted run can resume.
 */
#include "offload/proxies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/proxy_state.h"
#include "journal/load.h"
#include "keeper/keeper.h"
#include "net/net.h"
#include "offload/proxies_internal.h"
#include "transfer/spool.h"

/* ---- what is remembered ---- */

#define NOTE_VERSION 1u

struct note { /* on this machine only; a hash of each finished clip's path and length follows */
    uint32_t version, ended;
    struct sl_roll_chain chain;
};

static uint64_t hash_of(const struct sl_clip *c)
{
    const struct sl_view both[] = { sl_view_of(c->path),
                                    { (const uint8_t *)&c->bytes, sizeof c->bytes } };
    uint8_t hash[SL_SHA256_BYTES];
    uint64_t ret = 0;

    sl_sha256_of_pieces(both, 2, hash);
    memcpy(&ret, hash, sizeof ret);
    return ret;
}

static sl_rc save_note(struct sl_small *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_GROWN_BYTES_MAX);
    struct note note;

    memset(&note, 0, sizeof note); /* what stands between its fields, too */
    note.version = NOTE_VERSION;
    note.ended = s->ended;
    note.chain = s->chain;
    SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)&note, sizeof note }, err));
    for (size_t i = 0; i < s->clips.count; i++) {
        const uint64_t hash = hash_of(&s->clips.at[i]);
        if (s->done[i])
            SL_TRY(sl_buf_put(&text, (struct sl_view){ (const uint8_t *)&hash, sizeof hash }, err));
    }
    return sl_grown_put(s->in.home, s->in.vault, s->identity,
                        &s->in.vault->lockers[s->in.locker].id, s->roll, sl_buf_view(&text), err);
}

static void tidy_spool(const struct sl_small *s)
{
    SL_AUTO_FREE(spool) *spool = NULL;

    if (sl_spool_open(s->in.home, s->in.vault, &spool, NULL) == SL_OK)
        (void)sl_spool_tidy(spool, NULL); /* what stays is only clutter */
}

/* In this order, a run that is killed finds the note or the state, and sends nothing twice. */
sl_rc sl_small_note(struct sl_small *s, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *state = SL_TAKE(s->state);

    SL_TRY(save_note(s, err));
    if (state != NULL)
        SL_TRY(sl_state_drop(state, err));
    tidy_spool(s);
    return SL_OK;
}

static void recall(struct sl_small *s)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_GROWN_BYTES_MAX);
    struct note note;

    if (sl_grown_get(s->in.home, s->in.vault, s->identity, &s->in.vault->lockers[s->in.locker].id,
                     s->roll, &text, NULL) != SL_OK ||
        text.len < sizeof note)
        return;
    memcpy(&note, text.at, sizeof note);
    if (note.version != NOTE_VERSION)
        return;
    s->chain = note.chain;
    s->ended = note.ended != 0;
    for (size_t i = 0, at = sizeof note; i < s->clips.count; i++) { /* they stand in this order */
        const uint64_t hash = hash_of(&s->clips.at[i]);
        s->done[i] = at + sizeof hash <= text.len && memcmp(text.at + at, &hash, sizeof hash) == 0;
        at += s->done[i] ? sizeof hash : 0;
        if (s->done[i] && !s->ended && s->clips.at[i].as != NULL)
            s->before[s->before_count++] = s->clips.at[i].as;
    }
}

/* ---- the card ---- */

/* Out of this machine's reach, by its address: nobody is called for it. */
static bool is_far(const struct sl_vault *v, const struct sl_keeper_info *k)
{
    const struct sl_keeper_kind *kind = NULL;
    struct sl_url url;

    return sl_keeper_kind_of(k->url, &kind, NULL) == SL_OK && strcmp(kind->scheme, "dir") != 0 &&
           sl_url_read(k->url, &url, NULL) == SL_OK &&
           (!sl_url_is_loopback(&url) || v->net.proxy[0] != '\0');
}

static bool has_far(const struct sl_offload_in *in)
{
    for (size_t i = 0; i < in->vault->keeper_count; i++)
        if ((in->without >> i & 1) == 0 && is_far(in->vault, &in->vault->keepers[i]))
            return true;
    return false;
}

static sl_rc see_card(struct sl_small *s, const struct sl_offload_in *in, struct sl_err *err)
{
    SL_AUTO_FREE(clips_seen) *seen = NULL;
    struct sl_card_identity identity;

    SL_TRY(sl_clips_seen_new(&seen, err));
    SL_TRY(sl_card_open(in->os, in->card, &s->card, err));
    SL_TRY(sl_card_leave_out(s->card, in->leave_out, in->leave_out_count, err));
    sl_card_go_past(s->card);
    SL_TRY(sl_card_identify(s->card, &(struct sl_card_seer){ sl_clips_see, seen }, &identity, err));
    memcpy(s->identity, identity.card, sizeof s->identity);
    SL_TRY(sl_clips_find(seen, &s->clips, err));
    s->done = calloc(s->clips.count + 1, sizeof *s->done);
    s->before = calloc(s->clips.count + 1, sizeof *s->before);
    return s->done != NULL && s->before != NULL ? SL_OK : sl_fail_memory(err);
}

static void count(struct sl_small *s)
{
    for (size_t i = 0; i < s->clips.count; i++) {
        const struct sl_clip *c = &s->clips.at[i];
        s->by_camera += c->copy != NULL && c->as != NULL ? 1 : 0;
        s->missing += c->copy == NULL && !s->done[i] ? 1 : 0;
    }
}

static void say(const struct sl_small *s, enum sl_level level, const char *text)
{
    s->voice->say(s->voice->who, level, text);
}

static void tell(const struct sl_small *s)
{
    char text[200];

    if (s->by_camera > 0 && s->chain.next_part == 0) {
        (void)snprintf(text, sizeof text,
                       _("proxy clips: the camera wrote %zu for %zu clips; they are sent first"),
                       s->by_camera, s->clips.count);
        say(s, SL_SAY_INFO, text);
    }
    if (s->makes && s->missing > 0) {
        (void)snprintf(
            text, sizeof text,
            _("missing proxy clips: %zu; they will be generated after the card has been read"),
            s->missing);
        say(s, SL_SAY_INFO, text);
    }
}

/* ---- the voice of its runs ---- */

static bool quiet_stopped(void *who)
{
    const struct sl_small *s = who;

    return !s->finishes && s->voice->stopped != NULL && s->voice->stopped(s->voice->who);
}

static void quiet_say(void *who, enum sl_level level, const char *text)
{
    (void)who;
    (void)level;
    (void)text;
}

static void quiet_progress(void *who, const struct sl_progress *p)
{
    const struct sl_small *s = who;

    if (s->voice->progress != NULL && !s->finishes)
        s->voice->progress(s->voice->who, p);
}

/* ---- from the outside ---- */

static sl_rc name_roll(struct sl_small *s, const struct sl_offload_in *in, struct sl_err *err)
{
    int len = snprintf(s->roll, sizeof s->roll, "%s" SL_PROXIES_END, in->roll);

    return len > 0 && (size_t)len < sizeof s->roll
               ? SL_OK
               : sl_fail(err, SL_E_USAGE,
                         _("the roll name '%s' is too long for proxy clips: they are stored in a "
                           "roll whose name adds '%s' to it, and the limit is %u bytes"),
                         in->roll, SL_PROXIES_END, SL_ALIAS_MAX);
}

/* All but what a roll of small copies has no part in. */
static void take_over(struct sl_small *s, const struct sl_offload_in *in)
{
    s->in = *in;
    s->voice = in->voice;
    s->quiet = (struct sl_reporter){ s, quiet_stopped, quiet_say, quiet_progress };
    s->held_as = in->roll;
    s->in.voice = &s->quiet;
    s->in.roll = s->roll;
    s->in.own = false;
    s->in.mhl = (struct sl_mhl_wish){ 0 };
    s->in.report = (struct sl_report_wish){ 0 };
    s->in.taker = NULL;
    s->in.doubt = NULL;
    s->in.send_all = true; /* to look for what earlier rolls have of them takes longer */
    s->in.leave_out = s->in.deleted = NULL;
    s->in.leave_out_count = s->in.deleted_count = 0;
    s->in.mates = NULL;
    s->in.mate_count = 0;
    s->in.together = NULL;
    s->in.left = s->in.kept = NULL;
    s->in.clears = NULL;
    s->in.clear_ask = NULL;
}

sl_rc sl_small_new(const struct sl_offload_in *in, bool makes, struct sl_small **ret,
                   struct sl_err *err)
{
    SL_AUTO_FREE(small) *s = NULL;
    struct sl_err why = { 0 };

    *ret = NULL;
    if (!makes && (in->own || !has_far(in))) /* a person's own folder has their own order */
        return SL_OK;
    s = calloc(1, sizeof *s);
    SL_TRY(sl_have(s, err));
    s->makes = makes;
    sl_rc named = name_roll(s, in, &why);
    if (named != SL_OK && makes)
        return sl_fail(err, named, "%s", why.text);
    take_over(s, in);
    if (see_card(s, in, NULL) != SL_OK) /* its offload says why, or that it can be read now */
        return SL_OK;
    if (named == SL_OK && !in->dry_run)
        recall(s);
    count(s);
    bool grows = s->chain.next_part > 0 && !s->ended; /* since a run that was killed */
    if (s->by_camera == 0 && !grows && (!makes || s->clips.count == 0))
        return SL_OK;
    if (named != SL_OK) {
        say(s, SL_SAY_WARNING, why.text);
        return SL_OK;
    }
    tell(s);
    sl_card_free(SL_TAKE(s->card)); /* whoever clears the card unmounts it */
    if (!in->dry_run)
        *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_small_free(struct sl_small *s)
{
    if (s == NULL)
        return;
    sl_state_place_free(s->state);
    sl_clips_clear(&s->clips);
    free(s->done);
    free(s->before);
    sl_card_free(s->card);
    sl_wipe(s, sizeof *s);
    free(s);
}

sl_rc sl_small_write(struct sl_small *s, const struct sl_picked_file *files, size_t count,
                     bool grows, struct sl_err *err)
{
    SL_AUTO_FREE(picked) *card = NULL;
    struct timespec now = { 0 };

    if (s->ended) { /* after a run that somebody stopped: the rest is another roll */
        s->chain = (struct sl_roll_chain){ 0 };
        s->ended = false;
        s->before_count = 0;
    }
    (void)s->in.os->clock(s->in.os->self, &now);
    /* The card may have been taken out: what was made needs it no more. */
    bool needs_card = count > 0 && files[0].from != NULL;
    SL_TRY(sl_picked_new(s->in.os, needs_card ? s->in.card : "/", files, count, now.tv_sec, &card,
                         err));
    struct sl_offload_copies copies = { sl_picked_os(card), &s->chain,       grows,
                                        s->before,          s->before_count, &s->state };
    struct sl_verdict *unused = calloc(1, sizeof *unused);
    SL_TRY(sl_have(unused, err));
    s->in.copies = &copies;
    sl_rc rc = sl_offload_run(&s->in, unused, err);
    s->in.copies = NULL;
    free(unused);
    SL_TRY(rc);
    s->ended = !grows;
    for (size_t i = 0; i < count; i++)
        s->before[s->before_count++] = files[i].as;
    return SL_OK;
}

static sl_rc write_first(struct sl_small *s, struct sl_err *err)
{
    struct sl_picked_file *files = calloc(s->by_camera, sizeof *files);
    size_t many = 0;

    SL_TRY(sl_have(files, err));
    for (size_t i = 0; i < s->clips.count; i++) {
        const struct sl_clip *c = &s->clips.at[i];
        if (c->copy != NULL && c->as != NULL)
            files[many++] = (struct sl_picked_file){ .as = c->as, .from = c->copy };
    }
    sl_rc rc = sl_small_write(s, files, many, s->makes && s->missing > 0, err);
    free(files);
    SL_TRY(rc);
    for (size_t i = 0; i < s->clips.count; i++)
        s->done[i] |= s->clips.at[i].copy != NULL;
    sl_journal_free(SL_TAKE(*s->in.journal)); /* the next one knows of them, and so will the card */
    return sl_small_note(s, err);
}

void sl_small_first(struct sl_small *s)
{
    struct sl_err why = { 0 };
    char text[600];

    /* An earlier run may have written them, and was killed, or its card is not safe yet. */
    if (s->by_camera == 0 || s->chain.next_part > 0)
        return;
    sl_rc rc = write_first(s, &why);
    if (rc == SL_OK || rc == SL_E_CANCELLED)
        return;
    (void)snprintf(text, sizeof text, _("the proxy clips could not be sent first: %s"), why.text);
    say(s, SL_SAY_WARNING, text);
}

void sl_small_end(struct sl_small *s, bool held)
{
    unsigned dropped = 0;
    bool all = true;

    for (size_t i = 0; i < s->clips.count; i++)
        all &= s->done[i] || !s->makes;
    s->finishes = true;
    if (held && s->chain.next_part > 0 && !s->ended &&
        sl_small_write(s, NULL, 0, false, NULL) == SL_OK)
        (void)sl_small_note(s, NULL);
    if (held) /* of a run that was killed while it wrote copies: nobody can go on with it */
        (void)sl_state_forget(s->in.home, s->in.vault, s->roll, false, &dropped, NULL);
    s->complete = held && all;
}

void sl_small_forget(struct sl_small *s, bool retire)
{
    const struct sl_id *locker = &s->in.vault->lockers[s->in.locker].id;

    if (!s->complete)
        return;
    if (!retire ||
        sl_grown_retire(s->in.home, s->in.vault, s->identity, locker, s->roll, NULL) != SL_OK)
        (void)sl_grown_drop(s->in.home, s->in.vault, s->identity, locker, s->roll, NULL);
}
