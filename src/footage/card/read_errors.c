/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a removed card from one with a bad sector, and retries failed reads. Both give the
 * same errors, so a location that was readable before is read again, bypassing the cache.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "card/internal.h"

#define RETRY_TIMEOUT_NS UINT64_C(5000000000)
#define RETRIES_MAX      3u
#define FIRST_PAUSE_MS   20u /* Each later pause is three times as long as the one before. */

bool sl_card_is_media_errno(int errnum)
{
    static const int codes[] = { EIO,     ENODATA, ETIMEDOUT, EREMOTEIO, EILSEQ,
                                 EUCLEAN, EBADMSG, ENOLINK,   ETIME };

    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++)
        if (codes[i] == errnum)
            return true;
    return false;
}

bool sl_card_is_bad_sector_error(const struct sl_err *err)
{
    return err->rc == SL_E_SYSTEM && strcmp(err->kind, SL_CARD_BAD_AREA) == 0;
}

void sl_card_remember_first_readable_page(struct sl_card *card, struct sl_view path, uint64_t at)
{
    char *copy = card->readable_path == NULL ? calloc(1, path.len + 1) : NULL;

    if (copy == NULL)
        return;
    memcpy(copy, path.at, path.len);
    card->readable_path = copy;
    card->readable_offset = (off_t)(at & ~(uint64_t)(SL_PAGE_BYTES - 1));
}

static bool can_reread_good_location(struct sl_card *card)
{
    const struct sl_os *os = card->os;
    struct sl_view path = sl_view_of(card->readable_path);
    SL_AUTO_FD fd = { os, sl_card_open_path(card, path, O_DIRECT | O_NONBLOCK) };
    uint8_t *page = sl_aligned_alloc(SL_PAGE_BYTES);
    struct iovec to = { page, SL_PAGE_BYTES };

    if (page == NULL)
        return true; /* Running out of memory does not show that the card is gone. */
    ssize_t got = fd.fd >= 0 ? os->preadv(os->self, fd.fd, &to, 1, card->readable_offset) : -1;
    /* O_DIRECT was refused, so try to evict the page from the cache, and read normally. */
    if (got < 0 && errno == EINVAL) {
        sl_fd_clear(&fd);
        fd.fd = sl_card_open_path(card, path, O_NONBLOCK);
        if (fd.fd >= 0)
            (void)os->drop_cache(os->self, fd.fd, card->readable_offset, SL_PAGE_BYTES);
        got = fd.fd >= 0 ? os->preadv(os->self, fd.fd, &to, 1, card->readable_offset) : -1;
    }
    sl_wipe(page, SL_PAGE_BYTES);
    free(page);
    return got > 0;
}

bool sl_card_is_gone(struct sl_card *card)
{
    char disk[SL_OS_DISK_TEXT] = "";

    if (card->os->disk_names(card->os->self, card->root.fd, disk) != 0 ||
        strcmp(disk, card->disk) != 0)
        return true;
    return card->readable_path != NULL && !can_reread_good_location(card);
}

bool sl_card_errno_is_skippable_bad_area(struct sl_card *card)
{
    int errnum = errno;
    bool can_skip =
        card->skips_bad_areas && sl_card_is_media_errno(errnum) && !sl_card_is_gone(card);

    errno = errnum;
    return can_skip;
}

struct sl_card_retry sl_card_retry_start(const struct sl_card *card)
{
    return (struct sl_card_retry){ .start_ns = card->os->monotonic_ns(card->os->self) };
}

bool sl_card_wait_to_retry(struct sl_card *card, struct sl_card_retry *retry)
{
    const struct sl_os *os = card->os;
    unsigned pause_ms = FIRST_PAUSE_MS;
    int errnum = errno;
    bool again = card->skips_bad_areas && sl_card_is_media_errno(errnum) &&
                 retry->tries < RETRIES_MAX &&
                 os->monotonic_ns(os->self) - retry->start_ns < RETRY_TIMEOUT_NS;

    for (unsigned i = 0; i < retry->tries; i++)
        pause_ms *= 3;
    retry->tries++;
    if (again)
        os->sleep_ms(os->self, pause_ms);
    errno = errnum;
    return again;
}
