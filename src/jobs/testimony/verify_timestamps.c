/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Step 2 of `testimony verify`: checks which timestamp authorities have signed each page of hashes,
 * and when.
 */
#include <stdio.h>
#include <string.h>

#include "base/message.h"
#include "context/library_state.h"
#include "crypto/timestamp_root.h"
#include "testimony/verify.h"

/* all trusted signers of one page, including repeated authorities */
struct signers {
    struct sl_timestamp_signer items[SL_TIMESTAMP_PROOFS_MAX];
    size_t count;
};

/* OpenSSL would also accept BER. Only DER is allowed, because the script check.sh cannot easily
 * find the end of BER data. */
static bool is_one_der_sequence(struct sl_view reply)
{
    return reply.len > 4 && reply.at[0] == 0x30 && reply.at[1] == 0x82 &&
           ((size_t)reply.at[2] << 8 | reply.at[3]) == reply.len - 4;
}

static sl_rc verify_timestamp_reply(struct sl_verify_state *v, struct sl_verify_page *page,
                                    struct signers *seen, const char *path, struct sl_err *err)
{
    const char *invalid = _("it is not a valid timestamp of its page");
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_TIMESTAMP_REPLY_MAX);
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_timestamp_signer signer;
    struct sl_timestamp stamp;
    struct sl_err cause = { 0 };

    sl_rc rc = sl_verify_read_file(v, path, &file, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    const struct sl_view reply = sl_buf_view(&file);
    if (rc != SL_OK || !is_one_der_sequence(reply) || !sl_timestamp_get_signer(reply, &signer))
        return sl_verify_report_wrong(v, path, invalid, err);

    sl_sha256_of(sl_buf_view(&page->lines), hash);
    rc = sl_timestamp_verify_reply(reply, hash, NULL, sl_buf_view(&v->roots), &stamp, &cause);
    if (rc == SL_E_REFUSED && sl_timestamp_read_claimed_time(reply, hash, &stamp, NULL) == SL_OK)
        return sl_verify_report_unverified(
            v, path, _("its signer has no root certificate on this machine or in ROOTS"), err);
    if (rc == SL_E_REFUSED || rc == SL_E_BROKEN)
        return sl_verify_report_wrong(v, path, invalid, err);
    if (rc != SL_OK)
        return sl_fail_from(err, rc, &cause);

    bool counted = false;
    for (size_t i = 0; i < seen->count; i++)
        counted = counted || sl_timestamp_is_same_authority(&seen->items[i], &signer);
    seen->items[seen->count++] = signer;
    if (counted)
        return sl_verify_report_unverified(v, path, _("its authority has been counted already"),
                                           err);
    struct sl_export_timestamp *timestamp = &page->timestamps[page->count++];
    timestamp->time = stamp.time;
    (void)snprintf(timestamp->signer, sizeof timestamp->signer, "%s", signer.subject);
    return SL_OK;
}

/* `folder_index` is the page's folder in v->names. The page's replies follow it. */
static sl_rc verify_timestamp_page(struct sl_verify_state *v, size_t folder_index,
                                   struct sl_verify_page *page, struct sl_err *err)
{
    struct signers seen = { .count = 0 };
    char path[SL_VERIFY_NAME_TEXT];
    unsigned last = 0;

    (void)snprintf(path, sizeof path, "dates/%u/page.txt", page->number);
    const sl_rc rc = sl_verify_read_file(v, path, &page->lines, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    if (rc != SL_OK || !sl_verify_is_well_formed_hash_list(sl_buf_view(&page->lines))) {
        page->lines.len = 0;
        return sl_verify_report_wrong(v, path, _("it is missing, or is not a list of 256 hashes"),
                                      err);
    }
    for (size_t i = folder_index + 1; i < v->name_count && v->names[i].kind == SL_VERIFY_PATH_REPLY;
         i++) {
        const unsigned index = v->names[i].index;
        SL_TRY(sl_check_cancelled(v->sl, err));
        (void)snprintf(path, sizeof path, "dates/%u/%u.tsr", page->number, index);
        SL_TRY(sl_verify_check_numbering(v, &last, index, path, err));
        /* A page has a limited number of timestamps (DATED-1). Checking the limit also prevents an
         * overflow of `seen` and page->timestamps. */
        SL_TRY(index > SL_TIMESTAMP_PROOFS_MAX
                   ? sl_verify_report_wrong(v, path, _("no page has so many timestamps"), err)
                   : verify_timestamp_reply(v, page, &seen, path, err));
    }
    return SL_OK;
}

sl_rc sl_verify_timestamp_pages(struct sl_verify_state *v, struct sl_err *err)
{
    char path[SL_VERIFY_NAME_TEXT];
    unsigned last = 0;

    for (size_t i = 0; i < v->name_count; i++) {
        void *array = v->pages;
        if (v->names[i].kind != SL_VERIFY_PATH_PAGE)
            continue;
        SL_TRY(sl_array_grow(&array, v->page_count, &v->page_capacity, sizeof *v->pages, err));
        v->pages = array;
        struct sl_verify_page *page = &v->pages[v->page_count++];
        *page = (struct sl_verify_page){ .number = v->names[i].number,
                                         .lines = sl_buf_upto(SL_TIMESTAMP_PAGE_BYTES) };
        (void)snprintf(path, sizeof path, "dates/%u", page->number);
        SL_TRY(sl_verify_check_numbering(v, &last, page->number, path, err));
        SL_TRY(verify_timestamp_page(v, i, page, err));
    }
    return SL_OK;
}
