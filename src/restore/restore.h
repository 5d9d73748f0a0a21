/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keepers to files: the journey back, part by part, as one table of stages (restore.c). Reads from
 * any k keepers, names every keeper that lied or lacks something, writes only beneath the
 * destination, overwrites nothing, and goes on after a kill.
 */
#pragma once

#include "base/os.h"
#include "base/roster.h"
#include "base/voice.h"
#include "fleet/inventory.h"
#include "format/manifest.h"
#include "home/home.h"
#include "journal/load.h"

struct sl_restore_in {
    const struct sl_os *os;
    const struct sl_voice *voice;
    struct sl_home *home; /* where long lists are put aside; NULL: nowhere */
    const struct sl_vault *vault;
    struct sl_journal *journal; /* loaded thoroughly */
    const struct sl_roll *roll;
    struct sl_view path; /* only this file or folder of the roll; empty: all of it, but for: */
    /* Only the files and folders of this group, and what lies beneath them: so many different
     * ones. NULL: `path` says what. */
    const struct sl_roster *paths;
    uint32_t path_group;
    size_t path_count;
    const char *dest;  /* folder; made if it is missing */
    const char *under; /* folder within dest ("A001"), or NULL */
    bool dry_run, one_thread, low_memory;
    bool card_only; /* and nothing that was made of it: it comes beside another roll's files */
};

/* Bytes of what is asked for that do not lie at the destination yet, by name and length; added to
 * *ret. Writes nothing; in->dest need not be there. */
sl_rc sl_restore_lacking(const struct sl_restore_in *in, uint64_t *ret, struct sl_err *err);

/* Restore one roll; adds to *ret. SL_OK: every byte asked for is right. SL_E_BROKEN: something
 * could not be rebuilt, the rest was restored. SL_E_SYSTEM: something could not be written,
 * likewise. SL_E_MISSING: the roll has no such path. */
sl_rc sl_restore_run(const struct sl_restore_in *in, struct sl_restored *ret, struct sl_err *err);

/* Show every line of a roll's manifests, in the order of the card (for ls). A file that was cut
 * between parts is shown once, with the line of its last part. */
typedef sl_rc sl_restore_each(void *who, const struct sl_manifest_line *line, struct sl_err *err);
sl_rc sl_restore_walk(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                      struct sl_err *err);

/* The same of all lines as parts have them: a file that was cut comes in pieces, each with its
 * extents, and every extent names the entry whose part has its pack, also where that is its own. */
sl_rc sl_restore_pieces(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                        struct sl_err *err);

/* Whoever reads what was made of a card: pieces in order, then its end, once all of it has the hash
 * that the manifest says. */
struct sl_restore_reader {
    void *who;
    sl_rc (*put)(void *who, struct sl_view path, struct sl_view bytes, struct sl_err *err);
    sl_rc (*end)(void *who, struct sl_view path, struct sl_err *err);
};
/* Read the files that were made of a roll under this `word` ("report"), one after the other;
 * nothing is written. SL_E_MISSING: it has none. SL_E_BROKEN: something could not be rebuilt. */
sl_rc sl_restore_read(const struct sl_restore_in *in, const char *word,
                      const struct sl_restore_reader *to, struct sl_err *err);

struct sl_restore_file {
    struct sl_view path; /* beneath the card */
    uint64_t bytes;
    int64_t mtime_s;
    uint32_t mtime_ns, mode;
};
/* Whoever takes files as they come. Of one file: how long it is, before anything is fetched. Of
 * several: which one comes next. Then its bytes in order. Called by one thread at a time. */
struct sl_restore_taker {
    void *who;
    sl_rc (*begin)(void *who, uint64_t bytes, struct sl_err *err);                 /* of one */
    sl_rc (*file)(void *who, const struct sl_restore_file *f, struct sl_err *err); /* of several */
    sl_rc (*put)(void *who, struct sl_view bytes, struct sl_err *err);
};
/* Read the file at in->path; nothing is written here. Adds to *ret, as sl_restore_run(). SL_OK: all
 * of it was put (but for in->dry_run), and has the hash that the manifest says. SL_E_MISSING: the
 * roll has no such path. SL_E_USAGE: it is a folder. SL_E_BROKEN: it cannot be rebuilt; SL_E_RETRY:
 * nor can that be known, as a keeper is away. */
sl_rc sl_restore_one(const struct sl_restore_in *in, const struct sl_restore_taker *to,
                     struct sl_restored *ret, struct sl_err *err);

/* Read the files in->paths, all of which are files of the roll; nothing is written here. They come
 * in the order of their packs. Adds and fails as sl_restore_one(), and the first that cannot be
 * rebuilt ends it. */
sl_rc sl_restore_several(const struct sl_restore_in *in, const struct sl_restore_taker *to,
                         struct sl_restored *ret, struct sl_err *err);

/* A pack, as its part names it, to whoever has any k of its shards. */
struct sl_restore_pack {
    const struct sl_vault *vault;
    const struct sl_session_brief *session;
    const struct sl_part *part;
    const struct sl_part_pack *named; /* of that part */
};
struct sl_slices;
struct sl_pack_opener;
/* Open it with the vault's key of its locker, through the slices from[0..k) of the shards
 * have[0..k). Both, and *slices, outlive *ret, which the caller owns. */
sl_rc sl_restore_open(const struct sl_restore_pack *p, const uint8_t *have,
                      const uint8_t *const *from, struct sl_slices *slices,
                      struct sl_pack_opener **ret, struct sl_err *err);

struct sl_gap {        /* shards that a keeper does not say to have */
    uint64_t lacks;    /* that it was given */
    uint64_t unfilled; /* that it was not: it was added later */
    uint64_t cut;      /* that it has with another length: it holds other bytes */
};
/* Of one roll, at keeper `place` of the vault. A few are asked for one by one, where the list is
 * long; `room` is for that list. Asks through the journal's handle, so for one keeper from one
 * thread at a time. Fails where the keeper does not answer; *ret is then meaningless. */
sl_rc sl_restore_gap(const struct sl_journal *j, size_t place, const struct sl_inventory_room *room,
                     const struct sl_roll *roll, struct sl_gap *ret, struct sl_err *err);

struct sl_gaps {
    struct sl_gap sum;
    struct sl_table
        rolls;       /* indices of believed ones that have any, rising. The caller clears it */
    uint64_t listed; /* shards that the keeper lists, of whatever roll */
};
/* The same of all rolls, by the keeper's list. */
sl_rc sl_restore_gaps(const struct sl_journal *j, size_t place,
                      const struct sl_inventory_room *room, struct sl_gaps *ret,
                      struct sl_err *err);

/* Does it have its shard of one of these packs, whichever that is? True where there is no pack.
 * Asks and fails as above. */
sl_rc sl_restore_has_one(const struct sl_journal *j, size_t place, const struct sl_pack_runs *packs,
                         bool *ret, struct sl_err *err);
