/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds one generation to every ASC MHL history on a disk while the disk is checked (check.h), from
 * the same read. A matching file is recorded as verified, a differing one as failed, and an
 * unlisted one as original. A missing file is not recorded, so that it remains missing. Only the
 * newest generation counts for folders, so a new one would hide a folder mismatch; it is then
 * written only if the user asks. A damaged history is not extended, nor are the histories above it,
 * which could not refer to its new generation. For each item of the walk, call in order:
 *
 *     sl_mhl_generation_commit_finished()
 *     sl_mhl_check_enter_folder(), sl_mhl_generation_enter_folder()
 *     or sl_mhl_check_begin_file_get_hash_kinds(), sl_mhl_generation_needed_hashes(),
 *        read the file with both sets of hashes,
 *        sl_mhl_check_file(), sl_mhl_generation_add_file()
 *
 * Call sl_mhl_generation_commit_all() before sl_mhl_check_finish(). A write error
 * (a full or read-only disk) is passed to a callback, and cancels only that generation.
 */
#pragma once

#include "mhl/check.h"
#include "mhl/write.h"

struct sl_mhl_generation_adder_args {
    struct sl_mhl_check *check; /* must outlive the adder */
    const struct sl_os *os;
    struct sl_card *card;
    struct sl_mhl_writer_args write; /* `transfer` and `ignore` are unused */
    bool accept_folders;             /* write even if folders differ from the manifest */
    /* Called when the history at `root` ("." for the card's root) is not extended. Must not be
     * NULL. */
    void (*on_not_written)(void *ctx, struct sl_view root, const struct sl_err *reason);
    void *ctx;
};

struct sl_mhl_generation_adder;
/* The caller owns *ret. Fails only with SL_E_SYSTEM. Freeing it early leaves unfinished histories
 * unchanged. */
sl_rc sl_mhl_generation_adder_new(const struct sl_mhl_generation_adder_args *args,
                                  struct sl_mhl_generation_adder **ret, struct sl_err *err);
void sl_mhl_generation_adder_free(struct sl_mhl_generation_adder *adder);
SL_OWNED(mhl_generation_adder)

/* Writes the new generation of each history that does not contain `next_path`, after the check has
 * reported its findings there. Fails like the check. */
sl_rc sl_mhl_generation_commit_finished(struct sl_mhl_generation_adder *adder,
                                        struct sl_view next_path, struct sl_err *err);
/* Returns SL_E_SYSTEM if memory runs out. */
sl_rc sl_mhl_generation_enter_folder(struct sl_mhl_generation_adder *adder,
                                     const struct sl_card_item *item, struct sl_err *err);
/* Returns the additional hashes (SL_HASH_BIT mask) to compute, or 0 if the file is not recorded in
 * any history. */
unsigned sl_mhl_generation_needed_hashes(const struct sl_mhl_generation_adder *adder,
                                         struct sl_view path);
void sl_mhl_generation_add_file(struct sl_mhl_generation_adder *adder,
                                const struct sl_card_item *item, const struct sl_digests *d,
                                enum sl_mhl_file_result result);
sl_rc sl_mhl_generation_commit_all(struct sl_mhl_generation_adder *adder, struct sl_err *err);
/* Returns the number of generations written. */
uint64_t sl_mhl_generation_written_count(const struct sl_mhl_generation_adder *adder);
