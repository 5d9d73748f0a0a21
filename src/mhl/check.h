/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A tree held against every list of hashes in it (ASC MHL histories, nested ones too, and *.mhl
 * files beside the footage), during one reading that somebody else does. In this order:
 *
 *     a walk whose items go to sl_mhl_places_note()     where lists lie; no content is read
 *     sl_mhl_check_new()
 *     a walk in the order of card/card.h, for each item
 *         sl_mhl_check_folder(), or
 *         sl_mhl_check_wants(), the reading with those hashes, sl_mhl_check_file()
 *     sl_mhl_check_end()
 *
 * A path belongs to the nearest history above it; what that one does not know is looked for in
 * those further up. What is found goes to one ear as it is found, and into counts; nothing of it
 * ends the check. Time is linear in files and records. What grows with them is put aside where the
 * places' pager has a place for it: up to SL_MHL_BOOK_BYTES_MAX for each history that is open
 * (those from the card down to where the walk is), and as much again for what lies on the card, to
 * find by its content what is missing under its name.
 */
#pragma once

#include "card/card.h"
#include "card/digests.h"
#include "mhl/ignore.h"
#include "mhl/manifest.h"
#include "mhl/map.h"

enum sl_mhl_finding {
    /* files */
    SL_MHL_ALTERED,
    SL_MHL_MISSING,
    SL_MHL_MOVED,      /* it is not there, and the same bytes lie elsewhere on the card */
    SL_MHL_NEW,        /* no list names it */
    SL_MHL_UNCOMPARED, /* named, and could not be held against any hash */
    SL_MHL_UNHASHED,   /* the same, because no list has one: none says what the file should be */
    SL_MHL_FOLDER_ALTERED, /* its hash is another, though nothing in it was told of: a record was
                              removed, or a folder added */
    /* histories: `path` is the chain's, the manifest's or the list's */
    SL_MHL_CHAIN_MISSING,
    SL_MHL_CHAIN_BROKEN,
    SL_MHL_CHAIN_GAP,   /* a generation's number is left out, or stands out of order */
    SL_MHL_CHAIN_TWICE, /* a number or a manifest stands in it twice */
    SL_MHL_CHAIN_SHORT, /* it is not the one whose head is known, made longer */
    SL_MHL_MANIFEST_MISSING,
    SL_MHL_MANIFEST_CHANGED,   /* another C4 than the chain, or a history above, says */
    SL_MHL_MANIFEST_UNCHAINED, /* lies there, and no chain names it */
    SL_MHL_MANIFEST_BROKEN,    /* cannot be read as what it should be, or is too large */
    SL_MHL_PATH_UNSAFE,        /* a list names something outside its folder */
    SL_MHL_FINDINGS,
};

/* `path` is beneath the card, any bytes; `detail` is "" or says more (translated); both live for
 * the call. May fail, which ends the check with its failure. */
typedef sl_rc sl_mhl_each(void *who, enum sl_mhl_finding what, struct sl_view path,
                          const char *detail, struct sl_err *err);
/* A finding in plain words, for "'%s': %s"; already translated. */
const char *sl_mhl_finding_words(enum sl_mhl_finding what);
/* "altered", "chain-gap", ...: for machines, never translated. */
const char *sl_mhl_finding_name(enum sl_mhl_finding what);
bool sl_mhl_finding_is_of_file(enum sl_mhl_finding what);

/* ---- where lists lie ---- */

struct sl_mhl_place { /* one list, or the folder "ascmhl" itself */
    size_t path, root;
    uint32_t path_bytes, root_bytes; /* the root "" is the card */
    bool classic;                    /* it lies beside the footage, not in an ascmhl folder */
};
struct sl_mhl_places {
    struct sl_buf bytes;
    struct sl_mhl_place *at;
    size_t count, room;
    struct sl_mhl_map names; /* of all that has a backslash in its path or more than ASCII */
    struct sl_pager *pager;
    bool sorted;
};
#define SL_MHL_PLACES_BYTES_MAX ((size_t)32 << 20)
/* `pager` outlives them, and serves the check as well. */
struct sl_mhl_places sl_mhl_places_none(struct sl_pager *pager);
void sl_mhl_places_clear(struct sl_mhl_places *p);
/* Any item of the walk; all but lists, their folders and `names` cost nothing. */
sl_rc sl_mhl_places_note(struct sl_mhl_places *p, const struct sl_card_item *item,
                         struct sl_err *err);
/* Walk the whole card for them; folders that cannot be read are passed. `totals` (or NULL) is what
 * there is on the card. */
sl_rc sl_mhl_places_find(struct sl_card *card, struct sl_mhl_places *ret,
                         struct sl_card_totals *totals, struct sl_err *err);

/* ---- the check ---- */

enum sl_mhl_said {
    SL_MHL_SAYS_NOTHING, /* left out by a pattern, a list itself, or there is no history */
    SL_MHL_SAYS_AGREES,  /* each hash that could be compared is the same */
    SL_MHL_SAYS_EXISTS,  /* the list asks for existence only */
    SL_MHL_SAYS_ALTERED,
    SL_MHL_SAYS_NEW,
    SL_MHL_SAYS_UNCOMPARED,
    SL_MHL_SAYS_UNHASHED, /* named, without a hash, by a list that does not ask for existence */
};

/* What a new generation writes of a file that this was said of. One that could not be compared is
 * failed, not original: nothing shows that it is what it was. */
enum sl_mhl_action sl_mhl_action_for(enum sl_mhl_said said);

struct sl_mhl_counts {
    uint64_t histories, lists, generations; /* read; lists: *.mhl beside footage */
    uint64_t agreed, existed;
    uint64_t later; /* of those that agree: a later generation named them first */
    /* Folders that a newest manifest has hashes of: the same; not compared, because a file in them
     * was told of, or was read without that hash. */
    uint64_t folders_agreed, folders_uncompared;
    uint64_t found[SL_MHL_FINDINGS];
};

struct sl_mhl_check;
struct sl_mhl_check_how {
    struct sl_card *card;
    struct sl_mhl_places *places; /* outlives the check, and is sorted by it */
    const struct sl_os *os;       /* for its random bytes */
    sl_mhl_each *each;            /* may be NULL */
    void *who;
    /* What is known of the history in the card's own folder (head.generations 0: nothing). */
    struct sl_mhl_head head;
    /* A file is being read once more, because it may be one that is missing under its name: called
     * again and again, and a failure ends the check. May be NULL. */
    sl_rc (*again)(void *who, struct sl_view path, struct sl_err *err);
    /* Every file is read, whatever is wanted of it: more hashes cost no reading. */
    bool reads_all;
};
/* The caller owns *ret. */
sl_rc sl_mhl_check_new(const struct sl_mhl_check_how *how, struct sl_mhl_check **ret,
                       struct sl_err *err);
void sl_mhl_check_free(struct sl_mhl_check *c);
SL_OWNED(mhl_check)

/* The walk comes to a folder ("." first): histories that it left are settled, one that begins here
 * is read. SL_E_SYSTEM, SL_E_BROKEN (a list changed while it was read) only for trouble with the
 * card or the pager; whatever is wrong with a list is a finding. */
sl_rc sl_mhl_check_folder(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);

/* The walk comes to a folder that it cannot go into: what lists name beneath it is not compared,
 * and not missing. */
sl_rc sl_mhl_check_closed(struct sl_mhl_check *c, struct sl_view path, struct sl_err *err);

/* Which hashes (SL_HASH_BIT) the reading of this file is to give; 0: nothing to compare with. */
sl_rc sl_mhl_check_wants(struct sl_mhl_check *c, struct sl_view path, unsigned *ret,
                         struct sl_err *err);
/* The file as it was read. `d` may have more than was wanted, and less where the caller must:
 * what it lacks is not compared. */
sl_rc sl_mhl_check_file(struct sl_mhl_check *c, struct sl_view path, uint64_t size,
                        const struct sl_digests *d, enum sl_mhl_said *said, struct sl_err *err);
/* No more items: what is missing is told. */
sl_rc sl_mhl_check_end(struct sl_mhl_check *c, struct sl_err *err);

const struct sl_mhl_counts *sl_mhl_check_counts(const struct sl_mhl_check *c);
/* Everything agrees: there was a list, and nothing was found but SL_MHL_NEW and SL_MHL_MOVED. */
bool sl_mhl_check_agrees(const struct sl_mhl_check *c);
/* Slots of tables looked at, in all books. */
uint64_t sl_mhl_check_steps(const struct sl_mhl_check *c);

/* The history whose folder is exactly `root` (as the walk named it), while the walk is in it: its
 * chain, its patterns, whether chain and manifests are whole (only then may it be extended). False
 * where there is none with a chain. What it gives lives until the walk leaves. */
struct sl_mhl_history_view {
    const struct sl_mhl_chain *chain;
    const struct sl_mhl_ignore *ignore;
    bool whole;
};
bool sl_mhl_check_history(const struct sl_mhl_check *c, struct sl_view root,
                          struct sl_mhl_history_view *ret);
