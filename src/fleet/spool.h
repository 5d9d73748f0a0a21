/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The spool: sealed objects that a keeper should hold and does not yet (it was away, slow, full, or
 * broke off), and those that it took and cannot prove, until k+1 keepers have proved the same pack.
 * They are as unreadable here as they are there. A keeper with anything in the spool has not proved
 * what it should hold; `send`, and every offload, push what waits.
 */
#pragma once

#include "fleet/ledger.h"

struct sl_spool;
struct sl_voice;

/* Open (make) the spool of a production. One handle serves one thread; any number of handles and
 * processes work side by side. The caller owns *ret. */
sl_rc sl_spool_open(struct sl_home *h, const struct sl_vault *v, struct sl_spool **ret,
                    struct sl_err *err);
void sl_spool_free(struct sl_spool *s);
SL_OWNED(spool)

/* Call this when something waits in the spool: it warns if the spool is in memory. */
void sl_spool_warn_memory(struct sl_home *h, const struct sl_vault *v,
                          const struct sl_voice *voice);

/* What this handle keeps from here on belongs to one roll, begun then (Unix time). In line it
 * stands together, behind older rolls and before younger ones. */
void sl_spool_of_roll(struct sl_spool *s, int64_t begun_s);

/* Keep an object for a keeper, durably; its pieces end to end, at most SL_SPOOL_PIECES_MAX. SL_OK
 * as well when it waits there already; SL_E_REFUSED where other bytes do. */
#define SL_SPOOL_PIECES_MAX 4u
sl_rc sl_spool_put(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                   const struct sl_view *pieces, size_t count, struct sl_err *err);

/* The same for a shard of a pack, or a slip of an entry: all that is kept of it for any keeper is
 * one group, with a random id. */
sl_rc sl_spool_put_of(struct sl_spool *s, const struct sl_id *group, const struct sl_id *keeper,
                      const struct sl_object *name, const struct sl_view *pieces, size_t count,
                      struct sl_err *err);
/* Keep an object that its keeper took and cannot prove: until k+1 others have proved theirs it may
 * have to be sent again. It does not wait. */
sl_rc sl_spool_put_answered(struct sl_spool *s, const struct sl_id *group,
                            const struct sl_id *keeper, const struct sl_object *name,
                            const struct sl_view *pieces, size_t count, struct sl_err *err);

/* Slips of entries that stand or fall together: every keeper's copy of each, and all that one
 * command says. When this returns SL_OK they are durable, in one file of the home. */
struct sl_spool_slip {
    struct sl_id keeper, group;
    struct sl_object name;
    const uint8_t *bytes; /* SL_SLIP_BYTES */
};
sl_rc sl_spool_put_together(struct sl_spool *s, const struct sl_spool_slip *slips, size_t count,
                            struct sl_err *err);
/* Take in hand what this handle put together: it waits, and is sent from where it lies. Other
 * commands leave it alone. sl_spool_settle() then lays out what no keeper took, each where it waits
 * for its keeper. In between functions about all that waits do not see it. */
sl_rc sl_spool_take(struct sl_spool *s, struct sl_err *err);
sl_rc sl_spool_settle(struct sl_spool *s, struct sl_err *err);
/* A handle for another thread that has the same in hand. `from` outlives it. The caller owns
 * *ret. */
sl_rc sl_spool_share(const struct sl_spool *from, struct sl_spool **ret, struct sl_err *err);
/* Lay out what earlier commands put together and did not come to send. After a kill that is all of
 * it: some goes to its keeper for the second time. sl_spool_open() does it, too, and goes on where
 * it cannot. */
sl_rc sl_spool_lay_out(struct sl_spool *s, struct sl_err *err);

/* k+1 keepers have proved the same group: what one of the others took is not kept any longer. */
sl_rc sl_spool_spare(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                     struct sl_err *err);
/* Who has proved a group of which something is here: with k+1 of them sl_spool_tidy() spares what
 * is kept of it. What is not noted is kept for longer. */
sl_rc sl_spool_proved(struct sl_spool *s, const struct sl_id *group,
                      const struct sl_id *const *keepers, size_t count, struct sl_err *err);

/* How many objects wait for one keeper; how many it took, and has not proved. */
sl_rc sl_spool_count(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                     struct sl_err *err);
sl_rc sl_spool_answered(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                        struct sl_err *err);
/* How many bytes wait for one keeper. */
sl_rc sl_spool_bytes(struct sl_spool *s, const struct sl_id *keeper, uint64_t *ret,
                     struct sl_err *err);

/* The same, and how much of it are small copies: what is dated before the year 2000. */
sl_rc sl_spool_weigh(struct sl_spool *s, const struct sl_id *keeper, uint64_t *copies,
                     uint64_t *all, struct sl_err *err);

/* Names of what waits for (`answered`: was taken by) one keeper, from behind *after on (NULL: from
 * the first), at most `room`, in a fixed order. */
sl_rc sl_spool_names(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                     const struct sl_object *after, struct sl_object *ret, size_t room,
                     size_t *count, struct sl_err *err);

/* The same one by one, what has waited longest first. `line` is all zero at first, and again behind
 * the last one, which is SL_E_MISSING and no error. What comes meanwhile comes last. */
struct sl_spool_due;
struct sl_spool_line {
    struct sl_spool_due *at, *last;
    size_t count, next, room;
};
sl_rc sl_spool_next(struct sl_spool *s, const struct sl_id *keeper, struct sl_spool_line *line,
                    struct sl_object *ret, struct sl_err *err);
/* How many shards of one roll still wait: of that which was given last, itself included. */
uint64_t sl_spool_line_left(const struct sl_spool_line *line);
void sl_spool_line_clear(struct sl_spool_line *line);

/* Let an object that waits be taken for one that does so since then: it goes before what came
 * earlier. SL_OK as well where it has left. */
sl_rc sl_spool_date(struct sl_spool *s, const struct sl_id *keeper, const struct sl_object *name,
                    int64_t since_s, struct sl_err *err);

/* Put what waits for a keeper on a disk that somebody carries to it, the longest first. Where the
 * disk is full before the end that is said in *ret, and is no failure. */
struct sl_disk_loaded;
sl_rc sl_spool_carry(struct sl_spool *spool, const struct sl_voice *voice,
                     const struct sl_keeper_info *keeper, const char *disk,
                     struct sl_disk_loaded *ret, struct sl_err *err);
/* What waits for this keeper may come to it by somebody's hand: before it is sent it is asked for.
 * That ends once nothing waits for it. */
sl_rc sl_spool_by_hand(struct sl_spool *s, const struct sl_id *keeper, bool comes,
                       struct sl_err *err);
bool sl_spool_comes_by_hand(struct sl_spool *s, const struct sl_id *keeper);

/* One of them, read into `to` (of SL_SPOOL_ROOM bytes): *bytes points into it, *group is all zero
 * where it has none. SL_E_MISSING: it is not there any more; SL_E_BROKEN: this disk altered it. */
#define SL_SPOOL_ROOM ((size_t)SL_FULL_BYTES + 64u)
sl_rc sl_spool_get(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                   const struct sl_object *name, uint8_t *to, struct sl_view *bytes,
                   struct sl_id *group, struct sl_err *err);

/* It waits no longer, and the ledger knows why: its keeper has proved it, which counts for its
 * group; has read it back from memory only, so that it has it and does not count until a check has
 * proved it; or took it, and proves nothing. Of the first two nothing is kept here, either. Or it
 * is lost, which is noted before it goes. */
sl_rc sl_spool_leave(struct sl_spool *s, enum sl_held held, const struct sl_id *group,
                     const struct sl_id *keeper, const struct sl_object *name, struct sl_err *err);
/* Its keeper took it and cannot prove it: it waits no longer, and is kept as put_answered() does.
 * The pieces are its bytes. */
sl_rc sl_spool_took(struct sl_spool *s, const struct sl_id *group, const struct sl_id *keeper,
                    const struct sl_object *name, const struct sl_view *pieces, size_t count,
                    struct sl_err *err);

/* Whether an object is here: it waits for its keeper, or (`answered`) that took it. Where this disk
 * does not say, it is. */
bool sl_spool_has(struct sl_spool *s, const struct sl_id *keeper, bool answered,
                  const struct sl_object *name);
/* What became of an object that waited here, while a roll is unfinished. SL_HELD_WAITS: it does, or
 * this disk does not say; SL_HELD_LACKS: it is neither here, nor did it leave as it should. */
enum sl_held sl_spool_fate(struct sl_spool *s, const struct sl_id *keeper,
                           const struct sl_object *name);

/* Spare what need not be kept; and where nothing is here and no roll unfinished, the ledger forgets
 * what goes with rolls. */
sl_rc sl_spool_tidy(struct sl_spool *s, struct sl_err *err);
