/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The journal cache, which saves a home from fetching an entry twice. Entries never change, and a
 * stored entry takes 64 KiB whatever its content, so each decrypted entry is cached without its
 * padding.
 *
 * A load consults the cache before the keepers, but only for names that a keeper currently lists.
 * The cache is never evidence that a keeper holds an entry: an entry that no keeper lists is
 * missing, and a name that had wrong bytes is fetched every time. A thorough load fetches
 * everything and takes nothing from the cache.
 *
 * The bodies of parts and testimonies are cached, still encrypted to their recipient. No other body
 * is, so grants, answers and the reasons for requests are always fetched from a keeper.
 *
 * The cache is in the home's folder seen/. Each run that read new entries adds a file named
 * "read-HEX" (cache_file.h). Above SL_CACHE_FILES_MAX files, the smaller ones are merged. "new-HEX"
 * is a file being written, locked by its writer. Nothing is synced. A file that is lost, truncated,
 * from another production or older than the home only causes entries to be fetched again.
 *
 * A cancelled run also adds its file, unless it has met a bad copy. A command reports when it has
 * to fetch the content of a bad file again. `home forget` removes all cache files. It leaves
 * `seen.age` and `listed.age`, which detect keepers that roll back.
 *
 * A command that lists rolls decrypts every part of the unlocked lockers, and saves nothing of the
 * result (bench/benchmarks.md gives the cost). `check`, `restore` and `report` read the entries
 * that they depend on from the keepers.
 *
 * A kit writes only about cards, so `requests`, `approve` and `refuse` read just one entry of each
 * of its sessions. That entry gives the names of the others, so a hidden entry is detected. Other
 * commands, such as `ls` and `status`, read the remaining entries, and also show any entry that a
 * kit's key signed without being allowed to.
 */
#pragma once

#include "base/reporter.h"
#include "home/home.h"
#include "journal/cache_file.h"
#include "journal/load.h"

#define SL_CACHE_FILES_MAX 16u

struct sl_cache;
struct decrypted_entry;

/* Opens the cache. A damaged file is removed and reported through `reporter`, which may be NULL and
 * must stay valid until sl_cache_save(). Returns SL_E_SYSTEM if memory runs out
 * or the folder is unavailable. The caller owns *ret. */
sl_rc sl_cache_open(struct sl_home *h, const struct sl_vault *v, const struct sl_reporter *reporter,
                    struct sl_cache **ret, struct sl_err *err);
void sl_cache_free(struct sl_cache *cache);
SL_OWNED(cache)
/* Sets the pager for the cache's tables. Call it before loading a journal. The pager must outlive
 * the cache. */
void sl_cache_set_pager(struct sl_cache *cache, struct sl_pager *pager);

/* sl_cache_delete_all() durably removes the whole cache, and adds the totals to *ret. Only the
 * alias of `v` is used. */
struct sl_cache_deleted {
    unsigned files;
    uint64_t bytes;
};
sl_rc sl_cache_delete_all(struct sl_home *h, const struct sl_vault *v, struct sl_cache_deleted *ret,
                          struct sl_err *err);

/* Returns the first cache file at or after *number, and updates *number; NULL if there is none.
 * Call sl_cache_drop_bad_file() for a file that turns out to be damaged; it is then
 * skipped. */
struct sl_cache_file *sl_cache_next_file(struct sl_cache *cache, uint32_t *number);
void sl_cache_drop_bad_file(struct sl_cache *cache, uint32_t number, const struct sl_err *cause);
/* Records that the entry with this hash is already cached, so it need not be added. */
sl_rc sl_cache_mark_entry_already_cached(struct sl_cache *cache,
                                         const uint8_t hash[SL_SHA256_BYTES], struct sl_err *err);

/* Reads a row again, with its bytes; for an entry, these are the salted journal body. Returns
 * SL_E_MISSING if the row is not cached. The bytes are borrowed until the next call, as is the
 * encrypted body from sl_cache_get_body(). */
sl_rc sl_cache_get_row(struct sl_cache *cache, const struct sl_cache_position *position,
                       struct sl_cache_row *ret, struct sl_err *err);
sl_rc sl_cache_get_body(struct sl_cache *cache, const struct sl_cache_position *position,
                        const struct sl_cache_range *body, struct sl_view *ret, struct sl_err *err);
/* Needs no row, and reads only the body: see sl_cache_file_read_unverified_body(). */
sl_rc sl_cache_get_unverified_body(struct sl_cache *cache, const struct sl_cache_position *position,
                                   const struct sl_cache_range *body, struct sl_view *ret,
                                   struct sl_err *err);

/* Caches an entry that was read from a keeper. `session` is its session's index in the journal.
 * Errors are reported once, by sl_cache_save(). */
void sl_cache_add_entry(struct sl_cache *cache, size_t session,
                        const struct decrypted_entry *decrypted);
/* Commits what a cancelled load has read, so that the next load continues from there. */
void sl_cache_save_after_cancel(struct sl_cache *cache, const struct sl_journal *j);
/* Commits the newly cached entries, except those that the journal dropped. Call it once everything
 * is read and evaluated. A failure is only a warning. */
void sl_cache_save(struct sl_cache *cache, const struct sl_journal *j);
