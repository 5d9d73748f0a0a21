/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The guided offload, for systems on which no cache can be bypassed (a browser, Windows). The user
 * unplugs the card and each disk, and everything is then read again. These files only observe and
 * record: verdict/ decides. The rules PAGE-1 to PAGE-16 are in docs/reference/safe-to-format.md.
 *
 *   evening.c         the cards of one run, and the order of the work (evening.h)
 *   unplug.c          the questions before copying, and the facts for the verdict
 *   unplug_steps.c    watches the card and the disks go and return
 *   read_back.c       records a checksum of each object, and compares the disks with them
 *   updated_disks.c   finishes a roll with disks that were absent during its copy
 *   read_back_card.c  recognises the card, and compares it with what was sent
 */
#pragma once

#include "card/card.h"
#include "card/content_hash.h"
#include "offload/evening.h"
#include "verdict/verdict.h"

struct offload;

enum card_progress { CARD_NOT_PULLED, CARD_PULLED, CARD_SAME, CARD_DIFFERS };

struct evening_card {
    char roll[SL_ALIAS_MAX + 1];
    uint8_t identity[SL_SHA256_BYTES];
    bool has_identity;
    struct offload *waiting; /* set from the card's removal until its verdict */
};

/* What the steps show about a keeper applies to all cards of the evening. Their slots differ, so
 * these arrays and masks, and all that are called `keepers`, use the production's keeper index. */
struct sl_evening {
    const struct sl_offload_args *args;
    struct evening_card cards[SL_UNPLUG_CARDS_MAX];
    size_t count, cards_max;
    enum sl_pull_state pull[SL_KEEPERS_MAX];
    uint32_t unplugged_with[SL_KEEPERS_MAX];
    uint32_t on_cards; /* formatting one of the cards would erase these */
    bool wants_more;   /* the user may have another card */
    bool needs_claim;  /* a card or disk has disappeared, but may only be ejected (PAGE-15) */
    bool copying_is_over, updates_are_read, gave_up;
};

struct waiting_cards {
    struct offload *at[SL_UNPLUG_CARDS_MAX];
    size_t count;
};

struct unplug_slot {
    /* The keeper's location during the copying. Afterwards, disks may have each other's device
     * names. */
    struct sl_keeper_location location;
    enum sl_domain_overlap overlap;
    /* sl_unplug_end_steps() takes the next two from the evening. */
    enum sl_pull_state pull;
    uint32_t unplugged_with; /* the slots that disappeared together with it */
    /* result of the read-back; SL_COPY_UNREACHABLE until there is one */
    enum sl_copy_state read_back;
};

struct unplug {
    struct sl_evening *evening;
    struct unplug_slot slots[SL_KEEPERS_MAX];
    struct sl_verdict_facts card_facts; /* collected before the card is pulled */
    struct sl_err sync_failure;
    enum card_progress card;
    struct sl_err card_error; /* why `card` is CARD_DIFFERS */
    char card_path[SL_PATH_MAX + 1];
    char card_file[SL_PATH_MAX + 1]; /* a file that can be read only while the card is in */
    bool is_folder;                  /* the user said that the source is not a card */
    bool is_local;        /* it is a folder on this computer, which is never pulled (PAGE-16) */
    bool in_browser;      /* the card is read from a browser's list of its files (PAGE-2) */
    bool seeks_card;      /* the card is looked for under other drive letters (SAFE-28) */
    bool content_differs; /* the card returned with the same listing, but with different content */
    bool finished;        /* the steps are over, so no more keepers can be verified */
    bool not_ejected;
};

/* ---- evening.c ---- */

/* Returns NULL if no card of the evening has this identity. */
const struct evening_card *sl_unplug_card_with_identity(const struct sl_evening *e,
                                                        const struct sl_card_identity *identity);
struct waiting_cards sl_unplug_waiting_cards(const struct sl_evening *e);

/* ---- unplug.c ---- */

/* Returns true in a guided offload, and in one that only a guided offload can finish (SAFE-26). */
bool sl_unplug_applies(const struct offload *o);
/* Waits until k + 1 disks of one set are connected, and then asks for no disk that is elsewhere
 * (SHOOT-4). Servers and failing disks are added to args->without, if the user agrees. The user
 * may also go on with k disks (SHOOT-13). */
sl_rc sl_unplug_ask_to_connect_keepers(const struct sl_evening *e, struct sl_offload_args *args,
                                       struct sl_err *err);
sl_rc sl_unplug_new(struct sl_evening *e, struct offload *o, struct sl_err *err);
void sl_unplug_free(struct unplug *u);
/* Completes the request, and shows it. Its figures are those of the card `o`, which may be NULL. */
struct sl_unplug_answer sl_unplug_prompt_step(const struct sl_evening *e, const struct offload *o,
                                              struct sl_unplug_request request, uint32_t keepers);
/* Asks what the program cannot know about the card (PAGE-8), and whether to start. */
sl_rc sl_unplug_confirm_start(struct offload *o, struct sl_err *err);
/* On Windows, warns of each keeper whose disk cannot be ejected because it holds the home. */
void sl_unplug_warn_if_home_on_keeper_disk(const struct offload *o);
/* Fails if a keeper of a guided offload has disappeared or is full. Does nothing otherwise. */
sl_rc sl_unplug_fail_if_keeper_gone(struct offload *o, struct sl_err *err);
/* In a guided offload, makes the shards durable that were stored so far. Call this before a part's
 * entry is saved. It fails like sl_unplug_fail_if_keeper_gone(). */
sl_rc sl_unplug_sync_shards(struct offload *o, struct sl_err *err);
/* Replace the usual facts about the card, and about one keeper, with what the steps showed. */
void sl_unplug_add_card_facts(const struct unplug *u, struct sl_verdict_facts *f);
void sl_unplug_set_keeper_facts(const struct unplug *u, size_t slot, struct sl_keeper_facts *ret);

/* ---- unplug_steps.c. The upload queues must be closed, because they keep the disks busy. ---- */

/* No step fails: one that is skipped is merely missing from the facts. */

/* Closes the copied card. Returns true if it can become safe, and the user has pulled it out. A
 * folder on this computer is read again instead. */
bool sl_unplug_guide_card_removal(struct offload *o);
/* PAGE-15. Call it when the next card is offered. The last card may have been only ejected at its
 * step, and has taken a keeper on its other partition along since. */
void sl_unplug_note_keepers_gone_with_card(struct sl_evening *e);
void sl_unplug_guide_disk_removals(struct sl_evening *e);
/* Returns the waiting card that was read back with its roll, or that the user skipped. */
struct offload *sl_unplug_guide_read_back(struct sl_evening *e);
/* Fixes what the steps have shown about this card's keepers, for its verdict. */
void sl_unplug_end_steps(struct offload *o);
/* Call this after a card's last entry. Verifies what `send` copied earlier to the unplugged disks
 * (SHOOT-2). If nothing else follows, asks the user to eject them (PAGE-10). */
void sl_unplug_finish_with_disks(struct offload *o);
/* Returns true if no disk is left to eject. `o` is the evening's only card, or NULL. */
bool sl_unplug_guide_ejection(const struct sl_evening *e, const struct offload *o);

/* ---- read_back.c ---- */

/* Records the checksum of an object. `column` is a slot, or an absent disk. Thread-safe; the mutex
 * must not be held. */
sl_rc sl_unplug_queue_object_checksum(struct offload *o, size_t column, enum sl_object_kind kind,
                                      uint64_t number,
                                      const uint8_t xxh128[SL_CONTENT_XXH128_BYTES],
                                      struct sl_err *err);
/* Records that all objects of this run's session have checksums. */
sl_rc sl_unplug_mark_session_checksummed(struct offload *o, struct sl_err *err);
/* Makes the recorded checksums durable. Call this before saving a state that relies on them. */
sl_rc sl_unplug_save_checksums_to_ledger(struct offload *o, struct sl_err *err);
/* Returns whether a resumed offload reads what earlier runs stored at this keeper (SAFE-35). A
 * guided one does not, because it reads the whole roll after the unplugging. */
bool sl_unplug_is_read_on_resume(const struct offload *o, size_t slot);
/* Returns true if this run must read back data whose checksums no earlier run has recorded. */
bool sl_unplug_are_checksums_missing(const struct offload *o);
/* Supplies those of the shards, which an earlier release wrote only into its packing lists. */
sl_rc sl_unplug_take_checksums_from_packing_lists(struct offload *o, struct sl_err *err);
/* Returns true if an earlier run read this keeper's copy back, and found it damaged. */
bool sl_unplug_was_copy_damaged(const struct offload *o, size_t slot);
/* Compares only the roll's entries at a keeper with their checksums. */
enum sl_copy_state sl_unplug_compare_entries(struct offload *o, size_t slot);
void sl_unplug_set_read_back_result(struct offload *o, size_t slot, enum sl_copy_state result);
/* Reads the card if it is CARD_PULLED, and the whole roll at each of `slots`, in parallel. */
void sl_unplug_read_back(struct offload *o, uint32_t slots);
/* Reads the finished parts at each of `slots`, and records the results in the roll's state. A disk
 * that could be read is added to o->answered_slots. */
void sl_unplug_verify_earlier_runs(struct offload *o, uint32_t slots);
void sl_unplug_report_progress(struct offload *o, uint64_t added_bytes);

/* ---- read_back_card.c ---- */

/* Chooses `card_file`, and closes everything that is open on the card. */
void sl_unplug_close_card_for_removal(struct offload *o);
bool sl_unplug_card_is_gone(const struct offload *o);
/* Lists the card at `card_path` anew. Returns true if it seems to be the card that was copied. */
bool sl_unplug_card_is_back(const struct offload *o);
/* Returns the card of the evening that is at this card's `card_path` now, or NULL. */
const struct evening_card *sl_unplug_recognise_card(const struct offload *o);
/* Looks for the card on every connected drive. If it is found, `ret` gets its path. */
bool sl_unplug_find_card(const struct offload *o, char ret[SL_PATH_MAX + 1]);
/* Reads the whole card, and sets `card` unless it is pulled again or the run is cancelled. */
void sl_unplug_verify_card(struct offload *o);
/* Reads a card again that cannot become safe, and so is not unplugged. This proves nothing, but a
 * misread becomes a reason in the verdict. The card must still be open. */
void sl_unplug_reread_card_in_place(struct offload *o);
