/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Writes a short session of control entries, commits it to the spool in one step, and sends it to
 * the keepers.
 */
#include "context/entry_writer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "home/lost_keepers.h"
#include "journal/bundle.h"
#include "journal/mail.h"
#include "journal/remembered.h"
#include "transfer/put.h"
#include "transfer/timeouts.h"

#define TOGETHER_MAX 256u /* slips in memory: 16 MiB; of more, only whole entries go together */

struct said { /* one entry, as each keeper of the session gets it */
    struct sl_object names[SL_KEEPERS_MAX];
    struct sl_id group;
    uint8_t *slips;  /* until they are durable; then NULL */
    uint32_t absent; /* keepers for which a forwarded entry has no copy */
};

struct sl_scribe {
    struct sl *sl;
    struct sl_home *home;         /* borrowed */
    const struct sl_vault *vault; /* borrowed */
    struct sl_way way;
    struct sl_spool *spool;
    struct sl_writing *writing;
    struct said *said;
    size_t count, room;
    size_t kept;      /* entries that are durable */
    uint32_t refused; /* seats where this person may not write: others carry it on */
    struct sl_err refusal;
    bool by_mail;                /* no keeper is reachable, and the entries go into a reply file */
    struct sl_entry_set written; /* remembered once a keeper has them */
    struct sl_buf bundle;        /* of a testimony or a recovery record */
    struct sl_view pieces;       /* of that bundle, still to be written */
};

void sl_scribe_free(struct sl_scribe *b)
{
    if (b == NULL)
        return;
    sl_spool_free(b->spool);
    sl_writing_free(b->writing);
    for (size_t i = b->kept; i < b->count; i++)
        free(b->said[i].slips);
    free(b->said);
    sl_entry_set_clear(&b->written);
    sl_buf_clear(&b->bundle);
    free(b);
}

void sl_scribe_session(const struct sl_scribe *b, uint8_t ret[SL_SIGN_PUBLIC_BYTES])
{
    memcpy(ret, b->writing->session.session, SL_SIGN_PUBLIC_BYTES);
}

const struct sl_entry_set *sl_scribe_written(const struct sl_scribe *b)
{
    return &b->written;
}

/* For every member, and without a body besides. */
static sl_rc say_care(struct sl_scribe *b, uint32_t kind, const struct sl_buf *care,
                      struct sl_err *err)
{
    const struct sl_saying says = { .kind = kind, .care = sl_buf_view(care) };

    return sl_scribe_say(b, &says, err);
}

static sl_rc say_opened(struct sl_scribe *b, enum sl_role role, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_opened opened = { .role = role };

    SL_TRY(sl_opened_write(&opened, &body, err));
    return say_care(b, SL_ENTRY_OPENED, &body, err);
}

/* BUNDLE-4 */
static sl_rc open_with_bundle(struct sl_scribe *b, struct sl_err *err)
{
    const struct sl_vault *v = b->vault;
    const struct sl_reporter voice = sl_vault_reporter(b->sl);
    const struct sl_bundle_in from = { b->home, v, &voice, .lockers = v->lockers,
                                       .locker_count = v->locker_count };

    b->bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    SL_TRY(sl_bundle_own(&from, &b->bundle, err));
    b->pieces = sl_buf_view(&b->bundle);
    return say_opened(b, v->role, err);
}

static sl_rc open_scribe(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                         const struct sl_journal *j, const struct sl_name_key *names,
                         struct sl_scribe **ret, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = calloc(1, sizeof *b);
    struct sl_head heads[SL_HEADS_MAX];
    size_t count = 0;

    SL_TRY(sl_have(b, err));
    if (j != NULL && v->role == SL_ROLE_MAKER && sl_vault_is_revoked(v, j))
        return sl_fail(err, SL_E_REFUSED,
                       _("the trustees have appointed a new administrator, who revoked this key "
                         "folder's key: nobody would trust its entries"));
    b->sl = sl;
    b->home = home;
    b->vault = v;
    b->by_mail = j != NULL && sl_journal_is_mail(j);
    SL_TRY(sl_spool_open(home, v, &b->spool, err));
    SL_TRY(sl_writing_new_named(sl_os_of(sl), v, names, &b->writing, err));
    if (j != NULL) {
        SL_TRY(sl_journal_heads(j, heads, &count, err));
        SL_TRY(sl_writing_saw(b->writing, heads, count, err));
    }
    *ret = SL_TAKE(b);
    return SL_OK;
}

sl_rc sl_scribe_open(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                     const struct sl_journal *j, bool founding, struct sl_scribe **ret,
                     struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(open_scribe(sl, home, v, j, NULL, &b, err));
    if (!founding)
        SL_TRY(say_opened(b, v->role, err));
    *ret = SL_TAKE(b);
    return SL_OK;
}

sl_rc sl_scribe_open_named(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                           const struct sl_journal *j, const struct sl_name_key *names,
                           struct sl_scribe **ret, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(open_scribe(sl, home, v, j, names, &b, err));
    SL_TRY(open_with_bundle(b, err));
    *ret = SL_TAKE(b);
    return SL_OK;
}

sl_rc sl_scribe_open_by_day(struct sl *sl, struct sl_home *home, const struct sl_vault *v,
                            const struct sl_journal *j, struct sl_scribe **ret, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(open_scribe(sl, home, v, j, NULL, &b, err));
    b->writing->by_day = true;
    SL_TRY(open_with_bundle(b, err));
    *ret = SL_TAKE(b);
    return SL_OK;
}

/* All that was said since the last time, in one step. */
static sl_rc keep_together(struct sl_scribe *b, struct sl_err *err)
{
    size_t keepers = b->vault->keeper_count, count = 0;
    struct sl_spool_slip *slips = calloc((b->count - b->kept) * keepers + 1, sizeof *slips);

    SL_TRY(sl_have(slips, err));
    for (size_t i = b->kept; i < b->count; i++)
        for (size_t k = 0; k < keepers; k++)
            if (!sl_vault_lost(b->vault, k) && (b->said[i].absent >> k & 1) == 0)
                slips[count++] = (struct sl_spool_slip){ b->vault->keepers[k].id, b->said[i].group,
                                                         b->said[i].names[k],
                                                         b->said[i].slips + k * SL_SLIP_BYTES };
    sl_rc rc = sl_spool_put_together(b->spool, slips, count, err);
    free(slips);
    for (; rc == SL_OK && b->kept < b->count; b->kept++)
        free(SL_TAKE(b->said[b->kept].slips));
    return rc;
}

sl_rc sl_scribe_forward(struct sl_scribe *b, struct sl_entry_out *entry, uint32_t absent,
                        struct sl_err *err)
{
    void *at = b->said;

    SL_TRY(sl_grow(&at, b->count, &b->room, sizeof *b->said, err));
    b->said = at;
    struct said *s = &b->said[b->count++];
    memcpy(s->names, entry->names, sizeof s->names);
    sl_id_draw(&s->group);
    s->slips = SL_TAKE(entry->slips);
    s->absent = absent;
    return (b->count - b->kept) * entry->count < TOGETHER_MAX ? SL_OK : keep_together(b, err);
}

sl_rc sl_scribe_commit(struct sl_scribe *b, struct sl_err *err)
{
    return b->kept < b->count ? keep_together(b, err) : SL_OK;
}

static sl_rc keep(struct sl_scribe *b, const struct sl_entry_in *in, struct sl_err *err)
{
    SL_AUTO_CLEAR(entry_out) out = { 0 };

    SL_TRY(sl_writing_entry(b->writing, in, &out, err));
    if (b->vault->care_identity != NULL)
        SL_TRY(sl_remember_collect(b->vault, out.slips, &b->written, err));
    return sl_scribe_forward(b, &out, 0, err);
}

sl_rc sl_scribe_say_salted(struct sl_scribe *b, uint32_t kind, struct sl_view salted,
                           const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err)
{
    struct sl_entry_in in = { .kind = kind, .care_body = salted };

    memcpy(in.care_hash, hash, sizeof in.care_hash);
    return keep(b, &in, err);
}

sl_rc sl_scribe_say(struct sl_scribe *b, const struct sl_saying *s, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(SL_SLIP_BYTES), salted = sl_buf_upto(SL_SLIP_BYTES);
    struct sl_entry_in in = { .kind = s->kind, .file_key = s->file_key };

    if (s->kind == SL_ENTRY_OPENED)
        (void)sl_bundle_attach(&b->pieces, &in);
    if (s->body.len > 0) {
        SL_TRY(sl_body_seal(s->body, s->to, s->to_count, &sealed, in.body_hash, err));
        in.sealed_body = sl_buf_view(&sealed);
    }
    if (s->care.len > 0) {
        SL_TRY(sl_care_body_write(s->care, &salted, in.care_hash, err));
        if (s->care_salt != NULL) {
            memcpy(salted.at, s->care_salt, SL_SALT_BYTES);
            sl_sha256_of(sl_buf_view(&salted), in.care_hash);
        }
        in.care_body = sl_buf_view(&salted);
    }
    return keep(b, &in, err);
}

sl_rc sl_scribe_say_author(struct sl_scribe *b, const uint8_t key[SL_SIGN_PUBLIC_BYTES],
                           enum sl_role role, const char *alias, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_author author = { .role = role };

    memcpy(author.key, key, sizeof author.key);
    (void)snprintf(author.alias, sizeof author.alias, "%s", alias);
    SL_TRY(sl_author_write(&author, &body, err));
    return say_care(b, SL_ENTRY_AUTHOR, &body, err);
}

sl_rc sl_scribe_close(struct sl_scribe *b, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_closed closed = { 0 };

    for (struct sl_entry_in in = { .kind = SL_ENTRY_BUNDLE }; sl_bundle_attach(&b->pieces, &in);)
        SL_TRY(keep(b, &in, err));
    SL_TRY(sl_closed_write(&closed, &body, err));
    SL_TRY(say_care(b, SL_ENTRY_CLOSED, &body, err));
    return keep_together(b, err);
}

static sl_rc expect_all(const struct sl_scribe *b, size_t seat, struct sl_keeper *k,
                        struct sl_err *err)
{
    struct sl_object *names = calloc(b->count + 1, sizeof *names);

    SL_TRY(sl_have(names, err));
    for (size_t i = 0; i < b->count; i++)
        names[i] = b->said[i].names[seat];
    sl_rc rc = sl_keeper_expect(k, names, b->count, err);
    free(names);
    return rc;
}

/* Seat i of a session is keeper i of the vault. Each has a spool's handle and memory of its own. */
static sl_rc send_to(void *who, size_t seat, unsigned hand, struct sl_err *err)
{
    struct sl_scribe *b = who;
    SL_AUTO_FREE(keeper) *k = NULL;
    SL_AUTO_FREE(spool) *spool = NULL;
    struct sl_push_room *room = sl_push_room_new();
    enum sl_held held;

    (void)hand;
    if (room == NULL)
        return sl_fail(err, SL_E_SYSTEM, _("out of memory: cannot allocate %zu bytes"),
                       sizeof *room);
    sl_rc rc = sl_way_reach(&b->way, seat, &k, err);
    if (rc == SL_OK)
        rc = sl_spool_share(b->spool, &spool, err);
    if (rc == SL_OK) {
        k->says = true;
        rc = expect_all(b, seat, k, err);
    }
    for (size_t i = 0; i < b->count && rc == SL_OK; i++)
        rc = sl_push(spool, k, &b->vault->keepers[seat].id, &b->said[i].names[seat], room, &held,
                     err);
    free(room);
    return rc;
}

void sl_scribe_tell_away(const struct sl *sl, const struct sl_vault *v, size_t place,
                         const struct sl_err *why)
{
    sl_tell(sl, SL_SAY_WARNING,
            _("keeper '%s': %s\n"
              "  its data is waiting in the spool; send it later with: safelight send"),
            v->keepers[place].alias, why->text);
}

/* All side by side; folders at hand in their order, for none of them keeps anybody waiting. Returns
 * whether one keeper took everything. */
static bool send_all(struct sl_scribe *b)
{
    bool waits = false, stored = false;
    struct sl_asking_all all = { .hands = 1, .at_once = 1, .ask = send_to, .who = b };
    struct sl_answers answers;

    for (size_t i = 0; i < b->vault->keeper_count; i++) {
        if (sl_vault_lost(b->vault, i))
            continue;
        all.places |= 1u << i;
        if (sl_keeper_is_dialled(b->vault->keepers[i].url))
            all.at_once = SL_KEEPERS_MAX;
    }
    sl_way_each(&b->way, &all, &answers);
    for (size_t i = 0; i < b->vault->keeper_count; i++) {
        sl_rc rc = answers.rc[i];
        stored |= rc == SL_OK && !sl_vault_lost(b->vault, i);
        if (rc == SL_OK || rc == SL_E_CANCELLED || sl_vault_lost(b->vault, i))
            continue;
        if (rc != SL_E_RETRY && b->vault->role != SL_ROLE_MAKER) {
            b->refused |= 1u << i;
            b->refusal = answers.why[i];
            continue;
        }
        sl_scribe_tell_away(b->sl, b->vault, i, &answers.why[i]);
        waits = true;
    }
    if (waits)
        sl_spool_warn_memory(b->home, b->vault, b->way.voice);
    return stored;
}

sl_rc sl_scribe_send(struct sl_scribe *b, struct sl_err *err)
{
    struct sl_reporter voice = sl_vault_reporter(b->sl);

    SL_TRY(sl_spool_take(b->spool, err));
    sl_way_begin(&b->way, sl_os_of(b->sl), b->vault, SL_PATIENCE_ANSWER);
    b->way.voice = &voice;
    if (!b->by_mail && send_all(b))
        sl_remember_own(b->home, b->vault, &b->written, &voice);
    sl_way_clear(&b->way);
    struct sl_err why = { 0 };
    if (sl_spool_settle(b->spool, &why) != SL_OK) /* it waits as it lies */
        sl_tell(b->sl, SL_SAY_WARNING, "%s", why.text);
    SL_TRY(sl_go_on(b->sl, err));
    if (sl_spool_tidy(b->spool, &why) != SL_OK)
        sl_tell(b->sl, SL_SAY_WARNING, "%s", why.text);
    return SL_OK;
}

/* Whether one keeper has it; then it waits no longer for those that refuse it. */
static bool has_arrived(struct sl_scribe *b, const struct said *s)
{
    const struct sl_keeper_info *keepers = b->vault->keepers;
    const struct sl_id none = { { 0 } };
    size_t waits = 0, count = b->vault->keeper_count;

    for (size_t i = 0; i < count; i++)
        waits += sl_vault_lost(b->vault, i) || (s->absent >> i & 1) != 0 ||
                 sl_spool_has(b->spool, &keepers[i].id, false, &s->names[i]);
    for (size_t i = 0; i < count && waits < count; i++)
        if ((b->refused >> i & 1) != 0) /* else the next command does */
            (void)sl_spool_leave(b->spool, SL_HELD_LACKS, &none, &keepers[i].id, &s->names[i],
                                 NULL);
    return waits < count;
}

sl_rc sl_scribe_waits(const char *why, struct sl_err *err)
{
    return sl_fail(err, SL_E_RETRY,
                   _("this has not reached any keeper yet%s%.*s\n"
                     "  the journal entry is saved here, and the next command will send it; or "
                     "run: safelight send"),
                   why[0] != '\0' ? ": " : "", (int)strcspn(why, "\n"), why);
}

sl_rc sl_scribe_arrived(struct sl_scribe *b, struct sl_err *err)
{
    if (b->by_mail) {
        (void)sl_fail(err, SL_E_RETRY,
                      _("this is saved in your key folder, but nobody else has it yet\n"
                        "  when you have finished, write a reply file and send it back: safelight "
                        "mail reply --out FILE"));
        return sl_fail_kind(err, SL_E_RETRY, "mail-reply-due");
    }
    for (size_t i = 0; i < b->count; i++) {
        if (has_arrived(b, &b->said[i]))
            continue;
        return sl_scribe_waits(b->refusal.text, err);
    }
    return SL_OK;
}

sl_rc sl_scribe_once(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                     const struct sl_saying *says, size_t count, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;

    SL_TRY(sl_scribe_open(sl, o->home, o->vault, j, false, &b, err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(sl_scribe_say(b, &says[i], err));
    SL_TRY(sl_scribe_close(b, err));
    SL_TRY(sl_scribe_send(b, err));
    return sl_scribe_arrived(b, err);
}

sl_rc sl_scribe_announce(struct sl *sl, struct sl_vault_open *o, const struct sl_journal *j,
                         struct sl_vault *machine, const char *alias, struct sl_err *err)
{
    SL_AUTO_FREE(scribe) *b = NULL;
    uint8_t key[SL_SIGN_PUBLIC_BYTES];

    sl_sign_key_public(&machine->sign, key);
    SL_TRY(sl_scribe_open(sl, o->home, o->vault, j, false, &b, err));
    SL_TRY(sl_scribe_say_author(b, key, SL_ROLE_CAPTURE, alias, err));
    SL_TRY(sl_scribe_close(b, err));
    SL_TRY(sl_scribe_send(b, err));
    const struct sl_bundle_in from = { o->home, o->vault, &o->voice, .unsent = &b->written };
    return sl_bundle_give(&from, machine, err);
}
