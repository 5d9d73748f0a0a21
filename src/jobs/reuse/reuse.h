/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds the files of a card that earlier rolls already hold, so that an offload need not send them
 * again. Recorded hashes are not trusted. A file is reused only if its bytes, read from the card
 * now, equal those decoded from the old packs now, and if each of these packs and its part's entry
 * is verified now at enough keepers. All other files are sent.
 *
 *   index     index the complete files of the locker's rolls by size       candidates.c
 *   match     read and hash the card's files of those sizes                match.c
 *   verify    verify and decrypt each old pack, and compare                check_old_packs.c
 *   select    keep the files that one set of k+1 disks holds               check_old_packs.c
 *   reverify  verify once more when an unfinished roll resumes             reverify.c
 *
 * This requires a home that can read the locker and has the journal key. It runs before the offload
 * allocates its pack buffers.
 */
#pragma once

#include "base/os.h"
#include "base/own.h"
#include "base/reporter.h"
#include "card/card.h"
#include "format/object_name.h"
#include "home/home.h"

/* Smaller files are always sent, because that is cheaper than fetching an old pack. */
#define SL_REUSE_FILE_BYTES_MIN (1u << 20)
/* Limits on the files and extents indexed, both for earlier rolls (newest first) and for the card.
 * With --low-memory they are one eighth. Files beyond the limits are sent. */
#define SL_REUSE_FILES_MAX      (1u << 17)
#define SL_REUSE_EXTENTS_MAX    (1u << 18)

/* The time for reading the journal and manifests is limited to the time that sending the card's
 * files would take at this many bytes per second (2 Mbit/s). At least one minute is always
 * allowed. */
#define SL_REUSE_UPLOAD_RATE   250000u
#define SL_REUSE_TIMEOUT_MIN_S 60u

struct sl_reuse_args {
    const struct sl_os *os;
    const struct sl_reporter *reporter;
    struct sl_home *home;
    const struct sl_vault *vault;
    /* A recently loaded journal, or NULL. The first function that needs a journal takes ownership
     * of it. */
    struct sl_journal **journal;
    struct sl_card *card;
    int locker;          /* index in the production's lockers */
    const char *name;    /* the roll's name */
    struct sl_id roll;   /* the roll's id; the parts that earlier runs sent are searched too */
    uint64_t first_item; /* walk index; earlier items are already in the roll */
    uint32_t unverified; /* keepers (bit i: keeper i) that do not count for reused data */
    unsigned set;        /* only packs in this set of disks are reused (SHOOT-8); 0: any */
    size_t extents_max;  /* 0: use the limit above */
    /* Disks that return cannot verify reused packs, which only an upload makes worthwhile. */
    bool skips_proxy_rolls;
    bool one_thread, low_memory;
};

struct sl_reuse_extent { /* a range of a pack's content, as in a manifest */
    uint64_t pack;
    uint32_t part; /* index in `parts` */
    uint32_t offset, bytes;
};

struct sl_reuse_file {
    uint64_t item; /* index in the card's walk, from 0 */
    struct sl_card_stamp stamp;
    uint8_t sha256[SL_SHA256_BYTES]; /* the same on the card and in the packs */
    size_t first, count;             /* its extents, in file order; they cover the whole file */
};

struct sl_reuse {
    struct sl_reuse_file *files; /* in walk order */
    size_t file_count;
    struct sl_reuse_extent *extents;
    uint8_t (*parts)[SL_SHA256_BYTES]; /* hashes of the parts' entries */
    uint64_t bytes;                    /* total size of `files` */
    uint32_t verified; /* keepers at which all of it is verified; on at least k+1 different disks */
    /* for each keeper, the name of its shard of the last reused pack; or zeros */
    uint8_t last_shard[SL_KEEPERS_MAX][SL_NAME_BYTES];
    /* Signs of a mislabelled card. `name_is_taken`: an earlier roll has this roll's name but none
     * of these files. `other_name`: if only rolls with other names hold these files, one of those
     * names; otherwise "". */
    bool name_is_taken;
    char other_name[SL_ALIAS_MAX + 1];
};

/* Searches the earlier rolls. Returns SL_OK with an empty *ret if nothing matches, or if the search
 * is not possible at present (the user is informed). Fails if the card cannot be read or the user
 * asks to stop. The caller owns *ret. */
sl_rc sl_reuse_find_files(const struct sl_reuse_args *args, struct sl_reuse **ret,
                          struct sl_err *err);
void sl_reuse_free(struct sl_reuse *reuse);
SL_OWNED(reuse)

/* Verifies everything that a roll's first `parts` parts, and any further parts present, reuse. Sets
 * *verified_keepers to the keepers (bit i: keeper i) that hold all of it, or to none if the roll is
 * not found. Fails if the journal cannot be read or the user asks to stop. Without the locker's
 * key, the roll is recognised by `last_part`, the hash of the last of those parts. */
sl_rc sl_reuse_reverify_packs_reused_by_roll(const struct sl_reuse_args *args,
                                             const uint8_t last_part[SL_SHA256_BYTES],
                                             uint64_t parts, uint32_t *verified_keepers,
                                             struct sl_err *err);
