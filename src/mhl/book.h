/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a history says of each path, all its generations together: its size and digests, never those
 * of a record in which one failed, and which list says so. Where lists say two things, the file can
 * be only one of them, and a comparison names a list that is wrong. One look-up costs the same
 * however many paths there are.
 *
 * It lies in paged memory (base/paged.h), so an entry in one's hand is a copy; and nothing is to be
 * told of what it says before its pager was asked whether it is sound.
 */
#pragma once

#include "mhl/manifest.h"
#include "mhl/map.h"

/* Of paths, digests and places in the table, a book may hold this: about
 * eight hundred thousand files. */
#define SL_MHL_BOOK_BYTES_MAX ((size_t)192 << 20)

struct sl_mhl_entry {
    uint32_t number;     /* from 1 on */
    uint32_t path, said; /* where they stand in the book; said: the newest word, 0 for none */
    uint16_t path_bytes;
    bool seen, gone;     /* gone: it was given another name */
    bool failed;         /* a digest of it was written down as failed */
    bool unread;         /* a digest of it could not be read */
    bool exists;         /* a list asks for no more than that it is there */
    bool agrees;         /* of a folder: its hashes do */
    bool explained;      /* of a folder: why they do not is told already */
    unsigned have;       /* SL_HASH_BIT of the digests */
    uint32_t list;       /* the newest that names it */
    uint32_t hashed;     /* the newest that gives a digest of it */
    uint32_t generation; /* the newest that does; 0: a list beside the footage does */
    uint32_t first;      /* the oldest that names it; 0: a list beside the footage does */
    uint32_t alike;      /* number of the next entry that is another spelling of its path */
    uint32_t spelled;    /* as the newest list spells the path, where that is another way */
    uint16_t spelled_bytes;
    bool apart;     /* of a meeting place (book.c): one list names two of its spellings */
    uint32_t named; /* of a meeting place: number of the spelling that `list` names */
};

struct sl_mhl_book {
    struct sl_mhl_map
        paths; /* each with its entry's number; digests and names stand between them */
    struct sl_paged entries;
    struct sl_paged renames; /* of the generation at hand */
    uint32_t count;
    size_t odd;                /* entries whose path is not in the one spelling (spelling.h) */
    unsigned have;             /* SL_HASH_BIT of all digests in it */
    uint32_t list, generation; /* of the records that come */
};

/* `key` is random, drawn by the caller; `pager` outlives the book. */
struct sl_mhl_book sl_mhl_book_new(struct sl_pager *pager, const uint8_t key[SL_SHORT_KEY_BYTES]);
void sl_mhl_book_clear(struct sl_mhl_book *b); /* it is a new one then */

/* The records that come are of this list (a name without a NUL); `generation` is 0 for one beside
 * the footage. Fails as learning does. */
sl_rc sl_mhl_book_list_begins(struct sl_mhl_book *b, struct sl_view name, uint32_t generation,
                              struct sl_err *err);
/* Take in one record. Renames count when the generation ends. SL_E_USAGE past
 * SL_MHL_BOOK_BYTES_MAX, SL_E_SYSTEM without memory or a sound pager. */
sl_rc sl_mhl_book_learn(struct sl_mhl_book *b, const struct sl_mhl_record *r, struct sl_err *err);
sl_rc sl_mhl_book_generation_ends(struct sl_mhl_book *b, struct sl_err *err);

/* From the generation at hand on the folder `path` is called `now`. Fails as learning does. */
sl_rc sl_mhl_book_rename_folder(struct sl_mhl_book *b, struct sl_view path, struct sl_view now,
                                struct sl_err *err);
/* What no list names since its folder got another name (`renamed`, filled as above) lies in the
 * folder of that name. Fails as learning does. */
sl_rc sl_mhl_book_follow(struct sl_mhl_book *b, struct sl_mhl_book *renamed, struct sl_err *err);

/* The entry of a path in *to, which is returned; NULL where there is none, or it has another name
 * now. */
struct sl_mhl_entry *sl_mhl_book_find(struct sl_mhl_book *b, struct sl_view path,
                                      struct sl_mhl_entry *to);
bool sl_mhl_book_has(struct sl_mhl_book *b, struct sl_view path);
struct sl_mhl_entry sl_mhl_book_entry(const struct sl_mhl_book *b, uint32_t number);
/* What was changed in this copy stands in the book from now on. */
void sl_mhl_book_keep(struct sl_mhl_book *b, const struct sl_mhl_entry *e);
/* *ret is made anew, and the caller clears it. Fails as learning does. */
sl_rc sl_mhl_book_path(const struct sl_mhl_book *b, const struct sl_mhl_entry *e,
                       struct sl_buf *ret, struct sl_err *err);
/* Whether it was ever named, also where it has another name or spelling now. */
bool sl_mhl_book_knew(struct sl_mhl_book *b, struct sl_view path);
/* The largest size that a list gives the entry; 0 where none does. */
uint64_t sl_mhl_book_size(const struct sl_mhl_book *b, const struct sl_mhl_entry *e);

/* What a file is known by under any name. */
struct sl_mhl_print {
    uint64_t size;
    enum sl_trade_hash kind;
    bool either_way; /* the digest is an SL_HASH_EITHER_WAY */
    uint8_t digest[SL_HASH_BYTES_MAX];
};
/* False where lists give the entry no size or no digest that tells one file from all others, or
 * give two. */
bool sl_mhl_book_print(const struct sl_mhl_book *b, const struct sl_mhl_entry *e,
                       struct sl_mhl_print *ret);

/* `path` is the only file that its one spelling fits: whatever lists say of it under other
 * spellings is said of this path. Where one list names two of them there are two files, and each
 * has what its own name has. Fails as learning does. */
sl_rc sl_mhl_book_gather(struct sl_mhl_book *b, struct sl_view path, struct sl_err *err);
/* The last part of `path` as the newest list spells it, or as it is where none does; *ret as in
 * sl_mhl_book_path(). */
sl_rc sl_mhl_book_name(struct sl_mhl_book *b, struct sl_view path, struct sl_buf *ret,
                       struct sl_err *err);

struct sl_mhl_compared {
    bool same, differs; /* a digest is the same; a digest or the size is another */
    unsigned kind;      /* of what differs: enum sl_trade_hash, or SL_HASH_COUNT for the size */
    char list[SL_NAME_MAX + 1]; /* which says so: a name, any bytes; "" where no list was begun */
};
/* Hold a file against everything that was said of it. `size` may be NULL. What `now` lacks is not
 * compared. */
struct sl_mhl_compared sl_mhl_book_compare(const struct sl_mhl_book *b,
                                           const struct sl_mhl_entry *e,
                                           const struct sl_digests *now, const uint64_t *size);
