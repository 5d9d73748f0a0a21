/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads, writes and locks the state files of offloads. A file holds "SLSTATE1", 24 random bytes, 8
 * bytes that identify its roll to a holder of the state key, the encrypted state with its tag, and
 * the stored entries (64 KiB each, already encrypted to the journal key).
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
#include "home/state_cipher.h"
#include "home/state_slot.h"

#define SPOOL_LIST_BYTES_MAX (512u << 20)
#define LOCK_TRIES           16u

static const uint8_t MAGIC[MAGIC_BYTES] = { 'S', 'L', 'S', 'T', 'A', 'T', 'E', '1' };

/* If the state no longer exists, the lock file is removed too. That happens while the lock is held,
 * so a process that gets the lock afterwards sees that the file is unlinked (see
 * sl_state_slot_try_lock()). */
void sl_state_slot_unlock(struct sl_state_slot *slot)
{
    uint64_t bytes = 0;

    if (slot->lock.fd >= 0 &&
        sl_filestore_file_size(slot->store, slot->file, &bytes, NULL) == SL_E_MISSING)
        (void)slot->os->unlinkat(slot->os->self, sl_filestore_dir_fd(slot->store), slot->lock_file,
                                 0);
    sl_fd_clear(&slot->lock);
}

void sl_state_slot_free(struct sl_state_slot *slot)
{
    if (slot == NULL)
        return;
    sl_state_slot_unlock(slot);
    sl_filestore_free(slot->store);
    sl_wipe(slot->card_identity, sizeof slot->card_identity);
    free(slot);
}

/* ---- deriving a resume state's file names and roll tag ---- */

/* The prefix depends only on the roll's name and the state key, so that a roll's state can be
 * deleted without its card. A holder of the state key can test guessed roll names against it, but
 * learns nothing else. */
void sl_state_derive_name_prefix(const struct sl_state_key *key, const char *roll,
                                 char ret[NAME_PREFIX_HEX])
{
    uint8_t info[32 + SL_ALIAS_MAX + 1] = "safelight/1 state of roll", tag[NAME_PREFIX_BYTES];
    size_t label_len = strlen((const char *)info) + 1, len = strnlen(roll, SL_ALIAS_MAX);

    memcpy(info + label_len, roll, len);
    sl_hkdf_sha256(sl_secret_expose(key->bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, label_len + len }, tag, sizeof tag);
    sl_hex_encode((struct sl_view){ tag, sizeof tag }, ret);
    ret[NAME_PREFIX_HEX - 1] = '\0';
}

static sl_rc derive_slot_file_names(struct sl_state_slot *slot, const struct sl_id *locker,
                                    const char *roll, unsigned slot_number, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) info = sl_buf_upto(256);
    struct sl_id name;
    uint8_t number = (uint8_t)slot_number;
    const char *label = "safelight/1 state name";

    SL_TRY(sl_buf_put(&info, sl_view_of(label), err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ &number, 1 }, err));
    SL_TRY(sl_buf_put(&info, (struct sl_view){ locker->bytes, sizeof locker->bytes }, err));
    SL_TRY(sl_buf_put(&info, sl_view_of(roll), err));
    sl_hkdf_sha256(sl_secret_expose(slot->key.bytes),
                   (struct sl_view){ slot->card_identity, sizeof slot->card_identity },
                   sl_buf_view(&info), name.bytes, sizeof name.bytes);
    char hex[SL_ID_TEXT], prefix[NAME_PREFIX_HEX];
    sl_id_text(&name, hex);
    sl_state_derive_name_prefix(&slot->key, roll, prefix);
    (void)snprintf(slot->file, sizeof slot->file, "%s-%s.state", prefix, hex);
    (void)snprintf(slot->lock_file, sizeof slot->lock_file, "%s-%s.lock", prefix, hex);
    (void)snprintf(slot->retired_file, sizeof slot->retired_file, "%s" STATE_RETIRED_SUFFIX, hex);
    (void)snprintf(slot->paused_file, sizeof slot->paused_file, "%s" STATE_PAUSED_SUFFIX, hex);
    return SL_OK;
}

/* An offload's saved state cannot be decrypted without its card. This tag still allows matching the
 * state with a roll in the journal. */
void sl_state_derive_roll_tag(const struct sl_state_key *key, const struct sl_id *roll,
                              uint8_t ret[ROLL_TAG_BYTES])
{
    uint8_t info[32 + SL_ID_BYTES] = "safelight/1 roll of a state";

    memcpy(info + 32, roll->bytes, SL_ID_BYTES);
    sl_hkdf_sha256(sl_secret_expose(key->bytes), (struct sl_view){ 0 },
                   (struct sl_view){ info, sizeof info }, ret, ROLL_TAG_BYTES);
}

/* ---- encrypting and decrypting the state ---- */

static struct sl_state_cipher cipher_for(const struct sl_state_slot *slot)
{
    return (struct sl_state_cipher){ .state_key = slot->key.bytes,
                                     .label = "safelight/1 state",
                                     .card_identity = slot->card_identity };
}

sl_rc sl_state_read_header(const struct sl_state_slot *slot, uint8_t ret[HEADER_BYTES],
                           struct sl_err *err)
{
    uint64_t bytes = 0;
    struct sl_fd file = { slot->os, -1 };
    struct sl_err cause = { 0 };

    memset(ret, 0, HEADER_BYTES);
    sl_rc rc = sl_filestore_open_file(slot->store, slot->file, 0, &bytes, &file.fd, &cause);
    if (rc == SL_E_MISSING)
        return SL_OK;
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);
    ssize_t got = sl_os_pread_all(slot->os, file.fd, ret, HEADER_BYTES, 0);
    rc = got < 0 ? sl_fail_errno(err, _("cannot read the key folder")) : SL_OK;
    sl_fd_clear(&file);
    return rc;
}

/* If the key folder was replaced by an older copy during the offload, the data in the spool is
 * gone. Saving a new state would then falsely record that data as present. The older state still
 * matches the older spool, so it must stay. */
static sl_rc check_state_not_replaced(const struct sl_state_slot *slot, struct sl_err *err)
{
    uint8_t header[HEADER_BYTES];

    SL_TRY(sl_state_read_header(slot, header, err));
    if (memcmp(header, slot->header, sizeof header) != 0)
        return sl_fail_as(
            err, SL_E_SYSTEM, SL_TAG("key-gone"),
            _("the key folder has changed during this offload: was it replaced by an older copy?\n"
              "  do not format the card; run the same offload again"));
    return SL_OK;
}

sl_rc sl_state_save(struct sl_state_slot *slot, const struct sl_roll_state *state,
                    const struct sl_state_pending_entry *pending, size_t pending_count,
                    struct sl_err *err)
{
    SL_AUTO_FREE(secret) *plain = NULL;
    struct sl_state_cipher cipher = cipher_for(slot);
    uint8_t roll_tag[ROLL_TAG_BYTES];
    struct sl_view pieces[SL_KEEPERS_MAX + 1];
    uint8_t fixed_part[FIXED_PART_BYTES], *encrypted = fixed_part + HEADER_BYTES;

    SL_TRY(check_state_not_replaced(slot, err));
    SL_TRY(sl_state_encode(state, pending, pending_count, &plain, err));
    memcpy(fixed_part, MAGIC, MAGIC_BYTES);
    sl_state_derive_roll_tag(&slot->key, &state->roll, roll_tag);
    cipher.roll_tag = roll_tag;
    SL_TRY(sl_state_cipher_encrypt(
        &cipher, (struct sl_view){ sl_secret_expose(plain).at, STATE_PLAIN_BYTES },
        fixed_part + MAGIC_BYTES, encrypted, encrypted + STATE_PLAIN_BYTES, err));
    pieces[0] = (struct sl_view){ fixed_part, sizeof fixed_part };
    for (size_t i = 0; i < pending_count; i++)
        pieces[i + 1] = (struct sl_view){ pending[i].bytes, SL_STORED_ENTRY_BYTES };
    sl_rc rc = sl_filestore_replace(slot->store, slot->file, pieces, pending_count + 1, err);
    SL_TRY(sl_note(err, rc, _("saving the state needed to resume")));
    memcpy(slot->header, fixed_part, sizeof slot->header);
    return SL_OK;
}

sl_rc sl_state_load(struct sl_state_slot *slot, struct sl_roll_state *state, struct sl_buf *file,
                    struct sl_state_pending_entry *pending, size_t *count, struct sl_err *err)
{
    const struct sl_state_cipher cipher = cipher_for(slot);
    SL_AUTO_FREE(secret) *plain = NULL;
    bool is_authentic = false;

    SL_TRY(sl_secret_new_zeroed(STATE_PLAIN_BYTES, &plain, err));
    SL_TRY(sl_filestore_read(slot->store, slot->file, file, err));
    if (file->len < FIXED_PART_BYTES || memcmp(file->at, MAGIC, MAGIC_BYTES) != 0)
        return sl_fail(err, SL_E_BROKEN, _("this file is not the saved progress of an offload"));
    const struct sl_view stored = { file->at + MAGIC_BYTES, FIXED_PART_BYTES - MAGIC_BYTES };
    SL_TRY(sl_state_cipher_decrypt(&cipher, stored, sl_secret_fill(plain), &is_authentic, err));
    if (!is_authentic)
        return sl_fail(err, SL_E_BROKEN,
                       _("the saved progress of the offload cannot be decrypted"));
    struct sl_view rest = { file->at + FIXED_PART_BYTES, file->len - FIXED_PART_BYTES };
    return sl_state_parse(sl_secret_expose(plain), rest, state, pending, count, err);
}

/* ---- the list of spooled objects in the format of release 0.1 ---- */

/* The list is in a file beside the state, and the state has the number of its items. The file holds
 * MAGIC, random bytes, the encrypted list and its tag. This label is the cipher's associated
 * data. */
static const struct sl_view SPOOL_LIST_LABEL = { (const uint8_t *)"owed", 4 };

static void legacy_spool_list_name(const struct sl_state_slot *slot, char ret[sizeof slot->file])
{
    int stem_len = (int)(strlen(slot->file) - strlen(".state"));

    (void)snprintf(ret, sizeof slot->file, "%.*s.owed", stem_len, slot->file);
}

sl_rc sl_state_load_legacy_spool_list(struct sl_state_slot *slot, uint64_t count,
                                      struct sl_buf *ret, struct sl_err *err)
{
    struct sl_state_cipher cipher = cipher_for(slot);
    struct sl_view list;
    SL_AUTO_CLEAR(buf) in = sl_buf_upto(SPOOL_LIST_BYTES_MAX);
    char file[sizeof slot->file];

    if (count == 0)
        return SL_OK;
    legacy_spool_list_name(slot, file);
    sl_rc rc = sl_filestore_read(slot->store, file, &in, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_REFUSED)
        return rc;
    size_t len =
        in.len > HEADER_BYTES + SL_AEAD_KEY_BYTES ? in.len - HEADER_BYTES - SL_AEAD_TAG_BYTES : 0;
    if (len / SL_LEGACY_SPOOL_ITEM_BYTES < count || len % SL_LEGACY_SPOOL_ITEM_BYTES != 0)
        return sl_fail(err, SL_E_BROKEN,
                       _("the list of data that waited in the spool is incomplete"));
    cipher.associated = SPOOL_LIST_LABEL;
    SL_TRY(sl_state_cipher_decrypt_in_place(&cipher, in.at + MAGIC_BYTES, in.len - MAGIC_BYTES,
                                            &list, err));
    if (list.at == NULL)
        return sl_fail(err, SL_E_BROKEN,
                       _("the list of data that waited in the spool cannot be decrypted"));
    return sl_buf_put(ret, list, err);
}

/* ---- choosing and locking the slot for an offload's resume state ---- */

static bool is_lock_file_still_linked(const struct sl_state_slot *slot)
{
    struct stat opened, linked;

    return slot->os->fstat(slot->os->self, slot->lock.fd, &opened) == 0 &&
           slot->os->fstatat(slot->os->self, sl_filestore_dir_fd(slot->store), slot->lock_file,
                             &linked) == 0 &&
           opened.st_ino == linked.st_ino;
}

/* Sets *ret to false if another offload is using the slot. */
sl_rc sl_state_slot_try_lock(struct sl_state_slot *slot, bool *ret, struct sl_err *err)
{
    for (unsigned tries = 0; tries < LOCK_TRIES; tries++) {
        int fd = slot->os->open(slot->os->self, sl_filestore_dir_fd(slot->store), slot->lock_file,
                                O_RDWR | O_CREAT | O_NOFOLLOW, 0600, 0);
        if (fd < 0)
            return sl_fail_errno(err, _("cannot write to the key folder"));
        slot->lock = (struct sl_fd){ slot->os, fd };
        bool busy = slot->os->lock(slot->os->self, fd) != 0;
        int saved_errno = errno;
        *ret = !busy && is_lock_file_still_linked(slot);
        if (*ret)
            return SL_OK;
        sl_fd_clear(&slot->lock);
        errno = saved_errno;
        if (busy && saved_errno != EWOULDBLOCK)
            return sl_fail_errno(err, _("cannot lock a file in the key folder"));
        if (busy)
            return SL_OK;
    }
    return SL_OK; /* Other processes keep removing the lock file, so the slot is treated as busy. */
}

sl_rc sl_state_open_folder(struct sl_home *h, const struct sl_vault *v, struct sl_filestore **ret,
                           struct sl_err *err)
{
    int dir = -1;

    SL_TRY(sl_home_open_or_create_subfolder(h, v, "state", &dir, err));
    sl_rc rc = sl_filestore_new(sl_home_os(h), dir, ret, err);
    if (rc != SL_OK)
        (void)sl_home_os(h)->close(sl_home_os(h)->self, dir);
    return rc;
}

/* `card` may be NULL if the caller only inspects state files, and decrypts none. */
sl_rc sl_state_slot_new(struct sl_home *h, const struct sl_vault *v, const uint8_t *card,
                        struct sl_state_slot **ret, struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = calloc(1, sizeof *slot);

    SL_TRY(sl_check_alloc(slot, err));
    *slot =
        (struct sl_state_slot){ .os = sl_home_os(h), .lock = { NULL, -1 }, .key = v->state_key };
    if (card != NULL)
        memcpy(slot->card_identity, card, sizeof slot->card_identity);
    SL_TRY(sl_state_open_folder(h, v, &slot->store, err));
    *ret = SL_TAKE(slot);
    return SL_OK;
}

bool sl_state_has_file(const struct sl_state_slot *slot, const char *file)
{
    uint64_t bytes = 0;

    return sl_filestore_file_size(slot->store, file, &bytes, NULL) != SL_E_MISSING;
}

/* Locks the first slot that no other process is using. With `with_state`, the slot must also
 * contain a state. *acquired says whether there was such a slot. */
static sl_rc lock_first_free_slot(struct sl_state_slot *slot, const struct sl_id *locker,
                                  const char *roll, bool with_state, bool *acquired,
                                  struct sl_err *err)
{
    *acquired = false;
    for (unsigned slot_number = 0; slot_number < SL_STATE_SLOTS_MAX && !*acquired; slot_number++) {
        SL_TRY(derive_slot_file_names(slot, locker, roll, slot_number, err));
        if (with_state && !sl_state_has_file(slot, slot->file) &&
            !sl_state_has_file(slot, slot->retired_file) &&
            !sl_state_has_file(slot, slot->paused_file))
            continue;
        SL_TRY(sl_state_slot_try_lock(slot, acquired, err));
        if (*acquired && with_state)
            SL_TRY(sl_state_restore_retired(slot, err));
        if (*acquired && with_state && !sl_state_has_file(slot, slot->file)) {
            /* Another offload has just finished this roll, and removed its state. */
            sl_state_slot_unlock(slot);
            *acquired = false;
        }
    }
    return SL_OK;
}

sl_rc sl_state_acquire(struct sl_home *h, const struct sl_vault *v,
                       const uint8_t card[SL_SHA256_BYTES], const struct sl_id *locker,
                       const char *roll, struct sl_state_slot **ret, enum sl_state_found *found,
                       struct sl_roll_state *state, struct sl_buf *pending_bytes,
                       struct sl_state_pending_entry pending[SL_KEEPERS_MAX], size_t *pending_count,
                       struct sl_err *err)
{
    SL_AUTO_FREE(state_slot) *slot = NULL;
    bool acquired = false;

    SL_TRY(sl_state_slot_new(h, v, card, &slot, err));
    assert(slot != NULL);
    SL_TRY(lock_first_free_slot(slot, locker, roll, true, &acquired, err));
    if (!acquired)
        SL_TRY(lock_first_free_slot(slot, locker, roll, false, &acquired, err));
    if (!acquired)
        return sl_fail_as(err, SL_E_RETRY, SL_TAG("busy"),
                          _("%u offloads of this card as '%s' are already running"),
                          SL_STATE_SLOTS_MAX, roll);
    *pending_bytes = sl_buf_upto(FILE_BYTES_MAX);
    *pending_count = 0;
    sl_rc rc = sl_state_load(slot, state, pending_bytes, pending, pending_count, err);
    *found = rc == SL_OK          ? SL_STATE_RESUMABLE
             : rc == SL_E_MISSING ? SL_STATE_NONE
                                  : SL_STATE_DAMAGED;
    /* The state file exists but could not be read. It might be valid, so it must not be
     * overwritten. */
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN && rc != SL_E_REFUSED)
        return rc;
    SL_TRY(sl_state_read_header(slot, slot->header, err));
    *ret = SL_TAKE(slot);
    return SL_OK;
}

bool sl_state_exists_for_card(const struct sl_state_slot *slot, const uint8_t card[SL_SHA256_BYTES],
                              const struct sl_id *locker, const char *roll)
{
    struct sl_state_slot other = { .key = slot->key };
    bool exists = false;

    memcpy(other.card_identity, card, sizeof other.card_identity);
    for (unsigned slot_number = 0; slot_number < SL_STATE_SLOTS_MAX && !exists; slot_number++)
        exists = derive_slot_file_names(&other, locker, roll, slot_number, NULL) == SL_OK &&
                 sl_state_has_file(slot, other.file);
    sl_wipe(other.card_identity, sizeof other.card_identity);
    return exists;
}

bool sl_state_is_unchanged_on_disk(const struct sl_state_slot *slot)
{
    uint8_t header[HEADER_BYTES];

    return sl_state_read_header(slot, header, NULL) == SL_OK && header[0] != 0 &&
           memcmp(header, slot->header, sizeof header) == 0;
}

sl_rc sl_state_delete_legacy_spool_list(struct sl_state_slot *slot, struct sl_err *err)
{
    char list_name[sizeof slot->file];

    legacy_spool_list_name(slot, list_name);
    sl_rc rc = sl_filestore_remove(slot->store, list_name, err);
    return rc == SL_E_MISSING ? SL_OK : rc;
}

sl_rc sl_state_delete(struct sl_state_slot *slot, struct sl_err *err)
{
    sl_rc rc =
        sl_filestore_remove(slot->store, slot->retired ? slot->retired_file : slot->file, err);

    return rc == SL_OK || rc == SL_E_MISSING ? sl_state_delete_legacy_spool_list(slot, err) : rc;
}
