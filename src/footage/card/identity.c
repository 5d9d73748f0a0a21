/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes the identity by which a card is recognised: a hash of its listing and of samples from
 * its largest files. card.h specifies the hashed bytes.
 */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "card/internal.h"

struct large_file { /* one of the largest files so far */
    struct sl_card_stamp stamp;
    size_t path_bytes;
    uint8_t path[SL_PATH_MAX];
};

/* The largest files of a card, in descending order of size. */
struct sl_card_largest {
    size_t count;
    struct large_file file[SL_CARD_SAMPLED_FILES];
};

sl_rc sl_card_largest_new(struct sl_card_largest **ret, struct sl_err *err)
{
    struct sl_card_largest *largest = calloc(1, sizeof *largest);

    if (largest == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for listing the card"));
    *ret = largest;
    return SL_OK;
}

void sl_card_largest_free(struct sl_card_largest *largest)
{
    if (largest == NULL)
        return;
    sl_wipe(largest, sizeof *largest); /* The struct contains file names from the card. */
    free(largest);
}

/* Files of equal size stay in walk order: a new file is inserted after them. */
void sl_card_largest_add_if_among_largest(struct sl_card_largest *largest,
                                          const struct sl_card_item *item)
{
    size_t index = largest->count;

    if (item->type != SL_CARD_FILE || item->stamp.size == 0)
        return;
    while (index > 0 && largest->file[index - 1].stamp.size < item->stamp.size)
        index--;
    if (index == SL_CARD_SAMPLED_FILES)
        return;
    if (largest->count < SL_CARD_SAMPLED_FILES)
        largest->count++;
    memmove(&largest->file[index + 1], &largest->file[index],
            (largest->count - index - 1) * sizeof *largest->file);
    largest->file[index].stamp = item->stamp;
    largest->file[index].path_bytes = item->path_bytes;
    memcpy(largest->file[index].path, item->path, item->path_bytes);
}

static sl_rc put_le(struct sl_buf *to, uint64_t value, size_t bytes, struct sl_err *err)
{
    uint8_t le[8];

    for (size_t i = 0; i < sizeof le; i++)
        le[i] = (uint8_t)(value >> (8 * i));
    return sl_buf_put(to, (struct sl_view){ le, bytes }, err);
}

static sl_rc append_file_sample(struct sl_card *card, int fd, const struct large_file *file,
                                uint64_t at, size_t bytes, struct sl_buf *to, struct sl_err *err)
{
    struct sl_view path = { file->path, file->path_bytes };
    uint8_t content[SL_CARD_SAMPLES * SL_CARD_SAMPLE_BYTES];

    ssize_t got = sl_os_pread_all(card->os, fd, content, bytes, (off_t)at);
    if (got < 0)
        return sl_card_fail_read(path, err);
    if ((size_t)got != bytes)
        return sl_card_fail_changed(path, _("the file is shorter than expected"), err);
    sl_card_remember_first_readable_page(card, path, at);
    SL_TRY(put_le(to, path.len, 4, err));
    SL_TRY(sl_buf_put(to, path, err));
    SL_TRY(put_le(to, at, 8, err));
    SL_TRY(put_le(to, bytes, 4, err));
    sl_rc rc = sl_buf_put(to, (struct sl_view){ content, bytes }, err);
    sl_wipe(content, sizeof content);
    return rc;
}

static sl_rc append_file_samples(struct sl_card *card, const struct large_file *file,
                                 struct sl_buf *to, struct sl_err *err)
{
    struct sl_view path = { file->path, file->path_bytes };
    SL_AUTO_FD fd = { .os = card->os, .fd = -1 };
    uint64_t size = file->stamp.size;

    SL_TRY(sl_card_open_file(card, path, &file->stamp, 0, &fd.fd, err));
    if (size <= SL_CARD_SAMPLES * SL_CARD_SAMPLE_BYTES)
        return append_file_sample(card, fd.fd, file, 0, (size_t)size, to, err);
    for (uint64_t i = 0; i < SL_CARD_SAMPLES; i++) {
        uint64_t at = i * (size - SL_CARD_SAMPLE_BYTES) / (SL_CARD_SAMPLES - 1);
        SL_TRY(append_file_sample(card, fd.fd, file, at, SL_CARD_SAMPLE_BYTES, to, err));
    }
    return SL_OK;
}

static sl_rc copy_error(const struct sl_err *cause, struct sl_err *err)
{
    if (err != NULL)
        *err = *cause;
    return cause->rc;
}

sl_rc sl_card_largest_read_samples(struct sl_card *card, const struct sl_card_largest *largest,
                                   struct sl_buf *ret, struct sl_err *err)
{
    struct sl_err cause = { 0 };
    size_t unreadable = 0;

    *ret = sl_buf_upto(SL_CARD_SAMPLED_FILES * SL_CARD_SAMPLES *
                       (SL_CARD_SAMPLE_BYTES + SL_PATH_MAX + 16u));
    for (size_t i = 0; i < largest->count; i++) {
        sl_rc rc = append_file_samples(card, &largest->file[i], ret, &cause);
        if (rc != SL_OK && !(card->skips_bad_areas && sl_card_is_bad_sector_error(&cause)))
            return copy_error(&cause, err);
        /* The identity uses whatever samples of this file could be read. */
        unreadable += rc != SL_OK ? 1 : 0;
    }
    return unreadable > 0 && (card->readable_path == NULL || sl_card_is_gone(card))
               ? copy_error(&cause, err)
               : SL_OK;
}

/* ---- hashing the listing and file samples into the card's identity ---- */

#define QUARTER_HOUR_S 900

/* A different driver, time zone or daylight saving time shifts all times on a FAT card together, by
 * a multiple of 15 minutes. So the first file's time is hashed modulo 15 minutes, and the other
 * times relative to it. Fractions of a second are ignored, because not every exFAT driver reports
 * them. */
struct identity_hasher {
    struct sl_card_largest *largest;
    struct sl_sha256 *card, *os_files;
    bool has_first_mtime, has_os_files;
    int64_t first_mtime_s;
};

static uint64_t mod_quarter_hour(int64_t time_s)
{
    return (uint64_t)((time_s % QUARTER_HOUR_S + QUARTER_HOUR_S) % QUARTER_HOUR_S);
}

/* Folder times are ignored, because they change when an operating system adds a file. */
static void add_item_to_identity(struct identity_hasher *hasher, const struct sl_card_item *item)
{
    struct sl_card_item normalized = { .type = item->type, .stamp.size = item->stamp.size };
    bool is_file = item->type == SL_CARD_FILE;
    struct sl_card_encoded_item encoded;

    if (strcmp(item->path, ".") == 0)
        return;
    normalized.path_bytes = item->path_bytes;
    memcpy(normalized.path, item->path, item->path_bytes + 1);
    if (is_file && (item->is_os_file || !hasher->has_first_mtime))
        normalized.stamp.mtime_s = (int64_t)mod_quarter_hour(item->stamp.mtime_s);
    else if (is_file)
        normalized.stamp.mtime_s =
            (int64_t)((uint64_t)item->stamp.mtime_s - (uint64_t)hasher->first_mtime_s);
    hasher->has_os_files |= item->is_os_file;
    sl_sha256_update(
        item->is_os_file ? hasher->os_files : hasher->card,
        (struct sl_view){ encoded.bytes, sl_card_encode_item(&normalized, 0, &encoded) });
    if (item->is_os_file)
        return;
    if (is_file && !hasher->has_first_mtime)
        hasher->first_mtime_s = item->stamp.mtime_s;
    hasher->has_first_mtime |= is_file;
    sl_card_largest_add_if_among_largest(hasher->largest, item);
}

/* The items that the walk has no permission to read. */
struct denied_items {
    uint64_t count;
    char first[SL_CARD_SHOWN_BYTES];
};

/* Reports all denied items in one error, so that the user need not fix them one run at a time. The
 * observer has received all their names. */
static sl_rc fail_if_any_denied(const struct denied_items *denied, struct sl_err *err)
{
    char more[40] = "";

    if (denied->count == 0)
        return SL_OK;
    if (denied->count > 1)
        (void)snprintf(more, sizeof more, _(" and %ju more"), (uintmax_t)(denied->count - 1));
    return sl_fail_as(
        err, SL_E_SYSTEM, SL_TAG("card-file-forbidden", .file = denied->first),
        _("cannot read '%s'%s on the card: permission denied\n"
          "  mount the card so that you can read all of it, or run the command as the "
          "owner of its files\n"
          "  to save the rest, offload with --leave-out for each of these names"),
        denied->first, more);
}

static sl_rc hash_card_listing(struct sl_card *card, struct identity_hasher *hasher,
                               struct denied_items *denied, const struct sl_card_observer *observer,
                               uint8_t hash[SL_SHA256_BYTES], struct sl_card_totals *totals,
                               struct sl_err *err)
{
    SL_AUTO_FREE(card_walk) *walk = NULL;
    struct sl_card_item item;
    bool more = false;

    SL_TRY(sl_card_walk_new(card, &walk, err));
    walk->reports_denied = denied != NULL;
    for (;;) {
        SL_TRY(sl_card_walk_next(walk, &item, &more, err));
        if (!more)
            break;
        if (item.type == SL_CARD_DENIED && denied != NULL && denied->count++ == 0)
            (void)sl_card_display_path(sl_card_item_path(&item), denied->first);
        if (hasher != NULL)
            add_item_to_identity(hasher, &item);
        if (observer != NULL)
            observer->on_item(observer->ctx, &item);
    }
    sl_card_walk_get_summary(walk, hash, totals);
    return SL_OK;
}

sl_rc sl_card_hash_listing(struct sl_card *card, uint8_t hash[SL_SHA256_BYTES],
                           struct sl_card_totals *totals, struct sl_err *err)
{
    return hash_card_listing(card, NULL, NULL, NULL, hash, totals, err);
}

static sl_rc compute_card_identity(struct sl_card *card, struct identity_hasher *hasher,
                                   const struct sl_card_observer *observer,
                                   struct sl_card_identity *id, struct sl_err *err)
{
    /* The terminating NUL of the domain string is hashed too. */
    static const uint8_t domain[] = "safelight card 2";
    SL_AUTO_CLEAR(buf) samples = { 0 };
    struct denied_items denied = { 0 };
    uint8_t listing_hash[SL_SHA256_BYTES];

    SL_TRY(hash_card_listing(card, hasher, &denied, observer, id->walk_hash, &id->totals, err));
    SL_TRY(sl_card_check_exclusions_found(card, err));
    SL_TRY(fail_if_any_denied(&denied, err));
    SL_TRY(sl_card_largest_read_samples(card, hasher->largest, &samples, err));
    sl_sha256_get_digest(hasher->card, listing_hash);
    const struct sl_view pieces[] = { { domain, sizeof domain },
                                      { listing_hash, sizeof listing_hash },
                                      sl_buf_view(&samples) };
    sl_sha256_of_pieces(pieces, 3, id->card);
    if (hasher->has_os_files)
        sl_sha256_get_digest(hasher->os_files, id->os_files_hash);
    id->first_mtime_s = hasher->first_mtime_s;
    return SL_OK;
}

sl_rc sl_card_identify(struct sl_card *card, const struct sl_card_observer *observer,
                       struct sl_card_identity *ret, struct sl_err *err)
{
    SL_AUTO_FREE(card_largest) *largest = NULL;
    SL_AUTO_FREE(sha256) *listing = NULL;
    SL_AUTO_FREE(sha256) *os_files = NULL;
    struct sl_card_identity id = { 0 };

    SL_TRY(sl_card_largest_new(&largest, err));
    assert(largest != NULL);
    SL_TRY(sl_sha256_new(&listing, err));
    SL_TRY(sl_sha256_new(&os_files, err));
    struct identity_hasher hasher = { .largest = largest, .card = listing, .os_files = os_files };
    SL_TRY(compute_card_identity(card, &hasher, observer, &id, err));
    *ret = id;
    return SL_OK;
}
