/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * One body of each kind by which makers speak, made from fixed bytes.
 */
#pragma once

#include "fixed_keys.h"
#include "format/signing_bodies.h"

enum {
    SPEECH_VOICE,
    SPEECH_TEXT,
    SPEECH_TOLD,
    SPEECH_TOLD_VOICE,
    SPEECH_SAID,
    SPEECH_ALIVE,
    SPEECH_KINDS
};

static const uint8_t speech_production[SL_PRODUCTION_BYTES] = { 0xab };

static inline sl_rc speech_write(size_t kind, struct sl_buf *out)
{
    struct sl_signing_key_body voice = { .number = 3, .epoch = 1 };
    struct sl_text_body text = { .purpose = SL_TEXT_LETTER, .text = view_text("A letter.\n") };
    struct sl_text_journal_body told = { .signers_file = { 0 } };
    struct sl_signature_body said = { .number = 3 };
    struct sl_check_in_body alive;

    if (kind == SPEECH_VOICE) {
        struct sl_sign_key key = fixed_sign_key(FIXED_AUTHOR);
        fixed_public(FIXED_SESSION, voice.key);
        sl_signing_key_body_sign(&voice, speech_production, &key);
        sl_secret_free(key.bytes);
        return sl_signing_key_body_write(&voice, out, NULL);
    }
    if (kind == SPEECH_TEXT)
        return sl_text_body_write(&text, out, NULL);
    if (kind == SPEECH_SAID) {
        memset(said.text_hash, 0xee, sizeof said.text_hash);
        memset(said.signature, 0xcc, sizeof said.signature);
        memset(said.duress_field, 0xdd, sizeof said.duress_field);
        return sl_signature_body_write(&said, out, NULL);
    }
    if (kind == SPEECH_ALIVE) {
        memset(alive.duress_field, 0xdd, sizeof alive.duress_field);
        return sl_check_in_body_write(&alive, out, NULL);
    }
    if (kind == SPEECH_TOLD_VOICE)
        told.signers_file = view_text("# SAFELIGHT VOICE 1\n");
    sl_sha256_of(kind == SPEECH_TOLD ? text.text : told.signers_file, told.text_hash);
    return sl_text_journal_body_write(&told, out, NULL);
}

static inline sl_rc speech_read(size_t kind, struct sl_view in, struct sl_err *err)
{
    struct sl_signing_key_body voice;
    struct sl_text_body text;
    struct sl_text_journal_body told;
    struct sl_signature_body said;
    struct sl_check_in_body alive;

    switch (kind) {
    case SPEECH_VOICE: return sl_signing_key_body_read(in, &voice, err);
    case SPEECH_TEXT: return sl_text_body_read(in, &text, err);
    case SPEECH_SAID: return sl_signature_body_read(in, &said, err);
    case SPEECH_ALIVE: return sl_check_in_body_read(in, &alive, err);
    default: return sl_text_journal_body_read(in, &told, err);
    }
}
