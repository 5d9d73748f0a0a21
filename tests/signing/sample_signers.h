/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * So many people with keys made from fixed bytes, their voice, and letters that they sign.
 */
#pragma once

#include "base/os.h"
#include "check.h"
#include "crypto/secret.h"
#include "signing/verify.h"

#define SPEAKERS_LETTER                                                                            \
    "To the festival.\n\nWe show the film. فیلم را نشان می‌دهیم.\n"

struct speakers {
    struct sl_sign_key keys[SL_TRUSTEES_MAX];
    struct sl_signers_file voice;
    char signatures[SL_TRUSTEES_MAX][SL_SSH_SIGNATURE_TEXT + 1]; /* of the letter at hand */
    struct sl_view shown[SL_TRUSTEES_MAX];                       /* of these, what is there */
};

static inline struct sl_view view_of(const void *at, size_t len)
{
    return (struct sl_view){ at, len };
}

static inline struct sl_view view_text(const char *text)
{
    return view_of(text, strlen(text));
}

static inline void speakers_start(void)
{
    struct sl_err err = { 0 };

    if (sl_crypto_init(sl_os_real(), &err) != SL_OK) {
        printf("Bail out! %s\n", err.text);
        exit(EXIT_FAILURE);
    }
}

/* The key whose seed is 32 times `byte`; the caller frees it. */
static inline struct sl_sign_key speakers_key(uint8_t byte)
{
    struct sl_sign_key key = { 0 };
    uint8_t seed[SL_SIGN_SEED_BYTES];

    memset(seed, byte, sizeof seed);
    CHECK(sl_secret_copy(view_of(seed, sizeof seed), &key.bytes, NULL) == SL_OK);
    return key;
}

/* `count` makers, `need` of whom speak for all. */
static inline void speakers_new(struct speakers *s, unsigned need, unsigned count)
{
    memset(s, 0, sizeof *s);
    s->voice.need = need;
    s->voice.count = count;
    for (unsigned i = 1; i <= count; i++) {
        s->keys[i - 1] = speakers_key((uint8_t)(0x40 + i));
        sl_sign_get_public_key(&s->keys[i - 1], s->voice.keys[i - 1]);
        s->voice.present |= 1u << i;
    }
}

static inline void speakers_end(struct speakers *s)
{
    for (size_t i = 0; i < SL_TRUSTEES_MAX; i++)
        sl_secret_free(s->keys[i].bytes);
}

/* Everybody signs; whose signature is there is for `who` to say (bit i). */
static inline void speakers_sign(struct speakers *s, struct sl_view letter)
{
    struct sl_ssh_signature one;

    for (unsigned i = 0; i < s->voice.count; i++) {
        sl_ssh_sign(&s->keys[i], letter, &one);
        sl_ssh_signature_format(&one, s->signatures[i]);
    }
}

static inline void speakers_show(struct speakers *s, uint32_t who)
{
    for (unsigned i = 0; i < SL_TRUSTEES_MAX; i++)
        s->shown[i] = (who >> (i + 1) & 1) != 0 ? view_of(s->signatures[i], SL_SSH_SIGNATURE_TEXT)
                                                : (struct sl_view){ 0 };
}

static inline struct sl_verify_result speakers_weigh(const struct speakers *s,
                                                     struct sl_view letter)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(SL_LETTER_BUFFER_SIZE);
    struct sl_verify_result w = { 0 };

    CHECK_EQ(sl_verify_signed_letter(&s->voice, letter, s->shown, &text, &w, NULL), SL_OK);
    return w;
}

#define SPEAKERS_MAIN(cases)                                                                       \
    int main(void)                                                                                 \
    {                                                                                              \
        speakers_start();                                                                          \
        return check_run(cases, sizeof(cases) / sizeof *(cases));                                  \
    }
