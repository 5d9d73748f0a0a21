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
    struct sl_voice_deed voice = { .number = 3, .epoch = 1 };
    struct sl_text_body text = { .purpose = SL_TEXT_LETTER, .text = view_text("A letter.\n") };
    struct sl_text_care told = { .voice = { 0 } };
    struct sl_said_deed said = { .number = 3 };
    struct sl_alive_deed alive;

    if (kind == SPEECH_VOICE) {
        struct sl_sign_key key = fixed_sign_key(FIXED_AUTHOR);
        fixed_public(FIXED_SESSION, voice.key);
        sl_voice_deed_sign(&voice, speech_production, &key);
        sl_secret_free(key.bytes);
        return sl_voice_deed_write(&voice, out, NULL);
    }
    if (kind == SPEECH_TEXT)
        return sl_text_body_write(&text, out, NULL);
    if (kind == SPEECH_SAID) {
        memset(said.text, 0xee, sizeof said.text);
        memset(said.signature, 0xcc, sizeof said.signature);
        memset(said.mark, 0xdd, sizeof said.mark);
        return sl_said_deed_write(&said, out, NULL);
    }
    if (kind == SPEECH_ALIVE) {
        memset(alive.mark, 0xdd, sizeof alive.mark);
        return sl_alive_deed_write(&alive, out, NULL);
    }
    if (kind == SPEECH_TOLD_VOICE)
        told.voice = view_text("# SAFELIGHT VOICE 1\n");
    sl_sha256_of(kind == SPEECH_TOLD ? text.text : told.voice, told.text);
    return sl_text_care_write(&told, out, NULL);
}

static inline sl_rc speech_read(size_t kind, struct sl_view in, struct sl_err *err)
{
    struct sl_voice_deed voice;
    struct sl_text_body text;
    struct sl_text_care told;
    struct sl_said_deed said;
    struct sl_alive_deed alive;

    switch (kind) {
    case SPEECH_VOICE: return sl_voice_deed_read(in, &voice, err);
    case SPEECH_TEXT: return sl_text_body_read(in, &text, err);
    case SPEECH_SAID: return sl_said_deed_read(in, &said, err);
    case SPEECH_ALIVE: return sl_alive_deed_read(in, &alive, err);
    default: return sl_text_care_read(in, &told, err);
    }
}
