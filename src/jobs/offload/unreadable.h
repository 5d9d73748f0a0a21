/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Handles unreadable areas of a failing card. The offload skips them (unreadable.c). After the rest
 * of the card has been read, they are tried again, and the recoverable data of each file is added
 * to the roll as a generated file (rescue.c).
 */
#pragma once

#include "card/card.h"
#include "offload/generated_files.h"

#define SL_UNREADABLE_ITEMS_MAX 4096u /* items recorded by name; further ones are only counted */
#define SL_RESCUE_WINDOW_BYTES  (1u << 20)

struct sl_verdict_facts;

enum sl_unreadable_kind {
    SL_UNREADABLE_FILE,        /* a file that cannot be read to its end */
    SL_UNREADABLE_ENTRY,       /* an item whose type cannot even be read */
    SL_UNREADABLE_FOLDER,      /* a folder that can be listed only in part */
    SL_UNREADABLE_AT_FIRST,    /* failed at first, but was read completely on a retry */
    SL_UNREADABLE_SECOND_READ, /* the first read succeeded and the second failed */
};

struct unreadable_item {
    enum sl_unreadable_kind kind;
    size_t path_at, path_bytes; /* position in `paths` */
    struct sl_card_stamp stamp;
    uint32_t mode;
};

struct unreadable_list { /* guarded by the offload's mutex: the check stage also adds to it */
    struct unreadable_item *at;
    size_t count, capacity;
    uint64_t omitted; /* items that did not fit */
    struct sl_buf paths;
};

struct rescue { /* used by the reader only: recovers files one at a time, front to back */
    struct offload *offload;
    size_t next;                    /* index of the next bad item */
    struct generated_file clip;     /* the recovered data of the current file; has no `content` */
    struct generated_file gap_list; /* the list of missing ranges; stored last */
    bool started, ended;            /* whether the list was started and finished */
    struct unreadable_item item;
    char path[SL_PATH_MAX + 1];      /* path on the card */
    char roll_path[SL_PATH_MAX + 1]; /* path in the roll; "" if no file is being recovered */
    uint8_t *window;                 /* SL_RESCUE_WINDOW_BYTES bytes, zero where unreadable */
    uint64_t window_at;              /* file offset of `window`; UINT64_MAX if it is empty */
    uint64_t skip_to;                /* skip up to this offset without trying */
    unsigned bad_windows;            /* consecutive windows that were entirely unreadable */
    unsigned failed_reads;           /* failed reads in the current window */
    bool got_data;                   /* some of the current window was readable */
    uint64_t lost_ns;                /* total time spent on failed reads */
    uint64_t gap_from, gap_until, missing_bytes, gap_count;
};

/* Records that the reader's current item is wholly or partly unreadable. */
sl_rc sl_unreadable_add_current_item(struct offload *o, enum sl_unreadable_kind kind,
                                     struct sl_err *err);
/* Records that bad item `number` was read completely on a retry. */
void sl_unreadable_mark_recovered(struct offload *o, size_t number);
/* Handles the failure *cause to read the current file. Returns SL_OK if the file is skipped and the
 * reader can continue; otherwise returns that failure, in *err. */
sl_rc sl_unreadable_try_skip_file(struct offload *o, const struct sl_err *cause,
                                  struct sl_err *err);
/* Like sl_unreadable_try_skip_file(), for a failed second read of `path`. */
sl_rc sl_unreadable_try_skip_reread(struct offload *o, struct sl_view path,
                                    const struct sl_err *cause, struct sl_err *err);
/* Returns whether the first or second read of this file is known to have failed. */
bool sl_unreadable_has_path(struct offload *o, struct sl_view path);
size_t sl_unreadable_count(const struct offload *o); /* items recorded by name */
bool sl_unreadable_has_any(const struct offload *o);
void sl_unreadable_add_verdict_facts(const struct offload *o, struct sl_verdict_facts *f);
void sl_unreadable_clear(struct offload *o);

/* Makes the recoverable data of the next bad file the reader's current item. The last item is the
 * list of missing ranges; after it, *more is false. */
sl_rc sl_unreadable_select_next_to_rescue(struct offload *o, bool *more, struct sl_err *err);
/* Like sl_generated_file_read(), for `clip`. */
sl_rc sl_unreadable_rescue_read(struct rescue *r, uint64_t at, const struct iovec *to, int count,
                                size_t *got, struct sl_err *err);
void sl_unreadable_rescue_clear(struct offload *o);
