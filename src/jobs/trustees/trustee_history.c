/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Stores which requests and texts a trustee was shown, and how they answered. home/request_notes.h
 * describes the files.
 */
#include "trustees/trustee_history.h"

#include <stdio.h>
#include <string.h>

#include "base/hex.h"
#include "base/io_error.h"
#include "home/request_notes.h"
#include "home/secret_files.h"

/* A record with this prefix is named by a request's ID and not by its hash. It is converted for the
 * first request that is shown with that ID. */
#define LEGACY_PREFIX "s-"

static const char *const ANSWER_NAMES[] = {
    [SL_HISTORY_UNANSWERED] = "shown", [SL_HISTORY_APPROVED] = "yes", [SL_HISTORY_REFUSED] = "no"
};

void sl_history_request_hash_hex(const struct sl_request *r, char ret[SL_REQUEST_ID_TEXT])
{
    sl_hex_encode((struct sl_view){ r->hash, sizeof r->hash }, ret);
    ret[SL_REQUEST_ID_TEXT - 1] = '\0';
}

void sl_history_key_for_text(struct sl_view text, struct sl_request *ret)
{
    *ret = (struct sl_request){ 0 };
    sl_sha256_of(text, ret->hash);
    memcpy(ret->id.bytes, ret->hash, sizeof ret->id.bytes);
}

/* The record consists of "yes", "no" or "shown", a space, and the request's ID. */
sl_rc sl_history_record_answer(const struct sl_production *prod, const struct sl_request *r,
                               enum sl_history_answer answer, struct sl_err *err)
{
    char id[SL_ID_TEXT], text[SL_ID_TEXT + 8];

    sl_id_text(&r->id, id);
    int len = snprintf(text, sizeof text, "%s %s", ANSWER_NAMES[answer], id);
    return sl_request_note_store(prod->home, prod->vault, SL_REQUEST_NOTE_ANSWER, r->hash,
                                 (struct sl_view){ (const uint8_t *)text, (size_t)len }, err);
}

static enum sl_history_answer parse_recorded_answer(const struct sl_secret *record)
{
    struct sl_view v = sl_secret_expose(record);

    return v.len == 0       ? SL_HISTORY_UNANSWERED
           : v.at[0] == 'y' ? SL_HISTORY_APPROVED
           : v.at[0] == 'n' ? SL_HISTORY_REFUSED
                            : SL_HISTORY_UNANSWERED;
}

sl_rc sl_history_get_answer(const struct sl_production *prod, const struct sl_request *r,
                            enum sl_history_answer *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *record = NULL;

    SL_TRY(sl_request_note_load(prod->home, prod->vault, SL_REQUEST_NOTE_ANSWER, r->hash, &record,
                                err));
    *ret = parse_recorded_answer(record);
    return SL_OK;
}

sl_rc sl_history_note_shown(const struct sl_production *prod, const struct sl_request *r,
                            enum sl_history_answer *ret, struct sl_err *err)
{
    SL_AUTO_FREE(secret) *record = NULL;
    char id[SL_ID_TEXT], legacy_name[SL_ID_TEXT + sizeof LEGACY_PREFIX];

    *ret = SL_HISTORY_UNANSWERED;
    sl_rc rc = sl_history_get_answer(prod, r, ret, err);
    if (rc == SL_OK || sl_is_io_error(rc))
        return rc;
    sl_id_text(&r->id, id);
    (void)snprintf(legacy_name, sizeof legacy_name, LEGACY_PREFIX "%s", id);
    rc = sl_secret_file_load(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS, legacy_name, &record,
                             err);
    SL_TRY(sl_only_io_error(rc));
    const bool has_legacy = rc == SL_OK;
    if (has_legacy)
        *ret = parse_recorded_answer(record);
    SL_TRY(sl_history_record_answer(prod, r, *ret, err));
    return has_legacy ? sl_secret_file_delete(prod->home, prod->vault, SL_SECRET_DIR_REQUESTS,
                                              legacy_name, err)
                      : SL_OK;
}

struct lister {
    sl_history_each *each;
    void *ctx;
};

static void report_recorded_request(void *ctx, const uint8_t hash[SL_SHA256_BYTES],
                                    struct sl_view record)
{
    const struct lister *lister = ctx;
    char hash_hex[SL_REQUEST_ID_TEXT] = "";

    (void)record;
    sl_hex_encode((struct sl_view){ hash, SL_SHA256_BYTES }, hash_hex);
    lister->each(lister->ctx, hash_hex);
}

sl_rc sl_history_list_requests(const struct sl_production *prod, sl_history_each *each, void *ctx,
                               struct sl_err *err)
{
    struct lister lister = { each, ctx };

    return sl_request_notes_list(prod->home, prod->vault, SL_REQUEST_NOTE_ANSWER,
                                 report_recorded_request, &lister, err);
}
