/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and locks the state files of offloads. A file holds "SLSTATE1", 24 random bytes, 8
 * bytes that identify its roll to a holder of the state key, the encrypted state with its tag, and
 * the stored entries (64 KiB each, already encrypted to the journal key). Every write derives a new
 * key: HKDF of the state key, salted with the card's identity, over those 32 bytes.
 */
#include "home/state.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/hex.h"
#include "base/message.h"
#include "crypto/aead.h"
#include "home/state_slot.h"

#define OWED_ROOM  (512u << 20)
#define LOCK_TRIES 16u

static const uint8_t MAGIC[MAGIC_BYTES] = { 'S', 'L', 'S', 'T', 'A', 'T', 'E', '1' };

/* The lock's file goes with the state: removed while the lock is held, so whoever locks it later
 * sees that it has no name any more (sl_state_place_lock). */
void sl_state_place_leave(struct sl_state_place *p)
{
    uint64_t bytes = 0;

    if (p->lock.fd >= 0 && sl_shelf_bytes(p->shelf, p->file, &bytes, NULL) == SL_E_MISSING)
        (void)p->os->unlinkat(p->os->self, sl_shelf_dir(p->shelf), p->lock_file, 0);
    sl_fd_clear(&p->lock);
}

void sl_state_place_free(struct sl_state_place *p)
{
    if (p == NULL)
        return;
    sl_state_place_leave(p);
    sl_shelf_free(p->shelf);
    sl_wipe(p->card, sizeof p->card);
    free(p);
}

/* ---- names ---- */

/* The first half of a name is of the roll and the state key alone, so that a roll can be forgotten
 * without its card. Who has the state key can try names of rolls on it, and nothing else. */
void sl_state_name_prefix(const struct sl_state_key *key, const char *roll, char ret[ROLL_HEX])
{
    uint8_t info[32 + SL_ALIAS_MAX + 1] = "safelight/1 state of roll", tag[ROLL_BYTES];
    size_t front = strlen((const char *)info) + 1, len = strnlen(roll, SL_ALIAS_MAX);

    memcpy(info + front, roll, len);
    sl_hkdf_sha256(sl_secret_expose(key->bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, front + len }, tag, sizeof tag);
    sl_hex_write((struct sl_view){ tag, sizeof tag }, ret);
    ret[ROLL_HEX - 1] = '\0';
}

static sl_rc name_place(struct sl_state_place *p, const struct sl_id *locker, const char *roll,
                        unsigned slot, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(256);
    struct sl_id name;
    uint8_t number = (uint8_t)slot;
    const char *what = "safelight/1 state name";

    SL_TRY(sl_buf_put(&info, sl_view_of(what), err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ &number, 1 }, err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ locker->bytes, sizeof locker->bytes }, err));
    SL_TRY(sl_buf_put(&info, sl_view_of(roll), err));
    sl_hkdf_sha256(sl_secret_expose(p->key.bytes), (struct sl_view){ p->card, sizeof p->card },
                   sl_buf_view(&info), name.bytes, sizeof name.bytes);
    char hex[SL_FOLDER_TEXT], front[ROLL_HEX];
    sl_id_text(&name, hex);
    sl_state_name_prefix(&p->key, roll, front);
    (void)snprintf(p->file, sizeof p->file, "%s-%s.state", front, hex);
    (void)snprintf(p->lock_file, sizeof p->lock_file, "%s-%s.lock", front, hex);
    (void)snprintf(p->retired_file, sizeof p->retired_file, "%s" STATE_RETIRED, hex);
    return SL_OK;
}

/* So that a state that does not open without its card can be held against a roll of the journal. */
void sl_state_roll_tag(const struct sl_state_key *key, const struct sl_id *roll,
                       uint8_t ret[OWN_BYTES])
{
    uint8_t info[32 + SL_ID_BYTES] = "safelight/1 roll of a state";

    memcpy(info + 32, roll->bytes, SL_ID_BYTES);
    sl_hkdf_sha256(sl_secret_expose(key->bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, sizeof info }, ret, OWN_BYTES);
}

/* ---- the sealed piece ---- */

/* What seals and opens the file that begins with `mark`. */
static sl_rc keyed(const struct sl_state_place *p, const uint8_t mark[MARK_BYTES],
                   struct sl_aead **ret, struct sl_err *err)
{
    uint8_t info[18 + FRESH_BYTES] = "safelight/1 state", key[SL_AEAD_KEY_BYTES];

    SL_TRY(sl_aead_new(ret, err));
    memcpy(info + 18, mark + MAGIC_BYTES, FRESH_BYTES);
    sl_hkdf_sha256(sl_secret_expose(p->key.bytes), (struct sl_view){ p->card, sizeof p->card },
                   (struct sl_view){ info, sizeof info }, key, sizeof key);
    sl_aead_key(*ret, key);
    sl_wipe(key, sizeof key);
    return SL_OK;
}

sl_rc sl_state_read_mark(const struct sl_state_place *p, uint8_t ret[MARK_BYTES],
                         struct sl_err *err)
{
    uint64_t bytes = 0;
    struct sl_fd file = { p->os, -1 };
    struct sl_err why = { 0 };

    memset(ret, 0, MARK_BYTES);
    sl_rc rc = sl_shelf_open(p->shelf, p->file, 0, &bytes, &file.fd, &why);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);
    ssize_t got = sl_os_pread_all(p->os, file.fd, ret, MARK_BYTES, 0);
    rc = got < 0 ? sl_fail_errno(err, _("cannot read the key folder")) : SL_OK;
    sl_fd_clear(&file);
    return rc;
}

/* Where an older copy of the home was put back beneath a running offload, what waited in the spool
 * is gone, and a new state would say that it is there. The old one knows of nothing that is not. */
static sl_rc same_home(const struct sl_state_place *p, struct sl_err *err)
{
    uint8_t mark[MARK_BYTES];

    SL_TRY(sl_state_read_mark(p, mark, err));
    if (memcmp(mark, p->mark, sizeof mark) != 0)
        return sl_fail(
            err, SL_E_SYSTEM,
            _("the key folder has changed during this offload: was it replaced by an older copy?\n"
              "  do not format the card; run the same offload again"));
    return SL_OK;
}

static const uint8_t NONCE[SL_AEAD_NONCE_BYTES]; /* zero: the key is drawn for one message */

sl_rc sl_state_save(struct sl_state_place *p, const struct sl_roll_state *state,
                    const struct sl_waiting_slip *slips, size_t slip_count, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    SL_AUTO_FREE(aead) *seal = NULL;
    struct sl_view pieces[SL_KEEPERS_MAX + 1];
    uint8_t front[FRONT_BYTES], *sealed = front + MARK_BYTES;

    SL_TRY(same_home(p, err));
    SL_TRY(sl_state_write(state, slips, slip_count, &plain, err));
    memcpy(front, MAGIC, MAGIC_BYTES);
    sl_random(front + MAGIC_BYTES, FRESH_BYTES - OWN_BYTES);
    sl_state_roll_tag(&p->key, &state->roll, front + MARK_BYTES - OWN_BYTES);
    SL_TRY(keyed(p, front, &seal, err));
    sl_aead_seal(seal, NONCE, (struct sl_view){ 0 }, sl_secret_expose(plain).at, STATE_PLAIN_BYTES,
                 sealed, sealed + STATE_PLAIN_BYTES);
    pieces[0] = (struct sl_view){ front, sizeof front };
    for (size_t i = 0; i < slip_count; i++)
        pieces[i + 1] = (struct sl_view){ slips[i].bytes, SL_SLIP_BYTES };
    sl_rc rc = sl_shelf_replace(p->shelf, p->file, pieces, slip_count + 1, err);
    SL_TRY(sl_note(err, rc, _("saving the state needed to resume")));
    memcpy(p->mark, front, sizeof p->mark);
    return SL_OK;
}

sl_rc sl_state_load(struct sl_state_place *p, struct sl_roll_state *state, struct sl_buf *file,
                    struct sl_waiting_slip *slips, size_t *count, struct sl_err *err)
{
    SL_AUTO_FREE(aead) *open = NULL;
    SL_AUTO_FREE(secret) *plain = NULL;

    SL_TRY(sl_secret_blank(STATE_PLAIN_BYTES, &plain, err));
    SL_TRY(sl_shelf_read(p->shelf, p->file, file, err));
    if (file->len < FRONT_BYTES || memcmp(file->at, MAGIC, MAGIC_BYTES) != 0)
        return sl_fail(err, SL_E_BROKEN, _("this file is not the saved progress of an offload"));
    SL_TRY(keyed(p, file->at, &open, err));
    const uint8_t *sealed = file->at + MARK_BYTES;
    if (!sl_aead_open(open, NONCE, (struct sl_view){ 0 }, sealed, STATE_PLAIN_BYTES,
                      sealed + STATE_PLAIN_BYTES, sl_secret_fill(plain)))
        return sl_fail(err, SL_E_BROKEN,
                       _("the saved progress of the offload cannot be decrypted"));
    struct sl_view rest = { file->at + FRONT_BYTES, file->len - FRONT_BYTES };
    return sl_state_read(sl_secret_expose(plain), rest, state, slips, count, err);
}

/* ---- what the roll put into the spool ---- */

/* Of release 0.1, beside the state, which counts what is on it: MAGIC, random bytes, the sealed
 * list, its tag. */
static const struct sl_view OWED = { (const uint8_t *)"owed", 4 };

static void owed_file(const struct sl_state_place *p, char ret[sizeof p->file])
{
    int front = (int)(strlen(p->file) - strlen(".state"));

    (void)snprintf(ret, sizeof p->file, "%.*s.owed", front, p->file);
}

sl_rc sl_state_load_owed(struct sl_state_place *p, uint64_t count, struct sl_buf *ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(aead) *open = NULL;
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(OWED_ROOM);
    char file[sizeof p->file];

    if (count == 0)
        return SL_OK;
    owed_file(p, file);
    sl_rc rc = sl_shelf_read(p->shelf, file, &in, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_REFUSED)
        return rc;
    size_t len =
        in.len > MARK_BYTES + SL_AEAD_KEY_BYTES ? in.len - MARK_BYTES - SL_AEAD_TAG_BYTES : 0;
    if (len / SL_OWED_BYTES < count || len % SL_OWED_BYTES != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the list of data that waited in the spool is incomplete"));
    SL_TRY(keyed(p, in.at, &open, err));
    uint8_t *sealed = in.at + MARK_BYTES;
    if (!sl_aead_open(open, NONCE, OWED, sealed, len, sealed + len, sealed))
        return sl_fail(err, SL_E_BROKEN,
                       _("the list of data that waited in the spool cannot be decrypted"));
    return sl_buf_put(ret, (struct sl_view){ sealed, len }, err);
}

/* ---- places ---- */

static bool still_named(const struct sl_state_place *p)
{
    struct stat mine, named;

    return p->os->fstat(p->os->self, p->lock.fd, &mine) == 0 &&
           p->os->fstatat(p->os->self, sl_shelf_dir(p->shelf), p->lock_file, &named) == 0 &&
           mine.st_ino == named.st_ino;
}

/* *ret: false when another offload works there. */
sl_rc sl_state_place_lock(struct sl_state_place *p, bool *ret, struct sl_err *err)
{
    for (unsigned tries = 0; tries < LOCK_TRIES; tries++) {
        int fd = p->os->open(p->os->self, sl_shelf_dir(p->shelf), p->lock_file,
                             O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);
        if (fd < 0)
            return sl_fail_errno(err, _("cannot write to the key folder"));
        p->lock = (struct sl_fd){ p->os, fd };
        bool busy = p->os->lock(p->os->self, fd) != 0;
        int why = errno;
        *ret = !busy && still_named(p);
        if (*ret)
            return SL_OK;
        sl_fd_clear(&p->lock);
        errno = why;
        if (busy && why != EWOULDBLOCK)
            return sl_fail_errno(err, _("cannot lock a file in the key folder"));
        if (busy)
            return SL_OK;
    }
    return SL_OK; /* others come and go there all the time: as good as busy */
}

sl_rc sl_state_open_folder(struct sl_home *h, const struct sl_vault *v, struct sl_shelf **ret,
                           struct sl_err *err)
{
    int dir = -1;

    SL_TRY(sl_home_folder(h, v, "state", &dir, err));
    sl_rc rc = sl_shelf_new(sl_home_os(h), dir, ret, err);
    if (rc != SL_OK)
        (void)sl_home_os(h)->close(sl_home_os(h)->self, dir);
    return rc;
}

/* `card` NULL: for who looks at files without opening them. */
sl_rc sl_state_place_new(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                         struct sl_state_place **ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = calloc(1, sizeof *p);

    SL_TRY(sl_have(p, err));
    *p = (struct sl_state_place){ .os = sl_home_os(h), .lock = { NULL, -1 }, .key = v->state };
    if (card != NULL)
        memcpy(p->card, card, sizeof p->card);
    SL_TRY(sl_state_open_folder(h, v, &p->shelf, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

bool sl_state_has_file(const struct sl_state_place *p, const char *file)
{
    uint64_t bytes = 0;

    return sl_shelf_bytes(p->shelf, file, &bytes, NULL) != SL_E_MISSING;
}

/* Go to the first place that nobody works on and that holds a state (`with_state`), or to the first
 * that nobody works on. *at_it: there is such a place. */
static sl_rc choose_place(struct sl_state_place *p, const struct sl_id *locker, const char *roll,
                          bool with_state, bool *at_it, struct sl_err *err)
{
    *at_it = false;
    for (unsigned slot = 0; slot < SL_STATE_SLOTS_MAX && !*at_it; slot++) {
        uint64_t bytes = 0;
        SL_TRY(name_place(p, locker, roll, slot, err));
        if (with_state && !sl_state_has_file(p, p->file) && !sl_state_has_file(p, p->retired_file))
            continue;
        SL_TRY(sl_state_place_lock(p, at_it, err));
        if (*at_it && with_state)
            SL_TRY(sl_state_revive(p, err));
        if (*at_it && with_state && sl_shelf_bytes(p->shelf, p->file, &bytes, NULL) != SL_OK) {
            sl_state_place_leave(p); /* finished a moment ago */
            *at_it = false;
        }
    }
    return SL_OK;
}

sl_rc sl_state_open(struct sl_home *h, const struct sl_vault *v,
                    const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                    const char *roll, struct sl_state_place **ret, enum sl_state_found *found,
                    struct sl_roll_state *state, struct sl_buf *slip_bytes,
                    struct sl_waiting_slip slips[SL_KEEPERS_MAX], size_t *slip_count,
                    struct sl_err *err)
{
    SL_AUTO_FREE(state_place) *p = NULL;
    bool at_it = false;

    SL_TRY(sl_state_place_new(h, v, card, &p, err));
    assert(p != NULL);
    SL_TRY(choose_place(p, locker, roll, true, &at_it, err));
    if (!at_it)
        SL_TRY(choose_place(p, locker, roll, false, &at_it, err));
    if (!at_it)
        return sl_fail(err, SL_E_RETRY, _("%u offloads of this card as '%s' are already running"),
                       SL_STATE_SLOTS_MAX, roll);
    *slip_bytes = sl_buf_upto(FILE_ROOM);
    *slip_count = 0;
    sl_rc rc = sl_state_load(p, state, slip_bytes, slips, slip_count, err);
    *found = rc == SL_OK ? SL_STATE_GOES_ON : rc == SL_E_MISSING ? SL_STATE_NONE : SL_STATE_DAMAGED;
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN && rc != SL_E_REFUSED)
        return rc; /* it is there and may be right: not to be written over */
    SL_TRY(sl_state_read_mark(p, p->mark, err));
    *ret = SL_TAKE(p);
    return SL_OK;
}

bool sl_state_is_there(const struct sl_state_place *p, const uint8_t card[SL_SHA256_BYTES],
                       const struct sl_id *locker, const char *roll)
{
    struct sl_state_place other = { .key = p->key };
    uint64_t bytes = 0;
    bool there = false;

    memcpy(other.card, card, sizeof other.card);
    for (unsigned slot = 0; slot < SL_STATE_SLOTS_MAX && !there; slot++)
        there = name_place(&other, locker, roll, slot, NULL) == SL_OK &&
                sl_shelf_bytes(p->shelf, other.file, &bytes, NULL) == SL_OK;
    sl_wipe(other.card, sizeof other.card);
    return there;
}

bool sl_state_stands(const struct sl_state_place *p)
{
    uint8_t mark[MARK_BYTES];

    return sl_state_read_mark(p, mark, NULL) == SL_OK && mark[0] != 0 &&
           memcmp(mark, p->mark, sizeof mark) == 0;
}

sl_rc sl_state_drop_owed(struct sl_state_place *p, struct sl_err *err)
{
    char owed[sizeof p->file];

    owed_file(p, owed);
    sl_rc rc = sl_shelf_remove(p->shelf, owed, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_state_drop(struct sl_state_place *p, struct sl_err *err)
{
    sl_rc rc = sl_shelf_remove(p->shelf, p->retired ? p->retired_file : p->file, err);

    return rc == SL_OK || rc == SL_E_MISSING ? sl_state_drop_owed(p, err) : rc;
}
