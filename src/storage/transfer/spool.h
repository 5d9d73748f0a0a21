/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The spool holds encrypted objects that a keeper has not received yet, because it was unreachable,
 * slow, full or interrupted. It also holds objects that a keeper accepted but that cannot be
 * verified, until k+1 keepers' copies of the same pack are verified. Objects are as unreadable here
 * as at a keeper. A keeper with anything in the spool is not fully verified. `send` and every
 * offload upload what is waiting.
 *
 * The folders `KEEPER/` and `answered/KEEPER/` have the keeper's folder layout. In both, 48 bytes
 * follow each object:
 *
 *   bytes  field
 *   32     SHA-256 of the object and its name
 *   16     the random id of its group: the shards of one pack, or the stored copies of one entry
 *
 * The entries of one command, for all keepers, remain in `together/HEX` until they are sent.
 * Whatever a keeper did not accept then moves to that keeper's folder. The file is written
 * atomically, and the next command resumes sending it. It has rows of 65616 bytes: the keeper's id,
 * the object's name, the id of its group, the stored entry, and the SHA-256 of these.
 */
#pragma once

#include "transfer/ledger.h"

struct sl_spool;
struct sl_reporter;

/* Opens a production's spool, creating it if necessary. A handle serves one thread; any number of
 * handles and processes may work concurrently. The caller owns *ret. */
sl_rc sl_spool_open(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                    struct sl_err *err);
/* Works in a read-only key folder too, and leaves *ret NULL if that has no spool. The handle may
 * only list, count and read objects. */
sl_rc sl_spool_open_for_reading(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                                struct sl_err *err);
void sl_spool_free(struct sl_spool *s);
SL_OWNED(spool)

/* Call this when something waits in the spool: it warns if the spool is in memory. */
void sl_spool_warn_if_in_memory(struct sl_home *h, const struct sl_vault *v,
                                const struct sl_reporter *reporter);

/* Assigns everything that this handle stores from here on to one roll, begun at `roll_start_s`
 * (Unix time). The roll's objects are queued together, after older rolls and before newer ones. */
void sl_spool_set_roll_time(struct sl_spool *s, int64_t roll_start_s);

/* Durably stores an object for a keeper, concatenated from at most SL_SPOOL_PIECES_MAX pieces.
 * Returns SL_OK if the same object is already waiting, and SL_E_REFUSED if different data has its
 * name. */
#define SL_SPOOL_PIECES_MAX 4u
sl_rc sl_spool_put(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                   const struct sl_view *pieces, size_t count, struct sl_err *err);

/* Like sl_spool_put(), for a shard of a pack or a stored entry. All keepers' objects for one pack
 * or entry form a group with a random id. */
sl_rc sl_spool_put_in_group(struct sl_spool *s, const struct sl_id *group,
                            const struct sl_id *keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count, struct sl_err *err);
/* Stores an object that its keeper accepted but that cannot be verified. It is not queued, but may
 * have to be sent again until k+1 other keepers' copies are verified. */
sl_rc sl_spool_put_unverified(struct sl_spool *s, const struct sl_id *group,
                              const struct sl_id *keeper, const struct sl_object *name,
                              const struct sl_view *pieces, size_t count, struct sl_err *err);

/* Atomically stores a batch of entries: every keeper's copy of every entry that one command writes.
 * On SL_OK they are durable, in one file in the home. */
struct sl_spool_entry {
    struct sl_id keeper, group;
    struct sl_object name;
    const uint8_t *bytes; /* SL_STORED_ENTRY_BYTES */
};
sl_rc sl_spool_put_batch(struct sl_spool *s, const struct sl_spool_entry *entries, size_t count,
                         struct sl_err *err);
/* sl_spool_claim_batches() locks the batches that this handle stored, so that they can be
 * sent directly from their files while other commands leave them alone.
 * sl_spool_queue_unsent_batch_rows() then moves whatever was not accepted into each keeper's queue.
 * In between, functions that cover the whole spool do not see the batches. */
sl_rc sl_spool_claim_batches(struct sl_spool *s, struct sl_err *err);
sl_rc sl_spool_queue_unsent_batch_rows(struct sl_spool *s, struct sl_err *err);
/* Returns a handle for another thread that shares the same batches. `from` must outlive it. The
 * caller owns *ret. */
sl_rc sl_spool_clone_handle(const struct sl_spool *from, struct sl_spool **ret, struct sl_err *err);
/* Moves batches that earlier commands did not finish sending into the keepers' queues. After a kill
 * the whole batch is queued, so some entries are sent twice. sl_spool_open() also does this, and
 * ignores errors. */
sl_rc sl_spool_queue_leftover_batches(struct sl_spool *s, struct sl_err *err);

/* Deletes an accepted but unverified object, once k+1 keepers' copies of its group are verified. */
sl_rc sl_spool_delete_unverified(struct sl_spool *s, const struct sl_id *keeper,
                                 const struct sl_object *name, struct sl_err *err);
/* Deletes a shard that no entry refers to, and records nothing. The removal is not durable. */
void sl_spool_discard(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name);
/* Records the keepers whose copies were verified, for a group that still has objects here. With k+1
 * of them, sl_spool_tidy() deletes the group's accepted but unverified objects.
 * If this is not recorded, they are merely kept longer. */
sl_rc sl_spool_record_group_verified_in_ledger(struct sl_spool *s, const struct sl_id *group,
                                               const struct sl_id *const *keepers, size_t count,
                                               struct sl_err *err);

/* Count the objects that wait for one keeper, and those that it accepted but that are
 * unverified. */
sl_rc sl_spool_count_waiting(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                             struct sl_err *err);
sl_rc sl_spool_count_unverified(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                                struct sl_err *err);
/* Counts the bytes that wait for one keeper. */
sl_rc sl_spool_waiting_bytes(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                             struct sl_err *err);

/* Like sl_spool_waiting_bytes(), and also counts the bytes of proxy clips, whose files are dated
 * before the year 2000. */
sl_rc sl_spool_measure_backlog(struct sl_spool *s, const struct sl_id *keeper,
                               uint64_t *proxy_bytes, uint64_t *total_bytes, struct sl_err *err);

/* Returns up to `capacity` names of objects that wait for one keeper (with `unverified`: that it
 * accepted without verification), in a fixed order. It starts after *after, or at the first if
 * `after` is NULL. */
sl_rc sl_spool_list_names(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                          const struct sl_object *after, struct sl_object *ret, size_t capacity,
                          size_t *count, struct sl_err *err);

/* Appends a struct sl_object for each of a keeper's entries that is here, waiting or unverified. */
sl_rc sl_spool_list_entries(struct sl_spool *s, const struct sl_id *keeper, struct sl_buf *names,
                            struct sl_err *err);

/* Iterates over a keeper's waiting objects, oldest first. `iter` must be zero initially. After the
 * last object it is zero again and the result is SL_E_MISSING, which is not an error. Objects added
 * meanwhile come last. */
struct sl_spool_item;
struct sl_spool_iter {
    struct sl_spool_item *items, *last;
    size_t count, next, capacity;
};
sl_rc sl_spool_iter_next(struct sl_spool *s, const struct sl_id *keeper, struct sl_spool_iter *iter,
                         struct sl_object *ret, struct sl_err *err);
/* Counts the waiting shards of the roll that the last returned object belongs to, including that
 * object. */
uint64_t sl_spool_iter_shards_left_in_roll(const struct sl_spool_iter *iter);
void sl_spool_iter_clear(struct sl_spool_iter *iter);

/* Sets a waiting object's timestamp to `time_s`, which determines its position in the queue. Also
 * returns SL_OK if the object has left the spool. */
sl_rc sl_spool_set_queue_time(struct sl_spool *s, const struct sl_id *keeper,
                              const struct sl_object *name, int64_t time_s, struct sl_err *err);

/* Copies a keeper's waiting objects, oldest first, to a disk that somebody will carry to the
 * keeper. A disk that fills up is reported in *ret and is not an error. */
struct sl_disk_loaded;
sl_rc sl_spool_export_to_disk(struct sl_spool *spool, const struct sl_reporter *reporter,
                              const struct sl_keeper_info *keeper, const char *disk,
                              struct sl_disk_loaded *ret, struct sl_err *err);
/* Marks that this keeper's waiting objects may arrive on a disk, so that the keeper is checked for
 * each one before it is sent. The mark is removed when nothing is waiting. */
sl_rc sl_spool_set_exported(struct sl_spool *s, const struct sl_id *keeper, bool exported,
                            struct sl_err *err);
bool sl_spool_is_exported(struct sl_spool *s, const struct sl_id *keeper);

/* Reads one object into `to` (SL_SPOOL_BUFFER_BYTES bytes). *bytes points into `to`; *group is all
 * zero if it has no group. SL_E_MISSING: it has left the spool. SL_E_BROKEN: the local disk
 * corrupted it. */
#define SL_SPOOL_BUFFER_BYTES ((size_t)SL_SHARD_BYTES + 64u)
sl_rc sl_spool_read_and_verify(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                               const struct sl_object *name, uint8_t *to, struct sl_view *bytes,
                               struct sl_id *group, struct sl_err *err);

/* Removes an object from the queue and records the reason, `state`, in the ledger:
 *   - It was verified, which counts for its group. No copy is kept here.
 *   - It was read back only from memory, which does not count until a check verifies it. No copy is
 *     kept here.
 *   - It was accepted but cannot be verified.
 *   - It is lost. This is recorded before the file is removed. */
sl_rc sl_spool_dequeue(struct sl_spool *s, enum sl_copy_state state, const struct sl_id *group,
                       const struct sl_id *keeper, const struct sl_object *name,
                       struct sl_err *err);
/* Removes an accepted but unverifiable object from the queue, and keeps it as
 * sl_spool_put_unverified() does. `pieces` are its bytes. */
sl_rc sl_spool_move_to_unverified(struct sl_spool *s, const struct sl_id *group,
                                  const struct sl_id *keeper, const struct sl_object *name,
                                  const struct sl_view *pieces, size_t count, struct sl_err *err);

/* Returns true if an object is waiting here for its keeper (with `unverified`: is kept after being
 * accepted). Also returns true if a disk error prevents checking. */
bool sl_spool_has(struct sl_spool *s, const struct sl_id *keeper, bool unverified,
                  const struct sl_object *name);
/* Returns what became of a spooled object; valid while a roll is unfinished. SL_COPY_SPOOLED: it is
 * still waiting, or a disk error prevents checking. SL_COPY_MISSING: it is not here and was not
 * recorded as sent. */
enum sl_copy_state sl_spool_object_state(struct sl_spool *s, const struct sl_id *keeper,
                                         const struct sl_object *name);

/* Deletes copies that are not needed any more. If the spool is empty and no roll is unfinished, the
 * ledger also drops its facts about unfinished rolls. */
sl_rc sl_spool_tidy(struct sl_spool *s, struct sl_err *err);
