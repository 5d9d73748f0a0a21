/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * How each proved decoder is called: call_NAME() returns whether NAME() accepted the input.
 * Outputs have their exact size, and start uninitialised.
 */
#pragma once

#include "cursor.h"
#include "format/bundle.h"
#include "format/control_bodies.h"
#include "format/decision.h"
#include "format/internal.h"
#include "format/keep_protocol.h"
#include "format/misread.h"
#include "format/next_set.h"
#include "format/pack_header.h"
#include "format/part.h"
#include "format/signing_bodies.h"
#include "format/stored_entry.h"
#include "format/timestamps.h"

/* `views` checks the views that the decoder returns in `out`. */
#define DECODER_WITH_VIEWS(function, type, views)                                                  \
    static bool call_##function(struct sl_view in)                                                 \
    {                                                                                              \
        type out;                                                                                  \
        return function(in, &out, NULL) == SL_OK && (views);                                       \
    }
#define DECODER(function, type) DECODER_WITH_VIEWS(function, type, true)

DECODER(sl_session_start_body_read, struct sl_session_start_body)
DECODER(sl_session_end_body_read, struct sl_session_end_body)
DECODER(sl_author_body_read, struct sl_author_body)
DECODER(sl_misread_mark_read, struct sl_misread_mark)
DECODER(sl_verdict_body_read, struct sl_verdict_body)
DECODER(sl_qualification_read, struct sl_qualification)
DECODER(sl_checkpoint_read, struct sl_checkpoint)
DECODER(sl_grant_journal_body_read, struct sl_grant_journal_body)
DECODER(sl_request_journal_body_read, struct sl_request_journal_body)
DECODER(sl_answer_journal_body_read, struct sl_answer_journal_body)
DECODER(sl_revocation_body_read, struct sl_revocation_body)
DECODER(sl_decision_read, struct sl_decision_body)
DECODER(sl_next_set_read, struct sl_next_set_body)
DECODER(sl_trusted_body_read, struct sl_revocation_body)
DECODER(sl_keeper_moved_body_read, struct sl_keeper_body)
DECODER(sl_entry_record_read, struct sl_entry_record)
DECODER(sl_keep_target_read, struct sl_keep_target)
DECODER(sl_object_name_parse, struct sl_object)
DECODER(sl_id_parse, struct sl_id)
DECODER(sl_pack_header_read, struct sl_pack_header)
DECODER(sl_part_journal_body_read, struct sl_part_journal_body)
DECODER(sl_signing_key_body_read, struct sl_signing_key_body)
DECODER(sl_signature_body_read, struct sl_signature_body)
DECODER(sl_check_in_body_read, struct sl_check_in_body)
DECODER(sl_timestamp_page_read, struct sl_timestamp_page)
DECODER(sl_keep_free_space_read, uint64_t)
DECODER_WITH_VIEWS(sl_locker_body_read, struct sl_locker_body,
                   readable(out.encrypted_key) && readable(out.request))
DECODER_WITH_VIEWS(sl_grant_body_read, struct sl_grant_body, readable(out.identity))
DECODER_WITH_VIEWS(sl_acceptance_body_read, struct sl_acceptance_body, readable(out.answer))
DECODER_WITH_VIEWS(sl_keeper_body_read, struct sl_keeper_body, readable(out.credentials))
DECODER_WITH_VIEWS(sl_entry_token_body_read, struct sl_entry_token_body, readable(out.token))
DECODER_WITH_VIEWS(sl_text_body_read, struct sl_text_body, readable(out.text))
DECODER_WITH_VIEWS(sl_text_journal_body_read, struct sl_text_journal_body,
                   readable(out.signers_file))
DECODER_WITH_VIEWS(sl_stored_entry_parse, struct sl_stored_entry,
                   readable(out.session) && readable(out.heads) && readable(out.body) &&
                       readable(out.journal_body))

static bool call_sl_field_read_magic(struct sl_view in)
{
    struct sl_cur c = any_cursor(in);

    return sl_field_read_magic(&c, "SLMAGIC\n", "", NULL) == SL_OK;
}

static bool call_sl_field_read_magic_upto(struct sl_view in)
{
    struct sl_cur c = any_cursor(in);
    uint32_t version;

    return sl_field_read_magic_upto(&c, "SLMAGIC\n", Frama_C_unsigned_int_interval(0, UINT32_MAX),
                                    "", &version, NULL) == SL_OK;
}

static bool call_sl_field_read_zeros(struct sl_view in)
{
    struct sl_cur c = any_cursor(in);

    return sl_field_read_zeros(&c, any_length(in.len, SIZE_MAX), "", NULL) == SL_OK;
}

static bool call_sl_field_read_text(struct sl_view in)
{
    struct sl_cur c = any_cursor(in);
    char out[6];

    return sl_field_read_text(&c, any_length(in.len, SIZE_MAX), 0, sizeof out - 1, out, "", NULL) ==
           SL_OK;
}

static bool call_sl_session_heads_read(struct sl_view in)
{
    struct sl_session_head out[SL_HEADS_MAX];
    size_t count;

    return sl_session_heads_read(in, out, &count, NULL) == SL_OK;
}

static bool call_sl_keep_range_read(struct sl_view in)
{
    uint64_t from, count;

    return sl_keep_range_read(in, Frama_C_size_t_interval(0, UINT64_MAX), &from, &count, NULL) ==
           SL_OK;
}

static bool call_sl_keep_proof_read(struct sl_view in)
{
    uint8_t mac[SL_SHA256_BYTES];
    bool medium;

    return sl_keep_proof_read(in, mac, &medium, NULL) == SL_OK;
}

static bool call_sl_keeper_info_read(struct sl_view in)
{
    struct sl_cur c = any_cursor(in);
    struct sl_keeper_info out;

    return sl_keeper_info_read(&c, &out, NULL) == SL_OK;
}

static bool call_sl_session_read(struct sl_view in)
{
    uint8_t production[SL_PRODUCTION_BYTES], session[SL_SESSION_BYTES];
    struct sl_session out;

    Frama_C_make_unknown((char *)production, sizeof production);
    Frama_C_make_unknown((char *)session, sizeof session);

    return sl_session_read(in, production, session, &out, NULL) == SL_OK;
}

static bool call_sl_session_read_unverified(struct sl_view in)
{
    uint8_t production[SL_PRODUCTION_BYTES], session[SL_SESSION_BYTES];
    struct sl_session out;

    Frama_C_make_unknown((char *)production, sizeof production);
    Frama_C_make_unknown((char *)session, sizeof session);

    return sl_session_read_unverified(in, production, session, &out, NULL) == SL_OK;
}

static bool call_sl_keep_token_read(struct sl_view in)
{
    uint8_t out[SL_KEEP_TOKEN_BYTES];

    return sl_keep_token_read(in, out);
}

static bool call_sl_bundle_next_piece(struct sl_view in)
{
    struct sl_bundle_piece out;

    return sl_bundle_next_piece(&in, &out) && readable(out.body) && readable(in);
}

static bool call_sl_view_is_all_zero(struct sl_view in)
{
    return sl_view_is_all_zero(in);
}

static bool call_sl_entry_record_verify(struct sl_view in)
{
    uint8_t signature[SL_SIGNATURE_BYTES];

    Frama_C_make_unknown((char *)signature, sizeof signature);
    return sl_entry_record_verify(in.at, signature);
}

static bool call_sl_stored_entry_journal_body(struct sl_view in)
{
    const struct sl_stored_entry entry = { .journal_body = in };
    const struct sl_view body = sl_stored_entry_journal_body(&entry);

    return readable(body) && body.len > 0;
}

static bool call_sl_setup_entry_trustee_key(struct sl_view in)
{
    const unsigned number = Frama_C_unsigned_int_interval(0, UINT32_MAX);
    uint8_t *block = (uint8_t *)in.at, key[SL_SIGN_PUBLIC_BYTES];

    /* The two counts still take every value, but Eva follows the small ones separately. */
    if (in.len > 15) {
        block[14] = (uint8_t)any_length(SL_TRUSTEES_MAX, UINT8_MAX);
        block[15] = (uint8_t)any_length(SL_TRUSTEES_MAX, UINT8_MAX);
    }
    return sl_setup_entry_trustee_key(block, in.len, number, key, NULL) == SL_OK;
}
