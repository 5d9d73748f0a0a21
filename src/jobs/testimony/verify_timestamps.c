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

struct signers { /* of one page: all that are trusted, counted or not */
    struct sl_stamp_signer at[SL_DATED_PROOFS_MAX];
    size_t count;
};

/* OpenSSL also takes BER, whose end a script cannot find as easily. */
static bool is_one_der_sequence(struct sl_view reply)
{
    return reply.len > 4 && reply.at[0] == 0x30 && reply.at[1] == 0x82 &&
           ((size_t)reply.at[2] << 8 | reply.at[3]) == reply.len - 4;
}

static sl_rc check_reply(struct sl_verifying *v, struct sl_export_page *page, struct signers *seen,
                         const char *path, struct sl_err *err)
{
    const char *invalid = _("it is not a valid timestamp of its page");
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_STAMP_REPLY_MAX);
    uint8_t hash[SL_SHA256_BYTES];
    struct sl_stamp_signer signer;
    struct sl_stamp stamp;
    struct sl_err why = { 0 };

    sl_rc rc = sl_verify_read(v, path, &file, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    const struct sl_view reply = sl_buf_view(&file);
    if (rc != SL_OK || !is_one_der_sequence(reply) || !sl_stamp_signer_of(reply, &signer))
        return sl_verify_wrong(v, path, invalid, err);

    sl_sha256_of(sl_buf_view(&page->lines), hash);
    rc = sl_stamp_check(reply, hash, NULL, sl_buf_view(&v->roots), &stamp, &why);
    if (rc == SL_E_REFUSED && sl_stamp_claim(reply, hash, &stamp, NULL) == SL_OK)
        return sl_verify_unproved(
            v, path, _("its signer has no root certificate on this machine or in ROOTS"), err);
    if (rc == SL_E_REFUSED || rc == SL_E_BROKEN)
        return sl_verify_wrong(v, path, invalid, err);
    if (rc != SL_OK)
        return sl_fail(err, rc, "%s", why.text);

    bool counted = false;
    for (size_t i = 0; i < seen->count; i++)
        counted = counted || sl_stamp_same_authority(&seen->at[i], &signer);
    seen->at[seen->count++] = signer;
    if (counted)
        return sl_verify_unproved(v, path, _("its authority has been counted already"), err);
    struct sl_record_timestamp *by = &page->by[page->count++];
    by->time = stamp.time;
    (void)snprintf(by->signer, sizeof by->signer, "%s", signer.subject);
    return SL_OK;
}

/* `first` is the page's folder in v->names; its replies follow it. */
static sl_rc check_page(struct sl_verifying *v, size_t first, struct sl_export_page *page,
                        struct sl_err *err)
{
    struct signers seen = { .count = 0 };
    char path[SL_EXPORT_PATH_TEXT];
    unsigned last = 0;

    (void)snprintf(path, sizeof path, "dates/%u/page.txt", page->number);
    const sl_rc rc = sl_verify_read(v, path, &page->lines, err);
    if (rc != SL_OK && rc != SL_E_MISSING && rc != SL_E_BROKEN)
        return rc;
    if (rc != SL_OK || !sl_export_is_page(sl_buf_view(&page->lines))) {
        page->lines.len = 0;
        return sl_verify_wrong(v, path, _("it is missing, or is not a list of 256 hashes"), err);
    }
    for (size_t i = first + 1; i < v->name_count && v->names[i].kind == SL_EXPORT_REPLY; i++) {
        const unsigned index = v->names[i].index;
        SL_TRY(sl_go_on(v->sl, err));
        (void)snprintf(path, sizeof path, "dates/%u/%u.tsr", page->number, index);
        SL_TRY(sl_verify_follows(v, &last, index, path, err));
        SL_TRY(index > SL_DATED_PROOFS_MAX /* DATED-1; it also bounds `seen` and page->by */
                   ? sl_verify_wrong(v, path, _("no page has so many timestamps"), err)
                   : check_reply(v, page, &seen, path, err));
    }
    return SL_OK;
}

sl_rc sl_verify_pages(struct sl_verifying *v, struct sl_err *err)
{
    char path[SL_EXPORT_PATH_TEXT];
    unsigned last = 0;

    for (size_t i = 0; i < v->name_count; i++) {
        void *at = v->pages;
        if (v->names[i].kind != SL_EXPORT_PAGE)
            continue;
        SL_TRY(sl_grow(&at, v->page_count, &v->page_room, sizeof *v->pages, err));
        v->pages = at;
        struct sl_export_page *page = &v->pages[v->page_count++];
        *page = (struct sl_export_page){ .number = v->names[i].number,
                                         .lines = sl_buf_upto(SL_DATED_PAGE_BYTES) };
        (void)snprintf(path, sizeof path, "dates/%u", page->number);
        SL_TRY(sl_verify_follows(v, &last, page->number, path, err));
        SL_TRY(check_page(v, i, page, err));
    }
    return SL_OK;
}
